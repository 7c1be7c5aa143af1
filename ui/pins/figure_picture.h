#pragma once
// The figures of a report are SVG. That of a pin holds one picture of the window. All of this works on any thread.

#include <QImage>

#include <string>

namespace ui {

std::string figureOfPicture(const QImage& picture);
/// For any figure of a report.
void drawFigure(QPainter& painter, const std::string& svg, const QRectF& area);

} // namespace ui
