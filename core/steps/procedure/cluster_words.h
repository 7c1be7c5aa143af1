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
struct ReturnOwnership {};

struct SaveLeaders {};
struct CopyLeadersToHosts {};
struct WriteResultForStart {};
struct MergeResults {};
struct CheckHostAtEnd {
    bool deletesCopies = false;
    bool isFollowedByMerge = false;
    bool operator==(const CheckHostAtEnd&) const = default;
};
struct MergeAllResults {};
struct MergeAgain {};
struct MergeForRemainingSteps {};
struct LookForLostPartitions {};
struct LookForNewerCopy {
    std::set<std::string> partitions;
};
struct StartWithoutLostPartitions {};

Text wordsOf(const FetchFromDonor& fetch, const Wording& wording);
Text wordsOf(const ExportFromHost& exported, const Wording& wording);
Text wordsOf(const RepairFromResults& repair, const Wording& wording);
Text wordsOf(const AskForMissingResults& ask, const Wording& wording);
Text wordsOf(const AskForFiles& ask, const Wording& wording);
Text wordsOf(const CheckForAdvice& check, const Wording& wording);
Text wordsOf(const ReturnOwnership& ownership, const Wording& wording);
Text wordsOf(const SaveLeaders& save, const Wording& wording);
Text wordsOf(const CopyLeadersToHosts& copy, const Wording& wording);
Text wordsOf(const WriteResultForStart& write, const Wording& wording);
Text wordsOf(const MergeResults& merge, const Wording& wording);
Text wordsOf(const CheckHostAtEnd& check, const Wording& wording);
Text wordsOf(const MergeAllResults& merge, const Wording& wording);
Text wordsOf(const MergeAgain& merge, const Wording& wording);
Text wordsOf(const MergeForRemainingSteps& merge, const Wording& wording);
Text wordsOf(const LookForLostPartitions& look, const Wording& wording);
Text wordsOf(const LookForNewerCopy& look, const Wording& wording);
Text wordsOf(const StartWithoutLostPartitions& start, const Wording& wording);

} // namespace core::act

namespace core::caveat {

struct DestroyedEnds {
    std::set<std::string> partitions;
    Offset from; // in the first of them
};
struct NoAutomaticRestart {};
struct StartIsForAssignments {};
struct IfRefusedAgain {};
struct IfMergeObjects {};
struct IfPreviewObjects {};
struct NewDisksStartLast {
    std::vector<std::int32_t> nodes;
};

Text wordsOf(const DestroyedEnds& ends, const Wording& wording);
Text wordsOf(const NoAutomaticRestart& restart, const Wording& wording);
Text wordsOf(const StartIsForAssignments& start, const Wording& wording);
Text wordsOf(const IfRefusedAgain& refusal, const Wording& wording);
Text wordsOf(const IfMergeObjects& objection, const Wording& wording);
Text wordsOf(const IfPreviewObjects& objection, const Wording& wording);
Text wordsOf(const NewDisksStartLast& disks, const Wording& wording);

} // namespace core::caveat
