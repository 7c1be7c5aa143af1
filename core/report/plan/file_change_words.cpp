#include "core/report/plan/file_change_words.h"

#include "core/base/paragraph.h"

namespace core {

Text fileChangesSentence(std::size_t files)
{
    return {{CORE_TEXT_N("core", "%n files change."), "%n file changes."}, {}, static_cast<std::int64_t>(files)};
}

Text backupSentence(std::size_t files)
{
    return sentence(files == 1 ? CORE_TEXT("core", "It is backed up first, and the repair can be undone.")
                               : CORE_TEXT("core", "They are backed up first, and the repair can be undone."));
}

Text stepSentences(const PlanStep& step, bool givesReason)
{
    const Text action = sentence(CORE_TEXT("core", "%1."), {arg::clause(step.what)});
    return givesReason ? followedBy(action, step.why) : action;
}

} // namespace core
