// Words a simulated broker startup. The simulation has run already: a StartPrediction is its result for one log dir,
// with a PartitionStart for each partition. A StartAction is one thing that the broker would do, such as truncating a
// segment, and has only those optional fields that apply to its `op`. The root files, which `rootActions` concern, are
// those at the top of the log dir, such as the checkpoints.
//
// A Sheet is an answer for people that is not yet formatted: `answer` has its headline sentences, tables and facts
// follow, and `tone` is its severity.

#include "core/report/analyses/startup_sheet.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/report/command_output/start_rows.h"

namespace core {

namespace {

const char* actionNameOf(const StartAction& action)
{
    switch (action.op) {
    case StartOp::Unlink:
        return TR("Delete");
    case StartOp::Rename:
        return TR("Rename");
    case StartOp::Create:
        return TR("Create");
    case StartOp::Resize:
        return action.toBytes.value_or(0) >= action.fromBytes.value_or(0) ? TR("Grow") : TR("Shrink");
    case StartOp::Truncate:
        return TR("Truncate");
    case StartOp::RebuildIndexes:
        return TR("Rebuild indexes");
    case StartOp::Rewrite:
        return TR("Rewrite");
    case StartOp::RenameToDeleted:
        return TR("Delete segment");
    case StartOp::SnapshotWrite:
        return TR("Write snapshot");
    case StartOp::SnapshotUnlink:
        return TR("Delete snapshot");
    case StartOp::EpochDrop:
        return TR("Remove epochs");
    case StartOp::EpochAdd:
        return TR("Add epochs");
    case StartOp::EpochClamp:
        return TR("Adjust epoch start");
    case StartOp::EpochWrite:
    case StartOp::EpochRewrite:
        return TR("Write epochs");
    case StartOp::Split:
        return TR("Split");
    case StartOp::MarkStray:
        return TR("Mark as stray");
    case StartOp::DirOffline:
        return TR("Take directory offline");
    case StartOp::AbortStart:
        return TR("Abort startup");
    case StartOp::StartEmpty:
        return TR("Start an empty log");
    }
    return "";
}

Text subjectOf(const StartAction& action)
{
    if (!action.file.empty()) {
        return sentence(action.to.empty() ? "%1" : "%1 → %2", {arg::path(action.file), arg::path(action.to)});
    }

    // An empty log is started at `offset`, which thus names the new segment. changeOf() does not repeat it.
    const std::optional<Offset> segment =
        action.op == StartOp::StartEmpty && action.offset ? action.offset : action.segment;
    return segment ? sentence(TR("segment %1"), {*segment}) : Text{};
}

/// The sizes, offsets and epochs that an action changes, as a list. A long list ends in "and N more".
Text changeOf(const StartAction& action)
{
    constexpr std::size_t kMaxParts = 8;
    std::vector<Text> parts;
    if (action.fromBytes && action.toBytes) {
        parts.push_back(sentence(TR("%1 → %2 bytes"), {cell::count(*action.fromBytes), cell::count(*action.toBytes)}));
    } else if (action.toBytes) {
        parts.push_back(cell::asText(arg::fileSize(*action.toBytes)));
    }
    if (action.offset && action.op != StartOp::StartEmpty) {
        parts.push_back(sentence(TR("offset %1"), {*action.offset}));
    }
    if (action.entries) {
        parts.push_back({{TR_N("%n entries"), "%n entry"}, {}, *action.entries});
    }
    for (const Offset segment : action.segments) {
        parts.push_back(sentence(TR("new segment %1"), {segment}));
    }
    for (const EpochEntry& entry : action.epochs) {
        parts.push_back(sentence(TR("epoch %1 from %2"), {arg::number(entry.epoch), entry.startOffset}));
    }

    if (parts.size() > kMaxParts + 1) {
        parts[kMaxParts] = sentence(TR("and %1 more"), {cell::count(parts.size() - kMaxParts)});
        parts.resize(kMaxParts + 1);
    }
    return cell::list(parts);
}

bool endsStartup(const StartAction& action)
{
    return action.op == StartOp::AbortStart || action.op == StartOp::DirOffline;
}

/// isEventful() goes by this too, so a partition with any action that is not Plain is eventful.
SheetTone actionTone(const StartAction& action)
{
    if (endsStartup(action) || action.op == StartOp::Truncate || action.op == StartOp::RenameToDeleted) {
        return SheetTone::Loss;
    }
    return action.op == StartOp::MarkStray || action.op == StartOp::Split ? SheetTone::Degraded : SheetTone::Plain;
}

/// Ranges of several segments that follow each other are told as one.
std::vector<LostRange> joined(const std::vector<LostRange>& ranges)
{
    std::vector<LostRange> out;
    for (const LostRange& range : ranges) {
        // A range without offsets stands for bytes that held no complete batch, and stays by itself.
        const bool follows = !out.empty() && range.from == out.back().to && range.to > range.from;
        if (follows && out.back().to > out.back().from) {
            out.back().to = range.to;
            out.back().bytes += range.bytes;
        } else {
            out.push_back(range);
        }
    }
    return out;
}

Text shutdownPhrase(const StartPrediction& prediction)
{
    return sentence(prediction.clean ? TR("clean shutdown") : TR("unclean shutdown"));
}

/// %1 is the Kafka version, %2 the kind of the last shutdown, and %3 the reason for a failure.
const char* nextStartupPattern(StartPrediction::Outcome outcome)
{
    switch (outcome) {
    case StartPrediction::Outcome::StartAborted:
        return TR("The broker will not start (Kafka %1, %2): %3");
    case StartPrediction::Outcome::DirOffline:
        return TR("The log directory will go offline (Kafka %1, %2): %3");
    case StartPrediction::Outcome::Started:
        break;
    }
    return TR("The simulated startup completes (Kafka %1, %2).");
}

/// For the startup after a failed one, with the same arguments.
const char* secondStartupPattern(StartPrediction::Outcome outcome)
{
    switch (outcome) {
    case StartPrediction::Outcome::StartAborted:
        return TR("A second attempt (%2) fails too: %3");
    case StartPrediction::Outcome::DirOffline:
        return TR("A second attempt (%2) takes the log directory offline: %3");
    case StartPrediction::Outcome::Started:
        break;
    }
    return TR("A second attempt (%2) succeeds.");
}

Text outcomeText(const char* pattern, const StartPrediction& prediction)
{
    return sentence(pattern, {arg::name(releaseText(prediction.release)), shutdownPhrase(prediction),
                              prediction.failure ? prediction.failure->reason : Text{}});
}

Text secondStartupSentence(const StartPrediction& first, const StartPrediction& second)
{
    const bool failsAlike = first.failure && second.failure && first.outcome == second.outcome &&
                            first.failure->reason == second.failure->reason;
    return failsAlike ? sentence(TR("A second attempt fails in the same way."))
                      : outcomeText(secondStartupPattern(second.outcome), second);
}

/// Counts the actions at the beginning of `actions` that rebuild the indexes of segments for the same cause.
std::size_t leadingRebuildsOf(std::span<const StartAction> actions)
{
    const auto other = std::ranges::find_if(actions, [&first = actions.front()](const StartAction& each) {
        return each.op != StartOp::RebuildIndexes || !each.segment || each.cause != first.cause;
    });
    return static_cast<std::size_t>(other - actions.begin());
}

/// Speaks only of loading, because these logs can be corrupt, and another log can still stop the broker. It counts
/// directories, because a cluster has several for each partition.
Text routineLoadingSentence(std::size_t count, bool followsOthers)
{
    constexpr Sentence kAll{
        TR_N("Loading discards no records in %n partition directories. Pass one to see its actions."),
        "Loading discards no records in %n partition directory. Pass it to see its actions."};
    constexpr Sentence kOthers{
        TR_N("Loading discards no records in %n other partition directories. Pass one to see its actions."),
        "Loading discards no records in %n other partition directory. Pass it to see its actions."};
    return cell::counted(followsOthers ? kOthers : kAll, count);
}

} // namespace

ActionText actionText(const StartAction& action)
{
    return {sentence(actionNameOf(action)), subjectOf(action), changeOf(action)};
}

SheetTable actionTable(std::span<const StartAction> actions)
{
    SheetTable table{
        "actions", TR("Actions in order"), {TR("Broker action"), TR("File or segment"), TR("Change"), TR("Reason")}};
    while (!actions.empty()) {
        const StartAction& action = actions.front();
        const ActionText text = actionText(action);
        table.rows.push_back(
            {.cells = {text.name, text.subject, text.change, action.reason}, .tone = actionTone(action)});

        // Log recovery can rebuild the indexes of hundreds of segments, whose rows would bury the other actions.
        constexpr std::size_t kMostListedRebuilds = 5;
        const std::size_t rebuilds = leadingRebuildsOf(actions);
        if (rebuilds <= kMostListedRebuilds) {
            actions = actions.subspan(1);
            continue;
        }
        const Text rest = sentence(TR("%1 more segments, up to segment %2"),
                                   {cell::count(rebuilds - 1), *actions[rebuilds - 1].segment});
        table.rows.push_back({.cells = {text.name, rest, Text{}, Text{}}});
        actions = actions.subspan(rebuilds);
    }
    return table;
}

Sheet startupAnswer(const StartPrediction& prediction)
{
    std::vector<StartAction> actions = prediction.rootActions;
    std::erase_if(actions, [&](const StartAction& action) { // the answer gives that reason
        return endsStartup(action) && prediction.failure && action.reason == prediction.failure->reason;
    });
    Sheet sheet{.answer = {outcomeText(nextStartupPattern(prediction.outcome), prediction)},
                .tone = prediction.failure ? SheetTone::Loss : SheetTone::Info,
                .tables = {actionTable(actions)}};
    // `next` is the startup after a failed one, which finds the files as the first attempt has left them.
    if (prediction.next != nullptr) {
        sheet.explanation = {secondStartupSentence(prediction, *prediction.next)};
    }
    return sheet;
}

Text loadableSentence(const StartPrediction& prediction)
{
    return outcomeText(TR("This log will load (Kafka %1, %2)."), prediction);
}

Sheet startupAnswer(const PartitionStart& partition)
{
    Sheet sheet{.tone = SheetTone::Degraded};
    sheet.tables.push_back(actionTable(partition.actions)); // a list in braces would copy its rows
    if (partition.failure) {
        sheet.answer = {sentence(TR("Not loaded: %1"), {partition.failure->reason})};
        sheet.tone = SheetTone::Loss;
    }

    for (const LostRange& lost : joined(partition.lost)) {
        const TextArg bytes = arg::fileSize(lost.bytes);
        sheet.answer.push_back(lost.to > lost.from
                                   ? sentence(TR("Lost: offsets %1 to %2, %3."), {lost.from, lost.to + -1, bytes})
                                   : sentence(TR("Truncated: %1 that held no complete batch."), {bytes}));
        sheet.tone = lost.to > lost.from ? SheetTone::Loss : sheet.tone;
    }

    if (partition.actions.empty()) {
        sheet.explanation = {sentence(TR("No file is changed."))};
    }
    // A partition that could not be loaded has no result.
    if (const std::optional<PartitionStart::Result>& result = partition.result) {
        sheet.explanation.push_back(cell::counted(
            {TR_N("After loading: log start offset %1, log end offset %2, recovery point %3, %n segments."),
             "After loading: log start offset %1, log end offset %2, recovery point %3, %n segment."},
            result->segments.size(),
            {cell::offset(result->logStart), cell::offset(result->logEnd), cell::offset(result->recoveryPoint)}));
    }
    if (const Recovered recovered = recoveredBy(partition); recovered.segments > 0) {
        sheet.explanation.push_back(cell::counted(
            {TR_N("The broker reads %1 to rebuild the indexes of %n segments before it serves the partition."),
             "The broker reads %1 to rebuild the indexes of %n segment before it serves the partition."},
            recovered.segments, {arg::fileSize(recovered.bytes)}));
    }
    return sheet;
}

Sheet routineStartupAnswer(std::span<const PartitionStart* const> partitions, EarlierStartupText earlier)
{
    // The metadata log is counted apart, because a broker recovers it even after a clean shutdown.
    Recovered all;
    Recovered metadata;
    for (const PartitionStart* const partition : partitions) {
        const Recovered recovered = recoveredBy(*partition);
        Recovered& sum = partition->dir.ends_with(kClusterMetadataDir) ? metadata : all;
        sum.segments += recovered.segments;
        sum.bytes += recovered.bytes;
    }

    Sheet sheet{.explanation = {routineLoadingSentence(partitions.size(), earlier.listsPartitions)}};
    if (all.segments > 0) {
        sheet.explanation.push_back(
            cell::counted({TR_N("Startup reads %1 there to rebuild the indexes of %n segments."),
                           "Startup reads %1 there to rebuild the indexes of %n segment."},
                          all.segments, {arg::fileSize(all.bytes)}));
    }
    if (metadata.segments > 0) {
        sheet.explanation.push_back(
            sentence(TR("As always, startup reads %1 to recover the metadata log."), {arg::fileSize(metadata.bytes)}));
    }
    sheet.explanation.push_back(
        sentence(earlier.advisesCheck
                     ? TR("Startup does not detect corruption in the files that log recovery skips.")
                     : TR("Startup does not detect corruption in the files that log recovery skips. Run seglens "
                          "check to find it.")));
    return sheet;
}

bool isEventful(const PartitionStart& partition)
{
    return partition.failure || !partition.lost.empty() ||
           std::ranges::any_of(partition.actions,
                               [](const StartAction& each) { return actionTone(each) != SheetTone::Plain; });
}

} // namespace core
