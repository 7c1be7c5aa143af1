#pragma once
// Makes the block for one part of a batch or corrupt range: its fields, its words and its rows.

#include "core/report/bytes/unit_parts.h"

namespace core {

/// The decoder and the filter must outlive it.
class BlockMaker {
public:
    BlockMaker(ShownUnit unit, const InternalDecoder& decoder, const BatchFilter& filter);

    ByteBlock blockOf(const UnitPart& part) const;

private:
    ByteBlock make(const part::Notice& notice) const;
    ByteBlock make(const part::Header& header) const;
    ByteBlock make(const part::Compressed& compressed) const;
    ByteBlock make(const part::OneRecord& one) const;
    ByteBlock make(const part::FoldedRecords& folded) const;
    ByteBlock make(const part::FoldedParts& folded) const;
    ByteBlock make(const part::Undecodable& rest) const;
    ByteBlock make(const part::BrokenRecord& broken) const;
    ByteBlock make(const part::RecordEnd& end) const;
    ByteBlock make(const part::Overwritten& overwritten) const;
    ByteBlock make(const part::Invalid& invalid) const;
    ByteBlock make(const part::ReadError& unreadable) const;
    ByteBlock make(const part::BesideReadError& beside) const;

    /// `isFault`: the block may be where the fault is, so it is open unless other bytes are proven wrong.
    ByteBlock begin(BlockKind kind, const BytePlace& place, ByteSpan span, bool isFault) const;
    ByteBlock finish(ByteBlock block, Bytes bytes) const;

    ShownUnit unit_;
    const InternalDecoder& decoder_;
    const BatchFilter& filter_;
};

/// The single bytes and fields in `span` that a CRC or a finding has proven to be wrong.
std::vector<ByteSpan> provenBytesIn(const ShownUnit& unit, ByteSpan span);

} // namespace core
