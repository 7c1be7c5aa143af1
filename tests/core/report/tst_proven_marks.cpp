// Damage is injected at known places of logs whose records are known. Whatever the findings, the rows of Bytes and the
// field tree then blame must lie at that place, and their counts must be right.

#include <QTest>

#include <fmt/format.h>
#include <random>

#include "core/diagnosis/offsets/account_text.h"
#include "core/report/bytes/byte_rows.h"
#include "core/storage/damage/offset_doubts.h"
#include "core/storage/fields/field_tree.h"
#include "tests/support/checked.h"
#include "tests/support/damage.h"
#include "tests/support/sample.h"
#include "tests/support/walked.h"

using namespace core;

namespace {

constexpr std::uint64_t kPage = 4096;
constexpr const char* kDir = "orders-0";
constexpr const char* kLog = "orders-0/00000000000000000000.log";

struct Shape {
    CodecId codec = CodecId::None;
    std::int8_t magic = 2;
    std::size_t padding = 0; // zeros in each value
    bool isCompacted = false;
};

struct Original {
    test::FileMap files;
    std::vector<test::PlacedBatch> batches;
    std::vector<ByteSpan> records; // if they are not compressed

    std::int64_t recordsOfBatchesIn(ByteSpan span) const
    {
        std::int64_t count = 0;
        for (const test::PlacedBatch& batch : batches) {
            count += span.overlaps({batch.pos, batch.end()}) ? batch.lastOffset - batch.baseOffset + 1 : 0;
        }
        return count;
    }
};

/// A closed segment with batches of 200 bytes to 16 KB, and an empty active one.
Original originalOf(const Shape& shape, std::mt19937_64& random)
{
    test::PartitionBuilder partition;
    test::SegmentBuilder& segment = partition.segment();
    while (segment.log().size() < 20 * kPage) {
        test::BuiltBatch batch;
        batch.magic = shape.magic;
        batch.codec = shape.codec;
        const std::uint64_t most = segment.batches().size() % 4 == 3 ? 60 : 6;
        for (std::uint64_t left = 1 + random() % most; left > 0; --left) {
            std::string value(100 + random() % 300, ' ');
            std::ranges::generate(value, [&random] { return static_cast<char>('0' + random() % 64); });
            value.insert(random() % 2 == 0 ? value.size() : 50, shape.padding, '\0');
            batch.records.push_back({fmt::format("key-{}", random()), value, 1'700'000'000'000});
        }
        segment.batch(batch).gap(shape.isCompacted ? 1 + static_cast<std::int64_t>(random() % 200) : 0);
    }
    partition.segment();

    Original original{partition.files(), segment.batches(), {}};
    for (const WalkedBatch& batch : test::walkBytes(segment.log()).batches) {
        if (shape.codec == CodecId::None && shape.magic == 2) {
            const std::uint64_t start = static_cast<std::uint64_t>(batch.header.pos.value) + kMinBatchBytesV2;
            BatchDecoder().decode(segment.log(), batch.header, [&](const Record& record) {
                original.records.push_back({start + record.pos, start + record.pos + record.length});
                return true;
            });
        }
    }
    return original;
}

enum class Filler : std::uint8_t { ZeroPage, Zeros, Noise, Text };
constexpr std::array kFillers{Filler::ZeroPage, Filler::Zeros, Filler::Noise, Filler::Text};

/// Every other injection begins or ends near a batch header.
ByteSpan placeFor(Filler filler, const Original& original, std::mt19937_64& random)
{
    const std::uint64_t size = original.files.at(kLog).size();
    if (filler == Filler::ZeroPage) {
        const std::uint64_t from = random() % (size / kPage) * kPage;
        return {from, from + kPage};
    }

    const std::uint64_t length = 2 + random() % (random() % 2 == 0 ? 60 : 5000);
    const std::uint64_t nearHeader = original.batches[random() % original.batches.size()].pos + random() % 80;
    const std::array starts{random() % size, random() % size, nearHeader, nearHeader - std::min(nearHeader, length)};
    const std::uint64_t from = starts.at(random() % starts.size());
    return {from, std::min(from + length, size)};
}

void inject(test::ByteVector& log, Filler filler, ByteSpan span, std::mt19937_64& random)
{
    constexpr std::string_view kLine = "INFO Rolled a new log segment in 2 ms.\n";
    for (std::uint64_t pos = span.from; pos < span.to; ++pos) {
        log[pos] = std::byte{0};
        if (filler == Filler::Noise) {
            log[pos] = static_cast<std::byte>(random());
        } else if (filler == Filler::Text) {
            log[pos] = static_cast<std::byte>(kLine[pos % kLine.size()]);
        }
    }
}

PartitionDir partitionIn(const test::FileMap& files)
{
    const auto directory = memoryDirectory(files);
    return glancePartition(directory, kDir, readRoot(*directory).value()).value();
}

/// The blocks of the faults that begin in `span`. The report draws the same ones.
std::vector<ByteBlock> faultBlocksIn(const test::FileMap& files, ByteSpan span)
{
    const auto listed = std::make_shared<const ListedPartition>(kDir, partitionIn(files), InternalDecoder(""));
    const ByteRowReader reader(std::make_shared<RecordList>(
        std::vector<std::string>{kDir}, [&](std::size_t, const RunContext&) { return Result(listed); }));
    std::vector<ByteBlock> blocks = reader.read({.anchor = {{0}, span.from}, .rowsAfter = 60}, {}).value().blocks;
    std::erase_if(blocks, [&](const ByteBlock& each) { return !each.isInFault() || each.unit >= span.to; });
    return blocks;
}

/// One injection, and all that is said about it.
class Trial {
public:
    Trial(const Original& original, Filler filler, std::mt19937_64& random)
        : original_(original)
        , filler_(filler)
        , injected_(placeFor(filler, original, random))
        , files_(original.files)
    {
        inject(files_[kLog], filler, injected_, random);

        // Zeros over zeros change nothing, so the batches that were hit are found by comparison.
        for (const test::PlacedBatch& batch : original.batches) {
            if (isChanged({batch.pos, batch.end()})) {
                hit_ = {hit_.size() == 0 ? batch.pos : hit_.from, batch.end()};
            }
        }
        const std::vector<WalkedBatch> walked = test::walkBytes(files_[kLog]).batches;
        hasValidWrongBatch_ = std::ranges::any_of(walked, [this](const WalkedBatch& each) {
            return each.crcValid() && isChanged({each.header.end() - each.header.size, each.header.end()});
        });
    }

    /// Empty if all statements are true.
    std::string falseStatements()
    {
        if (hit_.size() > 0) {
            judgeFindings();
            judgeRows();
            judgeFieldTree();
            judgeStartup();
        }
        return faults_;
    }

private:
    bool isChanged(ByteSpan span) const
    {
        return textOf(Bytes(files_.at(kLog)).subspan(span.from, span.size())) !=
               textOf(Bytes(original_.files.at(kLog)).subspan(span.from, span.size()));
    }

    void require(bool holds, const std::string& statement)
    {
        if (!holds) {
            faults_ += fmt::format("[filler {} from {} to {}, batches from {} to {}: {}]", static_cast<int>(filler_),
                                   injected_.from, injected_.to, hit_.from, hit_.to, statement);
        }
    }

    void requireAtInjection(std::uint64_t pos, std::uint64_t length, const std::string& what)
    {
        require(injected_.overlaps({pos, pos + length}), fmt::format("{} at {} is blamed", what, pos));
    }

    /// Counts go by the offsets of the valid batches, and no CRC covers those.
    void requireCount(std::int64_t said, bool isUpperBound, std::int64_t truth, const std::string& what)
    {
        require(hasValidWrongBatch_ || (isUpperBound ? said >= truth : said == truth),
                fmt::format("{} counts {} for {}", what, said, truth));
    }

    void requirePageNamed(bool namesZeros, const std::string& where)
    {
        require(namesZeros || filler_ != Filler::ZeroPage, "no zeros in " + where);
    }

    void judgeFindings()
    {
        bool namesZeros = false;
        for (const Finding& finding : test::checked(files_, kDir).findings) {
            if (!finding.has(Trait::CorruptLog | Trait::CorruptHeader)) {
                continue;
            }
            for (std::size_t place = 0; place < finding.places.size(); ++place) {
                const Mark mark = markOf(finding, place).wrongBytes();
                requireAtInjection(mark.pos, mark.length, finding.id);
            }
            if (const auto zeros = finding.evidence.find("zeroFrom")) {
                requireAtInjection(static_cast<std::uint64_t>(zeros->number),
                                   static_cast<std::uint64_t>(finding.evidence.find("zeroBytes")->number), "zeroFrom");
            }

            const std::string said = english(finding.sentence);
            namesZeros = namesZeros || said.find("of zeros") != std::string::npos;
            if (said.ends_with(" lost.") && finding.sentence.count.value()) {
                requireCount(*finding.sentence.count.value(), said.find("Up to") != std::string::npos,
                             original_.recordsOfBatchesIn(hit_), said);
            }
        }
        requirePageNamed(namesZeros, "the findings");
    }

    void judgeRows()
    {
        bool namesZeros = false;
        for (const ByteBlock& block : faultBlocksIn(files_, hit_)) {
            const bool isZeros = block.overwritten && block.overwritten->kind == WrongBytes::Kind::Zeros;
            const bool isCorruptRecord = block.id.kind == BlockKind::Record && block.state == BlockState::Corrupt;
            if (block.overwritten || isCorruptRecord) {
                requireAtInjection(block.pos, block.length, "the row " + english(block.title));
            }
            for (const ByteField& each : block.fields) {
                if (each.field.damaged && each.field.spec->kind != FieldKind::Crc && !block.isDecompressed()) {
                    requireAtInjection(each.field.pos, each.field.length, "the cell " + each.field.name());
                }
            }

            if (isZeros && block.loss.count.value() && !original_.records.empty()) {
                const auto changed =
                    std::ranges::count_if(original_.records, [this](ByteSpan each) { return isChanged(each); });
                requireCount(*block.loss.count.value(), /*isUpperBound=*/false, changed, "the row of zeros");
            }
            namesZeros = namesZeros || isZeros;
        }
        requirePageNamed(namesZeros, "the rows");
    }

    void judgeFieldTree()
    {
        const FieldsOf of{FileContent::ofMemory(files_[kLog]), parseFileName(test::segmentName(0, ".log"))};
        const std::vector<FieldLeaf> leaves = fieldLeaves(of, hit_.from, hit_.to, {}).value();
        for (const FieldLeaf& leaf : leaves) {
            if (leaf.kind() == FieldKind::Damaged && leaf.spec->kind != FieldKind::Crc) {
                requireAtInjection(leaf.pos, leaf.length, fmt::format("the field {}", leaf.spec->name));
            }
        }
        requirePageNamed(std::ranges::count(leaves, &partSpec(DamagePart::Kind::Zeros), &FieldLeaf::spec) > 0,
                         "the fields");
    }

    /// Without the root files, the whole log is recovered.
    void judgeStartup()
    {
        test::FileMap alone = files_;
        std::erase_if(alone, [](const auto& file) { return !file.first.starts_with(kDir); });
        const StartOutlook outlook = test::checkedBroker(alone).outlook;
        if (outlook.recordsAtRisk > 0) {
            requireCount(static_cast<std::int64_t>(outlook.recordsAtRisk), outlook.isUpperBound(),
                         original_.recordsOfBatchesIn({hit_.from, UINT64_MAX}), "log recovery");
        }
    }

    const Original& original_;
    Filler filler_;
    ByteSpan injected_;
    test::FileMap files_;
    ByteSpan hit_; // the batches that have changed
    bool hasValidWrongBatch_ = false;
    std::string faults_;
};

/// Ten batches of ten records, which take 1,000 bytes each.
test::SegmentBuilder& addEvenBatches(test::PartitionBuilder& partition, std::int64_t gap = 0)
{
    test::SegmentBuilder& segment = partition.segment();
    for (int i = 0; i < 10; ++i) {
        segment.gap(i == 0 ? 0 : gap).records(10, 1000);
    }
    return segment;
}

} // namespace

class TestProvenMarks : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void onlyTheInjectionIsBlamed()
    {
        std::vector<Shape> shapes{{.padding = 700}, {.magic = 1}, {.codec = CodecId::Gzip, .magic = 1}};
        for (const CodecId codec : {CodecId::None, CodecId::Gzip, CodecId::Snappy, CodecId::Lz4, CodecId::Zstd}) {
            shapes.insert(shapes.end(),
                          {{codec}, {.codec = codec, .padding = 24}, {.codec = codec, .isCompacted = true}});
        }

        std::mt19937_64 random(test::sampleSeed());
        int falseTrials = 0;
        for (std::size_t shape = 0; shape < shapes.size(); ++shape) {
            const Original original = originalOf(shapes[shape], random);
            for (std::size_t round = 0; round < (test::isFullRun() ? 240U : 16U); ++round) {
                const std::string faults =
                    Trial(original, kFillers.at(round % kFillers.size()), random).falseStatements();
                if (!faults.empty()) {
                    qWarning("shape %zu %s", shape, faults.c_str());
                    ++falseTrials;
                }
            }
        }
        QCOMPARE(falseTrials, 0);
    }

    void severalHolesAreAddedUp()
    {
        test::PartitionBuilder partition;
        const std::vector<test::PlacedBatch> batches = addEvenBatches(partition).batches();
        test::FileMap files = partition.files();
        for (const test::PlacedBatch& second : {batches[1], batches[4], batches[7]}) {
            test::zeroRange(files[kLog], second.pos / kPage * kPage, kPage);
        }
        QCOMPARE(
            english(test::checked(files, kDir).only("log-zero-hole").sentence),
            "Segment 0 has 12288 bytes of zeros in 3 places, the first at position 8192. 60 records are affected.");
    }

    void paddedValuesBesideALostPageAreReadable()
    {
        std::mt19937_64 random(1);
        const Original original = originalOf({.padding = 24}, random);
        const test::PlacedBatch large = std::ranges::max(original.batches, {}, &test::PlacedBatch::size);
        const std::uint64_t page = (large.pos + kMinBatchBytesV2) / kPage * kPage + kPage;
        test::FileMap files = original.files;
        test::zeroRange(files[kLog], page, kPage);

        const auto untouched = std::ranges::count_if(original.records, [&](ByteSpan each) {
            return each.overlaps({large.pos, large.end()}) && !each.overlaps({page, page + kPage});
        });
        QCOMPARE(faultBlocksIn(files, {large.pos, large.end()}).front().fault->readable, untouched);
    }

    void aCompactedLogCountsRecords()
    {
        test::PartitionBuilder partition;
        const test::PlacedBatch batch = addEvenBatches(partition.rootFiles(false), /*gap=*/500).batches()[6];
        test::FileMap files = partition.files();
        test::flipBit(files[kLog], batch.pos + 8, 6); // in the length

        const Assessment assessment =
            test::assessed({memoryDirectory(files)}, test::optionsWith({{"cleanup.policy", "compact"}}));
        QVERIFY(assessment.outlook.recordsAtRisk == 40 && !assessment.outlook.isUpperBound());
        QVERIFY(english(sumPhrase(assessment.accounts.at(0).account)).ends_with("up to 1010 corrupt"));
    }

    void aCorruptLastHeaderStillCountsItsRecords()
    {
        test::PartitionBuilder partition;
        const test::PlacedBatch last = partition.rootFiles(false).segment().records(5).records(20).batches().back();
        for (std::size_t pos = last.pos + 17; pos < last.pos + kMinBatchBytesV2; ++pos) {
            for (const std::byte value : {std::byte{0x59}, std::byte{0xC1}}) {
                test::FileMap files = partition.files();
                files[kLog][pos] ^= value;
                const StartOutlook outlook = test::checkedBroker(files).outlook;
                const std::uint64_t said = outlook.recordsAtRisk;
                QVERIFY2(said == 20 || (outlook.isUpperBound() && said > 20 && said < last.size),
                         std::to_string(pos).c_str());
            }
        }
    }

    void onlyAnExactCopyIsRemovedWithoutLoss()
    {
        test::PartitionBuilder partition;
        const test::SegmentBuilder& segment = addEvenBatches(partition);
        const std::size_t size = segment.batches()[0].size;
        const auto repairFor = [&](Bytes batch, std::size_t overwritten) {
            test::FileMap files = partition.files();
            files[kLog].resize(4 * size);
            test::insertBytes(files[kLog], 4 * size, Bytes(segment.log()).subspan((4 + overwritten) * size));
            test::insertBytes(files[kLog], 4 * size, batch);
            return test::checked(files, kDir).only("batch-offset-backwards").repair;
        };

        const Bytes copy = Bytes(segment.log()).subspan(2 * size, size);
        QVERIFY(repairFor(copy, 0).verb == RepairVerb::DropRepeats && repairFor(copy, 0).loses.empty());
        QCOMPARE(repairFor(copy, 1).verb, RepairVerb::Salvage); // a new base offset would hide the loss
        QCOMPARE(repairFor(copy, 2).verb, RepairVerb::Salvage);
        QCOMPARE(repairFor(test::SegmentBuilder(20).records(10, 999).log(), 0).verb, RepairVerb::Salvage);
    }

    void everyFlipInABaseOffsetIsDoubted()
    {
        test::PartitionBuilder built;
        const std::vector<test::PlacedBatch> batches = built.segment().records(3).records(5).records(4).batches();
        const auto warningsFor = [](const test::FileMap& files) {
            const PartitionDir partition = partitionIn(files);
            OffsetDoubts doubts;
            for (const WalkedBatch& batch : test::walkBytes(files.at(kLog)).batches) {
                doubts.take(partition, partition.segments.front(), batch.header);
            }
            return doubts.takeWarnings().size();
        };

        QCOMPARE(warningsFor(built.files()), 0U);
        for (const test::PlacedBatch& batch : batches) {
            for (std::size_t bit = 0; bit < 64; ++bit) {
                test::FileMap files = built.files();
                test::flipBit(files[kLog], batch.pos + bit / 8, static_cast<int>(bit % 8));
                QCOMPARE(warningsFor(files), 1U);
            }
        }
    }
};

QTEST_APPLESS_MAIN(TestProvenMarks)
#include "tst_proven_marks.moc"
