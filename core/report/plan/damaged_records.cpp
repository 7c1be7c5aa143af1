// The replicas of a partition can disagree about an offset: one has it corrupt but correctable, and another has lost
// its segment. Each offset of an entry is described once, by the first replica with the best prospect for it.

#include "core/report/plan/damaged_records.h"

#include <algorithm>
#include <map>

#include "core/diagnosis/catalogue/named_facts.h"
#include "core/diagnosis/incidents/incident.h"
#include "core/io/path.h"

namespace core {

namespace {

using Prospect = DamagedRecords::Prospect;

/// False for a gap that is only inferred, and for one that compaction or an incomplete copy may explain.
bool isSurelyDamaged(const AccountRange& range)
{
    return isDamage(range.state) && !range.inferred && range.unless == AccountRange::Unless::Nothing;
}

Prospect prospectOf(const AccountRange& range)
{
    if (range.state == OffsetState::GivenUp) {
        return Prospect::GivenUp;
    }
    if (range.correctable) {
        return Prospect::Correctable;
    }
    return range.hasCopy() ? Prospect::Elsewhere : Prospect::NoCopy;
}

/// Whether each offset of the partition was a record. A replica without readable records cannot tell, so it does not
/// count against the others.
bool hasOnlyRecords(std::span<const Account* const> replicas)
{
    const auto agreesOrCannotTell = [](const Account* replica) {
        return replica->onlyRecords || replica->count(OffsetState::Readable) == 0;
    };
    return std::ranges::any_of(replicas, &Account::onlyRecords) && std::ranges::all_of(replicas, agreesOrCannotTell);
}

/// Divides the entries of one partition into ranges.
class EntryRanges {
public:
    EntryRanges(const std::string& partition, std::span<const Account* const> replicas)
        : partition_(partition)
        , replicas_(replicas)
        , onlyRecords_(hasOnlyRecords(replicas))
    {
    }

    void add(const AffectedEntry& entry)
    {
        undescribed_ = entry.offsets;
        if (entry.state == RecordState::Unproven) {
            describe(Prospect::NoCopy,
                     [](const AccountRange& range) { return range.unless == AccountRange::Unless::Nothing; });
        } else if (entry.state == RecordState::GivenUp) {
            describe(Prospect::GivenUp, [](const AccountRange& range) { return range.state == OffsetState::GivenUp; });
        } else if (isLost(entry.state)) {
            describe(Prospect::NoCopy, [](const AccountRange& range) { return isDamage(range.state); });
        } else {
            // An entry has only the worst state of its records, so one that a start can discard may be damaged too.
            for (const Prospect prospect : {Prospect::Correctable, Prospect::Elsewhere}) {
                describe(prospect, [prospect](const AccountRange& range) {
                    return isSurelyDamaged(range) && prospectOf(range) == prospect;
                });
            }
        }
    }

    std::vector<DamagedRecords> inOrder() &&
    {
        std::ranges::sort(ranges_, {}, [](const DamagedRecords& range) { return range.offsets.from; });
        return std::move(ranges_);
    }

private:
    void describe(Prospect prospect, const std::function<bool(const AccountRange&)>& applies)
    {
        for (const Account* const replica : replicas_) {
            // Each state is taken alone, so that a corrupt range is not merged with a missing one next to it.
            for (const OffsetState state : {OffsetState::Corrupt, OffsetState::Missing, OffsetState::GivenUp}) {
                const auto matches = [&](const AccountRange& range) { return range.state == state && applies(range); };
                const OffsetSet offsets = commonOffsets(undescribed_, offsetsWhere(*replica, matches));
                for (const OffsetSpan& span : offsets.spans()) {
                    ranges_.push_back(rangeIn(*replica, partition_, span, prospect));
                    ranges_.back().onlyRecords = onlyRecords_;
                }
                undescribed_ = undescribed_ - offsets;
            }
        }
    }

    const std::string& partition_;
    std::span<const Account* const> replicas_;
    bool onlyRecords_;
    OffsetSet undescribed_; // of the current entry
    std::vector<DamagedRecords> ranges_;
};

std::map<std::string, std::vector<const Account*>> accountsByPartitionOf(std::span<const ReplicaAccount> replicas)
{
    std::map<std::string, std::vector<const Account*>> accounts;
    for (const ReplicaAccount& replica : replicas) {
        accounts[lastName(replica.name)].push_back(&replica.account);
    }
    return accounts;
}

std::vector<DamagedRecords> rangesOfListedStates(const AffectedRecords& list, std::span<const ReplicaAccount> replicas,
                                                 bool (*isWanted)(RecordState))
{
    std::vector<DamagedRecords> all;
    for (const auto& [partition, accounts] : accountsByPartitionOf(replicas)) {
        const AffectedPartition* const listed = list.find(partition);
        if (listed == nullptr) {
            continue;
        }
        EntryRanges ranges(partition, accounts);
        for (const AffectedEntry& entry : listed->entries) {
            if (isWanted(entry.state)) {
                ranges.add(entry);
            }
        }
        std::ranges::move(std::move(ranges).inOrder(), std::back_inserter(all));
    }
    return all;
}

/// Whether the replica can read all of these offsets.
bool isIntactThroughout(const Account& replica, OffsetSpan offsets)
{
    const OffsetSet intact = offsetsWhere(replica, [](const AccountRange& range) {
        return range.state == OffsetState::Readable && !range.isUnexplained();
    });
    return (OffsetSet({offsets}) - intact).empty();
}

/// Appends the scattered damage of one partition. It is unknown which offsets each replica lacks, so where the ranges
/// of several replicas overlap, the first stands for all.
void appendScatteredDamage(std::vector<DamagedRecords>& ranges, const std::string& partition,
                           std::span<const Account* const> replicas)
{
    OffsetSet listed;
    for (const Account* const replica : replicas) {
        for (const AccountRange& range : replica->ranges) {
            // `holes` counts the offsets without a record inside a readable range. Mostly compaction has removed them.
            if (range.holes <= 0 || !isDamage(range.holeState)) {
                continue;
            }
            const OffsetSet offsets({range.offsets});
            if (!commonOffsets(listed, offsets).empty()) {
                continue;
            }
            listed = listed | offsets;

            const bool hasCopy = std::ranges::any_of(
                replicas, [&range](const Account* other) { return isIntactThroughout(*other, range.offsets); });
            ranges.push_back({.partition = partition,
                              .offsets = range.offsets,
                              .state = range.holeState,
                              .prospect = hasCopy ? Prospect::Elsewhere : Prospect::NoCopy,
                              .onlyRecords = hasOnlyRecords(replicas),
                              .scattered = range.holes});
        }
    }
}

bool wasNotInLog(const DamagedRecords& range)
{
    return range.state == OffsetState::Missing || range.state == OffsetState::GivenUp;
}

/// Whether the finding is a problem of this replica, and of a kind that makes records unreadable.
bool makesRecordsUnreadable(const Finding& finding, std::size_t logDir, const std::string& partition)
{
    if (finding.logDir != logDir || !isProblem(finding) || lastName(finding.partition()) != partition) {
        return false;
    }
    // Any one of these traits is enough.
    return finding.has(Trait::CorruptLog | Trait::WrongCrc | Trait::CorruptHeader | Trait::MissingRecords);
}

} // namespace

OffsetSet damagedOffsets(const Account& account)
{
    return offsetsWhere(account, isSurelyDamaged);
}

OffsetSet suspectedOffsets(const Account& account)
{
    return offsetsWhere(account, [](const AccountRange& range) {
        const bool seemsMissing = range.state == OffsetState::Missing && range.inferred;
        const bool mayBeHarmless = range.unless != AccountRange::Unless::Nothing;
        return seemsMissing && !mayBeHarmless && prospectOf(range) == Prospect::NoCopy;
    });
}

bool hasVanished(const Account& account)
{
    // An account begins at offset 0, so its end is also the number of its offsets.
    // accountsOfVanished() makes such accounts, for the partitions of which no broker has a directory.
    return !account.ranges.empty() && suspectedOffsets(account).size() == account.end().value;
}

Account withLostEnd(Account account, const OffsetSet& lost)
{
    // The ranges of an account have no gaps between them, so only offsets that adjoin its end can be added.
    const OffsetSet beyondEnd = lost.from(account.end());
    if (!beyondEnd.empty() && beyondEnd.first() == account.end()) {
        account.ranges.push_back({.offsets = beyondEnd.spans().front(),
                                  .state = OffsetState::GivenUp,
                                  .location = AccountRange::Location::End});
    }
    return account;
}

DamagedRecords rangeIn(const Account& account, std::string partition, OffsetSpan offsets, Prospect prospect)
{
    DamagedRecords range{.partition = std::move(partition),
                         .offsets = offsets,
                         .state = OffsetState::Present,
                         .prospect = prospect,
                         .onlyRecords = account.onlyRecords};

    const AccountRange* const first = account.at(offsets.from);
    const AccountRange* const last = account.at(offsets.to + -1);
    if (first == nullptr || last == nullptr) {
        return range; // the offsets reach beyond the account, which therefore gives them no state and no times
    }
    range.state = first->state;

    // Producers can set any timestamp, so the two ends may be out of order. They then bound nothing.
    const bool outOfOrder = first->writtenAfter && last->writtenBefore && *first->writtenAfter > *last->writtenBefore;
    if (!outOfOrder) {
        range.writtenAfter = first->writtenAfter;
        range.writtenBefore = last->writtenBefore;
    }
    return range;
}

std::vector<DamagedRecords> damagedRanges(const AffectedRecords& list, std::span<const ReplicaAccount> replicas)
{
    return rangesOfListedStates(list, replicas, [](RecordState state) { return state != RecordState::Unproven; });
}

std::vector<DamagedRecords> suspectedRanges(const AffectedRecords& list, std::span<const ReplicaAccount> replicas)
{
    return rangesOfListedStates(list, replicas, [](RecordState state) { return state == RecordState::Unproven; });
}

std::vector<DamagedRecords> scatteredDamage(std::span<const ReplicaAccount> replicas)
{
    std::vector<DamagedRecords> ranges;
    for (const auto& [partition, accounts] : accountsByPartitionOf(replicas)) {
        appendScatteredDamage(ranges, partition, accounts);
    }
    return ranges;
}

std::vector<DamagedRecords> onlyMissing(std::span<const DamagedRecords> ranges)
{
    std::vector<DamagedRecords> chosen;
    std::ranges::copy_if(ranges, std::back_inserter(chosen), wasNotInLog);
    return chosen;
}

std::vector<DamagedRecords> exceptMissing(std::span<const DamagedRecords> ranges)
{
    std::vector<DamagedRecords> chosen;
    std::ranges::remove_copy_if(ranges, std::back_inserter(chosen), wasNotInLog);
    return chosen;
}

std::vector<DamagedRecords> withProspect(std::span<const DamagedRecords> ranges, Prospect prospect)
{
    std::vector<DamagedRecords> chosen;
    std::ranges::copy_if(ranges, std::back_inserter(chosen),
                         [prospect](const DamagedRecords& range) { return range.prospect == prospect; });
    return chosen;
}

const Finding* causeOf(std::span<const Finding> findings, const ReplicaAccount& replica, OffsetSpan offsets)
{
    const auto isInside = [offsets](std::optional<Offset> offset) {
        return offset && *offset >= offsets.from && *offset < offsets.to;
    };
    const std::string partition = lastName(replica.name);

    const Finding* fallback = nullptr;
    for (const Finding& finding : findings) {
        if (!makesRecordsUnreadable(finding, replica.logDir, partition)) {
            continue;
        }

        // The best cause names an offset in the range: the start of its gap, or else one of its positions in a file.
        const std::optional<Offset> gapStart = firstMissingOffsetOf(finding);
        const bool namesOffsetInside =
            gapStart ? isInside(gapStart) : std::ranges::any_of(finding.places, isInside, &FindingPlace::offset);
        if (namesOffsetInside) {
            return &finding;
        }

        // Without such a finding, the first one counts whose segment begins in the range, or that names no offset.
        const bool namesNoOffset = !gapStart && finding.places.empty();
        if (fallback == nullptr && (isInside(finding.segment) || namesNoOffset)) {
            fallback = &finding;
        }
    }
    return fallback;
}

} // namespace core
