// A partition's lines in the root files, and the marker, against its log (health checks 10). With a walk the log end is
// what was read; without one it is what a glance tells.

#include <algorithm>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/broker/startup/start_metadata.h"
#include "core/diagnosis/check_support/index_findings.h"
#include "core/diagnosis/dirs/dir_checks.h"
#include "core/diagnosis/dirs/dir_glance.h"
#include "core/diagnosis/dirs/root_check.h"
#include "core/diagnosis/offsets/witnesses.h"
#include "core/storage/input/frozen_dir.h"
#include "core/storage/segment/second_look.h"

namespace core {

namespace {

constexpr std::int64_t kMarkerSlackMs = 60'000;

class Checkpoints {
public:
    Checkpoints(CheckContext& context, Offset end, bool tailDamaged)
        : context_(context)
        , partition_(context.partition())
        , root_(*context.partition().root)
        , end_(end)
        , tailDamaged_(tailDamaged)
    {
    }

    void run(const std::vector<const Segment*>& damaged)
    {
        recoveryPoint(damaged);
        highWatermark();
        cleanerPoint();
    }

    void marker();

private:

    Offset first() const { return partition_.segments.front().base; }

    FindingDraft draft(const char* id, Severity severity, const char* file) const
    {
        FindingDraft finding = context_.draftOfRoot(id, severity, file);
        finding.fact("partition", escapeName(partition_.dir)).fact("logEnd", end_);
        return finding;
    }

    /// Names the active segment if its corrupt tail is the reason, which makes both findings one incident.
    FindingDraft draftOfLogEnd(const char* id, Severity severity, const char* file) const
    {
        FindingDraft finding = draft(id, severity, file);
        if (tailDamaged_) {
            finding.segment = partition_.segments.back().base;
        }
        return finding;
    }

    void recoveryPoint(const std::vector<const Segment*>& damaged);
    void highWatermark();
    void cleanerPoint();
    bool mayCleanerCatchUp() const;
    /// A running broker writes its checkpoints periodically, so they lag behind the log.
    bool mayLag() const { return root_.lock == LockState::Held; }
    void missingLine(const char* name)
    {
        if (!mayLag()) {
            context_.report(draft("ck-missing-line", Severity::Info, name));
        }
    }

    CheckContext& context_;
    const PartitionDir& partition_;
    const RootState& root_;
    Offset end_;
    bool tailDamaged_;
};

void Checkpoints::recoveryPoint(const std::vector<const Segment*>& damaged)
{
    if (liveRootFile(root_, FileKind::RecoveryPointCheckpoint) == nullptr || root_.recoveryPoints.fault) {
        return;
    }
    if (!partition_.recoveryPoint) {
        missingLine(kRecoveryPointFile);
        return;
    }
    const Offset point = *partition_.recoveryPoint;
    if (point > end_) {
        FindingDraft finding = draftOfLogEnd("ck-rp-beyond-leo", Severity::Loss, kRecoveryPointFile);
        finding.fact("recoveryPoint", point);
        context_.report(std::move(finding));
    }
    if (context_.start() == StartKind::Clean) {
        return;
    }
    const auto below = std::ranges::find_if(damaged, [&](const Segment* segment) {
        return segment->nextBase && *segment->nextBase <= point && context_.recovers(*segment) == Tri::No;
    });
    if (below == damaged.end()) {
        return;
    }
    FindingDraft finding = draft("ck-rp-ahead-of-damage", Severity::Wrong, kRecoveryPointFile);
    finding.segment = (*below)->base;
    finding.fact("recoveryPoint", point);
    context_.report(std::move(finding));
}

void Checkpoints::highWatermark()
{
    const bool anyCheckpoint = liveRootFile(root_, FileKind::RecoveryPointCheckpoint) != nullptr;
    const bool hasFile = liveRootFile(root_, FileKind::ReplicationCheckpoint) != nullptr;
    if (root_.highWatermarks.fault || (!hasFile && !anyCheckpoint) || isGraylogJournal(partition_)) {
        return;
    }
    const std::optional<Offset> mark = partition_.highWatermark;
    const bool holds = end_ > Offset{0};
    if (mark.value_or(Offset{0}) == Offset{0} && holds && !mayLag() &&
        partition_.name->state == PartitionDirState::Live) {
        // A recovery point of 0 too: neither file has been written since the partition was made.
        // An entry of 0 is also that of a follower that has not heard it from its leader yet.
        const bool lost =
            partition_.recoveryPoint.value_or(Offset{0}) > Offset{0} && (!mark || context_.isReplicated() == false);
        FindingDraft finding = draft("ck-hw-zero", lost ? Severity::Degraded : Severity::Info, kHighWatermarkFile);
        if (!hasFile || !mark) {
            finding.variant("missing");
        }
        context_.report(std::move(finding));
        return;
    }
    if (!mark) {
        missingLine(kHighWatermarkFile);
        return;
    }
    if (*mark <= end_) {
        return;
    }
    FindingDraft finding = draftOfLogEnd("ck-hw-beyond-leo", Severity::Loss, kHighWatermarkFile);
    finding.fact("highWatermark", *mark).plural(*mark - end_);
    finding.fact("missing", static_cast<std::uint64_t>(mark->value) - static_cast<std::uint64_t>(end_.value));
    context_.report(std::move(finding));
}

/// Retention can overtake the checkpoint of a running cleaner. The leader epochs are trimmed then, which dates it.
bool Checkpoints::mayCleanerCatchUp() const
{
    // A cleaner corrects its checkpoint when it next chooses a log, and may be busy with a large one until then. Old
    // versions only warn, so they get two rounds of log.cleaner.backoff.ms in which to clean this one.
    constexpr std::int64_t kLongPassMs = 1'800'000;
    constexpr std::int64_t kTwoRoundsMs = 30'000;
    if (!mayLag()) {
        return false;
    }

    const auto epochFile = std::ranges::find(partition_.files, FileKind::LeaderEpochCheckpoint,
                                             [](const NamedFile& each) { return each.name.kind; });
    const std::vector<EpochEntry> epochs = checkpointedEpochs(partition_);
    const bool isDated =
        epochFile != partition_.files.end() && !epochs.empty() && epochs.front().startOffset > partition_.cleanerPoint;
    if (!isDated) {
        return true;
    }
    const std::int64_t patienceMs = context_.release() < Release{2, 5} ? kTwoRoundsMs : kLongPassMs;
    return fileClock().now() - TimestampMs{epochFile->entry.mtimeMs} < patienceMs ||
           !rulesOutRunningCleaner(partition_);
}

void Checkpoints::cleanerPoint()
{
    if (!partition_.cleanerPoint) {
        return;
    }
    const Offset start = partition_.logStart().value_or(first());
    if ((*partition_.cleanerPoint >= start || mayCleanerCatchUp()) && *partition_.cleanerPoint <= end_) {
        return;
    }
    FindingDraft finding = draft("ck-cleaner-out-of-range", Severity::Degraded, kCleanerPointFile);
    finding.fact("cleanerOffset", *partition_.cleanerPoint).fact("logStart", start);
    context_.report(std::move(finding));
}

void Checkpoints::marker()
{
    const NamedFile* const marker = liveRootFile(root_, FileKind::CleanShutdown);
    if (marker == nullptr || partition_.name->state != PartitionDirState::Live) {
        return;
    }
    const Segment& active = partition_.segments.back();
    const SegmentGlance glance = glanceSegment(partition_, active);
    const auto newer = std::ranges::find_if(partition_.files, [&](const NamedFile& each) {
        // Indexes and snapshots may be made anew; each that is wrong is told of by itself.
        const bool counts = each.name.kind == FileKind::Log;
        return counts && each.name.state == FileState::Live &&
               each.entry.mtimeMs > marker->entry.mtimeMs + kMarkerSlackMs;
    });
    // The broker treats an empty file like a missing one.
    const bool pointKnown = !root_.recoveryPoints.entries.empty() && !root_.recoveryPoints.fault;
    const Offset point = partition_.recoveryPoint.value_or(Offset{0});
    const bool zeroTail = active.log.size > 0 && (glance.offsetZeroTail > 0 || glance.timeZeroTail > 0);
    FindingDraft finding = draftOfLogEnd("marker-present-but-dirty", Severity::Wrong, kCleanShutdownFile);
    finding.fact("recoveryPoint", point);
    if (tailDamaged_) {
        finding.severity = Severity::Loss;
    } else if (zeroTail) {
        finding.severity =
            glance.timeZeroTail > 0 && context_.timeRetentionApplies() && !rejectsZeroTails(context_, active)
                ? Severity::Loss
                : Severity::Wrong;
        finding.variant("preallocated");
    } else if (pointKnown && point != end_) {
        finding.variant("recovery-point");
    } else if (newer != partition_.files.end()) {
        // A slow copy also leaves logs newer than the file, and a matching recovery point shows that none grew.
        finding.severity = pointKnown ? Severity::Info : Severity::Wrong;
        finding.variant("modified").fact("log", escapeName(newer->entry.name));
        finding.fact("modified", newer->entry.mtimeMs).fact("shutdown", marker->entry.mtimeMs);
    } else {
        return;
    }
    if (finding.severity == Severity::Loss) {
        finding.variant("loses-data");
    }
    context_.report(std::move(finding));
}

bool applies(const CheckContext& context)
{
    const PartitionDir& partition = context.partition();
    return partition.root->known && partition.name && !partition.segments.empty() && !context.isMetadataLog() &&
           (partition.name->state == PartitionDirState::Live || partition.name->state == PartitionDirState::Future);
}

/// File names or leader epochs show that the log once went beyond `offset`.
bool onceWentBeyond(const PartitionDir& partition, Offset offset)
{
    return std::ranges::any_of(
               partition.files,
               [&](const NamedFile& file) { return file.name.state == FileState::Live && file.name.base > offset; }) ||
           (partition.leaderEpochs &&
            std::ranges::any_of(partition.leaderEpochs->entries,
                                [&](const EpochEntry& entry) { return entry.startOffset > offset; }));
}

/// A metadata log that ends before one of its snapshots.
void compareSnapshots(CheckContext& context, Offset end)
{
    const NamedFile* newest = nullptr;
    for (const NamedFile& file : context.partition().files) {
        if (isNewerSnapshot(file.name, newest != nullptr ? newest->name : FileName{})) {
            newest = &file;
        }
    }
    if (newest == nullptr || *newest->name.base <= end) {
        return;
    }
    // A follower that crashes after downloading a snapshot has lost nothing.
    const bool lost = context.partition().segments.empty() || onceWentBeyond(context.partition(), *newest->name.base);
    FindingDraft finding =
        context.draft("kraft-log-behind-hw", lost ? Severity::Loss : Severity::Info, nullptr, newest->entry.name);
    finding.fact("logEnd", end).fact("snapshotOffset", *newest->name.base);
    context.report(std::move(finding));
}

class CheckpointCheck : public BatchCheck<CheckpointCheck> {
public:
    explicit CheckpointCheck(CheckContext& context)
        : context_(context)
    {
    }

    void endSegment(const WalkSummary& summary) override
    {
        const bool isDamaged = summary.damagedBytes > 0 || summary.badCrc > 0;
        if (isDamaged) {
            damaged_.push_back(segment_);
        }
        if (segment_->isActive()) {
            end_ = summary.nextOffset.value_or(segment_->base);
            tailDamaged_ = endsInDamage_ || (lastBatch_ && context_.isHeaderDamaged(*lastBatch_));
            if (uncheckedEnd_ > end_) {
                end_ = uncheckedEnd_;
                tailDamaged_ = end_ != context_.partition().recoveryPoint;
            }
        }
    }
    void startSegment(const Segment& segment) override
    {
        segment_ = &segment;
        endsInDamage_ = false;
        uncheckedEnd_.reset();
        lastBatch_.reset();
    }
    void plainRun(const PlainRun& plain) override { batch(plain.last(), true); }

    void batch(const WalkedBatch& batch, bool /*inSequence*/)
    {
        lastBatch_ = batch.header.pos;
        endsInDamage_ = !batch.crcValid();
        uncheckedEnd_ = endsInDamage_ && context_.recovers(*segment_) == Tri::No
                            ? std::optional(batch.header.nextOffset())
                            : std::nullopt;
    }
    void damage(const DamagedRange& range) override
    {
        // Text after the last batch was not written by the broker, so it says nothing about the shutdown.
        if (range.isText && range.atEnd && segment_->isActive()) {
            return;
        }
        endsInDamage_ = true;
        uncheckedEnd_.reset();
    }
    void endPartition() override
    {
        if (!end_) {
            return; // the last log could not be read
        }
        if (context_.isMetadataLog()) {
            compareSnapshots(context_, *end_);
        }
        if (!applies(context_)) {
            return;
        }
        Checkpoints checkpoints(context_, *end_, tailDamaged_);
        checkpoints.run(damaged_);
        checkpoints.marker();
    }

private:
    CheckContext& context_;
    const Segment* segment_ = nullptr;
    std::vector<const Segment*> damaged_;
    std::optional<Offset> end_;
    /// Without log recovery the broker takes the log end offset from the last batch, even if its CRC is wrong.
    std::optional<Offset> uncheckedEnd_;
    std::optional<FilePos> lastBatch_;
    bool endsInDamage_ = false; // the last thing seen of the segment
    bool tailDamaged_ = false;
};

} // namespace

void glanceCheckpoints(CheckContext& context)
{
    if (context.isMetadataLog() && context.partition().segments.empty()) {
        compareSnapshots(context, Offset{0});
    }
    if (context.depth() != Depth::Glance) {
        return;
    }
    const std::optional<Offset> end = glanceLogEnd(context.partition());
    if (!end) {
        return;
    }
    if (context.isMetadataLog()) {
        compareSnapshots(context, *end);
    }
    if (applies(context)) {
        Checkpoints checkpoints(context, *end, false);
        checkpoints.run({});
        checkpoints.marker();
    }
}

std::unique_ptr<WalkCheck> makeCheckpointCheck(CheckContext& context)
{
    return std::make_unique<CheckpointCheck>(context);
}

} // namespace core
