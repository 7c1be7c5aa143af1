#include "ui/lesson/lesson_list.h"

#include <QFileDialog>
#include <QGridLayout>
#include <QLabel>
#include <QRandomGenerator>

#include "core/lab/exercise.h"
#include "ui/lesson/lesson_request.h"
#include "ui/lesson/step_panel.h"
#include "ui/widgets/card.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/language.h"

using namespace Qt::StringLiterals;

namespace ui {

namespace {

constexpr QLatin1String kAnyExercise(core::kExercisePrefix.data(), core::kExercisePrefix.size());

QString cardLineOf(const core::Lesson& lesson)
{
    return QString::fromStdString(lesson.summary).section(u'\n', 0, 0);
}

} // namespace

LessonList::LessonList(QWidget* parent)
    : ScrollArea(parent)
{
    setWidgetResizable(true);
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::NoFocus);
}

void LessonList::choose(const QString& name)
{
    const QString picked =
        name.isEmpty() ? QFileDialog::getOpenFileName(this, tr("Open a lesson…"), {}, u"*.md *.lab;;*"_s) : name;
    if (picked == kAnyExercise) { // the number is the seed that the exercise is made from
        emit chosen(picked + QString::number(QRandomGenerator::global()->bounded(1, 1'000)));
    } else if (!picked.isEmpty()) {
        emit chosen(picked);
    }
}

void LessonList::rebuild()
{
    auto* content = new QWidget;
    content->setBackgroundRole(QPalette::Base);
    auto* grid = new QGridLayout(content);
    grid->setContentsMargins(scaled(40), scaled(24), scaled(40), scaled(16));
    grid->setSpacing(scaled(9));
    grid->addWidget(lessonLabel(tr("How Kafka stores records"), headlineFont()), 0, 0, 1, 2);
    grid->addWidget(
        lessonLabel(tr("Each numbered lesson takes about five minutes and runs on a small broker in memory. Lessons "
                       "1 to 4 need no knowledge of Kafka. File > Close returns to the start page."),
                    bodyFont()),
        1, 0, 1, 2);

    const auto newCard = [&](const QString& iconName, const QString& title, const QString& line, const QString& name) {
        auto* card = new Card(iconName, content);
        card->setTexts(title, line);
        card->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
        connect(card, &Card::clicked, this, [this, name] { choose(name); });
        return card;
    };

    // The talk and the exercise come first, where a small screen shows them. The other cards fill two columns.
    const std::vector<core::Lesson> lessons = core::builtInLessons(currentLanguage().toStdString());
    const core::Lesson& talk = lessons.at(core::kTalkLesson - 1);
    grid->addWidget(
        newCard(u"play"_s, QString::fromStdString(talk.title), cardLineOf(talk), QString::number(core::kTalkLesson)), 2,
        0);
    grid->addWidget(newCard(u"find"_s, tr("Exercise"),
                            tr("Find the fault in a broken partition: where it is and what it causes."), kAnyExercise),
                    2, 1);

    int cards = 0;
    const auto addCard = [&](const QString& iconName, const QString& title, const QString& line, const QString& name) {
        grid->addWidget(newCard(iconName, title, line, name), 3 + cards / 2, cards % 2);
        ++cards;
    };
    for (const core::Lesson& lesson : std::span(lessons).first(core::kLastCourseLesson)) {
        const QString number = QString::number(cards + 1);
        addCard(u"play"_s, number + u". "_s + QString::fromStdString(lesson.title), cardLineOf(lesson), number);
    }
    addCard(u"wrench"_s, tr("Free lab"), tr("Append, crash and repair as you like, or paste a batch in hex."),
            kFreeLab);
    addCard(u"open"_s, tr("Open a lesson…"), tr("Your own Markdown file. F1 explains the format."), {});

    grid->setRowStretch(grid->rowCount(), 1);
    setWidget(content);
}

} // namespace ui
