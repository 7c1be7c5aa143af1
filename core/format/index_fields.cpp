#include <algorithm>
#include <fmt/format.h>

#include "core/format/field_builder.h"
#include "core/format/index.h"
#include "core/format/index_layout.h"

namespace core {

namespace {

constexpr FieldSpec kOffsetIndexGroup{
    "offset index",
    FieldType::Group,
    0,
    FieldKind::IndexEntry,
    "",
    TR("Maps offsets to positions in the .log file. Entries are 8 bytes; there is no header or checksum."),
    "indexes 1"};
constexpr FieldSpec kTimeIndexGroup{
    "time index",
    FieldType::Group,
    0,
    FieldKind::IndexEntry,
    "",
    TR("Maps timestamps to offsets. Entries are 12 bytes; there is no header or checksum."),
    "indexes 1.1"};
constexpr FieldSpec kTxnIndexGroup{"transaction index",
                                   FieldType::Group,
                                   0,
                                   FieldKind::IndexEntry,
                                   "",
                                   TR("Lists the segment's aborted transactions so that read_committed "
                                      "consumers can skip them. Entries are 34 bytes."),
                                   "indexes 2"};
constexpr FieldSpec kEntryGroup{"entry", FieldType::Group,      0,          FieldKind::IndexEntry,
                                "",      TR("An index entry."), "indexes 1"};
constexpr FieldSpec kPadding{
    "padding",
    FieldType::Raw,
    kAfterPrevious,
    FieldKind::Unparsed,
    unit::kBytes,
    TR("Zeros preallocated by the broker. They are trimmed when the segment is rolled or on a clean shutdown."),
    "indexes 1.2"};
constexpr FieldSpec kSurplus{
    "surplus",      FieldType::Raw,
    kAfterPrevious, FieldKind::Damaged,
    unit::kBytes,   TR("Bytes after the last complete entry. The file size should be a multiple of the entry size."),
    "indexes 1.3"};

// `noteEntry(children, slot)` says what the values of an entry mean.
template <class Entry, class NoteEntry>
Field indexFields(const IndexView<Entry>& view, const FieldSpec& spec, std::span<const FieldSpec> entryFields,
                  std::size_t entryBytes, std::size_t firstSlot, std::size_t count, NoteEntry noteEntry)
{
    const std::size_t slots = view.slots();
    const std::size_t from = std::min(firstSlot, slots);
    const std::size_t to = from + std::min(count, slots - from);
    const std::size_t used = std::clamp(view.entries(), from, to);
    const std::size_t last = to == slots ? view.bytes().size() : to * entryBytes;
    FieldBuilder builder(view.bytes().subspan(from * entryBytes, last - from * entryBytes), from * entryBytes);
    for (std::size_t slot = from; slot < used; ++slot) {
        FieldBuilder entry(view.bytes().subspan(slot * entryBytes, entryBytes), slot * entryBytes);
        readFields(entry, entryFields);
        Field field = entry.group(kEntryGroup, fmt::format("entry {}", slot));
        noteEntry(field.children, view.at(slot));
        builder.add(std::move(field));
    }
    if (used < to) {
        const auto empty = static_cast<std::int64_t>(to - used);
        builder.skip(kPadding, (to - used) * entryBytes, {{TR_N("%n empty entries"), TR("%n empty entry")}, {}, empty});
    }
    builder.rest(kSurplus);
    return builder.group(spec);
}

Text offsetNote(Offset offset)
{
    return {{TR("offset %1")}, {offset}};
}

} // namespace

Field offsetIndexFields(Bytes file, Offset base, std::size_t firstSlot, std::size_t count)
{
    return indexFields(OffsetIndexView(file, base), kOffsetIndexGroup, kOffsetIndexEntry, kOffsetEntryBytes, firstSlot,
                       count, [](std::vector<Field>& children, const OffsetEntry& entry) {
                           setNote(childOf(children, specOf(kOffsetIndexEntry, "relativeOffset")),
                                   offsetNote(entry.offset));
                       });
}

Field timeIndexFields(Bytes file, Offset base, std::size_t firstSlot, std::size_t count)
{
    return indexFields(
        TimeIndexView(file, base), kTimeIndexGroup, kTimeIndexEntry, kTimeEntryBytes, firstSlot, count,
        [](std::vector<Field>& children, const TimeEntry& entry) {
            setNote(childOf(children, specOf(kTimeIndexEntry, "timestamp")), timeNote(entry.timestamp.value));
            setNote(childOf(children, specOf(kTimeIndexEntry, "relativeOffset")), offsetNote(entry.offset));
        });
}

Field txnIndexFields(Bytes file, std::size_t firstSlot, std::size_t count)
{
    return indexFields(TxnIndexView(file, {}), kTxnIndexGroup, kTxnIndexEntry, kTxnEntryBytes, firstSlot, count,
                       [](std::vector<Field>& children, const TxnEntry& entry) {
                           if (entry.version != 0) {
                               damageNote(childOf(children, specOf(kTxnIndexEntry, "version")),
                                          {{TR("The version must be 0.")}});
                           }
                       });
}

} // namespace core
