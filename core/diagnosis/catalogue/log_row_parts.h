#pragma once
// Facts and texts that the rows about segments and batches share.

#include "core/diagnosis/catalogue/check_row.h"

namespace core {

inline constexpr FactSpec kLogPosition{"position", FactKind::Byte};
inline constexpr FactSpec kLogBatchPosition{"batchPosition", FactKind::Byte, TR("Position of the batch")};
inline constexpr FactSpec kLogBaseOffset{"baseOffset", FactKind::LogOffset, TR("Base offset of the batch")};
inline constexpr FactSpec kLogLastOffset{"lastOffset", FactKind::LogOffset, TR("Last offset of the batch")};
inline constexpr FactSpec kLogEpoch{"leaderEpoch", FactKind::Number, TR("Leader epoch of the batch")};
inline constexpr FactSpec kLogEpochBefore{"leaderEpochBefore", FactKind::Number, TR("Previous leader epoch")};
inline constexpr FactSpec kLogEndOffset{"logEnd", FactKind::LogOffset, TR("Log end offset")};
inline constexpr FixSpec kLogNoFix{.how = TR("Nothing to do.")};
inline constexpr FindingText kLogStopsStartup{.variant = "stops-startup", .effect = BrokerEffect::WillNotStart};

inline constexpr const char* kShownByJournal =
    TR("The records were lost before an earlier repair, which replaced the files that showed this. Its "
       "journal shows the loss until it is restored or accepted.");
inline constexpr FindingText kInferredByJournal{
    .variant = "journal-inferred",
    .confirm = {TR("Confirm that another replica or a backup has records at these offsets. The replaced "
                   "files suggested the loss, but did not prove it.")}};

inline constexpr FixSpec kServeFromTieredStorage{
    RepairVerb::Clean, true,
    TR("Remove the local segments up to offset {lastMissing}, so that the broker serves these offsets "
       "from tiered storage.")};
inline constexpr Sentence kSkipsUploaded{
    TR_N("Consumers of {dir} skip %n records, which were uploaded to tiered storage."),
    "Consumers of {dir} skip %n record, which was uploaded to tiered storage."};

} // namespace core
