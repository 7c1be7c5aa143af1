#include <algorithm>
#include <iterator>
#include <span>

#include "app/cli/commands/cli_commands.h"
#include "app/cli/frame/cli_answers.h"
#include "app/cli/frame/cli_settings.h"
#include "app/cli/frame/cli_start_options.h"
#include "core/base/escape.h"
#include "core/health/catalogue/finding.h"
#include "core/health/first_minutes.h"
#include "core/health/frame/check_context.h"
#include "core/input/frozen_dir.h"
#include "core/input/log_dir_set.h"
#include "core/offsets/partial_copy.h"
#include "core/report/sheets/info_sheet.h"
#include "core/report/sheets/startup_sheet.h"
#include "core/report/tables/setting_rows.h"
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

bool isEmpty(const core::PartitionStart& partition)
{
    return partition.result && partition.result->segments.size() == 1 && partition.result->segments.front().bytes == 0;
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

struct LogDirPreview {
    std::string path; // within a set of log dirs
    core::StartPrediction prediction;
    std::vector<core::Text> notes = {};
    core::Text doubt = {}; // why the node may fail although its logs load
    bool partial = false;

    void note(const core::Text& text)
    {
        if (!text.empty()) {
            notes.push_back(text);
        }
    }

    /// The details of a partition can be hundreds of lines further down.
    void notePartitions(const char* pattern, bool (*affected)(const core::PartitionStart&))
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
            const core::Text list =
                core::sentence(count > kNamed ? CORE_TEXT("core", "%1 and %2 more") : "%1",
                               {core::arg::name(names), core::cell::count(count - std::min(count, kNamed))});
            notes.push_back(core::sentence(pattern, {core::arg::text(list)}));
        }
    }

    /// Without its segments, a partition would be predicted as empty.
    void leaveOut(const std::function<bool(const core::PartitionStart&)>& isPartial)
    {
        if (const std::size_t count = std::erase_if(prediction.partitions, isPartial); count > 0) {
            partial = true;
            notes.push_back({{CORE_TEXT_N("core", "%n partitions are left out, because segments were not sent."),
                              "%n partition is left out, because segments were not sent."},
                             {},
                             static_cast<std::int64_t>(count)});
        }
    }

    void noteVersions(const std::shared_ptr<const core::Directory>& logDir, const core::StartOptions& options)
    {
        const auto root = core::readRoot(*logDir);
        if (!prediction.failure && options.cluster == nullptr && root &&
            core::usesKraftBy(*root.value(), prediction.release) == core::Tri::Yes) {
            notes.push_back(core::sentence(
                CORE_TEXT("core", "The metadata log was not read: this assumes that the KRaft metadata is intact.")));
        }
        note(options.onlyDir ? core::Text{} : core::downgradeNote(options.cluster.get()));
        doubt = prediction.failure ? core::Text{} : core::unknownInMetadata(options.cluster.get());
        note(doubt);
    }

    void write(core::JsonWriter& json) const
    {
        core::writeStart(json, prediction);
        if (!doubt.empty() || partial) {
            json.key("uncertain").value(true);
        }
        json.key("notes").beginArray();
        for (const core::Text& text : notes) {
            json.value(core::english(text));
        }
        json.endArray();
    }
};

class PreviewRun {
public:
    PreviewRun(Session& session, const OpenedPath& path, core::Case subject)
        : session_(session)
        , document_(session.document())
        , path_(path)
        , case_(std::move(subject))
    {
    }

    void run()
    {
        if (case_.brokers().size() > 1 && !session_.arguments().logDirs.empty()) {
            session_.failUsage(CORE_TEXT("core", "--log-dir adds a disk to one broker, but %1 holds several brokers"),
                               {core::arg::name(path_.shown)});
            return;
        }
        for (const core::Broker& broker : case_.brokers()) {
            if (!predictBroker(broker)) {
                return;
            }
        }
        if (previews_.empty()) {
            session_.fail(core::makeError(core::Errc::Io, CORE_TEXT("core", "%1 holds no partition"),
                                          {core::arg::name(path_.shown)}));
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
    bool predictBroker(const core::Broker& broker)
    {
        const std::size_t before = previews_.size();
        for (const std::size_t index : broker.logDirs) {
            if (!case_.logDirs()[index].views.empty() && !predictLogDir(index)) {
                return false;
            }
        }
        // A fatal error on one disk stops the whole broker.
        const std::span<LogDirPreview> disks = std::span(previews_).subspan(before);
        const auto aborts = [](const LogDirPreview& disk) {
            return severityOf(disk.prediction) == core::Severity::Fatal;
        };
        const auto fatal = std::ranges::find_if(disks, aborts);
        for (LogDirPreview& disk : disks) {
            if (fatal != disks.end() && !aborts(disk)) {
                disk.prediction.outcome = fatal->prediction.outcome;
                disk.prediction.failure = fatal->prediction.failure;
                disk.notes = {core::sentence(
                    CORE_TEXT("core", "The cause is in %1. The actions here apply if this log dir is loaded first."),
                    {core::arg::path(fatal->path)})};
            }
        }
        return true;
    }

    bool predictLogDir(std::size_t index)
    {
        core::StartOptions options = case_.startOptions(index);
        options.checksNode = options.checksFormats = true;
        options.keepsFiles = false;
        if (isOfOnePartition()) {
            options.onlyDir = path_.opened.partitionDir;
        }
        const core::RunContext context = session_.context();
        core::Result<std::shared_ptr<const core::Directory>> logDir =
            core::frozenIfRunning(case_.logDirs()[index].directory);
        if (!session_.arguments().whatIf.empty()) {
            logDir = core::withoutIndexFiles(logDir.value(), options.onlyDir);
        }
        core::Result<core::StartPrediction> prediction =
            logDir ? core::predictStart(logDir.value(), options, context) : logDir.error();
        if (!prediction) {
            session_.fail(prediction.error());
            return false;
        }
        LogDirPreview preview{case_.logDirs()[index].path, std::move(prediction).value()};
        preview.leaveOut([&](const core::PartitionStart& each) { return core::lacksSegments(case_, index, each.dir); });
        preview.notePartitions(CORE_TEXT("core", "Startup discards records of %1."), losesRecords);
        preview.notePartitions(CORE_TEXT("core", "Stray partitions, which the broker no longer serves: %1."),
                               becomesStray);
        preview.noteVersions(logDir.value(), options);
        for (const core::Text& note :
             core::predictFirstMinutes(case_, index, logDir.value(), preview.prediction, context)) {
            preview.note(note);
        }
        previews_.push_back(std::move(preview));
        return true;
    }

    bool isOfOnePartition() const { return path_.opened.what == core::Opened::What::PartitionDir; }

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
            session_.print(CORE_TEXT("core", "Assuming that all .index and .timeindex files are deleted first. "
                                             "`seglens rebuild` replaces them without truncating any log."));
        }
        document_.members([&](core::JsonWriter& json) { writeOutcomes(json); });
        for (const LogDirPreview& preview : previews_) {
            core::Sheet sheet = core::startupAnswer(preview.prediction);
            if (preview.partial && !preview.prediction.failure) {
                sheet.answer.front() = core::sentence(CORE_TEXT("core", "It is unknown whether the broker starts."));
            } else if (!preview.doubt.empty()) {
                sheet.answer.front() = core::sentence(
                    CORE_TEXT("core", "It is unknown whether the broker starts. Kafka %1 can load the logs."),
                    {core::arg::name(core::releaseText(preview.prediction.release))});
            }
            if (previews_.size() > 1) {
                const std::string name = preview.path.empty() ? path_.shown : core::escapeName(preview.path);
                sheet.answer.front() = core::sentence(CORE_TEXT("core", "%1: %2"),
                                                      {core::arg::name(name), core::arg::text(sheet.answer.front())});
            }
            sheet.explanation.insert(sheet.explanation.end(), preview.notes.begin(), preview.notes.end());
            if (&preview != &previews_.front()) {
                document_.line();
            }
            session_.print(sheet);
        }
    }

    void showPartitions()
    {
        const bool several = std::ranges::count_if(core::logDirsIn(path_.opened.directory),
                                                   [](const auto& each) { return !each.partitions.empty(); }) > 1;
        document_.beginRows("partitions");
        for (LogDirPreview& preview : previews_) {
            for (core::PartitionStart& partition : preview.prediction.partitions) {
                partition.dir = core::joinPath(several ? preview.path : "", partition.dir);
                document_.object(
                    [&](core::JsonWriter& json) { core::writePartitionStart(json, preview.prediction, partition); });
            }
        }
        document_.endRows();
        if (document_.isText()) {
            printPartitions();
        }
    }

    /// Routine recovery is shown only if there is nothing else: for a single partition.
    void printPartitions()
    {
        std::vector<const core::PartitionStart*> routine;
        std::uint64_t empty = 0;
        bool eventful = false;
        for (const LogDirPreview& preview : previews_) {
            for (const core::PartitionStart& partition : preview.prediction.partitions) {
                const core::PartitionStart* const next = core::nextOf(preview.prediction, partition);
                if (isOfOnePartition() || core::isEventful(partition) || (next != nullptr && core::isEventful(*next))) {
                    eventful = true;
                    printPartition(partition, core::escapeName(partition.dir), core::toldSettings(partition.settings));
                    if (next != nullptr) {
                        printPartition(*next,
                                       session_.say(CORE_TEXT("core", "%1 at the following startup"),
                                                    {core::arg::path(partition.dir)}),
                                       {});
                    }
                } else if (isEmpty(partition)) {
                    ++empty;
                } else {
                    routine.push_back(&partition);
                }
            }
        }
        if (routine.size() == 1 && !eventful) {
            printPartition(*routine.front(), core::escapeName(routine.front()->dir),
                           core::toldSettings(routine.front()->settings));
        } else if (!routine.empty()) {
            document_.line();
            session_.print(core::routineStartupAnswer(routine));
        }
        noteEmptyPartitions(session_, empty);
    }

    void printPartition(const core::PartitionStart& partition, std::string subject,
                        const std::vector<core::SettingValue>& settings)
    {
        core::Sheet sheet = core::startupAnswer(partition);
        sheet.subject = std::move(subject);
        for (const core::SettingValue& each : settings) {
            sheet.facts.push_back(core::cell::fact(
                each.name, core::withSource(core::cell::asText(core::arg::path(each.value)), each.source)));
        }
        document_.line();
        session_.print(sheet);
    }

    Session& session_;
    core::DocumentWriter& document_;
    const OpenedPath& path_;
    core::Case case_;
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
        session.fail(
            core::makeError(core::Errc::Unsupported,
                            CORE_TEXT("core", "%1 is a file; preview expects a partition directory or a log directory"),
                            {core::arg::name(path->shown)}));
        return;
    }
    if (path->opened.logDirs != nullptr) {
        std::ranges::for_each(path->opened.logDirs->unsearched(), [&](const core::Error& why) { session.fail(why); });
    }
    if (addLogDirs(session, *options)) {
        PreviewRun(session, *path, openCase(session, {.inputs = {{path->opened}}}, std::move(*options))).run();
    }
}

} // namespace app
