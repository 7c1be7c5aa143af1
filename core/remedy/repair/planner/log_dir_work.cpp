// Nothing here writes to disk. The overlay is an in-memory layer over the log dir, and a RepairStage holds it together
// with what a repair may consult. add() merges each repair's outcome into `made_` and files its omissions by partition
// dir. plan() turns `made_` into the steps of a plan, and puts the omissions in front of the plan's own.
//
// The case (`subject`) is everything that the user gave: log dirs, their brokers and settings. A peer is another node
// of the same cluster in it. Root files are those directly in the log dir, such as the checkpoints.

#include "core/remedy/repair/planner/log_dir_work.h"

#include <algorithm>
#include <set>

#include "core/base/kafka_names.h"
#include "core/case/case.h"
#include "core/diagnosis/offsets/journaled_gaps.h"
#include "core/diagnosis/replicas/replica_findings.h"
#include "core/format/file_name.h"
#include "core/remedy/repair/plan_changes.h"
#include "core/remedy/repair/planner/loss_evidence.h"

namespace core {

namespace {

/// Returns what a repair may consult beyond its own log dir: the broker's other log dirs, and those of its peers.
/// Unless the topics' settings are known, a repair must tell from the files whether a topic uses tiered storage.
Surroundings surroundingsOfLogDir(const Case& subject, std::size_t logDir)
{
    const Broker& broker = subject.brokerOf(logDir);
    std::vector<std::size_t> otherLogDirs = broker.logDirs;
    std::erase(otherLogDirs, logDir);
    otherLogDirs.insert(otherLogDirs.end(), broker.peerLogDirs.begin(), broker.peerLogDirs.end());

    // Topic settings come from the cluster metadata (`cluster`), or from the output of --describe (`settings.topics`).
    return {.logDirs = subject.directoriesOf(otherLogDirs),
            .knowsTopicSettings = broker.cluster != nullptr || broker.settings.topics != nullptr};
}

/// Omissions that agree in these values read the same.
struct OmissionIdentity {
    std::optional<Offset> segment;
    std::string file;
    std::string englishReason;

    // NOLINTNEXTLINE(modernize-use-nullptr): it mistakes the 0 of the generated comparison for a pointer
    friend auto operator<=>(const OmissionIdentity&, const OmissionIdentity&) = default;
};

} // namespace

LogDirWork::LogDirWork(const Case& subject, const std::shared_ptr<const Directory>& logDir, bool namesPartitions)
    : stage_(logDir)
    , namesPartitions_(namesPartitions)
{
    stage_.setSurroundings(surroundingsOfLogDir(subject, subject.indexOf(logDir.get())));
    made_.after = stage_.overlay();
}

// Copies of a RepairStage share their overlay. A stage that is made from the overlay gets a copy of it instead.
LogDirWork::LogDirWork(const LogDirWork& other)
    : stage_(other.made_.after)
    , namesPartitions_(other.namesPartitions_)
    , made_(other.made_)
    , omissions_(other.omissions_)
    , openGaps_(other.openGaps_)
{
    stage_.setSurroundings(other.stage_.surroundings());
    made_.after = stage_.overlay();
}

bool LogDirWork::add(const std::string& dir, RepairOutcome outcome, bool tentative)
{
    const bool changedFiles = !outcome.notes.empty();

    // A restore that changes no file finds the same files in the next round, and may list their loss again.
    if (!changedFiles) {
        std::erase_if(outcome.lost, [this](const LostRange& range) {
            return std::ranges::any_of(made_.lost, [&range](const LostRange& listed) {
                return listed.dir == range.dir && listed.from <= range.from && range.to <= listed.to;
            });
        });
    }
    const bool listsLoss = !outcome.lost.empty();

    made_.after = std::move(outcome.after);
    made_.logChanged = made_.logChanged || outcome.logChanged;
    std::ranges::move(outcome.notes, std::back_inserter(made_.notes));
    std::ranges::move(outcome.lost, std::back_inserter(made_.lost));
    std::ranges::move(outcome.transactions, std::back_inserter(made_.transactions));
    made_.watched.merge(outcome.watched);

    // A repair that has neither done nor said anything leaves the earlier reasons in force.
    if (changedFiles || !outcome.omissions.empty()) {
        dropTentativeOmissions(dir);
    }
    addOmissions(dir, std::move(outcome.omissions), tentative);

    // Most partitions of a large log dir do not change, and what the overlay has read of them would only take memory.
    if (!dir.empty() && !made_.after->isChanged(dir)) {
        made_.after->forget(dir);
    }
    return changedFiles || listsLoss;
}

void LogDirWork::dropTentativeOmissions(const std::string& dir)
{
    if (const auto earlier = omissions_.find(dir); earlier != omissions_.end()) {
        earlier->second.tentative.clear();
    }
}

void LogDirWork::addOmissions(const std::string& dir, std::vector<PlanOmission> omissions, bool tentative)
{
    for (PlanOmission& omission : omissions) {
        // The repair of a partition can also leave out a file in the root, such as a checkpoint.
        if (namesPartitions_ && !isRootFile(parseFileName(omission.file).kind)) {
            omission.file = joinPath(dir, omission.file);
        }
        Omissions& ofDir = omissions_[dir];
        std::vector<PlanOmission>& list = tentative ? ofDir.tentative : ofDir.settled;
        list.push_back(std::move(omission));
    }
}

bool LogDirWork::mayForceRecovery() const
{
    return std::ranges::any_of(made_.notes, [](const RepairNote& note) {
        return note.path == kCleanShutdownFile || note.path == kRecoveryPointFile;
    });
}

void LogDirWork::leaveOut(const std::string& dir, const Error& why)
{
    const Text reason = sentence(TR("%1."), {arg::error(why)});
    omissions_[dir].tentative = {PlanOmission{.segment = {}, .file = dir, .why = reason}};
}

void LogDirWork::omit(const std::string& dir, PlanOmission omission)
{
    omissions_[dir].settled.push_back(std::move(omission));
}

void LogDirWork::keepOpen(OpenGapsOfReplica entry)
{
    const std::string dir = entry.dir;
    openGaps_.insert_or_assign(dir, std::move(entry));
}

bool LogDirWork::hasTentativeOmissions(const std::string& dir) const
{
    const auto found = omissions_.find(dir);
    return found != omissions_.end() && !found->second.tentative.empty();
}

/// The repair of each partition repeats the omissions about root files, and the plan lists them once.
std::vector<PlanOmission> LogDirWork::distinctOmissions() const
{
    std::vector<PlanOmission> distinct;
    std::set<OmissionIdentity> seen;
    const auto appendNewOnes = [&](const std::vector<PlanOmission>& omissions) {
        for (const PlanOmission& omission : omissions) {
            const bool isNew = seen.insert({omission.segment, omission.file, english(omission.why)}).second;
            if (isNew) {
                distinct.push_back(omission);
            }
        }
    };

    for (const auto& [dir, omissions] : omissions_) {
        appendNewOnes(omissions.tentative);
        appendNewOnes(omissions.settled);
    }
    return distinct;
}

void LogDirWork::addOpenGapsTo(RepairPlan& plan) const
{
    for (const auto& [dir, entry] : openGaps_) {
        plan.openGaps.push_back(entry);

        // A later round may have accepted the loss.
        OffsetSet open;
        for (const OpenGap& gap : entry.gaps) {
            open = open | OffsetSet({{gap.from, gap.to}});
        }
        for (const LostRange& lost : made_.lost) {
            if (lost.dir == dir) {
                open = open - OffsetSet({{lost.from, lost.to}});
            }
        }
        const OffsetSet doubted = open - reportedOffsetsOf(entry.gaps);
        const OffsetSet missing = open - doubted;

        // A check of this broker alone is silent about a doubt, so the plan is the only place to learn of it.
        if (!doubted.empty()) {
            const Text why =
                sentence(TR("An old index of %1 points into the gap at %2, so records may be missing there, "
                            "unless compaction removed them. Only a check of all replicas together can tell."),
                         {arg::path(dir), offsetsPhrase(doubted)});
            plan.omissions.push_back({.segment = {}, .file = {}, .why = why});
        }
        if (!missing.empty()) {
            plan.omissions.push_back(noteOfOpenLoss(dir, missing));
        }
    }
}

Result<RepairPlan> LogDirWork::plan(const std::string& verb, const std::string& command,
                                    const RunContext& context) const
{
    Result<RepairPlan> plan = planChanges(made_, verb, command, context);
    if (!plan) {
        return plan;
    }

    const std::vector<PlanOmission> collected = distinctOmissions();
    std::vector<PlanOmission>& omissions = plan.value().omissions;
    omissions.insert(omissions.begin(), collected.begin(), collected.end());
    addOpenGapsTo(plan.value());
    return plan;
}

} // namespace core
