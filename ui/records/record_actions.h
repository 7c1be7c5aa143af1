#pragma once
// Copying, following and exporting whole records. Tables hold only previews, so the records are read again in a job.

#include <QObject>

#include <functional>
#include <optional>
#include <set>

#include "core/records/query/record_list.h"
#include "core/records/query/search.h"
#include "core/remedy/repair/record_choice.h"
#include "ui/document/view.h"

class QMenu;

namespace ui {

struct StepExport;

struct RecordAddress {
    core::Offset segment = {};
    core::BatchHeader batch = {};
    core::ListPlace place = {}; // in the record list
    QString dir = {};           // as in Selection; needed only above the partitions
};

/// What an export does with the records below the log start offset.
enum class DeletedRecords : std::uint8_t {
    LeaveOut,
    Keep,
    KeepInColumn // CSV gets a column that marks them, as JSON always does
};

struct ExportScope {
    core::BatchFilter filter = {};
    std::optional<core::Offset> segment = {};
    bool readCommitted = false;
    std::shared_ptr<const std::set<core::ListPlace>> places = {}; // only these records or whole batches
    std::optional<core::RecordChoice> choice = {};                // only these, whatever the Records page shows
    std::shared_ptr<const core::RecordList> exactlyFrom = {};     // from here, instead of what is shown
    bool isMerged = false;                                        // in time order; not for chosen records
    std::shared_ptr<const core::LatestRecords> latest = {};       // only these
    DeletedRecords deleted = DeletedRecords::Keep;
    bool tellsLeftOut = false; // it stands for whole partitions, so the user hears what they lack
};

class RecordActions : public QObject {
    Q_OBJECT
public:
    RecordActions(const ViewContext& context, QWidget* parent);

    void fillMenu(QMenu& menu, const RecordAddress& record);
    void copyAsJson(const RecordAddress& record);
    /// Filters the Records page by the key of this record.
    void followKey(const RecordAddress& record);
    /// Adds an entry that asks for a file and writes the records to it.
    QAction* addExport(QMenu& menu, const QString& title, const ExportScope& scope);
    /// Asks for a file, and writes the readable records of a corrupt batch or range to it.
    void exportReadable(const core::ListPlace& unit);
    /// Asks for a file, and writes exactly these records to it. There must be some.
    void exportChoice(const core::RecordChoice& choice);
    /// Asks for a file, and does what the command of a step would do.
    void exportForStep(const StepExport& wanted);

signals:
    void aboutToFollowKey();

private:
    /// Empty if everything was read.
    static QString describeGaps(const core::SearchGaps& gaps);
    using Format = std::function<QString(const core::SearchHit&, const core::ListedPartition&)>;
    /// Reads and formats the record in a job, and passes the text to `use`.
    void read(const RecordAddress& record, const Format& format, const std::function<void(const QString&)>& use);
    void copy(const RecordAddress& record, const Format& format);
    void followTransaction(const RecordAddress& record);
    void askAndExport(const QString& name, const ExportScope& scope);
    void exportTo(const QString& file, const ExportScope& scope);

    ViewContext context_;
    QWidget* owner_;
};

/// Asks for schema files, by which keys and values are then decoded.
void askForSchemas(const ViewContext& context, QWidget* parent);

} // namespace ui
