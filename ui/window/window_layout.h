#pragma once
// The panels of a window: which of them a page shows, where they are, what becomes of them when the window is small,
// and Reset Layout.

#include <QHash>
#include <QObject>
#include <QSet>
#include <QString>

#include <optional>
#include <vector>

#include "ui/window/pane_area.h"

class QDockWidget;
class QMainWindow;

namespace ui {

class FilesPanel;
class JobList;
class SectionHeader;
class Workspace;

class WindowLayout : public QObject {
    Q_OBJECT
public:
    static constexpr int kNarrowWidth = 1200;

    WindowLayout(QMainWindow* window, JobList& jobs);

    /// Puts the panels of a newly opened path into the docks; null: nothing is open.
    void setWorkspace(Workspace* workspace);
    void setPage(const QString& page);
    /// Null for Fields and Bytes, which stand in the workspace.
    QDockWidget* dock(const QString& id) const { return docks_.value(id); }
    /// Null if there is no such panel, or nothing is open.
    QWidget* panel(const QString& id) const;
    bool isShown(const QString& id) const;
    /// The user's wish for the page that is shown; remembered for it.
    void setShown(const QString& id, bool shown);
    /// Gives the pane with the focus the room of all others, until the next call or another page.
    void toggleEnlarged();
    bool isTimelineFull() const { return timelineFull_.value_or(!isLow()); }
    void setTimelineFull(bool full);
    void resized();
    void fontsChanged(); // sizes begin anew: they grow with the text
    void reset();
    void retranslate();
    void save();
    void restore();
    /// All panels that are shown have read what they show.
    bool isLoaded() const;
    FilesPanel* files() const { return files_; }

signals:
    void changed();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    QDockWidget* addDock(const QString& id);
    QSet<QString> shownOn(const QString& page) const;
    bool isNarrow() const;
    bool isLow() const;
    void apply();
    void arrange();
    void fitTimeline();
    void forgetSizes();
    void applySizes(); // when the docks that are shown have their places
    void setTitle(const QString& id);

    QMainWindow* window_;
    JobList& jobs_;
    int textSize_ = 0; // per cent that the sizes are for
    Workspace* workspace_ = nullptr;
    FilesPanel* files_ = nullptr;
    QHash<QString, QDockWidget*> docks_;
    QHash<QString, SectionHeader*> titles_;
    QHash<QString, QWidget*> frames_; // around a panel's own header
    std::vector<QString> order_;
    QHash<QString, QSet<QString>> wishes_; // page -> docks, where they differ from the default
    QString page_;
    std::optional<QString> enlarged_;  // a panel; empty: the page
    std::optional<bool> timelineFull_; // nothing: by the height of the window, if there is a problem to show
    int filesWidth_ = 0;
    PaneArea::Sizes paneSizes_;
    int filesBeforeDrag_ = 0; // its width, while a separator is dragged
    bool unfolded_ = false; // the user unfolded Files in a narrow window
    bool narrow_ = false;
    QSet<QString> sized_; // docks that have their size: one that was just shown has none yet
};

} // namespace ui
