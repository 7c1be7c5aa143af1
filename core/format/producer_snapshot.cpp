#include "core/format/producer_snapshot.h"

#include <fmt/format.h>

#include "core/base/checksum.h"
#include "core/format/index_layout.h"

namespace core {

namespace {

constexpr auto kVersion = place<std::int16_t>(kSnapshotHeader, "version");
constexpr auto kSnapshotCrc = place<std::uint32_t>(kSnapshotHeader, "crc");
constexpr auto kEntryCount = place<std::int32_t>(kSnapshotHeader, "entryCount");
constexpr auto kSnapshotProducerId = place<std::int64_t>(kSnapshotEntry, "producerId");
constexpr auto kSnapshotProducerEpoch = place<std::int16_t>(kSnapshotEntry, "producerEpoch");
constexpr auto kLastSequence = place<std::int32_t>(kSnapshotEntry, "lastSequence");
constexpr auto kLastOffset = place<std::int64_t>(kSnapshotEntry, "lastOffset");
constexpr auto kOffsetDelta = place<std::int32_t>(kSnapshotEntry, "offsetDelta");
constexpr auto kTimestamp = place<std::int64_t>(kSnapshotEntry, "timestamp");
constexpr auto kCoordinatorEpoch = place<std::int32_t>(kSnapshotEntry, "coordinatorEpoch");
constexpr auto kSnapshotTxnFirstOffset = place<std::int64_t>(kSnapshotEntry, "currentTxnFirstOffset");

constexpr std::int16_t kOnlyVersion = 1;

ProducerEntry readEntry(const std::byte* from)
{
    ProducerEntry entry;
    entry.producerId = load(from, kSnapshotProducerId);
    entry.producerEpoch = load(from, kSnapshotProducerEpoch);
    entry.lastSequence = load(from, kLastSequence);
    entry.lastOffset = {load(from, kLastOffset)};
    entry.offsetDelta = load(from, kOffsetDelta);
    entry.timestamp = {load(from, kTimestamp)};
    entry.coordinatorEpoch = load(from, kCoordinatorEpoch);
    entry.currentTxnFirstOffset = {load(from, kSnapshotTxnFirstOffset)};
    return entry;
}

void writeEntry(std::byte* to, const ProducerEntry& entry)
{
    store(to, kSnapshotProducerId, entry.producerId);
    store(to, kSnapshotProducerEpoch, entry.producerEpoch);
    store(to, kLastSequence, entry.lastSequence);
    store(to, kLastOffset, entry.lastOffset.value);
    store(to, kOffsetDelta, entry.offsetDelta);
    store(to, kTimestamp, entry.timestamp.value);
    store(to, kCoordinatorEpoch, entry.coordinatorEpoch);
    store(to, kSnapshotTxnFirstOffset, entry.currentTxnFirstOffset.value);
}

} // namespace

Result<ProducerSnapshot> readProducerSnapshot(Bytes file)
{
    if (file.size() < kSnapshotHeaderBytes) {
        return makeError(Errc::Malformed, TR("a snapshot needs at least %1 bytes, but the file has %2"),
                         {arg::count(static_cast<std::int64_t>(kSnapshotHeaderBytes)),
                          arg::count(static_cast<std::int64_t>(file.size()))},
                         file.size());
    }
    ProducerSnapshot snapshot;
    snapshot.version = load(file.data(), kVersion);
    snapshot.storedCrc = load(file.data(), kSnapshotCrc);
    snapshot.computedCrc = crc32c(file.subspan(kEntryCount.at));
    if (snapshot.version != kOnlyVersion) {
        return makeError(Errc::Malformed, TR("the version of the snapshot is %1, not 1"),
                         {arg::number(snapshot.version)}, kVersion.at);
    }
    const std::int32_t count = load(file.data(), kEntryCount);
    const std::size_t room = (file.size() - kSnapshotHeaderBytes) / kSnapshotEntryBytes;
    if (count < 0 || static_cast<std::size_t>(count) > room) {
        return makeError(Errc::Malformed, TR("the snapshot's entry count is %1, but the file has room for only %2"),
                         {arg::number(count), arg::count(static_cast<std::int64_t>(room))}, kEntryCount.at);
    }
    snapshot.entries.reserve(static_cast<std::size_t>(count));
    for (std::size_t i = 0; i < static_cast<std::size_t>(count); ++i) {
        snapshot.entries.push_back(readEntry(file.data() + kSnapshotHeaderBytes + i * kSnapshotEntryBytes));
    }
    return snapshot;
}

std::vector<std::byte> writeProducerSnapshot(const std::vector<ProducerEntry>& entries)
{
    std::vector<std::byte> out(kSnapshotHeaderBytes + entries.size() * kSnapshotEntryBytes);
    store(out.data(), kVersion, kOnlyVersion);
    store(out.data(), kEntryCount, static_cast<std::int32_t>(entries.size()));
    for (std::size_t i = 0; i < entries.size(); ++i) {
        writeEntry(out.data() + kSnapshotHeaderBytes + i * kSnapshotEntryBytes, entries[i]);
    }
    store(out.data(), kSnapshotCrc, crc32c(Bytes(out).subspan(kEntryCount.at)));
    return out;
}

} // namespace core
