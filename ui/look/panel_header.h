#pragma once
// What the headers of panels and tables are made of: a bar with a title, a pair of arrows that step, and buttons of
// which one is chosen.

#include <QButtonGroup>

#include "ui/look/widgets.h"

namespace ui {

/// A bar with a bold title; widgets follow the title from left to right.
class PanelHeader : public QWidget {
    Q_OBJECT
public:
    static constexpr int kUsualHeight = 34;
    static constexpr int kSlimHeight = 29;

    explicit PanelHeader(QWidget* parent, int barHeight = kUsualHeight);

    void setTitle(const QString& title);
    void add(QWidget* widget, int stretch = 0) { row_->addWidget(widget, stretch); }
    void addSpace(int pixels) { row_->addSpacing(pixels); }
    void addStretch() { row_->addStretch(1); }

private:
    QLabel* title_;
    QBoxLayout* row_;
};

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
    void setAvailable(int number, bool available) { buttons_.button(number)->setEnabled(available); }

signals:
    void chose(int number);

private:
    QButtonGroup buttons_;
    int chosen_ = 0;
};

} // namespace ui
