// LF, CRLF and CR each end a line, as they do for Java's BufferedReader and Properties.

#include <QTemporaryDir>
#include <QtTest>

#include "core/case/server_log/log_story.h"
#include "core/remedy/repair/checkpoint_line.h"
#include "tests/cli/cli_run.h"
#include "tests/support/bytes.h"
#include "tests/support/partition_builder.h"

class TestLineEnds : public QObject {
    Q_OBJECT

    std::string at(const std::string& name) const { return dir_.path().toStdString() + '/' + name; }

    void expectSame(const std::vector<std::string>& command, const std::string& file, const std::string& text) const
    {
        test::writeFile(file, test::ofText(text));
        const test::CliRun expected = test::runCli(command);
        QVERIFY2(expected.exitCode < 2, expected.err.c_str());
        for (const char* const end : {"\r\n", "\r"}) {
            test::writeFile(file, test::ofText(QByteArray::fromStdString(text).replace("\n", end).toStdString()));
            const test::CliRun actual = test::runCli(command);
            QCOMPARE((actual.err + actual.out).c_str(), (expected.err + expected.out).c_str());
        }
    }

    QTemporaryDir dir_;

private Q_SLOTS:
    void initTestCase()
    {
        test::writeFile(at("script"), test::ofText("topic orders\nfill orders 3\nstop\n"));
        QCOMPARE(test::runCli({"lab", at("script"), "--output", at("d")}).exitCode, 0);
    }

    void filesOfTheBroker()
    {
        for (const std::string file :
             {"meta.properties", "recovery-point-offset-checkpoint", "replication-offset-checkpoint",
              "orders-0/partition.metadata", "orders-0/leader-epoch-checkpoint"}) {
            expectSame({"check", at("d")}, at("d/" + file), test::asText(test::readFile(at("d/" + file))));
        }
    }

    void filesOfTheUser()
    {
        const std::string file = at("input");
        const std::string line = "ERROR Shutdown broker because all log dirs in /d have failed\n";
        expectSame({"explain", file, "--json"}, file, "INFO started\n\n" + line + line);
        expectSame({"lab", file}, file, "# Title\n```lab\ntopic a\nstop\n```\n");
        expectSame({"explain", "retention.ms", at("d"), "--config-file", file}, file, "#\nlog.retention.ms=5\n");
        expectSame({"preview", at("d"), "--topic-ids", file}, file,
                   "a AAAAAAAAAAAAAAAAAAAAAg\n\n b AAAAAAAAAAAAAAAAAAAAAw\n");
        expectSame({"report", "--from", file}, file, test::runCli({"check", at("d"), "--jsonl"}).out);
    }

    void aLineEndAcrossTwoBlocksCountsOnce()
    {
        core::MessageScanner scanner;
        scanner.feed("INFO started\r");
        scanner.feed("\nERROR Shutdown broker because all log dirs in /d have failed");
        QCOMPARE(scanner.finish().matches.at(0).firstLine, 2);
    }

    void aRepairKeepsTheOtherLinesOfACheckpoint()
    {
        const test::ByteVector text = test::ofText("0\r2\ra 0 5\rb 0 6\r");
        const auto changed = [&](const char* topic, std::optional<core::Offset> offset) {
            core::OffsetCheckpoint checkpoint = core::readOffsetCheckpoint(text);
            return test::asText(core::checkpointWithLine(text, checkpoint, {topic, 0}, offset));
        };
        QCOMPARE(changed("a", core::Offset{1}).c_str(), "0\r2\ra 0 1\nb 0 6\r");
        QCOMPARE(changed("a", {}).c_str(), "0\r1\nb 0 6\r");
        QCOMPARE(changed("c", core::Offset{1}).c_str(), "0\r3\na 0 5\rb 0 6\r\nc 0 1\n");
    }
};

QTEST_GUILESS_MAIN(TestLineEnds)
#include "tst_line_ends.moc"
