// The cause that is named for a failure: among several exceptions of a server log, for changed voters, for a log
// directory that is no longer used, and for the lines of clients and of the kernel.

#include <QTest>

#include <filesystem>

#include "core/case/log_messages/match_entry.h"
#include "tests/cli/check_answer.h"
#include "tests/cli/scratch_copy.h"

using test::CheckAnswer;
using test::Json;
using test::runCli;

namespace {

namespace fs = std::filesystem;

/// A node of Kafka 3.4.0 that had been the only voter, and did not start with three.
std::string changedVoters()
{
    return test::fixture("ticket/voters-changed") + "/voters-changed";
}

/// log.dirs names kafka-new, and kafka-old has the same partition.
std::string oldLogDir()
{
    return test::fixture("ticket/old-log-dir") + "/old-log-dir";
}

CheckAnswer checked(std::vector<std::string> args)
{
    args.insert(args.begin(), {"check", "--json"});
    return CheckAnswer(runCli(args));
}

/// For each problem, the id of its cause, or that of the message if the cause is a logged one.
std::string causesIn(const CheckAnswer& answer)
{
    std::string causes;
    for (const Json& incident : answer.json().at("incidents")) {
        if (incident.at("severity") != "info") {
            const Json& cause = test::causeOf(incident, answer.json());
            causes.append(causes.empty() ? "" : " ")
                .append(cause.at("evidence").value("message", cause.at("id")).get<std::string>());
        }
    }
    return causes;
}

std::string causesInLog(const std::string& log)
{
    const QTemporaryDir folder;
    const std::string file = folder.path().toStdString() + "/server.log";
    test::writeFile(file, test::ofText(log));
    return causesIn(checked({file}));
}

const std::string kLaunchedBroker = "[2025-03-04 10:00:00,000] INFO Registered kafka:type=kafka.Log4jController MBean "
                                    "(kafka.utils.Log4jControllerRegistration$)\n";
const std::string kStartedBroker =
    kLaunchedBroker +
    "[2025-03-04 10:00:05,000] INFO [KafkaRaftServer nodeId=1] Kafka Server started (kafka.server.KafkaRaftServer)\n";

} // namespace

class FailureCausesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aKnownExceptionWinsOverTheOneThatFollowsIt()
    {
        const CheckAnswer answer = checked({changedVoters() + "/server.log"});
        QCOMPARE(causesIn(answer), "voters-changed");
        QCOMPARE(answer.json().at("incidents").at(0).at("severity"), "fatal");
    }

    void anErrorThatTheBrokerHasLivedWithIsNotTheCause()
    {
        const auto causeAfterErrorsAt = [](std::initializer_list<const char*> times) {
            std::string log = kLaunchedBroker;
            for (const char* const time : times) {
                log.append("[2025-03-04 ")
                    .append(time)
                    .append(",000] ERROR Error while accepting connection (kafka.network.Acceptor)\n"
                            "java.io.IOException: Too many open files\n");
            }
            const std::string causes = causesInLog(
                log +
                "[2025-03-04 10:02:00,000] ERROR [BrokerServer id=1] Fatal error during broker startup. Prepare to "
                "shutdown (kafka.server.BrokerServer)\njava.lang.ArithmeticException: odd\n");
            return causes.substr(0, causes.find(' '));
        };
        QCOMPARE(causeAfterErrorsAt({"10:01:59"}), "too-many-open-files");
        QCOMPARE(causeAfterErrorsAt({"10:01:00", "10:01:30", "10:01:59"}), "unknown-error");
    }

    void aFailedUploadIsNoFaultOfTheBrokersDisk()
    {
        for (const char* const cause : {"FileSystemException: /var/lib/kafka/remote/clicks-0: Not a directory",
                                        "NoSuchFileException: /mnt/remote/clicks-0"}) {
            std::string log = kStartedBroker;
            for (const char* const time : {"10:01:00", "10:01:30", "10:02:00"}) {
                log.append("[2025-03-04 ")
                    .append(time)
                    .append(",000] ERROR [RemoteLogManager=1 partition=ViTTzgefQiCQEtJyTcnXjg:clicks-0] Error occurred "
                            "while "
                            "copying log segments of partition: ViTTzgefQiCQEtJyTcnXjg:clicks-0\n"
                            "org.apache.kafka.server.log.remote.storage.RemoteStorageException: java.nio.file.");
                log.append(cause).append("\nCaused by: java.nio.file.").append(cause).append("\n");
            }
            QCOMPARE(causesInLog(log), "tiered-storage-failed");
        }
    }

    void changedVotersStopANodeUpToKafka37()
    {
        const std::string data = changedVoters() + "/data";
        const std::string settings = changedVoters() + "/server.properties";
        QCOMPARE(causesIn(checked({data, settings})), "kraft-voters-changed");
        QCOMPARE(causesIn(checked({data, settings, changedVoters() + "/server.log"})), "kraft-voters-changed");

        const auto outcomeWith = [&](const std::string& file, const char* release) {
            return runCli({"preview", data, "--config-file", file, "--release", release, "--json"})
                .json()
                .at("outcome");
        };
        QCOMPARE(outcomeWith(settings, "3.4"), "start-aborted");
        QCOMPARE(outcomeWith(settings, "3.7"), "start-aborted");
        QCOMPARE(outcomeWith(settings, "3.9"), "started");

        // Only the IDs count, and a template does not show them.
        const test::ScratchCopy copy(changedVoters());
        for (const char* const voters : {"1@other-host:9093", "${VOTERS}", ""}) {
            const std::string file = copy.write(
                "server.properties",
                std::string("node.id=1\nprocess.roles=broker,controller\ncontroller.quorum.voters=") + voters);
            QCOMPARE(outcomeWith(file, "3.4"), "started");
        }
    }

    void aLogDirThatIsNoLongerUsedIsANote()
    {
        const CheckAnswer answer = checked({oldLogDir()});
        QCOMPARE(causesIn(answer), "");
        QCOMPARE(answer.finding("dir-left-behind").at("severity"), "info");
        const test::CliRun preview = runCli({"preview", oldLogDir()});
        QVERIFY2(preview.exitCode == 0 && preview.out.starts_with("The simulated startup completes"),
                 preview.out.c_str());
    }

    void itStaysAProblemIfItMayBeNeeded()
    {
        const std::vector<std::function<void(const test::ScratchCopy&)>> changes = {
            [](const auto& copy) { copy.write("config/server.properties", "broker.id=0\nlog.dirs=/opt/kafka-nwe\n"); },
            [](const auto& copy) {
                copy.write("config/server.properties", "broker.id=0\nlog.dirs=/opt/kafka-new,/opt/kafka-old\n");
            },
            [](const auto& copy) {
                copy.write("config/server.properties", "broker.id=0\nlog.dirs=/opt/kafka-new,/opt/not-sent\n");
            },
            [](const auto& copy) { fs::remove_all(copy.path + "/config"); }};
        for (const auto& change : changes) {
            const test::ScratchCopy copy(oldLogDir());
            change(copy);
            QVERIFY(checked({copy.path}).has("dir-duplicate-partition"));
        }
    }

    void whatOnlyItHasIsStranded()
    {
        const test::ScratchCopy shorter(oldLogDir());
        shorter.write("kafka-new/t-0/00000000000000000000.log", "");
        QCOMPARE(checked({shorter.path}).finding("dir-left-behind").at("severity"), "loss");

        const test::ScratchCopy fewer(oldLogDir());
        fs::copy(fewer.path + "/kafka-old/t-0", fewer.path + "/kafka-old/t-1");
        QCOMPARE(checked({fewer.path}).finding("dir-left-behind").at("severity"), "degraded");
    }

    void linesOfClientsAndOfTheKernel_data()
    {
        QTest::addColumn<QString>("expected"); // the message, its partition and its offset
        QTest::addColumn<QString>("line");
        int number = 0;
        const auto add = [&number](const char* expected, const char* line) {
            QTest::addRow("%d", ++number) << QString::fromLatin1(expected) << QString::fromLatin1(line);
        };

        // Java
        add("crc-mismatch pay-eu-0 12028", "KafkaException: Record batch for partition pay-eu-0 at offset 12028 is "
                                           "invalid, cause: Record is corrupt (stored crc = 12, computed crc = 32)");
        add("corrupt-fetch pay-eu-0 12028", "IllegalStateException: Unexpected error code 2 while fetching at offset "
                                            "12028 from topic-partition pay-eu-0");
        add("record-size-too-small pay-eu-0", "CorruptRecordException: Found record size 0 smaller than minimum record "
                                              "overhead (14) in file /data/pay-eu-0/00000000000000012000.log.");
        add("consumer-out-of-range pay-eu-0 12028", "consumer.OffsetOutOfRangeException: Offsets out of range with no "
                                                    "configured reset policy for partitions: {pay-eu-0=12028}");
        add("consumer-out-of-range pay-eu-0 12028",
            "consumer.OffsetOutOfRangeException: Fetch position FetchPosition{offset=12028, "
            "offsetEpoch=Optional.empty, "
            "currentLeader=LeaderAndEpoch{leader=Optional[b:9092], epoch=5}} is out of range for partition pay-eu-0");
        add("offset-out-of-range pay-eu-0 12028",
            "Fetch offset 12028 is out of range for partition pay-eu-0, resetting");
        add("offset-out-of-range pay-eu-0 12028",
            "OffsetOutOfRangeException: Received request for offset 12028 for "
            "partition pay-eu-0, but we only have log segments in the range 1 to 5.");
        add("consumer-saw-truncation pay-eu-0 12028",
            "LogTruncationException: Detected truncated partitions: "
            "[(partition=pay-eu-0, fetchOffset=12028, fetchEpoch=Optional[3]");
        add("log-directory-offline pay-eu-0", "Got error produce response with correlation id 7 on topic-partition "
                                              "pay-eu-0, retrying (2 attempts left). Error: KAFKA_STORAGE_ERROR");

        // librdkafka and kcat
        add("crc-mismatch pay-eu-0 12028", "% ERROR: Topic pay-eu [0] error: MessageSet at offset 12028 (120 bytes) "
                                           "failed CRC32C check (original 0x4c34d605 != calculated 0xbec83a7e)");
        add("offset-out-of-range pay-eu-0 12028",
            "%4|1700000000.123|OFFSET|rdkafka#consumer-1| [thrd:main]: pay-eu [0]: offset reset (at offset 12028, "
            "broker "
            "1) to END: fetch failed due to requested offset not available on the broker: Broker: Offset out of range");
        add("corrupt-fetch pay-eu-0 12028", "% ERROR: Topic pay-eu [0] error: Fetch from broker 1 failed at offset "
                                            "12028 (leader epoch 0): Broker: Invalid message");
        add("undecodable-batch 12028",
            "Decompression (codec 0x3) of message at 12028 of 120 bytes failed: Local: Invalid compressed data");
        add("invalid-magic 12028", "Unsupported Message(Set) MagicByte 53 at offset 12028");
        add("sequence-out-of-order", "Broker: Broker received an out of order sequence number");

        // Sarama and kafka-python
        add("crc-mismatch pay-eu-0", "kafka: error while consuming pay-eu/0: kafka: error decoding packet: CRC didn't "
                                     "match expected 0x4 got 0xb");
        add("offset-out-of-range pay-eu-0 12028",
            "kafka.errors.OffsetOutOfRangeError: {TopicPartition(topic='pay-eu', partition=0): 12028}");

        // The kernel and systemd
        add("host-out-of-memory", "[12345.678901] Killed process 1234 (java) total-vm:8123456kB, anon-rss:3123456kB");
        add("host-out-of-memory", "oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),task=java,pid=1234,uid=1000");
        add("host-out-of-memory", "kafka.service: A process of this unit has been killed by the OOM killer.");
        add("killed-by-signal", "kafka.service: Main process exited, code=killed, status=9/KILL");
        add("", "Out of memory: Killed process 999 (postgres) total-vm:8123456kB, anon-rss:3123456kB");
    }

    void linesOfClientsAndOfTheKernel()
    {
        QFETCH(QString, expected);
        QFETCH(QString, line);
        const std::string entry = line.toStdString();
        core::EntryMatch match = core::matchEntry(entry, core::Fallbacks::Try);

        QStringList found;
        if (match.message != nullptr) {
            core::LogPlace& place = match.values.place;
            core::completePlace(place, *match.message, entry);
            found << QString::fromLatin1(match.message->id) << QString::fromStdString(place.dir)
                  << (place.offset ? QString::number(place.offset->value) : QString());
        }
        found.removeAll(QString());
        QCOMPARE(found.join(u' '), expected);
    }
};

QTEST_GUILESS_MAIN(FailureCausesTest)
#include "tst_failure_causes.moc"
