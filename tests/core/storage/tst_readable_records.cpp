// The reader of corrupt ranges, on damaged copies of logs whose records are known.

#include <QTest>

#include <algorithm>
#include <filesystem>
#include <map>
#include <random>

#include "core/storage/damage/readable_records.h"
#include "core/storage/segment/decode.h"
#include "tests/support/bytes.h"
#include "tests/support/damage.h"
#include "tests/support/fixtures.h"
#include "tests/support/sample.h"
#include "tests/support/walked.h"

using namespace core;
using test::ByteVector;

namespace {

constexpr std::size_t kPage = 4096;

struct Seen {
    std::int64_t offset = 0;
    std::string content; // key, value and headers
    std::int64_t timestamp = -1;
    bool hasHeader = true;
    bool hasOffset = true;
    CodecId codec = CodecId::None;
};

std::string contentOf(const Record& record)
{
    const auto shown = [](std::optional<Bytes> bytes) { return bytes ? '"' + test::asText(*bytes) + '"' : "null"; };
    std::string content = shown(record.key) + shown(record.value);
    for (const RecordHeader& header : record.headers) {
        content += shown(header.key) + shown(header.value);
    }
    return content;
}

std::map<std::int64_t, Seen> recordsOfIntact(const ByteVector& log)
{
    std::map<std::int64_t, Seen> records;
    BatchDecoder decoder;
    for (const WalkedBatch& batch : test::walkBytes(log).batches) {
        decoder.decode(log, batch.header, [&](const Record& record) {
            records[record.offset.value] = {record.offset.value, contentOf(record), record.timestamp.value};
            return true;
        });
    }
    return records;
}

/// Reads every batch with a wrong checksum, and every range without a batch. Nothing says that the log is compacted.
std::vector<Seen> readableIn(const ByteVector& bytes, Offset base = {0})
{
    const FileContent log = FileContent::ofMemory(bytes);
    const test::Walked walked = test::walkBytes(bytes);

    std::map<std::uint64_t, std::uint64_t> corrupt;
    std::map<std::uint64_t, Offset> offsetAfter = {{0, base}};
    for (const WalkedBatch& batch : walked.batches) {
        if (batch.crcValid()) {
            offsetAfter[batch.header.end()] = batch.header.nextOffset();
        } else {
            corrupt[static_cast<std::uint64_t>(batch.header.pos.value)] = batch.header.end();
        }
    }
    for (const DamagedRange& range : walked.damage) {
        corrupt[static_cast<std::uint64_t>(range.from.value)] = range.end();
    }

    std::vector<Seen> seen;
    for (const auto& [from, to] : corrupt) {
        const CorruptRange range{.bytes = {from, to}, .firstOffset = std::prev(offsetAfter.upper_bound(from))->second};
        readCorruptRange(log, range, {}, [&](const ReadableRecord& found) {
            seen.push_back({found.record.offset.value, contentOf(found.record), found.record.timestamp.value,
                            found.batch != nullptr, found.hasOffset,
                            found.batch != nullptr ? found.batch->codec() : CodecId::None});
            return true;
        });
    }
    return seen;
}

std::vector<std::int64_t> offsetsOf(const std::vector<Seen>& records)
{
    std::vector<std::int64_t> offsets;
    offsets.reserve(records.size());
    for (const Seen& record : records) {
        offsets.push_back(record.hasOffset ? record.offset : -1);
    }
    return offsets;
}

std::vector<std::int64_t> series(std::initializer_list<std::pair<std::int64_t, std::int64_t>> firstAndLast)
{
    std::vector<std::int64_t> offsets;
    for (const auto& [first, last] : firstAndLast) {
        for (std::int64_t offset = first; offset <= last; ++offset) {
            offsets.push_back(offset);
        }
    }
    return offsets;
}

/// A batch whose uncompressed records take 110 bytes each, after a header of 61.
ByteVector evenBatch(std::int64_t base, int count, CodecId codec = CodecId::None)
{
    test::BuiltBatch batch{.baseOffset = base, .codec = codec};
    for (int i = 0; i < count; ++i) {
        batch.records.push_back({"k", std::string(100, static_cast<char>('a' + i % 26)), 1'700'000'000'000});
    }
    return test::encodeBatch(batch);
}

ByteVector joined(std::initializer_list<ByteVector> batches)
{
    ByteVector log;
    for (const ByteVector& batch : batches) {
        log.insert(log.end(), batch.begin(), batch.end());
    }
    return log;
}

/// Values of up to 20 KB, some binary or padded with zeros, and record headers.
ByteVector logOfLargeRecords(std::mt19937_64& random, CodecId codec)
{
    ByteVector log;
    for (std::int64_t offset = 0; log.size() < 40 * kPage;) {
        test::BuiltBatch batch{.baseOffset = offset, .codec = codec};
        for (std::uint64_t left = 1 + random() % 20; left > 0; --left, ++offset) {
            std::string value(random() % 16 == 0 ? random() % 20'000 : random() % 300, ' ');
            const std::uint64_t alphabet = random() % 2 == 0 ? 256 : 4;
            for (char& each : value) {
                each = static_cast<char>(random() % alphabet);
            }
            value.append(random() % 8 == 0 ? 40 : 0, '\0');
            test::BuiltRecord record{"key-" + std::to_string(offset), value, 1'700'000'000'000 + offset};
            record.headers.resize(random() % 3, {"trace", std::to_string(random())});
            batch.records.push_back(record);
        }
        test::insertBytes(log, log.size(), test::encodeBatch(batch));
    }
    return log;
}

/// The beginnings of the larger segments that real brokers wrote with every codec, and that the cleaner left.
std::vector<ByteVector> realLogs()
{
    std::set<std::string> paths;
    for (const char* name : {"partitions/codecs", "partitions/compacted", "partitions/clients"}) {
        for (const auto& entry : std::filesystem::recursive_directory_iterator(test::fixture(name))) {
            if (entry.path().extension() == ".log" && entry.file_size() > 2 * kPage) {
                paths.insert(entry.path());
            }
        }
    }
    std::vector<ByteVector> logs;
    logs.reserve(paths.size());
    for (const std::string& path : paths) {
        ByteVector log = test::readFile(path);
        log.resize(std::min(log.size(), 40 * kPage));
        log.resize(test::walkBytes(log).summary.goodPrefix);
        if (log.size() > 2 * kPage) {
            logs.push_back(std::move(log));
        }
    }
    return logs;
}

enum class Harm : std::uint8_t { ZeroPage, TwoZeroSectors, ZerosAnywhere, ZeroEnd, Cut, ForeignPage, Noise };
constexpr std::uint64_t kHarms = 7;

ByteVector harmed(ByteVector log, Harm harm, const ByteVector& other, std::mt19937_64& random)
{
    const auto zero = [&](std::size_t from, std::size_t bytes) {
        test::zeroRange(log, from, std::min(bytes, log.size() - from));
    };
    const auto overwrite = [&](std::size_t at, Bytes page) {
        std::copy_n(page.begin(), std::min(page.size(), log.size() - at), log.begin() + static_cast<long>(at));
    };
    const std::size_t anywhere = random() % log.size();
    const std::size_t page = anywhere / kPage * kPage;

    switch (harm) {
    case Harm::ZeroPage:
        zero(page, kPage);
        break;
    case Harm::TwoZeroSectors:
        zero(page, 512);
        zero(std::min(page + 2048, log.size()), 512);
        break;
    case Harm::ZerosAnywhere:
        zero(std::min(anywhere, log.size() - 18), 18 + random() % 1000);
        break;
    case Harm::ZeroEnd:
        zero(std::min(anywhere, log.size() - 2), log.size());
        break;
    case Harm::Cut:
        test::cutTo(log, anywhere);
        break;
    case Harm::ForeignPage:
        // Not its first page: in place of ours, its batch header would be as credible as the right one.
        overwrite(page, Bytes(other).subspan((1 + random() % (other.size() / kPage - 1)) * kPage, kPage));
        break;
    case Harm::Noise:
        overwrite(page, test::garbage(kPage));
        break;
    }
    return log;
}

} // namespace

class TestReadableRecords : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aRealZeroedPageLeaves22Of45Records()
    {
        const ByteVector log =
            test::readFile(test::fixture("ticket/zero-page") + "/zero-page/dmg/payments-0/00000000000000011940.log");
        const std::vector<Seen> seen = readableIn(log, {11940});
        QCOMPARE(offsetsOf(seen), series({{14235, 14248}, {14272, 14279}}));
        QVERIFY(seen[1].content.starts_with("\"p-16270\""));
        QVERIFY(seen[13].hasHeader && seen[13].timestamp > 0);
        QVERIFY(seen[14].content.starts_with("\"p-16311\""));
        QVERIFY(!seen[14].hasHeader && seen[14].timestamp == -1);
    }

    void theRestOfABatchIsReadBehindEachHole()
    {
        ByteVector log = joined({evenBatch(0, 40), evenBatch(40, 5)});
        test::zeroRange(log, 61 + 110 * 10 + 50, 110);
        test::zeroRange(log, 61 + 110 * 30 + 50, 20);
        QCOMPARE(offsetsOf(readableIn(log)), series({{0, 9}, {12, 29}, {31, 39}}));
    }

    void theLastZeroOfARecordIsNoDamage()
    {
        ByteVector log = evenBatch(0, 10);
        test::zeroRange(log, 61 + 110 * 4, 660);
        QCOMPARE(offsetsOf(readableIn(log)), series({{0, 3}}));

        test::zeroRange(log, 61 + 110 * 4 - 2, 1); // the last byte of the value
        QCOMPARE(offsetsOf(readableIn(log)), series({{0, 2}}));
    }

    void compactionLeavesOffsetsUnproven()
    {
        const auto offsetsWithLastBatchAt = [](std::int64_t lastBase) {
            ByteVector log =
                joined({evenBatch(0, 5), evenBatch(5, 5), evenBatch(10, 5), evenBatch(15, 5), evenBatch(lastBase, 5)});
            test::zeroRange(log, 611, 611 + 61 + 110 * 3);
            return offsetsOf(readableIn(log));
        };
        QCOMPARE(offsetsWithLastBatchAt(20), series({{13, 14}}));
        QCOMPARE(offsetsWithLastBatchAt(30), (std::vector<std::int64_t>{-1, -1}));
    }

    void twoForeignBatchesInsideABatchGiveNoRecords()
    {
        // Their offsets would fit, and the second one follows the first. Neither has a valid checksum.
        ByteVector foreign = joined({evenBatch(100, 3), evenBatch(103, 3)});
        foreign.at(61 + 50) = foreign.at(391 + 61 + 50) = std::byte{'?'};

        ByteVector log = joined({evenBatch(0, 40), evenBatch(1000, 5)});
        std::ranges::copy(foreign, log.begin() + 61 + 110L * 10);
        // The 782 foreign bytes cover the records 10 to 17. Nothing vouches for the end of record 9.
        QCOMPARE(offsetsOf(readableIn(log)), series({{0, 8}, {18, 39}}));
    }

    void theStreamOfACompressedBatchIsNotReadAsRecords()
    {
        // Snappy copies what it cannot shorten, so the end of its stream can look exactly like records.
        test::BuiltBatch stored{.baseOffset = 5, .codec = CodecId::Snappy};
        stored.records.resize(5, {"k", std::string(100, 'a'), 1'700'000'000'000});
        stored.payload = test::encodeRecords(stored);

        const ByteVector first = evenBatch(0, 5, CodecId::Snappy);
        ByteVector log = joined({first, test::encodeBatch(stored), evenBatch(10, 5, CodecId::Snappy)});
        test::zeroRange(log, first.size(), 61 + 110 * 2);
        QVERIFY(readableIn(log).empty());
    }

    void noiseHasNoRecords()
    {
        QVERIFY(readableIn(joined({evenBatch(0, 5), test::garbage(std::size_t{4} << 20), evenBatch(500, 5)})).empty());
    }

    void noRecordIsWrong()
    {
        std::mt19937_64 random(test::sampleSeed());
        std::vector<ByteVector> logs = realLogs();
        for (const CodecId codec : {CodecId::None, CodecId::Gzip, CodecId::Snappy, CodecId::Lz4, CodecId::Zstd}) {
            logs.push_back(logOfLargeRecords(random, codec));
        }

        std::map<CodecId, int> readByCodec;
        int provenWithoutHeader = 0;
        for (std::size_t number = 0; number < logs.size(); ++number) {
            const std::map<std::int64_t, Seen> originals = recordsOfIntact(logs[number]);
            std::set<std::string> contents;
            for (const auto& [offset, record] : originals) {
                contents.insert(record.content);
            }
            const Offset base = test::walkBytes(logs[number]).batches.front().header.baseOffset;

            for (std::uint64_t round = 0; round < (test::isFullRun() ? 2100U : 70U); ++round) {
                const auto harm = static_cast<Harm>(round % kHarms);
                const ByteVector& other = logs[(number + 1 + random() % (logs.size() - 1)) % logs.size()];
                const ByteVector log = harmed(logs[number], harm, other, random);
                const bool hasForeignBatch = harm == Harm::ForeignPage && hasNewBatch(logs[number], log);

                for (const Seen& seen : hasForeignBatch ? std::vector<Seen>() : readableIn(log, base)) {
                    const std::string where = "log " + std::to_string(number) + ", round " + std::to_string(round) +
                                              ", offset " + std::to_string(seen.offset);
                    ++readByCodec[seen.codec];
                    provenWithoutHeader += !seen.hasHeader && seen.hasOffset ? 1 : 0;

                    const auto original = originals.find(seen.offset);
                    QVERIFY2(!seen.hasOffset || original != originals.end(), where.c_str());
                    const bool isOriginal =
                        seen.hasOffset ? original->second.content == seen.content : contents.contains(seen.content);
                    if (harm == Harm::ForeignPage || harm == Harm::Noise) {
                        // Such bytes cannot be seen inside a value. No other record may get this offset, though.
                        QVERIFY2(isOriginal || !seen.hasOffset || !contents.contains(seen.content) ||
                                     seen.codec != CodecId::None,
                                 where.c_str());
                        continue;
                    }
                    QVERIFY2(isOriginal, where.c_str());
                    QVERIFY2(!seen.hasHeader || original->second.timestamp == seen.timestamp, where.c_str());
                }
            }
        }

        for (const CodecId codec : {CodecId::None, CodecId::Gzip, CodecId::Snappy, CodecId::Lz4}) {
            QVERIFY2(readByCodec[codec] > 100, codecName(codec).data());
        }
        QVERIFY(provenWithoutHeader > 100);
    }

    void zstdGivesItsWholeBlocks()
    {
        // A block holds at most 128 KiB of records, and this batch has 330,000 bytes of them.
        ByteVector log = evenBatch(0, 3000, CodecId::Zstd);
        test::cutTo(log, log.size() - 20);
        const std::vector<std::int64_t> offsets = offsetsOf(readableIn(log));
        QVERIFY(offsets.size() >= 128 * 1024 / 112);
        QCOMPARE(offsets, series({{0, static_cast<std::int64_t>(offsets.size()) - 1}}));
    }

private:
    /// A whole batch of another log has a valid checksum, and no reader can tell that its offsets are not this log's.
    static bool hasNewBatch(const ByteVector& before, const ByteVector& after)
    {
        const std::vector<WalkedBatch> own = test::walkBytes(before).batches;
        const std::vector<WalkedBatch> now = test::walkBytes(after).batches;
        return std::any_of(now.begin(), now.end(), [&](const WalkedBatch& batch) {
            return batch.crcValid() && std::find(own.begin(), own.end(), batch) == own.end();
        });
    }
};

QTEST_APPLESS_MAIN(TestReadableRecords)
#include "tst_readable_records.moc"
