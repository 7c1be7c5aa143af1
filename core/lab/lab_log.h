#pragma once
// One partition of the lab's broker, by the rules of UnifiedLog in Kafka 3.9.2.

#include "core/broker/startup/leader_epochs.h"
#include "core/broker/startup/producer_state.h"
#include "core/broker/startup/start.h"
#include "core/lab/lab_segment.h"

namespace core {

inline constexpr Release kLabRelease{3, 9, 2, 0};

/// Thrown for a request that Kafka rejects. The script goes on.
struct LabRefusal {
    std::string exception;
    Text message;
};
/// `message` is in Kafka's words and is not translated.
[[noreturn]] void labRefuse(const char* exception, const std::string& message);

/// What an operation works with.
struct LabWork {
    LabFiles& files;
    std::vector<Text>& lines; // what happened, for people
    const RunContext& run;

    void say(const char* english, TextArgs args = {}) const { lines.push_back(sentence(english, std::move(args))); }
};

class LabLog {
public:
    LabLog(PartitionDirName partitionName, std::string id, Settings initial);

    PartitionDirName name;
    std::string topicId;
    Settings settings;
    std::int32_t leaderEpoch = 0;
    Offset start;
    Offset end;
    Offset recoveryPoint;
    std::optional<Offset> committed; // the high watermark, where it can be below the end
    bool replicated = false;
    bool leads = true;

    std::string dir() const { return name.topic + "-" + std::to_string(name.partition); }
    const LabSegment& active() const { return active_; }
    const ProducerState& producers() const { return producers_; }
    const LeaderEpochs& epochs() const { return epochs_; }
    Offset highWatermark() const { return std::min(committed.value_or(end), end); }
    Offset lastStable() const;
    /// The files, with the offsets that the broker has in memory in place of the checkpointed ones.
    PartitionDir partition(const LabFiles& files) const;
    /// The base offsets of the files of one kind, ascending.
    std::vector<Offset> bases(const LabFiles& files, FileKind kind = FileKind::Log) const;

    /// Makes this an empty log at `base`.
    void create(LabFiles& files, Offset base);
    /// Continues the log as startup has loaded it. For `trusted` see LabSegment::resume().
    void resume(LabFiles& files, const PartitionStart::Result& loaded, const LabFiles* trusted);
    /// Starts `leaderEpoch` at the log end offset if this replica leads. Any replica gets a missing partition.metadata.
    void becomeLeader(LabFiles& files);
    void close(LabFiles& files);

    /// Validates and appends a producer's batch; `header` has its attributes and producer fields.
    BatchHeader append(const LabWork& work, BatchHeader header, std::vector<Record> records);
    /// Appends a batch of the leader as it is.
    void appendAsFollower(LabFiles& files, Bytes batch);
    /// Appends any bytes unchecked.
    void appendRaw(LabFiles& files, Bytes bytes);
    void roll(LabFiles& files);
    void expireProducers(TimestampMs now);
    /// Deletes the segments that retention would delete now, and returns the summary.
    Text retain(const LabWork& work);
    /// Runs one pass of the log cleaner if it is due. `force` ignores the dirty ratio.
    void clean(const LabWork& work, bool force);
    /// Raises the log start offset, without deleting a segment.
    void advanceStart(LabFiles& files, Offset offset);
    /// Removes the batches from the one that contains `offset` on.
    void truncate(LabFiles& files, Offset offset);

private:
    std::string path(Offset base, const char* suffix) const { return joinPath(dir(), segmentFileName(base, suffix)); }
    void validate(const std::vector<Record>& records, TimestampMs now) const;
    std::vector<std::byte> encode(BatchHeader header, const std::vector<Record>& records, TimestampMs now) const;
    void writeEpochs(LabFiles& files) const;
    void writeCleanerPoint(LabFiles& files, Offset offset) const;
    void takeSnapshot(LabFiles& files);
    void loadSnapshot(const LabFiles& files);
    void reloadProducers(LabFiles& files, const std::vector<Offset>& segments);
    void deleteLater(LabFiles& files, const std::string& file) const;
    void deleteSegment(LabFiles& files, Offset base, bool withSnapshot) const;

    LabSegment active_;
    LeaderEpochs epochs_;
    ProducerState producers_;
    Offset lastSnapshot_; // the offset of the newest producer snapshot
};

} // namespace core
