#include "core/storage/segment/damage_parts.h"

#include <algorithm>

#include "core/base/escape.h"

namespace core {

namespace {

constexpr std::uint64_t kPage = 4096; // what a file system writes and loses as a whole

constexpr FieldSpec kDamageSpec{
    "no batch",
    FieldType::Group,
    kAfterPrevious,
    FieldKind::Damaged,
    "",
    TR("Bytes that contain no complete batch with a valid checksum. Consumers stop or skip here, and log "
       "recovery of this segment truncates it here."),
    "record batches 1"};
constexpr FieldSpec kBrokenSpec{
    "broken batch",
    FieldType::Group,
    kAfterPrevious,
    FieldKind::Damaged,
    "",
    TR("An incomplete batch starts here. The fields that are present are shown, but no checksum verifies them."),
    "record batches 2"};
constexpr FieldSpec kZerosSpec{"zeros",
                               FieldType::Raw,
                               kAfterPrevious,
                               FieldKind::Damaged,
                               "",
                               TR("Zeros instead of batches. Whole pages of zeros were never written, "
                                  "because of a power failure, a full disk or preallocation."),
                               "record batches 1"};
constexpr FieldSpec kSkippedSpec{"skipped",
                                 FieldType::Raw,
                                 kAfterPrevious,
                                 FieldKind::Unparsed,
                                 "",
                                 TR("Bytes up to the next complete batch with a valid checksum. They "
                                    "may include the rest of a batch whose beginning is lost."),
                                 "record batches 1"};
constexpr FieldSpec kReadErrorSpec{
    "read error",
    FieldType::Raw,
    kAfterPrevious,
    FieldKind::Damaged,
    "",
    TR("The disk fails to read some of these bytes, so the batches here cannot be verified or copied."),
    "record batches 1"};

Text brokenWords(DamageKind kind, std::int64_t bytes)
{
    switch (kind) {
    case DamageKind::TornTail:
        return {{TR_N("%n bytes of an incomplete batch"), TR("%n byte of an incomplete batch")}, {}, bytes};
    case DamageKind::ZeroHole:
    case DamageKind::ZeroTail:
        return {
            {TR_N("%n bytes of a batch that ends in zeros"), TR("%n byte of a batch that ends in zeros")}, {}, bytes};
    case DamageKind::LengthHuge:
        return {{TR_N("%n bytes after a batch length that exceeds the file"),
                 TR("%n byte after a batch length that exceeds the file")},
                {},
                bytes};
    case DamageKind::LengthInvalid:
        return {
            {TR_N("%n bytes after an invalid batch length"), TR("%n byte after an invalid batch length")}, {}, bytes};
    case DamageKind::Unreadable:
        return sentence(TR("%1 of batches with a read error"), {arg::size(bytes)});
    case DamageKind::Garbage:
        break;
    }
    return {{TR_N("%n bytes of invalid data"), TR("%n byte of invalid data")}, {}, bytes};
}

Text zeroWords(std::uint64_t from, std::uint64_t bytes)
{
    const auto count = static_cast<std::int64_t>(bytes);
    if (from % kPage == 0 && bytes % kPage == 0) {
        return {{TR_N("%n bytes of zeros in whole pages of %1"), TR("%n byte of zeros in whole pages of %1")},
                {arg::size(static_cast<std::int64_t>(kPage))},
                count};
    }
    return {{TR_N("%n bytes of zeros"), TR("%n byte of zeros")}, {}, count};
}

Text skippedWords(std::uint64_t bytes)
{
    return {{TR_N("%n bytes skipped up to the next valid batch"), TR("%n byte skipped up to the next valid batch")},
            {},
            static_cast<std::int64_t>(bytes)};
}

/// Pages are lost as a whole; a zero or two at their borders belong to the batches beside them.
ByteSpan wholePages(ByteSpan run)
{
    constexpr std::uint64_t kMostAside = 64;
    const std::uint64_t first = (run.from + kPage - 1) / kPage * kPage;
    const std::uint64_t last = run.to / kPage * kPage;
    if (first >= last || first - run.from > kMostAside || run.to - last > kMostAside) {
        return run;
    }
    return {first, last};
}

DamagePart textPart(const DamagedRange& range)
{
    return {.kind = DamagePart::Kind::Skipped,
            .from = static_cast<std::uint64_t>(range.from.value),
            .length = range.bytes,
            .words = {{TR_N("%n bytes of text"), "%n byte of text"}, {}, static_cast<std::int64_t>(range.bytes)}};
}

} // namespace

std::vector<DamagePart> damageParts(const DamagedRange& range)
{
    if (range.isText) {
        return {textPart(range)};
    }
    const auto from = static_cast<std::uint64_t>(range.from.value);
    if (range.kind == DamageKind::Unreadable) {
        const Text words = brokenWords(range.kind, static_cast<std::int64_t>(range.bytes));
        return {{DamagePart::Kind::Unreadable, from, range.bytes, words}};
    }
    const std::uint64_t end = range.end();
    std::vector<DamagePart> parts;
    const bool zeros = range.zeroBytes > 0 && range.zeroFrom >= from && range.zeroFrom < end;
    ByteSpan run{end, end};
    if (zeros) {
        run = wholePages({range.zeroFrom, range.zeroFrom + std::min(range.zeroBytes, end - range.zeroFrom)});
    }
    const auto [zeroFrom, zeroEnd] = run;
    if (zeroFrom > from) {
        parts.push_back({DamagePart::Kind::Broken, from, zeroFrom - from,
                         brokenWords(range.kind, static_cast<std::int64_t>(zeroFrom - from))});
    }
    if (zeroEnd > zeroFrom) {
        parts.push_back(
            {DamagePart::Kind::Zeros, zeroFrom, zeroEnd - zeroFrom, zeroWords(zeroFrom, zeroEnd - zeroFrom)});
    }
    if (end > zeroEnd) {
        parts.push_back({DamagePart::Kind::Skipped, zeroEnd, end - zeroEnd, skippedWords(end - zeroEnd)});
    }
    return parts;
}

Text damageTitle(const DamagedRange& range)
{
    if (range.isText) {
        return sentence(TR("text instead of batches"));
    }
    switch (range.kind) {
    case DamageKind::TornTail:
        return {{TR("incomplete last batch")}};
    case DamageKind::ZeroTail:
        return {{TR("zeros at the end of the log")}};
    case DamageKind::ZeroHole:
        return {{TR("zeros inside the log")}};
    case DamageKind::LengthInvalid:
        return {{TR("invalid batch length")}};
    case DamageKind::LengthHuge:
        return {{TR("batch length exceeds the file")}};
    case DamageKind::Unreadable:
        return {{TR("read error")}};
    case DamageKind::Garbage:
        break;
    }
    return {{TR("invalid data")}};
}

bool isPlainText(Bytes bytes)
{
    constexpr std::size_t kMostExamined = std::size_t{1} << 20;
    constexpr std::size_t kShortestWords = 8; // fewer random bytes look like text too often
    const std::string_view text = textOf(bytes.first(std::min(bytes.size(), kMostExamined)));

    std::size_t nonAscii = 0;
    for (const char each : text) {
        const auto byte = static_cast<std::uint8_t>(each);
        const bool isLayout = each == '\n' || each == '\r' || each == '\t' || each == '\x1b'; // the last begins a colour
        if (byte < ' ' && !isLayout) {
            return false;
        }
        nonAscii += byte >= 0x7f ? 1U : 0U;
    }

    const bool hasWords = text.size() >= kShortestWords && text.find_first_of(" \n") != std::string_view::npos;
    const bool isReadable = nonAscii <= text.size() / 10 || (hasWords && isUtf8(text));
    return isReadable && (hasWords || text.ends_with('\n'));
}

const FieldSpec& partSpec(DamagePart::Kind kind)
{
    switch (kind) {
    case DamagePart::Kind::Broken:
        return kBrokenSpec;
    case DamagePart::Kind::Zeros:
        return kZerosSpec;
    case DamagePart::Kind::Unreadable:
        return kReadErrorSpec;
    case DamagePart::Kind::Skipped:
        break;
    }
    return kSkippedSpec;
}

const FieldSpec& damageSpec()
{
    return kDamageSpec;
}

} // namespace core
