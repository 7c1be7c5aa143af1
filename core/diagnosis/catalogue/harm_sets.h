#pragma once
// The findings whose present harm neither their severity nor a trait tells
// (core/diagnosis/incidents/harm_of_finding.h).

#include "core/case/log_messages/traits.h"

namespace core {

/// Nothing is left of the batches that were there.
inline constexpr FindingSet kDestroyedBytes{.ids = "log-zero-hole log-zero-tail log-torn-tail log-garbage-after-good"};

/// As losses, they have destroyed nothing yet. The broker does that when it believes them.
inline constexpr FindingSet kMisleadsBroker{Trait::OffsetIndex | Trait::TimeIndex | Trait::CorruptHeader,
                                            "marker-present-but-dirty"};

inline constexpr FindingSet kStopsClients{
    .ids = "group-blocked txn-open-hanging record-poison topic-min-isr-unreachable cluster-address-shared "
           "logged-index-write-failed"};

inline constexpr FindingSet kCanLoseRecordsLater{
    Trait::LeaderEpochs, "replica-behind topic-owner-settings setting-deletes-early fs-disk-full adopt-retention"};

} // namespace core
