#pragma once
// A download that needs a login, or whose link has expired, saves the server's reply under the name of the file.

#include "core/base/byte_cursor.h"
#include "core/base/result.h"

namespace core {

/// Enough for isWebPage().
inline constexpr std::size_t kWebPageHeadBytes = 4'096;

/// Whether a file begins like HTML, or like the error of an object store or an API. No file of Kafka's does.
bool isWebPage(Bytes file);

Error failedDownloadError(const std::string& path);

} // namespace core
