#pragma once
// Reads a server.properties. A bad line never hides the others.

#include "core/case/settings/settings_files.h"

namespace core {

/// Notes what Kafka makes of the encoding. `saved` is the file as it is on disk, and `file.text` is decoded already.
void judgeEncoding(SettingsFile& file, std::string_view saved);

/// Adds the file with its settings and its mistakes, unless it merely lay in a folder and no broker would read it. The
/// caller has set `source`, `text` and `named`. Returns what could not be read.
std::vector<Error> addPropertiesFile(SettingsEvidence& evidence, SettingsFile file);

} // namespace core
