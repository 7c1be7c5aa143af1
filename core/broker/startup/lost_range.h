#pragma once
// Offsets that readers can't get any more.

#include <cstdint>
#include <string>

#include "core/base/id.h"

namespace core {

struct LostRange {
    Offset from = {};
    Offset to = {}; // exclusive; equal to `from` when the bytes hold no whole batch
    std::uint64_t bytes = 0;
    /// All records that go, where valid batches repeat earlier offsets and so the range does not count them; else 0.
    std::uint64_t records = 0;
    std::string dir = {}; // the partition dir
    friend bool operator==(const LostRange&, const LostRange&) = default;
};

} // namespace core
