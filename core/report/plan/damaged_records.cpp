#include "core/report/plan/damaged_records.h"

#include <algorithm>
#include <cstring>
#include <map>

#include "core/health/incident.h"
#include "core/io/path.h"

namespace core {

namespace {

using Prospect = DamagedRecords::Prospect;

bool isSurelyDamaged(const AccountRange& range)
{
    return range.state >= OffsetState::Corrupt && !range.inferred && range.unless == AccountRange::Unless::Nothing;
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

/// Where the replicas disagree about an offset, the best prospect counts.
void addDamagedRanges(std::vector<DamagedRecords>& all, const std::string& partition,
                      std::span<const Account* const> replicas)
{
    const auto first = std::ssize(all);
    OffsetSet listed;
    for (const Prospect prospect : {Prospect::Correctable, Prospect::Elsewhere, Prospect::NoCopy, Prospect::GivenUp}) {
        const bool givenUp = prospect == Prospect::GivenUp;
        for (const Account* const other : givenUp ? replicas : replicas.first(0)) {
            listed = listed | offsetsIn(*other, OffsetState::Readable);
        }
        for (const Account* const account : replicas) {
            for (const OffsetState state : {OffsetState::Corrupt, OffsetState::Missing, OffsetState::GivenUp}) {
                const OffsetSet own = offsetsWhere(*account, [&](const AccountRange& range) {
                    return range.state == state && prospectOf(range) == prospect && (givenUp || isSurelyDamaged(range));
                });
                const OffsetSet unlisted = own - listed;
                for (const OffsetSpan& span : unlisted.spans()) {
                    all.push_back(rangeIn(*account, partition, span, prospect));
                }
                listed = listed | own;
            }
        }
    }
    const bool onlyRecords =
        std::ranges::any_of(replicas, &Account::onlyRecords) && std::ranges::all_of(replicas, [](const Account* each) {
            return each->onlyRecords || each->count(OffsetState::Readable) == 0;
        });
    std::for_each(all.begin() + first, all.end(), [&](DamagedRecords& each) { each.onlyRecords = onlyRecords; });
    std::sort(all.begin() + first, all.end(),
              [](const DamagedRecords& a, const DamagedRecords& b) { return a.offsets.from < b.offsets.from; });
}

/// The date and the time of day. Nothing for a time that has no date.
std::optional<std::pair<TextArg, TextArg>> minuteOf(std::optional<TimestampMs> time, bool roundsUp)
{
    constexpr std::int64_t kMinuteMs = 60'000;
    constexpr std::int64_t kYear9999Ms = 253'370'764'800'000;
    if (!time || time->value <= 0 || time->value > kYear9999Ms) {
        return std::nullopt;
    }
    const std::string text = englishTime(time->value + (roundsUp ? kMinuteMs - 1 : 0));
    const std::size_t space = text.find(' ');
    return std::pair(arg::name(text.substr(0, space)), arg::name(text.substr(space + 1, std::strlen("12:13"))));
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
        return seemsMissing && range.unless == AccountRange::Unless::Nothing && prospectOf(range) == Prospect::NoCopy;
    });
}

bool hasVanished(const Account& account)
{
    return !account.ranges.empty() && suspectedOffsets(account).size() == account.end().value;
}

Account withLostEnd(Account account, const OffsetSet& lost)
{
    if (const OffsetSet behind = lost.from(account.end()); !behind.empty() && behind.first() == account.end()) {
        account.ranges.push_back(
            {.offsets = behind.spans().front(), .state = OffsetState::GivenUp, .site = AccountRange::Site::End});
    }
    return account;
}

DamagedRecords rangeIn(const Account& account, std::string partition, OffsetSpan offsets, Prospect prospect)
{
    DamagedRecords range{std::move(partition), offsets, OffsetState::Present, prospect, account.onlyRecords};
    const AccountRange* const first = account.at(offsets.from);
    const AccountRange* const last = account.at(offsets.to + -1);
    if (first != nullptr && last != nullptr) {
        range.state = first->state;
        if (!first->writtenAfter || !last->writtenBefore || first->writtenAfter <= last->writtenBefore) {
            range.writtenAfter = first->writtenAfter;
            range.writtenBefore = last->writtenBefore;
        }
    }
    return range;
}

std::vector<DamagedRecords> damagedRanges(std::span<const ReplicaAccount> replicas)
{
    std::map<std::string, std::vector<const Account*>> partitions;
    for (const ReplicaAccount& replica : replicas) {
        partitions[lastName(replica.name)].push_back(&replica.account);
    }
    std::vector<DamagedRecords> ranges;
    for (const auto& [partition, accounts] : partitions) {
        addDamagedRanges(ranges, partition, accounts);
    }
    return ranges;
}

std::vector<DamagedRecords> withProspect(std::span<const DamagedRecords> ranges, Prospect prospect)
{
    std::vector<DamagedRecords> chosen;
    std::ranges::copy_if(ranges, std::back_inserter(chosen),
                         [prospect](const DamagedRecords& each) { return each.prospect == prospect; });
    return chosen;
}

const Finding* causeOf(std::span<const Finding> findings, const ReplicaAccount& replica, OffsetSpan offsets)
{
    const auto isInside = [offsets](std::optional<Offset> offset) {
        return offset >= offsets.from && offset < offsets.to;
    };
    const std::string dir = lastName(replica.name);
    const Finding* ofReplica = nullptr; // it names no offset there, so another one is preferred
    for (const Finding& finding : findings) {
        if (finding.logDir != replica.logDir || !isProblem(finding) || lastName(finding.partition()) != dir ||
            !finding.has(Trait::CorruptLog | Trait::WrongCrc | Trait::CorruptHeader | Trait::MissingRecords)) {
            continue;
        }
        const std::optional<TextArg> missing = finding.evidence.find("firstMissing");
        if (missing ? isInside(Offset{missing->number})
                    : std::ranges::any_of(finding.places, isInside, &FindingPlace::offset)) {
            return &finding;
        }
        if (ofReplica == nullptr && (isInside(finding.segment) || (!missing && finding.places.empty()))) {
            ofReplica = &finding;
        }
    }
    return ofReplica;
}

RecordCount countOf(std::span<const DamagedRecords> ranges)
{
    RecordCount count;
    for (const DamagedRecords& range : ranges) {
        count.offsets += std::min(range.offsets.size(), INT64_MAX - count.offsets);
        count.onlyRecords = count.onlyRecords && range.onlyRecords;
    }
    return count;
}

Text recordsPhrase(RecordCount count)
{
    return count.onlyRecords ? Text{{CORE_TEXT_N("core", "%n records"), "%n record"}, {}, count.offsets}
                             : Text{{CORE_TEXT_N("core", "up to %n records"), "up to %n record"}, {}, count.offsets};
}

Text statePhrase(const DamagedRecords& range)
{
    const TextArg count = arg::count(range.offsets.size());
    switch (range.state) {
    case OffsetState::Corrupt:
        return sentence(CORE_TEXT("core", "%1 corrupt"), {count});
    case OffsetState::Missing:
        return sentence(CORE_TEXT("core", "%1 missing"), {count});
    default:
        return recordsPhrase(countOf({&range, 1}));
    }
}

Text timeSpanPhrase(const DamagedRecords& range)
{
    const auto from = minuteOf(range.writtenAfter, false);
    const auto to = minuteOf(range.writtenBefore, true);
    if (from && to) {
        return sentence(from->first == to->first ? CORE_TEXT("core", "%1 between %2 and %4 UTC")
                                                 : CORE_TEXT("core", "between %1 %2 and %3 %4 UTC"),
                        {from->first, from->second, to->first, to->second});
    }
    if (from) {
        return sentence(CORE_TEXT("core", "after %1 %2 UTC"), {from->first, from->second});
    }
    return to ? sentence(CORE_TEXT("core", "before %1 %2 UTC"), {to->first, to->second}) : Text();
}

} // namespace core
