// The page fills in two steps. A first job makes the outlook from the listing and the indexes, and a second one reads
// the log and replaces it. A trial goes the same way: retention at once, and the cleaner's pass later if it differs.

#include "ui/size/size_view.h"

#include <QCoreApplication>
#include <QHideEvent>
#include <QMenu>
#include <QPainter>
#include <QScrollBar>

#include "core/remedy/size/size_filters.h"
#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/document/preferences.h"
#include "ui/pins/pinning.h"
#include "ui/size/content_panel.h"
#include "ui/size/segment_tables.h"
#include "ui/size/size_lines_view.h"
#include "ui/size/size_parts_bar.h"
#include "ui/size/trial_panel.h"
#include "ui/timeline/deletion_marks.h"
#include "ui/timeline/shrink_lanes.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/link_button.h"
#include "ui/widgets/section_header.h"
#include "ui/widgets/state_page.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kSizeProgressMs = 200;
constexpr int kLeastSizeColumn = 390;
constexpr int kHeightOfTwoPanels = 580; // with the headline

core::MomentWords momentsNear(core::TimestampMs now)
{
    return [now](core::TimestampMs time) {
        const QString day = dayNear(time, now);
        const bool isDate = day.front().isDigit(); // and not "today"
        const QString words = isDate ? QCoreApplication::translate("ui::SizeView", "on %1 at %2")
                                     : QCoreApplication::translate("ui::SizeView", "%1 at %2");
        return core::arg::words((minuteOf(time).isEmpty() ? day : words.arg(day, minuteOf(time))).toStdString());
    };
}

} // namespace

SizeView::SizeView(const ViewContext& context, QWidget* parent)
    : View(context, parent)
    , page_(new QWidget)
    , scroll_(newScrollArea(this, page_))
    , headline_(plainLabel({}, page_))
    , content_(new ContentPanel(page_))
    , shrinking_(new QWidget(page_))
    , shrinkHeader_(new SectionHeader(shrinking_))
    , policy_(new QLabel(shrinkHeader_))
    , retention_(new SizeLinesView("size.retention", shrinking_))
    , compaction_(new SizeLinesView("size.compaction", shrinking_))
    , tablesLink_(new LinkButton(shrinking_))
    , trial_(new TrialPanel(page_))
{
    setObjectName(QStringLiteral("size"));
    headline_->setObjectName(QStringLiteral("size.headline"));
    setFocusProxy(scroll_);
    scroll_->setFocusPolicy(Qt::ClickFocus);

    // The widths of the columns do not depend on their texts, which change while the page fills.
    outlookPanels_ = layRow(nullptr, {makeShrinkColumn(), {trial_, 1}}, {}, 1);
    columns_ = layRow(nullptr, {{content_, 50}, outlookPanels_}, {}, 1);
    onEvent(page_, {QEvent::Paint}, [this] { paintGround(); });
    for (QWidget* const column : std::array<QWidget*, 3>{content_, shrinking_, trial_}) {
        column->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    }
    layColumn(page_, {headline_, newRule(QFrame::HLine), {columns_, 1}});
    layColumn(this, {scroll_});

    onEvent(this, {QEvent::Resize}, [this] { arrange(); });
    connect(scroll_->verticalScrollBar(), &QScrollBar::rangeChanged, this, &SizeView::arrange, Qt::QueuedConnection);
    connect(scroll_->verticalScrollBar(), &QScrollBar::actionTriggered, this, [this] { scrollTarget_.clear(); });
    connect(tablesLink_, &LinkButton::toggled, this, &SizeView::showTables);
    connect(trial_, &TrialPanel::trialChanged, this, [this] {
        scrollTarget_.clear(); // or the field would be scrolled away
        runTrial();
    });
    connect(content_, &ContentPanel::filterChosen, this,
            [this](const std::string& filter) { context_.pages.filterLog(QString::fromStdString(filter)); });
    connect(&content_->state(), &StatePage::pressed, this, &SizeView::invalidate);
    connect(&progress_, &QTimer::timeout, this, &SizeView::showProgress);

    // After a move or reload, the old outlook may be about other files, so it goes at once. After a change of settings
    // it stays until the new one is there.
    connect(&context.document, &Document::glanceReady, this, [this] {
        outlook_.reset();
        trial_->endTrial();
        ShrinkFeed::of(context_.document).setMarks(std::nullopt);
        invalidate();
    });
    connect(&context.document, &Document::settingsReady, this, &SizeView::invalidate);
    connect(&context.preferences, &Preferences::changed, this, &SizeView::refresh); // the time zone
    afterRestyle(this, [this] { refresh(); });
}

QWidget* SizeView::makeShrinkColumn()
{
    policy_->setTextFormat(Qt::PlainText);
    shrinkHeader_->addAtEnd(policy_);
    tablesLink_->setObjectName(QStringLiteral("size.tables"));
    tablesLink_->setCheckable(true);
    QLayout* const linkRow = layRow(nullptr, {tablesLink_, boxStretch()}, {scaled(kSectionMargin) - 3, 4, 0, 4});
    layColumn(shrinking_, {shrinkHeader_, retention_, newRule(QFrame::HLine), compaction_, linkRow, boxStretch()});
    return shrinking_;
}

/// The panels leave a pixel between them, in whichever way they are arranged.
void SizeView::paintGround()
{
    const Tints tints = Tints::current();
    QPainter painter(page_);
    painter.fillRect(page_->rect(), tints.color(Tint::Base));
    painter.fillRect(columns_->geometry(), tints.color(Tint::Line));
    for (const QWidget* const panel : std::array<QWidget*, 3>{content_, shrinking_, trial_}) {
        if (panel->isVisible()) {
            painter.fillRect(panel->geometry(), tints.color(Tint::Base));
        }
    }
}

bool SizeView::isLoaded() const
{
    const bool awaitsTables = tables_ != nullptr && tables_->isVisible() && !tables_->isLoaded();
    return !stale_ && !progress_.isActive() && !isTrying_ && !awaitsTables;
}

void SizeView::showFormerPage(bool shrinking)
{
    scrollTarget_ = shrinking ? shrinking_ : nullptr;
    arrange();
}

void SizeView::hideContent()
{
    content_->hide();
    arrange();
}

void SizeView::addRareActions(QMenu& more)
{
    more.addAction(tablesLink_->isChecked() ? tr("Hide the Table of Segments") : tr("Show the Table of Segments"),
                   tablesLink_, &LinkButton::toggle);
    more.addAction(tr("Try More Settings, or Another Date"), trial_, &TrialPanel::showAllSettings);
    const core::SizeAnswer* const content = outlook_ != nullptr ? outlook_->content.get() : nullptr;
    if (content == nullptr) {
        return;
    }

    for (const core::SizeMeasure& measure : content->measures) {
        if (const QString setting = QString::fromStdString(measure.setting); !setting.isEmpty()) {
            more.addAction(tr("Copy %1").arg(setting), this, [setting] { copyText(setting); });
        }
    }
    const core::SizeProfile& profile = content->profile;
    const auto addLink = [&](const QString& text, const std::string& filter) {
        more.addAction(text, this, [this, filter] { emit content_->filterChosen(filter); });
    };
    if (profile.large) {
        addLink(tr("Show the Large Records"), core::filterOfLargeRecords(*profile.large));
    }
    if (profile.largestBatchBytes > 0) {
        addLink(tr("Show the Largest Batch"), core::filterOfOffsets(profile.largestBatch, profile.largestBatchLast));
    }
    if (canPin(context_.document) && content_->parts()->isVisible()) {
        more.addAction(tr("Pin the Bytes by Part"), this,
                       [this] { pinChart(context_, content_->parts(), content_->parts()->accessibleName()); });
    }
}

void SizeView::showEvent(QShowEvent*)
{
    load();
    refresh();
}

void SizeView::hideEvent(QHideEvent* event)
{
    if (!event->spontaneous()) { // a minimised window is still on this page
        scrollTarget_.clear();
        trial_->endTrial();
        ShrinkFeed::of(context_.document).setMarks(std::nullopt);
    }
}

void SizeView::arrange()
{
    const bool isStacked = width() < scaled(kLeastSizeColumn) * (content_->isHidden() ? 2 : 3);
    columns_->setDirection(isStacked ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);

    // The two short panels share a column where that is high enough, since each alone would leave its own half empty.
    const bool sharesColumn = isStacked || (!content_->isHidden() && height() >= scaled(kHeightOfTwoPanels));
    outlookPanels_->setDirection(sharesColumn ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    outlookPanels_->setStretchFactor(shrinking_, sharesColumn ? 0 : 1);
    columns_->setStretchFactor(outlookPanels_, sharesColumn ? 50 : 87);

    if (tables_ != nullptr) { // the link that closes them stays in sight above
        tables_->setFixedHeight(std::max(height() - scaled(34), scaled(340)));
    }

    const bool isInSightAnyway = scrollTarget_ == shrinking_ && !isStacked;
    if (isInSightAnyway) {
        scroll_->verticalScrollBar()->setValue(0);
        scrollTarget_.clear();
    } else if (scrollTarget_ != nullptr) {
        scroll_->verticalScrollBar()->setValue(scrollTarget_->y());
    }
}

void SizeView::showTables(bool shows)
{
    if (tables_ == nullptr) {
        tables_ = new SegmentTables(context_, page_);
        page_->layout()->addWidget(newRule(QFrame::HLine));
        page_->layout()->addWidget(tables_);
        connect(tables_, &View::loadedChanged, this, &View::loadedChanged);
    }
    tables_->setVisible(shows);
    (shows ? static_cast<QWidget*>(tables_) : tablesLink_)->setFocus();
    scrollTarget_ = shows ? static_cast<QWidget*>(tables_) : shrinking_;
    refresh();
}

void SizeView::invalidate()
{
    stale_ = true;
    content_->state().setState({}, {});
    load();
    refresh();
    emit loadedChanged();
}

void SizeView::load()
{
    Document& document = context_.document;
    if (!stale_ || !isVisible() || document.partition() == nullptr || !document.hasSettings()) {
        return;
    }
    stale_ = false;
    progress_.start(kSizeProgressMs);

    // A read that is still running needs no care: run() stops the older job of the same name, and drops its result.
    const core::SizeQuery query{
        .sheet = {document.sharedPartition(), document.settings(), document.cluster(), document.now()},
        .glances = {document.sharedGlance(), &document.glance().segments},
        .logEnd = document.glance().logEnd};
    context_.jobs.run<core::SizeOutlook>(
        this, QStringLiteral("size"), QString(),
        [query](const core::RunContext& run) { return core::sizeOutlook(query, nullptr, nullptr, run); },
        std::bind_front(&SizeView::takeOutlook, this));
}

void SizeView::takeOutlook(const core::Result<core::SizeOutlook>& result)
{
    // If `stale_` is set again, the result is outdated, and a hidden page has not started a new read.
    const bool isCurrent = !stale_ && context_.document.stage() != Document::Stage::Opening;
    if (isCurrent && result && result.value().content == nullptr) {
        context_.jobs.run<core::SizeOutlook>(this, QStringLiteral("size"), tr("Measuring sizes"),
                                             std::bind_front(core::readSizeOutlook, result.value().query),
                                             std::bind_front(&SizeView::takeOutlook, this));
    } else {
        progress_.stop();
    }

    if (isCurrent && result) {
        outlook_ = std::make_shared<const core::SizeOutlook>(result.value());
        runTrial();
    } else if (isCurrent) {
        content_->state().setState(tr("The partition was not read completely."), tr("Try again"));
    }
    emit loadedChanged();
}

void SizeView::runTrial()
{
    isTrying_ = outlook_ != nullptr && !trial_->trial().empty();
    if (isTrying_) {
        context_.jobs.run<core::TrialOutcome>(
            this, QStringLiteral("trial"), QString(),
            [real = outlook_, trial = trial_->trial()](const core::RunContext& run) {
                return core::trySettings(*real, trial, run);
            },
            std::bind_front(&SizeView::takeOutcome, this));
    } else {
        context_.jobs.stop(this, QStringLiteral("trial"));
        outcome_.reset();
    }
    refresh();
    emit loadedChanged();
}

void SizeView::takeOutcome(const core::Result<core::TrialOutcome>& result)
{
    const bool isWanted = std::exchange(isTrying_, false);
    if (isWanted && result) {
        outcome_ = std::make_shared<const core::TrialOutcome>(result.value());
        isTrying_ = outcome_->awaitsPass();
        if (isTrying_) {
            context_.jobs.run<core::TrialOutcome>(this, QStringLiteral("trial"), tr("Trying the log cleaner"),
                                                  std::bind_front(core::tryCleanerPass, *outcome_),
                                                  std::bind_front(&SizeView::takeOutcome, this));
        }
        refresh();
    }
    emit loadedChanged();
}

void SizeView::showProgress()
{
    const Document& document = context_.document;
    const auto job = std::ranges::find(context_.jobs.titled(), tr("Measuring sizes"), &JobHandle::title);
    if (job == context_.jobs.titled().end() || document.partition() == nullptr) {
        return;
    }
    const std::uint64_t total = document.partition()->logBytes();
    const std::uint64_t done = total * static_cast<std::uint64_t>((*job)->perMille()) / 1000;
    content_->state().setState(tr("Reading the partition: %1 of %2").arg(formatBytes(done), formatBytes(total)), {});
}

void SizeView::refresh()
{
    if (!isVisible()) {
        return;
    }
    headline_->setFont(sized(headlineFont(), 18));
    headline_->setContentsMargins(scaled(kSectionMargin), scaled(9), scaled(kSectionMargin), scaled(9));
    scroll_->setAccessibleName(tr("Size"));
    shrinkHeader_->setTexts(tr("When it shrinks"));
    setQuiet(policy_, secondaryFont());
    tablesLink_->setText(tablesLink_->isChecked() ? tr("Hide the table of segments")
                                                  : tr("Show the table of segments"));
    content_->setContent(outlook_ != nullptr ? outlook_->content : nullptr);

    ShrinkMarks marks;
    if (outlook_ != nullptr) {
        const core::MomentWords moment = momentsNear(outlook_->retention.now);
        const auto policy = std::ranges::find(outlook_->settings, "cleanup.policy", &core::TopicSetting::name);
        headline_->setText(localized(core::sizeHeadline(*outlook_, moment)));
        policy_->setText(QStringLiteral("cleanup.policy = ") + localized(core::settingValueText(*policy)));
        retention_->setLines(core::retentionLines(*outlook_, moment));
        compaction_->setLines(core::compactionLines(*outlook_));
        trial_->setContent(outlook_->settings, outlook_->retention.now,
                           outcome_ != nullptr ? core::trialLines(*outcome_, moment) : core::SizeLines());
        marks = {.retention = {outlook_, &outlook_->retention},
                 .compaction = core::compactionSpans(*outlook_),
                 .trial = outcome_ != nullptr ? core::trialSpans(*outcome_) : std::vector<core::SheetSpan>()};
    } else {
        headline_->clear();
        policy_->clear();
        retention_->setLines({});
        compaction_->setLines({});
        trial_->setContent({}, {}, {});
    }
    ShrinkFeed::of(context_.document).setMarks(std::move(marks));

    if (tables_ != nullptr && outcome_ != nullptr) {
        tables_->setOutlook({outcome_, &outcome_->tried}, true);
    } else if (tables_ != nullptr) {
        tables_->setOutlook(outlook_, false);
    }
    arrange();
}

} // namespace ui
