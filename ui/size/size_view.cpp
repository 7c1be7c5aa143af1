// load() has the core read the partition, and refresh() shows its core::SizeAnswer: the write rate on top, the causes
// on the left (a headline, the bytes by part, three tables) and a card for each measure on the right. Until there is an
// answer, `state_` takes their place with the progress or the failure.
// The answer's `profile` divides the bytes by part, record size, key and time. A measure is a change that would save
// space. `profile.large` is set if a few records are much larger than the rest and hold a good part of the bytes; they
// are those from the size class `fromClass` on. glanceReady() means that the document has moved or reloaded.

#include "ui/size/size_view.h"

#include <QBoxLayout>
#include <QFrame>
#include <QHideEvent>
#include <QToolButton>

#include <algorithm>
#include <array>
#include <utility>

#include "core/size/size_filters.h"
#include "ui/document/document.h"
#include "ui/document/preferences.h"
#include "ui/document/start_words.h"
#include "ui/look/fonts.h"
#include "ui/look/icons.h"
#include "ui/look/link_button.h"
#include "ui/look/panel_header.h"
#include "ui/look/state_page.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"
#include "ui/pins/pinning.h"
#include "ui/size/size_parts_bar.h"
#include "ui/size/size_table.h"
#include "ui/size/size_words.h"
#include "ui/size/write_rate_chart.h"

namespace ui {

namespace {

constexpr int kSizeMargin = 20;
constexpr int kSizeProgressMs = 200;

/// The timeline takes the end of its time axis from the last time index. If that is absent or empty, its segment has no
/// width there, which matters unless it is a small part of the log.
bool timeAxisCoversLog(const Document& document)
{
    const core::PartitionDir* const partition = document.partition();
    if (partition == nullptr || partition->segments.empty() || document.glance().segments.empty()) {
        return false;
    }
    return document.glance().segments.back().lastTimestamp ||
           partition->segments.back().log.size <= partition->logBytes() / 10;
}

/// A log that was written in a few bursts, years apart, has no rate worth drawing.
bool hasWriteRate(const core::SizeAnswer* answer)
{
    constexpr std::size_t kLeastBars = 4;
    return answer != nullptr && answer->profile.writeRate.intervals().size() >= kLeastBars;
}

QScrollArea* scrolledBody(QWidget* content, QWidget* parent)
{
    setGround(content, Tint::Base);
    QScrollArea* const area = newScrollArea(parent, content);
    area->setFocusPolicy(Qt::NoFocus);
    return area;
}

} // namespace

SizeView::SizeView(const ViewContext& context, QWidget* parent)
    : View(context, parent)
    , state_(new StatePage(this))
    , body_(new QWidget(this))
    , chart_(new WriteRateChart(context, body_))
    , causesHeader_(new PanelHeader(body_))
    , headline_(plainLabel({}, body_))
    , details_(plainLabel({}, body_))
    , parts_(new SizePartsBar(body_))
    , sizes_(new SizeTable("size.sizes", body_))
    , largest_(new SizeTable("size.largest", body_))
    , keys_(new SizeTable("size.keys", body_))
    , measuresHeader_(new PanelHeader(body_))
    , copyPicture_(newButton(measuresHeader_, "size.copyPicture",
                             [this] { context_.actions.action(QStringLiteral("edit.copyPicture"))->trigger(); }))
    , cards_(new QWidget(body_))
    , caveat_(plainLabel({}, body_))
    , retention_(new LinkButton(body_))
{
    setObjectName(QStringLiteral("size"));
    headline_->setObjectName(QStringLiteral("size.headline"));
    retention_->setObjectName(QStringLiteral("size.retention"));
    layColumn(body_, {chart_, {layRow(nullptr, {{makeCauses(), 2}, newRule(QFrame::VLine), {makeMeasures(), 1}}), 1}});
    layColumn(this, {{body_, 1}, {state_, 1}});
    setFocusProxy(sizes_);
    causesHeader_->addStretch();
    causesHeader_->add(
        newPinButton(context, causesHeader_, "parts.pin", [this] { pinShares(context_, this, parts_->shares()); }));
    for (PanelHeader* const header : {causesHeader_, measuresHeader_}) {
        QMargins margins = header->layout()->contentsMargins();
        margins.setLeft(scaled(kSizeMargin));
        header->layout()->setContentsMargins(margins);
    }

    // After a move or reload, the old answer may be about other files, so it goes at once. After a change of settings
    // it is still about these files, and stays on the page until the new one is there.
    connect(&context.document, &Document::glanceReady, this, [this] {
        answer_.reset();
        invalidate();
    });
    connect(&context.document, &Document::settingsReady, this, &SizeView::invalidate);
    connect(&context.preferences, &Preferences::changed, this, &SizeView::refresh); // the time zone
    connect(state_, &StatePage::pressed, this, &SizeView::invalidate);
    connect(&progress_, &QTimer::timeout, this, &SizeView::showProgress);
    connect(retention_, &LinkButton::clicked, this, [this] { context_.pages.show(QStringLiteral("retention")); });
    afterRestyle(this, [this] { refresh(); });
    refresh();
}

QWidget* SizeView::makeCauses()
{
    auto* const content = new QWidget;
    const int margin = scaled(kSizeMargin);
    QLayout* const summary = layColumn(nullptr, {headline_, details_, boxGap(scaled(6)), parts_},
                                       {margin, scaled(14), margin, scaled(12)}, scaled(5));
    const std::array<QFrame*, 2> rules = {newRule(QFrame::VLine), newRule(QFrame::VLine)};
    QBoxLayout* const tables = layRow(nullptr, {{sizes_, 6}, rules[0], {largest_, 5}, rules[1], {keys_, 5}});
    layColumn(content, {summary, newRule(QFrame::HLine), {tables, 1}});

    auto* const column = new QWidget(body_);
    layColumn(column, {causesHeader_, {scrolledBody(content, column), 1}});

    // In a narrow window, tables side by side would have no room for their keys and bars.
    onEvent(column, {QEvent::Resize}, [column, tables, rules] {
        constexpr int kWidthForThreeTables = 840;
        const bool isNarrow = column->width() < scaled(kWidthForThreeTables);
        tables->setDirection(isNarrow ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
        for (QFrame* const rule : rules) {
            rule->setVisible(!isNarrow);
        }
    });
    return column;
}

QWidget* SizeView::makeMeasures()
{
    measuresHeader_->addStretch();
    measuresHeader_->add(copyPicture_);
    layColumn(cards_, {});

    auto* const content = new QWidget;
    const int margin = scaled(kSizeMargin);
    QLayout* const footer =
        layColumn(nullptr, {caveat_, {retention_, 0, Qt::AlignLeading}}, {margin, scaled(6), margin, 0});
    layColumn(content, {{cards_, 1}, newRule(QFrame::HLine), footer});

    auto* const column = new QWidget(body_);
    layColumn(column, {measuresHeader_, {scrolledBody(content, column), 1}});
    return column;
}

/// A rate is best read over time, so the timeline shows times while this page is in front.
void SizeView::chooseTimeAxis()
{
    // The axis is switched once per visit, so that a user who goes back to offsets is not overruled.
    if (hasWriteRate(answer()) && timeAxisCoversLog(context_.document) && isVisible() &&
        !std::exchange(hasSeenAxis_, true) && context_.actions.action(QStringLiteral("view.axisOffset"))->isChecked()) {
        hasChosenTimeAxis_ = true;
        context_.actions.action(QStringLiteral("view.axisTime"))->trigger();
    }
}

void SizeView::showEvent(QShowEvent*)
{
    load();

    // The timeline handles the axis actions only while it is visible, and it may be shown just after this page.
    auto* const later = new QTimer(this);
    connect(later, &QTimer::timeout, this, [this, later] {
        later->stop();
        later->deleteLater();
        chooseTimeAxis();
    });
    later->start(0);
}

void SizeView::hideEvent(QHideEvent* event)
{
    // The axis goes back to offsets only when the user leaves the page, and not when the window is minimised or the
    // whole workspace is hidden.
    const bool isAnotherPageShown = !event->spontaneous() && parentWidget() != nullptr && parentWidget()->isVisible();
    if (!isAnotherPageShown) {
        return;
    }
    hasSeenAxis_ = false;
    if (std::exchange(hasChosenTimeAxis_, false) &&
        context_.actions.action(QStringLiteral("view.axisTime"))->isChecked()) {
        context_.actions.action(QStringLiteral("view.axisOffset"))->trigger();
    }
}

void SizeView::resizeEvent(QResizeEvent*)
{
    // The chart gets what the tables do not need.
    chart_->setFixedHeight(std::clamp((height() - scaled(400)) * 3 / 5, scaled(84), scaled(190)));
}

void SizeView::invalidate()
{
    stale_ = true;
    failure_.clear();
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

    // `stale_` means that a read is needed and has not begun. A read that is still running needs no care here:
    // document.run() stops the older job of the same name, and never delivers its result.
    stale_ = false;
    loading_ = true;
    progress_.start(kSizeProgressMs);

    const auto read = [partition = document.sharedPartition(), settings = document.settings(), now = document.now()](
                          const core::RunContext& run) { return core::answerSize(*partition, settings, now, run); };
    const auto show = [this](const core::Result<core::SizeAnswer>& result) {
        loading_ = false;
        progress_.stop();
        // If `stale_` is set again, the result is outdated and no new read could replace this one yet, for example
        // because the page is hidden.
        if (!stale_) {
            answer_ = result ? std::make_shared<const core::SizeAnswer>(result.value()) : nullptr;
            failure_ = result ? QString() : tr("The partition was not read completely.");
            refresh();
            chooseTimeAxis();
        }
        emit loadedChanged();
    };
    document.run<core::SizeAnswer>(this, QStringLiteral("size"), tr("Measuring sizes"), read, show);
}

void SizeView::showProgress()
{
    const Document& document = context_.document;
    const auto job = std::ranges::find(document.jobs(), tr("Measuring sizes"), &JobHandle::title);
    if (job == document.jobs().end() || document.partition() == nullptr) {
        return;
    }
    const std::uint64_t total = document.partition()->logBytes();
    const std::uint64_t done = total * static_cast<std::uint64_t>((*job)->perMille()) / 1000;
    state_->setState(tr("Reading the partition: %1 of %2").arg(formatBytes(done), formatBytes(total)), {});
}

void SizeView::refresh()
{
    body_->setVisible(answer_ != nullptr);
    state_->setVisible(answer_ == nullptr);
    chart_->setAnswer(answer_);
    if (answer_ == nullptr) {
        state_->setState(failure_, failure_.isEmpty() ? QString() : tr("Try again"));
        return;
    }
    chart_->setVisible(hasWriteRate(answer()));

    causesHeader_->setTitle(tr("Why is it this big?"));
    QFont large = headlineFont();
    large.setPixelSize(scaled(18));
    headline_->setFont(large);
    headline_->setText(localized(answer_->headline));
    details_->setText(paragraphOf(localizedAll(answer_->details)));
    parts_->setProfile(answer_->profile);

    showRecordSizes();
    showLargestRecords();
    showTopKeys();
    showMeasures();
}

std::function<void()> SizeView::linkToFilter(const std::string& filter)
{
    return [this, filter] { context_.pages.filterLog(QString::fromStdString(filter)); };
}

void SizeView::showRecordSizes()
{
    const core::SizeProfile& profile = answer_->profile;
    SizeTable::Content table{.title = tr("Record sizes"),
                             .columns = {{.title = tr("Size")},
                                         {.title = tr("Records"), .alignment = Qt::AlignRight},
                                         {.title = tr("Share of bytes"), .stretches = true}},
                             .footnote = tr("Key, value and headers, uncompressed.")};

    const std::uint64_t allBytes = profile.records.sum().bytes;
    for (const core::SizeRange& range : answer_->sizeRanges) {
        SizeTable::Row row{.cells = {sizeRangeText(range), formatCount(range.tally.records)}};
        if (range.tally.records > 0) {
            const double share = shareOf(range.tally.bytes, allBytes);
            row.cells << percentText(share);
            row.open = linkToFilter(core::filterOfSizes(range));
            row.share = share;
            row.standsOut = profile.large && range.fromClass >= profile.large->fromClass;
        }
        table.rows.push_back(std::move(row));
    }
    sizes_->setContent(std::move(table));
}

void SizeView::showLargestRecords()
{
    const core::SizeProfile& profile = answer_->profile;
    SizeTable::Content table{.title = tr("Largest records"),
                             .columns = {{.title = tr("Offset"), .fixedFont = true},
                                         {.title = tr("Key"), .stretches = true, .fixedFont = true},
                                         {.title = tr("Size"), .alignment = Qt::AlignRight}}};

    // The largest records often differ by a few bytes only.
    constexpr std::uint64_t kExactBelow = 100'000;
    for (const core::SizedRecord& record : profile.largestRecords) {
        const QString bytes =
            record.bytes < kExactBelow ? tr("%1 B").arg(formatCount(record.bytes)) : formatBytes(record.bytes);
        table.rows.push_back({.cells = {formatOffset(record.offset.value), keyText(record.key), bytes},
                              .open = linkToFilter(core::filterOfOffsets(record.offset, record.offset))});
    }
    if (profile.largestBatchBytes > 0) {
        //: an offset follows
        table.footnote = tr("Largest batch: %1 at").arg(formatBytes(profile.largestBatchBytes));
        table.footnoteLink = {.cells = {formatOffset(profile.largestBatch.value)},
                              .open =
                                  linkToFilter(core::filterOfOffsets(profile.largestBatch, profile.largestBatchLast))};
    }
    largest_->setContent(std::move(table));
}

void SizeView::showTopKeys()
{
    const core::SizeProfile& profile = answer_->profile;
    SizeTable::Content table{.title = profile.areTopKeysExact ? tr("Top keys") : tr("Top keys (estimated)"),
                             .columns = {{.title = tr("Key"), .stretches = true, .fixedFont = true},
                                         {.title = tr("Records"), .alignment = Qt::AlignRight},
                                         {.title = tr("Size"), .alignment = Qt::AlignRight}}};
    for (const core::KeyBytes& key : profile.topKeys) {
        table.rows.push_back({.cells = {keyText(key.key), formatCount(key.records), formatBytes(key.bytes)},
                              .open = linkToFilter(core::filterOfKey(key))});
    }

    if (profile.keyedRecords == 0) {
        table.footnote = tr("No record has a key.");
    } else if (profile.topKeys.empty()) {
        table.footnote = tr("About %1 keys; none stands out.").arg(formatCount(profile.distinctKeys));
    } else {
        const QString share = percentText(shareOf(profile.topKeys.front().bytes, profile.records.sum().bytes), 1);
        table.footnote =
            profile.isKeyCountExact
                ? tr("%Ln key(s); the largest holds %1.", nullptr, pluralCount(profile.distinctKeys)).arg(share)
                : tr("About %1 keys; the largest holds %2.").arg(formatCount(profile.distinctKeys), share);
    }
    keys_->setContent(std::move(table));
}

/// The button of a measure that has no setting to copy. A Field measure is about one field of the large records.
MeasureCard::Action SizeView::actionOf(const core::SizeMeasure& measure)
{
    const std::optional<core::LargeRecords>& large = answer_->profile.large;
    if (measure.kind == core::SizeMeasure::Kind::Field && large) {
        return {tr("Show the %Ln record(s)", nullptr, pluralCount(large->tally.records)),
                linkToFilter(core::filterOfLargeRecords(*large))};
    }
    if (measure.kind == core::SizeMeasure::Kind::Compaction) {
        return {tr("Open Compaction"), [this] { context_.pages.show(QStringLiteral("compaction")); }};
    }
    return {};
}

QStringList SizeView::caveatsOf(const std::vector<core::SizeMeasure>& measures)
{
    const auto compactions =
        std::ranges::count(measures, core::SizeMeasure::Kind::Compaction, &core::SizeMeasure::kind);
    if (compactions > 0) { // it also shrinks what is stored
        return measures.size() > 1 ? QStringList{tr("The savings overlap.")} : QStringList();
    }
    if (measures.size() > 1) {
        return {tr("The savings overlap, and apply only to new records.")};
    }
    return measures.empty() ? QStringList() : QStringList{tr("The saving applies only to new records.")};
}

void SizeView::showMeasures()
{
    measuresHeader_->setTitle(tr("What would make it smaller?"));
    copyPicture_->setText(tr("Copy picture"));
    copyPicture_->setIcon(icon(QStringLiteral("copy")));

    // The old cards are deleted later, because one of their labels may be showing its context menu.
    for (QWidget* const old : cards_->findChildren<QWidget*>(Qt::FindDirectChildrenOnly)) {
        old->hide();
        old->deleteLater();
    }
    const auto append = [this](QWidget* widget) {
        cards_->layout()->addWidget(widget);
        widget->show();
    };
    const std::vector<core::SizeMeasure>& measures = answer_->measures;
    for (const core::SizeMeasure& measure : measures) {
        if (&measure != &measures.front()) {
            append(newRule(QFrame::HLine));
        }
        append(new MeasureCard(measure, actionOf(measure), cards_));
    }
    const core::SizeProfile& profile = answer_->profile;
    // If no batch could be read, having no measure does not mean that there is nothing to save.
    const bool isNothingReadable = profile.dataBatches == 0 && profile.parts.unreadable > 0;
    if (measures.empty() && !isNothingReadable) {
        QLabel* const nothing = plainLabel(tr("Nothing worth changing."), cards_);
        nothing->setFont(headlineFont());
        nothing->setAlignment(Qt::AlignTop | Qt::AlignLeading);
        nothing->setContentsMargins(scaled(kSizeMargin), scaled(14), scaled(kSizeMargin), 0);
        append(nothing);
    }

    caveat_->setText((caveatsOf(measures) + localizedAll(answer_->retention)).join(u'\n'));
    setQuiet(caveat_, secondaryFont());
    retention_->setText(tr("Open Retention"));
    retention_->setFont(secondaryFont());
}

} // namespace ui
