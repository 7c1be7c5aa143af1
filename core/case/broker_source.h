#pragma once
// How the files of a broker got here. A copy of a running broker takes each file at another moment, so its files
// disagree in the same ways as after a power failure. The source says which of the two it was, if anything tells.

#include <cstdint>
#include <optional>
#include <string_view>

namespace core {

enum class BrokerSource : std::uint8_t {
    Stopped,        // there is a clean shutdown file
    RunningHere,    // a broker holds the lock
    LiveCopy,       // copied while running, by the collector's manifest or the user's word
    Crashed,        // by the user's word, the manifest, the path, the server log, or damage that no copy causes
    CrashedOrCopied // nothing tells
};

/// The name in JSON. Those of LiveCopy and Crashed are also the values of --source.
std::string_view sourceName(BrokerSource source);
std::optional<BrokerSource> parseSourceName(std::string_view name);

} // namespace core
