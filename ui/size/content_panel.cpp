#include "ui/size/content_panel.h"

#include "core/remedy/size/size_filters.h"
#include "ui/size/size_lines_view.h"
#include "ui/size/size_parts_bar.h"
#include "ui/size/size_words.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/panel_header.h"
#include "ui/widgets/section_header.h"
#include "ui/widgets/state_page.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

enum SizeListButton { LargestKeysButton, LargestRecordsButton, RecordSizesButton, SizeListButtons };

} // namespace

ContentPanel::ContentPanel(QWidget* parent)
    : QWidget(parent)
    , header_(new SectionHeader(this))
    , state_(new StatePage(this))
    , parts_(new SizePartsBar(this))
    , lines_(new SizeLinesView("size.content", this))
    , lists_(new QWidget(this))
    , choice_(new ChoiceButtons(SizeListButtons, lists_))
    , table_(new SizeTable(lists_))
    , footnote_(plainLabel({}, lists_))
{
    choice_->setObjectName(QStringLiteral("size.lists"));
    layColumn(lists_, {{choice_, 0, Qt::AlignLeading}, {table_, 1}, footnote_});
    layColumn(this, {header_, {state_, 1}, parts_, lines_, {lists_, 1}, boxStretch(0)});
    setGround(lists_, Tint::Base, Qt::TopEdge);
    connect(table_, &SizeTable::filterChosen, this, &ContentPanel::filterChosen);
    connect(choice_, &ChoiceButtons::chose, this, &ContentPanel::showTable);
}

void ContentPanel::setContent(std::shared_ptr<const core::SizeAnswer> content)
{
    content_ = std::move(content);
    header_->setTexts(tr("What fills it"));
    state_->setVisible(content_ == nullptr);
    lines_->setVisible(content_ != nullptr);
    parts_->setVisible(content_ != nullptr && content_->profile.logBytes > 0);
    lists_->setVisible(content_ != nullptr && content_->profile.records.sum().records > 0);
    if (content_ != nullptr) {
        parts_->setProfile(content_->profile);
        lines_->setLines(core::contentLines(*content_));
        lists_->layout()->setContentsMargins(scaled(kSectionMargin), scaled(8), scaled(kSectionMargin), scaled(4));
        lists_->layout()->setSpacing(scaled(4));
        showTable();
    }
}

void ContentPanel::showTable()
{
    const QStringList titles = {tr("Largest keys"), tr("Largest records"), tr("Record sizes")};
    choice_->setTexts(titles);
    table_->setAccessibleName(titles[choice_->chosen()]);

    SizeTable::Content list = largestKeys();
    if (choice_->chosen() != LargestKeysButton) {
        list = choice_->chosen() == LargestRecordsButton ? largestRecords() : recordSizes();
    }
    table_->setContent(list);
    footnote_->setText(list.footnote);
    setQuiet(footnote_, secondaryFont());
}

SizeTable::Content ContentPanel::largestKeys()
{
    const core::SizeProfile& profile = content_->profile;
    const std::uint64_t allBytes = profile.records.sum().bytes;
    SizeTable::Content table{
        .columns = {{.title = tr("Key"), .stretches = true, .fixedFont = true},
                    {.title = tr("Records"), .alignment = Qt::AlignRight},
                    {.title = profile.areTopKeysExact ? tr("Size") : tr("At least"), .alignment = Qt::AlignRight},
                    {.title = tr("Share"), .alignment = Qt::AlignRight}}};
    for (const core::KeyBytes& key : profile.topKeys) {
        table.rows.push_back({.cells = {keyText(key.key), formatCount(key.records), formatBytes(key.bytes),
                                        percentText(shareOf(key.bytes, allBytes), 1)},
                              .filter = core::filterOfKey(key)});
    }
    if (profile.keyedRecords == 0) {
        table.footnote = tr("No record has a key.");
        return table;
    }

    constexpr double kTellingShare = 0.05;
    const bool hasLargeKey =
        !profile.topKeys.empty() && shareOf(profile.topKeys.front().bytes, allBytes) >= kTellingShare;
    const QString count = profile.isKeyCountExact ? tr("%Ln key(s) in all.", nullptr, pluralCount(profile.distinctKeys))
                                                  : tr("About %1 keys in all.").arg(formatCount(profile.distinctKeys));
    table.footnote = paragraphOf({count, hasLargeKey ? QString() : tr("No key explains the size.")});
    return table;
}

SizeTable::Content ContentPanel::largestRecords()
{
    const core::SizeProfile& profile = content_->profile;
    SizeTable::Content table{.columns = {{.title = tr("Offset"), .fixedFont = true},
                                         {.title = tr("Key"), .stretches = true, .fixedFont = true},
                                         {.title = tr("Size"), .alignment = Qt::AlignRight}}};

    // The largest records often differ by a few bytes only.
    constexpr std::uint64_t kExactBelow = 100'000;
    for (const core::SizedRecord& record : profile.largestRecords) {
        const QString bytes =
            record.bytes < kExactBelow ? tr("%1 B").arg(formatCount(record.bytes)) : formatBytes(record.bytes);
        table.rows.push_back({.cells = {formatOffset(record.offset.value), keyText(record.key), bytes},
                              .filter = core::filterOfOffsets(record.offset, record.offset)});
    }
    if (profile.largestBatchBytes > 0) {
        table.footnote = tr("The largest batch has %1, at offset %2.")
                             .arg(formatBytes(profile.largestBatchBytes), formatOffset(profile.largestBatch.value));
    }
    return table;
}

SizeTable::Content ContentPanel::recordSizes()
{
    const core::SizeProfile& profile = content_->profile;
    SizeTable::Content table{
        .columns = {{.title = tr("Size")},
                    {.title = tr("Records"), .alignment = Qt::AlignRight},
                    {.title = tr("Share of bytes"), .alignment = Qt::AlignRight, .stretches = true}},
        .footnote = tr("Key, value and headers, uncompressed.")};

    const std::uint64_t allBytes = profile.records.sum().bytes;
    for (const core::SizeRange& range : content_->sizeRanges) {
        SizeTable::Row row{.cells = {sizeRangeText(range), formatCount(range.tally.records)}};
        if (range.tally.records > 0) {
            const double share = shareOf(range.tally.bytes, allBytes);
            row.cells << percentText(share);
            row.filter = core::filterOfSizes(range);
            row.share = share;
            row.standsOut = profile.large && range.fromClass >= profile.large->fromClass;
        }
        table.rows.push_back(std::move(row));
    }
    return table;
}

} // namespace ui
