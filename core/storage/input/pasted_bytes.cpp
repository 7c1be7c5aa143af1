// The text is first reduced to the lines that hold data, without prompts, quote marks and fences. Those are tried as
// base64, as what a program prints (byte_literals.h), and then as hex. HexReader tells the form of each line by its
// first word:
//   00000010: 0200 1c5a ...  ...Z          xxd
//   0010   02 00 1c 5a ...   ...Z          Wireshark
//   00000010  02 00 1c 5a ...  |...Z|      hexdump -C and od
//   00000010  02 00 1C 5A ...  ...Z        HxD and PowerShell's Format-Hex
//   0000010 0002 5a1c ...                  hexdump, which swaps the bytes of each word
//   0x02, 0x00, 0x1c, 0x5a or 02001c5a     no address: a C array or plain hex

#include "core/storage/input/pasted_bytes.h"

#include <algorithm>
#include <cerrno>
#include <charconv>

#include "core/base/pieces.h"
#include "core/base/plain_text.h"
#include "core/format/batch.h"
#include "core/format/batch_layout.h"
#include "core/io/syscalls.h"
#include "core/storage/input/byte_literals.h"
#include "core/storage/input/text_conversion.h"

namespace core {

namespace {

using PastedVector = std::vector<std::byte>;

constexpr std::size_t kLeastAddressDigits = 6;
constexpr std::size_t kWiresharkAddressDigits = 4;
constexpr std::size_t kRowBytes = 16;

bool isHexText(std::string_view text)
{
    return text.find_first_not_of("0123456789abcdefABCDEF") == std::string_view::npos;
}

std::uint64_t hexNumber(std::string_view digits)
{
    std::uint64_t number = 0;
    std::from_chars(digits.data(), digits.data() + digits.size(), number, 16);
    return number;
}

/// A shell's prompt with or without a command, such as "[root@k1 orders-0]# xxd b", "bash-5.1$" or "PS C:\> type b".
/// The text column of a dump can have the same characters, but its rows begin with an address or a byte.
bool isPromptLine(std::string_view line)
{
    const std::string_view firstWord = line.substr(0, line.find_first_of(" \t"));
    if (firstWord.find_first_not_of("0123456789abcdefABCDEFx,:;{}\\") == std::string_view::npos) {
        return false;
    }
    for (const std::string_view mark : {"$", "#", "%", ">", "❯", "➜"}) {
        if (line.ends_with(mark) || line.find(std::string(mark) + ' ') != std::string_view::npos) {
            return true;
        }
    }
    return false;
}

/// The hex column of a row whose text column has no delimiter: up to 16 bytes in groups of `digits`. The last group of
/// a dump can be shorter.
std::string_view hexColumnOf(std::string_view row, std::size_t digits)
{
    // Wireshark puts three blanks before the text column. Two can also stand between the halves of a row.
    row = row.substr(0, row.find("   "));
    std::size_t end = 0;
    for (std::size_t bytes = 0; bytes < kRowBytes;) {
        const std::size_t start = std::min(row.find_first_not_of(' ', end), row.size());
        const std::string_view group = row.substr(start, row.find(' ', start) - start);
        if (group.empty() || group.size() > digits || !isHexText(group)) {
            break;
        }
        end = start + group.size();
        // A shorter group is the last one, so it ends the row.
        bytes += group.size() == digits ? (digits + 1) / 2 : kRowBytes;
    }
    return row.substr(0, end);
}

/// The lines that hold data. An ellipsis stands for bytes that were left out, so nothing after it is in its place.
std::vector<std::string_view> pastedLines(std::string_view text)
{
    std::vector<std::string_view> lines;
    for (std::string_view line : piecesOf(text, "\r\n")) {
        line = withoutBlanks(line.substr(std::min(line.find_first_not_of("> \t"), line.size())));
        if (line.starts_with("...") || line.starts_with("…") || line.starts_with("[...")) {
            break;
        }
        if (!line.empty() && !line.starts_with("```") && !isPromptLine(line)) {
            lines.push_back(line);
        }
    }
    return lines;
}

/// Hex editors and Format-Hex put a heading with the numbers of the columns above the first address.
std::span<const std::string_view> withoutColumnHeading(std::span<const std::string_view> lines)
{
    constexpr std::size_t kMostHeadingLines = 6;
    bool hasHeading = false;
    for (std::size_t i = 0; i < std::min(lines.size(), kMostHeadingLines); ++i) {
        const std::string_view first = lines[i].substr(0, lines[i].find_first_of(" :"));
        if (first.size() >= kLeastAddressDigits && isHexText(first)) {
            return hasHeading ? lines.subspan(i) : lines;
        }
        hasHeading = hasHeading || lines[i].starts_with("Offset") || lines[i].starts_with("00 01 02 03 04 05 06 07");
    }
    return lines;
}

/// For a row of single bytes. One with more than 16, or with a typo, stays as it is, so that none is dropped unnoticed.
std::string_view withoutTextColumn(std::string_view row)
{
    const std::string_view column = hexColumnOf(row, 2);
    const std::string_view rest = withoutBlanks(row.substr(column.size()));
    const bool isSetOff = row.substr(column.size()).starts_with("  ");
    const bool isFull = column.size() >= 3 * kRowBytes - 1;

    const auto isByte = [](std::string_view word) { return word.size() <= 2 && isHexText(word); };
    const bool looksLikeBytes = std::ranges::all_of(piecesOf(rest.substr(0, kRowBytes), " "), isByte);
    const bool isText = (isSetOff && rest.size() <= kRowBytes) || ((isSetOff || isFull) && !looksLikeBytes);
    return isText ? column : row;
}

class HexReader {
public:
    /// False if it is no hex.
    bool read(std::string_view line)
    {
        line = withoutBlanks(line.substr(0, std::min({line.find("//"), line.find("/*"), line.find('#')})));
        if (line == "*") {
            repeats_ = true;
            return true;
        }

        const std::string_view first = line.substr(0, line.find(' '));
        const std::string_view rest = withoutBlanks(line.substr(first.size()));
        const std::size_t groupDigits = std::min(rest.find(' '), rest.size());
        if (first.ends_with(':') && first.size() > 1) { // xxd
            // Two blanks precede its text column, unless a chat or a web page has collapsed them.
            const std::string_view row = rest.substr(0, rest.find("  "));
            const bool hasTextColumn = row == rest && !std::ranges::all_of(piecesOf(row, " "), isHexText);
            return moveTo(first.substr(0, first.size() - 1)) &&
                   addRow(hasTextColumn ? hexColumnOf(row, groupDigits) : row, /*swapped=*/false);
        }
        if (isWiresharkRow(first, rest)) {
            ofWireshark_ = true;
            return moveTo(first) && addRow(hexColumnOf(rest, 2), /*swapped=*/false);
        }

        const bool mayBeAddress = first.size() >= kLeastAddressDigits && isHexText(first);
        // Plain hex can begin with a long word too. It is an address if earlier rows had one or short groups follow.
        if (mayBeAddress && (start_ || groupDigits == 2 || groupDigits == 4)) {
            // Without -C, hexdump prints words of two bytes in the order of the machine.
            const std::string_view row = rest.substr(0, rest.find_first_of("|>"));
            return moveTo(first) &&
                   addRow(groupDigits == 2 ? withoutTextColumn(row) : row, groupDigits == 4 || swapped_);
        }

        // In a dump with addresses, any other line can only be an address that was cut off.
        return start_ ? isHexText(line) : addRow(line, /*swapped=*/false);
    }

    /// A few digits that end in the middle of a byte are more likely a number or a word than a paste.
    PastedVector finish() && { return cut_ && bytes_.size() < kLogOverhead ? PastedVector() : std::move(bytes_); }

private:
    /// Four digits could be data too, so the first row must be a full one, of single bytes.
    bool isWiresharkRow(std::string_view address, std::string_view rest) const
    {
        if (ofWireshark_) {
            return address.size() >= kWiresharkAddressDigits && isHexText(address);
        }
        constexpr std::size_t kFullRow = 3 * kRowBytes - 1; // with one blank between two bytes
        return bytes_.empty() && address.size() == kWiresharkAddressDigits && isHexText(address) &&
               hexColumnOf(rest, 2).size() >= kFullRow;
    }

    /// The address of a row tells how many bytes come before it. That only matters after a "*" or a padded word.
    bool moveTo(std::string_view address)
    {
        address.remove_prefix(address.starts_with("0x") ? 2 : 0);
        start_ = start_.value_or(hexNumber(address));
        const std::uint64_t size = hexNumber(address) - *start_;
        if (std::exchange(repeats_, false)) { // "*" stands for rows that equal the one before
            const std::size_t row = bytes_.size() - rowStart_;
            if (row == 0 || size > kMaxPastedBytes) {
                return false;
            }
            while (bytes_.size() < size) {
                const std::byte repeated = bytes_[bytes_.size() - row];
                bytes_.push_back(repeated);
            }
        } else if (swapped_ && size + 1 == bytes_.size()) { // the last word was padded
            bytes_.pop_back();
        }
        return true;
    }

    bool addRow(std::string_view row, bool swapped)
    {
        rowStart_ = bytes_.size();
        swapped_ = swapped_ || swapped;
        for (std::string_view group : piecesOf(row, " \t,:;-{}[]\"\\")) {
            if (group.starts_with("0x")) {
                group.remove_prefix(2);
            } else if (group.starts_with('x')) { // what is left of an escape in a string
                group.remove_prefix(1);
            }
            if (group.empty()) {
                continue;
            }
            if (cut_ || !isHexText(group)) { // only the last group can be incomplete
                return false;
            }

            // A swapped word begins with its second byte, so a part of it is of no use.
            cut_ = swapped ? group.size() != 4 : group.size() % 2 != 0;
            for (std::size_t at = 0; at + 2 <= group.size() && !(swapped && cut_); at += 2) {
                bytes_.push_back(static_cast<std::byte>(hexNumber(group.substr(swapped ? 2 - at : at, 2))));
            }
        }
        return bytes_.size() <= kMaxPastedBytes;
    }

    PastedVector bytes_;
    std::optional<std::uint64_t> start_; // the first address
    std::size_t rowStart_ = 0;           // of the last row, in bytes_
    bool repeats_ = false;               // the last line was "*"
    bool swapped_ = false;
    bool ofWireshark_ = false;
    bool cut_ = false; // the last group of digits is incomplete
};

/// Also of the URL-safe form. npos for any other character.
std::size_t valueOfBase64Digit(char c)
{
    constexpr std::string_view kDigits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    if (c == '-') {
        return kDigits.find('+');
    }
    return kDigits.find(c == '_' ? '/' : c);
}

/// Empty if the lines are not base64.
PastedVector pastedBase64(std::span<const std::string_view> lines)
{
    PastedVector bytes;
    std::uint32_t bits = 0;
    int held = 0; // the low bits of `bits` that are in no byte yet
    for (const std::string_view line : lines) {
        for (const char c : line) {
            if (c == '=') {
                held = 0;
                continue;
            }
            const std::size_t digit = valueOfBase64Digit(c);
            if (digit == std::string_view::npos) {
                return {};
            }
            bits = bits << 6U | static_cast<std::uint32_t>(digit);
            if (held += 6; held >= 8) {
                held -= 8;
                bytes.push_back(static_cast<std::byte>(bits >> held & 0xffU));
            }
        }
    }
    return bytes;
}

class PastedFolder : public Directory {
public:
    PastedFolder(std::string path, DirEntry file, PastedVector bytes)
        : path_(std::move(path))
        , file_(std::move(file))
        , content_(FileContent::ofMemory(std::move(bytes)))
    {
        file_.size = file_.allocated = content_.size();
    }

    Result<std::vector<DirEntry>> list(const std::string& /*dir*/) const override { return std::vector{file_}; }
    Result<FileContent> open(const std::string& path) const override
    {
        return path == file_.name ? Result<FileContent>(content_) : ioError("open", displayPath(path), ENOENT);
    }
    std::string displayPath(const std::string& path) const override
    {
        return path.empty() ? path_ : joinPath(path_, path);
    }
    std::optional<std::string> diskPath() const override { return std::nullopt; }
    bool hasRootFiles() const override { return false; }

private:
    std::string path_;
    DirEntry file_;
    FileContent content_;
};

} // namespace

std::vector<std::byte> pastedBytes(std::string_view text)
{
    if (text.size() > kMaxPastedBytes) {
        return {};
    }
    const std::string plain = plainText(narrowedText(text));
    const std::vector<std::string_view> lines = pastedLines(plain);

    // Base64 comes first: the zeros that begin a batch are "AAAA" in it, which is hex too.
    if (PastedVector bytes = pastedBase64(lines); beginsLikeBatch(bytes)) {
        return bytes;
    }
    std::string data;
    for (const std::string_view line : lines) {
        data.append(data.empty() ? "" : "\n").append(line);
    }
    if (PastedVector bytes = bytesOfDecimalList(data); beginsLikeBatch(bytes)) {
        return bytes;
    }
    // A literal has the text of the records, which can look like a prompt.
    if (PastedVector bytes = bytesOfPythonLiteral(plain); beginsLikeBatch(bytes)) {
        return bytes;
    }

    HexReader reader;
    const bool isHex = std::ranges::all_of(withoutColumnHeading(lines),
                                           [&reader](std::string_view line) { return reader.read(line); });
    return isHex ? std::move(reader).finish() : PastedVector();
}

bool beginsLikePaste(std::string_view text)
{
    constexpr std::size_t kHeadBytes = 1'024;
    const std::string head = narrowedText(text.substr(0, 2 * kHeadBytes)).substr(0, kHeadBytes);
    // Without its last line, which may end anywhere.
    return beginsLikeBatch(pastedBytes(head)) || beginsLikeBatch(pastedBytes(head.substr(0, head.rfind('\n'))));
}

bool hasPastedBytes(std::string_view text)
{
    constexpr std::size_t kSearchedBytes = 1'024;
    const std::string_view head = text.substr(0, kSearchedBytes);
    for (std::size_t at = head.find_first_of("\n:="); at < head.size(); at = head.find_first_of("\n:=", at + 1)) {
        if (beginsLikePaste(text.substr(at + 1))) {
            return true;
        }
    }
    return pastedBytes(head.substr(0, head.rfind('\n'))).size() >= kMinBatchBytesV2;
}

bool beginsLikeBatch(Bytes bytes)
{
    constexpr std::int32_t kLargestBatch = 1 << 30;
    if (bytes.size() <= kMagicAt) {
        return false;
    }

    // An entry has an offset of 8 bytes, a length, 4 more bytes and the magic. Real offsets begin with two zeros.
    const auto length = loadBe<std::int32_t>(&bytes[sizeof(std::int64_t)]);
    return loadBe<std::int16_t>(bytes.data()) == 0 && length >= kMinSizeField && length < kLargestBatch &&
           bytes[kMagicAt] <= std::byte{2};
}

bool isDumpText(std::string_view text)
{
    const std::string_view head = text.substr(0, 4'096);
    const auto has = [head](std::string_view part) { return head.find(part) != std::string_view::npos; };
    return head.find('\0') == std::string_view::npos &&
           (head.starts_with("Dumping ") || (has("baseOffset: ") && has(" lastOffset: ")) ||
            (has("offset: ") && has(" position: ")));
}

std::shared_ptr<const Directory> pastedFolder(std::string folderPath, DirEntry file, std::vector<std::byte> bytes)
{
    return std::make_shared<const PastedFolder>(std::move(folderPath), std::move(file), std::move(bytes));
}

} // namespace core
