#pragma once
// The fields that the user chose as columns of the record list, remembered for each topic.

#include <vector>

#include "core/records/query/record_field.h"

namespace ui {

inline constexpr std::size_t kMostFieldColumns = 12;

std::vector<core::RecordField> storedFieldColumns(const std::string& topic);
void storeFieldColumns(const std::string& topic, const std::vector<core::RecordField>& fields);

} // namespace ui
