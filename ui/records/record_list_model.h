#pragma once
// The record list as a table. It holds a few thousand rows around those in view, reads on as they scroll, and starts
// anew after a jump. A row's number is therefore only valid until the next change; its place is what identifies it.
// The partitions of one topic are merged by time. Those of several topics follow each other.

#include <deque>

#include "core/records/query/time_order.h"
#include "ui/document/document.h"
#include "ui/records/list_row.h"
#include "ui/widgets/table_model.h"

namespace ui {

class RecordListModel : public TableModel {
    Q_OBJECT
public:
    enum Column {
        Bracket,
        Partition,
        LogOffset,
        Time,
        Key,
        Value,
        Transaction,
        Producer,
        Batch,
        Headers,
        ValueSize, // hidden at first from here on
        Segment,
        Position,
        Codec,
        Sequence,
        Epoch,
        Magic,
        DeleteHorizon,
        Crc,
        ColumnCount // the columns of Listing::fields follow
    };
    static constexpr std::size_t kMaxRows = 3000;

    struct Listing {
        core::ListQuery query = {};
        PayloadForm form = PayloadForm::Json; // Json: decoded where possible
        int sortColumn = -1;                  // a sorted list has only the first kMaxRows rows of that order
        bool descending = false;
        std::vector<core::RecordField> fields = {};
        QString markedTime = {}; // the part of each row's time that the filter asks for, such as "14:32"
        bool onlyNewest = false; // of a merged list: search only the end of the topic
    };
    /// Finds a place in a job.
    using Target = std::function<core::ListPlace(const core::RecordList&, const core::RunContext&)>;

    RecordListModel(Document& document, QObject* parent);

    /// Without rows until the next seek().
    void reset(Listing listing);
    const Listing& listing() const { return listing_; }
    bool isMerged() const { return order_ != nullptr; }
    /// These replace the rows with those around a target; arrived() follows.
    void seek(const Target& target);
    void seek(const core::ListPlace& place);
    void seekEnd() { seek(list_->end()); }
    void seekShare(double share);
    void seekTime(std::int64_t time); // only in a merged list
    /// These rows are in view.
    void keepAround(int first, int last);
    /// The rows from this one on may have changed, and there may be more after them.
    void readAgain(std::size_t first);
    /// The log has grown.
    void extend();

    const ListRow& at(int row) const { return rows_[static_cast<std::size_t>(row)]; }
    /// Null for a column that does not show the content of a record, and for a cell that holds a remark.
    const MarkedText* contentAt(int row, int column) const;
    /// Its Batch cell tells of corruption.
    bool hasBatchRemark(int row) const;
    /// Another replica that has the records of a corrupt row, and the link to it. Null and empty if there is none.
    const CaseReplica* intactCopy(int row) const;
    QString intactOffer(int row) const;
    /// The row at this place. A whole batch stands for its first row. -1: none.
    int rowOf(const core::ListPlace& place) const;
    /// The row of the absent range with this offset, which then says what became of that one. -1: none.
    int askAbout(core::Offset offset);
    /// If the place had a row, it would be here.
    bool covers(const core::ListPlace& place) const;
    bool isPositioned() const { return positioned_; }
    bool isReading() const { return reading_; }
    /// A read was stopped, so the list has more rows than it shows.
    bool isStopped() const { return stopped_; }
    bool isSeeking() const { return target_ != nullptr; }
    bool hasStart() const { return front_.last; }
    bool hasEnd() const { return back_.last; }
    /// "−33 s" for a row of a merged list that is so much older than the row above. Otherwise empty.
    QString olderMark(int row) const;
    static QString olderLegend();
    /// The row is the latest of its key, and a tombstone.
    bool isDeleted(int row) const;
    /// In a list that is merged or sorted by time, the next row is of another day.
    bool endsDay(int row) const;
    /// The row before or after this one belongs to the same batch.
    bool continues(int row, int direction) const;

    QVariant data(const QModelIndex& index, int role) const override;

signals:
    void arrived(int row); // the first at or after the target, or rowCount()
    void aboutToDrop(int first, int last);
    void shifted(int rows); // this many were added at the top, or removed there if negative
    void readFinished();

private:
    std::size_t rows() const override { return rows_.size(); }
    int columns() const override { return ColumnCount + static_cast<int>(listing_.fields.size()); }
    Head head(int column) const override;

    /// All places are TimePlaces. In a list that is not merged they keep the default time, which leaves their order to
    /// the ListPlace.
    struct Edge {
        core::TimePlace place = {};
        bool last = false; // the list ends here
    };
    /// What one job has read: the rows in [front, back).
    struct ReadRows {
        Edge front = {};
        Edge back = {};
        std::vector<ListRow> rows = {};
        int anchor = 0; // of a seek: how many of the rows lie before the target
    };
    class Reader;
    using Destination = std::function<core::TimePlace(const Reader&)>;

    void readAround(const Destination& destination);
    /// Takes the list that the document has now.
    void renewList();
    /// Does `work` in a job, and passes what it read to `use` unless the job was stopped.
    void run(const QString& title, const std::function<void(Reader&)>& work,
             const std::function<void(const ReadRows&)>& use);
    void readForward(std::size_t first);
    void readBackward();
    /// The rows with one for each absent range between them. `from` and `to` are the offsets up to which the
    /// neighbouring rows reach; nothing if they are not known yet.
    std::vector<ListRow> withAbsent(const ReadRows& found, std::optional<std::int64_t> from,
                                    std::optional<std::int64_t> to) const;
    /// The offset at which the row begins. Nothing if its segment cannot have that offset.
    std::optional<std::int64_t> firstOffsetOf(const ListRow& row) const;
    /// The lowest offset at which an absent range that follows the row can begin.
    std::optional<std::int64_t> lowestOffsetAfter(const ListRow& row) const;
    core::TimePlace placeOfRow(std::size_t row) const;
    void drop(std::size_t first, std::size_t end);
    QString text(int row, int column) const;
    QString replicaName(const ListRow& row) const;
    QString valueText(const ListRow& row) const;
    QVariant background(const ListRow& row) const;
    QString offsetText(const ListRow& row) const;
    QString absentText(const ListRow& row, const AbsentRange& absent) const;
    QVariant decoration(const ListRow& row, int column) const;
    void takeWrongHeaders();
    /// The finding about a header field of its batch that no checksum covers; null if there is none.
    const core::Finding* wrongHeaderOf(const ListRow& row) const;

    Document& document_;
    const ShownAccount& account_;
    std::vector<core::Finding> wrongHeaders_; // each cell asks, and a partition can have many other findings
    core::Offset asked_ = {-1};               // see askAbout()
    std::shared_ptr<const core::RecordList> list_;
    std::shared_ptr<const core::TimeOrder> order_; // of list_ and listing_; null unless they are merged
    Listing listing_;
    std::string topic_;        // of all rows; empty if they are of several topics
    std::deque<ListRow> rows_; // those in [front_, back_)
    Edge front_;
    Edge back_;
    Destination target_;      // while seeking
    bool positioned_ = false; // there was a seek() since the last reset()
    bool reading_ = false;
    bool stopped_ = false;
    std::optional<std::size_t> stale_; // the first row that is being read again
};

} // namespace ui
