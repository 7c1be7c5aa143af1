// The commands that clients and operators give to the broker. Each doX() parses its words, calls LabBroker or LabLog,
// and says what happened. The table at the end has their syntax, and writing-lessons.md describes them.

#include <algorithm>
#include <fmt/format.h>

#include "core/base/kafka_names.h"
#include "core/base/typed_value.h"
#include "core/broker/startup/start_model.h"
#include "core/case/settings/broker_settings.h"
#include "core/lab/lab_commands.h"
#include "core/report/analyses/startup_sheet.h"
#include "core/storage/input/pasted_bytes.h"
#include "core/storage/segment/cleanup_policy.h"
#include "core/storage/settings/setting_value.h"

namespace core {

namespace {

/// Half of the range, which leaves room for the offsets that are appended after it.
constexpr std::int64_t kMaxLabOffset = INT64_MAX / 2;
/// The same for a pasted leader epoch, which can be any number, and which elections and `truncate` go on to raise.
constexpr std::int32_t kMaxPastedLeaderEpoch = INT32_MAX / 2;

/// Validates the values that Settings stores as text only, and rejects the settings that the lab does not model.
void checkTopicSetting(const std::string& name, const std::string& value)
{
    static const std::map<std::string, const char*> kChoices = {
        {"compression.type", "producer|uncompressed|gzip|snappy|lz4|zstd"},
        {"message.timestamp.type", "CreateTime|LogAppendTime"},
        {"preallocate", "true|false"}};
    // setTypedSetting() also accepts a broker's settings, those of tiered storage, and compression levels.
    const bool isUnsupported = isBrokerSettingName(name) || name.starts_with("remote.") ||
                               name.starts_with("producer.") || name.starts_with("transaction.") ||
                               name.ends_with(".level");
    if (isUnsupported) {
        labMistake(TR("the lab does not support %1 as a topic setting"), {labQuote(name)});
    } else if (kChoices.contains(name)) {
        labChoice(value, kChoices.at(name));
    } else if (name.ends_with(".ms") || name == "flush.messages") {
        // For retention, -1 means no limit, and a local -2 means the same as retention.ms.
        const bool isRetention = name.starts_with("local.") || name == "retention.ms";
        labNumber(value, isRetention ? -2 : 0, INT64_MAX);
    } else if (name.ends_with(".ratio")) {
        if (const double ratio = settingRatio(value).value_or(-1); !(ratio >= 0 && ratio <= 1)) {
            labExpected("0.0 ... 1.0", value);
        }
    }
}

void takeSettings(LabCall& call, Settings& settings)
{
    while (!call.words.empty()) {
        orThrow(setTypedSetting(settings, call.words.next("NAME=VALUE").text));
    }
    for (const auto& [name, value] : settings.given) {
        // A copied partition brings settings from its broker's files. Only the typed ones have to suit the lab.
        if (settings.sourceOf(name) == SettingSource::Given) {
            checkTopicSetting(name, value);
        }
    }
}

LabLog& createLog(LabCall& call, const std::string& topic, const std::string& id, const Settings& settings, Offset base)
{
    LabLog& log = call.broker.addTopic({topic}, id, settings);
    log.create(call.files, base);
    call.state.focus.topic = topic;
    call.say(TR("Created the partition directory %1."), {arg::path(log.dir())});
    return log;
}

/// Kafka's rules for topic names (Topic.validate). The name of the metadata log is reserved.
bool isLegalLabTopic(const std::string& topic)
{
    constexpr std::size_t kMaxTopicLength = 249;
    const auto isLegal = [](char c) {
        const bool isLetter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
        return isLetter || (c >= '0' && c <= '9') || c == '.' || c == '_' || c == '-';
    };
    const bool isOnlyDots = topic.find_first_not_of('.') == std::string::npos;
    return std::ranges::all_of(topic, isLegal) && !isOnlyDots && topic.size() <= kMaxTopicLength &&
           topic != kMetadataTopic;
}

void doTopic(LabCall& call)
{
    const std::string id = call.words.option("--id").value_or("");
    const Offset base{labNumber(call.words.option("--offset").value_or("0"), 0, kMaxLabOffset)};
    const std::string topic = call.words.next("NAME").text;
    if (!isLegalLabTopic(topic)) {
        labMistake(TR("expected a topic name of up to 249 ASCII letters, digits, '.', '_' and '-', found '%1'"),
                   {labQuote(topic)});
    }
    if (!id.empty() && !isTopicId(id)) {
        labExpected("--id TOPIC_ID", id);
    }

    Settings settings;
    takeSettings(call, settings);
    createLog(call, topic, id, settings, base);
}

void doSet(LabCall& call)
{
    LabLog& log = call.log();
    // Unlike `topic`, `set` needs at least one setting.
    orThrow(setTypedSetting(log.settings, call.words.next("NAME=VALUE").text));
    takeSettings(call, log.settings);
}

void advanceClock(LabCall& call, std::int64_t ms)
{
    call.files.setClock({std::min(call.files.now().value + ms, kMaxLabTimeMs)});
}

void doTime(LabCall& call)
{
    call.files.setClock(labTime(call.words.next("TIME").text));
}

void doWait(LabCall& call)
{
    constexpr std::int64_t kExpiryCheckMs = 600'000; // producer.id.expiration.check.interval.ms
    const std::int64_t ms = labDurationMs(call.words.next("DURATION").text);
    advanceClock(call, ms);

    // A broker looks for idle producers once in this interval. The lab keeps no such timer, so producers expire only
    // during a wait that is sure to include a check. Shorter waits do not add up, which lab.md lists as a limit.
    if (ms >= kExpiryCheckMs) {
        for (auto& [topic, log] : call.broker.logs) {
            log.expireProducers(call.files.now());
        }
    }
    call.say(TR("The broker's clock shows %1."), {call.files.now()});
}

/// The options of `append` and `fill`, and the bytes that the records of a batch refer to.
class BatchRequest {
public:
    explicit BatchRequest(LabCall& call)
        : call_(call)
        , codec_(static_cast<CodecId>(
              labChoice(call.words.option("--codec").value_or("none"), "none|gzip|snappy|lz4|zstd")))
        , valueBytes_(
              static_cast<std::size_t>(labNumber(call.words.option("--size").value_or("0"), 0, kMaxLabTextBytes)))
        , time_(call.words.option("--time"))
        , sender_{call.words.option("--producer").value_or("")}
    {
        if (const std::optional<std::string> name = call.words.option("--txn")) {
            sender_ = {.name = *name, .transactional = true};
        }
        while (const std::optional<std::string> header = call.words.option("--header")) {
            const Bytes text = textAsBytes(headerTexts_.emplace_back(*header));
            const std::size_t equals = header->find('=');
            headers_.push_back(equals == std::string::npos
                                   ? RecordHeader{text}
                                   : RecordHeader{text.first(equals), text.subspan(equals + 1)});
            headerBytes_ += text.size() + sizeof(RecordHeader);
        }
    }

    /// Adds the record that a word describes: KEY=VALUE, or -KEY for a tombstone. @TIME may follow the key.
    void add(const LabWord& word)
    {
        // `word.text` is the word without its quotes. `word.syntax` is the same with the quoted characters blanked, so
        // a position in one is valid in the other. Searching `syntax` finds only a '-', '=' or '@' that was not quoted:
        //   "a=b"=c   has the key a=b and the value c
        //   "a=b"     has the key a and the value b, because a quoted '=' is the separator if there is no other
        const bool tombstone = word.syntax.starts_with('-');
        const bool hasBareEquals = word.syntax.find('=') != std::string::npos;
        const std::size_t equals = (tombstone || hasBareEquals ? word.syntax : word.text).find('=');
        const bool hasValue = equals != std::string::npos;
        const bool isUnknownOption = word.syntax.starts_with("--");
        if (isUnknownOption || (tombstone && hasValue) || (!tombstone && !hasValue)) {
            labExpected("KEY=VALUE, KEY@TIME=VALUE, -KEY, --time, --codec, --header, --producer, --txn, --size",
                        word.text);
        }

        std::string key = word.text.substr(0, equals);
        Record record{.timestamp = time_ ? labTime(*time_) : call_.files.now(), .headers = headers_};
        // An '@' without a digit after it is part of the key, as in a mail address.
        if (const std::size_t sign = word.syntax.rfind('@', equals);
            sign != std::string::npos && key[sign + 1] >= '0' && key[sign + 1] <= '9') {
            record.timestamp = labTime(key.substr(sign + 1));
            key.resize(sign);
        }

        // =1 has a null key, and ""=1 an empty one. Both have the same `text`, so only `startsQuoted` tells them apart.
        const bool hasKey = !key.empty() || word.startsQuoted;
        if (hasKey) {
            record.key = keep(key.substr(tombstone ? 1 : 0));
        }
        if (!tombstone) {
            std::string value = word.text.substr(equals + 1);
            value.resize(std::max(value.size(), valueBytes_), '.');
            record.value = keep(std::move(value));
        }
        records_.push_back(std::move(record));
    }

    /// Sends the records that were added since the last call, as one batch.
    void send(const LabWork& work, LabLog& log)
    {
        const BatchHeader written = call_.broker.send(work, log, sender_, codec_, std::exchange(records_, {}));
        call_.setResult("batch", static_cast<std::int64_t>(written.size));
        texts_.clear();
    }

private:
    /// Keeps a key or value until the batch is sent, because a Record only points to its bytes.
    Bytes keep(std::string text)
    {
        totalBytes_ += text.size() + headerBytes_;
        checkLabLimit(totalBytes_, kMaxLabTextBytes, TR("one command can append at most %1 bytes"));
        return textAsBytes(texts_.emplace_back(std::move(text)));
    }

    LabCall& call_;
    CodecId codec_;
    std::size_t valueBytes_; // shorter values are padded to this size
    std::optional<std::string> time_;
    LabSender sender_;
    std::deque<std::string> headerTexts_;
    std::deque<std::string> texts_;
    std::vector<RecordHeader> headers_;
    std::vector<Record> records_;
    std::size_t headerBytes_ = 0;
    std::size_t totalBytes_ = 0;
};

void doAppend(LabCall& call)
{
    BatchRequest request(call);
    LabLog& log = call.log();
    do {
        request.add(call.words.next("KEY=VALUE"));
    } while (!call.words.empty());
    request.send(call, log);
}

void doFill(LabCall& call)
{
    BatchRequest request(call);
    const std::int64_t everyMs = labDurationMs(call.words.option("--every").value_or("1m"));
    const std::int64_t keys = labNumber(call.words.option("--keys").value_or("1000"), 1, 1'000);
    const std::int64_t perBatch = labNumber(call.words.option("--batch").value_or("1"), 1, 10'000);
    LabLog& log = call.log();
    const std::int64_t count = call.words.number("COUNT", 1, 10'000);

    // A single batch reports like `append`. The lines of several are dropped, and one summary takes their place.
    const bool isOneBatch = count <= perBatch;
    std::vector<Text> unsaid;
    const Offset first = log.end;
    call.repeats = static_cast<std::size_t>(count - 1);
    for (std::int64_t i = 0; i < count; ++i) {
        const std::int64_t offset = (first + i).value;
        // A batch with one such record has exactly 100 bytes, which the lessons rely on.
        const std::string text = fmt::format("k{:03}=record number {:03} ..........", offset % keys, offset % 1'000);
        request.add({text, text});
        if ((i + 1) % perBatch == 0 || i + 1 == count) {
            request.send({call.files, isOneBatch ? call.lines : unsaid, call.run}, log);
            advanceClock(call, everyMs);
        }
    }
    if (!isOneBatch) {
        call.say(TR("Appended offsets %1 to %2."), {first, arg::offset(log.end - Offset{1})});
    }
}

void doSkip(LabCall& call)
{
    LabLog& log = call.log();
    log.end = {call.words.number("OFFSET", log.end.value, kMaxLabOffset)};
}

void doPaste(LabCall& call)
{
    std::string text = call.words.next("HEX").text;
    while (!call.words.empty()) {
        text += " " + call.words.next("HEX").text;
    }
    const std::vector<std::byte> bytes = pastedBytes(text);
    if (bytes.empty()) {
        labExpected("HEX", text);
    }

    std::string topic = "pasted";
    for (int number = 2; call.broker.logs.contains(topic); ++number) {
        topic = fmt::format("pasted{}", number);
    }

    // The new log starts at the offset and leader epoch of the pasted batch, so that the batch fits into it. A message
    // of magic 0 or 1 does not tell its first offset if it is compressed.
    const BatchHeader first = readTornHeader(bytes).value_or(BatchHeader{});
    const Offset base{first.isLegacy() ? 0 : std::clamp<std::int64_t>(first.baseOffset.value, 0, kMaxLabOffset)};
    LabLog& log = createLog(call, topic, "", {}, base);
    log.leaderEpoch = std::clamp(first.partitionLeaderEpoch, 0, kMaxPastedLeaderEpoch);
    log.becomeLeader(call.files);
    log.appendRaw(call.files, bytes);

    call.state.focus.view = "bytes";
    call.say(TR("Pasted %1 bytes. Complete batches: %2."),
             {arg::count(std::ssize(bytes)), arg::count(std::ssize(framedBatches(bytes)))});
}

void doBegin(LabCall& call)
{
    const std::string name = call.words.next("PRODUCER").text;
    call.say(TR("%1 (producer ID %2) begins a transaction."), {labQuote(name), arg::number(call.broker.begin(name))});
}

template <ControlType kType>
void doEnd(LabCall& call)
{
    call.broker.endTransaction(call, call.words.next("PRODUCER").text, kType);
}

void doRetain(LabCall& call)
{
    for (LabLog* const log : call.logs()) {
        call.say("%1: %2", {arg::path(log->dir()), arg::text(log->retain(call))});
    }
}

/// Leaves the files of a cleaner that has written its first new segment under `suffix`, and got no further.
void interruptCleaning(LabCall& call, const LabLog& log, bool force, const std::string& suffix)
{
    // The whole pass runs on a copy, from which only the first segment is taken.
    LabFiles finished = call.files;
    std::vector<Text> said;
    LabLog(log).clean({finished, said, call.run}, force);

    const std::vector<Offset> bases = log.bases(call.files);
    const auto pathOf = [&](const char* kind) { return joinPath(log.dir(), segmentFileName(bases.front(), kind)); };
    // A file that the pass has not written still shares its bytes with the original.
    const bool wasRewritten = !bases.empty() && finished.exists(pathOf(".log")) &&
                              finished.all().at(pathOf(".log")).head != call.files.all().at(pathOf(".log")).head;
    // The pass was not due or left the first segment alone, so there is no output to leave behind.
    if (!wasRewritten) {
        call.lines.insert(call.lines.end(), said.begin(), said.end());
        return;
    }

    for (const char* const kind : kSegmentSuffixes) {
        if (finished.exists(pathOf(kind))) {
            call.files.replace(pathOf(kind) + suffix, finished.read(pathOf(kind)).bytes());
        }
    }
    call.say(TR("The cleaner wrote %1 and its indexes."), {arg::path(pathOf(".log") + suffix)});
}

void doKill(LabCall& call)
{
    call.say(TR("The broker was killed and left no clean shutdown file."));
    if (const std::optional<std::string> bytes = call.words.option("--torn")) {
        call.broker.tearLastBatch(call, *bytes);
    }
    call.broker.kill();
}

void doClean(LabCall& call)
{
    const bool force = call.words.flag("--force");
    if (const std::optional<std::string> stage = call.words.option("--kill")) {
        labChoice(*stage, "cleaned|swap");
        interruptCleaning(call, call.log(), force, "." + *stage);
        doKill(call);
        return;
    }

    const std::vector<LabLog*> logs = call.logs();
    for (LabLog* const log : logs) {
        if (logs.size() > 1) {
            call.say("%1:", {arg::path(log->dir())});
        }
        log->clean(call, force);
        if (configuresCompaction(log->settings)) {
            log->retain(call); // the cleaner thread also applies retention to compacted logs
        }
    }
}

/// `flush` and `checkpoint`.
template <bool kFlushes>
void doCheckpoint(LabCall& call)
{
    for (LabLog* const log : call.logs()) {
        if (kFlushes) {
            log->recoveryPoint = log->end;
        }
        call.say(TR("The checkpointed recovery point of %1 is %2."), {arg::path(log->dir()), log->recoveryPoint});
    }
    call.broker.checkpoint();
}

Text offsetsText(const LabLog& log)
{
    return sentence(TR("%1 has log start offset %2 and log end offset %3."),
                    {arg::path(log.dir()), log.start, log.end});
}

void doDeleteRecords(LabCall& call)
{
    LabLog& log = call.log();
    const Offset offset{call.words.number("OFFSET", 0, INT64_MAX)};
    if (log.settings.cleanupPolicy.find("delete") == std::string::npos) {
        labRefuse("PolicyViolationException",
                  "Records of partition " + log.dir() + " can not be deleted due to the configured policy");
    }
    if (offset > log.end) {
        labRefuse("OffsetOutOfRangeException", fmt::format("Cannot increment the log start offset to {} of partition "
                                                           "{} since it is larger than the high watermark {}",
                                                           offset.value, log.dir(), log.end.value));
    }

    log.advanceStart(call.files, offset);
    call.broker.checkpointLogStarts();
    call.lines.push_back(offsetsText(log));
}

void doTruncate(LabCall& call)
{
    LabLog& log = call.log();
    if (const Offset offset{call.words.number("OFFSET", log.start.value, INT64_MAX)}; offset < log.end) {
        log.truncate(call.files, offset);
        log.leaderEpoch += 2; // only a follower truncates, so another broker was the leader in between
        log.becomeLeader(call.files);
        call.broker.checkpoint();
    }
    call.lines.push_back(offsetsText(log));
}

void doStop(LabCall& call)
{
    call.broker.stop();
    call.say(TR("Clean shutdown: the broker flushed its logs, trimmed the indexes and wrote .kafka_cleanshutdown."));
}

Text startupStep(const StartAction& action)
{
    const ActionText text = actionText(action);
    const Text what = cell::list({text.subject, text.change});
    return what.empty() ? action.reason : sentence(TR("%1: %2. %3"), {text.name, what, action.reason});
}

/// What the broker makes of the clean shutdown file. %1 is its version.
const char* startupOpening(const StartPrediction& startup, bool rebuildsIndexes)
{
    if (!startup.clean) {
        return TR("Kafka %1 finds no clean shutdown file and verifies every batch, starting with the "
                  "segment that contains the recovery point.");
    }
    if (rebuildsIndexes) {
        return TR("Kafka %1 finds the clean shutdown file, but still runs log "
                  "recovery on each segment that has no usable index.");
    }
    return TR("Kafka %1 finds the clean shutdown file and skips log recovery.");
}

std::vector<Text> startupSteps(const StartPrediction& startup)
{
    std::vector<Text> steps;
    bool recovers = false;
    for (const PartitionStart& partition : startup.partitions) {
        for (const StartAction& action : partition.actions) {
            steps.push_back(startupStep(action));
            recovers = recovers || action.op == StartOp::RebuildIndexes;
        }
    }
    steps.insert(steps.begin(), sentence(startupOpening(startup, recovers), {arg::name(releaseText(startup.release))}));
    return steps;
}

/// What Kafka 0.11 to 1.1 log for an offset index that ends at its base offset. Empty in every other case.
Text corruptIndexWarning(const LabFiles& before, const std::string& dir, Offset base, const Release& release)
{
    const auto path = [&](const char* suffix) { return joinPath(dir, segmentFileName(base, suffix)); };
    const FileContent file = before.read(path(".index"));
    const OffsetIndexView index(file.bytes(), base);
    if (release < Release{0, 11, 0, 0} || release.major > 1 || index.slots() == 0 ||
        index.at(index.slots() - 1).offset != base) {
        return {};
    }

    // Kafka 1.1 reworded the message.
    const bool hasNewerWording = release >= Release{1, 1, 0, 0};
    const std::string cause = fmt::format("Corrupt index found, index file ({0}) has non-zero size but the last offset "
                                          "is {1} which is no {2} than the base offset {1}.",
                                          path(".index"), base.value, hasNewerWording ? "greater" : "larger");
    return sentence(
        "WARN %1",
        {arg::path(hasNewerWording ? fmt::format("Found a corrupted index file corresponding to log file {} due to {}",
                                                 path(".log"), cause)
                                   : "Found a corrupted index file due to requirement failed: " + cause)});
}

/// Takes --override, as kafka-server-start.sh does, and returns the value of log.roll.ms. That is the only setting of a
/// broker that the lab models. A well-known wrong name has no effect, as on a real broker.
std::optional<std::int64_t> takeRollOverride(LabCall& call)
{
    const std::optional<std::string> assignment = call.words.option("--override");
    if (!assignment) {
        return std::nullopt;
    }
    if (!call.state.cluster.others.empty()) { // the lab's brokers share their settings
        labMistake(TR("--override needs a single broker"));
    }

    const std::size_t equals = assignment->find('=');
    const std::string name = assignment->substr(0, equals);
    const bool isIgnored = !settingMeantBy(name).empty();
    if (equals == std::string::npos || (name != kLabRollSetting && !isIgnored)) {
        labExpected("--override log.roll.ms=N", *assignment);
    }
    if (isIgnored) {
        call.say(TR("The broker has no setting %1, and ignores it."), {labQuote(name)});
        return std::nullopt;
    }
    return labNumber(assignment->substr(equals + 1), 1, INT64_MAX);
}

void doStart(LabCall& call)
{
    const std::string version = call.words.option("--release").value_or(releaseText(kLabRelease));
    const std::optional<TypedRelease> release = parseTypedRelease(version);
    if (!release) {
        labExpected("--release 0.8 ... " + releaseText(kNewestRelease), version);
    }

    call.broker.overrideRollMs(takeRollOverride(call));
    const LabFiles before = call.files;
    const StartPrediction startup = call.broker.start(release->release, call.run);

    // The warnings that server.log would have come first, and then the numbered steps of the startup.
    for (const PartitionStart& partition : startup.partitions) {
        for (const StartAction& action : partition.actions) {
            if (action.op == StartOp::RebuildIndexes && action.cause == StartCause::RejectedIndex && action.segment) {
                call.lines.push_back(corruptIndexWarning(before, partition.dir, *action.segment, startup.release));
            }
        }
    }
    std::erase_if(call.lines, [](const Text& line) { return line.empty(); });

    for (std::int64_t number = 0; const Text& step : startupSteps(startup)) {
        call.say("%1) %2", {arg::number(++number), arg::text(step)});
    }

    if (startup.failure) {
        throw LabRefusal{"startup", sentence(TR("The broker does not start. %1"), {startup.failure->reason})};
    }
    for (const auto& [topic, log] : call.broker.logs) {
        call.lines.push_back(offsetsText(log));
    }
}

} // namespace

std::span<const LabCommand> labBrokerCommands()
{
    using Kind = LabCommand::Kind;
    static constexpr LabCommand kCommands[] = {
        {"topic NAME [SETTING=VALUE...] [--offset N] [--id ID]", Kind::Online, doTopic},
        {"set TOPIC SETTING=VALUE...", Kind::Anytime, doSet},
        {"time TIME", Kind::Anytime, doTime},
        {"wait DURATION", Kind::Anytime, doWait},
        {"append TOPIC KEY=VALUE... [--time T] [--codec C] [--header K=V] [--producer P] [--txn P] [--size N]",
         Kind::Online, doAppend},
        {"fill TOPIC COUNT [--every DURATION] [--keys N] [--batch N]", Kind::Online, doFill},
        {"skip TOPIC OFFSET", Kind::Online, doSkip},
        {"paste HEX", Kind::Online, doPaste},
        {"begin PRODUCER", Kind::Online, doBegin},
        {"commit PRODUCER", Kind::Online, doEnd<ControlType::Commit>},
        {"abort PRODUCER", Kind::Online, doEnd<ControlType::Abort>},
        {"retain [TOPIC]", Kind::Online, doRetain},
        {"clean [TOPIC] [--force] [--kill cleaned|swap]", Kind::Online, doClean},
        {"flush [TOPIC]", Kind::Online, doCheckpoint<true>},
        {"checkpoint", Kind::Online, doCheckpoint<false>},
        {"delete-records TOPIC OFFSET", Kind::Online, doDeleteRecords},
        {"truncate TOPIC OFFSET", Kind::Online, doTruncate},
        {"elect", Kind::Anytime, [](LabCall& call) { call.broker.elect(); }},
        {"stop", Kind::Online, doStop},
        {"kill [--torn BYTES]", Kind::Online, doKill},
        {"start [--release VERSION] [--override log.roll.ms=N]", Kind::Offline, doStart},
    };
    return kCommands;
}

} // namespace core
