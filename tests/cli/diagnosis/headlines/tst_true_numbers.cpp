// What is announced as lost is what is lost, and a reason is given only with its evidence.

#include <QTest>

#include <filesystem>
#include <functional>

#include "tests/cli/check_answer.h"
#include "tests/cli/scratch_copy.h"
#include "tests/support/damage.h"
#include "tests/support/log_dirs.h"

using namespace test;

namespace {

struct OnDisk {
    explicit OnDisk(const FileMap& files) { writeFiles(logs, files); }
    std::string report() const
    {
        runCli({"report", logs, "--output", home + "/report.md"});
        const std::string text = asText(readFile(home + "/report.md"));
        return text.substr(0, text.find("# Evidence"));
    }

    QTemporaryDir temporary;
    std::string home = temporary.path().toStdString();
    std::string logs = home + "/logs";
    std::string orders = logs + "/orders-0";
};

/// Four segments of 100 records, in batches of 10.
PartitionBuilder fourSegments(std::int32_t partition = 0)
{
    PartitionBuilder builder("orders", partition);
    for (int segment = 0; segment < 4; ++segment) {
        SegmentBuilder& log = builder.segment();
        for (int batch = 0; batch < 10; ++batch) {
            log.records(10, 100);
        }
    }
    return builder;
}

ByteVector& fileOf(FileMap& files, std::int64_t base, const char* suffix = ".log")
{
    return files["orders-0/" + segmentName(base, suffix)];
}

FileMap emptied(std::initializer_list<std::int64_t> bases, std::initializer_list<const char*> suffixes = {".log"})
{
    FileMap files = fourSegments().files();
    for (const std::int64_t base : bases) {
        for (const char* suffix : suffixes) {
            fileOf(files, base, suffix).clear();
        }
    }
    return files;
}

/// The first plan of a dry run of this command.
Json planOf(std::vector<std::string> command)
{
    command.insert(command.end(), {"--dry-run", "--json"});
    return runCli(command).json().at("plans").at(0);
}

#define VERIFY_SAYS(text, part) QVERIFY2(mentions(text, part), std::string(text).c_str())

} // namespace

class TestTrueNumbers : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void salvageCountsRecordsThatRepeatOffsets()
    {
        // Offsets 0 to 99, then 65 to 164: four batches start below 100.
        PartitionBuilder builder;
        SegmentBuilder& segment = builder.segment();
        for (int batch = 0; batch < 20; ++batch) {
            segment.records(10);
        }
        FileMap files = builder.highWatermark(165).recoveryPoint(165).files();
        for (const PlacedBatch& batch : std::span(segment.batches()).subspan(10)) {
            patch64(fileOf(files, 0), batch.pos, batch.baseOffset - 35);
        }
        const OnDisk disk(files);
        std::vector<std::string> command = {"salvage", disk.orders, "--output", disk.home + "/copy", "--dry-run"};
        VERIFY_SAYS(runCli(command).out, "40 records of orders-0 are lost");
        VERIFY_SAYS(runCli(command).out, "before 100");
        command.emplace_back("--json");
        VERIFY_SAYS(runCli(command).out, "\"records\":40");
        VERIFY_SAYS(runCli({"check", disk.logs}).out, "       seglens ");
    }

    void emptiedLogsAreCounted()
    {
        const auto check = [](const FileMap& files) {
            return CheckAnswer(runCli({"check", OnDisk(files).logs, "--config", "cleanup.policy=delete", "--json"}));
        };
        const std::pair<FileMap, int> missingRecords[] = {{emptied({0, 100}), 200},
                                                          {emptied({100}), 100},
                                                          {emptied({200, 300}), 200},
                                                          {emptied({0, 100, 200, 300}), 400},
                                                          {emptied({0}, {".log", ".index", ".timeindex"}), 100}};
        for (const auto& [files, records] : missingRecords) {
            const CheckAnswer answer = check(files);
            const Json& incident = answer.json().at("incidents").at(0);
            QCOMPARE(answer.loss().at("missing").get<int>(), records);
            QCOMPARE(incident.at("severity"), "loss");
            QCOMPARE(incident.at("certainty"), "proven");
            VERIFY_SAYS(incident.value("title", ""), std::to_string(records).append(" records"));
        }

        QVERIFY(!mentions(check(emptied({0, 100})).steps().dump(), "--lossless"));
        const OnDisk compacted(emptied({0}, {".log", ".index", ".timeindex"}));
        QCOMPARE(runCli({"check", compacted.logs, "--config", "cleanup.policy=compact"}).exitCode, 0);
    }

    void theIndexesOfAnEmptiedLogStay()
    {
        FileMap files = emptied({100});
        const OnDisk disk(files);
        for (const char* verb : {"rebuild", "repair"}) {
            runCli({verb, disk.orders, "--yes", "--backup", disk.home + "/backup"});
            QCOMPARE(readFile(disk.orders + "/" + segmentName(100, ".index")), fileOf(files, 100, ".index"));
        }
        const Json lost = planOf({"salvage", disk.orders, "--output", disk.home + "/copy"}).at("lost");
        QCOMPARE(lost.at(0).at("from"), 100);
        QCOMPARE(lost.at(0).at("to"), 200);
    }

    void replicasWithTheSameHoleAreNotFine()
    {
        const std::size_t batch = fourSegments().files().at("orders-0/" + segmentName(100, ".log")).size() / 10;
        const auto compared = [](const std::function<void(ByteVector&)>& damage) {
            FileMap files = fourSegments().files();
            damage(fileOf(files, 100));
            return runCli({"compare", OnDisk(files).orders, OnDisk(files).orders, "--json"}).json();
        };
        const Json zeroed = compared([&](ByteVector& log) { zeroRange(log, 2 * batch, batch); });
        const Json flipped = compared([&](ByteVector& log) { flipBit(log, 3 * batch - 9); });
        for (const Json& corrupt : {zeroed, flipped}) {
            QCOMPARE(corrupt.at("outcome"), "damaged");
            QCOMPARE(corrupt.at("first").at("offset"), 120);
            VERIFY_SAYS(corrupt.value("sentence", ""), "both");
        }

        const Json withGap = compared([&](ByteVector& log) { removeRange(log, 2 * batch, batch); });
        VERIFY_SAYS(withGap.at("reasons").dump(), "120 to 129");
        VERIFY_SAYS(compared([](ByteVector&) {}).at("reasons").dump(), "Either can be kept");
    }

    void aSwapBesideACleanedFileIsRemoved()
    {
        FileMap files = fourSegments().files();
        fileOf(files, 100, ".log.swap") = fileOf(files, 100);
        fileOf(files, 100, ".index.cleaned") = fileOf(files, 100, ".index");
        const OnDisk disk(files);
        const Json steps = planOf({"recover", disk.logs}).at("steps");
        const auto removesSwap = [](const Json& step) {
            return step.at("op") == "unlink" && step.at("file") == segmentName(100, ".log.swap");
        };
        QVERIFY2(std::ranges::any_of(steps, removesSwap), steps.dump().c_str());
        QVERIFY(std::ranges::none_of(steps, [](const Json& step) { return step.at("op") == "rename"; }));
        QVERIFY(!mentions(runCli({"preview", disk.orders, "--verbose"}).out, "ename"));
    }

    void aGapWithoutProducersIsNotBlamedOnSequenceNumbers()
    {
        const ScratchCopy copy(fixture("drills/healthy") + "/kafka-1");
        PartitionBuilder builder;
        builder.segment().records(10).gap(5).records(10);
        std::filesystem::copy(copy.path + "/orders-0/partition.metadata", copy.path + "/../id");
        std::filesystem::remove_all(copy.path + "/orders-0");
        writeFiles(copy.path, builder.rootFiles(false).files());
        std::filesystem::rename(copy.path + "/../id", copy.path + "/orders-0/partition.metadata");
        const std::string out = runCli({"check", copy.path + "/orders-0", "--verbose"}).out;
        VERIFY_SAYS(out, "sets no cleanup.policy");
        QVERIFY(!mentions(out, "sequence numbers"));
    }

    void aGroupSkipsNothingOfAnEmptyTopic()
    {
        const auto check = [](int records) {
            PartitionBuilder groups("__consumer_offsets", 3);
            SegmentBuilder& log = groups.topicId(kOtherTopicId).segment();
            for (int generation = 1; generation <= 5; ++generation) {
                ByteVector value = fromHex("0000 0008636f6e73756d6572"); // version 0, "consumer"
                putBe32(value, generation);
                // No protocol or leader. Member m of client c on host h, subscribed to "orders".
                const ByteVector members =
                    fromHex(generation % 2 == 0 ? "ffff ffff 00000000"
                                                : "ffff ffff 00000001 00016d 000163 000168 0000afc8 00000012 0000 "
                                                  "00000001 00066f7264657273 ffffffff 00000000");
                value.insert(value.end(), members.begin(), members.end());
                log.batch({.records = {{asText(fromHex("0002 000167")), asText(value), 1'700'000'000'000}}});
            }
            PartitionBuilder orders;
            SegmentBuilder& segment = orders.segment();
            if (records > 0) {
                segment.records(records);
            }
            FileMap files = orders.files();
            addPartition(files, groups);
            return CheckAnswer(runCli({"check", OnDisk(files).logs, "--json"}));
        };
        QVERIFY(check(1).has("group-never-committed"));
        QVERIFY(!check(0).has("group-never-committed"));
    }

    void retentionBytesIsExplainedOncePerTopic()
    {
        FileMap files;
        for (std::int32_t partition = 0; partition < 3; ++partition) {
            PartitionBuilder builder("orders", partition);
            builder.segment().records(9, 1000);
            builder.segment().records(7 + partition % 2, 1000);
            if (partition == 0) {
                files = builder.files();
            } else {
                addPartition(files, builder);
            }
        }
        const CheckAnswer answer(runCli({"check", OnDisk(files).logs, "--config", "retention.bytes=10240", "--config",
                                         "segment.bytes=10240", "--json"}));
        QCOMPARE(answer.findings("retention-size-exceeded").size(), 1U);
        const Json finding = answer.finding("retention-size-exceeded");
        QCOMPARE(finding.at("dir"), "orders-1"); // the largest partition
        VERIFY_SAYS(finding.value("sentence", ""), "3 partitions");
        VERIFY_SAYS(finding.value("sentence", ""), "61440 bytes"); // for each of them, the limit and a segment
    }

    void pageOneHasTheWorstLoss()
    {
        FileMap files = fourSegments().rootFiles(false).files();
        flipBit(fileOf(files, 100), 200);
        const std::string page = OnDisk(files).report();
        VERIFY_SAYS(page, "discard 300 records");
        VERIFY_SAYS(page, "Offsets: 100–");
        VERIFY_SAYS(page, "–399");
    }

    void pageOneWarnsOfRetention()
    {
        const OnDisk disk(fourSegments().files());
        runCli({"report", disk.logs, "--output", disk.home + "/late.md", "--now", "2024-11-01T00:00:00Z"});
        VERIFY_SAYS(asText(readFile(disk.home + "/late.md")), "Soon after startup, retention deletes");
    }
};

QTEST_GUILESS_MAIN(TestTrueNumbers)
#include "tst_true_numbers.moc"
