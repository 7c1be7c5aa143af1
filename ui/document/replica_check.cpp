#include "ui/document/replica_check.h"

#include <algorithm>
#include <array>
#include <set>

#include "core/diagnosis/check_case/assess.h"
#include "core/diagnosis/check_case/case_progress.h"
#include "core/diagnosis/check_case/first_glance.h"
#include "core/io/path.h"
#include "core/remedy/steps/case_fixes.h"
#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/document/kept_work.h"

namespace ui {

namespace {

/// While a check runs, the window sorts and judges its findings again and again. The others wait for its end.
constexpr std::size_t kMostEarlyFindings = 1000;

/// Puts the findings into the inbox as they are found, beginning with the problems that a glance shows.
core::Assessment assessInto(CheckInbox& inbox, const core::Case& subject, const core::AssessOptions& options,
                            const core::RunContext& context)
{
    std::array<std::size_t, 2> told = {};                   // notes and problems
    std::set<std::pair<std::string, std::string>> problems; // by id and file; the glance and the check share many
    const auto tell = [&](core::Finding finding) {
        const std::scoped_lock lock(inbox.mutex);
        const bool isProblem = core::isProblem(finding);
        const bool isRepeat = isProblem && !problems.emplace(finding.id, finding.file).second;
        if (!isRepeat && ++told.at(isProblem ? 1 : 0) <= kMostEarlyFindings) {
            inbox.findings.push_back(std::move(finding));
        }
    };

    const core::CaseSize size = core::sizeOfCase(subject, context);
    core::glanceFirst(subject, size, context, tell);

    // The repairs are simulated by another job, so damage must not add to the total of this one.
    core::CaseProgress progress(size.logBytes, context);
    return core::assess(subject, options, progress.context(),
                        {.early = tell, .partition = progress.following(subject, {}).partition});
}

core::Result<SharedAssessment> readOpenReplica(const CheckPass& pass, const std::string& dir,
                                               const core::RunContext& context)
{
    core::AssessOptions options = pass.options;
    options.reached = [inbox = pass.inbox, name = core::lastName(dir)](const std::string& read,
                                                                       const std::optional<core::UnreadPlace>& next) {
        const std::scoped_lock lock(inbox->mutex);
        if (inbox->unread && core::lastName(read) == name) {
            inbox->unread = next;
        }
    };
    return finishReading(pass, assessInto(*pass.inbox, *pass.subject, options, context), context);
}

std::optional<core::UnreadPlace> firstPlaceIn(const core::PartitionDir& partition)
{
    if (partition.logBytes() == 0) {
        return std::nullopt;
    }
    const core::Offset first = partition.segments.front().base;
    return core::UnreadPlace{.segment = first, .offset = first};
}

} // namespace

ReplicaCheck::ReplicaCheck(Document& document)
    : QObject(&document)
    , document_(document)
{
    inboxTimer_.setInterval(kInboxIntervalMs);
    connect(&inboxTimer_, &QTimer::timeout, this, &ReplicaCheck::takeNews);
}

void ReplicaCheck::start()
{
    assessment_.reset();
    clock_.start();
    pass_ = {document_.subject(), core::AssessOptions(), std::make_shared<CheckInbox>()};
    pass_.options.cache = document_.checkCache();
    pass_.options.copies = KeptWork::of(document_).copies();
    unread_ = firstPlaceIn(*document_.partition());
    pass_.inbox->unread = unread_;

    state_ = CheckState::Reading;
    keepsEarlierFindings_ = !findings_.empty();
    isPartOfCase_ = false;
    error_.reset();
    emit passStarted();

    inboxTimer_.start();
    Jobs::of(document_).run<SharedAssessment>(
        this, QStringLiteral("check"), Document::tr("Checking records"),
        std::bind_front(readOpenReplica, pass_, document_.partition()->dir),
        [this, inbox = pass_.inbox](const core::Result<SharedAssessment>& result) {
            if (inbox == pass_.inbox) { // it is about the files that are shown
                endPass(result);
            }
        });
}

void ReplicaCheck::takeNews()
{
    {
        const std::scoped_lock lock(pass_.inbox->mutex);
        unread_ = pass_.inbox->unread;
    }
    if (!keepsEarlierFindings_) {
        addFindingsOfInbox();
    }
    emit advanced();
}

void ReplicaCheck::addFindingsOfInbox()
{
    std::vector<core::Finding> fresh;
    {
        const std::scoped_lock lock(pass_.inbox->mutex);
        fresh.swap(pass_.inbox->findings);
    }
    if (keepsEarlierFindings_) {
        std::set<std::pair<std::string, std::string>> known;
        for (const core::Finding& finding : findings_) {
            known.emplace(finding.id, finding.file);
        }
        std::erase_if(fresh, [&known](const core::Finding& each) { return known.contains({each.id, each.file}); });
    }
    if (!fresh.empty()) {
        std::ranges::move(fresh, std::back_inserter(findings_));
        core::sortFindings(findings_);
        emit findingsChanged();
    }
}

void ReplicaCheck::endPass(const core::Result<SharedAssessment>& result)
{
    inboxTimer_.stop();
    if (result) {
        unread_.reset();
        assessment_ = result.value();
        findings_ = assessment_->findings;
        emit findingsChanged();
    } else if (pass_.inbox != nullptr) {
        takeNews();
        addFindingsOfInbox(); // no result will replace the earlier findings, so these join them
    }

    tookMs_ = clock_.elapsed();
    error_ = result ? std::nullopt : std::optional(result.error());
    state_ = CheckState::Ended;
    if (result && !isPartOfCase_) {
        pass_.found = assessment_;
        advise();
    }
    emit advanced();
    emit readingEnded();
}

void ReplicaCheck::followCopies()
{
    if (pass_.takeCopies(KeptWork::of(document_).copies())) {
        advise();
    }
}

void ReplicaCheck::advise()
{
    state_ = CheckState::Advising;
    const auto adopt = [this, inbox = pass_.inbox](const core::Result<SharedAssessment>& result) {
        if (inbox != pass_.inbox) {
            return;
        }
        state_ = CheckState::Ended;
        takeAdvice(result ? result.value() : pass_.found); // earlier steps may count on other copies
        pass_.releaseNeedlessFindings();
        emit advised();
    };
    Jobs::of(document_).run<SharedAssessment>(this, QStringLiteral("check"), titleOfAdvising(*assessment_),
                                              std::bind_front(adviseAfter, pass_), adopt);
}

void ReplicaCheck::takeAdvice(const SharedAssessment& withSteps)
{
    assessment_ = withSteps;

    const core::CaseFixes& fixes = core::fixesOf(assessment_.get());
    const auto hasOtherFix = [&fixes](const core::Finding& each) {
        return fixes.fixOf(each).how != core::CaseFixes().fixOf(each).how;
    };
    if (std::ranges::any_of(findings_, hasOtherFix)) {
        emit findingsChanged();
    }
}

void ReplicaCheck::takeFromCase(const SharedAssessment& part)
{
    abandon();
    isPartOfCase_ = true;
    error_.reset();
    clock_.start();
    endPass(part);
}

void ReplicaCheck::fail(const core::Error& error)
{
    unread_ = firstPlaceIn(*document_.partition());
    clock_.start();
    endPass(error);
}

void ReplicaCheck::abandon()
{
    inboxTimer_.stop();
    state_ = CheckState::Idle;
    pass_ = {};
    isPartOfCase_ = false;
    unread_.reset();
}

void ReplicaCheck::forget()
{
    abandon();
    assessment_.reset();
    findings_.clear();
    error_.reset();
    tookMs_ = 0;
}

std::optional<ScanReach> ReplicaCheck::reach() const
{
    if (!unread_) {
        return std::nullopt;
    }
    if (state_ == CheckState::Reading) {
        return ScanReach{.segment = unread_->segment, .position = unread_->position, .offset = unread_->offset};
    }
    // Most findings are made at the end of their segment, so one that was read in part counts as not read.
    return ScanReach{.isStopped = true, .segment = unread_->segment, .offset = unread_->segment};
}

} // namespace ui
