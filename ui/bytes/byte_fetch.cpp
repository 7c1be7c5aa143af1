#include "ui/bytes/byte_fetch.h"

#include <QCoreApplication>

#include <algorithm>

#include "core/io/unreadable_pages.h"
#include "core/storage/segment/damage_parts.h"
#include "ui/document/batch_indexes.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr std::uint64_t kShortestRun = 128;
constexpr std::size_t kMostRuns = 20'000;

class ByteRangeWords { // the context of translations
    Q_DECLARE_TR_FUNCTIONS(ui::ByteRanges)
};

/// `words` gets the length of the range.
FoundRange placed(const HexRange& range, const std::function<QString(const QString&)>& words)
{
    const auto title = [range, words] {
        //: what a range is, and the positions of its first and last byte
        return ByteRangeWords::tr("%1 · %2 to %3")
            .arg(words(formatCount(range.length)), formatCount(range.from), formatCount(range.end() - 1));
    };
    return {range, title};
}

bool isIndexFile(core::FileKind kind)
{
    return kind == core::FileKind::OffsetIndex || kind == core::FileKind::TimeIndex || kind == core::FileKind::TxnIndex;
}

void addDamage(std::vector<FoundRange>& found, const BatchIndex& index)
{
    for (const core::DamagedRange& range : index.damage) {
        if (range.isText) { // a named range is folded, but text is there to be read
            continue;
        }
        if (range.kind == core::DamageKind::Unreadable) { // the file tells which of its bytes are
            continue;
        }
        for (const core::DamagePart& part : core::damageParts(range)) {
            if (part.kind == core::DamagePart::Kind::Broken && part.length > kShortestRun) {
                // The header stays in sight: it tells what the batch was.
                const std::uint64_t header = core::kMinBatchBytesV2;
                found.push_back(placed(
                    {part.from + header, part.length - header, HexRangeKind::Unparsed}, [](const QString& bytes) {
                        return ByteRangeWords::tr("%1 bytes of records without a valid checksum").arg(bytes);
                    }));
                continue;
            }
            const bool isZeros = part.kind == core::DamagePart::Kind::Zeros;
            found.push_back(placed({part.from, part.length, isZeros ? HexRangeKind::Damaged : HexRangeKind::Unparsed},
                                   [words = part.words](const QString&) { return localized(words); }));
        }
    }
}

void addUnreadable(std::vector<FoundRange>& found, const core::FileContent& file)
{
    // A page can have failed since the batches were listed.
    std::erase_if(found,
                  [&file](const FoundRange& each) { return file.hasUnreadable({each.range.from, each.range.end()}); });
    for (const core::ByteSpan span : file.unreadableIn({0, file.size()})) {
        found.push_back(placed({span.from, span.size(), HexRangeKind::Unreadable}, [](const QString& bytes) {
            return ByteRangeWords::tr("%1 bytes that the disk fails to read").arg(bytes);
        }));
    }
}

/// Puts runs between the ranges that are there.
void addRuns(std::vector<FoundRange>& found, const std::vector<core::ByteRun>& runs, const ByteSource& source)
{
    const std::uint64_t end = source.bytes().size();
    const bool padded = !source.isStream() && isIndexFile(source.file->name.kind);
    std::vector<FoundRange> merged;
    auto next = found.begin();
    for (const core::ByteRun& run : runs) {
        while (next != found.end() && next->range.end() <= run.from) {
            merged.push_back(*next++);
        }
        const bool overlaps = next != found.end() && next->range.from < run.end();
        if (overlaps) {
            continue;
        }
        const bool padding = padded && run.end() == end && run.value == std::byte{};
        const auto words = [padding, value = static_cast<unsigned>(run.value)](const QString& bytes) {
            return padding      ? ByteRangeWords::tr("%1 bytes of zeros, preallocated").arg(bytes)
                   : value == 0 ? ByteRangeWords::tr("%1 bytes of zeros").arg(bytes)
                                : ByteRangeWords::tr("%1 bytes, all 0x%2").arg(bytes, formatHex(value, 2));
        };
        merged.push_back(placed({run.from, run.length, padding ? HexRangeKind::Unparsed : HexRangeKind::Equal}, words));
    }
    merged.insert(merged.end(), next, found.end());
    found = std::move(merged);
}

} // namespace

core::Bytes ByteSource::bytes() const
{
    if (stream != nullptr) {
        return stream->bytes();
    }
    return file != nullptr ? file->content.bytes() : core::Bytes{};
}

core::Result<core::Bytes> ByteSource::read(const ByteSpan& span) const
{
    const core::Bytes rest = bytes().subspan(std::min<std::uint64_t>(span.from, bytes().size()));
    const core::Bytes part = rest.first(std::min<std::uint64_t>(span.length, rest.size()));
    if (!isStream() && file != nullptr && core::failsToRead(file->content, {span.from, span.from + part.size()})) {
        return core::makeError(core::Errc::Io, TR("the disk fails to read some of these bytes"), {});
    }
    return part;
}

core::Result<std::vector<BytePage>> readPages(const ByteSource& source, std::shared_ptr<const BatchIndex> index,
                                              const std::vector<std::uint64_t>& numbers,
                                              const core::RunContext& context)
{
    const core::Bytes bytes = source.bytes();
    std::vector<BytePage> pages;
    for (const std::uint64_t number : numbers) {
        if (context.stopRequested()) {
            return core::Error{core::Errc::Cancelled, "reading bytes was cancelled"};
        }
        BytePage page;
        page.from = number * HexCache::kPageBytes;
        if (page.from >= bytes.size()) {
            continue;
        }
        const std::uint64_t to = std::min<std::uint64_t>(page.from + HexCache::kPageBytes, bytes.size());
        const core::Bytes part = bytes.subspan(page.from, to - page.from);
        page.bytes.assign(part.begin(), part.end());
        if (source.isStream()) {
            page.leaves = core::streamLeaves(*source.stream, page.from, to);
        } else {
            ASSIGN_OR_RETURN(page.leaves,
                             core::fieldLeaves(fieldsOf(*source.file, index.get()), page.from, to, context));
            page.unreadable = source.file->content.unreadableIn({page.from, to});
        }
        pages.push_back(std::move(page));
    }
    return pages;
}

core::Result<std::vector<FoundRange>> findRanges(const ByteSource& source, std::shared_ptr<const BatchIndex> index,
                                                 const core::RunContext& context)
{
    std::vector<FoundRange> found;
    if (index != nullptr && !source.isStream()) {
        addDamage(found, *index);
    }
    ASSIGN_OR_RETURN(const auto runs, source.isStream()
                                          ? core::findByteRuns(source.bytes(), kShortestRun, kMostRuns, context)
                                          : core::findByteRuns(source.file->content, kShortestRun, kMostRuns, context));
    if (!source.isStream()) { // the search for runs has touched every page
        addUnreadable(found, source.file->content);
    }
    std::ranges::sort(found, {}, [](const FoundRange& each) { return each.range.from; });
    addRuns(found, runs, source);
    return found;
}

} // namespace ui
