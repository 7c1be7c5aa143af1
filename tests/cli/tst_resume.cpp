// `resume`, `place` and `history --drop`.

#include <QTemporaryDir>
#include <QtTest>

#include <algorithm>
#include <filesystem>
#include <fmt/format.h>
#include <memory>

#include "core/base/checksum.h"
#include "core/io/syscalls.h"
#include "tests/cli/cli_run.h"
#include "tests/support/bytes.h"
#include "tests/support/fixtures.h"
#include "tests/support/repair_bench.h"

using test::CliRun;
using test::Json;
namespace fs = std::filesystem;

class TestResume : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init();
    void anInterruptedChangeIsEnded();
    void anInterruptedChangeIsTakenBack();
    void anotherChangeWaitsForTheInterruptedOne();
    void theLeftoverOfAnUnknownRebuildBlocksNothing();
    void aFailureOnTheWaySaysWhatToDo();
    void aChangeThatCannotBeEndedBlocksNothing();
    void aRepairOfTheFirstReleaseIsUndone();
    void aCorruptJournalIsNotSkipped_data();
    void aCorruptJournalIsNotSkipped();
    void theDirectoryOfAChangeMeansItsJournal();
    void aDryRunTellsOfARefusal();
    void undoNamesTheChangeThatRemains();
    void nothingToEnd();
    void aCopyTakesThePlace();
    void placeNeedsTwo();
    void aDroppedBackupIsGone();
    void onlyBackupsOfThePathAreDropped();

private:
    CliRun run(std::vector<std::string> args)
    {
        args.insert(args.end(), {"--backup", backup_});
        return test::runCli(args);
    }
    /// Dies when the first of the new files is to take its place.
    void interrupt();

    std::unique_ptr<QTemporaryDir> temporary_;
    std::string logDir_;
    std::string dir_;
    std::string backup_;
    std::string broken_;
    std::string original_;
};

void TestResume::init()
{
    temporary_ = std::make_unique<QTemporaryDir>();
    logDir_ = temporary_->path().toStdString() + "/data";
    backup_ = temporary_->path().toStdString() + "/backup";
    test::copyTree(test::fixture("partitions/transactions") + "/data", logDir_);
    dir_ = logDir_ + "/txn-0";
    broken_ = dir_ + "/00000000000000000388.index";
    original_ = test::asText(test::readFile(broken_));
    fs::remove(broken_);
}

void TestResume::interrupt()
{
    QCOMPARE(test::inChild([&] {
                 struct Dies : core::StepObserver {
                     int before(std::string_view step, const std::string& path) override
                     {
                         if (step == "rename" && path.ends_with(".index")) {
                             ::_exit(9);
                         }
                         return 0;
                     }
                     void after(std::string_view, const std::string&) override {}
                 } dies;
                 core::setStepObserver(&dies);
                 return run({"rebuild", dir_, "--yes"}).exitCode;
             }),
             9);
    QVERIFY(!fs::exists(broken_));
}

void TestResume::anInterruptedChangeIsEnded()
{
    interrupt();
    const CliRun listed = run({"history", logDir_, "--json"});
    QCOMPARE(listed.json()["rows"][0]["state"], Json("started"));
    QCOMPARE(listed.json()["rows"][0]["resumable"], Json(true));
    const CliRun asked = run({"resume", dir_});
    QCOMPARE(asked.exitCode, 2);
    QVERIFY(!fs::exists(broken_));
    const CliRun resumed = run({"resume", dir_, "--yes", "--json"});
    QCOMPARE(resumed.exitCode, 0);
    QCOMPARE(resumed.json()["resumed"]["state"], Json("done"));
    QCOMPARE(test::asText(test::readFile(broken_)), original_);
    QCOMPARE(run({"undo", logDir_, "--yes"}).exitCode, 0);
    QVERIFY(!fs::exists(broken_));
}

void TestResume::anInterruptedChangeIsTakenBack()
{
    const test::Tree before = test::treeOf(dir_);
    interrupt();
    QVERIFY(fs::exists(broken_ + ".seglens-tmp"));
    QCOMPARE(run({"undo", dir_, "--yes"}).exitCode, 0);
    QCOMPARE(test::differences(before, test::treeOf(dir_)), std::string());
    QCOMPARE(run({"resume", dir_, "--yes"}).exitCode, 4);
}

// A change on top of a half-made one would bar both resume and undo of that.
void TestResume::anotherChangeWaitsForTheInterruptedOne()
{
    const test::Tree before = test::treeOf(dir_);
    interrupt();
    const test::Tree half = test::treeOf(dir_);
    const CliRun again = run({"rebuild", dir_, "--yes"});
    QCOMPARE(again.exitCode, 4);
    QVERIFY2(again.err.find("An earlier change was interrupted: " + backup_) != std::string::npos, again.err.c_str());
    QCOMPARE(test::differences(half, test::treeOf(dir_)), std::string());
    QCOMPARE(run({"undo", dir_, "--yes"}).exitCode, 0);
    QCOMPARE(test::differences(before, test::treeOf(dir_)), std::string());
    QCOMPARE(run({"rebuild", dir_, "--yes"}).exitCode, 0);
}

// The mark in meta.properties would show a change that must be ended first. One of indexes alone has none.
void TestResume::theLeftoverOfAnUnknownRebuildBlocksNothing()
{
    interrupt();
    QVERIFY(fs::exists(broken_ + ".seglens-tmp"));
    const CliRun elsewhere = test::runCli({"rebuild", dir_, "--yes", "--backup", backup_ + "-other"});
    QVERIFY2(elsewhere.exitCode == 0, elsewhere.err.c_str());
    QCOMPARE(test::asText(test::readFile(broken_)), original_);
    QVERIFY(!fs::exists(broken_ + ".seglens-tmp"));
}

void TestResume::aFailureOnTheWaySaysWhatToDo()
{
    struct Fails : core::StepObserver {
        int before(std::string_view step, const std::string& path) override
        {
            return step == "rename" && path.ends_with(".index") ? EIO : 0;
        }
        void after(std::string_view, const std::string&) override {}
    } fails;
    core::StepObserver* const previous = core::setStepObserver(&fails);
    const CliRun failed = run({"rebuild", dir_, "--yes"});
    const CliRun resumed = run({"resume", dir_, "--yes"});
    core::setStepObserver(previous);
    const std::string journal = run({"history", dir_, "--json"}).json()["rows"][0]["journal"].get<std::string>();
    const std::string advice = "seglens: the change is incomplete: run seglens resume " + journal +
                               " to complete it, or seglens undo " + journal + " to revert it\n";
    QCOMPARE(failed.exitCode, 3);
    QVERIFY2(failed.err.ends_with(advice), failed.err.c_str());
    QCOMPARE(resumed.exitCode, 3);
    QVERIFY2(resumed.err.ends_with(advice), resumed.err.c_str());
    QCOMPARE(run({"undo", journal, "--yes"}).exitCode, 0);
}

void TestResume::aChangeThatCannotBeEndedBlocksNothing()
{
    interrupt();
    test::writeFile(broken_, test::ofText("written later"));
    QCOMPARE(run({"resume", dir_, "--yes"}).exitCode, 4);
    QCOMPARE(run({"undo", dir_, "--yes"}).exitCode, 4);
    const CliRun again = run({"rebuild", dir_, "--yes"});
    QVERIFY2(again.exitCode == 0, again.err.c_str());
    QCOMPARE(test::asText(test::readFile(broken_)), original_);
    QCOMPARE(run({"history", dir_, "--json"}).json()["rows"].size(), 2U);
}

void TestResume::aRepairOfTheFirstReleaseIsUndone()
{
    const std::string top = temporary_->path().toStdString() + "/old";
    test::copyTree(test::fixture("journals/0.1.0"), top);
    backup_ = top + "/backup";

    // A journal has absolute paths and owners, under a checksum.
    const auto hasJournal = [](const fs::path& folder) { return fs::exists(folder / "journal.json"); };
    const std::string path = std::find_if(fs::directory_iterator(backup_), {}, hasJournal)->path() / "journal.json";
    Json journal = Json::parse(test::asText(test::readFile(path)));
    Json& change = journal["change"];
    change["root"] = top + "/logs";
    change["logDir"] = top + "/logs";
    change["partition"] = top + "/logs/orders-0";
    for (Json& step : change["steps"]) {
        step["uid"] = ::geteuid();
        step["gid"] = ::getegid();
    }
    journal["crc32c"] = fmt::format("{:08x}", core::crc32c(test::ofText(change.dump())));
    test::writeFile(path, test::ofText(journal.dump(1)));

    QCOMPARE(run({"history", top + "/logs", "--json"}).json()["rows"][0]["state"], Json("done"));
    const CliRun undone = run({"undo", top + "/logs", "--yes"});
    QVERIFY2(undone.exitCode == 0, undone.err.c_str());
    QCOMPARE(test::differences(test::treeOf(top + "/before/orders-0"), test::treeOf(top + "/logs/orders-0")),
             std::string());
    QVERIFY(fs::exists(top + "/logs/.kafka_cleanshutdown"));
}

void TestResume::aCorruptJournalIsNotSkipped_data()
{
    QTest::addColumn<bool>("ofLogDir");
    QTest::addColumn<bool>("deleted");
    QTest::newRow("partition") << false << false;
    QTest::newRow("log dir") << true << false;
    QTest::newRow("deleted") << false << true;
}

void TestResume::aCorruptJournalIsNotSkipped()
{
    QFETCH(bool, ofLogDir);
    QFETCH(bool, deleted);
    const std::string path = ofLogDir ? logDir_ : dir_;
    QCOMPARE(run({"rebuild", dir_, "--yes"}).exitCode, 0);
    fs::resize_file(dir_ + "/00000000000000000388.timeindex", 5);
    QCOMPARE(run({"rebuild", dir_, "--yes"}).exitCode, 0);
    const Json before = run({"history", path, "--json"}).json()["rows"];
    const std::string last = before[0]["journal"];
    fs::resize_file(last, fs::file_size(last) / 2);
    if (deleted) {
        fs::remove(last);
    }

    const CliRun undone = run({"undo", path, "--yes"});
    QCOMPARE(undone.exitCode, 4);
    QVERIFY2(undone.err.find(last) != std::string::npos, undone.err.c_str());
    QVERIFY(fs::exists(broken_));
    QCOMPARE(run({"history", path, "--drop", last, "--yes"}).exitCode, 4);
    const Json after = run({"history", path, "--json"}).json()["rows"];
    QCOMPARE(after.size(), 2U);
    QCOMPARE(after[0]["state"], Json("unreadable"));
    QCOMPARE(after[0]["startedMs"], before[0]["startedMs"]);
    const std::string report = backup_ + ".json";
    run({"report", path, "-o", report});
    QVERIFY(test::asText(test::readFile(report)).find("its journal is unreadable") != std::string::npos);
    run({"report", logDir_ + "/txn-two-0", "-o", report});
    QVERIFY(test::asText(test::readFile(report)).find("its journal is unreadable") == std::string::npos);

    const std::string other = temporary_->path().toStdString() + "/other";
    test::copyTree(logDir_, other);
    QCOMPARE(run({"history", other, "--json"}).json()["rows"], Json::array());
    QCOMPARE(run({"undo", before[1]["journal"], "--yes"}).exitCode, 0);
    QVERIFY(!fs::exists(broken_));
}

void TestResume::theDirectoryOfAChangeMeansItsJournal()
{
    QCOMPARE(run({"rebuild", dir_, "--yes"}).exitCode, 0);
    const std::string journal = run({"history", dir_, "--json"}).json()["rows"][0]["journal"];
    QCOMPARE(run({"undo", fs::path(journal).parent_path(), "--yes"}).exitCode, 0);
    QVERIFY(!fs::exists(broken_));
    QCOMPARE(run({"history", dir_, "--drop", fs::path(journal).parent_path(), "--yes"}).exitCode, 0);
    QVERIFY(!fs::exists(journal));
}

void TestResume::aDryRunTellsOfARefusal()
{
    QCOMPARE(run({"rebuild", dir_, "--yes"}).exitCode, 0);
    QVERIFY(run({"undo", dir_, "--dry-run"}).out.find("refused") == std::string::npos);
    fs::resize_file(broken_, 3);
    const CliRun dry = run({"undo", dir_, "--dry-run"});
    QCOMPARE(dry.exitCode, 4);
    QVERIFY2(dry.err.find(broken_) != std::string::npos, dry.err.c_str());
    const CliRun refused = run({"undo", dir_, "--yes"});
    QCOMPARE(refused.exitCode, 4);
    QVERIFY((dry.out + refused.out).find("will be restored") == std::string::npos);
}

void TestResume::undoNamesTheChangeThatRemains()
{
    QCOMPARE(run({"rebuild", dir_, "--yes"}).exitCode, 0);
    const std::string first = run({"history", dir_, "--json"}).json()["rows"][0]["journal"];
    fs::remove(dir_ + "/00000000000000000388.timeindex");
    QCOMPARE(run({"rebuild", dir_, "--yes"}).exitCode, 0);
    QVERIFY(run({"undo", logDir_, "--yes"}).out.ends_with(first + '\n'));
    QVERIFY(run({"undo", logDir_, "--yes"}).out.ends_with("The change was undone.\n"));
}

void TestResume::nothingToEnd()
{
    QCOMPARE(run({"resume", dir_, "--yes"}).exitCode, 4);
    QCOMPARE(run({"rebuild", dir_, "--yes"}).exitCode, 0);
    const CliRun resumed = run({"resume", dir_, "--yes"});
    QCOMPARE(resumed.exitCode, 4);
    QVERIFY(resumed.err.find("was not interrupted") != std::string::npos);
}

void TestResume::aCopyTakesThePlace()
{
    const std::string copy = temporary_->path().toStdString() + "/copy";
    const test::Tree before = test::treeOf(dir_);
    QCOMPARE(run({"rebuild", dir_, "--yes", "--output", copy}).exitCode, 0);
    QVERIFY(!fs::exists(broken_));
    const CliRun planned = run({"place", copy, dir_, "--dry-run", "--json"});
    QCOMPARE(planned.exitCode, 0);
    const Json steps = planned.json()["plans"][0]["steps"];
    QCOMPARE(steps[steps.size() - 2]["op"], Json("move-out"));
    QCOMPARE(steps[steps.size() - 1]["op"], Json("move-in"));
    QVERIFY(fs::exists(copy));
    const CliRun placed = run({"place", copy, dir_, "--yes"});
    QVERIFY2(placed.exitCode == 0, placed.err.c_str());
    QVERIFY(!fs::exists(copy));
    QCOMPARE(test::asText(test::readFile(broken_)), original_);
    QCOMPARE(run({"undo", dir_, "--yes"}).exitCode, 0);
    QCOMPARE(test::differences(before, test::treeOf(dir_)), std::string());
    QVERIFY(fs::exists(copy + "/00000000000000000388.index"));
}

void TestResume::placeNeedsTwo()
{
    QCOMPARE(run({"place", dir_, "--yes"}).exitCode, 2);
    QCOMPARE(run({"place", dir_, dir_, dir_, "--yes"}).exitCode, 2);
    QCOMPARE(run({"place", dir_, dir_, "--yes"}).exitCode, 4);
}

void TestResume::aDroppedBackupIsGone()
{
    const CliRun rebuilt = run({"rebuild", dir_, "--yes", "--json"});
    const std::string journal = rebuilt.json()["changes"][0]["journal"].get<std::string>();
    QVERIFY(fs::exists(journal));
    QCOMPARE(run({"history", dir_, "--drop", journal}).exitCode, 2); // nobody to ask
    QVERIFY(fs::exists(journal));
    const CliRun dropped = run({"history", dir_, "--drop", journal, "--yes"});
    QVERIFY2(dropped.exitCode == 0, dropped.err.c_str());
    QVERIFY(!fs::exists(fs::path(journal).parent_path()));
    QCOMPARE(run({"history", dir_}).out, "No changes are recorded in " + backup_ + ".\n");
    QCOMPARE(run({"undo", dir_, "--yes"}).exitCode, 4);
}

void TestResume::onlyBackupsOfThePathAreDropped()
{
    const std::string journal =
        run({"rebuild", dir_, "--yes", "--json"}).json()["changes"][0]["journal"].get<std::string>();
    const std::string other = temporary_->path().toStdString() + "/other-0";
    test::copyTree(dir_, other);
    QCOMPARE(run({"history", other, "--drop", journal, "--yes"}).exitCode, 4);
    QVERIFY(fs::exists(journal));
}

QTEST_GUILESS_MAIN(TestResume)
#include "tst_resume.moc"
