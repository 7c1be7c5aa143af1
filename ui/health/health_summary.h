#pragma once
// The top of the Health page: the follow-ups of the open replica and, if it has no problem, what was verified.

#include <QScrollArea>

#include "ui/document/view.h"

namespace ui {

class FollowUpCard;
class RecordActions;

/// It hides itself while it has nothing to show.
class HealthSummary : public QScrollArea {
    Q_OBJECT
public:
    HealthSummary(const ViewContext& context, RecordActions& exports, QWidget* parent);

    bool isLoaded() const;
    bool hasFollowUps() const { return !cards_.empty(); }
    bool listsVerified() const { return listsVerified_; }
    /// Whether a card offers to undo the change with this journal.
    bool offersUndoOf(const std::string& journal) const;
    int contentHeight() const;

signals:
    void changed();
    void loadedChanged();

private:
    void refresh();
    void rebuild();

    ViewContext context_;
    RecordActions& exports_;
    std::vector<FollowUpCard*> cards_;
    std::vector<std::string> journals_; // of the full cards
    bool listsVerified_ = false;
    std::weak_ptr<const void> shown_; // the assessment
};

} // namespace ui
