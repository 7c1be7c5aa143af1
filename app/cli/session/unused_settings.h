#pragma once
// `check` reports the lines of a settings file that cannot be used. A command that makes no assessment must tell them
// too, or its answer would silently rest on Kafka's defaults.

#include "app/cli/session/cli_session.h"
#include "core/case/case.h"

namespace app {

/// Tells the values with which Kafka does not start, in the words of `check`.
void noteInvalidSettings(Session& session, const core::CaseEvidence& evidence);

/// Tells the names in the broker's file that Kafka ignores, and the settings of which it has no one value.
void noteIgnoredSettings(Session& session, const core::Case& subject, const core::Broker& broker);

/// The settings that the broker's file has, but without a usable value.
std::vector<std::string> settingsWithoutValue(const core::Case& subject, const core::Broker& broker);

} // namespace app
