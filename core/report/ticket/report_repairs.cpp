// The repairs that journals record, and the verdict on the files as they were before the last one. For that
// verdict, the steps of the last repair are reverted from its backups on an overlay in memory, and the overlay is
// checked. Nothing on disk changes.

#include <algorithm>
#include <set>

#include "core/change/change_store.h"
#include "core/change/plan.h"
#include "core/diagnosis/answer/lead.h"
#include "core/diagnosis/check_case/assess.h"
#include "core/io/disk_file.h"
#include "core/io/overlay.h"
#include "core/report/ticket/report_parts.h"
#include "core/report/ticket/report_tables.h"

namespace core {

namespace {

constexpr std::uint64_t kMaxRejoinedBytes = std::uint64_t{64} << 20U; // a truncated file is put together in memory

bool restoreFile(Overlay& files, const std::string& path, const std::string& backup, std::int64_t mtimeSeconds)
{
    const Result<FileContent> saved = openDiskFile(backup);
    return saved && files.write(path, saved.value()) && files.setTime(path, mtimeMsOf(mtimeSeconds));
}

/// For a backup that has only the end that was cut off, or the bytes that were overwritten in place.
bool restorePart(Overlay& files, const JournalStep& step, const std::string& backup)
{
    const Result<FileContent> current = files.open(step.path);
    const Result<FileContent> saved = openDiskFile(backup);
    if (!current || !saved || current.value().size() + saved.value().size() > kMaxRejoinedBytes) {
        return false;
    }

    std::vector<std::byte> whole(current.value().bytes().begin(), current.value().bytes().end());
    // Only a write in place has a position. The end that a truncation cut off is appended.
    const std::uint64_t from = std::min<std::uint64_t>(step.pos.value_or(whole.size()), whole.size());
    whole.resize(std::max<std::uint64_t>(whole.size(), from + saved.value().size()));
    std::ranges::copy(saved.value().bytes(), whole.begin() + static_cast<std::ptrdiff_t>(from));
    return files.write(step.path, std::move(whole)) &&
           files.setTime(step.path, mtimeMsOf(step.attributes.mtimeSeconds));
}

/// Undoes one step on the overlay. Returns false if that is not possible.
bool revertInMemory(Overlay& files, const JournalStep& step, const std::string& backup)
{
    switch (step.kind) {
    case StepKind::MakeDir:
    case StepKind::MoveIn:
        return bool(files.removeDirectory(step.path));
    case StepKind::Rename:
    case StepKind::RenameDir:
        return bool(files.rename(step.to, step.path));
    case StepKind::Extend:
        return bool(files.resize(step.path, step.size));
    case StepKind::Truncate:
        return restorePart(files, step, backup);
    case StepKind::Write:
    case StepKind::Unlink:
        if (step.pos) {
            return restorePart(files, step, backup);
        }

        // Without `before`, there was no file, so the step has created it.
        return step.before ? restoreFile(files, step.path, backup, step.attributes.mtimeSeconds)
                           : bool(files.unlink(step.path));
    case StepKind::MoveOut:
        return files.makeDirectory(step.path) && std::ranges::all_of(step.tree, [&](const TreeFile& file) {
                   return restoreFile(files, joinPath(step.path, file.path), joinPath(backup, file.path),
                                      file.mtimeSeconds);
               });
    default:
        return false; // permissions are only checked on disk
    }
}

/// Reverting files does not revert an accepted loss. So the case forgets its journals, and keeps only the losses that
/// the other changes have accepted.
void forgetAcceptedLoss(Case& subject, const Journal& repair, const RunContext& context)
{
    std::vector<RepairPlan> others;
    for (const CaseLogDir& logDir : subject.logDirs()) {
        for (const KnownChange& change : logDir.changes) {
            if (!change.isPacked && change.startedMs != repair.startedMs) {
                RepairPlan& plan = others.emplace_back();
                plan.verb = change.verb;
                plan.rootPath = change.logDir;
                plan.lost = change.gaps;
                plan.openGaps = change.openGaps;
            }
        }
    }

    subject.readChanges(/*backupRoot=*/"", context);
    subject.assumeChanges(Case(subject), others);
}

/// Nothing unless the repair could still be undone, which shows that its files and backups are as it left them.
std::optional<FormerVerdict> problemBefore(const Journal& repair, const std::string& journalPath,
                                           const ReportInput& input)
{
    const Result<ChangeOutlook> outlook = outlookOf(journalPath, input.context);
    const bool canBeUndone = outlook && !outlook.value().undo; // `undo` is the reason against it
    if (repair.state != ChangeRecord::State::Done || !canBeUndone ||
        realPath(input.opened.directory->diskPath().value_or("")) != repair.rootPath) {
        return std::nullopt;
    }

    const auto files = std::make_shared<Overlay>(input.opened.directory);
    for (std::size_t i = repair.steps.size(); i-- > 0;) {
        if (!revertInMemory(*files, repair.steps[i], backupPathIn(parentPath(journalPath), i))) {
            return std::nullopt;
        }
    }

    const Case& subject = input.subject;
    const auto dirs = subject.logDirs().at(subject.indexOf()).onlyDirs().value_or(std::vector<std::string>());
    Case reverted = subject.afterChange(files, dirs, input.context);
    if (!repair.gaps.empty()) {
        forgetAcceptedLoss(reverted, repair, input.context);
    }

    const Assessment before = assess(reverted, input.options.check, input.context);
    if (before.error) {
        return std::nullopt;
    }
    return FormerVerdict{before.verdict.problem, leadOf(before).headline.text.whole()};
}

/// The changes made to the report's log directories, newest first, without those that were undone or concern other
/// partitions.
std::vector<ChangeRecord> changesIn(const Report& report, const ReportInput& input)
{
    std::set<std::string> dirs;
    for (const ReportPartition& partition : report.partitions) {
        dirs.insert(partition.localDir);
    }
    std::vector<ChangeRecord> changes;
    for (const ReportLogDir& logDir : report.logDirs) {
        if (const std::optional<std::string> disk = logDir.directory->diskPath()) {
            std::ranges::move(changesOf(*disk, input.options.backupRoot), std::back_inserter(changes));
        }
    }
    std::erase_if(changes, [&](const ChangeRecord& change) {
        const bool related =
            input.isWhole() || change.dirs.empty() ||
            std::ranges::any_of(change.dirs, [&](const std::string& dir) { return dirs.contains(dir); });
        return !related || change.state == ChangeRecord::State::Undone;
    });
    std::ranges::stable_sort(changes, std::greater<>(), &ChangeRecord::startedMs);
    return changes;
}

/// The journals that the collector has packed tell of repairs on the broker's host.
void addPackedRepairs(Report& report, const Case& subject)
{
    for (const ReportLogDir& logDir : report.logDirs) {
        for (const KnownChange& change : subject.logDirs()[logDir.index].changes) {
            if (change.packedJournal != nullptr) {
                // Several hosts can use the same path, so the journal gets the name that its log dir has here.
                report.repairs.emplace_back(*change.packedJournal).rootPath = logDir.path;
            }
        }
    }
    std::ranges::stable_sort(report.repairs, std::greater<>(), &Journal::startedMs);
}

void addLocalRepairs(Report& report, const ReportInput& input)
{
    const std::vector<ChangeRecord> changes = changesIn(report, input);
    for (const ChangeRecord& change : changes) {
        if (Result<Journal> journal = loadJournal(change.journal)) {
            report.repairs.push_back(std::move(journal).value());
        } else {
            report.omitted.push_back(
                sentence(TR("The repair of %1, because its journal is unreadable."), {arg::time(change.startedMs)}));
        }
    }

    // If the newest journal is unreadable, `report.repairs.front()` is not the last repair.
    if (report.repairs.empty() || changes.front().state == ChangeRecord::State::Unreadable) {
        return;
    }
    if (report.scanned.bytes > input.limitBytes()) {
        report.omitted.push_back(
            sentence(TR("The check results from before the last repair, because there is too much data "
                        "for this report. The full report includes them.")));
        return;
    }
    report.beforeRepair = problemBefore(report.repairs.front(), changes.front().journal, input);
    if (!report.beforeRepair) {
        report.omitted.push_back(
            sentence(TR("The result of checking the files as they were before the last repair, because "
                        "that state cannot be reconstructed.")));
    }
}

} // namespace

void addRepairHistory(Report& report, const ReportInput& input)
{
    if (!input.options.backupRoot.empty()) {
        addLocalRepairs(report, input);
    }
    addPackedRepairs(report, input.subject);
}

} // namespace core
