#pragma once
// What every check of one run shares: the partition, what is known of its settings and of the next start, and the way
// findings leave. Known facts are kept apart from unknown ones: a row that hangs on an unknown fact takes the milder
// severity (health checks 0).

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "core/base/release_rules.h"
#include "core/diagnosis/catalogue/finding_draft.h"
#include "core/diagnosis/check_support/check_options.h"
#include "core/diagnosis/offsets/offset_tally.h"
#include "core/storage/segment/cleanup_policy.h"
#include "core/storage/segment/walk.h"

namespace core {

enum class StartKind : std::uint8_t { Clean, Unclean, Unknown };

/// Places of one finding: the first ones and how many there are.
struct PlaceList {
    std::vector<FindingPlace> first;
    std::uint64_t count = 0;
    void add(const FindingPlace& place)
    {
        ++count;
        if (first.size() < kMostPlaces) {
            first.push_back(place);
        }
    }
    /// An entry of an index. Those after the first places are kept as runs, so that each can be shown as wrong.
    void addEntry(const FindingPlace& place);
    bool empty() const { return count == 0; }
    std::vector<EntryRun> moreEntries = {};
};

/// As CheckContext::usesKraft(), for a log dir.
Tri usesKraftBy(const RootState& root, const Release& release);

/// Graylog keeps its journal with Kafka's log classes: there is no broker, replica or high watermark.
inline constexpr std::string_view kGraylogJournal = "messagejournal-0";
bool isGraylogJournal(const PartitionDir& partition);

class CheckContext;

/// What a walk of the batches reported, and what it relied on besides the partition's files and the settings.
struct WalkRecording {
    std::vector<std::function<bool(const CheckContext&)>> premises = {};
    std::vector<Finding> findings = {};
    std::tuple<bool, std::optional<Witness::Kind>, TimestampMs, TimestampMs> learned = {};
    OffsetTally tally = {};
};

/// What one check has reported at the end of one segment, and what it has asked the context for that.
struct SegmentRecording {
    std::vector<std::function<bool(const CheckContext&)>> premises = {};
    std::vector<FindingDraft> findings = {};
};

class CheckContext {
public:
    CheckContext(const PartitionDir& partition, const CheckOptions& options, TimestampMs wallClock,
                 const FindingSink& sink);

    const PartitionDir& partition() const { return partition_; }
    const Settings& settings() const { return options_.settings; }
    const Release& release() const;
    /// One rule of the Kafka version. A recorded walk is valid for all versions that agree on the rules it asked for,
    /// so ask only when the answer matters.
    template <class T>
    T rule(T ReleaseRules::*which) const
    {
        if (segmentRecording_ != nullptr || (recording_ && askedRules_.insert(&(rules_.*which)).second)) {
            relyOn([which, value = rules_.*which](const CheckContext& other) { return other.rules_.*which == value; });
        }
        return rules_.*which;
    }
    Depth depth() const { return options_.depth; }
    bool decodesAny() const { return depth() == Depth::Decode || options_.alsoDecodes; }
    bool decodes(const Segment& segment) const
    {
        return depth() == Depth::Decode || (options_.alsoDecodes && options_.alsoDecodes(segment));
    }

    /// The setting was given, by any of its names; otherwise it is Kafka's default.
    bool isGiven(std::initializer_list<const char*> names) const;

    StartKind start() const { return asked(&CheckContext::start_); }
    /// The next start validates the segment's log and rebuilds its indexes (start-up 3.3, 3.4).
    Tri recovers(const Segment& segment) const;
    /// Up to 2.2 a start looks at index contents and rebuilds what it finds wrong (indexes 1.3).
    bool startChecksIndexes() const
    {
        return rule(&ReleaseRules::indexCheck) != ReleaseRules::IndexCheck::TxnIndexOnly;
    }
    /// A log without .index is recovered at load; 1.1 to 2.2 make an empty index instead (start-up 10).
    bool startRecoversMissingIndex() const;
    bool isMarkedDelete() const;
    /// The broker loads a -stray directory, but never closes it or applies retention to it.
    bool isStray() const { return partition_.name && partition_.name->state == PartitionDirState::Stray; }
    /// The marker vouches for this log: it was closed, and a start derives its end without looking further. An orderly
    /// stop does not close a directory marked for deletion, and a start takes it for empty.
    bool wasClosed() const { return start() == StartKind::Clean && !isMarkedDelete() && !isStray(); }

    /// Where the log may end by the recovery point and the high watermark.
    std::vector<Offset> knownLogEnds() const;
    /// An interrupted swap puts another index file in the place of this one before anything is read (start-up 7).
    bool isIndexReplaced(const Segment& segment, FileKind kind) const;

    /// What can explain offsets without a batch. Walk checks add what the batches show.
    const GapCauses& gapCauses() const { return known_; }
    /// The topic is known to be tiered, and the log starts before its local segments.
    bool startsInTieredStorage() const;
    void readUploads(const RunContext& run);
    Tri compacted() const { return known_.compacted(); }
    void sawCompaction() { known_.cleanerSeen = true; }
    void ruleOutCompaction() { known_.againstCleaner = known_.againstCleaner.value_or(Witness::Kind::SequenceGap); }
    OffsetTally& tally() { return tally_; }
    /// Time-based retention deletes segments here; by default it does.
    bool timeRetentionApplies() const;
    /// retention.ms was given, by any of its names.
    bool isRetentionGiven() const;

    /// Who runs the broker, where that is known.
    const std::optional<std::uint32_t>& brokerUid() const { return brokerUid_; }
    /// The broker keeps its cluster in a metadata log, not in ZooKeeper (meta.properties, or the release alone).
    Tri usesKraft() const;
    bool isMetadataLog() const;
    /// Whether the cluster metadata shows that this partition has never had such a leader epoch.
    bool isFutureEpoch(std::int32_t epoch) const;
    /// Nothing without the cluster metadata.
    std::optional<bool> isReplicated() const;

    /// Reference time (health checks 0), as far as it is known.
    TimestampMs now() const { return asked(&CheckContext::now_); }
    void sawTimestamp(TimestampMs timestamp)
    {
        if (!options_.now && timestamp.value <= wallClock_) {
            now_ = std::max(now_, timestamp);
        }
    }
    /// No file was written after this.
    TimestampMs latestPossibleTime() const { return options_.now.value_or(TimestampMs{wallClock_}); }
    std::int64_t wallClockMs() const { return wallClock_; }

    void sawRecordTimestamp(TimestampMs timestamp)
    {
        sawTimestamp(timestamp);
        if (timestamp <= now_) {
            newestRecord_ = std::max(newestRecord_, timestamp);
        }
    }
    /// File times count only while a broker holds the lock, because copying and repairing change them too.
    TimestampMs brokerRanUntil() const
    {
        return options_.now || partition_.root->lock == LockState::Held ? now_ : newestRecord_;
    }
    TransactionLog& transactionLog() const { return *options_.transactionLog; }

    /// What a check of the walk tells those behind it about the batches of a run and the last one before it, in one
    /// segment: a header is damaged where no checksum covers it, or where its records begin.
    void startSegment(const FileContent& log, const SegmentOutline* outline);
    void startRun();
    void sawDamagedHeader(FilePos pos) { damagedHeaders_.push_back(pos); }
    bool anyDamagedHeader() const { return !damagedHeaders_.empty(); }
    bool isHeaderDamaged(FilePos pos) const { return std::ranges::find(damagedHeaders_, pos) != damagedHeaders_.end(); }
    void sawFirstOffset(FilePos pos, Offset first) { firstOffsets_.emplace_back(pos, first); }
    /// First offset of the batch; nothing for a wrapper that was not read.
    std::optional<Offset> firstOffset(const BatchHeader& header) const
    {
        if (!header.isLegacy() || header.codec() == CodecId::None) {
            return header.baseOffset;
        }
        const auto at = std::ranges::find(firstOffsets_, header.pos, &std::pair<FilePos, Offset>::first);
        return at != firstOffsets_.end() ? std::optional(at->second) : std::nullopt;
    }

    /// The file and the outline of the segment that is being walked, without batches.
    const WalkBlock& walkedSegment() const { return walkedSegment_; }

    bool wants(std::string_view id) const;
    bool isReported(const std::string& id, const std::string& file) const;
    bool hasProblem() const { return hasProblem_; }
    /// The offsets that problems have named as missing before any batch was read.
    const OffsetSet& reportedMissing() const { return reportedMissing_; }

    /// Starts a finding about a file of the partition, or about the whole partition where `file` is empty.
    FindingDraft draft(std::string_view id, Severity severity, const Segment* segment, const std::string& file) const;
    /// Starts a finding about the .log file of a segment.
    FindingDraft draft(std::string_view id, Severity severity, const Segment& segment) const
    {
        return draft(id, severity, &segment, segment.log.name);
    }
    /// Starts a finding about this partition's line in a file of the log dir.
    FindingDraft draftOfRoot(std::string_view id, Severity severity, const std::string& file) const;
    void report(FindingDraft finding);

    /// Opens a file of the partition dir; nothing when it cannot be read, which firstError() keeps.
    std::optional<FileContent> open(const std::string& file);
    void keepError(const Error& error);
    const std::optional<Error>& firstError() const { return firstError_; }

    void startRecording();
    WalkRecording takeRecording();
    /// A walk must declare whatever it learns from outside the partition.
    void relyOn(std::function<bool(const CheckContext&)> premise) const;
    /// Has the effect of the recorded walk, or returns false if one of its premises does not hold here.
    bool replay(const WalkRecording& recording);

    /// Null ends the recording.
    void recordSegmentInto(SegmentRecording* recording) { segmentRecording_ = recording; }

private:
    template <class T>
    T asked(T CheckContext::*member) const
    {
        if (segmentRecording_ != nullptr) {
            segmentRecording_->premises.push_back(
                [member, was = this->*member](const CheckContext& other) { return other.*member == was; });
        }
        return this->*member;
    }
    Tri willRecover(const Segment& segment) const;
    auto learned() const { return std::tuple(known_.cleanerSeen, known_.againstCleaner, now_, newestRecord_); }
    static std::set<std::pair<Offset, FileKind>> completeSwaps(const PartitionDir& partition);

    const PartitionDir& partition_;
    const CheckOptions& options_;
    const FindingSink& sink_;
    GapCauses known_ = gapCausesOf(partition_, options_.settings, options_.cluster.get(), options_.cleanStart);
    std::function<Offset()> replaceableBelow_ = [] { return Offset{}; };
    OffsetTally tally_;
    OffsetSet reportedMissing_;
    std::set<std::pair<Offset, FileKind>> swaps_ = completeSwaps(partition_);
    ReleaseRules rules_ = rulesOf(options_.settings.release);
    StartKind start_ = StartKind::Unknown;
    bool hasProblem_ = false;
    bool walked_ = false;
    std::optional<std::uint32_t> brokerUid_;
    std::int64_t wallClock_ = 0;
    TimestampMs now_ = {-1};
    TimestampMs newestRecord_ = {0};
    std::vector<FilePos> damagedHeaders_;
    std::vector<std::pair<FilePos, Offset>> firstOffsets_;
    std::map<std::pair<std::string, std::string>, bool> reported_; // true: before the recording
    mutable std::optional<WalkRecording> recording_;
    SegmentRecording* segmentRecording_ = nullptr;
    WalkBlock walkedSegment_;
    mutable std::set<const void*> askedRules_;
    std::optional<Error> firstError_;
};

void addPlaces(Finding& finding, PlaceList places);

} // namespace core
