#include "ui/document/following.h"

#include <algorithm>

#include "ui/document/document.h"
#include "ui/document/shown_topic.h"

namespace ui {

Following& Following::of(const Document& document)
{
    return *document.following_;
}

Following::Following(Document& document)
    : QObject(&document)
    , document_(document)
{
}

bool Following::isPossible() const
{
    if (document_.isLogDir()) {
        return document_.isOnDisk() && isWholeTopicInView(document_);
    }
    const core::PartitionDir* const partition = document_.partition();
    return partition != nullptr && !document_.isPrediction() && !partition->segments.empty() &&
           partition->directory->diskPath();
}

void Following::setOn(bool on)
{
    isOn_ = on;
    emit switched();
}

void Following::extendActiveSegment(const core::BatchHeader& last, std::shared_ptr<const BatchIndex> index)
{
    // Jobs share the current values, so they are replaced rather than changed.
    auto grown = std::make_shared<core::PartitionDir>(*document_.partition());
    grown->frozen.reset(); // it ends where the log did when it was opened
    core::Segment& active = grown->segments.back();
    active.log.size = std::max(active.log.size, last.end());
    for (core::NamedFile& file : grown->files) {
        if (file.entry.name == active.log.name) {
            file.entry = active.log;
        }
    }

    auto next = std::make_shared<Glance>(document_.glance());
    next->partition = grown;
    next->logEnd = std::max(next->logEnd, std::optional(last.nextOffset()));
    next->segments.back().lastTimestamp =
        std::max(next->segments.back().lastTimestamp, std::optional(last.maxTimestamp));
    document_.glance_ = std::move(next);

    BatchIndexes::of(document_).keep(active.base, std::move(index));
    emit logGrew();
}

void Following::renewTopicLogs()
{
    // Above the partitions, a glance has no segments. But what was listed for one glance is listed again for the next.
    document_.glance_ = std::make_shared<const Glance>(document_.glance());
    emit topicLogsChanged();
}

} // namespace ui
