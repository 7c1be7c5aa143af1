#pragma once
// What `check` says before it has finished: the problems of a first glance, those that it finds while it reads, and
// what is known after Ctrl+C.

#include <map>
#include <set>

#include "app/cli/session/cli_session.h"
#include "core/diagnosis/check_case/case_size.h"
#include "core/diagnosis/incidents/assessment.h"

namespace app {

class CheckSoFar {
public:
    /// All must outlive this object. `size` is empty if the case was not measured.
    CheckSoFar(Session& session, const core::Case& subject, const core::AssessOptions& options,
               const core::CaseSize& size);

    /// If the check will take long, prints what a glance finds, and has the later problems printed as they are added.
    void printGlance();

    /// After Ctrl+C these do nothing, because a read that was cut short can look like damage.
    void add(const core::Finding& finding);
    void addEarly(const core::Finding& finding);
    void add(const core::PartitionChecked& partition);

    void printAfterInterrupt();

private:
    struct KnownProblem {
        core::Severity severity = core::Severity::Info;
        core::Text sentence = {};
    };

    void keepIfWorst(const core::Finding& finding);
    /// Returns whether it has printed the problem, which it does for the first of each partition.
    bool printIfFirst(const core::Finding& finding);
    void printAtOnce(const core::Finding& finding);
    void printLine(const core::Text& text, core::Tone tone, const std::string& lead = {});
    void printProblem(const std::string& partition, const KnownProblem& problem);
    void printOmittedCount();
    void printUnreadPartitions();

    Session& session_;
    const core::Case& case_;
    const core::AssessOptions& options_;
    const core::CaseSize& size_;

    std::map<std::string, KnownProblem> worstByPartition_; // the root files have an empty name
    bool printsAtOnce_ = false;
    std::set<std::string> printedPartitions_;
    std::set<std::pair<std::size_t, std::string>> checked_;
    std::uint64_t checkedBytes_ = 0;
};

} // namespace app
