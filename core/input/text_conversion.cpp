// Recognises segments and archives that were altered on their way from the broker, so that the user is told to copy
// them again, and not to repair them. A .log file is tested for base64 or a hex dump, then for a change of character
// encoding, and last for added carriage returns. For an archive, only byte order marks, replacement characters and the
// line ends are looked at. Nothing is converted back.

#include "core/input/text_conversion.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/format/batch.h"
#include "core/input/pasted_bytes.h"
#include "core/io/archive_signature.h"

namespace core {

namespace {

constexpr std::string_view kUtf16Mark = "\xff\xfe";

std::string_view headText(Bytes bytes, std::size_t length)
{
    return textOf(bytes).substr(0, length);
}

Bytes textAsBytes(std::string_view text)
{
    return std::as_bytes(std::span(text.data(), text.size()));
}

/// The number of line feeds, or 0 if one of them has no CR before it.
std::size_t lineEndsIfAllCrLf(std::string_view text)
{
    std::size_t count = 0;
    for (std::size_t at = text.find('\n'); at != std::string_view::npos; at = text.find('\n', at + 1), ++count) {
        if (at == 0 || text[at - 1] != '\r') {
            return 0;
        }
    }
    return count;
}

std::size_t leadingValidBatches(Bytes log)
{
    std::size_t count = 0;
    for (auto batch = validBatchAt(log, 0); batch; batch = validBatchAt(log, batch->end())) {
        ++count;
    }
    return count;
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
    case TextConversion::LineEnds:
        return CORE_TEXT("core", "%1 was altered in transit: a carriage return was added before every line feed. FTP "
                                 "text mode does this, and so does a terminal (ssh, docker or kubectl with -t). Do not "
                                 "repair the file. Copy it again in binary mode, preferably as a tar file");
    case TextConversion::Base64:
        return CORE_TEXT("core", "%1 was altered in transit: it contains base64 text instead of binary segment data. "
                                 "Do not repair it. Decode it with base64 -d, or copy it again as a tar file");
    case TextConversion::HexDump:
        return CORE_TEXT(
            "core",
            "%1 was altered in transit: it contains a hex dump instead of binary segment data. Do not repair it. Copy "
            "it again as a tar file, or decode it with xxd -r (use xxd -r -p if the dump was made with xxd -p)");
    case TextConversion::Reencoded:
        break;
    }
    return CORE_TEXT("core",
                     "%1 was altered in transit: it was converted as text, for example by PowerShell's > operator or "
                     "by an editor. Do not repair it. Copy it again with scp, docker cp or kubectl cp");
}

} // namespace

bool mayBeConverted(Bytes head)
{
    return encodingOfLog(head) || isReencodedLog(head) || lineEndsIfAllCrLf(textOf(head)) > 0;
}

std::optional<TextConversion> conversionOfLog(Bytes log)
{
    constexpr std::size_t kTriedBytes = std::size_t{4} << 20;
    if (const std::optional<TextConversion> encoding = encodingOfLog(log)) {
        return encoding;
    }

    // An intact batch can have those bytes by chance, and its CRC clears it.
    if (isReencodedLog(log) && !validBatchAt(log, 0)) {
        return TextConversion::Reencoded;
    }

    // Remove the CR before each LF, and see whether more batches are valid then.
    const std::string_view text = headText(log, kTriedBytes);
    std::string undone;
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (!text.substr(i).starts_with("\r\n")) {
            undone += text[i];
        }
    }
    const bool isImproved = leadingValidBatches(textAsBytes(undone)) > leadingValidBatches(textAsBytes(text));
    return isImproved ? std::optional(TextConversion::LineEnds) : std::nullopt;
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
    return added >= kBeyondChance && fits ? std::optional(TextConversion::LineEnds) : std::nullopt;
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
    const bool bigEndian = content.starts_with("\xfe\xff");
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
