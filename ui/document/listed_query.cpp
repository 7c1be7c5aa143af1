#include "ui/document/listed_query.h"

#include <QDateTime>

#include "ui/document/document.h"
#include "ui/widgets/words.h"

namespace ui {

ListedQuery& ListedQuery::of(Document& document)
{
    auto* const known = document.findChild<ListedQuery*>(QString(), Qt::FindDirectChildrenOnly);
    return known != nullptr ? *known : *new ListedQuery(document);
}

ListedQuery::ListedQuery(Document& document)
    : QObject(&document)
{
}

bool ListedQuery::listsAllRecords() const
{
    return query_.filter.empty() && query_.rows == core::ListQuery::Rows::Records && query_.latest == nullptr;
}

void ListedQuery::setQuery(core::ListQuery query, bool hasFilter)
{
    query_ = std::move(query);
    if (query_.rows == core::ListQuery::Rows::Batches) {
        query_.rows = core::ListQuery::Rows::Records;
    }
    hasFilter_ = hasFilter;
    emit queryChanged();
}

void ListedQuery::selectTime(const std::optional<core::TimeSpan>& time)
{
    if (std::exchange(selectedTime_, time) != time) {
        emit timeSelected();
    }
}

QString timeSpanText(const core::TimeSpan& time)
{
    const QDateTime from = shownDateTime(time.first);
    const QDateTime to = shownDateTime(time.last + 1);
    const auto areMultiplesOf = [&](int ms) {
        return from.time().msecsSinceStartOfDay() % ms == 0 && to.time().msecsSinceStartOfDay() % ms == 0;
    };

    QString form = QStringLiteral("HH:mm");
    if (!areMultiplesOf(60'000)) {
        form += areMultiplesOf(1000) ? QStringLiteral(":ss") : QStringLiteral(":ss.zzz");
    }
    if (from.date().year() != to.date().year()) {
        form.prepend(QStringLiteral("yyyy-MM-dd "));
    } else if (from.date() != to.date()) {
        //: a day before a time, in QDate::toString() form, as in "28 Dec"
        form.prepend(ListedQuery::tr("d MMM") + u' ');
    }
    const QString start = QLocale().toString(from, form);
    return from == to ? start : QStringLiteral("%1 – %2").arg(start, QLocale().toString(to, form));
}

} // namespace ui
