#include <QtTest>
#undef slots // IndexView has a function of that name

#include <filesystem>
#include <fmt/format.h>
#include <fstream>
#include <sstream>

#include "core/records/statistics/index_density.h"
#include "core/report/indexes/batch_locator.h"
#include "core/report/indexes/index_picture.h"
#include "tests/support/cases/dumped_logs.h"
#include "tests/support/checked.h"
#include "tests/support/damage.h"
#include "tests/support/walked.h"

using namespace core;

namespace {

constexpr const char* kFirst = "00000000000000000000";

// "offset: 12 position: 4711" or "timestamp: 17 offset: 12", as Kafka's dump tool prints index entries.
std::vector<std::pair<std::int64_t, std::int64_t>> dumpedEntries(const std::string& path, const std::string& first)
{
    std::vector<std::pair<std::int64_t, std::int64_t>> entries;
    std::ifstream in(path);
    for (std::string line; std::getline(in, line);) {
        std::istringstream words(line);
        std::string name;
        std::string other;
        std::int64_t a = 0;
        std::int64_t b = 0;
        if (words >> name >> a >> other >> b && name == first) {
            entries.emplace_back(a, b);
        }
    }
    return entries;
}

IndexDensity densityOf(const PartitionDir& partition, std::size_t segment = 0, std::size_t columns = 100,
                       const Settings& settings = {})
{
    Result<IndexDensity> density =
        indexDensity(partition, partition.segments[segment], settings, columns, test::withThreads(1));
    if (!density) {
        throw std::runtime_error(density.error().detail);
    }
    return std::move(density).value();
}

test::PartitionBuilder manyBatches()
{
    test::PartitionBuilder builder;
    test::SegmentBuilder& segment = builder.segment();
    for (int i = 0; i < 500; ++i) {
        segment.records(2, 300);
    }
    return builder;
}

IndexHealth healthOf(const PartitionDir& partition)
{
    std::vector<SegmentGlance> glances(partition.segments.size());
    std::ranges::transform(partition.segments, glances.begin(),
                           [&](const Segment& each) { return glanceSegment(partition, each); });
    return indexHealth(partition, glances, glanceLogEnd(partition), test::checked(partition).findings);
}

} // namespace

class TestInsightIndexDensity : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void fixturesAreAsDense();
    void theFirstAndLastStretchCount();
    void aGapWithoutEntryIsSparse();
    void zeroTailsAreNoEntries();
    void fullnessFollowsTheSpacing();
    void aMissingIndexIsOneStretch();
    void anUnreadableIndexIsAnError();
    void hostileEntriesDoNoHarm();
    void aProfileKeepsTheLargestGapAtAnyResolution();
    void everyWrongEntryIsNamed();
    void aCopiedIndexNamesItsSegment();
    void batchesAreFoundWithoutTheIndex();
};

void TestInsightIndexDensity::fixturesAreAsDense()
{
    std::size_t entries = 0;
    for (const test::DumpedLog& log : test::dumpedLogs()) {
        const std::string stem = log.dump.substr(0, log.dump.size() - std::string("log.txt").size());
        if (!std::filesystem::exists(stem + "index.txt")) {
            continue;
        }
        const PartitionDir partition = test::glanced(log.logDir, log.dir);
        const auto segment =
            std::ranges::find(partition.segments, log.file, [](const Segment& s) { return s.log.name; });
        if (segment == partition.segments.end()) {
            continue; // a .log of another state
        }
        const auto dumped = dumpedEntries(stem + "index.txt", "offset:");
        const auto number = static_cast<std::size_t>(segment - partition.segments.begin());
        const IndexDensity density = densityOf(partition, number);
        const bool nothing = dumped.size() == 1 && dumped[0].second == 0; // how the tool prints an empty index
        QCOMPARE(density.offsetFill.entries, nothing ? 0 : dumped.size());
        std::vector<std::int64_t> spacings;
        std::int64_t previous = 0;
        std::int64_t largest = 0;
        for (const auto& [offset, position] : dumped) {
            if (!nothing) {
                spacings.push_back(position - previous);
                largest = std::max(largest, position - previous);
                previous = position;
            }
        }
        largest = std::max(largest, static_cast<std::int64_t>(segment->log.size) - previous);
        std::ranges::sort(spacings);
        QCOMPARE(density.largestSpacing, largest);
        if (!spacings.empty()) {
            QCOMPARE(density.medianSpacing, spacings[(spacings.size() + 1) / 2 - 1]);
            QCOMPARE(density.p95Spacing, spacings[(spacings.size() * 95 + 99) / 100 - 1]);
        }
        if (std::filesystem::exists(stem + "timeindex.txt")) {
            const auto times = dumpedEntries(stem + "timeindex.txt", "timestamp:");
            const bool noTimes = times.size() == 1 && density.timeFill.entries == 0;
            QCOMPARE(density.timeFill.entries, noTimes ? 0 : times.size());
        }
        entries += dumped.size();
    }
    QVERIFY(entries > 1'000);
}

void TestInsightIndexDensity::theFirstAndLastStretchCount()
{
    const test::PartitionBuilder builder = manyBatches();
    const PartitionDir partition = test::glanced(builder);
    const IndexDensity density = densityOf(partition, 0, 10'000'000);
    QCOMPARE(density.interval, 4096);
    QVERIFY(!density.spacing.empty());
    QCOMPARE(density.spacing.front().x, 0);
    const OffsetIndexView index(openFile(partition, std::string(kFirst) + ".index").value().bytes(), {0});
    QCOMPARE(density.spacing.front().max, index.at(0).position);
    const std::int64_t tail = static_cast<std::int64_t>(partition.logBytes()) - index.at(index.slots() - 1).position;
    QCOMPARE(density.spacing.back().min, tail);
    // With a column for every byte each byte has the length of the stretch that it lies in.
    QCOMPARE(density.spacing.size(), partition.logBytes());
    QCOMPARE(density.spacing[static_cast<std::size_t>(index.at(3).position)].max,
             index.at(4).position - index.at(3).position);
}

void TestInsightIndexDensity::aGapWithoutEntryIsSparse()
{
    const test::PartitionBuilder builder = manyBatches();
    test::FileMap files = builder.files();
    test::ByteVector& index = files.at(builder.path(0, ".index"));
    const OffsetIndexView whole(index, {0});
    const std::int32_t from = whole.at(9).position;
    const std::int32_t to = whole.at(40).position;
    test::removeRange(index, 10 * 8, 30 * 8);
    const IndexDensity density = densityOf(test::glanced(files, builder.dir()));
    QCOMPARE(density.largestSpacing, to - from);
}

void TestInsightIndexDensity::zeroTailsAreNoEntries()
{
    test::PartitionBuilder builder = manyBatches();
    const IndexDensity trimmed = densityOf(test::glanced(builder));
    test::IndexOptions options;
    options.offsetIndexBytes = 65'536;
    options.timeIndexBytes = 65'532;
    builder.indexOptions(options);
    const IndexDensity density = densityOf(test::glanced(builder));
    QCOMPARE(density.offsetFill.entries, trimmed.offsetFill.entries);
    QCOMPARE(density.offsetFill.slots, std::size_t{8192});
    QCOMPARE(density.timeFill.slots, std::size_t{5461});
    QCOMPARE(density.spacing, trimmed.spacing);
}

void TestInsightIndexDensity::fullnessFollowsTheSpacing()
{
    const PartitionDir partition = test::glanced(manyBatches());
    Settings settings;
    settings.segmentIndexBytes = 1000;
    const IndexDensity density = densityOf(partition, 0, 100, settings);
    QCOMPARE(density.offsetFill.capacity, std::size_t{125});
    QCOMPARE(density.timeFill.capacity, std::size_t{83});
    QCOMPARE(*density.offsetFill.fullAtLogBytes, partition.logBytes() * 125 / density.offsetFill.entries);
}

void TestInsightIndexDensity::aMissingIndexIsOneStretch()
{
    const test::PartitionBuilder builder = manyBatches();
    test::FileMap files = builder.files();
    files.erase(builder.path(0, ".index"));
    files.erase(builder.path(0, ".timeindex"));
    const PartitionDir partition = test::glanced(files, builder.dir());
    const IndexDensity density = densityOf(partition);
    QCOMPARE(density.largestSpacing, static_cast<std::int64_t>(partition.logBytes()));
    QVERIFY(!density.offsetFill.fullAtLogBytes && density.timeSteps.empty());
    QCOMPARE(density.medianSpacing, 0);
}

void TestInsightIndexDensity::anUnreadableIndexIsAnError()
{
    const test::PartitionBuilder builder = manyBatches();
    test::FileMap files = builder.files();
    PartitionDir partition = test::glanced(builder);
    files.erase(builder.path(0, ".timeindex"));
    partition.directory = memoryDirectory(files);
    const Result<IndexDensity> density = indexDensity(partition, partition.segments[0], {}, 100, test::withThreads(1));
    QVERIFY(!density);
    QCOMPARE(density.error().code, Errc::Io);
}

void TestInsightIndexDensity::hostileEntriesDoNoHarm()
{
    const test::PartitionBuilder builder = manyBatches();
    for (const int fill : {0x01, 0x7f, 0x80, 0xff}) {
        test::FileMap files = builder.files();
        for (const char* suffix : {".index", ".timeindex"}) {
            std::ranges::fill(files.at(builder.path(0, suffix)), static_cast<std::byte>(fill));
        }
        const IndexDensity density = densityOf(test::glanced(files, builder.dir()));
        QVERIFY(density.spacing.size() <= 100 && density.entryOffsets.size() <= 100);
    }
    test::FileMap files = builder.files();
    files.at(builder.path(0, ".index")) = test::garbage(80'000);
    files.at(builder.path(0, ".timeindex")) = test::garbage(120'001);
    const IndexDensity density = densityOf(test::glanced(files, builder.dir()));
    QVERIFY(density.timeSteps.size() <= 100);
}

void TestInsightIndexDensity::aProfileKeepsTheLargestGapAtAnyResolution()
{
    const test::PartitionBuilder builder = manyBatches();
    test::FileMap files = builder.files();
    test::ByteVector& index = files.at(builder.path(0, ".index"));
    const OffsetEntry from = OffsetIndexView(index, {0}).at(9);
    const OffsetEntry to = OffsetIndexView(index, {0}).at(12);
    test::removeRange(index, 10 * kOffsetEntryBytes, 2 * kOffsetEntryBytes);
    test::patch32(index, 30 * kOffsetEntryBytes, 990); // out of order, so it must not hide the entries after it
    const PartitionDir partition = test::glanced(files, builder.dir());
    const IndexHealth health = healthOf(partition);
    for (const std::size_t buckets : {1UL, 3UL, 20UL, 5000UL}) {
        const IndexProfile profile = indexProfile(partition, health.segments[0], {}, {.buckets = buckets}, {}).value();
        const std::vector<IndexSpan>& gaps = profile.of(IndexFile::OffsetIndex).actual;
        QVERIFY(gaps.size() <= 2 * buckets + 1);
        const IndexSpan largest = std::ranges::max(gaps, {}, &IndexSpan::largestGap);
        QCOMPARE(largest.largestGap, to.position - from.position);
        QVERIFY(largest.from <= from.offset.value && largest.to >= to.offset.value);
        for (const double width : {1.0, 30.0, 3000.0}) {
            const IndexPicture picture = indexPicture(health, [&](std::size_t) { return &profile; }, {}, 4096,
                                                      {0, 1000, 0, width, [width](std::int64_t offset) {
                                                           return static_cast<double>(offset) * width / 1000;
                                                       }});
            const IndexPicture::Lane& lane = picture.of(IndexFile::OffsetIndex);
            QCOMPARE(std::ranges::max(lane.actual, {}, &IndexPicture::Bar::largestGap).largestGap, largest.largestGap);
            QVERIFY(lane.wrong.at(0).right - lane.wrong.at(0).left >= 4);
            QCOMPARE(picture.pins.size(), std::size_t{1});
        }
    }
}

void TestInsightIndexDensity::everyWrongEntryIsNamed()
{
    constexpr std::size_t kNamed = 2 * (kMostPlaces + kMostEntryRuns); // every second entry is wrong
    test::PartitionBuilder builder;
    builder.indexOptions({.interval = 0});
    test::SegmentBuilder& segment = builder.segment();
    for (std::size_t i = 0; i < kNamed + 50; ++i) {
        segment.records(1);
    }
    test::FileMap files = builder.files();
    test::ByteVector& index = files.at(builder.path(0, ".index"));
    for (std::size_t slot = 0; slot < kNamed + 20; slot += 2) {
        test::patch32(index, slot * kOffsetEntryBytes + 4, OffsetIndexView(index, {0}).at(slot).position + 1);
    }
    const IndexFileHealth file = healthOf(test::glanced(files, builder.dir())).segments[0].of(IndexFile::OffsetIndex);
    QCOMPARE(file.wrong, kNamed / 2 + 10);
    QCOMPARE(file.listedUpTo, kNamed - 1);
    for (std::size_t slot = 0; slot < kNamed; ++slot) {
        QCOMPARE(file.anyWrong(slot, slot + 1), slot % 2 == 0);
    }
    QCOMPARE(file.nextProblem(500, 1), 502U);
    QCOMPARE(file.nextProblem(500, -1), 498U);
}

void TestInsightIndexDensity::aCopiedIndexNamesItsSegment()
{
    test::PartitionBuilder builder = manyBatches();
    test::SegmentBuilder& second = builder.segment();
    for (int i = 0; i < 500; ++i) {
        second.records(2, 307);
    }
    test::FileMap files = builder.files();
    files.at(builder.path(1000, ".index")) = files.at(builder.path(0, ".index"));
    const PartitionDir partition = test::glanced(files, builder.dir());
    IndexHealth health = healthOf(partition);
    nameCopiedIndexes(health, partition);
    QCOMPARE(english(health.segments[1].of(IndexFile::OffsetIndex).detail), "belongs to segment 0");
}

void TestInsightIndexDensity::batchesAreFoundWithoutTheIndex()
{
    test::SegmentBuilder segment;
    for (int i = 0; i < 300; ++i) {
        segment.records(3, i == 100 ? 70'000 : 100).gap(i % 7 == 0 ? 2 : 0);
    }
    const std::vector<test::PlacedBatch>& batches = segment.batches();
    test::ByteVector log = segment.log();
    test::zeroRange(log, batches[200].pos, batches[230].pos - batches[200].pos);
    const BatchLocator locator(FileContent::ofMemory(log), {});
    for (std::size_t i = 0; i < batches.size(); ++i) {
        const bool lost = i >= 200 && i < 230;
        for (const std::size_t position : {batches[i].pos, batches[i].end() - 1}) {
            const std::optional<BatchHeader> found = locator.containing(static_cast<std::int64_t>(position));
            QCOMPARE(found ? found->baseOffset.value : -1, lost ? -1 : batches[i].baseOffset);
        }
        QCOMPARE(locator.reaching({batches[i].lastOffset})->baseOffset.value, batches[lost ? 230 : i].baseOffset);
    }
    QVERIFY(!locator.containing(-1) && !locator.containing(std::ssize(log)) &&
            !locator.reaching({segment.nextOffset()}));
}

QTEST_APPLESS_MAIN(TestInsightIndexDensity)
#include "tst_insight_index_density.moc"
