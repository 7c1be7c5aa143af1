#pragma once
// The row at the foot of a pane that unfolds what needs no attention: "› 2 notes, nothing to do".

#include <QAbstractButton>

namespace ui {

/// It is checked while it is unfolded. Its owner shows the content, on toggled().
class FoldRow : public QAbstractButton {
    Q_OBJECT
public:
    explicit FoldRow(QWidget* parent);

    /// Words the row for so many notes, and hides it if there are none.
    void setNoteCount(std::size_t count);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
};

} // namespace ui
