#include "core/case/log_messages/client_places.h"

#include <array>

#include "core/case/log_messages/log_words.h"
#include "core/format/file_name.h"

namespace core {

namespace {

/// The text before the topic, between the topic and the partition's number, and between that and an offset.
struct ClientNotation {
    std::string_view beforeTopic;
    std::string_view beforeNumber;
    std::string_view beforeOffset = {}; // empty: no offset follows
};

constexpr auto kClientNotations = std::to_array<ClientNotation>({
    {"for partitions: {", "-", "="},                    // Java: {orders-0=12}
    {"Topic ", " ["},                                   // kcat: Topic orders [0] error
    {"[thrd:main]: ", " ["},                            // librdkafka: orders [0]: offset reset
    {"while consuming ", "/"},                          // Sarama: orders/0
    {"TopicPartition(topic='", "', partition=", "): "}, // kafka-python
});

/// Removes `lead` and the number behind it, if the text starts with both.
std::optional<std::int64_t> takeNumberAfter(std::string_view lead, std::string_view& text)
{
    if (lead.empty() || !text.starts_with(lead)) {
        return std::nullopt;
    }
    text.remove_prefix(lead.size());
    const std::optional<std::int64_t> number = takeLeadingNumber(text);
    return number >= 0 ? number : std::nullopt;
}

} // namespace

void takeClientPlace(LogPlace& place, std::string_view entry)
{
    for (const ClientNotation& notation : kClientNotations) {
        const std::size_t start = entry.find(notation.beforeTopic);
        if (start == std::string_view::npos) {
            continue;
        }

        // A topic can have a dash itself, so the last one in the word counts. The other separators end the word.
        std::string_view rest = entry.substr(start + notation.beforeTopic.size());
        std::string_view behindWord = rest;
        const std::string_view word = takeLogWord(behindWord);
        const std::string_view topic = word.substr(0, word.rfind(notation.beforeNumber));
        rest.remove_prefix(topic.size());

        const std::optional<std::int64_t> number = takeNumberAfter(notation.beforeNumber, rest);
        const std::string dir = number ? std::string(topic).append("-").append(std::to_string(*number)) : "";
        if (!parsePartitionDirName(dir)) {
            continue;
        }
        place.dir = dir;
        if (const std::optional<std::int64_t> offset = takeNumberAfter(notation.beforeOffset, rest)) {
            place.offset = Offset{*offset};
        }
        return;
    }
}

} // namespace core
