// problemRow() words each column with one function: problemText(), effectText() and fixText(). Each tries the specific
// cases first, and falls back on the finding's own text.
//
// A finding is one result of the check, and `place` is the number of one of its occurrences in the file. Its `evidence`
// is its values by name, its traits (has()) say what kind it is, `cost` is what the next startup discards, and `broker`
// is the sentence on what the broker does about it. A problem is a finding above the severity Info. The account says
// what became of each offset of the replica, in ranges such as readable, corrupt or missing.

#include "ui/health/problem_row.h"

#include <QCoreApplication>

#include <array>

#include "core/fetch/effect_text.h"
#include "core/format/batch_layout.h"
#include "core/health/catalogue/marks.h"
#include "core/health/consumer_effects.h"
#include "core/health/incident_text.h"
#include "core/offsets/affected_names.h"
#include "core/steps/disks/rescue_steps.h"
#include "ui/document/health_words.h"
#include "ui/document/range_cause.h"
#include "ui/look/harm_paint.h"
#include "ui/look/words.h"

namespace ui {

namespace {

class RowText {
    Q_DECLARE_TR_FUNCTIONS(ui::ProblemRow)
};

/// `field` is null if the bit is not in the header.
QString flippedBitText(const core::FieldSpec* field)
{
    if (field == nullptr) {
        return RowText::tr("Flipped bit in a batch");
    }
    if (field == &core::specOf(core::kBatchV2, "batchLength")) {
        return RowText::tr("Flipped bit in a batch length");
    }
    if (field == &core::specOf(core::kBatchV2, "baseOffset")) {
        return RowText::tr("Flipped bit in a base offset");
    }
    return RowText::tr("Flipped bit in a batch header");
}

/// Names the cause if the evidence tells it. Otherwise it is the finding's title.
QString problemText(const core::Finding& finding, std::size_t place, const core::AccountRange* range)
{
    const core::Mark mark = place < finding.places.size() ? core::markOf(finding, place) : core::Mark();
    if (mark.isOneBit()) {
        return flippedBitText(mark.field);
    }

    const QString segment = formatSegment(finding.segment.value_or(core::Offset{}).value);
    // The size is that of the first run of zeros, so it is named only if there is no other.
    if (const auto zeros = finding.evidence.find("zeroBytes"); zeros && finding.count == 1) {
        return RowText::tr("%1 of zeros in segment %2")
            .arg(formatBytes(static_cast<std::uint64_t>(zeros->number)), segment);
    }
    // The traces are index or snapshot files that are left of a segment without its .log file.
    if (range != nullptr && finding.evidence.find("traces") && finding.segment) {
        return RowText::tr("Segment %1 is missing").arg(segment);
    }
    return titleOf(finding);
}

struct FamilyEffect {
    core::Trait family;
    core::Severity severity;
    const char* effect;
};

/// For a running broker. The first row whose severity the finding has is used.
constexpr auto kFamilyEffects = std::to_array<FamilyEffect>({
    {core::Trait::OffsetIndex, core::Severity::Wrong,
     QT_TRANSLATE_NOOP("ui::ProblemRow", "The effect on consumers is unknown.")},
    {core::Trait::TimeIndex, core::Severity::Wrong,
     QT_TRANSLATE_NOOP("ui::ProblemRow", "The effect on lookups by time is unknown.")},
    {core::Trait::TxnIndex, core::Severity::Wrong,
     QT_TRANSLATE_NOOP("ui::ProblemRow", "The effect on read_committed consumers is unknown.")},
    {core::Trait::CorruptHeader, core::Severity::Wrong,
     QT_TRANSLATE_NOOP("ui::ProblemRow", "The broker serves the wrong value.")},
});

std::optional<core::FetchEffect> skipsOfIndex(const core::Finding& finding)
{
    return core::misleadsFetches(finding) ? finding.consumers->total(core::FetchEffect::Kind::Skips) : std::nullopt;
}

core::AffectedTotal listedAmong(const core::OffsetSet& offsets, const core::AffectedPartition& listed)
{
    core::AffectedTotal records;
    for (const core::AffectedEntry& entry : listed.entries) {
        if (const core::AffectedEntry part = entry.within(offsets); part.count > 0) {
            records.add(part);
        }
    }
    return records;
}

QString skipText(const core::ConsumerEffects& effects, const core::AffectedPartition& listed)
{
    std::vector<core::OffsetSpan> spans;
    for (const core::FetchEffect& effect : effects.ranges) {
        if (effect.kind == core::FetchEffect::Kind::Skips) {
            spans.push_back({effect.from, effect.endOfRecords()});
        }
    }
    const std::int64_t records = listedAmong(core::OffsetSet(std::move(spans)), listed).count;
    return records > 0 ? RowText::tr("Consumers can skip up to %Ln record(s), with no error.", nullptr,
                                     pluralCount(static_cast<std::uint64_t>(records)))
                       : RowText::tr("Consumers can skip records, with no error.");
}

/// The list calls no record at risk that is corrupt already, or that another replica keeps.
QString truncationText(const core::AffectedPartition& listed)
{
    const core::AffectedTotal atRisk = listedAmong(listed.offsetsIn(core::RecordState::Discardable), listed);
    return atRisk.count > 0 ? RowText::tr("The next startup truncates the log, which puts %1 at risk.")
                                  .arg(localized(core::boundedRecordsPhrase(atRisk.count, atRisk.bound)))
                            : RowText::tr("The next startup truncates the log.");
}

QString simulatedEffectText(const core::Finding& finding, const core::AccountRange* range,
                            const core::AffectedPartition& listed)
{
    if (finding.consumers == nullptr) {
        return {};
    }
    if (skipsOfIndex(finding)) {
        return skipText(*finding.consumers, listed);
    }
    if (!finding.has(core::Trait::CorruptLog)) {
        const std::vector<core::Text> sentences = core::effectSentences(*finding.consumers);
        return localized(sentences.empty() ? core::consumersText(finding) : sentences.front());
    }

    // Each corrupt place of a finding has its own row.
    const core::ConsumerEffects here = effectsInRange(finding, range);
    const core::FetchEffect* const met = core::effectOnArrival(here);
    if (met == nullptr) {
        return {};
    }
    return met->kind == core::FetchEffect::Kind::Skips ? localized(core::effectSentence(*met))
                                                       : RowText::tr("Consumers stop here.");
}

/// The gravest consequence that applies: those at startup come first, and then those for consumers.
QString effectText(const core::Finding& finding, const core::AccountRange* range, const core::AffectedPartition& listed)
{
    if (finding.effect == core::BrokerEffect::WillNotStart) {
        return finding.has(core::Trait::Logged) ? localized(finding.broker) : RowText::tr("The broker will not start.");
    }
    if (finding.effect == core::BrokerEffect::DirOffline) {
        return RowText::tr("The log directory will go offline.");
    }
    if (!core::isProblem(finding)) {
        return localized(finding.sentence);
    }
    if (finding.cost.records > 0) {
        return truncationText(listed);
    }

    if (QString simulated = simulatedEffectText(finding, range, listed); !simulated.isEmpty()) {
        return simulated;
    }
    // The next startup does not truncate the log here, so the corrupt data stays in the consumers' way.
    if (finding.has(core::Trait::CorruptLog) && !finding.cost.truncates) {
        return RowText::tr("Consumers cannot read these records.");
    }
    for (const FamilyEffect& row : kFamilyEffects) {
        // What the broker repairs by itself is described below, in the finding's own words.
        if (finding.has(row.family) && finding.severity == row.severity &&
            finding.effect != core::BrokerEffect::Repairs) {
            return RowText::tr(row.effect);
        }
    }

    const bool isGap = range != nullptr && range->location == core::AccountRange::Location::BetweenSegments &&
                       range->state == core::OffsetState::Missing;
    return isGap || finding.has(core::Trait::OffsetGap) ? RowText::tr("Consumers skip these offsets without an error.")
                                                        : localized(finding.broker);
}

/// A row stands for all places of its finding, so its fix is for each range that needs the same as `shown`.
core::OffsetSet offsetsWithSameFix(const core::Finding& finding, const core::AccountRange& shown,
                                   const core::Account* account)
{
    std::vector<core::OffsetSpan> spans{shown.offsets};
    for (std::size_t place = 0; place < finding.places.size(); ++place) {
        const core::AccountRange* const range = harmedRange(finding, place, account);
        if (range != nullptr && range->state == shown.state && range->correctable == shown.correctable &&
            range->hasCopy() == shown.hasCopy()) {
            spans.push_back(range->offsets);
        }
    }
    return core::OffsetSet(std::move(spans));
}

struct FixWords {
    QString text;
    bool lossless = false;
};

/// The finding's own advice, unless it has lost records: then the text says where they can be found.
FixWords fixText(const core::Finding& finding, const core::AccountRange* range, core::AffectedTotal records,
                 OtherCopies copies)
{
    // The offsets are corrupt or missing, no automatic repair helps, and `unless` names nothing that might still
    // explain them, such as compaction.
    const bool needsRecords = range != nullptr && core::isProblem(finding) && !finding.repair.automatic &&
                              range->isUnexplained() && range->unless == core::AccountRange::Unless::Nothing;
    if (!needsRecords || finding.has(core::Trait::ReadError)) {
        // A corrupt end may have held records.
        const bool lossless = finding.repair.automatic && finding.repair.loses.empty() && core::isProblem(finding) &&
                              !finding.has(core::Trait::CorruptTail);
        return {.text = localized(finding.repair.how), .lossless = lossless};
    }

    const int count = pluralCount(static_cast<std::uint64_t>(records.count));
    const bool isExact = records.count > 0 && records.bound == core::CountBound::Exact;
    // A header field or a single bit is wrong, and the correct value is known.
    if (range->correctable) {
        return {.text = isExact ? RowText::tr("%Ln record(s) can be restored without a replica.", nullptr, count)
                                : RowText::tr("The records can be restored without a replica."),
                .lossless = true};
    }
    if (range->uploaded && range->location == core::AccountRange::Location::End) { // it rarely has the whole end
        return {.text = RowText::tr("Tiered storage has offsets %1.")
                            .arg(rangeText(range->offsets.from.value, range->offsets.to.value))};
    }
    if (range->hasCopy()) {
        return {.text = range->uploaded ? RowText::tr("Tiered storage has these records.")
                                        : RowText::tr("The records can be copied from another replica."),
                .lossless = true};
    }
    if (finding.has(core::Trait::MayBeHeldOpen)) {
        return {.text = localized(core::fixByRescue())};
    }
    if (copies == OtherCopies::BackupOnly) {
        return {.text = RowText::tr("No other replica: add a backup, or accept the loss.")};
    }
    if (records.count == 0) {
        return {.text = RowText::tr("The records must be restored from another replica.")};
    }
    return {.text = isExact ? RowText::tr("%Ln record(s) must be restored from another replica.", nullptr, count)
                            : RowText::tr("Up to %Ln record(s) must be restored from another replica.", nullptr, count),
            .lossless = false};
}

} // namespace

core::ConsumerEffects effectsInRange(const core::Finding& finding, const core::AccountRange* range)
{
    if (finding.consumers == nullptr || finding.assumes.crash) { // the broker may not have these bytes
        return {};
    }
    core::ConsumerEffects here = *finding.consumers;
    std::erase_if(here.ranges, [range](const core::FetchEffect& each) {
        return range != nullptr && (each.to <= range->offsets.from || each.from >= range->offsets.to);
    });
    return here;
}

ProblemRow problemRow(const core::Finding& finding, std::size_t place, const core::Account* account,
                      const core::Finding* fix, OtherCopies copies, const core::AffectedPartition* listed)
{
    const core::AccountRange* const range = harmedRange(finding, place, account);
    const core::AffectedPartition unchecked;
    const core::AffectedPartition& affected = listed != nullptr ? *listed : unchecked;
    ProblemRow row{.problem = problemText(finding, place, range), .effect = effectText(finding, range, affected)};
    if (range != nullptr) {
        // A lost end has several ranges if its first records can be decoded, or were uploaded.
        const bool isEnd = range->location == core::AccountRange::Location::End && account != nullptr &&
                           account->ranges.back().isUnexplained();
        row.offsets = rangeText(range->offsets.from.value, (isEnd ? account->end() : range->offsets.to).value);
    } else if (const std::optional<core::FetchEffect> skips = skipsOfIndex(finding)) {
        row.offsets = rangeText(skips->from.value, skips->resumesAt.value);
    } else if (place < finding.places.size() && finding.places[place].offset) {
        row.offsets = formatOffset(finding.places[place].offset->value);
    } else if (finding.segment) {
        row.offsets = RowText::tr("segment %1").arg(formatSegment(finding.segment->value));
    }

    // If this finding harms no offsets itself, the advice is about those of the finding whose fix comes first.
    const core::AccountRange* const toFix = range == nullptr && fix != nullptr ? harmedRange(*fix, 0, account) : range;
    core::AffectedTotal records;
    if (toFix != nullptr) {
        records = listedAmong(offsetsWithSameFix(range != nullptr ? finding : *fix, *toFix, account), affected);
    }
    const FixWords words = fixText(fix != nullptr ? *fix : finding, toFix, records, copies);
    row.fix = words.text;
    row.lossless = words.lossless;
    return row;
}

} // namespace ui
