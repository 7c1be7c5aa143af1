// All steps of a lesson are played in a job when it is opened, and each leaves a frame. Moving through the lesson then
// only chooses a frame. The order is: the title, if the lesson has a summary; then for each step its question, if it
// has one, and the step after it has run ("revealed").
//
// The free lab is a lesson too, whose steps are the commands that the user enters. Undo and redo are moves between
// them. While the free lab branches from a lesson, that lesson waits in paused_.

#include "ui/lesson/lesson_player.h"

#include <QFileSystemWatcher>
#include <QSaveFile>
#include <QTimer>

#include <algorithm>

#include "core/report/ticket/report_file.h"
#include "ui/document/names.h"
#include "ui/jobs/job_list.h"
#include "ui/widgets/language.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

core::LessonStep enteredStep(const QString& commands)
{
    core::LessonStep step;
    for (const QString& line : commands.split(u'\n', Qt::SkipEmptyParts)) {
        step.title = line.simplified().left(40).toStdString();
        step.commands.push_back({0, line.trimmed().toStdString()});
    }
    return step;
}

core::Lesson withPracticeStep(core::Lesson lesson)
{
    if (lesson.practice) {
        lesson.steps.push_back(lesson.practice->step);
    }
    return lesson;
}

} // namespace

LessonPlayer::LessonPlayer(QObject* parent)
    : QObject(parent)
    , watcher_(new QFileSystemWatcher(this))
    , reloadDelay_(new QTimer(this))
{
    // An editor saves in several steps.
    reloadDelay_->setInterval(200);
    reloadDelay_->setSingleShot(true);
    connect(watcher_, &QFileSystemWatcher::fileChanged, reloadDelay_, qOverload<>(&QTimer::start));
    connect(reloadDelay_, &QTimer::timeout, this, &LessonPlayer::reload);
}

core::Result<LessonPlayer::Run> LessonPlayer::Run::completed(const core::RunContext& context) const
{
    Run run = *this;
    while (run.frames.size() <= lesson.steps.size()) {
        ASSIGN_OR_RETURN(auto next,
                         core::playLessonStep(run.frames.back()->lab, lesson, run.frames.size() - 1, context));
        context.report(run.frames.size(), lesson.steps.size());
        auto& [question, done] = next;
        run.asked.push_back(question ? std::make_shared<const core::LabFrame>(std::move(*question)) : nullptr);
        run.frames.push_back(std::make_shared<const core::LabFrame>(std::move(done)));
    }
    return run;
}

core::Result<LessonPlayer::Run> LessonPlayer::load(const LessonRequest& request, const std::string& language,
                                                   const core::RunContext& context)
{
    // The first step of a free lab checks the copied partition, or creates a topic with tiny segments.
    const QString first =
        request.copyOf
            ? QStringLiteral("check")
            : QStringLiteral("topic log segment.bytes=1024 index.interval.bytes=250 segment.index.bytes=1024");
    core::Result<core::Lesson> text = request.name == kFreeLab ? core::Lesson{.steps = {enteredStep(first)}}
                                                               : core::loadLesson(encodedName(request.name), language);
    const core::Result<core::Lab> lab =
        request.copyOf ? core::Lab::copyOf(*request.copyOf, request.settings) : core::Lab();
    if (!text || !lab) {
        return text ? lab.error() : text.error();
    }

    // The player always needs a current step.
    text.value().steps.resize(std::max<std::size_t>(text.value().steps.size(), 1));
    return Run{withPracticeStep(text.value()), {std::make_shared<const core::LabFrame>(core::LabFrame{lab.value()})}}
        .completed(context);
}

void LessonPlayer::start(Job<Run>::Work work, const std::function<void(const Run&)>& done, const QString& commands)
{
    busy_ = true;
    job_ = std::make_unique<Job<Run>>(tr("Running the lab"), std::move(work));
    JobList::watch(job_.get(), *this);
    connect(job_.get(), &JobHandle::progressed, this, &LessonPlayer::busyChanged);
    connect(job_.get(), &JobHandle::finished, this, [this, done, commands] {
        const core::Result<Run> result = job_->outcome();
        job_.release()->deleteLater();
        busy_ = false;
        if (result) {
            done(result.value());
        } else if (result.error().code != core::Errc::Cancelled) {
            waiting_.clear();
            emit failed(localized(result.error().message()), commands);
        }
        while (!busy_ && !waiting_.isEmpty()) {
            enter(waiting_.takeFirst());
        }
        emit busyChanged();
    });
    emit busyChanged();
}

void LessonPlayer::cancel()
{
    waiting_.clear();
    if (busy_) {
        job_->stop();
    }
}

void LessonPlayer::open(const LessonRequest& request)
{
    waiting_.clear();
    start([request, language = currentLanguage().toStdString()](
              const core::RunContext& context) { return load(request, language, context); },
          [this, request](const Run& run) {
              if (request.step > std::ssize(run.lesson.steps)) {
                  emit failed(tr("The last step of this lesson is %1.").arg(run.lesson.steps.size()), {});
                  return;
              }
              free_ = request.name == kFreeLab;
              // A file may be named like the number of a built-in lesson.
              number_ = run.lesson.file == request.name.toStdString() ? 0 : request.name.toInt();
              paused_ = {};
              request_ = request;

              // A lesson from a file is reloaded whenever its author saves it.
              if (!watcher_->files().isEmpty()) {
                  watcher_->removePaths(watcher_->files());
              }
              if (!free_ && number_ == 0 && QFileInfo(request.name).isFile()) {
                  watcher_->addPath(request.name);
              }

              // A request counts the steps from 1, and 0 asks for the title.
              adopt(run, request.step - 1, /*revealed=*/request.step > 0, /*onTitle=*/request.step == 0);
          });
}

void LessonPlayer::reload()
{
    // Built-in lessons, which have a number, and the free lab have no file.
    if (number_ > 0 || request_.name == kFreeLab) {
        return;
    }
    if (busy_ || free_ || !QFileInfo(request_.name).isFile()) { // try again later
        reloadDelay_->start();
        return;
    }
    watcher_->addPath(request_.name); // a file that was replaced is no longer watched
    start([request = request_](const core::RunContext& context) { return load(request, {}, context); },
          [this](const Run& run) { adopt(run, position_, revealed_, onTitle_); });
}

void LessonPlayer::retranslate()
{
    core::Lesson& shown = (free_ ? paused_ : run_).lesson;
    const std::string language = currentLanguage().toStdString();
    if (number_ > 0) {
        shown = core::builtInLessons(language).at(static_cast<std::size_t>(number_ - 1));
    } else if (const auto exercise = shown.isExercise ? core::loadLesson(shown.file, language) : core::Lesson{};
               exercise && exercise.value().isExercise) {
        shown = withPracticeStep(exercise.value());
    }
}

void LessonPlayer::adopt(Run run, int index, bool revealed, bool onTitle)
{
    run_ = std::move(run);
    onTitle_ = onTitle && hasTitle();
    position_ = std::clamp(index, 0, stepCount() - 1);
    revealed_ = revealed || !asks();
    emit stepsChanged();
    emit moved();
}

SharedFrame LessonPlayer::counterpart() const
{
    if (!asks()) {
        return nullptr;
    }
    const auto index = static_cast<std::size_t>(position_);
    return revealed_ ? run_.asked[index] : run_.frames[index + 1];
}

void LessonPlayer::goTo(int index, bool revealed)
{
    if (index >= 0 && index < stepCount()) {
        onTitle_ = false;
        position_ = index;
        revealed_ = revealed || !asks();
        emit moved();
    }
}

void LessonPlayer::forward()
{
    if (onTitle_) {
        goTo(0);
    } else if (leadsOn()) {
        open({QString::fromStdString(lesson().next)});
    } else if (revealed_) {
        goTo(position_ + 1);
    } else {
        goTo(position_, /*revealed=*/true);
    }
}

void LessonPlayer::back()
{
    if (revealed_ && asks()) { // back to the question of this step
        goTo(position_);
    } else if (position_ == 0 && hasTitle()) {
        onTitle_ = true;
        emit moved();
    } else {
        goTo(position_ - 1, /*revealed=*/true);
    }
}

LessonPlayer::Run LessonPlayer::untilHere() const
{
    Run run = run_;
    run.lesson.file.clear();
    run.lesson.steps.resize(static_cast<std::size_t>(position_) + 1);
    run.frames.resize(run.lesson.steps.size() + 1);
    run.asked.resize(run.lesson.steps.size());

    // While the question is open, only the commands that prepare it have run.
    if (!revealed_) {
        core::LessonStep& last = run.lesson.steps.back();
        last.commands.resize(last.prepared);
        last = {.title = last.title, .commands = last.commands};
        run.frames.back() = run.asked.back();
    }
    return run;
}

void LessonPlayer::setFree(bool free)
{
    // A puzzle cannot be left for the free lab, whose commands and views would give the answer away.
    if (free == free_ || busy_ || (free ? frame()->isPuzzle : !canReturn())) {
        return;
    }
    free_ = free;
    if (free) {
        paused_ = run_;
        pausedAt_ = position_;
    }
    adopt(free ? untilHere() : std::exchange(paused_, {}), pausedAt_, /*revealed=*/false);
}

void LessonPlayer::enter(const QString& commands)
{
    if (busy_) {
        waiting_ << commands;
    } else if (position_ + 1 >= static_cast<int>(core::kMaxLessonSteps)) {
        emit failed(tr("The free lab is limited to %1 steps.").arg(core::kMaxLessonSteps), commands);
    } else {
        Run next = untilHere();
        next.lesson.steps.push_back(enteredStep(commands));
        start([next](const core::RunContext& context) { return next.completed(context); },
              [this](const Run& run) { adopt(run, static_cast<int>(run.lesson.steps.size()), /*revealed=*/true); },
              commands);
    }
}

void LessonPlayer::rebuild()
{
    if (const int next = position_ + (revealed_ ? 1 : 0); !free_ && next < stepCount()) {
        // The first `prepared` commands run before the step's question, so the step proper begins after them.
        const core::LessonStep& coming = lesson().steps[static_cast<std::size_t>(next)];
        if (coming.prepared < coming.commands.size() && coming.commands[coming.prepared].is("rebuild")) {
            goTo(next, /*revealed=*/true);
            return;
        }
    }

    // Indexes are only rebuilt while the broker is stopped.
    const core::LabBroker& broker = frame()->lab.broker();
    const QString target =
        frame()->lab.brokers().size() > 1 ? QStringLiteral(" --broker %1").arg(broker.node()) : QString();
    const QString commands =
        (broker.isRunning() ? QStringLiteral("stop%1\nrebuild%1") : QStringLiteral("rebuild%1")).arg(target);
    setFree(true);
    enter(commands);
}

void LessonPlayer::save(const QString& path, const std::function<core::Status()>& write)
{
    start(
        [write](const core::RunContext&) {
            const core::Status written = write();
            return written ? core::Result<Run>(Run{}) : written.error();
        },
        [this, path](const Run&) { emit saved(path); });
}

void LessonPlayer::saveLesson(const QString& file)
{
    core::Lesson history = untilHere().lesson;
    history.title = history.title.empty() ? tr("My lesson").toStdString() : history.title;
    save(file, [file, text = QByteArray::fromStdString(core::lessonMarkdown(history))]() -> core::Status {
        QSaveFile out(file);
        if (!out.open(QIODevice::WriteOnly) || out.write(text) < 0 || !out.commit()) {
            return core::Error{core::Errc::Io, (file + QStringLiteral(": ") + out.errorString()).toStdString()};
        }
        return core::Done{};
    });
}

void LessonPlayer::saveHandout(const QString& file, core::HandoutAnswers answers)
{
    save(file, [file, answers, text = lesson(), first = frames().front(), language = currentLanguage().toStdString()] {
        const auto page = core::lessonHandout(text, first->lab, language, answers, {});
        return page ? core::writeUserFile(encodedName(file), page.value()) : page.error();
    });
}

void LessonPlayer::saveFiles(const QString& dir)
{
    save(dir, [dir, state = frame()] { return state->lab.save(encodedName(dir)); });
}

} // namespace ui
