#include "tests/simulator/log_files.h"

#include <algorithm>
#include <fmt/format.h>
#include <limits>
#include <sstream>
#include <utility>

#include "core/base/checksum.h"
#include "core/format/codec/codec.h"

namespace sim {
namespace {

constexpr std::size_t kHeaderBytes = 61;
constexpr std::size_t kLengthEnd = 12;
constexpr std::size_t kCrcEnd = 21;

/// Reads zeros past the end.
struct Reader {
    const ByteVector& bytes;
    std::size_t pos = 0;

    std::uint64_t byte() { return pos < bytes.size() ? std::to_integer<std::uint64_t>(bytes[pos++]) : 0; }

    template <class T>
    T take()
    {
        std::uint64_t value = 0;
        for (std::size_t i = 0; i < sizeof(T); ++i) {
            value = value << 8U | byte();
        }
        return static_cast<T>(value);
    }

    std::int64_t varint()
    {
        std::uint64_t value = 0;
        for (unsigned shift = 0, more = 1; more != 0 && shift < 64; shift += 7) {
            const std::uint64_t part = byte();
            value |= (part & 0x7fU) << shift;
            more = part >= 0x80 ? 1 : 0;
        }
        return static_cast<std::int64_t>(value >> 1U) ^ -static_cast<std::int64_t>(value & 1U);
    }

    std::optional<std::string> text()
    {
        const std::int64_t length = varint();
        if (length < 0) {
            return std::nullopt;
        }
        const std::size_t size = std::min(static_cast<std::size_t>(length), bytes.size() - pos);
        pos += size;
        return std::string(reinterpret_cast<const char*>(bytes.data()) + pos - size, size);
    }
};

void writeIndexes(Files& files, const std::string& stem, const Segment& segment, const IndexSettings& settings,
                  std::int64_t time)
{
    ByteVector offsets;
    ByteVector times;
    std::size_t pos = 0;
    std::size_t indexedPos = 0;
    std::pair<std::int64_t, std::int64_t> newest{-1, 0};
    std::int64_t indexedTime = -1;
    const auto indexTime = [&] {
        if (newest.first > std::exchange(indexedTime, newest.first)) {
            test::putTimeEntry(times, newest.first, newest.second - segment.base);
        }
    };
    for (const BatchPtr& batch : segment.batches) {
        if (test::maxTimestampOf(batch->content) > newest.first) {
            newest = {test::maxTimestampOf(batch->content), batch->last()};
        }
        if (pos - indexedPos > settings.intervalBytes) {
            test::putOffsetEntry(offsets, batch->last() - segment.base, static_cast<std::int64_t>(pos));
            indexTime();
            indexedPos = pos;
        }
        pos += batch->bytes.size();
    }
    if (settings.activeBytes == 0) {
        indexTime();
    } else {
        offsets.resize(settings.activeBytes / 8 * 8);
        times.resize(settings.activeBytes / 12 * 12);
    }
    files[stem + ".index"] = {offsets, time};
    files[stem + ".timeindex"] = {times, time};
    for (const AbortedTransaction& each : segment.aborted) {
        File& file = files[stem + ".txnindex"];
        test::putTxnEntry(file.bytes, each.producerId, each.first, each.last, each.stable);
        file.modifiedMs = time;
    }
}

void readRecords(Reader& in, std::int32_t count, std::int64_t baseTimestamp, test::BuiltBatch& content)
{
    for (std::int32_t i = 0; i < count && in.pos < in.bytes.size(); ++i) {
        const auto length = static_cast<std::size_t>(in.varint());
        const std::size_t next = in.pos + length;
        test::BuiltRecord record;
        in.byte();
        record.timestamp = baseTimestamp + in.varint();
        record.offsetDelta = static_cast<std::int32_t>(in.varint());
        record.key = in.text();
        record.value = in.text();
        content.records.push_back(std::move(record));
        in.pos = std::min(next, in.bytes.size());
    }
}

/// No checksum covers the magic byte, and a broker reads any value above 2 as 2. Only those who fetch reject it.
std::optional<Batch> batchWithUnknownMagicAt(ByteVector file, std::size_t pos)
{
    constexpr std::size_t kMagicAt = 16;
    if (Reader{file, pos + kMagicAt}.take<std::int8_t>() <= 2) {
        return std::nullopt;
    }
    const std::byte magic = std::exchange(file[pos + kMagicAt], std::byte{2});
    std::optional<Batch> batch = batchAt(file, pos);
    if (!batch || !batch->intact) {
        return std::nullopt;
    }
    batch->bytes[kMagicAt] = magic;
    batch->intact = false;
    batch->failsOnlyFetches = true;
    return batch;
}

/// Bytes that are no batch end the segment as one that is not intact.
Segment readSegment(const ByteVector& file, std::int64_t base)
{
    Segment segment{base};
    for (std::size_t pos = 0; pos < file.size(); pos += segment.batches.back()->bytes.size()) {
        std::optional<Batch> batch = batchAt(file, pos);
        if (!batch) {
            batch = batchWithUnknownMagicAt(file, pos);
        }
        if (!batch) {
            batch = Batch{{}, ByteVector(file.begin() + static_cast<std::ptrdiff_t>(pos), file.end()), false};
            batch->content.baseOffset = segment.batches.empty() ? base : segment.batches.back()->last() + 1;
            batch->content.magic = -1;
        }
        segment.batches.push_back(std::make_shared<Batch>(std::move(*batch)));
    }
    return segment;
}

std::int64_t endOf(const Segment& segment)
{
    const auto last = std::find_if(segment.batches.rbegin(), segment.batches.rend(),
                                   [](const BatchPtr& batch) { return batch->content.magic >= 0; });
    return last == segment.batches.rend() ? segment.base : (*last)->last() + 1;
}

/// An entry is harmless if every batch before its position ends below its offset, and it points to a batch. Beyond the
/// end of a closed segment it is too, but a broker takes the end of the active one from its last entry.
std::optional<std::int64_t> firstMisleadingEntry(const ByteVector& index, const Segment& segment, bool active)
{
    for (Reader in{index}; in.pos + 8 <= index.size();) {
        const std::int64_t offset = segment.base + in.take<std::int32_t>();
        const std::int64_t position = in.take<std::int32_t>();
        std::int64_t pos = 0;
        auto batch = segment.batches.begin();
        for (; batch != segment.batches.end() && pos < position && (*batch)->last() < offset; ++batch) {
            pos += std::ssize((*batch)->bytes);
        }
        if (position != 0 && (batch == segment.batches.end() ? active || position < pos : pos != position)) {
            return std::min(offset, endOf(segment));
        }
    }
    return std::nullopt;
}

std::size_t lastPositionIn(const ByteVector& index)
{
    return index.size() < 8 ? 0 : Reader{index, index.size() / 8 * 8 - 4}.take<std::uint32_t>();
}

/// The batch of the last entry is gone, or incomplete.
bool isIndexAhead(const ByteVector& index, const ByteVector& log)
{
    const std::size_t pos = lastPositionIn(index);
    return pos > 0 && (pos + kLengthEnd > log.size() ||
                       pos + kLengthEnd + Reader{log, pos + 8}.take<std::uint32_t>() > log.size());
}

/// A broker finds the log end by following the size fields from the last index entry, and stops at one that is too
/// small.
bool hasImpossibleSizeAtItsEnd(const ByteVector& index, const ByteVector& log)
{
    constexpr std::int32_t kLeastSize = 14;
    constexpr std::size_t kUpToMagic = 17;
    std::size_t pos = lastPositionIn(index);
    while (pos + kUpToMagic < log.size()) {
        const auto size = Reader{log, pos + 8}.take<std::int32_t>();
        if (size < kLeastSize) {
            return true;
        }
        pos += kLengthEnd + static_cast<std::size_t>(size);
    }
    return false;
}

std::optional<Producers> readSnapshot(const ByteVector& file)
{
    Reader in{file};
    if (file.size() < 10 || in.take<std::int16_t>() != 1 ||
        in.take<std::uint32_t>() != core::crc32c(std::span(file).subspan(6))) {
        return std::nullopt;
    }
    Producers producers;
    for (auto count = in.take<std::int32_t>(); count > 0; --count) {
        const test::ProducerState state{in.take<std::int64_t>(), in.take<std::int16_t>(), in.take<std::int32_t>(),
                                        in.take<std::int64_t>(), in.take<std::int32_t>(), in.take<std::int64_t>(),
                                        in.take<std::int32_t>(), in.take<std::int64_t>()};
        producers[state.producerId] = state;
    }
    return producers;
}

class Loader {
public:
    Loader(const Files& files, const std::string& logDir, const Partition& partition)
        : files_(files)
        , logDir_(logDir)
        , partition_(partition.dir())
        , dir_(logDir + partition_ + "/")
        , log_{.remote = partition.remote}
    {
    }

    LoadedLog load()
    {
        log_.start = checkpoint("log-start");
        log_.flushed = checkpoint("recovery-point");
        log_.cleanedTo = checkpoint("cleaner");
        readSmallFiles();
        for (const std::string& path : pathsOf(files_, logDir_, "-offset-checkpoint")) {
            if (textAt(files_, path).starts_with('\0')) {
                failure_ = "a checkpoint is malformed";
            }
        }
        log_.segments.clear();
        for (const std::string& path : pathsOf(files_, dir_, ".log")) {
            openSegment(path);
        }
        for (std::size_t i = 0; !clean_ && i < log_.segments.size(); ++i) {
            const bool flushed = i + 1 < log_.segments.size() && log_.segments[i + 1].base <= log_.flushed;
            if (!flushed && recover(log_.segments[i])) {
                log_.segments.resize(i + 1);
            }
        }
        if (!log_.segments.empty() && log_.segments.back().isIndexAhead) { // the broker finds no batch from there on
            log_.segments.back().batches.clear();
            log_.segments.back().misleadsAt = log_.segments.back().base;
        }
        if (log_.segments.empty() || endOf(log_.segments.back()) < log_.start) {
            log_.restartAt(log_.start);
        }
        log_.end = endOf(log_.segments.back());
        std::erase_if(log_.epochs, [&](const auto& entry) { return entry.second >= log_.end; });
        log_.producers =
            clean_ && pathsOf(files_, dir_, ".snapshot").empty() ? Producers() : log_.producersAt(log_.end);
        log_.snapshots[log_.end] = log_.producers;
        const std::int64_t start = std::max(std::exchange(log_.start, 0), log_.remote ? 0 : log_.segments[0].base);
        log_.advanceStart(start);
        log_.flushed = clean_ ? log_.end : std::min(log_.flushed, log_.end);
        log_.highWatermark = std::max(log_.start, std::min(checkpoint("replication"), log_.end));
        return {log_, failure_};
    }

private:
    std::int64_t checkpoint(const std::string& kind) const
    {
        return checkpointOf(files_, logDir_ + kind + "-offset-checkpoint", partition_);
    }

    void readSmallFiles()
    {
        std::istringstream epochs(textAt(files_, dir_ + "leader-epoch-checkpoint"));
        std::int64_t version = 0;
        std::int64_t count = 0;
        epochs >> version >> count;
        std::int32_t epoch = 0;
        for (std::int64_t offset = 0; epochs >> epoch >> offset;) {
            log_.beginEpoch(epoch, offset);
        }
        if (files_.contains(dir_ + "partition.metadata")) {
            const std::string text = textAt(files_, dir_ + "partition.metadata");
            log_.topicId = text.substr(text.rfind(' ') + 1);
            failure_ = log_.topicId.empty() ? "partition.metadata is empty" : "";
        }
        for (const std::string& path : pathsOf(files_, dir_, ".snapshot")) {
            if (const auto producers = readSnapshot(files_.at(path).bytes)) {
                log_.snapshots[numberOf(path)] = *producers;
            }
        }
    }

    void openSegment(const std::string& path)
    {
        const std::string stem = path.substr(0, path.size() - 4);
        Segment& segment = log_.segments.emplace_back(readSegment(files_.at(path).bytes, numberOf(path)));
        const auto index = files_.find(stem + ".index");
        const ByteVector aborted = bytesOf(textAt(files_, stem + ".txnindex"));
        for (Reader in{aborted}; index != files_.end() && in.pos + 34 <= aborted.size();) {
            if (in.take<std::int16_t>() != 0) {
                failure_ = "a transaction index has an unknown version";
            }
            segment.aborted.push_back(
                {in.take<std::int64_t>(), in.take<std::int64_t>(), in.take<std::int64_t>(), in.take<std::int64_t>()});
        }
        if (index == files_.end() ||
            std::ranges::any_of(segment.aborted, [&](const auto& each) { return each.last < segment.base; })) {
            recover(segment);
        } else {
            const bool active = path == pathsOf(files_, dir_, ".log").back();
            const ByteVector& entries = index->second.bytes;
            segment.misleadsAt = firstMisleadingEntry(entries, segment, active);
            if (active && clean_ && hasImpossibleSizeAtItsEnd(entries, files_.at(path).bytes)) {
                failure_ = "the log end can't be found";
            }
            segment.isIndexAhead = isIndexAhead(entries, files_.at(path).bytes);
        }
    }

    /// Whether it cut anything.
    bool recover(Segment& segment)
    {
        Producers producers = log_.producersAt(segment.base);
        const auto isInvalid = [](const BatchPtr& batch) { return !batch->intact && !batch->failsOnlyFetches; };
        const auto bad = std::ranges::find_if(segment.batches, isInvalid);
        const bool cut = bad != segment.batches.end();
        segment.batches.erase(bad, segment.batches.end());
        segment.aborted.clear();
        segment.misleadsAt.reset();
        segment.isIndexAhead = false;
        for (const BatchPtr& batch : segment.batches) {
            if (batch->last() < segment.base ||
                batch->last() - segment.base > std::numeric_limits<std::int32_t>::max()) {
                failure_ = "an offset is out of its segment's range";
            }
            if (batch->content.leaderEpoch > (log_.epochs.empty() ? -1 : log_.epochs.rbegin()->first)) {
                log_.beginEpoch(batch->content.leaderEpoch, batch->first());
            }
            if (const auto aborted = replay(producers, *batch)) {
                segment.aborted.push_back(*aborted);
            }
        }
        log_.snapshots[endOf(segment)] = producers;
        return cut;
    }

    const Files& files_;
    std::string logDir_;
    std::string partition_;
    std::string dir_;
    bool clean_ = files_.contains(logDir_ + ".kafka_cleanshutdown");
    Log log_;
    std::string failure_;
};

} // namespace

void writeLog(Files& files, const std::string& dir, const Log& log, const IndexSettings& index, std::int64_t now)
{
    files[dir];
    for (const Segment& segment : log.segments) {
        const std::string stem = dir + numberedName(segment.base, "");
        File& file = files[stem + ".log"];
        file.modifiedMs = segment.batches.empty() ? now : segment.newestTime();
        for (const BatchPtr& batch : segment.batches) {
            file.bytes.insert(file.bytes.end(), batch->bytes.begin(), batch->bytes.end());
        }
        const bool active = &segment == &log.segments.back();
        writeIndexes(files, stem, segment, {index.intervalBytes, active ? index.activeBytes : 0}, file.modifiedMs);
    }
    for (const auto& [offset, producers] : log.snapshots) {
        std::vector<test::ProducerState> states;
        for (const auto& [id, state] : producers) {
            states.push_back(state);
        }
        if (offset > 0) {
            files[dir + numberedName(offset, ".snapshot")] = {test::encodeSnapshot(states), now};
        }
    }
    std::string epochs = fmt::format("0\n{}\n", log.epochs.size());
    for (const auto& [epoch, offset] : log.epochs) {
        epochs += fmt::format("{} {}\n", epoch, offset);
    }
    files[dir + "leader-epoch-checkpoint"] = {bytesOf(epochs), now};
    files[dir + "partition.metadata"] = {bytesOf("version: 0\ntopic_id: " + log.topicId), now};
}

std::optional<Batch> batchAt(const ByteVector& file, std::size_t pos)
{
    Reader head{file, pos};
    Batch batch;
    test::BuiltBatch& content = batch.content;
    // A wild base offset stays wild, but sums with it can't overflow.
    content.baseOffset = std::clamp<std::int64_t>(head.take<std::int64_t>(), -(1LL << 62), 1LL << 62);
    const std::size_t size = kLengthEnd + head.take<std::uint32_t>();
    content.leaderEpoch = head.take<std::int32_t>();
    if (size < kHeaderBytes || size > file.size() - pos || head.take<std::int8_t>() != 2) {
        return std::nullopt;
    }
    const auto bytes = std::span(file).subspan(pos, size);
    batch.bytes.assign(bytes.begin(), bytes.end());
    batch.intact = head.take<std::uint32_t>() == core::crc32c(bytes.subspan(kCrcEnd));
    Reader in{batch.bytes, kCrcEnd};
    const auto attributes = in.take<std::uint16_t>();
    content.transactional = (attributes & 0x10U) != 0;
    content.control = (attributes & 0x20U) != 0;
    content.lastOffsetDelta = in.take<std::int32_t>();
    const auto baseTimestamp = in.take<std::int64_t>();
    content.baseTimestamp = baseTimestamp;
    if ((attributes & 0x40U) != 0) {
        content.deleteHorizon = baseTimestamp;
    }
    content.maxTimestamp = in.take<std::int64_t>();
    content.producerId = in.take<std::int64_t>();
    content.producerEpoch = in.take<std::int16_t>();
    content.baseSequence = in.take<std::int32_t>();
    const auto count = in.take<std::int32_t>();
    if (!batch.intact) {
        content.producerId = -1;
    } else if ((attributes & 7U) == 0) {
        readRecords(in, count, baseTimestamp, content);
    } else {
        content.codec = static_cast<core::CodecId>(attributes & 7U);
        ByteVector plain;
        core::decompress(content.codec, 2, bytes.subspan(kHeaderBytes), core::kDefaultMaxDecompressed, plain);
        Reader records{plain};
        readRecords(records, count, baseTimestamp, content);
    }
    return batch;
}

std::int64_t checkpointOf(const Files& files, const std::string& path, const std::string& partition)
{
    std::string line = "\n" + partition + " ";
    line[line.rfind('-')] = ' ';
    const std::string text = textAt(files, path);
    const std::size_t found = text.find(line);
    return found == std::string::npos ? 0 : std::stoll(text.substr(found + line.size()));
}

LoadedLog loadLog(const Files& files, int broker, const Partition& partition)
{
    std::vector<std::string> holders = logDirsOf(files, broker);
    std::erase_if(holders, [&](const std::string& logDir) { return !files.contains(logDir + partition.dir() + "/"); });
    LoadedLog loaded = Loader(files, holders.empty() ? partition.logDir(broker) : holders[0], partition).load();
    if (holders.size() > 1) {
        loaded.failure = "two log dirs have it";
    }
    return loaded;
}

bool indexLeadsTo(std::int64_t offset, const Files& files, const std::string& log)
{
    const ByteVector index = bytesOf(textAt(files, log.substr(0, log.rfind('.')) + ".index"));
    std::size_t pos = 0;
    for (Reader in{index}; in.pos + 8 <= index.size();) {
        const std::int64_t indexed = numberOf(log) + in.take<std::int32_t>();
        const std::size_t position = in.take<std::uint32_t>();
        pos = indexed <= offset ? std::max(pos, position) : pos; // an index can end in zeros
    }

    const ByteVector& bytes = files.at(log).bytes;
    while (const std::optional<Batch> batch = pos < bytes.size() ? batchAt(bytes, pos) : std::nullopt) {
        if (batch->last() >= offset) {
            return batch->intact;
        }
        pos += batch->bytes.size();
    }
    return false;
}

} // namespace sim
