// Holes in sparse segments are skipped, with the same result as written zeros.

#include <QTemporaryDir>
#include <QTest>

#include <filesystem>
#include <fstream>

#include "core/format/last_indexed.h"
#include "core/io/disk_file.h"
#include "core/storage/segment/walk.h"
#include "tests/support/bytes.h"
#include "tests/support/segment_builder.h"

class TestSparseLogs : public QObject {
    Q_OBJECT

private Q_SLOTS:
    // A batch starts with zeros, so its first bytes can lie in the hole.
    void theBatchAfterAHoleIsFound_data()
    {
        QTest::addColumn<unsigned>("bytesInHole");
        QTest::newRow("aligned") << 0U;
        QTest::newRow("base offset") << 8U;
        QTest::newRow("part of the length") << 11U;
    }
    void theBatchAfterAHoleIsFound()
    {
        QFETCH(unsigned, bytesInHole);
        constexpr std::uint64_t kHoleEnd = std::uint64_t{64} << 20;
        const std::string batch = test::asText(test::SegmentBuilder().records(1).log());
        const QTemporaryDir folder;
        const std::string path = folder.filePath(QStringLiteral("sparse.log")).toStdString();
        (std::ofstream(path) << batch).seekp(kHoleEnd) << batch.substr(bytesInHole);
        std::filesystem::resize_file(path, 2 * kHoleEnd);

        const core::FileContent log = core::openDiskFile(path).value();
        QCOMPARE(log.skipHole(1), 1U);
        QCOMPARE(log.skipHole(kHoleEnd / 2), kHoleEnd);
        QCOMPARE(log.skipHole(kHoleEnd * 3 / 2), log.size());
        QCOMPARE(core::findNextBatch(log, 1, {}), kHoleEnd - bytesInHole);

        const auto walked = core::walkLog(log, {}, {}, [](const core::WalkBlock&) { return true; });
        QCOMPARE(walked.value().batches, 2U);
        QCOMPARE(walked.value().damagedBytes, log.size() - 2 * batch.size());
    }

    void theHoleOfAPreallocatedIndexIsNotRead()
    {
        class Hole : public core::FileContent::Backing {
            void giveBack(std::uint64_t, std::uint64_t) const override {}
            bool changed() const override { return false; }
            std::uint64_t skipHole(std::uint64_t pos) const override { return pos < 16'384 ? pos : UINT64_MAX; }
        };
        test::ByteVector bytes(1 << 20);
        bytes[core::kOffsetEntryBytes * 1500 - 1] = std::byte{1};
        bytes[500'000] = std::byte{1}; // would count if the hole were read
        const core::OffsetIndexView index(core::FileContent(bytes, std::make_shared<Hole>()), core::Offset{0});
        QCOMPARE(index.entries(), 1500U);
    }

    void dataAfterAHoleCountsAsUsed()
    {
        const QTemporaryDir folder;
        const std::string path = folder.filePath(QStringLiteral("sparse.index")).toStdString();
        for (const std::int64_t last : {0, 63, 4095, 4096, 70'001, 9'999'999}) {
            (std::ofstream(path) << 'a').seekp(last) << 'z';
            std::filesystem::resize_file(path, 10'000'000);
            const core::FileContent file = core::openDiskFile(path).value();
            QCOMPARE(static_cast<std::int64_t>(file.usedBytes()), last + 1);
            test::ByteVector copy(file.bytes().begin(), file.bytes().end());
            QVERIFY(core::haveSameBytes(file, core::FileContent::ofMemory(copy)));
            copy[8'000'000] = std::byte{1};
            QVERIFY(!core::haveSameBytes(file, core::FileContent::ofMemory(copy)));
        }
    }

    void aZeroedSlotHidesNoLaterIndexEntry()
    {
        test::SegmentBuilder segment;
        for (int i = 0; i < 9; ++i) {
            segment.records(1, 5000);
        }
        test::ByteVector index = segment.offsetIndex();
        index.resize(core::kOffsetEntryBytes * 10);
        std::fill_n(&index[core::kOffsetEntryBytes * 3], core::kOffsetEntryBytes * 3, std::byte{0});
        QCOMPARE(core::lastIndexedPosition({index, core::Offset{0}}, segment.log()), segment.batches().back().pos);
    }
};

QTEST_GUILESS_MAIN(TestSparseLogs)
#include "tst_sparse_logs.moc"
