#include "core/lab/lab_excerpt.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/segment/field_tree.h"

namespace core {

namespace {

constexpr std::uint64_t kExcerptBytes = 160;
constexpr std::uint64_t kExcerptRowBytes = 12;

/// The leaves of `field` within the range. Its positions count in `bytes`.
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
        const auto* const number = std::get_if<std::int64_t>(&field.value);
        const bool named = pos == first && row.kind != FieldKind::Damaged;
        row.meaning =
            fmt::format("{:<20} {}", named ? field.spec->name : "", number != nullptr ? std::to_string(*number) : text);
        rows.push_back(std::move(row));
    }
}

} // namespace

std::vector<LabExcerpt> labExcerpts(const LabFiles& files, const LabFocus& focus)
{
    if (!files.exists(focus.file) || (focus.length == 0 && !focus.unpacks)) {
        return {};
    }
    const FieldsOf of{files.read(focus.file), parseFileName(focus.file.substr(focus.file.find('/') + 1))};
    std::uint64_t from = focus.pos;
    std::uint64_t length = focus.length;
    std::shared_ptr<const RecordStream> stream;
    if (const auto piece = focus.unpacks && of.name.kind == FileKind::Log && focus.pos < of.file.size()
                               ? logPieceAt(of, focus.pos, {})
                               : LogPiece{};
        piece && piece.value().batch) {
        if (const auto read = RecordStream::read(of.file, *piece.value().batch, kMaxLabTextBytes, {})) {
            stream = read.value();
            from = stream->filePos();
            length = stream->storedBytes();
        }
    }
    std::vector<LabExcerpt> excerpts = {{sentence(
        CORE_TEXT("core", "%1, position %2"), {arg::path(focus.file), arg::byte(static_cast<std::int64_t>(from))})}};
    const std::uint64_t to = std::min(from + std::min(length, kExcerptBytes), of.file.size());
    for (std::uint64_t pos = from; pos < to;) {
        const Result<Field> unit = fieldsAt(of, pos, {}, {});
        if (!unit || unit.value().end() <= pos) {
            break;
        }
        addExcerptRows(excerpts.front().rows, unit.value(), of.file.bytes(), pos, to);
        pos = unit.value().end();
    }
    if (stream != nullptr && stream->isCompressed()) {
        excerpts.push_back({sentence(CORE_TEXT("core", "Decompressed: %1 become %2"),
                                     {arg::fileSize(length), arg::fileSize(stream->bytes().size())})});
        addExcerptRows(excerpts.back().rows, stream->fields(0, kExcerptBytes), stream->bytes(), 0, kExcerptBytes);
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
