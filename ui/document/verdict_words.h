#pragma once
// What the verdict bar says: what is wrong, what the next start does, and what to do about it, from what is known so
// far.

#include <QString>
#include <QStringList>

#include "core/diagnosis/incidents/assessment.h"
#include "ui/document/start_words.h"
#include "ui/widgets/tints.h"

namespace ui {

struct VerdictWords {
    enum class Button : std::uint8_t { None, Plan, Rebuild, ShowFix, CheckAgain, NextExercise };

    Look look = Look::Info;
    QString headline = {};
    qsizetype leadSize = 0;   // of the headline, in characters; 0: all of it is its lead
    QStringList details = {}; // at most two sentences
    QString adviceText = {};  // what comes first, unless that is the button's repair
    QStringList steps = {};
    QStringList notChecked = {};
    bool hasFinding = false; // there is one to show
    StartWords start = {};
    Button button = Button::None;
    int count = 0;            // of the partitions or indexes that the button is for, where it says so
    QStringList loss = {};    // one sentence for each figure
    QString givenUp = {};     // an all-clear goes on with it
    bool keepsAdvice = false; // it limits the all-clear, so it is shown even where room is short
};

/// "No problems found" and the loss that a repair has recorded, if there is one.
QString withGivenUp(const QString& allClear, const VerdictWords& words);

VerdictWords wordVerdict(const core::Verdict& verdict, const core::Coverage& coverage = {},
                         std::span<const core::Step> steps = {});
/// For a part of a case whose problems all lie elsewhere. `notes` are the incidents of that part.
VerdictWords wordScope(const core::Assessment& whole, std::span<const core::CaseIncident* const> notes,
                       const QString& allClear);
/// Whether the files look healthy only because a copy of them was repaired, such as an extracted archive.
bool isAllClearOfCopy(const core::Assessment* assessment);
/// Takes the place of that all-clear, since the broker still has the problem.
VerdictWords wordRepairedCopy();
} // namespace ui
