// Times as rows show them, in filters and in the Go field.

#include <QTest>

#include <ctime>

#include "core/records/query/find_query.h"

namespace {

using core::ShownZone;

constexpr std::int64_t kSecond = 1000;
constexpr std::int64_t kMinute = 60 * kSecond;
constexpr std::int64_t kHour = 60 * kMinute;
constexpr std::int64_t kDay = 24 * kHour;
constexpr std::int64_t kDecember28 = 1'798'416'000'000; // 2026, by `date -u -d 2026-12-28 +%s`
constexpr std::int64_t kOctober25 = kDecember28 - 64 * kDay;
constexpr std::int64_t kThatMinute = kDecember28 + 14 * kHour + 32 * kMinute;

/// In 2026, it has summer time from 29 March to 25 October, each at 01:00 UTC.
ShownZone berlin()
{
    return {"Europe/Berlin", [](core::TimestampMs time) {
                const bool isSummer = time.value >= kOctober25 - 210 * kDay + kHour && time.value < kOctober25 + kHour;
                return isSummer ? 2 * kHour : kHour;
            }};
}

/// Those of `times` that match, by their indexes.
QString matching(const std::string& typed, const std::vector<std::int64_t>& times, const ShownZone& zone = {})
{
    const core::ParsedBatchFilter parsed = core::parseSearch(typed, zone);
    QString indexes;
    for (std::size_t i = 0; i < times.size(); ++i) {
        const core::Record record{.offset = {static_cast<std::int64_t>(i)}, .timestamp = {times[i]}};
        indexes += parsed.filter.matches(core::BatchRow(), record) ? QString::number(i) : QString();
    }
    return parsed.fault ? QStringLiteral("fault") : indexes;
}

QString matchingAroundThatMinute(const std::string& typed)
{
    return matching(typed, {kThatMinute - 1, kThatMinute, kThatMinute + 1142, kThatMinute + kMinute - 1,
                            kThatMinute + kMinute, kThatMinute + kDay, kDecember28 + kDay, -1});
}

} // namespace

class TestTimeCondition : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aTimeStandsForAllThatReadsSo()
    {
        const std::pair<const char*, const char*> cases[] = {{"time = 2026-12-28 14:32", "123"},
                                                             {"time=2026-12-28 14:32:01", "2"},
                                                             {"time = 2026-12-28 14:32:01.142 UTC", "2"},
                                                             {"time = 2026-12-28 14:32:01,142", "2"},
                                                             {"time = 2026-12-28 22:32 +08:00", "123"},
                                                             {"time >= 2026-12-28 14:32", "123456"},
                                                             {"time > 2026-12-28 14:32", "23456"},
                                                             {"time <= 2026-12-28 14:32", "0123"},
                                                             {"time < 2026-12-28 14:32", "0"},
                                                             {"time != 2026-12-28 14:32", "0456"},
                                                             {"time = 14:32", "1235"},
                                                             {"14:32", "1235"},
                                                             {"2026-12-28 14:32", "123"},
                                                             {"time = 2:32 PM", "1235"},
                                                             {"time = 14:31-14:32", "01235"},
                                                             {"time = 23:50-00:10", "6"},
                                                             {"time = 09:32-05:00", "fault"},
                                                             {"time = 09:32 -05:00", "1235"},
                                                             {"time = \"14:32\"", "1235"},
                                                             {"time > 14:32", "234"},
                                                             {"time = 14:31..14:32", "01235"},
                                                             {"time = 23:50 .. 0:10", "6"},
                                                             {"time = 2026-12-28 14:33..00:00", "46"},
                                                             {"time = 2026-12-28 14:33..2026-12-29", "456"},
                                                             {"(time = 14:32) and offset > 2", "35"},
                                                             {"time=14:32&&offset>2", "35"},
                                                             {"time = 14:32 3", "fault"},
                                                             {"time = 24:00", "fault"},
                                                             {"time = 14:32x", "fault"},
                                                             {"time = 2026-02-30 14:32", "fault"},
                                                             {"time = 03/04/2026 14:32", "fault"},
                                                             {"time > 14:32..14:33", "fault"},
                                                             {"time = 14:32..2026-12-29 10:00", "fault"}};
        for (const auto& [typed, expected] : cases) {
            QVERIFY2(matchingAroundThatMinute(typed) == QLatin1String(expected), typed);
        }
    }

    void everySpellingFollowsTheSameRule()
    {
        const std::pair<const char*, const char*> cases[] = {
            {"time = 2026-12-28T14:32", "123"},
            {"time = \"2026-12-28 14:32\"", "123"},
            {"time = 202612281432", "123"},
            {"time = Dec 28, 2026 14:32", "123"},
            {"time = 2026-12-28T14", "01234"},
            {"time > 2026-12-28T14:32", "23456"},
            {"time = 2026-12-29", "56"},
            {"time = 20261229", "56"},
            {"time <= 2026-12-28", "01234"},
            {"time = ..2026-12-28", "01234"},
            {"time > 2026-12-29", "5"},
            {"time = 2026-12-29..", "56"},
            {"time = 2026-12-29 +10:00", "012346"},
            {"time = 2026-12-28T14:32Z..2026-12-28T22:32+08:00", "123"},
            {"time = 1798468321", "2"},
            {"time = 1798468321142", "2"},
            {"time = 1798468321142000", "2"},
            {"time = 1798468321142000000", "2"},
            {"time = -1", "7"},
            {"time > 2026", "fault"},
            {"time >= 2026-12-28 15", "56"},
            {"\"14:32\"", ""},
            {"2026-12-28", ""},
            {"2026-12-28T14:32", ""}};
        for (const auto& [typed, expected] : cases) {
            QVERIFY2(matchingAroundThatMinute(typed) == QLatin1String(expected), typed);
        }
    }

    void aDayOrMinuteIsAlsoWholeInAFieldOfTheRecords()
    {
        const core::Record record{.value =
                                      std::as_bytes(std::span(std::string_view(R"({"at":"2026-12-28T14:32:05Z"})")))};
        const std::pair<const char*, bool> cases[] = {
            {"at = 2026-12-28", true},       {"at = '2026-12-28'", true},       {"at <= 2026-12-28", true},
            {"at > 2026-12-28", true},       {"at < 2026-12-28", false},        {"at = 2026-12-27..2026-12-28", true},
            {"at = 2026-12-28T14:32", true}, {"at <= 2026-12-28T14:31", false}, {"at < 2026-12-28T14:32", false},
            {"at != 2026-12-28", false},     {"at = 2026-12-27", false}};
        for (const auto& [typed, expected] : cases) {
            QVERIFY2(core::parseSearch(typed).filter.matches(core::BatchRow(), record) == expected, typed);
        }
    }

    void theOfferedFilterFindsTheTime()
    {
        const std::pair<const char*, const char*> cases[] = {{"14:32", "1235"},
                                                             {" 2026-12-28 14:32 ", "123"},
                                                             {"2026-12-28T14:32", "123"},
                                                             {"2026-12-28", "01234"},
                                                             {"2026-12-28..2026-12-29", "0123456"}};
        for (const auto& [typed, expected] : cases) {
            QVERIFY2(matchingAroundThatMinute(core::timeFilterToOffer(typed).value_or("=")) == QLatin1String(expected),
                     typed);
        }
        for (const char* typed : {"", "1432", "14:32 paid", "time = 14:32", "10.0.0.1", "1.2.3", "99:99"}) {
            QVERIFY2(!core::timeFilterToOffer(typed), typed);
        }
    }

    void localTimesFollowDaylightSavingTime()
    {
        const std::vector<std::int64_t> times = {kThatMinute, kThatMinute - kHour,
                                                 kThatMinute - 180 * kDay - 2 * kHour};
        QCOMPARE(matching("time = 14:32", times, berlin()), u"12");
        QCOMPARE(matching("filter:time = 2026-12-28 14:32", times, berlin()), u"1");
        QCOMPARE(matching("time = 14:32 UTC", times, berlin()), u"0");
        QCOMPARE(matching("time = 2026-12-28T14:32", times, berlin()), u"1");

        // Clocks show 02:30 twice in that night.
        const std::int64_t first = kOctober25 + 30 * kMinute;
        QCOMPARE(matching("time = 2026-10-25 02:30", {first, first + kHour, first + 2 * kHour}, berlin()), u"01");
    }

    void goesToTheStartOfATime()
    {
        const auto start = [](const char* typed, const ShownZone& zone, std::int64_t day) {
            return core::parseShownTime(typed, zone).value_or(core::TimeCondition()).startOnDayOf({day}).value;
        };
        QCOMPARE(start("14:32", ShownZone(), kDecember28 + 23 * kHour), kThatMinute);
        QCOMPARE(start("14:32", berlin(), kDecember28 + 23 * kHour), kThatMinute + kDay - kHour);
        QCOMPARE(start("2026-12-28 14:32", ShownZone(), 0), kThatMinute);
        QCOMPARE(start("02:30", berlin(), kOctober25), kOctober25 + 30 * kMinute);
        QCOMPARE(start("03:30", berlin(), kOctober25), kOctober25 + 150 * kMinute);
    }

    /// The wording is the point: it tells the span and the zone that were understood.
    void saysHowATimeWasUnderstood()
    {
        const auto reading = [](const char* typed, const ShownZone& zone) {
            return core::english(core::parseSearch(typed, zone).reading);
        };
        QCOMPARE(reading("time = 14:32", ShownZone()).c_str(),
                 "Understood as the time from 14:32:00 to 14:32:59 UTC, on every day.");
        QCOMPARE(reading("time >= 2026-12-28 14:33", berlin()).c_str(),
                 "Understood as the time from 2026-12-28 14:33:00 Europe/Berlin onwards.");
    }
};

QTEST_GUILESS_MAIN(TestTimeCondition)
#include "tst_time_condition.moc"
