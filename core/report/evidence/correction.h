#pragma once
// The panel below a figure that shows some bytes as they are, and as they should be.

#include "core/diagnosis/catalogue/marks.h"
#include "core/report/evidence/figure.h"

namespace core {

struct Correction {
    struct Reading {
        std::vector<std::byte> bytes = {};
        Text meaning = {}; // "offset 25364 is at position 8215"
    };
    Text caption = {};
    std::uint64_t pos = 0; // of the bytes in their file
    Reading stored = {};
    std::optional<Reading> right = {}; // as many bytes as are stored
};

/// `bytes`, which begin at `pos` and contain the marked field, with that field set to `value`.
std::vector<std::byte> withFieldValue(std::vector<std::byte> bytes, std::uint64_t pos, const Mark& mark,
                                      std::int64_t value);
/// Of the marked field alone. Nothing unless its stored value is known.
std::optional<Correction> correctionOf(const Mark& mark);

/// The figure's table must have the columns position, bytes, meaning and state.
void appendCorrection(Figure& figure, const Correction& correction);

} // namespace core
