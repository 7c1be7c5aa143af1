// The commands that only look: what a consumer gets, and what a script expects.
//
// The lab is a simulated broker whose files are in memory, and which is driven by a script. Each doX() runs one command
// of the table at the end: it takes its arguments from `call.words`, and prints with call.say(). labMistake(),
// labExpected() and labRefuse() throw. A LabLog is the broker's state of one partition, and is `replicated` if the lab
// has several brokers. `state.results` keeps values for a later `expect`, and `state.focus` is what the window shows.

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/base/typed_value.h"
#include "core/broker/fetch/consumer.h"
#include "core/broker/startup/start_model.h"
#include "core/lab/lab_commands.h"
#include "core/storage/segment/lookup.h"
#include "core/storage/segment/record_range.h"

namespace core {

namespace {

constexpr std::size_t kListedRecords = 1'000;

template <class T>
std::string commaList(const std::vector<T>& values)
{
    return values.empty() ? "none" : fmt::format("{}", fmt::join(values, ","));
}

/// A stopped broker has no offsets in memory, and its files may have changed.
Offset logEndOf(const LabCall& call, const LabLog& log)
{
    return call.broker.isRunning() ? log.end : glanceLogEnd(log.partition(call.files)).value_or(log.start);
}

/// Reports the steps of a lookup, and keeps its outcome for `expect` and for the diagram.
void reportLabLookup(LabCall& call, const LabLog& log, const LookupResult& result)
{
    std::uint64_t skipped = 0;
    std::int64_t compared = 0; // index entries only
    for (const LookupStep& step : result.steps) {
        call.lines.push_back(step.text);
        skipped += step.passedCount;
        compared += step.kind == LookupStep::Kind::Segment ? 0 : std::ssize(step.slots);
    }
    call.setResult("compared", compared);
    call.setResult("skipped", static_cast<std::int64_t>(skipped));
    call.state.lookup = result;

    // `broker` is the record that the broker finds through its indexes, if there is one.
    if (result.broker) {
        call.setResult("lookup", result.broker->offset.value);
        call.state.focus.file = joinPath(log.dir(), segmentFileName(result.broker->segment, ".log"));
        call.state.focus.pos = static_cast<std::uint64_t>(result.broker->batch.pos.value);
        call.state.focus.length = result.broker->batch.size;
    }
}

void doLookup(LabCall& call)
{
    const std::optional<std::string> offset = call.words.option("--offset");
    const std::optional<std::string> time = call.words.option("--timestamp");
    const LabLog& log = call.log();
    if (offset.has_value() == time.has_value()) {
        labMistake(TR("expected either --offset N or --timestamp TIME"));
    }
    const std::int64_t target = time ? labTime(*time).value : labNumber(*offset, 0, INT64_MAX);

    // The outcome of the previous lookup must be gone, even if this one is refused.
    call.state.focus.lookup = target;
    call.state.focus.lookupByTime = time.has_value();
    call.state.lookup = {};
    call.state.results["lookup"] = "none";
    call.state.results["refused"] = "none";
    // The log end offset itself is in range: a consumer waits there for the next record.
    if (const Offset end = logEndOf(call, log); offset && (target < log.start.value || target > end.value)) {
        labRefuse(
            "OffsetOutOfRangeException",
            fmt::format(
                "Received request for offset {} for partition {}, but we only have log segments in the range {} to {}.",
                target, log.dir(), log.start.value, end.value));
    }

    const PartitionDir partition = log.partition(call.files);
    const LookupOptions options{.rules = fetchRulesOf(call.broker.release())};
    const LookupResult result = orThrow(time ? findTimestamp(partition, {target}, call.run, options)
                                             : findOffset(partition, {target}, call.run, options));
    reportLabLookup(call, log, result);
}

/// The offset at which a consumer has to wait.
Offset labReadLimit(const LabLog& log, bool committed)
{
    if (committed) {
        return log.lastStable();
    }
    // On a single broker, the consumer gets whatever the files hold.
    return log.replicated ? log.highWatermark() : Offset{INT64_MAX};
}

TextArg labPayload(const std::optional<Bytes>& bytes)
{
    return labQuote(bytes ? textOf(*bytes) : "null");
}

ServedLog labServedLog(const LabCall& call, const LabLog& log)
{
    PartitionDir files = log.partition(call.files);
    // The file of a running broker's active segment may be preallocated beyond its batches.
    if (call.broker.isRunning() && !files.segments.empty() && files.segments.back().base == log.active().base()) {
        files.segments.back().log.size = log.active().size();
    }
    const Offset start = files.segments.empty() ? log.start : std::max(log.start, files.segments.front().base);
    return {std::move(files),
            {start, std::max(log.end, logEndOf(call, log))},
            fetchRulesOf(call.broker.release()),
            call.run};
}

/// Reads from the log start offset as Kafka's consumer does. Returns the number of records received.
std::int64_t labConsume(LabCall& call, const LabLog& log, bool committed)
{
    const Offset limit = labReadLimit(log, committed);
    std::int64_t records = 0;
    const auto isBelowLimit = [limit](const ConsumedBatch& batch) { return batch.header.baseOffset < limit; };
    const auto list = [&](const Record& record) {
        if (static_cast<std::size_t>(++records) <= kListedRecords) {
            call.say("%1: %2=%3", {arg::offset(record.offset.value), labPayload(record.key), labPayload(record.value)});
        }
    };
    ServedLog served = labServedLog(call, log);
    const ConsumerEnd end =
        consume(served, {.offset = served.bounds().start, .readCommitted = committed}, {isBelowLimit, list});

    if (end.reason == ConsumerEnd::Reason::Stopped) {
        call.say(log.replicated && limit == log.highWatermark()
                     ? TR("The consumer waits at the high watermark %1.")
                     : TR("The consumer waits at the last stable offset %1."),
                 {limit});
    } else if (end.reason != ConsumerEnd::Reason::LogEnd) {
        call.say(end.reason == ConsumerEnd::Reason::Exception
                     ? TR("The consumer stops with an error at offset %1.")
                     : TR("The consumer makes no progress at offset %1, and gets no error."),
                 {end.position});
    }
    return records - end.withheldRecords;
}

void doRead(LabCall& call)
{
    const bool committed = call.words.flag("--committed");
    if (committed) {
        call.broker.requireRunning(); // only then is the last stable offset known
    }
    const std::int64_t records = labConsume(call, call.log(), committed);
    call.setResult("read", records);
    call.say(TR("Records received: %1."), {arg::count(records)});
}

/// The offsets of the records from the log start offset on, without transaction markers.
std::vector<std::int64_t> labRecordOffsets(const LabCall& call, const LabLog& log)
{
    std::vector<std::int64_t> offsets;
    readRecordRange(log.partition(call.files), {.from = log.start}, call.run,
                    [&](const BatchHeader& header, const Record& record) {
                        if (!header.isControl()) {
                            offsets.push_back(record.offset.value);
                        }
                        return true;
                    });
    return offsets;
}

/// The value that `expect TOPIC NAME=...` is compared with.
std::string logFact(const LabCall& call, const LabLog& log, const std::string& name)
{
    // labChoice() throws for any other name.
    labChoice(name, "start|end|stable|size|segments|bases|records|offsets|watermark|epochs|leader|isr");

    const LabCluster& cluster = call.state.cluster;
    if (name == "leader") {
        return std::to_string(cluster.leader);
    }
    if (name == "isr") {
        return commaList(std::vector(cluster.isr.begin(), cluster.isr.end()));
    }
    if (name == "epochs") {
        std::vector<std::string> entries;
        for (const EpochEntry& entry : log.epochs().entries()) {
            entries.push_back(fmt::format("{}:{}", entry.epoch, entry.startOffset.value));
        }
        return commaList(entries);
    }

    if (name == "start") {
        return std::to_string(log.start.value);
    }
    if (name == "end") {
        return std::to_string(logEndOf(call, log).value);
    }
    if (name == "stable") {
        return std::to_string(log.lastStable().value);
    }
    if (name == "watermark") {
        return std::to_string(log.highWatermark().value);
    }

    if (name == "size") {
        return std::to_string(log.partition(call.files).logBytes());
    }
    if (name == "segments" || name == "bases") {
        std::vector<std::int64_t> bases;
        std::ranges::transform(log.bases(call.files), std::back_inserter(bases), &Offset::value);
        return name == "segments" ? std::to_string(bases.size()) : commaList(bases);
    }
    const std::vector<std::int64_t> offsets = labRecordOffsets(call, log);
    return name == "records" ? std::to_string(offsets.size()) : commaList(offsets);
}

/// The value of "byte@61" or "varint@61". `sign` is the position of the '@' in `name`.
std::string byteFact(const FileContent& file, const std::string& name, std::size_t sign)
{
    constexpr std::uint64_t kLongestVarint = 10;
    const std::string kind = name.substr(0, sign);
    labChoice(kind, "byte|varint");
    const Bytes bytes =
        file.bytes(static_cast<std::uint64_t>(labNumber(name.substr(sign + 1), 0, INT64_MAX)), kLongestVarint);
    if (kind == "varint") {
        const auto decoded = decodeVarlong(bytes);
        return decoded ? std::to_string(decoded->value) : "none";
    }
    return bytes.empty() ? "none" : std::to_string(static_cast<int>(bytes[0]));
}

/// The entries of an index, each as two numbers with a colon between them.
std::vector<std::string> labIndexEntries(const FileContent& file, const std::string& path)
{
    std::vector<std::string> entries;
    const auto list = [&](const auto& index, const auto& textOf) {
        for (std::size_t slot = 0, count = index.entries(); slot < count; ++slot) {
            entries.push_back(textOf(index.at(slot)));
        }
    };

    const FileName parsed = parseFileName(path.substr(path.find('/') + 1));
    const Offset base = parsed.base.value_or(Offset{});
    if (parsed.kind == FileKind::OffsetIndex) {
        list(OffsetIndexView(file.bytes(), base),
             [](const OffsetEntry& entry) { return fmt::format("{}:{}", entry.offset.value, entry.position); });
    } else if (parsed.kind == FileKind::TimeIndex) {
        list(TimeIndexView(file.bytes(), base),
             [](const TimeEntry& entry) { return fmt::format("{}:{}", entry.timestamp.value, entry.offset.value); });
    } else if (parsed.kind == FileKind::TxnIndex) {
        list(TxnIndexView(file.bytes(), base), [](const TxnEntry& entry) {
            return fmt::format("{}:{}", entry.firstOffset.value, entry.lastOffset.value);
        });
    } else {
        labExpected(".index|.timeindex|.txnindex", path);
    }
    return entries;
}

/// The value that `expect FILE NAME=...` is compared with.
std::string fileFact(const LabCall& call, const std::string& path, const std::string& name)
{
    const FileContent file = call.files.read(path);
    if (const std::size_t sign = name.find('@'); sign != std::string::npos) {
        return byteFact(file, name, sign);
    }

    labChoice(name, "exists|size|entries|index|byte@POSITION|varint@POSITION");
    if (name == "exists") {
        return call.files.exists(path) ? "yes" : "no";
    }
    if (!call.files.exists(path)) {
        return "missing";
    }
    if (name == "size") {
        return std::to_string(file.size());
    }
    const std::vector<std::string> entries = labIndexEntries(file, path);
    return name == "entries" ? std::to_string(entries.size()) : commaList(entries);
}

/// `subject` is a topic, a file, or empty for the result of an earlier command.
std::string factOf(LabCall& call, const std::string& subject, const std::string& name)
{
    if (subject.empty()) {
        labChoice(name, "lookup|skipped|compared|read|batch|refused|problems|finding");
        return call.state.results.contains(name) ? call.state.results.at(name) : "none";
    }

    // A bare word that is neither a topic nor a root file is a mistake, unless the question is whether that file
    // exists.
    const LabLog* const log = call.findLog(subject);
    if (log == nullptr && subject.find('/') == std::string::npos && !call.files.exists(subject) && name != "exists") {
        labExpected("TOPIC|FILE", subject);
    }
    return log != nullptr ? logFact(call, *log, name)
                          : fileFact(call, withFullOffset(call.files, call.pathOf(subject)), name);
}

/// `expected` is a text, a number as people type it, or a range such as 300..450.
bool matchesExpected(const std::string& found, const std::string& expected)
{
    if (const std::size_t dots = expected.find(".."); dots != std::string::npos) {
        const std::optional<std::int64_t> value = parseTypedNumber(found);
        return value >= labNumber(expected.substr(0, dots), 0, INT64_MAX) &&
               value <= labNumber(expected.substr(dots + 2), 0, INT64_MAX);
    }
    return found == expected || found == plainDecimal(expected);
}

void doExpect(LabCall& call)
{
    const LabFocus focus = call.state.focus; // naming a topic moves the focus, which an expectation must not do
    const bool hasSubject = !call.words.empty() && call.words.peek().syntax.find('=') == std::string::npos;
    const std::string subject = hasSubject ? call.words.next("").text : "";
    do {
        const std::string word = call.words.next("NAME=VALUE").text;
        const std::size_t equals = word.find('=');
        if (equals == std::string::npos) {
            labExpected("NAME=VALUE", word);
        }
        const std::string found = factOf(call, subject, word.substr(0, equals));
        if (!matchesExpected(found, word.substr(equals + 1))) {
            call.unexpected = true;
            call.say(TR("expected %1, but it is %2"),
                     {labQuote(hasSubject ? fmt::format("{} {}", subject, word) : word), labQuote(found)});
        }
    } while (!call.words.empty());
    call.state.focus = focus;
}

void doShow(LabCall& call)
{
    LabFocus& focus = call.state.focus;
    focus.unpacks = call.words.flag("--unpack");
    focus.view = call.words.next("VIEW").text;
    labChoice(focus.view, kLabViews);
    if (call.words.empty()) {
        return;
    }
    if (call.findLog(call.words.peek().text) != nullptr) {
        call.log(); // takes the word, and moves the focus to the topic
        return;
    }

    focus.file = call.file();
    const auto size = static_cast<std::int64_t>(call.files.size(focus.file));
    const std::int64_t pos = call.words.empty() ? 0 : call.words.number("POSITION", 0, size);
    focus.pos = static_cast<std::uint64_t>(pos);
    focus.length = static_cast<std::uint64_t>(call.words.empty() ? 0 : call.words.number("BYTES", 0, size - pos));
}

void doFiles(LabCall& call)
{
    for (const auto& [path, file] : call.files.all()) {
        call.say("%1: %2", {arg::path(path), arg::fileSize(file.size)});
    }
}

void doHelp(LabCall& call)
{
    for (const std::string& usage : labUsages()) {
        call.say("%1", {arg::name(usage)});
    }
}

} // namespace

std::span<const LabCommand> labQueries()
{
    constexpr auto kQuery = LabCommand::Kind::Query;
    static constexpr LabCommand kCommands[] = {
        {"lookup TOPIC --offset N | --timestamp TIME", kQuery, doLookup},
        {"read TOPIC [--committed]", kQuery, doRead},
        {"expect [TOPIC|FILE] NAME=VALUE...", kQuery, doExpect},
        {"show VIEW [TOPIC | FILE [POSITION BYTES]] [--unpack]", kQuery, doShow},
        {"files", kQuery, doFiles},
        {"help", kQuery, doHelp},
    };
    return kCommands;
}

} // namespace core
