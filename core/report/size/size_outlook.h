#pragma once
// How big a partition is and when it shrinks, as figures. The listing and the indexes give a first outlook at once,
// and reading the log completes it.

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/broker/cleanup/compaction.h"
#include "core/remedy/size/size_answer.h"
#include "core/report/analyses/retention_origin.h"
#include "core/report/analyses/sheets.h"
#include "core/report/analyses/topic_settings.h"

namespace core {

/// What is known of a partition as soon as it is open.
struct SizeQuery {
    SheetQuery sheet = {};
    std::shared_ptr<const std::vector<SegmentGlance>> glances = {}; // one for each segment
    std::optional<Offset> logEnd = {};
};

struct SizeOutlook {
    SizeQuery query = {};
    std::vector<TopicSetting> settings = {}; // those of retention and compaction
    RetentionForecast retention = {};        // without segments if it is unknown
    Text whyUnknown = {};
    LimitOrigin origin = LimitOrigin::None;
    /// Null unless the topic is compacted. Until `isPassKnown`, it has only the cleanable range and the settings.
    std::shared_ptr<const CompactionForecast> compaction = {};
    bool isPassKnown = false;
    std::shared_ptr<const SizeAnswer> content = {}; // null until the log has been read

    const PartitionDir& partition() const { return *query.sheet.partition; }
    /// The oldest segment that the next retention check leaves, or null.
    const SegmentFate* firstKept() const;
};

/// Reads no log. Without `content`, the active segment is dated by its time index, which can lag a few batches behind.
/// `pass` is the forecast of the cleaner with the same settings, if there is one yet.
SizeOutlook sizeOutlook(const SizeQuery& query, std::shared_ptr<const SizeAnswer> content,
                        std::shared_ptr<const CompactionForecast> pass, const RunContext& context);
/// Reads the whole log. Error: Cancelled.
Result<SizeOutlook> readSizeOutlook(const SizeQuery& query, const RunContext& context);

} // namespace core
