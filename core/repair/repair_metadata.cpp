// partition.metadata with a topic id that a person has given (health checks 9).

#include "core/base/kafka_names.h"
#include "core/repair/repair_steps.h"

namespace core {

void partitionMetadataStep(RepairWork& work, const std::string& topicId)
{
    std::vector<std::byte> content = writePartitionMetadata(topicId);
    if (!isTopicId(topicId)) {
        refuse({{CORE_TEXT("core", "%1 is not a valid topic id (expected 22 characters of URL-safe base64).")},
                {arg::words(topicId)}});
    }
    work.write(work.in(kPartitionMetadataFile), std::move(content),
               {{CORE_TEXT("core", "Write partition.metadata with topic id %1")}, {arg::words(topicId)}},
               {{CORE_TEXT("core", "The topic id was specified by the user.")}});
}

} // namespace core
