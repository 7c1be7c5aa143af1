// Prints the predicted startup: one line for each broker, and then what fails or discards records.
// --verbose prints each log dir with all its notes, and the actions on each partition. JSON always has everything.

#include <algorithm>
#include <iterator>
#include <set>
#include <span>

#include "app/cli/commands/cli_commands.h"
#include "app/cli/session/cli_answers.h"
#include "app/cli/session/cli_settings.h"
#include "app/cli/session/cli_start_options.h"
#include "app/cli/session/cli_targets.h"
#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/base/paragraph.h"
#include "core/case/log_dir_use.h"
#include "core/diagnosis/adoption/old_replicas.h"
#include "core/diagnosis/answer_types/loss_words.h"
#include "core/diagnosis/brokers/held_segments.h"
#include "core/diagnosis/catalogue/finding.h"
#include "core/diagnosis/check_case/assess.h"
#include "core/diagnosis/check_case/preview_assessment.h"
#include "core/diagnosis/check_case/preview_startup.h"
#include "core/diagnosis/headlines/source_question.h"
#include "core/diagnosis/offsets/affected_json.h"
#include "core/diagnosis/permission/permission_words.h"
#include "core/report/analyses/info_sheet.h"
#include "core/report/analyses/startup_sheet.h"
#include "core/report/command_output/finding_rows.h"
#include "core/report/command_output/permission_json.h"
#include "core/report/command_output/setting_rows.h"
#include "core/report/command_output/start_rows.h"
#include "core/storage/input/log_dir_set.h"

namespace app {

namespace {

using core::LogDirPreview;

bool isEmpty(const core::PartitionStart& partition)
{
    return partition.result && partition.result->segments.size() == 1 && partition.result->segments.front().bytes == 0;
}

/// Every startup after a clean shutdown does this, so it is not worth a table.
bool onlyDeletesCleanShutdownFile(const core::StartPrediction& prediction)
{
    return std::ranges::all_of(prediction.rootActions, [](const core::StartAction& action) {
        return action.op == core::StartOp::Unlink && action.file == core::kCleanShutdownFile;
    });
}

/// Whether the next attempt fails on this partition for the same reason, and changes nothing.
bool failsAgainAlike(const core::PartitionStart& first, const core::PartitionStart& next)
{
    return first.failure && next.failure && first.failure->reason == next.failure->reason && next.actions.empty() &&
           next.lost.empty();
}

void writePreview(core::JsonWriter& json, const LogDirPreview& preview)
{
    core::writeStart(json, preview.prediction);
    if (!preview.doubt.empty() || !preview.question.empty() || preview.partial) {
        json.key("uncertain").value(true);
    }
    json.key("notes").beginArray();
    if (!preview.question.empty()) {
        json.value(core::english(preview.question));
    }
    for (const core::Text& text : preview.notes) {
        json.value(core::english(text));
    }
    json.endArray();
}

/// One line of the answer: the outcome of a log dir, which can stand for other disks of its broker.
struct Outcome {
    const LogDirPreview* preview = nullptr;
    core::Text name = {}; // empty if there is nothing to tell it from
    std::vector<core::Text> notes = {};

    void addNotesOf(const LogDirPreview& disk)
    {
        for (const core::Text& note : disk.notes) {
            if (std::ranges::count(disk.routineNotes, note) == 0 && std::ranges::count(notes, note) == 0) {
                notes.push_back(note);
            }
        }
    }
};

/// What a startup does to a partition that it fails on or cuts, with the reason. Empty for any other.
std::vector<core::Text> harmTo(const core::PartitionStart& partition, const core::StartPrediction& ofLogDir)
{
    const bool isToldAbove =
        partition.failure && ofLogDir.failure && partition.failure->reason == ofLogDir.failure->reason;
    if (isToldAbove && partition.lost.empty()) {
        return {core::sentence(TR("The startup fails on this partition."))};
    }

    // Each of thousands of segments can be truncated.
    constexpr std::ptrdiff_t kMostSentences = 5;
    std::vector<core::Text> sentences = core::startupAnswer(partition).answer;
    if (const std::ptrdiff_t omitted = std::ssize(sentences) - kMostSentences; omitted > 0) {
        sentences.resize(kMostSentences);
        sentences.push_back(core::sentence(TR("Add --verbose to see %1 more."), {core::arg::count(omitted)}));
    }

    const auto cut = std::ranges::find_if(partition.actions, [](const core::StartAction& action) {
        return action.op == core::StartOp::Truncate || action.op == core::StartOp::RenameToDeleted;
    });
    if (!partition.lost.empty() && cut != partition.actions.end() && !cut->reason.empty()) {
        sentences.push_back(cut->reason);
    }
    return sentences;
}

/// Where the permission speaks of the start, no other sentence does.
const char* adviceToCheck(const core::StartPermission& permission)
{
    return permission.brokers.empty() ? TR("Run seglens check before you start a broker. It lists the steps to take.")
                                      : TR("Run seglens check for the steps that fix this.");
}

/// Its title, or nothing.
core::Text worstProblemIn(const core::Assessment& assessment)
{
    const auto worst =
        std::ranges::find_if(assessment.incidents, [](const core::CaseIncident& each) { return each.isProblem(); });
    return worst != assessment.incidents.end() ? worst->title : core::Text{};
}

/// The title of a failure in a server log that has stopped a broker, or nothing.
core::Text loggedFailureIn(const core::Assessment& assessment)
{
    for (const core::CaseIncident& incident : assessment.incidents) {
        const core::Finding& cause = assessment.findings[incident.first.cause];
        if (cause.has(core::Trait::Logged) && cause.severity == core::Severity::Fatal) {
            return incident.title;
        }
    }
    return {};
}

void countAsLossForExitCode(Session& session)
{
    const std::optional<core::Severity> failOn = core::parseSeverity(session.arguments().failOn);
    if (failOn && core::isAtLeast(core::Severity::Loss, *failOn)) {
        session.setResult(kExitFindings);
    }
}

/// Ends the answer with the permission to start. An unsafe start counts as a loss for --fail-on.
void concludeWithPermission(Session& session, const core::StartPermission& permission)
{
    if (permission.brokers.empty()) {
        return;
    }

    core::Sheet sheet{.answer = core::permissionSentences(permission)};
    const bool isUnsafe = permission.state() == core::StartState::Unsafe;
    sheet.tone = isUnsafe ? core::SheetTone::Loss : core::SheetTone::Info;
    session.print(sheet);

    if (isUnsafe) {
        countAsLossForExitCode(session);
    }
}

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
            session_.failUsage(TR("--log-dir adds a disk to one broker, but %1 holds several brokers"),
                               {core::arg::name(path_.shown)});
            return;
        }
        core::PreviewRequest request{.withoutIndexes = !session_.arguments().whatIf.empty(),
                                     .today = core::TimestampMs{session_.streams().todayMs}};
        if (isOfOnePartition()) {
            request.onlyDir = path_.opened.partitionDir;
        }
        core::Result<core::StartupPreview> predicted = core::previewStartup(case_, request, session_.context());
        if (!predicted) {
            session_.fail(predicted.error());
            return;
        }
        previews_ = std::move(predicted.value().logDirs);
        predicted_ = std::move(predicted.value().replicas);

        if (previews_.empty()) {
            session_.fail(core::makeError(core::Errc::Io, TR("%1 holds no partition"), {core::arg::name(path_.shown)}));
            return;
        }
        for (const std::string& name : session_.arguments().alsoRead) {
            expectRepaired(partitionNameIn(name));
        }
        assessment_ = core::assessForPreview(case_, predicted_, session_.context());
        if (session_.context().stopRequested()) {
            session_.fail(core::Error{core::Errc::Cancelled, "preview stopped"});
            return;
        }
        replicasInLoss_ = core::replicasInLoss(assessment_);

        warnOfHeldSegments();
        showOutcomes();
        showPartitions();
        if (assessment_.startPermission.state() == core::StartState::Unsafe) {
            document_.line();
        }
        if (!isAllClear()) {
            concludeWithPermission(session_, assessment_.startPermission);
        }
        const std::optional<core::Severity> failOn = core::parseSeverity(session_.arguments().failOn);
        const std::optional<core::Severity> worst = previews_.front().severity();
        if (failOn && worst && *worst <= *failOn) {
            session_.setResult(kExitFindings);
        }
    }

private:
    /// An absent partition is no error, because a repair can have set its directory aside.
    void expectRepaired(const std::string& dir)
    {
        const auto hasIt = [&dir](const core::CaseLogDir& each) { return core::logDirContains(*each.directory, dir); };
        if (std::ranges::none_of(case_.logDirs(), hasIt)) {
            session_.noteOnce(core::makeError(core::Errc::Io, TR("--repaired: these paths have no partition %1"),
                                              {core::arg::path(dir)}));
        }
        predicted_.repaired.insert(dir);
    }

    bool isCluster() const { return std::ranges::count_if(case_.brokers(), &core::Broker::inView) > 1; }
    bool hasReadLogs() const { return assessment_.coverage.depth != core::Depth::Glance; }
    bool isOfOnePartition() const { return path_.opened.what == core::Opened::What::PartitionDir; }

    void writeOutcomes(core::JsonWriter& json) const
    {
        writePreview(json, previews_.front());
        core::writeStartPermission(json.key("startPermission"), assessment_.startPermission);
        json.key("loss").beginObject();
        core::writeLoss(json, assessment_.verdict.affected());
        json.member("logsRead", hasReadLogs());
        if (!assessment_.verdict.affected().partitions.empty()) {
            json.key("affected").raw(core::affectedToJson(assessment_.verdict.affected()));
        }
        json.endObject();
        if (previews_.size() == 1) {
            return;
        }
        json.key("logDirs").beginArray();
        for (const LogDirPreview& preview : previews_) {
            json.beginObject();
            json.member("path", core::escapeName(preview.path));
            writePreview(json, preview);
            json.endObject();
        }
        json.endArray();
    }

    /// Whoever previews a running broker is about to restart it, and here the stop itself loses records.
    void warnOfHeldSegments()
    {
        if (core::checkHeldSegments(case_).findings.empty()) {
            return;
        }
        const core::Text warning =
            core::sentence(TR("Do not stop the broker. It has deleted segments open, which this preview counts as "
                              "lost. Run seglens check for the steps that rescue them."));
        session_.print(core::Sheet{.answer = {warning}, .tone = core::SheetTone::Loss});
        document_.line();
        previews_.front().noteRoutine(warning); // for JSON
        countAsLossForExitCode(session_);
    }

    void showOutcomes()
    {
        if (const std::string& whatIf = session_.arguments().whatIf; !whatIf.empty()) {
            document_.member("whatIf", [&](core::JsonWriter& json) { json.value(whatIf); });
            session_.print(TR("This preview assumes that all .index and .timeindex files are deleted "
                              "first. The command seglens rebuild replaces them without truncating any log."));
        }
        document_.members([&](core::JsonWriter& json) { writeOutcomes(json); });

        // The worst outcome leads. That is the loss of a cluster, unless one of its brokers fails.
        const core::Sheet loss = lossSheet();
        const std::vector<Outcome> outcomes = isVerbose() ? outcomesOfLogDirs() : outcomesOfBrokers();
        const bool lossLeads = outcomes.size() > 1 && !previews_.front().prediction.failure && !loss.answer.empty();
        if (const LogDirPreview* const unused = previewOfUnusedLogDir()) {
            session_.print(unusedLogDirSheet(*unused));
            if (outcomes.size() == 1 && !unused->prediction.failure && loss.answer.empty()) {
                return; // no startup is ahead for these files
            }
            document_.line();
        }
        if (showsLoggedFailure()) {
            session_.print(loggedFailureSheet());
            document_.line();
        }
        // A broker that can erase the others usually loads well, and its line would read as an all-clear.
        const bool isUnsafe = assessment_.startPermission.state() == core::StartState::Unsafe;
        if (isUnsafe && outcomes.size() > 1 && loss.answer.empty() && !previews_.front().prediction.failure) {
            session_.print(core::Sheet{.answer = {core::permissionSentences(assessment_.startPermission).front()},
                                       .tone = core::SheetTone::Loss});
            document_.line();
        }
        if (lossLeads) {
            session_.print(loss);
        }
        const std::vector<core::Text> shared = sharedNotes(outcomes);
        printOutcomes(outcomes, loss, lossLeads, shared);

        // Otherwise a startup that completes would read as an all-clear.
        const bool hasWarned = showsLoggedFailure() || previewOfUnusedLogDir() != nullptr || !loss.answer.empty() ||
                               previews_.front().prediction.failure;
        const bool showsOtherProblem =
            !hasWarned && !worstProblemIn(assessment_).empty() && session_.arguments().whatIf.empty();
        if (showsOtherProblem) {
            document_.line();
            session_.print(otherProblemSheet());
        }
        if (!shared.empty()) {
            document_.line();
            session_.print(core::Sheet{.explanation = shared});
        }
        hasAdvisedCheck_ = showsOtherProblem || showsLoggedFailure() || endangersRecords();
    }

    const LogDirPreview* previewOfUnusedLogDir() const
    {
        const auto isUnused = [this](const LogDirPreview& each) { return case_.logDirs()[each.index].isUnused(); };
        const auto found = std::ranges::find_if(previews_, isUnused);
        return found == previews_.end() ? nullptr : &*found;
    }

    core::Sheet unusedLogDirSheet(const LogDirPreview& preview) const
    {
        const std::string path = case_.logDirs()[preview.index].directory->displayPath("");
        return {.answer = {core::sentence(TR("log.dirs does not point at %1."), {core::arg::path(path)})},
                .explanation = {core::sentence(
                    TR("This preview holds only once it does. Run seglens check for the steps."))},
                .tone = core::SheetTone::Loss};
    }

    bool showsLoggedFailure() const { return !loggedFailureIn(assessment_).empty() && !previews_.front().prediction.failure; }

    bool endangersRecords() const
    {
        return core::sumOfFigure(assessment_.verdict.affected(), core::LossFigure::Discarded).count() > 0 ||
               core::sumOfFigure(assessment_.verdict.affected(), core::LossFigure::Missing).count() > 0;
    }

    /// Then each broker's line has its permission, and the answer needs no closing line.
    bool isAllClear() const
    {
        return !isVerbose() && assessment_.startPermission.state() == core::StartState::Safe && worstProblemIn(assessment_).empty();
    }

    /// Empty for a running broker. An assumption that the first broker's line has named is not repeated.
    core::Text permissionOf(const LogDirPreview& preview) const
    {
        const auto of = [this](const LogDirPreview& disk) {
            return assessment_.startPermission.of(case_.logDirs()[disk.index].broker);
        };
        const core::BrokerPermission* const first = of(previews_.front());
        const core::BrokerPermission* const own = of(preview);
        if (own == nullptr) {
            return {};
        }

        core::StartPermission alone{.brokers = {*own}};
        if (first != nullptr && first != own && first->peers.reason == own->peers.reason) {
            alone.brokers.front().peers.reason = {};
        }
        return core::permissionSentences(alone).front();
    }

    bool isVerbose() const { return session_.arguments().verbose; }

    core::Text nameOf(const LogDirPreview& preview) const
    {
        if (previews_.size() == 1) {
            return {};
        }
        return core::cell::asText(core::arg::name(preview.path.empty() ? path_.shown : core::escapeName(preview.path)));
    }

    std::vector<Outcome> outcomesOfLogDirs() const
    {
        std::vector<Outcome> outcomes;
        outcomes.reserve(previews_.size());
        for (const LogDirPreview& preview : previews_) {
            outcomes.push_back({.preview = &preview, .name = nameOf(preview), .notes = preview.notes});
        }
        return outcomes;
    }

    /// A disk that fails has a line of its own. Otherwise the worst or least certain disk stands for its broker.
    std::vector<Outcome> outcomesOfBrokers() const
    {
        std::vector<Outcome> outcomes;
        for (const LogDirPreview& disk : previews_) {
            if (disk.failsByOtherDisk) {
                continue;
            }
            const core::Broker& broker = case_.brokerOf(disk.index);
            const auto sibling = std::ranges::find_if(
                outcomes, [&](const Outcome& each) { return &case_.brokerOf(each.preview->index) == &broker; });
            if (sibling == outcomes.end() || disk.prediction.failure) {
                outcomes.push_back({.preview = &disk, .name = nameOf(disk)});
                outcomes.back().addNotesOf(disk);
                continue;
            }

            sibling->addNotesOf(disk);
            if (sibling->preview->prediction.failure) {
                continue;
            }
            if (disk.partial || (!disk.prediction.clean && !sibling->preview->partial)) {
                sibling->preview = &disk;
            }
            if (!isCluster()) {
                sibling->name = {};
            } else if (broker.nodeId) {
                sibling->name = core::sentence(TR("Broker %1"), {core::arg::number(*broker.nodeId)});
            }
        }
        return outcomes;
    }

    /// The line of an outcome, with the notes that are not `shared`.
    core::Sheet outcomeSheet(const Outcome& shown, const std::vector<core::Text>& shared) const
    {
        const LogDirPreview& preview = *shown.preview;
        core::Sheet sheet = core::startupAnswer(preview.prediction);
        core::Text& outcome = sheet.answer.front();
        if (!preview.question.empty()) {
            return {.answer = {core::sentence(TR("%1 If so, %2"), {preview.question, core::arg::afterComma(outcome)})},
                    .tone = core::SheetTone::Info};
        }
        if (preview.partial && !preview.prediction.failure) {
            outcome = core::sentence(TR("It is not known whether the broker can start."));
        } else if (!preview.doubt.empty()) {
            outcome = core::sentence(TR("It is not known whether the broker can start. Kafka %1 can load the logs."),
                                     {core::arg::name(core::releaseText(preview.prediction.release))});
        } else if (isOfOnePartition() && !preview.prediction.failure) {
            outcome = core::loadableSentence(preview.prediction);
        }
        if (isAllClear()) {
            outcome = core::followedBy(outcome, permissionOf(preview));
        }
        if (!shown.name.empty()) {
            outcome = core::sentence(TR("%1: %2"), {shown.name, outcome});
        }

        if (!isVerbose() || onlyDeletesCleanShutdownFile(preview.prediction)) {
            sheet.tables.clear();
        }
        std::ranges::copy_if(shown.notes, std::back_inserter(sheet.explanation),
                             [&](const core::Text& note) { return std::ranges::count(shared, note) == 0; });
        return sheet;
    }

    /// Unless the loss has been printed (`lossLeads`), it follows the first outcome.
    void printOutcomes(const std::vector<Outcome>& outcomes, const core::Sheet& loss, bool lossLeads,
                       const std::vector<core::Text>& shared)
    {
        bool followsSingleLine = false;
        for (const Outcome& outcome : outcomes) {
            core::Sheet sheet = outcomeSheet(outcome, shared);
            const bool isFirstText = &outcome == &outcomes.front() && !lossLeads;
            if (isFirstText) {
                std::ranges::copy(loss.answer, std::back_inserter(sheet.answer));
                sheet.explanation.insert(sheet.explanation.begin(), loss.explanation.begin(), loss.explanation.end());
            }

            // Outcomes of one line each form a list.
            const bool isSingleLine = sheet.answer.size() == 1 && sheet.explanation.empty() && sheet.tables.empty();
            if (!isFirstText && !(isSingleLine && followsSingleLine)) {
                document_.line();
            }
            session_.print(sheet);
            followsSingleLine = isSingleLine;
        }
    }

    core::Sheet loggedFailureSheet() const
    {
        return {.answer = {core::sentence(TR("The server log shows a failure that can happen again: %1"),
                                          {loggedFailureIn(assessment_)})},
                .explanation = {core::sentence(
                    TR("This preview covers only the loading of the files. Run seglens check for the steps to "
                       "take."))},
                .tone = core::SheetTone::Loss};
    }

    core::Sheet otherProblemSheet() const
    {
        // The check of a large broker takes hours.
        const char* const advice = hasReadLogs() || assessment_.startPermission.brokers.empty()
                                       ? adviceToCheck(assessment_.startPermission)
                                       : TR("Run seglens check with --partition for its steps.");
        return {.answer = {core::sentence(TR("However, the check finds a problem: %1"), {worstProblemIn(assessment_)})},
                .explanation = {core::sentence(advice)},
                .tone = core::SheetTone::Degraded};
    }

    core::Sheet lossSheet() const
    {
        core::Sheet sheet{.answer = core::lossSentences(assessment_.verdict.affected()), .tone = core::SheetTone::Loss};
        if (!sheet.answer.empty() && core::copyExplainsLoss(assessment_)) {
            sheet.answer.front() = core::assumingCrash(sheet.answer.front());
            sheet.explanation.push_back(
                core::sentence(TR("If these files were copied from a running broker, that broker has lost nothing.")));
        }
        if (endangersRecords()) {
            sheet.explanation.push_back(core::sentence(adviceToCheck(assessment_.startPermission)));
        }
        if (!hasReadLogs() && isCluster() && assessment_.startPermission.state() != core::StartState::Safe) {
            sheet.explanation.push_back(
                core::sentence(TR("The replicas were not compared, because the logs are large. Run seglens check "
                                  "to see whether an election can discard records.")));
        } else if (!hasReadLogs()) {
            sheet.explanation.push_back(core::sentence(
                TR("Records that are already corrupt or missing were not counted. Run seglens check to count them.")));
        }
        return sheet;
    }

    /// The notes that each of several outcomes has, so that they are printed once.
    static std::vector<core::Text> sharedNotes(const std::vector<Outcome>& outcomes)
    {
        std::vector<core::Text> shared = outcomes.size() > 1 ? outcomes.front().notes : std::vector<core::Text>();
        for (const Outcome& outcome : outcomes) {
            std::erase_if(shared, [&](const core::Text& note) { return std::ranges::count(outcome.notes, note) == 0; });
        }
        return shared;
    }

    /// Whether the next startup, or the one after it, does more than routine recovery.
    static bool changesAtStartup(const LogDirPreview& preview, const core::PartitionStart& partition)
    {
        const core::PartitionStart* const next = core::nextOf(preview.prediction, partition);
        return core::isEventful(partition) || (next != nullptr && core::isEventful(*next));
    }

    /// A replica can load as it is, and still lack records or lose them in an election. Hundreds can, and their routine
    /// actions would bury all else. Returns the few to print, and prefers those that have a problem of their own.
    std::set<const core::PartitionStart*> examplesOfLoss() const
    {
        constexpr std::size_t kMostExamples = 6;
        std::set<core::ReplicaKey> withProblem;
        for (const core::Finding& finding : assessment_.findings) {
            if (core::isProblem(finding)) {
                withProblem.insert({finding.logDir, core::lastName(finding.partition())});
            }
        }

        std::vector<const core::PartitionStart*> candidates;
        std::vector<const core::PartitionStart*> intact;
        for (const LogDirPreview& preview : previews_) {
            for (const core::PartitionStart& partition : preview.prediction.partitions) {
                const core::ReplicaKey replica = preview.replicaOf(partition);
                if (replicasInLoss_.contains(replica) && !preview.isRemovedWithTopic(partition) &&
                    !changesAtStartup(preview, partition)) {
                    (withProblem.contains(replica) ? candidates : intact).push_back(&partition);
                }
            }
        }

        candidates.insert(candidates.end(), intact.begin(), intact.end());
        candidates.resize(std::min(candidates.size(), kMostExamples));
        return {candidates.begin(), candidates.end()};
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
        if (!document_.isText()) {
            return;
        }
        if (isVerbose()) {
            printPartitions();
        } else {
            printHarmedPartitions();
        }
    }

    /// One line for each partition that the next startup, or the one after it, fails on or cuts.
    std::vector<core::Text> harmedPartitionLines() const
    {
        std::vector<core::Text> lines;
        const auto add = [&lines](const core::TextArg& subject, const std::vector<core::Text>& sentences) {
            if (sentences.empty()) {
                return;
            }
            core::Text line = core::sentence(TR("%1: %2"), {subject, sentences.front()});
            for (const core::Text& further : std::span(sentences).subspan(1)) {
                line = core::followedBy(line, further);
            }
            lines.push_back(std::move(line));
        };

        for (const LogDirPreview& preview : previews_) {
            for (const core::PartitionStart& partition : preview.prediction.partitions) {
                if (preview.isRemovedWithTopic(partition)) { // a note above names it
                    continue;
                }
                add(core::arg::path(partition.dir), harmTo(partition, preview.prediction));
                const core::PartitionStart* const next = core::nextOf(preview.prediction, partition);
                if (next != nullptr && !failsAgainAlike(partition, *next)) {
                    const core::Text subject =
                        core::sentence(TR("%1 at the subsequent startup"), {core::arg::path(partition.dir)});
                    add(core::arg::text(subject), harmTo(*next, *preview.prediction.next));
                }
            }
        }
        return lines;
    }

    void printHarmedPartitions()
    {
        constexpr std::size_t kMostLines = 10;
        std::vector<core::Text> lines = harmedPartitionLines();
        if (lines.size() > kMostLines) {
            const std::size_t rest = lines.size() - (kMostLines - 1);
            lines.resize(kMostLines - 1);
            lines.push_back(core::sentence(TR("Add --verbose to see %1 more."), {core::cell::count(rest)}));
        }
        if (!lines.empty()) {
            document_.line();
            session_.print(core::Sheet{.explanation = std::move(lines)});
        }
    }

    /// Routine recovery is shown only if there is nothing else: for a single partition.
    void printPartitions()
    {
        const std::set<const core::PartitionStart*> examples = examplesOfLoss();
        std::size_t unlistedWithLoss = 0;
        std::vector<const core::PartitionStart*> routine;
        std::uint64_t empty = 0;
        bool eventful = false;
        for (const LogDirPreview& preview : previews_) {
            for (const core::PartitionStart& partition : preview.prediction.partitions) {
                if (preview.isRemovedWithTopic(partition) && !isOfOnePartition()) {
                    eventful = true; // a note above names it
                    continue;
                }
                if (isOfOnePartition() || changesAtStartup(preview, partition) || examples.contains(&partition)) {
                    eventful = true;
                    printPartition(preview, partition);
                } else if (replicasInLoss_.contains(preview.replicaOf(partition))) {
                    ++unlistedWithLoss;
                } else if (isEmpty(partition)) {
                    ++empty;
                } else {
                    routine.push_back(&partition);
                }
            }
        }

        if (unlistedWithLoss > 0) {
            document_.line();
            session_.print(
                core::cell::counted({TR_N("The loss concerns %n more partition directories; --json lists them."),
                                     "The loss concerns %n more partition directory; --json lists it."},
                                    unlistedWithLoss));
        }
        if (routine.size() == 1 && !eventful) {
            document_.line();
            session_.print(partitionSheet(*routine.front()));
        } else if (!routine.empty()) {
            document_.line();
            session_.print(
                core::routineStartupAnswer(routine, {.listsPartitions = eventful, .advisesCheck = hasAdvisedCheck_}));
        }
        noteEmptyPartitions(session_, empty);
    }

    static core::Sheet partitionSheet(const core::PartitionStart& partition)
    {
        core::Sheet sheet = core::startupAnswer(partition);
        sheet.subject = core::escapeName(partition.dir);
        for (const core::SettingValue& each : core::toldSettings(partition.settings)) {
            sheet.facts.push_back(core::cell::fact(
                each.name, core::withSource(core::cell::asText(core::arg::path(each.value)), each.source)));
        }
        return sheet;
    }

    /// Prints the partition's next startup, and the one after it if that differs.
    void printPartition(const LogDirPreview& preview, const core::PartitionStart& partition)
    {
        const core::PartitionStart* const next = core::nextOf(preview.prediction, partition);
        core::Sheet sheet = partitionSheet(partition);
        if (preview.isRemovedWithTopic(partition)) {
            sheet.answer = {
                core::sentence(TR("The topic was deleted, so the broker will not serve these records again."))};
            sheet.tone = core::SheetTone::Info;
            sheet.explanation.clear();
        } else if (replicasInLoss_.contains(preview.replicaOf(partition)) && !core::isEventful(partition) && next == nullptr) {
            sheet.answer = {
                core::sentence(TR("The loss above affects this partition, but is not caused by loading this log."))};
        }
        document_.line();
        session_.print(sheet);

        if (next != nullptr && !failsAgainAlike(partition, *next)) {
            core::Sheet second = core::startupAnswer(*next);
            second.subject = session_.say(TR("%1 at the subsequent startup"), {core::arg::path(partition.dir)});
            document_.line();
            session_.print(second);
        }
    }

    Session& session_;
    core::DocumentWriter& document_;
    const OpenedPath& path_;
    core::Case case_;
    std::vector<LogDirPreview> previews_;
    core::PredictedReplicas predicted_;
    core::Assessment assessment_;
    std::set<core::ReplicaKey> replicasInLoss_;
    bool hasAdvisedCheck_ = false;
};

} // namespace

void runPreview(Session& session)
{
    std::optional<core::StartOptions> options = startOptionsOf(session);
    if (!options) {
        return;
    }

    // Without one of its disks, the prediction for a broker would be wrong. An empty folder is a new disk.
    core::SortedPaths sorted = sortPaths(session, session.arguments().paths,
                                         {.takesEvidence = false, .asOneInput = true}, EmptyFolders::Accept);
    if (session.failed()) {
        return;
    }
    if (sorted.inputs.empty()) {
        const core::Case subject = openCase(session, std::move(sorted), std::move(*options));
        session.print(TR("The log directory is empty."));
        const core::StartPermission permission = core::assess(subject, {}, session.context()).startPermission;
        session.document().member("startPermission",
                                  [&](core::JsonWriter& json) { core::writeStartPermission(json, permission); });
        concludeWithPermission(session, permission);
        return;
    }

    const OpenedPath path{core::escapeName(sorted.inputs.front().paths.front()), sorted.inputs.front().opened};
    if (path.opened.what == core::Opened::What::File) {
        session.fail(core::makeError(core::Errc::Unsupported,
                                     TR("%1 is a file; preview expects a partition directory or a log directory"),
                                     {core::arg::name(path.shown)}));
        return;
    }
    if (path.opened.logDirs != nullptr) {
        std::ranges::for_each(path.opened.logDirs->unsearched(), [&](const core::Error& why) { session.fail(why); });
    }
    if (addLogDirs(session, *options)) {
        const core::Case subject = openCase(session, std::move(sorted), std::move(*options));
        PreviewRun(session, path, caseToStart(session, subject)).run();
    }
}

} // namespace app
