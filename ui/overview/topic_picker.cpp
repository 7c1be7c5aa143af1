#include "ui/overview/topic_picker.h"

#include <QLineEdit>

#include <algorithm>

#include "ui/document/document.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/widgets.h"

namespace ui {

TopicPicker::TopicPicker(Document& document, Scope listed, const QString& allText, QWidget* parent)
    : QFrame(parent, Qt::Popup)
    , document_(document)
    , listed_(std::move(listed))
    , list_(new TopicList(this))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setFrameShape(QFrame::StyledPanel);
    layColumn(this, {list_});
    QPushButton* const all = newButton(list_, "picker.all", [this] {
        close();
        emit allChosen();
    });
    all->setText(allText);
    list_->addControl(all);
    list_->tree().setAllColumns(true);

    connect(&list_->tree(), &TopicTree::entered, this, &TopicPicker::choose);
    connect(&list_->tree(), &TopicTree::clicked, this, &TopicPicker::choose);
    connect(&document, &Document::glanceReady, this, &QWidget::close); // the brokers may have changed
    connect(&document, &QObject::destroyed, this, &QWidget::close);

    CaseInventory& inventory = CaseInventory::of(document);
    connect(&inventory, &CaseInventory::changed, this, &TopicPicker::load);
    connect(&document, &Document::settingsReady, this, [&inventory] { inventory.request(); });
    inventory.request();
    load();

    const CaseReplica* const open = document.openReplica();
    const bool listsPartitions = !listed_.topic.empty();
    list_->tree().choose(document.scope().topic, listsPartitions && open != nullptr ? open->name : std::string());
    if (listsPartitions) {
        list_->tree().expandTopic(listed_.topic);
    }
}

void TopicPicker::load()
{
    if (isVisible() || list_->model().topics().empty()) { // once closed, its scope may no longer exist
        list_->model().setTopics(CaseInventory::of(document_).inventory(), replicasIn(document_.caseMap(), listed_));
    }
}

void TopicPicker::popUpBelow(const QWidget& anchor)
{
    constexpr int kLeastRows = 6;
    const TopicModel& model = list_->model();
    const int rows = model.rowCount() + (listed_.topic.empty() ? 0 : model.rowCount(model.index(0, 0)));

    const QWidget& top = *anchor.window();
    const QRect room = QRect(top.mapToGlobal(QPoint()), top.size()).adjusted(scaled(8), 0, -scaled(8), -scaled(24));
    const QPoint corner = anchor.mapToGlobal(QPoint(0, anchor.height()));
    const int frame = 2 * frameWidth();
    QRect place(corner,
                QSize(std::min(list_->tree().naturalWidth() + frame, room.width()),
                      std::min(list_->heightOfRows(std::max(rows, kLeastRows)) + frame, room.bottom() - corner.y())));
    place.moveRight(std::min(place.right(), room.right()));

    setGeometry(place);
    show();
    list_->searchField().setFocus(Qt::PopupFocusReason);
    list_->tree().scrollTo(list_->tree().currentIndex());
}

void TopicPicker::choose(const QModelIndex& at)
{
    const ListedTopic* const topic = list_->model().topicAt(at);
    if (topic == nullptr || !isVisible()) {
        return;
    }
    close();
    if (const ListedPartition* const partition = list_->model().partitionAt(at)) {
        emit partitionChosen(partition->place());
    } else {
        emit topicChosen(std::string(topic->total.name));
    }
}

} // namespace ui
