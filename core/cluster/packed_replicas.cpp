// A replica is packed as the name of its partition, followed by its members without names or padding:
//
//   integer or bool    a varint
//   string             its size, and its bytes
//   vector             its size, and its elements
//   optional           whether it has a value, and that value
//   struct             the members that eachPackedMember() lists
//
// The unpacker reads only what the packer of the same process wrote, so it checks nothing.

#include "core/cluster/packed_replicas.h"

#include "core/base/varint.h"

namespace core {

namespace {

/// Calls `visit` with each member of a struct that is packed. Packing and unpacking both use these lists, so they agree
/// on the order.
///
/// The lists have exactly what log_dirs_reader.cpp reads for one replica. A member that is added there must be added
/// here too, or the merge sees only its default. The other members are left out on purpose:
/// - ResultReplica::partition is packed in front, so that it can be read without the rest.
/// - `node`, `running` and `cleanShutdown` are the same for all replicas of a log dir. unpack() gets them from its
///   caller.
/// - `logDir` and `facts.furthestCleanerPoint` are worked out by the merge after unpacking.
/// - A result does not have the rest, such as `extraKeys`, the other `facts`, the leader epoch of an assignment, and
///   the other members of a hole's `bytes`.
template <class Struct, class Visitor>
void eachPackedMember(Struct& value, Visitor& visit)
{
    using Type = std::remove_const_t<Struct>;
    const auto visitAll = [&visit](auto&... members) { (visit(members), ...); };

    if constexpr (std::is_same_v<Type, ResultReplica>) {
        auto& state = value.state;
        visitAll(value.usable, state.absent, state.indexAhead, state.topicId, state.start, state.end, state.formerEnd,
                 state.tail, state.highWatermark, state.recoveryCut, state.facts.ownCleanerPoint, state.epochs,
                 state.facts.tieredEnd, state.holes, state.segments, state.transactional, value.assignment,
                 value.logStart, value.provenMarkers, value.givenUp, state.possibleEarlierStart, state.retention,
                 state.uncommitted.wasInFlight, state.uncommitted.outlastsLag, state.uncommitted.idempotentFrom,
                 value.bytes, value.hasCompactionGaps);
    } else if constexpr (std::is_same_v<Type, RetentionFacts>) {
        visitAll(value.logStart, value.retentionMs, value.onlyCompacts, value.mayDeleteBySize, value.knowsTimeLimit,
                 value.knowsSizeLimit, value.firstKept, value.firstKeptTime, value.lastRun, value.startUnchangedSince,
                 value.metadataTime, value.purge, value.firstUnpurged, value.putBackBelow);
    } else if constexpr (std::is_same_v<Type, Purge>) {
        visitAll(value.dueBefore, value.changedAt);
    } else if constexpr (std::is_same_v<Type, Assignment>) {
        auto& state = value.state;
        visitAll(state.replicas, state.isr, state.elr, state.lastKnownElr, state.adding, state.leader, value.topicId,
                 value.uncleanElection, value.minIsr, value.overridesNodeSettings);
    } else if constexpr (std::is_same_v<Type, SurveyedHole>) {
        visitAll(value.offsets.from, value.offsets.to, value.bytes.size, value.bytes.hasMisplacedBatches,
                 value.bytes.hasForeignBatches);
    } else if constexpr (std::is_same_v<Type, EpochEntry>) {
        visitAll(value.epoch, value.startOffset);
    } else {
        static_assert(std::is_same_v<Type, Offset> || std::is_same_v<Type, TimestampMs>,
                      "list the members of the new struct above");
        visitAll(value.value);
    }
}

template <class Value>
concept PackedAsVector = requires(Value value)
{
    value.size();
};
template <class Value>
concept PackedAsOptional = requires(Value value)
{
    value.has_value();
};

/// Appends values to `out`.
struct ReplicaPacker {
    std::vector<std::byte>& out;

    template <class Value>
    void pack(const Value& value)
    {
        if constexpr (std::is_integral_v<Value>) {
            appendVarlong(out, static_cast<std::int64_t>(value));
        } else if constexpr (std::is_same_v<Value, std::string>) {
            pack(value.size());
            const Bytes bytes = std::as_bytes(std::span(value));
            out.insert(out.end(), bytes.begin(), bytes.end());
        } else if constexpr (PackedAsVector<Value>) {
            pack(value.size());
            for (const auto& element : value) {
                pack(element);
            }
        } else if constexpr (PackedAsOptional<Value>) {
            pack(value.has_value());
            if (value) {
                pack(*value);
            }
        } else {
            const auto packMember = [this](const auto& member) { this->pack(member); };
            eachPackedMember(value, packMember);
        }
    }
};

/// Takes values from the front of `rest`.
struct ReplicaUnpacker {
    Bytes rest;

    std::int64_t takeNumber()
    {
        const Varint<std::int64_t> number = decodeVarlong(rest).value_or(Varint<std::int64_t>{});
        rest = rest.subspan(number.length);
        return number.value;
    }

    std::string_view takeText()
    {
        const auto size = static_cast<std::size_t>(takeNumber());
        const std::string_view text(reinterpret_cast<const char*>(rest.data()), size);
        rest = rest.subspan(size);
        return text;
    }

    template <class Value>
    void unpack(Value& value)
    {
        if constexpr (std::is_integral_v<Value>) {
            value = static_cast<Value>(takeNumber());
        } else if constexpr (std::is_same_v<Value, std::string>) {
            value = takeText();
        } else if constexpr (PackedAsVector<Value>) {
            value.resize(static_cast<std::size_t>(takeNumber()));
            for (auto& element : value) {
                unpack(element);
            }
        } else if constexpr (PackedAsOptional<Value>) {
            const bool hasValue = takeNumber() != 0;
            if (hasValue) {
                value = typename Value::value_type();
                unpack(*value);
            }
        } else {
            const auto unpackMember = [this](auto& member) { this->unpack(member); };
            eachPackedMember(value, unpackMember);
        }
    }
};

} // namespace

void PackedReplicas::add(const ResultReplica& replica)
{
    starts_.push_back(bytes_.size());
    ReplicaPacker packer{bytes_};
    packer.pack(replica.partition);
    packer.pack(replica);
}

std::string_view PackedReplicas::partition(std::size_t index) const
{
    return ReplicaUnpacker{Bytes(bytes_).subspan(starts_[index])}.takeText();
}

ResultReplica PackedReplicas::unpack(std::size_t index, const ReplicaState& broker) const
{
    ReplicaUnpacker unpacker{Bytes(bytes_).subspan(starts_[index])};
    unpacker.takeText(); // skips the partition's name
    ResultReplica replica{.state = broker};
    unpacker.unpack(replica);
    return replica;
}

std::optional<ResultReplica> PackedReplicas::find(std::string_view name) const
{
    for (std::size_t i = 0; i < size(); ++i) {
        if (partition(i) == name) {
            return unpack(i);
        }
    }
    return std::nullopt;
}

std::vector<std::string_view> PackedReplicas::presentPartitions() const
{
    std::vector<std::string_view> names;
    for (std::size_t i = 0; i < size(); ++i) {
        if (!unpack(i).state.absent) {
            names.push_back(partition(i));
        }
    }
    return names;
}

} // namespace core
