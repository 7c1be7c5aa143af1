#pragma once

#include <QEvent>
#include <QScopedValueRollback>
#include <QScrollArea>

namespace ui {

/// For content whose height follows its width, such as an ElidedLabel that wraps.
///
/// QScrollArea answers each resize of its content with another one, before the nested layouts know their new heights.
/// Content that fits only without the scroll bar then alternates between two sizes until the stack overflows. This one
/// waits for the layout request that follows.
class ScrollArea : public QScrollArea {
public:
    using QScrollArea::QScrollArea;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override
    {
        if (isFiltering_ && event->type() == QEvent::Resize) {
            return false;
        }
        const QScopedValueRollback filtering(isFiltering_, true);
        return QScrollArea::eventFilter(watched, event);
    }

private:
    bool isFiltering_ = false;
};

} // namespace ui
