#pragma once
// The bytes that a step points at, field by field, for the handout, the terminal and the exercises.

#include "core/format/field.h"
#include "core/lab/lab.h"

namespace core {

struct ExcerptRow {
    std::uint64_t pos = 0;
    std::string hex = {};
    std::string meaning = {}; // Kafka's name of the field, and its value
    FieldKind kind = FieldKind::Unparsed;
};

struct LabExcerpt {
    Text title = {};
    std::vector<ExcerptRow> rows = {};
};

/// The first bytes of the focused range; with LabFocus::unpacks also decompressed. Nothing says whether they are valid.
std::vector<LabExcerpt> labExcerpts(const LabFiles& files, const LabFocus& focus);
/// One line for each row, in columns.
std::vector<std::string> excerptLines(const LabExcerpt& excerpt);

} // namespace core
