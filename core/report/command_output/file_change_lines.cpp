// The list of a directory is made in three steps:
//
//   1. Steps that one sentence can describe form a group (groupKeyOf). That sentence gives a reason only if the
//      reason holds for every file of the group.
//   2. A large group becomes one line, and a small one a line for each file. A log that is deleted or shortened
//      has its own line, except that the segments which a restore deletes are named in one.
//   3. Lines can still be many if each has its own numbers, as when 50 segments are renamed. Of such similar
//      lines only the first few are kept.

#include "core/report/command_output/file_change_lines.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "core/base/paragraph.h"
#include "core/change/plan_words.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/format/file_name.h"
#include "core/format/index_size.h"
#include "core/remedy/repair/repair_steps.h"
#include "core/remedy/repair/segment_indexes.h"

namespace core {

namespace {

using PlanSteps = std::vector<const PlanStep*>;

/// Whoever confirms a plan must see which logs it deletes or shortens, so even a brief list names this many.
constexpr std::size_t kMostLinesThatRemoveData = 20;

// What a step does

/// The files that are made from a segment's log, with the words that count them.
struct DerivedFileKind {
    FileKind file;
    IndexKind index;
    Sentence counted;
};
constexpr std::array<DerivedFileKind, 4> kDerivedFileKinds{{
    {FileKind::OffsetIndex, IndexKind::OffsetIndex, {TR_N("%n offset indexes"), "%n offset index"}},
    {FileKind::TimeIndex, IndexKind::TimeIndex, {TR_N("%n time indexes"), "%n time index"}},
    {FileKind::TxnIndex, IndexKind::TxnIndex, {TR_N("%n transaction indexes"), "%n transaction index"}},
    {FileKind::ProducerSnapshot, IndexKind::Snapshot, {TR_N("%n producer snapshots"), "%n producer snapshot"}},
}};

/// A leftover such as BASE.log.deleted is no segment file here.
bool concernsLive(const PlanStep& step, FileKind kind)
{
    const FileName name = parseFileName(step.file);
    return name.kind == kind && name.state == FileState::Live;
}

bool concernsLog(const PlanStep* step)
{
    return concernsLive(*step, FileKind::Log);
}

bool shrinksLog(const PlanStep* step)
{
    const bool changesContent = step->kind == StepKind::Write || step->kind == StepKind::Truncate;
    return changesContent && step->sizeAfter < step->before.size && concernsLog(step);
}

/// A file with an invalid name, such as "BASE - Copy.log", can hold records too.
bool deletesLog(const PlanStep& step)
{
    return step.kind == StepKind::Unlink && step.file.ends_with(".log");
}

bool removesLogData(const PlanStep& step)
{
    return deletesLog(step) || shrinksLog(&step);
}

/// The action of such a step names a second file, so it cannot follow the names of several files.
bool hasTargetName(const PlanStep& step)
{
    return step.kind == StepKind::Rename || step.kind == StepKind::RenameDir || step.kind == StepKind::MoveIn;
}

bool deletesDerivedFile(const PlanStep& step)
{
    const auto isOfKind = [&step](const DerivedFileKind& kind) { return concernsLive(step, kind.file); };
    return step.kind == StepKind::Unlink && std::ranges::any_of(kDerivedFileKinds, isOfKind);
}

bool rebuildsFromLog(const PlanStep& step)
{
    return std::ranges::any_of(kDerivedFileKinds, [&step](const DerivedFileKind& kind) {
        return step.what == Text{infoOf(kind.index).write};
    });
}

// Groups

enum class GroupAction : std::uint8_t {
    CreateDirectories,
    CopyBatches,
    CopyFiles,
    DeleteReplacedSegments, // of a replica that is restored from another
    RemoveLogData,          // any other log that is deleted or shortened
    DeleteDerivedFiles,
    Rebuild,
    AsEachStepSays,
};

struct StepGroupKey {
    GroupAction action = GroupAction::AsEachStepSays;
    std::string sharedDetail = {}; // what the steps must also have in common

    // NOLINTNEXTLINE(modernize-use-nullptr): it mistakes the 0 of the generated comparison for a pointer
    friend auto operator<=>(const StepGroupKey&, const StepGroupKey&) = default;
};

struct StepGroup {
    GroupAction action = GroupAction::AsEachStepSays;
    PlanSteps steps = {};
};

/// The directory that holds the source replica, or that replica itself if its name has no directory.
std::string folderOfSource(const PlanStep& step)
{
    return step.copiedFrom.find('/') == std::string::npos ? step.copiedFrom : parentPath(step.copiedFrom);
}

/// `isInRestoredReplica`: the partition of the step gets batches or files from another replica.
StepGroupKey groupKeyOf(const PlanStep& step, bool isInRestoredReplica)
{
    if (step.kind == StepKind::MakeDir) {
        return {.action = GroupAction::CreateDirectories};
    }
    if (isInRestoredReplica && deletesLog(step) && concernsLog(&step)) {
        return {.action = GroupAction::DeleteReplacedSegments, .sharedDetail = english(step.why)};
    }
    // A segment that shrinks must not disappear among those that only receive batches, so this test comes first.
    if (removesLogData(step)) {
        return {.action = GroupAction::RemoveLogData, .sharedDetail = step.what.sentence.many};
    }
    if (!step.copiedFrom.empty()) {
        return {.action = concernsLog(&step) ? GroupAction::CopyBatches : GroupAction::CopyFiles,
                .sharedDetail = folderOfSource(step)};
    }
    if (deletesDerivedFile(step)) {
        return {.action = GroupAction::DeleteDerivedFiles, .sharedDetail = english(step.why)};
    }
    if (rebuildsFromLog(step)) {
        return {.action = GroupAction::Rebuild};
    }
    return {.action = GroupAction::AsEachStepSays, .sharedDetail = english(step.what) + '\n' + english(step.why)};
}

std::int64_t countRebuiltEpochCheckpoints(const PlanSteps& steps)
{
    return std::ranges::count_if(steps, [](const PlanStep* step) { return rebuildsEpochsFromLog(*step); });
}

/// Directories and logs matter most, so their groups come first. Otherwise the order is that of the plan.
std::vector<StepGroup> groupSteps(PlanSteps steps)
{
    std::stable_partition(steps.begin(), steps.end(),
                          [](const PlanStep* step) { return step->file.empty() || concernsLog(step); });

    std::set<std::string> restoredDirs;
    for (const PlanStep* const step : steps) {
        if (!step->copiedFrom.empty()) {
            restoredDirs.insert(step->dir);
        }
    }

    // A single leader epoch checkpoint keeps its own line, which has the more exact reason.
    const bool joinsEpochsWithIndexes = countRebuiltEpochCheckpoints(steps) > 1;

    std::vector<StepGroup> groups;
    std::map<StepGroupKey, std::size_t> indexByKey;
    for (const PlanStep* const step : steps) {
        StepGroupKey key = groupKeyOf(*step, restoredDirs.contains(step->dir));
        if (joinsEpochsWithIndexes && rebuildsEpochsFromLog(*step)) {
            key = {.action = GroupAction::Rebuild};
        }
        const auto [known, isNew] = indexByKey.try_emplace(key, groups.size());
        if (isNew) {
            groups.push_back({.action = key.action});
        }
        groups[known->second].steps.push_back(step);
    }
    return groups;
}

// Sizes

Text exactBytesPhrase(std::uint64_t bytes)
{
    return {{TR_N("%n bytes"), "%n byte"}, {}, static_cast<std::int64_t>(bytes)};
}

/// Returns "240 bytes (30 entries)". A rounded size could be the same before and after a change.
TextArg contentSizeArg(const std::string& file, std::uint64_t bytes, std::optional<std::size_t> entries)
{
    if (!entries) {
        return arg::text(exactBytesPhrase(bytes));
    }
    const Text held{{TR_N("%n entries"), "%n entry"}, {}, static_cast<std::int64_t>(*entries)};
    const char* const pattern =
        preallocatedBytes(file, bytes, *entries) > 0 ? TR("%1 (%2, and the rest is preallocated)") : TR("%1 (%2)");
    return arg::text(sentence(pattern, {exactBytesPhrase(bytes), held}));
}

/// Empty for a step that does not change the content of a file.
Text sizeSentenceOf(const PlanStep& step)
{
    if (step.file.empty() || step.kind == StepKind::Rename || step.kind == StepKind::Attributes) {
        return {};
    }

    const TextArg before = contentSizeArg(step.file, step.before.size, step.entriesBefore);
    const TextArg after = contentSizeArg(step.file, step.sizeAfter, step.entriesAfter);
    if (!step.before.exists) {
        return sentence(TR("The new file has %1."), {after});
    }
    if (step.kind == StepKind::Unlink) {
        return sentence(TR("The file has %1."), {before});
    }
    if (step.sizeAfter == step.before.size) {
        return sentence(TR("The size stays at %1."), {after});
    }
    return sentence(step.sizeAfter < step.before.size ? TR("The file shrinks from %1 to %2.")
                                                      : TR("The file grows from %1 to %2."),
                    {before, after});
}

/// For steps with the same action. Empty if they neither delete nor shorten a log.
Text removedBytesSentenceOf(const PlanSteps& steps)
{
    std::int64_t segments = 0;
    std::uint64_t bytes = 0;
    for (const PlanStep* const step : steps) {
        if (removesLogData(*step)) {
            ++segments;
            bytes += deletesLog(*step) ? step->before.size : step->before.size - step->sizeAfter;
        }
    }
    if (segments == 0) {
        return {};
    }
    if (deletesLog(*steps.front())) {
        return sentence(TR("This removes %1 in total."), {exactBytesPhrase(bytes)});
    }
    return {
        {TR_N("%n segments shrink by %1 in total."), "%n segment shrinks by %1."}, {exactBytesPhrase(bytes)}, segments};
}

// Lines

/// Returns "FILES: What is done. Why."
Text stepSentenceFor(const Text& files, const PlanStep& step)
{
    return sentence(TR("%1: %2. %3"), {files, step.what, step.why});
}

/// Names the replica if the steps copy from only one, and otherwise the directory that holds their sources.
TextArg sourceArgOf(const PlanSteps& steps)
{
    const PlanStep& first = *steps.front();
    const auto hasSameSource = [&first](const PlanStep* step) { return step->copiedFrom == first.copiedFrom; };
    return arg::path(std::ranges::all_of(steps, hasSameSource) ? first.copiedFrom : folderOfSource(first));
}

Text whyAllAreRebuilt(const PlanSteps& steps)
{
    const auto existing = std::ranges::count_if(steps, [](const PlanStep* step) { return step->before.exists; });
    if (existing == 0) {
        return sentence(TR("They are missing."));
    }
    return sentence(existing == std::ssize(steps) ? TR("The existing files do not match it.")
                                                  : TR("They are missing or do not match it."));
}

/// Words the steps under one heading.
class DirectoryLister {
public:
    /// `namesPartitions`: the heading is a log dir, so a file is named with its partition.
    DirectoryLister(const FileListStyle& style, bool namesPartitions)
        : style_(style)
        , namesPartitions_(namesPartitions)
    {
    }

    std::vector<FileChangeLine> linesFor(PlanSteps steps) const
    {
        std::vector<SimilarLines> all;
        for (const StepGroup& group : groupSteps(std::move(steps))) {
            const std::string_view pattern = group.steps.front()->what.sentence.many;
            const bool removesData = removesLogData(*group.steps.front());
            auto similar = std::ranges::find_if(all, [&](const SimilarLines& each) {
                return each.pattern == pattern && each.removesData == removesData;
            });
            if (similar == all.end()) {
                similar = all.insert(all.end(), SimilarLines{.pattern = pattern, .removesData = removesData});
            }
            addGroup(group, *similar);
        }

        std::vector<FileChangeLine> lines;
        for (SimilarLines& similar : all) {
            std::ranges::move(similar.lines, std::back_inserter(lines));
            if (!similar.unlisted.empty()) {
                const Sentence more{TR_N("%n more files change in the same way."),
                                    "%n more file changes in the same way."};
                lines.push_back({.change = {more, {}, std::ssize(similar.unlisted)},
                                 .size = removedBytesSentenceOf(similar.unlisted),
                                 .standsForSeveral = true});
            }
        }
        return lines;
    }

private:
    /// The lines whose action is one sentence with different arguments.
    struct SimilarLines {
        std::string_view pattern = {};
        bool removesData = false; // logs and indexes are deleted with the same sentence, but are counted apart
        std::vector<FileChangeLine> lines = {};
        PlanSteps unlisted = {};
    };

    bool sharesOneLine(const StepGroup& group) const
    {
        const bool needsSingleFile = group.action == GroupAction::AsEachStepSays && hasTargetName(*group.steps.front());
        return group.steps.size() > style_.mostUngroupedFiles && group.action != GroupAction::RemoveLogData &&
               !needsSingleFile;
    }

    bool hasRoomIn(const SimilarLines& similar) const
    {
        const std::size_t lines = similar.lines.size();
        return lines < style_.mostSimilarLines || (similar.removesData && lines < kMostLinesThatRemoveData);
    }

    void addGroup(const StepGroup& group, SimilarLines& similar) const
    {
        if (!sharesOneLine(group)) {
            for (const PlanStep* const step : group.steps) {
                if (hasRoomIn(similar)) {
                    similar.lines.push_back(lineOfStep(*step));
                } else {
                    similar.unlisted.push_back(step);
                }
            }
        } else if (hasRoomIn(similar)) {
            similar.lines.push_back({.change = describeGroup(group),
                                     .size = removedBytesSentenceOf(group.steps),
                                     .standsForSeveral = true});
        } else {
            similar.unlisted.insert(similar.unlisted.end(), group.steps.begin(), group.steps.end());
        }
    }

    FileChangeLine lineOfStep(const PlanStep& step) const
    {
        // The default reason, that the directory does not exist, adds nothing.
        if (step.kind == StepKind::MakeDir && step.why == defaultWhy(step)) {
            return {.change = sentence(TR("Create the directory %1."), {nameOf(step)})};
        }
        const bool showsSize = style_.showsAllSizes || removesLogData(step);
        return {.change = stepSentenceFor(nameOf(step), step), .size = showsSize ? sizeSentenceOf(step) : Text{}};
    }

    Text describeGroup(const StepGroup& group) const
    {
        const PlanSteps& steps = group.steps;
        const PlanStep& first = *steps.front();
        switch (group.action) {
        case GroupAction::CreateDirectories:
            return sentence(TR("Create the directories %1."), {namesOf(steps, /*most=*/5)});
        case GroupAction::CopyBatches:
            return describeCopiedBatches(steps);
        case GroupAction::CopyFiles:
            return {{TR_N("Copy %n files that cannot be rebuilt, such as %2, from %1."), "Copy %2 from %1."},
                    {sourceArgOf(steps), arg::path(first.file)},
                    std::ssize(steps)};
        case GroupAction::DeleteReplacedSegments:
            return followedBy(sentence(TR("Delete %1."), {deletedLogsPhrase(steps)}), first.why);
        case GroupAction::DeleteDerivedFiles:
            return followedBy(sentence(TR("Delete %1."), {derivedFilesPhrase(steps)}), first.why);
        case GroupAction::Rebuild:
            return followedBy(sentence(TR("Rebuild %1 from the log."), {derivedFilesPhrase(steps)}),
                              whyAllAreRebuilt(steps));
        case GroupAction::RemoveLogData: // never shares a line
        case GroupAction::AsEachStepSays:
            break;
        }
        // The action and the reason of a step are worded for one file.
        return stepSentenceFor(sentence(TR("For each of %1"), {namesOf(steps, /*most=*/1)}), first);
    }

    /// The reason of such a step is the proof that its source is the same log, which differs between partitions.
    Text describeCopiedBatches(const PlanSteps& steps) const
    {
        std::set<std::string> partitions;
        for (const PlanStep* const step : steps) {
            partitions.insert(step->dir);
        }
        const Sentence intoHeading{TR_N("Copy batches from %1 into %n segments."),
                                   "Copy batches from %1 into %n segment."};
        const Sentence intoPartitions{TR_N("Copy batches from %1 into %n segments of %2."),
                                      "Copy batches from %1 into %n segment of %2."};
        const Text action{namesPartitions_ ? intoPartitions : intoHeading,
                          {sourceArgOf(steps), arg::text(partitionDirsPhrase(partitions))},
                          std::ssize(steps)};

        const Text& proof = steps.front()->why;
        const auto hasSameProof = [&proof](const PlanStep* step) { return step->why == proof; };
        return std::ranges::all_of(steps, hasSameProof) ? followedBy(action, proof) : action;
    }

    /// Returns "BASE.log (1,024 bytes) and BASE.log (512 bytes)".
    Text deletedLogsPhrase(const PlanSteps& steps) const
    {
        std::vector<Text> logs;
        for (const PlanStep* const step : steps) {
            logs.push_back(sentence(TR("%1 (%2)"), {nameOf(*step), exactBytesPhrase(step->before.size)}));
        }
        return listPhrase(logs, kMostLinesThatRemoveData);
    }

    /// Returns "2 offset indexes and 1 time index". Only a few files are named instead.
    Text derivedFilesPhrase(const PlanSteps& steps) const
    {
        constexpr std::size_t kMostNames = 2;
        if (steps.size() <= kMostNames) {
            return namesOf(steps, kMostNames);
        }

        std::vector<Text> parts;
        for (const DerivedFileKind& kind : kDerivedFileKinds) {
            const std::int64_t files =
                std::ranges::count_if(steps, [&kind](const PlanStep* step) { return concernsLive(*step, kind.file); });
            if (files > 0) {
                parts.push_back({kind.counted, {}, files});
            }
        }
        if (const std::int64_t checkpoints = countRebuiltEpochCheckpoints(steps); checkpoints > 0) {
            parts.push_back({{TR_N("%n leader epoch checkpoints"), "%n leader epoch checkpoint"}, {}, checkpoints});
        }
        return listPhrase(parts, parts.size());
    }

    Text nameOf(const PlanStep& step) const
    {
        return sentence("%1", {arg::path(namesPartitions_ || step.file.empty() ? step.path() : step.file)});
    }

    Text namesOf(const PlanSteps& steps, std::size_t most) const
    {
        std::vector<Text> names;
        for (const PlanStep* const step : steps) {
            names.push_back(nameOf(*step));
        }
        return listPhrase(names, most);
    }

    const FileListStyle& style_;
    bool namesPartitions_;
};

} // namespace

std::vector<ChangedDirectory> listFileChanges(const RepairPlan& plan, const FileListStyle& style)
{
    PlanSteps ofPartition;
    PlanSteps ofLogDir;
    for (const PlanStep& step : plan.steps) {
        const bool isInPartition = !step.dir.empty() && joinPath(plan.rootPath, step.dir) == plan.partitionPath;
        (isInPartition ? ofPartition : ofLogDir).push_back(&step);
    }

    std::vector<ChangedDirectory> directories;
    if (!ofPartition.empty()) {
        const DirectoryLister lister(style, /*namesPartitions=*/false);
        directories.push_back({.path = plan.partitionPath, .lines = lister.linesFor(std::move(ofPartition))});
    }
    if (!ofLogDir.empty()) {
        const DirectoryLister lister(style, /*namesPartitions=*/true);
        directories.push_back({.path = plan.rootPath, .lines = lister.linesFor(std::move(ofLogDir))});
    }
    return directories;
}

} // namespace core
