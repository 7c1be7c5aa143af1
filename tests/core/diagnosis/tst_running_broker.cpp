// Each race with a running broker, replayed step by step: the test holds the lock and changes the files after they
// were listed. living.busy does the same with a real broker.

#include <QtTest>

#include <atomic>
#include <filesystem>
#include <fstream>
#include <stop_token>

#include "core/base/parallel.h"
#include "core/diagnosis/check_case/assess.h"
#include "core/io/path_status.h"
#include "core/report/ticket/report.h"
#include "core/storage/input/frozen_dir.h"
#include "core/storage/internal_topics/cluster_state.h"
#include "tests/support/bytes.h"
#include "tests/support/checked.h"
#include "tests/support/damage.h"
#include "tests/support/log_dirs.h"
#include "tests/support/repair_bench.h"
#include "tests/support/walked.h"

namespace fs = std::filesystem;

namespace {

/// Segments 0, 16 and 32 of aborted transactions, with four offsets each.
test::FileMap filesWith(int activeTransactions, bool rolled = false, std::int64_t activeDelayMs = 0)
{
    test::PartitionBuilder builder;
    builder.cleanMarker(false).indexOptions({.offsetIndexBytes = 96'000, .timeIndexBytes = 96'000});
    std::int64_t producer = 0;
    for (const int transactions : {4, 4, activeTransactions}) {
        const std::int64_t delayMs = producer == 8 ? activeDelayMs : 0;
        test::SegmentBuilder& segment = builder.segment().timestamps(1'700'000'000'000 + producer * 10 + delayMs, 1);
        for (int i = 0; i < transactions; ++i) {
            ++producer;
            segment.producer(producer, 0, true).records(3, 1500).marker(0, producer, 0);
        }
    }
    if (rolled) {
        builder.segment();
    }
    test::FileMap files = builder.recoveryPoint(32).highWatermark(32).files();
    files.erase(builder.path(builder.nextOffset(), ".snapshot"));
    return files;
}

std::string nameOf(std::int64_t base, const std::string& suffix)
{
    return "orders-0/" + test::segmentName(base, suffix);
}

/// The reader's clock while it exists. It advances only when the reader pauses, so the machine's speed does not matter.
class SteppedClock {
public:
    static constexpr int kStepMs = 100;

    SteppedClock()
    {
        core::fileClock() = {[this] { return core::TimestampMs{startMs_ + waitedMs_}; },
                             [this](int) { inPause_(waitedMs_ += kStepMs); }};
    }
    SteppedClock(const SteppedClock&) = delete;
    SteppedClock& operator=(const SteppedClock&) = delete;
    ~SteppedClock() { core::fileClock() = real_; }

    /// Sets it to the last change of `path`. `inPause` gets the time since then.
    void startAt(
        const std::string& path, std::function<void(int)> inPause = [](int) {})
    {
        startMs_ = core::statusOf(path).value().changedMs;
        waitedMs_ = 0;
        inPause_ = std::move(inPause);
    }
    int waitedMs() const { return waitedMs_; }

private:
    core::FileClock real_ = core::fileClock();
    std::int64_t startMs_ = 0;
    std::atomic<int> waitedMs_ = 0;
    std::function<void(int)> inPause_;
};

struct LockedLogDir {
    explicit LockedLogDir(const test::FileMap& files = filesWith(2))
    {
        test::writeFiles(root, files);
        if (const std::string metadata = root + "/orders-0/partition.metadata"; fs::exists(metadata)) {
            test::setTime(metadata, 1'600'000'000);
        }
        clock.startAt(root + "/orders-0");
    }

    std::string path(std::int64_t base, const std::string& suffix) const { return root + '/' + nameOf(base, suffix); }
    core::PartitionDir glance() const { return test::glanced(root, "orders-0"); }
    std::shared_ptr<const core::Directory> directory() const { return core::diskDirectory(root, true); }

    void renameSegment(std::int64_t base, const std::string& from, const std::string& to) const
    {
        for (const std::string suffix : {".log", ".index", ".timeindex", ".txnindex"}) {
            fs::rename(path(base, suffix + from), path(base, suffix + to));
        }
    }

    /// Writes the files from segment 32 on, in place.
    void append(const test::FileMap& files) const
    {
        test::writeFiles(root, {files.lower_bound(nameOf(32, ".")), files.lower_bound("orders-0/a")});
    }

    QTemporaryDir temporary;
    std::string root = temporary.path().toStdString();
    core::Result<core::HeldLock> lock = core::HeldLock::take(root + "/.lock", true);
    SteppedClock clock;
};

std::string problemsOf(const core::PartitionDir& partition)
{
    const test::Checked checked = test::checked(partition);
    return checked.serious() + checked.rootSerious();
}

/// The problems of a check that must have been overtaken by the broker.
std::string problemsWhenOvertaken(const core::PartitionDir& partition, const core::RunContext& context = {})
{
    test::Checked found;
    const auto scanned = core::checkPartition(
        partition, {}, context, [&](core::Finding finding) { found.findings.push_back(std::move(finding)); });
    return found.serious() + found.rootSerious() + (scanned ? "no error" : "");
}

/// Without truncating it first, so that no page of a mapping is lost.
void overwrite(const std::string& path, const test::ByteVector& bytes)
{
    std::fstream(path) << test::asText(bytes);
}

/// One that the broker has begun: the files that it will leave, and those that are there so far.
struct Operation {
    std::string name;
    test::FileMap after;
    test::FileMap during;
    std::string lastChanged;
    int patienceMs = 0;
};

/// What could as well be damage is awaited for 2 seconds, and a state between two of the broker's steps for 15.
std::vector<Operation> operationsInProgress()
{
    std::vector<Operation> all;
    const auto begin = [&](const char* name, const test::FileMap& files, const std::string& lastChanged,
                           int patienceMs) -> test::FileMap& {
        return all.emplace_back(Operation{name, files, files, lastChanged, patienceMs}).during;
    };
    const auto shorten = [](test::ByteVector& bytes) { bytes.resize(bytes.size() - core::kTxnEntryBytes); };
    const std::string dir = "orders-0";
    const std::string log = nameOf(32, ".log");
    const test::FileMap usual = filesWith(2);
    shorten(begin("half a batch", usual, log, 2000).at(log));
    shorten(begin("an abort", usual, log, 15'000).at(nameOf(32, ".txnindex")));
    begin("the first abort", filesWith(1), log, 15'000).erase(nameOf(32, ".txnindex"));
    begin("a snapshot", usual, dir, 2000).at(nameOf(32, ".snapshot")).clear();

    test::FileMap& swapping = begin("a swap", usual, dir, 15'000);
    for (const std::string suffix : {".log", ".index", ".timeindex", ".txnindex"}) {
        swapping[nameOf(16, suffix + ".swap")] = usual.at(nameOf(16, suffix));
        swapping.erase(nameOf(16, suffix));
    }
    test::FileMap rolled = filesWith(0);
    rolled[nameOf(32, ".snapshot")] = usual.at(nameOf(32, ".snapshot"));
    begin("a roll", rolled, dir, 15'000).erase(nameOf(32, ".snapshot"));

    test::PartitionBuilder created;
    test::SegmentBuilder& first = created.cleanMarker(false).segment();
    begin("a new partition", created.files(), dir, 15'000).erase("orders-0/partition.metadata");
    first.records(1);
    begin("the first append", created.files(), nameOf(0, ".log"), 15'000).erase(nameOf(0, ".timeindex"));
    return all;
}

void finish(const Operation& operation, const std::string& root)
{
    test::writeFiles(root, operation.after);
    for (const auto& [name, bytes] : operation.during) {
        if (!operation.after.contains(name)) {
            fs::remove(fs::path(root) / name);
        }
    }
}

void eraseSegment(test::FileMap& files, std::int64_t base)
{
    std::erase_if(files, [base](const auto& file) { return file.first.starts_with(nameOf(base, ".")); });
}

/// Segments 0, 40 and 80 of a compacted topic.
test::FileMap filesCleanedBelow(int cleanerPoint)
{
    test::PartitionBuilder builder;
    builder.cleanMarker(false);
    for (int i = 0; i < 3; ++i) {
        builder.segment().records(10, 500).records(10, 500).records(10, 500).records(10, 500);
    }
    test::FileMap files = builder.recoveryPoint(80).files();
    files["cleaner-offset-checkpoint"] = test::checkpointOf("orders", 0, cleanerPoint);
    return files;
}

std::string problemsOfCompacted(const core::PartitionDir& partition)
{
    return test::checked(partition, test::optionsWith({{"cleanup.policy", "compact"}})).serious();
}

std::string namesAndSizes(const core::PartitionDir& partition)
{
    std::string text;
    for (const core::NamedFile& file : partition.files) {
        text += ' ' + file.entry.name + ' ' + std::to_string(file.entry.size);
    }
    return text;
}

} // namespace

class TestRunningBroker : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void recordsWereDeletedSinceTheLastCheckpoint()
    {
        test::FileMap files = filesWith(2);
        files.at("orders-0/leader-epoch-checkpoint") = test::ofText("0\n1\n0 8\n");
        QCOMPARE(problemsOf(LockedLogDir(files).glance()), "");
    }

    void aReportShowsTheBytesThatWereChecked()
    {
        test::FileMap files = filesWith(2);
        test::ByteVector& index = files.at(nameOf(0, ".txnindex"));
        index.at(1) = std::byte{9}; // the version
        const LockedLogDir live(files);
        const core::Report report =
            core::makeReport(core::caseOf(live.directory()), {.payload = core::PayloadForm::Hex}, {}).value();
        const std::optional<core::ReportExcerpt>& excerpt = report.partitions.at(0).findings.at(0).excerpt;
        QVERIFY(excerpt && std::ranges::equal(excerpt->bytes, std::span(index).first(64)));
    }

    void appendsAndRollsAfterTheListingAreNotSeen()
    {
        const LockedLogDir live;
        const core::PartitionDir partition = live.glance();
        const test::FileMap listed = filesWith(2);
        for (const bool rolled : {false, true}) {
            test::FileMap later = filesWith(5, rolled);
            later.erase(nameOf(32, ".snapshot"));
            live.append(later);
            for (const char* const suffix : {".log", ".index", ".txnindex"}) {
                const auto content = core::openFile(partition, test::segmentName(32, suffix));
                QVERIFY2(std::ranges::equal(content.value().bytes(), listed.at(nameOf(32, suffix))), suffix);
            }
            QCOMPARE(problemsOf(partition), "");
        }
    }

    void deletedAndCompactedSegmentsAreReadAsListed()
    {
        const LockedLogDir live;
        const core::PartitionDir partition = live.glance();
        live.renameSegment(0, "", ".deleted");
        live.renameSegment(16, "", ".deleted");
        // The cleaner keeps the modification time, and the size can be the same too.
        test::writeFile(live.path(0, ".index"), test::garbage(partition.segments[0].index->size));
        fs::last_write_time(live.path(0, ".index"), fs::last_write_time(live.path(0, ".index.deleted")));
        QCOMPARE(problemsOf(partition), "");
        QCOMPARE(test::checked(partition).scanned.batches, 20U);
    }

    void aLostFileIsAnErrorAndNoFinding()
    {
        for (const char* const suffix : {".log", ".index", ".timeindex", ".txnindex", ".snapshot", ""}) {
            const LockedLogDir live;
            const core::PartitionDir partition = live.glance();
            if (!fs::remove(live.path(16, suffix))) {
                fs::resize_file(live.path(32, ".log"), 0); // as a follower truncates
            }
            test::Checked found;
            const auto scanned = core::checkPartition(
                partition, {}, {}, [&](core::Finding finding) { found.findings.push_back(std::move(finding)); });
            QVERIFY2(!scanned && scanned.error().detail.ends_with("try again"), suffix);
            QCOMPARE(suffix + found.serious() + found.rootSerious(), suffix);
        }
    }

    void aHalfWrittenIndexEntryIsLeftOut()
    {
        for (const bool listedWithBatch : {false, true}) {
            for (const auto& [suffix, entryBytes] :
                 {std::pair(".timeindex", core::kTimeEntryBytes), std::pair(".index", core::kOffsetEntryBytes)}) {
                test::FileMap later = filesWith(5);
                test::ByteVector& index = later.at(nameOf(32, suffix));
                const std::uint64_t used = core::FileContent::ofMemory(index).usedBytes();
                const std::uint64_t end = (used + entryBytes - 1) / entryBytes * entryBytes;
                std::fill_n(index.begin() + static_cast<std::ptrdiff_t>(end) - 4, 4, std::byte{0});
                QVERIFY(!problemsOf(test::glanced(later, "orders-0")).empty()); // on a stopped broker

                LockedLogDir live(listedWithBatch ? later : filesWith(4));
                live.clock.startAt(live.path(32, ".log"));
                const core::PartitionDir partition = live.glance();
                if (!listedWithBatch) {
                    later.erase(nameOf(32, ".snapshot"));
                    live.append(later);
                }
                QCOMPARE(suffix + problemsOf(partition), suffix);
            }
        }
    }

    /// Writing in place is what a reused inode looks like, and a follower that truncates and appends again.
    void generationsOfASegmentAreNeverMixed()
    {
        const test::FileMap next = filesWith(1200, false, 60'000);
        for (const std::string replaced : {"before the check", "in the walk"}) {
            const LockedLogDir live(filesWith(1200));
            const core::PartitionDir partition = live.glance();
            const auto replace = [&] {
                for (const char* const suffix : {".log", ".index", ".timeindex"}) {
                    overwrite(live.path(32, suffix), next.at(nameOf(32, suffix)));
                }
            };
            core::RunContext context = test::withThreads(1);
            bool pending = replaced == "in the walk";
            context.progress = [&](std::uint64_t done, std::uint64_t) {
                if (done > 100'000 && std::exchange(pending, false)) {
                    replace();
                }
            };
            if (!pending) {
                replace();
            }
            QCOMPARE(replaced + problemsWhenOvertaken(partition, context), replaced);
        }
    }

    void anIndexIsNotReadWithoutItsLog()
    {
        for (const std::int64_t base : {16, 32}) {
            const LockedLogDir live;
            const core::PartitionDir partition = live.glance();
            const std::string index = test::segmentName(base, ".timeindex");
            fs::rename(live.path(base, ".log"), live.path(base, ".log.deleted"));
            test::writeFile(live.path(base, ".log"), {});
            QVERIFY(core::openFile(partition, index));
            fs::remove(live.path(base, ".log.deleted"));
            QVERIFY(!core::openFile(partition, index));
        }
    }

    void truncationDuringTheWalkIsNoCorruption()
    {
        const LockedLogDir live(filesWith(1200));
        const std::string log = live.path(32, ".log");
        const std::uint64_t kept = fs::file_size(log) - 20'000;
        core::RunContext context = test::withThreads(1);
        context.progress = [&](std::uint64_t done, std::uint64_t) {
            if (done > 100'000) {
                fs::resize_file(log, kept);
            }
        };
        test::Checked found;
        QVERIFY(!core::checkPartition(live.glance(), {}, context,
                                      [&](core::Finding finding) { found.findings.push_back(std::move(finding)); }));
        QVERIFY(found.has("file-changed-while-reading"));
        QVERIFY2((found.serious() + found.rootSerious()).empty(), found.ids().c_str());
    }

    void anOperationInProgressIsAwaited()
    {
        for (const Operation& operation : operationsInProgress()) {
            LockedLogDir live(operation.during);
            live.clock.startAt(live.root + '/' + operation.lastChanged, [&](int waitedMs) {
                if (waitedMs == operation.patienceMs - SteppedClock::kStepMs) {
                    finish(operation, live.root);
                }
            });
            const core::PartitionDir partition = live.glance();
            const core::PartitionDir finished = test::glanced(operation.after, "orders-0");
            QCOMPARE(operation.name + namesAndSizes(partition), operation.name + namesAndSizes(finished));
            QCOMPARE(operation.name + problemsOf(partition), operation.name);
            QCOMPARE(test::checked(partition).scanned.batches, test::checked(finished).scanned.batches);
        }
    }

    void anOperationThatNeverEndsIsShownAsItIs()
    {
        for (const Operation& operation : operationsInProgress()) {
            LockedLogDir live(operation.during);
            live.clock.startAt(live.root + '/' + operation.lastChanged);
            QCOMPARE(operation.name + namesAndSizes(live.glance()),
                     operation.name + namesAndSizes(test::glanced(operation.during, "orders-0")));
            // A reading is repeated if the directory's time happens to be the present one.
            const int beyond = live.clock.waitedMs() - operation.patienceMs;
            QVERIFY2(beyond == 0 || beyond == SteppedClock::kStepMs, operation.name.c_str());
        }
    }

    void stopEndsTheWait()
    {
        LockedLogDir live;
        live.renameSegment(16, "", ".swap");
        std::stop_source stop;
        live.clock.startAt(live.root + "/orders-0", [&](int waitedMs) {
            if (waitedMs == 500) {
                stop.request_stop();
            }
        });
        bool cancelled = false;
        const auto list = [&](std::size_t) {
            const auto listed = core::frozenIfRunning(live.directory())->list("orders-0");
            cancelled = !listed && listed.error().code == core::Errc::Cancelled;
        };
        QVERIFY(!core::parallelOrdered(1, {.stop = stop.get_token()}, list, [](std::size_t) { return true; }));
        QVERIFY(cancelled);
        QCOMPARE(live.clock.waitedMs(), 500);
    }

    void realDamageIsStillReported()
    {
        test::FileMap files = filesWith(2);
        test::flipBit(files[nameOf(0, ".log")], 100);
        test::patch64(files[nameOf(32, ".index")], 16, 0x0000'0100'0010'0000);
        files.erase(nameOf(16, ".index"));
        const std::string whenStopped = problemsOf(test::glanced(files, "orders-0"));
        QVERIFY(whenStopped.find("batch-crc-mismatch") != std::string::npos);
        QCOMPARE(problemsOf(LockedLogDir(files).glance()), whenStopped);
    }

    void lostSegmentsAreJudgedAsIfItWereStopped()
    {
        std::map<std::string, test::FileMap> cases;
        (cases["the oldest log"] = filesCleanedBelow(80)).erase(nameOf(0, ".log"));
        (cases["a middle log"] = filesCleanedBelow(80)).erase(nameOf(40, ".log"));
        eraseSegment(cases["the oldest segment"] = filesCleanedBelow(80), 0);
        eraseSegment(cases["an uncleaned segment"] = filesCleanedBelow(0), 40);
        test::ByteVector& cut = (cases["half a log"] = filesCleanedBelow(0)).at(nameOf(40, ".log"));
        cut.resize(core::readBatchHeader(cut, 0).value().size);

        for (const auto& [name, files] : cases) {
            const std::string whenStopped = name + problemsOfCompacted(test::glanced(files, "orders-0"));
            QVERIFY2(whenStopped.find(":loss") != std::string::npos, whenStopped.c_str());
            QCOMPARE(name + problemsOfCompacted(LockedLogDir(files).glance()), whenStopped);
        }
    }

    void aDeletionThatNeverEndsIsReported()
    {
        test::FileMap files = filesCleanedBelow(0);
        files[nameOf(0, ".log.deleted")] = files.extract(nameOf(0, ".log")).mapped();
        QVERIFY(test::checked(LockedLogDir(files).glance()).has("seg-deletion-interrupted"));
    }

    /// With file.delete.delay.ms=0 neither leaves a .deleted file.
    void retentionAndTheCleanerGetASecondLook()
    {
        struct LateWrite {
            std::int64_t removedSegment;
            const char* file;
            const char* text;
        };
        for (const LateWrite& write : {LateWrite{0, "/orders-0/leader-epoch-checkpoint", "0\n1\n0 40\n"},
                                       LateWrite{0, "/orders-0/leader-epoch-checkpoint.tmp", ""},
                                       LateWrite{40, "/cleaner-offset-checkpoint", "0\n1\norders 0 80\n"},
                                       LateWrite{40, "/orders-0/00000000000000000080.log.cleaned", ""}}) {
            test::FileMap files = filesCleanedBelow(0);
            eraseSegment(files, write.removedSegment);
            LockedLogDir live(files);
            const core::PartitionDir partition = live.glance();
            live.clock.startAt(live.root + "/orders-0", [&](int waitedMs) {
                if (waitedMs == 1900) {
                    test::writeFile(live.root + write.file, test::ofText(write.text));
                }
            });
            QCOMPARE(write.file + problemsOfCompacted(partition), write.file);
        }
    }

    void aCleanerCheckpointLagsOnlyForAWhile()
    {
        test::FileMap files = filesCleanedBelow(20);
        eraseSegment(files, 0);
        files.at("orders-0/leader-epoch-checkpoint") = test::ofText("0\n1\n0 40\n");
        const LockedLogDir live(files);
        const auto isReportedAfter = [&live](std::int64_t seconds, const char* release) {
            test::setTime(live.root + "/orders-0/leader-epoch-checkpoint",
                          core::fileClock().now().value / 1000 - seconds);
            return test::checked(live.glance(), test::optionsOf(release)).has("ck-cleaner-out-of-range");
        };
        QVERIFY(!isReportedAfter(10, "2.3") && isReportedAfter(60, "2.3"));
        QVERIFY(!isReportedAfter(60, "4.4") && isReportedAfter(3600, "4.4"));
    }

    void noIndexIsLeftToLogRecovery()
    {
        test::FileMap files = filesCleanedBelow(0);
        files.at(nameOf(80, ".timeindex")).resize(core::kTimeEntryBytes);
        QCOMPARE(test::checkedBroker(files).only("tidx-last-too-low").effect, core::BrokerEffect::Repairs);
        const LockedLogDir live(files);
        QCOMPARE(test::checkedLogDirs({live.directory()}).only("tidx-last-too-low").effect,
                 core::BrokerEffect::LeavesIt);
    }

    void aPreallocatedLogEndsAtItsLastBatch()
    {
        const LockedLogDir live;
        const std::uint64_t used = fs::file_size(live.path(32, ".log"));
        fs::resize_file(live.path(32, ".log"), 4 << 20);
        if (core::openFile(live.glance(), test::segmentName(32, ".log")).value().size() != used) {
            QCOMPARE(live.directory()->open(nameOf(32, ".log")).value().skipHole(3 << 20), 3U << 20);
            QSKIP("This file system does not report holes.");
        }
        const auto log = core::openFile(live.glance(), test::segmentName(32, ".log"));
        fs::resize_file(live.path(32, ".log"), used);
        QVERIFY(!log.value().changedWhileReading());
        fs::resize_file(live.path(32, ".log"), 4 << 20);
        std::ofstream(live.path(32, ".log"), std::ios::app) << 'x';
        QCOMPARE(live.glance().segments.back().log.size, (4U << 20) + 1);
    }

    void checkpointsMayLag()
    {
        test::FileMap files = filesWith(2);
        files["replication-offset-checkpoint"] = files["cleaner-offset-checkpoint"] =
            test::ofText("0\n1\norders 0 0\n");
        files["recovery-point-offset-checkpoint"] = test::ofText("0\n1\norders 0 9000\n");
        LockedLogDir live(files);
        QCOMPARE(test::checked(live.glance()).has("ck-rp-beyond-leo"), true);
        test::setTime(live.root + "/recovery-point-offset-checkpoint", 1'500'000'000); // of an earlier topic
        live.renameSegment(0, "", ".deleted");
        live.clock.startAt(live.root + "/orders-0");
        QCOMPARE(problemsOf(live.glance()), "");
        QVERIFY(!test::checked(live.glance()).has("tmp-deleted"));
    }

    void aTopicMayBeNewerThanTheMetadata()
    {
        const LockedLogDir live;
        const auto cluster = std::make_shared<core::ClusterState>();
        core::CheckOptions options;
        options.cluster = cluster;
        for (const bool newer : {false, true}) {
            cluster->liveAsOf = core::TimestampMs{newer ? 1'500'000'000'000 : 1'700'000'000'000};
            const test::CheckedBroker checked = test::checkedLogDirs({live.directory()}, options);
            QCOMPARE(checked.has("pmeta-id-mismatch"), !newer);
            QCOMPARE(checked.outlook.stray.empty(), newer);
        }
    }

    void aDeletedPartitionIsSkipped()
    {
        const LockedLogDir live;
        const auto frozen = core::frozenIfRunning(live.directory());
        QVERIFY(frozen->list(""));
        const core::Assessment checked = core::assess(
            core::caseOf(live.directory()), {}, {}, {.rootsChecked = [&] { fs::remove_all(live.root + "/orders-0"); }});
        QVERIFY(!checked.error);
        QCOMPARE(checked.coverage.partitions, 0U);
        test::writeFile(live.root + "/recovery-point-offset-checkpoint", test::ofText("0\n0\n"));
        const auto prediction = core::predictStart(frozen, {}, {});
        QVERIFY(prediction && !prediction.value().failure && prediction.value().partitions.empty());
    }
};

QTEST_GUILESS_MAIN(TestRunningBroker)
#include "tst_running_broker.moc"
