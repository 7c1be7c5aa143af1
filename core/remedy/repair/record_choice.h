#pragma once
// The records of a problem or a follow-up in one replica, to be listed or exported.

#include <string>

#include "core/diagnosis/incidents/assessment.h"

namespace core {

struct RecordChoice {
    OffsetSet offsets = {};   // only those that can have a readable record
    bool isCorrected = false; // correctable batches are read as they will be

    /// As a filter to type. With too many ranges for that, it also passes the offsets between the last ones.
    std::string filter() const;
};

/// `checked` is the assessment of one replica, and `finding` a copy of one of its findings.
RecordChoice recordsOfProblem(const Assessment& checked, const Finding& finding);

} // namespace core
