// The view has three pages: the list of lessons, the body of an open lesson, and a black screen. From left to right the
// body has the steps, the stage with the transcript below it, and the text of the step; the free lab has a console in
// place of that text. A title or a summary is a slide that covers all but the steps.
//
// LessonPlayer holds where the class is. Controls only call the player, and its signals lead to the show…() functions.

#include "ui/lesson/lesson_view.h"

#include <QFileDialog>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QLabel>
#include <QListWidget>
#include <QMenu>
#include <QPushButton>
#include <QScreen>
#include <QScrollBar>
#include <QShortcut>
#include <QStackedWidget>
#include <QTextBlock>
#include <QTextBrowser>
#include <QTextLayout>
#include <QTimer>

#include "ui/document/preferences.h"
#include "ui/lesson/lab_console.h"
#include "ui/lesson/lesson_list.h"
#include "ui/lesson/lesson_slide.h"
#include "ui/lesson/lesson_stage.h"
#include "ui/lesson/practice_bar.h"
#include "ui/lesson/step_panel.h"
#include "ui/widgets/banner.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/help_topic.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

using namespace Qt::StringLiterals;

namespace ui {

namespace {

constexpr int kSlideWidth = 1'024; // presenter mode enlarges the text until the window is this wide at 100 %
constexpr int kWidthForSteps = 1'150;

constexpr QStringView kTranscriptPrompt = u"› ";

/// Whether this reply quotes a warning of the broker, as server.log has it.
bool isBrokerWarning(const QString& line)
{
    return line.startsWith(u"WARN ");
}

/// Only these lessons show their number. It would mean nothing to the audience of the talk.
bool isInCourse(int lessonNumber)
{
    return lessonNumber >= 1 && lessonNumber <= core::kLastCourseLesson;
}

} // namespace

LessonView::LessonView(Preferences& preferences, QWidget* parent)
    : QWidget(parent)
    , preferences_(preferences)
    , banner_(new Banner(this))
    , pages_(new QStackedWidget(this))
    , list_(new LessonList(this))
    , body_(new QWidget(this))
    , blank_(new QWidget(this))
    , steps_(new QListWidget(body_))
    , scene_(new QWidget(body_))
    , slide_(new LessonSlide(body_))
    , practice_(new PracticeBar(preferences, slide_))
    , stage_(new LessonStage(preferences, body_))
    , transcript_(new QTextBrowser(body_))
    , kafka_(lessonLabel({}, fixedFont()))
    , panel_(new StepPanel(body_))
    , console_(new LabConsole(body_))
    , all_(newButton(body_, "", [this] { open({}); }))
    , title_(lessonLabel({}, bodyFont()))
    , state_(new QLabel(body_))
    , free_(newButton(body_, "", [this] { player_.setFree(!player_.isFree()); }))
    , trainer_(new QPushButton(body_))
    , present_(newButton(body_, "", [this] { setPresenting(!presenting_); }))
    , back_(newButton(body_, "", [this] { turn(-1); }))
    , next_(newButton(body_, "", [this] { turn(1); }))
    , busy_(new Banner(this))
    , slow_(new QTimer(this))
{
    setObjectName(u"lesson"_s);
    setHelpTopic(this, u"lab.md"_s);
    setFocusPolicy(Qt::ClickFocus);
    buildLayout();
    connectPlayer();
    connectControls();
    addShortcuts();
    addTrainerMenu();
    connect(&preferences, &Preferences::changed, this, &LessonView::applyTextSize);
    refresh();
    afterRestyle(this, [this] { refresh(); });
}

LessonView::~LessonView()
{
    // Presenter mode has enlarged the fonts of the whole application.
    if (presenting_) {
        applyFonts(preferences_.textPercent());
    }
}

void LessonView::buildLayout()
{
    auto* middle = layColumn(nullptr, {{stage_, 1}, newRule(QFrame::HLine), transcript_, kafka_}, {}, kUsualSpacing);
    layRow(scene_, {{middle, 1}, newRule(QFrame::VLine), panel_, console_});
    auto* columns = layRow(nullptr, {steps_, newRule(QFrame::VLine), {scene_, 1}, {slide_, 1}}, {}, kUsualSpacing);
    auto* bar =
        layRow(nullptr, {all_, {title_, 1}, state_, free_, trainer_, present_, back_, next_}, {12, 8, 12, 8}, 10);
    layColumn(body_, {{columns, 1}, newRule(QFrame::HLine), bar});
    layColumn(this, {newRule(QFrame::HLine), banner_, {pages_, 1}});

    pages_->addWidget(list_);
    pages_->addWidget(body_);
    pages_->addWidget(blank_);
    blank_->setPalette(QPalette(Qt::black));
    blank_->setAutoFillBackground(true);

    title_->setWordWrap(false);
    title_->setMinimumWidth(1);
    steps_->setFrameShape(QFrame::NoFrame);
    steps_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    steps_->setWordWrap(true);
    steps_->setSpacing(4);
    transcript_->setObjectName(u"transcript"_s);
    transcript_->setFrameShape(QFrame::NoFrame);
    kafka_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    kafka_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
}

void LessonView::connectPlayer()
{
    connect(&player_, &LessonPlayer::stepsChanged, this, [this] {
        answers_.clear();
        pages_->setCurrentWidget(body_);
        showSteps();
        if (!console_->isAncestorOf(window()->focusWidget())) {
            (player_.isFree() ? static_cast<QWidget*>(console_) : this)->setFocus();
        }
    });
    connect(&player_, &LessonPlayer::moved, this, [this] {
        failure_.clear();
        banner_->clear();
        showStep();
    });

    connect(&player_, &LessonPlayer::failed, this, [this](const QString& message, const QString& commands) {
        failure_ = message;
        banner_->show({.id = u"result"_s, .text = message, .button = {}});
        console_->restore(commands);
    });
    connect(&player_, &LessonPlayer::saved, this, [this](const QString& path) {
        banner_->tell([path] {
            return Banner::Message{.id = u"result"_s, .text = tr("Saved as %1.").arg(path), .warning = false};
        });
    });

    busy_->overlayParent();
    slow_->setInterval(500);
    connect(slow_, &QTimer::timeout, this, &LessonView::showProgress);
    connect(&player_, &LessonPlayer::busyChanged, this, [this] {
        if (!player_.isBusy()) {
            slow_->stop();
            busy_->replace({});
        } else if (!slow_->isActive()) {
            slow_->start();
        }
    });
}

void LessonView::showProgress()
{
    busy_->replace({.text = tr("The lab is working… %1 %").arg(player_.perMille() / 10),
                    .button = tr("Cancel"),
                    .press = [this] { player_.cancel(); },
                    .warning = false});
}

void LessonView::connectControls()
{
    connect(list_, &LessonList::chosen, this, [this](const QString& name) { open({name}); });
    connect(steps_, &QListWidget::currentRowChanged, this, [this](int row) { player_.goTo(row); });
    connect(panel_, &StepPanel::chose, this, [this](int answer) {
        answers_[player_.position()] = answer;
        showControls();
    });
    connect(practice_, &PracticeBar::changed, this, &LessonView::showControls);
    connect(practice_, &PracticeBar::windowRequested, this, [this](const QString& path) {
        setPresenting(false); // a full screen would cover the new window
        emit windowRequested(path);
    });
    connect(transcript_->verticalScrollBar(), &QScrollBar::rangeChanged, this, &LessonView::scrollTranscript);
    // Queued, because the view with the button is replaced.
    connect(
        stage_, &LessonStage::rebuildRequested, this,
        [this] {
            setFocus();
            player_.rebuild();
        },
        Qt::QueuedConnection);

    connect(console_, &LabConsole::commandEntered, &player_, &LessonPlayer::enter);
    connect(console_, &LabConsole::saveLessonRequested, this, [this] {
        if (const QString file = QFileDialog::getSaveFileName(this, {}, u"lesson.md"_s, u"*.md"_s); !file.isEmpty()) {
            player_.saveLesson(file);
        }
    });
    connect(console_, &LabConsole::saveFilesRequested, this, [this] {
        if (const QString dir = QFileDialog::getSaveFileName(this, tr("Name of the new log directory"), u"lab-logs"_s);
            !dir.isEmpty()) {
            player_.saveFiles(dir);
        }
    });
}

void LessonView::addShortcuts()
{
    // Shortcuts, so that a remote works wherever the focus is.
    const auto add = [this](const QString& keys, const std::function<void()>& run) {
        auto* shortcut = new QShortcut(this);
        shortcut->setKeys(QKeySequence::listFromString(keys));
        shortcut->setContext(Qt::WidgetWithChildrenShortcut);
        connect(shortcut, &QShortcut::activated, this, run);
        return shortcut;
    };
    const auto resizeText = [this](int percent) {
        extraPercent_ = std::clamp(extraPercent_ + percent, -50, 50);
        applyTextSize();
    };

    add(u"PgDown"_s, [this] { turn(1); });
    add(u"PgUp"_s, [this] { turn(-1); });
    add(u"F5; Shift+F5; Shift+F11"_s, [this] { setPresenting(!presenting_); });

    // These keys work only in presenter mode. The period turns the screen black, and back.
    presenterKeys_ = {add(u"Right; Down; Space"_s, [this] { turn(1); }),
                      add(u"Left; Up"_s, [this] { turn(-1); }),
                      add(u"F1"_s, [this] { showHelp(this, helpTopicOf(this)); }), // the menu bar is hidden
                      add(u"Esc"_s, [this] { setPresenting(false); }),
                      add(u"+; ="_s, [resizeText] { resizeText(10); }),
                      add(u"-"_s, [resizeText] { resizeText(-10); }),
                      add(u"."_s, [this] {
                          if (pages_->currentWidget() != list_) {
                              setFocus();
                              pages_->setCurrentWidget(isPlaying() ? blank_ : body_);
                          }
                      })};
    for (QShortcut* shortcut : presenterKeys_) {
        shortcut->setEnabled(false);
    }
}

void LessonView::addTrainerMenu()
{
    auto* menu = new QMenu(trainer_);
    trainer_->setMenu(menu);
    connect(menu, &QMenu::aboutToShow, this, [this, menu] {
        menu->clear();
        menu->addAction(tr("Speaker Notes") + u"\tN"_s, this, &LessonView::toggleNotes);
        const auto addHandout = [&](const QString& text, core::HandoutAnswers answers) {
            menu->addAction(text, this, [this, answers] {
                if (const QString file = QFileDialog::getSaveFileName(this, {}, u"handout.html"_s, u"*.html"_s);
                    !file.isEmpty()) {
                    player_.saveHandout(file, answers);
                }
            });
        };
        addHandout(tr("Save Handout…"), core::HandoutAnswers::With);
        addHandout(tr("Save Handout Without Answers…"), core::HandoutAnswers::Without);
        addHandout(tr("Save Handout With Speaker Notes…"), core::HandoutAnswers::WithSpeakerNotes);
    });
}

void LessonView::toggleNotes()
{
    if (notes_ == nullptr) {
        notes_ = new LessonSlide(this);
        notes_->setObjectName(u"speakerNotes"_s);
        notes_->setWindowFlags(Qt::Tool | Qt::WindowStaysOnTopHint); // also above a window that fills the screen
        notes_->setAttribute(Qt::WA_ShowWithoutActivating);
        notes_->resize(scaled(640), scaled(480));
        for (const QScreen* const other : QGuiApplication::screens()) {
            if (other != screen()) { // the class sees the screen of the lesson
                notes_->move(other->availableGeometry().center() - notes_->rect().center());
            }
        }
        // The remote keeps working after this window was dragged to the other screen.
        for (const auto& [keys, direction] : {std::pair(u"PgDown; Right; Space"_s, 1), {u"PgUp; Left"_s, -1}}) {
            auto* shortcut = new QShortcut(notes_);
            shortcut->setKeys(QKeySequence::listFromString(keys));
            connect(shortcut, &QShortcut::activated, this, [this, by = direction] { turn(by); });
        }
    }
    notes_->setVisible(!notes_->isVisible());
    showNotes();
}

void LessonView::showNotes()
{
    if (notes_ == nullptr || !notes_->isVisible()) {
        return;
    }

    const core::Lesson& lesson = player_.lesson();
    const core::LessonStep& step = player_.step();
    const bool title = player_.isOnTitle();
    QStringList parts = {QString::fromStdString(title ? lesson.notes : step.notes)};
    if (!title && step.answer) {
        parts << tr("Answer: %1").arg(QString::fromStdString(step.choices[*step.answer]));
    }
    if (const int next = title ? 0 : player_.position() + 1; next < player_.stepCount()) {
        parts << tr("Next: %1").arg(QString::fromStdString(lesson.steps[static_cast<std::size_t>(next)].title));
    }

    notes_->raise();
    notes_->setWindowTitle(tr("Speaker Notes"));
    notes_->setTexts(title_->text(), QString::fromStdString(title ? lesson.title : step.title), parts.join(u"\n\n"));
}

void LessonView::showSlide()
{
    const core::Lesson& lesson = player_.lesson();
    const QString number = isInCourse(player_.number()) ? tr("Lesson %1").arg(player_.number()) : QString();
    const bool shown = !player_.isFree() && (player_.isOnTitle() || player_.isOnSummary());
    if (shown && player_.isOnTitle()) {
        slide_->setTexts(number, QString::fromStdString(lesson.title), QString::fromStdString(lesson.summary),
                         practice_);
    } else if (shown) {
        slide_->setTexts(QString::fromStdString(lesson.title), QString::fromStdString(player_.step().title),
                         QString::fromStdString(player_.step().introduction), practice_);
    }
    if (player_.isOnPractice()) {
        practice_->setExercise(lesson, player_.frames().at(1)); // the first step makes the fault
    }
    practice_->setVisible(player_.isOnPractice());
    scene_->setVisible(!shown);
    slide_->setVisible(shown);
}

void LessonView::open(const LessonRequest& request)
{
    setPresenting(presenting_ || request.presenting);
    // The free lab is still there after a look at the list.
    if (request.name == kFreeLab && !request.copyOf && player_.isFree() && pages_->currentWidget() == list_) {
        pages_->setCurrentWidget(body_);
    } else if (request.name.isEmpty()) {
        pages_->setCurrentWidget(list_);
    } else {
        askedView_.clear();
        player_.open(request);
    }
    setFocus();
}

bool LessonView::isLoaded() const
{
    return !player_.isBusy() && stage_->isLoaded();
}

bool LessonView::isPlaying() const
{
    return pages_->currentWidget() == body_;
}

/// A class answers by a show of hands, and a remote has no key to choose with.
bool LessonView::awaitsAnswer() const
{
    return !presenting_ && player_.frame()->isPuzzle && !player_.isRevealed() && !answers_.contains(player_.position());
}

void LessonView::turn(int direction)
{
    if (pages_->currentWidget() == blank_) {
        pages_->setCurrentWidget(body_);
    } else if (isPlaying()) {
        setFocus(); // the focused view or answer is about to be replaced
        if (direction < 0) {
            player_.back();
        } else if (!awaitsAnswer()) {
            player_.forward();
        }
    }
}

void LessonView::setPresenting(bool presenting)
{
    if (std::exchange(presenting_, presenting) == presenting) {
        return;
    }

    for (QShortcut* shortcut : presenterKeys_) {
        shortcut->setEnabled(presenting);
    }
    stage_->setPresenting(presenting);
    panel_->setPresenting(presenting);
    if (!presenting) {
        applyFonts(preferences_.textPercent());
    }
    if (pages_->currentWidget() == blank_) {
        pages_->setCurrentWidget(body_);
    }

    emit presentingChanged(presenting);
    applyTextSize();
    setFocus();
    refresh();
}

void LessonView::applyTextSize()
{
    // The size at which the largest 16:9 area of the window looks kSlideWidth wide.
    const int fitting = std::min(width(), height() * 16 / 9) * 100 / kSlideWidth;
    const int percent =
        std::max(Preferences::kLeastTextPercent, std::max(preferences_.textPercent(), fitting) + extraPercent_);
    // scaled(100) is the text size in percent that applies now.
    if (presenting_ && percent != scaled(100)) {
        applyFonts(percent);
    }
}

void LessonView::showSteps()
{
    const QSignalBlocker silent(steps_);
    steps_->clear();
    for (const core::LessonStep& step : player_.lesson().steps) {
        auto* item =
            new QListWidgetItem(u"%1. %2"_s.arg(steps_->count() + 1).arg(QString::fromStdString(step.title)), steps_);
        item->setSizeHint({0, scaled(42)});
    }

    QStringList views;
    for (const SharedFrame& frame : player_.frames()) {
        views << QString::fromStdString(frame->focus.view);
    }
    stage_->offerViews(player_.isFree() ? QString::fromUtf8(core::kLabViews).split(u'|') : views);
    panel_->setVisible(!player_.isFree());
    console_->setVisible(player_.isFree());
}

void LessonView::showStep()
{
    const QSignalBlocker silent(steps_);
    steps_->setCurrentRow(player_.isOnTitle() ? -1 : player_.position());
    showSlide();

    const SharedFrame& frame = player_.frame();
    // In the free lab the user chooses the tab, unless a command asks for another one.
    const bool keepsTab = std::exchange(askedView_, frame->focus.view) == frame->focus.view && player_.isFree();
    stage_->setFrame(frame, player_.counterpart(), keepsTab ? stage_->view() : QString::fromStdString(askedView_));
    panel_->setStep(player_.step(), player_.isRevealed(), answers_.value(player_.position(), -1));

    // A command that was typed into the console has no line in a file.
    QStringList history;
    for (const core::LessonStep& step : player_.lesson().steps) {
        if (player_.isFree() && !step.commands.empty() && step.commands.back().line == 0) {
            history << QString::fromStdString(step.commands.back().text);
        }
    }
    console_->setLab(frame->lab, history);

    const QString kafka = QString::fromStdString(player_.isRevealed() && !player_.isFree() ? player_.step().kafka : "");
    kafka_->setText(tr("With real Kafka:") + u' ' + kafka);
    kafka_->setVisible(!kafka.isEmpty());

    showControls();
    showNotes();
    showTranscript();
}

void LessonView::showTranscript()
{
    constexpr std::size_t kMaxLines = 1'100;
    constexpr qsizetype kShownChars = 100;
    using Outcome = core::LabReply::Outcome;
    const Tints tints = Tints::current();
    using Kind = TranscriptLine::Kind;
    std::vector<TranscriptLine> lines;
    for (const auto& [command, reply] : player_.frame()->transcript) {
        const QString typed = QString::fromStdString(command.text);
        const QString shown = typed.left(kShownChars) + (typed.size() > kShownChars ? u"…"_s : QString());
        lines.push_back({Kind::Command, kTranscriptPrompt.toString() + shown, tints.color(Tint::Accent)});
        for (auto line = reply.lines.begin(); line != reply.lines.end() && lines.size() < kMaxLines; ++line) {
            const QString text = localized(*line);
            const bool routine = reply.outcome == Outcome::Done && !isBrokerWarning(text);
            lines.push_back({isBrokerWarning(text) ? Kind::Warning : Kind::Reply, text,
                             routine ? tints.color(Tint::Text) : tints.foreground(Look::Loss)});
        }

        // An `expect` of the lesson did not hold. Its author needs to know the line.
        if (reply.outcome == Outcome::Unexpected && !player_.isFree() && failure_.isEmpty()) {
            failure_ = u"%1:%2: %3"_s.arg(QString::fromStdString(player_.lesson().file), QString::number(command.line),
                                          localized(reply.lines.front()));
            banner_->show({.id = u"result"_s, .text = failure_, .button = {}});
        }
    }

    lines.resize(std::min(lines.size(), kMaxLines));
    transcriptLines_ = std::move(lines);
    fitSizes();
}

/// A remote can't scroll, so the result of the step has to come into view by itself. That is the last reply, unless the
/// last command made the broker log a warning.
void LessonView::scrollTranscript()
{
    QScrollBar* const bar = transcript_->verticalScrollBar();
    int top = bar->maximum();
    for (QTextBlock line = transcript_->document()->lastBlock();
         line.isValid() && !line.text().startsWith(kTranscriptPrompt); line = line.previous()) {
        if (isBrokerWarning(line.text())) {
            top = static_cast<int>(line.layout()->position().y());
        }
    }
    bar->setValue(top);
}

QString LessonView::nextButtonText() const
{
    if (player_.isFree()) {
        return tr("Redo step");
    }
    if (player_.leadsOn()) {
        if (player_.lesson().isExercise) {
            return tr("Next exercise");
        }
        const bool isLastLesson = player_.number() == core::kLastCourseLesson;
        return isLastLesson ? tr("First exercise") : tr("Next lesson");
    }
    if (player_.isRevealed() || player_.isOnTitle()) {
        return tr("Next step");
    }
    return player_.frame()->isPuzzle ? tr("Check the answer") : tr("Run the step");
}

void LessonView::showControls()
{
    const bool free = player_.isFree();
    const core::LabBroker& broker = player_.frame()->lab.broker();
    const QString name = (isInCourse(player_.number()) ? u"%1. "_s.arg(player_.number()) : QString()) +
                         QString::fromStdString(player_.lesson().title);
    const int stepNumber = player_.isOnTitle() ? 0 : player_.position() + 1;
    title_->setText(u"%1  ·  %2/%3"_s.arg(free ? tr("Free lab") : name, QString::number(stepNumber),
                                          QString::number(player_.stepCount())));
    constexpr qsizetype kUpToSeconds = 19; // characters of an ISO 8601 time
    state_->setText((broker.isRunning() ? tr("Broker running, %1 UTC") : tr("Broker stopped, %1 UTC"))
                        .arg(QString::fromStdString(core::englishTime(broker.files.now().value)).left(kUpToSeconds)));
    if (player_.isOnPractice()) { // the copy has no broker
        state_->clear();
    }

    all_->setText(tr("All lessons"));
    free_->setText(free ? tr("Return to the lesson") : tr("Try it yourself"));
    free_->setVisible(free ? player_.canReturn() : !player_.frame()->isPuzzle && !player_.isOnPractice());
    trainer_->setText(tr("Trainer"));
    trainer_->setVisible(!presenting_ && !free);
    present_->setText(presenting_ ? tr("Stop presenting") : tr("Presenter mode"));
    present_->setToolTip(presenting_ ? u"Esc"_s : u"F5"_s);
    back_->setText(free ? tr("Undo step") : tr("Previous step"));
    back_->setEnabled(!player_.isAtStart());
    next_->setText(nextButtonText());
    next_->setEnabled((player_.leadsOn() || !player_.isAtEnd()) && !awaitsAnswer());
    next_->setProperty("primary", !player_.isOnPractice() || practice_->isDone());
    next_->update();

    steps_->setAccessibleName(tr("Steps of the lesson"));
    transcript_->setAccessibleName(tr("Commands and the broker's replies"));
}

void LessonView::fitSizes()
{
    const bool withSteps = !presenting_ && width() >= scaled(kWidthForSteps);
    const int side = std::min(scaled(320), width() * 3 / 10);
    steps_->setVisible(withSteps);
    steps_->setFixedWidth(scaled(180));
    state_->setVisible(width() >= scaled(1'100));
    panel_->setFixedWidth(side);
    console_->setFixedWidth(std::max(side, console_->minimumSizeHint().width()));
    next_->setMinimumWidth(scaled(110));
    fitTranscript(width() - side - (withSteps ? steps_->width() : 0) - scaled(20));
}

void LessonView::fitTranscript(int textWidth)
{
    // The transcript gives way to the real views, which need the room and mostly say the same.
    const bool roomy =
        player_.isFree() || stage_->view() == u"diagram" || stage_->view() == u"timeline" || height() >= scaled(850);
    transcript_->document()->setDocumentMargin(scaled(8));
    const auto heightOf = [&](const QString& html) {
        QTextDocument text; // the view resets the width of its own
        text.setDefaultFont(transcript_->font());
        text.setDocumentMargin(transcript_->document()->documentMargin());
        text.setHtml(html);
        text.setTextWidth(textWidth);
        return static_cast<int>(text.size().height()) + 2;
    };
    const QString whole = transcriptHtml(transcriptLines_);
    const bool ofDiagram = stage_->view() == u"diagram";
    int wanted = player_.isFree() ? scaled(130) : heightOf(whole);

    // A class watches the diagram change, so the text below it has the same room in every step.
    const bool isProjected = presenting_ && player_.isOpen() && !player_.isFree() && !player_.frame()->isPuzzle;
    // So it has in a question and its answer, which are drawn at one scale.
    const bool hasQuestion = player_.isOpen() && player_.counterpart() != nullptr && !player_.frame()->isPuzzle;
    const bool reserved = (isProjected || hasQuestion) && ofDiagram;
    if (reserved) {
        const int command =
            kafka_->heightForWidth(textWidth + scaled(20)) + scene_->layout()->itemAt(0)->layout()->spacing();
        wanted = std::max(height() / (isProjected ? 6 : 5) - (kafka_->isHidden() ? 0 : command), scaled(20));
    }
    transcript_->setVisible(reserved || (roomy && !whole.isEmpty()));
    transcript_->setFixedHeight(std::min(wanted, height() / (ofDiagram ? 4 : 8)));

    const auto fits = [&](const QString& html) { return heightOf(html) <= transcript_->height(); };
    transcript_->setHtml(isProjected ? shortenedTranscriptHtml(transcriptLines_, fits) : whole);
    scrollTranscript();
}

void LessonView::refresh()
{
    title_->setFont(bold(bodyFont()));
    state_->setFont(secondaryFont());
    transcript_->setFont(presenting_ ? smallFont() : secondaryFont());
    kafka_->setFont(sized(fixedFont(), 11));
    kafka_->setMargin(scaled(6));
    list_->rebuild();
    if (player_.isOpen()) {
        player_.retranslate();
        showSteps();
        showStep();
    }
}

void LessonView::resizeEvent(QResizeEvent*)
{
    applyTextSize();
    fitSizes();
}

void LessonView::keyPressEvent(QKeyEvent* event)
{
    const int key = isPlaying() ? event->key() : 0;
    if (key == Qt::Key_Right || key == Qt::Key_Space || key == Qt::Key_Left) {
        turn(key == Qt::Key_Left ? -1 : 1);
    } else if (key == Qt::Key_Home) {
        player_.goTo(0);
    } else if (key == Qt::Key_N) {
        toggleNotes();
    } else if (key >= Qt::Key_A && key <= Qt::Key_I) {
        // The answers of a question are labelled with letters.
        panel_->choose(key - Qt::Key_A);
    } else {
        event->ignore();
    }
}

} // namespace ui
