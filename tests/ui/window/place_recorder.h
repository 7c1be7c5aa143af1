#pragma once
// Notes each control that a window draws in another place than before.

#include <QAbstractButton>
#include <QCoreApplication>
#include <QEvent>
#include <QHash>

#include <algorithm>
#include <array>

namespace test {

class PlaceRecorder : public QObject {
public:
    explicit PlaceRecorder(QWidget& window)
        : window_(window)
    {
        window.installEventFilter(this);
        look();
    }

    QString moves()
    {
        look();
        return moves_.join(u'\n');
    }

    /// On a busy machine, a frame can be due before the layouts that were just asked for.
    void paintBeforeOtherEvents()
    {
        QCoreApplication::postEvent(this, new QEvent(QEvent::User), Qt::HighEventPriority);
    }

protected:
    void customEvent(QEvent* /*event*/) override
    {
        QEvent frame(QEvent::UpdateRequest);
        QCoreApplication::sendEvent(&window_, &frame);
    }

    bool eventFilter(QObject* /*watched*/, QEvent* event) override
    {
        if (event->type() != QEvent::UpdateRequest) {
            return false;
        }
        static_cast<QObject&>(window_).event(event); // the places count as this frame has painted them
        look();
        return true;
    }

private:
    static bool isControl(const QWidget& widget)
    {
        constexpr std::array kClasses{"QAbstractButton", "QLineEdit",         "QTabBar", "QMenuBar",
                                      "QStatusBar",      "QAbstractItemView", "ui::View"};
        // A message brings its own buttons, and Qt lays out those inside a text field.
        const QWidget& parent = *widget.parentWidget();
        return !parent.inherits("ui::Banner") && !parent.inherits("QLineEdit") &&
               std::ranges::any_of(kClasses, [&widget](const char* name) { return widget.inherits(name); });
    }

    /// A control may come and go, and grow at one side with its text.
    void look()
    {
        QHash<const QWidget*, QRect> places;
        for (const QWidget* const widget : window_.findChildren<QWidget*>()) {
            if (!widget->isVisible() || !isControl(*widget) || widget->visibleRegion().isEmpty()) {
                continue;
            }
            const QRect now(widget->mapTo(&window_, QPoint()), widget->size());
            const QRect before = places_.value(widget, now);
            if (!places_.contains(widget)) { // another one may get its address
                connect(widget, &QObject::destroyed, this, [this, widget] { places_.remove(widget); });
            }
            places.insert(widget, now);
            if (now.top() != before.top() || (now.left() != before.left() && now.right() != before.right())) {
                moves_ << QStringLiteral("%1 %2 %3 in %4 by %5, %6")
                              .arg(QLatin1String(widget->metaObject()->className()), widget->objectName(),
                                   widget->property("text").toString(),
                                   QLatin1String(widget->parent()->metaObject()->className()))
                              .arg(now.left() - before.left())
                              .arg(now.top() - before.top());
            }
        }
        places_ = places;
    }

    QWidget& window_;
    QHash<const QWidget*, QRect> places_;
    QStringList moves_;
};

} // namespace test
