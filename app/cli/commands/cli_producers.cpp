#include <algorithm>

#include "app/cli/commands/cli_commands.h"
#include "app/cli/session/cli_answers.h"
#include "app/cli/session/cli_settings.h"
#include "core/report/analyses/answers.h"
#include "core/report/command_output/producer_rows.h"

namespace app {

namespace {

constexpr std::uint64_t kMostForPeople = 50; // unless --limit says otherwise

core::TimestampMs newestFileTime(const core::PartitionDir& partition)
{
    std::int64_t newest = 0;
    for (const core::NamedFile& file : partition.files) {
        newest = std::max(newest, file.entry.mtimeMs);
    }
    return {newest};
}

class ProducersRun {
public:
    ProducersRun(Session& session, std::optional<core::TimestampMs> now)
        : session_(session)
        , document_(session.document())
        , now_(now)
    {
    }

    void run()
    {
        answerForEachPartition(session_, [this](const Target& target) { return analyse(target); });
        document_.member("partitions", [this](core::JsonWriter& json) {
            json.beginArray();
            for (const Summary& each : summaries_) {
                json.beginObject();
                if (!each.path.empty()) {
                    json.member("path", each.path);
                }
                if (!each.dir.empty()) {
                    json.member("dir", each.dir);
                }
                core::writeProducerSummary(json, each.table);
                json.endObject();
            }
            json.endArray();
        });
    }

private:
    struct Summary {
        std::string path;
        std::string dir;
        core::ProducerTable table; // without its producers
    };

    std::optional<core::Sheet> analyse(const Target& target)
    {
        core::Result<core::ProducerTable> table =
            core::producerTable(target.partition, target.segments, session_.context(),
                                [this](const core::Error& error) { session_.fail(error); });
        if (!table) {
            session_.fail(table.error());
            return std::nullopt;
        }
        session_.progress().pieceDone(target.logBytes());
        const core::TimestampMs now = now_.value_or(newestFileTime(target.partition));
        const std::optional<std::uint64_t> limit = session_.arguments().limit;
        if (document_.isText()) {
            return core::producersAnswer(table.value(), now, limit.value_or(kMostForPeople));
        }
        const std::vector<core::ProducerUse> producers = std::move(table.value().producers);
        for (std::size_t i = 0; i < producers.size() && (!limit || i < *limit); ++i) {
            document_.object([&](core::JsonWriter& json) {
                target.writeOrigin(json);
                core::writeProducer(json, producers[i], now);
            });
        }
        summaries_.push_back({target.path, target.dir, std::move(table).value()});
        return std::nullopt;
    }

    Session& session_;
    core::DocumentWriter& document_;
    const std::optional<core::TimestampMs> now_;
    std::vector<Summary> summaries_;
};

} // namespace

void runProducers(Session& session)
{
    std::optional<core::TimestampMs> now;
    if (!readNow(session, now)) {
        return;
    }
    ProducersRun(session, now).run();
}

} // namespace app
