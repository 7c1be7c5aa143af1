// A schema registry keeps its schemas in a topic (_schemas), which may lie in any log dir of the cluster. So each
// cluster of the case gets one set of schemas over all its log dirs, and a partition is decoded with that of its own
// cluster. The set is read on first use.

#include "core/case/case_schemas.h"

#include <algorithm>
#include <map>

#include "core/records/statistics/stored_schemas.h"
#include "core/storage/internal_topics/internal_topic.h"
#include "core/storage/segment/record_range.h"

namespace core {

namespace {

/// The IDs of another cluster's registry mean other schemas. A copy without a cluster ID may be of any cluster.
std::vector<std::shared_ptr<const Directory>> logDirsOfCluster(const Case& subject, const std::string& clusterId)
{
    std::vector<std::shared_ptr<const Directory>> logDirs;
    for (std::size_t i = 0; i < subject.logDirs().size(); ++i) {
        const std::string& other = subject.brokerOf(i).clusterId;
        if (clusterId.empty() || other.empty() || other == clusterId) {
            logDirs.push_back(subject.logDirs()[i].directory);
        }
    }
    return logDirs;
}

/// Decodes a few records at each end of the partition, only so that the decoder reads the schemas that they need.
void decodeSampleRecords(const SchemaDecoder& decoder, const PartitionDir& partition, const RunContext& context)
{
    constexpr std::uint64_t kBytesAtEachEnd = 64 << 10;
    constexpr int kRecordsAtEachEnd = 4;

    for (const bool tail : {false, true}) {
        int left = kRecordsAtEachEnd;
        readRecordRange(partition, {.maxBytes = kBytesAtEachEnd, .tail = tail}, context,
                        [&](const BatchHeader& batch, const Record& record) {
                            if (!batch.isControl()) {
                                std::string discarded;
                                decoder.appendJson(discarded, record, RecordPart::Key);
                                decoder.appendJson(discarded, record, RecordPart::Value);
                            }
                            return --left > 0;
                        });
    }
}

} // namespace

CaseSchemas::CaseSchemas(const Case& of, const std::shared_ptr<const SchemaFiles>& given)
    : firstInView_(of.logDirs().empty() ? 0 : of.firstLogDirInView())
{
    std::map<std::string, std::shared_ptr<const SchemaSet>> byCluster;
    for (std::size_t i = 0; i < of.logDirs().size(); ++i) {
        const std::string& clusterId = of.brokerOf(i).clusterId;
        std::shared_ptr<const SchemaSet>& set = byCluster[clusterId];
        if (set == nullptr) {
            set = storedSchemas(logDirsOfCluster(of, clusterId), given);
        }
        logDirs_.push_back(of.logDirs()[i].directory);
        sets_.push_back(set);
    }
}

/// Compares paths, because the partition may have been opened apart from the case, or as "broker-1/orders-0" of a
/// folder with several log dirs. A partition in none of the log dirs gets the first one in view. That is only a guess,
/// which can be wrong in a case with several clusters.
std::size_t CaseSchemas::logDirOf(const PartitionDir& partition) const
{
    const std::string path = partition.directory->displayPath(partition.dir);
    for (std::size_t i = 0; i < logDirs_.size(); ++i) {
        if (logDirs_[i]->displayPath(lastName(partition.dir)) == path) {
            return i;
        }
    }
    return firstInView_;
}

SchemaDecoder CaseSchemas::decoderFor(const PartitionDir& partition, const std::stop_token& stop) const
{
    // Internal topics have formats of their own (core/storage/internal_topics).
    const std::string topic = partition.name ? partition.name->topic : "";
    if (internalTopicOf(topic)) {
        return SchemaDecoder();
    }
    return SchemaDecoder(sets_.empty() ? nullptr : sets_[logDirOf(partition)], topic, stop);
}

Result<SchemaDecoder> CaseSchemas::loadedDecoderFor(const PartitionDir& partition, const RunContext& context) const
{
    // Both decoders share one set of schemas. The one that is returned must not have the stop token of this job.
    decodeSampleRecords(decoderFor(partition, context.stop), partition, context);
    if (context.stopRequested()) {
        return Error{Errc::Cancelled, "stopped"};
    }
    return decoderFor(partition);
}

} // namespace core
