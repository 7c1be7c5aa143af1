#include "core/report/size/size_trial.h"

#include <algorithm>

namespace core {

namespace {

bool concernsCleaner(const SizeTrial& trial)
{
    return trial.now || std::ranges::any_of(trial.settings, [](const auto& setting) {
               const std::string& name = setting.first;
               return !name.starts_with("retention.") && !name.starts_with("local.") && !name.starts_with("segment.");
           });
}

TrialLoss lossOfTrial(const TrialOutcome& outcome)
{
    const RetentionForecast& tried = outcome.tried.retention;
    const std::size_t first = outcome.untried.going;
    if (tried.going <= first) {
        return {};
    }

    const SegmentFate& last = tried.segments[tried.going - 1];
    TrialLoss loss{.segments = tried.going - first};
    loss.from = std::max(tried.segments[first].segment, tried.logStart.value_or(Offset{}));
    loss.to = std::max(loss.from, last.nextBase.value_or(tried.logEnd.value_or(last.segment)));

    // The expired records were counted at the real date, and corrupt batches hide theirs.
    const SizeAnswer* const content = outcome.tried.content.get();
    if (content != nullptr && !outcome.trial.now) {
        const auto counts = std::span(content->profile.segments).subspan(first, loss.segments);
        loss.isCounted = std::ranges::all_of(counts, &SegmentRecords::isComplete);
        for (const SegmentRecords& count : counts) {
            loss.records += count.records;
            loss.expired += count.expired;
        }
    }
    if (!loss.isCounted) {
        loss.records = static_cast<std::uint64_t>(loss.to - loss.from);
        loss.expired = 0;
    }
    return loss;
}

} // namespace

TrialOutcome trySettings(const SizeOutlook& real, const SizeTrial& trial, const RunContext& context)
{
    SizeQuery query = real.query;
    query.sheet.now = trial.now.value_or(real.retention.now);
    for (const auto& [name, value] : trial.settings) {
        static_cast<void>(setSetting(query.sheet.settings, name, value)); // validated when it was typed
    }

    const bool keepsPass = real.isPassKnown && !concernsCleaner(trial);
    TrialOutcome outcome{.trial = trial,
                         .tried = sizeOutlook(query, real.content, keepsPass ? real.compaction : nullptr, context)};
    outcome.changesCompaction = outcome.tried.compaction != nullptr && concernsCleaner(trial);

    RetentionForecast atTrialDate = real.retention;
    atTrialDate.now = *query.sheet.now;
    outcome.untried = forecastAgain(real.partition(), real.query.sheet.settings, std::move(atTrialDate));
    outcome.loss = lossOfTrial(outcome);
    return outcome;
}

Result<TrialOutcome> tryCleanerPass(TrialOutcome outcome, const RunContext& context)
{
    SizeOutlook& tried = outcome.tried;
    ASSIGN_OR_RETURN(CompactionForecast pass, compactionForecast(tried.partition(), tried.query.sheet.settings,
                                                                 {.now = tried.retention.now}, context));
    tried.compaction = std::make_shared<const CompactionForecast>(std::move(pass));
    tried.isPassKnown = true;
    return outcome;
}

} // namespace core
