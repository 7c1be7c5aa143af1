#pragma once
// Which segments of a replica a running broker can have changed while its files were copied. A copy takes each file at
// another moment, so the files of those segments can disagree although nothing is wrong on the broker.

#include "core/diagnosis/offsets/account.h"
#include "core/diagnosis/offsets/copy_order.h"
#include "core/storage/segment/cleanup_policy.h"

namespace core {

/// Reads only names, file times, and the ends of a few files. `partition` and `broker` must outlive it.
class CopyWindow {
public:
    CopyWindow(const PartitionDir& partition, const Broker& broker);

    /// False if the broker's source, or the files of a partition without its log dir, rule out a live copy.
    bool isPossible() const { return isPossible_; }

    // These take the base offset in the name of a file. The segment's .log file need not be there.

    /// The segment was the active one at some time during the copy.
    bool wasWritten(Offset base) const;
    /// Besides, its .log file can have been read before the broker had finished it.
    bool mayEndEarly(Offset base) const;
    /// Retention may have deleted it.
    bool wasDue(Offset base) const;

    /// Any segment can become due within one copy.
    bool hasShortRetention() const;
    /// The log cleaner may have replaced any segment.
    bool wasCleaned() const;
    /// The checkpoints may be newer than the end of the log, and name no offset that is out of all reach.
    bool explainsShortLog() const;
    /// Another file of the copy shows that retention has deleted these offsets.
    bool wasDeleted(OffsetSpan gap) const { return gap.to <= deletedBelow_; }
    /// The broker wrote or removed these offsets during the copy, so the copy can lack them.
    bool explainsGap(OffsetSpan gap) const;
    /// The partition has records but not one index file of this kind, which no change during a copy causes.
    bool showsDeletedIndexes(FileKind kind) const;
    /// Changes a corrupt or missing range that the copy explains to not sent, or to deleted at the beginning.
    void explain(AccountRange& range) const;

private:
    bool wasRolledDuringCopy(const Segment& segment) const;
    bool hasUntrimmedIndex(const Segment& segment) const;
    bool wasCopiedBeforeItsEnd(const Segment& segment, Offset end) const;
    bool isDueUpTo(OffsetSpan gap) const;
    bool isDueBySettings(Offset end) const;
    bool lacksFilesBelow(Offset offset) const;

    const PartitionDir& partition_;
    CopyOrder order_;
    CleanupPolicy policy_;
    std::int64_t retentionBytes_ = -1;
    bool knowsSettings_ = false; // of the topic itself
    bool knowsCopyStart_ = false;
    bool isPossible_ = false;
    TimestampMs lastWrite_ = {}; // to a .log file of this replica
    TimestampMs copyStart_ = {}; // at the earliest
    TimestampMs copyEnd_ = {};   // at the earliest
    Offset deletedBelow_ = {};   // by files that were copied after a deletion
};

} // namespace core
