#pragma once
// The glyph beside the label of a problem. Its shape and colour are those of the severity. Where the label names
// another harm than the severity's letter does, the glyph follows the label.

#include <QPixmap>

#include "ui/look/tints.h"

namespace core {
struct Incident;
}

namespace ui {

enum class ProblemMark : std::uint8_t { OfSeverity, Blocked, RiskOfLoss, Question };

ProblemMark markOfIncident(const core::Incident& incident);
QPixmap problemGlyph(Look look, ProblemMark mark, int size, qreal dpr);

} // namespace ui
