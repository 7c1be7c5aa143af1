#pragma once
// What the checks have found in what a document shows, and which of the two answers for it. A case is assessed once
// (case_check.h), and a replica that is opened from it shows its part of that. Otherwise the replica has a check of its
// own (replica_check.h).

#include <QObject>

#include <memory>
#include <optional>
#include <vector>

#include "core/diagnosis/incidents/assessment.h"
#include "ui/document/case_problems.h"
#include "ui/document/case_reading.h"
#include "ui/document/scan_reach.h"

namespace ui {

class CaseCheck;
class Document;
class ReplicaCheck;

class Checks : public QObject {
    Q_OBJECT
public:
    static Checks& of(const Document& document);

    explicit Checks(Document& document);

    /// Checks once more.
    void start();
    /// The same after the Kafka version or the kind of shutdown changed. What was read before comes from the cache.
    void judgeAgain();

    /// Of the open replica, worst first. They grow while it is checked.
    const std::vector<core::Finding>& findings() const;
    const core::Verdict& verdict() const { return verdict_; }
    core::Coverage coverage() const;
    /// Of the open replica's check, while it reads or after it was stopped. Nothing: the whole log was read.
    std::optional<ScanReach> scanReach() const;

    /// Of the open replica, or else of the whole case. Null until the check has ended; its steps follow later.
    SharedAssessment assessment() const;
    /// That of the whole case, also while a replica is open. Null unless the case was shown since its files changed.
    SharedAssessment caseAssessment() const;
    /// Those of caseAssessment(). After a repair, and until the case is checked again, those that it left alone.
    std::vector<CaseProblem> caseProblems() const;
    /// assessment() is the case's, or a part of it.
    bool usesCaseAssessment() const;
    /// The check and the rehearsal of its steps have ended, or were stopped.
    bool isAssessed() const;
    /// The worst problem that the check of the case has found before its end, or null.
    const core::Finding* worstSoFar() const;
    /// What replicasChecked() refers to; null until the case is shown. Its content is that of Document::caseMap().
    std::shared_ptr<const CaseMap> checkedMap() const;

    const CaseCheck& caseCheck() const { return *caseCheck_; }
    const ReplicaCheck& replicaCheck() const { return *replicaCheck_; }

signals:
    void findingsChanged();
    void verdictChanged();
    void scanAdvanced(); // scanReach() has changed
    void assessed();     // isAssessed() became true
    void replicasChecked(const ui::ReplicaNews& news);

private:
    friend class Document;       // it tells of other files, and its stage follows the check of a replica
    friend struct DocumentProbe; // for tests

    /// The document shows other files now. No signal is sent, because it first tells of them itself.
    void adoptGlance();
    void checkWhatIsShown();
    /// The case could not be opened, so there is nothing to check.
    void fail(const core::Error& error);
    void abandonReplica();
    void forgetReplica();
    void forgetCase();
    /// For caseProblems(), until the case is checked again.
    void keepProblems() { unchangedProblems_ = caseProblems(); }
    /// The same after a change to these partition dirs. Without any, anything can have changed.
    void keepProblemsOutside(const std::vector<std::string>& dirs);

    bool canCheckCase() const;
    void checkCaseIfDue();
    void refreshVerdict();
    void publish();

    Document& document_;
    CaseCheck* caseCheck_;
    ReplicaCheck* replicaCheck_;
    core::Verdict verdict_;
    std::vector<CaseProblem> unchangedProblems_; // of the case before the last change
};

} // namespace ui
