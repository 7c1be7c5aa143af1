#include "core/report/evidence/segment_grid.h"

#include <algorithm>
#include <set>

#include "core/diagnosis/incidents/incident_text.h"
#include "core/report/analyses/sheet.h"

namespace core {

namespace {

constexpr std::size_t kMostGridSegments = 6;
constexpr double kGridLeft = 72;
constexpr double kGridRow = 29;
constexpr double kGridFoldWidth = 56;

struct GridFile {
    FileKind kind;
    const char* suffix;
    bool isAlwaysShown;
};

constexpr auto kGridFiles = std::to_array<GridFile>({{FileKind::Log, ".log", true},
                                                     {FileKind::OffsetIndex, ".index", true},
                                                     {FileKind::TimeIndex, ".timeindex", false},
                                                     {FileKind::TxnIndex, ".txnindex", false},
                                                     {FileKind::ProducerSnapshot, ".snapshot", false}});

/// A finding about a segment as a whole is shown at its log.
FileKind fileKindBlamedBy(const Finding& finding)
{
    return finding.file.empty() ? FileKind::Log : parseFileName(finding.file).kind;
}

const char* briefOfProblem(const Finding& finding, const DirEntry& file)
{
    if (isGapBeforeSegment(finding)) {
        return TR("after a gap");
    }
    if (file.size == 0) {
        return TR("empty");
    }
    if (finding.has(Trait::CorruptLog | Trait::WrongCrc | Trait::CorruptHeader)) {
        const bool hasZeros = factOf(finding, "zeroBytes").value_or(TextArg()).number > 0;
        return hasZeros ? TR("zeros") : TR("corrupt");
    }
    return finding.has(Trait::OffsetGap) ? TR("offset gap") : TR("affected");
}

class SegmentGrid {
public:
    SegmentGrid(const NearbySegments& segments, const PartitionDir& partition)
        : segments_(segments)
        , partition_(partition)
        , left_(kGridLeft + (segments.before > 0 ? kGridFoldWidth : 0))
        , right_(kPictureWidth - (segments.after > 0 ? kGridFoldWidth : 0))
    {
    }

    Figure draw() &&
    {
        addHeader();
        for (const GridFile& file : kGridFiles) {
            if (file.isAlwaysShown || std::ranges::count(segments_.problems, file.kind, fileKindBlamedBy) > 0) {
                addRow(file);
            }
        }
        return std::move(figure_);
    }

private:
    Figure::Area inRow(double left, double width) const { return {left, figure_.height + 2, width - 4, kGridRow - 5}; }

    Figure::Area areaOf(std::size_t column) const
    {
        const double width = (right_ - left_) / static_cast<double>(segments_.bases.size());
        return inRow(left_ + width * static_cast<double>(column), width);
    }

    /// The narrow column that stands for `count` segments.
    void addFold(std::size_t count, double left)
    {
        if (count == 0) {
            return;
        }
        const bool isHeader = figure_.table.size() == 1;
        const Text words = isHeader ? sentence("+%1", {cell::count(count)}) : sentence("…");
        figure_.labels.push_back(
            {.area = inRow(left, kGridFoldWidth), .text = words, .colour = kQuietInk, .isCentred = true});
        figure_.table.back().push_back(words);
    }

    void beginRow(const Text& name, bool isMonospaced)
    {
        figure_.labels.push_back(
            {.area = inRow(0, kGridLeft), .text = name, .colour = kQuietInk, .isMonospaced = isMonospaced});
        figure_.table.push_back({name});
        addFold(segments_.before, kGridLeft);
    }

    void endRow()
    {
        addFold(segments_.after, right_);
        figure_.height += kGridRow;
    }

    void addHeader()
    {
        beginRow(sentence(TR("Segment")), /*isMonospaced=*/false);
        for (std::size_t column = 0; column < segments_.bases.size(); ++column) {
            const Offset base = segments_.bases[column];
            const Text name = cell::asText(arg::number(base.value));
            figure_.labels.push_back(
                {.area = areaOf(column), .text = name, .isCentred = true, .isBold = base == segments_.subject});
            figure_.table.back().push_back(name);
        }
        endRow();
    }

    void addRow(const GridFile& file)
    {
        beginRow(cell::asText(arg::name(file.suffix)), /*isMonospaced=*/true);
        for (std::size_t column = 0; column < segments_.bases.size(); ++column) {
            addFile(file, segments_.bases[column], areaOf(column));
        }
        endRow();
    }

    void addFile(const GridFile& file, Offset base, const Figure::Area& area)
    {
        const DirEntry* const entry = entryOf(file.kind, base);
        const auto problem = std::ranges::find_if(segments_.problems, [&](const Finding& each) {
            return segmentBlamedBy(each) == base && fileKindBlamedBy(each) == file.kind;
        });

        if (problem != segments_.problems.end()) {
            const SeverityColours colours = coloursOf(problem->severity);
            const Text brief = briefOf(*problem, base, entry);
            figure_.boxes.push_back({area, colours.background, colours.foreground,
                                     entry != nullptr ? Figure::Box::Pattern::Solid : Figure::Box::Pattern::Dashed});
            figure_.labels.push_back(
                {.area = area, .text = brief, .colour = colours.foreground, .isCentred = true, .isBold = true});
            figure_.table.back().push_back(brief);
        } else if (entry != nullptr) {
            figure_.boxes.push_back({area, file.kind == FileKind::Log ? kIntact : fillOf(FieldKind::IndexEntry)});
            figure_.table.back().push_back(sentence(TR("present")));
        } else {
            // Without a finding, the file is not missing: it may be optional, or may not have been sent.
            figure_.boxes.push_back({area, kPaper, kFigureRule, Figure::Box::Pattern::Dashed});
            figure_.table.back().push_back(sentence("-"));
        }
    }

    const DirEntry* entryOf(FileKind kind, Offset base) const
    {
        const auto found = std::ranges::find_if(partition_.files, [&](const NamedFile& each) {
            return each.name.kind == kind && each.name.base == base && each.name.state == FileState::Live;
        });
        return found == partition_.files.end() ? nullptr : &found->entry;
    }

    Text briefOf(const Finding& problem, Offset base, const DirEntry* entry) const
    {
        if (entry == nullptr) {
            return sentence(TR("missing"));
        }
        const std::optional<IndexFile> index = indexFileOf(problem.file);
        if (index && problem.segment == base && problem.has(Trait::OffsetIndex | Trait::TimeIndex | Trait::TxnIndex)) {
            const IndexHealth& health = segments_.indexes;
            return sentence("%1", {arg::afterComma(health.segments[health.rowOf(base)].of(*index).headline)});
        }
        return sentence(briefOfProblem(problem, *entry));
    }

    const NearbySegments& segments_;
    const PartitionDir& partition_;
    double left_; // of the columns of single segments
    double right_;
    Figure figure_;
};

} // namespace

std::optional<Offset> segmentBlamedBy(const Finding& finding)
{
    if (finding.file.empty()) {
        return finding.segment;
    }
    const FileName name = parseFileName(finding.file);
    const bool isSegmentFile = std::ranges::count(kGridFiles, name.kind, &GridFile::kind) > 0;
    return isSegmentFile && name.state == FileState::Live ? name.base : std::nullopt;
}

bool isGapBeforeSegment(const Finding& finding)
{
    const std::optional<TextArg> lastMissing = factOf(finding, "lastMissing");
    return lastMissing && finding.segment && lastMissing->number < finding.segment->value;
}

NearbySegments segmentsAround(Offset subject, const PartitionDir& partition, std::span<const Finding* const> problems)
{
    std::set<Offset> known = {subject};
    for (const Segment& segment : partition.segments) {
        known.insert(segment.base);
    }
    for (const Finding* const problem : problems) {
        known.insert(segmentBlamedBy(*problem).value_or(subject));
    }

    // The subject stands in the middle, unless the log ends there.
    const std::vector<Offset> all(known.begin(), known.end());
    const auto column = static_cast<std::size_t>(std::ranges::find(all, subject) - all.begin());
    const std::size_t count = std::min(all.size(), kMostGridSegments);
    const std::size_t first = std::min(column - std::min(column, count / 2), all.size() - count);
    const std::span<const Offset> shown = std::span(all).subspan(first, count);
    NearbySegments nearby{.subject = subject,
                          .bases = {shown.begin(), shown.end()},
                          .before = first,
                          .after = all.size() - first - count};

    for (const Finding* const problem : problems) {
        const std::optional<Offset> base = segmentBlamedBy(*problem);
        if (base && std::ranges::binary_search(shown, *base)) {
            nearby.problems.push_back(*problem);
        }
    }

    // Only the index files of these segments are opened.
    PartitionDir part;
    std::vector<SegmentGlance> glances;
    for (const Offset base : shown) {
        if (const Segment* const segment = partition.segment(base)) {
            part.segments.push_back(*segment);
            glances.push_back(glanceSegment(partition, *segment));
        }
    }
    nearby.indexes = indexHealth(part, glances, glanceLogEnd(partition), nearby.problems);
    return nearby;
}

Figure segmentGridFigure(const NearbySegments& segments, const PartitionDir& partition)
{
    return SegmentGrid(segments, partition).draw();
}

} // namespace core
