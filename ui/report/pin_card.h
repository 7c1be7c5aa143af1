#pragma once
// One pin in the report's dialog: a grip, a small picture, its number and its caption.

#include <QImage>
#include <QWidget>

#include "ui/document/pin.h"

class QLabel;
class QPlainTextEdit;

namespace ui {

class ElidedLabel;

class PinCard : public QWidget {
    Q_OBJECT
public:
    PinCard(const Pin& pin, QWidget* parent);

    const Pin& pin() const { return pin_; }
    /// Without a number, the pin is left out of the report.
    void present(const Pin& pin, std::optional<int> number);
    std::optional<int> number() const { return number_; }
    void setCurrent(bool isCurrent);

signals:
    void captionEdited(const QString& caption);
    void contentsWanted();
    void removeWanted();
    void showWanted();
    void menuWanted(const QPoint& globalPos);
    void dragged(int yInParent);

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;

private:
    QWidget* makeWarning();
    void drawThumbnail(const std::string& svg);
    void paintThumbnail(QPainter& painter) const;

    Pin pin_;
    std::optional<int> number_;
    bool isCurrent_ = false;
    bool isThumbnailAsked_ = false;
    QImage thumbnail_;
    QWidget* picture_; // only keeps the place
    QLabel* title_;
    ElidedLabel* subject_;
    QPlainTextEdit* caption_;
    QWidget* warning_;
};

} // namespace ui
