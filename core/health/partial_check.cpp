#include "core/health/partial_check.h"

#include <algorithm>

#include "core/health/dirs/root_check.h"
#include "core/health/incident.h"
#include "core/health/log/gap_findings.h"
#include "core/offsets/account_text.h"
#include "core/offsets/partial_copy.h"
#include "core/offsets/witnesses.h"
#include "core/server_log/log_story.h"

namespace core {

namespace {

PartitionDir withOnlySegment(const PartitionDir& partition, Segment segment)
{
    segment.nextBase.reset();
    PartitionDir alone{partition.directory,
                       partition.dir,
                       partition.name,
                       {},
                       {},
                       {segment},
                       {},
                       {},
                       std::make_shared<const RootState>(),
                       {},
                       {},
                       {},
                       {}};
    std::ranges::copy_if(partition.files, std::back_inserter(alone.files), [&segment](const NamedFile& file) {
        return file.name.base == segment.base && file.name.kind != FileKind::ProducerSnapshot;
    });
    return alone;
}

Finding withoutRepair(Finding finding)
{
    static constexpr FindingText kAskForAll{
        .fix = {.how = CORE_TEXT("core", "A repair needs the whole partition. Run Seglens on the broker, or ask for "
                                         "all files of this partition.")}};
    if (!isProblem(finding)) {
        return finding;
    }
    FindingDraft draft(std::move(finding));
    draft.advise(kAskForAll);
    Finding plain = std::move(draft).finish();
    plain.repair = {.how = plain.repair.how, .loses = {}};
    plain.stepsFrom = nullptr;
    return plain;
}

OffsetIndexView offsetIndexOf(const PartitionDir& partition, const Segment& segment)
{
    const Result<FileContent> content = segment.index ? openFile(partition, segment.index->name) : Error{};
    return content ? OffsetIndexView(content.value(), segment.base) : OffsetIndexView();
}

/// Its entries must increase, and lie within the size that the list shows.
bool isUnfitIndex(const OffsetIndexView& view, const Segment& segment)
{
    OffsetEntry before{.relative = -1, .position = -1};
    for (std::size_t i = 0, entries = view.entries(); i < entries; ++i) {
        const OffsetEntry entry = view.at(i);
        const bool isBeyond = segment.nextBase && (entry.offset >= *segment.nextBase ||
                                                   static_cast<std::uint64_t>(entry.position) >= segment.log.size);
        if (entry.relative <= before.relative || entry.position <= before.position || isBeyond) {
            return true;
        }
        before = entry;
    }
    return view.surplusBytes() > 0;
}

/// The bytes after the last entry of a fit index would need several times the density of those before it to hold all
/// offsets up to the next segment.
bool isTooShortForItsOffsets(const OffsetIndexView& view, const Segment& segment)
{
    constexpr double kMostDensityChange = 3;
    const std::size_t entries = view.entries();
    if (entries == 0 || !segment.nextBase) {
        return false;
    }
    const OffsetEntry last = view.at(entries - 1);
    const double rest = static_cast<double>(segment.log.size) - last.position;
    return static_cast<double>(*segment.nextBase - last.offset) * last.position >
           kMostDensityChange * (last.relative + 1.0) * rest;
}

/// The segments that can settle an open question, by the variant of `segments-needed` that says why.
std::map<std::string_view, std::set<Offset>> neededSegments(const PartitionDir& whole, const GapCauses& known,
                                                            const LogStory* story)
{
    std::map<std::string_view, std::set<Offset>> needed;
    std::set<Offset> named;
    const auto ask = [&](std::string_view why, const Segment* segment) {
        if (segment != nullptr && segment->log.size > 0 &&
            std::ranges::binary_search(known.unsent, segment->base, {}, &Segment::base) &&
            named.insert(segment->base).second) {
            needed[why].insert(segment->base);
        }
    };
    for (const LogMatch& match : story != nullptr ? std::span(story->matches) : std::span<const LogMatch>()) {
        for (const LogPlace& place : match.places) {
            if (place.dir != whole.dir || match.role == MessageRole::Past || match.message->impact != Impact::Problem) {
                continue;
            }
            if (const std::optional<Offset> offset = place.segment ? place.segment : place.offset) {
                ask("logged", whole.segmentOf(*offset));
            } else { // log recovery begins there
                const Segment* const first = whole.segmentOf(whole.recoveryPoint.value_or(Offset{}));
                std::for_each(first != nullptr ? first : whole.segments.data(), &whole.segments.back() + 1,
                              [&ask](const Segment& each) { ask("logged", &each); });
            }
        }
    }
    const std::vector<Witness> orphans = orphansOf(whole);
    for (const Segment& segment : whole.segments) {
        const OffsetIndexView index = offsetIndexOf(whole, segment);
        if (isUnfitIndex(index, segment)) {
            ask("index", &segment);
            if (segment.nextBase && indexedEnd(whole, segment) > *segment.nextBase) {
                ask("index", whole.segment(*segment.nextBase)); // which may be the one with a wrong name
            }
            continue;
        }
        // A roll leaves a snapshot, which outlives the next segment. But so does a restart in the middle of one.
        // With an index of the next segment, the account knows that it is missing.
        const auto next = std::ranges::upper_bound(orphans, segment.base, {}, &Witness::offset);
        const bool mayEndEarly =
            next != orphans.end() && next->offset < segment.nextBase
                ? next->kind == Witness::Kind::Snapshot && indexedEnd(whole, segment) <= next->offset
                : isTooShortForItsOffsets(index, segment);
        if (mayEndEarly && known.compacted() != Tri::Yes && indexedEnd(whole, segment) < segment.nextBase) {
            ask("gap", &segment);
        }
    }
    return needed;
}

void reportNeeded(const PartitionDir& partition, const GapCauses& known, const LogStory* story, const FindingSink& sink)
{
    constexpr std::size_t kMostNamed = 20;
    for (const auto& [why, bases] : neededSegments(withUnsent(partition, known.unsent), known, story)) {
        std::string files;
        std::size_t count = 0;
        for (auto base = bases.begin(); base != bases.end() && count < kMostNamed; ++base, ++count) {
            files += (count > 0 ? ", " : "") + segmentFileName(*base, ".log");
        }
        if (bases.size() > kMostNamed) {
            files += " … " + segmentFileName(*bases.rbegin(), ".log");
        }
        FindingDraft finding = draftOfLogDir("segments-needed", Severity::Info, partition.dir, {});
        finding.fact("files", std::move(files)).variant(why).segment = *bases.begin();
        sink(std::move(finding).finish());
    }
}

} // namespace

Result<CheckScanned> checkPartialCopy(const PartitionDir& partition, const GapCauses& known, const LogStory* story,
                                      const CheckOptions& options, const RunContext& context, const FindingSink& sink,
                                      Account& account)
{
    account = accountOfPartialCopy(partition, known, options.depth != Depth::Glance, context);
    for (const AccountRange& range : account.ranges) {
        if (range.state == OffsetState::Missing && range.location != AccountRange::Location::InSegment &&
            range.unless == AccountRange::Unless::Nothing) {
            FindingDraft finding = draftOfLogDir("seg-not-listed", Severity::Loss, partition.dir, {});
            addMissing(finding, range.offsets);
            finding.phrase("sum", sumSentence(account)).segment = range.offsets.from;
            sink(std::move(finding).finish());
        }
    }
    reportNeeded(partition, known, story, sink);
    // What these two files are worth by themselves does not depend on any segment.
    const bool epochsAreMalformed = partition.leaderEpochs && partition.leaderEpochs->fault;
    PartitionDir bare = partition;
    bare.segments.clear();
    Result<CheckScanned> ofSmallFiles = checkPartition(bare, options, context, [&](Finding finding) {
        const FileKind kind = parseFileName(finding.file).kind;
        if (kind == FileKind::PartitionMetadata || (kind == FileKind::LeaderEpochCheckpoint && epochsAreMalformed)) {
            sink(withoutRepair(std::move(finding)));
        }
    });
    if (!ofSmallFiles) {
        return ofSmallFiles;
    }
    CheckScanned all;
    for (const Segment& segment : partition.segments) {
        if (std::ranges::binary_search(known.unsent, segment.base, {}, &Segment::base)) {
            continue;
        }
        Result<CheckScanned> scanned =
            checkPartition(withOnlySegment(partition, segment), options, context, [&](Finding finding) {
                if (parseFileName(finding.file).base == segment.base && !finding.has(Trait::OtherFiles) &&
                    !finding.has(Trait::OpenTransaction) && !finding.harmless) {
                    sink(withoutRepair(std::move(finding)));
                }
            });
        if (!scanned) {
            return scanned;
        }
        all.bytes += scanned.value().bytes;
        all.batches += scanned.value().batches;
        all.records += scanned.value().records;
    }
    return all;
}

} // namespace core
