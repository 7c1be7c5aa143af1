// Repairs of the identity files, partition.metadata and meta.properties.

#include "core/base/kafka_names.h"
#include "core/format/java_text.h"
#include "core/remedy/repair/repair_steps.h"

namespace core {

void partitionMetadataStep(RepairWork& work, const std::string& topicId, const Text& why)
{
    std::vector<std::byte> content = writePartitionMetadata(topicId);
    if (!isTopicId(topicId)) {
        refuse(
            {{TR("%1 is not a valid topic ID (expected 22 characters of URL-safe base64).")}, {arg::words(topicId)}});
    }
    work.write(work.in(kPartitionMetadataFile), std::move(content),
               {{TR("Write the file with the topic ID %1")}, {arg::words(topicId)}}, why);
}

void removeDirectoryIdStep(RepairWork& work)
{
    const FileContent content = work.open(kMetaPropertiesFile);
    const std::string_view text = textOf(content.bytes());
    std::string kept;
    LineReader lines(text);
    while (const std::optional<TextLine> line = lines.next()) {
        if (readMetaProperties(bytesOf(line->text)).find("directory.id") == nullptr) {
            kept += text.substr(line->pos, line->end() - line->pos);
        }
    }
    MetaProperties expected = readMetaProperties(content.bytes());
    std::erase_if(expected.properties, [](const auto& property) { return property.first == "directory.id"; });
    if (expected.fault || readMetaProperties(bytesOf(kept)).properties != expected.properties) {
        refuse(sentence(TR("meta.properties is not in the form that a broker writes. Remove directory.id manually.")));
    }
    work.write(
        kMetaPropertiesFile, bytesOf(kept), sentence(TR("Remove directory.id")),
        sentence(TR(
            "Kafka 2.8 to 3.3 (up to 3.6 with ZooKeeper) requires identical meta.properties in all log directories, so "
            "repeat this repair for each of them. The repair does not lower metadata.version.")));
}

} // namespace core
