#include "app/cli/commands/cli_change.h"

#include <cctype>
#include <set>
#include <strings.h>
#include <utility>

#include "app/cli/commands/cli_plan_text.h"
#include "app/cli/session/cli_start_options.h"
#include "core/base/escape.h"
#include "core/base/shell_word.h"
#include "core/change/executor.h"
#include "core/change/failing_disk_guard.h"
#include "core/change/planned_content.h"
#include "core/change/preflight.h"
#include "core/change/write_copy.h"
#include "core/diagnosis/check_case/preview_assessment.h"
#include "core/diagnosis/check_case/preview_startup.h"
#include "core/diagnosis/permission/permission_words.h"
#include "core/io/copy_tree.h"
#include "core/io/path.h"
#include "core/remedy/repair/planner/assess_for_repair.h"
#include "core/report/command_output/change_rows.h"
#include "core/report/command_output/file_change_lines.h"
#include "core/report/command_output/permission_json.h"
#include "core/report/plan/file_change_words.h"
#include "core/report/plan/permission_after_plan.h"
#include "core/report/plan/remember_in_plans.h"
#include "core/report/plan/summarize_plans.h"
#include "core/report/text/readable.h"

namespace app {

namespace {

/// Whether some run of `repair` could fix the finding, perhaps with other options or once other steps are taken.
bool mayBeRepairable(const core::Finding& finding)
{
    const bool comparesReplicas = finding.has(core::Trait::Replicas) && !finding.dir.empty();
    const core::RepairVerb verb = finding.repair.verb;
    return comparesReplicas || (verb != core::RepairVerb::None && verb != core::RepairVerb::Propose);
}

/// The sentence before the title of a problem that an empty plan leaves.
const char* reasonForEmptyPlan(const core::Finding& finding)
{
    if (mayBeRepairable(finding)) {
        return TR("This plan changes no file, so this problem remains:");
    }
    if (finding.has(core::Trait::Logged)) {
        return TR("This plan changes no file, because the problem was found in a server log and not in "
                  "the data files:");
    }
    if (finding.has(core::Trait::Topic)) {
        return TR("This plan changes no file, because the problem is in the state of the cluster or its "
                  "clients, and not in a corrupt file:");
    }
    return TR("This plan changes no file, because the problem needs manual steps:");
}

core::Text titleWithId(const core::LeadingProblem& leading)
{
    return core::sentence(TR("%1 (%2)"), {leading.title, core::arg::words(leading.fix.id)});
}

/// A plan that only removes leftovers, for example, must not be taken for the fix of a problem that no repair fixes.
bool makesOnlyMinorChanges(const Arguments& arguments, const core::PlanSummary& summary, const core::PlanNotes& notes)
{
    const bool hasOwnPurpose = !arguments.findings.empty() || arguments.downgrade || !arguments.topicId.empty();
    const bool concernsRecords = !summary.replicas.empty() || arguments.acceptLoss || !arguments.replicas.empty();
    return !hasOwnPurpose && !concernsRecords && std::ranges::none_of(notes.problems, mayBeRepairable);
}

/// To undo a new file, a new name or a new owner, the journal is enough.
bool needsBackup(const core::PlanStep& step)
{
    using enum core::StepKind;
    const bool overwrites = step.kind == Write && step.before.exists;
    return overwrites || step.kind == Unlink || step.kind == Truncate || step.kind == MoveOut;
}

/// Says how many files a repair in place changes, and that it can be undone.
void printNumberOfChanges(Session& session, std::span<const core::RepairPlan> plans)
{
    std::size_t files = 0;
    bool makesBackup = false;
    for (const core::RepairPlan& plan : plans) {
        files += plan.steps.size();
        makesBackup = makesBackup || std::ranges::any_of(plan.steps, needsBackup);
    }
    if (files == 0) {
        return;
    }

    const core::Text safety = makesBackup ? core::backupSentence(files)
                                          : core::sentence(TR("No data is overwritten, and the repair can be undone."));
    session.print(TR("%1 %2"), {core::fileChangesSentence(files), safety});
}

const char* patternOfPrecondition(const core::PreflightLine& line)
{
    if (line.unverified) {
        return TR("not checked: %1");
    }
    return line.ok ? TR("ok: %1") : TR("failed: %1");
}

void printPreflight(Session& session, const std::vector<core::PreflightLine>& checks)
{
    for (const core::PreflightLine& line : checks) {
        const bool isMet = line.ok && !line.unverified;
        if (!isMet || session.arguments().verbose) {
            session.document().line("  " + session.say(patternOfPrecondition(line), {core::arg::text(line.text)}),
                                    line.ok ? core::Tone::Plain : core::Tone::Bad);
        }
    }
}

} // namespace

core::TextArg fileCount(std::size_t files)
{
    return core::arg::text(core::sentence(files == 1 ? TR("%1 file") : TR("%1 files"),
                                          {core::arg::count(static_cast<std::int64_t>(files))}));
}

bool mayChange(Session& session, const std::string& question)
{
    const Arguments& arguments = session.arguments();
    if (arguments.dryRun) {
        return false;
    }
    if (arguments.yes) {
        return true;
    }
    if (!session.streams().inIsTerminal || !session.streams().errIsTerminal) {
        session.failUsage(session.say(
            core::sentence(TR("nothing was changed: --yes is required when there is no terminal for confirmation"))));
        return false;
    }
    session.document().flush();
    session.progress().clear();
    session.streams().err(question + " [y/N] ");
    std::string answer = session.streams().readLine().value_or("");
    std::erase_if(answer, [](unsigned char c) { return std::isspace(c) != 0; });
    if (::strcasecmp(answer.c_str(), "y") == 0 || ::strcasecmp(answer.c_str(), "yes") == 0 || answer == "是") {
        return true;
    }
    session.document().line(session.say(core::sentence(TR("Nothing was changed."))));
    return false;
}

void tellUnfinished(Session& session, const core::Error& error, const std::string& path)
{
    if (error.code == core::Errc::Refused || error.code == core::Errc::Cancelled) {
        return;
    }
    const std::optional<core::ChangeRecord> change = core::lastChange(path, backupRootOf(session.arguments()));
    if (!change) {
        return;
    }
    const std::string journal = core::shellPath(change->journal);
    const core::TextArg undo = core::arg::name("seglens undo " + journal);
    const bool isOpen = change->state == core::ChangeRecord::State::Started ||
                        change->state == core::ChangeRecord::State::Undoing;
    const auto outlook = isOpen ? core::outlookOf(change->journal, session.context()) : core::ChangeOutlook();
    if (outlook && outlook.value().undo && outlook.value().resume) { // each has an objection
        session.note(TR("the change is incomplete: make sure that the broker is stopped, and run "
                        "seglens check"),
                     {});
    } else if (change->state == core::ChangeRecord::State::Started && change->resumable) {
        session.note(TR("the change is incomplete: run %2 to complete it, or %1 to revert it"),
                     {undo, core::arg::name("seglens resume " + journal)});
    } else if (change->state == core::ChangeRecord::State::Started) {
        session.note(TR("the change is incomplete: run %1 to revert it"), {undo});
    } else if (change->state == core::ChangeRecord::State::Undoing) {
        session.note(TR("the change is only partly undone: run %1 to continue"), {undo});
    }
}

PlanRun::PlanRun(Session& session, const OpenedPath& path)
    : session_(session)
    , document_(session.document())
    , path_(path)
    , backupRoot_(backupRootOf(session.arguments()))
    , outputDir_(session.arguments().outputDir)
    , repeated_(session.arguments())
{
}

bool PlanRun::begin()
{
    if (refuseArchive(session_, path_)) {
        return false;
    }
    if (!outputDir_.empty()) {
        if (path_.opened.what == core::Opened::What::File) {
            session_.failUsage(TR("--output requires PATH to be a directory"));
            return false;
        }
        if (const core::Status may = core::mayCopyTree(session_.arguments().paths.front(), outputDir_); !may) {
            session_.fail(may.error());
            return false;
        }
    }
    document_.beginRows("plans");
    return true;
}

void PlanRun::add(core::RepairPlan plan, const std::string& dir)
{
    if (document_.isText()) {
        printLosses(session_, core::summarize({&plan, 1}));
    }
    show(std::move(plan), dir);
}

void PlanRun::add(std::vector<core::RepairPlan> plans, const core::Case& subject, const core::PlanNotes& notes)
{
    const bool journaled = isJournaled() && !std::ranges::all_of(plans, &core::RepairPlan::isEmpty);
    const bool printsSummary = isRepair() && document_.isText();
    core::Result<core::PlanSummary> checked = core::Error{};
    if (journaled || printsSummary) {
        // Only the text of a repair in place says what a startup discards afterwards.
        const core::LossAfterRepair lossAfterRepair =
            printsSummary && outputDir_.empty() ? core::LossAfterRepair::Predict : core::LossAfterRepair::Skip;
        checked = core::checkAndSummarize(plans, subject, notes, session_.context().withoutProgress(), lossAfterRepair);
    }
    if (journaled && checked) {
        core::rememberInPlans(plans, checked.value().affected, subject, notes, session_.context());
    }
    // The planner has rehearsed the plans, so they stand even if the files could not be read once more.
    const core::PlanSummary summary = checked ? std::move(checked).value() : core::summarize(plans);
    for (core::RepairPlan& plan : plans) {
        plan.formerLogs = summary.formerLogsOf(plan);
    }

    foundNoProblem_ = notes.checked && notes.problems.empty();
    if (isRepair()) {
        introduceRepair(plans, summary, notes);
    } else {
        printLosses(session_, summary);
    }

    omissions_.nameLogDirsOf(subject);
    for (core::RepairPlan& plan : plans) {
        show(std::move(plan), /*dir=*/{});
    }
}

void PlanRun::rememberRebuilds(const core::Case& subject)
{
    if (isJournaled()) {
        core::rememberInRebuilds(plans_, subject, session_.context().withoutProgress());
    }
}

bool PlanRun::isJournaled() const
{
    return outputDir_.empty() && !session_.arguments().dryRun;
}

bool PlanRun::isRepair() const
{
    return session_.arguments().command == "repair";
}

void PlanRun::introduceRepair(std::span<const core::RepairPlan> plans, const core::PlanSummary& summary,
                              const core::PlanNotes& notes)
{
    hasAdvised_ = printStages(session_, summary, notes.problems);
    repeated_.addSummary(summary);

    if (hasAdvised_) {
        repeated_.addAdvice(summary, notes.problems);
    } else if (notes.leading && std::ranges::all_of(plans, &core::RepairPlan::isEmpty)) {
        keepReasonForEmptyPlan(*notes.leading);
    } else if (notes.leading && makesOnlyMinorChanges(session_.arguments(), summary, notes)) {
        warnThatProblemRemains(*notes.leading);
    }

    if (outputDir_.empty()) {
        printNumberOfChanges(session_, plans);
    }
}

void PlanRun::keepReasonForEmptyPlan(const core::LeadingProblem& leading)
{
    left_ = {.title = titleWithId(leading), .reason = core::sentence(reasonForEmptyPlan(leading.fix))};
    if (!mayBeRepairable(leading.fix)) {
        repeated_.addProblem(leading.fix);
    }
}

void PlanRun::warnThatProblemRemains(const core::LeadingProblem& leading)
{
    session_.print(core::sentence(TR("This plan only makes minor changes. It does not fix this problem:")));
    document_.line("  " + session_.say(titleWithId(leading)));
    document_.line(session_.say(TR("Run seglens check for the steps that fix this.")));
    document_.line();
    repeated_.addProblem(leading.fix);
}

void PlanRun::show(core::RepairPlan plan, const std::string& dir)
{
    const std::vector<core::PreflightLine> checks =
        outputDir_.empty() && !plan.isEmpty() ? core::preflight(plan, backupRoot_) : std::vector<core::PreflightLine>();
    if (const auto failed = std::ranges::find(checks, false, &core::PreflightLine::ok); failed != checks.end() && !refusal_) {
        refusal_ = core::refusalOf(*failed);
    }
    document_.object([&](core::JsonWriter& json) {
        if (!dir.empty()) {
            json.member("dir", dir);
        }
        core::writePlan(json, plan);
        json.key("preflight");
        core::writePreflight(json, checks);
    });

    if (document_.isText()) {
        const std::optional<core::RepairPlan> inCopy = forCopy(plan);
        const core::RepairPlan& shown = inCopy ? *inCopy : plan;
        printFiles(shown);
        printPreflight(session_, checks);
        document_.flush();

        std::vector<core::PlanOmission> untold = shown.omissions;
        std::erase_if(untold, [this](const core::PlanOmission& each) { return repeated_.contains(each); });
        omissions_.add(shown, untold, /*isOneOfSeveralPartitions=*/!dir.empty());
    }
    plans_.push_back(std::move(plan));
}

void PlanRun::printFiles(const core::RepairPlan& plan)
{
    if (plan.steps.empty() && !plan.lost.empty() && outputDir_.empty()) {
        document_.line(core::escapeName(plan.partitionPath), core::Tone::Strong);
        document_.line("  " + session_.say(TR("No files are changed. The journal records the loss, so that "
                                              "later checks do not report it as a problem.")));
    }

    core::FileListStyle style = isRepair() ? core::kBriefFileList : core::kFileListWithSizes;
    if (session_.arguments().verbose) {
        style = core::kCompleteFileList;
    }
    const Wording words = session_.wording(core::readable);
    for (const core::ChangedDirectory& directory : core::listFileChanges(plan, style)) {
        document_.line(core::escapeName(directory.path), core::Tone::Strong);
        for (const core::FileChangeLine& line : directory.lines) {
            document_.line("  " + words(line.change));
            if (!line.size.empty()) {
                document_.line("    " + words(line.size));
            }
            hasShortenedList_ = hasShortenedList_ || line.standsForSeveral;
        }
    }
}

void PlanRun::printNotes()
{
    if (hasShortenedList_) {
        document_.line(session_.say(TR("Add --verbose to list every file.")));
    }

    const std::vector<core::Text> notes = omissions_.sentences(session_.arguments().verbose);
    if (!notes.empty() && steps() > 0) {
        document_.line();
    }
    const Wording words = session_.wording(core::readable);
    for (const core::Text& note : notes) {
        document_.line(words(note));
    }
    if (document_.isText()) {
        document_.flush(); // before a failure that is printed on standard error
    }
}

void PlanRun::end()
{
    document_.endRows();
    printNotes();
    if (session_.mustEnd()) {
        return;
    }

    // A refusal decides the exit code, so what was not read comes last. But it must keep an empty plan from passing for
    // an all-clear.
    if (steps() == 0) {
        failIfUnread();
    }
    carryOut();
    if (refusal_ && session_.arguments().dryRun) {
        session_.fail(*refusal_);
    }
    failIfUnread();
}

void PlanRun::noteUnread(const core::Error& error)
{
    session_.noteOnce(error);
    unread_.push_back(error);
}

/// A file whose permissions the plan corrects is the subject of the repair, and nothing that it leaves out.
void PlanRun::failIfUnread()
{
    std::set<std::string> madeReadable;
    for (const core::RepairPlan& plan : plans_) {
        for (const core::PlanStep& step : plan.steps) {
            if (step.kind == core::StepKind::Attributes) {
                madeReadable.insert(core::escapeName(plan.pathOf(step)));
            }
        }
    }
    const auto isMadeReadable = [&](const core::TextArg& path) { return madeReadable.contains(path.text); };
    for (const core::Error& error : std::exchange(unread_, {})) {
        if (std::ranges::none_of(error.message().args.list(), isMadeReadable)) {
            session_.fail(error);
        }
    }
}

void PlanRun::carryOut()
{
    const std::size_t count = steps();
    const bool empty = outputDir_.empty() ? std::ranges::all_of(plans_, &core::RepairPlan::isEmpty) : count == 0;
    if (empty && session_.failed()) {
        return; // there may be something to do in what could not be read
    }
    if (empty) {
        tellWhyNothingChanges();
        if (!foundNoProblem_) {
            tellPermission();
        }
    }
    // Whoever asked for a copy goes on with it, also if it needed no change.
    if ((empty && outputDir_.empty()) || !mayExecute()) {
        return;
    }
    if (!session_.arguments().dryRun && !session_.arguments().yes) {
        document_.flush();
        for (core::RepairPlan& plan : plans_) {
            core::recordContents(plan, session_.context());
        }
    }
    if (!session_.mustEnd() && mayChange(session_, question(count))) {
        outputDir_.empty() ? executeAll() : writeCopy();
    }
}

void PlanRun::tellWhyNothingChanges()
{
    if (left_) {
        document_.line(session_.say(left_->reason));
        document_.line("  " + session_.say(left_->title));
        document_.line(session_.say(TR("Run seglens check for the steps that fix this.")));
        return;
    }

    const bool skipsSomething =
        std::ranges::any_of(plans_, [](const core::RepairPlan& plan) { return !plan.omissions.empty(); });
    const std::string& command = session_.arguments().command;
    const char* why = nullptr;
    if (hasAdvised_ || (skipsSomething && (command == "repair" || command == "rebuild"))) {
        why = TR("This plan changes no file.");
    } else if (command != "repair") {
        why = TR("Nothing to do.");
    } else if (foundNoProblem_) {
        why = TR("Nothing to repair.");
    } else {
        why = TR("This plan changes no file. Run seglens check to see the remaining problems and their fixes.");
    }
    document_.line(session_.say(why));
    if (foundNoProblem_ && onlyWalks_ && command == "repair") {
        document_.line(session_.say(TR("Only batch headers and checksums were read. Records were not decoded.")));
    }
}

std::optional<core::RepairPlan> PlanRun::forCopy(const core::RepairPlan& plan) const
{
    return outputDir_.empty() ? std::nullopt
                              : std::optional(core::planForCopy(plan, session_.arguments().paths.front()));
}

std::size_t PlanRun::steps() const
{
    std::size_t count = 0;
    for (const core::RepairPlan& plan : plans_) {
        const std::optional<core::RepairPlan> copy = forCopy(plan);
        count += (copy ? *copy : plan).steps.size();
    }
    return count;
}

std::string PlanRun::question(std::size_t steps) const
{
    const core::TextArg files = fileCount(steps);
    const bool loses = std::ranges::any_of(plans_, [](const core::RepairPlan& plan) {
        return !plan.transactions.empty() ||
               std::ranges::any_of(plan.lost, [](const core::LostRange& range) { return range.from < range.to; });
    });
    if (loses && outputDir_.empty()) {
        return session_.say(steps == 0
                                ? core::sentence(TR("Accept the loss that the plan lists?"))
                                : core::sentence(TR("Accept the loss that the plan lists, and change %1?"), {files}));
    }
    return session_.say(core::sentence(outputDir_.empty() ? TR("Change %1?") : TR("Copy to %2 and change %1 there?"),
                                       {files, core::arg::path(outputDir_)}));
}

/// What keeps a plan from being carried out is told before anybody is asked.
bool PlanRun::mayExecute()
{
    const Arguments& arguments = session_.arguments();
    const auto isOnFailingDisk = [this](const core::RepairPlan& plan) {
        return core::hasDiskFailed(session_.readFailures(), plan.rootPath);
    };
    if (outputDir_.empty() && std::ranges::any_of(plans_, isOnFailingDisk)) {
        return false; // the session tells the read errors at its end
    }
    const bool asks = outputDir_.empty() && !arguments.dryRun && !arguments.yes;
    const core::Status may = asks ? core::mayExecute(plans_, backupRoot_) : core::Done{};
    if (!may) {
        session_.fail(may.error());
    }
    return bool(may);
}

void PlanRun::executeAll()
{
    const Changing changing(session_);
    bool listing = false; // a refusal has no list of changes
    std::string undoAll;
    const auto show = [&](const core::RepairPlan& plan, const core::ChangeRecord& change) {
        if (!std::exchange(listing, true)) {
            document_.beginRows("changes");
        }
        document_.object([&](core::JsonWriter& json) { core::writeChange(json, change); });
        const std::string undo = "seglens undo " + core::shellPath(change.journal);
        const core::Sentence done = plan.steps.empty()
                                        ? core::Sentence{TR("The journal records the loss in %1. No file was changed.")}
                                        : core::Sentence{TR_N("Changed %n files in %1."), "Changed %n file in %1."};
        const core::Text changed{done, {core::arg::path(plan.partitionPath)}, std::ssize(change.files)};
        document_.line(session_.say(
            core::sentence(plan.group.empty() ? TR("%1 To revert: %2") : "%1", {changed, core::arg::name(undo)})));
        undoAll = plan.group.empty() ? "" : undo;
    };
    const core::Executed executed = core::executeAll(plans_, backupRoot_, session_.context(), show);
    if (executed.failure) {
        if (executed.failure->code != core::Errc::Refused && !std::exchange(listing, true)) {
            document_.beginRows("changes");
        }
        session_.fail(*executed.failure);
        if (!executed.changes.empty()) {
            tellUnfinished(session_, *executed.failure, executed.changes.back().partitionPath);
        }
    }
    if (!undoAll.empty()) {
        document_.line(
            session_.say(core::sentence(TR("To revert all of these changes: %1"), {core::arg::name(undoAll)})));
    }
    if (listing) {
        document_.endRows();
    }
    if (!executed.failure) {
        tellPermission();
    }
}

void PlanRun::listenTo(core::RepairEvents& events, const core::RepairRequest& request)
{
    events.unread = [this](const core::Error& error) { noteUnread(error); };
    onlyWalks_ = core::checkOptionsOf(request).depth == core::Depth::Walk;

    // With --output, the broker's own files stay as they are.
    if (outputDir_.empty()) {
        core::listenForPermission(permission_, events, request, session_.context());
        isOfPart_ = core::repairsOnlyPart(request);
    }
}

/// The plans have seen only a part of the files, so the rest is read now, as far as a preview would.
void PlanRun::previewWholeLogDirs()
{
    const Arguments& arguments = session_.arguments();
    const bool hasWholeLogDirs = path_.opened.what == core::Opened::What::LogDir && !arguments.asPeers &&
                                 std::ranges::count(arguments.paths, "-") == 0;
    // A restore from --replica does not judge the start at all.
    const bool isOpen =
        permission_.brokers.empty() ? !arguments.replicas.empty() : permission_.state() == core::StartState::Unknown;
    if (!isOfPart_ || !hasWholeLogDirs || arguments.dryRun || !isOpen) {
        return;
    }

    const std::optional<core::Case> repaired = openCase(session_);
    if (!repaired) {
        return;
    }
    const core::Case subject = repaired->asCrashed();
    const core::RunContext quiet = session_.context().withoutProgress();
    const core::Result<core::StartupPreview> startup =
        core::previewStartup(subject, {.today = core::TimestampMs{session_.streams().todayMs}}, quiet);
    if (!startup) {
        return;
    }
    core::StartPermission permission = core::assessForPreview(subject, startup.value().replicas, quiet).startPermission;
    if (!quiet.stopRequested()) {
        permission_ = std::move(permission);
    }
}

/// The worst state comes last, so that a hold is the last line.
void PlanRun::tellPermission()
{
    previewWholeLogDirs();
    if (permission_.brokers.empty()) {
        return;
    }
    document_.member("startPermission", [&](core::JsonWriter& json) { core::writeStartPermission(json, permission_); });
    if (permission_.state() == core::StartState::Unsafe && !session_.arguments().dryRun) {
        document_.line(session_.say(TR("Run seglens check again to get the remaining steps.")));
    }
    const std::vector<core::Text> worstFirst = core::permissionSentences(permission_);
    for (auto each = worstFirst.rbegin(); each != worstFirst.rend(); ++each) {
        document_.line(session_.wording(core::readable)(*each), core::Tone::Strong);
    }
}

/// The copy takes the place of the path; the steps of the plans are then taken in it.
void PlanRun::writeCopy()
{
    const std::string& source = session_.arguments().paths.front();
    std::set<std::string> replaced;
    for (const core::RepairPlan& plan : plans_) {
        replaced.merge(core::filesReplacedBy(plan, source));
    }
    const core::Status copied = core::copyTree(source, outputDir_, session_.context(), replaced);
    if (!copied) {
        session_.fail(copied.error());
        return;
    }
    for (const core::RepairPlan& plan : plans_) {
        const core::Status written = core::takeStepsInCopy(plan, source, outputDir_, session_.context());
        if (!written) {
            const core::Error& error = written.error();
            session_.fail(core::makeError(error.code, TR("%1; the copy is incomplete"), {core::arg::error(error)},
                                          error.filePos));
            return;
        }
    }
    document_.member("output", [&](core::JsonWriter& json) { json.value(core::escapeName(outputDir_)); });
    document_.line(session_.say(core::sentence(TR("Written to %1; %2 is unchanged."),
                                               {core::arg::path(outputDir_), core::arg::name(path_.shown)})));
    if (session_.arguments().command == "salvage" && path_.opened.what == core::Opened::What::LogDir) {
        recordLossInCopy();
    }
}

/// The copy is whole without the journal, so a failure to write that is only a note.
void PlanRun::recordLossInCopy()
{
    const core::RepairPlan record = core::recordOfLossInCopy(plans_, outputDir_);
    if (record.isEmpty()) {
        return;
    }
    if (const auto written = core::execute(record, backupRoot_, session_.context()); !written) {
        session_.note(TR("the loss was not recorded, so a check of the copy reports it again: %1"),
                      {core::arg::error(written.error())});
    }
}

void runPlans(Session& session, const std::string& logDir, std::vector<core::RepairPlan> plans)
{
    const OpenedPath path{core::escapeName(logDir), {}};
    PlanRun run(session, path);
    if (run.begin()) {
        for (core::RepairPlan& plan : plans) {
            run.add(std::move(plan));
        }
        run.end();
    }
}

} // namespace app
