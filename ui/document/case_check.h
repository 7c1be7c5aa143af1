#pragma once
// The check of a whole case. It goes on while the user opens replicas, and its result is kept until the files or the
// user's choices change.
//
//   Idle --start()--> Reading --> Advising --> Ended
//
// A stop or an error leads straight to Ended, and forget() back to Idle.

#include <QObject>
#include <QTimer>

#include "ui/document/check_pass.h"

namespace ui {

class Document;

class CaseCheck : public QObject {
    Q_OBJECT
public:
    explicit CaseCheck(Document& document);

    /// Takes the list of replicas, unless it has one.
    void adoptMap(std::shared_ptr<const CaseMap> map);
    void start();
    /// The case could not even be opened.
    void fail(const core::Error& error) { endReading(error); }
    void forget();
    /// Makes the steps again if the user has added or removed a copy.
    void followCopies();

    CheckState state() const { return state_; }
    /// It runs or ran with what the user has chosen now.
    bool isCurrent() const;
    /// The document's glance has the same replicas, and the same files in the open one.
    bool fitsGlance() const;

    SharedAssessment assessment() const { return assessment_; }
    /// What concerns the open replica. Null unless this check fully covers it as it is now.
    SharedAssessment partOfOpenReplica() const;
    const std::optional<core::Error>& error() const { return error_; }
    const std::vector<core::Finding>& worstSoFar() const { return worstSoFar_; } // at most one
    std::shared_ptr<const CaseMap> map() const { return map_; }
    /// The partition dirs whose check has not ended.
    std::vector<std::string> unreadDirs() const;

signals:
    void replicasChecked(const ui::ReplicaNews& news);
    void worstChanged();
    void readingEnded();
    void advised();

private:
    friend struct DocumentProbe; // for tests

    void takeNews();
    void endReading(const core::Result<SharedAssessment>& result);
    void advise();

    Document& document_;
    CheckState state_ = CheckState::Idle;
    CheckPass pass_;
    core::StartOptions given_; // what `pass_` is for
    SharedAssessment assessment_;
    std::optional<core::Error> error_;
    std::vector<core::Finding> worstSoFar_;
    std::shared_ptr<const CaseMap> map_;
    std::vector<ReplicaStatus> replicas_; // as in `map_`
    QTimer inboxTimer_;
};

} // namespace ui
