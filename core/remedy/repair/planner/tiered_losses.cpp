#include "core/remedy/repair/planner/tiered_losses.h"

#include <algorithm>

#include "core/broker/cleanup/remote_uploads.h"
#include "core/case/case.h"
#include "core/diagnosis/offsets/gap_causes.h"
#include "core/diagnosis/offsets/witnesses.h"
#include "core/remedy/repair/tiered_epochs.h"

namespace core {

namespace {

/// By partition dir. A loss with `records` is of batches that repeat an offset or have diverged, and leaves no gap.
std::map<std::string, OffsetSet> gapsLeftBy(const LogDirWork& work)
{
    std::map<std::string, std::vector<OffsetSpan>> spans;
    for (const LostRange& range : work.made().lost) {
        if (range.records == 0 && range.from < range.to) {
            spans[range.dir].push_back({range.from, range.to});
        }
    }

    std::map<std::string, OffsetSet> gaps;
    for (auto& [dir, ofDir] : spans) {
        gaps[dir] = OffsetSet(std::move(ofDir));
    }
    return gaps;
}

/// Looks up what tiered storage has of the partitions of one log dir. Its root files name every partition, so they are
/// read only once.
class TieredOffsets {
public:
    TieredOffsets(const Case& files, std::size_t logDir)
        : directory_(files.logDirs()[logDir].directory)
        , root_(readRoot(*directory_))
    {
    }

    OffsetSet of(const std::string& dir, RemoteUploads& uploads, const RunContext& context) const
    {
        if (!root_) {
            return {};
        }
        const Result<PartitionDir> partition = glancePartition(directory_, dir, root_.value());
        if (!partition || !uploads.uploadedOffset(partition.value(), context)) {
            return {};
        }
        std::vector<OffsetSpan> spans{{Offset{}, tieredEndOf(partition.value(), uploads, context)}};

        // An old copy of the replica does not know the leader epochs in which the log went on.
        const std::vector<EpochEntry> epochs = checkpointedEpochs(partition.value());
        const std::optional<Offset> logEnd = glanceLogEnd(partition.value());
        for (const UploadedEpochs::Part& part : uploads.storedParts(partition.value(), context)) {
            if (!epochs.empty() && part.epoch > epochs.back().epoch && logEnd && part.from >= *logEnd) {
                spans.push_back({part.from, part.to});
            }
        }
        return OffsetSet(std::move(spans));
    }

private:
    std::shared_ptr<const Directory> directory_;
    Result<std::shared_ptr<const RootState>> root_;
};

} // namespace

Status refuseLossOfTieredOffsets(const Case& before, const Case& after, const std::map<std::size_t, LogDirWork>& work,
                                 const RunContext& context)
{
    for (const auto& [logDir, ofLogDir] : work) {
        RETURN_IF_ERROR(refuseLossOfTieredOffsets(before, after, logDir, ofLogDir, context));
    }
    return Done{};
}

Status refuseLossOfTieredOffsets(const Case& before, const Case& after, std::size_t logDir, const LogDirWork& work,
                                 const RunContext& context)
{
    const std::map<std::string, OffsetSet> gapsByDir = gapsLeftBy(work);
    if (gapsByDir.empty()) {
        return Done{};
    }

    const std::shared_ptr<RemoteUploads> uploads = uploadsIn(before, before.brokerOf(logDir));
    const TieredOffsets tieredBefore(before, logDir);
    const TieredOffsets tieredAfter(after, logDir);
    for (const auto& [dir, gaps] : gapsByDir) {
        // A wrong leader-epoch-checkpoint hides the uploads before the plan, and a shortened one after it.
        const OffsetSet stored = tieredBefore.of(dir, *uploads, context) | tieredAfter.of(dir, *uploads, context);
        if (const OffsetSet tiered = commonOffsets(gaps, stored); !tiered.empty()) {
            return makeError(Errc::Refused, TR("%1 Nothing was changed"), {whyTieredOffsetsStay(dir, tiered)});
        }
    }
    return Done{};
}

} // namespace core
