#include "ui/document/document.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QPointer>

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
#include "ui/document/case_check.h"
#include "ui/document/change_work.h"
#include "ui/document/demo.h"
#include "ui/document/job_titles.h"
#include "ui/document/names.h"
#include "ui/document/replica_check.h"
#include "ui/jobs/job_list.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kChangeIntervalMs = 2'000;
constexpr int kBatchIndexCacheKib = 64 * 1024;
constexpr std::uint64_t kMostIndexedBytes = std::uint64_t{1} << 32;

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
    , batchIndexes_(kBatchIndexCacheKib)
    , starts_(new Starts(*this))
{
    begin();
}

Document::Document(LogDirAfter after, QString title, QObject* parent)
    : QObject(parent)
    , path_(std::move(title))
    , after_(std::move(after))
    , batchIndexes_(kBatchIndexCacheKib)
    , starts_(new Starts(*this))
{
    begin();
}

void Document::begin()
{
    core::forgetUnreadablePages(); // the mount may be back since the path was last open
    checkCache_ = std::make_shared<core::CheckCache>();
    jobList_ = new JobList(this);
    connectChecks();
    connect(starts_, &Starts::predicted, this, &Document::refreshVerdict);
    connect(starts_, &Starts::contextChanged, this, &Document::checkCaseIfDue);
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

bool Document::isWriting() const
{
    return std::ranges::any_of(slots_, [](const auto& slot) { return slot.second == JobSlot::Writing; });
}

bool Document::hasUnstopped(JobSlot::Life life) const
{
    return std::ranges::any_of(slots_, [life](const auto& slot) {
        const auto& [job, itsLife] = slot;
        return itsLife == life && !job->isStopping();
    });
}

std::shared_ptr<core::SegmentSummaries> Document::summaries() const
{
    return checkCache_->summaries();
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

    // Without a list of the changed dirs, anything can have changed.
    unchangedProblems_ = dirs.empty() ? std::vector<CaseProblem>() : caseProblems();
    dropChangedProblems(unchangedProblems_, dirs);

    ++generation_;
    written_ = written_ || !dirs.empty();
    forgetCase();
    startGlance();
}

void Document::reloadJournals()
{
    unchangedProblems_ = caseProblems();
    ++generation_;
    forgetCase();
    startGlance();
}

void Document::setStage(Stage stage)
{
    stage_ = stage;
    refreshVerdict();
    emit stageChanged();
}

void Document::fail(const core::Error& error)
{
    const core::Text message = error.message();
    const std::vector<core::TextArg> args = message.args.list();
    // An error of the system names the path and then the reason.
    const bool namesPath = error.code == core::Errc::Io && args.size() == 2 && localized(args[0]) == shownName(path_);
    failure_ = tr("Can't open %1: %2.").arg(shownName(path_), namesPath ? localized(args[1]) : localized(message));
    openingError_ = error;
    replicaCheck_->forget(); // its findings describe files that can no longer be read
    setStage(Stage::Failed);
    emit findingsChanged();
}

void Document::failUnlessResults(const core::Error& error, const std::vector<std::string>& paths)
{
    if (hasGlance() || error.code == core::Errc::Cancelled) {
        fail(error);
        return;
    }
    run<SharedResults>(this, QStringLiteral("glance"), tr("Opening"), std::bind_front(mergeIfResults, paths),
                       [this, error](const core::Result<SharedResults>& merged) {
                           mergedResults_ = merged ? merged.value() : nullptr;
                           fail(merged ? error : merged.error());
                       });
}

std::optional<core::Opened> Document::openedArchive() const
{
    const bool inArchive = hasGlance() && (glance_->opened.archive != nullptr || paths_.size() > 1);
    return inArchive ? std::optional(glance_->opened) : std::nullopt;
}

void Document::stop(JobSlot::Life life)
{
    for (const auto& [job, itsLife] : std::as_const(slots_)) {
        if (itsLife == life) {
            job->stop();
        }
    }
}

void Document::stop(const QObject* receiver, const QString& slot)
{
    if (JobHandle* const job = slots_.value(slotKey(receiver, slot)).first) {
        job->stop();
    }
}

void Document::startGlance(std::optional<core::Opened> known)
{
    stop(JobSlot::WhileShown);
    changeTimer_.stop();
    replicaCheck_->abandon();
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
    using Found = std::pair<Whereto, std::shared_ptr<const Glance>>;
    run<Found>(
        this, QStringLiteral("glance"), tr("Opening"),
        [asked, before = known || mapped_ == generation_ ? glance_ : nullptr, known,
         follows = written_ && mapped_ != generation_, shown = place_ == place() ? pathOnDisk(*this) : std::string(),
         backups](const core::RunContext& context) -> core::Result<Found> {
            const Whereto now = follows ? afterChanges(asked, shown, backups) : asked;
            const auto glance = glanceAt(now.paths, now.place, known, before.get(), context);
            return glance ? core::Result<Found>(Found(now, glance.value())) : glance.error();
        },
        [this, asked](const core::Result<Found>& result) {
            if (!result) {
                failUnlessResults(result.error(), asked.paths);
                return;
            }
            const auto& [now, glance] = result.value();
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

void Document::adoptGlance(std::shared_ptr<const Glance> glance)
{
    glance_ = std::move(glance);
    givenPartition_ = givenPartition_.value_or(core::selectedPartition(glance_->opened));
    if (std::exchange(mapped_, generation_) != generation_ || !caseCheck_->fitsGlance()) {
        forgetCase();
    }
    if (isLogDir()) {
        caseCheck_->adoptMap(glance_->map);
    }
    fitScope();
    replicaCheck_->forget();
    case_ = isLogDir() ? wholeCase_ : nullptr;
    batchIndexes_.clear();
    unreadable_.clear();
    changeReported_ = false;
    settings_ = {};
    checkCache_->focusOn(partition());
    stage_ = partition() != nullptr ? Stage::Checking : Stage::Ready;
    starts_->adopt(*glance_);
    verdict_ = assessment() != nullptr ? assessment()->verdict : core::verdictOf({}, {}, coverage());
    emit glanceReady();
    emit findingsChanged();
    emit verdictChanged();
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
    core::StartOptions given{.kind = starts_->kind(), .settings = given_, .now = now_, .source = source_};
    // Files in memory, such as a lesson's, are no copy. Neither are the demo cluster and an exercise.
    const bool isNoCopy = isPrediction() || isInDemoCluster(path_) || isInExercise(path_);
    if (source_ == core::StartOptions::Source::Auto && isNoCopy) {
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
    run<Cases>(
        this, QStringLiteral("case"), QString(),
        [inputs = glance_->dataPaths.empty() && !isPrediction() ? std::vector<core::CaseInput>() : std::vector{input()},
         around, isWhole = isLogDir(), isPart = partition() != nullptr && !isLive(), known = wholeCase_,
         evidence = glance_->evidence, pasted = pastedLog_, backups = backupRoot_ ? backupRoot_() : std::string()](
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
            } else if (partition() != nullptr) {
                replicaCheck_->fail(result.error());
            } else if (result.error().code == core::Errc::Cancelled) {
                recogniseCase(); // the list of partitions cannot do without it
            } else {
                caseCheck_->fail(result.error());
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
    checkWhatIsShown();
}

void Document::setGivenSettings(core::Settings given)
{
    given_ = std::move(given);
    if (case_ != nullptr && stage_ != Stage::Opening && stage_ != Stage::Failed) {
        adoptCase();
    }
}

void Document::setNow(std::optional<core::TimestampMs> time)
{
    if (std::exchange(now_, time) != time) {
        setGivenSettings(given_);
    }
}

void Document::setStatedSource(core::StartOptions::Source source)
{
    if (std::exchange(source_, source) != source) {
        setGivenSettings(given_);
    }
}

QString Document::slotKey(const QObject* receiver, const QString& name)
{
    return QString::number(reinterpret_cast<quintptr>(receiver), 16) + QLatin1Char('/') + name;
}

void Document::adopt(QObject* receiver, const JobSlot& slot, JobHandle* job)
{
    const QString key = slotKey(receiver, slot.name);
    if (JobHandle* older = slots_.value(key).first) {
        older->abandon();
        older->disconnect(receiver);
    }
    slots_.insert(key, {job, slot.life});
    if (slot.life == JobSlot::WhileShown || slot.life == JobSlot::Lasting) {
        job->allowGivingUp();
    }
    connect(receiver, &QObject::destroyed, job, &JobHandle::stop);
    connect(job, &JobHandle::finished, job, [this, job, key] {
        if (slots_.value(key).first == job) {
            slots_.remove(key);
        }
        forget(job);
    });
    connect(job, &JobHandle::becameLong, jobList_, [this, job, slot] {
        if (job->title().isEmpty() && job->isStopping()) { // a newer one has replaced it
            return;
        }
        jobList_->add(job, job->title().isEmpty() ? titleOfSlot(slot.name) : job->title(),
                      slot.life == JobSlot::Writing);
    });
    if (!job->title().isEmpty()) {
        jobs_.push_back(job);
        emit jobStarted(job);
    }
}

void Document::forget(JobHandle* job)
{
    const auto place = std::find(jobs_.begin(), jobs_.end(), job);
    if (place != jobs_.end()) {
        jobs_.erase(place);
        emit jobFinished(job);
    }
    job->deleteLater();
}

void Document::stopAll()
{
    for (const JobSlot::Life life : {JobSlot::WhileShown, JobSlot::Lasting, JobSlot::Exporting}) {
        stop(life);
    }
}

std::shared_ptr<const BatchIndex> Document::batchIndex(core::Offset segment)
{
    if (const auto* known = batchIndexes_.object(segment.value)) {
        return *known;
    }
    if (partition() == nullptr || unreadable_.contains(segment.value) || partition()->segment(segment) == nullptr) {
        return nullptr;
    }
    const QString slot = QStringLiteral("batches/%1").arg(segment.value);
    if (slots_.contains(slotKey(this, slot))) {
        return nullptr; // on its way
    }
    const std::shared_ptr<const Glance> glance = glance_;
    const auto deliver = [self = QPointer<Document>(this), glance, segment](std::shared_ptr<const BatchIndex> part) {
        // Posted to the application: the document may go while the job still runs.
        QMetaObject::invokeMethod(qApp, [self, glance, segment, part = std::move(part)] {
            if (self != nullptr && glance == self->glance_) {
                self->keepBatchIndex(segment.value, part);
            }
        });
    };
    run<std::shared_ptr<const BatchIndex>>(
        this, slot, tr("Listing batches of segment %1").arg(formatSegment(segment.value)),
        [partition = sharedPartition(), segment,
         deliver](const core::RunContext& context) -> core::Result<std::shared_ptr<const BatchIndex>> {
            const core::Segment* found = partition->segment(segment);
            ASSIGN_OR_RETURN(auto log, core::openFile(*partition, found->log.name));
            auto index = std::make_shared<BatchIndex>();
            std::size_t nextPart = 1; // batches: a part is shown at once, then each time it has doubled
            core::WalkOptions options;
            options.to = kMostIndexedBytes;
            const auto summary = core::walkLog(log, options, context, [&](const core::WalkBlock& block) {
                for (const core::WalkedBatch& batch : block.batches) {
                    index->positions.push_back(static_cast<std::uint32_t>(batch.header.pos.value));
                }
                index->damage.insert(index->damage.end(), block.damage.begin(), block.damage.end());
                if (index->positions.size() >= nextPart) {
                    nextPart = index->positions.size() * 2;
                    deliver(std::make_shared<const BatchIndex>(*index));
                }
                return true;
            });
            RETURN_IF_ERROR(summary);
            index->complete = true;
            return std::shared_ptr<const BatchIndex>(std::move(index));
        },
        [this, glance, segment](const core::Result<std::shared_ptr<const BatchIndex>>& result) {
            if (glance->root != glance_->root) { // other files were opened since, and their views may be waiting
                batchIndex(segment);
            } else if (result) {
                keepBatchIndex(segment.value, result.value());
            } else if (result.error().code != core::Errc::Cancelled) {
                unreadable_.insert(segment.value);
                emit batchIndexReady(segment);
            }
        });
    return nullptr;
}

void Document::keepBatchIndex(qint64 segment, std::shared_ptr<const BatchIndex> index)
{
    const auto kib = static_cast<qsizetype>(
        (index->positions.size() * sizeof(std::uint32_t) + index->damage.size() * sizeof(core::DamagedRange)) / 1024 +
        1);
    // One that is larger than the whole cache is kept too: it is what is looked at.
    batchIndexes_.insert(segment, new std::shared_ptr<const BatchIndex>(std::move(index)),
                         std::min<qsizetype>(kib, kBatchIndexCacheKib));
    emit batchIndexReady(core::Offset{segment});
}

void Document::lookForChanges()
{
    // A repair, undo or resume of our own is no news.
    if (!hasGlance() || following_ || changeReported_ || isWriting()) {
        return;
    }
    const QString slot = QStringLiteral("changes");
    if (slots_.contains(slotKey(this, slot))) {
        return; // on a disk that hangs, each further look would cost another thread
    }
    run<bool>(
        this, slot, QString(),
        [glance = glance_](const core::RunContext&) -> core::Result<bool> {
            return glance->partition != nullptr ? hasChanged(*glance->partition)
                                                : hasRootChanged(*glance->opened.directory, *glance->root);
        },
        [this](const core::Result<bool>& result) {
            if (result && result.value() && !changeReported_ && !isWriting()) {
                changeReported_ = true;
                ++generation_;
                changeTimer_.stop();
                emit filesChanged();
            }
        });
}

} // namespace ui
