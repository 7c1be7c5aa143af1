#pragma once
// Control records that are no transaction markers, such as those of KRaft. txn_marker.h reads the markers.

#include "core/format/record.h"

namespace core {

/// Whether the record is a control record without a producer, whose key or value Kafka cannot parse. A type that Kafka
/// does not know is no fault.
bool isInvalidControlRecord(const BatchHeader& batch, const Record& record);

} // namespace core
