// Whatever shows a case gives the advice of its steps, and following that advice comes to an end. The cases were
// recorded on real brokers, and tests/data/README.md says what happened there.

#include <QTest>

#include "tests/cli/check_answer.h"
#include "tests/cli/recorded_case.h"

using namespace test;
namespace fs = std::filesystem;

namespace {

/// The working directory has a copy of a ticket, named `case`.
class AdvisedTicket : public StepBench {
public:
    explicit AdvisedTicket(const std::string& name) { copyTree(fixture("ticket/" + name) + '/' + name, "case"); }
};

CheckAnswer advisedOn(const std::string& paths)
{
    return CheckAnswer(StepBench::run("check --json " + paths));
}

std::string frontPageOn(const std::string& arguments)
{
    const std::string page = StepBench::run("report --output - " + arguments).out;
    return page.substr(0, page.find("# Evidence"));
}

std::string closingLineOf(const CliRun& run)
{
    return QString::fromStdString(run.out).trimmed().section(u'\n', -1).toStdString();
}

qsizetype numberedStepsAt(std::size_t columns, const std::vector<std::string>& arguments)
{
    QString screen;
    app::CliStreams streams;
    streams.out = [&screen](std::string_view text) {
        screen += QString::fromStdString(std::string(text));
        return 0;
    };
    streams.err = [](std::string_view) {};
    streams.columns = columns;
    app::runCli(arguments, streams);
    return screen.count(QRegularExpression(QStringLiteral("\n  \\d\\d?[ab]?\\. [^ ]")));
}

} // namespace

class TestOneAdviser : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void nothingAdvisesAHeldStart_data()
    {
        QTest::addColumn<QString>("command");
        for (const char* const command :
             {"check case --verbose", "check case --json", "check case --jsonl", "explain LEADER_NOT_AVAILABLE case",
              "explain LEADER_NOT_AVAILABLE case --json", "report case --output -"}) {
            QTest::newRow(command) << command;
        }
    }

    /// Starting the empty broker 2 erased 22,601 records.
    void nothingAdvisesAHeldStart()
    {
        QFETCH(QString, command);
        const AdvisedTicket ticket("zk-empty-last-isr");
        const std::string out = StepBench::run(command.toStdString()).out;
        for (const char* const advice :
             {"Start broker 2", "Start a broker", "start a broker listed", "Let the broker"}) {
            QVERIFY2(!mentions(out, advice), advice);
        }
        QVERIFY(mentions(out, "Do not start broker 2") || mentions(out, "\"unsafe\""));
    }

    void theStreamHasEveryFindingOnce()
    {
        const AdvisedTicket ticket("zk-empty-last-isr");
        const CheckAnswer answer = advisedOn("case");
        QVERIFY(answer.has("replica-log-dir-empty"));

        // The stream has another order, because it prints a finding as soon as it is known.
        const std::vector<Json> listed = answer.json().at("findings");
        std::vector<Json> streamed = StepBench::run("check case --jsonl").jsonLines();
        std::erase_if(streamed, [](const Json& line) { return !line.contains("id"); });
        for (Json& finding : streamed) {
            finding.erase("advice"); // only a result that can be merged says where its advice comes from
        }
        QCOMPARE(streamed.size(), listed.size());
        QVERIFY(std::is_permutation(streamed.begin(), streamed.end(), listed.begin()));
    }

    void aLineWithoutACaseKeepsItsFix()
    {
        QVERIFY(mentions(StepBench::run("explain LEADER_NOT_AVAILABLE").out, "start a broker listed"));
    }

    void theActionAgreesWithTheSteps()
    {
        const StepBench bench;
        const CheckAnswer wiped = advisedOn(fixture("drills/i-wiped-disk"));
        QCOMPARE(wiped.steps().at(0).at("kind"), "hold");
        QCOMPARE(wiped.json().at("verdict").at("action").at("kind"), "repair");

        const CheckAnswer alone = advisedOn(fixture("incidents/single-replica-loss"));
        QCOMPARE(alone.json().at("verdict").at("action").at("kind"), "repair");
        QVERIFY(!mentions(alone.json().dump(), "Before this broker starts, copy the partition from a replica"));
    }

    void everyWidthListsAllSteps()
    {
        const RecordedCase recorded("twin-topics");
        const qsizetype all = std::ssize(RecordedCase::steps()) - 1; // the stop is in the heading
        for (const std::size_t columns : {0U, 40U, 200U}) {
            QCOMPARE(numberedStepsAt(columns, {"check", "case"}), all);
        }
        QCOMPARE(numberedStepsAt(80, {"check", "case", "--limit", "0"}), all);
    }

    void aRepairEndsWithThePermission()
    {
        const AdvisedTicket ticket("repair-exits-zero");
        const CliRun lossless = StepBench::run("repair case/data --lossless --yes");
        QCOMPARE(lossless.exitCode, 0);
        QVERIFY2(closingLineOf(lossless).starts_with("Do not start broker 1"), lossless.out.c_str());
        QVERIFY2(mentions(closingLineOf(lossless), "180 records"), lossless.out.c_str());

        QVERIFY(!mentions(StepBench::run("repair case/data --accept-loss --dry-run").out, "can be started"));
        QCOMPARE(closingLineOf(StepBench::run("repair case/data --accept-loss --yes")),
                 "Broker 1 can be started. The settings and the server logs were not given, and could forbid a start.");

        const std::string page = frontPageOn("case/data");
        QVERIFY2(mentions(page, "60 records are permanently lost") && mentions(page, "What was wrong"), page.c_str());
        QVERIFY2(mentions(page, "Broker 1 can be started."), page.c_str());
    }

    void aFailureEndsWithItsCause()
    {
        const AdvisedTicket ticket("fixed-still-fatal");
        const CheckAnswer answer = advisedOn("case/c1.tgz");
        QVERIFY(!answer.has("logged-failure"));
        QVERIFY2(mentions(answer.steps().dump(), "seglens report"), answer.steps().dump().c_str());

        // Without the list of owners, nothing shows that the access was granted.
        QCOMPARE(std::system("mkdir bare && tar xzf case/c1.tgz -C bare && rm bare/files.txt"), 0);
        QVERIFY(advisedOn("bare").has("logged-failure"));
    }

    void noUnreadPartitionIsMovedForAnAdoption()
    {
        const AdvisedTicket ticket("only-voter-loop");
        const CheckAnswer answer = advisedOn("case/a1.tgz");
        QCOMPARE(answer.evidence("kraft-topics-lost").at("topicCount"), 1);
        QCOMPARE(stepKinds(answer.steps()), "hold check advice");
        QVERIFY(!mentions(answer.json().dump(), "intact voter"));
    }

    void aGapOfTheOnlyVoterLeadsToAnAdoption()
    {
        const AdvisedTicket ticket("only-voter-metadata-gap");
        const CheckAnswer answer = advisedOn("case");
        QVERIFY2(mentions(answer.steps().dump(), "--adopt"), answer.steps().dump().c_str());
        QVERIFY(!mentions(answer.json().dump(), "intact voter"));
    }

    /// After these steps, the real broker served all 500 records.
    void anIdleEndOfTheMetadataLogIsTruncated()
    {
        const AdvisedTicket ticket("only-voter-idle-end");
        const CheckAnswer answer = advisedOn("case/data");
        QVERIFY2(mentions(answer.steps().dump(), "--to-offset 34"), answer.steps().dump().c_str());
        QCOMPARE(StepBench::follow(answer.json()), "");
        QCOMPARE(advisedOn("case/data").json().at("startPermission").at("state"), "safe");
    }

    /// The two journals give up 60, 40 and 80 offsets.
    void theClosingReportTellsTheCost()
    {
        const AdvisedTicket ticket("closing-omits-loss");
        const std::string page = frontPageOn("case/e1.tgz");
        for (const char* const part : {"180 records are permanently lost", "Incomplete last batch", "What was done"}) {
            QVERIFY2(mentions(page, part), page.c_str());
        }
    }

    void anEmptyLogDirectoryGetsAReport()
    {
        const StepBench bench;
        fs::create_directory("data");
        QCOMPARE(StepBench::run("report data --output r.json").exitCode, 0);
        QVERIFY(mentions(frontPageOn("data"), "The log directory is empty."));

        writeFile("server.properties",
                  ofText("process.roles=broker\nnode.id=2\nlog.dirs=" + fs::absolute("data").string()));
        QVERIFY(mentions(frontPageOn("data server.properties --depth glance"), "Do not start broker 2"));
    }

    /// A stray write has put a record with the word SECRET into an index.
    void aReportHasNoRecordUnasked()
    {
        const AdvisedTicket ticket("json-report-excerpt");
        const auto hasSecret = [](const std::string& options) {
            StepBench::run("report case/data --output r.json" + options);
            return mentions(RecordedCase::text("r.json"), "534543524554");
        };
        QVERIFY(!hasSecret(""));
        QVERIFY(hasSecret(" --payload hex"));
    }
};

QTEST_GUILESS_MAIN(TestOneAdviser)
#include "tst_one_adviser.moc"
