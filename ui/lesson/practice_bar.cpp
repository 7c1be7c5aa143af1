#include "ui/lesson/practice_bar.h"

#include <QLabel>
#include <QPushButton>

#include "core/lab/exercise.h"
#include "ui/document/change_work.h"
#include "ui/document/demo.h"
#include "ui/document/names.h"
#include "ui/lesson/step_panel.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/tints.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

core::Result<QString> writePracticeCopy(const core::Lab& lab, const QString& name)
{
    ASSIGN_OR_RETURN(const QString folder, newExerciseFolder());
    QString copy = folder + u'/' + name;
    RETURN_IF_ERROR(lab.save(encodedName(copy)));
    return copy;
}

} // namespace

PracticeBar::PracticeBar(Preferences& preferences, QWidget* parent)
    : QWidget(parent)
    , preferences_(preferences)
    , open_(newButton(this, "practice.open", [this] { openCopy(); }))
    , check_(newButton(this, "practice.check", [this] { checkCopy(); }))
    , status_(lessonLabel({}, bodyFont()))
{
    status_->setObjectName(QStringLiteral("practice.status"));
    status_->setAlignment(Qt::AlignTop | Qt::AlignLeading);
    status_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    layColumn(this, {layRow(nullptr, {open_, check_, boxStretch()}, {}, 10), status_}, {0, 8, 0, 0}, 12);
}

void PracticeBar::setExercise(const core::Lesson& exercise, const SharedFrame& faulty)
{
    if (faulty != faulty_) {
        copying_.reset();
        checking_.reset();
        copy_.clear();
        state_ = State::NoCopy;
        faulty_ = faulty;
        folderName_ = QString::fromStdString(exercise.file).replace(u':', u'-');
        isRepairable_ = exercise.practice && exercise.practice->isRepairable;
    }
    refresh();
}

bool PracticeBar::isDone() const
{
    return state_ == (isRepairable_ ? State::Repaired : State::Opened);
}

void PracticeBar::openCopy()
{
    checking_.reset();
    copying_ =
        std::make_unique<Job<QString>>(QString(), [faulty = faulty_, name = folderName_](const core::RunContext&) {
            return writePracticeCopy(faulty->lab, name);
        });
    connect(copying_.get(), &JobHandle::finished, this, [this] {
        const core::Result<QString>& copy = copying_->outcome();
        if (!copy) {
            setState(State::Failed, copy.error().message());
            return;
        }
        copy_ = copy.value();
        setState(State::Opened);

        // The partition's page offers every repair. Replicas need the overview, which compares them.
        const core::Lab& lab = faulty_->lab;
        const QString partition = copy_ + u'/' + QString::fromStdString(lab.focusedLog()->dir());
        emit windowRequested(lab.brokers().size() == 1 ? partition : copy_);
    });
}

void PracticeBar::checkCopy()
{
    const std::string copy = encodedName(copy_);
    checking_ = std::make_unique<Job<core::Text>>(
        QString(), [copy, backups = backupRootOf(preferences_)](const core::RunContext& context) {
            return core::problemLeftInExercise(copy, backups, context);
        });
    connect(checking_.get(), &JobHandle::finished, this, [this] {
        if (const core::Result<core::Text>& problem = checking_->outcome()) {
            setState(problem.value().empty() ? State::Repaired : State::StillFaulty, problem.value());
        } else {
            setState(State::Failed, problem.error().message());
        }
    });
}

void PracticeBar::setState(State state, const core::Text& detail)
{
    state_ = state;
    detail_ = detail;
    refresh();
    emit changed();
}

QString PracticeBar::stateText() const
{
    switch (state_) {
    case State::NoCopy:
        return tr("The copy opens in a new window. Close that window to come back here.");
    case State::Opened:
        return tr("Your copy is in %1.").arg(copy_);
    case State::StillFaulty:
        return tr("Not repaired yet: %1.").arg(localized(detail_));
    case State::Repaired:
        return tr("Repaired. The check finds no problem in your copy.");
    case State::Failed:
        return localized(detail_);
    }
    return {};
}

void PracticeBar::refresh()
{
    const bool hasCopy = !copy_.isEmpty();
    open_->setText(tr("Open a fresh copy"));
    open_->setProperty("primary", !hasCopy);
    check_->setText(tr("Check my repair"));
    check_->setProperty("primary", hasCopy && !isDone());
    check_->setVisible(isRepairable_);
    check_->setEnabled(hasCopy);

    const Tints tints = Tints::current();
    const bool isResult = state_ != State::NoCopy && state_ != State::Opened;
    status_->setFont(isResult ? bold(bodyFont()) : bodyFont());
    status_->setMinimumHeight(2 * status_->fontMetrics().lineSpacing()); // so that its text moves no button
    status_->setText(stateText());
    setInk(status_, state_ == State::Repaired ? tints.foreground(Look::Ok) : tints.color(Tint::Text));
    update();
}

} // namespace ui
