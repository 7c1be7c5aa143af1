#pragma once
// The segments of the topic or the partition in view, placed in time, and the first estimate of their traffic. The
// graph draws them, and the record list learns from them whether its rows need dates.

#include <QObject>

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/id.h"
#include "core/records/traffic/traffic.h"

namespace ui {

class Document;

/// The topic of the records in view: that of the open replica, the chosen one, or the only one there is. Empty if they
/// are of several topics.
std::string topicInView(const Document& document);
/// The partitions of one topic are in view, rather than one replica or several topics.
bool isWholeTopicInView(const Document& document);
/// "3" for "orders-3". What follows the number stays, as in the name of a deleted or future directory.
QString partitionLabel(const std::string& partitionName, const std::string& topic);

struct TopicPartition {
    std::string name = {}; // "orders-3"
    std::string dir = {};  // of the replica that is read; empty if none can be read
    QString label = {};
    std::uint64_t bytes = 0;
    std::vector<core::TimedSegment> segments = {};
};

struct TopicLog {
    std::string topic = {};
    std::vector<TopicPartition> partitions = {}; // as in the record list
    std::size_t segments = 0;
    std::uint64_t bytes = 0;
    std::optional<core::TimeSpan> times = {};
    std::shared_ptr<const core::Traffic> traffic = {}; // from the indexes; null until they are read
};

class ShownTopic : public QObject {
    Q_OBJECT
public:
    static ShownTopic& of(Document& document);

    /// Reads what is in view, unless that was done. It takes a look at every segment, so only those who show it ask.
    void request();
    bool isReading() const { return state_ == State::Reading; }
    /// Never null. While it is first read, its partitions have only their names.
    const std::shared_ptr<const TopicLog>& log() const { return log_; }

signals:
    void changed();
    /// Asks the record list for its first row from this time on, and if it can, for one of this partition.
    void timeRequested(std::int64_t time, std::optional<std::size_t> partition);

private:
    enum class State : std::uint8_t { Outdated, Reading, Read };

    explicit ShownTopic(Document& document);
    void forget();
    void read();

    Document& document_;
    State state_ = State::Outdated;
    std::shared_ptr<const TopicLog> log_;
};

} // namespace ui
