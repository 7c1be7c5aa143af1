#include "core/diagnosis/check_case/summarize_replicas.h"

#include <algorithm>
#include <tuple>

#include "core/broker/cleanup/remote_uploads.h"
#include "core/diagnosis/check_case/case_size.h"
#include "core/diagnosis/check_case/first_glance.h"
#include "core/diagnosis/check_partition/check.h"
#include "core/storage/internal_topics/transaction_log.h"
#include "core/storage/segment/segment_summaries.h"
#include "core/storage/segment/walk_once.h"

namespace core {

namespace {

/// Checking a smaller log twice costs more than reading it twice.
constexpr std::uint64_t kLeastSummarizedReplicaBytes = std::uint64_t{2} << 20;

/// Some logs have no outlines, such as compacted ones, and this would be a third reading of them. So the first segment
/// decides for the others.
void summarizeReplica(const PartitionDir& partition, CheckOptions options, const RunContext& context,
                      const FindingSink& found)
{
    const Segment& first = partition.segments.front();
    const Result<FileContent> log = openFile(partition, first.log.name);
    if (!log || !context.summaries->wants(log.value()) || outlineOf(log.value(), context) != nullptr ||
        partition.cleanerPoint) {
        return;
    }

    const std::set<Offset> onlyFirst{first.base};
    options.segments = &onlyFirst;
    std::ignore = checkPartition(partition, options, context, found);
    if (partition.segments.size() > 2 && outlineOf(log.value(), context) != nullptr) { // the active one was read too
        options.segments = nullptr;
        std::ignore = checkPartition(partition, options, context, found);
    }
}

} // namespace

void summarizeReplicas(const Case& subject, const AssessOptions& options, const RunContext& context,
                       const FindingSink& early)
{
    const bool comparesAll =
        subject.brokers().size() > 1 && options.depth != Depth::Glance && options.earlier == nullptr;
    if (!comparesAll || context.summaries == nullptr) {
        return;
    }

    std::map<std::size_t, std::shared_ptr<const RootState>> rootsByLogDir;
    const auto noUploads = std::make_shared<RemoteUploads>(std::vector<std::shared_ptr<const Directory>>());
    const auto noTransactions =
        std::make_shared<TransactionLog>(std::vector<std::shared_ptr<const Directory>>(), nullptr, context);
    const CaseSize size = sizeOfCase(subject, context, options.partitions);
    for (const PartitionSize& replica : size.partitions) {
        const CaseLogDir& logDir = subject.logDirs()[replica.logDir];
        const Broker& broker = subject.brokerOf(replica.logDir);
        if (broker.running || replica.logBytes < kLeastSummarizedReplicaBytes || context.stopRequested()) {
            continue;
        }

        std::shared_ptr<const RootState>& root = rootsByLogDir[replica.logDir];
        if (root == nullptr) {
            const auto read = readRoot(*logDir.directory);
            root = read ? read.value() : std::make_shared<const RootState>();
        }
        const Result<PartitionDir> partition = glancePartition(logDir.directory, replica.dir, root);
        const FindingSink found = [&](Finding finding) {
            if (isCorruptInItself(finding)) {
                finding.logDir = static_cast<std::uint32_t>(replica.logDir);
                early(std::move(finding));
            }
        };
        if (partition && !partition.value().segments.empty()) {
            summarizeReplica(partition.value(),
                             {.depth = options.depth,
                              .settings = broker.settingsOf(partition.value()),
                              .cluster = broker.cluster,
                              .transactionLog = noTransactions,
                              .uploads = noUploads,
                              .only = options.only,
                              .now = subject.given().now},
                             context.withoutProgress(), found);
        }
    }
}

} // namespace core
