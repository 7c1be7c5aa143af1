#include "core/diagnosis/check_case/replica_part.h"

#include <algorithm>
#include <map>

#include "core/diagnosis/check_case/assess.h"
#include "core/diagnosis/headlines/problem_words.h"
#include "core/diagnosis/headlines/sound_partitions.h"
#include "core/diagnosis/headlines/source_question.h"
#include "core/diagnosis/offsets/affected_records.h"
#include "core/diagnosis/replica_survey/surveyed_partition.h"
#include "core/io/path.h"

namespace core {

namespace {

/// From the index of a finding or an incident in the whole assessment to its index in the part.
using Renumbering = std::map<std::size_t, std::size_t>;

std::vector<std::size_t> renumbered(const std::vector<std::size_t>& numbers, const Renumbering& kept)
{
    std::vector<std::size_t> left;
    for (const std::size_t number : numbers) {
        if (const auto place = kept.find(number); place != kept.end()) {
            left.push_back(place->second);
        }
    }
    return left;
}

/// An incident keeps its title and severity, even if its cause lies on another broker. Its repeats elsewhere go.
Renumbering keepIncidents(Assessment& part, const Assessment& whole, const Renumbering& findings)
{
    Renumbering kept;
    const auto isKept = [&findings](std::size_t number) { return findings.contains(number); };
    for (const CaseIncident& everywhere : whole.incidents) {
        if (std::ranges::none_of(everywhere.findings, isKept)) {
            continue;
        }
        const CaseIncident incident = incidentAmong(whole, everywhere, isKept);
        std::vector<std::size_t> own = renumbered(incident.findings, findings);
        CaseIncident& copy = part.incidents.emplace_back(incident);
        copy.index = kept[incident.index] = part.incidents.size() - 1;
        // The cause and the fix may be findings about another replica. The first finding that is kept stands in.
        copy.first.cause = own.front();
        copy.first.fix = findings.contains(incident.first.fix) ? findings.at(incident.first.fix) : own.front();
        copy.first.related = renumbered(incident.first.related, findings);
        copy.repeats = renumbered(incident.repeats, findings);
        copy.findings = std::move(own);
    }

    for (CaseIncident& incident : part.incidents) {
        for (Step& step : incident.steps) {
            step.incidents = renumbered(step.incidents, kept);
        }
    }
    return kept;
}

/// Makes `path` relative to `logDirPath`. The path of the log dir itself becomes empty. The slashes are added for the
/// comparison, so that "broker-1" matches itself and "broker-1/orders-0", but not "broker-10/orders-0".
void stripLogDirPath(std::string& path, const std::string& logDirPath)
{
    if (!logDirPath.empty() && (path + '/').starts_with(logDirPath + '/')) {
        path.erase(0, logDirPath.size() + 1);
    }
}

} // namespace

void useNamesOfLogDirs(std::vector<Finding>& findings, const Case& assessed)
{
    for (Finding& finding : findings) {
        const std::string& logDirPath = assessed.logDirs()[finding.logDir].path;
        // A root file has no partition dir, so its own name begins with the path of the log dir.
        const bool isOfRootFile = finding.dir.empty();
        stripLogDirPath(isOfRootFile ? finding.file : finding.dir, logDirPath);
        stripLogDirPath(finding.lineOf, logDirPath); // the partition dir, if the finding is about a checkpoint line
    }
}

Assessment partOfReplica(const Case& subject, const Assessment& whole, const std::string& dir,
                         const ReplicaShare& share)
{
    Assessment part;
    part.summary = whole.summary;
    part.coverage = whole.coverage;
    part.outlook = share.outlook;
    part.scanned = share.scanned;

    // Keep the findings about the replica, and those about its log dir.
    const std::string prefix = dir.substr(0, dir.rfind('/') + 1);
    Renumbering findings;
    for (std::size_t i = 0; i < whole.findings.size(); ++i) {
        const Finding& finding = whole.findings[i];
        // A routine finding about the log dir itself sums up its partitions, and says nothing about this one.
        // Routine means common in healthy log dirs, and Logged that the finding quotes a server log.
        const bool sumsUp = finding.has(Trait::Routine) && !finding.has(Trait::Logged) &&
                            (finding.file.empty() || finding.file + '/' == prefix);
        const bool isAboutLogDir = finding.partition().empty();
        const bool isKept = isAboutLogDir ? finding.logDir == share.logDir && !sumsUp : finding.partition() == dir;
        if (!isKept) {
            continue;
        }
        findings[i] = part.findings.size();
        part.findings.push_back(finding);

        // If the log dir itself fails at startup, so does this replica.
        const bool failsStartup =
            finding.effect == BrokerEffect::WillNotStart || finding.effect == BrokerEffect::DirOffline;
        if (finding.dir.empty() && failsStartup && !part.outlook.failure) {
            part.outlook.failure = whole.outlook.failure;
            part.outlook.retry = whole.outlook.retry;
        }
    }
    useNamesOfLogDirs(part.findings, subject);

    // Incidents refer to findings by index, and steps to incidents.
    const Renumbering incidents = keepIncidents(part, whole, findings);
    for (Step step : whole.steps) {
        step.incidents = renumbered(step.incidents, incidents);
        if (!step.incidents.empty()) {
            part.steps.push_back(std::move(step));
        }
    }

    if (whole.question != nullptr && incidents.contains(whole.question->incident)) {
        SourceQuestion question = *whole.question;
        question.incident = incidents.at(question.incident);
        part.question = std::make_shared<const SourceQuestion>(std::move(question));
    }

    std::ranges::copy_if(whole.replicas, std::back_inserter(part.replicas),
                         [&dir](const auto& each) { return each.partition.name == lastName(dir); });
    std::ranges::copy_if(whole.accounts, std::back_inserter(part.accounts),
                         [&dir](const ReplicaAccount& each) { return each.name == dir; });

    // The verdict is made anew, for this replica alone.
    part.coverage.partitions = 1;
    part.coverage.startKnown = part.outlook.known;
    part.coverage.remoteSegments = std::ranges::any_of(
        part.accounts, [](const ReplicaAccount& each) { return each.account.count(OffsetState::Tiered) > 0; });
    part.verdict = verdictOf(part.findings, part.outlook, part.coverage);
    nameSoundPartitions(part);
    part.verdict.affectedList =
        std::make_shared<const AffectedRecords>(whole.verdict.affected().onReplica(lastName(dir), share.logDir));
    part.followUps = whole.followUps;
    part.fixes = whole.fixes;
    return part;
}

} // namespace core
