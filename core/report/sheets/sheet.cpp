#include "core/report/sheets/sheet.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/format/java_text.h"
#include "core/payload/record_sentence.h"

namespace core {

void SheetTable::add(SheetRow row)
{
    if (rows.size() < kMaxRows) {
        rows.push_back(std::move(row));
    } else {
        ++omitted;
    }
}

void Sheet::markIncomplete()
{
    answer.push_back(
        sentence(CORE_TEXT("core", "Some data is corrupt or could not be read, so this result may be incomplete.")));
    tone = std::max(tone, SheetTone::Degraded);
}

Sheet failureSheet(const Error& error)
{
    if (error.code == Errc::Cancelled) {
        return {.answer = {sentence(CORE_TEXT("core", "The analysis was stopped."))}};
    }
    return {.answer = {sentence(CORE_TEXT("core", "The analysis failed: %1."), {arg::error(error)})},
            .tone = SheetTone::Degraded};
}

namespace cell {

TextArg count(std::uint64_t value)
{
    return arg::count(static_cast<std::int64_t>(value));
}

TextArg offset(Offset value)
{
    return arg::offset(value.value);
}

TextArg position(std::uint64_t value)
{
    return arg::byte(static_cast<std::int64_t>(value));
}

TextArg text(std::string_view raw)
{
    constexpr std::size_t kMaxBytes = 256;
    return arg::words(escapeName(raw.substr(0, kMaxBytes)) + (raw.size() > kMaxBytes ? "…" : ""));
}

SheetCell payload(const std::optional<Bytes>& bytes)
{
    return bytes ? SheetCell(text(textOf(*bytes))) : SheetCell();
}

SheetCell knownOffset(std::optional<Offset> value)
{
    return value && value->value >= 0 ? SheetCell(offset(*value)) : SheetCell();
}

SheetCell knownTime(std::optional<TimestampMs> value)
{
    return value && value->value >= 0 ? SheetCell(arg::time(value->value)) : SheetCell();
}

SheetCell knownNumber(std::int64_t value)
{
    return value >= 0 ? SheetCell(arg::number(value)) : SheetCell();
}

SheetCell share(std::uint64_t part, std::uint64_t whole)
{
    return whole == 0 ? SheetCell() : SheetCell(SheetShare{static_cast<double>(part) / static_cast<double>(whole)});
}

Text record(const InternalRecord& decoded)
{
    Text summary = recordSentence(decoded);
    if (decoded.kind == nullptr) {
        return summary;
    }
    return sentence(english(summary).empty() ? "%1" : "%1 (%2)", {arg::name(decoded.kind->name), arg::text(summary)});
}

Text offsets(const BatchHeader& batch)
{
    return sentence("%1–%2", {offset(batch.baseOffset), offset(batch.lastOffset)});
}

Text counted(Sentence forms, std::uint64_t number, TextArgs args)
{
    return {forms, std::move(args), static_cast<std::int64_t>(number)};
}

SheetPlace placeOf(const Segment& segment)
{
    return {{}, segment.base, segment.log.name};
}

SheetPlace placeOf(const Segment& segment, const BatchHeader& batch)
{
    return {batch.baseOffset, segment.base, segment.log.name, static_cast<std::uint64_t>(batch.pos.value), batch.size};
}

} // namespace cell

} // namespace core
