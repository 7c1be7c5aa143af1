#include "core/remedy/repair/record_choice.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/diagnosis/affected/affected_by.h"
#include "core/diagnosis/affected/harmed_offsets.h"
#include "core/io/path.h"
#include "core/remedy/repair/corrected_log.h"

namespace core {

namespace {

/// The row of a cause stands for its effects too.
std::vector<std::size_t> findingWithEffects(const Assessment& checked, const Finding& finding)
{
    const auto found = std::ranges::find_if(checked.findings, [&](const Finding& each) {
        return each.id == finding.id && each.file == finding.file && each.places == finding.places;
    });
    if (found == checked.findings.end()) {
        return {};
    }

    std::vector numbers{static_cast<std::size_t>(found - checked.findings.begin())};
    const auto incident = std::ranges::find(checked.verdict.incidents, numbers.front(), &Incident::cause);
    if (incident != checked.verdict.incidents.end()) {
        std::ranges::copy(incident->related, std::back_inserter(numbers));
    }
    return numbers;
}

} // namespace

std::string RecordChoice::filter() const
{
    constexpr std::size_t kMostTerms = 200;
    std::vector<std::string> terms;
    for (const OffsetSpan& span : offsets.spans()) {
        const bool takesTheRest = terms.size() + 1 == kMostTerms;
        const Offset end = takesTheRest ? offsets.spans().back().to : span.to;
        terms.push_back(fmt::format("offset = {}..{}", span.from.value, end.value - 1));
        if (takesTheRest) {
            break;
        }
    }
    return fmt::to_string(fmt::join(terms, " or "));
}

RecordChoice recordsOfProblem(const Assessment& checked, const Finding& finding)
{
    if (checked.accounts.size() != 1 || !isProblem(finding)) {
        return {};
    }
    const ReplicaAccount& replica = checked.accounts.front();
    const std::vector<std::size_t> findings = findingWithEffects(checked, finding);
    const auto onReplica = [&replica](const AffectedRecords& all) {
        return all.ofReplica(lastName(replica.name), replica.logDir);
    };

    // The list has each offset once, so a corrupt batch behind a truncation counts for the cause of that.
    std::vector<OffsetSpan> spans = onReplica(affectedBy(checked, findings)).offsets().spans();
    for (std::size_t place = 0; place < finding.places.size(); ++place) {
        if (const AccountRange* const range = harmedRange(finding, place, &replica.account)) {
            spans.push_back(range->offsets);
        }
    }

    const OffsetSet gone = onReplica(checked.verdict.affected()).offsetsIn(RecordState::Gone);
    const OffsetSet withoutBytes = offsetsWhere(replica.account, [](const AccountRange& range) {
        return isLostOrNotSent(range.state) && range.state != OffsetState::Corrupt;
    });
    return {.offsets = OffsetSet(std::move(spans)) - gone - withoutBytes,
            .isCorrected =
                std::ranges::any_of(findings, [&](std::size_t i) { return knowsCorrection(checked.findings[i]); })};
}

} // namespace core
