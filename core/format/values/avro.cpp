// Avro's schemas and its binary encoding. Apache's C and C++ libraries report no positions, and allocate what a length
// in the data asks for.
//
// The file has three parts:
//   - AvroReader walks a graph of AvroTypes along the bytes of one value, and writes JSON. It runs for every record.
//   - AvroFingerprint hashes that graph.
//   - AvroSchema builds the graph from the JSON of the schema. Names are resolved last, because a type can refer to
//     itself or to a type in a later source.

#include <algorithm>
#include <bit>
#include <deque>
#include <map>

#include "core/base/escape.h"
#include "core/format/values/avro_json.h"
#include "core/format/values/avro_types.h"
#include "core/format/values/json_value.h"
#include "core/format/values/logical_types.h"
#include "core/format/values/value_schema.h"

namespace core {

namespace {

constexpr std::size_t kLongestAvroName = 1024;
constexpr std::size_t kMostBytesOfAvroInt = 5;
constexpr std::size_t kMostBytesOfAvroLong = 10;

bool isPrimitive(AvroKind kind)
{
    return kind <= AvroKind::String;
}

/// Debezium's VariableScaleDecimal.
bool hasFieldsOfScaledDecimal(const AvroType& type)
{
    const auto isField = [&type](std::size_t index, std::string_view name, AvroKind kind) {
        return type.parts[index].json == name && type.parts[index].type->kind == kind;
    };
    return type.kind == AvroKind::Fields && type.parts.size() == 2 && isField(0, R"("scale":)", AvroKind::Int) &&
           isField(1, R"("value":)", AvroKind::Binary);
}

bool canAnnotate(const LogicalType& logical, const AvroType& type)
{
    switch (logical.kind) {
    case LogicalType::Date:
    case LogicalType::Time:
    case LogicalType::Instant:
    case LogicalType::Local:
    case LogicalType::Seconds:
        return type.kind == AvroKind::Int || type.kind == AvroKind::Long;
    case LogicalType::Decimal:
    case LogicalType::BigDecimal:
        return type.kind == AvroKind::Fixed || type.kind == AvroKind::Binary;
    case LogicalType::Uuid:
    case LogicalType::Duration:
        return type.kind == AvroKind::Fixed;
    case LogicalType::ScaledDecimal:
        break;
    }
    return hasFieldsOfScaledDecimal(type);
}

/// A function that returns false has told the writer why. Whoever opens a value in the writer calls a read function,
/// which closes it.
class AvroReader {
public:
    AvroReader(ValueWriter& writer, Bytes bytes, std::size_t pos)
        : writer_(writer)
        , bytes_(bytes)
        , pos_(pos)
    {
    }

    bool readAll(const AvroType& type, const Reading& reading)
    {
        if (!writer_.open(pos_) || !readRoot(type, reading)) {
            return false;
        }
        if (left() > 0) {
            writer_.tolerate(pos_, sentence(kBytesLeftText, {arg::fileSize(left())}));
        }
        return true;
    }

private:
    std::size_t left() const { return bytes_.size() - pos_; }

    Bytes take(std::size_t length)
    {
        pos_ += length;
        return bytes_.subspan(pos_ - length, length);
    }

    bool readRoot(const AvroType& type, const Reading& reading)
    {
        // `objects` is set for a container file. One with a single object is shown as that object, and not as an array.
        if (reading.objects.value_or(1) != 1) {
            return readObjects(type, *reading.objects);
        }
        return reading.bareBytes ? readFixed(type, left()) : read(type, /*root=*/true);
    }

    /// A zigzag varint of at most `longest` bytes.
    bool readLong(std::int64_t& value, std::size_t longest = kMostBytesOfAvroLong)
    {
        std::uint64_t raw = 0;
        const std::size_t most = std::min(longest, left());
        for (std::size_t i = 0; i < most; ++i) {
            const auto group = std::to_integer<std::uint64_t>(bytes_[pos_ + i]);
            raw |= (group & 0x7fU) << (7 * i);
            if (group < 0x80) {
                pos_ += i + 1;
                value = static_cast<std::int64_t>(raw >> 1U ^ (0 - (raw & 1U)));
                return true;
            }
        }
        return most < longest ? writer_.endsEarly(pos_) : writer_.badVarint(pos_);
    }

    bool readLength(std::size_t& length)
    {
        const std::size_t start = pos_;
        std::int64_t value = 0;
        if (!readLong(value)) {
            return false;
        }
        length = static_cast<std::size_t>(value); // a negative one becomes too long
        return length <= left() || writer_.tooLong(start, value, left());
    }

    /// The symbol of an enum or the branch of a union, by its index. Null after a fault.
    const AvroType::Part* readChoice(const AvroType& type)
    {
        const std::size_t start = pos_;
        std::int64_t index = 0;
        if (!readLong(index, kMostBytesOfAvroInt)) {
            return nullptr;
        }
        if (static_cast<std::size_t>(index) < type.parts.size()) {
            return &type.parts[static_cast<std::size_t>(index)];
        }
        writer_.mismatch(start,
                         type.kind == AvroKind::Enum ? TR("The enum has no symbol with index %1.")
                                                     : TR("The union has no branch with index %1."),
                         {arg::number(index)});
        return nullptr;
    }

    bool close(const AvroType& type)
    {
        writer_.close(pos_, type.logical != nullptr ? type.logical->name.data()
                                                    : kAvroKinds[static_cast<std::size_t>(type.kind)]);
        return true;
    }

    /// The objects of a container file, as an array.
    bool readObjects(const AvroType& type, std::uint64_t count)
    {
        writer_.put('[');
        for (; count > 0; --count) {
            if (!writer_.open(pos_) || !read(type)) {
                return false;
            }
        }
        writer_.put(']');
        writer_.close(pos_, "array");
        return true;
    }

    /// Reads the value that was opened, and closes it.
    bool read(const AvroType& type, bool root = false)
    {
        std::size_t length = 0;
        switch (type.kind) {
        case AvroKind::Null:
            writer_.put("null");
            return close(type);
        case AvroKind::Boolean:
        case AvroKind::Float:
        case AvroKind::Double:
        case AvroKind::Fixed:
            return type.size <= left() ? readFixed(type, type.size) : writer_.endsEarly(pos_);
        case AvroKind::Int:
        case AvroKind::Long:
            return readInteger(type);
        case AvroKind::Binary:
            return readLength(length) && readFixed(type, length);
        case AvroKind::String:
            return readString(type);
        case AvroKind::Fields:
            return readFields(type);
        case AvroKind::Array:
        case AvroKind::Map:
            return readBlocks(type);
        case AvroKind::Enum:
        case AvroKind::Union:
            break;
        case AvroKind::Named:
            return type.parts.empty() ? writer_.undefinedType(pos_, type.name) : read(*type.parts[0].type);
        }

        // An enum and a union both begin with an index.
        const AvroType::Part* const choice = readChoice(type);
        if (choice == nullptr) {
            return false;
        }
        if (type.kind == AvroKind::Enum) {
            writer_.put(choice->json);
            return close(type);
        }

        const AvroType& branch = choice->type->resolved();
        if (root) {
            writer_.traits().branch = branch.name;
        }
        const bool withTypeName = type.namesBranch && branch.kind == AvroKind::Fields;
        return withTypeName ? readFields(branch, /*withTypeName=*/true) : read(branch);
    }

    bool readString(const AvroType& type)
    {
        std::size_t length = 0;
        if (!readLength(length)) {
            return false;
        }
        if (!writer_.string(textOf(take(length)))) {
            writer_.tolerate(pos_ - length, sentence(kNotUtf8Text));
        }
        return close(type);
    }

    bool readInteger(const AvroType& type)
    {
        std::int64_t value = 0;
        if (!readLong(value, type.kind == AvroKind::Int ? kMostBytesOfAvroInt : kMostBytesOfAvroLong)) {
            return false;
        }
        if (type.logical != nullptr) {
            writeConvertedTime(writer_, *type.logical, value);
        } else {
            writer_.number(value);
        }
        return close(type);
    }

    /// A value of a known length. The caller has checked that so many bytes are left.
    bool readFixed(const AvroType& type, std::size_t length)
    {
        const Bytes bytes = take(length);
        if (type.kind == AvroKind::Double) {
            writer_.real(std::bit_cast<double>(littleEndian(bytes.first(8))));
        } else if (type.kind == AvroKind::Float) {
            writer_.real(std::bit_cast<float>(static_cast<std::uint32_t>(littleEndian(bytes.first(4)))));
        } else if (type.kind == AvroKind::Boolean) {
            writer_.put(bytes[0] == std::byte{1} ? std::string_view("true") : std::string_view("false"));
            if (bytes[0] > std::byte{1}) {
                writer_.tolerate(pos_ - 1, sentence(TR("A boolean must be 0 or 1.")));
            }
        } else if (type.logical == nullptr || !writeLogicalBytes(type, bytes)) {
            writer_.base64(bytes);
        }
        return close(type);
    }

    bool writeLogicalBytes(const AvroType& type, Bytes bytes)
    {
        if (type.logical->kind == LogicalType::Decimal) {
            return writeDecimal(writer_, bytes, type.scale);
        }
        if (type.logical->kind != LogicalType::BigDecimal) {
            return type.logical->kind == LogicalType::Uuid ? writeUuid(writer_, bytes)
                                                           : writeAvroDuration(writer_, bytes);
        }

        // A big-decimal has its scale in the data, after the length and the bytes of the unscaled number.
        ByteCursor cursor(bytes);
        const std::optional<Bytes> unscaled = cursor.read(static_cast<std::size_t>(cursor.readVarint().value_or(-1)));
        const std::optional<std::int32_t> scale = cursor.readVarint();
        return unscaled && scale && writeDecimal(writer_, *unscaled, *scale);
    }

    /// False, and takes no bytes, if the record is incomplete or its number is too long.
    bool takeScaledDecimal()
    {
        ByteCursor cursor(bytes_.subspan(pos_));
        const std::optional<std::int32_t> scale = cursor.readVarint();
        const std::optional<Bytes> unscaled = cursor.read(static_cast<std::size_t>(cursor.readVarint().value_or(-1)));
        if (!scale || !unscaled || !writeDecimal(writer_, *unscaled, *scale)) {
            return false;
        }
        pos_ += cursor.position();
        return true;
    }

    bool readFields(const AvroType& type, bool withTypeName = false)
    {
        if (type.logical != nullptr && takeScaledDecimal()) {
            return close(type);
        }

        writer_.put('{');
        if (withTypeName) { // no field of Avro can have this name
            if (!writer_.open(pos_, R"("@type":)")) {
                return false;
            }
            writer_.string(type.name);
            writer_.close(pos_, nullptr);
        }
        for (const AvroType::Part& field : type.parts) {
            if (!writer_.open(pos_, field.json) || !read(*field.type)) {
                return false;
            }
        }
        writer_.put('}');
        return close(type);
    }

    /// An array or a map is a series of blocks, each a count and so many items. The count 0 ends it.
    bool readBlocks(const AvroType& type)
    {
        const bool isMap = type.kind == AvroKind::Map;
        writer_.put(isMap ? '{' : '[');
        while (true) {
            std::int64_t count = 0;
            std::int64_t blockBytes = 0; // follow a negative count, for readers that skip the block
            if (!readLong(count) || (count < 0 && !readLong(blockBytes))) {
                return false;
            }
            if (count == 0) {
                writer_.put(isMap ? '}' : ']');
                return close(type);
            }

            // A negative count stands for its absolute value, so both kinds run towards 0.
            for (; count != 0; count += count < 0 ? 1 : -1) {
                const std::size_t start = pos_;
                std::size_t length = 0;
                const bool opened =
                    isMap ? readLength(length) && writer_.openNamed(start, textOf(take(length))) : writer_.open(start);
                if (!opened || !read(*type.parts[0].type)) {
                    return false;
                }
            }
        }
    }

    ValueWriter& writer_;
    Bytes bytes_;
    std::size_t pos_;
};

/// CRC-64-AVRO of the parsing canonical form, by which a single object names its schema.
class AvroFingerprint {
public:
    std::optional<std::uint64_t> of(const AvroType& type) { return add(type, 0) ? std::optional(sum_) : std::nullopt; }

private:
    static constexpr std::uint64_t kEmpty = 0xc15d213aa4d7a795;

    void add(std::initializer_list<std::string_view> texts)
    {
        for (const std::string_view text : texts) {
            for (const char c : text) {
                sum_ ^= static_cast<std::uint8_t>(c);
                for (int bit = 0; bit < 8; ++bit) {
                    sum_ = sum_ >> 1U ^ (kEmpty & (0 - (sum_ & 1U)));
                }
            }
        }
    }

    /// False if a definition is missing.
    bool add(const AvroType& used, int depth)
    {
        const AvroType& type = used.resolved();
        if (type.kind == AvroKind::Named || depth > kDeepestValue) {
            return false;
        }
        if (type.kind == AvroKind::Union) {
            return addParts(type, depth);
        }

        // The canonical form spells a named type out once, and has only its name from then on.
        const std::string_view kind = kAvroKinds[static_cast<std::size_t>(type.kind)];
        if (isPrimitive(type.kind) || (type.hasName() && !defined_.insert(&type).second)) {
            add({"\"", type.hasName() ? std::string_view(type.name) : kind, "\""});
            return true;
        }

        add({"{"});
        if (type.hasName()) {
            add({R"("name":")", type.name, "\","});
        }
        add({R"("type":")", kind});
        bool whole = true;
        if (type.kind == AvroKind::Fixed) {
            add({R"(","size":)", std::to_string(type.size)});
        } else if (type.hasName()) {
            add({type.kind == AvroKind::Enum ? R"(","symbols":)" : R"(","fields":)"});
            whole = addParts(type, depth);
        } else {
            add({type.kind == AvroKind::Array ? R"(","items":)" : R"(","values":)"});
            whole = add(*type.parts[0].type, depth + 1);
        }
        add({"}"});
        return whole;
    }

    /// The fields of a record, the symbols of an enum or the branches of a union, as a JSON array.
    bool addParts(const AvroType& type, int depth)
    {
        const bool areFields = type.kind == AvroKind::Fields;
        add({"["});
        for (const AvroType::Part& part : type.parts) {
            if (&part != type.parts.data()) {
                add({","});
            }
            if (areFields) {
                const std::string_view nameWithoutColon = std::string_view(part.json).substr(0, part.json.size() - 1);
                add({R"({"name":)", nameWithoutColon, R"(,"type":)"});
            } else {
                add({part.json});
            }

            if (part.type != nullptr && !add(*part.type, depth + 1)) {
                return false;
            }
            if (areFields) {
                add({"}"});
            }
        }
        add({"]"});
        return true;
    }

    std::uint64_t sum_ = kEmpty;
    std::set<const AvroType*> defined_;
};

class AvroSchema final : public ValueSchema {
public:
    SchemaFormat format() const override { return SchemaFormat::Avro; }
    std::string_view typeName(std::size_t /*message*/) const override { return types_.front().name; }
    std::optional<std::uint64_t> fingerprint() const override { return fingerprint_; }
    bool read(ValueWriter& writer, Bytes bytes, const Reading& reading) const override
    {
        return AvroReader(writer, bytes, reading.pos).readAll(types_.front(), reading);
    }

    std::optional<std::vector<std::byte>> binaryOfJson(std::string_view json) const override
    {
        return binaryOfAvroJson(types_.front(), json);
    }

    /// Confluent's serializers write a value of the type "bytes" without its length, whatever its logical type.
    bool prepare(const Framing& framing, Bytes bytes, bool /*registered*/, Reading& reading) const override
    {
        if (types_.front().kind == AvroKind::Binary) {
            ByteCursor cursor(bytes.subspan(reading.pos));
            const auto length = static_cast<std::size_t>(cursor.readVarlong().value_or(-1));
            // Without a framing either form is possible. A first varint that equals the bytes left is a length.
            const bool isUnframed = framing.kind == FramingKind::None && reading.pos == 0;
            reading.bareBytes = framing.kind == FramingKind::Confluent || (isUnframed && length != cursor.left());
        }
        return true;
    }

    Status compile(std::span<const SchemaSource> sources)
    {
        for (source_ = 0; source_ < sources.size() && !error_; ++source_) {
            const Result<JsonDocument> document = readJsonDocument(sources[source_].text);
            if (!document) {
                return errorOfSource(sources, source_, document.error());
            }
            add(document.value().root(), {});
        }
        if (error_) {
            return errorOfSource(sources, source_ - 1, *error_);
        }
        std::ranges::for_each(types_, [this](AvroType& type) { resolve(type); });
        fingerprint_ = AvroFingerprint().of(types_.front());
        return Done{};
    }

private:
    /// Keeps the first error. `what` is the member of the schema's JSON that is wrong.
    void require(bool holds, std::string_view what)
    {
        if (!holds && !error_) {
            error_ = makeError(Errc::Malformed, TR("an Avro type has no valid “%1”"), {arg::words(std::string(what))});
        }
    }

    std::string fullName(const std::string& name, const std::string& space)
    {
        require(!name.empty() && name.size() + space.size() < kLongestAvroName, "name");
        if (error_) {
            return {};
        }
        return escapeName(space.empty() || name.find('.') != std::string::npos ? name : space + '.' + name);
    }

    /// Adds the type that `json` describes, and all types inside it. `space` is the enclosing namespace.
    const AvroType* add(JsonValue json, const std::string& space)
    {
        // {"type": {"type": ...}} and {"type": [...]} only wrap another type.
        while (json["type"] && !json["type"].isString()) {
            json = json["type"];
        }
        AvroType& type = types_.emplace_back();
        type.source = source_;
        if (json.isArray()) {
            defineUnion(type, json, space);
            return &type;
        }

        const JsonValue word = json.isObject() ? json["type"] : json;
        require(word.isString(), "type");
        // Avro's protocols declare an error like a record.
        const std::string name = word.text() == "error" && json.isObject() ? "record" : word.text();
        type.kind = kindCalled(name, json.isObject());
        switch (type.kind) {
        case AvroKind::Named:
            type.name = fullName(name, space);
            break;
        case AvroKind::Array:
        case AvroKind::Map: {
            const char* const member = type.kind == AvroKind::Array ? "items" : "values";
            require(static_cast<bool>(json[member]), member);
            type.parts.push_back({{}, add(json[member], space)});
            break;
        }
        case AvroKind::Fields:
        case AvroKind::Enum:
        case AvroKind::Fixed:
            defineNamed(type, json, json["namespace"].isString() ? json["namespace"].text() : space);
            break;
        case AvroKind::Double:
            type.size = sizeof(double);
            break;
        case AvroKind::Float:
            type.size = sizeof(float);
            break;
        default:
            type.size = 1; // of a boolean; the other primitive types have no fixed size
        }
        annotate(type, json);
        return &type;
    }

    /// Only an object can define a complex type. As a bare string, even "record" is the name of a user's type.
    static AvroKind kindCalled(std::string_view name, bool isInObject)
    {
        const auto* const found = std::ranges::find(kAvroKinds, name);
        if (found == kAvroKinds.end()) {
            return AvroKind::Named;
        }
        const auto kind = static_cast<AvroKind>(found - kAvroKinds.begin());
        return isInObject || isPrimitive(kind) ? kind : AvroKind::Named;
    }

    void defineUnion(AvroType& type, JsonValue json, const std::string& space)
    {
        type.kind = AvroKind::Union;
        for (const JsonValue branch : json.children()) {
            type.parts.push_back({{}, add(branch, space)});
            require(type.parts.back().type->kind != AvroKind::Union, "type");
        }
        type.namesBranch =
            std::ranges::count_if(type.parts, [](const AvroType::Part& part) { return part.type->hasName(); }) > 1;
    }

    /// A record, an enum or a fixed.
    void defineNamed(AvroType& type, JsonValue json, const std::string& space)
    {
        type.name = fullName(json["name"].text(), space);
        named_.emplace(type.name, &type);
        if (type.kind == AvroKind::Fixed) {
            require(json["size"].integer() >= 0, "size");
            type.size = static_cast<std::size_t>(json["size"].integer().value_or(0));
            return;
        }

        const char* const member = type.kind == AvroKind::Enum ? "symbols" : "fields";
        const std::size_t dot = type.name.rfind('.');
        const std::string ownSpace = type.name.substr(0, dot == std::string::npos ? 0 : dot);
        require(json[member].isArray(), member);
        for (const JsonValue part : json[member].children()) {
            if (type.kind == AvroKind::Enum) {
                require(part.isString(), member);
                type.parts.push_back({std::string(part.json()), nullptr});
            } else {
                require(part["name"].isString(), "name");
                type.parts.push_back({std::string(part["name"].json()) + ':', add(part["type"], ownSpace)});
            }
        }
    }

    /// Connect's converters put the name of its schema into "connect.name". With connect.meta.data=false they do not,
    /// but a record still has that name as its own.
    static void annotate(AvroType& type, JsonValue json)
    {
        const std::string nameInConnect = json["connect.name"] ? json["connect.name"].text() : type.name;
        for (const TypeAnnotation& annotation :
             {annotationOfAvro(json), annotationOfConnect(nameInConnect, json["connect.parameters"])}) {
            if (annotation.type != nullptr && canAnnotate(*annotation.type, type)) {
                type.logical = annotation.type;
                type.scale = annotation.scale;
                return;
            }
        }
    }

    /// Links a name to its definition. A missing one is no error until a value needs it.
    void resolve(AvroType& type)
    {
        if (type.kind != AvroKind::Named) {
            return;
        }
        auto found = named_.find(type.name);
        if (found == named_.end()) { // Java's parser also looks outside the namespace
            found = named_.find(type.name.substr(type.name.rfind('.') + 1));
        }
        if (found != named_.end()) {
            type.parts.push_back({{}, found->second});
            // Source 0 is the schema itself. A file that supplies types to it is the last choice as a schema of its own
            // (schema_files.cpp).
            if (type.source == 0 && found->second->source != 0) {
                usedSources.insert(found->second->source);
            }
        }
    }

    std::deque<AvroType> types_; // the first is that of the value
    std::map<std::string, const AvroType*> named_;
    std::size_t source_ = 0;
    std::optional<Error> error_;
    std::optional<std::uint64_t> fingerprint_;
};

} // namespace

CompiledSchema compileAvro(std::span<const SchemaSource> sources)
{
    const auto schema = std::make_shared<AvroSchema>();
    const Status compiled = schema->compile(sources);
    return compiled ? CompiledSchema(schema) : compiled.error();
}

} // namespace core
