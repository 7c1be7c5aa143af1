// What `check` makes of the changes that Seglens has made, and a change over three brokers that is killed anywhere.

#include <QProcess>
#include <QTest>

#include <fmt/format.h>

#include "core/change/journal.h"
#include "core/io/log_dir_lock.h"
#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"
#include "tests/support/paths.h"
#include "tests/support/repair_bench.h"
#include "tests/support/step_faults.h"

using namespace test;
namespace fs = std::filesystem;

class TestHistory : public QObject {
    Q_OBJECT

    using Files = std::map<std::string, std::vector<std::byte>>;
    static constexpr const char* kSegment = "d/orders-0/00000000000000000554.log";
    static constexpr const char* kAdopt = "place new --adopt old --yes";

    static CliRun run(const std::string& line) { return StepBench::run(line); }

    static Files filesIn(const std::string& dir)
    {
        Files files;
        for (const auto& entry : fs::recursive_directory_iterator(dir)) {
            if (entry.is_regular_file() && entry.path().parent_path().filename() != "__cluster_metadata-0") {
                files[entry.path()] = readFile(entry.path());
            }
        }
        return files;
    }

    static void zero(const std::string& file, std::ptrdiff_t from, std::size_t length)
    {
        std::vector<std::byte> bytes = readFile(file);
        std::fill_n(bytes.begin() + from, length, std::byte{0});
        writeFile(file, bytes);
    }

    /// The demo, with nothing left to repair and no journal of that.
    static void takeDemo()
    {
        copyTree(sourceDir() + "/resources/demo", "d");
        run("repair d --yes --backup elsewhere");
    }

    static std::string lossesIn(const std::string& arguments)
    {
        std::string ids;
        const Json result = run("check --json " + arguments).json();
        for (const Json& finding : result.at("findings")) {
            ids += finding.at("severity") == "loss" || finding.at("severity") == "fatal" ? finding.at("id") : "";
        }
        return ids;
    }

    static void logFailure(const std::string& time, std::chrono::hours writtenIn)
    {
        writeFile(
            "server.log",
            ofText(fmt::format("[{0},000] INFO starting (kafka.server.KafkaServer)\n"
                               "[{0},500] ERROR Exiting Kafka due to fatal exception during startup. (kafka.Kafka$)\n"
                               "java.lang.IllegalStateException: something in the files\n",
                               time)));
        fs::last_write_time("server.log", fs::file_time_type::clock::now() + writtenIn);
    }

    static std::string inHours(int hours)
    {
        return QDateTime::currentDateTimeUtc()
            .addSecs(qint64{hours} * 3600)
            .toString(u"yyyy-MM-dd hh:mm:ss")
            .toStdString();
    }

    static void takeClusters()
    {
        fs::remove_all("new");
        fs::remove_all("state");
        copyTree(fixture("adoption/stages") + "/prepared", "new");
        if (!fs::exists("old")) {
            copyTree(fixture("adoption/stages") + "/old", "old");
        }
    }

    static CheckAnswer glanceAtNewCluster() { return CheckAnswer(run("check new --depth glance --json")); }

    static void killAt(int step, const std::string& line)
    {
        inChild([&] {
            const FaultAt fault(Fault::DieBefore, step);
            return run(line).exitCode;
        });
    }

    /// The system calls before which a kill matters for the whole change: those after each write of a journal.
    static std::vector<int> turningPointsOf(const std::string& line)
    {
        struct Watch : core::StepObserver {
            int before(std::string_view step, const std::string& path) override
            {
                if (step == "rename" && mentions(path, "journal.json")) {
                    points.push_back(count + 1);
                }
                ++count;
                return 0;
            }
            void after(std::string_view, const std::string&) override {}
            int count = 0;
            std::vector<int> points;
        } watch;
        core::setStepObserver(&watch);
        run(line);
        core::setStepObserver(nullptr);
        return watch.points;
    }

    /// Kills the repair of a corrupt segment of the demo between the renames of its .log and its .index.
    static void killBetweenLogAndIndex()
    {
        takeDemo();
        zero("d/orders-0/00000000000000002793.log", 8192, 4096);
        const int code = inChild([] {
            struct Dies : core::StepObserver {
                int before(std::string_view step, const std::string& path) override
                {
                    if (step == "rename" && mentions(path, "2793.index")) {
                        ::_exit(9);
                    }
                    return 0;
                }
                void after(std::string_view, const std::string&) override {}
            } dies;
            core::setStepObserver(&dies);
            return run("repair d --accept-loss --yes").exitCode;
        });
        QCOMPARE(code, 9);
    }

private Q_SLOTS:
    void anAnnouncedGapIsANote()
    {
        const StepBench bench;
        takeDemo();
        zero(kSegment, 3000, 3000);
        zero(kSegment, 20000, 300);
        QCOMPARE(run("salvage d/orders-0 --output copy --yes").exitCode, 0);
        QCOMPARE(run("place copy d/orders-0 --yes").exitCode, 0);
        QCOMPARE(run("check d").exitCode, 0);
        QCOMPARE(run("check d/orders-0").exitCode, 0);
        QCOMPARE(lossesIn("d --backup nowhere"), "batch-offset-gap");

        // The broker has run since.
        fs::last_write_time("d/recovery-point-offset-checkpoint",
                            fs::file_time_type::clock::now() + std::chrono::hours(1));
        QCOMPARE(lossesIn("d"), "");

        // A further gap in the same segment, which nobody announced.
        zero(kSegment, 30000, 300);
        QCOMPARE(run("salvage d/orders-0 --output copy --yes").exitCode, 0);
        QCOMPARE(run("place copy d/orders-0 --yes --backup elsewhere").exitCode, 0);
        QCOMPARE(lossesIn("d"), "batch-offset-gap");
    }

    void aLostEndIsHistoryUntilTheBrokerRuns()
    {
        const StepBench bench;
        copyTree(fixture("adoption/lost-metadata") + "/zookeeper/switched/data", "d");
        const std::string log = "d/events-0/00000000000000001720.log";
        fs::resize_file(log, fs::file_size(log) - 10);
        QCOMPARE(run("salvage d/events-0 --output copy --yes").exitCode, 0);
        QCOMPARE(run("place copy d/events-0 --yes").exitCode, 0);
        QCOMPARE(lossesIn("d"), "");
        fs::last_write_time("d/recovery-point-offset-checkpoint",
                            fs::file_time_type::clock::now() + std::chrono::hours(1));
        QVERIFY(!lossesIn("d").empty());
    }

    void truncatingAtAHoleRemovesIt()
    {
        const StepBench bench;
        takeDemo();
        zero(kSegment, 0, 3000);
        QCOMPARE(run("truncate d/orders-0 --to-offset 554 --yes").exitCode, 0);
        QCOMPARE(lossesIn("d"), "");
    }

    void onlyWhatWasLoggedBeforeIsHistory()
    {
        using std::chrono::hours;
        const StepBench bench;
        takeDemo();
        logFailure(inHours(-1), hours(-1));
        QCOMPARE(lossesIn("d server.log"), "logged-failure");
        fs::remove("d/orders-0/00000000000000000554.index");
        QCOMPARE(run("rebuild d/orders-0 --yes").exitCode, 0);
        QCOMPARE(run("check d server.log").exitCode, 0);

        logFailure(inHours(7), hours(-1)); // in UTC+8
        QCOMPARE(lossesIn("d server.log"), "");
        logFailure(inHours(-1), hours(1)); // copied later
        QCOMPARE(lossesIn("d server.log"), "");
        logFailure(inHours(1), hours(1));
        QCOMPARE(lossesIn("d server.log"), "logged-failure");
        logFailure(inHours(-7), hours(1)); // in UTC-8, by a broker that has run since
        const auto written = fs::last_write_time("d/recovery-point-offset-checkpoint");
        fs::last_write_time("d/recovery-point-offset-checkpoint", fs::file_time_type::clock::now() + hours(1));
        QCOMPARE(lossesIn("d server.log"), "logged-failure");
        fs::last_write_time("d/recovery-point-offset-checkpoint", written);

        logFailure(inHours(-1), hours(-1));
        QCOMPARE(run("undo d --yes").exitCode, 0);
        QCOMPARE(lossesIn("d server.log"), "logged-failure");
    }

    void halfAChangeStopsTheBroker()
    {
        const StepBench bench;
        killBetweenLogAndIndex();
        const std::string meta = asText(readFile("d/meta.properties"));
        QCOMPARE(QProcess::execute(QStringLiteral("tar"),
                                   {QStringLiteral("cf"), QStringLiteral("d.tar"), QStringLiteral("d")}),
                 0);

        for (const std::string input : {"d", "d --backup nowhere", "d.tar"}) {
            const CheckAnswer answer(run("check --json " + input));
            QCOMPARE(causeOf(answer.json().at("incidents").at(0), answer.json()).at("id"), "change-interrupted");
            QCOMPARE(answer.startOutcome(), "will-not-start");
            QVERIFY(!answer.has("meta-invalid") && !answer.has("startup-fails"));
            QVERIFY(mentions(meta, answer.evidence("change-interrupted").at("journal").get<std::string>()));
            QVERIFY(mentions(answer.steps().dump(), "seglens resume"));
            QVERIFY(!mentions(run("check " + input).out, "startup discards"));

            const std::string preview = run("preview " + input.substr(0, input.find(' '))).out;
            QVERIFY2(mentions(preview, "unfinished") && !mentions(preview, "discards"), preview.c_str());
        }
        QVERIFY(mentions(run("preview d/orders-0").out, "unfinished"));
        QCOMPARE(run("repair d --accept-loss --yes --backup nowhere").exitCode, 4);

        QCOMPARE(StepBench::follow(StepBench::problems("d").at(0)), "");
        QVERIFY(readFile("d/meta.properties") == readFile(sourceDir() + "/resources/demo/meta.properties"));
        QCOMPARE(run("check d").exitCode, 0);
    }

    void aMarkWhoseJournalIsLostHasAFix()
    {
        const StepBench bench;
        killBetweenLogAndIndex();
        fs::remove_all("state");
        const CheckAnswer answer(run("check d --json"));
        QCOMPARE(answer.startOutcome(), "will-not-start");
        QVERIFY(mentions(answer.steps().dump(), "remove the line that begins with version=Seglens"));
    }

    void aKilledChangeEndsOnAllBrokersOrNone()
    {
        const StepBench bench;
        takeClusters();
        const Files before = filesIn("new");
        const std::vector<int> points = turningPointsOf(kAdopt);
        const Files after = filesIn("new");
        QCOMPARE(points.size(), 3U * 3); // written, ready and done
        int resumed = 0;
        int undone = 0;
        for (const int point : points) {
            takeClusters();
            killAt(point, kAdopt);
            if (point < points.at(2) || point == points.back()) { // no open journal leads to some of the lock files
                for (const auto& logDir : fs::directory_iterator("new")) {
                    core::LogDirLock::removeLeftover(logDir.path());
                }
            }
            const std::vector<Json> incidents = StepBench::problems("new --depth glance");
            QVERIFY(!incidents.empty()); // after the last journal, its mark is still to be removed
            const std::size_t cause = incidents[0].at("findings").at(0);
            QCOMPARE(glanceAtNewCluster().json().at("findings").at(cause).at("id"), "change-interrupted");
            const bool resumes = mentions(incidents[0].dump(), "seglens resume");
            if (!resumes) {
                QCOMPARE(run("resume new --yes").exitCode, 4);
                QCOMPARE(StepBench::follow(incidents[0]), "");
            } else if (resumed % 2 == 0) {
                QCOMPARE(StepBench::follow(incidents[0]), "");
                QVERIFY(!glanceAtNewCluster().has("change-interrupted"));
            } else { // its own part may be done
                QVERIFY(mentions(run("resume new/kafka-1 --yes").out, "Completed as planned"));
            }
            QVERIFY(filesIn("new") == (resumes ? after : before));
            ++(resumes ? resumed : undone);
        }
        QCOMPARE(undone, 5);
        QCOMPARE(resumed, 4);
    }

    void aKilledUndoIsContinued()
    {
        const StepBench bench;
        takeClusters();
        const Files before = filesIn("new");
        run(kAdopt);
        const std::vector<int> points = turningPointsOf("undo new --yes");
        QCOMPARE(points.size(), 2U * 3);
        takeClusters();
        run(kAdopt);
        killAt(points.at(1), "undo new --yes"); // one broker is undone, and the others are as the change left them
        QCOMPARE(run("resume new --yes").exitCode, 4);
        QCOMPARE(run(kAdopt).exitCode, 4);
        QCOMPARE(StepBench::follow(StepBench::problems("new").at(0)), "");
        QVERIFY(filesIn("new") == before);
    }

    void aChangeOfAnEarlierVersionIsNotCalledComplete()
    {
        const StepBench bench;
        takeClusters();
        const std::vector<int> points = turningPointsOf(kAdopt);
        takeClusters();
        killAt(points.at(6) - 1, kAdopt); // all steps of the first broker are taken
        for (const core::ChangeRecord& change : core::changesOf("new", core::defaultBackupRoot())) {
            core::Journal journal = core::loadJournal(change.journal).value();
            journal.groupSize = 0;
            QVERIFY(journal.step == 0 ? fs::remove_all(fs::path(change.journal).parent_path()) > 0
                                      : bool(core::saveJournal(change.journal, journal)));
        }
        const CliRun resumed = run("resume new --yes");
        QCOMPARE(resumed.exitCode, 0);
        QVERIFY(!mentions(resumed.out, "Completed as planned") &&
                mentions(resumed.out, "Run the same place command again"));
    }
};

QTEST_APPLESS_MAIN(TestHistory)
#include "tst_history.moc"
