#include "core/health/broker_agreement.h"

#include <algorithm>
#include <set>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/format/file_name.h"

namespace core {

namespace {

bool isFailure(BrokerEffect effect)
{
    return effect == BrokerEffect::WillNotStart || effect == BrokerEffect::DirOffline;
}

BrokerEffect effectOf(const StartFailure& failure)
{
    return failure.effect == StartFailure::Effect::AbortStart ? BrokerEffect::WillNotStart : BrokerEffect::DirOffline;
}

/// What a start of one log dir does not show: permissions on the way to a failure, other log dirs, what comes after it.
bool isBeyondStart(const Finding& finding)
{
    for (const char* const family : {"fs-", "meta-", "lock-", "kraft-", "dir-", "copy-", "pmeta-missing", "pmeta-id"}) {
        if (finding.id.starts_with(family)) {
            return true;
        }
    }
    return false;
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

/// The findings that a failure comes from: those that say so themselves, else those that it names, else the gravest.
std::vector<Finding*> blamed(std::vector<Finding*> findings, const StartFailure& failure)
{
    const auto those = [&](auto&& matches) {
        std::vector<Finding*> out;
        std::ranges::copy_if(findings, std::back_inserter(out), matches);
        return out;
    };
    std::erase_if(findings, [](const Finding* finding) { return finding->harmless; });
    const auto saysSo = [&](const Finding* finding) { return finding->effect == effectOf(failure); };
    for (const auto& group :
         {those([&](const Finding* f) { return saysSo(f) && isNamed(failure, *f); }), those(saysSo),
          those([&](const Finding* f) { return isFailure(f->effect); }),
          those([&](const Finding* f) { return isNamed(failure, *f) && f->severity != Severity::Info; })}) {
        if (!group.empty()) {
            return group;
        }
    }
    const auto worst = std::ranges::min_element(findings, {}, [](const Finding* f) { return f->severity; });
    return worst == findings.end() || (*worst)->severity == Severity::Info ? std::vector<Finding*>{}
                                                                           : std::vector<Finding*>{*worst};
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
    std::optional<Deed> onEpochs() const;

    const PartitionStart& start_;
    std::uint64_t intact_;
    FirstAction<StartOp> byOp_;
    FirstAction<std::pair<StartOp, std::string_view>> byFile_;
    FirstAction<std::pair<StartOp, std::optional<Offset>>> bySegment_;
};

std::optional<PartitionActions::Deed> PartitionActions::onWholeDir(const Finding& finding) const
{
    if (finding.file == kPartitionMetadataFile || finding.id == "pmeta-missing") {
        if (const StartAction* const stray = strayAction(start_)) {
            return Deed{
                BrokerEffect::MakesWorse,
                sentence(
                    stray->op == StartOp::MarkStray
                        ? CORE_TEXT("core", "Startup renames the directory to -stray, and the replica starts empty.")
                        : CORE_TEXT("core", "Startup deletes the directory as a stray partition."))};
        }
    }
    if (const StartAction* const empty = find(StartOp::StartEmpty);
        empty != nullptr && (finding.segment || finding.id == "log-start-beyond-leo")) {
        if (start_.result && start_.result->fromSnapshot) {
            return Deed{loss(), empty->reason};
        }
        return Deed{loss(),
                    {{CORE_TEXT("core", "Startup deletes all segments and continues with an empty log at offset %1. "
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
            return Deed{
                BrokerEffect::MakesWorse,
                sentence(CORE_TEXT("core",
                                   "Log recovery truncates the segment from %1 to %2 bytes. Intact records lost: %3."),
                         {arg::count(from), arg::count(to), arg::count(intact())})};
        }
        return Deed{
            BrokerEffect::Repairs,
            sentence(
                CORE_TEXT("core", "Log recovery truncates the segment from %1 to %2 bytes. No intact record is lost."),
                {arg::count(from), arg::count(to)})};
    }
    if (const StartAction* const split = onSegment(StartOp::Split, finding.segment)) {
        return Deed{BrokerEffect::Repairs, sentence(CORE_TEXT("core", "Startup splits segment %1 into %2 segments."),
                                                    {arg::offset(split->segment->value),
                                                     arg::count(static_cast<std::int64_t>(split->segments.size()))})};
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
    if (cuts && intact_ > 0 && finding.id == "idx-missing") {
        return Deed{BrokerEffect::MakesWorse,
                    sentence(CORE_TEXT("core", "Startup recovers segment %1 and truncates it at the first corrupt "
                                               "batch. Intact records lost: %2."),
                             {arg::offset(finding.segment->value), arg::count(intact())})};
    }
    return Deed{BrokerEffect::Repairs,
                sentence(CORE_TEXT("core", "Startup recovers segment %1 and rebuilds its indexes."),
                         {arg::offset(finding.segment->value)})};
}

std::optional<PartitionActions::Deed> PartitionActions::onEpochs() const
{
    for (const StartOp op :
         {StartOp::EpochDrop, StartOp::EpochAdd, StartOp::EpochClamp, StartOp::EpochWrite, StartOp::EpochRewrite}) {
        const StartAction* const action = find(op);
        const bool written = action != nullptr && (op != StartOp::EpochWrite || !action->epochs.empty());
        if (written) {
            return Deed{BrokerEffect::Repairs,
                        sentence(CORE_TEXT("core", "Startup rewrites leader-epoch-checkpoint."))};
        }
    }
    return std::nullopt;
}

std::optional<PartitionActions::Deed> PartitionActions::onAny(const Finding& finding) const
{
    for (const StartOp op : {StartOp::Unlink, StartOp::SnapshotUnlink}) {
        if (onFile(op, finding.file) != nullptr) {
            return Deed{BrokerEffect::Repairs,
                        sentence(CORE_TEXT("core", "Startup deletes %1."), {arg::name(escapeName(finding.file))})};
        }
    }
    if (const StartAction* const moved = onFile(StartOp::Rename, finding.file)) {
        const bool worse = finding.effect == BrokerEffect::MakesWorse; // a damaged log takes the place of whole ones
        return Deed{worse ? BrokerEffect::MakesWorse : BrokerEffect::Repairs,
                    sentence(CORE_TEXT("core", "Startup renames %1 to %2."),
                             {arg::name(escapeName(finding.file)), arg::name(escapeName(moved->to))})};
    }
    for (const StartOp op : {StartOp::Rewrite, StartOp::SnapshotWrite}) {
        if (onFile(op, finding.file) != nullptr) {
            return Deed{BrokerEffect::Repairs,
                        sentence(CORE_TEXT("core", "Startup rewrites %1."), {arg::name(escapeName(finding.file))})};
        }
    }
    if (onSegment(StartOp::RenameToDeleted, finding.segment) != nullptr) {
        return Deed{loss(),
                    sentence(CORE_TEXT("core", "Startup deletes segment %1. Intact records lost in the partition: %2."),
                             {arg::offset(finding.segment->value), arg::count(intact())})};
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
    if (name.state == FileState::Live &&
        (name.kind == FileKind::OffsetIndex || name.kind == FileKind::TimeIndex || name.kind == FileKind::TxnIndex)) {
        if (std::optional<Deed> deed = onIndex(finding)) {
            return deed;
        }
    }
    if (finding.file == kLeaderEpochFile) {
        return onEpochs();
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
    if (isBeyondStart(finding)) {
        return;
    }
    const FileName name = parseFileName(finding.file);
    const bool ofLog = name.kind == FileKind::Log && name.state == FileState::Live;
    const bool claims = finding.effect == BrokerEffect::Repairs || isFailure(finding.effect) ||
                        (finding.effect == BrokerEffect::MakesWorse && ofLog && !prediction.clean);
    if (!claims) {
        return;
    }
    if (failed) {
        finding.effect = BrokerEffect::LeavesIt;
        finding.broker = sentence(CORE_TEXT("core", "Startup fails earlier, for another reason."));
    } else {
        finding.effect = BrokerEffect::DoesNotNotice;
        finding.broker = sentence(CORE_TEXT("core", "Startup leaves this unchanged."));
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
    olderWriter = olderWriter.empty() ? other.olderWriter : olderWriter;
    downgrade = downgrade.empty() ? other.downgrade : downgrade;
    oldestRelease = std::max(oldestRelease, other.oldestRelease);
    brokers += other.brokers;
    wholeLogDir = wholeLogDir || other.wholeLogDir;
    metadataUnread = metadataUnread || other.metadataUnread;
    expiredSegments += other.expiredSegments;
    expiredBytes += other.expiredBytes;
    timedOutTransactions += other.timedOutTransactions;
    stray = stray.empty() ? other.stray : stray;
    possibleFailure = possibleFailure.empty() ? other.possibleFailure : possibleFailure;
}

bool isStartKnown(const PartitionDir& partition, const CheckOptions& options)
{
    return partition.root->known || options.cleanStart.has_value();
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
    if (!known) {
        return {.recordsAtRisk = start.loss.records(),
                .possibleFailure = outlook.failure ? outlook.failure->reason : Text{}};
    }
    const PartitionStart* const partition = start.partition();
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

void agreeOnRoot(std::vector<Finding>& findings, const StartPrediction& prediction)
{
    const bool fails = prediction.failure && prediction.outcome != StartPrediction::Outcome::Started;
    for (Finding& finding : findings) {
        const bool readAtStart = finding.file == kRecoveryPointFile || finding.file == kLogStartFile;
        const bool concerns = finding.id == "dir-foreign-name" || finding.id == "meta-invalid" ||
                              (finding.id == "ck-malformed" && readAtStart);
        if (!concerns && !(fails && finding.effect == effectOf(*prediction.failure))) {
            continue;
        }
        if (fails && isNamed(*prediction.failure, finding)) {
            blame(finding, *prediction.failure);
        } else if (!fails && isFailure(finding.effect)) {
            finding.effect = BrokerEffect::LeavesIt;
            finding.broker = sentence(CORE_TEXT("core", "Startup leaves this unchanged."));
        }
    }
}

void agreeOnPartition(std::vector<Finding>& findings, const PredictedStart& predicted)
{
    const StartPrediction& prediction = *predicted.prediction;
    const PartitionStart* const start = predicted.partition();
    if (start == nullptr) {
        return;
    }
    std::vector<Finding*> own;
    for (Finding& finding : findings) {
        if (finding.dir == start->dir) {
            own.push_back(&finding);
        }
    }
    std::set<Finding*> guilty;
    if (start->failure) {
        const std::vector<Finding*> those = blamed(own, *start->failure);
        guilty.insert(those.begin(), those.end());
        for (Finding* const finding : those) {
            blame(*finding, *start->failure);
        }
    }
    const PartitionActions actions(*start, predicted.loss.intact());
    for (Finding* const finding : own) {
        if (guilty.contains(finding)) {
            continue;
        }
        if (!start->failure && prediction.failure && isFailure(finding->effect) &&
            isNamed(*prediction.failure, *finding)) {
            blame(*finding, *prediction.failure); // startup fails after the partition is loaded
        } else {
            settle(*finding, actions, prediction, start->failure.has_value());
        }
    }
}

} // namespace core
