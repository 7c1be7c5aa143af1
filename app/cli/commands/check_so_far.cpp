#include "app/cli/commands/check_so_far.h"

#include <algorithm>

#include "core/diagnosis/check_case/first_glance.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/io/path.h"
#include "core/remedy/steps/command_lines/case_commands.h"
#include "core/report/command_output/answer_text.h"

namespace app {

namespace {

constexpr std::size_t kMostProblemsSoFar = 5;

} // namespace

CheckSoFar::CheckSoFar(Session& session, const core::Case& subject, const core::AssessOptions& options,
                       const core::CaseSize& size)
    : session_(session)
    , case_(subject)
    , options_(options)
    , size_(size)
{
}

void CheckSoFar::printGlance()
{
    core::glanceFirst(case_, size_, session_.context(), [this](const core::Finding& finding) {
        keepIfWorst(finding);
        printIfFirst(finding);
    });
    printsAtOnce_ = !size_.isQuickToRead();
    if (worstByPartition_.empty()) {
        return;
    }

    printOmittedCount();
    printLine(core::sentence(TR("The check now reads all %1. Press Ctrl+C to stop it."),
                             {core::arg::fileSize(size_.logBytes)}),
              core::Tone::Dim);
    session_.document().line();
    session_.document().flush();
}

void CheckSoFar::add(const core::Finding& finding)
{
    keepIfWorst(finding);
    if (core::isProblemSoFar(finding)) {
        printAtOnce(finding);
    }
}

void CheckSoFar::addEarly(const core::Finding& finding)
{
    keepIfWorst(finding);
    if (core::isCorruptInItself(finding)) {
        printAtOnce(finding);
    }
}

void CheckSoFar::printAtOnce(const core::Finding& finding)
{
    if (printsAtOnce_ && printIfFirst(finding)) {
        session_.document().line();
        session_.document().flush();
    }
}

bool CheckSoFar::printIfFirst(const core::Finding& finding)
{
    if (session_.mustEnd() || printedPartitions_.size() == kMostProblemsSoFar ||
        !printedPartitions_.insert(finding.partition()).second) {
        return false;
    }
    printProblem(finding.partition(), {.severity = finding.severity, .sentence = finding.sentence});
    session_.document().flush();
    return true;
}

void CheckSoFar::keepIfWorst(const core::Finding& finding)
{
    if (session_.mustEnd() || !core::isProblem(finding)) {
        return;
    }
    KnownProblem& worst = worstByPartition_[finding.partition()];
    if (worst.sentence.empty() || core::isWorseThan(finding.severity, worst.severity)) {
        worst = {.severity = finding.severity, .sentence = finding.sentence};
    }
}

void CheckSoFar::add(const core::PartitionChecked& partition)
{
    if (!session_.mustEnd()) {
        checked_.emplace(partition.logDir, partition.files.dir);
        checkedBytes_ += partition.files.logBytes();
    }
}

void CheckSoFar::printAfterInterrupt()
{
    printLine({{TR_N("The check was interrupted after %n partitions (%1)."),
                "The check was interrupted after %n partition (%1)."},
               {core::arg::fileSize(checkedBytes_)},
               std::ssize(checked_)},
              core::Tone::Strong);
    printUnreadPartitions();

    std::multimap<core::Severity, std::string> worstFirst;
    for (const auto& [partition, problem] : worstByPartition_) {
        worstFirst.emplace(problem.severity, partition);
    }
    std::size_t printed = 0;
    for (const auto& [severity, partition] : worstFirst) {
        if (++printed <= kMostProblemsSoFar) {
            printProblem(partition, worstByPartition_.at(partition));
        }
    }
    printOmittedCount();

    if (worstByPartition_.empty()) {
        printLine(core::sentence(TR("No problem had been found by then.")), core::Tone::Plain);
    }
    const auto isStopped = [](const core::Broker& broker) { return broker.rootFiles && !broker.wasRunning(); };
    if (std::ranges::any_of(case_.brokers(), isStopped)) {
        printLine(core::sentence(TR("Before you start a broker, run seglens preview. It reads only "
                                    "what the startup needs.")),
                  core::Tone::Plain);
    }
}

void CheckSoFar::printLine(const core::Text& text, core::Tone tone, const std::string& lead)
{
    const std::string words = session_.wording(core::readable)(text);
    for (const std::string& line : core::wrapped(words, session_.streams().columns, lead, lead.empty() ? 0 : 2)) {
        session_.document().line(line, tone);
    }
}

/// The sentence states a fact. Its severity is left out, because that depends on what has not been read yet.
void CheckSoFar::printProblem(const std::string& partition, const KnownProblem& problem)
{
    const core::Text placed = core::sentence(TR("%1: %2"), {core::arg::path(partition), problem.sentence});
    printLine(partition.empty() ? problem.sentence : placed, core::Tone::Warning,
              session_.say(TR("PRELIMINARY")) + "  ");
    if (size_.partitions.size() == 1 || options_.partitions.size() == 1) {
        return;
    }

    const std::string dir = core::lastName(partition);
    const auto hasIt = [&dir](const core::CaseLogDir& each) {
        return core::parsePartitionDirName(dir) && each.directory->names(dir);
    };
    core::AssessOptions narrowed = options_;
    narrowed.stepsFor = core::StepsFor::FilesAtHand;
    if (std::ranges::any_of(case_.logDirs(), hasIt)) {
        narrowed.partitions = {dir};
    } else {
        narrowed.depth = core::Depth::Glance;
    }
    const std::string command = core::render(core::CaseCommands(case_, narrowed).check());
    session_.document().line("  " + session_.say(TR("To get its steps: %1"), {core::arg::words(command)}));
}

void CheckSoFar::printOmittedCount()
{
    if (worstByPartition_.size() > kMostProblemsSoFar) {
        printLine({{TR_N("%n more partitions have a problem."), "%n more partition has a problem."},
                   {},
                   static_cast<std::int64_t>(worstByPartition_.size() - kMostProblemsSoFar)},
                  core::Tone::Warning);
    }
}

void CheckSoFar::printUnreadPartitions()
{
    std::vector<core::PartitionSize> unread = size_.partitions;
    std::erase_if(unread, [this](const core::PartitionSize& each) {
        return checked_.contains({each.logDir, each.dir});
    });
    std::ranges::stable_sort(unread, std::greater<>(), &core::PartitionSize::logBytes);

    std::vector<core::Text> names;
    std::uint64_t bytes = 0;
    for (const core::PartitionSize& each : unread) {
        const std::string name = core::joinPath(case_.logDirs()[each.logDir].viewOf(each.dir)->prefix, each.dir);
        names.push_back(core::sentence("%1", {core::arg::path(name)}));
        bytes += each.logBytes;
    }
    if (!names.empty()) {
        printLine(core::sentence(TR("Not fully read: %1 (%2)."), {core::listPhrase(names), core::arg::fileSize(bytes)}),
                  core::Tone::Plain);
    }
}

} // namespace app
