#include "ui/pins/figure_picture.h"

#include <QBuffer>
#include <QPaintEngine>
#include <QPainter>
#include <QSvgRenderer>

#include <algorithm>
#include <fmt/format.h>

namespace ui {

namespace {

/// A report stretches a figure to the width of its page. A narrower picture gets room beside it instead.
constexpr int kLeastFigureWidth = 900;

} // namespace

std::string figureOfPicture(const QImage& picture)
{
    QBuffer png;
    png.open(QIODevice::WriteOnly);
    picture.save(&png, "PNG");

    const QSize size = picture.deviceIndependentSize().toSize();
    const int width = std::max({size.width(), size.height(), kLeastFigureWidth});
    return fmt::format(R"(<svg xmlns="http://www.w3.org/2000/svg" xmlns:xlink="http://www.w3.org/1999/xlink" )"
                       R"(viewBox="0 0 {0} {2}" role="img">)"
                       R"(<image width="{1}" height="{2}" xlink:href="data:image/png;base64,{3}"/></svg>)",
                       width, size.width(), size.height(), png.data().toBase64().toStdString());
}

void drawFigure(QPainter& painter, const std::string& svg, const QRectF& area)
{
    if (svg.empty()) {
        return;
    }
    QSvgRenderer renderer(QByteArray::fromStdString(svg));
    painter.setRenderHints(QPainter::SmoothPixmapTransform | QPainter::LosslessImageRendering);
    const bool holdsPicture = svg.find("<image ") != std::string::npos;
    if (!holdsPicture || painter.paintEngine()->type() != QPaintEngine::Raster) {
        renderer.render(&painter, area);
        return;
    }

    // A painter skips pixels when it reduces a picture to less than half, and so breaks the text. Scaling averages.
    QImage whole(2 * renderer.viewBox().size(), QImage::Format_ARGB32_Premultiplied);
    whole.fill(Qt::transparent);
    QPainter onWhole(&whole);
    renderer.render(&onWhole);
    onWhole.end();
    const QSize pixels = painter.deviceTransform().mapRect(area).size().toSize();
    painter.drawImage(area, whole.scaled(pixels, Qt::IgnoreAspectRatio, Qt::SmoothTransformation));
}

} // namespace ui
