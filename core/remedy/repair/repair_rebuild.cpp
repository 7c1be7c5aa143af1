// The rebuild verb: index files from the log, transaction indexes and producer snapshots from a replay.

#include <algorithm>

#include "core/base/escape.h"
#include "core/base/parallel.h"
#include "core/format/file_name.h"
#include "core/remedy/repair/recovered_alone.h"
#include "core/remedy/repair/repair_markers.h"
#include "core/remedy/repair/repair_steps.h"
#include "core/remedy/repair/segment_indexes.h"
#include "core/remedy/repair/tiered_aborts.h"
#include "core/storage/damage/emptied_log.h"
#include "core/storage/segment/file_roles.h"

namespace core {

namespace {

constexpr Sentence kNoSegment{TR("There is no segment %1.")};
constexpr Sentence kLeftover{
    TR("%1 is left over from an interrupted compaction or split, which the broker must complete or roll back first.")};
constexpr Sentence kMissing{TR("The file is missing.")};
constexpr Sentence kEmptied{
    TR("The log is empty, and only its indexes show that it had records. Restore or salvage it first.")};
constexpr Sentence kNotRegular{TR("%1 is not a regular file.")};
constexpr Sentence kNoProducers{TR("Kafka %1 has no transaction indexes or producer snapshots.")};
constexpr Sentence kWouldNotLoad{TR("The broker would fail to load the partition: %1")};
constexpr Sentence kTieredAbort{
    TR("An aborted transaction begins in tiered storage, and the producer snapshot at offset %1 is "
       "missing or corrupt. A rebuilt transaction index would let consumers get its records.")};

class Rebuild {
public:
    Rebuild(RepairWork& work, const RebuildRequest& request, std::optional<Offset> from)
        : work_(work)
        , request_(request)
        , from_(from)
        , partition_(work.partition())
    {
    }

    void run()
    {
        if (omitForLeftovers()) {
            return;
        }
        for (const Offset base : request_.segments) {
            if (partition_.segment(base) == nullptr) {
                work_.omit(base, {}, {kNoSegment, {arg::offset(base.value)}});
            }
        }
        if (wants(IndexKind::OffsetIndex) || wants(IndexKind::TimeIndex)) {
            writeIndexes();
        }
        if (request_.kinds.contains(IndexKind::TxnIndex) || request_.kinds.contains(IndexKind::Snapshot)) {
            writeProducerFiles();
        }
    }

    std::optional<Offset> obstacle() const { return obstacle_; }

private:
    bool wants(IndexKind kind) const
    {
        return request_.kinds.contains(kind) && hasIndexKind(kind, request_.settings.release);
    }
    bool wants(Offset segment) const { return request_.segments.empty() || request_.segments.contains(segment); }

    /// Its indexes are the only sign of records that this repair has not given up.
    bool provesLoss(const Segment& segment) const
    {
        return isEmptied(partition_, segment) && std::ranges::none_of(work_.outcome().lost, [&](const LostRange& lost) {
                   return lost.from < segment.nextBase && segment.base < lost.to;
               });
    }

    bool omitForLeftovers()
    {
        bool any = false;
        for (const NamedFile& file : partition_.files) {
            if (file.name.state == FileState::Swap || file.name.state == FileState::Cleaned) {
                const std::string& name = file.entry.name;
                work_.omit(file.name.base, name, {kLeftover, {arg::name(escapeName(name))}});
                any = true;
            }
        }
        return any;
    }

    void writeIndexes()
    {
        std::vector<const Segment*> wanted;
        std::uint64_t total = 0;
        for (const Segment& segment : partition_.segments) {
            if (wants(segment.base) && provesLoss(segment)) {
                work_.omit(segment.base, segment.log.name, {kEmptied});
            } else if (wants(segment.base)) {
                wanted.push_back(&segment);
                total += segment.log.size;
            }
        }
        // Nothing is written while others read.
        std::vector<SegmentIndexes> made(wanted.size());
        std::optional<Error> failure;
        std::uint64_t done = 0;
        const RunContext inner = work_.run().withoutProgress();
        const Status status = parallelOrdered<Result<SegmentIndexes>>(
            wanted.size(), work_.run(),
            [&](std::size_t i) { return segmentIndexes(partition_, *wanted[i], request_.settings, inner); },
            [&](std::size_t i, Result<SegmentIndexes> part) {
                if (!part) {
                    failure = part.error();
                    return false;
                }
                made[i] = std::move(part).value();
                done += wanted[i]->log.size;
                work_.run().report(done, total);
                return true;
            });
        if (failure) {
            throw Error(*failure);
        }
        orThrow(status);
        for (std::size_t i = 0; i < wanted.size(); ++i) {
            if (made[i].obstacle) {
                work_.omit(wanted[i]->base, wanted[i]->log.name, *made[i].obstacle);
                continue;
            }
            for (const IndexKind kind : {IndexKind::OffsetIndex, IndexKind::TimeIndex}) {
                if (wants(kind)) {
                    const bool emptySlotsAreNormal = wanted[i]->isActive() && !partition_.root->cleanMarker;
                    writeFile(segmentFileName(wanted[i]->base, infoOf(kind).suffix), wanted[i]->base, infoOf(kind),
                              made[i].of(kind), emptySlotsAreNormal);
                }
            }
        }
    }

    void writeFile(const std::string& file, Offset segment, const IndexKindInfo& info, std::vector<std::byte> content,
                   bool emptySlotsAreNormal)
    {
        if (std::ranges::any_of(partition_.oddEntries, [&](const DirEntry& odd) { return odd.name == file; })) {
            work_.omit(segment, file, {kNotRegular, {arg::name(file)}});
            return;
        }
        std::optional<Text> why = Text{kMissing};
        if (work_.exists(work_.in(file))) {
            const Result<FileContent> now = work_.overlay()->open(work_.in(file));
            if (!now) {
                work_.omit(segment, file, {{TR("The file cannot be read: %1.")}, {arg::error(now.error())}});
                return;
            }
            why = indexDifference(info, now.value().bytes(), content, emptySlotsAreNormal);
        }
        if (why) {
            work_.write(work_.in(file), std::move(content), {info.write}, *why);
        }
    }

    void writeProducerFiles()
    {
        if (!hasIndexKind(IndexKind::TxnIndex, request_.settings.release)) {
            work_.omit({}, {}, {kNoProducers, {arg::words(releaseText(request_.settings.release))}});
            return;
        }
        if (partition_.segments.empty()) {
            return;
        }
        const RecoveredAlone recovered = recoverAlone(work_, from_.value_or(partition_.segments.front().base));
        if (recovered.failure) {
            work_.omit({}, {}, {kWouldNotLoad, {arg::text(*recovered.failure)}});
            return;
        }
        obstacle_ = recovered.obstacle;
        if (recovered.obstacle) {
            work_.omit(recovered.obstacle, segmentFileName(*recovered.obstacle, ".log"), recovered.obstacleWhy);
        }

        // A file that is there can be the last trace of a transaction marker, and a new index would pass for one.
        const bool changesTxnIndexes = wants(IndexKind::TxnIndex) && (addsTxnIndex(recovered) || replaces(FileKind::TxnIndex, recovered));
        const bool changesSnapshots = wants(IndexKind::Snapshot) && replaces(FileKind::ProducerSnapshot, recovered);
        if (const std::optional<Text> why = changesTxnIndexes || changesSnapshots ? whyProducerFilesStay(work_, changesTxnIndexes) : std::nullopt) {
            work_.omit({}, {}, *why);
            return;
        }
        if (changesTxnIndexes && onlyIndexKnowsTieredAbort(partition_)) {
            work_.omit({}, {}, {kTieredAbort, {arg::offset(partition_.segments.front().base.value)}});
            return;
        }
        if (wants(IndexKind::TxnIndex)) {
            writeTxnIndexes(recovered);
        }
        if (wants(IndexKind::Snapshot)) {
            writeSnapshots(recovered);
        }
    }

    bool addsTxnIndex(const RecoveredAlone& recovered) const
    {
        return std::ranges::any_of(partition_.segments, [&](const Segment& segment) {
            return !segment.txnIndex && recovered.after->open(recovered.in(segmentFileName(segment.base, ".txnindex")));
        });
    }

    bool replaces(FileKind kind, const RecoveredAlone& recovered) const
    {
        return std::ranges::any_of(partition_.files, [&](const NamedFile& file) {
            if (!liveBase(file.name, kind) || (recovered.obstacle && file.name.base > recovered.obstacle)) {
                return false;
            }
            const Result<FileContent> now = openFile(partition_, file.entry.name);
            const Result<FileContent> made = recovered.after->open(recovered.in(file.entry.name));
            return now && (!made || !haveSameBytes(now.value(), made.value()));
        });
    }

    static std::vector<std::byte> contentOf(const RecoveredAlone& recovered, const std::string& file)
    {
        const FileContent content = orThrow(recovered.after->open(recovered.in(file)));
        return {content.bytes().begin(), content.bytes().end()};
    }

    void writeTxnIndexes(const RecoveredAlone& recovered)
    {
        for (const Segment& segment : partition_.segments) {
            if (recovered.obstacle && segment.base >= *recovered.obstacle) {
                break;
            }
            const bool replayed = !segment.nextBase || segment.nextBase > from_;
            if (!wants(segment.base) || !replayed || provesLoss(segment)) {
                continue;
            }
            const std::string file = segmentFileName(segment.base, ".txnindex");
            if (orThrow(recovered.after->find(recovered.in(file)))) {
                writeFile(file, segment.base, infoOf(IndexKind::TxnIndex), contentOf(recovered, file), false);
            }
        }
    }

    /// A repair that replays a part of the log adds no snapshot to the closed segments that did without one.
    bool hadNoSnapshot(Offset base) const
    {
        const Segment* const segment = partition_.segment(base);
        if (!from_ || segment == nullptr || segment->isActive()) {
            return false;
        }
        const auto existed = [&](const char* suffix) {
            const auto entry = work_.overlay()->base().find(work_.in(segmentFileName(base, suffix)));
            return entry && entry.value();
        };
        return !segment->snapshot && existed(".log") && !existed(".snapshot");
    }

    // A snapshot belongs to the log, not to a segment: it tells of everything before its offset.
    void writeSnapshots(const RecoveredAlone& recovered)
    {
        std::set<std::string> kept;
        for (const DirEntry& entry : orThrow(recovered.after->list(recovered.dir))) {
            const FileName name = parseFileName(entry.name);
            if (name.kind != FileKind::ProducerSnapshot || name.state != FileState::Live || !name.base) {
                continue;
            }
            kept.insert(entry.name);
            if ((!recovered.obstacle || *name.base <= *recovered.obstacle) && !hadNoSnapshot(*name.base)) {
                writeFile(entry.name, *name.base, infoOf(IndexKind::Snapshot), contentOf(recovered, entry.name), false);
            }
        }
        if (recovered.obstacle) {
            return;
        }
        // Those up to the first segment describe deleted records, and have nothing to do with a repair of the log.
        const Offset first = from_ ? partition_.segments.front().base : Offset{INT64_MIN};
        for (const NamedFile& file : partition_.files) {
            if (liveBase(file.name, FileKind::ProducerSnapshot) > first && !kept.contains(file.entry.name)) {
                work_.unlink(work_.in(file.entry.name), {{TR("Remove the producer snapshot")}},
                             whySnapshotIsRemoved(file.name));
            }
        }
    }

    Text whySnapshotIsRemoved(const FileName& snapshot) const
    {
        if (snapshot.base && partition_.segment(*snapshot.base) == nullptr) {
            return sentence(TR("Log recovery keeps no snapshot at offset %1 either, because no segment starts there."),
                            {*snapshot.base});
        }
        return sentence(TR("Log recovery does not keep a snapshot at this offset."));
    }

    RepairWork& work_;
    const RebuildRequest& request_;
    const std::optional<Offset> from_;
    const PartitionDir partition_;
    std::optional<Offset> obstacle_;
};

} // namespace

std::optional<Offset> rebuildStep(RepairWork& work, const RebuildRequest& request, std::optional<Offset> from)
{
    Rebuild rebuild(work, request, from);
    rebuild.run();
    return rebuild.obstacle();
}

Result<RepairOutcome> rebuildFiles(const RepairStage& logDir, const std::string& dir, const RebuildRequest& request,
                                   const RunContext& context)
{
    return makeRepair(logDir, dir, request.settings, context, [&](RepairWork& work) { rebuildStep(work, request); });
}

} // namespace core
