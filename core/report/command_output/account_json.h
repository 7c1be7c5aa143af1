#pragma once
// An account as JSON.

#include "core/diagnosis/offsets/account.h"
#include "core/report/text/json_writer.h"

namespace core {

/// Members of an object: "sum" and "ranges".
void writeAccount(JsonWriter& json, const Account& account);
/// An object.
void writeAccountRange(JsonWriter& json, const AccountRange& range);

} // namespace core
