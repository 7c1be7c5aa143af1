#include "core/format/last_indexed.h"

#include "core/format/batch.h"

namespace core {

std::uint64_t lastIndexedPosition(const OffsetIndexView& index, Bytes log)
{
    constexpr std::size_t kMostEntriesTried = 64;
    // The entries are tried from the last one backwards, since any may be corrupt. Those beyond the log do not count as
    // tried: a running broker may have added any number of them.
    for (std::size_t slot = index.entries(), tried = 0; slot > 0 && tried < kMostEntriesTried;) {
        const OffsetEntry entry = index.at(--slot);
        const auto pos = static_cast<std::uint64_t>(entry.position);
        if (entry.position <= 0 || pos >= log.size()) {
            continue;
        }
        ++tried;

        // An entry fits if a whole batch of this segment starts at its position, at or below its offset.
        if (entry.relative < 0) {
            continue;
        }
        const std::optional<BatchHeader> header = readBatchHeader(log, pos);
        if (header && header->baseOffset >= index.base() && header->baseOffset <= entry.offset) {
            return pos;
        }
    }
    return 0;
}

} // namespace core
