// Each operation changes the lab's files as a broker would, and keeps what a broker has in memory: the offsets, the
// leader epochs, the producer state and the active segment. Retention and compaction decide nothing here. They carry
// out the forecasts of core/records/statistics, so the lab and the pages for real partitions cannot disagree.

#include "core/lab/lab_log.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

#include "core/base/kafka_names.h"
#include "core/broker/cleanup/compaction.h"
#include "core/broker/cleanup/retention.h"
#include "core/broker/startup/start_model.h"
#include "core/format/codec/batch_writer.h"
#include "core/lab/lab_words.h"
#include "core/storage/settings/setting_value.h"

namespace core {

namespace {

const ReleaseRules& labRules()
{
    static const ReleaseRules kRules = rulesOf(kLabRelease);
    return kRules;
}

std::string givenOr(const Settings& settings, const char* name, const char* fallback)
{
    return settings.isGiven(name) ? settings.given.at(name) : fallback;
}

bool usesAppendTime(const Settings& settings)
{
    return givenOr(settings, "message.timestamp.type", "") == "LogAppendTime";
}

std::vector<std::byte> encodeRecords(const BatchHeader& header, const std::vector<Record>& records)
{
    BatchWriter writer(header);
    for (const Record& record : records) {
        writer.add(record);
    }
    return writer.finish();
}

struct CleanedBatch {
    std::vector<std::byte> bytes;
    std::optional<TxnEntry> aborted; // the transaction index entry of an ABORT marker
};

void writeCleanedSegment(LabFiles& files, LabSegment segment, const std::vector<CleanedBatch>& batches)
{
    segment.create(files);
    for (const CleanedBatch& batch : batches) {
        segment.append(files, batch.bytes, *readBatchHeader(batch.bytes, 0));
        if (batch.aborted) {
            segment.addAborted(files, *batch.aborted);
        }
    }
    segment.close(files);
}

} // namespace

void labRefuse(const char* exception, const std::string& message)
{
    throw LabRefusal{exception, sentence("%1: %2", {arg::name(exception), arg::path(message)})};
}

LabLog::LabLog(PartitionDirName partitionName, std::string id, Settings initial)
    : name(std::move(partitionName))
    , topicId(std::move(id))
    , settings(std::move(initial))
    , producers_(labRules())
{
}

Offset LabLog::lastStable() const
{
    const auto& open = producers_.openTransactions();
    return std::min(highWatermark(), open.empty() ? end : std::max(start, open.begin()->first));
}

PartitionDir LabLog::partition(const LabFiles& files) const
{
    PartitionDir glanced = orThrow(glancePartition(files.directory(), dir()));
    glanced.logStartCheckpoint = start;
    glanced.highWatermark = highWatermark();
    return glanced;
}

std::vector<Offset> LabLog::bases(const LabFiles& files, FileKind kind) const
{
    const std::string prefix = dir() + "/";
    std::vector<Offset> found;
    for (auto file = files.all().lower_bound(prefix); file != files.all().end() && file->first.starts_with(prefix);
         ++file) {
        const FileName parsed = parseFileName(std::string_view(file->first).substr(prefix.size()));
        if (parsed.kind == kind && parsed.state == FileState::Live && parsed.canonical && parsed.base) {
            found.push_back(*parsed.base);
        }
    }
    return found;
}

void LabLog::create(LabFiles& files, Offset base)
{
    start = end = recoveryPoint = lastSnapshot_ = base;
    producers_.clear();
    epochs_.clear();
    active_ = LabSegment(dir(), base, settings, files.now());
    active_.create(files);
    active_.openOffsetIndex(files);
    becomeLeader(files);
}

void LabLog::resume(LabFiles& files, const PartitionStart::Result& loaded, const LabFiles* trusted)
{
    start = loaded.logStart;
    end = loaded.logEnd;
    recoveryPoint = loaded.recoveryPoint;
    // A replica keeps its high watermark, as far as its log still reaches. On a single broker, the high watermark is
    // always the log end offset.
    committed = replicated ? std::optional(highWatermark()) : std::nullopt;
    active_ = LabSegment(dir(), loaded.segments.back().base, settings, files.now());
    active_.resume(files, trusted);
    epochs_.clear();
    for (const EpochEntry& entry : loaded.leaderEpochs) {
        epochs_.assign(entry.epoch, entry.startOffset);
    }
    loadSnapshot(files); // startup has written one at the log end offset
    becomeLeader(files);
}

void LabLog::becomeLeader(LabFiles& files)
{
    if (leads && epochs_.assign(leaderEpoch, end)) {
        writeEpochs(files);
    }
    if (const std::string file = joinPath(dir(), kPartitionMetadataFile); !files.exists(file)) {
        files.replace(file, writePartitionMetadata(topicId));
    }
}

void LabLog::close(LabFiles& files)
{
    recoveryPoint = end;
    takeSnapshot(files);
    active_.close(files);
}

void LabLog::writeEpochs(LabFiles& files) const
{
    files.replace(joinPath(dir(), kLeaderEpochFile), writeLeaderEpochCheckpoint(epochs_.entries()));
}

void LabLog::writeCleanerPoint(LabFiles& files, Offset offset) const
{
    std::vector<PartitionOffset> lines = readOffsetCheckpoint(files.read(kCleanerPointFile).bytes()).entries;
    if (const auto own = std::ranges::find(lines, name.topic, &PartitionOffset::topic); own != lines.end()) {
        own->offset = offset;
    } else {
        lines.push_back({name.topic, name.partition, offset});
    }
    files.replace(kCleanerPointFile, writeOffsetCheckpoint(lines));
}

void LabLog::takeSnapshot(LabFiles& files)
{
    if (end > lastSnapshot_) {
        files.replace(path(end, ".snapshot"), writeProducerSnapshot(producers_.entries()));
        lastSnapshot_ = end;
    }
}

/// Loads the newest snapshot that is valid.
void LabLog::loadSnapshot(const LabFiles& files)
{
    producers_.clear();
    lastSnapshot_ = start;
    for (auto offsets = bases(files, FileKind::ProducerSnapshot); !offsets.empty(); offsets.pop_back()) {
        const auto snapshot = readProducerSnapshot(files.read(path(offsets.back(), ".snapshot")).bytes());
        if (snapshot && snapshot.value().crcValid()) {
            for (const ProducerEntry& entry : snapshot.value().entries) {
                producers_.load(entry);
            }
            lastSnapshot_ = offsets.back();
            break;
        }
    }
    expireProducers(files.now());
}

/// Forgets the producers that have been idle for producer.id.expiration.ms, unless they have an open transaction.
void LabLog::expireProducers(TimestampMs now)
{
    for (const ProducerEntry& entry : std::exchange(producers_, ProducerState(labRules())).entries()) {
        if (entry.currentTxnFirstOffset.value >= 0 || now - entry.timestamp < labRules().producerExpirationMs) {
            producers_.load(entry);
        }
    }
}

void LabLog::validate(const std::vector<Record>& records, TimestampMs now) const
{
    // The older message.timestamp.difference.max.ms applies where the setting for one direction is not given.
    const auto limit = [&](const char* setting) {
        return givenNumber(settings, {setting, "message.timestamp.difference.max.ms"}).value_or(INT64_MAX);
    };
    const std::int64_t before = limit("message.timestamp.before.max.ms");
    const std::int64_t after = limit("message.timestamp.after.max.ms");
    for (const Record& record : records) {
        if (!record.key && configuresCompaction(settings)) {
            labRefuse("InvalidRecordException",
                      "Compacted topic cannot accept message without key in topic partition " + dir());
        }
        if (!usesAppendTime(settings) && (now - record.timestamp > before || record.timestamp - now > after)) {
            labRefuse(
                "InvalidTimestampException",
                fmt::format(
                    "Timestamp {} of message with offset {} is out of range. The timestamp should be within [{}, {}]",
                    record.timestamp.value, record.offset - end, now - TimestampMs{before}, (now + after).value));
        }
    }
}

/// Returns the batch as the broker stores it. The order of the checks decides which exception a producer gets.
std::vector<std::byte> LabLog::encode(BatchHeader header, const std::vector<Record>& records, TimestampMs now) const
{
    const auto encodeChecked = [&] {
        std::vector<std::byte> batch = encodeRecords(header, records);
        if (std::cmp_greater(batch.size(), settings.maxMessageBytes)) {
            labRefuse("RecordTooLargeException", fmt::format("The record batch size in the append to {} is {} bytes "
                                                             "which exceeds the maximum configured value of {}.",
                                                             dir(), batch.size(), settings.maxMessageBytes));
        }
        return batch;
    };

    if (usesAppendTime(settings)) {
        header.attributes |= kAppendTimeAttribute;
        header.maxTimestamp = now;
    }
    std::vector<std::byte> batch = encodeChecked();
    validate(records, now);

    // If the topic has a codec of its own, the broker recompresses the batch, and checks its size again.
    if (const std::string type = givenOr(settings, "compression.type", "producer");
        type != "producer" && !header.isControl()) {
        const auto codec = static_cast<int>(labChoice(type, "uncompressed|gzip|snappy|lz4|zstd")); // as in CodecId
        header.attributes = static_cast<std::int16_t>((header.attributes & ~kCodecAttribute) | codec);
        batch = encodeChecked();
    }

    if (std::cmp_greater(batch.size(), settings.segmentBytes)) {
        labRefuse("RecordBatchTooLargeException",
                  fmt::format("Message batch size is {} bytes in append to partition {}, which exceeds the maximum "
                              "configured segment size of {}.",
                              batch.size(), dir(), settings.segmentBytes));
    }
    return batch;
}

BatchHeader LabLog::append(const LabWork& work, BatchHeader header, std::vector<Record> records)
{
    LabFiles& files = work.files;
    header.partitionLeaderEpoch = leaderEpoch;
    header.baseOffset = end;
    for (std::int64_t delta = 0; Record & record : records) {
        header.lastOffset = record.offset = end + delta++;
    }
    const std::vector<std::byte> batch = encode(header, records, files.now());
    header = *readBatchHeader(batch, 0); // encoding has set the size, the count and the timestamps

    if (const std::optional<SegmentRoll> due = active_.rollBefore(header, settings, files.now())) {
        work.lines.push_back(rollText(*due, settings));
        roll(files);
    }

    work.say(header.count > 1 ? TR("Appended offsets %1 to %5 to segment %2: %3 bytes at position %4.")
                              : TR("Appended offset %1 to segment %2: %3 bytes at position %4."),
             {end, active_.base(), arg::count(std::ssize(batch)), arg::byte(static_cast<std::int64_t>(active_.size())),
              header.lastOffset});
    if (const std::optional<OffsetEntry> entry = active_.append(files, batch, header)) {
        work.say(TR("New index entry: offset %1 is at position %2."), {entry->offset, arg::byte(entry->position)});
    }
    if (const std::optional<TxnEntry> aborted = producers_.take(batch, header)) {
        active_.addAborted(files, *aborted);
    }

    end = header.nextOffset();
    // The lab has no page cache, so a flush only moves the recovery point.
    if (end - recoveryPoint >= givenNumber(settings, {"flush.messages"}).value_or(INT64_MAX)) {
        recoveryPoint = end;
    }
    return header;
}

void LabLog::appendAsFollower(LabFiles& files, Bytes batch)
{
    const BatchHeader header = *readBatchHeader(batch, 0);
    if (epochs_.assign(header.partitionLeaderEpoch, header.baseOffset)) {
        writeEpochs(files);
    }
    if (active_.rollBefore(header, settings, files.now())) {
        roll(files);
    }
    active_.append(files, batch, header);
    if (const std::optional<TxnEntry> aborted = producers_.take(batch, header)) {
        active_.addAborted(files, *aborted);
    }
    end = header.nextOffset();
}

void LabLog::appendRaw(LabFiles& files, Bytes bytes)
{
    for (const BatchHeader& header : framedBatches(bytes)) {
        active_.append(files, bytes.first(header.size), header);
        bytes = bytes.subspan(header.size);
        end = std::max(end, header.nextOffset());
    }
    files.write(active_.path(".log"), active_.size(), bytes); // the rest, which is not a complete batch
}

void LabLog::roll(LabFiles& files)
{
    // As in Kafka, the new segment is named after the log end offset, which is a conflict if no offset was appended
    // since the last roll.
    if (end > active_.base()) {
        active_.close(files);
    } else if (active_.size() == 0) {
        // The new segment has the name of the empty active one, and replaces it.
        deleteSegment(files, end, /*withSnapshot=*/false);
    } else {
        labRefuse(
            "KafkaException",
            fmt::format(
                "Trying to roll a new log segment for topic partition {} with start offset {} while it already exists.",
                dir(), end.value));
    }

    active_ = LabSegment(dir(), end, settings, files.now());
    active_.create(files);
    takeSnapshot(files);
    recoveryPoint = end;
}

void LabLog::deleteLater(LabFiles& files, const std::string& file) const
{
    if (files.exists(file)) {
        files.rename(file, file + ".deleted");
        files.removeAfter(file + ".deleted", settings.fileDeleteDelayMs);
    }
}

void LabLog::deleteSegment(LabFiles& files, Offset base, bool withSnapshot) const
{
    for (const char* const suffix : kSegmentSuffixes) {
        deleteLater(files, path(base, suffix));
    }
    if (withSnapshot) {
        deleteLater(files, path(base, ".snapshot"));
    }
}

void LabLog::advanceStart(LabFiles& files, Offset offset)
{
    if (offset <= start) {
        return;
    }
    start = offset;
    recoveryPoint = std::max(recoveryPoint, start);
    if (epochs_.cutStart(start)) {
        writeEpochs(files);
    }
    const std::vector<Offset> snapshots = bases(files, FileKind::ProducerSnapshot);
    lastSnapshot_ = snapshots.empty() ? start : snapshots.back();
}

Text LabLog::retain(const LabWork& work)
{
    const RetentionForecast forecast =
        orThrow(retentionForecast(partition(work.files), settings, work.files.now(), work.run));
    const auto going = std::span(forecast.segments).first(forecast.going);
    if (!going.empty()) {
        // A log always has a segment, so the broker rolls before it deletes the active one.
        if (going.back().segment == active_.base()) {
            roll(work.files);
        }
        advanceStart(work.files, std::min(going.back().nextBase.value_or(end), active_.base()));
    }
    for (const SegmentFate& fate : going) {
        deleteSegment(work.files, fate.segment, /*withSnapshot=*/true);
        work.say(TR("Renamed the files of segment %1 to .deleted."), {fate.segment});
    }
    return forecast.sentence;
}

void LabLog::clean(const LabWork& work, bool force)
{
    LabFiles& files = work.files;

    // The forecast changes no file. It hands over each batch that the pass would write, with its new segment.
    std::map<Offset, std::vector<CleanedBatch>> output;
    const auto keep = [&](Offset into, Bytes batch, const std::optional<TxnEntry>& aborted) {
        output[into].push_back({{batch.begin(), batch.end()}, aborted});
    };
    const PartitionDir before = partition(files);
    const CompactionForecast pass =
        orThrow(compactionForecast(before, settings, {files.now(), producers_.entries(), keep}, work.run));

    const bool runs = pass.passEnd && (pass.isDue() || (force && pass.state == CleanerState::BelowRatio));
    if (!runs) {
        // Even an idle cleaner corrects a checkpoint that is no longer valid for the log.
        if (pass.policy.compacts && before.cleanerPoint && before.cleanerPoint != pass.range.firstDirty) {
            writeCleanerPoint(files, pass.range.firstDirty);
        }
        work.lines.push_back(cleanerStateText(pass));
        return;
    }

    // The cleaner merges neighbouring segments into one, which has the name of the first and the file time of the last.
    for (const SegmentCleaning& row : pass.segments) {
        // `into` is the segment that replaces this one. The first segment without it is where the pass ends.
        if (!row.into) {
            break;
        }
        const bool isFirstOfGroup = row.into == row.segment;
        // The base offset of the first segment lives on, so its snapshot stays.
        deleteSegment(files, row.segment, /*withSnapshot=*/!isFirstOfGroup);
        if (isFirstOfGroup) {
            writeCleanedSegment(files, LabSegment(dir(), row.segment, settings, files.now()), output[row.segment]);
        }
        for (const char* const suffix : {".log", ".index", ".timeindex"}) {
            files.setModified(path(*row.into, suffix), {before.segment(row.segment)->log.mtimeMs});
        }
    }

    writeCleanerPoint(files, *pass.passEnd);
    work.lines.insert(work.lines.end(), {cleanerPassText(pass), uncleanableText(pass)});
}

void LabLog::truncate(LabFiles& files, Offset offset)
{
    const std::optional<Offset> cleanerPoint = partition(files).cleanerPoint;

    // Later segments are deleted, and the one that contains the offset becomes the active segment.
    std::vector<Offset> kept = bases(files);
    for (; kept.size() > 1 && kept.back() > offset; kept.pop_back()) {
        deleteSegment(files, kept.back(), /*withSnapshot=*/true);
    }
    if (!kept.empty() && kept.back() != active_.base()) {
        active_ = LabSegment(dir(), kept.back(), settings, files.now());
        // The indexes of a closed segment are trimmed, so their present sizes give the number of entries.
        active_.resume(files, &files);
    }
    end = active_.truncate(files, offset);

    start = std::min(start, end);
    recoveryPoint = std::min(recoveryPoint, end);
    // On a leader, becomeLeader() follows with a new epoch and writes the file.
    if (epochs_.cutEnd(end) && !leads) {
        writeEpochs(files);
    }
    // The cleaner never cleans the active segment, so its checkpoint must not lie beyond the start of that.
    if (cleanerPoint > active_.base()) {
        writeCleanerPoint(files, active_.base());
    }
    reloadProducers(files, kept);
}

/// Rebuilds the producer state after a truncation, from the newest snapshot within the log and the batches after it.
void LabLog::reloadProducers(LabFiles& files, const std::vector<Offset>& segments)
{
    for (const Offset snapshot : bases(files, FileKind::ProducerSnapshot)) {
        if (snapshot > end || snapshot <= start) {
            files.remove(path(snapshot, ".snapshot"));
        }
    }
    loadSnapshot(files);

    for (const Offset base : segments) {
        const FileContent log = files.read(path(base, ".log"));
        for (const BatchHeader& header : framedBatches(log.bytes())) {
            if (header.lastOffset >= lastSnapshot_) {
                producers_.take(log.bytes(), header);
            }
        }
    }
    takeSnapshot(files);
}

} // namespace core
