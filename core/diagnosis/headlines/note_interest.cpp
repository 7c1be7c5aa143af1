#include "core/diagnosis/headlines/note_interest.h"

namespace core {

NoteInterest interestOfNote(const CaseIncident& note, const Assessment& assessment)
{
    const Finding& cause = assessment.findings[note.first.cause];
    if (cause.has(Trait::LimitsCoverage | Trait::Unsettled)) {
        return NoteInterest::None; // the answer names these among the limits of the check
    }
    if (cause.has(Trait::NamesSource)) {
        return NoteInterest::Source;
    }
    if (cause.has(Trait::Symptom)) {
        return NoteInterest::Symptom;
    }

    const bool isAboutSettings = cause.has(Trait::DependsOnSettings);
    const bool isAboutTopicSetting = isAboutSettings && cause.has(Trait::Topic) && cause.dir.empty();
    if (note.first.kind == Incident::Kind::Notice) {
        return isAboutTopicSetting ? NoteInterest::Mistake : NoteInterest::Notice;
    }
    if (isAboutSettings && cause.titleFrom != nullptr && assessment.verdict.startup.notes.empty()) {
        return NoteInterest::Retention;
    }

    // Someone who adds a server log has a complaint, which even an ordinary note may explain.
    const bool hasComplaint = !assessment.further || assessment.coverage.onlyEvidence;
    if (hasComplaint && cause.has(Trait::Overview)) {
        return NoteInterest::Overview;
    }
    return hasComplaint && isAboutTopicSetting ? NoteInterest::Setting : NoteInterest::None;
}

} // namespace core
