#pragma once
// The Indexes page: the density chart of the partition, the health of every index file, and one file's entries against
// the log. It follows the selection, and sets it to entries.

#include <QTimer>

#include <array>
#include <memory>

#include "core/report/indexes/index_entries.h"
#include "ui/document/view.h"

class QBoxLayout;
class QScrollArea;

namespace ui {

class AnswerLine;
class ChoiceButtons;
class ElidedLabel;
class FoldRow;
class IndexChart;
class IndexDiagram;
class IndexEntriesModel;
class IndexHealthPanel;
class IndexLookup;
class SectionHeader;
class RowTable;
class StatePage;

inline constexpr auto kIndexesActions = std::to_array<ActionSpec>({
    {.id = "view.lookup",
     .text = QT_TRANSLATE_NOOP("ui::ActionRegistry", "Loo&kup"),
     .shortcut = "Ctrl+Shift+G",
     .needs = Needs::Partition},
});

class IndexesView : public View {
    Q_OBJECT
public:
    IndexesView(const ViewContext& context, QWidget* parent);

    bool isLoaded() const override;
    void addRareActions(QMenu& more) override;
    std::optional<core::Offset> segment() const { return base_; }
    /// A projector has room for two parts at most, one above the other. Files has the Rebuild button.
    enum class Parts { All, Entries, EntriesAndFiles, ChartAndFiles };
    void showOnly(Parts parts);

protected:
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    enum class Then { Nothing, Select };
    Parts parts_ = Parts::All;
    struct Problem {
        std::size_t row = 0;
        core::IndexFile file = core::IndexFile::OffsetIndex;
        std::optional<std::size_t> slot = {};
    };

    void connectParts();
    void shareHeight();
    void fitPage();
    void restart(core::Offset changedFrom);
    void judge();
    void judgeAgain();
    void takeJudged(core::IndexHealth health);
    void present(std::shared_ptr<const core::IndexHealth> health);
    void adoptHealth(std::shared_ptr<const core::IndexHealth> health);
    void followSelection();
    void followLookup();
    void lookUp(const GoTarget& target);
    /// What the user picked, which ends a lookup.
    void choose(std::size_t row, core::IndexFocus focus);
    core::IndexFocus focusOnFault(std::size_t row, core::IndexFile file) const;
    void open(std::size_t row, core::IndexFocus focus, Then then);
    void selectShown();
    core::Offset offsetToSelect(const core::IndexRow& entry) const;
    void showBytes();
    void showBatch(const core::BatchHeader& batch);
    std::optional<Problem> nextProblem(int direction) const;
    void stepProblem(int direction);
    void showEffect();
    void refresh();
    std::size_t row() const { return health_->rowOf(*base_); }

    QScrollArea* page_;                // everything; it scrolls only if the chart leaves too little room
    QBoxLayout* belowChart_ = nullptr; // area_ and panel_
    QScrollArea* area_;
    StatePage* state_;
    IndexChart* chart_;
    SectionHeader* header_;
    IndexLookup* lookup_;
    IndexDiagram* diagram_;
    AnswerLine* effect_;
    ElidedLabel* aside_;
    ChoiceButtons* files_;
    FoldRow* fold_; // of the table
    RowTable* table_;
    IndexEntriesModel* model_;
    IndexHealthPanel* panel_;
    std::shared_ptr<const core::IndexHealth> health_;     // null, or with segments
    std::shared_ptr<const core::PartitionDir> partition_; // that the rest is about
    std::optional<core::Offset> base_;
    core::IndexFocus focus_;
    std::optional<bool> wantsEntries_; // until the user says so, a high page shows them
    QTimer judgeSoon_;
    bool stale_ = true;    // the findings changed while the page was hidden
    bool follows_ = true;  // what is shown comes from the selection, not from a choice made here
    bool reading_ = false; // the scene
    bool judging_ = false; // in a job
    bool naming_ = false;  // copied indexes
    Then then_ = Then::Nothing;
};

} // namespace ui
