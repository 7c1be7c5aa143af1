#pragma once
// What the repair commands do, and the offer to end an interrupted change. Every action opens a plan or asks first.

#include <QFileDialog>
#include <QObject>

#include "ui/document/change_work.h"
#include "ui/window/main_window.h"

namespace ui {

class RepairActions : public QObject {
public:
    RepairActions(MainWindow& window, Preferences& preferences);

    void lookForInterrupted();
    /// Asks for a folder, extracts the open archive into it and opens the result.
    void askToExtract();

private:
    Workspace* workspace() const { return window_.workspace(); }
    Document& document() const { return workspace()->document(); }
    void askForBackup(QFileDialog::FileMode mode);
    void showHistory();
    void offerUndoOfPlan();
    void tellOfInterrupted(const InterruptedChange& interrupted);
    void askToEndChange(ChangeEnd how, const core::ChangeRecord& change);
    void undoLastChange();
    void askWhereToTruncate();

    MainWindow& window_;
    ActionRegistry& actions_;
    Preferences& preferences_;
    std::string offeredJournal_; // of the last repair whose undo was offered
};

} // namespace ui
