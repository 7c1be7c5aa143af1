#include <algorithm>

#include "core/records/compare/compare.h"

namespace core {

namespace {

using Outcome = Comparison::Outcome;

TextArg nameOf(CopySide side)
{
    return arg::words(side == CopySide::A ? "A" : "B");
}

std::int64_t signedOf(std::uint64_t count)
{
    return static_cast<std::int64_t>(count);
}

class Judge {
public:
    explicit Judge(Comparison& comparison)
        : of_(comparison)
    {
    }

    void run()
    {
        const auto& lost = of_.missing;
        const bool damaged =
            batchesIn(RangeState::DamagedInA) + batchesIn(RangeState::DamagedInB) > 0 || of_.damagedInBoth;
        if (of_.divergence) {
            of_.equalAgain ? judgeAltered() : judgeDivergence();
        } else if (damaged) {
            judgeDamage();
        } else if (lost[0].unexplained + lost[1].unexplained > 0) {
            judgeLost();
        } else if (extent(CopySide::A) || extent(CopySide::B)) {
            judgeExtent();
        } else if (lost[0].records + lost[1].records > 0) {
            judgeCompacted();
        } else {
            judgeSame();
        }
        rejectUnrelated();
        addNotes();
    }

private:
    void say(Sentence sentence, TextArgs args, std::optional<std::int64_t> count = {})
    {
        of_.reasons.push_back({sentence, std::move(args), count});
    }

    std::uint64_t batchesIn(RangeState state) const
    {
        const auto& counts = of_.batches[static_cast<std::size_t>(state)];
        return counts[0] + counts[1];
    }
    std::uint64_t batchesOf(RangeState state, CopySide side) const
    {
        return of_.batches[static_cast<std::size_t>(state)][numberOf(side)];
    }
    static RangeState onlyIn(CopySide side) { return side == CopySide::A ? RangeState::OnlyInA : RangeState::OnlyInB; }

    /// This copy has batches before the start of the other, or after its end.
    bool extent(CopySide side) const { return hasRange(side, RangePlace::BeforeStart) || goesFurther(side); }
    bool goesFurther(CopySide side) const { return hasRange(side, RangePlace::AfterEnd); }
    bool hasRange(CopySide side, RangePlace place) const
    {
        return std::ranges::any_of(
                   of_.ranges,
                   [&](const ComparedRange& range) { return range.state == onlyIn(side) && range.place == place; }) ||
               (place == RangePlace::AfterEnd && of_.rangeCount > of_.ranges.size() && of_.copy(side).logEnd &&
                of_.copy(otherOf(side)).logEnd && *of_.copy(side).logEnd > *of_.copy(otherOf(side)).logEnd);
    }

    void judgeSame()
    {
        of_.outcome = Outcome::Same;
        of_.eitherWillDo = true;
        const std::uint64_t batches = of_.copies[0].batches;
        if (batches == 0) {
            of_.sentence = {{TR("Neither A nor B contains any batches.")}, {}, {}};
            return;
        }
        const TextArg last = arg::offset(of_.copies[0].logEnd.value_or(Offset{}).value - 1);
        if (batchesIn(RangeState::SameRecords) > 0) {
            of_.sentence = {{TR("A and B contain the same records up to offset %1, but batched or "
                                "encoded differently (batches affected: %2 in A, %3 in B).")},
                            {last, arg::count(signedOf(batchesOf(RangeState::SameRecords, CopySide::A))),
                             arg::count(signedOf(batchesOf(RangeState::SameRecords, CopySide::B)))},
                            {}};
        } else {
            of_.sentence = {{TR_N("A and B contain the same %n batches, up to offset %1."),
                             "A and B contain the same batch, up to offset %1."},
                            {last},
                            signedOf(batches)};
        }
        if (of_.commonGap) {
            say({TR("Both lack offsets %1 to %2. Unless the topic was ever compacted, those records are "
                    "lost, and neither copy can restore them.")},
                {of_.commonGap->first, of_.commonGap->second});
        } else {
            say({TR("Either can be kept.")}, {});
        }
    }

    void judgeExtent()
    {
        of_.outcome = Outcome::Behind;
        const bool a = goesFurther(CopySide::A);
        const bool b = goesFurther(CopySide::B);
        if (a || b) {
            const CopySide longer = a ? CopySide::A : CopySide::B;
            of_.keep = longer;
            of_.sentence = {
                {TR("A and B match where they overlap. %1 continues to offset %2, but %3 ends before offset %4.")},
                {nameOf(longer), lastOffset(longer), nameOf(otherOf(longer)), endOf(otherOf(longer))},
                {}};
            if (extent(otherOf(longer))) {
                say({TR("Keep %1: it has the newer records. Only %2 has the records before offset %3; "
                        "retention has probably deleted them from %1.")},
                    {nameOf(longer), nameOf(otherOf(longer)), startOf(longer)});
            } else {
                sayHasAllOf(longer);
            }
            return;
        }
        const CopySide earlier = extent(CopySide::A) ? CopySide::A : CopySide::B;
        of_.keep = earlier;
        of_.sentence = {{TR("A and B match where they overlap and end at the same offset. %1 starts "
                            "earlier, at offset %2, while %3 starts at offset %4.")},
                        {nameOf(earlier), startOf(earlier), nameOf(otherOf(earlier)), startOf(otherOf(earlier))},
                        {}};
        sayHasAllOf(earlier);
    }

    void judgeCompacted()
    {
        const auto& lost = of_.missing;
        of_.outcome = Outcome::Compacted;
        of_.sentence = {
            {TR("A and B differ only in records that log compaction removes: A is missing %1, B is missing %2.")},
            {arg::count(signedOf(lost[0].records)), arg::count(signedOf(lost[1].records))},
            {}};
        of_.eitherWillDo = lost[0].looked == lost[0].records && lost[1].looked == lost[1].records;
        if (of_.eitherWillDo) {
            say({TR("Either can be kept: replicas are compacted at different times, and compaction "
                    "removes superseded records, old tombstones and transaction markers.")},
                {});
        } else {
            say({TR("Only %1 of the missing records were examined, so compaction may not explain all of them.")},
                {arg::count(signedOf(lost[0].looked + lost[1].looked))});
        }
    }

    /// Compaction may have run further in the copy that has more.
    void sayHasAllOf(CopySide kept)
    {
        say(of_.missing[numberOf(kept)].records > 0
                ? Sentence{TR("Keep %1: it has everything in %2 (except records that compaction removes), and more.")}
                : Sentence{TR("Keep %1: it has everything in %2, and more.")},
            {nameOf(kept), nameOf(otherOf(kept))});
    }

    void judgeLost()
    {
        of_.outcome = Outcome::Lost;
        const auto& lost = of_.missing;
        if (lost[0].unexplained > 0 && lost[1].unexplained > 0) {
            of_.sentence = {{TR("Both are missing records that compaction would not remove: A is missing %1 (the "
                                "first at offset %2), and B is missing %3 (the first at offset %4).")},
                            {arg::count(signedOf(lost[0].unexplained)), *lost[0].firstUnexplained,
                             arg::count(signedOf(lost[1].unexplained)), *lost[1].firstUnexplained},
                            {}};
            say({TR("The files do not show which one to keep: neither has all records.")}, {});
            return;
        }
        const CopySide poorer = lost[0].unexplained > 0 ? CopySide::A : CopySide::B;
        const MissingRecords& missing = lost[numberOf(poorer)];
        of_.sentence = {
            {TR_N("%1 is missing %n records in the middle of its log, starting at offset %2. Compaction "
                  "would not remove these records."),
             "%1 is missing a record in the middle of its log, at offset %2. Compaction would not remove this record."},
            {nameOf(poorer), *missing.firstUnexplained},
            signedOf(missing.unexplained)};
        if (goesFurther(poorer)) {
            say({TR("Do not discard either copy: only %1 has these records, and only %2 has the records "
                    "at or after offset %3.")},
                {nameOf(otherOf(poorer)), nameOf(poorer), endOf(otherOf(poorer))});
            return;
        }
        of_.keep = otherOf(poorer);
        say({TR("Keep %1: it has these records, and no newer records with the same keys replace them. However, "
                "compaction also removes aborted records, and this comparison cannot identify those.")},
            {nameOf(otherOf(poorer))});
    }

    bool hasReadErrors(CopySide side) const { return of_.copy(side).unreadableBytes > 0; }

    void judgeDamage()
    {
        of_.outcome = Outcome::Damaged;
        const bool a = batchesIn(RangeState::DamagedInA) > 0;
        const bool b = batchesIn(RangeState::DamagedInB) > 0;
        if (a == b && (hasReadErrors(CopySide::A) || hasReadErrors(CopySide::B))) {
            of_.sentence = sentence(TR("A and B match where both can be read. Each has batches that "
                                       "cannot be read, first at offset %1."),
                                    {of_.first->offset});
            say({TR("Keep both, and run seglens check on them.")}, {});
            return;
        }
        if (a == b) {
            of_.sentence = {
                {TR("A and B match except for corrupt data in both, first at offset %1.")}, {of_.first->offset}, {}};
            if (a) {
                say({TR("Keep both: each has records that the other has lost. seglens repair with "
                        "--replica copies them from one to the other.")},
                    {});
            } else {
                say({TR("The files do not show which one to keep: both have lost the records at these offsets.")}, {});
            }
            return;
        }
        judgeDamageOf(a ? CopySide::A : CopySide::B);
        if (const auto both = std::ranges::find(of_.ranges, RangeState::DamagedInBoth, &ComparedRange::state);
            both != of_.ranges.end()) {
            say({TR("Neither has offsets %1 to %2 intact.")}, {both->from, both->to});
        }
    }

    /// The other copy is whole, but it may lack what stands around the damage.
    void judgeDamageOf(CopySide bad)
    {
        const CopySide good = otherOf(bad);
        const Offset from = damageIn(bad);
        const bool goesOn = goesFurther(bad);
        const bool behindEnd = of_.copy(good).logEnd && from >= *of_.copy(good).logEnd;
        if (hasReadErrors(bad)) {
            of_.sentence = sentence(TR("A and B match where both can be read. %2 has batches that "
                                       "cannot be read, first at offset %1."),
                                    {from, nameOf(bad)});
        } else if (!behindEnd) {
            of_.sentence = {
                {TR("A and B match except for corrupt data: %2 is corrupt starting at offset %1, where %3 is intact.")},
                {from, nameOf(bad), nameOf(good)},
                {}};
        } else if (goesOn) {
            of_.sentence = {{TR("A and B match where they overlap. %1 ends before offset %2. %3 "
                                "continues to offset %4, but has corrupt data starting at offset %5.")},
                            {nameOf(good), endOf(good), nameOf(bad), lastOffset(bad), from},
                            {}};
        } else {
            of_.sentence = {{TR("A and B contain the same valid batches until %1 ends, before offset "
                                "%2. After that, %3 has only corrupt data.")},
                            {nameOf(good), endOf(good), nameOf(bad)},
                            {}};
        }
        const bool beforeStart = from < of_.copy(good).logStart && hasRange(bad, RangePlace::BeforeStart);
        if (goesOn || beforeStart || of_.missing[numberOf(good)].unexplained > 0) {
            say({TR("The files do not show which one to keep: %1 is intact, but lacks records that %2 "
                    "has. Run salvage on %2 to recover them.")},
                {nameOf(good), nameOf(bad)});
            return;
        }
        of_.keep = good;
        if (behindEnd || hasReadErrors(bad)) {
            say({TR("Keep %1: it has everything that is intact in %2.")}, {nameOf(good), nameOf(bad)});
        } else {
            say({TR("Keep %1: it has the records that %2 has lost.")}, {nameOf(good), nameOf(bad)});
        }
    }

    Offset damageIn(CopySide side) const
    {
        const RangeState state = side == CopySide::A ? RangeState::DamagedInA : RangeState::DamagedInB;
        const auto range = std::ranges::find(of_.ranges, state, &ComparedRange::state);
        return range != of_.ranges.end() ? range->from : of_.first->offset;
    }

    void judgeAltered()
    {
        of_.outcome = Outcome::Altered;
        of_.sentence = {{TR("A and B differ at offset %1 and match again from offset %2.")},
                        {of_.divergence->offset, *of_.equalAgain},
                        {}};
        say({TR("The files do not show which one to keep: diverged replicas do not converge again by "
                "themselves, so one of the two was modified afterwards.")},
            {});
    }

    std::optional<std::int32_t> epochAt(CopySide side) const
    {
        const CompareDifference& parted = *of_.divergence;
        const std::optional<LogSpot>& spot = parted.at[numberOf(side)];
        if (spot && spot->batch) {
            return spot->batch->isLegacy() || spot->batch->partitionLeaderEpoch < 0
                       ? std::nullopt
                       : std::optional(spot->batch->partitionLeaderEpoch);
        }
        const std::vector<EpochEntry>& entries = of_.copy(side).fileEpochs; // it ends there
        return entries.empty() ? std::nullopt : std::optional(entries.back().epoch);
    }

    void judgeDivergence()
    {
        of_.outcome = Outcome::Diverged;
        const Offset from = of_.divergence->offset;
        const std::optional<std::int32_t> a = epochAt(CopySide::A);
        const std::optional<std::int32_t> b = epochAt(CopySide::B);
        if (!a || !b) {
            of_.sentence = {
                {TR("A and B diverge at offset %1: they contain different records from that offset onwards.")},
                {from},
                {}};
            say({TR("The files do not show which one to keep: the batches carry no leader epoch.")}, {});
            return;
        }
        const bool atEnd = of_.divergence->place == RangePlace::AfterEnd;
        if (atEnd) {
            const CopySide longer = of_.divergence->state == RangeState::OnlyInA ? CopySide::A : CopySide::B;
            of_.sentence = {{TR("A and B diverge at offset %1. %2 continues in leader epoch %3, but %4 "
                                "ends at that offset, where its leader epoch %5 begins.")},
                            {from, nameOf(longer), arg::number(longer == CopySide::A ? *a : *b),
                             nameOf(otherOf(longer)), arg::number(longer == CopySide::A ? *b : *a)},
                            {}};
        } else {
            of_.sentence = {{TR("A and B diverge at offset %1: A continues in leader epoch %2, B in epoch %3.")},
                            {from, arg::number(*a), arg::number(*b)},
                            {}};
        }
        if (*a == *b) {
            say({TR("The files do not show which one to keep. An epoch has only one leader, so one copy was "
                    "either modified afterwards or written by a leader that lacked this epoch's records.")},
                {});
            return;
        }
        const CopySide newer = *a > *b ? CopySide::A : CopySide::B;
        const std::optional<std::int32_t> newestHere = of_.copy(newer).newestEpoch;
        const std::optional<std::int32_t> newestThere = of_.copy(otherOf(newer)).newestEpoch;
        if (newestThere.value_or(-1) > newestHere.value_or(-1)) {
            say({TR("The files do not show which one to keep. %1 has the newer epoch at the point of "
                    "divergence, but %3 has the latest epoch overall (%2).")},
                {nameOf(newer), arg::number(*newestThere), nameOf(otherOf(newer))});
            return;
        }
        of_.keep = newer;
        const Offset cut = cutOf(newer, std::max(*a, *b), from);
        say({TR("Keep %1: its leader epoch is newer. If %2 became its follower, %2 would be truncated to offset %3.")},
            {nameOf(newer), nameOf(otherOf(newer)), cut});
        sayWhatIsCommitted(otherOf(newer), cut);
    }

    /// Where the newer epoch begins: records that both have may come after it.
    Offset cutOf(CopySide newer, std::int32_t epoch, Offset from) const
    {
        const std::vector<EpochEntry>& epochs = of_.copy(newer).epochs;
        const auto begins = std::ranges::find(epochs, epoch, &EpochEntry::epoch);
        return begins == epochs.end() ? from : std::min(from, begins->startOffset);
    }

    void sayWhatIsCommitted(CopySide loser, Offset from)
    {
        const std::optional<Offset> mark = of_.copy(loser).highWatermark;
        if (!mark) {
            return;
        }
        if (*mark <= from) {
            say({TR("The high watermark of %1 is %2, so none of the truncated records were committed on "
                    "that replica.")},
                {nameOf(loser), *mark});
        } else {
            say({TR("The high watermark of %1 is %2: offsets %3 to %4 were committed on that replica "
                    "but would be truncated, as after an unclean leader election.")},
                {nameOf(loser), *mark, from, arg::offset(mark->value - 1)});
        }
    }

    /// Neither of two unrelated logs can replace the other, however their records compare.
    void rejectUnrelated()
    {
        const ComparedCopy& a = of_.copy(CopySide::A);
        const ComparedCopy& b = of_.copy(CopySide::B);
        if (!a.topicId.empty() && !b.topicId.empty() && a.topicId != b.topicId) {
            of_.sentence = {{TR("The topic IDs differ, %1 and %2: these are not replicas of one partition.")},
                            {arg::words(a.topicId), arg::words(b.topicId)}};
        } else if (a.partition && b.partition && a.partition != b.partition) {
            of_.sentence = {{TR("The partition numbers differ, %1 and %2: these are not replicas of one partition.")},
                            {arg::number(*a.partition), arg::number(*b.partition)}};
        } else {
            return;
        }
        of_.keep.reset();
        of_.eitherWillDo = false;
        of_.reasons.clear();
        say({TR("Do not replace one with the other.")}, {});
    }

    /// What stands beside the verdict.
    void addNotes()
    {
        for (const CopySide side : {CopySide::A, CopySide::B}) {
            const ComparedCopy& copy = of_.copy(side);
            if (hasReadErrors(side)) {
                say({TR("Read errors hide %2 of %1. What those bytes hold is unknown.")},
                    {nameOf(side), arg::fileSize(copy.unreadableBytes)});
            }
            if (copy.damagedBytes + copy.unsound + copy.outOfOrder > 0) {
                say({TR("%1 is corrupt. Bytes outside any batch: %2; checksum mismatches: %3; batches "
                        "out of order: %4.")},
                    {nameOf(side), arg::count(signedOf(copy.damagedBytes)), arg::count(signedOf(copy.unsound)),
                     arg::count(signedOf(copy.outOfOrder))});
            }
        }
    }

    TextArg lastOffset(CopySide side) const { return arg::offset(of_.copy(side).logEnd.value_or(Offset{}).value - 1); }
    TextArg endOf(CopySide side) const { return arg::offset(of_.copy(side).logEnd.value_or(Offset{}).value); }
    TextArg startOf(CopySide side) const { return arg::offset(of_.copy(side).logStart.value_or(Offset{}).value); }

    Comparison& of_;
};

} // namespace

void judge(Comparison& comparison)
{
    Judge(comparison).run();
}

} // namespace core
