#include "core/report/plan/file_change_words.h"

#include "core/base/paragraph.h"

namespace core {

Text fileChangesSentence(std::size_t files)
{
    return {{TR_N("%n files change."), "%n file changes."}, {}, static_cast<std::int64_t>(files)};
}

Text backupSentence(std::size_t files)
{
    return sentence(files == 1 ? TR("It is backed up first, and the repair can be undone.")
                               : TR("They are backed up first, and the repair can be undone."));
}

Text stepSentences(const PlanStep& step, bool givesReason)
{
    const Text action = sentence(TR("%1."), {arg::clause(step.what)});
    return givesReason ? followedBy(action, step.why) : action;
}

} // namespace core
