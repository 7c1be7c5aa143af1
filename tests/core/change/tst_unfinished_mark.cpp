// The line in meta.properties that stops a broker during a change: it takes effect in any such file, and leaves no
// trace, wherever the change is killed.

#include <QTest>

#include <filesystem>

#include "core/base/escape.h"
#include "core/change/executor.h"
#include "core/format/text_files.h"
#include "core/format/unfinished_line.h"
#include "core/io/log_dir_lock.h"
#include "tests/support/bytes.h"
#include "tests/support/change_bench.h"
#include "tests/support/sample.h"
#include "tests/support/step_faults.h"

namespace fs = std::filesystem;

namespace {

const std::string kIdentity = "version=1\ncluster.id=cGFydGl0aW9uLWJ1aWxkZQ\nnode.id=1";
const std::string kLog = "orders-0/00000000000000000024.log";
const std::string kIndex = "orders-0/00000000000000000024.index";

/// Ends the process before it renames a file whose path has `part`.
class DiesAtRename : public core::StepObserver {
public:
    explicit DiesAtRename(std::string part)
        : part_(std::move(part))
    {
    }
    int before(std::string_view step, const std::string& path) override
    {
        if (step == "rename" && path.find(part_) != std::string::npos) {
            ::_exit(9);
        }
        return 0;
    }
    void after(std::string_view, const std::string&) override {}

private:
    std::string part_;
};

} // namespace

class TestUnfinishedMark : public QObject {
    Q_OBJECT

    test::ChangeBench bench_;
    const std::string meta_ = bench_.root + "/meta.properties";
    // A Unicode escape without digits, a line break and a byte that is no UTF-8.
    const std::string backups_ = bench_.backups + "/\\user \n数\xff";

    void prepare(const QString& kind)
    {
        bench_.reset();
        const std::map<QString, std::string> endings = {{QStringLiteral("no line end"), ""},
                                                        {QStringLiteral("backslash"), "\nrack=a\\"},
                                                        {QStringLiteral("continued line"), "\r\nrack=a\\\r\n"}};
        test::writeFile(meta_, test::ofText(kIdentity + (endings.contains(kind) ? endings.at(kind) : "\n")));
        test::setTime(meta_, 1'500'000'000);

        if (kind == u"absent") {
            fs::remove(meta_);
        } else if (kind == u"read-only") {
            fs::permissions(meta_, fs::perms::owner_read);
        } else if (kind == u"hard link") {
            fs::create_hard_link(meta_, bench_.root + "/snapshot-of-meta");
        }
        test::setTime(bench_.root, 1'500'000'001);
    }

    core::RepairPlan plan(const QString& kind = {}) const
    {
        core::RepairOutcome outcome{bench_.overlay()};
        outcome.after->write(kLog, test::ofText("a log")).value();
        outcome.after->write(kIndex, test::ofText("an index")).value();
        if (kind == u"changed by the plan") {
            outcome.after->write("meta.properties", test::ofText("#\n" + kIdentity)).value();
            outcome.after->write("replication-offset-checkpoint", test::ofText("0\n1\norders 0 1\n")).value();
        }
        return bench_.plan(outcome);
    }

    /// As Java reads the file: the last version counts.
    bool stopsBroker(const std::string& command = "") const
    {
        std::string version;
        const core::MetaProperties meta =
            core::readMetaProperties(fs::exists(meta_) ? test::readFile(meta_) : test::ByteVector());
        for (const auto& [key, value] : meta.properties) {
            version = key == "version" ? value : version;
        }
        return version.starts_with("Seglens repair unfinished. Run seglens " + command) &&
               version.ends_with("/journal.json'. Do not delete this file");
    }

    bool hasHalfAChange() const
    {
        return (test::asText(test::readFile(bench_.root + "/" + kLog)) == "a log") !=
               (test::asText(test::readFile(bench_.root + "/" + kIndex)) == "an index");
    }

    void killAtRenameOf(const std::string& part, const core::RepairPlan& change) const
    {
        const int code = test::inChild([&] {
            DiesAtRename dies(part);
            core::setStepObserver(&dies);
            return core::execute(change, backups_, {}) ? 0 : 1;
        });
        QCOMPARE(code, 9);
    }

private Q_SLOTS:
    void cleanup() { bench_.reset(); } // Qt cannot remove the backup folder, because of its name

    void leavesNoTraceAfterAnyKill_data()
    {
        QTest::addColumn<QString>("kind");
        for (const char* const kind : {"usual", "no line end", "backslash", "continued line", "absent", "read-only",
                                       "hard link", "changed by the plan"}) {
            QTest::newRow(kind) << QString::fromLatin1(kind);
        }
    }
    void leavesNoTraceAfterAnyKill()
    {
        QFETCH(QString, kind);
        prepare(kind);
        const test::Tree before = bench_.tree();
        QVERIFY(core::execute(plan(kind), backups_, {}));
        const test::Tree after = bench_.tree();
        const bool keepsMeta = kind != u"changed by the plan";

        // The calls of the repair and then of its undo. Each is followed once by resume, and once by undo alone.
        test::Sample sample(7);
        int code = 9;
        for (int i = 0; code == 9; ++i) {
            if (sample.skips()) {
                continue;
            }
            const std::string where = "call " + std::to_string(i / 2);
            prepare(kind);
            const core::RepairPlan change = plan(kind);
            code = test::inChild([&] {
                const test::FaultAt dies(test::Fault::DieBefore, i / 2);
                return core::execute(change, backups_, {}) && core::undo(bench_.root, backups_, {}) ? 0 : 1;
            });
            QVERIFY2(code != 1 && (stopsBroker() || !hasHalfAChange()), where.c_str());

            if (const auto last = core::lastChange(bench_.root, backups_); last && last->resumable && i % 2 == 0) {
                QVERIFY2(core::resume(bench_.root, backups_, {}), where.c_str());
                const test::Tree now = bench_.tree();
                QVERIFY2(test::bytesOf(now) == test::bytesOf(after), where.c_str());
                QVERIFY2(!keepsMeta || !fs::exists(meta_) || now.at("meta.properties") == before.at("meta.properties"),
                         where.c_str());
            }
            if (core::lastChange(bench_.root, backups_)) {
                const auto undone = core::undo(bench_.root, backups_, {});
                QVERIFY2(undone, undone ? "" : (where + undone.error().detail).c_str());
            }
            core::LogDirLock::removeLeftover(bench_.root);
            test::setTime(bench_.root, 1'500'000'001); // a kill can come between a new name and the directory's time
            const std::string differences = test::differences(before, bench_.tree());
            QVERIFY2(differences.empty(), (where + differences).c_str());
        }
    }

    void anInterruptedUndoNamesUndo_data()
    {
        QTest::addColumn<bool>("wasComplete");
        QTest::newRow("of a complete change") << true;
        QTest::newRow("of an interrupted one") << false;
    }

    void anInterruptedUndoNamesUndo()
    {
        QFETCH(bool, wasComplete);
        prepare({});
        const test::FileOnDisk original = bench_.tree().at("meta.properties");
        if (wasComplete) {
            QVERIFY(core::execute(plan(), backups_, {}));
        } else {
            killAtRenameOf(".index", plan());
            QVERIFY(stopsBroker("resume $'/"));
        }

        const int code = test::inChild([&] {
            DiesAtRename dies(".log");
            core::setStepObserver(&dies);
            return core::undo(bench_.root, backups_, {}) ? 0 : 1;
        });
        QVERIFY(code == 9 && stopsBroker("undo "));
        QCOMPARE(core::journalInUnfinishedLine(test::asText(test::readFile(meta_))).value(),
                 core::escapeName(core::lastChange(bench_.root, backups_)->journal));
        QVERIFY(core::undo(bench_.root, backups_, {}));
        QVERIFY(bench_.tree().at("meta.properties") == original);
    }

    void indexesAloneNeedNoMark()
    {
        prepare({});
        const core::RepairOutcome outcome{bench_.overlay()};
        outcome.after->write(kIndex, test::ofText("an index")).value();
        outcome.after->write("orders-0/00000000000000000024.timeindex", test::ofText("times")).value();
        const core::FileStamp untouched = core::stampOf(meta_);
        killAtRenameOf(".timeindex", bench_.plan(outcome));
        QVERIFY(core::stampOf(meta_) == untouched);
    }

    void aLogDirThatWaitsForItsTurnIsMarkedToo()
    {
        prepare({});
        const test::ChangeBench other;
        const test::FileOnDisk metaOfOther = other.tree().at("meta.properties");
        const core::RepairOutcome rebuilt{other.overlay()};
        rebuilt.after->write(kIndex, test::ofText("an index")).value();
        std::vector<core::RepairPlan> plans{plan(), other.plan(rebuilt)};
        core::undoTogether(plans);

        const int code = test::inChild([&] {
            DiesAtRename dies(".index");
            core::setStepObserver(&dies);
            return core::executeAll(plans, backups_, {}).failure ? 1 : 0;
        });
        QVERIFY(code == 9 && stopsBroker());
        QVERIFY(test::asText(other.tree().at("meta.properties").bytes).find("version=Seglens") != std::string::npos);
        QVERIFY(core::resume(bench_.root, backups_, {}));
        QVERIFY(other.tree().at("meta.properties") == metaOfOther);
    }

    void aFullDiskLeavesAllAsItWas()
    {
        prepare({});
        const test::Tree before = bench_.tree();
        struct Full : core::StepObserver {
            int before(std::string_view step, const std::string& path) override
            {
                return step == "write" && path.ends_with("/meta.properties") ? ENOSPC : 0;
            }
            void after(std::string_view, const std::string&) override {}
        } full;
        const core::RepairPlan change = plan();
        core::setStepObserver(&full);
        const auto done = core::execute(change, backups_, {});
        core::setStepObserver(nullptr);

        QVERIFY(!done && !core::lastChange(bench_.root, backups_));
        QCOMPARE(test::differences(before, bench_.tree()), std::string());
    }

    void anEditMeanwhileStays()
    {
        prepare({});
        killAtRenameOf(".index", plan());
        test::writeFile(meta_, test::ofText("# seen\n" + test::asText(test::readFile(meta_))));
        QVERIFY(core::resume(bench_.root, backups_, {}));
        QCOMPARE(test::asText(test::readFile(meta_)), "# seen\n" + kIdentity + "\n");
    }

    /// Releases up to 0.8.0 left neither the line nor its record.
    void anUnmarkedChangeIsMarkedWhenItGoesOn()
    {
        prepare({});
        killAtRenameOf(".index", plan());
        test::writeFile(meta_, test::ofText(kIdentity));
        QVERIFY(fs::remove(fs::path(core::lastChange(bench_.root, backups_)->journal).parent_path() / "mark"));

        const int code = test::inChild([&] {
            DiesAtRename dies(".index");
            core::setStepObserver(&dies);
            return core::resume(bench_.root, backups_, {}) ? 0 : 1;
        });
        QVERIFY(code == 9 && stopsBroker());
        QVERIFY(core::resume(bench_.root, backups_, {}));
        QCOMPARE(test::asText(test::readFile(meta_)), kIdentity);
    }
};

QTEST_APPLESS_MAIN(TestUnfinishedMark)
#include "tst_unfinished_mark.moc"
