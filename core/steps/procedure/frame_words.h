#pragma once
// The actions around the work on the files: stopping, checking and previewing.

#include "core/steps/procedure/wording.h"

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

enum AroundWork : std::uint8_t {
    /// The files look like a copy that broke off (open_questions.h).
    ConfirmCopy,
    /// The problem says what would settle its question.
    AnswerQuestion,
    /// The repairs were worked out without the change that earlier advice suggests.
    CheckIfChanged,
    /// Stands for the advice that a hold has left to a later check (start_gate.h).
    CheckForWithheldAdvice,
    /// Fetched copies prove no start.
    LeaveStartsToMerge,
};
Text wordsOf(AroundWork action, const Wording& wording);

/// A report, or a result to merge.
struct CheckWholeHost {};
Text wordsOf(const CheckWholeHost& action, const Wording& wording);

} // namespace act

namespace caveat {

/// What the stop of the running ones among Action::brokers takes offline.
struct OutageOfStop {};
Text wordsOf(const OutageOfStop& caveat, const Wording& wording);

/// On a command of Kafka's tools, where all brokers are stopped and no step starts one.
struct NeedsRunningBroker {
    bool isStartSafe = false;
};
Text wordsOf(const NeedsRunningBroker& caveat, const Wording& wording);

enum AboutWork : std::uint8_t {
    /// One command serves several turns, and would seem to do all its work in the first.
    OnlyStoppedBrokers,
    /// On advice to restart, after the brokers have started.
    IfProblemRemains,
    /// Nobody on a host can repeat the check of the case.
    CheckOnHosts,
};
Text wordsOf(AboutWork about, const Wording& wording);

} // namespace caveat

/// Words an act::Stop for the heading of the steps: "broker 1 is stopped". Empty if one of the brokers runs.
Text conditionOfKeepingStopped(const Wording& wording);

} // namespace core
