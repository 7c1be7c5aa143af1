// An interrupted compaction or split is brought to its end: of the predicted start only what it does with .swap and
// .cleaned files.

#include <algorithm>

#include "core/base/escape.h"
#include "core/base/release_rules.h"
#include "core/broker/startup/start.h"
#include "core/format/file_name.h"
#include "core/remedy/repair/one_partition.h"
#include "core/remedy/repair/repair_steps.h"

namespace core {

namespace {

constexpr Sentence kByRecover{
    TR("Kafka %1 runs log recovery on swapped-in segments. Use the recover command, which performs log "
       "recovery along with the other startup steps.")};

bool isOfSwap(const StartAction& action)
{
    return (action.phase == StartPhase::TemporaryFiles || action.phase == StartPhase::InterruptedSwap) &&
           !action.file.ends_with(".deleted");
}

} // namespace

void finishSwapStep(RepairWork& work)
{
    if (rulesOf(work.settings().release).swaps != ReleaseRules::Swaps::RenameAll) {
        refuse({kByRecover, {arg::words(releaseText(work.settings().release))}});
    }
    StartOptions options;
    options.kind = StartOptions::Kind::Unclean;
    options.settings = work.settings();
    options.brokerUid = 0;
    const auto alone = std::make_shared<const OnePartition>(work.overlay(), work.dir());
    const StartPrediction prediction = orThrow(predictStart(std::make_shared<Overlay>(alone), options, work.run()));
    const PartitionStart& start = prediction.partitions.at(0);
    std::optional<Offset> first;
    for (const StartAction& action : start.actions) {
        if (!isOfSwap(action)) {
            continue;
        }
        const std::string& file = action.file;
        switch (action.op) {
        case StartOp::Unlink:
        case StartOp::SnapshotUnlink:
            work.unlinkIfThere(work.in(file), {{TR("Remove %1")}, {arg::name(escapeName(file))}}, action.reason);
            break;
        case StartOp::Rename:
            if (work.exists(work.in(file))) {
                work.rename(work.in(file), work.in(action.to),
                            {{TR("Rename %1 to %2")}, {arg::name(escapeName(file)), arg::name(escapeName(action.to))}},
                            action.reason);
            }
            break;
        default:
            break; // an empty file that the renamed one replaces
        }
        const FileName name = parseFileName(file);
        if (name.kind == FileKind::Log && name.base) {
            first = std::min(first.value_or(*name.base), *name.base);
        }
    }
    requireNoSwap(work.partition());
    if (first) {
        work.changedLog();
        handOverStep(work, *first);
    }
}

} // namespace core
