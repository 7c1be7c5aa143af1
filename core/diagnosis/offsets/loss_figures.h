#pragma once
// The figures that a headline, a banner or `verdict.loss` in JSON states. None is stored: each is read from the list of
// affected records. core/diagnosis/answer_types/loss_words.h has their sentences.

#include "core/diagnosis/offsets/affected_records.h"

namespace core {

/// Which records are counted.
enum class LossFigure : std::uint8_t {
    Missing,       // nothing in the case brings them back; the next two together
    GoneOrCorrupt, // what a sentence may call lost
    Unreadable,    // a failing disk hides them, so they are called neither lost nor corrupt
    Suspected,     // the files only suggest their loss
    GivenUp,       // the journal of a repair records their loss
    Destroyed,     // by a crash, above the checkpointed high watermark
    Lacked,
    Misindexed,

    // These two overlap the others (DiscardAtStart), and are never added to them.
    Discarded,
    DiscardedBesidesDestroyed // without the partitions where a start only removes what a crash has destroyed
};

/// No entry is in the two figures of a discard.
bool isInFigure(const AffectedEntry& entry, LossFigure figure);

/// The records of one partition in that figure, as one entry. It has the worst of their states, and no details.
AffectedEntry recordsInFigure(const AffectedPartition& partition, LossFigure figure);

/// A figure of all partitions. It points into the list that it was made from.
struct FigureSum : RecordCount {
    std::vector<const AffectedPartition*> partitions = {}; // those that add to it, by name

    /// Adds another figure of the same list.
    void join(const FigureSum& other);
};

FigureSum sumOfFigure(const AffectedRecords& list, LossFigure figure);

} // namespace core
