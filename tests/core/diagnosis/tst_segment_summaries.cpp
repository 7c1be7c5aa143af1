// Checks, startups, surveys and simulated repairs give the same results from summaries as from the files.

#include <QTest>

#include <filesystem>
#include <fmt/format.h>

#include "core/diagnosis/replica_survey/replica_survey.h"
#include "core/io/disk_file.h"
#include "core/records/statistics/producer_table.h"
#include "core/remedy/steps/advise.h"
#include "core/report/command_output/finding_rows.h"
#include "core/report/ticket/finding_list.h"
#include "core/storage/segment/lookup.h"
#include "core/storage/segment/segment_summaries.h"
#include "core/storage/segment/walk_once.h"
#include "tests/support/bytes.h"
#include "tests/support/cases/recovery_cases.h"
#include "tests/support/checked.h"
#include "tests/support/faulty_broker.h"
#include "tests/support/random_log.h"

using namespace test;

namespace {

core::RunContext withSummaries(core::SummaryLimits limits = {.smallestLog = 1, .logBytesPerSummary = 0})
{
    return {.threads = 1, .summaries = std::make_shared<core::SegmentSummaries>(limits)};
}

/// Repeats one of the last batches at the next offset, as a producer's retry does.
void addRetry(SegmentBuilder& segment, RandomLog& random)
{
    const std::vector<PlacedBatch>& batches = segment.batches();
    const PlacedBatch old = batches[batches.size() - 1 - random.below(std::min<std::size_t>(batches.size(), 12))];
    const core::Bytes bytes = core::Bytes(segment.log()).subspan(old.pos, old.size);
    ByteVector copy(bytes.begin(), bytes.end());
    patch64(copy, 0, segment.nextOffset());
    segment.raw(copy).gap(old.lastOffset - old.baseOffset + 1);
}

/// Long ordinary stretches of up to four producers, and now and then anything that must become a landmark.
FileMap eventfulLog(RandomLog& random)
{
    PartitionBuilder builder;
    SegmentBuilder* segment = &builder.segment(random.oneIn(2) ? 0 : core::kOffsetsInDigestBlock - 500);
    const std::int64_t start = segment->base();
    const std::size_t producers = 1 + random.below(4);
    const std::size_t firstProducer = random.below(4);
    const std::size_t rarity = random.oneIn(2) ? 500 : 5000;
    std::int32_t leaderEpoch = 0;
    std::array<std::int16_t, 4> producerEpochs = {};
    for (int step = 1; step < 900; ++step) {
        const std::size_t producer = (firstProducer + random.below(producers)) % 4;
        const auto id = static_cast<std::int64_t>(producer);
        const bool transactional = producer >= 2;
        leaderEpoch += random.oneIn(300) ? 1 : 0;
        producerEpochs[producer] = static_cast<std::int16_t>(producerEpochs[producer] + (random.oneIn(rarity) ? 1 : 0));
        segment->leaderEpoch(leaderEpoch).producer(id, producerEpochs[producer], transactional);
        if (producer == 0) {
            segment->noProducer();
        }

        segment->records(1 + static_cast<int>(random.below(3)));
        if (transactional && random.oneIn(25)) {
            segment->marker(random.oneIn(2) ? 0 : 1, id, producerEpochs[producer]);
        } else if (random.oneIn(rarity)) {
            addRetry(*segment, random);
        } else if (random.oneIn(rarity)) {
            random.oneIn(2) ? segment->gap(3) : segment->emptyBatch(2);
        } else if (random.oneIn(100)) {
            segment->timestamps(1'600'000'000'000 + random.number(36), random.number(4));
        }
        if (step % 300 == 0) {
            segment = &builder.segment().sequencesAfter(*segment);
        }
    }

    if (random.oneIn(2)) {
        builder.cleanMarker(false).recoveryPoint(start);
    }
    if (random.oneIn(4)) {
        builder.logStart(start + static_cast<std::int64_t>(random.below(400)));
    }
    return builder.files();
}

void damageLogs(FileMap& files, RandomLog& random)
{
    for (auto& [path, bytes] : files) {
        if (!path.ends_with(".log") || !random.oneIn(3)) {
            continue;
        }
        if (random.oneIn(3)) { // in the fields of a header that no CRC covers
            std::uint64_t pos = 0;
            for (std::size_t skipped = random.below(290); skipped > 0; --skipped) {
                pos = core::readBatchHeader(bytes, pos)->end();
            }
            flipBit(bytes, pos + random.below(17), static_cast<int>(random.below(8)));
        } else if (random.oneIn(4)) {
            cutTo(bytes, bytes.size() - random.below(5000));
        } else {
            random.damage(bytes, random.below(bytes.size()));
        }
    }
}

void changeFilesBesideLogs(const std::string& logDir, FileMap files, RandomLog& random)
{
    for (auto& [path, bytes] : files) {
        if (path.ends_with(".log") || path == "meta.properties" || !random.oneIn(7)) {
            continue;
        }
        if (bytes.empty() || random.oneIn(2)) {
            std::filesystem::remove(fmt::format("{}/{}", logDir, path));
        } else {
            flipBit(bytes, random.below(bytes.size()));
            writeFile(fmt::format("{}/{}", logDir, path), bytes);
        }
    }
}

std::string checkOf(const std::string& logDir, const core::Settings& settings, const core::RunContext& context)
{
    const core::Case subject({{{.directory = core::diskDirectory(logDir, true)}}}, {.settings = settings}, context);
    const core::Assessment result = core::assessAndAdvise(subject, {}, context);
    std::string all = core::findingsJson(result.findings, {});
    all += fmt::format("\n{} {} {}", result.scanned.bytes, result.scanned.batches, result.scanned.records);
    core::JsonWriter verdict(all);
    core::writeVerdict(verdict, result);
    for (const core::Step& step : result.steps) {
        all += '\n' + core::english(step.text) + core::english(step.loses);
    }
    return all;
}

std::string surveyOf(const std::string& logDir, core::OffsetSpan digested, const core::RunContext& context)
{
    const auto directory = core::diskDirectory(logDir, true);
    core::ReplicaFiles replica{
        core::glancePartition(directory, "orders-0", core::readRoot(*directory).value()).value()};
    const std::int64_t start = replica.files.segments.front().base.value;
    const auto state =
        core::surveyReplica(replica, {.digested = {digested.from + start, digested.to + start}}, context);

    std::string all = fmt::format("{} {} {}", state.value().end.value, state->holes.size(), state->transactional);
    for (const core::BatchRun& run : replica.runs) {
        all += fmt::format("\n{} {} {} {} {}", run.pos, run.bytes, run.offsets.to.value, run.epoch, run.isSingleBatch);
    }
    for (const core::BlockDigest& block : replica.blocks) {
        all += fmt::format("\n{} {}", block.block, block.digest);
    }
    return all;
}

std::string producersIn(const std::string& logDir, const core::RunContext& context)
{
    const auto directory = core::diskDirectory(logDir, true);
    const auto partition = core::glancePartition(directory, "orders-0", core::readRoot(*directory).value()).value();
    const auto table = core::producerTable(partition, partition.segments, context, [](const core::Error&) {}).value();

    std::string all = fmt::format("{} {}", table.ids, table.newByDay.size());
    for (const core::ProducerUse& use : table.producers) {
        all += fmt::format("\n{} {} {} {} {} {} {} {}", use.producerId, use.firstEpoch, use.lastEpoch, use.batches,
                           use.records, use.bytes, use.mostRecords, use.markers);
        all += fmt::format(" {} {} {} {} {} {} {}", use.transactional, use.idempotent, use.styles.size(),
                           use.firstOffset->value, use.lastOffset->value,
                           use.firstTime.value_or(core::TimestampMs{}).value,
                           use.lastTime.value_or(core::TimestampMs{}).value);
    }
    return all;
}

/// Empty, or both texts around the place where they part.
QString differenceOf(const std::string& actual, const std::string& expected)
{
    const auto at = static_cast<std::size_t>(std::ranges::mismatch(actual, expected).in1 - actual.begin());
    const std::size_t from = at - std::min<std::size_t>(at, 300);
    return actual == expected
               ? QString()
               : QString::fromStdString(actual.substr(from, 500) + "\n---\n" + expected.substr(from, 500));
}

} // namespace

class TestSegmentSummaries : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void giveTheResultsOfTheFiles_data()
    {
        QTest::addColumn<int>("round");
        for (int round = 0; round < (isFullRun() ? 300 : 12); ++round) {
            QTest::addRow("%d", round) << round;
        }
    }

    void giveTheResultsOfTheFiles()
    {
        QFETCH(int, round);
        RandomLog random(round);
        FileMap files = eventfulLog(random);
        damageLogs(files, random);
        const QTemporaryDir folder;
        const std::string logDir = folder.path().toStdString();
        writeFiles(logDir, files);

        const core::RunContext reading{.threads = 1};
        const core::RunContext summarizing = withSummaries();
        checkOf(logDir, {}, summarizing);
        QCOMPARE(producersIn(logDir, summarizing), producersIn(logDir, reading));
        for (const char* const release : {"4.4", round % 3 == 0 ? "1.1" : "3.7"}) {
            const core::Settings settings{.release = core::parseRelease(release).value(),
                                          .releaseSource = core::SettingSource::Given};
            const QString ofCheck =
                differenceOf(checkOf(logDir, settings, summarizing), checkOf(logDir, settings, reading));
            QVERIFY2(ofCheck.isEmpty(), qPrintable(ofCheck));

            const core::OffsetSpan digested{{random.number(9)}, {900 + random.number(10)}};
            QCOMPARE(surveyOf(logDir, digested, summarizing), surveyOf(logDir, digested, reading));

            const auto startBy = [&](const core::RunContext& context) {
                return core::predictStart(core::diskDirectory(logDir, true), {.settings = settings}, context).value();
            };
            const core::StartPrediction summarized = startBy(summarizing);
            const core::StartPrediction read = startBy(reading);
            QVERIFY(filesOf(*summarized.after) == filesOf(*read.after));
            QVERIFY(std::ranges::equal(summarized.partitions, read.partitions, {}, &core::PartitionStart::actions,
                                       &core::PartitionStart::actions));

            changeFilesBesideLogs(logDir, files, random);
        }
    }

    void otherKafkaVersionsReadOnlyTheDamage()
    {
        FaultyBroker broker(BrokerFault::TornByCrash, /*transactional=*/true);
        const core::RunContext context = withSummaries({});
        checkOf(broker.logDir(), {}, context);
        broker.passes();
        for (const char* const release : {"4.0", "3.7", "2.8"}) {
            const core::Settings settings{.release = core::parseRelease(release).value(),
                                          .releaseSource = core::SettingSource::Given};
            checkOf(broker.logDir(), settings, context);
            QCOMPARE(excessOf(broker.passes(), {.damaged = 1}), QString());
        }
    }

    void theProducersAreKnownAfterACheck()
    {
        FaultyBroker broker(BrokerFault::TornTail, /*transactional=*/true);
        const core::RunContext context = withSummaries({});
        checkOf(broker.logDir(), {}, context);
        broker.passes();
        producersIn(broker.logDir(), context);
        QVERIFY(broker.passes().third < Passes::kGlances);
    }

    void aLookupReadsOnlyAroundItsOffset()
    {
        FaultyBroker broker(BrokerFault::TornTail, /*transactional=*/true);
        const core::RunContext context = withSummaries({});
        checkOf(broker.logDir(), {}, context);
        const auto directory = core::diskDirectory(broker.logDir(), true);
        const core::PartitionDir partition =
            core::glancePartition(directory, "orders-0", core::readRoot(*directory).value()).value();
        broker.passes();

        const core::Offset nearEndOfThird{broker.damagedBase - 250};
        const core::LookupResult found = core::findOffset(partition, nearEndOfThird, context).value();
        QVERIFY(found.truth && found.truth->offset == nearEndOfThird && found.truth == found.broker);
        QVERIFY(broker.passes().third < Passes::kGlances);
    }

    void aWriteThatKeepsSizeAndTimeIsNoticed()
    {
        FaultyBroker broker(BrokerFault::CorruptIndex);
        const core::RunContext context = withSummaries({});
        QVERIFY(checkOf(broker.logDir(), {}, context).find("batch-crc-mismatch") == std::string::npos);

        const std::string path = broker.logDir() + "/orders-0/" + segmentName(0, ".log");
        const auto modified = std::filesystem::last_write_time(path);
        const std::uint64_t source = core::openDiskFile(path).value().source();
        ByteVector log = readFile(path);
        flipBit(log, log.size() / 2 + 500);
        const auto isWrittenInNewClockTick = [&] {
            writeFile(path, log);
            std::filesystem::last_write_time(path, modified);
            return core::openDiskFile(path).value().source() != source;
        };
        QTRY_VERIFY(isWrittenInNewClockTick());
        QVERIFY(checkOf(broker.logDir(), {}, context).find("batch-crc-mismatch") != std::string::npos);
    }

    void onlyUnpinnedSummariesMakeRoom()
    {
        const QTemporaryDir folder;
        std::vector<core::FileContent> logs;
        for (const char* const name : {"/a", "/b", "/c", "/d"}) {
            writeFile(folder.path().toStdString() + name, garbage(100));
            logs.push_back(core::openDiskFile(folder.path().toStdString() + name).value());
        }
        core::SegmentSummaries summaries({.memoryBytes = 25'000});
        for (std::size_t i = 0; i < logs.size(); ++i) {
            summaries.keep(logs[i], std::make_shared<const int>(), 10'000);
            summaries.setPinned(logs[i].source(), i != 1);
        }
        QVERIFY(summaries.find<int>(logs[0]) && summaries.find<int>(logs[2]));
        QVERIFY(!summaries.find<int>(logs[1]) && !summaries.find<int>(logs[3]));
    }

    void theCounterSeesMappedAndReadBytes()
    {
        constexpr std::uint64_t kBytes = 1 << 20;
        const QTemporaryDir folder;
        const std::string path = folder.path().toStdString() + "/file";
        writeFile(path, garbage(kBytes));

        core::ReadCounter counter;
        const core::FileContent mapped = core::openDiskFile(path).value();
        QVERIFY(counter.take().empty());
        const std::uint32_t crc = core::crc32c(mapped.bytes());
        QCOMPARE(counter.take()[path], kBytes);

        mapped.giveBack(0, kBytes / 4);
        QCOMPARE(core::crc32c(mapped.bytes()), crc);
        QVERIFY(core::openDiskFile(path, core::FileRange{.pos = 5, .length = 100}));
        QCOMPARE(counter.take()[path], kBytes / 4 + 100);
    }
};

QTEST_GUILESS_MAIN(TestSegmentSummaries)

#include "core/base/checksum.h"
#include "tst_segment_summaries.moc"
