#pragma once
// A screen of text alone: the title or the summary of a lesson, or the speaker's notes.

#include "ui/widgets/scroll_area.h"

namespace ui {

class LessonSlide : public ScrollArea {
    Q_OBJECT
public:
    explicit LessonSlide(QWidget* parent);

    /// `above` is a small line over the title. `text` is Markdown. `controls` stand below it, and must be passed
    /// each time, or they are deleted.
    void setTexts(const QString& above, const QString& title, const QString& text, QWidget* controls = nullptr);
};

} // namespace ui
