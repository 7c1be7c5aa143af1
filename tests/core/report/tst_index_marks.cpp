// A picture of an index blames only bytes that are wrong, and draws nothing where the log has nothing.

#include <QtTest>
#undef slots // IndexView has a function of that name

#include "core/report/analyses/marked_place.h"
#include "core/report/indexes/index_entries.h"
#include "core/report/indexes/index_picture.h"
#include "tests/support/bytes.h"
#include "tests/support/checked.h"
#include "tests/support/damage.h"
#include "tests/support/fixtures.h"
#include "tests/support/walked.h"

namespace {

using core::IndexFile;

/// Three segments of 100 batches with one record each, and an index entry for every fourth batch.
test::PartitionBuilder threeSegments()
{
    test::PartitionBuilder builder;
    for (std::int64_t number = 0; number < 3; ++number) {
        test::SegmentBuilder& segment = builder.segment().timestamps(1'700'000'000'000 + number * 100'000, 1000);
        for (int batch = 0; batch < 100; ++batch) {
            segment.records(1, 1000);
        }
    }
    return builder;
}

struct CheckedIndexes {
    explicit CheckedIndexes(const test::FileMap& files)
        : partition(test::glanced(files, "orders-0"))
        , findings(test::checked(partition).findings)
    {
        std::vector<core::SegmentGlance> glances;
        for (const core::Segment& segment : partition.segments) {
            glances.push_back(core::glanceSegment(partition, segment));
        }
        health = core::indexHealth(partition, glances, core::glanceLogEnd(partition), findings);
    }

    const core::IndexFileHealth& first(IndexFile file) const { return health.segments.front().of(file); }

    core::PartitionDir partition;
    std::vector<core::Finding> findings;
    core::IndexHealth health;
};

} // namespace

class TestIndexMarks : public QObject {
    Q_OBJECT

private Q_SLOTS:
    /// The changed value lies between those of the next two entries, so it is out of order with only one of them.
    void ofTwoEntriesOutOfOrderOnlyTheWrongOneIsMarked_data()
    {
        QTest::addColumn<IndexFile>("file");
        QTest::addColumn<std::size_t>("lastByteOfField");
        QTest::addColumn<int>("added");
        QTest::newRow("offset") << IndexFile::OffsetIndex << std::size_t{3} << 6;
        QTest::newRow("position") << IndexFile::OffsetIndex << std::size_t{7} << 6000;
        QTest::newRow("timestamp") << IndexFile::TimeIndex << std::size_t{7} << 6000;
        QTest::newRow("offset of a time") << IndexFile::TimeIndex << std::size_t{11} << 6;
    }

    void ofTwoEntriesOutOfOrderOnlyTheWrongOneIsMarked()
    {
        QFETCH(IndexFile, file);
        QFETCH(std::size_t, lastByteOfField);
        QFETCH(int, added);
        const test::PartitionBuilder builder = threeSegments();
        test::FileMap files = builder.files();
        test::ByteVector& index = files.at(builder.path(0, core::suffixOf(file)));
        const std::size_t pos = 5 * core::entryBytesOf(file) + lastByteOfField - 3;
        test::patch32(index, pos, core::loadBe<std::int32_t>(index.data() + pos) + added);

        const CheckedIndexes checked(files);
        QCOMPARE(checked.first(file).wrong, 1U);
        QVERIFY(checked.first(file).anyWrong(5, 6));
    }

    void anEntryOutOfOrderIsStillComparedWithItsBatch()
    {
        const test::PartitionBuilder builder = threeSegments();
        test::FileMap files = builder.files();
        test::ByteVector& index = files.at(builder.path(0, ".index"));
        const std::size_t pos = 5 * core::kOffsetEntryBytes + 4;
        test::patch32(index, pos, core::loadBe<std::int32_t>(index.data() + pos) + 6000);

        const CheckedIndexes checked(files);
        QVERIFY(std::ranges::count(checked.findings, "idx-position-not-batch-start", &core::Finding::id) == 1);
        QVERIFY(std::ranges::count(checked.findings, "idx-positions-not-increasing", &core::Finding::id) == 1);
    }

    void aFlippedFieldShouldBeWhatTheBrokerWrote_data()
    {
        QTest::addColumn<IndexFile>("file");
        QTest::addColumn<int>("lastByteOfField");
        QTest::newRow("timestamp") << IndexFile::TimeIndex << 7;
        QTest::newRow("offset of a time") << IndexFile::TimeIndex << 11;
        QTest::newRow("version") << IndexFile::TxnIndex << 1;
        QTest::newRow("producer") << IndexFile::TxnIndex << 9;
        QTest::newRow("first offset") << IndexFile::TxnIndex << 17;
        QTest::newRow("last offset") << IndexFile::TxnIndex << 25;
        QTest::newRow("last stable offset") << IndexFile::TxnIndex << 33;
    }

    void aFlippedFieldShouldBeWhatTheBrokerWrote()
    {
        QFETCH(IndexFile, file);
        QFETCH(int, lastByteOfField);
        const std::string segment = "/00000000000000000000";
        const std::string real =
            test::fixture("fetches/sample") + "/4.4.0-seed83/080-open-log-cut/data/case080-0" + segment;
        const std::string copy = "orders-0" + segment;
        for (const int bit : {4, 6, 9}) {
            test::FileMap files;
            for (const char* const suffix : {".log", ".index", ".timeindex", ".txnindex"}) {
                files[copy + suffix] = test::readFile(real + suffix);
            }
            const std::size_t last = 2 * core::entryBytesOf(file) + static_cast<std::size_t>(lastByteOfField);
            files.at(copy + std::string(core::suffixOf(file))).at(last - static_cast<std::size_t>(bit / 8)) ^=
                std::byte{1} << (bit % 8);

            const CheckedIndexes checked(files);
            QVERIFY(checked.first(file).worst() != nullptr);
            const core::Finding& finding = checked.first(file).worst()->finding;
            const core::Mark mark = core::readMarkedPlace(*checked.partition.directory, finding, 0, {}).value().mark;
            QVERIFY2(mark.end() == last + 1 && mark.stored && mark.right, finding.id.c_str());
            QCOMPARE(*mark.stored ^ *mark.right, 1 << bit);
        }
    }

    void aCutTimeIndexShowsTheEntriesThatItLacks()
    {
        const test::PartitionBuilder builder = threeSegments();
        test::FileMap files = builder.files();
        const test::ByteVector whole = files.at(builder.path(0, ".timeindex"));
        files.at(builder.path(0, ".timeindex")).resize(10 * core::kTimeEntryBytes + 4);

        const CheckedIndexes checked(files);
        const core::IndexFileHealth& file = checked.first(IndexFile::TimeIndex);
        QCOMPARE(file.wrong, 0U);
        const core::MarkedPlace place =
            core::readMarkedPlace(*checked.partition.directory, file.worst()->finding, 0, {}).value();
        QCOMPARE(place.mark, (core::Mark{10 * core::kTimeEntryBytes, 0}));

        const core::TimeIndexView original(whole, {0});
        QCOMPARE(place.missingCount, original.entries() - 10);
        QCOMPARE(place.missingEntries.at(0).timestamp.value, original.at(10).timestamp.value);
        QCOMPARE(place.missingEntries.at(0).offset.value, original.at(10).offset.value);
    }

    void aCutOffsetIndexIsMarkedAfterItsLastEntry()
    {
        test::PartitionBuilder builder;
        test::SegmentBuilder& segment = builder.segment();
        for (int batch = 0; batch < 100; ++batch) {
            segment.records(1, 5000);
        }
        test::FileMap files = builder.files();
        files.at(builder.path(0, ".index")).resize(10 * core::kOffsetEntryBytes);

        const CheckedIndexes checked(files);
        QCOMPARE(core::markOf(checked.first(IndexFile::OffsetIndex).worst()->finding, 0),
                 (core::Mark{10 * core::kOffsetEntryBytes, 0}));
    }

    void aWrongBatchLengthDoesNotSwallowTheEntriesBehindIt()
    {
        const test::PartitionBuilder builder = threeSegments();
        test::FileMap files = builder.files();
        test::ByteVector& log = files.at(builder.path(0, ".log"));
        const std::size_t batchBytes = log.size() / 100;
        test::patch32(log, 19 * batchBytes + 8, 9000);

        const CheckedIndexes checked(files);
        const std::vector<core::IndexRow> rows =
            core::readIndexRows(checked.partition, checked.health.segments.front(), IndexFile::OffsetIndex, 0, 20, {})
                .value();
        QCOMPARE(rows.size(), 20U);
        for (const core::IndexRow& row : rows) {
            QVERIFY(row.batch && row.batch->pos.value == row.position && row.batch->lastOffset == row.offset);
        }
    }

    void noBarCoversAMissingSegment()
    {
        const test::PartitionBuilder builder = threeSegments();
        test::FileMap files = builder.files();
        files.erase(builder.path(100, ".log"));

        const CheckedIndexes checked(files);
        const core::IndexAxis axis{0, 300, 0, 300, [](std::int64_t offset) { return static_cast<double>(offset); }};
        const core::IndexPicture picture = core::indexPicture(
            checked.health, [](std::size_t) { return nullptr; }, {}, 4096, axis);
        QCOMPARE(picture.holes.size(), 1U);
        QVERIFY(!picture.of(core::IndexFile::OffsetIndex).actual.empty());
        for (const core::IndexPicture::Bar& bar : picture.of(core::IndexFile::OffsetIndex).actual) {
            QVERIFY(bar.right <= 100 || bar.left >= 200);
        }
    }
};

QTEST_APPLESS_MAIN(TestIndexMarks)
#include "tst_index_marks.moc"
