#pragma once
// The open case, and the place in it that a window shows. Its jobs, its checks, the following of a live log and the
// user's work are classes of their own: jobs.h, checks.h, following.h and kept_work.h.

#include <QObject>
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
#include "core/storage/settings/settings.h"
#include "ui/document/case_reading.h"
#include "ui/document/starts.h"
#include "ui/document/stored_results.h"

namespace ui {

class BatchIndexes;
class Checks;
class Following;
class Jobs;
class KeptWork;
struct RecalledWork;

/// What a glance tells: shown within 150 ms, never changed afterwards (a reload makes a new one).
struct Glance {
    core::Opened opened;
    std::shared_ptr<const core::RootState> root;         // never null
    std::shared_ptr<const core::PartitionDir> partition; // null: a log dir, or a root file
    std::vector<core::SegmentGlance> segments;           // as partition->segments
    std::optional<core::Offset> logEnd;
    std::vector<std::string> partitionDirs;             // of a log dir
    std::vector<std::optional<bool>> cleanShutdowns;    // by log dir shown; unknown without root files
    std::uint64_t identityOfRoots = 0; // of their root files
    std::shared_ptr<const CaseMap> map;                 // of the whole input; never null
    std::shared_ptr<const core::CaseEvidence> evidence; // the paths that hold only logs and settings; never null
    std::vector<std::string> dataPaths;                 // the others
};

/// The directory no longer has the files that were listed.
bool hasChanged(const core::PartitionDir& partition);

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
    QString failure() const; // Failed: one sentence
    /// Set if the paths are stored results. There are no files to show then, so the stage is Failed.
    SharedResults mergedResults() const { return mergedResults_; }

    const Glance& glance() const { return *glance_; }
    std::shared_ptr<const Glance> sharedGlance() const { return glance_; }
    bool hasGlance() const { return glance_ != nullptr; }
    const core::PartitionDir* partition() const { return hasGlance() ? glance_->partition.get() : nullptr; }
    std::shared_ptr<const core::PartitionDir> sharedPartition() const
    {
        return hasGlance() ? glance_->partition : nullptr;
    }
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
    const core::Settings& givenSettings() const;
    void setGivenSettings(const core::Settings& given);
    /// The reference time of the check and the pages; nothing: the latest time in the files.
    std::optional<core::TimestampMs> now() const;
    void setNow(std::optional<core::TimestampMs> time);
    /// The user's word on whether files without a clean shutdown are a live copy or those of a crashed broker.
    core::StartOptions::Source statedSource() const;
    void setStatedSource(core::StartOptions::Source source);
    /// Log lines that the user pasted, which the files then answer. They replace the earlier ones.
    const std::string& pastedLog() const;
    void setPastedLog(const std::string& text);
    bool isPrediction() const { return after_.directory != nullptr; }
    /// The broker in mind and what its next start does here.
    Starts& starts() const { return *starts_; }
    /// What the metadata log of the log dir says; null when it has none, and until it has been read.
    std::shared_ptr<const core::ClusterState> cluster() const;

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

    /// Increases when earlier results may no longer describe the files. Navigation keeps it.
    quint64 generation() const { return generation_; }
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
    /// Takes over what the user chose, without checking again.
    void applyChoices();

signals:
    void stageChanged();
    void glanceReady();
    void settingsChanged(); // by the cluster metadata or the user
    void settingsReady();   // hasSettings() became true, or the settings changed
    void changeUndone();    // the files are read again next
    void filesChanged();    // files on disk are no longer as they were read

private:
    friend class BatchIndexes;
    friend class Checks;
    friend class Following;
    friend class Jobs;
    friend class KeptWork;

    void forgetCase();
    void begin();
    std::optional<core::Opened> openedArchive() const; // to go on with: nothing is unpacked again
    void startGlance(std::optional<core::Opened> known = {});
    void fitScope();
    void adoptGlance(std::shared_ptr<const Glance> glance);
    void recogniseCase();
    void adoptCase();
    void takeChoices();
    bool takeRecalled(const RecalledWork& recalled);
    void fail(const core::Error& error);
    void failUnlessResults(const core::Error& error, const std::vector<std::string>& paths);
    void setStage(Stage stage);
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
    Stage stage_ = Stage::Opening;
    SharedResults mergedResults_;
    std::shared_ptr<const Glance> glance_;
    core::Settings settings_;
    std::shared_ptr<core::CheckCache> checkCache_;
    std::shared_ptr<const core::Case> case_;
    QTimer changeTimer_;
    std::optional<core::Error> openingError_;
    bool changeReported_ = false;

    KeptWork* work_ = nullptr;
    Jobs* jobs_ = nullptr;
    Checks* checks_ = nullptr;
    Following* following_ = nullptr;
    BatchIndexes* batchIndexes_ = nullptr;
    Starts* starts_;
};

} // namespace ui
