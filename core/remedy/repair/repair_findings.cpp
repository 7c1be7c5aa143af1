#include "core/remedy/repair/repair_findings.h"

#include <algorithm>
#include <functional>
#include <map>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/diagnosis/catalogue/check_row.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/incidents/incident.h"
#include "core/format/file_name.h"
#include "core/remedy/repair/repair_markers.h"
#include "core/remedy/repair/repair_rotated.h"
#include "core/remedy/repair/repair_steps.h"
#include "core/remedy/repair/tiered_epochs.h"

namespace core {

namespace {

constexpr Sentence kGiveTopicId{
    TR("partition.metadata has two lines, \"version: 0\" and \"topic_id: ID\". The cluster assigns the "
       "topic ID: copy it from another replica and pass it with --topic-id.")};
constexpr Sentence kNormal{TR("This is normal, so there is nothing to repair.")};

bool restoresBits(const Finding& finding, const FindingRepairRequest& request)
{
    return request.restoreBits && finding.has(Trait::WrongCrc) && finding.segment;
}

/// Empty if the user has given none, and no file has it.
std::string topicIdToWrite(const Finding& finding, const FindingRepairRequest& request)
{
    return request.topicId.value_or(finding.evidence.find("proposedTopicId").value_or(TextArg()).text);
}

class FindingRepair {
public:
    FindingRepair(RepairWork& work, std::span<const Finding> findings, const FindingRepairRequest& request)
        : work_(work)
        , request_(request)
    {
        for (const Finding& finding : findings) {
            if (wants(finding)) {
                findings_.push_back(&finding);
            }
        }
    }

    void run()
    {
        if (request_.downgrade && work_.dir().empty()) {
            removeDirectoryIdStep(work_);
        }
        restoreBits();
        if (renameSegments()) {
            rootFiles(); // these repairs do not depend on offsets
            names();
            attemptOnce(RepairVerb::Permissions, permissionsStep);
            metadata();
            return;
        }
        propose();
        rootFiles();
        if (work_.dir().empty() || findings_.empty()) {
            return;
        }
        clean();
        if (gone_) {
            return;
        }
        attemptOnce(RepairVerb::FinishSwap, finishSwapStep);
        names();
        attemptOnce(RepairVerb::Permissions, permissionsStep);
        patchHeaders();
        dropRepeats();
        cutTails();
        split();
        rebuildIndexes();
        rebuildProducers();
        leaderEpochs();
        checkpoints();
        metadata();
        attemptOnce(RepairVerb::ModifiedTime, modifiedTimesStep);
        handOver();
    }

private:
    bool wants(const Finding& finding) const
    {
        const std::string& dir = finding.partition();
        if (!asksForRepair(finding) || (!dir.empty() && dir != work_.dir())) {
            return false;
        }
        if (!request_.ids.empty() && !request_.ids.contains(finding.id)) {
            return false;
        }
        if (!request_.lossless || isCorrection(finding)) {
            return true;
        }
        const bool givenId = request_.topicId && finding.repair.verb == RepairVerb::PartitionMetadata &&
                             !finding.has(Trait::ForeignTopicId);
        const bool named = (givenId || !request_.ids.empty()) && finding.repair.loses.empty();
        return named || restoresBits(finding, request_);
    }

    /// Those of the partition dir, or of what root files say about it.
    std::vector<const Finding*> with(RepairVerb verb) const
    {
        std::vector<const Finding*> some;
        std::ranges::copy_if(findings_, std::back_inserter(some), [verb](const Finding* finding) {
            return finding->repair.verb == verb && !isOfRoot(*finding);
        });
        return some;
    }

    /// About a root file, or a directory that is no partition, as a whole.
    static bool isOfRoot(const Finding& finding)
    {
        const RepairVerb verb = finding.repair.verb;
        const bool ofPartitions = verb == RepairVerb::RebuildIndexes || verb == RepairVerb::HandOver;
        return finding.dir.empty() && finding.lineOf.empty() && !ofPartitions;
    }

    void rootFiles()
    {
        for (const Finding* finding : findings_) {
            if (isOfRoot(*finding)) {
                attempt(*finding, [&] { rootFile(*finding); });
            }
        }
    }

    void rootFile(const Finding& finding)
    {
        switch (finding.repair.verb) {
        case RepairVerb::Checkpoint:
            if (isAmong(finding.id, kCleanerPointLeftBehind)) {
                dropMovedPartitionsStep(work_, finding.file, finding.sentence);
            } else {
                rewriteCheckpointStep(work_, finding.file);
            }
            break;
        case RepairVerb::Clean:
            cleanRootStep(work_, finding.file);
            break;
        case RepairVerb::Names:
            if (const std::optional<TextArg> name = finding.evidence.find("formerName")) {
                work_.rename(finding.file, name->text, sentence(TR("Rename it to %1"), {arg::name(name->text)}),
                             finding.sentence);
            } else {
                moveOutStep(work_, finding.file, finding.sentence);
            }
            break;
        case RepairVerb::Permissions:
            if (finding.file.empty()) {
                tell(finding,
                     {{TR("Repairs do not change the log directory itself: run chown and chmod on it manually.")}});
            } else {
                lockPermissionsStep(work_);
            }
            break;
        default:
            break;
        }
    }

    void tell(const Finding& finding, const Text& why)
    {
        work_.omit(finding.segment, finding.file, problemWithReason(finding, why));
    }

    /// In a list of planned changes, advice would read as a further step. It is the answer only if it was asked for.
    void leave(const Finding& finding) { tell(finding, request_.ids.empty() ? whyLeft(finding) : finding.repair.how); }

    /// A refusal concerns this step alone.
    void attempt(const Finding& finding, const std::function<void()>& step)
    {
        work_.stopIfAsked();
        try {
            step();
        } catch (const Error& error) {
            if (error.code != Errc::Refused) {
                throw;
            }
            tell(finding, sentence(TR("%1."), {arg::error(error)}));
        }
    }

    /// For a step that deals with all findings of its verb at once.
    void attemptOnce(RepairVerb verb, void (*step)(RepairWork&))
    {
        const std::vector<const Finding*> asked = with(verb);
        if (!asked.empty()) {
            attempt(*asked.front(), [&] { step(work_); });
        }
    }

    void restoreBits()
    {
        for (const Finding* finding : std::vector(findings_)) { // also in the metadata log, which is never salvaged
            if (restoresBits(*finding, request_)) {
                attempt(*finding, [&] {
                    if (restoreBitsStep(work_, *finding->segment)) {
                        std::erase(findings_, finding);
                    }
                });
            }
        }
        if (request_.restoreBits && with(RepairVerb::Salvage).empty()) {
            std::erase_if(findings_, [](const Finding* finding) { return finding->has(Trait::SkippedByRecovery); });
        }
    }

    /// A wrong name makes valid indexes, snapshots and checkpoints look wrong, so a rename voids the other findings.
    bool renameSegments()
    {
        bool renamed = false;
        for (const Finding* finding : with(RepairVerb::Names)) {
            if (finding->has(Trait::WrongBaseOffset) && finding->segment) {
                attempt(*finding, [&] {
                    renameSegmentStep(work_, *finding->segment);
                    renamed = true;
                });
                std::erase(findings_, finding);
            }
        }
        if (renamed && !findings_.empty()) {
            work_.omit(
                {}, {},
                sentence(
                    TR("The other findings may result from the wrong segment name. Check again after this repair.")));
        }
        return renamed;
    }

    void propose()
    {
        for (const Finding* finding : findings_) {
            if (finding->repair.verb == RepairVerb::Propose && (isProblem(*finding) || !request_.ids.empty())) {
                leave(*finding);
            }
        }
        for (const Finding* finding : with(RepairVerb::Salvage)) {
            leave(*finding);
        }
        if (!std::ranges::all_of(with(RepairVerb::Salvage),
                                 [](const Finding* each) { return hasOneFlippedBit(*each); })) {
            work_.omit({}, {}, corruptDataStaysSentence());
        }
    }

    void clean()
    {
        CleanRequest request;
        request.settings = request_.settings;
        for (const Finding* finding : with(RepairVerb::Clean)) {
            if (const std::optional<Offset> last = lastUploadedOffset(*finding)) {
                attempt(*finding, [&] {
                    dropUploadedStep(work_, *last);
                    work_.omit({}, {}, remoteSegmentsWereNotRead());
                });
                continue;
            }
            if (finding->file.empty()) { // the directory as a whole
                attempt(*finding, [&] {
                    moveOutStep(work_, finding->dir, finding->sentence);
                    gone_ = true;
                    if (finding->has(Trait::ForeignTopicId)) {
                        // A line with 0 still shows that the replica belongs here.
                        setCheckpointLine(work_, kHighWatermarkFile, Offset{}, finding->sentence);
                        for (const char* const file : {kRecoveryPointFile, kLogStartFile, kCleanerPointFile}) {
                            setCheckpointLine(work_, file, std::nullopt, finding->sentence);
                        }
                    }
                });
                if (gone_) {
                    return;
                }
                continue;
            }
            request.files.insert(finding->file);
        }
        if (!request.files.empty()) {
            cleanStep(work_, request);
        }
    }

    void names()
    {
        std::vector<const Finding*> rotated;
        for (const Finding* finding : with(RepairVerb::Names)) {
            if (!finding->repair.automatic || !finding->segment) {
                attempt(*finding, [&] { fileNameStep(work_, finding->file); });
            } else if (isAmong(finding->id, kRotatedSegment)) {
                rotated.push_back(finding);
            } else {
                attempt(*finding, [&] { renameBackStep(work_, finding->file, *finding->segment); });
            }
        }

        // These come last, because a file that gets its name back changes the list of segments.
        std::optional<RotatedRepair> repair;
        for (const Finding* finding : rotated) {
            attempt(*finding, [&] { (repair ? *repair : repair.emplace(work_)).rejoin(*finding->segment); });
        }
    }

    void dropRepeats()
    {
        for (const Finding* finding : with(RepairVerb::DropRepeats)) {
            attempt(*finding, [&] { dropRepeatsStep(work_, *finding->segment); });
        }
    }

    void patchHeaders()
    {
        std::map<Offset, std::vector<HeaderPatch>> patches; // all of a log at once
        std::map<Offset, const Finding*> first;
        for (const Finding* finding : with(RepairVerb::PatchHeader)) {
            if (!finding->segment) {
                continue;
            }
            std::vector<HeaderPatch>& all = patches[*finding->segment];
            first.try_emplace(*finding->segment, finding);
            for (const HeaderPatch& patch : finding->repair.patches) {
                if (std::ranges::find(all, patch.filePos, &HeaderPatch::filePos) == all.end()) {
                    all.push_back(patch);
                }
            }
            if (finding->count > finding->repair.patches.size()) {
                tell(*finding, {{TR("The correct value of some fields is uncertain, or there are too "
                                    "many for one repair. Check again afterwards.")}});
            }
        }
        if (patches.empty()) {
            return;
        }
        const PartitionDir partition = work_.partition();
        std::map<Offset, std::vector<HeaderPatch>> patched;
        for (const auto& ofSegment : patches) {
            attempt(*first[ofSegment.first], [&] {
                patchStep(work_, partition, ofSegment.first, ofSegment.second);
                patched.insert(ofSegment);
            });
        }
        if (!patched.empty()) {
            attempt(*first[patched.begin()->first], [&] { rebuildAfterPatches(work_, patched); });
        }
    }

    void cutTails()
    {
        std::map<Offset, std::uint64_t> cuts;
        const Finding* last = nullptr;
        for (const Finding* finding : with(RepairVerb::Truncate)) {
            if (!finding->segment || finding->places.empty()) {
                leave(*finding);
                continue;
            }
            std::uint64_t& pos = cuts.try_emplace(*finding->segment, UINT64_MAX).first->second;
            pos = std::min(pos, finding->places.front().filePos);
            last = finding;
        }
        if (last != nullptr) {
            attempt(*last, [&] { cutTailsStep(work_, cuts); });
        }
    }

    void split()
    {
        const std::vector<const Finding*> asked = with(RepairVerb::Split);
        if (asked.empty()) {
            return;
        }

        // Each split simulates log recovery of the partition, so a large one gets only a few at a time.
        constexpr std::size_t kMostSegmentsRecovered = 5'000;
        const std::size_t mostSplits = 1 + kMostSegmentsRecovered / (1 + work_.partition().segments.size());
        std::set<Offset> done;
        for (const Finding* finding : asked) {
            if (!finding->segment || !done.insert(*finding->segment).second) {
                continue;
            }
            if (done.size() > mostSplits) {
                tell(*finding, {{TR("There are too many such segments for one repair. Check again "
                                    "afterwards.")}});
                return;
            }
            attempt(*finding, [&] {
                finding->has(Trait::TooLarge) ? splitBySizeStep(work_, *finding->segment)
                                              : splitStep(work_, *finding->segment);
            });
        }
    }

    void rebuildIndexes()
    {
        const PartitionDir partition = work_.partition();
        RebuildRequest request;
        request.settings = request_.settings;
        for (const Finding* finding : with(RepairVerb::RebuildIndexes)) {
            if (finding->segment) {
                request.segments.insert(*finding->segment);
            } else {
                addThoseWithoutIndex(request.segments);
            }
            distrustMarker(partition, *finding);
        }
        if (!request.segments.empty()) {
            rebuildStep(work_, request);
        }
    }

    void addThoseWithoutIndex(std::set<Offset>& segments) const
    {
        for (const Segment& segment : work_.partition().segments) {
            if (segment.log.size > 0 && (!segment.index || !segment.timeIndex)) {
                segments.insert(segment.base);
            }
        }
    }

    /// With the marker a start derives the log end from the last index entry of the active segment; where that was
    /// wrong, nothing else that the marker vouches for is to be believed.
    void distrustMarker(const PartitionDir& partition, const Finding& finding)
    {
        const Segment* const segment = finding.segment ? partition.segment(*finding.segment) : nullptr;
        const bool wasTrusted = finding.has(Trait::MisplacesLogEnd) && partition.root->cleanMarker;
        const bool isUnused = finding.has(Trait::Preallocated) && segment != nullptr && segment->log.size == 0;
        if (wasTrusted && !isUnused && segment != nullptr && segment->isActive()) {
            handOverFrom(*finding.segment);
        }
    }

    void rebuildProducers()
    {
        RebuildRequest request;
        request.settings = request_.settings;
        request.kinds.clear();
        for (const Finding* finding : with(RepairVerb::RebuildTxnIndex)) {
            request.kinds.insert(IndexKind::TxnIndex);
            if (finding->segment) {
                request.segments.insert(*finding->segment);
            }
        }
        if (!request.kinds.empty()) {
            rebuildStep(work_, request);
        }
        if (!with(RepairVerb::RebuildSnapshots).empty()) {
            request.kinds = {IndexKind::Snapshot};
            request.segments.clear();
            rebuildStep(work_, request);
        }
    }

    bool checkpointIsReadable() const
    {
        const PartitionDir partition = work_.partition();
        return partition.leaderEpochs && !partition.leaderEpochs->fault;
    }

    void leaderEpochs()
    {
        const std::vector<const Finding*> asked = with(RepairVerb::LeaderEpochs);
        if (asked.empty()) {
            return;
        }
        const bool fileWillDo = checkpointIsReadable() && std::ranges::all_of(asked, [](const Finding* finding) {
                                    return finding->has(Trait::EntriesSuffice);
                                });
        // Its refusal must stop the steps: with this file, a start deletes the segments in tiered storage.
        leaderEpochsStep(work_, fileWillDo ? EpochSource::File : EpochSource::Batches);
    }

    void checkpoints()
    {
        for (const Finding* finding : with(RepairVerb::Checkpoint)) {
            attempt(*finding, [&] { checkpoint(*finding); });
        }
    }

    void checkpoint(const Finding& finding)
    {
        const PartitionDir partition = work_.partition();
        const char* const file = checkRow(finding.id).resetsLineOf;
        const bool recoveryPoint = file != nullptr && std::string_view(file) == kRecoveryPointFile;
        if (recoveryPoint && !partition.segments.empty()) {
            setCheckpointLine(work_, file, partition.segments.front().base, finding.sentence);
        } else if (file != nullptr && !recoveryPoint) {
            setCheckpointLine(work_, file, std::nullopt, finding.sentence);
        } else {
            leave(finding);
        }
    }

    void metadata()
    {
        for (const Finding* finding : with(RepairVerb::PartitionMetadata)) {
            if (const std::string id = topicIdToWrite(*finding, request_); !id.empty()) {
                const Text why = request_.topicId ? sentence(TR("You specified this topic ID.")) : finding->sentence;
                attempt(*finding, [&] { partitionMetadataStep(work_, id, why); });
                continue;
            }
            tell(*finding, {kGiveTopicId});
        }
    }

    void handOverFrom(Offset from) { handOver_ = std::min(handOver_.value_or(from), from); }

    void handOver()
    {
        const PartitionDir partition = work_.partition();
        for (const Finding* finding : with(RepairVerb::HandOver)) {
            // A start that checks a damaged log cuts it at the damage, so that is only done when it is asked for.
            if (finding->has(Trait::SkippedByRecovery) && request_.ids.empty()) {
                leave(*finding);
            } else if (finding->segment) {
                handOverFrom(*finding->segment);
            } else if (!partition.segments.empty() && finding->severity != Severity::Info) {
                handOverFrom(partition.segments.back().base);
            }
        }
        if (handOver_ && request_.ids.empty()) {
            if (const std::optional<Text> hang = orThrow(whyRecoveryBlocksConsumers(partition, work_.run()))) {
                work_.omit({}, {}, sentence(TR("Log recovery is not forced. %1"), {*hang}));
                handOver_.reset();
            }
        }
        if (handOver_) {
            handOverStep(work_, *handOver_);
        }
        warnOfDamage();
    }

    /// The marker that kept a start from looking at damage is gone now.
    void warnOfDamage()
    {
        if (with(RepairVerb::Salvage).empty() || (!handOver_ && !work_.outcome().logChanged)) {
            return;
        }
        work_.omit({}, {},
                   {{TR("This plan leaves a corrupt batch in the log. If the broker starts before that "
                        "is repaired, log recovery truncates the log there.")}});
    }

    RepairWork& work_;
    const FindingRepairRequest& request_;
    std::vector<const Finding*> findings_;
    std::optional<Offset> handOver_;
    bool gone_ = false; // the directory is
};

} // namespace

bool asksForRepair(const Finding& finding)
{
    return finding.repair.verb != RepairVerb::None && !finding.harmless;
}

bool isCorrection(const Finding& finding)
{
    const Repair& repair = finding.repair;
    if (!repair.loses.empty()) {
        return false;
    }
    switch (repair.verb) {
    case RepairVerb::PatchHeader:
        return true;
    case RepairVerb::Names:
        return repair.automatic || finding.has(Trait::WrongBaseOffset);
    case RepairVerb::PartitionMetadata:
        return isProblem(finding) && finding.evidence.find("proposedTopicId");
    default:
        return repair.automatic;
    }
}

std::optional<Offset> lastUploadedOffset(const Finding& finding)
{
    if (finding.repair.verb != RepairVerb::Clean) {
        return std::nullopt;
    }
    if (const std::optional<TextArg> last = finding.evidence.find("lastMissing")) {
        return Offset{last->number};
    }
    return finding.has(Trait::CorruptLog) ? finding.segment : std::nullopt;
}

bool isCorruptButUploaded(const Finding& finding)
{
    return finding.has(Trait::CorruptLog) && lastUploadedOffset(finding);
}

bool hasOneFlippedBit(const Finding& finding)
{
    return finding.count == 1 && mayHaveFlippedBits(finding);
}

bool mayHaveFlippedBits(const Finding& finding)
{
    return finding.has(Trait::WrongCrc) && finding.repair.verb == RepairVerb::Salvage &&
           (finding.count > 1 || finding.evidence.find("flippedBit"));
}

namespace {

/// Whether repairing other problems may end this one too. No repair changes a server log, but one may remove the cause
/// of a failure in it. Likewise, a log dir's checkpoints are no longer ahead of its logs once those are restored.
bool isSymptomOfOtherProblems(const Finding& finding)
{
    const bool isUncleanLogDir = finding.partition().empty() && finding.repair.verb == RepairVerb::HandOver;
    return finding.has(Trait::Logged) || isUncleanLogDir;
}

} // namespace

Text whyLeft(const Finding& finding)
{
    if (finding.count > 1 && mayHaveFlippedBits(finding)) {
        return sentence(
            TR("With --restore-bits, the repair recovers any of these batches that has a single flipped bit."));
    }
    if (hasOneFlippedBit(finding)) {
        return sentence(
            TR("The cause is a single flipped bit. With --restore-bits, the repair corrects it without any loss."));
    }
    if (isSymptomOfOtherProblems(finding)) {
        return sentence(TR("After this repair, run seglens check again to see whether the problem remains."));
    }
    return sentence(TR("Run seglens check for the steps that fix this."));
}

Text problemWithReason(const Finding& finding, const Text& reason)
{
    // The id is there to be passed to --finding, which repairs nothing that was only logged.
    if (finding.has(Trait::Logged)) {
        return sentence(TR("%1. %2"), {findingTitle(finding), reason});
    }
    return sentence(TR("%1 (%2). %3"), {findingTitle(finding), arg::words(finding.id), reason});
}

Text corruptDataStaysSentence()
{
    return sentence(TR("The corrupt data stays in the log. Restore its records from another replica "
                       "with --replica, or discard them with --accept-loss."));
}

std::optional<Text> whyNotRepaired(const Finding& finding, const FindingRepairRequest& request)
{
    if (!asksForRepair(finding)) {
        return Text{kNormal};
    }
    if (restoresBits(finding, request)) {
        return std::nullopt;
    }
    switch (finding.repair.verb) {
    case RepairVerb::Propose:
    case RepairVerb::Restore:
    case RepairVerb::Salvage:
        return finding.repair.how;
    case RepairVerb::PartitionMetadata:
        return topicIdToWrite(finding, request).empty() ? std::optional(Text{kGiveTopicId}) : std::nullopt;
    default:
        return std::nullopt;
    }
}

Result<RepairOutcome> repairFindings(const RepairStage& logDir, const std::string& dir,
                                     std::span<const Finding> findings, const FindingRepairRequest& request,
                                     const RunContext& context)
{
    if (const auto entry = logDir.overlay()->find(dir); !dir.empty() && entry && !entry.value()) {
        return makeRepair(logDir, {}, request.settings, context, [](RepairWork&) {}); // one before this moved it out
    }
    return makeRepair(logDir, dir, request.settings, context,
                      [&](RepairWork& work) { FindingRepair(work, findings, request).run(); });
}

} // namespace core
