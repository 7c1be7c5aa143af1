#pragma once
// The language of a run: --lang, or else the locale of a person at a terminal.

#include <functional>
#include <string>
#include <string_view>

#include "app/cli/session/cli_streams.h"
#include "core/base/text.h"

namespace app {

using Wording = std::function<std::string(const core::Text&)>;

/// Whether the environment asks for Chinese messages, on a terminal that can show them. `variable` is like getenv().
bool isChineseLocale(const std::function<const char*(const char*)>& variable);

/// The language without --lang. Output that a program may read is English in every locale.
std::string_view usualLanguage(const CliStreams& streams);

/// English is put into words by `inEnglish`, or else by core::english().
Wording wordingOf(std::string_view language, Wording inEnglish = {});

} // namespace app
