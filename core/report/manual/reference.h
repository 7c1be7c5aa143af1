#pragma once
// The parts of the manual that come from the code's tables. A page asks for one with a comment on a line of its own:
//     <!-- fields: batch -->   <!-- findings: SECTION -->   <!-- messages: all -->

#include <optional>
#include <string>
#include <string_view>

#include "core/case/log_messages/log_messages.h"
#include "core/diagnosis/incidents/verdict.h"

namespace core {

/// These lines enclose a part of a page that nobody edits by hand.
inline constexpr std::string_view kGeneratedStart = "<!-- generated -->";
inline constexpr std::string_view kGeneratedEnd = "<!-- end of generated -->";

/// The ARGUMENT of a line "<!-- name: ARGUMENT -->".
std::optional<std::string_view> directiveArgument(std::string_view line, std::string_view name);
/// A paragraph with a bold label; nothing for an empty value.
std::string labelled(std::string_view label, std::string_view markdown);

/// The page as the program shows it: each directive is replaced by its text.
std::string withReference(std::string_view markdown, const Translate& translate);
/// The meaning, the versions and the fix, without a heading.
std::string messageMarkdown(const LogMessage& message, const Text& fix, const Translate& translate);

/// The page as it is kept in the repository: each directive is followed by its table in English, for readers without
/// the program. withReference() leaves those out.
std::string withStoredReference(std::string_view markdown);

} // namespace core
