#pragma once
// What narrows the list of findings: text, severity; and how it is grouped. Hidden until it is asked for.

#include <QWidget>

#include "ui/health/finding_rows.h"

class QComboBox;
class QLabel;
class QLineEdit;
class QToolButton;

namespace ui {

class HealthFilter : public QWidget {
    Q_OBJECT
public:
    explicit HealthFilter(QWidget* parent);

    FindingFilter filter() const; // `normal` is left as it is by default
    void setCounts(std::size_t shown, std::size_t all);
    void start();  // shows it and takes the focus
    void finish(); // forgets text and severity and hides

signals:
    void changed();
    void finished();

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    void retranslate();

    QLineEdit* text_;
    QComboBox* severity_;
    QComboBox* group_;
    QLabel* count_;
    QToolButton* close_;
};

} // namespace ui
