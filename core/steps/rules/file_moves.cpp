// Only these are ever moved:
//   - A segment's .index with its .timeindex. Startup then recovers the segment, and truncates it at any corrupt batch.
//     It also reads other segments for the producer state, so the whole partition must have been read and be sound.
//   - A malformed checkpoint of the recovery points, the high watermarks or the cleaner.
// Without a .txnindex, consumers would see aborted records, and without the log start checkpoint, deleted ones.

#include "core/steps/rules/file_moves.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/case/origin_commands.h"
#include "core/case/unsent_files.h"
#include "core/health/assess/assess.h"
#include "core/health/catalogue/manual_fixes.h"
#include "core/health/catalogue/origin_findings.h"
#include "core/io/overlay.h"
#include "core/offsets/partial_copy.h"
#include "core/repair/planner/case_dir.h"

namespace core {

namespace {

/// Beyond these, one `seglens repair` is easier to get right than the commands.
constexpr std::size_t kMostFoldersWithMoves = 4;
constexpr std::size_t kMostMovesInFolder = 12;

struct MovesInFolder {
    std::set<std::string> files = {};
    std::set<std::size_t> incidents = {};
};
using FileMoves = std::map<CaseDir, MovesInFolder>;

bool wereAllSegmentsSent(const Case& subject, std::size_t logDir)
{
    const Result<LogDirListing> listing = listLogDir(*subject.logDirs()[logDir].directory);
    const auto isIncomplete = [&](const std::string& dir) {
        return dir != kClusterMetadataDir && lacksSegments(subject, logDir, dir);
    };
    return listing && std::ranges::none_of(listing.value().partitionDirs, isIncomplete) &&
           unsentPartitionDirs(subject, subject.brokerOf(logDir)).empty();
}

bool mayMoveCheckpoint(const Case& subject, const Finding& fix)
{
    const CaseLogDir& logDir = subject.logDirs()[fix.logDir];
    const std::string file = lastName(fix.file);
    if (!kMalformedCheckpointToMove.contains(fix.id) || !fix.dir.empty() || logDir.onlyDirs()) {
        return false;
    }
    if (file == kRecoveryPointFile) { // without it, log recovery reads every segment
        return wereAllSegmentsSent(subject, fix.logDir);
    }
    if (file == kHighWatermarkFile) { // a line that is left can prove that a log has lost its end
        const auto root = readRoot(*logDir.directory);
        return root && (root.value()->highWatermarks.entries.empty() || wereAllSegmentsSent(subject, fix.logDir));
    }
    return file == kCleanerPointFile;
}

bool mayIndexesProveLoss(const CaseFacts& ofCase, const Finding& fix)
{
    return std::ranges::any_of(ofCase.assessment().findings, [&fix](const Finding& each) {
        return each.logDir == fix.logDir && each.dir == fix.dir &&
               each.has(Trait::ShownByIndexes | Trait::DanglingEntry | Trait::Unsettled | Trait::CorruptLog);
    });
}

std::optional<std::set<std::string>> indexesToMove(const CaseFacts& ofCase, const Finding& fix)
{
    const Case& subject = ofCase.subject();
    const std::string dir = lastName(fix.dir);
    const bool isIndexFault = fix.has(Trait::OffsetIndex | Trait::TimeIndex) && hasAutomaticRepair(fix) &&
                              fix.repair.verb == RepairVerb::RebuildIndexes && fix.segment;
    if (!isIndexFault || dir == kClusterMetadataDir || lacksSegments(subject, fix.logDir, dir) ||
        mayIndexesProveLoss(ofCase, fix)) {
        return std::nullopt;
    }

    const std::shared_ptr<const Directory>& logDir = subject.logDirs()[fix.logDir].directory;
    const auto root = readRoot(*logDir);
    const auto partition = root ? glancePartition(logDir, dir, root.value()) : root.error();
    if (!partition) {
        return std::nullopt;
    }

    // Recovery would also rewrite the .txnindex. A running broker has appended batches that nobody has read.
    const std::vector<Segment>& segments = partition.value().segments;
    const auto segment = std::ranges::find(segments, *fix.segment, &Segment::base);
    if (segment == segments.end() || segment->txnIndex ||
        (segment->isActive() && subject.brokerOf(fix.logDir).wasRunning())) {
        return std::nullopt;
    }

    std::set<std::string> files;
    for (const std::optional<DirEntry>& index : {segment->index, segment->timeIndex}) {
        if (index) {
            files.insert(index->name);
        }
    }
    return files;
}

/// Adds the files whose move ends this problem. Returns false if no move does.
bool addMovesFor(FileMoves& moves, const CaseFacts& ofCase, const Finding& problem, std::size_t incident)
{
    const std::optional<std::set<std::string>> files = mayMoveCheckpoint(ofCase.subject(), problem)
                                                           ? std::set{lastName(problem.file)}
                                                           : indexesToMove(ofCase, problem);
    if (!files || files->empty()) {
        return false;
    }
    MovesInFolder& ofFolder = moves[{problem.logDir, lastName(problem.dir)}];
    ofFolder.files.insert(files->begin(), files->end());
    ofFolder.incidents.insert(incident);
    return moves.size() <= kMostFoldersWithMoves && ofFolder.files.size() <= kMostMovesInFolder;
}

/// Empty unless every problem of the files has a move, and no rule has barred its repair.
FileMoves movesForAllProblems(const CaseFacts& ofCase, std::span<const RepairCandidate> candidates)
{
    FileMoves moves;
    for (const CaseIncident& incident : ofCase.assessment().incidents) {
        const bool isBarred = std::ranges::count(candidates, incident.index, &RepairCandidate::incident) == 0;
        for (const std::size_t i : incident.findings) {
            const Finding& finding = ofCase.finding(i);
            const bool isFaultOfFile = isProblem(finding) && !finding.has(Trait::Logged);
            if (isFaultOfFile && (isBarred || !addMovesFor(moves, ofCase, finding, incident.index))) {
                return {};
            }
        }
    }
    return moves;
}

/// Only what the moves affect stays in view.
std::optional<Case> caseAfterMoves(const CaseFacts& ofCase, const FileMoves& moves)
{
    std::map<std::size_t, std::shared_ptr<Overlay>> overlays;
    std::map<std::size_t, std::optional<std::vector<std::string>>> inView;
    for (const auto& [folder, ofFolder] : moves) {
        if (!overlays.contains(folder.logDir)) {
            overlays[folder.logDir] = std::make_shared<Overlay>(ofCase.subject().logDirs()[folder.logDir].directory);
            inView[folder.logDir].emplace();
        }
        for (const std::string& file : ofFolder.files) {
            if (!overlays[folder.logDir]->unlink(joinPath(folder.name, file))) {
                return std::nullopt;
            }
        }

        std::optional<std::vector<std::string>>& dirs = inView[folder.logDir];
        if (folder.name.empty()) {
            dirs.reset(); // a checkpoint concerns all partitions
        } else if (dirs) {
            dirs->push_back(folder.name);
        }
    }
    return ofCase.subject()
        .afterChanges({overlays.begin(), overlays.end()}, /*metadataChanged=*/false, ofCase.context())
        .viewing(inView)
        .asCrashed();
}

bool startsCleanAfter(const CaseFacts& ofCase, const FileMoves& moves)
{
    const std::optional<Case> moved = caseAfterMoves(ofCase, moves);
    if (!moved) {
        return false;
    }
    const Assessment after = assess(*moved, AssessOptions::atDepth(Depth::Walk), ofCase.context().withoutProgress());

    const auto outlastsStartup = [](const Finding& finding) {
        const bool isRepairedByStartup =
            finding.effect == BrokerEffect::Repairs && finding.severity == Severity::Degraded;
        return isProblem(finding) && !finding.has(Trait::Logged) && !isRepairedByStartup && !needsNoAction(finding);
    };
    const StartOutlook& start = after.outlook;
    return !after.error && start.known && !start.failure && start.lostRecords == 0 && start.lostBytes == 0 &&
           std::ranges::none_of(after.findings, outlastsStartup);
}

Action moveStep(const CaseFacts& ofCase, const CaseDir& folder, const MovesInFolder& moves)
{
    const std::size_t broker = ofCase.subject().logDirs()[folder.logDir].broker;
    const Origin& origin = ofCase.commands().origins()[broker];
    const std::string logDir = logDirOnHost(origin, folder.logDir);

    // Each partition has files of the same names, so each command makes a folder of its own, which -v prints.
    Command move("cd %1 && mv -v %2", {word::path(folder.name.empty() ? logDir : joinPath(logDir, folder.name)),
                                       word::paths({moves.files.begin(), moves.files.end()})});
    move.add(origin.inContainer ? R"sh("$(mktemp -d -p %1)")sh" : R"sh("$(mktemp -d)")sh",
             {word::path(workFolderOnHost(origin))});

    const Text text =
        folder.name.empty()
            ? sentence(CORE_TEXT("core", "Move the malformed checkpoint away. The broker must be stopped, and writes a "
                                         "new one. No record is lost. Move no other file."))
            : sentence(CORE_TEXT("core", "Move these indexes of %1 away. The broker must be stopped, and rebuilds them "
                                         "at startup. No record is lost. Move no other file."),
                       {arg::path(folder.name)});
    return withCommand({.advice = text,
                        .kind = StepSpec::Repair,
                        .rehearsed = true,
                        .brokers = {broker},
                        .incidents = {moves.incidents.begin(), moves.incidents.end()},
                        .hostOfBroker = broker},
                       atOrigin(origin, move));
}

} // namespace

std::optional<ChosenRepairs> repairByMovingFiles(const CaseFacts& ofCase, std::vector<RepairCandidate> candidates)
{
    const Assessment& assessment = ofCase.assessment();
    const bool canSimulate =
        assessment.verdict.complete && std::ranges::none_of(ofCase.subject().brokers(), &Broker::running);
    if (!ofCase.commands().isForOrigin() || !canSimulate) {
        return std::nullopt;
    }
    const FileMoves moves = movesForAllProblems(ofCase, candidates);
    if (moves.empty() || !startsCleanAfter(ofCase, moves)) {
        return std::nullopt;
    }

    ChosenRepairs chosen{.candidates = std::move(candidates)};
    for (const auto& [folder, ofFolder] : moves) {
        chosen.steps.push_back(moveStep(ofCase, folder, ofFolder));
    }
    chosen.steps.back().endsOutage = std::ranges::any_of(assessment.findings, causesOutage);
    for (RepairCandidate& candidate : chosen.candidates) {
        candidate.resolved = !ofCase.finding(candidate.occurrence->fix).has(Trait::Logged);
    }
    return chosen;
}

} // namespace core
