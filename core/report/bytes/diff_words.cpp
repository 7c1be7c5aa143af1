#include "core/report/bytes/diff_words.h"

#include <algorithm>

#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/records/compare/diff_reader.h"
#include "core/report/bytes/block_maker.h"

namespace core {

namespace {

struct UnitWords {
    Sentence any;
    Sentence equal;
};

UnitWords unitWordsOf(const DiffInput& input)
{
    if (input.holdsBatches()) {
        return {{TR_N("%n batches"), "%n batch"}, {TR_N("%n equal batches"), "%n equal batch"}};
    }
    if (hasLinesOfText(input.kind)) {
        return {{TR_N("%n lines"), "%n line"}, {TR_N("%n equal lines"), "%n equal line"}};
    }
    return {{TR_N("%n entries"), "%n entry"}, {TR_N("%n equal entries"), "%n equal entry"}};
}

Text countedUnits(const Sentence& forms, std::uint64_t count)
{
    return {forms, {}, static_cast<std::int64_t>(count)};
}

Text joinedByDot(const Text& first, const TextArg& second)
{
    return first.empty() ? sentence("%1", {second}) : sentence("%1 · %2", {first, second});
}

TextArg sideInSentence(const DiffInput& input, std::size_t side)
{
    return arg::afterComma(input.sides[side].name);
}

Text whyOneSideLacks(PairState state, std::int64_t records)
{
    switch (state) {
    case PairState::Missing:
        return {{TR_N("%n records missing"), "%n record missing"}, {}, records};
    case PairState::Compacted:
        return sentence(TR("Probably removed by compaction"));
    case PairState::Thinned:
        return sentence(TR("Removed by compaction"));
    case PairState::Lag:
        return {{TR_N("Lags by %n records"), "Lags by %n record"}, {}, records};
    case PairState::BeforeStart:
        return sentence(TR("Before the log start offset"));
    case PairState::InOtherBatch:
    case PairState::OtherBatch:
    case PairState::Diverged:
        return sentence(TR("The batch boundaries differ"));
    case PairState::OtherBytes:
        return sentence(TR("Cannot be decoded"));
    case PairState::UnreadableFile:
        return sentence(TR("The segment cannot be read"));
    default:
        return sentence(TR("Not present"));
    }
}

void addReplicaFacts(std::vector<Text>& remarks, const PartitionDir& left, const PartitionDir& right,
                     const DiffTotals& totals)
{
    std::vector<Text> equal;
    const auto compare = [&](const char* name, std::optional<Offset> a, std::optional<Offset> b) {
        if (a && a == b) {
            equal.push_back(sentence(name));
        } else if (a && b) {
            remarks.push_back(sentence(TR("The %1 differs: %2 and %3."), {sentence(name), *a, *b}));
        }
    };
    compare(TR("log start"), left.logStart(), right.logStart());
    compare(TR("log end"), totals.sides[kLeftSide].end, totals.sides[kRightSide].end);
    compare(TR("high watermark"), left.highWatermark, right.highWatermark);

    if (left.leaderEpochs && right.leaderEpochs) {
        const std::vector<EpochEntry>& a = left.leaderEpochs->entries;
        const std::vector<EpochEntry>& b = right.leaderEpochs->entries;
        if (a == b) {
            equal.push_back(sentence(TR("epoch checkpoint")));
        } else {
            const auto [inA, inB] = std::mismatch(a.begin(), a.end(), b.begin(), b.end());
            const std::int32_t epoch =
                std::min(inA != a.end() ? inA->epoch : INT32_MAX, inB != b.end() ? inB->epoch : INT32_MAX);
            remarks.push_back(sentence(TR("The epoch checkpoints differ at epoch %1."), {arg::number(epoch)}));
        }
    }
    if (!equal.empty()) {
        remarks.push_back(
            sentence(equal.size() == 1 ? TR("The %1 is equal.") : TR("The %1 are equal."), {listPhrase(equal)}));
    }
}

} // namespace

Text diffHeadline(const Difference& difference)
{
    const DiffTotals& totals = difference.totals();
    if (totals.divergence) {
        return sentence(TR("The logs diverge at offset %1."), {*totals.divergence});
    }

    std::vector<Text> parts;
    const auto add = [&parts](const Sentence& forms, std::uint64_t count) {
        if (count > 0) {
            parts.push_back(countedUnits(forms, count));
        }
    };
    add({TR_N("%n bytes"), "%n byte"}, totals.bytes);
    add(unitWordsOf(difference.input()).any, totals.units);
    add({TR_N("%n ranges"), "%n range"}, totals.ranges);
    if (!parts.empty()) {
        const bool isOne = totals.bytes + totals.units + totals.ranges == 1;
        return sentence(isOne ? TR("%1 differs.") : TR("%1 differ."), {listPhrase(parts)});
    }

    if (totals.failure) {
        return sentence(TR("The comparison is incomplete."));
    }
    if (totals.hasCompaction) {
        return sentence(TR("The logs differ where they were compacted."));
    }
    return sentence(totals.differences > 0 ? TR("What both sides have is equal.") : TR("No difference."));
}

std::vector<Text> diffRemarks(const Difference& difference)
{
    const DiffInput& input = difference.input();
    const DiffTotals& totals = difference.totals();
    std::vector<Text> remarks;
    if (totals.failure) {
        remarks.push_back(sentence(TR("A file was left out: %1."), {arg::error(*totals.failure)}));
    }
    if (!haveSameTopicId(input).value_or(true)) {
        remarks.push_back(sentence(TR("The topic IDs differ.")));
    }
    if (totals.hasCommonDamage) {
        remarks.push_back(sentence(TR("Both have the same corrupt bytes.")));
    }
    if (const std::optional<DiffOffsets>& gap = totals.commonGap; gap && !totals.failure) {
        remarks.push_back(sentence(TR("Both lack %1."), {offsetRangeText(gap->first, gap->last)}));
    }
    if (totals.hasCompaction) {
        remarks.push_back(sentence(TR("Lost records would look like compacted ones here.")));
    }
    if (totals.laggingSide && !totals.divergence) {
        remarks.push_back(sentence(TR("%1 lags behind."), {input.sides[*totals.laggingSide].name}));
    }
    if (const auto& [left, right] = input.sides; left.partition != nullptr && right.partition != nullptr) {
        addReplicaFacts(remarks, *left.partition, *right.partition, totals);
    }
    return remarks;
}

std::optional<std::size_t> diffDonorSide(const Difference& difference)
{
    const DiffTotals& totals = difference.totals();
    if (totals.divergence) {
        return std::nullopt;
    }
    for (const std::size_t side : kBothSides) {
        if (totals.sides[side].restorable > 0) {
            return oppositeOf(side);
        }
    }
    return std::nullopt;
}

DonorWords diffDonorWords(const Difference& difference, std::size_t donor)
{
    const DiffInput& input = difference.input();
    const DiffTotals& totals = difference.totals();
    const bool hasValidCrcs = !totals.sides[donor].hasDamage && !totals.failure;
    const bool isIntact = hasValidCrcs && totals.sides[donor].restorable == 0 && !totals.commonGap;

    DonorWords words{.headline =
                         sentence(isIntact ? TR("%1 is intact.") : TR("%1 has these records, but has problems too."),
                                  {input.sides[donor].name})};
    if (isIntact && input.sides[donor].partition == nullptr) {
        words.headline = sentence(TR("This file is intact on %1."), {sideInSentence(input, donor)});
    }
    words.isIntact = isIntact;
    if (hasValidCrcs) {
        words.reasons.push_back(sentence(TR("Every CRC is valid.")));
    }
    if (haveSameTopicId(input).value_or(false)) {
        words.reasons.push_back(sentence(TR("The topic ID is the same.")));
    }
    const Text voter = totals.confirmedBy ? brokerNameOfReplica(input.voters[*totals.confirmedBy]) : Text();
    if (!voter.empty()) {
        words.reasons.push_back(sentence(TR("%1 has the same bytes there."), {voter}));
    }
    return words;
}

void wordStretch(DiffItem& item, const DiffInput& input, const DiffStretch& stretch)
{
    const DiffPair& first = stretch.first;
    const UnitWords words = unitWordsOf(input);
    item.title = countedUnits(first.hasBoth() ? words.equal : words.any, stretch.pairs());
    item.note = stretch.offsets ? offsetRangeText(stretch.offsets->first, stretch.offsets->last)
                                : sentence(TR("position %1"),
                                           {arg::byte(static_cast<std::int64_t>(first.leadingUnit().span.from))});

    const DiffSide& side = input.sides[first.leadingSide()];
    if (!first.hasBoth()) {
        item.headline = side.onlyHere;
        item.absence = whyOneSideLacks(first.state, stretch.records);
        item.subtitle = stretch.offsets ? sentence(TR("CRCs valid")) : Text();
    }
    if (first.state != PairState::Equal && side.partition != nullptr) {
        const TextArg from = arg::number(side.files[first.leadingUnit().file].base.value);
        const TextArg to = arg::number(side.files[stretch.lastFile].base.value);
        item.note = joinedByDot(item.note, arg::text(from == to ? sentence(TR("segment %1"), {from})
                                                                : sentence(TR("segments %1 to %2"), {from, to})));
    }
    item.note = joinedByDot(item.note, arg::fileSize(stretch.bytes));

    if (first.state == PairState::EqualButCorrupt) {
        item.title = sentence(TR("Corrupt on both"));
    } else if (first.state == PairState::NoBatch) {
        item.title = sentence(TR("No valid batch"));
    } else if (first.state == PairState::ReadError) {
        item.title = sentence(TR("Read error"));
    } else if (first.state == PairState::Padding) {
        item.title = countedUnits({TR_N("%n empty entries"), "%n empty entry"}, stretch.pairs());
    }
}

void wordRecordRun(DiffItem& item, const DiffInput& input, const DiffRecordRun& run)
{
    item.note = joinedByDot(offsetRangeText(run.offsets.first, run.offsets.last),
                            arg::text(countedUnits({TR_N("%n bytes"), "%n byte"}, run.bytes)));
    if (run.onlyOn) {
        item.title = {{TR_N("%n records"), "%n record"}, {}, run.records};
        item.headline = input.sides[*run.onlyOn].onlyHere;
        item.absence = whyOneSideLacks(item.state, run.records);
    } else {
        item.title = {{TR_N("%n equal records"), "%n equal record"}, {}, run.records};
    }
}

Text fieldDifferenceText(const Text& title, const FieldDifference& difference)
{
    const TextArg subject = arg::text(title);
    const TextArg field = arg::name(std::string(difference.name));
    if (difference.fields > 1) {
        return {{TR_N("%1: %2 and %n more fields differ."), "%1: %2 and %n more field differ."},
                {subject, field},
                static_cast<std::int64_t>(difference.fields - 1)};
    }
    if (difference.hasOtherLength) {
        return sentence(TR("%1, %2: the length differs."), {subject, field});
    }
    if (difference.bits == 1 && difference.firstByte) {
        return sentence(TR("%1, %2: one bit differs in byte %3."),
                        {subject, field, arg::count(static_cast<std::int64_t>(*difference.firstByte + 1))});
    }
    return {{TR_N("%1, %2: %n bytes differ."), "%1, %2: %n byte differs."},
            {subject, field},
            static_cast<std::int64_t>(difference.bytes)};
}

Text pairConsequenceText(const DiffInput& input, const DiffPair& pair, const FieldDifference& difference)
{
    const DiffUnit& left = *pair.units[kLeftSide];
    const DiffUnit& right = *pair.units[kRightSide];
    if (pair.state == PairState::Thinned) {
        return sentence(TR("Compaction has rewritten this batch."));
    }
    if (pair.state == PairState::Diverged) {
        return sentence(TR("Written in leader epochs %1 and %2."), {arg::number(left.batch->partitionLeaderEpoch),
                                                                    arg::number(right.batch->partitionLeaderEpoch)});
    }
    if (left.isCorrupt && right.isCorrupt) {
        return sentence(TR("Both sides are corrupt."));
    }
    if (left.isValidBatch() && right.isValidBatch()) {
        return pair.provenSide ? sentence(TR("Both CRCs are valid, but most replicas agree with %1."),
                                          {sideInSentence(input, *pair.provenSide)})
                               : sentence(TR("Both CRCs are valid, so they do not tell which side is right."));
    }

    // A codec has checks of its own, and a wrong length fails in any client.
    const bool isOnlyValue = difference.fields == 1 && difference.name == "value" && !difference.hasOtherLength;
    if (pair.provenSide && isOnlyValue && difference.bytes == 1 && input.sides[kLeftSide].partition != nullptr &&
        pair.leadingUnit().batch->codec() == CodecId::None) {
        return sentence(TR("Clients that check no CRC get the altered value from %1."),
                        {sideInSentence(input, oppositeOf(*pair.provenSide))});
    }
    return {};
}

} // namespace core
