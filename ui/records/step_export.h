#pragma once
// The export that a step asks for, in a form that the window can run itself.

#include <QString>

#include "core/diagnosis/answer_types/step.h"
#include "core/records/query/record_list.h"

namespace ui {

class Document;

struct StepExport {
    std::vector<std::string> partitionPaths = {};
    std::string filter = {};
    QString fileName = {}; // without its suffix

    std::shared_ptr<const core::RecordList> list() const;
};

/// Nothing unless its command saves records of the shown log dirs, with no option that the window would ignore. Of a
/// whole log dir, it has only the partitions that the step has counted.
std::optional<StepExport> exportOfStep(const core::Action& step, const Document& document);

} // namespace ui
