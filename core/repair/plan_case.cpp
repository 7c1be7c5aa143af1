#include "core/repair/plan_case.h"

#include <algorithm>

#include "core/health/assessment.h"
#include "core/health/replicas/replica_check.h"
#include "core/repair/plan_changes.h"
#include "core/repair/restore.h"
#include "core/segment/open_input.h"
#include "core/segment/scrubbed.h"

namespace core {

namespace {

/// Collects the restores of one log dir on one overlay.
class LogDirRestore {
public:
    LogDirRestore(const std::shared_ptr<const Directory>& logDir, const RepairRequest& request,
                  const RunContext& context)
        : stage_(logDir)
        , request_(request)
        , context_(context)
    {
        made_.after = stage_.overlay();
    }

    /// A refusal concerns this partition alone, and is an omission.
    Status add(RestoreRequest restore, const RepairEvents& events = {})
    {
        // A broker that is not here may have what these replicas lack, so giving that up must be asked for by name.
        const PartitionReplicas& partition = restore.surveyed.partition;
        restore.lossless =
            request_.lossless || (request_.replicas.empty() && request_.ids.empty() && !request_.acceptLoss &&
                                  partition.assignment && !partition.isComplete());
        Result<RepairOutcome> outcome = restoreReplica(stage_, restore, context_);
        if (!outcome) {
            if (outcome.error().code != Errc::Refused) {
                return outcome.error();
            }
            leaveOut(restore.surveyed.partition.name, outcome.error());
            return Done{};
        }
        if (events.restored) {
            events.restored(restore.surveyed, restore.replica);
        }
        std::ranges::move(outcome.value().notes, std::back_inserter(made_.notes));
        std::ranges::move(outcome.value().lost, std::back_inserter(made_.lost));
        std::ranges::move(outcome.value().transactions, std::back_inserter(made_.transactions));
        std::ranges::move(outcome.value().omissions, std::back_inserter(made_.omissions));
        return Done{};
    }

    void leaveOut(const std::string& dir, const Error& why)
    {
        refusal_ = refusal_.value_or(why);
        made_.omissions.push_back({{}, dir, sentence(CORE_TEXT("core", "Left unchanged: %1."), {arg::error(why)})});
    }

    const std::optional<Error>& refusal() const { return refusal_; }

    Result<RequestedPlan> plan(const std::string& command) const
    {
        Result<RepairPlan> plan = planChanges(made_, "repair", command, context_);
        return plan ? Result<RequestedPlan>({std::move(plan).value(), made_.after}) : plan.error();
    }

private:
    RepairStage stage_;
    const RepairRequest& request_;
    const RunContext& context_;
    RepairOutcome made_;
    std::optional<Error> refusal_;
};

class CasePlanner {
public:
    CasePlanner(const Case& subject, const RepairRequest& request, const RunContext& context,
                const RepairEvents& events)
        : case_(subject)
        , request_(request)
        , context_(context)
        , events_(events)
    {
    }

    Result<std::vector<RepairPlan>> run() &&
    {
        AssessOptions options = AssessOptions::atDepth(request_.depth);
        options.sorted = false;
        AssessEvents progress;
        progress.partition = [this](const PartitionChecked& one) {
            if (events_.partitionRead) {
                events_.partitionRead(one.files);
            }
            return true;
        };
        assessment_ = assess(case_, options, context_, progress);
        if (assessment_.isCancelled()) {
            return *assessment_.error;
        }
        if (assessment_.error && events_.unread) {
            events_.unread(*assessment_.error);
        }
        const bool restores = request_.ids.empty() || restoresFromReplicas(request_);
        for (std::size_t i = 0; restores && i < case_.logDirs().size(); ++i) {
            if (const Status done = restore(i); !done) {
                return done.error();
            }
        }
        if (refusal_ && std::ranges::all_of(plans_, [](const RepairPlan& plan) { return plan.steps.empty(); })) {
            return *refusal_;
        }
        const bool restored = !plans_.empty();
        for (std::size_t i = 0; !restored && i < case_.logDirs().size(); ++i) {
            if (const Status done = repairFindingsOf(i); !done) {
                return done.error();
            }
        }
        undoTogether(plans_);
        return std::move(plans_);
    }

private:
    std::string commandLine() const
    {
        std::vector<std::string> paths;
        for (const CaseInput& input : case_.inputs()) {
            std::ranges::copy(input.paths, std::back_inserter(paths));
        }
        return commandLineOf(request_, paths);
    }

    /// The segments with a problem in a file that is derived from the log.
    std::set<Offset> suspectSegments(std::size_t logDir, const PartitionDir& files) const
    {
        std::set<Offset> segments;
        for (const Finding& finding : assessment_.findings) {
            if (finding.logDir == logDir && isProblem(finding) && lastName(finding.partition()) == files.dir &&
                !files.segments.empty() &&
                finding.has(Trait::OffsetIndex | Trait::TimeIndex | Trait::TxnIndex | Trait::Snapshot |
                            Trait::LeaderEpochs)) {
                segments.insert(finding.segment.value_or(files.segments.back().base));
            }
        }
        return segments;
    }

    Status restore(std::size_t logDir)
    {
        const CaseLogDir& at = case_.logDirs()[logDir];
        std::optional<LogDirRestore> restores;
        for (const SurveyedPartition& surveyed : assessment_.replicas) {
            const std::vector<ReplicaState>& replicas = surveyed.partition.replicas;
            const std::string& dir = surveyed.partition.name;
            const auto own = std::ranges::find(replicas, logDir, &ReplicaState::place);
            const auto replica = static_cast<std::size_t>(own - replicas.begin());
            if (own == replicas.end() || at.viewOf(dir) == nullptr ||
                !needsRestoring(surveyed.partition, surveyed.comparison, replica)) {
                continue;
            }
            if (!restores) {
                restores.emplace(at.directory, request_, context_);
            }
            if (own->running) {
                restores->leaveOut(dir, makeError(Errc::Refused, CORE_TEXT("core", "the broker of %1 is running"),
                                                  {arg::path(surveyed.files[replica].shown)}));
            } else if (Status done =
                           restores->add({.surveyed = surveyed,
                                          .replica = replica,
                                          .settings = case_.brokerOf(logDir).settingsOf(surveyed.files[replica].files),
                                          .suspect = suspectSegments(logDir, surveyed.files[replica].files)},
                                         events_);
                       !done) {
                return done;
            }
        }
        if (!restores) {
            return Done{};
        }
        refusal_ = refusal_ ? refusal_ : restores->refusal();
        Result<RequestedPlan> planned = restores->plan(commandLine());
        if (!planned) {
            return planned.error();
        }
        plans_.push_back(std::move(planned.value().plan));
        return Done{};
    }

    Status repairFindingsOf(std::size_t logDir)
    {
        const CaseLogDir& at = case_.logDirs()[logDir];
        RepairRequest request = request_;
        request.lossless = request_.lossless || request_.ids.empty();
        request.start = case_.contextOf(logDir);
        request.acceptLoss = false; // that is about restores
        const bool wanted = std::ranges::any_of(assessment_.findings, [&](const Finding& finding) {
            return finding.logDir == logDir && !finding.harmless &&
                   (request_.ids.empty() ? isProblem(finding) : request_.ids.contains(finding.id));
        });
        if (!wanted || at.views.empty() || case_.brokerOf(logDir).running) {
            return Done{};
        }
        Result<RequestedPlan> planned = planRepair({at.directory, at.onlyDirs().value_or(std::vector<std::string>())},
                                                   request, context_, {.unmet = events_.unmet});
        if (!planned) {
            return planned.error();
        }
        plans_.push_back(std::move(planned.value().plan));
        return Done{};
    }

    const Case& case_;
    const RepairRequest& request_;
    const RunContext& context_;
    const RepairEvents& events_;
    Assessment assessment_;
    std::vector<RepairPlan> plans_;
    std::optional<Error> refusal_;
};

/// The partition dirs in a path of --replica. Of a single file, only its segment counts.
Result<std::vector<ReplicaFiles>> copiesAt(const std::string& path, const RunContext& context)
{
    const Result<Opened> opened = openInput(path, context);
    if (!opened || (opened.value().archive != nullptr && opened.value().archive->damage)) {
        return opened ? *opened.value().archive->damage : opened.error();
    }
    const Opened& input = opened.value();
    std::vector<ReplicaFiles> copies;
    for (const LogDirSet::Member& member : logDirsIn(input.directory)) {
        const auto root = readRoot(*member.directory);
        const Result<LogDirListing> listing = !root ? root.error()
                                              : input.what == Opened::What::LogDir
                                                  ? listLogDir(*member.directory)
                                                  : LogDirListing{{input.partitionDir}, {}};
        if (!listing) {
            return listing.error();
        }
        for (const std::string& dir : listing.value().partitionDirs) {
            Result<PartitionDir> files = glancePartition(member.directory, dir, root.value());
            if (!files) {
                return files.error();
            }
            std::erase_if(files.value().segments,
                          [&](const Segment& each) { return !input.file.empty() && each.log.name != input.file; });
            if (!files.value().segments.empty()) {
                const bool inside = input.what == Opened::What::LogDir;
                copies.push_back(
                    {std::move(files).value(), inside ? joinPath(joinPath(path, member.path), dir) : path});
            }
        }
    }
    if (copies.empty()) {
        return makeError(Errc::Io, CORE_TEXT("core", "%1 contains no segment"), {arg::path(path)});
    }
    return copies;
}

/// The first of `files` is the replica to restore.
Result<SurveyedPartition> surveyCopies(std::vector<ReplicaFiles> files, bool absent, const Broker& broker,
                                       const RepairRequest& request, const RunContext& context)
{
    const Settings settings = broker.settingsOf(files.front().files);
    const SurveyOptions options = surveyOptionsFor(files, settings);
    if (options.compacted) { // of equal donors the first is taken, and a missing segment leaves no hole there
        std::ranges::stable_sort(files.begin() + 1, files.end(), std::greater(),
                                 [](const ReplicaFiles& each) { return each.files.logBytes(); });
    }
    SurveyedPartition surveyed{{files.front().files.dir}};
    for (ReplicaFiles& each : files) {
        const bool isAbsent = absent && &each == files.data();
        std::optional<ReplicaState> state =
            isAbsent ? ReplicaState{.absent = true} : surveyReplica(each, options, context);
        if (!state) {
            return context.stopRequested()
                       ? Error{Errc::Cancelled, "stopped"}
                       : makeError(Errc::Refused,
                                   CORE_TEXT("core", "%1 cannot be compared; seglens check says what is wrong with it"),
                                   {arg::path(each.shown)});
        }
        state->node.reset(); // whoever names a copy wants all that it has, whether this replica can be elected or not
        surveyed.partition.replicas.push_back(std::move(*state));
    }
    // The topic ID that counts is that of the replica to restore. No copies prove that every replica was read.
    const std::optional<Assignment> known =
        broker.cluster ? assignmentOf(*broker.cluster, surveyed.partition.name, settings) : std::nullopt;
    const std::string& ownId = surveyed.partition.replicas.front().topicId;
    surveyed.partition.assignment = Assignment{.state = {.replicas = {-1}, .isr = {}, .directories = {}},
                                               .topicId = ownId.empty() && known ? known->topicId : ownId};
    surveyed.partition.noOtherCopies = request.acceptLoss;
    const std::vector<ReplicaState>& states = surveyed.partition.replicas;
    const auto first = std::ranges::min_element(states.begin() + 1, states.end(), {}, &ReplicaState::start);
    const bool hasEpochs = first != states.end() && !first->epochs.empty();
    // As leader, it would make the other replicas delete what they have before its start.
    if (files.front().runs.empty() && hasEpochs && first->epochs.front().startOffset < first->start &&
        !surveyed.partition.noOtherCopies) {
        return makeError(Errc::Refused,
                         CORE_TEXT("core", "an empty replica needs a copy of the whole partition, and this one lacks "
                                           "the offsets before %1. If no replica has them, add "
                                           "--accept-loss"),
                         {arg::offset(first->start.value)});
    }
    // Retention also removes the leader epochs of what it deletes. So this copy starts where its partition does.
    const bool expired = hasEpochs && states.front().end < first->start &&
                         first->epochs.front().startOffset >= first->start &&
                         files[static_cast<std::size_t>(first - states.begin())].files.leaderEpochs;
    surveyed.partition.partialCopies = !expired;
    surveyed.files = std::move(files);
    surveyed.comparison = compareReplicas(surveyed.partition);
    return surveyed;
}

/// A log dir that was just formatted has no checkpoints that list its partitions, and perhaps no metadata either.
bool mayBelongInNewLogDir(const std::string& dir, const RootState& root, const Broker& broker)
{
    const std::optional<PartitionDirName> name = parsePartitionDirName(dir);
    if (!root.highWatermarks.entries.empty() || !name || name->state != PartitionDirState::Live) {
        return false;
    }
    if (broker.cluster == nullptr || broker.cluster->topics.empty()) {
        return true;
    }
    const std::optional<Assignment> assignment = assignmentOf(*broker.cluster, dir, broker.settings);
    return assignment && assignment->state.hasReplica(broker.nodeId.value_or(-1));
}

Error nothingToRestore(const SurveyedPartition& surveyed)
{
    const std::vector<ReplicaNeeds>& needs = surveyed.comparison.needs;
    const std::vector<ReplicaState>& replicas = surveyed.partition.replicas;
    const TextArg copy = arg::path(surveyed.files.back().shown);
    if (needs.empty() || needs.back().otherTopic) {
        return makeError(Errc::Refused, CORE_TEXT("core", "%1 has another topic ID"), {copy});
    }
    if (const std::optional<Offset> conflict = firstEpochConflict(replicas.front(), replicas.back())) {
        return makeError(Errc::Refused,
                         CORE_TEXT("core", "%1 has another leader epoch from offset %2 on, so its records "
                                           "there are not the missing ones"),
                         {copy, arg::offset(conflict->value)});
    }
    if (needs.front().lost.empty()) {
        return makeError(Errc::Refused, CORE_TEXT("core", "%1 has nothing that is missing here"), {copy});
    }
    const OffsetSpan lost = needs.front().lost.front();
    return makeError(Errc::Refused,
                     CORE_TEXT("core", "%1 does not have offsets %2 to %3 intact either. If no other replica has them, "
                                       "seglens salvage keeps the rest"),
                     {copy, arg::offset(lost.from.value), arg::offset(lost.to.value - 1)});
}

} // namespace

Result<std::vector<RepairPlan>> planCaseRepair(const Case& subject, const RepairRequest& request,
                                               const RunContext& context, const RepairEvents& events)
{
    return CasePlanner(subject, request, context, events).run();
}

bool restoresFromReplicas(const RepairRequest& request)
{
    return std::ranges::any_of(request.ids,
                               [](const std::string& id) { return FindingSet{Trait::Replicas}.contains(id); });
}

Result<RequestedPlan> planRestore(const RepairTarget& target, const RepairRequest& request, const RunContext& context)
{
    const RunContext quiet = context.withoutProgress();
    const Case subject = caseOf(target.logDir, request.start, context);
    const Broker& broker = subject.brokerOf(0);
    const auto root = readRoot(*target.logDir);
    const Result<LogDirListing> listing = root ? listLogDir(*target.logDir) : root.error();
    if (!listing) {
        return listing.error();
    }
    const std::vector<std::string>& present = target.dirs.empty() ? listing.value().partitionDirs : target.dirs;
    std::map<std::string, std::vector<ReplicaFiles>> copies;
    if (request.replicas.empty()) {
        if (target.dirs.size() != 1) {
            return makeError(Errc::Refused,
                             CORE_TEXT("core", "without --replica, --accept-loss takes one partition directory"));
        }
        copies[target.dirs.front()]; // only to give up what it lacks
    }
    for (const std::string& path : request.replicas) {
        Result<std::vector<ReplicaFiles>> found = copiesAt(path, quiet);
        if (!found) {
            return found.error();
        }
        for (ReplicaFiles& copy : found.value()) { // the copy of a single partition may have any name
            const bool single = target.dirs.size() == 1 && found.value().size() == 1;
            copies[single ? target.dirs.front() : copy.files.dir].push_back(std::move(copy));
        }
    }
    auto expected = absentReplicas(subject, broker, broker.cluster.get()).logDirs;
    if (broker.kraft && copies.size() == 1) { // among other partitions, it may belong in a metadata.log.dir
        expected.emplace(kClusterMetadataDir, 0);
        if (const std::string& dir = copies.begin()->first; mayBelongInNewLogDir(dir, *root.value(), broker)) {
            expected.emplace(dir, 0);
        }
    }
    LogDirRestore restores(target.logDir, request, context);
    std::optional<Error> nothing;
    for (auto& [dir, files] : copies) {
        const bool absent = std::ranges::count(present, dir) == 0;
        if (absent && (!target.dirs.empty() || !expected.contains(dir) || expected.at(dir) != 0)) {
            continue;
        }
        Result<PartitionDir> own = absent ? absentPartition(target.logDir, dir, root.value())
                                          : glancePartition(target.logDir, dir, root.value());
        if (!own) {
            return own.error();
        }
        for (const ReplicaFiles& copy : files) {
            if (bringsFiller(copy.files, own.value())) {
                return scrubbedSource(copy.shown);
            }
        }
        files.insert(files.begin(), {std::move(own).value(), target.logDir->displayPath(dir)});
        const Result<SurveyedPartition> surveyed = surveyCopies(std::move(files), absent, broker, request, quiet);
        if (!surveyed) {
            return surveyed.error();
        }
        const SurveyedPartition& one = surveyed.value();
        if (one.comparison.needs.empty() || !needsRestoring(one.partition, one.comparison, 0)) {
            nothing = nothing.value_or(nothingToRestore(one));
        } else if (Status done = restores.add({one, 0, broker.settingsOf(one.files.front().files)}); !done) {
            return done.error();
        }
    }
    const std::string path = target.logDir->displayPath(target.dirs.size() == 1 ? target.dirs.front() : "");
    Result<RequestedPlan> planned = restores.plan(commandLineOf(request, path));
    if (!planned || !planned.value().plan.steps.empty()) {
        return planned;
    }
    return restores.refusal().value_or(nothing.value_or(
        makeError(Errc::Refused, CORE_TEXT("core", "none of these replicas belongs to %1"), {arg::path(path)})));
}

} // namespace core
