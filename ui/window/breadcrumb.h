#pragma once
// Case, broker, topic and partition in the tool bar. Each part narrows what the pages show.

#include <QPointer>
#include <QWidget>

#include <array>
#include <string>

namespace ui {

class Workspace;
struct CaseReplica;
struct Scope;

class Breadcrumb : public QWidget {
    Q_OBJECT
public:
    explicit Breadcrumb(QWidget* parent);
    void setWorkspace(Workspace* workspace); // null: hidden
    void refresh();
    QSize sizeHint() const override { return {wholeWidth_, 0}; }

private:
    class Crumb;
    /// The index of each crumb, from left to right.
    enum Level : std::size_t { CaseLevel, BrokerLevel, TopicLevel, PartitionLevel, LevelCount };
    struct Trail {
        std::array<QString, LevelCount> texts = {}; // empty: the crumb is hidden
        std::size_t current = CaseLevel;            // the deepest level that narrows the view
    };

    Trail currentTrail() const;
    void activate(std::size_t level);
    void listBrokers(const QWidget& crumb);
    /// Lists the partitions of the topic, or without one the topics.
    void showPicker(const QWidget& crumb, const std::string& ofTopic, const QString& allText);
    void open(const CaseReplica& replica);
    void openOnSameBroker(const std::string& place);

    QPointer<Workspace> workspace_;
    std::array<Crumb*, LevelCount> crumbs_ = {};
    int wholeWidth_ = 0; // with no name shortened
};

} // namespace ui
