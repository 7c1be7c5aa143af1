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
QPixmap glyph(Look look, int size, qreal dpr); // shape with letter
QIcon glyphIcon(Look look);

/// Where the label of a problem names another harm than the severity's letter does, its glyph follows the label.
enum class ProblemMark : std::uint8_t { OfSeverity, Blocked, RiskOfLoss, Question };
QPixmap problemGlyph(Look look, ProblemMark mark, int size, qreal dpr);

struct ProblemSign {
    Look look = Look::Info;
    ProblemMark mark = ProblemMark::OfSeverity;
};
ProblemSign signOf(const core::ProblemLabel& label);

} // namespace ui
