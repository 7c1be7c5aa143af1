#pragma once
// What the Health page says of one finding. The bar above it has the harm of the first problem and the repair, so
// these words are about the cause.

#include <QStringList>

#include "core/diagnosis/catalogue/marks.h"
#include "core/diagnosis/incidents/assessment.h"
#include "core/remedy/steps/case_fixes.h"
#include "core/report/analyses/marked_place.h"
#include "core/storage/damage/wrong_bytes.h"
#include "ui/widgets/fact_list.h"

namespace ui {

/// A finding at one of its places, with what is known around it.
struct ProblemFacts {
    const core::Finding& finding;
    std::size_t place = 0;
    const core::MarkedPlace& marked; // empty until it is read
    const core::Finding& cause;      // of its incident; may be the finding itself
    const core::Finding& fix;        // the one of its incident whose fix comes first
    const core::CaseFixes& fixes;
    const core::Account* account = nullptr;    // null until the offsets are known
    const core::Assessment* checked = nullptr; // null while the check runs
    std::optional<core::Offset> nextSegment = {};
    bool isOnlyReplica = false;
    QString obstacle = {};                  // why these files can't be repaired
    const core::WrongBytes* copy = nullptr; // that a search has found at this place

    /// The corrupt or absent offsets at this place; null if the finding is about something else.
    const core::AccountRange* range() const;
    /// The finding is about offsets of which no bytes are left.
    bool isAboutAbsence() const;
    /// Null while the check runs, and for a normal state.
    const core::CaseIncident* incident() const;
    /// What consumers meet at this place.
    core::ConsumerEffects effectsHere() const;
};

struct ManualStep {
    QString text = {};
    std::string command = {};
    friend bool operator==(const ManualStep&, const ManualStep&) = default;
};

struct ProblemWords {
    QString title = {};
    QString explanation = {};
    QString affected = {};   // who meets the problem, and what becomes of the records
    QStringList groups = {}; // the names in `affected`
    QString likelyCause = {};
    std::vector<ManualStep> toDo = {}; // only what no repair does
    friend bool operator==(const ProblemWords&, const ProblemWords&) = default;
};

/// The step is about the problem itself, and no plan does it.
bool needsPerson(const core::Step& step);
ProblemWords problemWords(const ProblemFacts& facts);
/// The facts of the finding that `said` lacks.
FactList::Facts furtherFacts(const ProblemFacts& facts, const ProblemWords& said);

} // namespace ui
