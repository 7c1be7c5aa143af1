#include "core/diagnosis/catalogue/finding.h"

#include <algorithm>
#include <array>

namespace core {

namespace {

struct SeverityWord {
    Severity severity;
    std::string_view name;
};
constexpr std::array<SeverityWord, 6> kSeverities{{{Severity::Fatal, "fatal"},
                                                   {Severity::Offline, "offline"},
                                                   {Severity::Loss, "loss"},
                                                   {Severity::Wrong, "wrong"},
                                                   {Severity::Degraded, "degraded"},
                                                   {Severity::Info, "info"}}};

} // namespace

std::string_view severityName(Severity severity)
{
    return std::ranges::find(kSeverities, severity, &SeverityWord::severity)->name;
}

std::optional<Severity> parseSeverity(std::string_view name)
{
    const auto* const word = std::ranges::find(kSeverities, name, &SeverityWord::name);
    return word != kSeverities.end() ? std::optional(word->severity) : std::nullopt;
}

std::string_view repairVerbName(RepairVerb verb)
{
    switch (verb) {
    case RepairVerb::None:
        return "none";
    case RepairVerb::RebuildIndexes:
        return "rebuild";
    case RepairVerb::RebuildTxnIndex:
        return "rebuild-txnindex";
    case RepairVerb::RebuildSnapshots:
        return "rebuild-snapshots";
    case RepairVerb::Truncate:
        return "truncate";
    case RepairVerb::Salvage:
        return "salvage";
    case RepairVerb::Split:
        return "split";
    case RepairVerb::LeaderEpochs:
        return "leader-epochs";
    case RepairVerb::Checkpoint:
        return "checkpoint";
    case RepairVerb::PartitionMetadata:
        return "partition-metadata";
    case RepairVerb::Clean:
        return "clean";
    case RepairVerb::HandOver:
        return "hand-over";
    case RepairVerb::Propose:
        return "propose";
    case RepairVerb::PatchHeader:
        return "patch-header";
    case RepairVerb::Permissions:
        return "permissions";
    case RepairVerb::ModifiedTime:
        return "modified-time";
    case RepairVerb::Names:
        return "names";
    case RepairVerb::FinishSwap:
        return "finish-swap";
    case RepairVerb::Restore:
        return "restore";
    case RepairVerb::DropRepeats:
        return "drop-repeats";
    }
    return {};
}

} // namespace core
