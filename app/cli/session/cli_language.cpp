#include "app/cli/session/cli_language.h"

#include <algorithm>
#include <cctype>

#include "core/report/text/report_language.h"

namespace app {

bool isChineseLocale(const std::function<const char*(const char*)>& variable)
{
    const auto firstSet = [&variable](std::initializer_list<const char*> names) {
        for (const char* const name : names) {
            if (const char* const value = variable(name); value != nullptr && *value != '\0') {
                return std::string(value);
            }
        }
        return std::string();
    };

    // A GBK terminal would garble our UTF-8, and the kernel's console has no Chinese glyphs.
    std::string characters = firstSet({"LC_ALL", "LC_CTYPE", "LANG"});
    std::erase(characters, '-');
    std::ranges::transform(characters, characters.begin(),
                           [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
    if (characters.find("utf8") == std::string::npos || firstSet({"TERM"}) == "linux") {
        return false;
    }

    // As in gettext, LANGUAGE comes first, but is ignored in the C locale.
    const std::string messages = firstSet({"LC_ALL", "LC_MESSAGES", "LANG"});
    const bool neutral = messages.empty() || messages == "C" || messages == "POSIX" || messages.starts_with("C.");
    return !neutral && firstSet({"LANGUAGE", "LC_ALL", "LC_MESSAGES", "LANG"}).starts_with("zh");
}

std::string_view usualLanguage(const CliStreams& streams)
{
    return streams.chineseLocale && streams.outIsTerminal ? "zh_CN" : "en";
}

Wording wordingOf(std::string_view language, Wording inEnglish)
{
    if (language == "zh_CN") {
        return core::reportLanguage(language).text;
    }
    return inEnglish ? std::move(inEnglish) : [](const core::Text& text) { return core::english(text); };
}

} // namespace app
