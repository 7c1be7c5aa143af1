#include "core/report/analyses/changed_entry.h"

#include <algorithm>
#include <string_view>

#include "core/change/change_store.h"
#include "core/io/disk_file.h"
#include "core/io/path.h"
#include "core/storage/fields/field_tree.h"

namespace core {

namespace {

/// The entry of the index that has this byte. Nothing if the byte is in no whole entry.
std::optional<Field> indexEntryAt(const FieldsOf& index, std::uint64_t pos, const RunContext& context)
{
    const Result<Field> tree = fieldsAt(index, pos, {}, context);
    const std::vector<std::size_t> path = tree ? pathTo(tree.value(), pos) : std::vector<std::size_t>();
    return path.size() == 2 ? std::optional(tree.value().children[path.front()]) : std::nullopt;
}

std::int64_t numberInField(const Field& field)
{
    const auto* const number = std::get_if<std::int64_t>(&field.value);
    return number != nullptr ? *number : 0;
}

std::optional<ChangedEntry> onlyChangedEntry(const FieldsOf& before, const FieldsOf& after, const RunContext& context)
{
    const Bytes old = before.file.bytes();
    const Bytes now = after.file.bytes();
    const auto first = static_cast<std::uint64_t>(std::ranges::mismatch(old, now).in1 - old.begin());
    if (old.size() != now.size() || first == now.size()) {
        return std::nullopt;
    }
    const std::optional<Field> oldEntry = indexEntryAt(before, first, context);
    const std::optional<Field> entry = indexEntryAt(after, first, context);
    if (!oldEntry || !entry) {
        return std::nullopt;
    }

    const std::size_t number = pathTo(*entry, first).front();
    const Field& field = entry->children[number];
    if (!std::ranges::equal(old.subspan(field.end()), now.subspan(field.end()))) {
        return std::nullopt;
    }

    MarkedPlace place{.form = MarkedPlace::Form::Entries,
                      .pos = entry->pos,
                      .mark = {.pos = field.pos,
                               .length = field.length,
                               .field = field.spec,
                               .right = numberInField(field),
                               .stored = numberInField(oldEntry->children.at(number))}};
    Offset offset = *after.name.base;
    for (const Field& each : entry->children) {
        const Bytes bytes = now.subspan(each.pos, each.length);
        place.cells.push_back(
            {.field = each, .from = each.pos, .bytes = {bytes.begin(), bytes.end()}, .startsRow = place.cells.empty()});
        if (std::string_view(each.spec->name) == "relativeOffset") {
            offset = offset + numberInField(each);
        }
    }

    std::int64_t changedBytes = 0;
    for (std::uint64_t pos = first; pos < field.end(); ++pos) {
        changedBytes += old[pos] != now[pos] ? 1 : 0;
    }
    const Sentence words{TR_N("%n bytes changed, in the entry for offset %1."),
                         "One byte changed, in the entry for offset %1."};
    return ChangedEntry{.sentence = {words, {arg::offset(offset.value)}, changedBytes}, .place = std::move(place)};
}

} // namespace

std::optional<ChangedEntry> readChangedEntry(const std::string& journalPath, const RunContext& context)
{
    const Result<Journal> journal = loadJournal(journalPath);
    if (!journal || journal.value().steps.size() != 1) {
        return std::nullopt;
    }
    const JournalStep& step = journal.value().steps.front();
    const FileName name = parseFileName(lastName(step.path));
    const bool isIndex = name.kind == FileKind::OffsetIndex || name.kind == FileKind::TimeIndex;
    if (step.kind != StepKind::Write || !isIndex || !name.base) {
        return std::nullopt;
    }

    const Result<FileContent> before = openDiskFile(backupPathIn(parentPath(journalPath), 0));
    const Result<FileContent> after = openDiskFile(joinPath(journal.value().rootPath, step.path));
    if (!before || !after || fingerprintOf(after.value()) != step.after) {
        return std::nullopt;
    }
    return onlyChangedEntry({before.value(), name}, {after.value(), name}, context);
}

} // namespace core
