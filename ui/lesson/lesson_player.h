#pragma once
// A lesson or free lab without its widgets: the steps, the lab after each of them, and where the class is.

#include <QObject>
#include <QStringList>

#include "core/lab/handout.h"
#include "ui/jobs/job.h"
#include "ui/lesson/file_diagram.h"
#include "ui/lesson/lesson_request.h"

class QFileSystemWatcher;
class QTimer;

namespace ui {

class LessonPlayer : public QObject {
    Q_OBJECT
public:
    explicit LessonPlayer(QObject* parent = nullptr);

    void open(const LessonRequest& request);
    /// Takes the texts of a built-in lesson or an exercise in the window's language.
    void retranslate();

    bool isOpen() const { return !run_.frames.empty(); }
    bool isBusy() const { return busy_; }
    bool isFree() const { return free_; }
    int perMille() const { return busy_ ? job_->perMille() : 0; }
    int number() const { return number_; } // of a built-in lesson; else 0
    const core::Lesson& lesson() const { return run_.lesson; }
    const std::vector<SharedFrame>& frames() const { return run_.frames; }
    int stepCount() const { return static_cast<int>(lesson().steps.size()); }
    int position() const { return position_; }
    // These require isOpen().
    const core::LessonStep& step() const { return lesson().steps[static_cast<std::size_t>(position_)]; }
    const SharedFrame& frame() const
    {
        return revealed_ ? run_.frames[static_cast<std::size_t>(position_) + 1]
                         : run_.asked[static_cast<std::size_t>(position_)];
    }
    /// The frame of the answer while a question is open, and the other way round. Null if the step asks nothing.
    SharedFrame counterpart() const;
    bool isOnPractice() const { return !free_ && lesson().practice && isAtEnd(); }
    bool isOnTitle() const { return onTitle_; }
    /// A last step without commands closes the lesson.
    bool isOnSummary() const { return !onTitle_ && position_ > 0 && isAtEnd() && step().isOnlyText(); }
    /// False while the question is open and the step has not run.
    bool isRevealed() const { return revealed_; }
    bool isAtStart() const { return onTitle_ || (!hasTitle() && position_ == 0 && !(revealed_ && asks())); }
    bool isAtEnd() const { return !onTitle_ && revealed_ && position_ + 1 == stepCount(); }
    /// Going forward opens Lesson::next.
    bool leadsOn() const { return isAtEnd() && !free_ && !lesson().next.empty(); }

    void goTo(int index, bool revealed = false);
    void forward();
    void back();
    /// Leaves the lesson for a free lab in its current state, or returns to it.
    void setFree(bool free);
    bool canReturn() const { return !paused_.frames.empty(); }
    /// Runs the lines as a new step after the current one, in place of any later steps.
    void enter(const QString& commands);
    /// Runs the next step if it begins with `rebuild`, and otherwise rebuilds in the free lab.
    void rebuild();
    void saveLesson(const QString& file);
    void saveFiles(const QString& dir);
    void saveHandout(const QString& file, core::HandoutAnswers answers);
    void cancel();

signals:
    void stepsChanged();
    void moved();
    void busyChanged();
    void saved(const QString& path);
    /// `commands`: what was entered, if that failed.
    void failed(const QString& message, const QString& commands);

private:
    struct Run {
        core::Lesson lesson = {};
        std::vector<SharedFrame> frames = {}; // before the first step, and after each
        std::vector<SharedFrame> asked = {};  // for each step; null without a question
        /// Runs the steps that have no frame yet.
        core::Result<Run> completed(const core::RunContext& context) const;
    };
    static core::Result<Run> load(const LessonRequest& request, const std::string& language,
                                  const core::RunContext& context);
    /// Runs `work` as the only job. If it fails, failed() carries `commands`.
    void start(Job<Run>::Work work, const std::function<void(const Run&)>& done, const QString& commands = {});
    void save(const QString& path, const std::function<core::Status()>& write);
    /// Takes `run` as the open lesson, and goes to the step `index`.
    void adopt(Run run, int index, bool revealed, bool onTitle = false);
    /// The run up to what is shown now, without the later steps.
    Run untilHere() const;
    /// Reads the lesson's file again, and stays at the same step.
    void reload();
    bool hasTitle() const { return !free_ && !lesson().summary.empty(); }
    bool asks() const { return !free_ && !step().choices.empty(); }

    Run run_;
    Run paused_; // the lesson that the free lab branched from
    LessonRequest request_;
    QFileSystemWatcher* watcher_;
    QTimer* reloadDelay_;
    int pausedAt_ = 0;
    bool onTitle_ = false;
    int number_ = 0;
    int position_ = 0;
    bool revealed_ = false;
    bool free_ = false;
    bool busy_ = false;
    QStringList waiting_; // entered while busy
    std::unique_ptr<Job<Run>> job_;
};

} // namespace ui
