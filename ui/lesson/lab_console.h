#pragma once
// The controls of the free lab: buttons for common commands, and a field for any command or pasted hex.

#include <QWidget>

#include <vector>

#include "core/lab/lab.h"

class QLabel;
class QLineEdit;
class QPushButton;

namespace ui {

class LabConsole : public QWidget {
    Q_OBJECT
public:
    explicit LabConsole(QWidget* parent);

    /// Fits the buttons to the state of the lab. `history`: for the Up key.
    void setLab(const core::Lab& lab, const QStringList& history);
    /// Puts a rejected command back for correction.
    void restore(const QString& command);

signals:
    void commandEntered(const QString& command);
    void saveLessonRequested();
    void saveFilesRequested();

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    void submit();
    void showUsage();

    QLineEdit* field_;
    QLabel* usage_;
    std::vector<QPushButton*> buttons_;
    QPushButton* saveLesson_;
    QPushButton* saveFiles_;
    QStringList history_;
    qsizetype recalled_ = 0; // in history_; its size while the field shows none of them
};

} // namespace ui
