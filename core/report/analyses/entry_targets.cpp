// A field of an entry names a place in one of two ways. The position in an offset index is taken literally, as the
// broker does. An offset, in any of the three indexes, stands for the header of the batch that has it.

#include "core/report/analyses/entry_targets.h"

#include <algorithm>
#include <utility>

#include "core/format/batch_layout.h"
#include "core/format/index_layout.h"
#include "core/io/path.h"
#include "core/report/indexes/batch_locator.h"
#include "core/storage/fields/field_tree.h"

namespace core {

namespace {

class ExcerptReader {
public:
    ExcerptReader(FieldsOf log, const RunContext& context)
        : log_(std::move(log))
        , locator_(log_.file, context)
        , context_(context)
    {
    }

    LogExcerpt atPosition(std::int64_t position) const
    {
        LogExcerpt excerpt = bytesAround(position);
        excerpt.where = whereIs(excerpt);
        return excerpt;
    }

    LogExcerpt atOffset(Offset offset) const
    {
        const std::optional<BatchHeader> batch = locator_.reaching(offset);
        if (!batch || offset < batch->baseOffset) {
            return {.where = sentence(TR("to offset %1, which is in no batch of this segment."), {offset})};
        }
        LogExcerpt excerpt = bytesAround(batch->pos.value);
        excerpt.where = sentence(TR("to offset %1, in %2."), {offset, nameOfBatch(*batch)});
        return excerpt;
    }

private:
    static TextArg nameOfBatch(const BatchHeader& batch)
    {
        const TextArg last = arg::offset(batch.lastOffset.value);
        if (batch.baseOffset == batch.lastOffset) {
            return arg::text(sentence(TR("batch %1"), {last}));
        }
        return arg::text(sentence(TR("batch %1 to %2"), {batch.baseOffset, last}));
    }

    /// For a position outside the file, these are its first or its last bytes.
    LogExcerpt bytesAround(std::int64_t position) const
    {
        const std::uint64_t size = log_.file.size();
        const auto target = static_cast<std::uint64_t>(std::max<std::int64_t>(position, 0));
        LogExcerpt excerpt{.target = position, .from = target};
        if (target >= size) {
            excerpt.from = size - std::min(size, LogExcerpt::kBytes);
        } else if (target >= LogExcerpt::kBytesBeforeTarget) {
            excerpt.from = target - LogExcerpt::kBytesBeforeTarget;
        }

        const std::uint64_t end = std::min(size, excerpt.from + LogExcerpt::kBytes);
        const Bytes bytes = log_.file.bytes(excerpt.from, end - excerpt.from);
        excerpt.bytes.assign(bytes.begin(), bytes.end());

        excerpt.kinds.assign(bytes.size(), FieldKind::Unparsed);
        if (const Result<std::vector<FieldLeaf>> leaves = fieldLeaves(log_, excerpt.from, end, context_)) {
            for (const FieldLeaf& leaf : leaves.value()) {
                for (std::uint64_t pos = std::max(leaf.pos, excerpt.from); pos < std::min(leaf.end(), end); ++pos) {
                    excerpt.kinds[pos - excerpt.from] = leaf.kind();
                }
            }
        }
        return excerpt;
    }

    Text whereIs(const LogExcerpt& excerpt) const
    {
        if (excerpt.target < 0) {
            return sentence(TR("to a negative position, before the start of the file."));
        }
        if (std::cmp_greater_equal(excerpt.target, log_.file.size())) {
            return sentence(TR("past the end of the file, which has %1 bytes."),
                            {arg::byte(static_cast<std::int64_t>(log_.file.size()))});
        }

        const FieldKind kind = excerpt.kinds.at(static_cast<std::uint64_t>(excerpt.target) - excerpt.from);
        const std::optional<BatchHeader> batch = locator_.containing(excerpt.target);
        if (!batch || kind == FieldKind::Damaged) {
            return sentence(TR("into corrupt bytes."));
        }
        return sentence(partOfBatch(*batch, excerpt.target, kind), {nameOfBatch(*batch)});
    }

    static const char* partOfBatch(const BatchHeader& batch, std::int64_t position, FieldKind kind)
    {
        const std::int64_t inBatch = position - batch.pos.value;
        if (inBatch == 0) {
            return TR("to the header of %1.");
        }
        if (!batch.isLegacy() && std::cmp_less(inBatch, at(kBatchV2, "records"))) {
            return TR("into the middle of the header of %1.");
        }
        if (batch.codec() != CodecId::None) {
            return TR("into the compressed records of %1.");
        }
        return kind == FieldKind::Value ? TR("into a record value of %1.") : TR("into a record of %1.");
    }

    FieldsOf log_;
    BatchLocator locator_;
    const RunContext& context_;
};

/// What turns the value of the field into an offset. Nothing if it names no batch.
std::optional<Offset> originOfOffsetField(const FieldSpec* field, Offset base)
{
    if (field == &specOf(kOffsetIndexEntry, "relativeOffset") || field == &specOf(kTimeIndexEntry, "relativeOffset")) {
        return base;
    }
    if (field == &specOf(kTxnIndexEntry, "firstOffset") || field == &specOf(kTxnIndexEntry, "lastOffset")) {
        return Offset{0};
    }
    return std::nullopt;
}

} // namespace

std::optional<EntryTargets> readEntryTargets(const Directory& directory, const Finding& finding, const Mark& mark,
                                             const RunContext& context)
{
    const std::optional<Offset> base = parseFileName(finding.file).base;
    if (!base || !mark.stored) {
        return std::nullopt;
    }
    const bool namesPosition = mark.field == &specOf(kOffsetIndexEntry, "position");
    const std::optional<Offset> origin = originOfOffsetField(mark.field, *base);
    // The batch of a wrong offset says something only beside that of the right one.
    if (!namesPosition && !(origin && mark.right)) {
        return std::nullopt;
    }

    EntryTargets targets{.log = segmentFileName(*base, ".log")};
    const Result<FileContent> log = directory.open(joinPath(finding.dir, targets.log));
    if (!log) {
        return std::nullopt;
    }
    const Result<FileContent> index = directory.open(joinPath(finding.dir, segmentFileName(*base, ".index")));
    const ExcerptReader reader({.file = log.value(),
                                .name = parseFileName(targets.log),
                                .offsetIndex = index ? std::optional(index.value()) : std::nullopt},
                               context);

    const auto excerptAt = [&](std::int64_t value) {
        return namesPosition ? reader.atPosition(value) : reader.atOffset(*origin + value);
    };
    targets.stored = excerptAt(*mark.stored);
    if (mark.right) {
        targets.right = excerptAt(*mark.right);
    }
    return targets;
}

} // namespace core
