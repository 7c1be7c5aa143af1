#pragma once
// The lines of a preflight, each with its glyph: may the plan run now?

#include <QWidget>

#include <vector>

#include "core/change/plan.h"

class QGridLayout;
class QLabel;

namespace ui {

class ElidedLabel;

class PlanChecks : public QWidget {
    Q_OBJECT
public:
    explicit PlanChecks(QWidget* parent);

    void setLines(const std::vector<core::PreflightLine>& lines);
    /// Otherwise only those that fail or could not be checked.
    void setShowsAll(bool all);
    bool showsAny() const;
    bool allOk() const;
    /// The first line that speaks against it; empty: none.
    QString objection() const;

private:
    std::vector<core::PreflightLine> shownLines() const;
    void refresh();

    struct Cell {
        QLabel* glyph = nullptr;
        ElidedLabel* text = nullptr;
    };
    std::vector<core::PreflightLine> lines_;
    bool showsAll_ = true;
    std::vector<Cell> cells_;
    QGridLayout* grid_;
};

} // namespace ui
