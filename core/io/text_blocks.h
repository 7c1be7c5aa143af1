#pragma once
// A text of any size, block by block and in constant memory.

#include <functional>
#include <string>
#include <string_view>

#include "core/base/file_content.h"
#include "core/base/result.h"
#include "core/base/run_context.h"

namespace core {

/// Returns false to stop the reading.
using TextSink = std::function<bool(std::string_view block)>;

/// Decompresses what is compressed, and skips holes. After an error, `sink` has had all that could be read.
Status readTextBlocks(const FileContent& content, const std::string& name, const RunContext& context,
                      const TextSink& sink);

/// At most 512 of the next bytes of a pipe or file. It waits for them, but leaves them to be read.
std::string firstBytesOf(int fd, const RunContext& context);

/// Whether a pipe or file continues with plain text. It waits for the first bytes, but leaves them to be read.
bool continuesWithText(int fd, const RunContext& context);

/// Passes plain text from a descriptor to `sink`. What is compressed or an archive is returned instead, if it has at
/// most 256 MiB.
Result<FileContent> readPipedText(int fd, const std::string& name, const RunContext& context, const TextSink& sink);

} // namespace core
