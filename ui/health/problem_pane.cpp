#include "ui/health/problem_pane.h"

#include "ui/health/pane_parts.h"
#include "ui/look/fonts.h"
#include "ui/look/link_button.h"
#include "ui/look/panel_header.h"
#include "ui/look/section_header.h"
#include "ui/look/words.h"
#include "ui/partitions/section.h"

namespace ui {

ProblemPane::ProblemPane(QWidget* parent)
    : QWidget(parent)
    , header_(new SectionHeader(this))
    , stepper_(new Stepper(header_))
    , area_(newPaneArea(this))
{
    setObjectName(QStringLiteral("health.problem"));
    header_->addAtEnd(stepper_);
    layColumn(this, {header_, {area_, 1}});
    connect(stepper_, &Stepper::stepped, this, &ProblemPane::stepWanted);
    afterRestyle(this, [this] { rebuild(); });
}

void ProblemPane::setContent(Content content)
{
    if (content != content_) {
        content_ = std::move(content);
        rebuild();
    }
}

void ProblemPane::setPlace(std::size_t number, std::size_t count)
{
    stepper_->setVisible(count > 1);
    stepper_->setTexts(tr("Place %1 of %2").arg(formatCount(number + 1), formatCount(count)), tr("Previous place"),
                       tr("Next place"));
    stepper_->setAvailable(number > 0, number + 1 < count);
}

void ProblemPane::rebuild()
{
    const ProblemWords& words = content_.words;
    const QString heading = content_.isNote ? tr("Note") : tr("Problem");
    header_->setTexts(heading);
    area_->setAccessibleName(heading);
    setAccessibleName(words.title);

    QLabel* const affected = paneLabel(words.affected, paneProseFont(), this);
    setTextWithBoldNames(*affected, words.affected, words.groups);
    std::vector<BoxItem> items{paneLabel(words.title, paneTitleFont(), this),
                               paneLabel(words.explanation, paneProseFont(), this), affected,
                               quietPaneLabel(words.likelyCause, this)};

    if (content_.offersRecords) {
        auto* const records = new LinkButton(this, tr("Show the records"));
        records->setObjectName(QStringLiteral("health.records"));
        connect(records, &LinkButton::clicked, this, &ProblemPane::recordsWanted);
        items.emplace_back(records, 0, Qt::AlignLeading);
    }

    Section toDo{.name = "health.toDo", .title = tr("What to do")};
    for (const ManualStep& step : words.toDo) {
        toDo.add(step.text);
        toDo.add(QString::fromStdString(step.command), SectionLine::Style::Command);
    }
    auto* const steps = new SectionColumn(this);
    steps->setSections({std::move(toDo)});
    fillPaneArea(*area_, {layColumn(nullptr, items, paneMargins(), scaled(10)), steps});
}

} // namespace ui
