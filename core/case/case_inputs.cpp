// The first step of opening a case (case.cpp): what the inputs consist of.
//   1. The evidence that the user named is joined by that which lies around the data.
//   2. Each input is taken apart into log dirs. A log dir that several inputs lead to is added once, with a view for
//      each of them. The other log dirs of the same folder or archive are added without a view, as context.
//   3. The empty folders, and all that could not be read, are listed, so that nothing is skipped without a word.
// The constructor of Case calls them in this order. It then groups the log dirs into brokers, and only after that calls
// addOtherDisksOfFirstBroker().
//
// Case is declared in case.h, and addEvidenceAround() in open_case.h. Each input is an `Opened`, the result of opening
// one path. Its `directory` is a log dir, or a LogDirSet, which presents several log dirs (its members) as one
// directory. With the log dirs /a/b1 and /a/b2, there are three forms:
//   - One log dir. For the path /a/b1, `directory` is b1 and `logDirs` is null. The same holds for /a/b1/orders-0, with
//     "orders-0" in `partitionDir`, and for a file in it, with its name in `file`.
//   - A whole set. For the path /a, `directory` is the set of b1 and b2. Both are in view.
//   - One member of a set, as when the window shows b1 of /a. `directory` is b1, and `logDirs` is the set. b2 is
//     context.
// Below, `top` is the outermost directory of an input: the set if there is one, and else the one log dir.
// `surroundings` is the folder or archive in which the data was searched, here /a. `match` says where the data was
// found: at the path, below it (Below), or not at all (Nothing).
//
// Several paths can also have been joined into one set. A member is then `partial` if the user named only some of its
// partitions, which are in `partitions`.

#include <algorithm>
#include <fmt/format.h>

#include "core/case/broker_disks.h"
#include "core/case/case.h"
#include "core/case/evidence_search.h"
#include "core/case/find_manifest.h"
#include "core/case/listed_files.h"
#include "core/case/open_case.h"
#include "core/case/server_log/other_cluster.h"
#include "core/storage/input/log_dir_set.h"
#include "core/storage/input/lone_file.h"

namespace core {

namespace {

/// Returns a key that is equal for two paths to the same log dir. `partitionDir` is the partition that was asked for.
std::string identityOfLogDir(const Directory& directory, const std::string& partitionDir)
{
    if (const auto* const lone = dynamic_cast<const LoneFile*>(&directory)) {
        return lone->identity();
    }

    // A directory in an archive or in memory has no path to compare, and is only equal to itself.
    const std::optional<std::string> path = directory.diskPath();
    if (!path) {
        return fmt::format("{}", static_cast<const void*>(&directory));
    }

    // For the copy /tmp/orders-0, the "log dir" is /tmp without root files, and its Directory lists only orders-0. If
    // /tmp/orders-1 is given too and got the same key, its Directory would be dropped, and that partition never be
    // read.
    return realPath(*path).value_or(*path) + '\0' + (directory.hasRootFiles() ? "" : partitionDir);
}

/// Returns the partition dir by which the input has reached this log dir; empty if it has reached all of it.
std::string partitionAskedFor(const LogDirSet::Member& member, const Opened& opened, const Directory& top)
{
    const bool inputHasNoSet = member.directory.get() == &top;
    if (inputHasNoSet) {
        return opened.partitionDir;
    }
    // In a set, the member itself says which partitions it was joined for. `opened.partitionDir` is only what is in
    // view, and viewOfMember() handles that. The result just serves identityOfLogDir() to tell members without root
    // files apart, for which one name is enough.
    return member.partial && !member.partitions.empty() ? member.partitions.front() : "";
}

/// Returns what an input asks about one of the log dirs in `top`, or nothing if that log dir is only its context.
std::optional<CaseView> viewOfMember(const LogDirSet::Member& member, std::size_t input, const Opened& opened,
                                     const Directory& top)
{
    // The input is one log dir, or this member of a set. `view.dirs` stays unset if all its partitions are in view.
    const bool inputIsThisLogDir = member.directory == opened.directory;
    if (inputIsThisLogDir) {
        CaseView view{.input = input, .file = opened.file};
        if (!opened.partitionDir.empty()) {
            view.dirs = {opened.partitionDir};
        } else if (opened.what == Opened::What::File) {
            view.dirs = std::vector<std::string>(); // a root file, such as a checkpoint, puts no partition in view
        }
        return view;
    }

    // `prefix` is the path of the log dir within the input, such as "b1". Above it stays empty, because there the input
    // is the log dir itself.
    const bool inputIsWholeSet = opened.directory.get() == &top;
    if (inputIsWholeSet) {
        CaseView view{.input = input, .prefix = member.path};
        if (member.partial) {
            view.dirs = member.partitions;
        }
        return view;
    }
    return std::nullopt; // the input is another member of the set
}

/// Returns the set of log dirs that an input is, or is a member of; null for an input with a single log dir.
const LogDirSet* logDirSetOf(const Opened& opened)
{
    return opened.logDirs != nullptr ? opened.logDirs.get() : dynamic_cast<const LogDirSet*>(opened.directory.get());
}

/// Returns the empty folders beside the only log dir that was found below a given folder. The user gave /disks, where
/// data1 is a log dir and data2 is empty: data2 may be a disk that was wiped or is not mounted. Nothing is returned if
/// the user named data1 itself, and so did not ask about its neighbours, or if data1 has no root files, and so may be
/// just a folder of copied partitions.
std::vector<std::string> emptyDirsBeside(const Opened& opened)
{
    const std::optional<std::string> path = opened.directory->diskPath();
    if (opened.match != Opened::Match::Below || !path || !opened.directory->hasRootFiles()) {
        return {};
    }

    const std::shared_ptr<const Directory> parent = diskDirectory(parentPath(*path), /*hasRootFiles=*/false);
    const LogDirSet setOfOne(parent, {{folderNameOf(*path), opened.directory}});
    std::vector<std::string> empty;
    std::ranges::transform(setOfOne.emptyDirs(), std::back_inserter(empty),
                           [&parent](const std::string& dir) { return parent->displayPath(dir); });
    return empty;
}

} // namespace

void addEvidenceAround(CaseEvidence& evidence, const std::vector<CaseInput>& inputs, const RunContext& context)
{
    std::set<std::string> searched; // several partitions of one log dir may be given
    for (const CaseInput& input : inputs) {
        const std::shared_ptr<const Directory>& folder = input.opened.surroundings;
        const bool hasDataInFolder = folder != nullptr && input.opened.match != Opened::Match::Nothing;
        if (hasDataInFolder && searched.insert(identityOfLogDir(*folder, /*partitionDir=*/"")).second) {
            addEvidenceIn(evidence, *folder, context);
        }
        // The user may have extracted an archive and opened just one log dir of it. The archive's list of the broker's
        // files then lies in a parent folder, outside `surroundings`. It tells files that were not sent from lost ones.
        addFileListAbove(evidence, *input.opened.directory, context);
        addManifestsOf(evidence, input.opened);
    }
}

void Case::gatherEvidence(const CaseEvidence* named, const RunContext& context)
{
    CaseEvidence all = named != nullptr ? *named : CaseEvidence();
    addEvidenceAround(all, inputs_, context);
    all.stories = storiesOf(all.logs);
    forgetTopicsOfOtherClusters(all.logs, all.stories);
    compareHosts(all.hosts);

    // With only logs and settings, an empty log dir stands in for the data, so that the case has a broker to check.
    // The paths move to that input, since paths() would otherwise list them twice.
    if (inputs_.empty() && !all.empty()) {
        hasData_ = false;
        inputs_.push_back({.opened = {.directory = memoryDirectory({})}, .paths = std::exchange(all.paths, {})});
    }
    evidence_ = std::make_shared<const CaseEvidence>(std::move(all));
}

void Case::addLogDirsOf(std::size_t input, LogDirsByIdentity& added)
{
    // `top` has all log dirs of the input, including those that are only context.
    const Opened& opened = inputs_[input].opened;
    const std::shared_ptr<const Directory> top = opened.logDirs != nullptr ? opened.logDirs : opened.directory;

    // Log dirs are either listed by the user one by one, or found by searching a folder. groupBrokers() needs to know:
    // listed ones probably belong together, so a contradiction among them is more likely a wrong disk than another
    // broker.
    const auto* const set = dynamic_cast<const LogDirSet*>(top.get());
    if (set != nullptr && set->origin() == LogDirOrigin::Found) {
        origin_ = LogDirOrigin::Found;
    }

    for (const LogDirSet::Member& member : logDirsIn(top)) {
        const std::string identity = identityOfLogDir(*member.directory, partitionAskedFor(member, opened, *top));
        if (added.emplace(identity, logDirs_.size()).second) {
            logDirs_.push_back({.directory = member.directory, .path = member.path});
        }
        if (std::optional<CaseView> view = viewOfMember(member, input, opened, *top)) {
            logDirs_[added.at(identity)].views.push_back(std::move(*view));
        }
    }
}

void Case::addPeerCopy(const CaseInput& copy, LogDirsByIdentity& added)
{
    std::ranges::copy(copy.paths, std::back_inserter(peerCopies_));
    const std::shared_ptr<const Directory>& top = copy.opened.directory;
    for (const LogDirSet::Member& member : logDirsIn(top)) {
        const std::string identity = identityOfLogDir(*member.directory, partitionAskedFor(member, copy.opened, *top));
        if (added.emplace(identity, logDirs_.size()).second) {
            logDirs_.push_back({.directory = member.directory, .path = member.path, .isPeerCopy = true});
        }
    }
}

/// Adds the log dirs of --log-dir, by which the user states that the broker has these disks too. So they are not
/// grouped by their meta.properties. They get no view, and are only context.
void Case::addOtherDisksOfFirstBroker(LogDirsByIdentity& added)
{
    if (brokers_.empty()) {
        return;
    }
    for (const std::shared_ptr<const Directory>& disk : given_.otherLogDirs) {
        if (added.emplace(identityOfLogDir(*disk, /*partitionDir=*/""), logDirs_.size()).second) {
            brokers_.front().logDirs.push_back(logDirs_.size());
            logDirs_.push_back({.directory = disk, .path = disk->displayPath({})});
        }
    }
}

/// Fills emptyDirs_, the folders that may be wiped or unmounted disks. empty_disks.cpp later gives each to the broker
/// whose log dirs have the most similar path, and users see them in findings. So a folder is named like the log dirs
/// beside it: within a set by its path there ("broker-1/data2"), and otherwise in full ("/mnt/data2").
/// Only the folders that the user gave are tested for duplicates. One that two inputs both find is listed twice.
void Case::listEmptyDirs()
{
    std::set<std::string> realPaths;
    for (const CaseInput& input : inputs_) {
        if (const LogDirSet* const set = logDirSetOf(input.opened)) {
            for (const std::string& dir : set->emptyDirs()) {
                emptyDirs_.push_back(dir);
                realPaths.insert(realPath(set->displayPath(dir)).value_or(dir));
            }
        } else {
            for (const std::string& dir : emptyDirsBeside(input.opened)) {
                emptyDirs_.push_back(dir);
                realPaths.insert(realPath(dir).value_or(dir));
            }
        }
    }

    // An empty folder that the user gave may also be one of those that were found beside the log dirs.
    for (const GivenPath& given : evidence_->given) {
        if (given.role != GivenPath::Role::EmptyFolder) {
            continue;
        }
        const std::string path = realPath(given.path).value_or(given.path);
        if (realPaths.insert(path).second) {
            emptyDirs_.push_back(path);
        }
    }
}

void Case::listUnread()
{
    for (const CaseInput& input : inputs_) {
        if (const LogDirSet* const set = logDirSetOf(input.opened)) {
            for (const Error& error : set->unsearched()) {
                unread_.push_back({Unread::Kind::Data, error});
            }
        }
        if (input.opened.archive != nullptr && input.opened.archive->damage) {
            unread_.push_back({Unread::Kind::Data, *input.opened.archive->damage});
        }
    }

    for (const GivenPath& given : evidence_->given) {
        const bool couldNotBeUsed = given.why.has_value();
        if (couldNotBeUsed) {
            const bool isEmpty = given.role == GivenPath::Role::EmptyFolder;
            unread_.push_back({isEmpty ? Unread::Kind::EmptyFolder : Unread::Kind::Data, *given.why, given.path});
        }
    }

    for (const Error& error : evidence_->unread) {
        unread_.push_back({Unread::Kind::Evidence, error});
    }

    // The searches for data and for evidence both meet a folder that may not be read. It is listed once.
    std::set<std::string> listed;
    std::erase_if(unread_, [&listed](const Unread& each) { return !listed.insert(each.why.detail).second; });
}

std::vector<std::string> Case::paths() const
{
    std::vector<std::string> paths;

    // `evidence_->given` has all paths in the order in which the user typed them. It no longer fits when the window
    // shows one log dir or partition of the case: that part is then the only input, and has no typed path.
    const auto hasNoPath = [](const CaseInput& input) { return input.paths.empty(); };
    if (!evidence_->given.empty() && std::ranges::none_of(inputs_, hasNoPath)) {
        std::ranges::transform(evidence_->given, std::back_inserter(paths), &GivenPath::path);
        return paths;
    }

    for (const CaseInput& input : inputs_) {
        const Opened& opened = input.opened;
        if (hasNoPath(input)) {
            paths.push_back(opened.directory->displayPath(joinPath(opened.partitionDir, opened.file)));
        }
        std::ranges::copy(input.paths, std::back_inserter(paths));
    }
    std::ranges::copy(evidence_->paths, std::back_inserter(paths));
    return paths;
}

} // namespace core
