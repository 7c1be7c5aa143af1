// Each block of the scene gets one line with its first bytes, and another if its wrong bytes lie further on. Of the
// readable records in a row, only the first is shown, and one line stands for the others.
//
// In corrupt data, the text of a record can lie where a length or a header is expected. So the fields of a block are
// believed only if something confirms them (isConfirmed). Otherwise the block is masked as a whole.

#include "core/report/evidence/log_figure.h"

#include <algorithm>

#include "core/format/batch_layout.h"
#include "core/report/analyses/sheet.h"
#include "core/report/evidence/byte_lines.h"
#include "core/report/evidence/correction.h"

namespace core {

namespace {

constexpr std::size_t kMostLogLines = 14;
constexpr std::size_t kLinesOfPayload = 3;
constexpr std::size_t kLinesOfForeignText = 5;

Text byteCountText(std::uint64_t bytes)
{
    return cell::counted({TR_N("%n bytes"), "%n byte"}, bytes);
}

bool isReadableRecords(const ByteBlock& block)
{
    const bool isReadable = block.state == BlockState::Unverified || block.state == BlockState::None;
    return isReadable && (block.id.kind == BlockKind::Record || block.id.kind == BlockKind::Run);
}

/// A line with the words of the block, and no bytes yet. A position in decompressed records has a plus sign.
ByteLine emptyLineOf(const ByteBlock& block, std::uint64_t pos)
{
    ByteLine line{.position = sentence(block.isDecompressed() ? "+%1" : "%1", {cell::position(pos)})};
    if (pos != block.pos) {
        return line;
    }

    line.kind = block.id.kind == BlockKind::Batch ? ByteLine::Kind::BatchHeader : ByteLine::Kind::Plain;
    line.title = block.title;
    switch (block.state) {
    case BlockState::CrcValid:
        line.state = sentence(TR("CRC valid"));
        line.stateColour = kHealthyColours.foreground;
        break;
    case BlockState::Corrupt:
        line.state = sentence(TR("corrupt"));
        break;
    case BlockState::Unverified:
        line.state = sentence(TR("unverified"));
        break;
    case BlockState::Doubtful:
        line.state = sentence(TR("doubtful"));
        break;
    case BlockState::Misplaced:
        line.state = sentence(TR("misplaced"));
        break;
    case BlockState::Incomplete:
        line.state = sentence(TR("incomplete"));
        line.stateColour = coloursOf(Severity::Loss).foreground;
        break;
    case BlockState::None:
        break;
    }
    return line;
}

ByteLine overwrittenLine(const ByteBlock& block, PayloadForm payload)
{
    ByteLine line = emptyLineOf(block, block.pos);
    line.kind = ByteLine::Kind::Overwritten;
    line.title = sentence(TR("%1 bytes of %2"), {cell::count(block.length), block.overwritten->contentPhrase()});

    // One repeated byte gives nothing away.
    const bool isRepeated = block.overwritten->kind == WrongBytes::Kind::RepeatedByte;
    line.cells = {
        unexplainedCell(bytesInRows(block, block.pos, kBytesPerLine), isRepeated ? PayloadForm::Hex : payload)};

    // The loss has no count unless a record was hit at each of its offsets.
    if (const std::optional<std::int64_t> gone = block.loss.count.value()) {
        line.state = sentence(TR("%1 gone"), {arg::count(*gone)});
        line.stateColour = coloursOf(Severity::Loss).foreground;
    }
    return line;
}

ByteLine skippedLine(const ByteBlock& first, const ByteBlock& last)
{
    ByteLine line = emptyLineOf(first, first.pos);
    line.skipped = byteCountText(last.pos + last.length - first.pos);
    if (&first == &last) {
        return line;
    }

    // The offset of a folded run is that of its first record.
    const bool hasOffsets = first.offset && last.offset && last.id.kind == BlockKind::Record;
    line.title =
        hasOffsets ? sentence(TR("Records %1–%2"), {*first.offset, *last.offset}) : sentence(TR("Further records"));
    return line;
}

/// Gaps and overlaps show only if the last offsets are named too.
Text titleWithLastOffset(const ByteBlock& block)
{
    for (const ByteField& each : block.fields) {
        const auto* const delta = std::get_if<std::int64_t>(&each.field.value);
        if (each.field.spec == &specOf(kBatchV2, "lastOffsetDelta") && block.offset && delta != nullptr && *delta > 0) {
            return sentence("%1–%2", {block.title, *block.offset + *delta});
        }
    }
    return block.title;
}

bool hasWrongBytesIn(const ByteBlock& block, std::uint64_t from, std::uint64_t to)
{
    return std::ranges::any_of(block.wrong, [&](const ByteSpan& each) { return each.from < to && from < each.to; });
}

class LogLines {
public:
    LogLines(const LogScene& scene, PayloadForm payload)
        : scene_(scene)
        , blocks_(scene.blocks)
        , payload_(payload)
    {
    }

    std::vector<ByteLine> make() &&
    {
        // A corrupt batch speaks for itself. A valid one is wrong only beside its predecessor, and so are stray bytes.
        if (scene_.previous && (scene_.isValidBatch || blocks_.front().id.kind != BlockKind::Batch)) {
            addLine(*scene_.previous, scene_.previous->pos);
        }

        if (scene_.isValidBatch) {
            addValidBatch();
        } else {
            addCorruptBlocks();
        }

        if (scene_.next) {
            addLine(*scene_.next, scene_.next->pos);
        } else if (scene_.endsFile) {
            lines_.push_back(
                {.position = cell::asText(cell::position(scene_.end)), .skipped = sentence(TR("end of the file"))});
        }
        return std::move(lines_);
    }

private:
    void addValidBatch()
    {
        const std::size_t header = lines_.size();
        for (const ByteBlock& block : blocks_) {
            // An uncompressed message of format 0 or 1 has no header, and stands for its batch.
            const bool isInsideBatch = block.id.kind == BlockKind::Record && &block != &blocks_.front();
            const bool isCopiedRecord = isInsideBatch && block.state == BlockState::Misplaced;
            if (!isReadableRecords(block) && !isCopiedRecord) {
                addBlock(block);
            }
        }

        // "CRC valid" would not tell this batch from its neighbours.
        if (header < lines_.size()) {
            lines_[header].state = sentence(TR("affected"));
            lines_[header].stateColour = kWrongBytes.foreground;
        }
    }

    void addCorruptBlocks()
    {
        std::uint64_t shownEnd = blocks_.front().pos; // in the file
        for (std::size_t first = 0; first < blocks_.size();) {
            std::size_t last = first;
            while (continuesRecords(last + 1)) {
                ++last;
            }

            if (lines_.size() < kMostLogLines) {
                addBlock(blocks_[first]);
                if (last > first) {
                    lines_.push_back(skippedLine(blocks_[first + 1], blocks_[last]));
                }
            } else if (isReadableRecords(blocks_[first]) && last + 1 == blocks_.size()) {
                lines_.push_back(skippedLine(blocks_[first], blocks_[last])); // in place of the line below
            } else {
                break;
            }
            if (!blocks_[last].isDecompressed()) {
                shownEnd = blocks_[last].pos + blocks_[last].length;
            }
            first = last + 1;
        }

        if (shownEnd < scene_.end) {
            lines_.push_back({.position = cell::asText(cell::position(shownEnd)),
                              .skipped = byteCountText(scene_.end - shownEnd),
                              .title = sentence(TR("Further corrupt data"))});
        }
    }

    bool continuesRecords(std::size_t number) const
    {
        if (number >= blocks_.size()) {
            return false;
        }
        const ByteBlock& before = blocks_[number - 1];
        const ByteBlock& block = blocks_[number];
        return isReadableRecords(before) && isReadableRecords(block) && before.pos + before.length == block.pos;
    }

    void addBlock(const ByteBlock& block)
    {
        const bool hidesPayload = payload_ == PayloadForm::Hidden;
        if (block.overwritten) {
            lines_.push_back(overwrittenLine(block, payload_));
            for (std::size_t line = 1; line < kLinesOfForeignText && block.isForeignText() && !hidesPayload; ++line) {
                addLine(block, block.pos + line * kBytesPerLine);
            }
            return;
        }
        const bool isOpaque = block.id.kind == BlockKind::Invalid || block.id.kind == BlockKind::Compressed;

        std::uint64_t shownEnd = block.pos;
        if (block.fields.empty() || (hidesPayload && isOpaque)) {
            lines_.push_back(skippedLine(block, block));
        } else {
            const std::size_t count = hidesPayload || block.id.kind == BlockKind::Batch ? 1 : kLinesOfPayload;
            for (std::size_t i = 0; i < count; ++i) {
                shownEnd += addLine(block, shownEnd);
            }
        }

        if (!block.wrong.empty() && block.wrong.front().from >= shownEnd) {
            addWrongBytes(block, block.wrong.front());
        }
    }

    void addWrongBytes(const ByteBlock& block, ByteSpan wrong)
    {
        const std::optional<std::size_t> field = block.fieldAt(wrong.from);
        if (field && addLine(block, wrong.from) > 0) {
            lines_.back().title = cell::asText(arg::name(block.fields[*field].field.spec->name));
            lines_.back().state = sentence(TR("affected"));
        }
    }

    /// Returns the number of bytes in the line. Adds none if the block has no bytes at `from`.
    std::size_t addLine(const ByteBlock& block, std::uint64_t from)
    {
        const std::vector<std::byte> bytes = bytesInRows(block, from, kBytesPerLine);
        if (bytes.empty()) {
            return 0;
        }

        ByteLine& line = lines_.emplace_back(emptyLineOf(block, from));
        if (scene_.isValidBatch && from == block.pos) {
            line.title = titleWithLastOffset(block);
        }

        // The title would repeat a masked offset as a number.
        if (block.pos == block.unit && from == block.pos && !block.isDecompressed() &&
            hidesAsStrayBytes(bytes, payload_)) {
            line.title = sentence(TR("Batch"));
        }

        if (block.id.kind == BlockKind::Compressed || !isConfirmed(block)) {
            line.cells = {unexplainedCell(bytes, payload_)};
            line.cells.back().isWrong = hasWrongBytesIn(block, from, from + bytes.size());
            return bytes.size();
        }
        for (const ByteField& each : block.fields) {
            const std::uint64_t start = std::max(from, each.field.pos);
            const std::uint64_t end = std::min(from + bytes.size(), each.field.end());
            if (start < end) {
                line.cells.push_back(cellOf(block, each.field, start, Bytes(bytes).subspan(start - from, end - start)));
            }
        }
        return bytes.size();
    }

    ByteCell cellOf(const ByteBlock& block, const Field& field, std::uint64_t pos, Bytes bytes) const
    {
        ByteCell shown = byteCellOf(field, bytes, payload_);
        const bool isCrc = field.spec->kind == FieldKind::Crc;
        const bool isBaseOffset = block.id.kind == BlockKind::Batch && field.pos == block.pos;
        if (isCrc || isBaseOffset) {
            shown.fill = fillOf(field.spec->kind);
        }

        // The CRC stands for a fault that no field of the header is blamed for.
        const bool standsForFault = isCrc && block.state == BlockState::Corrupt && block.wrong.empty();
        shown.isWrong = standsForFault || hasWrongBytesIn(block, pos, pos + bytes.size());
        return shown;
    }

    bool isConfirmed(const ByteBlock& block) const
    {
        // The lengths in a readable record add up, and a numbered one was read as a part of its batch.
        if (block.state == BlockState::CrcValid || isReadableRecords(block) || block.record) {
            return true;
        }
        if (block.id.kind == BlockKind::Batch) {
            return !scene_.damage || hasExpectedOffset(block, *scene_.damage);
        }

        // A record that overwritten bytes or the end of the file cut short is sound up to there.
        const std::uint64_t end = block.pos + block.length;
        const bool meetsOverwritten =
            std::ranges::any_of(blocks_, [end](const ByteBlock& each) { return each.overwritten && each.pos == end; });
        const bool isCutShort = meetsOverwritten || (scene_.endsFile && end == scene_.end);
        return block.id.kind == BlockKind::Record && block.state == BlockState::Incomplete && block.offset &&
               isCutShort;
    }

    static bool hasExpectedOffset(const ByteBlock& header, const DamagedRange& damage)
    {
        const auto* const stored = std::get_if<std::int64_t>(&header.fields.front().field.value);
        if (stored == nullptr) {
            return false;
        }
        const Offset offset{*stored};
        const Offset expected = damage.expected.value_or(header.id.place.segment);
        return offset == expected || (offset > expected && damage.nextGood && offset < *damage.nextGood);
    }

    const LogScene& scene_;
    const std::vector<ByteBlock>& blocks_;
    PayloadForm payload_;
    std::vector<ByteLine> lines_;
};

/// Empty unless the finding is about one run of whole pages of zeros, and the figure says what they cost.
Text zeroPagesHeading(const LogScene& scene, const Finding& finding)
{
    const auto isOverwritten = [](const ByteBlock& block) { return block.overwritten.has_value(); };
    if (finding.count > 1 || scene.endsFile || std::ranges::count_if(scene.blocks, isOverwritten) != 1) {
        return {};
    }

    const ByteBlock& zeros = *std::ranges::find_if(scene.blocks, isOverwritten);
    const bool isWholePages = zeros.pos % kDiskPageBytes == 0 && zeros.length % kDiskPageBytes == 0;
    if (zeros.overwritten->kind != WrongBytes::Kind::Zeros || !isWholePages || !zeros.loss.count.value()) {
        return {};
    }
    return cell::counted({TR_N("Segment %1 has %n pages of zeros"), "Segment %1 has one page of zeros"},
                         zeros.length / kDiskPageBytes, {arg::number(zeros.id.place.segment.value)});
}

/// What the finding does not say: how many records are left, and a copy that only a wider search has found.
Text remarkOnFault(const FaultSummary& fault, const Finding& finding)
{
    const bool showsCopy = std::ranges::count(fault.sectors.cells, SectorState::Copy) > 0;
    if (showsCopy && !finding.evidence.find("original")) {
        return sentence(TR("%1 %2"), {fault.headline, fault.note});
    }
    return fault.readableSentence;
}

} // namespace

Illustration illustrateLog(const LogScene& scene, const Finding& finding, PayloadForm payload)
{
    Illustration result{.figure = byteLinesFigure(LogLines(scene, payload).make())};
    const Mark mark = markOf(finding, 0);
    if (const std::optional<Correction> correction = correctionOf(mark)) {
        if (!hidesAsStrayBytes(correction->stored.bytes, payload)) {
            appendCorrection(result.figure, *correction);
        }
    } else if (!mark.flippedBit && finding.has(Trait::CorruptLog | Trait::WrongCrc)) {
        // No correction can make the checksum valid again, so it matters which records can still be read.
        result.heading = zeroPagesHeading(scene, finding);
        const std::shared_ptr<const FaultSummary>& fault = scene.blocks.front().fault;
        result.remark = fault != nullptr ? remarkOnFault(*fault, finding) : Text();
    }
    return result;
}

} // namespace core
