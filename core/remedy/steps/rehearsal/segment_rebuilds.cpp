#include "core/remedy/steps/rehearsal/segment_rebuilds.h"

#include "core/broker/startup/start_loss.h"
#include "core/case/listed_files.h"
#include "core/diagnosis/answer_types/repair_command.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/check_case/case_size.h"
#include "core/diagnosis/copies/files_read.h"
#include "core/io/path.h"
#include "core/remedy/steps/rehearsal/repair_candidate.h"

namespace core {

namespace {

/// A transaction index depends on the segments before it.
bool needsOnlyItsSegment(const Finding& problem)
{
    return problem.repair.verb == RepairVerb::RebuildIndexes && hasAutomaticRepair(problem) && problem.segment &&
           problem.has(Trait::OffsetIndex | Trait::TimeIndex) && !problem.has(Trait::TxnIndex) &&
           parsePartitionDirName(lastName(problem.dir));
}

/// After a clean shutdown, the broker takes the log end from the index of the active segment. If that is wrong, a
/// repair also forces log recovery, which a rebuild does not.
bool needsForcedRecovery(const Finding& problem, const Case& subject)
{
    if (!problem.has(Trait::MisplacesLogEnd)) {
        return false;
    }
    const std::string dir = lastName(problem.dir);
    if (const PartitionOnBroker* const listed = listedPartition(subject, problem.logDir, dir)) {
        return listed->logs.upper_bound(*problem.segment) == listed->logs.end();
    }
    const Result<PartitionDir> partition =
        glancePartition(subject.logDirs()[problem.logDir].directory, dir, std::make_shared<const RootState>());
    const Segment* const segment = partition ? partition.value().segment(*problem.segment) : nullptr;
    return segment == nullptr || segment->isActive();
}

/// `rebuild` gets only the partition, so what the rest of the case says about its indexes goes into options.
Command rebuildCommandFor(const std::string& path, const std::set<Offset>& segments, const Settings& settings)
{
    Command command("seglens rebuild %1", {word::path(path)});
    for (const Offset base : segments) {
        command.add("--segment %1", {word::number(base.value)});
    }
    if (settings.isReleaseGiven() || settings.releaseSource == SettingSource::BrokerFile) {
        command.add("--release %1", {word::value(releaseText(settings.release))});
    }
    if (settings.indexIntervalBytes != Settings().indexIntervalBytes) {
        command.add("--config index.interval.bytes=%1", {word::number(settings.indexIntervalBytes)});
    }
    return command;
}

} // namespace

std::uint64_t logBytesOnBroker(const CaseDir& replica, const Case& subject)
{
    std::uint64_t listedBytes = 0;
    if (const PartitionOnBroker* const listed = listedPartition(subject, replica.logDir, replica.name)) {
        for (const auto& [base, size] : listed->logs) {
            listedBytes += size.value_or(0);
        }
    }
    return std::max(listedBytes, logBytesFrom(*subject.logDirs()[replica.logDir].directory, replica.name, Offset{0}));
}

Actions segmentRebuildsFor(const Action& repair, std::span<const Finding* const> problems, const Case& subject,
                           const std::function<std::string(std::size_t logDir)>& pathOfLogDir)
{
    if (repair.repair == nullptr || !repair.repair->replicas.empty()) {
        return {};
    }

    constexpr std::size_t kMostReplicas = 5;
    constexpr std::size_t kMostSegments = 20;
    std::map<CaseDir, std::set<Offset>> segmentsByReplica;
    for (const Finding* const problem : problems) {
        if (!needsOnlyItsSegment(*problem) || needsForcedRecovery(*problem, subject)) {
            return {};
        }
        std::set<Offset>& segments = segmentsByReplica[{problem->logDir, lastName(problem->dir)}];
        segments.insert(*problem->segment);
        if (segments.size() > kMostSegments || segmentsByReplica.size() > kMostReplicas) {
            return {};
        }
    }

    Actions steps;
    std::uint64_t logBytes = 0;
    for (const auto& [replica, segments] : segmentsByReplica) {
        const Settings settings =
            subject.brokerOf(replica.logDir).settingsOf(parsePartitionDirName(replica.name)->topic);
        const std::string path = joinPath(pathOfLogDir(replica.logDir), replica.name);
        Action& step = steps.emplace_back(withCommand(repair, rebuildCommandFor(path, segments, settings)));

        RepairRequest request = *repair.repair;
        request.partitions = {replica.name};
        step.repair = std::make_shared<const RepairRequest>(std::move(request));
        logBytes += logBytesOnBroker(replica, subject);
    }
    return logBytes > kMostRehearsedRebuildBytes ? steps : Actions();
}

bool mustNamePartitions(const Case& subject, const Assessment& assessment)
{
    // The command for a lone broker also runs on its host, which has the files that were not sent.
    const auto lacksFiles = [](const Finding& each) {
        return saysNotSent(each) || isAmong(each.id, kLeftOutPartitions);
    };
    const bool hasUnseenFiles = subject.brokers().size() == 1 && std::ranges::any_of(assessment.findings, lacksFiles);
    return assessment.coverage.otherPartitions > 0 || hasUnseenFiles || !sizeOfCase(subject, {}).isQuickToRead();
}

} // namespace core
