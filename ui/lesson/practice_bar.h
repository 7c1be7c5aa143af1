#pragma once
// The controls of an exercise's last step. They write a private copy of its faulty files, ask for an ordinary window on
// it, and check what the trainee has made of it.

#include <QWidget>

#include "ui/jobs/job.h"
#include "ui/lesson/file_diagram.h"

class QLabel;
class QPushButton;

namespace ui {

class Preferences;

class PracticeBar : public QWidget {
    Q_OBJECT
public:
    PracticeBar(Preferences& preferences, QWidget* parent);

    /// `faulty` has the files. The copy is kept until another exercise is set.
    void setExercise(const core::Lesson& exercise, const SharedFrame& faulty);
    bool isDone() const;

signals:
    void windowRequested(const QString& path);
    void changed();

private:
    enum class State { NoCopy, Opened, StillFaulty, Repaired, Failed };

    void openCopy();
    void checkCopy();
    void setState(State state, const core::Text& detail = {});
    QString stateText() const;
    void refresh();

    Preferences& preferences_;
    QPushButton* open_;
    QPushButton* check_;
    QLabel* status_;
    SharedFrame faulty_;
    QString folderName_;
    bool isRepairable_ = false;
    QString copy_;
    State state_ = State::NoCopy;
    core::Text detail_; // the remaining problem, or the failure
    std::unique_ptr<Job<QString>> copying_;
    std::unique_ptr<Job<core::Text>> checking_;
};

} // namespace ui
