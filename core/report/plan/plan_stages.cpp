#include "core/report/plan/plan_stages.h"

#include <algorithm>
#include <map>

#include "core/base/shell_word.h"
#include "core/health/replicas/replica_findings.h"

namespace core {

namespace {

/// What only seems to be missing after the plan. The summary's own lists have what is proven.
std::vector<DamagedRecords> suspectedRanges(const PlanSummary& summary)
{
    std::vector<DamagedRecords> ranges;
    std::map<std::string, OffsetSet> listed;
    for (const PlanSummary::Replica& replica : summary.replicas) {
        const std::string& dir = replica.former.dir;
        const OffsetSet own = suspectedOffsets(replica.after) - listed[dir];
        for (const OffsetSpan& span : own.spans()) {
            ranges.push_back(rangeIn(replica.after, dir, span));
        }
        listed[dir] = listed[dir] | own;
    }
    return ranges;
}

class StageWriter {
public:
    StageWriter(const PlanSummary& summary, const StageOptions& options)
        : summary_(summary)
        , options_(options)
    {
        std::ranges::copy(suspected_, std::back_inserter(noCopy_));
        const auto isOther = [&summary](const PlanSummary::Replica& each) {
            return each.former.dir != summary.replicas.front().former.dir;
        };
        several_ = std::ranges::any_of(summary.replicas, isOther) ||
                   std::ranges::any_of(summary.lost, [&summary](const DamagedRecords& each) {
                       return each.partition != summary.lost.front().partition;
                   });
    }

    PlanStages write() const
    {
        PlanStages stages{correct(), copy(), giveUp()};
        if (summary_.remaining.empty() && suspected_.empty()) {
            return stages;
        }
        const auto corrupt = std::ranges::find(summary_.remaining, OffsetState::Corrupt, &DamagedRecords::state);
        if (summary_.remaining.empty()) {
            stages.outlook = sentence(CORE_TEXT("core", "After this plan, a replica still seems to lack %1."),
                                      {arg::text(recordsPhrase(countOf(suspected_)))});
        } else if (corrupt == summary_.remaining.end() || corrupt->prospect == Prospect::Elsewhere) {
            stages.outlook = sentence(CORE_TEXT("core", "After this plan, a replica still lacks %1."),
                                      {arg::text(recordsPhrase(countOf(summary_.remaining)))});
        } else {
            stages.outlook =
                sentence(several_ ? CORE_TEXT("core", "After this plan, consumers of %2 still stop at "
                                                      "offset %1.")
                                  : CORE_TEXT("core", "After this plan, consumers still stop at offset %1."),
                         {arg::offset(corrupt->offsets.from.value), arg::path(corrupt->partition)});
        }
        if (!noCopy_.empty()) {
            stages.remedy =
                sentence(corrupt == summary_.remaining.end() ? CORE_TEXT("core", "Only step 2 brings them back.")
                                                             : CORE_TEXT("core", "Step 2 or 3 fixes that."));
        }
        return stages;
    }

private:
    using Prospect = DamagedRecords::Prospect;
    using Standing = PlanStage::Standing;

    static Text recovers(std::span<const DamagedRecords> ranges)
    {
        return sentence(CORE_TEXT("core", "Recovers %1"), {arg::text(recordsPhrase(countOf(ranges)))});
    }

    Text placeOf(const std::string& partition, OffsetSpan offsets) const
    {
        const Text phrase = offsetsPhrase(OffsetSet({offsets}));
        return several_ ? sentence(CORE_TEXT("core", "%1 of %2"), {arg::text(phrase), arg::path(partition)}) : phrase;
    }

    Text lineAbout(const std::string& partition, OffsetSpan offsets, const Text& said) const
    {
        const Text line = sentence(
            offsets.size() == 1 ? CORE_TEXT("core", "Offset %1: %3") : CORE_TEXT("core", "Offsets %1 to %2: %3"),
            {arg::offset(offsets.from.value), arg::offset(offsets.to.value - 1), arg::text(said)});
        return several_ ? sentence("%1 · %2", {arg::path(partition), arg::text(line)}) : line;
    }

    /// Whether the stage has room for another of `all` rows.
    bool lists(PlanStage& stage, std::size_t all) const
    {
        const std::size_t listed = stage.lines.size() + stage.ranges.size();
        if (listed >= options_.mostRows) {
            stage.unlisted =
                sentence(CORE_TEXT("core", "and %1 more"), {arg::count(static_cast<std::int64_t>(all - listed))});
        }
        return stage.unlisted.empty();
    }

    void addRanges(PlanStage& stage, std::span<const DamagedRecords> ranges) const
    {
        const std::size_t all = stage.lines.size() + ranges.size();
        for (auto range = ranges.begin(); range != ranges.end() && lists(stage, all); ++range) {
            const Text time = timeSpanPhrase(*range);
            stage.ranges.push_back(
                {range->state, statePhrase(*range), placeOf(range->partition, range->offsets),
                 time.empty() ? time : sentence(CORE_TEXT("core", "written %1"), {arg::text(time)})});
        }
    }

    PlanStage correct() const
    {
        PlanStage stage{.title = sentence(CORE_TEXT("core", "Correct from the partition's own files")),
                        .result = sentence(CORE_TEXT("core", "Nothing to correct"))};
        const std::vector<DamagedRecords> open = withProspect(summary_.remaining, Prospect::Correctable);
        const std::size_t all = summary_.corrections.size() + summary_.otherFixes.size() + open.size();
        std::vector<DamagedRecords> corrected;
        for (const auto& [range, how] : summary_.corrections) {
            corrected.push_back(range);
            if (lists(stage, all)) {
                stage.lines.push_back(
                    lineAbout(range.partition, range.offsets,
                              how.empty() ? sentence(CORE_TEXT("core", "They become readable again.")) : how));
            }
        }
        for (auto fix = summary_.otherFixes.begin(); fix != summary_.otherFixes.end() && lists(stage, all); ++fix) {
            stage.lines.push_back(*fix);
        }
        for (auto range = open.begin(); range != open.end() && lists(stage, all); ++range) {
            stage.lines.push_back(lineAbout(range->partition, range->offsets,
                                            sentence(CORE_TEXT("core", "They can be corrected, but not by this plan. "
                                                                       "A flipped bit needs --restore-bits."))));
        }
        if (!corrected.empty()) {
            stage.standing = Standing::Included;
            stage.result = recovers(corrected);
        } else if (summary_.otherFiles > 0) {
            stage.standing = Standing::Included;
            stage.result = {{CORE_TEXT_N("core", "Repairs %n files"), "Repairs %n file"},
                            {},
                            static_cast<std::int64_t>(summary_.otherFiles)};
        } else if (!open.empty()) {
            stage.standing = Standing::Open;
            stage.result = sentence(CORE_TEXT("core", "Not in this plan"));
        }
        return stage;
    }

    PlanStage copy() const
    {
        PlanStage stage{.title = sentence(CORE_TEXT("core", "Copy from another replica")),
                        .result = sentence(CORE_TEXT("core", "Not needed"))};
        const std::vector<DamagedRecords> elsewhere = withProspect(summary_.remaining, Prospect::Elsewhere);
        const std::size_t all = summary_.copies.size() + elsewhere.size();
        for (auto each = summary_.copies.begin(); each != summary_.copies.end() && lists(stage, all); ++each) {
            stage.lines.push_back(
                lineAbout(each->partition, each->offsets,
                          sentence(options_.hasCopies ? CORE_TEXT("core", "%1 copied from %2.")
                                                      : CORE_TEXT("core", "%1 from %2 to %3."),
                                   {arg::fileSize(each->bytes), arg::text(each->source), arg::text(each->target)})));
        }
        for (auto range = elsewhere.begin(); range != elsewhere.end() && lists(stage, all); ++range) {
            stage.lines.push_back(lineAbout(range->partition, range->offsets,
                                            sentence(CORE_TEXT("core", "Another replica or tiered storage has them, "
                                                                       "but this plan does not copy them."))));
        }
        std::vector<DamagedRecords> wanted = noCopy_;
        std::ranges::copy_if(summary_.lost, std::back_inserter(wanted),
                             [](const DamagedRecords& each) { return each.state >= OffsetState::Corrupt; });
        if (!wanted.empty()) {
            askForCopy(stage, wanted);
        } else if (!elsewhere.empty()) {
            stage.standing = Standing::Open;
            stage.result = sentence(CORE_TEXT("core", "Not in this plan"));
        }
        if (!summary_.copies.empty()) {
            stage.standing = Standing::Included;
            stage.result = summary_.copied.empty() ? sentence(CORE_TEXT("core", "Makes the replicas agree"))
                                                   : recovers(summary_.copied);
        }
        return stage;
    }

    void askForCopy(PlanStage& stage, std::span<const DamagedRecords> wanted) const
    {
        const RecordCount count = countOf(wanted);
        const std::string& partition = wanted.front().partition;
        stage.standing = Standing::Open;
        stage.result = summary_.corrections.empty() || !count.onlyRecords
                           ? sentence(CORE_TEXT("core", "May recover %1"), {arg::text(recordsPhrase(count))})
                           : sentence(CORE_TEXT("core", "May recover the other %1"), {arg::count(count.offsets)});
        const bool alone = std::ranges::count(summary_.replicas, partition,
                                              [](const PlanSummary::Replica& each) { return each.former.dir; }) == 1;
        if (options_.hasUnusedCopy) {
            stage.remark = sentence(CORE_TEXT("core", "One is open, but not in this plan."));
            return;
        }
        const auto& unseen = summary_.unseenBrokers;
        if (unseen && unseen->empty() && !options_.hasCopies) {
            stage.remark = sentence(CORE_TEXT("core", "No broker has %1, but a backup may."),
                                    {arg::text(placeOf(partition, wanted.front().offsets))});
            return;
        }
        stage.remark =
            sentence(alone && !options_.hasCopies ? CORE_TEXT("core", "None was given.")
                                                  : CORE_TEXT("core", "The given ones do not supply all records."));
        const auto home = std::ranges::find(summary_.replicas, partition,
                                            [](const PlanSummary::Replica& each) { return each.former.dir; });
        if (home != summary_.replicas.end()) {
            stage.lines.push_back(unseen && !unseen->empty()
                                      ? sentence(CORE_TEXT("core", "To fetch %1 from %2:"),
                                                 {arg::path(partition), arg::text(nodesPhrase(*unseen))})
                                      : sentence(CORE_TEXT("core", "To fetch one from another broker that has %1:"),
                                                 {arg::path(partition)}));
            stage.command = "scp -rp OTHER-BROKER:" + shellWord(home->path) + " /var/tmp/";
        }
    }

    /// Its partition has vanished from all brokers, so a repair has no files in which to give it up.
    bool hasNoLog(const DamagedRecords& range) const
    {
        return std::ranges::any_of(summary_.replicas, [&range](const PlanSummary::Replica& each) {
            return each.former.dir == range.partition && hasVanished(each.after);
        });
    }

    PlanStage giveUp() const
    {
        PlanStage stage{.title = sentence(CORE_TEXT("core", "Give up the rest")),
                        .result = sentence(CORE_TEXT("core", "Not needed")),
                        .lines = summary_.otherLosses};
        for (const Text& consequence : summary_.transactions) {
            stage.lines.push_back(sentence(CORE_TEXT("core", "transaction: %1"), {arg::text(consequence)}));
        }
        const bool loses = !summary_.lost.empty() || !stage.lines.empty();
        std::vector<DamagedRecords> ranges = loses ? summary_.lost : noCopy_;
        if (!loses && std::erase_if(ranges, [this](const DamagedRecords& each) { return hasNoLog(each); }) > 0) {
            stage.result = sentence(CORE_TEXT("core", "Not in this plan"));
        }
        const TextArg records = arg::text(recordsPhrase(countOf(ranges)));
        if (!ranges.empty()) {
            stage.title = sentence(CORE_TEXT("core", "Give up the rest: %1"), {records});
            stage.remark = sentence(CORE_TEXT("core", "Only if no replica or backup has them."));
            stage.standing = Standing::Open;
            stage.result = sentence(CORE_TEXT("core", "Not in this plan"));
        }
        std::vector<DamagedRecords> unproven = suspected_;
        std::erase_if(unproven, [this](const DamagedRecords& each) { return hasNoLog(each); });
        if (!loses && !unproven.empty()) {
            stage.lines = {sentence(CORE_TEXT("core", "The files suggest the loss of %1, but do not prove it."),
                                    {arg::text(recordsPhrase(countOf(unproven)))})};
        }
        if (!loses && ranges.empty() && !options_.otherLoss.empty()) {
            stage.lines = {sentence(CORE_TEXT("core", "What is lost: %1"), {arg::text(options_.otherLoss)})};
            stage.standing = Standing::Open;
            stage.result = sentence(CORE_TEXT("core", "Not in this plan"));
        }
        if (loses) {
            stage.standing = Standing::Included;
            stage.result = ranges.empty() ? sentence(CORE_TEXT("core", "In this plan"))
                                          : sentence(CORE_TEXT("core", "Loses %1"), {records});
        }
        // Only the ranges are summed up, because their total is in the title.
        std::vector<Text> lines = std::exchange(stage.lines, {});
        addRanges(stage, ranges);
        stage.lines = std::move(lines);
        return stage;
    }

    const PlanSummary& summary_;
    const StageOptions& options_;
    std::vector<DamagedRecords> suspected_ = suspectedRanges(summary_);
    std::vector<DamagedRecords> noCopy_ = withProspect(summary_.remaining, Prospect::NoCopy);
    bool several_ = false; // partitions
};

} // namespace

PlanStages stagesOf(const PlanSummary& summary, const StageOptions& options)
{
    return StageWriter(summary, options).write();
}

Text fileChangesSentence(std::size_t files)
{
    return {{CORE_TEXT_N("core", "%n files change."), "%n file changes."}, {}, static_cast<std::int64_t>(files)};
}

Text backupSentence(std::size_t files)
{
    return sentence(files == 1 ? CORE_TEXT("core", "It is backed up first, and the repair can be undone.")
                               : CORE_TEXT("core", "They are backed up first, and the repair can be undone."));
}

} // namespace core
