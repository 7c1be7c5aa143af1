// Lists names, sizes, checkpoints and IDs as labelled values (facts) and tables. A Sheet is an answer for people that
// is not yet formatted: `answer` has its headline sentences, tables and facts follow, and `tone` is its severity.
//
// A glance is what is known of a segment from its file sizes and the ends of its files. RootState is what the files at
// the top of the log dir say: meta.properties, the checkpoints, the lock and the clean shutdown file (`cleanMarker`).
// `known` is false if those files were not given, as when only a partition directory was copied.

#include "core/report/analyses/info_sheet.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/records/statistics/first_record.h"

namespace core {

namespace {

Text lockText(LockState state)
{
    switch (state) {
    case LockState::Absent:
        return sentence(CORE_TEXT("core", "absent"));
    case LockState::Free:
        return sentence(CORE_TEXT("core", "free"));
    case LockState::Held:
        return sentence(CORE_TEXT("core", "held"));
    case LockState::Unknown:
        break;
    }
    return sentence(CORE_TEXT("core", "unknown"));
}

/// The other states are suffixes of the directory's name, which are not translated.
Text dirStateText(PartitionDirState state)
{
    return state == PartitionDirState::Live ? sentence(CORE_TEXT("core", "live"))
                                            : sentence("%1", {arg::name(std::string(partitionDirStateName(state)))});
}

const char* kindMeaning(FileKind kind)
{
    switch (kind) {
    case FileKind::Log:
        return CORE_TEXT("core", "record batches");
    case FileKind::OffsetIndex:
        return CORE_TEXT("core", "index from offsets to log positions");
    case FileKind::TimeIndex:
        return CORE_TEXT("core", "index from timestamps to offsets");
    case FileKind::TxnIndex:
        return CORE_TEXT("core", "aborted transactions");
    case FileKind::ProducerSnapshot:
        return CORE_TEXT("core", "producers and their open transactions, up to an offset");
    case FileKind::KraftSnapshot:
        return CORE_TEXT("core", "cluster metadata snapshot");
    case FileKind::LeaderEpochCheckpoint:
        return CORE_TEXT("core", "start offset of each leader epoch");
    case FileKind::PartitionMetadata:
        return CORE_TEXT("core", "topic ID");
    case FileKind::QuorumState:
        return CORE_TEXT("core", "vote and leader of the metadata quorum");
    case FileKind::RecoveryPointCheckpoint:
        return CORE_TEXT("core", "recovery points");
    case FileKind::LogStartCheckpoint:
        return CORE_TEXT("core", "log start offsets");
    case FileKind::ReplicationCheckpoint:
        return CORE_TEXT("core", "high watermarks");
    case FileKind::CleanerCheckpoint:
        return CORE_TEXT("core", "log compaction progress");
    case FileKind::MetaProperties:
        return CORE_TEXT("core", "cluster, node and directory ids");
    case FileKind::CleanShutdown:
        return CORE_TEXT("core", "clean shutdown file");
    case FileKind::Lock:
        return CORE_TEXT("core", "locked while a broker runs");
    case FileKind::Foreign:
        break;
    }
    return CORE_TEXT("core", "not a Kafka file");
}

TextArg literalArg(std::string_view name)
{
    return arg::name(std::string(name));
}

SheetCell topicIdCell(const PartitionDir& partition)
{
    const std::optional<std::string> id = shownTopicIdOf(partition);
    return id ? SheetCell(arg::name(*id)) : SheetCell();
}

void addRootFacts(Sheet& sheet, const RootState& root)
{
    if (!root.known) {
        sheet.explanation.push_back(
            sentence(CORE_TEXT("core", "The log directory's top-level files are not included, so the checkpoints, the "
                                       "clean shutdown state and the lock state are unknown.")));
        return;
    }
    for (const char* const name : {"cluster.id", "node.id", "broker.id", "directory.id"}) {
        if (const std::string* const value = root.meta ? root.meta->find(name) : nullptr) {
            sheet.facts.push_back(cell::fact(name, arg::path(*value)));
        }
    }
    sheet.facts.push_back(cell::fact(CORE_TEXT("core", "Clean shutdown file"), presenceText(root.cleanMarker)));
    sheet.facts.push_back(cell::fact(CORE_TEXT("core", "Lock"), lockText(root.lock)));
}

} // namespace

Text presenceText(bool present)
{
    return sentence(present ? CORE_TEXT("core", "present") : CORE_TEXT("core", "absent"));
}

Text sourceText(SettingSource source)
{
    switch (source) {
    case SettingSource::ClusterMetadata:
        return sentence(CORE_TEXT("core", "cluster metadata"));
    case SettingSource::Given:
        return sentence(CORE_TEXT("core", "set by the user"));
    case SettingSource::BrokerFile:
        return sentence(CORE_TEXT("core", "broker configuration file"));
    case SettingSource::Default:
        break;
    }
    return sentence(CORE_TEXT("core", "assumed default"));
}

Text withSource(const Text& value, SettingSource source)
{
    return sentence(CORE_TEXT("core", "%1 (%2)"), {arg::text(value), arg::text(sourceText(source))});
}

std::vector<SheetFact> partitionFacts(const PartitionInfo& info)
{
    const PartitionDir& partition = *info.partition;
    std::vector<SheetFact> facts = {
        cell::fact(CORE_TEXT("core", "Topic, partition"),
                   partition.name
                       ? sentence("%1, %2", {arg::path(partition.name->topic), arg::number(partition.name->partition)})
                       : SheetCell()),
        cell::fact(CORE_TEXT("core", "Topic ID"), topicIdCell(partition)),
        cell::fact(CORE_TEXT("core", "Log start offset"), cell::knownOffset(info.logStart)),
        cell::fact(CORE_TEXT("core", "Log end offset"), cell::knownOffset(info.logEnd)),
        cell::fact(CORE_TEXT("core", "Recovery point"), cell::knownOffset(partition.recoveryPoint)),
        cell::fact(CORE_TEXT("core", "High watermark"), cell::knownOffset(partition.highWatermark)),
        cell::fact(CORE_TEXT("core", "Log size"), arg::fileSize(partition.logBytes())),
        cell::fact(CORE_TEXT("core", "Index size"),
                   sentence(CORE_TEXT("core", "%1 (%2 on disk)"),
                            {arg::fileSize(indexBytes(partition)),
                             arg::fileSize(indexBytes(partition, &DirEntry::allocated))}))};

    // The other facts appear only where they apply.
    if (partition.cleanerPoint) {
        facts.push_back(cell::fact(CORE_TEXT("core", "Cleaner checkpoint"), cell::offset(*partition.cleanerPoint)));
    }
    // A segment lies wholly below the log start offset if the next one begins at or below it.
    const auto below = std::ranges::count_if(partition.segments, [&](const Segment& segment) {
        return segment.nextBase && *segment.nextBase <= partition.logStart().value_or(Offset{0});
    });
    if (below > 0) {
        facts.push_back(cell::fact(CORE_TEXT("core", "Segments below the log start"), arg::count(below)));
    }
    if (partition.leaderEpochs && !partition.leaderEpochs->entries.empty()) {
        const std::vector<EpochEntry>& epochs = partition.leaderEpochs->entries;
        facts.push_back(cell::fact(CORE_TEXT("core", "Leader epochs"),
                                   sentence(CORE_TEXT("core", "%1; the last is epoch %2, from offset %3"),
                                            {cell::count(epochs.size()), arg::number(epochs.back().epoch),
                                             cell::offset(epochs.back().startOffset)})));
    }
    return facts;
}

SheetTable segmentTable(const PartitionInfo& info)
{
    SheetTable table{"segments",
                     CORE_TEXT("core", "File sizes in bytes"),
                     {CORE_TEXT("core", "Segment"), ".log", ".index", ".timeindex", ".txnindex", ".snapshot",
                      CORE_TEXT("core", "First timestamp"), CORE_TEXT("core", "Last known timestamp")}};
    const auto optionalSize = [](const std::optional<DirEntry>& entry) {
        return entry ? SheetCell(cell::count(entry->size)) : SheetCell();
    };
    // Every segment should have an offset index and a time index, so their absence is spelled out.
    const auto requiredSize = [](const std::optional<DirEntry>& entry) {
        return entry ? SheetCell(cell::count(entry->size)) : SheetCell(presenceText(false));
    };
    for (std::size_t i = 0; i < info.glances.size(); ++i) {
        const Segment& segment = info.partition->segments[i];
        table.rows.push_back(
            {{arg::number(segment.base.value), cell::count(segment.log.size), requiredSize(segment.index),
              requiredSize(segment.timeIndex), optionalSize(segment.txnIndex), optionalSize(segment.snapshot),
              cell::knownTime(firstRecordTime(*info.partition, segment, info.glances[i])),
              cell::knownTime(info.glances[i].lastTimestamp)}});
    }
    return table;
}

Sheet partitionSheet(const std::string& path, const PartitionInfo& info)
{
    Sheet sheet{.answer = {cell::counted({CORE_TEXT_N("core", "%1: partition directory with %n segments"),
                                          "%1: partition directory with %n segment"},
                                         info.glances.size(), {arg::name(path)})},
                .tables = {segmentTable(info)},
                .facts = partitionFacts(info)};
    addRootFacts(sheet, *info.partition->root);
    return sheet;
}

Sheet logDirSheet(const std::string& path, const RootState& root, const LogDirListing& listing)
{
    Sheet sheet{.answer = {cell::counted({CORE_TEXT_N("core", "%1: log directory with %n partitions"),
                                          "%1: log directory with %n partition"},
                                         listing.partitionDirs.size(), {arg::name(path)})}};
    addRootFacts(sheet, root);
    // These are the subdirectories that were not recognised as partitions.
    for (const std::string& dir : listing.foreignDirs) {
        sheet.answer.push_back(sentence(CORE_TEXT("core", "%1 is not a partition directory."), {arg::path(dir)}));
        sheet.tone = SheetTone::Degraded;
    }
    return sheet;
}

Sheet fileSheet(const std::string& path, const DirEntry& entry, const ContentVerdict& content)
{
    const FileName name = parseFileName(entry.name);
    Sheet sheet{.answer = {sentence(CORE_TEXT("core", "%1: %2"),
                                    {arg::name(path), arg::text(sentence(kindMeaning(name.kind)))})},
                .tone = content.fits ? SheetTone::Info : SheetTone::Wrong,
                .facts = {cell::fact(CORE_TEXT("core", "Kind"), literalArg(kindName(name.kind))),
                          cell::fact(CORE_TEXT("core", "State"), literalArg(fileStateName(name.state))),
                          cell::fact(CORE_TEXT("core", "Bytes"), cell::count(entry.size)),
                          cell::fact(CORE_TEXT("core", "On disk"), cell::count(entry.allocated))}};
    // `content.kind` is the kind of file that the bytes look like, whatever its name. It is absent if they do not tell.
    if (content.kind) {
        sheet.answer.push_back(sentence(
            content.fits ? CORE_TEXT("core", "The content matches the file name.")
                         : CORE_TEXT("core", "The content does not match the file name. Found: %1. Expected name: %2"),
            {arg::text(sentence(kindMeaning(*content.kind))), arg::name(content.rightName)}));
    }
    return sheet;
}

SheetTable partitionList()
{
    return {"partitions",
            CORE_TEXT("core", "Partitions"),
            {CORE_TEXT("core", "Partition"), CORE_TEXT("core", "Segments"), CORE_TEXT("core", "Log bytes"),
             CORE_TEXT("core", "Log start"), CORE_TEXT("core", "Log end"), CORE_TEXT("core", "Recovery point"),
             CORE_TEXT("core", "High watermark"), CORE_TEXT("core", "Topic ID"), CORE_TEXT("core", "State")}};
}

SheetRow partitionRow(const PartitionInfo& info)
{
    const PartitionDir& partition = *info.partition;
    return {{arg::path(partition.dir), cell::count(partition.segments.size()), cell::count(partition.logBytes()),
             cell::knownOffset(info.logStart), cell::knownOffset(info.logEnd),
             cell::knownOffset(partition.recoveryPoint), cell::knownOffset(partition.highWatermark),
             topicIdCell(partition),
             partition.name ? SheetCell(arg::text(dirStateText(partition.name->state))) : SheetCell()}};
}

} // namespace core
