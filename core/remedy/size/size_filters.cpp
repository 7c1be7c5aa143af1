#include "core/remedy/size/size_filters.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/base/escape.h"

namespace core {

std::string filterOfSizes(const SizeRange& range)
{
    return fmt::format("record-size = {}..{}", smallestSizeIn(range.fromClass), smallestSizeIn(range.toClass) - 1);
}

std::string filterOfLargeRecords(const LargeRecords& large)
{
    return fmt::format("record-size >= {}", smallestSizeIn(large.fromClass));
}

std::string filterOfOffsets(Offset first, Offset last)
{
    return first == last ? fmt::format("offset = {}", first.value)
                         : fmt::format("offset = {}..{}", first.value, last.value);
}

std::string filterOfKey(const KeyBytes& key)
{
    const std::string& bytes = key.key.bytes;
    if (key.key.isCut) {
        return filterOfOffsets(key.last, key.last);
    }
    if (bytes.empty()) {
        return "key-size = 0";
    }

    const bool isPlainText = escapeName(bytes) == bytes && bytes.find('"') == std::string::npos;
    if (isPlainText) {
        return fmt::format("key = \"{}\"", bytes);
    }
    std::string filter = "key = x:";
    for (const char byte : bytes) {
        filter += fmt::format("{:02x}", static_cast<unsigned char>(byte));
    }
    return filter;
}

} // namespace core
