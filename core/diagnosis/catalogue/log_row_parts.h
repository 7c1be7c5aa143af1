#pragma once
// Facts and texts that the rows about segments and batches share.

#include "core/diagnosis/catalogue/check_row.h"

namespace core {

inline constexpr FactSpec kLogPosition{"position", FactKind::Byte};
inline constexpr FactSpec kLogBatchPosition{"batchPosition", FactKind::Byte,
                                            CORE_TEXT("core", "Position of the batch")};
inline constexpr FactSpec kLogBaseOffset{"baseOffset", FactKind::LogOffset,
                                         CORE_TEXT("core", "Base offset of the batch")};
inline constexpr FactSpec kLogLastOffset{"lastOffset", FactKind::LogOffset,
                                         CORE_TEXT("core", "Last offset of the batch")};
inline constexpr FactSpec kLogEpoch{"leaderEpoch", FactKind::Number, CORE_TEXT("core", "Leader epoch of the batch")};
inline constexpr FactSpec kLogEpochBefore{"leaderEpochBefore", FactKind::Number,
                                          CORE_TEXT("core", "Previous leader epoch")};
inline constexpr FactSpec kLogEndOffset{"logEnd", FactKind::LogOffset, CORE_TEXT("core", "Log end offset")};
inline constexpr FixSpec kLogNoFix{.how = CORE_TEXT("core", "Nothing to do.")};
inline constexpr FindingText kLogStopsStartup{.variant = "stops-startup", .effect = BrokerEffect::WillNotStart};

inline constexpr const char* kShownByJournal =
    CORE_TEXT("core", "The records were lost before an earlier repair, which replaced the files that showed this. Its "
                      "journal shows the loss until it is restored or accepted.");
inline constexpr FindingText kInferredByJournal{
    .variant = "journal-inferred",
    .confirm = {CORE_TEXT("core", "Confirm that another replica or a backup has records at these offsets. The replaced "
                                  "files suggested the loss, but did not prove it.")}};

inline constexpr FixSpec kServeFromTieredStorage{
    RepairVerb::Clean, true,
    CORE_TEXT("core", "Remove the local segments up to offset {lastMissing}, so that the broker serves these offsets "
                      "from tiered storage.")};
inline constexpr Sentence kSkipsUploaded{
    CORE_TEXT_N("core", "Consumers of {dir} skip %n records, which were uploaded to tiered storage."),
    "Consumers of {dir} skip %n record, which was uploaded to tiered storage."};

} // namespace core
