#include "core/diagnosis/headlines/own_loss.h"

#include <algorithm>
#include <map>

#include "core/diagnosis/affected/crashed_end.h"
#include "core/diagnosis/catalogue/named_facts.h"
#include "core/diagnosis/incidents/harm_of_finding.h"
#include "core/diagnosis/offsets/loss_figures.h"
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

    void add(const AffectedPartition& whole)
    {
        const ProblemsOfPartition& problems = problems_[whole.name];
        const std::size_t otherwise =
            firstIncidentWith(problems, showsAnyLoss).value_or(problems.empty() ? 0 : problems.front().incident);

        if (whole.discard.count > 0) {
            shareOf(ownerOfDiscard(whole.discard, problems).value_or(otherwise), whole).discard = whole.discard;
        }
        if (const AffectedEntry destroyed = recordsInFigure(whole, LossFigure::Destroyed); destroyed.count > 0) {
            shareOf(firstIncidentWith(problems, canShowDestroyedEnd).value_or(otherwise), whole).add(destroyed);
        }

        std::map<Offset, std::size_t> owners = incidentsByDamagedOffset(problems);
        if (owners.empty()) {
            owners.emplace(Offset{}, otherwise);
        }
        divideByOffset(whole, LossFigure::GoneOrCorrupt, owners);
        divideByOffset(whole, LossFigure::Suspected, owners);
    }

    std::vector<AffectedRecords> take() && { return std::move(shares_); }

private:
    std::optional<std::size_t> ownerOfDiscard(const DiscardAtStart& discard, const ProblemsOfPartition& problems) const
    {
        const std::optional<std::size_t> own = firstIncidentWith(problems, causesDiscard);
        if (discard.isByElection()) {
            return own ? own : erasingBroker_;
        }
        // If the last shutdown is unknown, no finding has the cost of log recovery, which stops at corrupt bytes.
        return own ? own : firstIncidentWith(problems, showsCorruptBytes);
    }

    /// Each place gets the offsets up to the next one, and the first also those before it.
    void divideByOffset(const AffectedPartition& whole, LossFigure figure, const std::map<Offset, std::size_t>& owners)
    {
        const AffectedEntry all = recordsInFigure(whole, figure);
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
        AffectedEntry ofWorst = all;
        ofWorst.offsets = OffsetSet(std::move(spans[worst]));
        spans.erase(worst);
        for (auto& [incident, own] : spans) {
            AffectedEntry part{.state = all.state, .offsets = OffsetSet(std::move(own)), .bound = all.bound};
            part.count = std::clamp<std::int64_t>(part.offsets.size(), 0, ofWorst.count);
            ofWorst.count -= part.count;
            shareOf(incident, whole).add(std::move(part));
        }
        shareOf(worst, whole).add(std::move(ofWorst));
    }

    /// The partitions come in order, so that of this one is the last.
    AffectedPartition& shareOf(std::size_t incident, const AffectedPartition& whole)
    {
        std::vector<AffectedPartition>& partitions = shares_[incident].partitions;
        if (partitions.empty() || partitions.back().name != whole.name) {
            partitions.push_back({.name = whole.name, .isLossFinal = whole.isLossFinal});
        }
        return partitions.back();
    }

    std::vector<AffectedRecords> shares_;
    std::map<std::string, ProblemsOfPartition> problems_;
    std::optional<std::size_t> erasingBroker_; // the incident of an empty broker that must be elected
};

} // namespace

std::vector<AffectedRecords> lossOfEachIncident(const Assessment& assessment)
{
    if (assessment.incidents.empty()) {
        return {};
    }
    LossDivider divider(assessment);
    for (const AffectedPartition& partition : assessment.verdict.affected().partitions) {
        divider.add(partition);
    }
    return std::move(divider).take();
}

} // namespace core
