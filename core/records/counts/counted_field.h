#pragma once
// What records are counted by, and the values that a record has for it.

#include <deque>

#include "core/records/query/record_field.h"
#include "core/records/query/record_list.h"

namespace core {

struct CountedField {
    enum class Kind : std::uint8_t {
        Field, // the whole key or value, a path from the root of one, or a header
        Name,  // as in a filter: a header, or a path that starts at any depth of the value or the key
        Producer,
        Partition
    };
    Kind kind = Kind::Partition;
    RecordField field = {}; // of a Name, the path has that name as its only step

    /// Whether its values are contents of the records, and so as private as those.
    bool isContent() const { return kind == Kind::Field || kind == Kind::Name; }
    friend bool operator==(const CountedField&, const CountedField&) = default;
};

/// For "key", "value", "producer", "partition", "header.source", "value.customer.id", or any other name.
CountedField countedFieldNamed(std::string_view name);

/// Keeps its buffers from record to record, so each thread has its own.
class FieldValueReader {
public:
    FieldValueReader(CountedField counted, const RecordList& list);

    /// The different values of the record of this entry, which are several if an array has the field. They are valid
    /// until the next call.
    std::span<const std::string_view> valuesOf(const ListEntry& entry);
    /// The records so far without a value whose key or value could not be decoded.
    std::int64_t undecoded() const { return undecoded_; }

private:
    void addHeaders(const Record& record);
    void addWhole(RecordPart part, const SchemaDecoder& schemas, const Record& record);
    /// Returns false if the key or value could not be decoded.
    bool addFields(RecordPart part, const SchemaDecoder& schemas, const Record& record);
    void addDecoded(RecordPart part, const SchemaDecoder& schemas, const Record& record,
                    std::span<const std::string> path);
    void addCopy(std::string_view text) { values_.emplace_back(copies_.emplace_back(text)); }

    const CountedField counted_;
    const RecordList& list_;
    std::vector<std::string> path_;
    std::string quotedName_; // of the last step; empty if its bytes cannot be searched for
    std::vector<std::string_view> values_;
    std::deque<std::string> copies_; // of the values that are not in the record as they are
    std::int64_t undecoded_ = 0;
};

} // namespace core
