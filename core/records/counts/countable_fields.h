#pragma once
// What the records of a list can be counted by, as far as the first of them show it.

#include "core/records/counts/counted_field.h"

namespace core {

struct CountableFields {
    std::vector<CountedField> all = {}; // the key, the producer and the partition, then headers, then fields
    CountedField suggested = {};        // the first header or field with only a few values, or else the key
};

CountableFields countableFieldsOf(const RecordList& list, const RunContext& context);

} // namespace core
