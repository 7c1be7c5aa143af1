#pragma once
// The box below a row of bytes that explains one field. Its steps stand side by side, or below each other where the
// window is narrow.

#include <QColor>
#include <QRect>
#include <QString>

#include <vector>

#include "core/report/bytes/field_explanation.h"

class QPainter;

namespace ui {

inline constexpr int kSpaceAroundBox = 9;

/// A frame in `area` that leaves kSpaceAroundBox above and below it, and points up at `pointerX`.
void drawPointingBox(QPainter& painter, const QRect& area, int pointerX, const QColor& line, const QColor& ground);

class ExplanationBox {
public:
    ExplanationBox(core::FieldExplanation explanation, int width);

    /// With the space above and below it.
    int height() const { return height_; }
    /// `pointerX`: where the field's bytes are.
    void paint(QPainter& painter, QPoint topLeft, int pointerX) const;
    /// All of it as one paragraph, for screen readers.
    QString text() const;

private:
    static int widthOfStep(const core::ExplanationStep& step);
    void paintStep(QPainter& painter, std::size_t number, const QRect& box) const;

    core::FieldExplanation explanation_;
    int width_;
    int height_ = 0;
    QRect meaning_;
    std::vector<QRect> steps_;
};

} // namespace ui
