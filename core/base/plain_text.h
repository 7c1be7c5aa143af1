#pragma once
// Text as people save it: from a terminal with colours, or through a browser, a chat or a mail program.

#include <string>
#include <string_view>

namespace core {

/// Without a terminal's escape sequences and characters of no width, and with a blank for each other kind of space.
/// The text is UTF-8; a no-break space may also be the single byte of Latin-1 and of narrowed UTF-16.
std::string plainText(std::string_view text);

} // namespace core
