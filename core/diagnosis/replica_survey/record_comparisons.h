#pragma once
// Compares replicas record by record. Each replica of a compacted log is cleaned on its own, so their batches differ
// all the time, and only their keys show whether they still hold the same data. A replica is named by its index in the
// SurveyedPartition.

#include <array>
#include <map>
#include <span>

#include "core/diagnosis/replica_survey/surveyed_partition.h"

namespace core {

/// Whether the replica has intact batches of the current topic, and has not diverged from the partition's history.
/// One that is to be replaced for its overlapping segments does not count, since it mixes two states of the log.
bool followsPartitionHistory(const SurveyedPartition& surveyed, std::size_t replica);

/// Whether the replica's log is long enough to have had every tombstone that any replica may have removed since.
bool hasSeenCleanedTombstones(const SurveyedPartition& surveyed, std::size_t replica);

/// Whether it means anything that the replica has or lacks the record at `offset`. It does not if the replica has
/// diverged, has a hole there, or ends before a tombstone that could have deleted the record.
bool canTestifyAboutRecord(const SurveyedPartition& surveyed, std::size_t replica, Offset offset);

/// Answers questions about pairs of replicas. A pair is read when it is first asked about, and only once.
class RecordComparisons {
public:
    /// Both arguments must outlive this object.
    RecordComparisons(const SurveyedPartition& surveyed, const RunContext& context)
        : surveyed_(surveyed)
        , context_(context)
    {
    }

    /// What one replica lacks of the records of another.
    struct Lack {
        /// Whether every lacking record was read and looked up. Only then does an empty `keys` prove anything.
        bool isComplete = false;
        /// The lacking keys that neither a later record nor an aborted transaction explains.
        std::optional<ExtraKeys> keys = {};
        /// Like `isComplete`, for the offsets before the first conflict. Nothing is counted from there on.
        bool isCompleteBeforeConflict = false;
    };
    /// The direction in which two replicas are compared.
    struct Roles {
        std::size_t lacking = 0;
        std::size_t holder = 0;
    };
    /// What the replica `lacking` lacks of the records of the replica `holder`.
    Lack lackOf(Roles roles);

    /// What may be lost if the whole log of `holder` is replaced with that of `lacking`. Nothing if it is proven that
    /// no key is. A count of 0 stands for an unknown number. The records after a divergence are not included.
    std::optional<ExtraKeys> keysAtRiskOfReplacement(Roles roles);

    /// The first offset at which both replicas have a record, and not the same.
    std::optional<Offset> conflictOf(std::size_t a, std::size_t b);

    /// Whether a third replica has the same keys as `replica`, and so sides with it against the replica `against`. The
    /// two differ about the record at `offset`, and `replica` may be the one that lacks it or the one that has it.
    bool thirdReplicaSidesWith(std::size_t replica, std::size_t against, Offset offset);

private:
    /// The indexes of two replicas. In `pairs_`, the lower one comes first.
    using Sides = std::array<std::size_t, 2>;
    struct ComparedPair {
        std::array<Lack, 2> lackOfSide = {};
        std::optional<Offset> conflict = {};
    };
    const ComparedPair& pairOf(std::size_t a, std::size_t b);
    ComparedPair compare(const Sides& sides) const;
    ComparedPair compare(const Sides& sides, const std::array<std::span<const Segment>, 2>& segments) const;
    std::optional<ExtraKeys> keysAtRiskInOverlappingLog(Roles roles);
    std::optional<ExtraKeys> keysInDoubt(const Lack& lack, Roles roles);
    bool haveSameKeys(std::size_t a, std::size_t b);

    const SurveyedPartition& surveyed_;
    const RunContext& context_;
    std::map<Sides, ComparedPair> pairs_;
};

} // namespace core
