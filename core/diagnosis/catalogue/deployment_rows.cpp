// Catalogue rows about where log dirs live.
// core/diagnosis/dirs/leftover_check.cpp raises the finding.

#include "core/diagnosis/catalogue/check_row.h"

namespace core {

namespace {

CORE_TABLE CheckRow kDeploymentRows[] = {
    {.info = {"fs-nfs-leftover", Depth::Glance, TR("Log directory on NFS"),
              TR("NFS keeps a deleted file under a .nfs name while it is still open. Kafka deletes open "
                 "files, and then cannot remove their directory."),
              "health checks 12"},
     .traits = Trait::BeyondPrediction,
     .explains = {{Explains::SameLogDir, {.ids = "fs-nfs-leftover"}}},
     .facts = {{"withRecords", FactKind::Name, TR("Has records that the log lacks")}},
     .text = {.message = {TR("{file} was deleted while it was still open, so this log directory is or was on NFS.")},
              .cause = TR("log.dirs points to an NFS mount."),
              .effect = BrokerEffect::LeavesIt,
              .inService = TR("Such files can make the deletion or reassignment of a partition fail. The log directory "
                              "then goes offline, and the broker stops if it has no other log directory."),
              .fix = {RepairVerb::Propose, false,
                      TR("While the broker is stopped, move the log directory to a local disk or a "
                         "block volume. Delete the .nfs files only if no check reports missing records.")},
              .consequence = {TR("Deleting or moving a partition can take this log directory offline.")}}},
};

} // namespace

std::span<const CheckRow> deploymentRows()
{
    return kDeploymentRows;
}

} // namespace core
