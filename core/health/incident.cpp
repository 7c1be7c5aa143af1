#include "core/health/incident.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <tuple>

#include "core/health/check.h"

namespace core {

namespace {

/// The faults of one index file have one repair.
constexpr Traits kIndexFamilies = Trait::OffsetIndex | Trait::TimeIndex | Trait::TxnIndex;
constexpr Explains kWithinIndex{Explains::SameFile, {kIndexFamilies}};

bool showsMissingRecords(const Finding& finding)
{
    return finding.severity == Severity::Loss && !finding.harmless && finding.has(Trait::MissingRecords);
}

bool isRepairedBySeglens(const Finding& finding)
{
    const RepairVerb verb = finding.repair.verb;
    return isProblem(finding) && !finding.inferred && verb != RepairVerb::None && verb != RepairVerb::Propose;
}

class IncidentBuilder {
public:
    explicit IncidentBuilder(std::span<const Finding> findings)
        : findings_(findings)
        , causes_(findings.size())
    {
        std::iota(causes_.begin(), causes_.end(), std::size_t{0});
        std::ranges::copy_if(causes_, std::back_inserter(order_), [&](std::size_t i) { return !findings[i].harmless; });
        std::ranges::stable_sort(
            order_, [&](std::size_t a, std::size_t b) { return isListedBefore(findings[a], findings[b]); });
        for (const std::size_t i : order_) {
            if (const CheckRow* const row = findRow(findings[i].id)) {
                const auto kind = std::ranges::find(kinds_, row, &Kind::row);
                (kind == kinds_.end() ? kinds_.emplace_back(Kind{row}) : *kind).findings.push_back(i);
            }
        }
        for (const Kind& kind : kinds_) {
            for (const Explains& rule : kind.row->explains) {
                explain(kind.findings, rule);
            }
        }
        std::vector<std::size_t> ofIndexes;
        std::ranges::copy_if(order_, std::back_inserter(ofIndexes),
                             [&](std::size_t i) { return findings[i].has(kIndexFamilies); });
        explain(ofIndexes, kWithinIndex);
        joinConfirmedMessages();
        putFirst();
    }

    std::vector<Incident> incidents() const
    {
        std::vector<Incident> all;
        std::map<std::size_t, std::size_t> byCause;
        for (const std::size_t i : order_) {
            const std::size_t cause = rootCauseOf(i);
            const auto [at, isNew] = byCause.emplace(cause, all.size());
            if (isNew) {
                all.push_back({kindOf(findings_[cause]), findings_[i].severity, cause, cause});
            }
            Incident& incident = all[at->second];
            if (i != cause) {
                incident.related.push_back(i);
            }
            if (showsMissingRecords(findings_[i]) && !showsMissingRecords(findings_[incident.fix]) &&
                !findings_[cause].has(Trait::Replicas | Trait::ComesFirst | Trait::WrongBaseOffset)) {
                incident.fix = i;
            }
            if (incident.fix == cause && findings_[cause].has(Trait::Logged) && isRepairedBySeglens(findings_[i])) {
                incident.fix = i;
            }
        }
        // An inference never outranks a proven problem. Among equals, corruption leads because it is the likeliest
        // reason for the call, and root files come last because they usually follow from a partition.
        std::ranges::stable_sort(all, {}, [this](const Incident& incident) {
            const Finding& cause = findings_[incident.cause];
            return std::tuple(incident.kind, !cause.has(Trait::ComesFirst), cause.inferred, incident.severity,
                              !cause.has(incident.kind == Incident::Kind::Problem
                                             ? Trait::CorruptLog | Trait::CorruptHeader
                                             : Trait::Symptom),
                              incident.kind == Incident::Kind::Problem && cause.dir.empty());
        });
        putInLogOrder(all);
        return all;
    }

private:
    /// Where a proven problem lies in its log. Nothing for one that stops the broker, which must stay ahead.
    std::optional<Offset> placeInLog(const Incident& incident) const
    {
        const Finding& cause = findings_[incident.cause];
        if (incident.kind != Incident::Kind::Problem || incident.severity < Severity::Loss || cause.inferred ||
            cause.cost.records > 0 || !cause.has(Trait::CorruptLog | Trait::CorruptHeader | Trait::OffsetGap)) {
            return std::nullopt;
        }
        if (const std::optional<TextArg> first = cause.evidence.find("firstMissing")) {
            return Offset{first->number};
        }
        return cause.places.empty() || !cause.places.front().offset ? cause.segment : cause.places.front().offset;
    }

    /// The damaged places of one replica swap their ranks. The first at which consumers stop leads.
    void putInLogOrder(std::vector<Incident>& all) const
    {
        std::map<std::pair<std::size_t, std::string_view>, std::vector<std::size_t>> ranks;
        for (std::size_t i = 0; i < all.size(); ++i) {
            if (placeInLog(all[i])) {
                ranks[{findings_[all[i].cause].logDir, findings_[all[i].cause].dir}].push_back(i);
            }
        }
        for (const auto& [replica, taken] : ranks) {
            std::vector<Incident> own;
            std::ranges::transform(taken, std::back_inserter(own), [&all](std::size_t i) { return all[i]; });
            std::ranges::stable_sort(own, {}, [this](const Incident& each) { return placeInLog(each); });
            const auto stop = std::ranges::find_if(
                own, [this](const Incident& each) { return findings_[each.cause].has(Trait::CorruptLog); });
            if (stop != own.end()) {
                std::rotate(own.begin(), stop, stop + 1);
            }
            for (std::size_t i = 0; i < taken.size(); ++i) {
                all[taken[i]] = std::move(own[i]);
            }
        }
    }

    using Location = std::tuple<std::size_t, std::string_view, std::optional<Offset>, std::string_view>;
    struct Kind {
        const CheckRow* row = nullptr;
        std::vector<std::size_t> findings = {}; // worst first
    };

    void explain(const std::vector<std::size_t>& causes, const Explains& rule)
    {
        std::map<Location, std::size_t> worstCauses;
        for (const Kind& kind : kinds_) {
            if (!rule.effects.contains(kind.row->info.id)) {
                continue;
            }
            for (std::size_t i = worstCauses.empty() ? 0 : causes.size(); i < causes.size(); ++i) {
                if (rule.scope != Explains::AllReplicas || isProblem(findings_[causes[i]])) {
                    worstCauses.emplace(locationOf(causes[i], rule.scope), causes[i]);
                }
            }
            for (const std::size_t i : kind.findings) {
                // A milder finding must not hide a worse one, whose fix is more urgent. A restore is that fix.
                const auto cause = worstCauses.find(locationOf(i, rule.scope));
                if (causes_[i] != i || cause == worstCauses.end()) {
                    continue;
                }
                if (const Finding& root = findings_[rootCauseOf(cause->second)];
                    root.severity <= findings_[i].severity || root.has(Trait::Misdirected) ||
                    (rule.scope == Explains::AllReplicas && root.has(Trait::Replicas) &&
                     root.repair.verb != RepairVerb::None && !findings_[i].has(Trait::Replicas))) {
                    causes_[i] = rootCauseOf(cause->second);
                }
            }
        }
    }

    /// A log message and the finding that confirms it are one incident.
    void joinConfirmedMessages()
    {
        for (const std::size_t i : order_) {
            const Finding& logged = findings_[i];
            const auto id = logged.has(Trait::Logged) ? logged.evidence.find("confirmedBy") : std::nullopt;
            const auto cause = !id ? order_.end() : std::ranges::find_if(order_, [&](std::size_t other) {
                return findings_[other].id == id->text && findings_[other].logDir == logged.logDir;
            });
            if (cause == order_.end() || rootCauseOf(*cause) == rootCauseOf(i)) {
                continue;
            }
            if (isProblem(logged)) { // it shows more than the files do
                causes_[rootCauseOf(*cause)] = rootCauseOf(i);
            } else {
                causes_[rootCauseOf(i)] = rootCauseOf(*cause);
            }
        }
    }

    /// The steps of other problems would fail or do harm before those of such a finding. The next check lists them.
    void putFirst()
    {
        std::map<std::size_t, std::size_t> leaders; // by log dir
        std::map<std::string_view, std::size_t> firstOfId;
        for (const std::size_t i : order_) {
            if (isProblem(findings_[i]) && findings_[i].has(Trait::ComesFirst)) {
                leaders.try_emplace(findings_[i].logDir, firstOfId.try_emplace(findings_[i].id, i).first->second);
            }
        }
        for (const std::size_t i : order_) {
            if (const auto leader = leaders.find(findings_[i].logDir);
                leader != leaders.end() && isProblem(findings_[i])) {
                causes_[i] = leader->second;
            }
        }
        for (const auto& leader : leaders) {
            causes_[leader.second] = leader.second;
        }
    }

    static Incident::Kind kindOf(const Finding& cause)
    {
        if (cause.severity != Severity::Info) {
            return Incident::Kind::Problem;
        }
        return (cause.has(Trait::Routine) && !cause.has(Trait::Symptom)) || findCheck(cause.id) == nullptr
                   ? Incident::Kind::Routine
                   : Incident::Kind::Notice;
    }

    /// A gap is reported at the segment behind it. If that one is whole, the one before has lost its end.
    static std::optional<Offset> affectedSegment(const Finding& finding)
    {
        const auto previous = finding.has(Trait::OffsetGap) ? finding.evidence.find("previous") : std::nullopt;
        const auto last = previous ? finding.evidence.find("lastMissing") : std::nullopt;
        return last && Offset{last->number} + 1 == finding.segment ? Offset{previous->number} : finding.segment;
    }

    Location locationOf(std::size_t i, Explains::Scope scope) const
    {
        const Finding& finding = findings_[i];
        const std::string_view partition = finding.partition();
        if (scope >= Explains::AllReplicas) {
            const auto gap = scope == Explains::SameGap ? finding.evidence.find("firstMissing") : std::nullopt;
            return {0, partition.substr(partition.rfind('/') + 1), Offset{gap ? gap->number : -1}, {}};
        }
        return {finding.logDir, scope <= Explains::SamePartition ? partition : std::string_view(),
                scope <= Explains::SameSegment ? affectedSegment(finding) : std::nullopt,
                scope == Explains::SameFile ? std::string_view(finding.file) : std::string_view()};
    }

    std::size_t rootCauseOf(std::size_t i) const
    {
        while (causes_[i] != i) {
            i = causes_[i];
        }
        return i;
    }

    std::span<const Finding> findings_;
    std::vector<std::size_t> causes_; // of each finding; itself if nothing explains it
    std::vector<std::size_t> order_;  // worst first, without the harmless ones
    std::vector<Kind> kinds_;         // in the order of their worst findings
};

} // namespace

std::vector<Incident> incidentsOf(std::span<const Finding> findings)
{
    return IncidentBuilder(findings).incidents();
}

std::vector<Repeats> repeatsOf(std::span<const Incident> incidents, std::span<const Finding> findings)
{
    std::vector<Repeats> all;
    using Wording = std::pair<std::string_view, std::uint8_t>; // id and variant
    std::map<std::tuple<Severity, BrokerEffect, Wording, Wording, std::string>, std::size_t> known;
    for (const Incident& incident : incidents) {
        const Finding& cause = findings[incident.cause];
        const Finding& fix = findings[incident.fix];
        // Each logged message has its own fix, and so has each setting of a file that stops the broker.
        const bool ofSetting = cause.severity == Severity::Fatal && cause.evidence.find("source");
        const std::string message =
            cause.has(Trait::Logged) || ofSetting
                ? cause.evidence.find(cause.has(Trait::Logged) ? "message" : "name").value_or(TextArg()).text
                : "";
        const auto [at, isNew] = known.try_emplace(
            {incident.severity, cause.effect, {cause.id, cause.sentenceVariant}, {fix.id, fix.fixVariant}, message},
            all.size());
        if (isNew) {
            all.emplace_back();
        }
        all[at->second].push_back(&incident);
    }
    return all;
}

bool isProblem(const Finding& finding)
{
    return !finding.harmless && finding.severity != Severity::Info;
}

bool provesMissingRecords(const Finding& finding)
{
    return (finding.cost.acknowledged || showsMissingRecords(finding)) && !finding.has(Trait::HealedByQuorum);
}

std::optional<std::int64_t> acknowledgedInCorruptEnd(const Finding& finding)
{
    if (!finding.has(Trait::CorruptTail) || !finding.evidence.find("highWatermark")) {
        return std::nullopt;
    }
    return finding.evidence.find("lostOffsets").value_or(TextArg()).number;
}

} // namespace core
