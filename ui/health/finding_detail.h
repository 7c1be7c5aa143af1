#pragma once
// What the Health page shows of the chosen finding, in three panes: its words, its place, and for a wrong index entry
// the bytes that it names. It reads all that from the document, and feeds the panes.

#include <QObject>

#include <memory>

#include "core/remedy/repair/record_choice.h"
#include "core/report/analyses/entry_targets.h"
#include "ui/document/problem_words.h"
#include "ui/document/view.h"

class QStackedWidget;

namespace ui {

class AbsencePanel;
class ByteRowsPage;
class EntryTargetsPane;
class PlacePicture;
class ProblemPane;
class RecordActions;
class SectionArea;
class SectionHeader;

/// Why the open files can't be repaired; empty if they can.
QString obstacleToRepair(const Document& document);

class FindingDetail : public QObject {
    Q_OBJECT
public:
    struct Choice {
        std::shared_ptr<const core::Finding> finding = {}; // null: none
        std::size_t place = 0;
        // Of its incident. Either may be the finding itself.
        std::shared_ptr<const core::Finding> cause = {};
        std::shared_ptr<const core::Finding> fix = {};
    };

    FindingDetail(const ViewContext& context, RecordActions& exports, QWidget* page);

    /// The page places them. The pane of the targets hides itself.
    ProblemPane* problemPane() const { return words_; }
    QWidget* placePane() const { return place_; }
    QWidget* targetsPane() const;
    const PlacePicture& picture() const { return *picture_; }

    void setChoice(Choice choice);
    const Choice& choice() const { return choice_; }
    bool isLoaded() const;
    /// The files were read at the chosen place, or there is nothing to read.
    bool isPlaceKnown() const { return isPlaceKnown_; }
    bool showsTargets() const { return targets_.has_value(); }
    /// The rows of corrupt bytes need more width than a picture.
    bool showsRows() const;

    /// The facts replace the picture.
    bool showsFacts() const { return showsFacts_; }
    void setShowsFacts(bool shows);
    /// The records of the problem that can be read.
    core::RecordChoice records() const;
    bool needsAnotherCopy() const;

signals:
    void changed();
    void loadedChanged();

private:
    void readPlace();
    void refresh();
    ProblemFacts facts(const core::Assessment* checked, const core::Account* account) const;
    void showPlace(const ProblemFacts& facts, const ProblemWords& said, const core::CaseIncident* withSteps);
    QWidget* rowsAt(const ProblemFacts& facts);
    QWidget* stepsOf(const core::CaseIncident& incident);
    void showInBytes(quint64 pos, quint64 length);

    ViewContext context_;
    RecordActions& exports_;
    Choice choice_;
    std::optional<core::EntryTargets> targets_;
    std::weak_ptr<const core::CaseIncident> listedIncident_; // whose steps are in `steps_`
    bool isReading_ = false;
    bool isPlaceKnown_ = true; // it stays so while the same place is read again
    bool showsFacts_ = false;

    ProblemPane* words_;
    QWidget* place_;
    SectionHeader* placeHeader_;
    QStackedWidget* placeViews_;
    PlacePicture* picture_;
    AbsencePanel* absence_;
    SectionArea* steps_;
    FactList* facts_;
    SectionArea* factsArea_;
    ByteRowsPage* rows_ = nullptr; // made when it is first needed
    EntryTargetsPane* targetsPane_;
};

} // namespace ui
