#pragma once
// Files that the user asks for are written in a job that outlasts the page, and never into the opened directory. The
// banner tells how it ended.

#include "core/base/byte_cursor.h"
#include "core/base/run_context.h"
#include "ui/document/view.h"

namespace ui {

/// Writes bytes as the whole content of the file.
using FileWriter = std::function<core::Status(core::Bytes)>;
/// Runs in the job, and hands the content to the writer.
using FileSource = std::function<core::Status(const FileWriter&, const core::RunContext&)>;

void exportFile(const ViewContext& context, const QString& file, const QString& title, const FileSource& source,
                const QString& caveat = {});
/// Asks for the file first. `name` is the one that it suggests.
void askToSaveBytes(const ViewContext& context, QWidget* parent, const QString& name, const FileSource& source);

} // namespace ui
