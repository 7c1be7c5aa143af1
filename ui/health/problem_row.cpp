#include "ui/health/problem_row.h"

#include <QCoreApplication>

#include <array>

#include "core/format/batch_layout.h"
#include "core/health/catalogue/marks.h"
#include "core/health/incident_text.h"
#include "ui/document/health_words.h"
#include "ui/look/harm_paint.h"
#include "ui/look/words.h"

namespace ui {

namespace {

class RowText {
    Q_DECLARE_TR_FUNCTIONS(ui::ProblemRow)
};

QString problemText(const core::Finding& finding, std::size_t place, const core::AccountRange* range)
{
    const core::Mark mark = place < finding.places.size() ? core::markOf(finding, place) : core::Mark();
    if (mark.isOneBit()) {
        const auto is = [&mark](const core::FieldSpec& field) { return mark.field == &field; };
        return is(core::specOf(core::kBatchV2, "batchLength"))  ? RowText::tr("Flipped bit in a batch length")
               : is(core::specOf(core::kBatchV2, "baseOffset")) ? RowText::tr("Flipped bit in a base offset")
               : mark.field != nullptr                          ? RowText::tr("Flipped bit in a batch header")
                                                                : RowText::tr("Flipped bit in a batch");
    }
    const QString segment = formatOffset(finding.segment.value_or(core::Offset{}).value);
    if (const auto zeros = finding.evidence.find("zeroBytes"); zeros && finding.count == 1) {
        return RowText::tr("%1 of zeros in segment %2")
            .arg(formatBytes(static_cast<std::uint64_t>(zeros->number)), segment);
    }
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
     QT_TRANSLATE_NOOP("ui::ProblemRow", "Consumers can skip records or get errors.")},
    {core::Trait::TimeIndex, core::Severity::Wrong,
     QT_TRANSLATE_NOOP("ui::ProblemRow", "Lookups by time can skip records.")},
    {core::Trait::TxnIndex, core::Severity::Wrong,
     QT_TRANSLATE_NOOP("ui::ProblemRow", "read_committed consumers get wrong records.")},
    {core::Trait::CorruptHeader, core::Severity::Wrong,
     QT_TRANSLATE_NOOP("ui::ProblemRow", "The broker serves the wrong value.")},
});

QString effectText(const core::Finding& finding, const core::AccountRange* range)
{
    if (finding.effect == core::BrokerEffect::WillNotStart) {
        return RowText::tr("The broker will not start.");
    }
    if (finding.effect == core::BrokerEffect::DirOffline) {
        return RowText::tr("The log dir will go offline.");
    }
    if (!core::isProblem(finding)) {
        return localized(finding.sentence);
    }
    if (finding.cost.records > 0) {
        return RowText::tr("The next startup discards %Ln record(s).", nullptr, pluralCount(finding.cost.records));
    }
    if (finding.has(core::Trait::CorruptLog) && !finding.cost.truncates) {
        return RowText::tr("Consumers stop here.");
    }
    for (const FamilyEffect& row : kFamilyEffects) {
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

std::pair<QString, bool> fixText(const core::Finding& finding, const core::AccountRange* range, bool onlyRecords)
{
    const bool lossless = finding.repair.automatic && finding.repair.loses.empty();
    if (range == nullptr || !core::isProblem(finding) || finding.repair.automatic || !range->isUnexplained() ||
        range->unless != core::AccountRange::Unless::Nothing) {
        return {localized(finding.repair.how), lossless && core::isProblem(finding)};
    }
    const int count = pluralCount(static_cast<std::uint64_t>(range->offsets.size()));
    if (range->correctable) {
        return {onlyRecords ? RowText::tr("%Ln record(s) can be recovered without a replica.", nullptr, count)
                            : RowText::tr("The records can be recovered without a replica."),
                true};
    }
    if (range->hasCopy()) {
        return {range->uploaded ? RowText::tr("Tiered storage has these records.")
                                : RowText::tr("The records can be copied from another replica."),
                true};
    }
    return {onlyRecords ? RowText::tr("%Ln record(s) need another replica.", nullptr, count)
                        : RowText::tr("Up to %Ln record(s) need another replica.", nullptr, count),
            false};
}

} // namespace

const core::AccountRange* harmedRange(const core::Finding& finding, std::size_t place, const core::Account* account)
{
    std::optional<core::Offset> offset;
    if (const auto first = core::factOf(finding, "firstMissing"); first && place == 0) {
        offset = core::Offset{first->number};
    } else if (place < finding.places.size() && finding.file.ends_with(".log")) {
        offset = finding.places[place].offset;
        // The place of a gap is the batch after it.
        offset = offset && finding.has(core::Trait::OffsetGap) ? *offset + -1 : offset;
    }
    const core::AccountRange* const range = account != nullptr && offset ? account->at(*offset) : nullptr;
    return range != nullptr && core::isLostOrNotSent(range->state) ? range : nullptr;
}

ProblemRow problemRow(const core::Finding& finding, std::size_t place, const core::Account* account,
                      const core::Finding* fix)
{
    const core::AccountRange* const range = harmedRange(finding, place, account);
    ProblemRow row{.problem = problemText(finding, place, range), .effect = effectText(finding, range)};
    if (range != nullptr) {
        row.offsets = rangeText(range->offsets.from.value, range->offsets.to.value);
    } else if (place < finding.places.size() && finding.places[place].offset) {
        row.offsets = formatOffset(finding.places[place].offset->value);
    } else if (finding.segment) {
        row.offsets = RowText::tr("segment %1").arg(formatOffset(finding.segment->value));
    }
    const core::AccountRange* const toFix = range == nullptr && fix != nullptr ? harmedRange(*fix, 0, account) : range;
    std::tie(row.fix, row.lossless) =
        fixText(fix != nullptr ? *fix : finding, toFix, account != nullptr && account->onlyRecords);
    return row;
}

} // namespace ui
