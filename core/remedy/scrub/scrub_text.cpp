#include <algorithm>
#include <array>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/remedy/scrub/scrub.h"

namespace core {
namespace {

struct LossWords {
    std::string_view name;
    const char* text;
};

// In the order of ScrubLoss.
constexpr auto kLossWords = std::to_array<LossWords>({
    {"corrupt-bytes", TR("Corrupt or unrecognised bytes replaced with filler: %1 (first in %2).")},
    {"value-sizes",
     TR("Compressed batches whose values and headers were emptied to keep the batch size: %1 (first in %2).")},
    {"keys",
     TR("Compressed batches whose keys, values and headers were emptied to keep the batch size: %1 (first in %2).")},
    {"records", TR("Compressed batches of which only the header is preserved: %1 (first in %2).")},
    {"key-collisions", TR("Short keys that may share a pseudonym with another key: %1 (first in %2).")},
    {"internal-records", TR("Internal records of unknown format replaced with filler: %1 (first in %2).")},
    {"foreign-files", TR("Other files and directories, copied by name only: %1 (first: %2).")},
    {"unreadable", TR("Files and directories left out because they cannot be read: %1 (first: %2).")},
});

} // namespace

std::string_view scrubLossName(ScrubLoss loss)
{
    return kLossWords[static_cast<std::size_t>(loss)].name;
}

Text scrubLossText(ScrubLoss loss, const ScrubResult::Lost& lost)
{
    return sentence(kLossWords[static_cast<std::size_t>(loss)].text,
                    {arg::count(static_cast<std::int64_t>(lost.count)), arg::path(lost.firstFile)});
}

std::vector<Text> scrubPromise()
{
    return {sentence(TR("Removed: keys, values, headers, credentials, and the names of users, clients and hosts.")),
            sentence(TR("Still readable: names of files, topics, groups and settings; transactional ids; "
                        "storage and numeric settings; offsets, timestamps and sizes; which keys are equal."))};
}

std::vector<Text> scrubSummary(const ScrubResult& result)
{
    constexpr std::size_t kMaxListed = 20;
    std::vector<Text> lines = {
        sentence(TR("Wrote a scrubbed copy of %1 (files: %2, records: %3)."),
                 {arg::fileSize(result.bytes), arg::count(static_cast<std::int64_t>(result.files)),
                  arg::count(static_cast<std::int64_t>(result.records))})};
    const std::span changed(result.changedFindings);
    lines.push_back(changed.empty() ? sentence(TR("The copy has the same findings as the original (%1)."),
                                               {arg::count(static_cast<std::int64_t>(result.sameFindings))})
                                    : sentence(TR("Findings preserved: %1. Findings that differ: %2."),
                                               {arg::count(static_cast<std::int64_t>(result.sameFindings)),
                                                arg::count(std::ssize(changed))}));
    for (const ScrubResult::ChangedFinding& finding : changed.first(std::min(changed.size(), kMaxListed))) {
        lines.push_back(sentence(
            finding.inCopy ? TR("Only in the copy: %1 (%2) in %3.") : TR("Only in the original: %1 (%2) in %3."),
            {arg::name(finding.id), arg::name(std::string(severityName(finding.severity))), arg::path(finding.file)}));
    }
    for (const auto& [loss, lost] : result.losses) {
        lines.push_back(scrubLossText(loss, lost));
    }
    return lines;
}

} // namespace core
