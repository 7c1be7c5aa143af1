#pragma once
// The rules of the permission to start.

#include <span>

#include "core/health/catalogue/finding.h"
#include "core/health/permission/start_facts.h"

namespace core {

/// A server log still shows a failure after its cause is gone, and only the next start can end that. So the steps,
/// which have dealt with the cause by then, leave such failures out.
enum class LoggedFailures : std::uint8_t { Count, Ignore };

/// Judges each stopped broker. `findings` are those of all brokers.
StartPermission judgeStart(const StartFacts& facts, std::span<const Finding> findings,
                           LoggedFailures logged = LoggedFailures::Count);

} // namespace core
