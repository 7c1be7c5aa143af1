#pragma once
// The selected record, taken apart: Kafka's fields, and the fields in its key and value.

#include <QString>

#include <memory>
#include <optional>

#include "core/format/field.h"
#include "core/format/values/value_tree.h"
#include "core/records/query/inspect.h"
#include "core/records/query/record_field.h"
#include "core/storage/internal_topics/internal_record.h"

namespace core {
class RecordStream;
}

namespace ui {

struct PayloadContent {
    core::RecordField::Part part = core::RecordField::Part::Value;
    std::uint64_t length = 0;
    core::ValueTree tree = {};             // its positions count as those of RecordContent::record do
    core::FormattedValue readable = {};    // only if the tree has no root
    std::optional<std::string> guess = {}; // likewise; see core/records/query/serde_guess.h
};

/// What a record of one of Kafka's own topics says.
struct InternalText {
    QString kind; // "OffsetCommit"
    core::Text sentence;
};

struct RecordContent {
    std::int64_t number = 0; // in its batch
    core::Field record = {}; // positions count in the file, or in the stream of a compressed batch
    PayloadContent key = {};
    PayloadContent value = {};
    std::optional<InternalText> internal = {};           // of a record of an internal topic
    std::optional<core::ValueField> internalFields = {}; // their positions count as those of `record` do

    /// The smallest field of the key or value that holds these bytes, or null.
    const core::ValueField* valueFieldAt(std::uint64_t pos, std::uint64_t length) const;
    /// The way to that field, such as "value.customer.tier". Empty if there is none.
    QString pathAt(std::uint64_t pos, std::uint64_t length) const;
};

/// Null if the stream has no such record. It may read schemas, so call it in a job.
std::shared_ptr<const RecordContent> readRecordContent(const core::RecordStream& stream, std::int64_t number,
                                                       const core::InternalDecoder& decoder);

/// The child of a record or a header that has this name in Kafka's format. Null if it is absent, as a null key is.
const core::Field* childNamed(const core::Field& parent, std::string_view name);

} // namespace ui
