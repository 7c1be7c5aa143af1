#include <QTest>

#include <algorithm>

#include "core/records/query/find_query.h"
#include "core/report/bytes/byte_rows.h"
#include "core/report/bytes/field_explanation.h"
#include "tests/support/bytes.h"
#include "tests/support/damage.h"
#include "tests/support/fixtures.h"
#include "tests/support/partition_builder.h"

namespace {

using core::BlockKind;
using core::BlockState;

constexpr std::size_t kAllRows = 10'000'000;

class Log {
public:
    Log(const std::shared_ptr<const core::Directory>& directory, const std::string& dir)
        : partition(core::glancePartition(directory, dir, core::readRoot(*directory).value()).value())
        , reader_(std::make_shared<core::RecordList>(
              std::vector{dir}, [this](std::size_t, const core::RunContext&) -> core::Result<core::RecordList::Shared> {
                  return std::make_shared<const core::ListedPartition>(partition.dir, partition,
                                                                       core::InternalDecoder(partition.name->topic));
              }))
    {
    }
    Log(const std::string& logDir, const std::string& dir)
        : Log(core::diskDirectory(logDir, true), dir)
    {
    }
    explicit Log(const test::FileMap& files)
        : Log(core::memoryDirectory(files), "orders-0")
    {
    }

    core::ByteRows read(const core::ByteRowsRequest& request) const { return reader_.read(request, {}).value(); }

    /// The first rows, with every block of their batches open.
    std::vector<core::ByteBlock> unfolded(std::size_t rows = kAllRows, core::ByteRowShape shape = {}) const
    {
        core::ByteRowsRequest request{.rowsAfter = rows, .shape = shape};
        for (const core::ByteBlock& block : read(request).blocks) {
            request.folding.openUnits.insert({block.id.place.segment, block.unit});
        }
        return read(request).blocks;
    }

    std::string bytesOf(const core::ByteBlock& block, const core::Field& field) const
    {
        const core::Segment& segment = *partition.segment(block.id.place.segment);
        const core::FileContent log = core::openFile(partition, segment.log.name).value();
        return std::string(core::textOf(log.bytes(field.pos, field.length)));
    }

    /// Empty if the rows have each byte once and in order, from the start of the log on.
    std::string faultIn(const std::vector<core::ByteBlock>& blocks, const core::ByteRowShape& shape = {}) const
    {
        core::BytePlace stored{.segment = {-1}};
        core::FileContent log;
        for (const core::ByteBlock& block : blocks) {
            if (block.id.place.segment != stored.segment) {
                stored = {block.id.place.segment};
                log = core::openFile(partition, partition.segment(stored.segment)->log.name).value();
            }
            const std::string where = " at " + std::to_string(block.pos);
            if (block.length > 0 && !block.isDecompressed() &&
                std::exchange(stored.pos, block.pos + block.length) != block.pos) {
                return "a gap or an overlap" + where;
            }
            if (block.fields.empty()) {
                continue;
            }

            std::uint64_t pos = block.pos;
            for (const core::ByteField& each : block.fields) {
                if (std::exchange(pos, each.field.end()) != each.field.pos) {
                    return "fields that do not join" + where;
                }
            }
            const bool fieldsFill = std::exchange(pos, block.pos) == block.pos + block.length;
            for (const core::ByteRow& row : block.rows) {
                const bool isTrue =
                    block.isDecompressed() || std::ranges::equal(row.bytes, log.bytes(pos, row.bytes.size()));
                if (row.pos != pos || !isTrue || row.bytes.size() + row.tail.size() > shape.bytes) {
                    return "a wrong row" + where;
                }
                pos += row.bytes.size() + row.hidden + row.tail.size();
            }
            if (!fieldsFill || pos != block.pos + block.length) {
                return "a block that is not filled" + where;
            }
        }
        return {};
    }

    const core::PartitionDir partition;

private:
    core::ByteRowReader reader_;
};

/// The first field with this name, and its block.
std::pair<const core::ByteBlock*, const core::Field*> find(const std::vector<core::ByteBlock>& blocks,
                                                           const std::string& name, const std::string& text = {})
{
    for (const core::ByteBlock& block : blocks) {
        for (const core::ByteField& each : block.fields) {
            if (each.field.name() == name && (text.empty() || each.field.value == core::FieldValue(text))) {
                return {&block, &each.field};
            }
        }
    }
    throw std::runtime_error("no field " + name);
}

std::string termsOf(const core::ExplanationStep& step)
{
    std::string all;
    for (const core::ExplanationTerm& term : step.terms) {
        all += term.text + '|';
    }
    return all;
}

} // namespace

class TestByteRows : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everyByteOfRealLogsIsInOneRow()
    {
        for (const char* const name : {"codecs", "magic0-0.9.0.1", "magic1-0.10.2.2", "transactions", "compacted"}) {
            const std::string logDir = test::fixture(std::string("partitions/") + name) + "/data";
            const core::LogDirListing listing = core::listLogDir(*core::diskDirectory(logDir, true)).value();
            QVERIFY(!listing.partitionDirs.empty());
            for (const std::string& dir : listing.partitionDirs) {
                const Log log(logDir, dir);
                const core::ByteRowShape narrow{.bytes = 8, .fields = 2};
                QCOMPARE(log.faultIn(log.read({.rowsAfter = 100}).blocks), "");
                QCOMPARE(log.faultIn(log.unfolded(300, narrow), narrow), "");
            }
        }
    }

    void everyByteOfADamagedLogIsInOneRow()
    {
        for (const core::CodecId codec : {core::CodecId::None, core::CodecId::Gzip}) {
            test::PartitionBuilder built;
            built.segment().codec(codec).records(7).records(7).records(7).magic(1).records(2);
            const std::string path = built.path(0, ".log");
            const std::size_t size = built.files()[path].size();

            for (std::size_t at = 0; at < size; at += 9) {
                for (int damage = 0; damage < 3; ++damage) {
                    test::FileMap files = built.files();
                    if (damage == 0) {
                        test::flipBit(files[path], at, static_cast<int>(at % 8));
                    } else if (damage == 1) {
                        test::zeroRange(files[path], at, std::min<std::size_t>(90, size - at));
                    } else {
                        test::cutTo(files[path], at + 1);
                    }
                    const Log log(files);
                    const std::vector<core::ByteBlock> blocks = log.unfolded();
                    const std::string fault = log.faultIn(blocks);
                    QVERIFY2(fault.empty(),
                             (fault + ", damage " + std::to_string(damage) + " at " + std::to_string(at)).c_str());
                    const auto last =
                        std::ranges::find(blocks.rbegin(), blocks.rend(), false, &core::ByteBlock::isDecompressed);
                    QVERIFY(last != blocks.rend() && last->pos + last->length == files[path].size());
                }
            }
        }
    }

    // The page of 4 KiB at position 409,600 was zeroed, across three batches of 15 records.
    void aZeroedPageFitsOnOneScreen()
    {
        const Log log(test::fixture("ticket/zero-page") + "/zero-page/dmg", "payments-0");
        const core::ByteRows rows = log.read({.anchor = {{11940}, 404'695}, .rowsAfter = 24});

        QStringList shown;
        for (const core::ByteBlock& block : rows.blocks) {
            if (block.pos <= 415'177) {
                shown << QString::fromStdString(std::to_string(block.pos) + ' ' + core::english(block.title));
            }
        }
        QCOMPARE(shown.join(u'|').toStdString(),
                 "404695 Batch 14220|404756 14 records|406991 Record 14234|407135 Batch 14235|"
                 "407196 Record 14235|407368 Record 14236|407529 11 more records|409308 Record 14248|"
                 "409502 Record 14249|409600 Zeros|413696 Record 14271|413722 Record 14272|413920 6 more records|"
                 "415013 Record 14279|415177 Batch 14280");

        const std::vector<core::ByteBlock>& blocks = rows.blocks;
        QCOMPARE(core::english(blocks[3].fault->headline), "One page at position 409600 holds zeros.");
        QVERIFY(blocks[3].fault->readable == 22 && blocks[3].state == BlockState::Corrupt);
        QVERIFY(blocks[4].state == BlockState::Unverified && blocks[4].time && !blocks[11].time);
        QVERIFY(blocks[8].state == BlockState::Incomplete);
        QCOMPARE(core::english(blocks[8].loss), "ends after 82 of 97 bytes");
        QVERIFY(blocks[9].length == 4096 && blocks[9].loss.count.value() == 23);
    }

    void aRecordWithoutAProvenOffsetHasNoNumber()
    {
        test::PartitionBuilder built;
        const auto batches =
            built.rootFiles(false).segment().records(8, 60).records(8, 60).records(8, 60).records(1).batches();
        test::FileMap files = built.files();
        test::zeroRange(files[built.path(0, ".log")], batches[1].pos, batches[1].size + 200);

        // Without the root files the log may be compacted, so the next batch proves nothing.
        const std::vector<core::ByteBlock> blocks = Log(files).unfolded();
        const auto isUnverified = [](const core::ByteBlock& block) {
            return block.id.kind == BlockKind::Record && block.state == BlockState::Unverified;
        };
        const auto shown = std::ranges::count_if(blocks, isUnverified);
        QVERIFY(shown >= 5);
        for (const core::ByteBlock& block : blocks) {
            QVERIFY(!isUnverified(block) || (!block.offset && block.fault->readable == shown));
        }
    }

    void appendedTextIsNotCalledABatch()
    {
        test::PartitionBuilder built;
        test::ByteVector text;
        test::putText(text, "rsync: connection unexpectedly closed\n");
        built.segment().records(1).raw(text);

        const std::vector<core::ByteBlock> blocks = Log(built.files()).read({.rowsAfter = kAllRows}).blocks;
        QVERIFY(blocks.size() == 3 && blocks[2].isForeignText());
        QCOMPARE(core::english(blocks[2].fault->headline),
                 "38 bytes at position " + std::to_string(blocks[2].pos) + " hold foreign text.");
    }

    void aFlippedBitOpensItsRecordAndIsInView()
    {
        test::PartitionBuilder built;
        const test::PlacedBatch batch = built.segment().records(20, 5000).records(1).batches().front();
        const std::size_t flipped = batch.size / 2 + 3000;
        test::FileMap files = built.files();
        test::flipBit(files[built.path(0, ".log")], flipped);

        const std::vector<core::ByteBlock> blocks = Log(files).read({.rowsAfter = kAllRows}).blocks;
        const auto record = std::ranges::find_if(blocks, [&](const auto& each) { return each.holds({{0}, flipped}); });
        QVERIFY(record->offset == core::Offset{10} && record->isOpen && record->state == BlockState::Corrupt);
        QVERIFY(std::ranges::count_if(record->rows, [&](const auto& row) { return row.shows(flipped); }) == 1);
        QCOMPARE(blocks.front().fault->readable, 20);
    }

    void rowsAreTheSameFromEveryAnchor()
    {
        test::PartitionBuilder built;
        built.segment().records(3).codec(core::CodecId::Lz4).records(40).codec(core::CodecId::None).records(40);
        built.segment().records(1).records(2).records(30);
        const Log log(built.files());
        std::vector<core::ByteBlock> all = log.read({.rowsAfter = kAllRows}).blocks;

        for (std::size_t at = 0; at < all.size(); ++at) {
            const core::ByteRows near = log.read({.anchor = all[at].id.place, .rowsBefore = 6, .rowsAfter = 6});
            const auto first = std::ranges::find(all, near.blocks.front().id, &core::ByteBlock::id) - all.begin();
            const auto last = first + std::ssize(near.blocks) - 1;
            QVERIFY(near.blocks.size() <= 14 && last < std::ssize(all));
            QVERIFY(std::ranges::equal(near.blocks,
                                       std::span(all).subspan(static_cast<std::size_t>(first), near.blocks.size()), {},
                                       &core::ByteBlock::id, &core::ByteBlock::id));
            QVERIFY(first == 0 || (std::cmp_less_equal(first + 6, at) && !near.hasStart));
            QVERIFY(last + 1 == std::ssize(all) || (std::cmp_greater_equal(last, at + 4) && !near.hasEnd));
        }
    }

    void aFilterHidesBatchesWithoutAMatch()
    {
        test::PartitionBuilder built;
        built.segment().records(2).records(4).records(3);
        const core::ByteRows rows =
            Log(built.files()).read({.rowsBefore = 9, .rowsAfter = 99, .filter = core::parseSearch("key = k3").filter});
        QVERIFY(rows.hasStart && rows.hasEnd && rows.blocks.size() == 5);
        QVERIFY(rows.blocks[0].offset == core::Offset{2} && !rows.blocks[3].isMatch && rows.blocks[4].isMatch);
    }

    void aJsonValueHasOneRowForEachField()
    {
        test::PartitionBuilder built;
        built.segment().batch({.records = {{"k", R"({"a":1,"b":{"c":[true,"x"]}})"}}});
        const Log log(built.files());
        const std::vector<core::ByteBlock> blocks = log.unfolded();
        for (const auto& [name, bytes] :
             {std::pair("value.a", R"({"a":1,)"), std::pair("value.b.c.0", R"("b":{"c":[true,)"),
              std::pair("value.b.c.1", R"("x"]}})")}) {
            const auto found = find(blocks, name);
            QCOMPARE(log.bytesOf(*found.first, *found.second), bytes);
        }
        QCOMPARE(blocks.back().rows.size(), 5U);
    }

    // A compact string has its length plus one before it, and a classic string has its length as an int16.
    void fieldsOfInternalRecordsHaveTheirBytes()
    {
        const std::string logDir = test::fixture("ticket/zero-page") + "/zero-page/dmg";
        const Log metadata(logDir, "__cluster_metadata-0");
        std::vector<core::ByteBlock> blocks = metadata.unfolded(5000);
        QCOMPARE(metadata.faultIn(blocks), "");
        auto found = find(blocks, "value.name", "\"payments\"");
        QCOMPARE(metadata.bytesOf(*found.first, *found.second), "\x09payments");
        found = find(blocks, "type", "\"TopicRecord\"");
        QCOMPARE(metadata.bytesOf(*found.first, *found.second), "\x02");
        QCOMPARE(find(blocks, "value.topicId").second->length, 16U);
        QCOMPARE(find(blocks, "value.replicas.0").second->length, 4U);

        const Log groups(logDir, "__consumer_offsets-0");
        blocks = groups.unfolded(2000);
        QCOMPARE(groups.faultIn(blocks), "");
        found = find(blocks, "key.group", "\"billing\"");
        QCOMPARE(groups.bytesOf(*found.first, *found.second), std::string("\0\x07", 2) + "billing");
        QCOMPARE(find(blocks, "value.offset").second->length, 8U);
    }

    void aVarintIsExplainedInThreeSteps()
    {
        test::PartitionBuilder built;
        built.segment().batch({.records = {{std::nullopt, std::string(67, 'v')}}});
        const core::ByteBlock record = Log(built.files()).unfolded().back();
        const auto explain = [&record](const char* name) {
            const auto isNamed = [name](const core::ByteField& each) { return each.field.name() == name; };
            const auto field = std::ranges::find_if(record.fields, isNamed) - record.fields.begin();
            return core::explainField(record, static_cast<std::size_t>(field)).steps;
        };

        const std::vector<core::ExplanationStep> steps = explain("valueLength");
        QCOMPARE(termsOf(steps.at(0)), "86|1|0000110| 01|0|0000001|");
        QCOMPARE(termsOf(steps.at(1)), "0000001|0000110|=|134|");
        QCOMPARE(core::english(steps.at(1).remark), "128 + 4 + 2");
        QCOMPARE(termsOf(steps.at(2)), "134 / 2 =|67|");
        QCOMPARE(termsOf(explain("keyLength").at(2)), "-(1 + 1) / 2 =|-1|");
    }
};

QTEST_MAIN(TestByteRows)
#include "tst_byte_rows.moc"
