#pragma once
// What a server log shows of the values in meta.properties, so that a lost file can be written again, and of the
// registrations of brokers.

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace core {

struct LoggedIdentity {
    std::string clusterId = {};          // of the last run that became ready
    std::string announcedClusterId = {}; // of the last run, which its cluster may have refused
    /// The IDs of the log dirs with which each broker last registered. Only controllers log these.
    std::map<std::int32_t, std::vector<std::string>> directoryIds = {};
    /// The broker epoch of the last run in which each broker served clients. Only controllers log these.
    std::map<std::int32_t, std::int64_t> unfencedEpochs = {};
    std::int64_t ownEpoch = -1; // with which this broker last registered

    /// Takes the IDs that the entry names, if any.
    void takeEntry(std::string_view text);
    void takeReadiness();
};

} // namespace core
