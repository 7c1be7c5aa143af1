// Which of the two checks answers for what is shown. A case is assessed once (case_check.h), and a replica that is
// opened from it shows its part of that. Otherwise the replica has a check of its own (replica_check.h).

#include "ui/document/case_check.h"
#include "ui/document/document.h"
#include "ui/document/replica_check.h"

namespace ui {

void Document::connectChecks()
{
    caseCheck_ = new CaseCheck(*this);
    connect(caseCheck_, &CaseCheck::replicasChecked, this, &Document::replicasChecked);
    connect(caseCheck_, &CaseCheck::worstChanged, this, &Document::refreshVerdict);
    connect(caseCheck_, &CaseCheck::readingEnded, this, &Document::publishCheck);
    connect(caseCheck_, &CaseCheck::advised, this, [this] {
        if (const SharedAssessment part = replicaCheck_->isPartOfCase() ? caseCheck_->partOfOpenReplica() : nullptr) {
            replicaCheck_->takeAdvice(part);
        }
        publishCheck();
    });

    replicaCheck_ = new ReplicaCheck(*this);
    connect(replicaCheck_, &ReplicaCheck::passStarted, this, [this] { setStage(Stage::Checking); });
    connect(replicaCheck_, &ReplicaCheck::advanced, this, &Document::scanAdvanced);
    connect(replicaCheck_, &ReplicaCheck::findingsChanged, this, [this] {
        refreshVerdict();
        emit findingsChanged();
    });
    connect(replicaCheck_, &ReplicaCheck::readingEnded, this, [this] {
        setStage(Stage::Ready);
        publishCheck();
    });
    connect(replicaCheck_, &ReplicaCheck::advised, this, &Document::publishCheck);
}

void Document::check()
{
    if (canCheckCase()) {
        caseCheck_->start();
    } else if (partition() != nullptr && case_ != nullptr) {
        replicaCheck_->start();
    } else if (partition() != nullptr && stage_ == Stage::Ready) { // stopped before its case was recognised
        setStage(Stage::Checking);
        recogniseCase();
    }
}

void Document::judgeAgain()
{
    if (partition() != nullptr && case_ != nullptr) {
        replicaCheck_->start();
    }
}

bool Document::canCheckCase() const
{
    return isLogDir() && case_ != nullptr && stage_ == Stage::Ready;
}

void Document::checkCaseIfDue()
{
    if (canCheckCase() && !caseCheck_->isCurrent()) {
        caseCheck_->start();
    }
}

void Document::checkWhatIsShown()
{
    if (partition() == nullptr) {
        checkCaseIfDue();
    } else if (const SharedAssessment part = caseCheck_->partOfOpenReplica()) {
        stage_ = Stage::Ready; // there is no provisional verdict
        replicaCheck_->takeFromCase(part);
    } else {
        check();
    }
}

void Document::forgetCase()
{
    caseCheck_->forget();
    wholeCase_.reset();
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
    if (stage_ != Stage::Ready) {
        return stage_ == Stage::Failed;
    }
    if (isLogDir()) {
        return caseCheck_->state() == CheckState::Ended && (caseCheck_->error() || caseCheck_->isCurrent());
    }
    return (replicaCheck_->isPartOfCase() ? caseCheck_->state() : replicaCheck_->state()) != CheckState::Advising;
}

SharedAssessment Document::assessment() const
{
    if (isLogDir()) {
        return caseAssessment();
    }
    return stage_ == Stage::Ready && !replicaCheck_->error() ? replicaCheck_->assessment() : nullptr;
}

SharedAssessment Document::caseAssessment() const
{
    return caseCheck_->assessment();
}

bool Document::usesCaseAssessment() const
{
    return isLogDir() || replicaCheck_->isPartOfCase();
}

const core::Finding* Document::worstSoFar() const
{
    return caseCheck_->worstSoFar().empty() ? nullptr : &caseCheck_->worstSoFar().front();
}

std::shared_ptr<const CaseMap> Document::checkedMap() const
{
    return caseCheck_->map();
}

const std::vector<core::Finding>& Document::findings() const
{
    return replicaCheck_->findings();
}

qint64 Document::checkMs() const
{
    return replicaCheck_->tookMs();
}

std::optional<ScanReach> Document::scanReach() const
{
    return replicaCheck_->reach();
}

std::vector<CaseProblem> Document::caseProblems() const
{
    if (caseAssessment() != nullptr) {
        return problemsOfCase(*caseAssessment());
    }
    return isLogDir() ? std::vector<CaseProblem>() : unchangedProblems_;
}

core::Coverage Document::coverage() const
{
    const SharedAssessment checked = isLogDir() ? caseAssessment() : replicaCheck_->assessment();
    const std::optional<core::Error>& ofCheck = isLogDir() ? caseCheck_->error() : replicaCheck_->error();
    const std::optional<core::Error>& error = stage_ == Stage::Failed ? openingError_ : ofCheck;
    core::Coverage covered = checked != nullptr ? checked->coverage : core::Coverage{};
    covered.live = covered.live || isLive();
    if (isLogDir() && checked == nullptr) {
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
        verdict_ = core::verdictOf(isLogDir() ? caseCheck_->worstSoFar() : findings(),
                                   start != nullptr
                                       ? core::startOutlook(*start, partition()->highWatermark, starts_->isKindKnown())
                                       : core::StartOutlook{},
                                   coverage());
    }
    emit verdictChanged();
}

} // namespace ui
