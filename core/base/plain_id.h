#pragma once

#include <string_view>

namespace core {

/// Whether a cluster ID or directory ID has only the characters that Kafka writes, none of which needs escaping.
constexpr bool isPlainId(std::string_view id)
{
    constexpr std::string_view kBase64Url = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-";
    return !id.empty() && id.find_first_not_of(kBase64Url) == std::string_view::npos;
}

} // namespace core
