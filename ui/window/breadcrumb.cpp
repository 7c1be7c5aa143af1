#include "ui/window/breadcrumb.h"

#include <QAbstractButton>
#include <QMenu>
#include <QPainter>

#include "ui/document/names.h"
#include "ui/look/elided_label.h"
#include "ui/look/fonts.h"
#include "ui/look/icons.h"
#include "ui/look/item_menu.h"
#include "ui/look/style_paint.h"
#include "ui/look/widgets.h"
#include "ui/window/workspace.h"

namespace ui {

namespace {

constexpr int kMostChoices = 24;

QString partitionName(const CaseReplica& replica)
{
    return replica.name == replica.topic + '-' + std::to_string(replica.partition)
               ? Breadcrumb::tr("Partition %1").arg(replica.partition)
               : escapedName(replica.name);
}

} // namespace

/// The first has an icon. The others have a separator before them and open a menu.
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
    constexpr std::array kLists{&Breadcrumb::listBrokers, &Breadcrumb::listTopics, &Breadcrumb::listPartitions};
    for (std::size_t i = 0; i < crumbs_.size(); ++i) {
        Crumb* const crumb = crumbs_.at(i) = new Crumb(i == 0, this);
        crumb->setObjectName(QString::fromLatin1(kNames.at(i)));
        connect(crumb, &QAbstractButton::clicked, this, [this, crumb, list = i > 0 ? kLists.at(i - 1) : nullptr] {
            if (list != nullptr) {
                QMenu* const menu = newPopupMenu(this);
                (this->*list)(*menu);
                menu->popup(crumb->mapToGlobal(QPoint(scaled(16), crumb->height())));
            } else if (workspace_->document().canGoUp()) {
                workspace_->document().setScope({});
            }
        });
    }
    refresh();
}

void Breadcrumb::setWorkspace(Workspace* workspace)
{
    workspace_ = workspace;
    refresh();
}

void Breadcrumb::refresh()
{
    std::array<QString, 4> texts;
    std::size_t deepest = 0;
    if (workspace_ != nullptr && workspace_->document().hasGlance()) {
        const Document& document = workspace_->document();
        const Scope scope = document.scope();
        const CaseReplica* const replica = document.openReplica();
        const bool inCase = document.isLogDir() ? !document.caseMap().replicas.empty() : document.canGoUp();
        texts[0] = inCase ? document.caseTitle() : document.title();
        if (inCase && document.caseMap().brokers.size() > 1) {
            texts[1] = scope.broker ? document.caseMap().brokerName(*scope.broker) : tr("All brokers");
            deepest = scope.broker ? 1 : 0;
        }
        if (inCase && scope.topic.empty()) {
            texts[2] = tr("All topics");
        } else if (inCase) {
            texts[2] = escapedName(scope.topic);
            texts[3] = replica != nullptr ? partitionName(*replica) : tr("All partitions");
            deepest = replica != nullptr ? 3 : 2;
        }
    }
    // Where the room is short, the longest names are shortened first.
    std::array<int, 4> lengths = {};
    int room = width();
    for (std::size_t i = 0; i < crumbs_.size(); ++i) {
        Crumb& crumb = *crumbs_.at(i);
        crumb.current = i == deepest;
        crumb.setAccessibleName(texts.at(i));
        crumb.setToolTip(literalToolTip(texts.at(i)));
        crumb.setVisible(!texts.at(i).isEmpty());
        lengths.at(i) = crumb.isHidden() ? 0 : QFontMetrics(crumb.shownFont()).horizontalAdvance(texts.at(i)) + 1;
        room -= crumb.isHidden() ? 0 : lengths.at(i) + crumb.frameWidth();
    }
    if (std::exchange(wholeWidth_, width() - room) != width() - room) {
        updateGeometry();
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

void Breadcrumb::addChoice(QMenu& menu, const QString& text, bool chosen, const std::function<void()>& choose)
{
    if (menu.actions().size() == kMostChoices) {
        menu.addAction(tr("For the others, type their name in the Go field"))->setEnabled(false);
    } else if (menu.actions().size() < kMostChoices) {
        QAction* const action = menu.addAction(QString(text).replace(u'&', QStringLiteral("&&")), workspace_, choose);
        action->setCheckable(true);
        action->setChecked(chosen);
    }
}

void Breadcrumb::open(const CaseReplica& replica)
{
    workspace_->document().openPartition(decodedName(replica.dir));
}

void Breadcrumb::listBrokers(QMenu& menu)
{
    Document* const document = &workspace_->document();
    const Scope scope = document->scope();
    const std::vector<CaseReplica> copies = document->replicasOfPartition();
    addChoice(menu, tr("All brokers"), !scope.broker, [document, scope] { document->setScope({{}, scope.topic}); });
    for (std::size_t broker = 0; broker < document->caseMap().brokers.size(); ++broker) {
        addChoice(menu, document->caseMap().brokerName(broker), scope.broker == broker,
                  [this, document, scope, copies, broker] {
                      const auto copy = std::ranges::find(copies, broker, &CaseReplica::broker);
                      copy != copies.end() ? open(*copy) : document->setScope({broker, scope.topic});
                  });
    }
}

void Breadcrumb::listTopics(QMenu& menu)
{
    Document* const document = &workspace_->document();
    const Scope scope = document->scope();
    const Scope wider{document->isLogDir() ? scope.broker : std::nullopt};
    addChoice(menu, tr("All topics"), scope.topic.empty(), [document, wider] { document->setScope(wider); });
    std::string_view previous;
    for (const CaseReplica& replica : document->caseMap().replicas) {
        if (!replica.foreign && replica.isIn(wider) && std::exchange(previous, replica.topic) != replica.topic) {
            addChoice(menu, escapedName(replica.topic), replica.topic == scope.topic,
                      [document, next = Scope{wider.broker, replica.topic}] { document->setScope(next); });
        }
    }
}

void Breadcrumb::listPartitions(QMenu& menu)
{
    Document* const document = &workspace_->document();
    const Scope scope = document->scope();
    const CaseReplica* const current = document->openReplica();
    const Scope topic{document->isLogDir() ? scope.broker : std::nullopt, scope.topic};
    addChoice(menu, tr("All partitions"), current == nullptr, [document, topic] { document->setScope(topic); });
    std::vector<const CaseReplica*> choices; // on the same broker where possible
    for (const CaseReplica& replica : document->caseMap().replicas) {
        if (replica.foreign || !replica.isIn(topic)) {
            continue;
        }
        if (choices.empty() || choices.back()->name != replica.name) {
            choices.push_back(&replica);
        } else if (replica.broker == scope.broker) {
            choices.back() = &replica;
        }
    }
    for (const CaseReplica* const replica : choices) {
        addChoice(menu, partitionName(*replica), replica == current, [this, chosen = *replica] { open(chosen); });
    }
}

} // namespace ui
