#pragma once
// The properties of a kind of finding. They are set in its catalogue row, so that no other code needs to know its id.

#include <cstdint>
#include <string_view>

namespace core {

enum class Trait : std::uint8_t {
    // Families: what the finding is about.
    OffsetIndex,
    TimeIndex,
    TxnIndex,
    Snapshot,
    LeaderEpochs,
    PartitionMetadata,
    Topic,    // groups, clients and settings rather than files
    Replicas, // how the replicas of a partition differ
    Logged,   // it quotes a log, whose message says what it means

    // What is wrong.
    CorruptLog,    // bytes of a .log file that are no valid batch
    CorruptTail,   // only after the last valid batch, so the log end offset is still known
    CorruptHeader, // a field that no checksum covers
    WrongCrc,
    Misdirected, // valid batches of another log, which no repair may take for this one's
    OffsetGap,
    MissingRecords, // as a loss, it shows that only another replica or a backup can supply them
    DanglingEntry,  // an index refers to something that the log does not have
    BeyondLogEnd,   // a checkpoint or snapshot does
    MissingIndex,   // every Kafka version replaces it
    Preallocated,   // the zeros at the end of an active index
    ForeignDirectory,
    ForeignTopicId,
    OpenTransaction,
    AbortedByCoordinator,
    LostMarker, // a transaction lacks its COMMIT or ABORT marker
    Unreadable,
    ReadError, // the disk fails to read the file, or a part of it

    // What is needed to decide it.
    OwnBytes,            // its own file alone, so it holds although other files are unreadable
    OtherFiles,          // a file that was saved on its own cannot show it
    BeyondPrediction,    // the prediction for one partition cannot refute its effect
    DecidedByPrediction, // the prediction for the log dir says whether it stops the broker
    OfOneStartup,        // it holds for the assumed version and shutdown, and says nothing about another
    DependsOnSettings,
    Transient, // another read can give another result

    // How it is presented.
    Routine,        // as information, it is common in healthy log dirs
    Symptom,        // as information, it is rare and explains a common complaint, so it leads the notes
    Overview,       // routine, but shown to someone with a complaint that nothing else explains
    ConcernsBroker, // it changes the answer for every partition
    ComesFirst,     // as a problem it leads, and takes in the others of its log dir, whose steps must wait
    LimitsCoverage, // it says that something was not checked
    TitleNamesSegment,

    // Details of its repair.
    HealedByQuorum,    // the other voters have the metadata log, and no partition replica does
    Refetched,         // the replica cannot be elected, and fetches whatever it lacks or discards at startup
    OutlivesFetching,  // such a replica does not get this back
    WrongBaseOffset,   // the segment is renamed
    TooLarge,          // the segment is split by size
    MisplacesLogEnd,   // after a clean shutdown the broker takes the log end offset from this index
    SkippedByRecovery, // forcing log recovery would truncate the log
    EntriesSuffice,    // leader epochs can be repaired without reading the batches

    // What it means for the all-clear.
    Unsettled, // as information, it keeps the exit code but replaces the all-clear, because a fact is unknown

    ShownByIndexes, // nothing else shows this loss, so they are rebuilt only by a repair that names it

    MayBeHeldOpen, // a running broker has, or may have, the deleted .log files open

    NamesSource, // the note that says how the files got here, which every answer shows

    // What a start of the cluster discards. The finding's plural is the number of the records.
    DiscardsIfElected,  // the other replicas truncate their logs if this one is elected
    DiscardsOwnRecords, // this replica truncates the only copy of records when it follows

    StopsAllReplicas, // the other replicas are about to delete what a restore needs, and the restore changes them too
    SpreadsIfLeader,  // the other replicas delete their copies of the missing records once this one leads
};

class Traits {
public:
    constexpr Traits() = default;
    constexpr Traits(Trait trait)
        : bits_(std::uint64_t{1} << static_cast<unsigned>(trait))
    {
    }
    constexpr bool empty() const { return bits_ == 0; }
    constexpr bool hasAny(Traits wanted) const { return (bits_ & wanted.bits_) != 0; }
    friend constexpr Traits operator|(Traits a, Traits b)
    {
        a.bits_ |= b.bits_;
        return a;
    }

private:
    std::uint64_t bits_ = 0;
};

constexpr Traits operator|(Trait a, Trait b)
{
    return Traits(a) | b;
}

/// For tables: the findings that have one of the traits or one of the ids. The catalogue's isAmong() tests a finding.
struct FindingSet {
    Traits traits = {};
    std::string_view ids = {}; // whole ids, separated by spaces

    bool empty() const { return traits.empty() && ids.empty(); }
};

} // namespace core
