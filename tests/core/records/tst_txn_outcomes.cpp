#include <QTest>

#include <algorithm>
#include <random>
#include <sstream>

#include "core/format/producer_snapshot.h"
#include "core/records/query/search.h"
#include "core/report/listings/record_export.h"
#include "core/storage/segment/txn_outcomes.h"
#include "tests/support/bytes.h"
#include "tests/support/exported_record.h"
#include "tests/support/segment_builder.h"

namespace {

using core::TxnOutcome;
using test::ByteVector;
using Files = std::map<std::string, ByteVector>;

/// One batch a word: "a" is a record of producer a, "a+" its COMMIT and "a-" its ABORT marker, "." a record without a
/// producer. "_" skips an offset, and "|" rolls.
struct Script {
    explicit Script(const std::string& words, std::int64_t base = 0)
        : segments{test::SegmentBuilder(base)}
    {
        std::istringstream stream(words);
        for (std::string word; stream >> word;) {
            test::SegmentBuilder& segment = segments.back();
            const std::int64_t producer = static_cast<unsigned char>(word[0]);
            if (word == "|") {
                segments.emplace_back(segment.nextOffset());
            } else if (word == "_") {
                segment.gap(1);
            } else if (word == ".") {
                segment.noProducer().records(1, 100);
            } else if (word.size() == 1) {
                segment.producer(producer, 0, true).records(1, 100);
            } else {
                segment.marker(word[1] == '+' ? 1 : 0, producer, 0);
            }
        }
        for (const test::SegmentBuilder& segment : segments) {
            files[nameOf(segment.base())] = segment.log();
        }
    }

    static std::string nameOf(std::int64_t base) { return "t-0/" + core::segmentFileName({base}, ".log"); }
    ByteVector& firstLog() { return files[nameOf(0)]; }
    std::size_t posOf(std::size_t batch) const { return segments.front().batches().at(batch).pos; }

    core::PartitionDir partition() const
    {
        const auto directory = core::memoryDirectory({files.begin(), files.end()});
        return core::glancePartition(directory, "t-0", core::readRoot(*directory).value()).value();
    }

    std::vector<test::SegmentBuilder> segments;
    Files files;
};

struct Asked {
    core::Offset segment;
    core::BatchHeader header;
};

std::vector<Asked> batchesOf(const core::PartitionDir& partition)
{
    std::vector<Asked> batches;
    const auto add = [&](const core::Segment& segment, const core::WalkBlock& block) {
        for (const core::WalkedBatch& batch : block.batches) {
            batches.push_back({segment.base, batch.header});
        }
        return true;
    };
    const auto goOn = [](const auto&, const auto&) { return true; };
    return core::walkPartition(partition, partition.segments, {}, add, goOn) ? batches : std::vector<Asked>();
}

char letterOf(TxnOutcome outcome)
{
    return outcome == TxnOutcome::None ? '.' : core::outcomeName(outcome).front();
}

/// The first letter of each batch's outcome.
std::string outcomesOf(const core::PartitionDir& partition)
{
    const core::TxnOutcomes outcomes(partition);
    std::string letters;
    for (const Asked& batch : batchesOf(partition)) {
        letters += letterOf(outcomes.of(batch.segment, batch.header, {}));
    }
    return letters;
}

struct Searched {
    std::string offsets; // of the hits: "0 2"
    std::vector<core::Text> notes;

    /// Whether there is exactly one note, and it contains each of these facts.
    bool hasNoteWith(std::initializer_list<const char*> facts) const
    {
        const std::string note = notes.size() == 1 ? core::english(notes.front()) : std::string();
        return std::ranges::all_of(facts, [&](const char* fact) { return note.find(fact) != std::string::npos; });
    }
};

Searched searched(const core::PartitionDir& partition, const char* filter, const core::SearchScope& scope)
{
    std::string offsets;
    const auto add = [&](const core::SearchHit& hit) {
        offsets += ' ' + std::to_string(hit.place.offset.value);
        return true;
    };
    const auto gaps = core::searchRecords(partition, core::parseBatchFilter(filter).filter, {}, add, scope);
    return {.offsets = offsets.erase(0, 1), .notes = gaps.value().notes};
}

/// The offsets of the hits, then the notes.
std::string found(const core::PartitionDir& partition, const char* filter, const core::SearchScope& scope)
{
    const Searched result = searched(partition, filter, scope);
    std::string words = result.offsets;
    for (const core::Text& note : result.notes) {
        words.append(" ").append(core::english(note));
    }
    return words;
}

Searched consumed(const core::PartitionDir& partition)
{
    return searched(partition, "", {.readCommitted = true});
}

} // namespace

class TestTxnOutcomes : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theNextMarkerOfTheProducerDecides()
    {
        QCOMPARE(outcomesOf(Script("a b . a+ a c | b | b- a- b b+ d+").partition()), "ca.caoaaaccc");
    }

    void anyOrderAndAnyLimitGiveTheSame()
    {
        std::minstd_rand random(1);
        std::string words = "z";
        std::string expected = "o";
        std::map<char, std::vector<std::size_t>> open;
        while (expected.size() < 5000) { // several steps of a scan in each segment
            const char producer = static_cast<char>('a' + random() % 6);
            const bool ends = random() % (producer == 'a' ? 400 : 3) == 0;
            const bool commits = random() % 2 == 0;
            words += std::string{' ', producer} + (!ends ? "" : commits ? "+" : "-");
            open[producer].push_back(expected.size());
            expected += 'o';
            for (const std::size_t batch : ends ? std::exchange(open[producer], {}) : std::vector<std::size_t>()) {
                expected[batch] = commits ? 'c' : 'a';
            }
            if (expected.size() == 2500) {
                words += " |";
            }
        }
        const core::PartitionDir partition = Script(words).partition();
        const std::vector<Asked> batches = batchesOf(partition);
        for (const std::size_t limit : {std::size_t{64}, core::TxnOutcomes::kMostRemembered}) {
            for (const std::size_t stride : {1U, 4999U, 1237U}) { // forward, backward, jumping
                const core::TxnOutcomes outcomes(partition, limit);
                for (std::size_t n = 0, i = 0; n < (stride == 1 ? 5000U : 100U); ++n, i = (i + stride) % 5000) {
                    QCOMPARE(letterOf(outcomes.of(batches[i].segment, batches[i].header, {})), expected[i]);
                }
            }
        }
    }

    void aCorruptMarkerNeverGivesAWrongOutcome()
    {
        const Script intact("a b a- . a a+ b+");
        for (std::size_t pos = intact.posOf(2) + 21; pos < intact.posOf(3); ++pos) { // all that the CRC covers
            Script script = intact;
            script.firstLog()[pos] ^= std::byte{3}; // in the producer ID, a becomes b
            const std::string letters = outcomesOf(script.partition());
            QVERIFY2(letters == "ucu.ccc" || letters == "uuu.ccc", letters.c_str());
            QVERIFY2(letters[1] == 'c' || pos < intact.posOf(2) + 61, "the header names the producer");
        }
    }

    void onlyDamageThatCanHideAMarkerCounts()
    {
        const Script intact("a . a a- b . b+");
        Script data = intact;
        data.firstLog()[intact.posOf(2) - 5] ^= std::byte{1};
        QCOMPARE(outcomesOf(data.partition()), "a.aac.c");
        Script length = intact;
        length.firstLog()[intact.posOf(1) + 8] = std::byte{0x7f};
        QCOMPARE(outcomesOf(length.partition()), "aaac.c");
        Script zeros = intact;
        std::fill_n(zeros.firstLog().data() + intact.posOf(3), intact.posOf(4) - intact.posOf(3), std::byte{0});
        QCOMPARE(outcomesOf(zeros.partition()), "u.uc.c");
    }

    void theTailOfTheActiveSegment()
    {
        const Script intact("a . a+");
        const auto withSize = [&](std::size_t cut, std::size_t size) {
            Script script = intact;
            script.firstLog().resize(cut);
            script.firstLog().resize(size);
            return outcomesOf(script.partition());
        };
        QCOMPARE(withSize(intact.posOf(2), 5000), "o."); // preallocated
        QCOMPARE(withSize(intact.posOf(2) - 9, intact.posOf(2) - 9), "o");
        QCOMPARE(withSize(intact.posOf(2) + 70, intact.posOf(2) + 70), "u.");
    }

    void aMissingSegmentIsNotCompaction()
    {
        Script script("a | a- | a a+");
        script.files.erase(Script::nameOf(1));
        QCOMPARE(outcomesOf(script.partition()), "ucc");
        QCOMPARE(outcomesOf(Script("_ a _ | a+").partition()), "cc");
        core::PartitionDir checkpointed = Script("a _ | a+").partition();
        checkpointed.cleanerPoint = core::Offset{2};
        QCOMPARE(outcomesOf(checkpointed), "cc");
        checkpointed = Script("_ a _ | a+").partition();
        checkpointed.cleanerPoint = core::Offset{1}; // so the cleaner did not leave the second gap
        QCOMPARE(outcomesOf(checkpointed), "uc");
    }

    void aStopIsNotRemembered()
    {
        const core::PartitionDir partition = Script("a | a+").partition();
        const core::TxnOutcomes outcomes(partition);
        const std::stop_source stop;
        stop.request_stop();
        const Asked first = batchesOf(partition).front();
        QCOMPARE(outcomes.of(first.segment, first.header, {.stop = stop.get_token()}), TxnOutcome::Unknown);
        QCOMPARE(outcomes.of(first.segment, first.header, {}), TxnOutcome::Committed);
    }

    void filtersAndExports()
    {
        const core::PartitionDir partition = Script("a b . c | a+ b-").partition();
        QCOMPARE(found(partition, "aborted", {}), "1 5");
        QCOMPARE(found(partition, "transaction = committed", {.segment = core::Offset{0}}), "0");
        QCOMPARE(found(partition, "open or transaction = none", {}), "2 3");
        QVERIFY(core::parseBatchFilter("transaction > open").fault && core::parseBatchFilter("transaction = x").fault);
        std::string exported;
        const auto add = [&](const core::SearchHit& hit) {
            for (const core::ExportFormat format : {core::ExportFormat::Csv, core::ExportFormat::JsonLines}) {
                exported += test::exportedRecord(format, hit, core::InternalDecoder("t"));
            }
            return true;
        };
        QVERIFY(core::searchRecords(partition, core::parseBatchFilter("offset = 1").filter, {}, add));
        QVERIFY(exported.find(",true,aborted,") != std::string::npos);
        QVERIFY(exported.find("\"transaction\":\"aborted\"") != std::string::npos);
    }

    void aConsumerStopsAtTheLastStableOffset()
    {
        const core::PartitionDir partition = Script("a b . b- c | . a+").partition();
        const Searched whole = consumed(partition);
        QCOMPARE(whole.offsets, "0 2");
        QVERIFY(whole.hasNoteWith({"last stable offset", "offset 4", "producer 99"}));

        const Searched lastSegment = searched(partition, "", {.segment = core::Offset{5}, .readCommitted = true});
        QVERIFY(lastSegment.offsets.empty() && lastSegment.notes == whole.notes);
    }

    void aTransactionOutlivesItsRecords()
    {
        const auto snapshot = core::writeProducerSnapshot({{.producerId = 'a', .currentTxnFirstOffset = {3}}});
        for (const bool ends : {false, true}) {
            Script script(ends ? ". a-" : ".", 10);
            script.files["t-0/00000000000000000010.snapshot"] = snapshot;
            const Searched result = consumed(script.partition());
            QCOMPARE(result.offsets, ends ? "10" : "");
            QCOMPARE(result.hasNoteWith({"last stable offset", "offset 10"}), !ends);
        }
    }

    void aConsumerIsNotGuessed()
    {
        Script marker(". a . a+ .");
        marker.firstLog()[marker.posOf(4) - 2] ^= std::byte{1};
        const Searched undecided = consumed(marker.partition());
        QCOMPARE(undecided.offsets, "0");
        QVERIFY(undecided.hasNoteWith({"offset 1", "marker"}));

        Script data(". . .");
        data.firstLog()[data.posOf(2) - 2] ^= std::byte{1};
        const Searched corrupt = consumed(data.partition());
        QCOMPARE(corrupt.offsets, "0");
        QVERIFY(corrupt.hasNoteWith({"offset 1", "corrupt"}));

        core::PartitionDir lagging = Script(". . .").partition();
        lagging.logStartCheckpoint = core::Offset{1};
        lagging.highWatermark = core::Offset{2};
        const Searched unreplicated = consumed(lagging);
        QCOMPARE(unreplicated.offsets, "1 2");
        QVERIFY(unreplicated.hasNoteWith({"high watermark", " 2"}));
    }
};

QTEST_GUILESS_MAIN(TestTxnOutcomes)
#include "tst_txn_outcomes.moc"
