#include <algorithm>
#include <chrono>
#include <filesystem>
#include <utility>

#include "app/cli/commands/check_so_far.h"
#include "app/cli/commands/cli_commands.h"
#include "app/cli/session/cli_settings.h"
#include "app/cli/session/cli_start_options.h"
#include "app/cli/session/cli_targets.h"
#include "core/base/escape.h"
#include "core/base/shell_word.h"
#include "core/case/case_evidence.h"
#include "core/case/expected_replicas.h"
#include "core/cluster/finding_advice.h"
#include "core/cluster/log_dirs_writer.h"
#include "core/cluster/replica_collector.h"
#include "core/diagnosis/catalogue/named_facts.h"
#include "core/diagnosis/check_case/assess.h"
#include "core/diagnosis/check_case/case_progress.h"
#include "core/diagnosis/dirs/disk_room.h"
#include "core/io/path.h"
#include "core/remedy/repair/planner/corrected_copies.h"
#include "core/remedy/steps/advise.h"
#include "core/remedy/steps/case_fixes.h"
#include "core/report/command_output/account_json.h"
#include "core/report/command_output/answer_text.h"
#include "core/report/command_output/check_text.h"
#include "core/report/command_output/follow_up_json.h"
#include "core/report/command_output/log_answer_rows.h"
#include "core/report/command_output/permission_json.h"
#include "core/report/command_output/setting_rows.h"
#include "core/report/inventory/inventory_report.h"
#include "core/report/text/readable.h"
#include "core/storage/open/open_input.h"
#include "core/storage/segment/without_topics.h"

namespace app {

namespace {

/// Nothing after a usage failure.
std::optional<core::AssessOptions> assessOptionsOf(Session& session)
{
    core::AssessOptions options = core::AssessOptions::atDepth(depthOf(session.arguments().depth));
    options.sorted = session.format() != core::OutputFormat::Jsonl;
    options.workingDir = core::workingDir().value_or("");
    // `report --from` merges the streamed results of several hosts, and makes one procedure of their steps itself.
    if (session.format() != core::OutputFormat::Jsonl) {
        options.stepsFor = core::StepsFor::OriginOfSentFiles;
    }
    for (const std::string& id : session.arguments().only) {
        if (core::findCheck(id) == nullptr) {
            session.failUsage(TR("--only: there is no finding %1"), {core::arg::path(id)});
            return std::nullopt;
        }
        options.only.insert(id);
    }
    for (const std::string& name : session.arguments().partitionNames) {
        options.partitions.insert(partitionNameIn(name));
    }

    std::optional<std::vector<core::CaseInput>> old = openInputs(session, session.arguments().adopt);
    if (!old) {
        return std::nullopt;
    }
    options.adopt = std::move(*old);
    return options;
}

/// One of a broker's disks can still be empty, a log can tell why all are, and a broker may have no topics.
bool holdsNothing(const core::Case& subject)
{
    return subject.evidence().empty() && std::ranges::all_of(subject.inputs(), [](const core::CaseInput& input) {
               if (input.opened.what != core::Opened::What::LogDir) {
                   return false;
               }
               const core::Result<core::LogDirListing> listing = core::listLogDir(*input.opened.directory);
               if (!listing || !listing.value().partitionDirs.empty()) {
                   return false;
               }
               const auto root = core::readRoot(*input.opened.directory);
               return !root || !core::listsNoPartitions(*root.value());
           });
}

/// False after a usage failure. A mistyped name would select nothing, and look like a healthy partition.
bool hasNamedPartitions(Session& session, const core::Case& subject, const std::set<std::string>& partitions)
{
    for (const std::string& dir : partitions) {
        const auto hasIt = [&dir](const core::CaseLogDir& each) {
            return each.viewOf(dir) != nullptr && each.directory->names(dir);
        };
        const auto hasLostIt = [&](const core::Broker& broker) {
            return core::absentReplicas(subject, broker, broker.cluster.get()).all.contains(dir);
        };
        const bool isKnown = core::parsePartitionDirName(dir) && (std::ranges::any_of(subject.logDirs(), hasIt) ||
                                                                  std::ranges::any_of(subject.brokers(), hasLostIt));
        if (!isKnown) {
            session.failUsage(TR("--partition: these paths have no partition %1"), {core::arg::path(dir)});
            return false;
        }
    }
    return true;
}

class CheckRun {
public:
    CheckRun(Session& session, const core::Case& subject, const core::AssessOptions& options)
        : session_(session)
        , document_(session.document())
        , case_(subject)
        , options_(options)
        , limit_(session.arguments().limit.value_or(~std::uint64_t{0}))
    {
    }

    void run(std::chrono::steady_clock::time_point start)
    {
        const core::Assessment result = check();
        if (isInterruptedText()) {
            soFar_.printAfterInterrupt();
            return;
        }

        const std::chrono::duration<double> took = std::chrono::steady_clock::now() - start;
        const auto isOfMetadataLog = [](const core::Finding& finding) {
            return core::isProblem(finding) && finding.dir.ends_with(core::kClusterMetadataDir);
        };
        if (!showsIncidents() || std::ranges::none_of(result.findings, isOfMetadataLog)) { // else an incident says it
            noteUnreadMetadata(session_, case_);
        }
        // That nothing was found in what could be read would be taken for a clean bill.
        // People are told instead that it was not fully checked.
        const bool partly = document_.isText() && !result.coverage.unreadable.empty() &&
                            (result.coverage.partitions > 0 || case_.evidence().bytes > 0);
        const bool judged = !session_.failed() || !result.findings.empty() || partly;
        std::vector<std::string> read = takenAs();
        if (judged) {
            read.insert(read.begin(), say_(result.summary));
        }
        // The answer starts with these lines, unless something is listed between them.
        if (!judged || !showsIncidents()) {
            for (const std::string& text : std::exchange(read, {})) {
                for (const std::string& line : core::wrapped(text, session_.streams().columns)) {
                    document_.line(line);
                }
            }
        }
        if (!showsIncidents()) {
            for (const core::Finding& finding : std::span(result.findings).subspan(listed_)) {
                list(finding, core::fixesOf(&result));
            }
        }
        document_.endRows();
        writeMembers(result, judged, took.count());
        if (judged && document_.isText()) {
            writeAnswer(result, std::move(read));
        }
        if (result.reaches(core::parseSeverity(session_.arguments().failOn))) {
            session_.setResult(kExitFindings);
        }
    }

private:
    bool isStreaming() const { return session_.format() == core::OutputFormat::Jsonl; }

    bool isInterruptedText() const { return document_.isText() && session_.streams().stop.stop_requested(); }

    /// Findings that were asked for by id are all listed.
    bool showsIncidents() const { return document_.isText() && !session_.arguments().verbose && options_.only.empty(); }

    void writeAnswer(const core::Assessment& result, std::vector<std::string> read)
    {
        const core::AnswerLayout layout{
            .originOf = [this](const core::Finding& finding) { return originOf(finding.input, finding.dir); },
            .read = std::move(read),
            .linesOfHosts = linesOfFolders(core::Opened::Match::Below),
            .renamings = linesOfFolders(core::Opened::Match::Renamed),
            .columns = session_.streams().columns,
            .limit = showsIncidents() ? session_.arguments().limit : std::nullopt,
            .loader = loader(),
            .findingsListed = !showsIncidents(),
            .say = say_,
            .inventoryCommand = result.coverage.partitions > 1 ? inventoryCommand() : "",
            .diskUseOf = [&](std::size_t logDir,
                             const std::string& namedTopic) { return diskUseInBrief(logDir, namedTopic, result); },
            .workingDir = core::workingDir().value_or("")};
        writeLines(core::answerLines(result, layout));
        if (session_.arguments().verbose && !result.outlook.downgrade.empty()) {
            document_.line(say_(result.outlook.downgrade), core::Tone::Dim);
        }
    }

    /// Empty unless a log dir was given. Standard input cannot be read a second time.
    std::string inventoryCommand() const
    {
        const std::vector<std::string>& paths = session_.arguments().paths;
        const auto isLogDir = [](const core::CaseInput& input) {
            return input.opened.what == core::Opened::What::LogDir;
        };
        if (std::ranges::none_of(case_.inputs(), isLogDir) || std::ranges::count(paths, "-") > 0) {
            return {};
        }
        std::string command = "seglens info";
        for (const std::string& path : paths) {
            command += ' ' + core::shellPath(path);
        }
        return command;
    }

    std::vector<core::Text> diskUseInBrief(std::size_t logDir, const std::string& namedTopic,
                                           const core::Assessment& result)
    {
        // A finding that quotes the free space has measured the disk, even that of a copy.
        const auto all = [](const core::ReplicaInventory&) { return true; };
        const auto hasMeasuredDisk = [logDir](const core::Finding& each) {
            return each.logDir == logDir && core::isFullDiskProblem(each) && !each.has(core::Trait::Logged);
        };
        if (std::ranges::any_of(result.findings, hasMeasuredDisk)) {
            const std::optional<core::DiskContents> disk = core::diskContentsOf(case_, logDir, session_.context());
            if (disk) {
                return core::inventoryInBrief(disk->use, core::topicTotals(disk->inventory, all), namedTopic);
            }
        }

        const core::Result<core::Inventory> inventory = core::takeInventory(
            case_.viewing({{logDir, std::nullopt}}), core::InventoryDepth::Sizes, session_.context());
        if (!inventory) {
            return {};
        }
        return core::inventoryInBrief(core::diskUseOf(inventory.value(), std::span(&logDir, 1)),
                                      core::topicTotals(inventory.value(), all), namedTopic);
    }

    /// The Kafka version, if all brokers are known to have the same.
    std::string loader() const
    {
        std::set<std::string> names;
        for (const core::Broker& broker : case_.brokers()) {
            if (broker.wasRunning()) {
                return {};
            }
            if (broker.inView) {
                const bool exact = broker.writer && broker.writer->exact && !broker.settings.isReleaseGiven();
                names.insert(exact ? session_.say(core::versionPhrase(broker)) : "Kafka");
            }
        }
        return names.size() == 1 ? *names.begin() : "Kafka";
    }

    core::Assessment check()
    {
        if (document_.isText()) {
            session_.streams().answersInterrupt();
        }

        // Measuring lists every partition once more, so it is only done for someone who is watching.
        const bool showsGlance =
            showsIncidents() && session_.streams().outIsTerminal && options_.depth != core::Depth::Glance;
        if (showsGlance || session_.progress().isShown()) {
            size_ = core::sizeOfCase(case_, session_.context(), options_.partitions);
        }

        try {
            if (showsGlance) {
                soFar_.printGlance();
            }
            core::CaseProgress progress(size_.logBytes, session_.context());
            return core::assessAndAdvise(case_, options_, progress.context(), progress.following(case_, events()));
        } catch (const core::Error&) {
            if (!isInterruptedText()) {
                throw;
            }
            return {};
        }
    }

    core::AssessEvents events()
    {
        core::AssessEvents events;
        if (document_.isText()) {
            events.early = [this](const core::Finding& finding) { soFar_.addEarly(finding); };
            events.finding = [this](const core::Finding& finding) { soFar_.add(finding); };
        }
        if (isStreaming()) {
            events.finding = [this](const core::Finding& finding) {
                replicas_.add(finding);
                // The steps may withhold such a fix. Later findings wait with it, since incidents count on their order.
                awaitsSteps_ = awaitsSteps_ || core::mayStepsChangeFix(finding);
                if (!awaitsSteps_) {
                    list(finding, core::CaseFixes());
                }
            };
        }
        events.failed = [this](const std::string&, const core::Error& error) { session_.fail(error); };
        events.partition = [this](const core::PartitionChecked& one) {
            if (std::vector<core::SettingValue> values = core::toldSettings(one.settings);
                !values.empty() && !document_.isText()) {
                settings_.push_back({originOf(one.input, one.name), std::move(values)});
            }
            if (isStreaming()) {
                replicas_.add(one);
            }
            soFar_.add(one);
            return !session_.mustEnd();
        };
        return events;
    }

    bool hasSeveralInputs() const { return session_.arguments().paths.size() > 1 + case_.evidence().paths.size(); }

    /// Whether the input is a folder in which one log dir was found, such as a host's folder. The names in its findings
    /// are relative to that log dir, and not to the folder.
    static bool isFolderAboveOneLogDir(const core::CaseInput& input)
    {
        const core::Opened& opened = input.opened;
        return opened.match == core::Opened::Match::Below && opened.logDirs == nullptr && opened.archive == nullptr &&
               !input.paths.empty() && opened.directory->diskPath().has_value();
    }

    /// Returns the path of that log dir, beginning with the folder as the user typed it unless a link leads elsewhere.
    static std::string pathOfLogDirBelow(const core::CaseInput& input)
    {
        const std::string& folder = input.paths.front();
        const std::filesystem::path onDisk = input.opened.directory->diskPath().value_or(folder);
        const std::filesystem::path below = onDisk.lexically_relative(core::realPath(folder).value_or(folder));
        const bool isInFolder = !below.empty() && *below.begin() != "..";
        return isInFolder ? (folder / below).string() : onDisk.string();
    }

    core::FindingOrigin originOf(std::size_t index, const std::string& dir) const
    {
        const core::CaseInput& input = case_.inputs()[index];
        std::string path = hasSeveralInputs() && case_.hasData() ? input.paths.front() : "";
        if (document_.isText() && !path.empty() && isFolderAboveOneLogDir(input)) {
            path = pathOfLogDirBelow(input);
        }
        // Text shows a place as one path, which ends in the name of the finding's own file.
        if (document_.isText() && input.opened.what == core::Opened::What::File && input.opened.archive == nullptr) {
            const std::size_t slash = path.rfind('/');
            path.resize(slash == std::string::npos ? 0 : slash);
        }
        return {core::escapeName(path), dir == input.opened.partitionDir ? "" : core::escapeName(dir)};
    }

    void list(const core::Finding& finding, const core::CaseFixes& fixes)
    {
        if (listed_ == limit_ || session_.mustEnd()) {
            return;
        }
        ++listed_;
        const core::FindingOrigin origin = originOf(finding.input, finding.dir);
        document_.object([&](core::JsonWriter& json) {
            core::writeFinding(json, origin, finding, fixes);
            if (isStreaming()) {
                core::writeSourceOfAdvice(json, finding, fixes);
            }
        });
        if (document_.isText()) {
            writeLines(core::findingLines(origin, finding, fixes, say_));
        }
    }

    void writeMembers(const core::Assessment& result, bool judged, double seconds)
    {
        document_.member("verdict",
                         [&](core::JsonWriter& json) { judged ? core::writeVerdict(json, result) : json.null(); });
        document_.members([&](core::JsonWriter& json) {
            json.member("unsettled", result.coverage.isComplete() && !result.verdict.complete);
            core::writeScanned(json.key("scanned"), result.scanned, seconds);
            core::writeBrokers(json.key("brokers"), case_, result.sources);
            core::writeStartPermission(json.key("startPermission"), result.startPermission);
            core::writeIncidents(json.key("incidents"), result, listed_);
            core::writeSteps(json.key("steps"), result.steps);
            if (!result.requests.empty()) {
                core::writeSteps(json.key("requests"), result.requests);
            }
            if (result.deletions != nullptr) {
                core::writeRecentDeletions(json.key("recentDeletions"), *result.deletions);
            }
            core::writeFollowUps(json, result.followUps.get());
            core::writeLogAnswers(json, result.answers, core::fixesOf(&result));
            writeAccounts(json.key("accounts"), result.accounts);
            if (isStreaming()) {
                core::writeResultLogDirs(json.key("logDirs"), std::move(replicas_).finish(result));
            }
        });
        document_.member("settings", [&](core::JsonWriter& json) { writeSettings(json); });
        if (const std::vector<std::string> lines = takenAs(); !lines.empty()) {
            document_.member("takenAs", [&](core::JsonWriter& json) {
                json.beginArray();
                std::ranges::for_each(lines, [&json](const std::string& line) { json.value(line); });
                json.endArray();
            });
        }
    }

    void writeLines(const std::vector<core::TonedLine>& lines)
    {
        for (const core::TonedLine& line : lines) {
            document_.line(line.text, line.tone);
        }
    }

    std::string takenAs(const core::CaseInput& input) const
    {
        // Such a line names the log dir within its folder, and that name is usually the same on every host.
        const core::Text& line = input.opened.takenAs;
        const bool needsFolder =
            document_.isText() && !line.empty() && hasSeveralInputs() && isFolderAboveOneLogDir(input);
        const std::string folder = needsFolder ? core::escapeName(input.paths.front()) + ": " : "";
        return folder + session_.say(line);
    }

    std::vector<std::string> linesOfFolders(core::Opened::Match match) const
    {
        std::vector<std::string> lines;
        for (const core::CaseInput& input : case_.inputs()) {
            if (input.opened.match == match && input.opened.file.empty()) {
                lines.push_back(takenAs(input));
            }
        }
        return lines;
    }

    std::vector<std::string> takenAs() const
    {
        std::vector<std::string> lines;
        for (const core::CaseInput& input : case_.inputs()) {
            lines.push_back(takenAs(input));
        }
        lines.push_back(session_.say(case_.takenAs()));
        std::erase(lines, "");
        return lines;
    }

    static void writeOrigin(core::JsonWriter& json, const core::FindingOrigin& origin)
    {
        if (!origin.path.empty()) {
            json.member("path", origin.path);
        }
        if (!origin.dir.empty()) {
            json.member("dir", origin.dir);
        }
    }

    /// A line of a stream must stay short, so there only the replicas that lack offsets are listed.
    void writeAccounts(core::JsonWriter& json, const std::vector<core::ReplicaAccount>& accounts) const
    {
        json.beginArray();
        for (const core::ReplicaAccount& each : accounts) {
            if (isStreaming() && accounts.size() > 1 &&
                std::ranges::none_of(each.account.ranges, &core::AccountRange::isUnexplained)) {
                continue;
            }
            json.beginObject();
            writeOrigin(json, originOf(each.input, each.name));
            core::writeAccount(json, each.account);
            json.endObject();
        }
        json.endArray();
    }

    /// What each partition was judged by, where it is not Kafka's defaults.
    void writeSettings(core::JsonWriter& json) const
    {
        json.beginArray();
        for (const JudgedBy& each : settings_) {
            json.beginObject();
            writeOrigin(json, each.origin);
            json.key("values");
            core::writeSettings(json, each.values);
            json.endObject();
        }
        json.endArray();
    }

    struct JudgedBy {
        core::FindingOrigin origin;
        std::vector<core::SettingValue> values;
    };

    Session& session_;
    core::DocumentWriter& document_;
    const core::Case& case_;
    const core::AssessOptions& options_;
    const std::uint64_t limit_;
    const Session::Wording say_ = session_.wording(core::readable);
    std::uint64_t listed_ = 0;
    bool awaitsSteps_ = false; // the stream of findings has paused
    core::ReplicaCollector replicas_{case_, session_.context()};
    std::vector<JudgedBy> settings_;
    core::CaseSize size_;
    CheckSoFar soFar_{session_, case_, options_, size_};
};

} // namespace

void runCheck(Session& session)
{
    const auto start = std::chrono::steady_clock::now();
    const std::optional<core::StartOptions> given = startOptionsOf(session);
    std::optional<core::AssessOptions> options = given ? assessOptionsOf(session) : std::nullopt;
    if (!options) {
        return;
    }
    session.document().beginRows("findings");
    core::SortedPaths sorted = sortPaths(session, session.arguments().paths);
    const std::string first = sorted.inputs.empty() ? "" : sorted.inputs.front().paths.front();
    if (!addPeerCopies(session, sorted)) {
        return;
    }
    const core::Case subject = core::openCaseWithCorrectedCopies(std::move(sorted), *given,
                                                                 backupRootOf(session.arguments()), session.context());
    if (!first.empty() && subject.peerCopies().empty() && holdsNothing(subject)) {
        session.fail(core::makeError(core::Errc::Io, TR("%1 holds no partition"), {core::arg::path(first)}));
    }

    if (!hasOnlyCopiesOfOwnCluster(session, subject)) {
        return;
    }

    // A merge can allow a start only if the result of each stopped broker has settled its own startup.
    const bool isResultOfGlance = session.format() == core::OutputFormat::Jsonl && options->depth == core::Depth::Glance;
    if (isResultOfGlance && options->partitions.empty() && options->only.empty() &&
        std::ranges::none_of(subject.brokers(), &core::Broker::wasRunning)) {
        options = core::settlingStartup(std::move(*options), subject, session.context());
        options->loadsUnharmed = [isUnharmed = options->loadsUnharmed, &session](std::size_t logDir,
                                                                                 const std::string& dir) {
            return isUnharmed(logDir, dir) && std::ranges::count(session.arguments().alsoRead, dir) == 0;
        };
    }

    if (hasNamedPartitions(session, subject, options->partitions)) {
        CheckRun(session, subject, *options).run(start);
    }
}

} // namespace app
