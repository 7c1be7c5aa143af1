#include <algorithm>

#include "core/base/checksum.h"
#include "core/base/escape.h"
#include "core/format/batch.h"
#include "core/io/unreadable_pages.h"
#include "core/report/dump/dump_decoded.h"
#include "core/report/dump/dump_files.h"
#include "core/report/dump/field_line.h"
#include "core/report/text/append.h"
#include "core/report/text/control_text.h"
#include "core/report/text/java_utf8.h"
#include "core/report/text/ordered_text.h"
#include "core/storage/segment/decode.h"
#include "core/storage/segment/walk.h"

namespace core {

namespace {

constexpr std::uint64_t kChunkBytes = std::uint64_t{128} << 10;
constexpr std::size_t kWindowChunks = 64;
constexpr std::uint64_t kInnerOverhead = 12; // offset and size of an entry; the message follows
constexpr std::uint64_t kLeastMessageBytes = 14;
constexpr std::uint64_t kNoLimit = ~std::uint64_t{0};

std::string_view timestampLabel(const BatchHeader& header)
{
    return header.magic == 0 ? "NoTimestampType" : timestampTypeName(header.timestampType());
}

void appendFlag(std::string& out, std::string_view label, bool value)
{
    out += label;
    appendBool(out, value);
}

void appendBatch(std::string& out, const BatchHeader& header, bool crcValid)
{
    FieldLine::Buffer buffer;
    FieldLine line(buffer);
    if (header.isLegacy()) {
        line.number("offset: ", header.lastOffset.value);
    } else {
        line.number("baseOffset: ", header.baseOffset.value);
        line.number(" lastOffset: ", header.lastOffset.value);
        line.number(" count: ", header.count);
        line.number(" baseSequence: ", header.baseSequence);
        line.number(" lastSequence: ", header.lastSequence());
        line.number(" producerId: ", header.producerId);
        line.number(" producerEpoch: ", header.producerEpoch);
        line.number(" partitionLeaderEpoch: ", header.partitionLeaderEpoch);
        line.flag(" isTransactional: ", header.isTransactional());
        line.flag(" isControl: ", header.isControl());
        line.text(" deleteHorizonMs: OptionalLong");
        if (header.hasDeleteHorizon()) {
            line.number("[", header.baseTimestamp.value);
            line.text("]");
        } else {
            line.text(".empty");
        }
    }
    line.number(" position: ", header.pos.value);
    line.text(" ");
    line.text(timestampLabel(header));
    line.number(": ", header.maxTimestamp.value);
    line.number(" size: ", static_cast<std::int64_t>(header.size));
    line.number(" magic: ", header.magic);
    line.text(" compresscodec: ");
    line.text(codecName(header.codec()));
    line.number(" crc: ", header.crc);
    line.flag(" isvalid: ", crcValid);
    out += line.view();
}

std::int64_t dumpedSizeOf(const std::optional<Bytes>& bytes)
{
    return bytes ? static_cast<std::int64_t>(bytes->size()) : -1;
}

void appendHeaderKeys(std::string& out, const Record& record)
{
    bool first = true;
    for (const RecordHeader& header : record.headers) {
        if (!first) {
            out += ',';
        }
        first = false;
        appendJavaText(out, header.key);
    }
    out += ']';
}

/// Checksum and verdict of the message of magic 0 or 1 that a record came from.
void appendMessageCrc(std::string& out, Bytes entry)
{
    if (entry.size() < kInnerOverhead + kLeastMessageBytes) {
        return;
    }
    const auto stored = loadBe<std::uint32_t>(entry.data() + kInnerOverhead);
    appendFlag(out, " isValid: ", stored == computeBatchCrc(entry, 0));
    appendField(out, " crc: ", stored);
}

/// False: the record's control text cannot be read.
bool appendRecordMetadata(std::string& out, const BatchHeader& header, const Record& record, Bytes stream)
{
    FieldLine::Buffer buffer;
    FieldLine line(buffer);
    line.number("| offset: ", record.offset.value);
    line.text(" ");
    line.text(timestampLabel(header));
    line.number(": ", record.timestamp.value);
    line.number(" keySize: ", dumpedSizeOf(record.key));
    line.number(" valueSize: ", dumpedSizeOf(record.value));
    if (header.isLegacy()) {
        out += line.view();
        appendMessageCrc(out, stream.subspan(record.pos, record.length));
        return true;
    }
    line.number(" sequence: ", record.sequence);
    line.text(" headerKeys: [");
    out += line.view();
    appendHeaderKeys(out, record);
    return !header.isControl() || appendControlText(out, record);
}

void appendDecoded(std::string& out, Bytes bytes, DumpDecoder decoder)
{
    if (decoder == DumpDecoder::Integer && bytes.size() >= sizeof(std::int32_t)) {
        appendNumber(out, loadBe<std::int32_t>(bytes.data()));
    } else if (decoder == DumpDecoder::Long && bytes.size() >= sizeof(std::int64_t)) {
        appendNumber(out, loadBe<std::int64_t>(bytes.data()));
    } else {
        appendJavaText(out, bytes);
    }
}

/// False: the tool gives up over the record.
bool appendInternalContents(std::string& out, const Record& record, InternalTopic topic, std::string_view prefix)
{
    const DecodedContents contents = decodedContents(topic, record);
    if (contents.key) {
        out += prefix;
        out += "key: " + *contents.key;
        prefix = " ";
    }
    if (contents.payload) {
        out += prefix;
        out += "payload: " + *contents.payload;
    }
    return !contents.toolFails;
}

void appendRecordContents(std::string& out, const Record& record, const DumpOptions& options)
{
    std::string_view prefix = options.skipRecordMetadata ? "| " : " ";
    if (record.key) {
        out += prefix;
        out += "key: ";
        appendDecoded(out, *record.key, options.keyDecoder);
        prefix = " ";
    }
    if (record.value) {
        out += prefix;
        out += "payload: ";
        appendDecoded(out, *record.value, options.valueDecoder);
    }
}

/// What a note says about a batch whose records cannot be read to the end.
std::string undecodableNote(const std::string& shownName, const BatchHeader& header, const DecodeOutcome& outcome)
{
    std::string note = escapeName(shownName);
    appendField(note, ": the batch at byte ", header.pos.value);
    appendField(note, " can be read for ", outcome.records);
    note += outcome.records == 1 ? " record only" : " records only";
    if (!outcome.detail.empty()) {
        note += ": " + outcome.detail;
    }
    return note;
}

/// The offsets of the records in a chunk. Chunks are formatted in parallel, so what precedes the first is unknown.
struct DumpedOffsets {
    std::optional<Offset> first;
    Offset last;
    std::vector<DumpMismatch> nonConsecutive;

    void add(Offset offset)
    {
        if (!first) {
            first = offset;
        } else if (offset != last + 1 && nonConsecutive.size() <= kMostListedMismatches) {
            nonConsecutive.push_back({DumpMismatch::Kind::NonConsecutive, last.value, offset.value});
        }
        last = offset;
    }
};

/// What comes with the text of a chunk.
struct ChunkResult {
    std::vector<std::string> notes;
    bool toolFails = false; // kafka-dump-log throws over one of its batches
    DumpedOffsets offsets;
    std::uint64_t validEnd = 0;                   // of the last batch with a valid checksum
    std::optional<std::uint64_t> vanishedAt = {}; // of a batch that was there when the chunk was measured
};

/// Turns batches into text. One for each thread's piece of work.
class BatchFormatter {
public:
    BatchFormatter(Bytes log, const DumpInput& input, const DumpOptions& options)
        : log_(log)
        , input_(input)
        , options_(options)
    {
    }

    void append(TextOut& out, std::uint64_t pos)
    {
        const std::optional<BatchHeader> header = readBatchHeader(log_, pos);
        if (!header) {
            appendTooShort(out, pos);
            return;
        }
        const Bytes entry = log_.subspan(pos, header->size);
        const bool crcValid = computeBatchCrc(entry, header->magic) == header->crc;
        if (crcValid) {
            result_.validEnd = std::max(result_.validEnd, header->end());
        }
        appendBatch(out.text(), *header, crcValid);
        out.text() += '\n';
        if (header->magic < 0) { // the tool takes any magic above 2 for 2
            std::string note = escapeName(input_.shownName);
            appendField(note, ": the batch at byte ", header->pos.value);
            fail(note + " has a negative magic byte");
        }
        if (out.lineEnd() && (options_.deepIteration || options_.printDataLog)) {
            appendRecords(out, *header);
        } else if (header->codec() == CodecId::Unknown) {
            std::string note = escapeName(input_.shownName);
            appendField(note, ": the batch at byte ", header->pos.value);
            fail(note + " has an unknown compression type");
        }
    }

    ChunkResult& result() { return result_; }

private:
    void fail(std::string note)
    {
        result_.notes.push_back(std::move(note));
        result_.toolFails = true;
    }

    /// The tool reads the header whatever the length says, and fails only over the records.
    void appendTooShort(TextOut& out, std::uint64_t pos)
    {
        std::optional<BatchHeader> header = readTornHeader(log_.subspan(pos));
        if (header) {
            header->pos = {static_cast<std::int64_t>(pos)};
            appendBatch(out.text(), *header, /*crcValid=*/false);
            out.text() += '\n';
            out.lineEnd();
        }
        if (!header || options_.deepIteration || options_.printDataLog) {
            std::string note = escapeName(input_.shownName);
            appendField(note, ": the entry at byte ", static_cast<std::int64_t>(pos));
            fail(note + " is too short for a batch");
        }
    }

    void appendRecords(TextOut& out, const BatchHeader& header)
    {
        bool readable = true;
        const DecodeOutcome outcome = decoder_.decodeInline(log_, header, [&](const Record& record) {
            result_.offsets.add(record.offset);
            std::string& text = out.text();
            if (!options_.skipRecordMetadata) {
                readable = appendRecordMetadata(text, header, record, decoder_.stream()) && readable;
            }
            if (options_.printDataLog && !header.isControl()) {
                appendContents(text, record);
            }
            text += '\n';
            return out.lineEnd();
        });
        if (out.stopped()) {
            return;
        }
        if (outcome.state == DecodeOutcome::State::OverLimit) { // the tool has no such limit
            result_.notes.push_back(undecodableNote(input_.shownName, header, outcome));
        } else if (outcome.state != DecodeOutcome::State::Whole || !readable) {
            fail(undecodableNote(input_.shownName, header, outcome));
        }
    }

    void appendContents(std::string& text, const Record& record)
    {
        if (!options_.topicDecoder) {
            appendRecordContents(text, record, options_);
            return;
        }
        const std::string_view prefix = options_.skipRecordMetadata ? "| " : " ";
        if (!appendInternalContents(text, record, *options_.topicDecoder, prefix)) {
            std::string note = escapeName(input_.shownName);
            appendField(note, ": the record at offset ", record.offset.value);
            fail(note + " has no key to decode");
        }
    }

    Bytes log_;
    const DumpInput& input_;
    const DumpOptions& options_;
    BatchDecoder decoder_;
    ChunkResult result_;
};

/// Some batches in a row.
struct Chunk {
    std::uint64_t from = 0;
    std::uint64_t to = 0;
};

class LogDump {
public:
    LogDump(const DumpInput& input, const DumpOptions& options, const RunContext& context, const DumpSink& sink)
        : input_(input)
        , options_(options)
        , context_(context)
        , sink_(sink)
        , content_(input.content.prefix(options.maxBytes))
        , log_(content_.bytes())
    {
    }

    Status run()
    {
        std::uint64_t pos = 0;
        for (;;) {
            const std::vector<Chunk> chunks = nextWindow(pos);
            if (!chunks.empty()) {
                const Status done = dumpWindow(chunks);
                if (!done || ended_) {
                    return done;
                }
                pos = chunks.back().to;
                input_.content.giveBack(chunks.front().from, pos);
            }
            context_.report(pos, log_.size());
            if (frameAt(log_, pos).state == Frame::State::Whole && !hasUnreadableFrame(pos)) {
                continue;
            }
            const std::optional<std::uint64_t> next = afterDamage(pos);
            if (context_.stopRequested()) {
                return Error{Errc::Cancelled, "dump stopped", pos};
            }
            if (!next) {
                return Done{};
            }
            pos = *next;
        }
    }

private:
    bool hasUnreadableFrame(std::uint64_t pos) const { return content_.hasUnreadable({pos, pos + kLogOverhead}); }

    std::string unreadableNote(ByteSpan batches) const
    {
        std::string note = escapeName(input_.shownName);
        appendField(note, ": read error; leaving out the batches from byte ", static_cast<std::int64_t>(batches.from));
        appendField(note, " to byte ", static_cast<std::int64_t>(batches.to));
        return note;
    }

    /// Whole entries from `pos` on, by the broker's framing: as many as one round of work takes.
    std::vector<Chunk> nextWindow(std::uint64_t pos) const
    {
        std::vector<Chunk> chunks;
        Chunk chunk{pos, pos};
        while (chunks.size() < kWindowChunks) {
            const Frame frame = frameAt(log_, chunk.to);
            if (frame.state != Frame::State::Whole || hasUnreadableFrame(chunk.to)) {
                break;
            }
            chunk.to += frame.size;
            if (chunk.to - chunk.from >= kChunkBytes) {
                chunks.push_back(chunk);
                chunk.from = chunk.to;
            }
        }
        if (chunk.to > chunk.from) {
            chunks.push_back(chunk);
        }
        return chunks;
    }

    Status dumpWindow(const std::vector<Chunk>& chunks)
    {
        return orderedText<ChunkResult>(
            chunks.size(), context_, [&](std::size_t i, TextOut& out) { return format(chunks[i], out); },
            [&](std::string_view text) {
                ended_ = ended_ || !sink_.write(text);
                return !ended_ && !context_.stopRequested();
            },
            [&](std::size_t, const ChunkResult& result) {
                validEnd_ = std::max(validEnd_, result.validEnd);
                for (const std::string& note : result.notes) {
                    sink_.note(note);
                }
                if (!isBeyondTool_) {
                    answerAsTool(result);
                }
                if (result.vanishedAt) {
                    noteVanished(*result.vanishedAt);
                    ended_ = true;
                }
                return !ended_;
            });
    }

    void answerAsTool(const ChunkResult& result)
    {
        if (result.toolFails) {
            sink_.failed();
        }
        const DumpedOffsets& offsets = result.offsets;
        if (!offsets.first) {
            return;
        }
        if (*offsets.first != lastOffset_ + 1) {
            sink_.mismatch({DumpMismatch::Kind::NonConsecutive, lastOffset_.value, offsets.first->value});
        }
        for (const DumpMismatch& each : offsets.nonConsecutive) {
            sink_.mismatch(each);
        }
        lastOffset_ = offsets.last;
    }

    ChunkResult format(const Chunk& chunk, TextOut& out) const
    {
        BatchFormatter formatter(log_, input_, options_);
        for (std::uint64_t pos = chunk.from; pos < chunk.to && !out.stopped() && !context_.stopRequested();) {
            const Frame frame = frameAt(log_, pos);
            if (frame.state != Frame::State::Whole) {
                formatter.result().vanishedAt = pos;
                break;
            }
            if (const ByteSpan batch{pos, pos + frame.size}; failsToRead(content_, batch)) {
                formatter.result().notes.push_back(unreadableNote(batch));
            } else {
                formatter.append(out, pos);
            }
            pos += frame.size;
        }
        return std::move(formatter.result());
    }

    /// Where to go on when no whole entry starts at `pos`; nothing at the end. kafka-dump-log stops there; it names the
    /// bytes left unless their size field is too small, in which case it fails.
    std::optional<std::uint64_t> afterDamage(std::uint64_t pos)
    {
        if (hasUnreadableFrame(pos)) {
            resumedAt_ = findNextBatch(content_, pos + 1, context_);
            sink_.note(unreadableNote({pos, resumedAt_}));
            return resumedAt_;
        }
        const Frame::State state = frameAt(log_, pos).state;
        const bool hasVanished =
            state == Frame::State::BadSize && content_.changedWhileReading() && !content_.hasUnreadable();
        if (state == Frame::State::BadSize && !hasVanished && !isBeyondTool_) {
            sink_.failed();
        }
        isBeyondTool_ = true;

        const bool limited = options_.maxBytes != kNoLimit;
        if (state == Frame::State::BadSize || (state == Frame::State::Torn && !limited)) {
            // An entry whose checksum is wrong may have led astray, so the search starts after the last good one.
            const std::uint64_t from = validEnd_ == pos ? pos + 1 : std::max(validEnd_, resumedAt_ + 1);
            const std::uint64_t next = findNextBatch(content_, from, context_);
            if (next < log_.size()) {
                noteDamage(pos, next);
                resumedAt_ = next;
                return next;
            }
        }
        if (hasVanished) {
            noteVanished(pos);
        } else if (state == Frame::State::BadSize) {
            noteDamage(pos, log_.size());
        } else if (state != Frame::State::End && !limited) {
            std::string line;
            appendField(line, "Found ", static_cast<std::int64_t>(log_.size() - pos));
            line += " invalid bytes at the end of " + input_.name + "\n";
            sink_.write(line);
        }
        return std::nullopt;
    }

    void noteVanished(std::uint64_t pos) const
    {
        std::string note = escapeName(input_.shownName);
        appendField(note, ": the dump ends at byte ", static_cast<std::int64_t>(pos));
        sink_.note(note + ", because the rest of the file can no longer be read");
    }

    void noteDamage(std::uint64_t pos, std::uint64_t next) const
    {
        std::string note = escapeName(input_.shownName);
        appendField(note, ": no batch starts at byte ", static_cast<std::int64_t>(pos));
        if (next < log_.size()) {
            appendField(note, "; going on with the one at byte ", static_cast<std::int64_t>(next));
        } else {
            note += ", nor in what follows";
        }
        sink_.note(note);
    }

    const DumpInput& input_;
    const DumpOptions& options_;
    const RunContext& context_;
    const DumpSink& sink_;
    FileContent content_;
    Bytes log_;
    std::uint64_t validEnd_ = 0;
    std::uint64_t resumedAt_ = 0;
    bool ended_ = false;
    Offset lastOffset_ = {-1};  // the tool also expects 0 at the start of a later segment
    bool isBeyondTool_ = false; // it has stopped, so what follows changes neither its exit code nor its list of offsets
};

} // namespace

Status dumpLogBatches(const DumpInput& input, const DumpOptions& options, const RunContext& context,
                      const DumpSink& sink)
{
    return LogDump(input, options, context, sink).run();
}

} // namespace core
