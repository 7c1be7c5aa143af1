#include "ui/window/verdict_bar.h"

#include <QAccessible>
#include <QLabel>
#include <QMenu>
#include <QPainter>
#include <QPushButton>
#include <QResizeEvent>

#include "ui/widgets/elided_label.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/link_button.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kBarMargin = 16;
constexpr int kBarSpacing = 10;
constexpr int kLeastLineStep = 16; // many fonts have no leading of their own
constexpr int kBarPadding = 4; // above and below the reserved lines
constexpr int kEdge = 4;
constexpr int kMostGapsShown = 20;
constexpr int kReservedVerdictLines = 3; // so that a long verdict does not move the page
constexpr int kUnfoldedVerdictLines = 12;
constexpr int kWidthForLabel = 1200; // below it, as with large text, the headline needs the room

} // namespace

/// Paints the lead in the label's font, and the rest quietly. The label measures all of the text in its
/// font, which leaves enough room.
class VerdictBar::Line : public ElidedLabel {
public:
    using ElidedLabel::ElidedLabel;

    /// In characters. 0: all of the text.
    void setLeadSize(qsizetype size) { leadSize_ = size; }
    int step() const { return std::max(fontMetrics().lineSpacing(), scaled(kLeastLineStep)); }
    QStringList lines() const { return wrapText(text(), font(), width(), height() / step()); }

    void wrap(int room, int mostLines)
    {
        const int textWidth = std::max(scaled(80), room);
        setWrapping(mostLines);
        resize(textWidth, text().isEmpty() ? 0 : heightAt(textWidth) / fontMetrics().lineSpacing() * step());
    }

protected:
    void paintEvent(QPaintEvent* /*event*/) override
    {
        QPainter painter(this);
        const qsizetype restBegins = leadSize_ > 0 ? leadSize_ : text().size();
        int baseline = fontMetrics().ascent() + (step() - fontMetrics().lineSpacing()) / 2;
        qsizetype begin = 0;
        QFont plain = font();
        plain.setWeight(QFont::Normal);

        for (const QString& line : lines()) {
            const QString lead = line.left(std::max<qsizetype>(0, restBegins - begin));
            painter.setFont(font());
            painter.setPen(palette().color(QPalette::WindowText));
            painter.drawText(0, baseline, lead);
            painter.setFont(plain);
            painter.setPen(Tints::current().color(Tint::Text2));
            painter.drawText(fontMetrics().horizontalAdvance(lead), baseline, line.mid(lead.size()));

            begin = text().indexOf(line, begin) + line.size();
            baseline += step();
        }
    }

private:
    qsizetype leadSize_ = 0;
};

VerdictBar::VerdictBar(QWidget* parent)
    : QWidget(parent)
    , headline_(new Line(this))
    , secondLine_(new Line(this))
    , glyph_(new QLabel(this))
    , label_(new QLabel(this))
    , unfold_(new LinkButton(this))
    , buttons_(new QWidget(this))
    , elsewhere_(new LinkButton(buttons_))
    , copied_(
          newButton(buttons_, "verdict.copied", [this] { emit sourceStated(core::StartOptions::Source::LiveCopy); }))
    , crashed_(
          newButton(buttons_, "verdict.crashed", [this] { emit sourceStated(core::StartOptions::Source::Crashed); }))
    , primary_(newButton(buttons_, "verdict.primary", [this] { emit pressed(words().button); }))
    , report_(newButton(buttons_, "verdict.report", [this] { emit reportRequested(); }))
    , more_(new QPushButton(buttons_))
{
    setObjectName(QStringLiteral("verdict"));
    secondLine_->setObjectName(QStringLiteral("verdict.secondLine"));
    label_->setObjectName(QStringLiteral("verdict.label"));
    unfold_->setObjectName(QStringLiteral("verdict.unfold"));
    elsewhere_->setObjectName(QStringLiteral("verdict.incidents"));
    more_->setObjectName(QStringLiteral("verdict.more"));
    more_->setMenu(new QMenu(more_));
    primary_->setProperty("primary", true);
    layRow(buttons_, {elsewhere_, copied_, crashed_, primary_, report_, more_}, {}, kBarSpacing);

    connect(unfold_, &LinkButton::clicked, this, [this] {
        isUnfolded_ = !isUnfolded_;
        fit();
    });
    connect(elsewhere_, &LinkButton::clicked, this, &VerdictBar::caseRequested);
    onEvent(this, {QEvent::PaletteChange, QEvent::FontChange}, [this] { refresh(); });
}

QMenu* VerdictBar::moreMenu() const
{
    return more_->menu();
}

void VerdictBar::setContent(const BarContent& content)
{
    const bool classChanged = content.words.look != words().look;
    content_ = content;
    refresh();
    if (classChanged && isVisible()) {
        QAccessibleEvent alert(this, QAccessible::Alert);
        QAccessible::updateAccessibility(&alert);
    }
}

QString VerdictBar::primaryText() const
{
    switch (words().button) {
    case BarWords::Button::Plan:
        return words().count > 1 ? tr("Plan repair of %Ln partition(s)…", nullptr, words().count) : tr("Plan repair…");
    case BarWords::Button::Rebuild:
        return words().count > 1 ? tr("Rebuild indexes") : tr("Rebuild index");
    case BarWords::Button::ShowFix:
        return tr("Show fix");
    case BarWords::Button::CheckAgain:
        return tr("Check again");
    case BarWords::Button::NextExercise:
        return tr("Next exercise");
    case BarWords::Button::None:
        break;
    }
    return {};
}

QColor VerdictBar::ink() const
{
    return showsOnlyQuestion() ? Tints::current().color(Tint::Accent) : Tints::current().foreground(words().look);
}

void VerdictBar::refreshButtons()
{
    elsewhere_->setGlyphs(content_.elsewhere.mid(0, 3));
    elsewhere_->setVisible(!content_.elsewhere.isEmpty());

    offerButton(copied_, content_.yes);
    copied_->setToolTip(tr("These files were copied from a running broker."));
    offerButton(crashed_, content_.no);
    crashed_->setToolTip(tr("These files are from a broker that crashed or was killed."));

    const bool repairs = words().button == BarWords::Button::Plan || words().button == BarWords::Button::Rebuild;
    offerButton(primary_, primaryText());
    primary_->setFont(bold(bodyFont()));
    primary_->setIcon(repairs ? icon(QStringLiteral("wrench"), Tint::OnAccent) : QIcon());

    report_->setIcon(icon(QStringLiteral("report")));
    report_->setVisible(content_.offersReport);
    setName(report_, tr("Report…"));
    more_->setText(tr("More"));
}

void VerdictBar::refresh()
{
    refreshButtons();
    glyph_->setPixmap(showsOnlyQuestion()
                          ? problemGlyph(Look::Info, ProblemMark::Question, scaled(18), devicePixelRatioF())
                          : problemGlyph(words().look, content_.mark, scaled(18), devicePixelRatioF()));
    label_->setText(content_.label);
    label_->setFont(bold(smallFont()));
    setInk(label_, ink());
    headline_->setLeadSize(words().leadSize);
    headline_->setText(words().headline);
    headline_->setFont(bold(bodyFont()));

    const bool warns = !content_.warning.isEmpty();
    secondLine_->setLeadSize(content_.warning.size());
    secondLine_->setText(paragraphOf({content_.warning, content_.secondLine}));
    secondLine_->setFont(warns ? bold(bodyFont()) : bodyFont());
    setInk(secondLine_, Tints::current().color(warns ? Tint::Text : Tint::Text2));

    QStringList known = words().details;
    known << words().loss << words().adviceText << words().steps << words().start.headline << words().start.details
          << words().notChecked.mid(0, kMostGapsShown);
    known.removeDuplicates();
    known.removeAll(QString());
    setToolTip(literalToolTip(known.join(u'\n')));
    //: the verdict as a screen reader speaks it: what is wrong, and the details
    setAccessibleName(tr("Verdict: %1. %2").arg(words().headline, known.join(u'\n')));
    fit();
    update();
}

/// More lines than are reserved would move the page, so they wait for a click.
void VerdictBar::fit()
{
    const bool isRoomy = width() >= scaled(kWidthForLabel);
    label_->setVisible(isRoomy && !content_.label.isEmpty());
    report_->setText(isRoomy ? tr("Report…") : QString());
    const int problems = static_cast<int>(content_.elsewhere.size());
    const QString inCase = tr("%Ln problem(s) in this case", nullptr, problems);
    elsewhere_->setText(isRoomy ? inCase : formatCount(problems));
    setName(elsewhere_, inCase);
    buttons_->layout()->activate();
    buttons_->resize(buttons_->sizeHint());

    const bool hadFocus = unfold_->hasFocus();
    unfold_->hide();
    placeTexts(kReservedVerdictLines);
    if (headline_->isElided() || secondLine_->isElided()) {
        unfold_->setText(isUnfolded_ ? tr("Show less") : tr("Show all"));
        unfold_->show();
        if (hadFocus) {
            unfold_->setFocus();
        }
        placeTexts(isUnfolded_ ? kUnfoldedVerdictLines : kReservedVerdictLines);
    }
    updateGeometry();
}

/// The headline takes the lines that it needs, and leaves at least one for the rest.
void VerdictBar::placeTexts(int mostLines)
{
    const int step = headline_->step();
    const int reserved = kReservedVerdictLines * step + 2 * kBarPadding;
    const int left = kBarMargin + scaled(18) + kBarSpacing;
    const int right = width() - kBarMargin - buttons_->width() - kBarSpacing;
    const int labelWidth = label_->isHidden() ? 0 : label_->sizeHint().width() + kBarSpacing;
    const int unfoldWidth = unfold_->isHidden() ? 0 : unfold_->sizeHint().width() + kBarSpacing;
    headline_->wrap(right - left - labelWidth, mostLines - (secondLine_->text().isEmpty() ? 0 : 1));

    // After a headline that wraps, the rest goes on in the same line if it fits there.
    const QStringList lines = headline_->lines();
    const int tail = left + labelWidth + headline_->fontMetrics().horizontalAdvance(lines.value(lines.size() - 1));
    const int second = secondLine_->text().isEmpty() ? 0 : secondLine_->sizeHint().width();
    const bool runsOn = lines.size() > 1 && second > 0 && tail + kBarSpacing + second <= right - unfoldWidth;
    const bool alignsWithHeadline = lines.size() > 1 && left + labelWidth + second <= right - unfoldWidth;
    const int ownLineLeft = alignsWithHeadline ? left + labelWidth : left;
    const int secondLeft = runsOn ? tail + kBarSpacing : ownLineLeft;
    const int secondTop = headline_->height() - (runsOn ? step : 0);
    secondLine_->wrap(right - secondLeft - unfoldWidth, std::max(1, mostLines - secondTop / step));

    const int textHeight = secondTop + secondLine_->height();
    const int gap = !runsOn && textHeight < kReservedVerdictLines * step ? scaled(3) : 0;
    const int top = std::max(kBarPadding, (reserved - textHeight - gap) / 2);
    glyph_->setGeometry(kBarMargin, top + (step - scaled(18)) / 2, scaled(18), scaled(18));
    label_->setGeometry(left, top, labelWidth, step);
    headline_->move(left + labelWidth, top);
    secondLine_->move(secondLeft, top + secondTop + gap);
    unfold_->setGeometry(right - unfoldWidth + kBarSpacing, top + textHeight + gap - step, unfold_->sizeHint().width(),
                         step);
    buttons_->move(right + kBarSpacing, (reserved - buttons_->height()) / 2);
}

QSize VerdictBar::sizeHint() const
{
    const int reserved = kReservedVerdictLines * headline_->step();
    const int textHeight = secondLine_->y() + secondLine_->height() - headline_->y();
    return {0, std::max(reserved, textHeight) + 2 * kBarPadding};
}

void VerdictBar::resizeEvent(QResizeEvent* event)
{
    if (event->size().width() != event->oldSize().width()) {
        fit();
    }
}

void VerdictBar::paintEvent(QPaintEvent*)
{
    const Tints tints = Tints::current();
    QPainter painter(this);
    painter.fillRect(rect(), tints.color(tints.isDark() ? Tint::Raised : Tint::Base));
    painter.fillRect(QRect(0, 0, width(), 1), tints.color(Tint::Line));
    painter.fillRect(QRect(0, height() - 1, width(), 1), tints.color(Tint::Line));
    painter.fillRect(QRect(0, 0, kEdge, height()), ink());
}

} // namespace ui
