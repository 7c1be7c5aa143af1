// People copy the output of a tool from a terminal, a chat or a mail, so each line is first freed of what that has put
// around it. The settings in it are left to readConfigFile(). This file reads the topic IDs and the partitions:
//
//   Topic: orders  TopicId: 5Zq3...  PartitionCount: 1  ReplicationFactor: 2  Configs: retention.ms=60000
//       Topic: orders  Partition: 0  Leader: 1  Replicas: 1,2  Isr: 1  Elr:

#include "core/case/settings/describe_output.h"

#include <algorithm>
#include <charconv>

#include "core/base/pieces.h"
#include "core/base/plain_text.h"
#include "core/case/log_lines/log_lines.h"
#include "core/case/log_lines/safe_quote.h"
#include "core/format/file_name.h"
#include "core/format/java_text.h"
#include "core/format/text_files.h"
#include "core/storage/input/wrapped_lines.h"
#include "core/storage/settings/settings.h"

namespace core {

namespace {

constexpr std::size_t kMostDescribedPartitions = 500'000; // and as many topics

/// Removes colours, odd spaces, a prefix such as "kafka-1 | " and the marks of a quotation in a mail.
std::string bareToolLine(std::string_view line)
{
    const std::string plain = plainText(line);
    const std::string_view bare = withoutPrefix(plain).text;
    return std::string(bare.substr(std::min(bare.find_first_not_of("> \t"), bare.size())));
}

std::string bareToolOutput(std::string_view text)
{
    std::string bare;
    LineReader lines(text);
    while (const std::optional<TextLine> line = lines.next()) {
        bare.append(bareToolLine(line->text)).append("\n");
    }
    return bare;
}

bool isLineOfDescribe(std::string_view rawLine)
{
    // kindOfEvidence() tries the start of every text file that might be evidence, line by line. Most lines are from
    // server logs, so this cheap test rules them out before they are cleaned. "onfigs" covers both "Configs" and
    // "configs".
    if (rawLine.find("Topic") == std::string_view::npos && rawLine.find("onfigs") == std::string_view::npos) {
        return false;
    }

    constexpr std::string_view kHeadingsOfConfigsTool[] = {"Dynamic configs for ", "All configs for ",
                                                           "Default configs for ", "Configs for "};
    const std::string line = bareToolLine(rawLine);
    const bool isOfTopicsTool = line.starts_with("Topic:") && line.find("Partition") != std::string::npos;
    return isOfTopicsTool || std::ranges::any_of(kHeadingsOfConfigsTool,
                                                 [&line](std::string_view start) { return line.starts_with(start); });
}

std::optional<std::int32_t> numberAtStart(std::string_view text)
{
    std::int32_t number = 0;
    const bool parsed = std::from_chars(text.data(), text.data() + text.size(), number).ec == std::errc{};
    return parsed ? std::optional(number) : std::nullopt;
}

/// Returns the word after a label such as "Leader:", or nothing if the line lacks the label.
/// The first occurrence counts. The tool prints "Replicas:" before "Adding Replicas:", and "Elr:" before
/// "LastKnownElr:".
std::optional<std::string_view> valueAfterLabel(std::string_view line, std::string_view label)
{
    const std::size_t at = line.find(label);
    if (at == std::string_view::npos) {
        return std::nullopt;
    }
    const std::string_view rest = withoutBlanks(line.substr(at + label.size()));
    const std::string_view word = rest.substr(0, rest.find_first_of(" \t"));

    // An empty list is directly followed by the next label.
    return word.ends_with(':') ? std::string_view() : word;
}

std::vector<std::int32_t> nodesAfterLabel(std::string_view line, std::string_view label)
{
    constexpr std::size_t kLongestList = 1'024; // bytes, enough for far more replicas than a partition has
    const std::string_view list = valueAfterLabel(line, label).value_or("").substr(0, kLongestList);

    std::vector<std::int32_t> nodes;
    for (const std::string_view id : piecesOf(list, ",")) {
        if (const std::optional<std::int32_t> node = numberAtStart(id)) {
            nodes.push_back(*node);
        }
    }
    return nodes;
}

struct DescribedPartition {
    std::string name; // "orders-0"
    ClusterPartition state;
};

/// Returns nothing if the line was cut off before "Isr:". A cut within that list cannot be noticed, and gives a shorter
/// ISR.
std::optional<DescribedPartition> partitionInLine(std::string_view line, std::string_view topic)
{
    const std::optional<std::string_view> number = valueAfterLabel(line, "Partition:");
    const std::optional<std::string_view> leader = valueAfterLabel(line, "Leader:");
    if (!number || !leader || !valueAfterLabel(line, "Isr:")) {
        return std::nullopt;
    }
    std::string name = std::string(topic) + '-' + std::string(*number);
    // A topic or a number that Kafka would not accept shows that the line is garbled.
    if (!parsePartitionDirName(name)) {
        return std::nullopt;
    }

    ClusterPartition state{.replicas = nodesAfterLabel(line, "Replicas:"),
                           .isr = nodesAfterLabel(line, "Isr:"),
                           .directories = {},
                           .leader = numberAtStart(*leader).value_or(-1), // "Leader: none"
                           .elr = nodesAfterLabel(line, "Elr:"),
                           .adding = nodesAfterLabel(line, "Adding Replicas:")};
    return DescribedPartition{std::move(name), std::move(state)};
}

/// A later description of a topic or partition replaces an earlier one. Returns false if it stopped at the limit.
bool readTopicsAndPartitions(SettingsEvidence& evidence, std::string_view text)
{
    LineReader lines(text);
    while (const std::optional<TextLine> line = lines.next()) {
        const std::optional<std::string_view> topic = valueAfterLabel(line->text, "Topic:");
        if (!topic) {
            continue;
        }

        const std::optional<std::string_view> id = valueAfterLabel(line->text, "TopicId:");
        // Topic IDs beyond the limit are dropped without an error. Each topic has a partition, so in real output the
        // limit on partitions is reached first, and that one is reported.
        if (id && isTopicId(*id) && evidence.topicIds.size() < kMostDescribedPartitions) {
            evidence.topicIds[std::string(*topic)] = *id;
        }

        if (std::optional<DescribedPartition> partition = partitionInLine(line->text, *topic)) {
            const bool isFull = evidence.partitions.size() == kMostDescribedPartitions;
            if (isFull && !evidence.partitions.contains(partition->name)) {
                return false;
            }
            evidence.partitions[partition->name] = std::move(partition->state);
        }
    }
    return true;
}

/// The error can quote the line, which may hold a password. safeQuote() replaces each secret by "***". If it has done
/// so, only the masked text is passed on. Otherwise the original error is kept, with its translatable sentence.
Error unreadLineOf(const SettingsFile& file, const Error& why)
{
    const std::string masked = safeQuote(why.detail);
    const bool hasSecret = masked.find("***") != std::string::npos;
    const Error cause = hasSecret ? Error{Errc::Malformed, masked} : why;
    return makeError(Errc::Malformed, TR("%1: %2"), {arg::path(file.source), arg::error(cause)});
}

} // namespace

bool isDescribeOutput(std::string_view text)
{
    // piecesOf() splits at either character, so any kind of line ending will do.
    return std::ranges::any_of(piecesOf(text, "\r\n"), isLineOfDescribe);
}

std::vector<Error> addDescribeOutput(SettingsEvidence& evidence, SettingsFile file)
{
    file.describesCluster = true;
    file.text = withToolLinesJoined(bareToolOutput(file.text));

    // The settings are applied to each broker later. They are tried here, so that a bad line is reported once.
    // readConfigFile() goes on after a bad line, and returns only the first error.
    std::vector<Error> unread;
    Settings tried;
    if (const Result<std::size_t> read = readConfigFile(tried, file.text); !read) {
        unread.push_back(unreadLineOf(file, read.error()));
    }

    if (!readTopicsAndPartitions(evidence, file.text)) {
        unread.push_back(makeError(Errc::Unsupported, TR("only the first %1 partitions of %2 were read"),
                                   {arg::count(kMostDescribedPartitions), arg::path(file.source)}));
    }
    evidence.settings.push_back(std::move(file));
    return unread;
}

} // namespace core
