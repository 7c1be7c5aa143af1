#include "ui/report/pin_list.h"

#include <QApplication>
#include <QMenu>
#include <QPushButton>

#include <algorithm>

#include "ui/report/pin_actions.h"
#include "ui/report/pin_card.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/item_menu.h"
#include "ui/widgets/widgets.h"

namespace ui {

PinList::PinList(Document& document, QWidget* parent)
    : QWidget(parent)
    , document_(document)
    , pins_(Pins::of(document))
    , count_(new QLabel(this))
    , area_(newScrollArea(this, new QWidget))
    , empty_(new QLabel(area_->widget()))
    , column_(layColumn(area_->widget(), {{empty_, 1}, boxStretch(0)}))
{
    auto* const title = new QLabel(tr("Your evidence"), this);
    title->setFont(bold(bodyFont()));
    count_->setObjectName(QStringLiteral("pins.count"));
    empty_->setText(tr("What you pin becomes a numbered figure in this report. In the window, Ctrl+B pins the view."));
    empty_->setAlignment(Qt::AlignCenter);
    empty_->setWordWrap(true);
    for (QLabel* const label : {count_, empty_}) {
        setQuiet(label, secondaryFont());
    }

    area_->setFrameShape(QFrame::StyledPanel);
    area_->setFocusPolicy(Qt::NoFocus);
    setGround(area_->widget(), Tint::Base);
    QPushButton* const add = newButton(this, "pins.add", [this] { emit pinWanted(); });
    add->setText(tr("Pin the current view"));
    add->setAutoDefault(false);
    layColumn(this, {layRow(nullptr, {title, count_, boxStretch(), add}, {}, 8), {area_, 1}}, {0, 14, 0, 10}, 9);

    connect(&pins_, &Pins::changed, this, &PinList::reload);
    connect(qApp, &QApplication::focusChanged, this, [this](const QWidget*, const QWidget* now) { followFocus(now); });
    reload();
}

PinList::~PinList()
{
    disconnect(qApp, nullptr, this, nullptr); // the focus moves while the cards are destroyed
}

void PinList::setReport(const ReportRequest& request)
{
    const bool allowsContents = request.payloads || request.contentsInFigures;
    const bool isOtherScope = request.dirs != report_.dirs || request.ofOpenPartition != report_.ofOpenPartition;
    if (isOtherScope || allowsContents != allowsContents_) {
        report_ = request;
        allowsContents_ = allowsContents;
        reload();
    }
}

void PinList::focusFirst()
{
    if (!cards_.empty()) {
        cards_.front()->setFocus();
    }
}

/// Cards are kept, because one may be dragged or typed in.
void PinList::reload()
{
    std::vector<PinCard*> unused = std::exchange(cards_, {});
    int figures = 0;
    for (const Pin& pin : pinsOfReport(document_, report_)) {
        const auto known =
            std::ranges::find_if(unused, [&pin](const PinCard* card) { return card->pin().id == pin.id; });
        PinCard* const card = known != unused.end() ? *known : makeCard(pin);
        std::erase(unused, card);
        card->present(pin, allowsContents_ || !pin.showsContents() ? std::optional(++figures) : std::nullopt);
        column_->removeWidget(card);
        column_->insertWidget(static_cast<int>(cards_.size()), card);
        cards_.push_back(card);
    }
    for (PinCard* const card : unused) {
        card->hide();
        card->deleteLater();
    }

    const int leftOut = static_cast<int>(cards_.size()) - figures;
    const QString counted = figures == 1 ? tr("1 figure") : tr("%1 figures").arg(figures);
    count_->setText(leftOut == 0 ? counted : tr("%1, %2 left out").arg(counted).arg(leftOut));
    empty_->setVisible(cards_.empty());
    column_->activate();
    area_->setMinimumHeight(cards_.empty() ? 0 : cards_.front()->sizeHint().height() + 2 * area_->frameWidth());
}

PinCard* PinList::makeCard(const Pin& pin)
{
    auto* const card = new PinCard(pin, area_->widget());
    connect(card, &PinCard::captionEdited, this, [this, card](const QString& caption) {
        pins_.setCaption(card->pin(), caption);
        emit captionEdited();
    });
    connect(card, &PinCard::contentsWanted, this, [this, card] {
        emit contentsWanted();
        card->setFocus(); // its button is gone
        followFocus(card);
    });
    connect(card, &PinCard::removeWanted, this, [this, card] { removeCard(card); });
    connect(card, &PinCard::showWanted, this, [this, card] { emit showWanted(card->pin()); });
    connect(card, &PinCard::menuWanted, this, [this, card](const QPoint& place) { showMenu(card, place); });
    connect(card, &PinCard::dragged, this, [this, card](int y) {
        const auto isAbove = [card, y](const PinCard* other) {
            return other != card && other->geometry().center().y() < y;
        };
        moveCard(card, static_cast<int>(std::ranges::count_if(cards_, isAbove)));
    });
    onKey(card, [this, card](const QKeyEvent& key) { return card->hasFocus() && handleKey(card, key); });
    return card;
}

int PinList::rowOf(const PinCard* card) const
{
    return static_cast<int>(std::ranges::find(cards_, card) - cards_.begin());
}

void PinList::moveCard(PinCard* card, int row)
{
    if (row < 0 || row >= std::ssize(cards_) || row == rowOf(card)) {
        return;
    }
    std::vector<Pin> ordered;
    for (const PinCard* const other : cards_) {
        if (other != card) {
            ordered.push_back(other->pin());
        }
    }
    ordered.insert(ordered.begin() + row, card->pin());
    pins_.setOrder(ordered);
    followFocus(card);
}

void PinList::removeCard(PinCard* card)
{
    const auto row = static_cast<std::size_t>(rowOf(card));
    pins_.remove(card->pin());
    if (!cards_.empty()) {
        PinCard* const next = cards_[std::min(row, cards_.size() - 1)];
        next->setFocus();
        followFocus(next); // it may have got the focus before it moved up
    }
}

bool PinList::handleKey(PinCard* card, const QKeyEvent& key)
{
    switch (key.key()) {
    case Qt::Key_Up:
    case Qt::Key_Down:
        if (const int row = rowOf(card) + (key.key() == Qt::Key_Up ? -1 : 1);
            key.modifiers().testFlag(Qt::ControlModifier)) {
            moveCard(card, row);
        } else if (row >= 0 && row < std::ssize(cards_)) {
            cards_[static_cast<std::size_t>(row)]->setFocus();
        }
        return true;
    case Qt::Key_Return:
    case Qt::Key_Enter:
        emit showWanted(card->pin());
        return true;
    case Qt::Key_Delete:
        removeCard(card);
        return true;
    default:
        return false;
    }
}

void PinList::showMenu(PinCard* card, const QPoint& globalPos)
{
    QMenu* const menu = newPopupMenu(card);
    const bool isDrawn = card->pin().isDrawn();
    const int row = rowOf(card);
    menu->addAction(tr("Show in Window"), this, [this, card] { emit showWanted(card->pin()); });
    menu->addAction(tr("Copy Picture"), this, [card] { copyPinPicture(card->pin()); })->setEnabled(isDrawn);
    menu->addAction(tr("Save Picture…"), this, [this, card] { emit saveWanted(card->pin()); })->setEnabled(isDrawn);
    menu->addSeparator();
    menu->addAction(tr("Move Up"), this, [=, this] { moveCard(card, row - 1); })->setEnabled(card != cards_.front());
    menu->addAction(tr("Move Down"), this, [=, this] { moveCard(card, row + 1); })->setEnabled(card != cards_.back());
    menu->popup(globalPos);
}

void PinList::followFocus(const QWidget* focus)
{
    for (PinCard* const card : cards_) {
        const bool isCurrent = card->isAncestorOf(focus);
        card->setCurrent(isCurrent);
        if (isCurrent && QApplication::mouseButtons() == Qt::NoButton) { // nothing moves under a pressed button
            area_->ensureWidgetVisible(card, 0, 0);
        }
        if (isCurrent && card->number()) {
            emit figureChosen(*card->number());
        }
    }
}

} // namespace ui
