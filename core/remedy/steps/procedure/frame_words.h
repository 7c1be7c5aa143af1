#pragma once
// The actions around the work on the files: stopping, checking and previewing.

#include "core/remedy/steps/procedure/wording.h"

namespace core {

namespace act {

/// Stops Action::brokers, or keeps them stopped. The renderer adds the caveat OutageOfStop.
struct Stop {};
Text wordsOf(const Stop& stop, const Wording& wording);

/// Once a wrong log start offset has spread, a broker that keeps running deletes its copy of the records, and passes
/// the offset on to each repaired replica again. So Action::brokers do not take turns.
struct StopTogether {
    BrokerIndexes damaged; // these stop first, or they would be elected and pass on what they lack
};
Text wordsOf(const StopTogether& stop, const Wording& wording);

/// Repeats the check of the case.
struct CheckAgain {};
Text wordsOf(const CheckAgain& action, const Wording& wording);

struct Preview {};
Text wordsOf(const Preview& action, const Wording& wording);

/// The files look like a copy that broke off (open_questions.h).
inline constexpr Saying kConfirmCopy{
    TR("If this is a copy, first confirm that it is complete: files are missing despite a clean "
       "shutdown. Compare the names and sizes with the broker's, and copy again what differs.")};
inline constexpr Saying kAnswerQuestion{
    TR("Answer the question first, with the broker's settings or server log. The steps for that problem "
       "hold only if the answer is yes.")};
/// Stands for the advice that a hold has left to a later check (start_gate.h).
inline constexpr Saying kCheckForWithheldAdvice{TR(
    "Once the brokers run again, repeat the check with their current files to see whether further steps are needed.")};
inline constexpr Saying kLeaveStartsToMerge{TR("Leave every start to the merge of new results.")};
inline constexpr Saying kCheckWholeHost{
    TR("Check all files. The file that this command writes has the result, and no records."),
    TR("Check all files. Send us the file that this command writes. It has no records.")};

} // namespace act

namespace caveat {

/// What the stop of the running ones among Action::brokers takes offline.
struct OutageOfStop {};
Text wordsOf(const OutageOfStop& caveat, const Wording& wording);

// On a command of Kafka's tools, where all brokers are stopped and no step starts one.
inline constexpr Saying kStartOneBroker{TR("If no broker is running, start one first.")};
inline constexpr Saying kPreviewOneBroker{
    TR("This needs a running broker. If there is none, preview its startup first.")};

/// One command serves several turns, and would seem to do all its work in the first.
inline constexpr Saying kOnlyStoppedBrokers{TR("This run is for %1 only, since a repair skips running brokers.")};
/// The repairs were worked out without the change that earlier advice suggests.
inline constexpr Saying kCheckIfChanged{
    TR("If you have restored or changed any file, repeat this check and follow its steps instead.")};
/// On advice to restart, after the brokers have started.
inline constexpr Saying kIfProblemRemains{TR("This is only for a problem that remains after the startup.")};
/// Nobody on a host can repeat the check of the case.
inline constexpr Saying kCheckOnHosts{TR("A check needs a new result of Seglens from each host."),
                                      TR("For a check, send us a new result of Seglens from each host.")};

} // namespace caveat

/// Words an act::Stop for the heading of the steps: "broker 1 is stopped". Empty if one of the brokers runs.
Text conditionOfKeepingStopped(const Wording& wording);

} // namespace core
