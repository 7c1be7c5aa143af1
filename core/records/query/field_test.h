#pragma once
// A test of a filter on a field: value.customer.name = "Li", key.id > 5, traceId contains b77.

#include "core/format/values/schema_decoder.h"
#include "core/records/query/field_condition.h"
#include "core/records/query/record_field.h"

namespace core {

/// "items", "0" and "sku" for items[0].sku.
std::vector<std::string> stepsOfPath(std::string_view name);
/// Whether `payload`, the key or value, cannot be decoded. Plain text or a binary number has no fields to miss.
bool hasUnreadableFields(const SchemaDecoder& schemas, const Record& record, RecordPart part, Bytes payload);

class FieldTest {
public:
    /// Ordered so that the best result of several parts is the largest.
    enum class Result : std::uint8_t {
        Fails,
        Unreadable, // the key or value has fields, but is too large, nested too deeply, or cannot be decoded
        Passes
    };

    /// Whether `name` is "key." or "value." and a path. Such a path starts at the root of that part.
    static bool namesPart(std::string_view name);

    /// Any other name is that of a header, or a path that starts at any depth of the value or the key. A header
    /// can also have "header." or "headers." before its name.
    FieldTest(std::string_view name, FieldCondition condition);

    const std::string& name() const { return name_; }
    Result test(const SchemaDecoder& schemas, const Record& record) const;
    /// Whether a record passes because this field of it has this content.
    bool holdsFor(const RecordField& field, std::string_view content) const;

private:
    using Path = std::vector<std::string>;

    Result testPart(RecordPart part, const SchemaDecoder& schemas, const Record& record) const;
    Result testJson(RecordPart part, const SchemaDecoder& schemas, const Record& record,
                    std::span<const Path> paths) const;
    Result testDecoded(RecordPart part, const SchemaDecoder& schemas, const Record& record) const;
    bool namesHeader(std::string_view key) const { return key == name_ || key == headerName_; }
    bool passesInHeaders(const Record& record) const;
    bool mayPassIn(std::string_view json) const;

    std::string name_;
    std::string headerName_;
    FieldCondition condition_;
    std::optional<RecordPart> part_;    // nothing: the value, the key and the headers
    std::vector<Path> paths_;           // a.b is a path of two steps, and can also be the name of one member
    std::vector<Path> pathsInEnvelope_; // of Connect, where a path may leave out "payload"
    bool hasPlainName_ = false;         // JSON needs no escape for it
    bool mayAcceptConverted_ = false;
    std::string scalarName_; // of the field, if only a scalar of that name can pass
    // JSON without escapes passes only if it contains this text, and a member with this name and accepted content.
    std::string requiredText_;
    std::string requiredMember_;  // in quotes
    bool isMemberEnough_ = false; // JSON that has such a member anywhere passes
};

} // namespace core
