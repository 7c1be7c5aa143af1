// A repair with every kind of step, failing or killed at each of its system calls: what is left can be taken back, and,
// once all new contents are written, ended. Undo and resume are killed likewise, and so is the plan of each repair
// verb. After each kill the files are wholly as before, wholly as planned, or marked so that no broker loads them.

#include <QTest>

#include <cstring>
#include <filesystem>

#include "core/change/executor.h"
#include "core/change/write_copy.h"
#include "core/io/copy_tree.h"
#include "core/io/log_dir_lock.h"
#include "tests/core/remedy/repair_cases.h"
#include "tests/support/bytes.h"
#include "tests/support/change_bench.h"
#include "tests/support/sample.h"
#include "tests/support/step_faults.h"

namespace fs = std::filesystem;
using core::Errc;
using test::Fault;
using State = core::ChangeRecord::State;

namespace {

/// Both programs call executeAll(), also for one plan.
core::Result<core::ChangeRecord> executeAsPrograms(const core::RepairPlan& plan, const std::string& backups,
                                                   const core::RunContext& context)
{
    const core::Executed executed = core::executeAll({&plan, 1}, backups, context);
    return executed.failure ? core::Result<core::ChangeRecord>(*executed.failure) : executed.changes.at(0);
}

/// What a broker would load, which leaves out the staged files and the lock.
test::FileMap withoutOurFiles(test::FileMap files)
{
    std::erase_if(files, [](const auto& file) { return file.first.ends_with(".seglens-tmp") || file.first == ".lock"; });
    return files;
}

test::FileMap logsAmong(test::FileMap files)
{
    std::erase_if(files, [](const auto& file) { return !file.first.ends_with(".log"); });
    return files;
}

/// Fails the call with this number among those of some kinds. If the same call follows at once, that fails too: what
/// the kernel does not copy is written by hand.
class FailingCall : public core::StepObserver {
public:
    FailingCall(const QString& kinds, int number, int errorNumber)
        : kinds_(' ' + kinds.toStdString() + ' ')
        , left_(number)
        , errorNumber_(errorNumber)
        , previous_(core::setStepObserver(this))
    {
    }
    FailingCall(const FailingCall&) = delete;
    FailingCall& operator=(const FailingCall&) = delete;
    ~FailingCall() override { core::setStepObserver(previous_); }

    bool struck() const { return left_ < 0; }

    int before(std::string_view step, const std::string& path) override
    {
        const std::string kind = ' ' + std::string(step) + ' ';
        const bool fails = kinds_.find(kind) != std::string::npos && (left_-- == 0 || failed_ == kind + path);
        failed_ = fails ? kind + path : std::string();
        return fails ? errorNumber_ : 0;
    }
    void after(std::string_view, const std::string&) override {}

private:
    std::string kinds_;
    int left_;
    int errorNumber_;
    std::string failed_;
    core::StepObserver* previous_;
};

} // namespace

class TestRecoveryKills : public QObject {
    Q_OBJECT

private:
    std::unique_ptr<test::ChangeBench> bench_;
    test::Sample sample_{10};
    test::FileMap original_; // the bench before its mixed plan, and after it
    test::FileMap planned_;

    bool isWholeOrMarked(const test::FileMap& before, const test::FileMap& after) const
    {
        const test::FileMap now = withoutOurFiles(test::bytesOf(bench_->tree()));
        const bool isMarked =
            now.contains("meta.properties") &&
            test::asText(now.at("meta.properties")).find("version=Seglens repair unfinished") != std::string::npos;
        return isMarked || now == withoutOurFiles(before) || now == withoutOurFiles(after);
    }

    static std::string at(int step, const std::string& what) { return "step " + std::to_string(step) + ": " + what; }

    /// Kills `work` at each of its calls in a child; `after` looks at what is left. Returns how far it came.
    template <class Prepare, class Work, class After>
    int killEverywhere(Fault fault, Prepare prepare, Work work, After after)
    {
        for (int step = 0;; ++step) { // until all calls were made
            if (sample_.skips()) {
                continue;
            }
            bench_->reset();
            prepare();
            const int code = test::inChild([&] {
                const test::FaultAt dies(fault, step);
                const bool done = static_cast<bool>(work());
                return !done ? 1 : static_cast<int>(dies.steps.size()) > step ? 8 : 0;
            });
            if (code != 9 && code != 8) {
                return code == 0 ? step : -1;
            }
            if (code == 8) { // the call failed, as a clone may: there is no after
                continue;
            }
            if (!QTest::qVerify(isWholeOrMarked(original_, planned_), "isWholeOrMarked", at(step, "").c_str(), __FILE__, __LINE__)) {
                return -1;
            }
            after(step);
            if (QTest::currentTestFailed()) {
                return -1;
            }
        }
    }

    void undoes(int step, const test::Tree& before)
    {
        if (core::lastChange(bench_->root, bench_->backups)) {
            const auto undone = core::undo(bench_->root, bench_->backups, {});
            QVERIFY2(undone, at(step, undone ? "" : undone.error().detail).c_str());
        } else { // killed before its journal was begun, or after it was ended
            core::LogDirLock::removeLeftover(bench_->root);
        }
        QVERIFY2(test::differences(before, bench_->tree()).empty(),
                 at(step, test::differences(before, bench_->tree())).c_str());
        QVERIFY(!core::lastChange(bench_->root, bench_->backups));
    }

    /// Interrupted in the middle of the steps: a journal that can be resumed.
    void interrupt(int rename)
    {
        const core::RepairPlan plan = bench_->plan();
        QCOMPARE(test::inChild([&] {
                     struct Dies : core::StepObserver {
                         int left = 0;
                         int before(std::string_view step, const std::string& path) override
                         {
                             if (step == "write" && path.ends_with("/progress") && left-- == 0) {
                                 ::_exit(9);
                             }
                             return 0;
                         }
                         void after(std::string_view, const std::string&) override {}
                     } dies;
                     dies.left = rename;
                     core::setStepObserver(&dies);
                     return executeAsPrograms(plan, bench_->backups, {}) ? 0 : 1;
                 }),
                 9);
    }

    core::Status apply(const test::RepairCase& repair, const core::RepairPlan& plan) const
    {
        if (repair.writesCopy()) {
            const std::string copy = test::RepairCase::copyOf(*bench_);
            const core::Status copied = core::copyTree(bench_->root, copy, {});
            return copied ? core::takeStepsInCopy(plan, bench_->root, copy, {}) : copied;
        }
        const auto done = executeAsPrograms(plan, bench_->backups, {});
        return done ? core::Status(core::Done{}) : done.error();
    }

    auto resultOf(const test::RepairCase& repair) const
    {
        return test::bytesOf(test::deepTreeOf(repair.writesCopy() ? test::RepairCase::copyOf(*bench_) : bench_->root));
    }

    /// `step` counts through the calls of the repair and then of its undo.
    void survives(const test::RepairCase& repair, Fault fault, int step, bool resumes, const test::FileMap& planned)
    {
        repair.write(*bench_);
        const test::Tree before = bench_->tree();
        const core::RepairPlan plan = repair.plan(*bench_);
        const int code = test::inChild([&] {
            const test::FaultAt fails(fault, step, step % 2 == 0 ? ENOSPC : EIO);
            if (const core::Status done = apply(repair, plan); !done) {
                return done.error().code == Errc::Io ? 9 : 1;
            }
            if (resultOf(repair) != planned) {
                return 2;
            }
            return repair.writesCopy() || core::undo(bench_->root, bench_->backups, {}) ? 0 : 9;
        });
        QVERIFY2(code == 0 || code == 9, at(step, std::to_string(code)).c_str());
        const test::FileMap original = test::bytesOf(before);
        if (!repair.writesCopy() && logsAmong(original) != logsAmong(planned)) {
            QVERIFY2(isWholeOrMarked(original, planned), at(step, "half a change").c_str());
        }
        if (const auto last = core::lastChange(bench_->root, bench_->backups); resumes && last && last->resumable) {
            const auto resumed = core::resume(bench_->root, bench_->backups, {});
            QVERIFY2(resumed, at(step, resumed ? "" : resumed.error().detail).c_str());
            QVERIFY2(resultOf(repair) == planned, at(step, "").c_str());
        }
        undoes(step, before);
    }

    static void bothFaults()
    {
        QTest::addColumn<int>("fault");
        QTest::newRow("before a call") << static_cast<int>(Fault::DieBefore);
        QTest::newRow("after a call") << static_cast<int>(Fault::DieAfter);
    }

private Q_SLOTS:
    void initTestCase()
    {
        const test::ChangeBench bench;
        original_ = test::bytesOf(bench.tree());
        QVERIFY(executeAsPrograms(bench.plan(), bench.backups, {}));
        planned_ = test::bytesOf(bench.tree());
    }
    void init() { bench_ = std::make_unique<test::ChangeBench>(); }

    void everyFailureIsToldAndTakenBack_data()
    {
        QTest::addColumn<QString>("kinds");
        QTest::addColumn<int>("stride");
        QTest::newRow("write") << QStringLiteral("write") << 1;
        QTest::newRow("rename") << QStringLiteral("rename") << 1;
        QTest::newRow("sync") << QStringLiteral("fsync fsync-dir") << 1;
        QTest::newRow("others") << QStringLiteral("create truncate chown chmod utimens unlink mkdir rmdir") << 10;
    }
    void everyFailureIsToldAndTakenBack()
    {
        QFETCH(QString, kinds);
        QFETCH(int, stride);
        const test::Tree before = bench_->tree();
        test::Sample sample(stride);
        for (int call = 0;; ++call) {
            if (sample.skips()) {
                continue;
            }
            bench_->reset();
            const core::RepairPlan plan = bench_->plan();
            constexpr int kErrors[] = {ENOSPC, EIO, EACCES};
            const int errorNumber = kErrors[call % 3];
            {
                const FailingCall failing(kinds, call, errorNumber);
                const auto done = executeAsPrograms(plan, bench_->backups, {});
                if (!failing.struck()) {
                    QVERIFY(done && call > 10);
                    return;
                }
                QVERIFY2(!done && done.error().code == Errc::Io, at(call, "no failure of I/O was told").c_str());
                QVERIFY2(done.error().detail.find(std::strerror(errorNumber)) != std::string::npos,
                         at(call, done.error().detail).c_str());
            }
            QVERIFY2(isWholeOrMarked(original_, planned_), at(call, "half a change").c_str());
            undoes(call, before);
            if (QTest::currentTestFailed()) {
                return;
            }
        }
    }

    void everyKillIsTakenBack_data() { bothFaults(); }
    void everyKillIsTakenBack()
    {
        QFETCH(int, fault);
        const test::Tree before = bench_->tree();
        core::RepairPlan plan;
        const int kills = killEverywhere(
            static_cast<Fault>(fault), [&] { plan = bench_->plan(); },
            [&] { return executeAsPrograms(plan, bench_->backups, {}); }, [&](int step) { undoes(step, before); });
        QVERIFY(kills > 100);
    }

    void everyKillIsEndedOrTakenBack_data() { bothFaults(); }
    void everyKillIsEndedOrTakenBack()
    {
        QFETCH(int, fault);
        const test::Tree before = bench_->tree();
        QVERIFY(executeAsPrograms(bench_->plan(), bench_->backups, {}));
        const auto planned = test::bytesOf(bench_->tree());
        int ended = 0;
        core::RepairPlan plan;
        const int kills = killEverywhere(
            static_cast<Fault>(fault), [&] { plan = bench_->plan(); },
            [&] { return executeAsPrograms(plan, bench_->backups, {}); },
            [&](int step) {
                const auto last = core::lastChange(bench_->root, bench_->backups);
                if (!last || !last->resumable) {
                    const bool whole = last && last->state == State::Done;
                    QVERIFY(!core::resume(bench_->root, bench_->backups, {}) || whole);
                    return;
                }
                const auto resumed = core::resume(bench_->root, bench_->backups, {});
                QVERIFY2(resumed, at(step, resumed ? "" : resumed.error().detail).c_str());
                QCOMPARE(resumed.value().state, State::Done);
                QVERIFY2(test::bytesOf(bench_->tree()) == planned, at(step, "").c_str());
                ++ended;
                undoes(step, before);
            });
        QVERIFY(kills > 100);
        QVERIFY(ended > sample_.shareOf(50));
    }

    void everyKillOfAnUndoIsUndoneAgain_data() { bothFaults(); }
    void everyKillOfAnUndoIsUndoneAgain()
    {
        QFETCH(int, fault);
        const test::Tree before = bench_->tree();
        const int kills = killEverywhere(
            static_cast<Fault>(fault), [&] { QVERIFY(executeAsPrograms(bench_->plan(), bench_->backups, {})); },
            [&] { return core::undo(bench_->root, bench_->backups, {}); },
            [&](int step) {
                const auto resumed = core::resume(bench_->root, bench_->backups, {});
                QVERIFY(!resumed || resumed.value().state == State::Done);
                undoes(step, before);
            });
        QVERIFY(kills > 50);
    }

    void everyKillOfAnUndoOfAnInterruptedChange_data() { bothFaults(); }
    void everyKillOfAnUndoOfAnInterruptedChange()
    {
        QFETCH(int, fault);
        const test::Tree before = bench_->tree();
        const int kills = killEverywhere(
            static_cast<Fault>(fault), [&] { interrupt(15); },
            [&] { return core::undo(bench_->root, bench_->backups, {}); }, [&](int step) { undoes(step, before); });
        QVERIFY(kills > 40);
    }

    void everyKillOfAResume_data() { bothFaults(); }
    void everyKillOfAResume()
    {
        QFETCH(int, fault);
        const test::Tree before = bench_->tree();
        QVERIFY(executeAsPrograms(bench_->plan(), bench_->backups, {}));
        const auto planned = test::bytesOf(bench_->tree());
        const int kills = killEverywhere(
            static_cast<Fault>(fault), [&] { interrupt(5); },
            [&] { return core::resume(bench_->root, bench_->backups, {}); },
            [&](int step) {
                if (step % 2 == 0) {
                    const auto journal = core::lastChange(bench_->root, bench_->backups)->journal;
                    const auto resumed = core::resume(journal, bench_->backups, {});
                    QVERIFY2(resumed, at(step, resumed ? "" : resumed.error().detail).c_str());
                    QVERIFY(test::bytesOf(bench_->tree()) == planned);
                }
                undoes(step, before);
            });
        QVERIFY(kills > 40);
    }

    void everyRepairSurvivesKillsAndFailures_data()
    {
        QTest::addColumn<std::size_t>("number");
        std::size_t number = 0;
        for (const test::RepairCase& repair : test::RepairCase::all()) {
            QTest::newRow(repair.name.c_str()) << number++;
        }
    }
    void everyRepairSurvivesKillsAndFailures()
    {
        QFETCH(std::size_t, number);
        const test::RepairCase repair = test::RepairCase::all()[number];
        repair.write(*bench_);
        const core::RepairPlan plan = repair.plan(*bench_);
        QVERIFY2(!plan.steps.empty(), "repair_cases.h has no damage for this verb");
        auto counter = std::make_unique<test::FaultAt>(Fault::None, -1);
        const core::Status done = apply(repair, plan);
        QVERIFY2(done, done ? "" : done.error().detail.c_str());
        const test::FileMap planned = resultOf(repair);
        QVERIFY(repair.writesCopy() || core::undo(bench_->root, bench_->backups, {}));
        constexpr Fault kFaults[] = {Fault::Refuse, Fault::DieBefore, Fault::DieAfter};
        const int cases = static_cast<int>(counter->steps.size()) * 6;
        counter.reset();
        test::Sample sample(cases / 12);
        for (int i = 0; i < cases && !QTest::currentTestFailed(); ++i) {
            if (!sample.skips()) {
                survives(repair, kFaults[i % 3], i / 6, i % 2 == 0, planned);
            }
        }
    }

    // Stopped by the person who started it: everything is as before, at once.
    void everyStopLeavesWhatWasThere()
    {
        const test::Tree before = bench_->tree();
        bool stopped = true;
        int steps = 0;
        for (; stopped; ++steps) {
            if (sample_.skips()) {
                continue;
            }
            bench_->reset();
            const core::RepairPlan plan = bench_->plan();
            std::stop_source stop;
            struct Stops : core::StepObserver {
                std::stop_source* stop = nullptr;
                int left = 0;
                int before(std::string_view, const std::string&) override
                {
                    if (left-- == 0) {
                        stop->request_stop();
                    }
                    return 0;
                }
                void after(std::string_view, const std::string&) override {}
            } stops;
            stops.stop = &stop;
            stops.left = steps;
            core::StepObserver* const previous = core::setStepObserver(&stops);
            const auto done = executeAsPrograms(plan, bench_->backups, core::RunContext{stop.get_token()});
            core::setStepObserver(previous);
            stopped = stops.left < 0;
            if (!done) {
                QCOMPARE(done.error().code, Errc::Cancelled);
                QVERIFY2(test::differences(before, bench_->tree()).empty(), at(steps, "").c_str());
                QVERIFY(!core::lastChange(bench_->root, bench_->backups));
            } else {
                QCOMPARE(done.value().state, State::Done);
            }
        }
        QVERIFY(steps > 100);
    }

    void aResumeThatWouldLoseSomethingIsRefused()
    {
        interrupt(5);
        core::LogDirLock::removeLeftover(bench_->root); // a refused command does that too
        const std::string log = bench_->root + "/orders-0/00000000000000000024.log";
        test::ByteVector bytes = test::readFile(log);
        bytes.push_back(std::byte{7});
        test::writeFile(log, bytes);
        const test::Tree before = bench_->tree();
        const auto refused = core::resume(bench_->root, bench_->backups, {});
        QVERIFY(!refused);
        QCOMPARE(refused.error().code, Errc::Refused);
        QCOMPARE(refused.error().detail, log + " has changed since the repair was interrupted");
        const auto outlook = core::outlookOf(core::lastChange(bench_->root, bench_->backups)->journal, {});
        QVERIFY(outlook && outlook.value().resume && !outlook.value().undo && !outlook.value().running);
        QCOMPARE(core::english(*outlook.value().resume), refused.error().detail + ".");
        QCOMPARE(test::differences(before, bench_->tree()), std::string());
        fs::remove(bench_->root + "/orders-0/00000000000000000024.index.seglens-tmp");
        QVERIFY(core::undo(bench_->root, bench_->backups, {})); // the cut had not come yet
        QCOMPARE(test::readFile(log), bytes);
    }
};

QTEST_APPLESS_MAIN(TestRecoveryKills)
#include "tst_recovery_kills.moc"
