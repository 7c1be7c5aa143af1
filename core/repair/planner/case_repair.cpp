#include "core/repair/planner/case_repair.h"

#include <algorithm>
#include <numeric>

#include "core/health/incident.h"
#include "core/health/log/bit_flip.h"
#include "core/health/replicas/replica_check.h"
#include "core/health/replicas/replica_findings.h"
#include "core/offsets/partial_copy.h"
#include "core/repair/planner/replica_copies.h"
#include "core/repair/repair_verbs.h"
#include "core/repair/restore/spread_log_start.h"

namespace core {

namespace {

/// Each round but the last changes files, which takes at most: corrections, restore, bits, restore, derived files,
/// loss, restore, derived files, the rest. A compacted partition takes a round for each replica.
constexpr int kMostRounds = 24;

constexpr Offset kBeyondAnyLog{INT64_MAX};

constexpr Traits kOfDerivedFiles =
    Trait::OffsetIndex | Trait::TimeIndex | Trait::TxnIndex | Trait::Snapshot | Trait::LeaderEpochs;

bool isAboutEveryPartition(const Finding& ofRoot)
{
    return ofRoot.repair.verb == RepairVerb::RebuildIndexes || ofRoot.repair.verb == RepairVerb::HandOver;
}

bool isMisdirected(const Finding& finding)
{
    return finding.has(Trait::Misdirected);
}

/// Until it is corrected, it makes valid indexes, snapshots and checkpoints look wrong, or intact records corrupt.
bool misleadsOthers(const Finding& finding)
{
    const RepairVerb verb = finding.repair.verb;
    return (verb == RepairVerb::PatchHeader || verb == RepairVerb::Names) && isCorrection(finding);
}

/// Its repair may lose what a checkpoint said, but no record.
bool costsNoRecord(const Finding& finding)
{
    switch (finding.repair.verb) {
    case RepairVerb::Checkpoint:
    case RepairVerb::LeaderEpochs:
        return true;
    case RepairVerb::Propose:
    case RepairVerb::Salvage:
    case RepairVerb::Truncate:
    case RepairVerb::HandOver:
        return false;
    default:
        return finding.repair.loses.empty() && !finding.has(Trait::ForeignTopicId);
    }
}

bool needsRemoving(const Finding& finding)
{
    return isProblem(finding) && (finding.repair.verb == RepairVerb::Salvage || isCorruptButUploaded(finding));
}

/// That end and what lies beyond it are evidence, and stay until the records are restored or given up.
bool hasCorruptAcknowledgedEnd(std::span<const Finding> findings)
{
    return std::ranges::any_of(findings, [](const Finding& each) { return acknowledgedInCorruptEnd(each) > 0; });
}

/// A gap in the metadata log stops the node, and cannot be accepted.
bool showsGap(const Finding& finding)
{
    const bool lacksRecords = isProblem(finding) && finding.has(Trait::MissingRecords);
    return lacksRecords && finding.partition() != kClusterMetadataDir;
}

/// A missing end is given up by lowering the checkpoints, since the broker writes new records there.
bool isGapWithoutCopy(const AccountRange& range)
{
    const bool missing = range.state == OffsetState::Missing && range.unless == AccountRange::Unless::Nothing;
    return missing && !range.hasCopy() && range.location != AccountRange::Location::End;
}

std::size_t replicaIn(const SurveyedPartition& surveyed, std::size_t logDir)
{
    const std::vector<ReplicaState>& replicas = surveyed.partition.replicas;
    return static_cast<std::size_t>(std::ranges::find(replicas, logDir, &ReplicaState::logDir) - replicas.begin());
}

bool isSurveyOf(const SurveyedPartition& surveyed, std::size_t logDir, const std::string& dir)
{
    return surveyed.partition.name == dir && replicaIn(surveyed, logDir) < surveyed.comparison.needs.size();
}

/// It may have lost its beginning, and another replica ends before it starts. With new leader epochs it would seem to
/// have passed that one by retention, and the other's records would be dropped as outdated.
bool mayLackWhatOnlyOthersHave(const SurveyedPartition& surveyed, std::size_t replica)
{
    const ReplicaState& own = surveyed.partition.replicas[replica];
    return own.claimedStart && std::ranges::any_of(surveyed.partition.replicas, [&own](const ReplicaState& other) {
               return std::max(other.start, *own.claimedStart) < other.end && other.end < own.start;
           });
}

/// Its batches with a wrong header may hold what the other replicas lack.
std::optional<std::size_t> replicaWithWrongHeaders(const SurveyedPartition& surveyed)
{
    const std::vector<ReplicaNeeds>& needs = surveyed.comparison.needs;
    const auto found = std::ranges::find_if(needs, &ReplicaNeeds::manual);
    return found == needs.end() ? std::nullopt : std::optional(static_cast<std::size_t>(found - needs.begin()));
}

/// The base offset of the first batch in `offsets` whose CRC mismatch one flipped bit explains. The findings cannot
/// tell, because the check only searches the first corrupt batch of each segment.
Result<std::optional<Offset>> firstBatchWithFlippedBit(const PartitionDir& partition, const OffsetSet& offsets,
                                                       const RunContext& context)
{
    std::optional<Offset> found;
    const auto search = [&](const WalkBlock& block) {
        for (const WalkedBatch& batch : block.batches) {
            const Offset base = batch.header.baseOffset;
            const auto hasBase = [base](const OffsetSpan& span) { return span.from <= base && base < span.to; };
            if (!batch.crcValid() && std::ranges::any_of(offsets.spans(), hasBase) && findBitFlip(batch)) {
                found = base;
                return false;
            }
        }
        return true;
    };

    for (const Segment& segment : partition.segments) {
        const OffsetSet ofSegment({{segment.base, segment.nextBase.value_or(kBeyondAnyLog)}});
        if (commonOffsets(ofSegment, offsets).empty()) {
            continue;
        }
        const Result<FileContent> log = openFile(partition, segment.log.name);
        if (!log) {
            return log.error();
        }
        const Result<WalkSummary> walked = walkLog(log.value(), {}, context.withoutProgress(), search);
        if (found) {
            break;
        }
        if (!walked) {
            return walked.error();
        }
    }
    return found;
}

/// The refusal of a restore that would give up a batch which one bit can save, on this replica or on another.
Result<std::optional<Error>> refusalForFlippedBit(const SurveyedPartition& surveyed, std::size_t replica,
                                                  const RunContext& context)
{
    for (std::size_t holder = 0; holder < surveyed.files.size(); ++holder) {
        std::vector<OffsetSpan> givenUp = surveyed.comparison.needs[replica].lost;
        // After a crash, no checkpoint may show the last batches. A restore removes them without counting a loss.
        if (holder == replica && surveyed.partition.replicas[replica].tail.isCorrupt()) {
            givenUp.push_back({surveyed.comparison.end, kBeyondAnyLog});
        }

        const ReplicaFiles& files = surveyed.files[holder];
        const auto batch = firstBatchWithFlippedBit(files.files, OffsetSet(std::move(givenUp)), context);
        if (!batch) {
            return batch.error();
        }
        if (batch.value()) {
            return std::optional(
                makeError(Errc::Refused,
                          CORE_TEXT("core", "no replica has the batch at offset %1 intact, but in %2 only one bit of "
                                            "it is flipped. A repair of that replica with --restore-bits saves it"),
                          {arg::offset(batch.value()->value), arg::path(files.shown)}));
        }
    }
    return std::optional<Error>();
}

/// The segments whose derived files have a problem, by replica. Nothing stands for the active one.
std::map<ReplicaKey, std::set<std::optional<Offset>>> suspectSegments(std::span<const Finding> findings)
{
    std::map<ReplicaKey, std::set<std::optional<Offset>>> suspect;
    for (const Finding& finding : findings) {
        if (isProblem(finding) && finding.has(kOfDerivedFiles)) {
            suspect[{finding.logDir, finding.partition()}].insert(finding.segment);
        }
    }
    return suspect;
}

/// A restore or a salvage takes care of it, and not a repair of its own.
bool isLeftToBatches(const Finding& finding, bool mayRemove)
{
    if (needsRemoving(finding) && (mayRemove || finding.has(Trait::LostMarker))) {
        return true;
    }
    return finding.repair.verb == RepairVerb::Restore || finding.has(Trait::Replicas);
}

void reportUnmet(std::span<const Finding> findings, const FindingRepairRequest& wanted, bool mayRemove,
                 const std::function<void(const Error&)>& unmet)
{
    bool any = wanted.ids.empty();
    for (const std::string& id : wanted.ids) {
        std::optional<Text> why;
        bool repaired = false;
        for (const Finding& finding : findings) {
            if (finding.id == id) {
                const std::optional<Text> refusal =
                    isLeftToBatches(finding, mayRemove) ? std::nullopt : whyNotRepaired(finding, wanted);
                why = why ? why : refusal;
                repaired = repaired || !refusal;
                any = true;
            }
        }
        if (why && !repaired) {
            unmet(makeError(Errc::Refused, CORE_TEXT("core", "%1: %2"), {arg::name(id), arg::text(*why)}));
        }
    }
    if (!any) {
        unmet(makeError(Errc::Refused, CORE_TEXT("core", "none of the requested findings is present")));
    }
}

} // namespace

void useNamesOfLogDirs(std::vector<Finding>& findings, const Case& subject)
{
    for (Finding& finding : findings) {
        const std::string& prefix = subject.logDirs()[finding.logDir].path;
        for (std::string* const path : {finding.dir.empty() ? &finding.file : &finding.dir, &finding.lineOf}) {
            if (!prefix.empty() && (*path + '/').starts_with(prefix + '/')) {
                path->erase(0, prefix.size() + 1);
            }
        }
    }
}

CaseRepair::CaseRepair(const Case& subject, Assessment found, Scope scope, const RunContext& context,
                       const RepairEvents& events)
    : subject_(subject)
    , scope_(scope)
    , context_(context)
    , events_(events)
    , now_(subject)
    , findings_(std::move(found.findings))
    , accounts_(indexOf(std::move(found.accounts)))
    , surveys_(std::move(found.replicas))
{
    useNamesOfLogDirs(findings_, subject);
    if (scope == Scope::OneDirectory) {
        workOf(subject.indexOf());
    }
}

Status CaseRepair::takeRequest(const RepairRequest& request)
{
    const auto& copies = subject_.logDirs()[subject_.indexOf()].copies;
    request_ = request;
    if (copies) { // whoever names copies asks for those partitions, and is asked nothing
        request_.asksFirst = false;
        request_.partitions.clear();
        for (const auto& each : *copies) {
            request_.partitions.insert(each.first);
        }
    }
    const bool byName = !request.ids.empty();
    rules_.withCopies = copies != nullptr;
    rules_.aimed = byName || copies;
    rules_.restores = !byName || restoresFromReplicas(request);
    rules_.takesManual = !request.acceptLoss && (copies ? byName : byName || scope_ == Scope::OneDirectory);
    rules_.takesNotes = !request.acceptLoss && !copies;
    rules_.inPlace = request.output.empty();
    rules_.mayLose = !request.lossless && (request.acceptLoss || request_.asksFirst);
    tried_.clear();
    mayForceRecovery_.clear();
    changedLogs_ = correctedLogs_ = false;
    way_ = Way::Findings;
    if (events_.unmet) {
        reportUnmet(findings_, findingRequest(), request.acceptLoss, events_.unmet);
    }
    return copies ? surveyWithCopies(now_, request_.partitions, surveys_) : Done{};
}

Status CaseRepair::apply(const RepairRequest& request)
{
    if (Status read = takeRequest(request); !read) {
        return read;
    }
    for (int round = 0; round < kMostRounds; ++round) {
        const Result<Changed> changed = nextRound();
        if (!changed) {
            return changed.error();
        }
        if (changed.value().empty()) {
            break;
        }
        if (Status assessed = assessAgain(changed.value()); !assessed) {
            return assessed;
        }
    }
    if (Status safe = guardRecoveries(); !safe) {
        return safe;
    }
    if (context_.stopRequested()) {
        return Error{Errc::Cancelled, "planning was cancelled"};
    }
    if (!rules_.aimed) {
        explainWhatStays();
    }
    for (const SurveyedPartition& surveyed : surveys_) { // a correction alone must not hide that mistake
        const std::string& dir = surveyed.partition.name;
        if (const std::optional<Error> wrong = rules_.withCopies ? wrongCopyAmong(surveyed) : std::nullopt;
            wrong && !refusal(dir)) {
            workOf(surveyed.partition.replicas.front().logDir)
                .omit(dir, {{}, {}, sentence(CORE_TEXT("core", "%1."), {arg::error(*wrong)})});
        }
    }
    return Done{};
}

Result<CaseRepair::Changed> CaseRepair::nextRound()
{
    using enum Way;
    surveyed_ = SurveyIndex(surveys_);
    surveyLoneReplicas();
    for (const Way way : {Corrections, Lossless, Bits, Remote, Findings, Lossy, Salvage, Rest, Gaps}) {
        if (needsAcceptedLoss(way) && !request_.acceptLoss) {
            break;
        }
        way_ = way;
        Result<Changed> changed = repairsFindings(way) ? repairFindings()
                                  : way == Salvage     ? salvage()
                                  : way == Gaps        ? giveUpGaps()
                                                       : restoreReplicas(way);
        if (!changed || !changed.value().empty()) {
            changedLogs_ = changedLogs_ || (!repairsFindings(way) && way != Gaps);
            return changed;
        }
    }
    return Changed();
}

std::optional<Error> CaseRepair::unusedCopies() const
{
    if (!rules_.withCopies || changedLogs_ || correctedLogs_) {
        return std::nullopt;
    }
    const SurveyedPartition& first = surveys_.front();
    if (refusal()) {
        return refusal();
    }
    // An earlier step of a printed procedure may have done the work.
    const bool doneBefore = request_.lossless && surveys_.size() == 1 && isAsCompleteAsCopies(first);
    // A loss at the end of a log is accepted by changing other files, and a gap by an entry in the journal.
    const bool hasLoss = !work_.begin()->second.isEmpty() || isLostInCopies(first);
    const bool accepted =
        request_.acceptLoss && hasLoss && std::ranges::none_of(first.comparison.needs, &ReplicaNeeds::otherTopic);
    return doneBefore || accepted ? std::nullopt : std::optional(nothingToRestore(first));
}

std::optional<Error> CaseRepair::refusal(const std::string& dir) const
{
    const auto found =
        std::ranges::find_if(refusals_, [&dir](const auto& each) { return dir.empty() || each.first.second == dir; });
    return found == refusals_.end() ? std::nullopt : std::optional(found->second);
}

std::optional<Error> CaseRepair::refusalApartFromBits() const
{
    for (const auto& [replica, why] : refusals_) {
        if (!keptForBits_.contains(replica)) {
            return why;
        }
    }
    return std::nullopt;
}

bool CaseRepair::isNamed(const Finding& finding) const
{
    return request_.ids.empty() || request_.ids.contains(finding.id);
}

/// Root files are only in reach of a request that names no partition.
bool CaseRepair::isInReach(const std::string& dir) const
{
    return request_.partitions.empty() || (!dir.empty() && request_.partitions.contains(dir));
}

bool CaseRepair::isAsked(std::size_t logDir, const std::string& dir) const
{
    const CaseLogDir& at = subject_.logDirs()[logDir];
    if (!isInReach(dir)) {
        return false;
    }
    return dir.empty() ? !at.views.empty() : at.viewOf(dir) != nullptr && !lacksSegments(subject_, logDir, dir);
}

bool CaseRepair::mayChangeLog(const Replica& replica) const
{
    return !replica.second.empty() && isAsked(replica.first, replica.second) &&
           !subject_.brokerOf(replica.first).running;
}

bool CaseRepair::isFirstTry(const Replica& replica, Way way)
{
    return tried_.emplace(replica, way).second;
}

LogDirWork& CaseRepair::workOf(std::size_t logDir)
{
    const CaseLogDir& at = subject_.logDirs()[logDir];
    const bool single = scope_ == Scope::OneDirectory && at.onlyDirs() && at.onlyDirs()->size() == 1;
    return work_.try_emplace(logDir, subject_, at.directory, !single).first->second;
}

Settings CaseRepair::settingsOf(const Replica& replica) const
{
    const std::optional<PartitionDirName> name = parsePartitionDirName(replica.second);
    const Broker& broker = now_.brokerOf(replica.first);
    return name ? broker.settingsOf(name->topic) : broker.settings;
}

/// Its own repairs would then destroy what proves the damage, such as an index or a checkpoint beyond the log end.
bool CaseRepair::awaitsRestore(const Replica& replica) const
{
    const SurveyedPartition* const surveyed = surveyed_.find(replica);
    if (surveyed == nullptr || surveyed->files.size() == 1) {
        return false;
    }
    const std::size_t own = replicaIn(*surveyed, replica.first);
    if (needsRestoring(surveyed->partition, surveyed->comparison, own) || mayLackWhatOnlyOthersHave(*surveyed, own)) {
        return true;
    }
    return rules_.withCopies && wrongCopyAmong(*surveyed);
}

bool CaseRepair::mayLoseAny(const Finding& finding) const
{
    if (!rules_.mayLose || !isNamed(finding)) {
        return false;
    }
    return request_.acceptLoss || unseenReplicasOf(subject_, finding).value_or(std::vector<std::int32_t>()).empty();
}

/// A broker that is not here may have what these replicas lack, so giving that up must be asked for by name.
AllowedLoss CaseRepair::allowedLoss(const SurveyedPartition& surveyed) const
{
    const PartitionReplicas& partition = surveyed.partition;
    const bool allRead = !partition.assignment || partition.isComplete();
    if (request_.lossless) {
        return AllowedLoss::None;
    }
    if (request_.acceptLoss || (request_.asksFirst && allRead)) {
        return AllowedLoss::Any;
    }
    return surveyed.files.size() > 1 && (allRead || rules_.aimed) ? AllowedLoss::CorruptBytes : AllowedLoss::None;
}

/// The assessment only compares partitions of which it has several replicas.
void CaseRepair::surveyLoneReplicas()
{
    std::set<Replica> wanted;
    for (const Finding& finding : findings_) {
        const Replica replica{finding.logDir, finding.partition()};
        const bool lostItsEnd = request_.acceptLoss && isProblem(finding) &&
                                finding.has(Trait::CorruptLog | Trait::MissingRecords | Trait::BeyondLogEnd);
        const bool removes =
            needsRemoving(finding) && (finding.has(Trait::LostMarker) ? isNamed(finding) : mayLoseAny(finding));
        if ((lostItsEnd ? isNamed(finding) : removes) && mayChangeLog(replica)) {
            wanted.insert(replica);
        }
    }
    addSurveys(std::move(wanted));
}

Result<CaseRepair::Changed> CaseRepair::restoreReplicas(Way way)
{
    Changed changed;
    auto suspect = suspectSegments(findings_);
    for (SurveyedPartition& surveyed : surveys_) {
        const AllowedLoss allowed = way == Way::Lossy ? allowedLoss(surveyed) : AllowedLoss::None;
        const bool alone = surveyed.files.size() == 1;
        const bool applies = way == Way::Lossless || allowed != AllowedLoss::None;
        if (!applies || !(alone || rules_.restores)) {
            continue;
        }
        // A marker that other files prove needs no other replica either.
        const bool asSurveyed = surveyed.partition.noOtherCopies;
        surveyed.partition.noOtherCopies = asSurveyed || allowed == AllowedLoss::Any || alone;
        const std::vector<ReplicaState>& replicas = surveyed.partition.replicas;
        std::vector<std::size_t> longestFirst(surveyed.comparison.needs.size());
        std::iota(longestFirst.begin(), longestFirst.end(), std::size_t{0});
        std::ranges::stable_sort(longestFirst, std::greater(), [&](std::size_t i) { return replicas[i].end; });
        for (const std::size_t i : longestFirst) {
            const Replica replica{replicas[i].logDir, surveyed.partition.name};
            const bool asked = !replicas[i].isCopy() && isAsked(replica.first, replica.second);
            if (!asked || !needsRestoring(surveyed.partition, surveyed.comparison, i) || !isFirstTry(replica, way)) {
                continue;
            }
            RestoreRequest request{surveyed, i, settingsOf(replica), allowed};
            if (const std::vector<Segment>& segments = surveyed.files[i].files.segments; !segments.empty()) {
                for (const std::optional<Offset>& segment : suspect[replica]) {
                    request.suspect.insert(segment.value_or(segments.back().base));
                }
            }
            const Result<bool> restored = restore(std::move(request), changed);
            if (!restored) {
                return restored.error();
            }
            if (restored.value()) {
                changed.insert(replica);
                // Once it is whole, its keys may contradict the donor from which the next one would be copied.
                if (way == Way::Lossless && replicas[i].facts.wasCleaned()) {
                    break;
                }
            }
        }
        surveyed.partition.noOtherCopies = asSurveyed;
    }
    return changed;
}

std::optional<Error> CaseRepair::obstacleToRestore(const SurveyedPartition& surveyed,
                                                   const std::vector<std::size_t>& toChange, AllowedLoss allowed) const
{
    if (rules_.withCopies) { // the plan's preconditions tell whether the broker is running
        return request_.acceptLoss ? wrongCopyAmong(surveyed) : std::nullopt;
    }
    for (const std::size_t i : toChange) {
        if (surveyed.partition.replicas[i].running) {
            return makeError(Errc::Refused, CORE_TEXT("core", "the broker of %1 is running"),
                             {arg::path(surveyed.files[i].shown)});
        }
    }
    if (const auto first = replicaWithWrongHeaders(surveyed); first && allowed != AllowedLoss::None) {
        return makeError(Errc::Refused,
                         CORE_TEXT("core", "%1 has batches with a valid CRC and a wrong header, which may hold "
                                           "the missing records"),
                         {arg::path(surveyed.files[*first].shown)});
    }
    return std::nullopt;
}

Result<bool> CaseRepair::restore(RestoreRequest request, Changed& changed)
{
    const SurveyedPartition& surveyed = request.surveyed;
    const std::size_t replica = request.replica;
    const Replica at{surveyed.partition.replicas[replica].logDir, surveyed.partition.name};
    LogDirWork& work = workOf(at.first);
    // The brokers of copies are out of reach, so the plan only says how to lower their log start.
    const SpreadLogStart spread =
        rules_.withCopies ? SpreadLogStart() : spreadLogStart(surveyed, replica).value_or(SpreadLogStart());
    std::vector<Replica> adopters;
    for (const std::size_t i : spread.adopters) {
        if (const std::size_t place = surveyed.partition.replicas[i].logDir; isAsked(place, at.second)) {
            adopters.emplace_back(place, at.second);
        }
    }
    request.lowersLogStart =
        !rules_.withCopies && adopters.size() == spread.adopters.size() && surveyed.partition.isComplete();
    std::vector<std::size_t> toChange = spread.adopters;
    toChange.insert(toChange.begin(), replica);
    std::optional<Error> obstacle = obstacleToRestore(surveyed, toChange, request.allowed);

    // --accept-loss has restored every bit that it can before it gives anything up.
    const bool bitsWereTried = request_.acceptLoss && way_ == Way::Lossy;
    keptForBits_.erase(at);
    if (!obstacle && !bitsWereTried) {
        const Result<std::optional<Error>> forBit = refusalForFlippedBit(surveyed, replica, context_);
        if (!forBit) {
            return forBit.error();
        }
        obstacle = forBit.value();
        if (obstacle) {
            keptForBits_.insert(at);
        }
    }

    Result<RepairOutcome> outcome = obstacle ? *obstacle : restoreReplica(work.stage(), request, context_);
    if (!outcome) {
        if (outcome.error().code != Errc::Refused) {
            return outcome.error();
        }
        if (surveyed.files.size() > 1 || request.allowed != AllowedLoss::None) {
            work.leaveOut(at.second, outcome.error());
            refusals_.insert_or_assign(at, outcome.error());
        }
        return false;
    }
    refusals_.erase(at);
    if (events_.restored) {
        events_.restored(surveyed, replica);
    }
    for (const Replica& adopter : adopters) {
        LogDirWork& its = workOf(adopter.first);
        Result<RepairOutcome> lowered = lowerLogStart(its.stage(), at.second, spread, settingsOf(adopter), context_);
        if (!lowered) {
            return lowered.error();
        }
        its.add(at.second, std::move(lowered).value());
        changed.insert(adopter);
    }
    return work.add(at.second, std::move(outcome).value());
}

FindingRepairRequest CaseRepair::findingRequest() const
{
    const bool takesAll = way_ == Way::Rest || (rules_.takesManual && !changedLogs_);
    FindingRepairRequest wanted{.ids = request_.ids, .lossless = corrects(way_) || request_.lossless || !takesAll};
    wanted.topicId = request_.topicId.empty() ? std::nullopt : std::optional(request_.topicId);
    // A bit that is very likely right is better than a lost batch, but a batch from another replica is certain.
    wanted.restoreBits = request_.restoreBits || (way_ == Way::Bits && rules_.mayLose);
    wanted.downgrade = request_.downgrade && way_ == Way::Findings;
    return wanted;
}

/// Whether the way in hand is for this finding.
bool CaseRepair::isTaken(const Finding& finding) const
{
    const bool takesNotes = rules_.takesNotes && !changedLogs_;
    const bool counts = request_.ids.contains(finding.id) || (takesNotes ? !finding.harmless : isProblem(finding));
    if (!counts || subject_.logDirs()[finding.logDir].views.empty()) {
        return false;
    }
    if (!isAsked(finding.logDir, finding.partition()) && !(finding.dir.empty() && isInReach({}))) {
        return false;
    }
    if (lastUploadedOffset(finding)) {
        return rules_.inPlace && way_ == (isCorruptButUploaded(finding) ? Way::Remote : Way::Corrections);
    }
    switch (way_) {
    case Way::Remote:
        return false;
    case Way::Corrections:
        return mayHaveFlippedBits(finding) ? request_.restoreBits : misleadsOthers(finding) || isMisdirected(finding);
    case Way::Bits:
        return isMisdirected(finding) || (mayHaveFlippedBits(finding) && rules_.mayLose);
    case Way::Rest:
        return costsNoRecord(finding) && finding.repair.verb != RepairVerb::Restore;
    default:
        return finding.repair.verb != RepairVerb::Restore;
    }
}

Result<CaseRepair::Changed> CaseRepair::repairFindings()
{
    // The topic IDs are right then, and advice to replace them would contradict the fix of the metadata log.
    const bool keepsTopicIds =
        request_.topicId.empty() && request_.ids.empty() &&
        std::ranges::any_of(findings_, [](const Finding& finding) { return finding.has(Trait::ConcernsBroker); });
    std::map<std::size_t, std::map<std::string, std::vector<Finding>>> all;
    std::set<std::size_t> troubled;
    if (scope_ == Scope::OneDirectory && way_ == Way::Findings) {
        troubled.insert(subject_.indexOf());
    }
    for (const Finding& finding : findings_) {
        const bool named = request_.ids.contains(finding.id);
        if (!isTaken(finding) || (keepsTopicIds && finding.has(Trait::ForeignTopicId))) {
            continue;
        }
        all[finding.logDir][finding.partition()].push_back(finding);
        const bool mayRun = scope_ == Scope::OneDirectory || !subject_.brokerOf(finding.logDir).running;
        if ((request_.ids.empty() ? isProblem(finding) : named) && mayRun) {
            troubled.insert(finding.logDir);
        }
    }
    Changed changed;
    for (const std::size_t logDir : troubled) {
        if (const Status done = repairFindingsOf(logDir, all[logDir], changed); !done) {
            return done.error();
        }
    }
    return changed;
}

Status CaseRepair::repairFindingsOf(std::size_t logDir, std::map<std::string, std::vector<Finding>>& byDir,
                                    Changed& changed)
{
    const std::vector<Finding> ofRoot = byDir[""];
    if (std::ranges::any_of(ofRoot, isAboutEveryPartition)) {
        const Result<LogDirListing> listing = listLogDir(*now_.logDirs()[logDir].directory);
        if (!listing) {
            return listing.error();
        }
        for (const std::string& dir : listing.value().partitionDirs) {
            std::ranges::copy_if(ofRoot, std::back_inserter(byDir[dir]), isAboutEveryPartition);
        }
    }
    for (auto& [dir, findings] : byDir) {
        const Replica replica{logDir, dir};
        if ((!dir.empty() && !isAsked(logDir, dir)) || !isFirstTry(replica, way_)) {
            continue;
        }
        // Files that are derived from wrong batches would confirm them. The repair of the batches rebuilds those.
        if (std::ranges::any_of(findings, isMisdirected)) {
            std::erase_if(findings, [](const Finding& each) {
                return each.has(kOfDerivedFiles | Trait::CorruptLog | Trait::CorruptHeader | Trait::BeyondLogEnd) &&
                       !isMisdirected(each);
            });
        }
        if (std::ranges::any_of(findings, [](const Finding& each) { return each.has(Trait::ShownByIndexes); })) {
            std::erase_if(findings, [this](const Finding& each) {
                return each.has(Trait::OffsetIndex | Trait::TimeIndex) && !request_.ids.contains(each.id);
            });
        }
        if (request_.lossless && request_.ids.empty() && hasCorruptAcknowledgedEnd(findings)) {
            std::erase_if(findings,
                          [](const Finding& each) { return each.has(Trait::BeyondLogEnd | Trait::CorruptTail); });
        }
        if (awaitsRestore(replica)) {
            std::erase_if(findings, [this](const Finding& each) {
                // Rebuilt from a log with a gap, these files would be false witnesses of its transactions.
                const bool named = request_.ids.contains(each.id) && !each.has(Trait::TxnIndex | Trait::Snapshot);
                const bool provenByCrc = corrects(way_) && each.has(Trait::CorruptLog | Trait::WrongCrc);
                return isCorruptButUploaded(each) || (!provenByCrc && !named);
            });
        }
        FindingRepairRequest wanted = findingRequest();
        wanted.settings = settingsOf(replica);
        sortFindings(findings);
        Result<RepairOutcome> outcome = core::repairFindings(workOf(logDir).stage(), dir, findings, wanted, context_);
        const bool mustKeepAll = wanted.lossless && !request_.acceptLoss;
        if (outcome && mustKeepAll && !outcome.value().transactions.empty()) {
            return makeError(Errc::Refused, CORE_TEXT("core", "%1 Nothing was changed"),
                             {arg::text(outcome.value().transactions.front().consequence)});
        }
        if (Status kept = keep(replica, std::move(outcome), changed); !kept) {
            return kept;
        }
    }
    return Done{};
}

/// Adds a repair to the plan, or notes why it was refused.
Status CaseRepair::keep(const Replica& replica, Result<RepairOutcome> outcome, Changed& changed)
{
    LogDirWork& work = workOf(replica.first);
    if (!outcome && outcome.error().code != Errc::Refused) {
        return outcome.error();
    }
    if (!outcome) {
        work.leaveOut(replica.second, outcome.error());
        refusals_.insert_or_assign(replica, outcome.error());
    } else if (work.add(replica.second, std::move(outcome).value(), repairsFindings(way_))) {
        changed.insert(replica);
        mayForceRecovery_.insert(replica.first);
        if (changesLogs(way_)) { // a refused restore may no longer be needed, and is tried again if it is
            refusals_.erase(replica);
        }
    }
    return Done{};
}

/// For what a restore cannot remove, such as a batch with a valid CRC that does not decode.
Result<CaseRepair::Changed> CaseRepair::salvage()
{
    Changed changed;
    for (const Finding& finding : findings_) {
        const Replica replica{finding.logDir, finding.partition()};
        const bool torn = request_.acceptLoss && finding.has(Trait::CorruptTail) && !finding.harmless;
        const bool wanted = (needsRemoving(finding) || torn) && mayLoseAny(finding);
        if (!wanted || !mayChangeLog(replica)) {
            continue;
        }
        if (awaitsRestore(replica) || !isFirstTry(replica, Way::Salvage)) {
            continue;
        }
        const SurveyedPartition* const surveyed = surveyed_.find(replica);
        // With copies it is the last resort: they have restored nothing, and are damaged in the same place.
        const auto isLastResort = [&] { return !changedLogs_ && surveyed != nullptr && isLostInCopies(*surveyed); };
        if (rules_.withCopies && !isLastResort()) {
            continue;
        }
        Result<RepairOutcome> outcome =
            salvageLog(workOf(replica.first).stage(), replica.second,
                       {.settings = settingsOf(replica),
                        .witnesses = surveyed != nullptr ? witnessesOf(*surveyed) : MarkerWitnesses()},
                       context_);
        if (const Status kept = keep(replica, std::move(outcome), changed); !kept) {
            return kept.error();
        }
    }
    return changed;
}

/// No file changes. The journal tells later checks that these offsets are no longer a problem.
CaseRepair::Changed CaseRepair::giveUpGaps()
{
    Changed changed;
    if (!rules_.inPlace) {
        return changed;
    }
    for (const Finding& finding : findings_) {
        const Replica replica{finding.logDir, finding.partition()};
        const auto account = accounts_.find(replica);
        if (!showsGap(finding) || account == accounts_.end() || !mayChangeLog(replica)) {
            continue;
        }
        if (refusal(replica.second) || awaitsRestore(replica) || !isFirstTry(replica, Way::Gaps)) {
            continue;
        }
        for (const AccountRange& range : account->second.ranges) {
            if (isGapWithoutCopy(range)) {
                workOf(replica.first).lost().push_back({range.offsets.from, range.offsets.to, 0, 0, replica.second});
                changed.insert(replica);
            }
        }
    }
    return changed;
}

void CaseRepair::explainWhatStays()
{
    std::set<Replica> explained;
    for (const Finding& finding : findings_) {
        const Replica replica{finding.logDir, finding.partition()};
        if (!isProblem(finding) || !asksForRepair(finding) || !isAsked(replica.first, replica.second)) {
            continue;
        }
        const auto unseen = needsRemoving(finding) || provesMissingRecords(finding)
                                ? unseenReplicasOf(subject_, finding)
                                : std::nullopt;
        if (unseen && !unseen->empty() && explained.insert(replica).second) {
            workOf(replica.first)
                .omit(replica.second,
                      {{},
                       replica.second,
                       sentence(CORE_TEXT("core", "The missing records may be intact on %1. Add that log dir to the "
                                                  "paths, or a copy of the partition with --replica."),
                                {arg::text(nodesPhrase(*unseen))})});
        } else if (scope_ != Scope::OneDirectory && !workOf(replica.first).hasOmissions(replica.second) &&
                   explained.insert(replica).second) {
            const Text why = subject_.brokerOf(replica.first).running
                                 ? sentence(CORE_TEXT("core", "The broker is running."))
                                 : whyLeft(finding);
            workOf(replica.first)
                .omit(replica.second,
                      {finding.segment, replica.second,
                       sentence(CORE_TEXT("core", "%1: %2"), {arg::words(finding.id), arg::text(why)})});
        }
    }
}

const ReplicaNeeds* needsAmongPeers(const Finding& finding, std::span<const SurveyedPartition> surveys)
{
    const std::string dir = lastName(finding.partition());
    for (const SurveyedPartition& each : surveys) {
        if (each.files.size() > 1 && isSurveyOf(each, finding.logDir, dir)) {
            return &each.comparison.needs[replicaIn(each, finding.logDir)];
        }
    }
    return nullptr;
}

bool restoresFromReplicas(const RepairRequest& request)
{
    return std::ranges::any_of(request.ids,
                               [](const std::string& id) { return FindingSet{Trait::Replicas}.contains(id); });
}

} // namespace core
