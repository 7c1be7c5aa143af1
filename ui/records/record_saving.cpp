#include "ui/records/record_saving.h"

#include <QMenu>

#include "core/storage/damage/unverified_records.h"
#include "core/storage/segment/decode.h"
#include "ui/document/document.h"
#include "ui/document/export_file.h"
#include "ui/document/scope_records.h"

namespace ui {

namespace {

using SavedPart = std::optional<core::Bytes> core::Record::*; // null: the whole batch

core::Error segmentHasChanged()
{
    return core::makeError(core::Errc::Io, TR("the segment has changed"), {});
}

core::Status saveBatch(const core::PartitionDir& partition, const RecordAddress& address, const FileWriter& write)
{
    const core::Segment* const segment = partition.segment(address.segment);
    ASSIGN_OR_RETURN(const auto log,
                     segment == nullptr ? segmentHasChanged() : core::openFile(partition, segment->log.name));

    // The file may have been truncated or rewritten since the batch was listed.
    const core::Bytes bytes = log.bytes();
    const auto pos = static_cast<std::uint64_t>(address.batch.pos.value);
    if (address.batch.end() > bytes.size() || core::batchAt(bytes, pos) != address.batch) {
        return segmentHasChanged();
    }
    return write(bytes.subspan(pos, address.batch.size));
}

core::Status savePart(const core::Record& record, SavedPart part, const FileWriter& write)
{
    if (!(record.*part)) { // an empty file would not tell null from empty
        return core::makeError(core::Errc::Refused, TR("it is null in this record"));
    }
    return write(*(record.*part));
}

} // namespace

core::Status useRecord(const core::RecordList& list, const RecordAddress& address, const core::RunContext& context,
                       const std::function<core::Status(const core::ListEntry&)>& use)
{
    core::ListPlace next = address.place;
    ++next.index;

    core::Status used = segmentHasChanged();
    const auto read = list.read({}, address.place, next, context, [&](const core::ListEntry& entry) {
        if (entry.kind == core::ListEntry::Kind::Record && entry.batch.header == address.batch) {
            used = use(entry);
        }
        return false;
    });
    return read ? used : read.error();
}

void addSaveEntries(QMenu& menu, const ViewContext& context, QWidget* parent, const RecordAddress& address,
                    bool ofRecord)
{
    ScopeRecords& records = ScopeRecords::of(context.document);
    const std::optional<std::size_t> partition = records.partitionOf(address.dir);
    if (!partition) {
        return;
    }

    const auto add = [&](const QString& title, SavedPart part, const QString& name) {
        const FileSource source = [list = records.shownList(), partition, address, part](const FileWriter& write,
                                                                                         const core::RunContext& run) {
            if (part != nullptr) {
                return useRecord(*list, address, run,
                                 [&](const core::ListEntry& entry) { return savePart(*entry.record, part, write); });
            }
            const auto opened = list->open(*partition, run);
            return opened ? saveBatch(opened.value()->dir, address, write) : opened.error();
        };
        menu.addAction(title, parent, [=] { askToSaveBytes(context, parent, name, source); });
    };

    if (ofRecord) {
        add(RecordActions::tr("Save Value…"), &core::Record::value, QStringLiteral("value.bin"));
        add(RecordActions::tr("Save Key…"), &core::Record::key, QStringLiteral("key.bin"));
    }
    if (core::isStandIn(address.batch)) {
        return;
    }
    // Under this name, Seglens and kafka-dump-log.sh read it as a segment.
    add(RecordActions::tr("Save Batch…"), nullptr,
        QString::fromStdString(core::segmentFileName(std::max(address.batch.baseOffset, core::Offset{}), ".log")));
}

} // namespace ui
