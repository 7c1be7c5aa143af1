#pragma once
// The health page: one row for each cause, and below them the place of the chosen one.

#include <QTimer>

#include "core/change/executor.h"
#include "ui/document/record_choice.h"
#include "ui/document/selection.h"
#include "ui/document/view.h"

class QSplitter;
class QStackedWidget;

namespace ui {

class QuickRebuild;
class Banner;
class FindingDetail;
class FindingList;
class FindingModel;
class FormatLine;
class HealthFilter;
class HealthSummary;
class RecordActions;
class StatePage;

class HealthView : public View {
    Q_OBJECT
public:
    HealthView(const ViewContext& context, QWidget* parent);

    bool isLoaded() const override;

    FindingModel& model() const { return *model_; }
    FindingList& list() const { return *list_; }
    FindingDetail& detail() const { return *detail_; }
    Banner& strip() const { return *strip_; }
    HealthFilter& filter() const { return *filter_; }
    /// Writes the findings that are shown, in the form that the name ends in: .json, .csv, else Markdown.
    void exportTo(const QString& file);

private:
    void connectActions();
    void refreshFindings();
    void refreshState();
    void refreshDetail();
    void refreshOutcome();
    void makeRoomForSummary();
    bool followUpLeads() const;
    void fitList();
    void fly();
    void goToPlace();
    void applyFilter();
    void relist(const std::function<void()>& change);
    void followSelection(const Selection& current, QObject* origin);
    void choose(const QModelIndex& current);
    void stepProblem(int step);
    void plan();
    void showBytes();
    void showRecords();
    void chooseExport();
    /// Empty: these files can be repaired.
    QString reasonAgainstPlan() const;

    FindingModel* model_;
    FindingList* list_;
    FindingDetail* detail_;
    Banner* strip_;   // what is not known yet
    Banner* changed_; // what the last rebuild did
    HealthFilter* filter_;
    StatePage* state_;
    QWidget* rows_;         // the list with its captions
    QStackedWidget* stack_; // the detail, or why there is none
    QSplitter* split_;
    FormatLine* formats_;
    RecordActions* exports_;
    HealthSummary* summary_;
    RecordChoice records_; // of the chosen problem
    QuickRebuild* rebuild_ = nullptr;
    QTimer progress_;   // while the document is checked
    bool late_ = false; // the check takes long enough to say that nothing was found so far
    bool updating_ = false;
    bool splitByUser_ = false;
};

} // namespace ui
