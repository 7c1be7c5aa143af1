// The small helpers with which every analysis fills its sheet.
//
// A Text is an English pattern with its arguments, and is translated and formatted only when it is shown. sentence()
// makes one, and TR() marks a pattern for translation. A TextArg is one argument with its kind, such as an offset
// or a time, which decides its format. A default SheetCell is an empty cell. Kafka writes -1 for an absent offset,
// timestamp or ID, which is why the known...() functions leave a negative value out.

#include "core/report/analyses/sheet.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/base/escape.h"
#include "core/format/java_text.h"
#include "core/storage/internal_topics/record_sentence.h"

namespace core {

void SheetTable::add(SheetRow row)
{
    if (rows.size() < kMaxRows) {
        rows.push_back(std::move(row));
    } else {
        ++omitted;
    }
}

void SheetTable::keepFirst(std::uint64_t count)
{
    if (rows.size() > count) {
        omitted += rows.size() - count;
        rows.resize(count);
    }
}

void Sheet::markIncomplete()
{
    answer.push_back(sentence(TR("Some data is corrupt or could not be read, so this result may be incomplete.")));
    tone = std::max(tone, SheetTone::Degraded);
}

Sheet failureSheet(const Error& error)
{
    if (error.code == Errc::Cancelled) {
        return {.answer = {sentence(TR("The analysis was stopped."))}};
    }
    return {.answer = {sentence(TR("The analysis failed: %1."), {arg::error(error)})}, .tone = SheetTone::Degraded};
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

SheetCell ratio(std::uint64_t dividend, std::uint64_t divisor)
{
    return divisor == 0 ? SheetCell() : SheetShare{static_cast<double>(dividend) / static_cast<double>(divisor), false};
}

SheetCell age(std::optional<TimestampMs> time, TimestampMs now)
{
    return time && time->value >= 0 && *time <= now ? SheetCell(arg::duration(now - *time)) : SheetCell();
}

Text asText(const SheetCell& value)
{
    if (const auto* const plain = std::get_if<TextArg>(&value)) {
        return sentence("%1", {*plain});
    }
    if (const auto* const part = std::get_if<SheetShare>(&value)) {
        return sentence(part->percent ? "%1 %" : "%1", {arg::words(fmt::format("{:.1f}", part->shown()))});
    }
    const auto* const words = std::get_if<Text>(&value);
    return words != nullptr && !words->empty() ? *words : sentence("-");
}

Text list(const std::vector<Text>& items)
{
    Text all;
    for (const Text& item : items) {
        if (!item.empty()) {
            all = all.empty() ? item : sentence(TR("%1, %2"), {all, item});
        }
    }
    return all;
}

SheetFact fact(const char* label, const SheetCell& value)
{
    const bool isEmpty = std::holds_alternative<std::monostate>(value);
    return {sentence(label), isEmpty ? sentence(TR("unknown")) : asText(value)};
}

Text record(const InternalRecord& decoded)
{
    Text summary = recordSentence(decoded);
    // Without a known record type, there is no name to put before the summary.
    if (decoded.kind == nullptr) {
        return summary;
    }
    return sentence(english(summary).empty() ? "%1" : "%1 (%2)", {arg::name(decoded.kind->name), summary});
}

Text counted(Sentence forms, std::uint64_t number, TextArgs args)
{
    // `number` replaces %n, and chooses between the singular and the plural in `forms`.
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
