#include "ui/records/topic_watch.h"

#include "core/storage/open/open_input.h"
#include "ui/document/document.h"
#include "ui/document/following.h"
#include "ui/document/jobs.h"
#include "ui/document/shown_topic.h"

namespace ui {

namespace {

/// Changes with every append, roll, truncation and deletion.
core::Result<std::uint64_t> identityOfLogs(const ScopeReader& reader, const core::RunContext& context)
{
    std::uint64_t identity = 0;
    for (const CaseReplica& replica : reader.map->replicas) {
        if (context.stopRequested()) {
            return core::Error{core::Errc::Cancelled, {}};
        }
        if (replica.foreign || !replica.isIn(reader.scope)) {
            continue;
        }

        // A directory that is gone counts as empty. The list then says that it cannot be read.
        const core::Opened partition = core::selectPartition(reader.opened, replica.dir);
        const auto entries = partition.directory->list(partition.partitionDir);
        if (!entries) {
            continue;
        }
        for (const core::DirEntry& entry : entries.value()) {
            if (core::parseFileName(entry.name).kind == core::FileKind::Log) {
                identity = core::identityWith(identity, entry);
            }
        }
    }
    return identity;
}

} // namespace

void TopicWatch::poll()
{
    // A change restarts the reading of the lanes, which for a large and busy topic would then never end.
    if (isPolling_ || ShownTopic::of(document_).isReading()) {
        return;
    }

    isPolling_ = true;
    Jobs::of(document_).run<std::uint64_t>(this, QStringLiteral("watch"), QString(),
                                           std::bind_front(identityOfLogs, document_.scopeReader()),
                                           [this](const core::Result<std::uint64_t>& now) {
                                               isPolling_ = false;
                                               if (now && std::exchange(identity_, now.value()) != now.value()) {
                                                   Following::of(document_).renewTopicLogs();
                                               }
                                           });
}

} // namespace ui
