#pragma once
// The steps that a page may offer. While it is open whether the brokers crashed, none may start a broker or accept a
// loss.

#include <QString>

#include "core/diagnosis/incidents/assessment.h"

namespace ui {

class Document;

/// `incident` is one of `assessment`.
std::vector<core::Step> stepsToOffer(const core::Assessment& assessment, const core::CaseIncident& incident);

/// Whether the finding is a problem only if the brokers crashed, and the user has not said yet whether they did.
bool awaitsAnswer(const core::Assessment& assessment, const core::Finding& finding);

/// Whether the brokers crashed. Null if there is no such question, or the user has answered it.
std::shared_ptr<const core::SourceQuestion> openQuestionOf(const Document& document);
/// What a page says first if it predicts a startup or leads to a repair. Empty unless the question is open.
QString openQuestionLine(const Document& document);

} // namespace ui
