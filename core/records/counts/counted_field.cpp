// A field is found as a filter finds it (field_test.h), so that the filter `name: value` lists the records that a count
// stands for. In plain JSON its bytes are searched. All else goes through the schema decoder.

#include "core/records/counts/counted_field.h"

#include <algorithm>

#include "core/format/values/connect_json.h"
#include "core/format/values/known_headers.h"
#include "core/format/values/value_tree.h"
#include "core/format/values/value_writer.h"
#include "core/records/query/json_lookup.h"

namespace core {

namespace {

/// An escape can spell any name, and Connect's envelope has a schema with the same names as its payload.
bool isSearchableJson(std::string_view text)
{
    return text.starts_with('{') && text.ends_with('}') && !mayBeConnectJson(text) &&
           text.find('\\') == std::string_view::npos;
}

} // namespace

CountedField countedFieldNamed(std::string_view name)
{
    using Kind = CountedField::Kind;
    using Part = RecordField::Part;
    if (name == "producer" || name == "partition") {
        return {.kind = name == "producer" ? Kind::Producer : Kind::Partition};
    }
    if (name.starts_with("header.") || name.starts_with("headers.") || name.starts_with("header ")) {
        return {Kind::Field, {Part::Header, {std::string(name.substr(name.find_first_of(". ") + 1))}}};
    }
    if (name == "key" || name == "value" || FieldTest::namesPart(name)) {
        const std::vector<std::string> steps = stepsOfPath(name);
        return {Kind::Field, {steps.front() == "key" ? Part::Key : Part::Value, {steps.begin() + 1, steps.end()}}};
    }
    return {Kind::Name, {.path = {std::string(name)}}};
}

FieldValueReader::FieldValueReader(CountedField counted, const RecordList& list)
    : counted_(std::move(counted))
    , list_(list)
    , path_(counted_.kind == CountedField::Kind::Name ? stepsOfPath(counted_.field.path.front()) : counted_.field.path)
{
    // A step of digits can be the index of an element, which has no name.
    const bool endsInName = !path_.empty() && path_.back().find_first_not_of("0123456789") != std::string::npos;
    if (endsInName && ValueWriter::memberName(path_.back()) == '"' + path_.back() + "\":") {
        quotedName_ = '"' + path_.back() + '"';
    }
}

std::span<const std::string_view> FieldValueReader::valuesOf(const ListEntry& entry)
{
    using Kind = CountedField::Kind;
    const Record& record = *entry.record;
    const SchemaDecoder& schemas = entry.partition->decoder.schemas();
    const RecordPart part = counted_.field.part == RecordField::Part::Key ? RecordPart::Key : RecordPart::Value;
    values_.clear();
    if (!copies_.empty()) {
        copies_.clear();
    }

    bool isDecoded = true;
    if (counted_.kind == Kind::Partition) {
        values_.emplace_back(list_.names()[entry.place.partition]);
    } else if (counted_.kind == Kind::Producer) {
        if (entry.batch.header.producerId >= 0) {
            addCopy(std::to_string(entry.batch.header.producerId));
        }
    } else if (counted_.kind == Kind::Name) {
        addHeaders(record);
        isDecoded = addFields(RecordPart::Value, schemas, record);
        isDecoded = addFields(RecordPart::Key, schemas, record) && isDecoded;
    } else if (counted_.field.part == RecordField::Part::Header) {
        addHeaders(record);
    } else if (path_.empty()) {
        addWhole(part, schemas, record);
    } else {
        isDecoded = addFields(part, schemas, record);
    }
    undecoded_ += values_.empty() && !isDecoded ? 1 : 0;

    if (values_.size() > 1) {
        std::ranges::sort(values_);
        values_.erase(std::unique(values_.begin(), values_.end()), values_.end());
    }
    return values_;
}

void FieldValueReader::addHeaders(const Record& record)
{
    for (const RecordHeader& header : record.headers) {
        if (textOf(header.key) != counted_.field.path.front()) {
            continue;
        }
        if (const auto known = mayBeKnownHeader(header) ? readKnownHeader(header) : std::nullopt) {
            addCopy(known->text());
        } else {
            values_.push_back(header.value ? textOf(*header.value) : "null");
        }
    }
}

void FieldValueReader::addWhole(RecordPart part, const SchemaDecoder& schemas, const Record& record)
{
    const std::optional<Bytes>& payload = part == RecordPart::Key ? record.key : record.value;
    if (payload && schemas.mayNeedDecoding(record, part)) {
        schemas.anyField(record, part, {}, [this](std::string_view text) {
            addCopy(text);
            return true;
        });
    }
    if (payload && values_.empty()) {
        const std::string_view text = textOf(*payload);
        values_.emplace_back(text.data(), text.size()); // a copy as a whole would wait for the stores of its parts
    }
}

bool FieldValueReader::addFields(RecordPart part, const SchemaDecoder& schemas, const Record& record)
{
    const std::optional<Bytes>& payload = part == RecordPart::Key ? record.key : record.value;
    if (!payload || payload->empty() || path_.empty()) {
        return true;
    }

    const std::size_t earlier = values_.size();
    const bool isName = counted_.kind == CountedField::Kind::Name;
    const std::string_view text = textOf(*payload);
    if (!schemas.mayNeedDecoding(record, part)) {
        if (!mayBeginJsonContainer(text)) {
            return true;
        }
        // "a.b" can also be the name of one member, so its absence as a path decides nothing.
        const bool isSettled =
            !quotedName_.empty() && isSearchableJson(text) &&
            findScalarsInJson(text, path_, quotedName_, isName ? PathStart::AnyDepth : PathStart::Root, values_) &&
            (values_.size() > earlier || !isName || path_.size() == 1 ||
             text.find(counted_.field.path.front()) == std::string_view::npos);
        if (isSettled) {
            return true;
        }
        values_.resize(earlier);
    }

    addDecoded(part, schemas, record, path_);
    if (path_ != counted_.field.path) {
        addDecoded(part, schemas, record, counted_.field.path);
    }
    return values_.size() > earlier || !hasUnreadableFields(schemas, record, part, *payload);
}

void FieldValueReader::addDecoded(RecordPart part, const SchemaDecoder& schemas, const Record& record,
                                  std::span<const std::string> path)
{
    // An array is visited as a whole, and then each of its elements. Only those count.
    bool followsArray = false;
    const auto take = [&](std::string_view text) {
        if (followsArray) {
            values_.pop_back();
        }
        addCopy(text);
        followsArray = text.starts_with('[') && text != "[]" && treeOfJson(text).has_value();
        return false;
    };
    const bool isName = counted_.kind == CountedField::Kind::Name;
    schemas.anyField(record, part, path, take, isName ? PathStart::AnyDepth : PathStart::Root);
}

} // namespace core
