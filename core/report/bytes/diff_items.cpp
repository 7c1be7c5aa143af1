// A batch can have millions of records. So its items are first only listed, the list keeps those nearest to the anchor,
// and only these are decoded.

#include "core/report/bytes/diff_items.h"

#include <algorithm>

#include "core/format/field_builder.h"
#include "core/records/compare/diff_reader.h"
#include "core/report/bytes/block_fields.h"
#include "core/report/bytes/block_maker.h"
#include "core/report/bytes/diff_parts.h"
#include "core/report/bytes/diff_words.h"

namespace core {

namespace {

constexpr FieldSpec kDiffLineSpec{"text", FieldType::Utf8, kAfterPrevious, FieldKind::Value, "", "", ""};

/// An item that is not decoded yet.
struct ListedDiffItem {
    DiffPart part = {}; // the first, of a run
    std::optional<DiffRecordRun> run = {};
    bool hasHeading = false;
};

class DiffItemList {
public:
    using Items = std::map<DiffItemId, ListedDiffItem>;

    DiffItemList(const DiffPair& pair, const DiffRowsRequest& request)
        : pair_(pair)
        , request_(request)
    {
    }

    void add(const DiffPart& part)
    {
        const bool differs = part.hasBoth() && !part.isEqual;
        const bool isRecord = part.kind == DiffPart::Kind::Record;
        const bool folds = isRecord && !differs && pair_.hasBoth() && isDifference(pair_.state);
        if (folds) {
            extendRun(part);
        } else {
            endRun();
        }
        if (!folds || isDiffItemOpen(request_.folding, runId(), false)) {
            keep({pair_.number, part.number, DiffItemKind::Blocks},
                 {.part = part, .hasHeading = differs && !followsDifferentRecord_});
        }
        followsDifferentRecord_ = differs && isRecord;
    }

    Items take()
    {
        endRun();
        before_.merge(after_);
        return std::move(before_);
    }

private:
    DiffItemId runId() const
    {
        return {pair_.number, open_.part.number, open_.part.hasBoth() ? DiffItemKind::Fold : DiffItemKind::Range};
    }

    void extendRun(const DiffPart& part)
    {
        const std::size_t side = part.spans[kLeftSide] ? kLeftSide : kRightSide;
        const std::optional<std::size_t> onlyOn = part.hasBoth() ? std::nullopt : std::optional(side);
        if (!open_.run || open_.run->onlyOn != onlyOn) {
            endRun();
            open_ = {.part = part, .run = DiffRecordRun{.onlyOn = onlyOn, .offsets = {.first = *part.offset}}};
        }
        open_.run->offsets.last = *part.offset;
        open_.run->bytes += part.spans[side]->size();
        ++open_.run->records;
    }

    void endRun()
    {
        if (open_.run) {
            keep(runId(), open_);
            open_.run.reset();
        }
    }

    void keep(const DiffItemId& id, const ListedDiffItem& item)
    {
        (id < request_.anchor ? before_ : after_).emplace(id, item);
        if (before_.size() > request_.itemsBefore) {
            before_.erase(before_.begin());
        }
        if (after_.size() > request_.itemsAfter) {
            after_.erase(std::prev(after_.end()));
        }
    }

    const DiffPair& pair_;
    const DiffRowsRequest& request_;
    Items before_;
    Items after_;
    ListedDiffItem open_; // the run that is being added
    bool followsDifferentRecord_ = false;
};

class DiffItemMaker {
public:
    DiffItemMaker(const DiffInput& input, const DiffPair& pair, const PairParts& parts, const InternalDecoder& decoder,
                  const DiffFolding& folding)
        : input_(input)
        , pair_(pair)
        , parts_(parts)
        , decoder_(decoder)
        , folding_(folding)
    {
    }

    bool isBatchOpen() const
    {
        return isDiffItemOpen(folding_, {pair_.number, 1, DiffItemKind::Blocks},
                              pair_.hasBoth() && isDifference(pair_.state));
    }

    void append(std::vector<DiffItem>& items, const DiffItemId& id, const ListedDiffItem& listed) const
    {
        const DiffPart& part = listed.part;
        DiffItem item = blankDiffItem(pair_, id.part, id.kind);
        item.isInBatch = part.number > 1;
        item.offset = part.offset ? part.offset : item.offset;
        item.canOpen = part.kind == DiffPart::Kind::Header || part.kind == DiffPart::Kind::Record;
        item.isOpen = part.kind == DiffPart::Kind::Header
                          ? isBatchOpen()
                          : isDiffItemOpen(folding_, id, part.hasBoth() && !part.isEqual);
        for (const std::size_t side : kBothSides) {
            item.files[side] = part.spans[side] ? item.files[side] : std::nullopt;
        }

        if (listed.run) {
            wordRecordRun(item, input_, *listed.run);
        } else if (const FieldDifference difference = fillBlocks(item, part);
                   listed.hasHeading && difference.fields > 0) {
            DiffItem& heading = items.emplace_back(blankDiffItem(pair_, id.part, DiffItemKind::Heading));
            heading.offset = item.offset;
            heading.headline = fieldDifferenceText(item.title, difference);
            heading.note = pairConsequenceText(input_, pair_, difference);
        }
        items.push_back(std::move(item));
    }

private:
    Bytes originOf(const DiffPart& part, std::size_t side) const
    {
        return part.isInStream ? parts_.streamOrigin(side) : parts_.file(side).bytes();
    }

    FieldDifference fillBlocks(DiffItem& item, const DiffPart& part) const
    {
        for (const std::size_t side : kBothSides) {
            if (part.spans[side]) {
                item.blocks[side] = blockOf(part, side, item.isOpen);
            }
        }
        const std::size_t leading = pair_.leadingSide();
        item.title = item.blocks[item.blocks[leading] ? leading : oppositeOf(leading)]->title;
        if (part.kind == DiffPart::Kind::Record && !item.isOpen) {
            return {};
        }

        const BlockOrigins origins = {originOf(part, kLeftSide), originOf(part, kRightSide)};
        if (parts_.isByPosition() && part.hasBoth() && item.canOpen) {
            borrowFields(item.blocks, origins, leading);
        }
        const auto more = folding_.moreRows.find(item.id);
        PairLayout layout{.moreRows = more != folding_.moreRows.end() ? more->second : 0, .compares = !part.isEqual};
        if (part.kind == DiffPart::Kind::Header) {
            describeBatches(item);
            if (layout.moreRows == 0) {
                layout.fields = item.isOpen ? PairLayout::Fields::OffsetAndCrc : PairLayout::Fields::OffsetAlone;
            }
        }
        return layOutSideBySide(item.blocks, origins, layout);
    }

    void describeBatches(DiffItem& item) const
    {
        if (pair_.offsets) {
            item.title = batchTitleText(pair_.offsets->first);
            item.subtitle = {{TR_N("%n records"), "%n record"}, {}, pair_.records};
        }
        for (const std::size_t side : kBothSides) {
            if (!item.blocks[side]) {
                continue;
            }
            const DiffUnit& unit = *pair_.units[side];
            const BatchHeader& header = *parts_.header(side);
            ByteBlock& block = *item.blocks[side];
            const TextArg codec = header.codec() == CodecId::None ? arg::text(sentence(TR("uncompressed")))
                                                                  : arg::name(std::string(codecName(header.codec())));
            block.note = sentence(TR("%1, %2 bytes"), {codec, arg::count(static_cast<std::int64_t>(header.size))});

            if (unit.isCorrupt && unit.batch) {
                const std::uint32_t computed =
                    computeBatchCrc(parts_.file(side).bytes(unit.span.from, header.size), unit.batch->magic);
                if (computed != unit.batch->crc) {
                    item.crcNotes[side] = sentence(TR("computed %1"), {arg::hex32(computed)});
                }
            }
            for (ByteField& each : block.fields) {
                each.field.damaged = each.field.spec->kind == FieldKind::Crc && !item.crcNotes[side].empty();
            }
        }
    }

    BlockState stateOf(const DiffUnit& unit) const
    {
        if (!unit.isCorrupt) {
            return BlockState::CrcValid;
        }
        return !unit.batch && unit.span.size() < pair_.leadingUnit().span.size() ? BlockState::Incomplete
                                                                                 : BlockState::Corrupt;
    }

    ByteBlock blockOf(const DiffPart& part, std::size_t side, bool isOpen) const
    {
        const DiffUnit& unit = *pair_.units[side];
        const ByteSpan span = *part.spans[side];
        const Offset segment = input_.sides[side].files[unit.file].base;
        ByteRowsRequest request{.shape = kDiffRowShape};
        if (isOpen) {
            request.folding.openUnits.insert({segment, unit.span.from});
        }
        // The end of the unit bounds what a wrong length makes the field tree read.
        const BlockMaker maker({request, parts_.file(side).prefix(unit.span.to), segment, unit.span.from}, decoder_,
                               request.filter);
        const auto source = std::make_shared<const RecordSource>(RecordSource{
            .bytes = originOf(part, side), .batch = {.header = parts_.header(side).value_or(BatchHeader())}});

        switch (part.kind) {
        case DiffPart::Kind::Header:
            return maker.blockOf({.what = part::Header{span, source->batch, stateOf(unit)}});
        case DiffPart::Kind::Compressed:
            return maker.blockOf({.what = part::Compressed{span, source->batch.header}});
        case DiffPart::Kind::Record:
            return maker.blockOf({.what = part::OneRecord{source, {span.from, span.size(), *part.offset}}});
        case DiffPart::Kind::Entry:
            return entryBlock(unit, source->bytes);
        case DiffPart::Kind::Opaque:
            break;
        }
        return maker.blockOf({.what = part::Undecodable{source, span}});
    }

    ByteBlock entryBlock(const DiffUnit& unit, Bytes file) const
    {
        const ByteSpan span = unit.span;
        const auto number = static_cast<std::int64_t>(unit.number);
        ByteBlock block{
            .id = {.place = {.pos = span.from}}, .unit = span.from, .pos = span.from, .length = span.size()};
        if (hasLinesOfText(input_.kind)) {
            block.title = sentence(TR("Line %1"), {arg::count(number + 1)});
            block.fields = {opaqueBytesField(kDiffLineSpec, file, span)};
            return block;
        }

        const std::int64_t entry = input_.kind == FileKind::ProducerSnapshot ? number - 1 : number;
        block.title = entry < 0 ? sentence(TR("File header")) : sentence(TR("Entry %1"), {arg::count(entry)});
        FieldBuilder builder(file.subspan(span.from, span.size()), span.from);
        readFields(builder, entryLayoutAt(input_.kind, span.from));
        builder.rest(kUnparsedSpec);
        block.fields = formatFields(builder.group(kUnparsedSpec));
        return block;
    }

    const DiffInput& input_;
    const DiffPair& pair_;
    const PairParts& parts_;
    const InternalDecoder& decoder_;
    const DiffFolding& folding_;
};

DiffItem headingWithoutBytes(const DiffPair& pair, const char* headline)
{
    DiffItem heading = blankDiffItem(pair, 1, DiffItemKind::Heading);
    heading.headline = sentence(headline);
    heading.note = pair.offsets ? offsetRangeText(pair.offsets->first, pair.offsets->last) : Text();
    return heading;
}

} // namespace

DiffItem blankDiffItem(const DiffPair& pair, std::uint64_t part, DiffItemKind kind)
{
    DiffItem item{.id = {pair.number, part, kind}, .state = pair.state, .provenSide = pair.provenSide};
    item.offset = pair.offsets ? std::optional(pair.offsets->first) : std::nullopt;
    for (const std::size_t side : kBothSides) {
        item.files[side] = pair.units[side] ? std::optional(pair.units[side]->file) : std::nullopt;
    }
    return item;
}

bool isDiffItemOpen(const DiffFolding& folding, const DiffItemId& id, bool byDefault)
{
    const auto chosen = folding.isOpen.find(id);
    return chosen != folding.isOpen.end() ? chosen->second : byDefault;
}

std::vector<DiffItem> itemsOfPair(const DiffInput& input, const DiffPair& pair, const InternalDecoder& decoder,
                                  const DiffRowsRequest& request, const RunContext& context)
{
    if (pair.state == PairState::ReadError) {
        return {headingWithoutBytes(pair, TR("A read error prevents the comparison of these bytes."))};
    }
    PairParts parts(input, pair);
    if (!parts.isReadable()) {
        return {headingWithoutBytes(pair, TR("The file changed while it was read."))};
    }

    const DiffItemMaker maker(input, pair, parts, decoder, request.folding);
    DiffItemList list(pair, request);
    if (const std::optional<DiffPart> header = parts.headerPart(); header && !maker.isBatchOpen()) {
        list.add(*header);
    } else {
        parts.forEach([&list](const DiffPart& part) { list.add(part); }, context);
    }

    std::vector<DiffItem> items;
    for (const auto& [id, listed] : list.take()) {
        maker.append(items, id, listed);
    }
    return items;
}

} // namespace core
