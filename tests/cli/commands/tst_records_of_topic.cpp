// `records --order time` and `records --latest-per-key`.

#include <QTemporaryDir>
#include <QTest>

#include <filesystem>
#include <fstream>
#include <sstream>

#include "tests/cli/cli_run.h"
#include "tests/support/damage.h"
#include "tests/support/fixtures.h"
#include "tests/support/partition_builder.h"

namespace {

using test::Json;
using Rows = std::vector<Json>;

std::string consumedLogDir()
{
    return test::fixture("known/latest-per-key") + "/data";
}

test::CliRun runRecordsOf(const std::string& line)
{
    std::istringstream words("records " + line);
    return test::runCli({std::istream_iterator<std::string>(words), {}});
}

Rows topicRowsOf(const std::string& line)
{
    return runRecordsOf(line + " --json --payload text").json().at("rows");
}

/// "a=1 b=deleted "
std::string stateOf(const std::string& line)
{
    std::string state;
    for (const Json& row : topicRowsOf(line + " --latest-per-key")) {
        const Json& value = row.at("value");
        state +=
            row.at("key").get<std::string>() + '=' + (value.is_null() ? "deleted" : value.get<std::string>()) + ' ';
    }
    return state;
}

/// Takes the earliest of the partitions' next rows, again and again.
Rows mergedByTime(const Rows& listing)
{
    std::map<std::string, std::deque<Json>> partitions;
    for (const Json& row : listing) {
        partitions[row.at("dir")].push_back(row);
    }
    Rows merged;
    while (!partitions.empty()) {
        const auto earliest = std::ranges::min_element(
            partitions, {}, [](const auto& each) { return each.second.front().at("timestamp"); });
        merged.push_back(earliest->second.front());
        earliest->second.pop_front();
        if (earliest->second.empty()) {
            partitions.erase(earliest);
        }
    }
    return merged;
}

Rows withoutMarkers(Rows rows)
{
    std::erase_if(rows, [](const Json& row) { return !row.at("control").is_null(); });
    return rows;
}

/// One batch for each record, with the timestamps 1000000000000, 1000000000001 and so on.
test::PartitionBuilder logOf(std::vector<test::BuiltRecord> records, std::int32_t partition = 0)
{
    test::PartitionBuilder builder("t", partition);
    test::SegmentBuilder& segment = builder.rootFiles(false).segment();
    for (test::BuiltRecord& record : records) {
        record.timestamp = 1'000'000'000'000 + segment.nextOffset();
        segment.batch({.records = {record}});
    }
    return builder;
}

} // namespace

class TestRecordsOfTopic : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theLatestAreWhatARealConsumerEndsWith()
    {
        const Json about = Json::parse(std::ifstream(consumedLogDir() + "/../about.json"));
        const std::map<std::string, Json> answers = {{"", about.at("atEnd")},
                                                     {" --read-committed --threads 1", about.at("atEnd")},
                                                     {" --until " + about.at("until").dump(), about.at("atUntil")}};
        for (const auto& [options, consumed] : answers) {
            const Rows rows = topicRowsOf(consumedLogDir() + " --latest-per-key" + options);
            QCOMPARE(rows.size(), consumed.size());
            for (std::size_t i = 0; i < rows.size(); ++i) {
                for (const char* const member : {"dir", "offset", "value"}) {
                    QCOMPARE(rows[i].at(member), consumed[i].at(member));
                }
            }

            const test::CliRun count = runRecordsOf(consumedLogDir() + " --latest-per-key --count" + options);
            const auto deleted =
                std::ranges::count_if(consumed, [](const Json& row) { return row["value"].is_null(); });
            QCOMPARE(count.out, std::to_string(consumed.size()) + '\n');
            QVERIFY(count.err.find(" keys, " + std::to_string(deleted) + " of them deleted.\n") != std::string::npos);
            QVERIFY(count.err.find("accounts-2: read_committed consumers stop at offset 421") != std::string::npos);
        }
    }

    void timeOrderOnlyMergesThePlainListing_data()
    {
        QTest::addColumn<std::string>("options");
        for (const char* const options :
             {"", " --read-committed", " --since 1741001379327", " --until 1741001379327", " --to 350", " --producer 1",
              " --key user-7", " --filter aborted", " --bytes 7478", " --topic profiles", " --latest-per-key",
              " --latest-per-key --filter tombstone", " --timestamp 1741001379327", " --from 350"}) {
            QTest::addRow("records%s", options) << consumedLogDir() + options;
        }
    }

    void timeOrderOnlyMergesThePlainListing()
    {
        QFETCH(std::string, options);
        const Rows plain = topicRowsOf(options);
        QVERIFY(plain.size() > 5);
        options += " --order time";
        const Rows merged = topicRowsOf(options);

        // The producers of this log set old timestamps, so its markers have no say in the order.
        QVERIFY(withoutMarkers(merged) == mergedByTime(withoutMarkers(plain)));
        Rows byPartition = merged;
        std::ranges::stable_sort(byPartition, {}, [](const Json& row) { return row.at("dir"); });
        QVERIFY(byPartition == plain);

        QVERIFY(topicRowsOf(options + " --limit 5") == Rows(merged.begin(), merged.begin() + 5));
        if (options.find("--timestamp") == std::string::npos && options.find("--from") == std::string::npos) {
            QVERIFY(topicRowsOf(options + " --last 5") == Rows(merged.end() - 5, merged.end()));
        }
        QCOMPARE(runRecordsOf(options + " --count").out, std::to_string(plain.size()) + '\n');
        QCOMPARE(std::ranges::count(runRecordsOf(options + " --csv").out, '\r'), std::ssize(plain) + 1);
    }

    void corruptDataIsListedAsInThePlainListing()
    {
        test::FileMap files = logOf({{"a", "1"}, {"b", "2"}, {"c", "3"}, {"d", "4"}, {"e", "5"}}).files();
        test::ByteVector& log = files.at("t-0/" + test::segmentName(0, ".log"));
        test::flipBit(log, log.size() / 5 * 2 - 2);
        test::zeroRange(log, log.size() / 5 * 3, 30);
        const QTemporaryDir home;
        test::writeFiles(home.path().toStdString(), files);

        for (const char* const options : {"", " --filter corrupt", " --key a", " --since 1000000000001", " --to 1"}) {
            const std::string line = home.path().toStdString() + "/t-0 --json --payload text" + options;
            QCOMPARE(runRecordsOf(line + " --order time").json().at("rows"), runRecordsOf(line).json().at("rows"));
        }
        QVERIFY(runRecordsOf(home.path().toStdString() + " --order time --key a").err.find("could not be searched") !=
                std::string::npos);
    }

    void timeOrderStartsWhereThePlainListingDoes()
    {
        // Offset 0 is below the log start offset, 1 is corrupt, and 4 is older than 3.
        test::PartitionBuilder builder("t");
        test::SegmentBuilder& segment = builder.logStart(1).segment();
        for (const auto& [key, ms] : {std::pair{"a", 9}, {"a", 1}, {"a", 2}, {"b", 6}, {"a", 4}, {"a", 7}}) {
            segment.batch({.records = {{key, "v", 1'000'000'000'000 + ms}}});
        }
        test::FileMap files = builder.files();
        test::flipBit(files.at(builder.path(0, ".log")), segment.batches()[1].end() - 2);
        const QTemporaryDir home;
        test::writeFiles(home.path().toStdString(), files);

        const auto offsetsOf = [&](const std::string& options) {
            std::string offsets;
            for (const Json& row : topicRowsOf(home.path().toStdString() + options)) {
                offsets += row.at("offset").dump();
            }
            return offsets;
        };
        for (const std::string order : {"", " --order time"}) {
            QCOMPARE(offsetsOf(order + " --timestamp 1000000000005"), "345");
            QCOMPARE(offsetsOf(order + " --timestamp 1000000000005 --key a"), "45");
            QCOMPARE(offsetsOf(order + " --timestamp 1000000000008"), "");
            QCOMPARE(offsetsOf(order + " --read-committed --from 2"), "2345");
        }
    }

    void aFilterBringsNoOlderRecordBack()
    {
        const QTemporaryDir home;
        const std::string dir = home.path().toStdString();
        test::writeFiles(
            dir, logOf({{"a", "old"}, {"b", "old"}, {"", "old"}, {{}, "old"}, {"a", "new"}, {"b", {}}}).files());

        QCOMPARE(stateOf(dir), "=old a=new b=deleted ");
        QCOMPARE(stateOf(dir + " --filter value=old"), "=old ");
        QCOMPARE(stateOf(dir + " --key a"), "a=new ");
        QCOMPARE(stateOf(dir + " --key a --to 3"), "a=old ");
        QCOMPARE(stateOf(dir + " --offset 0"), "");
        QCOMPARE(stateOf(dir + " --since 1000000000003"), "a=new b=deleted ");
        QCOMPARE(stateOf(dir + " --last 1"), "b=deleted ");
        QCOMPARE(runRecordsOf(dir + " --latest-per-key --from 4 --count").out, "2\n");
        QCOMPARE(stateOf(dir + " --until 1000000000004"), "b=old =old a=new ");
        QCOMPARE(stateOf(dir + " --to 1"), "a=old b=old ");

        const test::CliRun table = runRecordsOf(dir + " --latest-per-key --payload text");
        QVERIFY(table.out.ends_with(" deleted\n"));
        QVERIFY(table.err.find("1 record has no key") != std::string::npos);
    }

    void corruptDataLeavesEarlierKeysInDoubt()
    {
        test::FileMap files = logOf({{"a", "1"}, {"b", "1"}, {"a", "2"}, {"b", "2"}}).files();
        test::ByteVector& log = files.at("t-0/" + test::segmentName(0, ".log"));
        test::flipBit(log, log.size() / 4 * 3 - 2);
        const QTemporaryDir home;
        const std::string dir = home.path().toStdString();
        test::writeFiles(dir, files);

        QCOMPARE(stateOf(dir), "a=1 b=2 ");
        const std::string warning = runRecordsOf(dir + " --latest-per-key").err;
        QVERIFY(warning.find("at offset 2") != std::string::npos && warning.find("(1 of 2)") != std::string::npos);
        QCOMPARE(stateOf(dir + " --read-committed"), "a=1 b=1 ");
    }

    void aMissingSegmentDoesTooButCompactionDoesNot()
    {
        const QTemporaryDir home;
        const std::string copy = home.path().toStdString();
        const auto warns = [](const std::string& dir) {
            return runRecordsOf(dir + " --latest-per-key --count").err.find("missing data") != std::string::npos;
        };
        test::copyTree(consumedLogDir() + "/profiles-0", copy + "/profiles-0");
        QVERIFY(!warns(consumedLogDir()) && !warns(copy));

        test::PartitionBuilder builder("t");
        builder.rootFiles(false).segment().records(3);
        builder.segment(6).records(1);
        test::writeFiles(copy, builder.files());
        QVERIFY(warns(copy + "/t-0"));
    }

    void jsonMarksTheRecordsBelowTheLogStart()
    {
        for (const char* const options : {"", " --threads 1", " --order time", " --filter offset>9"}) {
            for (const Json& row : topicRowsOf(consumedLogDir() + " --topic accounts --include-deleted" + options)) {
                QCOMPARE(row.contains("belowLogStart"), row.at("dir") == "accounts-0" && row.at("offset") < 301);
            }
        }
    }

    void notesSayWhatAStateLacks()
    {
        const auto says = [](const std::string& line, const std::string& words) {
            return runRecordsOf(consumedLogDir() + line + " --latest-per-key").err.find(words) != std::string::npos;
        };
        QVERIFY(says("/accounts-0", "deleted records of"));
        QVERIFY(says("/accounts-0 --until 2025-03-03T11:15Z --key user-57",
                     "offset 301 have been deleted, so keys may be missing"));
        QVERIFY(!says("/accounts-1 --to 100", "log start offset") && !says("/accounts-1 --to 100", "compaction"));
        QVERIFY(says("/profiles-0 --to 100", "compaction") && !says("/profiles-0", "compaction"));
        QVERIFY(says("/profiles-0 --key nobody", "No key's latest") && !says("/profiles-0", "No key's latest"));
        QVERIFY(says("/accounts-1 --to 0", "1 key, 0 deleted"));
    }

    void aRawValueFailsIfALaterRecordMayBeHidden()
    {
        const auto exitCodeOf = [](const std::string& options, std::optional<std::size_t> zeroedBatch) {
            test::FileMap files = logOf({{"b", "1"}, {"a", "2"}, {"a", "3"}, {"b", "4"}}).files();
            test::ByteVector& log = files.at("t-0/" + test::segmentName(0, ".log"));
            if (zeroedBatch) {
                test::zeroRange(log, log.size() / 4 * *zeroedBatch, log.size() / 4);
            }
            log.resize(log.size() + 4096); // preallocated
            const QTemporaryDir home;
            test::writeFiles(home.path().toStdString(), files);
            return runRecordsOf(home.path().toStdString() + " --payload raw --key a " + options).exitCode;
        };
        for (const std::string options : {"--last 1", "--last 1 --order time", "--latest-per-key"}) {
            QCOMPARE(exitCodeOf(options, std::nullopt), 0);
            QCOMPARE(exitCodeOf(options, 0), 0);
            QCOMPARE(exitCodeOf(options, 2), 1);
            QCOMPARE(exitCodeOf(options + " --to 1", 2), 0);
        }
    }

    void oldFormatsHaveLatestRecordsToo()
    {
        test::PartitionBuilder builder("t");
        test::SegmentBuilder& segment = builder.segment();
        segment.batch({.magic = 0, .codec = core::CodecId::Gzip, .records = {{"a", "0"}, {"b", "0"}, {"c", "0"}}});
        segment.batch(
            {.magic = 1, .codec = core::CodecId::Gzip, .records = {{"b", "1", 5}, {"c", "1", 1'000'000'000'001}}});
        const QTemporaryDir home;
        test::writeFiles(home.path().toStdString(), builder.files());

        QCOMPARE(stateOf(home.path().toStdString()), "a=0 b=1 c=1 ");
        QCOMPARE(stateOf(home.path().toStdString() + " --until 1000000000000"), "a=0 c=0 b=1 ");
    }

    void eachPartitionIsReadOnce()
    {
        const QTemporaryDir home;
        const std::string dir = home.path().toStdString();
        const std::string deleted = dir + "/two/t-1." + std::string(32, 'a') + "-delete";
        test::writeFiles(dir + "/two", logOf({{"a", "deleted topic"}}, 1).files());
        std::filesystem::rename(dir + "/two/t-1", deleted);
        test::writeFiles(dir + "/one", logOf({{"a", "behind"}}).files());
        test::writeFiles(dir + "/two", logOf({{"a", "behind"}, {"a", "ahead"}}).files());
        test::writeFiles(dir + "/one", logOf({{"a", "other"}}, 1).files());

        const std::string both = dir + "/one " + dir + "/two";
        QCOMPARE(stateOf(both), "a=ahead a=other ");
        QCOMPARE(stateOf(deleted), "a=deleted topic ");
        const test::CliRun run = runRecordsOf(both + " --order time --count");
        QCOMPARE(run.out, "3\n");
        QVERIFY(run.err.find("/two/t-0") != std::string::npos && run.err.find(deleted) != std::string::npos);
    }
};

QTEST_GUILESS_MAIN(TestRecordsOfTopic)
#include "tst_records_of_topic.moc"
