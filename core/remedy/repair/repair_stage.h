#pragma once
// The log dir on which repairs are planned. A repair changes only the stage's overlay, which lies in memory over the
// real log dir; the plan is later made from the difference.
//
// A RepairStage is a handle. Its copies share one overlay and one cache of the parsed root files, and its const
// functions can change both. So a checkpoint is parsed once and not once per partition, and the cost of repairing a
// partition does not depend on the number of partitions.

#include "core/io/overlay.h"
#include "core/storage/segment/partition.h"

namespace core {

/// What the case knows beyond the log dir that is repaired. The repairs of a tiered partition look for leader epochs
/// and uploads in the other log dirs. If the topic settings are unknown, they guess from the files whether it is
/// tiered.
struct Surroundings {
    std::vector<std::shared_ptr<const Directory>> logDirs = {}; // the other log dirs of its cluster
    bool knowsTopicSettings = false;                            // from the cluster metadata or a tool's output
};

class RepairStage {
public:
    /// Makes a stage with a new overlay, so `logDir` itself never changes. The conversion is implicit, so that a repair
    /// can be called with a stage or with a plain directory.
    template <class Dir>
    RepairStage(const std::shared_ptr<Dir>& logDir) // NOLINT(google-explicit-constructor): see above
        : overlay_(overlayOf(logDir))
    {
    }

    /// Makes a stage whose changes go to `overlay` itself.
    static RepairStage inPlace(const std::shared_ptr<Overlay>& overlay);

    const std::shared_ptr<Overlay>& overlay() const { return overlay_; }
    const Surroundings& surroundings() const { return *surroundings_; }
    /// Sets the surroundings of this handle, and of the copies that are made of it from now on.
    void setSurroundings(Surroundings with) { surroundings_ = std::make_shared<const Surroundings>(std::move(with)); }

    // The following functions throw Error if a file cannot be read or written.

    /// Returns the root files of the log dir, such as its checkpoints, as they are after the changes so far.
    std::shared_ptr<const RootState> root() const;
    /// Returns one of the four offset checkpoints by its file name. A missing file gives an empty checkpoint.
    const OffsetCheckpoint& checkpoint(const std::string& file) const { return cachedCheckpoint(file); }
    /// Sets a partition's line in such a checkpoint, or removes it if there is no offset. The other lines keep their
    /// bytes. Returns whether the file has changed.
    bool setCheckpointLine(const std::string& file, const PartitionDirName& name, std::optional<Offset> offset) const;

private:
    struct RootCache {
        std::shared_ptr<RootState> state; // null until it is first needed
        std::uint64_t overlayVersion = 0; // the Overlay::rootVersion() for which the cache is valid
        /// By file name. These are written back, so an unreadable file is an error here, whereas `state` takes it for
        /// an empty one.
        std::map<std::string, OffsetCheckpoint> checkpoints = {};
    };

    static std::shared_ptr<Overlay> overlayOf(const std::shared_ptr<const Directory>& logDir);
    RootCache& validCache() const;
    OffsetCheckpoint& cachedCheckpoint(const std::string& file) const;

    std::shared_ptr<Overlay> overlay_;
    std::shared_ptr<RootCache> cache_ = std::make_shared<RootCache>();
    std::shared_ptr<const Surroundings> surroundings_ = std::make_shared<const Surroundings>();
};

} // namespace core
