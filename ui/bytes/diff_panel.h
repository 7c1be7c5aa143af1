#pragma once
// A DiffView below a line that sums the difference up, and has the buttons that step through it.

#include "ui/bytes/diff_view.h"
#include "ui/document/view.h"

class QBoxLayout;
class QLabel;
class QPushButton;

namespace ui {

class ElidedLabel;

class DiffPanel : public QWidget {
    Q_OBJECT
public:
    DiffPanel(Document& document, QWidget* parent);

    DiffView& view() const { return *view_; }
    /// The owner can add its own controls at either end.
    QBoxLayout& toolbar() const { return *toolbar_; }
    /// Adds the pin button. `other` returns Pin::comparedWith; a plan has none, because its result is in no file yet.
    void offerPin(const ViewContext& context, const std::function<QString()>& other = {});
    QString headline() const;
    QString remarks() const;

private:
    void refresh();

    ElidedLabel* headline_;
    ElidedLabel* remarks_;
    QLabel* counter_;
    QPushButton* previous_;
    QPushButton* next_;
    DiffView* view_;
    QBoxLayout* toolbar_ = nullptr;
};

} // namespace ui
