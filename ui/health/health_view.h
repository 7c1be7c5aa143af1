#pragma once
// The Health page. It shows one finding at a time (finding_detail.h), or else the summary (health_summary.h). The list
// of problems is there only if there are several, and the notes are folded.

#include <QTimer>

#include "ui/document/selection.h"
#include "ui/document/view.h"
#include "ui/health/finding_rows.h"

class QScrollArea;
class QStackedWidget;

namespace ui {

class Banner;
class FindingDetail;
class FoldRow;
class FormatLine;
class HealthFilter;
class HealthSummary;
class RecordActions;
class StatePage;

class HealthView : public View {
    Q_OBJECT
public:
    HealthView(const ViewContext& context, QWidget* parent);
    ~HealthView() override;

    bool isLoaded() const override;
    void addRareActions(QMenu& more) override;

    ProblemList& problems() const { return *problems_; }
    FindingDetail& detail() const { return *detail_; }
    Banner& strip() const { return *strip_; }
    /// Null while the summary is shown.
    const core::Finding* chosenFinding() const;
    /// Those that pass the filter, in the order of the lists.
    std::vector<core::Finding> shownFindings() const;
    /// Writes them in the form that the name ends in: .json, .csv, else Markdown.
    void exportTo(const QString& file);

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;

private:
    // health_view.cpp: which finding is chosen, and which parts are shown.
    void layOut();
    void connectDocument();
    void connectLists();
    void takeFindings();
    void arrangeRows();
    void wordRows();
    std::optional<std::size_t> numberOf(const std::string& id, const std::string& dir, const std::string& file) const;
    std::optional<FindingSpot> spotOf(const Selection& selection) const;
    std::optional<FindingSpot> firstProblem() const;
    /// Of the chosen row, in the order of its findings.
    std::vector<FindingSpot> spotsOfRow() const;
    /// Nothing: the summary.
    void showSpot(std::optional<FindingSpot> spot);
    /// The same, and the window's selection follows.
    void chooseSpot(FindingSpot spot);
    void showParts();
    QString sentenceForEmptyPage() const;
    void showWhatIsUnknown();

    // health_actions.cpp: what keys and menus do.
    void connectActions();
    void addFindingActions(QMenu& menu);
    void stepProblem(int direction);
    void stepPlace(int direction);
    void showOnTimeline();
    void goToPlace();
    void showBytes();
    void showRecords();
    bool canPlanChosen() const;
    void planChosen();
    void copyFindings(const std::vector<std::size_t>& numbers) const;
    void startFilter();
    void chooseExport();

    std::shared_ptr<const std::vector<core::Finding>> findings_ = std::make_shared<std::vector<core::Finding>>();
    std::vector<core::Incident> incidents_; // refer to findings_
    FindingRows rows_;
    std::optional<FindingSpot> chosen_;

    RecordActions* exports_;
    FindingDetail* detail_;
    HealthSummary* summary_;
    HealthFilter* filter_;
    ProblemList* problems_;
    QScrollArea* panes_ = nullptr;
    QWidget* columns_;
    QStackedWidget* left_;
    QStackedWidget* right_;
    FoldRow* followUpsRow_; // beside a problem
    FoldRow* notesRow_;
    ProblemList* notes_;
    StatePage* emptyPage_;
    FormatLine* formats_;
    Banner* strip_; // what is not known yet

    QTimer lateTimer_;
    bool isLate_ = false;     // the check takes long enough to say that nothing was found so far
    bool hasSettled_ = false; // no pane will come or go by itself any more
};

} // namespace ui
