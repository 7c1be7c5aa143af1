#pragma once
// At the end of the search field while the Bytes mode searches the bytes: "1 of 6", and arrows that step from match to
// match. It goes to a match by selecting its bytes.

#include <QWidget>

#include "ui/document/selection.h"
#include "ui/document/view.h"

class QLabel;
class QLineEdit;
class QToolButton;

namespace ui {

class ShownMatches;

class MatchStepper : public QWidget {
    Q_OBJECT
public:
    MatchStepper(const ViewContext& context, QLineEdit* field);

    /// As soon as the search has found one.
    void goToFirstMatch();
    /// From the selection, and around the ends.
    void step(int direction);
    bool canStep() const { return !matches_.empty(); }
    QString text() const;

private:
    struct Match {
        QString file = {};
        std::optional<core::Offset> segment = {}; // of a log
        std::uint64_t pos = 0;
    };

    void takeMatches();
    void goTo(std::size_t number);
    std::size_t firstAfterSelection() const;
    QString countText() const;
    void refresh();

    ViewContext context_;
    ShownMatches& search_;
    QLineEdit* field_;
    int usualMargin_; // behind the field's text
    QLabel* count_;
    QToolButton* previous_;
    QToolButton* next_;
    std::vector<Match> matches_;
    std::optional<std::size_t> current_; // while it is the selection
    bool wantsFirst_ = false;
};

} // namespace ui
