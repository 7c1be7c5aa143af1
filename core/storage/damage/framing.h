#pragma once
// Follows the lengths of batches and records through a corrupt range, to tell what an intact log would have at a
// position.

#include "core/base/file_content.h"
#include "core/storage/damage/record_run.h"

namespace core {

struct ExpectedBytes {
    /// The next record or batch opens within these bytes. One of them is then a control character, such as the zero of
    /// a record's attributes, so they cannot all be text or the same.
    std::optional<ByteSpan> opening = {};
    /// The records were followed from the start of the range, and the length of their batch leads to the next one.
    bool isCertain = false;
    std::optional<ByteSpan> value = {}; // of the record that the position lies in
    bool isCompressed = false;
};

class FramingFollower {
public:
    FramingFollower(const FileContent& log, ByteSpan corrupt);

    /// `border` is where the doubtful bytes begin, so no length is taken from there on. The positions must ascend.
    ExpectedBytes expectedAt(std::uint64_t border);

private:
    // These return nothing if they have moved on, and the position is yet to be reached.
    std::optional<ExpectedBytes> enterBatch(std::uint64_t border);
    std::optional<ExpectedBytes> passRecords(std::uint64_t border);

    ExpectedBytes openingAt(std::uint64_t pos, std::uint64_t border) const;
    bool leadsToNextBatch(const BatchHeader& batch) const;
    bool hasEffortLeft() const;
    void loseTrack();
    bool findTrack(std::uint64_t border);

    Bytes log_;
    ByteSpan corrupt_;
    RecordRunReader runs_;
    std::uint64_t pos_; // where a batch or a record begins, or from where one is looked for
    std::int64_t lastDelta_ = -1;
    bool isOnTrack_ = true;
    bool isCertain_ = false;
};

} // namespace core
