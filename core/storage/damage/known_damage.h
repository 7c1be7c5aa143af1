#pragma once
// The bytes of a corrupt range that no record may be read from: runs of zeros, foreign sectors and a flipped bit. For
// zeros, a suspicion is enough. Only what wrong_bytes.h finds may be shown as the damage.

#include <cstdint>
#include <optional>
#include <vector>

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
    /// The first of `placed_` that ends after `pos`, or an empty span at the end of the range.
    ByteSpan nextPlaced(std::uint64_t pos) const;

    const FileContent& log_;
    ByteSpan range_;
    bool isLocated_;
    std::vector<ByteSpan> placed_; // the damage other than zeros, in file order
    const RunContext& context_;
    std::uint64_t shortestZeros_; // shorter runs count as data
    ByteSpan zeros_;              // the run that next() has found last
};

} // namespace core
