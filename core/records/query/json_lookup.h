#pragma once
// Tests a field of plain JSON with simdjson. SchemaDecoder::anyField() defines the answer, but it rewrites the whole
// value to get it. This gives the same answer in a fraction of the time, or none.

#include "core/format/values/schema_decoder.h"
#include "core/records/query/field_condition.h"

namespace core {

/// Most keys do not, and are spared the search of their bytes.
inline bool mayBeginJsonContainer(std::string_view text)
{
    return !text.empty() && (text[0] == '{' || text[0] == '[' || static_cast<unsigned char>(text[0]) <= ' ');
}

/// Whether a field at `path` meets the condition. No step of the path may need an escape in JSON.
/// Nothing if simdjson cannot tell: the JSON is invalid, large or deeply nested, it has an integer beyond 64 bits or
/// half a surrogate pair, or the answer depends on how a number, an object or an array is spelled.
std::optional<bool> lookUpInJson(std::string_view json, std::span<const std::string> path, PathStart start,
                                 const FieldCondition& condition);

/// False only if no member named `quotedName`, at any depth, meets the condition. It looks at the bytes behind each
/// occurrence of the name, and parses nothing else. Its answer is void if `json` has a backslash.
bool mayHaveAcceptedMember(std::string_view json, std::string_view quotedName, const FieldCondition& condition);

/// Adds the content of the fields at `path`, whose last step is `quotedName`, in the same quick way. Returns false if
/// that name also leads to an object or an array, or stands elsewhere, so that only the schema decoder can tell.
bool findScalarsInJson(std::string_view json, std::span<const std::string> path, std::string_view quotedName,
                       PathStart start, std::vector<std::string_view>& found);

} // namespace core
