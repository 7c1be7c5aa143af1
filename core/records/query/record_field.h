#pragma once
// A field of a record's key, value or headers: how a filter names it, and what it holds in a record.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace core {

class SchemaDecoder;
struct Record;

struct RecordField {
    enum class Part : std::uint8_t { Key, Value, Header };

    Part part = Part::Value;
    /// Member names and array indexes from the root; empty for the whole key or value. For a header, its name.
    std::vector<std::string> path = {};

    friend bool operator==(const RecordField&, const RecordField&) = default;
};

/// "customer.address.city" for a field of the value, "key.id" for one of the key, and the bare name of a header.
std::string titleOfField(const RecordField& field);

/// The condition that the field has this content, such as `customer.tier: gold`. A string comes without quotes and
/// escapes. Empty if no filter can name the field.
std::string fieldEqualsFilter(const RecordField& field, std::string_view content);

/// The search `typed` with one more condition that must hold, or with `exclude` must not hold.
std::string extendedSearch(std::string_view typed, const std::string& condition, bool exclude);

/// Of a field that is converted, such as a date that is stored as a number.
enum class ContentForm : std::uint8_t { Converted, Stored };

/// The content in `record`, cut after about `maxBytes`. The elements of an array on the path are joined with commas.
std::optional<std::string> contentOfField(const RecordField& field, const SchemaDecoder& schemas, const Record& record,
                                          std::size_t maxBytes, ContentForm form = ContentForm::Converted);

} // namespace core
