#pragma once
// The context menu of a table or tree, and tool tips for cells that do not fit.

#include <QModelIndex>
#include <QObject>

#include <functional>

class QAbstractItemView;
class QAction;
class QMenu;

namespace ui {

class ItemMenu : public QObject {
    Q_OBJECT
public:
    /// Installs the menu on first use.
    static ItemMenu* of(QAbstractItemView* view);

    enum class Format { Tabs, Csv, Json };
    /// Tabs and CSV begin with a line of titles. Hidden columns are included, and numbers have no group separators.
    static QString rowText(const QModelIndex& index, Format format);

signals:
    /// The menu has the copy entries; receivers add their own.
    void aboutToShow(QMenu* menu, const QModelIndex& index);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    explicit ItemMenu(QAbstractItemView* view);
    void popUp(const QModelIndex& index, const QPoint& position);
    QString toolTipAt(const QModelIndex& index) const;

    QAbstractItemView* view_;
};

/// A menu that deletes itself when it closes.
QMenu* newPopupMenu(QWidget* parent);
/// Adds an entry with a check mark. `set` gets its new state.
QAction* addSwitch(QMenu& menu, const QString& text, bool isOn, QObject* receiver,
                   const std::function<void(bool)>& set);
/// Asks where to save JSON lines or CSV. `name` has no suffix.
void askForExportFile(QWidget* parent, const QString& title, const QString& name,
                      const std::function<void(const QString&)>& chosen);

} // namespace ui
