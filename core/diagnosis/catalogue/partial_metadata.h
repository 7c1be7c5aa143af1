#pragma once
// The findings that rest on the cluster metadata, and are only inferred if some of its records were passed over.

#include "core/diagnosis/catalogue/check_row.h"

namespace core {

inline constexpr FindingSet kRestsOnMetadata{
    .ids = "pmeta-id-mismatch startup-stray kraft-metadata-reset kraft-duplicate-topic kraft-old-registration "
           "described-unavailable cluster-reassignment-open cluster-address-shared replica-absent"};

inline constexpr FindingText kByPartialMetadata{
    .confirm = {TR("Seglens could not read all of the cluster metadata. Confirm this with Kafka's own "
                   "tools, such as kafka-topics.sh --describe.")}};

} // namespace core
