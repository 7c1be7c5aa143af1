#pragma once
// Notices that a log of the topic in view has changed, and has the document list the logs again.

#include <QObject>

#include <optional>

namespace ui {

class Document;

class TopicWatch : public QObject {
public:
    explicit TopicWatch(Document& document)
        : document_(document)
    {
    }

    /// Lists the partition directories in a job. The first poll always counts as a change.
    void poll();

private:
    Document& document_;
    std::optional<std::uint64_t> identity_;
    bool isPolling_ = false;
};

} // namespace ui
