#include "core/storage/segment/walk_once.h"

#include <algorithm>

#include "core/storage/segment/outline_builder.h"
#include "core/storage/segment/segment_summaries.h"

namespace core {

namespace {

/// The offsets inside of segments that other files say something about, sorted.
std::vector<Offset> offsetsNamedByFiles(const PartitionDir& partition)
{
    std::vector<Offset> offsets{partition.logStartCheckpoint.value_or(Offset{})};
    for (const NamedFile& file : partition.files) {
        if (file.name.kind == FileKind::ProducerSnapshot && file.name.base) {
            offsets.push_back(*file.name.base);
        }
    }
    if (partition.leaderEpochs) {
        std::ranges::transform(partition.leaderEpochs->entries, std::back_inserter(offsets), &EpochEntry::startOffset);
    }
    std::ranges::sort(offsets);
    return offsets;
}

class WalkOnce {
public:
    WalkOnce(const PartitionDir& partition, const RunContext& context, const SegmentWalkSink& sink,
             const SegmentEndSink& segmentEnd, const OutlineUse& use)
        : partition_(partition)
        , context_(context)
        , sink_(sink)
        , segmentEnd_(segmentEnd)
        , use_(use)
    {
    }

    Status run(std::span<const Segment> rest)
    {
        for (const Segment& segment : rest) {
            totalBytes_ += segment.log.size;
        }
        while (!rest.empty() && goesOn_) {
            const Outlined first = outlined(rest.front());
            const bool replays =
                first.outline != nullptr && (!use_.suffices || use_.suffices(rest.front(), first.log, *first.outline));

            // One walk reads several segments in parallel, so it gets all up to the next outline.
            std::size_t count = 1;
            while (!replays && count < rest.size() && outlined(rest[count]).outline == nullptr) {
                ++count;
            }
            RETURN_IF_ERROR(replays ? replay(rest.front(), first) : read(rest.first(count)));
            rest = rest.subspan(count);
        }
        return Done{};
    }

private:
    struct Outlined {
        FileContent log = {};
        std::shared_ptr<const SegmentOutline> outline = {};
    };

    std::span<const Offset> exactOffsetsIn(const Segment& segment)
    {
        if (!exactOffsets_) {
            exactOffsets_ = offsetsNamedByFiles(partition_);
        }
        return {std::ranges::lower_bound(*exactOffsets_, segment.base),
                std::ranges::upper_bound(*exactOffsets_, segment.nextBase.value_or(Offset{INT64_MAX}))};
    }

    Outlined outlined(const Segment& segment)
    {
        if (!context_.summaries->mayHave(segment.log.size)) {
            return {};
        }
        const Result<FileContent> log = openFile(partition_, segment.log.name);
        const auto outline = log ? outlineOf(log.value(), context_) : nullptr;
        const auto isExact = [&outline](Offset offset) { return outline->isExactAt(offset); };
        if (outline == nullptr || !outline->fits(segment) || !std::ranges::all_of(exactOffsetsIn(segment), isExact)) {
            return {};
        }
        return {log.value(), outline};
    }

    Status replay(const Segment& segment, const Outlined& known)
    {
        const auto handOn = [&](const WalkBlock& block) { return goesOn_ = sink_(segment, block); };
        const Result<WalkSummary> summary = known.outline->replay(known.log, 0, context_, handOn, use_.needsBatches);
        RETURN_IF_ERROR(summary);
        doneBytes_ += segment.log.size;
        context_.report(doneBytes_, totalBytes_);
        goesOn_ = goesOn_ && segmentEnd_(segment, summary);
        return Done{};
    }

    Status read(std::span<const Segment> segments)
    {
        RunContext inner = context_;
        inner.progress = [this, before = doneBytes_](std::uint64_t done, std::uint64_t) {
            context_.report(before + done, totalBytes_);
        };

        std::optional<OutlineBuilder> builder;
        bool isFirstBlock = true;
        const auto onBlock = [&](const Segment& segment, const WalkBlock& block) {
            if (std::exchange(isFirstBlock, false) && context_.summaries->wants(*block.log)) {
                builder.emplace(*block.log, exactOffsetsIn(segment));
            }
            if (builder) {
                builder->take(block);
            }
            return goesOn_ = sink_(segment, block);
        };
        const auto onEnd = [&](const Segment& segment, const Result<WalkSummary>& summary) {
            if (builder && summary) {
                builder->finish(summary.value().bytes, summary.value().goodPrefix, *context_.summaries);
            }
            builder.reset();
            isFirstBlock = true;
            doneBytes_ += segment.log.size;
            return goesOn_ = segmentEnd_(segment, summary);
        };
        return walkPartition(partition_, segments, inner, onBlock, onEnd, use_.preview);
    }

    const PartitionDir& partition_;
    const RunContext& context_;
    const SegmentWalkSink& sink_;
    const SegmentEndSink& segmentEnd_;
    const OutlineUse& use_;
    std::optional<std::vector<Offset>> exactOffsets_;
    std::uint64_t totalBytes_ = 0;
    std::uint64_t doneBytes_ = 0;
    bool goesOn_ = true;
};

} // namespace

std::shared_ptr<const SegmentOutline> outlineOf(const FileContent& log, const RunContext& context)
{
    return context.summaries != nullptr ? context.summaries->find<SegmentOutline>(log) : nullptr;
}

Result<WalkSummary> walkLogOnce(const FileContent& log, const RunContext& context, const WalkSink& sink,
                                std::uint64_t from, const SegmentOutline::NeedsBatches& needsBatches)
{
    const auto outline = outlineOf(log, context);
    if (outline != nullptr && from <= outline->goodPrefix() && outline->canReplayFrom(from)) {
        return outline->replay(log, from, context, sink, needsBatches);
    }
    if (from > 0 || context.summaries == nullptr || !context.summaries->wants(log)) {
        return walkLog(log, {.from = from}, context, sink);
    }

    OutlineBuilder builder(log);
    Result<WalkSummary> walked = walkLog(log, {}, context, [&](const WalkBlock& block) {
        builder.take(block);
        return sink(block);
    });
    if (walked && walked.value().bytes == log.size()) {
        builder.finish(log.size(), walked.value().goodPrefix, *context.summaries);
    }
    return walked;
}

Status walkPartitionOnce(const PartitionDir& partition, std::span<const Segment> segments, const RunContext& context,
                         const SegmentWalkSink& sink, const SegmentEndSink& segmentEnd, const OutlineUse& use)
{
    if (context.summaries == nullptr) {
        return walkPartition(partition, segments, context, sink, segmentEnd, use.preview);
    }
    return WalkOnce(partition, context, sink, segmentEnd, use).run(segments);
}

} // namespace core
