#include "ui/lesson/lesson_slide.h"

#include <QLabel>

#include "ui/lesson/step_panel.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/tints.h"
#include "ui/widgets/widgets.h"

namespace ui {

LessonSlide::LessonSlide(QWidget* parent)
    : ScrollArea(parent)
{
    setWidgetResizable(true);
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::NoFocus);
}

void LessonSlide::setTexts(const QString& above, const QString& title, const QString& text, QWidget* controls)
{
    auto* column = layColumn(nullptr, {boxStretch(2)}, {}, scaled(12));
    QLabel* const small = lessonLabel(above, sized(bodyFont(), 18));
    small->setPalette(Tints::current().quietPalette());
    column->addWidget(small);
    column->addWidget(lessonLabel(title, sized(headlineFont(), 36)));
    column->addWidget(lessonLabel(text, sized(bodyFont(), 20), Qt::MarkdownText));
    auto* content = new QWidget;
    content->setBackgroundRole(QPalette::Base);
    auto* row = new QHBoxLayout(content);
    row->addStretch(1);
    row->addLayout(column, 7);
    row->addStretch(1);
    if (controls != nullptr) {
        column->addWidget(controls);
    }
    column->addStretch(3);
    setAccessibleName(title);
    setWidget(content);
}

} // namespace ui
