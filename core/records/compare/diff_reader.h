#pragma once
// Reads one side of a difference. What it finds depends only on its DiffSpot, so it can begin anywhere.

#include "core/io/pages_behind.h"
#include "core/records/compare/diff_pair.h"
#include "core/storage/segment/entry_checksums.h"

namespace core {

bool isEqualBytes(Bytes a, Bytes b);
bool hasLinesOfText(FileKind kind);
/// The fields of the entry at `pos`; empty for a file without entries of a fixed size.
std::span<const FieldSpec> entryLayoutAt(FileKind kind, std::uint64_t pos);

/// What comes next in a log: a valid batch, or all bytes up to the next one.
struct LogFront {
    DiffUnit unit = {};
    bool isInOrder = false;        // a valid batch whose offsets fit between its neighbours
    Offset nextBase = {INT64_MAX}; // of what follows
};

class DiffReader {
public:
    /// What is given must outlive it.
    DiffReader(const DiffSide& side, const DiffSpot& spot, const RunContext& context);
    ~DiffReader();
    DiffReader(const DiffReader&) = delete;
    DiffReader& operator=(const DiffReader&) = delete;

    /// Moves on to the next file where one ends. Call it before anything else is read.
    bool hasMore();

    const DiffSpot& spot() const { return spot_; }
    const FileContent& file() const { return file_; }
    /// The file that comes so many after the current one. It is empty if there is none, or if it cannot be read.
    FileContent laterFile(std::size_t distance) const;
    Offset fileBase() const { return side_.files[spot_.file].base; }
    Bytes bytesOf(const DiffUnit& unit) const { return file_.bytes(unit.span.from, unit.span.size()); }
    const std::optional<Error>& failure() const { return failure_; }

    LogFront logFront();
    /// The next bytes, which are known to be no valid batch.
    DiffUnit corruptUnit(std::uint64_t size) const;
    /// Its span is empty at the end of the file.
    DiffUnit entryAt(FileKind kind, std::uint64_t pos) const;

    /// `expected`: the offset that follows what is passed, if that is known.
    void pass(std::uint64_t bytes, std::uint64_t units, std::optional<Offset> expected, bool isDamage);

private:
    void openCurrent();
    bool isAtPreallocatedEnd();
    std::uint64_t endOfDamage();
    bool hasValidChecksum(const BatchHeader& header);

    const DiffSide& side_;
    const RunContext& context_;
    DiffSpot spot_;
    std::optional<Error> failure_;

    // Of the file that is open:
    std::optional<std::size_t> opened_;
    FileContent file_;
    PagesBehind behind_{FileContent()};
    std::optional<EntryChecksums> checksums_;
    std::optional<LogFront> front_;
    std::uint64_t damageEnd_ = 0;
    std::uint64_t zerosEnd_ = 0;
};

} // namespace core
