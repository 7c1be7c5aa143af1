#include <algorithm>
#include <map>
#include <span>

#include "core/base/escape.h"
#include "core/health/check_log_dir.h"
#include "core/input/frozen_dir.h"
#include "core/input/log_dir_set.h"
#include "core/payload/cluster_settings.h"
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
                homes_[joinPath(member.path, dir)] = {report_.logDirs.size(), dir};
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
        for (const std::string& dir : dirs) {
            readPartition(dir);
        }
        return check(dirs);
    }

    Settings topicSettings(const PartitionDir& partition, const ClusterState* cluster) const
    {
        const Settings& given = options_.check.settings;
        const std::optional<MetaProperties>& meta = partition.root->meta;
        const std::string topic = partition.name ? partition.name->topic : "";
        return cluster == nullptr ? withDescribedTopic(given, topic)
                                  : settingsOfTopic(given, *cluster, topic, meta ? nodeIdOf(*meta) : std::nullopt);
    }

    void readPartition(const std::string& dir)
    {
        const auto [index, name] = homes_.try_emplace(dir, std::size_t{0}, dir).first->second;
        const ReportLogDir& logDir = report_.logDirs.at(index);
        Result<PartitionDir> glanced = glancePartition(logDir.directory, name, logDir.root);
        if (!glanced) {
            return; // the check lists it as unreadable
        }
        const auto local = std::make_shared<const PartitionDir>(std::move(glanced).value());
        ReportPartition partition{local, local, index};
        if (name != dir) {
            const auto renamed = std::make_shared<PartitionDir>(*local);
            renamed->dir = dir;
            renamed->directory = opened_.directory;
            partition.partition = renamed;
        }
        const PartitionDir& files = *local;
        for (const Segment& segment : files.segments) {
            partition.glances.push_back(glanceSegment(files, segment));
        }
        partition.logEnd = glanceLogEnd(files);
        partition.settings = topicSettings(files, logDir.cluster.get());
        places_[dir] = report_.partitions.size();
        report_.partitions.push_back(std::move(partition));
    }

    Status check(const std::vector<std::string>& dirs)
    {
        LogDirToCheck logDir{.directory = opened_.directory, .starts = starts_};
        if (opened_.what != Opened::What::LogDir || options_.onlyDirs) {
            logDir.onlyDirs = dirs;
        }
        std::vector<Finding> all;
        LogDirEvents events;
        events.finding = [&all](std::size_t, Finding finding) { all.push_back(std::move(finding)); };
        events.summary = [this](const PartitionDir& partition, const PartitionChecked& one) {
            if (const auto place = places_.find(partition.dir); place != places_.end()) {
                ReportPartition& own = report_.partitions[place->second];
                own.complete = one.coverage.isComplete();
                if (report_.logDirs.size() > 1 && one.start != nullptr && one.start->partition() != nullptr) {
                    own.start = one.start->partition();
                    own.prediction = one.start->prediction;
                }
            }
        };
        const LogDirsChecked checked = checkLogDirs(std::span(&logDir, 1), checkOptions_, context_, events);
        if (checked.error && checked.error->code == Errc::Cancelled) {
            return *checked.error;
        }
        report_.scanned = checked.scanned;
        sortFindings(all);
        report_.verdict = verdictOf(all, checked.outlook, checked.coverage);
        addIncidents(all);
        addCommands(report_, all, input_);
        for (Finding& finding : all) {
            const auto place = places_.find(finding.dir);
            if (place == places_.end()) {
                report_.rootFindings.push_back({std::move(finding)});
                continue;
            }
            ReportPartition& partition = report_.partitions[place->second];
            ReportFinding told{std::move(finding)};
            told.excerpt = excerptOf(*partition.partition, told.finding);
            partition.findings.push_back(std::move(told));
        }
        return Done{};
    }

    void addIncidents(std::span<const Finding> findings)
    {
        for (const Repeats& repeats : repeatsOf(report_.verdict.incidents, findings)) {
            const Incident& first = *repeats.front();
            ReportIncident incident{first.severity, {findings[first.cause]}, findings[first.fix]};
            if (const auto place = places_.find(findings[first.cause].dir); place != places_.end()) {
                incident.cause.excerpt = excerptOf(*report_.partitions[place->second].partition, findings[first.cause]);
            }
            for (const Incident* const each : repeats) {
                if (each != &first) {
                    incident.repeats.push_back(findings[each->cause]);
                }
                for (const std::size_t i : each->related) {
                    (each == &first ? incident.related : incident.repeats).push_back(findings[i]);
                }
            }
            report_.incidents.push_back(std::move(incident));
        }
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
        for (ReportPartition* const partition : detailedPartitions()) {
            partition->detailed = true;
            partition->densities = densitiesOf(*partition, context_);
        }
        if (report_.depth == Depth::Glance) {
            return; // the rest reads logs
        }
        if (opened_.what != Opened::What::File) {
            addVersionOutcomes(report_, input_);
        }
        addFileChecksums(report_, input_);
    }

    std::optional<ReportExcerpt> excerptOf(const PartitionDir& partition, const Finding& finding) const
    {
        if (finding.places.empty() || finding.file.empty()) {
            return std::nullopt;
        }
        if (holdsPayloads(parseFileName(finding.file).kind) && options_.payload == PayloadForm::Hidden) {
            return std::nullopt;
        }
        const Result<FileContent> content = openFile(partition, finding.file);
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
        if (opened_.logDirs != nullptr && opened_.what == Opened::What::LogDir) {
            return Done{}; // the steps of a startup belong to one log dir; the verdict covers all
        }
        const auto prediction = combinedStart();
        if (!prediction) {
            if (prediction.error().code == Errc::Cancelled) {
                return prediction.error();
            }
            report_.verdict.notChecked.push_back(sentence(
                CORE_TEXT("core", "The next startup cannot be predicted: %1."), {arg::error(prediction.error())}));
            return Done{};
        }
        report_.start = prediction.value();
        for (const PartitionStart& start : report_.start->partitions) {
            if (const auto place = places_.find(start.dir); place != places_.end()) {
                report_.partitions[place->second].start = &start;
                report_.partitions[place->second].prediction = report_.start;
            }
        }
        return Done{};
    }

    Result<std::shared_ptr<const StartPrediction>> combinedStart() const
    {
        std::vector<std::shared_ptr<const PartitionDir>> partitions;
        std::ranges::transform(report_.partitions, std::back_inserter(partitions), &ReportPartition::partition);
        const Result<StartHandle> start = starts_->ofLogDir(partitions, checkOptions_, context_);
        if (!start) {
            return start.error();
        }
        const std::shared_ptr<const StartPrediction>& all = start.value()->prediction;
        if (all->next == nullptr || all->partitions.size() < 2 || options_.onlyDirs) {
            return all;
        }
        // A failure in one partition changes the second startup of all others, so that one needs the whole log dir.
        const auto whole =
            predictStart(frozenIfRunning(opened_.directory), starts_->startOptions(checkOptions_, context_), context_);
        if (!whole) {
            return whole.error();
        }
        StartPrediction withNext = *all;
        withNext.next = whole.value().next;
        return std::make_shared<const StartPrediction>(std::move(withNext));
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
    std::map<std::string, std::size_t> places_;                        // of partition dirs, in the report
    std::size_t inLogDir_ = 0;                                         // partitions, whether in the report or not
};

} // namespace

Result<Report> makeReport(const Opened& opened, const std::string& path, const ReportOptions& options,
                          const RunContext& context)
{
    return ReportMaker(opened, options, context).make(path);
}

} // namespace core
