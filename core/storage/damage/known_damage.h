#pragma once
// The bytes of a corrupt range that no record may be read from: runs of zeros, and a flipped bit. A suspicion is enough
// for that. Only the zeros of proven_zeros.h may be shown as the damage.

#include <cstdint>
#include <optional>

#include "core/base/file_content.h"
#include "core/base/run_context.h"

namespace core {

class KnownDamage {
public:
    /// `located`: the damage that a checksum has pointed to, if any. Short runs of zeros then count as data.
    KnownDamage(const FileContent& log, ByteSpan range, std::optional<ByteSpan> located, const RunContext& context);

    /// The first damage that ends after `pos`, or an empty span at the end of the range. The positions must not
    /// descend.
    ByteSpan next(std::uint64_t pos);
    /// Whether a few bytes anywhere in the range have damage.
    bool touches(ByteSpan bytes) const;

private:
    /// The first run of zeros that counts as damage and ends after `from`. Only `window` is read.
    ByteSpan findZeros(std::uint64_t from, ByteSpan window) const;
    bool hasLocatedIn(ByteSpan bytes) const;

    const FileContent& log_;
    ByteSpan range_;
    std::optional<ByteSpan> located_;
    const RunContext& context_;
    std::uint64_t shortestZeros_; // shorter runs count as data
    ByteSpan zeros_;              // the run that next() has found last
};

} // namespace core
