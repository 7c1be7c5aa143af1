#pragma once
// What the header of a section can hold: a pair of arrows that step, and buttons of which one is chosen.

#include <QButtonGroup>

#include "ui/widgets/widgets.h"

namespace ui {

/// "‹ Batch ›": steps back and forward.
class Stepper : public QWidget {
    Q_OBJECT
public:
    explicit Stepper(QWidget* parent);
    void setTexts(const QString& name, const QString& back, const QString& forward);
    void setAvailable(bool back, bool forward);

signals:
    void stepped(int direction); // -1 or 1

private:
    QToolButton* back_;
    QLabel* name_;
    QToolButton* forward_;
};

/// Buttons beside each other, one of them down.
class ChoiceButtons : public QWidget {
    Q_OBJECT
public:
    ChoiceButtons(int count, QWidget* parent);
    void setTexts(const QStringList& texts, const QStringList& tips = {});
    int chosen() const { return chosen_; }
    /// No signal.
    void setChosen(int number);

signals:
    void chose(int number);

private:
    QButtonGroup buttons_;
    int chosen_ = 0;
};

} // namespace ui
