// From whichever place and side it is read, a TimeOrder gives the rows of a plain merge of the partitions.

#include <QTemporaryDir>
#include <QTest>

#include <filesystem>
#include <fmt/format.h>
#include <random>

#include "core/base/hash.h"
#include "core/io/read_counter.h"
#include "core/records/query/latest_records.h"
#include "core/records/query/time_order.h"
#include "core/storage/open/open.h"
#include "tests/support/damage.h"
#include "tests/support/partition_builder.h"

namespace {

constexpr std::int64_t kFirstTime = 1'700'000'000'000;
constexpr std::int64_t kYear2100 = 4'102'444'800'000;

using Places = std::vector<core::TimePlace>;

core::RunContext contextIn2025(unsigned threads = 1)
{
    return {.threads = threads, .clock = [] { return core::TimestampMs{1'750'000'000'000}; }};
}

std::shared_ptr<const core::RecordList> topicIn(const std::shared_ptr<const core::Directory>& directory,
                                                std::size_t partitions)
{
    const auto open = [directory](std::size_t number,
                                  const core::RunContext&) -> core::Result<core::RecordList::Shared> {
        const std::string dir = fmt::format("t-{}", number);
        const auto partition = core::glancePartition(directory, dir, core::readRoot(*directory).value());
        if (!partition) {
            return partition.error();
        }
        return std::make_shared<const core::ListedPartition>(dir, partition.value(), core::InternalDecoder("t"));
    };
    return std::make_shared<const core::RecordList>(std::vector<std::string>(partitions), open);
}

/// Partitions of four segments in all formats. With `goesBack`, some timestamps are too early, too late or absent.
test::FileMap randomTopic(unsigned seed, std::int32_t partitions, bool goesBack)
{
    std::mt19937 random(seed);
    const auto below = [&random](unsigned end) { return static_cast<std::int64_t>(random() % end); };
    const auto errorOf = [&](std::int64_t time) {
        const std::array<std::int64_t, 4> wrong = {time - 3000, time - 10, time + 400, -1};
        return goesBack && below(12) == 0 ? wrong.at(random() % wrong.size()) : time;
    };

    test::FileMap files;
    for (std::int32_t partition = 0; partition < partitions; ++partition) {
        test::PartitionBuilder builder("t", partition);
        builder.rootFiles(false).indexOptions({.interval = 300, .deepTimeOffsets = partition == 1});
        std::int64_t time = kFirstTime + below(500);
        for (int segment = 0; segment < 4; ++segment) {
            test::SegmentBuilder& log = builder.segment();
            for (std::int64_t batches = 5 + below(25); batches > 0; --batches) {
                test::BuiltBatch batch{.magic = static_cast<std::int8_t>(partition == 2 ? std::min(segment, 2) : 2),
                                       .codec = below(3) == 0 ? core::CodecId::Gzip : core::CodecId::None};
                for (std::int64_t records = 1 + below(6); records > 0; --records) {
                    time += below(3) * 10; // many are equal
                    batch.records.push_back({fmt::format("k{}", below(60)), std::string(80, 'v'), errorOf(time)});
                }
                batch.appendTime = partition == 3 ? std::optional(time) : std::nullopt;
                log.batch(batch);
            }
        }
        files.merge(builder.files());
    }
    return files;
}

/// Takes the earliest of the partitions' next rows, again and again.
Places plainMerge(const core::RecordList& list, const core::ListQuery& query)
{
    std::vector<std::deque<core::TimePlace>> partitions(list.names().size());
    std::ignore = list.read(query, {}, list.end(), {}, [&](const core::ListEntry& entry) {
        const bool hasTime = entry.record != nullptr && entry.batch.crcValid;
        partitions[entry.place.partition].push_back({hasTime ? entry.record->timestamp.value : -1, entry.place});
        return true;
    });

    Places merged;
    for (std::erase(partitions, std::deque<core::TimePlace>()); !partitions.empty();
         std::erase(partitions, std::deque<core::TimePlace>())) {
        auto& earliest = *std::ranges::min_element(partitions, {}, [](const auto& rows) { return rows.front().time; });
        merged.push_back(earliest.front());
        merged.back().time = std::max(merged.back().time, merged.size() > 1 ? merged[merged.size() - 2].time : -1);
        earliest.pop_front();
    }
    return merged;
}

void compareWithPlainMerge(const std::shared_ptr<const core::RecordList>& list, const core::ListQuery& query)
{
    const core::RunContext context = contextIn2025();
    const Places expected = plainMerge(*list, query);
    QVERIFY(expected.size() > 3);
    QVERIFY(core::TimeOrder(list, query).after({}, SIZE_MAX, contextIn2025(3)).value() == expected);

    // Jumps come first, while nothing is known about the segments.
    const core::TimeOrder order(list, query);
    for (std::size_t row = 0; row < expected.size(); row += 1 + expected.size() / 12) {
        for (const core::TimePlace& place : {core::TimePlace::at(expected[row].time), expected[row]}) {
            const auto at = std::ranges::lower_bound(expected, place);
            QVERIFY(order.after(place, 9, context).value() == Places(at, at + std::min(9L, expected.end() - at)));
            QVERIFY(order.before(place, 9, context).value() == Places(at - std::min(9L, at - expected.begin()), at));
        }
        QVERIFY(order.placeOf(expected[row].place, context).value() == expected[row]);
    }

    Places forwards;
    Places backwards;
    for (std::size_t page = 0; page <= expected.size() / 170 + 1; ++page) {
        const Places next = order.after(page == 0 ? core::TimePlace() : forwards.back().next(), 170, context).value();
        forwards.insert(forwards.end(), next.begin(), next.end());
        const Places before =
            order.before(page == 0 ? core::TimePlace::end() : backwards.front(), 170, context).value();
        backwards.insert(backwards.begin(), before.begin(), before.end());
    }
    QVERIFY(forwards == expected);
    QVERIFY(backwards == expected);

    Places read(expected.size());
    QVERIFY(order.read(expected, context, [&](std::size_t row, const core::ListEntry& entry) {
        read[row] = {expected[row].time, entry.place};
    }));
    QVERIFY(read == expected);
}

/// Gives most index files one of the faults that crashes, copies and disks cause.
void damageIndexes(test::FileMap& files, std::mt19937& random)
{
    const test::FileMap intact = files;
    for (const auto& each : intact) {
        const std::string& name = each.first;
        const test::ByteVector& bytes = each.second;
        if (!name.ends_with("index") || bytes.empty()) {
            continue;
        }
        const std::string suffix = name.substr(name.rfind('.'));
        test::ByteVector& file = files.at(name);
        const std::size_t entryBytes = suffix == ".index" ? 8 : 12;
        const std::size_t at = random() % bytes.size();
        const std::size_t atEntry = at - at % entryBytes;
        const std::vector<std::function<void()>> faults = {
            [] {},
            [&] { files.erase(name); },
            [&] { test::cutTo(file, at); },
            [&] { test::cutTo(file, atEntry); },
            [&] { test::zeroRange(file, atEntry, bytes.size() - atEntry); },
            [&] { test::zeroRange(file, at, std::min<std::size_t>(24, bytes.size() - at)); },
            [&] { test::flipBit(file, at, static_cast<int>(random() % 8)); },
            [&] { test::flipBit(file, bytes.size() - 1 - at % entryBytes, static_cast<int>(random() % 8)); },
            [&] { file = intact.at("t-0/" + test::segmentName(0, suffix)); }};
        faults.at(random() % faults.size())();
    }
}

/// Compares the rows between two times with those of the plain list, which uses no index.
void compareBetweenTimes(const std::shared_ptr<const core::RecordList>& list, std::int64_t since, std::int64_t until)
{
    const core::ListQuery query{core::BatchFilter::ofTimes({since}, {until})};
    const Places expected = plainMerge(*list, query);
    const core::TimeOrder order(list, query, core::TimestampMs{since});
    QVERIFY(order.after({}, SIZE_MAX, contextIn2025()).value() == expected);
    QVERIFY(order.before(core::TimePlace::end(), SIZE_MAX, contextIn2025()).value() == expected);
}

/// With empty partitions up to 6,000, so that each has little memory in a merge.
std::shared_ptr<const core::RecordList> widened(const std::shared_ptr<const core::RecordList>& list)
{
    const std::size_t withRecords = list->names().size();
    const auto empty =
        std::make_shared<const core::ListedPartition>("", core::PartitionDir(), core::InternalDecoder("t"));
    return std::make_shared<const core::RecordList>(
        std::vector<std::string>(6000), [=](std::size_t number, const core::RunContext& context) {
            return number < withRecords ? list->open(number, context) : core::Result<core::RecordList::Shared>(empty);
        });
}

/// All that an entry tells of its record.
void describeEntry(const core::ListEntry& entry, std::string& out)
{
    const auto text = [](const std::optional<core::Bytes>& bytes) { return bytes ? core::textOf(*bytes) : "null"; };
    out += fmt::format("{} {} {} {}", entry.place.partition, entry.place.pos, entry.place.index,
                       static_cast<int>(entry.kind));
    if (const core::Record* const record = entry.record) {
        out += fmt::format(" {} {} {} {} {} {} {} {}", record->offset.value, record->timestamp.value, record->sequence,
                           record->pos, record->length, record->headersCount, text(record->key), text(record->value));
        for (const core::RecordHeader& header : record->headers) {
            out += fmt::format(" {}={}", text(header.key), text(header.value));
        }
    }
}

std::vector<std::string> mergedText(const std::shared_ptr<const core::RecordList>& list, const core::ListQuery& query,
                                    unsigned threads)
{
    std::vector<std::string> rows;
    std::ignore = core::TimeOrder(list, query).merge({}, contextIn2025(threads), describeEntry, [&](const auto& row) {
        rows.push_back(fmt::format("{} {}", row.time, row.text));
        return true;
    });
    return rows;
}

std::vector<std::string> plainlyMergedText(const core::RecordList& list, const core::ListQuery& query)
{
    std::map<core::ListPlace, std::string> texts;
    std::ignore = list.read(query, {}, list.end(), {}, [&](const core::ListEntry& entry) {
        describeEntry(entry, texts[entry.place]);
        return true;
    });
    std::vector<std::string> rows;
    for (const core::TimePlace& row : plainMerge(list, query)) {
        rows.push_back(fmt::format("{} {}", row.time, texts.at(row.place)));
    }
    return rows;
}

std::string partitionsInOrder(const std::vector<std::vector<std::int64_t>>& times)
{
    test::FileMap files;
    for (std::size_t partition = 0; partition < times.size(); ++partition) {
        test::PartitionBuilder builder("t", static_cast<std::int32_t>(partition));
        for (const std::int64_t time : times[partition]) {
            builder.segment().batch({.records = {{.timestamp = time}}});
        }
        files.merge(builder.rootFiles(false).files());
    }

    const core::TimeOrder order(topicIn(core::memoryDirectory(files), times.size()), {});
    const Places rows = order.after({}, SIZE_MAX, contextIn2025()).value();
    std::string text = order.before(core::TimePlace::end(), SIZE_MAX, contextIn2025()).value() == rows ? "" : "differ ";
    for (const core::TimePlace& row : rows) {
        text += std::to_string(row.place.partition);
    }
    return text;
}

} // namespace

class TestTimeOrder : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void equalsAPlainMerge()
    {
        for (unsigned seed = 0; seed < 3; ++seed) {
            // The last partition cannot be opened.
            const auto list = topicIn(core::memoryDirectory(randomTopic(seed, 4, /*goesBack=*/true)), 5);
            compareWithPlainMerge(list, {});
            compareWithPlainMerge(list, {core::parseBatchFilter("key = k7").filter});
            compareWithPlainMerge(list, {.latest = core::findLatestRecords(*list, {}, {}).value()});
        }
    }

    void corruptDataKeepsItsTurn()
    {
        test::FileMap files = randomTopic(3, 2, /*goesBack=*/true);
        for (auto& [name, bytes] : files) {
            if (name.ends_with(".log")) {
                test::zeroRange(bytes, bytes.size() / 3, 150);
                test::flipBit(bytes, bytes.size() * 2 / 3);
                test::cutTo(bytes, bytes.size() - 7);
            }
        }
        compareWithPlainMerge(topicIn(core::memoryDirectory(files), 2), {});
    }

    void wrongIndexesHideNoRecord_data()
    {
        QTest::addColumn<std::string>("suffix");
        QTest::addColumn<std::string>("fault");
        for (const char* const suffix : {".timeindex", ".index"}) {
            for (const char* const fault : {"empty", "cut", "garbage", "padded", "of the first segment"}) {
                QTest::addRow("%s %s", suffix, fault) << std::string(suffix) << std::string(fault);
            }
        }
    }

    void wrongIndexesHideNoRecord()
    {
        QFETCH(std::string, suffix);
        QFETCH(std::string, fault);
        test::FileMap files = randomTopic(4, 2, /*goesBack=*/false);
        const test::ByteVector first = files.at("t-0/" + test::segmentName(0, suffix));
        for (auto& [name, bytes] : files) {
            test::ByteVector padded = bytes;
            test::appendZeros(padded, 2400);
            const std::map<std::string, test::ByteVector> wrong = {
                {"empty", {}},
                {"cut", {bytes.begin(), bytes.begin() + std::min(24L, std::ssize(bytes))}},
                {"garbage", test::garbage(240)},
                {"padded", padded},
                {"of the first segment", first}};
            bytes = name.ends_with(suffix) ? wrong.at(fault) : bytes;
        }
        compareWithPlainMerge(topicIn(core::memoryDirectory(files), 2), {});
    }

    void noIndexChangesWhichRecordsLieBetweenTwoTimes_data()
    {
        QTest::addColumn<unsigned>("seed");
        for (unsigned seed = 0; seed < 30; ++seed) {
            QTest::addRow("seed %u", seed) << seed;
        }
    }

    void noIndexChangesWhichRecordsLieBetweenTwoTimes()
    {
        QFETCH(unsigned, seed);
        std::mt19937 random(seed);
        test::FileMap files = randomTopic(seed, 4, /*goesBack=*/true);
        damageIndexes(files, random);

        const auto list = topicIn(core::memoryDirectory(files), 4);
        for (std::int64_t since = kFirstTime; since < kFirstTime + 3000; since += 170) {
            compareBetweenTimes(list, since, random() % 2 == 0 ? INT64_MAX : since + 600);
        }
    }

    void corruptDataWithoutIndexesCanHaveAnyTime()
    {
        test::PartitionBuilder builder("t");
        test::SegmentBuilder& first = builder.rootFiles(false).segment();
        for (const std::int64_t ms : {1, 9, 2}) {
            first.batch({.records = {{"k", "value", kFirstTime + ms}}});
        }
        builder.segment().batch({.records = {{"k", "value", kFirstTime + 3}}});
        test::FileMap files = builder.files();
        test::flipBit(files.at(builder.path(0, ".log")), first.batches()[1].end() - 2);
        files.erase(builder.path(0, ".timeindex"));

        const auto list = topicIn(core::memoryDirectory(files), 1);
        QVERIFY(!plainMerge(*list, {core::BatchFilter::ofTimes({kFirstTime + 5}, {INT64_MAX})}).empty());
        compareBetweenTimes(list, kFirstTime + 5, INT64_MAX);
    }

    void oneTimestampInTheFutureHoldsNothingBack()
    {
        QCOMPARE(partitionsInOrder({{10, kYear2100, 30, 50}, {20, 40, 60}}), "0010101");
        QCOMPARE(partitionsInOrder({{10, INT64_MAX, 30}, {20, 40}}), "00101");
        // Where timestamps rise, they all count.
        QCOMPARE(partitionsInOrder({{10, kYear2100, kYear2100 + 2}, {20, kYear2100 + 1, INT64_MAX}}), "010101");
    }

    void aLateMarkerHoldsNothingBack()
    {
        // Transactions of one record, a second apart. Their markers are of a day later, or of a moment later.
        for (const std::int64_t lead : {core::kMsPerDay, std::int64_t{700}}) {
            const QTemporaryDir home;
            for (std::int32_t partition = 0; partition < 2; ++partition) {
                test::PartitionBuilder builder("t", partition);
                std::int64_t time = kFirstTime + 500 * std::int64_t{partition};
                for (int segment = 0; segment < 4; ++segment) {
                    test::SegmentBuilder& log = builder.segment().producer(7, 0, /*transactional=*/true);
                    for (int transaction = 0; transaction < 10; ++transaction, time += 1000) {
                        log.timestamps(time, 0).records(1, 5000).timestamps(time + lead, 0).marker(1, 7, 0);
                    }
                }
                test::writeFiles(home.path().toStdString(), builder.rootFiles(false).files());
            }
            const core::TimeOrder order(topicIn(core::openPath(home.path().toStdString()).value().directory, 2), {});
            const Places rows = order.after({}, SIZE_MAX, contextIn2025()).value();

            std::string partitions;
            for (const core::TimePlace& row : std::span(rows).first(8)) {
                partitions += std::to_string(row.place.partition);
            }
            QCOMPARE(partitions, lead == core::kMsPerDay ? "00110011" : "01001100");
            QVERIFY(order.before(core::TimePlace::end(), SIZE_MAX, contextIn2025()).value() == rows);

            // The time indexes have only the late markers, yet a later jump does not read from the start again.
            core::ReadCounter counter;
            const auto time = core::TimePlace::at(kFirstTime + 35'000);
            const auto at = std::ranges::lower_bound(rows, time);
            QCOMPARE(at->time, time.time);
            QVERIFY(order.after(time, 4, contextIn2025()).value() == Places(at, at + 4));
            for (const auto& [path, bytes] : counter.take()) {
                QVERIFY(bytes == 0 || !path.ends_with(test::segmentName(0, ".log")));
            }
        }
    }

    void aJumpReadsOnlyTheSegmentsAroundItsTime()
    {
        const QTemporaryDir home;
        for (std::int32_t partition = 0; partition < 3; ++partition) {
            test::PartitionBuilder builder("t", partition);
            for (std::int64_t segment = 0; segment < 10; ++segment) {
                test::SegmentBuilder& log = builder.segment().timestamps(kFirstTime + 1000 * segment, 1);
                for (int batch = 0; batch < 100; ++batch) {
                    log.records(10, 400);
                }
            }
            test::writeFiles(home.path().toStdString(), builder.rootFiles(false).files());
        }
        const core::TimeOrder order(topicIn(core::openPath(home.path().toStdString()).value().directory, 3), {});

        core::ReadCounter counter;
        const auto logsRead = [&counter](std::uint64_t beyondBytes) {
            std::set<std::string> names;
            for (const auto& [path, bytes] : counter.take()) {
                if (path.ends_with(".log") && bytes > beyondBytes) {
                    names.insert(path.substr(path.rfind('/') + 1));
                }
            }
            return names;
        };
        QCOMPARE(order.after({}, 50, contextIn2025()).value().size(), 50U);
        QVERIFY(logsRead(0) == std::set{test::segmentName(0, ".log")});

        const auto time = core::TimePlace::at(kFirstTime + 6500);
        QCOMPARE(order.after(time, 50, contextIn2025()).value().front().time, time.time);
        QCOMPARE(order.before(time, 50, contextIn2025()).value().back().time, time.time - 1);
        constexpr std::uint64_t kAroundLastBatch = 16 << 10; // which confirms the time index of a skipped segment
        QVERIFY(logsRead(kAroundLastBatch) == std::set{test::segmentName(6000, ".log")});
        QVERIFY(std::abs(order.shareOf(time, contextIn2025()).value() - 0.65) < 0.01);
        QVERIFY(std::abs(order.placeAt(0.65, contextIn2025()).value().time - time.time) <= 10);
    }

    void largeBatchesKeepAllTheirRecords()
    {
        std::mt19937 random(7);
        const auto maybe = [&random](std::string text) {
            return random() % 9 == 0 ? std::nullopt : std::optional(text);
        };
        test::FileMap files;
        for (std::int32_t partition = 0; partition < 3; ++partition) {
            test::PartitionBuilder builder("t", partition);
            test::SegmentBuilder& log = builder.rootFiles(false).segment();
            std::int64_t time = kFirstTime;
            for (const std::int32_t records : {5000, 3, 1500, 1500}) {
                test::BuiltBatch batch{.codec = partition == 0 ? core::CodecId::None : core::CodecId::Zstd,
                                       .producerId = 7,
                                       .producerEpoch = 0,
                                       .baseSequence = INT32_MAX - 900};
                for (std::int32_t number = 0; number < records; ++number) {
                    const std::size_t valueBytes = random() % 700 == 0 ? 20'000 : random() % 40;
                    time += static_cast<std::int64_t>(random() % 9) - 3;
                    batch.records.push_back({maybe(fmt::format("k{}", random() % 3)),
                                             maybe(fmt::format("{:{}}", random(), valueBytes + 1)), time, 2 * number,
                                             std::vector<test::BuiltHeader>(random() % 3, {"h", maybe("")})});
                }
                batch.count = partition == 2 ? records + 1 : records; // a row says that one cannot be decoded
                log.batch(batch);
            }
            files.merge(builder.files());
        }

        const auto list = widened(topicIn(core::memoryDirectory(files), 3));
        for (const char* const filter : {"", "key = k1"}) {
            const core::ListQuery query{core::parseBatchFilter(filter).filter};
            const std::vector<std::string> expected = plainlyMergedText(*list, query);
            QVERIFY(expected.size() > 5000);
            QVERIFY(mergedText(list, query, 1) == expected);
            QVERIFY(mergedText(list, query, 3) == expected);
        }
    }

    void aLargeBatchIsNotReadAgainForEachFewRows()
    {
        test::PartitionBuilder builder("t");
        builder.rootFiles(false).segment().codec(core::CodecId::Zstd).records(10'000, 80);
        const QTemporaryDir home;
        test::writeFiles(home.path().toStdString(), builder.files());
        const auto one = topicIn(core::openPath(home.path().toStdString()).value().directory, 1);
        const auto list = widened(one);

        // Once for the first rows and once for the rest. The list and its cursor each open the file.
        core::ReadCounter counter;
        QCOMPARE(mergedText(list, {}, 1).size(), 10'000U);
        const std::uint64_t logBytes = one->open(0, {}).value()->dir.logBytes();
        for (const auto& [path, bytes] : counter.take()) {
            QVERIFY(!path.ends_with(".log") || bytes <= 4 * logBytes);
        }
    }

    void largeRecordsAreRenderedInTheirTurn()
    {
        constexpr std::size_t kPartitions = 120;
        constexpr std::size_t kValueBytes = 1'000'000;
        test::PartitionBuilder builder("t");
        builder.rootFiles(false).segment().codec(core::CodecId::Lz4).records(1, kValueBytes).records(1, kValueBytes);
        const auto one = topicIn(core::memoryDirectory(builder.files()), 1);
        const auto list = std::make_shared<const core::RecordList>(
            std::vector<std::string>(kPartitions),
            [one](std::size_t, const core::RunContext& context) { return one->open(0, context); });

        std::size_t rendered = 0;
        std::size_t taken = 0;
        std::size_t mostAhead = 0;
        const auto render = [&](const core::ListEntry& entry, std::string& out) {
            out += core::textOf(entry.record->value.value_or(core::Bytes()));
            ++rendered;
        };
        QVERIFY(core::TimeOrder(list, {}).merge({}, contextIn2025(), render, [&](const core::MergedRow& row) {
            mostAhead = std::max(mostAhead, rendered - taken);
            return row.text.size() == kValueBytes && row.partition == taken++ % kPartitions;
        }));
        QCOMPARE(taken, 2 * kPartitions);
        QCOMPARE(rendered, taken);
        QVERIFY(mostAhead < 50);
    }

    void aSegmentThatChangesDuringTheMergeLosesNoRowSilently_data()
    {
        // The new log has batches of the same size, so the merge would find one where it left off.
        QTest::addColumn<bool>("isActive");
        QTest::addColumn<int>("batches"); // 400 before; 0 removes the file
        QTest::addColumn<int>("gap");     // between them
        QTest::addColumn<std::string>("expected");
        QTest::newRow("compacted") << false << 200 << 10 << std::string("unreadable");
        QTest::newRow("cut") << false << 300 << 0 << std::string("unreadable");
        QTest::newRow("removed") << false << 0 << 0 << std::string("unreadable");
        QTest::newRow("replaced by a longer one") << true << 500 << 10 << std::string("unreadable");
        QTest::newRow("replaced by a copy") << false << 400 << 0 << std::string("4010 records");
        QTest::newRow("grown") << true << 500 << 0 << std::string("5000 records");
    }

    void aSegmentThatChangesDuringTheMergeLosesNoRowSilently()
    {
        QFETCH(bool, isActive);
        QFETCH(int, batches);
        QFETCH(int, gap);
        QFETCH(std::string, expected);
        const auto filesOf = [isActive](int count, int offsetsBetween) {
            test::PartitionBuilder builder("t");
            test::SegmentBuilder& log = builder.rootFiles(false).segment();
            for (int batch = 0; batch < count; ++batch) {
                log.batch({.records = std::vector<test::BuiltRecord>(10, {"k", std::string(20, 'v'), kFirstTime})});
                log.gap(offsetsBetween);
            }
            if (!isActive) {
                builder.segment(4000).records(10);
            }
            return builder.files();
        };
        const QTemporaryDir home;
        const std::string root = home.path().toStdString();
        test::writeFiles(root, filesOf(400, 0));
        const core::TimeOrder order(topicIn(core::openPath(root).value().directory, 1), {});

        const std::string log = "t-0/" + test::segmentName(0, ".log");
        std::string kinds;
        const auto render = [](const core::ListEntry& entry, std::string& out) {
            out += entry.kind == core::ListEntry::Kind::Unreadable ? 'u' : 'r';
        };
        QVERIFY(order.merge({}, contextIn2025(), render, [&](const core::MergedRow& row) {
            kinds += row.text;
            if (kinds.size() == 25) {
                std::filesystem::remove(root + '/' + log);
                if (batches > 0) {
                    test::writeFiles(root, {{log, filesOf(batches, gap).at(log)}});
                }
            }
            return true;
        }));

        const bool hasFailure = std::ranges::count(kinds, 'u') == 1;
        QCOMPARE(hasFailure ? "unreadable" : fmt::format("{} records", kinds.size()), expected);
        QVERIFY(isActive || kinds.ends_with("rrrrrrrrrr")); // the next segment is still listed
    }

    void thePlainListAlsoTellsOfASegmentThatVanishes()
    {
        test::PartitionBuilder builder("t");
        builder.rootFiles(false).segment().records(5).records(5);
        builder.segment().records(2);
        const QTemporaryDir home;
        test::writeFiles(home.path().toStdString(), builder.files());
        const auto list = topicIn(core::openPath(home.path().toStdString()).value().directory, 1);

        int left = 7;
        const auto edge = list->read({}, {}, list->end(), {}, [&left](const core::ListEntry&) { return --left > 0; });
        std::filesystem::remove(home.path().toStdString() + '/' + builder.path(0, ".log"));
        std::string kinds;
        QVERIFY(list->read({}, edge.value().place, list->end(), {}, [&kinds](const core::ListEntry& entry) {
            kinds += entry.kind == core::ListEntry::Kind::Unreadable ? 'u' : 'r';
            return true;
        }));
        QCOMPARE(kinds, "urr");
    }

    void aStopEndsTheMerge()
    {
        const core::TimeOrder order(topicIn(core::memoryDirectory(randomTopic(5, 4, /*goesBack=*/false)), 4), {});
        const std::size_t all = order.after({}, SIZE_MAX, contextIn2025()).value().size();
        const std::stop_source stop;
        std::size_t taken = 0;
        const auto merged = order.merge(
            {}, {.stop = stop.get_token()}, [](const core::ListEntry&, std::string& out) { out += 'r'; },
            [&](const core::MergedRow&) {
                std::stop_source(stop).request_stop();
                return ++taken > 0;
            });
        QVERIFY(!merged && merged.error().code == core::Errc::Cancelled && taken < all / 2);
        QCOMPARE(order.after({}, SIZE_MAX, contextIn2025()).value().size(), all);
    }

    void theKeyTableKeepsTheLastRecordOfEachKey()
    {
        // Keys of every length up to three words, which differ in one byte or only in their length.
        core::KeyTable table;
        std::vector<core::KeyedRecord> records;
        std::map<std::string, core::LatestRecord> expected;
        for (std::uint64_t place = 0; place < 40'000; ++place) {
            const std::uint64_t dice = core::mixed(place);
            std::string key(dice % 25, '\0');
            if (!key.empty()) {
                key[(dice >> 8U) % key.size()] = static_cast<char>((dice >> 16U) % 64);
            }
            records.push_back(table.hashed(std::as_bytes(std::span(key)), place, place % 3 == 0));
            expected[key] = {place, expected.contains(key) ? expected[key].earlier + 1 : 0, place % 3 == 0};
        }
        QVERIFY(!core::KeyTable().add(records, expected.size() - 1));
        QVERIFY(table.add(records, expected.size()));

        const std::vector<core::LatestRecord> latest = std::move(table).takeLatest();
        QCOMPARE(latest.size(), expected.size());
        for (const auto& [key, record] : expected) {
            const auto found = std::ranges::lower_bound(latest, record.place, {}, &core::LatestRecord::place);
            QVERIFY(found != latest.end() && found->place == record.place);
            QVERIFY(found->earlier == record.earlier && found->isTombstone == record.isTombstone);
        }
    }

    void aSearchForOneKeyHoldsOnlyThatKey()
    {
        const auto list = topicIn(core::memoryDirectory(randomTopic(6, 2, /*goesBack=*/false)), 2);
        const auto all = core::findLatestRecords(*list, {}, {}).value();

        // Under the second filter, early records of the key match, and its latest ones do not.
        for (const char* const text : {"key = k7", "key = k7 and offset < 120"}) {
            const core::BatchFilter search = core::parseBatchFilter(text).filter;
            const auto sought = core::findLatestRecords(*list, {.mostKeys = 2, .search = search}, {});
            QVERIFY(sought && sought.value()->keys() > 0);
            QVERIFY(plainMerge(*list, {.filter = search, .latest = sought.value()}) ==
                    plainMerge(*list, {.filter = search, .latest = all}));
        }
    }

    void theLimitOnKeysCountsAllPartitions()
    {
        const auto list = topicIn(core::memoryDirectory(randomTopic(6, 2, /*goesBack=*/false)), 2);
        const auto keys = static_cast<std::size_t>(core::findLatestRecords(*list, {}, {}).value()->keys());
        QVERIFY(core::findLatestRecords(*list, {.mostKeys = keys}, {}));
        QCOMPARE(core::findLatestRecords(*list, {.mostKeys = keys - 1}, {}).error().code, core::Errc::Refused);
    }
};

QTEST_GUILESS_MAIN(TestTimeOrder)
#include "tst_time_order.moc"
