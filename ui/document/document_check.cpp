// The only checks of the window. A case is assessed once, and a replica that is opened from it shows its part of that.
// Otherwise the replica has its own: one of the batches, which answers soon, then one of the records. The steps are
// rehearsed afterwards, so that the findings do not wait for them.

#include <array>
#include <iterator>

#include "core/health/assess/assess.h"
#include "core/health/assess/case_progress.h"
#include "core/health/assess/first_glance.h"
#include "core/io/path.h"
#include "core/report/sheets/marked_place.h"
#include "core/steps/advise.h"
#include "ui/document/document.h"
#include "ui/jobs/free_later.h"

namespace ui {

namespace {

/// While a check runs, the window sorts and judges its findings again and again. The others wait for its end.
constexpr std::size_t kMostEarlyFindings = 1000;

core::Result<SharedAssessment> sharedUnlessStopped(core::Assessment assessment, const core::RunContext& context)
{
    if (assessment.isCancelled() || context.stopRequested()) {
        return core::Error{core::Errc::Cancelled, "stopped"};
    }
    // Any widget may be its last owner.
    return SharedAssessment(new core::Assessment(std::move(assessment)), [](const core::Assessment* last) {
        freeLater(std::unique_ptr<const core::Assessment>(last), last->findings.size());
    });
}

/// Puts the findings into the inbox as they are found, beginning with the problems that a glance shows.
core::Assessment assessInto(CheckInbox& inbox, const core::Case& subject, const core::AssessOptions& options,
                            const core::RunContext& context)
{
    std::array<std::size_t, 2> told = {}; // notes and problems
    std::set<std::pair<std::string, std::string>> ofGlance;
    const auto tell = [&](core::Finding finding) {
        const std::scoped_lock lock(inbox.mutex);
        if (!ofGlance.contains({finding.id, finding.file}) &&
            ++told.at(core::isProblem(finding) ? 1 : 0) <= kMostEarlyFindings) {
            inbox.findings.push_back(std::move(finding));
        }
    };

    const core::CaseSize size = core::sizeOfCase(subject, context);
    core::glanceFirst(subject, size, context, [&](const core::Finding& finding) {
        tell(finding);
        ofGlance.emplace(finding.id, finding.file);
    });

    core::CaseProgress progress(size.logBytes, context);
    return core::assess(subject, options, progress.context(), progress.following(subject, {.early = tell}));
}

/// A wrong index entry would lead every picture to the offset that it names.
core::Assessment withEntriesPlaced(core::Assessment found, const core::Case& subject, const core::RunContext& context)
{
    constexpr std::size_t kMostPlaces = 500; // each reads the log
    std::size_t places = 0;
    for (core::Finding& finding : found.findings) {
        if (places < kMostPlaces && core::isProblem(finding) && !finding.places.empty() &&
            finding.has(core::Trait::OffsetIndex | core::Trait::TimeIndex)) {
            places += finding.places.size();
            core::placeEntriesAtTheirBatches(finding, *subject.logDirs().at(finding.logDir).directory,
                                             core::lastName(finding.dir), context);
        }
    }
    return found;
}

/// The window makes a button of each request, but cannot plan a repair for another host.
void dropRequestsOfRepairs(core::Assessment& assessment)
{
    for (core::Step& step : assessment.steps) {
        step.repair.reset();
    }
    for (core::CaseIncident& incident : assessment.incidents) {
        for (core::Step& step : incident.steps) {
            step.repair.reset();
        }
    }
}

/// The steps can withhold the fix of a finding (core/steps/follow_steps.h).
bool haveOtherFixes(std::span<const core::Finding> before, std::span<const core::Finding> after)
{
    const auto fixOf = [](const core::Finding& finding) -> const core::Text& { return finding.repair.how; };
    return !std::ranges::equal(before, after, {}, fixOf, fixOf);
}

} // namespace

void Document::check(core::Depth depth)
{
    if (isLogDir()) {
        whole_.state = Check::None;
        checkCase(depth == core::Depth::Decode);
    }
    if (partition() != nullptr && case_ == nullptr && stage_ == Stage::Ready) { // stopped before it was recognised
        setStage(Stage::Checking);
        recogniseCase();
    }
    if (partition() == nullptr || case_ == nullptr) {
        return;
    }
    withRecords_ = depth == core::Depth::Decode;
    const bool walked = stage_ == Stage::Ready && own_.assessment != nullptr && depth_ == core::Depth::Walk;
    checkClock_.start();
    if (!walked || !withRecords_) {
        own_.assessment.reset();
    }
    // After a repair nobody waits for a first answer, so one pass is enough.
    const bool onePass = written_ && partition()->logBytes() <= core::AssessOptions::kDecodeLimitBytes;
    startPass(own_.assessment != nullptr || onePass ? core::Depth::Decode : core::Depth::Walk);
}

void Document::judgeAgain()
{
    if (partition() != nullptr && case_ != nullptr) {
        own_.assessment.reset();
        checkClock_.start();
        startPass(stage_ == Stage::Ready ? depth_ : core::Depth::Walk);
    }
}

void Document::startPass(core::Depth depth)
{
    // The findings of the check before stay until this one ends: severity never falls while reading.
    collecting_ = !findings_.empty();
    filtered_ = false;
    depth_ = depth;
    own_ = {Check::Reading, case_, core::AssessOptions::atDepth(depth), std::make_shared<CheckInbox>(),
            own_.assessment};
    own_.options.cache = checkCache_;
    error_.reset();
    setStage(Stage::Checking);
    findingTimer_.start();
    run<SharedAssessment>(
        this, QStringLiteral("check"), depth == core::Depth::Walk ? tr("Checking batches") : tr("Checking records"),
        [check = own_](const core::RunContext& context) {
            core::Assessment found = assessInto(*check.inbox, *check.subject, check.options, context);
            return sharedUnlessStopped(withEntriesPlaced(std::move(found), *check.subject, context), context);
        },
        [this, inbox = own_.inbox](const core::Result<SharedAssessment>& result) {
            if (inbox == own_.inbox) { // it is about the files that are shown
                endPass(result);
            }
        });
}

void Document::endPass(const core::Result<SharedAssessment>& result)
{
    findingTimer_.stop();
    if (result) {
        own_.assessment = result.value();
        findings_ = own_.assessment->findings;
        publishFindings();
    } else {
        takeFindings();
    }
    if (result && depth_ == core::Depth::Walk &&
        (withRecords_ || partition()->logBytes() <= core::AssessOptions::kDecodeLimitBytes)) {
        startPass(core::Depth::Decode);
        return;
    }
    collecting_ = false;
    checkMs_ = checkClock_.elapsed();
    error_ = result ? std::nullopt : std::optional(result.error());
    own_.state = Check::Ended;
    if (result && !filtered_) {
        advise(own_, QStringLiteral("check"));
    }
    setStage(Stage::Ready);
    publishCheck();
}

void Document::advise(Check& check, const JobSlot& slot)
{
    check.state = Check::Advising;
    run<SharedAssessment>(
        this, slot, check.assessment->verdict.problem.severity ? tr("Simulating the repairs") : QString(),
        [check](const core::RunContext& context) {
            core::Assessment advised = *check.assessment;
            core::AssessOptions options = check.options;
            options.stepsFor = core::StepsFor::OriginOfArchives;

            core::CaseProgress progress(/*logBytes=*/0, context);
            for (const core::Finding& finding : advised.findings) {
                progress.expectRepairOf(finding, *check.subject);
            }
            core::advise(*check.subject, options, advised, progress.context());
            if (advised.stepsAreForOrigin) {
                dropRequestsOfRepairs(advised);
            }
            return sharedUnlessStopped(std::move(advised), context);
        },
        [this, &check, inbox = check.inbox](const core::Result<SharedAssessment>& result) {
            if (inbox != check.inbox) {
                return;
            }
            check.state = Check::Ended;
            if (result) {
                check.assessment = result.value();
            }
            if (filtered_ && &check == &whole_) {
                filterCase();
            }
            const bool isOwnAdvised = result && (filtered_ || &check == &own_) && own_.assessment != nullptr;
            if (isOwnAdvised && haveOtherFixes(findings_, own_.assessment->findings)) {
                findings_ = own_.assessment->findings;
                publishFindings();
            }
            publishCheck();
        });
}

void Document::publishCheck()
{
    refreshVerdict();
    if (isAssessed()) {
        emit assessed();
    }
}

bool Document::isAssessed() const
{
    const bool ended = isLogDir()  ? whole_.state == Check::Ended && (wholeError_ || isCaseCheckCurrent())
                       : filtered_ ? whole_.state != Check::Advising
                                   : own_.state != Check::Advising;
    return stage_ == Stage::Failed || (stage_ == Stage::Ready && ended);
}

SharedAssessment Document::assessment() const
{
    return isLogDir() ? whole_.assessment : stage_ == Stage::Ready && !error_ ? own_.assessment : nullptr;
}

std::vector<CaseProblem> Document::caseProblems() const
{
    if (whole_.assessment != nullptr) {
        return problemsOfCase(*whole_.assessment);
    }
    return isLogDir() ? std::vector<CaseProblem>() : unchangedProblems_;
}

bool Document::isCaseCheckCurrent() const
{
    const auto key = [](const core::StartOptions& options) {
        return std::tuple(options.settings.release, options.settings.isReleaseGiven(), options.settings.given,
                          options.settings.topics, options.kind, options.now, options.source);
    };
    return whole_.state != Check::None && key(wholeGiven_) == key(given());
}

void Document::checkCase(bool withRecords)
{
    if (!isLogDir() || case_ == nullptr || stage_ != Stage::Ready || isCaseCheckCurrent()) {
        return;
    }
    withRecords = withRecords || !whole_.options.decodeLimitBytes;
    whole_ = {Check::Reading, case_,
              core::AssessOptions::atDepth(withRecords ? std::optional(core::Depth::Decode) : std::nullopt),
              std::make_shared<CheckInbox>()};
    whole_.options.cache = checkCache_;
    wholeGiven_ = given();
    wholeError_.reset();
    worstSoFar_.clear();
    caseTimer_.start();
    run<SharedAssessment>(
        this, {QStringLiteral("partitions"), JobSlot::Lasting}, tr("Checking partitions"),
        [work = CaseReading{glance_->opened.directory, glance_->root, checkedMap_, case_, whole_.options,
                            whole_.inbox}](const core::RunContext& context) {
            return sharedUnlessStopped(withEntriesPlaced(readCase(work, context), *work.subject, context), context);
        },
        [this, inbox = whole_.inbox](const core::Result<SharedAssessment>& result) {
            if (inbox == whole_.inbox) {
                endCaseCheck(result);
            }
        });
    refreshVerdict();
}

void Document::endCaseCheck(const core::Result<SharedAssessment>& result)
{
    caseTimer_.stop();
    if (whole_.inbox != nullptr) {
        takeCaseNews();
    }
    whole_.state = Check::Ended;
    if (result) {
        whole_.assessment = result.value();
        advise(whole_, {QStringLiteral("partitions"), JobSlot::Lasting});
    } else {
        wholeError_ = result.error();
    }
    publishCheck();
}

void Document::takeCaseNews()
{
    ReplicaNews news;
    std::vector<core::Finding> worst;
    {
        const std::scoped_lock lock(whole_.inbox->mutex);
        news.swap(whole_.inbox->replicas);
        worst.swap(whole_.inbox->findings);
    }
    for (const auto& [number, status] : news) {
        replicas_.at(number) = status;
    }
    emit replicasChecked(news);
    if (!worst.empty()) {
        worstSoFar_ = std::move(worst);
        refreshVerdict();
    }
}

void Document::forgetCase()
{
    if (JobHandle* const job = slots_.value(slotKey(this, QStringLiteral("partitions"))).first) {
        job->stop();
    }
    caseTimer_.stop();
    whole_ = {.options = whole_.options};
    wholeCase_.reset();
    wholeError_.reset();
    worstSoFar_.clear();
    checkedMap_.reset();
}

/// The new glance has the same replicas, and the same files in the open one.
bool Document::fitsCheckedCase() const
{
    if (checkedMap_ == nullptr ||
        !std::ranges::equal(checkedMap_->replicas, caseMap().replicas, {}, &CaseReplica::dir, &CaseReplica::dir)) {
        return false;
    }
    const CaseReplica* const open = openReplica();
    const std::uint64_t known = open != nullptr ? replicas_.at(checkedMap_->byDir.at(open->dir)).identity : 0;
    return known == 0 || known == core::identityOfFiles(partition()->files);
}

/// False if the assessment of the case does not fully cover the open replica as it is now.
bool Document::filterCase()
{
    const CaseReplica* const open = openReplica();
    if (open == nullptr || whole_.assessment == nullptr || !whole_.assessment->coverage.isComplete() ||
        whole_.assessment->coverage.live || !isCaseCheckCurrent()) {
        return false;
    }
    const std::shared_ptr<const ReplicaShare> share = replicas_.at(checkedMap_->byDir.at(open->dir)).share;
    if (share == nullptr) {
        return false;
    }
    own_ = {.state = Check::Ended,
            .assessment = std::make_shared<const core::Assessment>(
                partOf(*whole_.subject, *whole_.assessment, open->dir, *share))};
    if (!std::exchange(filtered_, true)) {
        stage_ = Stage::Ready; // there is no provisional verdict
        error_.reset();
        depth_ = core::Depth::Decode;
        checkClock_.start();
        endPass(own_.assessment);
    }
    return true;
}

void Document::takeFindings()
{
    if (own_.inbox == nullptr || collecting_) {
        return;
    }
    std::vector<core::Finding> fresh;
    {
        const std::scoped_lock lock(own_.inbox->mutex);
        fresh.swap(own_.inbox->findings);
    }
    if (!fresh.empty()) {
        findings_.insert(findings_.end(), std::make_move_iterator(fresh.begin()), std::make_move_iterator(fresh.end()));
        core::sortFindings(findings_);
        publishFindings();
    }
}

void Document::publishFindings()
{
    refreshVerdict();
    emit findingsChanged();
}

core::Coverage Document::coverage() const
{
    const SharedAssessment checked = isLogDir() ? whole_.assessment : own_.assessment;
    const std::optional<core::Error>& error = isLogDir() && !error_ ? wholeError_ : error_;
    core::Coverage covered = checked != nullptr ? checked->coverage : core::Coverage{};
    covered.live = covered.live || isLive();
    if (!isLogDir()) {
        covered.depth = depth_;
    } else if (checked == nullptr) {
        covered.partitions = caseMap().replicas.size();
    }
    const bool reading = stage_ == Stage::Opening || stage_ == Stage::Checking;
    if (!reading && error) {
        covered.progress = core::Coverage::Progress::Stopped;
        covered.addUnreadable(*error);
    } else if (reading || checked == nullptr) {
        covered.progress = core::Coverage::Progress::Reading;
    }
    return covered;
}

void Document::refreshVerdict()
{
    if (const SharedAssessment checked = assessment(); checked != nullptr && stage_ == Stage::Ready) {
        verdict_ = checked->verdict;
    } else { // provisional: the prediction is often known long before the check ends
        const StartHandle start = stage_ == Stage::Checking ? starts_->current() : nullptr;
        verdict_ = core::verdictOf(isLogDir() ? worstSoFar_ : findings_,
                                   start != nullptr
                                       ? core::startOutlook(*start, partition()->highWatermark, starts_->isKindKnown())
                                       : core::StartOutlook{},
                                   coverage());
    }
    emit verdictChanged();
}

} // namespace ui
