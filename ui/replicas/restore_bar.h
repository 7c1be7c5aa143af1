#pragma once
// Below a difference: which side is proven right, and the button that opens the plan to restore from it.

#include <QWidget>

#include "core/compare/difference.h"

class QLabel;
class QPushButton;

namespace ui {

class ElidedLabel;
class PlanView;

class RestoreBar : public QWidget {
    Q_OBJECT
public:
    explicit RestoreBar(QWidget* parent);

    /// Hides the bar if nothing can be restored. `plan` is that of all brokers, and null if the right side is none of
    /// them. `difference` may be null too.
    void offer(const core::Difference* difference, const PlanView* plan);

signals:
    void planRequested();

private:
    QLabel* glyph_;
    ElidedLabel* headline_;
    ElidedLabel* reasons_;
    ElidedLabel* changes_;
    QPushButton* restore_;
};

} // namespace ui
