#pragma once
// Topics in which a known application keeps its state, and the settings with which it creates them.

#include <array>
#include <cstdint>
#include <span>
#include <string>

namespace core {

/// Compact and NoCompaction are only the usual choice of Kafka Streams, which has another for some kinds of store.
enum class OwnerNeeds : std::uint8_t { CompactOnly, Compact, NoCompaction, KeepForever, KeepCommands, None };

using Globs = std::array<const char*, 6>;
bool matchesAny(const Globs& globs, const std::string& text);

// NOLINTNEXTLINE(clang-analyzer-optin.performance.Padding): ordered for reading a short table
struct TopicOwner {
    const char* name;
    OwnerNeeds requirement;
    Globs topics = {};
    Globs keys = {};   // most of these topics can have any name, so their records count too; "" is a null key
    Globs values = {}; // of a record with such a key
    bool singlePartition = false;
    bool prefixedByGroup = false; // the name counts only if it starts with the id of a known group
};

/// The first match counts.
std::span<const TopicOwner> topicOwners();
/// What the name alone shows.
OwnerNeeds needsOfTopic(const std::string& topic);

} // namespace core
