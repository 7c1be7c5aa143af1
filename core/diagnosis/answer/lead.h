#pragma once
// What every answer begins with: the headline, the table and the order of the problems. The bar and JSON need no more.

#include "core/base/phrase.h"
#include "core/diagnosis/answer/loss_table.h"

namespace core {

struct Headline {
    Phrase text = {};
    ProblemLabel label = {};             // empty without a problem
    std::optional<Severity> colour = {}; // nothing: all is well
    bool isTotal = false;                // it sums up the table, and is not the title of the first problem
};

struct Lead {
    Headline headline = {};
    LossTable table = {};
    std::vector<const CaseIncident*> problems = {}; // in the order of the table; they point into the assessment
};

/// Without a problem in `scope`, the headline is the verdict on the whole case, which `translate` words.
Lead leadOf(const Assessment& assessment, const AnswerScope& scope = {}, const Translate& translate = inEnglish);

} // namespace core
