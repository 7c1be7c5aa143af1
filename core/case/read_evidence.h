#pragma once
// Adds what is behind a path that the user gave, or on standard input, to the evidence.

#include "core/case/case_evidence.h"

namespace core {

// For `check` and the other commands that take data too. The content decides whether a text is evidence.

/// Adds a file or a named pipe, which may be compressed. Returns false, without a change to `evidence`, if it is no
/// evidence or cannot be opened. The caller then tries the path as data, and reports the error of that. A pipe has been
/// read from by then.
bool addEvidenceFile(CaseEvidence& evidence, const std::string& path, const RunContext& context);
/// Does the same for plain text on standard input, which it then has consumed.
Status addPipedEvidence(CaseEvidence& evidence, int fd, const RunContext& context);

// For `explain`, which is given only logs. Any text is taken for a log.

/// Adds a file or a named pipe, or searches a folder or an archive. A log that is only partly readable is added, and
/// is listed in CaseEvidence::unread too.
Status addLogs(CaseEvidence& evidence, const std::string& path, const RunContext& context);
/// Does the same for an open pipe. `name` is what messages call it.
Status addPipedLogs(CaseEvidence& evidence, int fd, const std::string& name, const RunContext& context);

/// Stands for the file name of what addPastedText() adds.
inline constexpr const char* kPastedSource = "pasted";

/// Adds lines that the user has typed or pasted. The files of the case then answer them
/// (core/diagnosis/answer_types/log_answer.h).
void addPastedText(CaseEvidence& evidence, std::string_view text);

} // namespace core
