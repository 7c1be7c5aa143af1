#include "ui/health/summary_sections.h"

#include <QCoreApplication>
#include <QDateTime>

#include "core/base/paragraph.h"
#include "core/diagnosis/follow_up/follow_up_words.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/io/path.h"
#include "ui/document/names.h"
#include "ui/document/shown_affected.h"
#include "ui/document/start_words.h"
#include "ui/health/place_picture.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/section_header.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kChangedEntryHeight = 70;
constexpr int kVerifiedRowHeight = 32;

class SummaryText {
    Q_DECLARE_TR_FUNCTIONS(ui::HealthSummary)
};

QString valueWithTimes(const core::FollowUpFact& fact)
{
    QString value = localized(fact.value);
    if (!fact.firstWritten) {
        return value;
    }
    const std::int64_t first = fact.firstWritten->value;
    if (!fact.lastWritten) {
        return SummaryText::tr("%1, written from %2 on").arg(value, formatTime(first));
    }

    const std::int64_t last = fact.lastWritten->value;
    if (formatTimeShort(first) != formatTimeShort(last)) {
        return SummaryText::tr("%1, written from %2 to %3").arg(value, formatTime(first), formatTime(last));
    }
    const auto timeOfDay = [](std::int64_t ms) { return shownDateTime(ms).toString(QStringLiteral("HH:mm:ss")); };
    return SummaryText::tr("%1, written on %2 from %3 to %4")
        .arg(value, formatTimeShort(first), timeOfDay(first), timeOfDay(last));
}

/// Empty for a single file that the title names.
QString changedFilesText(const LastRepair& repair, const QString& title)
{
    std::vector<core::Text> names;
    for (const std::string& file : repair.change.files) {
        names.push_back(core::sentence("%1", {core::arg::path(core::lastName(file))}));
    }
    const QString list = names.empty() ? QString() : localized(core::listPhrase(names));
    return title.contains(list) ? QString() : list;
}

QWidget* newVerifiedTable(const core::VerifiedList& list)
{
    auto* const table = new QWidget;
    QBoxLayout* const column = layColumn(table, {});
    int subjectWidth = 0;
    int countWidth = 0;
    for (const core::VerifiedItem& item : list.verified) {
        subjectWidth = std::max(subjectWidth, QFontMetrics(bodyFont()).horizontalAdvance(localized(item.subject)));
        countWidth = std::max(countWidth, QFontMetrics(bold(bodyFont())).horizontalAdvance(formatCount(item.count)));
    }

    for (const core::VerifiedItem& item : list.verified) {
        auto* const row = new QWidget(table);
        setGround(row, column->count() % 2 == 1 ? Tint::Alternate : Tint::Base);
        auto* const sign = new QLabel(row);
        sign->setPixmap(glyph(item.hasNote ? Look::Info : Look::Ok, scaled(16), table->devicePixelRatioF()));
        sign->setMinimumHeight(scaled(kVerifiedRowHeight));
        auto* const subject = new QLabel(localized(item.subject), row);
        subject->setFixedWidth(subjectWidth + scaled(8));
        auto* const count = new QLabel(formatCount(item.count), row);
        count->setFont(bold(bodyFont()));
        count->setAlignment(Qt::AlignTrailing | Qt::AlignVCenter);
        count->setFixedWidth(countWidth + scaled(8));
        QLabel* const result = plainLabel(localized(item.result), row);
        setQuiet(result, bodyFont());

        layRow(row, {sign, subject, count, {result, 1}}, {scaled(kSectionMargin), 0, scaled(8), 0}, scaled(9));
        column->addWidget(row);
    }
    return table;
}

} // namespace

Section sectionOfFollowUp(const core::FollowUp& followUp, const std::optional<core::RecordKinds>& kinds,
                          bool tellsEvent)
{
    const core::Text event =
        core::followedBy(core::followUpEvent(followUp), core::followedBy(followUp.done, followUp.correction));
    Section section{.name = "followUp",
                    .title = SummaryText::tr("Follow-up"),
                    .remark = tellsEvent ? localized(event) : QString(),
                    .edge = lookOf(followUp)};

    section.add(localized(core::followUpHeadline(followUp)), SectionLine::Style::Title);
    for (const core::FollowUpFact& fact : core::followUpFacts(followUp, kinds)) {
        // An empty remark keeps its line, so that the buttons stay in place when the kinds arrive.
        section.lines.push_back({.text = valueWithTimes(fact),
                                 .stressed = localizedAll(fact.groups),
                                 .remark = fact.remark.empty() ? QStringLiteral(" ") : localized(fact.remark),
                                 .caption = localized(fact.name)});
    }
    return section;
}

Section repairSection(const LastRepair& repair, const std::function<void()>& undo, const QString& obstacle)
{
    const core::ChangeRecord& change = repair.change;
    const QString time = shownDateTime(change.startedMs).toString(QStringLiteral("HH:mm"));
    Section section{.name = "health.repair",
                    .title = SummaryText::tr("Repair"),
                    //: a day and a time of day
                    .remark = SummaryText::tr("%1, %2").arg(formatTimeShort(change.startedMs), time)};

    if (repair.entry) {
        const QString file = escapedName(core::lastName(change.files.front()));
        section.add(SummaryText::tr("Rebuilt %1 from the log.").arg(file), SectionLine::Style::Strong);
        section.lines.back().remark = localized(repair.entry->sentence);

        auto* const picture = new PlacePicture(nullptr);
        picture->setObjectName(QStringLiteral("health.changedEntry"));
        picture->setCorrectedPlace(repair.entry->place);
        picture->setFixedHeight(scaled(kChangedEntryHeight));
        section.lines.push_back({.picture = picture});
    } else {
        const QString done = localized(repair.done);
        section.lines.push_back(
            {.text = done, .style = SectionLine::Style::Strong, .remark = changedFilesText(repair, done)});
    }

    const QString backup = change.files.size() == 1 ? SummaryText::tr("The old file is in the backup:")
                                                    : SummaryText::tr("The backup is in:");
    const SectionOffer offer{.name = "health.undo",
                             .text = SummaryText::tr("Undo"),
                             .run = obstacle.isEmpty() ? undo : nullptr,
                             .icon = "undo",
                             .hint = obstacle};
    section.lines.push_back({.text = backup + u'\n' + escapedName(core::parentPath(change.journal)),
                             .style = SectionLine::Style::Path,
                             .offers = {offer}});
    return section;
}

Section verifiedSection(const core::VerifiedList& list, bool followsRepair)
{
    return {.name = "health.verified",
            .title = followsRepair ? SummaryText::tr("Verified after the repair") : SummaryText::tr("Verified"),
            .picture = newVerifiedTable(list)};
}

Section uncheckedSection(const core::VerifiedList& list, const std::function<void()>& checkBroker)
{
    Section section{.name = "health.unchecked", .title = SummaryText::tr("Not checked")};
    for (const core::UncheckedItem& item : list.unchecked) {
        section.lines.push_back({.text = localized(item.subject), .caption = QStringLiteral("—")});
        if (item.isRestOfBroker && checkBroker) {
            section.lines.back().button = {.text = SummaryText::tr("Check them"), .run = checkBroker, .isLink = true};
        }
    }
    return section;
}

} // namespace ui
