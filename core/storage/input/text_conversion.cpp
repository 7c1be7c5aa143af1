// Recognises segments and archives that were altered on their way from the broker, so that the user is told to copy
// them again, and not to repair them. A .log file is tested for base64 or a hex dump, then for replaced zeros and a
// change of character encoding, and last for changed line ends. For an archive, only byte order marks, replacement
// characters and the line ends are looked at. Nothing is converted back.

#include "core/storage/input/text_conversion.h"

#include <algorithm>
#include <array>
#include <set>

#include "core/base/escape.h"
#include "core/format/batch.h"
#include "core/io/archive_signature.h"
#include "core/storage/input/changed_line_ends.h"
#include "core/storage/input/pasted_bytes.h"

namespace core {

namespace {

constexpr std::string_view kUtf16Mark = "\xff\xfe";
constexpr std::string_view kBigEndianUtf16Mark = "\xfe\xff";

std::string_view headText(Bytes bytes, std::size_t length)
{
    return textOf(bytes).substr(0, length);
}

/// Every batch has zeros, beginning with those of its base offset.
bool hasLostItsZeros(Bytes log)
{
    const std::string_view head = headText(log, kConversionHeadBytes);
    if (head.find('\0') != std::string_view::npos) {
        return false;
    }

    // Unlike text that has overwritten the file, it still has the small numbers of a header, or the -1 of a null key.
    const std::string_view header = head.substr(0, 2 * kMinBatchBytesV2);
    const std::string_view unmarked = header.substr(header.starts_with(kUtf8Mark) ? kUtf8Mark.size() : 0);
    const bool hasMagic = header.find_first_of("\1\2") != std::string_view::npos;
    if (unmarked.starts_with("    ")) {
        return hasMagic || header.find("\xff\xff\xff\xff") != std::string_view::npos;
    }

    // Random bytes have a zero within this length, and a pattern that fills a block has few different ones.
    constexpr std::size_t kBeyondChance = 2'048;
    constexpr std::size_t kFewestValues = 17;
    return hasMagic && head.size() >= kBeyondChance && std::set<char>(head.begin(), head.end()).size() >= kFewestValues;
}

/// The timestamps and checksums of a broker's file are no valid UTF-8. They become so if each byte is taken for a
/// Latin-1 character, or if those above 127 are dropped or replaced by "?".
bool hasBecomeUtf8(Bytes log)
{
    // A page of zeros before a large text value is valid UTF-8 too, but has no header.
    constexpr std::size_t kMagicBefore = 32;
    constexpr std::ptrdiff_t kFewestOtherThanZero = 24;
    const std::string_view header = headText(log, 2 * kMinBatchBytesV2);
    const bool hasHeader = header.starts_with(std::string(3, '\0')) && header.find_first_of("\1\2") < kMagicBefore &&
                           std::ssize(header) - std::ranges::count(header, '\0') >= kFewestOtherThanZero;
    if (!hasHeader || header.size() < kMinBatchBytesV2) {
        return false;
    }

    // The head can end within a character, so it is only tested up to the last ASCII one.
    std::string_view head = headText(log, kConversionHeadBytes);
    for (int i = 0; i < 3 && static_cast<unsigned char>(head.back()) > 0x7f; ++i) {
        head.remove_suffix(1);
    }
    return isUtf8(head);
}

/// An editor puts a byte order mark in front of the zeros of the base offset, or of the spaces that it made of them.
bool beginsWithByteOrderMark(std::string_view head)
{
    const std::string blanks("\0 ", 2);
    return std::ranges::any_of(std::array{kUtf8Mark, kUtf16Mark, kBigEndianUtf16Mark}, [&](std::string_view mark) {
        const bool isBeforeBlanks =
            head.starts_with(mark) && head.find_first_not_of(blanks, mark.size()) >= mark.size() + 3;
        return isBeforeBlanks && head.find_first_of("\1\2") != std::string_view::npos;
    });
}

/// A log begins with the zeros of its base offset, and every header has bytes that are no UTF-8.
bool isReencodedLog(Bytes log)
{
    // A byte that is replaced takes three, so a header can grow to three times its size.
    const std::string_view head = headText(log, 3 * kMinBatchBytesV2);
    const std::string zeros(3, '\0');
    if (head.starts_with(std::string(kUtf16Mark) + zeros + zeros) || head.starts_with(std::string(kUtf8Mark) + zeros)) {
        return true;
    }
    if (beginsWithByteOrderMark(head) || hasBecomeUtf8(log)) {
        return true;
    }

    // Without a byte order mark: there are several replacement characters, the first within the header, and no byte FF.
    return head.starts_with(zeros) &&
           head.substr(0, kMinBatchBytesV2).find(kReplacementCharacter) != std::string_view::npos &&
           head.find(kReplacementCharacter) != head.rfind(kReplacementCharacter) &&
           head.find('\xff') == std::string_view::npos;
}

/// The zeros that begin a batch are a run of A in base64. In a hex dump the first row of data begins with the digit 0,
/// and any row can have such a run. Prompts can come before either.
bool beginsLikeBase64(std::string_view head)
{
    const std::string indentation = "> \t\r\n" + std::string(kUtf8Mark);
    for (std::size_t at = head.find_first_not_of(indentation); at != std::string_view::npos && head[at] != '0';
         at = head.find_first_not_of(indentation, head.find('\n', at))) {
        if (head.substr(at).starts_with("AAAA")) {
            return true;
        }
    }
    return false;
}

/// A real log begins with a zero byte, so this is quickly over for one.
std::optional<TextConversion> encodingOfLog(Bytes log)
{
    const std::string_view text = textOf(log);
    if (text.empty() || text.front() == '\0' || !beginsLikePaste(text)) {
        return std::nullopt;
    }
    return beginsLikeBase64(headText(log, 256)) ? TextConversion::Base64 : TextConversion::HexDump;
}

const char* conversionSentence(TextConversion conversion)
{
    switch (conversion) {
    case TextConversion::AddedCarriageReturns:
        return TR("%1 was altered in transit: a carriage return was added before every line feed. FTP "
                  "text mode does this, and so does a terminal (ssh, docker or kubectl with -t). Do not "
                  "repair the file. Copy it again in binary mode, preferably as a tar file");
    case TextConversion::OtherLineEnds:
        return TR("%1 was altered in transit: its line ends were converted, for example by an editor, "
                  "dos2unix or FTP text mode. Do not repair it. Copy it again in binary mode, preferably "
                  "as a tar file");
    case TextConversion::ZerosReplaced:
        return TR("%1 was altered in transit: its zero bytes were replaced or removed, as when a text "
                  "editor such as Notepad saves a file. Do not repair it. Get the file again, and do not "
                  "open it in an editor");
    case TextConversion::Base64:
        return TR("%1 was altered in transit: it contains base64 text instead of binary segment data. "
                  "Do not repair it. Decode it with base64 -d, or copy it again as a tar file");
    case TextConversion::HexDump:
        return TR(
            "%1 was altered in transit: it contains a hex dump instead of binary segment data. Do not repair it. Copy "
            "it again as a tar file, or decode it with xxd -r (use xxd -r -p if the dump was made with xxd -p)");
    case TextConversion::Reencoded:
        break;
    }
    return TR("%1 was altered in transit: it was converted as text, for example by PowerShell's > operator or "
              "by an editor. Do not repair it. Copy it again with scp, docker cp or kubectl cp");
}

} // namespace

bool mayBeConverted(Bytes head)
{
    return encodingOfLog(head) || hasLostItsZeros(head) || isReencodedLog(head) ||
           lineEndsIfAllCrLf(textOf(head)) > 0 || changedLineEndsOf(head);
}

std::optional<TextConversion> conversionOfLog(Bytes log)
{
    if (const std::optional<TextConversion> encoding = encodingOfLog(log)) {
        return encoding;
    }

    if (hasLostItsZeros(log)) {
        return TextConversion::ZerosReplaced;
    }

    // An intact batch can have those bytes by chance, and its CRC clears it.
    if (isReencodedLog(log) && !validBatchAt(log, 0)) {
        return TextConversion::Reencoded;
    }
    return changedLineEndsOf(log);
}

std::optional<TextConversion> conversionOfArchive(Bytes archive)
{
    constexpr std::size_t kCountedBytes = std::size_t{256} << 20;
    constexpr std::size_t kBeyondChance = 4;
    const std::string_view text = headText(archive, kCountedBytes);
    if (text.starts_with(kUtf16Mark) || text.starts_with(kUtf8Mark) ||
        text.substr(0, 8).find(kReplacementCharacter) != std::string_view::npos) {
        return TextConversion::Reencoded;
    }

    // In compressed data, a CR precedes only one in 256 line feeds. A few in a row are beyond chance.
    const std::size_t added = lineEndsIfAllCrLf(text);
    // A plain tar may hold text from Windows, but it is made of whole blocks.
    const bool isPlain = archiveKind(textAsBytes(text.substr(0, kArchiveHeadBytes))) == ArchiveKind::Tar;
    // So without the added CRs, its size must be a multiple of the block size, which is kArchiveHeadBytes.
    const bool fits = !isPlain || (archive.size() - added) % kArchiveHeadBytes == 0;
    return added >= kBeyondChance && fits ? std::optional(TextConversion::AddedCarriageReturns) : std::nullopt;
}

std::size_t bannerBytes(Bytes file)
{
    constexpr std::size_t kLongestBanner = 4'096;
    const auto isBinary = [](unsigned char c) { return c < ' ' && c != '\t' && c != '\n' && c != '\r'; };
    const std::string_view head = headText(file, kLongestBanner);

    // The banner ends with the last line feed before the first binary byte.
    const auto firstBinary = static_cast<std::size_t>(std::ranges::find_if(head, isBinary) - head.begin());
    const std::size_t end = firstBinary == head.size() ? 0 : head.rfind('\n', firstBinary) + 1;
    return archiveKind(textAsBytes(headText(file.subspan(end), kArchiveHeadBytes))) == ArchiveKind::None ? 0 : end;
}

std::string narrowedText(std::string_view content)
{
    const bool bigEndian = content.starts_with(kBigEndianUtf16Mark);
    if (!bigEndian && !content.starts_with("\xff\xfe")) {
        return std::string(content.substr(content.starts_with(kUtf8Mark) ? kUtf8Mark.size() : 0));
    }

    std::string text;
    for (std::size_t i = 2; i + 1 < content.size(); i += 2) {
        const char highByte = content[bigEndian ? i : i + 1];
        const char lowByte = content[bigEndian ? i + 1 : i];
        text += highByte == '\0' ? lowByte : '?';
    }
    return text;
}

Error conversionError(TextConversion conversion, const std::string& path)
{
    return makeError(Errc::Io, conversionSentence(conversion), {arg::path(path)});
}

} // namespace core
