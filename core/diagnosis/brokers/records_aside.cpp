#include "core/diagnosis/brokers/records_aside.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/diagnosis/catalogue/finding_draft.h"
#include "core/diagnosis/incidents/incident.h"
#include "core/diagnosis/replicas/replica_peers.h"
#include "core/diagnosis/replicas/stray_records.h"
#include "core/diagnosis/replicas/unique_records.h"
#include "core/storage/segment/absent_targets.h"

namespace core {

namespace {

/// Their steps deal with all -stray directories of a broker.
constexpr FindingSet kDecidesOnStrays{.ids = "adopt-topic kraft-metadata-reset"};

/// A link can also be left over from a partition that was deleted or moved.
bool isLinkOfWantedPartition(const Case& subject, std::size_t logDir, const DirEntry& entry)
{
    const auto name = entry.kind == EntryKind::DanglingLink ? parsePartitionDirName(entry.name) : std::nullopt;
    if (!name || name->state != PartitionDirState::Live) {
        return false;
    }
    const auto root = readRoot(*subject.logDirs()[logDir].directory);
    if (root && root.value()->highWatermarks.find(name->topic, name->partition)) {
        return true;
    }

    const Broker& broker = subject.brokerOf(logDir);
    const auto assignment = assignmentIn(subject, broker.cluster.get(), entry.name, broker.settings);
    const auto hasIt = [&](std::size_t other) {
        return other != logDir && listsPartitionDir(subject.logDirs()[other], entry.name);
    };
    return assignment && assignment->state.hasReplica(broker.nodeId.value_or(-1)) &&
           std::ranges::none_of(broker.logDirs, hasIt);
}

Finding findingOfStray(const StrayRecords& stray)
{
    FindingDraft finding("dir-stray-has-records", Severity::Loss);
    finding.logDir = static_cast<std::uint32_t>(stray.successorLogDir.value_or(stray.logDir));
    finding.dir = stray.partition;
    finding.fact("stray", escapeName(stray.dir)).fact("firstOffset", stray.offsets.from);
    finding.fact("lastOffset", stray.offsets.to + -1).plural(stray.offsets.size());
    if (!stray.hasTopicId) {
        finding.variant("no-topic-id");
    }
    if (stray.isPutBack) {
        finding.variant("put-back");
    }
    return std::move(finding).finish();
}

} // namespace

std::vector<Finding> checkLinkedPartitions(const Case& subject)
{
    std::vector<Finding> findings;
    for (std::uint32_t logDir = 0; logDir < subject.logDirs().size(); ++logDir) {
        if (!subject.logDirs()[logDir].isInView()) {
            continue;
        }

        const Directory& directory = *subject.logDirs()[logDir].directory;
        std::vector<std::string> links;
        for (const DirEntry& entry : namesOrNone(directory, "")) {
            if (isLinkOfWantedPartition(subject, logDir, entry)) {
                recordAbsentTarget(directory, entry.name);
                links.push_back(entry.name);
            }
        }
        if (links.empty()) {
            continue;
        }

        FindingDraft finding("fs-symlink-dangling", Severity::Offline);
        finding.logDir = logDir;
        finding.count = links.size();
        finding.variant("has-records").variant("partitions").fact("link", escapeName(links.front()));
        finding.phrase("target", targetOfLinkPhrase(directory, links.front()));
        findings.push_back(std::move(finding).finish());
    }
    return findings;
}

std::vector<Finding> checkStrayRecords(const Case& subject, std::span<const Finding> found)
{
    std::vector<Finding> findings;
    for (const Broker& broker : subject.brokers()) {
        const std::vector<StrayRecords> strays =
            broker.inView && !broker.successor ? strayRecordsOf(subject, broker) : std::vector<StrayRecords>();
        const auto comesFirst = [&](const Finding& each) {
            return isProblem(each) && (each.has(Trait::ComesFirst) || isAmong(each.id, kDecidesOnStrays)) &&
                   &subject.brokerOf(each.logDir) == &broker;
        };
        if (!strays.empty() && std::ranges::none_of(found, comesFirst)) {
            std::ranges::transform(strays, std::back_inserter(findings), findingOfStray);
        }
    }
    return findings;
}

} // namespace core
