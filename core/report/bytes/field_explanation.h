#pragma once
// How the bytes of one field become its value, step by step, for someone who learns the format.

#include <string>
#include <vector>

#include "core/report/bytes/byte_rows.h"

namespace core {

/// A number, a group of bits or a sign in a step.
struct ExplanationTerm {
    /// A group of bits keeps its look from step to step, and its neighbours have the other one.
    enum class Look : std::uint8_t { Plain, Flag, Group, OtherGroup, Result };
    std::string text = {};
    Look look = Look::Plain;
};

struct ExplanationStep {
    Text title = {};
    std::vector<ExplanationTerm> terms = {};
    Text remark = {};
};

struct FieldExplanation {
    Text title = {};
    Text meaning = {};
    std::vector<ExplanationStep> steps = {};
};

/// `number` counts in `block.fields`. The block must be open, because the bytes come from its rows.
FieldExplanation explainField(const ByteBlock& block, std::size_t number);

} // namespace core
