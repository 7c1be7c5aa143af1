#pragma once
// The partitions whose records `records`, `find` and `stats` read, and the notes on what these commands leave out.
// core/diagnosis/listing makes the decisions, as it does for the window.

#include <map>

#include "app/cli/listings/record_selection.h"
#include "app/cli/session/cli_start_options.h"
#include "core/diagnosis/listing/left_out_offsets.h"
#include "core/diagnosis/listing/replica_choice.h"
#include "core/records/query/record_list.h"

namespace app {

class ListedTargets {
public:
    ListedTargets(Session& session, LazyCase& subject);

    /// As forEachTarget(), for one replica of each partition that --topic and --partition select.
    void forEach(const std::function<bool(const Target&)>& action);
    const PartitionSelection& selection() const { return selection_; }

    /// Whether the records below the log start offset are left out.
    bool hidesDeleted(const Target& target) const;
    /// `target` must outlive the result.
    core::MissingOffsets missingOffsetsOf(const Target& target) const;

    /// After a target was read, of which the offsets in `span` were wanted.
    void noteLeftOut(const Target& target, core::OffsetSpan span, core::MissingOffsets& missing);
    /// The same for a caller that has not asked about missing offsets before, and has read through `listed`. With
    /// `endsAtRecord`, the last offset of `span` was read.
    void noteLeftOut(const Target& target, core::OffsetSpan span, const core::ListedPartition& listed,
                     bool endsAtRecord = false);
    /// After a read has met corrupt data, which the choice of the replica may not have known of.
    void noteIntactReplicas(const Target& target);
    /// For all targets so far.
    std::vector<core::Text> notes() const;

private:
    /// A choice for which the batches were not read.
    struct QuickChoice {
        std::vector<Target> replicas;
        core::ReplicaChoice choice;
    };

    std::vector<Target> oneReplicaOfEach(std::vector<Target> targets);
    core::ChoiceDepth depthFor(const std::vector<Target>& targets) const;
    core::CaseSource caseSource() const;

    Session& session_;
    LazyCase& case_;
    PartitionSelection selection_;
    core::DeletedOffsets deleted_;
    std::map<std::string, QuickChoice> quickChoices_; // by the name of the chosen replica
    std::vector<core::Text> notes_;
};

/// The offsets of the range, whose end is inclusive.
core::OffsetSpan spanOf(const core::OffsetRange& range);

} // namespace app
