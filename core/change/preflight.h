#pragma once
// The single questions of a preflight, for preflight() and for the executor, which asks them again under its locks.

#include "core/change/plan.h"

namespace core {

/// Without a log dir, `partitionPath` may still be the target of a link in the log dir of a running broker.
/// Every change in place asks this, so it is also what refuses them on other systems than Linux.
PreflightLine checkLock(const std::string& logDirPath, const std::string& partitionPath);
PreflightLine checkFiles(const RepairPlan& plan);
/// Plain files on one file system that renames atomically.
PreflightLine checkPlaces(const RepairPlan& plan);
PreflightLine checkWritable(const RepairPlan& plan);
/// A part of checkWritable(): a refusal if the broker could lose access to a file, or a caveat if it will have access
/// only through the group.
std::optional<PreflightLine> checkOwners(const RepairPlan& plan);
/// No earlier change there waits to be ended or taken back: another on top of it would bar both.
PreflightLine checkInterrupted(const RepairPlan& plan, const std::string& backupRoot);
/// The backup lies outside of what is repaired, and has room.
PreflightLine checkBackup(const RepairPlan& plan, const std::string& backupRoot);

/// A sentence that speaks against something, as an error says it.
Error refusalOf(const Text& objection);
Error refusalOf(const PreflightLine& line);

} // namespace core
