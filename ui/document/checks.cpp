#include "ui/document/checks.h"

#include "ui/document/case_check.h"
#include "ui/document/document.h"
#include "ui/document/kept_work.h"
#include "ui/document/replica_check.h"

namespace ui {

Checks& Checks::of(const Document& document)
{
    return *document.checks_;
}

Checks::Checks(Document& document)
    : QObject(&document)
    , document_(document)
    , caseCheck_(new CaseCheck(document))
    , replicaCheck_(new ReplicaCheck(document))
{
    connect(&document.starts(), &Starts::predicted, this, &Checks::refreshVerdict);
    connect(&document.starts(), &Starts::contextChanged, this, &Checks::checkCaseIfDue);

    connect(&KeptWork::of(document), &KeptWork::changed, caseCheck_, &CaseCheck::followCopies);
    connect(&KeptWork::of(document), &KeptWork::changed, replicaCheck_, &ReplicaCheck::followCopies);

    connect(caseCheck_, &CaseCheck::replicasChecked, this, &Checks::replicasChecked);
    connect(caseCheck_, &CaseCheck::worstChanged, this, &Checks::refreshVerdict);
    connect(caseCheck_, &CaseCheck::readingEnded, this, &Checks::publish);
    connect(caseCheck_, &CaseCheck::advised, this, [this] {
        if (const SharedAssessment part = replicaCheck_->isPartOfCase() ? caseCheck_->partOfOpenReplica() : nullptr) {
            replicaCheck_->takeAdvice(part);
        }
        publish();
    });

    connect(replicaCheck_, &ReplicaCheck::passStarted, this, [this] { document_.setStage(Document::Stage::Checking); });
    connect(replicaCheck_, &ReplicaCheck::advanced, this, &Checks::scanAdvanced);
    connect(replicaCheck_, &ReplicaCheck::findingsChanged, this, [this] {
        // These findings come with their verdict, which is announced when the pass or its steps have ended.
        if (const SharedAssessment ended = replicaCheck_->assessment()) {
            verdict_ = ended->verdict;
        } else {
            refreshVerdict();
        }
        emit findingsChanged();
    });
    connect(replicaCheck_, &ReplicaCheck::readingEnded, this, [this] {
        document_.setStage(Document::Stage::Ready); // which renews the verdict
        if (isAssessed()) {
            emit assessed();
        }
    });
    connect(replicaCheck_, &ReplicaCheck::advised, this, &Checks::publish);
}

void Checks::start()
{
    if (canCheckCase()) {
        caseCheck_->start();
    } else if (document_.partition() != nullptr && document_.hasSettings()) {
        replicaCheck_->start();
    } else if (document_.partition() != nullptr &&
               document_.stage() == Document::Stage::Ready) { // stopped before its case was recognised
        document_.setStage(Document::Stage::Checking);
        document_.recogniseCase();
    }
}

void Checks::judgeAgain()
{
    if (document_.partition() != nullptr && document_.hasSettings()) {
        replicaCheck_->start();
    }
}

bool Checks::canCheckCase() const
{
    return document_.isLogDir() && document_.hasSettings() && document_.stage() == Document::Stage::Ready;
}

void Checks::checkCaseIfDue()
{
    if (canCheckCase() && !caseCheck_->isCurrent()) {
        caseCheck_->start();
    }
}

void Checks::checkWhatIsShown()
{
    if (document_.partition() == nullptr) {
        checkCaseIfDue();
    } else if (const SharedAssessment part = caseCheck_->partOfOpenReplica()) {
        document_.stage_ = Document::Stage::Ready; // there is no provisional verdict
        replicaCheck_->takeFromCase(part);
    } else {
        start();
    }
}

void Checks::forgetCase()
{
    caseCheck_->forget();
}

void Checks::abandonReplica()
{
    replicaCheck_->abandon();
}

void Checks::forgetReplica()
{
    replicaCheck_->forget();
}

void Checks::adoptGlance()
{
    if (document_.isLogDir()) {
        caseCheck_->adoptMap(document_.glance().map);
    }
    replicaCheck_->forget();
    verdict_ = assessment() != nullptr ? assessment()->verdict : core::verdictOf({}, {}, coverage());
}

void Checks::fail(const core::Error& error)
{
    if (document_.partition() != nullptr) {
        replicaCheck_->fail(error);
    } else {
        caseCheck_->fail(error);
    }
}

void Checks::keepProblemsOutside(const std::vector<std::string>& dirs)
{
    unchangedProblems_ = dirs.empty() ? std::vector<CaseProblem>() : caseProblems();
    dropChangedProblems(unchangedProblems_, dirs);
}

void Checks::publish()
{
    refreshVerdict();
    if (isAssessed()) {
        emit assessed();
    }
}

bool Checks::isAssessed() const
{
    if (document_.stage() != Document::Stage::Ready) {
        return document_.stage() == Document::Stage::Failed;
    }
    if (document_.isLogDir()) {
        return caseCheck_->state() == CheckState::Ended && (caseCheck_->error() || caseCheck_->isCurrent());
    }
    return (replicaCheck_->isPartOfCase() ? caseCheck_->state() : replicaCheck_->state()) != CheckState::Advising;
}

SharedAssessment Checks::assessment() const
{
    if (document_.isLogDir()) {
        return caseAssessment();
    }
    return document_.stage() == Document::Stage::Ready && !replicaCheck_->error() ? replicaCheck_->assessment()
                                                                                  : nullptr;
}

SharedAssessment Checks::caseAssessment() const
{
    return caseCheck_->assessment();
}

bool Checks::usesCaseAssessment() const
{
    return document_.isLogDir() || replicaCheck_->isPartOfCase();
}

const core::Finding* Checks::worstSoFar() const
{
    return caseCheck_->worstSoFar().empty() ? nullptr : &caseCheck_->worstSoFar().front();
}

std::shared_ptr<const CaseMap> Checks::checkedMap() const
{
    return caseCheck_->map();
}

const std::vector<core::Finding>& Checks::findings() const
{
    return replicaCheck_->findings();
}

std::optional<ScanReach> Checks::scanReach() const
{
    return replicaCheck_->reach();
}

std::vector<CaseProblem> Checks::caseProblems() const
{
    if (caseAssessment() != nullptr) {
        return problemsOfCase(*caseAssessment());
    }
    return document_.isLogDir() ? std::vector<CaseProblem>() : unchangedProblems_;
}

core::Coverage Checks::coverage() const
{
    const SharedAssessment checked = document_.isLogDir() ? caseAssessment() : replicaCheck_->assessment();
    const std::optional<core::Error>& ofCheck = document_.isLogDir() ? caseCheck_->error() : replicaCheck_->error();
    const std::optional<core::Error>& error =
        document_.stage() == Document::Stage::Failed ? document_.openingError_ : ofCheck;
    core::Coverage covered = checked != nullptr ? checked->coverage : core::Coverage{};
    covered.live = covered.live || document_.isLive();
    if (document_.isLogDir() && checked == nullptr) {
        covered.partitions = document_.caseMap().replicas.size();
    }
    const bool reading =
        document_.stage() == Document::Stage::Opening || document_.stage() == Document::Stage::Checking;
    if (!reading && error) {
        covered.progress = core::Coverage::Progress::Stopped;
        covered.addUnreadable(*error);
    } else if (reading || checked == nullptr) {
        covered.progress = core::Coverage::Progress::Reading;
    }
    return covered;
}

void Checks::refreshVerdict()
{
    if (const SharedAssessment checked = assessment();
        checked != nullptr && document_.stage() == Document::Stage::Ready) {
        verdict_ = checked->verdict;
    } else { // provisional: the prediction is often known long before the check ends
        const StartHandle start =
            document_.stage() == Document::Stage::Checking ? document_.starts().current() : nullptr;
        verdict_ = core::verdictOf(document_.isLogDir() ? caseCheck_->worstSoFar() : findings(),
                                   start != nullptr ? core::startOutlook(*start, document_.partition()->highWatermark,
                                                                         document_.starts().isKindKnown())
                                                    : core::StartOutlook{},
                                   coverage());
    }
    emit verdictChanged();
}

} // namespace ui
