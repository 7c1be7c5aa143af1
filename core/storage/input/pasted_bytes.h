#pragma once
// Bytes that were pasted into a ticket or a chat as text.

#include <string_view>
#include <vector>

#include "core/io/directory.h"

namespace core {

inline constexpr std::size_t kMaxPastedBytes = std::size_t{16} << 20; // of the text, and of what it stands for

/// The bytes of plain hex, a C array, the output of xxd, hexdump, od -Ax, Wireshark or a hex editor, or a batch in
/// base64 or as a literal. Comments, prompts and Markdown fences are skipped, and the text may be cut off. Empty for
/// anything else.
std::vector<std::byte> pastedBytes(std::string_view text);
/// The first lines of the text are the beginning of a batch in one of those forms.
bool beginsLikePaste(std::string_view text);
/// For a text that does not begin so: it has a batch behind other words, or hex that is no batch.
bool hasPastedBytes(std::string_view text);

/// The first fields are plausible for an entry of a .log file, of which the rest may be missing.
bool beginsLikeBatch(Bytes bytes);

/// What kafka-dump-log prints. It describes batches, but their bytes cannot be made from it.
bool isDumpText(std::string_view text);

/// A read-only folder whose only file has these bytes. `folderPath` is for people.
std::shared_ptr<const Directory> pastedFolder(std::string folderPath, DirEntry file, std::vector<std::byte> bytes);

} // namespace core
