#pragma once
// What happens to a binary file when something on its way takes it for text.

#include <optional>

#include "core/base/byte_cursor.h"
#include "core/base/result.h"

namespace core {

enum class TextConversion : std::uint8_t {
    AddedCarriageReturns, // FTP in text mode and terminals put a CR before each LF
    OtherLineEnds,        // dos2unix, an editor or a script has removed or replaced them
    ZerosReplaced,        // Notepad saves a space for each zero byte, and a shell variable drops it
    Reencoded,            // PowerShell writes UTF-16, and other programs replace what is no UTF-8
    Base64,               // someone encoded the file to get it through a terminal or a chat, and kept its name
    HexDump,              // the same with xxd or the like
};

/// Enough for mayBeConverted().
inline constexpr std::size_t kConversionHeadBytes = std::size_t{16} << 10;

/// Quickly false for nearly every .log file that a broker wrote.
bool mayBeConverted(Bytes head);
/// Of a .log file. Changed line ends are only looked for near its beginning (changed_line_ends.h).
std::optional<TextConversion> conversionOfLog(Bytes log);
/// Of a file that should be an archive, and cannot be read as one.
std::optional<TextConversion> conversionOfArchive(Bytes archive);

/// The size of the lines that kubectl, ssh or tar printed in front of an archive; 0 if it is no such file.
std::size_t bannerBytes(Bytes file);

/// Without a byte order mark. PowerShell redirects output as UTF-16, of which all beyond Latin-1 becomes "?".
std::string narrowedText(std::string_view content);

Error conversionError(TextConversion conversion, const std::string& path);

} // namespace core
