#include "core/remedy/steps/places/collector_calls.h"

#include <algorithm>

#include "core/case/origin_commands.h"
#include "core/diagnosis/answer_types/step_command.h"
#include "core/diagnosis/answer_types/step_role.h"
#include "core/diagnosis/copies/file_requests.h"
#include "core/remedy/steps/procedure/render.h"
#include "core/remedy/steps/procedure/request_words.h"

namespace core {

std::vector<Step> collectorCallsBelowSteps(const Case& subject, const Assessment& assessment, Addressee addressee)
{
    const std::vector<Step>& steps = assessment.steps;
    const bool isInsteadOfProgram = assessment.stepsAreForOrigin && !steps.empty();
    if (!isInsteadOfProgram && addressee == Addressee::User) {
        return assessment.requests;
    }

    // If only the start is open, the same small files would bring the same answer.
    const bool awaitsStart =
        isInsteadOfProgram && steps.back().role == StepRole::Request && !assessment.startPermission.brokers.empty();
    const std::vector<Step> requests =
        awaitsStart && assessment.requests.empty() ? requestsForStartup(subject) : assessment.requests;

    std::vector<Text> explained;
    for (const Step& step : steps) {
        std::ranges::copy(step.setUp, std::back_inserter(explained));
    }

    Procedure calls;
    for (const Step& request : requests) {
        Action& call = calls.closing.emplace_back(request);
        call.what = act::RunCollector{.isInsteadOfProgram = isInsteadOfProgram, .isFirst = calls.closing.size() == 1};
        if (const std::optional<TextArg> size = request.text.args.find(kRequestedSize)) {
            call.caveats.emplace_back(caveat::kSizeOfRecords.with({*size}));
        }
        if (commandOfStep(request).has("-m")) {
            call.caveats.emplace_back(caveat::kHasCredentials);
        }
        for (const Text& note : notesOnCommand(commandOfStep(request))) {
            if (std::ranges::count(explained, note) == 0) {
                call.caveats.emplace_back(caveat::Quoted{explained.emplace_back(note)});
            }
        }
    }
    return renderSteps(calls, addressee);
}

} // namespace core
