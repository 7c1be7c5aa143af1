#include "app/cli/listings/cli_listings.h"
#include "app/cli/listings/listed_targets.h"
#include "app/cli/session/cli_answers.h"
#include "app/cli/session/cli_settings.h"
#include "app/cli/session/cli_start_options.h"
#include "core/records/query/record_list.h"
#include "core/report/analyses/answers.h"
#include "core/report/analyses/statistics_summary.h"
#include "core/report/command_output/retention_rows.h"
#include "core/report/command_output/stats_rows.h"

namespace app {

namespace {

constexpr std::size_t kSeriesColumns = 64;
constexpr std::uint64_t kTop = 5; // largest batches and records, unless --limit says otherwise

class StatsRun {
public:
    StatsRun(Session& session, const core::Settings& settings)
        : session_(session)
        , document_(session.document())
        , case_(session, {.settings = settings})
        , targets_(session, case_)
    {
    }

    void run()
    {
        answerForEachPartition(
            session_, [this](const Target& target) { return analyse(target); }, [this] { summarise(); },
            [this](const auto& action) { targets_.forEach(action); });
        for (const core::Text& note : targets_.notes()) {
            session_.note(note);
        }
    }

private:
    using Densities = std::vector<std::pair<core::Offset, core::IndexDensity>>;

    std::optional<core::Sheet> analyse(const Target& target)
    {
        const auto start = targets_.hidesDeleted(target) ? core::provenLogStart(target.partition) : std::nullopt;
        const core::Result<core::PartitionStats> stats =
            core::partitionStats(target.partition, target.segments, session_.context(),
                                 [this](const core::Error& error) { session_.fail(error); }, start);
        if (!stats) {
            session_.fail(stats.error());
            return std::nullopt;
        }
        core::MissingOffsets missing = targets_.missingOffsetsOf(target);
        targets_.noteLeftOut(target, core::kAllOffsets, missing);
        session_.progress().pieceDone(target.logBytes());
        if (document_.isText() && !target.dir.empty()) {
            return addToSummary(target, stats.value());
        }
        hasDetails_ = true;
        const core::Settings settings = case_.settingsOf(target.partition);
        const Densities densities = densitiesOf(target, settings);
        const std::vector<core::SegmentRoll> rolls =
            target.file.empty() ? core::segmentRolls(target.partition, settings) : std::vector<core::SegmentRoll>();
        const std::uint64_t top = session_.arguments().limit.value_or(kTop);
        document_.object([&](core::JsonWriter& json) {
            target.writeOrigin(json);
            core::writeStats(json, stats.value(), target.partition, top);
            json.key("rolls");
            core::writeRolls(json, rolls, settings);
            json.key("indexDensity").beginArray();
            for (const auto& [segment, density] : densities) {
                core::writeDensity(json, segment, density);
            }
            json.endArray();
        });
        if (!document_.isText()) {
            return std::nullopt;
        }
        core::Sheet sheet = core::statisticsAnswer(target.partition, stats.value(), top);
        core::addRollFacts(sheet, rolls, settings);
        core::SheetTable& table = sheet.tables.emplace_back(core::densityTable());
        for (const auto& [segment, density] : densities) {
            table.add(core::densityRow(segment, density));
        }
        table.keepFirst(top);
        return sheet;
    }

    /// For a partition of a log dir. An empty one gets a sheet, which answerForEachPartition() only counts.
    std::optional<core::Sheet> addToSummary(const Target& target, const core::PartitionStats& stats)
    {
        if (target.isEmptyPartOfLogDir()) {
            return core::Sheet();
        }
        summary_.add(target.topicOrDir(), stats);
        return std::nullopt;
    }

    void summarise()
    {
        if (summary_.empty()) {
            return;
        }
        if (hasDetails_) {
            document_.line();
        }
        core::Sheet sheet = summary_.answer();
        if (const std::optional<std::uint64_t> limit = session_.arguments().limit) {
            sheet.tables.front().keepFirst(*limit);
        }
        session_.print(std::move(sheet), TR("--limit lists more"));
    }

    Densities densitiesOf(const Target& target, const core::Settings& settings)
    {
        Densities densities;
        for (const core::Segment& segment : target.segments) {
            if (!segment.index && !segment.timeIndex) {
                continue;
            }
            core::Result<core::IndexDensity> density =
                core::indexDensity(target.partition, segment, settings, kSeriesColumns, session_.context());
            if (density) {
                densities.emplace_back(segment.base, std::move(density).value());
            } else {
                session_.fail(density.error());
            }
        }
        return densities;
    }

    Session& session_;
    core::DocumentWriter& document_;
    LazyCase case_;
    ListedTargets targets_;
    core::StatisticsSummary summary_;
    bool hasDetails_ = false; // a partition was given by its own path
};

} // namespace

void runStats(Session& session)
{
    if (const std::optional<core::Settings> settings = settingsOf(session)) {
        StatsRun(session, *settings).run();
    }
}

} // namespace app
