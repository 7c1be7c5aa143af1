// A broker starts in the middle of a repair, an undo or a resume. It is locked out, or the change stops.

#include <QTest>

#include <fcntl.h>
#include <filesystem>
#include <fstream>

#include "core/change/executor.h"
#include "core/io/copy_tree.h"
#include "core/io/syscalls.h"
#include "core/remedy/repair/place.h"
#include "tests/support/bytes.h"
#include "tests/support/change_bench.h"
#include "tests/support/sample.h"

namespace fs = std::filesystem;

namespace {

/// Runs before each system call that changes the disk, and returns the errno with which that is to fail.
class BeforeEachCall : public core::StepObserver {
public:
    using Action = std::function<int(std::string_view call, const std::string& path)>;
    explicit BeforeEachCall(Action action)
        : action_(std::move(action))
        , previous_(core::setStepObserver(this))
    {
    }
    BeforeEachCall(const BeforeEachCall&) = delete;
    BeforeEachCall& operator=(const BeforeEachCall&) = delete;
    ~BeforeEachCall() override { core::setStepObserver(previous_); }

    int before(std::string_view call, const std::string& path) override { return action_(call, path); }
    void after(std::string_view, const std::string&) override {}

private:
    Action action_;
    core::StepObserver* previous_;
};

/// Whether Java would get the lock now. It is given up at once.
bool brokerCouldLock(const std::string& logDir)
{
    const core::OpenFile file(::open((logDir + "/.lock").c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0644));
    struct flock whole = {};
    whole.l_type = F_WRLCK;
    return file && ::fcntl(file.fd(), F_SETLK, &whole) == 0;
}

template <class Value>
std::string failureTextOf(const core::Result<Value>& result)
{
    return result ? std::string() : result.error().detail;
}

} // namespace

class TestChangeGuard : public QObject {
    Q_OBJECT

private:
    test::ChangeBench first_;
    test::ChangeBench second_;

    /// These return the failure, or an empty text.
    std::string repair(bool asOneChange = true) const
    {
        std::vector<core::RepairPlan> plans{first_.plan(), second_.plan()};
        if (asOneChange) {
            core::undoTogether(plans);
        }
        return core::executeAll(plans, first_.backups, {}).failure.value_or(core::Error()).detail;
    }
    std::string run(const QString& command) const
    {
        if (command.startsWith(u"repair")) {
            return repair(command == u"repair");
        }
        return failureTextOf((command == u"resume" ? core::resume : core::undo)(first_.root, first_.backups, {}));
    }

    void killRepairIn(const test::ChangeBench& logDir) const
    {
        const int code = test::inChild([&] {
            const BeforeEachCall dies([&](std::string_view call, const std::string& path) {
                if (call == "rename" && path.starts_with(logDir.dir)) {
                    ::_exit(9);
                }
                return 0;
            });
            return repair().empty() ? 0 : 1;
        });
        QCOMPARE(code, 9);
    }

    void prepareFor(const QString& command)
    {
        init();
        if (command == u"undo") {
            QCOMPARE(repair(), std::string());
        } else if (!command.startsWith(u"repair")) {
            killRepairIn(first_);
        }
    }

    bool hasLockFile() const { return fs::exists(first_.root + "/.lock") || fs::exists(second_.root + "/.lock"); }

    std::string metadataSegment() const { return first_.root + "/__cluster_metadata-0/00000000000000000048.log"; }
    core::RepairPlan planForMetadataLog()
    {
        first_.reset();
        fs::rename(first_.dir, first_.root + "/__cluster_metadata-0");
        const core::RepairOutcome outcome{first_.overlay()};
        for (const std::string file : {"24.index", "48.log"}) {
            outcome.after->write("__cluster_metadata-0/000000000000000000" + file, test::ofText("new")).value();
        }
        return first_.plan(outcome);
    }

    static void addCommands()
    {
        QTest::addColumn<QString>("command");
        for (const char* const command : {"repair", "undo", "resume", "undo after a kill"}) {
            QTest::newRow(command) << QString::fromLatin1(command);
        }
    }

private Q_SLOTS:
    void init()
    {
        first_.reset();
        second_.reset();
    }

    void aBrokerIsLockedOutAtEveryCall_data()
    {
        addCommands();
        QTest::newRow("two changes") << QStringLiteral("repair one by one");
    }
    void aBrokerIsLockedOutAtEveryCall()
    {
        QFETCH(QString, command);
        prepareFor(command);
        fs::create_directories(first_.backups);
        int lockedOut = 0;
        int started = 0;
        const BeforeEachCall arrives([&](std::string_view call, const std::string&) {
            if (call != "lock") {
                ++(brokerCouldLock(first_.root) || brokerCouldLock(second_.root) ? started : lockedOut);
            }
            return 0;
        });
        QCOMPARE(run(command), std::string());
        QCOMPARE(started, 0);
        QVERIFY(lockedOut > 50);
        QVERIFY(!hasLockFile());
    }

    void aBrokerThatIsFasterRefusesTheChange()
    {
        const test::Tree before = first_.tree();
        core::HeldLock broker;
        const BeforeEachCall arrives([&](std::string_view, const std::string& path) {
            if (path == second_.root + "/.lock") {
                broker = core::HeldLock::take(path, true).value();
            }
            return 0;
        });
        QVERIFY(repair().starts_with("A broker has locked"));
        QCOMPARE(test::differences(before, first_.tree()), std::string());
        QCOMPARE(core::probeLock(second_.root), core::LockState::Held);
    }

    /// The disk has no room for a new .lock, and the operator deletes one that is there.
    void aBrokerThatGetsTheLockStopsTheChange_data() { addCommands(); }
    void aBrokerThatGetsTheLockStopsTheChange()
    {
        QFETCH(QString, command);
        const auto original = test::bytesOf(first_.tree());
        const std::string lock = first_.root + "/.lock";
        test::Sample sample(10);
        for (int step = 0;; ++step) {
            if (sample.skips()) {
                continue;
            }
            prepareFor(command);
            std::optional<core::HeldLock> broker;
            test::Tree opened;
            int steps = 0;
            std::string failure;
            {
                const BeforeEachCall arrives([&](std::string_view call, const std::string& path) {
                    const bool beginsStep = call == "write" && path.ends_with("/progress");
                    if (beginsStep && steps++ == step) {
                        fs::remove(lock);
                        broker = core::HeldLock::take(lock, true).value();
                        opened = first_.tree();
                    }
                    return call == "lock" ? ENOSPC : 0;
                });
                failure = run(command);
            }
            if (!broker) {
                QCOMPARE(failure, std::string());
                QVERIFY(step > 5);
                return;
            }

            // It may succeed if it was already done with this log dir.
            QVERIFY2(failure.empty() || failure.find("A broker has locked") != std::string::npos, failure.c_str());
            const auto now = test::bytesOf(first_.tree());
            for (const auto& [name, file] : opened) {
                const bool isIntact = now.contains(name) && now.at(name) == file.bytes;
                QVERIFY2(isIntact || name.ends_with(core::kTemporarySuffix), name.c_str());
            }

            broker.reset();
            fs::remove(lock);
            if (core::lastChange(first_.root, first_.backups)) {
                QCOMPARE(run(QStringLiteral("undo")), std::string());
            }
            QVERIFY(test::bytesOf(first_.tree()) == original);
        }
    }

    void aLockFileThatAKillLeavesIsTheBrokers()
    {
        fs::permissions(first_.root, static_cast<fs::perms>(0770));
        QVERIFY(::geteuid() != 0 || ::chown(first_.root.c_str(), 1234, 1235) == 0);
        killRepairIn(second_);

        const core::PathStatus dir = core::statusOf(first_.root).value();
        const core::PathStatus lock = core::statusOf(first_.root + "/.lock").value();
        QCOMPARE(lock.uid, dir.uid);
        QCOMPARE(lock.gid, dir.gid);
        QCOMPARE(lock.mode & 0777U, 0660U);
        QVERIFY(brokerCouldLock(first_.root));

        QCOMPARE(run(QStringLiteral("resume")), std::string());
        QVERIFY(!hasLockFile());
    }

    void theBrokersOwnLockFileStays()
    {
        test::writeFile(first_.root + "/.lock", {});
        const core::FileStamp before = core::stampOf(first_.root + "/.lock");
        bool passedForBroker = false;
        const BeforeEachCall looks([&](std::string_view, const std::string&) {
            passedForBroker = passedForBroker || core::probeLock(first_.root) == core::LockState::Held;
            return 0;
        });
        QCOMPARE(repair(), std::string());
        QVERIFY(!passedForBroker);
        QVERIFY(core::stampOf(first_.root + "/.lock") == before);
    }

    void aPlacedLogDirArrivesLocked()
    {
        const std::string copy = first_.root + "-copy";
        fs::remove_all(first_.root + "/backup");
        QVERIFY(core::copyTree(first_.root, copy, {}));
        const auto plan = core::planPlace(copy, first_.root, "seglens place", {});
        QCOMPARE(failureTextOf(plan), std::string());
        fs::create_directories(first_.backups);

        bool started = false;
        const BeforeEachCall arrives([&](std::string_view call, const std::string&) {
            started = started || (call != "lock" && brokerCouldLock(first_.root));
            return 0;
        });
        QCOMPARE(failureTextOf(core::execute(plan.value(), first_.backups, {})), std::string());
        QVERIFY(!hasLockFile());
        QCOMPARE(run(QStringLiteral("undo")), std::string());
        QVERIFY(!started && !hasLockFile() && !fs::exists(copy + "/.lock"));
    }

    void whatANodeAppendsToItsMetadataLogStays_data()
    {
        QTest::addColumn<bool>("undoes");
        QTest::newRow("repair") << false;
        QTest::newRow("undo") << true;
    }
    void whatANodeAppendsToItsMetadataLogStays()
    {
        QFETCH(bool, undoes);
        for (int at = 0;; ++at) {
            const core::RepairPlan plan = planForMetadataLog();
            QVERIFY(!undoes || core::execute(plan, first_.backups, {}));
            int calls = 0;
            int lastCallInLogDir = 0;
            const BeforeEachCall appends([&](std::string_view call, const std::string& path) {
                lastCallInLogDir = call == "rename" && path.starts_with(first_.root) ? calls : lastCallInLogDir;
                if (calls++ == at) {
                    std::ofstream(metadataSegment(), std::ios::app) << "a vote";
                }
                return 0;
            });
            const auto done =
                undoes ? core::undo(first_.root, first_.backups, {}) : core::execute(plan, first_.backups, {});
            if (calls <= at) {
                QVERIFY(done && at > 20);
                return;
            }
            QVERIFY2(test::asText(test::readFile(metadataSegment())).ends_with("a vote"), std::to_string(at).c_str());
            QVERIFY2(!done || at > lastCallInLogDir, std::to_string(at).c_str());
        }
    }

    void aWriterWithoutLockRefusesTheChange_data() { addCommands(); }
    void aWriterWithoutLockRefusesTheChange()
    {
        QFETCH(QString, command);
        prepareFor(command);
        std::vector<std::ofstream> broker;
        for (const auto& entry : fs::directory_iterator(first_.dir)) {
            if (entry.path().extension() == ".log") {
                broker.emplace_back(entry.path(), std::ios::app);
            }
        }
        const std::string failure = run(command);
        QVERIFY2(failure.find("is writing to") != std::string::npos, failure.c_str());
    }

    void aNodeThatWaitsForItsQuorumRefusesTheChange()
    {
        const core::RepairPlan plan = planForMetadataLog();
        const test::Tree before = first_.tree();
        const std::ofstream node(metadataSegment(), std::ios::app);
        const auto done = core::execute(plan, first_.backups, {});
        QVERIFY(!done);
        QCOMPARE(done.error().code, core::Errc::Refused);
        QCOMPARE(test::differences(before, first_.tree()), std::string());
    }
};

QTEST_APPLESS_MAIN(TestChangeGuard)
#include "tst_change_guard.moc"
