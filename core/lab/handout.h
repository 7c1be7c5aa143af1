#pragma once
// A lesson as one HTML file to print or send: its texts, commands and diagrams.

#include "core/lab/lab.h"
#include "core/lab/lesson.h"

namespace core {

/// Without answers, a question shows the files as they are when it is asked, and the summary or solution is left out.
/// The speaker's notes give answers away, so they come only together with those.
enum class HandoutAnswers : std::uint8_t { With, Without, WithSpeakerNotes };

/// Plays the lesson from `start`. `language`: "en" or "zh_CN". The page has no script and refers to no other file.
Result<std::string> lessonHandout(const Lesson& lesson, const Lab& start, std::string_view language,
                                  HandoutAnswers answers, const RunContext& context);

} // namespace core
