#include "core/remedy/steps/command_lines/fix_advice.h"

#include "core/case/log_messages/log_messages.h"
#include "core/diagnosis/answer_types/step_role.h"
#include "core/diagnosis/incidents/incident_text.h"

namespace core {

namespace {

/// A host's result can name a message that this version does not know. Its advice may be anything, so it is treated
/// like a start.
FixEffect effectOfLoggedFix(const Finding& finding)
{
    const LogMessage* const message = findLogMessage(factOf(finding, "message").value_or(TextArg()).text);
    return message != nullptr ? message->fixEffect : FixEffect::StartsBroker;
}

Action adviceFromServerLog(const Text& text, FixEffect effect)
{
    return {.advice = text,
            .startsBroker = effect == FixEffect::StartsBroker,
            .changesLogDir = effect == FixEffect::ChangesLogDir,
            .fromServerLog = true,
            .quotesFix = true};
}

} // namespace

Action adviceOfFix(const Finding& finding)
{
    if (!finding.has(Trait::Logged)) {
        const FindingText* const text = textWithFixOf(finding);
        const bool offersLoss = text != nullptr && text->variant == std::string_view("ask-others");
        return {.advice = finding.repair.how,
                .startsBroker = text != nullptr && text->fix.startsBroker,
                .quotesFix = true,
                .role = offersLoss ? StepRole::OffersLoss : StepRole::None};
    }
    return adviceFromServerLog(finding.repair.how, effectOfLoggedFix(finding));
}

Action adviceOfFix(const LogMessage& message)
{
    return adviceFromServerLog(sentence(message.fix), message.fixEffect);
}

} // namespace core
