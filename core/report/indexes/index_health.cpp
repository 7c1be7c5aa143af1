// indexHealth() makes a row for each segment, adds each finding about an index file to that file as an IndexFault,
// sorts the faults of each file, and words a headline for the worst. The kind of a fault is told from the facts that
// its finding has, such as "entry" or "stretchBytes", and not from the finding's id.

#include "core/report/indexes/index_health.h"

#include <algorithm>
#include <map>

#include "core/diagnosis/catalogue/index_briefs.h"
#include "core/diagnosis/incidents/incident.h"
#include "core/diagnosis/incidents/incident_text.h"

namespace core {

namespace {

/// The lower, the worse.
auto rankOf(const IndexFault& fault)
{
    return std::pair(fault.finding.harmless, fault.finding.severity);
}

/// A fact of the finding, or else the argument of that name in its sentence.
std::optional<std::int64_t> numberOf(const Finding& finding, std::string_view key)
{
    const std::optional<TextArg> kept = factOf(finding, key);
    const std::optional<TextArg> fact = kept ? kept : finding.sentence.args.find(key);
    return fact ? std::optional(fact->number) : std::nullopt;
}

IndexFault faultFromFinding(const Finding& finding, std::size_t entryBytes)
{
    IndexFault fault{finding};
    // A finding with an "indexedOffset" is about an entry of the transaction index that starts too late.
    const bool namesEntries = (numberOf(finding, "entry") && !fault.isCutOff()) || numberOf(finding, "indexedOffset");
    // "stretchBytes" is the length of a part of the log without an entry. A finding has its first entries as places,
    // and those beyond its limit of places as runs of slots in `moreEntries`.
    if (namesEntries) {
        fault.kind = numberOf(finding, "stretchBytes") ? IndexFault::Kind::Gap : IndexFault::Kind::Entries;
        fault.runs = finding.moreEntries;
        for (const FindingPlace& place : finding.places) {
            fault.runs.push_back({place.filePos / entryBytes, 1});
        }
        std::erase_if(fault.runs, [](const EntryRun& run) { return run.count == 0; });
        std::ranges::sort(fault.runs, {}, &EntryRun::first);
    }
    return fault;
}

/// Updates `wrong` and `listedUpTo` for a fault that is not in `file.faults` yet.
void countWrongEntries(IndexFileHealth& file, const IndexFault& fault, std::size_t entryBytes)
{
    const Finding& finding = fault.finding;

    // An entry that is out of order can also miss its batch, and then has two findings.
    const auto counted = static_cast<std::uint64_t>(std::ranges::count_if(finding.places, [&](const auto& place) {
        const std::size_t slot = place.filePos / entryBytes;
        return file.anyWrong(slot, slot + 1);
    }));
    const std::uint64_t added = finding.count - std::min<std::uint64_t>(counted, finding.count);
    file.wrong = std::min<std::uint64_t>(file.wrong + added, std::max<std::size_t>(file.entries, 1));

    // A finding about very many entries names only the first ones.
    std::uint64_t listed = 0;
    for (const EntryRun& run : fault.runs) {
        listed += run.count;
    }
    if (listed > 0 && listed < finding.count) {
        file.listedUpTo = std::min<std::size_t>(file.listedUpTo, fault.runs.back().first + fault.runs.back().count);
    }
}

void addFault(IndexFileHealth& file, const Finding& finding, std::size_t entryBytes)
{
    IndexFault fault = faultFromFinding(finding, entryBytes);
    if (fault.isWrong()) {
        countWrongEntries(file, fault, entryBytes);
    }
    file.faults.push_back(std::move(fault));
}

void wordGap(IndexFileHealth& file, const Finding& finding, std::uint64_t logBytes)
{
    const std::int64_t gapBytes = numberOf(finding, "stretchBytes").value_or(0);
    const std::int64_t position = numberOf(finding, "entryPosition").value_or(0);
    const bool isAfterLastEntry = position > 0 && static_cast<std::uint64_t>(position + gapBytes) == logBytes;
    if (!isAfterLastEntry) {
        file.headline = sentence(TR("Large gap"));
        file.detail = sentence(TR("%1 without an entry"), {arg::size(gapBytes)});
        return;
    }

    // The entries stop before the log does. At their density, the whole log would have `due` of them.
    const auto entries = static_cast<std::int64_t>(file.entries);
    const double due = static_cast<double>(entries) * static_cast<double>(logBytes) / static_cast<double>(position);
    file.headline = sentence(TR("Cut off"));
    file.detail = sentence(TR("%1 of about %2 entries"),
                           {arg::count(entries), arg::count(static_cast<std::int64_t>(std::min(due, 1e18)))});
}

/// Sets the headline and the detail of a file that has a fault.
void wordWorst(IndexFileHealth& file, std::uint64_t logBytes)
{
    const IndexFault& fault = file.faults.front();
    const Finding& finding = fault.finding;
    const auto count = static_cast<std::int64_t>(fault.isWrong() ? file.wrong : finding.count);
    const auto stored = numberOf(finding, "entryTimestamp");
    const auto logged = numberOf(finding, "logTimestamp");

    file.detail = indexBrief(finding);
    if (finding.harmless) {
        file.headline = sentence(TR("Normal"));
    } else if (fault.kind == IndexFault::Kind::Gap) {
        wordGap(file, finding, logBytes);
    } else if (fault.isCutOff()) {
        file.headline = sentence(TR("Cut off"));
        file.detail = sentence(TR("entries after offset %1 are missing"),
                               {arg::offset(numberOf(finding, "entryOffset").value_or(0))});
    } else if (fault.kind == IndexFault::Kind::File) {
        file.headline = std::exchange(file.detail, {});
    } else if (!fault.isProblem()) {
        file.headline = {{TR_N("%n unusual entries"), "%n unusual entry"}, {}, count};
    } else if (count > 1 && file.wrong == file.entries) {
        file.headline = sentence(TR("All %1 entries wrong"), {arg::count(count)});
    } else if (count == 1 && stored >= 0 && logged >= 0) {
        // Only a finding about the time index has both timestamps. An absent one compares as less than 0.
        file.headline = sentence(TR("1 wrong time"));
        file.detail = sentence(stored < logged ? TR("%1 too early") : TR("%1 too late"),
                               {arg::duration(std::abs(*stored - *logged))});
    } else {
        file.headline = {{TR_N("%n wrong entries"), "%n wrong entry"}, {}, count};
    }
}

std::vector<IndexHole> holesOf(std::span<const Finding> findings)
{
    std::vector<IndexHole> holes;
    for (const Finding& finding : findings) {
        const std::optional<std::int64_t> first = numberOf(finding, "firstMissing");
        const std::optional<std::int64_t> last = numberOf(finding, "lastMissing");
        if (first && last && *first <= *last && *last < INT64_MAX) {
            holes.push_back({.from = {*first}, .to = {*last + 1}, .isLoss = isProblem(finding)});
        }
    }
    return holes;
}

SegmentIndexHealth uncheckedRow(const Segment& segment, const SegmentGlance& glance, std::optional<Offset> logEnd)
{
    const Offset end = segment.nextBase.value_or(logEnd.value_or(segment.base));
    SegmentIndexHealth row{segment.base, std::max(end, segment.base), segment.log.size};
    row.files = {{{segment.index.has_value(), glance.offsetEntries},
                  {segment.timeIndex.has_value(), glance.timeEntries},
                  {segment.txnIndex.has_value(), glance.txnEntries}}};
    return row;
}

/// The row of index files whose .log file is not there.
SegmentIndexHealth rowWithoutLog(Offset base)
{
    return {.base = base, .end = base, .logBytes = 0, .hasLog = false};
}

} // namespace

const char* suffixOf(IndexFile file)
{
    return std::array{".index", ".timeindex", ".txnindex"}.at(static_cast<std::size_t>(file));
}

std::size_t entryBytesOf(IndexFile file)
{
    return std::array{kOffsetEntryBytes, kTimeEntryBytes, kTxnEntryBytes}.at(static_cast<std::size_t>(file));
}

std::optional<IndexFile> indexFileOf(std::string_view name)
{
    const auto found =
        std::ranges::find_if(kIndexFiles, [name](IndexFile file) { return name.ends_with(suffixOf(file)); });
    return found == kIndexFiles.end() ? std::nullopt : std::optional(*found);
}

bool IndexFault::isProblem() const
{
    return core::isProblem(finding);
}

bool IndexFault::isCutOff() const
{
    // A place without a length marks where something is absent.
    return numberOf(finding, "entryOffset") && finding.places.size() == 1 && finding.places.front().length == 0;
}

std::optional<std::size_t> IndexFault::firstFrom(std::size_t slot) const
{
    const auto run =
        std::ranges::partition_point(runs, [slot](const EntryRun& each) { return each.first + each.count <= slot; });
    return run == runs.end() ? std::nullopt : std::optional(std::max<std::size_t>(run->first, slot));
}

bool IndexFileHealth::hasEntriesForAppends() const
{
    // The only other normal state of single entries is that they are too close, and it has their distance.
    return std::ranges::any_of(faults, [](const IndexFault& fault) {
        return fault.finding.harmless && fault.kind == IndexFault::Kind::Entries &&
               !numberOf(fault.finding, "distanceBytes");
    });
}

const IndexFault* IndexFileHealth::faultOf(std::size_t slot) const
{
    const auto found = std::ranges::find(faults, slot, [slot](const IndexFault& each) { return each.firstFrom(slot); });
    return found == faults.end() ? nullptr : &*found;
}

bool IndexFileHealth::anyWrong(std::size_t from, std::size_t to) const
{
    return wrong > 0 && std::ranges::any_of(faults, [&](const IndexFault& fault) {
               return fault.isWrong() && fault.firstFrom(from).value_or(to) < to;
           });
}

std::optional<std::size_t> IndexFileHealth::nextProblem(std::optional<std::size_t> slot, int direction) const
{
    std::optional<std::size_t> nearest;
    for (const IndexFault& fault : faults) {
        if (!fault.isProblem()) {
            continue;
        }
        const std::size_t before = slot.value_or(SIZE_MAX);
        const auto after = std::ranges::lower_bound(fault.runs, before, {}, &EntryRun::first);
        if (const auto next = fault.firstFrom(slot ? *slot + 1 : 0); direction > 0 && next) {
            nearest = std::min(nearest.value_or(SIZE_MAX), *next);
        } else if (direction < 0 && after != fault.runs.begin()) {
            const EntryRun& run = *std::prev(after);
            nearest = std::max(nearest.value_or(0), std::min<std::size_t>(run.first + run.count, before) - 1);
        }
    }
    return nearest;
}

IndexFile SegmentIndexHealth::worstFile() const
{
    return std::ranges::min(kIndexFiles, {}, [this](IndexFile file) {
        const IndexFault* const fault = of(file).worst();
        // A file without a fault comes after all others.
        return std::pair(fault == nullptr, fault == nullptr ? std::pair(true, Severity::Info) : rankOf(*fault));
    });
}

std::size_t IndexHealth::rowOf(Offset offset) const
{
    const auto after = std::ranges::upper_bound(segments, offset, {}, &SegmentIndexHealth::base);
    return std::max<std::size_t>(static_cast<std::size_t>(after - segments.begin()), 1) - 1;
}

IndexHealth indexHealth(const PartitionDir& partition, std::span<const SegmentGlance> glances,
                        std::optional<Offset> logEnd, std::span<const Finding> findings)
{
    std::map<Offset, SegmentIndexHealth> rows;
    for (std::size_t i = 0; i < std::min(partition.segments.size(), glances.size()); ++i) {
        rows.emplace_hint(rows.end(), partition.segments[i].base,
                          uncheckedRow(partition.segments[i], glances[i], logEnd));
    }

    for (const Finding& finding : findings) {
        if (!finding.segment) {
            continue;
        }
        const Offset base = *finding.segment;
        if (const std::optional<IndexFile> file = indexFileOf(finding.file)) {
            SegmentIndexHealth& row = rows.try_emplace(base, rowWithoutLog(base)).first->second;
            addFault(row.files.at(static_cast<std::size_t>(*file)), finding, entryBytesOf(*file));
        } else if (rows.contains(base) && isProblem(finding) && finding.has(Trait::CorruptLog | Trait::WrongCrc)) {
            rows[base].logFault = worseOf(rows[base].logFault.value_or(Severity::Info), finding.severity);
        }
    }

    IndexHealth health;
    health.holes = holesOf(findings);
    health.segments.reserve(rows.size());
    for (auto& [base, row] : rows) {
        for (IndexFileHealth& file : row.files) {
            std::ranges::stable_sort(file.faults, {}, rankOf);
            if (!file.faults.empty()) {
                wordWorst(file, row.logBytes);
            }
            health.files += std::size_t{file.exists || !file.faults.empty()};
            health.faulty += std::size_t{file.hasProblem()};
        }
        health.segments.push_back(std::move(row));
    }
    return health;
}

void listIndexesWithoutLog(IndexHealth& health, const PartitionDir& partition)
{
    for (const auto& [entry, name] : partition.files) {
        const std::optional<IndexFile> kind = indexFileOf(entry.name);
        if (!kind || !name.base) {
            continue;
        }

        auto row = std::ranges::lower_bound(health.segments, *name.base, {}, &SegmentIndexHealth::base);
        if (row == health.segments.end() || row->base != *name.base) {
            row = health.segments.insert(row, rowWithoutLog(*name.base));
        }

        IndexFileHealth& file = row->files.at(static_cast<std::size_t>(*kind));
        // indexHealth() has already counted the files that have a fault.
        health.files += std::size_t{file.faults.empty()};
        file.exists = true;
        file.entries = entry.size / entryBytesOf(*kind);
        // The finding about a file that ends in zeros tells how many entries come before them.
        for (const IndexFault& fault : file.faults) {
            file.entries = static_cast<std::size_t>(
                numberOf(fault.finding, "entries").value_or(static_cast<std::int64_t>(file.entries)));
        }
    }
}

void nameCopiedIndexes(IndexHealth& health, const PartitionDir& partition)
{
    std::size_t comparisonsLeft = 64; // each one reads two files
    for (SegmentIndexHealth& row : health.segments) {
        // `files` is in the order of IndexFile, so the first is the offset index.
        IndexFileHealth& file = row.files.front();
        const Segment* const segment = partition.segment(row.base);
        const bool isMostlyWrong = file.wrong >= 2 && file.wrong >= file.entries / 2;
        if (!isMostlyWrong || segment == nullptr || !segment->index) {
            continue;
        }

        // The original is a healthy index of the same size.
        for (const Segment& other : partition.segments) {
            if (comparisonsLeft == 0 || !other.index || other.index->size != segment->index->size ||
                health.segments[health.rowOf(other.base)].files.front().hasProblem()) {
                continue;
            }
            --comparisonsLeft;
            const Result<FileContent> own = openFile(partition, segment->index->name);
            const Result<FileContent> theirs = openFile(partition, other.index->name);
            if (own && theirs && std::ranges::equal(own.value().bytes(), theirs.value().bytes())) {
                file.detail = sentence(TR("belongs to segment %1"), {other.base});
                break;
            }
        }
    }
}

} // namespace core
