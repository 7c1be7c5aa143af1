// Segments that were deleted under a running broker. A child process stands in for it: it has Java's kind of lock, and
// every segment open.

#include <QScopeGuard>
#include <QTest>

#include <csignal>
#include <fcntl.h>
#include <fstream>
#include <sstream>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "core/io/lock.h"
#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"
#include "tests/support/failing_pages.h"
#include "tests/support/paths.h"

namespace {

constexpr const char* kHeldOpenId = "seg-deleted-but-open";

class BrokerWithOpenFiles {
public:
    explicit BrokerWithOpenFiles(const std::string& logDir)
    {
        for (const auto& entry : std::filesystem::recursive_directory_iterator(logDir)) {
            if (entry.path().extension() == ".log") {
                descriptors_[entry.path()] = ::open(entry.path().c_str(), O_RDWR);
            }
        }
        const std::string lock = logDir + "/.lock";
        pid_ = ::fork();
        if (pid_ == 0) {
            ::prctl(PR_SET_PDEATHSIG, SIGKILL);
            if (::lockf(::open(lock.c_str(), O_RDWR | O_CREAT, 0644), F_LOCK, 0) == 0) {
                ::raise(SIGSTOP);
            }
            ::_exit(1);
        }
        ::waitpid(pid_, nullptr, WUNTRACED);
        for (const auto& [path, descriptor] : descriptors_) {
            ::close(descriptor);
        }
    }
    BrokerWithOpenFiles(const BrokerWithOpenFiles&) = delete;
    BrokerWithOpenFiles& operator=(const BrokerWithOpenFiles&) = delete;
    ~BrokerWithOpenFiles() { stop(); }

    void append(const std::string& path, const std::string& bytes) const
    {
        std::ofstream("/proc/" + std::to_string(pid_) + "/fd/" + std::to_string(descriptors_.at(path)), std::ios::app)
            << bytes;
    }

    void stop()
    {
        if (pid_ > 0) {
            ::kill(pid_, SIGKILL);
            ::waitpid(std::exchange(pid_, 0), nullptr, 0);
        }
    }

private:
    std::map<std::string, int> descriptors_;
    pid_t pid_ = 0;
};

struct RescueBench : test::StepBench {
    explicit RescueBench(const std::string& logDir = "data")
    {
        test::copyTree(test::sourceDir() + "/resources/demo", logDir);
        std::filesystem::remove(logDir + "/.kafka_cleanshutdown");
    }

    static test::CheckAnswer check(const std::string& path = "data")
    {
        return test::CheckAnswer(test::runCli({"check", "--json", path}));
    }

    static bool forbidsStop(const test::Json& answer)
    {
        const test::Json& steps = answer.at("steps");
        return !steps.empty() && steps.front().at("text").get<std::string>().starts_with("Do not stop the broker");
    }

    static void verifyAllAnswersForbidStop()
    {
        const std::string result = run("check data --jsonl").out;
        std::ofstream("host.jsonl") << result;
        const test::CliRun merged = run("report --from host.jsonl --json");
        QVERIFY(forbidsStop(check().json()));
        QVERIFY(forbidsStop(merged.json()));
        for (const std::string& text : {result, merged.out, run("report data -o -").out}) {
            QVERIFY(test::mentions(text, "Do not stop the broker") && test::mentions(text, "/proc/"));
            QVERIFY(!test::mentions(text, "only a backup") && !test::mentions(text, "unless you have a backup"));
        }
    }
};

/// Returns what makes the command after it run this script for that tool.
std::string standIn(const std::string& tool, const std::string& script)
{
    std::filesystem::create_directory(tool);
    std::ofstream(tool + '/' + tool) << "#!/bin/sh\n" << script << '\n';
    std::filesystem::permissions(tool + '/' + tool, std::filesystem::perms::owner_all);
    return "PATH=$PWD/" + tool + ":$PATH; ";
}

/// The commands of the report, which has relative paths.
class ReportedRescue {
public:
    enum Script : std::uint8_t { Copy, PutBack };

    ReportedRescue()
    {
        std::istringstream report(RescueBench::run("report data -o -").out);
        for (std::string line; std::getline(report, line);) {
            if (test::mentions(line, "bash -c ")) {
                commands_.push_back(line.substr(0, line.rfind(' ')) + " saved");
            }
        }
    }

    /// Empty if it succeeds.
    std::string failureOf(Script script, const std::string& prelude = "") const
    {
        const bool succeeds = std::system((prelude + commands_.at(script) + " >/dev/null 2>errors").c_str()) == 0;
        return succeeds ? "" : "failed: " + test::asText(test::readFile("errors"));
    }

private:
    std::vector<std::string> commands_;
};

} // namespace

class TestRescue : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void onAFailingDiskTheSegmentsGoIntoTheCopy()
    {
        const RescueBench bench;
        const std::string segment = "/prices-0/00000000000000000000.log";
        const auto original = test::readFile("data" + segment);
        BrokerWithOpenFiles broker("data");
        std::filesystem::remove("data" + segment);
        const test::FailingPages bad("data/orders-0/00000000000000000554.log", {3});

        const test::CheckAnswer answer = RescueBench::check();
        for (const test::Json& step : answer.steps()) {
            QString command = QString::fromStdString(step.at("command").is_null() ? "" : step.at("command"));
            command.replace(QRegularExpression(QStringLiteral(" /var/tmp/seglens-rescue-\\w+")),
                            QStringLiteral(" saved"));
            if (step.at("kind") == "stop") {
                broker.stop();
            } else if (command.startsWith(u"seglens salvage")) {
                RescueBench::run(command.section(u' ', 1).toStdString());
            } else if (command.startsWith(u"bash")) {
                QCOMPARE(std::system((command.toStdString() + " >/dev/null").c_str()), 0);
            }
        }
        QVERIFY(!std::filesystem::exists("data" + segment));
        QVERIFY(test::readFile("NEW_DIR" + segment) == original);
    }

    void aSegmentThatWasDeletedUnderAnotherNameIsRescued_data()
    {
        QTest::addColumn<bool>("isOnNfs");
        QTest::newRow("NFS") << true;
        QTest::newRow("rotated, compressed and deleted") << false;
    }

    void aSegmentThatWasDeletedUnderAnotherNameIsRescued()
    {
        QFETCH(bool, isOnNfs);
        const RescueBench bench;
        const std::string segment = "data/orders-0/00000000000000000000.log";
        const std::string lastName = isOnNfs ? "data/orders-0/.nfs000000000012abcd00000001" : segment + ".1";
        const auto original = test::readFile(segment);
        BrokerWithOpenFiles broker("data");
        std::filesystem::rename(segment, lastName);
        if (isOnNfs) { // a copy shows no process, so its steps have the user look first
            test::copyTree("data", "copy");
            const std::string firstStep = RescueBench::check("copy").steps().at(0).at("command").dump();
            QVERIFY2(test::mentions(firstStep, "/proc/") && test::mentions(firstStep, ".nfs"), firstStep.c_str());
        } else {
            std::filesystem::remove(lastName);
            test::writeFile(segment, {});
        }
        RescueBench::verifyAllAnswersForbidStop();

        const ReportedRescue rescue;
        QCOMPARE(rescue.failureOf(ReportedRescue::Copy), "");
        broker.stop();
        std::filesystem::remove(lastName); // as the NFS client does
        QCOMPARE(rescue.failureOf(ReportedRescue::PutBack), "");
        QCOMPARE(RescueBench::run("repair data --lossless --yes").exitCode, 0);
        QVERIFY(test::readFile(segment) == original);
    }

    void onlyDeletionsByOthersAreReported_data()
    {
        QTest::addColumn<QString>("deletion");
        QTest::addColumn<int>("segments");
        QTest::newRow("all") << "rm *.log" << 6;
        QTest::newRow("oldest") << "rm *0000.*" << 1;
        QTest::newRow("middle") << "rm *1178.log" << 1;
        QTest::newRow("active") << "rm *2793.log" << 1;
        QTest::newRow("with the lock") << "rm *0000.* ../.lock" << 1;
        QTest::newRow("only the lock") << "rm ../.lock" << 0;
        QTest::newRow("directory") << "rm -r ../orders-0" << 6;
        QTest::newRow("active replaced") << "cp *2793.log x; mv x *2793.log" << 1;
        QTest::newRow("closed replaced") << "cp *1178.log x; mv x *1178.log" << 0;
        QTest::newRow("retention") << "for f in *0000.*; do mv $f $f.deleted; done; rm *.deleted" << 0;
        QTest::newRow("deleted topic") << "cd ..; mv orders-0 orders-0.0123abcd-delete; rm -r *-delete" << 0;
    }

    void onlyDeletionsByOthersAreReported()
    {
        QFETCH(QString, deletion);
        QFETCH(int, segments);
        const RescueBench bench;
        const BrokerWithOpenFiles broker("data");
        QCOMPARE(std::system(("cd data/orders-0 || exit; " + deletion.toStdString()).c_str()), 0);

        const test::CheckAnswer answer(RescueBench::run("check data --json --depth glance"));
        QCOMPARE(answer.has(kHeldOpenId) ? answer.evidence(kHeldOpenId).at("segments").get<int>() : 0, segments);
        QCOMPARE(RescueBench::forbidsStop(answer.json()), segments > 0);
    }

    void noAnswerSaysToStopFirst()
    {
        const RescueBench bench;
        const BrokerWithOpenFiles broker("data");
        QCOMPARE(std::system("rm data/orders-0/*1178.log"), 0);
        RescueBench::verifyAllAnswersForbidStop();
        QVERIFY(RescueBench::forbidsStop(RescueBench::check("data/prices-0").json()));

        const test::CliRun rebuild = RescueBench::run("rebuild data/orders-0 --yes");
        QVERIFY2(test::mentions(rebuild.out + rebuild.err, "Do not stop"), rebuild.err.c_str());
    }

    void theUserLooksWhereSeglensCannot()
    {
        const RescueBench bench;
        QCOMPARE(std::system("rm data/orders-0/*1178.log"), 0);
        RescueBench::verifyAllAnswersForbidStop();
        QVERIFY(!RescueBench::forbidsStop(RescueBench::run("check data --json --source crashed").json()));

        const auto lock = core::HeldLock::take("data/.lock", /*create=*/true);
        RescueBench::verifyAllAnswersForbidStop();
        QVERIFY(!RescueBench::check().has(kHeldOpenId));
    }

    void aScriptThatLostItsQuotesStopsAtOnce()
    {
        const RescueBench bench;
        const BrokerWithOpenFiles broker("data");
        std::filesystem::remove("data/orders-0/00000000000000001178.log");

        int scripts = 0;
        std::istringstream report(RescueBench::run("report data -o -").out);
        for (std::string line; std::getline(report, line);) {
            if (!test::mentions(line, "bash -c ")) {
                continue;
            }
            ++scripts;
            std::erase(line, '\'');
            std::ofstream("unquoted") << line.substr(0, line.rfind(" rescue "));

            // Without a PATH, a script that goes on all the same can harm nothing.
            QCOMPARE(std::system("PATH=/nonexistent /bin/bash unquoted 2>&1 | tail -1 | grep -q 'shell on the host'"),
                     0);
        }
        QCOMPARE(scripts, 2);
    }

    void aRenamedSegmentNeedsNoRescue()
    {
        const RescueBench bench;
        std::filesystem::rename("data/orders-0/00000000000000001178.log", "data/orders-0/00000000000000001178-old.log");
        QVERIFY(!RescueBench::forbidsStop(RescueBench::run("check data --json").json()));
    }

    void aBrokerWithoutItsLockFileRefusesChanges()
    {
        const RescueBench bench;
        BrokerWithOpenFiles broker("data");
        std::filesystem::remove("data/.lock");
        QCOMPARE(core::probeLock("data"), core::LockState::Held);
        QCOMPARE(RescueBench::run("repair data --lossless --yes").exitCode, 4);

        // Now only the active segment shows the broker, and the repair is of an older segment's index.
        test::writeFile("data/.lock", {});
        QCOMPARE(RescueBench::run("repair data --lossless --yes").exitCode, 4);

        std::filesystem::remove("data/.lock");
        QCOMPARE(core::probeLock("data"), core::LockState::Held);
        broker.stop();
        QCOMPARE(RescueBench::run("repair data --lossless --yes").exitCode, 0);
    }

    void thePreviewForbidsTheStop()
    {
        const RescueBench bench;
        const BrokerWithOpenFiles broker("data");
        QCOMPARE(RescueBench::run("preview data").exitCode, 0);
        QCOMPARE(std::system("rm data/orders-0/*1178.log"), 0);
        for (const char* command : {"preview data", "preview data --json"}) {
            const test::CliRun preview = RescueBench::run(command);
            QCOMPARE(preview.exitCode, 1);
            QVERIFY(test::mentions(preview.out, "Do not stop the broker"));
        }
    }

    void laterDeletionsAndRecordsAreNotLeftBehind()
    {
        const std::string active = "data/orders-0/00000000000000002793.log";
        const RescueBench bench;
        const std::string before = test::asText(test::readFile(active));
        BrokerWithOpenFiles broker("data");
        QCOMPARE(std::system("rm data/.lock data/orders-0/*1178.log"), 0);
        const ReportedRescue rescue;

        // A stand-in for sync deletes the active segment during the copy.
        const std::string whileCopying = standIn("sync", "rm -f " + std::filesystem::absolute(active).string());
        QVERIFY(test::mentions(rescue.failureOf(ReportedRescue::Copy, whileCopying), "More segments were deleted"));
        const std::filesystem::path firstHolder = std::filesystem::read_symlink("saved/fd").parent_path();
        QVERIFY(test::mentions(rescue.failureOf(ReportedRescue::Copy, standIn("stat", "echo 0")), "needs room"));
        QCOMPARE(rescue.failureOf(ReportedRescue::Copy), "");

        broker.append(active, "last");
        broker.stop();
        QCOMPARE(rescue.failureOf(ReportedRescue::PutBack), "");
        QVERIFY(test::asText(test::readFile(active)) == before + "last");
        QTRY_VERIFY(::access((firstHolder / "cwd").c_str(), F_OK) != 0);
    }

    void theFirstCopiesOutlastAReboot()
    {
        const std::string segment = "data/orders-0/00000000000000001178.log";
        const RescueBench bench;
        const auto before = test::readFile(segment);
        BrokerWithOpenFiles broker("data");
        std::filesystem::remove(segment);
        const ReportedRescue rescue;
        QCOMPARE(rescue.failureOf(ReportedRescue::Copy), "");

        // Other processes get the IDs of the holder and of the broker.
        broker.stop();
        QCOMPARE(std::system("ln -sfn /proc/$PPID/fd saved/fd && ln -sfn /proc/$PPID saved/broker"), 0);
        QCOMPARE(rescue.failureOf(ReportedRescue::PutBack), "");
        QVERIFY(test::mentions(test::asText(test::readFile("errors")), "may lack the last records"));
        QVERIFY(test::readFile(segment) == before);
    }

    void theCommandsRescueTheLastBytes()
    {
        const std::string logDir = "it's [a] $dir";
        const std::string oldest = logDir + "/orders-0/00000000000000000000.log";
        const std::string active = logDir + "/orders-0/00000000000000002793.log";
        const RescueBench bench(logDir);
        const std::string before = test::asText(test::readFile(active));
        BrokerWithOpenFiles broker(logDir);
        std::filesystem::remove_all(logDir + "/orders-0");

        const test::Json steps = RescueBench::check(logDir).steps();
        QCOMPARE(test::stepKinds(steps), "advice advice stop advice check check start advice");
        enum : std::uint8_t { Copy = 1, PutBack = 3, DeleteCopies = 7 };
        const auto succeeds = [&steps](std::size_t step) {
            return std::system((steps.at(step).at("command").get<std::string>() + " >/dev/null 2>&1").c_str()) == 0;
        };
        const auto cleanUp = qScopeGuard([&] { succeeds(DeleteCopies); });

        QVERIFY(succeeds(Copy));
        QVERIFY(!succeeds(PutBack)); // the broker still runs
        broker.append(active, "last");
        broker.stop();
        QVERIFY(succeeds(PutBack));
        QVERIFY(test::asText(test::readFile(active)) == before + "last");

        test::writeFile(oldest, test::ofText("after a restart"));
        QVERIFY(!succeeds(PutBack));
        QCOMPARE(test::asText(test::readFile(oldest)), "after a restart");
    }
};

QTEST_GUILESS_MAIN(TestRescue)
#include "tst_rescue.moc"
