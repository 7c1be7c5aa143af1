#pragma once
// The list of topics as a popup of the breadcrumb. It deletes itself when it closes.

#include <QFrame>

#include "ui/overview/topic_list.h"

namespace ui {

class TopicPicker : public QFrame {
    Q_OBJECT
public:
    /// Lists the topics in `listed`. `allText` is on the button that chooses all of them.
    TopicPicker(Document& document, Scope listed, const QString& allText, QWidget* parent);

    TopicList& list() const { return *list_; }
    void popUpBelow(const QWidget& anchor);

signals:
    void allChosen();
    void topicChosen(const std::string& topic);
    /// `place` is the largest replica of the partition, as in CaseReplica::dir.
    void partitionChosen(const std::string& place);

private:
    void load();
    void choose(const QModelIndex& at);

    Document& document_;
    Scope listed_;
    TopicList* list_;
};

} // namespace ui
