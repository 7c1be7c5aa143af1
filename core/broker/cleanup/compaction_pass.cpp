// One pass of the log cleaner, by the rules of Cleaner.doClean and MemoryRecords.filterTo. The log is read in 3 steps:
//   1. readProducers() finds the open transactions, which limit the cleanable range, and the active producers.
//   2. buildMap() notes the latest offset of each key in the dirty segments, until the map is full.
//   3. cleanSegment() filters each batch against that map and counts what is removed. Before it, groupSegments()
//      decides which segments are merged into one.
// Nothing is written to disk. The batches that remain are only measured, and passed to CompactionOptions::output.

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "core/base/cleaner_rules.h"
#include "core/base/hash.h"
#include "core/broker/cleanup/compaction.h"
#include "core/broker/startup/producer_state.h"
#include "core/broker/startup/segment_rebuild.h"
#include "core/broker/startup/start_model.h"
#include "core/format/codec/batch_writer.h"
#include "core/storage/settings/setting_value.h"

namespace core {

namespace {

constexpr std::size_t kMaxAbortedTransactions = 4'000'000;

/// The latest offset of each key, by hash, with linear probing.
class LatestOffsets {
public:
    struct Slot {
        std::uint64_t hash = 0; // 0: free
        Offset offset = {};
        std::uint64_t superseded = 0;
    };

    std::size_t size() const { return size_; }

    Slot* find(Bytes key)
    {
        Slot& slot = slotOf(nonZeroHashOf(key));
        return slot.hash != 0 ? &slot : nullptr;
    }

    void put(Bytes key, Offset offset)
    {
        // Grow eightfold when five sixths are taken.
        if (size_ >= slots_.size() / 6 * 5) {
            for (const Slot& old : std::exchange(slots_, std::vector<Slot>(slots_.size() * 8))) {
                if (old.hash != 0) {
                    slotOf(old.hash) = old;
                }
            }
        }

        const std::uint64_t hash = nonZeroHashOf(key);
        Slot& slot = slotOf(hash);
        size_ += slot.hash == 0 ? 1U : 0U;
        slot = {hash, offset, 0};
    }

private:
    static std::uint64_t nonZeroHashOf(Bytes key) { return hashOf(key) | 1; }

    /// The slot with this hash, or the free one where it belongs.
    Slot& slotOf(std::uint64_t hash)
    {
        std::size_t index = (hash >> 1) % slots_.size();
        while (slots_[index].hash != 0 && slots_[index].hash != hash) {
            index = index + 1 == slots_.size() ? 0 : index + 1;
        }
        return slots_[index];
    }

    // After growing four times, it holds the broker's 5 million keys.
    std::vector<Slot> slots_ = std::vector<Slot>(1'480);
    std::size_t size_ = 0;
};

/// Kafka's CleanedTransactionMetadata: follows the transactions through the batches, which it must get in log order.
class CleanedTransactions {
public:
    struct Verdict {
        bool discardable = false; // aborted data, or the marker of a transaction that has no data left
        std::optional<TxnEntry> indexEntry = {};
    };

    /// `aborted` is sorted by first offset.
    CleanedTransactions(std::span<const TxnEntry> aborted, Offset from)
        : upcoming_(aborted)
        , from_(from)
    {
    }

    Verdict read(Bytes log, const BatchHeader& header)
    {
        // Begin to follow the aborted transactions that start in or before this batch.
        for (; !upcoming_.empty() && upcoming_[0].firstOffset <= header.lastOffset; upcoming_ = upcoming_.subspan(1)) {
            if (upcoming_[0].lastOffset >= from_) {
                aborting_.try_emplace(upcoming_[0].producerId, Aborting{upcoming_[0], false});
            }
        }

        if (header.isControl()) {
            return readMarker(log, header);
        }
        if (header.isTransactional()) {
            if (const auto found = aborting_.find(header.producerId); found != aborting_.end()) {
                found->second.hasData = true;
                return {.discardable = true};
            }
            committing_.insert(header.producerId);
        }
        return {};
    }

private:
    struct Aborting {
        TxnEntry entry;
        bool hasData;
    };

    Verdict readMarker(Bytes log, const BatchHeader& header)
    {
        std::optional<std::int16_t> type;
        decoder_.decode(log, header, [&](const Record& record) {
            type = controlType(record.key.value_or(Bytes{}));
            return false;
        });

        // A marker is needed for as long as its transaction has data in the log.
        if (type == static_cast<std::int16_t>(ControlType::Commit)) {
            const bool hasData = committing_.erase(header.producerId) > 0;
            return {.discardable = !hasData};
        }
        if (type == static_cast<std::int16_t>(ControlType::Abort)) {
            const auto ended = aborting_.extract(header.producerId);
            if (ended && ended.mapped().hasData) {
                return {.discardable = false, .indexEntry = ended.mapped().entry};
            }
            return {.discardable = true};
        }
        return {.discardable = header.count == 0}; // an earlier pass has removed its marker
    }

    std::span<const TxnEntry> upcoming_;
    Offset from_;
    std::map<std::int64_t, Aborting> aborting_;
    std::set<std::int64_t> committing_;
    BatchDecoder decoder_;
};

std::string listedKey(Bytes key)
{
    return {reinterpret_cast<const char*>(key.data()), std::min(key.size(), kListedKeyBytes)};
}

/// Runs the steps at the top of this file. Throws Error.
class CleanerPass {
public:
    CleanerPass(const PartitionDir& partition, const Settings& settings, const CompactionOptions& options,
                const RunContext& context, std::optional<Offset> knownCorrupt)
        : partition_(partition)
        , settings_(settings)
        , options_(options)
        , context_(context)
        , out_{.now = options.now,
               .policy = cleanupPolicyOf(partition, settings),
               .settings = cleanerSettingsOf(settings),
               .firstCorrupt = knownCorrupt}
    {
    }

    CompactionForecast run()
    {
        readProducers();
        out_.range = cleanableRange(
            partition_, out_.settings, logEnd_,
            out_.oldestOpen ? std::optional(out_.oldestOpen->currentTxnFirstOffset) : std::nullopt, out_.now);
        out_.state = state();

        if (out_.range.dirtyBytes > 0 && !isCorrupt()) {
            readAborted();
            buildMap();
        }

        // Without a map there is no pass, and the segments are only counted.
        groupSegments();
        progress_ = 2 * logBytes_; // two of the three reads are done
        CleanedTransactions transactions(aborted_, Offset{});
        for (std::size_t i = 0; i < out_.segments.size(); ++i) {
            cleanSegment(partition_.segments[i], transactions, out_.segments[i]);
        }
        return out_;
    }

    bool isCorrupt() const { return out_.firstCorrupt && *out_.firstCorrupt < out_.range.firstUncleanable; }

private:
    using Counter = std::uint64_t SegmentCleaning::*;

    /// What applies to all records of a batch.
    struct Filter {
        bool cleaned = false;   // the pass rewrites its segment
        bool discarded = false; // the whole batch goes: aborted data, or a marker that has expired
        bool keepsTombstones = true;
    };

    FileContent open(const std::string& name) const
    {
        const Result<FileContent> file = openFile(partition_, name);
        if (!file) {
            throw Error(file.error());
        }
        return file.value();
    }

    void noteCorrupt() { out_.firstCorrupt = std::min(out_.firstCorrupt.value_or(current_), current_); }

    void walk(const Segment& segment, const std::function<void(Bytes, const BatchHeader&)>& visit)
    {
        current_ = segment.base;
        const FileContent log = open(segment.log.name);
        const auto take = [&](const WalkBlock& block) {
            // An incomplete batch at the end of the active segment is a write in progress.
            const auto isCorruption = [&](const DamagedRange& range) { return !range.atEnd || !segment.isActive(); };
            if (std::ranges::any_of(block.damage, isCorruption)) {
                noteCorrupt();
            }
            for (const WalkedBatch& batch : block.batches) {
                if (!batch.crcValid()) {
                    noteCorrupt();
                } else if (!context_.stopRequested()) {
                    visit(log.bytes(), batch.header);
                }
                progress_ += batch.header.size;
            }
            context_.report(progress_, 3 * logBytes_);
            return true;
        };
        if (!walkLog(log, {}, {.stop = context_.stop, .threads = 1}, take) || context_.stopRequested()) {
            throw Error{Errc::Cancelled, "the compaction forecast was stopped"};
        }
    }

    void decode(Bytes log, const BatchHeader& header, const std::function<void(const Record&)>& visit)
    {
        const DecodeOutcome outcome = decoder_.decode(log, header, [&](const Record& record) {
            visit(record);
            return true;
        });
        if (outcome.state != DecodeOutcome::State::Whole) {
            noteCorrupt();
        }
    }

    void readProducers()
    {
        const ReleaseRules rules = rulesOf(settings_.release);
        ProducerState replayed(rules);
        for (const Segment& segment : partition_.segments) {
            logEnd_ = segment.base;
            walk(segment, [&](Bytes log, const BatchHeader& header) {
                logEnd_ = header.nextOffset();
                try {
                    replayed.follow(log, header);
                } catch (const InvalidControlRecord&) {
                    noteCorrupt();
                } catch (const BrokerFailure&) {
                    noteCorrupt();
                }
            });
        }

        // A producer stays active until it expires, and for as long as it has an open transaction.
        const std::int64_t expiryMs =
            givenNumber(settings_, {"producer.id.expiration.ms"}).value_or(rules.producerExpirationMs);
        for (const ProducerEntry& producer : options_.producers ? *options_.producers : replayed.entries()) {
            const Offset first = producer.currentTxnFirstOffset;
            const bool hasOpenTransaction = first.value >= 0;
            if (hasOpenTransaction && (!out_.oldestOpen || first < out_.oldestOpen->currentTxnFirstOffset)) {
                out_.oldestOpen = producer;
            }

            // The producers that the caller gives are the broker's active ones.
            if (options_.producers || hasOpenTransaction || out_.now - producer.timestamp < expiryMs) {
                producers_[producer.producerId] = producer;
            }
        }
    }

    bool isDirty(const Segment& segment) const
    {
        return segment.isActive() || *segment.nextBase > out_.range.firstDirty;
    }

    bool exceedsMaxLag(const Segment& segment) const
    {
        if (!out_.settings.maxLagMs || segment.isActive() || !isDirty(segment)) {
            return false;
        }
        const TimestampMs first = glanceSegment(partition_, segment).firstTimestamp.value_or(TimestampMs{});
        return first.value > 0 && out_.now - first > *out_.settings.maxLagMs;
    }

    CleanerState state() const
    {
        if (!out_.policy.compacts) {
            return CleanerState::NotCompacted;
        }
        if (!out_.settings.enabled) {
            return CleanerState::Disabled;
        }
        if (isCorrupt()) {
            return CleanerState::Corrupt;
        }
        if (out_.range.dirtyBytes == 0) {
            return CleanerState::NothingCleanable;
        }

        if (out_.range.dueFrom) {
            return CleanerState::Due;
        }
        const bool overdue =
            std::ranges::any_of(partition_.segments, [&](const Segment& each) { return exceedsMaxLag(each); });
        return overdue ? CleanerState::DueByLag : CleanerState::BelowRatio;
    }

    void readAborted()
    {
        for (const Segment& segment : partition_.segments) {
            const FileContent file = segment.txnIndex ? open(segment.txnIndex->name) : FileContent();
            const TxnIndexView index(file.bytes(), segment.base);
            if (aborted_.size() + index.slots() > kMaxAbortedTransactions) {
                throw Error{Errc::Unsupported,
                            "cannot predict compaction for more than 4 million aborted transactions"};
            }
            for (std::size_t slot = 0; slot < index.slots(); ++slot) {
                aborted_.push_back(index.at(slot));
            }
        }
        std::ranges::sort(aborted_, {}, &TxnEntry::firstOffset);
    }

    /// Kafka's buildOffsetMap. The pass ends after the last offset that fitted into the map.
    void buildMap()
    {
        const Offset from = out_.range.firstDirty;
        CleanedTransactions transactions(aborted_, from);
        const auto mapRecord = [&](const Record& record) {
            if (record.key && record.offset >= from) {
                out_.mapFull = latest_.size() >= out_.settings.mapKeys;
                if (!out_.mapFull) {
                    latest_.put(*record.key, record.offset);
                    out_.passEnd = record.offset + 1;
                }
            }
        };
        const auto mapBatch = [&](Bytes log, const BatchHeader& header) {
            if (!out_.mapFull && header.lastOffset >= from) {
                if (!transactions.read(log, header).discardable && !header.isControl()) {
                    decode(log, header, mapRecord);
                }
                if (!out_.mapFull) {
                    out_.passEnd = header.nextOffset();
                }
            }
        };

        for (const Segment& segment : partition_.segments) {
            // Without delete horizons, tombstones expire by the modification time of the last clean segment.
            if (segment.base < from) {
                fileTimeHorizon_ = TimestampMs{segment.log.mtimeMs} - TimestampMs{out_.settings.deleteRetentionMs};
            }
            if (isDirty(segment) && segment.base < out_.range.firstUncleanable && !out_.mapFull) {
                walk(segment, mapBatch);
                if (!out_.mapFull) {
                    out_.passEnd = segment.nextBase;
                }
            }
        }
    }

    /// Kafka's groupSegmentsBySize: neighbours are merged while their sizes before cleaning fit into one segment, and
    /// their offsets fit into the 31 bits of a relative offset.
    void groupSegments()
    {
        struct Sizes {
            std::uint64_t log = 0, index = 0, timeIndex = 0;
        } group;
        std::optional<Offset> into;
        for (const Segment& segment : partition_.segments) {
            const auto sizeOf = [](const auto& file) { return file ? file->size : 0; };
            const Sizes own{
                .log = segment.log.size, .index = sizeOf(segment.index), .timeIndex = sizeOf(segment.timeIndex)};
            group = {group.log + own.log, group.index + own.index, group.timeIndex + own.timeIndex};
            // Without a pass, `passEnd` is empty and compares below every offset, so no segment is replaced.
            if (segment.base >= out_.passEnd || segment.isActive()) {
                into.reset();
            } else if (!into || std::cmp_greater(group.log, settings_.segmentBytes) ||
                       std::cmp_greater(std::max(group.index, group.timeIndex), settings_.segmentIndexBytes) ||
                       (own.log > 0 && *segment.nextBase - *into > kMostRelative + 1)) {
                into = segment.base;
                group = own;
            }
            out_.segments.push_back({.segment = segment.base,
                                     .dirty = isDirty(segment),
                                     .into = into,
                                     .bytes = own.log,
                                     .bytesAfter = into ? 0 : own.log});
        }
    }

    void cleanSegment(const Segment& segment, CleanedTransactions& transactions, SegmentCleaning& row)
    {
        walk(segment, [&](Bytes log, const BatchHeader& header) {
            const auto verdict = transactions.read(log, header);
            const bool young = isWithinDeleteRetention(segment, header);
            const Filter filter{.cleaned = row.into.has_value(),
                                .discarded = verdict.discardable && !(header.isControl() && young),
                                .keepsTombstones = young};
            const Bytes kept = cleanBatch(log, header, filter, verdict.discardable, row);
            row.bytesAfter += kept.size();
            if (options_.output && !kept.empty()) {
                options_.output(*row.into, kept, verdict.indexEntry);
            }
        });

        using Row = SegmentCleaning;
        for (const Counter counter : {&Row::bytes, &Row::bytesAfter, &Row::records, &Row::tombstones, &Row::superseded,
                                      &Row::expiredTombstones, &Row::aborted, &Row::keyless, &Row::markers}) {
            out_.total.*counter += row.*counter;
        }
    }

    bool usesHorizon(const BatchHeader& header) const { return rules_.deleteHorizons && !header.isLegacy(); }
    TimestampMs newHorizon() const { return out_.now + out_.settings.deleteRetentionMs; }

    /// Whether delete.retention.ms still protects the tombstones or the marker of a batch. A batch with a delete
    /// horizon stores it as its base timestamp. One without gets it in this pass, so its time has not begun to run.
    bool isWithinDeleteRetention(const Segment& segment, const BatchHeader& header) const
    {
        if (usesHorizon(header)) {
            return !header.hasDeleteHorizon() || out_.now < header.baseTimestamp;
        }
        return segment.log.mtimeMs > fileTimeHorizon_;
    }

    /// Why the pass removes the record, as the counter of that reason; null if it is kept.
    Counter removalOf(const BatchHeader& header, const Record& record, const Filter& filter)
    {
        if (filter.cleaned && filter.discarded) {
            return header.isControl() ? &SegmentCleaning::markers : &SegmentCleaning::aborted;
        }
        if (!filter.cleaned || header.isControl() || record.offset >= out_.passEnd) {
            return nullptr;
        }
        if (!record.key) {
            return &SegmentCleaning::keyless;
        }
        if (const auto* const slot = latest_.find(*record.key); slot != nullptr && record.offset < slot->offset) {
            return &SegmentCleaning::superseded;
        }
        return record.value || filter.keepsTombstones ? nullptr : &SegmentCleaning::expiredTombstones;
    }

    /// Counts the records, and returns what the pass writes for the batch.
    Bytes cleanBatch(Bytes log, const BatchHeader& header, const Filter& filter, bool discardable, SegmentCleaning& row)
    {
        // A batch gets a delete horizon in the first pass that keeps a tombstone or a needless marker in it.
        const bool mayGetHorizon = filter.cleaned && usesHorizon(header) && !header.hasDeleteHorizon();
        bool getsHorizon = false;
        // Some Kafka versions rewrite a legacy batch as v2 even if they remove nothing from it.
        bool changed = header.isLegacy() && rules_.upgradesOldFormats;
        std::optional<Offset> firstKept;
        decode(log, header, [&](const Record& record) {
            const Counter removal = removalOf(header, record, filter);
            row.records += header.isControl() ? 0U : 1U;
            if (removal != nullptr) {
                ++(row.*removal);
                changed = true;
            } else {
                firstKept = firstKept.value_or(record.offset);
                getsHorizon = getsHorizon || (mayGetHorizon && (discardable || !record.value));
            }
            if (removal == &SegmentCleaning::superseded) {
                countSuperseded(*record.key);
            }
            if (record.key && !record.value) {
                ++row.tombstones;
                listTombstone(header, record, removal != nullptr, mayGetHorizon);
            }
        });

        // The batch is left out, copied as it is, or written again with the records that remain.
        if (!filter.cleaned || (!firstKept && !keepsEmpty(header))) {
            return {};
        }
        if (!changed && !getsHorizon) {
            return log.subspan(static_cast<std::size_t>(header.pos.value), header.size);
        }
        BatchHeader target = header;
        // A v2 batch keeps its base offset when records are removed. A legacy one begins at its first remaining record.
        target.baseOffset = header.isLegacy() ? *firstKept : header.baseOffset;
        if (getsHorizon) {
            target.attributes |= kDeleteHorizonAttribute;
            target.baseTimestamp = newHorizon();
        }
        out_.bytesEstimated = out_.bytesEstimated || (firstKept && header.codec() != CodecId::None);
        return rewrite(log, header, filter, BatchWriter(target));
    }

    Bytes rewrite(Bytes log, const BatchHeader& header, const Filter& filter, BatchWriter writer)
    {
        decode(log, header, [&](const Record& record) {
            if (removalOf(header, record, filter) == nullptr) {
                writer.add(record);
            }
        });
        rewritten_ = writer.finish();
        return rewritten_;
    }

    /// Whether the header of a batch stays although all its records are removed.
    bool keepsEmpty(const BatchHeader& header) const
    {
        // The last batch of an active producer has its sequence number. One that has only written markers needs
        // the marker with its epoch.
        if (const auto found = producers_.find(header.producerId); found != producers_.end()) {
            const ProducerEntry& last = found->second;
            const bool hasWrittenData = last.lastOffset.value >= 0;
            const bool holdsProducerState = hasWrittenData
                                                ? header.lastOffset == last.lastOffset
                                                : header.isControl() && header.producerEpoch == last.producerEpoch;
            if (holdsProducerState) {
                return true;
            }
        }

        // Depending on the Kafka version, a last batch stays too, so that its offsets are not lost.
        return !header.isLegacy() && ((rules_.keepsLastOfPass && header.nextOffset() == out_.range.firstUncleanable) ||
                                      (rules_.keepsLastOfLog && header.nextOffset() == logEnd_));
    }

    void listTombstone(const BatchHeader& header, const Record& record, bool removed, bool mayGetHorizon)
    {
        if (out_.tombstones.size() < kListedTombstones) {
            Tombstone tombstone{.offset = record.offset,
                                .key = listedKey(*record.key),
                                .timestamp = record.timestamp,
                                .horizonIsNew = mayGetHorizon && !removed,
                                .removed = removed};
            if (header.hasDeleteHorizon() || tombstone.horizonIsNew) {
                tombstone.deleteHorizon = tombstone.horizonIsNew ? newHorizon() : header.baseTimestamp;
            }
            out_.tombstones.push_back(std::move(tombstone));
        }
    }

    /// Keeps the list of the keys with the most superseded records sorted while it counts.
    void countSuperseded(Bytes key)
    {
        LatestOffsets::Slot& slot = *latest_.find(key);
        std::vector<SupersededKey>& top = out_.topKeys;
        ++slot.superseded;
        if (top.size() == kListedKeys && slot.superseded <= top.back().records) {
            return;
        }

        // The latest offset identifies a key. A new key takes the last place, and then moves up past those with fewer.
        auto entry = std::ranges::find(top, slot.offset, &SupersededKey::latest);
        if (entry == top.end()) {
            top.resize(std::min(top.size(), kListedKeys - 1));
            entry = top.insert(top.end(), {listedKey(key), 0, slot.offset});
        }
        for (entry->records = slot.superseded; entry != top.begin() && entry[-1].records < entry->records; --entry) {
            std::iter_swap(entry, entry - 1);
        }
    }

    const PartitionDir& partition_;
    const Settings& settings_;
    const CompactionOptions& options_;
    const RunContext& context_;
    CompactionForecast out_;
    CleanerRules rules_ = cleanerRulesOf(settings_.release);
    std::uint64_t logBytes_ = partition_.logBytes();
    std::uint64_t progress_ = 0;
    Offset current_; // the segment being walked
    Offset logEnd_;
    std::int64_t fileTimeHorizon_ = -1;
    std::map<std::int64_t, ProducerEntry> producers_;
    std::vector<TxnEntry> aborted_;
    LatestOffsets latest_;
    BatchDecoder decoder_;
    std::vector<std::byte> rewritten_;
};

} // namespace

Result<CompactionForecast> compactionForecast(const PartitionDir& partition, const Settings& settings,
                                              const CompactionOptions& options, const RunContext& context)
{
    try {
        CleanerPass pass(partition, settings, options, context, {});
        CompactionForecast forecast = pass.run();
        // Undecodable records behind a valid CRC only show during the pass, which is void then.
        if (pass.isCorrupt() && forecast.state != CleanerState::Corrupt) {
            return CleanerPass(partition, settings, options, context, forecast.firstCorrupt).run();
        }
        return forecast;
    } catch (const Error& error) {
        return error;
    }
}

} // namespace core
