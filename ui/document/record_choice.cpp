#include "ui/document/record_choice.h"

#include <QStringList>

#include <algorithm>

#include "core/diagnosis/affected/affected_by.h"
#include "core/io/path.h"
#include "core/remedy/repair/corrected_log.h"
#include "ui/document/range_cause.h"

namespace ui {

namespace {

/// The row of a cause stands for its effects too.
std::vector<std::size_t> findingWithEffects(const core::Assessment& checked, const core::Finding& finding)
{
    const auto found = std::ranges::find_if(checked.findings, [&](const core::Finding& each) {
        return each.id == finding.id && each.file == finding.file && each.places == finding.places;
    });
    if (found == checked.findings.end()) {
        return {};
    }

    std::vector numbers{static_cast<std::size_t>(found - checked.findings.begin())};
    const auto incident = std::ranges::find(checked.verdict.incidents, numbers.front(), &core::Incident::cause);
    if (incident != checked.verdict.incidents.end()) {
        std::ranges::copy(incident->related, std::back_inserter(numbers));
    }
    return numbers;
}

} // namespace

QString RecordChoice::filter() const
{
    constexpr qsizetype kMostTerms = 200;
    QStringList terms;
    for (const core::OffsetSpan& span : offsets.spans()) {
        const bool takesTheRest = terms.size() + 1 == kMostTerms;
        const core::Offset end = takesTheRest ? offsets.spans().back().to : span.to;
        terms << QStringLiteral("offset = %1..%2").arg(span.from.value).arg(end.value - 1);
        if (takesTheRest) {
            break;
        }
    }
    return terms.join(u" or ");
}

RecordChoice recordsOfProblem(const core::Assessment& checked, const core::Finding& finding)
{
    if (checked.accounts.size() != 1 || !core::isProblem(finding)) {
        return {};
    }
    const core::ReplicaAccount& replica = checked.accounts.front();
    const std::vector<std::size_t> findings = findingWithEffects(checked, finding);
    const auto onReplica = [&replica](const core::AffectedRecords& all) {
        return all.ofReplica(core::lastName(replica.name), replica.logDir);
    };

    // The list has each offset once, so a corrupt batch behind a truncation counts for the cause of that.
    std::vector<core::OffsetSpan> spans = onReplica(core::affectedBy(checked, findings)).offsets().spans();
    for (std::size_t place = 0; place < finding.places.size(); ++place) {
        if (const core::AccountRange* const range = harmedRange(finding, place, &replica.account)) {
            spans.push_back(range->offsets);
        }
    }

    const core::OffsetSet gone = onReplica(checked.verdict.affected()).offsetsIn(core::RecordState::Gone);
    const core::OffsetSet withoutBytes = core::offsetsWhere(replica.account, [](const core::AccountRange& range) {
        return core::isLostOrNotSent(range.state) && range.state != core::OffsetState::Corrupt;
    });
    return {.offsets = core::OffsetSet(std::move(spans)) - gone - withoutBytes,
            .isCorrected = std::ranges::any_of(
                findings, [&](std::size_t i) { return core::knowsCorrection(checked.findings[i]); })};
}

} // namespace ui
