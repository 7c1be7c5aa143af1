#include "core/io/archive_signature.h"

#include <algorithm>
#include <array>
#include <fnmatch.h>
#include <optional>
#include <string_view>

namespace core {

namespace {

using namespace std::string_view_literals;

constexpr std::size_t kTarChecksumAt = 148;
constexpr std::size_t kTarChecksumBytes = 8;
constexpr std::size_t kEndRecordBytes = 22;
constexpr std::size_t kMaxEndRecordBytes = kEndRecordBytes + 65'535; // with its comment

constexpr std::array kZip = {"PK\x03\x04"sv, "PK\x05\x06"sv};
constexpr std::array kCompressed = {"\x1f\x8b\x08"sv, "\x28\xb5\x2f\xfd"sv, "\xfd\x37zXZ\x00"sv, "BZh"sv,
                                    "\x04\x22\x4d\x18"sv};

std::optional<unsigned> octal(std::string_view field)
{
    field.remove_prefix(std::min(field.find_first_not_of(' '), field.size()));
    unsigned value = 0;
    std::size_t digits = 0;
    for (; digits < field.size() && field[digits] >= '0' && field[digits] <= '7'; ++digits) {
        value = value * 8 + static_cast<unsigned>(field[digits] - '0');
    }
    return digits == 0 ? std::nullopt : std::optional(value);
}

/// The sum of all bytes of a header, its own field counted as blanks; some writers added signed bytes.
bool isTarHeader(std::string_view block)
{
    const std::optional<unsigned> stored = octal(block.substr(kTarChecksumAt, kTarChecksumBytes));
    if (!stored || block.front() == '\0') {
        return false;
    }
    unsigned plain = 0;
    int withSigns = 0;
    for (std::size_t i = 0; i < block.size(); ++i) {
        const bool own = i >= kTarChecksumAt && i < kTarChecksumAt + kTarChecksumBytes;
        const char byte = own ? ' ' : block[i];
        plain += static_cast<unsigned char>(byte);
        withSigns += static_cast<signed char>(byte);
    }
    return plain == *stored || withSigns == static_cast<int>(*stored);
}

} // namespace

ArchiveKind archiveKind(Bytes head)
{
    const std::string_view text(reinterpret_cast<const char*>(head.data()), head.size());
    const auto starts = [text](std::string_view magic) { return text.starts_with(magic); };
    if (std::ranges::any_of(kZip, starts)) {
        return ArchiveKind::Zip;
    }
    if (starts("7z\xbc\xaf\x27\x1c"sv)) {
        return ArchiveKind::SevenZip;
    }
    if (starts("Rar!\x1a\x07"sv)) {
        return ArchiveKind::Rar;
    }
    // pzstd begins with a skippable frame, of which there are 16 kinds.
    const bool skippable = text.size() >= 4 && (text[0] & 0xf0) == 0x50 && text.substr(1, 3) == "\x2a\x4d\x18"sv;
    if (skippable || std::ranges::any_of(kCompressed, starts)) {
        return ArchiveKind::Compressed;
    }
    return text.size() >= kArchiveHeadBytes && isTarHeader(text.substr(0, kArchiveHeadBytes)) ? ArchiveKind::Tar
                                                                                              : ArchiveKind::None;
}

bool containsTarHeader(Bytes blocks)
{
    for (; blocks.size() >= kArchiveHeadBytes; blocks = blocks.subspan(kArchiveHeadBytes)) {
        if (archiveKind(blocks.first(kArchiveHeadBytes)) == ArchiveKind::Tar) {
            return true;
        }
    }
    return false;
}

bool hasZipEndRecord(Bytes zip)
{
    return textOf(zip.last(std::min(zip.size(), kMaxEndRecordBytes))).find("PK\x05\x06") != std::string_view::npos;
}

bool isPartOfSplitZip(Bytes zip)
{
    const std::string_view tail = textOf(zip.last(std::min(zip.size(), kMaxEndRecordBytes)));
    const std::size_t end = tail.rfind("PK\x05\x06");
    if (end == std::string_view::npos || tail.size() - end < kEndRecordBytes) {
        return textOf(zip).starts_with("PK\x07\x08"); // the first part
    }
    const std::string_view disk = tail.substr(end + 4, 2); // all ones: see the ZIP64 record
    return disk != "\0\0"sv && disk != "\xff\xff"sv && archiveKind(zip.first(4)) == ArchiveKind::None;
}

bool isNameOfSplitPart(const std::string& name)
{
    const auto matches = [&name](const std::string& glob) { return ::fnmatch(glob.c_str(), name.c_str(), 0) == 0; };
    for (const std::string_view kind : {".zip", ".7z", ".rar", ".tar", ".tgz", ".gz", ".zst", ".xz", ".bz2", ".lz4"}) {
        // This is asked for every file of a broker, and matching a pattern takes much longer than a search.
        if (name.find(kind) == std::string::npos) {
            continue;
        }
        for (const char* const part : {".[0-9][0-9]", ".[0-9][0-9][0-9]", ".[a-f][a-z]", "[._-]part*"}) {
            if (matches('*' + std::string(kind) + part) && !name.ends_with(".part")) { // that is an unfinished download
                return true;
            }
        }
    }

    const bool endsInDigit = !name.empty() && name.back() >= '0' && name.back() <= '9';
    return (endsInDigit && matches("*.[zr][0-9][0-9]")) || (name.ends_with(".rar") && matches("*.part[0-9]*.rar"));
}

// From the end record through the central directory to each local header. Offsets that need ZIP64 lead to no header and
// are skipped.
bool hasMismatchedZipName(Bytes zip)
{
    const auto at = [text = textOf(zip)](std::size_t pos, std::size_t length) {
        return text.substr(std::min(pos, text.size()), length);
    };
    const auto number = [&](std::size_t pos, std::size_t length) {
        std::size_t value = 0;
        const std::string_view bytes = at(pos, length);
        for (std::size_t i = 0; i < bytes.size(); ++i) {
            value |= std::size_t{static_cast<unsigned char>(bytes[i])} << (8 * i);
        }
        return value;
    };
    for (std::size_t entry = number(textOf(zip).rfind("PK\x05\x06") + 16, 4); at(entry, 4) == "PK\x01\x02";
         entry += 46 + number(entry + 28, 2) + number(entry + 30, 2) + number(entry + 32, 2)) {
        const std::size_t local = number(entry + 42, 4);
        if (at(local, 4) == "PK\x03\x04" &&
            at(local + 30, number(local + 26, 2)) != at(entry + 46, number(entry + 28, 2))) {
            return true;
        }
    }
    return false;
}

std::size_t findZipHeader(Bytes zip, std::size_t from)
{
    return std::min(textOf(zip).find("PK\x03\x04", from), zip.size());
}

} // namespace core
