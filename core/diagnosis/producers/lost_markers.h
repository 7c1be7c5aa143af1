#pragma once
// Transactions whose marker may have been in offsets that a log lacks (replication 8). Without its marker, a
// transaction takes the outcome of its producer's next one, so other files are searched for how it really ended.

#include <memory>
#include <span>
#include <vector>

#include "core/base/text.h"
#include "core/broker/startup/lost_range.h"
#include "core/diagnosis/offsets/offset_set.h"
#include "core/storage/segment/partition.h"
#include "core/storage/segment/txn_marker.h"

namespace core {

/// What may know more than the log itself. Its own side files and its own log dir are always consulted.
struct MarkerWitnesses {
    std::vector<PartitionDir> replicas = {};                    // those of another topic or history are ignored
    std::vector<std::shared_ptr<const Directory>> logDirs = {}; // with __transaction_state, besides those of `replicas`
};

struct MarkerSearch {
    /// Offsets that were there and are given up. Corrupt bytes count without being named. Any other gap may be the
    /// work of compaction, so it counts only where a file shows that a transaction ended in it.
    std::vector<LostRange> givenUp = {};
    /// The log was never compacted, so every gap between its batches counts.
    bool gapsAreLosses = false;
    /// Also look beyond the log end and `givenUp`. A replica that is merely behind fetches those markers.
    bool beyondEnd = false;
    /// The same replica before its logs were changed, if they were.
    std::optional<PartitionDir> before = {};
    MarkerWitnesses witnesses = {};
};

enum class TxnEnd : std::uint8_t { Unknown, Commit, Abort };

enum class MarkerProof : std::uint8_t {
    None,
    Batch,       // a copy has the marker intact
    Checksum,    // it has the CRC that the corrupt batch stores
    TxnIndex,    // an entry
    Coordinator, // __transaction_state
    NoAbortEntry // it ended there, and the transaction index has no entry
};

struct LostMarker {
    std::int64_t producerId = -1;
    Offset firstOffset = {}; // of the records that the log still has
    Offset lastOffset = {};
    std::uint64_t records = 0;
    Offset holeFrom = {}; // the marker was at or after this offset
    Offset holeTo = {};   // and before this one
    bool atEnd = false;   // no batch follows the hole
    bool ended = false;   // false: it may as well have gone on after the hole
    TxnEnd outcome = TxnEnd::Unknown;
    MarkerProof proof = MarkerProof::None;
    /// What the log makes of it without this marker, once the others are written; Unknown: it stays open.
    TxnEnd otherwise = TxnEnd::Unknown;
    std::optional<TxnMarker> marker = {}; // to write again; nothing: undecided
    bool exactOffset = false;             // or else a free offset of the hole, which is as good for consumers
};

/// By offset. Transactions that provably went on, or end the same either way, are left out. Reads the whole log.
/// Errors: Io, Cancelled, and Unsupported for too many.
Result<std::vector<LostMarker>> findLostMarkers(const PartitionDir& log, const MarkerSearch& search,
                                                const RunContext& context);

/// The offsets of `lost` that are no loss once these markers are written. A marker that merely takes the first free
/// offset of a larger gap is not among them, because a record may have had that offset.
OffsetSet regainedOffsets(std::span<const LostMarker> markers, const OffsetSet& lost);

/// What is known of the marker, and what consumers of the partition `dir` get without it. Whole sentences.
Text lostMarkerText(const LostMarker& lost, const std::string& dir);
/// Why the outcome is known. Empty for MarkerProof::None.
Text markerProofText(MarkerProof proof);

} // namespace core
