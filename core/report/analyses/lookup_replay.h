#pragma once
// A lookup as a sequence of moments that can be played on a diagram of the index: the broker's steps, with each
// comparison of its binary searches.

#include "core/report/analyses/sheets.h"
#include "core/storage/segment/lookup.h"

namespace core {

struct LookupFrame {
    Text text;
    std::size_t step = 0;                       // in LookupResult::steps
    std::optional<std::size_t> search = {};     // the step whose index is shown
    std::optional<std::size_t> comparison = {}; // in that step's slots; nothing: its search is over
};

struct LookupReplay {
    LookupResult result;
    std::vector<LookupFrame> frames = {}; // the last one is the answer
    std::vector<Text> answer = {};
    SheetTone tone = SheetTone::Info;
    TxnOutcome outcome = TxnOutcome::None; // of the record's transaction, once verified
};

/// How the broker finds `time`, or else `offset`. `verify` also scans the log without its indexes.
Result<LookupReplay> replayLookup(const SheetQuery& query, bool verify, const RunContext& context);

} // namespace core
