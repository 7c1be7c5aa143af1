#include "ui/plan/plan_page.h"

#include <QKeyEvent>
#include <QPainter>
#include <QProgressBar>
#include <QScrollBar>
#include <QSplitter>
#include <QTimer>

#include "ui/plan/plan_files.h"
#include "ui/plan/plan_strips.h"
#include "ui/plan/plan_table.h"
#include "ui/plan/plan_topic_id.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/widgets.h"

namespace ui {

namespace {

constexpr int kPlanMargin = 16;
constexpr int kPlanSignWidth = 28;
constexpr int kPlanIndent = 92; // of the texts beside their captions

template <class Key>
struct PlanControl {
    Key key;
    const char* name;
    const char* icon = "";
};

constexpr auto kPlanChoices = std::to_array<PlanControl<PlanChoice>>({
    {PlanChoice::LiveCopy, "plan.copied"},
    {PlanChoice::Crashed, "plan.crashed"},
    {PlanChoice::AddCopy, "plan.addReplica", "plus"},
    {PlanChoice::UseCopy, "plan.useReplica"},
    {PlanChoice::RemoveCopy, "plan.removeReplica"},
    {PlanChoice::Export, "plan.export", "export"},
    {PlanChoice::AcceptLoss, "plan.giveUp"},
    {PlanChoice::ChooseFolder, "plan.output", "folder"},
    {PlanChoice::ChooseOffset, "plan.offset"},
});

constexpr auto kPlanButtons = std::to_array<PlanControl<PlanButton>>({
    {PlanButton::Undo, "plan.undo", "undo"},
    {PlanButton::PlanAgain, "plan.again", "reload"},
    {PlanButton::CopyCommand, "plan.copy", "copy"},
    {PlanButton::Cancel, "plan.cancel"},
    {PlanButton::Stop, "plan.stop", "stop"},
    {PlanButton::Place, "plan.place"},
    {PlanButton::Execute, "plan.execute"},
});

QPushButton* newPlanButton(QWidget* parent, const char* name, const char* iconName, const std::function<void()>& press)
{
    QPushButton* const button = newButton(parent, name, press);
    button->setAutoDefault(true); // Enter presses the one that has the focus
    if (*iconName != '\0') {
        button->setIcon(icon(QString::fromLatin1(iconName)));
    }
    return button;
}

void setLedText(QLabel* label, const QString& lead, const QColor& ink, const QString& text)
{
    const QString gap = lead.isEmpty() ? QString() : QStringLiteral(" ");
    label->setTextFormat(Qt::RichText);
    label->setText(QStringLiteral("<span style='white-space:pre-wrap'><b style='color:%1'>%2</b>%3</span>")
                       .arg(ink.name(), lead.toHtmlEscaped(), gap + text.toHtmlEscaped()));
    label->setAccessibleName(lead + gap + text);
}

QWidget* newStatementBand(const PlanStatement& statement, bool showsDetails, int captionWidth, QWidget* parent)
{
    const Tints tints = Tints::current();
    const QColor ink = tints.foreground(statement.look);
    auto* const band = new QWidget(parent);
    onEvent(band, {QEvent::Paint},
            [band, ground = tints.background(statement.look)] { QPainter(band).fillRect(band->rect(), ground); });

    auto* const sign = new QLabel(band);
    sign->setPixmap(glyph(statement.look, scaled(16), band->devicePixelRatioF()));
    sign->setFixedWidth(scaled(kPlanSignWidth));
    auto* const caption = new QLabel(statement.caption, band);
    caption->setFont(bold(bodyFont()));
    caption->setFixedWidth(captionWidth);
    setInk(caption, ink);

    const bool unfolds = showsDetails && !statement.details.isEmpty();
    QLabel* const text = plainLabel({}, band);
    text->setFont(proseFont());
    setLedText(text, statement.lead, ink,
               unfolds ? (statement.text + u'\n' + statement.details.join(u'\n')).trimmed() : statement.text);
    text->setToolTip(literalToolTip(statement.details.join(u'\n')));

    for (QLabel* const label : {sign, caption}) {
        label->setFixedHeight(text->fontMetrics().height());
    }
    layRow(band, {{sign, 0, Qt::AlignTop}, {caption, 0, Qt::AlignTop}, {text, 1}}, {kPlanMargin, 9, kPlanMargin, 10});
    return band;
}

} // namespace

PlanPage::PlanPage(QWidget* parent)
    : QWidget(parent)
{
    setFocusPolicy(Qt::ClickFocus);
    QWidget* const heading = buildHeading();

    auto* const sheet = new QWidget(this);
    setGround(sheet, Tint::Base);
    bands_ = layColumn(nullptr, {});
    QWidget* const choices = buildChoices(sheet);
    topicId_ = new PlanTopicId(sheet);
    table_ = new PlanTable(sheet);
    strips_ = new PlanStrips(sheet);
    files_ = new PlanFiles(sheet);
    layColumn(sheet, {bands_, choices, topicId_, table_, strips_, {files_, 1}, boxStretch(0)});

    panes_ = new QSplitter(Qt::Vertical, this);
    panes_->setChildrenCollapsible(false);
    body_ = newScrollArea(panes_, sheet);
    body_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    body_->setFocusPolicy(Qt::TabFocus);
    connect(files_, &RowTable::rowChosen, this, [this, sheet](const QModelIndex& index) {
        const QRect row = files_->visualRect(index);
        body_->ensureVisible(0, files_->viewport()->mapTo(sheet, row.center()).y(), 0, row.height() / 2);
    });
    layColumn(this, {heading, {panes_, 1}, buildFooter()});

    // The focus begins on the page itself, which is outside the part that scrolls.
    onKey(this, [bar = body_->verticalScrollBar()](const QKeyEvent& key) {
        const bool turnsPage = key.key() == Qt::Key_PageDown || key.key() == Qt::Key_PageUp;
        if (turnsPage) {
            bar->triggerAction(key.key() == Qt::Key_PageDown ? QScrollBar::SliderPageStepAdd
                                                             : QScrollBar::SliderPageStepSub);
        }
        return turnsPage;
    });

    afterRestyle(this, [this] {
        replaceBands();
        refresh();
    });
}

QWidget* PlanPage::buildHeading()
{
    auto* const heading = new QWidget(this);
    onEvent(heading, {QEvent::Paint}, [heading] {
        const Tints tints = Tints::current();
        QPainter painter(heading);
        painter.fillRect(heading->rect(), tints.color(Tint::Line));
        painter.fillRect(heading->rect().adjusted(0, 0, 0, -1), tints.color(Tint::Base));
        painter.fillRect(0, 0, 4, heading->height() - 1, tints.color(Tint::Accent));
    });
    wrench_ = new QLabel(heading);
    title_ = new ElidedLabel(heading);
    title_->setWrapping(2);
    subtitle_ = new ElidedLabel(heading);
    subtitle_->setWrapping(4);
    more_ = new QPushButton(heading);
    more_->setObjectName(QStringLiteral("plan.more"));
    layRow(heading, {{wrench_, 0, Qt::AlignTop}, {layColumn(nullptr, {title_, subtitle_}, {}, 4), 1}, more_},
           {kPlanMargin, 9, kPlanMargin, 9}, 12);
    return heading;
}

QWidget* PlanPage::buildChoices(QWidget* parent)
{
    auto* const row = new QWidget(parent);
    row->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    choiceRow_ = layRow(row, {});
    for (const PlanControl<PlanChoice>& control : kPlanChoices) {
        auto* const box = new QWidget(row);
        const Choice choice{box, new ElidedLabel(box), newPlanButton(box, control.name, control.icon, [this, control] {
                                emit chosen(control.key);
                            })};
        choice.sentence->setWrapping(4);
        box->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Preferred);
        layRow(box, {{choice.sentence, 1}, choice.button, boxStretch(0)}, {}, 12);
        choiceRow_->addWidget(box);
        choices_[control.key] = choice;
    }
    choiceRow_->addStretch();
    return row;
}

QWidget* PlanPage::buildFooter()
{
    auto* const footer = new QWidget(this);
    setGround(footer, Tint::Window, Qt::TopEdge);
    footer->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    promise_ = plainLabel({}, footer);
    backup_ = new ElidedLabel(footer);
    backup_->setElideMode(Qt::ElideMiddle);
    progress_ = new QProgressBar(footer);
    progress_->setRange(0, 1000);
    progress_->setTextVisible(false);

    buttonRow_ = layRow(nullptr, {boxStretch(), progress_}, {}, 8);
    for (const PlanControl<PlanButton>& control : kPlanButtons) {
        if (control.key == PlanButton::Stop) {
            buttonRow_->addSpacing(12);
        }
        buttons_[control.key] =
            newPlanButton(footer, control.name, control.icon, [this, control] { emit pressed(control.key); });
        buttonRow_->addWidget(buttons_[control.key]);
    }
    button(PlanButton::Place)->setProperty("primary", true);
    button(PlanButton::Execute)->setProperty("primary", true);
    button(PlanButton::Execute)->installEventFilter(this);
    button(PlanButton::Stop)->installEventFilter(this);

    footerRow_ = layRow(footer, {{layColumn(nullptr, {promise_, backup_}, {}, 4), 1}, buttonRow_},
                        {kPlanMargin, 12, kPlanMargin, 12}, 8);
    return footer;
}

void PlanPage::addPane(QWidget* pane)
{
    panes_->addWidget(pane);
    auto* const afterLayout = new QTimer(pane);
    afterLayout->setSingleShot(true);
    afterLayout->callOnTimeout(this, [bar = body_->verticalScrollBar()] { bar->setValue(bar->maximum()); });
    onEvent(pane, {QEvent::Show}, [this, afterLayout] {
        panes_->setSizes({height(), height()});
        afterLayout->start();
    });
}

void PlanPage::setContent(PlanContent content)
{
    const bool hasOtherStatements = content.statements != content_.statements;
    content_ = std::move(content);
    if (hasOtherStatements) {
        replaceBands();
    }
    refresh();
}

void PlanPage::setShowsDetails(bool shows)
{
    showsDetails_ = shows;
    replaceBands();
}

void PlanPage::replaceBands()
{
    while (bands_->count() > 0) {
        delete bands_->itemAt(0)->widget();
    }

    std::vector<PlanStatement> shown = content_.statements;
    std::erase_if(shown, [this](const PlanStatement& each) { return !showsDetails_ && each.sentence().isEmpty(); });
    int captionWidth = scaled(kPlanIndent - kPlanSignWidth);
    for (const PlanStatement& statement : shown) {
        captionWidth =
            std::max(captionWidth, QFontMetrics(bold(bodyFont())).horizontalAdvance(statement.caption) + scaled(12));
    }

    for (const PlanStatement& statement : shown) {
        QWidget* const band = newStatementBand(statement, showsDetails_, captionWidth, body_->widget());
        bands_->addWidget(band);
        band->show();
    }
}

void PlanPage::refresh()
{
    wrench_->setPixmap(icon(QStringLiteral("wrench"), Tint::Accent).pixmap(scaled(16)));
    title_->setFont(bold(proseFont()));
    title_->setText(content_.title);
    setQuiet(subtitle_, bodyFont());
    subtitle_->setText(content_.subtitle);
    more_->setText(tr("More"));
    body_->setAccessibleName(content_.title);

    for (const auto& [key, choice] : choices_) {
        const auto offer = content_.offers.find(key);
        choice.box->setVisible(offer != content_.offers.end());
        if (offer != content_.offers.end()) {
            choice.sentence->setText(offer->second.sentence);
            choice.sentence->setMaximumWidth(choice.sentence->sizeHint().width() + 2);
            choice.button->setText(offer->second.button);
            choice.button->setAccessibleDescription(offer->second.sentence);
        }
    }
    choiceRow_->parentWidget()->setVisible(!content_.offers.empty());

    setLedText(promise_, content_.promise, Tints::current().color(Tint::Text), content_.promiseRest);
    setQuiet(backup_, bodyFont());
    backup_->setText(content_.backup);
    backup_->setVisible(!content_.backup.isEmpty());
    progress_->setFixedWidth(scaled(220));
    progress_->setVisible(content_.buttons.contains(PlanButton::Stop));
    for (const auto& [key, each] : buttons_) {
        offerButton(each, content_.buttons.contains(key) ? content_.buttons.at(key) : QString());
    }
    button(PlanButton::CopyCommand)->setToolTip(literalToolTip(content_.command));

    QPushButton* const execute = button(PlanButton::Execute);
    execute->setProperty("destructive", content_.losesRecords);
    execute->setEnabled(content_.canExecute);
    execute->setToolTip(literalToolTip(content_.whyNotExecute));
    execute->update();
    fitRows();
}

/// What does not fit side by side, as with large text, goes below each other.
void PlanPage::fitRows()
{
    const auto directionFor = [this](int wanted) {
        return wanted <= width() - 2 * kPlanMargin ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom;
    };

    const int gap = scaled(48);
    int choicesWidth = scaled(kPlanIndent);
    for (const auto& [key, offer] : content_.offers) {
        choicesWidth += choices_.at(key).box->sizeHint().width() + gap;
    }
    choiceRow_->setDirection(directionFor(choicesWidth - gap));
    choiceRow_->setSpacing(choiceRow_->direction() == QBoxLayout::LeftToRight ? gap : 6);
    choiceRow_->setContentsMargins(kPlanMargin + scaled(kPlanIndent), 9, kPlanMargin, 9);

    footerRow_->setDirection(directionFor(buttonRow_->sizeHint().width() + scaled(360)));
}

void PlanPage::resizeEvent(QResizeEvent* /*event*/)
{
    fitRows();
}

/// Such a button can appear under the pointer between the two halves of a double click, or while a key is held.
bool PlanPage::eventFilter(QObject* /*watched*/, QEvent* event)
{
    const auto* const key = event->type() == QEvent::KeyPress ? static_cast<QKeyEvent*>(event) : nullptr;
    const bool isHeldKey = key != nullptr && key->isAutoRepeat() && key->key() != Qt::Key_Tab;
    return isHeldKey || event->type() == QEvent::MouseButtonDblClick;
}

} // namespace ui
