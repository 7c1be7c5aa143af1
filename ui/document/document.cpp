#include "ui/document/document.h"

#include <QFileInfo>

#include <algorithm>
#include <chrono>

#include "core/base/parallel.h"
#include "core/case/open_case.h"
#include "core/case/read_evidence.h"
#include "core/diagnosis/check_partition/check_cache.h"
#include "core/io/path.h"
#include "core/io/path_status.h"
#include "core/io/shared_listings.h"
#include "core/io/unreadable_pages.h"
#include "core/storage/open/open_input.h"
#include "ui/document/batch_indexes.h"
#include "ui/document/case_check.h"
#include "ui/document/change_work.h"
#include "ui/document/checks.h"
#include "ui/document/demo.h"
#include "ui/document/following.h"
#include "ui/document/jobs.h"
#include "ui/document/kept_work.h"
#include "ui/document/names.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kChangeIntervalMs = 2'000;

/// The data of all paths as one input. The case is made from it later, since the first page must not wait for that.
core::Result<core::Opened> openData(const std::vector<std::string>& paths, Glance& glance,
                                    const core::RunContext& context)
{
    std::optional<core::Result<core::Opened>> last;
    const auto open = [&](const std::string& path) { return last.emplace(core::openInput(path, context)); };
    core::SortedPaths sorted = core::sortPaths(paths, {.open = open, .asOneInput = true}, context);
    if (context.stopRequested()) {
        return core::Error{core::Errc::Cancelled, "opening was cancelled"};
    }
    const std::vector<core::GivenPath>& given = sorted.evidence.given;
    const auto unusable = std::ranges::find_if(given, [](const core::GivenPath& path) { return path.why.has_value(); });
    if (sorted.inputs.empty() && unusable != given.end()) {
        if (paths.size() > 1) {
            return *unusable->why;
        }
        glance.dataPaths = paths; // the pages say what it is instead
        return *last;
    }
    glance.evidence = std::make_shared<const core::CaseEvidence>(std::move(sorted.evidence));
    if (sorted.inputs.empty()) {
        return core::Opened{.directory = core::memoryDirectory({})};
    }
    glance.dataPaths = sorted.inputs.front().paths;
    return sorted.inputs.front().opened;
}

std::shared_ptr<const CaseMap> mapAround(const core::Opened& opened)
{
    const std::shared_ptr<const core::Directory> whole = core::selectPartition(opened, {}).directory;
    if (opened.logDirs != nullptr || whole->hasRootFiles() || opened.archive != nullptr) {
        if (const auto listing = core::listLogDir(*whole)) {
            return std::make_shared<const CaseMap>(mapOf(whole, listing.value()));
        }
    }
    return std::make_shared<const CaseMap>(mapOf(whole, {{opened.partitionDir}, {}}));
}

/// `before` is the glance at another part of the same files; it may be null.
core::Result<std::shared_ptr<const Glance>> glanceAt(const std::vector<std::string>& paths,
                                                     const std::optional<std::string>& place,
                                                     const std::optional<core::Opened>& known, const Glance* before,
                                                     const core::RunContext& context)
{
    const core::SharedListings listings;
    auto glance = std::make_shared<Glance>();
    glance->evidence = before != nullptr ? before->evidence : std::make_shared<core::CaseEvidence>();
    if (known) {
        glance->dataPaths = before != nullptr ? before->dataPaths : paths;
    }
    ASSIGN_OR_RETURN(glance->opened, known ? core::Result<core::Opened>(*known) : openData(paths, *glance, context));
    if (place) {
        glance->opened = core::selectPartition(glance->opened, *place);
    }
    if (const core::Opened& file = glance->opened; file.what == core::Opened::What::File &&
                                                   !file.directory->hasRootFiles() &&
                                                   core::parseFileName(file.file).kind == core::FileKind::Foreign) {
        return core::Error{core::Errc::Unsupported, Document::tr("not a Kafka file").toStdString()};
    }
    const core::Directory& directory = *glance->opened.directory;
    ASSIGN_OR_RETURN(glance->root, core::readRoot(directory));
    for (const core::LogDirSet::Member& member : core::logDirsIn(glance->opened.directory)) {
        const auto own = member.directory.get() == &directory ? glance->root : core::readRoot(*member.directory);
        glance->cleanShutdowns.push_back(own && own.value()->known ? std::optional(own.value()->cleanMarker)
                                                                   : std::nullopt);
        glance->identityOfRoots ^= own ? core::identityOfFiles(own.value()->files) : 0;
    }
    if (glance->opened.what == core::Opened::What::LogDir) {
        ASSIGN_OR_RETURN(auto listing, core::listLogDir(directory, context));
        glance->map = std::make_shared<const CaseMap>(mapOf(glance->opened.directory, listing));
        glance->partitionDirs = std::move(listing.partitionDirs);
        return std::shared_ptr<const Glance>(std::move(glance));
    }
    glance->map = before != nullptr ? before->map : mapAround(glance->opened);
    if (glance->opened.what == core::Opened::What::File && glance->opened.partitionDir.empty()) {
        return std::shared_ptr<const Glance>(std::move(glance)); // a root file
    }
    ASSIGN_OR_RETURN(auto partition,
                     core::glancePartition(glance->opened.directory, glance->opened.partitionDir, glance->root));
    auto shared = std::make_shared<const core::PartitionDir>(std::move(partition));
    glance->segments.resize(shared->segments.size());
    const core::Status glanced = core::parallelOrdered(
        shared->segments.size(), context.withoutProgress(),
        [&](std::size_t i) { glance->segments[i] = core::glanceSegment(*shared, shared->segments[i]); },
        [](std::size_t) { return true; }, shared->segments.size());
    RETURN_IF_ERROR(glanced);
    glance->logEnd = core::glanceLogEnd(*shared);
    glance->partition = std::move(shared);
    return std::shared_ptr<const Glance>(std::move(glance));
}

/// What a document opens, and the part of it that it shows.
struct Whereto {
    std::vector<std::string> paths = {};
    std::optional<std::string> place = {};
};

/// A repair or its undo may have renamed either. `shown` is where the place was on disk; if it is gone, the case is
/// shown instead.
Whereto afterChanges(Whereto whereto, const std::string& shown, const std::string& backupRoot)
{
    for (std::string& path : whereto.paths) {
        path = pathAfterChanges(path, backupRoot);
    }
    if (whereto.place && !whereto.place->empty() && !shown.empty() && !core::statusOf(shown)) {
        const std::string now = pathAfterChanges(shown, backupRoot);
        const std::string logDir = whereto.place->substr(0, whereto.place->rfind('/') + 1);
        whereto.place = now == shown ? std::string() : logDir + core::lastName(now);
    }
    return whereto;
}

std::uint64_t identityOfFilesIn(const std::vector<core::DirEntry>& entries)
{
    std::uint64_t identity = 0;
    for (const core::DirEntry& entry : entries) {
        if (entry.kind == core::EntryKind::File) {
            identity = core::identityWith(identity, entry);
        }
    }
    return identity;
}

/// Asks only about the files: there may be thousands of partitions beside them.
bool hasRootChanged(const core::Directory& logDir, const core::RootState& root)
{
    auto entries = logDir.names({});
    if (!entries) {
        return true;
    }
    std::erase_if(entries.value(), [](const core::DirEntry& entry) { return entry.kind != core::EntryKind::File; });
    if (entries.value().size() != root.files.size()) {
        return true;
    }
    for (core::DirEntry& entry : entries.value()) {
        const auto found = logDir.find(entry.name);
        if (!found || !found.value()) {
            return true;
        }
        entry = *found.value();
    }
    return identityOfFilesIn(entries.value()) != core::identityOfFiles(root.files);
}

} // namespace

bool hasChanged(const core::PartitionDir& partition)
{
    const auto entries = partition.directory->list(partition.dir);
    return !entries || identityOfFilesIn(entries.value()) != core::identityOfFiles(partition.files);
}

Document::Document(QString path, QObject* parent)
    : Document(QStringList{std::move(path)}, parent)
{
}

Document::Document(const QStringList& paths, QObject* parent)
    : QObject(parent)
    , path_(paths.value(0))
    , paths_(paths)
    , starts_(new Starts(*this))
{
    begin();
}

Document::Document(LogDirAfter after, QString title, QObject* parent)
    : QObject(parent)
    , path_(std::move(title))
    , after_(std::move(after))
    , starts_(new Starts(*this))
{
    begin();
}

void Document::begin()
{
    core::forgetUnreadablePages(); // the mount may be back since the path was last open
    checkCache_ = std::make_shared<core::CheckCache>();
    work_ = new KeptWork(*this);
    jobs_ = new Jobs(checkCache_->summaries(), this);
    checks_ = new Checks(*this);
    following_ = new Following(*this);
    batchIndexes_ = new BatchIndexes(*this);

    changeTimer_.setInterval(kChangeIntervalMs);
    connect(&changeTimer_, &QTimer::timeout, this, &Document::lookForChanges);
    startGlance();
}

Document::~Document() = default;

QString Document::title() const
{
    if (isPrediction()) {
        return path_;
    }
    if (hasGlance() && !glance_->opened.partitionDir.empty()) {
        return escapedName(glance_->opened.partitionDir);
    }
    return hasGlance() && !glance_->opened.file.empty() ? shownName(QFileInfo(path_).fileName()) : caseTitle();
}

QString Document::placePath() const
{
    if (!hasGlance() || isPrediction() || glance_->dataPaths.empty()) {
        return shownName(path_);
    }
    const core::Opened& opened = glance_->opened;
    const std::string inside =
        opened.file.empty() ? opened.partitionDir : core::joinPath(opened.partitionDir, opened.file);
    return escapedName(opened.directory->displayPath(inside));
}

bool Document::isLive() const
{
    return hasGlance() && !isPrediction() && glance_->root->lock == core::LockState::Held;
}

void Document::reload()
{
    checkCache_->clear();
    core::forgetUnreadablePages();
    reloadAfterChange({});
}

void Document::reloadChangedFiles()
{
    if (partition() == nullptr) {
        checkCache_->forgetResults();
    }
    reloadAfterChange({});
}

void Document::reloadAfterChange(const std::vector<std::string>& dirs)
{
    for (const std::string& dir : dirs) {
        checkCache_->forget(dir);
    }
    if (partition() != nullptr) {
        checkCache_->forget(partition()->dir);
    }

    checks_->keepProblemsOutside(dirs);

    ++generation_;
    written_ = written_ || !dirs.empty();
    forgetCase();
    startGlance();
}

void Document::reloadJournals()
{
    checks_->keepProblems();
    ++generation_;
    forgetCase();
    startGlance();
}

void Document::setStage(Stage stage)
{
    stage_ = stage;
    checks_->refreshVerdict();
    emit stageChanged();
}

QString Document::failure() const
{
    if (!openingError_) {
        return {};
    }
    const core::Text message = openingError_->message();
    const std::vector<core::TextArg> args = message.args.list();
    // An error of the system names the path and then the reason.
    const bool namesPath =
        openingError_->code == core::Errc::Io && args.size() == 2 && localized(args[0]) == shownName(path_);
    return tr("Can't open %1: %2.").arg(shownName(path_), namesPath ? localized(args[1]) : localized(message));
}

void Document::fail(const core::Error& error)
{
    openingError_ = error;
    checks_->forgetReplica(); // its findings describe files that can no longer be read
    setStage(Stage::Failed);
    emit checks_->findingsChanged();
}

void Document::failUnlessResults(const core::Error& error, const std::vector<std::string>& paths)
{
    if (hasGlance() || error.code == core::Errc::Cancelled) {
        fail(error);
        return;
    }
    using Merged = std::pair<SharedResults, RecalledWork>;
    jobs_->run<Merged>(
        this, QStringLiteral("glance"), tr("Opening"),
        [paths, recall = work_->recallRequest()](const core::RunContext& context) -> core::Result<Merged> {
            ASSIGN_OR_RETURN(const SharedResults results, mergeIfResults(paths, context));
            return Merged(results, results != nullptr ? recallWork(recall, nullptr) : RecalledWork());
        },
        [this, error](const core::Result<Merged>& merged) {
            mergedResults_ = merged ? merged.value().first : nullptr;
            if (mergedResults_ != nullptr && !work_->isRecalled()) {
                work_->adopt(merged.value().second);
            }
            fail(merged ? error : merged.error());
        });
}

std::optional<core::Opened> Document::openedArchive() const
{
    const bool inArchive = hasGlance() && (glance_->opened.archive != nullptr || paths_.size() > 1);
    return inArchive ? std::optional(glance_->opened) : std::nullopt;
}

void Document::startGlance(std::optional<core::Opened> known)
{
    jobs_->stop(JobSlot::WhileShown);
    changeTimer_.stop();
    checks_->abandonReplica();
    mergedResults_.reset();
    setStage(Stage::Opening);
    Whereto asked;
    for (const QString& path : paths_) {
        asked.paths.push_back(encodedName(path));
    }
    if (isPrediction()) {
        known = core::Opened{
            .what = core::Opened::What::PartitionDir, .directory = after_.directory, .partitionDir = after_.dir};
    }
    if (place_) {
        asked.place = encodedName(*place_);
    }
    const std::string backups = backupRoot_ ? backupRoot_() : std::string();
    const std::optional<RecallRequest> recall =
        work_->isRecalled() ? std::nullopt : std::optional(work_->recallRequest());
    using Found = std::tuple<Whereto, std::shared_ptr<const Glance>, std::optional<RecalledWork>>;
    jobs_->run<Found>(
        this, QStringLiteral("glance"), tr("Opening"),
        [asked, before = known || mapped_ == generation_ ? glance_ : nullptr, known,
         follows = written_ && mapped_ != generation_, shown = place_ == place() ? pathOnDisk(*this) : std::string(),
         backups, recall](const core::RunContext& context) -> core::Result<Found> {
            const Whereto now = follows ? afterChanges(asked, shown, backups) : asked;
            ASSIGN_OR_RETURN(const auto glance, glanceAt(now.paths, now.place, known, before.get(), context));
            return Found(now, glance, recall ? std::optional(recallWork(*recall, glance.get())) : std::nullopt);
        },
        [this, asked](const core::Result<Found>& result) {
            if (!result) {
                failUnlessResults(result.error(), asked.paths);
                return;
            }
            const auto& [now, glance, recalled] = result.value();
            if (recalled && takeRecalled(*recalled)) {
                return;
            }
            if (now.paths != asked.paths) {
                givenPartition_ = isAsGiven() ? std::nullopt : givenPartition_;
                std::ranges::transform(now.paths, paths_.begin(), decodedName);
                path_ = paths_.front();
            }
            if (now.place != asked.place) {
                place_ = decodedName(now.place.value_or(""));
            }
            adoptGlance(glance);
        });
}

/// True if files were added to the case earlier, so that it is now opened again with them.
bool Document::takeRecalled(const RecalledWork& recalled)
{
    const QStringList all = work_->adopt(recalled);
    if (all == paths_) {
        return false;
    }
    paths_ = all;
    startGlance();
    return true;
}

void Document::adoptGlance(std::shared_ptr<const Glance> glance)
{
    const bool isFirst = std::exchange(glance_, std::move(glance)) == nullptr;
    if (isFirst) {
        work_->dropOutdatedSource(glance_->identityOfRoots);
    }
    givenPartition_ = givenPartition_.value_or(core::selectedPartition(glance_->opened));
    if (std::exchange(mapped_, generation_) != generation_ || !checks_->caseCheck().fitsGlance()) {
        forgetCase();
    }
    fitScope();
    case_ = isLogDir() ? wholeCase_ : nullptr;
    batchIndexes_->clear();
    changeReported_ = false;
    settings_ = {};
    checkCache_->focusOn(partition());
    stage_ = partition() != nullptr ? Stage::Checking : Stage::Ready;
    starts_->adopt(*glance_);
    checks_->adoptGlance();
    emit glanceReady();
    emit checks_->findingsChanged();
    emit checks_->verdictChanged();
    emit stageChanged();
    recogniseCase();
    if (!isPrediction()) {
        changeTimer_.start();
    }
}

core::CaseInput Document::input() const
{
    core::CaseInput input{glance_->opened};
    if (!input.opened.partitionDir.empty()) { // the pages show the whole partition around a file
        input.opened.what = core::Opened::What::PartitionDir;
        input.opened.file.clear();
    }
    if (isAsGiven()) {
        input.paths = glance_->dataPaths;
    }
    return input;
}

core::StartOptions Document::given() const
{
    core::StartOptions given{.kind = starts_->kind(), .settings = givenSettings(), .now = now(), .source = statedSource()};
    // Files in memory, such as a lesson's, are no copy. Neither are the demo cluster and an exercise.
    const bool isNoCopy = isPrediction() || isInDemoCluster(path_) || isInExercise(path_);
    if (given.source == core::StartOptions::Source::Auto && isNoCopy) {
        given.source = core::StartOptions::Source::Crashed;
    }
    const std::optional<core::Release> chosen = starts_->chosenRelease();
    given.settings.release = chosen.value_or(core::kNewestRelease);
    given.settings.releaseSource = chosen ? core::SettingSource::Given : core::SettingSource::Default;
    return given;
}

std::shared_ptr<const core::ClusterState> Document::cluster() const
{
    return case_ != nullptr ? case_->contextOf(case_->indexOf()).cluster : nullptr;
}

// The check waits for it, because it judges by the topic's settings and the broker's Kafka version.
void Document::recogniseCase()
{
    using SharedCase = std::shared_ptr<const core::Case>;
    using Cases = std::pair<SharedCase, SharedCase>; // of what is shown, and the whole one
    std::optional<core::CaseInput> around;           // the repair of a replica may change the others
    if (!isLogDir() && glance_->opened.logDirs != nullptr) {
        around = {core::selectPartition(glance_->opened, {}), glance_->dataPaths};
    }
    jobs_->run<Cases>(
        this, QStringLiteral("case"), QString(),
        [inputs = glance_->dataPaths.empty() && !isPrediction() ? std::vector<core::CaseInput>() : std::vector{input()},
         around, isWhole = isLogDir(), isPart = partition() != nullptr && !isLive(), known = wholeCase_,
         evidence = glance_->evidence, pasted = pastedLog(), backups = backupRoot_ ? backupRoot_() : std::string()](
            const core::RunContext& context) -> core::Result<Cases> {
            const auto open = [&](const std::vector<core::CaseInput>& these) -> SharedCase {
                core::CaseEvidence all = *evidence;
                if (!pasted.empty()) {
                    core::addPastedText(all, pasted);
                }
                return std::make_shared<const core::Case>(core::openCase({these, std::move(all)}, {}, backups, context));
            };
            const SharedCase whole = known != nullptr ? known
                                     : isWhole        ? open(inputs)
                                     : around         ? open({*around})
                                                      : nullptr;
            const SharedCase shown = isWhole ? whole
                                     : isPart && whole != nullptr && !isRunning(*whole)
                                         ? std::make_shared<const core::Case>(whole->showing(inputs.front()))
                                         : open(inputs);
            if (context.stopRequested()) { // it may lack the settings and the version
                return core::Error{core::Errc::Cancelled, {}};
            }
            return Cases(shown, whole);
        },
        [this](const core::Result<Cases>& result) {
            if (stage_ == Stage::Opening || stage_ == Stage::Failed) {
                return;
            }
            if (result) {
                std::tie(case_, wholeCase_) = result.value();
                starts_->adopt(case_->assuming({}));
                adoptCase();
            } else if (partition() == nullptr && result.error().code == core::Errc::Cancelled) {
                recogniseCase(); // the list of partitions cannot do without it
            } else {
                checks_->fail(result.error());
            }
        });
}

void Document::applyChoices()
{
    if (wholeCase_ != nullptr) {
        wholeCase_ = std::make_shared<const core::Case>(wholeCase_->assuming(given()));
    }
    if (case_ != nullptr) {
        case_ = std::make_shared<const core::Case>(case_->assuming(given()));
        settings_ = partition() != nullptr ? case_->brokerOf(*partition()).settingsOf(*partition())
                                           : case_->contextOf(case_->indexOf()).settings;
    }
}

void Document::adoptCase()
{
    const std::map<std::string, std::string> before = settings_.given;
    applyChoices();
    if (cluster() != nullptr || settings_.given != before) {
        emit settingsChanged();
    }
    starts_->settingsChanged();
    emit settingsReady();
    checks_->checkWhatIsShown();
}

void Document::forgetCase()
{
    checks_->forgetCase();
    wholeCase_.reset();
}

void Document::lookForChanges()
{
    // A repair, undo or resume of our own is no news.
    if (!hasGlance() || following_->isOn() || changeReported_ || jobs_->isWriting()) {
        return;
    }
    const QString slot = QStringLiteral("changes");
    if (jobs_->isRunning(this, slot)) {
        return; // on a disk that hangs, each further look would cost another thread
    }
    jobs_->run<bool>(
        this, slot, QString(),
        [glance = glance_](const core::RunContext&) -> core::Result<bool> {
            return glance->partition != nullptr ? hasChanged(*glance->partition)
                                                : hasRootChanged(*glance->opened.directory, *glance->root);
        },
        [this](const core::Result<bool>& result) {
            if (result && result.value() && !changeReported_ && !jobs_->isWriting()) {
                changeReported_ = true;
                ++generation_;
                changeTimer_.stop();
                emit filesChanged();
            }
        });
}

} // namespace ui
