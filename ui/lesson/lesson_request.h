#pragma once
// What the lesson view is to open.

#include <QFileInfo>
#include <QString>

#include <memory>

#include "core/storage/segment/partition.h"
#include "core/storage/settings/settings.h"

namespace ui {

inline constexpr QLatin1String kFreeLab("lab");

inline bool isLessonFile(const QString& path)
{
    return (path.endsWith(u".md") || path.endsWith(u".lab")) && QFileInfo(path).isFile();
}

struct LessonRequest {
    QString name = {}; // a file, the number of a built-in lesson, or kFreeLab; empty for the list of lessons
    int step = 0;      // from 1: shown after it has run
    bool presenting = false;
    std::shared_ptr<const core::PartitionDir> copyOf = {}; // for the free lab to start from
    core::Settings settings = {};                          // of that partition
};

} // namespace ui
