// The shown scroll bar has two modes. If the model holds the whole list, the bar counts rows like the table's own.
// Otherwise the number of rows is unknown: the bar then has kScrollSteps steps for the share of the list that lies
// above the view, and dragging it makes the model seek.

#include "ui/records/record_table.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QPainter>
#include <QScrollBar>
#include <QWheelEvent>

#include <algorithm>
#include <cmath>

#include "core/records/statistics/segment_times.h"
#include "ui/document/shown_topic.h"
#include "ui/records/record_delegate.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/tints.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kScrollSteps = 1'000'000'000;
constexpr int kMaxFittedCharacters = 28;
constexpr int kMaxGuessCharacters = 60; // a windowed key ends with its time and its mark
constexpr int kHeaderRowHeight = 27;
constexpr int kValueCharacters = 64;
constexpr int kValueCharactersOfBatch = 14;
constexpr int kDateCharacters = 11; // "2026-12-27 "
constexpr int kWidthForDates = 900;
constexpr int kWidthForTimes = 640;
constexpr int kCellPaddingCharacters = 2;
constexpr int kMergedLabelIndent = 12;
constexpr int kRemoveButtonSize = 18;
constexpr int kRemoveButtonCharacters = 4;

/// The width in characters that each column starts with.
std::vector<int> initialColumnWidths()
{
    return {
        1,  // Bracket
        2,  // Partition
        5,  // LogOffset
        23, // Time
        4,  // Key
        0,  // Value, which takes the rest
        12, // Transaction
        4,  // Producer
        18, // Batch
        8,  // Headers
        8,  // ValueSize
        8,  // Segment
        6,  // Position
        6,  // Codec
        12, // Sequence
        4,  // Epoch
        4,  // Magic
        23, // DeleteHorizon
        8,  // Crc
    };
}

} // namespace

RecordTable::RecordTable(RecordListModel& model, QWidget* parent)
    : RowTable(parent)
    , model_(model)
    , bar_(new QScrollBar(Qt::Vertical, parent))
    , mergedLabel_(new QLabel(horizontalHeader()->viewport()))
{
    setObjectName(QStringLiteral("recordTable"));
    setModel(&model);
    setItemDelegate(new RecordDelegate(model, this));
    setAlternatingRowColors(false);
    setSelectionMode(ExtendedSelection);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    enableSorting();
    mergedLabel_->setAttribute(Qt::WA_TransparentForMouseEvents);
    setColumnHidden(RecordListModel::Producer, true);
    for (int column = RecordListModel::Headers; column < RecordListModel::ColumnCount; ++column) {
        setColumnHidden(column, true);
    }
    restart(false);

    // Deferred, because the model must not change while the table handles a key or a click.
    timer_.setSingleShot(true);
    connect(&timer_, &QTimer::timeout, this, [this] {
        model_.keepAround(firstInView(), firstInView() + rowsInView());
        syncScrollBar();
        if (!model_.isSeeking() && std::exchange(userScrolled_, false)) {
            emit scrolledByUser();
        }
        emit scrolled();
    });
    const auto later = [this] { timer_.start(0); };
    connect(verticalScrollBar(), &QScrollBar::valueChanged, this, later);
    connect(&model, &RecordListModel::rowsRemoved, this, later);
    connect(&model, &RecordListModel::readFinished, this, later);

    connect(&model, &RecordListModel::readFinished, this, &RecordTable::fitColumns);
    // The check can find a wrong header after the rows were read, and its remark then needs a column.
    connect(&model, &RecordListModel::dataChanged, this, [this](const QModelIndex& first, const QModelIndex& last) {
        if (!hasBatchRemarks_ && first.row() == 0 && last.column() > first.column()) {
            fitColumns();
        }
    });
    connect(&model, &RecordListModel::aboutToDrop, this, [this](int first, int last) {
        if (currentIndex().row() >= first && currentIndex().row() <= last) {
            showRow(-1); // Qt would choose the next row
        }
    });
    connect(&model, &RecordListModel::shifted, this, [this](int rows) { scrollToRow(firstInView() + rows); });
    connect(&model, &RecordListModel::modelReset, this, [this] {
        // The rows of a batch are scattered over a merged list, so no bracket could join them.
        if (mergedLabel_->isHidden() == model_.isMerged()) {
            setColumnHidden(RecordListModel::Bracket, model_.isMerged());
            placeTitleWidgets();
        }
    });
    connect(bar_, &QScrollBar::actionTriggered, this, &RecordTable::moveBy);
    connect(horizontalHeader(), &QHeaderView::sectionResized, this, &RecordTable::placeTitleWidgets);
    connect(horizontalHeader(), &QHeaderView::sectionMoved, this, &RecordTable::placeTitleWidgets);
    connect(horizontalScrollBar(), &QScrollBar::valueChanged, this, &RecordTable::placeTitleWidgets);
    onRestyle(this, [this] { placeTitleWidgets(); });
}

int RecordTable::firstInView() const
{
    return verticalScrollBar()->value();
}

int RecordTable::rowsInView() const
{
    return viewport()->height() / verticalHeader()->defaultSectionSize();
}

bool RecordTable::showsEnd() const
{
    return model_.hasEnd() && verticalScrollBar()->value() == verticalScrollBar()->maximum();
}

void RecordTable::scrollToRow(int row)
{
    executeDelayedItemsLayout();
    updateGeometries();
    verticalScrollBar()->setValue(row);
    viewport()->update();
}

void RecordTable::markRow(int row)
{
    const int first = firstInView();
    showRow(row);
    verticalScrollBar()->setValue(first);
}

void RecordTable::step(int direction, bool batches)
{
    int row = currentIndex().isValid() ? currentIndex().row() : firstInView() - direction;
    while (batches && currentIndex().isValid() && model_.continues(row, direction)) {
        row += direction;
    }
    row += direction;
    if (row < 0 || row >= model_.rowCount()) {
        return;
    }
    while (batches && model_.continues(row, -1)) { // a step back arrives at the last row of a batch
        --row;
    }

    const QModelIndex index = model_.index(row, RecordListModel::LogOffset);
    selectionModel()->setCurrentIndex(index, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
}

void RecordTable::syncScrollBar()
{
    const QScrollBar* const own = verticalScrollBar();
    if (bar_->isSliderDown() || model_.isSeeking()) {
        return;
    }

    const int rows = model_.rowCount();
    if (holdsAll() || rows == 0) {
        bar_->setRange(0, own->maximum());
        bar_->setPageStep(own->pageStep());
        bar_->setSingleStep(1);
        bar_->setValue(own->value());
        return;
    }

    const auto stepOf = [this](int row) {
        return static_cast<int>(std::lround(model_.at(std::clamp(row, 0, model_.rowCount() - 1)).share * kScrollSteps));
    };
    // The rows that are held give an estimate of the steps for one row.
    const int perRow = std::max((stepOf(rows) - stepOf(0)) / rows, 1);
    bar_->setRange(0, kScrollSteps);
    bar_->setSingleStep(perRow);
    bar_->setPageStep(perRow * std::min(own->pageStep(), model_.rowCount()));
    if (model_.hasEnd() && own->value() == own->maximum()) {
        bar_->setValue(kScrollSteps);
    } else if (model_.hasStart() && own->value() == 0) {
        bar_->setValue(0);
    } else {
        bar_->setValue(stepOf(own->value()));
    }
}

void RecordTable::moveBy(int action)
{
    userScrolled_ = true;
    timer_.start(0);

    const int position = bar_->sliderPosition();
    const bool isLineOrPageStep =
        action >= QAbstractSlider::SliderSingleStepAdd && action <= QAbstractSlider::SliderPageStepSub;
    const bool barCountsRows = bar_->maximum() < kScrollSteps;
    if (isLineOrPageStep) {
        verticalScrollBar()->triggerAction(static_cast<QAbstractSlider::SliderAction>(action));
    } else if (barCountsRows) {
        verticalScrollBar()->setValue(position);
    } else {
        model_.seekShare(position / double{kScrollSteps});
    }
}

void RecordTable::restart(bool severalPartitions)
{
    setColumnHidden(RecordListModel::Partition, !severalPartitions);
    characters_ = initialColumnWidths();
    markCharacters_ = 0;
    keepsDates_ = false;
    firstDay_ = {};
    if (std::exchange(hasBatchRemarks_, false)) { // the times may have given way to them
        setColumnHidden(RecordListModel::Time, false);
    }
    for (const int column : std::exchange(filled_, {})) {
        setColumnHidden(column, true);
    }
    arrangeFieldColumns();
}

void RecordTable::arrangeFieldColumns()
{
    for (QToolButton* const button : std::exchange(removeButtons_, {})) {
        button->hide();
        button->deleteLater(); // it may be the one that was clicked
    }

    QHeaderView* const header = horizontalHeader();
    characters_.resize(RecordListModel::ColumnCount);
    for (int column = RecordListModel::ColumnCount; column < model_.columnCount(); ++column) {
        const auto titleLength =
            static_cast<int>(model_.headerData(column, Qt::Horizontal, Qt::DisplayRole).toString().size());
        characters_.push_back(std::min(titleLength, kMaxFittedCharacters) + kRemoveButtonCharacters);
        setColumnHidden(column, false);
        if (const int valuePlace = header->visualIndex(RecordListModel::Value);
            header->visualIndex(column) > valuePlace) {
            header->moveSection(header->visualIndex(column), valuePlace);
        }

        const auto remove = [this, field = removeButtons_.size()] { emit fieldRemovalRequested(field); };
        removeButtons_.push_back(newIconButton(header->viewport(), "close", "log.removeColumn", remove));
        removeButtons_.back()->setFocusPolicy(Qt::NoFocus); // the menus of the titles and of a row do the same
    }
    applyWidths();
    showFilledColumns();
    placeTitleWidgets();
}

void RecordTable::placeTitleWidgets()
{
    const QHeaderView* const header = horizontalHeader();
    const int size = scaled(kRemoveButtonSize);
    int column = RecordListModel::ColumnCount;
    for (QToolButton* const button : removeButtons_) {
        const int sortArrow = column == sortColumn() ? size : 0;
        const int right = header->sectionViewportPosition(column) + header->sectionSize(column) - sortArrow;
        button->setGeometry(right - size - 2, (scaled(kHeaderRowHeight) - size) / 2, size, size);
        button->setIconSize(QSize(size, size) * 2 / 3);
        button->setVisible(!isColumnHidden(column));
        setName(button, tr("Remove this column"));
        ++column;
    }

    //: follows the column title "Time": the partitions are merged by time
    mergedLabel_->setText(tr("merged"));
    setQuiet(mergedLabel_, secondaryFont());
    const QString title = model_.headerData(RecordListModel::Time, Qt::Horizontal, Qt::DisplayRole).toString();
    const int indent = QFontMetrics(bold(header->font())).horizontalAdvance(title) + scaled(kMergedLabelIndent);
    mergedLabel_->setGeometry(header->sectionViewportPosition(RecordListModel::Time) + indent, 0,
                              std::max(0, header->sectionSize(RecordListModel::Time) - indent),
                              scaled(kHeaderRowHeight));
    mergedLabel_->setVisible(model_.isMerged());
}

void RecordTable::keepDates()
{
    if (!std::exchange(keepsDates_, true)) {
        showFilledColumns();
        applyWidths();
    }
}

void RecordTable::noteDays()
{
    std::optional<core::TimeSpan> times;
    for (int number = 0; number < model_.rowCount(); ++number) {
        core::includeTime(times, model_.at(number).selection.time);
    }
    if (!times) {
        return;
    }

    if (!firstDay_.isValid()) {
        firstDay_ = shownDateTime(times->first).date();
    }
    if (shownDateTime(times->first).date() != firstDay_ || shownDateTime(times->last).date() != firstDay_) {
        keepDates();
    }
}

/// If all rows are of one day, the Time column drops its dates before the Value column gets short.
bool RecordTable::hasRoomForDates() const
{
    using Model = RecordListModel;
    int needed = kValueCharacters;
    for (int column = 0; column < std::ssize(characters_); ++column) {
        const bool isOptional = column == Model::Batch || column == Model::Producer || column == Model::Headers;
        if (column == Model::Time || (!isOptional && !isColumnHidden(column))) {
            needed += characters_[static_cast<std::size_t>(column)] + kCellPaddingCharacters;
        }
    }
    const qreal neededWidth = needed * QFontMetricsF(fixedFont()).horizontalAdvance(u'0');
    return width() >= scaled(kWidthForDates) && width() >= neededWidth;
}

/// One long name or key, as internal topics have them, must not push every value out of sight.
void RecordTable::leaveRoomForValue(std::vector<int>& widths) const
{
    using Model = RecordListModel;
    constexpr int kLeastCharacters = 10;
    const auto limit = [&widths](Model::Column column, int most) {
        widths[column] = std::min(widths[column], std::max(int{kLeastCharacters}, most));
    };
    int room = static_cast<int>(width() / QFontMetricsF(fixedFont()).horizontalAdvance(u'0'));
    limit(Model::Partition, room / 5);
    for (const Model::Column column :
         {Model::Bracket, Model::Partition, Model::LogOffset, Model::Time, Model::Transaction}) {
        room -= isColumnHidden(column) ? 0 : widths[column] + kCellPaddingCharacters;
    }
    limit(Model::Key, room / 2 - kCellPaddingCharacters);
}

void RecordTable::applyWidths()
{
    std::vector<int> widths = characters_;
    if (!keepsDates_ && !hasRoomForDates()) {
        widths[RecordListModel::Time] -= kDateCharacters;
    }
    widths[RecordListModel::Time] += markCharacters_;
    leaveRoomForValue(widths);
    if (widths != appliedCharacters_) { // otherwise a column keeps the width that the user gave it
        appliedCharacters_ = widths;
        setWidths(widths);
    }
}

/// Decides which columns may be hidden for lack of room. A Batch column that reports corruption is hidden last.
void RecordTable::showFilledColumns()
{
    using Model = RecordListModel;
    // The first to give way comes first.
    if (listsBatches_) {
        // The key and value are only those of a batch's first record, so the fields of its header have precedence.
        std::vector<int> optional = {Model::Key, Model::Transaction, Model::Time,     Model::Codec,
                                     Model::Crc, Model::Producer,    Model::Position, Model::Batch};
        if (!filled_.contains(Model::Transaction)) {
            std::erase(optional, Model::Transaction);
        }
        setOptionalColumns(optional, kValueCharactersOfBatch);
        return;
    }

    std::vector<int> optional = {Model::Batch, Model::Producer, Model::Headers};
    if (isTiny_) {
        optional.push_back(Model::Time);
    }
    if (hasBatchRemarks_) {
        optional = {Model::Headers, Model::Producer, Model::Time, Model::Batch};
    }
    std::erase_if(optional, [this](int column) {
        return (column == Model::Headers || column == Model::Producer) && !filled_.contains(column);
    });
    setColumnHidden(Model::Transaction, !filled_.contains(Model::Transaction));
    // Dates that must stay take their room from the value, and push out no other column.
    setOptionalColumns(optional, keepsDates_ ? kValueCharacters - kDateCharacters : kValueCharacters);
}

/// Records and batches each begin with their own columns.
void RecordTable::followKindOfRows()
{
    using Model = RecordListModel;
    const bool listsBatches = model_.listing().query.rows == core::ListQuery::Rows::Batches;
    if (std::exchange(listsBatches_, listsBatches) == listsBatches) {
        return;
    }

    for (const int column : {Model::Headers, Model::Producer, Model::Position, Model::Codec, Model::Crc}) {
        setColumnHidden(column, column != sortColumn());
    }
    setColumnHidden(Model::Key, false);
    setColumnHidden(Model::Time, false);
    showFilledColumns();
}

/// Columns only appear and grow, so that they stand still while the list scrolls.
void RecordTable::fitColumns()
{
    using Model = RecordListModel;
    followKindOfRows();
    const std::size_t filled = filled_.size();
    const bool hadBatchRemarks = hasBatchRemarks_;
    const int digitWidth = std::max(1, QFontMetrics(fixedFont()).horizontalAdvance(u'0'));
    const auto widen = [this](int column, qsizetype length) {
        int& characters = characters_.at(static_cast<std::size_t>(column));
        characters = std::max(characters, static_cast<int>(length) + 1);
    };

    for (int number = 0; number < model_.rowCount(); ++number) {
        const ListRow& row = model_.at(number);
        for (const auto& [column, used] : {std::pair(Model::Transaction, row.batch.header.isTransactional()),
                                           std::pair(Model::Producer, row.batch.header.producerId >= 0),
                                           std::pair(Model::Headers, !row.headers.text.isEmpty())}) {
            if (used) {
                filled_.insert(column);
            }
        }
        const bool isFirstRemark = !hasBatchRemarks_ && model_.hasBatchRemark(number);
        hasBatchRemarks_ = hasBatchRemarks_ || isFirstRemark;

        for (int column = Model::Key; column < std::ssize(characters_); ++column) {
            if (const MarkedText* const content = column != Model::Value ? model_.contentAt(number, column) : nullptr) {
                const int most = content->text.endsWith(u"?)") ? kMaxGuessCharacters : kMaxFittedCharacters;
                widen(column, std::min<qsizetype>(content->text.size(), most - 1));
            }
        }
        if (const QString mark = model_.olderMark(number); !mark.isEmpty()) {
            markCharacters_ = std::max(markCharacters_, chipWidth(mark) / digitWidth + 1);
        }
        // Formatting every row would take longer than a frame.
        if (number % 64 == 0 || number == model_.rowCount() - 1 || !row.problem.empty() || isFirstRemark) {
            const auto lengthIn = [&](int column) { return model_.index(number, column).data().toString().size(); };
            widen(Model::Partition, std::min<qsizetype>(lengthIn(Model::Partition), kMaxFittedCharacters - 1));
            for (const int column : {Model::LogOffset, Model::Producer, Model::Segment, Model::Position}) {
                widen(column, lengthIn(column));
            }
        }
    }

    if (filled != filled_.size() || hadBatchRemarks != hasBatchRemarks_) {
        showFilledColumns();
    }
    noteDays();
    applyWidths();
}

void RecordTable::setPlaceholder(const QString& text)
{
    placeholder_ = text;
    setAccessibleDescription(text);
    viewport()->update();
}

void RecordTable::keyPressEvent(QKeyEvent* event)
{
    // Home and End mean the ends of the whole list, which the model may not hold.
    const int key = event->key();
    if (key == Qt::Key_Home || key == Qt::Key_End) {
        emit endRequested(key == Qt::Key_Home ? -1 : 1);
    } else if (const bool isArrowOrPage = key >= Qt::Key_Left && key <= Qt::Key_PageDown;
               isArrowOrPage && !currentIndex().isValid()) {
        step(1, false); // Qt would start at the first row that is held, far from those in view
    } else if (event->text().isEmpty() || !event->text().front().isLetterOrNumber()) {
        RowTable::keyPressEvent(event);
    } else {
        event->ignore(); // a digit chooses the level of the timeline
    }
}

void RecordTable::paintEvent(QPaintEvent* event)
{
    RowTable::paintEvent(event);
    if (model_.rowCount() == 0) {
        QPainter painter(viewport());
        painter.setPen(Tints::current().color(Tint::Text2));
        painter.drawText(viewport()->rect(), Qt::AlignCenter | Qt::TextWordWrap, placeholder_);
    }
}

void RecordTable::resizeEvent(QResizeEvent* event)
{
    horizontalHeader()->setFixedHeight(scaled(kHeaderRowHeight));
    RowTable::resizeEvent(event);
    applyWidths();
    if (const bool isTiny = width() < scaled(kWidthForTimes); std::exchange(isTiny_, isTiny) != isTiny) {
        setColumnHidden(RecordListModel::Time, false);
        showFilledColumns();
    }
    timer_.start(0);
}

void RecordTable::wheelEvent(QWheelEvent* event)
{
    userScrolled_ = true;
    timer_.start(0);
    RowTable::wheelEvent(event);
}

} // namespace ui
