#include "tests/simulator/log.h"

#include <algorithm>
#include <set>
#include <utility>

namespace sim {
namespace {

struct EpochEnd {
    std::int32_t epoch;
    std::int64_t offset;
};

std::optional<EpochEnd> endOfEpoch(const Log& log, std::int32_t epoch)
{
    const auto higher = log.epochs.upper_bound(epoch);
    if (higher == log.epochs.end()) {
        return log.epochs.contains(epoch) ? std::optional(EpochEnd{epoch, log.end}) : std::nullopt;
    }
    return EpochEnd{higher == log.epochs.begin() ? epoch : std::prev(higher)->first, higher->second};
}

void truncateToLeader(Log& log, const Log& leader)
{
    for (bool agreed = false; !agreed;) {
        const auto theirs = log.epochs.empty() ? std::nullopt : endOfEpoch(leader, log.epochs.rbegin()->first);
        if (!theirs) {
            log.truncateTo(log.highWatermark);
            break;
        }
        const auto own = endOfEpoch(log, theirs->epoch);
        agreed = !own || own->epoch == theirs->epoch;
        log.truncateTo(!own ? theirs->offset : agreed ? std::min(own->offset, theirs->offset) : own->offset);
    }
    log.truncateTo(leader.end);
}

/// A follower whose next offset is only in tiered storage begins anew at the leader's first local one. False if the
/// remote segment before that can't be found, because the leader epochs and the producer state come from there.
bool skipRemotePart(Log& log, const Log& leader)
{
    const std::int64_t localStart = leader.segments[0].base;
    const std::vector<BatchPtr> remote = leader.remoteBatches();
    if (remote.empty() || remote.back()->last() + 1 < localStart) {
        return false;
    }
    log.restartAt(localStart);
    log.start = leader.start;
    log.epochs = leader.epochs;
    std::erase_if(log.epochs, [&](const auto& entry) { return entry.second >= localStart; });
    for (const BatchPtr& batch : remote) {
        replay(log.producers, *batch);
    }
    log.snapshots[localStart] = log.producers;
    return true;
}

/// Which batches one pass of the cleaner finds aborted, and which markers have no records left.
class CleanedTransactions {
public:
    explicit CleanedTransactions(const Log& log)
    {
        for (const Segment& segment : log.segments) {
            aborted_.insert(aborted_.end(), segment.aborted.begin(), segment.aborted.end());
        }
    }

    bool isAborted(const Batch& batch) const
    {
        return batch.content.transactional && !batch.content.control &&
               std::ranges::any_of(aborted_, [&](const AbortedTransaction& each) {
                   return each.producerId == batch.content.producerId && each.first <= batch.last() &&
                          batch.last() < each.last;
               });
    }

    /// Call it for each batch in turn.
    bool isLoneMarker(const Batch& batch)
    {
        if (batch.content.transactional && !batch.content.control) {
            withData_.insert(batch.content.producerId);
        }
        return batch.isMarker() && withData_.erase(batch.content.producerId) == 0;
    }

private:
    std::vector<AbortedTransaction> aborted_;
    std::set<std::int64_t> withData_;
};

struct CleanerPass {
    const Log& log;
    std::int64_t end;
    std::int64_t now;
    std::int64_t horizon;
    CleanedTransactions transactions{log};
    std::map<std::string, std::int64_t> latest = {};

    void mapKeys()
    {
        for (const BatchPtr& batch : log.batches()) {
            if (batch->last() >= log.cleanedTo && batch->last() < end && !batch->content.control &&
                !transactions.isAborted(*batch)) {
                for (const test::BuiltRecord& record : batch->content.records) {
                    latest[record.key.value_or("")] = batch->offsetOf(record);
                }
            }
        }
    }

    bool keepsHeader(const Batch& batch) const
    {
        const auto producer = log.producers.find(batch.content.producerId);
        return batch.last() == end - 1 ||
               (producer != log.producers.end() && producer->second.lastOffset == batch.last());
    }

    /// Null if nothing of it stays.
    BatchPtr clean(const BatchPtr& batch, bool loneMarker)
    {
        test::BuiltBatch content = batch->content;
        const bool expired = content.deleteHorizon && now >= *content.deleteHorizon;
        const bool aborted = transactions.isAborted(*batch);
        std::erase_if(content.records, [&](const test::BuiltRecord& record) {
            const auto newest = latest.find(record.key.value_or(""));
            return content.control ? loneMarker && expired
                                   : aborted || (newest != latest.end() && newest->second > batch->offsetOf(record)) ||
                                         (!record.value && expired);
        });
        if (content.records.empty()) {
            content.maxTimestamp = test::maxTimestampOf(batch->content);
            content.baseTimestamp = -1;
            content.deleteHorizon.reset();
            return keepsHeader(*batch) ? makeBatch(content) : nullptr;
        }
        if (!content.deleteHorizon &&
            (loneMarker || std::ranges::any_of(content.records, [](const auto& record) { return !record.value; }))) {
            content.deleteHorizon = horizon;
        }
        content.baseTimestamp.reset();
        content.maxTimestamp.reset();
        return makeBatch(content);
    }

    void cleanInto(Segment& target, const Segment& source)
    {
        for (const BatchPtr& batch : source.batches) {
            const bool lone = transactions.isLoneMarker(*batch);
            if (const BatchPtr kept = clean(batch, lone)) {
                target.batches.push_back(kept);
            }
            for (const AbortedTransaction& each : source.aborted) {
                if (each.last == batch->last() && !lone) {
                    target.aborted.push_back(each);
                }
            }
        }
    }
};

} // namespace

BatchPtr makeBatch(test::BuiltBatch content)
{
    for (std::size_t i = 0; i < content.records.size(); ++i) {
        content.records[i].offsetDelta = content.records[i].offsetDelta.value_or(static_cast<std::int32_t>(i));
    }
    content.lastOffsetDelta = test::lastOffsetDeltaOf(content);
    ByteVector bytes = test::encodeBatch(content);
    return std::make_shared<Batch>(Batch{std::move(content), std::move(bytes)});
}

std::size_t Segment::bytes() const
{
    std::size_t sum = 0;
    for (const BatchPtr& batch : batches) {
        sum += batch->bytes.size();
    }
    return sum;
}

std::int64_t Segment::newestTime() const
{
    std::int64_t newest = -1;
    for (const BatchPtr& batch : batches) {
        newest = std::max(newest, test::maxTimestampOf(batch->content));
    }
    return newest;
}

std::optional<AbortedTransaction> replay(Producers& producers, const Batch& batch)
{
    const test::BuiltBatch& content = batch.content;
    if (content.producerId < 0 || (content.control && !batch.isMarker())) {
        return std::nullopt;
    }
    test::ProducerState& producer = producers[content.producerId];
    producer.producerId = content.producerId;
    producer.epoch = content.producerEpoch;
    producer.timestamp = test::maxTimestampOf(content);
    if (!content.control) {
        producer.offsetDelta = content.lastOffsetDelta.value_or(0);
        producer.lastSequence = content.baseSequence + producer.offsetDelta;
        producer.lastOffset = batch.last();
        if (content.transactional && producer.openSince < 0) {
            producer.openSince = batch.first();
        }
        return std::nullopt;
    }
    producer.coordinatorEpoch = 0;
    const std::int64_t first = std::exchange(producer.openSince, -1);
    if (first < 0 || !batch.isAbort()) {
        return std::nullopt;
    }
    std::int64_t stable = batch.last() + 1;
    for (const auto& [id, other] : producers) {
        stable = other.openSince < 0 ? stable : std::min(stable, other.openSince);
    }
    return AbortedTransaction{content.producerId, first, batch.last(), stable};
}

std::vector<BatchPtr> Log::batches() const
{
    std::vector<BatchPtr> all;
    for (const Segment& segment : segments) {
        all.insert(all.end(), segment.batches.begin(), segment.batches.end());
    }
    return all;
}

std::vector<BatchPtr> Log::remoteBatches() const
{
    std::map<std::int64_t, BatchPtr> found; // the segments of different leaders overlap
    for (const Segment& segment : remote ? *remote : std::vector<Segment>()) {
        for (const BatchPtr& batch : segment.batches) {
            if (batch->last() < segments[0].base && epochAt(batch->last()) == batch->content.leaderEpoch) {
                found[batch->first()] = batch;
            }
        }
    }
    std::vector<BatchPtr> all;
    all.reserve(found.size());
    for (const auto& [first, batch] : found) {
        all.push_back(batch);
    }
    return all;
}

std::int64_t Log::uploadedEnd() const
{
    return remote && !remote->empty() ? remote->back().batches.back()->last() + 1 : 0;
}

std::int64_t Log::stableEnd() const
{
    std::int64_t stable = highWatermark;
    for (const auto& [id, producer] : producers) {
        stable = producer.openSince < 0 ? stable : std::min(stable, producer.openSince);
    }
    return stable;
}

std::int32_t Log::epochAt(std::int64_t offset) const
{
    std::int32_t found = -1;
    for (const auto& [epoch, from] : epochs) {
        found = from <= offset ? epoch : found;
    }
    return found;
}

Producers Log::producersAt(std::int64_t offset)
{
    snapshots.erase(snapshots.upper_bound(offset), snapshots.end());
    const bool saved = !snapshots.empty() && snapshots.rbegin()->first > start;
    Producers state = saved ? snapshots.rbegin()->second : Producers();
    const std::int64_t from = saved ? snapshots.rbegin()->first : start;
    for (const BatchPtr& batch : batches()) {
        if (batch->last() >= from && batch->last() < offset) {
            replay(state, *batch);
        }
    }
    return state;
}

void Log::append(const BatchPtr& batch)
{
    if (segments.back().bytes() + batch->bytes.size() > segmentBytes) {
        roll(batch->first());
    }
    beginEpoch(batch->content.leaderEpoch, batch->first());
    segments.back().batches.push_back(batch);
    if (const auto aborted = replay(producers, *batch)) {
        segments.back().aborted.push_back(*aborted);
    }
    end = batch->last() + 1;
}

void Log::roll(std::int64_t base)
{
    if (!segments.back().batches.empty()) {
        segments.push_back({base});
        snapshots[base] = producers;
        flushed = base;
    }
}

void Log::beginEpoch(std::int32_t epoch, std::int64_t offset)
{
    if (epochs.empty() || epochs.rbegin()->first != epoch || epochs.rbegin()->second > offset) {
        std::erase_if(epochs, [&](const auto& entry) { return entry.first >= epoch || entry.second >= offset; });
        epochs[epoch] = offset;
    }
}

void Log::truncateTo(std::int64_t offset)
{
    if (offset >= end) {
        std::erase_if(epochs, [&](const auto& entry) { return entry.second >= end; });
        return;
    }
    if (offset < segments.front().base) {
        restartAt(offset);
        return;
    }
    std::erase_if(segments, [&](const Segment& segment) { return segment.base > offset; });
    Segment& active = segments.back();
    const auto cut = std::ranges::find_if(active.batches, [&](const BatchPtr& each) { return each->last() >= offset; });
    end = cut == active.batches.end() ? offset : std::clamp((*cut)->first(), active.base, offset);
    active.batches.erase(cut, active.batches.end());
    std::erase_if(active.aborted, [&](const AbortedTransaction& each) { return each.last >= end; });
    if (active.misleadsAt >= end) {
        active.misleadsAt.reset();
    }
    active.isIndexAhead = false;
    std::erase_if(epochs, [&](const auto& entry) { return entry.second >= end; });
    for (std::int64_t* mark : {&start, &highWatermark, &flushed, &cleanedTo}) {
        *mark = std::min(*mark, end);
    }
    cleanedTo = std::min(cleanedTo, active.base);
    producers = producersAt(end);
}

void Log::restartAt(std::int64_t offset)
{
    *this = Log{.topicId = topicId,
                .segmentBytes = segmentBytes,
                .remote = remote,
                .segments = {Segment{offset}},
                .start = offset,
                .end = offset,
                .highWatermark = offset,
                .flushed = offset};
}

void Log::advanceStart(std::int64_t offset)
{
    if (offset <= start) {
        return;
    }
    start = offset;
    highWatermark = std::max(highWatermark, start);
    flushed = std::max(flushed, start);
    if (const std::int32_t epoch = epochAt(start); epoch >= 0) {
        epochs.erase(epochs.begin(), epochs.find(epoch));
        epochs[epoch] = start;
    }
}

void Log::retain(std::int64_t oldestKept)
{
    if (!remote && end <= highWatermark &&
        std::ranges::all_of(segments, [&](const Segment& each) { return each.newestTime() < oldestKept; })) {
        roll(end);
    }
    while (segments.size() > 1 && segments[1].base <= highWatermark &&
           (segments[1].base <= start ||
            (remote ? segments[1].base <= uploadedEnd() : segments[0].newestTime() < oldestKept))) {
        snapshots.erase(segments[0].base);
        segments.erase(segments.begin());
    }
    advanceStart(remote ? start : segments[0].base);
}

void Log::compact(std::int64_t now, std::int64_t deleteRetentionMs)
{
    const std::int64_t stable = stableEnd();
    std::size_t count = 0;
    while (count + 1 < segments.size() && segments[count + 1].base <= stable) {
        ++count;
    }
    if (count == 0) {
        return;
    }
    CleanerPass pass{*this, segments[count].base, now, now + deleteRetentionMs};
    pass.mapKeys();
    std::vector<Segment> cleaned;
    std::size_t groupBytes = 0;
    for (std::size_t i = 0; i < count; ++i) {
        groupBytes += segments[i].bytes();
        if (i == 0 || groupBytes > segmentBytes) {
            cleaned.push_back({segments[i].base});
            groupBytes = segments[i].bytes();
        } else {
            snapshots.erase(segments[i].base);
        }
        pass.cleanInto(cleaned.back(), segments[i]);
    }
    cleanedTo = pass.end;
    cleaned.insert(cleaned.end(), segments.begin() + static_cast<std::ptrdiff_t>(count), segments.end());
    segments = std::move(cleaned);
}

bool Log::follow(const Log& leader)
{
    truncateToLeader(*this, leader);
    if (end < leader.start) {
        restartAt(leader.start);
    }
    if (remote && end < leader.segments[0].base && !skipRemotePart(*this, leader)) {
        return false;
    }
    for (const BatchPtr& batch : leader.batches()) {
        if (batch->last() < end) {
            continue;
        }
        if (batch->first() < end && start == end) {
            restartAt(batch->first());
        }
        if (!batch->intact || batch->first() < end || batch->content.leaderEpoch > leader.epochs.rbegin()->first ||
            segments.back().isIndexAhead) {
            return false;
        }
        append(batch);
    }
    highWatermark = std::clamp(leader.highWatermark, start, end);
    advanceStart(std::min(leader.start, end));
    // A leader that has lost the epoch of its last batches tells the follower to truncate them, again and again.
    const auto theirs = epochs.empty() ? std::nullopt : endOfEpoch(leader, epochs.rbegin()->first);
    return !theirs || theirs->epoch == epochs.rbegin()->first;
}

} // namespace sim
