// No loss can be accepted while such a file is there, so the step must end that state. It is the first of these whose
// simulation succeeds:
//   1. `repair --replica FILE` restores the records.
//   2. The segments that the other brokers were about to delete get their names back, and the next check restores the
//      records from those replicas. A compacted log needs this, because it is only restored from a complete replica.
//   3. The file is of no use, and is moved out of its log directory.

#include "core/remedy/steps/rules/leftover_steps.h"

#include <algorithm>

#include "core/case/commands/rename_command.h"
#include "core/diagnosis/answer_types/move_out.h"
#include "core/io/overlay.h"
#include "core/remedy/repair/planner/case_repair.h"
#include "core/remedy/steps/procedure/wording.h"
#include "core/remedy/steps/rehearsal/repair_bounds.h"

namespace core {

namespace {

/// The files after a change by hand. The planner would take a bare Overlay for a part of its own plan.
class ChangedByHand : public Directory {
public:
    explicit ChangedByHand(std::shared_ptr<const Overlay> files)
        : files_(std::move(files))
    {
    }

    Result<std::vector<DirEntry>> list(const std::string& dir) const override { return files_->list(dir); }
    Result<FileContent> open(const std::string& path) const override { return files_->open(path); }
    std::string displayPath(const std::string& path) const override { return files_->base().displayPath(path); }
    std::optional<std::string> diskPath() const override { return std::nullopt; }
    bool hasRootFiles() const override { return files_->hasRootFiles(); }

private:
    std::shared_ptr<const Overlay> files_;
};

/// Whether the planner refuses the command, or has no use for the file.
bool isLeftoverOfNoUse(const CaseFacts& ofCase, const Finding& fix, const UncomparedFile& file)
{
    RepairRequest request = ofCase.commands().request();
    request.replicas = {file.path};
    request.lossless = ofCase.commands().isForOrigin();

    const std::vector<std::string> dirs{lastName(fix.partition())};
    const Case alone = ofCase.subject().viewing({{fix.logDir, dirs}}).asCrashed();
    const Result<RequestedPlan> planned = planRepair(alone, {alone.logDirs()[fix.logDir].directory, dirs}, request,
                                                     ofCase.context().withoutProgress(), {});
    return planned ? planned.value().plan.steps.empty() : planned.error().code == Errc::Refused;
}

/// Renames the .log.deleted files of a replica. Returns null unless there are some, and all lie before its log. Others
/// were replaced by the cleaner or cut off by a truncation, and must stay deleted. `names` gets their names.
std::shared_ptr<Overlay> withDeletedSegmentsBack(const std::shared_ptr<const Directory>& logDir, const std::string& dir,
                                                 std::vector<std::string>& names)
{
    const Result<PartitionDir> replica = glancePartition(logDir, dir, std::make_shared<const RootState>());
    if (!replica || replica.value().segments.empty()) {
        return nullptr;
    }

    auto renamed = std::make_shared<Overlay>(logDir);
    for (const NamedFile& file : replica.value().files) {
        if (!file.entry.name.ends_with(".log.deleted")) {
            continue;
        }
        const bool isBeforeLog = file.name.base && *file.name.base < replica.value().segments.front().base;
        if (!isBeforeLog ||
            !renamed->rename(joinPath(dir, file.entry.name), joinPath(dir, segmentFileName(*file.name.base, ".log")))) {
            return nullptr;
        }
        names.push_back(file.entry.name);
    }
    return renamed->isChanged(dir) ? renamed : nullptr;
}

bool restoresWithoutLoss(const CaseFacts& ofCase, const Case& changed, const std::string& dir)
{
    RepairRequest request = ofCase.commands().request();
    request.lossless = true;
    request.partitions = {dir};

    const RunContext quiet = ofCase.context().withoutProgress();
    const RepairEvents noEvents;
    Result<Assessment> assessed = assessForRepair(changed, request, quiet, noEvents);
    if (!assessed) {
        return false;
    }
    CaseRepair repair(changed, std::move(assessed).value(), CaseRepair::Scope::Rehearsal, quiet, noEvents);
    const auto concernsRecords = [&dir](const Finding& finding) {
        return isProblem(finding) && finding.partition() == dir &&
               (isAtLeast(finding.severity, Severity::Loss) || finding.has(Trait::CorruptLog));
    };
    return repair.apply(request) && repair.repairedBatches() &&
           std::ranges::none_of(repair.findings(), concernsRecords);
}

/// Empty if that would not bring the records back.
Command commandToKeepDeletedSegments(const CaseFacts& ofCase, const Finding& fix)
{
    const Case& subject = ofCase.subject();
    const std::string dir = lastName(fix.partition());
    Command command;
    std::map<std::size_t, std::shared_ptr<const Directory>> changed;
    for (const std::size_t peer : subject.brokerOf(fix.logDir).peerLogDirs) {
        std::vector<std::string> files;
        const std::shared_ptr<Overlay> renamed = withDeletedSegmentsBack(subject.logDirs()[peer].directory, dir, files);
        if (renamed != nullptr && !subject.brokerOf(peer).wasRunning()) {
            changed[peer] = std::make_shared<ChangedByHand>(renamed);
            const std::string folder = joinPath(ofCase.commands().pathOfLogDir(peer), dir);
            command.andThen(renameBackCommand("mv -n", folder, ".log.deleted", files));
        }
    }
    if (changed.empty()) {
        return {};
    }
    const Case after =
        viewingPartitions(subject.afterChanges(changed, /*metadataChanged=*/false, ofCase.context()), {dir});
    return restoresWithoutLoss(ofCase, after, dir) ? command : Command();
}

} // namespace

Command commandToMoveOutOf(const CaseFacts& ofCase, std::size_t logDir, const std::string& entry)
{
    const std::string path = ofCase.commands().pathOfLogDir(logDir);
    const Directory& directory = *ofCase.subject().logDirs()[logDir].directory;
    return moveOutCommand(path == "." ? directory.diskPath().value_or(path) : path, {entry});
}

Actions give::useLeftoverFile(const IncidentFacts& incident)
{
    for (const Finding* const fix : incident.fixes()) {
        if (const std::optional<UncomparedFile> file = incident.ofCase().factsOf(*fix).uncomparedFile()) {
            return {stepForLeftoverFile(incident.ofCase(), *fix, *file)};
        }
    }
    return {};
}

Action stepForLeftoverFile(const CaseFacts& ofCase, const Finding& fix, const UncomparedFile& file)
{
    const TextArgs names{arg::path(lastName(fix.partition())), arg::path(lastName(file.path))};
    if (file.kind == UncomparedFile::Kind::Unread) {
        const Text text = sentence(TR("%2 may have records that %1 lacks, but cannot be read. Make it "
                                      "readable, or unpack it. If that fails, move it out of the log "
                                      "directory and keep it."),
                                   names);
        return {.advice = text, .changesLogDir = true};
    }

    // Rotated copies are joined with their segment only if they lie beside it.
    if (const std::string partitionDir = parentPath(parentPath(file.entry));
        partitionDir == lastName(fix.partition())) {
        const std::string logDir = ofCase.commands().pathOfLogDir(file.logDir);
        const Text text = sentence(
            TR("%2 has records that %1 lacks. Move it into the partition directory. The next check then uses it."),
            names);
        return withCommand({.advice = text, .changesLogDir = true},
                           Command("mv -n %1 %2", {word::path(joinPath(logDir, file.entry)),
                                                   word::path(joinPath(logDir, partitionDir))}));
    }

    const Text restore = sentence(TR("%2 is not part of a log, but has records that %1 lacks. Restore "
                                     "them from it before a startup deletes it."),
                                  names);
    Action fromFile =
        withCommand({.advice = restore, .kind = StepSpec::Fetch}, ofCase.commands().restoreFromCopy(fix, file.path));

    const bool canBeTried = ofCase.subject().logDirs()[fix.logDir].directory->diskPath().has_value();
    if (canBeTried && !isLeftoverOfNoUse(ofCase, fix, file)) {
        return fromFile;
    }

    if (Command rename = commandToKeepDeletedSegments(ofCase, fix); !rename.empty()) {
        const Text text = sentence(TR("The records that %1 lacks are in segments that other brokers were about to "
                                      "delete. Give those their names back. The next check then has the repair."),
                                   names);
        return withCommand({.advice = text, .rehearsed = true, .changesLogDir = true}, std::move(rename));
    }
    if (!canBeTried) {
        fromFile.caveats = {
            caveat::Quoted{sentence(TR("If that is refused, move the file out of the log directory, and keep it."))}};
        return fromFile;
    }

    const Text text = sentence(TR("%2 has records that %1 lacks, but they cannot be restored from it. Move it out of "
                                  "the log directory and keep it, because it may be their last copy."),
                               names);
    return withCommand({.advice = text, .changesLogDir = true}, commandToMoveOutOf(ofCase, file.logDir, file.entry));
}

} // namespace core
