#pragma once
// The findings of a check by segment and index file, down to the single entry. Nothing is judged here, so a picture of
// the indexes cannot disagree with the check.

#include <array>
#include <span>
#include <vector>

#include "core/diagnosis/catalogue/finding.h"
#include "core/storage/segment/partition.h"

namespace core {

enum class IndexFile : std::uint8_t { OffsetIndex, TimeIndex, TxnIndex };
inline constexpr std::array kIndexFiles = {IndexFile::OffsetIndex, IndexFile::TimeIndex, IndexFile::TxnIndex};

const char* suffixOf(IndexFile file); // ".index"
std::size_t entryBytesOf(IndexFile file);
std::optional<IndexFile> indexFileOf(std::string_view name);

struct IndexFault {
    enum class Kind : std::uint8_t {
        File,    // the finding is about the whole file, and names no entry
        Entries, // the entries in `runs` are at fault
        Gap      // the entries in `runs` border on a part of the log that is too long to have no entry
    };
    Finding finding;
    Kind kind = Kind::File;
    std::vector<EntryRun> runs = {}; // in order

    bool isProblem() const;
    /// Its entries give wrong results.
    bool isWrong() const { return kind == Kind::Entries && isProblem(); }
    /// The entries that the file has are right, and those after them are missing.
    bool isCutOff() const;
    /// The first of its entries at or after the slot.
    std::optional<std::size_t> firstFrom(std::size_t slot) const;
};

struct IndexFileHealth {
    bool exists = false;
    std::size_t entries = 0;             // before trailing zeros
    std::vector<IndexFault> faults = {}; // worst first, normal states last
    std::uint64_t wrong = 0;             // the number of wrong entries
    std::size_t listedUpTo = SIZE_MAX;   // from this slot on, a finding counts wrong entries but does not name them
    Text headline = {};                  // of the worst fault: "1 wrong entry"
    Text detail = {};                    // "points inside a batch"

    const IndexFault* worst() const { return faults.empty() ? nullptr : &faults.front(); }
    bool hasProblem() const { return !faults.empty() && faults.front().isProblem(); }
    /// Some entries stand for several batches, as followers and the cleaner wrote them before Kafka 3.9.1.
    bool hasEntriesForAppends() const;
    /// The worst fault that names the entry; null if none does.
    const IndexFault* faultOf(std::size_t slot) const;
    /// Whether an entry in the slots [from, to) is wrong.
    bool anyWrong(std::size_t from, std::size_t to) const;
    /// The nearest entry with a problem after the slot (1) or before it (-1). Without a slot, the first or last.
    std::optional<std::size_t> nextProblem(std::optional<std::size_t> slot, int direction) const;
};

struct SegmentIndexHealth {
    Offset base = {};
    Offset end = {};
    std::uint64_t logBytes = 0;
    bool hasLog = true;                    // false: index files that are left over
    std::optional<Severity> logFault = {}; // entries that point into corrupt data cannot be judged
    std::array<IndexFileHealth, kIndexFiles.size()> files = {};

    const IndexFileHealth& of(IndexFile file) const { return files.at(static_cast<std::size_t>(file)); }
    /// The file with the worst fault, or the offset index if all are alike.
    IndexFile worstFile() const;
};

/// Offsets for which the log has no bytes.
struct IndexHole {
    Offset from = {};
    Offset to = {}; // exclusive
    Text label = {};
    bool isLoss = true;
};

struct IndexHealth {
    std::vector<SegmentIndexHealth> segments; // by base
    std::size_t files = 0;                    // missing ones included
    std::size_t faulty = 0;                   // files with a problem
    std::vector<IndexHole> holes = {};

    /// The segment with the greatest base at or below the offset, or else the first. There must be one.
    std::size_t rowOf(Offset offset) const;
};

/// Reads no file. `glances` has one element for each segment.
IndexHealth indexHealth(const PartitionDir& partition, std::span<const SegmentGlance> glances,
                        std::optional<Offset> logEnd, std::span<const Finding> findings);

/// For a directory without segments: its index files with their entries, although nothing can verify them.
void listIndexesWithoutLog(IndexHealth& health, const PartitionDir& partition);

/// Where most entries of an offset index are wrong and another segment's index has the same bytes, says so in `detail`.
void nameCopiedIndexes(IndexHealth& health, const PartitionDir& partition);

} // namespace core
