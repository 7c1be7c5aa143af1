// An account says what became of every offset of one replica, as consecutive ranges with a state such as readable,
// corrupt or missing. The journal is the file in which a repair records what it did, and stores states by name.
//
// formerLogOf() splits the ranges where the means of recovery (the remedy) changes, and notes for a damaged range the
// finding, which is a result of `check`, that explains it. accountOf() validates the ranges and reads them back.

#include "core/report/plan/journaled_account.h"

#include <map>

#include "core/diagnosis/offsets/account_text.h"
#include "core/io/path.h"
#include "core/report/plan/damaged_records.h"

namespace core {

namespace {

/// The value of FormerRange::remedy for each recovered range, by the range's first offset.
using RemedyByOffset = std::map<Offset, const char*>;

/// Splits the ranges of `account` at the ends of `offsets`, so that each range has one remedy or none.
void assignRemedy(Account& account, const OffsetSet& offsets, const char* remedy, RemedyByOffset& remedies)
{
    for (const OffsetSpan& span : offsets.spans()) {
        // cutOut() removes nothing. It splits the ranges, and returns those inside the span. The holes of a split range
        // are divided between its parts, so canFollow() still accepts them.
        for (const AccountRange* const range : account.cutOut(span)) {
            remedies[range->offsets.from] = remedy;
        }
    }
}

/// Returns the stored form of a range, still without its finding and remedy. The less obvious members are:
///   - `unless`: a harmless explanation that a gap may have, namely compaction or files that were not copied.
///   - `holes`, `holeState`: how many offsets of a readable range have no record, and why (mostly compaction).
///   - `writtenAfter`, `writtenBefore`: the timestamps of the intact records before and after the range.
FormerRange formerRangeOf(const AccountRange& range)
{
    return {.from = range.offsets.from,
            .to = range.offsets.to,
            .state = std::string(offsetStateName(range.state)),
            .unless = std::string(unlessName(range.unless)),
            .holes = range.holes,
            .holeState = std::string(range.holes > 0 ? offsetStateName(range.holeState) : ""),
            .writtenAfter = range.writtenAfter,
            .writtenBefore = range.writtenBefore};
}

std::optional<OffsetState> offsetStateNamed(std::string_view name)
{
    for (const OffsetState state : kOffsetStates) {
        if (offsetStateName(state) == name) {
            return state;
        }
    }
    return std::nullopt;
}

std::optional<AccountRange::Unless> unlessNamed(std::string_view name)
{
    using Unless = AccountRange::Unless;
    for (const Unless unless : {Unless::Nothing, Unless::Compacted, Unless::NotCopied}) {
        if (unlessName(unless) == name) {
            return unless;
        }
    }
    return std::nullopt;
}

/// A journal can be edited or corrupt, so its ranges are checked against what Account promises: they follow each other
/// without a gap, and none has more holes than offsets. An empty account ends at offset 0, so the first range must
/// begin there.
bool canFollow(const Account& account, const FormerRange& range)
{
    if (range.from != account.end() || range.to < range.from) {
        return false;
    }
    return range.holes >= 0 && range.holes <= range.to - range.from;
}

} // namespace

FormerLog formerLogOf(const ReplicaAccount& replica, std::span<const Finding> findings,
                      const RecoveredOffsets& recovered)
{
    // Each search for a cause goes through all findings, so only the first damaged ranges get one.
    constexpr std::size_t kMostCauses = 100;

    Account account = replica.account;
    RemedyByOffset remedies;
    // The two sets have no offset in common, so the second call leaves the ranges of the first alone.
    assignRemedy(account, recovered.corrected, "corrected", remedies);
    assignRemedy(account, recovered.copied, "copied", remedies);

    // `byRetention` says that retention, and not DeleteRecords, has deleted the beginning of the log.
    FormerLog log{.dir = lastName(replica.name), .byRetention = account.byRetention};
    std::size_t searches = 0;
    for (const AccountRange& range : account.ranges) {
        FormerRange former = formerRangeOf(range);
        if (isDamage(range.state) && searches < kMostCauses) {
            ++searches;
            if (const Finding* const cause = causeOf(findings, replica, range.offsets)) {
                former.finding = cause->id;
            }
        }
        if (const auto remedy = remedies.find(range.offsets.from); remedy != remedies.end()) {
            former.remedy = remedy->second;
        }
        log.ranges.push_back(std::move(former));
    }
    return log;
}

std::optional<Account> accountOf(const FormerLog& log)
{
    Account account{.byRetention = log.byRetention};
    for (const FormerRange& range : log.ranges) {
        const std::optional<OffsetState> state = offsetStateNamed(range.state);
        const std::optional<AccountRange::Unless> unless = unlessNamed(range.unless);
        if (!state || !unless || !canFollow(account, range)) {
            return std::nullopt;
        }

        // A range without holes stores an empty name here, which must not fail the journal. It gets Compacted, the
        // default of AccountRange. The code does not tell an empty name from an unknown one, so unlike the state of the
        // range itself, an unknown state of its holes is accepted, and also read as Compacted.
        const OffsetState holeState = offsetStateNamed(range.holeState).value_or(OffsetState::Compacted);
        account.ranges.push_back({.offsets = {range.from, range.to},
                                  .state = *state,
                                  .unless = *unless,
                                  .holes = range.holes,
                                  .holeState = holeState,
                                  .writtenAfter = range.writtenAfter,
                                  .writtenBefore = range.writtenBefore});
    }
    return account;
}

} // namespace core
