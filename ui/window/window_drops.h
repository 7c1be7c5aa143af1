#pragma once
// Files that are dragged onto a window, wherever they land. A browser's uploads arrive the same way.

#include <QObject>

class QDropEvent;

namespace ui {

class MainWindow;

class WindowDrops : public QObject {
    Q_OBJECT
public:
    explicit WindowDrops(MainWindow& window);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    bool keepFromPart(const QObject& part, QDropEvent& drag) const;
    void take(const QStringList& paths);
    void askAbout(const QStringList& paths);

    MainWindow& window_;
};

} // namespace ui
