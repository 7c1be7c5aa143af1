#include <algorithm>
#include <fmt/format.h>
#include <utility>

#include "core/base/escape.h"
#include "core/format/batch.h"
#include "core/format/index.h"
#include "core/format/producer_snapshot.h"
#include "core/report/dump/dump_files.h"
#include "core/report/dump/index_verifier.h"
#include "core/report/text/append.h"

namespace core {

namespace {

constexpr std::size_t kPieceBytes = 64 * 1024;

/// Gathers lines and hands them on in pieces.
class Lines {
public:
    Lines(const RunContext& context, const DumpSink& sink)
        : context_(context)
        , sink_(sink)
    {
    }

    std::string& text() { return text_; }

    /// False: stop, because nobody reads on or somebody asked for it.
    bool lineEnd()
    {
        text_ += '\n';
        return text_.size() < kPieceBytes || flush();
    }

    Status finish()
    {
        flush();
        if (context_.stopRequested()) {
            return Error{Errc::Cancelled, "dump stopped"};
        }
        return Done{};
    }

private:
    bool flush()
    {
        const bool goOn = (text_.empty() || sink_.write(text_)) && !context_.stopRequested();
        text_.clear();
        return goOn;
    }

    const RunContext& context_;
    const DumpSink& sink_;
    std::string text_;
};

template <class Entry>
std::string sizeFault(const IndexView<Entry>& index, std::string_view kind, std::string_view shownName,
                      std::size_t entryBytes)
{
    if (index.surplusBytes() == 0) {
        return {};
    }
    return fmt::format("{} file {} is corrupt, found {} bytes which is neither positive nor a multiple of {}", kind,
                       escapeName(shownName), index.bytes().size(), entryBytes);
}

/// The broker's check of an offset index (indexes 1.3): what fails, in Kafka's words, or nothing.
std::string sanityFault(const OffsetIndexView& index, std::string_view shownName)
{
    if (index.slots() != 0 && index.at(index.slots() - 1).offset < index.base()) {
        return fmt::format("Corrupt index found, index file {} has non-zero size but the last offset is {} which is "
                           "less than the base offset {}",
                           escapeName(shownName), index.at(index.slots() - 1).offset.value, index.base().value);
    }
    return sizeFault(index, "Index", shownName, kOffsetEntryBytes);
}

std::string sanityFault(const TimeIndexView& index, std::string_view shownName)
{
    const auto belowFirst = [&](std::string_view field, std::int64_t last, std::int64_t first) {
        return fmt::format("Corrupt time index found, time index file ({0}) has non-zero size but the last {1} is {2} "
                           "which is less than the first {1} {3}",
                           escapeName(shownName), field, last, first);
    };
    if (index.slots() != 0) {
        const TimeEntry last = index.at(index.slots() - 1);
        if (last.timestamp < index.at(0).timestamp) {
            return belowFirst("timestamp", last.timestamp.value, index.at(0).timestamp.value);
        }
        if (last.offset < index.base()) {
            return belowFirst("offset", last.offset.value, index.base().value);
        }
    }
    return sizeFault(index, "Time index", shownName, kTimeEntryBytes);
}

void reportSanity(const std::string& fault, const DumpInput& input, const DumpSink& sink)
{
    if (fault.empty()) {
        sink.write(input.shownName + " passed sanity check.\n");
    } else {
        sink.fail(fault);
    }
}

/// The tool throws without the segment's other files. An index that was sent by itself can still be listed.
std::optional<FileContent> neededSibling(const DumpInput& input, const char* extension, const DumpOptions& options,
                                         const DumpSink& sink)
{
    Result<FileContent> file = input.openSibling(extension);
    if (file) {
        return std::move(file).value();
    }
    sink.note(fmt::format("{} was not compared with its log: {}", escapeName(input.shownName), file.error().detail));
    const char* const otherIndex = input.name.ends_with(".timeindex") ? ".index" : ".timeindex";
    if (options.verifyIndexOnly || input.openSibling(".log") || input.openSibling(otherIndex)) {
        sink.failed();
    }
    return std::nullopt;
}

/// Entries up to the first, after slot 0, that stands for the base offset: the padding of a preallocated file.
/// Count them before the log is opened, or a running broker adds some for batches beyond its end.
template <class Entry>
std::size_t dumpedSlots(const IndexView<Entry>& index)
{
    std::size_t slots = std::min<std::size_t>(index.slots(), 1);
    while (slots < index.slots() && index.at(slots).offset != index.base()) {
        ++slots;
    }
    return slots;
}

void appendEntryLine(std::string& out, const OffsetEntry& entry)
{
    appendField(out, "offset: ", entry.offset.value);
    appendField(out, " position: ", entry.position);
}

void appendEntryLine(std::string& out, const TimeEntry& entry)
{
    appendField(out, "timestamp: ", entry.timestamp.value);
    appendField(out, " offset: ", entry.offset.value);
}

template <class Entry>
Status dumpEntries(const IndexView<Entry>& index, std::size_t slots, const RunContext& context, const DumpSink& sink)
{
    Lines lines(context, sink);
    for (std::size_t slot = 0; slot < slots; ++slot) {
        appendEntryLine(lines.text(), index.at(slot));
        if (!lines.lineEnd()) {
            break;
        }
    }
    return lines.finish();
}

} // namespace

Status dumpOffsetIndex(const DumpInput& input, Offset base, const DumpOptions& options, const RunContext& context,
                       const DumpSink& sink)
{
    const OffsetIndexView index(input.content.bytes(), base);
    const std::size_t slots = dumpedSlots(index);
    const std::optional<FileContent> log = neededSibling(input, ".log", options, sink);
    if (slots == 0) {
        sink.write(input.shownName + " is empty.\n");
        return Done{};
    }
    if (options.indexSanityCheck) {
        reportSanity(sanityFault(index, input.shownName), input, sink);
        return Done{};
    }

    // A preallocated index without entries: slot 0 stands for the first batch, and for nothing when there is none.
    const bool isPadding = index.at(0).relative == 0 && index.at(0).position == 0;
    const bool hasBatch = log && frameAt(log->bytes(), 0).state == Frame::State::Whole;
    const bool printsEntries = !options.verifyIndexOnly && (!isPadding || hasBatch);
    Status printed = dumpEntries(index, printsEntries ? slots : 0, context, sink);
    if (!printed || !log) {
        return printed;
    }
    return IndexVerifier(input, *log, context, sink).verifyOffsets(index, slots, options.maxMessageSize);
}

Status dumpTimeIndex(const DumpInput& input, Offset base, const DumpOptions& options, const RunContext& context,
                     const DumpSink& sink)
{
    const TimeIndexView index(input.content.bytes(), base);
    const std::size_t slots = dumpedSlots(index);
    const std::optional<FileContent> log = neededSibling(input, ".log", options, sink);
    const std::optional<FileContent> offsets = log ? neededSibling(input, ".index", options, sink) : std::nullopt;
    if (options.indexSanityCheck) {
        reportSanity(sanityFault(index, input.shownName), input, sink);
        return Done{};
    }

    Status printed = dumpEntries(index, options.verifyIndexOnly ? 0 : slots, context, sink);
    if (!printed || !log || !offsets) {
        return printed;
    }
    return IndexVerifier(input, *log, context, sink).verifyTimes(index, slots, {*offsets, base});
}

Status dumpTxnIndex(const DumpInput& input, const RunContext& context, const DumpSink& sink)
{
    const TxnIndexView index(input.content.bytes(), {});
    Lines lines(context, sink);
    bool hasFailed = false;
    for (std::size_t slot = 0; slot < index.slots(); ++slot) {
        const TxnEntry entry = index.at(slot);
        if (entry.version != 0 && !std::exchange(hasFailed, true)) {
            sink.fail(fmt::format("{}: entry {} has the unknown version {}", escapeName(input.shownName), slot,
                                  entry.version));
        }
        std::string& out = lines.text();
        appendField(out, "version: ", entry.version);
        appendField(out, " producerId: ", entry.producerId);
        appendField(out, " firstOffset: ", entry.firstOffset.value);
        appendField(out, " lastOffset: ", entry.lastOffset.value);
        appendField(out, " lastStableOffset: ", entry.lastStableOffset.value);
        if (!lines.lineEnd()) {
            break;
        }
    }
    return lines.finish();
}

namespace {

/// The first sequence number of a batch whose last one and length are known. Sequences wrap from 2^31-1 to 0.
std::int32_t firstSequence(const ProducerEntry& entry)
{
    const std::int64_t first = std::int64_t{entry.lastSequence} - entry.offsetDelta;
    return static_cast<std::int32_t>(entry.lastSequence < entry.offsetDelta ? first + (std::int64_t{1} << 31) : first);
}

void appendProducer(std::string& out, const ProducerEntry& entry)
{
    appendField(out, "producerId: ", entry.producerId);
    appendField(out, " producerEpoch: ", entry.producerEpoch);
    appendField(out, " coordinatorEpoch: ", entry.coordinatorEpoch);
    out += " currentTxnFirstOffset: OptionalLong";
    if (entry.currentTxnFirstOffset.value >= 0) {
        appendField(out, "[", entry.currentTxnFirstOffset.value);
        out += ']';
    } else {
        out += ".empty";
    }
    appendField(out, " lastTimestamp: ", entry.timestamp.value);
    if (entry.lastOffset.value >= 0) {
        appendField(out, " firstSequence: ", firstSequence(entry));
        appendField(out, " lastSequence: ", entry.lastSequence);
        appendField(out, " lastOffset: ", entry.lastOffset.value);
        appendField(out, " offsetDelta: ", entry.offsetDelta);
        appendField(out, " timestamp: ", entry.timestamp.value);
    }
}

} // namespace

Status dumpProducerSnapshot(const DumpInput& input, const RunContext& context, const DumpSink& sink)
{
    const Result<ProducerSnapshot> snapshot = readProducerSnapshot(input.content.bytes());
    if (!snapshot) {
        sink.note(escapeName(input.shownName) + " is no producer snapshot: " + snapshot.error().detail);
        return Done{};
    }
    if (!snapshot.value().crcValid()) {
        sink.note(escapeName(input.shownName) + " has a wrong checksum, so a broker does not use it");
        return Done{};
    }
    Lines lines(context, sink);
    for (const ProducerEntry& entry : snapshot.value().entries) {
        appendProducer(lines.text(), entry);
        if (!lines.lineEnd()) {
            break;
        }
    }
    return lines.finish();
}

} // namespace core
