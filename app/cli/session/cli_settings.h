#pragma once
// Settings of a topic and its broker from the options --config and --release.

#include "app/cli/session/cli_session.h"
#include "core/broker/startup/start.h"
#include "core/diagnosis/check_partition/check.h"
#include "core/storage/settings/settings.h"

namespace app {

/// Nothing after a usage failure, which has been told.
std::optional<core::Settings> settingsOf(Session& session);

/// Reports assumptions about unit and time zone. Nothing after a usage failure, which has been reported.
std::optional<core::TimestampMs> readTimeOption(Session& session, const std::string& option, const std::string& text);

/// Fills in --now, where it was given. False after a usage failure, which has been told.
bool readNow(Session& session, std::optional<core::TimestampMs>& now);

// What the words of --depth and --start mean; others are refused before.
std::optional<core::Depth> depthOf(const std::string& name);
core::StartOptions::Kind startKindOf(const std::string& name);

} // namespace app
