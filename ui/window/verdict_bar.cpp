#include "ui/window/verdict_bar.h"

#include <QAccessible>
#include <QBoxLayout>
#include <QEvent>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QResizeEvent>

#include <algorithm>
#include <array>

#include "ui/look/elided_label.h"
#include "ui/look/fonts.h"
#include "ui/look/icons.h"

namespace ui {

namespace {

constexpr int kFullHeight = 92;
constexpr int kCompactHeight = 42;
constexpr int kEdge = 4;
constexpr int kMostGapsShown = 20;

} // namespace

/// Caption, headline with its glyph, and what belongs below: sentences, or buttons.
class VerdictBar::Cell : public QWidget {
public:
    explicit Cell(QWidget* parent)
        : QWidget(parent)
        , glyph_(new QLabel(this))
        , caption_(new QLabel(this))
        , link_(new QLabel(this))
        , lead_(new QLabel(this))
        , headline_(new ElidedLabel(this))
        , details_(new ElidedLabel(this))
        , grid_(new QGridLayout(this))
        , buttons_(new QHBoxLayout)
    {
        setFocusPolicy(Qt::NoFocus);
        setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
        headline_->setWrapping();
        details_->setWrapping();
        buttons_->setSpacing(8);
        buttons_->setContentsMargins(0, 0, 0, 0);
    }

    int leastWidth() const { return grid_->minimumSize().width(); }

    int heightAt(int width) const
    {
        int room = width - kEdge - 23 - (look_ ? scaled(18) + 8 : 0);
        if (compact_) {
            room -= buttons_->sizeHint().width() + 8 + (lead_->isHidden() ? 0 : lead_->sizeHint().width() + 8);
            return headline_->isHidden() ? 0 : headline_->heightAt(room);
        }
        return scaled(32) + headline_->heightAt(room) + (details_->isHidden() ? 0 : details_->heightAt(room)) +
               buttons_->sizeHint().height();
    }

    void setEdge(const QColor& color)
    {
        edge_ = color;
        update();
    }
    void setGlyph(std::optional<Look> look)
    {
        look_ = look;
        glyph_->setVisible(look.has_value());
        if (look) {
            const int size = scaled(compact_ ? 16 : 18);
            glyph_->setPixmap(glyph(*look, size, devicePixelRatioF()));
        }
    }

    void arrange(bool compact)
    {
        compact_ = compact;
        buttons_->invalidate(); // a nested layout does not notice hidden buttons by itself
        while (QLayoutItem* item = grid_->takeAt(0)) {
            if (item->layout() == buttons_) {
                buttons_->setParent(nullptr);
            } else {
                delete item;
            }
        }
        const QPalette quiet = Tints::current().quietPalette();
        caption_->setFont(bold(smallFont()));
        caption_->setPalette(quiet);
        details_->setFont(secondaryFont());
        details_->setPalette(quiet);
        lead_->setPalette(quiet);
        lead_->setVisible(compact && !lead_->text().isEmpty());
        headline_->setFont(compact ? bold(bodyFont()) : headlineFont());
        caption_->setVisible(!compact);
        link_->setFont(smallFont());
        link_->setVisible(!compact && !link_->text().isEmpty());
        details_->setVisible(!compact && !details_->text().isEmpty());
        setGlyph(look_);
        grid_->setHorizontalSpacing(8);
        grid_->setContentsMargins(kEdge + 11, compact ? 4 : 7, 12, compact ? 4 : 6);
        grid_->setVerticalSpacing(compact ? 0 : 3);
        grid_->setColumnStretch(1, compact ? 0 : 1);
        grid_->setColumnStretch(2, compact ? 1 : 0);
        grid_->setRowStretch(4, compact ? 0 : 1);
        if (compact) {
            grid_->addWidget(glyph_, 0, 0);
            if (!lead_->text().isEmpty()) {
                grid_->addWidget(lead_, 0, 1);
            }
            grid_->addWidget(headline_, 0, 2);
            grid_->addLayout(buttons_, 0, 3);
            return;
        }
        grid_->addWidget(caption_, 0, 0, 1, 2);
        grid_->addWidget(link_, 0, 0, 1, 2, Qt::AlignTrailing);
        const int column = look_ ? 1 : 0;
        const int span = look_ ? 1 : 2;
        grid_->addWidget(glyph_, 1, 0, Qt::AlignTop);
        grid_->addWidget(headline_, 1, column, 1, span);
        grid_->addWidget(details_, 2, column, 1, span);
        grid_->addLayout(buttons_, 3, column, 1, span);
    }

    QLabel* glyph_;
    QLabel* caption_;
    QLabel* link_; // opposite the caption
    QLabel* lead_; // before the headline where all is on one line
    ElidedLabel* headline_;
    ElidedLabel* details_;
    QGridLayout* grid_;
    QHBoxLayout* buttons_;

protected:
    void paintEvent(QPaintEvent*) override
    {
        QPainter painter(this);
        const int x = isRightToLeft() ? width() - kEdge : 0;
        painter.fillRect(QRect(x, 0, kEdge, height()), edge_);
    }

private:
    QColor edge_;
    std::optional<Look> look_;
    bool compact_ = false;
};

VerdictBar::VerdictBar(QWidget* parent)
    : QWidget(parent)
    , wrong_(new Cell(this))
    , start_(new Cell(this))
    , todo_(new Cell(this))
    , primary_(new QPushButton(todo_))
    , preview_(new QPushButton(todo_))
    , show_(new QPushButton(todo_))
    , report_(new QPushButton(todo_))
{
    setObjectName(QStringLiteral("verdict"));
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 1);
    row->setSpacing(0);
    row->addWidget(wrong_);
    row->addWidget(start_);
    row->addWidget(todo_);
    primary_->setProperty("primary", true);
    primary_->setObjectName(QStringLiteral("verdict.primary"));
    preview_->setObjectName(QStringLiteral("verdict.preview"));
    start_->setObjectName(QStringLiteral("verdict.start"));
    todo_->setObjectName(QStringLiteral("verdict.todo"));
    show_->setObjectName(QStringLiteral("verdict.show"));
    report_->setObjectName(QStringLiteral("verdict.report"));
    todo_->buttons_->addWidget(primary_);
    todo_->buttons_->addWidget(preview_);
    todo_->buttons_->addWidget(show_);
    todo_->buttons_->addWidget(report_);
    todo_->buttons_->addStretch(1);
    connect(primary_, &QPushButton::clicked, this, [this] {
        if (reportFirst_) {
            emit reportRequested();
        } else if (words_.filesToRebuild > 0) {
            emit rebuildRequested();
        } else if (words_.planFirst) {
            emit planRequested();
        } else if (words_.fixFirst) {
            emit findingRequested();
        } else {
            emit previewRequested();
        }
    });
    wrong_->link_->setObjectName(QStringLiteral("verdict.settings"));
    wrong_->link_->setTextFormat(Qt::RichText);
    wrong_->link_->setTextInteractionFlags(Qt::LinksAccessibleByMouse | Qt::LinksAccessibleByKeyboard);
    connect(wrong_->link_, &QLabel::linkActivated, this, &VerdictBar::settingsRequested);
    connect(preview_, &QPushButton::clicked, this, &VerdictBar::previewRequested);
    connect(show_, &QPushButton::clicked, this, &VerdictBar::findingRequested);
    connect(report_, &QPushButton::clicked, this, &VerdictBar::reportRequested);
    retranslate();
}

void VerdictBar::retranslate()
{
    //: caption of a cell, in capitals where the language has them
    wrong_->caption_->setText(tr("WHAT IS WRONG"));
    //: caption of a cell, in capitals where the language has them
    todo_->caption_->setText(tr("WHAT TO DO"));
    show_->setText(tr("Show finding"));
    preview_->setText(tr("Preview startup"));
    setWords(words_);
}

void VerdictBar::setWords(const VerdictWords& words)
{
    const bool classChanged = words.look != words_.look;
    words_ = words;
    wrong_->headline_->setText(words.headline);
    wrong_->details_->setText(words.details.join(QLatin1Char('\n')));
    start_->caption_->setText(words.notAsFound
                                  //: behind the caption of a cell: another start than the files say
                                  ? tr("%1 · assumed").arg(words.startCaption)
                                  : words.startCaption);
    start_->headline_->setText(words.start.headline);
    start_->details_->setText(words.start.details.join(QLatin1Char('\n')));
    const bool planned = !words.withPlan.headline.isEmpty();
    //: before what would be after the repair plan: "With this plan: Starts · Loses nothing"
    todo_->lead_->setText(planned ? tr("With this plan:") : QString());
    todo_->headline_->setText(planned ? words.withPlan.headline : words.adviceText);
    todo_->details_->setText(words.adviceDetail);
    todo_->setToolTip(literalToolTip(planned ? words.withPlan.details.join(u'\n') : words.adviceDetail));
    start_->setToolTip(literalToolTip(words.start.details.join(u'\n')));
    QStringList known = words.details + words.notChecked.mid(0, kMostGapsShown);
    known.removeDuplicates();
    wrong_->setToolTip(literalToolTip(known.join(u'\n')));
    refreshButtons();
    arrange();
    //: the verdict as a screen reader speaks it: what is wrong, details, what to do
    QString spoken =
        tr("Verdict: %1. %2 %3").arg(words.headline, words.details.join(QLatin1Char(' ')), words.adviceText);
    if (!words.adviceDetail.isEmpty()) {
        spoken += QStringLiteral(". ") + words.adviceDetail;
    }
    if (planned) {
        spoken += QLatin1Char(' ') + todo_->lead_->text() + QLatin1Char(' ') + words.withPlan.headline;
    }
    if (!words.startCaption.isEmpty()) {
        spoken += QLatin1Char(' ') + start_->caption_->text() + QStringLiteral(": ") + words.start.headline +
                  QStringLiteral(". ") + words.start.details.join(QLatin1Char(' '));
    }
    setAccessibleName(spoken);
    if (classChanged && isVisible()) {
        QAccessibleEvent alert(this, QAccessible::Alert);
        QAccessible::updateAccessibility(&alert);
    }
}

void VerdictBar::refreshButtons()
{
    const bool rebuild = words_.filesToRebuild > 0;
    const bool previewFirst = !rebuild && words_.previewFirst && previewOffered_;
    const bool preview = !previewFirst && previewOffered_ && !words_.startCaption.isEmpty() &&
                         words_.start.look != Look::Info && words_.start.look != Look::Ok;
    const bool plan = !rebuild && words_.planFirst;
    // On one line there is room for what is to be done alone.
    const bool report = reportOffered_ && !compact_;
    reportFirst_ = report && !rebuild && !plan && !previewFirst && words_.advice == Advice::NothingToDo;
    primary_->setVisible(words_.fixFirst || rebuild || plan || previewFirst || reportFirst_);
    primary_->setText(reportFirst_ ? tr("Report…")
                      : rebuild ? tr("Plan rebuild of %Ln file(s)…", nullptr, static_cast<int>(words_.filesToRebuild))
                      : words_.planFirst && words_.partitionsToPlan > 0
                          ? tr("Plan repair of %Ln partition(s)…", nullptr, words_.partitionsToPlan)
                      : plan            ? tr("Plan repair…")
                      : words_.fixFirst ? tr("Show fix")
                                        : tr("Preview startup"));
    primary_->setIcon(rebuild || plan ? icon(QStringLiteral("wrench"), Tint::OnAccent)
                      : reportFirst_  ? icon(QStringLiteral("report"), Tint::OnAccent)
                                      : QIcon());
    report_->setAccessibleName(tr("Report…"));
    report_->setToolTip(tr("Report…"));
    primary_->setFont(bold(bodyFont()));
    report_->setIcon(icon(QStringLiteral("report")));
    const bool planned = compact_ && !words_.withPlan.headline.isEmpty();
    // Sentences get the room first: the menus offer what does not fit.
    int room = (width() < scaled(1200) ? 1 : width() < scaled(1700) ? 2 : 3) - (primary_->isHidden() ? 0 : 1);
    const auto offer = [&room](QPushButton* button, bool wanted) { button->setVisible(wanted && room-- > 0); };
    offer(preview_, preview && !planned);
    offer(show_, words_.hasFinding && !words_.fixFirst && !planned && !((rebuild || plan) && preview));
    report_->setText(room > 0 ? tr("Report…") : QString());
    report_->setVisible(report && !reportFirst_ && width() >= scaled(1400));
}

void VerdictBar::setPreviewOffered(bool offered)
{
    if (previewOffered_ != offered) {
        previewOffered_ = offered;
        refreshButtons();
        arrange();
    }
}

void VerdictBar::setReportOffered(bool offered)
{
    if (reportOffered_ != offered) {
        reportOffered_ = offered;
        refreshButtons();
        arrange();
    }
}

void VerdictBar::setCompact(bool compact)
{
    compact_ = compact;
    refreshButtons();
    arrange();
}

void VerdictBar::arrange()
{
    const Tints tints = Tints::current();
    wrong_->link_->setText(words_.namesSettings ? QStringLiteral("<a href='settings' style='color:%1'>%2</a>")
                                                      .arg(tints.color(Tint::Accent).name(), tr("Topic settings"))
                                                : QString());
    wrong_->setEdge(tints.foreground(words_.look));
    const bool planned = compact_ && !words_.withPlan.headline.isEmpty();
    todo_->setEdge(planned ? tints.foreground(words_.withPlan.look) : tints.color(Tint::Accent));
    todo_->setGlyph(planned && words_.withPlan.look != Look::Info ? std::optional(words_.withPlan.look) : std::nullopt);
    wrong_->setGlyph(words_.look);
    wrong_->arrange(compact_);
    start_->setVisible(!words_.startCaption.isEmpty());
    start_->setEdge(tints.foreground(words_.start.look));
    start_->setGlyph(words_.start.look == Look::Info ? std::nullopt : std::optional(words_.start.look));
    start_->arrange(compact_);
    if (words_.notAsFound) { // what was changed stands out
        start_->caption_->setPalette(palette());
    }
    todo_->arrange(compact_);
    // On one line the button says what there is to do.
    todo_->headline_->setVisible(!compact_ || planned || primary_->isHidden() || words_.advice == Advice::FetchFirst);
    fitText();
}

void VerdictBar::fitText()
{
    // In a small window the later sentences move to the tool tips; none is cut.
    for (qsizetype kept = std::max(words_.details.size(), words_.start.details.size());; --kept) {
        wrong_->details_->setText(words_.details.mid(0, kept).join(u'\n'));
        start_->details_->setText(words_.start.details.mid(0, kept).join(u'\n'));
        if (shareWidth() <= window()->height() / 4 || kept <= 1) {
            break;
        }
    }
    updateGeometry();
}

int VerdictBar::shareWidth()
{
    struct Share {
        Cell* cell = nullptr;
        int width = 0;
        int height = 0;
    };
    std::array<Share, 3> shares{{{wrong_, width() / 4}, {start_, width() / 5}, {todo_, width() / 6}}};
    const int least = compact_ ? 0 : scaled(kFullHeight);
    int spare = width();
    for (Share& share : shares) {
        share.width = std::max(share.width, share.cell->leastWidth() + 2);
        share.height = std::max(least, share.cell->heightAt(share.width));
        spare -= share.width;
    }
    const auto need = [](const Share& share) { return std::pair(share.height, -share.width); };
    for (const int step = scaled(24); spare >= step; spare -= step) {
        Share& tallest = *std::ranges::max_element(shares, {}, need);
        tallest.width += step;
        tallest.height = std::max(least, tallest.cell->heightAt(tallest.width));
    }
    for (const Share& share : shares) {
        static_cast<QHBoxLayout*>(layout())->setStretchFactor(share.cell, share.width);
    }
    return std::ranges::max(shares, {}, need).height;
}

QSize VerdictBar::sizeHint() const
{
    return QWidget::sizeHint().expandedTo({0, scaled(compact_ ? kCompactHeight : kFullHeight)});
}

void VerdictBar::resizeEvent(QResizeEvent* event)
{
    if (event->size().width() != event->oldSize().width()) {
        refreshButtons();
        arrange();
    }
}

void VerdictBar::paintEvent(QPaintEvent*)
{
    const Tints tints = Tints::current();
    QPainter painter(this);
    painter.fillRect(rect(), tints.color(compact_ && tints.isDark() ? Tint::Raised : Tint::Base));
    painter.fillRect(QRect(0, height() - 1, width(), 1), tints.color(Tint::Line));
}

void VerdictBar::changeEvent(QEvent* event)
{
    QWidget::changeEvent(event);
    switch (event->type()) {
    case QEvent::LanguageChange:
        retranslate();
        break;
    case QEvent::PaletteChange:
    case QEvent::FontChange:
        refreshButtons(); // icons are of the palette
        arrange();
        break;
    default:
        break;
    }
}

} // namespace ui
