// Changed copies of a case: with less in view, with other statements of the user, or with the files as a repair would
// leave them. A copy keeps the brokers as they were recognised, so it costs far less than opening a case, and what
// leaves the view stays as context.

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
        if (isOfThisLogDir && (!view.dirs || std::ranges::count(*view.dirs, name) > 0)) {
            kept.push_back(name);
        }
    }
    return kept;
}

} // namespace

Case Case::assuming(StartOptions given) const
{
    // The disks and the metadata that were given have gone into the brokers, which are not recognised again.
    given.otherLogDirs = given_.otherLogDirs;
    given.cluster = given_.cluster;

    Case copy = *this;
    copy.given_ = std::move(given);
    copy.settleTimesAndSettings();
    return copy;
}

Case Case::narrowedTo(const std::vector<std::string>& dirs) const
{
    Case copy = *this;
    for (CaseLogDir& logDir : copy.logDirs_) {
        for (CaseView& view : logDir.views) {
            view.dirs = wantedDirsIn(view, dirs);
            view.file.clear();
        }
    }
    return copy;
}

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
            // The first view is reused, so that the partitions keep the names that they have in its input.
            logDir.views.resize(1);
            logDir.views.front().dirs = partitionDirs;
            logDir.views.front().file.clear();
        }

        if (!logDir.views.empty()) {
            copy.brokers_[logDir.broker].inView = true;
        }
    }
    return copy;
}

Case Case::showing(CaseInput part) const
{
    const std::size_t logDir = indexOf(part.opened.directory.get());
    Case copy = viewing({{logDir, std::nullopt}});

    // `part` becomes the only input, so the view is that of input 0 and has no prefix.
    CaseView view;
    if (!part.opened.partitionDir.empty()) {
        view.dirs = {part.opened.partitionDir};
    }
    copy.logDirs_[logDir].directory = part.opened.directory;
    copy.logDirs_[logDir].views = {std::move(view)};
    copy.inputs_ = {std::move(part)};
    return copy;
}

Case Case::withCopies(std::size_t logDir, ReplicaCopies copies) const
{
    Case copy = *this;
    copy.logDirs_.at(logDir).copies = std::make_shared<const ReplicaCopies>(std::move(copies));
    return copy;
}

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

Case Case::afterChange(std::shared_ptr<const Directory> changed, const std::vector<std::string>& dirs,
                       const RunContext& context) const
{
    const std::size_t logDirInView = indexOf();
    Case copy = afterChanges({{logDirInView, std::move(changed)}}, /*metadataChanged=*/true, context);

    CaseView view;
    if (!dirs.empty()) {
        view.dirs = dirs;
    }
    copy.logDirs_.at(logDirInView).views = {std::move(view)};
    return copy;
}

} // namespace core
