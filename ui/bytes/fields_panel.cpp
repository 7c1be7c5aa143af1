#include "ui/bytes/fields_panel.h"

#include <QApplication>
#include <QEvent>
#include <QHeaderView>
#include <QKeyEvent>
#include <QMenu>
#include <QScrollBar>
#include <QTreeView>

#include <algorithm>

#include "core/records/query/find_query.h"
#include "ui/bytes/field_delegate.h"
#include "ui/bytes/field_note.h"
#include "ui/document/checks.h"
#include "ui/document/jobs.h"
#include "ui/document/names.h"
#include "ui/document/record_content.h"
#include "ui/document/scope_records.h"
#include "ui/document/shown_topic.h"
#include "ui/document/unit_path.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/help_topic.h"
#include "ui/widgets/item_menu.h"
#include "ui/widgets/link_button.h"
#include "ui/widgets/panel_header.h"
#include "ui/widgets/section_header.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kWidth = 420;
constexpr int kHeight = 262;
constexpr int kNameWidth = 200;  // for the longest of Kafka's names
constexpr int kNamePercent = 62; // of the width, at most
constexpr int kIndentation = 14;

/// Not its name, which changes with the language.
QString keyOfHeading(FieldRow::Role role)
{
    return QString::number(static_cast<int>(role));
}

bool isFormatHeading(const FieldRow& row)
{
    return row.role == FieldRow::Role::Batch || row.role == FieldRow::Role::RecordHeader;
}

} // namespace

FieldsPanel::FieldsPanel(const ViewContext& context, QWidget* parent)
    : View(context, parent)
    , unit_(SelectedUnit::of(context.document, context.selection))
    , header_(new SectionHeader(this))
    , switch_(new ChoiceButtons(2, header_))
    , subtitle_(new ElidedLabel(header_))
    , bytesLink_(new LinkButton(header_))
    , tree_(new QTreeView(this))
    , keyLink_(new LinkButton(tree_->viewport()))
    , model_(new FieldTreeModel(this))
    , note_(new FieldNote(this))
{
    setObjectName(QStringLiteral("fields"));
    subtitle_->setObjectName(QStringLiteral("fields.subtitle"));
    switch_->setObjectName(QStringLiteral("fields.switch"));
    switch_->hide();
    header_->addAtEnd(switch_);
    header_->add(subtitle_, 1);
    header_->add(bytesLink_);
    bytesLink_->setObjectName(QStringLiteral("fields.showBytes"));
    bytesLink_->hide();
    keyLink_->setObjectName(QStringLiteral("fields.earlier"));
    keyLink_->hide();
    setGround(keyLink_, Tint::Base); // a long key goes on below it
    tree_->setModel(model_);
    tree_->setItemDelegate(new FieldDelegate(tree_));
    tree_->setObjectName(QStringLiteral("fieldTree"));
    tree_->setFrameShape(QFrame::NoFrame);
    tree_->setUniformRowHeights(true);
    tree_->setMouseTracking(true);
    tree_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    tree_->header()->setStretchLastSection(false);
    tree_->setHeaderHidden(true);
    tree_->hideColumn(FieldTreeModel::Bytes); // the delegate shows it
    tree_->header()->setSectionResizeMode(FieldTreeModel::Value, QHeaderView::Stretch);
    layColumn(this, {header_, {tree_, 1}, note_});
    setFocusProxy(tree_);

    connect(switch_, &ChoiceButtons::chose, this, [this](int choice) {
        switch_->setChosen(0);
        if (choice != 0) {
            context_.pages.countBy(std::nullopt);
        }
    });
    connect(&unit_, &SelectedUnit::changed, this, &FieldsPanel::follow);
    connect(&unit_, &SelectedUnit::loadingChanged, this, &View::loadedChanged);
    connect(&context.checks, &Checks::findingsChanged, this, &FieldsPanel::follow);
    connect(&context.pages, &Pages::appliedFilterChanged, this, [this] {
        finder_ = core::MatchFinder(core::parseSearch(context_.pages.appliedFilter()).filter);
        showMatches();
    });
    connect(&context.selection, &SelectionModel::changed, this,
            [this](const Selection&, QObject* origin) { ownSelection_ = origin == this; });
    connect(&context.selection, &SelectionModel::hovered, this, [this](const Selection& place, QObject* origin) {
        if (origin != this) {
            const bool here = place.file == unit_.unit().place.file;
            model_->setHovered(place.pos, here ? place.length : 0, place.decompressed);
        }
    });
    connect(tree_->selectionModel(), &QItemSelectionModel::currentChanged, this, [this](const QModelIndex& current) {
        if (!following_) {
            choose(current);
        }
    });
    connect(tree_, &QTreeView::clicked, this, &FieldsPanel::choose); // a row can be current without being selected
    connect(tree_, &QTreeView::expanded, this, [this](const QModelIndex& index) { rememberExpansion(index, true); });
    connect(tree_, &QTreeView::collapsed, this, [this](const QModelIndex& index) { rememberExpansion(index, false); });
    connect(tree_, &QTreeView::expanded, this, &FieldsPanel::placeKeyLink, Qt::QueuedConnection);
    connect(tree_, &QTreeView::collapsed, this, &FieldsPanel::placeKeyLink, Qt::QueuedConnection);
    connect(tree_->verticalScrollBar(), &QScrollBar::valueChanged, this, &FieldsPanel::placeKeyLink);
    connect(ItemMenu::of(tree_), &ItemMenu::aboutToShow, this, &FieldsPanel::fillMenu);
    connect(tree_, &QTreeView::entered, this, &FieldsPanel::hover);
    connect(tree_, &QTreeView::viewportEntered, this, [this] { hover({}); });
    connect(tree_, &QTreeView::activated, this, [this] { context_.pages.show(QStringLiteral("bytes")); });
    context.actions.handle(
        QStringLiteral("edit.copy"), this, [this] { copy(); }, [this] { return tree_->currentIndex().isValid(); });
    qApp->installEventFilter(this); // Alt, wherever the focus is
    onEvent(this, {QEvent::Resize}, [this] { showDoc(); });
    afterRestyle(this, [this] {
        retranslate();
        resizeColumns();
        shown_.reset();
        follow();
    });
    retranslate();
    follow();
}

void FieldsPanel::follow()
{
    showTree();
    showTitle();
    showCurrent();
    placeKeyLink();
    emit loadedChanged();
}

void FieldsPanel::offerCounts(bool hasSwitch)
{
    canCount_ = true;
    if (switch_->isHidden() == hasSwitch) {
        switch_->setVisible(hasSwitch);
        retranslate();
    }
}

void FieldsPanel::setKeyLinkText(const QString& text)
{
    keyLink_->setText(text);
    placeKeyLink();
}

void FieldsPanel::placeKeyLink()
{
    QRect keyRow;
    for (int number = 0; !keyLink_->text().isEmpty() && number < model_->rowCount(); ++number) {
        const QModelIndex index = model_->index(number, FieldTreeModel::Value);
        const PayloadContent* const payload = model_->rowAt(index)->payload;
        if (payload != nullptr && payload->part == core::RecordField::Part::Key) {
            keyRow = tree_->visualRect(index);
        }
    }

    const int width = keyLink_->sizeHint().width();
    keyLink_->setGeometry(tree_->viewport()->width() - width, keyRow.top(), width, keyRow.height());
    keyLink_->setVisible(keyRow.isValid());
}

void FieldsPanel::showTree()
{
    const Unit& unit = unit_.unit();
    std::vector<FileMark> marks = marksIn(context_.checks.findings(), unit.place.dir, unit.place.file);
    // The rows of a record stay while the selection moves about in it and in its batch.
    const bool hasSameTrees = shown_ != nullptr && shown_->stored == unit.stored && shown_->records == unit.records;
    const bool isShown =
        shown_ != nullptr && shown_->content == unit.content && (unit.content != nullptr || hasSameTrees);
    if (isShown && marks == model_->marks()) {
        return;
    }

    const bool isOtherBatch = shown_ == nullptr || shown_->stream != unit.stream;
    const bool staysWithRecords = shown_ != nullptr && shown_->content != nullptr && unit.content != nullptr;
    const int scrolled = staysWithRecords ? tree_->verticalScrollBar()->value() : 0;
    shown_ = std::make_shared<const Unit>(unit);
    following_ = true;
    model_->setFlip(unit.flip);
    model_->setMarks(std::move(marks));
    model_->setRows(rowsOfUnit(*shown_, context_.document), shown_);
    restoreExpansion({});
    tree_->doItemsLayout();
    tree_->verticalScrollBar()->setValue(scrolled); // so that one field can be watched from record to record
    following_ = false;

    showMatches();
    if (isOtherBatch) {
        readOutcome();
    }
}

void FieldsPanel::showTitle()
{
    const Unit& unit = unit_.unit();
    QStringList parts;
    if (unit.file != nullptr && isWholeTopicInView(context_.document)) {
        const std::string name = encodedName(unit.place.dir.section(u'/', -1));
        parts << tr("partition %1").arg(partitionLabel(name, topicInView(context_.document)));
    }
    if (unit.content != nullptr && (unit.place.offset || unit.place.record)) {
        parts << (unit.place.offset ? tr("record %1").arg(formatOffset(unit.place.offset->value))
                                    : tr("record with an unknown offset"))
              << tr("%Ln byte(s)", nullptr, pluralCount(unit.content->record.length));
        if (unit.damage || hasCrcMismatch(unit)) {
            parts << tr("unverified");
        }
    } else if (unit.batch) {
        parts << tr("batch at position %1").arg(formatCount(unit.batch->pos.value))
              << tr("%Ln byte(s)", nullptr, pluralCount(unit.batch->size));
    } else if (unit.file != nullptr) {
        parts << shownName(unit.file->file);
    }
    if (outcome_ == core::TxnOutcome::Committed) { // the others get a sentence below the tree
        parts << tr("committed");
    }
    subtitle_->setText(parts.join(u" · "));
}

void FieldsPanel::showMatches()
{
    model_->setMatched(matchedSpans(unit_.unit(), finder_));
    tree_->viewport()->update();
}

/// It has a job of its own, because the marker can be far away.
void FieldsPanel::readOutcome()
{
    using Outcome = core::TxnOutcome;
    const Unit& unit = unit_.unit();
    const bool hasOutcome = unit.batch && unit.batch->isTransactional() && !unit.batch->isControl();
    outcome_ = Outcome::None;
    if (!hasOutcome && !readsOutcome_) {
        return;
    }
    readsOutcome_ = true;
    ScopeRecords& records = ScopeRecords::of(context_.document);
    context_.jobs.run<Outcome>(
        this, QStringLiteral("outcome"), QString(),
        [hasOutcome, unit, list = records.list(),
         partition = records.partitionOf(unit.place.dir)](const core::RunContext& context) -> core::Result<Outcome> {
            if (!hasOutcome) { // this job only replaces the one that was running
                return Outcome::None;
            }
            // The markers of the log say nothing about a leftover file such as .log.deleted.
            const core::FileName& name = unit.file->name;
            if (!partition || name.state != core::FileState::Live || !name.base) {
                return Outcome::Unknown;
            }
            const auto opened = list->open(*partition, context);
            return opened ? opened.value()->outcomes.of(*name.base, *unit.batch, context) : Outcome::Unknown;
        },
        [this](const core::Result<Outcome>& outcome) {
            readsOutcome_ = false;
            outcome_ = outcome ? outcome.value() : Outcome::None;
            showTitle();
            showDoc();
            emit loadedChanged();
        });
}

/// The same for the same row of another record. Empty for a row whose expansion is not remembered.
QString FieldsPanel::keyOfRow(const QModelIndex& index) const
{
    const FieldRow& row = *model_->rowAt(index);
    if (shown_ == nullptr || shown_->content == nullptr) {
        return {};
    }
    if (isFormatHeading(row)) {
        return keyOfHeading(row.role);
    }
    const QString above = index.parent().isValid() ? keyOfRow(index.parent()) : QString();
    return above + u'/' + index.data().toString();
}

void FieldsPanel::restoreExpansion(const QModelIndex& parent)
{
    for (int number = 0; number < model_->rowCount(parent); ++number) {
        const QModelIndex index = model_->index(number, 0, parent);
        const FieldRow& row = *model_->rowAt(index);
        if (row.children.empty()) {
            continue;
        }
        const bool opensForFault = isFormatHeading(row) && model_->faultOf(row);
        if (opensForFault || expanded_.value(keyOfRow(index), row.isOpenAtFirst)) {
            tree_->expand(index);
            restoreExpansion(index);
        }
    }
}

void FieldsPanel::rememberExpansion(const QModelIndex& index, bool expanded)
{
    if (following_) {
        return;
    }
    if (const QString key = keyOfRow(index); !key.isEmpty()) {
        expanded_.insert(key, expanded);
    }
}

void FieldsPanel::showCurrent()
{
    const Unit& unit = unit_.unit();
    const Selection& place = unit.place;
    const FieldRow* const before = model_->rowAt(tree_->currentIndex());
    // Several rows can have the same bytes, and some have none.
    const bool staysOnRow = ownSelection_ && before != nullptr &&
                            (before->span.length == 0 || before->span == ByteSpan{place.pos, place.length});
    if (!staysOnRow) {
        following_ = true;
        const QModelIndex current =
            model_->indexOf(place.pos, std::max<std::uint64_t>(place.length, 1), place.decompressed);
        const FieldRow* const row = model_->rowAt(current);
        if (row != nullptr && row->role == FieldRow::Role::RecordHeader) { // the whole record, and none of its rows
            tree_->setAutoScroll(false);
            tree_->selectionModel()->setCurrentIndex(current, QItemSelectionModel::Clear);
            tree_->setAutoScroll(true);
        } else {
            tree_->setCurrentIndex(current);
            if (!unit.batch) {
                tree_->expand(current);
            }
            tree_->scrollTo(current);
        }
        // Of a whole batch or record, what is corrupt matters most.
        if (row != nullptr && isFormatHeading(*row)) {
            const bool flipIsInRecord = unit.flip && unit.content != nullptr && !unit.isCompressed() &&
                                        unit.flip->byte - row->span.from < row->span.length;
            tree_->scrollTo(flipIsInRecord ? model_->indexOf(unit.flip->byte, 1) : firstFault({}));
        }
        following_ = false;
    }
    showDoc();
    context_.actions.refresh();
}

/// Among the fields under "Batch" and "Record header".
QModelIndex FieldsPanel::firstFault(const QModelIndex& parent) const
{
    for (int number = 0; number < model_->rowCount(parent); ++number) {
        const QModelIndex index = model_->index(number, 0, parent);
        const FieldRow& row = *model_->rowAt(index);
        if (isFormatHeading(row)) {
            if (const QModelIndex below = firstFault(index); below.isValid()) {
                return below;
            }
        } else if (parent.isValid() && (row.field->damaged || model_->faultOf(row))) {
            return index;
        }
    }
    return {};
}

void FieldsPanel::showDoc()
{
    const QModelIndex current = tree_->currentIndex().siblingAtColumn(FieldTreeModel::Name);
    const FieldRow* const row = tree_->selectionModel()->hasSelection() ? model_->rowAt(current) : nullptr;
    const core::Field* const field = model_->field(current);
    setHelpTopic(this, field == nullptr ? QString() : QString::fromUtf8(field->spec->section));
    note_->describe({.row = row,
                     .name = current.data().toString(),
                     .record = shown_ != nullptr ? shown_->content.get() : nullptr,
                     .outcome = outcome_},
                    size());
}

void FieldsPanel::choose(const QModelIndex& index)
{
    const FieldRow* const row = model_->rowAt(index);
    if (row != nullptr && row->span.length > 0) {
        const Selection& now = unit_.unit().place;
        Selection place = unit_.placeAt(row->span.from, row->span.length, row->inStream);
        if (!row->inStream || shown_->content != nullptr) {
            place.offset = now.offset;
            place.time = now.time;
        }
        if (shown_->content != nullptr) { // it stays selected while the fields of its batch are looked at
            place.record = shown_->content->number;
        }
        context_.selection.select(place, this);
    }
    // Queued, because the view selects a row only after it has made it current. The note can then hide that row.
    QMetaObject::invokeMethod(
        this,
        [this] {
            showDoc();
            layout()->activate();
            tree_->scrollTo(tree_->currentIndex());
        },
        Qt::QueuedConnection);
}

void FieldsPanel::hover(const QModelIndex& index)
{
    const FieldRow* const row = model_->rowAt(index);
    const bool hasBytes = row != nullptr && row->span.length > 0;
    const Selection place = hasBytes ? unit_.placeAt(row->span.from, row->span.length, row->inStream) : Selection();
    model_->setHovered(place.pos, place.length, place.decompressed);
    emit context_.selection.hovered(place, this);
}

bool FieldsPanel::eventFilter(QObject* watched, QEvent* event)
{
    switch (event->type()) {
    case QEvent::KeyPress:
    case QEvent::KeyRelease:
        if (static_cast<QKeyEvent*>(event)->key() == Qt::Key_Alt && isVisible()) {
            model_->setRaw(event->type() == QEvent::KeyPress);
        }
        break;
    case QEvent::ApplicationDeactivate:
    case QEvent::WindowDeactivate:
        model_->setRaw(false); // the release goes to another window
        break;
    case QEvent::Resize:
        if (watched == tree_->viewport()) {
            resizeColumns();
            placeKeyLink();
        }
        break;
    case QEvent::Leave:
        if (watched == tree_->viewport()) {
            hover({});
        }
        break;
    default:
        break;
    }
    return View::eventFilter(watched, event);
}

void FieldsPanel::resizeColumns()
{
    tree_->setIndentation(scaled(kIndentation));
    tree_->header()->resizeSection(FieldTreeModel::Name,
                                   std::min(scaled(kNameWidth), tree_->viewport()->width() * kNamePercent / 100));
}

QSize FieldsPanel::sizeHint() const
{
    return {scaled(kWidth), scaled(kHeight)};
}

void FieldsPanel::retranslate()
{
    header_->setTexts(switch_->isHidden() ? tr("Fields") : QString());
    switch_->setTexts({tr("Fields"), tr("Counts")});
    bytesLink_->setText(tr("Show bytes"));
    setQuiet(subtitle_, secondaryFont());
    tree_->setAccessibleName(tr("Fields"));
    note_->setAccessibleName(tr("About the field"));
}

} // namespace ui
