#pragma once
// What a journal keeps of a log as it was before the change. Once the broker has run, a report can no longer derive
// that from the files.

#include <optional>
#include <string>
#include <vector>

#include "core/base/id.h"

namespace core {

/// An AccountRange as the journal stores it. States are named as in the JSON of an account, so that a later version can
/// add some.
struct FormerRange {
    Offset from = {};
    Offset to = {}; // exclusive
    std::string state = {};
    std::string unless = {};
    std::int64_t holes = 0;
    std::string holeState = {};
    std::optional<TimestampMs> writtenAfter = {};
    std::optional<TimestampMs> writtenBefore = {};
    std::string finding = {}; // the id of the one that explained it
    std::string remedy = {};  // "corrected" or "copied", if the change made it readable
    friend bool operator==(const FormerRange&, const FormerRange&) = default;
};

struct FormerLog {
    std::string dir = {};
    bool byRetention = false;
    std::vector<FormerRange> ranges = {};
    friend bool operator==(const FormerLog&, const FormerLog&) = default;
};

} // namespace core
