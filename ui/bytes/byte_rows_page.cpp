#include "ui/bytes/byte_rows_page.h"

#include <QMenu>

#include "ui/bytes/byte_rows_view.h"
#include "ui/bytes/bytes_panel.h"
#include "ui/bytes/fault_banner.h"
#include "ui/bytes/match_stepper.h"
#include "ui/bytes/sector_lane.h"
#include "ui/document/checks.h"
#include "ui/document/following.h"
#include "ui/document/jobs.h"
#include "ui/document/names.h"
#include "ui/document/preferences.h"
#include "ui/document/scope_records.h"
#include "ui/document/shown_copies.h"
#include "ui/document/shown_matches.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/help_topic.h"
#include "ui/widgets/item_menu.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

/// Null unless `file` is the .log of a live segment.
const core::Segment* segmentOfLogFile(const core::PartitionDir& partition, const std::string& file)
{
    const std::optional<core::Offset> base = core::parseFileName(file).base;
    const core::Segment* const segment = base ? partition.segment(*base) : nullptr;
    return segment != nullptr && segment->log.name == file ? segment : nullptr;
}

ByteTarget targetOfUnit(const Unit& unit, const Selection& asked, core::Offset segment)
{
    // The unit widens a position to its record, but here it leads to its field.
    const bool isPosition = asked.pos > 0 && asked.length == 0 && !asked.decompressed && !asked.record && !asked.offset;
    const Selection& place = isPosition ? asked : unit.place;
    if (place.decompressed && unit.batch) {
        const core::BytePlace inner{segment, static_cast<std::uint64_t>(unit.batch->pos.value), place.pos};
        return {.place = inner, .length = place.length, .anchor = inner};
    }
    const std::uint64_t anchor = unit.isCompressed() ? static_cast<std::uint64_t>(unit.batch->pos.value) : place.pos;
    return {.place = {segment, place.pos}, .length = place.length, .anchor = {segment, anchor}};
}

} // namespace

ByteRowsPage::ByteRowsPage(const ViewContext& context, QWidget* parent)
    : View(context, parent)
    , unit_(SelectedUnit::of(context.document, context.selection))
    , copies_(ShownCopies::of(context.document))
    , banner_(new FaultBanner(this))
    , sectors_(new SectorLane(this))
    , rows_(new ByteRowsView(this))
{
    setObjectName(QStringLiteral("byteRows"));
    layColumn(this, {banner_, sectors_, {rows_, 1}});
    sectors_->hide();
    setFocusProxy(rows_);
    setHelpTopic(this, QStringLiteral("bytes mode"));
    rows_->setContextMenuPolicy(Qt::CustomContextMenu);

    connect(rows_, &ByteRowsView::rowsWanted, this, &ByteRowsPage::read);
    connect(rows_, &ByteRowsView::currentChanged, this, &ByteRowsPage::selectCurrent);
    connect(rows_, &QWidget::customContextMenuRequested, this, &ByteRowsPage::showMenu);
    connect(rows_, &ByteRowsView::moved, this, &ByteRowsPage::showFaultInView, Qt::QueuedConnection);
    connect(rows_, &ByteRowsView::sourceWanted, this, [this](const core::WrongBytes& copy) {
        // Another partition deletes the rows, which are still handling the click.
        QTimer::singleShot(0, this, [this, copy] { goToSource(copy); });
    });
    connect(sectors_, &SectorLane::positionChosen, this, &ByteRowsPage::goToSector);
    connect(banner_, &FaultBanner::exportWanted, this,
            [this] { emit exportWanted({.segment = banner_->fault()->segment, .pos = banner_->fault()->pos}); });
    connect(&ShownMatches::of(context.document), &ShownMatches::changed, this, &ByteRowsPage::takeMatches);
    connect(&copies_, &ShownCopies::changed, this, [this] {
        if (std::exchange(shownCopies_, copies_.copies()) != copies_.copies()) {
            selectionMoved_ = selectionMoved_ || fault_; // a fault has other rows now, which must fit again
            readAgain();
        }
        emit loadedChanged();
    });
    onEvent(this, {QEvent::Resize}, [this] { showFaultInView(); });

    connect(&context.selection, &SelectionModel::changed, this, [this](const Selection&, QObject* origin) {
        if (!fault_) {
            selectionMoved_ = origin != this;
            isAtMatch_ = qobject_cast<MatchStepper*>(origin) != nullptr;
        }
    });
    // Queued, because the unit may change before the slot above has heard who moved the selection.
    connect(&unit_, &SelectedUnit::changed, this, &ByteRowsPage::followSelection, Qt::QueuedConnection);
    connect(&context.document, &Document::glanceReady, this, &ByteRowsPage::restart);
    connect(&context.following, &Following::logGrew, this, &ByteRowsPage::restart);
    connect(&ScopeRecords::of(context.document), &ScopeRecords::decodingChanged, this, &ByteRowsPage::readAgain);
    connect(&context.checks, &Checks::findingsChanged, this, [this] {
        if (auto marks = exactMarks(); marks != marks_) {
            marks_ = std::move(marks);
            readAgain();
        }
    });
    const auto applyPreferences = [this] { rows_->setMostBytesPerRow(context_.preferences.bytesPerRow()); };
    connect(&context.preferences, &Preferences::changed, this, applyPreferences);
    later_.setSingleShot(true);
    connect(&later_, &QTimer::timeout, this, &ByteRowsPage::followSelection);
    onEvent(this, {QEvent::Show}, [this] { later_.start(); });
    onRestyle(this, [this] { rows_->setAccessibleName(tr("Bytes and decoded fields")); });

    rows_->setAccessibleName(tr("Bytes and decoded fields"));
    registerActions();
    applyPreferences();
    restart();
}

bool ByteRowsPage::canShow(const Selection& selection, const Document& document)
{
    const core::PartitionDir* const partition = document.partition();
    const bool isOfPartition =
        selection.file.isEmpty() || (partition != nullptr && encodedName(selection.dir) == partition->dir);
    return partition != nullptr && isOfPartition &&
           segmentOfLogFile(*partition, encodedName(fileOf(selection, document))) != nullptr;
}

bool ByteRowsPage::isLoaded() const
{
    const bool isShowing = rows_->isHidden() ? otherFile_->isLoaded() : !rows_->isWaiting();
    return !isVisible() || (!isStale_ && !selectionMoved_ && isShowing && !copies_.isSearching());
}

void ByteRowsPage::setFilter(core::BatchFilter filter, bool searchesBytes)
{
    searchesBytes_ = searchesBytes;
    if (!searchesBytes) {
        showOtherFile(false);
    }
    if (!filter.empty() || !filter_.empty()) {
        filter_ = std::move(filter);
        // Going to a record that the filter hides removes the filter, perhaps only after the rows have missed it.
        selectionMoved_ = selectionMoved_ || filter_.empty();
        readAgain();
    }
}

void ByteRowsPage::setFault(const ShownFault& fault)
{
    if (std::exchange(fault_, fault) != fault) {
        selectionMoved_ = true;
        rows_->setHasHeading(false); // the banner says where this is
        later_.start();
    }
}

/// Another partition, or the same one read anew.
void ByteRowsPage::restart()
{
    const core::PartitionDir* const partition = context_.document.partition();
    const auto dir = partition != nullptr ? std::optional(partition->dir) : std::nullopt;
    if (std::exchange(partition_, dir) != dir) {
        rows_->clear();
        showFaultInView();
        selectionMoved_ = true;
    }
    reader_.reset();
    marks_ = exactMarks();
    shownCopies_ = copies_.copies();
    const auto logEnd = partition != nullptr ? context_.document.glance().logEnd : std::nullopt;
    rows_->setPartition(context_.document.sharedPartition(), logEnd.value_or(core::Offset{}));
    readAgain();
}

void ByteRowsPage::readAgain()
{
    isStale_ = true;
    later_.start();
}

std::multimap<core::Offset, core::Mark> ByteRowsPage::exactMarks() const
{
    std::multimap<core::Offset, core::Mark> marks;
    const core::PartitionDir* const partition = context_.document.partition();
    const std::vector<core::Finding>& findings = context_.checks.findings();
    std::set<std::string> withMisplacedBatches;
    for (const core::Finding& finding : findings) {
        if (partition != nullptr && finding.dir == partition->dir && finding.has(core::Trait::Misdirected)) {
            withMisplacedBatches.insert(finding.file);
        }
    }

    for (const core::Finding& finding : findings) {
        // After misplaced batches, the log's own offsets seem to go backwards.
        const bool mayBlameIntactBytes = withMisplacedBatches.contains(finding.file) &&
                                         finding.repair.patches.empty() && !finding.has(core::Trait::WrongCrc);
        const bool isHere =
            partition != nullptr && finding.dir == partition->dir && core::isProblem(finding) && !mayBlameIntactBytes;
        const core::Segment* const segment = isHere ? segmentOfLogFile(*partition, finding.file) : nullptr;
        for (std::size_t place = 0; segment != nullptr && place < finding.places.size(); ++place) {
            if (const core::Mark mark = core::markOf(finding, place); mark.isExact()) {
                marks.emplace(segment->base, mark);
            }
        }
    }
    return marks;
}

void ByteRowsPage::read()
{
    using Rows = std::shared_ptr<const core::ByteRows>;
    const auto& list = ScopeRecords::of(context_.document).list();
    if (reader_ == nullptr || reader_->list() != list) {
        reader_ = std::make_shared<const core::ByteRowReader>(list);
    }
    core::ByteRowsRequest request = rows_->request();
    request.filter = filter_;
    request.showsAllBatches = searchesBytes_;
    request.marks = marks_;
    request.copies = shownCopies_;
    request.consumersStop = fault_ && fault_->stopsConsumers ? std::optional(fault_->place) : std::nullopt;
    rows_->setPlaceholder(request.hidesBatches() ? tr("Filtering…") : QString());

    context_.jobs.run<Rows>(
        this, QStringLiteral("rows"), QString(),
        [reader = reader_, request = std::move(request)](const core::RunContext& context) -> core::Result<Rows> {
            ASSIGN_OR_RETURN(core::ByteRows rows, reader->read(request, context));
            return std::make_shared<const core::ByteRows>(std::move(rows));
        },
        [this](const core::Result<Rows>& rows) {
            if (rows) {
                rows_->setPlaceholder(filter_.empty() || searchesBytes_ ? tr("The log is empty.")
                                                                        : tr("No record matches the filter."));
                rows_->setRows(rows.value());
            } else {
                rows_->setPlaceholder(tr("Can't read these bytes: %1.").arg(localized(rows.error().message())));
                rows_->setRows(
                    std::make_shared<const core::ByteRows>(core::ByteRows{.hasStart = true, .hasEnd = true}));
            }
            showFaultInView();
            emit loadedChanged();
        });
}

void ByteRowsPage::followSelection()
{
    if (!isVisible() || unit_.isLoading() || !context_.document.hasGlance()) {
        return;
    }
    const Unit& unit = unit_.unit();
    const bool isInLog = unit.file != nullptr && unit.file->segment;
    const bool hasMoved = std::exchange(selectionMoved_, false);
    if (hasMoved) {
        showOtherFile(isAtMatch_ && searchesBytes_ && !canShow(context_.selection.current(), context_.document));
    }
    if (hasMoved && fault_) {
        isStale_ = false;
        rows_->showFault(fault_->place);
    } else if (hasMoved && isInLog && !rows_->isHidden()) {
        ByteTarget target = targetOfUnit(unit, context_.selection.current(), *unit.file->segment);
        if (isAtMatch_) {
            target.place = {*unit.file->segment, context_.selection.current().pos};
            target.length = context_.selection.current().length;
            target.isMatch = true;
        }
        target.isTaught = std::exchange(teaches_, false);
        rows_->reveal(target);
    }
    if (std::exchange(isStale_, false)) {
        rows_->readAgain();
    }
    emit loadedChanged();
}

void ByteRowsPage::selectCurrent()
{
    const core::ByteBlock* const block = rows_->currentBlock();
    const core::PartitionDir* const partition = context_.document.partition();
    const core::Segment* const segment =
        block != nullptr && partition != nullptr ? partition->segment(block->id.place.segment) : nullptr;
    if (segment == nullptr || block->length == 0) {
        return;
    }

    Selection chosen{.dir = decodedName(partition->dir),
                     .file = decodedName(segment->log.name),
                     .segment = segment->base,
                     .decompressed = block->isDecompressed(),
                     .finding = fault_ && block->isInFault() && !block->isDecompressed() ? fault_->finding : QString()};
    const core::ByteField* const field = rows_->currentField();
    const core::ByteSpan whole{block->pos, block->pos + block->length};
    const core::ByteSpan bytes = rows_->selectedBytes().value_or(
        field != nullptr ? core::ByteSpan{field->field.pos, field->field.end()} : whole);
    chosen.pos = bytes.from;
    chosen.length = bytes.to - bytes.from;

    // Bytes that were dragged over backwards can begin in another record or batch.
    const bool beginsInBlock = bytes.from >= block->pos;
    if (block->isDecompressed()) {
        chosen.batch = block->id.place.pos;
    } else if (beginsInBlock && !block->isInFault()) {
        chosen.batch = block->unit;
    }
    if (beginsInBlock) {
        chosen.record = block->record;
        chosen.offset = block->offset;
        chosen.time = block->time;
    }
    context_.selection.select(chosen, this);
}

void ByteRowsPage::showFaultInView()
{
    constexpr int kHeightForSectors = 300; // below it, the rows need their room
    const auto fault = rows_->isHidden() ? nullptr : rows_->faultInView(banner_->fault().get());
    if (fault != banner_->fault()) {
        banner_->setFault(fault);
        sectors_->setStrip(fault != nullptr ? fault->sectors : core::SectorStrip());
    }
    sectors_->setVisible(!sectors_->strip().cells.empty() && height() >= scaled(kHeightForSectors));
    rows_->setHasHeading(!fault_ && sectors_->isHidden());
}

void ByteRowsPage::showOtherFile(bool shows)
{
    if (shows && otherFile_ == nullptr) {
        otherFile_ = new BytesPanel(context_, this);
        static_cast<QBoxLayout*>(layout())->addWidget(otherFile_, 1);
        connect(otherFile_, &View::loadedChanged, this, &View::loadedChanged);
    }
    if (otherFile_ != nullptr) {
        otherFile_->setVisible(shows);
        rows_->setVisible(!shows);
        showFaultInView();
    }
}

void ByteRowsPage::takeMatches()
{
    const ShownMatches& matches = ShownMatches::of(context_.document);
    const core::Pattern* const sought = searchesBytes_ ? matches.soughtBytes() : nullptr;
    rows_->setMatches(sought != nullptr ? matches.count().positions : HitPositions(),
                      sought != nullptr ? sought->text().size() : 0);
}

void ByteRowsPage::goToSector(std::uint64_t pos)
{
    const core::BytePlace place{banner_->fault()->segment, pos};
    rows_->reveal({.place = place, .anchor = place});
    rows_->setFocus();
}

void ByteRowsPage::goToSource(const core::WrongBytes& copy)
{
    const Selection source{.dir = decodedName(copy.source.dir),
                           .file = decodedName(copy.source.file),
                           .segment = core::parseFileName(copy.source.file).base,
                           .pos = copy.source.pos};
    if (copy.source.dir != partition_) {
        context_.selection.visit(source.dir, source, QStringLiteral("bytes"));
        return;
    }
    context_.selection.select(source);
    context_.pages.show(QStringLiteral("bytes"));
}

void ByteRowsPage::registerActions()
{
    const auto handle = [this](const char* id, const std::function<void()>& run) {
        context_.actions.handle(QString::fromLatin1(id), this, run, [this] { return isVisible(); });
    };
    handle("go.first", [this] { rows_->goToEnd(-1); });
    handle("go.last", [this] { rows_->goToEnd(1); });
    handle("edit.copy", [this] { copy(CopyForm::Hex); });
    handle("edit.copyAs.hex", [this] { copy(CopyForm::Hex); });
    handle("edit.copyAs.text", [this] { copy(CopyForm::Text); });
    handle("edit.copyAs.c", [this] { copy(CopyForm::CArray); });
}

void ByteRowsPage::showMenu(const QPoint& position)
{
    const core::ByteBlock* const block = rows_->currentBlock();
    if (block == nullptr || block->length == 0) {
        return;
    }
    QMenu* const menu = newPopupMenu(this);
    if (!block->fields.empty()) {
        menu->addAction(tr("Explain the Field") + QStringLiteral("\tEnter"), rows_, &ByteRowsView::explainCurrent);
    }
    menu->addAction(tr("Unfold or Fold the Batch") + QStringLiteral("\t*"), rows_, &ByteRowsView::toggleCurrentBatch);
    menu->addSeparator();
    menu->addAction(tr("Copy as Hex"), this, [this] { copy(CopyForm::Hex); });
    menu->addAction(tr("Copy as Text"), this, [this] { copy(CopyForm::Text); });
    menu->addAction(tr("Copy as C Array"), this, [this] { copy(CopyForm::CArray); });
    menu->popup(rows_->viewport()->mapToGlobal(position));
}

void ByteRowsPage::copy(CopyForm form)
{
    const Unit& unit = unit_.unit();
    const Selection& place = unit.place;
    if (unit.file != nullptr && (!place.decompressed || unit.stream != nullptr)) {
        copyBytes(context_, this, {unit.file, place.decompressed ? unit.stream : nullptr}, {place.pos, place.length},
                  form);
    }
}

} // namespace ui
