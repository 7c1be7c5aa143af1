// What a fault has cost stays known after the files have stopped showing it. tests/data/README.md describes the cases.

#include <QTest>

#include <fmt/format.h>

#include "core/change/journal.h"
#include "core/diagnosis/follow_up/follow_up.h"
#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"
#include "tests/support/partition_builder.h"
#include "tests/support/paths.h"

using namespace test;
namespace fs = std::filesystem;

namespace {

/// The offsets of all follow-ups, as in "repair orders-0 100-199 200+".
std::string followUpsOf(const std::string& command)
{
    std::string text;
    for (const Json& followUp : StepBench::run(command + " --json").json().value("followUps", Json::array())) {
        const Json& records = followUp.at("affected").at(0);
        text += fmt::format("{}{} {}", text.empty() ? "" : "; ", followUp.at("source").get<std::string>(),
                            records.at("partition").get<std::string>());
        for (const Json& entry : records.at("entries")) {
            for (const Json& range : entry.at("ranges")) {
                text += fmt::format(" {}-{}", range.at("from").get<int>(), range.at("to").get<int>() - 1);
            }
        }
        text += records.at("openEnd").is_null() ? "" : ' ' + records.at("openEnd").dump() + '+';
    }
    return text;
}

void verifyTogetherAndMerged(const std::string& first, const std::string& second, const std::string& expected)
{
    QCOMPARE(followUpsOf(fmt::format("check --source crashed {} {}", first, second)), expected);
    writeFile("1.jsonl", ofText(StepBench::run("check --source crashed --jsonl " + first).out));
    writeFile("2.jsonl", ofText(StepBench::run("check --source crashed --jsonl " + second).out));
    QCOMPARE(followUpsOf("report --from 1.jsonl 2.jsonl"), expected);
}

/// Runs a command that changes files, and returns its journal.
std::string journalOfRun(const std::string& command)
{
    return StepBench::run(command + " --yes --json").json().at("changes").at(0).at("journal");
}

struct RebuiltDemo : StepBench {
    static constexpr const char* kFollowUp = "repair orders-0 1981-2294";

    explicit RebuiltDemo(const std::string& command = "repair data")
    {
        copyTree(sourceDir() + "/resources/demo", "data");
        journal = journalOfRun(command);
    }

    std::string journal;
};

struct ClosedTicket : StepBench {
    explicit ClosedTicket(const std::string& name)
    {
        copyTree(fixture("closing/" + name) + '/' + name, "case");
        fs::current_path("case");
    }
};

/// Packs `data` into sent.tgz.
int collectData(const std::string& options)
{
    fs::remove("sent.tgz");
    fs::create_directory("logs");
    writeFile("logs/server.log", ofText("[2026-01-05 15:06:29,524] INFO Kafka version: 4.4.0 (kafka.Kafka$)\n"));
    writeFile("server.properties", ofText("log.dirs=" + fs::absolute("data").string() + '\n'));
    return std::system(fmt::format("sh '{}/packaging/seglens-collect' -o sent.tgz {} server.properties logs >/dev/null",
                                   sourceDir(), options)
                           .c_str());
}

/// Leaves `data` as a broker would that has written segments of 100 records, of which that at offset 100 is gone.
void writeLogWithoutSecondSegment(int segments, const std::string& topicId = "p6kZxL3pRSaY5n0tQn4Zpg")
{
    PartitionBuilder log;
    log.topicId(topicId);
    for (int i = 0; i < segments; ++i) {
        log.segment().timestamps(1'700'000'000'000 + std::int64_t{i} * 100, 1).records(50, 100).records(50, 100);
    }
    FileMap files = log.files();
    files.erase(log.path(100, ".log"));
    fs::remove_all("data");
    writeFiles("data", files);
}

void dateBackByAnHour(const std::string& journal)
{
    core::Journal loaded = core::loadJournal(journal).value();
    loaded.startedMs -= 3'600'000;
    QVERIFY(core::saveJournal(journal, loaded));
    fs::last_write_time(journal, fs::last_write_time(journal) - std::chrono::hours(1));
}

} // namespace

class TestFollowUps : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theReportRemembersARebuild_data()
    {
        QTest::addColumn<QString>("command");
        QTest::newRow("repair") << "repair data";
        QTest::newRow("rebuild") << "rebuild data/orders-0";
    }

    /// The records were written from 16:14:24 to 16:37:35.
    void theReportRemembersARebuild()
    {
        QFETCH(QString, command);
        const RebuiltDemo demo(command.toStdString());
        const CliRun check = StepBench::run("check data");
        QCOMPARE(check.exitCode, 0);
        QVERIFY2(mentions(check.out, "FOLLOW-UP") && mentions(check.out, "314 records"), check.out.c_str());
        QCOMPARE(followUpsOf("check data/orders-0"), RebuiltDemo::kFollowUp);

        const std::string page = StepBench::run("report data -o - --length short").out;
        for (const char* const part : {"offsets 1981 to 2294", "2025-03-04 between 16:14 and 16:38",
                                       "invoices and warehouse", "What was wrong", "What was done"}) {
            QVERIFY2(mentions(page, part), page.c_str());
        }
    }

    /// The repair of cut-0 forces log recovery, which also rebuilds the missing transaction index of tx-0.
    void anIndexThatForcedRecoveryRebuildsIsRemembered()
    {
        const StepBench bench;
        copyTree(fixture("ticket/moved-and-kept-files") + "/moved-and-kept-files/after", "data");
        journalOfRun("repair data --partition cut-0 --accept-loss");
        journalOfRun("repair data --lossless");
        QVERIFY(mentions(followUpsOf("check data"), "repair tx-0 0-49"));
    }

    void undoEndsIt()
    {
        const RebuiltDemo demo;
        QCOMPARE(StepBench::run("undo --yes " + demo.journal).exitCode, 0);
        QCOMPARE(followUpsOf("check data"), "");
    }

    void retentionEndsIt()
    {
        const RebuiltDemo demo;
        writeFile("data/log-start-offset-checkpoint", ofText("0\n1\norders 0 2294\n"));
        QCOMPARE(followUpsOf("check data/orders-0"), RebuiltDemo::kFollowUp);
        writeFile("data/log-start-offset-checkpoint", ofText("0\n1\norders 0 2295\n"));
        QCOMPARE(followUpsOf("check data/orders-0"), "");
    }

    void retentionEndsThatOfALostSegment()
    {
        const StepBench bench;
        writeLogWithoutSecondSegment(3);
        journalOfRun("repair data --accept-loss");
        writeFile("data/log-start-offset-checkpoint", ofText("0\n1\norders 0 200\n"));
        QCOMPARE(followUpsOf("check data"), "");
        QVERIFY(mentions(StepBench::run("report data -o - --length short").out, "100 records are permanently lost"));
    }

    void theSameFaultCountsOnce()
    {
        const RebuiltDemo demo;
        fs::remove_all("data");
        copyTree(sourceDir() + "/resources/demo", "data");
        QCOMPARE(followUpsOf("check data"), "");
        journalOfRun("repair data");
        QCOMPARE(followUpsOf("check data"), RebuiltDemo::kFollowUp);
    }

    void theCollectorCarriesItAndItsEnd()
    {
        const RebuiltDemo demo;
        QCOMPARE(collectData("-j state/seglens"), 0);
        QCOMPARE(followUpsOf("check sent.tgz"), RebuiltDemo::kFollowUp);

        QVERIFY(core::markAsDone({.records = {.name = "orders-0"}, .journal = demo.journal}));
        QCOMPARE(followUpsOf("check data"), "");
        QCOMPARE(collectData("-j state/seglens"), 0);
        QCOMPARE(followUpsOf("check sent.tgz"), "");
        QCOMPARE(StepBench::run("undo --yes " + demo.journal).exitCode, 0);
    }

    void mergedResultsListTheRecordsBeforeARepair()
    {
        const StepBench bench;
        copyTree(sourceDir() + "/resources/demo", "data");
        writeFile("kafka-1.jsonl", ofText(StepBench::run("check data --jsonl").out));
        StepBench::run("report --from kafka-1.jsonl -o merged.md");
        QVERIFY(mentions(asText(readFile("merged.md")), "1981–2294"));
    }

    void mergedResultsSayWhatWasRepaired()
    {
        const RebuiltDemo demo;
        writeFile("kafka-1.jsonl", ofText(StepBench::run("check data --jsonl").out));
        QCOMPARE(followUpsOf("report --from kafka-1.jsonl"), RebuiltDemo::kFollowUp);

        QCOMPARE(StepBench::run("report --from kafka-1.jsonl -o merged.md").exitCode, 0);
        const std::string page = asText(readFile("merged.md"));
        for (const char* const part : {"What was wrong", "kafka-1: Rebuilt 00000000000000001700.index",
                                       "offsets 1981 to 2294", "invoices and warehouse"}) {
            QVERIFY2(mentions(page, part), page.c_str());
        }
    }

    /// After the restart, a consumer lacked the offsets 287 to 618, 430 to 593 and 287 to 586.
    void aPowerCutIsBounded()
    {
        const ClosedTicket ticket("power-cut");
        journalOfRun("repair data --lossless");
        journalOfRun("repair data --accept-loss");
        const std::string page = StepBench::run("report data -o - --length short").out;
        for (const char* const part :
             {"3 partitions are repaired", "t-0 (offsets 287 to 597)", "t-0 had from offset 598 on",
              "t-1 (offsets 430 to 593)", "t-2 (offsets 287 to 549)", "t-2 had from offset 550 on"}) {
            QVERIFY2(mentions(page, part), page.c_str());
        }
    }

    void aJournalWithoutTheListHasItsGaps()
    {
        QCOMPARE(followUpsOf("check " + fixture("ticket/closing-omits-loss") + "/closing-omits-loss/e1.tgz"),
                 "repair audit-0 2960-2999; repair orders-0 4940-4999; repair orders-1 4920-4999; "
                 "server-log orders-2 5000+");
    }

    /// 7,000 records of each partition were acknowledged.
    void aTruncationAtStartupIsTold()
    {
        const ClosedTicket ticket("failed-start-truncated");
        const auto allFrom = [](const char* source) {
            return fmt::format(
                "{0} orders-0 6920-6999 7000+; {0} orders-1 6880-6999 7000+; {0} orders-2 6961-6999 7000+", source);
        };
        QCOMPARE(followUpsOf("check first.tgz"), allFrom("server-log"));
        QVERIFY(mentions(StepBench::run("check after --depth walk").out, "Ask the owners of the producers"));
        QCOMPARE(followUpsOf("check after --depth walk"),
                 "server-log orders-0 6920+; server-log orders-1 6880+; server-log orders-2 6961+");
        QCOMPARE(followUpsOf("check first.tgz after --depth walk"), allFrom("earlier-archive"));
        QCOMPARE(StepBench::run("check after first.tgz --depth walk").exitCode, 0);

        QCOMPARE(std::system("mkdir -p last/srv/kafka && mv after/data last/srv/kafka && "
                             "tar xzf first.tgz -C last manifest.txt server.properties files.txt && "
                             "touch -r last/files.txt -d '+1 hour' later && mv later last/files.txt && "
                             "tar cSf last.tar -C last manifest.txt server.properties files.txt srv"),
                 0);
        QCOMPARE(followUpsOf("check first.tgz last.tar --depth walk"), allFrom("earlier-archive"));
    }

    void aFolderIsRepairedBesideItsEarlierArchive()
    {
        const ClosedTicket ticket("failed-start-truncated");
        const std::string index = "after/data/orders-0/00000000000000000000.index";
        const std::vector<std::byte> intact = readFile(index);
        fs::remove(index);
        journalOfRun("repair first.tgz after --partition orders-0 --finding idx-missing --depth walk");
        QVERIFY(readFile(index) == intact);
    }

    void aFormattedDiskTakesItsPartitionsAlong()
    {
        const ClosedTicket ticket("jbod-formatted");
        for (const std::string archives : {"a2.tgz", "a1.tgz a2.tgz a3.tgz"}) {
            const CheckAnswer answer(StepBench::run("check --json --depth walk " + archives));
            QCOMPARE(answer.findings("replica-absent").size(), 4U);
        }

        // The backup was older than the last shutdown, which logged the end of each partition.
        QCOMPARE(followUpsOf("check restored --depth walk"),
                 "server-log __consumer_offsets-1 60-119; server-log orders-1 5000-6999");
    }

    /// Broker 2 was alone in the ISR when it lost its disk, and the others have 5,400 records of orders-0.
    void theLastInSyncReplicaMayHaveHadMoreRecords()
    {
        const StepBench bench;
        copyTree(fixture("ticket/zk-empty-last-isr") + "/zk-empty-last-isr", "case");
        writeFile("case/kafka-2/data/meta.properties",
                  ofText("version=0\nbroker.id=2\ncluster.id=Q8xuZMD3RzG4FGfXlA03vA\n"));
        const auto mergeHosts = [] {
            for (const int node : {1, 2, 3}) {
                const CliRun result = StepBench::run(fmt::format("check --jsonl case/kafka-{} case/topics.txt", node));
                writeFile(fmt::format("{}.jsonl", node), ofText(result.out));
            }
            return std::string("report --from 1.jsonl 2.jsonl 3.jsonl");
        };
        const auto openEndOfOrders = [](const Json& list) {
            const auto isOrders = [](const Json& each) { return each.at("partition") == "orders-0"; };
            const auto orders = std::find_if(list.begin(), list.end(), isOrders);
            return orders != list.end() ? orders->at("openEnd") : Json();
        };
        QCOMPARE(openEndOfOrders(StepBench::run("check --json case").json().at("verdict").at("affected")), 5400);
        QCOMPARE(openEndOfOrders(StepBench::run(mergeHosts() + " --json").json().at("affected")), 5400);

        // The host has only one of the other replicas, as in the steps of a merge.
        copyTree("case/kafka-1/data", "fetched");
        journalOfRun("repair case/kafka-2/data case/topics.txt --partition orders-0 --replica fetched --as-peers");
        QVERIFY(mentions(followUpsOf("check case"), "repair orders-0 5400+"));
        QVERIFY(mentions(followUpsOf(mergeHosts()), "repair orders-0 5400+"));
    }

    void aBrokerFromASnapshotMayHaveLostRecords()
    {
        const ClosedTicket ticket("snapshot-rf1");
        QCOMPARE(followUpsOf("check kafka-1.tgz kafka-2.tgz kafka-3.tgz"), "older-files single-0 1000+");
        QCOMPARE(followUpsOf("report --from results/kafka-3.jsonl results/kafka-2.jsonl results/kafka-1.jsonl"),
                 "older-files single-0 1000+");
        QCOMPARE(followUpsOf("report --from results/kafka-2.jsonl"), "");
    }

    void onlyOlderFilesAreSuspected_data()
    {
        QTest::addColumn<QString>("first");
        QTest::addColumn<QString>("second");
        QTest::addColumn<bool>("isOlder");
        QTest::newRow("a snapshot of the last run") << "one"
                                                    << "two-snapshot" << true;
        QTest::newRow("the files of an earlier run") << "one-later"
                                                     << "two-killed" << true;
        QTest::newRow("a crash, after which the peer went on") << "one"
                                                               << "two-killed" << false;
    }

    void onlyOlderFilesAreSuspected()
    {
        QFETCH(QString, first);
        QFETCH(QString, second);
        QFETCH(bool, isOlder);
        const ClosedTicket ticket("two-brokers");
        verifyTogetherAndMerged(first.toStdString(), second.toStdString(), isOlder ? "older-files s-0 0+" : "");
    }

    void theEndOfAFollowerIsNotLost()
    {
        const ClosedTicket ticket("two-brokers");
        const std::string log = "two-killed/r-1/00000000000000000000.log";
        const std::uintmax_t size = fs::file_size(log);
        fs::resize_file(log, size * 3 / 4);
        fs::resize_file(log, size);
        fs::rename("two-snapshot/replication-offset-checkpoint", "two-killed/replication-offset-checkpoint");

        journalOfRun("repair two-killed --lossless");
        QVERIFY(mentions(StepBench::run("check two-killed").out, "Lost, unless another replica has them"));
        verifyTogetherAndMerged("one", "two-killed", "");
    }

    void aJournalWithoutTheListExcusesNoLaterGap_data()
    {
        QTest::addColumn<bool>("isOfPlace");
        QTest::newRow("version 0.7.0") << false;
        QTest::newRow("place") << true;
    }

    void aJournalWithoutTheListExcusesNoLaterGap()
    {
        QFETCH(bool, isOfPlace);
        const StepBench bench;
        std::string journal;
        if (isOfPlace) {
            PartitionBuilder log;
            log.segment().records(100);
            writeFiles("shorter", log.files());
            fs::create_directory("copy");
            fs::rename("shorter/orders-0", "copy/orders-0");
            log.segment().records(100);
            writeFiles("data", log.files());
            journal = journalOfRun("place copy/orders-0 data/orders-0");
        } else {
            writeLogWithoutSecondSegment(2);
            journal = journalOfRun("repair data --accept-loss");
            core::Journal loaded = core::loadJournal(journal).value();
            loaded.memory.reset();
            QVERIFY(core::saveJournal(journal, loaded));
        }

        dateBackByAnHour(journal);
        writeLogWithoutSecondSegment(3);
        fs::last_write_time("data/replication-offset-checkpoint",
                            fs::last_write_time(journal) + std::chrono::minutes(30));
        QCOMPARE(StepBench::run("check data --json").json().at("accounts").at(0).at("sum").value("missing", 0), 100);
    }

    void anAcceptedLossExcusesNoLaterOne_data()
    {
        QTest::addColumn<int>("segmentsBefore");
        QTest::addColumn<int>("segmentsLater");
        QTest::addColumn<QString>("topicId");
        QTest::newRow("an end, and then a gap") << 2 << 3 << "p6kZxL3pRSaY5n0tQn4Zpg";
        QTest::newRow("the same end twice") << 2 << 2 << "p6kZxL3pRSaY5n0tQn4Zpg";
        QTest::newRow("a new topic") << 3 << 3 << "LMMkTbUERy29bcrkD4wrGg";
    }

    void anAcceptedLossExcusesNoLaterOne()
    {
        QFETCH(int, segmentsBefore);
        QFETCH(int, segmentsLater);
        QFETCH(QString, topicId);
        const StepBench bench;
        writeLogWithoutSecondSegment(segmentsBefore);
        const std::string journal = journalOfRun("repair data --accept-loss");
        QCOMPARE(StepBench::run("check data").exitCode, 0);
        QCOMPARE(followUpsOf("check data"), "repair orders-0 100-199");

        dateBackByAnHour(journal);
        writeLogWithoutSecondSegment(segmentsLater, topicId.toStdString());
        const std::string checkpoint = "data/replication-offset-checkpoint";
        fs::last_write_time(checkpoint, fs::last_write_time(journal) + std::chrono::minutes(30));

        // A later change must not make the old loss look recent.
        fs::remove("data/orders-0/00000000000000000000.index");
        journalOfRun("rebuild data/orders-0 --segment 0");
        const Json sum = StepBench::run("check data --json").json().at("accounts").at(0).at("sum");
        QVERIFY2(sum.value("missing", 0) == 100, sum.dump().c_str());
    }
};

QTEST_GUILESS_MAIN(TestFollowUps)
#include "tst_follow_ups.moc"
