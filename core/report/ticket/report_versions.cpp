// How other Kafka versions would start on the files of a report. For each log directory, the startup is predicted once
// per version. A prediction reads the segments that log recovery would read, so only as many partitions take part as
// the report's limits allow.
//
// The entry point is addVersionOutcomes(), declared in report_parts.h. A StartOutlook sums up the predictions for one
// log directory. `root->known` says that the input has the directory's top-level files, such as meta.properties and
// the checkpoints. They are missing if only partition directories were copied.

#include <algorithm>
#include <array>
#include <set>

#include "core/base/kafka_names.h"
#include "core/diagnosis/answer_types/loss_words.h"
#include "core/diagnosis/offsets/affected_names.h"
#include "core/report/analyses/sheet.h"
#include "core/report/ticket/report_parts.h"
#include "core/report/ticket/report_tables.h"

namespace core {

namespace {

constexpr std::array kComparedVersions = {"4.0", "3.9", "3.6", "3.3", "2.8", "2.2", "1.1"};
constexpr std::size_t kComparedPartitions = 200;

/// Estimates the bytes that one prediction reads: the segments that log recovery scans, and those with a problem.
std::uint64_t recoveredBytes(const ReportPartition& partition, const PartitionDir& files, bool clean)
{
    std::set<Offset> suspect;
    for (const ReportFinding& each : partition.findings) {
        if (isProblem(each.finding) && each.finding.segment) {
            suspect.insert(*each.finding.segment);
        }
    }

    // The metadata log is recovered at every startup, even after a clean shutdown.
    const bool recovers = !clean || files.dir == kClusterMetadataDir;
    std::uint64_t bytes = 0;
    for (const Segment& segment : files.segments) {
        const bool unflushed = recovers && (segment.isActive() || segment.nextBase > files.recoveryPoint);
        bytes += unflushed || suspect.contains(segment.base) ? segment.log.size : 0;
    }
    return bytes;
}

ReportVersion outcomeWith(const Release& release, const StartOutlook& outlook)
{
    if (outlook.failure && outlook.failure->effect != StartFailure::Effect::AbortStart) {
        return {release, "dir-offline", sentence(TR("Takes the log directory offline. %1"), {outlook.failure->reason})};
    }
    if (outlook.failure) {
        return {release, "start-aborted", sentence(TR("Fails to start. %1"), {outlook.failure->reason})};
    }

    // The broker starts. The sentence names the worst that it does on the way.
    Text text = sentence(outlook.rebuiltSegments > 0 ? TR("Starts, rebuilds indexes and discards no records.")
                                                     : TR("Starts and discards no records."));
    if (outlook.lostRecords > 0) {
        const Text records = recordsPhrase(
            RecordCount::ofOffsets(static_cast<std::int64_t>(outlook.lostRecords), !outlook.isUpperBound()));
        text = sentence(TR("Starts and discards %1."), {records});
    } else if (!outlook.stray.empty()) {
        // `stray` is the reason why the broker sets a partition directory aside instead of serving it.
        text = sentence(TR("Starts without a stray partition. %1"), {outlook.stray});
    } else if (outlook.lostBytes > 0) {
        text = sentence(TR("Starts and truncates %1 that held no complete batch."), {arg::fileSize(outlook.lostBytes)});
    }
    return {release, "started", text, outlook.lostRecords};
}

/// Says what the predictions for a log directory assume, and what they leave out.
Text versionScopeOf(const ReportLogDir& logDir, bool clean, std::size_t compared, std::size_t all)
{
    const Text covered = sentence(logDir.root->known ? TR("Covers the top-level files and %1 of %2 partitions.")
                                                     : TR("Covers only whether the partitions load (%1 of %2), not "
                                                          "whether the Kafka version is compatible with the cluster."),
                                  {cell::count(compared), cell::count(all)});
    Text scope = sentence(clean ? TR("After a clean shutdown. %1") : TR("After an unclean shutdown. %1"), {covered});
    if (logDir.broker.kraft && logDir.broker.cluster == nullptr) {
        return sentence(TR("%1 The metadata log was not read; its metadata.version may rule out older Kafka versions."),
                        {scope});
    }
    return scope;
}

/// The entry in the list of what the report omits. A full report has no limits, so it only omits what is unreadable.
Text omittedVersionsText(const ReportLogDir& logDir, std::size_t omitted, std::size_t all, bool hasReachedLimit)
{
    constexpr Sentence kOverLimit{
        TR_N("Startup by Kafka version for %1 of %n partitions in %2, because there is too much data for "
             "this report. The full report has no such limit."),
        "Startup by Kafka version for the only partition in %2, because there is too much data for this report. The "
        "full report has no such limit."};
    constexpr Sentence kUnreadableByVersion{
        TR_N("Startup by Kafka version for %1 of %n partitions in %2, because not all partitions could "
             "be read."),
        "Startup by Kafka version for the only partition in %2, because it could not be read."};
    return cell::counted(hasReachedLimit ? kOverLimit : kUnreadableByVersion, all,
                         {cell::count(omitted), arg::path(logDir.path)});
}

class VersionComparison {
public:
    VersionComparison(Report& report, const ReportInput& input)
        : report_(report)
        , input_(input)
        , leftBytes_(input.limitBytes())
    {
        for (const char* const name : kComparedVersions) {
            releases_.insert(*parseRelease(name));
        }
    }

    /// Fills in the versions of the report's log directory with this index.
    void add(std::size_t index)
    {
        ReportLogDir& logDir = report_.logDirs[index];
        const StartOptions start = input_.subject.startOptions(logDir.index);
        // Unless the user has stated the kind of the last shutdown, the clean shutdown file decides.
        const bool clean =
            start.kind == StartOptions::Kind::Auto ? logDir.root->cleanMarker : start.kind == StartOptions::Kind::Clean;

        const auto all =
            static_cast<std::size_t>(std::ranges::count(report_.partitions, index, &ReportPartition::logDir));
        const std::vector<PartitionDir> partitions = select(index, clean);
        if (partitions.size() < all) {
            report_.omitted.push_back(omittedVersionsText(logDir, all - partitions.size(), all, hasReachedLimit_));
        }
        if (partitions.empty()) {
            return;
        }

        for (const Release& release : releases_) {
            // A KRaft broker is not compared with versions before 3.0, unless that is the version that it runs.
            // They cannot serve its log directory, so "starts" would mislead.
            if (logDir.broker.kraft && release.major < 3 && release != start.settings.release) {
                continue;
            }
            const Result<StartOutlook> outlook = predict(logDir, partitions, start, release);
            logDir.versions.push_back(outlook ? outcomeWith(release, outlook.value())
                                              : ReportVersion{release, "unknown",
                                                              sentence(TR("The next startup cannot be predicted: %1."),
                                                                       {arg::error(outlook.error())})});
        }
        logDir.versionScope = versionScopeOf(logDir, clean, partitions.size(), all);
    }

private:
    /// Chooses the partitions that fit within the limits, those with a section of their own first.
    std::vector<PartitionDir> select(std::size_t logDir, bool clean)
    {
        hasReachedLimit_ = false;
        std::vector<PartitionDir> selected;
        for (const bool detailed : {true, false}) {
            for (const ReportPartition& each : report_.partitions) {
                if (each.logDir == logDir && each.detailed == detailed && !take(each, clean, selected) && detailed) {
                    return {}; // without the partition that matters, "starts" would mislead
                }
            }
        }
        return selected;
    }

    /// Adds the partition to `selected`, unless it is unreadable or exceeds a limit.
    bool take(const ReportPartition& partition, bool clean, std::vector<PartitionDir>& selected)
    {
        if (report_.length != ReportLength::Full && selected.size() == kComparedPartitions) {
            hasReachedLimit_ = true;
            return false;
        }
        Result<PartitionDir> files = glancePartition(report_, partition);
        if (!files) {
            return false;
        }
        const std::uint64_t bytes = recoveredBytes(partition, files.value(), clean);
        if (bytes > leftBytes_) {
            hasReachedLimit_ = true;
            return false;
        }
        leftBytes_ -= bytes;
        selected.push_back(std::move(files).value());
        return true;
    }

    Result<StartOutlook> predict(const ReportLogDir& logDir, const std::vector<PartitionDir>& partitions,
                                 StartOptions start, const Release& release) const
    {
        start.settings.release = release;
        const StartPredictor starts(logDir.directory, std::move(start));
        StartOutlook sum;
        // Without the top-level files of the log directory, only the loading of its partitions can be predicted.
        if (logDir.root->known) {
            ASSIGN_OR_RETURN(const StartPrediction root, starts.ofRoot(input_.context));
            sum = startOutlook(root);
        }

        for (const PartitionDir& partition : partitions) {
            if (input_.context.stopRequested() ||
                (sum.failure && sum.failure->effect == StartFailure::Effect::AbortStart)) {
                break;
            }
            ASSIGN_OR_RETURN(const StartHandle one, starts.ofPartition(partition, input_.context));
            StartOutlook outlook = startOutlook(*one, partition.highWatermark);
            if (partition.dir == kClusterMetadataDir) {
                // Its indexes are rebuilt at every startup, which would read as if a corrupt index were repaired.
                outlook.rebuiltSegments = 0;
            }
            sum.add(outlook);
        }
        return sum;
    }

    Report& report_;
    const ReportInput& input_;
    /// What is left of the read limit, which all log directories share. A partition is charged once, although it is
    /// predicted for each version. A full report has no limit.
    std::uint64_t leftBytes_;
    bool hasReachedLimit_ = false; // in the last select()
    std::set<Release, std::greater<>> releases_ = {kNewestRelease, report_.settings.release};
};

} // namespace

void addVersionOutcomes(Report& report, const ReportInput& input)
{
    VersionComparison comparison(report, input);
    for (std::size_t i = 0; i < report.logDirs.size(); ++i) {
        comparison.add(i);
    }
}

} // namespace core
