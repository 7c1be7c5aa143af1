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
    {{Trait::MissingIndex}, TR("Missing")},
    {{{}, "idx-orphan"}, TR("No .log file")},
    {{{}, "idx-size-not-multiple tidx-size-not-multiple xidx-size-not-multiple"}, TR("Incomplete")},
    {{{}, "idx-zero-tail-active tidx-zero-tail-active"}, TR("Preallocated")},
    {{{}, "idx-zero-tail-inactive tidx-zero-tail-inactive"}, TR("Ends in zeros")},
    {{{}, "idx-all-zero"}, TR("Only zeros")},
    {{{}, "idx-empty-large-log idx-full-empty-segment tidx-empty-but-timestamps xidx-empty-file"}, TR("Empty")},
    {{{}, "idx-unindexable idx-active-larger-than-config"}, TR("Over the size limit")},
    {{{}, "xidx-missing-entry"}, TR("Missing abort entry")},
    {{{}, "idx-too-dense"}, TR("closer than the interval")},
    {{{}, "idx-offset-mismatch"}, TR("not this batch's last offset")},
    {{{}, "idx-last-offset-below-base tidx-offset-below-base xidx-last-below-base"}, TR("below the base offset")},
    {{{}, "idx-last-offset-not-above-base"}, TR("at the base offset")},
    {{{},
      "idx-offsets-not-increasing idx-positions-not-increasing tidx-ts-not-increasing tidx-offset-decreasing "
      "tidx-last-ts-below-first xidx-last-not-increasing"},
     TR("out of order")},
    {{{}, "idx-position-beyond-log idx-offset-beyond-segment xidx-beyond-log"}, TR("past the end of the log")},
    {{{}, "idx-position-not-batch-start"}, TR("points inside a batch")},
    {{{}, "idx-entry-skips-data"}, TR("skips records")},
    {{{}, "tidx-offset-not-in-log"}, TR("offset not in the log")},
    {{{}, "tidx-timestamp-mismatch xidx-no-marker"}, TR("does not match the log")},
    {{{}, "tidx-last-too-low"}, TR("ends too early")},
    {{{}, "tidx-last-too-high"}, TR("ends too late")},
    {{{}, "xidx-bad-version"}, TR("unknown version")},
    {{{}, "xidx-range-inverted"}, TR("invalid offset range")},
    {{{}, "xidx-lso-wrong"}, TR("wrong last stable offset")},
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
