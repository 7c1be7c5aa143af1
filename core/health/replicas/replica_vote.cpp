#include "core/health/replicas/replica_vote.h"

#include <algorithm>
#include <map>

#include "core/io/pages_behind.h"

namespace core {

namespace {

constexpr std::uint64_t kMostMisdirectedBytes = std::uint64_t{64} << 10;
constexpr std::size_t kMostForeignStretches = 10'000;

/// Compaction keeps a batch's offsets, epoch and producer, and may change its records and its delete horizon.
bool isSameBatch(const BatchHeader& a, const BatchHeader& b)
{
    if (a.isLegacy() || b.isLegacy()) { // without epochs, a difference can be an unclean election
        return true;
    }
    // Each run of scrub has pseudonyms of its own, and so other checksums.
    const bool sameContent =
        a.isScrubbed() && b.isScrubbed() ? a.maxTimestamp == b.maxTimestamp && a.count == b.count : a.crc == b.crc;
    const auto isRewritten = [](const BatchHeader& each) {
        return each.hasDeleteHorizon() || each.count != std::int64_t{each.lastOffsetDelta} + 1;
    };
    return a.baseOffset == b.baseOffset && a.lastOffset == b.lastOffset &&
           (sameContent || ((isRewritten(a) || isRewritten(b)) && a.partitionLeaderEpoch == b.partitionLeaderEpoch &&
                            a.producerId == b.producerId && a.baseSequence == b.baseSequence));
}

bool covers(const OffsetSet& set, OffsetSpan offsets)
{
    const auto span = std::ranges::upper_bound(set.spans(), offsets.from, {}, &OffsetSpan::to);
    return span != set.spans().end() && span->from <= offsets.from && offsets.to <= span->to;
}

/// Where the digests show that all these replicas have the same batches. A block at each end is left to the vote,
/// which asks whether the logs agree again behind a difference, unless all logs begin or end there.
OffsetSet agreedOffsets(const SurveyedPartition& surveyed, const std::vector<std::size_t>& replicas)
{
    std::map<std::int64_t, std::vector<std::uint64_t>> digests;
    bool hasBatchesBefore = surveyed.digested.size() == 0;
    bool hasBatchesAfter = hasBatchesBefore;
    for (std::size_t i = 0; i < replicas.size(); ++i) {
        for (const BatchRun& run : surveyed.files[replicas[i]].runs) {
            hasBatchesBefore |= run.offsets.from < surveyed.digested.from;
            hasBatchesAfter |= run.offsets.to > surveyed.digested.to;
        }
        for (const BlockDigest& part : surveyed.files[replicas[i]].blocks) {
            digests.try_emplace(part.block, replicas.size()).first->second[i] += part.digest;
        }
    }
    const auto agrees = [&](std::int64_t block) {
        if (block < digests.begin()->first) {
            return !hasBatchesBefore;
        }
        if (block > digests.rbegin()->first) {
            return !hasBatchesAfter;
        }
        const auto found = digests.find(block);
        return found != digests.end() &&
               std::ranges::adjacent_find(found->second, std::not_equal_to()) == found->second.end();
    };
    std::vector<OffsetSpan> spans;
    for (const auto& each : digests) {
        if (const std::int64_t block = each.first; agrees(block - 1) && agrees(block) && agrees(block + 1)) {
            spans.push_back({{block * BlockDigest::kOffsets}, {(block + 1) * BlockDigest::kOffsets}});
        }
    }
    return OffsetSet(std::move(spans));
}

/// Adjacent batches of one replica that no other replica confirms, and what speaks against them.
struct Unconfirmed {
    SegmentSpan bytes = {};
    OffsetSpan offsets = {};
    bool afterCorruption = false;
    bool beforeCorruption = false;
    bool contradicted = false;
    bool byTwo = false;           // that agree with each other
    bool sameEpoch = false;       // so it is no divergence after an election
    bool byCheckpoint = false;    // its own has the epoch of the other replica's batch
    bool agreesLater = false;     // logs that have diverged never do
    bool takesTheirPlace = false; // it lies where the others' earlier batches would, and beyond every checkpoint

    /// No election explains the difference.
    bool isOfOneHistory() const { return sameEpoch || byCheckpoint || agreesLater; }
    bool isOutvoted() const { return takesTheirPlace || (byTwo && isOfOneHistory()); }
    bool isDisputed() const { return contradicted && isOfOneHistory(); }
    /// With one other replica, the replica's own files must cast the second vote.
    bool isSuspect() const
    {
        const bool small = bytes.end - bytes.pos <= kMostMisdirectedBytes;
        const bool torn = small ? afterCorruption || beforeCorruption : afterCorruption && beforeCorruption;
        return isDisputed() && (torn || (byCheckpoint && agreesLater));
    }
};

/// The intact batches of one replica, in order.
class Voter {
public:
    Voter(std::size_t replica, const ReplicaFiles& files, std::size_t voters, Offset from, const OffsetSet& agreed)
        : replica_(replica)
        , files_(&files)
        , agreed_(&agreed)
        , checkpointedEnd_(checkpointedEnd(files.files))
        , othersInGap_(voters)
    {
        checkpoint_.epochs = checkpointedEpochs(files.files);
        while (run_ < files.runs.size() && files.runs[run_].offsets.to <= from) {
            ++run_;
        }
        advance();
    }

    std::size_t replica() const { return replica_; }
    const std::optional<BatchHeader>& front() const { return front_; }
    bool failed() const { return failed_ || stretches_.size() > kMostForeignStretches; }
    const std::vector<Unconfirmed>& stretches() const { return stretches_; }

    /// Its batch at the offsets of `batch`, which is the lowest that any replica has left.
    const BatchHeader* counterpartOf(const BatchHeader& batch) const
    {
        if (previous_ && previous_->lastOffset >= batch.baseOffset) {
            return &*previous_;
        }
        return front_ && front_->baseOffset <= batch.lastOffset ? &*front_ : nullptr;
    }

    /// Another voter has passed this batch.
    void notice(std::size_t voter, const BatchHeader& batch)
    {
        if (front_ && batch.baseOffset >= gapFrom_ && batch.lastOffset < front_->baseOffset) {
            othersInGap_[voter] += batch.size;
        }
    }

    void confirm()
    {
        for (; judged_ < stretches_.size(); ++judged_) {
            stretches_[judged_].agreesLater = true;
        }
        if (!stretches_.empty() && !stretches_.back().contradicted && !stretches_.back().takesTheirPlace) {
            stretches_.pop_back();
            judged_ = stretches_.size();
        }
        advance();
    }

    /// `against`: the other replicas' batches at these offsets. `alone`: they all end before it.
    void doubt(std::span<const BatchHeader* const> against, bool alone, Offset cleanedBelow)
    {
        const BatchHeader batch = *front_;
        Unconfirmed& stretch = stretchFor(batch);
        for (const BatchHeader* const other : against) {
            const std::int32_t epoch = other->partitionLeaderEpoch;
            stretch.contradicted = true;
            stretch.byTwo |= std::ranges::any_of(
                against, [&](const BatchHeader* each) { return each != other && isSameBatch(*each, *other); });
            stretch.sameEpoch |= epoch >= 0 && epoch == batch.partitionLeaderEpoch;
            stretch.byCheckpoint |=
                epoch != batch.partitionLeaderEpoch && checkpoint_.epochAt(batch.baseOffset) == epoch;
        }
        stretch.takesTheirPlace |= alone && batch.baseOffset >= checkpointedEnd_ && gapFrom_ >= cleanedBelow &&
                                   std::ranges::max(othersInGap_) > gapBytes_;
        const std::uint64_t fileBytes = log_.size();
        advance();
        const bool sameFile = front_ && segment_ == stretch.bytes.segment;
        stretch.beforeCorruption = sameFile ? gapBytes_ > 0 : batch.end() < fileBytes;
    }

private:
    Unconfirmed& stretchFor(const BatchHeader& batch)
    {
        const auto pos = static_cast<std::uint64_t>(batch.pos.value);
        const auto goesOn = [&](const Unconfirmed& last) {
            return last.bytes.segment == *segment_ && last.bytes.end == pos && last.offsets.to == batch.baseOffset;
        };
        if (stretches_.empty() || !goesOn(stretches_.back())) {
            if (!stretches_.empty() && !stretches_.back().contradicted && !stretches_.back().takesTheirPlace) {
                stretches_.pop_back();
            }
            judged_ = std::min(judged_, stretches_.size());
            stretches_.push_back({{*segment_, pos}, {batch.baseOffset}, gapBytes_ > 0});
        }
        stretches_.back().bytes.end = batch.end();
        stretches_.back().offsets.to = batch.nextOffset();
        return stretches_.back();
    }

    bool isWholeSegment(const BatchRun& run) const
    {
        return run.segment != segment_ && run.bytes == files_->files.segment(run.segment)->log.size;
    }

    void advance()
    {
        if (front_) {
            previous_ = std::exchange(front_, std::nullopt);
        }
        const std::vector<BatchRun>& runs = files_->runs;
        std::uint64_t pos = previous_ ? previous_->end() : 0;
        gapBytes_ = 0;
        if (previous_ && pos >= runs[run_].pos + runs[run_].bytes) {
            ++run_;
        }
        while (run_ < runs.size() && isWholeSegment(runs[run_]) && covers(*agreed_, runs[run_].offsets)) {
            ++run_;
        }
        if (run_ == runs.size()) {
            return;
        }
        if (segment_ != runs[run_].segment) {
            segment_ = runs[run_].segment;
            const Result<FileContent> log = openFile(files_->files, files_->files.segment(*segment_)->log.name);
            log_ = log ? log.value() : FileContent();
            pages_ = PagesBehind(log_);
            pos = 0;
        }
        gapBytes_ = std::max(pos, runs[run_].pos) - pos;
        gapFrom_ = std::max(*segment_, previous_ ? previous_->nextOffset() : Offset{});
        std::ranges::fill(othersInGap_, 0);
        pages_.reached(pos);
        front_ = readBatchHeader(log_.bytes(), pos + gapBytes_);
        failed_ = failed_ || !front_;
    }

    std::size_t replica_;
    const ReplicaFiles* files_;
    const OffsetSet* agreed_;
    ReplicaState checkpoint_; // only its epochs
    Offset checkpointedEnd_;
    std::size_t run_ = 0;
    std::optional<Offset> segment_;
    FileContent log_;
    PagesBehind pages_{{}};
    std::optional<BatchHeader> previous_;
    std::optional<BatchHeader> front_;
    // What lies before the front in its segment: from which offset, in how many bytes, and in how many on each voter.
    Offset gapFrom_;
    std::uint64_t gapBytes_ = 0;
    std::vector<std::uint64_t> othersInGap_;
    std::vector<Unconfirmed> stretches_;
    std::size_t judged_ = 0; // those before it are followed by a confirmed batch
    bool failed_ = false;
};

/// False if the files could not be read to their end.
bool holdVote(std::vector<Voter>& voters, const OffsetSet& agreed, Offset cleanedBelow, const RunContext& context)
{
    std::vector<const BatchHeader*> against;
    while (!context.stopRequested() && std::ranges::none_of(voters, &Voter::failed)) {
        Voter& next = *std::ranges::min_element(voters, {}, [](const Voter& each) {
            return std::pair(!each.front(), each.front() ? each.front()->baseOffset : Offset{});
        });
        if (!next.front()) {
            return true;
        }
        const BatchHeader& batch = *next.front();
        bool confirmed = covers(agreed, {batch.baseOffset, batch.nextOffset()}); // the others may have skipped it
        bool alone = true;
        against.clear();
        for (Voter& other : voters) {
            if (&other == &next) {
                continue;
            }
            other.notice(static_cast<std::size_t>(&next - voters.data()), batch);
            alone = alone && !other.front();
            if (const BatchHeader* const theirs = other.counterpartOf(batch)) {
                confirmed = confirmed || isSameBatch(batch, *theirs);
                against.push_back(theirs);
            }
        }
        confirmed ? next.confirm() : next.doubt(against, alone && against.empty(), cleanedBelow);
    }
    return false;
}

} // namespace

std::vector<std::size_t> findForeignBatches(SurveyedPartition& surveyed, Offset from, const RunContext& context)
{
    std::vector<std::size_t> replicas;
    Offset cleanedBelow;
    for (std::size_t i = 0; i < surveyed.comparison.needs.size(); ++i) {
        if (!surveyed.comparison.needs[i].otherTopic && !surveyed.files[i].runs.empty()) {
            replicas.push_back(i);
            cleanedBelow = std::max(cleanedBelow, surveyed.partition.replicas[i].facts.cleanedBelow());
        }
    }
    const OffsetSet agreed = agreedOffsets(surveyed, replicas);
    std::vector<Voter> voters;
    voters.reserve(replicas.size());
    for (const std::size_t i : replicas) {
        voters.emplace_back(i, surveyed.files[i], surveyed.files.size(), from, agreed);
    }
    std::vector<std::size_t> changed;
    if (voters.size() < 2 || !holdVote(voters, agreed, cleanedBelow, context)) {
        return changed;
    }
    for (const Voter& voter : voters) {
        std::vector<OffsetSpan> doubted; // on the other replicas, whose word then counts no more than this one's
        for (const Voter& other : voters) {
            for (const Unconfirmed& each : other.stretches()) {
                if (&other != &voter && (each.isOutvoted() || each.isSuspect())) {
                    doubted.push_back(each.offsets);
                }
            }
        }
        const OffsetSet elsewhere(std::move(doubted));
        std::vector<SegmentSpan>& foreign = surveyed.files[voter.replica()].foreign;
        const std::size_t known = foreign.size();
        std::vector<OffsetSpan> disputed;
        for (const Unconfirmed& each : voter.stretches()) {
            const OffsetSet own({each.offsets});
            if (each.isOutvoted() || (each.isSuspect() && own - elsewhere == own)) {
                foreign.push_back(each.bytes);
            } else if (each.isDisputed()) {
                disputed.push_back(each.offsets);
            }
        }
        surveyed.files[voter.replica()].disputed = OffsetSet(std::move(disputed));
        if (foreign.size() > known) {
            std::ranges::sort(foreign);
            changed.push_back(voter.replica());
        }
    }
    return changed;
}

} // namespace core
