// Which records a partition has for `records`, `find` and `stats`: the replica, the log start offset and the holes.

#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <filesystem>
#include <fmt/format.h>
#include <iterator>
#include <numeric>
#include <sstream>

#include "tests/cli/cli_run.h"
#include "tests/support/damage.h"
#include "tests/support/fixtures.h"
#include "tests/support/partition_builder.h"

namespace {

using test::Json;
using Offsets = std::vector<std::int64_t>;

test::CliRun runListing(const std::string& line)
{
    std::istringstream words(line);
    return test::runCli({std::istream_iterator<std::string>(words), {}});
}

Offsets listedOffsets(const std::string& line)
{
    Offsets offsets;
    for (const Json& row : runListing(line + " --jsonl").jsonLines()) {
        if (row.contains("offset") && !row.contains("found")) {
            offsets.push_back(row.at("offset"));
        }
    }
    return offsets;
}

Offsets offsetsBetween(std::int64_t first, std::int64_t last)
{
    Offsets offsets(static_cast<std::size_t>(last - first + 1));
    std::iota(offsets.begin(), offsets.end(), first);
    return offsets;
}

bool hasWords(const std::string& text, const std::string& words)
{
    return text.find(words) != std::string::npos;
}

/// A real broker wrote 100 records, and DeleteRecords then removed the first 60.
std::string purgedPartition()
{
    return test::fixture("account/cleaned-and-purged") + "/cleaned-and-purged/data/people-0";
}

/// Segments of 10 offsets each, in two batches.
test::PartitionBuilder segmentsOfTen(int segments)
{
    test::PartitionBuilder builder("t");
    for (int i = 0; i < segments; ++i) {
        builder.segment().records(5).records(5);
    }
    return builder;
}

class ListedFolder {
public:
    std::string path(const std::string& name = {}) const { return home_.path().toStdString() + '/' + name; }
    std::string write(const std::string& name, const test::FileMap& files) const
    {
        test::writeFiles(path(name), files);
        return path(name);
    }

private:
    QTemporaryDir home_;
};

} // namespace

class TestListedRecords : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void deletedRecordsAreLeftOut()
    {
        const std::string records = "records " + purgedPartition();
        for (const char* const options : {"", " --threads 1", " --order time", " --filter offset>=0", " --last 70",
                                          " --last 70 --order time", " --last 70 --filter offset>=0", " --from 10"}) {
            QCOMPARE(listedOffsets(records + options), offsetsBetween(60, 99));
            QVERIFY2(hasWords(runListing(records + options).err, " to 59) lie below"), options);
        }
        QCOMPARE(runListing(records + " --count").out, "40\n");
        QCOMPARE(std::ranges::count(runListing(records + " --csv").out, '\r'), 1 + 40);
        QCOMPARE(listedOffsets(records + "/00000000000000000000.log"), offsetsBetween(60, 99));
        QCOMPARE(listedOffsets("find " + purgedPartition() + " --filter offset>=0"), Offsets{60});
        QCOMPARE(runListing("stats " + purgedPartition() + " --json").json().at("rows").at(0).at("records"), 40);
        QCOMPARE(runListing(records + " --from 60").err, "");
        QVERIFY(hasWords(runListing(records + " --offset 7").err, "--include-deleted"));
    }

    void theLastRecordsCountNoDeletedOnes()
    {
        QVERIFY(hasWords(runListing("records " + purgedPartition() + " --last 50").err, "60 offsets (0 to 59)"));
    }

    void aFileBesideTheLogBringsNoDeletedRecordBack()
    {
        const ListedFolder home;
        const std::string dir = home.write("data", segmentsOfTen(1).logStart(4).files()) + "/t-0";
        const std::string log = home.write("old", segmentsOfTen(1).files()) + "/t-0/" + test::segmentName(0, ".log");
        std::filesystem::rename(log, log + ".deleted");
        for (const char* const options : {"", " --order time"}) {
            QCOMPARE(listedOffsets(fmt::format("records {} {}.deleted{}", dir, log, options)).size(), 6U + 10U);
        }
    }

    void aFutureCopyAddsNoRecordsInAnyOrder()
    {
        const ListedFolder home;
        const std::string data = home.write("data", segmentsOfTen(1).files());
        const std::string future = data + "/t-0." + std::string(32, 'a') + "-future";
        test::copyTree(data + "/t-0", future);
        for (const std::string options : {" --count", " --count --order time"}) {
            const test::CliRun count = runListing(fmt::format("records {}{}", data, options));
            QCOMPARE(count.out, "10\n");
            QVERIFY(hasWords(count.err, "-future are left out"));
            QCOMPARE(runListing(fmt::format("records {}{} --include-deleted", data, options)).out, "20\n");
            QCOMPARE(runListing(fmt::format("records {}{}", future, options)).out, "10\n");
        }
    }

    void aSearchInHeadersMissesNoFields()
    {
        test::PartitionBuilder builder("t");
        builder.segment().batch({.records = {{.value = "plain text", .headers = {{"source", "web"}}}}});
        const ListedFolder home;
        const test::CliRun count =
            runListing("records " + home.write("data", builder.files()) + " --filter source=web --count");
        QCOMPARE(count.out, "1\n");
        QCOMPARE(count.err, "");
    }

    void anOptionListsThemWithAMark()
    {
        const std::string records = "records " + purgedPartition() + " --include-deleted";
        const auto linesWith = [](const std::string& text, const std::string& mark) {
            int lines = 0;
            for (std::size_t at = text.find(mark); at != std::string::npos; at = text.find(mark, at + 1)) {
                ++lines;
            }
            return lines;
        };
        for (const std::string options : {"", " --order time", " --filter offset>=0"}) {
            QCOMPARE(listedOffsets(records + options), offsetsBetween(0, 99));
            QCOMPARE(linesWith(runListing(records + options).out, "[deleted"), 60);
            QCOMPARE(linesWith(runListing(records + options + " --jsonl").out, "\"belowLogStart\":true"), 60);
            QCOMPARE(linesWith(runListing(records + options + " --csv").out, ",true\r\n"), 60);
        }
        QCOMPARE(runListing(records + " --read-committed").exitCode, 2);
    }

    void theLogCanStartInsideABatchOfALaterSegment()
    {
        const ListedFolder home;
        const std::string dir = home.write("data", segmentsOfTen(3).logStart(13).files()) + "/t-0";
        for (const char* const options : {"", " --order time", " --filter offset>=0", " --read-committed"}) {
            QCOMPARE(listedOffsets("records " + dir + options), offsetsBetween(13, 29));
        }
        QCOMPARE(runListing("stats " + dir + " --json").json().at("rows").at(0).at("records"), 17);
    }

    void aCheckpointOfAnotherLogHidesNothing()
    {
        const ListedFolder home;
        const std::string data = home.write("data", segmentsOfTen(1).logStart(4).files());
        const std::string old = data + "/t-0." + std::string(32, 'a') + "-delete";
        std::filesystem::rename(data + "/t-0", old);
        QCOMPARE(listedOffsets("records " + old), offsetsBetween(0, 9));

        const std::string recreated = home.write("recreated", segmentsOfTen(1).logStart(500).files());
        QCOMPARE(listedOffsets("records " + recreated), offsetsBetween(0, 9));
    }

    void possiblyDeletedRecordsStay()
    {
        const ListedFolder home;
        test::copyTree(purgedPartition(), home.path("people-0"));
        const test::CliRun count = runListing("records " + home.path("people-0") + " --count");
        QCOMPARE(count.out, "100\n");
        QVERIFY(hasWords(count.err, "0 to 59 of people-0 are possibly deleted"));
    }

    void missingOffsetsAreNamed_data()
    {
        QTest::addColumn<int>("segment");
        QTest::addColumn<int>("batchesLeft"); // -1: not even the file
        QTest::addColumn<std::string>("gap");
        QTest::newRow("first segment") << 0 << -1 << std::string("0 to 9");
        QTest::newRow("middle segment") << 10 << -1 << std::string("10 to 19");
        QTest::newRow("last segment") << 20 << -1 << std::string("20 to 29");
        QTest::newRow("emptied") << 10 << 0 << std::string("10 to 19");
        QTest::newRow("cut at a batch") << 10 << 1 << std::string("15 to 19");
        QTest::newRow("lost end") << 20 << 1 << std::string("25 to 29");
    }

    void missingOffsetsAreNamed()
    {
        QFETCH(int, segment);
        QFETCH(int, batchesLeft);
        QFETCH(std::string, gap);
        const test::PartitionBuilder builder = segmentsOfTen(3);
        test::FileMap files = builder.files();
        test::ByteVector& log = files.at(builder.path(segment, ".log"));
        log.resize(log.size() / 2 * static_cast<std::size_t>(std::max(batchesLeft, 0)));
        if (batchesLeft < 0) {
            files.erase(builder.path(segment, ".log"));
        }
        const ListedFolder home;
        const std::string dir = home.write("data", files) + "/t-0";

        for (const char* const line : {"records", "records --count", "records --csv", "records --order time",
                                       "records --latest-per-key", "records --key nobody", "stats"}) {
            QVERIFY2(hasWords(runListing(line + (' ' + dir)).err, "no records at offsets " + gap), line);
        }
        QVERIFY(hasWords(runListing("find --key nobody " + dir).out, "no records at offsets " + gap));

        const Json rows = runListing("records --json " + dir).json().at("rows");
        const auto row = std::ranges::find_if(rows, [](const Json& each) { return each.contains("damaged"); });
        QVERIFY(row != rows.end());
        QCOMPARE(row->at("expectedOffset"), row - rows.begin());
        QCOMPARE(row->at("nextOffset"), segment + 10);
    }

    void aGapInsideASegmentIsNamedToo()
    {
        test::PartitionBuilder builder("t");
        builder.segment().records(5).gap(5).records(5);
        const ListedFolder home;
        const std::string dir = home.write("data", builder.files());
        for (const char* const options : {"", " --count", " --order time", " --key nobody"}) {
            QVERIFY2(hasWords(runListing("records " + dir + options).err, "no records at offsets 5 to 9"), options);
        }
    }

    void aRenamedSegmentIsNotMissing()
    {
        const std::string data = test::fixture("account/renamed-segment");
        QVERIFY(!hasWords(runListing("records --count " + data).err, "no records at"));
    }

    void compactionLeavesNothingMissing()
    {
        const std::string data = test::fixture("known/latest-per-key") + "/data";
        const ListedFolder home;
        test::copyTree(data + "/profiles-0", home.path("profiles-0"));
        for (const std::string& path : {data, home.path("profiles-0")}) {
            QVERIFY(!hasWords(runListing("records --count " + path).err, "no records at"));
        }
    }

    /// The steps of `check` export the end of a diverged replica before a start discards it.
    void aPrintedExportKeepsDeletedRecords()
    {
        const std::string steps = runListing("check " + test::fixture("known/diverged-longest-replica")).out;
        QVERIFY2(hasWords(steps, "seglens records ") && hasWords(steps, " --include-deleted"), steps.c_str());
    }

    /// After an unclean election, broker 2 wrote 20 records from offset 150 on. Broker 1 still has its 300 from there.
    void aDivergedReplicaIsNotReadThoughItIsLonger()
    {
        const std::string both = test::fixture("known/diverged-longest-replica");
        const std::string reversed = both + "/kafka-2/data/clicks-0 " + both + "/kafka-1/data/clicks-0";
        for (const std::string& paths : {both, reversed}) {
            for (const char* const options : {"", " --order time", " --latest-per-key"}) {
                const test::CliRun count = runListing("records --count " + paths + options);
                QCOMPARE(count.out, "170\n");
                QVERIFY(hasWords(count.err, "kafka-1/data/clicks-0 has up to 300 records"));
            }
            QCOMPARE(runListing("stats --json " + paths).json().at("rows").size(), 1U);
        }

        // The batches tell the epochs too.
        const ListedFolder home;
        test::copyTree(both, home.path("copy"));
        std::filesystem::remove(home.path("copy/kafka-2/data/clicks-0/leader-epoch-checkpoint"));
        QCOMPARE(runListing("records --count " + home.path("copy")).out, "170\n");
    }

    void theReplicaThatLacksLeastIsRead()
    {
        const test::PartitionBuilder whole = segmentsOfTen(4);
        test::FileMap withHole = whole.files();
        withHole.erase(whole.path(10, ".log"));
        test::FileMap corrupt = whole.files();
        test::zeroRange(corrupt.at(whole.path(10, ".log")), 0, 40);
        test::PartitionBuilder behind = segmentsOfTen(3);
        behind.segment().records(5);

        const ListedFolder home;
        const std::string records = "records " + home.write("a", withHole) + ' ' + home.write("b", corrupt) + ' ';
        const std::string withWhole = records + home.write("c", whole.files());
        QCOMPARE(listedOffsets(withWhole), offsetsBetween(0, 39));
        QVERIFY(!hasWords(runListing(withWhole).err, "left out"));

        const std::string withBehind = "records " + home.path("a") + ' ' + home.write("d", behind.files());
        QCOMPARE(listedOffsets(withBehind), offsetsBetween(0, 34));
        QVERIFY(hasWords(runListing(withBehind).err, "a/t-0 has up to 5 records that are left out (offsets 35 to 39)"));
    }

    /// The other partition makes the logs so large that their batches are not read for the choice.
    void aLookAtLargeLogsNamesTheReplicaThatHasTheCorruptRecords()
    {
        const test::PartitionBuilder whole = segmentsOfTen(2);
        test::FileMap corrupt = whole.files();
        corrupt.at(whole.path(0, ".log")).at(70) ^= std::byte{1}; // in the first batch
        test::PartitionBuilder large("t", 1);
        large.rootFiles(false).segment().records(1);

        const ListedFolder home;
        const std::string paths = home.write("a", corrupt) + ' ' + home.write("b", whole.files());
        home.write("b", large.files());
        std::filesystem::resize_file(home.path("b/" + large.path(0, ".log")), 300U << 20U);

        const std::string note = "b/t-0 has up to 5 records that are left out (offsets 0 to 4)";
        QVERIFY(hasWords(runListing("records --limit 8 " + paths).err, note));
        QVERIFY(hasWords(runListing("records --limit 8 --csv " + paths).err, note));
        QVERIFY(!hasWords(runListing("records --from 10 --limit 8 " + paths).err, "left out"));
    }

    void aTopicThatWasCreatedAgainReplacesTheOldOne()
    {
        test::PartitionBuilder old("t");
        old.topicId("AAAAAAAAAAAAAAAAAAAAAg").segment().leaderEpoch(7).timestamps(1'600'000'000'000, 1).records(50);
        test::PartitionBuilder current("t");
        current.topicId("AAAAAAAAAAAAAAAAAAAAAw").segment().timestamps(1'700'000'000'000, 1).records(3);

        const ListedFolder home;
        const test::CliRun count =
            runListing("records --count " + home.write("a", old.files()) + ' ' + home.write("b", current.files()));
        QCOMPARE(count.out, "3\n");
        QVERIFY(hasWords(count.err, "has up to 50 records") && hasWords(count.err, "another topic ID"));
    }

    void aCountTellsWhatIsNotCommitted()
    {
        test::PartitionBuilder builder("t");
        test::SegmentBuilder& segment = builder.segment();
        segment.producer(7, 0, true).records(4).marker(1, 7, 0).records(18).marker(0, 7, 0).records(3);
        const ListedFolder home;
        const std::string count = "records --count " + home.write("data", builder.files());

        for (const char* const options : {"", " --order time", " --filter offset>=0"}) {
            QVERIFY(hasWords(runListing(count + options).err, "18 aborted, 3 in an open transaction"));
        }
        QVERIFY(!hasWords(runListing(count + " --to 3").err, "aborted"));
    }
};

QTEST_GUILESS_MAIN(TestListedRecords)
#include "tst_listed_records.moc"
