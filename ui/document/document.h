#pragma once
// One opened path: owns the jobs and caches of everything that is read from it. Panels never read files; they hand
// the document a piece of core work and get its result back on the GUI thread.

#include <QCache>
#include <QElapsedTimer>
#include <QHash>
#include <QObject>
#include <QSet>
#include <QString>
#include <QStringList>
#include <QTimer>

#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "core/change/executor.h"
#include "core/diagnosis/incidents/assessment.h"
#include "core/storage/internal_topics/cluster_state.h"
#include "core/storage/open/open.h"
#include "core/storage/segment/partition.h"
#include "core/storage/segment/walk.h"
#include "core/storage/settings/settings.h"
#include "ui/document/case_problems.h"
#include "ui/document/case_reading.h"
#include "ui/document/scan_reach.h"
#include "ui/document/starts.h"
#include "ui/document/stored_results.h"
#include "ui/jobs/job.h"

namespace ui {

class CaseCheck;
class JobList;
class ReplicaCheck;

/// What a glance tells: shown within 150 ms, never changed afterwards (a reload makes a new one).
struct Glance {
    core::Opened opened;
    std::shared_ptr<const core::RootState> root;         // never null
    std::shared_ptr<const core::PartitionDir> partition; // null: a log dir, or a root file
    std::vector<core::SegmentGlance> segments;           // as partition->segments
    std::optional<core::Offset> logEnd;
    std::vector<std::string> partitionDirs;             // of a log dir
    std::vector<std::optional<bool>> cleanShutdowns;    // by log dir shown; unknown without root files
    std::shared_ptr<const CaseMap> map;                 // of the whole input; never null
    std::shared_ptr<const core::CaseEvidence> evidence; // the paths that hold only logs and settings; never null
    std::vector<std::string> dataPaths;                 // the others
};

/// The directory no longer has the files that were listed.
bool hasChanged(const core::PartitionDir& partition);

/// Where every batch of a segment starts, for tables with a row a batch. Made by one walk of the headers. Batches past
/// the first 4 GiB of a file are left out: no broker reads them.
struct BatchIndex {
    std::vector<std::uint32_t> positions;   // of whole batches, in order
    std::vector<core::DamagedRange> damage; // ranges that hold none
    bool complete = false;
};

/// Where a job runs: a new job in the same slot of a receiver stops the older one.
struct JobSlot {
    enum Life : std::uint8_t {
        WhileShown, // it stops when the document shows something else or reloads
        Lasting,    // such as the check of the whole log dir
        Exporting,  // it lasts, and writes a file that the user asked for
        Writing     // a repair, undo or resume; it lasts too
    };
    JobSlot(QString slotName, Life slotLife = WhileShown)
        : name(std::move(slotName))
        , life(slotLife)
    {
    }
    QString name;
    Life life;
};

class Document : public QObject {
    Q_OBJECT
public:
    enum class Stage { Opening, Checking, Ready, Failed };

    explicit Document(QString path, QObject* parent = nullptr);
    /// Several paths open as one overview.
    explicit Document(const QStringList& paths, QObject* parent = nullptr);
    /// What a start would leave: nothing of it is on disk, so nothing of it is repaired.
    explicit Document(LogDirAfter after, QString title, QObject* parent = nullptr);
    ~Document() override;

    /// Where the journals are by which the case knows earlier changes. It counts from the next time that it is read.
    void setBackupRoot(std::function<std::string()> root) { backupRoot_ = std::move(root); }

    QString path() const { return path_; }
    const QStringList& paths() const { return paths_; }
    QString title() const;     // "orders-3"
    QString placePath() const; // the partition dir or file on disk, for the status bar
    Stage stage() const { return stage_; }
    QString failure() const { return failure_; } // Failed: one sentence
    /// Set if the paths are stored results. There are no files to show then, so the stage is Failed.
    SharedResults mergedResults() const { return mergedResults_; }

    const Glance& glance() const { return *glance_; }
    std::shared_ptr<const Glance> sharedGlance() const { return glance_; }
    bool hasGlance() const { return glance_ != nullptr; }
    const core::PartitionDir* partition() const { return hasGlance() ? glance_->partition.get() : nullptr; }
    /// The opened input, with what is shown in view and what the user chose; null until hasSettings().
    std::shared_ptr<const core::Case> subject() const { return case_; }
    /// What the user chose: settings, Kafka version, kind of shutdown and time.
    core::StartOptions given() const;
    core::CaseInput input() const;
    /// Of the partition: Kafka's defaults, and what the cluster's metadata says once it has been read.
    const core::Settings& settings() const { return settings_; }
    /// The cluster's metadata has been read, or there is none.
    bool hasSettings() const { return case_ != nullptr; }
    /// What the user entered or loaded. It overrides the cluster metadata and survives a reload.
    const core::Settings& givenSettings() const { return given_; }
    void setGivenSettings(core::Settings given);
    /// The reference time of the check and the pages; nothing: the latest time in the files.
    std::optional<core::TimestampMs> now() const { return now_; }
    void setNow(std::optional<core::TimestampMs> time);
    /// The user's word on whether files without a clean shutdown are a live copy or those of a crashed broker.
    core::StartOptions::Source statedSource() const { return source_; }
    void setStatedSource(core::StartOptions::Source source);
    /// Log lines that the user pasted, which the files then answer. They replace the earlier ones.
    const std::string& pastedLog() const { return pastedLog_; }
    void setPastedLog(std::string text)
    {
        pastedLog_ = std::move(text);
        reloadAfterChange({});
    }
    bool isPrediction() const { return after_.directory != nullptr; }
    /// The broker in mind and what its next start does here.
    Starts& starts() const { return *starts_; }
    /// What the metadata log of the log dir says; null when it has none, and until it has been read.
    std::shared_ptr<const core::ClusterState> cluster() const;

    /// Worst first. Grow while checking.
    const std::vector<core::Finding>& findings() const;
    const core::Verdict& verdict() const { return verdict_; }
    qint64 checkMs() const; // how long the check took

    core::Coverage coverage() const;
    /// Of the open replica's check, while it reads or after it was stopped. Nothing: the whole log was read.
    std::optional<ScanReach> scanReach() const;
    const CaseCheck& caseCheck() const { return *caseCheck_; }
    const ReplicaCheck& replicaCheck() const { return *replicaCheck_; }

    /// Not in an archive or in memory, so that a repair can be planned.
    bool isOnDisk() const;
    /// A broker holds .lock: the files may change under us.
    bool isLive() const;
    /// Where the path belongs to a log dir whose root files are here: Up leads there.
    bool canGoUp() const;
    bool isLogDir() const { return hasGlance() && partition() == nullptr && glance_->opened.file.empty(); }

    /// Opens a partition dir of a log dir in place of it (Up leads back).
    void openPartition(const QString& dir);
    void goUp();
    /// The argument of openPartition() that leads here; empty for the whole case.
    QString place() const;

    const CaseMap& caseMap() const { return *glance_->map; }
    /// Of an open replica, its broker and topic.
    Scope scope() const;
    /// Shows the case, narrowed to this. Like every other move, it ends in glanceReady() and settingsReady().
    void setScope(Scope scope);
    QString caseTitle() const;  // "case-4711"
    QString scopeTitle() const; // "orders-3 (Broker 1)"
    ScopeReader scopeReader() const;
    const CaseReplica* openReplica() const; // null above the partitions
    /// All copies of the open partition, itself included.
    std::vector<CaseReplica> replicasOfPartition() const;
    /// All brokers, with what the user chose. Null until hasSettings(); it may stay so for a replica of a single log
    /// dir.
    std::shared_ptr<const core::Case> wholeCase() const { return wholeCase_; }
    /// What is shown is what the paths name, rather than a part of it or what lies around it.
    bool isAsGiven() const;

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
    /// What replicasChecked() refers to; null until the case is shown. Its content is that of caseMap().
    std::shared_ptr<const CaseMap> checkedMap() const;

    /// Increases when earlier results may no longer describe the files. Navigation keeps it.
    quint64 generation() const { return generation_; }
    /// A repair, undo or resume is running.
    bool isWriting() const;
    /// Such a job runs, and was not asked to stop.
    bool hasUnstopped(JobSlot::Life life) const;
    /// Forgets all that was read, since rot shows in no identity, and reads it again.
    void reload();
    /// Reads what has changed after a repair, undo or resume of these partition dirs.
    void reloadAfterChange(const std::vector<std::string>& dirs);
    /// After a follow-up was marked as done. No file of the case has changed, so its problems stay known.
    void reloadJournals();
    /// As reload(), but segments that nothing has written to are not read again.
    void reloadChangedFiles();
    bool hasWritten() const { return written_; }
    /// Another program has changed the shown files since they were read.
    bool isOutdated() const { return changeReported_; }
    std::shared_ptr<core::CheckCache> checkCache() const { return checkCache_; }
    std::shared_ptr<core::SegmentSummaries> summaries() const;
    /// Checks once more.
    void check();
    /// The same after the Kafka version or the kind of shutdown changed. What was read before comes from the cache.
    void judgeAgain();
    /// Takes over what the user chose, without checking again.
    void applyChoices();

    /// Runs `work` on the pool and calls `done` on the GUI thread. The result is dropped when `receiver` is gone, or
    /// when it started another task with the same `slot` meanwhile (that one stops the older). Work that is usually
    /// instant needs no title (job_titles.h). `work` can outlive the receiver and the document.
    template <class T>
    void run(QObject* receiver, const JobSlot& slot, const QString& title,
             std::function<core::Result<T>(const core::RunContext&)> work,
             std::function<void(const core::Result<T>&)> done);

    /// The batch index of a segment, at once when it is there, else later through batchIndexReady(): first a part of
    /// it (complete is false), then the whole. Null when it can't be made: the file is gone or unreadable.
    std::shared_ptr<const BatchIndex> batchIndex(core::Offset segment);

    std::shared_ptr<const core::PartitionDir> sharedPartition() const
    {
        return hasGlance() ? glance_->partition : nullptr;
    }

    bool isUnreadable(core::Offset segment) const { return unreadable_.contains(segment.value); }

    bool canFollow() const;
    bool isFollowing() const { return following_; }
    void setFollowing(bool on);
    /// Adds the batches up to `last` without checking the partition again.
    void extendActiveSegment(const core::BatchHeader& last, std::shared_ptr<const BatchIndex> index);
    /// Has the pages list the logs of the topic in view again, without checking them.
    void renewTopicLogs();

    /// Those with a title, which jobStarted() and jobFinished() announce.
    const std::vector<JobHandle*>& jobs() const { return jobs_; }
    /// All that take or took long enough for the user to notice.
    JobList& jobList() const { return *jobList_; }
    /// A window has one list for all its work. It must outlive the document.
    void listJobsIn(JobList& list) { jobList_ = &list; }
    /// All jobs but those that are Writing, which take a decision of their own.
    void stopAll();
    void stop(JobSlot::Life life);
    void stop(const QObject* receiver, const QString& slot);

signals:
    void stageChanged();
    void glanceReady();
    void settingsChanged(); // by the cluster metadata or the user
    void settingsReady();   // hasSettings() became true, or the settings changed
    void findingsChanged();
    void verdictChanged();
    void scanAdvanced(); // scanReach() has changed
    void assessed();     // isAssessed() became true
    void replicasChecked(const ui::ReplicaNews& news);
    void batchIndexReady(core::Offset segment);
    void jobStarted(ui::JobHandle* job);
    void jobFinished(ui::JobHandle* job);
    void changeUndone(); // the files are read again next
    void followingChanged();
    void logGrew();          // a new glance with the same segments and findings
    void topicLogsChanged(); // while a whole topic is followed
    void filesChanged();     // files on disk are no longer as they were read

private:
    friend struct DocumentProbe; // for tests

    void connectChecks();
    bool canCheckCase() const;
    void checkCaseIfDue();
    void checkWhatIsShown();
    void forgetCase();
    void publishCheck();
    static QString slotKey(const QObject* receiver, const QString& name);
    void refreshVerdict();
    void begin();
    std::optional<core::Opened> openedArchive() const; // to go on with: nothing is unpacked again
    void startGlance(std::optional<core::Opened> known = {});
    void fitScope();
    void adoptGlance(std::shared_ptr<const Glance> glance);
    void recogniseCase();
    void adoptCase();
    void fail(const core::Error& error);
    void failUnlessResults(const core::Error& error, const std::vector<std::string>& paths);
    void setStage(Stage stage);
    void adopt(QObject* receiver, const JobSlot& slot, JobHandle* job);
    void forget(JobHandle* job);
    void keepBatchIndex(qint64 segment, std::shared_ptr<const BatchIndex> index);
    void lookForChanges();

    std::function<std::string()> backupRoot_;
    QString path_;
    QStringList paths_;
    quint64 generation_ = 0;
    LogDirAfter after_;            // instead of the path
    std::optional<QString> place_; // what is shown of the log dir: nothing chosen, "" itself, or a partition dir
    Scope scope_;                  // to which Up leads from a replica
    quint64 mapped_ = 0;           // the generation of glance_
    std::optional<std::string> givenPartition_; // that the paths name; empty: none
    bool written_ = false;
    std::shared_ptr<const core::Case> wholeCase_;
    CaseCheck* caseCheck_ = nullptr;
    ReplicaCheck* replicaCheck_ = nullptr;
    std::vector<CaseProblem> unchangedProblems_; // of the case before the last change
    Stage stage_ = Stage::Opening;
    QString failure_;
    SharedResults mergedResults_;
    std::shared_ptr<const Glance> glance_;
    core::Settings settings_;
    core::Settings given_;
    std::shared_ptr<core::CheckCache> checkCache_;
    std::optional<core::TimestampMs> now_;
    core::StartOptions::Source source_ = core::StartOptions::Source::Auto;
    std::string pastedLog_;
    std::shared_ptr<const core::Case> case_;
    core::Verdict verdict_;
    QTimer changeTimer_;
    std::optional<core::Error> openingError_;
    bool following_ = false;
    bool changeReported_ = false;
    std::vector<JobHandle*> jobs_;
    JobList* jobList_ = nullptr;
    QHash<QString, std::pair<JobHandle*, JobSlot::Life>> slots_;
    QCache<qint64, std::shared_ptr<const BatchIndex>> batchIndexes_; // costs in KiB
    QSet<qint64> unreadable_;                                        // segments without an index
    Starts* starts_;
};

template <class T>
void Document::run(QObject* receiver, const JobSlot& slot, const QString& title,
                   std::function<core::Result<T>(const core::RunContext&)> work,
                   std::function<void(const core::Result<T>&)> done)
{
    auto withSummaries = [work = std::move(work), summaries = summaries()](core::RunContext context) {
        context.summaries = summaries;
        return work(context);
    };
    auto* job = new Job<T>(title, std::move(withSummaries), this);
    adopt(receiver, slot, job);
    QObject::connect(job, &JobHandle::finished, receiver, [job, done = std::move(done)] { done(job->outcome()); });
}

} // namespace ui
