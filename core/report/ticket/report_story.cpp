#include "core/report/ticket/report_story.h"

#include <algorithm>
#include <map>

#include "core/health/catalogue/check_row.h"
#include "core/health/replicas/replica_findings.h"
#include "core/io/path_status.h"
#include "core/report/plan/damage_phrases.h"
#include "core/report/plan/journaled_account.h"
#include "core/report/sheets/sheet.h"
#include "core/report/ticket/report_damage.h"

namespace core {

namespace {

/// A replica whose records a journal says were changed.
struct RepairedReplica {
    const ReplicaAccount* now = nullptr;
    const ReportLogDir* logDir = nullptr;
    const FormerLog* first = nullptr; // before the oldest repair; null: its journal does not have that
    std::optional<Account> before = {};
    OffsetSet corrected = {};
    OffsetSet copied = {};
    std::vector<DamagedRecords> givenUp = {}; // with the times of their journal
    OffsetSet lostEnds = {};                  // the broker gives these offsets to new records
};

class StoryTeller {
public:
    StoryTeller(FrontPage& page, const Report& report)
        : page_(page)
        , report_(report)
    {
        for (auto repair = report.repairs.rbegin(); repair != report.repairs.rend(); ++repair) {
            if (repair->state == ChangeRecord::State::Done) {
                read(*repair);
            }
        }
        findLost();
    }

    void tell(const Translate& translate)
    {
        const bool repaired = !replicas_.empty() || (report_.beforeRepair && report_.beforeRepair->severity);
        addRecords();
        if (!repaired) {
            return;
        }
        addDone();
        if (report_.verdict.problem.severity) {
            return;
        }
        if (report_.verdict.problem.rating == Rating::Healthy) {
            addHeadline();
        }
        addHappened(translate);
        addPicture();
        addWhatRemains();
    }

private:
    using Prospect = DamagedRecords::Prospect;
    using Key = std::pair<std::string, std::size_t>; // the partition dir and its log dir

    static TextArg records(std::span<const DamagedRecords> ranges) { return arg::text(recordsPhrase(countOf(ranges))); }

    /// Null if it is not in the report.
    RepairedReplica* replicaOf(const ReportLogDir& logDir, const std::string& dir)
    {
        if (const auto known = replicas_.find({dir, logDir.index}); known != replicas_.end()) {
            return &known->second;
        }
        const std::vector<ReplicaAccount>& all = report_.assessment->accounts;
        const auto now = std::ranges::find_if(
            all, [&](const ReplicaAccount& each) { return each.logDir == logDir.index && lastName(each.name) == dir; });
        return now == all.end() ? nullptr : &(replicas_[{dir, logDir.index}] = {&*now, &logDir});
    }

    void read(const Journal& repair)
    {
        const auto logDir = std::ranges::find_if(report_.logDirs, [&](const ReportLogDir& each) {
            return realPath(each.directory->diskPath().value_or("")) == repair.rootPath;
        });
        if (logDir == report_.logDirs.end()) {
            return;
        }
        files_ += repair.steps.size();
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

    /// What a repair gave up stays lost after retention has passed it, but not if a replica has it again.
    void findLost()
    {
        std::map<std::string, OffsetSet> readable;
        for (const ReplicaAccount& each : report_.assessment->accounts) {
            const std::string dir = lastName(each.name);
            if (const auto own = replicas_.lower_bound({dir, 0}); own != replicas_.end() && own->first.first == dir) {
                readable[dir] = readable[dir] | offsetsIn(each.account, OffsetState::Readable);
            }
        }
        std::map<std::string, OffsetSet> listed;
        const auto add = [&](DamagedRecords range, const OffsetSet& except) {
            OffsetSet& own = listed[range.partition];
            const OffsetSet unlisted = OffsetSet({range.offsets}) - except - own;
            own = own | unlisted;
            for (const OffsetSpan& span : unlisted.spans()) {
                range.offsets = span;
                givenUp_.push_back(range);
            }
        };
        for (const auto& [key, replica] : replicas_) {
            const OffsetSet present = readable[key.first] - replica.lostEnds;
            for (DamagedRecords range : replica.givenUp) {
                range.onlyRecords = replica.now->account.onlyRecords;
                add(std::move(range), present);
            }
        }
        for (const DamagedRecords& range : withProspect(damaged_, Prospect::GivenUp)) { // by another broker's journal
            add(range, {});
        }
    }

    void addRecords()
    {
        const std::vector<DamagedRecords> noCopy = withProspect(damaged_, Prospect::NoCopy);
        std::vector<DamagedRecords> restorable = withProspect(damaged_, Prospect::Correctable);
        std::ranges::copy(withProspect(damaged_, Prospect::Elsewhere), std::back_inserter(restorable));
        std::vector<DamagedRecords> lost = givenUp_;
        std::ranges::copy(noCopy, std::back_inserter(lost));
        const RecordCount count = countOf(lost);
        if (!noCopy.empty()) {
            page_.loss = {count.onlyRecords
                              ? Sentence{CORE_TEXT_N("core", "%n records cannot be restored from these files."),
                                         "%n record cannot be restored from these files."}
                              : Sentence{CORE_TEXT_N("core", "Up to %n records cannot be restored from these files."),
                                         "Up to %n record cannot be restored from these files."},
                          {},
                          count.offsets};
        } else if (!lost.empty()) {
            page_.loss = {count.onlyRecords ? Sentence{CORE_TEXT_N("core", "%n records are lost for good."),
                                                       "%n record is lost for good."}
                                            : Sentence{CORE_TEXT_N("core", "Up to %n records are lost for good."),
                                                       "Up to %n record is lost for good."},
                          {},
                          count.offsets};
            page_.style = report_.verdict.problem.severity ? page_.style : "loss";
        }
        page_.records = lost.empty() ? restorable : lost;
        std::ranges::sort(page_.records, {},
                          [](const DamagedRecords& each) { return std::tie(each.partition, each.offsets.from); });
        if (!restorable.empty() && (!lost.empty() || page_.outlook.empty())) {
            page_.outlook.push_back(sentence(
                lost.empty()
                    ? CORE_TEXT("core", "These records are corrupt or missing on a replica, and can be restored.")
                    : CORE_TEXT("core", "Further damage to %1 can be repaired without loss."),
                {records(restorable)}));
        }
        // The table above says more about them.
        std::erase_if(page_.risks, [this](const FrontPage::Risk& risk) {
            return risk.harm >= Harm::Missing &&
                   std::ranges::count(damaged_, risk.partition, &DamagedRecords::partition) > 0;
        });
    }

    std::set<std::string> partitions() const
    {
        std::set<std::string> names;
        for (const auto& [key, replica] : replicas_) {
            names.insert(key.first);
        }
        if (names.empty() && report_.partitions.size() == 1) {
            names.insert(report_.partitions.front().localDir);
        }
        return names;
    }

    void addHeadline()
    {
        const std::set<std::string> names = partitions();
        page_.headline = names.empty() ? sentence(CORE_TEXT("core", "The files are repaired."))
                         : names.size() == 1
                             ? sentence(CORE_TEXT("core", "Partition %1 is repaired."), {arg::path(*names.begin())})
                             : sentence(CORE_TEXT("core", "%1 partitions are repaired."), {cell::count(names.size())});
        std::vector<Text> later = std::exchange(page_.outlook, {});
        std::erase(later, report_.verdict.startup.sentence); // a step says that
        if (givenUp_.empty()) {
            const bool announced =
                std::ranges::any_of(report_.repairs, [](const Journal& each) { return !each.gaps.empty(); });
            if (!announced) {
                page_.outlook = {sentence(CORE_TEXT("core", "The repair gave up no record."))};
            }
        } else if (const Account& account = report_.assessment->accounts.front().account;
                   report_.partitions.size() == 1 && account.onlyRecords) {
            page_.outlook = {{{CORE_TEXT_N("core", "The other %n records in the partition are readable."),
                               "The other record in the partition is readable."},
                              {},
                              account.count(OffsetState::Readable)}};
        } else {
            page_.outlook = {sentence(CORE_TEXT("core", "All other records are readable."))};
        }
        std::ranges::copy(later, std::back_inserter(page_.outlook));
    }

    Text brokersOf(std::vector<std::int32_t> nodes) const
    {
        std::ranges::sort(nodes);
        nodes.erase(std::unique(nodes.begin(), nodes.end()), nodes.end());
        return nodes.empty() ? sentence(CORE_TEXT("core", "the broker")) : nodesPhrase(nodes);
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

    void addHappened(const Translate& translate)
    {
        constexpr std::size_t kMostEvents = 4;
        std::size_t places = 0;
        for (const auto& [key, replica] : replicas_) {
            for (std::size_t i = 0; replica.before && i < replica.first->ranges.size(); ++i) {
                AccountRange range = replica.before->ranges[i];
                const std::vector<FormerRange>& all = replica.first->ranges;
                const std::string& finding = all[i].finding;
                for (; i + 1 < all.size() && all[i + 1].state == all[i].state && all[i + 1].finding == finding; ++i) {
                    range.offsets.to = all[i + 1].to; // only the remedy differs
                }
                if (isDamage(range.state) && places++ < kMostEvents) {
                    page_.happened.push_back(eventOf(replica, range, finding));
                }
            }
        }
        if (places > 0) {
            page_.story = {{CORE_TEXT_N("core", "The logs of %1 had damage in %n places."),
                            "The log of %1 had damage in %n place."},
                           {arg::text(brokersWhere(wasDamaged))},
                           static_cast<std::int64_t>(places)};
            if (places > kMostEvents) {
                page_.story = sentence(CORE_TEXT("core", "%1 These are the first."), {arg::text(page_.story)});
            }
        } else if (report_.beforeRepair && report_.beforeRepair->severity) {
            page_.story = sentence(CORE_TEXT("core", "Before the last repair: %1"),
                                   {arg::text(sentenceOf(*report_.beforeRepair, translate))});
        }
    }

    FrontPage::Event eventOf(const RepairedReplica& replica, const AccountRange& range,
                             const std::string& finding) const
    {
        const bool missing = range.state == OffsetState::Missing;
        const CheckInfo* const cause = findCheck(finding);
        const Text title = sentence(cause != nullptr ? cause->title
                                    : missing        ? CORE_TEXT("core", "Missing records")
                                                     : CORE_TEXT("core", "Corrupt data"));
        Text place = offsetsPhrase(OffsetSet({range.offsets}));
        if (replicas_.size() > 1) {
            place = sentence(CORE_TEXT("core", "%1 of %2"), {arg::text(place), arg::path(replica.now->name)});
        }
        return {range.state, sentence(CORE_TEXT("core", "%1."), {arg::text(title)}),
                sentence(missing ? CORE_TEXT("core", "The log lacked %1, at %2.")
                                 : CORE_TEXT("core", "That made %1 unreadable, at %2."),
                         {arg::text(recordsPhrase({range.offsets.size(), replica.now->account.onlyRecords})),
                          arg::text(place)})};
    }

    /// Each offset of a partition counts once, however many replicas got it back.
    RecordCount recovered(OffsetSet RepairedReplica::*how) const
    {
        std::map<std::string, OffsetSet> byPartition;
        RecordCount count;
        for (const auto& [key, replica] : replicas_) {
            const OffsetSet unlisted = replica.*how - byPartition[key.first];
            byPartition[key.first] = byPartition[key.first] | unlisted;
            count = {(Offset{count.offsets} + unlisted.size()).value,
                     count.onlyRecords && (unlisted.empty() || replica.now->account.onlyRecords)};
        }
        return count;
    }

    void addDone()
    {
        const auto add = [this](OffsetState mark, const char* lead, RecordCount count, const char* rest) {
            if (count.offsets > 0) {
                page_.done.push_back({mark, sentence(lead, {arg::text(recordsPhrase(count))}), sentence(rest)});
            }
        };
        add(OffsetState::Readable, CORE_TEXT("core", "A correction recovered %1."),
            recovered(&RepairedReplica::corrected), CORE_TEXT("core", "Their checksums confirm it."));
        add(OffsetState::Readable, CORE_TEXT("core", "A copy from another replica restored %1."),
            recovered(&RepairedReplica::copied), CORE_TEXT("core", "Their checksums confirm it."));
        const bool wereDamaged =
            std::ranges::all_of(givenUp_, [](const DamagedRecords& each) { return isDamage(each.state); });
        add(OffsetState::GivenUp, CORE_TEXT("core", "The repair gave up %1."), countOf(givenUp_),
            wereDamaged ? CORE_TEXT("core", "No intact copy of them was supplied.")
                        : CORE_TEXT("core", "What was removed is in the backup."));
        if (page_.done.empty()) {
            page_.done.push_back({OffsetState::Readable,
                                  {{CORE_TEXT_N("core", "%n files were repaired."), "%n file was repaired."},
                                   {},
                                   static_cast<std::int64_t>(files_)},
                                  sentence(CORE_TEXT("core", "The originals are in the backup."))});
        }
        if (report_.verdict.problem.rating == Rating::Healthy) {
            page_.done.push_back({OffsetState::Readable, sentence(CORE_TEXT("core", "The files were checked again.")),
                                  sentence(CORE_TEXT("core", "No problems remain."))});
        }
    }

    /// Of the replica that lost most, or else of the first that was damaged.
    void addPicture()
    {
        const auto weight = [](const auto& each) {
            return std::pair(wasDamaged(each.second), countOf(each.second.givenUp).offsets);
        };
        const auto worst = std::ranges::max_element(replicas_, {}, weight);
        if (worst == replicas_.end() || !worst->second.before) {
            return;
        }
        const RepairedReplica& replica = worst->second;
        page_.pictured = english(arg::path(replica.now->name));
        page_.accounts = {{*replica.before},
                          {withLostEnd(replica.now->account, replica.lostEnds), replica.corrected | replica.copied}};
        for (const char* const name : {CORE_TEXT("core", "Before"), CORE_TEXT("core", "After")}) {
            const Account& account = page_.accounts[page_.replicas.size()].account;
            page_.replicas.push_back({sentence(name), account.logStart().value, account.end().value});
            paintAccount(page_.replicas.back(), account);
        }
    }

    void addWhatRemains()
    {
        const auto add = [this](Text text) { page_.steps.push_back({.text = std::move(text)}); };
        const auto isStopped = [](const RepairedReplica& each) { return !each.logDir->broker.running; };
        const NextStartup& startup = report_.verdict.startup;
        const bool starts = startup.rating == Rating::Healthy && startup.outcome != NextStartup::Outcome::Unknown;
        if (starts &&
            std::ranges::none_of(report_.logDirs, [](const ReportLogDir& each) { return each.broker.running; })) {
            const Text start = report_.brokers > 1
                                   ? sentence(CORE_TEXT("core", "Start the brokers."))
                                   : sentence(CORE_TEXT("core", "Start %1."), {arg::text(brokersWhere(isStopped))});
            const bool hasGaps = std::ranges::any_of(replicas_, [](const auto& each) {
                const Account& account = each.second.now->account;
                const OffsetSet gaps = offsetsIn(account, OffsetState::GivenUp);
                return !gaps.empty() && gaps.spans().front().to < account.end();
            });
            add(!hasGaps ? start
                         : sentence(CORE_TEXT("core", "%1 Consumers will skip the lost offsets without an error."),
                                    {arg::text(start)}));
        }
        if (!givenUp_.empty()) {
            const bool timed =
                std::ranges::none_of(givenUp_, [](const DamagedRecords& each) { return timeSpanPhrase(each).empty(); });
            add(sentence(timed
                             ? CORE_TEXT("core", "Send the lost records again. If the producing application still has "
                                                 "them, use the time spans above. Some records at both ends of each "
                                                 "will then exist twice.")
                             : CORE_TEXT("core", "Send the lost records again, if the producing application still "
                                                 "has them.")));
        }
        if (!page_.happened.empty()) {
            const bool corrupt = std::ranges::count(page_.happened, OffsetState::Corrupt, &FrontPage::Event::mark) > 0;
            const bool missing = std::ranges::count(page_.happened, OffsetState::Missing, &FrontPage::Event::mark) > 0;
            add(sentence(!corrupt  ? CORE_TEXT("core", "Find out what removed the records from %1.")
                         : missing ? CORE_TEXT("core", "Have the disks of %1 checked. Also find out what removed the "
                                                       "missing records.")
                                   : CORE_TEXT("core", "Have the disks of %1 checked."),
                         {arg::text(brokersWhere(wasDamaged))}));
        }
    }

    FrontPage& page_;
    const Report& report_;
    std::vector<DamagedRecords> damaged_ = damagedRanges(report_.assessment->accounts);
    std::map<Key, RepairedReplica> replicas_;
    std::vector<DamagedRecords> givenUp_;
    std::size_t files_ = 0;
};

} // namespace

void addStory(FrontPage& page, const Report& report, const Translate& translate)
{
    StoryTeller(page, report).tell(translate);
}

} // namespace core
