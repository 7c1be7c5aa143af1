#include "app/cli/commands/cli_commands.h"
#include "app/cli/session/cli_answers.h"
#include "app/cli/session/cli_start_options.h"
#include "app/cli/session/unused_settings.h"
#include "core/broker/cleanup/remote_uploads.h"
#include "core/report/analyses/answers.h"
#include "core/report/analyses/retention_summary.h"
#include "core/report/command_output/retention_rows.h"

namespace app {

namespace {

/// The topic's setting whose default the broker's setting gives, if it decides what retention deletes. Otherwise empty.
std::string retentionSettingOf(const std::string& ofBroker)
{
    if (ofBroker == "log.retention.hours" || ofBroker == "log.retention.minutes" || ofBroker == "log.retention.ms") {
        return "retention.ms";
    }
    const bool decides = ofBroker == "log.retention.bytes" || ofBroker == "log.cleanup.policy";
    return decides ? ofBroker.substr(std::string_view("log.").size()) : "";
}

class RetentionRun {
public:
    RetentionRun(Session& session, const core::StartOptions& given)
        : session_(session)
        , case_(session, given)
    {
    }

    void run()
    {
        answerForEachPartition(
            session_, [this](const Target& target) { return analyse(target); }, [this] { summarise(); });
    }

private:
    std::optional<core::Sheet> analyse(const Target& target)
    {
        if (!target.file.empty()) {
            session_.fail(
                core::makeError(core::Errc::Unsupported,
                                TR("retention expects a log directory or a partition directory, not a single file")));
            refused_ = true;
        }
        if (refused_) {
            return std::nullopt;
        }
        const core::Broker& broker = case_.brokerOf(target.partition);
        const core::Settings settings = broker.settingsOf(target.partition);
        if (!uploads_.contains(&broker)) {
            noteIgnoredSettings(session_, case_.get(), broker);
        }
        refused_ = refuseDefaultAgainstFile(broker, settings);
        if (refused_) {
            return std::nullopt;
        }

        std::vector<std::size_t> logDirs = broker.logDirs; // any of them can hold the state of tiered storage
        std::ranges::copy(broker.peerLogDirs, std::back_inserter(logDirs));
        core::RemoteUploads& uploads = uploads_.try_emplace(&broker, case_.get().directoriesOf(logDirs)).first->second;
        const core::Result<core::RetentionForecast> forecast = core::retentionForecast(
            target.partition, settings, broker.timeOf(target.partition), session_.context(), &uploads);
        if (!forecast) {
            session_.fail(forecast.error());
            return std::nullopt;
        }
        const std::vector<core::SegmentRoll> rolls = core::segmentRolls(target.partition, settings);
        session_.document().object([&](core::JsonWriter& json) {
            target.writeOrigin(json);
            core::writeRetention(json, forecast.value(), rolls, settings);
        });
        if (!session_.document().isText()) {
            return std::nullopt;
        }
        const core::LimitOrigin origin =
            core::originOfTimeLimit(target.partition, settings, broker.cluster.get(), forecast.value());
        const auto details = [&] {
            core::Sheet sheet =
                core::retentionAnswer(target.partition, settings, forecast.value(), rolls, session_.context());
            core::addOriginNote(sheet, target.topicOrDir(), origin, forecast.value());
            return sheet;
        };
        if (target.dir.empty() || target.isEmptyPartOfLogDir()) {
            named_ = named_ || target.dir.empty();
            return details();
        }
        summary_.add(target.topicOrDir(), forecast.value(), origin);
        const auto isHeld = [&](const core::SegmentFate& fate) {
            return fate.rule == core::RetentionRule::HeldBack || (fate.goesAt && fate.isAheadOf(forecast.value().now));
        };
        const bool held = held_.size() < kMostDetails && std::ranges::any_of(forecast.value().segments, isHeld);
        if (++summarised_ == 1 || held) {
            core::Sheet sheet = details();
            sheet.subject = target.heading();
            first_ = summarised_ == 1 ? sheet : first_;
            if (held) {
                sheet.tables.clear();
                sheet.facts.clear();
                held_.push_back(std::move(sheet));
            }
        }
        return std::nullopt;
    }

    /// A forecast by Kafka's default would be wrong if the user's file means another value. True after that failure.
    bool refuseDefaultAgainstFile(const core::Broker& broker, const core::Settings& settings)
    {
        for (const std::string& name : settingsWithoutValue(case_.get(), broker)) {
            const std::string ofTopic = retentionSettingOf(name);
            if (!ofTopic.empty() && settings.sourceOf(ofTopic) == core::SettingSource::Default) {
                session_.failUsage(TR("retention needs the broker's value of %1; add --config %1=VALUE"),
                                   {core::arg::name(name)});
                return true;
            }
        }
        return false;
    }

    void summarise()
    {
        if (refused_) {
            return;
        }
        core::DocumentWriter& document = session_.document();
        if (summarised_ > 0 && named_) {
            document.line();
        }
        if (summarised_ == 1) {
            session_.print(first_);
        } else if (summarised_ > 1) {
            session_.print(summary_.answer(), TR("--json lists all"));
            for (const core::Sheet& sheet : held_) {
                document.line();
                session_.print(sheet);
            }
        }
    }

    static constexpr std::size_t kMostDetails = 3;

    Session& session_;
    LazyCase case_;
    std::map<const core::Broker*, core::RemoteUploads> uploads_;
    bool refused_ = false;
    bool named_ = false;           // a partition was given by its own path, and has been printed
    std::uint64_t summarised_ = 0; // the partitions of log dirs that have records
    core::RetentionSummary summary_;
    core::Sheet first_;
    std::vector<core::Sheet> held_; // partitions in which something holds retention back
};

} // namespace

void runRetention(Session& session)
{
    if (const std::optional<core::StartOptions> given = startOptionsOf(session)) {
        RetentionRun(session, *given).run();
    }
}

} // namespace app
