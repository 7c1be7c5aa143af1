#pragma once
// Avro's JSON encoding, which Apicurio's serializer writes with avro.encoding=JSON. It wraps the branch of a union in
// an object, and has bytes as characters and times as numbers. So it is turned into the binary encoding, and then read
// like any other value.

#include <optional>
#include <string_view>
#include <vector>

#include "core/format/values/avro_types.h"

namespace core {

/// Nothing unless `json` is a value of `type`.
std::optional<std::vector<std::byte>> binaryOfAvroJson(const AvroType& type, std::string_view json);

} // namespace core
