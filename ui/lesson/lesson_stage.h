#pragma once
// The middle of a lesson: the diagram and the program's real views, on the lab's files after one step.

#include <QWidget>

#include "ui/document/starts.h"
#include "ui/lesson/file_diagram.h"

class QPlainTextEdit;
class QScrollArea;
class QTabBar;

namespace ui {

class ActionRegistry;
class Preferences;

class LessonStage : public QWidget {
    Q_OBJECT
public:
    LessonStage(Preferences& preferences, QWidget* parent);
    ~LessonStage() override;

    /// `ids` are from core::kLabViews. The basic views always have a tab.
    void offerViews(const QStringList& ids);
    void setFrame(const SharedFrame& frame, const SharedFrame& counterpart, const QString& id);
    void showView(const QString& id);
    /// On a projector, a view shows only the parts that the step is about.
    void setPresenting(bool presenting);
    QString view() const { return view_; }
    bool isLoaded() const;

signals:
    void restyled();
    void rebuildRequested(); // by the button of a view
    // As those of Pages.
    void afterRequested(const ui::LogDirAfter& after, const QString& title);
    void fileWritten(const QString& file, const core::Status& written);

private:
    struct Opened;
    void openFiles();
    void buildViews();
    /// Selects focus_ in the real views.
    void select();
    void showExcerpt(core::LabFocus place, int node);
    void runLookup();
    const core::DiagramCell* focusedBatch() const;
    void refreshTabs();

    Preferences& preferences_;
    ActionRegistry* actions_;
    QTabBar* tabs_;
    QScrollArea* views_;
    QScrollArea* diagramArea_;
    FileDiagram* diagram_;
    QPlainTextEdit* excerpt_; // in place of the views, which would solve an exercise
    SharedFrame frame_;
    core::LabFocus focus_; // that of the frame, until the user clicks the diagram
    QStringList offered_;
    QString view_;
    bool presenting_ = false;
    std::unique_ptr<Opened> opened_; // when a real view is first shown
};

} // namespace ui
