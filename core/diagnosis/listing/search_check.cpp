// The parser reads a search literally, and lists what it had to assume (FilterGuess). checkSearch() asks the records:
//   1. Does a word of the language also mean something in the records, as `size` does? Usually not, and proving that
//      would double the time of the search, so only a sample is read.
//   2. Does any record have each name, and each value that looks like another tool's syntax? If one is in no record,
//      the literal reading cannot be meant. Then the translation (filter_habits.h) takes its place and is checked in
//      turn, provided that it keeps all that the records have confirmed.

#include "core/diagnosis/listing/search_check.h"

#include <algorithm>
#include <utility>

#include "core/base/paragraph.h"
#include "core/format/values/value_format.h"
#include "core/records/query/find_query.h"
#include "core/records/query/search.h"
#include "core/storage/segment/record_range.h"

namespace core {

namespace {

/// The index of the first filter that matches a record at either end of a log, or else their number.
std::size_t firstMatchInSample(std::vector<BatchFilter> filters, std::uint64_t bytesOfEnd, const SearchedLogs& logs,
                               const RunContext& context)
{
    constexpr std::uint64_t kBytesOfAllLogs = 4 << 20;
    constexpr std::uint64_t kCostOfPartition = 16 << 10;
    const auto dropFromFirstMatch = [&filters](const BatchHeader& batch, const Record& record) {
        const auto matches = [&](const BatchFilter& filter) {
            return !filter.needsOutcome() && filter.matches({.header = batch}, record);
        };
        filters.erase(std::ranges::find_if(filters, matches), filters.end());
        return !filters.empty();
    };

    std::uint64_t left = kBytesOfAllLogs;
    logs.selected([&](const PartitionDir& partition, const InternalDecoder& decoder) {
        std::ranges::for_each(filters, [&decoder](BatchFilter& filter) { filter.setDecoder(decoder); });
        const std::uint64_t bytes = std::min(bytesOfEnd, left / 2);
        readRecordRange(partition, {.maxBytes = bytes}, context, dropFromFirstMatch);
        if (partition.logBytes() > bytes && !filters.empty()) {
            readRecordRange(partition, {.maxBytes = bytes, .tail = true}, context, dropFromFirstMatch);
        }
        left -= std::min(left, std::min(partition.logBytes(), 2 * bytes) + kCostOfPartition);
        return left > 0 && !filters.empty();
    });
    return filters.size();
}

/// What the logs tell about the guesses that need a matching record.
class GuessSearch {
public:
    GuessSearch(std::vector<FilterGuess> guesses, const RunContext& context)
        : unconfirmed_(std::move(guesses))
        , context_(context.withoutProgress())
    {
    }

    /// A partition that cannot be opened could confirm any of them.
    void search(const SearchedLogs::Source& source)
    {
        const auto searchOne = [this](const PartitionDir& partition, const InternalDecoder& decoder) {
            std::erase_if(unconfirmed_,
                          [&](const FilterGuess& guess) { return mayConfirm(guess, partition, decoder); });
            if (!unconfirmed_.empty()) {
                describeRecords(partition, decoder);
            }
            return !unconfirmed_.empty();
        };
        if (!unconfirmed_.empty() && source && !source(searchOne)) {
            unconfirmed_.clear();
        }
    }

    /// Null if there is none. An empty log has no name and no value, and "not found" is the truth about it.
    const FilterGuess* firstRefuted() const
    {
        return hasRecords_ && !unconfirmed_.empty() ? &unconfirmed_.front() : nullptr;
    }

    bool isConfirmed(const FilterGuess& guess) const { return !makesGuess({.guesses = unconfirmed_}, guess); }
    bool lacksOnlyNames() const
    {
        return std::ranges::all_of(unconfirmed_, [](const auto& each) { return each.kind == FilterGuess::Kind::Name; });
    }
    bool hasReadAllFields() const { return hasReadAllFields_; }
    const Text& missingSchema() const { return missingSchema_; }

private:
    /// Also true if a segment is unreadable, because it could hold such a record. So could a value that is too large or
    /// too deep to be searched, unless a missing schema is to be reported instead.
    bool mayConfirm(const FilterGuess& guess, const PartitionDir& partition, const InternalDecoder& decoder)
    {
        BatchFilter evidence = guess.evidence;
        evidence.setDecoder(decoder);
        bool found = false;
        const Result<SearchGaps> gaps = searchRecords(partition, evidence, context_, [&found](const SearchHit&) {
            found = true;
            return false;
        });
        if (found || !gaps || gaps.value().unreadable) {
            return true;
        }
        hasReadAllFields_ = hasReadAllFields_ && gaps.value().unsearched == 0;
        return gaps.value().unsearched > 0 && missingSchemaNote(partition, decoder.schemas(), context_).empty();
    }

    void describeRecords(const PartitionDir& partition, const InternalDecoder& decoder)
    {
        hasRecords_ = hasRecords_ || partition.logBytes() > 0;
        if (missingSchema_.empty() && unconfirmed_.front().evidence.needsSchemas()) {
            missingSchema_ = missingSchemaNote(partition, decoder.schemas(), context_);
        }
    }

    std::vector<FilterGuess> unconfirmed_;
    RunContext context_;
    bool hasRecords_ = false;
    bool hasReadAllFields_ = true;
    Text missingSchema_;
};

/// Takes the guesses of kind OneSense out of `guesses`, and returns the first that a sample refutes.
std::optional<FilterGuess> takeWordWithTwoSenses(std::vector<FilterGuess>& guesses, const SearchedLogs& logs,
                                                 const RunContext& context)
{
    constexpr std::uint64_t kBytesOfEnd = 16 << 10;
    const auto isAboutSense = [](const FilterGuess& guess) { return guess.kind == FilterGuess::Kind::OneSense; };
    std::vector<FilterGuess> asked;
    std::ranges::copy_if(guesses, std::back_inserter(asked), isAboutSense);
    std::erase_if(guesses, isAboutSense);

    std::vector<BatchFilter> evidence;
    std::ranges::transform(asked, std::back_inserter(evidence), &FilterGuess::evidence);
    const std::size_t first = asked.empty() ? 0 : firstMatchInSample(std::move(evidence), kBytesOfEnd, logs, context);
    return first < asked.size() ? std::optional(asked[first]) : std::nullopt;
}

ParsedBatchFilter checkReading(ParsedBatchFilter parsed, const TypedSearch& typed, const SearchedLogs& logs,
                               const RunContext& context, bool mayTranslate)
{
    std::vector<FilterGuess> guesses = std::exchange(parsed.guesses, {});
    if (const std::optional<FilterGuess> ambiguous = takeWordWithTwoSenses(guesses, logs, context)) {
        return refusalOf(*ambiguous, typed.text, typed.zone);
    }

    GuessSearch records(guesses, context);
    records.search(logs.selected);
    if (records.firstRefuted() == nullptr) {
        return parsed;
    }

    // A value that cannot be read could have the name, and the literal reading would then be meant.
    const bool isLiteralRuledOut = mayTranslate && records.hasReadAllFields();
    std::optional<ParsedBatchFilter> translated =
        isLiteralRuledOut ? parseAsTranslated(typed.text, typed.zone) : std::nullopt;
    const auto isKept = [&](const FilterGuess& guess) {
        return !records.isConfirmed(guess) || (translated && makesGuess(*translated, guess));
    };
    if (translated && std::ranges::all_of(guesses, isKept)) {
        ParsedBatchFilter checked = checkReading(std::move(*translated), typed, logs, context, false);
        if (!checked.fault || !checked.meant.empty()) {
            return checked;
        }
    }

    if (records.lacksOnlyNames()) {
        records.search(logs.others);
    }
    const FilterGuess* const refuted = records.firstRefuted();
    if (refuted == nullptr) {
        return parsed;
    }
    ParsedBatchFilter refusal = refusalOf(*refuted, typed.text, typed.zone);
    if (refusal.fault && !records.missingSchema().empty()) {
        refusal.fault = followedBy(*refusal.fault, records.missingSchema());
    }
    return refusal;
}

} // namespace

ParsedBatchFilter checkSearch(ParsedBatchFilter parsed, const TypedSearch& typed, const SearchedLogs& logs,
                              const RunContext& context)
{
    const bool isPlainText = !parsed.guesses.empty() && parsed.guesses.front().kind == FilterGuess::Kind::Text;
    if (isPlainText && !typed.refusesAbsentText &&
        refusalOf(parsed.guesses.front(), typed.text, typed.zone).meant.empty()) {
        return parsed;
    }
    return checkReading(std::move(parsed), typed, logs, context, true);
}

std::optional<OtherReading> readingWithMatch(const BatchFilter& filter, const TypedSearch& typed,
                                             const SearchedLogs& logs, const RunContext& context)
{
    constexpr std::uint64_t kBytesOfEnd = 2 << 20; // a search without a match must not take several times as long
    const std::vector<OtherReading> readings = otherReadings(typed.text);
    std::vector<BatchFilter> filters = {filter};
    for (const OtherReading& reading : readings) {
        filters.push_back(parseSearch(reading.search, typed.zone).filter);
    }
    const std::size_t first = firstMatchInSample(std::move(filters), kBytesOfEnd, logs, context);
    if (first == 0 || first > readings.size()) {
        return std::nullopt;
    }

    const OtherReading& reading = readings[first - 1];
    if (reading.isLikelier) {
        GuessSearch records({{.evidence = filter}}, context);
        records.search(logs.selected);
        if (records.firstRefuted() == nullptr) {
            return std::nullopt;
        }
    }
    return reading;
}

Text missingSchemaNote(const PartitionDir& partition, const SchemaDecoder& schemas, const RunContext& context)
{
    constexpr std::uint64_t kSampleBytes = 256 << 10;
    Text why;
    bool anyRecord = false;
    bool anyFields = false;
    const auto decodes = [&](const BatchHeader& batch, const Record& record) {
        for (const RecordPart part : {RecordPart::Key, RecordPart::Value}) {
            // Connect's JSON lacks no schema, and decoding it here would slow down the search of each partition.
            std::string json;
            const Decoding decoding =
                schemas.mayNeedDecoding(record, part) ? schemas.appendJson(json, record, part) : Decoding();
            if (!decoding.hasValue() && !batch.isControl() && why.empty()) {
                why = decoding.why;
            }
            const Bytes stored = (part == RecordPart::Key ? record.key : record.value).value_or(Bytes());
            anyFields = anyFields || decoding.hasValue() || formatOfValue(stored) == ValueFormat::Json;
        }
        anyRecord = anyRecord || !batch.isControl();
        return why.empty();
    };
    for (const bool tail : {false, true}) {
        readRecordRange(partition, {.maxBytes = kSampleBytes, .tail = tail}, context, decodes);
    }

    if (!why.empty()) {
        return sentence(TR("Some fields in %1 could not be searched. %2"), {arg::path(partition.dir), why});
    }
    if (anyRecord && !anyFields) {
        return sentence(TR("The first and last records of %1 have no fields, because they are not "
                           "JSON and do not refer to a schema. Pass a schema with --schema."),
                        {arg::path(partition.dir)});
    }
    return {};
}

} // namespace core
