// The command `follow`, which polls one partition and prints its new batches as they are written, like `tail -f`.
// LogFollower does the reading. Each poll yields events: a batch becomes a row, and anything else, such as a roll or a
// deleted segment, becomes a line of text. The run ends at --limit, on an interrupt or an error, or when the output is
// closed. The session has the arguments, and its document is the output, as text or as JSON.

#include <chrono>
#include <condition_variable>
#include <limits>
#include <mutex>
#include <stop_token>

#include "app/cli/commands/cli_commands.h"
#include "app/cli/session/cli_targets.h"
#include "core/records/query/follow.h"
#include "core/report/text/readable.h"

namespace app {

namespace {

class FollowRun {
public:
    FollowRun(Session& session, const core::PartitionDir& partition)
        : session_(session)
        , format_(session.rowFormat(core::batchColumns()))
        , row_(format_.newRow())
        , follower_(partition,
                    session.arguments().from ? std::optional(core::Offset{*session.arguments().from}) : std::nullopt)
        , left_(session.arguments().limit.value_or(std::numeric_limits<std::uint64_t>::max()))
    {
        constexpr std::int64_t kGrowth = 1'000'000; // keeps the columns aligned for a while
        core::fitBatchRows(format_, std::numeric_limits<std::int32_t>::max(),
                           (core::glanceLogEnd(partition).value_or(core::Offset{}) + kGrowth).value);
    }

    void run()
    {
        const std::stop_callback interrupt(session_.streams().stop, [this] { stop_.request_stop(); });
        std::string heading;
        format_.appendHeading(heading);
        session_.document().rows(heading);

        while (!isDone() && !session_.streams().outClosed()) {
            const core::Status status =
                follower_.poll({.stop = stop_.get_token()}, [this](const core::FollowEvent& event) { print(event); });
            session_.document().flush();
            if (!status && status.error().code != core::Errc::Cancelled) {
                session_.fail(status.error());
                return;
            }

            // Nothing notifies this variable. Waiting on it is a sleep that a stop request ends at once.
            std::mutex mutex;
            std::unique_lock lock(mutex);
            std::condition_variable_any().wait_for(lock, stop_.get_token(),
                                                   std::chrono::milliseconds(core::kFollowIntervalMs),
                                                   [this] { return isDone(); });
        }
    }

private:
    bool isDone() const { return left_ == 0 || session_.mustEnd(); }

    void print(const core::FollowEvent& event)
    {
        using Kind = core::FollowEvent::Kind;
        core::DocumentWriter& document = session_.document();
        if (event.kind == Kind::Batch) {
            // A transaction's marker comes later, so its outcome is left out.
            const auto outcome = event.batch.isTransactional() ? std::nullopt : std::optional(core::TxnOutcome::None);
            core::fillBatchRow(row_, {.segment = event.segment.value}, {event.batch, event.batch.crc}, outcome);
            std::string text;
            format_.append(text, row_);
            document.rows(text);
            --left_;
        } else {
            const bool routine = event.kind == Kind::Roll || event.kind == Kind::Deleted;
            document.line(session_.wording(core::readable)(event.message),
                          routine ? core::Tone::Strong : core::Tone::Warning);
            // The document prints the line above as text, or this object as JSON.
            document.object([&](core::JsonWriter& json) {
                json.member("event", core::followEventName(event.kind));
                json.member("segment", event.segment.value);
                json.member("offset", core::valueOf(event.offset));
                json.member("message", core::english(event.message));
            });
        }
        if (isDone()) {
            stop_.request_stop();
        }
    }

    Session& session_;
    core::RowFormat format_;
    core::Row row_;
    core::LogFollower follower_;
    std::uint64_t left_;    // the batches that --limit still allows
    std::stop_source stop_; // ends a poll, on an interrupt or at the limit
};

} // namespace

void runFollow(Session& session)
{
    std::vector<core::PartitionDir> partitions;
    forEachTarget(session, true, [&](const Target& target) {
        partitions.push_back(target.partition);
        return partitions.size() < 2; // a second one is enough to refuse
    });
    if (session.failed()) {
        return;
    }
    if (partitions.size() != 1 || !partitions.front().directory->diskPath()) {
        session.failUsage(TR("follow expects one partition directory on disk, such as /var/lib/kafka/orders-0"));
        return;
    }

    session.document().beginRows("rows");
    FollowRun(session, partitions.front()).run();
    session.document().endRows();
}

} // namespace app
