#pragma once
// Sentences about the files that a plan changes.

#include "core/change/plan.h"

namespace core {

/// Returns "1 file changes." or its plural.
Text fileChangesSentence(std::size_t files);

/// Returns the sentence that follows fileChangesSentence(), and says that these files are backed up.
Text backupSentence(std::size_t files);

/// Returns "Rebuild the offset index from the log.", and on request the sentence that says why.
Text stepSentences(const PlanStep& step, bool givesReason);

} // namespace core
