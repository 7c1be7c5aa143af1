#pragma once
// What the checks of groups share.

#include "core/base/escape.h"
#include "core/diagnosis/topics/topic_context.h"

namespace core {

/// Reports the first groups of each kind of finding; the last of them counts the others.
class GroupFindings {
public:
    void add(const Group& group, FindingDraft finding)
    {
        constexpr std::size_t kListedGroups = 10;
        std::vector<FindingDraft>& same = findings_[{finding.id, finding.severity}];
        if (same.size() == kListedGroups) {
            ++same.back().count;
            return;
        }
        finding.fact("group", escapeName(group.id));
        if (group.resetsToEarliest() && offersVariant(finding, "to-earliest")) {
            finding.variant("to-earliest");
        }
        same.push_back(std::move(finding));
    }

    void report(CheckContext& context)
    {
        for (auto& [kind, same] : findings_) {
            for (FindingDraft& finding : same) {
                context.report(std::move(finding));
            }
        }
    }

private:
    std::map<std::pair<std::string, Severity>, std::vector<FindingDraft>> findings_;
};

/// Clients that use a group once, or keep their position elsewhere.
inline bool isDisposable(const Group& group)
{
    const std::string& id = group.id;
    return id.starts_with("console-consumer-") || id.starts_with("perf-consumer-") || id.starts_with("spark-") ||
           id.starts_with("anonymous.") || id.ends_with("-schemahistory") || id.ends_with("-dbhistory");
}

/// Whether the offset was committed for a topic of this name that has been deleted since.
inline bool isOfEarlierTopic(const TopicContext& topic, const GroupOffset& at)
{
    const std::optional<PartitionMetadata>& metadata = topic.partition.metadata;
    return !at.topicId.empty() && metadata && !metadata->fault && metadata->topicId != at.topicId;
}

} // namespace core
