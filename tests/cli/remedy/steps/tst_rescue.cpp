// Segments that were deleted under a running broker. A child process stands in for it: it has Java's kind of lock, and
// every segment open.

#include <QScopeGuard>
#include <QTest>

#include <array>
#include <atomic>
#include <csignal>
#include <fcntl.h>
#include <fstream>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "core/io/lock.h"
#include "core/io/syscalls.h"
#include "core/remedy/rescue/kept_segments.h"
#include "core/remedy/rescue/rescue.h"
#include "core/storage/input/frozen_dir.h"
#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"
#include "tests/support/failing_pages.h"
#include "tests/support/paths.h"

namespace {

constexpr const char* kHeldOpenId = "seg-deleted-but-open";
constexpr const char* kMayStop = "You can stop the broker now";
constexpr const char* kPutBack = "rescue data -o saved --put-back --yes";

const std::string kOldest = "data/orders-0/00000000000000000000.log";
const std::string kMiddle = "data/orders-0/00000000000000001178.log";
const std::string kActive = "data/orders-0/00000000000000002793.log";

std::string contentOf(const std::string& path)
{
    return test::asText(test::readFile(path));
}

/// The system then treats the process like one of another user or group.
enum class OpenFiles : std::uint8_t { Visible, Hidden };

class BrokerWithOpenFiles {
public:
    explicit BrokerWithOpenFiles(const std::string& logDir, OpenFiles files = OpenFiles::Visible)
    {
        for (const auto& entry : std::filesystem::recursive_directory_iterator(".")) {
            if (entry.path().extension() == ".log") {
                descriptors_[entry.path().lexically_normal()] = ::open(entry.path().c_str(), O_RDWR);
            }
        }
        const std::string lock = logDir + "/.lock";
        pid_ = ::fork();
        if (pid_ == 0) {
            ::prctl(PR_SET_PDEATHSIG, SIGKILL);
            ::prctl(PR_SET_DUMPABLE, files == OpenFiles::Visible ? 1 : 0);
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

    /// Leads to the file also after its deletion.
    std::string handleOf(const std::string& path) const
    {
        return "/proc/" + std::to_string(pid_) + "/fd/" + std::to_string(descriptors_.at(path));
    }

    void append(const std::string& path, const std::string& bytes) const
    {
        std::ofstream(handleOf(path), std::ios::app) << bytes;
    }

    /// Its parent does not wait for it, so the process stays listed.
    void crash() const { ::kill(pid_, SIGKILL); }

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
            QVERIFY(test::mentions(text, "Do not stop the broker") &&
                    (test::mentions(text, "/proc/") || test::mentions(text, "seglens rescue")));
            QVERIFY(!test::mentions(text, "only a backup") && !test::mentions(text, "unless you have a backup"));
        }
    }
};

/// `seglens rescue` in a terminal of its own.
class RunningRescue {
public:
    explicit RunningRescue(const std::string& command = "seglens rescue data -o saved")
        : output_(::popen(("echo $$; PATH=" + test::buildDir() + "/bin; exec " + command + " 2>&1").c_str(), "r"))
        , pid_(std::stoi(nextLine()))
    {
    }
    RunningRescue(const RunningRescue&) = delete;
    RunningRescue& operator=(const RunningRescue&) = delete;
    ~RunningRescue()
    {
        if (output_ != nullptr) {
            signal(SIGKILL);
            exitCode();
        }
    }

    /// Reads on until it says that, or ends.
    bool says(const std::string& words) const
    {
        for (std::string line = nextLine(); !line.empty(); line = nextLine()) {
            if (test::mentions(line, words)) {
                return true;
            }
        }
        return false;
    }

    void signal(int number) const { ::kill(pid_, number); }

    bool hasOpen(const std::string& path) const
    {
        return std::ranges::any_of(std::filesystem::directory_iterator("/proc/" + std::to_string(pid_) + "/fd"),
                                   [&path](const auto& each) { return core::isSameFile(each.path(), path); });
    }

    void loseTerminal() const
    {
        const core::OpenFile nothing(::open("/dev/null", O_RDONLY));
        ::dup2(nothing.fd(), ::fileno(output_));
        signal(SIGHUP);
    }

    /// Waits for its end.
    int exitCode()
    {
        const int status = ::pclose(std::exchange(output_, nullptr));
        return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
    }

private:
    std::string nextLine() const
    {
        std::array<char, 1024> line = {};
        return std::fgets(line.data(), line.size(), output_) != nullptr ? line.data() : "";
    }

    std::FILE* output_;
    pid_t pid_;
};

/// Returns whether the copies were made and the broker has ended.
bool rescueAndStop(BrokerWithOpenFiles& broker)
{
    RunningRescue rescue;
    const bool mayStop = rescue.says(kMayStop);
    broker.stop();
    return mayStop && rescue.says("--put-back") && rescue.exitCode() == 0;
}

bool refuses(const std::string& line, const std::string& words)
{
    const test::CliRun run = RescueBench::run(line);
    return run.exitCode == 4 && test::mentions(run.err, words) && !test::mentions(run.out, kMayStop);
}

std::string commandInScratchFolder(const test::Json& step)
{
    QString command = QString::fromStdString(step.at("command").is_null() ? "" : step.at("command"));
    command.replace(QRegularExpression(QStringLiteral("/var/tmp/seglens-rescue-\\w+")), QStringLiteral("saved"));
    return command.toStdString();
}

/// Returns false if the command ends before that many system calls have changed the disk.
bool runAndKillAfter(const std::string& line, int calls)
{
    struct Killer : core::StepObserver {
        int left = 0;
        int before(std::string_view /*step*/, const std::string& /*path*/) override
        {
            return left-- == 0 ? ::raise(SIGKILL) : 0;
        }
        void after(std::string_view /*step*/, const std::string& /*path*/) override {}
    };

    const pid_t child = ::fork();
    if (child == 0) {
        Killer killer;
        killer.left = calls;
        core::setStepObserver(&killer);
        ::_exit(RescueBench::run(line).exitCode);
    }
    int status = 0;
    ::waitpid(child, &status, 0);
    return WIFSIGNALED(status);
}

} // namespace

class TestRescue : public QObject {
    Q_OBJECT

    const core::FileClock realClock_ = core::fileClock();
    std::atomic<std::int64_t> skippedMs_ = 0;

private Q_SLOTS:
    /// A check gives a running broker seconds to finish its work, but this one has none.
    void initTestCase()
    {
        core::fileClock() = {[this] { return core::TimestampMs{realClock_.now().value + skippedMs_}; },
                             [this](int ms) { skippedMs_ += ms; }};
    }
    void init() { skippedMs_ = 0; }
    void cleanupTestCase() { core::fileClock() = realClock_; }

    void onAFailingDiskTheSegmentsGoIntoTheCopy()
    {
        const RescueBench bench;
        const std::string segment = "/prices-0/00000000000000000000.log";
        const auto original = test::readFile("data" + segment);
        BrokerWithOpenFiles broker("data");
        std::filesystem::remove("data" + segment);
        const test::FailingPages bad("data/orders-0/00000000000000000554.log", {3});

        const test::CheckAnswer answer = RescueBench::check();
        std::optional<RunningRescue> rescue;
        for (const test::Json& step : answer.steps()) {
            const std::string command = commandInScratchFolder(step);
            if (step.at("kind") == "stop") {
                broker.stop();
            } else if (command.starts_with("seglens salvage") || command.ends_with("--put-back")) {
                RescueBench::run(command.substr(command.find(' ')) + (command.ends_with("--yes") ? "" : " --yes"));
            } else if (command.starts_with("seglens rescue")) {
                QVERIFY(rescue.emplace(command).says(kMayStop));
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

        QVERIFY(rescueAndStop(broker));
        std::filesystem::remove(lastName); // as the NFS client does
        QCOMPARE(RescueBench::run(kPutBack).err, "");
        QVERIFY(test::readFile(segment) == original);
    }

    void renamedAndDeletedFilesGoBack_data()
    {
        QTest::addColumn<QString>("deletion");
        QTest::newRow("suffix") << "f=$(ls orders-0/*1178.log); mv $f $f.bak; rm $f.bak";
        QTest::newRow("any name") << "mv orders-0/*1178.log orders-0/log-dir; rm orders-0/log-dir";
        QTest::newRow("any name, without indexes")
            << "mv orders-0/*1178.log orders-0/x; rm orders-0/x orders-0/*1178.*";
        QTest::newRow("into the log dir") << "mv orders-0/*1178.log .; rm *.log";
        QTest::newRow("two files of one path") << "for f in */*0000.log; do mv $f ../x; rm ../x; done";
        QTest::newRow("directory with a suffix") << "mv orders-0 orders-0.bak; rm -r orders-0.bak";
        QTest::newRow("directory with a date") << "mv orders-0 orders-0-20250304; rm -r orders-0-20250304";
        QTest::newRow("like Kafka's suffix") << "mv orders-0 orders-0.to-delete; rm -r orders-0.to-delete";
        QTest::newRow("directory of any name") << "mv orders-0 complete; rm -r complete";
        QTest::newRow("directory moved out") << "mv orders-0 ..; rm -r ../orders-0";
        QTest::newRow("a topic named delete") << "mv orders-0 user-delete-0; rm user-delete-0/*1178.log";
    }

    void renamedAndDeletedFilesGoBack()
    {
        QFETCH(QString, deletion);
        const RescueBench bench;
        const auto allSegments = [] {
            std::map<std::string, std::string> contents;
            for (const auto& entry : std::filesystem::recursive_directory_iterator("data")) {
                if (entry.path().extension() == ".log") {
                    contents[QString::fromStdString(entry.path())
                                 .replace(QStringLiteral("user-delete"), QStringLiteral("orders"))
                                 .toStdString()] = contentOf(entry.path());
                }
            }
            return contents;
        };
        const auto before = allSegments();
        BrokerWithOpenFiles broker("data");
        QCOMPARE(std::system(("cd data || exit; " + deletion.toStdString()).c_str()), 0);
        QVERIFY(RescueBench::forbidsStop(RescueBench::run("check data --json --depth glance").json()));

        QVERIFY(rescueAndStop(broker));
        QCOMPARE(RescueBench::run(kPutBack).err, "");
        QVERIFY(allSegments() == before);
    }

    void aCopyWithoutProofStaysInTheFolder()
    {
        const RescueBench bench;
        const std::string middle = contentOf(kMiddle);
        BrokerWithOpenFiles broker("data");
        QCOMPARE(std::system("mkdir old; mv data/orders-0/*1178.* old; rm -r old data/orders-0/*0000.log"), 0);
        QVERIFY(rescueAndStop(broker));

        QVERIFY(refuses(kPutBack, "saved/old/00000000000000001178.log was not put back"));
        QVERIFY(std::filesystem::exists(kOldest) && !std::filesystem::exists(kMiddle));

        QCOMPARE(std::system("mv saved/old/*.log saved/orders-0"), 0);
        QCOMPARE(RescueBench::run(kPutBack).err, "");
        QVERIFY(contentOf(kMiddle) == middle);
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
        QTest::newRow("renamed") << "mv *1178.log old; rm old" << 1;
        QTest::newRow("with a suffix") << "f=$(ls *1178.log); mv $f $f.bak; rm $f.bak" << 1;
        QTest::newRow("closed replaced by way of .bak")
            << "f=$(ls *1178.log); mv $f $f.bak; cp $f.bak $f; rm $f.bak" << 0;
        QTest::newRow("directory renamed") << "cd ..; mv orders-0 orders-0.bak; rm -r orders-0.bak" << 6;
        QTest::newRow("cleaner") << "f=$(ls *1178.log); mv $f $f.cleaned; rm $f.cleaned" << 0;
        QTest::newRow("no batch") << "f=$(ls *2793.log); echo text > $f; mv $f ../server.log; rm ../server.log" << 0;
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

    void thePrintedStepsRescueAWholePartition()
    {
        const std::string logDir = "it's [a] $dir";
        const RescueBench bench(logDir);
        const std::string partition = logDir + "/orders-0";
        const std::string active = partition + "/00000000000000002793.log";
        const std::string whole = contentOf(active);
        test::copyTree(partition, "original");
        std::filesystem::resize_file(active, whole.size() / 2);
        BrokerWithOpenFiles broker(logDir);
        std::filesystem::remove_all(partition);

        const test::Json steps = RescueBench::check(logDir).steps();
        QCOMPARE(test::stepKinds(steps), "advice stop advice check check start");
        enum : std::uint8_t { Copy, Stop, PutBack };
        const std::string putBack = commandInScratchFolder(steps.at(PutBack)) + " --yes";

        RunningRescue rescue(commandInScratchFolder(steps.at(Copy)));
        QVERIFY(rescue.says(kMayStop) && test::mentions(steps.at(Stop).at("text"), kMayStop));
        QVERIFY(RunningRescue(putBack).says("The broker still runs"));
        broker.append(active, whole.substr(whole.size() / 2));
        broker.stop();
        QVERIFY(RunningRescue(putBack).says("Run seglens check"));

        for (const auto& file : std::filesystem::directory_iterator("original")) {
            const std::string name = file.path().filename();
            const bool isRestored = name.ends_with(".log") || name.ends_with(".txnindex") || name.starts_with("leader");
            QVERIFY2(!isRestored || contentOf(std::filesystem::path(partition) / name) == contentOf(file.path()),
                     name.c_str());
        }
    }

    void aLostTerminalAndACrashCostNothing()
    {
        const RescueBench bench;
        const std::string active = contentOf(kActive);
        const std::string topicId = contentOf("data/prices-0/partition.metadata");
        const BrokerWithOpenFiles broker("data");
        QCOMPARE(std::system("rm data/.lock data/orders-0/*1178.log"), 0);
        RunningRescue rescue;
        QVERIFY(rescue.says(kMayStop));

        rescue.loseTerminal();
        std::filesystem::remove(kActive);
        QTRY_VERIFY_WITH_TIMEOUT(std::filesystem::exists("saved/orders-0/00000000000000002793.log"), 60'000);

        // All of this happens between two looks of the rescue.
        rescue.signal(SIGSTOP);
        broker.append(kActive, "last");
        std::filesystem::remove_all("data/prices-0");
        broker.crash();
        rescue.signal(SIGCONT);

        QCOMPARE(rescue.exitCode(), 0);
        QCOMPARE(RescueBench::run(kPutBack).err, "");
        QVERIFY(contentOf(kActive) == active + "last");
        QVERIFY(std::filesystem::exists("data/prices-0/00000000000000000000.log"));
        QCOMPARE(contentOf("data/prices-0/partition.metadata"), topicId);
    }

    void theLastCopyHasWhatAFollowerWroteAfterItsTruncation()
    {
        const RescueBench bench;
        std::string bytes = contentOf(kActive);
        BrokerWithOpenFiles broker("data");
        std::filesystem::remove(kActive);
        RunningRescue rescue;
        QVERIFY(rescue.says(kMayStop));

        rescue.signal(SIGSTOP);
        bytes.replace(bytes.size() - 4, 4, "other and more");
        std::ofstream(broker.handleOf(kActive)) << bytes;
        broker.stop();
        rescue.signal(SIGCONT);
        QCOMPARE(rescue.exitCode(), 0);
        QVERIFY(contentOf("saved/orders-0/00000000000000002793.log") == bytes);
    }

    void aPreallocatedSegmentIsFollowed()
    {
        const RescueBench bench;
        const std::string whole = contentOf(kActive);
        std::filesystem::resize_file(kActive, whole.size() / 2);
        std::filesystem::resize_file(kActive, whole.size());
        const BrokerWithOpenFiles broker("data");
        std::filesystem::remove(kActive);
        const RunningRescue rescue;
        QVERIFY(rescue.says(kMayStop));

        std::fstream(broker.handleOf(kActive)) << whole;
        QTRY_VERIFY_WITH_TIMEOUT(contentOf("saved/orders-0/00000000000000002793.log") == whole, 60'000);
    }

    void aPageThatFailsLaterKeepsItsCopy()
    {
        const RescueBench bench;
        const std::string active = contentOf(kActive);
        const BrokerWithOpenFiles broker("data");
        std::filesystem::remove(kActive);
        const core::RescueFolder folder("saved", "data");
        folder.makeDirectory("");
        core::KeptSegments segments(core::processWithId(core::processThatLocks("data").value()).value(), {});
        segments.look();
        segments.copy(folder, {});

        broker.append(kActive, "last");
        const test::FailingPages bad(broker.handleOf(kActive), {0});
        segments.copyFinally(folder, {});
        QVERIFY(contentOf("saved/orders-0/00000000000000002793.log") == active + "last");
    }

    void aPageThatWasNeverReadIsNamedOnce()
    {
        const RescueBench bench;
        BrokerWithOpenFiles broker("data");
        std::filesystem::remove(kOldest);
        std::filesystem::remove(kMiddle);
        const test::FailingPages bad(broker.handleOf(kMiddle), {0});

        QString said;
        const auto listen = [&](const core::Text& text) {
            said += QString::fromStdString(core::english(text));
            if (said.contains(u"Copied 2 deleted segments")) {
                broker.stop();
            }
        };
        QVERIFY(core::rescueSegments({.logDirs = {"data"}, .folder = "saved"}, {}, listen));
        QCOMPARE(said.count(u"its copy has zeros"), 1);
        QVERIFY(!said.contains(u"are complete"));
        QVERIFY2(said.startsWith(u"The disk could not read all of orders-0/00000000000000001178.log"),
                 qPrintable(said));
    }

    void twoSegmentsOfOneNameGetTwoCopies()
    {
        const RescueBench bench;
        const std::string middle = contentOf(kMiddle);
        const std::string oldest = contentOf(kOldest);
        BrokerWithOpenFiles broker("data");
        std::filesystem::rename(kOldest, kMiddle);
        std::filesystem::remove(kMiddle);
        QVERIFY(rescueAndStop(broker));

        std::set<std::string> copies;
        for (const auto& file : std::filesystem::directory_iterator("saved/orders-0")) {
            if (test::mentions(file.path().filename(), ".log")) {
                copies.insert(contentOf(file.path()));
            }
        }
        QVERIFY(copies == std::set({middle, oldest}));

        // Only the time indexes tell them apart.
        QCOMPARE(std::system("mkdir aside; mv data/orders-0/*.timeindex aside"), 0);
        QVERIFY(refuses(kPutBack, "nothing proves where it belongs"));
        QVERIFY(!std::filesystem::exists(kMiddle));
        QCOMPARE(std::system("mv aside/* data/orders-0"), 0);
        QCOMPARE(RescueBench::run(kPutBack).err, "");
        QVERIFY(contentOf(kMiddle) == middle && contentOf(kOldest) == oldest);
    }

    void theCopiesStayOutOfANewTopicOfTheSameName()
    {
        const RescueBench bench;
        BrokerWithOpenFiles broker("data");
        std::filesystem::remove(kActive);
        RunningRescue rescue;
        QVERIFY(rescue.says(kMayStop));

        QCOMPARE(std::system("cd data && mv orders-0 orders-0.0123abcd-delete && cp -r prices-0 orders-0"), 0);
        broker.stop();
        QCOMPARE(rescue.exitCode(), 0);
        QVERIFY(contentOf("saved/orders-0/partition.metadata") != contentOf("data/orders-0/partition.metadata"));
        QVERIFY(refuses(kPutBack, "does not fit"));
    }

    void insideTheContainerOfTheBrokerNoStopIsAllowed()
    {
        const RescueBench bench;
        if (::fork() == 0) {
            if (::fork() == 0) { // an orphan gets the parent that a container's main process has
                ::alarm(120);
                ::open(kActive.c_str(), O_RDONLY);
                ::_exit(::lockf(::open("data/.lock", O_RDWR | O_CREAT, 0644), F_LOCK, 0) == 0 ? ::pause() : 1);
            }
            ::_exit(0);
        }
        ::wait(nullptr);
        QTRY_VERIFY_WITH_TIMEOUT(core::processThatLocks("data").has_value(), 60'000);
        const int broker = core::processThatLocks("data").value();
        const auto stop = qScopeGuard([broker] { ::kill(broker, SIGKILL); });
        std::ostringstream status;
        status << std::ifstream("/proc/" + std::to_string(broker) + "/status").rdbuf();
        if (!test::mentions(status.str(), "\nPPid:\t1\n")) {
            QSKIP("Another process than the first adopts orphans here.");
        }

        std::filesystem::remove(kActive);
        const RunningRescue rescue("/usr/bin/env SEGLENS_CONTAINER=yes seglens rescue data -o saved");
        QVERIFY(rescue.says("Copied 1 deleted segment"));
        rescue.signal(SIGTERM);
        QVERIFY(rescue.says("runs in its container"));
    }

    void aBrokerWithoutAnySegmentIsNoPartialCopy()
    {
        const RescueBench bench;
        const BrokerWithOpenFiles broker("data");
        QCOMPARE(std::system("rm data/*/*.log"), 0);
        const std::string answer = RescueBench::run("check data").out;
        QVERIFY2(test::mentions(answer, "up to 4,183 deleted records"), answer.c_str()); // the sum of the log ends
        QVERIFY(!test::mentions(answer, "not sent") && !test::mentions(answer, "seglens-collect"));
    }

    void theHeadlineCountsAllDeletedFilesOrNone_data()
    {
        QTest::addColumn<QString>("deletion");
        QTest::addColumn<QString>("headline");
        QTest::newRow("one") << "rm *1178.log"
                             << "broker: 522 deleted records";
        QTest::newRow("one without its indexes") << "rm *0000.* *1178.log"
                                                 << "broker: up to 1,076 deleted records";
        QTest::newRow("one was moved away") << "mkdir ../../old; mv *1178.* ../../old; rm -r ../../old *0000.log"
                                            << "broker: deleted records";
    }

    void theHeadlineCountsAllDeletedFilesOrNone()
    {
        QFETCH(QString, deletion);
        QFETCH(QString, headline);
        const RescueBench bench;
        const BrokerWithOpenFiles broker("data");
        QCOMPARE(std::system(("cd data/orders-0 || exit; " + deletion.toStdString()).c_str()), 0);
        const std::string answer = RescueBench::run("check data").out;
        QVERIFY2(test::mentions(answer, headline.toStdString()), answer.c_str());
    }

    void refusalsComeBeforeAnyStop()
    {
        const RescueBench bench;
        QVERIFY(refuses("rescue data -o saved", "sees no process"));
        if (::geteuid() != 0) {
            const BrokerWithOpenFiles hidden("data", OpenFiles::Hidden);
            QVERIFY(refuses("rescue data -o saved", "with the broker's user and group"));
        }

        const BrokerWithOpenFiles broker("data");
        QVERIFY(test::mentions(RescueBench::run("rescue data -o saved").out, "nothing to rescue"));
        std::filesystem::remove(kActive);
        QVERIFY(refuses("rescue data -o data/saved", "inside the log directory"));
        QVERIFY(refuses("rescue data -o .", "not an empty directory"));

        std::filesystem::resize_file(broker.handleOf(kActive), 2 * std::filesystem::space(".").capacity); // a hole
        QVERIFY(refuses("rescue data -o saved", "the copies need"));
        QVERIFY(!std::filesystem::exists("saved"));
    }

    void aLaterLackOfRoomIsWaitedOut()
    {
        const RescueBench bench;
        const std::string active = contentOf(kActive);
        BrokerWithOpenFiles broker("data");
        std::filesystem::remove(kMiddle);
        RunningRescue rescue;
        QVERIFY(rescue.says(kMayStop));

        std::filesystem::resize_file(kActive, 2 * std::filesystem::space(".").capacity);
        std::filesystem::remove(kActive);
        QVERIFY(rescue.says("Do not stop the broker"));

        // Retention can still make room.
        QVERIFY(rescue.hasOpen(kOldest));
        std::filesystem::rename(kOldest, kOldest + ".deleted");
        QTRY_VERIFY_WITH_TIMEOUT(!rescue.hasOpen(kOldest + ".deleted"), 60'000);

        rescue.signal(SIGSTOP);
        std::filesystem::resize_file(broker.handleOf(kActive), active.size());
        rescue.signal(SIGCONT);
        QVERIFY(rescue.says(kMayStop));
        QVERIFY(contentOf("saved/orders-0/00000000000000002793.log") == active);
    }

    void anInterruptedRescueKeepsItsCopies()
    {
        const RescueBench bench;
        const std::string middle = contentOf(kMiddle);
        BrokerWithOpenFiles broker("data");
        std::filesystem::remove(kMiddle);
        for (const int signal : {SIGTERM, SIGKILL}) {
            const RunningRescue rescue;
            QVERIFY(rescue.says(kMayStop));
            QVERIFY(refuses("rescue data -o saved", "another rescue"));
            rescue.signal(signal);
            QCOMPARE(rescue.says("do not stop the broker yet"), signal == SIGTERM);
        }

        broker.stop();
        QVERIFY(refuses("rescue data -o saved", "Add --put-back"));
        QVERIFY(test::mentions(RescueBench::run(kPutBack).out, "may be incomplete"));
        QVERIFY(contentOf(kMiddle) == middle);
    }

    void aLogWithAnEarlierGapGetsItsSegmentBack()
    {
        const RescueBench bench;
        const std::string middle = contentOf(kMiddle);
        QCOMPARE(std::system("rm data/orders-0/*0554.*"), 0);
        BrokerWithOpenFiles broker("data");
        QCOMPARE(std::system("rm data/orders-0/*1178.*"), 0);
        QVERIFY(rescueAndStop(broker));

        QCOMPARE(RescueBench::run(kPutBack).err, "");
        QVERIFY(contentOf(kMiddle) == middle);
        QVERIFY(std::filesystem::exists("data/orders-0/00000000000000001178.index"));
        QVERIFY(test::mentions(RescueBench::run(kPutBack).out, "Nothing to do"));

        QCOMPARE(RescueBench::run("undo data --yes").exitCode, 0);
        QVERIFY(!std::filesystem::exists(kMiddle));
    }

    void theOtherDisksOfTheBrokerAreRescuedToo()
    {
        const RescueBench bench;
        std::filesystem::create_directory("second");
        std::filesystem::copy("data/meta.properties", "second");
        std::filesystem::rename("data/prices-0", "second/prices-0");
        const std::string other = "second/prices-0/00000000000000000000.log";
        const std::string before = contentOf(kMiddle) + contentOf(other);
        BrokerWithOpenFiles broker("data");
        std::filesystem::remove(kMiddle);
        std::filesystem::remove(other);
        QVERIFY(rescueAndStop(broker));

        QCOMPARE(RescueBench::run(kPutBack).err, "");
        QVERIFY(contentOf(kMiddle) + contentOf(other) == before);
        QCOMPARE(RescueBench::run("undo data --yes").exitCode, 0);
        QVERIFY(!std::filesystem::exists(other));
    }

    void thePutBackRefusesIfInDoubt_data()
    {
        QTest::addColumn<QString>("change");
        QTest::addColumn<QString>("refusal");
        QTest::newRow("new records in its place") << "cp *0554.log 00000000000000001178.log"
                                                  << "does not fit";
        QTest::newRow("its offsets used again") << "cat ../../saved/*/*1178.log >> *0554.log"
                                                << "does not fit";
        QTest::newRow("another topic") << "cp ../prices-0/partition.metadata ."
                                       << "does not fit";
        QTest::newRow("another broker") << "echo cluster.id=other > ../meta.properties"
                                        << "another broker";
        QTest::newRow("a link for a copy") << "ln -sf $PWD/*0554.log ../../saved/orders-0/00000000000000009999.log"
                                           << "is a link";
        QTest::newRow("another disk") << "rm -r ../orders-0; echo /gone > ../../saved/orders-0/log-dir"
                                      << "Name that one too";
    }

    void thePutBackRefusesIfInDoubt()
    {
        QFETCH(QString, change);
        QFETCH(QString, refusal);
        const RescueBench bench;
        BrokerWithOpenFiles broker("data");
        std::filesystem::remove(kMiddle);
        std::filesystem::remove(kOldest);
        QVERIFY(rescueAndStop(broker));

        QCOMPARE(std::system(("cd data/orders-0 && bash -c '" + change.toStdString() + "'").c_str()), 0);
        QVERIFY(refuses(kPutBack, refusal.toStdString()));
        QVERIFY(!std::filesystem::exists(kOldest));
    }

    void aKilledPutBackIsResumedOrRepeated()
    {
        const RescueBench bench;
        const std::string middle = contentOf(kMiddle);
        const std::string meta = contentOf("data/meta.properties");
        BrokerWithOpenFiles broker("data");
        QCOMPARE(std::system("rm data/orders-0/*1178.*"), 0);
        QVERIFY(rescueAndStop(broker));

        int resumed = 0;
        for (int calls = 0; runAndKillAfter(kPutBack, calls); calls += 7) {
            if (RescueBench::run("resume data --yes").exitCode == 0) {
                ++resumed;
            } else {
                RescueBench::run("undo data --yes");
                QCOMPARE(RescueBench::run(kPutBack).err, "");
            }
            QVERIFY(contentOf(kMiddle) == middle && contentOf("data/meta.properties") == meta);
            QCOMPARE(RescueBench::run("undo data --yes").err, "");
        }
        QVERIFY(resumed > 0);
    }
};

QTEST_GUILESS_MAIN(TestRescue)
#include "tst_rescue.moc"
