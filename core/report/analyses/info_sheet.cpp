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
        return sentence(TR("absent"));
    case LockState::Free:
        return sentence(TR("free"));
    case LockState::Held:
        return sentence(TR("held"));
    case LockState::Unknown:
        break;
    }
    return sentence(TR("unknown"));
}

/// The other states are suffixes of the directory's name, which are not translated.
Text dirStateText(PartitionDirState state)
{
    return state == PartitionDirState::Live ? sentence(TR("live"))
                                            : sentence("%1", {arg::name(std::string(partitionDirStateName(state)))});
}

const char* kindMeaning(FileKind kind)
{
    switch (kind) {
    case FileKind::Log:
        return TR("record batches");
    case FileKind::OffsetIndex:
        return TR("index from offsets to log positions");
    case FileKind::TimeIndex:
        return TR("index from timestamps to offsets");
    case FileKind::TxnIndex:
        return TR("aborted transactions");
    case FileKind::ProducerSnapshot:
        return TR("producers and their open transactions, up to an offset");
    case FileKind::KraftSnapshot:
        return TR("cluster metadata snapshot");
    case FileKind::LeaderEpochCheckpoint:
        return TR("start offset of each leader epoch");
    case FileKind::PartitionMetadata:
        return TR("topic ID");
    case FileKind::QuorumState:
        return TR("vote and leader of the metadata quorum");
    case FileKind::RecoveryPointCheckpoint:
        return TR("recovery points");
    case FileKind::LogStartCheckpoint:
        return TR("log start offsets");
    case FileKind::ReplicationCheckpoint:
        return TR("high watermarks");
    case FileKind::CleanerCheckpoint:
        return TR("log compaction progress");
    case FileKind::MetaProperties:
        return TR("cluster, node and directory ids");
    case FileKind::CleanShutdown:
        return TR("clean shutdown file");
    case FileKind::Lock:
        return TR("locked while a broker runs");
    case FileKind::Foreign:
        break;
    }
    return TR("not a Kafka file");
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
            sentence(TR("The log directory's top-level files are not included, so the checkpoints, the "
                        "clean shutdown state and the lock state are unknown.")));
        return;
    }
    for (const char* const name : {"cluster.id", "node.id", "broker.id", "directory.id"}) {
        if (const std::string* const value = root.meta ? root.meta->find(name) : nullptr) {
            sheet.facts.push_back(cell::fact(name, arg::path(*value)));
        }
    }
    sheet.facts.push_back(cell::fact(TR("Clean shutdown file"), presenceText(root.cleanMarker)));
    sheet.facts.push_back(cell::fact(TR("Lock"), lockText(root.lock)));
}

} // namespace

Text presenceText(bool present)
{
    return sentence(present ? TR("present") : TR("absent"));
}

Text sourceText(SettingSource source)
{
    switch (source) {
    case SettingSource::ClusterMetadata:
        return sentence(TR("cluster metadata"));
    case SettingSource::Given:
        return sentence(TR("set by the user"));
    case SettingSource::BrokerFile:
        return sentence(TR("broker configuration file"));
    case SettingSource::Default:
        break;
    }
    return sentence(TR("assumed default"));
}

Text withSource(const Text& value, SettingSource source)
{
    return sentence(TR("%1 (%2)"), {value, sourceText(source)});
}

std::vector<SheetFact> partitionFacts(const PartitionInfo& info)
{
    const PartitionDir& partition = *info.partition;
    std::vector<SheetFact> facts = {
        cell::fact(TR("Topic, partition"), partition.name ? sentence("%1, %2", {arg::path(partition.name->topic),
                                                                                arg::number(partition.name->partition)})
                                                          : SheetCell()),
        cell::fact(TR("Topic ID"), topicIdCell(partition)),
        cell::fact(TR("Log start offset"), cell::knownOffset(info.logStart)),
        cell::fact(TR("Log end offset"), cell::knownOffset(info.logEnd)),
        cell::fact(TR("Recovery point"), cell::knownOffset(partition.recoveryPoint)),
        cell::fact(TR("High watermark"), cell::knownOffset(partition.highWatermark)),
        cell::fact(TR("Log size"), arg::fileSize(partition.logBytes())),
        cell::fact(TR("Index size"),
                   sentence(TR("%1 (%2 on disk)"), {arg::fileSize(indexBytes(partition)),
                                                    arg::fileSize(indexBytes(partition, &DirEntry::allocated))}))};

    // The other facts appear only where they apply.
    if (partition.cleanerPoint) {
        facts.push_back(cell::fact(TR("Cleaner checkpoint"), cell::offset(*partition.cleanerPoint)));
    }
    // A segment lies wholly below the log start offset if the next one begins at or below it.
    const auto below = std::ranges::count_if(partition.segments, [&](const Segment& segment) {
        return segment.nextBase && *segment.nextBase <= partition.logStart().value_or(Offset{0});
    });
    if (below > 0) {
        facts.push_back(cell::fact(TR("Segments below the log start"), arg::count(below)));
    }
    if (partition.leaderEpochs && !partition.leaderEpochs->entries.empty()) {
        const std::vector<EpochEntry>& epochs = partition.leaderEpochs->entries;
        facts.push_back(cell::fact(
            TR("Leader epochs"),
            sentence(TR("%1; the last is epoch %2, from offset %3"),
                     {cell::count(epochs.size()), arg::number(epochs.back().epoch), epochs.back().startOffset})));
    }
    return facts;
}

SheetTable segmentTable(const PartitionInfo& info)
{
    SheetTable table{"segments",
                     TR("File sizes in bytes"),
                     {TR("Segment"), ".log", ".index", ".timeindex", ".txnindex", ".snapshot", TR("First timestamp"),
                      TR("Last known timestamp")}};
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
    Sheet sheet{.answer = {cell::counted(
                    {TR_N("%1: partition directory with %n segments"), "%1: partition directory with %n segment"},
                    info.glances.size(), {arg::name(path)})},
                .tables = {segmentTable(info)},
                .facts = partitionFacts(info)};
    addRootFacts(sheet, *info.partition->root);
    return sheet;
}

Sheet logDirSheet(const std::string& path, const RootState& root, const LogDirListing& listing)
{
    Sheet sheet{
        .answer = {cell::counted({TR_N("%1: log directory with %n partitions"), "%1: log directory with %n partition"},
                                 listing.partitionDirs.size(), {arg::name(path)})}};
    addRootFacts(sheet, root);
    // These are the subdirectories that were not recognised as partitions.
    for (const std::string& dir : listing.foreignDirs) {
        sheet.answer.push_back(sentence(TR("%1 is not a partition directory."), {arg::path(dir)}));
        sheet.tone = SheetTone::Degraded;
    }
    return sheet;
}

Sheet fileSheet(const std::string& path, const DirEntry& entry, const ContentVerdict& content)
{
    const FileName name = parseFileName(entry.name);
    Sheet sheet{.answer = {sentence(TR("%1: %2"), {arg::name(path), sentence(kindMeaning(name.kind))})},
                .tone = content.fits ? SheetTone::Info : SheetTone::Wrong,
                .facts = {cell::fact(TR("Kind"), literalArg(kindName(name.kind))),
                          cell::fact(TR("State"), literalArg(fileStateName(name.state))),
                          cell::fact(TR("Bytes"), cell::count(entry.size)),
                          cell::fact(TR("On disk"), cell::count(entry.allocated))}};
    // `content.kind` is the kind of file that the bytes look like, whatever its name. It is absent if they do not tell.
    if (content.kind) {
        sheet.answer.push_back(
            sentence(content.fits ? TR("The content matches the file name.")
                                  : TR("The content does not match the file name. Found: %1. Expected name: %2"),
                     {sentence(kindMeaning(*content.kind)), arg::name(content.rightName)}));
    }
    return sheet;
}

SheetTable partitionList()
{
    return {"partitions",
            TR("Partitions"),
            {TR("Partition"), TR("Segments"), TR("Log bytes"), TR("Log start"), TR("Log end"), TR("Recovery point"),
             TR("High watermark"), TR("Topic ID"), TR("State")}};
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
