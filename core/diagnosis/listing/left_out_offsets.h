#pragma once
// The offsets of a replica that a list of its records passes over without a trace: those that are deleted, and those
// that are missing. Corrupt data needs no such help, because the list meets its bytes.

#include <set>

#include "core/base/text.h"
#include "core/diagnosis/listing/case_source.h"
#include "core/diagnosis/offsets/gap_causes.h"

namespace core {

inline constexpr OffsetSpan kAllOffsets{Offset{0}, Offset{INT64_MAX}};

/// The offsets below provenLogStart() that are still in a segment.
OffsetSpan deletedOffsetsOnDisk(const PartitionDir& partition);

/// Sums up the deleted records of a listing, since thousands of partitions can have some.
class DeletedOffsets {
public:
    /// `name` is escaped. Only the offsets in `asked` count.
    void add(const std::string& name, const PartitionDir& partition, OffsetSpan asked = kAllOffsets);

    /// That deleted records are left out. Empty if there are none.
    Text leftOutNote() const;
    /// That records are listed although they may be deleted. Empty if there are none.
    Text doubtNote() const;

private:
    struct Sum {
        std::int64_t partitions = 0;
        std::string firstName = {};
        OffsetSpan firstOffsets = {};

        void add(const std::string& name, OffsetSpan offsets);
        /// `note`, which is about the first partition, and how many others there are.
        Text withOthers(const Text& note) const;
    };

    Sum proven_;
    Sum possible_;
};

struct MissingRange {
    OffsetSpan offsets = {};
    Text why = {}; // "1,566 missing"
};

/// Finds the offsets that should have records and have no bytes. The gaps that compaction leaves are not among them.
class MissingOffsets {
public:
    /// `partition` must have all its segments, and outlive this.
    MissingOffsets(const PartitionDir& partition, CaseSource caseSource, const RunContext& context);

    /// In order. Of a healthy log, it reads only the last batch headers of the segments that `span` touches.
    std::vector<MissingRange> in(OffsetSpan span);
    /// For a reader that has stopped at a record with this offset. No span may then reach beyond it, and the end of its
    /// segment need not be read.
    void stopAt(Offset lastRead);
    /// Also looks inside these segments, in which a reader has passed a gap.
    void lookInside(const std::set<Offset>& segments);

    /// Reads every batch, and returns the offsets of the local log that are neither deleted, missing nor corrupt.
    OffsetSet intactOffsets();

private:
    bool hasGapAtSegmentEnds(OffsetSpan span);
    const GapCauses& ownCauses();
    const GapCauses& allCauses();
    Account quickAccount();
    Account exactAccount(const GapCauses& causes) const;

    const PartitionDir& partition_;
    CaseSource caseSource_;
    RunContext context_;
    std::set<Offset> endsAsExpected_;    // segments
    std::optional<GapCauses> ownCauses_; // as far as the partition's log dir tells
    std::optional<GapCauses> allCauses_; // with the case
    std::optional<Account> account_;     // once there was a gap
};

/// Says that the listing of the partition `name`, which is escaped, lacks these offsets. Empty if there are none.
Text missingOffsetsNote(const std::string& name, const std::vector<MissingRange>& ranges);

} // namespace core
