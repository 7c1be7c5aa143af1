#pragma once
// The actions for a cluster in which a disk was replaced or emptied (core/steps/disks/replaced_disks.h).

#include <set>

#include "core/steps/procedure/wording.h"

namespace core::act {

struct OnNewDisk {
    enum Task : std::uint8_t {
        Hold,
        ConfirmMount,
        GiveToUser,
        ConfirmLeaders,
        ConfirmQuorum,
        Format,
        Restore,
        AskUnseenPeers,
        StartForAssignments // of the brokers that still have their data
    };
    Task task;
    std::vector<std::int32_t> nodes = {};
    std::string logDir = {};
};
Text wordsOf(const OnNewDisk& action, const Wording& wording);

/// For partitions that no known host has.
struct CopyFromBackup {
    std::set<std::string> partitions; // empty if their names are unknown
    std::string logDir;
};
Text wordsOf(const CopyFromBackup& copy, const Wording& wording);

} // namespace core::act

namespace core::caveat {

enum class AfterNewDisk : std::uint8_t { OwnFilesMustLoad, FetchesReplicas, ResultIsNeeded };
Text wordsOf(AfterNewDisk caveat, const Wording& wording);

} // namespace core::caveat
