#pragma once
// An account in words.

#include <string_view>

#include "core/base/text.h"
#include "core/offsets/account.h"

namespace core {

/// Offsets with the same fate.
struct SumPart {
    OffsetState state = OffsetState::Missing;
    AccountRange::Unless unless = AccountRange::Unless::Nothing;
    std::int64_t offsets = 0;
    bool inferred = false; // for at least one of them
};
/// In the order of the sum, without empty ones.
std::vector<SumPart> sumParts(const Account& account);
/// "1,566 missing"
Text partPhrase(const Account& account, const SumPart& part);

/// "3,116 deleted by retention, 9,917 readable, 118 corrupt, 1,566 missing". Empty states are left out.
Text sumPhrase(const Account& account);
/// "Offsets 0 to 14716: " and that sum.
Text sumSentence(const Account& account);
/// What became of an offset that no record has.
Text fateSentence(const Account& account, Offset offset);

// Names in JSON.
std::string_view offsetStateName(OffsetState state);
std::string_view witnessName(Witness::Kind kind);
/// Empty for Nothing.
std::string_view unlessName(AccountRange::Unless unless);

} // namespace core
