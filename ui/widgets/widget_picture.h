#pragma once
// Parts of the window as one picture for a ticket: one below the other, without their buttons.

#include <QImage>
#include <QString>

#include <vector>

class QPainter;
class QWidget;

namespace ui {

class WidgetPicture {
public:
    /// The parts are of one window, and keep their horizontal places in it. `title` may be empty.
    WidgetPicture(QString title, std::vector<QWidget*> parts);

    QSize size() const;
    void paint(QPainter& painter) const;
    /// In a higher resolution than that of most screens, for slides. It is drawn anew, not enlarged.
    QImage image() const;
    QImage imageAt(qreal pixelRatio) const;

private:
    int titleHeight() const;

    QString title_;
    std::vector<QWidget*> parts_;
    QRect span_; // of the parts in their window
};

} // namespace ui
