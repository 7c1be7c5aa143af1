#pragma once
// The actions that repair the hosts of a cluster from each other, and that prove the start afterwards.

#include <set>

#include "core/remedy/steps/procedure/wording.h"

namespace core::act {

struct FetchFromDonor {
    std::set<std::string> partitions;
    std::string donor;
    std::optional<std::size_t> donorPlace = {};
    std::uint64_t bytes = 0; // 0 if unknown
    bool isInContainer = false;
    bool operator==(const FetchFromDonor&) const = default;
};

/// A repair that was chosen from results, so that only the host makes its plan.
struct RepairFromResults {
    std::int64_t restored = 0;
    bool isRestoredExact = true;
    std::set<std::string> repaired = {}; // partitions and root files, besides those that only get records back
    std::set<std::string> givenUp = {};  // the partitions that lose records
};

/// In the place of advice that a result has only as text.
struct CheckForAdvice {
    std::string findingId = {}; // empty if this version does not know it
    bool operator==(const CheckForAdvice&) const = default;
};

Text wordsOf(const FetchFromDonor& fetch, const Wording& wording);
Text wordsOf(const RepairFromResults& repair, const Wording& wording);
Text wordsOf(const CheckForAdvice& check, const Wording& wording);

/// Names partitions, or else the metadata log.
TextArg logsOfCluster(const std::set<std::string>& partitions);

inline constexpr Saying kReturnOwnership{TR("Give the files back to the broker's user.")};
inline constexpr Saying kExportFromHost{
    TR("Export the records of %1 that are readable, but unverified, so that seglens-replay can produce "
       "them again. A warning about corrupt data is expected.")};
inline constexpr Saying kCopyLeadersToHosts{
    TR("Copy the saved description of the topics to each host, as topics.txt.")};
inline constexpr Saying kWriteResultForStart{TR("Write a new result.")};
inline constexpr Saying kMergeResults{TR("Copy the new results of all hosts to %1, and merge them there.")};
inline constexpr Saying kMergeAllResults{
    TR("Copy the new results into the folder with all earlier ones, and merge them all. Only the "
       "earlier results show every loss.")};
inline constexpr Saying kMergeAgain{TR("Collect and merge the results again."),
                                    TR("Send us a new result from each host.")};
inline constexpr Saying kMergeForRemainingSteps{TR("Merge the results again afterwards to get the remaining steps.")};
inline constexpr Saying kCheckHostAtEnd{TR("Check all files.")};
inline constexpr Saying kCleanUpAndCheckHost{TR("Delete the fetched copies, and check all files.")};

inline constexpr Saying kLookForNewerCopy{
    TR("Look for a newer copy of %1, as on the old disk. If you find one, put it back and merge new "
       "results. After the start, that is too late.")};
inline constexpr Saying kLookForLostPartitions{
    TR("Look for a copy of the partitions that no host has. If you find one, put it back and merge new results.")};
inline constexpr Saying kStartWithoutLostPartitions{
    TR("If you decide to give up the lost partitions, start %1. They will start empty.")};

// For problems about which the results say too little.
inline constexpr Saying kAskForMissingResults{
    TR("The results do not show a safe repair. Do not accept any loss until you have a result from %1.")};
inline constexpr Saying kAskForFiles{TR("The results do not show a safe repair.")};
inline constexpr Saying kAskForFilesAsLastResort{TR("Take this step only if you cannot get that result.")};

} // namespace core::act

namespace core::caveat {

inline constexpr Saying kNoAutomaticRestart{TR("Turn off any automatic restart.")};
inline constexpr Saying kStartIsForAssignments{TR(
    "This is your decision: one that has lost records too can truncate the rest. Copy their log directories first.")};
inline constexpr Saying kIfRefusedAgain{
    TR("If it changes nothing, go on: the next merge tries again. After two such tries, run the "
       "collector with these partitions on each host.")};
inline constexpr Saying kIfMergeObjects{TR("Otherwise follow its steps."), TR("Otherwise send us the results.")};
inline constexpr Saying kIfPreviewObjects{TR("Otherwise skip to the closing check of all files.")};
inline constexpr Saying kNewDisksStartLast{
    TR("A node with a new disk (%1) goes last. If it exits, or its partitions get no leader, restart it once.")};
inline constexpr Saying kResultIsNeeded{TR("Then merge the results of all hosts."),
                                        TR("Send us the file that this command writes. It has no records.")};
inline constexpr Saying kArchivesAreNeeded{
    TR("Run the collector, and check the archives of all hosts together. An archive can contain records "
       "and credentials."),
    TR("Run the collector, and send us its archive. An archive can contain records and credentials.")};
inline constexpr Saying kDestroyedEnd{TR("The end of %1 is destroyed from offset %2 on, and no other replica has it.")};
inline constexpr Saying kDestroyedEnds{TR("The ends of %1 are destroyed, and no other replica has them.")};

} // namespace core::caveat
