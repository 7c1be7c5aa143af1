#pragma once
// Words of a command line, as a person would type them in a POSIX shell.

#include <string>

namespace core {

/// The text itself where the shell takes it literally, else quoted; bytes that cannot be shown as $'\xNN'.
std::string shellWord(const std::string& text);

/// The same for a path, which must not look like an option.
std::string shellPath(const std::string& path);

/// For text that is printable already. shellWord() would put a backslash into $'...', which dash cannot read.
std::string singleQuoted(const std::string& text);

} // namespace core
