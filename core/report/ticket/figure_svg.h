#pragma once
// The figures of the evidence as SVG, in the subset that both browsers and Qt draw.

#include "core/report/evidence/figure.h"
#include "core/report/text/report_language.h"

namespace core {

std::string figureSvg(const Figure& figure, const std::string& title, const ReportLanguage& language);
/// The window's sign of a severity, whose shape tells it without colour.
std::string severitySignSvg(Severity severity, const std::string& title);

/// The colours that only figures use.
std::vector<ThemedColour> figureColours();

} // namespace core
