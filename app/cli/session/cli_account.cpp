#include "app/cli/session/cli_account.h"

#include <algorithm>

#include "core/diagnosis/offsets/account_text.h"
#include "core/diagnosis/offsets/make_account.h"

namespace app {

core::Account glanceAccount(Session& session, LazyCase& subject, const core::PartitionDir& partition)
{
    const core::RunContext context = session.context();
    core::Account alone = core::glanceAccount(partition, core::gapCausesOf(partition, {}, nullptr), context);

    // Opening the case takes time, and only helps to explain a gap or a log start offset that the checkpoint disputes.
    const bool hasNoGaps = std::ranges::all_of(
        alone.ranges, [](const core::AccountRange& each) { return core::isDeletedOrOnDisk(each.state); });
    if (hasNoGaps && partition.logStartCheckpoint.value_or(alone.logStart()) == alone.logStart()) {
        alone.byRetention = false; // only the settings could tell what deleted the oldest offsets
        return alone;
    }
    return core::glanceAccount(partition, core::gapCausesIn(subject.get(), partition, context), context);
}

core::Text fateOfOffset(Session& session, LazyCase& subject, const Target& target, core::Offset offset)
{
    if (!target.file.empty() || !target.dir.empty() || offset < core::Offset{0}) {
        return {};
    }
    const core::RunContext context = session.context();
    const core::Account account = core::glanceAccount(
        target.partition, core::gapCausesIn(subject.get(), target.partition, context), context, offset);
    const core::AccountRange* const range = account.at(offset);
    const bool isInLog = range != nullptr && range->holes == 0 &&
                         (range->state == core::OffsetState::Readable || range->state == core::OffsetState::Present);
    return isInLog ? core::Text() : core::fateSentence(account, offset);
}

} // namespace app
