#pragma once
// Keeps the bar in step with one opened path, and does what its button says. It goes with the workspace.

#include <QObject>

#include "ui/window/verdict_bar.h"

namespace ui {

class MainWindow;
class QuickRebuild;
class Workspace;

class BarActions : public QObject {
public:
    BarActions(MainWindow& window, Workspace& workspace);

    void refresh();

private:
    void press(BarWords::Button button);
    void showFix();
    void checkAgain();
    void tellOfRebuild();

    MainWindow& window_;
    Workspace& workspace_;
    QuickRebuild* rebuild_;
};

} // namespace ui
