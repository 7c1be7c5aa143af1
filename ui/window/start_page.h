#pragma once
// What the window shows while nothing is open: open something, try the demo, go on with something recent.

#include <QAbstractListModel>
#include <QWidget>

#include <memory>

#include "ui/document/recent.h"
#include "ui/jobs/job.h"

class QLabel;
class QListView;
class QPushButton;

namespace ui {

class ActionRegistry;
class Card;

class RecentModel : public QAbstractListModel {
    Q_OBJECT
public:
    enum Role { kPathRole = Qt::UserRole, kShownPathRole, kLineRole, kLookRole, kMissingRole, kPinnedRole };

    explicit RecentModel(Recent& recent, QObject* parent = nullptr);
    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    void reload();

private:
    QString lineOf(const RecentEntry& entry) const;
    void lookForMissing();

    Recent& recent_;
    QList<RecentEntry> entries_;
    std::unique_ptr<Job<std::vector<bool>>> missing_;
};

class StartPage : public QWidget {
    Q_OBJECT
public:
    StartPage(ActionRegistry& actions, Recent& recent, bool hasDemo, QWidget* parent);
    QListView* recentList() const { return list_; }
    /// Something that can be opened is dragged over the window.
    void setDragging(bool dragging);

signals:
    void openRequested(const QString& path);
    void forgetRequested(const QString& path);

private:
    class DropField;
    void retranslate();
    void refresh();
    bool takeKey(const QKeyEvent& key);

    ActionRegistry& actions_;
    Recent& recent_;
    RecentModel* model_;
    QLabel* openTitle_;
    Card* folder_;
    Card* file_;
    DropField* drop_;
    QLabel* tryTitle_;
    Card* cluster_;
    Card* demo_;
    Card* lessons_;
    QLabel* footer_;
    QLabel* recentTitle_;
    QListView* list_;
    QLabel* empty_;
    QPushButton* clear_;
};

} // namespace ui
