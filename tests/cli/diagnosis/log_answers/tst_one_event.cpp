// Which log directories a broker uses, what a step by hand takes away, and that one event is one incident. Real brokers
// wrote the fixtures.

#include <QTest>

#include <filesystem>
#include <fmt/format.h>
#include <fstream>

#include "core/diagnosis/incidents/verdict.h"
#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"
#include "tests/cli/scratch_copy.h"

using test::CheckAnswer;
using test::Json;
using test::mentions;
using test::StepBench;

namespace {

namespace fs = std::filesystem;

/// A working directory with a copy of the fixture, whose files keep their times.
struct TicketBench : StepBench {
    explicit TicketBench(const std::string& name, const std::string& group = "ticket")
    {
        const std::string from = test::fixture(group + '/' + name) + '/' + name;
        test::copyTree(from, "ticket");
        fs::current_path("ticket");
        for (const auto& entry : fs::recursive_directory_iterator(from)) {
            fs::last_write_time(entry.path().lexically_relative(from), entry.last_write_time());
        }
    }
};

CheckAnswer answerAbout(const std::string& paths)
{
    return CheckAnswer(StepBench::run("check --json " + paths));
}

/// The severity and the cause of each problem.
std::string problemsOf(const CheckAnswer& answer)
{
    std::string all;
    for (const Json& incident : answer.json().at("incidents")) {
        if (incident.at("severity") != "info") {
            all += fmt::format("{}{} {}", all.empty() ? "" : ", ", incident.at("severity").get<std::string>(),
                               test::causeOf(incident, answer.json()).at("id").get<std::string>());
        }
    }
    return all;
}

std::string commandStartingWith(const CheckAnswer& answer, std::string_view start)
{
    for (const Json& step : answer.steps()) {
        if (step.at("command").is_string() && step.at("command").get<std::string>().starts_with(start)) {
            return step.at("command");
        }
    }
    return "false";
}

bool stepsSay(const CheckAnswer& answer, std::string_view words)
{
    return mentions(answer.steps().dump(), words);
}

void setLogDirs(const char* paths)
{
    std::ofstream("server.properties") << "log.dirs=" << paths << "\nzookeeper.connect=zk:2181\n";
}

CheckAnswer answerAboutLog(const std::string& lines)
{
    std::ofstream("server.log")
        << "[2025-03-04 10:00:00,000] INFO [KafkaServer id=1] started (kafka.server.KafkaServer)\n"
        << lines;
    return answerAbout("server.log");
}

std::string textOfFile(const std::string& path)
{
    std::ifstream file(path);
    return {std::istreambuf_iterator<char>(file), {}};
}

/// The title and the reasons of the incident with this cause.
std::string wordsAbout(const char* id, const Json& answer)
{
    for (const Json& incident : answer.at("incidents")) {
        if (test::causeOf(incident, answer).at("id") == id) {
            return incident.at("title").dump() + incident.at("why").dump();
        }
    }
    return {};
}

} // namespace

class OneEventTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void eachCheckpointKeepsItsOwnError()
    {
        const TicketBench bench("other-cluster", "causes");
        std::ofstream("new/replication-offset-checkpoint") << std::string(20, '\0');
        std::ofstream("new/orders-0/leader-epoch-checkpoint") << std::string(20, '\0');
        answerAboutLog("[2025-03-04 10:00:01,000] ERROR java.io.IOException: Malformed line in checkpoint file "
                       "[/data/orders-0/leader-epoch-checkpoint]: \n");

        const Json answer = answerAbout("new server.log").json();
        QVERIFY(mentions(wordsAbout("lepoch-malformed", answer), "server.log"));
        QVERIFY(!mentions(wordsAbout("ck-malformed", answer), "server.log"));
    }

    void aMergeKeepsEachCauseWithItsError()
    {
        const TicketBench bench("epoch-file-hidden", "causes");
        const std::string out =
            StepBench::run("report --from results/kafka-1.jsonl results/kafka-2.jsonl results/kafka-3.jsonl").out;
        const std::size_t quote = out.find("line 7082");
        QVERIFY2(out.find("leader-epoch-checkpoint is malformed") < quote, out.c_str());
        QVERIFY2(quote < out.find("replication-offset-checkpoint is malformed"), out.c_str());
    }

    void differentLoggedErrorsStayApartInAMerge()
    {
        const TicketBench bench("other-cluster", "causes");
        answerAboutLog("[2025-03-04 10:00:01,000] ERROR java.io.IOException: Too many open files\n"
                       "[2025-03-04 10:00:02,000] ERROR java.lang.OutOfMemoryError: Java heap space\n");
        const std::string result = StepBench::run("check new server.log --jsonl").out;
        std::ofstream("host.jsonl") << result;
        const std::string out = StepBench::run("report --from host.jsonl").out;
        QVERIFY2(mentions(out, "Too many open files") && mentions(out, "Java heap space"), out.c_str());
    }

    void aRegistrationThatSucceededIsOver()
    {
        const TicketBench bench("other-cluster", "causes");
        const std::string log = textOfFile("server.log");
        const std::size_t success = log.find("Successfully registered", log.rfind("DUPLICATE_BROKER_REGISTRATION"));

        std::ofstream("server.log") << log.substr(0, log.rfind('\n', success));
        QCOMPARE(problemsOf(answerAbout("server.log")), "fatal logged-failure");
        std::ofstream("server.log") << log.substr(0, log.find('\n', success));
        QCOMPARE(problemsOf(answerAbout("server.log")), "");
    }

    void anEarlierClusterIsHistory()
    {
        const TicketBench bench("other-cluster", "causes");
        const CheckAnswer answer = answerAbout("new server.log");
        QCOMPARE(problemsOf(answer), "");
        QVERIFY(mentions(answer.json().at("findings").dump(), "MkU3OEVBNTcwNTJENDM2Qg"));

        // With the same directory, or in the same cluster, the records are lost.
        const QByteArray log = QByteArray::fromStdString(textOfFile("server.log"));
        for (const auto& [earlier, now] :
             {std::pair("kafka/data", "kafka/new"), std::pair("MkU3OEVBNTcwNTJENDM2Qg", "q1Sh-9_ISia_zwGINzRvyQ")}) {
            std::ofstream("server.log") << QByteArray(log).replace(earlier, now).toStdString();
            QCOMPARE(problemsOf(answerAbout("server.log")), "loss logged-error");
        }
    }

    void aFailedIndexWriteExplainsWhatItLeft()
    {
        const TicketBench bench("index-write-fault", "affected");
        const CheckAnswer answer = answerAbout("data server.log");
        QCOMPARE(problemsOf(answer), "loss logged-index-write-failed");
        QVERIFY(mentions(wordsAbout("logged-index-write-failed", answer.json()), "Producers cannot write"));
        QVERIFY(stepsSay(answer, "dmesg") && stepsSay(answer, "seglens repair"));
    }

    // Kafka 2.1.1 made 146 passes before this entry was removed, and none afterwards.
    void aCheckpointOnAnotherDiskKeepsTheCleanerBusy()
    {
        const TicketBench bench("cleaner-after-move", "causes");
        std::ofstream("data1/cleaner-offset-checkpoint") << "0\n2\nprofiles 0 1500\n__consumer_offsets 0 0\n";
        QCOMPARE(problemsOf(answerAbout("data data1 --release 2.4.1")), "");
        QCOMPARE(problemsOf(answerAbout("server.log")), "degraded logged-error");

        const CheckAnswer answer = answerAbout("data data1 server.log");
        QCOMPARE(problemsOf(answer), "degraded ck-cleaner-on-other-disk");
        QVERIFY(stepsSay(answer, "--lossless"));
        StepBench::run("repair data data1 server.log --lossless --yes");
        QCOMPARE(textOfFile("data1/cleaner-offset-checkpoint"), "0\n1\n__consumer_offsets 0 0\n");
        QVERIFY(!answerAbout("data data1 server.log").has("ck-cleaner-on-other-disk"));
    }

    void aCleanerThatAdvancesIsNoProblem()
    {
        const StepBench bench;
        for (const int step : {0, 100}) {
            std::string lines;
            for (int pass = 0; pass < 20; ++pass) {
                lines += fmt::format("[2025-03-04 10:01:{:02},000] INFO Cleaner 0: Building offset map for log t-0 for "
                                     "1 segments in offset range [{}, {}).\n",
                                     pass, pass * step, (pass + 1) * step);
            }
            QCOMPARE(problemsOf(answerAboutLog(lines)), "");
        }
    }

    // Kafka 2.1.1 loaded the partition once its first segment was gone.
    void groupsThatNeverLoadAreAProblem()
    {
        const TicketBench bench("two-empty-segments", "causes");
        const CheckAnswer answer = answerAbout("data server.log");
        QCOMPARE(problemsOf(answer), "degraded logged-error");
        QCOMPARE(answer.evidence("logged-error").at("message"), "coordinator-load-loops");
        for (const char* const suffix : {".log", ".index", ".timeindex"}) {
            fs::remove(std::string("data/__consumer_offsets-0/00000000000000000000") + suffix);
        }
        fs::remove("data/__consumer_offsets-0/leader-epoch-checkpoint");
        QCOMPARE(problemsOf(answerAbout("data server.log")), "");
    }

    void aLoadThatEndsIsNoProblem()
    {
        const StepBench bench;
        const auto problemsAfter = [](const std::string& line) {
            return problemsOf(answerAboutLog("[2025-03-04 10:00:01,000] INFO Scheduling loading of metadata from "
                                             "__consumer_offsets-4 with epoch 2\n[2025-03-04 10:05:00,000] INFO " +
                                             line));
        };
        QCOMPARE(problemsAfter("Finished loading of metadata from __consumer_offsets-5 with epoch 2"),
                 "degraded logged-error");
        for (const char* const end :
             {"Finished loading of metadata from __consumer_offsets-4 with epoch 2",
              "Finished loading of metadata from 39 in __consumer_offsets-4ms with epoch 2",
              "The coordinator __consumer_offsets-4 is already active.",
              "Scheduling unloading of metadata for __consumer_offsets-4 with epoch OptionalInt[3]"}) {
            QVERIFY2(problemsAfter(end).empty(), end);
        }
    }

    void aRunningBrokerIsNotSaidToRecover()
    {
        core::StartOutlook unclean;
        unclean.known = true;
        unclean.clean = false;
        QCOMPARE(english(core::nextStartupOf({}, unclean, {.live = true}).sentence), "The broker is running.");
        QVERIFY(mentions(english(core::nextStartupOf({}, unclean, {}).sentence), "log recovery"));
    }

    void oneFlippedBitIsTheCause()
    {
        const StepBench bench;
        test::copyTree(test::sourceDir() + "/resources/demo/orders-0", "orders-0");
        const auto blamesBit = [](const std::string& file) {
            const std::vector<Json> findings = answerAbout("orders-0").json().at("findings");
            return std::ranges::any_of(findings, [&](const Json& each) {
                return each.at("file") == file && mentions(each.at("cause").dump(), "One flipped bit");
            });
        };
        QVERIFY(blamesBit("00000000000000001700.index")); // 31228 - 14844 is 2 to the 14th

        // Each field of the second entry, with one wrong bit and with two.
        for (const auto& [suffix, at] :
             {std::pair(".index", 9U), {".index", 13U}, {".timeindex", 14U}, {".timeindex", 21U}}) {
            const std::string file = std::string("00000000000000000000") + suffix;
            const std::string sound = textOfFile("orders-0/" + file);
            for (const int bits : {0x10, 0x30}) {
                std::string bytes = sound;
                bytes.at(at) = static_cast<char>(bytes.at(at) ^ bits);
                std::ofstream("orders-0/" + file) << bytes;
                QCOMPARE(blamesBit(file), bits == 0x10);
            }
            std::ofstream("orders-0/" + file) << sound;
        }
    }

    void disksOfTwoClustersAreOneIncident()
    {
        const CheckAnswer answer(test::runCli({"check", "--json", test::dataDir() + "/causes/two-cluster-ids.tar.xz"}));
        QCOMPARE(problemsOf(answer), "fatal meta-mismatch");
        const std::string words = wordsAbout("meta-mismatch", answer.json());
        QVERIFY2(mentions(words, "Invalid cluster.id") && mentions(words, "disk2."), words.c_str());
    }

    void aRejectedMarkerIsOneIncident()
    {
        const TicketBench bench("fenced-at-load", "causes");
        const CheckAnswer answer = answerAbout("data server.log");
        QCOMPARE(problemsOf(answer), "fatal pid-epoch-backwards");
        QCOMPARE(problemsOf(answerAbout("data server.log --release 2.4.1")), "");
        QVERIFY(mentions(commandStartingWith(answer, "seglens "), "--release 2.4.1"));
    }

    void recordsInAnUnusedLogDirAreStranded()
    {
        const TicketBench bench("log-dirs-changed");
        for (const char* const paths :
             {".", "data server.log server.properties", "data server.log", "data kafka-logs server.properties"}) {
            const CheckAnswer answer = answerAbout(paths);
            QCOMPARE(problemsOf(answer), "loss dir-left-behind");
            QCOMPARE(answer.evidence("dir-left-behind").at("strandedOffsets"), 1000);
            QVERIFY(!mentions(answer.json().dump(), "back in the files"));
        }
    }

    /// A new container has formatted another log.dirs with the same cluster ID, and has a server log of its own.
    void aNodeThatWasFormattedAgainHasStrandedItsOldRecords()
    {
        const TicketBench bench("stranded-volume");
        for (const std::string evidence : {"server.properties logs", "server.properties", "logs"}) {
            const CheckAnswer answer = answerAbout("data kafka-logs " + evidence);
            QCOMPARE(problemsOf(answer), "loss dir-left-behind");
            QVERIFY(stepsSay(answer, "kafka-logs/orders-0 --from 0") && stepsSay(answer, "Set log.dirs to "));
        }
        QCOMPARE(problemsOf(answerAbout("data kafka-logs")), "degraded dir-left-behind");
    }

    void theLossIsOverOnceLogDirsIsSetBack()
    {
        const TicketBench bench("stranded-volume");
        QVERIFY(!mentions(problemsOf(answerAbout("data fixed.properties both-runs.log")), "loss"));

        fs::remove_all("data");
        fs::rename("kafka-logs", "data");
        QVERIFY(mentions(problemsOf(answerAbout("data fixed.properties both-runs.log")), "loss logged-error"));
    }

    void theSmallerSideIsExported()
    {
        const TicketBench bench("log-dirs-changed");
        const CheckAnswer before = answerAbout(".");
        QVERIFY(stepsSay(before, "kafka-logs/orders-0 --from 0") && stepsSay(before, "only copy"));
        QVERIFY(stepsSay(before, "Set log.dirs to /var/lib/kafka/data alone"));

        setLogDirs("/var/lib/kafka/data");
        const CheckAnswer after = answerAbout(".");
        QCOMPARE(after.evidence("dir-left-behind").at("strandedOffsets"), 40);
        QVERIFY(!stepsSay(after, "Set log.dirs"));
    }

    void theCommandsOnTheHostNameTheLogDirToGoBackTo()
    {
        const TicketBench bench("log-dirs-changed");
        QCOMPARE(std::system("tar -cf ../sent.tar ."), 0);
        QVERIFY(stepsSay(answerAbout("../sent.tar"), "report /var/lib/kafka/data SETTINGS"));
    }

    void anOnlyReplicaGetsNoAdviceAboutOthers()
    {
        const CheckAnswer answer(
            test::runCli({"check", "--json", "--source", "crashed", test::fixture("ticket/deleted-while-running")}));
        QVERIFY(stepsSay(answer, "only a backup") && !stepsSay(answer, "from a replica"));
    }

    void aNameAloneProvesNothing()
    {
        const TicketBench bench("log-dirs-changed");
        QCOMPARE(problemsOf(answerAbout("data server.properties")), "");

        fs::remove_all("data");
        fs::rename("kafka-logs", "data");
        QCOMPARE(problemsOf(answerAbout(".")), "loss logged-error");
    }

    void aDuplicateIsMovedWithAWarningUnlessTheOtherHasItsRecords()
    {
        const TicketBench bench("log-dirs-changed");
        QVERIFY(stepsSay(answerAbout("data kafka-logs"), "only copy"));

        fs::remove_all("kafka-logs/orders-0");
        test::copyTree("data/orders-0", "kafka-logs/orders-0");
        const CheckAnswer identical = answerAbout("data kafka-logs");
        QVERIFY(identical.has("dir-duplicate-partition") && !stepsSay(identical, "only copy"));
    }

    void aLogThatBeganAnewAndStartsLaterIsNoCopy()
    {
        const TicketBench bench("log-dirs-changed");
        fs::remove_all("kafka-logs/orders-0");
        fs::create_directory("kafka-logs/orders-0");
        std::ofstream("kafka-logs/orders-0/00000000000000002000.log").close();
        QCOMPARE(answerAbout(".").evidence("dir-left-behind").at("strandedOffsets"), 1000);
    }

    void aLogWhoseEndIsUnknownIsExportedBeforeGoingBack()
    {
        const TicketBench bench("log-dirs-changed");
        fs::remove("kafka-logs/replication-offset-checkpoint");
        fs::remove("kafka-logs/orders-0/00000000000000000000.index");
        std::fstream("kafka-logs/orders-0/00000000000000000000.log") << std::string(20, '\0');
        const CheckAnswer answer = answerAbout(".");
        QVERIFY(stepsSay(answer, "kafka-logs/orders-0 --from 0") && stepsSay(answer, "do not show whether"));
    }

    void aLogDirWithAnUnreadablePartitionIsNotGivenUp()
    {
        const TicketBench bench("log-dirs-changed");
        fs::permissions("kafka-logs/orders-0", fs::perms::none);
        const bool isReadable = std::ifstream("kafka-logs/orders-0/00000000000000000000.log").good();
        const CheckAnswer answer = answerAbout(".");
        fs::permissions("kafka-logs/orders-0", fs::perms::owner_all);
        if (isReadable) {
            QSKIP("root reads everything");
        }
        QVERIFY(answer.has("dir-left-behind") && !stepsSay(answer, "Set log.dirs"));
    }

    void logsWithoutACommonRecordAreNeitherCopiesNorAnAlarm()
    {
        const TicketBench bench("log-dirs-changed");
        fs::remove_all("kafka-logs/orders-0");
        fs::create_directory("kafka-logs/orders-0");
        std::ofstream("kafka-logs/orders-0/00000000000000002000.log").close();
        const CheckAnswer answer = answerAbout("data kafka-logs server.properties");
        QCOMPARE(answer.finding("dir-left-behind").at("severity"), "info");
        QVERIFY(mentions(answer.finding("dir-left-behind").dump(), "do not show whether"));
    }

    void anUncomparedPartitionIsExportedBesideACertainLoss()
    {
        const TicketBench bench("log-dirs-changed");
        test::copyTree("data/orders-0", "data/orders-1");
        fs::create_directory("kafka-logs/orders-1");
        std::ofstream("kafka-logs/orders-1/00000000000000002000.log").close();
        const CheckAnswer answer = answerAbout("data kafka-logs server.properties");
        QCOMPARE(answer.evidence("dir-left-behind").at("strandedOffsets"), 1000);
        QVERIFY(stepsSay(answer, "data/orders-0 --from 0") && stepsSay(answer, "data/orders-1 --from 0"));
        QVERIFY(stepsSay(answer, "Of orders-1, produce only those again"));
    }

    void theSettingsOverruleTheNamesOfContainers()
    {
        const TicketBench bench("log-dirs-changed");
        std::ofstream("data/meta.properties") << "version=0\nbroker.id=1001\ncluster.id=a\n";
        std::ofstream("kafka-logs/meta.properties") << "version=0\nbroker.id=1002\ncluster.id=a\n";
        const auto earlier = fs::last_write_time("kafka-logs/meta.properties") - std::chrono::hours(1);
        fs::last_write_time("data/meta.properties", earlier);
        fs::last_write_time("data/recovery-point-offset-checkpoint", earlier);
        fs::rename("data", "kafka-logs-aaaaaaaaaaaa");
        fs::rename("kafka-logs", "kafka-logs-bbbbbbbbbbbb");
        const std::string both = "kafka-logs-aaaaaaaaaaaa kafka-logs-bbbbbbbbbbbb";
        QVERIFY(stepsSay(answerAbout(both), "only copy of records of orders-0, and consumers"));

        std::ofstream("server.properties") << "broker.id=1001\nlog.dirs=/kafka/kafka-logs-aaaaaaaaaaaa\n";
        QCOMPARE(answerAbout(both + " server.properties").evidence("dir-left-behind").at("strandedOffsets"), 40);
    }

    void aLaterCopyBesideABackupWithTheConfiguredNameStaysUnknown()
    {
        const TicketBench bench("log-dirs-changed");
        setLogDirs("/var/lib/kafka/data");
        QVERIFY(!answerAbout("data kafka-logs server.properties").has("dir-left-behind"));
    }

    void aVolumeIsMountedOneLevelOff()
    {
        const TicketBench bench("data-inside-data");
        const CheckAnswer answer = answerAbout(".");
        QCOMPARE(problemsOf(answer), "fatal dir-left-behind");
        QVERIFY(stepsSay(answer, "Point log.dirs at /var/lib/kafka/data/data"));
        QCOMPARE(StepBench::run("preview data").exitCode, 1);
        QCOMPARE(StepBench::run("preview data/data").exitCode, 0);

        setLogDirs("/var/lib/kafka/data/data");
        QCOMPARE(problemsOf(answerAbout(".")), "");
    }

    void aKraftNodeFailsOnAMistypedPathWithoutPrintingIt()
    {
        const TicketBench bench("one-truncation-three-answers");
        std::ofstream("server.log", std::ios::app)
            << "\n[2027-01-01 03:00:00,000] INFO Registered kafka:type=kafka.Log4jController MBean "
               "(kafka.utils.Log4jControllerRegistration$)\n"
               "[2027-01-01 03:00:01,000] ERROR Exiting Kafka due to fatal exception (kafka.Kafka$)\n"
               "java.lang.RuntimeException: No readable meta.properties files found.\n";
        std::ofstream("server.properties") << "node.id=1\nlog.dirs=/var/lib/kafka/dta\n";
        const CheckAnswer answer = answerAbout("data server.log server.properties");
        QVERIFY(problemsOf(answer).starts_with("fatal dir-left-behind"));
        QVERIFY(stepsSay(answer, "Point log.dirs at /var/lib/kafka/data."));
    }

    void aFailureIsOnTheDiskThatTheLineNames()
    {
        const TicketBench bench("disk-went-read-only");
        const CheckAnswer answer = answerAbout(".");
        QCOMPARE(problemsOf(answer), "offline logged-failure");
        QCOMPARE(answer.finding("logged-failure").at("file"), "data1");
    }

    void partitionsMoveToTheEmptyDiskWithTheirCheckpointLines()
    {
        const TicketBench bench("second-disk-stays-empty");
        std::ofstream("data/log-start-offset-checkpoint") << "0\n4\napplog 0 7\napplog 1 7\napplog 2 7\napplog 3 7\n";
        std::ofstream("data1/.kafka_cleanshutdown").close();
        const std::string move = commandStartingWith(answerAbout("."), "mv ");
        QCOMPARE(std::system(("PATH=" + test::buildDir() + "/bin:$PATH; " + move).c_str()), 0);

        std::string lines;
        for (int partition = 0; partition < 4; ++partition) {
            lines +=
                fs::exists(fmt::format("data1/applog-{}", partition)) ? fmt::format("applog {} 7\n", partition) : "";
        }
        std::ostringstream written;
        written << std::ifstream("data1/log-start-offset-checkpoint").rdbuf();
        QCOMPARE(written.str(), fmt::format("0\n{}\n{}", std::ranges::count(lines, '\n'), lines));
        QVERIFY(!fs::exists("data1/.kafka_cleanshutdown"));
        QVERIFY(!stepsSay(answerAbout("."), "mv "));
    }

    void oneTruncationIsOneIncident()
    {
        const TicketBench bench("one-truncation-three-answers");
        const CheckAnswer answer = answerAbout("data server.log");
        QCOMPARE(problemsOf(answer), "offline ck-malformed, loss seg-active-missing");
        QVERIFY(!mentions(answer.json().dump(), "This is over"));
        QVERIFY(!stepsSay(answer, "follower"));
    }

    void aLineJoinsTheCopyThatShowsItsProblem()
    {
        const TicketBench bench("one-truncation-three-answers");
        QCOMPARE(problemsOf(answerAbout(".")), "offline ck-malformed, loss seg-active-missing");
    }

    void aStoredResultIsNoServerLog()
    {
        const TicketBench bench("one-truncation-three-answers");
        for (const std::string format : {"json", "jsonl"}) {
            std::ofstream("x." + format) << StepBench::run("check data server.log --" + format).out;
            QVERIFY(mentions(StepBench::run("check x." + format).err, "report --from"));
        }
    }

    void aTopicIdThatZooKeeperLostIsTakenAnew()
    {
        const TicketBench bench("topic-id-after-cmak");
        const CheckAnswer answer = answerAbout(".");
        QCOMPARE(problemsOf(answer), "wrong pmeta-id-mismatch");
        QVERIFY(stepsSay(answer, "on purpose") && stepsSay(answer, "only copy"));
        QCOMPARE(problemsOf(answerAbout("data server.log")), "degraded logged-error");

        QCOMPARE(std::system(commandStartingWith(answer, "mv ").c_str()), 0);
        QVERIFY(!fs::exists("data/orders-2/partition.metadata") && fs::exists("data/payments-0/partition.metadata"));
        QVERIFY(!mentions(problemsOf(answerAbout(".")), "logged-error"));
    }

    void partitionMetadataStaysDuringAMigration()
    {
        const TicketBench bench("topic-id-after-cmak");
        std::ofstream("server.properties", std::ios::app) << "\ncontroller.quorum.voters=3000@controller:9093\n";
        for (const char* const paths : {".", "data server.log server.properties"}) {
            const CheckAnswer answer = answerAbout(paths);
            QVERIFY(!stepsSay(answer, "partition.metadata aside") && stepsSay(answer, "only copy"));
        }
    }

    void aSecondStartOfARunningBrokerIsNoProblem()
    {
        const TicketBench bench("started-twice-live");
        QCOMPARE(problemsOf(answerAbout(". --source live-copy")), "");
    }

    void twoPastedErrorsGetTwoAnswers()
    {
        const TicketBench bench("two-pasted-errors");
        const std::string out = StepBench::run("check data pasted.txt").out;
        QCOMPARE(QString::fromStdString(out).count(u"In your log"), 2);
        QVERIFY(mentions(out, "pasted; __consumer_offsets-0"));
    }

    void theWorstComesFirstEvenIfItIsInferred()
    {
        const CheckAnswer answer(
            test::runCli({"check", "--json", test::fixture("ticket/real-names") + "/real-names/data"}));
        QVERIFY(problemsOf(answer).starts_with("loss replica-absent, degraded record-poison"));
    }

    void anOldLossIsADatedNote()
    {
        const StepBench bench;
        const std::string loss =
            "[2025-03-04 10:00:01,000] WARN [Log partition=orders-0, dir=/data] Found invalid offset during recovery. "
            "Deleting the corrupt segment and creating an empty one with starting offset 500 (kafka.log.Log)\n";
        QCOMPARE(problemsOf(answerAboutLog(loss)), "loss logged-error");

        const CheckAnswer later = answerAboutLog(loss + "[2025-04-15 10:00:00,000] INFO Rolled new log segment\n");
        QCOMPARE(problemsOf(later), "");
        QVERIFY(mentions(later.finding("logged-error").dump(), "2025-03-04"));
        QVERIFY(!mentions(later.json().dump(), "at once"));
    }

    void consumersMayJoinAndLeave()
    {
        const StepBench bench;
        const auto problemsIfLeavingFor = [](const std::string& why, int minutes = 20) {
            std::string lines;
            for (int minute = 10; minute < 10 + minutes; ++minute) {
                lines += fmt::format("[2025-03-04 10:{}:00,000] INFO [GroupCoordinator 1]: Preparing to rebalance "
                                     "group g in state Stable with old generation 7 (reason: {})\n",
                                     minute,
                                     minute % 2 == 0 ? "Adding new member c-1"
                                                     : "Removing member c-1 on LeaveGroup; client reason: " + why);
            }
            return problemsOf(answerAboutLog(lines));
        };
        QCOMPARE(problemsIfLeavingFor("the consumer is being closed"), "");
        QCOMPARE(problemsIfLeavingFor("not provided", 50), "degraded logged-error");
        QCOMPARE(problemsIfLeavingFor("consumer poll timeout has expired."), "degraded logged-error");
    }
};

QTEST_GUILESS_MAIN(OneEventTest)
#include "tests/support/paths.h"
#include "tst_one_event.moc"
