#include "core/diagnosis/check_support/check_context.h"

#include <algorithm>
#include <utility>

#include "core/base/kafka_names.h"
#include "core/base/release_rules.h"
#include "core/broker/cleanup/remote_uploads.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/offsets/replica_facts.h"
#include "core/diagnosis/offsets/witnesses.h"
#include "core/io/path_status.h"
#include "core/storage/input/frozen_dir.h"
#include "core/storage/internal_topics/cluster_state.h"
#include "core/storage/open/open_copy.h"
#include "core/storage/segment/metadata_snapshots.h"
#include "core/storage/segment/unfinished_copy.h"

namespace core {

namespace {

bool isTopic(const PartitionDir& partition, std::string_view topic)
{
    return partition.name && partition.name->topic == topic;
}

StartKind startKind(const PartitionDir& partition, const CheckOptions& options)
{
    if (isTopic(partition, kMetadataTopic)) {
        return StartKind::Unclean; // verified at every start, marker or not (start-up 2.7)
    }
    if (options.cleanStart) {
        return *options.cleanStart ? StartKind::Clean : StartKind::Unclean;
    }
    if (!partition.root->known) {
        return StartKind::Unknown;
    }
    return partition.root->cleanMarker ? StartKind::Clean : StartKind::Unclean;
}

constexpr FindingText kCorruptGraylogJournal{
    .inService = TR("Graylog's JournalReader fails there, and new messages pile up unprocessed."),
    .consequence = {TR(
        "Graylog cannot read its journal (a Kafka-format log) past the corrupt bytes in segment {segment}.")},
    .steps = {{TR("Stop Graylog until the check below finds no problem. Do not delete the journal: it "
                  "contains the unprocessed messages.")},
              kRepairStep,
              kCheckStep}};

constexpr FindingText kServeUploadedSegment{
    .fix = {RepairVerb::Clean, true,
            TR("Remove the local segments up to segment {segment}, so that the broker serves their "
               "records from tiered storage.")}};

/// The segment lacks records that its own files cannot bring back, as they can after a single flipped bit.
bool lacksRecords(const Finding& finding)
{
    if (finding.has(Trait::OffsetGap)) {
        return finding.repair.verb != RepairVerb::Clean;
    }
    const bool removes = finding.repair.verb == RepairVerb::Salvage || finding.repair.verb == RepairVerb::Truncate;
    const bool isOneBit = finding.count == 1 && finding.evidence.find("flippedBit");
    return removes && finding.has(Trait::CorruptLog) && !isOneBit;
}

constexpr FindingText kGapBelowMetadataSnapshot{
    .effect = BrokerEffect::LeavesIt,
    .inService = TR("The node loads the snapshot and keeps its topics."),
    .fix = {.how =
                TR("Nothing needs to be repaired. Make sure that no cleanup job deletes files in the log directory.")},
    .traits = Trait::Symptom,
    .consequence = {TR("Old segments of the metadata log were deleted without loss.")}};

/// A node replays the metadata log from its newest snapshot on, and cannot skip a record. So the usual repair of a
/// corrupt batch, which leaves a gap, would stop the node.
void adviseOnMetadataLog(const PartitionDir& partition, FindingDraft& finding)
{
    if (isAmong(finding.id, kMissingBeginning) && finding.severity != Severity::Info &&
        coveredBySnapshot(partition) < finding.segment) {
        finding.severity = Severity::Fatal;
        finding.advise(kGapInMetadataLog);
        return;
    }
    if (!finding.has(Trait::OffsetGap)) {
        if (finding.repair.verb == RepairVerb::Salvage) {
            finding.advise(kCorruptMetadataLog);
        }
        return;
    }
    Offset gapEnd{finding.evidence.find("lastMissing").value_or(TextArg()).number + 1};
    for (const FindingPlace& place : finding.places) {
        gapEnd = std::max(gapEnd, place.offset.value_or(gapEnd));
    }
    if (coveredBySnapshot(partition) < gapEnd) {
        finding.severity = Severity::Fatal;
        finding.advise(kGapInMetadataLog);
    } else if (!finding.has(Trait::CorruptLog | Trait::CorruptHeader)) { // startup verifies all segments that exist
        finding.severity = Severity::Info;
        finding.advise(kGapBelowMetadataSnapshot);
    }
}

} // namespace

bool isGraylogJournal(const PartitionDir& partition)
{
    return partition.dir == kGraylogJournal && !partition.root->meta && !partition.highWatermark;
}

Tri usesKraftBy(const RootState& root, const Release& release)
{
    if (!root.known) {
        return Tri::Unknown;
    }
    const std::string* const version = root.meta ? root.meta->find("version") : nullptr;
    if (version != nullptr) {
        return *version == "0" ? Tri::No : Tri::Yes;
    }
    const ReleaseRules rules = rulesOf(release);
    return rules.kraftOnly ? Tri::Yes : rules.kraftReady ? Tri::Unknown : Tri::No;
}

CheckContext::CheckContext(const PartitionDir& partition, const CheckOptions& options, TimestampMs wallClock,
                           const FindingSink& sink)
    : partition_(partition)
    , options_(options)
    , sink_(sink)
    , start_(startKind(partition, options))
    , wallClock_(wallClock.value)
{
    known_.givenUp = options.givenUp;
    known_.openGaps = options.openGaps;
    known_.peerLogDirs = options.peerLogDirs;
    brokerUid_ = options.brokerUid;
    const std::optional<std::string> path =
        partition.directory != nullptr ? partition.directory->diskPath() : std::nullopt;
    if (!brokerUid_ && path && partition.root->known) {
        if (const std::optional<PathStatus> status = statusOf(*path)) {
            brokerUid_ = status->uid;
        }
    }
    if (options.now) {
        now_ = *options.now;
        return;
    }
    for (const NamedFile& file : partition.files) {
        sawTimestamp({file.entry.mtimeMs});
    }
    for (const NamedFile& file : partition.root->files) {
        sawTimestamp({file.entry.mtimeMs});
    }
}

bool CheckContext::isGiven(std::initializer_list<const char*> names) const
{
    return std::ranges::any_of(names, [&](const char* name) { return settings().isGiven(name); });
}

Tri CheckContext::recovers(const Segment& segment) const
{
    const Tri answer = willRecover(segment);
    if (segmentRecording_ != nullptr) {
        relyOn([answer, base = segment.base](const CheckContext& other) {
            return other.willRecover(*other.partition_.segment(base)) == answer;
        });
    }
    return answer;
}

Tri CheckContext::willRecover(const Segment& segment) const
{
    if (!segment.index && startRecoversMissingIndex()) {
        return Tri::Yes;
    }
    if (isMarkedDelete() || start_ == StartKind::Clean) {
        return Tri::No;
    }
    if (start_ == StartKind::Unknown) {
        return Tri::Unknown;
    }
    if (segment.isActive() || isTopic(partition_, kMetadataTopic)) {
        return Tri::Yes;
    }
    if (!partition_.root->known) {
        return Tri::Unknown;
    }
    return *segment.nextBase > partition_.recoveryPoint.value_or(Offset{0}) ? Tri::Yes : Tri::No;
}

bool CheckContext::startRecoversMissingIndex() const
{
    return rule(&ReleaseRules::missingIndexRecovers);
}

bool CheckContext::isMarkedDelete() const
{
    return partition_.name && partition_.name->state == PartitionDirState::Delete;
}

Tri CheckContext::usesKraft() const
{
    return usesKraftBy(*partition_.root, release());
}

std::optional<bool> CheckContext::isReplicated() const
{
    const ClusterState* const cluster = options_.cluster.get();
    if (cluster != nullptr && isMetadataLog()) {
        return cluster->quorum.voters.size() > 1;
    }
    const ClusterTopic* const topic =
        cluster && partition_.name ? cluster->topicNamed(partition_.name->topic) : nullptr;
    const ClusterPartition* const state = topic ? cluster->partitionOf(topic->id, partition_.name->partition) : nullptr;
    return state != nullptr ? std::optional(state->replicas.size() > 1) : std::nullopt;
}

bool CheckContext::isMetadataLog() const
{
    return isTopic(partition_, kMetadataTopic);
}

std::vector<Offset> CheckContext::knownLogEnds() const
{
    std::vector<Offset> ends;
    std::ranges::transform(endWitnessesOf(partition_), std::back_inserter(ends), &Witness::offset);
    return ends;
}

std::set<std::pair<Offset, FileKind>> CheckContext::completeSwaps(const PartitionDir& partition)
{
    std::set<std::pair<Offset, FileKind>> swaps;
    std::optional<Offset> firstCleaned;
    for (const NamedFile& file : partition.files) {
        if (file.name.base && file.name.state == FileState::Swap) {
            swaps.emplace(*file.name.base, file.name.kind);
        } else if (file.name.base && file.name.state == FileState::Cleaned) {
            firstCleaned = std::min(*file.name.base, firstCleaned.value_or(*file.name.base));
        }
    }
    // From the first .cleaned file on, the swap was incomplete and its files are deleted.
    std::erase_if(swaps, [&](const auto& swap) { return firstCleaned && *firstCleaned <= swap.first; });
    return swaps;
}

bool CheckContext::isIndexReplaced(const Segment& segment, FileKind kind) const
{
    return swaps_.contains({segment.base, kind});
}

bool CheckContext::startsInTieredStorage() const
{
    return known_.tiered == Tri::Yes && !offsetsBeforeLocalSegments(partition_, known_.tiered).empty();
}

void CheckContext::readUploads(const RunContext& run)
{
    const std::shared_ptr<RemoteUploads> uploads =
        options_.uploads != nullptr ? options_.uploads
                                    : std::make_shared<RemoteUploads>(std::vector{partition_.directory});
    addUploads(known_, partition_, *uploads, run);
    if (known_.uploadedTo) {
        replaceableBelow_ = [this, uploads, quiet = run.withoutProgress()] {
            return replaceableBelow(partition_, *uploads, quiet);
        };
    }
}

bool CheckContext::timeRetentionApplies() const
{
    // An unknown policy may be compact,delete, so a cleaner checkpoint does not silence warnings of a loss.
    const CleanupPolicy& policy = known_.policy;
    return (policy.deletes || (!policy.known && !policy.byOwner)) && policy.retentionMs >= 0 && !isStray() &&
           !uploadsSegments(settings()) && !isTopic(partition_, kMetadataTopic);
}

bool CheckContext::isRetentionGiven() const
{
    return isGiven({"retention.ms", "log.retention.ms", "log.retention.minutes", "log.retention.hours"});
}

void CheckContext::startSegment(const FileContent& log, const SegmentOutline* outline)
{
    walkedSegment_.log = &log;
    walkedSegment_.outline = outline;
    walked_ = true;
    damagedHeaders_.clear();
    firstOffsets_.clear();
}

void CheckContext::startRun()
{
    const auto keepLast = [](auto& facts) {
        if (facts.size() > 1) {
            facts.erase(facts.begin(), facts.end() - 1);
        }
    };
    keepLast(damagedHeaders_);
    keepLast(firstOffsets_);
}

bool CheckContext::wants(std::string_view id) const
{
    return options_.only.empty() || options_.only.contains(std::string(id));
}

bool CheckContext::isReported(const std::string& id, const std::string& file) const
{
    const auto byGlance = [key = std::pair(id, file)](const CheckContext& context) {
        const auto found = context.reported_.find(key);
        return found != context.reported_.end() && found->second;
    };
    relyOn([byGlance, was = byGlance(*this)](const CheckContext& other) { return byGlance(other) == was; });
    return reported_.contains({id, file});
}

bool CheckContext::isFutureEpoch(std::int32_t epoch) const
{
    const auto isFuture = [epoch](const CheckContext& context) {
        const PartitionDir& partition = context.partition_;
        const ClusterState* const cluster = context.options_.cluster.get();
        if (cluster == nullptr || !partition.name || !partition.metadata) {
            return false;
        }
        const ClusterPartition* const state =
            cluster->partitionOf(partition.metadata->topicId, partition.name->partition);
        return state != nullptr && partition.root->lock != LockState::Held && epoch > state->leaderEpoch;
    };
    const bool future = isFuture(*this);
    relyOn([isFuture, future](const CheckContext& other) { return isFuture(other) == future; });
    return future;
}

const Release& CheckContext::release() const
{
    relyOn([was = settings().release](const CheckContext& other) { return other.settings().release == was; });
    return settings().release;
}

void CheckContext::relyOn(std::function<bool(const CheckContext&)> premise) const
{
    if (segmentRecording_ != nullptr) {
        segmentRecording_->premises.push_back(premise);
    }
    if (recording_) {
        recording_->premises.push_back(std::move(premise));
    }
}

void CheckContext::startRecording()
{
    recording_ = WalkRecording();
    relyOn([was = learned(), retentionMs = known_.policy.retentionMs](const CheckContext& other) {
        return other.learned() == was && other.known_.policy.retentionMs == retentionMs;
    });
}

WalkRecording CheckContext::takeRecording()
{
    recording_->learned = learned();
    recording_->tally = tally_;
    return *std::exchange(recording_, std::nullopt);
}

bool CheckContext::replay(const WalkRecording& recording)
{
    if (!std::ranges::all_of(recording.premises, [this](const auto& holds) { return holds(*this); })) {
        return false;
    }
    std::tie(known_.cleanerSeen, known_.againstCleaner, now_, newestRecord_) = recording.learned;
    tally_ = recording.tally;
    walked_ = true;
    for (const Finding& finding : recording.findings) {
        reported_.emplace(std::pair(finding.id, finding.file), false);
        hasProblem_ = hasProblem_ || finding.severity != Severity::Info;
        sink_(finding);
    }
    return true;
}

FindingDraft CheckContext::draft(std::string_view id, Severity severity, const Segment* segment,
                                 const std::string& file) const
{
    FindingDraft finding(id, severity);
    if (segment != nullptr) {
        finding.segment = segment->base;
    }
    finding.dir = partition_.dir;
    finding.file = file;
    return finding;
}

FindingDraft CheckContext::draftOfRoot(std::string_view id, Severity severity, const std::string& file) const
{
    FindingDraft finding = draft(id, severity, nullptr, file);
    finding.lineOf = std::exchange(finding.dir, {});
    return finding;
}

void CheckContext::report(FindingDraft finding)
{
    if (segmentRecording_ != nullptr) {
        segmentRecording_->findings.push_back(finding);
    }
    // What was read of a segment that a running broker has rewritten meanwhile proves nothing.
    if (partition_.frozen != nullptr && finding.segment && finding.severity != Severity::Info) {
        if (const Status listed = partition_.frozen->confirm(*finding.segment); !listed) {
            return keepError(listed.error());
        }
    }
    const bool isOfCorruptLog = finding.has(Trait::CorruptLog | Trait::CorruptHeader) && finding.file.ends_with(".log");
    if (isOfCorruptLog && finding.severity != Severity::Info && !reported_.contains({finding.id, finding.file})) {
        recordIfAlteredInTransit(*partition_.directory, joinPath(partition_.dir, finding.file),
                                 finding.places.empty() ? 0 : finding.places.front().filePos);
    }
    if (finding.severity != Severity::Info && !hasProblem_) {
        recordIfUnfinished(partition_);
    }
    // Also where nobody asked: another row may depend on it.
    reported_.emplace(std::pair(finding.id, finding.file), !recording_);
    if (finding.severity != Severity::Info) {
        hasProblem_ = true;
        const auto first = finding.evidence.find("firstMissing");
        if (const auto last = finding.evidence.find("lastMissing"); first && last && !walked_) {
            reportedMissing_ = reportedMissing_ | OffsetSet({{Offset{first->number}, Offset{last->number} + 1}});
        }
    }
    if (!wants(finding.id)) {
        return;
    }
    if (isMetadataLog()) {
        adviseOnMetadataLog(partition_, finding);
    } else if (isGraylogJournal(partition_) && finding.has(Trait::CorruptLog) && finding.severity != Severity::Info) {
        finding.advise(kCorruptGraylogJournal);
    } else if (finding.severity != Severity::Info && finding.segment && lacksRecords(finding)) {
        const auto isUploaded = [segment = *finding.segment](const CheckContext& any) {
            return segment < any.known_.uploadedTo && segment < any.replaceableBelow_();
        };
        const bool uploaded = isUploaded(*this);
        relyOn([isUploaded, uploaded](const CheckContext& other) { return isUploaded(other) == uploaded; });
        if (uploaded) {
            finding.advise(kServeUploadedSegment);
        }
    }
    Finding finished = std::move(finding).finish();
    if (recording_) {
        recording_->findings.push_back(finished);
    }
    sink_(std::move(finished));
}

std::optional<FileContent> CheckContext::open(const std::string& file)
{
    Result<FileContent> content = openFile(partition_, file);
    if (!content) {
        keepError(content.error());
        return std::nullopt;
    }
    return std::move(content).value();
}

void CheckContext::keepError(const Error& error)
{
    if (!firstError_) {
        firstError_ = error;
    }
}

void PlaceList::addEntry(const FindingPlace& place)
{
    const std::uint64_t slot = place.filePos / place.length;
    if (!moreEntries.empty() && moreEntries.back().first + moreEntries.back().count == slot) {
        ++moreEntries.back().count;
    } else if (first.size() == kMostPlaces && moreEntries.size() < kMostEntryRuns) {
        moreEntries.push_back({slot, 1});
    }
    add(place);
}

void addPlaces(Finding& finding, PlaceList places)
{
    finding.moreEntries = std::move(places.moreEntries);
    finding.count = std::max<std::uint64_t>(1, places.count);
    finding.places = std::move(places.first);
}

} // namespace core
