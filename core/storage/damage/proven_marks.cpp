#include "core/storage/damage/proven_marks.h"

#include <algorithm>

#include "core/format/batch_layout.h"
#include "core/format/field_builder.h"
#include "core/format/record_fields.h"
#include "core/storage/segment/batch_finder.h"
#include "core/storage/segment/damage_parts.h"

namespace core {

namespace {

constexpr FieldSpec kUnreadableSpec{
    "unreadable",
    FieldType::Raw,
    kAfterPrevious,
    FieldKind::Unparsed,
    "",
    TR("Bytes that cannot be decoded. The corruption lies in them or before them. Choose Bytes to see what is known."),
    ""};

void unmarkUnreadableBytes(Field& field)
{
    if (field.spec == &kDamagedSpec) {
        field.spec = &kUnreadableSpec;
        field.damaged = false;
    }
    std::ranges::for_each(field.children, unmarkUnreadableBytes);
}

/// The pieces of a leaf before, in and after the zeros that overlap it.
void appendPiecesOfLeaf(std::vector<Field>& pieces, const Field& leaf, std::span<const ByteSpan> zeros)
{
    std::uint64_t pos = leaf.pos;
    const auto keepUpTo = [&](std::uint64_t end) {
        if (pos < end) {
            // Only the beginning of a field can be read as that field. Unparsed records can still be asked for.
            const FieldSpec* const spec = pos == leaf.pos || leaf.spec == &kUnparsedSpec ? leaf.spec : &kUnreadableSpec;
            pieces.push_back({.spec = spec, .pos = pos, .length = end - pos, .payload = leaf.payload});
        }
    };

    for (const ByteSpan& run : zeros) {
        const ByteSpan inside{std::max(run.from, leaf.pos), std::min(run.to, leaf.end())};
        keepUpTo(inside.from);
        pieces.push_back({.spec = &partSpec(DamagePart::Kind::Zeros),
                          .pos = inside.from,
                          .length = inside.size(),
                          .note = sentence(TR("%1 bytes of zeros at position %2"),
                                           {arg::count(static_cast<std::int64_t>(run.size())),
                                            arg::byte(static_cast<std::int64_t>(run.from))}),
                          .damaged = true});
        pos = inside.to;
    }
    keepUpTo(leaf.end());
}

} // namespace

bool failsCrc(const Field& entry)
{
    return std::ranges::any_of(entry.children,
                               [](const Field& field) { return field.damaged && field.spec->kind == FieldKind::Crc; });
}

void dropUnprovenMarks(Field& entry, Bytes log)
{
    unmarkUnreadableBytes(entry);

    // A wrong magic byte selects the wrong format, whose later fields lie elsewhere. In a log that begins with an old
    // message, even a 2 can be wrong.
    const std::optional<BatchHeader> first = wholeEntryAt(log, 0);
    const bool beginsWithOldMessage = first && first->isLegacy();

    const std::optional<BatchHeader> header = wholeEntryAt(log, entry.pos);
    for (Field& field : entry.children) {
        // The tree of a beginning has too few bytes for its length, and for its CRC. The file may have them all.
        const bool isFittingLength = header && field.pos == entry.pos + at(kBatchV2, "batchLength");
        const bool mayBeMisplaced = field.pos > entry.pos + kMagicAt &&
                                    (beginsWithOldMessage || log[entry.pos + kMagicAt] != std::byte{2}) &&
                                    field.spec->kind != FieldKind::Crc;

        if (field.damaged && (isFittingLength || mayBeMisplaced)) {
            field.damaged = false;
            field.note = {};
        } else if (header && field.spec->kind == FieldKind::Crc && field.note.empty()) {
            noteCrc(&field, log.subspan(entry.pos, header->size), header->magic);
        }
    }
}

void markZeros(Field& tree, std::span<const ByteSpan> zeros)
{
    std::vector<Field> children;
    for (Field& child : tree.children) {
        const std::span<const ByteSpan> fromChild(std::ranges::upper_bound(zeros, child.pos, {}, &ByteSpan::to),
                                                  zeros.end());
        const std::span<const ByteSpan> inChild(fromChild.begin(),
                                                std::ranges::lower_bound(fromChild, child.end(), {}, &ByteSpan::from));

        // Numbers are too short to be divided.
        const bool isBytes = child.children.empty() && child.length > kLogOverhead;
        if (isBytes && !child.damaged && !inChild.empty()) {
            appendPiecesOfLeaf(children, child, inChild);
        } else {
            markZeros(child, inChild);
            children.push_back(std::move(child));
        }
    }
    tree.children = std::move(children);
}

} // namespace core
