#pragma once
// The tables of index entries and of producer snapshots.

#include <array>

#include "core/format/layout.h"

namespace core {

inline constexpr auto kOffsetIndexEntry = std::to_array<FieldSpec>({
    {"relativeOffset", FieldType::Int32, 0, FieldKind::IndexEntry, unit::kOffsetDelta,
     TR("Offset minus the base offset in the file name. This is the last offset of the batch at the entry's "
        "position, or of several batches if one append wrote them together. It increases from entry to entry."),
     "indexes 1"},
    {"position", FieldType::Int32, 4, FieldKind::IndexEntry, unit::kFilePos,
     TR("Position of a batch in the .log file. A lookup scans from there, so all earlier batches must "
        "end below the entry's offset. Never 0: the first batch of a segment is not indexed."),
     "indexes 1"},
});

inline constexpr auto kTimeIndexEntry = std::to_array<FieldSpec>({
    {"timestamp", FieldType::Int64, 0, FieldKind::Time, unit::kTime,
     TR("The largest timestamp of the segment up to the entry's offset; it increases from entry to "
        "entry. Time-based retention uses the last entry of a rolled segment."),
     "indexes 1.1"},
    {"relativeOffset", FieldType::Int32, 8, FieldKind::IndexEntry, unit::kOffsetDelta,
     TR("Offset of the first batch that reached this timestamp, minus the base offset in the file name. "
        "Old Kafka versions store the offset of the record instead."),
     "indexes 1.1"},
});

inline constexpr auto kTxnIndexEntry = std::to_array<FieldSpec>({
    {"version", FieldType::Int16, 0, FieldKind::MagicAttributes, "",
     TR("Version of the entry; 0. With any other version the broker cannot load the partition."), "indexes 2"},
    {"producerId", FieldType::Int64, 2, FieldKind::Producer, "", TR("Producer whose transaction was aborted."),
     "indexes 2"},
    {"firstOffset", FieldType::Int64, 10, FieldKind::IndexEntry, unit::kOffset,
     TR("First offset of the transaction in this partition; may be in an earlier segment. Absolute, "
        "unlike the offsets of the other indexes."),
     "indexes 2"},
    {"lastOffset", FieldType::Int64, 18, FieldKind::IndexEntry, unit::kOffset,
     TR("Offset of the ABORT marker, in this segment; it increases from entry to entry."), "indexes 2"},
    {"lastStableOffset", FieldType::Int64, 26, FieldKind::IndexEntry, unit::kOffset,
     TR("First offset of the oldest transaction that another producer still had open when the ABORT "
        "marker was appended. If there was none, this is the offset after the marker."),
     "indexes 2"},
});

inline constexpr auto kSnapshotHeader = std::to_array<FieldSpec>({
    {"version", FieldType::Int16, 0, FieldKind::MagicAttributes, "",
     TR("Version of the snapshot; 1. With any other version the broker deletes the file and uses the "
        "previous snapshot."),
     "indexes 3"},
    {"crc", FieldType::UInt32, 2, FieldKind::Crc, "",
     TR("CRC-32C of everything from the entry count to the end of the file. On a mismatch the broker "
        "deletes the snapshot and uses the previous one."),
     "indexes 3"},
    {"entryCount", FieldType::Int32, 6, FieldKind::Count, unit::kEntries,
     TR("Number of producers that follow, 46 bytes each."), "indexes 3"},
});

inline constexpr auto kSnapshotEntry = std::to_array<FieldSpec>({
    {"producerId", FieldType::Int64, 0, FieldKind::Producer, "",
     TR("Producer id. The entries are in no particular order."), "indexes 3"},
    {"producerEpoch", FieldType::Int16, 8, FieldKind::Producer, "", TR("Latest known epoch of this producer."),
     "indexes 3"},
    {"lastSequence", FieldType::Int32, 10, FieldKind::Producer, "",
     TR("Sequence number of the producer's last record; -1 when none is known. The next batch must continue from it."),
     "indexes 3"},
    {"lastOffset", FieldType::Int64, 14, FieldKind::Frame, unit::kOffset,
     TR("Last offset of the producer's last batch; -1 when none is known."), "indexes 3"},
    {"offsetDelta", FieldType::Int32, 22, FieldKind::Count, "",
     TR("Last offset minus base offset of the producer's last batch."), "indexes 3"},
    {"timestamp", FieldType::Int64, 26, FieldKind::Time, unit::kTime,
     TR("Largest timestamp of the producer's last batch, or timestamp of its last transaction marker. "
        "Producers idle for longer than producer.id.expiration.ms are dropped."),
     "indexes 3"},
    {"coordinatorEpoch", FieldType::Int32, 34, FieldKind::Epoch, "",
     TR("Epoch of the transaction coordinator that wrote the last transaction marker; -1 if there is "
        "none. Markers from an older epoch are rejected."),
     "indexes 3"},
    {"currentTxnFirstOffset", FieldType::Int64, 38, FieldKind::Frame, unit::kOffset,
     TR("First offset of the open transaction; -1 if there is none. Consumers using read_committed "
        "cannot read past it."),
     "indexes 3"},
});

inline constexpr std::size_t kSnapshotHeaderBytes = fixedBytes(kSnapshotHeader);

inline constexpr std::size_t kSnapshotEntryBytes = fixedBytes(kSnapshotEntry);

} // namespace core
