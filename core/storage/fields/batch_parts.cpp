#include "core/storage/fields/batch_parts.h"

#include <algorithm>

#include "core/storage/segment/batch_row.h"
#include "core/storage/segment/decode.h"

namespace core {

std::vector<BatchPart> recordParts(const RecordStream& stream, std::uint64_t from, std::uint64_t to, std::size_t most)
{
    using Kind = BatchPart::Kind;
    constexpr std::size_t kKeyStartBytes = 40;
    const BatchHeader& header = stream.header();
    const std::uint64_t start = stream.fieldsPos();
    const std::uint64_t end = start + stream.bytes().size();
    std::vector<BatchPart> parts;
    if (to <= start || from >= end) {
        return parts;
    }

    // Begin with the record that contains `from`. If none does, the last one shows where the undecodable rest begins.
    const std::uint64_t last = std::max<std::uint64_t>(stream.records(), 1) - 1;
    const std::uint64_t first = stream.recordAt(from - std::min(from, start)).value_or(last);
    std::uint64_t reached = start;
    stream.forEach(first, [&](std::uint64_t, const Record& record) {
        reached = start + record.pos + record.length;
        if (reached > from) {
            const std::string_view key = textOf(record.key.value_or(Bytes()));
            parts.push_back({Kind::Record, start + record.pos, record.length, record.offset, header.count,
                             std::string(key.substr(0, header.isControl() ? 0 : kKeyStartBytes))});
        }
        return reached < to && parts.size() <= most;
    });

    if (parts.size() > most) {
        return {{Kind::Records, start, end - start, header.baseOffset, header.count}};
    }
    if (reached < std::min(to, end)) {
        parts.push_back({Kind::Undecodable, reached, end - reached, header.baseOffset, header.count});
    }
    return parts;
}

std::vector<BatchPart> storedParts(const FileContent& log, const BatchHeader& header, std::uint64_t from,
                                   std::uint64_t to, std::size_t most, const RunContext& context)
{
    using Kind = BatchPart::Kind;
    const auto pos = static_cast<std::uint64_t>(header.pos.value);
    const bool compressed = header.codec() != CodecId::None;
    const std::uint64_t body =
        header.end() - std::min<std::uint64_t>(header.size, payloadOf(log.bytes(), header).size());

    std::vector<BatchPart> parts;
    if (compressed) {
        parts.push_back({Kind::Compressed, body, header.end() - body, header.baseOffset, header.count});
    } else if (const auto stream = RecordStream::read(log, header, 0, context)) {
        parts = recordParts(*stream.value(), from, to, most);
    }
    parts.insert(parts.begin(), {Kind::Header, pos, body - pos, header.baseOffset, header.count});
    std::erase_if(parts,
                  [&](const BatchPart& part) { return part.length == 0 || part.end() <= from || part.pos >= to; });

    const bool crcValid = checkedBatchRow(log.bytes(), header).crcValid;
    for (BatchPart& part : parts) {
        part.crcValid = crcValid;
    }
    return parts;
}

} // namespace core
