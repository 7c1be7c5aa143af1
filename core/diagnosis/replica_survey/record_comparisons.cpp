// compareLogs() does the reading. For each of two logs it counts the records that only the other has, and looks up
// whether compaction explains them, as it does if a newer record has the same key. This file keeps those results for
// each pair of replicas, adds the first unexplained key for the report, and lets a third replica take sides.

#include "core/diagnosis/replica_survey/record_comparisons.h"

#include <algorithm>

#include "core/records/compare/compare.h"
#include "core/storage/segment/decode.h"
#include "core/storage/segment/log_cursor.h"

namespace core {

namespace {

/// The key only serves as an example in a finding.
constexpr std::size_t kMostKeyBytes = 40;

/// Returns the beginning of the key of the record at `offset`. A record that cannot be read gives an empty string, as
/// a key of length 0 does, and the finding then names only the offset.
std::string keyOfRecord(const PartitionDir& files, Offset offset, const RunContext& context)
{
    const Segment* const segment = files.segmentOf(offset);
    if (segment == nullptr) {
        return {};
    }

    const auto ignoreError = [](const Error&) {};
    LogCursor cursor(files, {segment, 1}, context, ignoreError);
    const auto reachesOffset = [offset](const LogCursor::Item& item) {
        const bool isIntact = item.sound;
        return isIntact && item.batch.header.lastOffset >= offset;
    };
    while (cursor.front() != nullptr && !reachesOffset(*cursor.front())) {
        cursor.pop();
    }
    const LogCursor::Item* const item = cursor.front();
    if (item == nullptr) {
        return {};
    }

    std::string key;
    BatchDecoder().decode(cursor.logOf(*item), item->batch.header, [&](const Record& record) {
        if (record.offset == offset && record.key) {
            key = std::string(textOf(*record.key).substr(0, kMostKeyBytes));
        }
        const bool readOn = record.offset < offset;
        return readOn;
    });
    return key;
}

/// Whether the closed segment that would hold `offset` is empty, or ends before it. A deleted or emptied .log file
/// leaves such a gap. So does the cleaner if it removes the last records of a segment, so this only shows that a loss
/// is possible.
///
/// A gap at the beginning of a segment does not count. Real logs often lose their first keys to tombstones, and each
/// such case would be left to the user.
bool liesBetweenSegments(const ReplicaFiles& replica, Offset offset)
{
    const Segment* const segment = replica.files.segmentOf(offset);
    return segment != nullptr && segment->nextBase && !hasBatchIn(replica, {offset, *segment->nextBase});
}

} // namespace

bool followsPartitionHistory(const SurveyedPartition& surveyed, std::size_t replica)
{
    const ReplicaNeeds& needs = surveyed.comparison.needs[replica];
    const bool hasOneLog = !surveyed.files[replica].runs.empty() && !needs.mustReplaceOverlappingLog;
    return !needs.otherTopic && !needs.divergedAt && hasOneLog;
}

bool hasSeenCleanedTombstones(const SurveyedPartition& surveyed, std::size_t replica)
{
    // Say that some replica is cleaned up to offset 500, and this one ends at 400. A tombstone at 450 may be gone from
    // the others without ever having reached this one.
    //
    // A cleaner checkpoint can lie beyond the end of all logs, as after a truncation. Without the cap, no replica would
    // then be long enough.
    const Offset cleanedBelow = std::min(surveyed.partition.cleanedBelowOnAny(), surveyed.comparison.end);
    return surveyed.partition.replicas[replica].end >= cleanedBelow;
}

bool canTestifyAboutRecord(const SurveyedPartition& surveyed, std::size_t replica, Offset offset)
{
    // intactUntil() returns `offset` itself if that lies in a hole or outside the log.
    return followsPartitionHistory(surveyed, replica) &&
           intactUntil(surveyed.partition.replicas[replica], offset) > offset &&
           hasSeenCleanedTombstones(surveyed, replica);
}

RecordComparisons::Lack RecordComparisons::lackOf(Roles roles)
{
    const std::size_t side = roles.lacking < roles.holder ? 0 : 1;
    return pairOf(roles.lacking, roles.holder).lackOfSide[side];
}

std::optional<ExtraKeys> RecordComparisons::keysAtRiskOfReplacement(Roles roles)
{
    const ReplicaNeeds& needs = surveyed_.comparison.needs[roles.holder];
    if (needs.mustReplaceOverlappingLog) {
        return keysAtRiskInOverlappingLog(roles);
    }

    Lack lack = lackOf(roles);
    if (needs.mustReplaceDivergedEnd) {
        // The restore announces all records from the divergence on as lost, so only the earlier ones are in question.
        const Offset divergedAt = *needs.divergedAt;
        const bool agreeUpToDivergence = conflictOf(roles.lacking, roles.holder).value_or(divergedAt) >= divergedAt;
        lack.isComplete = lack.isCompleteBeforeConflict && agreeUpToDivergence;
        if (lack.keys && lack.keys->firstOffset >= divergedAt) {
            lack.keys.reset();
        }
    }
    return keysInDoubt(lack, roles);
}

/// A segment that is missing from a compacted log can look like the cleaner's work, so a log without holes can still
/// lack keys. It is proven complete if it has every key of the holder. It is also proven if a third replica has the
/// same keys as it: two replicas then agree that the holder's extra keys were deleted.
std::optional<ExtraKeys> RecordComparisons::keysInDoubt(const Lack& lack, Roles roles)
{
    // If the two logs could not be compared in full, finding no key proves nothing, and the whole log is in doubt.
    const ExtraKeys keys = lack.keys.value_or(
        ExtraKeys{.firstOffset = surveyed_.partition.replicas[roles.lacking].start, .replicaWithout = roles.lacking});
    const bool hasEveryKey = lack.isComplete && !lack.keys;
    if (hasEveryKey || thirdReplicaSidesWith(roles.lacking, roles.holder, keys.firstOffset)) {
        return std::nullopt;
    }
    return keys;
}

/// A comparison skips batches whose offsets step back, and so would miss those of the later segments. The holder's log
/// is therefore cut before each of them, and each part is compared on its own.
std::optional<ExtraKeys> RecordComparisons::keysAtRiskInOverlappingLog(Roles roles)
{
    const std::vector<Offset>& cuts = surveyed_.partition.replicas[roles.holder].overlap->laterSegments;
    const auto beginsPart = [&cuts](const Segment& segment) { return std::ranges::binary_search(cuts, segment.base); };
    const std::span<const Segment> ofSource = surveyed_.files[roles.lacking].files.segments;

    std::optional<ExtraKeys> atRisk;
    std::span<const Segment> rest = surveyed_.files[roles.holder].files.segments;
    while (!rest.empty()) {
        const std::span<const Segment> part(rest.begin(), std::find_if(rest.begin() + 1, rest.end(), beginsPart));
        rest = rest.subspan(part.size());

        // The source's later segments are needed too, because their records can supersede those of the part.
        const auto after = std::ranges::upper_bound(ofSource, part.front().base, {}, &Segment::base);
        const std::span<const Segment> fromPartOn(after == ofSource.begin() ? after : after - 1, ofSource.end());
        const ComparedPair pair = compare({roles.lacking, roles.holder}, {fromPartOn, part});

        // No vote explains other records at the same offsets away, as it does keys that were deleted.
        const std::optional<ExtraKeys> ofPart =
            pair.conflict ? ExtraKeys{.firstOffset = *pair.conflict, .replicaWithout = roles.lacking}
                          : keysInDoubt(pair.lackOfSide.front(), roles);
        if (ofPart && atRisk) {
            atRisk->count += ofPart->count;
            atRisk->firstOffset = std::min(atRisk->firstOffset, ofPart->firstOffset);
        } else if (ofPart) {
            atRisk = ofPart;
        }
    }
    return atRisk;
}

std::optional<Offset> RecordComparisons::conflictOf(std::size_t a, std::size_t b)
{
    return pairOf(a, b).conflict;
}

bool RecordComparisons::thirdReplicaSidesWith(std::size_t replica, std::size_t against, Offset offset)
{
    // Suppose that A (`replica`) and B lack a key, and C (`against`) has it. Either C missed the key's tombstone, or A
    // and B have both lost the same segment. If they outvote C, a repair replaces C's log, which in the second case
    // destroys the last copy. Without a vote, the user has to decide. So the vote is withheld only if two signs of a
    // lost segment come together:
    //   - C reaches the offset below which A may have been compacted. A shorter C has an evident reason to lack the
    //     tombstone. This sign alone would also stop the vote in the usual case, in which C missed the tombstone while
    //     it was down, and has caught up since.
    //   - A's gap reaches the end of a segment, as that of a lost file does. This sign alone would also stop the vote
    //     against a C that is plainly behind, since the cleaner leaves such gaps too.
    //
    // No cleaner passes the base offset of the active segment. A checkpoint beyond that is wrong or of a truncated log,
    // and must not make C seem short.
    //
    // If `replica` is the one that has the record, liesBetweenSegments() is false, and this exception does not apply.
    const std::vector<ReplicaState>& replicas = surveyed_.partition.replicas;
    const Offset activeBase = replicas[replica].segments.empty() ? Offset{} : replicas[replica].segments.back();
    const bool opponentHasKeptUp =
        replicas[against].end >= std::min(replicas[replica].facts.cleanedBelow(), activeBase);
    if (opponentHasKeptUp && liesBetweenSegments(surveyed_.files[replica], offset)) {
        return false;
    }

    for (std::size_t third = 0; third < surveyed_.files.size(); ++third) {
        const bool isParty = third == replica || third == against;
        if (!isParty && canTestifyAboutRecord(surveyed_, third, offset) && haveSameKeys(replica, third)) {
            return true;
        }
    }
    return false;
}

/// No difference may have been found, and at least one direction must have been compared in full. The other direction
/// can exceed the limit of lookups merely because one replica is cleaned much further. It is accepted unfinished,
/// or two healthy replicas of a large log could never outvote a third. A difference beyond the lookups goes unseen.
bool RecordComparisons::haveSameKeys(std::size_t a, std::size_t b)
{
    if (conflictOf(a, b)) {
        return false;
    }
    const Lack ofA = lackOf({.lacking = a, .holder = b});
    const Lack ofB = lackOf({.lacking = b, .holder = a});
    const bool differ = ofA.keys || ofB.keys;
    return !differ && (ofA.isComplete || ofB.isComplete);
}

const RecordComparisons::ComparedPair& RecordComparisons::pairOf(std::size_t a, std::size_t b)
{
    const Sides sides{std::min(a, b), std::max(a, b)};
    if (!pairs_.contains(sides)) {
        pairs_.emplace(sides, compare(sides));
    }
    return pairs_.at(sides);
}

RecordComparisons::ComparedPair RecordComparisons::compare(const Sides& sides) const
{
    return compare(sides, {surveyed_.files[sides[0]].files.segments, surveyed_.files[sides[1]].files.segments});
}

/// If a file cannot be read, the result has no difference, and neither side's lack is complete.
RecordComparisons::ComparedPair
RecordComparisons::compare(const Sides& sides, const std::array<std::span<const Segment>, 2>& segments) const
{
    const auto filesOfSide = [&](std::size_t side) -> const PartitionDir& {
        return surveyed_.files[sides[side]].files;
    };
    const auto inputOfSide = [&](std::size_t side) { return CompareInput{&filesOfSide(side), segments[side]}; };
    bool readable = true;
    const Result<Comparison> compared = compareLogs({inputOfSide(0), inputOfSide(1)}, context_.withoutProgress(),
                                                    [&readable](const Error&) { readable = false; });
    if (!compared || !readable) {
        return {};
    }
    const Comparison& result = compared.value();

    // compareLogs() also reports a divergence if one log goes on after the other's end, and the shorter one's
    // checkpoint has a newer leader epoch from there. No offset then has two different records, so that is no conflict.
    // compareReplicas() judges it by the epochs.
    ComparedPair pair;
    if (result.divergence && result.divergence->place == RangePlace::Inside) {
        pair.conflict = result.divergence->offset;
    }

    for (std::size_t side = 0; side < sides.size(); ++side) {
        const std::size_t otherSide = 1 - side;
        const MissingRecords& missing = result.missing[side];
        Lack& lack = pair.lackOfSide[side];

        // The lookups are limited, so `looked` can be less than the number of missing `records`. The comparison also
        // skips batches that are out of order, and counts nothing after a conflict. `copies` has the counters of the
        // two logs. Only the other log's skipped batches matter here, because they can hide records that this side
        // lacks.
        lack.isCompleteBeforeConflict = missing.looked == missing.records && result.copies[otherSide].outOfOrder == 0;
        lack.isComplete = lack.isCompleteBeforeConflict && !pair.conflict;

        // The cleaner removes records with a null key, so the lack of those is no loss.
        if (const std::optional<Offset> first = missing.firstUnexplainedWithKey) {
            lack.keys = ExtraKeys{.count = missing.unexplainedWithKey,
                                  .firstOffset = *first,
                                  .firstKey = keyOfRecord(filesOfSide(otherSide), *first, context_),
                                  .replicaWithout = sides[side]};
        }
    }
    return pair;
}

} // namespace core
