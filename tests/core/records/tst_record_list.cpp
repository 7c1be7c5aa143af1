#include <QTest>

#include <fmt/format.h>

#include "core/records/query/find_query.h"
#include "core/records/query/match_count.h"
#include "core/records/query/record_list.h"
#include "tests/support/bytes.h"
#include "tests/support/damage.h"
#include "tests/support/partition_builder.h"

namespace {

using Rows = core::ListQuery::Rows;
using Kind = core::ListEntry::Kind;

core::RecordList listOf(const test::FileMap& files, const std::vector<std::string>& dirs)
{
    const auto open = [directory = core::memoryDirectory(files),
                       dirs](std::size_t number, const core::RunContext&) -> core::Result<core::RecordList::Shared> {
        const auto partition = core::glancePartition(directory, dirs[number], core::readRoot(*directory).value());
        if (!partition) {
            return partition.error();
        }
        return std::make_shared<const core::ListedPartition>(dirs[number], partition.value(),
                                                             core::InternalDecoder("t"));
    };
    return {dirs, open};
}

core::ListQuery queryOf(const std::string& filter, Rows rows = Rows::Records)
{
    return {core::parseBatchFilter(filter).filter, rows};
}

/// A record is its offset; anything else is a letter and its first offset.
std::string nameOf(const core::ListEntry& entry)
{
    switch (entry.kind) {
    case Kind::Record:
        return fmt::format("{} ", entry.record->offset.value);
    case Kind::Batch:
        return fmt::format("B{} ", entry.batch.header.baseOffset.value);
    case Kind::Damage:
        return fmt::format("D{} ", core::valueOf(entry.damage->expected).value_or(-1));
    case Kind::ConsumerStop:
        return fmt::format("S{} ", entry.batch.header.baseOffset.value);
    default:
        return "? ";
    }
}

std::string between(const core::RecordList& list, const core::ListQuery& query, const core::ListPlace& from,
                    const core::ListPlace& to)
{
    std::string names;
    std::ignore = list.read(query, from, to, {}, [&](const core::ListEntry& entry) {
        names += nameOf(entry);
        return true;
    });
    return names;
}

std::string all(const core::RecordList& list, const core::ListQuery& query)
{
    return between(list, query, {}, list.end());
}

/// Segments of about 600 KiB, with a hole, a CRC mismatch and an incomplete batch. Each value contains a valid batch.
test::FileMap damagedLog()
{
    test::PartitionBuilder builder("t");
    const std::string nested = test::asText(test::SegmentBuilder(7).records(1, 4000).log());
    for (int segment = 0; segment < 2; ++segment) {
        test::SegmentBuilder& log = builder.segment();
        for (int i = 0; i < 50; ++i) {
            const std::string value = segment == 0 ? nested : std::string(4000, 'v');
            log.batch({.records = {{"a", value, 1}, {"b", value, 2}, {i % 20 == 0 ? "rare" : "c", value, 3}}});
        }
    }
    test::FileMap files = builder.files();
    test::ByteVector& log = files[builder.path(150, ".log")];
    test::zeroRange(log, 300'000, 40'000);
    test::flipBit(log, 500'000);
    test::cutTo(log, log.size() - 5);
    return files;
}

} // namespace

class TestRecordList : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void countsInPiecesWhatOneReadLists()
    {
        const core::RecordList list = listOf(damagedLog(), {"t-0"});
        const core::ListQuery query = queryOf("key != b");
        std::vector<core::MatchSpread::Cell> listed;
        QVERIFY(list.read(query, {}, list.end(), {}, [&listed](const core::ListEntry& entry) {
            if (entry.kind == Kind::Record) {
                listed.push_back({.offset = entry.record->offset.value, .matches = 1});
            }
            return true;
        }));

        int pieces = 0;
        const core::CountOptions options{
            .withPlaces = true, .advanced = [&pieces](const core::MatchCount&) { ++pieces; }, .leastPieceBytes = 1};
        const core::MatchCount count = core::countMatches(list, query, options, {.threads = 2}).value();
        QCOMPARE(pieces, 16);
        QVERIFY(count.hasGaps && count.rows == std::ssize(listed) && count.spread.cells() == listed);
    }

    void aLoneMatchStaysAmongVeryMany()
    {
        core::MatchSpread spread;
        for (std::int64_t offset = 0; offset < 120'000; ++offset) {
            spread.add({.offset = offset, .matches = 1});
        }
        spread.add({.offset = 5'000'001, .matches = 1});
        std::int64_t matches = 0;
        for (const core::MatchSpread::Cell& cell : spread.cells()) {
            matches += cell.matches;
        }
        QVERIFY(spread.cells().size() <= core::MatchSpread::kMostCells);
        QVERIFY(matches == 120'001 && spread.cells().back().offset == 5'000'001);
    }

    void anExtendedSearchKeepsItsMeaning()
    {
        const std::string value = R"({"a b": "x or y", "c.d": 1, "list": [{"n": "and"}], "url": "/p?q=1"})";
        const std::vector<std::byte> keyBytes = test::ofText("k");
        const std::vector<std::byte> valueBytes = test::ofText(value);
        const core::Record record{.key = keyBytes, .value = valueBytes};
        const auto matches = [&record](const std::string& search) {
            const core::ParsedBatchFilter parsed = core::parseSearch(search);
            return !parsed.filter.empty() && parsed.filter.matches({}, record);
        };
        const std::vector<std::pair<core::RecordField, std::string>> fields = {
            {{.path = {"a b"}}, "x or y"},
            {{.path = {"c.d"}}, "1"},
            {{.path = {"list", "0", "n"}}, "and"},
            {{.part = core::RecordField::Part::Key}, "k"}};

        for (const auto& [field, content] : fields) {
            const std::string condition = core::fieldEqualsFilter(field, content);
            for (const char* const typed : {"", "key:k", "re:l.st", "x or y", "key = k or key = z", "url: /p?q=1"}) {
                const std::string narrowed = core::extendedSearch(typed, condition, false);
                const std::string excluded = core::extendedSearch(typed, condition, true);
                QVERIFY2(matches(narrowed), narrowed.c_str());
                QVERIFY2(!core::parseSearch(excluded).fault && !matches(excluded), excluded.c_str());
            }
            QVERIFY(!matches(core::extendedSearch("key:z", condition, false)));
        }
    }

    void listsWhatIsThere()
    {
        test::PartitionBuilder builder("t");
        test::SegmentBuilder& first = builder.segment().records(2).records(2).records(2).records(1);
        builder.segment().emptyBatch(1).codec(core::CodecId::Lz4).records(2);
        test::FileMap files = builder.files();
        test::ByteVector& log = files[builder.path(0, ".log")];
        test::flipBit(log, first.batches()[0].end() - 3);
        test::zeroRange(log, first.batches()[2].pos, first.batches()[2].size);
        const core::RecordList list = listOf(files, {"absent-0", "t-0"});
        QCOMPARE(all(list, {}), "? B0 0 1 2 3 D4 6 B7 9 10 ");
        QCOMPARE(all(list, queryOf("", Rows::Batches)), "? B0 B2 D4 B6 B7 B9 ");
        QCOMPARE(all(list, queryOf("key = k1")), "? B0 1 3 D4 10 "); // the hole may hide a match
        QCOMPARE(all(list, queryOf("codec = lz4")), "? 9 10 ");
    }

    void asAConsumerItEndsAtTheOpenTransaction()
    {
        test::PartitionBuilder builder("t");
        builder.logStart(1).segment().records(2).producer(5, 0, true).records(2).producer(6, 0, true).records(1);
        builder.segment().marker(0, 5, 0).marker(1, 6, 0).producer(7, 0, true).records(1).noProducer().records(1);
        const core::RecordList list = listOf(builder.files(), {"t-0"});
        QCOMPARE(all(list, queryOf("", Rows::ReadCommitted)), "1 4 S7 ");
        QCOMPARE(all(list, queryOf("aborted and data")), "2 3 ");
    }

    void pagesJoinInBothDirections_data()
    {
        QTest::addColumn<QString>("index");
        QTest::addColumn<QString>("filter");
        QTest::newRow("intact index") << "intact"
                                      << "";
        QTest::newRow("no index") << "absent"
                                  << "";
        QTest::newRow("corrupt index") << "corrupt"
                                       << "";
        QTest::newRow("rare matches") << "intact"
                                      << "key = rare";
    }

    void pagesJoinInBothDirections()
    {
        QFETCH(QString, index);
        QFETCH(QString, filter);
        test::FileMap files = damagedLog();
        for (const std::int64_t base : {0, 150}) {
            const std::string path = "t-0/" + test::segmentName(base, ".index");
            for (std::size_t at = 4; index == u"corrupt" && at < files[path].size(); at += core::kOffsetEntryBytes) {
                test::flipBit(files[path], at + 3, 2);
            }
            if (index == u"absent") {
                files.erase(path);
            }
        }
        const core::RecordList list = listOf(files, {"t-0", "absent-0", "t-0"});
        const core::ListQuery query = queryOf(filter.toStdString());
        const std::string expected = all(list, query);
        QVERIFY(expected.starts_with(filter.isEmpty() ? "0 1 2 3 " : "2 62 122 152 "));
        constexpr std::size_t kPage = 17;
        constexpr std::uint64_t kBytes = 400'000;
        std::string forward;
        for (core::ListEdge edge; !edge.last;) {
            std::size_t left = kPage;
            const auto take = [&](const core::ListEntry& entry) {
                forward += nameOf(entry);
                return --left > 0;
            };
            edge = list.read(query, edge.place, list.end(), {}, take, kBytes).value();
        }
        QCOMPARE(forward, expected);
        std::string backward;
        for (core::ListEdge edge{list.end()}; !edge.last;) {
            const core::ListPlace to = edge.place;
            edge = list.findBack(query, to, kPage, {}, kBytes).value();
            const std::string page = between(list, query, edge.place, to);
            QVERIFY(std::cmp_less_equal(std::ranges::count(page, ' '), kPage));
            backward.insert(0, page);
        }
        QCOMPARE(backward, expected);
        for (const double share : {0.0, 0.1, 0.255, 0.5, 0.8, 0.999, 1.0}) {
            const core::ListPlace place = list.placeAt(share, {});
            QCOMPARE(between(list, query, {}, place) + between(list, query, place, list.end()), expected);
        }
    }

    void aStoppedReadIsAnError()
    {
        const core::RecordList list = listOf(damagedLog(), {"t-0"});
        std::stop_source stop;
        const auto stopNow = [&stop](const core::ListEntry&) { return stop.request_stop(); };
        QVERIFY(!list.read({}, {}, list.end(), {.stop = stop.get_token()}, stopNow));
        QVERIFY(!list.findBack({}, list.end(), 5, {.stop = stop.get_token()}));
    }
};

QTEST_APPLESS_MAIN(TestRecordList)
#include "tst_record_list.moc"
