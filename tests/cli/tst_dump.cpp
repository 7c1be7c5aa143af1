// `dump` on the command line; what it prints is held against goldens by core.report_dump.

#include <QtTest>

#include <filesystem>

#include "tests/cli/cli_run.h"
#include "tests/support/bytes.h"
#include "tests/support/fixtures.h"

using test::runCli;

namespace {

std::string golden(const std::string& name)
{
    return test::asText(test::readFile(test::fixture("dump/odd") + "/golden/" + name + ".txt"));
}

} // namespace

class TestDump : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init() { std::filesystem::current_path(test::fixture("dump/odd") + "/data"); }
    void optionsOfKafkasTool_data();
    void optionsOfKafkasTool();
    void severalFiles();
    void pathsAreShownAsJavaShowsThem();
    void whatTheToolSaysOnStderrIsANote();
    void aFileThatIsAbsent();
    void aLoneIndexIsListedButNotVerified();
    void damagedFilesGetTheAnswersOfKafkasTool();
    void oddLogsGetTheExitCodeOfKafkasTool();
    void everyGapOfALargeLogIsListed();
};

void TestDump::optionsOfKafkasTool_data()
{
    QTest::addColumn<QString>("name");
    QTest::addColumn<QString>("file");
    QTest::addColumn<QString>("options");
    const QString list =
        QString::fromStdString(test::asText(test::readFile(test::fixture("dump/odd") + "/golden/cases.tsv")));
    for (const QString& line : list.split(QChar(u'\n'), Qt::SkipEmptyParts)) {
        const QStringList parts = line.split(QChar(u'\t'));
        if (parts[3] == QStringLiteral("ends") && parts[0] != QStringLiteral("damage-size-huge")) {
            QTest::newRow(parts[0].toLatin1().constData()) << parts[0] << parts[1] << parts[2];
        }
    }
}

void TestDump::optionsOfKafkasTool()
{
    QFETCH(QString, name);
    QFETCH(QString, file);
    QFETCH(QString, options);
    std::vector<std::string> args = {"dump"};
    for (const QString& option : options.split(QChar(u' '), Qt::SkipEmptyParts)) {
        args.push_back(option.toStdString());
    }
    args.insert(args.end(), {"--files", file.toStdString()});
    const test::CliRun run = runCli(args);
    QCOMPARE(run.exitCode, 0);
    QVERIFY(run.out == golden(name.toStdString()));
}

void TestDump::severalFiles()
{
    const std::string log = "odd-0/00000000000000000300.log";
    const std::string index = "odd-0/00000000000000000500.index";
    const std::string both = golden("options-plain") + golden("index-good");
    QCOMPARE(runCli({"dump", "--files", log + "," + index}).out, both);
    QCOMPARE(runCli({"dump", "--files=" + log + "," + index}).out, both);
    QCOMPARE(runCli({"dump", log, index}).out, both);
    QCOMPARE(runCli({"dump", "--files", log, index}).out, both); // the option takes one value
}

void TestDump::pathsAreShownAsJavaShowsThem()
{
    const test::CliRun run = runCli({"dump", ".//odd-0///00000000000000000300.log"});
    QVERIFY(run.out.starts_with("Dumping ./odd-0/00000000000000000300.log\n"));
}

void TestDump::whatTheToolSaysOnStderrIsANote()
{
    const test::CliRun unknown = runCli({"dump", "odd-0/unknown.bin"});
    QCOMPARE(unknown.exitCode, 0);
    QCOMPARE(unknown.err, std::string("seglens: Ignoring unknown file odd-0/unknown.bin\n"));
    const test::CliRun damaged = runCli({"dump", "odd-0/00000000000000000405.log"});
    QCOMPARE(damaged.exitCode, 1); // the tool throws over this size field
    QVERIFY(damaged.err.find("no batch starts at byte 90") != std::string::npos);
}

void TestDump::aFileThatIsAbsent()
{
    const test::CliRun run = runCli({"dump", "odd-0/none.log", "odd-0/00000000000000000300.log"});
    QCOMPARE(run.exitCode, 3);
    QCOMPARE(run.out, golden("options-plain"));
}

void TestDump::aLoneIndexIsListedButNotVerified()
{
    const QTemporaryDir folder;
    const std::string index = folder.path().toStdString() + "/00000000000000000500.index";
    std::filesystem::copy_file("odd-0/00000000000000000500.index", index);
    const test::CliRun listed = runCli({"dump", index});
    QCOMPARE(listed.exitCode, 0);
    QVERIFY(listed.err.find("was not compared with its log") != std::string::npos);
    QCOMPARE(runCli({"dump", "--verify-index-only", index}).exitCode, 1);
}

void TestDump::damagedFilesGetTheAnswersOfKafkasTool()
{
    std::filesystem::current_path(test::fixture("dump/damaged"));
    for (const test::Json& tool : test::Json::parse(test::asText(test::readFile("answers.json")))) {
        auto args = tool.at("arguments").get<std::vector<std::string>>();
        args.insert(args.begin(), "dump");
        const test::CliRun run = runCli(args);
        const std::string told = tool.at("arguments").dump() + run.err;
        const auto out = tool.at("out").get<std::string>();
        QString err = QString::fromStdString(tool.at("err").get<std::string>());

        const bool isLog = args.back().ends_with(".log");
        const int exitCodeOfTool = tool.at("exitCode").get<int>();
        QVERIFY2(run.exitCode == exitCodeOfTool, told.c_str());
        if (exitCodeOfTool != 0) { // the tool can throw in the middle of a line
            QVERIFY2(run.out.starts_with(out.substr(0, out.rfind('\n'))) && !run.err.empty(), told.c_str());
            const QString sanity = err.section(QStringLiteral("CorruptIndexException: "), 1);
            QVERIFY2(run.err.ends_with(QString(sanity).remove(QStringLiteral("$PWD/")).toStdString()), told.c_str());
        } else if (isLog) { // the dump finds batches in what the tool calls invalid bytes
            QVERIFY2(run.out.starts_with(out.substr(0, out.rfind("Found "))), told.c_str());
            err.replace(QStringLiteral("$PWD"), QDir::currentPath());
            const std::size_t list = std::min(run.err.find("Non-consecutive"), run.err.size());
            QVERIFY2(run.err.substr(list) == err.toStdString(), told.c_str());
        } else {
            err.replace(QStringLiteral("$PWD"), QDir::currentPath());
            QVERIFY2(run.out == out && run.err == err.toStdString(), told.c_str());
        }
    }
}

void TestDump::oddLogsGetTheExitCodeOfKafkasTool()
{
    const QString list = QString::fromStdString(test::asText(test::readFile("../golden/cases.tsv")));
    for (const QString& line : list.split(QChar(u'\n')).filter(QStringLiteral(".log\t--print-data-log\t"))) {
        const QStringList parts = line.split(QChar(u'\t'));
        const int exitCode = parts[3] == QStringLiteral("fails") ? 1 : 0;
        QVERIFY2(runCli({"dump", "--print-data-log", parts[1].toStdString()}).exitCode == exitCode, qPrintable(line));
    }
}

void TestDump::everyGapOfALargeLogIsListed()
{
    const QTemporaryDir folder;
    const std::string log = folder.path().toStdString() + "/00000000000000000000.log";
    std::string expected = "Non-consecutive offsets in " + log + "\n";
    test::SegmentBuilder segment;
    segment.records(2);
    for (int gap = 0; gap < 20; ++gap) { // threads share this log, so some gaps lie between their parts
        const std::int64_t last = segment.nextOffset() - 1;
        expected += "  " + std::to_string(last) + " is followed by " + std::to_string(last + 4) + "\n";
        segment.gap(3).records(2, 20'000).records(1, 30'000);
    }
    test::writeFile(log, segment.log());

    const test::CliRun deep = runCli({"dump", "--deep-iteration", "--threads=4", log});
    QCOMPARE(deep.exitCode, 0);
    QCOMPARE(deep.err, expected);
    QCOMPARE(runCli({"dump", log}).err, std::string());
}

QTEST_GUILESS_MAIN(TestDump)
#include "tests/support/segment_builder.h"
#include "tst_dump.moc"
