#pragma once
// The command lines in the steps of a case. Each repeats the paths and options that the case was opened with, so that
// it runs as printed and sees what the check saw.

#include "core/case/origin.h"
#include "core/diagnosis/answer_types/repair_command.h"
#include "core/diagnosis/answer_types/step_command.h"
#include "core/diagnosis/incidents/assessment.h"
#include "core/diagnosis/replicas/stranded_records.h"

namespace core {

/// What the command of a catalogue row can name besides the facts of its finding.
struct RowPaths {
    std::string logDir = {};              // the finding's log directory, for {logDir}, {dirPath} and {filePath}
    std::vector<std::string> inputs = {}; // the paths of the case, for {inputs}
    Command check = {};                   // the command that checks the case again, for a Recheck
};

/// Fills in the placeholders of a step from the catalogue. Returns nothing for a mark (Stop, Repair or Check), which
/// has no text, or if the finding lacks a fact that the step names.
std::optional<Action> stepOfRow(const StepSpec& spec, const Finding& finding, const RowPaths& paths);

/// Adds `--lang language` after the verb if `command` begins with `seglens` and has arguments, so that it answers in
/// the same language when it is pasted.
std::string withLanguageOption(std::string command, std::string_view language);

/// Reverses escapeName(). A finding has names as they are shown, and a command needs them as they are on disk.
std::string rawName(std::string_view escaped);

/// Whether the options ask for steps for the origin of these files, and such steps can be written.
bool areStepsForOrigin(const Case& subject, const AssessOptions& options);

/// Writes the commands for one case.
class CaseCommands {
public:
    /// Both must outlive this object.
    /// `findings` tell whether the steps upgrade Kafka.
    CaseCommands(const Case& subject, const AssessOptions& options, std::span<const Finding> findings = {});

    const Case& subject() const { return case_; }
    /// Whether the steps are for the brokers' hosts. host_procedure.h then puts their paths into these commands.
    bool isForOrigin() const { return !origins_.empty(); }
    /// By broker. Empty unless isForOrigin().
    const std::vector<Origin>& origins() const { return origins_; }

    /// Returns these settings with the Kafka version to which the steps upgrade, if they do.
    Settings afterUpgrade(Settings settings) const;

    /// A step moves the data of this log dir into its subdirectory `path`. The checks and previews then name that.
    void assumeMoved(std::size_t logDir, const std::string& path);

    /// Returns the `seglens check` that repeats this one.
    Command check() const { return checkOf(options_.partitions); }
    /// The same for these partitions, or for all if none is named.
    Command checkOf(const std::set<std::string>& partitions) const;
    /// Returns the `seglens preview` of the same brokers. For a partition or a file, it is that of its log directory.
    Command preview() const;
    /// Like check(), but at the default depth.
    Command fullCheck() const;
    /// Returns a request to repair all findings, with the options of the case. The caller narrows it down.
    RepairRequest request() const;
    /// Returns the `seglens repair` that makes this request.
    Command repair(const RepairRequest& request) const;
    /// The same for a request with copies, whose command takes only one directory.
    Command restore(const RepairRequest& request, std::size_t logDir) const;
    /// Returns the `seglens repair` that restores the finding's partition from the copy at this path. Without one, the
    /// command has the placeholder COPY.
    Command restoreFromCopy(const Finding& finding, const std::string& path = {}) const;
    /// Returns the path of a log dir as a command names it, but not yet quoted.
    std::string pathOfLogDir(std::size_t logDir) const;
    /// Calls stepOfRow() with the paths of the case.
    std::optional<Action> fromRow(const StepSpec& spec, const Finding& finding) const;
    std::string backupWords() const;

    /// The steps for stranded records change log.dirs, and with it the paths in commands.
    const Strandings& strandings() const;

private:
    std::string relativeToWorkingDir(const std::string& path) const;
    std::vector<std::string> paths() const;
    std::vector<std::string> pathsOfWholeLogDirs() const;

    const Case& case_;
    mutable Strandings strandings_; // read at first use, since most commands need none
    const AssessOptions& options_;
    std::vector<Origin> origins_;
    std::optional<Release> upgrade_;
    std::map<std::size_t, std::string> movedTo_; // by log dir
};

/// Returns the `seglens repair` for a request with copies. `paths` begin with that of the log dir, and have no other
/// data.
Command restoreCommand(RepairRequest request, const CaseLogDir& logDir, std::vector<std::string> paths);

Command withPartitionOptions(Command command, const std::set<std::string>& partitions);

} // namespace core
