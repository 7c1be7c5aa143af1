#pragma once
// The question whether the brokers crashed, as the pages ask it.

#include <QString>

#include "core/diagnosis/incidents/assessment.h"

namespace ui {

class Document;

/// Whether the brokers crashed. Null if there is no such question, or the user has answered it.
std::shared_ptr<const core::SourceQuestion> openQuestionOf(const Document& document);
/// What a page says first if it predicts a startup or leads to a repair. Empty unless the question is open.
QString openQuestionLine(const Document& document);

} // namespace ui
