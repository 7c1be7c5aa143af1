#include "core/records/compare/compare_records.h"

#include <algorithm>
#include <unordered_map>

#include "core/base/hash.h"
#include "core/storage/segment/walk.h"

namespace core {

namespace {

constexpr std::uint64_t kMostLooked = 100'000;

std::uint64_t hashOfMaybe(const std::optional<Bytes>& bytes)
{
    return bytes ? hashOf(*bytes) : UINT64_MAX;
}

std::uint64_t number(std::int64_t value)
{
    return static_cast<std::uint64_t>(value);
}

std::uint64_t hashOfBatch(const BatchHeader& header)
{
    const std::uint64_t kind = (header.isControl() ? 1U : 0U) + (header.isTransactional() ? 2U : 0U);
    return hashOf(hashOf(number(header.producerId), number(header.producerEpoch)), kind);
}

RecordMark markOf(const Record& record, const BatchHeader& header, std::uint64_t batchHash)
{
    RecordMark mark;
    mark.offset = record.offset;
    mark.hasKey = record.key.has_value();
    mark.keyHash = hashOfMaybe(record.key);
    mark.isTombstone = mark.hasKey && !record.value && !header.isControl();
    mark.isControl = header.isControl();
    mark.transactionOf = header.isTransactional() ? header.producerId : -1;
    std::uint64_t hash = hashOf(batchHash, mark.keyHash);
    hash = hashOf(hash, hashOfMaybe(record.value));
    hash = hashOf(hash, number(record.timestamp.value));
    hash = hashOf(hash, number(record.sequence));
    for (const RecordHeader& each : record.headers) {
        hash = hashOf(hash, hashOf(each.key));
        hash = hashOf(hash, hashOfMaybe(each.value));
    }
    mark.hash = hashOf(hash, number(record.headersCount));
    return mark;
}

} // namespace

bool markRecords(BatchDecoder& decoder, Bytes log, const BatchHeader& header,
                 const std::function<bool(const RecordMark&)>& sink)
{
    const std::uint64_t batchHash = hashOfBatch(header);
    bool goOn = true;
    const DecodeOutcome outcome = decoder.decode(log, header, [&](const Record& record) {
        goOn = sink(markOf(record, header, batchHash));
        return goOn;
    });
    return goOn && outcome.state == DecodeOutcome::State::Whole;
}

RecordMerge::Step RecordMerge::step(Offset bound,
                                    const std::function<void(CopySide without, const RecordMark&)>& missed)
{
    Step step;
    std::deque<RecordMark>& a = waiting_[0];
    std::deque<RecordMark>& b = waiting_[1];
    const auto has = [&](const std::deque<RecordMark>& queue) {
        return !queue.empty() && queue.front().offset <= bound;
    };
    const auto miss = [&](std::deque<RecordMark>& queue, CopySide without) {
        const RecordMark& mark = queue.front();
        ++step.missing[static_cast<std::size_t>(without)];
        step.firstMissing = std::min(step.firstMissing.value_or(mark.offset), mark.offset);
        missed(without, mark);
        queue.pop_front();
    };
    while (has(a) || has(b)) {
        if (!has(b) || (has(a) && a.front().offset < b.front().offset)) {
            miss(a, CopySide::B);
            continue;
        }
        if (!has(a) || b.front().offset < a.front().offset) {
            miss(b, CopySide::A);
            continue;
        }
        if (a.front().hash != b.front().hash && !step.conflict) {
            step.conflict = a.front().offset;
        }
        a.pop_front();
        b.pop_front();
    }
    return step;
}

void MissingLedger::add(const RecordMark& mark)
{
    ++found_.records;
    if (found_.looked == kMostLooked) {
        return;
    }
    ++found_.looked;
    if (!mark.isControl && !mark.isTombstone) {
        open_.push_back({mark.offset, mark.keyHash, mark.hasKey, mark.transactionOf});
    }
}

void MissingLedger::readAborts(const CompareInput& copy)
{
    for (const Segment& segment : copy.segments) {
        const TxnIndexView index(openFileOrEmpty(*copy.partition, segment.txnIndex), segment.base);
        for (std::size_t slot = 0; slot < index.slots(); ++slot) {
            const TxnEntry aborted = index.at(slot);
            for (auto each = std::ranges::lower_bound(open_, aborted.firstOffset, {}, &Open::offset);
                 each != open_.end() && each->offset <= aborted.lastOffset; ++each) {
                each->aborted =
                    each->aborted || (each->transactionOf >= 0 && each->transactionOf == aborted.producerId);
            }
            if (aborts_.size() < kMostLooked && !open_.empty() && aborted.lastOffset > open_.front().offset) {
                aborts_.emplace(std::pair(aborted.producerId, aborted.lastOffset), aborted.firstOffset);
            }
        }
    }
    std::erase_if(open_, [](const Open& each) { return each.aborted; });
}

bool MissingLedger::isAborted(const BatchHeader& batch) const
{
    const auto next = aborts_.lower_bound({batch.producerId, batch.lastOffset});
    return batch.isTransactional() && next != aborts_.end() && next->first.first == batch.producerId &&
           next->second <= batch.baseOffset;
}

Status MissingLedger::dropSuperseded(const CompareInput& copy, Offset end, const RunContext& context)
{
    std::unordered_map<std::uint64_t, Offset> newest; // of the keys that matter
    for (const Open& each : open_) {
        if (each.hasKey) {
            newest.emplace(each.keyHash, each.offset);
        }
    }
    const auto firstSegment = std::ranges::find_if(copy.segments, [&](const Segment& segment) {
        return !open_.empty() && (!segment.nextBase || *segment.nextBase > open_.front().offset);
    });
    BatchDecoder decoder;
    for (auto segment = firstSegment; segment != copy.segments.end() && !newest.empty(); ++segment) {
        const Result<FileContent> log = openFile(*copy.partition, segment->log.name);
        if (!log) {
            continue; // told when it was read first
        }
        const Result<WalkSummary> walked = walkLog(log.value(), {}, context, [&](const WalkBlock& block) {
            for (const WalkedBatch& batch : block.batches) {
                if (context.stopRequested()) {
                    return false;
                }
                if (!batch.crcValid() || batch.header.isControl() || batch.header.baseOffset >= end ||
                    isAborted(batch.header)) {
                    continue;
                }
                markRecords(decoder, log.value().bytes(), batch.header, [&](const RecordMark& mark) {
                    const auto known = mark.hasKey ? newest.find(mark.keyHash) : newest.end();
                    if (known != newest.end() && mark.offset < end) {
                        known->second = std::max(known->second, mark.offset);
                    }
                    return true;
                });
            }
            return true;
        });
        if (!walked || context.stopRequested()) {
            return Error{Errc::Cancelled, "stopped"};
        }
    }
    std::erase_if(open_, [&](const Open& each) { return each.hasKey && newest.at(each.keyHash) > each.offset; });
    return Done{};
}

Result<MissingRecords> MissingLedger::explain(const std::array<CompareInput, 2>& copies, Offset end,
                                              const RunContext& context)
{
    for (const CompareInput& copy : copies) {
        readAborts(copy);
    }
    for (const CompareInput& copy : copies) {
        RETURN_IF_ERROR(dropSuperseded(copy, end, context));
    }
    found_.unexplained = open_.size();
    if (!open_.empty()) {
        found_.firstUnexplained = open_.front().offset;
    }

    found_.unexplainedWithKey = static_cast<std::uint64_t>(std::ranges::count_if(open_, &Open::hasKey));
    if (const auto first = std::ranges::find_if(open_, &Open::hasKey); first != open_.end()) {
        found_.firstUnexplainedWithKey = first->offset;
    }
    return found_;
}

} // namespace core
