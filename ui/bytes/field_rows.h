#pragma once
// What the Fields panel lists. The bytes nest a record in its batch and its key between two lengths, but people look
// for the key, the value and the headers first. So a record's rows are these, with Kafka's own fields folded away
// under "Batch" and "Record header". Anything else is listed as its bytes nest it.

#include <QString>

#include <memory>
#include <optional>
#include <vector>

#include "core/format/field.h"
#include "core/records/query/record_field.h"
#include "ui/bytes/hex_cache.h"
#include "ui/widgets/tints.h"

namespace core {
class MatchFinder;
struct ValueField;
} // namespace core

namespace ui {

class Document;
struct PayloadContent;
struct Unit;

/// A row points into the unit or the tree that it was made of.
struct FieldRow {
    enum class Role : std::uint8_t {
        Format,       // a field of Kafka's format, shown with its position
        Batch,        // the heading of the batch's fields
        RecordHeader, // the heading of the record's own fields
        Content,      // the key, the value, the headers, or a field in them
        Omitted       // stands for the fields that a shortened tree lacks
    };

    Role role = Role::Format;
    const core::Field* field = nullptr;          // null for a field inside a key or value
    const core::ValueField* content = nullptr;   // set where the row shows a decoded field
    const PayloadContent* payload = nullptr;     // set on the rows "key" and "value"
    ByteSpan span = {};                          // its length is 0 if the row has no bytes
    bool inStream = false;                       // `span` counts in the decompressed stream
    std::uint64_t origin = 0;                    // what the shown position is relative to
    QString name = {};                           // empty: that of `field` or `content`
    std::optional<QString> summary = {};         // in place of the value
    QString stored = {};                         // beside a value that is converted
    QString storedType = {};                     // likewise
    std::optional<Look> look = {};               // in place of the colour of its kind
    std::optional<core::RecordField> named = {}; // how filters and columns know it
    bool isOpenAtFirst = false;
    std::vector<FieldRow> children = {};
};

/// `field` with all fields in it.
FieldRow rowOfField(const core::Field& field, std::uint64_t origin, bool inStream = false);

std::vector<FieldRow> rowsOfUnit(const Unit& unit, const Document& document);

/// The whole content of a row as a filter compares it. Nothing if the row has only a part of it, or other fields.
std::optional<std::string> contentOfRow(const FieldRow& row);

/// One line for a decoded field: a scalar, the size of an array, or the first members of an object.
QString valueFieldText(const core::ValueField& field);

/// The bytes of the unit's record that a filter has matched. They count as the record's positions do.
std::vector<ByteSpan> matchedSpans(const Unit& unit, const core::MatchFinder& finder);

} // namespace ui
