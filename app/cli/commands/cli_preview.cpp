#include <algorithm>
#include <iterator>
#include <span>

#include "app/cli/commands/cli_commands.h"
#include "app/cli/frame/cli_settings.h"
#include "app/cli/frame/cli_start_options.h"
#include "app/cli/frame/cli_targets.h"
#include "core/base/escape.h"
#include "core/health/catalogue/finding.h"
#include "core/health/frame/check_context.h"
#include "core/health/node_outlook.h"
#include "core/input/frozen_dir.h"
#include "core/input/log_dir_set.h"
#include "core/report/tables/start_rows.h"
#include "core/start/start_node.h"
#include "core/start/what_if.h"

namespace app {

namespace {

bool becomesStray(const core::PartitionStart& partition)
{
    return std::ranges::count(partition.actions, core::StartOp::MarkStray, &core::StartAction::op) > 0;
}

bool losesRecords(const core::PartitionStart& partition)
{
    return std::ranges::any_of(partition.lost, [](const core::LostRange& lost) { return lost.to > lost.from; });
}

/// How bad the start is, in the words of findings.
std::optional<core::Severity> severityOf(const core::StartPrediction& prediction)
{
    switch (prediction.outcome) {
    case core::StartPrediction::Outcome::StartAborted:
        return core::Severity::Fatal;
    case core::StartPrediction::Outcome::DirOffline:
        return core::Severity::Offline;
    case core::StartPrediction::Outcome::Started:
        break;
    }
    if (std::ranges::any_of(prediction.partitions, becomesStray)) {
        return core::Severity::Offline;
    }
    return std::ranges::any_of(prediction.partitions, losesRecords) ? std::optional(core::Severity::Loss)
                                                                    : std::nullopt;
}

core::StartupResult startupResultOf(const core::StartPrediction& prediction)
{
    if (prediction.failure || !prediction.incompatible.empty()) {
        return core::StartupResult::Fails;
    }
    return severityOf(prediction) ? core::StartupResult::LosesRecords : core::StartupResult::Starts;
}

struct LogDirPreview {
    std::string path; // within a set of log dirs
    core::StartPrediction prediction;
    std::vector<std::string> notes = {};

    void note(const core::Text& text)
    {
        if (!text.empty()) {
            notes.push_back(core::english(text));
        }
    }

    /// The details of a partition can be hundreds of lines further down.
    void notePartitions(const std::string& label, bool (*affected)(const core::PartitionStart&))
    {
        constexpr std::size_t kNamed = 5;
        std::string names;
        std::size_t count = 0;
        for (const core::PartitionStart& partition : prediction.partitions) {
            if (affected(partition) && ++count <= kNamed) {
                names += (count > 1 ? ", " : "") + core::escapeName(partition.dir);
            }
        }
        if (count > 0) {
            notes.push_back(label + names +
                            (count > kNamed ? " and " + std::to_string(count - kNamed) + " more." : "."));
        }
    }

    void noteVersions(const std::shared_ptr<const core::Directory>& logDir, core::StartOptions options,
                      const core::RunContext& context)
    {
        const auto root = core::readRoot(*logDir);
        if (!prediction.failure && options.cluster == nullptr && root &&
            core::usesKraftBy(*root.value(), prediction.release) == core::Tri::Yes) {
            notes.emplace_back("The metadata log was not read: this assumes that the KRaft metadata is intact.");
        }
        note(options.onlyDir ? prediction.incompatible : core::downgradeNote(options.cluster.get()));
        if (const auto writer = core::olderWriterOf(*logDir, options.cluster.get(), prediction.release)) {
            options.settings.release = *writer;
            options.predictsNext = false;
            if (const auto older = core::predictStart(logDir, options, context)) {
                note(core::olderWriterNote(*writer, startupResultOf(older.value()), startupResultOf(prediction)));
            }
        }
    }

    void write(core::JsonWriter& json) const
    {
        core::writeStart(json, prediction);
        json.key("notes").beginArray();
        for (const std::string& text : notes) {
            json.value(text);
        }
        json.endArray();
    }
};

class PreviewRun {
public:
    PreviewRun(Session& session, const OpenedPath& path, core::StartOptions options)
        : session_(session)
        , document_(session.document())
        , path_(path)
        , options_(std::move(options))
        , members_(core::logDirsIn(path.opened.directory))
        , brokers_(path.opened.logDirs != nullptr ? path.opened.logDirs->brokers()
                                                  : std::vector{core::BrokerDirs{.logDirs = {0}}})
        , clusters_(session)
    {
        options_.checksNode = true;
        options_.keepsFiles = false;
        if (path.opened.what == core::Opened::What::PartitionDir) {
            options_.onlyDir = path.opened.partitionDir;
        }
        if (brokers_.size() > 1) { // one server.properties stands for all of them
            options_.settings.given.erase("node.id");
            options_.settings.given.erase("broker.id");
        }
    }

    void run()
    {
        if (brokers_.size() > 1 && !session_.arguments().logDirs.empty()) {
            session_.failUsage("--log-dir adds a disk to one broker, but " + path_.shown + " holds several brokers");
            return;
        }
        for (const core::BrokerDirs& broker : brokers_) {
            if (!predictBroker(broker)) {
                return;
            }
        }
        if (previews_.empty()) {
            session_.fail({core::Errc::Io, path_.shown + " holds no partition"});
            return;
        }
        std::ranges::stable_sort(previews_, {}, [](const LogDirPreview& each) {
            return severityOf(each.prediction).value_or(core::Severity::Info);
        });
        showOutcomes();
        showPartitions();
        const std::optional<core::Severity> failOn = core::parseSeverity(session_.arguments().failOn);
        const std::optional<core::Severity> worst = severityOf(previews_.front().prediction);
        if (failOn && worst && *worst <= *failOn) {
            session_.setResult(kExitFindings);
        }
    }

private:
    /// False after a failure, which has been reported.
    bool predictBroker(const core::BrokerDirs& broker)
    {
        for (const std::size_t member : broker.logDirs) {
            if (!predictLogDir(broker, member)) {
                return false;
            }
        }
        // A fatal error on one disk stops the whole broker.
        const std::span<LogDirPreview> disks = std::span(previews_).last(broker.logDirs.size());
        const auto aborts = [](const LogDirPreview& disk) {
            return severityOf(disk.prediction) == core::Severity::Fatal;
        };
        const auto fatal = std::ranges::find_if(disks, aborts);
        for (LogDirPreview& disk : disks) {
            if (fatal != disks.end() && !aborts(disk)) {
                disk.prediction.outcome = fatal->prediction.outcome;
                disk.prediction.failure = fatal->prediction.failure;
                disk.notes = {"The cause is in " + core::escapeName(fatal->path) +
                              ". The actions here apply if this log dir is loaded first."};
            }
        }
        return true;
    }

    std::optional<core::StartOptions> optionsOf(const core::BrokerDirs& broker, std::size_t member)
    {
        OpenedPath own = path_;
        own.opened.directory = members_[member].directory;
        core::StartOptions options = options_;
        if (!addLogDirs(session_, own, options)) {
            return std::nullopt;
        }
        std::vector<std::size_t> others = broker.logDirs;
        std::erase(others, member);
        for (const std::size_t i : others) {
            if (members_[i].directory->hasRootFiles()) {
                options.otherLogDirs.push_back(members_[i].directory);
            }
        }
        if (broker.kraft) {
            std::ranges::copy(core::peerLogDirs(brokers_, broker), std::back_inserter(others));
        }
        for (const std::size_t i : others) {
            options.cluster = options.cluster != nullptr ? options.cluster : clusters_.of(members_[i].directory);
        }
        return options;
    }

    bool predictLogDir(const core::BrokerDirs& broker, std::size_t member)
    {
        std::optional<core::StartOptions> options = optionsOf(broker, member);
        if (!options) {
            return false;
        }
        const core::RunContext context = session_.context();
        core::Result<std::shared_ptr<const core::Directory>> logDir = core::frozenIfRunning(members_[member].directory);
        if (!session_.arguments().whatIf.empty()) {
            logDir = core::withoutIndexFiles(logDir.value(), options->onlyDir);
        }
        core::Result<core::StartPrediction> prediction =
            logDir ? core::predictStart(logDir.value(), *options, context) : logDir.error();
        if (!prediction) {
            session_.fail(prediction.error());
            return false;
        }
        LogDirPreview preview{members_[member].path, std::move(prediction).value()};
        preview.notePartitions("Startup discards records of ", losesRecords);
        preview.notePartitions("Stray partitions, which the broker no longer serves: ", becomesStray);
        preview.noteVersions(logDir.value(), *options, context);
        for (const std::size_t i : core::peerLogDirs(brokers_, broker)) { // a coordinator can be on any broker
            options->otherLogDirs.push_back(members_[i].directory);
        }
        for (const core::Text& note :
             core::predictFirstMinutes(logDir.value(), preview.prediction, *options, context)) {
            preview.note(note);
        }
        previews_.push_back(std::move(preview));
        return true;
    }

    void showLines(const std::vector<core::StartLine>& lines)
    {
        for (const core::StartLine& line : lines) {
            document_.line(line.text, line.tone);
        }
    }

    void writeOutcomes(core::JsonWriter& json) const
    {
        previews_.front().write(json);
        if (previews_.size() == 1) {
            return;
        }
        json.key("logDirs").beginArray();
        for (const LogDirPreview& preview : previews_) {
            json.beginObject();
            json.member("path", core::escapeName(preview.path));
            preview.write(json);
            json.endObject();
        }
        json.endArray();
    }

    void showOutcomes()
    {
        if (const std::string& whatIf = session_.arguments().whatIf; !whatIf.empty()) {
            document_.member("whatIf", [&](core::JsonWriter& json) { json.value(whatIf); });
            document_.line("Assuming that all .index and .timeindex files are deleted first. `seglens rebuild` "
                           "replaces them without truncating any log.");
        }
        document_.members([&](core::JsonWriter& json) { writeOutcomes(json); });
        for (const LogDirPreview& preview : previews_) {
            std::vector<core::StartLine> lines = core::startLines(preview.prediction);
            if (previews_.size() > 1) {
                lines.front().text.insert(0,
                                          (preview.path.empty() ? path_.shown : core::escapeName(preview.path)) + ": ");
            }
            showLines(lines);
            for (const std::string& note : preview.notes) {
                document_.line(note);
            }
        }
    }

    void showPartitions()
    {
        const bool several =
            std::ranges::count_if(members_, [](const auto& each) { return !each.partitions.empty(); }) > 1;
        document_.beginRows("partitions");
        for (LogDirPreview& preview : previews_) {
            for (core::PartitionStart& partition : preview.prediction.partitions) {
                partition.dir = core::joinPath(several ? preview.path : "", partition.dir);
                document_.object(
                    [&](core::JsonWriter& json) { core::writePartitionStart(json, preview.prediction, partition); });
                if (document_.isText()) {
                    showLines(core::partitionStartLines(preview.prediction, partition));
                }
            }
        }
        document_.endRows();
    }

    Session& session_;
    core::DocumentWriter& document_;
    const OpenedPath& path_;
    core::StartOptions options_;
    std::vector<core::LogDirSet::Member> members_;
    std::vector<core::BrokerDirs> brokers_;
    ClusterStates clusters_;
    std::vector<LogDirPreview> previews_;
};

} // namespace

void runPreview(Session& session)
{
    std::optional<core::StartOptions> options = startOptionsOf(session);
    if (!options) {
        return;
    }
    std::optional<OpenedPath> path = openTarget(session, session.arguments().paths.front());
    if (!path) {
        return;
    }
    if (path->opened.what == core::Opened::What::File) {
        session.fail({core::Errc::Unsupported,
                      path->shown + " is a file; preview expects a partition directory or a log directory"});
        return;
    }
    if (path->opened.logDirs != nullptr && path->opened.logDirs->unsearched()) {
        session.fail(*path->opened.logDirs->unsearched());
    }
    PreviewRun(session, *path, std::move(*options)).run();
}

} // namespace app
