#pragma once
// The look of the window's controls: Fusion drawn flat, in the colours of Tints, with a focus ring of 2 px.
// A QPushButton with the dynamic property "primary" is the one to press first. With "destructive" as well, it has the
// colour of a loss.

#include <QProxyStyle>

namespace ui {

class ShellStyle final : public QProxyStyle {
    Q_OBJECT
public:
    ShellStyle();

    void drawPrimitive(PrimitiveElement element, const QStyleOption* option, QPainter* painter,
                       const QWidget* widget) const override;
    void drawControl(ControlElement element, const QStyleOption* option, QPainter* painter,
                     const QWidget* widget) const override;
    void drawComplexControl(ComplexControl control, const QStyleOptionComplex* option, QPainter* painter,
                            const QWidget* widget) const override;
    QRect subElementRect(SubElement element, const QStyleOption* option, const QWidget* widget) const override;
    QRect subControlRect(ComplexControl control, const QStyleOptionComplex* option, SubControl part,
                         const QWidget* widget) const override;
    using QProxyStyle::polish;
    void polish(QWidget* widget) override;
    int pixelMetric(PixelMetric metric, const QStyleOption* option, const QWidget* widget) const override;
    int styleHint(StyleHint hint, const QStyleOption* option, const QWidget* widget,
                  QStyleHintReturn* result) const override;
    QSize sizeFromContents(ContentsType type, const QStyleOption* option, const QSize& size,
                           const QWidget* widget) const override;
};

/// Sets the style of the whole program. Palette and fonts: applyTheme(), applyFonts().
void applyStyle();

} // namespace ui
