#include "core/cluster/result_rounds.h"

#include <algorithm>
#include <charconv>

#include "core/base/escape.h"
#include "core/cluster/misplaced_volumes.h"
#include "core/io/path.h"
#include "core/remedy/steps/command_lines/cluster_proof.h"

namespace core {

namespace {

/// Each earlier round takes a merge of its own. The first ones show the incident, so those are kept.
constexpr std::size_t kMostEarlierRounds = 10;

/// Which step has asked for a result, in the order of the steps.
enum class ResultPurpose : std::uint8_t { Diagnosis, Start, Close };

struct NamedResult {
    HostResult result;
    std::string file;
    std::string host = {};
    ResultPurpose purpose = ResultPurpose::Diagnosis;
    int closingNumber = 0;
};

/// The results of one host.
using HostHistory = std::vector<NamedResult>;

/// Returns "kafka-1" for "kafka-1.jsonl" and for "kafka-1.json.gz". Other extensions stay, because a host's name can
/// have dots.
std::string withoutJsonExtension(const std::string& name)
{
    const std::size_t extensionsAt = std::min(name.rfind(".json"), name.size());
    const std::string_view extensions = std::string_view(name).substr(extensionsAt);
    const std::string_view withoutCompressor = extensions.substr(0, extensions.find('.', 1));
    return withoutCompressor == ".jsonl" || withoutCompressor == ".json" ? name.substr(0, extensionsAt) : name;
}

NamedResult namedAfterFile(HostResult result, const std::string& file)
{
    NamedResult named{.result = std::move(result), .file = file, .host = withoutJsonExtension(lastName(file))};
    const std::size_t markAt = std::min(named.host.rfind('.'), named.host.size());
    const std::string extension = named.host.substr(markAt) + ".jsonl";

    std::uint16_t number = 1;
    const std::size_t digitsAt = std::min(extension.find_first_of("123456789"), extension.size());
    std::from_chars(extension.data() + digitsAt, extension.data() + extension.size(), number);

    if (extension == kExtensionOfStartResult) {
        named.purpose = ResultPurpose::Start;
        named.host.resize(markAt);
    } else if (extension == extensionOfClosingResult(number)) {
        named.purpose = ResultPurpose::Close;
        named.closingNumber = number;
        named.host.resize(markAt);
    }
    return named;
}

/// The log dir that says which node a result is of. Null if none does, as in a truncated result.
const LogDirInfo* logDirWithNodeId(const HostResult& result)
{
    const auto found = std::ranges::find_if(result.logDirs,
                                            [](const PackedLogDir& each) { return each.info.broker.node.has_value(); });
    return found != result.logDirs.end() ? &found->info : nullptr;
}

/// The node ID in such a result says nothing about its host.
bool hasFilesOfOtherNode(const HostResult& result)
{
    return std::ranges::any_of(result.incidents,
                               [](const HostIncident& each) { return refusesStoredId(each.cause()); });
}

bool areOfSameHost(const NamedResult& one, const NamedResult& other)
{
    const LogDirInfo* const a = logDirWithNodeId(one.result);
    const LogDirInfo* const b = logDirWithNodeId(other.result);
    const bool haveSameName = one.host == other.host;
    const bool areOfOtherSteps = one.purpose != other.purpose || one.closingNumber != other.closingNumber;
    if (a == nullptr || b == nullptr) {
        return haveSameName && areOfOtherSteps;
    }
    if (hasFilesOfOtherNode(one.result) || hasFilesOfOtherNode(other.result)) {
        return haveSameName;
    }

    // The steps can give a node another cluster ID, and an empty folder has none.
    const bool haveSameCluster = a->clusterId == b->clusterId || a->isUnformatted || b->isUnformatted;
    if (a->broker.node != b->broker.node || !haveSameCluster) {
        return a->broker.node == b->broker.node && haveSameName && areOfOtherSteps;
    }

    // A cloned host has the same IDs too, and must not hide behind the other.
    const bool haveSameAddress =
        a->origin && b->origin && !a->origin->address.empty() && a->origin->address == b->origin->address;
    return haveSameName || areOfOtherSteps || haveSameAddress;
}

/// Sorts by time. A result without one, such as a truncated one, follows those of its own and of earlier steps, so that
/// no outdated result speaks for a host whose last check has failed.
void sortOldestFirst(HostHistory& history)
{
    const auto stepOf = [](const NamedResult& each) { return std::pair(each.purpose, each.closingNumber); };
    std::ranges::stable_sort(history, {}, stepOf);

    std::optional<TimestampMs> latest;
    for (NamedResult& each : history) {
        each.result.time = each.result.time ? each.result.time : latest;
        latest = std::max(latest, each.result.time);
    }
    std::ranges::stable_sort(history, {}, [](const NamedResult& each) { return each.result.time; });
}

std::vector<HostHistory> historiesOfHosts(const std::vector<std::string>& files, std::vector<HostResult> results)
{
    // The steps export records into the folder that has the results, where "*.jsonl" matches both.
    const bool hasOnlyExports = std::ranges::all_of(results, &HostResult::isExport);

    std::vector<HostHistory> histories;
    for (std::size_t i = 0; i < files.size(); ++i) {
        if (results[i].isExport && !hasOnlyExports) {
            continue;
        }
        NamedResult named = namedAfterFile(std::move(results[i]), files[i]);
        const auto isSameHost = [&named](const NamedResult& known) { return areOfSameHost(known, named); };
        const auto own = std::ranges::find_if(
            histories, [&](const HostHistory& history) { return std::ranges::any_of(history, isSameHost); });
        (own != histories.end() ? *own : histories.emplace_back()).push_back(std::move(named));
    }
    std::ranges::for_each(histories, sortOldestFirst);
    return histories;
}

/// A host gets the whole path of its file where the name would be empty or ambiguous.
ResultRound newestRoundOf(std::vector<HostHistory> histories)
{
    ResultRound round{.provesStart = true};
    std::map<std::string, int> uses;
    for (const HostHistory& history : histories) {
        ++uses[history.back().host];
        const int lastClose = std::ranges::max_element(history, {}, &NamedResult::closingNumber)->closingNumber;
        round.closingNumber = std::max(round.closingNumber, lastClose + 1);
    }

    for (HostHistory& history : histories) {
        NamedResult& newest = history.back();
        const bool identifiesHost = !newest.host.empty() && uses.at(newest.host) == 1;
        newest.result.summary.name = escapeName(identifiesHost ? newest.host : newest.file);
        round.provesStart = round.provesStart && newest.purpose == ResultPurpose::Start;
        round.hosts.push_back(std::move(newest.result));
    }
    return round;
}

} // namespace

std::vector<ResultRound> roundsOfResults(const std::vector<std::string>& files, std::vector<HostResult> results)
{
    std::vector<HostHistory> histories = historiesOfHosts(files, std::move(results));

    std::size_t earlierRounds = 0;
    for (const HostHistory& history : histories) {
        earlierRounds = std::max(earlierRounds, std::min(history.size() - 1, kMostEarlierRounds));
    }

    // A host that has left out a round takes part with its last result before the newest.
    std::vector<ResultRound> rounds(earlierRounds);
    for (std::size_t i = 0; i < earlierRounds; ++i) {
        for (const HostHistory& history : histories) {
            const std::size_t lastEarlier = std::max<std::size_t>(history.size(), 2) - 2;
            const NamedResult& earlier = history[std::min(i, lastEarlier)];
            rounds[i].hosts.emplace_back(earlier.result).summary.name = escapeName(earlier.host);
        }
    }
    rounds.push_back(newestRoundOf(std::move(histories)));
    return rounds;
}

} // namespace core
