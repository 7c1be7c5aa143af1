#pragma once
// The fields of a record of an internal topic or of the metadata log, each with its place in the bytes.

#include <optional>

#include "core/format/values/value_tree.h"
#include "core/storage/internal_topics/internal_record.h"

namespace core {

/// The members "type", "version", "key" and "value" of appendDecodedJson(), without private content. `decoded` was read
/// from `record`, whose key and value lie in `origin`. Positions count from the start of `origin`.
std::optional<ValueField> internalRecordFields(const InternalRecord& decoded, const Record& record, Bytes origin);

} // namespace core
