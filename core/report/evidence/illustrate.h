#pragma once
// Chooses and reads the picture of a finding: the bytes of a log, an index entry, the fields of another file, or the
// grid of segments and files.

#include "core/report/evidence/figure.h"
#include "core/report/text/payload_text.h"
#include "core/storage/damage/copied_sectors.h"

namespace core {

struct EvidenceFiles {
    const Directory& input;                    // in which the findings name their directories
    const PartitionDir* partition = nullptr;   // of the finding, named as in `input`; null for other findings
    std::vector<const Finding*> problems = {}; // of that partition, worst first
    bool isFullyRead = false;                  // the check has verified every batch of the partition
};

class Illustrator {
public:
    /// Corrupt ranges are searched for records, up to `limitBytes` in all. Further ones get the grid instead.
    Illustrator(PayloadForm payload, std::uint64_t limitBytes, const RunContext& context);

    /// Nothing if the finding is not about the content of a file, or if that cannot be read.
    std::optional<Illustration> illustrate(const Finding& finding, const EvidenceFiles& files);

private:
    std::optional<Illustration> ofLogBytes(const Finding& finding, const PartitionDir& partition);
    CopiesBySegment copiesIn(const Finding& finding, const PartitionDir& partition, const Segment& segment);

    PayloadForm payload_;
    std::uint64_t bytesLeft_;
    std::uint64_t bytesToSearch_ = std::uint64_t{2} << 30; // for the sources of copies, in the whole report
    const RunContext& context_;
};

} // namespace core
