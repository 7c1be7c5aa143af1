// Changed copies of a case: with less in view, with other statements of the user, or with the files as a repair would
// leave them. A copy keeps the brokers as they were recognised, so it costs far less than opening a case, and what
// leaves the view stays as context.
//
// These are members of Case (case.h). Each log dir of a case has a CaseView for each input that asks about it, and none
// if it is only context. A view's `dirs` are the partition dirs in view: all if `dirs` is unset, and none if it is an
// empty list. Its `file` is set if the user asked about a single file.
//
// Three functions change the view, for different callers:
//   - narrowedTo() takes partitions as the user sees them ("broker-1/orders-0"), as for a report on a selection.
//   - viewing() takes log dirs by index, for the planner, which checks again only what a repair touches.
//   - showing() replaces the inputs too, for the window, when the user opens one part of a larger case.

#include <algorithm>

#include "core/case/case.h"

namespace core {

namespace {

/// Returns the names of those `wanted` partition dirs that the view has. `wanted` are paths within the input, such as
/// "broker-1/orders-0".
std::vector<std::string> wantedDirsIn(const CaseView& view, const std::vector<std::string>& wanted)
{
    std::vector<std::string> kept;
    for (const std::string& path : wanted) {
        const std::string name = lastName(path);
        const bool isOfThisLogDir = joinPath(view.prefix, name) == path;
        const bool viewHasAllDirs = !view.dirs.has_value();
        if (isOfThisLogDir && (viewHasAllDirs || std::ranges::count(*view.dirs, name) > 0)) {
            kept.push_back(name);
        }
    }
    return kept;
}

} // namespace

/// Applies other settings, another Kafka version or another time, as when the user changes them in the window.
Case Case::assuming(StartOptions given) const
{
    // The caller's `otherLogDirs` and `cluster` are ignored. The brokers were built from the original ones, and to
    // change those, the case must be opened again.
    given.otherLogDirs = given_.otherLogDirs;
    given.cluster = given_.cluster;

    Case copy = *this;
    copy.given_ = std::move(given);
    copy.settleTimesAndSettings();
    copy.settleSources();
    return copy;
}

/// Only chooses among partitions. Every log dir keeps its views, even with no partition left in them, so the same
/// brokers stay in view.
Case Case::narrowedTo(const std::vector<std::string>& dirs) const
{
    Case copy = *this;
    for (CaseLogDir& logDir : copy.logDirs_) {
        for (CaseView& view : logDir.views) {
            view.dirs = wantedDirsIn(view, dirs);
            view.file.clear(); // the caller asks about whole partitions, so a single file widens to its partition
        }
    }
    return copy;
}

/// Keeps only these log dirs in view, each with the listed partition dirs, or with its present views if it has no list.
/// The other log dirs become context, and so does a broker that has none left in view.
Case Case::viewing(const std::map<std::size_t, std::optional<std::vector<std::string>>>& logDirs) const
{
    Case copy = *this;
    for (Broker& broker : copy.brokers_) {
        broker.inView = false;
    }

    for (std::size_t i = 0; i < logDirs_.size(); ++i) {
        CaseLogDir& logDir = copy.logDirs_[i];
        if (!logDirs.contains(i)) {
            logDir.views.clear();
        } else if (const std::optional<std::vector<std::string>>& partitionDirs = logDirs.at(i)) {
            // One view is enough to check the listed partitions. The first is reused, so that they keep the names that
            // they have in its input, and those of other inputs are dropped. A log dir that was only context gets a new
            // view, without a prefix.
            logDir.views.resize(1);
            logDir.views.front().dirs = partitionDirs;
            logDir.views.front().file.clear(); // whole partitions, as in narrowedTo()
        }

        if (logDir.isInView()) {
            copy.brokers_[logDir.broker].inView = true;
        }
    }
    return copy;
}

/// Returns what opening `part` alone would give, but with the rest of this case as context. `part` is a log dir in
/// view, or one of its partition dirs.
Case Case::showing(CaseInput part) const
{
    const std::size_t logDir = indexOf(part.opened.directory.get());
    Case copy = viewing({{logDir, std::nullopt}});

    // `part` becomes the only input, so the view is that of input 0 and has no prefix.
    CaseView view;
    if (!part.opened.partitionDir.empty()) {
        view.dirs = {part.opened.partitionDir};
    }
    // If a log dir was opened twice, indexOf() has found it by its path, and `part` has another Directory object than
    // the case. The copy takes that of `part`, as a case opened from it would.
    copy.logDirs_[logDir].directory = part.opened.directory;
    copy.logDirs_[logDir].views = {std::move(view)};
    copy.inputs_ = {std::move(part)};
    return copy;
}

/// Attaches the copies that the user named with --replica.
Case Case::withCopies(std::size_t logDir, ReplicaCopies copies) const
{
    Case copy = *this;
    copy.logDirs_.at(logDir).copies = std::make_shared<const ReplicaCopies>(std::move(copies));
    return copy;
}

/// Replaces log dirs by what they would be after a repair, usually overlays. The view stays as it is. Reading the
/// metadata is slow, so a caller that knows it to be unchanged passes false for `metadataChanged`.
Case Case::afterChanges(const std::map<std::size_t, std::shared_ptr<const Directory>>& changed, bool metadataChanged,
                        const RunContext& context) const
{
    Case copy = *this;
    for (const auto& [logDir, directory] : changed) {
        copy.logDirs_.at(logDir).directory = directory;
    }

    // Every broker in view is read again, since it may have borrowed the changed metadata from a peer.
    if (metadataChanged) {
        for (Broker& broker : copy.brokers_) {
            if (broker.inView) {
                copy.readMetadataAndVersion(broker, context);
            }
        }
        copy.catchUpWithPeers(context);
        copy.settleTimesAndSettings();
    }
    return copy;
}

/// The form of afterChanges() for a command that works on one log dir, which is the first in view. Unlike that
/// function, it also replaces the log dir's views: `dirs` are then in view, under their bare names, and an empty `dirs`
/// means all partitions. The caller does not say what has changed, so the metadata is read again to be safe.
Case Case::afterChange(std::shared_ptr<const Directory> changed, const std::vector<std::string>& dirs,
                       const RunContext& context) const
{
    const std::size_t logDirInView = firstLogDirInView();
    Case copy = afterChanges({{logDirInView, std::move(changed)}}, /*metadataChanged=*/true, context);

    CaseView view;
    if (!dirs.empty()) {
        view.dirs = dirs;
    }
    copy.logDirs_.at(logDirInView).views = {std::move(view)};
    return copy;
}

} // namespace core
