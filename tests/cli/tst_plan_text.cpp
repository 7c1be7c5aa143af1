// How `repair` prints its plan, for a partition with a flipped length, a deleted segment and a page of zeros.

#include <QTemporaryDir>
#include <QTest>

#include <filesystem>

#include "core/change/journal.h"
#include "core/report/plan/damage_phrases.h"
#include "tests/cli/cli_run.h"
#include "tests/cli/scratch_copy.h"
#include "tests/support/bytes.h"
#include "tests/support/fixtures.h"

namespace {

void verifyInOrder(const std::string& out, const std::vector<std::string>& parts)
{
    std::size_t at = 0;
    for (const std::string& part : parts) {
        at = out.find(part, at);
        QVERIFY2(at != std::string::npos, std::string(part).append(" in\n").append(out).c_str());
    }
}

std::string planOfPictured(std::vector<std::string> options)
{
    options.insert(options.begin(), {"repair", test::fixture("account/pictured") + "/pictured/data", "--dry-run"});
    return test::runCli(options).out;
}

/// A partition without its log dir, whose last segment is cut before the batch at offset 14395. Its offset index still
/// reaches offset 14662, and the snapshot of its last shutdown is at 14717.
struct CutPartition {
    CutPartition()
    {
        test::copyTree(test::fixture("account/pictured") + "/pictured/replica/orders-0", dir);
        std::filesystem::resize_file(dir + "/00000000000000014044.log", 21'754);
    }

    void removeLastSnapshot() const { std::filesystem::remove(dir + "/00000000000000014717.snapshot"); }

    test::CliRun run(std::vector<std::string> args) const
    {
        args.insert(args.end(), {dir, "--backup", folder.path().toStdString() + "/backup"});
        return test::runCli(args);
    }

    QTemporaryDir folder;
    std::string dir = folder.path().toStdString() + "/orders-0";
};

} // namespace

class TestPlanText : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theStagesComeBeforeTheFiles()
    {
        const std::string out = planOfPictured({});
        verifyInOrder(out, {"9,917 readable, 118 corrupt, 1,566 missing", "9,934 readable, 101 corrupt, 1,566 missing",
                            "1. Correct", "Recovers 17 records", "batchLength is 5169 and becomes 1073", "2. Copy",
                            "May recover the other 1,667", "3. Give up the rest: 1,667 records. Not in this plan.",
                            "1,566 missing: offsets 7812 to 9377, written 2026-12-28 between 12:13 and 13:35 UTC",
                            "consumers still stop at offset 11710", "1 file changes.", "00000000000000004684.log"});
        QVERIFY(!test::mentions(out, "ok: ") && test::mentions(planOfPictured({"--verbose"}), "ok: "));
    }

    void aLossHasItsTimeSpan()
    {
        verifyInOrder(planOfPictured({"--accept-loss"}),
                      {"1,667 given up", "Recovers 17 records",
                       "lost: offsets 11710 to 11810 (101 corrupt), written 2026-12-28 between 15:25 and 15:31 UTC"});
    }

    void aCopyLeavesNothingToGiveUp()
    {
        verifyInOrder(planOfPictured({"--replica", test::fixture("account/pictured") + "/pictured/replica/orders-0"}),
                      {"11,601 readable\n", "2. Copy from another replica. Recovers 1,6",
                       "Offsets 7812 to 9377: ", "3. Give up the rest. Not needed."});
    }

    /// The leader's directory is gone, and its followers had only the first half of its 2,040 records.
    void aLostEndIsInTheSum()
    {
        const std::string cluster = test::fixture("account/leader-dir-deleted") + "/leader-dir-deleted";
        const std::string out = test::runCli({"repair", cluster, "--accept-loss", "--dry-run"}).out;
        verifyInOrder(out, {"kafka-1/events-0", "2,040 missing", "1,020 readable, 1,020 given up",
                            "Recovers 1,020 records", "lost: offsets 1020 to 2039 (1,020 missing), written after "});
        QVERIFY2(!test::mentions(out, "kafka-3/events-0\n"), out.c_str());
    }

    void timeSpansAreRoundedOutward()
    {
        const auto phrase = [](std::int64_t from, std::int64_t to) {
            return core::english(core::timeSpanPhrase(
                {.writtenAfter = core::TimestampMs{from}, .writtenBefore = core::TimestampMs{to}}));
        };
        constexpr std::int64_t kDayMs = 86'400'000;
        QCOMPARE(phrase(119'999, 120'000), "1970-01-01 between 00:01 and 00:02 UTC");
        QCOMPARE(phrase(120'000, kDayMs - 1), "between 1970-01-01 00:02 and 1970-01-02 00:00 UTC");
        QCOMPARE(phrase(120'000, INT64_MAX), "after 1970-01-01 00:02 UTC");
    }

    void theJournalKeepsTheAccount()
    {
        const QTemporaryDir folder;
        const std::string root = folder.path().toStdString();
        test::copyTree(test::fixture("account/pictured") + "/pictured/data", root + "/data");
        const test::CliRun run =
            test::runCli({"repair", root + "/data", "--accept-loss", "--yes", "--json", "--backup", root + "/backup"});
        const core::Journal journal = core::loadJournal(run.json()["changes"][0]["journal"]).value();
        std::string damage;
        for (const core::FormerRange& range : journal.formerLogs.at(0).ranges) {
            if (!range.finding.empty() && range.writtenAfter && range.writtenAfter <= range.writtenBefore) {
                damage += std::to_string(range.from.value) + " " + range.state + " " + range.remedy + ";";
            }
        }
        QCOMPARE(damage, "5366 corrupt corrected;7812 missing ;11710 corrupt ;");
        QVERIFY(core::parseJournal(test::ofText(core::journalText(journal))) == journal);
    }

    void aRebuildNamesTheLossWhoseEvidenceItReplaces()
    {
        const CutPartition cut;
        cut.removeLastSnapshot();
        const test::CliRun rebuilt = cut.run({"rebuild", "--yes"});
        QCOMPARE(rebuilt.exitCode, 0);
        verifyInOrder(rebuilt.out, {"lost: offsets 14395 to 14662", "are already missing", "To revert: "});

        verifyInOrder(cut.run({"check"}).out, {"268 given up"});
        verifyInOrder(cut.run({"report", "-o", "-"}).out, {"The repair gave up 268 records"});

        QCOMPARE(cut.run({"undo", "--yes"}).exitCode, 0);
        verifyInOrder(cut.run({"check"}).out, {"268 missing"});
    }

    /// The window's one click asks for this repair, and stops if the plan lists a loss.
    void theRepairOfAnIndexNamesThatLossToo()
    {
        const CutPartition cut;
        cut.removeLastSnapshot();
        verifyInOrder(cut.run({"repair", "--finding", "idx-position-beyond-log", "--lossless", "--dry-run"}).out,
                      {"lost: offsets 14395 to 14662"});
    }

    void aLossIsJournaledOnlyWithItsLastEvidence()
    {
        const CutPartition cut;
        const std::string indexes = cut.run({"rebuild", "--yes"}).out;
        QVERIFY2(test::mentions(indexes, "To revert: ") && !test::mentions(indexes, "lost:"), indexes.c_str());
        QCOMPARE(cut.run({"check"}).exitCode, 1);

        verifyInOrder(cut.run({"rebuild", "--only", "snapshot", "--yes"}).out, {"lost: offsets 14395 to 14716"});
        verifyInOrder(cut.run({"check"}).out, {"322 given up"});
    }
};

QTEST_GUILESS_MAIN(TestPlanText)
#include "tst_plan_text.moc"
