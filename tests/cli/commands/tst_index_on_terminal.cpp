#include <QTemporaryDir>
#include <QTest>

#include "tests/cli/cli_run.h"
#include "tests/support/damage.h"
#include "tests/support/partition_builder.h"

class TestIndexOnTerminal : public QObject {
    Q_OBJECT
private Q_SLOTS:
    /// Each batch has 5,070 bytes, so entry 2 belongs at position 15210.
    void onlyATerminalGetsMarksAndDensity()
    {
        test::PartitionBuilder builder;
        test::SegmentBuilder& segment = builder.segment();
        for (int batch = 0; batch < 10; ++batch) {
            segment.batch({.records = {{.value = std::string(5000, 'v'), .timestamp = 1'700'000'000'000 + batch}}});
        }
        test::FileMap files = builder.files();
        test::patch32(files.at(builder.path(0, ".index")), 20, 15'217);
        const QTemporaryDir folder;
        test::writeFiles(folder.path().toStdString(), files);
        const std::string index = folder.path().toStdString() + "/" + builder.path(0, ".index");
        const auto onTerminal = [](const std::vector<std::string>& args) {
            return QString::fromStdString(test::runCli(args, {}, /*terminal=*/true, /*noColour=*/true).out);
        };

        for (const char* const command : {"index", "fields"}) {
            const QStringList marked = onTerminal({command, index}).split(u'\n').filter(u"wrong:");
            QCOMPARE(marked.size(), 1);
            QVERIFY2(marked[0].contains(u" 2 ") && marked[0].endsWith(u"should be position 15210"),
                     qPrintable(marked[0]));

            const QString piped = QString::fromStdString(test::runCli({command, index}).out);
            QVERIFY(!piped.contains(u"wrong") && !piped.contains(u"Density"));
            QCOMPARE(onTerminal({command, index, "--json"}).toStdString(),
                     test::runCli({command, index, "--json"}).out);
        }
        const test::CliRun inPipe = test::runCli({"index", index});
        QCOMPARE(inPipe.exitCode, 0);
        QVERIFY2(inPipe.err.ends_with("entry 2 is wrong: should be position 15210\n"), inPipe.err.c_str());
        QCOMPARE(test::runCli({"index", folder.path().toStdString() + "/" + builder.path(0, ".timeindex")}).err, "");
        QVERIFY(onTerminal({"index", index}).contains(u"186 entries per MiB of log, expected 186"));
    }
};

QTEST_GUILESS_MAIN(TestIndexOnTerminal)
#include "tst_index_on_terminal.moc"
