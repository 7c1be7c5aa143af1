#include "ui/health/health_summary.h"

#include <algorithm>

#include "ui/document/document.h"
#include "ui/document/shown_affected.h"
#include "ui/health/follow_up_card.h"
#include "ui/health/verified_panel.h"
#include "ui/look/fonts.h"
#include "ui/look/widgets.h"
#include "ui/partitions/side_section.h"

namespace ui {

HealthSummary::HealthSummary(const ViewContext& context, RecordActions& exports, QWidget* parent)
    : QScrollArea(parent)
    , context_(context)
    , exports_(exports)
{
    setObjectName(QStringLiteral("health.summary"));
    setFrameShape(QFrame::NoFrame);
    setWidgetResizable(true);
    setMinimumHeight(scaled(40));
    connect(&context.document, &Document::verdictChanged, this, &HealthSummary::refresh);
    afterRestyle(this, [this] { rebuild(); });
    rebuild();
}

bool HealthSummary::isLoaded() const
{
    return std::ranges::all_of(cards_, &FollowUpCard::isLoaded);
}

bool HealthSummary::offersUndoOf(const std::string& journal) const
{
    return !journal.empty() && std::ranges::count(journals_, journal) > 0;
}

int HealthSummary::contentHeight() const
{
    return isHidden() ? 0 : widget()->sizeHint().height();
}

void HealthSummary::refresh()
{
    const SharedAssessment checked = context_.document.assessment();
    if (checked != nullptr ? checked != shown_.lock() : !isHidden()) {
        rebuild();
    }
}

void HealthSummary::rebuild()
{
    Document& document = context_.document;
    const SharedAssessment checked = document.assessment();
    shown_ = checked;
    cards_.clear();
    journals_.clear();
    listsVerified_ = false;
    setAccessibleName(tr("Follow-ups and verified files"));

    auto* const content = new QWidget(this);
    setGround(content, Tint::Base);
    QBoxLayout* const column = layColumn(content, {});
    if (checked != nullptr && document.partition() != nullptr && document.subject() != nullptr) {
        constexpr std::size_t kMostCards = 20; // the report has all
        const std::span followUps(ShownAffected::of(document).followUps());
        const bool areBrief = checked->verdict.problem.severity.has_value();
        const int gap = scaled(areBrief ? 3 : 10);
        for (const core::FollowUp& followUp : followUps.first(std::min(followUps.size(), kMostCards))) {
            auto* const card = new FollowUpCard(context_, followUp, areBrief, exports_, content);
            connect(card, &FollowUpCard::loadedChanged, this, &HealthSummary::loadedChanged);
            column->addLayout(layColumn(nullptr, {card}, {scaled(14), cards_.empty() ? gap : 0, scaled(14), gap}));
            cards_.push_back(card);
            journals_.push_back(areBrief ? std::string() : followUp.journal);
        }

        if (const auto list = core::verifiedListOf(*checked, *document.subject(), *document.partition(),
                                                   document.glance().segments)) {
            const bool followsRepair =
                std::ranges::count(followUps, core::FollowUp::Source::Repair, &core::FollowUp::source) > 0;
            column->addWidget(new VerifiedPanel(context_, *list, followsRepair, content), 1);
            listsVerified_ = true;
        }
    }
    column->addStretch(0);

    if (QWidget* const former = takeWidget()) {
        former->setParent(this);
        discardSection(former);
    }
    setWidget(content);
    setVisible(listsVerified_ || !cards_.empty());
    emit changed();
}

} // namespace ui
