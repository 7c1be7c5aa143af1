// The cells of time, the three steps of the traffic, its pauses and holes, and the table of values.

#include <QTest>

#include <random>

#include "core/records/counts/value_table.h"
#include "core/records/traffic/decoded_traffic.h"
#include "tests/support/partition_builder.h"

namespace {

using Reach = core::PieceChoice::Reach;
using Times = std::vector<std::int64_t>;

constexpr std::int64_t kNoon = 1'741'003'200'000; // 2025-03-03 12:00 UTC
constexpr std::int64_t kOneSecond = 1000;
constexpr std::int64_t kOneMinute = 60 * kOneSecond;
constexpr std::int64_t kOneYear = 525'600 * kOneMinute;

core::RecordList listOfOrders(const test::FileMap& files)
{
    const auto open = [directory = core::memoryDirectory(files)](std::size_t, const core::RunContext&) {
        return std::make_shared<const core::ListedPartition>(
            "orders-0", core::glancePartition(directory, "orders-0", core::readRoot(*directory).value()).value(),
            core::InternalDecoder("orders"));
    };
    return {{"orders-0"}, open};
}

/// Record n has the second n after noon, and 25 minutes more from the 1,200th on. Ten make a batch, and 500 a segment.
test::PartitionBuilder ordersWithOutage(const std::function<std::int64_t(int, std::int64_t)>& change = {})
{
    test::PartitionBuilder partition;
    for (int first = 0; first < 2500; first += 500) {
        test::SegmentBuilder& segment = partition.segment();
        for (int number = first; number < first + 500;) {
            test::BuiltBatch batch;
            for (; batch.records.size() < 10; ++number) {
                const std::int64_t time = kNoon + number * kOneSecond + (number >= 1200 ? 25 * kOneMinute : 0);
                batch.records.push_back({"k", std::string(500, 'v'), change ? change(number, time) : time});
            }
            segment.batch(batch);
        }
    }
    return partition;
}

double recordsBetween(const core::Traffic& traffic, std::int64_t from, std::int64_t to)
{
    return core::barsOf(traffic.cells, core::gridOfOneBar({from, to - 1}), core::TrafficMeasure::Records).ofAll.front();
}

std::vector<core::TimeSpan> pausesAmong(const Times& times)
{
    core::TimeCells cells;
    for (const std::int64_t time : times) {
        cells.add({.first = kNoon + time, .last = kNoon + time});
    }
    return core::findPauses(cells.cells(), {});
}

} // namespace

class TestTraffic : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void manyRecordsShareCellsAndKeepToTheBars()
    {
        constexpr std::int64_t kRecords = 200'000;
        const core::BarGrid bars{{.origin = kNoon + 1700, .widthMs = 2000}, 99};
        core::TimeCells free(1000);
        core::TimeCells bordered(100, bars);
        for (std::int64_t record = 0; record < kRecords; ++record) { // one in each millisecond, out of order
            const std::int64_t time = kNoon + record * 7919 % kRecords;
            free.add({.partition = static_cast<std::size_t>(record % 7), .first = time, .last = time});
            bordered.add({.partition = static_cast<std::size_t>(record % 7), .first = time, .last = time});
        }

        QVERIFY(free.cells().size() <= 1000);
        QCOMPARE(recordsBetween({.cells = free.cells()}, kNoon, kNoon + kRecords), 1.0 * kRecords);
        QVERIFY(core::barsOf(free.cells(), bars, core::TrafficMeasure::Records).splitsCell);
        const core::Bars exact = core::barsOf(bordered.cells(), bars, core::TrafficMeasure::Records);
        QVERIFY(!exact.splitsCell);
        QCOMPARE(exact.ofAll, std::vector<double>(99, 2000));
    }

    void eachEstimateShowsAnOutageDespiteARecordThatIsDatedAhead()
    {
        const core::RecordList list = listOfOrders(ordersWithOutage([](int number, std::int64_t time) {
                                                       return number == 105 ? time + kOneYear : time;
                                                   }).files());
        const core::Traffic indexed = core::trafficByIndexes(list, {}).value().traffic;
        const core::Traffic walked = core::trafficByHeaders(list, /*hidesDeleted=*/true, {}).value();

        // A batch of ten records may be spread over the pause.
        for (const core::Traffic* const traffic : {&indexed, &walked}) {
            QVERIFY(std::abs(recordsBetween(*traffic, kNoon, kNoon + 20 * kOneMinute) - 1200) <= 10);
            QVERIFY(recordsBetween(*traffic, kNoon + 20 * kOneMinute, kNoon + 45 * kOneMinute) <= 10);
            QCOMPARE(traffic->usualTimes.value(), (core::TimeSpan{kNoon, kNoon + 25 * kOneMinute + 2499 * kOneSecond}));
        }
        QCOMPARE(walked.times.value().last, kNoon + kOneYear + 105 * kOneSecond);
        QCOMPARE(walked.pauses, (std::vector<core::TimeSpan>{{kNoon + 1199 * kOneSecond, kNoon + 45 * kOneMinute}}));
    }

    void onlyDecodingFindsAnOldRecordInsideALateBatch()
    {
        const core::RecordList list = listOfOrders(ordersWithOutage([](int number, std::int64_t time) {
                                                       return number == 2405 ? kNoon + 500 : time;
                                                   }).files());
        const core::Traffic walked = core::trafficByHeaders(list, /*hidesDeleted=*/true, {}).value();
        const core::BarGrid bars{{.origin = kNoon, .widthMs = kOneSecond}, 2};
        const auto decodedBars = [&](const core::PieceChoice& choice) {
            const core::Traffic decoded = core::decodeTraffic(list, {}, walked, choice, bars, {}).value();
            return core::barsOf(decoded.cells, bars, core::TrafficMeasure::Records).ofAll;
        };

        const core::PieceChoice likely = core::choosePieces(walked.pieces, bars.times(), Reach::Likely);
        QCOMPARE(likely.reach, Reach::Likely);
        QCOMPARE(decodedBars(likely), (std::vector<double>{1, 1}));
        const core::PieceChoice sure = core::choosePieces(walked.pieces, bars.times(), Reach::Sure);
        QCOMPARE(decodedBars(sure), (std::vector<double>{2, 1}));

        // Once decoded, only the first and the last segment are known to matter.
        const core::Traffic decoded = core::decodeTraffic(list, {}, walked, sure, bars, {}).value();
        const core::PieceChoice again = core::choosePieces(decoded.pieces, bars.times(), Reach::Sure);
        QCOMPARE(again.reach, Reach::Sure);
        QCOMPARE(again.pieces, (std::vector<std::size_t>{0, 4}));
    }

    void decodedBarsAreExactAmongManyRecords()
    {
        // So many records share cells, and those on both sides of the bars must not.
        test::PartitionBuilder partition;
        test::SegmentBuilder& segment = partition.segment();
        for (int number = 0; number < 300'000;) {
            test::BuiltBatch batch;
            for (; batch.records.size() < 1000; ++number) {
                batch.records.push_back({.timestamp = kNoon + std::int64_t{number} * 10});
            }
            segment.batch(batch);
        }
        const core::RecordList list = listOfOrders(partition.files());
        const core::Traffic walked = core::trafficByHeaders(list, /*hidesDeleted=*/true, {}).value();
        const core::BarGrid bars{{.origin = kNoon + 101'005, .widthMs = 1}, 10};

        const core::PieceChoice all = core::choosePieces(walked.pieces, bars.times(), Reach::All);
        const core::Traffic decoded = core::decodeTraffic(list, {}, walked, all, bars, {}).value();
        QVERIFY(!core::barsOf(decoded.cells, bars, core::TrafficMeasure::Records).splitsCell);
        QCOMPARE(recordsBetween(decoded, kNoon + 101'005, kNoon + 101'015), 1.0);
    }

    void damageAndMissingOffsetsAreNoPause()
    {
        const test::PartitionBuilder partition =
            ordersWithOutage([](int number, std::int64_t) { return kNoon + number * kOneSecond; });
        test::FileMap files = partition.files();
        std::erase_if(files, [&](const auto& file) { return file.first.starts_with(partition.path(500, "")); });
        test::ByteVector& log = files.at(partition.path(1500, ".log"));
        std::fill(log.begin() + std::ssize(log) / 5, log.begin() + std::ssize(log) / 5 * 4, std::byte{0});

        const core::Traffic walked = core::trafficByHeaders(listOfOrders(files), /*hidesDeleted=*/true, {}).value();
        QVERIFY(walked.pauses.empty());
        QCOMPARE(walked.holes.size(), 2U);
        const auto missing = std::ranges::find(walked.holes, false, &core::TrafficHole::isCorrupt);
        QCOMPARE(missing->times, (core::TimeSpan{kNoon + 499 * kOneSecond, kNoon + 1000 * kOneSecond}));
        const auto corrupt = std::ranges::find(walked.holes, true, &core::TrafficHole::isCorrupt);
        QCOMPARE(corrupt->times, (core::TimeSpan{kNoon + 1599 * kOneSecond, kNoon + 1900 * kOneSecond}));
    }

    void aMisplacedPageMakesAHoleOnlyWhereItLies()
    {
        const test::PartitionBuilder partition =
            ordersWithOutage([](int number, std::int64_t) { return kNoon + number * kOneSecond; });
        for (const int copiedBatch : {2, 40}) { // with its neighbour, over batches 20 and 21 of the segment
            test::FileMap files = partition.files();
            test::ByteVector& log = files.at(partition.path(500, ".log"));
            const std::ptrdiff_t batchBytes = std::ssize(log) / 50;
            std::copy_n(log.begin() + copiedBatch * batchBytes, 2 * batchBytes, log.begin() + 20 * batchBytes);

            const core::Traffic walked = core::trafficByHeaders(listOfOrders(files), /*hidesDeleted=*/true, {}).value();
            QCOMPARE(walked.holes.size(), 1U);
            QVERIFY(walked.holes.front().isCorrupt);
            QCOMPARE(walked.holes.front().times, (core::TimeSpan{kNoon + 699 * kOneSecond, kNoon + 720 * kOneSecond}));
        }
    }

    void aSilenceThatIsUsualIsNoPause()
    {
        // A record every ten seconds on average, at random.
        std::mt19937 random(1); // NOLINT(cert-msc32-c,cert-msc51-cpp): the same on every run
        Times times(20'000);
        std::ranges::generate(times, [&random] { return static_cast<std::int64_t>(random() % 200'000'000); });
        QVERIFY(pausesAmong(times).empty());
        std::erase_if(times, [](std::int64_t time) { return time / (10 * kOneMinute) == 100; });
        QCOMPARE(pausesAmong(times).size(), 1U);

        // A job writes 50 records every minute, and once fails to run for half an hour.
        Times ofJob;
        for (std::int64_t record = 0; record < 10'000; ++record) {
            ofJob.push_back(record / 50 * kOneMinute + record % 50);
        }
        QVERIFY(pausesAmong(ofJob).empty());
        std::erase_if(ofJob, [](std::int64_t time) { return time / (30 * kOneMinute) == 3; });
        QCOMPARE(pausesAmong(ofJob),
                 (std::vector<core::TimeSpan>{{kNoon + 89 * kOneMinute + 49, kNoon + 120 * kOneMinute}}));
    }

    void valuesAreExactUpToTheLimit()
    {
        core::ValueTable table;
        core::ValueBuffer buffer(table);
        for (std::size_t value = 0; value < 2 * core::kMostExactValues; ++value) {
            buffer.add(std::to_string(value % core::kMostExactValues));
        }
        buffer.flush();

        const core::ValueCounts counts = table.counts();
        QCOMPARE(counts.mostOfLeftOut, 0);
        QCOMPARE(counts.values.size(), core::kMostExactValues);
        QCOMPARE(counts.values.front().records, 2);
        QCOMPARE(counts.values.back().records, 2);
    }

    void beyondTheLimitTheFrequentValuesStay()
    {
        core::ValueTable table;
        core::ValueBuffer buffer(table);
        for (int value = 0; value < 1'000'000; ++value) {
            buffer.add(value % 1000 == 0 ? "often" : std::to_string(value));
            if (value >= 900'000 && value % 1000 == 0) {
                buffer.add(std::string(1000, 'x')); // which comes only after others were dropped
            }
        }
        buffer.flush();

        const core::ValueCounts counts = table.counts();
        QVERIFY(counts.mostOfLeftOut > 0 && counts.mostOfLeftOut < 100);
        QCOMPARE(counts.values.size(), 2U);
        QCOMPARE(counts.values[0].text, std::string("often"));
        QCOMPARE(counts.values[0].records, 1000);
        QCOMPARE(counts.values[0].uncounted, 0);
        QVERIFY(counts.values[1].isCut && counts.values[1].uncounted > 0);
        QCOMPARE(counts.values[1].records, 100);
    }
};

QTEST_MAIN(TestTraffic)
#include "tst_traffic.moc"
