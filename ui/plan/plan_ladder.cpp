// The part of the plan page that shows how far a repair goes. Each rung of the ladder is one stage: correct what the
// replica's own files allow, copy batches from another replica, and give up what is left, that is, accept its loss.
// The core words the stages, and this file only lays them out. A stage's `use` is Included if the plan does it,
// Possible if it could help but the plan does not do it, and otherwise NotNeeded. The ladder plans nothing itself: its
// owner listens to drop() and giveUpBox(), plans again and calls setStages().

#include "ui/plan/plan_ladder.h"

#include <QCheckBox>
#include <QGridLayout>

#include "ui/look/elided_label.h"
#include "ui/look/fonts.h"
#include "ui/look/link_button.h"
#include "ui/look/style_paint.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"
#include "ui/plan/replica_drop.h"
#include "ui/timeline/account_legend.h"

namespace ui {

namespace {

using Use = core::PlanStage::Use;

constexpr int kRungIndent = 58;
constexpr int kRungTop = 12;
constexpr int kRungNumber = 24; // the diameter of its circle

QFont rungFont(bool strong)
{
    QFont font = headlineFont();
    font.setPixelSize(scaled(15));
    font.setBold(strong);
    return font;
}

class FateSwatch : public QWidget {
public:
    FateSwatch(Fate fate, QWidget* parent)
        : QWidget(parent)
        , fate_(fate)
    {
        setFixedSize(scaled(20), scaled(13));
    }

protected:
    void paintEvent(QPaintEvent* /*event*/) override
    {
        QPainter painter(this);
        paintFate(painter, rect(), fate_);
    }

private:
    Fate fate_;
};

QLabel* rungLabel(const core::Text& text, QWidget* parent)
{
    QLabel* const label = plainLabel(localized(text), parent);
    label->setFont(bodyFont());
    return label;
}

/// A row for each range of offsets: its colour, how many they are, which ones, and when they were written.
QLayout* rangeGrid(const std::vector<core::RangeWords>& ranges, QWidget* parent)
{
    auto* const grid = new QGridLayout;
    grid->setHorizontalSpacing(scaled(6));
    grid->setVerticalSpacing(scaled(8));
    grid->setColumnMinimumWidth(1, scaled(132));
    grid->setColumnMinimumWidth(2, scaled(194));
    grid->setColumnStretch(3, 1);
    int row = 0;
    for (const core::RangeWords& range : ranges) {
        QLabel* const count = rungLabel(range.count, parent);
        QLabel* const offsets = rungLabel(range.offsets, parent);
        count->setFont(bold(bodyFont()));
        setInk(count, inkOf({range.state}));
        for (QLabel* const cell : {count, offsets}) {
            cell->setWordWrap(false);
            cell->setContentsMargins(0, 0, scaled(16), 0);
        }
        grid->addWidget(new FateSwatch({range.state}, parent), row, 0);
        grid->addWidget(count, row, 1);
        grid->addWidget(offsets, row, 2);
        grid->addWidget(rungLabel(range.written, parent), row++, 3);
    }
    return grid;
}

QWidget* commandBox(const QString& command, QWidget* parent)
{
    auto* const box = new QWidget(parent);
    setGround(box, Tint::Window);
    auto* const text = new ElidedLabel(box);
    text->setElideMode(Qt::ElideMiddle);
    text->setFont(fixedFont());
    text->setText(command);
    QToolButton* const copy = newIconButton(box, "copy", "plan.copyFetch", [command] { copyText(command); });
    setName(copy, PlanLadder::tr("Copy command line"));
    layRow(box, {{text, 1}, copy}, {12, 3, 4, 3}, 12);
    return box;
}

} // namespace

/// A title with its result, and below it what the stage concerns.
class PlanLadder::Rung : public QWidget {
public:
    /// Each of the controls may be null. `box` takes the place of the title, `beside` stands to the left of the lines,
    /// and `after` follows the first line.
    Rung(QWidget* parent, QCheckBox* box, QWidget* beside, QWidget* after)
        : QWidget(parent)
        , box_(box)
        , after_(after)
        , title_(new QLabel(this))
        , remark_(new ElidedLabel(this))
        , result_(new QLabel(this))
        , head_(layRow(nullptr, {title_, {remark_, 1}, result_}, {}, 12))
        , body_(layRow(nullptr, {}, {}, 24))
    {
        title_->setTextFormat(Qt::PlainText);
        layColumn(this, {head_, body_}, {}, 7);
        if (box != nullptr) {
            head_->insertWidget(0, box);
        }
        if (beside != nullptr) {
            body_->addWidget(beside, 3, Qt::AlignTop);
        }
    }

    // `included` is the colour of the result if the plan includes the stage.
    void setStage(const core::PlanStage& stage, Look included)
    {
        const Tints tints = Tints::current();
        isIncluded = stage.use == Use::Included;
        layout()->setContentsMargins(scaled(kRungIndent), scaled(kRungTop), 12, scaled(14));

        title_->setMinimumHeight(scaled(kRungNumber));
        title_->setText(localized(stage.title));
        title_->setFont(rungFont(true));
        setInk(title_, tints.color(stage.use == Use::NotNeeded ? Tint::Text2 : Tint::Text));
        if (box_ != nullptr) {
            box_->setText(title_->text());
            box_->setFont(title_->font());
            box_->setMinimumHeight(scaled(kRungNumber));
            title_->setVisible(box_->isHidden());
        }

        remark_->setText(localized(stage.remark));
        setQuiet(remark_, bodyFont());
        result_->setText(localized(stage.result));
        result_->setFont(rungFont(isIncluded));
        setInk(result_, isIncluded ? tints.foreground(included) : tints.color(Tint::Text2));
        setAccessibleName(title_->text() + QStringLiteral(": ") + result_->text());
        replaceLines(stage);
    }

    bool isIncluded = false;

private:
    void replaceLines(const core::PlanStage& stage)
    {
        QWidget* const old = std::exchange(lines_, new QWidget(this));
        QBoxLayout* const column = layColumn(lines_, {}, {box_ != nullptr ? scaled(28) : 0, 0, 0, 0}, scaled(7));
        if (!stage.ranges.empty()) {
            column->addLayout(rangeGrid(stage.ranges, lines_));
        }
        for (const core::Text& line : stage.lines) {
            QLabel* const label = rungLabel(line, lines_);
            if (after_ != nullptr && &line == &stage.lines.front()) {
                // A label that wraps asks for less than its line, which would break it although there is room.
                label->setMaximumWidth(label->fontMetrics().horizontalAdvance(label->text()) + 6);
                column->addLayout(layRow(nullptr, {{label, 100}, {after_, 0, Qt::AlignTop}, boxStretch()}, {}, 10));
            } else {
                column->addWidget(label);
            }
        }
        if (after_ != nullptr && stage.lines.empty()) { // or it would be deleted with the old lines
            after_->setParent(this);
        }
        if (!stage.command.empty()) {
            column->addWidget(commandBox(QString::fromStdString(stage.command), lines_), 0, Qt::AlignLeft);
        }
        if (!stage.unlisted.empty()) {
            column->addWidget(rungLabel(stage.unlisted, lines_));
        }

        body_->addWidget(lines_, 5, Qt::AlignVCenter);
        // Even empty lines stay beside a control, which would otherwise move to the middle.
        const QWidget* const first = body_->itemAt(0)->widget();
        const bool hasControlBeside = first != old && first != lines_ && !first->isHidden();
        lines_->setVisible(column->count() > 0 || hasControlBeside);
        delete old;
    }

    QCheckBox* box_;
    QWidget* after_;
    QLabel* title_;
    ElidedLabel* remark_;
    QLabel* result_;
    QBoxLayout* head_;
    QBoxLayout* body_;
    QWidget* lines_ = nullptr;
};

PlanLadder::PlanLadder(QWidget* parent)
    : QWidget(parent)
    , drop_(new ReplicaDrop(this))
    , giveUp_(new QCheckBox(this))
    , bytes_(new LinkButton(this))
    , export_(new LinkButton(this))
{
    setObjectName(QStringLiteral("plan.ladder"));
    giveUp_->setObjectName(QStringLiteral("plan.giveUp"));
    bytes_->setObjectName(QStringLiteral("plan.showBytes"));
    connect(bytes_, &LinkButton::clicked, this, &PlanLadder::bytesWanted);
    export_->setObjectName(QStringLiteral("plan.export"));
    connect(export_, &LinkButton::clicked, this, &PlanLadder::exportWanted);

    correctRung_ = new Rung(this, /*box=*/nullptr, /*beside=*/nullptr, /*after=*/bytes_);
    copyRung_ = new Rung(this, /*box=*/nullptr, /*beside=*/drop_, /*after=*/nullptr);
    giveUpRung_ = new Rung(this, /*box=*/giveUp_, /*beside=*/nullptr, /*after=*/export_);
    layColumn(this, {correctRung_, copyRung_, giveUpRung_, boxStretch()}, {0, 2, 0, 0});
    setGround(this, Tint::Base);
    afterRestyle(this, [this] { refresh(); });
}

void PlanLadder::setStages(core::PlanStages stages, Choices choices)
{
    stages_ = std::move(stages);
    choices_ = std::move(choices);
    refresh();
}

void PlanLadder::refresh()
{
    // The stage has a remark when it asks for a replica or a backup, even if it already uses one.
    const bool wantsCopy = stages_.copy.use == Use::Possible || !stages_.copy.remark.empty();
    drop_->setPaths(choices_.replicas, wantsCopy ? choices_.offered : std::vector<std::string>());
    drop_->setVisible(wantsCopy || !choices_.replicas.empty());
    // A ticked box stays visible, so that the choice can be taken back.
    giveUp_->setVisible(choices_.givesUp || stages_.giveUp.use == Use::Possible);
    giveUp_->setChecked(choices_.givesUp);

    correctRung_->setStage(stages_.correct, Look::Ok);
    copyRung_->setStage(stages_.copy, Look::Ok);
    giveUpRung_->setStage(stages_.giveUp, Look::Loss);
    bytes_->setText(tr("Show bytes"));
    bytes_->setVisible(choices_.hasBytes && correctRung_->isIncluded);
    export_->setText(tr("Export…"));
    export_->setVisible(choices_.canExport);

    // The buttons of the drop area may be new, which would put them last in the tab order.
    QWidget* previous = bytes_;
    for (QPushButton* const button : drop_->findChildren<QPushButton*>()) {
        if (button->window() == window()) { // the dialog that asks for a replica is a child too
            setTabOrder(std::exchange(previous, button), button);
        }
    }
    setTabOrder(previous, giveUp_);
    setTabOrder(giveUp_, export_);
    update();
}

void PlanLadder::paintEvent(QPaintEvent*)
{
    const Tints tints = Tints::current();
    QPainter painter(this);
    const double size = scaled(kRungNumber);
    const auto circleOf = [size](const Rung* rung) {
        return QRectF(scaled(20), rung->y() + scaled(kRungTop), size, size);
    };
    painter.setPen(tints.color(Tint::Line));
    painter.drawLine(circleOf(correctRung_).center(), circleOf(giveUpRung_).center());

    int number = 0;
    for (const Rung* const rung : {correctRung_, copyRung_, giveUpRung_}) {
        if (++number > 1) {
            painter.fillRect(QRect(scaled(kRungIndent), rung->y(), width() - scaled(kRungIndent) - 12, 1),
                             tints.color(Tint::Line));
        }
        drawRounded(&painter, circleOf(rung), Qt::NoPen, tints.color(rung->isIncluded ? Tint::Accent : Tint::Line),
                    size / 2);
        drawElided(&painter, circleOf(rung), QString::number(number), bold(bodyFont()),
                   tints.color(rung->isIncluded ? Tint::OnAccent : Tint::Text), Qt::AlignHCenter);
    }
}

} // namespace ui
