// A wrong header can claim the whole rest of a file. Finding that out must not keep those pages in memory.

#include <QTest>

#include <set>

#include "core/storage/segment/entry_checksums.h"

namespace {

constexpr std::uint64_t kMiB = std::uint64_t{1} << 20;
constexpr std::uint64_t kLogMiB = 24;

class WatchedBacking : public core::FileContent::Backing {
public:
    void giveBack(std::uint64_t from, std::uint64_t to) const override
    {
        for (std::uint64_t pos = from; pos < to; pos += kMiB) {
            givenBack.insert(pos / kMiB);
        }
    }

    mutable std::set<std::uint64_t> givenBack; // in MiB
};

} // namespace

class TestEntryChecksums : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void thePagesOfAHugeEntryAreGivenBack_data()
    {
        QTest::addColumn<quint64>("wrongBytes");
        QTest::newRow("summed up directly") << quint64{0};
        QTest::newRow("from checkpoints") << quint64{1024 * kMiB};
    }

    void thePagesOfAHugeEntryAreGivenBack()
    {
        QFETCH(const quint64, wrongBytes);
        const std::vector<std::byte> bytes(kLogMiB * kMiB);
        const auto backing = std::make_shared<const WatchedBacking>();
        const core::FileContent log(bytes, backing);
        const core::RunContext context;

        core::EntryChecksums checksums(log, context);
        checksums.wasWrong(wrongBytes);
        QVERIFY(checksums.compute(0, log.size(), 2).has_value());
        QVERIFY(backing->givenBack.size() >= kLogMiB - 8);
    }
};

QTEST_GUILESS_MAIN(TestEntryChecksums)
#include "tst_entry_checksums.moc"
