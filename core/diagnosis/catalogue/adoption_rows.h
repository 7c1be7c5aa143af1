#pragma once
// Catalogue rows about old partitions in a new cluster, and the steps that they share.

#include "core/diagnosis/catalogue/check_row.h"

namespace core {

std::span<const CheckRow> adoptionRows();

inline constexpr StepSpec kFormatNewCluster =
    replacingLogDir({TR("If that command has succeeded, format each node with its usual "
                        "options. Do not start the nodes before the next check."),
                     "kafka-storage.sh format --cluster-id={newClusterId} --config SERVER_PROPERTIES"});
inline constexpr StepSpec kCheckNewCluster{
    TR("Check the new cluster against the old files of all brokers to get the next steps."), "{check}"};

// The stages of an adoption, in order. The first is a variant for the rows about lost metadata.
inline constexpr FindingText kBeginAdoption{
    .variant = "adopt",
    .steps = {
        kRepairStep,
        movingOut(MovedOut::ForAdoption, {TR("Only if no controller and no backup has the metadata: stop all nodes and "
                                             "move the contents of their log directories aside."),
                                          "{move}"}),
        kFormatNewCluster, kCheckNewCluster}};
extern const FindingText kMoveAdoptedOut;
extern const FindingText kPrepareForAdoption;
extern const FindingText kPlaceAdopted;

} // namespace core
