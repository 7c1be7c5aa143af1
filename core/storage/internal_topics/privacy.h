#pragma once
// What of a record of Kafka's own topics is not shown unless somebody asks for payloads (internal topics 6.4).

#include <string_view>

#include "core/storage/internal_topics/schema_reader.h"

namespace core {

/// Whether a broker or topic setting may hold a credential: it is a password, or Kafka does not know its name.
bool isSecretSetting(std::string_view name);

/// Whether `part`, a field of `of`, holds bytes that are private. Bytes that were read as a message are not, their
/// fields may be.
bool isPrivate(const PayloadValue& of, const PayloadValue& part);

} // namespace core
