// One pass of the log cleaner, by the rules of Cleaner.doClean and MemoryRecords.filterTo.

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "core/base/cleaner_rules.h"
#include "core/base/hash.h"
#include "core/codec/batch_writer.h"
#include "core/insight/compaction.h"
#include "core/segment/setting_value.h"
#include "core/start/producer_state.h"
#include "core/start/segment_rebuild.h"
#include "core/start/start_model.h"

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
        Slot& slot = slotOf(hashOf(key) | 1);
        return slot.hash != 0 ? &slot : nullptr;
    }

    void put(Bytes key, Offset offset)
    {
        if (size_ >= slots_.size() / 6 * 5) {
            for (const Slot& old : std::exchange(slots_, std::vector<Slot>(slots_.size() * 8))) {
                if (old.hash != 0) {
                    slotOf(old.hash) = old;
                }
            }
        }
        const std::uint64_t hash = hashOf(key) | 1;
        Slot& slot = slotOf(hash);
        size_ += slot.hash == 0 ? 1U : 0U;
        slot = {hash, offset, 0};
    }

private:
    Slot& slotOf(std::uint64_t hash)
    {
        std::size_t index = (hash >> 1) % slots_.size();
        while (slots_[index].hash != 0 && slots_[index].hash != hash) {
            index = index + 1 == slots_.size() ? 0 : index + 1;
        }
        return slots_[index];
    }

    std::vector<Slot> slots_ =
        std::vector<Slot>(1'480); // after growing four times, it holds the broker's 5 million keys
    std::size_t size_ = 0;
};

/// Kafka's CleanedTransactionMetadata.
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
                return {true};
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
        if (type == static_cast<std::int16_t>(ControlType::Commit)) {
            return {committing_.erase(header.producerId) == 0};
        }
        if (type == static_cast<std::int16_t>(ControlType::Abort)) {
            const auto ended = aborting_.extract(header.producerId);
            return ended && ended.mapped().hasData ? Verdict{false, ended.mapped().entry} : Verdict{true};
        }
        return {header.count == 0};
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

/// Throws Error.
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
        groupSegments();
        progress_ = 2 * logBytes_;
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
        bool cleaned = false;
        bool discarded = false;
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
            if (std::ranges::any_of(block.damage,
                                    [&](const auto& range) { return !range.atEnd || !segment.isActive(); })) {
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
        const std::int64_t expiryMs =
            givenNumber(settings_, {"producer.id.expiration.ms"}).value_or(rules.producerExpirationMs);
        for (const ProducerEntry& producer : options_.producers ? *options_.producers : replayed.entries()) {
            const Offset first = producer.currentTxnFirstOffset;
            if (first.value >= 0 && (!out_.oldestOpen || first < out_.oldestOpen->currentTxnFirstOffset)) {
                out_.oldestOpen = producer;
            }
            if (options_.producers || first.value >= 0 || out_.now - producer.timestamp < expiryMs) {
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
        if (!out_.policy.compacts || !out_.settings.enabled) {
            return out_.policy.compacts ? CleanerState::Disabled : CleanerState::NotCompacted;
        }
        if (isCorrupt() || out_.range.dirtyBytes == 0) {
            return isCorrupt() ? CleanerState::Corrupt : CleanerState::NothingCleanable;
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
                out_.passEnd = out_.mapFull ? out_.passEnd : header.nextOffset();
            }
        };
        for (const Segment& segment : partition_.segments) {
            if (segment.base < from) {
                fileTimeHorizon_ = TimestampMs{segment.log.mtimeMs} - TimestampMs{out_.settings.deleteRetentionMs};
            }
            if (isDirty(segment) && segment.base < out_.range.firstUncleanable && !out_.mapFull) {
                walk(segment, mapBatch);
                out_.passEnd = out_.mapFull ? out_.passEnd : segment.nextBase;
            }
        }
        out_.mappedKeys = latest_.size();
    }

    void groupSegments()
    {
        struct Sizes {
            std::uint64_t log = 0, index = 0, timeIndex = 0;
        } group;
        std::optional<Offset> into;
        for (const Segment& segment : partition_.segments) {
            const Sizes own{segment.log.size, segment.index ? segment.index->size : 0,
                            segment.timeIndex ? segment.timeIndex->size : 0};
            group = {group.log + own.log, group.index + own.index, group.timeIndex + own.timeIndex};
            if (segment.base >= out_.passEnd || segment.isActive()) {
                into.reset();
            } else if (!into || std::cmp_greater(group.log, settings_.segmentBytes) ||
                       std::cmp_greater(std::max(group.index, group.timeIndex), settings_.segmentIndexBytes) ||
                       (own.log > 0 && *segment.nextBase - *into > kMostRelative + 1)) {
                into = segment.base;
                group = own;
            }
            out_.segments.push_back({segment.base, isDirty(segment), into, own.log, into ? 0 : own.log});
        }
    }

    void cleanSegment(const Segment& segment, CleanedTransactions& transactions, SegmentCleaning& row)
    {
        walk(segment, [&](Bytes log, const BatchHeader& header) {
            const auto verdict = transactions.read(log, header);
            const bool young = usesHorizon(header) ? !header.hasDeleteHorizon() || out_.now < header.baseTimestamp
                                                   : segment.log.mtimeMs > fileTimeHorizon_;
            const Filter filter{row.into.has_value(), verdict.discardable && !(header.isControl() && young), young};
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

    /// Why the pass removes the record; null if it is kept.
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
        const bool mayGetHorizon = filter.cleaned && usesHorizon(header) && !header.hasDeleteHorizon();
        bool getsHorizon = false;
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
        if (!filter.cleaned || (!firstKept && !keepsEmpty(header))) {
            return {};
        }
        if (!changed && !getsHorizon) {
            return log.subspan(static_cast<std::size_t>(header.pos.value), header.size);
        }
        BatchHeader target = header;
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

    bool keepsEmpty(const BatchHeader& header) const
    {
        if (const auto found = producers_.find(header.producerId); found != producers_.end()) {
            const ProducerEntry& last = found->second;
            if (last.lastOffset.value >= 0 ? header.lastOffset == last.lastOffset
                                           : header.isControl() && header.producerEpoch == last.producerEpoch) {
                return true;
            }
        }
        return !header.isLegacy() && ((rules_.keepsLastOfPass && header.nextOffset() == out_.range.firstUncleanable) ||
                                      (rules_.keepsLastOfLog && header.nextOffset() == logEnd_));
    }

    void listTombstone(const BatchHeader& header, const Record& record, bool removed, bool mayGetHorizon)
    {
        if (out_.tombstones.size() < kListedTombstones) {
            Tombstone tombstone{record.offset, listedKey(*record.key), record.timestamp, {}, mayGetHorizon && !removed,
                                removed};
            if (header.hasDeleteHorizon() || tombstone.horizonIsNew) {
                tombstone.deleteHorizon = tombstone.horizonIsNew ? newHorizon() : header.baseTimestamp;
            }
            out_.tombstones.push_back(std::move(tombstone));
        }
    }

    void countSuperseded(Bytes key)
    {
        LatestOffsets::Slot& slot = *latest_.find(key);
        std::vector<SupersededKey>& top = out_.topKeys;
        ++slot.superseded;
        if (top.size() == kListedKeys && slot.superseded <= top.back().records) {
            return;
        }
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
