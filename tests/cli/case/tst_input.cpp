// What a path is taken for: volumes, support cases, renamed files, archives and other products' data.

#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <filesystem>

#include "tests/cli/check_answer.h"
#include "tests/cli/cli_run.h"
#include "tests/support/archives.h"
#include "tests/support/bytes.h"
#include "tests/support/fixtures.h"

namespace fs = std::filesystem;
using namespace Qt::StringLiterals;

class TestInput : public QObject {
    Q_OBJECT

    static std::string situation(const std::string& name) { return test::fixture("situations/" + name); }
    static std::string cluster() { return situation("30-partitions-of-a-whole-cluster") + "/case-4711"; }
    static std::string volumes() { return situation("29-log-dir-below-the-mount"); }
    static test::ByteVector segment()
    {
        return test::readFile(volumes() + "/mount/kafka-log0/orders-0/00000000000000000019.log");
    }

    static test::CliRun check(std::vector<std::string> args)
    {
        args.insert(args.begin(), {"check", "--now", "2026-12-24T00:00:00Z"});
        return test::runCli(args);
    }

    /// "id dir;" for each finding above info.
    static QString problems(std::vector<std::string> args)
    {
        args.emplace_back("--json");
        const test::Json document = check(args).json();
        std::string all = document["verdict"].is_null() ? "no verdict" : "";
        for (const test::Json& finding : document["findings"]) {
            if (finding["severity"] != "info") {
                all += finding.value("id", "") + " " + finding.value("dir", "") + ";";
            }
        }
        return QString::fromStdString(all);
    }

    /// The wording is the point: nothing else tells the user what the path was taken for.
    static void firstScreenSays(const std::string& path, int exitCode, std::initializer_list<const char*> phrases)
    {
        const test::CliRun run = check({path});
        const QString screen = QString::fromStdString(run.err + run.out).section(u'\n', 0, 23).simplified();
        for (const char* const phrase : phrases) {
            QVERIFY2(screen.contains(QLatin1String(phrase)), qPrintable(screen));
        }
        QVERIFY2(run.exitCode == exitCode, qPrintable(screen));
    }

    std::string at(const std::string& name) const
    {
        std::string path = temporary_.path().toStdString() + "/" + QTest::currentTestFunction() + "/" + name;
        fs::create_directories(fs::path(path).parent_path());
        return path;
    }

    QTemporaryDir temporary_;

private Q_SLOTS:
    void disksOfDifferentClusters()
    {
        firstScreenSays(situation("03-volume-of-another-cluster"), 1,
                        {"disks of broker 1", "different clusters", "disk2/meta.properties", "will not start"});
    }

    void nfsLeftovers() { firstScreenSays(situation("13-nfs-leftovers"), 1, {"still open", "NFS", "local disk"}); }

    void redpanda()
    {
        for (const char* const below : {"", "/data", "/data/kafka/orders/0_23", "/data/kafka/orders/0_23/0-1-v1.log"}) {
            firstScreenSays(situation("20-redpanda-data-directory") + below, 3, {"Redpanda", "offline_log_viewer"});
        }
    }

    void logDirBelowTheMount()
    {
        for (const char* const name : {"/mount", "/data-0", "/mount-tried-before"}) {
            firstScreenSays(volumes() + name, 0, {"the log directory \"kafka-log0\"", "No problems found"});
        }
        firstScreenSays(volumes() + "/mount-tried-before", 0, {"log.dirs", "inner directory"});
        firstScreenSays(volumes(), 0, {"3 log directories", "separately", "copies"});
    }

    void brokersOfOneCluster()
    {
        firstScreenSays(cluster(), 1,
                        {"3 brokers of one cluster", "broker-2/orders-0", "while the brokers are stopped"});
        QCOMPARE(problems({cluster()}), u"replica-behind broker-2/orders-0;"_s);
        QCOMPARE(problems({cluster() + "/broker-2", cluster() + "/broker-3"}), u"replica-behind orders-0;"_s);

        // The replicas have 36, 26 and 36 records, and a complete one is read.
        const test::CliRun records = test::runCli({"records", cluster(), "--json"});
        QCOMPARE(records.json()["rows"].size(), std::size_t{36});
        QVERIFY(records.err.find("only one is read") != std::string::npos);
    }

    void realReplicas()
    {
        const auto compared = [](const char* name) {
            return problems({test::fixture(name), "--only", "replica-diverged", "--only", "replica-behind"});
        };
        QCOMPARE(compared("partitions/replicas"), u""_s);
        // The old leader's end was never committed, but has 14 seconds of writes.
        QVERIFY(compared("partitions/replicas-diverged").contains(u"replica-diverged"));
        const test::CheckAnswer answer(
            check({test::fixture("partitions/replicas-diverged"), "--only", "replica-diverged", "--json"}));
        QCOMPARE(answer.evidence("replica-diverged").at("offset"), 726);
    }

    void supportCaseIsReadButNotWritten()
    {
        test::copyTree(cluster() + "/broker-1", at("kafka-logs-1"));
        test::copyTree(cluster() + "/broker-2", at("pod-2/var/lib/kafka"));
        test::writeFile(at("__MACOSX/kafka-logs-1/orders-0/._00000000000000000000.log"), {});
        test::writeFile(at("venv/.lock"), {});
        fs::create_directory_symlink(at(""), at("loop"));
        QCOMPARE(problems({at("")}), u"replica-behind pod-2/var/lib/kafka/orders-0;"_s);
        for (const char* const command : {"clean", "recover", "rebuild"}) {
            const test::CliRun run = test::runCli({command, at("")});
            QCOMPARE(run.exitCode, 4);
            QVERIFY(run.err.find(at("kafka-logs-1")) != std::string::npos);
        }
    }

    void copiedPartitionsAreReplicas()
    {
        test::copyTree(cluster() + "/broker-1/orders-0", at("a/orders-0"));
        test::copyTree(cluster() + "/broker-2/orders-0", at("b/orders-0"));
        for (const char* const junk :
             {"a/__MACOSX/x", "a/lost+found/x", "a/System Volume Information/x", "a/.DS_Store", "a/desktop.ini"}) {
            test::writeFile(at(junk), {});
        }
        QCOMPARE(problems({at("a")}), u""_s);
        QCOMPARE(problems({at("")}), u"replica-behind b/orders-0;"_s);
        fs::rename(at("a/orders-0"), at("a/copy"));
        firstScreenSays(at("a/copy"), 0, {"a copy of a partition"});
    }

    void archivesFollowTheSameRule()
    {
        test::FileMap files;
        for (const auto& entry : fs::recursive_directory_iterator(cluster())) {
            if (entry.is_regular_file()) {
                files[entry.path().lexically_relative(cluster()).string()] = test::readFile(entry.path().string());
            }
        }
        for (const char* const format : {"7zip", "zip"}) {
            test::writeFile(at(format), test::packed(test::membersOf(files), format));
            QCOMPARE(problems({at(format), "--only", "replica-behind"}), u"replica-behind broker-2/orders-0;"_s);
        }
    }

    void rarWithARenamedFile()
    {
        // RAR 4, one stored member: meta.properties.txt.
        const QByteArray rar = QByteArray::fromHex(
            "526172211a0700cf907300000d000000000000004a3f7400803300190000001900000003bba7ebda0000215014301300a48100006d"
            "6574612e70726f706572746965732e74787476657273696f6e3d300a62726f6b65722e69643d343731310ac43d7b00400700");
        test::writeFile(at("case.rar"), test::ofText(rar.toStdString()));
        const test::CliRun run = test::runCli({"fields", at("case.rar")});
        QVERIFY2(run.exitCode == 0 && run.out.find("4711") != std::string::npos, (run.err + run.out).c_str());
    }

    void singleFiles()
    {
        test::writeFile(at("server.log"), test::ofText("INFO"));
        for (const char* const name :
             {"00000000000000000019.log", "00000000000000000019 (1).log", "segment.bin",
              "orders-0_00000000000000000019.log.txt", "00000000000000000019-oAtiIQ95REujbuzNd_lkLQ.log"}) {
            test::ByteVector bytes = segment();
            test::writeFile(at(name), bytes);
            firstScreenSays(at(name), 0, {"00000000000000000019.log", "on its own"});
            QCOMPARE(test::runCli({"records", at(name), "--json"}).json()["rows"].size(), std::size_t{37 - 19});
            bytes.back() ^= std::byte{1};
            test::writeFile(at(name), bytes);
            QVERIFY2(problems({at(name)}).contains(u"crc"), name);
        }
        test::writeFile(at("00000000000000000019.log.txt"), test::ofText("Dumping 00000000000000000019.log"));
        test::writeFile(at("server.properties"), test::ofText("node.id=1\n"));
        QCOMPARE(problems({at("00000000000000000019.log.txt"), at("server.properties")}), u"no verdict"_s);
    }

    void foldersWithoutKafkaData()
    {
        test::writeFile(at("etc/gtk-3/settings.ini"), {});
        for (const char* const name : {"etc", "empty/", "case-4711/"}) {
            const test::CliRun run = check({at(name)});
            QCOMPARE(run.exitCode, 3);
            const std::string said = run.out + run.err;
            QVERIFY2(said.starts_with("seglens: " + at(name)) && said.find("no Kafka") != std::string::npos,
                     said.c_str());
            QCOMPARE(std::ranges::count(said, '\n'), 1);
        }
        firstScreenSays(at("missing"), 3, {"No such file"});
        test::writeFile(at("bucket/orders-AvbO9pSzQXGn4d7umOyqjg/0/00000000000000000019-iWdC0u7CTMKOcETw-su7JQ.log"),
                        {});
        firstScreenSays(at("bucket"), 3, {"tiered storage objects"});
    }
};

QTEST_GUILESS_MAIN(TestInput)
#include "tst_input.moc"
