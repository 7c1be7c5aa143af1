#include "ui/overview/inventory_colours.h"

#include <cmath>

namespace ui {

QColor blendedWithBase(Tint tint, double strength)
{
    const QColor base = Tints::current().color(Tint::Base);
    const QColor full = Tints::current().color(tint);
    const auto blend = [strength](int from, int to) {
        return static_cast<int>(std::lround(from + (to - from) * strength));
    };
    return {blend(base.red(), full.red()), blend(base.green(), full.green()), blend(base.blue(), full.blue())};
}

} // namespace ui
