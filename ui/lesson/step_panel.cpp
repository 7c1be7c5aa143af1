// A lesson is a list of steps, each of which runs commands in the lab, a simulated broker. A step can first ask the
// user to predict the result. setStep() builds all widgets anew, both before the step has run and after it
// (`revealed`). An exercise is a generated lesson, whose steps also have an objection to each wrong answer. In
// presenter mode the lesson is shown to an audience, and may be driven by a presentation remote.

#include "ui/lesson/step_panel.h"

#include <QAbstractButton>
#include <QButtonGroup>
#include <QLabel>
#include <QPainter>
#include <QScrollBar>
#include <QTextBlock>
#include <QTextCursor>
#include <QTextDocument>

#include "ui/widgets/fonts.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"

using namespace Qt::StringLiterals;

namespace ui {

namespace {

/// The letter of an answer, or a tick or cross once it is judged.
QString signOfAnswer(int number, std::optional<Look> verdict)
{
    if (!verdict) {
        return {QChar(u'A' + number)};
    }
    return verdict == Look::Ok ? u"✓"_s : u"✗"_s;
}

class AnswerButton : public QAbstractButton {
public:
    /// `verdict`: Ok for the right answer and Loss for a wrong choice, once the step has run.
    AnswerButton(int number, const QString& answer, std::optional<Look> verdict, const QFont& type)
        : verdict_(verdict)
    {
        const QString sign = signOfAnswer(number, verdict);
        setCheckable(true);
        setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Preferred); // a long answer wraps
        setFocusPolicy(Qt::TabFocus);
        setAccessibleName(sign + u' ' + answer);
        auto* row = layRow(this, {}, {scaled(10), scaled(6), scaled(10), scaled(6)}, scaled(10));
        for (QLabel* label : {lessonLabel(sign, bold(type)), lessonLabel(answer, type)}) {
            setInk(label, Tints::current().color(Tint::Text)); // also when disabled
            const int stretch = row->count();                  // 0 for the sign, 1 for the answer
            row->addWidget(label, stretch);
        }
    }

protected:
    void paintEvent(QPaintEvent*) override
    {
        const Tints tints = Tints::current();
        QPainter painter(this);
        if (verdict_) {
            drawPanel(&painter, rect(), tints.background(*verdict_), tints.foreground(*verdict_), kCornerRadius);
        } else {
            drawPanel(&painter, rect(), tints.color(isChecked() ? Tint::Selected : Tint::Base),
                      tints.color(Tint::LineStrong), kCornerRadius);
        }
        if (hasFocus() || (isChecked() && !verdict_)) {
            drawFocus(&painter, rect(), false);
        }
    }

private:
    std::optional<Look> verdict_;
};

} // namespace

QLabel* lessonLabel(const QString& text, const QFont& font, Qt::TextFormat format)
{
    auto* label = new QLabel;
    label->setFont(font);
    label->setWordWrap(true);
    label->setTextInteractionFlags(Qt::NoTextInteraction);
    label->setTextFormat(format == Qt::PlainText ? Qt::PlainText : Qt::RichText);

    QTextDocument document;
    if (format != Qt::PlainText) {
        document.setDefaultFont(font);
        // A zero-width space breaks the syntax of an image.
        document.setMarkdown(QString(text).replace(u"!["_s, u"!\u200B["_s),
                             {QTextDocument::MarkdownDialectGitHub, QTextDocument::MarkdownNoHTML});

        // Each paragraph after the first gets some space above it.
        QTextCursor later(document.begin());
        if (later.movePosition(QTextCursor::NextBlock)) {
            QTextBlockFormat spaced;
            spaced.setTopMargin(scaled(8));
            later.movePosition(QTextCursor::End, QTextCursor::KeepAnchor);
            later.mergeBlockFormat(spaced);
        }
    }
    label->setText(format == Qt::PlainText ? text : document.toHtml());
    return label;
}

StepPanel::StepPanel(QWidget* parent)
    : ScrollArea(parent)
    , answers_(new QButtonGroup(this))
{
    setWidgetResizable(true);
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::TabFocus);
    connect(answers_, &QButtonGroup::idClicked, this, &StepPanel::chose);
    // A remote can't scroll, so the explanation has to come into view by itself.
    connect(verticalScrollBar(), &QScrollBar::rangeChanged, this,
            [this](int, int end) { verticalScrollBar()->setValue(followsEnd_ ? end : 0); });
}

void StepPanel::setStep(const core::LessonStep& step, bool revealed, int chosen)
{
    // Presenter mode enlarges everything, and the text must still fit.
    const QFont type = sized(bodyFont(), presenting_ ? 14 : 15);
    const QFont heading = sized(headlineFont(), 19);

    auto* content = new QWidget;
    auto* column = layColumn(content, {}, {scaled(16), scaled(12), scaled(16), scaled(12)}, scaled(6));
    const auto addText = [&](const std::string& text, const QFont& face, Qt::TextFormat format) {
        if (!text.empty()) {
            column->addWidget(lessonLabel(QString::fromStdString(text), face, format));
            column->addSpacing(scaled(6));
        }
    };
    addText(step.title, heading, Qt::PlainText);
    addText(step.introduction, type, Qt::MarkdownText);
    addText(step.question, bold(type), Qt::MarkdownText);

    for (std::size_t i = 0; i < step.choices.size(); ++i) {
        const int number = static_cast<int>(i);
        std::optional<Look> verdict;
        if (revealed && step.answer == i) {
            verdict = Look::Ok;
        } else if (revealed && chosen == number) {
            verdict = Look::Loss;
        }
        auto* button = new AnswerButton(number, QString::fromStdString(step.choices[i]), verdict, type);
        button->setChecked(chosen == number);
        button->setEnabled(!revealed);
        answers_->addButton(button, number);
        column->addWidget(button);
    }
    column->addSpacing(step.choices.empty() ? 0 : scaled(8));

    if (revealed) {
        // An exercise says why the chosen answer is wrong. No choice (-1) is beyond all objections.
        if (const auto choice = static_cast<std::size_t>(chosen);
            choice < step.objections.size() && choice != step.answer) {
            addText(step.objections[choice], type, Qt::PlainText);
        }
        addText(step.explanation, type, Qt::MarkdownText);
    } else {
        // `prepared` commands have run before the question. If that is all of them, nothing is left to run.
        const QString hint = step.prepared == step.commands.size() ? tr("Choose an answer.")
                                                                   : tr("Choose an answer, then run the step.");
        addText(hint.toStdString(), secondaryFont(), Qt::MarkdownText);
    }
    column->addStretch(1);

    followsEnd_ = revealed && !step.choices.empty();
    setAccessibleName(QString::fromStdString(step.title));
    setWidget(content);
}

void StepPanel::choose(int answer)
{
    if (QAbstractButton* button = answers_->button(answer)) {
        button->click();
    }
}

} // namespace ui
