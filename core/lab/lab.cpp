// Runs one line of the lab (Lab::step):
//   1. The first word selects a command from the tables in lab_commands.h.
//   2. The broker that the command is for becomes LabState::broker (lab_cluster.h).
//   3. The command runs. If the broker refuses it, that is a normal reply, because lessons show refusals.
//   4. The cluster reacts, for example with an election, and the high watermarks are checkpointed.
// The code below Lab reports mistakes and limits by throwing. Lab's public functions turn that into a Result.

#include "core/lab/lab.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/base/kafka_names.h"
#include "core/broker/startup/start_model.h"
#include "core/format/file_name.h"
#include "core/io/copy_tree.h"
#include "core/io/system.h"
#include "core/lab/lab_cluster.h"
#include "core/lab/lab_commands.h"

namespace core {

namespace {

const LabCommand& labCommand(const std::string& name)
{
    std::string names;
    for (const auto table : {labBrokerCommands(), labClusterCommands(), labFileCommands(), labQueries()}) {
        for (const LabCommand& command : table) {
            if (command.name() == name) {
                return command;
            }
            names.append(command.name()).append(", ");
        }
    }
    labMistake(TR("unknown command '%1'; expected one of %2"), {labQuote(name), arg::name(names + "undo, redo")});
}

void requireEnd(const LabWords& words, std::string_view usage)
{
    if (!words.empty()) {
        labExpected(std::string(usage), words.peek().text);
    }
}

/// As kafka-topics.sh --describe prints them. A log dir does not hold the settings, and checks need them.
std::string describedLabTopics(const LabBroker& broker)
{
    std::string text;
    for (const auto& [topic, log] : broker.logs) {
        // A copied partition keeps its number, and the partition count has to include that.
        text += fmt::format("Topic: {}\tTopicId: {}\tPartitionCount: {}\tReplicationFactor: 1\tConfigs: ", topic,
                            log.topicId, log.name.partition + 1);
        for (const auto& [name, value] : log.settings.given) {
            text += fmt::format("{}{}={}", text.ends_with(' ') ? "" : ",", name, value);
        }
        text += '\n';
    }
    return text;
}

Status saveLabBroker(const LabBroker& broker, const std::string& dir)
{
    LabFiles files = broker.files;
    try {
        files.replace(kLabTopicsFile, textAsBytes(describedLabTopics(broker)));
    } catch (const Error& limit) {
        return limit;
    }

    if (!sys::makeDirectories(dir)) {
        return ioError("create", dir, errno);
    }
    if (const Status written = files.directory()->writeOut(dir); !written) {
        return makeError(Errc::Io, TR("%1; the copy is incomplete"), {arg::error(written.error())});
    }

    // Retention can depend on the file times, so the copy gets those of the lab's clock.
    for (const auto& [path, file] : files.all()) {
        const std::int64_t ms = std::max<std::int64_t>(file.modified.value, 0);
        if (const std::string target = joinPath(dir, path);
            !sys::setModified(target, ms / 1000, ms % 1000 * 1'000'000)) {
            return ioError("write", target, errno);
        }
    }
    return Done{};
}

} // namespace

LabLog* LabCall::findLog(const std::string& word)
{
    auto found = broker.logs.find(word);
    if (found == broker.logs.end()) {
        found = std::ranges::find(broker.logs, word, [](const auto& each) { return each.second.dir(); });
    }
    if (found == broker.logs.end()) {
        return nullptr;
    }
    state.focus.topic = found->first;
    return &found->second;
}

LabLog& LabCall::log()
{
    const std::string topic = words.next("TOPIC").text;
    LabLog* const found = findLog(topic);
    if (found == nullptr) {
        labMistake(TR("unknown topic; create it first with 'topic %1'"), {labQuote(topic)});
    }
    return *found;
}

std::vector<LabLog*> LabCall::logs()
{
    if (!words.empty()) {
        return {&log()};
    }
    std::vector<LabLog*> all;
    for (auto& [topic, each] : broker.logs) {
        all.push_back(&each);
    }
    return all;
}

std::string LabCall::pathOf(const std::string& word)
{
    constexpr std::size_t kMaxNameBytes = 240;
    const std::size_t slash = word.find('/');
    const bool inRoot = slash == std::string::npos;
    const LabLog* const owner = inRoot ? nullptr : findLog(word.substr(0, slash));
    const std::string name = inRoot ? word : word.substr(slash + 1);

    // A root file must not take the name of a partition directory.
    const bool isValidPlace = inRoot ? !parsePartitionDirName(name).has_value() : owner != nullptr;
    // Lab::save() writes the files under these names, so none may lead out of its directory.
    const bool isOnlyDots = name.find_first_not_of('.') == std::string::npos;
    const bool hasSlashOrNul = name.find_first_of(std::string("/\0", 2)) != std::string::npos;
    if (!isValidPlace || name.size() > kMaxNameBytes || isOnlyDots || hasSlashOrNul) {
        labMistake(TR("expected a lab file in the form TOPIC/NAME, found '%1'"), {labQuote(word)});
    }
    return inRoot ? name : joinPath(owner->dir(), name);
}

std::string LabCall::file()
{
    const std::string word = words.next("FILE").text;
    std::string path = withFullOffset(files, pathOf(word));
    if (!files.exists(path)) {
        labMistake(TR("the lab has no file '%1'; run 'files' to list its files"), {labQuote(word)});
    }
    return path;
}

std::string withFullOffset(const LabFiles& files, std::string path)
{
    // The name starts after the slash, or at 0 in a root file. Only digits before a suffix are padded.
    const std::size_t name = path.find('/') + 1;
    const std::size_t digits = path.find_first_not_of("0123456789", name) - name;
    if (!files.exists(path) && digits > 0 && digits < kOffsetDigits) {
        path.insert(name, kOffsetDigits - digits, '0');
    }
    return path;
}

Result<Lab> Lab::copyOf(const PartitionDir& partition, const Settings& settings)
{
    try {
        Lab lab;
        lab.state_.broker.copyIn(partition, settings);
        lab.state_.focus.topic = lab.broker().logs.begin()->first;
        lab.origin_ = std::make_shared<const LabState>(lab.state_);
        return lab;
    } catch (const Error& error) {
        return error;
    }
}

std::vector<const LabBroker*> Lab::brokers() const
{
    std::vector<const LabBroker*> all = {&broker()};
    for (const auto& [node, other] : state_.cluster.others) {
        all.push_back(&other);
    }
    std::ranges::sort(all, {}, &LabBroker::node);
    return all;
}

const LabLog* Lab::focusedLog() const
{
    const auto found = broker().logs.find(focus().topic);
    return found == broker().logs.end() ? nullptr : &found->second;
}

Result<LabReply> Lab::run(const std::string& line, const RunContext& context)
{
    try {
        return step(line, context);
    } catch (const Error& error) {
        return error;
    } catch (const BrokerFailure& failed) {
        return makeError(Errc::Refused, "%1", {failed.failure.reason});
    } catch (const InvalidControlRecord& invalid) {
        return makeError(Errc::Refused, TR("the transaction marker at offset %1 is corrupt"),
                         {invalid.batch.baseOffset});
    }
}

LabReply Lab::step(const std::string& line, const RunContext& context)
{
    using Kind = LabCommand::Kind;
    LabWords words(line);
    LabReply reply;
    if (context.stopRequested()) {
        throw Error{Errc::Cancelled, "the lab was stopped"};
    }
    if (words.empty()) {
        return reply;
    }
    checkLabLimit(++commands_, kMaxLabCommands, TR("a lab can run at most %1 commands"));

    const std::string name = words.next("COMMAND").text;
    if (name == "undo" || name == "redo") {
        requireEnd(words, name);
        return name == "undo" ? undo(context) : redo(context);
    }

    const LabCommand& command = labCommand(name);
    // Checks and repairs see the lab's clock, and report no progress.
    const RunContext quiet{.stop = context.stop, .threads = 1, .clock = [now = broker().files.now()] { return now; }};
    LabCall call{{state_.broker.files, reply.lines, quiet}, state_, state_.broker, words};
    if (command.kind != Kind::Query) {
        // The command is recorded before it runs, so a refused one is undone and replayed too. It may change the files,
        // so the focused bytes and the last lookup are dropped.
        done_.push_back(std::make_shared<const std::string>(line));
        undone_.clear();
        state_.focus.file.clear();
        state_.focus.unpacks = false;
        state_.results["refused"] = "none";
        state_.lookup = {};
    }

    const int shown = broker().node();
    try {
        addressLabCommand(call, command.name());
        if (command.kind == Kind::Online || command.kind == Kind::Offline) {
            broker().requireRunning(command.kind == Kind::Online);
        }
        command.run(call);
        // A command takes its words while it runs, so surplus ones show only afterwards.
        requireEnd(words, command.usage);
        reply.outcome = call.unexpected ? LabReply::Outcome::Unexpected : LabReply::Outcome::Done;
    } catch (const LabRefusal& refusal) {
        call.say(TR("Refused: %1"), {refusal.message});
        state_.results["refused"] = refusal.exception;
        reply.outcome = LabReply::Outcome::Refused;
    }

    commands_ += call.repeats;
    if (command.kind != Kind::Query) {
        settleLabCluster(call);
    } else if (name == "expect") {
        selectLabBroker(state_, shown); // an expectation about another broker must not change what the window shows
    }
    if (command.kind == Kind::Online && broker().isRunning()) {
        state_.broker.checkpointHighWatermarks(); // a broker does this every five seconds
    }
    return reply;
}

/// Starts again from origin_, and replays all commands but the last.
LabReply Lab::undo(const RunContext& context)
{
    if (done_.empty()) {
        labMistake(TR("there is no command to undo"));
    }
    // step() adds to done_ and clears undone_, so both are copied first.
    Lines replayed = done_;
    Lines redoable = undone_;
    const auto line = replayed.back();
    replayed.pop_back();
    redoable.push_back(line);

    state_ = *origin_;
    done_.clear();
    for (const auto& each : replayed) {
        step(*each, context);
    }
    undone_ = std::move(redoable);
    return {.lines = {sentence(TR("Restored the state before '%1'."), {labQuote(*line)})}};
}

LabReply Lab::redo(const RunContext& context)
{
    if (undone_.empty()) {
        labMistake(TR("there is no command to redo"));
    }
    Lines redoable = undone_; // step() clears undone_
    const auto line = redoable.back();
    redoable.pop_back();

    LabReply reply = step(*line, context);
    undone_ = std::move(redoable);
    return reply;
}

Status Lab::save(const std::string& dir) const
{
    RETURN_IF_ERROR(mayWriteDirectory(dir));
    for (const LabBroker* const each : brokers()) {
        const bool alone = state_.cluster.others.empty();
        RETURN_IF_ERROR(saveLabBroker(*each, alone ? dir : joinPath(dir, fmt::format("broker-{}", each->node()))));
    }
    return Done{};
}

std::vector<std::string> labUsages()
{
    std::vector<std::string> usages;
    for (const auto table : {labBrokerCommands(), labClusterCommands(), labFileCommands(), labQueries()}) {
        for (const LabCommand& command : table) {
            usages.emplace_back(command.usage);
        }
    }
    usages.insert(usages.end(), {"undo", "redo"});
    return usages;
}

} // namespace core
