#pragma once
// The first page of the lesson view: the built-in lessons, the free lab, and lessons from files.

#include "ui/widgets/scroll_area.h"

namespace ui {

class LessonList : public ScrollArea {
    Q_OBJECT
public:
    explicit LessonList(QWidget* parent);
    /// In the current language and text size.
    void rebuild();

signals:
    /// As LessonRequest::name.
    void chosen(const QString& name);

private:
    /// `name` is that of a card: empty to ask for a file.
    void choose(const QString& name);
};

} // namespace ui
