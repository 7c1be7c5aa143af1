#include "app/cli/listings/listed_targets.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/base/escape.h"
#include "core/case/server_log/quote_text.h"

namespace app {

namespace {

/// Logs of up to this size are read in about the time that it takes to start the program and print a page.
constexpr std::uint64_t kAlwaysComparedBytes = std::uint64_t{256} << 20;

std::string shownNameOf(const Target& target)
{
    return target.heading().empty() ? core::escapeName(target.partition.dir) : target.heading();
}

/// With one path, only a folder of several log dirs can have a partition twice.
bool mayHaveOtherReplica(const Target& target)
{
    return !target.path.empty() || target.dir.find('/') != std::string::npos;
}

/// A -delete, -stray or -future directory would add records that the topic does not have, or has already. But whoever
/// names it wants them, `find` and `stats` tell it apart, and an export with --include-deleted must keep everything.
bool isBesideTheTopic(const Target& target, const Arguments& arguments)
{
    const bool isMarked = target.partition.name && target.partition.name->state != core::PartitionDirState::Live;
    return isMarked && !target.dir.empty() && arguments.command == "records" && !arguments.includeDeleted;
}

core::ReplicaIdentity identityOf(const Target& target)
{
    const std::optional<core::PartitionDirName>& name = target.partition.name;
    if (!name || !target.file.empty()) {
        return {};
    }
    const std::optional<core::MetaProperties>& meta = target.partition.root->meta;
    const std::string* const clusterId = meta ? meta->find("cluster.id") : nullptr;
    return {fmt::format("{}-{}.{}", name->topic, name->partition, name->uid), clusterId != nullptr ? *clusterId : ""};
}

std::vector<core::OfferedReplica> offerOf(const std::vector<Target>& replicas)
{
    std::vector<core::OfferedReplica> offered;
    offered.reserve(replicas.size());
    for (const Target& replica : replicas) {
        offered.push_back({.name = shownNameOf(replica), .files = &replica.partition});
    }
    return offered;
}

} // namespace

ListedTargets::ListedTargets(Session& session, LazyCase& subject)
    : session_(session)
    , case_(subject)
    , selection_(session.arguments())
{
}

void ListedTargets::forEach(const std::function<bool(const Target&)>& action)
{
    // The rows of a single log dir begin before its other partitions are opened.
    std::vector<Target> waiting;
    std::vector<Target> marked;
    bool hasOthers = false;
    forEachTarget(session_, true, [&](const Target& target) {
        if (!selection_.takes(target)) {
            return true;
        }
        if (isBesideTheTopic(target, session_.arguments())) {
            marked.push_back(target);
            return true;
        }

        hasOthers = true;
        if (!mayHaveOtherReplica(target)) {
            return action(target);
        }
        waiting.push_back(target);
        return true;
    });

    if (!hasOthers) {
        waiting = std::move(marked);
    } else if (!marked.empty()) {
        notes_.push_back(core::sentence(TR("-delete, -future and -stray directories such as %1 are left "
                                           "out. To read one, pass only its path."),
                                        {core::arg::name(marked.front().heading())}));
    }
    for (const Target& target : oneReplicaOfEach(std::move(waiting))) {
        if (session_.mustEnd() || !action(target)) {
            return;
        }
    }
}

std::vector<Target> ListedTargets::oneReplicaOfEach(std::vector<Target> targets)
{
    const core::ChoiceDepth depth = depthFor(targets);
    std::vector<core::ReplicaIdentity> identities;
    std::ranges::transform(targets, std::back_inserter(identities), identityOf);

    std::vector<Target> chosen;
    bool hasNamedExample = false;
    for (const std::vector<std::size_t>& numbers : core::groupByPartition(identities)) {
        if (numbers.size() == 1) {
            chosen.push_back(std::move(targets[numbers.front()]));
            continue;
        }
        std::vector<Target> replicas;
        replicas.reserve(numbers.size());
        for (const std::size_t number : numbers) {
            replicas.push_back(std::move(targets[number]));
        }

        const core::ReplicaChoice choice =
            core::chooseReplica(offerOf(replicas), depth, caseSource(), session_.context());
        chosen.push_back(replicas[choice.chosen]);
        const std::string name = shownNameOf(chosen.back());
        if (!std::exchange(hasNamedExample, true)) {
            notes_.push_back(core::sentence(TR("Of several replicas, only one is read, such as %1. To "
                                               "read another one, pass only its path."),
                                            {core::arg::name(name)}));
        }
        std::ranges::copy(choice.notes, std::back_inserter(notes_));
        if (depth == core::ChoiceDepth::SegmentEnds) {
            quickChoices_.emplace(name, QuickChoice{std::move(replicas), choice});
        }
    }
    return chosen;
}

void ListedTargets::noteIntactReplicas(const Target& target)
{
    const auto quick = quickChoices_.extract(shownNameOf(target));
    if (!quick) {
        return;
    }
    const auto& [replicas, choice] = quick.mapped();
    std::erase_if(notes_, [&old = choice.notes](const core::Text& note) { return std::ranges::count(old, note) > 0; });
    std::ranges::copy(core::notesOnOtherReplicas(offerOf(replicas), choice.chosen, caseSource(), session_.context()),
                      std::back_inserter(notes_));
}

core::ChoiceDepth ListedTargets::depthFor(const std::vector<Target>& targets) const
{
    const Arguments& given = session_.arguments();
    const bool stopsEarly = given.limit || given.command == "find";
    const bool readsOnlyPart =
        stopsEarly || given.last || given.from || given.to || given.offset || given.since || !given.timestamp.empty();

    std::uint64_t bytes = 0;
    for (const Target& target : targets) {
        bytes += target.logBytes();
    }
    return readsOnlyPart && bytes > kAlwaysComparedBytes ? core::ChoiceDepth::SegmentEnds : core::ChoiceDepth::Batches;
}

core::CaseSource ListedTargets::caseSource() const
{
    return [this] { return &case_.get(); };
}

bool ListedTargets::hidesDeleted(const Target& target) const
{
    // Who names a file that is no part of the log, such as a .log.deleted, knows that consumers do not get its records.
    return !session_.arguments().includeDeleted && target.isPartOfLog();
}

core::MissingOffsets ListedTargets::missingOffsetsOf(const Target& target) const
{
    return {target.partition, caseSource(), session_.context()};
}

void ListedTargets::noteLeftOut(const Target& target, core::OffsetSpan span, core::MissingOffsets& missing)
{
    if (!target.file.empty()) {
        const core::Segment& segment = target.segments.front();
        span = {std::max(span.from, segment.base), std::min(span.to, segment.nextBase.value_or(span.to))};
    }
    if (hidesDeleted(target)) {
        deleted_.add(shownNameOf(target), target.partition, span);
    }

    const core::Text lacks =
        target.file.empty() ? core::missingOffsetsNote(shownNameOf(target), missing.in(span)) : core::Text();
    if (!lacks.empty()) {
        notes_.push_back(core::sentencesAsOneText({lacks, core::sentence(TR("Run seglens check for details."))}));
    }
}

void ListedTargets::noteLeftOut(const Target& target, core::OffsetSpan span, const core::ListedPartition& listed,
                                bool endsAtRecord)
{
    core::MissingOffsets missing = missingOffsetsOf(target);
    if (endsAtRecord) {
        missing.stopAt(span.to + -1);
    }
    if (target.file.empty()) {
        missing.lookInside(listed.segmentsWithGap());
    }
    noteLeftOut(target, span, missing);
    if (listed.hasMetCorruptData()) {
        noteIntactReplicas(target);
    }
}

std::vector<core::Text> ListedTargets::notes() const
{
    std::vector<core::Text> all = notes_;
    if (const core::Text leftOut = deleted_.leftOutNote(); !leftOut.empty()) {
        const bool isAsConsumer = session_.arguments().readCommitted || session_.arguments().latestPerKey;
        const core::Text hint = core::sentence(TR("To include them, add --include-deleted."));
        all.push_back(isAsConsumer ? leftOut : core::sentencesAsOneText({leftOut, hint}));
    }
    if (core::Text doubt = deleted_.doubtNote(); !doubt.empty()) {
        all.push_back(std::move(doubt));
    }
    return all;
}

core::OffsetSpan spanOf(const core::OffsetRange& range)
{
    const std::int64_t last = std::min(range.to.value_or(INT64_MAX), INT64_MAX - 1);
    return {core::Offset{std::max<std::int64_t>(range.from.value_or(0), 0)}, core::Offset{last + 1}};
}

} // namespace app
