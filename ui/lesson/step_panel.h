#pragma once
// The text of a step: its introduction, the question with its answers, and the explanation once the step has run.

#include "core/lab/lesson.h"
#include "ui/widgets/scroll_area.h"

class QButtonGroup;
class QLabel;

namespace ui {

/// A wrapping label. A lesson's Markdown is shown without HTML and images, which could read local files.
QLabel* lessonLabel(const QString& text, const QFont& font, Qt::TextFormat format = Qt::PlainText);

class StepPanel : public ScrollArea {
    Q_OBJECT
public:
    explicit StepPanel(QWidget* parent);

    /// `chosen`: an answer, or -1.
    void setStep(const core::LessonStep& step, bool revealed, int chosen);
    void choose(int answer);
    /// Takes effect with the next step.
    void setPresenting(bool presenting) { presenting_ = presenting; }

signals:
    void chose(int answer);

private:
    QButtonGroup* answers_;
    bool followsEnd_ = false; // it stays scrolled to the explanation
    bool presenting_ = false;
};

} // namespace ui
