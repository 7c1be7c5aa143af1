#include "core/records/compare/diff_reader.h"

#include <algorithm>
#include <cstring>

#include "core/format/index_layout.h"
#include "core/storage/segment/batch_finder.h"

namespace core {

bool isEqualBytes(Bytes a, Bytes b)
{
    return a.size() == b.size() && (a.empty() || std::memcmp(a.data(), b.data(), a.size()) == 0);
}

bool hasLinesOfText(FileKind kind)
{
    return kind == FileKind::LeaderEpochCheckpoint || kind == FileKind::PartitionMetadata ||
           kind == FileKind::QuorumState || isRootFile(kind);
}

std::span<const FieldSpec> entryLayoutAt(FileKind kind, std::uint64_t pos)
{
    using Layout = std::span<const FieldSpec>;
    switch (kind) {
    case FileKind::OffsetIndex:
        return kOffsetIndexEntry;
    case FileKind::TimeIndex:
        return kTimeIndexEntry;
    case FileKind::TxnIndex:
        return kTxnIndexEntry;
    case FileKind::ProducerSnapshot:
        return pos == 0 ? Layout(kSnapshotHeader) : Layout(kSnapshotEntry);
    default:
        return {};
    }
}

DiffReader::DiffReader(const DiffSide& side, const DiffSpot& spot, const RunContext& context)
    : side_(side)
    , context_(context)
    , spot_(spot)
{
}

DiffReader::~DiffReader()
{
    file_.giveBack(0, file_.size());
}

void DiffReader::openCurrent()
{
    file_.giveBack(0, file_.size());
    const DiffFile& wanted = side_.files[spot_.file];
    const Result<FileContent> content = wanted.open();
    if (!content) {
        failure_ = failure_.value_or(content.error());
        spot_.followsUnreadableFile = true;
    }
    // What a running broker appends must not change what a later read finds.
    file_ = content ? content.value().prefix(wanted.size) : FileContent();
    if (spot_.pos == 0) {
        file_.expectScan();
    }
    opened_ = spot_.file;
    behind_ = PagesBehind(file_, spot_.pos);
    checksums_.emplace(file_, context_);
    damageEnd_ = 0;
    zerosEnd_ = 0;
}

FileContent DiffReader::laterFile(std::size_t distance) const
{
    if (spot_.file + distance >= side_.files.size()) {
        return {};
    }
    const DiffFile& wanted = side_.files[spot_.file + distance];
    const Result<FileContent> content = wanted.open();
    return content ? content.value().prefix(wanted.size) : FileContent();
}

bool DiffReader::isAtPreallocatedEnd()
{
    const bool isActiveSegment = side_.partition != nullptr && spot_.file + 1 == side_.files.size();
    if (!isActiveSegment || spot_.pos < zerosEnd_ || frameAt(file_.bytes(), spot_.pos).state != Frame::State::BadSize) {
        return false;
    }
    zerosEnd_ = zeroRunAround(file_, spot_.pos, spot_.pos, file_.size(), context_).to;
    return zerosEnd_ == file_.size() && !file_.hasUnreadable({spot_.pos, zerosEnd_});
}

bool DiffReader::hasMore()
{
    for (; spot_.file < side_.files.size(); ++spot_.file, spot_.pos = 0) {
        if (opened_ != spot_.file) {
            openCurrent();
        }
        if (spot_.pos < file_.size() && !isAtPreallocatedEnd()) {
            return true;
        }
    }
    return false;
}

bool DiffReader::hasValidChecksum(const BatchHeader& header)
{
    if (header.magic < 0 || header.magic > 2) {
        return false;
    }
    const bool isValid = checksums_->compute(spot_.pos, header.size, header.magic) == header.crc;
    if (!isValid) {
        checksums_->wasWrong(header.size);
    }
    return isValid;
}

std::uint64_t DiffReader::endOfDamage()
{
    if (damageEnd_ <= spot_.pos) {
        const FoundBatch found = BatchFinder(file_, *checksums_, context_).find(spot_.pos + 1, file_.size(), {});
        const bool isFound = found.state == FoundBatch::State::Found;
        damageEnd_ = isFound ? static_cast<std::uint64_t>(found.header.pos.value) : file_.size();
    }
    return damageEnd_;
}

DiffUnit DiffReader::corruptUnit(std::uint64_t size) const
{
    DiffUnit unit{.file = spot_.file, .span = {spot_.pos, spot_.pos + size}, .number = spot_.units};
    if (const auto header = readBatchHeader(file_.bytes(), spot_.pos); header && header->size == size) {
        unit.batch = header;
    }
    unit.isUnreadable = file_.hasUnreadable(unit.span);
    unit.isCorrupt = !unit.isUnreadable;
    return unit;
}

LogFront DiffReader::logFront()
{
    if (front_) {
        return *front_;
    }
    LogFront& front = front_.emplace();
    const std::optional<BatchHeader> header = readBatchHeader(file_.bytes(), spot_.pos);
    if (header && hasValidChecksum(*header)) {
        front.unit = {.file = spot_.file, .span = {spot_.pos, header->end()}, .number = spot_.units, .batch = header};
    } else {
        front.unit = corruptUnit(endOfDamage() - spot_.pos);
    }

    if (const std::optional<BatchHeader> next = readBatchHeader(file_.bytes(), front.unit.span.to)) {
        front.nextBase = next->baseOffset;
    } else if (spot_.file + 1 < side_.files.size()) {
        front.nextBase = side_.files[spot_.file + 1].base;
    }

    // No CRC covers the base offset. It is too high if the batch would fit before the next one, but does not.
    if (front.unit.isValidBatch()) {
        const bool isTooLow = header->baseOffset < spot_.expected;
        const bool wouldFit = spot_.expected + header->lastOffsetDelta < front.nextBase;
        front.isInOrder = !isTooLow && !(wouldFit && header->lastOffset >= front.nextBase);
    }
    return front;
}

DiffUnit DiffReader::entryAt(FileKind kind, std::uint64_t pos) const
{
    constexpr std::uint64_t kLongestLine = 4096;
    constexpr std::uint64_t kBytesWithoutStructure = 64;

    std::uint64_t size = 0;
    for (const FieldSpec& field : entryLayoutAt(kind, pos)) {
        size += fixedSize(field.type);
    }
    if (hasLinesOfText(kind)) {
        size = std::min<std::uint64_t>(textOf(file_.bytes(pos, kLongestLine)).find('\n'), kLongestLine) + 1;
    } else if (size == 0) {
        size = kBytesWithoutStructure;
    }
    return {.file = spot_.file, .span = {pos, std::min(pos + size, file_.size())}, .number = spot_.units};
}

void DiffReader::pass(std::uint64_t bytes, std::uint64_t units, std::optional<Offset> expected, bool isDamage)
{
    spot_.pos += bytes;
    spot_.units += units;
    spot_.expected = expected.value_or(spot_.expected);
    spot_.followsDamage = isDamage;
    spot_.followsUnreadableFile = false;
    front_.reset();
    behind_.reached(spot_.pos);
}

} // namespace core
