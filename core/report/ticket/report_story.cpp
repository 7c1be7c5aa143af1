// The check sees only the files as they are now. The journals of repairs also keep what each log looked like before,
// which offsets were corrected or copied, and which were given up. StoryTeller joins the two:
//
// 1. It reads the completed journals, oldest first, into one RepairedReplica for each replica that they changed.
// 2. It takes what is still lost from the assessment, and looks up its former state and its times.
// 3. It adds those to the records of the page.
// 4. After a repair, it adds what was done.
// 5. If no problem is left, the repair becomes the subject of the page: headline, what happened, a picture of before
//    and after, and what remains to do.

#include "core/report/ticket/report_story.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "core/base/equal_span.h"
#include "core/case/known_copies.h"
#include "core/change/repair_memory.h"
#include "core/diagnosis/catalogue/check_row.h"
#include "core/diagnosis/catalogue/manual_fixes.h"
#include "core/diagnosis/follow_up/follow_up_words.h"
#include "core/diagnosis/offsets/affected_names.h"
#include "core/diagnosis/replicas/replica_findings.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/io/path_status.h"
#include "core/report/analyses/sheet.h"
#include "core/report/plan/damage_phrases.h"
#include "core/report/plan/journaled_account.h"
#include "core/report/ticket/follow_up_section.h"
#include "core/report/ticket/report_damage.h"

namespace core {

namespace {

/// A replica whose records a journal says were changed.
struct RepairedReplica {
    const ReplicaAccount* now = nullptr;
    const ReportLogDir* logDir = nullptr;
    const FormerLog* first = nullptr;   // before the oldest repair; null: its journal does not have that
    std::optional<Account> before = {}; // the account of `first`
    OffsetSet corrected = {};
    OffsetSet copied = {};
    std::vector<DamagedRecords> givenUp = {}; // with the times of their journal
    OffsetSet lostEnds = {};                  // the broker gives these offsets to new records
};

class StoryTeller {
public:
    StoryTeller(ReportAnswer& answer, const Report& report)
        : answer_(answer)
        , report_(report)
    {
        // `report.repairs` is sorted newest first.
        for (auto repair = report.repairs.rbegin(); repair != report.repairs.rend(); ++repair) {
            if (repair->state == ChangeRecord::State::Done) {
                read(*repair);
            }
        }
        for (const AffectedPartition& partition : accepted()) {
            std::ranges::move(rangesOf(partition), std::back_inserter(givenUp_));
        }
    }

    void tell()
    {
        // `beforeRepair` is the verdict on the files before the last repair, and has a severity if they had a problem.
        // It shows the repairs that change no records, such as a rebuilt index.
        // Of a repair on another host there is only the journal.
        const bool wasRepairedElsewhere = !files_.empty() && !report_.input->diskPath();
        const bool repaired = isOfCopy_ || !replicas_.empty() || wasRepairedElsewhere || remembersProblem_ ||
                              (report_.beforeRepair && report_.beforeRepair->severity);
        addRecords();
        if (!repaired) {
            return;
        }
        addDone();

        // A problem that is still there remains the subject of the page.
        if (needsFurtherWork()) {
            if (isOfCopy_) {
                answer_.remarks.insert(answer_.remarks.begin(), sentence(kOnlyCopyWasRepaired));
            }
            return;
        }
        if (isOfCopy_) {
            addHeadlineOfCopy();
        } else if (report_.verdict.problem.rating == Rating::Healthy) {
            addHeadline();
        } else {
            addHeadlineWithoutAllClear();
        }
        addHappened();
        addPicture();
        addWhatRemains();
    }

private:
    using Prospect = DamagedRecords::Prospect;

    struct Key {
        std::string partition; // the name of its directory
        std::size_t logDir = 0;

        bool operator<(const Key& other) const
        {
            return std::tie(partition, logDir) < std::tie(other.partition, other.logDir);
        }
    };

    /// A repair can leave a problem that ends by itself, such as a high watermark that the leader sets again.
    bool needsFurtherWork() const
    {
        return std::ranges::any_of(report_.assessment->findings,
                                   [](const Finding& each) { return isProblem(each) && !needsNoAction(each); });
    }

    /// Finds or adds the entry of a replica. Null if the replica is not in the report.
    RepairedReplica* replicaOf(const ReportLogDir& logDir, const std::string& dir)
    {
        if (const auto known = replicas_.find({dir, logDir.index}); known != replicas_.end()) {
            return &known->second;
        }
        const std::vector<ReplicaAccount>& all = report_.assessment->accounts;
        const auto now = std::ranges::find_if(
            all, [&](const ReplicaAccount& each) { return each.logDir == logDir.index && lastName(each.name) == dir; });
        if (now == all.end()) {
            return nullptr;
        }
        RepairedReplica& added = replicas_[{dir, logDir.index}];
        added = {.now = &*now, .logDir = &logDir};
        return &added;
    }

    void read(const Journal& repair)
    {
        const auto logDir = std::ranges::find_if(report_.logDirs, [&](const ReportLogDir& each) {
            return each.path == repair.rootPath || realPath(each.directory->diskPath().value_or("")) == repair.rootPath;
        });
        if (logDir == report_.logDirs.end()) {
            return;
        }
        for (const JournalStep& step : repair.steps) {
            files_.insert(joinPath(repair.rootPath, step.path));
        }
        remembersProblem_ = remembersProblem_ || (repair.memory && !repair.memory->problems.empty());
        for (const JournalDir& dir : repair.dirs) {
            if (repair.memory && repair.memory->find(dir.path) != nullptr) {
                remembered_.insert(dir.path);
            }
        }

        // What each log was like before this repair, and which of its offsets the repair brought back.
        std::map<std::string, Account> accounts;
        for (const FormerLog& log : repair.formerLogs) {
            const std::optional<Account> account = accountOf(log);
            RepairedReplica* const replica = account ? replicaOf(*logDir, log.dir) : nullptr;
            if (replica == nullptr) {
                continue;
            }
            accounts[log.dir] = *account;
            if (replica->first == nullptr) {
                replica->first = &log;
                replica->before = account;
            }
            const auto remedied = [&log](std::string_view remedy) {
                std::vector<OffsetSpan> spans;
                for (const FormerRange& range : log.ranges) {
                    spans.push_back(range.remedy == remedy ? OffsetSpan{range.from, range.to} : OffsetSpan());
                }
                return OffsetSet(std::move(spans));
            };
            replica->corrected = replica->corrected | remedied("corrected");
            replica->copied = replica->copied | remedied("copied");
            replica->lostEnds = replica->lostEnds - replica->copied;
        }

        // The offsets that this repair gave up. If they reach the former log end offset, the log now ends earlier.
        for (const LostRange& gap : repair.gaps) {
            RepairedReplica* const replica = gap.from < gap.to ? replicaOf(*logDir, gap.dir) : nullptr;
            if (replica == nullptr) {
                continue;
            }
            const auto former = accounts.find(gap.dir);
            replica->givenUp.push_back(rangeIn(former != accounts.end() ? former->second : replica->now->account,
                                               gap.dir, {gap.from, gap.to}, Prospect::GivenUp));
            if (repair.verb == "repair" && former != accounts.end() && gap.to >= former->second.end()) {
                replica->lostEnds = replica->lostEnds | OffsetSet({{gap.from, gap.to}});
            }
        }
    }

    std::span<const AffectedPartition> accepted() const
    {
        const std::shared_ptr<const FollowUps>& followUps = report_.assessment->followUps;
        return followUps != nullptr ? followUps->accepted.partitions : std::span<const AffectedPartition>();
    }

    /// Divides the accepted records by the gaps of the journals, which have their former states and their times.
    std::vector<DamagedRecords> rangesOf(const AffectedPartition& partition) const
    {
        std::map<Offset, const DamagedRecords*> describedFrom;
        for (auto own = replicas_.lower_bound({partition.name, 0});
             own != replicas_.end() && own->first.partition == partition.name; ++own) {
            for (const DamagedRecords& gap : own->second.givenUp) {
                describedFrom.emplace(gap.offsets.from, &gap);
            }
        }
        for (const DamagedRecords& gap : equalSpan(damaged_, partition.name, &DamagedRecords::partition)) {
            describedFrom.emplace(gap.offsets.from, &gap); // as by another broker's journal
        }

        const AffectedEntry& entry = partition.entries.front();
        std::vector<DamagedRecords> ranges;
        for (OffsetSpan rest : entry.offsets.spans()) {
            while (rest.from < rest.to) {
                const auto next = describedFrom.upper_bound(rest.from);
                const bool isDescribed =
                    next != describedFrom.begin() && std::prev(next)->second->offsets.contains(rest.from);
                DamagedRecords range =
                    isDescribed ? *std::prev(next)->second : DamagedRecords{partition.name, rest, OffsetState::GivenUp};
                range.offsets = {rest.from, std::min(rest.to, range.offsets.to)};
                range.onlyRecords = entry.bound == CountBound::Exact;
                rest.from = range.offsets.to;
                ranges.push_back(std::move(range));
            }
        }
        // Only a diverged end, which is the last range, can have fewer records than offsets.
        if (const std::int64_t compacted = entry.offsets.size() - entry.count; compacted > 0) {
            ranges.back().scattered = std::max<std::int64_t>(ranges.back().size() - compacted, 0);
        }
        return ranges;
    }

    /// `ranges` are in the order of their offsets.
    static std::vector<DatedSpan> timesOf(std::span<const DamagedRecords> ranges)
    {
        std::vector<DatedSpan> written;
        for (const DamagedRecords& range : ranges) {
            written.push_back({range.offsets, range.writtenAfter, range.writtenBefore});
        }
        if (ranges.size() > kMostListedRanges) {
            const bool isInOrder = written.front().first <= written.back().last;
            written = {DatedSpan{{ranges.front().offsets.from, ranges.back().offsets.to},
                                 written.front().first,
                                 isInOrder ? written.back().last : std::nullopt}};
        }
        return written;
    }

    void addRecords()
    {
        answer_.dated = givenUp_;
        std::ranges::copy(damaged_, std::back_inserter(answer_.dated));
        if (givenUp_.empty()) {
            return;
        }

        RecordCount total;
        for (const AffectedPartition& partition : accepted()) {
            AffectedEntry entry = partition.entries.front();
            entry.written = timesOf(equalSpan(givenUp_, partition.name, &DamagedRecords::partition));
            total += entry.records();
            const auto known = std::ranges::find(answer_.records, partition.name, &PartitionRecords::name);
            PartitionRecords& records = known != answer_.records.end()
                                            ? *known
                                            : answer_.records.emplace_back(PartitionRecords{{partition.name}});
            records.add(std::move(entry));
        }

        // The figure of the headline belongs to the problem, while there is one.
        if (needsFurtherWork()) {
            answer_.remarks.push_back(
                sentence(TR("In addition, an earlier repair recorded the loss of %1."), {recordsPhrase(total)}));
        } else {
            answer_.story.loss = permanentLossSentence(total);
            answer_.headline.colour = Severity::Loss;
        }
    }

    std::set<std::string> partitions() const
    {
        std::set<std::string> names = remembered_;
        for (const auto& [key, replica] : replicas_) {
            names.insert(key.partition);
        }
        if (names.empty() && report_.partitions.size() == 1) {
            names.insert(report_.partitions.front().localDir);
        }
        return names;
    }

    /// Neither the colour nor the next startup of the repaired files holds for the broker.
    void addHeadlineOfCopy()
    {
        answer_.headline.text = {sentence(kOnlyCopyWasRepaired)};
        answer_.remarks.clear();
        if (givenUp_.empty()) {
            answer_.headline.colour = Severity::Degraded;
        }
    }

    /// The archive that closes a ticket rarely has all segments. The journals still show that a repair was made.
    void addHeadlineWithoutAllClear()
    {
        answer_.remarks.insert(answer_.remarks.begin(), answer_.headline.text.lead);
        answer_.headline.text = {sentence(TR("A repair was made."))};
        if (const std::set<std::string> names = partitions(); !names.empty()) {
            answer_.headline.text = {
                sentence(TR("A repair was made in %1."),
                         {ownTopicsFirstPhrase({names.begin(), names.end()}, kMostDrawnPartitions)})};
        }
    }

    void addHeadline()
    {
        const std::set<std::string> names = partitions();
        if (names.empty()) {
            answer_.headline.text = {sentence(TR("The files are repaired."))};
        } else if (names.size() == 1) {
            answer_.headline.text = {sentence(TR("Partition %1 is repaired."), {arg::path(*names.begin())})};
        } else {
            answer_.headline.text = {sentence(TR("%1 partitions are repaired."), {cell::count(names.size())})};
        }

        // The outlook now opens with what the repair kept. The next startup is left to a step of addWhatRemains().
        std::vector<Text> later = std::exchange(answer_.remarks, {});
        std::erase(later, report_.verdict.startup.sentence);
        if (givenUp_.empty()) {
            const bool gaveUpOffsets =
                std::ranges::any_of(report_.repairs, [](const Journal& each) { return !each.gaps.empty(); });
            if (!gaveUpOffsets && !hasFollowUpOfLoss(*report_.assessment)) {
                answer_.remarks = {sentence(TR("The repair discarded no records."))};
            }
        } else if (const Account& account = report_.assessment->accounts.front().account;
                   report_.partitions.size() == 1 && account.onlyRecords) {
            answer_.remarks = {{{TR_N("The other %n records in the partition are readable."),
                                 "The other record in the partition is readable."},
                                {},
                                account.count(OffsetState::Readable)}};
        } else {
            answer_.remarks = {sentence(TR("All other records are readable."))};
        }
        std::ranges::copy(later, std::back_inserter(answer_.remarks));
    }

    Text brokersOf(std::vector<std::int32_t> nodes) const
    {
        std::ranges::sort(nodes);
        nodes.erase(std::unique(nodes.begin(), nodes.end()), nodes.end());
        return nodes.empty() ? sentence(TR("the broker")) : nodesPhrase(nodes);
    }

    template <class Test>
    Text brokersWhere(const Test& holds) const
    {
        std::vector<std::int32_t> nodes;
        for (const auto& [key, replica] : replicas_) {
            if (replica.logDir->broker.nodeId && holds(replica)) {
                nodes.push_back(*replica.logDir->broker.nodeId);
            }
        }
        return brokersOf(std::move(nodes));
    }

    static bool wasDamaged(const RepairedReplica& replica)
    {
        return replica.before && !damagedOffsets(*replica.before).empty();
    }

    /// Tells the first few places that were damaged before the repairs, or else the verdict before the last one.
    void addHappened()
    {
        constexpr std::size_t kMostEvents = 4;
        std::size_t places = 0;
        for (const auto& [key, replica] : replicas_) {
            // accountOf() makes one range of each range in the journal, so the same index serves both.
            for (std::size_t i = 0; replica.before && i < replica.first->ranges.size(); ++i) {
                AccountRange range = replica.before->ranges[i];
                const std::vector<FormerRange>& all = replica.first->ranges;
                const std::string& finding = all[i].finding;
                // The journal splits a damaged place where the remedy differs. The story tells it as one.
                for (; i + 1 < all.size() && all[i + 1].state == all[i].state && all[i + 1].finding == finding; ++i) {
                    range.offsets.to = all[i + 1].to;
                }
                if (const CheckInfo* const cause = isDamage(range.state) ? findCheck(finding) : nullptr) {
                    answer_.story.causes.emplace(key.partition, sentence(cause->title));
                }
                if (isDamage(range.state) && places++ < kMostEvents) {
                    answer_.story.happened.push_back(eventOf(replica, range, finding));
                }
            }
        }

        if (places > 0) {
            answer_.story.found = {
                {TR_N("The logs of %1 had damage in %n places."), "The log of %1 had damage in %n place."},
                {brokersWhere(wasDamaged)},
                static_cast<std::int64_t>(places)};
            if (places > kMostEvents) {
                answer_.story.found = sentence(TR("%1 The first ones are listed here."), {answer_.story.found});
            }
        } else if (report_.beforeRepair && report_.beforeRepair->severity) {
            answer_.story.found = sentence(TR("Before the last repair: %1"), {report_.beforeRepair->headline});
        }
    }

    RepairStory::Event eventOf(const RepairedReplica& replica, const AccountRange& range,
                               const std::string& finding) const
    {
        const bool missing = range.state == OffsetState::Missing;
        const CheckInfo* const cause = findCheck(finding);
        const char* const plainTitle = missing ? TR("Missing records") : TR("Corrupt data");
        const Text title = sentence(cause != nullptr ? cause->title : plainTitle);

        Text place = offsetsPhrase(OffsetSet({range.offsets}));
        if (replicas_.size() > 1) {
            place = sentence(TR("%1 of %2"), {place, arg::path(replica.now->name)});
        }
        return {range.state, sentence(TR("%1."), {title}),
                sentence(missing ? TR("The log was missing %1 at %2.") : TR("This made %1 unreadable at %2."),
                         {recordsPhrase(RecordCount::ofOffsets(range.offsets.size(), replica.now->account.onlyRecords)),
                          place})};
    }

    /// Each offset of a partition counts once, however many replicas got it back.
    RecordCount recovered(OffsetSet RepairedReplica::*how) const
    {
        std::map<std::string, OffsetSet> byPartition;
        RecordCount count;
        for (const auto& [key, replica] : replicas_) {
            const OffsetSet unlisted = replica.*how - byPartition[key.partition];
            byPartition[key.partition] = byPartition[key.partition] | unlisted;
            count += RecordCount::ofOffsets(unlisted.size(), replica.now->account.onlyRecords);
        }
        return count;
    }

    void addDone()
    {
        const auto add = [this](OffsetState mark, const char* lead, RecordCount count, const char* rest) {
            if (count.count() > 0) {
                answer_.story.done.push_back({mark, sentence(lead, {recordsPhrase(count)}), sentence(rest)});
            }
        };
        add(OffsetState::Readable, TR("The repair restored %1 by correcting the corrupt data."),
            recovered(&RepairedReplica::corrected), TR("The checksums confirm that the data is intact."));
        add(OffsetState::Readable, TR("The repair restored %1 from another replica."),
            recovered(&RepairedReplica::copied), TR("The checksums confirm that the data is intact."));

        const bool wereDamaged =
            std::ranges::all_of(givenUp_, [](const DamagedRecords& each) { return isDamage(each.state); });
        if (!givenUp_.empty()) {
            answer_.story.done.push_back({OffsetState::GivenUp, acceptedLossSentence(givenUp_),
                                          sentence(wereDamaged ? TR("No intact copy of these records was provided.")
                                                               : TR("The removed data is in the backup."))});
        }

        // A repair that neither recovered nor gave up records, such as a rebuilt index, is told by its files.
        if (answer_.story.done.empty()) {
            answer_.story.done.push_back(
                {OffsetState::Readable,
                 {{TR_N("%n files were repaired."), "%n file was repaired."}, {}, std::ssize(files_)},
                 sentence(TR("The originals are in the backup."))});
        }
        if (report_.verdict.problem.rating == Rating::Healthy) {
            answer_.story.done.push_back(
                {OffsetState::Readable, sentence(TR("The files were checked again.")),
                 sentence(isOfCopy_ ? TR("No problems remain in the copy.") : TR("No problems remain."))});
        }
    }

    /// Draws one replica before and after the repairs: the one that lost most, or else the first that was damaged.
    void addPicture()
    {
        const auto weight = [](const auto& each) {
            return std::pair(wasDamaged(each.second), countOf(each.second.givenUp).count());
        };
        const auto worst = std::ranges::max_element(replicas_, {}, weight);
        if (worst == replicas_.end() || !worst->second.before) {
            return;
        }

        // This picture replaces that of the present state, and has its own sums.
        for (PartitionRecords& partition : answer_.records) {
            partition.lanes.clear();
            partition.intact.reset();
        }

        const RepairedReplica& replica = worst->second;
        answer_.story.pictured = english(arg::path(replica.now->name));
        answer_.story.accounts = {
            {*replica.before},
            {withLostEnd(replica.now->account, replica.lostEnds), replica.corrected | replica.copied}};
        for (const char* const name : {TR("Before"), TR("After")}) {
            // The page had no picture yet, so the number of rows so far is the index of this row's account.
            const Account& account = answer_.story.accounts[answer_.story.replicas.size()].account;
            answer_.story.replicas.push_back({sentence(name), account.logStart().value, account.end().value});
            paintAccount(answer_.story.replicas.back(), account);
        }
    }

    void addWhatRemains()
    {
        addStartStep();
        addResendStep();
        addCauseStep();
    }

    void addStep(Text text) { answer_.steps.emplace_back(Action{.advice = std::move(text)}); }

    void addStartStep()
    {
        if (isOfCopy_) {
            addStep(sentence(TR("Run seglens check on the broker's own files, and follow its steps.")));
            return;
        }

        const auto isStopped = [](const RepairedReplica& each) { return !each.logDir->broker.running; };
        const StartPermission& permission = report_.assessment->startPermission;
        if (permission.state() == StartState::Safe && permission.brokers.size() == report_.brokers) {
            const Text start = report_.brokers > 1 ? sentence(TR("Start the brokers."))
                                                   : sentence(TR("Start %1."), {brokersWhere(isStopped)});
            // Consumers skip only a gap that has records after it. A lost end of the log is no such gap.
            const bool hasGaps = std::ranges::any_of(replicas_, [](const auto& each) {
                const Account& account = each.second.now->account;
                const OffsetSet gaps = offsetsIn(account, OffsetState::GivenUp);
                return !gaps.empty() && gaps.spans().front().to < account.end();
            });
            addStep(!hasGaps ? start
                             : sentence(TR("%1 Consumers will skip the lost offsets without an error."), {start}));
        }
    }

    void addResendStep()
    {
        if (!givenUp_.empty()) {
            const bool timed =
                std::ranges::none_of(givenUp_, [](const DamagedRecords& each) { return timeSpanPhrase(each).empty(); });
            addStep(sentence(
                timed ? TR("Send the lost records again if the producing application still has them. Use the time "
                           "ranges above. Some records at the start and end of each range will then be duplicated.")
                      : TR("Send the lost records again, if the producing application still "
                           "has them.")));
        }
    }

    void addCauseStep()
    {
        if (answer_.story.happened.empty()) {
            return;
        }
        const bool corrupt =
            std::ranges::count(answer_.story.happened, OffsetState::Corrupt, &RepairStory::Event::mark) > 0;
        const bool missing =
            std::ranges::count(answer_.story.happened, OffsetState::Missing, &RepairStory::Event::mark) > 0;
        const char* advice = TR("Find out what removed the records from %1.");
        if (corrupt && missing) {
            advice = TR("Have the disks of %1 checked. Also find out what removed the missing records.");
        } else if (corrupt) {
            advice = TR("Have the disks of %1 checked.");
        }
        addStep(sentence(advice, {brokersWhere(wasDamaged)}));
    }

    ReportAnswer& answer_;
    const Report& report_;
    const bool isOfCopy_ = std::ranges::any_of(report_.logDirs, &ReportLogDir::isRepairedCopy);
    std::vector<DamagedRecords> damaged_ =
        damagedRanges(report_.assessment->verdict.affected(), report_.assessment->accounts);
    std::map<Key, RepairedReplica> replicas_;
    std::vector<DamagedRecords> givenUp_; // and still lost
    std::set<std::string> files_;         // that the repairs changed
    bool remembersProblem_ = false;       // a journal names the findings that it was made for
    std::set<std::string> remembered_;    // the changed partitions that had affected records
};

} // namespace

void addStory(ReportAnswer& answer, const Report& report)
{
    StoryTeller(answer, report).tell();
    if (!answer.story.done.empty()) {
        addPastRepairs(answer, *report.assessment);
    }
}

} // namespace core
