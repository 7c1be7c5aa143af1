#pragma once
// A link that takes the keyboard focus, follows the theme, and shows its text literally.

#include <QAbstractButton>

#include "ui/widgets/icons.h"

namespace ui {

class LinkButton : public QAbstractButton {
    Q_OBJECT
public:
    explicit LinkButton(QWidget* parent, const QString& text = {});

    /// Shown before the text.
    void setGlyphs(QList<ProblemSign> signs);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QList<ProblemSign> signs_;
};

} // namespace ui
