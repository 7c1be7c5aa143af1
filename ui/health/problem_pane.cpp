#include "ui/health/problem_pane.h"

#include "ui/widgets/panel_header.h"
#include "ui/widgets/section.h"
#include "ui/widgets/section_header.h"
#include "ui/widgets/words.h"

namespace ui {

ProblemPane::ProblemPane(QWidget* parent)
    : QWidget(parent)
    , header_(new SectionHeader(this))
    , stepper_(new Stepper(header_))
    , area_(new SectionArea(this))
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

    Section cause;
    cause.add(words.title, SectionLine::Style::Title);
    cause.add(words.explanation);
    if (!words.affected.isEmpty()) {
        cause.lines.push_back({.text = words.affected, .stressed = words.groups});
    }
    cause.add(words.likelyCause, SectionLine::Style::Quiet);

    std::vector<SectionOffer> links;
    if (content_.offersBytes) {
        links.push_back({.name = "health.bytes",
                         .text = tr("Show the bytes"),
                         .run = [this] { emit bytesWanted(); },
                         .isLink = true});
    }
    if (content_.offersRecords) {
        links.push_back({.name = "health.records",
                         .text = tr("Show the records"),
                         .run = [this] { emit recordsWanted(); },
                         .isLink = true});
    }
    if (!links.empty()) {
        cause.lines.push_back({.offers = std::move(links)});
    }

    Section toDo{.name = "health.toDo", .title = tr("What to do")};
    for (const ManualStep& step : words.toDo) {
        toDo.add(step.text);
        toDo.add(QString::fromStdString(step.command), SectionLine::Style::Command);
    }
    area_->column().setSections({std::move(cause), std::move(toDo)});
}

} // namespace ui
