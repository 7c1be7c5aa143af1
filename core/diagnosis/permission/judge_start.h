#pragma once
// The rules of the permission to start.

#include <functional>
#include <span>
#include <vector>

#include "core/diagnosis/catalogue/finding.h"
#include "core/diagnosis/permission/start_facts.h"

namespace core {

/// A server log still shows a failure after its cause is gone, and only the next start can end that. So the steps,
/// which have dealt with the cause by then, leave such failures out.
enum class LoggedFailures : std::uint8_t { Count, Ignore };

/// A choice of findings. A broker can have tens of thousands, so they are not copied.
using FindingRefs = std::vector<std::reference_wrapper<const Finding>>;
FindingRefs refsTo(std::span<const Finding> findings);

/// Judges each stopped broker. `findings` are those of all brokers.
StartPermission judgeStart(const StartFacts& facts, const FindingRefs& findings,
                           LoggedFailures logged = LoggedFailures::Count);

} // namespace core
