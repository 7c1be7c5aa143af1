#pragma once
// What a step is for, where other code must recognise it, and neither its kind nor its command tells.

#include <cstdint>

namespace core {

enum class StepRole : std::uint8_t {
    None,
    Preview,          // `seglens preview`, as the gate of the start after it
    PlainCheck,       // repeats the check of the case, and does nothing else
    PlainStart,       // a start without further advice, whose words follow from its proof
    ConditionOfStart, // other brokers must lead before the start after it
    OwnDecision,      // says what a start costs that is not safe, and leaves it to the user
    WithheldAdvice,   // stands for the advice that a hold has left to a later check
    OffersLoss,       // says how to accept a loss, without being the command that does it
    UsesAddedCopies,  // a restore from AssessOptions::copies, whose command repairs nothing else
    Request,          // for the check on each host, whose report has the further steps
    AsksForCheck      // asks for a check in passing, without the command
};

} // namespace core
