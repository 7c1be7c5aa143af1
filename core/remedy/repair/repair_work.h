#pragma once
// A repair at work: the overlay that its verbs change one after the other, and why each file was changed. Verbs throw
// Error; makeRepair() catches it, so that nothing of it leaves the module.

#include <string>
#include <utility>
#include <vector>

#include "core/broker/startup/start_model.h"
#include "core/io/read_failures.h"
#include "core/remedy/repair/repair.h"
#include "core/storage/segment/partition.h"

namespace core {

class RepairWork {
public:
    RepairWork(RepairStage stage, std::string dir, const Settings& settings, const RunContext& run);

    const std::string& dir() const { return dir_; } // empty: only root files are worked on
    /// Goes on in this partition dir.
    void enter(std::string dir);
    const Settings& settings() const { return settings_; }
    const RunContext& run() const { return run_; }
    const std::shared_ptr<Overlay>& overlay() const { return outcome_.after; }
    const RepairStage& stage() const { return stage_; }

    /// The partition as it is by now.
    PartitionDir partition() const;
    /// Name of a file of the partition dir in the log dir.
    std::string in(const std::string& file) const { return joinPath(dir_, file); }

    // Paths are names in the log dir: in(file), or a root file. What does not change anything leaves no note.
    bool exists(const std::string& path) const;
    FileContent open(const std::string& path) const;
    /// The file on disk that holds what the overlay shows at `path`; empty when there is none.
    std::string fileBehind(const std::string& path, std::uint64_t size) const;
    void write(const std::string& path, FileContent content, Text what, Text why);
    void write(const std::string& path, std::vector<std::byte> content, Text what, Text why)
    {
        write(path, FileContent::ofMemory(std::move(content)), std::move(what), std::move(why));
    }
    /// `content` differs from the file only in `span`.
    void patch(const std::string& path, FileContent content, FileSpan span, Text what, Text why);
    void resize(const std::string& path, std::uint64_t size, Text what, Text why);
    void unlink(const std::string& path, Text what, Text why);
    void rename(const std::string& from, const std::string& to, Text what, Text why);
    void setOwner(const std::string& path, std::uint32_t uid, std::uint32_t gid, std::uint32_t mode, Text what,
                  Text why);
    void setTime(const std::string& path, std::int64_t mtimeMs, Text what, Text why);
    void removeDirectory(const std::string& path, Text what, Text why);
    void unlinkIfThere(const std::string& path, const Text& what, const Text& why);

    void note(const std::string& path, Text what, Text why);
    void omit(std::optional<Offset> segment, const std::string& file, Text why);
    void lose(LostRange range);
    /// Takes one offset and its bytes out of the lost ranges.
    void regain(Offset offset, std::uint64_t bytes);
    void change(ChangedTransaction transaction) { outcome_.transactions.push_back(std::move(transaction)); }
    /// Adds a sentence to the reason that the plan gives for changing the file.
    void addReason(const std::string& path, const Text& more);
    /// Gives the file's change the description `instead`, if it has the description `what` so far.
    void replaceAction(const std::string& path, const Text& what, Text instead);
    /// Says that the change which was just made to the file only copies from this replica.
    void markAsCopied(const std::string& path, const std::string& replica);
    /// Every lost transaction marker is written again or stated, so the files that told of it may be rebuilt.
    void settleMarkers() { markersSettled_ = true; }
    bool markersAreSettled() const { return markersSettled_; }
    void changedLog() { outcome_.logChanged = true; }
    /// Lets the next start check the log from `from` on (handover.h).
    void handOver(Offset from);
    void stopIfAsked() const;

    const RepairOutcome& outcome() const { return outcome_; }
    RepairOutcome take() && { return std::move(outcome_); }

private:
    RepairStage stage_;
    std::string dir_;
    const Settings& settings_;
    const RunContext& run_;
    RepairOutcome outcome_;
    bool markersSettled_ = false;
};

[[noreturn]] void refuse(const Text& why);

/// Runs `verb(work)` on the stage, which a failure leaves as it was. A read error is a failure, except in the
/// `unreadable` files, which the verb must leave out. They are named as by Directory::displayPath().
template <class Verb>
Result<RepairOutcome> makeRepair(const RepairStage& logDir, const std::string& dir, const Settings& settings,
                                 const RunContext& run, Verb verb, const std::set<std::string>& unreadable = {})
{
    const ReadFailures failures;
    logDir.overlay()->savepoint();
    try {
        RepairWork work(logDir, dir, settings, run);
        verb(work);
        failures.throwIfAffected(logDir.overlay()->base().displayPath(""), unreadable);
        return std::move(work).take();
    } catch (const Error& error) {
        logDir.overlay()->rollBack();
        return error;
    }
}

/// Leftovers of an interrupted swap decide which files count, so they come first. Refused when there are any.
void requireNoSwap(const PartitionDir& partition);
/// Refused if there is none with this base offset.
const Segment& requireSegment(const PartitionDir& partition, Offset base);

} // namespace core
