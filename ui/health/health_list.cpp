#include "ui/health/health_list.h"

#include <QContextMenuEvent>
#include <QKeyEvent>
#include <QMenu>
#include <QScrollBar>

#include "core/report/ticket/finding_list.h"
#include "ui/document/health_words.h"
#include "ui/document/repair_request.h"
#include "ui/health/health_delegate.h"
#include "ui/look/fonts.h"
#include "ui/look/help_topic.h"
#include "ui/look/item_menu.h"
#include "ui/look/widgets.h"

namespace ui {

FindingList::FindingList(FindingModel& model, QWidget* parent)
    : QTreeView(parent)
    , model_(model)
{
    setObjectName(QStringLiteral("health.list"));
    setHeaderHidden(true);
    setIndentation(0);
    setRootIsDecorated(false);
    setExpandsOnDoubleClick(false);
    setFrameShape(QFrame::NoFrame);
    setSelectionMode(QAbstractItemView::ExtendedSelection);
    setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setTabKeyNavigation(false);
    setUniformRowHeights(true);
    setMouseTracking(true);
    setItemDelegate(new FindingDelegate(this));
    setModel(&model);
    connect(&model, &QAbstractItemModel::modelReset, this, &FindingList::openGroups);
    for (const auto toggled : {&QTreeView::expanded, &QTreeView::collapsed}) {
        connect(this, toggled, this, [this](const QModelIndex& group) {
            open_.insert(group.data(FindingModel::kKey).toString(), isExpanded(group));
            emit heightChanged();
        });
    }
    const auto fit = [this] {
        verticalScrollBar()->setSingleStep(FindingDelegate::rowHeight());
        scheduleDelayedItemsLayout();
    };
    onRestyle(this, fit);
    fit();
}

void FindingList::showRow(const QModelIndex& index)
{
    if (!index.isValid()) {
        return;
    }
    if (index.parent().isValid()) {
        setExpanded(index.parent(), true);
    }
    // This row alone, whatever keys are held down.
    selectionModel()->setCurrentIndex(index, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    // The first finding keeps its heading in sight, even if the list has no height yet.
    scrollTo(index.row() == 0 && index.parent().row() == 0 ? index.parent() : index);
}

void FindingList::setNotesFolded(bool folded)
{
    if (std::exchange(notesFolded_, folded) != folded) {
        openGroups();
    }
}

void FindingList::openGroups()
{
    const QSignalBlocker notByTheUser(this);
    for (int group = 0; group < model_.rowCount(); ++group) {
        const QModelIndex at = model_.index(group, 0);
        // The notes are folded only to leave room for the picture of a problem, or for a follow-up.
        const bool atFirst = model_.isNotes(at) ? !model_.hasProblem() && !notesFolded_ : model_.finding(at) == nullptr;
        setExpanded(at, open_.value(at.data(FindingModel::kKey).toString(), atFirst));
    }
}

std::vector<std::shared_ptr<const core::Finding>> FindingList::selectedFindings() const
{
    std::vector<std::shared_ptr<const core::Finding>> findings;
    for (int group = 0; group < model_.rowCount(); ++group) {
        const QModelIndex parent = model_.index(group, 0);
        if (auto lead = model_.finding(parent); lead != nullptr && selectionModel()->isSelected(parent)) {
            findings.push_back(std::move(lead));
        }
        for (int row = 0; row < model_.rowCount(parent); ++row) {
            const QModelIndex at = model_.index(row, 0, parent);
            if (selectionModel()->isSelected(at) || selectionModel()->isSelected(parent)) {
                findings.push_back(model_.finding(at));
            }
        }
    }
    return findings;
}

QSet<QString> FindingList::selectedKeys() const
{
    QSet<QString> keys;
    for (const QModelIndex& row : selectionModel()->selection().indexes()) {
        keys.insert(row.data(FindingModel::kKey).toString());
    }
    return keys;
}

void FindingList::selectKeys(const QSet<QString>& keys)
{
    QItemSelection chosen;
    for (QModelIndex at = model_.index(0, 0); at.isValid(); at = indexBelow(at)) {
        if (keys.contains(at.data(FindingModel::kKey).toString())) {
            // Qt takes quadratic time for a range per row.
            const bool adjoins = !chosen.isEmpty() && chosen.back().bottomRight() == at.siblingAtRow(at.row() - 1);
            const QModelIndex first = adjoins ? QModelIndex(chosen.takeLast().topLeft()) : at;
            chosen.select(first, at);
        }
    }
    if (!chosen.isEmpty()) {
        selectionModel()->select(chosen, QItemSelectionModel::ClearAndSelect);
    }
}

void FindingList::copySelected() const
{
    QStringList texts;
    for (const auto& finding : selectedFindings()) {
        texts.push_back(asPlainText(*finding));
    }
    if (!texts.isEmpty()) {
        copyText(texts.join(QStringLiteral("\n\n")));
    }
}

bool FindingList::stepPlace(int step)
{
    if (!model_.setPlace(currentIndex(), model_.place(currentIndex()) + static_cast<std::size_t>(step))) {
        return false;
    }
    emit chosen(currentIndex());
    return true;
}

int FindingList::contentHeight(int enough) const
{
    int height = 0;
    for (QModelIndex at = model_.index(0, 0); at.isValid() && height < enough; at = indexBelow(at)) {
        height += FindingDelegate::rowHeight();
    }
    return height;
}

void FindingList::keyPressEvent(QKeyEvent* event)
{
    const bool plain = (event->modifiers() & ~(Qt::KeypadModifier | Qt::ShiftModifier)) == Qt::NoModifier;
    const bool onFinding = model_.finding(currentIndex()) != nullptr;
    switch (plain ? event->key() : 0) {
    case Qt::Key_Return:
    case Qt::Key_Enter:
        if (onFinding) {
            emit detailWanted();
        } else if (currentIndex().isValid()) {
            setExpanded(currentIndex(), !isExpanded(currentIndex()));
        }
        return;
    case Qt::Key_Left:
    case Qt::Key_Right:
        if (onFinding && stepPlace(event->key() == Qt::Key_Right ? 1 : -1)) {
            return;
        }
        break;
    case Qt::Key_P:
        emit planWanted();
        return;
    case Qt::Key_B:
        emit bytesWanted();
        return;
    case Qt::Key_C:
        copySelected();
        return;
    default:
        break;
    }
    if (event->key() >= Qt::Key_0 && event->key() <= Qt::Key_9) {
        event->ignore(); // it chooses the level of the timeline
        return;
    }
    QTreeView::keyPressEvent(event);
}

void FindingList::mousePressEvent(QMouseEvent* event)
{
    const QModelIndex at = indexAt(event->pos());
    const bool folds =
        model_.finding(at) == nullptr || FindingDelegate::foldRect(visualRect(at)).contains(event->pos());
    pressed_ = event->button() == Qt::LeftButton && folds ? at : QModelIndex();
    QTreeView::mousePressEvent(event);
}

void FindingList::mouseReleaseEvent(QMouseEvent* event)
{
    QTreeView::mouseReleaseEvent(event);
    const QModelIndex at = indexAt(event->pos());
    if (pressed_.isValid() && pressed_ == at) {
        setExpanded(at, !isExpanded(at));
    }
    pressed_ = QPersistentModelIndex();
    if (at.isValid() && at == currentIndex()) { // another page may have selected something else since
        emit chosen(at);
    }
}

void FindingList::currentChanged(const QModelIndex& current, const QModelIndex& previous)
{
    QTreeView::currentChanged(current, previous);
    emit chosen(current);
}

void FindingList::mouseDoubleClickEvent(QMouseEvent* event)
{
    mousePressEvent(event);
    if (event->button() == Qt::LeftButton && !pressed_.isValid() && indexAt(event->pos()).isValid()) {
        emit placeWanted();
    }
}

void FindingList::contextMenuEvent(QContextMenuEvent* event)
{
    const auto finding = model_.finding(currentIndex());
    if (finding == nullptr) {
        return;
    }
    QMenu* const menu = newPopupMenu(this);
    if (canPlan(*finding)) {
        menu->addAction(tr("Plan Repair…"), this, &FindingList::planWanted);
    }
    menu->addAction(tr("Show on the Timeline"), this, &FindingList::flightWanted);
    menu->addAction(tr("Show Bytes"), this, &FindingList::bytesWanted)->setEnabled(!finding->file.empty());
    menu->addAction(tr("Explain"), this, [this, finding] { showHelp(this, QString::fromStdString(finding->id)); });
    menu->addSeparator();
    menu->addAction(tr("Copy Finding"), this, &FindingList::copySelected);
    const auto addCopy = [this, menu](const QString& title, const QString& text) {
        menu->addAction(title, this, [text] { copyText(text); })->setVisible(!text.isEmpty());
    };
    addCopy(tr("Copy as JSON"), QString::fromStdString(core::findingsJson(std::vector{*finding})));
    addCopy(tr("Copy Command"), commandOf(*finding));
    menu->popup(event->globalPos());
}

} // namespace ui
