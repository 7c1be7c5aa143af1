// Sectors and pages of logs that a real broker wrote are overwritten at random. What is named as wrong is compared with
// what was overwritten, and what is exported with what was there before.

#include <QTest>

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <random>

#include "core/records/query/find_query.h"
#include "core/records/query/search.h"
#include "core/report/bytes/byte_rows.h"
#include "core/storage/damage/copied_sectors.h"
#include "core/storage/damage/unverified_records.h"
#include "tests/support/bytes.h"
#include "tests/support/damage.h"
#include "tests/support/fixtures.h"
#include "tests/support/partition_builder.h"
#include "tests/support/sample.h"
#include "tests/support/walked.h"

using namespace core;
using test::ByteVector;

namespace {

constexpr std::size_t kSector = 512;
constexpr std::size_t kPage = 4096;
const std::string kLogName = "00000000000000000000.log";

enum class Harm : std::uint8_t { Zeros, Erased, Text, Noise, OwnPage, OtherPage, ShiftedBytes, FlippedBits };
constexpr std::uint64_t kHarms = 8;

std::optional<WrongBytes::Kind> kindOf(Harm harm)
{
    const std::map<Harm, WrongBytes::Kind> kinds = {{Harm::Zeros, WrongBytes::Kind::Zeros},
                                                    {Harm::Erased, WrongBytes::Kind::RepeatedByte},
                                                    {Harm::Text, WrongBytes::Kind::Text},
                                                    {Harm::OwnPage, WrongBytes::Kind::Copy},
                                                    {Harm::OtherPage, WrongBytes::Kind::Copy}};
    return kinds.contains(harm) ? std::optional(kinds.at(harm)) : std::nullopt;
}

ByteVector logOfTopic(const std::string& topic)
{
    // SEGLENS_SHAPES names other logs of the same topics, for a trial on larger ones.
    const char* const given = std::getenv("SEGLENS_SHAPES");
    return test::readFile((given != nullptr ? given : test::fixture("known/record-shapes") + "/data") + '/' + topic +
                          "-0/" + kLogName);
}

ByteVector linesOfKernel(std::size_t bytes, std::mt19937_64& random)
{
    std::string text;
    while (text.size() < 2 * bytes) {
        text += fmt::format(
            "Jan  4 03:{:02}:{:02} kafka1 kernel: EXT4-fs warning (device sdb1): I/O error 10 writing to inode {}\n",
            random() % 60, random() % 60, random() % 1'000'000);
    }
    const Bytes part = textAsBytes(text).subspan(random() % bytes, bytes);
    return {part.begin(), part.end()};
}

struct Damaged {
    ByteVector log;
    ByteSpan overwritten = {}; // empty if no sector was replaced
    std::uint64_t sourcePos = 0;
};

Damaged damage(const ByteVector& intact, Harm harm, const ByteVector& other, std::mt19937_64& random)
{
    const std::size_t size = random() % 2 == 0 ? kSector : kPage;
    const auto anyPlaceIn = [&](const ByteVector& file) { return random() % (file.size() / size) * size; };
    Damaged damaged{intact};
    const std::size_t at = anyPlaceIn(intact);

    ByteVector bytes(size);
    switch (harm) {
    case Harm::Zeros:
        break;
    case Harm::Erased:
        std::ranges::fill(bytes, std::byte{0xFF});
        break;
    case Harm::Text:
        bytes = linesOfKernel(size, random);
        break;
    case Harm::Noise:
        std::ranges::generate(bytes, [&random] { return static_cast<std::byte>(random()); });
        break;
    case Harm::OwnPage:
    case Harm::OtherPage: {
        const ByteVector& source = harm == Harm::OwnPage ? intact : other;
        do {
            damaged.sourcePos = anyPlaceIn(source);
        } while (damaged.sourcePos == at);
        std::copy_n(source.begin() + static_cast<long>(damaged.sourcePos), size, bytes.begin());
        break;
    }
    case Harm::ShiftedBytes:
        test::removeRange(damaged.log, at + random() % 100, 1 + random() % 400);
        return damaged;
    case Harm::FlippedBits:
        test::flipBit(damaged.log, at + random() % size, static_cast<int>(random() % 8));
        test::flipBit(damaged.log, at + random() % size, static_cast<int>(random() % 8));
        return damaged;
    }
    std::ranges::copy(bytes, damaged.log.begin() + static_cast<long>(at));
    damaged.overwritten = {at, at + size};
    return damaged;
}

/// A log dir with the damaged log, and another topic as the source of copies.
class Case {
public:
    Case(const ByteVector& log, const ByteVector& other)
        : directory_(memoryDirectory({{"own-0/" + kLogName, log}, {"other-0/" + kLogName, other}}))
        , own_(glancePartition(directory_, "own-0").value())
        , log_(openFileOrEmpty(own_, kLogName))
    {
        const test::Walked walked = test::walkBytes(log);
        for (const WalkedBatch& batch : walked.batches) {
            if (!batch.crcValid()) {
                corrupt_.push_back({static_cast<std::uint64_t>(batch.header.pos.value), batch.header.end()});
            }
        }
        for (const DamagedRange& range : walked.damage) {
            corrupt_.push_back({static_cast<std::uint64_t>(range.from.value), range.end()});
        }
    }

    /// Also with a search for copies in the whole log dir.
    std::vector<WrongBytes> wrongBytes() const
    {
        CopySearch search(own_);
        for (const ByteSpan range : corrupt_) {
            search.addRange(own_.segments.front(), log_, range, {});
        }
        search.searchPartition(own_, {});
        search.searchPartition(glancePartition(directory_, "other-0").value(), {});
        const std::vector<WrongBytes> copies =
            search.copies().empty() ? std::vector<WrongBytes>() : search.copies().at({0});

        std::vector<WrongBytes> all;
        for (const ByteSpan range : corrupt_) {
            std::ranges::copy(withCopies(findWrongBytes(log_, range, {}), copies, range), std::back_inserter(all));
        }
        return all;
    }

    void forEachRecord(const char* filter, const std::function<void(const SearchHit&)>& sink) const
    {
        const auto take = [&sink](const SearchHit& hit) {
            if (hit.record != nullptr) {
                sink(hit);
            }
            return true;
        };
        searchRecords(own_, parseBatchFilter(filter).filter, {.threads = 1}, take).value();
    }

    /// As the banners of the Bytes mode count them.
    std::int64_t recordsShownAsReadable() const
    {
        const auto listed = std::make_shared<const ListedPartition>(own_.dir, own_, InternalDecoder(""));
        const ByteRowReader reader(
            std::make_shared<RecordList>(std::vector{own_.dir}, [listed](std::size_t, const RunContext&) {
                return Result<RecordList::Shared>(listed);
            }));
        std::int64_t readable = 0;
        for (const ByteSpan range : corrupt_) {
            readable +=
                reader.read({.anchor = {{0}, range.from}, .rowsAfter = 1}, {}).value().blocks.at(0).fault->readable;
        }
        return readable;
    }

private:
    std::shared_ptr<const Directory> directory_;
    PartitionDir own_;
    FileContent log_;
    std::vector<ByteSpan> corrupt_;
};

std::string contentOf(const Record& record)
{
    std::string content =
        test::asText(record.key.value_or(Bytes())) + '|' + test::asText(record.value.value_or(Bytes()));
    for (const RecordHeader& header : record.headers) {
        content += '|' + test::asText(header.value.value_or(Bytes()));
    }
    return content;
}

struct Produced {
    std::map<std::int64_t, std::string> byOffset;
    std::map<std::uint64_t, std::string> byPosition; // of an uncompressed log
};

Produced recordsOf(const ByteVector& intact)
{
    Produced produced;
    Case(intact, {}).forEachRecord("good", [&produced](const SearchHit& hit) {
        produced.byOffset[hit.place.offset.value] = produced.byPosition[hit.place.recordPos] = contentOf(*hit.record);
    });
    return produced;
}

/// The bytes of the file from which a record was read. For a compressed one that is its header, as all else is unknown.
ByteSpan storedBytesOf(const SearchHit& hit)
{
    const auto batch = static_cast<std::uint64_t>(hit.place.batch.pos.value);
    return hit.place.batch.codec() == CodecId::None
               ? ByteSpan{hit.place.recordPos, hit.place.recordPos + hit.place.recordLength}
               : ByteSpan{batch, hit.place.batch.end()};
}

struct Tally {
    std::uint64_t sectors = 0;
    std::uint64_t placed = 0;

    int percent() const { return static_cast<int>(100 * placed / std::max<std::uint64_t>(sectors, 1)); }
};

} // namespace

class TestWrongBytes : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void overwrittenSectorsArePlaced_data()
    {
        QTest::addColumn<int>("leastOfText"); // percent of the sectors
        QTest::addColumn<int>("leastOfCopies");
        for (const char* const topic : {"short-json", "short-lines", "short-binary"}) {
            QTest::newRow(topic) << 95 << 95;
        }
        for (const char* const topic :
             {"long-json", "long-binary", "gzip-json", "snappy-lines", "lz4-base64", "zstd-json"}) {
            QTest::newRow(topic) << 80 << 85;
        }

        // Here, content cannot tell a foreign sector from the log's own.
        QTest::newRow("long-lines") << 1 << 85;
        QTest::newRow("mixed-lines") << 1 << 85;
        QTest::newRow("same-value") << 80 << 1;
    }

    void overwrittenSectorsArePlaced()
    {
        QFETCH(int, leastOfText);
        QFETCH(int, leastOfCopies);
        const std::string topic = QTest::currentDataTag();
        const ByteVector intact = logOfTopic(topic);
        const ByteVector other = logOfTopic(topic == "short-json" ? "short-lines" : "short-json");
        const Produced produced = recordsOf(intact);

        std::mt19937_64 random(test::sampleSeed());
        std::map<WrongBytes::Kind, Tally> tallies;
        for (std::uint64_t round = 0; round < (test::isFullRun() ? 4000U : 400U); ++round) {
            const auto harm = static_cast<Harm>(round % kHarms);
            const Damaged damaged = damage(intact, harm, other, random);
            const Case subject(damaged.log, other);
            const std::string where =
                fmt::format("round {}, positions {} to {}", round, damaged.overwritten.from, damaged.overwritten.to);

            const std::vector<WrongBytes> wrong = subject.wrongBytes();
            const std::string fault =
                falseClaimIn(wrong, damaged, harm) + wrongExportOf(subject, damaged, harm, produced);
            QVERIFY2(fault.empty(), fmt::format("{}: {}", where, fault).c_str());
            if (const std::optional<WrongBytes::Kind> kind = kindOf(harm)) {
                count(tallies[*kind], wrong, damaged, *kind);
            }
        }

        const Tally text = tallies[WrongBytes::Kind::Text];
        const Tally copies = tallies[WrongBytes::Kind::Copy];
        qInfo("placed: %d%% of text, %d%% of copies, %d%% of zeros, %d%% of 0xFF", text.percent(), copies.percent(),
              tallies[WrongBytes::Kind::Zeros].percent(), tallies[WrongBytes::Kind::RepeatedByte].percent());
        QVERIFY(text.percent() >= leastOfText);
        QVERIFY(copies.percent() >= leastOfCopies);
        QVERIFY(tallies[WrongBytes::Kind::Zeros].percent() >= 95);
        QVERIFY(tallies[WrongBytes::Kind::RepeatedByte].percent() >= 95);
    }

    // The sectors between the two are equal in the replica, and end exactly at the borders.
    void aReplicaIsNoSourceOfCopies()
    {
        const ByteVector intact = logOfTopic("long-binary");
        ByteVector log = intact;
        for (const std::size_t at : {20 * kSector, 22 * kSector}) {
            std::ranges::copy(test::garbage(kSector), log.begin() + static_cast<long>(at));
        }
        QVERIFY(Case(log, intact).wrongBytes().empty());
    }

    void twoSectorsOfTextInOneBatchAreBothPlaced()
    {
        ByteVector log = logOfTopic("short-lines");
        const std::vector<WalkedBatch> batches = test::walkBytes(log).batches;
        const auto large =
            std::ranges::find_if(batches, [](const WalkedBatch& each) { return each.header.size > 9 * kSector; });
        const std::size_t first = (static_cast<std::size_t>(large->header.pos.value) / kSector + 2) * kSector;
        const std::size_t second = first + 4 * kSector;
        std::mt19937_64 random(test::sampleSeed());
        for (const std::size_t at : {first, second}) {
            std::ranges::copy(linesOfKernel(kSector, random), log.begin() + static_cast<long>(at));
        }

        const std::vector<WrongBytes> expected = {{WrongBytes::Kind::Text, {first, first + kSector}},
                                                  {WrongBytes::Kind::Text, {second, second + kSector}}};
        QVERIFY(Case(log, {}).wrongBytes() == expected);
    }

    // The values of one batch are the first long ones of the log, and each lies otherwise between the borders.
    void longTextAfterShortRecordsIsNotForeign()
    {
        ByteVector log = logOfTopic("short-json");
        test::BuiltBatch batch{.baseOffset = test::walkBytes(log).batches.back().header.nextOffset().value};
        std::mt19937_64 random(test::sampleSeed());
        for (int count = 0; count < 3000; ++count) {
            batch.records.push_back({"k", test::asText(linesOfKernel(500 + random() % 1100, random))});
        }
        test::insertBytes(log, log.size(), test::encodeBatch(batch));
        test::cutTo(log, log.size() - 10);

        const Case subject(log, {});
        QVERIFY(subject.wrongBytes().empty());
        QCOMPARE(subject.recordsShownAsReadable(), 2999);
    }

    // The header of the last batch is zeroed, and nothing follows that could prove its offsets.
    void aRecordWithoutAnOffsetIsNoParticularRecord()
    {
        ByteVector log = logOfTopic("short-json");
        const std::vector<WalkedBatch> batches = test::walkBytes(log).batches;
        const BatchHeader& last = batches.back().header;
        test::zeroRange(log, static_cast<std::size_t>(last.pos.value), kMinBatchBytesV2);

        const Case subject(log, {});
        const auto countOf = [&subject](const std::string& filter) {
            std::int32_t count = 0;
            subject.forEachRecord(filter.c_str(),
                                  [&count](const SearchHit& hit) { count += lacksOffset(hit.place.batch) ? 1 : 0; });
            return count;
        };
        QCOMPARE(countOf("corrupt"), last.count);
        QCOMPARE(countOf(fmt::format("offset >= {}", last.lastOffset.value)), last.count);
        QCOMPARE(countOf(fmt::format("offset = {}", last.baseOffset.value)), 0);
        QCOMPARE(countOf(fmt::format("offset < {}", last.baseOffset.value)), 0);
    }

    // The batch at 98,800 keeps its offset and its length, and its magic byte is the first of the zeros.
    void zerosAreNoEmptyMessage()
    {
        ByteVector log = logOfTopic("same-value");
        test::zeroRange(log, 98'816, kSector);

        int exported = 0;
        Case(log, {}).forEachRecord("corrupt", [&exported](const SearchHit&) { ++exported; });
        QCOMPARE(exported, 0);
    }

private:
    static std::string falseClaimIn(const std::vector<WrongBytes>& wrong, const Damaged& damaged, Harm harm)
    {
        for (const WrongBytes& each : wrong) {
            // The zeros of an intact header can adjoin lost ones.
            const std::uint64_t margin = each.kind == WrongBytes::Kind::Zeros ? 17 : 0;
            const bool isInside = each.bytes.from + margin >= damaged.overwritten.from &&
                                  each.bytes.to <= damaged.overwritten.to + margin;
            const bool isFromSource =
                each.source.pos - damaged.sourcePos == each.bytes.from - damaged.overwritten.from &&
                each.source.isSameFile == (harm == Harm::OwnPage);
            const bool isRight = each.kind == WrongBytes::Kind::FlippedBit
                                     ? harm == Harm::FlippedBits
                                     : isInside && (each.kind != WrongBytes::Kind::Copy || isFromSource);
            if (!isRight) {
                return fmt::format("{} from {} to {}", english(each.contentPhrase()), each.bytes.from, each.bytes.to);
            }
        }
        return {};
    }

    static std::string wrongExportOf(const Case& subject, const Damaged& damaged, Harm harm, const Produced& produced)
    {
        // Other damage than these can lie in a compressed stream, or in a value, without a trace.
        const bool isAlwaysSeen = harm == Harm::Zeros;
        std::int64_t exported = 0;
        std::string fault;
        subject.forEachRecord("corrupt", [&](const SearchHit& hit) {
            ++exported;
            if (damaged.overwritten.size() == 0 ||
                (!isAlwaysSeen && storedBytesOf(hit).overlaps(damaged.overwritten))) {
                return;
            }
            const auto original = produced.byOffset.find(hit.place.offset.value);
            const bool isRight =
                lacksOffset(hit.place.batch)
                    ? produced.byPosition.contains(hit.place.recordPos) &&
                          produced.byPosition.at(hit.place.recordPos) == contentOf(*hit.record)
                    : original != produced.byOffset.end() && original->second == contentOf(*hit.record);
            if (!isRight) {
                fault =
                    fmt::format("the record at position {} has offset {}", hit.place.recordPos, hit.place.offset.value);
            }
        });

        const std::int64_t shown = subject.recordsShownAsReadable();
        return shown == exported ? fault : fmt::format("{} records are shown, and {} exported", shown, exported);
    }

    static void count(Tally& tally, const std::vector<WrongBytes>& wrong, const Damaged& damaged, WrongBytes::Kind kind)
    {
        // A sector can reach a few bytes into a base offset, which no CRC covers, and that is no corrupt range.
        constexpr std::uint64_t kUncovered = 12;
        for (std::uint64_t pos = damaged.overwritten.from; pos < damaged.overwritten.to; pos += kSector) {
            const auto covers = [&](const WrongBytes& each) {
                return each.kind == kind && each.bytes.from <= pos + 1 && each.bytes.to + kUncovered >= pos + kSector;
            };
            ++tally.sectors;
            tally.placed += std::ranges::any_of(wrong, covers) ? 1U : 0U;
        }
    }
};

QTEST_APPLESS_MAIN(TestWrongBytes)
#include "tst_wrong_bytes.moc"
