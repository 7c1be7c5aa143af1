// What follow mode needs from the document.

#include <algorithm>

#include "ui/document/document.h"
#include "ui/document/shown_topic.h"

namespace ui {

bool Document::canFollow() const
{
    if (isLogDir()) {
        return isOnDisk() && isWholeTopicInView(*this);
    }
    return partition() != nullptr && !isPrediction() && !partition()->segments.empty() &&
           partition()->directory->diskPath();
}

void Document::setFollowing(bool on)
{
    following_ = on;
    emit followingChanged();
}

void Document::extendActiveSegment(const core::BatchHeader& last, std::shared_ptr<const BatchIndex> index)
{
    // Jobs share the current values, so they are replaced rather than changed.
    auto grown = std::make_shared<core::PartitionDir>(*partition());
    grown->frozen.reset(); // it ends where the log did when it was opened
    core::Segment& active = grown->segments.back();
    active.log.size = std::max(active.log.size, last.end());
    for (core::NamedFile& file : grown->files) {
        if (file.entry.name == active.log.name) {
            file.entry = active.log;
        }
    }

    auto next = std::make_shared<Glance>(*glance_);
    next->partition = grown;
    next->logEnd = std::max(next->logEnd, std::optional(last.nextOffset()));
    next->segments.back().lastTimestamp =
        std::max(next->segments.back().lastTimestamp, std::optional(last.maxTimestamp));
    glance_ = std::move(next);

    keepBatchIndex(active.base.value, std::move(index));
    emit logGrew();
}

void Document::renewTopicLogs()
{
    // Above the partitions, a glance has no segments. But what was listed for one glance is listed again for the next.
    glance_ = std::make_shared<const Glance>(*glance_);
    emit topicLogsChanged();
}

} // namespace ui
