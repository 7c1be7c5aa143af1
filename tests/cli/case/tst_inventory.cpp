// Whatever is given or found is read, or the answer says that it was not.

#include <QProcess>
#include <QTest>

#include <fcntl.h>
#include <filesystem>
#include <fmt/format.h>
#include <unistd.h>

#include "core/base/pieces.h"
#include "core/case/open_case.h"
#include "core/io/syscalls.h"
#include "core/storage/settings/setting_value.h"
#include "tests/cli/check_answer.h"
#include "tests/cli/scratch_copy.h"
#include "tests/support/archives.h"
#include "tests/support/paths.h"

using namespace test;

namespace {

namespace fs = std::filesystem;

const std::string kStartOfRun =
    "[2026-01-05 10:00:00,100] INFO Registered kafka:type=kafka.Log4jController MBean (kafka.utils.Log4j$)\n"
    "[2026-01-05 10:00:01,100] INFO starting (kafka.server.KafkaServer)\n"
    "[2026-01-05 10:00:05,100] INFO [KafkaServer id=1] started (kafka.server.KafkaServer)\n";
const std::string kFullDisk =
    "[2026-01-05 11:30:00,100] ERROR Error while appending records to pay-0 in dir /data (kafka.server.X)\n"
    "java.io.IOException: No space left on device\n"
    "\tat java.base/sun.nio.ch.FileDispatcherImpl.write0(Native Method)\n";
const std::string kHalt =
    "[2026-01-05 11:30:01,100] ERROR Shutdown broker because all log dirs in /data have failed (kafka.log.X)\n";
const std::string kFailedRun = kStartOfRun + kFullDisk + kHalt;

std::string reversedLines(const std::string& text)
{
    std::vector<std::string_view> lines = core::piecesOf(text, "\n");
    std::string reversed;
    for (auto line = lines.rbegin(); line != lines.rend(); ++line) {
        reversed.append(*line).append("\n");
    }
    return reversed;
}

/// Ordinary lines, one a millisecond from 11:00 on.
std::string quietLines(int count)
{
    std::string lines;
    for (int i = 0; i < count; ++i) {
        lines += fmt::format("[2026-01-05 11:{:02}:{:02},{:03}] INFO Nothing happens {:80} (kafka.server.X)\n",
                             i / 60'000, i / 1000 % 60, i % 1000, i);
    }
    return lines;
}

Json checked(std::vector<std::string> paths)
{
    paths.insert(paths.begin(), {"check", "--json"});
    return runCli(paths).json();
}

/// The first finding with this id, or about this log message; null if there is none.
Json findingIn(const Json& answer, const std::string& id)
{
    for (const Json& finding : answer["findings"]) {
        if (finding["id"] == id || finding["evidence"].value("message", "") == id) {
            return finding;
        }
    }
    return {};
}

/// The headline is the point: it must not read as an all-clear.
bool isNotFullyChecked(const CliRun& run, const std::string& what)
{
    return run.exitCode == 3 && mentions(run.out, "Not fully checked") && !mentions(run.out, "No problems found") &&
           mentions(run.out, what);
}

} // namespace

class TestInventory : public QObject {
    Q_OBJECT

    std::string at(const std::string& name) const { return dir_->path().toStdString() + '/' + name; }

    std::string write(const std::string& name, const std::string& text) const
    {
        fs::create_directories(fs::path(at(name)).parent_path());
        writeFile(at(name), ofText(text));
        return at(name);
    }

    std::string healthyCluster() const
    {
        copyTree(fixture("drills/healthy"), at("case"));
        return at("case");
    }

    std::optional<QTemporaryDir> dir_;

private Q_SLOTS:
    void init() { dir_.emplace(); }

    void pathsKeepTheirOrderAndRole()
    {
        const std::string cluster = healthyCluster();
        fs::create_directory(at("empty"));
        write("logs/server.log", kFailedRun);
        const std::vector<std::string> paths = {write("server.properties", "log.dirs=/data\n"),
                                                cluster + "/kafka-2",
                                                at("logs"),
                                                at("absent"),
                                                at("empty"),
                                                cluster + "/kafka-1"};
        for (const bool asOneInput : {false, true}) {
            const core::Case subject = core::openCase(paths, {}, {}, {.asOneInput = asOneInput});
            QVERIFY(subject.paths() == paths);
            QCOMPARE(subject.brokers().size(), 2U);
            QCOMPARE(subject.evidence().logs.size() + subject.evidence().settings.size(), 2U);
            QCOMPARE(subject.unread().size(), 2U);
            QVERIFY(subject.unread()[0].path == at("absent") && subject.unread()[0].kind == core::Unread::Kind::Data);
            QVERIFY(subject.unread()[1].kind == core::Unread::Kind::EmptyFolder);
        }
    }

    void aReportTakesAFolderOfLogsAmongSeveralPaths()
    {
        const std::string cluster = healthyCluster();
        write("logs/server.log", kFailedRun);
        const CliRun run = runCli({"report", cluster + "/kafka-1", cluster + "/kafka-2", at("logs"), "-o", "-"});
        QVERIFY2(run.exitCode == 0 && mentions(run.out, "No space left"), run.err.c_str());
    }

    void aLogIsFound_data()
    {
        QTest::addColumn<QByteArray>("name");
        QTest::addColumn<QByteArray>("text");
        const auto row = [](const char* title, const std::string& name, const std::string& text) {
            QTest::newRow(title) << QByteArray::fromStdString(name) << QByteArray::fromStdString(text);
        };
        row("after many zeros", "logs/copy.log", std::string(600'000, '\0') + kFailedRun);
        row("after a few zeros", "logs/copy.log", std::string(9, '\0') + kFailedRun);
        row("with zeros inside", "logs/server.log", "Starting\n" + std::string(70'000, '\0') + kFailedRun);
        row("after a start script's output", "logs/kafkaServer.out", std::string(70'000, '\n') + kFailedRun);
        row("14 levels down", "d/d/d/d/d/d/d/d/d/d/d/d/d/d/server.log", kFailedRun);
        row("in the log dir", "kafka-1/server.log", kFailedRun);
        row("in an archive", "logs.zip", asText(packed({{.path = "server.log", .bytes = ofText(kFailedRun)}}, "zip")));
    }

    void aLogIsFound()
    {
        QFETCH(QByteArray, name);
        QFETCH(QByteArray, text);
        const std::string cluster = healthyCluster();
        write("case/" + name.toStdString(), text.toStdString());
        QVERIFY(!findingIn(checked({cluster}), "disk-full").is_null());
        if (name.startsWith("kafka-1")) {
            QVERIFY(!findingIn(checked({cluster + "/kafka-1"}), "disk-full").is_null());
        }
    }

    void aLogIsFoundAmongThousandsOfFiles()
    {
        std::vector<ArchiveMember> members(6'000);
        for (std::size_t i = 0; i < members.size(); ++i) {
            members[i] = {.path = fmt::format("proc/{}", i), .bytes = ofText("1\n")};
        }
        members.push_back({.path = "var/log/pod.txt", .bytes = ofText(kFailedRun)});
        QVERIFY(!findingIn(checked({write("bundle.tar", asText(packed(members, "ustar")))}), "disk-full").is_null());
    }

    void aLogOnStandardInputIsEvidence()
    {
        std::array<int, 2> ends = {};
        QCOMPARE(::pipe(ends.data()), 0);
        const core::OpenFile pipe(ends[0]);
        QCOMPARE(::write(ends[1], kFailedRun.data(), kFailedRun.size()), std::ssize(kFailedRun));
        ::close(ends[1]);
        const core::OpenFile file(::open(write("server.log", kFailedRun).c_str(), O_RDONLY | O_CLOEXEC));
        for (const int fd : {pipe.fd(), file.fd()}) {
            const core::Case subject = core::openCase({"-"}, {}, {}, {.standardInput = fd});
            QVERIFY(subject.unread().empty());
            QCOMPARE(subject.evidence().bytes, kFailedRun.size());
        }
    }

    void whatIsLeftOutIsListed_data()
    {
        QTest::addColumn<QByteArray>("name");
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QByteArray>("words");
        const auto row = [](const char* title, const std::string& name, const std::string& text, const char* words) {
            QTest::newRow(title) << QByteArray::fromStdString(name) << QByteArray::fromStdString(text)
                                 << QByteArray(words);
        };
        std::string deep;
        for (int i = 0; i < 70; ++i) {
            deep += "d/";
        }
        row("too deep", deep + "server.log", kFailedRun, "nested folders");
        row("only zeros", "server.log", std::string(5'000, '\0'), "server.log is not a text file");
        row("binary", "server.log.1", std::string(500, '\x02'), "server.log.1 is not a text file");
        row("cut archive", "server.log.2.gz", "\x1f\x8b\x08", "server.log.2.gz");
        row("bad tool output", "topics.txt", "Topic: t\tPartitionCount: 1\tConfigs: retention.ms=6x\n", "line 1");
        row("long and newest first", "server.log", {}, "newest lines");
    }

    void whatIsLeftOutIsListed()
    {
        QFETCH(QByteArray, name);
        QFETCH(QByteArray, text);
        QFETCH(QByteArray, words);
        const std::string cluster = healthyCluster();
        write("case/" + name.toStdString(), text.isEmpty() ? reversedLines(quietLines(130'000)) : text.toStdString());
        const CliRun run = runCli({"check", cluster});
        QVERIFY2(isNotFullyChecked(run, words.toStdString()), (run.out + run.err).c_str());
    }

    void aMissingPathOrBrokerIsListed()
    {
        const std::string cluster = healthyCluster();
        QVERIFY(isNotFullyChecked(runCli({"check", write("server.log", kStartOfRun), at("absent")}), "absent"));
        fs::remove_all(cluster + "/kafka-3");
        fs::create_symlink(at("unmounted"), cluster + "/kafka-3");
        QVERIFY(isNotFullyChecked(runCli({"check", cluster}), "kafka-3 is a link"));
    }

    void eachClosedFolderIsListedForAnOrdinaryUser()
    {
        const std::string cluster = healthyCluster();
        write("case/logs/server.log", kFailedRun);
        const std::string program = (::geteuid() == 0 ? "setpriv --reuid=65534 --regid=65534 --clear-groups " : "") +
                                    buildDir() + "/bin/seglens";
        const std::string script = fmt::format(
            "chmod -R a+rX {0} && cd {1} && {2} --version >/dev/null && ls >/dev/null || exit 99; "
            "chmod 0 kafka-2 kafka-3 logs; {2} check .; code=$?; chmod 755 kafka-2 kafka-3 logs; exit $code",
            at(""), cluster, program);
        QProcess shell;
        shell.start(QStringLiteral("bash"), {QStringLiteral("-c"), QString::fromStdString(script)});
        shell.waitForFinished(60'000);
        if (shell.exitCode() == 99) {
            QSKIP("no other user can run the program");
        }
        const CliRun run{shell.exitCode(), shell.readAllStandardOutput().toStdString(), {}};
        for (const char* const folder : {"kafka-2: ", "kafka-3: ", "logs: "}) {
            QVERIFY2(isNotFullyChecked(run, folder), run.out.c_str());
        }
    }

    void aLogWithTheNewestLineFirst_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<int>("line");
        const auto row = [](const char* title, const std::string& text, int line) {
            QTest::newRow(title) << QByteArray::fromStdString(text) << line;
        };
        row("every line reversed", reversedLines(kFailedRun), 4);
        row("stack traces in order", kHalt + kFullDisk + reversedLines(kStartOfRun), 2);
        row("longer than a sample", reversedLines(kStartOfRun + quietLines(3'000) + kFullDisk + kHalt), 4);
    }

    void aLogWithTheNewestLineFirst()
    {
        QFETCH(QByteArray, text);
        QFETCH(int, line);
        const Json answer = checked({write("server.log", text.toStdString())});
        QCOMPARE(answer["findings"].size(), 1U);
        QCOMPARE(findingIn(answer, "disk-full")["evidence"]["line"].get<int>(), line);
    }

    void toolOutputAsPeopleSaveIt_data()
    {
        QTest::addColumn<QByteArray>("text");
        const auto row = [](const char* title, const char* lead, const char* gap) {
            QTest::newRow(title) << QByteArray::fromStdString(
                fmt::format("{0}Topic: pay{1}PartitionCount: 1{1}ReplicationFactor: 3{1}Configs: retention.ms=60000\n"
                            "{0}{1}Topic: pay{1}Partition: 0{1}Leader: none{1}Replicas: 1,2,3{1}Isr: 1\n",
                            lead, gap));
        };
        row("no-break spaces", "", "\u00a0 \u00a0 ");
        row("Latin-1", "", "\xa0\xa0");
        row("em spaces", "\u200b", "\u2003");
        row("colours of grep", "\x1b[01;31m\x1b[K", "\x1b[m\x1b[K\t");
        row("quoted in a mail", "> ", "  ");
        row("docker compose", "kafka-1  | ", "\t");
    }

    void toolOutputAsPeopleSaveIt()
    {
        QFETCH(QByteArray, text);
        const CliRun run = runCli({"check", "--json", write("topics.txt", text.toStdString())});
        QCOMPARE(run.exitCode, 1);
        const CheckAnswer answer(run);
        QCOMPARE(answer.finding("described-unavailable").at("severity"), "offline"); // it has no leader
        QCOMPARE(answer.evidence("described-unavailable").at("partition"), "pay-0");
        const std::string retention = answer.finding("setting-deletes-early").at("sentence");
        QVERIFY2(mentions(retention, " pay ") && mentions(retention, "retention.ms=60000"), retention.c_str());
    }

    void moreDescribedPartitionsThanTheLimit()
    {
        std::string text;
        for (int i = 0; i <= 500'000; ++i) {
            text += fmt::format("Topic: t Partition: {} Leader: 1 Isr: 1\n", i);
        }
        const core::SortedPaths sorted = core::sortPaths({write("topics.txt", text)}, {}, {});
        QCOMPARE(sorted.evidence.unread.size(), 1U);
        QVERIFY(mentions(sorted.evidence.unread[0].detail, "first 500"));
    }

    /// The expected values are those of ConfigDef.parseType() in Kafka 4.4.0.
    void valuesAreParsedAsKafkaDoes()
    {
        QCOMPARE(core::canonicalSetting("unclean.leader.election.enable", " True "), "true");
        QCOMPARE(core::canonicalSetting("min.insync.replicas", "+02"), "2");
        QCOMPARE(core::canonicalSetting("cleanup.policy", " compact , delete "), "compact,delete");
        QVERIFY(core::settingRatio(".5") == 0.5 && core::settingRatio("+5e-1d") == 0.5 &&
                core::settingRatio("1.") == 1);
        for (const auto& [name, value] : {std::pair("log.cleaner.enable", "yes"),
                                          {"log.cleaner.enable", "1"},
                                          {"num.partitions", "2.0"},
                                          {"num.partitions", ""},
                                          {"num.partitions", "2147483648"},
                                          {"log.retention.hours", "168\u00a0"},
                                          {"log.retention.ms", "1,000"},
                                          {"log.retention.ms", "5L"},
                                          {"log.retention.ms", "0x10"},
                                          {"offsets.topic.replication.factor", "40000"},
                                          {"log.cleaner.min.cleanable.ratio", "0,5"}}) {
            QVERIFY2(!core::expectedInsteadOf(name, value).empty(), value);
        }
    }

    void anInvalidValueIsTheFindingAndTheRestIsReviewed()
    {
        const std::string cluster = healthyCluster();
        const std::string text =
            "node.id=2\nlog.dirs=/data\nlog.retention.hours=168 # one week\nlog.cleaner.enable=FALSE\n";
        const std::string file = write("case/config/server.properties", text);
        for (const std::string& path : {cluster, file, cluster + "/config"}) {
            const Json answer = checked({path});
            QVERIFY(findingIn(answer, "setting-invalid")["evidence"]["value"] == "168 # one week");
            QVERIFY(findingIn(answer, "setting-invalid")["severity"] == "fatal");
            QVERIFY(!findingIn(answer, "setting-cleaner-off").is_null());
            QCOMPARE(runCli({"check", path}).exitCode, 1);
        }
        const Json two = checked({write("two.properties", "log.dir=/d\nnum.partitions=x\nnum.io.threads=y")});
        const std::string steps = two.at("steps").dump();
        QVERIFY2(mentions(steps, "num.partitions") && mentions(steps, "num.io.threads"), steps.c_str());
        for (const char* const valid : {"log.retention.hours=x\nlog.retention.hours= +24 ", "log.retention.ms=-2",
                                        "config.providers=env\nnum.partitions=${env:PARTITIONS}"}) {
            QCOMPARE(runCli({"check", write("server.properties", std::string("log.dirs=/data\n") + valid)}).exitCode,
                     0);
        }
    }

    void trueInCapitalsAllowsAnUncleanElection()
    {
        // The default in server.properties must not win over the topics' own setting either.
        const std::string file = write("server.properties", "log.dirs=/data\nunclean.leader.election.enable=false\n");
        const core::Case subject = core::openCase({fixture("settings/unclean-capital-true"), file}, {}, {});
        for (const char* const topic : {"upper", "lower"}) {
            QVERIFY(core::givenFlag(subject.brokers()[1].settingsOf(topic), {"unclean.leader.election.enable"}) ==
                    true);
        }
        std::map<std::string, Json> severities;
        const Json answer = checked({fixture("settings/unclean-capital-true"), file});
        for (const Json& finding : answer["findings"]) {
            if (finding["id"] == "replica-behind") {
                severities[finding["dir"]] = finding["severity"];
            }
        }
        QVERIFY(severities["kafka-2/lower-0"] == "loss" && severities["kafka-2/upper-0"] == "loss");
    }

    void secretsAreMasked_data()
    {
        QTest::addColumn<QByteArray>("words");
        for (const char* const words :
             {"https://x.invalid/c?sv=1&sig=MADEUP1", "https://y.invalid/?X-Amz-Signature=MADEUP",
              "digest super:MADEUP", "-Dzookeeper.DigestAuthenticationProvider.superDigest=super:MADEUP=",
              "'digest,'kafka:MADEUP=", "sv=1&sig=MADEUP", "curl -u admin:MADEUP", "jdbc:oracle:thin:scott/MADEUP@db",
              "Cookie: id=MADEUP", "<password>MADEUP</password>", "got eyJhbGciOiJIUzI1NiJ9.MADEUP.c2ln",
              "sent Basic dXNlcjMADEUPA==", "key AKIAMADEUP0123456789"}) {
            QTest::newRow(words) << QByteArray(words);
        }
    }

    void secretsAreMasked()
    {
        QFETCH(QByteArray, words);
        const std::string log = write("server.log", "[2026-01-05 10:00:01,000] ERROR Exiting Kafka due to fatal "
                                                    "exception (kafka.Kafka$)\njava.io.IOException: refused " +
                                                        words.toStdString() + '\n');
        const std::string shown = runCli({"report", log, "-o", "-"}).out + runCli({"check", "--json", log}).out;
        QVERIFY2(mentions(shown, "IOException: refused") && !mentions(shown, "MADEUP"), shown.c_str());
    }

    void aShutdownThatHungWithoutZooKeeper()
    {
        const std::string hung =
            kStartOfRun +
            "[2026-01-05 17:00:00,000] INFO [KafkaServer id=1] shutting down (kafka.server.KafkaServer)\n" +
            "[2026-01-05 17:00:03,000] INFO Socket error occurred: localhost/127.0.0.1:2181: Connection refused: no "
            "further information (org.apache.zookeeper.ClientCnxn)\n";
        const std::string nextDay = QByteArray::fromStdString(kStartOfRun).replace("01-05", "01-06").toStdString();
        for (const std::string& text : {hung + nextDay, hung}) {
            const std::string log = write("server.log", text);
            QVERIFY(!findingIn(checked({log}), "shutdown-without-zookeeper").is_null());
            const std::string out = runCli({"check", log}).out;
            QVERIFY2(mentions(out, "before ZooKeeper") && !mentions(out, "kubectl") && !mentions(out, "dmesg"),
                     out.c_str());
        }
    }

    /// The wording is the point: the finding is the same, and only its cause and advice tell who emptied the file.
    void whatTheBrokerEmptiedIsNotBlamedOnPeople()
    {
        const std::string data = at("data");
        copyTree(sourceDir() + "/resources/demo", data);
        write("data/orders-0/00000000000000000000.log", "");
        // As Kafka 3.9.2 logs it.
        const auto answerWith = [&](const char* partition) {
            const std::string line = fmt::format(
                "[2026-12-27 08:58:57,811] WARN [LogLoader partition={}, dir=/data] Found invalid offset during "
                "recovery. "
                "Deleting the corrupt segment and creating an empty one with starting offset 0 (kafka.log.LogLoader)\n",
                partition);
            return runCli({"check", "--verbose", data, write("server.log", line)}).out;
        };
        const std::string told = answerWith("orders-0");
        QVERIFY2(mentions(told, "broker emptied") && !mentions(told, "manually") &&
                     !mentions(told, "copy the .deleted files"),
                 told.c_str());
        QVERIFY(!mentions(answerWith("other-0"), "broker emptied"));
    }
};

QTEST_GUILESS_MAIN(TestInventory)
#include "tst_inventory.moc"
