#pragma once
// Finds the name of a topic or partition in finished text.

#include <string_view>

namespace core {

/// Whether `text` has `name` as a whole. "orders-1" is neither in "orders-10" nor in "eu.orders-1".
inline bool hasWholeName(std::string_view text, std::string_view name)
{
    const auto isPartOfName = [text](std::size_t at) {
        constexpr std::string_view kCharacters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789._-";
        return at < text.size() && kCharacters.find(text[at]) != std::string_view::npos;
    };

    for (std::size_t at = text.find(name); at != std::string_view::npos; at = text.find(name, at + 1)) {
        // A period after the name ends a sentence, unless more of a name follows it.
        const std::size_t end = at + name.size();
        const std::size_t next = text.substr(end).starts_with('.') ? end + 1 : end;
        if ((at == 0 || !isPartOfName(at - 1)) && !isPartOfName(next)) {
            return true;
        }
    }
    return false;
}

} // namespace core
