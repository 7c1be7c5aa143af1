#pragma once
// The affected records and the follow-ups of what is in view, from the assessment. The bar, the timeline, Health and
// Records read them here, and count nothing themselves.

#include <QObject>

#include "core/diagnosis/follow_up/follow_up.h"
#include "ui/widgets/tints.h"

namespace ui {

class Document;

/// Consecutive offsets of one entry of the list, or of a follow-up.
struct AffectedRange {
    core::OffsetSpan offsets = {};
    Look look = Look::Wrong;
    core::Text count = {}; // "up to 314"
    core::Text state = {};
    core::Text effect = {}; // "can be skipped"; mostly empty
};

Look lookOf(core::RecordState state);
Look lookOf(const core::FollowUp& followUp);

/// The ranges of the entries whose state passes the test, in order.
std::vector<AffectedRange> affectedRanges(const core::AffectedPartition& records, bool (*isWanted)(core::RecordState));
/// The records are in valid batches, so the offset summary calls them readable.
bool isIntactButAffected(core::RecordState state);
/// "Offsets 1,981 – 2,294: At risk from a wrong index"
QString affectedText(const AffectedRange& range);

class ShownAffected : public QObject {
    Q_OBJECT
public:
    /// It is up to date with the document's assessment, so ask anew after Checks::verdictChanged().
    static const ShownAffected& of(Document& document);

    /// Of the open replica, or else of the scope.
    const std::vector<core::FollowUp>& followUps() const { return followUps_; }
    /// Of the open replica, in order: the intact records that consumers can miss, and those of the follow-ups.
    const std::vector<AffectedRange>& missable() const { return missable_; }

    /// The entries of the open replica. Null until it is checked.
    std::shared_ptr<const core::AffectedPartition> ofReplica() const { return ofReplica_; }

    /// All listed offsets of its partition, on whichever replica their state applies.
    const core::OffsetSet& offsetsOfPartition() const { return offsetsOfPartition_; }

    struct Mark {
        Look look = Look::Wrong;
        core::Text state = {};
    };
    /// For a row with records in the log. Nothing if none of its offsets is affected or needs a follow-up.
    std::optional<Mark> markOf(const std::string& partition, core::OffsetSpan offsets) const;

private:
    explicit ShownAffected(Document& document);
    void catchUp(const Document& document);

    std::weak_ptr<const void> assessment_; // that the rest was taken from
    QString place_;
    std::shared_ptr<const core::AffectedRecords> records_;
    std::shared_ptr<const core::AffectedPartition> ofReplica_;
    core::OffsetSet offsetsOfPartition_;
    std::vector<core::FollowUp> followUps_;
    std::vector<AffectedRange> missable_;
};

} // namespace ui
