#pragma once
// The docks of a window: which of them a page shows, where they are, what becomes of them when the window is small, and
// Reset Layout.

#include <QHash>
#include <QObject>
#include <QSet>
#include <QString>

#include <array>
#include <optional>
#include <vector>

class QDockWidget;
class QMainWindow;

namespace ui {

class AbsenceCover;
class FilesPanel;
class PanelHeader;
class Workspace;

class WindowLayout : public QObject {
    Q_OBJECT
public:
    static constexpr int kNarrowWidth = 1200;
    static constexpr int kLowHeight = 860;

    explicit WindowLayout(QMainWindow* window);

    /// Puts the panels of a newly opened path into the docks; null: nothing is open.
    void setWorkspace(Workspace* workspace);
    void setPage(const QString& page);
    QDockWidget* dock(const QString& id) const { return docks_.value(id); }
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
    std::array<int, 3> dockSizes() const; // as filesWidth_, bottomHeight_ and fieldsWidth_
    void applySizes();                    // when the docks that are shown have their places
    void setTitle(const QString& id);

    QMainWindow* window_;
    int textSize_ = 0; // per cent that the sizes are for
    Workspace* workspace_ = nullptr;
    FilesPanel* files_ = nullptr;
    AbsenceCover* cover_ = nullptr;
    QHash<QString, QDockWidget*> docks_;
    QHash<QString, PanelHeader*> titles_;
    QHash<QString, QWidget*> frames_; // around a panel's own header
    std::vector<QString> order_;
    QHash<QString, QSet<QString>> wishes_; // page -> docks, where they differ from the default
    QString page_;
    std::optional<QString> enlarged_;  // a dock; empty: the page
    std::optional<bool> timelineFull_; // nothing: by the height of the window
    int filesWidth_ = 0;
    int bottomHeight_ = 0;
    int fieldsWidth_ = 0;
    std::array<int, 3> beforeDrag_ = {};
    bool unfolded_ = false; // the user unfolded Files in a narrow window
    bool tiny_ = false;
    bool narrow_ = false;
    QSet<QString> sized_; // docks that have their size: one that was just shown has none yet
};

} // namespace ui
