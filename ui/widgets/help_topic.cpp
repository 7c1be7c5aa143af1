#include "ui/widgets/help_topic.h"

#include <QCoreApplication>
#include <QVariant>
#include <QWhatsThisClickedEvent>
#include <QWidget>

namespace ui {

namespace {

constexpr const char* kHelpTopicProperty = "helpTopic";

} // namespace

void setHelpTopic(QWidget* widget, const QString& topic)
{
    widget->setProperty(kHelpTopicProperty, topic);
}

QString helpTopicOf(const QWidget* widget)
{
    QString topic;
    for (; widget != nullptr && topic.isEmpty(); widget = widget->parentWidget()) {
        topic = widget->property(kHelpTopicProperty).toString();
    }
    return topic;
}

void showHelp(QWidget* from, const QString& topic)
{
    while (from->parentWidget() != nullptr) { // window() would stop at a floating dock
        from = from->parentWidget();
    }
    QWhatsThisClickedEvent event(topic);
    QCoreApplication::sendEvent(from, &event);
}

} // namespace ui
