#include "core/diagnosis/offsets/affected_records.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace core {

OffsetSet AffectedEntry::offsetsOn(std::size_t logDir) const
{
    const auto own = std::ranges::find(replicas, logDir, &ReplicaOffsets::logDir);
    return own != replicas.end() ? own->offsets : OffsetSet();
}

AffectedEntry AffectedEntry::within(const OffsetSet& wanted) const
{
    AffectedEntry part = *this;
    part.offsets = commonOffsets(offsets, wanted);
    if (part.offsets == offsets && !offsets.empty()) {
        return part;
    }

    // It is not known which of the offsets have no record.
    part.count = std::clamp<std::int64_t>(part.offsets.size(), 0, count);
    part.bound = count < offsets.size() ? CountBound::UpTo : bound;
    for (ReplicaOffsets& replica : part.replicas) {
        replica.offsets = commonOffsets(replica.offsets, wanted);
    }
    std::erase_if(part.replicas, [](const ReplicaOffsets& each) { return each.offsets.empty(); });

    // The times of a range still bound those of its parts.
    part.written.clear();
    for (const DatedSpan& dated : written) {
        if (const OffsetSet kept = commonOffsets(OffsetSet({dated.offsets}), part.offsets); !kept.empty()) {
            const OffsetSpan hull{kept.first(), kept.spans().back().to};
            part.written.push_back({hull, dated.first, dated.last, dated.isOwn && hull == dated.offsets});
        }
    }
    return part;
}

AffectedEntry AffectedEntry::take(const OffsetSet& wanted)
{
    const OffsetSet others = offsets - wanted;
    if (others == offsets) {
        return {.state = state};
    }
    if (others.empty()) {
        return std::exchange(*this, {.state = state});
    }

    // Lost records keep their sum, which the headline states. Parts of a compacted range can only be bounded.
    AffectedEntry part = within(wanted);
    AffectedEntry rest = within(others);
    if (isLost(state) || hasUnknownOffsets()) {
        part.count = std::min(part.count, count - 1);
        rest.count = count - part.count;
    }
    if (part.count <= 0) {
        return {.state = state};
    }
    *this = std::move(rest);
    return part;
}

void AffectedPartition::add(AffectedEntry entry)
{
    if (entry.count <= 0) {
        return;
    }
    const auto key = [](const AffectedEntry& each) {
        return std::tuple(each.state, each.isAboveWatermark, each.after);
    };
    const auto place = std::ranges::lower_bound(entries, key(entry), {}, key);
    if (place == entries.end() || key(*place) != key(entry)) {
        entries.insert(place, std::move(entry));
        return;
    }

    RecordCount total = place->records();
    total += entry.records();
    place->count = total.count();
    place->bound = total.bound();
    place->offsets = place->offsets | entry.offsets;
    std::ranges::copy(entry.written, std::back_inserter(place->written));
    for (ReplicaOffsets& replica : entry.replicas) {
        replica.offsets = replica.offsets | place->offsetsOn(replica.logDir);
        std::erase_if(place->replicas, [&](const ReplicaOffsets& each) { return each.logDir == replica.logDir; });
        place->replicas.push_back(std::move(replica));
    }
}

std::pair<std::int64_t, std::int64_t> AffectedPartition::weight() const
{
    RecordCount lostOrDiscardable;
    RecordCount all;
    for (const AffectedEntry& entry : entries) {
        if (entry.state <= RecordState::Discardable) {
            lostOrDiscardable += entry.records();
        }
        all += entry.records();
    }
    return {lostOrDiscardable.count(), all.count()};
}

OffsetSet AffectedPartition::offsets() const
{
    OffsetSet all;
    for (const AffectedEntry& entry : entries) {
        all = all | entry.offsets;
    }
    return all;
}

OffsetSet AffectedPartition::offsetsIn(RecordState state) const
{
    OffsetSet all;
    for (const AffectedEntry& entry : entries) {
        if (entry.state == state) {
            all = all | entry.offsets;
        }
    }
    return all;
}

const AffectedEntry* AffectedPartition::at(Offset offset) const
{
    const auto found = std::ranges::find_if(entries, [offset](const AffectedEntry& entry) {
        const auto span = std::ranges::upper_bound(entry.offsets.spans(), offset, {}, &OffsetSpan::to);
        return span != entry.offsets.spans().end() && span->contains(offset);
    });
    return found != entries.end() ? &*found : nullptr;
}

const AffectedPartition* AffectedRecords::find(const std::string& partition) const
{
    const auto found = std::ranges::lower_bound(partitions, partition, {}, &AffectedPartition::name);
    return found != partitions.end() && found->name == partition ? &*found : nullptr;
}

AffectedRecords AffectedRecords::ofPartitions(const std::set<std::string>& names) const
{
    AffectedRecords chosen;
    std::ranges::copy_if(partitions, std::back_inserter(chosen.partitions),
                         [&names](const AffectedPartition& each) { return names.contains(each.name); });
    return chosen;
}

AffectedRecords AffectedRecords::onReplica(const std::string& partition, std::size_t logDir) const
{
    const AffectedPartition* const whole = find(partition);
    if (whole == nullptr) {
        return {};
    }

    AffectedPartition own{.name = partition,
                          .openEnd = whole->openEnd,
                          .assumesCrash = whole->assumesCrash,
                          .discard = whole->discard,
                          .isLossFinal = whole->isLossFinal};
    for (const AffectedEntry& entry : whole->entries) {
        const auto replica = std::ranges::find(entry.replicas, logDir, &ReplicaOffsets::logDir);
        if (replica != entry.replicas.end()) {
            own.entries.push_back(replica->offsets == entry.offsets ? entry : entry.within(replica->offsets));
        }
    }
    own.intact = own.entries == whole->entries ? whole->intact : std::nullopt;
    return own.entries.empty() && !own.openEnd ? AffectedRecords() : AffectedRecords{{std::move(own)}};
}

AffectedPartition AffectedRecords::ofReplica(const std::string& partition, std::size_t logDir) const
{
    AffectedRecords own = onReplica(partition, logDir);
    return own.partitions.empty() ? AffectedPartition{.name = partition} : std::move(own.partitions.front());
}

std::vector<const AffectedPartition*> AffectedRecords::worstFirst() const
{
    std::vector<const AffectedPartition*> sorted(partitions.size());
    std::ranges::transform(partitions, sorted.begin(), [](const AffectedPartition& each) { return &each; });
    std::ranges::stable_sort(sorted, std::greater(), &AffectedPartition::weight);
    return sorted;
}

} // namespace core
