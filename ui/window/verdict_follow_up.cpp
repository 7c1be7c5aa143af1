#include "ui/window/verdict_follow_up.h"

#include <algorithm>

#include "core/health/follow_up/follow_up_words.h"
#include "ui/document/document.h"
#include "ui/document/shown_affected.h"
#include "ui/look/words.h"

namespace ui {

void addFollowUps(Document& document, VerdictWords& words, BarPlace& place)
{
    const std::vector<core::FollowUp>& followUps = ShownAffected::of(document).followUps();
    if (followUps.empty()) {
        return;
    }
    place.followUp = localized(core::followUpTotal(followUps));
    for (const core::FollowUp& each : followUps) {
        place.followUpLook = std::min(place.followUpLook, lookOf(each));
    }
    if (words.look != Look::Ok) {
        return;
    }

    // A title that is there already limits the all-clear to what is in view, and an accepted loss has its own sentence.
    const bool wasRepaired = std::ranges::count(followUps, core::FollowUp::Source::Repair, &core::FollowUp::source) > 0;
    if (wasRepaired && place.title.isEmpty() && words.givenUp.isEmpty()) {
        place.title = VerdictBar::tr("The files are repaired.");
    }
    if (!words.keepsAdvice && words.steps.isEmpty()) {
        words.adviceText.clear(); // it can say that there is nothing to do
    }
}

} // namespace ui
