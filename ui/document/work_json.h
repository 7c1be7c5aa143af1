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

struct WorkLimits {
    qint64 bytes = 0;
    qint64 values = INT64_MAX; // Qt needs about a hundred bytes for each, however short it is in the file
};

/// The file may be corrupt or forged. Figures and paths are taken as they are, so the caller judges them. It blocks.
core::Result<WorkFile> readWorkFile(const QString& path, const WorkLimits& limits);

} // namespace ui
