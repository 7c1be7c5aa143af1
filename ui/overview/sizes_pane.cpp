// The pane has no selection of its own: a click on a tile changes the current row of the TopicList, and refresh() takes
// the texts from that row. core::summaryOf() words the headline and the reasons.
//
// A PartitionTotal sums up the replicas of one partition. Its `largest` is the largest of them, whose `place` is its
// directory. The model lists the names of the topics before it hasSizes().

#include "ui/overview/sizes_pane.h"

#include <cmath>

#include "core/diagnosis/inventory/inventory_text.h"
#include "ui/document/start_words.h"
#include "ui/overview/treemap.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/link_button.h"
#include "ui/widgets/section_header.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kLeastTreemapHeight = 160;
/// The reasons have at least this much room, so that the treemap keeps its height from one topic to the next.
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
    , header_(new SectionHeader(this))
    , size_(new LinkButton(header_))
    , treemap_(new Treemap(list.model(), this))
    , headline_(plainLabel({}, this))
    , reasons_(plainLabel({}, this))
{
    setObjectName(QStringLiteral("overview.card"));
    size_->setObjectName(QStringLiteral("overview.size"));
    header_->addAtEnd(size_);
    reasons_->setAlignment(Qt::AlignTop | Qt::AlignLeft);
    const int margin = scaled(kSectionMargin);
    layColumn(this, {header_,
                     {treemap_, 1},
                     layColumn(nullptr, {headline_, reasons_}, {margin, scaled(10), margin, 0}, scaled(5))});

    connect(&list.tree(), &TopicTree::currentRowChanged, this, &SizesPane::refresh);
    connect(treemap_, &Treemap::clicked, this, &SizesPane::chooseTile);
    connect(treemap_, &Treemap::entered, this, &SizesPane::recordsRequested);
    connect(size_, &LinkButton::clicked, this, [this] {
        if (const core::PartitionTotal* const partition = partitionForSize()) {
            emit sizeRequested(std::string(partition->largest->place));
        }
    });
    afterRestyle(this, [this] { refresh(); });
    refresh();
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

QString SizesPane::sizeLinkText(const ListedTopic& topic) const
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

void SizesPane::refresh()
{
    const TopicModel& model = list_.model();
    const ListedTopic* const topic = list_.currentTopic();
    treemap_->setAccessibleName(tr("All topics by size"));
    treemap_->setMinimumHeight(scaled(kLeastTreemapHeight));
    treemap_->setSelected(topic);
    headline_->setFont(bold(bodyFont()));
    reasons_->setMinimumHeight(kReasonLines * reasons_->fontMetrics().lineSpacing());

    const bool isMeasured = topic != nullptr && model.hasSizes();
    header_->setTexts(topic != nullptr ? topic->name : tr("All topics by size"),
                      isMeasured ? shareText(*topic, model) : QString());
    offerButton(size_, isMeasured && topic->total.figures.bytes > 0 ? sizeLinkText(*topic) : QString());
    if (!isMeasured || topic->total.partitions.empty()) {
        headline_->setText(isMeasured ? tr("No segment of this topic is in these files.") : QString());
        reasons_->clear();
        return;
    }

    const core::TopicSummary summary = core::summaryOf(topic->total);
    headline_->setText(localized(summary.headline));
    reasons_->setText(paragraphOf(localizedAll(summary.sentences)));
}

} // namespace ui
