#include "core/case/server_log/logged_identity.h"

#include <charconv>

#include "core/base/pieces.h"
#include "core/case/log_messages/log_words.h"

namespace core {

namespace {

constexpr std::size_t kMostRegisteredBrokers = 1000;
constexpr std::size_t kLongestIdList = 2048;

/// Returns what stands between `lead` and the next of the characters `ends`. Empty if the text lacks `lead`.
std::string_view identityValueAfter(std::string_view text, std::string_view lead, std::string_view ends)
{
    text = logTextAfter(text, lead).substr(0, kLongestIdList);
    return text.substr(0, text.find_first_of(ends));
}

/// Returns -1 if no number follows `lead`.
template <class Number>
Number identityNumberAfter(std::string_view text, std::string_view lead)
{
    const std::string_view digits = identityValueAfter(text, lead, " ,");
    Number number = -1;
    std::from_chars(digits.data(), digits.data() + digits.size(), number);
    return number;
}

} // namespace

void LoggedIdentity::takeEntry(std::string_view text)
{
    for (const std::string_view lead : {"Cluster ID = ", " in cluster ", "QuorumController with clusterId "}) {
        if (const std::string_view id = identityValueAfter(text, lead, " ,.\n"); !id.empty()) {
            if (!announcedClusterId.empty() && announcedClusterId != id) {
                directoryIds.clear(); // they were those of another cluster
                unfencedEpochs.clear();
            }
            announcedClusterId = id;
        }
    }

    if (const auto epoch = identityNumberAfter<std::int64_t>(text, " with broker epoch "); epoch >= 0) {
        ownEpoch = epoch;
    }
    const auto changed = identityNumberAfter<std::int32_t>(text, "BrokerRegistrationChangeRecord(brokerId=");
    const bool isUnfenced = identityValueAfter(text, " fenced=", ",)") == "-1";
    if (changed >= 0 && isUnfenced && unfencedEpochs.size() < kMostRegisteredBrokers) {
        unfencedEpochs[changed] = identityNumberAfter<std::int64_t>(text, " brokerEpoch=");
    }

    const auto node = identityNumberAfter<std::int32_t>(text, "RegisterBrokerRecord(brokerId=");
    if (node >= 0 && directoryIds.size() < kMostRegisteredBrokers) {
        std::vector<std::string>& ids = directoryIds[node];
        ids.clear();
        for (const std::string_view id : piecesOf(identityValueAfter(text, " logDirs=[", "]"), ",")) {
            ids.emplace_back(withoutBlanks(id));
        }
    }
}

void LoggedIdentity::takeReadiness()
{
    clusterId = announcedClusterId;
}

} // namespace core
