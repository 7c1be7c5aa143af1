#include "core/records/query/batch_filter.h"

#include <algorithm>
#include <array>
#include <limits>
#include <string>

#include "core/format/control_layout.h"
#include "core/format/record.h"
#include "core/records/query/filter_tokens.h"
#include "core/records/query/stored_bytes.h"
#include "core/storage/damage/unverified_records.h"
#include "core/storage/segment/txn_outcomes.h"

namespace core {

namespace {

// Bits of Facts::flags. Control types follow from kFirstControl on.
constexpr std::uint32_t kData = 1U << 0;
constexpr std::uint32_t kTxn = 1U << 1;
constexpr std::uint32_t kControl = 1U << 2;
constexpr std::uint32_t kEmpty = 1U << 3;
constexpr std::uint32_t kGood = 1U << 4;
constexpr std::uint32_t kDamaged = 1U << 5;
constexpr std::uint32_t kBadCrc = 1U << 6;
constexpr std::uint32_t kGap = 1U << 7;
constexpr int kFirstControl = 8;
constexpr std::int16_t kControlTypes = static_cast<std::int16_t>(kControlRecords.size());

struct FlagWord {
    std::string_view word;
    std::uint32_t flag;
};
constexpr std::array<FlagWord, 10> kFlagWords = {{
    {"data", kData},
    {"txn", kTxn},
    {"transactional", kTxn},
    {"control", kControl},
    {"empty", kEmpty},
    {"good", kGood},
    {"corrupt", kDamaged},
    {"damaged", kDamaged},
    {"crc-mismatch", kBadCrc},
    {"no-batch", kGap},
}};

/// "leader-change" for LEADER_CHANGE.
std::string controlWord(std::int16_t type)
{
    std::string word = inLowerCase(controlTypeName(type));
    std::ranges::replace(word, '_', '-');
    return word;
}

} // namespace

/// What of a row the tests look at. Fields of a batch that a damaged range does not have never match.
struct BatchFilter::Facts {
    const BatchHeader* header = nullptr;
    std::uint64_t from = 0;
    std::uint64_t bytes = 0;
    std::uint32_t flags = 0;
    TxnOutcome transaction = TxnOutcome::None;
    const Record* record = nullptr;
    Bytes log = {}; // given when asking whether any record may match
    std::optional<std::int16_t> control = {};
    Outcome ofUnreadableFields = Outcome::Maybe;
    Bytes logOfRecord = {};
};

BatchFilter::Facts BatchFilter::factsOf(const BatchRow& row)
{
    const BatchHeader& header = row.header;
    std::uint32_t flags = header.isControl() ? kControl : kData;
    flags |= header.isTransactional() ? kTxn : 0;
    flags |= header.count == 0 ? kEmpty : 0;
    flags |= row.crcValid ? kGood : kDamaged | kBadCrc;
    if (row.control && *row.control >= 0 && *row.control < kControlTypes) {
        flags |= 1U << (kFirstControl + *row.control);
    }
    return {&header, static_cast<std::uint64_t>(header.pos.value), header.size, flags, row.transaction, nullptr, {}, row.control};
}

BatchFilter::BatchFilter(std::vector<Step> steps)
    : steps_(std::move(steps))
{
    // In postfix order, an operand reaches from its first test up to its operator.
    std::vector<std::size_t> operandStarts;
    for (std::size_t at = 0; at < steps_.size(); ++at) {
        Step& step = steps_[at];
        if (step.kind == Step::Kind::Test) {
            step.isNegated = false;
            step.operatorAt = 0;
            operandStarts.push_back(at);
        } else if (step.kind == Step::Kind::Not) {
            for (Step& inside : std::span(steps_).first(at).subspan(operandStarts.back())) {
                inside.isNegated = !inside.isNegated;
            }
        } else {
            steps_[operandStarts.back()].operatorAt = at;
            operandStarts.pop_back(); // two operands become one
        }
    }
}

BatchFilter BatchFilter::ofTimes(TimestampMs from, TimestampMs to)
{
    return BatchFilter({Step{.field = Field::Time, .low = from.value, .high = to.value}});
}

BatchFilter BatchFilter::narrowedBy(const BatchFilter& other) const
{
    std::vector<Step> steps = steps_;
    steps.insert(steps.end(), other.steps_.begin(), other.steps_.end());
    if (!empty() && !other.empty()) {
        steps.push_back({.kind = Step::Kind::And});
    }
    BatchFilter both(std::move(steps));
    both.shown_ = shown_;
    return both;
}

bool BatchFilter::needsOutcome() const
{
    return std::ranges::any_of(steps_, [](const Step& step) { return step.field == Field::Transaction; });
}

bool BatchFilter::matches(const BatchRow& row) const
{
    return evaluate(factsOf(row)) != Outcome::No;
}

bool BatchFilter::mayMatch(Bytes log, const BatchRow& row) const
{
    Facts facts = factsOf(row);
    facts.log = log;
    return evaluate(facts) != Outcome::No;
}

BatchFilter::Verdict BatchFilter::judge(const BatchRow& row, const Record& record, Bytes log) const
{
    Facts facts = factsOf(row);
    facts.logOfRecord = log;
    facts.record = &record;
    if (const Outcome outcome = evaluate(facts); outcome != Outcome::Maybe) {
        return {.matches = outcome == Outcome::Yes};
    }
    facts.ofUnreadableFields = Outcome::No;
    return {.matches = evaluate(facts) == Outcome::Yes, .unsearched = true};
}

bool BatchFilter::matches(const DamagedRange& range) const
{
    return evaluate({nullptr, static_cast<std::uint64_t>(range.from.value), range.bytes, kDamaged | kGap}) != Outcome::No;
}

BatchFilter::Outcome BatchFilter::evaluate(const Facts& facts) const
{
    if (steps_.size() <= 1) {
        return steps_.empty() ? Outcome::Yes : decide(steps_.front(), facts);
    }

    // At each depth one outcome of "or" and one of "and" wait for their second half.
    std::array<Outcome, 4 * kDeepestFilter> outcomes{};
    std::size_t count = 0;
    const auto settles = [](Outcome first, const Step& joining) {
        return first == (joining.kind == Step::Kind::And ? Outcome::No : Outcome::Yes);
    };
    for (std::size_t at = 0; at < steps_.size(); ++at) {
        const Step& step = steps_[at];
        if (step.operatorAt != 0 && settles(outcomes[count - 1], steps_[step.operatorAt])) {
            at = step.operatorAt;
        } else if (step.kind == Step::Kind::Test) {
            outcomes[count++] = decide(step, facts);
        } else if (step.kind == Step::Kind::Not) {
            Outcome& last = outcomes[count - 1];
            last = static_cast<Outcome>(static_cast<int>(Outcome::Yes) - static_cast<int>(last));
        } else {
            const Outcome last = outcomes[--count];
            Outcome& first = outcomes[count - 1];
            first = step.kind == Step::Kind::And ? std::min(first, last) : std::max(first, last);
        }
    }
    return outcomes[count - 1];
}

BatchFilter::Outcome BatchFilter::decide(const Step& step, const Facts& facts) const
{
    // Of a record whose batch header is gone, only the offset, the content and the corruption are known.
    if (facts.header != nullptr && isStandIn(*facts.header)) {
        const bool isKnown = step.field == Field::LogOffset || step.field == Field::Transaction ||
                             step.field == Field::Flag || step.field >= Field::KeySize;
        if (!isKnown) {
            return Outcome::No;
        }

        // Without a proven offset, it may lie in a span of offsets, but is never taken for one particular record.
        if (step.field == Field::LogOffset && lacksOffset(*facts.header)) {
            return step.low < step.high && test(step, facts) ? Outcome::Yes : Outcome::No;
        }
    }

    if (step.field == Field::StoredBytes && facts.header != nullptr) {
        if (facts.record == nullptr) {
            return beginsInBatch(*step.pattern, facts.log, *facts.header) ? Outcome::Maybe : Outcome::No;
        }
        return beginsInRecord(*step.pattern, facts.logOfRecord, *facts.header, *facts.record) ? Outcome::Yes : Outcome::No;
    }

    // A marker has no content, so it meets neither `state: placed` nor `not state: placed`. But the other control
    // records have names, which a search for text finds.
    if ((facts.flags & kControl) != 0 && step.field >= Field::KeySize) {
        const bool isSearchable = step.field == Field::AnyText && (facts.flags & kTxn) == 0;
        if (!isSearchable) {
            return step.isNegated ? Outcome::Yes : Outcome::No;
        }
    }

    const bool ofRecord = step.field == Field::LogOffset || step.field == Field::Time ||
                          (step.field >= Field::KeySize && (facts.flags & kData) != 0);
    if (ofRecord && facts.header != nullptr && !facts.log.empty()) {
        return mayHoldMatch(step, facts.log, *facts.header) ? Outcome::Maybe : Outcome::No;
    }
    if (ofRecord && facts.record != nullptr && step.field == Field::Decoded) {
        const Outcome outcome = testDecodedField(step, *facts.record);
        return outcome == Outcome::Maybe ? facts.ofUnreadableFields : outcome;
    }
    const bool passed = ofRecord && facts.record != nullptr ? testRecord(step, *facts.record) : test(step, facts);
    return passed ? Outcome::Yes : Outcome::No;
}

bool BatchFilter::test(const Step& step, const Facts& facts)
{
    const auto overlaps = [&step](std::int64_t first, std::int64_t last) {
        return step.low <= step.high && first <= step.high && last >= step.low;
    };
    const auto is = [&overlaps](std::int64_t value) { return overlaps(value, value); };
    switch (step.field) {
    case Field::Flag:
        return (facts.flags & static_cast<std::uint32_t>(step.low)) != 0;
    case Field::Byte:
        return overlaps(static_cast<std::int64_t>(facts.from),
                        static_cast<std::int64_t>(facts.from + facts.bytes - (facts.bytes == 0 ? 0 : 1)));
    case Field::Size:
        return is(static_cast<std::int64_t>(facts.bytes));
    default:
        break;
    }
    if (facts.header == nullptr) {
        return false;
    }
    const BatchHeader& header = *facts.header;
    switch (step.field) {
    case Field::LogOffset:
        return overlaps(header.baseOffset.value, header.lastOffset.value);
    case Field::Records:
        return is(header.count);
    case Field::Producer:
        return is(header.producerId);
    case Field::ProducerEpoch:
        return is(header.producerEpoch);
    case Field::Epoch:
        return is(header.partitionLeaderEpoch);
    case Field::Sequence:
        return is(header.baseSequence);
    case Field::Magic:
        return is(header.magic);
    case Field::Crc:
        return is(header.crc);
    case Field::Time:
        return step.time != nullptr ? step.time->holdsAt(header.maxTimestamp) : is(header.maxTimestamp.value);
    case Field::AnyText: // rows of the metadata log show the names of its control records, such as LEADER_CHANGE
        return facts.control && step.pattern->kind() != Pattern::Kind::ContainsBytes &&
               step.pattern->matches(std::as_bytes(std::span(controlTypeName(*facts.control))));
    case Field::Codec:
        return is(static_cast<std::int64_t>(header.codec()));
    case Field::Transaction:
        return is(static_cast<std::int64_t>(facts.transaction));
    default:
        return false;
    }
}

std::optional<std::uint32_t> batchFlagNamed(const std::string& word)
{
    const auto* const found = std::ranges::find(kFlagWords, word, &FlagWord::word);
    if (found != kFlagWords.end()) {
        return found->flag;
    }
    for (std::int16_t type = 0; type < kControlTypes; ++type) {
        if (word == controlWord(type)) {
            return 1U << (kFirstControl + type);
        }
    }
    return std::nullopt;
}

} // namespace core
