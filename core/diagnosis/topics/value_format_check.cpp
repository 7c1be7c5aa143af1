// Records whose value has another format than those around them, which makes a deserializer fail. Where the registry's
// topic is at hand, decoding proves it.
//
// A sample of records is split into runs of one format. A run is an outlier if its neighbour has a format that
// consumers insist on, and that format is the usual one. Samples are taken around the committed offset of each lagging
// group, where an outlier may be what blocks the group, and then from the start of the log.

#include <algorithm>
#include <set>

#include "core/base/escape.h"
#include "core/case/commands/command_fact.h"
#include "core/diagnosis/topics/topic_context.h"
#include "core/format/values/value_format.h"

namespace core {

namespace {

constexpr std::int64_t kContextRecords = 64; // read to learn the usual format
constexpr std::uint64_t kMinUsualRecords = 5;
constexpr std::int64_t kPollRecords = 500; // max.poll.records: a failed poll commits nothing
constexpr std::size_t kMostSampledGroups = 16;
constexpr int kMostUnknownSchemas = 64; // in a row; then the registry is taken to be elsewhere
// A few bytes can decode to a megabyte, so a sample ends after this much output. A failure counts as the worst case.
constexpr std::size_t kMostSampleJson = std::size_t{128} << 20;
constexpr std::size_t kJsonOfFailure = std::size_t{1} << 20;

/// Serializers of Confluent and Apicurio can put the schema's ID into a header instead of the value.
bool hasSchemaHeader(const Record& record)
{
    return std::ranges::any_of(record.headers, [](const RecordHeader& header) {
        const std::string_view key(reinterpret_cast<const char*>(header.key.data()), header.key.size());
        return key == "__value_schema_id" || key.starts_with("apicurio.value.");
    });
}

/// Consecutive records of one format.
struct FormatRun {
    ValueFormat format;
    Offset first;
    Offset last;
    BatchHeader batch; // of the first
    std::int32_t schemaId;
    bool proven;               // a registered schema has confirmed the format
    std::size_t faultPosition; // of a Mismatch
    std::uint64_t records = 0;

    /// Whether the records have a schema ID.
    bool isFramed() const { return format == ValueFormat::Registry || format == ValueFormat::Mismatch; }
};

struct FormatSample {
    const SchemaDecoder& schemas;
    std::vector<FormatRun> runs = {};
    std::map<ValueFormat, std::uint64_t> counts = {};
    std::uint64_t records = 0;
    bool hasSchemaIds = false; // a Long can start like one, so values of 8 bytes do not count
    int unknownSchemas = 0;
    std::string json = {};
    std::size_t jsonBytes = 0;

    Decoding decode(const Record& record)
    {
        if (unknownSchemas >= kMostUnknownSchemas) {
            return {};
        }
        json.clear();
        Decoding decoding = schemas.appendJson(json, record, RecordPart::Value);
        unknownSchemas = decoding.registered ? 0 : unknownSchemas + 1;
        jsonBytes += decoding.position && !decoding.hasValue() ? kJsonOfFailure : json.size();
        return decoding;
    }

    /// False once the topic has proved to be a mix of formats, or too much was decoded.
    bool add(const BatchHeader& batch, const Record& record)
    {
        if (!record.value) { // every deserializer accepts a tombstone
            return true;
        }

        const bool inHeader = hasSchemaHeader(record);
        ValueFormat format = inHeader ? ValueFormat::Registry : formatOfValue(*record.value);
        const Decoding decoding = format == ValueFormat::Registry ? decode(record) : Decoding();
        // `registered`: the record names a schema that the registry's topic has. Unknown: that schema could not be
        // applied.
        const bool proven = decoding.registered && decoding.state != Decoding::State::Unknown;
        if (inHeader && !proven) { // without the schema, the value itself shows no format
            return jsonBytes < kMostSampleJson;
        }
        hasSchemaIds =
            hasSchemaIds || proven || (format == ValueFormat::Registry && record.value->size() != sizeof(std::int64_t));
        if (proven && !decoding.hasValue()) {
            format = ValueFormat::Mismatch;
        }

        if (runs.empty() || runs.back().format != format) {
            runs.push_back({.format = format,
                            .first = record.offset,
                            .last = record.offset,
                            .batch = batch,
                            .schemaId = decoding.schemaId.value_or(schemaIdOf(*record.value)),
                            .proven = proven,
                            .faultPosition = decoding.position.value_or(0)});
        }
        runs.back().last = record.offset;
        ++runs.back().records;
        ++counts[format];
        ++records;
        // An outlier and the usual records after it make two runs.
        return runs.size() < 2 * kMostPlaces && jsonBytes < kMostSampleJson;
    }

    /// Returns the neighbour in the usual format if run `i` is an outlier, or else null. An outlier must be rare,
    /// unless `switchCounts` is set and all records before it have one format, as after a producer was reconfigured.
    const FormatRun* usualBeside(std::size_t i, bool switchCounts) const
    {
        if (runs.size() < 2) {
            return nullptr;
        }
        const FormatRun& other = runs[i == 0 ? 1 : i - 1];
        const std::uint64_t usual = counts.at(other.format);
        const bool rare = usual >= kMinUsualRecords && usual * 10 >= records * 9;
        const bool switched = switchCounts && i == 1 && other.records >= kMinUsualRecords;
        // Consumers insist on JSON and on schema IDs. If most records do not match their schema, the producer probably
        // uses another registry, so only a record without a schema ID stands out.
        const bool strict = other.format == ValueFormat::Mismatch
                                ? !runs[i].isFramed()
                                : other.format == ValueFormat::Json || (other.isFramed() && hasSchemaIds);
        return strict && (rare || switched) ? &other : nullptr;
    }
};

/// `stuck` is the group that is about to read the outlier, or null.
FindingDraft describeOutlier(const TopicContext& topic, const FormatRun& run, const FormatRun& usual,
                             const GroupPosition* stuck)
{
    const Segment* const segment = topic.partition.segmentOf(run.first);
    FindingDraft finding = topic.check.draft("record-poison", Severity::Info, segment,
                                             segment != nullptr ? segment->log.name : std::string());
    finding.places = {{static_cast<std::uint64_t>(run.batch.pos.value), run.batch.size, run.first}};
    finding.count = run.records;
    finding.fact("offset", run.first);

    std::string variant = "not-json";
    const bool proven = run.format == ValueFormat::Mismatch || (usual.format == ValueFormat::Registry && usual.proven);
    if (run.format == ValueFormat::Mismatch) {
        finding.fact("schemaId", run.schemaId).fact("valuePosition", run.faultPosition);
        variant = "mismatch";
    } else if (usual.isFramed()) {
        finding.fact("schemaId", usual.schemaId);
        if (proven) {
            variant = "unframed";
        } else {
            variant = run.format == ValueFormat::Json ? "json" : "no-schema";
        }
    }
    finding.variant(stuck == nullptr ? variant : variant + "-stuck");
    if (proven) {
        finding.variant("proven");
    }
    if (stuck == nullptr) {
        return finding;
    }

    finding.fact("group", escapeName(stuck->group->id));
    finding.fact("committedOffset", stuck->at->offset).fact("nextOffset", run.last + 1);
    if (stuck->at->offset == run.first) {
        finding.severity = Severity::Degraded;
    }
    // A reset must not skip readable records, nor all that a reconfigured producer has written since.
    if (stuck->at->offset == run.first && run.records < kMinUsualRecords) {
        finding.variant("skip").phrase(
            "command",
            commandFact(topic.resetCommand(*stuck->group, "--to-offset " + std::to_string((run.last + 1).value))));
        if (proven) {
            finding.variant("proven-skip");
        }
    }
    return finding;
}

/// Looks for an outlier among the records that the group polls next. Returns its offset if it has reported one.
std::optional<Offset> checkNextPoll(const TopicContext& topic, const SchemaDecoder& schemas,
                                    const GroupPosition& position)
{
    const Offset committed = position.at->offset;
    FormatSample sample{schemas};
    readRecordRange(topic.partition, {.from = std::max(topic.start, committed + -kContextRecords)}, topic.run,
                    [&](const BatchHeader& batch, const Record& record) {
                        return record.offset - committed < kPollRecords &&
                               (batch.isControl() || sample.add(batch, record));
                    });
    for (std::size_t i = 0; i < sample.runs.size(); ++i) {
        const FormatRun& run = sample.runs[i];
        const FormatRun* const usual = sample.usualBeside(i, /*switchCounts=*/run.first == committed);
        // Without schema IDs, other records must follow the outlier: JSON topics are often mixed, and a group that
        // stopped at the log end stands before whatever came next.
        const bool surrounded = i + 1 < sample.runs.size();
        if (usual != nullptr && run.first >= committed && (usual->isFramed() || surrounded)) {
            topic.check.report(describeOutlier(topic, run, *usual, &position));
            return run.first;
        }
    }
    return std::nullopt;
}

} // namespace

void checkValueFormats(const TopicContext& topic, const SchemaDecoder& schemas)
{
    std::set<std::optional<Offset>> reported;
    std::vector<GroupPosition> lagging;
    std::ranges::copy_if(topic.positions, std::back_inserter(lagging), [&topic](const GroupPosition& position) {
        return position.group->type != "share" && position.at->offset >= topic.start && position.at->offset < topic.end;
    });
    std::ranges::stable_sort(lagging, {}, [](const GroupPosition& position) { return position.at->offset; });
    lagging.resize(std::min(lagging.size(), kMostSampledGroups));
    for (const GroupPosition& position : lagging) {
        reported.insert(checkNextPoll(topic, schemas, position));
    }

    // Without a group to confirm it, only Schema Registry topics are strict enough for a finding.
    FormatSample sample{schemas};
    topic.sample([&sample](const BatchHeader& batch, const Record& record) {
        return sample.add(batch, record) &&
               (sample.records < kContextRecords || sample.counts.contains(ValueFormat::Registry) ||
                sample.counts.contains(ValueFormat::Mismatch));
    });

    // The first outlier is described, and the others add to its count.
    std::optional<FindingDraft> finding;
    for (std::size_t i = 0; i < sample.runs.size(); ++i) {
        const FormatRun& run = sample.runs[i];
        const FormatRun* const usual = sample.usualBeside(i, /*switchCounts=*/false);
        if (usual == nullptr || !usual->isFramed() || reported.contains(run.first)) {
            continue;
        }
        if (finding) {
            finding->count += run.records;
        } else {
            finding = describeOutlier(topic, run, *usual, nullptr);
        }
    }
    if (finding) {
        topic.check.report(std::move(*finding));
    }
}

} // namespace core
