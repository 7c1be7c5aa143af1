// Tickets whose steps must come to an end, without a step that does nothing. tests/data/README.md describes the files.

#include <QTest>

#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"

using namespace test;
namespace fs = std::filesystem;

namespace {

struct StepsCase : StepBench {
    explicit StepsCase(const std::string& name) { copyTree(fixture("steps/" + name) + '/' + name, "case"); }
};

Json stepsOfCommand(const std::string& line)
{
    return StepBench::run(line + " --json").json().at("steps");
}

/// Moves only the .log files below this offset, as someone does who makes room on a full disk.
void moveOldLogs(const fs::path& partition, const fs::path& folder, std::int64_t below)
{
    fs::create_directory(folder);
    for (const fs::path& file : std::vector<fs::path>(fs::directory_iterator(partition), {})) {
        if (file.extension() == ".log" && std::stoll(file.stem()) < below) {
            fs::rename(file, folder / file.filename());
        }
    }
}

} // namespace

class TestShortSteps : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theRepairsOfAReportAreNotRefused()
    {
        const StepsCase bench("full-disk-moved-segments");
        const QString report = QString::fromStdString(bench.run("report case/data case/server.properties -o -").out);

        int repairs = 0;
        const QRegularExpression onHost(QStringLiteral("/seglens repair /srv/kafka/data SETTINGS (.*) --backup "));
        for (const QRegularExpressionMatch& command : onHost.globalMatch(report)) {
            const std::string options = command.captured(1).toStdString();
            if (!mentions(options, "COPY")) {
                const CliRun repair = bench.run("repair case/data case/server.properties --yes " + options);
                QVERIFY2(repair.exitCode == 0, (options + repair.err).c_str());
                ++repairs;
            }
        }
        QVERIFY2(repairs > 0, qPrintable(report));
        QCOMPARE(fs::file_size("case/data/clicks-0/00000000000000032310.log"), 847'872U - 3'115U);
    }

    void movedLogsAreRestoredFromTheirFolder()
    {
        const StepsCase bench("full-disk-moved-segments");
        const std::string log = "/00000000000000014140.log";
        const auto original = readFile("case/data/clicks-0" + log);
        moveOldLogs("case/data/clicks-0", "moved", 16'160);
        QVERIFY(mentions(stepsOfCommand("check case/data --source crashed").dump(), "their folder is that copy"));

        const CliRun repair = bench.run("repair case/data --lossless --partition clicks-0 --replica moved --yes");
        QVERIFY2(repair.exitCode == 0, repair.err.c_str());
        QVERIFY(readFile("case/data/clicks-0" + log) == original);
    }

    void aRestoreFromACopyEndsWithThePermission()
    {
        const StepBench bench;
        copyTree(sourceDir() + "/resources/demo", "data");
        moveOldLogs("data/orders-0", "moved", 1);

        const std::string output = bench.run("repair data --partition orders-0 --replica moved --yes").out;
        QVERIFY2(mentions(output, "\nBroker 1 can be started."), output.c_str());
    }

    void logsThatDoNotFitTheIndexesAreNotRestored()
    {
        const StepsCase bench("full-disk-moved-segments");
        moveOldLogs("case/data/clicks-0", "moved", 16'160);
        fs::copy_file("case/data/clicks-0/00000000000000016160.timeindex",
                      "case/data/clicks-0/00000000000000014140.timeindex", fs::copy_options::overwrite_existing);

        const CliRun repair = bench.run("repair case/data --lossless --partition clicks-0 --replica moved --yes");
        QVERIFY2(repair.exitCode != 0 && mentions(repair.err, "Nothing proves"), repair.err.c_str());
    }

    void aGlanceAtMissingRecordsLeadsToTheFullCheck()
    {
        const StepsCase bench("full-disk-moved-segments");
        const std::string steps = stepsOfCommand("check case/data --source crashed --depth glance").dump();
        QVERIFY2(mentions(steps, "\"seglens check case/data --source crashed\""), steps.c_str());
    }

    void noHostIsToldToTakeAnotherBrokersId_data()
    {
        QTest::addColumn<QString>("command");
        QTest::newRow("one archive") << "check case/first-3.tgz";
        QTest::newRow("all archives") << "check case/first-1.tgz case/first-2.tgz case/first-3.tgz";
        QTest::newRow("results") << "report --from case/kafka-1.jsonl case/kafka-2.jsonl case/kafka-3.jsonl";
        QTest::newRow("after the ID was changed")
            << "report --from case/after-step1/kafka-1.jsonl case/after-step1/kafka-2.jsonl "
               "case/after-step1/kafka-3.jsonl";
    }

    void noHostIsToldToTakeAnotherBrokersId()
    {
        QFETCH(QString, command);
        const StepsCase bench("snapshot-of-another-broker");
        const std::string steps = stepsOfCommand(command.toStdString()).dump();
        QVERIFY2(mentions(steps, "Mount this host's own volume") && !mentions(steps, "node.id="), steps.c_str());
    }

    void theOrderOfResultsDoesNotDecideWhoHasTheId()
    {
        const StepsCase bench("snapshot-of-another-broker");
        QCOMPARE(stepKinds(stepsOfCommand("report --from case/kafka-3.jsonl case/kafka-2.jsonl case/kafka-1.jsonl")),
                 "hold advice check");
    }

    void rebuiltIndexesLeaveNothingToDoByHand()
    {
        const StepsCase bench("no-indexes-by-hand");
        QCOMPARE(stepKinds(stepsOfCommand("check case")), "stop repair start");
    }

    void aPredictedTruncationIsOverAndTheLimitIsLeft()
    {
        const StepsCase bench("metrics-topics-fill-disk");
        const std::string paths = "case/after/logs case/after/server.log --source live-copy";
        QVERIFY(bench.problems(paths).empty());

        const Json steps = stepsOfCommand("check " + paths);
        QCOMPARE(steps.size(), 1U);
        QVERIFY(
            mentions(steps[0].value("command", ""), "--entity-name _confluent-metrics --add-config retention.bytes="));
        QVERIFY(mentions(steps[0].value("loses", ""), "oldest records"));
    }

    /// A lower segment.ms has left all 1,000 tombstones in `followed`.
    void mergedTombstonesNeedSmallerSegments()
    {
        const StepsCase bench("tombstones-stay");
        const std::string answer = bench.run("check case/followed").out;
        QVERIFY2(mentions(answer, "Lower segment.bytes") && !mentions(answer, "Lower segment.ms"), answer.c_str());
    }

    void oneCommandFreesAllPartitionsWithFutureTimestamps()
    {
        const StepBench bench;
        copyTree(fixture("known/future-timestamps"), "case");
        copyTree("case/app-log-0", "case/app-log-1");

        const Json steps = stepsOfCommand("check case --now 2027-01-03T17:23:00Z --config retention.ms=604800000");
        const std::string deletion = steps.back().value("command", "");
        QVERIFY2(mentions(deletion, R"("partition":0,"offset":4120},{"topic":"app-log","partition":1,"offset":4120})"),
                 steps.dump().c_str());
    }

    void manyTopicsWithWrongSettingsShareTheirSteps()
    {
        const Json steps = stepsOfCommand("check " + fixture("ticket/real-names") + "/real-names/data");
        QVERIFY2(!steps.empty() && steps.size() <= 8, stepKinds(steps).c_str());
    }
};

QTEST_GUILESS_MAIN(TestShortSteps)
#include "tst_short_steps.moc"
