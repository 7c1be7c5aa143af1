#pragma once
// Options for the commands that Seglens prints for the user to run, quoted for a shell. Each begins with a space, so
// that they can be appended to a command.

#include "core/case/case.h"

namespace core {

/// Returns " --name value", or an empty string if there is no value.
std::string optionWords(const std::string& name, const std::string& value);

/// Returns --release, --config and --config-file for what the user gave. Settings from the cluster metadata are left
/// out, because the command reads that itself.
std::string settingWords(const Settings& settings);

/// Returns what a value of --source states. Any other text, such as an empty one, states nothing.
StartOptions::Source statedSource(std::string_view value);
/// Returns the option --source, or nothing if the user has not stated one.
std::string sourceWords(StartOptions::Source source);

/// Returns the options that give Case::peerCopies() to `check`, and to `repair`.
std::string peerCopyWordsOfCheck(const Case& subject);
std::string peerCopyWordsOfRepair(const Case& subject);

} // namespace core
