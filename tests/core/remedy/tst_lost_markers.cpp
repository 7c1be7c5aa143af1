// No repair changes the outcome of a transaction without saying so, whichever bytes were lost with its marker.

#include <QTest>

#include <filesystem>
#include <random>

#include "core/diagnosis/producers/lost_markers.h"
#include "core/remedy/repair/repair_verbs.h"
#include "tests/support/cases/recovery_cases.h"
#include "tests/support/checked.h"
#include "tests/support/damage.h"
#include "tests/support/fixtures.h"
#include "tests/support/log_dirs.h"

using namespace test;
using core::MarkerProof;
using core::Offset;
using core::TxnEnd;

namespace {

constexpr std::int16_t kAbortType = 0;
constexpr std::int16_t kCommitType = 1;
constexpr std::size_t kTypeAt = 69; // in a marker
const std::string kOrders = "orders-0";

core::PartitionDir partitionIn(const FileMap& files, const std::string& dir)
{
    const auto directory = core::memoryDirectory(files);
    return core::glancePartition(directory, dir, core::readRoot(*directory).value()).value();
}

struct Located {
    std::string file;
    core::BatchHeader header;
};

std::vector<Located> batchesIn(const FileMap& files, const std::string& dir)
{
    std::vector<Located> all;
    for (const auto& [path, bytes] : files) {
        std::uint64_t pos = 0;
        while (const auto header = path.starts_with(dir + "/") && path.ends_with(".log")
                                       ? core::readBatchHeader(bytes, pos)
                                       : std::nullopt) {
            all.push_back({path, *header});
            pos += header->size;
        }
    }
    return all;
}

/// What a read_committed consumer makes of each transactional batch: it drops those that a transaction index lists,
/// and waits for a marker of the others.
std::map<Offset, TxnEnd> consumed(const FileMap& files, const std::string& dir)
{
    std::vector<core::TxnEntry> aborted;
    for (const auto& [path, bytes] : files) {
        const core::TxnIndexView index(
            path.starts_with(dir + "/") && path.ends_with(".txnindex") ? core::Bytes(bytes) : core::Bytes(), {});
        for (std::size_t slot = 0; slot < index.slots(); ++slot) {
            aborted.push_back(index.at(slot));
        }
    }
    std::map<Offset, TxnEnd> ends;
    std::set<std::int64_t> ended;
    const std::vector<Located> batches = batchesIn(files, dir);
    for (auto each = batches.rbegin(); each != batches.rend(); ++each) {
        const core::BatchHeader& header = each->header;
        if (header.isControl()) {
            ended.insert(header.producerId);
        } else if (header.isTransactional() && header.count > 0) {
            const bool listed = std::ranges::any_of(aborted, [&](const core::TxnEntry& entry) {
                return entry.producerId == header.producerId && entry.firstOffset <= header.baseOffset &&
                       header.baseOffset < entry.lastOffset;
            });
            ends[header.baseOffset] = listed                              ? TxnEnd::Abort
                                      : ended.contains(header.producerId) ? TxnEnd::Commit
                                                                          : TxnEnd::Unknown;
        }
    }
    return ends;
}

core::RepairOutcome salvaged(const FileMap& files, const std::string& dir = kOrders,
                             const core::MarkerWitnesses& witnesses = {})
{
    return core::salvageLog(core::memoryDirectory(files), dir, {.witnesses = witnesses}, {}).value();
}

/// The first batch whose outcome has changed without a word; -1 if there is none.
std::int64_t silentChange(const FileMap& whole, const core::RepairOutcome& outcome, const std::string& dir)
{
    const std::map<Offset, TxnEnd> before = consumed(whole, dir);
    for (const auto& batch : consumed(filesOf(*outcome.after), dir)) {
        const bool stated = std::ranges::any_of(outcome.transactions, [&](const core::ChangedTransaction& each) {
            return each.firstOffset <= batch.first && batch.first <= each.lastOffset;
        });
        if (before.at(batch.first) != batch.second && !stated) {
            return batch.first.value;
        }
    }
    return -1;
}

void zeroBatches(FileMap& files, std::span<const Located> batches)
{
    for (const Located& each : batches) {
        zeroRange(files.at(each.file), static_cast<std::size_t>(each.header.pos.value), each.header.size);
    }
}

/// Zeroes the batches that start at `from` to `to`.
FileMap without(FileMap files, std::int64_t from, std::int64_t to)
{
    std::vector<Located> batches = batchesIn(files, kOrders);
    std::erase_if(batches, [&](const Located& each) {
        return each.header.baseOffset.value < from || each.header.baseOffset.value > to;
    });
    zeroBatches(files, batches);
    return files;
}

FileMap withoutFiles(FileMap files, std::initializer_list<std::string_view> suffixes, const std::string& dir = kOrders)
{
    std::erase_if(files, [&](const auto& file) {
        return file.first.starts_with(dir + "/") &&
               std::ranges::any_of(suffixes, [&](std::string_view each) { return file.first.ends_with(each); });
    });
    return files;
}

/// Producer 7 commits 0-9 at 10, aborts 11-20 at 21, commits 22-31 at 32, and aborts 33-42 at 43. Batches have five
/// records, and a segment starts at 27.
FileMap alternating()
{
    PartitionBuilder builder;
    SegmentBuilder& first = builder.segment().producer(7, 0, true);
    first.records(5).records(5).marker(kCommitType, 7, 0).records(5).records(5).marker(kAbortType, 7, 0).records(5);
    SegmentBuilder& second = builder.segment().sequencesAfter(first).producer(7, 0, true);
    second.records(5).marker(kCommitType, 7, 0).records(5).records(5).marker(kAbortType, 7, 0);
    return builder.files();
}

core::LostMarker onlyLost(const FileMap& files, const core::MarkerSearch& search = {})
{
    const std::vector<core::LostMarker> found = core::findLostMarkers(partitionIn(files, kOrders), search, {}).value();
    if (found.size() != 1) {
        throw std::runtime_error(std::to_string(found.size()) + " lost markers");
    }
    return found.front();
}

bool hasWords(const core::Text& text, const char* words)
{
    return core::english(text).find(words) != std::string::npos;
}

/// Whether the text names this marker of producer 7, as in ("ABORT marker", "offset 21").
bool namesMarker(const core::Text& text, const char* marker, const char* offset)
{
    return hasWords(text, marker) && hasWords(text, "producer 7") && hasWords(text, offset);
}

FileMap randomTransactions(std::mt19937& random)
{
    PartitionBuilder builder;
    SegmentBuilder* segment = &builder.segment();
    std::set<std::int64_t> open;
    for (int step = 0; step < 60; ++step) {
        const auto producer = static_cast<std::int64_t>(random() % 4);
        if (producer == 3) {
            segment->noProducer().records(2);
        } else if (open.contains(producer) && random() % 2 == 0) {
            segment->marker(random() % 2 == 0 ? kAbortType : kCommitType, producer, 0);
            open.erase(producer);
        } else {
            segment->producer(producer, 0, true).records(1 + static_cast<int>(random() % 3));
            open.insert(producer);
        }
        if (step < 59 && random() % 12 == 0) {
            segment = &builder.segment().sequencesAfter(*segment);
        }
    }
    return builder.files();
}

} // namespace

class TestLostMarkers : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aTransactionFromTieredStorageIsFollowedWithoutLeaderEpochs()
    {
        // Producer 7 writes 0-4, which only tiered storage has, and aborts at 5, the first local offset.
        PartitionBuilder builder;
        builder.logStart(0).segment().leaderEpoch(3).producer(7, 0, true).records(5);
        builder.segment().leaderEpoch(3).marker(kAbortType, 7, 0).noProducer().records(5);
        const FileMap local =
            withoutFiles(builder.files(), {"00000.log", "00000.index", "00000.timeindex", "leader-epoch-checkpoint"});

        const core::LostMarker lost = onlyLost(without(local, 5, 5));

        QVERIFY(lost.marker && lost.marker->abort);
        QCOMPARE(lost.marker->offset.value, 5);
        QCOMPARE(lost.marker->leaderEpoch, 3);
    }

    void theCrcRestoresAMarkerByteForByte()
    {
        const FileMap whole = alternating();
        for (const Located& marker : batchesIn(whole, kOrders)) {
            for (std::size_t at = 21; marker.header.isControl() && at < marker.header.size; ++at) {
                FileMap files = withoutFiles(whole, {"index", ".snapshot"});
                files.at(marker.file).at(static_cast<std::size_t>(marker.header.pos.value) + at) ^= std::byte{1};
                const core::RepairOutcome outcome = salvaged(files);
                QVERIFY(outcome.lost.empty() && outcome.transactions.empty());
                QVERIFY(filesOf(*outcome.after).at(marker.file) == whole.at(marker.file));
            }
        }
    }

    void anEntryProvesAnAbort()
    {
        const FileMap files = without(alternating(), 16, 22);
        const core::LostMarker lost = onlyLost(files);
        QVERIFY(lost.proof == MarkerProof::TxnIndex && lost.marker->abort && lost.marker->offset == Offset{21});
        QVERIFY(lost.outcome == TxnEnd::Abort && lost.otherwise == TxnEnd::Commit);

        const core::Text told = core::lostMarkerText(lost, kOrders);
        QVERIFY(hasWords(told, "orders-0") && namesMarker(told, "ABORT marker", "offset 21"));
        QVERIFY(hasWords(told, "was aborted") && hasWords(told, "5 records") && hasWords(told, "11 to 15"));

        const core::RepairOutcome outcome = salvaged(files);
        QCOMPARE(silentChange(alternating(), outcome, kOrders), -1);
        QVERIFY(outcome.transactions.empty() && outcome.lost.size() == 2);
        QVERIFY(outcome.lost[0].from == Offset{16} && outcome.lost[0].to == Offset{21});
        QVERIFY(outcome.lost[1].from == Offset{22} && outcome.lost[1].to == Offset{27});
    }

    void aLaterEntryProvesACommit()
    {
        // The hole also has all records of the aborted transaction, whose marker follows.
        const FileMap files = without(alternating(), 10, 16);
        const core::LostMarker lost = onlyLost(files);
        QVERIFY(lost.proof == MarkerProof::NoAbortEntry && !lost.marker->abort && lost.otherwise == TxnEnd::Abort);
        QCOMPARE(consumed(filesOf(*salvaged(files).after), kOrders).at(Offset{5}), TxnEnd::Commit);
    }

    void anIndexThatLacksAnotherEntryProvesNothing()
    {
        const FileMap files = withoutFiles(without(alternating(), 10, 10), {".txnindex"});
        QVERIFY(!onlyLost(files).marker);
        const core::RepairOutcome outcome = salvaged(files);
        QCOMPARE(outcome.transactions.size(), 1U);
        QCOMPARE(outcome.transactions[0].records, 10U);
        // The wording matters here: without proof, the sentence must not claim that the transaction was committed.
        QVERIFY(hasWords(outcome.transactions[0].consequence, "may have been committed"));
        const core::Finding finding = checked(files, kOrders).only("txn-marker-lost");
        QVERIFY(hasWords(finding.sentence, "10 records") && hasWords(finding.sentence, "0 to 9"));

        // Another replica knows, unless it is of another topic.
        FileMap other = without(alternating(), 10, 10);
        QVERIFY(salvaged(files, kOrders, {{partitionIn(other, kOrders)}}).transactions.empty());
        other[kOrders + "/partition.metadata"] = core::writePartitionMetadata(kOtherTopicId);
        QCOMPARE(salvaged(files, kOrders, {{partitionIn(other, kOrders)}}).transactions.size(), 1U);
    }

    void anAbsentOrShortenedIndexProvesNoCommit_data()
    {
        QTest::addColumn<bool>("isAbsent");
        QTest::newRow("absent") << true;
        QTest::newRow("without its last entry") << false;
    }

    void anAbsentOrShortenedIndexProvesNoCommit()
    {
        QFETCH(bool, isAbsent);
        // Producer 7 aborts 0-4 at 5 and 6-10 at 11. The snapshot at 17 shows that both have ended.
        PartitionBuilder builder;
        builder.segment()
            .producer(7, 0, true)
            .records(5)
            .marker(kAbortType, 7, 0)
            .records(5)
            .marker(kAbortType, 7, 0)
            .noProducer()
            .records(5);
        builder.segment().records(5);
        const FileMap whole = builder.files();

        FileMap files = without(whole, 11, 11);
        if (isAbsent) { // an intact ABORT marker without an entry would show that the file is missing
            files = withoutFiles(files, {".txnindex"});
            const std::vector<Located> batches = batchesIn(whole, kOrders);
            zeroBatches(files, std::span(batches).first(2));
        } else {
            auto& index = files.at(kOrders + "/" + segmentName(0, ".txnindex"));
            index.resize(index.size() / 2);
        }

        QVERIFY(onlyLost(files).ended && !onlyLost(files).marker);
        const core::RepairOutcome outcome = salvaged(files);
        QCOMPARE(outcome.transactions.size(), 1U);
        QCOMPARE(consumed(filesOf(*outcome.after), kOrders).at(Offset{6}), TxnEnd::Unknown);
    }

    void anUnflushedIndexProvesNoCommit()
    {
        FileMap files = withoutFiles(without(alternating(), 32, 32), {"44.snapshot"});
        files.at(kOrders + "/" + segmentName(27, ".log"))
            .resize(files.at(kOrders + "/" + segmentName(27, ".log")).size() - core::kMarkerBytes);
        files.erase(kOrders + "/" + segmentName(27, ".txnindex"));
        files.erase(".kafka_cleanshutdown");
        files["recovery-point-offset-checkpoint"] = core::writeOffsetCheckpoint({{"orders", 0, {27}}});
        QVERIFY(!onlyLost(files).marker);
    }

    void lostRecordsAloneChangeNothing()
    {
        const FileMap bare = withoutFiles(alternating(), {"index", ".snapshot"});
        QVERIFY(salvaged(without(bare, 11, 11)).transactions.empty()); // the start of a transaction
        FileMap flipped = bare;
        const Located last = batchesIn(bare, kOrders).at(4); // its end, by the corrupt batch's own header
        flipBit(flipped.at(last.file), last.header.end() - 3);
        QVERIFY(salvaged(flipped).transactions.empty());
        QVERIFY(!checked(flipped, kOrders).has("txn-marker-lost"));

        PartitionBuilder builder; // its middle, by sequence numbers
        builder.segment().producer(7, 0, true).records(5).records(5).records(5).marker(kAbortType, 7, 0);
        QVERIFY(salvaged(without(withoutFiles(builder.files(), {"index", ".snapshot"}), 5, 5)).transactions.empty());
    }

    void aMarkerLostWithTheEndIsWrittenAgain()
    {
        const core::RepairOutcome outcome = salvaged(without(alternating(), 38, 43));
        QVERIFY(outcome.transactions.empty());
        QCOMPARE(consumed(filesOf(*outcome.after), kOrders).at(Offset{33}), TxnEnd::Abort);
        QVERIFY(outcome.lost.size() == 1 && outcome.lost[0].from == Offset{38} && outcome.lost[0].to == Offset{43});
    }

    void rebuildKeepsTheProof()
    {
        FileMap files = alternating();
        const Located marker = batchesIn(files, kOrders).at(5);
        removeRange(files.at(marker.file), static_cast<std::size_t>(marker.header.pos.value), marker.header.size);
        const core::RebuildRequest request{.kinds = {core::IndexKind::TxnIndex, core::IndexKind::Snapshot}};
        const core::RepairOutcome outcome =
            core::rebuildFiles(core::memoryDirectory(files), kOrders, request, {}).value();
        QVERIFY(outcome.notes.empty());
        QVERIFY(namesMarker(outcome.omissions.at(0).why, "ABORT marker", "offset 21"));
        QCOMPARE(evidence(checked(files, kOrders).only("txn-marker-lost"), "markerOffset"), "21");
        QCOMPARE(consumed(filesOf(*salvaged(files).after), kOrders), consumed(alternating(), kOrders));
    }

    void truncateAndRecoverStateTheConsequence()
    {
        const auto truncated = [](std::int64_t to) {
            return core::truncateLog(core::memoryDirectory(alternating()), kOrders, {{to}}, {}).value().transactions;
        };
        QVERIFY(truncated(22).empty());
        QCOMPARE(truncated(16).size(), 1U);
        QVERIFY(namesMarker(truncated(16)[0].consequence, "ABORT marker", "offset 21"));
        QVERIFY(namesMarker(truncated(27)[0].consequence, "COMMIT marker", "offset 32"));

        FileMap files = alternating();
        const Located marker = batchesIn(files, kOrders).back();
        flipBit(files.at(marker.file), static_cast<std::size_t>(marker.header.pos.value) + kTypeAt);
        const core::RecoverRequest request{{.kind = core::StartOptions::Kind::Unclean, .brokerUid = 0}};
        const auto changed = core::recoverLogDir(core::memoryDirectory(files), request, {}).value().transactions;
        QCOMPARE(changed.size(), 1U);
        QVERIFY(changed[0].firstOffset == Offset{33} && changed[0].lastOffset == Offset{42});
        QCOMPARE(changed[0].records, 10U);
        QVERIFY(hasWords(changed[0].consequence, "stays open"));
    }

    void randomHolesChangeNothingSilently()
    {
        int undecided = 0;
        for (unsigned seed = 0; seed < 400; ++seed) {
            std::mt19937 random(seed);
            const FileMap whole = randomTransactions(random);
            const std::vector<Located> batches = batchesIn(whole, kOrders);
            FileMap files = seed % 4 == 0   ? withoutFiles(whole, {"index"})
                            : seed % 4 == 1 ? withoutFiles(whole, {".snapshot"})
                                            : whole;
            for (unsigned hole = 0; hole <= seed % 3; ++hole) {
                const std::size_t from = random() % batches.size();
                zeroBatches(files, std::span(batches).subspan(
                                       from, std::min<std::size_t>(1 + random() % 8, batches.size() - from)));
            }
            const core::RepairOutcome outcome = salvaged(files);
            QCOMPARE(std::pair(seed, silentChange(whole, outcome, kOrders)), std::pair(seed, std::int64_t{-1}));
            // Nothing proves a COMMIT behind the last entry of an index, but an ABORT has its entry.
            const std::map<Offset, TxnEnd> ends = consumed(whole, kOrders);
            const auto wasAborted = [&](const core::ChangedTransaction& each) {
                return ends.at(each.firstOffset) == TxnEnd::Abort;
            };
            undecided += seed % 4 >= 2 && std::ranges::any_of(outcome.transactions, wasAborted) ? 1 : 0;
            QVERIFY2(!outcome.transactions.empty() || !checked(filesOf(*outcome.after), kOrders).has("txn-marker-lost"),
                     qPrintable(QString::number(seed)));
        }
        QVERIFY2(undecided < 20, qPrintable(QString::number(undecided))); // of 200 with all their other files
    }

    void theCoordinatorOfARealBrokerProvesTheRest_data()
    {
        QTest::addColumn<QString>("name");
        for (const char* name :
             {"2.8.2-transactions", "3.9.2-transactions", "4.4.0-transactions", "4.4.0-transactions-tv1"}) {
            QTest::newRow(name) << QString::fromLatin1(name);
        }
    }
    void theCoordinatorOfARealBrokerProvesTheRest()
    {
        QFETCH(QString, name);
        const std::string top = fixture("internal/" + name.toStdString());
        const std::string data = std::filesystem::exists(top + "/data") ? top + "/data" : top;
        FileMap coordinator;
        std::vector<std::string> dirs;
        for (const auto& entry : std::filesystem::directory_iterator(data)) {
            const std::string dir = entry.path().filename();
            if (dir.starts_with("__transaction_state")) {
                coordinator.merge(withoutFiles(loadLogDir(data, dir), {"index"}, dir));
            } else if (entry.is_directory() && !dir.starts_with("__cluster")) {
                dirs.push_back(dir);
            }
        }
        const core::MarkerWitnesses witnesses{{}, {core::memoryDirectory(coordinator)}};
        int proven = 0;
        for (const std::string& dir : dirs) {
            const FileMap whole = withoutFiles(loadLogDir(data, dir), {".index", ".timeindex"}, dir);
            for (const Located& marker : batchesIn(whole, dir)) {
                if (!marker.header.isControl() || batchesIn(whole, dir).size() == 1) {
                    continue;
                }
                FileMap files = withoutFiles(whole, {".txnindex", ".snapshot"}, dir);
                zeroBatches(files, {&marker, 1});
                const core::RepairOutcome outcome = salvaged(files, dir, witnesses);
                QCOMPARE(silentChange(whole, outcome, dir), -1);
                proven += std::ranges::any_of(outcome.notes,
                                              [](const core::RepairNote& note) {
                                                  return hasWords(note.why, "__transaction_state proves");
                                              })
                              ? 1
                              : 0;
            }
        }
        QVERIFY(proven > 0);
    }
};

QTEST_APPLESS_MAIN(TestLostMarkers)
#include "tst_lost_markers.moc"
