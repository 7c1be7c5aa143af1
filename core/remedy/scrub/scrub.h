#pragma once
// A copy of Kafka data with the same structure and findings, but without keys, values, headers and credentials.

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "core/diagnosis/catalogue/finding.h"
#include "core/storage/open/open.h"

namespace core {

/// What the copy could not preserve. scrub_text.cpp has a sentence for each, in this order.
enum class ScrubLoss : std::uint8_t {
    CorruptBytes,
    ValueSizes,
    Keys,
    Records,
    KeyCollisions,
    InternalRecords,
    ForeignFiles,
    Unreadable
};

struct ScrubResult {
    struct Lost {
        std::uint64_t count = 0;
        std::string firstFile = {};
    };
    /// A finding that only the original, or only the copy, has.
    struct ChangedFinding {
        std::string id = {};
        Severity severity = Severity::Info;
        std::string file = {};
        bool inCopy = false;
    };

    std::uint64_t files = 0;
    std::uint64_t bytes = 0;
    std::uint64_t batches = 0;
    std::uint64_t records = 0;
    std::map<ScrubLoss, Lost> losses = {};
    std::uint64_t sameFindings = 0;
    std::vector<ChangedFinding> changedFindings = {};
};

/// Writes the copy as the log dir `output`, which must be absent or empty, then checks both. After an error nothing of
/// the copy remains.
Result<ScrubResult> scrub(const Opened& input, const std::string& output, const RunContext& context);

std::string_view scrubLossName(ScrubLoss loss);
Text scrubLossText(ScrubLoss loss, const ScrubResult::Lost& lost);
/// What is removed and what stays readable.
std::vector<Text> scrubPromise();
/// What was written and what could not be preserved.
std::vector<Text> scrubSummary(const ScrubResult& result);

} // namespace core
