#pragma once
// The actions that repair the hosts of a cluster from each other, and that prove the start afterwards.

#include <set>

#include "core/steps/procedure/wording.h"

namespace core::act {

struct FetchFromDonor {
    std::set<std::string> partitions;
    std::string donor;
    std::optional<std::size_t> donorPlace = {};
    std::uint64_t bytes = 0; // 0 if unknown
    bool isInContainer = false;
    bool operator==(const FetchFromDonor&) const = default;
};

struct ExportFromHost {
    std::set<std::string> partitions;
};

/// A repair that was chosen from results, so that only the host makes its plan.
struct RepairFromResults {
    std::int64_t restored = 0;
    bool isRestoredExact = true;
    std::set<std::string> repaired = {}; // partitions and root files, besides those that only get records back
    std::set<std::string> givenUp = {};  // the partitions that lose records
};

/// For problems about which the results say too little.
struct AskForMissingResults {
    Text hosts;
};
struct AskForFiles {
    bool isLastResort = false; // the missing results may be enough
    bool operator==(const AskForFiles&) const = default;
};
/// In the place of advice that a result has only as text.
struct CheckForAdvice {
    std::string findingId = {}; // empty if this version does not know it
    bool operator==(const CheckForAdvice&) const = default;
};

enum AmongHosts : std::uint8_t {
    ReturnOwnership,
    SaveLeaders,
    CopyLeadersToHosts,
    WriteResultForStart,
    MergeResults,
    MergeAllResults,
    MergeAgain,
    MergeForRemainingSteps,
    LookForLostPartitions,
    StartWithoutLostPartitions,
};
Text wordsOf(AmongHosts action, const Wording& wording);

struct CheckHostAtEnd {
    bool deletesCopies = false;
    bool isFollowedByMerge = false;
    bool operator==(const CheckHostAtEnd&) const = default;
};
struct LookForNewerCopy {
    std::set<std::string> partitions;
};

Text wordsOf(const FetchFromDonor& fetch, const Wording& wording);
Text wordsOf(const ExportFromHost& exported, const Wording& wording);
Text wordsOf(const RepairFromResults& repair, const Wording& wording);
Text wordsOf(const AskForMissingResults& ask, const Wording& wording);
Text wordsOf(const AskForFiles& ask, const Wording& wording);
Text wordsOf(const CheckForAdvice& check, const Wording& wording);
Text wordsOf(const CheckHostAtEnd& check, const Wording& wording);
Text wordsOf(const LookForNewerCopy& look, const Wording& wording);

} // namespace core::act

namespace core::caveat {

struct DestroyedEnds {
    std::set<std::string> partitions;
    Offset from; // in the first of them
};

enum AboutCluster : std::uint8_t {
    NoAutomaticRestart,
    StartIsForAssignments,
    IfRefusedAgain,
    IfMergeObjects,
    IfPreviewObjects,
};
Text wordsOf(AboutCluster about, const Wording& wording);

struct NewDisksStartLast {
    std::vector<std::int32_t> nodes;
};

Text wordsOf(const DestroyedEnds& ends, const Wording& wording);
Text wordsOf(const NewDisksStartLast& disks, const Wording& wording);

} // namespace core::caveat
