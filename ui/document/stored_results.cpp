#include "ui/document/stored_results.h"

#include <algorithm>

#include "core/case/sent_files/evidence_kind.h"
#include "core/cluster/merge_results.h"
#include "core/diagnosis/answer/lead.h"
#include "core/io/disk_file.h"
#include "core/io/saved_text.h"
#include "ui/document/document.h"
#include "ui/document/start_words.h"
#include "ui/widgets/words.h"

namespace ui {

core::Result<SharedResults> mergeIfResults(const std::vector<std::string>& paths, const core::RunContext& context)
{
    // One is enough: a host that could not be checked leaves an empty file, and the report must name it.
    const auto isResult = [](const std::string& path) {
        const core::Result<core::FileContent> content = core::openDiskFile(path);
        return content && core::startsAsOwnResult(core::textOf(content.value().bytes()));
    };
    if (std::ranges::none_of(paths, isResult)) {
        return SharedResults();
    }

    ASSIGN_OR_RETURN(core::ClusterReport merged, core::mergeResults(paths, core::openSavedText, context));
    return std::make_shared<const core::ClusterReport>(std::move(merged));
}

QString summaryOfResults(const core::ClusterReport& merged)
{
    const core::Assessment& found = merged.assessment;
    const core::Lead lead = core::leadOf(found);
    QStringList paragraphs{
        !lead.problems.empty() ? localized(lead.headline.text.whole()) : wordProblem(found.verdict.problem),
        localized(found.summary),
        Document::tr("These are stored results of seglens check. The report has all incidents and steps.")};
    paragraphs.removeAll(QString());
    return paragraphs.join(u"\n\n");
}

} // namespace ui
