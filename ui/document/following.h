#pragma once
// Whether the window follows a log that a broker still writes to, and what it has gained since it was opened.

#include <QObject>

#include <memory>

#include "ui/document/batch_indexes.h"

namespace ui {

class Following : public QObject {
    Q_OBJECT
public:
    static Following& of(const Document& document);

    explicit Following(Document& document);

    bool isPossible() const;
    bool isOn() const { return isOn_; }
    void setOn(bool on);

    /// Adds the batches up to `last` without checking the partition again.
    void extendActiveSegment(const core::BatchHeader& last, std::shared_ptr<const BatchIndex> index);
    /// Has the pages list the logs of the topic in view again, without checking them.
    void renewTopicLogs();

signals:
    void switched();
    void logGrew();          // the document has a new glance, with the same segments and findings
    void topicLogsChanged(); // while a whole topic is followed

private:
    Document& document_;
    bool isOn_ = false;
};

} // namespace ui
