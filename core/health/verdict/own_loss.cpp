#include "core/health/verdict/own_loss.h"

#include <algorithm>
#include <map>

#include "core/health/affected/crashed_end.h"
#include "core/health/catalogue/named_facts.h"
#include "core/health/harm_of_finding.h"
#include "core/io/path.h"

namespace core {

namespace {

struct ProblemOfIncident {
    const Finding* finding = nullptr;
    std::size_t incident = 0;
};
using ProblemsOfPartition = std::vector<ProblemOfIncident>; // in the order of their incidents

using FindingTest = bool (*)(const Finding&);

bool causesDiscard(const Finding& finding)
{
    return finding.cost.records > 0 || discardedByElection(finding) > 0;
}

bool showsCorruptBytes(const Finding& finding)
{
    return finding.has(Trait::CorruptLog | Trait::WrongCrc | Trait::Misdirected);
}

bool showsAnyLoss(const Finding& finding)
{
    return showsCorruptBytes(finding) || finding.has(Trait::MissingRecords | Trait::OffsetGap | Trait::ReadError);
}

std::optional<std::size_t> firstIncidentWith(const ProblemsOfPartition& problems, FindingTest test)
{
    const auto found = std::ranges::find_if(problems, [test](const auto& each) { return test(*each.finding); });
    return found != problems.end() ? std::optional(found->incident) : std::nullopt;
}

/// The incident of each damaged place, by the offset at which that begins.
std::map<Offset, std::size_t> incidentsByDamagedOffset(const ProblemsOfPartition& problems)
{
    std::map<Offset, std::size_t> owners;
    for (const auto& [finding, incident] : problems) {
        if (!showsAnyLoss(*finding)) {
            continue;
        }
        for (const char* const key : {"firstMissing", "logEnd"}) {
            if (const std::optional<TextArg> first = finding->evidence.find(key)) {
                owners.emplace(Offset{first->number}, incident);
            }
        }
        for (const FindingPlace& place : finding->places) {
            if (place.offset && showsCorruptBytes(*finding)) {
                owners.emplace(*place.offset, incident);
            }
        }
    }
    return owners;
}

class LossDivider {
public:
    explicit LossDivider(const Assessment& assessment)
        : shares_(assessment.incidents.size())
    {
        for (const CaseIncident& incident : assessment.incidents) {
            for (const std::size_t i : incident.findings) {
                const Finding& finding = assessment.findings[i];
                if (!isProblem(finding)) {
                    continue;
                }
                problems_[lastName(finding.partition())].push_back({&finding, incident.index});
                if (!erasingBroker_ && finding.evidence.find("erasingNode")) {
                    erasingBroker_ = incident.index;
                }
            }
        }
    }

    void add(const PartitionLoss& loss)
    {
        const ProblemsOfPartition& problems = problems_[loss.partition];
        const std::size_t otherwise =
            firstIncidentWith(problems, showsAnyLoss).value_or(problems.empty() ? 0 : problems.front().incident);

        if (loss.discarded.count > 0) {
            PartitionLoss& share = shareOf(ownerOfDiscard(loss, problems).value_or(otherwise), loss);
            share.discarded = loss.discarded;
            share.intactDiscarded = loss.intactDiscarded;
        }
        if (loss.destroyed.count > 0) {
            shareOf(firstIncidentWith(problems, canShowDestroyedEnd).value_or(otherwise), loss).destroyed =
                loss.destroyed;
        }

        std::map<Offset, std::size_t> owners = incidentsByDamagedOffset(problems);
        if (owners.empty()) {
            owners.emplace(Offset{}, otherwise);
        }
        divideByOffset(loss, &PartitionLoss::missing, owners);
        divideByOffset(loss, &PartitionLoss::suspected, owners);
    }

    std::vector<Loss> take() && { return std::move(shares_); }

private:
    std::optional<std::size_t> ownerOfDiscard(const PartitionLoss& loss, const ProblemsOfPartition& problems) const
    {
        const std::optional<std::size_t> own = firstIncidentWith(problems, causesDiscard);
        if (loss.cause == PartitionLoss::Cause::Election) {
            return own ? own : erasingBroker_;
        }
        // If the last shutdown is unknown, no finding has the cost of log recovery, which stops at corrupt bytes.
        return own ? own : firstIncidentWith(problems, showsCorruptBytes);
    }

    /// Each place gets the offsets up to the next one, and the first also those before it.
    void divideByOffset(const PartitionLoss& loss, LossKind kind, const std::map<Offset, std::size_t>& owners)
    {
        const LostRecords& all = loss.*kind;
        if (all.count <= 0) {
            return;
        }

        std::map<std::size_t, std::vector<OffsetSpan>> spans; // by incident
        for (OffsetSpan rest : all.offsets.spans()) {
            while (rest.from < rest.to) {
                const auto next = owners.upper_bound(std::max(rest.from, owners.begin()->first));
                const Offset end = next == owners.end() ? rest.to : std::min(rest.to, next->first);
                spans[std::prev(next)->second].push_back({rest.from, end});
                rest.from = end;
            }
        }

        // The count can differ from the number of offsets, and the worst incident takes the difference.
        const std::size_t worst = spans.empty() ? owners.begin()->second : spans.begin()->first;
        LostRecords ofWorst{OffsetSet(std::move(spans[worst])), all.count};
        spans.erase(worst);
        for (auto& [incident, own] : spans) {
            OffsetSet offsets(std::move(own));
            const std::int64_t count = std::clamp<std::int64_t>(offsets.size(), 0, ofWorst.count);
            ofWorst.count -= count;
            shareOf(incident, loss).*kind = {std::move(offsets), count};
        }
        shareOf(worst, loss).*kind = std::move(ofWorst);
    }

    /// The partitions come in order, so that of this one is the last.
    PartitionLoss& shareOf(std::size_t incident, const PartitionLoss& whole)
    {
        std::vector<PartitionLoss>& partitions = shares_[incident].partitions;
        if (partitions.empty() || partitions.back().partition != whole.partition) {
            partitions.push_back({.partition = whole.partition,
                                  .discardsAtMost = whole.discardsAtMost,
                                  .cause = whole.cause,
                                  .isAcknowledged = whole.isAcknowledged,
                                  .onlyRecords = whole.onlyRecords,
                                  .isFinal = whole.isFinal});
        }
        return partitions.back();
    }

    std::vector<Loss> shares_;
    std::map<std::string, ProblemsOfPartition> problems_;
    std::optional<std::size_t> erasingBroker_; // the incident of an empty broker that must be elected
};

} // namespace

std::vector<Loss> lossOfEachIncident(const Assessment& assessment, const Loss& loss)
{
    if (assessment.incidents.empty()) {
        return {};
    }
    LossDivider divider(assessment);
    for (const PartitionLoss& partition : loss.partitions) {
        divider.add(partition);
    }
    return std::move(divider).take();
}

} // namespace core
