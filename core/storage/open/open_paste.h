#pragma once
// Text that was sent in place of a .log file: its bytes in hex or base64, or what kafka-dump-log made of them.

#include "core/storage/open/open.h"

namespace core {

/// A paste as a read-only segment; an error for text that cannot stand for one; nothing for any other file.
std::optional<Result<Opened>> openPastedFile(const Directory& folder, const std::string& name);

/// The same for a pipe or file, which is only read if the result is not empty.
std::optional<Result<Opened>> openPastedStream(int fd, const std::string& name, const RunContext& context);

/// Whether the next bytes of a pipe or file begin like a paste. They are left to be read.
bool continuesWithPaste(int fd, const RunContext& context);

} // namespace core
