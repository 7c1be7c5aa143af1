#pragma once
// The user's work on the case of one document. It is recalled before the document shows anything, and each edit is
// stored at once (work_store.h).

#include <QObject>

#include <vector>

#include "core/diagnosis/incidents/assessment.h"
#include "ui/document/case_work.h"
#include "ui/document/recalled_work.h"

namespace ui {

class Document;

class KeptWork : public QObject {
    Q_OBJECT
public:
    static KeptWork& of(const Document& document);

    explicit KeptWork(Document& document);

    const CaseWork& get() const { return work_; }
    /// An edit before the work is recalled, such as an option of the program, takes precedence over it.
    void edit(const WorkEdit& change);

    /// As the check and the report take them.
    core::CopyPaths copies() const;

    bool isRecalled() const { return isRecalled_; }
    /// For forgetStoredWork(). Empty while nothing is stored.
    QString storedKey() const;
    /// What recalling found, without the work itself.
    const RecallNotes& notes() const { return notes_; }

    /// For files that are not there the next time, such as a fresh copy of the demo.
    void keepInMemory() { isInMemory_ = true; }
    /// For a document that opens the case again, with more paths.
    struct HandOver {
        CaseWork work = {};
        QString key = {}; // empty: it was not recalled yet
        bool isInMemory = false;
        bool isStored = false;
    };
    HandOver handOver() const { return {work_, key_, isInMemory_, isStored_}; }
    void continueFrom(const HandOver& earlier);
    /// Adds the work of a saved case once the files are open, unless they are of another cluster than these.
    void takeSaved(CaseWork saved, const QStringList& clusterIds);

signals:
    void changed();
    void stored(); // for the first time
    void storingFailed(const core::Error& error);

private:
    friend class Document;

    /// For the job that opens the files.
    RecallRequest recallRequest() const;
    /// Returns the paths that belong to the case, which may be more than the document has opened.
    QStringList adopt(const RecalledWork& recalled);
    void mergeSaved(const QStringList& clusterIds);
    void moveOldPins(const RecalledWork& recalled);
    QStringList choosePaths(bool isOfFiles);
    void stateSource(core::StartOptions::Source source, std::uint64_t identityOfRoots);
    /// A new copy at the same path may have been taken in another way than the one that the user was asked about.
    void dropOutdatedSource(std::uint64_t identityOfRoots);
    void store(const WorkEdit& change);

    Document& document_;
    CaseWork work_;
    QString key_;
    RecallNotes notes_;
    std::vector<WorkEdit> earlyEdits_;
    std::optional<CaseWork> saved_;
    QStringList clusterIdsOfSaved_;
    bool isRecalled_ = false;
    bool isInMemory_ = false;
    bool isStored_ = false;
    bool isContinued_ = false;
    bool isSourceStatedNow_ = false; // rather than recalled
};

} // namespace ui
