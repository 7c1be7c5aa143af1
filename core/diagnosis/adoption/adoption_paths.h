#pragma once
// The shell commands of an adoption that name directories: the calls of Seglens, and the moves that take old files out
// of the way. The commands for Kafka's tools are in adoption_commands.h.

#include "core/case/commands/command.h"
#include "core/diagnosis/adoption/adoption.h"

namespace core {

/// Returns the path of a log dir, or of `entry` in it, as a command names it but not yet quoted. A path below
/// `workingDir` is relative to it. A log dir in an archive is called LOG_DIR.
std::string pathInCommand(const Directory& logDir, const std::string& workingDir, const std::string& entry = {});

/// Returns a path that does not exist yet, to which the log dir or some of its entries can be moved.
/// `logDir` is an index into Case::logDirs().
/// For a log dir that is a mount point, it returns the placeholder PERSISTENT_DIR/old-N, which the user must fill in.
std::string asidePathOf(const Case& kafkaCase, std::size_t logDir, const std::string& workingDir);

/// Writes the commands for the log dirs of one new cluster.
class AdoptionPaths {
public:
    AdoptionPaths(const Case& kafkaCase, std::vector<std::size_t> newLogDirs, std::string workingDir);

    /// Returns "seglens check NEW... --adopt OLD...", with the settings that the user gave to the present check.
    Command checkCommand(const std::vector<CaseInput>& oldInputs = {}) const;
    /// Returns "seglens place NEW... --adopt OLD...".
    Command placeCommand(const std::vector<CaseInput>& oldInputs) const;
    /// Returns "seglens check OLD...", which checks the old files by themselves.
    Command checkOldFilesCommand(const std::vector<CaseInput>& oldInputs) const;

    struct Move {
        Command command;
        Command nextCheck; // checks the new log dirs, with --adopt for what was moved
    };
    /// Moves the contents of each log dir aside, so that a new cluster can be formatted at the same paths. The log dirs
    /// still hold the old data then.
    Move moveLogDirs() const;
    /// Moves the old partitions that lie in the new log dirs aside, so that the cluster can run without them.
    Move moveOldPartitions(const Adoption& adoption) const;

private:
    /// Appends "NEW... --adopt OLD...".
    Command withArguments(Command command, const std::vector<CaseInput>& oldInputs) const;
    std::string pathOf(const CaseInput& input) const;
    std::string pathOf(const Directory& logDir, const std::string& entry = {}) const;

    const Case& case_;
    std::vector<std::size_t> newLogDirs_; // at whose paths the new cluster is or will be, whatever they hold now
    std::string workingDir_;
};

} // namespace core
