#pragma once
// The check of the open replica. It reads the log once, and shows the findings as they come.
//
//   Idle --start()--> Reading --> Advising --> Ended
//
// A stop or an error leads straight to Ended. So does takeFromCase(), for a replica that the check of its case covers.

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include "ui/document/check_pass.h"
#include "ui/document/scan_reach.h"

namespace ui {

class Document;

class ReplicaCheck : public QObject {
    Q_OBJECT
public:
    explicit ReplicaCheck(Document& document);

    void start();
    void takeFromCase(const SharedAssessment& part);
    /// The same findings, now with their steps.
    void takeAdvice(const SharedAssessment& withSteps);
    /// The case around the replica could not be opened.
    void fail(const core::Error& error);
    /// Ignores whatever its jobs still deliver. The findings stay on show until forget().
    void abandon();
    void forget();
    /// Makes the steps again if the user has added or removed a copy.
    void followCopies();

    CheckState state() const { return state_; }
    bool isPartOfCase() const { return isPartOfCase_; }
    qint64 tookMs() const { return tookMs_; }
    /// Of the last pass that came to its end.
    SharedAssessment assessment() const { return assessment_; }
    const std::vector<core::Finding>& findings() const { return findings_; }
    const std::optional<core::Error>& error() const { return error_; }
    std::optional<ScanReach> reach() const;

signals:
    void passStarted();
    void advanced();
    void findingsChanged();
    void readingEnded();
    void advised();

private:
    friend struct DocumentProbe; // for tests

    void takeNews();
    void addFindingsOfInbox();
    void endPass(const core::Result<SharedAssessment>& result);
    void advise();

    Document& document_;
    CheckState state_ = CheckState::Idle;
    CheckPass pass_;
    bool isPartOfCase_ = false;
    bool keepsEarlierFindings_ = false; // until the pass ends, so that the severity never falls while reading
    SharedAssessment assessment_;
    std::vector<core::Finding> findings_;
    std::optional<core::Error> error_;
    std::optional<core::UnreadPlace> unread_;
    QElapsedTimer clock_;
    qint64 tookMs_ = 0;
    QTimer inboxTimer_;
};

} // namespace ui
