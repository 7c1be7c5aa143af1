// Part of the Overview. The pane has no selection of its own: a click on a tile changes the current row of the
// TopicList, and refresh() fills the card from that row. core::summaryOf() words the headline and the reasons. The
// card's buttons ask for the Records page, or for the Size page of one replica.
//
// A PartitionTotal sums up the replicas of one partition. Its `largest` is the largest of them, whose `place` is its
// directory. The model lists the names of the topics before it hasSizes().

#include "ui/overview/sizes_pane.h"

#include <QPixmap>

#include <cmath>

#include "core/inventory/inventory_text.h"
#include "core/report/sheets/sheet.h"
#include "ui/look/elided_label.h"
#include "ui/look/fonts.h"
#include "ui/look/panel_header.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"
#include "ui/overview/disk_bars.h"
#include "ui/overview/treemap.h"

namespace ui {

namespace {

constexpr int kSizesMargin = 12;
constexpr int kLeastTreemapHeight = 110;
/// The card is at least as high as this, so that the treemap does not move from one topic to the next.
constexpr int kReasonLines = 3;

QString shareText(const ListedTopic& topic, const TopicModel& model)
{
    double all = 0;
    for (const ListedTopic& each : model.topics()) {
        all += static_cast<double>(each.total.figures.bytes);
    }
    if (model.topics().size() < 2 || topic.total.figures.bytes == 0) {
        return {};
    }
    const double percent = 100 * static_cast<double>(topic.total.figures.bytes) / all;
    return percent < 1 ? SizesPane::tr("under 1 % of all topics")
                       : SizesPane::tr("%1 % of all topics").arg(std::lround(percent));
}

} // namespace

SizesPane::SizesPane(TopicList& list, QWidget* parent)
    : QWidget(parent)
    , list_(list)
    , header_(new PanelHeader(this))
    , swatch_(new QLabel(header_))
    , legend_(new QLabel(header_))
    , disks_(new DiskBars(this))
    , treemap_(new Treemap(list.model(), this))
{
    header_->addSpace(scaled(6));
    header_->add(swatch_);
    header_->add(legend_);
    header_->addStretch();
    layColumn(this, {header_, disks_, {treemap_, 1}, card_ = makeCard()});

    connect(&list.tree(), &TopicTree::currentRowChanged, this, &SizesPane::refresh);
    connect(treemap_, &Treemap::clicked, this, &SizesPane::chooseTile);
    connect(treemap_, &Treemap::entered, this, &SizesPane::recordsRequested);
    onEvent(this, {QEvent::Resize}, [this] { refresh(); });
    afterRestyle(this, [this] { refresh(); });
    refresh();
}

void SizesPane::addControl(QWidget* control)
{
    header_->add(control);
}

core::PinnedShares SizesPane::shares() const
{
    core::PinnedShares all{.title = core::sentence(CORE_TEXT("core", "Topics by size"))};
    for (const ListedTopic& topic : list_.model().topics()) {
        if (topic.total.figures.bytes > 0) {
            all.parts.push_back(
                {core::cell::asText(core::arg::name(topic.name.toStdString())), topic.total.figures.bytes});
        }
    }
    return all;
}

QWidget* SizesPane::makeCard()
{
    auto* const card = new QWidget(this);
    card->setObjectName(QStringLiteral("overview.card"));
    setGround(card, Tint::Base);

    auto* const title = new QWidget(card);
    setGround(title, Tint::Window, Qt::TopEdge | Qt::BottomEdge);
    layRow(title, {{name_ = new ElidedLabel(title), 1}, share_ = new QLabel(title)},
           {scaled(kSizesMargin), scaled(7), scaled(kSizesMargin), scaled(7)}, scaled(8));
    name_->setWrapping();

    records_ = newButton(card, "overview.records", [this] { emit recordsRequested(); });
    size_ = newButton(card, "overview.size", [this] {
        if (const core::PartitionTotal* const partition = partitionForSize()) {
            emit sizeRequested(std::string(partition->largest->place));
        }
    });
    buttons_ = layRow(nullptr, {records_, size_, boxStretch()}, {}, scaled(6));
    reasons_ = plainLabel({}, card);
    reasons_->setAlignment(Qt::AlignTop | Qt::AlignLeft);
    QBoxLayout* const body = layColumn(nullptr, {headline_ = plainLabel({}, card), reasons_, buttons_},
                                       {scaled(kSizesMargin), scaled(10), scaled(kSizesMargin), scaled(12)}, scaled(7));
    layColumn(card, {title, body});
    return card;
}

void SizesPane::chooseTile(const std::string& topic)
{
    list_.showTopic(topic);
    list_.tree().setFocus(Qt::MouseFocusReason);
}

const core::PartitionTotal* SizesPane::partitionForSize() const
{
    const ListedTopic* const topic = list_.currentTopic();
    if (topic == nullptr || topic->total.partitions.empty()) {
        return nullptr;
    }
    const ListedPartition* const current = list_.model().partitionAt(list_.tree().currentIndex());
    return current != nullptr && current->total != nullptr ? current->total : &topic->total.largestPartition();
}

QString SizesPane::sizeButtonText(const ListedTopic& topic) const
{
    const std::int32_t number = partitionForSize()->largest->partition;
    // The name of the directory is not TOPIC-PARTITION, so it has no number.
    if (number < 0) {
        return tr("Size");
    }
    const bool isLargestOfSeveral =
        topic.total.partitions.size() > 1 && list_.model().partitionAt(list_.tree().currentIndex()) == nullptr;
    return (isLargestOfSeveral ? tr("Size of the largest partition (%1)") : tr("Size of partition %1")).arg(number);
}

void SizesPane::showLegend(bool shown)
{
    QPixmap colour(scaled(18), scaled(11));
    colour.fill(Tints::current().color(Tint::Segment));
    swatch_->setPixmap(colour);
    swatch_->setVisible(shown);
    legend_->setText(tr("matches the search"));
    setQuiet(legend_, secondaryFont());
    legend_->setVisible(shown);
}

void SizesPane::refresh()
{
    const TopicModel& model = list_.model();
    const ListedTopic* const topic = list_.currentTopic();
    header_->setTitle(tr("All topics by size"));
    treemap_->setAccessibleName(tr("All topics by size"));
    treemap_->setMinimumHeight(scaled(kLeastTreemapHeight));
    treemap_->setSelected(topic);
    showLegend(!model.search().text().isEmpty() && width() >= scaled(460));

    name_->setFont(bold(bodyFont()));
    setQuiet(share_, secondaryFont());
    headline_->setFont(headlineFont());
    reasons_->setMinimumHeight(kReasonLines * reasons_->fontMetrics().lineSpacing());
    records_->setText(tr("Show records"));
    records_->setEnabled(partitionForSize() != nullptr);
    size_->setVisible(topic != nullptr && topic->total.figures.bytes > 0);
    card_->setVisible(model.hasSizes() && !model.topics().empty());
    // No topic matches the search.
    if (topic == nullptr) {
        name_->setText(model.search().text());
        share_->clear();
        headline_->setText(tr("No topic matches this search."));
        reasons_->clear();
        return;
    }

    if (topic->total.partitions.empty()) {
        name_->setText(topic->name);
        share_->clear();
        headline_->setText(tr("No segment of this topic is in these files."));
        reasons_->clear();
        return;
    }

    const core::TopicSummary summary = core::summaryOf(topic->total);
    QStringList sentences;
    for (const core::Text& sentence : summary.sentences) {
        sentences << localized(sentence);
    }
    name_->setText(topic->name);
    share_->setText(shareText(*topic, model));
    const int titleWidth = name_->fontMetrics().horizontalAdvance(topic->name) + share_->sizeHint().width();
    share_->setVisible(titleWidth + scaled(2 * kSizesMargin + 12) <= width());
    headline_->setText(localized(summary.headline));
    reasons_->setText(paragraphOf(sentences));
    size_->setText(sizeButtonText(*topic));
    fitButtons();
}

void SizesPane::fitButtons()
{
    const int needed = records_->sizeHint().width() + size_->sizeHint().width() + scaled(2 * kSizesMargin + 6);
    buttons_->setDirection(needed <= width() ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
}

} // namespace ui
