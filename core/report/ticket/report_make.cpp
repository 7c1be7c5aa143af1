#include <algorithm>
#include <map>
#include <span>
#include <utility>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/health/check_log_dir.h"
#include "core/input/frozen_dir.h"
#include "core/input/log_dir_set.h"
#include "core/payload/cluster_state.h"
#include "core/report/sheets/sheet.h"
#include "core/report/ticket/report_density.h"
#include "core/report/ticket/report_parts.h"
#include "core/report/ticket/report_tables.h"

namespace core {

namespace {

constexpr std::uint64_t kExcerptBytes = 64;
constexpr std::size_t kDetailedPartitions = 20;

bool holdsPayloads(FileKind kind)
{
    switch (kind) {
    case FileKind::OffsetIndex:
    case FileKind::TimeIndex:
    case FileKind::TxnIndex:
    case FileKind::ProducerSnapshot:
    case FileKind::LeaderEpochCheckpoint:
    case FileKind::PartitionMetadata:
        return false;
    default:
        return true;
    }
}

class ReportMaker {
public:
    ReportMaker(const Opened& opened, const ReportOptions& options, const RunContext& context)
        : opened_(opened)
        , options_(options)
        , context_(context)
        , checkOptions_(options.check)
        , starts_(options.starts != nullptr ? options.starts
                                            : std::make_shared<StartCache>(opened.directory, options.start))
    {
        checkOptions_.cluster = options.start.cluster;
        if (options.start.kind != StartOptions::Kind::Auto) {
            checkOptions_.cleanStart = options.start.kind == StartOptions::Kind::Clean;
        }
    }

    Result<Report> make(const std::string& path)
    {
        report_.path = escapeName(path);
        report_.input = opened_.directory;
        report_.madeMs = context_.clock().value;
        report_.depth = options_.check.depth;
        report_.settings = options_.check.settings;
        report_.payload = options_.payload;
        report_.length = options_.length;
        report_.ticket = options_.ticket;
        report_.note = options_.note;
        report_.bookmarks = options_.bookmarks;
        if (const Status done = readPartitions(); !done) {
            return done.error();
        }
        if (const Status done = predict(); !done) {
            return done.error();
        }
        noteOmittedPartitions();
        if (!options_.backupRoot.empty()) {
            addRepairHistory(report_, input_);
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
        const std::vector<LogDirSet::Member> members = logDirsIn(opened_.directory);
        for (const LogDirSet::Member& member : members) {
            const Result<std::shared_ptr<const RootState>> root = readRoot(*member.directory);
            if (!root && members.size() == 1) {
                return root.error();
            }
            for (const std::string& dir : member.partitions) {
                if (members.size() > 1 || !member.path.empty()) {
                    homes_[joinPath(member.path, dir)] = {report_.logDirs.size(), dir};
                }
            }
            report_.logDirs.push_back(
                {member.path.empty() ? member.directory->displayPath({}) : member.path, member.path, member.directory,
                 root ? root.value() : std::make_shared<const RootState>(), options_.start.cluster});
        }
        if (members.size() > 1) {
            std::ranges::for_each(brokersOf(report_), [this](const BrokerDirs& broker) { readCluster(broker); });
        }
        return Done{};
    }

    void readCluster(const BrokerDirs& broker)
    {
        std::shared_ptr<const ClusterState> cluster;
        for (const std::size_t i : broker.logDirs) {
            if (auto state = readClusterState(*report_.logDirs[i].directory, context_); state && state.value()) {
                cluster = std::make_shared<const ClusterState>(*std::move(state).value());
            }
        }
        for (const std::size_t i : broker.logDirs) {
            report_.logDirs[i].cluster = cluster;
        }
    }

    Status readPartitions()
    {
        if (const Status done = readLogDirs(); !done) {
            return done.error();
        }
        std::vector<std::string> dirs = {opened_.partitionDir};
        if (opened_.what == Opened::What::LogDir) {
            Result<LogDirListing> listing = listLogDir(*opened_.directory);
            if (!listing) {
                return listing.error();
            }
            dirs = std::move(listing).value().partitionDirs;
            inLogDir_ = dirs.size();
            if (options_.onlyDirs) {
                std::erase_if(dirs, [this](const std::string& dir) {
                    return std::ranges::find(*options_.onlyDirs, dir) == options_.onlyDirs->end();
                });
            }
        } else if (opened_.partitionDir.empty()) {
            return makeError(Errc::Unsupported,
                             CORE_TEXT("core", "a report requires a partition directory or a log directory, not %1"),
                             {arg::name(report_.path)});
        }
        report_.title = opened_.what == Opened::What::LogDir
                            ? report_.path.substr(report_.path.rfind('/', report_.path.size() - 2) + 1)
                            : escapeName(opened_.partitionDir);
        report_.partitions.reserve(dirs.size());
        return check(dirs);
    }

    /// The steps of a startup belong to one log dir; the verdict covers all.
    bool hasOneStartup() const { return opened_.logDirs == nullptr || opened_.what != Opened::What::LogDir; }

    void addPartition(const PartitionDir& files, const PartitionChecked& checked)
    {
        const auto home = homes_.find(files.dir);
        ReportPartition partition{.dir = files.dir,
                                  .localDir = home == homes_.end() ? files.dir : home->second.second,
                                  .logDir = home == homes_.end() ? 0 : home->second.first,
                                  .logStart = files.logStart(),
                                  .logEnd = glanceLogEnd(files),
                                  .recoveryPoint = files.recoveryPoint,
                                  .highWatermark = files.highWatermark,
                                  .logBytes = files.logBytes(),
                                  .complete = checked.coverage.isComplete()};
        if (!hasOneStartup()) {
            partition.prediction = checked.start != nullptr ? checked.start->prediction : nullptr;
        } else if (const Result<StartHandle> start = starts_->ofPartition(files, checkOptions_, context_)) {
            partition.prediction = start.value()->prediction;
        } else {
            unpredicted_.try_emplace(files.dir, start.error());
        }
        if (partition.prediction != nullptr && !partition.prediction->partitions.empty()) {
            partition.start = &partition.prediction->partitions.front();
        }
        report_.partitions.push_back(std::move(partition));
        if (options_.starts == nullptr) {
            starts_->clear(); // nobody asks for this partition again
        }
    }

    ReportPartition* partitionNamed(const std::string& dir)
    {
        const auto found = std::ranges::lower_bound(report_.partitions, dir, {}, &ReportPartition::dir);
        return found != report_.partitions.end() && found->dir == dir ? &*found : nullptr;
    }

    Status check(const std::vector<std::string>& dirs)
    {
        LogDirToCheck logDir{.directory = opened_.directory, .starts = starts_};
        if (opened_.what != Opened::What::LogDir || options_.onlyDirs) {
            logDir.onlyDirs = dirs;
        }
        const auto all = std::make_shared<std::vector<Finding>>();
        LogDirEvents events;
        std::size_t summarized = 0;
        events.finding = [&all](std::size_t, Finding finding) { all->push_back(std::move(finding)); };
        events.summary = [&](const PartitionDir& files, const PartitionChecked& one) {
            addPartition(files, one);
            keepLiveExcerpts(files, std::span(*all).subspan(std::exchange(summarized, all->size())));
        };
        const LogDirsChecked checked = checkLogDirs(std::span(&logDir, 1), checkOptions_, context_, events);
        if (checked.error && checked.error->code == Errc::Cancelled) {
            return *checked.error;
        }
        std::ranges::sort(report_.partitions, {}, &ReportPartition::dir);
        report_.scanned = checked.scanned;
        sortFindings(*all);
        report_.findings = all;
        report_.verdict = verdictOf(*all, checked.outlook, checked.coverage);
        addIncidents(*all);
        addCommands(report_, *all, input_);
        for (const Finding& finding : *all) {
            ReportPartition* const partition = partitionNamed(finding.dir);
            (partition != nullptr ? partition->findings : report_.rootFindings).push_back(withExcerpt(finding));
        }
        return Done{};
    }

    void addIncidents(std::span<const Finding> findings)
    {
        for (const Repeats& repeats : repeatsOf(report_.verdict.incidents, findings)) {
            const Incident& first = *repeats.front();
            ReportIncident incident{first.severity, withExcerpt(findings[first.cause]), findings[first.fix]};
            for (const Incident* const each : repeats) {
                if (each != &first) {
                    incident.repeats.push_back(&findings[each->cause]);
                }
                for (const std::size_t i : each->related) {
                    (each == &first ? incident.related : incident.repeats).push_back(&findings[i]);
                }
            }
            report_.incidents.push_back(std::move(incident));
        }
    }

    static auto excerptKey(const Finding& finding)
    {
        return std::pair(joinPath(finding.dir, finding.file), finding.places.front().filePos);
    }

    /// A running broker may have replaced the file by the end of the check.
    void keepLiveExcerpts(const PartitionDir& files, std::span<const Finding> findings)
    {
        for (const Finding& finding : findings) {
            if (files.frozen != nullptr && finding.dir == files.dir && hasExcerpt(finding)) {
                liveExcerpts_[excerptKey(finding)] = excerptOf(openFile(files, finding.file), finding);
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
        const bool all = report_.partitions.size() == 1 || options_.onlyDirs || options_.length == ReportLength::Full;
        std::vector<ReportPartition*> wanted;
        for (ReportPartition& each : report_.partitions) {
            if (all || !troubles(each.findings).empty() ||
                (each.start && (each.start->failure || !each.start->lost.empty()))) {
                wanted.push_back(&each);
            }
        }
        std::ranges::stable_sort(wanted, {}, [](const ReportPartition* each) {
            return each->findings.empty() ? Severity::Loss : each->findings.front().finding.severity;
        });
        if (!all && wanted.size() > kDetailedPartitions) {
            report_.omitted.push_back(sentence(
                CORE_TEXT("core", "Details of further partitions with findings (%1). The full report has them."),
                {cell::count(wanted.size() - kDetailedPartitions)}));
            wanted.resize(kDetailedPartitions);
        }
        return wanted;
    }

    void addDetails()
    {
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
    }

    void addFiles(ReportPartition& partition)
    {
        const auto files = readFiles(report_, partition);
        partition.detailed = static_cast<bool>(files);
        if (!files) {
            report_.omitted.push_back(sentence(CORE_TEXT("core", "Details of %1: %2."),
                                               {arg::path(partition.dir), arg::error(files.error())}));
            return;
        }
        partition.files = files.value();
        partition.densities = densitiesOf(partition, settingsOf(report_, partition), context_);
    }

    bool hasExcerpt(const Finding& finding) const
    {
        return !finding.places.empty() && !finding.file.empty() &&
               (!holdsPayloads(parseFileName(finding.file).kind) || options_.payload != PayloadForm::Hidden);
    }

    static std::optional<ReportExcerpt> excerptOf(const Result<FileContent>& content, const Finding& finding)
    {
        const std::uint64_t from = finding.places.front().filePos;
        if (!content || from >= content.value().bytes().size()) {
            return std::nullopt;
        }
        const Bytes rest = content.value().bytes().subspan(static_cast<std::size_t>(from));
        const Bytes shown = rest.first(std::min<std::size_t>(rest.size(), kExcerptBytes));
        return ReportExcerpt{FilePos{static_cast<std::int64_t>(from)}, {shown.begin(), shown.end()}};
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
        report_.verdict.notChecked.push_back(
            sentence(CORE_TEXT("core", "The next startup cannot be predicted: %1."), {arg::error(prediction.error())}));
        return Done{};
    }

    static void forgetStart(ReportPartition& partition)
    {
        partition.start = nullptr;
        partition.prediction.reset();
    }

    Result<StartPrediction> combinedStart()
    {
        const StartOptions options = starts_->startOptions(checkOptions_, context_);
        Result<CombinedStart> combined = std::exchange(starts_, nullptr)->combined(checkOptions_, context_);
        if (!combined) {
            return combined.error();
        }
        std::size_t loaded = 0;
        for (ReportPartition& partition : report_.partitions) {
            if (!combined.value().loads(partition.dir)) {
                forgetStart(partition);
            } else if (partition.prediction == nullptr) {
                return unpredicted_.at(partition.dir);
            } else {
                combined.value().add(*partition.prediction);
                loaded += partition.prediction->partitions.size();
            }
        }
        StartPrediction all = std::move(combined).value().take();
        return all.next == nullptr || loaded < 2 || options_.onlyDirs ? all
                                                                      : withSecondStartup(std::move(all), options);
    }

    /// A failure in one partition changes the second startup of all others, so that one needs the whole log dir.
    Result<StartPrediction> withSecondStartup(StartPrediction all, StartOptions options)
    {
        const ReportPartition* const metadata = partitionNamed(kClusterMetadataDir);
        if (metadata == nullptr || !metadata->prediction->failure) { // all are loaded again, so free the memory
            std::ranges::for_each(report_.partitions, forgetStart);
        }
        options.keepsFiles = false;
        Result<StartPrediction> predicted = predictStart(frozenIfRunning(opened_.directory), options, context_);
        if (!predicted) {
            return predicted.error();
        }
        const auto whole = std::make_shared<const StartPrediction>(std::move(predicted).value());
        for (const PartitionStart& start : whole->partitions) {
            if (ReportPartition* const partition = partitionNamed(start.dir)) {
                partition->start = &start;
                partition->prediction = whole;
            }
        }
        all.next = whole->next;
        return all;
    }

    void noteOmittedPartitions()
    {
        if (options_.onlyDirs && report_.partitions.size() < inLogDir_) {
            report_.verdict.notChecked.push_back(
                sentence(CORE_TEXT("core", "This report covers %1 of the %2 partitions in the log directory."),
                         {arg::count(static_cast<std::int64_t>(report_.partitions.size())),
                          arg::count(static_cast<std::int64_t>(inLogDir_))}));
        }
    }

    const Opened& opened_;
    const ReportOptions& options_;
    const RunContext& context_;
    CheckOptions checkOptions_;
    std::shared_ptr<StartCache> starts_;
    ReportInput input_{opened_, options_, checkOptions_, context_};
    Report report_;
    std::map<std::string, std::pair<std::size_t, std::string>> homes_; // a partition's log dir, and its name there
    std::map<std::string, Error> unpredicted_;
    std::map<std::pair<std::string, std::uint64_t>, std::optional<ReportExcerpt>> liveExcerpts_;
    std::size_t inLogDir_ = 0;                                         // partitions, whether in the report or not
};

} // namespace

Result<Report> makeReport(const Opened& opened, const std::string& path, const ReportOptions& options,
                          const RunContext& context)
{
    return ReportMaker(opened, options, context).make(path);
}

} // namespace core
