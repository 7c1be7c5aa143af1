// The account of such a replica says which of its offsets are corrupt or missing, and that decides the command:
//   - None, or only by a header field or one bit: --lossless.
//   - Another broker of the case has them, or has not sent them: --lossless with that broker's replica.
//   - Every replica lacks the same offsets: --accept-loss, bounded by them.
// In any other case there is no command, and the steps ask for what would settle it. The partitions of a broker that
// need the same source share one command.

#include "core/steps/rules/partial_repairs.h"

#include <algorithm>

#include "core/health/catalogue/named_facts.h"
#include "core/health/copies/checked_account.h"
#include "core/health/partial_check.h"
#include "core/health/replicas/replica_phrases.h"
#include "core/offsets/partial_copy.h"
#include "core/steps/rehearsal/host_repairs.h"
#include "core/steps/rehearsal/repair_bounds.h"

namespace core {

namespace {

/// What one replica needs, or several that share a command.
struct PartialRepair {
    std::size_t broker = 0;
    std::optional<std::size_t> source = {}; // the broker to restore from
    std::vector<RepairCandidate*> candidates = {};
    std::vector<LostRange> lost = {};
    bool restoresBits = false;
};

bool needsOtherCopy(const AccountRange& range)
{
    return isDamage(range.state) && range.unless == AccountRange::Unless::Nothing && !range.correctable;
}

/// Returns the broker that has these offsets, or else one that may have them.
std::optional<std::size_t> likelySourceOf(const CaseFacts& ofCase, const CaseDir& replica, const OffsetSet& damaged)
{
    const auto mayBeIntact = [](const AccountRange& range) {
        return range.state == OffsetState::Readable || range.state == OffsetState::NotSent;
    };
    std::optional<std::size_t> unread;
    for (const std::size_t peer : ofCase.subject().brokerOf(replica.logDir).peerLogDirs) {
        const Account* const account = checkedAccountOf(ofCase.assessment(), {peer, replica.name});
        if (account == nullptr || !(damaged - offsetsWhere(*account, mayBeIntact)).empty()) {
            continue;
        }
        const std::size_t broker = ofCase.subject().logDirs()[peer].broker;
        if ((damaged - offsetsIn(*account, OffsetState::Readable)).empty()) {
            return broker;
        }
        unread = unread.value_or(broker);
    }
    return unread;
}

/// Whether each known replica lacks all these offsets. With ZooKeeper, no file shows whether there are others.
bool isLostOnEveryReplica(const CaseFacts& ofCase, const Finding& fix, const OffsetSet& damaged)
{
    const FindingFacts facts = ofCase.factsOf(fix);
    const bool canAskForAssignment = !facts.isAssignmentKnown() && ofCase.subject().brokerOf(fix.logDir).kraft;
    if (canAskForAssignment || facts.uncomparedFile()) {
        return false;
    }

    std::vector<std::int32_t> unknown = facts.unseenReplicas();
    for (const std::size_t peer : ofCase.subject().brokerOf(fix.logDir).peerLogDirs) {
        if (const Account* const account = checkedAccountOf(ofCase.assessment(), {peer, lastName(fix.dir)})) {
            if (!(damaged - offsetsWhere(*account, needsOtherCopy)).empty()) {
                return false;
            }
            std::erase(unknown, ofCase.subject().brokerOf(peer).nodeId.value_or(-1));
        }
    }
    return unknown.empty();
}

std::optional<PartialRepair> repairOfPartialCopy(const CaseFacts& ofCase, const CaseDir& replica,
                                                 const std::vector<RepairCandidate*>& candidates)
{
    const Account* const account = checkedAccountOf(ofCase.assessment(), replica.key());
    const auto isInTieredStorage = [](const AccountRange& range) { return needsOtherCopy(range) && range.uploaded; };
    if (account == nullptr || std::ranges::any_of(account->ranges, isInTieredStorage)) {
        return std::nullopt;
    }

    const OffsetSet damaged = offsetsWhere(*account, needsOtherCopy);
    PartialRepair repair{.broker = ofCase.subject().logDirs()[replica.logDir].broker,
                         .candidates = candidates,
                         .restoresBits = std::ranges::any_of(account->ranges, &AccountRange::correctable)};
    const auto isCovered = [&](const RepairCandidate* candidate) {
        const Finding& fix = ofCase.finding(candidate->occurrence->fix);
        const bool isAboutRecords = fix.has(Trait::CorruptLog | Trait::CorruptTail | Trait::MissingRecords |
                                            Trait::OffsetGap | Trait::DanglingEntry);
        return isCorrectedOnHost(fix) || (isAboutRecords && (!damaged.empty() || repair.restoresBits));
    };
    if (!std::ranges::all_of(candidates, isCovered)) {
        return std::nullopt;
    }
    if (damaged.empty()) {
        return repair;
    }

    repair.source = likelySourceOf(ofCase, replica, damaged);
    if (repair.source) {
        repair.restoresBits = false; // a batch from another replica is certain
        return repair;
    }

    // The account of a partial copy does not look for flipped bits, but the findings have.
    const auto isFlippedBit = [&ofCase](const RepairCandidate* candidate) {
        const Finding& fix = ofCase.finding(candidate->occurrence->fix);
        return fix.count == 1 && isFirstCrcMismatchOneBit(fix);
    };
    if (std::ranges::count_if(candidates, isFlippedBit) == std::ssize(damaged.spans())) {
        repair.restoresBits = true;
        return repair;
    }

    if (!isLostOnEveryReplica(ofCase, ofCase.finding(candidates.front()->occurrence->fix), damaged)) {
        return std::nullopt;
    }
    for (const OffsetSpan& span : damaged.spans()) {
        repair.lost.push_back({.from = span.from, .to = span.to, .dir = replica.name});
    }
    return repair;
}

void addToSharedCommand(std::vector<PartialRepair>& commands, const PartialRepair& repair)
{
    const auto shared = std::ranges::find_if(commands, [&repair](const PartialRepair& each) {
        return each.broker == repair.broker && each.source == repair.source;
    });
    if (shared == commands.end()) {
        commands.push_back(repair);
        return;
    }
    std::ranges::copy(repair.candidates, std::back_inserter(shared->candidates));
    std::ranges::copy(repair.lost, std::back_inserter(shared->lost));
    shared->restoresBits = shared->restoresBits || repair.restoresBits;
}

Actions stepsOfPartialRepair(const CaseFacts& ofCase, const PartialRepair& repair)
{
    RepairRequest request = ofCase.commands().request();
    request.lossless = repair.lost.empty();
    request.acceptLoss = !request.lossless;
    request.restoreBits = repair.restoresBits;

    std::vector<const Finding*> problems;
    std::set<std::size_t> incidents;
    for (const RepairCandidate* const candidate : repair.candidates) {
        problems.push_back(&ofCase.finding(candidate->occurrence->fix));
        request.partitions.insert(lastName(problems.back()->dir));
        incidents.insert(candidate->incident);
    }

    const char* const words =
        request.lossless
            ? CORE_TEXT("core", "Repair %1. The command also reads the segments that were not sent, and refuses to "
                                "lose records. This can be undone.")
            : CORE_TEXT("core", "Unless a backup or another replica has the corrupt records, repair %1 without them. "
                                "The command also reads the "
                                "segments that were not sent, and refuses to lose any others. This can be undone.");
    const Action step{.advice = sentence(words, {arg::text(partitionDirsPhrase(request.partitions))}),
                      .kind = StepSpec::Repair,
                      .repair = std::make_shared<const RepairRequest>(request),
                      .incidents = {incidents.begin(), incidents.end()},
                      .lost = repair.lost,
                      .role = StepRole::RepairOfPartialCopy};
    return repairOnHosts({.step = step, .problems = problems, .source = repair.source}, ofCase.commands(),
                         ofCase.assessment(), ofCase.context().withoutProgress());
}

} // namespace

void addRepairsOfPartialCopies(const CaseFacts& ofCase, ChosenRepairs& repairs)
{
    if (!ofCase.commands().isForOrigin()) {
        return;
    }

    std::map<CaseDir, std::vector<RepairCandidate*>> byReplica;
    for (RepairCandidate& candidate : repairs.candidates) {
        const Finding& fix = ofCase.finding(candidate.occurrence->fix);
        const bool isOfPartitionFiles = !fix.dir.empty() && !fix.has(Trait::Logged | Trait::Topic);
        if (candidate.hasNoOwnRepair && !candidate.resolved && isOfPartitionFiles) {
            byReplica[{fix.logDir, lastName(fix.dir)}].push_back(&candidate);
        }
    }

    std::vector<PartialRepair> commands;
    for (const auto& [replica, candidates] : byReplica) {
        const bool isPartial =
            replica.name != kClusterMetadataDir && lacksSegments(ofCase.subject(), replica.logDir, replica.name);
        if (const auto repair = isPartial ? repairOfPartialCopy(ofCase, replica, candidates) : std::nullopt) {
            addToSharedCommand(commands, *repair);
        }
    }

    for (const PartialRepair& command : commands) {
        std::ranges::move(stepsOfPartialRepair(ofCase, command), std::back_inserter(repairs.steps));
        for (RepairCandidate* const candidate : command.candidates) {
            candidate->resolved = true;
        }
    }
}

bool hasRepairOfPartialCopy(const CaseFacts& ofCase, const Actions& steps, const Finding& finding)
{
    return std::ranges::any_of(steps, [&](const Action& step) {
        return step.role == StepRole::RepairOfPartialCopy &&
               step.hostOfBroker == ofCase.subject().logDirs()[finding.logDir].broker &&
               step.repair->partitions.contains(lastName(finding.partition()));
    });
}

} // namespace core
