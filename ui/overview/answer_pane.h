#pragma once
// The left pane of the Overview. From the top, it has the problems, the selected one explained, the steps, and whatever
// else the check has to say. The notes are folded away at its foot. The disks and the treemap appear if there is no
// problem, if a disk is full, or on request.

#include <QPointer>
#include <QWidget>

#include "core/diagnosis/answer/answer.h"
#include "core/storage/segment/partition.h"
#include "ui/overview/case_answer.h"
#include "ui/overview/problem_section.h"

class QMenu;

namespace ui {

class FoldRow;
class SegmentStrip;

class AnswerPane : public QWidget {
    Q_OBJECT
public:
    /// The pane places `disks` and `treemap`, and shows or hides them. A table of several partitions needs the width of
    /// the page, so the list of problems then moves into `tablePlace`, which must have a layout.
    AnswerPane(QWidget* disks, QWidget* treemap, QWidget* tablePlace, QWidget* parent);

    /// The selected problem stays selected if the new answer has it too.
    void setAnswer(const CaseAnswer& answer);
    /// Answers segmentsWanted().
    void setSegments(const std::string& dir, std::vector<core::Segment> segments);

    /// Selects the problem with this index in the assessment. Returns false if it is not in scope.
    bool reveal(std::size_t incident);
    void revealSizes();
    void scrollToTop();

    ProblemList& problems() const { return *problemList_; }
    /// Null without a problem.
    const core::CaseIncident* selectedProblem() const;
    /// The way to the selected problem's file, or else to its replicas. Null if there is none.
    const SectionOffer* wayToProblem() const;
    bool showsSizes() const { return !treemap_->isHidden(); }
    void addRareActions(QMenu& menu);

signals:
    /// The picture of the selected problem needs the segments of this replica.
    void segmentsWanted(const std::string& dir);
    /// The user asks for a problem that lies outside the scope.
    void wholeCaseWanted();

private:
    using Incidents = std::vector<const core::CaseIncident*>;

    void layOut();
    void sortIncidents();
    void listProblems(const ProblemList::Row& selected);
    void fitTable();
    void takeChosenRow();
    void showProblem();
    QWidget* newPicture(const core::CaseIncident& problem);
    void fillStrip();
    std::vector<core::Step> shownSteps() const;
    std::vector<Section> answerSections(bool pasted);
    std::vector<Section> otherSections();
    Section eventSection() const;
    void showSizes();
    void followSizes();
    void showNote();

    std::optional<CaseAnswer> answer_;
    core::Answer inScope_;
    Incidents problems_;
    std::vector<std::size_t> incidentOfRow_;     // of the list, without a fold and a total
    std::optional<core::CaseIncident> selected_; // for the partition of its row
    bool isTableUnfolded_ = false;
    Incidents notes_;
    const core::CaseIncident* leadingNote_ = nullptr; // stands in for a problem; not among notes_
    bool listsFindings_ = false;
    bool wantsSizes_ = false;
    bool keepsSizesInView_ = false;             // until the user scrolls or turns to a problem
    std::optional<std::size_t> wantedIncident_; // to be selected once the scope has it
    std::string segmentsOf_;
    std::vector<core::Segment> segments_;

    // From the top.
    SectionColumn* lead_;
    QWidget* tablePlace_;
    QWidget* listPlace_;
    ProblemList* problemList_;
    SectionColumn* problem_;
    QPointer<SegmentStrip> strip_;
    QWidget* disks_;
    SectionColumn* others_;
    QWidget* treemap_;
    SectionArea* area_; // has all of these, and ends with sections of its own
    FoldRow* fold_;
    ProblemList* noteList_;
    SectionArea* noteArea_;
};

} // namespace ui
