// The order is worked out at each key, so it also holds for widgets that come late, or that a narrow window rearranges.
// The children of a widget are cut into rows wherever a gap runs through all of them, a row into columns, and so on.

#include "ui/widgets/tab_order.h"

#include <QApplication>
#include <QPainter>
#include <QScrollArea>

#include <algorithm>
#include <vector>

#include "ui/widgets/style_paint.h"

namespace ui {

namespace {

constexpr QLatin1StringView kFocusRingName("focusRing");

/// A child widget with the stops in it.
struct TabGroup {
    QRect box;
    QWidgetList stops;
};
using TabGroups = std::vector<TabGroup>;

/// Rows for Qt::Vertical, and otherwise columns.
std::vector<TabGroups> cutAtGaps(TabGroups groups, Qt::Orientation along)
{
    const auto boxOf = [along](const TabGroup& group) {
        const QRect& box = group.box;
        return along == Qt::Vertical ? std::pair(box.top(), box.bottom()) : std::pair(box.left(), box.right());
    };
    std::ranges::stable_sort(groups, {}, boxOf);

    std::vector<TabGroups> parts;
    int reached = 0;
    for (const TabGroup& group : groups) {
        const auto [first, last] = boxOf(group);
        if (parts.empty() || first > reached) {
            parts.emplace_back();
            reached = last;
        }
        parts.back().push_back(group);
        reached = std::max(reached, last);
    }
    return parts;
}

QWidgetList inReadingOrder(TabGroups groups)
{
    QWidgetList stops;
    for (const Qt::Orientation along : {Qt::Vertical, Qt::Horizontal}) {
        if (const std::vector<TabGroups> parts = cutAtGaps(groups, along); parts.size() > 1) {
            for (const TabGroups& part : parts) {
                stops += inReadingOrder(part);
            }
            return stops;
        }
    }

    // One lies over another, as a banner does.
    std::ranges::stable_sort(groups, {}, [](const TabGroup& each) { return std::pair(each.box.y(), each.box.x()); });
    for (const TabGroup& group : groups) {
        stops += group.stops;
    }
    return stops;
}

/// `start` counts as a stop, because a click or a page can give the focus to a widget that Tab passes over.
QWidgetList tabStopsWith(QWidget& widget, const QWidget* start)
{
    TabGroups groups;
    for (QWidget* const child : widget.findChildren<QWidget*>(Qt::FindDirectChildrenOnly)) {
        const bool isUsable = child->isVisible() && child->isEnabled() && !child->size().isEmpty();
        if (!isUsable || child->isWindow()) {
            continue;
        }
        if (const QWidgetList stops = tabStopsWith(*child, start); !stops.isEmpty()) {
            groups.push_back({child->geometry(), stops});
        }
    }

    QWidgetList stops = inReadingOrder(groups);
    const bool takesTab = (widget.focusPolicy() & Qt::TabFocus) != 0 && widget.focusProxy() == nullptr;
    if (takesTab || &widget == start) {
        stops.prepend(&widget);
    }
    return stops;
}

/// Lies over an area until the focus moves on. A button or a field shows the focus by itself, but an area may have no
/// current row, or no cursor in view.
class FocusRing : public QWidget {
public:
    explicit FocusRing(QWidget& area)
        : QWidget(&area)
    {
        setObjectName(kFocusRingName);
        setAttribute(Qt::WA_TransparentForMouseEvents);
        area.installEventFilter(this);
        connect(qApp, &QApplication::focusChanged, this, &QObject::deleteLater);
        fit();
        show();
    }

protected:
    bool eventFilter(QObject* /*area*/, QEvent* event) override
    {
        if (event->type() == QEvent::Resize) {
            fit();
        }
        return false;
    }

    void paintEvent(QPaintEvent* /*event*/) override
    {
        QPainter painter(this);
        drawFocus(&painter, rect(), /*onAccent=*/false);
    }

private:
    /// Without the mask, each scroll would paint the whole area.
    void fit()
    {
        constexpr int kRing = 3;
        setGeometry(parentWidget()->rect());
        setMask(QRegion(rect()) - rect().adjusted(kRing, kRing, -kRing, -kRing));
    }
};

} // namespace

QWidgetList tabStopsIn(QWidget& root)
{
    return tabStopsWith(root, nullptr);
}

void removeFocusRing(const QWidget& window)
{
    qDeleteAll(window.findChildren<QWidget*>(kFocusRingName));
}

bool focusNeighbour(QWidget& window, bool forwards)
{
    const QWidgetList stops = tabStopsWith(window, window.focusWidget());
    const qsizetype current = stops.indexOf(window.focusWidget());
    if (current < 0) {
        return false;
    }
    QWidget* const next = stops[(current + (forwards ? 1 : stops.size() - 1)) % stops.size()];

    // Qt scrolls only an area that had the focus before.
    for (QWidget* above = next->parentWidget(); above != nullptr; above = above->parentWidget()) {
        if (auto* const area = qobject_cast<QScrollArea*>(above)) {
            area->ensureWidgetVisible(next);
        }
    }
    next->setFocus(forwards ? Qt::TabFocusReason : Qt::BacktabFocusReason);
    if (qobject_cast<QAbstractScrollArea*>(next) != nullptr) {
        new FocusRing(*next);
    }
    return true;
}

} // namespace ui
