// The lower half of a printed plan: the list of files, and the notes after it. The wording and the layout are the
// subject here; tst_plan_text.cpp has the upper half.

#include <QTest>

#include <filesystem>

#include "tests/cli/cli_run.h"
#include "tests/cli/scratch_copy.h"
#include "tests/support/bytes.h"
#include "tests/support/fixtures.h"

namespace {

/// What `repair --lossless` prints from the number of changed files on.
std::string lowerHalfOfPlan(const std::string& recording, std::vector<std::string> options = {})
{
    options.insert(options.begin(), {"repair", test::fixture(recording), "--lossless", "--dry-run"});
    const std::string out = test::runCli(options).out;
    const std::size_t start = std::min(out.find(" files change."), out.find(" file changes."));
    return start == std::string::npos ? std::string() : out.substr(start);
}

int timesPrinted(const std::string& text, const char* part)
{
    return static_cast<int>(QString::fromStdString(text).count(QString::fromUtf8(part)));
}

/// Does to the file what FTP's text mode does.
void addCarriageReturnsTo(const std::string& path)
{
    std::vector<std::byte> altered;
    for (const std::byte each : test::readFile(path)) {
        if (each == std::byte{'\n'}) {
            altered.push_back(std::byte{'\r'});
        }
        altered.push_back(each);
    }
    test::writeFile(path, altered);
}

std::vector<std::filesystem::path> logsIn(const std::string& dir)
{
    std::vector<std::filesystem::path> logs;
    for (const std::filesystem::directory_entry& entry : std::filesystem::directory_iterator(dir)) {
        if (entry.path().extension() == ".log") {
            logs.push_back(entry.path());
        }
    }
    return logs;
}

/// A healthy partition of eight segments, without its log dir.
struct EightSegments {
    EightSegments() { test::copyTree(test::fixture("account/pictured") + "/pictured/replica/orders-0", dir); }

    void corruptEachFirstBatch() const
    {
        for (const std::filesystem::path& log : logsIn(dir)) {
            std::vector<std::byte> bytes = test::readFile(log.string());
            bytes.at(100) ^= std::byte{0xff};
            test::writeFile(log.string(), bytes);
        }
    }

    std::string planOf(std::vector<std::string> args) const
    {
        args.insert(args.end(), {dir, "--dry-run"});
        return test::runCli(args).out;
    }

    QTemporaryDir folder;
    std::string dir = folder.path().toStdString() + "/orders-0";
};

} // namespace

class TestPlanFiles : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aRestoredReplicaTakesAFewLines()
    {
        const std::string brief = lowerHalfOfPlan("drills/b2-moved-aside-cold");
        QVERIFY2(timesPrinted(brief, "\n") <= 8 && !test::mentions(brief, " bytes"), brief.c_str());
        QVERIFY2(test::mentions(brief, "5 segments") && test::mentions(brief, "5 offset indexes"), brief.c_str());
        QVERIFY2(test::mentions(brief, "partition.metadata: "), brief.c_str());
        QCOMPARE(timesPrinted(brief, "--verbose"), 1);

        const std::string full = lowerHalfOfPlan("drills/b2-moved-aside-cold", {"--verbose"});
        QCOMPARE(timesPrinted(full, ".log: "), 5);
        QVERIFY2(test::mentions(full, "1,043,331 bytes") && !test::mentions(full, "--verbose"), full.c_str());
    }

    /// Each partition has its own last common batch with its source.
    void aGroupGivesOnlyASharedReason()
    {
        const std::string out = lowerHalfOfPlan("clusters/elected-idle");
        QVERIFY2(test::mentions(out, "3 segments") && !test::mentions(out, "CRC"), out.c_str());
    }

    void aSegmentThatShrinksOrGoesIsNamed()
    {
        const std::string replaced = lowerHalfOfPlan("clusters/old-topic-dir-electable");
        QVERIFY2(test::mentions(replaced, "280.log: ") && test::mentions(replaced, "25,926 bytes"), replaced.c_str());

        const std::string tiered = lowerHalfOfPlan("account/tiered-emptied-segment", {"--finding", "seg-empty-middle"});
        QVERIFY2(test::mentions(tiered, "8210.log"), tiered.c_str());
    }

    void eachDeletedSegmentIsNamedWithItsSize()
    {
        const std::string partition = test::fixture("account/pictured") + "/pictured/data/orders-0";
        const std::string out = test::runCli({"truncate", partition, "--to-offset", "3500", "--dry-run"}).out;
        for (const char* name :
             {"4684.log: ", "6249.log: ", "9378.log: ", "10942.log: ", "12497.log: ", "14044.log: "}) {
            QVERIFY2(test::mentions(out, name), out.c_str());
        }
        // The seventh deleted file with a size is the clean shutdown file.
        QVERIFY2(timesPrinted(out, "The file has ") == 7 && test::mentions(out, "6 offset indexes"), out.c_str());
    }

    void eachShortenedSegmentIsNamedWithItsSize()
    {
        const EightSegments partition;
        partition.corruptEachFirstBatch();
        const std::string out = partition.planOf({"repair", "--accept-loss"});
        QVERIFY2(timesPrinted(out, "The file shrinks from ") == 8, out.c_str());
    }

    void aRemovedLogWithAnInvalidNameIsNamedToo()
    {
        const EightSegments partition;
        for (const std::filesystem::path& log : logsIn(partition.dir)) {
            std::filesystem::copy_file(log, log.parent_path() / log.stem().concat(" - Copy.log"));
        }
        const std::string out = partition.planOf({"repair"});
        QVERIFY2(timesPrinted(out, " - Copy.log: Move ") == 8 && timesPrinted(out, "\n    The file has ") == 8,
                 out.c_str());
    }

    void aShortenedListOfSkippedFilesPointsToVerbose()
    {
        const EightSegments partition;
        partition.corruptEachFirstBatch();
        const std::string brief = partition.planOf({"rebuild"});
        QVERIFY2(test::mentions(brief, "and 2 more: ") && test::mentions(brief, "--verbose for the full list"),
                 brief.c_str());

        const std::string full = partition.planOf({"rebuild", "--verbose"});
        QVERIFY2(timesPrinted(full, "This plan skips ") == 8 && !test::mentions(full, "--verbose"), full.c_str());
    }

    void aBackupIsPromisedOnlyIfOneIsMade()
    {
        const std::string renamed = lowerHalfOfPlan("account/renamed-segment");
        QVERIFY2(test::mentions(renamed, "can be undone") && !test::mentions(renamed, "backed up"), renamed.c_str());
        QVERIFY(test::mentions(lowerHalfOfPlan("drills/d-torn-tails"), "backed up"));
    }

    void aCheckpointStandsUnderItsLogDir()
    {
        const std::string out = lowerHalfOfPlan("drills/d-torn-tails");
        QVERIFY2(test::mentions(out, "/kafka-1\n  recovery-point-offset-checkpoint: "), out.c_str());
    }

    void aNoteComesOnceAndLast()
    {
        const std::string out = lowerHalfOfPlan("clusters/lossless-step-loses");
        QCOMPARE(timesPrinted(out, "skips kafka-1/rf2-2 and kafka-3/rf2-2"), 1);
        QVERIFY2(out.rfind(".log: ") < out.find("rf2-2"), out.c_str());
        QCOMPARE(timesPrinted(lowerHalfOfPlan("drills/d-torn-tails"), "fs-live-copy"), 1);
    }

    void aChangedPartitionIsNotCalledSkipped()
    {
        const std::string out = lowerHalfOfPlan("account/tiered-emptied-segment", {"--finding", "seg-empty-middle"});
        QVERIFY2(test::mentions(out, "Note on data/tier-0") && !test::mentions(out, "skips"), out.c_str());
    }

    void theAdviceIsNotRepeated()
    {
        const std::string recording = "account/three-faults";
        const std::string brief = lowerHalfOfPlan(recording, {"--restore-bits"});
        QVERIFY2(test::mentions(brief, "flipped bit") && !test::mentions(brief, "log-zero-hole"), brief.c_str());
        QVERIFY(test::mentions(lowerHalfOfPlan(recording, {"--restore-bits", "--verbose"}), "log-zero-hole"));
    }

    /// The repair reads the partitions more than once, and meets the two errors in turn.
    void aReadErrorIsPrintedOnce()
    {
        const test::ScratchCopy copy(test::fixture("drills/d-torn-tails"));
        addCarriageReturnsTo(copy.path + "/kafka-2/orders-1/00000000000000000000.log");
        addCarriageReturnsTo(copy.path + "/kafka-3/orders-1/00000000000000000000.log");
        const std::string err = copy.change("repair", {"--lossless", "--dry-run"}).err;
        QVERIFY2(timesPrinted(err, "altered in transit") == 2, err.c_str());
    }
};

QTEST_GUILESS_MAIN(TestPlanFiles)
#include "tst_plan_files.moc"
