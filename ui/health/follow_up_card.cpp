#include "ui/health/follow_up_card.h"

#include <QDateTime>
#include <QGridLayout>
#include <QPainter>

#include "core/base/paragraph.h"
#include "core/health/follow_up/follow_up_words.h"
#include "ui/document/shown_affected.h"
#include "ui/document/start_words.h"
#include "ui/health/pane_parts.h"
#include "ui/look/fonts.h"
#include "ui/look/icons.h"
#include "ui/look/link_button.h"
#include "ui/look/section_header.h"
#include "ui/look/words.h"

namespace ui {

namespace {

constexpr int kFollowUpEdge = 4;
constexpr int kGridRowsPerFact = 2; // its value, and its remark below that

std::optional<core::Offset> placeOfLoss(const core::FollowUp& followUp)
{
    const core::OffsetSet offsets = followUp.records.offsets();
    return offsets.empty() ? followUp.records.openEnd : offsets.first();
}

QString valueWithTimes(const core::FollowUpFact& fact)
{
    const QString value = localized(fact.value);
    if (!fact.firstWritten) {
        return value;
    }
    const std::int64_t first = fact.firstWritten->value;
    if (!fact.lastWritten) {
        return FollowUpCard::tr("%1, written from %2 on").arg(value, formatTime(first));
    }

    const std::int64_t last = fact.lastWritten->value;
    if (formatTimeShort(first) != formatTimeShort(last)) {
        return FollowUpCard::tr("%1, written from %2 to %3").arg(value, formatTime(first), formatTime(last));
    }
    const auto timeOfDay = [](std::int64_t ms) { return shownDateTime(ms).toString(QStringLiteral("HH:mm:ss")); };
    return FollowUpCard::tr("%1, written on %2 from %3 to %4")
        .arg(value, formatTimeShort(first), timeOfDay(first), timeOfDay(last));
}

} // namespace

FollowUpCard::FollowUpCard(core::FollowUp followUp, bool tellsEvent, QWidget* parent)
    : QWidget(parent)
    , followUp_(std::move(followUp))
    , facts_(new QGridLayout)
{
    setObjectName(QStringLiteral("followUp"));
    const QString title = localized(core::followUpHeadline(followUp_));
    setAccessibleName(title);

    facts_->setHorizontalSpacing(scaled(24));
    facts_->setVerticalSpacing(scaled(3));
    facts_->setColumnStretch(1, 1);
    int row = 0;
    for (const core::FollowUpFact& fact : core::followUpFacts(followUp_, std::nullopt)) {
        QLabel* const name = quietPaneLabel(localized(fact.name), this);
        name->setWordWrap(false);
        name->setMinimumWidth(0);
        QLabel* const value = paneLabel(valueWithTimes(fact), paneProseFont(), this);
        setTextWithBoldNames(*value, value->text(), localizedAll(fact.groups));
        QLabel* const remark = plainLabel(localized(fact.remark), this);
        setQuiet(remark, bodyFont());
        remark->setContentsMargins(0, 0, 0, scaled(12));

        facts_->addWidget(name, row, 0);
        facts_->addWidget(value, row, 1);
        facts_->addWidget(remark, row + 1, 1);
        row += kGridRowsPerFact;
    }
    facts_->addLayout(makeButtons(), row, 1);

    auto* const body = new QWidget(this);
    layColumn(body, {paneLabel(title, paneTitleFont(), body), facts_},
              paneMargins() + QMargins(scaled(kFollowUpEdge), 0, 0, scaled(4)), scaled(14));
    onEvent(body, {QEvent::Paint}, [body, look = lookOf(followUp_)] {
        QPainter(body).fillRect(0, 0, scaled(kFollowUpEdge), body->height(), Tints::current().foreground(look));
    });

    const core::Text event =
        core::followedBy(core::followUpEvent(followUp_), core::followedBy(followUp_.done, followUp_.correction));
    layColumn(this, {new SectionHeader(this, tr("Follow-up"), tellsEvent ? localized(event) : QString()), body,
                     newRule(QFrame::HLine)});
}

QBoxLayout* FollowUpCard::makeButtons()
{
    QBoxLayout* const row = layRow(nullptr, {}, {}, scaled(14));
    const auto addLink = [&](const char* name, const QString& text, const std::function<void()>& press) {
        auto* const link = new LinkButton(this, text);
        link->setObjectName(name);
        connect(link, &LinkButton::clicked, this, press);
        row->addWidget(link);
        return link;
    };

    if (!core::keptOffsetsOf(followUp_).empty()) {
        QPushButton* const exporting = newButton(this, "followUp.export", [this] { emit exportWanted(); });
        exporting->setText(tr("Export records…"));
        exporting->setIcon(icon(QStringLiteral("export")));
        row->addWidget(exporting);
        addLink("followUp.records", tr("Show the records"), [this] { emit recordsWanted(); });
    } else if (const std::optional<core::Offset> place = placeOfLoss(followUp_)) {
        addLink("followUp.records", tr("Show the place"), [this, place] { emit placeWanted(*place); });
    }

    if (followUp_.canBeMarkedAsDone()) {
        addLink("followUp.done", tr("Mark as done"), [this] {
            emit doneWanted();
        })->setToolTip(tr("Later checks and reports no longer show this follow-up. No file of Kafka is changed."));
    }
    row->addStretch(1);
    return row;
}

void FollowUpCard::setKinds(const std::optional<core::RecordKinds>& kinds)
{
    int row = 0;
    for (const core::FollowUpFact& fact : core::followUpFacts(followUp_, kinds)) {
        static_cast<QLabel*>(facts_->itemAtPosition(row + 1, 1)->widget())->setText(localized(fact.remark));
        row += kGridRowsPerFact;
    }
}

} // namespace ui
