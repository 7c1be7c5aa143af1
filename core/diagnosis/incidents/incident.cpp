// Each finding points to the finding that explains it, or to itself. So the findings form trees, and each tree is an
// incident whose root is the cause. The links are made in this order:
//   1. by the `explains` rules of the catalogue, and between the faults of one index file,
//   2. from failed writes to a full disk, between a log message and the finding that confirms it, and from an unclean
//      election to the replica that diverged,
//   3. from all problems of a log dir to a finding that must be dealt with first.
// The incidents then get their harm, which puts them in order (problem_order.h).

#include "core/diagnosis/incidents/incident.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <tuple>

#include "core/base/escape.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/catalogue/named_facts.h"
#include "core/diagnosis/catalogue/own_tail_advice.h"
#include "core/diagnosis/check_partition/check.h"
#include "core/diagnosis/incidents/consumer_effects.h"
#include "core/diagnosis/incidents/harm_of_finding.h"
#include "core/diagnosis/incidents/problem_order.h"
#include "core/io/path.h"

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

/// Whether the fix of this cause also deals with the records that go missing through it. A segment that gets its name
/// back has them again, and so has a log whose last batch gets its base offset back.
bool keepsItsOwnFix(const Finding& cause)
{
    const bool correctsBaseOffset = !cause.repair.patches.empty() && cause.evidence.find("expectedBaseOffset");
    return holdsMissingSegment(cause) || correctsBaseOffset ||
           cause.has(Trait::Replicas | Trait::ComesFirst | Trait::WrongBaseOffset);
}

/// Whether the finding quotes an unclean election, and stands for no other line, which might be of another partition.
bool quotesOneElection(const Finding& finding)
{
    if (!quotesMessage(finding, "unclean-election")) {
        return false;
    }
    const auto occurrences = finding.evidence.find("occurrences");
    return occurrences && occurrences->number == 1;
}

bool isExplainedByCopy(const Incident& incident, std::span<const Finding> findings)
{
    const auto isOwnProblem = [&](std::size_t i) { return isProblem(findings[i]) && !findings[i].assumes.crash; };
    return !isOwnProblem(incident.cause) && std::ranges::none_of(incident.related, isOwnProblem);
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
        groupByRow();

        joinByRules();
        joinFailuresOnFullDisk();
        joinConfirmedMessages();
        joinElectionsToDivergences();
        joinToWhatComesFirst();
    }

    std::vector<Incident> incidents() const
    {
        std::vector<Incident> all;
        std::map<std::size_t, std::size_t> byCause;
        for (const std::size_t i : order_) {
            const std::size_t cause = rootCauseOf(i);
            const auto [at, isNew] = byCause.emplace(cause, all.size());
            if (isNew) {
                all.push_back({.kind = kindOf(findings_[cause]),
                               .severity = findings_[i].severity,
                               .cause = cause,
                               .fix = cause});
            }
            addToIncident(all[at->second], i);
        }
        for (Incident& incident : all) {
            weigh(incident);
        }
        return inOrder(std::move(all));
    }

private:
    void groupByRow()
    {
        for (const std::size_t i : order_) {
            if (const CheckRow* const row = findRow(findings_[i].id)) {
                const auto kind = std::ranges::find(kinds_, row, &Kind::row);
                (kind == kinds_.end() ? kinds_.emplace_back(Kind{row}) : *kind).findings.push_back(i);
            }
        }
    }

    void joinByRules()
    {
        for (const Kind& kind : kinds_) {
            for (const Explains& rule : kind.row->explains) {
                explain(kind.findings, rule);
            }
        }

        std::vector<std::size_t> ofIndexes;
        std::ranges::copy_if(order_, std::back_inserter(ofIndexes),
                             [&](std::size_t i) { return findings_[i].has(kIndexFamilies); });
        explain(ofIndexes, kWithinIndex);

        // A broker checkpoints no high watermark for a replica that it refuses.
        std::vector<std::size_t> refusals;
        std::ranges::copy_if(order_, std::back_inserter(refusals), [&](std::size_t i) {
            return isProblem(findings_[i]) && quotesMessage(findings_[i], "topic-id-mismatch");
        });
        explain(refusals, {Explains::SameLogDir, kNoHighWatermark});
    }

    /// The cause's fix comes first, unless finding `i` shows missing records, or Seglens can repair it while the cause
    /// is only a log line.
    void addToIncident(Incident& incident, std::size_t i) const
    {
        const Finding& cause = findings_[incident.cause];
        if (i != incident.cause) {
            incident.related.push_back(i);
        }
        if (showsMissingRecords(findings_[i]) && !showsMissingRecords(findings_[incident.fix]) &&
            !keepsItsOwnFix(cause)) {
            incident.fix = i;
        }
        if (incident.fix == incident.cause && cause.has(Trait::Logged) && isRepairedBySeglens(findings_[i])) {
            incident.fix = i;
        }
    }

    void weigh(Incident& incident) const
    {
        const Finding& cause = findings_[incident.cause];
        if (incident.kind != Incident::Kind::Problem) {
            return;
        }
        incident.harm = harmOfProblem(cause);
        incident.isQuestion = questionAbout(cause.assumes) != nullptr || isExplainedByCopy(incident, findings_);

        // What only waits for the cause does not follow from it, and the headline does not tell of it.
        if (cause.has(Trait::ComesFirst) && incident.harm.kind <= ProblemHarm::Outage) {
            return;
        }
        for (const std::size_t i : incident.related) {
            const Finding& effect = findings_[i];
            const WeighedHarm other = isProblem(effect) ? harmOfProblem(effect) : WeighedHarm();

            // A lost end leaves files that could mislead a startup. Without a count, that adds nothing to the loss.
            const bool isVagueThreat = other.kind == ProblemHarm::ImminentLoss && other.records == 0 &&
                                       !effect.has(Trait::MayBeHeldOpen | Trait::Replicas);
            if (isVagueThreat && incident.harm.kind <= ProblemHarm::Lost) {
                continue;
            }
            const bool isSameButMore = other.kind == incident.harm.kind && other.records > incident.harm.records;
            if (other.kind < incident.harm.kind || isSameButMore) {
                incident.harm = other;
            }
        }
    }

    /// An answer shows the repeats of a problem as one, so the first of them takes over the records of all.
    std::vector<Incident> inOrder(std::vector<Incident> all) const
    {
        sortIncidents(all, findings_);
        const auto own = [&all](const Incident* each) -> Incident& {
            return all[static_cast<std::size_t>(each - all.data())];
        };
        for (const Repeats& repeats : repeatsOf(all, findings_)) {
            for (const Incident* const repeat : std::span(repeats).subspan(1)) {
                addHarmOfRepeat(own(repeats.front()), repeat->harm);
                own(repeat).harm.records = 0;
            }
        }
        sortIncidents(all, findings_);
        return all;
    }

    /// Log dir, partition, segment or first missing offset, and file. The parts that a scope ignores are left empty.
    using Location = std::tuple<std::size_t, std::string_view, std::optional<Offset>, std::string_view>;

    /// The findings of one row of the catalogue.
    struct Kind {
        const CheckRow* row = nullptr;
        std::vector<std::size_t> findings = {}; // worst first
    };

    /// `causes` are worst first. Only a problem can explain findings on other replicas.
    std::map<Location, std::size_t> worstAtEachLocation(const std::vector<std::size_t>& causes,
                                                        Explains::Scope scope) const
    {
        std::map<Location, std::size_t> worst;
        for (const std::size_t cause : causes) {
            if (scope != Explains::AllReplicas || isProblem(findings_[cause])) {
                worst.emplace(locationOf(cause, scope), cause);
            }
        }
        return worst;
    }

    /// A milder finding must not hide a worse one, whose fix is more urgent. A restore from other replicas is that fix.
    static bool mayAbsorb(const Finding& root, const Finding& effect, Explains::Scope scope)
    {
        // No hold guards such a tail, so the steps of another problem would lead to the start without its export.
        if (needsOnlyExport(effect)) {
            return false;
        }

        // A restore of its gaps leaves a replica its diverged end, which still has to be exported.
        if (effect.has(Trait::DiscardsOwnRecords) && root.has(Trait::Replicas) && root.logDir == effect.logDir) {
            return false;
        }

        // Corrupt bytes do not explain an index that leads past intact batches.
        if (root.has(Trait::CorruptLog) && !root.has(Trait::Misdirected) && misleadsFetches(effect)) {
            return false;
        }

        // Missing records do not explain a small file that keeps the broker from loading the partition.
        if (root.has(Trait::Replicas) && effect.has(Trait::LeaderEpochs | Trait::Snapshot) &&
            isAtLeast(effect.severity, Severity::Offline)) {
            return false;
        }

        const bool restoresIt = scope == Explains::AllReplicas && root.has(Trait::Replicas) &&
                                root.repair.verb != RepairVerb::None && !effect.has(Trait::Replicas);
        return isAtLeast(root.severity, effect.severity) || root.has(Trait::Misdirected) || restoresIt;
    }

    /// Links each unexplained effect of the rule to the worst of `causes` at its location.
    void explain(const std::vector<std::size_t>& causes, const Explains& rule)
    {
        std::map<Location, std::size_t> worstCauses; // made only if the case has any of the effects
        for (const Kind& kind : kinds_) {
            if (!isAmong(kind.row->info.id, rule.effects)) {
                continue;
            }
            if (worstCauses.empty()) {
                worstCauses = worstAtEachLocation(causes, rule.scope);
            }

            for (const std::size_t i : kind.findings) {
                const auto cause = worstCauses.find(locationOf(i, rule.scope));
                if (causes_[i] != i || cause == worstCauses.end()) {
                    continue;
                }
                const std::size_t root = rootCauseOf(cause->second);
                if (mayAbsorb(findings_[root], findings_[i], rule.scope)) {
                    causes_[i] = root;
                }
            }
        }
    }

    /// The predicted startup fails at its first write in each partition, which says nothing about that file.
    void joinFailuresOnFullDisk()
    {
        std::map<std::size_t, std::size_t> fullDisks; // by log dir
        for (const std::size_t i : order_) {
            if (lacksRoomToStart(findings_[i])) {
                fullDisks.emplace(findings_[i].logDir, i);
            }
        }
        for (const std::size_t i : order_) {
            const Finding& finding = findings_[i];
            const auto disk = fullDisks.find(finding.logDir);
            const bool failsAtWrite =
                stopsStartup(finding.effect) && (isAmong(finding.id, kFailedStartup) || finding.has(Trait::Snapshot));
            if (disk != fullDisks.end() && failsAtWrite && causes_[i] == i) {
                causes_[i] = disk->second;
            }
        }
    }

    /// A log message and the finding that confirms it are one incident.
    void joinConfirmedMessages()
    {
        for (const std::size_t i : order_) {
            const Finding& logged = findings_[i];
            const auto id = logged.has(Trait::Logged) ? logged.evidence.find("confirmedBy") : std::nullopt;
            if (!id) {
                continue;
            }
            const std::optional<TextArg> file = logged.evidence.find("confirmedIn");
            const auto cause = std::ranges::find_if(order_, [&](std::size_t other) {
                const Finding& each = findings_[other];
                return each.id == id->text && each.logDir == logged.logDir &&
                       (!file || file->text == escapeName(joinPath(lastName(each.dir), lastName(each.file))));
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

    /// The log only shows that an unclean election may have cost records. A diverged replica of that partition shows
    /// which ones, and has the steps that save them. The line can be in the log of any controller.
    void joinElectionsToDivergences()
    {
        for (const std::size_t i : order_) {
            if (causes_[i] != i || !quotesOneElection(findings_[i])) {
                continue;
            }
            const std::string quote = english(findings_[i].sentence);
            const auto diverged = std::ranges::find_if(order_, [&](std::size_t other) {
                const Finding& finding = findings_[other];
                const bool losesRecords = isAmong(finding.id, kDivergedReplica) && finding.severity == Severity::Loss;
                return losesRecords &&
                       quote.find(" for " + std::string(finding.partition()) + ' ') != std::string::npos;
            });
            if (diverged != order_.end()) {
                causes_[i] = rootCauseOf(*diverged);
            }
        }
    }

    /// A finding with Trait::ComesFirst takes in all problems of its log dir, because their steps would fail or do harm
    /// before its own. The next check lists them. Several log dirs with the same such finding share one incident.
    /// Only the question whether the log dirs belong together stays apart, because that finding can rest on it.
    void joinToWhatComesFirst()
    {
        std::map<std::size_t, std::size_t> leaders; // by log dir
        std::map<std::string_view, std::size_t> firstOfId;
        for (const std::size_t i : order_) {
            if (isProblem(findings_[i]) && findings_[i].has(Trait::ComesFirst)) {
                leaders.try_emplace(findings_[i].logDir, firstOfId.try_emplace(findings_[i].id, i).first->second);
            }
        }
        for (const std::size_t i : order_) {
            const bool mustWait = isProblem(findings_[i]) && !findings_[i].assumes.oneBroker;
            if (const auto leader = leaders.find(findings_[i].logDir); leader != leaders.end() && mustWait) {
                causes_[i] = leader->second;
            }
        }
        for (const auto& [logDir, leader] : leaders) {
            causes_[leader] = leader;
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

    /// A log that has lost its end lacks the offsets from its log end offset on.
    static std::optional<TextArg> firstMissingOf(const Finding& finding)
    {
        const std::optional<TextArg> first = finding.evidence.find("firstMissing");
        return first ? first : finding.evidence.find("logEnd");
    }

    Location locationOf(std::size_t i, Explains::Scope scope) const
    {
        const Finding& finding = findings_[i];
        const std::string_view partition = finding.partition();
        if (scope == Explains::AllReplicas || scope == Explains::SameGap) {
            const auto gap = scope == Explains::SameGap ? firstMissingOf(finding) : std::nullopt;
            return {0, partition.substr(partition.rfind('/') + 1), Offset{gap ? gap->number : -1}, {}};
        }

        if (scope == Explains::SameLogDir) {
            return {finding.logDir, {}, std::nullopt, {}};
        }
        if (scope == Explains::SamePartition) {
            return {finding.logDir, partition, std::nullopt, {}};
        }
        const std::string_view file = scope == Explains::SameFile ? std::string_view(finding.file) : std::string_view();
        return {finding.logDir, partition, affectedSegment(finding), file};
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

/// Each logged message has its own fix, and so has each setting of a file that stops the broker, and each replaced
/// voter. Returns the name of that message, setting or voter, which keeps their incidents apart. Empty for other
/// findings.
std::string subjectOfOwnFix(const Finding& cause)
{
    if (cause.has(Trait::Logged)) {
        return cause.evidence.find("message").value_or(TextArg()).text;
    }
    if (cause.severity == Severity::Fatal && cause.evidence.find("source")) {
        return cause.evidence.find("name").value_or(TextArg()).text;
    }
    return cause.evidence.find("voterDirectoryId").value_or(TextArg()).text;
}

using RowText = std::pair<std::string_view, std::uint8_t>; // id and variant

/// Incidents repeat each other if they are worded alike. Missing indexes are one incident in either of their wordings.
RowText wordingOf(const Finding& finding, std::uint8_t variant)
{
    if (finding.repair.verb == RepairVerb::RebuildIndexes && isAmong(finding.id, kMissingOffsetIndexes)) {
        return {kMissingOffsetIndexes.ids, 0};
    }
    return {finding.id, variant};
}

/// The application whose topic has wrong settings, and the settings that it needs. Empty for other findings.
std::string applicationNeedOf(const Finding& cause)
{
    const std::optional<TextArg> owner = cause.evidence.find("owner");
    if (!owner || !cause.has(Trait::DependsOnSettings)) {
        return {};
    }
    return english(sentence("%1 %2", {*owner, cause.evidence.find("required").value_or(TextArg())}));
}

} // namespace

std::vector<Incident> incidentsOf(std::span<const Finding> findings)
{
    return IncidentBuilder(findings).incidents();
}

void blameCorruptLeaders(std::vector<Incident>& incidents, std::span<const Finding> findings)
{
    for (Incident& incident : incidents) {
        const Finding& follower = findings[incident.cause];
        const auto damage = std::ranges::find_if(incident.related, [&](std::size_t i) {
            return isProblem(findings[i]) && findings[i].has(Trait::CorruptLog) &&
                   findings[i].logDir != follower.logDir;
        });
        if (corruptOffsetAheadOf(follower) && damage != incident.related.end()) {
            std::swap(incident.cause, *damage); // the fix stays with the replicas
        }
    }
}

std::vector<Repeats> repeatsOf(std::span<const Incident> incidents, std::span<const Finding> findings)
{
    std::vector<Repeats> all;
    std::map<std::tuple<Severity, ProblemHarm, BrokerEffect, RowText, RowText, std::string, bool>, std::size_t> known;
    for (const Incident& incident : incidents) {
        const Finding& cause = findings[incident.cause];
        const Finding& fix = findings[incident.fix];

        // The topics of one application are one incident, whether or not their sentences name a deadline.
        const std::string need = applicationNeedOf(cause);
        const std::string message = need.empty() ? subjectOfOwnFix(cause) : need;
        const std::uint8_t variant = need.empty() ? cause.sentenceVariant : 0;

        // The same fault is a problem of its own where it is no question.
        const auto [at, isNew] =
            known.try_emplace({incident.severity, incident.harm.kind, cause.effect, wordingOf(cause, variant),
                               wordingOf(fix, fix.fixVariant), message, incident.isQuestion},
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

std::optional<OffsetSpan> missingOffsetsOf(const Finding& finding)
{
    const std::optional<TextArg> first = finding.evidence.find("firstMissing");
    const std::optional<TextArg> last = finding.evidence.find("lastMissing");
    if (!first || !last) {
        return std::nullopt;
    }
    return OffsetSpan{Offset{first->number}, Offset{last->number} + 1};
}

std::optional<std::int64_t> acknowledgedInCorruptEnd(const Finding& finding)
{
    if (!finding.has(Trait::CorruptTail) || !finding.evidence.find("highWatermark")) {
        return std::nullopt;
    }
    return finding.evidence.find("lostOffsets").value_or(TextArg()).number;
}

} // namespace core
