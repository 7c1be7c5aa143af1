#include "core/health/replicas/replica_contents.h"

#include <algorithm>

#include "core/compare/compare.h"
#include "core/health/replicas/replica_accounts.h"
#include "core/health/replicas/replica_vote.h"
#include "core/segment/decode.h"
#include "core/segment/log_cursor.h"
#include "core/segment/scrubbed.h"

namespace core {

namespace {

constexpr std::size_t kMostKeyBytes = 40;
/// Foreign batches with high offsets hide those after them, so one vote may not see all.
constexpr int kMostVotes = 3;

/// Nothing for a record without a key, which the cleaner removes.
std::optional<std::string> keyOfRecord(const PartitionDir& files, Offset offset, const RunContext& context)
{
    const Segment* const segment = files.segmentOf(offset);
    if (segment == nullptr) {
        return std::string();
    }
    LogCursor cursor(files, {segment, 1}, context, [](const Error&) {});
    while (cursor.front() != nullptr && (!cursor.front()->sound || cursor.front()->batch.header.lastOffset < offset)) {
        cursor.pop();
    }
    std::optional<std::string> key = std::string();
    if (const LogCursor::Item* const item = cursor.front()) {
        BatchDecoder().decode(cursor.logOf(*item), item->batch.header, [&](const Record& record) {
            if (record.offset == offset) {
                key = record.key ? std::optional<std::string>(textOf(*record.key).substr(0, kMostKeyBytes))
                                 : std::nullopt;
            }
            return record.offset < offset;
        });
    }
    return key;
}

bool sharesTheHistory(const SurveyedPartition& surveyed, std::size_t i)
{
    const ReplicaNeeds& needs = surveyed.comparison.needs[i];
    return !needs.otherTopic && !needs.divergedAt && !surveyed.files[i].runs.empty();
}

/// It has the record at `offset` if it should, and has seen every tombstone that another replica may have cleaned.
bool canTestify(const SurveyedPartition& surveyed, std::size_t i, Offset offset)
{
    const ReplicaState& replica = surveyed.partition.replicas[i];
    return sharesTheHistory(surveyed, i) && intactUntil(replica, offset) > offset &&
           replica.end >= std::min(surveyed.partition.cleanedBelowOnAny(), surveyed.comparison.end);
}

/// The segment that would hold `offset` is empty, or ends before it. It may have been lost rather than cleaned.
bool liesBetweenSegments(const ReplicaFiles& replica, Offset offset)
{
    const Segment* const segment = replica.files.segmentOf(offset);
    return segment != nullptr && segment->nextBase && !hasBatchIn(replica, {offset, *segment->nextBase});
}

class ContentJudge {
public:
    ContentJudge(SurveyedPartition& surveyed, const SurveyOptions& options, const RunContext& context)
        : surveyed_(surveyed)
        , replicas_(surveyed.partition.replicas)
        , options_(options)
        , context_(context)
    {
    }

    std::vector<ContentConflict> run()
    {
        surveyed_.comparison = compareReplicas(surveyed_.partition);
        if (surveyed_.comparison.needs.size() < 2) {
            return {};
        }
        if (isCompacted()) {
            addMissingSegments(surveyed_, context_);
            dropCommonGaps();
            surveyed_.comparison = compareReplicas(surveyed_.partition);
        }
        const bool damaged =
            std::ranges::any_of(replicas_, [](const ReplicaState& each) { return !each.holes.empty(); });
        const bool diverged = std::ranges::any_of(surveyed_.comparison.needs,
                                                  [](const ReplicaNeeds& each) { return each.divergedAt.has_value(); });
        // Compacted replicas differ all the time, so there only a conflict of records calls for a vote.
        const bool voted = damaged || diverged || (!isCompacted() && digestsDiffer());
        if (voted) {
            vote();
        } else if (hasSeveralDonors()) {
            vote(options_.digested.to); // the digests end with the shortest log
        }
        std::vector<ContentConflict> conflicts = compareRecords();
        if (!voted && !conflicts.empty() && vote()) {
            conflicts = compareRecords();
        }
        return conflicts;
    }

private:
    bool isCompacted() const { return options_.facts.compacted || surveyed_.partition.cleanedBelowOnAny() > Offset{}; }
    bool isWhole(std::size_t i) const { return replicas_[i].holes.empty() && !replicas_[i].lostItsEnd(); }

    /// What it has from here on, it discards as a follower.
    Offset sharedUntil(std::size_t i) const
    {
        return surveyed_.comparison.needs[i].divergedAt.value_or(Offset{INT64_MAX});
    }

    /// Whether a gap counts as a hole depends on the segments around it. No replica can fill one that all have.
    void dropCommonGaps()
    {
        const auto isCorrupt = [](const ReplicaState& each) {
            return std::ranges::any_of(each.holes, &SurveyedHole::isCorrupt);
        };
        if (std::ranges::any_of(replicas_, isCorrupt)) { // those bytes may have held the batches
            return;
        }
        for (ReplicaState& replica : replicas_) {
            std::vector<SurveyedHole> holes = replica.holes;
            std::erase_if(holes, [this](const SurveyedHole& hole) {
                const auto spans = [&](const ReplicaState& each) {
                    return intactUntil(each, hole.offsets.from) >= hole.offsets.to;
                };
                const auto fills = [&](const ReplicaFiles& each) { return hasBatchIn(each, hole.offsets); };
                return hole.offsets.from >= surveyed_.partition.cleanedBelowOnAny() &&
                       std::ranges::any_of(replicas_, spans) && std::ranges::none_of(surveyed_.files, fills);
            });
            replica.holes = std::move(holes);
        }
    }

    bool digestsDiffer() const
    {
        const std::uint64_t digest = surveyed_.files[surveyed_.comparison.reference].digest;
        return std::ranges::any_of(surveyed_.files, [digest](const ReplicaFiles& each) {
            return !each.runs.empty() && each.digest != digest;
        });
    }

    bool hasSeveralDonors() const
    {
        const auto isLonger = [this](const ReplicaState& each) { return each.end > options_.digested.to; };
        for (std::size_t i = 0; i < replicas_.size(); ++i) {
            if (needsRestoring(surveyed_.partition, surveyed_.comparison, i)) {
                return std::ranges::count_if(replicas_, isLonger) > 1;
            }
        }
        return false;
    }

    bool vote(Offset from = {})
    {
        int votes = 0;
        for (; votes < kMostVotes; ++votes) {
            const std::vector<std::size_t> outvoted = findForeignBatches(surveyed_, from, context_);
            if (outvoted.empty()) {
                break;
            }
            for (const std::size_t i : outvoted) {
                // A replica that can no longer be read has no batches to give.
                ReplicaState state = surveyReplica(surveyed_.files[i], options_, context_).value_or(ReplicaState());
                state.logDir = replicas_[i].logDir;
                state.node = replicas_[i].node;
                state.cleanShutdown = replicas_[i].cleanShutdown;
                replicas_[i] = std::move(state);
            }
            surveyed_.comparison = compareReplicas(surveyed_.partition);
        }
        return votes > 0;
    }

    /// Each replica is held against the smallest whole one, which is the most likely to lack a key.
    std::vector<ContentConflict> compareRecords()
    {
        std::vector<std::size_t> compared;
        for (std::size_t i = 0; i < replicas_.size(); ++i) {
            const bool sharesKeys = !surveyed_.comparison.needs[i].otherTopic && !surveyed_.files[i].runs.empty();
            if (isCompacted() ? sharesKeys : sharesTheHistory(surveyed_, i) && isWhole(i)) {
                compared.push_back(i);
            }
        }
        std::vector<ContentConflict> conflicts;
        // Each run of scrub has pseudonyms of its own, so such copies are compared by their batch headers only.
        const auto isScrubbed = [this](std::size_t i) { return isScrubbedLogDir(*surveyed_.files[i].files.directory); };
        if (compared.size() < 2 || isScrubbed(compared.front())) {
            return conflicts;
        }
        const std::size_t pivot = std::ranges::min(compared, {}, [this](std::size_t i) {
            const bool reaches =
                replicas_[i].end >= std::min(surveyed_.partition.cleanedBelowOnAny(), surveyed_.comparison.end);
            return std::tuple(!sharesTheHistory(surveyed_, i), !reaches, !isWhole(i),
                              surveyed_.files[i].files.logBytes());
        });
        RecordComparisons records(surveyed_, context_);
        std::vector<std::pair<std::size_t, OffsetSpan>> missing;
        for (const std::size_t i : compared) {
            // A third replica that is far behind ends the digests before what the cleaners may have changed.
            const Offset cleaned =
                std::min({replicas_[i].end, replicas_[pivot].end, surveyed_.partition.cleanedBelowOnAny()});
            if (surveyed_.files[i].digest == surveyed_.files[pivot].digest && cleaned <= options_.digested.to) {
                continue;
            }
            if (const std::optional<Offset> conflict = records.conflictOf(i, pivot);
                conflict && *conflict < std::min(sharedUntil(i), sharedUntil(pivot))) {
                if (isWhole(i) && isWhole(pivot)) {
                    conflicts.push_back({i, pivot, *conflict});
                }
                continue;
            }
            for (const auto& [with, without] : {std::pair(i, pivot), std::pair(pivot, i)}) {
                if (const std::optional<Offset> lost = judgeKeys(records, with, without)) {
                    missing.push_back({without, {*lost, *lost + 1}});
                }
            }
        }
        for (const auto& [i, offsets] : missing) {
            std::vector<SurveyedHole>& holes = replicas_[i].holes;
            if (intactUntil(replicas_[i], offsets.from) > offsets.from) {
                const OffsetSpan gap = gapAround(i, offsets.from);
                holes.insert(
                    std::ranges::find_if(holes, [&](const SurveyedHole& each) { return each.offsets.from >= gap.to; }),
                    {gap});
                replicas_[i].facts.advanceOwnCleanerPoint(gap.to);
            }
        }
        surveyed_.comparison = compareReplicas(surveyed_.partition);
        return conflicts;
    }

    /// The offsets between the two runs around `offset`, or that one alone if it is inside a run.
    OffsetSpan gapAround(std::size_t i, Offset offset) const
    {
        const std::vector<BatchRun>& runs = surveyed_.files[i].runs;
        const auto next =
            std::ranges::upper_bound(runs, offset, {}, [](const BatchRun& run) { return run.offsets.to; });
        const Offset end = next != runs.end() && next->offsets.from > offset ? next->offsets.from : offset + 1;
        return {offset, std::min(end, intactUntil(replicas_[i], offset))};
    }

    /// Either `with` missed a tombstone that `without` has cleaned, or `without` lost records. Returns the first offset
    /// in the second case.
    std::optional<Offset> judgeKeys(RecordComparisons& records, std::size_t with, std::size_t without)
    {
        std::optional<ExtraKeys> keys = records.lackOf(without, with).keys;
        if (!keys || !canTestify(surveyed_, without, keys->first) || keys->first >= sharedUntil(with)) {
            return std::nullopt;
        }
        const bool sawEverything = canTestify(surveyed_, with, keys->first) && replicas_[with].holes.empty();
        const bool hasNoGap = sawEverything && surveyed_.files[with].gaplessFrom <= keys->first;
        if (records.isSeconded(without, with, keys->first)) {
            keys->deleted = !hasNoGap;
        } else if (hasNoGap || (sawEverything && records.isSeconded(with, without, keys->first))) {
            return replicas_[without].running || (surveyed_.partition.partialCopies && without > 0)
                       ? std::nullopt
                       : std::optional(keys->first);
        }
        const std::optional<Assignment>& assignment = surveyed_.partition.assignment;
        const bool leaderLacksThem = assignment && replicas_[without].node == assignment->state.leader;
        const bool mayFetchTombstones = replicas_[with].running &&
                                        replicas_[with].end < replicas_[without].facts.cleanedBelow() &&
                                        !leaderLacksThem;
        if (keys->deleted || (!mayFetchTombstones && !replicas_[with].hasDeletedKeys())) {
            replicas_[with].extraKeys = std::move(keys);
        }
        return std::nullopt;
    }

    SurveyedPartition& surveyed_;
    std::vector<ReplicaState>& replicas_;
    const SurveyOptions& options_;
    const RunContext& context_;
};

} // namespace

const RecordComparisons::Pair& RecordComparisons::pairOf(std::size_t a, std::size_t b)
{
    const std::array sides{std::min(a, b), std::max(a, b)};
    const auto [known, isNew] = pairs_.try_emplace({sides[0], sides[1]});
    Pair& pair = known->second;
    if (!isNew) {
        return pair;
    }
    const auto inputOf = [this](std::size_t i) {
        return CompareInput{&surveyed_.files[i].files, surveyed_.files[i].files.segments};
    };
    bool readable = true;
    const Result<Comparison> compared = compareLogs({inputOf(sides[0]), inputOf(sides[1])}, context_.withoutProgress(),
                                                    [&readable](const Error&) { readable = false; });
    if (!compared || !readable) {
        return pair;
    }
    const Comparison& result = compared.value();
    if (result.divergence && result.divergence->place == RangePlace::Inside) {
        pair.conflict = result.divergence->offset;
    }
    for (std::size_t side = 0; side < sides.size(); ++side) {
        const MissingRecords& missing = result.missing[side];
        // The comparison skips batches that are out of order, and counts nothing after a conflict.
        pair.lack[side].known =
            missing.looked == missing.records && result.copies[1 - side].outOfOrder == 0 && !pair.conflict;
        const std::optional<Offset> first = missing.firstUnexplained;
        if (auto key = first ? keyOfRecord(surveyed_.files[sides[1 - side]].files, *first, context_) : std::nullopt) {
            pair.lack[side].keys = ExtraKeys{missing.unexplained, *first, std::move(*key), sides[side]};
        }
    }
    return pair;
}

RecordComparisons::Lack RecordComparisons::lackOf(std::size_t without, std::size_t with)
{
    return pairOf(without, with).lack[without < with ? 0 : 1];
}

std::optional<Offset> RecordComparisons::conflictOf(std::size_t a, std::size_t b)
{
    return pairOf(a, b).conflict;
}

bool RecordComparisons::isSeconded(std::size_t replica, std::size_t against, Offset offset)
{
    // Two replicas can lose the same segment, so that does not overrule one that has kept up with them.
    const std::vector<ReplicaState>& replicas = surveyed_.partition.replicas;
    if (replicas[against].end >= replicas[replica].facts.cleanedBelow() &&
        liesBetweenSegments(surveyed_.files[replica], offset)) {
        return false;
    }
    for (std::size_t third = 0; third < surveyed_.files.size(); ++third) {
        const bool isParty = third == replica || third == against;
        if (isParty || !canTestify(surveyed_, third, offset) || conflictOf(replica, third)) {
            continue;
        }
        const Lack own = lackOf(replica, third);
        const Lack theirs = lackOf(third, replica);
        const bool differ = own.keys || theirs.keys;
        if (!differ && (own.known || theirs.known)) {
            return true;
        }
    }
    return false;
}

std::vector<ContentConflict> compareContents(SurveyedPartition& surveyed, const SurveyOptions& options,
                                             const RunContext& context)
{
    return ContentJudge(surveyed, options, context).run();
}

} // namespace core
