#pragma once
// Checks whether the files have the problem that a log message reports.

#include "core/case/server_log/log_story.h"
#include "core/diagnosis/answer_types/log_answer.h"
#include "core/diagnosis/incidents/assessment.h"
#include "core/remedy/steps/case_fixes.h"

namespace core {

struct Diagnosis {
    enum class State : std::uint8_t {
        NotChecked,    // no directory was given, or the files cannot confirm the message
        Confirmed,     // a related finding is a problem
        Informational, // there are related findings, but no problem among them
        NotFound,
        Absent, // the partition or file is not in this directory
        Unreadable,
        NotSent // the broker has the files that would show it, or may have them, and this copy does not
    };
    const LogMessage* message = nullptr;   // null if a finding or a file was asked for
    std::optional<FindingSet> wanted = {}; // the ids that confirm it. Empty: the files cannot; nothing: any finding
    LogPlace place = {};

    // The result of diagnose():
    State state = State::NotChecked;
    bool located = false;               // `place` names a file or partition of this directory
    std::vector<Finding> findings = {}; // the worst related ones
    std::int64_t otherProblems = 0;     // in the same partitions
    std::vector<Step> requests = {};    // for the files that were not sent
};

std::string_view diagnosisStateName(Diagnosis::State state);

/// The messages and unknown errors of the logs, broker by broker.
std::vector<LogMatch> matchesOf(const std::vector<LogDigest>& logs);
/// The matches in a file, a folder or an archive. A log that can only be read in part is an error too.
Result<std::vector<LogMatch>> scanLogFile(const std::string& path, const RunContext& context);
bool isKnown(const LogMatch& match);

/// One unchecked diagnosis for each place of each message.
std::vector<Diagnosis> diagnosesOf(std::span<const LogMatch> matches);
/// Checks only the partitions concerned, once each. The case has one input. `answers` gets those of that check to the
/// lines in the case's logs.
Result<std::vector<Diagnosis>> diagnose(std::vector<Diagnosis> diagnoses, const Case& subject,
                                        const RunContext& context, std::vector<LogAnswer>* answers = nullptr);

std::string diagnosisMarkdown(const Diagnosis& diagnosis, const CaseFixes& fixes, const Translate& translate);
/// Each message with its diagnoses. `nextStep` returns the Markdown to put after the diagnosis with that index. The
/// `answers` come first, and a message that is over gets no advice.
std::string matchesMarkdown(std::span<const LogMatch> matches, std::span<const Diagnosis> diagnoses,
                            const Translate& translate, const std::function<std::string(std::size_t)>& nextStep,
                            std::span<const LogAnswer> answers = {}, const CaseFixes& fixes = {});

} // namespace core
