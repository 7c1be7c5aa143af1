#include "core/report/ticket/report_question.h"

#include "core/diagnosis/headlines/source_question.h"

namespace core {

void addSourceQuestion(FrontPage& page, const Assessment& assessment)
{
    if (assessment.question == nullptr) {
        return;
    }
    const SourceQuestion& asked = *assessment.question;
    std::vector<Text> lines = answerSentences(asked, CrashSteps::Below);

    // A worse problem that holds with either answer keeps the headline.
    if (asked.incident == 0) {
        page.headline = asked.question;
        page.style = severityName(Severity::Info);
    } else {
        lines.insert(lines.begin(), asked.question);
    }

    page.asksForSource = true;
    page.lossAwaitsAnswer = asked.decidesLoss;
    page.outlook.insert(page.outlook.begin(), lines.begin(), lines.end());

    // Problems come before notes, so the index among all incidents is also the one on the page.
    if (asked.incident < page.incidents.size()) {
        page.incidents[asked.incident].isShownElsewhere = true;
    }
}

} // namespace core
