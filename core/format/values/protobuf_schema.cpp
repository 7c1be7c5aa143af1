// Protobuf's schemas, parsed by libprotobuf. Its DescriptorPool is not used: it refuses a whole file for one missing
// import, which usually defines only options.
//
// ProtobufSchema::compile() has these steps:
//   1. Each source is parsed, and its messages and enums are added under their full names.
//   2. The type names of the fields are resolved. A field whose type is missing stays, and is shown as it is stored.
//   3. The main file is chosen, and in it the message for records that name none.
// For each record, prepare() then finds the message that its framing names. protobuf_reader.cpp reads the bytes.

#include <algorithm>
#include <deque>
#include <google/protobuf/compiler/parser.h>
#include <google/protobuf/descriptor.h>
#include <google/protobuf/descriptor.pb.h>
#include <google/protobuf/io/tokenizer.h>
#include <google/protobuf/io/zero_copy_stream_impl_lite.h>
#include <nettle/base64.h>
#include <numeric>

#include "core/base/escape.h"
#include "core/format/values/protobuf_types.h"
#include "core/format/values/value_schema.h"

namespace core {

namespace {

namespace pb = google::protobuf;

constexpr int kDeepestProtoBlock = 32;
constexpr std::size_t kLongestProtoName = 1024;
/// The index of a message that stands for the main file, and has the file's outermost messages nested in it.
constexpr std::size_t kProtoFileScope = 0;

/// What Schema Registry lets a schema import without a reference.
constexpr auto kBuiltInProtos = std::to_array<std::string_view>({
    R"(syntax = "proto3"; package google.protobuf;
    message Timestamp { int64 seconds = 1; int32 nanos = 2; }
    message Duration { int64 seconds = 1; int32 nanos = 2; }
    message Empty {}
    message Any { string type_url = 1; bytes value = 2; }
    message FieldMask { repeated string paths = 1; }
    message Struct { map<string, Value> fields = 1; }
    message ListValue { repeated Value values = 1; }
    enum NullValue { NULL_VALUE = 0; }
    message Value { oneof kind { NullValue null_value = 1; double number_value = 2; string string_value = 3;
                                 bool bool_value = 4; Struct struct_value = 5; ListValue list_value = 6; } }
    message DoubleValue { double value = 1; }
    message FloatValue { float value = 1; }
    message Int64Value { int64 value = 1; }
    message UInt64Value { uint64 value = 1; }
    message Int32Value { int32 value = 1; }
    message UInt32Value { uint32 value = 1; }
    message BoolValue { bool value = 1; }
    message StringValue { string value = 1; }
    message BytesValue { bytes value = 1; }
    message SourceContext { string file_name = 1; }
    message Option { string name = 1; Any value = 2; }
    enum Syntax { SYNTAX_PROTO2 = 0; SYNTAX_PROTO3 = 1; SYNTAX_EDITIONS = 2; }
    message Api { string name = 1; repeated Method methods = 2; repeated Option options = 3; string version = 4;
                  SourceContext source_context = 5; repeated Mixin mixins = 6; Syntax syntax = 7; }
    message Method { string name = 1; string request_type_url = 2; bool request_streaming = 3;
                     string response_type_url = 4; bool response_streaming = 5; repeated Option options = 6;
                     Syntax syntax = 7; }
    message Mixin { string name = 1; string root = 2; }
    message Type { string name = 1; repeated Field fields = 2; repeated string oneofs = 3; repeated Option options = 4;
                   SourceContext source_context = 5; Syntax syntax = 6; }
    message Enum { string name = 1; repeated EnumValue enumvalue = 2; repeated Option options = 3;
                   SourceContext source_context = 4; Syntax syntax = 5; }
    message EnumValue { string name = 1; int32 number = 2; repeated Option options = 3; }
    message Field {
        enum Kind { TYPE_UNKNOWN = 0; TYPE_DOUBLE = 1; TYPE_FLOAT = 2; TYPE_INT64 = 3; TYPE_UINT64 = 4; TYPE_INT32 = 5;
                    TYPE_FIXED64 = 6; TYPE_FIXED32 = 7; TYPE_BOOL = 8; TYPE_STRING = 9; TYPE_GROUP = 10;
                    TYPE_MESSAGE = 11; TYPE_BYTES = 12; TYPE_UINT32 = 13; TYPE_ENUM = 14; TYPE_SFIXED32 = 15;
                    TYPE_SFIXED64 = 16; TYPE_SINT32 = 17; TYPE_SINT64 = 18; }
        enum Cardinality { CARDINALITY_UNKNOWN = 0; CARDINALITY_OPTIONAL = 1; CARDINALITY_REQUIRED = 2;
                           CARDINALITY_REPEATED = 3; }
        Kind kind = 1; Cardinality cardinality = 2; int32 number = 3; string name = 4; string type_url = 6;
        int32 oneof_index = 7; bool packed = 8; repeated Option options = 9; string json_name = 10;
        string default_value = 11; })",
    R"(syntax = "proto3"; package google.type;
    enum CalendarPeriod { CALENDAR_PERIOD_UNSPECIFIED = 0; DAY = 1; WEEK = 2; FORTNIGHT = 3; MONTH = 4; QUARTER = 5;
                          HALF = 6; YEAR = 7; }
    message Color { float red = 1; float green = 2; float blue = 3; google.protobuf.FloatValue alpha = 4; }
    message Date { int32 year = 1; int32 month = 2; int32 day = 3; }
    message DateTime { int32 year = 1; int32 month = 2; int32 day = 3; int32 hours = 4; int32 minutes = 5;
                       int32 seconds = 6; int32 nanos = 7;
                       oneof time_offset { google.protobuf.Duration utc_offset = 8; TimeZone time_zone = 9; } }
    message TimeZone { string id = 1; string version = 2; }
    enum DayOfWeek { DAY_OF_WEEK_UNSPECIFIED = 0; MONDAY = 1; TUESDAY = 2; WEDNESDAY = 3; THURSDAY = 4; FRIDAY = 5;
                     SATURDAY = 6; SUNDAY = 7; }
    message Decimal { string value = 1; }
    message Expr { string expression = 1; string title = 2; string description = 3; string location = 4; }
    message Fraction { int64 numerator = 1; int64 denominator = 2; }
    message Interval { google.protobuf.Timestamp start_time = 1; google.protobuf.Timestamp end_time = 2; }
    message LatLng { double latitude = 1; double longitude = 2; }
    message LocalizedText { string text = 1; string language_code = 2; }
    message Money { string currency_code = 1; int64 units = 2; int32 nanos = 3; }
    enum Month { MONTH_UNSPECIFIED = 0; JANUARY = 1; FEBRUARY = 2; MARCH = 3; APRIL = 4; MAY = 5; JUNE = 6; JULY = 7;
                 AUGUST = 8; SEPTEMBER = 9; OCTOBER = 10; NOVEMBER = 11; DECEMBER = 12; }
    message PhoneNumber { message ShortCode { string region_code = 1; string number = 2; }
                          oneof kind { string e164_number = 1; ShortCode short_code = 2; } string extension = 3; }
    message PostalAddress { int32 revision = 1; string region_code = 2; string language_code = 3;
                            string postal_code = 4; string sorting_code = 5; string administrative_area = 6;
                            string locality = 7; string sublocality = 8; repeated string address_lines = 9;
                            repeated string recipients = 10; string organization = 11; }
    message Quaternion { double x = 1; double y = 2; double z = 3; double w = 4; }
    message TimeOfDay { int32 hours = 1; int32 minutes = 2; int32 seconds = 3; int32 nanos = 4; })",
    R"(syntax = "proto3"; package confluent.type;
    message Decimal { bytes value = 1; uint32 precision = 2; int32 scale = 3; }
    message Variant { bytes metadata = 1; bytes value = 2; })",
    R"(syntax = "proto3"; package confluent;
    message Meta { string doc = 1; map<string, string> params = 2; repeated string tags = 3; repeated Rule rules = 4; }
    message Rule { string name = 1; string doc = 2; string expr = 3; string sql = 4; })",
});

class FirstProtoError final : public pb::io::ErrorCollector {
public:
#if GOOGLE_PROTOBUF_VERSION >= 4022000
    void RecordError(int line, int /*column*/, absl::string_view message) override
#else
    void AddError(int line, int /*column*/, const std::string& message) override
#endif
    {
        if (!error) {
            const std::string words(message.substr(0, std::min<std::size_t>(message.find_last_not_of('.') + 1, 200)));
            error =
                makeError(Errc::Malformed, TR("line %1: %2"), {arg::number(line + 1), arg::words(escapeName(words))});
        }
    }

    std::optional<Error> error;
};

/// Checks the tokens first, because the parser recurses without a limit. Returns whether the text names its syntax.
Result<bool> screenProtoTokens(const std::string& text)
{
    FirstProtoError errors;
    pb::io::ArrayInputStream input(text.data(), static_cast<int>(text.size()));
    pb::io::Tokenizer tokens(&input, &errors);

    bool hasSyntax = false;
    int depth = 0;
    for (bool isFirst = true; !errors.error && tokens.Next(); isFirst = false) {
        const std::string& token = tokens.current().text;
        if (isFirst && token == "edition") {
            return makeError(Errc::Unsupported, TR("Protobuf editions are only read from descriptor sets"));
        }
        hasSyntax = hasSyntax || (isFirst && token == "syntax");

        if (token == "{") {
            ++depth;
        } else if (token == "}" && depth > 0) {
            --depth;
        }
        if (depth > kDeepestProtoBlock) {
            return makeError(Errc::Unsupported, kSchemaTooLargeText);
        }
    }
    if (errors.error) {
        return *errors.error;
    }
    return hasSyntax;
}

Status parseProtoText(std::string text, pb::FileDescriptorProto& file)
{
    constexpr std::string_view kByteOrderMark = "\xef\xbb\xbf";
    text.erase(0, text.starts_with(kByteOrderMark) ? kByteOrderMark.size() : 0);
    ASSIGN_OR_RETURN(const bool hasSyntax, screenProtoTokens(text));
    // The parser logs a warning for a file that does not name its syntax.
    text.insert(0, hasSyntax ? "" : "syntax = \"proto2\"; ");

    FirstProtoError errors;
    pb::io::ArrayInputStream input(text.data(), static_cast<int>(text.size()));
    pb::io::Tokenizer tokens(&input, &errors);
    pb::compiler::Parser parser;
    parser.RecordErrorsTo(&errors);
    parser.Parse(&tokens, &file);
    return errors.error ? Status(*errors.error) : Done{};
}

/// Some clients register a schema in this form.
bool parseBase64Descriptor(std::string_view text, pb::FileDescriptorProto& file)
{
    std::vector<std::uint8_t> bytes(BASE64_DECODE_LENGTH(text.size()) + 1);
    std::size_t size = bytes.size();
    base64_decode_ctx context{};
    base64_decode_init(&context);
    return base64_decode_update(&context, &size, bytes.data(), text.size(), text.data()) != 0 &&
           file.ParsePartialFromArray(bytes.data(), static_cast<int>(size)) &&
           file.message_type_size() + file.enum_type_size() + file.dependency_size() + file.extension_size() > 0;
}

class ProtobufSchema final : public ValueSchema {
public:
    SchemaFormat format() const override { return SchemaFormat::Protobuf; }
    std::string_view typeName(std::size_t message) const override { return messageOf(message).name; }
    bool read(ValueWriter& writer, Bytes bytes, const Reading& reading) const override
    {
        return readProtobuf(writer, messageOf(reading.message), bytes, reading.pos);
    }

    bool prepare(const Framing& framing, Bytes bytes, bool registered, Reading& reading) const override
    {
        ByteCursor cursor(bytes.subspan(reading.pos));
        std::optional<std::size_t> message = 0; // the usual one
        if (framing.kind == FramingKind::Glue) {
            const std::uint32_t index = readUnsigned(cursor);
            message = index < byName_.size() ? std::optional(byName_[index]) : std::nullopt;
        } else if (framing.kind == FramingKind::Apicurio && framing.inHeader) {
            message = readAfterApicurioHeader(framing.message, cursor);
        } else if (framing.kind == FramingKind::Confluent || framing.kind == FramingKind::Apicurio) {
            // With an ID of 4 bytes, Apicurio's framing looks like Confluent's up to here.
            const std::string_view name = readApicurioName(cursor);
            message = name.empty() ? readIndexes(cursor, registered, reading.rival) : messageCalled(name);
        }

        // The user's choice overrides the framing, which then only has to be skipped.
        if (isNamedByUser_) {
            message = 0;
            reading.rival = 0;
        }
        reading.message = message.value_or(0);
        reading.pos += message ? cursor.position() : 0;
        return message.has_value();
    }

    Status compile(std::span<const SchemaSource> sources, std::string_view message)
    {
        for (source_ = 0; source_ < sources.size(); ++source_) {
            if (const Status added = addSource(sources[source_]); !added) {
                return errorOfSource(sources, source_, added.error());
            }
        }
        if (tooLarge_) {
            return makeError(Errc::Unsupported, kSchemaTooLargeText);
        }
        resolveAll(builtIn());
        chooseFile();
        return chooseUsual(std::string(message));
    }

private:
    struct Definition {
        const ProtoMessage* message;
        const ProtoEnum* values;
        std::size_t source;
    };

    struct File {
        std::string name;
        std::size_t source = 0;
        std::size_t firstMessage = 0; // its messages of all levels are consecutive
        std::size_t endMessage = 0;
        ProtoMessage scope = {};       // has its outermost messages nested in it
        std::string publicImport = {}; // if it has exactly one
        bool hidesMapEntries = false;  // it says map<K, V>
    };

    static const ProtobufSchema& builtIn()
    {
        static const std::unique_ptr<const ProtobufSchema> kSchema = [] {
            auto schema = std::make_unique<ProtobufSchema>();
            for (const std::string_view text : kBuiltInProtos) {
                std::ignore = schema->addSource({"", text});
            }
            pb::FileDescriptorProto descriptors;
            pb::FileDescriptorProto::descriptor()->file()->CopyTo(&descriptors);
            schema->addFile(descriptors, "", /*binary=*/true);
            schema->resolveAll(*schema);
            return schema;
        }();
        return *kSchema;
    }

    const ProtoMessage& messageOf(std::size_t message) const { return messages_[message == 0 ? usual_ : message]; }

    /// A plain varint: this undoes the zigzag decoding of ByteCursor. An invalid one gives the largest number.
    static std::uint32_t readUnsigned(ByteCursor& cursor)
    {
        const std::int32_t value = cursor.readVarint().value_or(std::numeric_limits<std::int32_t>::min());
        return static_cast<std::uint32_t>(value) << 1U ^ static_cast<std::uint32_t>(value >> 31);
    }

    /// Apicurio puts a message with its length first, whose only field is the name. Empty if there is none.
    static std::string_view readApicurioName(ByteCursor& cursor)
    {
        constexpr std::uint32_t kTagOfName = 0x0a; // field 1, with a length
        ByteCursor ahead = cursor;
        ByteCursor message(ahead.read(readUnsigned(ahead)).value_or(Bytes()));
        const Bytes name =
            readUnsigned(message) == kTagOfName ? message.read(readUnsigned(message)).value_or(Bytes()) : Bytes();
        // This range of ASCII has the dot, the digits, the letters and the underscore.
        const auto mayBeInName = [](char c) { return c >= '.' && c <= 'z'; };
        if (name.empty() || !message.atEnd() || !std::ranges::all_of(textOf(name), mayBeInName)) {
            return {};
        }
        cursor = ahead;
        return textOf(name);
    }

    /// Apicurio 3 writes the name of the message in front of the payload too, and Apicurio 2 only into the header.
    std::optional<std::size_t> readAfterApicurioHeader(std::string_view nameInHeader, ByteCursor& cursor) const
    {
        const std::optional<std::size_t> ofHeader = nameInHeader.empty() ? 0 : messageCalled(nameInHeader);
        ByteCursor behindName = cursor;
        const std::string_view name = readApicurioName(behindName);
        const std::optional<std::size_t> ofPayload = name.empty() ? std::nullopt : messageCalled(name);
        if (ofPayload && (nameInHeader.empty() || ofPayload == ofHeader)) {
            cursor = behindName;
            return ofPayload;
        }
        return ofHeader;
    }

    /// By its full name, or else by the end of it. The outermost wins.
    std::optional<std::size_t> messageCalled(std::string_view name) const
    {
        std::optional<std::size_t> found;
        for (const std::size_t i : byName_) {
            const std::string& full = messages_[i].name;
            if (full.ends_with(name) && (full.size() == name.size() || full[full.size() - name.size() - 1] == '.') &&
                (!found || full.size() < messages_[*found].name.size())) {
                found = i;
            }
        }
        return found;
    }

    /// Confluent's framing has a count and so many indexes, each of a message that is nested in the one before. The
    /// count 0 is short for the first message of the file.
    ///
    /// The indexes can mean two messages. Serializers count the entry types of maps, unless they normalize the schema,
    /// and the registry then has the text without those types. Returns the likelier message; `rival` gets the other.
    std::optional<std::size_t> readIndexes(ByteCursor& cursor, bool registered, std::size_t& rival) const
    {
        const std::int32_t count = cursor.readVarint().value_or(-1);
        if (count < 0 || count > kDeepestProtoBlock) {
            return std::nullopt;
        }

        std::optional<std::size_t> likely = kProtoFileScope;
        std::optional<std::size_t> other = kProtoFileScope;
        for (std::int32_t i = 0; i < count; ++i) {
            const auto index = static_cast<std::size_t>(cursor.readVarint().value_or(-1));
            if (likely) {
                likely = nestedAt(*likely, index, /*countsMapEntries=*/true);
            }
            if (other) {
                other = nestedAt(*other, index, /*countsMapEntries=*/false);
            }
        }

        // `registered` means that the text is the registry's. If that says map<K, V>, the producer has normalized it.
        if (registered && hidesMapEntries_) {
            std::swap(likely, other);
        }
        rival = likely && other != likely ? other.value_or(0) : 0;
        return likely ? likely : other;
    }

    /// The entry type of a map may take up an index, but it is never the message of a record.
    std::optional<std::size_t> nestedAt(std::size_t parent, std::size_t index, bool countsMapEntries) const
    {
        const std::vector<std::size_t>& nested = messages_[parent].nested;
        if (index >= nested.size()) {
            return std::nullopt;
        }
        if (parent == kProtoFileScope) {
            return nested[index];
        }
        if (countsMapEntries) {
            return messages_[nested[index]].mapEntry ? std::nullopt : std::optional(nested[index]);
        }

        for (const std::size_t child : nested) {
            if (!messages_[child].mapEntry && index-- == 0) {
                return child;
            }
        }
        return std::nullopt;
    }

    /// The main file is the first one. A file without messages stands for the one that it imports publicly.
    void chooseFile()
    {
        const File* file = files_.empty() ? nullptr : &files_.front();
        for (int step = 0; step < kDeepestProtoBlock && file != nullptr && file->scope.nested.empty(); ++step) {
            const std::string wanted = '/' + file->publicImport;
            const auto next = std::ranges::find_if(files_, [&](const File& other) {
                return &other != file && !other.name.empty() && wanted.ends_with('/' + other.name);
            });
            file = next == files_.end() ? nullptr : &*next;
        }
        if (file == nullptr) {
            return;
        }

        if (file->source > 0) {
            usedSources.insert(file->source);
        }
        messages_.front().nested = file->scope.nested;
        hidesMapEntries_ = file->hidesMapEntries;
        byName_.resize(file->endMessage - file->firstMessage);
        std::iota(byName_.begin(), byName_.end(), file->firstMessage);
        std::ranges::sort(byName_, {}, [this](std::size_t i) { return std::string_view(messages_[i].name); });
    }

    /// The usual message is the one called `name`, or without a name the first of the main file.
    Status chooseUsual(const std::string& name)
    {
        isNamedByUser_ = !name.empty();
        if (!isNamedByUser_ && !messages_.front().nested.empty()) {
            usual_ = messages_.front().nested.front();
        }
        for (std::size_t i = 1; isNamedByUser_ && i < messages_.size(); ++i) {
            if (messages_[i].name == name || (usual_ == 0 && messages_[i].name.ends_with('.' + name))) {
                usual_ = i;
            }
        }
        if (usual_ != 0) {
            return Done{};
        }

        if (!isNamedByUser_ && !files_.empty() && !files_.front().publicImport.empty()) {
            return makeError(Errc::Malformed, TR("it only imports %1, which is missing or empty"),
                             {arg::path(files_.front().publicImport.substr(0, 200))});
        }
        return isNamedByUser_ ? makeError(Errc::Malformed, TR("it has no message %1"), {arg::path(name)})
                              : makeError(Errc::Malformed, TR("it defines no message"));
    }

    Status addSource(const SchemaSource& source)
    {
        const std::string_view text = source.text;
        if (isDescriptorSet(text)) {
            pb::FileDescriptorSet set;
            if (!set.ParsePartialFromArray(text.data(), static_cast<int>(text.size()))) {
                return makeError(Errc::Malformed, TR("it is neither text nor a descriptor set"));
            }
            // protoc puts imports before the file that needs them.
            for (int i = set.file_size(); i-- > 0;) {
                addFile(set.file(i), set.file(i).name(), /*binary=*/true);
            }
            return Done{};
        }

        pb::FileDescriptorProto file;
        // Base64 has no braces, whereas a .proto file that defines a type does.
        const bool binary = text.find('{') == std::string_view::npos && parseBase64Descriptor(text, file);
        if (!binary) {
            file.Clear();
            RETURN_IF_ERROR(parseProtoText(std::string(text), file));
        }
        addFile(file, source.name, binary);
        return Done{};
    }

    void addFile(const pb::FileDescriptorProto& from, std::string_view name, bool binary)
    {
        File file{std::string(name), source_, messages_.size()};
        proto3_ = from.syntax() == "proto3";
        hidesMapEntries_ = false;
        addTypes(from.message_type(), from.enum_type(), escapeName(from.package()), file.scope);
        file.endMessage = messages_.size();
        file.hidesMapEntries = !binary && hidesMapEntries_;
        if (from.public_dependency_size() == 1 && from.public_dependency(0) >= 0 &&
            from.public_dependency(0) < from.dependency_size()) {
            file.publicImport = from.dependency(from.public_dependency(0));
        }
        files_.push_back(std::move(file));
    }

    std::string fullName(const std::string& scope, const std::string& name)
    {
        tooLarge_ = tooLarge_ || scope.size() + name.size() > kLongestProtoName;
        if (tooLarge_) {
            return {};
        }
        return scope + (scope.empty() ? "" : ".") + escapeName(name);
    }

    void addTypes(const pb::RepeatedPtrField<pb::DescriptorProto>& messages,
                  const pb::RepeatedPtrField<pb::EnumDescriptorProto>& enums, const std::string& scope,
                  ProtoMessage& parent)
    {
        for (const pb::EnumDescriptorProto& one : enums) {
            const std::string name = fullName(scope, one.name());
            ProtoEnum& values = enums_.emplace_back();
            for (const pb::EnumValueDescriptorProto& value : one.value()) {
                std::string json = ValueWriter::memberName(value.name());
                json.pop_back(); // the colon
                values.emplace(value.number(), name == "google.protobuf.NullValue" ? "null" : json);
            }
            defined_.emplace(name, Definition{nullptr, &values, source_});
        }

        for (const pb::DescriptorProto& one : messages) {
            // The parser sets map_entry on the type that it makes for a map<K, V>. If the text spells such a type out,
            // the option is among the uninterpreted ones.
            hidesMapEntries_ = hidesMapEntries_ || one.options().map_entry();
            parent.nested.push_back(messages_.size());
            ProtoMessage& message = messages_.emplace_back();
            message.name = fullName(scope, one.name());
            message.mapEntry = one.options().map_entry();
            for (const pb::UninterpretedOption& option : one.options().uninterpreted_option()) {
                if (option.name_size() == 1 && option.name(0).name_part() == "map_entry") {
                    message.mapEntry = option.identifier_value() == "true";
                }
            }
            addFields(message, one);
            defined_.emplace(message.name, Definition{&message, nullptr, source_});
            addTypes(one.nested_type(), one.enum_type(), message.name, message);
        }
    }

    /// The parser cannot tell whether a type name is a message or an enum. It counts as a message until resolve().
    void addFields(ProtoMessage& message, const pb::DescriptorProto& from) const
    {
        std::map<int, const pb::FieldDescriptorProto*> byNumber;
        for (const pb::FieldDescriptorProto& field : from.field()) {
            byNumber.emplace(std::max(field.number(), 0), &field);
        }
        for (const auto& [number, field] : byNumber) {
            message.fields.push_back(
                {.number = static_cast<std::uint32_t>(number),
                 .type = field->has_type() ? static_cast<ProtoType>(field->type()) : ProtoType::Message,
                 .name = ValueWriter::memberName(field->name()),
                 .repeated = field->label() == pb::FieldDescriptorProto::LABEL_REPEATED,
                 .required = field->label() == pb::FieldDescriptorProto::LABEL_REQUIRED,
                 .proto3 = proto3_,
                 .oneof = field->has_oneof_index() ? std::optional(field->oneof_index()) : std::nullopt,
                 .typeName = field->type_name().substr(0, kLongestProtoName)});
        }
    }

    void resolveAll(const ProtobufSchema& others)
    {
        for (ProtoMessage& message : messages_) {
            for (ProtoField& field : message.fields) {
                resolve(field, message.name, others);
            }
        }
    }

    const Definition* definitionOf(const std::string& name) const
    {
        const auto found = defined_.find(name);
        return found == defined_.end() ? nullptr : &found->second;
    }

    /// Searches from `scope` outwards, and in each scope this schema before `others`. Null if the type is missing.
    const Definition* lookUpType(const std::string& typeName, std::string scope, const ProtobufSchema& others) const
    {
        while (true) {
            const std::string name = scope.empty() ? typeName : std::string(scope).append(".").append(typeName);
            if (const Definition* const own = definitionOf(name)) {
                return own;
            }
            if (const Definition* const foreign = others.definitionOf(name)) {
                return foreign;
            }
            if (scope.empty()) {
                return nullptr;
            }
            scope.resize(scope.find('.') == std::string::npos ? 0 : scope.rfind('.'));
        }
    }

    /// Links a field of `message` to the definition of its type.
    void resolve(ProtoField& field, const std::string& message, const ProtobufSchema& others)
    {
        if (field.type != ProtoType::Message && field.type != ProtoType::Group && field.type != ProtoType::Enum) {
            return;
        }
        const bool absolute = field.typeName.starts_with('.');
        field.typeName.erase(0, absolute ? 1 : 0);
        const Definition* const found = lookUpType(field.typeName, absolute ? "" : message, others);
        if (found == nullptr) {
            return;
        }

        const Definition& definition = *found;
        if (definition.values != nullptr) {
            field.type = ProtoType::Enum;
            field.values = definition.values;
        } else if (field.type != ProtoType::Enum) {
            field.message = definition.message;
        }
        if (definition.source > 0 && defined_.at(message).source == 0) {
            usedSources.insert(definition.source);
        }
    }

    std::deque<ProtoMessage> messages_{1}; // the first is kProtoFileScope
    std::deque<ProtoEnum> enums_;
    std::map<std::string, Definition> defined_;
    std::vector<File> files_;
    std::vector<std::size_t> byName_; // the messages of the file, in the order by which Glue numbers them
    std::size_t usual_ = 0;           // the message of records that name none
    bool hidesMapEntries_ = false;    // of the file that is being added, and in the end of the main file
    bool isNamedByUser_ = false;
    bool tooLarge_ = false;
    // Of the file that is being added.
    std::size_t source_ = 0;
    bool proto3_ = false;
};

} // namespace

bool isDescriptorSet(std::string_view content)
{
    // It starts with the tag of a file, and its other tags and lengths include control characters.
    return content.starts_with('\n') && std::ranges::any_of(content, [](char c) {
               return static_cast<std::uint8_t>(c) < ' ' && (c < '\t' || c > '\r');
           });
}

CompiledSchema compileProtobuf(std::span<const SchemaSource> sources, std::string_view message)
{
#if GOOGLE_PROTOBUF_VERSION < 4022000
    const pb::LogSilencer quiet; // it would print to stderr about names that are not UTF-8
#endif
    const auto schema = std::make_shared<ProtobufSchema>();
    const Status compiled = schema->compile(sources, message);
    return compiled ? CompiledSchema(schema) : compiled.error();
}

} // namespace core
