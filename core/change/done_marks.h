#pragma once
// The partitions whose follow-up the user has marked as done: a file beside the journal, with one escaped name on each
// line. The journal itself is not written again, because its time tells when the change ended.

#include <set>
#include <string>

#include "core/base/file_content.h"
#include "core/base/result.h"

namespace core {

/// The names stay escaped.
std::set<std::string> parseDoneMarks(const FileContent& file);
/// There are none if the file cannot be read.
std::set<std::string> doneMarksBeside(const std::string& journalPath);

Status addDoneMark(const std::string& journalPath, const std::string& dir);

} // namespace core
