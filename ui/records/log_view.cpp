#include "ui/records/log_view.h"

#include <QDateTime>
#include <QEvent>
#include <QHeaderView>
#include <QMenu>
#include <QPainter>
#include <QPointer>
#include <QScopedValueRollback>
#include <QScrollBar>

#include "core/diagnosis/listing/search_check.h"
#include "core/records/query/byte_search.h"
#include "core/records/query/find_query.h"
#include "core/records/query/unsearched_values.h"
#include "core/records/statistics/segment_times.h"
#include "core/storage/segment/record_scan.h"
#include "ui/bytes/byte_rows_page.h"
#include "ui/bytes/match_stepper.h"
#include "ui/document/checks.h"
#include "ui/document/following.h"
#include "ui/document/jobs.h"
#include "ui/document/listed_query.h"
#include "ui/document/log_steps.h"
#include "ui/document/names.h"
#include "ui/document/navigator.h"
#include "ui/document/pins.h"
#include "ui/document/preferences.h"
#include "ui/document/scan_words.h"
#include "ui/document/scope_records.h"
#include "ui/document/shown_matches.h"
#include "ui/document/shown_topic.h"
#include "ui/records/consumer_warning.h"
#include "ui/records/field_columns.h"
#include "ui/records/field_names.h"
#include "ui/records/follow_bar.h"
#include "ui/records/latest_per_key.h"
#include "ui/records/left_out_records.h"
#include "ui/records/merge_footer.h"
#include "ui/records/record_actions.h"
#include "ui/records/record_delegate.h"
#include "ui/records/record_table.h"
#include "ui/records/time_search.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/filter_field.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/help_topic.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/item_menu.h"
#include "ui/widgets/panel_header.h"
#include "ui/widgets/section_header.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

using ListRows = core::ListQuery::Rows;

constexpr int kRecordsMode = 0;
constexpr int kBatchesMode = 1;
constexpr int kBytesMode = 2;
constexpr int kTypingPauseMs = 250;
constexpr int kMostReadingLines = 2;
constexpr int kWidthForOneRow = 1060; // of the filter and all buttons
constexpr int kWidthForFullNames = 780; // of the switches

/// The reading of a single term has one phrase, which has nothing but the typed words. That of a time or of several
/// terms has further phrases, and tells the user something.
bool onlyQuotesTheFilter(const core::Text& reading)
{
    const std::vector<core::TextArg> phrases = reading.args.list();
    const auto isPhrase = [](const core::TextArg& each) { return each.nested != nullptr; };
    return phrases.size() == 1 && isPhrase(phrases[0]) && std::ranges::none_of(phrases[0].nested->args.list(), isPhrase);
}

QIcon switchIcon(bool on, const QSize& size, qreal dpr)
{
    QPixmap picture(size * dpr);
    picture.setDevicePixelRatio(dpr);
    picture.fill(Qt::transparent);
    QPainter painter(&picture);
    const Tints tints = Tints::current();

    const QRectF track = QRectF(QPointF(), size).adjusted(0.5, 0.5, -scaled(4), -0.5);
    const double radius = track.height() / 2;
    drawRounded(&painter, track, QPen(tints.color(on ? Tint::Accent : Tint::LineStrong)),
                tints.color(on ? Tint::Accent : Tint::Base), radius);
    const QRectF knob(on ? track.right() - track.height() : track.left(), track.top(), track.height(), track.height());
    drawRounded(&painter, knob.adjusted(2, 2, -2, -2), Qt::NoPen, tints.color(on ? Tint::OnAccent : Tint::Text2),
                radius);
    painter.end();
    return {picture};
}

core::SearchedLogs logsOf(const core::RecordList& list, const core::RunContext& context)
{
    return {.selected = [&list, &context](const core::SearchedLogs::Visitor& visit) {
        bool opensAll = true;
        for (std::size_t number = 0; number < list.names().size() && !context.stopRequested(); ++number) {
            const auto partition = list.open(number, context);
            opensAll = opensAll && static_cast<bool>(partition);
            if (partition && !visit(partition.value()->dir, partition.value()->decoder)) {
                break;
            }
        }
        return opensAll && !context.stopRequested();
    }};
}

} // namespace

LogView::LogView(const ViewContext& context, QWidget* parent)
    : View(context, parent)
    , unit_(SelectedUnit::of(context.document, context.selection))
    , matches_(ShownMatches::of(context.document))
    , listed_(ListedQuery::of(context.document))
    , steps_(new LogSteps(context.document, context.selection, this))
    , model_(new RecordListModel(context.document, this))
    , list_(new QWidget(this))
    , table_(new RecordTable(*model_, list_))
    , footer_(new MergeFooter(list_))
    , bytes_(new ByteRowsPage(context, this))
    , filterBar_(new QWidget(this))
    , bar_(new QWidget(this))
    , filter_(new FilterField(filterBar_))
    , stepper_(new MatchStepper(context, filter_))
    , count_(new ElidedLabel(bar_))
    , readingLabel_(new ElidedLabel(bar_))
    , advice_(new QWidget(this))
    , adviceLabel_(new ElidedLabel(advice_))
    , otherReadingButton_(
          newButton(advice_, "log.otherReading", [this] { useSearch(QString::fromStdString(offeredSearch())); }))
    , timeLinks_(new TimeLinks(bar_))
    , rows_(new ChoiceButtons(kBytesMode + 1, filterBar_))
    , latest_(new LatestPerKey(context, bar_))
    , latestButton_(newButton(filterBar_, "log.latest",
                              [this] { latestButton_->isChecked() ? showLatestPerKey() : applyListing(true); }))
    , committedButton_(newButton(filterBar_, "log.readCommitted",
                                 [this] {
                                     rows_->setChosen(kRecordsMode);
                                     applyListing(true);
                                 }))
    , deletedButton_(newButton(filterBar_, "log.deleted", [this] { applyListing(true); }))
    , followButton_(newButton(filterBar_, "log.follow", [this] { context_.pages.toggleFollow(); }))
    , exportButton_(newButton(filterBar_, "log.export", [this] { showExportMenu(); }))
    , followBar_(new FollowBar(context, this))
    , consumerWarning_(new ConsumerWarning(context.document, this))
    , leftOut_(new LeftOutRecords(context.document, this))
    , correction_(new Banner(this))
    , recordActions_(new RecordActions(context, this))
{
    setObjectName(QStringLiteral("log"));
    layOut();
    later_.setSingleShot(true);
    connect(&later_, &QTimer::timeout, this, [this] {
        followSelection();
        leaveOtherFile();
    });
    typing_.setSingleShot(true);
    typing_.setInterval(kTypingPauseMs);
    connect(&typing_, &QTimer::timeout, this, [this] { applyListing(filter_->text().isEmpty()); });
    connect(filter_, &QLineEdit::textChanged, &typing_, qOverload<>(&QTimer::start));
    connect(filter_, &QLineEdit::returnPressed, this, [this] {
        if (stepper_->canStep() && filter_->text().toStdString() == search_) {
            stepper_->step(1);
            return;
        }
        checked_.reset(); // the log may have grown
        applyListing(filter_->text().isEmpty());
        if (matches_.soughtBytes() == nullptr) {
            setFocus();
        }
    });
    connect(&context.pages, &Pages::filterRequested, this, [this](const QString& text) {
        searchOfPage_ = text.toStdString();
        filter_->setText(text);
        applyListing(true);
    });
    connect(&context.pages, &Pages::findRequested, this, &LogView::find);
    connect(&context.pages, &Pages::recordsRequested, this, &LogView::showChosen);
    connect(correction_, &Banner::changed, this, &LogView::endUnannouncedCorrection, Qt::QueuedConnection);
    connect(rows_, &ChoiceButtons::chose, this, &LogView::chooseMode);
    connect(bytes_, &View::loadedChanged, this, &View::loadedChanged);
    connect(bytes_, &ByteRowsPage::exportWanted, recordActions_, &RecordActions::exportReadable);
    connect(&context.document, &Document::glanceReady, this, &LogView::restart);
    connect(&context.pages, &Pages::columnRequested, this, &LogView::addField);
    connect(&matches_, &ShownMatches::changed, this, &LogView::takeCount);
    connect(timeLinks_, &TimeLinks::searchChosen, this, &LogView::useSearch);
    connect(&ShownTopic::of(context.document), &ShownTopic::changed, this, &LogView::noteDaysInView);
    connect(&ShownTopic::of(context.document), &ShownTopic::timeRequested, this, &LogView::goToTime);
    connect(&listed_, &ListedQuery::timeSelected, this, [this] {
        showSelectedTime();
        if (!clearsTime_) {
            applyListing(!listed_.selectedTime());
        }
    });
    connect(filter_, &FilterField::chipRemoved, this, [this] { listed_.selectTime(std::nullopt); });
    connect(latest_, &LatestPerKey::changed, this, [this] { applyListing(true); });
    connect(leftOut_, &LeftOutRecords::found, this, [this] {
        showSwitches();
        showState();
    });
    connect(latest_, &LatestPerKey::failed, this, &LogView::showState);
    connect(recordActions_, &RecordActions::aboutToFollowKey, this, [this] { latestButton_->setChecked(false); });
    // Queued, because the window takes over the time zone by the same signal.
    connect(
        &context.preferences, &Preferences::changed, this,
        [this] {
            if (zone_ != shownZone()) {
                restart();
            }
        },
        Qt::QueuedConnection);
    connect(&ScopeRecords::of(context.document), &ScopeRecords::decodingChanged, this, [this] {
        if (std::exchange(checked_, std::nullopt)) { // a schema can bring the fields that were missing
            applyListing(true);
            return;
        }
        model_->readAgain(0);
        matches_.countAgain();
    });
    connect(&ShownAccount::of(context.document), &ShownAccount::absentChanged, this, [this] {
        if (model_->listing().query.filter.empty() && model_->listing().sortColumn < 0) {
            model_->reset(model_->listing());
            selectionMoved_ = true;
            later_.start();
        }
    });
    connect(&context.selection, &SelectionModel::changed, this, [this](const Selection& place, QObject* origin) {
        selectionMoved_ = origin != this;
        selectedElsewhere_ = !isVisible();
        keeping_ = false;
        choosesFirst_ = choosesFirst_ && origin == nullptr;
        const bool isNavigation = qobject_cast<Navigator*>(origin) != nullptr;
        mustShow_ = isNavigation && (place.length > 0 || selectedAbsent()) && place.finding.isEmpty();
        // A partition that was opened with a filter goes to its start again when its check ends.
        choosesMatch_ = choosesMatch_ && isNavigation && !mustShow_;
    });
    // Queued, because the unit may change before the slot above has heard who moved the selection.
    connect(&unit_, &SelectedUnit::changed, this, &LogView::followSelection, Qt::QueuedConnection);
    onEvent(this, {QEvent::Show},
            [this] { later_.start(); }); // after the page that was left became a step of the history
    const auto* const names = new FieldNames(context.document, *model_, this);
    filter_->setCompletion(std::bind_front(&FieldNames::restOfName, names));
    connectList();
    connectFollowing();
    registerActions();
    restart();
    onRestyle(this, [this] { retranslate(); });
    onEvent(filterBar_, {QEvent::Resize}, [this] { fitToWidth(); });
    onEvent(this, {QEvent::Show, QEvent::Hide}, [this, bar = QPointer(filterBar_)] {
        if (bar != nullptr) {
            bar->setVisible(isVisible());
        }
    });
}

LogView::~LogView()
{
    delete filterBar_;
}

void LogView::layOut()
{
    filter_->setObjectName(QStringLiteral("filter"));
    filter_->addAction(icon(QStringLiteral("find"), Tint::Text2), QLineEdit::LeadingPosition);
    setHelpTopic(filter_, QStringLiteral("filters"));
    for (QPushButton* const button : {latestButton_, committedButton_, deletedButton_, followButton_}) {
        button->setCheckable(true);
    }
    readingLabel_->setWrapping(kMostReadingLines);
    adviceLabel_->setWrapping(kMostReadingLines);
    for (ElidedLabel* const label : {count_, readingLabel_, adviceLabel_}) {
        label->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    }

    filterRow_ =
        layRow(filterBar_, {rows_, {filter_, 1}, latestButton_, committedButton_, deletedButton_, followButton_, exportButton_}, {16, 5, 16, 5}, 10);
    filterBar_->setObjectName(QStringLiteral("log.filterBar"));
    filterBar_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    setGround(filterBar_, Tint::Window, Qt::BottomEdge);
    countRow_ = layRow(bar_, {count_, readingLabel_, boxStretch(0), timeLinks_, latest_->untilField()}, {12, 0, 10, 0}, 8);
    layRow(advice_, {boxStretch(0), adviceLabel_, otherReadingButton_, boxStretch(0)}, {12, 6, 10, 6}, 8);
    setGround(advice_, Tint::AccentBackground, Qt::TopEdge);
    setGround(bar_, Tint::Base, Qt::BottomEdge);
    layColumn(list_, {{layRow(nullptr, {{table_, 1}, table_->listScrollBar()}), 1}, footer_});
    layColumn(this, {filterBar_, bar_, correction_, followBar_, {list_, 1}, {bytes_, 1}, advice_, latest_->doubts(), consumerWarning_, leftOut_});
    bytes_->hide();
    correction_->setObjectName(QStringLiteral("log.correction"));
    rows_->setObjectName(QStringLiteral("log.mode"));
    setFocusProxy(table_);
}

void LogView::chooseMode(int mode)
{
    if (mode == kBytesMode && context_.document.isLogDir()) {
        const Selection record = context_.selection.current();
        if (record.file.isEmpty()) {
            rows_->setChosen(model_->listing().query.rows == ListRows::Batches ? kBatchesMode : kRecordsMode);
            emit context_.pages.notified(tr("Select a record first. Bytes then opens its partition."));
        } else {
            context_.selection.visit(record.dir, record, objectName()); // restart() then shows the mode
        }
        return;
    }
    latestButton_->setChecked(false);
    committedButton_->setChecked(false);
    applyListing(true);
}

ListRows LogView::chosenRows() const
{
    if (rows_->chosen() == kBatchesMode) {
        return ListRows::Batches;
    }
    return rows_->chosen() == kRecordsMode && committedButton_->isChecked() ? ListRows::ReadCommitted
                                                                            : ListRows::Records;
}

bool LogView::hidesRecords() const
{
    const core::ListQuery& query = model_->listing().query;
    return !query.filter.empty() || query.rows == ListRows::ReadCommitted || latestButton_->isChecked();
}

bool LogView::isDeletedSelected() const
{
    const core::PartitionDir* const partition = context_.document.partition();
    const std::optional<core::Offset>& offset = unit_.unit().place.offset;
    return partition != nullptr && offset && *offset < partition->logStartCheckpoint;
}

/// They are about the list. Follow stays beside the bytes while it is on, so that it can be turned off.
void LogView::showSwitches()
{
    const bool isFollowing = context_.following.isOn();
    filter_->setPlaceholderText(showsBytes_ ? tr("Search the bytes for text or x:00ff, or filter: key = A-17…")
                                            : tr("Search or filter: refund, key = A-17, 14:32…"));
    followButton_->setChecked(isFollowing);
    followButton_->setVisible(isFollowing || (context_.following.isPossible() && !showsBytes_));
    committedButton_->setChecked(chosenRows() == ListRows::ReadCommitted);
    committedButton_->setVisible(!showsBytes_);
    latestButton_->setVisible(!showsBytes_);

    // No consumer gets deleted records, and most partitions have none.
    deletedButton_->setEnabled(!latestButton_->isChecked() && !committedButton_->isChecked());
    deletedButton_->setChecked(deletedButton_->isChecked() && deletedButton_->isEnabled());
    deletedButton_->setVisible(!showsBytes_ && (deletedButton_->isChecked() || !leftOut_->notes().deleted.empty()));

    // The latest records are found by reading the whole log, which cannot be repeated for each new batch.
    const bool hasOneTopic = !context_.document.isLogDir() || !topic_.value_or(std::string()).empty();
    latestButton_->setEnabled(hasOneTopic && !isFollowing);
    latestButton_->setChecked(latestButton_->isChecked() && latestButton_->isEnabled());
    followButton_->setEnabled(!latestButton_->isChecked());
    nameSwitches();

    for (QPushButton* const button : {latestButton_, committedButton_, deletedButton_, followButton_}) {
        button->setIconSize(QSize(scaled(28), scaled(14)));
        button->setIcon(switchIcon(button->isChecked(), button->iconSize(), devicePixelRatioF()));
    }
}

/// The tool tip of a disabled switch gives the reason.
void LogView::nameSwitches()
{
    const bool isShort = filterBar_->width() < scaled(kWidthForFullNames);
    //: short for "Latest per key"
    latestButton_->setText(isShort ? tr("Latest") : tr("Latest per key"));
    latestButton_->setAccessibleName(tr("Latest per key"));
    //: short for "As read_committed"
    committedButton_->setText(isShort ? tr("Committed") : tr("As read_committed"));
    committedButton_->setAccessibleName(tr("As read_committed"));
    followButton_->setText(tr("Follow"));
    //: a switch that lists the deleted records too
    deletedButton_->setText(tr("Deleted"));
    deletedButton_->setToolTip(deletedButton_->isEnabled()
                                   ? tr("Also list the deleted records that are still on disk")
                                   : tr("Turn off the other switches first. No consumer gets deleted records."));

    const QString whyNoLatest = context_.following.isOn() ? tr("Turn off Follow first. This reads the whole log.")
                                                                : tr("Choose a topic first.");
    latestButton_->setToolTip(latestButton_->isEnabled() ? tr("Only the latest committed record of each key")
                                                         : whyNoLatest);
    committedButton_->setToolTip(tr("Only what a read_committed consumer receives"));
    followButton_->setToolTip(followButton_->isEnabled() ? tr("Show new records as the broker writes them")
                                                         : tr("Turn off Latest per key first. It reads the whole log."));
}

void LogView::showLatestPerKey()
{
    rows_->setChosen(kRecordsMode);
    latestButton_->setChecked(true);
    applyListing(true);
}

void LogView::showEarlierRecords()
{
    const Unit& unit = unit_.unit();
    if (const std::optional<core::ListPlace> place = selectedPlace(); place && unit.batch) {
        setFocus(); // the link is about to vanish
        recordActions_->followKey({place->segment, *unit.batch, *place, unit.place.dir});
    }
}

void LogView::showBytes()
{
    if (!showsBytes_) {
        rows_->setChosen(kBytesMode);
        chooseMode(kBytesMode);
    }
}

/// The list goes on behind the bytes, because it counts the matches and steps through them.
void LogView::showMode()
{
    const bool wantsBytes = rows_->chosen() == kBytesMode;
    if (std::exchange(showsBytes_, wantsBytes) == wantsBytes) {
        return;
    }
    const bool hadFocus = focusProxy()->hasFocus();
    QWidget* const shown = wantsBytes ? static_cast<QWidget*>(bytes_) : table_;
    list_->setVisible(!wantsBytes);
    bytes_->setVisible(wantsBytes);
    setFocusProxy(shown);
    if (hadFocus || wantsBytes) {
        shown->setFocus();
    }
    emit modeChanged();
}

/// Bytes hides no record either, so it can stay.
void LogView::showAllRecords()
{
    clearSelectedTime();
    latestButton_->setChecked(false);
    committedButton_->setChecked(false);
    if (!showsBytes_) {
        rows_->setChosen(kRecordsMode);
    }
}

/// In a narrow window, the modes move to the second line and leave their room to the filter.
void LogView::fitToWidth()
{
    nameSwitches();
    const bool isNarrow = filterBar_->width() < scaled(kWidthForOneRow);
    if (isNarrow == bar_->isAncestorOf(rows_)) {
        return;
    }
    if (isNarrow) {
        countRow_->addWidget(rows_);
    } else {
        filterRow_->insertWidget(0, rows_);
    }
    rows_->show();
    showState();
}

void LogView::connectList()
{
    connect(table_, &RowTable::rowChosen, this, &LogView::choose);
    connect(table_, &RowTable::pressed, this, &LogView::choose);
    connect(table_, &RowTable::rowEntered, this, [this](const QModelIndex& index) {
        choose(index); // the row may only stand for a selected batch
        if (showIntactCopy(index.row())) {
            return;
        }
        const bool isCorrected = !correctedSearch_.empty(); // such a list has no corrupt rows
        if (model_->at(index.row()).isCorrupt() || isCorrected) {
            showBytes();
        } else {
            emit context_.pages.recordRequested();
        }
    });
    connect(table_->findChild<RecordDelegate*>(), &RecordDelegate::linkClicked, this, &LogView::showIntactCopy);
    connect(&context_.checks, &Checks::verdictChanged, table_->viewport(), qOverload<>(&QWidget::update));
    connect(&Pins::of(context_.document), &Pins::changed, table_->viewport(), qOverload<>(&QWidget::update));
    connect(&ScopeRecords::of(context_.document), &ScopeRecords::replicasChanged, this, &LogView::changeReplicas);
    connect(table_, &RowTable::rowHovered, this, [this](const QModelIndex& index) {
        Selection place = index.isValid() ? model_->at(index.row()).selection : Selection();
        // Positions in another batch's decompressed bytes mean nothing in those that are shown.
        emit context_.selection.hovered(
            place.decompressed && place.batch != unit_.unit().place.batch ? Selection() : place, this);
    });
    connect(table_, &RowTable::sortRequested, this, [this] {
        sortsForFilter_ = false;
        if (std::exchange(followsTopic_, false)) { // any other order needs all records of the topic
            followBar_->setFollowing(false);
        }
        applyListing(table_->sortColumn() < 0);
    });
    table_->horizontalHeader()->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(table_->horizontalHeader(), &QWidget::customContextMenuRequested, this,
            [this](const QPoint& point) { showColumnMenu(table_->horizontalHeader()->mapToGlobal(point)); });
    connect(table_, &RecordTable::endRequested, this, &LogView::goToEnd);
    connect(table_, &RecordTable::scrolled, this, &LogView::showState);
    connect(table_, &RecordTable::fieldRemovalRequested, this, &LogView::removeField);
    connect(ItemMenu::of(table_), &ItemMenu::aboutToShow, this, &LogView::fillRowMenu);
    connect(model_, &RecordListModel::arrived, this, &LogView::arrive);
    connect(model_, &RecordListModel::readFinished, this, &LogView::followSelection);
}

/// Going to any record but the newest pauses following, and scrolling back to the end resumes it.
void LogView::connectFollowing()
{
    connect(&context_.following, &Following::switched, this, &LogView::takeFollowing);
    connect(&context_.following, &Following::topicLogsChanged, this, [this] {
        hasOldTopicRows_ = true;
        renewTopicRows();
    });
    connect(model_, &RecordListModel::readFinished, this, &LogView::renewTopicRows);
    connect(followBar_, &FollowBar::resumed, this, &LogView::renewTopicRows);
    connect(&context_.following, &Following::logGrew, this, [this] {
        model_->extend();
        matches_.countAgain();
    });
    connect(followBar_, &FollowBar::resumed, &later_, qOverload<>(&QTimer::start));
    connect(table_, &RecordTable::scrolledByUser, this, [this] { followBar_->setPaused(!table_->showsEnd()); });
    connect(table_, &RecordTable::scrolled, this, &LogView::showNewest);
    connect(&context_.selection, &SelectionModel::changed, this, [this](const Selection&, QObject* origin) {
        const bool isFromOtherView = origin != this && qobject_cast<View*>(origin) != nullptr;
        if (mustShow_ || isFromOtherView) {
            followBar_->setPaused(true);
        }
    });
}

/// The new records of a topic are the last ones in time order, so following it ends any other order.
void LogView::takeFollowing()
{
    latest_->forget();
    if (std::exchange(followsTopic_, followBar_->followsTopic()) != followBar_->followsTopic()) {
        sortsForFilter_ = true;
        applyListing(true);
    } else if (latestButton_->isChecked()) {
        applyListing(true);
    }
    retranslate();
    later_.start();
}

/// New records can come before the last row, so the end is read anew. That waits for a running read: on a busy topic,
/// each would otherwise be stopped by the next.
void LogView::renewTopicRows()
{
    if (followBar_->keepsNewestInView() && !model_->isReading() && std::exchange(hasOldTopicRows_, false)) {
        arrival_ = Arrival::Scroll;
        model_->seekEnd();
    }
}

void LogView::registerActions()
{
    ActionRegistry& actions = context_.actions;
    const auto hasRows = [this] { return model_->rowCount() > 0; };
    for (const auto& [id, direction, batches] :
         {std::tuple("go.nextBatch", 1, true), std::tuple("go.previousBatch", -1, true),
          std::tuple("go.nextRecord", 1, false), std::tuple("go.previousRecord", -1, false)}) {
        actions.handle(
            QString::fromLatin1(id), this, [this, by = direction, whole = batches] { step(by, whole); }, hasRows);
    }
    const auto hasMatches = [this] {
        return stepper_->canStep() || (model_->rowCount() > 0 && !model_->listing().query.filter.empty());
    };
    actions.handle(
        QStringLiteral("edit.findNext"), this, [this] { stepMatch(1); }, hasMatches);
    actions.handle(
        QStringLiteral("edit.findPrevious"), this, [this] { stepMatch(-1); }, hasMatches);
    const auto focused = [this] { return table_->hasFocus(); };
    actions.handle(
        QStringLiteral("go.first"), this, [this] { goToEnd(-1); }, focused);
    actions.handle(
        QStringLiteral("go.last"), this, [this] { goToEnd(1); }, focused);
    actions.handle(
        QStringLiteral("edit.copy"), this, [this] { copyRows(); }, focused);
    actions.handle(
        QStringLiteral("edit.selectAll"), this, [this] { table_->selectAll(); }, focused);
    actions.handle(QStringLiteral("file.export"), this, [this] { showExportMenu(); });
    actions.handle(QStringLiteral("edit.filter"), this, [this] { find({}); });
}

/// A word from elsewhere is text, even if it is also a filter.
void LogView::find(const QString& query)
{
    if (!query.isEmpty()) {
        filter_->setText(core::parseFindQuery(query.toStdString()) ? query : u'"' + query + u'"');
        showAllRecords();
        applyListing(false);
        choosesFirst_ = true;
    }
    filter_->setFocus(Qt::ShortcutFocusReason);
    filter_->selectAll();
}

void LogView::showChosen(const QString& filter, qint64 firstOffset, bool corrected)
{
    correctedSearch_ = corrected ? filter.toStdString() : std::string();
    searchOfPage_ = filter.toStdString();
    filter_->setText(filter);
    rows_->setChosen(kRecordsMode);
    showAllRecords();
    const core::PartitionDir* const partition = context_.document.partition();
    deletedButton_->setChecked(partition != nullptr && core::Offset{firstOffset} < partition->logStartCheckpoint);

    // The list then starts at that place, and need not search the log up to it. The byte that a repair corrects stays
    // selected, because nothing else marks its record in the corrected list.
    const Selection selected = context_.selection.current();
    const bool isAtCorrection = corrected && !selected.finding.isEmpty() && selected.file.endsWith(u".log") &&
                                selected.length == 1 && selected.offset >= core::Offset{firstOffset};
    if (!isAtCorrection) {
        context_.selection.replace({.dir = selected.dir, .offset = core::Offset{firstOffset}});
    }
    applyListing(true);
}

void LogView::applyCorrection()
{
    const bool hasSwitchOn = latestButton_->isChecked() || committedButton_->isChecked();
    if (search_ != correctedSearch_ || rows_->chosen() != kRecordsMode || hasSwitchOn) {
        correctedSearch_.clear();
    }
    const bool isCorrected = !correctedSearch_.empty();
    ScopeRecords::of(context_.document).setShowsCorrected(isCorrected);
    correction_->clear();
    if (isCorrected) {
        correction_->tell([] {
            return Banner::Message{.text = tr("The list shows these records as they will be after the repair. Fields "
                                              "and Bytes show the file as it is."),
                                   .button = tr("Show as stored"),
                                   .press = [] {},
                                   .warning = false};
        });
    }
}

/// Corrected records must not pass for stored ones, so they end with their banner, and when the page is left.
void LogView::endUnannouncedCorrection()
{
    if (!correctedSearch_.empty() && !correction_->isVisible()) {
        correctedSearch_.clear();
        applyListing(true);
    }
}

void LogView::hideEvent(QHideEvent* /*event*/)
{
    QTimer::singleShot(0, this, &LogView::endUnannouncedCorrection);
}

void LogView::stepMatch(int direction)
{
    if (stepper_->canStep()) {
        stepper_->step(direction);
        return;
    }
    const int row = table_->currentIndex().row();
    const bool atEnd =
        direction > 0 ? model_->hasEnd() && row == model_->rowCount() - 1 : model_->hasStart() && row == 0;
    row < 0 || atEnd ? goToEnd(-direction) : table_->step(direction, false);
}

bool LogView::isLoaded() const
{
    return context_.document.hasGlance() && !unit_.isLoading() && !selectionMoved_ && !typing_.isActive() &&
           !later_.isActive() && matches_.state() != ShownMatches::State::Counting && !seeksOtherReading_ &&
           !checksSearch_ &&           !keeping_ && !latest_->isSearching() && !leftOut_->isLoading() && (showsBytes_ ? bytes_->isLoaded() && !model_->isReading() : table_->isLoaded());
}

QString LogView::countText() const
{
    return count_->text();
}

QString LogView::readingText() const
{
    return paragraphOf({readingLabel_->text(), adviceLabel_->text()});
}

/// Another partition or scope, or the same one read anew.
void LogView::restart()
{
    checked_.reset();
    if (const std::string topic = topicInView(context_.document); std::exchange(topic_, topic) != topic) {
        setFields(storedFieldColumns(topic));
        latestButton_->setChecked(false);
        deletedButton_->setChecked(false);
        latest_->setUntil(std::nullopt);
        clearSelectedTime();
    }
    latest_->forget();
    leftOut_->forget();
    wantedTime_.reset();
    dropFilterOfOtherTopic();
    correctedSearch_.clear();
    if (context_.document.isLogDir() && rows_->chosen() == kBytesMode) {
        rows_->setChosen(kRecordsMode);
    }
    table_->restart(context_.document.isLogDir());
    applyListing(true);
    noteDaysInView();
    retranslate();
}

/// A filter stays among the partitions of the topic for which it was typed. One that was typed for all topics stays
/// everywhere.
void LogView::dropFilterOfOtherTopic()
{
    if (!searchTopic_.empty() && searchTopic_ != topic_) {
        filter_->clear();
    }
}

void LogView::showSelectedTime()
{
    const std::optional<core::TimeSpan>& time = listed_.selectedTime();
    filter_->setChip(time ? timeSpanText(*time) : QString(), tr("Clear the selected time"));
}

/// The list has all times after the next applyListing().
void LogView::clearSelectedTime()
{
    const QScopedValueRollback clearing(clearsTime_, true);
    listed_.selectTime(std::nullopt);
}

/// The table has only some of the rows. The segments tell before it does that there are several days.
void LogView::noteDaysInView()
{
    std::optional<core::TimeSpan> times = ShownTopic::of(context_.document).log()->times;
    if (context_.document.partition() != nullptr) {
        for (const core::SegmentGlance& segment : context_.document.glance().segments) {
            core::includeTime(times, segment.firstTimestamp);
            core::includeTime(times, segment.lastTimestamp);
        }
    }
    if (times && shownDateTime(times->first).date() != shownDateTime(times->last).date()) {
        table_->keepDates();
    }
}

/// The selected record can have another position in the replica that is read now.
void LogView::changeReplicas()
{
    const Selection was = context_.selection.current();
    context_.selection.replace({});
    restart();
    ScopeRecords& records = ScopeRecords::of(context_.document);
    const std::optional<std::size_t> partition = records.partitionOf(was.dir);
    if (!partition || !was.offset) {
        return;
    }
    keeping_ = true;
    context_.jobs.run<Selection>(
        this, QStringLiteral("kept"), QString(),
        [list = records.list(), number = *partition,
         offset = *was.offset](const core::RunContext& context) -> core::Result<Selection> {
            const auto opened = list->open(number, context);
            const auto found = opened ? core::findOffset(opened.value()->dir, offset, context) : opened.error();
            const auto place = found ? found.value().truth : std::nullopt;
            return place ? selectionOf(*place, opened.value()->dir, opened.value()->path) : Selection();
        },
        [this](const core::Result<Selection>& kept) {
            if (std::exchange(keeping_, false) && kept && !kept.value().file.isEmpty()) {
                context_.selection.replace(kept.value());
            }
            followSelection();
        });
}

void LogView::applyListing(bool keepSelection)
{
    typing_.stop();
    const bool isNewSearch = std::exchange(search_, filter_->text().toStdString()) != filter_->text().toStdString();
    zone_ = shownZone();
    if (isNewSearch) {
        checked_.reset();
    }

    // While the bytes are searched, the list behind them has all records.
    std::optional<core::Pattern> sought = rows_->chosen() == kBytesMode ? core::parseByteSearch(search_) : std::nullopt;
    if (sought) {
        checked_.reset();
    }
    const core::ParsedBatchFilter parsed = checked_ ? *checked_ : core::parseSearchOfLog(sought ? "" : search_, zone_);
    checkSearch(parsed);
    const QString askedTime = timeAskedFor(parsed.expression, parsed.filter);
    if (isNewSearch) {
        searchTopic_ = topic_.value_or(std::string());
    }
    if (isNewSearch || sortsForFilter_) {
        sortByTimeIfAsked(!askedTime.isEmpty());
    }
    reading_ = onlyQuotesTheFilter(parsed.reading) ? core::Text() : parsed.reading;
    fault_ = parsed.fault.value_or(core::Text());
    meant_ = parsed.meant;
    // A valid filter gets no colour: green would promise matches.
    filter_->setState(parsed.fault ? FilterField::State::Faulty : FilterField::State::Empty);
    context_.pages.setAppliedFilter(checked_ || parsed.fault ? parsed.expression : search_);

    applyCorrection();
    bytes_->setFilter(sought ? core::parseSearchOfLog(search_, zone_).filter : parsed.filter, sought.has_value());
    showMode();
    showSwitches();
    latest_->setWanted(latestButton_->isChecked(), committedButton_->isChecked());

    const core::BatchFilter noRecords = core::BatchFilter::ofTimes({1}, {0});
    core::BatchFilter filter = parsed.fault ? noRecords : parsed.filter;
    if (const std::optional<core::TimeSpan>& time = listed_.selectedTime()) {
        filter = core::BatchFilter::ofTimes({time->first}, {time->last}).narrowedBy(filter);
    }
    const bool hasOtherFields = model_->listing().fields != fields_;
    model_->reset({.query = {.filter = filter,
                             .rows = chosenRows(),
                             .latest = latest_->records(),
                             .hidesDeleted = !deletedButton_->isChecked()},
                   .form = form_,
                   .sortColumn = table_->sortColumn(),
                   .descending = table_->isDescending(),
                   .fields = fields_,
                   .markedTime = askedTime,
                   .onlyNewest = followsTopic_ && !parsed.filter.empty()});
    listed_.setQuery(model_->listing().query, /*hasFilter=*/!parsed.filter.empty() && !parsed.fault);
    if (hasOtherFields) {
        table_->arrangeFieldColumns();
    }
    selectionMoved_ = keepSelection;
    mustShow_ = choosesFirst_ = false;
    choosesMatch_ = !parsed.filter.empty() || listed_.selectedTime() || latestButton_->isChecked();
    if (sought) {
        // Who comes from a list with matches has chosen one of those.
        const bool hadNoMatch =
            matches_.soughtBytes() == nullptr && (!matches_.isFiltered() || matches_.count().rows == 0);
        matches_.countBytes(std::move(*sought));
        if (isNewSearch || hadNoMatch) {
            stepper_->goToFirstMatch();
        }
    } else {
        matches_.countRows(listsNothing() ? core::ListQuery() : model_->listing().query);
    }
    later_.start(); // after a move, the workspace has yet to set the selection
}

/// Several topics can have too many partitions to merge, but who asks what happened at a time wants it in order. An
/// order that the user has chosen stays.
void LogView::sortByTimeIfAsked(bool isAsked)
{
    if (table_->sortColumn() >= 0 && !sortsForFilter_) {
        return;
    }
    sortsForFilter_ = isAsked && context_.document.isLogDir() && !isWholeTopicInView(context_.document);
    const QSignalBlocker quiet(table_); // the caller applies the listing
    table_->horizontalHeader()->setSortIndicator(sortsForFilter_ ? RecordListModel::Time : -1, Qt::AscendingOrder);
}

/// The list shows them after the next applyListing().
void LogView::setFields(std::vector<core::RecordField> fields)
{
    if (table_->sortColumn() >= RecordListModel::ColumnCount) { // that column may be another one now
        table_->horizontalHeader()->setSortIndicator(-1, Qt::AscendingOrder);
    }
    fields_ = std::move(fields);
}

void LogView::addField(const core::RecordField& field)
{
    if (field.path.empty() || std::ranges::count(fields_, field) > 0) { // the whole key and value have their columns
        return;
    }
    if (fields_.size() == kMostFieldColumns) {
        emit context_.pages.notified(tr("The list has no room for another column. Remove one first."));
        return;
    }
    fields_.push_back(field);
    storeFieldColumns(topic_.value_or(std::string()), fields_);
    applyListing(true);
}

void LogView::removeField(std::size_t field)
{
    std::vector<core::RecordField> kept = fields_;
    kept.erase(kept.begin() + static_cast<std::ptrdiff_t>(field));
    setFields(std::move(kept));
    storeFieldColumns(topic_.value_or(std::string()), fields_);
    applyListing(true);
}

bool LogView::listsNothing() const
{
    return !fault_.empty() || !latest_->obstacle().isEmpty();
}

/// Runs beside the listing, since nearly every guess is right. Without guesses, the empty job stops the one before it.
void LogView::checkSearch(core::ParsedBatchFilter parsed)
{
    // The pages mean Kafka's `offset` and `time`, whatever fields the records have.
    if (search_ == searchOfPage_) {
        std::erase_if(parsed.guesses, [](const auto& guess) { return guess.kind == core::FilterGuess::Kind::OneSense; });
    }
    if (core::timeFilterToOffer(search_)) { // a date is searched as text, with a link to that time
        parsed.guesses.clear();
    }
    if (parsed.guesses.empty() && !checksSearch_) {
        return;
    }

    checksSearch_ = true;
    context_.jobs.run<core::ParsedBatchFilter>(
        this, QStringLiteral("searchCheck"), QString(),
        [list = ScopeRecords::of(context_.document).list(), parsed, search = search_,
         zone = zone_](const core::RunContext& context) -> core::Result<core::ParsedBatchFilter> {
            return core::checkSearch(parsed, {.text = search, .zone = zone, .refusesAbsentText = false},
                                     logsOf(*list, context), context);
        },
        [this, expression = parsed.expression](const core::Result<core::ParsedBatchFilter>& checked) {
            checksSearch_ = false;
            if (checked && checked.value().expression != expression) {
                replaceSearch(checked.value());
            } else {
                takeCount();
            }
        });
}

/// The text stays as it was typed, and the list shows what `parsed` makes of it.
void LogView::replaceSearch(core::ParsedBatchFilter parsed)
{
    checked_ = std::move(parsed);
    applyListing(false);
}

void LogView::takeCount()
{
    const bool hasNoMatch = matches_.state() == ShownMatches::State::Counted && matches_.count().rows == 0;
    const bool isAboutTime = model_->listing().query.filter.onlyTime() != nullptr || core::timeFilterToOffer(search_);
    // Readings are tried on all records. A filter that misses the latest ones may well match others.
    const bool hasValidFilter = !search_.empty() && fault_.empty() && matches_.soughtBytes() == nullptr;
    const bool isDoubtful = hasValidFilter && !checksSearch_ && !isAboutTime && !latestButton_->isChecked();
    lookForOtherReading(hasNoMatch && isDoubtful);
    showState();
}

/// Without `wanted`, this cancels a running search by starting an empty job in the same slot.
void LogView::lookForOtherReading(bool wanted)
{
    using Found = std::optional<core::OtherReading>;
    otherReading_.reset();
    if (!wanted && !seeksOtherReading_) {
        return;
    }
    seeksOtherReading_ = true;
    context_.jobs.run<Found>(
        this, QStringLiteral("otherReading"), QString(),
        [list = ScopeRecords::of(context_.document).list(), filter = model_->listing().query.filter, search = search_,
         zone = zone_, wanted](const core::RunContext& context) -> core::Result<Found> {
            return wanted ? core::readingWithMatch(filter, {.text = search, .zone = zone}, logsOf(*list, context), context)
                          : Found();
        },
        [this](const core::Result<Found>& found) {
            seeksOtherReading_ = false;
            const Found reading = found ? found.value() : Found();
            // A log that is followed can yet get the records that were asked for.
            if (reading && reading->isLikelier && !context_.following.isOn()) {
                replaceSearch({.fault = reading->advice, .meant = reading->search});
            } else {
                otherReading_ = reading;
                showState();
            }
        });
}

void LogView::useSearch(const QString& search)
{
    searchOfPage_ = search.toStdString();
    filter_->setText(search);
    filter_->setFocus(); // the button that offered it is about to vanish
    applyListing(false);
}

const core::TimeCondition* LogView::countedTime() const
{
    const bool listsAllMatches = model_->isMerged() || std::cmp_less(matches_.count().rows, RecordListModel::kMaxRows);
    const bool isWholeCount = matches_.state() == ShownMatches::State::Counted && !matches_.count().hasGaps &&
                              !model_->isStopped() && listsAllMatches;
    const bool listsAllRecords = model_->listing().query.rows == ListRows::Records && !latestButton_->isChecked();
    return isWholeCount && listsAllRecords ? model_->listing().query.filter.onlyTime() : nullptr;
}

QString LogView::byteSearchNote() const
{
    const auto isCompressed = [](const core::SegmentGlance& segment) {
        return segment.firstBatch && segment.firstBatch->codec() != core::CodecId::None;
    };
    return std::ranges::any_of(context_.document.glance().segments, isCompressed)
               ? tr("This log is compressed, and Bytes searches it as it is stored. To search inside the records, "
                    "choose Records.")
               : QString();
}

void LogView::showReading()
{
    setInk(readingLabel_, Tints::current().color(Tint::Text2));
    const core::MatchCount& count = matches_.count();
    const core::TimeCondition* const time = countedTime();
    const QString reading =
        time != nullptr ? whenWrittenText(*time, count.times, static_cast<int>(count.rows)) : localized(reading_);
    const QString unsearched =
        count.unsearched > 0 ? localized(core::unsearchedValuesNote(count.unsearched)) : QString();
    const QString unread = ScanWords::notSearched(context_.document);
    const LeftOutNotes& leftOut = leftOut_->notes();
    QStringList sentences = {unsearched, unread.isEmpty() ? reading : unread,
                             localized(model_->listing().query.hidesDeleted ? leftOut.deleted : core::Text()),
                             localized(leftOut.possiblyDeleted)};
    if (matches_.isFiltered() && matches_.state() == ShownMatches::State::Counted) {
        sentences.insert(1, localized(count.uncommitted.note()));
    }
    if (const auto latest = latest_->records()) {
        sentences << (search_.empty() ? QString() : localized(latest->summary())) << latest_->explanation();
    } else if (model_->isMerged() && !hidesRecords()) {
        sentences << tr("All partitions, merged by time. Click in the graph to go to a time, or drag to select one.");
    }
    readingLabel_->setText(matches_.soughtBytes() != nullptr ? byteSearchNote() : paragraphOf(sentences));
    timeLinks_->setSearch(search_, model_->listing().markedTime, model_->listing().query.filter, count.times);

    const QString offered = QString::fromStdString(offeredSearch());
    const QString advice = otherReading_ ? localized(otherReading_->advice) : QString();
    adviceLabel_->setText(advice.isEmpty() ? shownName(offered) : advice);
    offerButton(otherReadingButton_, offered.isEmpty() ? QString() : tr("Use that filter"));
    otherReadingButton_->setToolTip(literalToolTip(offered));
    advice_->setVisible(!adviceLabel_->text().isEmpty());
}

std::string LogView::offeredSearch() const
{
    return otherReading_ ? otherReading_->search : meant_;
}

QString LogView::countSentence() const
{
    using State = ShownMatches::State;
    const RecordListModel::Listing& listing = model_->listing();
    const core::MatchCount& count = matches_.count();
    const int number = pluralCount(static_cast<std::uint64_t>(count.rows));
    if (!fault_.empty()) {
        return localized(fault_);
    }
    if (!latest_->obstacle().isEmpty() || matches_.soughtBytes() != nullptr) {
        return {};
    }
    if (matches_.state() == State::Stopped && number > 0 && matches_.isFiltered()) {
        return tr("%1 found, then stopped").arg(formatCount(count.rows));
    }
    if (model_->isStopped() || matches_.state() == State::Stopped) {
        return tr("Stopped before all records were read");
    }
    if (listing.sortColumn >= 0 && std::cmp_equal(model_->rowCount(), RecordListModel::kMaxRows)) {
        return tr("First %1 in this sort order").arg(formatCount(model_->rowCount()));
    }
    if (listing.query.latest != nullptr && !matches_.isFiltered()) {
        return localized(listing.query.latest->summary());
    }

    // While following, the last count stands until the next, or the line would flicker with each new batch.
    const bool isCounting = matches_.state() == State::Counting && (number == 0 || !context_.following.isOn());
    if (isCounting && matches_.isFiltered()) {
        return number == 0 ? tr("Filtering…") : tr("%Ln match(es) so far…", nullptr, number);
    }
    if (isCounting || matches_.state() == State::NotCounted || !std::in_range<int>(count.rows)) {
        return {};
    }

    if (matches_.countsBatches()) {
        return tr("%Ln batch(es)", nullptr, number);
    }
    if (!matches_.isFiltered() || countedTime() != nullptr) {
        return tr("%Ln record(s)", nullptr, number);
    }
    const bool canSearchBytes = !context_.document.isLogDir(); // Bytes shows one partition
    if (count.hasGaps && number == 0 && canSearchBytes) {
        return tr("No match in the readable records. Choose Bytes to search corrupt data too.");
    }
    return count.hasGaps ? tr("%Ln match(es); some data could not be read", nullptr, number)
                         : tr("%Ln match(es)", nullptr, number);
}

QString LogView::placeholderText() const
{
    if (listsNothing()) {
        return fault_.empty() ? latest_->obstacle() : tr("Correct or clear the filter to see records.");
    }
    if (model_->isStopped()) {
        return tr("Stopped before all records were read. Press Enter in the filter to start again.");
    }
    if (model_->isReading()) {
        return tr("Reading the records…");
    }
    if (!model_->hasStart() || !model_->hasEnd()) {
        return {};
    }
    if (model_->listing().query.filter.empty()) {
        return latestButton_->isChecked() ? tr("No key has a committed record.") : tr("There are no records.");
    }
    return followsTopic_ ? tr("None of the newest records matches the filter.") : tr("No record matches the filter.");
}

void LogView::showPosition()
{
    std::optional<std::int64_t> total;
    if (matches_.state() == ShownMatches::State::Counted && !matches_.count().hasGaps) {
        total = matches_.count().rows;
    } else if (const auto latest = latest_->records(); latest != nullptr && !matches_.isFiltered()) {
        total = latest->keys();
    }
    footer_->describe(*model_, table_->firstInView(), table_->rowsInView(), total);
}

void LogView::offerEarlierRecords()
{
    const std::shared_ptr<const core::LatestRecords> latest = latest_->records();
    const std::optional<core::ListPlace> place = latest != nullptr ? selectedPlace() : std::nullopt;
    const int earlier = place ? pluralCount(latest->earlierRecordsOf(*place).value_or(0)) : 0;
    emit earlierRecordsOffered(earlier > 0 ? tr("%Ln earlier record(s)", nullptr, earlier) : QString());
}

void LogView::showState()
{
    showReading();
    showPosition();
    offerEarlierRecords();
    setInk(count_, fault_.empty() ? Tints::current().color(Tint::Text) : Tints::current().foreground(Look::Loss));
    count_->setText(countSentence());
    const int room = bar_->width() - countRow_->contentsMargins().left() - countRow_->contentsMargins().right();
    const bool isLong = count_->fontMetrics().horizontalAdvance(count_->text()) > room; // as a fault can be
    count_->setWrapping(isLong ? kMostReadingLines : 1);
    // Bytes needs the line only for a filter, or for a note on its search.
    const bool hasLine =
        !showsBytes_ || (matches_.soughtBytes() != nullptr ? !readingLabel_->text().isEmpty() : !search_.empty());
    for (QWidget* const label : {count_, readingLabel_}) {
        label->setVisible(hasLine);
    }
    count_->setMinimumWidth(readingLabel_->text().isEmpty() ? 0 : std::min(count_->sizeHint().width(), width() / 3));
    if (count_->text().isEmpty()) { // it then only gives the line its height
        count_->setFixedWidth(0);
    } else {
        count_->setMaximumWidth(QWIDGETSIZE_MAX);
    }
    bar_->setVisible(hasLine || bar_->isAncestorOf(rows_));
    consumerWarning_->setApplies(chosenRows() == ListRows::ReadCommitted && !latestButton_->isChecked());
    table_->setPlaceholder(placeholderText());
    context_.actions.refresh();
    emit loadedChanged();
}

std::optional<core::Offset> LogView::selectedAbsent() const
{
    const Selection& at = context_.selection.current();
    const bool absent = at.offset && (at.file.isEmpty() || !at.finding.isEmpty()) &&
                        absentAt(ShownAccount::of(context_.document).absent(), at.offset->value) != nullptr;
    return absent ? at.offset : std::nullopt;
}

int LogView::selectedRow()
{
    if (const std::optional<core::Offset> absent = selectedAbsent()) {
        return model_->askAbout(*absent);
    }
    const std::optional<core::ListPlace> place = selectedPlace();
    return place ? model_->rowOf(*place) : -1;
}

/// For an absent offset, that of the next record, or else the end of the list.
std::optional<core::ListPlace> LogView::selectedPlace() const
{
    const Unit& unit = unit_.unit();
    if (const auto absent = selectedAbsent(); absent && context_.selection.current().file.isEmpty() && !unit.damage &&
                                              (!unit.batch || unit.batch->lastOffset < *absent)) {
        return ScopeRecords::of(context_.document).list()->end();
    }
    const bool inLog = unit.file != nullptr && unit.file->name.kind == core::FileKind::Log && unit.file->name.base;
    const auto partition = inLog ? ScopeRecords::of(context_.document).partitionOf(unit.place.dir) : std::nullopt;
    if (!partition) {
        return std::nullopt;
    }
    const core::FilePos start = unit.damage ? unit.damage->from : unit.batch.value_or(core::BatchHeader()).pos;
    const auto pos = static_cast<std::uint64_t>(start.value);
    const bool ofRecord = unit.place.record && model_->listing().query.rows != ListRows::Batches;
    return core::ListPlace{*partition, *unit.file->name.base, pos,
                           ofRecord ? *unit.place.record : core::ListPlace::kWholeBatch, pos};
}

void LogView::followSelection()
{
    if (unit_.isLoading() || !context_.document.hasGlance()) {
        return;
    }
    if (!fault_.empty() && mustShow_) { // the user has gone to a record
        filter_->clear();
        applyListing(true);
        return;
    }
    if (listsNothing()) {
        selectionMoved_ = false;
        showState();
        return;
    }
    if (const std::optional<std::int64_t> time = std::exchange(wantedTime_, std::nullopt)) {
        selectionMoved_ = choosesMatch_ = false;
        arrival_ = Arrival::ChooseAtTime;
        model_->seekTime(*time);
    }
    if (keepsNewestInView()) {
        selectionMoved_ = false;
        if ((matches_.isFiltered() || followsTopic_) && model_->hasEnd() && model_->rowCount() > 0) {
            table_->markRow(model_->rowCount() - 1);
            context_.selection.replace(model_->at(model_->rowCount() - 1).selection, this);
        } else {
            table_->markRow(selectedRow());
        }
        showNewest();
        showState();
        return;
    }
    const std::optional<core::ListPlace> place = selectedPlace();
    if (std::exchange(selectionMoved_, false)) {
        if (place && (!model_->covers(*place) || model_->isSeeking())) {
            arrival_ = model_->isPositioned() ? Arrival::ShowSelection : Arrival::ShowSelectionOrStart;
            model_->seek([at = *place, corrupt = unit_.unit().damage.has_value()](const core::RecordList& list,
                                                                                  const core::RunContext& context) {
                return corrupt ? list.aligned(at, context) : at;
            });
        } else {
            showSelection();
        }
        leaveOtherFile();
    } else if (place && !table_->currentIndex().isValid()) {
        table_->markRow(selectedRow());
    }
    if (!model_->isPositioned()) {
        arrival_ = Arrival::Scroll;
        model_->seek(core::ListPlace());
    } else if (model_->rowCount() > 0 && std::exchange(choosesFirst_, false)) {
        goToEnd(-1);
    } else if (model_->rowCount() > 0 && !model_->isSeeking() && !keeping_ && std::exchange(choosesMatch_, false)) {
        chooseMatch();
    } else if (isVisible() && !keeping_ && context_.document.isLogDir() &&
               context_.selection.current() == Selection{} &&
               model_->rowCount() > 0) { // in a replica, the workspace chooses
        context_.selection.replace(model_->at(0).selection, this);
    }
    showState();
}

/// Otherwise the fields beside the list would be those of a record that the filter hides.
void LogView::chooseMatch()
{
    const int row = std::min(table_->firstInView(), model_->rowCount() - 1);
    if (isVisible() && !table_->currentIndex().isValid() && !context_.following.isOn()) {
        table_->markRow(row);
        choose(table_->currentIndex());
    }
}

bool LogView::keepsNewestInView() const
{
    return followBar_->keepsNewestInView() && model_->listing().sortColumn < 0;
}

/// The newest record may not match the filter, so the list goes to its own end instead of to the selection.
void LogView::showNewest()
{
    if (!keepsNewestInView() || model_->isReading() || model_->isStopped()) {
        return;
    }
    if (model_->hasEnd()) {
        table_->scrollToRow(model_->rowCount());
    } else {
        arrival_ = Arrival::Scroll;
        model_->seekEnd();
    }
}

void LogView::showSelection()
{
    const std::optional<core::ListPlace> place = selectedPlace();
    const int row = selectedRow();
    if (mustShow_ && place && row < 0 && isDeletedSelected() && !deletedButton_->isChecked()) {
        showAllRecords();
        deletedButton_->setChecked(true);
        applyListing(true);
        mustShow_ = true; // a filter may still hide it
        return;
    }
    if (std::exchange(mustShow_, false) && place && row < 0 && (hidesRecords() || model_->listing().sortColumn >= 0)) {
        if (followsTopic_) {
            followBar_->setFollowing(false);
        }
        filter_->clear();
        showAllRecords();
        table_->horizontalHeader()->setSortIndicator(-1, Qt::AscendingOrder);
        applyListing(true);
        return;
    }
    // A field of the batch header belongs to each of its rows.
    const int current = table_->currentIndex().row();
    if (current < 0 || row < 0 || !place || selectedAbsent() || model_->at(current).absent || place->index >= 0 ||
        !model_->at(current).place.isInBatchOf(*place) ||
        unit_.unit().place.length == unit_.unit().batch.value_or(core::BatchHeader()).size) {
        table_->showRow(row);
    }
}

/// A finding about an index, or a click on Indexes, selects an entry. On this page, the list, the bytes and the fields
/// belong to the record that the entry is about.
void LogView::leaveOtherFile()
{
    const Unit& unit = unit_.unit();
    const core::PartitionDir* const partition = context_.document.partition();
    const bool isAboutRecord =
        !unit.place.finding.isEmpty() || (selectedElsewhere_ && context_.selection.current().offset);
    if (isVisible() && partition != nullptr && !unit_.isLoading() && unit.file != nullptr && !unit.file->isLog() &&
        isAboutRecord && unit.place.offset && partition->segmentOf(*unit.place.offset) != nullptr &&
        unit.place.offset < context_.document.glance().logEnd) {
        context_.selection.replace({.dir = unit.place.dir, .offset = unit.place.offset, .finding = unit.place.finding});
    }
}

void LogView::choose(const QModelIndex& index)
{
    const ListRow& row = model_->at(index.row());
    if (const Selection place = row.selection; !place.file.isEmpty() || row.absent) {
        const bool isNewest = model_->hasEnd() && index.row() == model_->rowCount() - 1;
        followBar_->setPaused(!isNewest);
        context_.selection.select(place, this);
    }
}

bool LogView::showIntactCopy(int row)
{
    const CaseReplica* const copy = model_->intactCopy(row);
    if (copy != nullptr) {
        context_.selection.visit(decodedName(copy->dir), {.offset = model_->at(row).selection.offset}, objectName());
    }
    return copy != nullptr;
}

void LogView::step(int direction, bool batches)
{
    // The next batch can be further away than the rows that are held.
    if (batches && !hidesRecords() && chosenRows() == ListRows::Records && model_->listing().sortColumn < 0 &&
        steps_->canStepBatch(direction)) {
        steps_->stepBatch(direction);
    } else {
        table_->step(direction, batches);
    }
}

void LogView::arrive(int row)
{
    const Arrival arrival = std::exchange(arrival_, Arrival::Scroll);
    const bool ofSelection = arrival == Arrival::ShowSelection || arrival == Arrival::ShowSelectionOrStart;
    table_->scrollToRow(ofSelection ? row - table_->rowsInView() / 3 : row);
    if (ofSelection) {
        showSelection();
        if (arrival == Arrival::ShowSelectionOrStart && model_->isPositioned() && !table_->currentIndex().isValid() &&
            !model_->listing().query.filter.empty()) {
            model_->hasStart() ? table_->scrollToRow(0) : model_->seek(core::ListPlace());
        }
    } else if (arrival == Arrival::ChooseAtTime) {
        chooseAtTime(row);
    } else if (arrival != Arrival::Scroll) {
        goToEnd(arrival == Arrival::ChooseFirst ? -1 : 1);
    }
}

/// The filter and the switches stay. Only a list of the whole topic in time order has a place for each time.
void LogView::goToTime(std::int64_t time, std::optional<std::size_t> partition)
{
    if (model_->listing().onlyNewest) {
        followBar_->setFollowing(false);
    }
    followBar_->setPaused(true);
    table_->horizontalHeader()->setSortIndicator(-1, Qt::AscendingOrder);

    wantedTime_ = time;
    wantedPartition_ = partition;
    followSelection();
}

/// `firstRow` is the first at or after the time. It stands in if the wanted partition has no row near it.
void LogView::chooseAtTime(int firstRow)
{
    const int rows = model_->rowCount();
    if (firstRow == rows && !wantedPartition_) {
        emit context_.pages.notified(tr("The list has no record at that time or later."));
    }

    int row = firstRow;
    while (row < rows && wantedPartition_ && model_->at(row).place.partition != *wantedPartition_) {
        ++row;
    }
    row = row < rows ? row : std::min(firstRow, rows - 1);
    if (row >= 0) {
        table_->scrollToRow(row - table_->rowsInView() / 3);
        table_->markRow(row);
        choose(table_->currentIndex());
    }
}

void LogView::goToEnd(int direction)
{
    if (listsNothing()) {
        return;
    }
    followBar_->setPaused(true); // choosing the last row resumes
    const bool there = direction < 0 ? model_->hasStart() : model_->hasEnd();
    if (!there) {
        arrival_ = direction < 0 ? Arrival::ChooseFirst : Arrival::ChooseLast;
        direction < 0 ? model_->seek(core::ListPlace()) : model_->seekEnd();
    } else if (model_->rowCount() > 0) {
        table_->showRow(direction < 0 ? 0 : model_->rowCount() - 1);
        table_->scrollTo(table_->currentIndex().siblingAtColumn(RecordListModel::LogOffset));
        choose(table_->currentIndex());
    }
}

void LogView::retranslate()
{
    filter_->setAccessibleName(tr("Filter records"));
    rows_->setTexts({tr("Records"), tr("Batches"), tr("Bytes")},
                    {tr("Everything in the log"), tr("One row for each batch"),
                     tr("The bytes of the log beside their decoded fields")});
    latest_->retranslate();
    showSelectedTime();
    showSwitches();
    for (QWidget* const button : {latestButton_, committedButton_, deletedButton_, followButton_, exportButton_, otherReadingButton_}) {
        button->setFixedHeight(scaled(24));
    }
    // As high as the header of Fields, which leaves room for a second line about the filter.
    count_->setMinimumHeight(
        std::max(scaled(SectionHeader::kHeight), kMostReadingLines * QFontMetrics(secondaryFont()).lineSpacing()));
    count_->setFont(bold(secondaryFont()));
    readingLabel_->setFont(secondaryFont());
    exportButton_->setText(tr("Export…"));
    table_->setAccessibleName(tr("Records"));
    table_->listScrollBar()->setAccessibleName(tr("Position in the list"));
    followBar_->retranslate();
    showState();
}

} // namespace ui
