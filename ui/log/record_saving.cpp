#include "ui/log/record_saving.h"

#include <QMenu>

#include "core/segment/decode.h"
#include "ui/document/document.h"
#include "ui/document/export_file.h"
#include "ui/document/scope_records.h"

namespace ui {

namespace {

using SavedPart = std::optional<core::Bytes> core::Record::*; // null: the whole batch

core::Status savePart(core::Bytes log, const RecordAddress& address, SavedPart part, const FileWriter& write)
{
    if (part == nullptr) {
        return write(log.subspan(static_cast<std::uint64_t>(address.batch.pos.value), address.batch.size));
    }

    core::Status saved = core::makeError(core::Errc::Malformed, CORE_TEXT("core", "the record cannot be decoded"));
    std::int64_t index = 0;
    core::BatchDecoder().decode(log, address.batch, [&](const core::Record& record) {
        if (index == address.index) { // an empty file would not tell null from empty
            saved = record.*part ? write(*(record.*part))
                                 : core::makeError(core::Errc::Refused, CORE_TEXT("core", "it is null in this record"));
        }
        return index++ < address.index;
    });
    return saved;
}

} // namespace

core::Result<core::FileContent> openLogOf(const core::PartitionDir& partition, const RecordAddress& address)
{
    const core::Error changed = core::makeError(core::Errc::Io, CORE_TEXT("core", "the segment has changed"), {});
    const core::Segment* const segment = partition.segment(address.segment);
    core::Result<core::FileContent> log = segment == nullptr ? changed : core::openFile(partition, segment->log.name);

    // The file may have been truncated or rewritten since the batch was listed.
    const auto pos = static_cast<std::uint64_t>(address.batch.pos.value);
    if (log && (address.batch.end() > log.value().size() || core::batchAt(log.value().bytes(), pos) != address.batch)) {
        return changed;
    }
    return log;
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
        const FileSource source = [list = records.list(), partition, address, part](const FileWriter& write,
                                                                                    const core::RunContext& run) {
            const auto opened = list->open(*partition, run);
            const auto log = opened ? openLogOf(opened.value()->dir, address) : opened.error();
            return log ? savePart(log.value().bytes(), address, part, write) : log.error();
        };
        menu.addAction(title, parent, [=] { askToSaveBytes(context, parent, name, source); });
    };

    if (ofRecord) {
        add(RecordActions::tr("Save Value…"), &core::Record::value, QStringLiteral("value.bin"));
        add(RecordActions::tr("Save Key…"), &core::Record::key, QStringLiteral("key.bin"));
    }
    // Under this name, Seglens and kafka-dump-log.sh read it as a segment.
    add(RecordActions::tr("Save Batch…"), nullptr,
        QString::fromStdString(core::segmentFileName(std::max(address.batch.baseOffset, core::Offset{}), ".log")));
}

} // namespace ui
