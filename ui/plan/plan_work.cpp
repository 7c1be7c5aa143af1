#include "ui/plan/plan_work.h"

#include <algorithm>
#include <map>

#include "core/change/change_store.h"
#include "core/change/plan_after.h"
#include "core/change/planned_content.h"
#include "core/change/preflight.h"
#include "core/change/write_copy.h"
#include "core/diagnosis/check_case/case_progress.h"
#include "core/format/file_name.h"
#include "core/io/copy_tree.h"
#include "core/io/disk_file.h"
#include "core/io/path.h"
#include "core/io/system.h"
#include "core/remedy/repair/planner/plan_repair.h"
#include "core/report/command_output/change_rows.h"
#include "core/report/plan/remember_in_plans.h"
#include "core/report/plan/summarize_plans.h"
#include "core/storage/damage/header_patch.h"
#include "ui/document/change_work.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/plan/plan_case_work.h"

namespace ui {

namespace {

constexpr int kMostNames = 1000;

/// A free name beside the log dir, for a copy of the partition dir.
std::string freeOutput(const std::string& root, const std::string& dir)
{
    const std::string wanted = core::joinPath(core::parentPath(root), dir + ".salvaged");
    std::string name = wanted;
    for (int i = 2; i < kMostNames && core::stampOf(name).exists; ++i) {
        name = wanted + "-" + std::to_string(i);
    }
    return name;
}

} // namespace

PlanSource planSourceOf(const Document& document, std::string backupRoot)
{
    PlanSource source;
    source.partition = document.sharedPartition();
    source.directory = document.glance().opened.directory;
    if (source.partition != nullptr) {
        source.dirs = {source.partition->dir};
    }
    source.subject = document.subject();
    source.found = document.isOutdated() ? nullptr : Checks::of(document).assessment();
    source.backupRoot = std::move(backupRoot);
    return source;
}

Preflight checkPlan(const PlannedRepair& planned, const std::string& backupRoot)
{
    Preflight checks;
    for (const core::RepairPlan& plan : planned.plans()) {
        std::ranges::move(planned.output.empty() ? core::preflight(plan, backupRoot)
                                                 : core::preflightCopy(plan, plan.partitionPath, planned.output),
                          std::back_inserter(checks.lines));
        checks.filesChanged = checks.filesChanged || !core::checkFiles(plan).ok;
    }
    if (planned.parts != nullptr) { // there is no room for the lines of every broker
        constexpr std::size_t kMostObjections = 4;
        std::erase_if(checks.lines, [](const core::PreflightLine& line) { return line.ok && !line.unverified; });
        checks.lines.resize(std::clamp<std::size_t>(checks.lines.size(), 1, kMostObjections),
                            {true, core::sentence(TR("No broker holds .lock in the affected directories, the files "
                                                     "match the plan, and there is space for the backup"))});
    }
    return checks;
}

core::Result<core::PlanOutcome> planOutcome(const PlanSource& source, std::span<const core::RepairPlan> plans,
                                            const core::RunContext& context)
{
    if (source.ofCase) {
        return core::planOutcome(plans, replicasToRepair(source), {}, context);
    }
    return core::planOutcome(plans.front(), *source.subject, source.dirs, {}, context);
}

namespace {

core::Result<PlannedRepair> makeDirectoryPlan(const PlanSource& source, core::RepairRequest request,
                                              core::PlanNotes& notes, const core::RunContext& context)
{
    const core::Case& subject = *source.subject;
    request.start = subject.contextOf(subject.indexOf());
    if (request.downgrade && source.partition != nullptr) {
        return core::makeError(core::Errc::Refused, TR("a downgrade applies to a whole log directory"));
    }
    RETURN_IF_ERROR(request.downgrade ? core::checkDowngrade(request.start) : core::Done{});
    core::RepairTarget target{source.directory, source.dirs};
    target.namesFromRoot = source.partition == nullptr;
    const auto isAbsent = [&source](const std::string& dir) {
        const auto entry = source.directory->find(dir);
        return entry && !entry.value();
    };
    if (std::ranges::any_of(source.dirs, isAbsent)) { // it has no path that a command could take
        request.partitions = {source.dirs.begin(), source.dirs.end()};
        target.dirs.clear();
    }
    // In a set of log dirs, the findings of a whole one have other names than a plan for it expects.
    // Giving up a gap takes the accounts too, so that plan checks for itself.
    const bool fits = source.partition != nullptr || subject.logDirs().front().path.empty();
    if (source.found != nullptr && fits && !request.acceptLoss) {
        target.findings = source.found->findings;
        notes.take(*source.found, {source.dirs.begin(), source.dirs.end()});
        if (source.partition != nullptr) { // the other verbs change healthy logs too
            notes.accounts = source.found->accounts;
        }
    }
    if (source.partition != nullptr && request.isCopy() && request.output.empty()) {
        request.output = freeOutput(source.directory->diskPath().value_or(""), source.partition->dir);
    }
    core::RepairEvents events;
    notes.listenTo(events, request, context);
    ASSIGN_OR_RETURN(core::RequestedPlan made, core::planRepair(subject, std::move(target), request, context, events));
    core::RepairPlan& plan = made.plan;
    PlannedRepair planned;
    planned.output = request.isCopy() ? request.output : "";
    planned.plan = std::make_shared<const core::RepairPlan>(std::move(plan));
    return planned;
}

/// Adds what the journals need: the fingerprints of the bytes as they are shown, the former logs for the report,
/// and the affected records.
void prepareForJournals(PlannedRepair& planned, const core::Case& subject, const core::PlanNotes& notes,
                        const core::RunContext& context)
{
    std::vector<core::RepairPlan> plans(planned.plans().begin(), planned.plans().end());
    for (core::RepairPlan& plan : plans) {
        core::recordContents(plan, context);
        if (planned.outcome) {
            plan.formerLogs = planned.summary->formerLogsOf(plan);
        }
    }
    core::rememberInPlans(plans, planned.summary->affected, subject, notes, context);
    if (planned.parts != nullptr) {
        planned.parts = std::make_shared<const std::vector<core::RepairPlan>>(std::move(plans));
    } else {
        planned.plan = std::make_shared<const core::RepairPlan>(std::move(plans.front()));
    }
}

/// A folder that is no broker of the replica's cluster is not compared with it, and only gives batches on request.
std::vector<std::string> unusedCopies(const core::Case& subject, const core::PlanSummary& summary,
                                      const core::RepairRequest& request)
{
    constexpr std::size_t kMostOffered = 3;
    std::vector<std::string> paths;
    for (const core::PlanSummary::Replica& replica : summary.replicas) {
        const core::Broker& broker = subject.brokerOf(replica.before.logDir);
        for (std::size_t i = 0; i < subject.logDirs().size() && paths.size() < kMostOffered; ++i) {
            const core::Directory& other = *subject.logDirs()[i].directory;
            if (std::ranges::count(broker.logDirs, i) + std::ranges::count(broker.peerLogDirs, i) > 0 ||
                !other.diskPath()) {
                continue;
            }
            const std::string path = core::joinPath(*other.diskPath(), replica.former.dir);
            const bool isKnown = std::ranges::count(paths, path) + std::ranges::count(request.replicas, path) > 0;
            if (!isKnown && core::stampOf(path).exists) {
                paths.push_back(path);
            }
        }
    }
    return paths;
}

/// Nothing unless the step changes exactly one offset, and no other line.
std::optional<CheckpointChange> checkpointChangeOf(const core::RepairPlan& plan, const core::PlanStep& step)
{
    const core::Result<core::FileContent> file = core::openDiskFile(plan.pathOf(step));
    if (!file) {
        return std::nullopt;
    }
    const core::OffsetCheckpoint before = core::readOffsetCheckpoint(file.value().bytes());
    const core::OffsetCheckpoint after = core::readOffsetCheckpoint(step.content.bytes());
    if (before.fault || before.entries.size() != after.entries.size()) {
        return std::nullopt;
    }

    std::optional<CheckpointChange> change;
    for (const core::PartitionOffset& entry : after.entries) {
        const std::optional<core::Offset> former = before.find(entry.topic, entry.partition);
        if (former == entry.offset) {
            continue;
        }
        if (!former || change) {
            return std::nullopt;
        }
        change = {*former, entry.offset};
    }
    return change;
}

CheckpointChanges checkpointChangesOf(const PlannedRepair& planned)
{
    CheckpointChanges changes;
    auto shown = planned.plan->steps.begin(); // has the steps of all plans in their order, with longer paths
    for (const core::RepairPlan& plan : planned.plans()) {
        for (const core::PlanStep& step : plan.steps) {
            const bool isCheckpoint = step.kind == core::StepKind::Write && step.file.ends_with("offset-checkpoint");
            if (const auto change = isCheckpoint ? checkpointChangeOf(plan, step) : std::nullopt) {
                changes[shown->path()] = *change;
            }
            ++shown;
        }
    }
    return changes;
}

/// Only lists the directories. Where that fails, the strip has no segments.
std::vector<ReplicaSegments> segmentsAroundPlan(const PlannedRepair& planned, const core::Case& subject)
{
    std::map<std::size_t, std::shared_ptr<const core::Directory>> logDirsAfter;
    const auto logDirAfter = [&](std::size_t logDir) {
        const std::shared_ptr<const core::Directory>& before = subject.logDirs()[logDir].directory;
        const auto [known, isNew] = logDirsAfter.try_emplace(logDir, before);
        const auto plans = planned.plans();
        const auto plan = std::ranges::find(plans, before->diskPath().value_or(""), &core::RepairPlan::rootPath);
        if (isNew && plan != plans.end()) {
            const auto overlay = core::directoryAfter(*plan, before);
            known->second = overlay ? overlay.value() : nullptr;
        }
        return known->second;
    };

    const auto noRoot = std::make_shared<const core::RootState>();
    const std::span replicas = planned.summary->replicas;
    std::vector<ReplicaSegments> all;
    for (const core::PlanSummary::Replica& replica : replicas.first(std::min(replicas.size(), kMostPlanPlaces))) {
        ReplicaSegments& segments = all.emplace_back();
        const std::size_t logDir = replica.before.logDir;
        if (auto before = core::glancePartition(subject.logDirs()[logDir].directory, replica.partition(), noRoot)) {
            segments.before = std::move(before.value().segments);
        }
        const std::shared_ptr<const core::Directory> changed = logDirAfter(logDir);
        if (changed == nullptr) {
            continue;
        }
        if (auto after = core::glancePartition(changed, replica.partitionAfter, noRoot)) {
            segments.logEndAfter = core::glanceLogEnd(after.value());
            segments.after = std::move(after.value().segments);
        }
    }
    return all;
}

core::Result<PlannedRepair> planAndSummarize(const PlanSource& source, const core::RepairRequest& request,
                                             const core::RunContext& context)
{
    core::PlanNotes notes;
    core::Result<PlannedRepair> made =
        (source.ofCase ? makeCasePlan : makeDirectoryPlan)(source, request, notes, context);
    if (!made) {
        // Another replica, or the last stage, may still make a plan possible.
        notes.copies.clear();
        auto summary =
            std::make_shared<const core::PlanSummary>(core::summarize({}, *source.subject, notes, nullptr, context));
        const bool hasChoices = !summary->replicas.empty() || !request.replicas.empty() || request.acceptLoss;
        if (!isStaged(request) || !hasChoices || context.stopRequested()) {
            return made;
        }
        return PlannedRepair{.plan = std::make_shared<const core::RepairPlan>(),
                             .summary = summary,
                             .balance = std::make_shared<const core::PlanBalance>(
                                 core::balanceOf(*summary, {}, notes, !request.replicas.empty())),
                             .refusal = made.error(),
                             .offered = unusedCopies(*source.subject, *summary, request)};
    }
    PlannedRepair& planned = made.value();
    if (core::changesRecords(planned.plans())) {
        if (core::Result<core::PlanOutcome> outcome = planOutcome(source, planned.plans(), context)) {
            planned.outcome = std::move(outcome).value();
        } else if (context.stopRequested()) {
            return outcome.error();
        }
    }
    planned.summary = std::make_shared<const core::PlanSummary>(core::summarize(
        planned.plans(), *source.subject, notes, planned.outcome ? &*planned.outcome : nullptr, context));
    planned.balance = std::make_shared<const core::PlanBalance>(
        core::balanceOf(*planned.summary, planned.plans(), notes, !request.replicas.empty()));
    if (!planned.output.empty()) { // a copy of the partition dir has none of the checkpoints beside it
        planned.plan =
            std::make_shared<const core::RepairPlan>(core::planForCopy(*planned.plan, planned.plan->partitionPath));
    }
    planned.segments = segmentsAroundPlan(planned, *source.subject);
    planned.checkpoints = checkpointChangesOf(planned);
    prepareForJournals(planned, *source.subject, notes, context);
    planned.offered = unusedCopies(*source.subject, *planned.summary, request);
    planned.checks = checkPlan(planned, source.backupRoot);
    return made;
}

} // namespace

core::Result<PlannedRepair> makePlan(const PlanSource& source, const core::RepairRequest& request,
                                     const core::RunContext& context)
{
    if (!isStaged(request) || source.found == nullptr) {
        return planAndSummarize(source, request, context);
    }

    // After the check, only the segments with a problem are read. Each of those walks would fill the bar by itself.
    core::CaseProgress progress(/*logBytes=*/0, context);
    for (const core::Finding& finding : source.found->findings) {
        if (finding.logDir < source.subject->logDirs().size()) { // a replica can show findings of its whole case
            progress.expectRepairOf(finding, *source.subject);
        }
    }
    return planAndSummarize(source, request, progress.context());
}

bool isStaged(const core::RepairRequest& request)
{
    return request.verb == core::RepairRequest::Verb::Findings && !request.downgrade;
}

bool isChoosable(const core::RepairPlan& plan)
{
    return plan.verb == "rebuild" && plan.steps.size() > 1 &&
           std::ranges::all_of(plan.steps, [](const core::PlanStep& step) {
               const core::FileKind kind = core::parseFileName(step.file).kind;
               return step.segment && (kind == core::FileKind::OffsetIndex || kind == core::FileKind::TimeIndex);
           });
}

core::RepairPlan chooseSteps(const core::RepairPlan& plan, const std::vector<bool>& on, const core::Settings& settings)
{
    core::RepairPlan chosen = plan;
    chosen.steps.clear();
    std::map<core::IndexKind, std::set<core::Offset>> segments;
    for (std::size_t i = 0; i < plan.steps.size(); ++i) {
        if (i < on.size() && on[i]) {
            const core::PlanStep& step = plan.steps[i];
            const bool offsets = core::parseFileName(step.file).kind == core::FileKind::OffsetIndex;
            if (step.segment) {
                segments[offsets ? core::IndexKind::OffsetIndex : core::IndexKind::TimeIndex].insert(*step.segment);
            }
            chosen.steps.push_back(step);
        }
    }
    if (chosen.steps.size() < plan.steps.size()) {
        chosen.command.clear();
        core::RepairRequest request;
        request.start.settings = settings;
        for (const auto& [kind, bases] : segments) {
            request.rebuild = {bases, {kind}};
            chosen.command += (chosen.command.empty() ? "" : " && ") + core::commandLineOf(request, plan.partitionPath);
        }
    }
    return chosen;
}

ExecutedRepair carryOut(const PlannedRepair& planned, const std::string& backupRoot, const core::RunContext& context)
{
    if (const std::string& output = planned.output; !output.empty()) {
        const core::RepairPlan& plan = *planned.plan;
        if (const core::Status may = core::mayCopyTree(plan.partitionPath, output); !may) {
            return {.failure = may.error()};
        }
        core::Status written =
            core::copyTree(plan.partitionPath, output, context, core::filesReplacedBy(plan, plan.partitionPath));
        if (written) {
            written = core::takeStepsInCopy(plan, plan.partitionPath, output, context);
        }
        if (written) {
            return {};
        }
        core::sys::removeTree(output); // half a copy helps nobody; nothing but ours can be in it
        return {.failure = written.error()};
    }
    core::Executed all = core::executeAll(planned.plans(), backupRoot, context);
    ExecutedRepair executed{.failure = std::move(all.failure)};
    for (core::ChangeRecord& change : all.changes) {
        addChange(change, executed.change.value_or(core::ChangeRecord()));
        executed.journals.push_back(change.journal);
        executed.change = std::move(change);
    }
    return executed;
}

namespace {

/// Where the bytes before a step are. Of a file that was cut in place, its rest.
std::string pathBefore(const core::RepairPlan& plan, std::size_t step, const std::string& journal)
{
    const core::PlanStep& at = plan.steps[step];
    if (journal.empty()) {
        return core::joinPath(plan.rootPath, at.basePath);
    }
    switch (at.kind) {
    case core::StepKind::Write:
    case core::StepKind::Unlink:
        return core::backupPathIn(core::parentPath(journal), step);
    case core::StepKind::Rename:
        return core::joinPath(plan.rootPath, at.to);
    default:
        return plan.pathOf(at);
    }
}

/// The backup of a write in place has only the bytes from `pos` on that it has replaced.
core::Result<core::FileContent> contentBeforePatch(const std::string& path, std::uint64_t pos, core::Bytes backup)
{
    core::Result<core::FileContent> file = core::openDiskFile(path);
    if (!file) {
        return file;
    }
    const core::Bytes written = file.value().bytes(pos, backup.size());
    std::vector<core::HeaderPatch> patches;
    for (std::size_t i = 0; i < written.size(); ++i) {
        if (written[i] != backup[i]) {
            patches.push_back({.filePos = pos + i,
                               .bytes = 1,
                               .from = std::to_integer<std::int64_t>(written[i]),
                               .to = std::to_integer<std::int64_t>(backup[i])});
        }
    }
    return patches.empty() ? file : core::patchedLog(file.value(), patches, path);
}

} // namespace

core::Result<std::shared_ptr<const core::Difference>> loadStep(const PlannedRepair& planned, std::size_t step,
                                                               std::span<const std::string> journals,
                                                               const core::RunContext& context)
{
    std::size_t part = 0;
    for (; step >= planned.plans()[part].steps.size(); ++part) {
        step -= planned.plans()[part].steps.size();
    }
    const core::RepairPlan& plan = planned.plans()[part];
    const std::string before = pathBefore(plan, step, part < journals.size() ? journals[part] : "");
    const core::PlanStep& shown = plan.steps[step];
    core::Result<core::FileContent> content = core::openDiskFile(before);
    if (content && shown.only && part < journals.size()) {
        content = contentBeforePatch(plan.pathOf(shown), shown.only->pos, content.value().bytes());
    }
    if (shown.before.exists && !content) {
        return content.error();
    }

    // A step without content of its own leaves the file as it is, or shortens it.
    const core::FileContent old = shown.before.exists ? content.value() : core::FileContent();
    const bool hasOwnContent = shown.kind == core::StepKind::Write || shown.kind == core::StepKind::Unlink || !content;
    const core::FileContent after = hasOwnContent ? shown.wholeContent() : content.value().prefix(shown.sizeAfter);
    core::DiffInput input = core::diffOfChange(shown.file, old, after);
    if (shown.kind == core::StepKind::Rename) {
        input.sides.back().files.front().name = core::lastName(shown.to);
    }
    return core::Difference::find(std::move(input), context);
}

std::string planDocument(const core::RepairPlan& plan, const PlannedRepair& planned)
{
    std::string text;
    core::JsonWriter json(text);
    const auto write = [&json](const core::RepairPlan& one) {
        json.beginObject();
        core::writePlan(json, one);
        json.endObject();
    };
    json.beginObject();
    if (planned.parts != nullptr) {
        json.key("plans").beginArray();
        std::ranges::for_each(*planned.parts, write);
        json.endArray();
    } else {
        json.key("plan");
        write(plan);
    }
    json.key("preflight");
    core::writePreflight(json, planned.checks.lines);
    json.endObject();
    text += '\n';
    return text;
}

} // namespace ui
