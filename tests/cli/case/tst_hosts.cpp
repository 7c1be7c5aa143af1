// A folder is a host, and a log line counts only for its node, its time and its fields.
//
// In empty-disk-host-folders, three real brokers have the log dirs data and data2. Both disks of broker 2, which was
// stopped last, were replaced. Its start then erased seven topics.

#include <QTest>

#include <fmt/format.h>

#include "core/base/pieces.h"
#include "tests/cli/recorded_case.h"
#include "tests/support/paths.h"

using namespace test;
namespace fs = std::filesystem;

namespace {

constexpr const char* kHostFolders = "case/kafka-1 case/kafka-2 case/kafka-3";

/// Lists the findings that are worse than a note, as "severity id". One from a log is named by its message.
std::string problemsOfHosts(const std::string& paths)
{
    const Json answer = StepBench::run("check --json " + paths).json();
    std::set<std::string> problems;
    for (const Json& finding : answer.at("findings")) {
        if (finding.at("severity") != "info") {
            const std::string name = finding.at("evidence").value("message", finding.value("id", ""));
            problems.insert(finding.value("severity", "") + ' ' + name);
        }
    }
    std::string listed;
    for (const std::string& problem : problems) {
        listed += (listed.empty() ? "" : ", ") + problem;
    }
    return listed;
}

/// The working directory has a link `case` to the recorded logs and their data, which the tests only read.
class LoggedLines : public StepBench {
public:
    LoggedLines() { fs::create_directory_symlink(fixture("account/logged-lines") + "/logged-lines", "case"); }
};

void swapHostDirs(const std::string& a, const std::string& b)
{
    fs::rename(a, "swapped");
    fs::rename(b, a);
    fs::rename("swapped", b);
}

std::string lineAtMinute(int minute, const std::string& text)
{
    return fmt::format("[2025-03-04 10:{:02}:00,000] {} (kafka.server.X)\n", minute, text);
}

std::string runOfNode(int node, int minute, const std::string& whileLoading = {})
{
    return lineAtMinute(minute, "INFO Registered signal handlers for TERM, INT, HUP") + whileLoading +
           lineAtMinute(minute + 1, "INFO Kafka version: 4.4.0") +
           lineAtMinute(minute + 1, fmt::format("INFO [KafkaServer id={}] started", node));
}

} // namespace

class TestHosts : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void emptyDisksHoldTheirBroker_data()
    {
        // HOST stands for the number of each host.
        QTest::addColumn<QString>("pattern");
        QTest::newRow("last name") << "DISK";
        QTest::newRow("whole path") << "var/lib/kafka-HOST/DISK";
        QTest::newRow("flattened") << "var_lib_kafka-HOST_DISK";
        QTest::newRow("renamed") << "copy-of-DISK";
    }

    void emptyDisksHoldTheirBroker()
    {
        QFETCH(QString, pattern);
        const RecordedCase bench("empty-disk-host-folders");
        for (const char* const host : {"1", "2", "3"}) {
            for (const char* const disk : {"data", "data2"}) {
                const fs::path folder = std::string("case/kafka-") + host;
                const QString name = QString(pattern).replace(QLatin1String("HOST"), QLatin1String(host));
                const fs::path copy =
                    folder / QString(name).replace(QLatin1String("DISK"), QLatin1String(disk)).toStdString();
                fs::create_directories(copy.parent_path());
                fs::rename(folder / disk, copy);
            }
        }
        QCOMPARE(problemsOfHosts(kHostFolders), "loss replica-log-dir-empty");
    }

    void hostsMayComeInOneFolderOrAsArchives()
    {
        const RecordedCase bench("empty-disk-host-folders");
        QVERIFY(RecordedCase::has(RecordedCase::steps("case"), "hold"));

        QCOMPARE(std::system("mkdir sent && for n in 1 2 3; do tar -Scf sent/$n.tar -C case/kafka-$n .; done"), 0);
        QCOMPARE(problemsOfHosts("sent/1.tar sent/2.tar sent/3.tar"), "loss replica-log-dir-empty");
    }

    void anEmptyHostIsHeldWithoutMetadata()
    {
        const RecordedCase bench("empty-disk-host-folders");
        QCOMPARE(problemsOfHosts("case/kafka-2"), "degraded replica-log-dir-empty");
        QVERIFY(RecordedCase::has(RecordedCase::steps("case/kafka-2"), "hold"));

        // The server log has the settings too.
        fs::remove("case/kafka-2/server.properties");
        QCOMPARE(problemsOfHosts("case/kafka-2"), "degraded replica-log-dir-empty");
    }

    void theResultOfAnEmptyHostIsMerged()
    {
        const RecordedCase bench("empty-disk-host-folders");
        for (const std::string host : {"kafka-1", "kafka-2", "kafka-3"}) {
            writeFile(host + ".jsonl", ofText(RecordedCase::run("check --jsonl case/" + host).out));
        }
        const Json merged = RecordedCase::run("report --json --from kafka-1.jsonl kafka-2.jsonl kafka-3.jsonl").json();
        const Json& causes = merged.at("causes");
        QCOMPARE(causes.at(0).at("severity"), "loss");
        QVERIFY(std::ranges::none_of(causes, [](const Json& cause) { return cause.at("severity") == "degraded"; }));

        const auto holdsBroker2 = [](const Json& step) {
            return step.at("kind") == "hold" && mentions(step.at("text"), "broker 2");
        };
        QVERIFY2(std::ranges::any_of(merged.at("steps"), holdsBroker2), merged.dump().c_str());
    }

    void logsAndSettingsAloneAreNoEmptyDisk()
    {
        const RecordedCase bench("empty-disk-host-folders");
        fs::remove_all("case/kafka-2/data");
        fs::remove_all("case/kafka-2/data2");
        fs::create_directory("case/kafka-2/heap-dumps");
        QCOMPARE(problemsOfHosts("case"), "");
    }

    void oneEmptyDiskOfTwo()
    {
        const RecordedCase bench("empty-disk-host-folders");
        fs::remove_all("case/kafka-2");
        fs::remove_all("case/kafka-3/data2");
        fs::create_directories("case/kafka-3/var/lib/kafka-3/data2");
        QCOMPARE(problemsOfHosts("case/kafka-1 case/kafka-3"), "fatal replica-log-dir-empty");
    }

    void swappedVolumes()
    {
        const RecordedCase bench("empty-disk-host-folders");
        fs::remove_all("case/kafka-2");
        swapHostDirs("case/kafka-1/data2", "case/kafka-3/data2");
        QCOMPARE(problemsOfHosts("case"), "fatal meta-mismatch");

        swapHostDirs("case/kafka-1/data", "case/kafka-3/data");
        QCOMPARE(problemsOfHosts("case/kafka-1 case/kafka-3"), "fatal meta-mismatch");
    }

    void oneTemplateOnAllHostsIsNoSwap()
    {
        const RecordedCase bench("empty-disk-host-folders");
        fs::remove_all("case/kafka-2");
        fs::remove_all("case/kafka-3/logs");
        fs::copy("case/kafka-1/server.properties", "case/kafka-3", fs::copy_options::overwrite_existing);
        QCOMPARE(problemsOfHosts("case/kafka-1 case/kafka-3"), "");
    }

    void aFailureUnderAFormerIdIsHistory()
    {
        const LoggedLines bench;
        QCOMPARE(problemsOfHosts("case/two-ids"), "");

        // The failure is current if it is the last thing that another host has logged.
        fs::create_directory("other");
        fs::copy_file("case/two-ids/server.log.2026-03-16-10", "other/server.log");
        QCOMPARE(problemsOfHosts("case/two-ids other"), "fatal properties-unreadable");
    }

    void anUncleanLineNeedsANewLeaderAndAnotherReplica()
    {
        const LoggedLines bench;
        QCOMPARE(problemsOfHosts("case/unclean-line/data case/unclean-line/server.log"), "");

        const std::string election = "INFO UNCLEAN partition change for orders-0 with topic ID x: leader: -1 -> 1";
        writeFile("elected.log", ofText(runOfNode(1, 0) + lineAtMinute(2, election)));
        QCOMPARE(problemsOfHosts("elected.log"), "loss unclean-election");
        QCOMPARE(problemsOfHosts("case/unclean-line/data elected.log"), "");

        // Broker 2 had the records, and was then taken out of the partition's replicas.
        const std::string ofOther =
            "INFO UNCLEAN partition change for orders-0 with topic ID x: isr: [2] -> [1], leader: -1 -> 1";
        writeFile("elected.log", ofText(runOfNode(1, 0) + lineAtMinute(2, ofOther)));
        QCOMPARE(problemsOfHosts("case/unclean-line/data elected.log"), "loss unclean-election");
    }

    void theRecoveryOfALastBatchIsANote()
    {
        const LoggedLines bench;
        const std::string loader = "[LogLoader partition=orders-0, dir=/data] ";
        const std::string truncated =
            lineAtMinute(0, "WARN " + loader + "Corruption found in segment 0, truncating to offset 5");
        const std::string deleted =
            lineAtMinute(0, "INFO " + loader + "Deleting segments as part of log recovery: LogSegment(baseOffset=9)");

        writeFile("server.log", ofText(runOfNode(1, 0, truncated)));
        QCOMPARE(problemsOfHosts("case/unclean-line/data server.log"), "");
        writeFile("server.log", ofText(runOfNode(1, 0, truncated + deleted)));
        QCOMPARE(problemsOfHosts("case/unclean-line/data server.log"), "degraded recovery-truncated");
    }

    void aCauseIsNamedAsFarAsTheLineProvesIt()
    {
        const LoggedLines bench;
        QCOMPARE(problemsOfHosts("case/not-controller.log"), "");
        QCOMPARE(problemsOfHosts("case/share-refuses-setlength.log"), "fatal unsupported-file-system");

        const CliRun explained = runCli(
            {"explain", "Error deserializing key/value for partition TcpMessage-1 at offset 487", "case/corrupt-0.9"});
        QVERIFY2(mentions(explained.out, "batch-crc-mismatch"), explained.out.c_str());
    }

    void aPrefixKeepsTheCause_data()
    {
        // In the prefixes, {} is the number of the line.
        QTest::addColumn<QString>("ofEntry");
        QTest::addColumn<QString>("ofOtherLine");
        const auto row = [](const char* name, const char* ofEntry, const char* ofOtherLine = nullptr) {
            QTest::newRow(name) << ofEntry << (ofOtherLine != nullptr ? ofOtherLine : ofEntry);
        };
        row("stern", "kafka-0 kafka ");
        row("stern with a namespace", "prod kafka-0 kafka ");
        row("Swarm", "stack_kafka.1.x7c0q2lw9mfh@node-1    | ");
        row("grep -n", "{}:", "{}-");
        row("grep -rn", "logs/server.log:{}:", "logs/server.log-{}-");
        row("logcli", R"(2026-12-26T05:51:16Z {{app="kafka", pod="kafka-0"}} )");
        row("Grafana", "1798264276{}\t2026-12-26T05:51:16.277Z\t");
        row("Grafana with a local time", "2026-12-26 05:51:16.277\t");
        row("Kibana", "Dec 26, 2026 @ 05:51:16.{}\t");
    }

    void aPrefixKeepsTheCause()
    {
        QFETCH(QString, ofEntry);
        QFETCH(QString, ofOtherLine);
        const LoggedLines bench;
        const std::string plain = RecordedCase::text("case/tmp-cleaned.log");
        std::string prefixed;
        int number = 0;
        for (const std::string_view line : core::piecesOf(plain, "\n")) {
            const std::string prefix = (line.starts_with("[2") ? ofEntry : ofOtherLine).toStdString();
            prefixed.append(fmt::format(fmt::runtime(prefix), ++number)).append(line).append("\n");
        }
        writeFile("prefixed.log", ofText(prefixed));

        QCOMPARE(problemsOfHosts("prefixed.log"), problemsOfHosts("case/tmp-cleaned.log"));
        QVERIFY(mentions(RecordedCase::run("check prefixed.log").out, "seglens check /tmp/kafka-logs"));
    }
};

QTEST_GUILESS_MAIN(TestHosts)
#include "tst_hosts.moc"
