#include "ui/document/scan_words.h"

#include "ui/document/case_check.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/names.h"
#include "ui/document/replica_check.h"
#include "ui/document/scope_records.h"
#include "ui/document/shown_matches.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

QString withUnreadPart(const QString& sentence, const core::PartitionDir& partition, const ScanReach& reach)
{
    return sentence.arg(formatOffset(reach.offset.value), formatBytes(unreadBytes(partition, reach)),
                        formatBytes(partition.logBytes()));
}

} // namespace

QString ScanWords::notChecked(const Document& document)
{
    const Checks& checks = Checks::of(document);
    const std::optional<core::Error>& error =
        document.isLogDir() ? checks.caseCheck().error() : checks.replicaCheck().error();
    if (!error || error->code != core::Errc::Cancelled) {
        return {};
    }
    if (document.isLogDir()) {
        return partitionsNotChecked(document);
    }

    const std::optional<ScanReach> reach = checks.scanReach();
    if (!reach) {
        return {};
    }
    const bool hasReadBatches = checks.replicaCheck().assessment() != nullptr;
    return withUnreadPart(hasReadBatches
                              ? tr("Stopped. All CRCs were checked. Not decoded: offsets from %1 on (%2 of %3).")
                              : tr("Stopped. Not read: offsets from %1 on (%2 of %3)."),
                          *document.partition(), *reach);
}

QString ScanWords::partitionsNotChecked(const Document& document)
{
    const std::vector<std::string> dirs = Checks::of(document).caseCheck().unreadDirs();
    if (dirs.empty()) {
        return {};
    }
    const QString first = document.caseMap().nameOf(dirs.front());
    return dirs.size() == 1 ? tr("Stopped. Not read: %1.").arg(first)
                            : tr("Stopped. Not read: %1 and %2 more.").arg(first, formatCount(dirs.size() - 1));
}

QString ScanWords::notSearched(Document& document)
{
    const ShownMatches& matches = ShownMatches::of(document);
    if (matches.state() != ShownMatches::State::Stopped || !matches.isFiltered()) {
        return {};
    }
    if (const std::optional<ScanReach> reach = matches.reach()) {
        return withUnreadPart(tr("Not searched: offsets from %1 on (%2 of %3)."), *document.partition(), *reach);
    }

    const std::shared_ptr<const core::RecordList> list = ScopeRecords::of(document).shownList();
    const std::size_t next = matches.count().unread.partition;
    if (list == nullptr || next >= list->names().size()) {
        return {};
    }
    return tr("Not searched: the partitions from %1 on (%2 of %3).")
        .arg(escapedName(list->names()[next]), formatCount(list->names().size() - next),
             formatCount(list->names().size()));
}

} // namespace ui
