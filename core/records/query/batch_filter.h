#pragma once
// A filter of batches and records, which filter_parser.h reads from a line of text such as
//     kind = txn and records > 100        state in (paid, refunded)        offset = 1000..2000        4017
// resources/docs/search.md describes the language. Offsets and positions match a batch that holds one of them.

#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "core/base/text.h"
#include "core/format/record.h"
#include "core/records/query/field_test.h"
#include "core/records/query/pattern.h"
#include "core/records/query/shown_content.h"
#include "core/records/query/time_condition.h"
#include "core/storage/segment/batch_row.h"
#include "core/storage/segment/walk.h"

namespace core {

class BatchFilter {
public:
    BatchFilter() = default;
    /// Matches the records whose timestamp lies in this range. Both ends count.
    static BatchFilter ofTimes(TimestampMs from, TimestampMs to);
    /// Matches what both match.
    BatchFilter narrowedBy(const BatchFilter& other) const;

    bool empty() const { return steps_.empty(); } // matches everything
    bool matches(const BatchRow& row) const;
    bool matches(const DamagedRange& range) const;

    /// Tests keys, values or headers, so a batch header alone cannot decide.
    bool needsRecords() const;
    /// Tests BatchRow::transaction, which the caller must then set.
    bool needsOutcome() const;
    /// False only if no record of the batch can match. Decodes nothing.
    bool mayMatch(Bytes log, const BatchRow& row) const;
    /// `offset` and `time` are the record's own here. Without the `log` of the batch, `stored-bytes` never matches.
    bool matches(const BatchRow& row, const Record& record, Bytes log = {}) const
    {
        return judge(row, record, log).matches;
    }
    struct Verdict {
        bool matches = false;
        bool unsearched = false; // the answer depends on fields that cannot be read, which count as absent
    };
    Verdict judge(const BatchRow& row, const Record& record, Bytes log = {}) const;
    /// Whether the filter is one condition on the key as a whole. matchesKey() then decides, and sooner than judge().
    bool testsOnlyKey() const { return steps_.size() == 1 && steps_.front().field == Field::Key; }
    bool matchesKey(const Record& record) const { return testRecord(steps_.front(), record); }
    /// The time, if the filter is one condition on a time as rows show it. Otherwise null.
    const TimeCondition* onlyTime() const { return steps_.size() == 1 ? steps_.front().time.get() : nullptr; }
    /// A condition on keys, values or headers. `name: content` has both a pattern and a field.
    struct ContentTest {
        std::optional<RecordField::Part> part = {}; // nothing: any
        std::shared_ptr<const Pattern> pattern = {};
        std::shared_ptr<const FieldTest> field = {};
    };
    /// Those that are not negated.
    std::vector<ContentTest> soughtContent() const;
    /// Tests decoded fields. Without schemas it reaches only those of plain JSON.
    bool needsSchemas() const;
    /// Searches text, which it also finds in what a schema decodes.
    bool searchesShownText() const;
    /// The decoder of the partition's rows, so that whatever they show is found.
    void setDecoder(InternalDecoder decoder) { shown_ = ShownContent(std::move(decoder)); }

private:
    friend class BatchFilterParser;
    enum class Field : std::uint8_t {
        LogOffset,
        Byte,
        Size,
        Records,
        Producer,
        ProducerEpoch,
        Epoch,
        Sequence,
        Magic,
        Crc,
        Time,
        Codec,
        Transaction,
        Flag,    // a kind or a state
        KeySize, // record fields from here on
        ValueSize,
        RecordSize,
        Decoded, // with a pattern, that text anywhere in the record passes too
        Key,     // with a pattern from here on
        Value,
        Header,
        AnyText,
        StoredBytes
    };
    /// A step of the expression in postfix order: a test pushes its outcome, the others work on what was pushed.
    struct Step {
        enum class Kind : std::uint8_t { Test, Not, And, Or };
        Kind kind = Kind::Test;
        Field field = Field::LogOffset;
        std::int64_t low = 0; // Flag: the bit
        std::int64_t high = 0;
        std::shared_ptr<const Pattern> pattern = {};
        std::shared_ptr<const FieldTest> decoded = {};
        std::shared_ptr<const TimeCondition> time = {}; // instead of `low` and `high`
        bool isNegated = false;                         // a test below an odd number of nots
        std::size_t operatorAt = 0;                     // of the And or Or whose second operand begins here; or 0
    };
    /// Sets `isNegated` and `operatorAt`.
    explicit BatchFilter(std::vector<Step> steps);

    struct Facts;
    enum class Outcome : std::uint8_t { No, Maybe, Yes };
    static Facts factsOf(const BatchRow& row);
    Outcome evaluate(const Facts& facts) const;
    Outcome decide(const Step& step, const Facts& facts) const;
    static bool test(const Step& step, const Facts& facts);
    bool testRecord(const Step& step, const Record& record) const;
    /// Maybe if the fields cannot be read.
    Outcome testDecodedField(const Step& step, const Record& record) const;
    bool foundAnywhere(const Pattern& pattern, const Record& record) const;
    bool mayHoldMatch(const Step& step, Bytes log, const BatchHeader& header) const;

    std::vector<Step> steps_;
    ShownContent shown_;
};

inline constexpr int kDeepestFilter = 64; // levels of parentheses and nots

/// The bit of a kind or a state, such as "txn" and "crc-mismatch".
std::optional<std::uint32_t> batchFlagNamed(const std::string& word);

/// What the parser had to assume, and only the records can confirm. checkSearch() asks them.
struct FilterGuess {
    enum class Kind : std::uint8_t {
        Name,    // a word that the language does not have is a field of the records, and no typing error
        Value,   // signs that mean something elsewhere are literal, or a field holds text
        Text,    // the whole search is plain text
        OneSense // a word of the language, such as `size`, is not also one of the records
    };
    Kind kind = Kind::Name;
    BatchFilter evidence = {};     // a record that matches this confirms the guess, but refutes one of OneSense
    Text fault = {};               // if it is wrong
    std::string typed = {};        // the condition that it is about
    std::string meant = {};        // of OneSense: the whole filter in the sense of the records
    std::string_view example = {}; // a valid filter like it, to show if there is none to suggest
};

struct ParsedBatchFilter {
    BatchFilter filter = {};
    std::optional<Text> fault = {}; // what could not be read; the filter is then empty
    std::size_t faultAt = 0;        // byte of the text
    std::string meant = {};         // the filter to type instead of a faulty one; may be empty
    std::string_view example = {};  // a valid filter like it, to show if there is none
    Text reading = {};              // a sentence that says how it was understood
    std::string expression = {};    // the same search for parseRecordFilter()
    std::vector<FilterGuess> guesses = {};
};

std::vector<std::string_view> filterFieldNames();
/// For filters that the programs write. Knows only the fields of the language, and paths that begin with key or value.
ParsedBatchFilter parseBatchFilter(std::string_view text, const ShownZone& zone = {});
/// For typed filters. Also takes any other name, in a comparison or as `name: content`, for a field of the value, key or headers.
ParsedBatchFilter parseRecordFilter(std::string_view text, const ShownZone& zone = {});

} // namespace core
