#include "core/case/case_schemas.h"

#include <algorithm>
#include <map>

#include "core/insight/record_range.h"
#include "core/insight/stored_schemas.h"
#include "core/payload/internal_topic.h"

namespace core {

CaseSchemas::CaseSchemas(const Case& of, const std::shared_ptr<const SchemaFiles>& given)
    : firstInView_(of.logDirs().empty() ? 0 : of.indexOf())
{
    std::ranges::transform(of.logDirs(), std::back_inserter(logDirs_), &CaseLogDir::directory);
    std::map<std::string, std::shared_ptr<const SchemaSet>> byCluster;
    for (std::size_t i = 0; i < logDirs_.size(); ++i) {
        const std::string& cluster = of.brokerOf(i).clusterId;
        std::shared_ptr<const SchemaSet>& set = byCluster[cluster];
        if (set == nullptr) {
            // The IDs of another cluster's registry mean other schemas. A copy without an ID may be of any cluster.
            std::vector<std::shared_ptr<const Directory>> own;
            for (std::size_t k = 0; k < logDirs_.size(); ++k) {
                const std::string& other = of.brokerOf(k).clusterId;
                if (cluster.empty() || other.empty() || other == cluster) {
                    own.push_back(logDirs_[k]);
                }
            }
            set = storedSchemas(std::move(own), given);
        }
        sets_.push_back(set);
    }
}

SchemaDecoder CaseSchemas::decoderFor(const PartitionDir& partition, const std::stop_token& stop) const
{
    // The partition may have been opened apart from the case, or through a set of log dirs.
    const std::string path = partition.directory->displayPath(partition.dir);
    const auto found = std::ranges::find_if(logDirs_, [&](const std::shared_ptr<const Directory>& logDir) {
        return logDir->displayPath(lastName(partition.dir)) == path;
    });
    const std::size_t logDir =
        found == logDirs_.end() ? firstInView_ : static_cast<std::size_t>(found - logDirs_.begin());
    const std::string topic = partition.name ? partition.name->topic : "";
    return logDir < sets_.size() && !internalTopicOf(topic) ? SchemaDecoder(sets_[logDir], topic, stop)
                                                            : SchemaDecoder();
}

Result<SchemaDecoder> CaseSchemas::loadedDecoderFor(const PartitionDir& partition, const RunContext& context) const
{
    constexpr std::uint64_t kSampleBytes = 64 << 10;
    const SchemaDecoder stoppable = decoderFor(partition, context.stop);
    for (const bool tail : {false, true}) {
        int left = 4;
        readRecordRange(partition, {.maxBytes = kSampleBytes, .tail = tail}, context,
                        [&](const BatchHeader& batch, const Record& record) {
                            std::string json;
                            if (!batch.isControl()) {
                                stoppable.appendJson(json, record, RecordPart::Key);
                                stoppable.appendJson(json, record, RecordPart::Value);
                            }
                            return --left > 0;
                        });
    }
    if (context.stopRequested()) {
        return Error{Errc::Cancelled, "stopped"};
    }
    return decoderFor(partition);
}

} // namespace core
