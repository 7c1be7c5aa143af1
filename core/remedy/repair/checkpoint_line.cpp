#include "core/remedy/repair/checkpoint_line.h"

#include <algorithm>
#include <string>

#include "core/format/java_text.h"

namespace core {

namespace {

/// End of the line that starts at `from`, after its LF, CRLF or CR.
std::size_t lineEnd(const std::string& text, std::size_t from)
{
    return from + LineReader(std::string_view(text).substr(from)).next().value_or(TextLine{}).end();
}

std::string lineOf(const PartitionDirName& name, Offset offset)
{
    return name.topic + " " + std::to_string(name.partition) + " " + std::to_string(offset.value) + "\n";
}

/// Replaces the second line, the count.
void setCount(std::string& text, std::size_t count)
{
    const std::size_t from = lineEnd(text, 0);
    text.replace(from, lineEnd(text, from) - from, std::to_string(count) + "\n");
}

std::string edited(const std::string& text, const OffsetCheckpoint& checkpoint,
                   std::vector<PartitionOffset>::const_iterator entry, const PartitionDirName& name,
                   std::optional<Offset> offset)
{
    if (checkpoint.entries.empty()) {
        return offset ? "0\n1\n" + lineOf(name, *offset) : text;
    }
    std::string changed = text;
    if (entry == checkpoint.entries.end()) {
        if (!offset) {
            return changed;
        }
        if (!changed.ends_with('\n')) {
            changed += '\n';
        }
        changed += lineOf(name, *offset);
        setCount(changed, checkpoint.entries.size() + 1);
        return changed;
    }
    const std::size_t from = entry->pos;
    const std::size_t length = lineEnd(changed, from) - from;
    if (offset) {
        changed.replace(from, length, lineOf(name, *offset));
        return changed;
    }
    changed.erase(from, length);
    setCount(changed, checkpoint.entries.size() - 1);
    return changed;
}

} // namespace

std::vector<std::byte> checkpointWithLine(Bytes text, OffsetCheckpoint& checkpoint, const PartitionDirName& name,
                                          std::optional<Offset> offset)
{
    const std::string before(reinterpret_cast<const char*>(text.data()), text.size());
    auto entry = std::ranges::find_if(checkpoint.entries, [&](const PartitionOffset& e) {
        return e.partition == name.partition && e.topic == name.topic;
    });
    const std::string after = edited(before, checkpoint, entry, name, offset);
    const auto* const at = reinterpret_cast<const std::byte*>(after.data());
    const bool unique = entry != checkpoint.entries.end() && checkpoint.entries.size() == checkpoint.sorted.size();
    const bool countMoved = lineEnd(before, lineEnd(before, 0)) != lineEnd(after, lineEnd(after, 0));
    if (unique && !countMoved && before.find('\r') == std::string::npos) { // parsing again would cost far more
        std::for_each(entry + 1, checkpoint.entries.end(),
                      [&](PartitionOffset& e) { e.pos += after.size() - before.size(); });
        checkpoint.set(name.topic, name.partition, offset);
    } else if (after != before) {
        checkpoint = readOffsetCheckpoint({at, after.size()});
    }
    return {at, at + after.size()};
}

} // namespace core
