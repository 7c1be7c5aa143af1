#include "core/cluster/repair_actions.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/base/equal_span.h"
#include "core/case/origin_commands.h"
#include "core/io/path.h"
#include "core/remedy/steps/command_lines/case_commands.h"
#include "core/remedy/steps/command_lines/fetch_copies.h"
#include "core/remedy/steps/command_lines/unverified_export.h"
#include "core/remedy/steps/procedure/cluster_words.h"
#include "core/remedy/steps/procedure/loss_words.h"
#include "core/remedy/steps/rehearsal/loss_text.h"
#include "core/remedy/steps/rehearsal/repair_bounds.h"

namespace core {

namespace {

void addRestoredRecords(act::RepairFromResults& what, const ReplicaRepair& repair)
{
    what.restored += std::min(repair.restored, INT64_MAX - what.restored);
    what.isRestoredExact = what.isRestoredExact && (repair.hasOnlyRecords || repair.restored == 0);
}

void addLostRanges(std::vector<LostRange>& ranges, const std::string& dir, const OffsetSet& offsets)
{
    for (const OffsetSpan& span : offsets.spans()) {
        ranges.push_back({.from = span.from, .to = span.to, .dir = dir});
    }
}

class RepairActions {
public:
    RepairActions(std::size_t host, const RepairsOfHost& repairs, const ClusterHosts& hosts,
                  const HostedLogDirs& logDirs)
        : host_(hosts.all[host])
        , hosts_(hosts)
        , logDirs_(logDirs)
        , ownLogDirs_(equalSpan(logDirs.all, host, &HostedLogDir::host))
    {
        for (const auto& [dir, repair] : repairs) {
            returnsOwnership_ = returnsOwnership_ || (repair.own.changesOwner && host_.hasOrigin);
            (repair.bound.empty() ? lossless_ : losing_)[rawName(dir)] = repair;
            for (const std::size_t donor : repair.donors) {
                if (logDirs.all[donor].host != host) { // one result can cover several brokers
                    wantedByDonor_[donor].insert(dir);
                }
            }
        }
    }

    Actions make() &&
    {
        if (returnsOwnership_) {
            actions_.push_back(ownershipAction(host_));
        }
        for (const auto& [donor, partitions] : wantedByDonor_) {
            addFetch(logDirs_.all[donor], partitions);
        }
        addExports();
        addLosslessRepair();
        addBoundedLoss();
        return std::move(actions_);
    }

private:
    void addFetch(const HostedLogDir& donor, const PartitionNames& wanted)
    {
        CopyFromDonor copy{.logDir = donor.commandPath(),
                           .companions =
                               rootFilesOfDonor(donor.hasCheckpoints, donor.info.broker.cleanShutdown.has_value())};

        // The host's own internal topics can lag. It would then misjudge who can be elected, or give up offsets that
        // tiered storage has. A running broker keeps up with both.
        const bool hasNewerMetadata = donor.info.metadata.progress > ownLogDirs_.front().info.metadata.progress;
        for (std::size_t i = 0; i < donor.replicas.size(); ++i) {
            const std::string_view dir = donor.replicas.partition(i);
            const bool informsRepair = (dir == kClusterMetadataDir && hasNewerMetadata) ||
                                       dir.starts_with(std::string(kRemoteLogMetadataTopic) + '-');
            if (!wanted.contains(dir) && (!informsRepair || host_.isRunning)) {
                continue;
            }
            if (const ResultReplica replica = donor.replicas.unpack(i); !replica.state.absent) {
                (wanted.contains(dir) ? copy.partitions : copy.companions).insert(rawName(dir));
                copy.bytes += replica.bytes;
            }
        }

        actions_.push_back(fetchAction(copy, hosts_.all[donor.host], host_));
        copies_.push_back(folderOfCopy(copy, hosts_.all[donor.host], host_));
    }

    /// A power cut can hit hundreds of partitions, so there is one export for each log dir.
    void addExports()
    {
        std::map<std::size_t, std::set<std::string>> byLogDir;
        for (const RepairsOfHost* const group : {&lossless_, &losing_}) {
            for (const auto& [dir, repair] : *group) {
                if (repair.isExported) {
                    byLogDir[repair.logDir].insert(dir);
                }
            }
        }
        for (const auto& [logDir, partitions] : byLogDir) {
            actions_.push_back(host_.action(StepSpec::Export,
                                            act::kExportFromHost.with({act::logsOfCluster(partitions)}),
                                            unverifiedExportCommand(logDirs_.all[logDir].commandPath(), partitions,
                                                                    host_.origin.nodeId.value_or(0))));
            if (partitions.size() > 1) {
                actions_.back().exportedDirs.assign(partitions.begin(), partitions.end());
            }
        }
    }

    Command commandFor(RepairRequest request) const
    {
        // Without the copies, even the repair of a root file would call the records lost that they have.
        request.replicas = copies_;
        Command command = repairCommand(request, ownLogDirs_.empty() ? std::vector<std::string>{kLogDirPlaceholder}
                                                                     : host_.origin.logDirs);
        command.addOptions(copies_.empty() ? "" : " --as-peers");
        return command.addOptions((host_.hasOrigin ? ownLogDirs_.front().info.checkedWith.files : "") + host_.options);
    }

    Action& addRepair(act::RepairFromResults what, const RepairRequest& request, Command command)
    {
        // The records can stand against a repair that their offsets allow, and the next merge would repeat it.
        const bool mayBeRefused = request.acceptLoss || !what.isRestoredExact || !copies_.empty();
        Action& action = actions_.emplace_back(host_.action(StepSpec::Repair, std::move(what), std::move(command)));
        if (mayBeRefused) {
            action.caveats.emplace_back(caveat::kIfRefusedAgain);
        }
        action.repair = std::make_shared<const RepairRequest>(request);
        return action;
    }

    /// Root files go first, because a restore updates the checkpoints.
    void addLosslessRepair()
    {
        act::RepairFromResults what;
        RepairRequest ofRoot{.verb = RepairRequest::Verb::Findings};
        RepairRequest named = ofRoot;
        RepairRequest automatic{.verb = RepairRequest::Verb::Findings, .lossless = true};
        std::set<std::string> destroyedEnds;
        Offset destroyedFrom;
        Text loses;
        for (const auto& [dir, repair] : lossless_) {
            if (repair.own.changesOwner && returnsOwnership_ && !repair.changesLog() && repair.own.ids.size() == 1) {
                continue;
            }
            if (dir.empty()) {
                ofRoot.ids = repair.own.ids;
                what.repaired.insert(repair.own.rootFiles.begin(), repair.own.rootFiles.end());
                loses = repair.own.loses;
                continue;
            }

            addRestoredRecords(what, repair);
            if (repair.restored == 0) {
                what.repaired.insert(dir);
            }
            if (repair.destroyedFrom) {
                destroyedEnds.insert(dir);
                destroyedFrom = *repair.destroyedFrom;
            }
            // No replica has the destroyed end, which --lossless would keep as the evidence of a loss.
            const bool removesDestroyedEnd =
                repair.destroyedFrom && repair.repeatsFailedTry() && !repair.own.ids.empty();
            const bool isOnlyOwn = !repair.restoresBits && repair.donors.empty();
            if (isOnlyOwn && (removesDestroyedEnd || (repair.own.mustBeNamed && !repair.changesLog()))) {
                named.partitions.insert(dir);
                named.ids.insert(repair.own.ids.begin(), repair.own.ids.end());
                loses = repair.own.loses.empty() ? loses : repair.own.loses;
            } else {
                automatic.partitions.insert(dir);
                automatic.restoreBits = automatic.restoreBits || repair.restoresBits;
            }
        }

        Command command;
        for (const RepairRequest* const request : {&ofRoot, &named, &automatic}) {
            if (!request->ids.empty() || !request->partitions.empty()) {
                command.andThen(commandFor(*request));
            }
        }
        if (command.empty()) {
            return;
        }
        Action& action = addRepair(std::move(what), automatic, std::move(command));
        // What a replaced file costs comes with the promise that all records are kept.
        if (destroyedEnds.empty()) {
            action.loses = loses;
        } else {
            const Saying words = destroyedEnds.size() == 1 ? caveat::kDestroyedEnd : caveat::kDestroyedEnds;
            action.caveats.emplace_back(
                words.with({act::logsOfCluster(destroyedEnds), arg::offset(destroyedFrom.value)}));
        }
    }

    void addBoundedLoss()
    {
        if (losing_.empty()) {
            return;
        }
        act::RepairFromResults what;
        RepairRequest request{.verb = RepairRequest::Verb::Findings, .acceptLoss = true};
        RepairPlan allowed;
        std::vector<LostRange> lost;
        act::LookForCopy onNoReplica{.partitions = {}, .replicas = act::LookForCopy::Replicas::AllLackThem};
        for (const auto& [dir, repair] : losing_) {
            addRestoredRecords(what, repair);
            request.partitions.insert(dir);
            addLostRanges(allowed.lost, dir, repair.bound);
            addLostRanges(lost, dir, repair.lost | repair.replaced);
            if (!repair.lost.empty()) {
                onNoReplica.partitions.insert(dir);
            }
        }
        boundRequest(request, allowed);
        what.givenUp = request.partitions;

        if (!onNoReplica.partitions.empty()) {
            actions_.push_back(host_.action(StepSpec::Own, onNoReplica, {}));
        }
        Action& action = addRepair(std::move(what), request, commandFor(request));
        action.loses = lossText(lost, /*transactions=*/{});
    }

    const ClusterHost& host_;
    const ClusterHosts& hosts_;
    const HostedLogDirs& logDirs_;
    std::span<const HostedLogDir> ownLogDirs_;

    // These two have the names as commands need them, not escaped.
    RepairsOfHost lossless_;
    RepairsOfHost losing_;
    std::map<std::size_t, PartitionNames> wantedByDonor_;
    bool returnsOwnership_ = false;

    std::vector<std::string> copies_; // the folders
    Actions actions_;
};

} // namespace

Actions repairActionsOn(std::size_t host, const RepairsOfHost& repairs, const ClusterHosts& hosts,
                        const HostedLogDirs& logDirs)
{
    return RepairActions(host, repairs, hosts, logDirs).make();
}

} // namespace core
