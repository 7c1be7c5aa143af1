#pragma once
// The answer in the few words that fit into the window's bar. It needs only a verdict, so there is one while the check
// is still reading. Once there is an assessment with a problem in view, the headline of its Lead takes over.

#include "core/base/phrase.h"
#include "core/diagnosis/incidents/assessment.h"

namespace core {

/// What the user does next.
enum class BriefOffer : std::uint8_t { None, Plan, ShowFix, CheckAgain };

struct Brief {
    Rating rating = Rating::Unknown;
    Phrase headline = {};
    Text givenUp = {}; // the loss that a repair has recorded; an all-clear goes on with it

    Text advice = {};                  // what comes first, unless that is the offered repair
    bool adviceLimitsAllClear = false; // so it is shown even where room is short
    BriefOffer offer = BriefOffer::None;
    bool hasFinding = false; // there is one to show

    // For a tool tip or a screen reader.
    std::vector<Text> details = {}; // at most two
    std::vector<Text> losses = {};  // one for each figure
    std::vector<Text> steps = {};
    std::vector<Text> notChecked = {};
};

/// `coverage` tells how far the check has come.
Brief briefOf(const Verdict& verdict, const Coverage& coverage, std::span<const Step> steps = {},
              const Translate& translate = inEnglish);

/// "No problems found in orders-1", for a part of a case in which more can be wrong.
Phrase allClearOfPart(const Text& part, const Text& givenUp = {});
/// For a part of a case whose problems all lie elsewhere. `notes` are the incidents of that part.
Brief briefOfSoundPart(const Assessment& whole, std::span<const CaseIncident* const> notes, const Text& part);

/// Whether the files look healthy only because a copy of them was repaired, such as an extracted archive.
bool isAllClearOfCopy(const Assessment* assessment);
/// Takes the place of that all-clear, since the broker still has the problem.
Brief briefOfRepairedCopy();

} // namespace core
