#pragma once
// What a case needs to know of the changes that Seglens has made, or is about to make, to its log dirs.

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "core/base/run_context.h"
#include "core/broker/startup/lost_range.h"
#include "core/change/former_log.h"
#include "core/change/open_gaps.h"

namespace core {

struct Journal;
struct RepairMemory;
struct RepairPlan;

struct KnownChange {
    enum class State : std::uint8_t { Finished, Interrupted, UndoInterrupted };
    State state = State::Finished;
    std::string journal = {}; // empty: it is only planned
    std::string verb = {};
    std::string logDir = {};            // its path without links; without root files, the parent of the partitions
    std::vector<std::string> dirs = {}; // the partition dirs that it touches
    std::vector<LostRange> gaps = {};   // the offsets that it announced as lost, or found corrupt and removed
    std::vector<OpenGapsOfReplica> openGaps = {};
    /// The paths of the files that it added, but for those of segments that it restored from elsewhere.
    std::set<std::string> derivedFiles = {};
    /// If .log files are among those, it has split a segment. These are the new sizes of all .log files involved.
    std::map<std::string, std::uint64_t> splitLogs = {};
    std::int64_t startedMs = 0;
    std::int64_t endedMs = 0;
    bool canResume = false; // of one that is not finished, as far as the files go
    bool canUndo = false;
    /// It was made on the broker's host, before the collector copied the files
    /// (core/case/sent_files/packed_journals.h). `journal` and `logDir` are paths on that host.
    bool isPacked = false;
    std::shared_ptr<const Journal> packedJournal = {}; // set if `isPacked`, since no path here leads to it

    // For the follow-ups.
    std::shared_ptr<const RepairMemory> memory = {}; // null if the journal has none
    std::vector<FormerLog> formerLogs = {};          // only without `memory`
    std::size_t files = 0;                           // that it changes
    std::string firstFile = {};                      // without its directory
    std::set<std::string> doneMarks = {};            // see done_marks.h
};

/// The change as far as the journal's own text tells, which leaves out its state and its end.
KnownChange changeInJournal(const std::string& path, const Journal& journal);

/// The changes to these log dirs that are not undone, oldest first. A journal that cannot be read is left out.
std::vector<KnownChange> knownChanges(const std::vector<std::string>& logDirs, const std::string& backupRoot,
                                      const RunContext& context);

/// The change as it will be known once the plan is executed. Its times lie after everything in the server logs.
KnownChange plannedChange(const RepairPlan& plan);

} // namespace core
