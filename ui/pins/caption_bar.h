#pragma once
// Asks for the caption of a new pin. It floats over the bottom of the window, so that nothing moves, and goes away with
// the focus. What was typed is always kept.

#include <QPointer>
#include <QWidget>

#include "ui/document/pins.h"
#include "ui/document/view.h"

namespace ui {

class CaptionBar : public QWidget {
    Q_OBJECT
public:
    static void ask(const ViewContext& context, const Pin& pin, QWidget* window);

protected:
    void paintEvent(QPaintEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    CaptionBar(const ViewContext& context, const Pin& pin, QWidget* window);
    void place();
    void finish();

    QPointer<QWidget> focusBefore_;
    bool isFinished_ = false;
};

} // namespace ui
