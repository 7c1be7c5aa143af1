// On seeded random values, decoding inverts encoding, and the walk agrees with the decoder.

#include <QtTest>

#include "core/base/varint.h"
#include "core/format/codec/batch_writer.h"
#include "core/format/producer_snapshot.h"
#include "core/storage/segment/decode.h"
#include "tests/support/bytes.h"
#include "tests/support/random_log.h"
#include "tests/support/walked.h"

using namespace core;
using test::ByteVector;
using test::RandomLog;

namespace {

int rounds(int usual)
{
    return test::isFullRun() ? usual * 20 : usual;
}

struct OwnedRecord {
    std::int64_t offset = 0;
    std::int64_t timestamp = 0;
    std::int64_t sequence = 0;
    std::vector<std::optional<std::string>> parts = {}; // key, value, then those of the headers
    bool operator==(const OwnedRecord&) const = default;
};

OwnedRecord owned(const Record& record)
{
    const auto text = [](std::optional<Bytes> bytes) {
        return bytes ? std::optional(test::asText(*bytes)) : std::nullopt;
    };
    OwnedRecord out{
        record.offset.value, record.timestamp.value, record.sequence, {text(record.key), text(record.value)}};
    for (const RecordHeader& header : record.headers) {
        out.parts.push_back(text(header.key));
        out.parts.push_back(text(header.value));
    }
    return out;
}

std::vector<OwnedRecord> recordsOf(const test::BuiltBatch& batch)
{
    std::vector<OwnedRecord> out;
    for (const test::BuiltRecord& record : batch.records) {
        const std::int64_t delta = *record.offsetDelta;
        out.push_back({batch.baseOffset + delta,
                       batch.magic == 0 ? -1 : batch.appendTime.value_or(record.timestamp),
                       batch.baseSequence < 0 ? -1 : (batch.baseSequence + delta) % (std::int64_t{1} << 31),
                       {record.key, record.value}});
        for (const test::BuiltHeader& header : record.headers) {
            out.back().parts.emplace_back(header.key);
            out.back().parts.push_back(header.value);
        }
    }
    return out;
}

/// Empty if anything is corrupt.
std::vector<OwnedRecord> decodeAll(const ByteVector& log, BatchDecoder& decoder)
{
    const ByteVector exact(log.begin(), log.end()); // no spare capacity, so that ASan sees a read past the end
    std::vector<OwnedRecord> out;
    for (const WalkedBatch& batch : test::walkBytes(exact).batches) {
        const DecodeOutcome outcome = decoder.decode(exact, batch.header, [&](const Record& record) {
            out.push_back(owned(record));
            return true;
        });
        if (!batch.crcValid() || outcome.state != DecodeOutcome::State::Whole) {
            return {};
        }
    }
    return out;
}

ByteVector rewritten(const ByteVector& log, BatchDecoder& decoder)
{
    const BatchHeader header = *readBatchHeader(log, 0);
    BatchWriter writer(header);
    decoder.decode(log, header, [&](const Record& record) {
        writer.add(record);
        return true;
    });
    return writer.finish();
}

template <class Entry>
bool readsBack(const std::vector<Entry>& entries, Offset base)
{
    ByteVector file;
    for (const Entry& entry : entries) {
        appendEntry(file, entry);
    }
    const IndexView<Entry> view(file, base);
    std::size_t slot = 0;
    return view.slots() == entries.size() && view.surplusBytes() == 0 &&
           std::ranges::all_of(entries, [&](const Entry& entry) { return view.at(slot++) == entry; });
}

} // namespace

class TestRoundTrips : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void varints()
    {
        RandomLog random(0);
        for (int round = 0; round < rounds(5000); ++round) {
            const std::int64_t value = random.signedNumber();
            ByteVector expected;
            test::putVarint(expected, value);
            ByteVector bytes;
            appendVarlong(bytes, value);
            QVERIFY(bytes == expected);
            QVERIFY(!decodeVarlong(Bytes(bytes).first(bytes.size() - 1)));
            bytes.resize(bytes.size() + random.below(12), std::byte{0xff});
            QCOMPARE(decodeVarlong(bytes).value().value, value);
            QCOMPARE(decodeVarlong(bytes).value().length, expected.size());
            if (const auto narrow = static_cast<std::int32_t>(value); narrow == value) {
                QCOMPARE(decodeVarint(bytes).value().value, narrow);
                QCOMPARE(decodeVarint(bytes).value().length, expected.size());
                bytes.clear();
                appendVarint(bytes, narrow);
                QVERIFY(bytes == expected);
            }
        }
    }

    void batches_data()
    {
        QTest::addColumn<int>("magic");
        QTest::addColumn<int>("codec");
        for (int magic = 0; magic <= 2; ++magic) {
            for (int codec = 0; codec < (magic == 2 ? 5 : 4); ++codec) {
                QTest::addRow("magic %d, codec %d", magic, codec) << magic << codec;
            }
        }
    }

    void batches()
    {
        QFETCH(int, magic);
        QFETCH(int, codec);
        RandomLog random(magic * 5 + codec);
        BatchDecoder decoder;
        ByteVector buffer;
        for (int round = 0; round < rounds(magic == 2 ? 100 : 30); ++round) {
            test::BuiltBatch batch = random.batch(static_cast<std::int8_t>(magic), static_cast<CodecId>(codec));
            batch.baseOffset = random.number(62);
            const ByteVector log = test::encodeBatch(batch);
            QVERIFY(decodeAll(log, decoder) == recordsOf(batch));
            QVERIFY(magic < 2 || decodeAll(rewritten(log, decoder), decoder) == recordsOf(batch));
            if (batch.codec != CodecId::None) {
                const ByteVector packed = compress(batch.codec, batch.magic, log);
                QCOMPARE(decompress(batch.codec, batch.magic, packed, log.size(), buffer).state,
                         Decompressed::State::Whole);
                QVERIFY(buffer == log);
            }
        }
    }

    void indexes()
    {
        RandomLog random(0);
        for (int round = 0; round < rounds(100); ++round) {
            const Offset base{random.number(62)};
            std::vector<OffsetEntry> offsets;
            std::vector<TimeEntry> times;
            std::vector<TxnEntry> aborted;
            while (!random.oneIn(20)) {
                const auto relative = random.signedNumber<std::int32_t>();
                offsets.push_back({base + relative, relative, random.signedNumber<std::int32_t>()});
                times.push_back({{random.signedNumber()}, base + relative, relative});
                aborted.push_back({0, random.signedNumber(), {random.number()}, {random.number()}, {random.number()}});
            }
            QVERIFY(readsBack(offsets, base));
            QVERIFY(readsBack(times, base));
            QVERIFY(readsBack(aborted, base));
        }
    }

    void snapshots()
    {
        RandomLog random(0);
        for (int round = 0; round < rounds(100); ++round) {
            std::vector<ProducerEntry> entries(random.number<std::size_t>(7));
            for (ProducerEntry& entry : entries) {
                entry = {random.number(),
                         random.signedNumber<std::int16_t>(),
                         random.signedNumber<std::int32_t>(),
                         {random.signedNumber()},
                         random.number<std::int32_t>(),
                         {random.signedNumber()},
                         random.signedNumber<std::int32_t>(),
                         {random.signedNumber()}};
            }
            const Result<ProducerSnapshot> read = readProducerSnapshot(writeProducerSnapshot(entries));
            QVERIFY(read && read.value().crcValid() && read.value().entries == entries);
        }
    }

    void checkpoints()
    {
        RandomLog random(0);
        for (int round = 0; round < rounds(100); ++round) {
            std::vector<PartitionOffset> offsets;
            std::vector<EpochEntry> epochs;
            while (!random.oneIn(20)) {
                offsets.push_back({"a.B_-" + std::to_string(random.number()),
                                   random.number<std::int32_t>(),
                                   {random.signedNumber()}});
                epochs.push_back({random.number<std::int32_t>(), {random.number()}});
            }
            OffsetCheckpoint read = readOffsetCheckpoint(writeOffsetCheckpoint(offsets));
            for (PartitionOffset& entry : read.entries) {
                entry.pos = 0;
            }
            QVERIFY(!read.fault && read.entries == offsets);
            const LeaderEpochCheckpoint readEpochs = readLeaderEpochCheckpoint(writeLeaderEpochCheckpoint(epochs));
            QVERIFY(!readEpochs.fault && readEpochs.entries == epochs);
        }
    }

    void walkAndDecodeAgree()
    {
        for (int round = 0; round < rounds(12); ++round) {
            RandomLog random(round);
            test::SegmentBuilder segment(random.number(40));
            while (segment.batches().size() < 100) {
                segment.batch(random.batch());
            }
            ByteVector log = segment.log();
            if (round % 2 == 1) {
                random.damage(log, random.below(log.size()));
            }
            const test::Walked walked = test::walkBytes(log);
            QVERIFY(round % 2 == 1 || (walked.allIsWell() && walked.batches.size() == segment.batches().size()));
            BatchDecoder decoder;
            for (const core::WalkedBatch& each : walked.batches) {
                const core::BatchHeader& header = each.header;
                const std::uint32_t crc = each.computedCrc;
                const auto pos = static_cast<std::size_t>(header.pos.value);
                QVERIFY(readBatchHeader(log, pos) == header);
                QCOMPARE(crc, computeBatchCrc(Bytes(log).subspan(pos, header.size), header.magic));
                Offset last;
                TimestampMs newest{-1};
                const DecodeOutcome outcome = decoder.decode(log, header, [&](const Record& record) {
                    last = record.offset;
                    newest = std::max(newest, record.timestamp);
                    return true;
                });
                if (crc == header.crc) {
                    QCOMPARE(outcome.state, DecodeOutcome::State::Whole);
                    QVERIFY(header.count == -1 || outcome.records == header.count);
                    QCOMPARE(newest.value, header.maxTimestamp.value);
                    // The checksum does not cover the offset of a wrapper.
                    QVERIFY(last == header.lastOffset || (round % 2 == 1 && header.isLegacy()));
                }
            }
        }
    }
};

QTEST_GUILESS_MAIN(TestRoundTrips)
#include "tst_round_trips.moc"
