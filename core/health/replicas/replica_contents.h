#pragma once
// What offsets and epochs do not show: other records at the same offsets, and keys that one replica of a compacted log
// has and another lacks. Replicas that agree with each other win.

#include <map>

#include "core/health/replicas/replica_survey.h"

namespace core {

/// Compares pairs of replicas record by record, each pair once.
class RecordComparisons {
public:
    /// Both must outlive this object.
    RecordComparisons(const SurveyedPartition& surveyed, const RunContext& context)
        : surveyed_(surveyed)
        , context_(context)
    {
    }

    struct Lack {
        bool known = false;                 // all that is missing was read and looked up
        std::optional<ExtraKeys> keys = {}; // that neither a later record nor an abort explains
    };
    /// What `without` lacks of the records of `with`.
    Lack lackOf(std::size_t without, std::size_t with);
    /// The first offset at which they have different records.
    std::optional<Offset> conflictOf(std::size_t a, std::size_t b);
    /// Whether a replica besides these two has the same keys as `replica` from `offset` on.
    bool isSeconded(std::size_t replica, std::size_t against, Offset offset);

private:
    struct Pair {
        std::array<Lack, 2> lack = {};
        std::optional<Offset> conflict = {};
    };
    const Pair& pairOf(std::size_t a, std::size_t b);

    const SurveyedPartition& surveyed_;
    const RunContext& context_;
    std::map<std::pair<std::size_t, std::size_t>, Pair> pairs_;
};

struct ContentConflict {
    std::size_t replica = 0;
    std::size_t other = 0;
    Offset offset = {};
};

/// Fills in the comparison of surveyed replicas. Where their contents differ, the batches or keys of the minority
/// become holes or ReplicaState::extraKeys. Returns the differences that nothing decides.
std::vector<ContentConflict> compareContents(SurveyedPartition& surveyed, const SurveyOptions& options,
                                             const RunContext& context);

} // namespace core
