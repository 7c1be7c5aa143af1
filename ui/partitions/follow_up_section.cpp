#include "ui/partitions/follow_up_section.h"

#include <set>

#include "core/health/follow_up/follow_up_words.h"
#include "core/io/path.h"
#include "ui/document/document.h"
#include "ui/document/names.h"
#include "ui/document/selection.h"
#include "ui/look/fonts.h"
#include "ui/look/link_button.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"
#include "ui/partitions/side_section.h"

namespace ui {

FollowUpSection::FollowUpSection(const ViewContext& context, std::span<const core::FollowUp> followUps, QWidget* parent)
    : QWidget(parent)
{
    setObjectName(QStringLiteral("overview.followUps"));
    setGround(this, Tint::Base, Qt::BottomEdge);
    const int margin = scaled(kSectionMargin);
    QBoxLayout* const lines = layColumn(nullptr, {}, {margin, scaled(10), margin, scaled(8)}, scaled(4));
    layColumn(this, {sectionHeader(tr("Follow-up"), {}, nullptr, this), lines});
    for (const core::Text& line : core::followUpLines(followUps)) {
        lines->addWidget(plainLabel(localized(line), this));
    }

    // The next ones get their links when these are marked as done.
    constexpr std::size_t kMostLinks = 5;
    const CaseMap& map = context.document.caseMap();
    const std::shared_ptr<const core::Case> subject = context.document.wholeCase();
    std::set<std::string> linked;
    for (const core::FollowUp& followUp : followUps) {
        if (subject == nullptr || linked.size() == kMostLinks) {
            break;
        }
        const std::string dir = core::joinPath(subject->logDirs().at(followUp.logDir).path, followUp.records.name);
        if (map.byDir.contains(dir) && linked.insert(dir).second) {
            auto* const link = new LinkButton(this, map.nameOf(dir));
            link->setObjectName(QStringLiteral("overview.followUp"));
            connect(link, &LinkButton::clicked, this,
                    [context, dir] { context.selection.visit(decodedName(dir), {}, QStringLiteral("health")); });
            lines->addWidget(link);
        }
    }
}

} // namespace ui
