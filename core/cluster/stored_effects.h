#pragma once
// Reads back what a host's check has simulated about consumers.

#include <memory>

#include "core/broker/fetch/fetch_effect.h"
#include "core/cluster/untrusted_json.h"

namespace core {

/// `json` is the member "consumers" of a finding. Null if it is absent, or has an effect that is not understood.
std::shared_ptr<const ConsumerEffects> storedConsumerEffects(const JsonNode& json);

} // namespace core
