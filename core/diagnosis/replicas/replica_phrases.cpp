#include "core/diagnosis/replicas/replica_phrases.h"

#include <algorithm>

namespace core {

namespace {

Text spanPhrase(OffsetSpan span)
{
    if (span.size() == 1) {
        return sentence(TR("offset %1"), {span.from});
    }
    const Offset last = span.to + -1;
    return sentence(TR("offsets %1 to %2"), {span.from, last});
}

/// Tells whether a topic or partition is named like Kafka's internal ones, such as __consumer_offsets.
bool beginsLikeInternalTopic(const std::string& name)
{
    return name.starts_with("__");
}

} // namespace

Text listPhrase(const std::vector<Text>& items, std::size_t most)
{
    // "and 1 more" would be no shorter than the item itself.
    const bool isShortened = items.size() > most + 1;
    const std::size_t named = isShortened ? most : items.size();

    Text text = items.front();
    for (std::size_t i = 1; i < named; ++i) {
        const bool isLast = i + 1 == items.size();
        text = sentence(isLast ? TR("%1 and %2") : TR("%1, %2"), {text, items[i]});
    }
    if (!isShortened) {
        return text;
    }

    const auto unnamed = static_cast<std::int64_t>(items.size() - named);
    return sentence(TR("%1 and %2 more"), {text, arg::count(unnamed)});
}

Text offsetsPhrase(const OffsetSet& offsets)
{
    std::vector<Text> items;
    std::ranges::transform(offsets.spans(), std::back_inserter(items), spanPhrase);

    // Corrupt bytes that were inserted between two batches are damage too, although no offset is missing.
    return items.empty() ? sentence(TR("bytes that hold no offsets")) : listPhrase(items);
}

Text nodesPhrase(const std::vector<std::int32_t>& nodes)
{
    std::vector<Text> ids;
    for (const std::int32_t node : std::set(nodes.begin(), nodes.end())) {
        ids.push_back(sentence("%1", {arg::number(node)}));
    }
    return sentence(ids.size() == 1 ? TR("broker %1") : TR("brokers %1"), {listPhrase(ids)});
}

Text namesPhrase(const std::vector<std::string>& names, std::size_t most)
{
    std::vector<Text> items;
    items.reserve(names.size());
    for (const std::string& name : names) {
        items.push_back(sentence("%1", {arg::path(name)}));
    }
    return listPhrase(items, most);
}

Text ownTopicsFirstPhrase(std::vector<std::string> names, std::size_t most)
{
    std::ranges::stable_sort(names, std::less(), beginsLikeInternalTopic);
    return namesPhrase(names, most);
}

Text partitionDirsPhrase(const std::set<std::string>& dirs)
{
    constexpr std::size_t kNamed = 3;
    return ownTopicsFirstPhrase({dirs.begin(), dirs.end()}, kNamed);
}

} // namespace core
