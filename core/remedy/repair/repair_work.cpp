#include "core/remedy/repair/repair_work.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/change/preflight.h"
#include "core/remedy/repair/handover.h"
#include "core/storage/segment/file_roles.h"

namespace core {

RepairWork::RepairWork(RepairStage stage, std::string dir, const Settings& settings, const RunContext& run)
    : stage_(std::move(stage))
    , dir_(std::move(dir))
    , settings_(settings)
    , run_(run)
{
    outcome_.after = stage_.overlay();
    orThrow(overlay()->hold(""));
    orThrow(overlay()->hold(dir_));
}

void RepairWork::enter(std::string dir)
{
    dir_ = std::move(dir);
    orThrow(overlay()->hold(dir_));
}

PartitionDir RepairWork::partition() const
{
    return orThrow(glancePartition(overlay(), dir_, stage_.root()));
}

bool RepairWork::exists(const std::string& path) const
{
    const std::optional<DirEntry> entry = orThrow(overlay()->find(path));
    return entry && entry->kind == EntryKind::File;
}

FileContent RepairWork::open(const std::string& path) const
{
    return orThrow(overlay()->open(path));
}

std::string RepairWork::fileBehind(const std::string& path, std::uint64_t size) const
{
    const auto origin = orThrow(overlay()->origin(path));
    const std::optional<std::string> disk = overlay()->base().diskPath();
    if (!disk || !origin || !origin->basePath || origin->kept != size) {
        return {};
    }

    // After a truncation on the overlay, the file on disk only begins with those bytes.
    const std::optional<DirEntry> stored = orThrow(overlay()->base().find(*origin->basePath));
    return stored && stored->size == size ? joinPath(*disk, *origin->basePath) : std::string();
}

void RepairWork::note(const std::string& path, Text what, Text why)
{
    std::optional<Offset> segment;
    if (!dir_.empty() && path.starts_with(dir_ + "/")) {
        const FileName name = parseFileName(path.substr(dir_.size() + 1));
        segment = isSegmentKind(name.kind) ? name.base : std::nullopt;
    }
    outcome_.notes.push_back({path, segment, std::move(what), std::move(why)});
}

void RepairWork::write(const std::string& path, FileContent content, Text what, Text why)
{
    // Unreadable pages only look like zeros.
    if (exists(path) && haveSameBytes(open(path), content) && !open(path).hasUnreadable()) {
        return;
    }
    orThrow(overlay()->write(path, std::move(content)));
    note(path, std::move(what), std::move(why));
}

void RepairWork::patch(const std::string& path, FileContent content, FileSpan span, Text what, Text why)
{
    orThrow(overlay()->write(path, std::move(content)));
    note(path, std::move(what), std::move(why));
    outcome_.notes.back().only = span;
}

void RepairWork::resize(const std::string& path, std::uint64_t size, Text what, Text why)
{
    const std::optional<DirEntry> entry = orThrow(overlay()->find(path));
    if (entry && entry->size == size) {
        return;
    }
    orThrow(overlay()->resize(path, size));
    note(path, std::move(what), std::move(why));
}

void RepairWork::unlink(const std::string& path, Text what, Text why)
{
    orThrow(overlay()->unlink(path));
    note(path, std::move(what), std::move(why));
}

void RepairWork::rename(const std::string& from, const std::string& to, Text what, Text why)
{
    orThrow(overlay()->rename(from, to));
    note(from, std::move(what), std::move(why));
}

void RepairWork::setOwner(const std::string& path, std::uint32_t uid, std::uint32_t gid, std::uint32_t mode, Text what,
                          Text why)
{
    orThrow(overlay()->setOwner(path, uid, gid, mode));
    note(path, std::move(what), std::move(why));
}

void RepairWork::setTime(const std::string& path, std::int64_t mtimeMs, Text what, Text why)
{
    orThrow(overlay()->setTime(path, mtimeMs));
    note(path, std::move(what), std::move(why));
}

void RepairWork::removeDirectory(const std::string& path, Text what, Text why)
{
    orThrow(overlay()->removeDirectory(path));
    note(path, std::move(what), std::move(why));
}

void RepairWork::unlinkIfThere(const std::string& path, const Text& what, const Text& why)
{
    if (exists(path)) {
        unlink(path, what, why);
    }
}

void RepairWork::omit(std::optional<Offset> segment, const std::string& file, Text why)
{
    outcome_.omissions.push_back({segment, file, std::move(why)});
}

void RepairWork::lose(LostRange range)
{
    range.dir = dir_;
    outcome_.lost.push_back(std::move(range));
}

void RepairWork::regain(Offset offset, std::uint64_t bytes)
{
    std::vector<LostRange>& lost = outcome_.lost;
    const auto at = std::ranges::find_if(lost, [&](const LostRange& range) {
        return range.from <= offset && offset < std::max(range.to, range.from + 1);
    });
    if (at == lost.end()) {
        return;
    }
    LostRange before = *at;
    LostRange after = *at;
    before.to = offset;
    after.from = offset + 1;
    // The bytes and the displaced records are counted once, with the first part that is left.
    LostRange& first = before.to > before.from || after.to <= after.from ? before : after;
    LostRange& second = &first == &before ? after : before;
    first.bytes -= std::min(first.bytes, bytes);
    second.bytes = 0;
    second.records = 0;
    auto place = lost.erase(at);
    for (const LostRange& part : {after, before}) {
        if (part.to > part.from || part.bytes > 0) {
            place = lost.insert(place, part);
        }
    }
}

void RepairWork::addReason(const std::string& path, const Text& more)
{
    const auto first = std::ranges::find(outcome_.notes, path, &RepairNote::path);
    if (first != outcome_.notes.end()) {
        first->why = first->why.empty() ? more : sentence(TR("%1 %2"), {first->why, more});
        first->copiedFrom.clear();
    }
}

void RepairWork::replaceAction(const std::string& path, const Text& what, Text instead)
{
    const auto first = std::ranges::find(outcome_.notes, path, &RepairNote::path);
    if (first != outcome_.notes.end() && first->what == what) {
        first->what = std::move(instead);
    }
}

void RepairWork::markAsCopied(const std::string& path, const std::string& replica)
{
    // A write that changes nothing leaves no note.
    if (!outcome_.notes.empty() && outcome_.notes.back().path == path) {
        outcome_.notes.back().copiedFrom = replica;
    }
}

void RepairWork::handOver(Offset from)
{
    orThrow(core::handOver(stage_, {{dir_, from}}, outcome_.notes, outcome_.omissions));
}

void RepairWork::stopIfAsked() const
{
    if (run_.stopRequested()) {
        throw Error{Errc::Cancelled, "stopped"};
    }
}

void refuse(const Text& why)
{
    throw Error(refusalOf(why));
}

const Segment& requireSegment(const PartitionDir& partition, Offset base)
{
    const Segment* const segment = partition.segment(base);
    if (segment == nullptr) {
        refuse(sentence(TR("There is no segment %1."), {base}));
    }
    return *segment;
}

void requireNoSwap(const PartitionDir& partition)
{
    for (const NamedFile& file : partition.files) {
        if (file.name.state == FileState::Swap || file.name.state == FileState::Cleaned) {
            refuse({{TR("%1 is left over from an interrupted compaction or split, which startup must "
                        "complete or roll back first.")},
                    {arg::name(escapeName(file.entry.name))}});
        }
    }
}

} // namespace core
