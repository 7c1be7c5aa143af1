#include "core/diagnosis/incidents/broker_agreement.h"

#include <algorithm>
#include <array>
#include <ranges>
#include <set>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/broker/startup/start_identity.h"
#include "core/broker/startup/start_metadata.h"
#include "core/diagnosis/dirs/root_check.h"
#include "core/diagnosis/incidents/incident.h"
#include "core/diagnosis/offsets/lost_offsets.h"
#include "core/format/file_name.h"
#include "core/storage/segment/file_roles.h"

namespace core {

namespace {

BrokerEffect effectOf(const StartFailure& failure)
{
    return failure.effect == StartFailure::Effect::AbortStart ? BrokerEffect::WillNotStart : BrokerEffect::DirOffline;
}

bool isNamed(const StartFailure& failure, const Finding& finding)
{
    if (failure.file.empty()) {
        return failure.segment && failure.segment == finding.segment;
    }
    return failure.file == (finding.file.empty() ? finding.dir : finding.file);
}

void blame(Finding& finding, const StartFailure& failure)
{
    finding.broker = failure.reason;
    finding.effect = effectOf(failure);
    finding.severity =
        std::min(finding.severity, finding.effect == BrokerEffect::WillNotStart ? Severity::Fatal : Severity::Offline);
}

/// How surely a finding causes the failure; 0: not at all. From the surest: its check expects that failure, it expects
/// any failure, the failure names its file, or it is a grave problem of the directory as a whole.
int causeRank(const Finding& finding, const StartFailure& failure)
{
    const bool ofDirectory = finding.file.empty() && finding.severity <= Severity::Loss;
    const std::array reasons{finding.effect == effectOf(failure) && isNamed(failure, finding),
                             finding.effect == effectOf(failure), stopsStartup(finding.effect),
                             isNamed(failure, finding) && isProblem(finding), ofDirectory};
    return finding.harmless ? 0 : static_cast<int>(reasons.end() - std::ranges::find(reasons, true));
}

Finding failureFinding(const StartPrediction& prediction, const std::string& dir)
{
    const StartFailure& failure = *prediction.failure;
    FindingDraft finding = draftOfLogDir("startup-fails", Severity::Offline, dir, failure.file);
    finding.segment = failure.segment;
    finding.phrase("reason", failure.reason);
    if (failure.reason == prediction.incompatible) {
        finding.variant("incompatible");
    } else if (failure.section == kMetadataSection) {
        finding.advise(kGapInMetadataLog); // a failed startup has removed the files that showed the lost segments
    }
    if (failure.effect == StartFailure::Effect::AbortStart) {
        finding.severity = Severity::Fatal;
    } else {
        finding.variant("offline");
    }
    return std::move(finding).finish();
}

bool accountsFor(std::span<const Finding> findings, const StartFailure& failure)
{
    return std::ranges::any_of(findings, [&](const Finding& finding) {
        return finding.effect <= effectOf(failure) && finding.severity <= Severity::Offline;
    });
}

/// Actions of a start about one partition dir, by what they touch.
class PartitionActions {
public:
    PartitionActions(const PartitionStart& start, std::uint64_t intact)
        : start_(start)
        , intact_(intact)
    {
        for (const StartAction& action : start.actions) {
            byOp_.try_emplace(action.op, &action);
            byFile_.try_emplace({action.op, action.file}, &action);
            bySegment_.try_emplace({action.op, action.segment}, &action);
        }
    }

    /// What the start does to the finding's file or segment; nothing when it leaves both alone.
    struct Deed {
        BrokerEffect effect = BrokerEffect::Repairs;
        Text words;
    };
    std::optional<Deed> deedOn(const Finding& finding) const;

private:
    template <class Key>
    using FirstAction = std::map<Key, const StartAction*>;
    template <class Key>
    static const StartAction* first(const FirstAction<Key>& actions, const Key& key)
    {
        const auto found = actions.find(key);
        return found == actions.end() ? nullptr : found->second;
    }
    const StartAction* find(StartOp op) const { return first(byOp_, op); }
    const StartAction* onFile(StartOp op, const std::string& file) const
    {
        return file.empty() ? nullptr : first(byFile_, {op, file});
    }
    const StartAction* onSegment(StartOp op, const std::optional<Offset>& segment) const
    {
        return segment ? first(bySegment_, {op, segment}) : nullptr;
    }
    BrokerEffect loss() const { return intact_ > 0 ? BrokerEffect::MakesWorse : BrokerEffect::Repairs; }
    std::int64_t intact() const { return static_cast<std::int64_t>(intact_); }

    std::optional<Deed> onWholeDir(const Finding& finding) const;
    std::optional<Deed> onLog(const Finding& finding) const;
    std::optional<Deed> onIndex(const Finding& finding) const;
    std::optional<Deed> onAny(const Finding& finding) const;
    std::optional<Deed> onEpochs(const Finding& finding) const;

    const PartitionStart& start_;
    std::uint64_t intact_;
    FirstAction<StartOp> byOp_;
    FirstAction<std::pair<StartOp, std::string_view>> byFile_;
    FirstAction<std::pair<StartOp, std::optional<Offset>>> bySegment_;
};

std::optional<PartitionActions::Deed> PartitionActions::onWholeDir(const Finding& finding) const
{
    if (finding.file == kPartitionMetadataFile) {
        if (const StartAction* const stray = strayAction(start_)) {
            return Deed{BrokerEffect::MakesWorse,
                        sentence(stray->op == StartOp::MarkStray
                                     ? TR("Startup renames the directory to -stray, and the replica starts empty.")
                                     : TR("Startup deletes the directory as a stray partition."))};
        }
    }
    if (const StartAction* const empty = find(StartOp::StartEmpty); empty != nullptr && finding.segment) {
        if (start_.result && start_.result->fromSnapshot) {
            return Deed{loss(), empty->reason};
        }
        if (intact_ == 0) { // as when the only .log file was renamed or deleted
            return Deed{loss(), sentence(TR("Startup continues with an empty log at offset %1."),
                                         {arg::offset(empty->offset.value_or(Offset{0}).value)})};
        }
        return Deed{loss(),
                    {{TR("Startup deletes all segments and continues with an empty log at offset %1. "
                         "Intact records lost: %2.")},
                     {arg::offset(empty->offset.value_or(Offset{0}).value), arg::count(intact())},
                     {}}};
    }
    return std::nullopt;
}

std::optional<PartitionActions::Deed> PartitionActions::onLog(const Finding& finding) const
{
    if (const StartAction* const cut = onFile(StartOp::Truncate, finding.file)) {
        const auto from = static_cast<std::int64_t>(cut->fromBytes.value_or(0));
        const auto to = static_cast<std::int64_t>(cut->toBytes.value_or(0));
        if (intact_ > 0) {
            const Sentence truncates{
                TR_N("Log recovery truncates the segment from %1 to %2 bytes. %n of the discarded records are intact."),
                "Log recovery truncates the segment from %1 to %2 bytes. %n discarded record is intact."};
            return Deed{BrokerEffect::MakesWorse, Text{truncates, {arg::count(from), arg::count(to)}, intact()}};
        }
        return Deed{BrokerEffect::Repairs,
                    sentence(TR("Log recovery truncates the segment from %1 to %2 bytes. Only incomplete or corrupt "
                                "data is lost."),
                             {arg::count(from), arg::count(to)})};
    }
    if (const StartAction* const split = onSegment(StartOp::Split, finding.segment)) {
        return Deed{BrokerEffect::Repairs,
                    sentence(TR("Startup splits segment %1 into %2 segments."),
                             {*split->segment, arg::count(static_cast<std::int64_t>(split->segments.size()))})};
    }
    return std::nullopt;
}

std::optional<PartitionActions::Deed> PartitionActions::onIndex(const Finding& finding) const
{
    const StartAction* const rebuild = onSegment(StartOp::RebuildIndexes, finding.segment);
    if (rebuild == nullptr) {
        return std::nullopt;
    }
    const bool cuts = onFile(StartOp::Truncate, segmentFileName(*finding.segment, ".log")) != nullptr;
    if (cuts && intact_ > 0 && finding.has(Trait::MissingIndex) && finding.has(Trait::OffsetIndex)) {
        return Deed{BrokerEffect::MakesWorse,
                    sentence(TR("Startup recovers segment %1 and truncates it at the first corrupt "
                                "batch. Intact records lost: %2."),
                             {*finding.segment, arg::count(intact())})};
    }
    return Deed{BrokerEffect::Repairs,
                sentence(TR("Startup recovers segment %1 and rebuilds its indexes."), {*finding.segment})};
}

/// Most startups drop an epoch without records from the end of the file, which corrects no entry before it.
bool dropsOnlyLaterEpochs(const StartAction& action, const Finding& finding)
{
    const auto isLater = [&finding](const EpochEntry& dropped) {
        return dropped.pos > finding.places.front().filePos;
    };
    return action.op == StartOp::EpochDrop && !finding.places.empty() && std::ranges::all_of(action.epochs, isLater);
}

std::optional<PartitionActions::Deed> PartitionActions::onEpochs(const Finding& finding) const
{
    for (const StartOp op :
         {StartOp::EpochDrop, StartOp::EpochAdd, StartOp::EpochClamp, StartOp::EpochWrite, StartOp::EpochRewrite}) {
        const StartAction* const action = find(op);
        const bool written = action != nullptr && (op != StartOp::EpochWrite || !action->epochs.empty());
        if (written && !dropsOnlyLaterEpochs(*action, finding)) {
            const bool worse = finding.effect == BrokerEffect::MakesWorse; // the local batches do not show them all
            return Deed{worse ? BrokerEffect::MakesWorse : BrokerEffect::Repairs,
                        sentence(TR("Startup rewrites leader-epoch-checkpoint."))};
        }
    }
    return std::nullopt;
}

std::optional<PartitionActions::Deed> PartitionActions::onAny(const Finding& finding) const
{
    for (const StartOp op : {StartOp::Unlink, StartOp::SnapshotUnlink}) {
        if (onFile(op, finding.file) != nullptr) {
            return Deed{BrokerEffect::Repairs,
                        sentence(TR("Startup deletes %1."), {arg::name(escapeName(finding.file))})};
        }
    }
    if (const StartAction* const moved = onFile(StartOp::Rename, finding.file)) {
        const bool worse = finding.effect == BrokerEffect::MakesWorse; // a damaged log takes the place of whole ones
        return Deed{worse ? BrokerEffect::MakesWorse : BrokerEffect::Repairs,
                    sentence(TR("Startup renames %1 to %2."),
                             {arg::name(escapeName(finding.file)), arg::name(escapeName(moved->to))})};
    }
    for (const StartOp op : {StartOp::Rewrite, StartOp::SnapshotWrite}) {
        if (onFile(op, finding.file) != nullptr) {
            return Deed{BrokerEffect::Repairs,
                        sentence(TR("Startup rewrites %1."), {arg::name(escapeName(finding.file))})};
        }
    }
    if (onSegment(StartOp::RenameToDeleted, finding.segment) != nullptr) {
        return Deed{loss(), sentence(TR("Startup deletes segment %1. Intact records lost in the partition: %2."),
                                     {*finding.segment, arg::count(intact())})};
    }
    return std::nullopt;
}

std::optional<PartitionActions::Deed> PartitionActions::deedOn(const Finding& finding) const
{
    if (std::optional<Deed> deed = onWholeDir(finding)) {
        return deed;
    }
    const FileName name = parseFileName(finding.file);
    if (name.state == FileState::Live && name.kind == FileKind::Log) {
        if (std::optional<Deed> deed = onLog(finding)) {
            return deed;
        }
    }
    if (name.state == FileState::Live && isIndexKind(name.kind)) {
        if (std::optional<Deed> deed = onIndex(finding)) {
            return deed;
        }
    }
    if (finding.file == kLeaderEpochFile) {
        return onEpochs(finding);
    }
    return onAny(finding);
}

void settle(Finding& finding, const PartitionActions& actions, const StartPrediction& prediction, bool failed)
{
    if (finding.harmless) {
        return;
    }
    if (const std::optional<PartitionActions::Deed> deed = actions.deedOn(finding)) {
        finding.broker = deed->words;
        finding.effect = deed->effect;
        return;
    }
    if (finding.has(Trait::BeyondPrediction)) {
        return;
    }
    const FileName name = parseFileName(finding.file);
    const bool ofLog = name.kind == FileKind::Log && name.state == FileState::Live;
    const bool claims = finding.effect == BrokerEffect::Repairs || stopsStartup(finding.effect) ||
                        (finding.effect == BrokerEffect::MakesWorse && ofLog && !prediction.clean);
    if (!claims) {
        return;
    }
    if (failed) {
        finding.effect = BrokerEffect::LeavesIt;
        finding.broker = sentence(TR("Startup fails before this point, for another reason."));
    } else {
        finding.effect = BrokerEffect::DoesNotNotice;
        finding.broker = sentence(TR("Startup leaves this unchanged."));
    }
}

/// The finding that carries a loss: the worst of those that startup acts on, or of all problems if `actions` is null.
Finding* carrierOfLoss(std::vector<Finding>& findings, const std::string& dir, const PartitionActions* actions)
{
    Finding* worst = nullptr;
    for (Finding& finding : findings) {
        const bool concerned = actions != nullptr ? finding.dir == dir && !finding.harmless && actions->deedOn(finding)
                                                  : isProblem(finding);
        if (concerned && (worst == nullptr || isListedBefore(finding, *worst))) {
            worst = &finding;
        }
    }
    return worst;
}

void accountForLoss(std::vector<Finding>& findings, const PartitionStart& start, const PartitionActions& actions,
                    const StartOutlook& outlook)
{
    const bool loses = outlook.lostRecords > 0 || outlook.belowHighWatermark;
    Finding* carrier = loses || outlook.lostBytes > 0 ? carrierOfLoss(findings, start.dir, &actions) : nullptr;
    if (loses && (carrier == nullptr || !isProblem(*carrier))) { // a log end that was derived wrongly changes no file
        carrier = carrierOfLoss(findings, start.dir, nullptr);
        carrier = carrier != nullptr && carrier->severity <= Severity::Loss ? carrier : nullptr;
    }
    if (loses && carrier == nullptr) {
        FindingDraft finding = draftOfLogDir("startup-discards-records", Severity::Loss, start.dir, {});
        finding.fact("firstOffset", start.lost.empty() ? Offset{} : start.lost.front().from);
        finding.fact("offsets", outlook.lostOffsets);
        carrier = &findings.emplace_back(std::move(finding).finish());
    }
    if (carrier != nullptr) {
        carrier->severity = loses ? std::min(carrier->severity, Severity::Loss) : carrier->severity;
        if (!loses && acknowledgedInCorruptEnd(*carrier) == 0 && carrier->effect == BrokerEffect::Repairs) {
            carrier->severity = Severity::Degraded;
        }
        carrier->cost = {outlook.lostBytes > 0, outlook.intactRecords > 0, outlook.belowHighWatermark,
                         outlook.lostRecords, outlook.isUpperBound()};
    }
}

void accountForStray(std::vector<Finding>& findings, const std::string& dir, const Text& reason)
{
    if (std::ranges::none_of(findings, [](const Finding& finding) {
            return finding.file == kPartitionMetadataFile && finding.severity <= Severity::Loss;
        })) {
        FindingDraft finding = draftOfLogDir("startup-stray", Severity::Loss, dir, {});
        findings.push_back(std::move(finding.phrase("reason", reason)).finish());
    }
}

} // namespace

void StartOutlook::add(const StartOutlook& other)
{
    clean = other.known ? (!known || clean) && other.clean : clean;
    known = known || other.known;
    const bool graver = other.failure && (!failure || other.failure->effect < failure->effect);
    if (graver) {
        failure = other.failure;
        retry = other.retry;
    }
    belowHighWatermark = belowHighWatermark || other.belowHighWatermark;
    lostOffsets += other.lostOffsets;
    intactRecords += other.intactRecords;
    lostRecords += other.lostRecords;
    lostBytes += other.lostBytes;
    if (other.retry && other.retry != StartPrediction::Outcome::Started) {
        retry = other.retry;
    }
    retryLostRecords += other.retryLostRecords;
    rebuiltSegments += other.rebuiltSegments;
    recordsAtRisk += other.recordsAtRisk;
    if (!firstLoss || (other.lostRecords > 0 && lostRecords == other.lostRecords)) {
        firstLoss = other.firstLoss;
        firstLossDir = other.firstLossDir;
    }
    incompatible = incompatible.empty() ? other.incompatible : incompatible;
    downgrade = downgrade.empty() ? other.downgrade : downgrade;
    brokers += other.brokers;
    expiredSegments += other.expiredSegments;
    expiredBytes += other.expiredBytes;
    timedOutTransactions += other.timedOutTransactions;
    stray = stray.empty() ? other.stray : stray;
    possibleFailure = possibleFailure.empty() ? other.possibleFailure : possibleFailure;
    discards.insert(discards.end(), other.discards.begin(), other.discards.end());
}

bool StartOutlook::isUpperBound() const
{
    return std::ranges::any_of(discards, &StartupDiscard::isUpperBound);
}

std::vector<StartupDiscard> discardsOf(const PartitionStart& partition, const StartLoss& loss, bool isCertain)
{
    if (loss.records() == 0) {
        return {};
    }
    return {
        {partition.dir, offsetsOfRanges(partition.lost), loss.records(), loss.intact(), isCertain, loss.isUpperBound()}};
}

StartOutlook startOutlook(const StartPrediction& prediction)
{
    StartOutlook outlook;
    outlook.known = true;
    outlook.clean = prediction.clean;
    outlook.failure = prediction.failure;
    outlook.incompatible = prediction.incompatible;
    if (prediction.next != nullptr) {
        outlook.retry = prediction.next->outcome;
    }
    return outlook;
}

StartOutlook startOutlook(const PredictedStart& start, std::optional<Offset> highWatermark, bool known)
{
    StartOutlook outlook = startOutlook(*start.prediction);
    if (!known && !outlook.incompatible.empty()) {
        return {.failure = outlook.failure, .incompatible = outlook.incompatible};
    }
    const PartitionStart* const partition = start.partition();
    if (partition != nullptr) {
        outlook.discards = discardsOf(*partition, start.loss, known);
    }
    if (!known) {
        return {.recordsAtRisk = start.loss.records(),
                .possibleFailure = outlook.failure ? outlook.failure->reason : Text{},
                .discards = std::move(outlook.discards)};
    }
    if (partition == nullptr) {
        return outlook;
    }
    outlook.retryLostRecords = start.nextLoss.records();
    outlook.lostRecords = start.loss.records();
    outlook.intactRecords = start.loss.intact();
    outlook.lostBytes = start.loss.bytes();
    for (const LostRange& range : partition->lost) {
        outlook.lostOffsets += static_cast<std::uint64_t>(std::max(range.from, range.to).value) -
                               static_cast<std::uint64_t>(range.from.value);
    }
    if (outlook.lostBytes > 0) {
        outlook.firstLoss = start.loss.parts.front();
        outlook.firstLossDir = partition->dir;
    }
    outlook.rebuiltSegments =
        static_cast<std::uint64_t>(std::ranges::count(partition->actions, StartOp::RebuildIndexes, &StartAction::op));
    if (const StartAction* const stray = strayAction(*partition)) {
        outlook.stray = stray->reason;
    }
    // The checkpoint line belongs to the live partition, not to a -delete, -stray or -future dir of the same name.
    const std::optional<PartitionDirName> name = parsePartitionDirName(partition->dir);
    const bool allIntact = outlook.lostRecords > 0 && outlook.intactRecords == outlook.lostRecords;
    outlook.belowHighWatermark = name && name->state == PartitionDirState::Live && partition->result && !allIntact &&
                                 !partition->lost.empty() && partition->result->logEnd < highWatermark;
    return outlook;
}

void expectCleanRestart(std::vector<Finding>& findings, const PredictedStart& predicted)
{
    const PartitionStart* const start = predicted.partition();
    if (start == nullptr) {
        return;
    }
    std::set<std::optional<Offset>> recovered;
    for (const StartAction& action : start->actions) {
        if (action.op == StartOp::RebuildIndexes && action.cause == StartCause::Unflushed) {
            recovered.insert(action.segment);
        }
    }

    for (Finding& finding : findings) {
        const bool isWrongIndex = isProblem(finding) && isIndexKind(parseFileName(finding.file).kind) &&
                                  !(finding.has(Trait::MissingIndex) && finding.has(Trait::OffsetIndex));
        if (isWrongIndex && finding.effect == BrokerEffect::Repairs && recovered.contains(finding.segment)) {
            finding.effect = BrokerEffect::LeavesIt;
            finding.broker = sentence(TR("A clean restart skips the log recovery that would rebuild this index."));
        }
    }
}

std::function<bool(const Finding&)> touchedBy(const PredictedStart& predicted)
{
    const PartitionStart* const start = predicted.partition();
    if (start == nullptr) {
        return [](const Finding&) { return false; };
    }
    return [start, actions = PartitionActions(*start, 0)](const Finding& finding) {
        return start->dir == finding.dir && actions.deedOn(finding);
    };
}

void agreeOnRoot(std::vector<std::vector<Finding>>& findings, std::size_t own, const StartPrediction& prediction)
{
    const std::optional<StartFailure>& failure = prediction.failure;
    if (failure && isOfUnfinishedChange(*failure)) {
        return; // checkChanges() reports it, and the prediction has not got to any other file
    }

    // The broker validates these files together, so the finding can be in any of its log dirs.
    const auto blamesMeta = [](const Finding& finding) {
        return stopsStartup(finding.effect) && finding.file == kMetaPropertiesFile;
    };
    const bool metaBlamed =
        std::ranges::any_of(findings, [&](const auto& some) { return std::ranges::any_of(some, blamesMeta); });
    if (failure && failure->file == kMetaPropertiesFile && !metaBlamed) {
        findings[own].push_back(draftOfLogDir("meta-invalid", Severity::Offline, {}, kMetaPropertiesFile).finish());
    }
    for (Finding& finding : findings[own]) {
        const bool readLater = finding.file == kHighWatermarkFile || finding.file == kCleanerPointFile;
        const bool decided = finding.has(Trait::DecidedByPrediction) && !readLater;
        if (failure && (decided || finding.effect == effectOf(*failure)) && isNamed(*failure, finding)) {
            blame(finding, *failure);
        } else if (!failure && decided && stopsStartup(finding.effect)) {
            finding.effect = BrokerEffect::LeavesIt;
            finding.broker = sentence(TR("Startup leaves this unchanged."));
        }
    }
    if (failure && std::ranges::none_of(findings, [&](const auto& some) { return accountsFor(some, *failure); })) {
        findings[own].push_back(failureFinding(prediction, {}));
    }
}

void agreeOnPartition(std::vector<Finding>& findings, const std::string& dir, const PredictedStart& predicted,
                      const StartOutlook& outlook, const Accounted& accounted)
{
    const StartPrediction& prediction = *predicted.prediction;
    const PartitionStart* const start = predicted.partition();
    if (prediction.failure && isOfUnfinishedChange(*prediction.failure)) {
        return; // as for the root
    }

    // Without root files the kind of shutdown is unknown, so only a version that cannot read the files is certain.
    const bool fails = prediction.failure && (outlook.known || !prediction.incompatible.empty());
    if (!outlook.known && (outlook.recordsAtRisk > 0 || !outlook.possibleFailure.empty())) {
        if (Finding* const carrier = carrierOfLoss(findings, dir, nullptr)) {
            carrier->cost.avoidable = true;
        }
    }
    if (outlook.known && start != nullptr) {
        int bestRank = 0;
        for (const Finding& finding : findings) {
            bestRank =
                std::max(bestRank, start->failure && finding.dir == dir ? causeRank(finding, *start->failure) : 0);
        }
        const PartitionActions actions(*start, predicted.loss.intact());
        for (Finding& finding : findings) {
            if (finding.dir != dir) {
                continue;
            }
            if (bestRank > 0 && causeRank(finding, *start->failure) == bestRank) {
                blame(finding, *start->failure);
            } else if (!start->failure && fails && stopsStartup(finding.effect) &&
                       isNamed(*prediction.failure, finding)) {
                blame(finding, *prediction.failure); // startup fails after the partition is loaded
            } else {
                settle(finding, actions, prediction, start->failure.has_value());
            }
        }
        if (outlook.stray.empty()) {
            accountForLoss(findings, *start, actions, outlook);
        } else if (!accounted.stray) {
            accountForStray(findings, dir, outlook.stray);
        }
    }
    if (fails && accounted.failure > effectOf(*prediction.failure) && !accountsFor(findings, *prediction.failure)) {
        findings.push_back(failureFinding(prediction, dir));
    }
}

} // namespace core
