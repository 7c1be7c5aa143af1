// Reads the files of a metadata log: which snapshot, which segments, and what in them cannot be read.

#include <algorithm>
#include <utility>

#include "core/base/kafka_names.h"
#include "core/format/file_name.h"
#include "core/format/text_files.h"
#include "core/storage/input/frozen_dir.h"
#include "core/storage/internal_topics/cluster_changes.h"
#include "core/storage/internal_topics/cluster_state.h"
#include "core/storage/internal_topics/metadata_history.h"
#include "core/storage/internal_topics/vendor_level.h"
#include "core/storage/segment/decode.h"
#include "core/storage/segment/walk.h"

namespace core {

namespace {

/// A .log or a .checkpoint.
struct MetadataFile {
    std::string name;
    Offset base = {}; // of a snapshot its end offset
    std::int32_t epoch = 0;
};

struct MetadataFiles {
    std::vector<MetadataFile> snapshots; // newest first
    std::vector<MetadataFile> segments;  // by base
};

class ClusterReader {
public:
    ClusterReader(const Directory& logDir, const RunContext& context, std::optional<Offset> asOf)
        : logDir_(logDir)
        , context_(context)
        , end_(asOf)
    {
    }

    Result<std::optional<ClusterState>> read()
    {
        ASSIGN_OR_RETURN(const bool present, list());
        if (!present) {
            return std::optional<ClusterState>();
        }
        RETURN_IF_ERROR(readSnapshot());
        readHistoryOfPassedSegments();
        RETURN_IF_ERROR(readSegments());
        state_.history = std::make_shared<const TopicHistory>(
            history_.finish(state_, [this](Offset offset) { return topicsInSnapshotBefore(offset); }));
        readNodeFiles();
        state_.lastEpoch = lastEpoch_;
        return std::optional(std::move(state_));
    }

    TimestampMs lastWritten() const { return lastWritten_; }

private:
    Result<bool> list()
    {
        ASSIGN_OR_RETURN(const std::vector<DirEntry> root, logDir_.names(""));
        if (std::ranges::none_of(root, [](const DirEntry& entry) {
                return entry.name == kClusterMetadataDir && entry.kind == EntryKind::Directory;
            })) {
            return false;
        }
        ASSIGN_OR_RETURN(const std::vector<DirEntry> entries, logDir_.list(kClusterMetadataDir));
        for (const DirEntry& entry : entries) {
            const FileName name = parseFileName(entry.name);
            if (entry.kind != EntryKind::File || name.state != FileState::Live || !name.base) {
                continue;
            }
            if (name.kind == FileKind::Log && name.canonical) {
                files_.segments.push_back({entry.name, *name.base});
                lastWritten_ = {entry.mtimeMs};
            } else if (name.kind == FileKind::KraftSnapshot && name.epoch && (!end_ || *name.base <= *end_)) {
                files_.snapshots.push_back({entry.name, *name.base, *name.epoch});
            }
        }
        std::ranges::sort(files_.segments, {}, &MetadataFile::base);
        std::ranges::sort(files_.snapshots, [](const MetadataFile& a, const MetadataFile& b) {
            return std::pair(a.base, a.epoch) > std::pair(b.base, b.epoch);
        });
        return true;
    }

    Result<FileContent> open(const std::string& name) const
    {
        return logDir_.open(name == kBootstrapFile ? name : std::string(kClusterMetadataDir) + "/" + name);
    }

    /// A node starts without any of these files, but not with a corrupt one.
    void readNodeFiles()
    {
        QuorumFacts& quorum = state_.quorum;
        quorum.corruptSnapshot = corruptSnapshot_;
        if (const Result<FileContent> file = open(kQuorumStateFile)) {
            quorum.corruptQuorumState = readQuorumState(file.value().bytes()).fault.has_value();
        }
        if (const Result<FileContent> file = open(kPartitionMetadataFile)) {
            const PartitionMetadata metadata = readPartitionMetadata(file.value().bytes());
            quorum.topicId = metadata.fault ? std::string() : metadata.topicId;
        }
        if (const Result<FileContent> file = open(segmentFileName({0}, ".log"));
            file && frameAt(file.value().bytes(), 0).state == Frame::State::Whole) {
            if (const auto header = readBatchHeader(file.value().bytes(), 0)) {
                quorum.created = header->maxTimestamp;
            }
        }
        ClusterState bootstrap;
        ClusterChanges changes(bootstrap);
        const Status done =
            readFile(kBootstrapFile, changes, [&](FilePos pos, Offset offset, bool control, const Record& record) {
                if (!control) {
                    changes.apply(kBootstrapFile, pos, offset, record.value.value_or(Bytes()));
                }
            });
        if (done && !hasOnlyVendorsLevel(bootstrap.features)) {
            quorum.bootstrapLevel = bootstrap.features[kMetadataVersion];
        }
    }

    /// Takes the newest snapshot that has its end; one without is passed over.
    Status readSnapshot()
    {
        for (const MetadataFile& file : files_.snapshots) {
            ClusterState whole;
            ClusterChanges changes(whole);
            bool ended = false;
            const Status done =
                readFile(file.name, changes, [&](FilePos pos, Offset offset, bool control, const Record& record) {
                    if (!control) {
                        changes.apply(file.name, pos, offset, record.value.value_or(Bytes()));
                    } else if (record.key &&
                               controlType(*record.key) == static_cast<std::int16_t>(ControlType::SnapshotFooter)) {
                        ended = true;
                    } else {
                        changes.applyControl(record.key.value_or(Bytes()), record.value.value_or(Bytes()));
                    }
                });
            if (!done) {
                return done;
            }
            if (corrupt_ && &file == &files_.snapshots.front()) {
                corruptSnapshot_ = file.name;
            }
            if (ended) {
                whole.snapshot = file.name;
                whole.asOf = file.base;
                whole.skippedCount += state_.skippedCount;
                whole.skipped.insert(whole.skipped.begin(), state_.skipped.begin(), state_.skipped.end());
                state_ = std::move(whole);
                return Done{};
            }
            ClusterChanges(state_).skip(file.name, {},
                                        {{TR("The snapshot is incomplete, so an older one is used.")}, {}});
        }
        return Done{};
    }

    /// Whether the state has all records of the segment with this index already.
    bool isPassed(std::size_t segment) const
    {
        return segment + 1 < files_.segments.size() && files_.segments[segment + 1].base <= state_.asOf;
    }

    /// Passes on the data records of the valid batches in a part of a file. It stops at damage, which the checks report.
    template <class Sink>
    void readValidRecords(Bytes log, BusyBytes part, const Sink& sink)
    {
        for (std::uint64_t pos = part.from; pos < part.to;) {
            const std::optional<BatchHeader> batch = validBatchAt(log, pos);
            if (!batch) {
                return;
            }
            if (!batch->isControl()) {
                decoder_.decodeInline(log, *batch, [&sink](const Record& record) {
                    sink(record);
                    return true;
                });
            }
            pos = batch->end();
        }
    }

    /// The budget keeps this to a few milliseconds. It suffices for a week of most clusters, and otherwise the history
    /// begins later.
    void readHistoryOfPassedSegments()
    {
        std::uint64_t budgetBytes = std::uint64_t{2} << 20;
        std::vector<std::pair<FileContent, std::vector<BusyBytes>>> newestFirst;
        for (std::size_t i = files_.segments.size(); i-- > 0 && budgetBytes > 0;) {
            if (!isPassed(i)) {
                continue;
            }
            const MetadataFile& file = files_.segments[i];
            const Result<FileContent> log = open(file.name);
            const Result<FileContent> index = open(segmentFileName(file.base, ".index"));
            if (!log) {
                break;
            }
            const OffsetIndexView entries = index ? OffsetIndexView(index.value(), file.base) : OffsetIndexView();
            newestFirst.emplace_back(log.value(), busyBytesOf(entries, log.value().size(), budgetBytes));
        }

        for (auto segment = newestFirst.rbegin(); segment != newestFirst.rend(); ++segment) {
            const auto& [log, parts] = *segment;
            for (const BusyBytes part : parts) {
                readValidRecords(log.bytes(), part, [this](const Record& record) {
                    history_.add(record.offset, record.timestamp, record.value.value_or(Bytes()));
                });
            }
        }
    }

    std::optional<KnownTopics> topicsInSnapshotBefore(Offset offset)
    {
        const auto snapshot =
            std::ranges::find_if(files_.snapshots, [offset](const MetadataFile& each) { return each.base <= offset; });
        if (snapshot == files_.snapshots.end()) {
            // Nothing precedes a log that begins at offset 0.
            const bool hasWholeLog = !files_.segments.empty() && files_.segments.front().base == Offset{0};
            return hasWholeLog ? std::optional(KnownTopics{}) : std::nullopt;
        }
        const Result<FileContent> content = open(snapshot->name);
        if (!content) {
            return std::nullopt;
        }

        KnownTopics known;
        readValidRecords(content.value().bytes(), {.to = content.value().size()},
                         [&known](const Record& record) { known.add(record.value.value_or(Bytes())); });
        return known;
    }

    Status readSegments()
    {
        ClusterChanges changes(state_);
        for (std::size_t i = 0; i < files_.segments.size(); ++i) {
            const MetadataFile& file = files_.segments[i];
            if (isPassed(i) || (end_ && file.base >= *end_)) {
                continue;
            }
            if (file.base > state_.asOf) {
                noteJumpTo(file.base);
                changes.skip(file.name, {},
                             {{TR("The records from offset %1 to %2 are missing.")},
                              {state_.asOf, arg::offset(file.base.value - 1)}});
                state_.asOf = file.base;
            }
            const Status done =
                readFile(file.name, changes, [&](FilePos pos, Offset offset, bool control, const Record& record) {
                    if (end_ && offset >= *end_) {
                        return;
                    }
                    noteJumpTo(offset);
                    if (lastRead_ >= offset) { // no checksum covers the base offset of a batch
                        changes.skip(file.name, pos, {{TR("The offsets are out of order.")}, {}});
                    }
                    lastRead_ = offset;
                    if (!control) {
                        history_.add(offset, record.timestamp, record.value.value_or(Bytes()));
                    }
                    if (offset < state_.asOf) {
                        return;
                    }
                    if (!control) {
                        changes.apply(file.name, pos, offset, record.value.value_or(Bytes()));
                    } else {
                        changes.applyControl(record.key.value_or(Bytes()), record.value.value_or(Bytes()));
                    }
                    state_.asOf = offset + 1;
                });
            if (!done) {
                return done;
            }
        }
        if (const std::optional<Offset> open = changes.openSince()) {
            state_.asOf = *open; // a transaction without its end counts for nothing
        }
        return Done{};
    }

    /// Offsets that skip corrupt bytes, or that jump back later, show corruption and not a gap.
    void noteJumpTo(Offset next)
    {
        std::optional<Offset>& gap = state_.quorum.gap;
        if (next < state_.asOf) {
            gap.reset();
        } else if (next > state_.asOf && lastRead_ && !state_.lacksRecords() && !gap) {
            gap = state_.asOf;
        }
    }

    /// Every record of a file that can be read, in order.
    template <class Sink>
    Status readFile(const std::string& name, ClusterChanges& changes, const Sink& sink)
    {
        ASSIGN_OR_RETURN(const FileContent content, open(name));
        const Result<WalkSummary> walked = walkLog(content, {}, context_, [&](const WalkBlock& block) {
            auto damage = block.damage.begin();
            for (const WalkedBatch& batch : block.batches) {
                for (; damage != block.damage.end() && damage->from < batch.header.pos; ++damage) {
                    skipDamage(name, *damage, changes);
                }
                readBatch(name, content.bytes(), batch, changes, sink);
            }
            for (; damage != block.damage.end(); ++damage) {
                skipDamage(name, *damage, changes);
            }
            return true;
        });
        RETURN_IF_ERROR(walked);
        corrupt_ = content.size() == 0 || walked.value().damagedBytes > 0 || walked.value().badCrc > 0;
        return Done{};
    }

    void noteCorruption(const std::string& name)
    {
        if (parseFileName(name).kind == FileKind::Log && !state_.quorum.corruptAt) {
            state_.quorum.corruptAt = state_.asOf;
        }
    }

    void skipDamage(const std::string& name, const DamagedRange& range, ClusterChanges& changes)
    {
        noteCorruption(name);
        changes.skip(name, range.from,
                     {{TR_N("%n bytes contain no complete batch."), "%n byte contains no complete batch."},
                      {},
                      static_cast<std::int64_t>(range.bytes)});
    }

    template <class Sink>
    void readBatch(const std::string& name, Bytes log, const WalkedBatch& batch, ClusterChanges& changes,
                   const Sink& sink)
    {
        const FilePos pos = batch.header.pos;
        if (!batch.crcValid()) {
            noteCorruption(name);
            changes.skip(name, pos, {{TR("A batch has a checksum mismatch.")}, {}});
            return;
        }
        if (name != kBootstrapFile) {
            lastEpoch_ = std::max(lastEpoch_, batch.header.partitionLeaderEpoch);
            state_.lastTime = batch.header.maxTimestamp;
        }
        const DecodeOutcome outcome = decoder_.decode(log, batch.header, [&](const Record& record) {
            sink(pos, record.offset, batch.header.isControl(), record);
            return true;
        });
        if (outcome.state != DecodeOutcome::State::Whole) {
            changes.skip(name, pos, {{TR("The records of a batch cannot be decoded.")}, {}});
        }
    }

    const Directory& logDir_;
    const RunContext& context_;
    const std::optional<Offset> end_;
    MetadataFiles files_;
    TimestampMs lastWritten_ = {};
    std::int32_t lastEpoch_ = -1;
    BatchDecoder decoder_;
    bool corrupt_ = false;   // the file that was read last
    std::optional<Offset> lastRead_; // from the log
    std::string corruptSnapshot_;
    ClusterState state_;
    MetadataHistory history_;
};

} // namespace

Result<std::optional<ClusterState>> readClusterState(const Directory& logDir, const RunContext& context,
                                                     std::optional<Offset> asOf)
{
    if (!hasRunningBroker(logDir)) {
        return ClusterReader(logDir, context, asOf).read();
    }
    const auto frozen = frozenIfRunning(diskDirectory(*logDir.diskPath(), true));
    ClusterReader reader(*frozen, context, asOf);
    Result<std::optional<ClusterState>> state = reader.read();
    if (state && state.value()) {
        state.value()->liveAsOf = reader.lastWritten();
    }
    return state;
}

} // namespace core
