// 1. The field tree around the place is read, of the file or of a batch's decompressed records.
// 2. The fields that the selection touches are taken, with the rest of their header, record or entry.
// 3. Each becomes a line, and a long one several.
//
// The figure shows record contents if the report would mask any of its bytes. In a log, all but a batch header counts:
// where a length is corrupt, a part of a value is read as the numbers of the next record.

#include "core/report/pins/pinned_bytes.h"

#include <algorithm>

#include "core/base/pieces.h"
#include "core/format/index.h"
#include "core/io/path.h"
#include "core/report/evidence/byte_lines.h"
#include "core/report/pins/pin_drawing.h"
#include "core/report/sheets/sheet.h"
#include "core/report/ticket/figure_svg.h"
#include "core/segment/field_tree.h"
#include "core/segment/lookup.h"

namespace core {

namespace {

/// Numbers, or a topic and two numbers. After a crash, a text file can contain blocks of any other file.
bool isLineOfNumbers(std::string_view line)
{
    const std::size_t afterTopic = piecesOf(line, " ").size() == 3 ? line.find(' ') : 0;
    return line.find_first_not_of("-0123456789 \r", afterTopic) == std::string_view::npos;
}

class PinnedBytesReader {
public:
    PinnedBytesReader(const Directory& directory, const PinnedBytes& place, const RunContext& context)
        : directory_(directory)
        , place_(place)
        , context_(context)
    {
    }

    Result<PinDrawing> draw()
    {
        Result<FileContent> file = directory_.open(joinPath(place_.dir, place_.file));
        if (!file) {
            return file.error();
        }
        of_ = {std::move(file).value(), parseFileName(place_.file)};
        if (filePos() >= of_.file.size()) {
            return gone();
        }
        if (const Status done = readLines(); !done) {
            return done.error();
        }
        if (lines_.empty()) {
            return gone();
        }

        const Figure figure = byteLinesFigure(lines_);
        const Text kind = sentence(CORE_TEXT("core", "Bytes"));
        const Text position =
            sentence(CORE_TEXT("core", "position %1 of %2"), {cell::position(filePos()), arg::path(place_.file)});
        const Text offset =
            place_.offset ? sentence(CORE_TEXT("core", "offset %1"), {cell::offset(*place_.offset)}) : Text();
        return drawPin(
            {.kind = kind,
             .subject = cell::list({offset, position}),
             .svg = [&](const ReportLanguage& language) { return figureSvg(figure, language.text(kind), language); },
             .table = figure.table,
             .showsContents = showsContents_});
    }

private:
    static constexpr std::size_t kMostLines = 20;
    static constexpr std::uint64_t kLinesPerField = 4;
    static constexpr std::uint64_t kMostDecompressed = std::uint64_t{256} << 20;

    static Error gone() { return makeError(Errc::Io, CORE_TEXT("core", "the file does not have these bytes")); }
    std::uint64_t filePos() const { return place_.compressedBatch.value_or(place_.pos); }
    std::uint64_t selectionEnd() const { return place_.pos + std::max<std::uint64_t>(place_.length, 1); }
    bool isSelected(const Field& field) const { return field.pos < selectionEnd() && place_.pos < field.end(); }

    std::optional<FileContent> fileOfSegment(const char* suffix) const
    {
        const Result<FileContent> file =
            directory_.open(joinPath(place_.dir, segmentFileName(of_.name.base.value_or(Offset{}), suffix)));
        return file ? std::optional(file.value()) : std::nullopt;
    }

    Status readLines()
    {
        switch (of_.name.kind) {
        case FileKind::Log:
            of_.offsetIndex = fileOfSegment(".index");
            return readLog();
        case FileKind::KraftSnapshot:
            return readLog();
        case FileKind::OffsetIndex:
            indexedLog_ = fileOfSegment(".log");
            return readFields();
        case FileKind::TimeIndex:
        case FileKind::TxnIndex:
        case FileKind::ProducerSnapshot:
        case FileKind::Foreign:
            return readFields();
        default:
            addTextLines();
            return Done{};
        }
    }

    Status readLog()
    {
        const Result<LogPiece> piece = logPieceAt(of_, filePos(), context_);
        if (!piece) {
            return piece.error();
        }
        const std::optional<BatchHeader>& batch = piece.value().batch;
        recordsFrom_ = 0;
        if (!batch) {
            return place_.compressedBatch ? Status(gone()) : readFields();
        }

        // A compressed wrapper of magic 0 or 1 has no count, and its header does not tell its base offset.
        const Offset wanted = place_.offset.value_or(batch->baseOffset);
        const bool isInside = wanted <= batch->lastOffset && (batch->count < 0 || batch->baseOffset <= wanted);
        if (wanted != batch->baseOffset && !isInside) {
            return gone();
        }
        const auto stream = RecordStream::read(of_.file, *batch, kMostDecompressed, context_);
        if (!stream) {
            return stream.error();
        }
        if (place_.compressedBatch) {
            addSelected(recordsAround(*stream.value(), place_.pos, FieldLimits{}.records), stream.value()->bytes());
            return Done{};
        }
        recordsFrom_ = stream.value()->filePos();
        return readFields();
    }

    Status readFields()
    {
        const Result<Field> tree = fieldsAt(of_, place_.pos, {}, context_);
        if (!tree) {
            return tree.error();
        }
        addSelected(tree.value(), of_.file.bytes());
        return Done{};
    }

    void addSelected(const Field& root, Bytes bytes)
    {
        addFields(root, bytes);
        if (const std::uint64_t end = std::min<std::uint64_t>(selectionEnd(), bytes.size());
            !lines_.empty() && shownTo_ < end) {
            addSkipped(end - shownTo_);
        }

        // Stress says nothing if every line has it.
        const auto isPlain = [](const ByteLine& line) {
            return line.kind == ByteLine::Kind::Plain && !line.cells.empty();
        };
        if (std::ranges::none_of(lines_, isPlain)) {
            std::ranges::for_each(lines_, [](ByteLine& line) { line.kind = ByteLine::Kind::Plain; });
        }
    }

    void addFields(const Field& parent, Bytes bytes)
    {
        if (parent.children.empty()) {
            addField(parent, bytes);
        }
        const bool addsNeighbours =
            parent.children.size() < kMostLines && std::ranges::any_of(parent.children, [this](const Field& child) {
                return child.children.empty() && isSelected(child);
            });
        for (const Field& child : parent.children) {
            const bool isNeighbour =
                child.children.empty() && (child.pos < recordsFrom_) == (place_.pos < recordsFrom_);
            if (lines_.size() < kMostLines && (isSelected(child) || (addsNeighbours && isNeighbour))) {
                addFields(child, bytes);
            }
        }
    }

    void addField(const Field& field, Bytes bytes)
    {
        const std::uint64_t end = std::min<std::uint64_t>(field.end(), bytes.size());
        const std::uint64_t linesBefore =
            isSelected(field) && place_.pos > field.pos ? (place_.pos - field.pos) / kBytesPerLine : 0;
        const std::uint64_t from = field.pos + (linesBefore < kLinesPerField ? 0 : linesBefore * kBytesPerLine);
        if (from >= end) {
            return;
        }

        // A character takes a third of the room of a byte in hex.
        const std::uint64_t lines = isSelected(field) ? kLinesPerField : 1;
        const std::string_view start = textOf(bytes.subspan(from, std::min(end - from, lines * 3 * kBytesPerLine)));
        const bool isText = std::ranges::all_of(start, [](char each) { return each >= ' ' && each <= '~'; });
        const std::uint64_t perLine = isText ? 3 * kBytesPerLine : kBytesPerLine;
        const std::uint64_t to = std::min(end, from + lines * perLine);

        addSkipped(from - field.pos);
        for (std::uint64_t at = from; at < to; at += perLine) {
            ByteLine line = lineOf(field, at, bytes.subspan(at, std::min(perLine, to - at)));
            line.title = at == from ? cell::asText(arg::name(field.spec->name)) : Text();
            lines_.push_back(std::move(line));
        }
        addSkipped(end - to);
        shownTo_ = end;
    }

    ByteLine lineOf(const Field& field, std::uint64_t pos, Bytes bytes)
    {
        ByteCell shown = byteCellOf(field, bytes, PayloadForm::Text);
        shown.fill = fillOf(field.spec->kind);
        shown.width = std::min(shown.width, kBytesPerLine);
        shown.isWrong = field.damaged;
        ByteLine line{.kind = isSelected({.pos = pos, .length = bytes.size()}) ? ByteLine::Kind::BatchHeader
                                                                               : ByteLine::Kind::Plain,
                      .position = sentence(place_.compressedBatch ? "+%1" : "%1", {cell::position(pos)})};
        // Unreadable bytes are zeros in memory.
        if (!place_.compressedBatch && of_.file.hasUnreadable({pos, pos + bytes.size()})) {
            line.skipped = sentence(CORE_TEXT("core", "read error"));
            return line;
        }

        const auto* const number = std::get_if<std::int64_t>(&field.value);
        const bool isZeros = !field.payload && !unexplainedCell(bytes, PayloadForm::Hidden).isMask;
        const bool isMasked = field.end() > recordsFrom_ || byteCellOf(field, bytes, PayloadForm::Hidden).isMask;
        showsContents_ = showsContents_ || (isMasked && !isZeros && !isPositionOfBatch(field));

        line.cells = {shown};
        line.state = number != nullptr ? cell::asText(arg::number(*number)) : Text();
        line.stateColour = field.damaged ? kWrongBytes.foreground : kInk;
        return line;
    }

    /// A large position in an offset index looks like stray text. Only the batch that it leads to proves otherwise.
    bool isPositionOfBatch(const Field& field) const
    {
        const auto* const number = std::get_if<std::int64_t>(&field.value);
        const bool isPosition = indexedLog_ && number != nullptr && field.end() % kOffsetEntryBytes == 0;
        if (!isPosition || *number < 0 || std::cmp_greater_equal(*number, indexedLog_->size())) {
            return false;
        }
        return batchAt(indexedLog_->bytes(), static_cast<std::uint64_t>(*number)).has_value();
    }

    void addSkipped(std::uint64_t count)
    {
        if (count > 0) {
            lines_.push_back({.skipped = cell::asText(arg::fileSize(count))});
        }
    }

    void addTextLines()
    {
        constexpr std::size_t kLongestLine = 300; // a topic has up to 249 characters
        const std::string_view text = textOf(of_.file.bytes());
        std::size_t at = place_.pos;
        while (at > 0 && text[at - 1] != '\n' && place_.pos - at < kLongestLine) {
            --at;
        }

        const std::size_t end = place_.length == 0 ? text.size() : std::min<std::size_t>(selectionEnd(), text.size());
        while (at < end && lines_.size() < kMostLines) {
            const std::string_view rest = text.substr(at, kLongestLine);
            const std::string line(rest.substr(0, rest.find('\n')));
            const ByteCell shown{.shown = cell::asText(arg::path(line)), .width = kBytesPerLine, .fill = kFigureShade};
            lines_.push_back({.position = cell::asText(cell::position(at)), .cells = {shown}});
            showsContents_ = showsContents_ || !isLineOfNumbers(line);
            at += std::min(line.size() + 1, rest.size());
        }
        addSkipped(end - std::min(at, end));
    }

    const Directory& directory_;
    const PinnedBytes& place_;
    const RunContext& context_;
    FieldsOf of_;
    std::uint64_t recordsFrom_ = UINT64_MAX;
    std::optional<FileContent> indexedLog_; // of an offset index
    std::uint64_t shownTo_ = 0;
    std::vector<ByteLine> lines_;
    bool showsContents_ = false;
};

} // namespace

Result<PinDrawing> drawBytes(const Directory& directory, const PinnedBytes& place, const RunContext& context)
{
    return PinnedBytesReader(directory, place, context).draw();
}

} // namespace core
