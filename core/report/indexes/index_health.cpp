#include "core/report/indexes/index_health.h"

#include <algorithm>
#include <map>

#include "core/health/catalogue/index_briefs.h"
#include "core/health/incident.h"
#include "core/health/incident_text.h"

namespace core {

namespace {

auto rankOf(const IndexFault& fault)
{
    return std::pair(fault.finding.harmless, fault.finding.severity);
}

std::optional<std::int64_t> numberOf(const Finding& finding, std::string_view key)
{
    const std::optional<TextArg> kept = factOf(finding, key);
    const std::optional<TextArg> fact = kept ? kept : finding.sentence.args.find(key);
    return fact ? std::optional(fact->number) : std::nullopt;
}

void addFault(IndexFileHealth& file, const Finding& finding, std::size_t entryBytes)
{
    IndexFault fault{finding};
    std::uint64_t listed = 0;
    if (numberOf(finding, "entry") || numberOf(finding, "indexedOffset")) { // the latter's entry starts too late
        fault.kind = numberOf(finding, "stretchBytes") ? IndexFault::Kind::Gap : IndexFault::Kind::Entries;
        fault.runs = finding.moreEntries;
        for (const FindingPlace& place : finding.places) {
            fault.runs.push_back({place.filePos / entryBytes, 1});
        }
        std::erase_if(fault.runs, [](const EntryRun& run) { return run.count == 0; });
        std::ranges::sort(fault.runs, {}, &EntryRun::first);
        for (const EntryRun& run : fault.runs) {
            listed += run.count;
        }
    }
    if (fault.isWrong()) {
        file.wrong = std::min<std::uint64_t>(file.wrong + finding.count, std::max<std::size_t>(file.entries, 1));
        if (listed > 0 && listed < finding.count) {
            file.listedUpTo = std::min<std::size_t>(file.listedUpTo, fault.runs.back().first + fault.runs.back().count);
        }
    }
    file.faults.push_back(std::move(fault));
}

void wordGap(IndexFileHealth& file, const Finding& finding, std::uint64_t logBytes)
{
    const std::int64_t stretch = numberOf(finding, "stretchBytes").value_or(0);
    const std::int64_t position = numberOf(finding, "entryPosition").value_or(0);
    if (position <= 0 || static_cast<std::uint64_t>(position + stretch) != logBytes) {
        file.headline = sentence(CORE_TEXT("core", "Large gap"));
        file.detail = sentence(CORE_TEXT("core", "%1 without an entry"), {arg::size(stretch)});
        return;
    }
    const auto entries = static_cast<std::int64_t>(file.entries);
    const double due = static_cast<double>(entries) * static_cast<double>(logBytes) / static_cast<double>(position);
    file.headline = sentence(CORE_TEXT("core", "Cut off"));
    file.detail = sentence(CORE_TEXT("core", "%1 of about %2 entries"),
                           {arg::count(entries), arg::count(static_cast<std::int64_t>(std::min(due, 1e18)))});
}

void wordWorst(IndexFileHealth& file, std::uint64_t logBytes)
{
    const IndexFault& fault = file.faults.front();
    const Finding& finding = fault.finding;
    const auto count = static_cast<std::int64_t>(fault.isWrong() ? file.wrong : finding.count);
    const auto stored = numberOf(finding, "entryTimestamp");
    const auto logged = numberOf(finding, "logTimestamp");
    file.detail = indexBrief(finding);
    if (fault.kind == IndexFault::Kind::Gap) {
        wordGap(file, finding, logBytes);
    } else if (finding.harmless) {
        file.headline = sentence(CORE_TEXT("core", "Normal"));
    } else if (fault.kind == IndexFault::Kind::File) {
        file.headline = std::exchange(file.detail, {});
    } else if (!fault.isProblem()) {
        file.headline = {{CORE_TEXT_N("core", "%n unusual entries"), "%n unusual entry"}, {}, count};
    } else if (count > 1 && file.wrong == file.entries) {
        file.headline = sentence(CORE_TEXT("core", "All %1 entries wrong"), {arg::count(count)});
    } else if (count == 1 && stored >= 0 && logged >= 0) {
        file.headline = sentence(CORE_TEXT("core", "1 wrong time"));
        file.detail = sentence(stored < logged ? CORE_TEXT("core", "%1 too early") : CORE_TEXT("core", "%1 too late"),
                               {arg::duration(std::abs(*stored - *logged))});
    } else {
        file.headline = {{CORE_TEXT_N("core", "%n wrong entries"), "%n wrong entry"}, {}, count};
    }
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

std::optional<std::size_t> IndexFault::firstFrom(std::size_t slot) const
{
    const auto run =
        std::ranges::partition_point(runs, [slot](const EntryRun& each) { return each.first + each.count <= slot; });
    return run == runs.end() ? std::nullopt : std::optional(std::max<std::size_t>(run->first, slot));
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
            SegmentIndexHealth& row = rows.try_emplace(base, SegmentIndexHealth{base, base, 0, false}).first->second;
            addFault(row.files.at(static_cast<std::size_t>(*file)), finding, entryBytesOf(*file));
        } else if (rows.contains(base) && isProblem(finding) && finding.has(Trait::CorruptLog | Trait::WrongCrc)) {
            rows[base].logFault = std::min(rows[base].logFault.value_or(Severity::Info), finding.severity);
        }
    }
    IndexHealth health;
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
            row = health.segments.insert(row, {*name.base, *name.base, 0, false});
        }
        IndexFileHealth& file = row->files.at(static_cast<std::size_t>(*kind));
        health.files += std::size_t{file.faults.empty()};
        file.exists = true;
        file.entries = entry.size / entryBytesOf(*kind);
        for (const IndexFault& fault : file.faults) { // it ends in zeros
            file.entries = static_cast<std::size_t>(
                numberOf(fault.finding, "entries").value_or(static_cast<std::int64_t>(file.entries)));
        }
    }
}

void nameCopiedIndexes(IndexHealth& health, const PartitionDir& partition)
{
    std::size_t comparisons = 64;
    for (SegmentIndexHealth& row : health.segments) {
        IndexFileHealth& file = row.files.front();
        const Segment* const segment = partition.segment(row.base);
        if (file.wrong < 2 || file.wrong < file.entries / 2 || segment == nullptr || !segment->index) {
            continue;
        }
        for (const Segment& other : partition.segments) {
            if (comparisons == 0 || !other.index || other.index->size != segment->index->size ||
                health.segments[health.rowOf(other.base)].files.front().hasProblem()) {
                continue;
            }
            --comparisons;
            const Result<FileContent> own = openFile(partition, segment->index->name);
            const Result<FileContent> theirs = openFile(partition, other.index->name);
            if (own && theirs && std::ranges::equal(own.value().bytes(), theirs.value().bytes())) {
                file.detail = sentence(CORE_TEXT("core", "belongs to segment %1"), {arg::offset(other.base.value)});
                break;
            }
        }
    }
}

} // namespace core
