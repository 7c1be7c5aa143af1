#pragma once
// The marks of the problems in one file, for the panels that show its bytes.

#include <QString>

#include "core/diagnosis/catalogue/marks.h"
#include "ui/widgets/tints.h"

namespace ui {

struct FileMark {
    core::Mark mark = {};
    core::FindingPlace place = {};
    Look look = Look::Wrong;   // of its finding
    bool blamesRecord = false; // the batch at `place` is intact, but the value at its offset is not
    friend bool operator==(const FileMark&, const FileMark&) = default;
};

/// In the order of the findings, which is worst first.
std::vector<FileMark> marksIn(std::span<const core::Finding> findings, const QString& dir, const QString& file);
/// The first whose mark touches these bytes; null if none does.
const FileMark* markAt(std::span<const FileMark> marks, std::uint64_t pos, std::uint64_t length);
/// A number as the field's type and unit have it: "5,169", or a time.
QString markValueText(const core::FieldSpec& field, std::int64_t value);

} // namespace ui
