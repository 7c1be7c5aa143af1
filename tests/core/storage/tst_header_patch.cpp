// A corrected log takes no more memory than its corrections, however often it is corrected again.

#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <array>
#include <memory>

#include "core/io/disk_file.h"
#include "core/storage/damage/header_patch.h"
#include "tests/support/bytes.h"

namespace {

constexpr std::size_t kLogBytes = std::size_t{20} << 20; // more than a temporary copy keeps in memory
constexpr std::array kFirst = {core::HeaderPatch{.filePos = 19'000'000, .bytes = 1, .from = 7, .to = 2}};
constexpr std::array kSecond = {core::HeaderPatch{.filePos = 100, .bytes = 4, .from = 0x07070707, .to = 0x01020304}};

std::vector<std::byte> withBothPatches(std::size_t size)
{
    std::vector<std::byte> bytes(kLogBytes, std::byte{7});
    bytes[19'000'000] = std::byte{2};
    for (std::size_t i = 0; i < 4; ++i) {
        bytes[100 + i] = static_cast<std::byte>(i + 1);
    }
    bytes.resize(size);
    return bytes;
}

struct CountingBacking : core::FileContent::Backing {
    void giveBack(std::uint64_t from, std::uint64_t to) const override { givenBack += to - from; }
    mutable std::uint64_t givenBack = 0;
};

} // namespace

class TestHeaderPatch : public QObject {
    Q_OBJECT

private Q_SLOTS:
    // Only a copy in memory has the source 0.
    void aSecondCorrectionCopiesNothing_data()
    {
        QTest::addColumn<bool>("isOnDisk");
        QTest::addColumn<quint64>("truncatedTo");
        QTest::newRow("on disk") << true << quint64{kLogBytes};
        QTest::newRow("truncated in between") << true << quint64{19'500'000};
        QTest::newRow("in an archive") << false << quint64{kLogBytes};
    }

    void aSecondCorrectionCopiesNothing()
    {
        QFETCH(const bool, isOnDisk);
        QFETCH(const quint64, truncatedTo);
        const QTemporaryDir dir;
        const std::string path = dir.filePath(QStringLiteral("00000000000000000000.log")).toStdString();
        const std::vector<std::byte> stored(kLogBytes, std::byte{7});
        test::writeFile(path, stored);

        const core::FileContent log = core::openDiskFile(path).value();
        const core::FileContent once = core::patchedLog(log, kFirst, isOnDisk ? path : "").value();
        const core::FileContent twice = core::patchedLog(once.prefix(truncatedTo), kSecond, "").value();
        twice.giveBack(0, twice.size());

        QVERIFY(twice.source() != 0 && twice.source() != once.source());
        QVERIFY(std::ranges::equal(twice.bytes(), withBothPatches(truncatedTo)));
        QCOMPARE(once.bytes()[100], std::byte{7});
        QVERIFY(test::readFile(path) == stored);
    }

    // A repair compares what it writes with what is there.
    void aComparisonKeepsNoPagesBehindIt()
    {
        const std::vector<std::byte> stored(kLogBytes, std::byte{7});
        std::vector<std::byte> corrected = stored;
        corrected[19'000'000] = std::byte{2};
        const auto backing = std::make_shared<CountingBacking>();

        QVERIFY(!core::haveSameBytes({stored, backing}, {corrected, backing}));
        QVERIFY(backing->givenBack > std::uint64_t{2} * 14'000'000);
        QVERIFY(core::haveSameBytes({stored, backing}, {stored, backing}));
    }
};

QTEST_GUILESS_MAIN(TestHeaderPatch)
#include "tst_header_patch.moc"
