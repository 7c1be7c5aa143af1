#pragma once
// The work on a case as JSON: the format of a saved case, and of what the window remembers by itself.

#include <QByteArray>

#include "core/base/result.h"
#include "ui/document/case_work.h"

namespace ui {

struct WorkFile {
    CaseWork work = {};
    QStringList clusterIds = {}; // of the brokers that the work is about, as far as they are known
};

QByteArray jsonOfWork(const WorkFile& file);

/// The text may be damaged or forged. Figures and paths are taken as they are, so the caller judges them.
core::Result<WorkFile> workOfJson(const QByteArray& text);

/// Refuses a larger file than `mostBytes`, and anything that is no regular file. It blocks.
core::Result<WorkFile> readWorkFile(const QString& path, qint64 mostBytes);

} // namespace ui
