// Loading one partition dir: sections 3.0 and 3.4 to 3.10 of the spec (start-up), and their order.

#include "core/broker/startup/start_load.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/format/file_name.h"
#include "core/format/java_text.h"

namespace core {

namespace {

[[noreturn]] void dirOffline(Text reason, const char* section, const std::string& file)
{
    throw BrokerFailure{{StartFailure::Effect::DirOffline, std::move(reason), section, file}};
}

} // namespace

Offset numberOf(const std::string& file, const char* section)
{
    const std::optional<std::int64_t> number = parseJavaInteger<std::int64_t>(file.substr(0, file.find('.')));
    if (!number || file.find('.') == std::string::npos) {
        abortStart({{TR("The broker cannot parse a base offset from the name %1.")}, {arg::name(escapeName(file))}},
                   section, file);
    }
    return {*number};
}

bool isIndexName(std::string_view name, const ReleaseRules& rules)
{
    return name.ends_with(".index") || (rules.timeIndexes && name.ends_with(".timeindex")) ||
           (rules.producerStates && name.ends_with(".txnindex"));
}

PartitionLoad::PartitionLoad(StartModel& model, Role role, Offset recoveryPoint,
                             std::optional<Offset> logStartCheckpoint)
    : model_(model)
    , rules_(model.rules())
    , role_(role)
    , recoveryPoint_(recoveryPoint)
    , logStartCheckpoint_(rules_.producerStates ? logStartCheckpoint.value_or(Offset{0}) : Offset{0})
    , states_(model)
{
}

// Loading starts a section again after it has split a segment that overflowed.
template <class Section>
void PartitionLoad::retryOnOverflow(Section section)
{
    for (;;) {
        try {
            section();
            return;
        } catch (const SegmentOverflow& overflow) {
            splitSegment(overflow.base);
        }
    }
}

PartitionStart::Result PartitionLoad::run()
{
    construct();
    const bool renamesAll = rules_.swaps == ReleaseRules::Swaps::RenameAll;
    const std::set<std::string> swaps = renamesAll ? dropTemporaryFiles() : dropTemporaryFilesBefore30();
    if (renamesAll) {
        finishSwaps(swaps);
    }
    retryOnOverflow([&] { openSegments(); });
    if (!renamesAll) {
        replaceBySwaps(swaps);
    }
    if (role_ == Role::Log) {
        retryOnOverflow([&] {
            if (!model_.clean()) {
                recoverUnflushed();
            }
            dropAllBelowLogStart();
        });
        setResultOffsets();
        growActiveIndexes();
    } else if (segments_.empty()) {
        makeEmptySegment({0});
    }
    if (rules_.indexCheck == ReleaseRules::IndexCheck::StopsStart) {
        checkAllIndexes();
    }
    cutLeaderEpochs();
    rebuildFinalProducerState();
    checkTopicId();

    PartitionStart::Result result;
    result.logStart = logStart();
    result.logEnd = nextOffset_;
    result.recoveryPoint = newRecoveryPoint_;
    for (const auto& [base, segment] : segments_) {
        result.segments.push_back({base, model_.size(segment.logFile())});
    }
    result.leaderEpochs = epochs_.entries();
    for (const auto& [offset, file] : states_.snapshots.files()) {
        result.snapshots.push_back(offset);
    }
    for (const auto& [firstOffset, producerId] : states_.state.openTransactions()) {
        if (const ProducerState::Producer* const producer = states_.state.find(producerId)) {
            result.openTransactions.push_back(producer->entry);
        }
    }
    return result;
}

void PartitionLoad::construct()
{
    if (!rules_.producerStates) {
        return;
    }
    readLeaderEpochs();
    if (rules_.snapshotsListedFirst) {
        states_.snapshots.list();
    }
}

void PartitionLoad::readLeaderEpochs()
{
    if (!model_.exists(kLeaderEpochFile)) {
        model_.create(kLeaderEpochFile, 0, {{{TR("The missing checkpoint file is created.")}}, "3.0"});
        return;
    }
    const FileContent content = model_.open(kLeaderEpochFile);
    const LeaderEpochCheckpoint checkpoint = readLeaderEpochCheckpoint(content.bytes());
    if (checkpoint.fault) {
        const Text reason{{TR("leader-epoch-checkpoint is malformed at line %1.")},
                          {arg::number(checkpoint.fault->line)}};
        const bool leaks = checkpoint.fault->numberFormat && rules_.numberFormatLeaks;
        if (leaks || rules_.epochFaultStopsStart) {
            abortStart(reason, "2.5", kLeaderEpochFile);
        }
        dirOffline(reason, "2.5", kLeaderEpochFile);
    }
    for (const EpochEntry& entry : checkpoint.entries) {
        if (entry.epoch < 0 || entry.startOffset < Offset{0}) {
            abortStart({{TR("leader-epoch-checkpoint has a negative entry: epoch %1 from offset %2.")},
                        {arg::number(entry.epoch), entry.startOffset}},
                       "3.0", kLeaderEpochFile);
        }
        epochs_.assign(entry.epoch, entry.startOffset);
    }
}

void PartitionLoad::writeEpochs(const Note& note)
{
    // It is written beside and renamed, so a leftover of that goes. The broker makes a storage exception of what goes
    // wrong here, which no recovery handles (2.6).
    const std::string beside = std::string(kLeaderEpochFile) + ".tmp";
    try {
        if (model_.exists(beside)) {
            model_.unlink(beside, note);
        }
        model_.replace(kLeaderEpochFile, writeLeaderEpochCheckpoint(epochs_.entries()), note);
    } catch (const BrokerIo& io) {
        if (rules_.epochFaultStopsStart) {
            abortStart(io.reason, io.section, io.file);
        }
        dirOffline(io.reason, io.section, io.file);
    }
}

PartitionLoad::SegmentMap::iterator PartitionLoad::segmentHolding(Offset offset)
{
    const auto later = segments_.upper_bound(offset);
    return later == segments_.begin() ? later : std::prev(later);
}

void PartitionLoad::recoverUnflushed()
{
    for (auto at = segmentHolding(recoveryPoint_); at != segments_.end(); ++at) {
        StartSegment& segment = at->second;
        const Note why{{{kUnflushedReason}, {arg::offset(segment.base().value), arg::offset(recoveryPoint_.value)}},
                       "3.4",
                       StartCause::Unflushed,
                       StartPhase::UnflushedSegments};
        std::uint64_t cut = 0;
        try {
            cut = recoverSegment(segment, why, Epochs::Learn);
        } catch (const InvalidOffset&) {
            cut = emptySegment(segment, {{TR("Offsets in segment %1 are out of order, so the segment is emptied.")},
                                         {segment.base()}});
        } catch (const BrokerIo& io) {
            if (!rules_.ioIsInvalidOffset) {
                throw;
            }
            cut = emptySegment(segment,
                               {{io.diskFull ? TR("The disk is full during recovery of segment %1. The broker treats "
                                                  "this as an invalid offset and empties the segment.")
                                             : TR("A write is denied during recovery of segment %1. The broker treats "
                                                  "this as an invalid offset and empties the segment.")},
                                {segment.base()}});
        }
        if (cut > 0) {
            deleteSegments(std::next(at), {{{kLaterSegmentsReason}, {arg::offset(segment.base().value)}},
                                           "3.4",
                                           StartCause::LaterSegments,
                                           StartPhase::UnflushedSegments});
            return;
        }
    }
}

void PartitionLoad::deleteSegments(SegmentMap::iterator from, const Note& note)
{
    for (auto at = from; at != segments_.end(); ++at) {
        model_.noteLost(at->first, at->first, model_.size(at->second.logFile()));
        model_.renameToDeleted(at->first, note);
        if (rules_.snapshotsRenamedWithSegments) {
            forgetRecoverySnapshots();
            states_.snapshots.renameToDeleted(at->first, note);
        }
    }
    segments_.erase(from, segments_.end());
}

void PartitionLoad::dropAllBelowLogStart()
{
    if (segments_.empty()) {
        return;
    }
    const Offset end = segments_.rbegin()->second.nextOffset();
    if (end >= logStartCheckpoint_ || !rules_.logStartBeyondEndEmpties) {
        knownEnd_ = end;
        return;
    }
    const Note note{{{TR("Log end offset %1 is below log start offset %2 in log-start-offset-checkpoint.")},
                     {end, logStartCheckpoint_}},
                    "3.5"};
    for (const auto& [base, segment] : segments_) {
        model_.noteLost(base, base, model_.size(segment.logFile()));
        model_.renameToDeleted(base, note);
        if (rules_.emptyingRenamesSnapshots) {
            states_.snapshots.renameToDeleted(base, note);
        }
    }
    segments_.clear();
    if (!rules_.emptyingClearsState) {
        return;
    }
    epochs_.clear();
    writeEpochs(note);
    while (const std::optional<Offset> newest = states_.snapshots.newest()) {
        states_.snapshots.unlink(*newest, note);
    }
    states_.lastSnapshot = {0};
    states_.mapEnd = logStartCheckpoint_;
}

void PartitionLoad::makeEmptySegment(Offset base)
{
    const Note note{{{TR("No segment is left, so an empty one is created at offset %1.")}, {base}}, "3.5"};
    StartSegment segment(model_, base);
    if (!model_.exists(segment.logFile())) {
        model_.create(segment.logFile(), 0, note);
    }
    if (!rules_.indexesOpenedLazily) {
        segment.openIndexes(note);
    }
    segments_.emplace(base, std::move(segment));
}

void PartitionLoad::setResultOffsets()
{
    if (segments_.empty()) {
        const Offset base = rules_.logStartBeyondEndEmpties ? logStartCheckpoint_ : Offset{0};
        makeEmptySegment(base);
        nextOffset_ = base;
    } else {
        nextOffset_ = *knownEnd_;
    }
    const Offset least = std::min(recoveryPoint_, nextOffset_);
    switch (rules_.recoveryPoint) {
    case ReleaseRules::RecoveryPoint::AsCheckpointed:
        newRecoveryPoint_ = model_.clean() && knownEnd_ ? nextOffset_ : recoveryPoint_;
        break;
    case ReleaseRules::RecoveryPoint::LogEnd:
        newRecoveryPoint_ = knownEnd_ ? nextOffset_ : recoveryPoint_;
        break;
    case ReleaseRules::RecoveryPoint::Least:
        newRecoveryPoint_ = model_.clean() && knownEnd_ ? nextOffset_ : least;
        break;
    }
    if (rules_.recoveryPointRaised) {
        newRecoveryPoint_ = std::max(newRecoveryPoint_, logStart());
    }
}

void PartitionLoad::growActiveIndexes()
{
    StartSegment& active = segments_.rbegin()->second;
    const Note note{{{TR("The indexes of the active segment are preallocated to segment.index.bytes.")}}, "3.6"};
    active.openIndexes(note);
    active.holdOffsetEntries(active.offsetEntries()); // the room that is added holds none
    const auto grow = [&](const std::string& file, std::size_t entryBytes, std::uint64_t maxBytes,
                          std::uint64_t entries) {
        model_.resize(file, maxBytes, note);
        if (entries * entryBytes > maxBytes) {
            abortStart({{TR("%1 has %2 bytes of entries, more than segment.index.bytes (%3).")},
                        {arg::name(file), arg::count(static_cast<std::int64_t>(entries * entryBytes)),
                         arg::count(static_cast<std::int64_t>(maxBytes))}},
                       "3.6", file);
        }
    };
    const Settings& settings = model_.settings();
    grow(active.indexFile(), kOffsetEntryBytes, StartSegment::maxOffsetIndexBytes(settings), active.offsetEntries());
    if (rules_.timeIndexes) {
        const std::string file = active.timeIndexFile();
        const std::uint64_t maxBytes = StartSegment::maxTimeIndexBytes(settings);
        const std::uint64_t size = model_.size(file);
        grow(file, kTimeEntryBytes, maxBytes, size == maxBytes ? 0 : size / kTimeEntryBytes);
    }
}

void PartitionLoad::cutLeaderEpochs()
{
    if (!rules_.producerStates) {
        return;
    }
    const std::vector<EpochEntry> before = epochs_.entries();
    bool cut = epochs_.cutEnd(nextOffset_);
    cut = epochs_.cutStart(rules_.epochsCutAtCheckpointedStart ? logStartCheckpoint_ : logStart()) || cut;
    if (cut && (rules_.epochsRewrittenUnchanged || epochs_.entries() != before)) {
        writeEpochs({{{TR("Leader epochs are truncated to the range between the log start offset and "
                          "the log end offset (%1).")},
                      {nextOffset_}},
                     "3.7"});
    }
}

Offset PartitionLoad::logStart() const
{
    return isTiered(model_.settings()) ? logStartCheckpoint_ : std::max(logStartCheckpoint_, segments_.begin()->first);
}

void PartitionLoad::checkTopicId() const
{
    if (!rules_.topicIds || !model_.exists(kPartitionMetadataFile)) {
        return;
    }
    const FileContent content = model_.open(kPartitionMetadataFile);
    const PartitionMetadata metadata = readPartitionMetadata(content.bytes());
    if (!metadata.fault) {
        return;
    }
    const Text reason{{TR("partition.metadata is incomplete or malformed at line %1.")},
                      {arg::number(metadata.fault->line)}};
    if (metadata.fault->missingLine || metadata.fault->badId) {
        abortStart(reason, "3.10", kPartitionMetadataFile);
    }
    dirOffline(reason, "3.10", kPartitionMetadataFile);
}

} // namespace core
