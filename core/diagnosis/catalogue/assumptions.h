#pragma once
// What Seglens assumes where the files are silent. A problem that would go away under another likely assumption is
// worded as a question. Its severity, the exit code and `unsafe` follow the worse answer.
// core/diagnosis/headlines/mark_assumptions.h decides which of these a finding rests on.

#include <span>

#include "core/base/text.h"
#include "core/case/log_messages/traits.h"

namespace core {

struct Assumptions {
    bool crash = false;          // the broker crashed, and its files were not copied while it ran
    bool oneBroker = false;      // the log directories with the same node ID are all in its log.dirs
    bool completeCopy = false;   // what is absent here is absent on the broker too
    bool neverCompacted = false; // the topic has always had the default cleanup.policy
    bool version = false;        // the broker runs the newest Kafka version that fits its files
    bool acksOne = false;        // producers without a producer ID do not wait for the followers
};

struct AssumptionRow {
    bool Assumptions::*holds;
    std::string_view name; // in JSON
    /// Asks for the assumption, with the {placeholders} of the finding. The question about a crash joins all problems
    /// that rest on it, and has its own words (source_question.h).
    const char* question = nullptr;
    const char* settledBy = nullptr;
};

/// A problem that rests on several assumptions asks about the first.
std::span<const AssumptionRow> assumptionRows();

/// Returns the row whose question is put before the title, or null.
const AssumptionRow* questionAbout(const Assumptions& assumptions);

/// They compare a log dir with another one of the same broker.
inline constexpr FindingSet kBetweenLogDirs{.ids = "meta-mismatch meta-dup-dirid dir-duplicate-partition"};

inline constexpr FindingSet kAbsentSmallFile{.ids = "pmeta-missing lepoch-missing-or-empty meta-missing"};

} // namespace core
