// Plain JSON is tested in up to three steps, each slower than the one before: a search of its bytes rules most records
// out, simdjson decides nearly all others, and the schema decoder takes the rest, as it does all other formats.
// Connect's envelope counts as plain JSON, unless the conversion of a field can change the answer.

#include "core/records/query/field_test.h"

#include <algorithm>

#include "core/format/java_text.h"
#include "core/format/values/connect_json.h"
#include "core/format/values/known_headers.h"
#include "core/format/values/value_format.h"
#include "core/format/values/value_writer.h"
#include "core/records/query/ascii_search.h"
#include "core/records/query/json_lookup.h"

namespace core {

namespace {

bool mayBeArrayIndex(std::string_view step)
{
    return step.find_first_not_of("0123456789") == std::string_view::npos;
}

std::span<const std::string> withoutPayloadStep(std::span<const std::string> path)
{
    return path.subspan(path.size() > 1 && path.front() == "payload" ? 1 : 0);
}

/// Whether the path of a filter leads to the field at `actual`. It may leave out the indexes of arrays. Either may
/// leave out the payload of Connect's envelope.
bool leadsTo(std::span<const std::string> wanted, std::span<const std::string> actual)
{
    wanted = withoutPayloadStep(wanted);
    actual = withoutPayloadStep(actual);
    for (const std::string& step : actual) {
        if (!wanted.empty() && step == wanted.front()) {
            wanted = wanted.subspan(1);
        } else if (!mayBeArrayIndex(step)) {
            return false;
        }
    }
    return wanted.empty();
}

} // namespace

std::vector<std::string> stepsOfPath(std::string_view name)
{
    std::vector<std::string> steps;
    for (std::size_t at = 0; at < name.size();) {
        const std::size_t end = std::min(name.find_first_of(".[]", at), name.size());
        if (end > at) {
            steps.emplace_back(name.substr(at, end - at));
        }
        at = end + 1;
    }
    return steps;
}

bool hasUnreadableFields(const SchemaDecoder& schemas, const Record& record, RecordPart part, Bytes payload)
{
    if (schemas.anyField(record, part, {}, [](std::string_view) { return true; })) {
        return false;
    }
    std::string json;
    return formatOfValue(payload) == ValueFormat::Json ||
           schemas.appendJson(json, record, part).state != Decoding::State::Plain;
}

bool FieldTest::namesPart(std::string_view name)
{
    const Path path = stepsOfPath(name);
    return path.size() >= 2 && (path[0] == "key" || path[0] == "value");
}

FieldTest::FieldTest(std::string_view name, FieldCondition condition)
    : name_(name)
    , headerName_(name.starts_with("header.") || name.starts_with("headers.") ? name.substr(name.find('.') + 1) : name)
    , condition_(std::move(condition))
    , hasPlainName_(ValueWriter::memberName(name) == '"' + name_ + "\":")
    , mayAcceptConverted_(condition_.mayAcceptConverted())
{
    Path path = stepsOfPath(name);
    if (namesPart(name)) {
        part_ = path[0] == "key" ? RecordPart::Key : RecordPart::Value;
        path.erase(path.begin());
    }
    if (!path.empty()) {
        paths_.push_back(path);
    }
    if (!part_ && path != Path{name_}) {
        paths_.push_back({name_});
    }
    pathsInEnvelope_ = paths_;
    if (part_ && path.front() != "payload") {
        Path& inPayload = pathsInEnvelope_.emplace_back(path);
        inPayload.insert(inPayload.begin(), "payload");
    }
    if (hasPlainName_ && paths_.size() == 1 && !condition_.mayAcceptContainers()) {
        scalarName_ = paths_.front().back();
    }

    // The content rules out more records than the name, which usually all of them have.
    if (!condition_.onlyText().empty() && !condition_.mayAcceptContainers()) {
        requiredText_ = condition_.onlyText();
    } else if (hasPlainName_ && !path.empty() && !mayBeArrayIndex(path.back())) {
        requiredText_ = path.back();
        if (paths_.size() == 1) {
            requiredMember_ = '"' + path.back() + '"';
            isMemberEnough_ = !part_ && path.size() == 1 && condition_.asksOnlyForPresence();
        }
    }
}

FieldTest::Result FieldTest::test(const SchemaDecoder& schemas, const Record& record) const
{
    if (part_) {
        return testPart(*part_, schemas, record);
    }
    if (passesInHeaders(record)) {
        return Result::Passes;
    }
    const Result inValue = testPart(RecordPart::Value, schemas, record);
    return inValue == Result::Passes ? inValue : std::max(inValue, testPart(RecordPart::Key, schemas, record));
}

bool FieldTest::holdsFor(const RecordField& field, std::string_view content) const
{
    if (field.part == RecordField::Part::Header) {
        return !part_ && field.path.size() == 1 && namesHeader(field.path.front()) && condition_.accepts(content);
    }
    const RecordPart part = field.part == RecordField::Part::Key ? RecordPart::Key : RecordPart::Value;
    if (part_.value_or(part) != part) {
        return false;
    }

    // Without "key." or "value.", the path can start at any depth.
    const std::size_t startDepths = part_ ? 1 : field.path.size();
    for (std::size_t depth = 0; depth < startDepths; ++depth) {
        const std::span<const std::string> below = std::span(field.path).subspan(depth);
        if (std::ranges::any_of(paths_, [below](const Path& path) { return leadsTo(path, below); })) {
            return condition_.accepts(content);
        }
    }
    return false;
}

bool FieldTest::passesInHeaders(const Record& record) const
{
    return std::ranges::any_of(record.headers, [this](const RecordHeader& header) {
        if (!namesHeader(textOf(header.key))) {
            return false;
        }
        const std::optional<KnownHeader> known = readKnownHeader(header);
        if (known && (condition_.accepts(known->text()) || condition_.acceptsStored(std::to_string(known->number)))) {
            return true;
        }
        // The bytes of a number would sort before every date.
        return !(known && condition_.isRange()) && condition_.accepts(header.value ? textOf(*header.value) : "null");
    });
}

/// An escape can spell any character, so JSON with a backslash cannot be ruled out by its bytes.
bool FieldTest::mayPassIn(std::string_view json) const
{
    const bool mayPassAsWritten = requiredMember_.empty() ? mayContain(json, requiredText_)
                                                          : mayHaveAcceptedMember(json, requiredMember_, condition_);
    return mayPassAsWritten || json.find('\\') != std::string_view::npos;
}

FieldTest::Result FieldTest::testPart(RecordPart part, const SchemaDecoder& schemas, const Record& record) const
{
    const std::optional<Bytes>& payload = part == RecordPart::Key ? record.key : record.value;
    if (!payload) {
        return Result::Fails;
    }
    if (schemas.mayNeedDecoding(record, part)) {
        return testDecoded(part, schemas, record);
    }
    const std::string_view json = textOf(*payload);
    if (!mayBeginJsonContainer(json)) {
        return Result::Fails;
    }
    if (!mayBeConnectJson(json)) {
        // Each != asks whether the field is there, and nearly every record has it. So that must not take a parse.
        if (isMemberEnough_ && json.ends_with('}') && json.find('\\') == std::string_view::npos) {
            return mayHaveAcceptedMember(json, requiredMember_, condition_) ? Result::Passes : Result::Fails;
        }
        return mayPassIn(json) ? testJson(part, schemas, record, paths_) : Result::Fails;
    }

    // The decoder knows both forms of the payload. The JSON as it is stored also has the schema, but must not be
    // compared with a range.
    if (mayAcceptConverted_ && mayHaveConnectConversions(json, scalarName_)) {
        const Result result = testDecoded(part, schemas, record);
        if (result != Result::Fails || condition_.isRange()) {
            return result;
        }
    }

    // Other JSON can begin like an envelope. Only the decoder can tell whether a path may leave out "payload".
    const Result asStored = mayPassIn(json) ? testJson(part, schemas, record, pathsInEnvelope_) : Result::Fails;
    const bool mayLeaveOutPayload = pathsInEnvelope_.size() > paths_.size();
    return asStored == Result::Passes && mayLeaveOutPayload ? testDecoded(part, schemas, record) : asStored;
}

FieldTest::Result FieldTest::testJson(RecordPart part, const SchemaDecoder& schemas, const Record& record,
                                      std::span<const Path> paths) const
{
    const Bytes payload = *(part == RecordPart::Key ? record.key : record.value);
    if (formatOfValue(payload) != ValueFormat::Json) {
        return Result::Fails;
    }

    const PathStart start = part_ ? PathStart::Root : PathStart::AnyDepth;
    for (const Path& path : paths) {
        // lookUpInJson() takes only names that need no escape, and gives no answer where it cannot be sure.
        const std::optional<bool> answer =
            hasPlainName_ ? lookUpInJson(textOf(payload), path, start, condition_) : std::nullopt;
        if (!answer) {
            return testDecoded(part, schemas, record);
        }
        if (*answer) {
            return Result::Passes;
        }
    }
    return Result::Fails;
}

FieldTest::Result FieldTest::testDecoded(RecordPart part, const SchemaDecoder& schemas, const Record& record) const
{
    bool wasRead = false;
    const FieldVisitor accepts = [&](std::string_view text) {
        wasRead = true;
        return condition_.accepts(text);
    };
    const ConvertedFieldVisitor acceptsEitherForm = [&](std::string_view text, std::string_view stored) {
        return accepts(text) || condition_.acceptsStored(stored);
    };

    const PathStart start = part_ ? PathStart::Root : PathStart::AnyDepth;
    for (const Path& path : paths_) {
        if (schemas.anyField(record, part, path, accepts, start, acceptsEitherForm)) {
            return Result::Passes;
        }
    }
    const Bytes payload = *(part == RecordPart::Key ? record.key : record.value);
    return wasRead || !hasUnreadableFields(schemas, record, part, payload) ? Result::Fails : Result::Unreadable;
}

} // namespace core
