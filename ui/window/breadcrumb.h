#pragma once
// Case, broker, topic and partition in the tool bar. Each part narrows what the pages show.

#include <QPointer>
#include <QWidget>

#include <array>

class QMenu;

namespace ui {

class Workspace;
struct CaseReplica;

class Breadcrumb : public QWidget {
    Q_OBJECT
public:
    explicit Breadcrumb(QWidget* parent);
    void setWorkspace(Workspace* workspace); // null: hidden
    void refresh();
    QSize sizeHint() const override { return {wholeWidth_, 0}; }

private:
    class Crumb;
    void listBrokers(QMenu& menu);
    void listTopics(QMenu& menu);
    void listPartitions(QMenu& menu);
    void addChoice(QMenu& menu, const QString& text, bool chosen, const std::function<void()>& choose);
    void open(const CaseReplica& replica);

    QPointer<Workspace> workspace_;
    std::array<Crumb*, 4> crumbs_ = {};
    int wholeWidth_ = 0; // with no name shortened
};

} // namespace ui
