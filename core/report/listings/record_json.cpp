// This is the inner loop of `records --jsonl`, so it is written for speed:
//   - the members that all records of a batch share are formatted once, in beginBatch();
//   - lines are gathered in a buffer on the stack (Lines), which is appended to the output when it is full. Whatever
//     does not fit, or needs a decoder, is appended to the output directly after a flush;
//   - digits come from a table, and an offset, timestamp or sequence reuses the thousands of the record before it;
//   - copies have a fixed size where possible, so they write past the end of their text. The buffer has room for that.

#include "core/report/listings/record_json.h"

#include <algorithm>
#include <charconv>
#include <cstring>

#include "core/base/checksum.h"
#include "core/format/java_text.h"
#include "core/report/text/control_text.h"
#include "core/report/text/decoded_json.h"
#include "core/report/text/json_escape.h"
#include "core/report/text/json_writer.h"
#include "core/report/text/schema_text.h"
#include "core/storage/damage/unverified_records.h"
#include "core/storage/segment/txn_outcomes.h"

namespace core {

namespace {

constexpr std::size_t kNumberRoom = 24;
constexpr std::uint64_t kEachByte = 0x0101010101010101; // times a byte: that byte in all eight places

/// "000" to "999", with four bytes for each number, so that one load fetches it.
constexpr auto kThreeDigits = [] {
    std::array<char, 4004> digits = {};
    for (std::size_t i = 0; i < 1000; ++i) {
        digits[4 * i] = static_cast<char>('0' + i / 100);
        digits[4 * i + 1] = static_cast<char>('0' + i / 10 % 10);
        digits[4 * i + 2] = static_cast<char>('0' + i % 10);
    }
    return digits;
}();

[[gnu::always_inline]] inline char* writePiece(char* to, std::string_view text)
{
    std::memcpy(to, text.data(), text.size());
    return to + text.size();
}

[[gnu::always_inline]] inline char* writeDecimal(char* to, std::int64_t number)
{
    const auto value = static_cast<std::uint64_t>(number);
    if (value >= 1000) { // includes all negative numbers
        return number == -1 ? writePiece(to, "-1") : std::to_chars(to, to + kNumberRoom, number).ptr;
    }

    // The copy starts after the leading zeros of the table's three digits.
    const std::size_t zeros = (value < 100 ? 1U : 0U) + (value < 10 ? 1U : 0U);
    std::memcpy(to, kThreeDigits.data() + 4 * value + zeros, 4);
    return to + 3 - zeros;
}

[[gnu::always_inline]] inline char* writeSize(char* to, const std::optional<Bytes>& bytes)
{
    return writeDecimal(to, bytes ? std::ssize(*bytes) : -1);
}

/// Copies a text of 8 to 16 bytes, as most keys are, in two words that may overlap. Returns false if it has another
/// length or may need an escape; the caller then overwrites the copy.
[[gnu::always_inline]] inline bool copyShortKey(char* to, std::string_view text)
{
    if (text.size() < 8 || text.size() > 16) {
        return false;
    }
    std::array<std::uint64_t, 2> words = {};
    std::memcpy(words.data(), text.data(), 8);
    std::memcpy(&words[1], text.data() + text.size() - 8, 8);
    std::memcpy(to, words.data(), 8);
    std::memcpy(to + text.size() - 8, &words[1], 8);

    // Sets the top bit of a byte that is a quote, a backslash, a control character or beyond ASCII.
    const auto special = [](std::uint64_t word) {
        return word | (word - kEachByte * ' ') | ((word ^ (kEachByte * '"')) - kEachByte) |
               ((word ^ (kEachByte * '\\')) - kEachByte);
    };
    return ((special(words[0]) | special(words[1])) & (kEachByte * 0x80)) == 0;
}

} // namespace

/// Gathers lines on the stack, since each append to a string is a call. The position is passed along, because a member
/// would be loaded again after every character.
class RecordJson::Lines {
public:
    Lines(RecordJson& json, std::string& out)
        : json_(json)
        , out_(out)
    {
        storage_[0] = 0; // or GCC warns of appending none of its bytes
    }

    char* begin() { return storage_; }

    char* flush(const char* at)
    {
        out_.append(storage_, static_cast<std::size_t>(at - storage_));
        return storage_;
    }

    /// Writes a record without its closing brace. Like all that write here, it leaves kSpare bytes for short pieces.
    /// `Plain` promises that nothing is decoded. No call then needs the record's address, so the compiler can keep the
    /// record in registers.
    template <bool Plain>
    [[gnu::always_inline]] char* record(char* at, const Record& record)
    {
        if (json_.start_.size() <= json_.shortStart_.size() && fits(at, json_.shortStart_.size())) [[likely]] {
            std::memcpy(at, json_.shortStart_.data(), json_.shortStart_.size());
            at += json_.start_.size();
        } else {
            at = flush(at);
            out_ += json_.start_;
        }

        at = json_.hasOffset_ ? writeRunning(at, record.offset.value, json_.offset_) : writePiece(at, "null");
        at = writePiece(at, R"(,"timestamp":)");
        // Messages of magic 0 have no timestamp.
        at = json_.batch_.magic != 0 ? writeRunning(at, record.timestamp.value, json_.timestamp_)
                                     : writePiece(at, "null");
        at = writeSize(writePiece(at, R"(,"keySize":)"), record.key);
        at = writeSize(writePiece(at, R"(,"valueSize":)"), record.value);
        at = writePiece(at, R"(,"headers":[)");
        if (!record.headers.empty()) {
            at = headers(at, record.headers);
        }
        at = writePiece(at, R"(],"sequence":)");
        at = !json_.batch_.isLegacy() ? writeRunning(at, record.sequence, json_.sequence_) : writePiece(at, "null");

        if (json_.outcome_ == TxnOutcome::None) {
            at = writePiece(at, R"(,"transaction":null,"control":)");
        } else {
            at = writePiece(writePiece(at, R"(,"transaction":")"), outcomeName(json_.outcome_));
            at = writePiece(at, R"(","control":)");
        }
        if (!Plain && json_.batch_.isControl()) {
            at = flush(at);
            appendJsonString(out_, controlName(record).value_or("UNKNOWN"));
        } else {
            at = writePiece(at, "null");
        }

        at = payload(writePiece(at, R"(,"key":)"), record.key);
        at = payload(writePiece(at, R"(,"value":)"), record.value);
        at = writePiece(at, R"(,"decoded":)");
        if (!Plain) {
            at = flush(at);
        }
        return Plain || !json_.appendDecoded(out_, record) ? writePiece(at, "null") : at;
    }

private:
    static constexpr std::size_t kGathered = std::size_t{16} << 10;
    static constexpr std::size_t kSpare = 512; // for the names and numbers between two payloads

    bool fits(const char* at, std::size_t bytes) const
    {
        return static_cast<std::size_t>(at - storage_) + bytes <= kGathered;
    }

    /// Writes a number. Its thousands are formatted only if they differ from those of the column's previous number.
    [[gnu::always_inline]] static char* writeRunning(char* at, std::int64_t number, RunningNumber& column)
    {
        const auto value = static_cast<std::uint64_t>(number);
        if (number < 1000) {
            return writeDecimal(at, number);
        }

        // The difference is unsigned, so this also holds for a value below the previous thousands.
        if (value - column.thousands >= 1000) {
            char* const digits = column.digits.data();
            column.thousands = value / 1000 * 1000;
            column.length =
                static_cast<std::size_t>(std::to_chars(digits, digits + kNumberRoom, value / 1000).ptr - digits);
        }
        const std::size_t length = column.length;
        const char* const last = kThreeDigits.data() + 4 * (value - column.thousands);
        std::memcpy(at, column.digits.data(), 16);
        std::memcpy(at + length, last, 4);
        return at + length + 3;
    }

    char* headers(char* at, std::span<const RecordHeader> all)
    {
        for (const RecordHeader& header : all) {
            at = fits(at, 0) ? at : flush(at);
            at = &header != all.data() ? writePiece(at, ",") : at;
            at = writeSize(writePiece(at, R"({"keySize":)"), header.key);
            at = writeSize(writePiece(at, R"(,"valueSize":)"), header.value);
            at = payload(writePiece(at, R"(,"key":)"), header.key);
            at = payload(writePiece(at, R"(,"value":)"), header.value);
            at = writePiece(at, "}");
        }
        return at;
    }

    [[gnu::always_inline]] char* payload(char* at, const std::optional<Bytes>& bytes)
    {
        const PayloadForm form = json_.payload_;
        if (!bytes) {
            return writePiece(at, "null");
        }
        const std::size_t room = form == PayloadForm::Hidden ? 0 : jsonEscapeRoom(bytes->size());
        if (!fits(at, room)) [[unlikely]] {
            at = flush(at);
        }

        if (form == PayloadForm::Hidden) {
            return writePiece(writePayloadHash(writePiece(at, R"({"hash":")"), *bytes), "\"}");
        }

        // Text is escaped straight into the buffer. If it turns out not to be UTF-8, what was written is abandoned.
        if ((form == PayloadForm::Text || form == PayloadForm::Decoded) && room <= kGathered) {
            std::string_view rest = textOf(*bytes);
            *at = '"';
            if (copyShortKey(at + 1, rest)) {
                return writePiece(at + 1 + rest.size(), "\"");
            }
            char* const end = escapeJson(at + 1, rest);
            if (rest.empty()) {
                return writePiece(end, "\"");
            }
        }

        at = flush(at);
        appendPayloadJson(out_, Bytes(*bytes), form);
        return at;
    }

    /// Writes the CRC-32C of the bytes as eight hex digits, all computed at once.
    static char* writePayloadHash(char* at, Bytes bytes)
    {
        // Spread the eight nibbles over eight bytes.
        std::uint64_t digits = crc32c(bytes);
        digits = (digits | digits << 16U) & 0x0000ffff0000ffffULL;
        digits = (digits | digits << 8U) & 0x00ff00ff00ff00ffULL;
        digits = (digits | digits << 4U) & (kEachByte * 0x0f);

        // Adding 6 carries into the upper nibble exactly for the digits a to f.
        const std::uint64_t letters = (digits + kEachByte * 6) >> 4U & kEachByte;
        storeBe(reinterpret_cast<std::byte*>(at), digits + kEachByte * '0' + letters * ('a' - '0' - 10));
        return at + 8;
    }

    RecordJson& json_;
    std::string& out_;
    char storage_[kGathered + kSpare];
};

RecordJson::RecordJson(const RowOrigin& origin, const InternalDecoder& decoder, PayloadForm payload)
    : decoder_(decoder)
    , payload_(payload)
{
    JsonWriter json(start_);
    json.beginObject();
    if (!origin.path.empty()) {
        json.member("path", origin.path);
    }
    if (!origin.dir.empty()) {
        json.member("dir", origin.dir);
    }
    json.member("segment", origin.segment);
    json.key("pos");
    originBytes_ = start_.size();
}

void RecordJson::beginBatch(const BatchHeader& batch, TxnOutcome outcome, bool crcValid)
{
    // Searches and merges call this for each record.
    const bool hasSameStart = start_.size() > originBytes_ && batch.pos == batch_.pos && crcValid == crcValid_;
    batch_ = batch;
    outcome_ = outcome;
    crcValid_ = crcValid;
    hasOffset_ = !lacksOffset(batch);
    if (hasSameStart) {
        return;
    }

    start_.resize(originBytes_);
    appendNumber(start_, batch.pos.value);
    start_ += crcValid ? R"(,"offset":)" : R"(,"crcValid":false,"offset":)";
    start_.copy(shortStart_.data(), shortStart_.size());
}

void RecordJson::append(std::string& out, const Record& record, std::string_view ending)
{
    Lines lines(*this, out);
    char* end = isPlain() ? lines.record<true>(lines.begin(), record) : lines.record<false>(lines.begin(), record);
    end = ending == "}\n" ? writePiece(end, "}\n") : writePiece(end, ending); // the usual one needs no call
    lines.flush(end);
}

DecodeOutcome RecordJson::appendAll(TextOut& out, BatchDecoder& decoder, Bytes log, const OffsetRange& range,
                                    bool asLines, std::uint64_t& left)
{
    Lines lines(*this, out.text());
    char* end = lines.begin();
    std::size_t flushed = out.text().size();

    // Makes the callback for the decoder. `plain` is a type, so that each of the two loops is compiled by itself.
    const auto sink = [&](auto plain) {
        return [&](const Record& record) __attribute__((always_inline))
        {
            if (!range.holds(record.offset.value)) {
                return true;
            }
            char* const at = lines.record<decltype(plain)::value>(asLines ? end : writePiece(end, ",\n"), record);
            end = asLines ? writePiece(at, "}\n") : writePiece(at, "}");
            if (--left == 0) {
                out.stop();
                return false;
            }
            if (out.text().size() == flushed) { // everything new is still in the buffer
                return true;
            }
            end = lines.flush(end); // the text is only handed on in whole lines
            const bool goOn = out.lineEnd();
            flushed = out.text().size();
            return goOn;
        };
    };

    DecodeOutcome outcome = isPlain() ? decoder.decodeInline(log, batch_, sink(std::true_type()))
                                      : decoder.decode(log, batch_, sink(std::false_type()));
    lines.flush(end);
    out.lineEnd();
    return outcome;
}

bool RecordJson::isPlain() const
{
    return !batch_.isControl() && decoder_.neverDecodes() && payload_ != PayloadForm::Decoded;
}

bool RecordJson::appendDecoded(std::string& out, const Record& record) const
{
    if (batch_.isControl()) {
        const std::size_t before = out.size();
        const bool decoded = appendControlJson(out, record);
        out.resize(decoded ? out.size() : before);
        return decoded;
    }
    const std::optional<InternalRecord> internal = decoder_.read(record.key, record.value);
    if (internal) {
        appendDecodedJson(out, *internal, payload_ == PayloadForm::Hidden ? DecodedUse::Public : DecodedUse::Revealing);
    }
    return internal || (payload_ == PayloadForm::Decoded && appendSchemaJson(out, record, decoder_.schemas()));
}

} // namespace core
