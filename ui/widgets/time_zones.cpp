#include "ui/widgets/time_zones.h"

#include <QCompleter>
#include <QLineEdit>
#include <QTimeZone>

#include <algorithm>
#include <memory>
#include <vector>

namespace ui {

namespace {

struct ZonePeriod {
    std::int64_t fromMs = 0;
    std::int64_t aheadMs = 0;
};

/// A filter asks for the offset of every record, on several threads, and QTimeZone takes microseconds for each. So its
/// answers are listed once, up to the year 2100. The last one holds from then on.
std::vector<ZonePeriod> periodsOf(const QTimeZone& zone)
{
    constexpr int kFirstYear = 1970;
    constexpr int kLastYear = 2099;
    const auto startOf = [](int year) { return QDateTime(QDate(year, 1, 1), QTime(0, 0), QTimeZone::utc()); };

    // Year by year, because Qt 6.4 stops where the database's list of changes ends and its rule takes over.
    std::vector<ZonePeriod> periods;
    for (int year = kFirstYear; year <= kLastYear; ++year) {
        const QDateTime start = startOf(year);
        periods.push_back({start.toMSecsSinceEpoch(), std::int64_t{1000} * zone.offsetFromUtc(start)});
        for (const QTimeZone::OffsetData& change : zone.transitions(start, startOf(year + 1))) {
            periods.push_back({change.atUtc.toMSecsSinceEpoch(), std::int64_t{1000} * change.offsetFromUtc});
        }
    }
    periods.front().fromMs = INT64_MIN;
    return periods;
}

} // namespace

core::ShownZone zoneNamed(const QString& name)
{
    if (name == u"UTC" || name == u"Etc/UTC") {
        return {};
    }
    const QTimeZone zone(name.toUtf8());
    if (!zone.isValid()) {
        return {};
    }
    const auto periods = std::make_shared<const std::vector<ZonePeriod>>(periodsOf(zone));
    return {name.toStdString(), [periods](core::TimestampMs time) {
                return std::prev(std::ranges::upper_bound(*periods, time.value, {}, &ZonePeriod::fromMs))->aheadMs;
            }};
}

QString localZoneName()
{
    return QString::fromUtf8(QTimeZone::systemTimeZoneId());
}

ZoneBox::ZoneBox(QWidget* parent)
    : QComboBox(parent)
{
    setSizeAdjustPolicy(AdjustToMinimumContentsLengthWithIcon); // measuring 600 names would take long
    setMinimumContentsLength(16);
    setEditable(true);
    setInsertPolicy(NoInsert);
    completer()->setCompletionMode(QCompleter::PopupCompletion);
    completer()->setFilterMode(Qt::MatchContains);

    QStringList names{QStringLiteral("UTC")};
    for (const QByteArray& id : QTimeZone::availableTimeZoneIds()) {
        if (id.contains('/')) { // the others are fixed offsets
            names.push_back(QString::fromUtf8(id));
        }
    }
    addItems(names);

    connect(this, &QComboBox::activated, this, &ZoneBox::takeTyped);
    connect(lineEdit(), &QLineEdit::editingFinished, this, &ZoneBox::takeTyped);
}

void ZoneBox::setZone(const QString& name)
{
    zone_ = name;
    setCurrentIndex(findText(name));
    setEditText(name);
}

QString ZoneBox::zone()
{
    takeTyped();
    return zone_;
}

/// "new york" is enough. What fits no zone, or several, gives way to the zone that was chosen before.
void ZoneBox::takeTyped()
{
    const QString typed = currentText().trimmed().replace(u' ', u'_');
    const QModelIndexList fitting = model()->match(model()->index(0, 0), Qt::DisplayRole, typed, 2, Qt::MatchContains);
    const int exact = findText(typed, Qt::MatchFixedString);
    const int row = exact < 0 && fitting.size() == 1 ? fitting.front().row() : exact;

    const QString before = zone_;
    setZone(row < 0 ? before : itemText(row));
    if (zone_ != before) {
        emit chosen(zone_);
    }
}

} // namespace ui
