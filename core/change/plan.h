#pragma once
// A repair is a plan first: the steps that it takes on disk, with what each file holds before and after, and why.
// Nothing is written by making one. Plans come from what a repair made of an overlay (plan_changes.h).

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/base/file_content.h"
#include "core/base/id.h"
#include "core/base/run_context.h"
#include "core/base/text.h"
#include "core/broker/startup/lost_range.h"
#include "core/change/fingerprint.h"
#include "core/change/former_log.h"
#include "core/change/open_gaps.h"
#include "core/change/watched_files.h"
#include "core/io/atomic_file.h"
#include "core/io/path.h"
#include "core/io/path_status.h"
#include "core/storage/segment/partition.h"
#include "core/storage/settings/settings.h"

namespace core {

struct RepairMemory;

struct FileOwner {
    std::uint32_t uid = 0;
    std::uint32_t gid = 0;
    std::uint32_t mode = 0; // permission bits
    friend bool operator==(const FileOwner&, const FileOwner&) = default;
};

/// An entry of a directory that is moved in, which takes over the owner and permissions of what it replaces.
struct TakenOver {
    std::string path; // in that directory; empty for itself
    FileAttributes before;
    FileAttributes after;
    friend bool operator==(const TakenOver&, const TakenOver&) = default;
};

enum class StepKind : std::uint8_t {
    MakeDir,   // a new partition dir
    Unlink,    // a file goes
    Rename,    // a file gets the name `to`, which is free by then
    Truncate,  // in place: its first bytes stay
    Extend,    // in place: zeros follow
    Write,     // the whole content, of a new file or another one's
    RenameDir, // a partition dir gets the name `to`
    MoveOut,   // the whole directory is moved into the backup ...
    MoveIn,    // ... and the directory `to` is put in its place
    Attributes // owner, mode and time of a file or a directory; the bytes stay
};
const char* stepKindName(StepKind kind); // "rename-dir"

struct FileSpan {
    std::uint64_t pos = 0;
    std::uint64_t length = 0;
    friend bool operator==(const FileSpan&, const FileSpan&) = default;
};

struct PlanStep {
    StepKind kind = StepKind::Write;
    std::string dir = {};  // the partition dir that the file lies in when the step's turn comes; empty: the log dir
    std::string file = {}; // name there; empty when the step is about the directory itself
    std::string to = {};   // Rename: "dir/file" or a root file; RenameDir: a name; MoveIn: a path
    std::optional<Offset> segment = {};
    Text what = {}; // "Write the offset index anew from the log"
    Text why = {};
    std::string basePath = {}; // "dir/file" that the bytes lie at as long as no step has been taken; empty: nowhere
    FileStamp before = {};     // of that
    std::uint64_t sizeAfter = 0;
    std::optional<std::size_t> entriesBefore = {}; // of an index: those before the zeros at its end
    std::optional<std::size_t> entriesAfter = {};
    std::uint64_t backupBytes = 0;         // what its backup takes
    FileContent content = {};              // Write: the file afterwards, but zeros up to sizeAfter may be left out
    std::int64_t mtimeMs = 0;              // Write of a new file, Attributes: the time that it gets; 0: now, or its own
    FileOwner ownerAfter = {};             // Attributes
    std::vector<TakenOver> takenOver = {}; // MoveIn
    std::optional<FileSpan> only = {};     // Write: no other byte changes, so these are written in place
    std::string copiedFrom = {};           // the replica, if copying from it is all that the step does; not escaped
    /// Write of a new file, if the same plan changes the owner of the log or directory that it takes after.
    std::optional<FileOwner> ownerOfNew = {};
    // Set by recordContents(), see planned_content.h.
    std::optional<Fingerprint> written = {};
    std::optional<Fingerprint> discarded = {};

    std::string path() const { return joinPath(dir, file); }
    FileContent wholeContent() const;   // with those zeros
    std::uint64_t bytesChanged() const; // written, cut off or added
};

struct PlanOmission { // what was asked for and is left out
    std::optional<Offset> segment;
    std::string file;
    Text why;
    bool warnsOfLoss = false; // intact records go in a forced log recovery, or with an outdated log
};

/// A transaction whose marker is lost and is not written again, so its outcome can change. It counts like a loss.
struct ChangedTransaction {
    std::string dir;
    std::int64_t producerId = -1;
    Offset firstOffset = {};
    Offset lastOffset = {}; // of its last record
    std::uint64_t records = 0;
    Text consequence = {}; // whole sentences that name the partition
    friend bool operator==(const ChangedTransaction&, const ChangedTransaction&) = default;
};

struct RepairPlan {
    std::string verb;     // "rebuild"
    std::string rootPath; // the directory on disk that all names start from: a log dir, or a partition dir's parent
    std::string partitionPath; // the partition dir that is changed; the log dir when there are several
    std::string logDirPath;    // whose .lock counts; empty when there are no root files
    std::vector<PlanStep> steps;
    std::vector<PlanOmission> omissions;
    std::vector<LostRange> lost = {};
    WatchedFiles watched;   // what else was read and must not change
    std::string command;    // the same on the command line
    std::string group = {}; // shared by the plans for several log dirs that are one change
    std::vector<ChangedTransaction> transactions = {};

    /// Offsets that were corrupt before and are absent afterwards. The plan loses nothing by that, but leaves a gap.
    std::vector<LostRange> givenUp = {};
    std::vector<FormerLog> formerLogs = {}; // for the journal
    std::vector<OpenGapsOfReplica> openGaps = {}; // for the journal; the plan neither causes nor accepts these losses
    std::shared_ptr<const RepairMemory> memory = {}; // for the journal; may be null

    /// A plan without steps can still give up missing offsets, which only its journal then records.
    bool isEmpty() const { return steps.empty() && lost.empty(); }
    std::uint64_t backupBytes() const;
    std::uint64_t newBytes() const; // written beside the files until they take their places
    /// How long it takes on a disk of the slow kind, in ms. A guess: it tells seconds from hours.
    std::int64_t estimateMs() const;
    std::string pathOf(const PlanStep& step) const { return joinPath(rootPath, step.path()); }
};

enum class IndexKind : std::uint8_t { OffsetIndex, TimeIndex, TxnIndex, Snapshot };
/// As `rebuild --only` takes it.
constexpr const char* indexKindName(IndexKind kind)
{
    constexpr const char* kNames[] = {"index", "timeindex", "txnindex", "snapshot"};
    return kNames[static_cast<std::size_t>(kind)];
}

struct RebuildRequest {
    std::set<Offset> segments = {}; // empty: all
    std::set<IndexKind> kinds = {IndexKind::OffsetIndex, IndexKind::TimeIndex};
    Settings settings = {};
};

/// One line of the preflight: may the plan run now?
struct PreflightLine {
    bool ok = false;
    Text text;               // "No broker holds .lock"
    bool unverified = false; // it does not stand in the way, but only because it could not be checked
};
std::vector<PreflightLine> preflight(const RepairPlan& plan, const std::string& backupRoot);

} // namespace core
