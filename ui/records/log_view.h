#pragma once
// The Records page: one list of the records in view, across segments and partitions. It follows the selection and sets
// it.

#include <QTimer>

#include <array>

#include "core/records/query/batch_filter.h"
#include "core/records/query/other_readings.h"
#include "ui/document/selected_unit.h"
#include "ui/document/view.h"
#include "ui/records/record_list_model.h"

class QBoxLayout;
class QMenu;
class QPushButton;

namespace ui {

class Banner;
class ByteRowsPage;
class ChoiceButtons;
class ConsumerWarning;
class ElidedLabel;
class FilterField;
class FollowBar;
class LatestPerKey;
class LeftOutRecords;
class ListedQuery;
class LogSteps;
class MatchStepper;
class MergeFooter;
class RecordActions;
class RecordTable;
class ShownMatches;
class TimeLinks;

inline constexpr auto kFindActions = std::to_array<ActionSpec>({
    {.id = "edit.findNext",
     .text = QT_TRANSLATE_NOOP("ui::ActionRegistry", "Find &Next"),
     .shortcut = "F3",
     .needs = Needs::Document,
     .whileHidden = true},
    {.id = "edit.findPrevious",
     .text = QT_TRANSLATE_NOOP("ui::ActionRegistry", "Find &Previous"),
     .shortcut = "Shift+F3",
     .needs = Needs::Document,
     .whileHidden = true},
});

class LogView : public View {
    Q_OBJECT
public:
    LogView(const ViewContext& context, QWidget* parent);
    ~LogView() override;

    bool isLoaded() const override;
    void addRareActions(QMenu& more) override;

    RecordListModel& model() const { return *model_; }
    RecordTable* table() const { return table_; }
    FilterField* filterField() const { return filter_; }
    /// The modes, the filter, the switches and Export. It may be moved into a wider layout, but still belongs to this
    /// page.
    QWidget* filterBar() const { return filterBar_; }
    QString countText() const;
    /// The line below the filter.
    QString readingText() const;

    /// The third mode: the bytes of the log beside their fields, in place of the list.
    bool showsBytes() const { return showsBytes_; }
    /// Above the partitions, this opens the partition of the selected record.
    void showBytes();
    void showLatestPerKey();
    /// Lists all records with the key of the selected one.
    void showEarlierRecords();

signals:
    void modeChanged();
    /// "3 earlier records" while the selected record is listed as the latest of its key. Otherwise empty.
    void earlierRecordsOffered(const QString& offer);

protected:
    void hideEvent(QHideEvent* event) override;

private:
    /// What is done once the rows of a jump have arrived.
    enum class Arrival : std::uint8_t { Scroll, ShowSelection, ShowSelectionOrStart, ChooseFirst, ChooseLast, ChooseAtTime };

    void layOut();
    void chooseMode(int mode);
    void showMode();
    core::ListQuery::Rows chosenRows() const;
    bool hidesRecords() const;
    bool isDeletedSelected() const;
    void showSwitches();
    void nameSwitches();
    void showAllRecords();
    void fitToWidth();
    void connectList();
    void connectFollowing();
    void takeFollowing();
    void renewTopicRows();
    QString placeholderText() const;
    void registerActions();
    void restart();
    void dropFilterOfOtherTopic();
    void showSelectedTime();
    void clearSelectedTime();
    void noteDaysInView();
    void changeReplicas();
    void applyListing(bool keepSelection);
    QString byteSearchNote() const;
    void sortByTimeIfAsked(bool isAsked);
    void useSearch(const QString& search);
    void find(const QString& query);
    void showChosen(const QString& filter, qint64 firstOffset, bool corrected);
    void applyCorrection();
    void endUnannouncedCorrection();
    void stepMatch(int direction);
    void setFields(std::vector<core::RecordField> fields);
    void addField(const core::RecordField& field);
    void removeField(std::size_t field);
    void takeCount();
    QString countSentence() const;
    void checkSearch(core::ParsedBatchFilter parsed);
    void lookForOtherReading(bool wanted);
    void replaceSearch(core::ParsedBatchFilter parsed);
    /// The filter is refused, or the latest records cannot be found.
    bool listsNothing() const;
    void showState();
    /// The time that the filter asks for, once the records of that time are counted. Otherwise null.
    const core::TimeCondition* countedTime() const;
    void showReading();
    std::string offeredSearch() const;
    void showPosition();
    void offerEarlierRecords();
    std::optional<core::ListPlace> selectedPlace() const;
    std::optional<core::Offset> selectedAbsent() const;
    int selectedRow();
    void followSelection();
    void chooseMatch();
    bool keepsNewestInView() const;
    void showNewest();
    void showSelection();
    void leaveOtherFile();
    void choose(const QModelIndex& index);
    bool showIntactCopy(int row);
    void step(int direction, bool batches);
    void arrive(int row);
    void goToTime(std::int64_t time, std::optional<std::size_t> partition);
    void chooseAtTime(int firstRow);
    void goToEnd(int direction);
    void retranslate();

    void fillRowMenu(QMenu* menu, const QModelIndex& index);
    void showColumnMenu(const QPoint& globalPos);
    void addValueForms(QMenu& menu);
    void addFieldRemovals(QMenu& menu);
    void showExportMenu();
    void addSelectionExport(QMenu& menu);
    void copyRows();

    SelectedUnit& unit_;
    ShownMatches& matches_;
    ListedQuery& listed_;
    LogSteps* steps_;
    RecordListModel* model_;
    QWidget* list_; // the table with its scroll bar and its footer
    RecordTable* table_;
    MergeFooter* footer_;
    ByteRowsPage* bytes_;
    QWidget* filterBar_;
    QWidget* bar_; // the count, and how the filter was understood
    QBoxLayout* filterRow_ = nullptr;
    QBoxLayout* countRow_ = nullptr;
    FilterField* filter_;
    MatchStepper* stepper_;
    ElidedLabel* count_;
    ElidedLabel* readingLabel_;
    QWidget* advice_; // below the list, because it arrives late
    ElidedLabel* adviceLabel_;
    QPushButton* otherReadingButton_;
    TimeLinks* timeLinks_;
    ChoiceButtons* rows_;
    LatestPerKey* latest_;
    QPushButton* latestButton_;
    QPushButton* committedButton_;
    QPushButton* deletedButton_;
    QPushButton* followButton_;
    QPushButton* exportButton_;
    FollowBar* followBar_;
    ConsumerWarning* consumerWarning_;
    LeftOutRecords* leftOut_;
    Banner* correction_;
    std::string correctedSearch_; // while this is the filter, correctable batches are listed as they will be
    RecordActions* recordActions_;
    QTimer typing_;
    QTimer later_;
    PayloadForm form_ = PayloadForm::Json;
    std::optional<std::string> topic_; // that fields_ belong to
    std::vector<core::RecordField> fields_;
    std::string search_;                             // the text of the filter that the list shows
    std::string searchOfPage_;                       // the last one that a page has written, and not the user
    std::optional<core::ParsedBatchFilter> checked_; // what the records have made of `search_`
    core::Text fault_;                               // of the filter
    std::string meant_;                              // the filter to type instead of a faulty one
    core::Text reading_;                             // how it was understood
    std::optional<core::OtherReading> otherReading_; // one with matches, if the filter has none
    std::string searchTopic_;                        // in view when the filter was typed; empty: several
    core::ShownZone zone_ = {};    // in which the filter was read
    bool sortsForFilter_ = false;                    // the filter, and not the user, has sorted the list
    bool checksSearch_ = false;
    bool clearsTime_ = false;
    bool followsTopic_ = false;
    bool hasOldTopicRows_ = false; // the followed topic has changed since they were read
    bool showsBytes_ = false;
    bool seeksOtherReading_ = false;
    bool choosesFirst_ = false; // as soon as there is a match
    bool choosesMatch_ = false; // unless the selected record is one
    bool keeping_ = false;      // the selected record is being looked up in another replica
    Arrival arrival_ = Arrival::Scroll;
    std::optional<std::int64_t> wantedTime_;     // to which the list has yet to jump
    std::optional<std::size_t> wantedPartition_; // whose row is chosen after that jump
    bool selectedElsewhere_ = true; // while another page was shown
    bool selectionMoved_ = true;    // by someone else, and the list has not followed yet
    bool mustShow_ = false;         // the user went to this record, so no filter may hide it
};

} // namespace ui
