#pragma once
// An account in words: the offset summary, the sentence about one offset, and the names that JSON output uses.

#include <string_view>

#include "core/base/text.h"
#include "core/diagnosis/offsets/account.h"

namespace core {

/// One term of the offset summary: all offsets with the same state and the same `unless`. That is a reservation, as in
/// "missing unless compaction removed them".
struct SumPart {
    OffsetState state = OffsetState::Missing;
    AccountRange::Unless unless = AccountRange::Unless::Nothing;
    std::int64_t offsets = 0;
    bool inferred = false; // for at least one of them
    CountBound bound = CountBound::Exact;
};
/// What one range adds to the term of its state.
SumPart sumPartOf(const AccountRange& range);
/// The terms that are not empty: the certain ones in the order of kOffsetStates, and then those with a reservation.
std::vector<SumPart> sumParts(const Account& account);
/// One term in words, such as "1,566 missing".
Text partPhrase(const Account& account, const SumPart& part);

/// The same for many parts of one account, whose ranges are then looked at only once.
class PartPhrases {
public:
    explicit PartPhrases(const Account& account);
    Text of(const SumPart& part) const;

private:
    bool isByRetention_;
    bool isCompacted_;
};
/// The same in a plan, whose losses are not those of a past repair: "60 lost".
Text partInPlanPhrase(const Account& account, const SumPart& part);

/// All terms, such as "3,116 deleted by retention, 9,917 readable, 118 corrupt, 1,566 missing".
Text sumPhrase(const Account& account);
/// "Offsets 0 to 14716: " and that sum.
Text sumSentence(const Account& account);
/// What became of an offset that no record has.
Text fateSentence(const Account& account, Offset offset);

// Names in JSON.
std::string_view offsetStateName(OffsetState state);
std::string_view witnessName(Witness::Kind kind);
/// Empty for Unless::Nothing.
std::string_view unlessName(AccountRange::Unless unless);

} // namespace core
