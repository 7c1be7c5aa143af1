#pragma once
// Own line icons (resources/icons, 16 grid, currentColor) in the palette's text colour, and the severity glyphs.

#include <QIcon>
#include <QPixmap>

#include "ui/widgets/tints.h"

namespace core {
struct ProblemLabel;
}

namespace ui {

/// "open", "back", "log", "offset-index" ... (resources/icons).
QIcon icon(const QString& name, Tint tint = Tint::Text);
QPixmap glyph(Look look, int size, qreal dpr);
QIcon glyphIcon(Look look);

/// Where the label of a problem calls it a risk or a question, so does its glyph.
enum class ProblemMark : std::uint8_t { OfSeverity, RiskOfLoss, Question };
QPixmap problemGlyph(Look look, ProblemMark mark, int size, qreal dpr);

struct ProblemSign {
    Look look = Look::Info;
    ProblemMark mark = ProblemMark::OfSeverity;
};
ProblemSign signOf(const core::ProblemLabel& label);

} // namespace ui
