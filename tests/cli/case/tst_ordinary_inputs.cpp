// Files that look worse than they are: findings that give way to better evidence, and things that people send along.

#include <QTest>

#include <filesystem>
#include <regex>

#include "core/storage/input/pasted_bytes.h"
#include "tests/cli/check_answer.h"
#include "tests/cli/recorded_case.h"
#include "tests/support/archives.h"

namespace fs = std::filesystem;

using test::CliRun;
using test::Json;
using test::mentions;
using test::RecordedCase;
using test::runCli;

class TestOrdinaryInputs : public QObject {
    Q_OBJECT

    static std::string recorded(const std::string& name) { return test::fixture("account/" + name) + '/' + name; }
    static std::string textOf(const std::string& path) { return test::asText(test::readFile(path)); }
    static std::ptrdiff_t linesOf(const std::string& text) { return std::ranges::count(text, '\n'); }

    /// The exit code of `check`, and the ids of the findings that are worse than a note.
    static std::string problems(std::vector<std::string> paths)
    {
        paths.insert(paths.begin(), {"check", "--json"});
        const CliRun run = runCli(paths);
        const Json answer = run.json();
        std::set<std::string> ids;
        for (const Json& finding : answer.at("findings")) {
            if (finding.at("severity") != "info") {
                ids.insert(finding.at("id").get<std::string>());
            }
        }
        std::string all = std::to_string(run.exitCode);
        for (const std::string& id : ids) {
            all += ' ' + id;
        }
        return all;
    }

    /// Makes orders-0 with five segments, and returns their .log files in order.
    static std::vector<std::string> copyOfSegments()
    {
        const test::ByteVector log =
            test::readFile(recorded("deleted-topic") + "/data/live-0/00000000000000000000.log");
        fs::create_directory("orders-0");

        // One segment for each of the first batches. A batch has its base offset and its length in front.
        std::vector<std::string> files;
        for (std::size_t at = 0; files.size() < 5;) {
            const auto base = core::loadBe<std::int64_t>(&log.at(at));
            const auto size = static_cast<std::size_t>(core::loadBe<std::int32_t>(&log.at(at + 8))) + 12;
            files.push_back("orders-0/" + QString::number(base).rightJustified(20, u'0').toStdString() + ".log");
            const auto batch = std::span(log).subspan(at, size);
            test::writeFile(files.back(), test::ByteVector(batch.begin(), batch.end()));
            at += size;
        }
        return files;
    }

private Q_SLOTS:
    // A real 4.4.0 node has started on both log dirs, and kept the topic that is in the snapshot at offset 109.
    void aSnapshotCoversOldMetadataSegments()
    {
        const std::string dirs = recorded("metadata-snapshot");
        QCOMPARE(problems({dirs + "/old-segments-gone"}), "0");

        const test::StepBench bench;
        const std::vector<Json> lost = test::StepBench::problems(dirs + "/all-segments-gone");
        QCOMPARE(lost.size(), 1U);
        QVERIFY2(mentions(lost.front().at("title"), "offset 109"), lost.front().dump().c_str());
    }

    void aGapInTheMetadataLogCountsAfterTheSnapshot()
    {
        const test::StepBench bench;
        test::copyTree(recorded("metadata-snapshot") + "/old-segments-gone", "data");
        fs::remove("data/__cluster_metadata-0/00000000000000000059.log");
        QCOMPARE(problems({"data"}), "0");
        fs::remove("data/__cluster_metadata-0/00000000000000000086.log"); // offsets 86 to 112
        QVERIFY(problems({"data"}).starts_with('1'));
    }

    // The group had committed offset 100 in the record that is lost, and 20 before that.
    void aCommitBeforeALossProvesNothing()
    {
        const std::string data = recorded("group-after-loss") + "/data";
        const test::StepBench bench;
        QVERIFY(!mentions(problems({data}), "group-"));
        QCOMPARE(test::StepBench::problems(data).size(), 1U);
        QVERIFY(!mentions(runCli({"check", data}).out, "--reset-offsets"));

        test::copyTree(data, "data");
        QCOMPARE(runCli({"repair", "data", "--accept-loss", "--yes"}).exitCode, 0);
        QVERIFY(!mentions(problems({"data"}), "group-"));
    }

    void aDeletedTopicIsANote()
    {
        const std::string data = recorded("deleted-topic") + "/data";
        QCOMPARE(problems({data}), "0");
        QVERIFY(mentions(runCli({"check", data}).out, "gone"));
        QCOMPARE(runCli({"preview", data}).exitCode, 0);
    }

    void aBrokerWithoutTopicsIsHealthy()
    {
        const RecordedCase copy("beside-the-data");
        QCOMPARE(problems({"case/no-topics"}), "0");
        const test::CheckAnswer answer(runCli({"check", "case/no-topics", "--json"}));
        QVERIFY(answer.isAllClear());

        // These checkpoints show that there should be a partition.
        fs::remove_all("case/two-clusters/a/orders-0");
        QCOMPARE(runCli({"check", "case/two-clusters/a"}).exitCode, 3);
    }

    void logsOfZooKeeperAreLeftOut()
    {
        const std::string dir = recorded("beside-the-data");
        const CliRun run = runCli({"check", dir + "/two-clusters/a", dir + "/zk-logs"});
        QVERIFY2(run.exitCode == 0 && mentions(run.out, "zk-logs"), (run.err + run.out).c_str());
        QCOMPARE(runCli({"check", dir + "/zk-logs"}).exitCode, 3);
    }

    void twoClustersAreTwoBrokers()
    {
        const std::string dir = recorded("beside-the-data") + "/two-clusters";
        QCOMPARE(problems({dir + "/a", dir + "/b"}), "0");
        QCOMPARE(runCli({"check", dir + "/a", dir + "/b", "--json"}).json().at("brokers").size(), 2U);
    }

    void promptsAndAddressesAreNoData()
    {
        const std::string xxd = textOf(recorded("paste-with-prompt") + "/prompt.txt");
        const std::string wireshark = textOf(recorded("paste-with-prompt") + "/wireshark.txt");
        const test::ByteVector batch = core::pastedBytes(xxd);
        QCOMPARE(batch.size(), 12U + 0x11aU); // its length field
        QCOMPARE(problems({recorded("paste-with-prompt") + "/prompt.txt"}), "0");
        QVERIFY(core::pastedBytes(wireshark) == batch);

        const std::string rows = xxd.substr(xxd.find('\n') + 1);
        for (const char* const prompt : {"kafka@k1:~$ xxd b", "bash-5.1$ xxd b", "/ # xxd b", "PS C:\\> type b"}) {
            QVERIFY2(core::pastedBytes(prompt + ('\n' + rows)) == batch, prompt);
        }
        const std::string withTextColumn = std::regex_replace(wireshark, std::regex("\n"), "   ab cd..$ x\n");
        QVERIFY(core::pastedBytes(withTextColumn) == batch);
        for (const std::string& text : {xxd, wireshark}) {
            QVERIFY(core::pastedBytes(std::regex_replace(text, std::regex(" +"), " ")) == batch);
        }
    }

    void anArchiveThatCannotBeReadGetsOneSentence()
    {
        for (const auto& [name, cause] : {std::pair("/f", "split archive"), std::pair("/a.zip", "password")}) {
            const CliRun run = runCli({"check", recorded("archive-cause-hidden") + name});
            const std::string said = run.err + run.out;
            QVERIFY2(run.exitCode == 3 && linesOf(said) == 1 && mentions(said, cause), said.c_str());
        }
    }

    void pathsThatAreTooDeepAreNamed()
    {
        const test::StepBench bench;
        std::string path;
        for (int level = 0; level < 70; ++level) {
            path += "d/";
        }
        fs::create_directory("ticket");
        test::writeFile("ticket/deep.tar", test::packed({{.path = path + "t-0/00000000000000000000.log"}}, "pax"));
        for (const char* const given : {"ticket/deep.tar", "ticket"}) {
            const CliRun run = runCli({"check", given});
            QVERIFY2(run.exitCode == 3 && mentions(run.err, "64 levels"), run.err.c_str());
        }
    }

    void thePlaceOfANamedFileIsItsPath()
    {
        const test::StepBench bench;
        const std::string stem = "saved/00000000000000000000";
        fs::create_directory("saved");
        fs::copy(recorded("beside-the-data") + "/two-clusters/a/orders-0/00000000000000000000.log", stem + ".log");
        test::writeFile(stem + ".index", test::ofText("odd"));
        const std::string out = runCli({"check", stem + ".log", stem + ".index"}).out;
        QVERIFY2(mentions(out, "  " + stem + ".index"), out.c_str());
    }

    void aLoneSegmentShowsNoDeletion()
    {
        const test::StepBench bench;
        const fs::path last = copyOfSegments().back();
        fs::create_directory("saved");
        fs::copy(last, "saved" / last.filename());
        const CliRun run = runCli({"info", "saved"});
        QVERIFY2(run.exitCode == 0 && !mentions(run.out, "deleted"), run.out.c_str());
    }

    void aSegmentInBase64IsNotRepaired()
    {
        // Opening a partition looks at its first segments only.
        for (const bool last : {false, true}) {
            const test::StepBench bench;
            const std::vector<std::string> files = copyOfSegments();
            const std::string file = last ? files.back() : files.front();
            const std::string encoded = QByteArray::fromStdString(textOf(file)).toBase64().toStdString();
            test::writeFile(file, test::ofText(encoded));

            const CliRun run = runCli({"check", "orders-0", "--json"});
            QVERIFY2(mentions(run.err, "base64") && mentions(run.err, file), run.err.c_str());
            QCOMPARE(problems({"orders-0"}), "3");
            QVERIFY(run.json().at("accounts").empty());
            QVERIFY(runCli({"repair", "orders-0", "--accept-loss", "--yes"}).exitCode != 0);
            QCOMPARE(textOf(file), encoded);
        }
    }

    // truth.json has the codecs that the producers of each topic used.
    void aLogDirGetsOneRowForEachTopic()
    {
        const std::string dir = recorded("which-compression");
        const QString stats = QString::fromStdString(runCli({"stats", dir + "/data"}).out);
        const QString retention = QString::fromStdString(runCli({"retention", dir + "/data"}).out);
        const Json truth = Json::parse(textOf(dir + "/truth.json"));
        for (const auto& [topic, codecs] : truth.items()) {
            const QStringList rows = stats.split(u'\n').filter(QString::fromStdString(topic));
            QCOMPARE(rows.size(), 1);
            for (const char* const codec : {"none", "gzip", "snappy", "lz4", "zstd"}) {
                QCOMPARE(rows.front().contains(QLatin1String(codec)), mentions(codecs.dump(), codec));
            }
            QCOMPARE(retention.count(QString::fromStdString(topic)), 1);
        }
    }

    void aPartitionWithoutAMatchGetsNoHeading()
    {
        const std::string data = recorded("deleted-topic") + "/data";
        const std::string out = runCli({"records", data, "--offset", "100"}).out;
        QVERIFY2(mentions(out, "live-0") && !mentions(out, "gone-0"), out.c_str());
        QCOMPARE(runCli({"records", data, "--key", "no such key"}).out, "");
    }

    void commandsThatReadTakeLogsAndSettings()
    {
        const test::StepBench bench;
        const std::string dir = recorded("retention-ms-no-effect");
        const std::string partition = dir + "/data/test_upsert-0";
        test::writeFile("server.properties", test::ofText("log.dirs=/data\nlog.retention.hours=1\n"));
        for (const char* const command : {"info", "batches", "records", "stats", "producers", "retention", "groups",
                                          "txns", "monitor", "preview"}) {
            const CliRun run = runCli({command, dir + "/data", dir + "/server.log", "server.properties"});
            QVERIFY2(run.exitCode == 0, (command + run.err).c_str());
        }
        QCOMPARE(runCli({"compare", partition, "server.properties", partition}).exitCode, 0);
        QVERIFY(mentions(runCli({"retention", partition, "server.properties"}).out, "3600000"));
        QCOMPARE(runCli({"stats", dir + "/server.log", "server.properties"}).exitCode, 3);
    }

    void retentionSaysThatTheTopicHasNoLimitOfItsOwn()
    {
        const std::string partition = recorded("retention-ms-no-effect") + "/data/test_upsert-0";
        const char* const command = "--entity-name test_upsert --add-config retention.ms=";
        QVERIFY(mentions(runCli({"retention", partition}).out, command));
        QVERIFY(!mentions(runCli({"retention", partition, "--config", "retention.ms=86400000"}).out, command));
    }
};

QTEST_GUILESS_MAIN(TestOrdinaryInputs)
#include "tst_ordinary_inputs.moc"
