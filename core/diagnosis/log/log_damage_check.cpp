// Bytes of a log that are no batch, and batches that fail their checksum.

#include <algorithm>
#include <array>
#include <utility>

#include "core/base/pieces.h"
#include "core/diagnosis/log/log_checks.h"
#include "core/diagnosis/log/log_damage.h"
#include "core/diagnosis/log/wrong_bytes_total.h"
#include "core/diagnosis/offsets/witnesses.h"
#include "core/format/batch_layout.h"
#include "core/format/inner_message.h"
#include "core/storage/damage/bit_flip.h"
#include "core/storage/damage/copied_sectors.h"
#include "core/storage/damage/misdirected.h"
#include "core/storage/damage/valid_sample.h"
#include "core/storage/segment/ranged_walk.h"
#include "core/storage/settings/setting_value.h"

namespace core {

namespace {

constexpr std::size_t kDamageKindCount = 6;
constexpr std::size_t kLengthAt = at(kBatchV2, "batchLength");
constexpr std::size_t kMostRangesSearchedForCopies = 8; // of a segment
constexpr std::size_t kSmallTail = 17; // bytes that the framing rules take for the end of the data

struct RangeFault {
    PlaceList places;
    DamagedRange first;
    std::optional<WholeButLength> whole; // of the first
    std::uint64_t bytes = 0;
    WrongBytesTotal wrong;
    std::int64_t offsetsInside = 0; // between the valid batches around each place
    void add(const DamagedRange& range)
    {
        if (places.empty()) {
            first = range;
        }
        bytes += range.bytes;
        places.add({static_cast<std::uint64_t>(range.from.value), range.bytes, range.expected});
    }

    /// A place has its offset from the batch before it. After a misplaced batch, that would mark intact records.
    void forgetOffsetAt(std::uint64_t pos)
    {
        if (const auto place = std::ranges::find(places.first, pos, &FindingPlace::filePos);
            place != places.first.end()) {
            place->offset.reset();
        }
    }
};

struct BatchFault {
    PlaceList places;
    WalkedBatch first;
    WrongBytesTotal wrong;
    std::optional<Offset> next; // base offset of the good batch behind the first one
    void add(const WalkedBatch& batch, std::uint64_t from, std::uint64_t length, Offset firstOffset)
    {
        if (places.empty()) {
            first = batch;
        }
        places.add({from, length, firstOffset});
    }
};

/// Records between two offsets, when that is a sane number.
std::optional<std::int64_t> countBetween(const std::optional<Offset>& from, const std::optional<Offset>& to)
{
    if (!from || !to || *to <= *from) {
        return std::nullopt;
    }
    const std::int64_t count = *to - *from;
    return count > 0 ? std::optional(count) : std::nullopt;
}

void addProofOfMisdirection(FindingDraft& finding, const MisdirectedBatches& batches,
                            std::span<const WrongBytes> copies, Offset logEnd)
{
    const auto copy = std::ranges::find_if(copies, [&batches](const WrongBytes& each) {
        return each.bytes.overlaps({batches.pos, batches.end});
    });
    if (copy != copies.end() && !batches.mayBeOwn) {
        WrongBytesTotal total;
        total.add({*copy});
        total.addFactsTo(finding.variant("copied-sectors"));
        return;
    }

    switch (batches.proof) {
    case MisdirectedBatches::Proof::Original:
        addSourceFacts(finding, batches.original);
        if (batches.mayBeOwn) {
            finding.variant("may-be-own");
        }
        break;
    case MisdirectedBatches::Proof::BeyondClosedLog:
        finding.variant("beyond-end").fact("logEnd", logEnd);
        break;
    case MisdirectedBatches::Proof::LowerOffsetsFollow:
        finding.variant("too-high");
        break;
    }
}

class LogDamageCheck : public BatchCheck<LogDamageCheck> {
public:
    LogDamageCheck(CheckContext& context, const RunContext& run)
        : context_(context)
        , run_(run)
        , misdirected_(context.partition(), checkpointedEnd(context.partition()), run)
    {
    }

    void startSegment(const Segment& segment) override
    {
        at_ = {};
        at_.segment = &segment;
        at_.nextOffset = segment.base;
    }
    void plainRun(const PlainRun& plain) override
    {
        batch(plain.first(), true);
        batch(plain.last(), true);
    }

    void batch(const WalkedBatch& batch, bool inSequence);
    void damage(const DamagedRange& range) override;
    void endSegment(const WalkSummary& summary) override;
    void unreadable(const Segment& segment) override { misdirected_.endSegment(segment); }

private:
    struct State {
        const Segment* segment = nullptr;
        std::optional<FileContent> log;          // opened when there is something to look at
        std::array<RangeFault, kDamageKindCount> ranges{}; // by DamageKind
        RangeFault lengthOnly;                   // a batch of which the length field alone is wrong
        RangeFault garbageAtEnd;
        RangeFault textAtEnd;
        RangeFault textInside;
        BatchFault badCrc;
        BatchFault badMagic;
        std::vector<HeaderPatch> magicPatches;
        std::vector<HeaderPatch> lengthPatches;
        std::vector<ByteSpan> mayBeCopies;
        std::uint64_t lastGood = 0; // where the last batch with a valid checksum ends
        Offset nextOffset = {};     // after that batch, or the base offset of the segment
    };

    const FileContent& file();
    Bytes log() { return file().bytes(); }
    RangeFault& faultFor(const DamagedRange& range, bool hasZeros);
    void addRange(RangeFault& fault, const DamagedRange& range) const;
    bool offsetsCountRecords(const RangeFault& fault);
    RangeFault& faultOf(DamageKind kind) { return at_.ranges.at(static_cast<std::size_t>(kind)); }
    void reportTorn(RangeFault& fault);
    bool isPreallocatedSpace(const DamagedRange& tail) const;
    void reportZeroTail(RangeFault& fault);
    void reportZeroHole(RangeFault& fault);
    void reportHeader(const char* id, RangeFault& fault, bool lengthOnly);
    void reportGarbage(RangeFault& fault);
    void reportText(const char* id, RangeFault& fault);
    bool displacesOffsets(const RangeFault& fault) const;
    Bytes bytesOf(const DamagedRange& range);
    void noteForCopySearch(ByteSpan corrupt);
    std::vector<WrongBytes> findCopies(std::span<const MisdirectedBatches> misplaced);
    void reportMisdirected(std::span<const MisdirectedBatches> all, std::span<const WrongBytes> copies);
    void reportBadCrc();
    void reportBadMagic();
    bool losesWithNext(const RangeFault& fault) const;
    FindingDraft rangeFinding(const char* id, Severity severity, RangeFault& fault);
    void addLost(const RangeFault& fault, FindingDraft& finding) const;
    FindingDraft draft(const char* id, Severity severity) const { return context_.draft(id, severity, *at_.segment); }
    const char* recoveryAt(FilePos pos) const
    {
        return recoveryVariant(context_, *at_.segment, at_.lastGood > static_cast<std::uint64_t>(pos.value));
    }

    CheckContext& context_;
    const RunContext& run_;
    MisdirectedFinder misdirected_;
    State at_;
};

const FileContent& LogDamageCheck::file()
{
    if (!at_.log) {
        const FileContent* const walked = context_.walkedSegment().log;
        at_.log = walked != nullptr && walked->size() > 0
                      ? *walked
                      : context_.open(at_.segment->log.name).value_or(FileContent{});
    }
    return *at_.log;
}

/// Empty if the file has shrunk since it was walked.
Bytes LogDamageCheck::bytesOf(const DamagedRange& range)
{
    const Bytes all = log();
    return range.end() > all.size() ? Bytes() : all.subspan(static_cast<std::size_t>(range.from.value), range.bytes);
}

void LogDamageCheck::batch(const WalkedBatch& batch, bool)
{
    const BatchHeader& header = batch.header;
    const bool oddMagic = header.magic < 0 || header.magic > 2;
    const auto pos = static_cast<std::uint64_t>(header.pos.value);
    misdirected_.take(batch);
    if (batch.crcValid() && !oddMagic) {
        if (!at_.badCrc.places.empty() && !at_.badCrc.next) {
            at_.badCrc.next = header.baseOffset;
        }
        at_.lastGood = header.end();
        at_.nextOffset = header.nextOffset();
        return;
    }
    // Without its magic byte a batch is taken for a message of another format, or its records are unreadable.
    if (batch.crcValid() || (header.magic != 2 && isV2ButMagic(log(), header))) {
        at_.badMagic.add(batch, pos + kMagicAt, 1, header.baseOffset);
        if (at_.magicPatches.size() < kMostPlaces) {
            at_.magicPatches.push_back({pos + kMagicAt, 1, header.magic, 2});
        }
        return;
    }
    // A compressed message of format 0 or 1 only names its last offset. It begins where the batch before it ends.
    const bool beginsAtNextOffset = isWrapper(header) && pos == at_.lastGood && at_.nextOffset < header.baseOffset;
    at_.badCrc.add(batch, pos, header.size, beginsAtNextOffset ? at_.nextOffset : header.baseOffset);

    // The search for a flipped bit is slow. It is only needed to clear the first bytes that look overwritten.
    const ByteSpan bytes{pos, header.end()};
    std::vector<WrongBytes> wrong = findOverwrittenBytes(file(), bytes, run_);
    if (!wrong.empty() && at_.badCrc.wrong.empty()) {
        wrong = findWrongBytes(file(), bytes, run_);
    }
    at_.badCrc.wrong.add(wrong);
    noteForCopySearch(bytes);
}

void LogDamageCheck::damage(const DamagedRange& range)
{
    misdirected_.take(range);
    if (range.kind == DamageKind::Unreadable) { // reading_check.cpp reports it
        return;
    }
    // The broker takes four letters for the length of a batch, but no write of its own leaves text here.
    if (range.isText) {
        addRange(range.atEnd ? at_.textAtEnd : at_.textInside, range);
        return;
    }

    // Preallocated space can be huge, and the walk has seen that it is all zeros.
    const ByteSpan bytes{static_cast<std::uint64_t>(range.from.value), range.end()};
    const bool isOnlyZeros = range.zeroBytes == range.bytes;
    const std::vector<WrongBytes> wrong = isOnlyZeros ? std::vector{WrongBytes{WrongBytes::Kind::Zeros, bytes}}
                                                      : findOverwrittenBytes(file(), bytes, run_);
    const bool hasZeros = std::ranges::count(wrong, WrongBytes::Kind::Zeros, &WrongBytes::kind) > 0;

    // A wrong length can also lead the walk into the zeros of a padded value.
    const bool isExplainedByZeros = range.zeroBytes > 0 && hasZeros;
    if (!isExplainedByZeros && range.bytes > kSmallTail) {
        if (const std::optional<WholeButLength> whole = wholeButLength(log(), range)) {
            if (at_.lengthOnly.places.empty()) {
                at_.lengthOnly.whole = whole;
            }
            if (at_.lengthPatches.size() < kMostPlaces) {
                at_.lengthPatches.push_back({static_cast<std::uint64_t>(range.from.value) + kLengthAt,
                                             fixedSize(FieldType::Int32), range.sizeField, whole->rightLength});
            }
            at_.lengthOnly.add(range);
            return;
        }
    }

    RangeFault& fault = faultFor(range, hasZeros);
    fault.wrong.add(wrong);
    addRange(fault, range);
    if (!hasZeros) {
        noteForCopySearch(bytes);
    }
}

void LogDamageCheck::noteForCopySearch(ByteSpan corrupt)
{
    if (at_.mayBeCopies.size() < kMostRangesSearchedForCopies) {
        at_.mayBeCopies.push_back(corrupt);
    }
}

/// A check reads each file once, so it searches only a segment that is still in memory after its walk. The window and
/// the report search further.
std::vector<WrongBytes> LogDamageCheck::findCopies(std::span<const MisdirectedBatches> misplaced)
{
    if (at_.mayBeCopies.empty()) {
        return {};
    }
    CopySearch search(context_.partition());
    for (const ByteSpan corrupt : at_.mayBeCopies) {
        search.addRange(*at_.segment, file(), corrupt, run_);
    }
    for (const MisdirectedBatches& batches : misplaced) {
        if (batches.proof == MisdirectedBatches::Proof::Original && !batches.mayBeOwn) {
            search.followOriginal(batches.original, run_);
        }
    }
    search.followHeaders(run_.withoutProgress());
    if (file().size() <= kGiveBackWalkedBytes) {
        search.searchOwnFiles(run_);
    }
    return search.copies().empty() ? std::vector<WrongBytes>() : search.copies().begin()->second;
}

RangeFault& LogDamageCheck::faultFor(const DamagedRange& range, bool hasZeros)
{
    if (range.kind == DamageKind::TornTail || range.kind == DamageKind::ZeroTail) {
        return faultOf(range.kind);
    }
    if (range.atEnd) {
        return at_.garbageAtEnd;
    }
    // The framing leads nowhere, and valid batches follow.
    const bool isUnexplained = range.kind == DamageKind::Garbage || (range.kind == DamageKind::ZeroHole && !hasZeros);
    return faultOf(isUnexplained ? DamageKind::LengthInvalid : range.kind);
}

void LogDamageCheck::addRange(RangeFault& fault, const DamagedRange& range) const
{
    fault.add(range);
    const std::int64_t offsets = countBetween(range.expected.value_or(at_.segment->base), range.nextGood).value_or(0);
    fault.offsetsInside += std::min(offsets, INT64_MAX - fault.offsetsInside);
}

bool LogDamageCheck::offsetsCountRecords(const RangeFault& fault)
{
    const ByteSpan first{static_cast<std::uint64_t>(fault.first.from.value), fault.first.end()};
    return context_.compacted() != Tri::Yes && !context_.tally().hasTransactions() &&
           sampleAround(file(), first).offsetsCountRecords();
}

void LogDamageCheck::endSegment(const WalkSummary&)
{
    const std::vector<MisdirectedBatches> misplaced = misdirected_.endSegment(*at_.segment);
    const std::vector<WrongBytes> copies = findCopies(misplaced);
    at_.badCrc.wrong.addCopies(copies, at_.badCrc.places.first);
    at_.garbageAtEnd.wrong.addCopies(copies, at_.garbageAtEnd.places.first);
    for (RangeFault& fault : at_.ranges) {
        fault.wrong.addCopies(copies, fault.places.first);
    }

    reportMisdirected(misplaced, copies);
    reportBadCrc();
    reportBadMagic();
    if (!at_.lengthOnly.places.empty()) {
        const bool huge = at_.lengthOnly.first.sizeField > at_.lengthOnly.whole->rightLength;
        reportHeader(huge ? "batch-length-huge" : "batch-length-invalid", at_.lengthOnly, true);
    }
    reportHeader("batch-length-invalid", faultOf(DamageKind::LengthInvalid), false);
    reportHeader("batch-length-huge", faultOf(DamageKind::LengthHuge), false);
    reportZeroHole(faultOf(DamageKind::ZeroHole));
    reportTorn(faultOf(DamageKind::TornTail));
    reportZeroTail(faultOf(DamageKind::ZeroTail));
    reportGarbage(at_.garbageAtEnd);
    reportText("batch-length-huge", at_.textInside);
    reportText("log-garbage-after-good", at_.textAtEnd);
}

FindingDraft LogDamageCheck::rangeFinding(const char* id, Severity severity, RangeFault& fault)
{
    FindingDraft finding = draft(id, severity);
    finding.fact("from", fault.first.from).fact("bytes", fault.bytes);
    if (fault.first.expected) {
        finding.fact("expectedOffset", *fault.first.expected);
    }
    if (fault.first.nextGood) {
        finding.fact("nextGoodPosition", fault.first.end()).fact("nextGoodOffset", *fault.first.nextGood);
    }
    addPlaces(finding, fault.places);
    finding.variant(recoveryAt(fault.first.from));
    return finding;
}

/// Offsets between the last good batch and what is known to come next.
void LogDamageCheck::addLost(const RangeFault& fault, FindingDraft& finding) const
{
    const Offset from = fault.first.expected.value_or(at_.segment->base);
    if (fault.offsetsInside > 0) {
        finding.fact("lostOffsets", fault.offsetsInside);
    } else if (fault.first.atEnd && at_.segment->nextBase) {
        if (const auto missing = countBetween(from, at_.segment->nextBase)) {
            finding.fact("lostOffsets", *missing);
        }
    } else if (fault.first.atEnd && context_.partition().highWatermark) {
        finding.fact("highWatermark", *context_.partition().highWatermark);
        if (const auto known = countBetween(from, context_.partition().highWatermark)) {
            finding.fact("lostOffsets", *known);
        }
    }
}

/// Between the bytes cut off and the next segment offsets are missing, so other replicas may hold more.
bool LogDamageCheck::losesWithNext(const RangeFault& fault) const
{
    const Offset from = fault.first.expected.value_or(at_.segment->base);
    return at_.segment->nextBase && *at_.segment->nextBase > from;
}

void LogDamageCheck::reportTorn(RangeFault& fault)
{
    if (fault.places.empty()) {
        return;
    }
    FindingDraft finding = rangeFinding("log-torn-tail", Severity::Loss, fault);
    if (fault.first.bytes <= kSmallTail) {
        finding.variant("partial-header");
    } else {
        const std::int64_t whole = static_cast<std::int64_t>(kLogOverhead) + fault.first.sizeField;
        // The message uses exact counts, because two rounded sizes can look equal.
        finding.fact("announcedBytes", whole).fact("written", fault.first.bytes).fact("declared", whole);
    }
    addLost(fault, finding);
    if (at_.segment->isActive() && context_.wasClosed() && context_.recovers(*at_.segment) == Tri::No) {
        finding.variant("appended-to");
    }
    finding.repair.automatic = at_.segment->isActive();
    if (losesWithNext(fault)) {
        finding.variant("gap-follows");
    }
    context_.report(std::move(finding));
}

/// With log.preallocate, the active segment has its full size until it is closed. The zeros are damage only if a
/// checkpoint or an index shows that batches were there.
bool LogDamageCheck::isPreallocatedSpace(const DamagedRange& tail) const
{
    // segment.bytes is often unknown, but is usually a round number, which batches rarely add up to.
    constexpr std::uint64_t kRoundSize = std::uint64_t{1} << 20;
    const Segment& segment = *at_.segment;
    const Settings& settings = context_.settings();
    const bool hasFullSize =
        segment.log.size % kRoundSize == 0 || std::cmp_equal(segment.log.size, settings.segmentBytes);
    const bool preallocates = givenFlag(settings, {"preallocate", "log.preallocate"}).value_or(hasFullSize);
    if (!preallocates || !segment.isActive() || tail.zeroBytes < tail.bytes || context_.wasClosed()) {
        return false;
    }
    const Offset end = tail.expected.value_or(segment.base);
    return checkpointedEnd(context_.partition()) <= end && indexedEnd(context_.partition(), segment) <= end;
}

void LogDamageCheck::reportZeroTail(RangeFault& fault)
{
    if (fault.places.empty()) {
        return;
    }
    if (isPreallocatedSpace(fault.first)) {
        context_.report(rangeFinding("log-zero-tail", Severity::Info, fault).variant("preallocated"));
        return;
    }
    const bool abortsStart = at_.segment->isActive() && context_.wasClosed();
    FindingDraft finding = rangeFinding("log-zero-tail", abortsStart ? Severity::Fatal : Severity::Loss, fault);
    addLost(fault, finding);
    if (fault.first.zeroBytes < fault.first.bytes) { // they begin inside a batch
        fault.wrong.blameIn(finding);
    }
    if (abortsStart) {
        finding.variant("stops-startup");
    }
    if (losesWithNext(fault)) {
        finding.variant("gap-follows");
    }
    context_.report(std::move(finding));
}

void LogDamageCheck::reportZeroHole(RangeFault& fault)
{
    if (fault.places.empty()) {
        return;
    }
    FindingDraft finding = rangeFinding("log-zero-hole", Severity::Loss, fault);
    if (fault.offsetsInside > 0) {
        finding.variant(offsetsCountRecords(fault) ? "counted" : "at-most").plural(fault.offsetsInside);
    }
    fault.wrong.addFactsTo(finding);
    addLost(fault, finding);
    context_.report(std::move(finding));
}

void LogDamageCheck::reportHeader(const char* id, RangeFault& fault, bool lengthOnly)
{
    if (fault.places.empty()) {
        return;
    }
    // A wrong length alone only stops readers. It becomes a loss where the predicted startup truncates the log.
    FindingDraft finding = rangeFinding(id, lengthOnly ? Severity::Wrong : Severity::Loss, fault);
    finding.fact("lengthField", fault.first.sizeField).fact("end", fault.first.end());
    if (lengthOnly) {
        finding.variant("length-only")
            .fact("rightLength", fault.whole->rightLength)
            .fact("baseOffset", fault.whole->baseOffset);
        setPatches(finding, std::move(at_.lengthPatches));
    } else {
        const std::int64_t declared = static_cast<std::int64_t>(kLogOverhead) + fault.first.sizeField;
        if (isCutOff(log(), fault.first)) {
            finding.variant("cut-off").fact("written", fault.first.bytes).fact("declared", declared);
            if (fault.places.count == 1) {
                finding.variant("nothing-missing");
            }
        } else {
            if (hasImpossibleLength(log(), fault.first)) {
                finding.fact("invalidLengthAt", static_cast<std::uint64_t>(fault.first.from.value) + kLengthAt);
            } else if (fault.first.kind != DamageKind::LengthHuge) {
                finding.variant("unreadable");
            }
            if (fault.places.count > 1) {
                finding.variant("several");
            }
            fault.wrong.blameIn(finding);
        }
        addLost(fault, finding);
    }
    context_.report(std::move(finding));
}

void LogDamageCheck::reportGarbage(RangeFault& fault)
{
    if (fault.places.empty()) {
        return;
    }
    FindingDraft finding = rangeFinding("log-garbage-after-good", Severity::Loss, fault);
    finding.fact("lengthField", fault.first.sizeField);
    fault.wrong.blameIn(finding);
    addLost(fault, finding);
    const bool walkedByClean = at_.segment->isActive() && context_.wasClosed() && fault.first.sizeField < kMinSizeField;
    if (walkedByClean) {
        finding.variant("stops-startup");
    }
    if (losesWithNext(fault)) {
        finding.variant("gap-follows");
    }
    context_.report(std::move(finding));
}

/// Whether the range may stand in the place of records, going by what is known to follow it.
bool LogDamageCheck::displacesOffsets(const RangeFault& fault) const
{
    const DamagedRange& range = fault.first;
    const Offset from = range.expected.value_or(at_.segment->base);
    if (!range.atEnd) {
        return fault.places.count > 1 || range.nextGood > from;
    }
    return expectedEndOf(context_.partition(), *at_.segment) > from;
}

void LogDamageCheck::reportText(const char* id, RangeFault& fault)
{
    if (fault.places.empty()) {
        return;
    }
    const bool displaces = displacesOffsets(fault);
    FindingDraft finding = rangeFinding(id, displaces ? Severity::Loss : Severity::Wrong, fault);
    addLost(fault, finding);

    // Any text can be the content of records, so none is quoted. JSON probably is, and not another program's output.
    const std::string_view text = withoutBlanks(textOf(bytesOf(fault.first)));
    finding.variant("text");
    if (text.starts_with("Dumping ")) {
        finding.variant("dump-output");
    } else if (!text.empty() && !text.starts_with('{')) {
        finding.fact("plainTextBytes", fault.first.bytes);
    }

    if (!displaces) {
        finding.variant("only-text");
    } else if (fault.first.atEnd && losesWithNext(fault)) {
        finding.variant("gap-follows");
    }
    context_.report(std::move(finding));
}

void LogDamageCheck::reportMisdirected(std::span<const MisdirectedBatches> all, std::span<const WrongBytes> copies)
{
    if (all.empty()) {
        return;
    }
    PlaceList places;
    for (const MisdirectedBatches& each : all) {
        places.add({each.pos, each.end - each.pos, std::nullopt});
        for (RangeFault& fault : at_.ranges) {
            fault.forgetOffsetAt(each.end);
        }
    }
    FindingDraft finding = draft("batch-misdirected", Severity::Loss);
    finding.fact("position", FilePos{static_cast<std::int64_t>(all.front().pos)});
    addProofOfMisdirection(finding, all.front(), copies, checkpointedEnd(context_.partition()));
    addPlaces(finding, std::move(places));
    context_.report(std::move(finding));
}

void LogDamageCheck::reportBadCrc()
{
    BatchFault& fault = at_.badCrc;
    if (fault.places.empty()) {
        return;
    }
    const WalkedBatch& first = fault.first;
    const BatchHeader& header = first.header;
    const bool recovered = context_.recovers(*at_.segment) == Tri::Yes;
    FindingDraft finding = draft("batch-crc-mismatch", recovered ? Severity::Loss : Severity::Wrong);
    finding.fact("storedCrc", header.crc)
        .fact("computedCrc", first.computedCrc)
        .fact("baseOffset", header.baseOffset)
        .fact("lastOffset", header.lastOffset)
        .fact("bytes", header.size);
    if (fault.next) {
        finding.fact("nextGoodOffset", *fault.next);
    }
    if (const std::optional<BitFlip> flip = findBitFlip(first)) {
        finding.variant("single-bit").fact("flippedByte", flip->byte).fact("flippedBit", flip->bit);
    } else if (header.size <= kLargestBitFlipSearch) {
        finding.variant("no-flipped-bit");
    }
    fault.wrong.blameIn(finding);
    finding.variant(recoveryAt(header.pos)).fact("position", header.pos);
    addPlaces(finding, std::move(fault.places));
    context_.report(std::move(finding));
}

void LogDamageCheck::reportBadMagic()
{
    BatchFault& fault = at_.badMagic;
    if (fault.places.empty()) {
        return;
    }
    const BatchHeader& header = fault.first.header;
    FindingDraft finding = draft("batch-magic-invalid", Severity::Wrong);
    finding.fact("magic", header.magic).fact("baseOffset", header.baseOffset).fact("position", header.pos);
    setPatches(finding, std::move(at_.magicPatches));
    addPlaces(finding, std::move(fault.places));
    if (header.isLegacy()) { // read as a message of magic 0 or 1, which fails its checksum
        finding.variant(recoveryAt(header.pos));
    }
    context_.report(std::move(finding));
}

} // namespace

std::unique_ptr<WalkCheck> makeLogDamageCheck(CheckContext& context, const RunContext& run)
{
    return std::make_unique<LogDamageCheck>(context, run);
}

} // namespace core
