#pragma once
// What the Health page shows while no finding is chosen, in two columns: the follow-ups and what was not checked, and
// the last repair and what was verified. It reads all that from the document, and feeds the sections.

#include <QObject>

#include "core/diagnosis/follow_up/follow_up.h"
#include "ui/document/view.h"
#include "ui/health/summary_sections.h"

namespace ui {

class RecordActions;

class HealthSummary : public QObject {
    Q_OBJECT
public:
    /// `exports` outlives the sections, as its dialog can.
    HealthSummary(const ViewContext& context, RecordActions& exports, QWidget* page);

    /// The page places them.
    QWidget* leftColumn() const { return left_; }
    QWidget* rightColumn() const { return right_; }

    bool isLoaded() const { return !isReadingRepair_ && !isCountingKinds_; }
    /// Until then, both columns are empty.
    bool isReadingRepair() const { return isReadingRepair_; }
    bool hasLeftColumn() const { return !left_->column().sections().empty(); }
    bool hasRightColumn() const { return !right_->column().sections().empty(); }

signals:
    void changed();
    void loadedChanged();

private:
    void refresh();
    void rebuild();
    std::span<const core::FollowUp> listedFollowUps() const;
    std::vector<SectionOffer> offersOf(const core::FollowUp& followUp);
    void countKinds();
    void markAsDone(const core::FollowUp& followUp);

    ViewContext context_;
    RecordActions& exports_;
    SectionArea* left_;
    SectionArea* right_;
    std::weak_ptr<const void> shown_; // the assessment
    std::weak_ptr<const core::FollowUps> shownFollowUps_;
    QString shownPlace_;
    std::optional<LastRepair> repair_;
    std::vector<std::optional<core::RecordKinds>> kinds_; // of each listed follow-up; empty until they are counted
    bool isReadingRepair_ = false;
    bool isCountingKinds_ = false;
    bool isNarrow_ = false; // so the left column has it all
};

} // namespace ui
