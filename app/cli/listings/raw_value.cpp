#include "app/cli/listings/raw_value.h"

#include <cstring>

#include "app/cli/listings/listed_targets.h"
#include "app/cli/listings/record_selection.h"
#include "core/base/terminal_text.h"
#include "core/records/query/pattern.h"
#include "core/storage/damage/unverified_records.h"

namespace app {

namespace {

/// A row has these bytes, and then the value.
struct RawRowHead {
    std::int64_t offset = 0;
    bool isControl = false;
    bool isNull = false;
    bool crcValid = true;
    bool isUncommitted = false;
    bool hasOffset = true;
    friend bool operator==(const RawRowHead&, const RawRowHead&) = default;
};

RawRowHead headOfRawRow(std::string_view row)
{
    RawRowHead head;
    std::memcpy(static_cast<void*>(&head), row.data(), sizeof head);
    return head;
}

/// A carriage return by itself would let the value overwrite its own beginning.
bool isSafeForTerminal(std::string_view value)
{
    for (std::size_t pos = value.find('\r'); pos != std::string_view::npos; pos = value.find('\r', pos + 1)) {
        if (!value.substr(pos).starts_with("\r\n")) {
            return false;
        }
    }
    return !core::isBinaryData(value) && !core::hasUnicodeControls(value);
}

/// Zeros at the end of a segment are preallocated, unless offsets are known to lie in their place.
bool isUnwrittenTailOfHit(const core::PartitionDir& partition, const core::SearchHit& hit)
{
    const core::DamagedRange& range = *hit.damage;
    const core::Segment* const segment = partition.segment(hit.place.segment);
    const auto end = segment != nullptr && segment->nextBase ? segment->nextBase : partition.highWatermark;
    return range.kind == core::DamageKind::ZeroTail && range.zeroBytes == range.bytes &&
           end <= std::optional(range.expected.value_or(hit.place.segment));
}

} // namespace

std::string RawValue::rowOf(const core::SearchHit& hit)
{
    const RawRowHead head{.offset = hit.record->offset.value,
                          .isControl = hit.place.batch.isControl(),
                          .isNull = !hit.record->value,
                          .crcValid = hit.crcValid,
                          .isUncommitted = hit.place.transaction == core::TxnOutcome::Aborted ||
                                           hit.place.transaction == core::TxnOutcome::Open,
                          .hasOffset = !core::lacksOffset(hit.place.batch)};
    std::string row(sizeof head, '\0');
    std::memcpy(row.data(), &head, sizeof head);
    return row.append(core::textOf(hit.record->value.value_or(core::Bytes())));
}

void RawValue::take(std::string_view row)
{
    if (headOfRawRow(row).isControl) {
        hasControlRecord_ = true;
        return;
    }
    if (row_.empty()) {
        row_ = row;
        return;
    }

    // Each replica of a partition has the same record.
    const bool isSameRecord = headOfRawRow(row) == headOfRawRow(row_) &&
                              row.substr(sizeof(RawRowHead)) == std::string_view(row_).substr(sizeof(RawRowHead));
    hasSeveral_ = hasSeveral_ || !isSameRecord;
}

void RawValue::lookForHiddenRecords(const Target& target, bool hasRecord)
{
    const Arguments& arguments = session_.arguments();
    if ((!arguments.last && !arguments.latestPerKey) || hasSeveral_ || !hiddenRecordsNote_.empty()) {
        return;
    }

    core::OffsetRange later{.to = askedOffsetsOf(arguments).to};
    if (hasRecord && !row_.empty()) {
        later.from = std::min(headOfRawRow(row_).offset, INT64_MAX - 1) + 1;
    }
    if (later.to && later.from > later.to) {
        return;
    }
    core::MissingOffsets missing(
        target.partition, [] { return nullptr; }, session_.context());
    if (target.file.empty() && !missing.in(spanOf(later)).empty()) {
        hiddenRecordsNote_ = core::sentence(TR("A later record may be among the missing ones of %1."),
                                            {core::arg::path(target.partition.dir)});
        return;
    }

    core::PartitionDir searched = target.partition;
    searched.segments = target.segments;
    std::erase_if(searched.segments, [&later](const core::Segment& each) { return !later.meets(each); });

    const auto stopAtFirst = [&](const core::SearchHit& hit) {
        const core::BatchHeader& batch = hit.place.batch;
        const bool hidesRecords = hit.damage != nullptr
                                      ? later.meets(*hit.damage) && !isUnwrittenTailOfHit(target.partition, hit)
                                      : later.meets(batch.baseOffset.value, batch.lastOffset.value);
        if (hidesRecords) {
            hiddenRecordsNote_ =
                core::sentence(TR("Corrupt data in %1 may hide a later record. Run seglens check for details."),
                               {core::arg::path(target.partition.dir)});
        }
        return !hidesRecords;
    };
    // The search for the record has told of unreadable segments.
    std::ignore = core::searchRecords(searched, core::parseBatchFilter("corrupt").filter,
                                      session_.context().withoutProgress(), stopAtFirst);
}

void RawValue::write()
{
    if (hasSeveral_) {
        session_.failUsage(TR("--payload raw writes the value of one record, but several are selected. "
                              "Choose one with --partition and --offset, --limit 1 or --last 1."));
        return;
    }
    if (!hiddenRecordsNote_.empty()) {
        session_.note(hiddenRecordsNote_);
        session_.setResult(kExitFindings);
    }
    if (row_.empty()) {
        session_.note(hasControlRecord_ ? TR("Only a control record, such as a transaction marker, is "
                                             "selected. --read-committed leaves those out.")
                                        : TR("No records found."));
        session_.setResult(kExitFindings);
        return;
    }

    const RawRowHead head = headOfRawRow(row_);
    const core::TextArgs offset = {head.hasOffset ? core::arg::offset(head.offset) : core::arg::words("?")};
    if (!head.crcValid) {
        session_.note(TR("The record at offset %1 is in corrupt data, so its value may be wrong. Run "
                         "seglens check for details."),
                      offset);
        session_.setResult(kExitFindings);
    }
    if (head.isUncommitted) {
        session_.note(TR("The record at offset %1 is in a transaction that is not committed."), offset);
    }
    // An empty value writes nothing either, so the exit code has to tell them apart.
    if (head.isNull) {
        session_.note(TR("The record at offset %1 has a null value (a tombstone)."), offset);
        session_.setResult(kExitFindings);
        return;
    }

    const std::string_view value = std::string_view(row_).substr(sizeof head);
    const bool isTerminal = session_.streams().outIsTerminal;
    if (isTerminal && !isSafeForTerminal(value)) {
        session_.failUsage(TR("The value is binary or has control characters, so it is not written to a "
                              "terminal. Redirect the output, or use --payload decoded."));
        return;
    }
    session_.write(value);
    if (isTerminal && !value.ends_with('\n')) { // for the prompt
        session_.write("\n");
    }
}

} // namespace app
