// Finds the schema of a key or value by its framing, and words the result. decode() takes the first of these:
//   1. the layout of MirrorMaker's records, in its topics;
//   2. the schema that an Avro container file brings along;
//   3. the schema that the framing names, from the user's files or else from the _schemas topic;
//   4. the schema that the user gave for all keys or all values;
//   5. a format that needs no schema;
//   6. none. If the framing names a schema, the result says that it is missing.
// Bytes can look like a framing by chance, and an ID can be that of another registry. So PayloadReader may read a
// payload in several ways, and a result that may come from the wrong schema gets a sentence of doubt.

#include "core/format/values/schema_decoder.h"

#include <algorithm>

#include "core/format/values/logical_types.h"
#include "core/format/values/mirror_records.h"
#include "core/format/values/schema_set.h"
#include "core/format/values/self_described.h"
#include "core/format/values/value_format.h"

namespace core {

namespace {

using DecodingState = Decoding::State;

constexpr std::size_t kLongestShownPath = 300;

/// The ID, or else the GUID.
TextArg schemaNameOf(const Framing& framing)
{
    if (framing.id) {
        return arg::number(*framing.id);
    }
    std::string text;
    ValueWriter writer(text, /*withNodes=*/false);
    writeUuid(writer, framing.key);
    return arg::name(std::string(writer.json().substr(1, writer.json().size() - 2)));
}

/// "items[2].price"
std::string pathOfFault(const ValueWriter& writer)
{
    std::string path;
    const std::size_t target = writer.fault().node;
    for (JsonValue at(writer.json(), writer.nodes()); at && at.index() < target && path.size() < kLongestShownPath;) {
        // Nodes come before their descendants, so the target is in the last child that does not come after it.
        const std::vector<JsonValue> children = at.children();
        const auto child = std::ranges::upper_bound(children, target, {}, &JsonValue::index) - 1;
        at = *child;
        if (!at.isMember()) {
            path.append("[").append(std::to_string(child - children.begin())).append("]");
        } else {
            const std::string_view name = at.name().size() < kLongestShownPath ? at.name() : "…";
            path.append(path.empty() ? "" : ".").append(name);
        }
    }
    return path;
}

Text wordFault(const ValueWriter& writer)
{
    const ValueFault& fault = writer.fault();
    if (fault.ofSchema) {
        return fault.what;
    }
    Text place = sentence(TR("position %1"), {arg::byte(static_cast<std::int64_t>(fault.pos))});
    if (const std::string path = pathOfFault(writer); !path.empty()) {
        place = sentence(TR("%1 (field %2)"), {place, arg::name(path)});
    }
    return sentence(fault.state == DecodingState::Unknown ? TR("Decoding stopped at %1. %2")
                                                          : TR("Schema mismatch at %1. %2"),
                    {place, fault.what});
}

/// A value by a schema that may be the wrong one is not `Decoded`.
void addDoubt(Decoding& result, Text doubt)
{
    result.state = result.state == DecodingState::Decoded ? DecodingState::Tolerated : result.state;
    result.why = result.why.empty() ? std::move(doubt) : sentence("%1 %2", {doubt, result.why});
}

/// `otherTopic` is empty unless the schema is registered for other topics only.
void addDoubtAboutId(Decoding& result, const Framing& framing, std::string_view otherTopic, bool isAmbiguous)
{
    if (!otherTopic.empty()) {
        addDoubt(result, sentence(TR("Schema %1 belongs to another topic, %2, and may be the "
                                     "wrong one."),
                                  {schemaNameOf(framing), arg::path(std::string(otherTopic.substr(0, 250)))}));
    } else if (isAmbiguous) {
        addDoubt(result, sentence(TR("Several schemas have the ID %1. The latest was used, and "
                                     "may be the wrong one."),
                                  {schemaNameOf(framing)}));
    }
}

const ValueSchema& anyJson()
{
    static const CompiledSchema kSchema = compileJsonSchema({});
    return *kSchema.value();
}

/// Reads one key or value, as often as it takes to find out how. The writer keeps the last attempt.
class PayloadReader {
public:
    PayloadReader(ValueWriter& writer, Bytes payload, const Framing& framing)
        : writer_(writer)
        , payload_(payload)
        , framing_(framing)
    {
    }

    Decoding readBare(const ValueSchema& schema)
    {
        Reading reading;
        schema.prepare({}, payload_, /*registered=*/false, reading);
        return read(schema, payload_, reading);
    }

    Decoding readFramed(const ValueSchema& schema, bool registered)
    {
        if (framing_.packed) {
            return readUnpacked(schema, unpack(framing_));
        }
        if (std::optional<std::vector<std::byte>> binary = binaryOfJsonEncoding(schema, registered)) {
            return readUnpacked(schema, {.bytes = std::move(*binary)});
        }
        Decoding result = readBehind(framing_.json ? anyJson() : schema, payload_, framing_.length, registered);
        if (framing_.json && schema.format() == SchemaFormat::Avro && result.hasValue()) {
            addDoubt(result, sentence(TR("This JSON does not match the Avro schema, and is shown as "
                                         "stored.")));
        }

        // A mismatch with another schema than the writer's says nothing about the data.
        const std::optional<std::uint64_t> own = schema.fingerprint();
        if (framing_.kind == FramingKind::SingleObject && own && *own != littleEndian(framing_.key)) {
            result.state = result.state == DecodingState::Mismatch ? DecodingState::Unknown : result.state;
            addDoubt(result, sentence(TR("The fingerprint shows that this Avro object was written with "
                                         "another schema.")));
        }
        return result;
    }

    Decoding readContainer(const SchemaSet& schemas)
    {
        const Unpacked content = unpack(framing_);
        if (!content.why.empty()) {
            return {.state = content.state, .why = content.why, .framing = framing_.kind};
        }
        const CompiledSchema schema = schemas.embedded(content.schema);
        if (!schema) {
            return {.state = DecodingState::Unknown,
                    .why = sentence(TR("The schema in this Avro container file is not usable: %1."),
                                    {arg::error(schema.error())}),
                    .framing = framing_.kind};
        }
        return readUnpacked(*schema.value(), content);
    }

    /// The user's schema serves records with and without framing, and a bare payload can start like a framing.
    Decoding readByGiven(const ValueSchema& schema)
    {
        if (framing_.inHeader) {
            return readFramed(schema, /*registered=*/false);
        }

        // The more likely way is tried first.
        // Apicurio's long ID is always `unlikely`, because its zeros read as an invalid ID of Confluent's.
        const bool mayBeFramed = framing_.kind != FramingKind::None;
        const bool bareFirst = !mayBeFramed || (framing_.unlikely && framing_.kind != FramingKind::Apicurio);
        const auto attempt = [&](bool bare) {
            return bare ? readBare(schema) : readFramed(schema, /*registered=*/false);
        };
        Decoding first = attempt(bareFirst);
        if (fits(first)) {
            return first;
        }
        if (mayBeFramed) {
            if (Decoding second = attempt(!bareFirst); fits(second)) {
                return second;
            }
        }

        if (const std::size_t pos = bareFirst ? startBehindUnknownFraming(schema, first) : 0) {
            return {.state = DecodingState::Unknown,
                    .format = schema.format(),
                    .why = sentence(
                        TR("The data matches the schema only if it is read starting at position %1. The preceding "
                           "bytes are corrupt or use a framing format that Seglens does not recognise."),
                        {arg::byte(static_cast<std::int64_t>(pos))})};
        }

        // Nothing fits. The first attempt is repeated, because the writer holds a later one.
        return attempt(bareFirst);
    }

    Decoding readWithoutSchema(bool hasRegistry)
    {
        Decoding result{.state = DecodingState::Unknown, .schemaId = framing_.id, .framing = framing_.kind};
        if (framing_.kind != FramingKind::Confluent) {
            result.why = sentence(TR("This data is in the %1 format, whose schemas are not stored in "
                                     "Kafka's _schemas topic. Add the schema file."),
                                  {arg::name(std::string(framingName(framing_.kind)))});
        } else if (!framing_.namesSchema()) {
            result.why = sentence(TR("The schema ID header is invalid."));
            return result;
        } else {
            result.why = sentence(hasRegistry ? TR("Schema %1 is not among the known schemas.")
                                              : TR("Schema %1 is missing. Add the _schemas partition or "
                                                   "a schema file."),
                                  {schemaNameOf(framing_)});
        }

        // JSON can be shown without its schema.
        const Bytes rest = payload_.subspan(framing_.inHeader ? 0 : framing_.length);
        if ((framing_.packed || formatOfValue(rest) == ValueFormat::Json) &&
            readFramed(anyJson(), /*registered=*/false).state == DecodingState::Decoded) {
            result.state = DecodingState::Tolerated;
            result.format = SchemaFormat::Json;
            result.unpacked = framing_.packed;
        }
        return result;
    }

private:
    /// Nothing in the data contradicts the schema.
    static bool fits(const Decoding& result) { return result.hasValue() && !result.position; }

    /// Without headers, Apicurio's prefix does not tell the encoding, and looks like Confluent's. Confluent has no JSON
    /// encoding, so JSON behind the ID of a schema from its registry stays a mismatch.
    std::optional<std::vector<std::byte>> binaryOfJsonEncoding(const ValueSchema& schema, bool registered) const
    {
        const Bytes rest = payload_.subspan(framing_.inHeader ? 0 : framing_.length);
        const bool mayBeApicurios = framing_.id && !framing_.inHeader && !registered;
        const bool mayBeJson = framing_.json || (mayBeApicurios && formatOfValue(rest) == ValueFormat::Json);
        return mayBeJson ? schema.binaryOfJson(textOf(rest)) : std::nullopt;
    }

    /// One attempt. `hasMessage` is false if the framing names a Protobuf message that the schema lacks.
    Decoding read(const ValueSchema& schema, Bytes bytes, const Reading& reading, bool hasMessage = true)
    {
        const auto readAll = [&] {
            if (writer_.begin(bytes.size()) && hasMessage) {
                schema.read(writer_, bytes, reading);
            } else if (!hasMessage) {
                writer_.mismatch(reading.pos,
                                 TR("The message index does not refer to any message type in the schema."));
            }
        };
        readAll();

        const std::string_view branch = writer_.traits().branch;
        Decoding result{.state = writer_.fault().state,
                        .format = schema.format(),
                        .typeName = branch.empty() ? schema.typeName(reading.message) : branch};
        if (result.state != DecodingState::Decoded) {
            // Only the nodes tell in which field the fault is, so the value is read again with them. A very large value
            // is not: it could reach their limit, and lose its JSON.
            if (!writer_.keepsNodes() && !writer_.fault().ofSchema && writer_.json().size() < kMostValueNodes / 4) {
                writer_.keepNodes();
                readAll();
            }
            result.why = wordFault(writer_);
            result.position = writer_.fault().ofSchema ? std::nullopt : std::optional(writer_.fault().pos);
        }
        return result;
    }

    /// Reads what follows the schema's name, which ends at `pos`.
    Decoding readBehind(const ValueSchema& schema, Bytes bytes, std::size_t pos, bool registered,
                        std::optional<std::uint64_t> objects = {})
    {
        Reading reading{.pos = pos, .objects = objects};
        // Confluent's header holds the whole framing. Apicurio's leaves the name of the message in the payload.
        const bool allInHeader = framing_.inHeader && framing_.kind != FramingKind::Apicurio;
        const bool hasMessage = schema.prepare(framing_, allInHeader ? framing_.bytes : bytes, registered, reading);
        reading.pos = allInHeader ? 0 : reading.pos;
        // `rival` is a second Protobuf message that the same indexes can mean, or 0.
        Decoding result = reading.rival == 0 ? read(schema, bytes, reading, hasMessage)
                                             : readEither(schema, bytes, reading, registered);
        result.schemaId = framing_.id;
        result.framing = framing_.kind;
        return result;
    }

    /// For Protobuf indexes that can mean two messages. If only one of them fits the data, it is taken. Otherwise the
    /// more likely one is, with a doubt unless the registry's text has settled how the indexes count.
    Decoding readEither(const ValueSchema& schema, Bytes bytes, const Reading& reading, bool registered)
    {
        const auto fitsExactly = [this](const Decoding& result) {
            return fits(result) && !writer_.traits().undeclaredFields;
        };
        const Reading other{.pos = reading.pos, .message = reading.rival};
        const bool otherFits = fitsExactly(read(schema, bytes, other));
        Decoding result = read(schema, bytes, reading);
        const bool ownFits = fitsExactly(result);
        if (otherFits && !ownFits) {
            return read(schema, bytes, other);
        }
        if (!registered && otherFits == ownFits && result.hasValue()) {
            addDoubt(result,
                     sentence(TR("The message type is %1, or %2 if the producer normalizes its schemas. Add the "
                                 "_schemas partition, or specify the message type after the schema file name."),
                              {arg::name(std::string(result.typeName)),
                               arg::name(std::string(schema.typeName(reading.rival)))}));
        }
        return result;
    }

    Decoding readUnpacked(const ValueSchema& schema, const Unpacked& content)
    {
        Decoding result = content.why.empty()
                              ? readBehind(schema, content.bytes, 0, /*registered=*/false, content.objects)
                              : Decoding{.state = content.state, .why = content.why, .framing = framing_.kind};
        result.unpacked = true;
        return result;
    }

    /// The first position from which the payload fits the schema, or 0. In Protobuf the rest fits from the start of any
    /// field, so except in Avro it searches only if the bare payload fails at its very first byte.
    std::size_t startBehindUnknownFraming(const ValueSchema& schema, const Decoding& bare)
    {
        constexpr std::size_t kLongestFraming = 40;
        constexpr std::size_t kShortestRest = 4; // fewer bytes fit by chance
        constexpr std::size_t kLargestTried = std::size_t{1} << 20;
        if (bare.state == DecodingState::Unknown || payload_.size() > kLargestTried ||
            (schema.format() != SchemaFormat::Avro && bare.position != 0)) {
            return 0;
        }

        for (std::size_t pos = 1; pos <= kLongestFraming && pos + kShortestRest <= payload_.size(); ++pos) {
            writer_.begin(payload_.size());
            schema.read(writer_, payload_, {.pos = pos});
            if (writer_.fault().state == DecodingState::Unknown) {
                break;
            }
            if (writer_.fault().state == DecodingState::Decoded && !writer_.traits().undeclaredFields) {
                return pos;
            }
        }
        return 0;
    }

    ValueWriter& writer_;
    Bytes payload_;
    const Framing& framing_;
};

/// No deserializer judges JSON without a schema, so it is read as leniently as its producers write it.
bool readPlainJson(ValueWriter& writer, Bytes payload)
{
    std::size_t pos = 0;
    return formatOfValue(payload) == ValueFormat::Json && writer.begin(payload.size()) &&
           readJson(writer, textOf(payload), pos, JsonDialect::WithNonFinite);
}

/// Visits the fields of what a writer holds, until one is accepted.
struct DecodedFieldSearch {
    using Path = std::span<const std::string>;

    const ValueWriter& writer;
    const FieldVisitor& accepts;
    const ConvertedFieldVisitor& acceptsConverted;

    bool find(Path path, PathStart start) const
    {
        if (start == PathStart::Root) {
            return findBelow({writer.json(), writer.nodes()}, path);
        }
        for (std::size_t node = 0; node < writer.nodes().size(); ++node) {
            const JsonValue value(writer.json(), writer.nodes(), node);
            if (value.isMember() && value.name() == path[0] && findBelow(value, path.subspan(1))) {
                return true;
            }
        }
        return false;
    }

    /// A child that the next step names uses that step up. Any other element of an array is searched with the same
    /// path.
    bool findBelow(JsonValue value, Path path) const
    {
        if (path.empty() && visit(value)) {
            return true;
        }
        const std::vector<JsonValue> children = value.children();
        for (std::size_t i = 0; i < children.size(); ++i) {
            const bool named = !path.empty() && path[0] == (value.isArray() ? std::to_string(i) : children[i].name());
            if ((named || value.isArray()) && findBelow(children[i], path.subspan(named ? 1 : 0))) {
                return true;
            }
        }
        return false;
    }

    bool visit(JsonValue value) const
    {
        const ValueConversion* const conversion = acceptsConverted ? writer.conversionOf(value.index()) : nullptr;
        return conversion != nullptr ? acceptsConverted(value.text(), conversion->stored) : accepts(value.text());
    }
};

} // namespace

std::string_view schemaFormatName(SchemaFormat format)
{
    switch (format) {
    case SchemaFormat::Avro:
        return "Avro";
    case SchemaFormat::Protobuf:
        return "Protobuf";
    case SchemaFormat::Connect:
        return "Kafka Connect JSON";
    case SchemaFormat::MessagePack:
        return "MessagePack";
    case SchemaFormat::Cbor:
        return "CBOR";
    case SchemaFormat::Bson:
        return "BSON";
    case SchemaFormat::MirrorMaker:
        return "MirrorMaker 2";
    case SchemaFormat::Text:
        return "Text";
    case SchemaFormat::Json:
        break;
    }
    return "JSON Schema";
}

SchemaDecoder::SchemaDecoder(std::shared_ptr<const SchemaSet> schemas, std::string topic, std::stop_token stop)
    : schemas_(std::move(schemas))
    , topic_(std::move(topic))
    , mirror_(mirrorLayoutOf(topic_))
    , stop_(std::move(stop))
{
}

Decoding SchemaDecoder::decode(ValueWriter& writer, const Record& record, RecordPart part) const
{
    const std::optional<Bytes>& payload = part == RecordPart::Key ? record.key : record.value;
    if (!payload) {
        return {};
    }
    // The value of a heartbeat begins like the schema ID 1.
    if (mirror_ != nullptr) {
        if (Decoding result = readMirrorRecord(writer, *mirror_, record, part); result.state != DecodingState::Plain) {
            return result;
        }
    }
    return schemas_ != nullptr ? decodeBySchemas(writer, record, part, *payload) : readSelfDescribed(writer, *payload);
}

Decoding SchemaDecoder::decodeBySchemas(ValueWriter& writer, const Record& record, RecordPart part, Bytes payload) const
{
    const Framing framing = framingOf(record, part, payload);
    PayloadReader reader(writer, payload, framing);
    if (framing.kind == FramingKind::Container) {
        return reader.readContainer(*schemas_);
    }

    // The user's files come first. The _schemas topic has only the schemas that Confluent's framing names.
    const SchemaFiles& given = schemas_->given();
    const SchemaIndex* stored = nullptr;
    FoundSchema found = given.index.find(framing, topic_, part);
    if (found.entry == nullptr && framing.kind == FramingKind::Confluent && framing.namesSchema()) {
        stored = schemas_->stored(stop_);
        if (stored == nullptr) {
            return {.state = DecodingState::Unknown, .why = sentence(TR("Reading the schemas was cancelled."))};
        }
        found = stored->find(framing, topic_, part);
    }

    // A small number from LongSerializer begins with a zero byte, as a framing does.
    const bool mayBeLong = !framing.inHeader && payload.size() == sizeof(std::int64_t);
    const ValueSchema* const fallback = given.byPart[static_cast<std::size_t>(part)].get();
    if (found.entry != nullptr && found.entry->schema()) {
        const ValueSchema& schema = *found.entry->schema().value();
        const bool registered = !found.entry->text.empty(); // the entry for --schema ID=FILE has no text
        Decoding result = reader.readFramed(schema, registered);

        // Another registry gives the same ID to another schema. A GUID depends on the schema alone.
        const std::string_view otherTopic =
            stored != nullptr && framing.id ? found.entry->otherTopic(topic_, result.typeName) : "";
        // The registry's schema is in doubt, so the user's schema wins if it fits without any fault.
        if (fallback != nullptr && (found.ambiguous || !otherTopic.empty())) {
            if (Decoding own = reader.readByGiven(*fallback); own.state == DecodingState::Decoded) {
                return own;
            }
            result = reader.readFramed(schema, registered); // for the writer, which holds the last attempt
        }
        result.schemaId = found.entry->id;
        result.registered = !found.ambiguous;

        // Eight bytes that don't fit a schema of some other subject are taken for a number after all.
        if (result.state == DecodingState::Decoded || !mayBeLong || found.entry->belongsTo(topic_, part)) {
            addDoubtAboutId(result, framing, otherTopic, found.ambiguous);
            return result;
        }
    } else if (found.entry != nullptr && fallback == nullptr) {
        return {.state = DecodingState::Unknown,
                .format = found.entry->format,
                .schemaId = found.entry->id,
                .why = sentence(TR("Schema %1 is not usable: %2."),
                                {schemaNameOf(framing), arg::error(found.entry->schema().error())})};
    }

    if (fallback != nullptr) {
        return reader.readByGiven(*fallback);
    }

    // No schema is known, and the bytes may only look like a framing. They do not count as lacking a schema then.
    Decoding ownFormat = framing.inHeader ? Decoding() : readSelfDescribed(writer, payload);
    if (ownFormat.hasValue() || mayBeLong || framing.unlikely) {
        return ownFormat;
    }
    const bool hasRegistry = !given.index.empty() || (stored != nullptr && !stored->empty());
    return reader.readWithoutSchema(hasRegistry);
}

Decoding SchemaDecoder::appendJson(std::string& out, const Record& record, RecordPart part) const
{
    ValueWriter writer(out, /*withNodes=*/false);
    Decoding result = decode(writer, record, part);
    writer.finish(result.hasValue());
    return result;
}

bool SchemaDecoder::anyField(const Record& record, RecordPart part, std::span<const std::string> path,
                             const FieldVisitor& accepts, PathStart start,
                             const ConvertedFieldVisitor& acceptsConverted) const
{
    std::string json;
    ValueWriter writer(json, /*withNodes=*/true);
    const DecodedFieldSearch search{writer, accepts, acceptsConverted};
    const Bytes payload = (part == RecordPart::Key ? record.key : record.value).value_or(Bytes());
    const Decoding decoding = decode(writer, record, part);
    if (!decoding.hasValue()) {
        return readPlainJson(writer, payload) && search.find(path, start);
    }
    if (search.find(path, start)) {
        return true;
    }

    // The writer holds only the payload of an envelope.
    const std::string_view member = decoding.format == SchemaFormat::Connect && !path.empty() ? path[0].c_str() : "";
    if (member == "payload") {
        return search.find(path.subspan(1), PathStart::Root);
    }
    return member == "schema" && readPlainJson(writer, payload) && search.find(path, PathStart::Root);
}

bool SchemaDecoder::mayNeedDecoding(const Record& record, RecordPart part) const
{
    const std::optional<Bytes>& payload = part == RecordPart::Key ? record.key : record.value;
    if (!payload) {
        return false;
    }
    // MirrorMaker's keys begin with the length of a name.
    const bool mayBeMirrors = mirror_ != nullptr && record.key && textOf(*record.key).starts_with('\0');
    if (mayBeMirrors || (beginsLikeBinary(*payload) && mayBeSelfDescribedBinary(*payload))) {
        return true;
    }
    return schemas_ != nullptr &&
           (schemas_->given().byPart[static_cast<std::size_t>(part)] != nullptr ||
            (mayHaveFraming(record, *payload) && framingOf(record, part, *payload).kind != FramingKind::None));
}

bool SchemaDecoder::mayNeedDecodingOfText(const Record& record) const
{
    const auto isGiven = [](const auto& schema) { return schema != nullptr; };
    return mirror_ != nullptr || (schemas_ != nullptr && (std::ranges::any_of(schemas_->given().byPart, isGiven) ||
                                                          mayHaveFramingHeader(record)));
}

} // namespace core
