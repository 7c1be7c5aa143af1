#pragma once
// The one name and colour of each state of affected records.

#include <span>

#include "core/diagnosis/catalogue/finding.h"
#include "core/diagnosis/offsets/affected_records.h"

namespace core {

struct RecordStateRow {
    const char* id;    // in JSON
    const char* title; // for sentence()
    Severity colours;
};
struct StateAfterRow {
    const char* id;
    const char* title;
};

/// Both are in the order of their enumerations.
std::span<const RecordStateRow> recordStateRows();
std::span<const StateAfterRow> stateAfterRows();

const RecordStateRow& namesOf(RecordState state);
const StateAfterRow& namesOf(StateAfter after);

/// "40 records", "up to 40 records" or "at least 40 records".
Text recordsPhrase(const RecordCount& records);

/// Says that a partition may have lost records from this offset on, which no file counts.
Text openEndSentence(const std::string& partition, Offset from);

} // namespace core
