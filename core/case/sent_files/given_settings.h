#pragma once
// Reads a file that the user gave for its settings, with --config-file or in the window. A deployment file says the
// same this way as among the paths of a case.

#include "core/storage/settings/settings.h"

namespace core {

struct GivenSettingsFile {
    std::size_t used = 0;           // the log settings in it
    std::vector<Error> unread = {}; // placeholders whose values are not in the file
};

/// Values that are already given stay. An invalid value is an error.
Result<GivenSettingsFile> readGivenSettings(Settings& settings, const std::string& path, std::string_view content);

} // namespace core
