#include <algorithm>
#include <map>
#include <span>
#include <utility>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/case/case_evidence.h"
#include "core/case/known_copies.h"
#include "core/remedy/steps/advise.h"
#include "core/report/analyses/sheet.h"
#include "core/report/ticket/group_marks.h"
#include "core/report/ticket/report_evidence.h"
#include "core/report/ticket/report_indexes.h"
#include "core/report/ticket/report_parts.h"
#include "core/report/ticket/report_records.h"
#include "core/report/ticket/report_tables.h"
#include "core/storage/input/frozen_dir.h"

namespace core {

namespace {

constexpr std::size_t kDetailedPartitions = 20;

class ReportMaker {
public:
    ReportMaker(const Case& subject, const ReportOptions& options, const RunContext& context)
        : case_(subject)
        , options_(options)
        , context_(context)
    {
    }

    Result<Report> make()
    {
        report_.input = opened_.directory;
        report_.madeMs = context_.clock().value;
        report_.depth = options_.check.depth;
        report_.settings = case_.contextOf(case_.indexOf()).settings;
        report_.payload = options_.payload;
        report_.length = options_.length;
        report_.ticket = options_.ticket;
        report_.note = options_.note;
        report_.problemsOutside = options_.problemsOutside;
        report_.pins = options_.pins;
        report_.hasLogs = !case_.evidence().logs.empty();
        report_.showsPaths = options_.showsPaths;
        report_.localPaths = localPathsOf(case_, options_.backupRoot, options_.check.copies);
        report_.brokers = case_.brokers().size();
        RETURN_IF_ERROR(readPartitions());
        report_.isOfEmptyLogDir = report_.partitions.empty() &&
                                  std::ranges::count(case_.unread(), Unread::Kind::EmptyFolder, &Unread::kind) > 0;
        RETURN_IF_ERROR(predict());
        addRepairHistory(report_, input_);
        if (options_.forPages) {
            report_.summary = readSummary(report_, input_);
        }
        if (options_.length != ReportLength::Short) {
            addDetails();
        }
        if (context_.stopRequested()) {
            return Error{Errc::Cancelled, "the report was cancelled"};
        }
        return std::move(report_);
    }

private:
    Status readLogDirs()
    {
        const auto inView = [](const CaseLogDir& logDir) { return !logDir.views.empty(); };
        for (std::size_t i = 0; i < case_.logDirs().size(); ++i) {
            const CaseLogDir& logDir = case_.logDirs()[i];
            if (!inView(logDir)) {
                continue;
            }
            const Result<std::shared_ptr<const RootState>> root = readRoot(*logDir.directory);
            if (!root && std::ranges::count_if(case_.logDirs(), inView) == 1) {
                return root.error();
            }
            const std::string& prefix = logDir.views.front().prefix;
            report_.logDirs.push_back({prefix.empty() ? logDir.directory->displayPath({}) : prefix, prefix,
                                       logDir.directory, root ? root.value() : std::make_shared<const RootState>(), i,
                                       case_.brokerOf(i)});
            report_.logDirs.back().isRepairedCopy = isRepairedCopy(logDir);
        }
        return Done{};
    }

    Status readPartitions()
    {
        std::string names;
        for (const std::string& path : case_.inputs().front().paths) {
            const std::string shown = escapeName(path);
            report_.path += (report_.path.empty() ? "" : ", ") + shown;
            names += (names.empty() ? "" : ", ") + shown.substr(shown.rfind('/', shown.size() - 2) + 1);
        }
        if (opened_.what != Opened::What::LogDir && opened_.partitionDir.empty()) {
            return makeError(Errc::Unsupported,
                             TR("a report requires a partition directory or a log directory, not %1"),
                             {arg::name(report_.path)});
        }
        report_.title = opened_.what == Opened::What::LogDir ? names : escapeName(opened_.partitionDir);
        const Status done = readLogDirs();
        if (done && hasOneStartup()) {
            starts_.emplace(opened_.directory, case_.startOptions(case_.indexOf()), options_.check.cache);
        }
        return done ? check() : done;
    }

    /// The steps of a startup belong to one log dir; the verdict covers all.
    bool hasOneStartup() const { return opened_.logDirs == nullptr || opened_.what != Opened::What::LogDir; }

    void addPartition(const PartitionChecked& checked)
    {
        const PartitionDir& files = checked.files;
        const auto home = std::ranges::find(report_.logDirs, checked.logDir, &ReportLogDir::index);
        ReportPartition partition{.dir = checked.name,
                                  .localDir = files.dir,
                                  .logDir = static_cast<std::size_t>(home - report_.logDirs.begin()),
                                  .logStart = files.logStart(),
                                  .logEnd = glanceLogEnd(files),
                                  .recoveryPoint = files.recoveryPoint,
                                  .highWatermark = files.highWatermark,
                                  .logBytes = files.logBytes(),
                                  .complete = checked.coverage.isComplete()};
        partition.bases.resize(files.segments.size());
        std::ranges::transform(files.segments, partition.bases.begin(), &Segment::base);
        if (checked.start != nullptr && (checked.outlook.known || hasOneStartup())) {
            partition.prediction = checked.start->prediction;
        } else if (starts_) { // the check did not need this prediction
            if (const Result<StartHandle> start = starts_->ofPartition(files, context_)) {
                partition.prediction = start.value()->prediction;
            } else {
                unpredicted_.try_emplace(files.dir, start.error());
            }
        }
        if (partition.prediction != nullptr && !partition.prediction->partitions.empty()) {
            partition.start = &partition.prediction->partitions.front();
        }
        report_.partitions.push_back(std::move(partition));
    }

    ReportPartition* partitionNamed(const std::string& dir)
    {
        const auto found = std::ranges::lower_bound(report_.partitions, dir, {}, &ReportPartition::dir);
        return found != report_.partitions.end() && found->dir == dir ? &*found : nullptr;
    }

    Status check()
    {
        std::vector<Finding> live; // with an excerpt, since the last partition
        const bool running = std::ranges::any_of(case_.brokers(), &Broker::running);
        AssessEvents events;
        events.finding = [&](const Finding& finding) {
            if (running && hasExcerpt(finding)) {
                live.push_back(finding);
            }
        };
        events.partition = [&](const PartitionChecked& one) {
            addPartition(one);
            keepLiveExcerpts(one, std::exchange(live, {}));
            return true;
        };
        // A report on a file covers its partition.
        const bool widens = opened_.what == Opened::What::File;
        AssessOptions options = options_.check;
        options.stepsFor = StepsFor::Origin;
        options.showsKeys = options_.payload != PayloadForm::Hidden;
        const auto result = std::make_shared<const Assessment>(
            assessAndAdvise(widens ? case_.narrowedTo({opened_.partitionDir}) : case_, options, context_, events));
        if (result->isCancelled()) {
            return *result->error;
        }
        report_.assessment = result;
        report_.scanned = result->scanned;
        report_.verdict = result->verdict;
        std::ranges::sort(report_.partitions, {}, &ReportPartition::dir);
        for (const CaseIncident& incident : result->incidents) {
            addIncident(incident, result->findings);
        }
        for (const Finding& finding : result->findings) {
            ReportPartition* const partition = partitionNamed(finding.dir);
            (partition != nullptr ? partition->findings : report_.rootFindings).push_back(withExcerpt(finding));
        }
        return Done{};
    }

    void addIncident(const CaseIncident& told, std::span<const Finding> findings)
    {
        const Incident& first = told.first;
        ReportIncident incident{first.severity, told, withExcerpt(findings[first.cause]), findings[first.fix]};
        for (std::size_t i = 1; i < told.findings.size(); ++i) {
            (i <= first.related.size() ? incident.related : incident.repeats).push_back(&findings[told.findings[i]]);
        }
        report_.incidents.push_back(std::move(incident));
    }

    static auto excerptKey(const Finding& finding)
    {
        return std::pair(joinPath(finding.dir, finding.file), finding.places.front().filePos);
    }

    /// A running broker may have replaced the file by the end of the check.
    void keepLiveExcerpts(const PartitionChecked& one, const std::vector<Finding>& findings)
    {
        for (const Finding& finding : findings) {
            if (one.files.frozen != nullptr && finding.dir == one.name) {
                liveExcerpts_[excerptKey(finding)] = excerptOf(openFile(one.files, finding.file), finding);
            }
        }
    }

    ReportFinding withExcerpt(const Finding& finding)
    {
        const ReportPartition* const partition = partitionNamed(finding.dir);
        if (partition == nullptr || !hasExcerpt(finding)) {
            return {finding};
        }
        const bool live = report_.logDirs.at(partition->logDir).root->lock == LockState::Held;
        return {finding, live ? liveExcerpts_[excerptKey(finding)]
                              : excerptOf(opened_.directory->open(excerptKey(finding).first), finding)};
    }

    /// Those that get a section of their own, worst first.
    std::vector<ReportPartition*> detailedPartitions()
    {
        const bool all = report_.partitions.size() == 1 || !input_.isWhole() || options_.length == ReportLength::Full;
        std::vector<ReportPartition*> wanted;
        for (ReportPartition& each : report_.partitions) {
            const auto matters = [](const ReportFinding& one) { return !one.finding.harmless; };
            if (all || std::ranges::any_of(each.findings, matters) ||
                (each.start && (each.start->failure || !each.start->lost.empty()))) {
                wanted.push_back(&each);
            }
        }
        std::ranges::stable_sort(wanted, {}, [](const ReportPartition* each) {
            return each->findings.empty() ? Severity::Loss : each->findings.front().finding.severity;
        });
        if (!all && wanted.size() > kDetailedPartitions) {
            report_.omitted.push_back(
                sentence(TR("Details of further partitions with findings (%1). The full report has them."),
                         {cell::count(wanted.size() - kDetailedPartitions)}));
            wanted.resize(kDetailedPartitions);
        }
        return wanted;
    }

    void addDetails()
    {
        if (options_.forPages) {
            addEvidence(report_, input_);
        }
        if (!hasAppendix()) {
            return;
        }

        const std::vector<ReportPartition*> detailed = detailedPartitions();
        for (ReportPartition* const partition : detailed) {
            partition->detailed = true;
        }
        const bool readsLogs = report_.depth != Depth::Glance;
        if (readsLogs && opened_.what != Opened::What::File) {
            addVersionOutcomes(report_, input_);
        }
        for (ReportPartition* const partition : detailed) {
            addFiles(*partition);
        }
        if (readsLogs) {
            addFileChecksums(report_, input_);
        }
        if (options_.forPages && readsLogs) {
            addGroups(detailed);
        }
    }

    void addGroups(const std::vector<ReportPartition*>& partitions)
    {
        std::vector<std::size_t> read; // the log dirs of the brokers that know the same groups
        GroupTable table;
        GroupPositions positions;
        for (ReportPartition* const partition : partitions) {
            const std::size_t logDir = report_.logDirs.at(partition->logDir).index;
            if (std::ranges::count(read, logDir) == 0) {
                const Broker& broker = case_.brokerOf(logDir);
                read = broker.logDirs;
                std::ranges::copy(broker.peerLogDirs, std::back_inserter(read));
                table = groupsKnownTo(case_, broker, context_);
                positions = positionsOf(table);
            }
            partition->groups = groupMarksOf(positions, partition->localDir);
        }
    }

    void addFiles(ReportPartition& partition)
    {
        const auto files = readFiles(report_, partition);
        partition.detailed = static_cast<bool>(files);
        if (!files) {
            report_.omitted.push_back(
                sentence(TR("Details of %1: %2."), {arg::path(partition.dir), arg::error(files.error())}));
            return;
        }
        partition.files = files.value();
        if (options_.forPages) {
            partition.indexes = readIndexes(report_, partition, input_);
        }
        partition.densities = densitiesOf(partition, settingsOf(report_, partition), context_);
    }

    bool hasAppendix() const { return !options_.forPages || options_.length == ReportLength::Full; }

    /// A stray write can put a record into any file, so even the bytes of an index need --payload.
    bool hasExcerpt(const Finding& finding) const
    {
        return !options_.forPages && !finding.places.empty() && !finding.file.empty() &&
               options_.payload != PayloadForm::Hidden;
    }

    std::optional<ReportExcerpt> excerptOf(const Result<FileContent>& content, const Finding& finding) const
    {
        return content ? excerptAt(content.value().bytes(), finding) : std::nullopt;
    }

    Status predict()
    {
        if (!hasOneStartup()) {
            return Done{};
        }
        Result<StartPrediction> prediction = combinedStart();
        if (prediction) {
            report_.start = std::make_shared<const StartPrediction>(std::move(prediction).value());
            return Done{};
        }
        std::ranges::for_each(report_.partitions, forgetStart);
        if (prediction.error().code == Errc::Cancelled) {
            return prediction.error();
        }
        report_.omitted.push_back(
            sentence(TR("The next startup cannot be predicted: %1."), {arg::error(prediction.error())}));
        return Done{};
    }

    static void forgetStart(ReportPartition& partition)
    {
        partition.start = nullptr;
        partition.prediction.reset();
    }

    Result<StartPrediction> combinedStart()
    {
        ASSIGN_OR_RETURN(CombinedStart combined, starts_->combined(context_));
        std::size_t loaded = 0;
        for (ReportPartition& partition : report_.partitions) {
            if (!combined.loads(partition.dir)) {
                forgetStart(partition);
            } else if (partition.prediction == nullptr) {
                return unpredicted_.at(partition.dir);
            } else {
                combined.add(*partition.prediction);
                loaded += partition.prediction->partitions.size();
            }
        }
        StartPrediction all = std::move(combined).take();
        const bool alone = all.next == nullptr || loaded < 2 || !input_.isWhole();
        return alone ? all : withSecondStartup(std::move(all), case_.startOptions(case_.indexOf()));
    }

    /// A failure in one partition changes the second startup of all others, so that one needs the whole log dir.
    Result<StartPrediction> withSecondStartup(StartPrediction all, StartOptions options)
    {
        const ReportPartition* const metadata = partitionNamed(kClusterMetadataDir);
        if (metadata == nullptr || !metadata->prediction->failure) { // all are loaded again, so free the memory
            std::ranges::for_each(report_.partitions, forgetStart);
        }
        options.keepsFiles = false;
        ASSIGN_OR_RETURN(StartPrediction predicted,
                         predictStart(frozenIfRunning(opened_.directory), options, context_));
        const auto whole = std::make_shared<const StartPrediction>(std::move(predicted));
        for (const PartitionStart& start : whole->partitions) {
            if (ReportPartition* const partition = partitionNamed(start.dir)) {
                partition->start = &start;
                partition->prediction = whole;
            }
        }
        all.next = whole->next;
        return all;
    }

    const Case& case_;
    const ReportOptions& options_;
    const RunContext& context_;
    ReportInput input_{case_, options_, context_};
    const Opened& opened_ = input_.opened;
    std::optional<StartPredictor> starts_; // if there is one startup
    Report report_;
    std::map<std::string, Error> unpredicted_;
    std::map<std::pair<std::string, std::uint64_t>, std::optional<ReportExcerpt>> liveExcerpts_;
};

} // namespace

Result<Report> makeReport(const Case& subject, const ReportOptions& options, const RunContext& context)
{
    if (subject.inputs().empty()) {
        return makeError(Errc::Unsupported, TR("none of the given files could be read"));
    }
    return ReportMaker(subject, options, context).make();
}

} // namespace core
