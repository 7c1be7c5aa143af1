#pragma once
// One thing to do about a case. core/remedy/steps puts actions into a procedure, and its renderer words them as steps.
// Commands, buttons and report text are made from the steps, and nothing parses those back.

#include <memory>

#include "core/base/paragraph.h"
#include "core/broker/startup/lost_range.h"
#include "core/diagnosis/answer_types/meaning.h"
#include "core/diagnosis/catalogue/check_row.h"

namespace core {

struct Command;
struct RepairRequest;
enum class StepRole : std::uint8_t; // step_role.h

struct Action {
    Meaning what = {};
    Text advice = {};                  // in the place of `what`: the sentence of a table's row, quoted as it is
    std::vector<Meaning> caveats = {}; // what the user must know besides, the most important first

    std::string command = {}; // runs as printed; empty if there is none
    Text loses = {};          // what the command loses; empty if nothing
    StepSpec::Kind kind = StepSpec::Own;
    bool needsCluster = false; // the step comes after the brokers have started
    bool rehearsed = false;    // its text and loss are the result of planning the repairs on an overlay
    bool takesCopy = false;    // it restores from a COPY that the user names

    // What start_gate.h must know about a step, since it cannot read the words.
    bool startsBroker = false;  // it asks to start or restart a broker, perhaps among other things or on a condition
    bool changesLogDir = false; // it has the user format a log directory, or move or edit its contents
    bool fromServerLog = false; // it is the advice for a logged message, which knows nothing of the rest of the case
    bool quotesFix = false;     // its advice is the sentence on how to fix its finding
    bool mergesResults = false; // those that the step before it writes
    bool leads = false;         // a Hold that opens its finding's steps, and so opens the whole procedure

    std::shared_ptr<const RepairRequest> repair = {}; // what its `seglens repair` asks for; null for other steps
    std::string partition = {};                       // the one that it is about, as Finding::partition(); may be empty
    std::vector<std::size_t> brokers = {};            // the indexes of the brokers that must be stopped for it
    std::vector<std::size_t> incidents = {};          // the indexes of the incidents that it serves, in ascending order

    /// The host on which the step is done, if the steps are written for the brokers' origin. Empty for a step that
    /// concerns all hosts or none. It comes from the user's files, and is not escaped.
    std::string host = {};
    std::optional<std::size_t> hostOfBroker = {}; // the index of the broker whose files a step for the origin is about
    bool endsOutage = false;                      // the simulated startup fails before this step, and succeeds after it
    std::vector<LostRange> lost = {};             // of a rehearsed repair: the offsets that `loses` names

    std::shared_ptr<const Command> runs = {}; // `command` as data; null if there is none
    StepRole role = {};

    /// A partition directory that the broker no longer has after the step, or has only in part.
    struct Removal {
        std::size_t logDir = 0;
        std::string dir = {};
    };
    std::vector<Removal> removes = {}; // by hand; only_copy.h says what that costs
    MovedOut movesOut = {};            // the same for a step of the catalogue, which knows no names

    std::vector<std::string> exportedDirs = {}; // of an export of a whole log dir: the partitions that it is made for

    /// Whether the step belongs to the procedure as a whole, rather than to the advice of one incident.
    bool isShared() const
    {
        return kind == StepSpec::Stop || kind == StepSpec::Repair || kind == StepSpec::Start || kind == StepSpec::Check;
    }
};

using Actions = std::vector<Action>;

/// An action with its words.
struct Step : Action {
    Step() = default;
    /// For a piece of advice outside any procedure, such as a request for files.
    explicit Step(Action action)
        : Action(std::move(action))
        , text(advice)
    {
    }

    Text text;               // one instruction
    Text note;               // the caveats that would make it too long; shown below it
    std::vector<Text> setUp; // what its command needs; a list says each once, below the first such command
    /// Of an export: the commands that produce its records again.
    std::vector<std::string> replays;

    Text inHeading; // of a step that only keeps brokers stopped, for the list's title: "broker 1 is stopped"
};

/// Stands above Step::replays.
inline Text replayLabel()
{
    return sentence(TR("To produce them again once the brokers run, use this with --yes:"));
}

/// Makes a sentence of what a step or a repair loses, such as "The incomplete batch."
inline Text lossSentence(const Text& loses)
{
    return sentence(TR("You lose %1"), {arg::afterComma(loses)});
}

/// Returns the step's text and note, followed by what its command loses.
inline Text sentenceOf(const Step& step)
{
    const bool namesLoss = !step.command.empty() && !step.loses.empty();
    return followedBy(followedBy(step.text, step.note), namesLoss ? lossSentence(step.loses) : Text());
}

} // namespace core
