#pragma once
// The list of findings with its keys: Right and Left fold and step through the places of a repeated finding, letters
// act on the current one.

#include <QTreeView>

#include "ui/health/health_model.h"

namespace ui {

class FindingList : public QTreeView {
    Q_OBJECT
public:
    FindingList(FindingModel& model, QWidget* parent);

    /// Makes it current, opens its group, scrolls it in.
    void showRow(const QModelIndex& index);
    /// Leaves the room to something above the list, unless the user has opened the notes.
    void setNotesFolded(bool folded);
    /// In the order of the list.
    std::vector<std::shared_ptr<const core::Finding>> selectedFindings() const;
    /// Keys name rows across a reset of the model.
    QSet<QString> selectedKeys() const;
    void selectKeys(const QSet<QString>& keys);
    /// All that is known of the selected findings, as text on the clipboard.
    void copySelected() const;
    /// To another place of the current finding. False if there is none.
    bool stepPlace(int step);
    /// Of all rows that are open, or at least `enough`.
    int contentHeight(int enough) const;

signals:
    void detailWanted();
    void planWanted();
    void bytesWanted();
    void flightWanted(); // to the place of the current finding, on the timeline
    void placeWanted();  // wherever that is best seen
    void heightChanged();
    void chosen(const QModelIndex& current);

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void currentChanged(const QModelIndex& current, const QModelIndex& previous) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;

private:
    void openGroups();

    FindingModel& model_;
    bool notesFolded_ = false;
    QHash<QString, bool> open_;     // by group key: how the user left it
    QPersistentModelIndex pressed_; // a group, between press and release
};

} // namespace ui
