#include "ui/records/time_search.h"

#include <QDateTime>
#include <QRegularExpression>
#include <QTimeZone>

#include <set>

#include "core/records/query/find_query.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/link_button.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr std::size_t kMostDayLinks = 4;

/// The days with matches, in the zone in which the condition was typed.
std::set<QDate> daysWithMatches(const core::TimeCondition& time, const core::TimeCells& matches)
{
    // No zone begins a day within a quarter of an hour, and converting a time is slow.
    constexpr std::int64_t kQuarterHourMs = 900'000;
    std::set<std::int64_t> quarters;
    for (const core::TimeCell& cell : matches.cells()) {
        quarters.insert(cell.first - cell.first % kQuarterHourMs);
    }

    std::set<QDate> days;
    for (const std::int64_t start : quarters) {
        const QDateTime utc = QDateTime::fromMSecsSinceEpoch(start, QTimeZone::utc());
        days.insert(utc.addMSecs(time.zoneOffsetAt(core::TimestampMs{start})).date());
    }
    return days;
}

} // namespace

QString timeAskedFor(const std::string& expression, const core::BatchFilter& filter)
{
    static const QRegularExpression equality(QStringLiteral(R"(^\s*@?\w+\s*==?\s*(.*\S)\s*$)"));
    return filter.onlyTime() != nullptr ? equality.match(QString::fromStdString(expression)).captured(1) : QString();
}

QString whenWrittenText(const core::TimeCondition& time, const core::TimeCells& matches, int records)
{
    const int days = time.everyDay ? pluralCount(daysWithMatches(time, matches).size()) : 1;
    const QString when = localized(time.words());
    if (days > 1) {
        //: follows "33 records"; %1 is "from 14:32:00 to 14:32:59 UTC"
        return TimeLinks::tr("were written %1, on %2 days.").arg(when, formatCount(days));
    }
    //: follows "1 record" or "33 records"; %1 is "from 14:32:00 to 14:32:59 UTC"
    return (records == 1 ? TimeLinks::tr("was written %1.") : TimeLinks::tr("were written %1.")).arg(when);
}

TimeLinks::TimeLinks(QWidget* parent)
    : QWidget(parent)
    , lead_(new QLabel(this))
{
    setObjectName(QStringLiteral("log.timeLinks"));
    QBoxLayout* const row = layRow(this, {lead_}, {}, 4);
    for (std::size_t number = 0; number < kMostDayLinks; ++number) {
        links_.push_back(new LinkButton(this));
        row->addWidget(links_.back());
        connect(links_.back(), &LinkButton::clicked, this, [this, number] {
            const QString search = offers_.at(number).search; // the receiver replaces the offers
            emit searchChosen(search);
        });
    }
    hide();
}

std::vector<TimeLinks::Offer> TimeLinks::offersOfDays(const QString& asked, const core::BatchFilter& filter,
                                                      const core::TimeCells& matches)
{
    // A range over midnight belongs to no single day.
    const core::TimeCondition* const time = filter.onlyTime();
    if (asked.isEmpty() || !time->everyDay || time->from > time->to) {
        return {};
    }
    const std::set<QDate> days = daysWithMatches(*time, matches);
    if (days.size() < 2) {
        return {};
    }

    // Of many days, the newest are the likeliest to be meant.
    std::vector<Offer> offers;
    for (auto day = std::prev(days.end(), static_cast<std::ptrdiff_t>(std::min(days.size(), kMostDayLinks)));
         day != days.end(); ++day) {
        const QString narrowed = QStringLiteral("time = %1 %2").arg(day->toString(Qt::ISODate), asked);
        if (!core::parseSearch(narrowed.toStdString()).fault) {
            //: a day in QDate::toString() form, as in "28 Dec"
            offers.push_back({.title = QLocale().toString(*day, tr("d MMM")), .search = narrowed});
        }
    }
    return offers;
}

void TimeLinks::setSearch(const std::string& search, const QString& asked, const core::BatchFilter& filter,
                          const core::TimeCells& matches)
{
    offers_ = offersOfDays(asked, filter, matches);
    //: is followed by links to single days, such as "28 Dec"
    lead_->setText(tr("Only"));
    lead_->setVisible(!offers_.empty());
    setQuiet(lead_, secondaryFont());

    if (const std::optional<std::string> offered = core::timeFilterToOffer(search);
        offered && filter.onlyTime() == nullptr) {
        offers_ = {{.title = tr("Filter by this time"), .search = QString::fromStdString(*offered)}};
    }
    for (std::size_t number = 0; number < links_.size(); ++number) {
        LinkButton* const link = links_[number];
        link->setVisible(number < offers_.size());
        if (number < offers_.size()) {
            link->setText(offers_[number].title);
            link->setToolTip(literalToolTip(offers_[number].search));
            link->setFont(secondaryFont());
            // It must not be shortened, nor higher than the line that it stands in.
            link->setFixedSize(link->sizeHint().width(), link->fontMetrics().height() + 2);
        }
    }
    setVisible(!offers_.empty());
}

} // namespace ui
