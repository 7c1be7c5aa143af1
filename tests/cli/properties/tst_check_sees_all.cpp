// `check` finds all that `dump` and `records` can see. One batch of a log is changed byte by byte, in every message
// format and codec, and then gets a valid CRC again, so that only its content can show the fault.

#include <QTemporaryDir>
#include <QtTest>

#include "core/storage/segment/decode.h"
#include "tests/cli/check_answer.h"
#include "tests/support/bytes.h"
#include "tests/support/damage.h"
#include "tests/support/partition_builder.h"
#include "tests/support/sample.h"

namespace {

using core::CodecId;
using test::ByteVector;

constexpr std::int64_t kWritten = 1'700'000'000'000;
constexpr std::int64_t kChangedOffset = 3; // the first of the changed batch
constexpr const char* kLogPath = "orders-0/00000000000000000000.log";

bool has(const std::string& text, const std::string& part)
{
    return text.find(part) != std::string::npos;
}

test::BuiltBatch threeRecords(int magic, CodecId codec)
{
    test::BuiltBatch batch{.baseOffset = kChangedOffset, .magic = static_cast<std::int8_t>(magic), .codec = codec};
    batch.records = {{"a", "one", kWritten}, {std::nullopt, "two", kWritten + 1}, {"c", "three", kWritten + 2}};
    if (magic == 2) {
        batch.records[1].headers = {{"h", "x"}};
    }
    return batch;
}

/// The batch between two intact ones.
test::PartitionBuilder partitionAround(const test::BuiltBatch& batch)
{
    test::PartitionBuilder partition;
    test::SegmentBuilder& segment = partition.segment().magic(batch.magic).codec(batch.codec);
    segment.timestamps(kWritten - 10, 1).records(kChangedOffset).batch(batch);
    segment.timestamps(kWritten + 10, 1).records(3);
    return partition;
}

ByteVector recordsOf(const test::BuiltBatch& batch)
{
    const ByteVector entry = test::encodeBatch(batch);
    core::BatchDecoder decoder;
    decoder.decode(entry, core::readBatchHeader(entry, 0).value(), [](const core::Record&) { return false; });
    return {decoder.stream().begin(), decoder.stream().end()};
}

test::BuiltBatch withRecords(test::BuiltBatch batch, const ByteVector& records)
{
    batch.payload = test::compressStream(batch.codec, batch.magic, records);
    return batch;
}

/// The last byte of the value of one of the three records is wrong.
test::BuiltBatch withCorruptMessage(const test::BuiltBatch& wrapper, int message)
{
    ByteVector records = recordsOf(wrapper);
    std::uint64_t end = 0;
    for (int i = 0; i <= message; ++i) {
        end = core::readBatchHeader(records, end).value().end();
    }
    test::flipBit(records, end - 1);
    return withRecords(wrapper, records);
}

class WrittenLog {
public:
    explicit WrittenLog(const test::FileMap& files) { test::writeFiles(root(), files); }

    std::string root() const { return folder_.path().toStdString() + "/logs"; }
    test::CheckAnswer check() const { return test::CheckAnswer(test::runCli({"check", root(), "--json"})); }
    test::Json records() const
    {
        return test::runCli({"records", root() + "/orders-0", "--payload=text", "--json"}).json().at("rows");
    }

    /// What `dump` or `records` shows to be wrong; empty if neither does.
    std::string visibleFault() const
    {
        const test::CliRun dump = test::runCli({"dump", "--print-data-log", root() + '/' + kLogPath});
        if (dump.exitCode != 0 || !dump.err.empty()) {
            return "dump: " + dump.err;
        }
        if (has(dump.out, "alid: false") || has(dump.out, " invalid bytes ")) {
            return "dump: " + dump.out;
        }
        for (const test::Json& row : records()) {
            if (row.contains("damaged") || row.contains("crcValid")) {
                return "records: " + row.dump();
            }
        }
        return {};
    }

private:
    QTemporaryDir folder_;
};

struct Mutant {
    std::string name;
    test::FileMap files;
};

/// Each byte that the batch's CRC covers, as it is stored and, if it is compressed, before that.
std::vector<Mutant> mutantsOf(const test::BuiltBatch& batch, std::span<const int> bits)
{
    const test::FileMap intact = partitionAround(batch).files();
    core::BatchHeader header = core::readBatchHeader(intact.at(kLogPath), 0).value();
    while (header.lastOffset.value < kChangedOffset) {
        header = core::readBatchHeader(intact.at(kLogPath), header.end()).value();
    }
    const auto start = static_cast<std::size_t>(header.pos.value);
    const std::size_t firstCovered = batch.magic == 2 ? 21 : 17;
    const ByteVector records = batch.codec == CodecId::None ? ByteVector() : recordsOf(batch);

    std::vector<Mutant> mutants;
    for (const int bit : bits) {
        const std::string ofBit = ", bit " + std::to_string(bit);
        for (std::size_t at = firstCovered; at < header.size; ++at) {
            ByteVector& log =
                mutants.emplace_back(Mutant{"stored byte " + std::to_string(at) + ofBit, intact}).files.at(kLogPath);
            test::flipBit(log, start + at, bit);
            test::repairCrc(log, start);
        }
        for (std::size_t at = 0; at < records.size(); ++at) {
            ByteVector changed = records;
            test::flipBit(changed, at, bit);
            mutants.push_back(
                {"inner byte " + std::to_string(at) + ofBit, partitionAround(withRecords(batch, changed)).files()});
        }
    }
    for (std::size_t kept = 0; kept < records.size(); ++kept) {
        const ByteVector cut(records.begin(), records.begin() + static_cast<std::ptrdiff_t>(kept));
        mutants.push_back({"cut to " + std::to_string(kept), partitionAround(withRecords(batch, cut)).files()});
    }
    return mutants;
}

void verifyMutantsOf(const test::BuiltBatch& batch)
{
    const WrittenLog intact(partitionAround(batch).files());
    QCOMPARE(intact.visibleFault(), std::string());
    QVERIFY(intact.check().isAllClear());

    test::Sample sample(29);
    int visible = 0;
    std::string missed;
    for (const Mutant& mutant : mutantsOf(batch, std::array{0, 5, 7})) {
        if (sample.skips()) {
            continue;
        }
        const WrittenLog log(mutant.files);
        const std::string fault = log.visibleFault();
        visible += fault.empty() ? 0 : 1;
        if (!fault.empty() && log.check().isAllClear()) {
            missed += mutant.name + ": " + fault.substr(0, 200) + '\n';
        }
    }
    QVERIFY2(missed.empty(), missed.c_str());
    QVERIFY(visible > 0 || !test::isFullRun());
}

void addFormats(std::initializer_list<int> magics, std::initializer_list<CodecId> codecs)
{
    QTest::addColumn<int>("magic");
    QTest::addColumn<CodecId>("codec");
    for (const int magic : magics) {
        for (const CodecId codec : codecs) {
            if (codec != CodecId::Zstd || magic == 2) {
                QTest::addRow("v%d %s", magic, std::string(core::codecName(codec)).c_str()) << magic << codec;
            }
        }
    }
}

} // namespace

class TestCheckSeesAll : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void changedRecords_data()
    {
        addFormats({0, 1, 2}, {CodecId::None, CodecId::Gzip, CodecId::Snappy, CodecId::Lz4, CodecId::Zstd});
    }

    void changedRecords()
    {
        QFETCH(int, magic);
        QFETCH(CodecId, codec);
        verifyMutantsOf(threeRecords(magic, codec));
    }

    void changedTransactionMarker() { verifyMutantsOf(test::markerBatch(kChangedOffset, 1, 4000, 0, 0, kWritten)); }

    void changedControlRecordOfKraft()
    {
        test::BuiltBatch batch{.baseOffset = kChangedOffset, .control = true};
        const ByteVector leaderChange = test::fromHex("0000 00000001 02 00000001 00 02 00000001 00 00");
        batch.records = {{test::asText(test::fromHex("0000 0002")), test::asText(leaderChange), kWritten}};
        verifyMutantsOf(batch);
    }

    void onlyTheCorruptMessageBlocksAndIsRemoved_data()
    {
        addFormats({0, 1}, {CodecId::Gzip, CodecId::Snappy, CodecId::Lz4});
    }

    void onlyTheCorruptMessageBlocksAndIsRemoved()
    {
        QFETCH(int, magic);
        QFETCH(CodecId, codec);
        test::BuiltBatch wrapper = threeRecords(magic, codec);
        if (codec == CodecId::Snappy) {
            wrapper.appendTime = kWritten + 5;
        }
        const int message = static_cast<int>(codec) - 1; // the first, the middle and the last one
        const std::int64_t offset = kChangedOffset + message;
        const WrittenLog log(partitionAround(withCorruptMessage(wrapper, message)).files());

        const test::CheckAnswer answer = log.check();
        QCOMPARE(answer.finding("legacy-inner-crc").at("offset").get<std::int64_t>(), offset);
        QVERIFY(has(answer.json().dump(), "Consumers of orders-0 cannot get past offset " + std::to_string(offset)));
        test::Json others = log.records();
        QCOMPARE(others.at(static_cast<std::size_t>(offset)).at("crcValid").get<bool>(), false);
        others.erase(static_cast<std::size_t>(offset));

        const test::CliRun repair = test::runCli({"repair", log.root(), "--accept-loss", "--yes"});
        QVERIFY2(repair.exitCode == 0, (repair.out + repair.err).c_str());
        test::Json kept = log.records();
        for (test::Json* const rows : {&others, &kept}) {
            for (test::Json& row : *rows) {
                row.erase("pos");
            }
        }
        QCOMPARE(kept.dump(), others.dump());
        QVERIFY(!log.check().has("legacy-inner-crc"));
    }

    void aCheckWithoutDecodingSaysWhichCrcsItLeftOut()
    {
        for (const int magic : {1, 2}) {
            const WrittenLog log(partitionAround(threeRecords(magic, CodecId::Gzip)).files());
            QCOMPARE(has(test::runCli({"check", log.root(), "--depth=walk"}).out, "CRCs inside compressed"),
                     magic == 1);
            QVERIFY(!has(test::runCli({"check", log.root()}).out, "CRCs inside compressed"));
        }
    }

    void unreadCrcsDoNotRefuteTheErrorOfAConsumer()
    {
        const WrittenLog log(partitionAround(withCorruptMessage(threeRecords(1, CodecId::Gzip), 1)).files());
        const std::string error = log.root() + ".txt";
        test::writeFile(error,
                        test::ofText("org.apache.kafka.common.KafkaException: Record for partition orders-0 at offset "
                                     "4 is invalid, cause: Record is corrupt (stored crc = 1, computed crc = 2)\n"));
        const test::CliRun walk = test::runCli({"check", log.root(), error, "--depth=walk"});
        QVERIFY2(walk.exitCode == 1 && !has(walk.out, "show no damage"), walk.out.c_str());
        QVERIFY(has(test::runCli({"check", log.root(), error}).out, "It belongs to the problem above"));
    }

    void anIntactCopyLosesNothing_data() { addFormats({0, 1, 2}, {CodecId::Gzip}); }

    void anIntactCopyLosesNothing()
    {
        QFETCH(int, magic);
        QFETCH(CodecId, codec);
        const test::BuiltBatch batch = threeRecords(magic, codec);
        const test::BuiltBatch spoiled =
            magic == 2 ? withRecords(batch, test::garbage(40)) : withCorruptMessage(batch, 1);
        const WrittenLog intact(partitionAround(batch).files());
        const WrittenLog log(partitionAround(spoiled).files());

        const test::CliRun repair =
            test::runCli({"repair", log.root() + "/orders-0", "--replica", intact.root() + "/orders-0", "--yes"});
        QVERIFY2(repair.exitCode == 0, (repair.out + repair.err).c_str());
        QCOMPARE(log.records().dump(), intact.records().dump());
        QVERIFY(log.check().isAllClear());
    }
};

QTEST_GUILESS_MAIN(TestCheckSeesAll)
#include "tst_check_sees_all.moc"
