#pragma once
// Keeps brokers away from half a change. A broker that finds a new .log beside an old index discards intact records,
// and the lock of a change dies with its process. So meta.properties gets a line on which the broker fails
// (core/format/unfinished_line.h) before the first step, and loses it after the journal has its final state.

#include <string>

#include "core/change/journal.h"
#include "core/format/unfinished_line.h"

namespace core {

/// Whether the change touches a .log or moves a directory, and has another step. The broker rebuilds or tolerates any
/// mixture of old and new indexes, and a partition outside a log dir has no broker.
bool needsUnfinishedMark(const Journal& journal);
bool needsUnfinishedMark(const RepairPlan& plan);

/// Whether meta.properties of `logDir` has the line, whichever change has put it there.
bool hasUnfinishedMark(const std::string& logDir);

/// The file beside a journal that says how meta.properties was. It exists for as long as that may be otherwise.
std::string markRecordBeside(const std::string& journalPath);

class UnfinishedMark {
public:
    /// `journal` outlives it, and its `isMarked` is kept true to the disk.
    UnfinishedMark(Journal& journal, std::string journalPath, UnfinishedWork work);

    /// Another log dir of the change needs the mark. If a broker ran on this one meanwhile, the change could be neither
    /// resumed nor undone, and the other would stay half changed.
    void requireForGroup();

    // Both can be repeated after they were cut off anywhere.

    /// Does nothing if the change needs no mark, and is cheap when repeated.
    Status set();
    /// Leaves meta.properties with the bytes, owner, mode and time that it had.
    Status remove();

    /// Whether the step changes meta.properties itself, and so must not find the mark there. Plans have such steps
    /// after those in the partitions.
    bool isInTheWayOf(const JournalStep& step) const;

private:
    Status setAnew();
    void nameUndoInLine() const;
    Status createFile() const;
    Status appendLine(const std::string& content) const;
    Status putMarkedCopyInPlace(const std::string& content, const PathStatus& original) const;
    Status putOriginalBack() const;
    Status takeLineOut() const;

    Journal& journal_;
    std::string journalPath_;
    UnfinishedWork work_;
    std::string file_;     // meta.properties
    std::string setAside_; // its name while a marked copy stands in for it
    bool isNeeded_ = false;
    bool isSet_ = false; // seen or done by this object
};

} // namespace core
