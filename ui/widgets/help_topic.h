#pragma once
// Connects widgets to the manual. A topic is anything that core::Manual::find() accepts.

#include <QString>

class QWidget;

namespace ui {

/// What F1 opens while the focus is in `widget`.
void setHelpTopic(QWidget* widget, const QString& topic);
/// The topic of the widget or its nearest ancestor; empty if none has one.
QString helpTopicOf(const QWidget* widget);
/// Sends a QWhatsThisClickedEvent to the main window of `from`, which opens the topic.
void showHelp(QWidget* from, const QString& topic);

} // namespace ui
