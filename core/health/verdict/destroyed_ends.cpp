// A power failure loses pages that were written, and perhaps acknowledged, but not flushed. Three things show them:
//   - The offset index points behind the last valid batch. A broker adds an entry only after it has written the batch.
//   - The corrupt end begins with the header of the next batch, and is as long as that says.
//   - The log ends in zeros or foreign bytes. That alone gives no offsets, and is no proof.
// An incomplete last batch alone is none of these: its write may never have finished, and then nobody acknowledged it.

#include "core/health/verdict/destroyed_ends.h"

#include <algorithm>
#include <map>
#include <utility>

#include "core/base/kafka_names.h"
#include "core/base/paragraph.h"
#include "core/health/catalogue/finding_sets.h"
#include "core/health/replicas/surveyed_partition.h"
#include "core/health/verdict/source_question.h"
#include "core/io/path.h"
#include "core/segment/lookup.h"
#include "core/segment/unverified_records.h"

namespace core {

namespace {

/// Of a corrupt end, which can be a whole preallocated segment.
constexpr std::uint64_t kMostSearchedEndBytes = std::uint64_t{16} << 20U;

bool canShowDestroyedEnd(const Finding& finding)
{
    const bool pointsBeyondLog =
        finding.has(Trait::DanglingEntry) && finding.has(Trait::OffsetIndex | Trait::TimeIndex);
    return isProblem(finding) && (pointsBeyondLog || finding.has(Trait::CorruptLog | Trait::WrongCrc));
}

/// Opens an index whose offsets ascend. No checksum covers the entries, so any other comes back empty.
template <class View>
View indexIfAscending(const PartitionDir& files, const std::optional<DirEntry>& file, Offset base)
{
    const Result<FileContent> content = file ? openFile(files, file->name) : Error{};
    View index = content ? View(content.value(), base) : View();
    const std::size_t entries = index.entries();
    for (std::size_t i = 1; i < entries; ++i) {
        if (index.at(i).offset < index.at(i - 1).offset) {
            return {};
        }
    }
    return index;
}

/// What the files of one active segment show.
class CrashedSegment {
public:
    CrashedSegment(const PartitionDir& files, const FileContent& log, std::span<const Finding* const> problems)
        : files_(files)
        , segment_(files.segments.back())
        , log_(log)
    {
        for (const Finding* const problem : problems) {
            for (const FindingPlace& place : problem->places) {
                if (problem->file == segment_.log.name && place.filePos + place.length >= segment_.log.size) {
                    corruptEnd_ = problem;
                    place_ = place;
                }
            }
        }
    }

    bool hasCorruptEnd() const { return corruptEnd_ != nullptr; }
    bool isCorrectable() const { return hasCorruptEnd() && !corruptEnd_->repair.patches.empty(); }

    /// Returns the offset after the furthest that was written, or `knownEnd` if that is further.
    Offset writtenEnd(Offset knownEnd) const
    {
        Offset end = knownEnd;
        const std::uint64_t validBytes = hasCorruptEnd() ? place_.filePos : segment_.log.size;
        const auto offsets = indexIfAscending<OffsetIndexView>(files_, segment_.index, segment_.base);
        if (offsets.entries() > 0) {
            const auto last = offsets.at(offsets.entries() - 1);
            end = std::cmp_greater_equal(last.position, validBytes) ? std::max(end, last.offset + 1) : end;
        }

        const std::optional<BatchHeader> next = hasLostPages() ? batchAt(log_.bytes(), place_.filePos) : std::nullopt;
        if (next && next->baseOffset == firstCorruptOffset()) {
            end = std::max(end, next->nextOffset());
        }

        // A time index has no positions, so by itself it could as well have a flipped bit.
        const auto times = indexIfAscending<TimeIndexView>(files_, segment_.timeIndex, segment_.base);
        if (times.entries() > 0 && (hasCorruptEnd() || end > knownEnd)) {
            end = std::max(end, times.at(times.entries() - 1).offset + 1);
        }
        return end;
    }

    /// Whether nothing explains the bytes that follow `knownEnd`. With log.preallocate, a segment has its full size.
    bool mayHaveHadRecordsAt(Offset knownEnd, const Settings& settings) const
    {
        return hasLostPages() && firstCorruptOffset() == knownEnd &&
               std::cmp_not_equal(segment_.log.size, settings.segmentBytes);
    }

    std::int64_t countReadable(OffsetSpan offsets, const RunContext& context) const
    {
        if (!hasCorruptEnd()) {
            return 0;
        }
        DamagedRange range;
        range.from = FilePos{static_cast<std::int64_t>(place_.filePos)};
        range.bytes = std::min(place_.length, kMostSearchedEndBytes);
        range.expected = place_.offset;

        std::int64_t count = 0;
        UnverifiedRecords(files_, segment_, log_, context).read(range, [&](const UnverifiedRecord& found) {
            count += !found.batch.isControl() && offsets.contains(found.record.offset) ? 1 : 0;
            return true;
        });
        return count;
    }

private:
    Offset firstCorruptOffset() const { return place_.offset.value_or(segment_.base); }

    /// Text was appended by another program.
    bool hasLostPages() const
    {
        return hasCorruptEnd() && kUnreadableLogEnd.contains(corruptEnd_->id) && !corruptEnd_->evidence.find("text");
    }

    const PartitionDir& files_;
    const Segment& segment_;
    const FileContent& log_;
    const Finding* corruptEnd_ = nullptr;
    FindingPlace place_; // of `corruptEnd_`
};

/// By partition, the offset below which the accounts and the comparison of replicas say what became of each record.
std::map<std::string, Offset> accountedEndsOf(const Assessment& assessment)
{
    std::map<std::string, Offset> ends;
    for (const ReplicaAccount& replica : assessment.accounts) {
        Offset& end = ends[lastName(replica.name)];
        end = std::max(end, replica.account.end());
    }
    for (const SurveyedPartition& surveyed : assessment.replicas) {
        Offset& end = ends[surveyed.partition.name];
        for (const ReplicaState& replica : surveyed.partition.replicas) {
            end = std::max(end, replica.end);
        }
    }
    return ends;
}

bool wasReadToItsEnd(const Account& account)
{
    return account.ranges.empty() ||
           (account.ranges.back().state != OffsetState::Present && account.ranges.back().state != OffsetState::NotSent);
}

using RootOfLogDir = Result<std::shared_ptr<const RootState>>;

std::optional<DestroyedEnd> destroyedEndOf(const ReplicaAccount& replica, const RootOfLogDir& root, Offset knownEnd,
                                           std::span<const Finding* const> problems, const Case& subject,
                                           const RunContext& context)
{
    const std::string dir = lastName(replica.name);
    const std::shared_ptr<const Directory>& logDir = subject.logDirs()[replica.logDir].directory;
    const auto glanced = root ? glancePartition(logDir, dir, root.value()) : root.error();
    if (!glanced || glanced.value().root->cleanMarker || glanced.value().segments.empty()) {
        return std::nullopt;
    }
    const PartitionDir& files = glanced.value();
    const Result<FileContent> log = openFile(files, files.segments.back().log.name);
    if (!log || log.value().bytes().size() != files.segments.back().log.size) {
        return std::nullopt;
    }

    const CrashedSegment segment(files, log.value(), problems);
    const OffsetSpan offsets{knownEnd, segment.writtenEnd(knownEnd)};
    const Settings settings = subject.brokerOf(replica.logDir).settingsOf(files);
    if (segment.isCorrectable() || (offsets.to == knownEnd && !segment.mayHaveHadRecordsAt(knownEnd, settings))) {
        return std::nullopt;
    }
    return DestroyedEnd{.logDir = replica.logDir,
                        .partition = dir,
                        .offsets = offsets,
                        .readable = segment.countReadable(offsets, context),
                        .hasCorruptBytes = segment.hasCorruptEnd(),
                        .mayBeLiveCopy = !files.root->known || std::ranges::all_of(problems, &Finding::copyExplains)};
}

} // namespace

std::vector<DestroyedEnd> destroyedEndsOf(const Assessment& assessment, const Case& subject, const RunContext& context)
{
    // Raft flushes a metadata record before it acknowledges it.
    std::map<std::pair<std::size_t, std::string>, std::vector<const Finding*>> byReplica;
    for (const Finding& finding : assessment.findings) {
        if (canShowDestroyedEnd(finding) && lastName(finding.dir) != kClusterMetadataDir &&
            !subject.brokerOf(finding.logDir).wasRunning()) {
            byReplica[{finding.logDir, lastName(finding.dir)}].push_back(&finding);
        }
    }
    if (byReplica.empty()) {
        return {};
    }

    const std::map<std::string, Offset> knownEnds = accountedEndsOf(assessment);
    std::map<std::size_t, RootOfLogDir> roots; // a power failure can hit thousands of partitions
    std::vector<DestroyedEnd> ends;
    for (const ReplicaAccount& replica : assessment.accounts) {
        const std::pair key(replica.logDir, lastName(replica.name));
        if (!byReplica.contains(key) || !wasReadToItsEnd(replica.account) || context.stopRequested()) {
            continue;
        }
        if (!roots.contains(replica.logDir)) {
            roots.emplace(replica.logDir, readRoot(*subject.logDirs()[replica.logDir].directory));
        }
        const Offset knownEnd = knownEnds.at(lastName(replica.name));
        if (auto end =
                destroyedEndOf(replica, roots.at(replica.logDir), knownEnd, byReplica.at(key), subject, context)) {
            ends.push_back(std::move(*end));
        }
    }
    return ends;
}

const DestroyedEnd* destroyedEndShownBy(const Finding& finding, const Loss& loss)
{
    if (loss.destroyedEnds.empty() || !canShowDestroyedEnd(finding)) {
        return nullptr;
    }
    const std::string dir = lastName(finding.dir);
    const auto found = std::ranges::find_if(loss.destroyedEnds, [&](const DestroyedEnd& end) {
        return end.logDir == finding.logDir && end.partition == dir;
    });
    return found != loss.destroyedEnds.end() ? &*found : nullptr;
}

Text destroyedEndSentence(const DestroyedEnd& end)
{
    const TextArg partition = arg::path(end.partition);
    const TextArg first = arg::offset(end.offsets.from.value);
    if (end.offsets.from == end.offsets.to) {
        return sentence(CORE_TEXT("core", "A crash may have destroyed records of %1 from offset %2 on."),
                        {partition, first});
    }

    Text destroyed = sentence(CORE_TEXT("core", "The crash has destroyed offsets %2 to at least %3 in this replica of "
                                                "%1. They may have been acknowledged."),
                              {partition, first, arg::offset(end.offsets.to.value - 1)});
    if (end.mayBeLiveCopy) {
        destroyed = assumingCrash(destroyed);
    }
    if (end.readable == 0) {
        return destroyed;
    }
    return followedBy(
        destroyed,
        Text{{CORE_TEXT_N(
                  "core",
                  "Until a repair or a start, %n of them can be exported with seglens records --filter corrupt."),
              "Until a repair or a start, %n of them can be exported with seglens records --filter corrupt."},
             {},
             end.readable});
}

} // namespace core
