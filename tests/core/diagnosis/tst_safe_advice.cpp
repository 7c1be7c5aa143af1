// Advice that would lose data if it were wrong: aborting a transaction, emptying a KRaft node, starting a short
// replica.

#include <QtTest/QtTest>

#include "core/broker/startup/start_loss.h"
#include "core/diagnosis/catalogue/check_row.h"
#include "core/diagnosis/incidents/verdict.h"
#include "core/report/command_output/finding_rows.h"
#include "core/storage/internal_topics/cluster_state.h"
#include "tests/support/checked.h"
#include "tests/support/damage.h"
#include "tests/support/fixtures.h"
#include "tests/support/paths.h"
#include "tests/support/recommended.h"

using core::Offset;
using core::Severity;
using test::FileMap;

namespace {

constexpr const char* kOpenTransaction = "txn-open-hanging";
constexpr std::int64_t kBegunMs = 1'700'000'000'000;

/// Producer 7, epoch 3, has a transaction open in orders-0 from offset 0; the last record is `laterMs` younger.
FileMap openTransaction(std::int64_t laterMs = 3'600'000)
{
    test::PartitionBuilder partition;
    partition.segment()
        .timestamps(kBegunMs, 0)
        .producer(7, 3, true)
        .records(2)
        .noProducer()
        .timestamps(kBegunMs + laterMs, 0)
        .records(1);
    return partition.files();
}

/// __transaction_state-0 with one TransactionLogValue v0 that names a partition of orders.
FileMap coordinatorLog(int producerId, int epoch, int timeoutMs, int status, int partition)
{
    test::ByteVector value;
    test::putBe16(value, 0);
    test::putBe64(value, producerId);
    test::putBe16(value, epoch);
    test::putBe32(value, timeoutMs);
    test::putBe8(value, status);
    test::putBe32(value, 1);
    test::putBe16(value, 6);
    test::putText(value, "orders");
    test::putBe32(value, 1);
    test::putBe32(value, partition);
    test::putBe64(value, kBegunMs);
    test::putBe64(value, kBegunMs);
    test::BuiltBatch batch;
    batch.records = {{std::string("\0\0\0\1t", 5), QByteArrayView(value).toByteArray().toStdString(), kBegunMs}};
    test::PartitionBuilder log("__transaction_state", 0);
    log.segment().batch(batch);
    return log.files();
}

bool offersAbort(const core::Finding& finding)
{
    return finding.evidence.find("command").has_value();
}

bool mentions(const core::Text& text, const QString& words)
{
    return QString::fromStdString(core::english(text)).contains(words);
}

/// The name of the catalogue's variant by which the finding says what the coordinator will do, or "" if there is none.
std::string coordinatorVariantOf(const core::Finding& finding)
{
    for (const core::FindingText& text : core::checkRow(finding.id).variants) {
        if (text.inService != nullptr && mentions(finding.broker, QString::fromUtf8(text.inService))) {
            return text.variant;
        }
    }
    return {};
}

} // namespace

class TestSafeAdvice : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void coordinatorDecides_data();
    void coordinatorDecides();
    void missingProducerCountsOnlyInACompleteTopic();
    void demoTransactionIsLeftToTheCoordinator();
    void fileTimesDoNotMakeATransactionHang();
    void onlyLivePartitionsGetAnAbortCommand();
    void abortCommandBefore30NamesTheProducer();
    void anEmptiedMarkerOfAnyProducerCastsDoubtOnTheAbort();
    void metadataLogRestartsAtItsSnapshot_data();
    void metadataLogRestartsAtItsSnapshot();
    void acknowledgedRecordsAreFetchedFirst();
};

void TestSafeAdvice::coordinatorDecides_data()
{
    QTest::addColumn<FileMap>("coordinator");
    QTest::addColumn<bool>("abort");
    QTest::addColumn<QString>("variant");
    QTest::newRow("Ongoing") << coordinatorLog(7, 3, 60'000, 1, 0) << false << "times-out";
    QTest::newRow("two-phase") << coordinatorLog(7, 3, INT32_MAX, 1, 0) << false << "two-phase";
    QTest::newRow("PrepareCommit") << coordinatorLog(7, 4, 60'000, 2, 0) << false << "commits";
    QTest::newRow("PrepareAbort") << coordinatorLog(7, 4, 60'000, 3, 0) << false << "aborts";
    QTest::newRow("CompleteAbort") << coordinatorLog(7, 4, 60'000, 5, 0) << true << "untracked";
    QTest::newRow("other partition") << coordinatorLog(7, 3, 60'000, 1, 1) << true << "untracked";
    QTest::newRow("stale replica") << coordinatorLog(7, 2, 60'000, 4, 0) << true << "unknown";
    FileMap corrupt = coordinatorLog(7, 3, 60'000, 4, 0);
    test::flipBit(corrupt.at("__transaction_state-0/00000000000000000000.log"), 30);
    QTest::newRow("corrupt") << corrupt << true << "unknown";
}

void TestSafeAdvice::coordinatorDecides()
{
    QFETCH(FileMap, coordinator);
    QFETCH(bool, abort);
    QFETCH(QString, variant);
    const auto result =
        test::checkedLogDirs({core::memoryDirectory(openTransaction()), core::memoryDirectory(coordinator)});
    const core::Finding& finding = result.only(kOpenTransaction);
    QCOMPARE(finding.severity, abort ? Severity::Degraded : Severity::Info);
    QCOMPARE(offersAbort(finding), abort);
    QCOMPARE(coordinatorVariantOf(finding), variant.toStdString());
    // The wording matters here: the advice to abort must never be unconditional.
    QCOMPARE(mentions(finding.repair.how, QStringLiteral("only if")), abort);
}

void TestSafeAdvice::missingProducerCountsOnlyInACompleteTopic()
{
    FileMap files = openTransaction();
    files.merge(coordinatorLog(8, 3, 60'000, 1, 0));
    const auto cluster = std::make_shared<core::ClusterState>();
    cluster->topicIdByName["__transaction_state"] = "id";
    cluster->topics["id"].partitions[0] = {};
    const auto variant = [&] {
        return coordinatorVariantOf(test::checked(files, "orders-0", {.cluster = cluster}).only(kOpenTransaction));
    };
    QCOMPARE(variant(), "untracked");
    cluster->topics["id"].partitions[1] = {};
    QCOMPARE(variant(), "unknown");
}

// Kafka 4.4.0 rolled this transaction back ten seconds after it started on these files.
void TestSafeAdvice::demoTransactionIsLeftToTheCoordinator()
{
    FileMap files = test::loadLogDir(test::sourceDir() + "/resources/demo", "orders-0");
    files.merge(test::loadLogDir(test::sourceDir() + "/resources/demo", "__transaction_state-0"));
    const auto result = test::checked(files, "orders-0", {.now = core::TimestampMs{1'800'000'000'000}});
    QVERIFY(result.only(kOpenTransaction).harmless);
    QVERIFY(!offersAbort(result.only(kOpenTransaction)));
}

void TestSafeAdvice::fileTimesDoNotMakeATransactionHang()
{
    auto partition = core::glancePartition(core::memoryDirectory(openTransaction(1000)), "orders-0",
                                           std::make_shared<core::RootState>())
                         .value();
    partition.files.front().entry.mtimeMs = kBegunMs + 86'400'000;
    const auto result = test::checked(partition);
    QCOMPARE(result.only(kOpenTransaction).severity, Severity::Info);
    QVERIFY(!result.only(kOpenTransaction).harmless);
    QVERIFY(!offersAbort(result.only(kOpenTransaction)));
}

void TestSafeAdvice::onlyLivePartitionsGetAnAbortCommand()
{
    const std::string log = "/00000000000000000000.log";
    for (const char* const suffix : {"stray", "future"}) {
        const std::string dir = std::string("orders-0.0123456789abcdef0123456789abcdef-") + suffix;
        QVERIFY(!test::checked({{dir + log, openTransaction().at("orders-0" + log)}}, dir).has(kOpenTransaction));
    }
}

void TestSafeAdvice::abortCommandBefore30NamesTheProducer()
{
    const auto command = [](const char* release) {
        return test::evidence(
            test::checked(openTransaction(), "orders-0", test::optionsOf(release)).only(kOpenTransaction), "command");
    };
    QVERIFY(command("2.8.2").ends_with("--partition 0 --producer-id 7 --producer-epoch 3 --coordinator-epoch 0"));
    QVERIFY(command("3.0.0").ends_with("--partition 0 --start-offset 0"));
}

void TestSafeAdvice::anEmptiedMarkerOfAnyProducerCastsDoubtOnTheAbort()
{
    // Producers 7 and 8 have a transaction open. At offset 2 is the bare header of a marker that a cleaner has emptied.
    const auto isDoubted = [](std::int64_t producerOfMarker) {
        test::BuiltBatch marker = test::markerBatch(2, 1, producerOfMarker, 3, 0, kBegunMs);
        marker.records.clear();
        marker.lastOffsetDelta = 0;
        marker.maxTimestamp = kBegunMs;

        test::SegmentBuilder open;
        open.timestamps(kBegunMs, 0).producer(7, 3, true).records(1).producer(8, 3, true).records(1);
        test::SegmentBuilder later(3);
        later.timestamps(kBegunMs + 3'600'000, 0).records(1);

        test::ByteVector log = open.log();
        test::insertBytes(log, log.size(), test::encodeBatch(marker));
        test::insertBytes(log, log.size(), later.log());
        const auto result = test::checked({{"orders-0/00000000000000000000.log", log}}, "orders-0");
        return mentions(result.only(kOpenTransaction).repair.how, QStringLiteral("may only lack"));
    };
    QVERIFY(isDoubted(7));
    QVERIFY(isDoubted(8));
    QVERIFY(!isDoubted(9));
}

// The fixture has segments 321 and 362, ends at 394, and has snapshots at 329, 349 and 369.
void TestSafeAdvice::metadataLogRestartsAtItsSnapshot_data()
{
    QTest::addColumn<QList<int>>("removed");
    QTest::addColumn<int>("dropped");
    QTest::newRow("behind") << QList<int>{362} << 0;
    QTest::newRow("gone") << QList<int>{321, 362} << 0;
    QTest::newRow("corrupt before the snapshot") << QList<int>{} << 394 - 369;
}

void TestSafeAdvice::metadataLogRestartsAtItsSnapshot()
{
    QFETCH(QList<int>, removed);
    QFETCH(int, dropped);
    const std::string dir = core::kClusterMetadataDir;
    FileMap files = test::loadLogDir(test::fixture("internal/3.9.2-metadata-trimmed"), dir);
    for (const int base : removed) {
        files.erase(dir + "/" + test::segmentName(base, ".log"));
    }
    if (removed.empty()) {
        test::flipBit(files.at(dir + "/" + test::segmentName(321, ".log")), 30);
    }
    const auto logDir = core::memoryDirectory(files);
    const core::StartPrediction prediction = core::predictStart(logDir, {}, {}).value();
    const core::PartitionStart& start = prediction.partitions.at(0);
    QCOMPARE(start.result.value().logStart, Offset{369});
    QCOMPARE(start.result.value().logEnd, Offset{369});
    QVERIFY(prediction.after->open(dir + "/00000000000000000369-0000000004.checkpoint"));
    QVERIFY(!prediction.after->open(dir + "/00000000000000000349-0000000004.checkpoint"));
    QCOMPARE(core::startLoss(*logDir, start, {}).value().records(), static_cast<std::uint64_t>(dropped));

    const auto result = test::checkedBroker(files);
    const core::NextStartup answers = core::verdictOf(result.findings, result.outlook).startup;
    QCOMPARE(answers.outcome, core::NextStartup::Outcome::Clean);
    QCOMPARE(answers.lostOffsets, static_cast<std::uint64_t>(dropped));
    if (!removed.empty()) {
        QCOMPARE(result.only("kraft-log-behind-hw").severity, Severity::Loss);
        QVERIFY(mentions(result.only("kraft-log-behind-hw").repair.how, QStringLiteral("never empty")));
    }
}

void TestSafeAdvice::acknowledgedRecordsAreFetchedFirst()
{
    for (const bool incomplete : {true, false}) {
        for (const int highWatermark : {5, 6}) {
            test::PartitionBuilder partition;
            partition.cleanMarker(false).recoveryPoint(0).highWatermark(highWatermark).segment().records(5).records(1);
            FileMap files = partition.files();
            test::ByteVector& log = files.at(partition.path(0, ".log"));
            if (incomplete) {
                log.pop_back();
            } else {
                test::flipBit(log, log.size() - 3);
            }
            const auto result = test::checkedBroker(files);
            core::Verdict verdict = core::verdictOf(result.findings, result.outlook);
            verdict.action = test::recommendedFor(result.findings);
            QCOMPARE(verdict.action.advice == core::Advice::FetchFirst, highWatermark == 6);
            QVERIFY(english(core::sentenceOf(verdict.action)).starts_with(english(verdict.action.headline)));
        }
    }
}

QTEST_GUILESS_MAIN(TestSafeAdvice)
#include "tst_safe_advice.moc"
