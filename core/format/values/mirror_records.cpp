// The layouts are those of the classes Checkpoint, OffsetSync and Heartbeat in org.apache.kafka.connect.mirror. Numbers
// are big-endian, and a string has a length of 16 bits.

#include "core/format/values/mirror_records.h"

#include "core/format/values/logical_types.h"
#include "core/format/values/self_described.h"

namespace core {

struct MirrorField {
    enum Type : std::uint8_t { Version, Int32, Int64, Timestamp, Name, String }; // a Name is never empty
    std::string_view name;
    Type type;
};

struct MirrorLayout {
    std::string_view name;
    std::span<const MirrorField> key;
    std::span<const MirrorField> value;
};

namespace {

constexpr MirrorField kMirrorCheckpointKey[] = {
    {"group", MirrorField::String}, {"topic", MirrorField::Name}, {"partition", MirrorField::Int32}};
constexpr MirrorField kMirrorCheckpointValue[] = {{"version", MirrorField::Version},
                                                  {"upstreamOffset", MirrorField::Int64},
                                                  {"downstreamOffset", MirrorField::Int64},
                                                  {"metadata", MirrorField::String}};
constexpr MirrorLayout kMirrorCheckpoint = {"Checkpoint", kMirrorCheckpointKey, kMirrorCheckpointValue};

constexpr MirrorField kMirrorOffsetSyncKey[] = {{"topic", MirrorField::Name}, {"partition", MirrorField::Int32}};
constexpr MirrorField kMirrorOffsetSyncValue[] = {{"upstreamOffset", MirrorField::Int64},
                                                  {"downstreamOffset", MirrorField::Int64}};
constexpr MirrorLayout kMirrorOffsetSync = {"OffsetSync", kMirrorOffsetSyncKey, kMirrorOffsetSyncValue};

constexpr MirrorField kMirrorHeartbeatKey[] = {{"sourceClusterAlias", MirrorField::String},
                                               {"targetClusterAlias", MirrorField::Name}};
constexpr MirrorField kMirrorHeartbeatValue[] = {{"version", MirrorField::Version},
                                                 {"timestamp", MirrorField::Timestamp}};
constexpr MirrorLayout kMirrorHeartbeat = {"Heartbeat", kMirrorHeartbeatKey, kMirrorHeartbeatValue};

constexpr LogicalType kMirrorTimeType = {"timestamp", LogicalType::Instant, 3};

bool readMirrorString(ValueWriter& writer, ByteCursor& cursor, bool mayBeEmpty)
{
    const std::int16_t length = cursor.readBe<std::int16_t>().value_or(-1);
    const std::optional<Bytes> text = length < 0 ? std::nullopt : cursor.read(static_cast<std::size_t>(length));
    return text && (mayBeEmpty || length > 0) && writer.string(textOf(*text));
}

bool readMirrorField(ValueWriter& writer, ByteCursor& cursor, MirrorField::Type type)
{
    std::optional<std::int64_t> number;
    switch (type) {
    case MirrorField::Name:
    case MirrorField::String:
        return readMirrorString(writer, cursor, /*mayBeEmpty=*/type == MirrorField::String);
    case MirrorField::Version: // a later one may have other fields
        number = cursor.readBe<std::int16_t>() == 0 ? std::optional(0) : std::nullopt;
        break;
    case MirrorField::Int32:
        number = cursor.readBe<std::int32_t>();
        break;
    case MirrorField::Int64:
    case MirrorField::Timestamp:
        number = cursor.readBe<std::int64_t>();
        break;
    }

    if (number && type == MirrorField::Timestamp) {
        writeConvertedTime(writer, kMirrorTimeType, *number);
    } else if (number) {
        writer.number(*number);
    }
    return number.has_value();
}

/// The position of the field that does not fit, or of extra bytes. Nothing if `bytes` are exactly these fields.
std::optional<std::size_t> readMirrorFields(ValueWriter& writer, std::span<const MirrorField> fields, Bytes bytes)
{
    if (!writer.begin(bytes.size()) || !writer.open(0)) {
        return 0;
    }
    writer.put('{');
    ByteCursor cursor(bytes);
    for (const MirrorField& field : fields) {
        const std::size_t start = cursor.position();
        if (!writer.openNamed(start, field.name) || !readMirrorField(writer, cursor, field.type)) {
            return start;
        }
        writer.close(cursor.position(), "");
    }
    writer.put('}');
    writer.close(cursor.position(), "");
    return cursor.atEnd() ? std::nullopt : std::optional(cursor.position());
}

} // namespace

const MirrorLayout* mirrorLayoutOf(std::string_view topic)
{
    // The names are ALIAS.checkpoints.internal, mm2-offset-syncs.ALIAS.internal, and heartbeats behind any number of
    // aliases. replication.policy.separator can replace the dots.
    const auto isInternalWith = [topic](std::string_view word) {
        return topic.ends_with("internal") && topic.find(word) != std::string_view::npos;
    };
    if (isInternalWith("mm2-offset-syncs")) {
        return &kMirrorOffsetSync;
    }
    if (isInternalWith("checkpoints")) {
        return &kMirrorCheckpoint;
    }
    return topic.ends_with("heartbeats") ? &kMirrorHeartbeat : nullptr;
}

Decoding readMirrorRecord(ValueWriter& writer, const MirrorLayout& layout, const Record& record, RecordPart part)
{
    const bool hasMirrorKey = record.key && !readMirrorFields(writer, layout.key, *record.key).has_value();
    if (!hasMirrorKey) {
        return {};
    }

    Decoding result{.state = Decoding::State::Decoded, .format = SchemaFormat::MirrorMaker, .typeName = layout.name};
    if (part == RecordPart::Value) {
        if (const auto faultAt = readMirrorFields(writer, layout.value, record.value.value_or(Bytes()))) {
            result.state = Decoding::State::Unknown;
            result.why = unreadableFormatNote(schemaFormatName(SchemaFormat::MirrorMaker), *faultAt);
        }
    }
    return result;
}

} // namespace core
