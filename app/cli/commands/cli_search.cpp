// A search has two steps. searchFilterOf() turns the options into a filter, which is what to look for. searchIn()
// then runs once for each Target, which is where to look: a partition, or one file of it. Most of this file keeps a
// search that could not look everywhere from passing for "not found".
//
// LazyCase opens the log dirs around the given paths when they are first needed, here to find the schemas. The
// `evidence` of a guess is a filter that matches the records which confirm it. The `gaps` that
// searchRecords() returns are what it could not search, and have nothing to do with offsets.

#include "app/cli/commands/cli_search.h"

#include "app/cli/commands/record_selection.h"
#include "core/base/shell_word.h"
#include "core/insight/record_range.h"
#include "core/payload/internal_record.h"
#include "core/payload/topic_names.h"
#include "core/query/find_query.h"
#include "core/query/other_readings.h"
#include "core/query/unsearched_values.h"
#include "core/schema/value_format.h"

namespace app {

namespace {

std::string keyAsFilterText(std::string_view key)
{
    return "key = " + core::filterLiteral(key);
}

/// What --key, --bytes or --producer asks for.
std::optional<core::BatchFilter> askedFor(Session& session)
{
    const Arguments& arguments = session.arguments();
    if (arguments.key) { // a filter also finds the key as a row shows it
        return core::parseBatchFilter(keyAsFilterText(*arguments.key)).filter;
    }
    if (arguments.bytes.empty()) {
        return core::parseBatchFilter("magic = 2 and producer = " + std::to_string(arguments.producer.value_or(-1)))
            .filter;
    }
    if (!core::parseHexBytes(arguments.bytes)) {
        session.failUsage(CORE_TEXT("core", "--bytes expects pairs of hexadecimal digits"));
        return std::nullopt;
    }
    return core::compileQuery({core::FindQuery::Mode::Hex, arguments.bytes}).filter;
}

/// Without its schema no record matches a filter on fields, which must not pass for "not found". This samples both ends
/// of the partition, and says why fields could not be searched. Empty if they could.
core::Text missingSchemaNote(Session& session, const core::PartitionDir& partition, const core::SchemaDecoder& schemas)
{
    constexpr std::uint64_t kSampleBytes = 256 << 10;
    core::Text why;
    bool anyRecord = false;
    bool anyFields = false;
    const auto decodes = [&](const core::BatchHeader& batch, const core::Record& record) {
        for (const core::RecordPart part : {core::RecordPart::Key, core::RecordPart::Value}) {
            // Connect's JSON lacks no schema, and decoding it here would slow down the search of each partition.
            std::string json;
            const core::Decoding decoding =
                schemas.mayNeedDecoding(record, part) ? schemas.appendJson(json, record, part) : core::Decoding();
            if (!decoding.hasValue() && !batch.isControl() && why.empty()) {
                why = decoding.why;
            }
            const core::Bytes stored =
                (part == core::RecordPart::Key ? record.key : record.value).value_or(core::Bytes());
            anyFields = anyFields || decoding.hasValue() || core::formatOfValue(stored) == core::ValueFormat::Json;
        }
        anyRecord = anyRecord || !batch.isControl();
        return why.empty();
    };
    for (const bool tail : {false, true}) {
        core::readRecordRange(partition, {.maxBytes = kSampleBytes, .tail = tail}, session.context(), decodes);
    }

    if (!why.empty()) {
        return core::sentence(CORE_TEXT("core", "Some fields in %1 could not be searched. %2"),
                              {core::arg::path(partition.dir), core::arg::text(why)});
    }
    if (anyRecord && !anyFields) {
        return core::sentence(CORE_TEXT("core", "The first and last records of %1 have no fields, because they are not "
                                                "JSON and do not refer to a schema. Pass a schema with --schema."),
                              {core::arg::path(partition.dir)});
    }
    return {};
}

/// Whether a record matches `evidence`. Also true if a segment is unreadable, because it could hold such a record. So
/// could a value that is too large or too deep to be searched, unless a missing schema is to be reported instead.
bool mayConfirm(Session& session, const core::PartitionDir& partition, const core::InternalDecoder& decoder,
                core::BatchFilter evidence)
{
    evidence.setDecoder(decoder);
    bool found = false;
    const auto stopAtFirst = [&found](const core::SearchHit&) {
        found = true;
        return false;
    };
    const auto gaps = core::searchRecords(partition, evidence, session.context().withoutProgress(), stopAtFirst);
    if (found || !gaps || gaps.value().unreadable) {
        return true;
    }
    return gaps.value().unsearched > 0 && missingSchemaNote(session, partition, decoder.schemas()).empty();
}

/// If a name is mistyped or a value misread, a script must not just get "not found", or under "not" a match of
/// everything. So each guess is looked for before the first row is printed; usually the first record has it. One that
/// no record confirms gets a warning, or for an unknown name a failure. False after that.
bool confirmGuesses(Session& session, LazyCase& subject, std::vector<core::FilterGuess> guesses)
{
    using Kind = core::FilterGuess::Kind;
    const auto adviceOn = [&session](const core::FilterGuess& guess) {
        return core::arg::text(core::advisedGuess(guess, *session.arguments().filter).fault);
    };
    for (const core::FilterGuess& guess : guesses) {
        if (guess.kind == Kind::Warning) {
            session.note("--filter: %1", {core::arg::text(guess.fault)});
        }
    }
    std::erase_if(guesses, [](const core::FilterGuess& guess) { return guess.kind == Kind::Warning; });
    if (guesses.empty()) {
        return true;
    }

    core::Text missingSchema;
    PartitionSelection selection(session.arguments());
    forEachTarget(session, true, [&](const Target& target) {
        // A name that only another topic has is still no typing error. For a warning, that topic is not worth reading.
        const bool isSelected = selection.takes(target);
        if (!isSelected && std::ranges::count(guesses, Kind::Name, &core::FilterGuess::kind) == 0) {
            return true;
        }
        const core::InternalDecoder decoder = rowDecoderOf(session, subject, target);
        std::erase_if(guesses, [&](const core::FilterGuess& guess) {
            return mayConfirm(session, target.partition, decoder, guess.evidence);
        });
        // A missing schema may be the reason why a guess is not confirmed.
        if (!guesses.empty() && guesses.front().evidence.needsSchemas() && missingSchema.empty()) {
            missingSchema = missingSchemaNote(session, target.partition, decoder.schemas());
        }
        return !guesses.empty();
    });
    // An input that could not be read may have the name. That failure already sets the exit code.
    if (session.failed() || session.mustEnd()) {
        return true;
    }

    if (const auto name = std::ranges::find(guesses, Kind::Name, &core::FilterGuess::kind); name != guesses.end()) {
        session.failUsage("--filter: %1", {adviceOn(*name)});
        if (!missingSchema.empty()) {
            session.note(missingSchema);
        }
        return false;
    }
    if (missingSchema.empty()) { // otherwise the search says so itself
        const auto areAlike = [](const auto& a, const auto& b) { return a.typed == b.typed; };
        guesses.erase(std::unique(guesses.begin(), guesses.end(), areAlike), guesses.end());
        for (const core::FilterGuess& guess : guesses) {
            session.note("--filter: %1", {adviceOn(guess)});
        }
    }
    return true;
}

std::optional<core::BatchFilter> filterAskedFor(Session& session, LazyCase& subject)
{
    const core::ParsedBatchFilter parsed = core::parseFilterOption(*session.arguments().filter);
    if (parsed.fault) {
        session.failUsage("--filter: %1", {core::arg::text(*parsed.fault)});
        return std::nullopt;
    }
    const bool usesSchemas = parsed.filter.needsSchemas() || parsed.filter.searchesShownText();
    if (!subject.readSchemaFiles(usesSchemas) || !confirmGuesses(session, subject, parsed.guesses)) {
        return std::nullopt;
    }
    return parsed.filter;
}

/// The index of the first filter that matches a record at the start of the selected logs, or else their number.
std::size_t firstFilterWithMatch(Session& session, LazyCase& subject, std::vector<core::BatchFilter> filters)
{
    constexpr std::uint64_t kSampleBytes = 4 << 20; // a search without a match must not take several times as long
    constexpr std::uint64_t kCostOfPartition = 16 << 10;
    std::uint64_t left = kSampleBytes;
    const auto dropFromFirstMatch = [&filters](const core::BatchHeader& batch, const core::Record& record) {
        const auto matches = [&](const core::BatchFilter& filter) {
            return !filter.needsOutcome() && filter.matches({.header = batch}, record);
        };
        filters.erase(std::ranges::find_if(filters, matches), filters.end());
        return !filters.empty();
    };

    PartitionSelection selection(session.arguments());
    forEachTarget(session, true, [&](const Target& target) {
        if (!selection.takes(target)) {
            return true;
        }
        const core::InternalDecoder decoder = rowDecoderOf(session, subject, target);
        std::ranges::for_each(filters, [&decoder](core::BatchFilter& filter) { filter.setDecoder(decoder); });
        core::PartitionDir partition = target.partition;
        partition.segments = target.segments;
        core::readRecordRange(partition, {.maxBytes = left}, session.context().withoutProgress(), dropFromFirstMatch);
        left -= std::min(left, target.logBytes() + kCostOfPartition);
        return left > 0 && !filters.empty();
    });
    return filters.size();
}

} // namespace

void suggestOtherReading(Session& session, LazyCase& subject)
{
    const Arguments& arguments = session.arguments();
    if ((!arguments.key && !arguments.filter) || session.failed() || session.mustEnd()) {
        return;
    }
    const std::string typed = arguments.key ? keyAsFilterText(*arguments.key) : *arguments.filter;
    const core::ParsedBatchFilter parsed = core::parseFilterOption(typed);
    const auto doubtsValue = [](const core::FilterGuess& guess) {
        return guess.kind == core::FilterGuess::Kind::Value || guess.kind == core::FilterGuess::Kind::Warning;
    };
    if (arguments.filter && std::ranges::any_of(parsed.guesses, doubtsValue)) { // confirmGuesses() has advised on it
        return;
    }

    // The search itself comes first, because another option may have left out its matches.
    std::vector<core::OtherReading> readings = core::otherReadings(typed);
    std::erase_if(readings, [](const auto& each) { return core::parseFilterOption(each.search).fault.has_value(); });
    std::vector<core::BatchFilter> filters = {parsed.filter};
    for (const core::OtherReading& reading : readings) {
        filters.push_back(core::parseFilterOption(reading.search).filter);
    }
    const std::size_t first = firstFilterWithMatch(session, subject, std::move(filters));
    if (first > 0 && first <= readings.size()) {
        const core::OtherReading& reading = readings[first - 1];
        session.note(CORE_TEXT("core", "%1; did you mean --filter %2?"),
                     {core::arg::clause(reading.advice), core::arg::name(core::shellWord(reading.search))});
    }
}

std::optional<core::BatchFilter> searchFilterOf(Session& session, LazyCase& subject)
{
    if (session.arguments().filter) {
        return filterAskedFor(session, subject);
    }
    std::optional<core::BatchFilter> wanted = askedFor(session);
    if (wanted && !subject.readSchemaFiles(session.arguments().key.has_value())) {
        wanted.reset();
    }
    return wanted;
}

core::InternalDecoder rowDecoderOf(Session& session, LazyCase& subject, const Target& target, bool namesTopics)
{
    const core::PartitionDir& partition = target.partition;
    const auto topic = partition.name ? std::optional<std::string_view>(partition.name->topic) : std::nullopt;
    if (!namesTopics || !topic || !core::internalTopicOf(*topic)) {
        return core::InternalDecoder(topic, {}, subject.schemasOf(partition));
    }
    return core::InternalDecoder(
        topic, core::topicNamesFor(partition, subject.brokerOf(partition).cluster, session.context()));
}

core::Text unsearchableFieldsNote(Session& session, const core::PartitionDir& partition,
                                  const core::BatchFilter& filter, const core::InternalDecoder& decoder)
{
    return filter.needsSchemas() ? missingSchemaNote(session, partition, decoder.schemas()) : core::Text();
}

core::Text unsearchedCorruptionNote(const core::PartitionDir& partition)
{
    return core::sentence(
        CORE_TEXT("core", "Some corrupt data in %1 could not be searched. Run seglens check for details."),
        {core::arg::path(partition.dir)});
}

std::shared_ptr<const core::ListedPartition> listedPartitionOf(const Target& target, core::InternalDecoder decoder,
                                                               std::optional<core::Offset> start)
{
    // Where a consumer stops, and what it misses, also depends on the segments that are not listed.
    return std::make_shared<const core::ListedPartition>(
        target.partition, target.isPartOfLog() ? target.partition.segments : target.segments, std::move(decoder),
        core::TxnOutcomes::kMostRemembered, start);
}

std::vector<core::Text> searchIn(Session& session, const Target& target, const core::ListedPartition& listed,
                                 const core::BatchFilter& filter, core::SearchScope scope, const core::HitSink& sink)
{
    const core::PartitionDir& partition = target.partition;
    std::vector<core::Text> notes;
    if (core::Text note = unsearchableFieldsNote(session, partition, filter, listed.decoder); !note.empty()) {
        notes.push_back(std::move(note));
    }

    scope.readCommitted = session.arguments().readCommitted;
    if (!target.file.empty()) {
        scope.segment = target.segments.front().base;
        scope.upTo.reset();
    }
    const auto gaps = core::searchRecords(listed, listed.adapted(filter), session.context(), sink, scope);

    for (const core::Text& note : gaps ? gaps.value().notes : std::vector<core::Text>()) {
        notes.push_back(
            core::sentence(CORE_TEXT("core", "%1: %2"), {core::arg::path(partition.dir), core::arg::text(note)}));
    }
    if (gaps && gaps.value().unsearched > 0) {
        notes.push_back(core::sentence(
            CORE_TEXT("core", "%1: %2"),
            {core::arg::path(partition.dir), core::arg::text(core::unsearchedValuesNote(gaps.value().unsearched))}));
    }
    if (!gaps || gaps.value().unreadable) {
        session.fail(gaps ? *gaps.value().unreadable : gaps.error());
    } else if (gaps.value().undecodable > 0) {
        notes.push_back(unsearchedCorruptionNote(partition));
    }
    return notes;
}

std::optional<core::Offset> unverifiedRecordMissedBy(Session& session, const core::PartitionDir& partition,
                                                     const core::LookupResult& lookup,
                                                     const std::function<bool(const core::Record&)>& isWanted)
{
    // Where the broker gets to the same record as we do, no corrupt data lies on the way.
    const std::optional<core::RecordPlace>& reached = lookup.broker ? lookup.broker : lookup.truth;
    if (lookup.broker == lookup.truth) {
        return std::nullopt;
    }

    std::optional<core::Offset> missed;
    const auto takeFirst = [&](const core::SearchHit& hit) {
        if (hit.record != nullptr && isWanted(*hit.record)) {
            missed = hit.record->offset;
        }
        return !missed;
    };
    std::ignore = core::searchRecords(partition, core::parseBatchFilter("corrupt").filter,
                                      session.context().withoutProgress(), takeFirst, {.segment = reached->segment});
    return missed;
}

} // namespace app
