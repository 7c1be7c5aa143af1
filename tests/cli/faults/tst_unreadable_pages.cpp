// Commands on a disk with bad sectors. What they should say follows from where the builder has put each batch.

#include <QTemporaryDir>
#include <QtTest>

#include <filesystem>

#include "core/io/disk_file.h"
#include "core/report/bytes/byte_rows.h"
#include "tests/cli/check_answer.h"
#include "tests/support/bytes.h"
#include "tests/support/failing_pages.h"
#include "tests/support/partition_builder.h"
#include "tests/support/sample.h"

namespace {

using OffsetNumbers = std::set<std::int64_t>;
using PageNumbers = std::set<std::uint64_t>;

constexpr int kExitOfReadError = 3;

void addOffsetNumbers(OffsetNumbers& offsets, std::int64_t first, std::int64_t last)
{
    for (std::int64_t offset = first; offset <= last; ++offset) {
        offsets.insert(offset);
    }
}

PageNumbers pagesBetween(std::uint64_t from, std::uint64_t to)
{
    PageNumbers pages;
    for (std::uint64_t page = from; page < to; ++page) {
        pages.insert(page);
    }
    return pages;
}

/// A log dir with one partition.
struct SectorBench {
    QTemporaryDir scratch;
    std::string root = scratch.path().toStdString() + "/logs";
    std::string copy = scratch.path().toStdString() + "/copy";
    test::PartitionBuilder partition;

    void write() const { test::writeFiles(root, partition.files()); }
    std::string file(std::int64_t base, const char* suffix) const { return root + '/' + partition.path(base, suffix); }
    test::CheckAnswer check() const { return test::CheckAnswer(test::runCli({"check", root, "--json"})); }
};

/// What is left of a segment whose `pages` fail.
struct ReadableRest {
    ReadableRest(const test::SegmentBuilder& segment, const PageNumbers& pages)
    {
        for (const test::PlacedBatch& batch : segment.batches()) {
            const auto next = pages.lower_bound(batch.pos / core::systemPageBytes());
            if (next != pages.end() && *next * core::systemPageBytes() < batch.end()) {
                addOffsetNumbers(lost, batch.baseOffset, batch.lastOffset);
            } else {
                const core::Bytes bytes = core::Bytes(segment.log()).subspan(batch.pos, batch.size);
                log.insert(log.end(), bytes.begin(), bytes.end());
                ++batches;
            }
        }
    }
    OffsetNumbers lost;
    test::ByteVector log;
    int batches = 0;
};

} // namespace

class TestUnreadablePages : public QObject {
    Q_OBJECT

    static void verifyCheck(const SectorBench& disk, const PageNumbers& pages, const ReadableRest& left)
    {
        const test::CheckAnswer answer = disk.check();
        QVERIFY(answer.json().at("verdict").at("complete") == false);
        QVERIFY(answer.json().dump().find(R"("state":"safe")") == std::string::npos);
        for (const test::Json& finding : answer.json().at("findings")) {
            QVERIFY2(finding.at("id") == "file-read-error" || finding.at("severity") == "info", finding.dump().c_str());
        }
        const test::Json evidence = answer.evidence("file-read-error");
        QVERIFY(evidence.at("from") == *pages.begin() * core::systemPageBytes());
        QVERIFY(evidence.at("firstOffset") == *left.lost.begin() && evidence.at("lostOffsets") == left.lost.size());

        OffsetNumbers stated;
        for (const test::Json& range : answer.json().at("accounts").at(0).at("ranges")) {
            if (range.at("state") != "readable") {
                QVERIFY2(range.at("state") == "unreadable", range.dump().c_str());
                addOffsetNumbers(stated, range.at("firstOffset"), range.at("lastOffset"));
            }
        }
        QVERIFY(stated == left.lost);
    }

    static void verifyListings(const SectorBench& disk, std::int64_t base, const ReadableRest& left)
    {
        core::forgetUnreadablePages();
        const test::CliRun records = test::runCli({"records", disk.root + "/orders-0", "--json"});
        QCOMPARE(records.exitCode, kExitOfReadError);
        const test::Json rows = records.json().at("rows");
        OffsetNumbers unlisted;
        addOffsetNumbers(unlisted, 0, disk.partition.nextOffset() - 1);
        for (const test::Json& row : rows) {
            QVERIFY(!row.contains("offset") || unlisted.erase(row.at("offset").get<std::int64_t>()) == 1);
        }
        QVERIFY(unlisted == left.lost);

        core::forgetUnreadablePages();
        const test::CliRun dump = test::runCli({"dump", disk.file(base, ".log")});
        QCOMPARE(dump.exitCode, kExitOfReadError);
        QCOMPARE(QByteArray::fromStdString(dump.out).count("isvalid: true"), left.batches);
        QCOMPARE(dump.out.find("isvalid: false"), std::string::npos);
    }

    static void verifySalvage(const SectorBench& disk, std::int64_t base, const ReadableRest& left, bool ofLogDir)
    {
        core::forgetUnreadablePages();
        const std::string source = ofLogDir ? disk.root : disk.root + "/orders-0";
        const test::CliRun salvage =
            test::runCli({"salvage", source, "-o", disk.copy, "--config", "cleanup.policy=delete", "--yes", "--json"});
        QVERIFY2(salvage.exitCode == kExitOfReadError && salvage.json().contains("output"), salvage.err.c_str());
        const std::string log = disk.copy + (ofLogDir ? "/orders-0/" : "/") + test::segmentName(base, ".log");
        QVERIFY(left.log.empty() ? !std::filesystem::exists(log) : test::sameBytes(test::readFile(log), left.log));

        const test::Json lost = salvage.json().at("plans").at(0).at("lost");
        OffsetNumbers stated;
        for (const test::Json& range : lost) {
            addOffsetNumbers(stated, range.at("from"), range.at("to").get<std::int64_t>() - 1);
        }
        QVERIFY2(stated == left.lost, lost.dump().c_str());
    }

    static void verifyAll(const SectorBench& disk, const test::SegmentBuilder& segment, const PageNumbers& pages,
                          bool salvagesLogDir)
    {
        disk.write();
        const test::FailingPages failing(disk.file(segment.base(), ".log"), pages);
        const ReadableRest left(segment, pages);
        verifyCheck(disk, pages, left);
        verifyListings(disk, segment.base(), left);
        verifySalvage(disk, segment.base(), left, salvagesLogDir);
    }

private Q_SLOTS:
    void randomPages_data()
    {
        QTest::addColumn<int>("seed");
        test::Sample sample(12);
        for (int seed = 0; seed < 240; ++seed) {
            if (!sample.skips()) {
                QTest::addRow("%d", seed) << seed;
            }
        }
    }

    void randomPages()
    {
        QFETCH(int, seed);
        std::mt19937_64 random(static_cast<std::uint64_t>(seed));
        // Read plainly, mapped, and split for threads.
        constexpr std::array<std::size_t, 5> kSizes{20'000, 50'000, 100'000, 200'000, 2'200'000};
        const std::size_t size = kSizes.at(random() % kSizes.size());

        SectorBench disk;
        const std::uint64_t segmentsBefore = random() % 3;
        for (std::uint64_t i = 0; i < segmentsBefore; ++i) {
            disk.partition.segment().records(3);
        }
        test::SegmentBuilder& segment = disk.partition.segment();
        while (segment.log().size() < size) {
            // A batch whose values are zeros keeps a valid checksum if a page of them reads as zeros.
            const std::size_t bytes = random() % (size / 20);
            const test::BuiltRecord record{.value = std::string(bytes, random() % 2 == 0 ? 'x' : '\0')};
            segment.batch({.records = std::vector(1 + random() % 3, record)});
        }
        if (segmentsBefore < 2) {
            disk.partition.segment().records(3);
        }

        PageNumbers pages;
        for (std::uint64_t count = 1 + random() % 6; count > 0; --count) {
            pages.insert(random() % ((segment.log().size() - 1) / core::systemPageBytes() + 1));
        }
        verifyAll(disk, segment, pages, seed % 2 == 0);
    }

    /// No checksum covers the base offset and the length.
    void aBatchThatBeginsAtTheEdgeOfThePage()
    {
        const std::size_t page = core::systemPageBytes();
        const std::size_t overhead = test::SegmentBuilder().records(1, page).log().size() - page;
        for (const std::size_t bytesInFirstPage : {0U, 8U, 11U}) {
            for (const std::uint64_t failing : {0U, 1U}) {
                SectorBench disk;
                test::SegmentBuilder& segment = disk.partition.segment();
                segment.records(1, page - overhead - bytesInFirstPage).records(2, 400).records(2, 40'000).records(2);
                verifyAll(disk, segment, {failing}, true);
            }
        }
    }

    void aPageIsTriedAtMostTwice()
    {
        SectorBench disk;
        disk.partition.segment().records(9, 1000).records(9, 1000);
        disk.write();
        const test::FailingPages failing(disk.file(0, ".log"), {0});
        QCOMPARE(test::runCli({"report", disk.root, "-o", "-"}).exitCode, kExitOfReadError);
        QVERIFY(failing.failedReads() <= 2);
    }

    void aLongRunIsMeasuredWithFewTries()
    {
        constexpr std::uint64_t kPages = 4096;
        const std::uint64_t page = core::systemPageBytes();
        SectorBench disk;
        disk.partition.segment().records(3);
        disk.write();
        const std::string noHoles(kPages * page, 'x');
        for (const core::ByteSpan pages : {core::ByteSpan{0, kPages}, core::ByteSpan{77, 3001}}) {
            test::writeFile(disk.file(0, ".log"), std::as_bytes(std::span(noHoles)));
            const test::FailingPages failing(disk.file(0, ".log"), pagesBetween(pages.from, pages.to));
            const core::FileContent log = core::openDiskFile(disk.file(0, ".log")).value();
            QVERIFY(core::failsToRead(log, {1000 * page, 1000 * page + 1}));
            const std::vector<core::ByteSpan> runs = log.unreadableIn({0, log.size()});
            QVERIFY(runs.size() == 1 && runs[0].from == pages.from * page && runs[0].to == pages.to * page);
            QVERIFY(failing.failedReads() < 64);
        }
    }

    void aWhollyUnreadableSegment()
    {
        SectorBench disk;
        const test::SegmentBuilder& segment = disk.partition.segment().records(40, 1000).records(40, 1000);
        disk.partition.segment().records(3);
        verifyAll(disk, segment, pagesBetween(0, 32), true);
    }

    void corruptionBesideItIsReportedAndCopied()
    {
        SectorBench disk;
        const auto& segment = disk.partition.segment().records(1, 70'000).records(3).records(3).records(3);
        disk.write();
        test::flipBitKeepingTime(disk.file(0, ".log"), segment.batches().at(2).end() - 5);
        const test::FailingPages failing(disk.file(0, ".log"), {0});
        QVERIFY(disk.check().evidence("batch-crc-mismatch").at("baseOffset") == 4);
        test::runCli({"salvage", disk.root, "-o", disk.copy, "--yes"});
        QVERIFY(test::CheckAnswer(test::runCli({"check", disk.copy, "--json"})).has("batch-crc-mismatch"));
    }

    void aLostEndAboveTheWatermarkShowsInTheCopy_data()
    {
        QTest::addColumn<int>("firstPage");
        QTest::addColumn<bool>("hasIndexes");
        QTest::addColumn<QString>("policy");
        QTest::newRow("indexed") << 5 << true << "delete";
        QTest::newRow("compacted") << 5 << true << "compact";
        QTest::newRow("whole segment") << 0 << true << "delete";
        QTest::newRow("not indexed") << 5 << false << "delete";
    }

    void aLostEndAboveTheWatermarkShowsInTheCopy()
    {
        QFETCH(int, firstPage);
        QFETCH(bool, hasIndexes);
        QFETCH(QString, policy);
        const std::string config = "--config=cleanup.policy=" + policy.toStdString();
        SectorBench disk;
        disk.partition.cleanMarker(false).recoveryPoint(3).highWatermark(3).segment().records(3);
        test::SegmentBuilder& segment = disk.partition.segment();
        for (int i = 0; i < 5; ++i) {
            segment.records(2, core::systemPageBytes());
        }
        disk.write();
        if (!hasIndexes) {
            test::writeFile(disk.file(3, ".index"), {});
            test::writeFile(disk.file(3, ".timeindex"), {});
        }

        const PageNumbers pages = pagesBetween(static_cast<std::uint64_t>(firstPage), 11);
        const test::FailingPages failing(disk.file(3, ".log"), pages);
        const OffsetNumbers lost = ReadableRest(segment, pages).lost;
        const std::string said = test::runCli({"salvage", disk.root, "-o", disk.copy, config, "--yes"}).out;
        QVERIFY2(said.find("from offset " + std::to_string(*lost.begin())) != std::string::npos, said.c_str());
        QCOMPARE(said.find("no complete batch"), std::string::npos);

        const test::Json ofCopy = test::runCli({"check", disk.copy, config, "--json"}).json();
        const test::Json& affected = ofCopy.at("verdict").at("affected").at(0);
        // Of a segment that is gone as a whole, the indexes prove the offsets, and the open end follows those.
        QVERIFY2(affected.at("openEnd") == (firstPage == 0 ? *lost.rbegin() + 1 : *lost.begin()),
                 affected.dump().c_str());
        if (hasIndexes) {
            QVERIFY(disk.check().evidence("file-read-error").at("lostOffsets") == lost.size());
            QVERIFY2(affected.at("entries").at(0).at("count") == lost.size(), affected.dump().c_str());
        }
    }

    void compareAndStatsCallNothingCorrupt()
    {
        SectorBench disk;
        const auto& segment = disk.partition.segment().records(1).records(1, 3 * core::systemPageBytes()).records(1);
        disk.write();
        test::writeFiles(disk.copy, disk.partition.files());
        const std::string sick = disk.root + "/orders-0";
        const std::string other = disk.copy + "/orders-0";
        const auto verify = [&segment](std::vector<std::string> command) {
            const test::CliRun run = test::runCli(command);
            QCOMPARE(run.exitCode, kExitOfReadError);
            const QByteArray text = QByteArray::fromStdString(run.out).toLower().replace("corrupt or could not", "");
            QVERIFY2(!text.contains("corrupt") && !text.contains("lost"), run.out.c_str());

            command.emplace_back("--json");
            const std::string member = R"("unreadableBytes":)" + std::to_string(segment.batches().at(1).size);
            QVERIFY(test::runCli(command).out.find(member) != std::string::npos);
        };

        const test::FailingPages failing(disk.file(0, ".log"), {1});
        verify({"stats", sick});
        const test::Json ofIntact = test::runCli({"stats", sick, other, "--json"}).json().at("rows");
        QCOMPARE(ofIntact.size(), 1U);
        QCOMPARE(ofIntact.at(0).at("path"), other);
        verify({"compare", sick, other});
        verify({"compare", other, sick});
        const test::FailingPages failingToo(disk.copy + '/' + disk.partition.path(0, ".log"), {1});
        verify({"compare", sick, other});
    }

    void otherFilesAreRebuiltOrLeftOut()
    {
        SectorBench disk;
        disk.partition.segment().records(9, 1000).records(9, 1000);
        disk.partition.segment().records(3);
        disk.write();
        for (const std::string& file :
             {disk.partition.path(0, ".index"), disk.partition.path(0, ".timeindex"),
              std::string("orders-0/leader-epoch-checkpoint"), std::string("replication-offset-checkpoint")}) {
            const test::FailingPages failing(disk.root + '/' + file, {0});
            QVERIFY(disk.check().evidence("file-read-error").at("bytes") == disk.partition.files().at(file).size());

            std::filesystem::remove_all(disk.copy);
            QCOMPARE(test::runCli({"salvage", disk.root, "-o", disk.copy, "--yes"}).exitCode, kExitOfReadError);
            for (const auto& [name, bytes] : disk.partition.files()) {
                const std::string copied = disk.copy + '/' + name;
                const bool isLeftOut = name == file && !file.ends_with("index");
                QVERIFY2(isLeftOut ? !std::filesystem::exists(copied) : test::sameBytes(test::readFile(copied), bytes),
                         name.c_str());
            }
        }
    }

    void retentionIsUnknownWithoutTheTimeIndex()
    {
        SectorBench disk;
        disk.partition.segment().records(3);
        disk.partition.segment().records(3);
        disk.write();
        const test::FailingPages failing(disk.file(0, ".timeindex"), {0});
        const test::CliRun run = test::runCli({"retention", disk.root + "/orders-0"});
        QCOMPARE(run.exitCode, kExitOfReadError);
        QVERIFY(run.out.find("deletes") == std::string::npos && run.err.find("is unknown") != std::string::npos);
    }

    void byteRowsShowNoZerosForThePage()
    {
        const std::uint64_t page = core::systemPageBytes();
        SectorBench disk;
        disk.partition.segment().records(1, 3 * page).records(1);
        disk.write();
        const test::FailingPages failing(disk.file(0, ".log"), {1});
        const auto open = [&disk](std::size_t, const core::RunContext&) -> core::Result<core::RecordList::Shared> {
            const auto files = core::glancePartition(core::diskDirectory(disk.root, true), "orders-0", nullptr);
            return std::make_shared<const core::ListedPartition>("orders-0", files.value(),
                                                                 core::InternalDecoder("orders"));
        };
        const core::ByteRowReader reader(
            std::make_shared<core::RecordList>(std::vector<std::string>{"orders-0"}, open));
        const std::vector<core::ByteBlock> blocks = reader.read({.rowsAfter = 20}, {}).value().blocks;

        const auto kindOfBlock = [](const core::ByteBlock& block) { return block.id.kind; };
        const auto found = std::ranges::find(blocks, core::BlockKind::Unreadable, kindOfBlock);
        QVERIFY(found != blocks.end() && found->pos == page && found->length == page);
        QVERIFY(found->rows.at(0).bytes.empty() && blocks.back().offset == core::Offset{1});
    }
};

QTEST_GUILESS_MAIN(TestUnreadablePages)
#include "tst_unreadable_pages.moc"
