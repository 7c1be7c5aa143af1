#pragma once
// What the places of one finding about corrupt bytes hold, as its facts and as a phrase of its sentence.

#include "core/diagnosis/catalogue/finding_draft.h"
#include "core/storage/damage/wrong_bytes.h"

namespace core {

class WrongBytesTotal {
public:
    /// A flipped bit is left out, because it has a sentence of its own.
    void add(const std::vector<WrongBytes>& wrong);
    /// Those that lie in one of these places of the finding.
    void addCopies(std::span<const WrongBytes> copies, std::span<const FindingPlace> places);

    bool empty() const { return zeros_.runs == 0 && foreign_.empty(); }
    void addFactsTo(FindingDraft& finding) const;
    /// For a finding that can have other causes.
    void blameIn(FindingDraft& finding) const;

private:
    struct Runs {
        WrongBytes first = {};
        std::int64_t runs = 0;
        std::uint64_t bytes = 0;

        void add(const WrongBytes& run);
        Text phrase() const;
    };

    Runs zeros_; // a log can have millions of short ones
    std::vector<WrongBytes> foreign_;
};

/// Where copied bytes belong, as the facts "original" and "originalPosition".
void addSourceFacts(FindingDraft& finding, const CopySource& source);

} // namespace core
