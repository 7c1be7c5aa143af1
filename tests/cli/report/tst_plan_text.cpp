// How `repair` prints its plan, for a partition with a flipped length, a deleted segment and a page of zeros. The
// sentences of the plan are the subject here. What a plan loses, and what `check` finds afterwards, is read from JSON.

#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <filesystem>

#include "core/change/journal.h"
#include "core/report/plan/damage_phrases.h"
#include "tests/cli/check_answer.h"
#include "tests/cli/cli_run.h"
#include "tests/cli/scratch_copy.h"
#include "tests/support/bytes.h"
#include "tests/support/damage.h"
#include "tests/support/fixtures.h"
#include "tests/support/log_dirs.h"

namespace {

void verifyInOrder(const std::string& out, const std::vector<std::string>& parts)
{
    std::size_t at = 0;
    for (const std::string& part : parts) {
        at = out.find(part, at);
        QVERIFY2(at != std::string::npos, std::string(part).append(" in\n").append(out).c_str());
    }
}

/// Flips these bits of one byte.
void flipBits(const std::string& path, std::size_t position, std::uint8_t bits)
{
    std::vector<std::byte> bytes = test::readFile(path);
    bytes.at(position) ^= std::byte{bits};
    test::writeFile(path, bytes);
}

std::string planOfPictured(std::vector<std::string> options)
{
    options.insert(options.begin(), {"repair", test::fixture("account/pictured") + "/pictured/data", "--dry-run"});
    return test::runCli(options).out;
}

std::string losslessPlanOf(const std::string& recording)
{
    return test::runCli({"repair", test::fixture(recording), "--lossless", "--dry-run"}).out;
}

/// The offsets that the plans of a run with --json list as lost, as in "100 to 199".
std::string lostOffsetsOf(const test::CliRun& run)
{
    const test::Json plans = run.json().at("plans");
    std::string ranges;
    for (const test::Json& plan : plans) {
        for (const test::Json& lost : plan.at("lost")) {
            ranges.append(ranges.empty() ? "" : ", ").append(lost.at("from").dump()).append(" to ");
            ranges.append(std::to_string(lost.at("to").get<std::int64_t>() - 1));
        }
    }
    return ranges;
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

    /// How many offsets `check` finds in this state.
    int offsetsThatAre(const char* state) const
    {
        return run({"check", "--json"}).json().at("accounts").at(0).at("sum").value(state, 0);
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
                            "1. Restore 17 records", "batchLength", "5169", "1073",
                            "the log is still corrupt at offset 11710", "cannot restore 1,667 records",
                            "7812 to 9377 are missing: 1,566 records", "on 2026-12-28 between 12:13 and 13:35 UTC",
                            "--replica", "scp ", "--accept-loss", "1 file changes.", "00000000000000004684.log"});
        QVERIFY2(!test::mentions(out, "\n2. "), out.c_str());
        QVERIFY(!test::mentions(out, "ok: ") && test::mentions(planOfPictured({"--verbose"}), "ok: "));
    }

    void aLossHasItsTimeSpan()
    {
        verifyInOrder(planOfPictured({"--accept-loss"}),
                      {"1,667 lost", "1. Restore 17 records", "\n2. Discard 101 corrupt records",
                       "1,566 records that are already missing", "11710 to 11810 are lost: 101 corrupt records",
                       "2026-12-28 between 15:25 and 15:31 UTC"});
    }

    void aCopyLeavesNothingToGiveUp()
    {
        const std::string out =
            planOfPictured({"--replica", test::fixture("account/pictured") + "/pictured/replica/orders-0"});
        verifyInOrder(out, {"11,601 readable\n", "2. Restore 1,667 records", "offsets 7812 to 9377", "1,566 records"});
        QVERIFY2(!test::mentions(out, "\n3. ") && !test::mentions(out, "--accept-loss"), out.c_str());
    }

    /// Consumers stop at the first corrupt batch, which has one flipped bit. The cut end needs another replica.
    void theWayWithoutLossComesFirst()
    {
        const CutPartition cut;
        flipBits(cut.dir + "/00000000000000004684.log", 1000, 0x04);
        verifyInOrder(cut.run({"repair", "--dry-run"}).out,
                      {"still corrupt at offset 4684", "--restore-bits", "Offsets 4684 to ", "missing: 322 records",
                       "--replica", "--accept-loss"});
    }

    /// Offsets 0 to 99, then 65 to 164. The four batches that start below 100 leave a gap of five offsets.
    void repeatedOffsetsHaveOneFigure()
    {
        test::PartitionBuilder builder;
        test::SegmentBuilder& segment = builder.segment();
        for (int batch = 0; batch < 20; ++batch) {
            segment.records(10);
        }
        test::FileMap files = builder.highWatermark(165).recoveryPoint(165).files();
        for (const test::PlacedBatch& batch : std::span(segment.batches()).subspan(10)) {
            test::patch64(files["orders-0/" + test::segmentName(0, ".log")], batch.pos, batch.baseOffset - 35);
        }
        const QTemporaryDir folder;
        const std::string logDir = folder.path().toStdString() + "/logs";
        test::writeFiles(logDir, files);

        const std::string accepted = test::runCli({"repair", logDir, "--accept-loss", "--dry-run"}).out;
        verifyInOrder(accepted, {"1. Discard 40 records", "offsets 100 to 104"});
        const std::string plain = test::runCli({"repair", logDir, "--dry-run"}).out;
        verifyInOrder(plain, {"repeat earlier offsets", "--accept-loss"});
        QVERIFY2(!test::mentions(accepted + plain, "5 corrupt") && !test::mentions(accepted, "5 lost"),
                 (accepted + plain).c_str());
    }

    void damageThatAnAccountOnlyCountsIsInTheTotal()
    {
        using core::OffsetState;
        const core::Account account{.ranges = {{.offsets = {{0}, {2}}, .state = OffsetState::Corrupt},
                                               {.offsets = {{2}, {900}},
                                                .state = OffsetState::Readable,
                                                .holes = 98,
                                                .holeState = OffsetState::Corrupt}},
                                    .onlyRecords = true};
        const std::vector<core::ReplicaAccount> replicas{{.name = "a/t-0", .account = account},
                                                         {.logDir = 1, .name = "b/t-0", .account = account}};
        const core::AffectedEntry entry{.state = core::RecordState::Corrupt,
                                        .offsets = core::offsetsIn(account, OffsetState::Corrupt),
                                        .count = 100};
        const core::AffectedRecords list{.partitions = {{.name = "t-0", .entries = {entry}}}};
        std::vector<core::DamagedRecords> ranges = core::damagedRanges(list, replicas);
        std::ranges::move(core::scatteredDamage(replicas), std::back_inserter(ranges));
        QCOMPARE(core::english(core::recordsByStatePhrase(ranges)), "100 corrupt records");
    }

    void aPartitionIsNamedAsAShellCompletesIt()
    {
        const std::string plain = planOfPictured({"--partition", "orders-0"});
        verifyInOrder(plain, {"17 records"});
        QCOMPARE(planOfPictured({"--partition", "orders-0/"}), plain);
        QCOMPARE(planOfPictured({"--partition", "data/orders-0/"}), plain);

        const std::string data = test::fixture("account/pictured") + "/pictured/data";
        for (const char* const name : {"orders-7/", "meta.properties", ".", "/"}) {
            const test::CliRun run = test::runCli({"repair", data, "--dry-run", "--partition", name});
            QCOMPARE(run.exitCode, 4);
            QCOMPARE(std::ranges::count(run.err, '\n'), 1);
        }
    }

    void resumeHasItsOwnWords()
    {
        const std::string err = CutPartition().run({"resume", "--yes"}).err;
        QVERIFY2(test::mentions(err, "nothing to resume") && !test::mentions(err, "undo"), err.c_str());
    }

    /// The leader's directory is gone, and its followers had only the first half of its 2,040 records.
    void aLostEndIsInTheSum()
    {
        const std::string cluster = test::fixture("account/leader-dir-deleted") + "/leader-dir-deleted";
        const std::string out = test::runCli({"repair", cluster, "--accept-loss", "--dry-run"}).out;
        verifyInOrder(out, {"kafka-1/events-0", "2,040 missing", "1,020 readable, 1,020 lost",
                            "1. Restore 1,020 records", "2. Accept the loss of 1,020 records",
                            "1020 to 2039 are lost: 1,020 missing records", "written after "});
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

        const core::DamagedRecords range{.writtenAfter = core::TimestampMs{60'000},
                                         .writtenBefore = core::TimestampMs{120'000}};
        QCOMPARE(core::english(core::furtherTimeSpanPhrase(range, range)), "between 00:01 and 00:02 UTC");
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

        core::Journal again = core::parseJournal(test::ofText(core::journalText(journal))).value();
        QVERIFY(again.memory && again == journal);
        again.memory->replicas.at(0).records += ' ';
        QVERIFY(again != journal);
    }

    void aRebuildKeepsOpenTheLossWhoseEvidenceItReplaces()
    {
        const CutPartition cut;
        cut.removeLastSnapshot();
        const test::CliRun rebuilt = cut.run({"rebuild", "--yes"});
        QCOMPARE(rebuilt.exitCode, 0);
        verifyInOrder(rebuilt.out, {"14395 to 14662", "stay missing", "seglens undo"});

        QCOMPARE(cut.offsetsThatAre("given-up"), 0);
        QCOMPARE(cut.offsetsThatAre("missing"), 268);
        QCOMPARE(cut.run({"check"}).exitCode, 1);

        QCOMPARE(cut.run({"undo", "--yes"}).exitCode, 0);
        QCOMPARE(cut.offsetsThatAre("missing"), 268);
    }

    void theRepairOfAnIndexLeavesThatLossOpen()
    {
        const CutPartition cut;
        cut.removeLastSnapshot();
        const test::CliRun repaired =
            cut.run({"repair", "--finding", "idx-position-beyond-log", "--lossless", "--yes"});
        verifyInOrder(repaired.out, {"14395 to 14662", "stay missing", "seglens undo"});
        QCOMPARE(cut.offsetsThatAre("missing"), 268);
    }

    void aCorrectionKeepsTheEvidenceOfALostEnd()
    {
        for (const char* const segment : {"/00000000000000004684.log", "/00000000000000014044.log"}) {
            const CutPartition cut;
            flipBits(cut.dir + segment, 5, 0x01); // in the baseOffset of the first batch
            verifyInOrder(cut.run({"repair", "--yes"}).out, {"baseOffset", "seglens undo"});
            QCOMPARE(cut.offsetsThatAre("missing"), 322);
        }
    }

    void aSegmentThatIsRenamedBackIsRecovered()
    {
        const CutPartition cut;
        const std::string log = cut.dir + "/00000000000000004684.log";
        std::filesystem::rename(log, log + ".bak");
        verifyInOrder(cut.run({"repair", "--dry-run"}).out, {"After: ", " 322 missing", "1. Restore "});
    }

    /// Only users-0 has a finding of its own, but the empty broker erases eight partitions.
    void thePlanHasTheFigureOfTheCheck()
    {
        const std::string cluster = test::fixture("account/last-isr-disk-replaced-3.9");
        QVERIFY(test::CheckAnswer(test::runCli({"check", cluster, "--json"})).loss().at("discarded") == 16'943);
        const std::string plan = test::runCli({"repair", cluster, "--dry-run"}).out;
        verifyInOrder(plan, {"16,943 records", "8 partitions"});
        QVERIFY2(!test::mentions(plan, "kafka-1"), plan.c_str());
    }

    /// Broker 3 has no replica of the repaired partitions.
    void aPartitionOnSomeBrokersIsSummarized()
    {
        const std::string cluster = test::fixture("clusters/elected-idle");
        verifyInOrder(test::runCli({"repair", cluster, "--lossless", "--dry-run"}).out,
                      {"400 records", "4 partitions", "back-0", "Discarded", "idle-0", "Saved", "Total", "1. "});
    }

    void anEmptyPlanNamesTheProblemThatItLeaves()
    {
        for (const char* const name :
             {"situations/22-group-that-never-committed", "reports/old-broker-reads-new-acl-type"}) {
            const std::string folder = test::fixture(name);
            const std::string title =
                test::runCli({"check", folder, "--json"}).json().at("incidents").at(0).at("title");
            const test::CliRun plan = test::runCli({"repair", folder, "--lossless", "--dry-run"});
            QCOMPARE(plan.exitCode, 0);
            verifyInOrder(plan.out, {"because", title, "seglens check"});
        }
    }

    /// The plan only removes a leftover file.
    void aPlanBesideTheProblemSaysSo()
    {
        const test::ScratchCopy copy(test::fixture("situations/22-group-that-never-committed") + "/kafka-logs");
        copy.write("wins-0/00000000000000000000.index.deleted", "");
        verifyInOrder(copy.change("repair", {"--dry-run"}).out,
                      {"does not fix", "group-never-committed", ".index.deleted: "});
    }

    void oneRestoredOffsetIsNoRange()
    {
        const std::string cluster = test::fixture("drills/f3-metadata-salvaged");
        verifyInOrder(test::runCli({"repair", cluster, "--lossless", "--dry-run"}).out, {"offset 119 from "});
    }

    void fewerRecordsWithoutALossAreExplained()
    {
        verifyInOrder(losslessPlanOf("clusters/tombstone-batch-corrupt"), {"484 readable", "is more compacted"});
        verifyInOrder(losslessPlanOf("clusters/compacted-from-snapshot"), {"484 readable", "are removed here too"});
        verifyInOrder(losslessPlanOf("clusters/old-topic-dir-electable"),
                      {"300 readable", "an earlier topic", "3 producer snapshots"});
    }

    /// The repair only deletes an overlapping segment in each of two partitions.
    void aReplacementNamesWhatChanges()
    {
        verifyInOrder(losslessPlanOf("clusters/rsync-twice"),
                      {"517 readable", "the same", "replacing the files that differ", "uses segment 0 instead",
                       "2 offset indexes", "Remove the entry for c1-0", "Remove the entry for c3-0"});
    }

    void aReplicaThatIsBehindGetsTheNewerRecords()
    {
        verifyInOrder(losslessPlanOf("clusters/power-loss"), {"1. Append the newer records"});
    }

    void aRewrittenMarkerIsNamedOnce()
    {
        const std::string out = losslessPlanOf("clusters/marker-lost");
        verifyInOrder(out, {"Offset 201 of tx-1: The transaction marker", "is written again at offset 201"});
        QVERIFY2(test::mentions(out, "Replace a corrupt") && !test::mentions(out, "the corrupt data"), out.c_str());
    }

    void theFirstLineSaysWhetherThePlanPreventsTheLoss()
    {
        verifyInOrder(losslessPlanOf("clusters/power-loss"), {"60 records", "This plan prevents that."});
        verifyInOrder(losslessPlanOf("clusters/elected-idle"), {"400 records", "still discard 100 records of back-0"});
        verifyInOrder(losslessPlanOf("account/offsets-go-back"), {"780 records", "does not prevent"});

        // The startup has nothing left to discard, but only because the plan discards the same records.
        const std::string diverged = test::fixture("clusters/compacted-divergence");
        const std::string out = test::runCli({"repair", diverged, "--accept-loss", "--dry-run"}).out;
        verifyInOrder(out, {"150 records", "listed below are lost", "Discard 150 records"});
    }

    /// The repair of gone-0 forces log recovery, which truncates inside-first-0.
    void aLossThatThePlanCausesComesFirst()
    {
        const std::string logDir = test::fixture("account/twin-topics") + "/twin-topics";
        const std::string out = test::runCli({"repair", logDir, "--dry-run"}).out;
        QVERIFY2(out.starts_with("Warning: This plan forces log recovery"), out.c_str());
        verifyInOrder(out, {"truncates inside-first-0", "99 records of gone-0", "files change."});
        QVERIFY2(!test::mentions(out, "prevents that") && !test::mentions(out, "listed below"), out.c_str());
        QCOMPARE(out.find("forces log recovery"), out.rfind("forces log recovery"));
    }

    /// The copy has the missing offsets 7812 to 9377 but not the corrupt ones, so a lossless restore is refused.
    void aCopyThatIsNotUsedIsNotSaidToLackTheRecords()
    {
        const QTemporaryDir folder;
        const std::string copy = folder.path().toStdString() + "/orders-0";
        test::copyTree(test::fixture("account/pictured") + "/pictured/replica/orders-0", copy);
        for (const char* suffix : {".log", ".index", ".timeindex", ".snapshot"}) {
            std::filesystem::remove(std::filesystem::path(copy) / test::segmentName(10942, suffix));
        }

        const std::string out = planOfPictured({"--lossless", "--replica", copy});
        verifyInOrder(out, {"does not restore 1,667 records", "No replica has offsets 11710 to 11810"});
        QVERIFY2(!test::mentions(out, "no intact copy"), out.c_str());
    }

    void aGainIsExactUnlessCompactionHasRemovedRecords()
    {
        verifyInOrder(losslessPlanOf("account/base-offset"), {"338 readable", "355 readable", "1. Restore 17 records"});
        verifyInOrder(losslessPlanOf("clusters/tombstone-batch-corrupt"),
                      {"Restore corrupt records", "offsets 60 to 1139", "the 20 corrupt offsets", "replaced too"});
        verifyInOrder(losslessPlanOf("drills/d-torn-tails"),
                      {"1. Restore corrupt records", "300 records", "100 records"});
    }

    void aMarkerAtALostOffsetCountsAsLost()
    {
        const test::ScratchCopy copy(test::fixture("account/emptied-segment"));
        const std::vector<std::string> command{"repair", copy.path, "--accept-loss", "--dry-run"};
        verifyInOrder(test::runCli(command).out, {"27 lost", "nothing shows whether it was COMMIT or ABORT"});

        // An abort of producer 99 at the segment's last offset shows that its index lacks no earlier one.
        test::writeFile(copy.path + "/emptied-segment/emptied-segment/kafka-1/orders-0/00000000000000000028.txnindex",
                        test::fromHex("0000 0000000000000063 0000000000000032 0000000000000036 0000000000000037"));
        verifyInOrder(test::runCli(command).out,
                      {"27 missing", "After:  12 readable", "27 lost", "at most 27 records", "again at offset 28"});
    }

    void aLongListCountsWhatItLeavesOut()
    {
        std::vector<std::string> command{"repair", test::fixture("account/many-corrupt-batches"), "--accept-loss",
                                         "--dry-run"};
        verifyInOrder(test::runCli(command).out,
                      {"Discard 300 corrupt records", "295 more offsets", "--verbose", "Before you run this plan"});
        command.emplace_back("--verbose");
        QVERIFY(!test::mentions(test::runCli(command).out, "more offsets"));
    }

    void noReplicaIsSuggestedForPartitionsThatHaveNone()
    {
        const std::string out = losslessPlanOf("account/jbod-first-disk-replaced");
        verifyInOrder(out, {"No broker has", "solo-0 and solo-1", "backup"});
        QVERIFY2(!test::mentions(out, "scp "), out.c_str());
    }

    void recordsThatAreNotCopiedHaveTheirReason()
    {
        verifyInOrder(losslessPlanOf("clusters/lossless-step-loses"),
                      {"300 to 319", "--accept-loss", "skips 20 records", "restored or discarded", "600 to 619"});
    }

    void anActionWithoutRecoveredRecordsSaysWhatItAchieves()
    {
        verifyInOrder(losslessPlanOf("account/tiered-hole"), {"1. ", "offsets 0 to 5", "from tiered storage"});
        verifyInOrder(losslessPlanOf("account/segment-with-suffix"), {"Restore 522 records", "name that the broker"});
    }

    void aLossIsJournaledOnlyWithItsLastEvidence()
    {
        const CutPartition cut;
        const test::CliRun indexes = cut.run({"rebuild", "--yes", "--json"});
        QCOMPARE(indexes.json().at("changes").at(0).at("state"), "done");
        QCOMPARE(lostOffsetsOf(indexes), "");
        QCOMPARE(cut.run({"check"}).exitCode, 1);

        QVERIFY(indexes.out.find("stay missing") == std::string::npos);

        verifyInOrder(cut.run({"rebuild", "--only", "snapshot", "--yes"}).out, {"14395 to 14716", "stay missing"});
        QCOMPARE(cut.offsetsThatAre("missing"), 322);
    }
};

QTEST_GUILESS_MAIN(TestPlanText)
#include "tst_plan_text.moc"
