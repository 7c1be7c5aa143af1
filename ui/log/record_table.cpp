#include "ui/log/record_table.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QPainter>
#include <QScrollBar>

#include <algorithm>
#include <cmath>

#include "ui/log/record_delegate.h"
#include "ui/look/fonts.h"
#include "ui/look/tints.h"

namespace ui {

namespace {

constexpr int kScrollSteps = 1'000'000'000;
constexpr int kMaxFittedCharacters = 28;
constexpr int kHeaderRowHeight = 27;
constexpr int kValueCharacters = 64;

} // namespace

RecordTable::RecordTable(RecordListModel& model, QWidget* parent)
    : RowTable(parent)
    , model_(model)
    , bar_(new QScrollBar(Qt::Vertical, parent))
{
    setObjectName(QStringLiteral("recordTable"));
    setModel(&model);
    setItemDelegate(new RecordDelegate(model, this));
    setAlternatingRowColors(false);
    setSelectionMode(ExtendedSelection);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    enableSorting();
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
        emit scrolled();
    });
    const auto later = [this] { timer_.start(0); };
    connect(verticalScrollBar(), &QScrollBar::valueChanged, this, later);
    connect(&model, &RecordListModel::rowsRemoved, this, later);
    connect(&model, &RecordListModel::readFinished, this, later);
    connect(&model, &RecordListModel::readFinished, this, &RecordTable::fitColumns);
    connect(&model, &RecordListModel::aboutToDrop, this, [this](int first, int last) {
        if (currentIndex().row() >= first && currentIndex().row() <= last) {
            showRow(-1); // Qt would choose the next row
        }
    });
    connect(&model, &RecordListModel::shifted, this, [this](int rows) { scrollToRow(firstInView() + rows); });
    connect(bar_, &QScrollBar::actionTriggered, this, &RecordTable::moveBy);
}

int RecordTable::firstInView() const
{
    return verticalScrollBar()->value();
}

int RecordTable::rowsInView() const
{
    return viewport()->height() / verticalHeader()->defaultSectionSize();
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
    while (batches && model_.continues(row, -1)) {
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
    const int perRow = std::max((stepOf(rows) - stepOf(0)) / rows, 1);
    bar_->setRange(0, kScrollSteps);
    bar_->setSingleStep(perRow);
    bar_->setPageStep(perRow * std::min(own->pageStep(), model_.rowCount()));
    bar_->setValue(model_.hasEnd() && own->value() == own->maximum() ? kScrollSteps
                   : model_.hasStart() && own->value() == 0          ? 0
                                                                     : stepOf(own->value()));
}

void RecordTable::moveBy(int action)
{
    const int position = bar_->sliderPosition();
    if (action >= QAbstractSlider::SliderSingleStepAdd && action <= QAbstractSlider::SliderPageStepSub) {
        verticalScrollBar()->triggerAction(static_cast<QAbstractSlider::SliderAction>(action));
    } else if (bar_->maximum() < kScrollSteps) {
        verticalScrollBar()->setValue(position);
    } else {
        model_.seek([position](const core::RecordList& list, const core::RunContext& context) {
            return position == 0 ? core::ListPlace() : list.placeAt(position / double{kScrollSteps}, context);
        });
    }
}

void RecordTable::restart(bool severalPartitions)
{
    setColumnHidden(RecordListModel::Partition, !severalPartitions);
    characters_ = {1, 8, 5, 23, 4, 0, 12, 4, 18, 24, 8, 8, 10, 6, 12, 4, 4, 23, 8};
    setWidths(characters_);
    for (const int column : std::exchange(filled_, {})) {
        setColumnHidden(column, true);
    }
    showFilledColumns();
}

void RecordTable::showFilledColumns()
{
    using Model = RecordListModel;
    std::vector<int> optional = {Model::Headers, Model::Batch, Model::Producer, Model::Time};
    std::erase_if(optional, [this](int column) {
        return (column == Model::Headers || column == Model::Producer) && !filled_.contains(column);
    });
    setColumnHidden(Model::Transaction, !filled_.contains(Model::Transaction));
    setOptionalColumns(optional, kValueCharacters);
}

/// Columns only appear and grow, so that they stand still while the list scrolls.
void RecordTable::fitColumns()
{
    std::vector<int> wanted = characters_;
    const std::size_t filled = filled_.size();
    for (int row = 0; row < model_.rowCount(); ++row) {
        const core::BatchHeader& batch = model_.at(row).batch.header;
        for (const auto& [column, used] : {std::pair(RecordListModel::Transaction, batch.isTransactional()),
                                           std::pair(RecordListModel::Producer, batch.producerId >= 0),
                                           std::pair(RecordListModel::Headers, !model_.at(row).headers.isEmpty())}) {
            if (used) {
                filled_.insert(column);
            }
        }
        // Formatting every row would take longer than a frame.
        const bool sampled = row % 64 == 0 || row == model_.rowCount() - 1 || !model_.at(row).problem.empty();
        for (const int column : {RecordListModel::Partition, RecordListModel::LogOffset, RecordListModel::Producer,
                                 RecordListModel::Key}) {
            const qsizetype length = column == RecordListModel::Key ? model_.at(row).key.value_or(QString()).size()
                                     : sampled                      ? model_.index(row, column).data().toString().size()
                                                                    : 0;
            int& width = wanted[static_cast<std::size_t>(column)];
            const qsizetype most = column == RecordListModel::LogOffset ? length + 1 : kMaxFittedCharacters;
            width = std::max(width, static_cast<int>(std::min(length + 1, most)));
        }
    }
    if (filled != filled_.size()) {
        showFilledColumns();
    }
    if (wanted != characters_) {
        characters_ = wanted;
        setWidths(characters_);
    }
}

void RecordTable::setPlaceholder(const QString& text)
{
    placeholder_ = text;
    setAccessibleDescription(text);
    viewport()->update();
}

void RecordTable::keyPressEvent(QKeyEvent* event)
{
    const int key = event->key();
    if (key == Qt::Key_Home || key == Qt::Key_End) {
        emit endRequested(key == Qt::Key_Home ? -1 : 1);
    } else if (!currentIndex().isValid() && key >= Qt::Key_Left && key <= Qt::Key_PageDown) {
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
    timer_.start(0);
}

} // namespace ui
