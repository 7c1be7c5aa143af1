#pragma once
// The figures of a report are SVG. That of a pin holds one picture of the window. All of this works on any thread.

#include <QImage>

#include <string>

namespace ui {

std::string figureOfPicture(const QImage& picture);
/// Whether this is all that figureOfPicture() writes, around a PNG of a size that can be drawn.
bool isFigureOfPicture(const std::string& svg);

/// On white paper, whatever the theme.
QImage figureImage(const std::string& svg, int width);
/// For any figure of a report.
void drawFigure(QPainter& painter, const std::string& svg, const QRectF& area);

} // namespace ui
