#include "ui/startup/startup_view.h"

#include <QKeyEvent>
#include <QMenu>
#include <QPushButton>
#include <QScrollBar>
#include <QStackedWidget>

#include <algorithm>

#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/selection.h"
#include "ui/startup/startup_actions.h"
#include "ui/startup/startup_log.h"
#include "ui/startup/startup_side.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/help_topic.h"
#include "ui/widgets/row_table.h"
#include "ui/widgets/state_page.h"
#include "ui/widgets/widgets.h"

namespace ui {

namespace {

constexpr int kSideWidth = 425;
constexpr int kSideLargest = 42; // per cent of the page
constexpr int kLogHeight = 150;
constexpr int kWidthForStartupColumns = 1000;

} // namespace

StartupView::StartupView(const ViewContext& context, QWidget* parent)
    : View(context, parent)
    , side_(new StartupSide(this))
    , left_(newScrollArea(this, side_))
    , model_(new StartActionsModel(this))
    , table_(new RowTable(this))
    , stack_(new QStackedWidget(this))
    , state_(new StatePage(this))
    , log_(new StartupLog(this))
    , page_(newScrollArea(this, new QWidget))
{
    setObjectName(QStringLiteral("startup"));
    left_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    left_->setFocusPolicy(Qt::NoFocus);
    table_->setObjectName(QStringLiteral("startup.actions"));
    table_->setModel(model_);
    wrapRows(table_);
    stack_->addWidget(table_);
    stack_->addWidget(state_);
    auto* right = layColumn(nullptr, {{stack_, 1}, log_});
    columns_ = layRow(page_->widget(), {left_, {right, 1}});
    page_->widget()->setMinimumWidth(1);
    page_->setObjectName(QStringLiteral("startup.page"));
    page_->setFocusPolicy(Qt::NoFocus);
    layColumn(this, {page_});
    setFocusProxy(&side_->matrix());
    onKey(&side_->matrix(), std::bind_front(&StartupView::takeKey, this));
    onKey(table_, std::bind_front(&StartupView::takeKey, this));
    arrange();

    connect(&side_->matrix(), &StartMatrix::chose, this, &StartupView::choose);
    connect(side_, &StartupSide::allRequested, this, [this] {
        context_.document.starts().predictAll();
        refresh();
    });
    connect(side_, &StartupSide::afterRequested, this, &StartupView::showAfter);
    for (const std::string& line : core::releaseLines()) {
        context.actions.addTo(*side_->releaseButton()->menu(), {("analyse.release." + line).c_str()});
    }
    connect(table_, &RowTable::rowChosen, this, &StartupView::chooseAction);
    setHelpTopic(this, QStringLiteral("startup.md"));
    connect(table_, &RowTable::rowEntered, this, [this](const QModelIndex& index) {
        chooseAction(index);
        context_.pages.show(QStringLiteral("bytes"));
    });
    connect(state_, &StatePage::pressed, this, [this] { context_.document.starts().predictAgain(); });
    Document& document = context_.document;
    connect(&document, &Document::glanceReady, this, [this] {
        shown_.reset();
        if (isVisible()) {
            predictAll();
        }
        refresh();
    });
    connect(&context_.checks, &Checks::verdictChanged, this, &StartupView::refresh);
    connect(&document.starts(), &Starts::contextChanged, this, &StartupView::refresh);
    connect(&document.starts(), &Starts::otherPredicted, this, &StartupView::refresh);
    refresh();
    onRestyle(this, [this] {
        model_->retranslate();
        refresh();
    });
    onEvent(this, {QEvent::FontChange, QEvent::Resize}, [this] { arrange(); });
    onEvent(side_, {QEvent::LayoutRequest}, [this] { arrange(); });
    onEvent(this, {QEvent::Show}, [this] {
        predictAll();
        refresh();
    });
}

void StartupView::addRareActions(QMenu& more)
{
    more.addAction(tr("What If All Index Files Are Deleted?"), this,
                   [this] { side_->predictWithoutIndexes(context_.document); })
        ->setEnabled(shown_ != nullptr);
    more.addAction(tr("Copy the Expected Server Log"), log_, &StartupLog::copyAll)->setEnabled(shown_ != nullptr);
}

bool StartupView::isLoaded() const
{
    const Starts& starts = context_.document.starts();
    return !starts.isPredicting() && !starts.isPredictingAll();
}

void StartupView::refresh()
{
    const Starts& starts = context_.document.starts();
    side_->refresh(context_.document);
    table_->setAccessibleName(tr("What Kafka %1 does").arg(starts.releaseName()));
    const StartHandle start = starts.current();
    if (start != shown_ || shownLine_ != starts.line()) {
        shown_ = start;
        shownLine_ = starts.line();
        model_->setStart(start);
        table_->clearSpans(); // they outlast a reset of the model
        for (int row = 0; row < model_->rowCount(); ++row) {
            if (model_->isHeading(row)) {
                table_->setSpan(row, 0, 1, StartActionsModel::kColumns);
            }
        }
        log_->setStart(start, starts.release());
    }
    refreshState();
    emit loadedChanged();
}

void StartupView::refreshState()
{
    const Starts& starts = context_.document.starts();
    if (shown_ != nullptr && model_->rowCount() > 0) {
        stack_->setCurrentWidget(table_);
        return;
    }
    if (shown_ != nullptr) {
        state_->setState(tr("This startup changes no files."), {});
    } else if (!starts.failure().isEmpty()) {
        state_->setState(starts.failure(), tr("Try again"));
    } else {
        state_->setState(tr("Predicting what Kafka %1 does.").arg(starts.releaseName()), {});
    }
    stack_->setCurrentWidget(state_);
}

void StartupView::setClean(bool clean)
{
    Starts& starts = context_.document.starts();
    starts.setKind(clean == starts.foundClean() ? Starts::Kind::Auto
                   : clean                      ? Starts::Kind::Clean
                                                : Starts::Kind::Unclean);
}

void StartupView::choose(int row, bool clean)
{
    Starts& starts = context_.document.starts();
    const StartMatrixModel& matrix = side_->matrix().matrix();
    if (matrix.rowOfLine(starts.line()) != row) {
        starts.setLine(matrix.lineOfRow(row));
    }
    setClean(clean);
}

void StartupView::stepRelease(int step)
{
    Starts& starts = context_.document.starts();
    const auto line = static_cast<std::ptrdiff_t>(starts.line()) + step;
    if (line >= 0 && line < static_cast<std::ptrdiff_t>(core::releaseLines().size())) {
        starts.setLine(static_cast<std::size_t>(line));
    }
}

void StartupView::chooseAction(const QModelIndex& index)
{
    const core::StartAction* const action = model_->action(index.row());
    if (action == nullptr || !context_.document.hasGlance()) {
        return;
    }
    setHelpTopic(table_, QString::fromStdString("startup " + std::string(action->section)));
    const Selection place = selectionOf(*action, model_->isInPartition(index.row()), context_.document.glance());
    if (!place.file.isEmpty()) {
        context_.selection.select(place, this);
    }
}

void StartupView::showAfter()
{
    Document& document = context_.document;
    const Starts& starts = document.starts();
    const QString title =
        starts.isClean()
            //: title of a window: a partition, a release
            ? tr("%1 after startup of Kafka %2 (clean shutdown)").arg(document.title(), starts.releaseName())
            : tr("%1 after startup of Kafka %2 (unclean shutdown)").arg(document.title(), starts.releaseName());
    document.starts().makeAfter(this, [this, title](const core::Result<LogDirAfter>& after) {
        if (after) {
            context_.pages.showAfter(after.value(), title);
        }
    });
}

bool StartupView::takeKey(const QKeyEvent& event)
{
    const int key = event.modifiers() == Qt::NoModifier ? event.key() : 0;
    if (key == Qt::Key_Left || key == Qt::Key_Right) {
        stepRelease(key == Qt::Key_Left ? 1 : -1); // the newest comes first
    } else if (key == Qt::Key_C) {
        setClean(!context_.document.starts().isClean());
    } else {
        return false;
    }
    return true;
}

void StartupView::arrange()
{
    const bool isStacked = width() < scaled(kWidthForStartupColumns);
    columns_->setDirection(isStacked ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    page_->setVerticalScrollBarPolicy(isStacked ? Qt::ScrollBarAlwaysOn : Qt::ScrollBarAlwaysOff);
    if (isStacked) { // the actions get a whole screen
        const int room = std::max(1, width() - page_->verticalScrollBar()->sizeHint().width());
        left_->setFixedSize(room, std::max(side_->heightForWidth(room), side_->minimumSizeHint().height()));
        log_->setFixedHeight(std::min(scaled(kLogHeight), height()));
        page_->widget()->setFixedHeight(left_->height() + height() + log_->height());
    } else {
        left_->setFixedSize(std::min(scaled(kSideWidth), width() * kSideLargest / 100), height());
        log_->setFixedHeight(std::min(scaled(kLogHeight), height() * 2 / 5));
        page_->widget()->setFixedHeight(height());
    }

    const bool narrow = width() < scaled(isStacked ? 760 : 1150);
    const bool wide = width() >= scaled(1400);
    table_->setWidths(wide ? std::vector{4, 15, 27, 0, 17} : std::vector{3, 12, narrow ? 15 : 24, 0, 12});
    table_->setColumnHidden(StartActionsModel::kNumber, narrow);
}

void StartupView::predictAll()
{
    Starts& starts = context_.document.starts();
    if (!starts.isLarge()) {
        starts.predictAll();
    }
}

} // namespace ui
