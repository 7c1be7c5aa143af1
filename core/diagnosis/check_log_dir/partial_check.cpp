// Users often send only the small files of a partition and a few segments. `known.unsent` lists the segments that the
// broker has and this copy lacks, and `whole` is the partition with them added. checkPartialCopy() reports the offsets
// that the broker itself lacks, asks for the unsent segments that look suspicious, and then checks the small files and
// each sent segment alone. No finding offers a repair of this copy, since that needs all files.
//
// The account says what became of every offset. A story is what the broker's server logs say, and a match is one
// message in them with its occurrences. An orphan is an index or snapshot whose .log file is gone.

#include "core/diagnosis/check_log_dir/partial_check.h"

#include <algorithm>

#include "core/case/server_log/log_story.h"
#include "core/diagnosis/dirs/root_check.h"
#include "core/diagnosis/incidents/incident.h"
#include "core/diagnosis/log/gap_findings.h"
#include "core/diagnosis/offsets/account_text.h"
#include "core/diagnosis/offsets/partial_copy.h"
#include "core/diagnosis/offsets/witnesses.h"

namespace core {

namespace {

/// The partition as if this were its only segment, without checkpoints, leader epochs or snapshots.
PartitionDir withOnlySegment(const PartitionDir& partition, Segment segment)
{
    segment.nextBase.reset();
    PartitionDir alone;
    alone.directory = partition.directory;
    alone.dir = partition.dir;
    alone.name = partition.name;
    alone.segments = {segment};
    alone.root = std::make_shared<const RootState>();
    std::ranges::copy_if(partition.files, std::back_inserter(alone.files), [&segment](const NamedFile& file) {
        return file.name.base == segment.base && file.name.kind != FileKind::ProducerSnapshot;
    });
    return alone;
}

Finding withoutRepair(Finding finding)
{
    static constexpr FindingText kAskForAll{
        .fix = {.how = TR("A repair needs the whole partition. Run Seglens on the broker, or ask for "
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

/// The entries of a fit index increase, and lie within the segment's size in the broker's file list.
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
    // The file ends in the middle of an entry.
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

/// Whether the bytes of a segment can have caused the message, and it is still current.
bool mayBeAboutSegment(const LogMatch& match, const LogPlace& place)
{
    if (match.role == MessageRole::Past) {
        return false;
    }
    switch (match.message->impact) {
    case Impact::Problem:
        // If such a message names no segment or offset, loggedSegments() takes it for a failed startup.
        return true;
    case Impact::Reads:
    case Impact::Replication:
    case Impact::Compaction:
    case Impact::Fallback:
    case Impact::Wrapper: // many of these are about the network or a setting
        return place.segment || !match.message->findings.empty();
    default:
        return false;
    }
}

using Segments = std::vector<const Segment*>;

/// The segments that the current errors in the server log are about.
Segments loggedSegments(const PartitionDir& whole, const LogStory& story)
{
    Segments logged;
    const auto addFrom = [&](Offset from) {
        for (const Segment& segment : whole.segments) {
            if (segment.isActive() || *segment.nextBase > from) {
                logged.push_back(&segment);
            }
        }
    };

    bool hasFailedStartup = false;
    bool hasFailedRead = false;
    for (const LogMatch& match : story.matches) {
        for (const LogPlace& place : match.places) {
            if (place.dir != whole.dir || !mayBeAboutSegment(match, place)) {
                continue;
            }
            if (const std::optional<Offset> offset = place.segment ? place.segment : place.offset) {
                logged.push_back(whole.segmentOf(*offset));
            } else {
                (match.message->impact == Impact::Problem ? hasFailedStartup : hasFailedRead) = true;
            }
        }
    }

    // A consumer or the cleaner reads anywhere, but has probably met the same damage as a line that names its segment.
    if (hasFailedRead && logged.empty()) {
        addFrom(Offset{});
    } else if (hasFailedStartup) { // log recovery begins at the recovery point
        addFrom(whole.recoveryPoint.value_or(Offset{}));
    }
    return logged;
}

constexpr std::string_view kProvenIndexFault = "wrong-index";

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
    for (const Segment* const segment : story != nullptr ? loggedSegments(whole, *story) : Segments()) {
        ask("logged", segment);
    }

    const std::vector<Witness> orphans = orphansOf(whole);
    for (const Segment& segment : whole.segments) {
        const OffsetIndexView index(openFileOrEmpty(whole, segment.index), segment.base);
        if (isUnfitIndex(index, segment)) {
            // An active index keeps the entries that a truncation has removed, and the cleaner replaces closed ones.
            const bool mayBeReplaced = known.brokerStop == BrokerStop::StillRunning && known.compacted() != Tri::No;
            const std::string_view why = segment.nextBase && !mayBeReplaced ? kProvenIndexFault : "index";
            ask(why, &segment);
            if (segment.nextBase && indexedEnd(whole, segment) > *segment.nextBase) {
                ask(why, whole.segment(*segment.nextBase)); // which may be the one with a wrong name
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
        // Compaction also leaves segments that end before the next one begins.
        if (mayEndEarly && known.compacted() != Tri::Yes && indexedEnd(whole, segment) < segment.nextBase) {
            ask("gap", &segment);
        }
    }
    return needed;
}

/// Reports the segments that the broker's own file list lacks.
void reportUnlistedSegments(const PartitionDir& partition, const GapCauses& known, const Account& account,
                            const FindingSink& sink)
{
    for (const AccountRange& range : account.ranges) {
        if (range.state != OffsetState::Missing || range.location == AccountRange::Location::InSegment) {
            continue;
        }
        // In a log that is known to be compacted, the doubt is about segments that were not read, and gaps are normal.
        const bool dependsOnPolicy = range.unless == AccountRange::Unless::Compacted && known.compacted() != Tri::Yes;
        if (range.unless != AccountRange::Unless::Nothing && !dependsOnPolicy) {
            continue;
        }

        FindingDraft finding = draftOfLogDir("seg-not-listed", Severity::Loss, partition.dir, {});
        addMissing(finding, range.offsets);
        finding.phrase("sum", sumSentence(account)).segment = range.offsets.from;
        if (dependsOnPolicy) {
            finding.variant("unless").severity = Severity::Info;
        }
        sink(std::move(finding).finish());
    }
}

} // namespace

void reportNeededSegments(const PartitionDir& partition, const GapCauses& known, const LogStory* story,
                          const FindingSink& sink)
{
    constexpr std::size_t kMostNamed = 20;
    if (known.unsent.empty()) {
        return;
    }
    for (const auto& [why, bases] : neededSegments(withUnsent(partition, known.unsent), known, story)) {
        FindingDraft finding = draftOfLogDir("segments-needed", Severity::Info, partition.dir, {});
        std::string files;
        for (auto base = bases.begin(); base != bases.end() && finding.places.size() < kMostNamed; ++base) {
            files += (files.empty() ? "" : ", ") + segmentFileName(*base, ".log");
            finding.places.push_back({.offset = *base});
        }

        // A finding without places asks for the whole partition (file_requests.cpp).
        if (bases.size() > kMostNamed) {
            files += " … " + segmentFileName(*bases.rbegin(), ".log");
            finding.places.clear();
        }
        if (why == "index" || why == kProvenIndexFault) { // its repair is simulated on all segments
            finding.places.clear();
            finding.variant("index").severity = why == kProvenIndexFault ? Severity::Wrong : Severity::Info;
        }
        finding.fact("files", std::move(files)).variant(why).segment = *bases.begin();
        sink(std::move(finding).finish());
    }
}

Result<CheckScanned> checkPartialCopy(const PartitionDir& partition, const GapCauses& known, const LogStory* story,
                                      const CheckOptions& options, const RunContext& context, const FindingSink& sink,
                                      Account& account)
{
    account = accountOfPartialCopy(partition, known, options.depth != Depth::Glance, context);
    reportUnlistedSegments(partition, known, account, sink);
    reportNeededSegments(partition, known, story, sink);

    // partition.metadata and the syntax of leader-epoch-checkpoint can be judged without any segment.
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

    // Of each segment that was sent, only the findings count that rest on its own files.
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
