#pragma once
// Bytes as text for the clipboard.

#include <QString>

#include "core/base/byte_cursor.h"
#include "ui/bytes/byte_fetch.h"
#include "ui/document/view.h"

namespace ui {

inline constexpr std::uint64_t kMostCopied = std::uint64_t{16} << 20;

enum class CopyForm { Hex, Text, CArray };

/// Hex: "00 1F A2", 16 bytes a line. Text: the bytes as UTF-8; what is none becomes \xNN. C array: a definition.
QString copiedBytes(core::Bytes bytes, CopyForm form);
/// Puts at most kMostCopied bytes on the clipboard, in a job.
void copyBytes(const ViewContext& context, QObject* owner, const ByteSource& source, const ByteSpan& span,
               CopyForm form);
/// Hands the same text to `use`. If the bytes cannot be read, the banner says so instead.
void useBytes(const ViewContext& context, QObject* owner, const ByteSource& source, const ByteSpan& span, CopyForm form,
              const std::function<void(const QString&)>& use);

} // namespace ui
