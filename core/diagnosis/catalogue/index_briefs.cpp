#include "core/diagnosis/catalogue/index_briefs.h"

#include <array>

#include "core/diagnosis/catalogue/check_row.h"

namespace core {

namespace {

struct IndexBrief {
    FindingSet findings;
    const char* words;
};

constexpr auto kIndexBriefs = std::to_array<IndexBrief>({
    {{Trait::MissingIndex}, CORE_TEXT("core", "Missing")},
    {{{}, "idx-orphan"}, CORE_TEXT("core", "No .log file")},
    {{{}, "idx-size-not-multiple tidx-size-not-multiple xidx-size-not-multiple"}, CORE_TEXT("core", "Incomplete")},
    {{{}, "idx-zero-tail-active tidx-zero-tail-active"}, CORE_TEXT("core", "Preallocated")},
    {{{}, "idx-zero-tail-inactive tidx-zero-tail-inactive"}, CORE_TEXT("core", "Ends in zeros")},
    {{{}, "idx-all-zero"}, CORE_TEXT("core", "Only zeros")},
    {{{}, "idx-empty-large-log idx-full-empty-segment tidx-empty-but-timestamps xidx-empty-file"},
     CORE_TEXT("core", "Empty")},
    {{{}, "idx-unindexable idx-active-larger-than-config"}, CORE_TEXT("core", "Over the size limit")},
    {{{}, "xidx-missing-entry"}, CORE_TEXT("core", "Missing abort entry")},
    {{{}, "idx-too-dense"}, CORE_TEXT("core", "closer than the interval")},
    {{{}, "idx-offset-mismatch"}, CORE_TEXT("core", "not this batch's last offset")},
    {{{}, "idx-last-offset-below-base tidx-offset-below-base xidx-last-below-base"},
     CORE_TEXT("core", "below the base offset")},
    {{{}, "idx-last-offset-not-above-base"}, CORE_TEXT("core", "at the base offset")},
    {{{},
      "idx-offsets-not-increasing idx-positions-not-increasing tidx-ts-not-increasing tidx-offset-decreasing "
      "tidx-last-ts-below-first xidx-last-not-increasing"},
     CORE_TEXT("core", "out of order")},
    {{{}, "idx-position-beyond-log idx-offset-beyond-segment xidx-beyond-log"},
     CORE_TEXT("core", "past the end of the log")},
    {{{}, "idx-position-not-batch-start"}, CORE_TEXT("core", "points inside a batch")},
    {{{}, "idx-entry-skips-data"}, CORE_TEXT("core", "skips records")},
    {{{}, "tidx-offset-not-in-log"}, CORE_TEXT("core", "offset not in the log")},
    {{{}, "tidx-timestamp-mismatch xidx-no-marker"}, CORE_TEXT("core", "does not match the log")},
    {{{}, "tidx-last-too-low"}, CORE_TEXT("core", "ends too early")},
    {{{}, "tidx-last-too-high"}, CORE_TEXT("core", "ends too late")},
    {{{}, "xidx-bad-version"}, CORE_TEXT("core", "unknown version")},
    {{{}, "xidx-range-inverted"}, CORE_TEXT("core", "invalid offset range")},
    {{{}, "xidx-lso-wrong"}, CORE_TEXT("core", "wrong last stable offset")},
});

} // namespace

Text indexBrief(const Finding& finding)
{
    for (const IndexBrief& brief : kIndexBriefs) {
        if (isAmong(finding.id, brief.findings)) {
            return sentence(brief.words);
        }
    }
    return findingTitle(finding);
}

} // namespace core
