#include "ui/pins/figure_picture.h"

#include <QBuffer>
#include <QImageReader>
#include <QPaintEngine>
#include <QPainter>
#include <QRegularExpression>
#include <QSvgRenderer>

#include <algorithm>
#include <fmt/format.h>

namespace ui {

namespace {

/// A report stretches a figure to the width of its page. A narrower picture gets room beside it instead.
constexpr int kLeastFigureWidth = 900;
constexpr int kMostFigureSide = 4096; // in points. A picture has up to two pixels for each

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

bool isFigureOfPicture(const std::string& svg)
{
    static const QRegularExpression head(QStringLiteral(
        R"(^<svg xmlns="http://www\.w3\.org/2000/svg" xmlns:xlink="http://www\.w3\.org/1999/xlink" )"
        R"re(viewBox="0 0 ([1-9]\d{2,3}) ([1-9]\d{0,3})" role="img"><image width="[1-9]\d{0,3}" height="\2" )re"
        R"(xlink:href="data:image/png;base64,)"));
    constexpr std::size_t kLongestHead = 300;
    constexpr std::string_view kTail = R"("/></svg>)";

    const QRegularExpressionMatch found = head.match(QString::fromStdString(svg.substr(0, kLongestHead)));
    const int width = found.captured(1).toInt();
    if (!found.hasMatch() || !svg.ends_with(kTail) || width > kMostFigureSide || found.captured(2).toInt() > width) {
        return false;
    }

    const QByteArray encoded = QByteArray::fromStdString(svg).sliced(found.capturedEnd()).chopped(kTail.size());
    auto decoded = QByteArray::fromBase64Encoding(encoded, QByteArray::AbortOnBase64DecodingErrors);
    QBuffer png(&*decoded);
    const QSize pixels = decoded ? QImageReader(&png, "png").size() : QSize();
    return !pixels.isEmpty() && std::max(pixels.width(), pixels.height()) <= 2 * kMostFigureSide;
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

QImage figureImage(const std::string& svg, int width)
{
    QSvgRenderer renderer;
    if (svg.empty() || !renderer.load(QByteArray::fromStdString(svg)) || renderer.viewBoxF().isEmpty()) {
        return {};
    }
    const int margin = width / 50;
    const QSizeF shape = renderer.viewBoxF().size();
    const QSizeF size = shape * ((width - 2 * margin) / shape.width());

    QImage image(width, qRound(size.height()) + 2 * margin, QImage::Format_ARGB32_Premultiplied);
    image.fill(Qt::white);
    QPainter painter(&image);
    drawFigure(painter, svg, QRectF(QPointF(margin, margin), size));
    painter.end();
    return image;
}

} // namespace ui
