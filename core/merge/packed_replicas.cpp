#include "core/merge/packed_replicas.h"

#include "core/base/varint.h"

namespace core {

namespace {

/// Calls `field` with each member that is packed, so that packing and unpacking agree on their order.
template <class Value, class Field>
void eachField(Value& value, Field& field)
{
    using Type = std::remove_const_t<Value>;
    const auto all = [&field](auto&... members) { (field(members), ...); };
    if constexpr (std::is_same_v<Type, NamedReplica>) {
        auto& state = value.state;
        all(value.usable, state.absent, state.indexAhead, state.topicId, state.start, state.end, state.formerEnd,
            state.tail, state.highWatermark, state.recoveryCut, state.facts.ownCleanerPoint, state.epochs, state.holes,
            state.segments, state.transactional, value.assignment, value.logStart, value.markers, value.givenUp,
            state.claimedStart, state.keepsItsStart);
    } else if constexpr (std::is_same_v<Type, Assignment>) {
        auto& state = value.state;
        all(state.replicas, state.isr, state.elr, state.lastKnownElr, state.adding, state.leader, value.topicId,
            value.uncleanElection, value.minIsr);
    } else if constexpr (std::is_same_v<Type, SurveyedHole>) {
        all(value.offsets.from, value.offsets.to, value.bytes.size, value.bytes.hasMisplacedBatches,
            value.bytes.hasForeignBatches);
    } else if constexpr (std::is_same_v<Type, EpochEntry>) {
        all(value.epoch, value.startOffset);
    } else {
        all(value.value);
    }
}

struct ReplicaPacker {
    std::vector<std::byte>& out;

    template <class Value>
    void operator()(const Value& value)
    {
        if constexpr (std::is_integral_v<Value>) {
            appendVarlong(out, static_cast<std::int64_t>(value));
        } else if constexpr (std::is_same_v<Value, std::string>) {
            (*this)(value.size());
            const Bytes bytes = std::as_bytes(std::span(value));
            out.insert(out.end(), bytes.begin(), bytes.end());
        } else if constexpr (requires { value.size(); }) {
            (*this)(value.size());
            for (const auto& element : value) {
                (*this)(element);
            }
        } else if constexpr (requires { value.has_value(); }) {
            (*this)(value.has_value());
            if (value) {
                (*this)(*value);
            }
        } else {
            eachField(value, *this);
        }
    }
};

struct ReplicaUnpacker {
    Bytes rest;

    std::int64_t number()
    {
        const Varint<std::int64_t> read = decodeVarlong(rest).value_or(Varint<std::int64_t>{});
        rest = rest.subspan(read.length);
        return read.value;
    }

    std::string_view text()
    {
        const auto size = static_cast<std::size_t>(number());
        return {reinterpret_cast<const char*>(std::exchange(rest, rest.subspan(size)).data()), size};
    }

    template <class Value>
    void operator()(Value& value)
    {
        if constexpr (std::is_integral_v<Value>) {
            value = static_cast<Value>(number());
        } else if constexpr (std::is_same_v<Value, std::string>) {
            value = text();
        } else if constexpr (requires { value.size(); }) {
            value.resize(static_cast<std::size_t>(number()));
            for (auto& element : value) {
                (*this)(element);
            }
        } else if constexpr (requires { value.has_value(); }) {
            if (number() != 0) {
                value = typename Value::value_type();
                (*this)(*value);
            }
        } else {
            eachField(value, *this);
        }
    }
};

} // namespace

void PackedReplicas::add(const NamedReplica& replica)
{
    starts_.push_back(bytes_.size());
    ReplicaPacker pack{bytes_};
    pack(replica.partition);
    pack(replica);
}

std::string_view PackedReplicas::partition(std::size_t index) const
{
    return ReplicaUnpacker{Bytes(bytes_).subspan(starts_[index])}.text();
}

NamedReplica PackedReplicas::unpack(std::size_t index, const ReplicaState& broker) const
{
    ReplicaUnpacker unpacker{Bytes(bytes_).subspan(starts_[index])};
    unpacker.text();
    NamedReplica replica{.state = broker};
    unpacker(replica);
    return replica;
}

} // namespace core
