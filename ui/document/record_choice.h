#pragma once
// The records of a problem or a follow-up in the open replica, as "Show records" and "Export" take them.

#include <QString>

#include "core/diagnosis/incidents/assessment.h"

namespace ui {

struct RecordChoice {
    core::OffsetSet offsets = {}; // only those that can have a readable record
    bool isCorrected = false;     // correctable batches are read as they will be

    /// For the Records page. With too many ranges for its field, it also passes the offsets between the last ones.
    QString filter() const;
};

/// `checked` is the assessment of one replica, and `finding` a copy of one of its findings.
RecordChoice recordsOfProblem(const core::Assessment& checked, const core::Finding& finding);

} // namespace ui
