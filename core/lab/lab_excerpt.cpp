// The lab is a simulated broker whose files are in memory, and a step is one part of a lesson. Its focus is the file
// and byte range that the lesson points at. labExcerpts() parses that range one unit at a time, such as a batch or an
// index entry, into a tree of fields. Each leaf becomes rows of position, hex bytes and meaning. A compressed batch
// that is to be unpacked gets a second excerpt, of its decompressed records.

#include "core/lab/lab_excerpt.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/storage/fields/field_tree.h"

namespace core {

namespace {

constexpr std::uint64_t kLabExcerptBytes = 160;
constexpr std::uint64_t kExcerptRowBytes = 12;

/// Adds rows for the leaves of `field` between `from` and `to`. All positions count in `bytes`.
void addExcerptRows(std::vector<ExcerptRow>& rows, const Field& field, Bytes bytes, std::uint64_t from,
                    std::uint64_t to)
{
    for (const Field& child : field.children) {
        addExcerptRows(rows, child, bytes, from, to);
    }

    const std::uint64_t first = std::max(from, field.pos);
    const std::uint64_t end = std::min({to, field.end(), std::uint64_t{bytes.size()}});
    for (std::uint64_t pos = first; field.children.empty() && pos < end; pos += kExcerptRowBytes) {
        ExcerptRow row{.pos = pos, .kind = field.spec->kind};
        std::string text;
        for (const std::byte each : bytes.subspan(pos, std::min(end - pos, kExcerptRowBytes))) {
            const int code = std::to_integer<int>(each);
            row.hex += fmt::format("{}{:02x}", row.hex.empty() ? "" : " ", code);
            text += code >= ' ' && code <= '~' ? static_cast<char>(code) : '.';
        }

        // A long field takes several rows, of which the first has its name. The name of a corrupt range would give away
        // the answer of an exercise.
        const bool named = pos == first && row.kind != FieldKind::Damaged;
        const auto* const number = std::get_if<std::int64_t>(&field.value);
        const std::string value = number != nullptr ? std::to_string(*number) : text;
        row.meaning = fmt::format("{:<20} {}", named ? field.spec->name : "", value);
        rows.push_back(std::move(row));
    }
}

/// The records of the batch at `pos`. Null if there is no readable batch.
std::shared_ptr<const RecordStream> excerptRecordsAt(const FieldsOf& of, std::uint64_t pos)
{
    if (of.name.kind != FileKind::Log || pos >= of.file.size()) {
        return nullptr;
    }
    const Result<LogPiece> piece = logPieceAt(of, pos, {});
    if (!piece || !piece.value().batch) {
        return nullptr;
    }
    const auto read = RecordStream::read(of.file, *piece.value().batch, kMaxLabTextBytes, {});
    if (!read) {
        return nullptr;
    }
    return read.value();
}

} // namespace

std::vector<LabExcerpt> labExcerpts(const LabFiles& files, const LabFocus& focus)
{
    if (!files.exists(focus.file) || (focus.length == 0 && !focus.unpacks)) {
        return {};
    }
    const FieldsOf of{files.read(focus.file), parseFileName(focus.file.substr(focus.file.find('/') + 1))};

    // With --unpack, the stored records of the batch take the place of the focused range.
    const std::shared_ptr<const RecordStream> stream = focus.unpacks ? excerptRecordsAt(of, focus.pos) : nullptr;
    std::uint64_t from = focus.pos;
    std::uint64_t length = focus.length;
    if (stream != nullptr) {
        from = stream->filePos();
        length = stream->storedBytes();
    }

    std::vector<LabExcerpt> excerpts = {
        {sentence(TR("%1, position %2"), {arg::path(focus.file), arg::byte(static_cast<std::int64_t>(from))})}};
    const std::uint64_t to = std::min(from + std::min(length, kLabExcerptBytes), of.file.size());
    for (std::uint64_t pos = from; pos < to;) {
        const Result<Field> unit = fieldsAt(of, pos, {}, {});
        if (!unit || unit.value().end() <= pos) {
            break;
        }
        addExcerptRows(excerpts.front().rows, unit.value(), of.file.bytes(), pos, to);
        pos = unit.value().end();
    }

    if (stream != nullptr && stream->isCompressed()) {
        excerpts.push_back({sentence(TR("Decompressed from %1 to %2"),
                                     {arg::fileSize(length), arg::fileSize(stream->bytes().size())})});
        addExcerptRows(excerpts.back().rows, stream->fields(0, kLabExcerptBytes), stream->bytes(), 0, kLabExcerptBytes);
    }
    return excerpts;
}

std::vector<std::string> excerptLines(const LabExcerpt& excerpt)
{
    std::vector<std::string> lines;
    lines.reserve(excerpt.rows.size());
    for (const ExcerptRow& row : excerpt.rows) {
        lines.push_back(fmt::format("{:>5}  {:<{}} {}", row.pos, row.hex, 3 * kExcerptRowBytes, row.meaning));
    }
    return lines;
}

} // namespace core
