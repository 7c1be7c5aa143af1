#pragma once
// A faulty write can put the bytes of a record into any file. What findings and reports repeat of a file must not give
// them away, because people forward those as free of record content.

#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/text.h"

namespace core {

/// Whether the 8 bytes of this number are mostly printable characters, which those of no offset or ID are.
bool spellsText(std::int64_t number);
/// The same for a value in a sentence. Times in nanoseconds, a mistake of some producers, do not count.
bool spellsText(const TextArg& value);
/// Whether this is the value of a 4-byte field in which all bytes are printable characters.
bool spellsFourCharacters(std::int64_t field);

/// Escapes a cluster, node or directory ID. Kafka accepts any text there, so one that looks like a part of a record is
/// replaced by its checksum, which still tells it from others.
std::string shownIdentifier(std::string_view id);

} // namespace core
