#pragma once
// A pasted error is a question to the open case. The case is checked with it, and the Overview shows the answer.

#include "ui/document/view.h"

namespace ui {

/// Returns false if the text has no known log message, or no case with data files is open. If the check has no answer
/// to the message, the help page of `widget`'s window explains it.
bool answerPastedLog(const ViewContext& context, const QString& text, QWidget& widget);

bool hasPastedAnswer(const Document& document);

} // namespace ui
