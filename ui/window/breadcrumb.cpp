// The case is all that the user has opened, and may have several brokers. Its caseMap() lists the brokers and replicas.
// The document shows either one open replica, or the case narrowed to a Scope: {broker, topic}, where empty means all.
// isLogDir() holds in the second state, and canGoUp() if there is a log dir to return to. Before hasGlance(), nothing
// has been read yet.
// currentTrail() derives the texts from the document, and refresh() lays them out. A click on the first crumb returns
// to the whole case. The others open a list, whose choice sets the scope or opens a replica.

#include "ui/window/breadcrumb.h"

#include <QAbstractButton>
#include <QActionGroup>
#include <QMenu>
#include <QPainter>

#include "ui/document/names.h"
#include "ui/overview/topic_picker.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/item_menu.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"
#include "ui/window/workspace.h"

namespace ui {

namespace {

constexpr int kReadableCrumbWidth = 90;

/// A directory whose name is not just TOPIC-PARTITION, such as one that ends in "-delete", is shown by that name.
QString partitionName(const CaseReplica& replica)
{
    return replica.name == replica.topic + '-' + std::to_string(replica.partition)
               ? Breadcrumb::tr("Partition %1").arg(replica.partition)
               : escapedName(replica.name);
}

} // namespace

/// One part of the breadcrumb. The first has an icon. The others have a separator before them and open a list.
class Breadcrumb::Crumb : public QAbstractButton {
public:
    Crumb(bool first, QWidget* parent)
        : QAbstractButton(parent)
        , first_(first)
    {
        setAttribute(Qt::WA_Hover);
        setFocusPolicy(Qt::TabFocus);
    }

    int frameWidth() const { return scaled(first_ ? 38 : 48); }
    QFont shownFont() const { return current ? bold(bodyFont()) : bodyFont(); }

    bool current = false;

protected:
    void paintEvent(QPaintEvent*) override
    {
        const Tints tints = Tints::current();
        QPainter painter(this);
        const QRect box = rect().adjusted(first_ ? 0 : scaled(16), 0, 0, 0);
        if (current || underMouse()) {
            drawPanel(&painter, box, tints.color(current ? Tint::AccentBackground : Tint::Hover), Qt::transparent,
                      kCornerRadius);
        }

        const QColor quiet = tints.color(Tint::Text2);
        if (first_) {
            ui::icon(QStringLiteral("folder"))
                .paint(&painter, QRect(scaled(7), (height() - scaled(16)) / 2, scaled(16), scaled(16)));
        } else {
            drawChevron(&painter, QPointF(scaled(8), height() / 2.0), Qt::RightArrow, quiet, scaled(3));
            drawChevron(&painter, QPointF(width() - scaled(12), height() / 2.0), Qt::DownArrow, quiet, scaled(3));
        }

        const QRect place(scaled(first_ ? 30 : 24), 0, width() - frameWidth(), height());
        painter.setFont(shownFont());
        painter.setPen(tints.color(Tint::Text));
        painter.drawText(place, Qt::AlignVCenter,
                         painter.fontMetrics().elidedText(accessibleName(), Qt::ElideMiddle, place.width()));
        if (hasFocus()) {
            drawFocus(&painter, box, false);
        }
    }

private:
    bool first_;
};

Breadcrumb::Breadcrumb(QWidget* parent)
    : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Preferred);
    onEvent(this, {QEvent::Resize}, [this] { refresh(); });

    constexpr std::array kNames{"crumb.case", "crumb.broker", "crumb.topic", "crumb.partition"};
    for (std::size_t level = 0; level < crumbs_.size(); ++level) {
        auto* const crumb = new Crumb(/*first=*/level == CaseLevel, this);
        crumbs_.at(level) = crumb;
        crumb->setObjectName(QString::fromLatin1(kNames.at(level)));
        connect(crumb, &QAbstractButton::clicked, this, [this, level] { activate(level); });
    }
    refresh();
}

void Breadcrumb::activate(std::size_t level)
{
    const Crumb& crumb = *crumbs_.at(level);
    if (level == BrokerLevel) {
        listBrokers(crumb);
    } else if (level == TopicLevel) {
        showPicker(crumb, {}, tr("All topics"));
    } else if (level == PartitionLevel) {
        showPicker(crumb, workspace_->document().scope().topic, tr("All partitions"));
    } else if (workspace_->document().canGoUp()) {
        workspace_->document().setScope({});
    }
}

void Breadcrumb::setWorkspace(Workspace* workspace)
{
    workspace_ = workspace;
    refresh();
}

Breadcrumb::Trail Breadcrumb::currentTrail() const
{
    Trail trail;
    if (workspace_ == nullptr || !workspace_->document().hasGlance()) {
        return trail;
    }

    // A partition or file that was opened without its log dir has nothing to choose from.
    const Document& document = workspace_->document();
    const bool inCase = document.isLogDir() ? !document.caseMap().replicas.empty() : document.canGoUp();
    if (!inCase) {
        trail.texts[CaseLevel] = document.title();
        return trail;
    }
    trail.texts[CaseLevel] = document.caseTitle();

    const Scope scope = document.scope();
    if (document.caseMap().brokers.size() > 1) {
        trail.texts[BrokerLevel] = scope.broker ? document.caseMap().brokerName(*scope.broker) : tr("All brokers");
        trail.current = scope.broker ? BrokerLevel : CaseLevel;
    }

    if (scope.topic.empty()) {
        trail.texts[TopicLevel] = tr("All topics");
        return trail;
    }
    const CaseReplica* const replica = document.openReplica();
    trail.texts[TopicLevel] = escapedName(scope.topic);
    trail.texts[PartitionLevel] = replica != nullptr ? partitionName(*replica) : tr("All partitions");
    trail.current = replica != nullptr ? PartitionLevel : TopicLevel;
    return trail;
}

void Breadcrumb::refresh()
{
    const Trail trail = currentTrail();
    std::array<int, LevelCount> lengths = {}; // of the texts, in pixels
    int room = width();
    for (std::size_t i = 0; i < crumbs_.size(); ++i) {
        Crumb& crumb = *crumbs_.at(i);
        const QString& text = trail.texts.at(i);
        crumb.current = i == trail.current;
        crumb.setAccessibleName(text);
        crumb.setToolTip(literalToolTip(text));
        crumb.setVisible(!text.isEmpty());
        lengths.at(i) = crumb.isHidden() ? 0 : QFontMetrics(crumb.shownFont()).horizontalAdvance(text) + 1;
        room -= crumb.isHidden() ? 0 : lengths.at(i) + crumb.frameWidth();
    }

    const int wholeWidth = width() - room;
    if (wholeWidth != wholeWidth_) {
        wholeWidth_ = wholeWidth;
        updateGeometry();
    }

    // Where the room is short, the longest names are shortened first. Before they become unreadable, the case leaves
    // its room to the others: its icon stays, and the status line has its path.
    for (; room < 0 && std::ranges::max(lengths) > scaled(kReadableCrumbWidth); ++room) {
        --*std::ranges::max_element(lengths);
    }
    if (room < 0 && trail.current != CaseLevel) {
        room += std::exchange(lengths[CaseLevel], 0);
    }
    for (; room < 0 && std::ranges::max(lengths) > 0; ++room) {
        --*std::ranges::max_element(lengths);
    }

    int x = 0;
    for (std::size_t i = 0; i < crumbs_.size(); ++i) {
        Crumb& crumb = *crumbs_.at(i);
        crumb.setGeometry(x, (height() - scaled(28)) / 2, lengths.at(i) + crumb.frameWidth(), scaled(28));
        x += crumb.isHidden() ? 0 : crumb.width();
    }
    update();
}

void Breadcrumb::open(const CaseReplica& replica)
{
    workspace_->document().openPartition(decodedName(replica.dir));
}

/// `place` is any replica of the partition. It is opened only if the broker in scope has none.
void Breadcrumb::openOnSameBroker(const std::string& place)
{
    const Document& document = workspace_->document();
    const std::vector<CaseReplica>& all = document.caseMap().replicas;
    const auto here =
        std::ranges::find_if(all, [name = core::lastName(place), broker = document.scope().broker](const auto& each) {
            return each.name == name && each.broker == broker;
        });
    if (const CaseReplica* const replica = here != all.end() ? &*here : document.caseMap().find(place)) {
        open(*replica);
    }
}

void Breadcrumb::listBrokers(const QWidget& crumb)
{
    QMenu* const menu = newPopupMenu(this);
    auto* const group = new QActionGroup(menu);
    const auto addChoice = [&](QString text, bool chosen, const std::function<void()>& choose) {
        QAction* const action = menu->addAction(text.replace(u'&', QStringLiteral("&&")), workspace_, choose);
        action->setCheckable(true);
        action->setChecked(chosen);
        group->addAction(action);
    };

    Document* const document = &workspace_->document();
    const Scope scope = document->scope();
    const std::vector<CaseReplica> copies = document->replicasOfPartition();
    addChoice(tr("All brokers"), !scope.broker, [document, scope] { document->setScope({{}, scope.topic}); });
    for (std::size_t broker = 0; broker < document->caseMap().brokers.size(); ++broker) {
        addChoice(document->caseMap().brokerName(broker), scope.broker == broker,
                  [this, document, scope, copies, broker] {
                      const auto copy = std::ranges::find(copies, broker, &CaseReplica::broker);
                      if (copy != copies.end()) { // stay in the same partition
                          open(*copy);
                      } else {
                          document->setScope({broker, scope.topic});
                      }
                  });
    }
    menu->popup(crumb.mapToGlobal(QPoint(scaled(16), crumb.height())));
}

void Breadcrumb::showPicker(const QWidget& crumb, const std::string& ofTopic, const QString& allText)
{
    // While a replica is open, scope() has its broker, although the user may never have chosen one. So all brokers are
    // listed, and openOnSameBroker() stays on this one where it can.
    Document* const document = &workspace_->document();
    const Scope listed{document->isLogDir() ? document->scope().broker : std::nullopt, ofTopic};
    auto* const picker = new TopicPicker(*document, listed, allText, this);
    connect(picker, &TopicPicker::allChosen, document, [document, listed] { document->setScope(listed); });
    connect(picker, &TopicPicker::topicChosen, document, [document, listed](const std::string& topic) {
        document->setScope({listed.broker, topic});
    });
    connect(picker, &TopicPicker::partitionChosen, this, &Breadcrumb::openOnSameBroker);
    picker->popUpBelow(crumb);
}

} // namespace ui
