#include "ui/window/verdict_bar.h"

#include <QAccessible>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QResizeEvent>
#include <QTextLayout>

#include "ui/look/elided_label.h"
#include "ui/look/fonts.h"
#include "ui/look/icons.h"
#include "ui/look/link_button.h"
#include "ui/look/question_glyph.h"
#include "ui/look/widgets.h"

namespace ui {

namespace {

constexpr int kBarHeight = 32;
constexpr int kBarButtonHeight = 26;
constexpr int kBarMargin = 16;
constexpr int kBarSpacing = 10;
constexpr int kEdge = 4;
constexpr int kRoomToWrap = 600;
constexpr int kMostGapsShown = 20;
constexpr int kReservedVerdictLines = 2;

/// Only the first sentence is bold. The label measures all of them so, which leaves enough room.
class VerdictHeadline : public ElidedLabel {
public:
    using ElidedLabel::ElidedLabel;

protected:
    void paintEvent(QPaintEvent* event) override
    {
        const QString rest = splitSentence(text()).second;
        if (rest.isEmpty() || isElided()) {
            ElidedLabel::paintEvent(event);
            return;
        }

        // If it takes two lines anyway, the first sentence gets one of its own.
        QString first = text().left(text().lastIndexOf(rest));
        const int firstWidth = fontMetrics().horizontalAdvance(first);
        const int restWidth = QFontMetrics(bodyFont()).horizontalAdvance(rest);
        if (firstWidth + restWidth > width() && std::max(firstWidth, restWidth) < width()) {
            first += QChar::LineSeparator;
        }

        QTextCharFormat quiet;
        quiet.setFontWeight(QFont::Normal);
        quiet.setForeground(Tints::current().color(Tint::Text2));
        QTextOption option;
        option.setWrapMode(firstWidth + restWidth <= width() ? QTextOption::NoWrap
                                                             : QTextOption::WrapAtWordBoundaryOrAnywhere);
        QTextLayout lines(first + rest, font());
        lines.setTextOption(option);
        lines.setFormats({{static_cast<int>(first.size()), static_cast<int>(rest.size()), quiet}});

        int top = 0;
        lines.beginLayout();
        for (QTextLine line = lines.createLine(); line.isValid(); line = lines.createLine()) {
            line.setLineWidth(width());
            line.setPosition(QPointF(0, top + fontMetrics().ascent() - line.ascent())); // a fallback font is higher
            top += fontMetrics().lineSpacing();
        }
        lines.endLayout();

        QPainter painter(this);
        painter.setPen(palette().color(QPalette::WindowText));
        lines.draw(&painter, QPoint(0, (height() - top) / 2));
    }
};

} // namespace

VerdictBar::VerdictBar(QWidget* parent)
    : QWidget(parent)
    , glyph_(new QLabel(this))
    , headline_(new VerdictHeadline(this))
    , followUp_(new ElidedLabel(this))
    , aside_(new ElidedLabel(this))
    , more_(new LinkButton(this))
    , startup_(new LinkButton(this))
    , settings_(new LinkButton(this))
    , incidents_(new LinkButton(this))
    , askAgain_(new LinkButton(this))
    , copied_(new QPushButton(this))
    , crashed_(new QPushButton(this))
    , primary_(new QPushButton(this))
    , add_(new QPushButton(this))
    , report_(new QPushButton(this))
{
    setObjectName(QStringLiteral("verdict"));
    auto* row =
        layRow(this, {glyph_, headline_, followUp_, aside_, more_, boxStretch()}, {kBarMargin, 0, kBarMargin, 1}, kBarSpacing);
    followUp_->setObjectName(QStringLiteral("verdict.followUp"));
    row->setSizeConstraint(QLayout::SetNoConstraint);
    for (const auto& [button, name] :
         std::initializer_list<std::pair<QAbstractButton*, const char*>>{{startup_, "verdict.preview"},
                                                                         {settings_, "verdict.settings"},
                                                                         {incidents_, "verdict.incidents"},
                                                                         {askAgain_, "verdict.askAgain"},
                                                                         {copied_, "verdict.copied"},
                                                                         {crashed_, "verdict.crashed"},
                                                                         {primary_, "verdict.primary"},
                                                                         {add_, "verdict.add"},
                                                                         {report_, "verdict.report"}}) {
        button->setObjectName(QString::fromLatin1(name));
        row->addWidget(button);
    }
    more_->setObjectName(QStringLiteral("verdict.more"));
    connect(more_, &LinkButton::clicked, this, [this] {
        isUnfolded_ = !isUnfolded_;
        fit();
    });
    primary_->setProperty("primary", true);
    connect(primary_, &QPushButton::clicked, this, [this] {
        if (const auto request = offer().request) {
            (this->*request)();
        }
    });
    connect(startup_, &LinkButton::clicked, this, &VerdictBar::previewRequested);
    connect(settings_, &LinkButton::clicked, this, &VerdictBar::settingsRequested);
    connect(incidents_, &LinkButton::clicked, this, &VerdictBar::caseRequested);
    connect(report_, &QPushButton::clicked, this, &VerdictBar::reportRequested);
    using Source = core::StartOptions::Source;
    connect(copied_, &QPushButton::clicked, this, [this] { emit sourceStated(Source::LiveCopy); });
    connect(crashed_, &QPushButton::clicked, this, [this] { emit sourceStated(Source::Crashed); });
    connect(askAgain_, &LinkButton::clicked, this, [this] { emit sourceStated(Source::Auto); });
    onEvent(this, {QEvent::PaletteChange, QEvent::FontChange}, [this] { refresh(); });
}

void VerdictBar::setWords(const VerdictWords& words, const BarPlace& place)
{
    const bool classChanged = words.look != words_.look;
    words_ = words;
    place_ = place;
    refresh();
    if (classChanged && isVisible()) {
        QAccessibleEvent alert(this, QAccessible::Alert);
        QAccessible::updateAccessibility(&alert);
    }
}

VerdictBar::Offer VerdictBar::offer() const
{
    if (place_.asks()) {
        return {}; // what to do depends on the answer
    }
    switch (words_.button) {
    case VerdictWords::Button::Plan:
        return {words_.partitionsToPlan > 0 ? tr("Plan repair of %Ln partition(s)…", nullptr, words_.partitionsToPlan)
                                            : tr("Plan repair…"),
                &VerdictBar::planRequested, true};
    case VerdictWords::Button::ShowFix:
        return {tr("Show fix"), &VerdictBar::findingRequested};
    case VerdictWords::Button::CheckAgain:
        return {tr("Check again"), &VerdictBar::checkRequested};
    default:
        return {};
    }
}

QString VerdictBar::startupText() const
{
    return place_.assumed ? tr("%1 (assumed)").arg(words_.start.headline) : words_.start.headline;
}

void VerdictBar::refreshSourceQuestion()
{
    copied_->setText(place_.yes);
    copied_->setToolTip(tr("These files were copied from a running broker."));
    crashed_->setText(place_.no);
    crashed_->setToolTip(tr("These files are from a broker that crashed or was killed."));
    askAgain_->setText(tr("Change answer"));
    askAgain_->setToolTip(tr("Change your answer about whether the broker was running or had crashed."));
    copied_->setVisible(place_.question == SourceQuestion::Open);
    crashed_->setVisible(place_.question == SourceQuestion::Open);
    askAgain_->setVisible(place_.question == SourceQuestion::Answered && !place_.isProvisional);
}

void VerdictBar::refresh()
{
    refreshSourceQuestion();
    const Offer action = offer();
    const auto [counted, read] = splitSentence(place_.summary);
    glyph_->setPixmap(showsOnlyQuestion() ? questionGlyph(scaled(16), devicePixelRatioF())
                                          : glyph(words_.look, scaled(16), devicePixelRatioF()));
    glyph_->setVisible(counted.isEmpty());
    headline_->setFont(bold(bodyFont()));
    headline_->setText(!counted.isEmpty() ? counted : !place_.title.isEmpty() ? place_.title : words_.headline);
    followUp_->setFont(bold(bodyFont()));
    followUp_->setText(place_.followUp);
    followUp_->setFixedWidth(followUp_->sizeHint().width());
    setInk(followUp_, Tints::current().foreground(place_.followUpLook));
    aside_->setPalette(Tints::current().quietPalette());
    aside_->setText(!counted.isEmpty()                                ? read
                    : words_.look == Look::Info && !words_.hasFinding ? words_.details.value(0)
                                                                      : words_.adviceText);
    startup_->setText(startupText());
    startup_->setToolTip(literalToolTip(words_.start.details.join(u'\n')));
    settings_->setText(tr("Topic settings"));
    incidents_->setText(tr("%Ln incident(s) in this case", nullptr, static_cast<int>(place_.incidents.size())));
    incidents_->setGlyphs(place_.incidents.mid(0, 3));
    incidents_->setVisible(!place_.incidents.isEmpty() && !place_.isProvisional);
    primary_->setText(action.text);
    primary_->setFont(bold(bodyFont()));
    primary_->setIcon(action.repairs ? icon(QStringLiteral("wrench"), place_.arrived ? Tint::Disabled : Tint::OnAccent)
                                     : QIcon());
    primary_->setEnabled(!place_.arrived);
    primary_->setVisible(!action.text.isEmpty());
    add_->setText(tr("Add files"));
    add_->setIcon(icon(QStringLiteral("plus")));
    add_->setVisible(place_.adds);
    report_->setText(tr("Report…"));
    report_->setIcon(icon(QStringLiteral("report")));

    QStringList known = words_.details;
    known << words_.loss << place_.followUp << words_.adviceText << words_.steps
          << (words_.start.headline.isEmpty() ? QString() : startupText()) << words_.start.details
          << words_.notChecked.mid(0, kMostGapsShown);
    known.removeDuplicates();
    known.removeAll(QString());
    setToolTip(literalToolTip(known.join(u'\n')));
    //: the verdict as a screen reader speaks it: what is wrong, and the details
    setAccessibleName(tr("Verdict: %1. %2").arg(words_.headline, known.join(u'\n')));
    fit();
    update();
}

/// A third line would move the page, so it waits for a click.
void VerdictBar::fit()
{
    const bool hadFocus = more_->hasFocus();
    headline_->setWrapping(kReservedVerdictLines);
    aside_->setWrapping(kReservedVerdictLines);
    more_->hide();
    shareRoom();

    if (headline_->isElided() || (!aside_->isHidden() && aside_->isElided())) {
        more_->setText(isUnfolded_ ? tr("Less") : tr("More"));
        more_->show();
        if (hadFocus) {
            more_->setFocus();
        }
        if (isUnfolded_) {
            headline_->setWrapping();
            aside_->setWrapping();
        }
        shareRoom();
    }
    updateGeometry();
}

/// The headline comes first. The rest is shown as far as the line has room for it, and is in the tool tip.
void VerdictBar::shareRoom()
{
    for (QPushButton* const button : findChildren<QPushButton*>(QString(), Qt::FindDirectChildrenOnly)) {
        button->setFixedHeight(scaled(kBarButtonHeight));
    }
    int room = width() - 2 * kBarMargin;
    for (const QWidget* const fixed :
         std::initializer_list<QWidget*>{glyph_, more_, incidents_, askAgain_, copied_, crashed_, primary_, add_}) {
        room -= fixed->isHidden() ? 0 : fixed->sizeHint().width() + kBarSpacing;
    }
    const auto take = [&room](ElidedLabel* label, int most) {
        label->setFixedWidth(std::max(scaled(80), std::min(label->sizeHint().width(), most)));
        label->setFixedHeight(label->heightAt(label->width()));
        room -= label->width() + kBarSpacing;
    };
    const auto offerRoom = [&room](QWidget* part, bool wanted) {
        part->setVisible(wanted && part->sizeHint().width() + kBarSpacing <= room);
        room -= part->isHidden() ? 0 : part->sizeHint().width() + kBarSpacing;
    };
    const bool needsAside = (words_.look == Look::Info && !words_.hasFinding) || words_.keepsAdvice;
    const bool reportsFirst = place_.adds || room > scaled(kRoomToWrap); // a long headline takes a second line
    if (reportsFirst) {
        offerRoom(report_, place_.reports);
    }
    take(headline_, needsAside ? std::max(room / 2, room - aside_->sizeHint().width() - kBarSpacing) : room);
    const auto offerAside = [&] {
        aside_->setVisible(!aside_->text().isEmpty() && (needsAside || aside_->sizeHint().width() <= room));
        if (!aside_->isHidden()) {
            take(aside_, room);
        }
    };
    if (needsAside) {
        offerAside();
    }
    offerRoom(followUp_, !place_.followUp.isEmpty());
    if (!reportsFirst) { // it comes and goes with the headline's length, and would move the button before it
        offerRoom(report_, place_.reports && primary_->isHidden());
    }
    offerRoom(startup_, place_.previews && words_.start.look != Look::Info && !place_.isProvisional);
    offerRoom(settings_, words_.namesSettings && !place_.isProvisional);
    if (!needsAside) { // advice differs between pages, and must not push the buttons away
        offerAside();
    }
}

QSize VerdictBar::sizeHint() const
{
    // A second line is reserved, so that a longer verdict does not move the page.
    const int text = std::max({kReservedVerdictLines * headline_->fontMetrics().lineSpacing(), headline_->height(),
                               aside_->isHidden() ? 0 : aside_->height()});
    return {0, std::max(scaled(kBarHeight), text + 2)};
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
    if (place_.summary.isEmpty()) {
        painter.fillRect(QRect(0, 0, kEdge, height()), showsOnlyQuestion() ? tints.color(Tint::Accent) : tints.foreground(words_.look));
    }
}

} // namespace ui
