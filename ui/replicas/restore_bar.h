#pragma once
// Below a difference: which side is proven right, and the button that opens the plan to restore from it.

#include <QWidget>

#include "core/records/compare/difference.h"

class QLabel;
class QPushButton;

namespace ui {

class ElidedLabel;

class RestoreBar : public QWidget {
    Q_OBJECT
public:
    explicit RestoreBar(QWidget* parent);

    /// Hides the bar if nothing can be restored. `difference` may be null.
    void offer(const core::Difference* difference, bool isRightSideInCase);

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
