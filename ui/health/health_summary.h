#pragma once
// What the Health page shows while no finding is chosen, in two columns: the follow-ups and what was not checked, and
// the last repair and what was verified. It reads all that from the document, and feeds the cards.

#include <QObject>

#include "core/health/follow_up/follow_up.h"
#include "ui/document/view.h"
#include "ui/health/repair_card.h"

class QScrollArea;

namespace ui {

class FollowUpCard;
class RecordActions;

class HealthSummary : public QObject {
    Q_OBJECT
public:
    /// `exports` outlives the cards, as its dialog can.
    HealthSummary(const ViewContext& context, RecordActions& exports, QWidget* page);

    /// The page places them.
    QWidget* leftColumn() const;
    QWidget* rightColumn() const;

    bool isLoaded() const { return !isReadingRepair_ && countingCards_ == 0; }
    /// Until then, both columns are empty.
    bool isReadingRepair() const { return isReadingRepair_; }
    bool hasLeftColumn() const { return hasLeftColumn_; }
    bool hasRightColumn() const { return hasRightColumn_; }

signals:
    void changed();
    void loadedChanged();

private:
    void refresh();
    void rebuild();
    FollowUpCard* newCard(const core::FollowUp& followUp);
    void countKinds(FollowUpCard* card, const core::FollowUp& followUp);
    void markAsDone(const core::FollowUp& followUp);

    ViewContext context_;
    RecordActions& exports_;
    QScrollArea* left_;
    QScrollArea* right_;
    std::weak_ptr<const void> shown_; // the assessment
    std::weak_ptr<const core::FollowUps> shownFollowUps_;
    QString shownPlace_;
    std::optional<LastRepair> repair_;
    std::vector<FollowUpCard*> cards_;
    bool isReadingRepair_ = false;
    int countingCards_ = 0;
    bool isNarrow_ = false; // so the left column has it all
    bool hasLeftColumn_ = false;
    bool hasRightColumn_ = false;
};

} // namespace ui
