#pragma once
// Follows a partition that a broker is writing to, like tail -f. No file stays open between polls, so a deleted segment
// frees its disk space at once.

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/text.h"
#include "core/storage/segment/partition.h"

namespace core {

inline constexpr int kFollowIntervalMs = 500;

struct FollowEvent {
    enum class Kind : std::uint8_t { Batch, Roll, Truncated, Deleted, Rewritten, Corrupt };
    Kind kind = Kind::Batch;
    Offset segment = {};
    Text message = {};                 // empty for a batch
    std::optional<Offset> offset = {}; // Truncated and Rewritten: where following continues
    BatchHeader batch = {};
};
std::string_view followEventName(FollowEvent::Kind kind);

class LogFollower {
public:
    using Sink = std::function<void(const FollowEvent&)>;

    /// Reads nothing yet. Without `from`, reports what is appended after the first poll.
    LogFollower(const PartitionDir& partition, std::optional<Offset> from);

    /// Reports what happened since the last call. An incomplete batch at the end waits for a later call.
    Status poll(const RunContext& context, const Sink& sink);

private:
    using Logs = std::map<Offset, std::string>; // paths by base offset
    struct Seen {
        Offset segment = {};
        BatchHeader batch = {};
    };

    Result<Logs> listLogs() const;
    Status advance(const RunContext& context, const Sink& sink);
    void reportDeleted(const Logs& current, const Sink& sink) const;
    Result<Offset> seek(std::optional<Offset> target, const RunContext& context);
    Result<std::size_t> countIntact() const;
    Status recoverIfLogChanged(const RunContext& context, const Sink& sink);
    Status readSegment(bool active, const RunContext& context, const Sink& sink);
    bool skipCorrupt(const FileContent& log, bool active, const RunContext& context, const Sink& sink);
    bool isSkipping() const { return !reportFrom_ || next_ < *reportFrom_; }

    std::shared_ptr<const Directory> logDir_;
    std::shared_ptr<const Directory> directory_; // logDir_ as the current poll sees it
    std::string dir_;
    /// Batches before this offset are read, but not reported. It begins as the offset that the caller asked for. If
    /// there was none, it is empty, and nothing is reported until the first poll sets it to the end of the log. After a
    /// truncation or a rewrite, it is the offset at which following continues.
    std::optional<Offset> reportFrom_;
    Logs logs_;                      // as last listed
    std::optional<Offset> segment_;  // that is being read; nothing before the first seek()
    std::uint64_t pos_ = 0;          // of the next batch in that segment
    Offset next_ = {};               // the offset after the last batch that was read
    std::deque<Seen> recent_;        // reveals a truncation even if the log has grown again
    std::uint64_t searchedSize_ = 0; // of the file when no batch was found after pos_
    int failures_ = 0;               // polls in a row
};

} // namespace core
