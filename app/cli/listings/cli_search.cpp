// A search has two steps. searchFilterOf() turns the options into a filter, which is what to look for. searchIn()
// then runs once for each Target, which is where to look: a partition, or one file of it. Most of this file keeps a
// search that could not look everywhere from passing for "not found".
//
// LazyCase opens the log dirs around the given paths when they are first needed, here to find the schemas. The `gaps`
// that searchRecords() returns are what it could not search, and have nothing to do with offsets.

#include "app/cli/listings/cli_search.h"

#include "app/cli/listings/record_selection.h"
#include "core/base/shell_word.h"
#include "core/diagnosis/listing/search_check.h"
#include "core/records/query/find_query.h"
#include "core/records/query/unsearched_values.h"
#include "core/storage/internal_topics/internal_record.h"
#include "core/storage/internal_topics/topic_names.h"
#include "core/storage/segment/record_range.h"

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
        session.failUsage(TR("--bytes expects pairs of hexadecimal digits"));
        return std::nullopt;
    }
    return core::compileQuery({core::FindQuery::Mode::Hex, arguments.bytes}).filter;
}

/// The partitions that --topic and --partition select, or else those that they leave out.
core::SearchedLogs::Source logsOf(Session& session, LazyCase& subject, bool selected)
{
    return [&session, &subject, selected](const core::SearchedLogs::Visitor& visit) {
        PartitionSelection selection(session.arguments());
        forEachTarget(session, true, [&](const Target& target) {
            return selection.takes(target) != selected ||
                   visit(target.partition, rowDecoderOf(session, subject, target));
        });
        return !session.failed() && !session.mustEnd();
    };
}

/// The filter is checked before the first row is printed.
std::optional<core::BatchFilter> filterAskedFor(Session& session, LazyCase& subject)
{
    const std::string& typed = *session.arguments().filter;
    core::ParsedBatchFilter parsed = core::parseFilterOption(typed);
    if (!parsed.fault) {
        const bool usesSchemas = parsed.filter.needsSchemas() || parsed.filter.searchesShownText();
        if (!subject.readSchemaFiles(usesSchemas || !parsed.guesses.empty())) {
            return std::nullopt;
        }
        const core::SearchedLogs logs{.selected = logsOf(session, subject, true),
                                      .others = logsOf(session, subject, false)};
        parsed = core::checkSearch(std::move(parsed), {.text = typed}, logs, session.context().withoutProgress());
    }
    if (parsed.fault) {
        session.failUsage("--filter: %1", {core::arg::text(*parsed.fault)});
        return std::nullopt;
    }
    return parsed.filter;
}

/// Whether each field that the filter seeks is a header of a record at either end of the log. Headers need no schema.
bool seeksOnlyHeaders(const core::BatchFilter& filter, const core::PartitionDir& partition,
                      const core::RunContext& context)
{
    constexpr std::uint64_t kSampleBytes = 256 << 10;
    std::vector<core::FieldTest> unseen;
    for (const core::BatchFilter::ContentTest& sought : filter.soughtContent()) {
        if (sought.field != nullptr) {
            unseen.emplace_back(sought.field->name(), core::FieldCondition());
        }
    }
    if (unseen.empty()) {
        return false;
    }

    const core::SchemaDecoder noSchemas = {};
    const auto dropSeen = [&](const core::BatchHeader&, const core::Record& record) {
        const core::Record headersAlone{.headers = record.headers};
        std::erase_if(unseen, [&](const core::FieldTest& each) {
            return each.test(noSchemas, headersAlone) == core::FieldTest::Result::Passes;
        });
        return !unseen.empty();
    };
    for (const bool tail : {false, true}) {
        core::readRecordRange(partition, {.maxBytes = kSampleBytes, .tail = tail}, context, dropSeen);
    }
    return unseen.empty();
}

} // namespace

void suggestOtherReading(Session& session, LazyCase& subject, const core::BatchFilter& filter)
{
    const Arguments& arguments = session.arguments();
    if ((!arguments.key && !arguments.filter) || session.failed() || session.mustEnd()) {
        return;
    }
    const std::string typed = arguments.key ? keyAsFilterText(*arguments.key) : *arguments.filter;
    const std::optional<core::OtherReading> reading = core::readingWithMatch(
        filter, {.text = typed}, {.selected = logsOf(session, subject, true)}, session.context().withoutProgress());
    if (!reading) {
        return;
    }

    const core::Text advice =
        core::sentence(TR("%1; did you mean --filter %2?"),
                       {core::arg::clause(reading->advice), core::arg::name(core::shellWord(reading->search))});
    if (reading->isLikelier && arguments.filter) { // --key has only one meaning
        session.failUsage("--filter: %1", {core::arg::text(advice)});
    } else {
        session.note(advice);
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
    if (!filter.needsSchemas()) {
        return {};
    }
    core::Text note = core::missingSchemaNote(partition, decoder.schemas(), session.context());
    if (!note.empty() && seeksOnlyHeaders(filter, partition, session.context())) {
        return {};
    }
    return note;
}

core::Text unsearchedCorruptionNote(const core::PartitionDir& partition)
{
    return core::sentence(TR("Some corrupt data in %1 could not be searched. Run seglens check for details."),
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
        notes.push_back(core::sentence(TR("%1: %2"), {core::arg::path(partition.dir), note}));
    }
    if (gaps && gaps.value().unsearched > 0) {
        notes.push_back(core::sentence(
            TR("%1: %2"), {core::arg::path(partition.dir), core::unsearchedValuesNote(gaps.value().unsearched)}));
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
