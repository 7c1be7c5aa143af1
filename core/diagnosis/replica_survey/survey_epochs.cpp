// A replica stores its leader epochs twice: in each batch header, and in leader-epoch-checkpoint. No checksum covers
// either, so where they disagree, either can be wrong. A wrong epoch would make the replica seem to have diverged.
//
// A run is an outlier if it is more likely to be wrong than the checkpoint: it is a single batch, or its epoch breaks
// the rule that epochs never fall along a log. If all runs that disagree are outliers, the checkpoint is believed and
// the outliers count as damage. Otherwise the checkpoint is wrong, and the batches alone tell the history.

#include "core/diagnosis/replica_survey/survey_epochs.h"

#include <algorithm>

namespace core {

namespace {

/// Compares the runs of a replica, which are named by their index, with its leader epoch checkpoint.
class RunEpochJudge {
public:
    RunEpochJudge(const ReplicaState& state, std::span<const BatchRun> runs)
        : state_(state)
        , runs_(runs)
    {
    }

    bool isCheckpointCredible() const
    {
        if (state_.epochs.empty()) {
            return false;
        }
        for (std::size_t i = 0; i < runs_.size(); ++i) {
            if (contradictsCheckpoint(runs_[i]) && !isOutlier(i)) {
                return false;
            }
        }
        return true;
    }

    bool isOutlier(std::size_t i) const
    {
        // The files of a running broker change while they are read, so a disagreement does not prove damage.
        // Without outliers, any disagreement makes the checkpoint not credible. That is intended: it was read before
        // the batches, and may lack the newest epoch.
        if (state_.running) {
            return false;
        }

        const BatchRun& run = runs_[i];
        if (!run.isSingleBatch) {
            return contradictsCheckpoint(run) && (precedesLowerEpoch(i) || followsHigherEpoch(i));
        }
        // A negative epoch means none, and contradicts no checkpoint. It is still wrong after a batch that has one.
        // That only holds for a single batch, as one corrupt header leaves it. Several in a row are taken for what the
        // broker wrote, since batches of magic 0 and 1 have no epoch.
        const bool hasLostItsEpoch = run.epoch < 0 && i > 0 && runs_[i - 1].epoch >= 0;
        return contradictsCheckpoint(run) || hasLostItsEpoch;
    }

private:
    /// The checkpoint says nothing about batches without an epoch, or about offsets before its first entry.
    bool contradictsCheckpoint(const BatchRun& run) const
    {
        const auto differsAt = [&](Offset offset) { return state_.epochAt(offset).value_or(run.epoch) != run.epoch; };
        const Offset lastOffset = run.offsets.to + -1; // `to` is exclusive
        return run.epoch >= 0 && (differsAt(run.offsets.from) || differsAt(lastOffset));
    }

    /// Whether the next run has a lower epoch, and the checkpoint on its side.
    bool precedesLowerEpoch(std::size_t i) const
    {
        if (i + 1 == runs_.size()) {
            return false;
        }
        const BatchRun& next = runs_[i + 1];
        const bool epochFalls = next.epoch >= 0 && next.epoch < runs_[i].epoch;
        return epochFalls && !contradictsCheckpoint(next);
    }

    /// Whether the previous run has a higher epoch, and the checkpoint on its side.
    ///
    /// Several batches whose offsets continue exactly from the previous run look like the broker's own writes. As a
    /// precaution they are not called damage, although their epoch falls: the checkpoint is distrusted instead, and the
    /// records are kept. A run with too high an epoch gets no such benefit in precedesLowerEpoch(). If it were
    /// believed, it would hide the epochs of all later runs in epochEntriesOfRuns().
    bool followsHigherEpoch(std::size_t i) const
    {
        if (i == 0) {
            return false;
        }
        const BatchRun& previous = runs_[i - 1];
        const bool epochFalls = previous.epoch > runs_[i].epoch;
        const bool offsetsContinue = previous.offsets.to == runs_[i].offsets.from;
        return epochFalls && !contradictsCheckpoint(previous) && !offsetsContinue;
    }

    const ReplicaState& state_;
    std::span<const BatchRun> runs_;
};

/// As in Kafka's log recovery, each batch with a higher epoch than all before it begins an entry.
std::vector<EpochEntry> epochEntriesOfRuns(std::span<const BatchRun> runs)
{
    std::vector<EpochEntry> entries;
    std::int32_t highest = -1;
    for (const BatchRun& run : runs) {
        if (run.epoch > highest) {
            highest = run.epoch;
            entries.push_back({run.epoch, run.offsets.from});
        }
    }
    return entries;
}

} // namespace

void reconcileLeaderEpochs(ReplicaState& state, std::vector<BatchRun>& runs, std::vector<SegmentPosition>& misplaced)
{
    const RunEpochJudge judge(state, runs);
    if (!judge.isCheckpointCredible()) {
        state.epochs = epochEntriesOfRuns(runs);
        return;
    }

    // Each run is judged by its original neighbours, so none is removed before all are judged.
    std::vector<BatchRun> kept;
    for (std::size_t i = 0; i < runs.size(); ++i) {
        if (judge.isOutlier(i)) {
            // The whole run becomes part of a hole. One position is enough to mark that hole as having misplaced
            // batches.
            misplaced.push_back({runs[i].segment, runs[i].pos});
        } else {
            kept.push_back(runs[i]);
        }
    }
    runs = std::move(kept);
}

} // namespace core
