#include "core/steps/rehearsal.h"

#include <algorithm>
#include <new>

#include "core/health/replicas/replica_findings.h"
#include "core/repair/planner/case_repair.h"
#include "core/steps/loss_text.h"

namespace core {

namespace {

/// A rebuild writes no log, and the check has just read every batch that it needs. A rehearsal would add little, and
/// read the segments twice more.
constexpr std::uint64_t kMostRehearsedRebuildBytes = std::uint64_t{16} << 20;
/// The next check lists the others.
constexpr std::size_t kMostNamedRepairs = 5;

bool isAutomatic(const Finding& finding)
{
    return isCorrection(finding) && hasRepair(finding);
}

/// Its repair takes batches from other replicas, or gives them up.
bool concernsBatches(const Finding& finding)
{
    return finding.repair.verb == RepairVerb::Restore || finding.repair.verb == RepairVerb::Salvage ||
           isCorruptButUploaded(finding);
}

bool isRefused(const RepairCandidate& candidate)
{
    return candidate.refusal.has_value();
}

using FindingKey = std::tuple<std::size_t, std::string, std::string, std::optional<Offset>>;

FindingKey keyOf(const Finding& finding)
{
    return {finding.logDir, lastName(finding.partition()), finding.id, finding.segment};
}

class Rehearsal {
public:
    Rehearsal(const Case& subject, const Assessment& assessment, const AssessOptions& options,
              std::span<RepairCandidate> candidates, const RunContext& context)
        : case_(subject)
        , assessment_(assessment)
        , options_(options)
        , commands_(subject, options)
        , context_(context.withoutProgress())
    {
        const auto onlookers = std::ranges::find_if(candidates, &RepairCandidate::onlooker);
        candidates_ = {candidates.begin(), onlookers};
        onlookers_ = {onlookers, candidates.end()};
    }

    std::vector<Step> run() &&
    {
        if (mayRehearse()) {
            try {
                state_.emplace(case_, assessment_, CaseRepair::Scope::Rehearsal, context_, events_);
                chooseSteps();
                return std::move(steps_);
            } catch (const Error& error) { // such as no room for a temporary file
                whyNot_ = sentence(CORE_TEXT("core", "the rehearsal failed (%1)"), {arg::error(error)});
            } catch (const std::bad_alloc&) {
                whyNot_ = sentence(CORE_TEXT("core", "there was not enough memory"));
            }
            state_.reset();
            steps_.clear();
            eased_.clear();
        }
        chooseSteps();
        return std::move(steps_);
    }

private:
    using Group = std::vector<RepairCandidate*>;

    const Finding& findingAt(std::size_t index) const
    {
        const auto eased = eased_.find(index);
        return eased != eased_.end() ? eased->second : assessment_.findings[index];
    }

    const Finding& fixOf(const RepairCandidate& candidate) const { return findingAt(candidate.findings->fix); }

    /// The problems of the candidate that Seglens can repair, and that the steps so far have left.
    std::vector<const Finding*> openProblems(const RepairCandidate& candidate) const
    {
        std::vector<std::size_t> all = candidate.findings->related;
        all.insert(all.begin(), candidate.findings->cause);
        std::vector<const Finding*> open;
        for (const std::size_t i : all) {
            const Finding& finding = findingAt(i);
            if (isProblem(finding) && hasRepair(finding) && remaining_.contains(keyOf(finding))) {
                open.push_back(&finding);
            }
        }
        return open;
    }

    template <class Test>
    bool hasOpen(const RepairCandidate& candidate, const Test& test) const
    {
        return std::ranges::any_of(openProblems(candidate), [&](const Finding* each) { return test(*each); });
    }

    /// The problems that must go for the incident to be over. The others follow from them.
    std::size_t countDecisive(const RepairCandidate& candidate) const
    {
        return static_cast<std::size_t>(std::ranges::count_if(openProblems(candidate), [&](const Finding* each) {
            return each == &fixOf(candidate) || concernsBatches(*each);
        }));
    }

    void takeRemaining(std::span<const Finding> findings)
    {
        remaining_.clear();
        for (const Finding& finding : findings) {
            if (isProblem(finding)) {
                remaining_.insert(keyOf(finding));
            }
        }
    }

    std::uint64_t bytesToRead(const std::set<std::string>& dirs) const
    {
        if (dirs.contains("") || dirs.contains(kClusterMetadataDir)) { // every partition is assessed again
            return assessment_.scanned.bytes;
        }
        std::uint64_t bytes = 0;
        for (const CaseLogDir& logDir : case_.logDirs()) {
            for (const std::string& dir : dirs) {
                const auto found = logDir.directory->find(dir);
                const auto entries = found && found.value() ? logDir.directory->list(dir) : std::vector<DirEntry>();
                for (const DirEntry& entry : entries ? entries.value() : std::vector<DirEntry>()) {
                    bytes += entry.name.ends_with(".log") ? entry.size : 0;
                }
            }
        }
        return bytes;
    }

    /// Sets the reason if it may not, unless only indexes are rebuilt.
    bool mayRehearse()
    {
        std::set<std::string> dirs;
        bool running = false;
        bool onlyIndexes = true;
        takeRemaining(assessment_.findings);
        for (const RepairCandidate& candidate : candidates_) {
            for (const Finding* const finding : openProblems(candidate)) {
                dirs.insert(lastName(finding->partition()));
                running = running || case_.brokerOf(finding->logDir).running;
                onlyIndexes =
                    onlyIndexes && finding->repair.verb == RepairVerb::RebuildIndexes && isAutomatic(*finding);
            }
        }
        if (running) {
            whyNot_ = sentence(CORE_TEXT("core", "the broker is running"));
        } else if (!assessment_.verdict.complete) {
            whyNot_ = sentence(CORE_TEXT("core", "not everything was checked"));
        } else if (!onlyIndexes || bytesToRead(dirs) <= kMostRehearsedRebuildBytes) {
            return true;
        }
        whyNot_ = onlyIndexes ? Text() : whyNot_;
        return false;
    }

    void chooseSteps()
    {
        takeRemaining(assessment_.findings);
        for (RepairCandidate& candidate : candidates_) {
            candidate.refusal.reset();
        }
        for (RepairCandidate& onlooker : onlookers_) {
            onlooker.resolved = false;
        }
        offerLossless();
        offerBitsInsteadOfCopies();
        offerByName(true);
        offerEasedRepairs();
        offerLossy();
        const std::size_t offered = steps_.size();
        offerByName(false);
        if (steps_.size() > offered && std::ranges::any_of(candidates_, isRefused)) { // a root file was in its way
            offerLossless();
            offerLossy();
        }
        for (RepairCandidate& candidate : candidates_) {
            candidate.resolved = countDecisive(candidate) == 0;
        }
        if (state_ && !steps_.empty()) {
            rehearseStart();
        }
    }

    /// The findings after the last repair say what the start that follows does. A problem that the case already had
    /// keeps its own advice.
    void rehearseStart()
    {
        const auto placeOf = [](const Finding& each) { return std::pair(each.logDir, lastName(each.partition())); };
        std::set<std::pair<std::size_t, std::string>> advised;
        for (const Finding& finding : assessment_.findings) {
            if (costsRecordsAtStartup(finding) && remaining_.contains(keyOf(finding))) {
                advised.insert(placeOf(finding));
            }
        }
        std::map<std::pair<std::size_t, std::string>, const Finding*> costly;
        for (const Finding& finding : state_->findings()) {
            if (costsRecordsAtStartup(finding) && !advised.contains(placeOf(finding))) {
                costly.try_emplace(placeOf(finding), &finding);
            }
        }
        for (RepairCandidate& candidate : candidates_) {
            if (const auto found = costly.find(placeOf(fixOf(candidate)));
                candidate.resolved && found != costly.end()) {
                candidate.startLoses = found->second->sentence;
                costly.erase(found);
            }
        }
    }

    /// Of several batches with a wrong CRC, the finding shows only whether one bit explains the first.
    bool needsBitsRestored(const Finding& finding) const
    {
        return state_ ? mayHaveFlippedBits(finding) && finding.evidence.find("flippedBit") : hasOneFlippedBit(finding);
    }

    /// Without a rehearsal, only the catalogue says what a restore loses.
    bool mayBeLossless(const Finding& finding) const
    {
        if (finding.repair.verb == RepairVerb::Restore) {
            return state_ || finding.repair.loses.empty();
        }
        return needsBitsRestored(finding) || (state_ && finding.has(Trait::LostMarker));
    }

    bool fitsLosslessRepair(const RepairCandidate& candidate) const
    {
        const auto savesBatches = [this](const Finding& each) {
            return mayBeLossless(each) || each.repair.verb == RepairVerb::PatchHeader;
        };
        if (candidate.mustLose) {
            return false;
        }
        const Finding& fix = fixOf(candidate);
        if (isAutomatic(fix) || mayBeLossless(fix)) {
            return true;
        }
        return state_ && hasOpen(candidate, savesBatches);
    }

    void offerBitsInsteadOfCopies()
    {
        const auto hasFlippedBit = [this](const RepairCandidate& each) {
            return isRefused(each) && hasOpen(each, [this](const Finding& open) { return needsBitsRestored(open); });
        };
        if (std::ranges::any_of(candidates_, hasFlippedBit)) {
            offerLossless(true);
        }
    }

    void offerLossless(bool restoresBits = false)
    {
        RepairRequest request = commands_.request();
        request.lossless = true;
        request.restoreBits = restoresBits;
        Group group;
        for (RepairCandidate& candidate : candidates_) {
            const Finding& fix = fixOf(candidate);
            const bool restores = fix.repair.verb == RepairVerb::Restore;
            if (!fitsLosslessRepair(candidate)) {
                continue;
            }
            group.push_back(&candidate);
            for (const Finding* const finding : openProblems(candidate)) {
                // A batch from another replica is certain, and a restored bit only very likely.
                request.restoreBits |= needsBitsRestored(*finding) && !(restores && fix.repair.loses.empty());
                if (isAutomatic(*finding) || mayBeLossless(*finding)) {
                    request.ids.insert(finding->id);
                }
            }
        }
        // Without names, a repair that restores no replica also acts on notes.
        const bool sweepsNotes = std::ranges::any_of(assessment_.findings, [](const Finding& each) {
            return !isProblem(each) && !each.harmless && each.repair.automatic;
        });
        const bool checkedAll = options_.only.empty() && !assessment_.coverage.singleFiles;
        if (checkedAll && (restoresFromReplicas(request) || !sweepsNotes)) {
            request.ids.clear();
        }
        offer(request, group);
    }

    /// The repairs that are not automatic, one command for each kind.
    void offerByName(bool lossless)
    {
        std::map<std::string, Group> groups; // by finding id
        for (RepairCandidate& candidate : candidates_) {
            const std::vector<const Finding*> open = openProblems(candidate);
            const bool loses = hasOpen(candidate, [](const Finding& each) { return !each.repair.loses.empty(); });
            const bool byHand = hasOpen(candidate, [](const Finding& each) { return !isAutomatic(each); });
            const bool fits = lossless ? !loses && !candidate.mustLose : loses && candidate.mayLose;
            if (byHand && fits && !hasOpen(candidate, concernsBatches)) {
                groups[open.front()->id].push_back(&candidate);
            }
        }
        std::size_t offered = 0;
        for (auto each = groups.begin(); each != groups.end() && offered++ < kMostNamedRepairs; ++each) {
            RepairRequest request = commands_.request();
            request.lossless = lossless;
            for (const RepairCandidate* const candidate : each->second) {
                for (const Finding* const finding : openProblems(*candidate)) {
                    request.ids.insert(finding->id);
                }
            }
            keepTo(each->second, request, [&](const Finding& finding) { return request.ids.contains(finding.id); });
            if (!request.ids.empty()) {
                offer(request, each->second);
            }
        }
    }

    /// The steps so far can make a lossless repair possible, as new leader epochs do for segments in tiered storage.
    void offerEasedRepairs()
    {
        if (!state_ || steps_.empty()) {
            return;
        }
        std::map<FindingKey, const Repair*> automatic;
        for (const Finding& finding : state_->findings()) {
            if (isProblem(finding) && isAutomatic(finding)) {
                automatic.emplace(keyOf(finding), &finding.repair);
            }
        }
        for (std::size_t i = 0; i < assessment_.findings.size(); ++i) {
            const Finding& finding = assessment_.findings[i];
            if (const auto now = automatic.find(keyOf(finding)); now != automatic.end() && !isAutomatic(finding)) {
                eased_.emplace(i, finding).first->second.repair = *now->second;
            }
        }
        if (!eased_.empty()) {
            offerLossless();
        }
    }

    void offerLossy()
    {
        RepairRequest request = commands_.request();
        request.acceptLoss = true;
        Group group;
        for (RepairCandidate& candidate : candidates_) {
            if (candidate.mustLose || (candidate.mayLose && hasOpen(candidate, concernsBatches))) {
                group.push_back(&candidate);
            }
        }
        keepTo(group, request, [](const Finding& finding) {
            return isProblem(finding) &&
                   (concernsBatches(finding) ||
                    finding.has(Trait::CorruptLog | Trait::MissingRecords | Trait::BeyondLogEnd | Trait::Replicas));
        });
        offer(request, group);
    }

    /// Names the partitions of the group if the request would also reach others.
    template <class Reaches>
    void keepTo(const Group& group, RepairRequest& request, const Reaches& reaches) const
    {
        std::set<std::string> own;
        for (const RepairCandidate* const candidate : group) {
            for (const Finding* const finding : openProblems(*candidate)) {
                own.insert(lastName(finding->partition()));
            }
        }
        const bool reachesOthers = std::ranges::any_of(assessment_.findings, [&](const Finding& finding) {
            return reaches(finding) && !own.contains(lastName(finding.partition())) &&
                   (!isProblem(finding) || remaining_.contains(keyOf(finding)));
        });
        if (reachesOthers && !own.contains("")) {
            request.partitions = std::move(own);
        }
    }

    void offer(const RepairRequest& request, const Group& group)
    {
        if (group.empty()) {
            return;
        }
        std::set<std::size_t> brokers;
        std::vector<std::size_t> decisiveBefore;
        std::vector<std::vector<const Finding*>> open;
        for (const RepairCandidate* const candidate : group) {
            open.push_back(openProblems(*candidate));
            decisiveBefore.push_back(countDecisive(*candidate));
            for (const Finding* const finding : open.back()) {
                brokers.insert(case_.logDirs()[finding->logDir].broker);
            }
        }
        Step step{.command = commands_.repair(request),
                  .kind = StepSpec::Repair,
                  .rehearsed = state_.has_value(),
                  .repair = std::make_shared<const RepairRequest>(request),
                  .brokers = {brokers.begin(), brokers.end()}};
        const std::set<FindingKey> earlier = remaining_;
        std::optional<CaseRepair> next = state_ ? rehearse(request, group, step) : assume(group, step);
        std::vector<Text> usedWays;
        std::vector<const Finding*> fixes;
        for (std::size_t i = 0; i < group.size(); ++i) {
            const std::size_t decisive = countDecisive(*group[i]);
            if (decisive < decisiveBefore[i] || (decisive == 0 && openProblems(*group[i]).size() < open[i].size())) {
                step.incidents.push_back(group[i]->incident);
                usedWays.push_back(wayFor(fixOf(*group[i]), open[i], request, next && next->onlyCorrectedLogs()));
                fixes.push_back(&fixOf(*group[i]));
            }
        }
        if (fixes.empty()) {
            remaining_ = earlier;
            return;
        }
        if (next) {
            state_.emplace(std::move(*next));
            creditOthers(step, earlier);
        }
        std::ranges::sort(step.incidents);
        step.incidents.erase(std::unique(step.incidents.begin(), step.incidents.end()), step.incidents.end());
        describe(step, usedWays, fixes);
        steps_.push_back(std::move(step));
    }

    /// The step also serves the incidents that it has ended although it was not chosen for them.
    void creditOthers(Step& step, const std::set<FindingKey>& earlier)
    {
        std::set<std::pair<std::size_t, std::string>> changedProblem; // it may be the same one under another name
        for (const FindingKey& key : remaining_) {
            if (!earlier.contains(key)) {
                changedProblem.emplace(std::get<0>(key), std::get<1>(key));
            }
        }
        for (const std::span<RepairCandidate> some : {candidates_, onlookers_}) {
            for (RepairCandidate& other : some) {
                const FindingKey key = keyOf(fixOf(other));
                if (earlier.contains(key) && !remaining_.contains(key) &&
                    !changedProblem.contains({std::get<0>(key), std::get<1>(key)})) {
                    other.resolved = true;
                    step.incidents.push_back(other.incident);
                }
            }
        }
    }

    std::optional<CaseRepair> rehearse(const RepairRequest& request, const Group& group, Step& step)
    {
        CaseRepair next = *state_;
        const Status done = next.apply(request);
        if (!done && done.error().code != Errc::Refused) {
            throw Error(done.error());
        }
        for (RepairCandidate* const candidate : group) {
            const std::string dir = lastName(fixOf(*candidate).partition());
            candidate->refusal = !done ? done.error() : dir.empty() ? std::nullopt : next.refusal(dir);
        }
        if (!done) {
            return std::nullopt;
        }
        takeRemaining(next.findings());
        std::vector<LostRange> lost;
        std::vector<ChangedTransaction> transactions;
        for (const auto& [logDir, work] : next.work()) {
            const auto earlier = state_->work().find(logDir);
            const RepairOutcome none;
            const RepairOutcome& known = earlier == state_->work().end() ? none : earlier->second.made();
            std::ranges::copy_if(work.made().lost, std::back_inserter(lost), [&](const LostRange& range) {
                return std::ranges::count(known.lost, range) == 0 && !(request.lossless && range.from == range.to);
            });
            transactions.insert(transactions.end(), work.made().transactions.begin() + std::ssize(known.transactions),
                                work.made().transactions.end());
        }
        step.loses = lossText(lost, transactions);
        return next;
    }

    std::optional<CaseRepair> assume(const Group& group, Step& step)
    {
        for (const RepairCandidate* const candidate : group) {
            for (const Finding* const finding : openProblems(*candidate)) {
                remaining_.erase(keyOf(*finding));
                if (finding->repair.verb == RepairVerb::Restore) { // the next check tells what remains of that replica
                    std::erase_if(remaining_, [finding](const FindingKey& key) {
                        return std::get<0>(key) == finding->logDir &&
                               std::get<1>(key) == lastName(finding->partition());
                    });
                }
            }
        }
        if (step.repair->acceptLoss) {
            step.loses = group.size() == 1 && !fixOf(*group.front()).repair.loses.empty()
                             ? fixOf(*group.front()).repair.loses
                             : sentence(CORE_TEXT("core", "the records that its plan lists."));
        }
        return std::nullopt;
    }

    /// `open` are the problems of the incident before the step.
    static Text wayFor(const Finding& fix, const std::vector<const Finding*>& open, const RepairRequest& request,
                       bool corrected)
    {
        if (request.restoreBits &&
            std::ranges::any_of(open, [](const Finding* each) { return hasOneFlippedBit(*each); })) {
            return sentence(CORE_TEXT("core", "Restore the flipped bit that explains the CRC mismatch."));
        }
        if (corrected && fix.repair.verb == RepairVerb::Restore) { // nothing had to be copied
            return sentence(CORE_TEXT("core", "Correct the log from the partition's own files."));
        }
        if (fix.repair.verb == RepairVerb::Salvage) {
            return sentence(request.lossless
                                ? CORE_TEXT("core", "Write the lost transaction marker again.")
                                : CORE_TEXT("core", "Remove the corrupt data, and keep the batches after it."));
        }
        if (open.empty() || std::ranges::count(open, &fix) > 0) {
            return fix.repair.how;
        }
        return request.acceptLoss ? sentence(CORE_TEXT("core", "Give up the records that no replica has."))
                                  : open.front()->repair.how;
    }

    void describe(Step& step, const std::vector<Text>& ways, const std::vector<const Finding*>& fixes) const
    {
        std::vector<Text> places;
        std::set<std::string> known;
        for (const Finding* const fix : fixes) {
            const Text place = fix->partition().empty() ? sentence(CORE_TEXT("core", "the log dir"))
                                                        : sentence("%1", {arg::path(lastName(fix->partition()))});
            if (known.insert(lastName(fix->partition())).second) {
                places.push_back(place);
            }
        }
        const bool oneWay = std::ranges::count(ways, ways.front()) == std::ssize(ways);
        const TextArg way = arg::text(
            oneWay ? ways.front() : sentence(CORE_TEXT("core", "Repair %1."), {arg::text(listPhrase(places))}));
        const bool lossless = step.repair->lossless;
        if (!lossless && step.loses.empty()) { // it costs something other than records
            step.loses = fixes.front()->repair.loses;
        }
        step.partition = fixes.size() == 1 && step.brokers.size() == 1 ? fixes.front()->partition() : "";
        const bool usesUploads =
            std::ranges::any_of(fixes, [](const Finding* fix) { return lastUploadedOffset(*fix).has_value(); });
        if (step.rehearsed && usesUploads && step.loses.empty()) {
            step.text =
                sentence(CORE_TEXT("core", "%1 Nothing is lost if the remote segments are intact, which Seglens "
                                           "cannot check. This can be undone."),
                         {way});
        } else if (step.rehearsed) {
            step.text = sentence(step.loses.empty() ? CORE_TEXT("core", "%1 Nothing is lost, and it can be undone.")
                                                    : CORE_TEXT("core", "%1 This can be undone."),
                                 {way});
        } else if (whyNot_.empty()) {
            step.text = sentence(CORE_TEXT("core", "%1 No log is changed, and it can be undone."), {way});
        } else {
            step.text = sentence(
                lossless ? CORE_TEXT("core", "%1 This was not rehearsed, because %2, but --lossless refuses any loss.")
                         : CORE_TEXT("core", "%1 This was not rehearsed, because %2, so read the plan first."),
                {way, arg::text(whyNot_)});
        }
    }

    const Case& case_;
    const Assessment& assessment_;
    const AssessOptions& options_;
    std::span<RepairCandidate> candidates_;
    std::span<RepairCandidate> onlookers_;
    const CaseCommands commands_;
    const RunContext context_;
    const RepairEvents events_;
    std::optional<CaseRepair> state_; // after the steps so far; nothing: they are not rehearsed
    Text whyNot_;
    std::set<FindingKey> remaining_;       // the problems after the steps so far
    std::map<std::size_t, Finding> eased_; // by index, with the repair that they have after the steps so far
    std::vector<Step> steps_;
};

} // namespace

bool hasRepair(const Finding& finding)
{
    switch (finding.repair.verb) {
    case RepairVerb::None:
    case RepairVerb::Propose:
        return false;
    case RepairVerb::Salvage:
        return true;
    case RepairVerb::PartitionMetadata:
        return finding.evidence.find("proposedTopicId").has_value();
    case RepairVerb::Permissions:
        return !finding.dir.empty() || !finding.file.empty(); // repairs never change the log dir itself
    default:
        return !finding.has(Trait::SkippedByRecovery);
    }
}

bool costsRecordsAtStartup(const Finding& finding)
{
    const bool byElection = finding.has(Trait::Replicas) && finding.severity <= Severity::Loss;
    const bool byRecovery = finding.cost.records > 0 || finding.cost.acknowledged;
    return isProblem(finding) && (byElection || byRecovery);
}

std::vector<Step> rehearseRepairs(const Case& subject, const Assessment& assessment, const AssessOptions& options,
                                  std::span<RepairCandidate> candidates, const RunContext& context)
{
    return std::ranges::all_of(candidates, &RepairCandidate::onlooker)
               ? std::vector<Step>()
               : Rehearsal(subject, assessment, options, candidates, context).run();
}

} // namespace core
