#include "core/base/shell_word.h"

#include "core/base/escape.h"

namespace core {

namespace {

std::string betweenQuotes(const std::string& text, const std::string& innerQuote)
{
    std::string quoted = "'";
    for (const char c : text) {
        quoted += c == '\'' ? innerQuote : std::string(1, c);
    }
    return quoted + "'";
}

} // namespace

std::string shellWord(const std::string& text)
{
    constexpr std::string_view kPlain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-./,=:+@%";
    if (!text.empty() && text.find_first_not_of(kPlain) == std::string::npos) {
        return text;
    }
    const std::string escaped = escapeName(text); // \xNN and \\ mean the same to $'...'
    return escaped == text ? singleQuoted(text) : '$' + betweenQuotes(escaped, "\\'");
}

std::string singleQuoted(const std::string& text)
{
    return betweenQuotes(text, "'\\''");
}

std::string shellPath(const std::string& path)
{
    return shellWord(path.size() > 1 && path.front() == '-' ? "./" + path : path);
}

} // namespace core
