#include "core/report/command_output/omission_list.h"

#include <algorithm>

#include "core/base/paragraph.h"
#include "core/case/case.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/format/file_name.h"

namespace core {

namespace {

/// Empty if the plan is for a whole log dir.
std::string onlyPartitionOf(const RepairPlan& plan)
{
    return plan.partitionPath == plan.rootPath ? std::string() : lastName(plan.partitionPath);
}

/// The file or directory that the omission is about, relative to the log dir. Empty for a general warning.
std::string subjectOfOmission(const RepairPlan& plan, const PlanOmission& omission)
{
    const std::string file =
        omission.file.empty() && omission.segment ? segmentFileName(*omission.segment, ".log") : omission.file;

    // A plan for one partition may name that partition's files without their directory.
    const FileKind kind = parseFileName(file).kind;
    const bool lacksDirectory = file.find('/') == std::string::npos && kind != FileKind::Foreign && !isRootFile(kind);
    return lacksDirectory ? joinPath(onlyPartitionOf(plan), file) : file;
}

/// The files that the plan changes, and the partitions in which it changes a file or accepts a loss.
std::set<std::string> pathsChangedBy(const RepairPlan& plan)
{
    std::set<std::string> paths;
    for (const PlanStep& step : plan.steps) {
        paths.insert(step.path());
        paths.insert(step.dir);
    }
    for (const LostRange& range : plan.lost) {
        paths.insert(range.dir);
    }
    return paths;
}

/// Returns "/data/" for "/data/kafka-1" and "/data/kafka-2". There must be at least one path.
std::string sharedParentOf(const std::vector<std::string>& paths)
{
    std::string shared = paths.front();
    for (const std::string& path : paths) {
        shared.erase(std::ranges::mismatch(shared, path).in1, shared.end());
    }
    const std::size_t slash = shared.rfind('/');
    const bool sharesOnlyRoot = slash == std::string::npos || slash == 0;
    return sharesOnlyRoot ? std::string() : shared.substr(0, slash + 1);
}

} // namespace

void OmissionList::nameLogDirsOf(const Case& subject)
{
    std::vector<std::string> paths;
    for (const CaseLogDir& logDir : subject.logDirs()) {
        if (std::optional<std::string> path = logDir.directory->diskPath()) {
            paths.push_back(std::move(*path));
        }
    }
    if (paths.size() > 1) {
        parentOfLogDirs_ = sharedParentOf(paths);
    }
}

void OmissionList::add(const RepairPlan& plan, const std::vector<PlanOmission>& omissions,
                       bool isOneOfSeveralPartitions)
{
    if (omissions.empty()) {
        return;
    }

    const std::set<std::string> changed = pathsChangedBy(plan);
    const std::string subjectOfWarnings = isOneOfSeveralPartitions ? onlyPartitionOf(plan) : std::string();
    for (const PlanOmission& omission : omissions) {
        const std::string subject = subjectOfOmission(plan, omission);
        const bool isSkipped = !subject.empty() && !changed.contains(subject);
        Entry& entry = entryFor(isSkipped ? Kind::Skipped : Kind::Caution, omission.why);

        std::string place = placeOf(plan, subject.empty() ? subjectOfWarnings : subject);
        if (!place.empty()) {
            entry.places.insert(std::move(place));
        }
    }
}

OmissionList::Entry& OmissionList::entryFor(Kind kind, const Text& reason)
{
    const auto [known, isNew] = indexByEnglishReason_.try_emplace({kind, english(reason)}, entries_.size());
    if (isNew) {
        entries_.push_back({.kind = kind, .reason = reason});
    }
    return entries_[known->second];
}

std::string OmissionList::placeOf(const RepairPlan& plan, const std::string& pathInLogDir) const
{
    if (!parentOfLogDirs_) {
        return pathInLogDir;
    }

    // A broker with an empty folder has no plan of its own, so the plan of a neighbouring log dir names it "../NAME".
    constexpr std::string_view kUp = "../";
    const std::string path = pathInLogDir.starts_with(kUp)
                                 ? joinPath(parentPath(plan.rootPath), pathInLogDir.substr(kUp.size()))
                                 : joinPath(plan.rootPath, pathInLogDir);
    return path.starts_with(*parentOfLogDirs_) ? path.substr(parentOfLogDirs_->size()) : path;
}

std::vector<Text> OmissionList::sentences(bool verbose) const
{
    constexpr std::size_t kMostNamedPlaces = 6;

    std::vector<Text> all;
    for (const Entry& entry : entries_) {
        const auto addSentenceAbout = [&](const Text& places) {
            const char* const pattern =
                entry.kind == Kind::Skipped ? TR("This plan skips %1: %2") : TR("Note on %1: %2");
            all.push_back(sentence(pattern, {places, entry.reason}));
        };
        std::vector<Text> places;
        for (const std::string& place : entry.places) {
            places.push_back(sentence("%1", {arg::path(place)}));
        }

        if (places.empty()) {
            all.push_back(sentence(TR("Note: %1"), {entry.reason}));
        } else if (verbose && places.size() > kMostNamedPlaces) {
            std::ranges::for_each(places, addSentenceAbout); // one sentence could have thousands of names
        } else {
            addSentenceAbout(listPhrase(places, kMostNamedPlaces));

            const bool isShortened = places.size() > kMostNamedPlaces + 1; // listPhrase() never says "and 1 more"
            if (isShortened) {
                all.back() = followedBy(all.back(), sentence(TR("Add --verbose for the full list.")));
            }
        }
    }
    return all;
}

} // namespace core
