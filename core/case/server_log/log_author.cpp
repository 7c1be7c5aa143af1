// A log does not say in one place who wrote it. The node ID is taken from the context in front of messages, and the
// Kafka version from its own line, the class path or a stack frame, since a broker that fails early never prints it.

#include "core/case/server_log/log_author.h"

#include <algorithm>
#include <array>
#include <charconv>

#include "core/base/pieces.h"
#include "core/case/log_messages/log_words.h"

namespace core {

namespace {

/// Reads up to four numbers with dots between them. Those that are missing stay 0.
Release releaseOfDigits(std::string_view digits)
{
    Release release{0, 0, 0, 0};
    for (int* const part : {&release.major, &release.minor, &release.patch, &release.fourth}) {
        std::from_chars(digits.data(), digits.data() + digits.size(), *part);
        const std::size_t dot = digits.find('.');
        digits.remove_prefix(dot == std::string_view::npos ? digits.size() : dot + 1);
    }
    return release;
}

/// Confluent Platform has its own numbers: 5.x is Kafka 2.x, 6.0 is Kafka 2.6, 7.x is Kafka 3.x and 8.x is Kafka 4.x.
/// Versions before 5 have no suffix -ccs or -ce, and do not come here. The limit of 99 keeps the sum from overflowing.
std::optional<Release> releaseOfConfluent(const Release& platform)
{
    const int major = platform.major <= 6 ? 2 : platform.major - 4;
    const int minor = std::min(platform.minor, 99) + (platform.major == 6 ? 6 : 0);
    return parseRelease(std::to_string(major) + '.' + std::to_string(minor));
}

/// `build` begins with a version, such as "3.9.0", "7.5.1-ccs" or "2.8.2.jar".
std::optional<Release> releaseOfBuild(std::string_view build)
{
    const std::string_view digits = build.substr(0, build.find_first_not_of("0123456789."));
    const std::string_view suffix = build.substr(digits.size());
    Release release = releaseOfDigits(digits);
    if (suffix.starts_with("-ccs") || suffix.starts_with("-ce")) {
        return releaseOfConfluent(release);
    }

    // Only versions before Kafka 1.0 have four numbers. After that, a fourth is a vendor's own.
    if (release.major != 0) {
        release.fourth = 0;
    } else if (release.minor < 8) { // also a text without any number
        return std::nullopt;
    }
    return release;
}

std::optional<Release> knownReleaseOfBuild(std::string_view build)
{
    const std::optional<Release> release = releaseOfBuild(build);
    return release && isKnownRelease(*release) ? release : std::nullopt;
}

} // namespace

std::optional<std::int32_t> leadingNodeId(std::string_view text)
{
    std::int32_t id = -1;
    std::from_chars(text.data(), text.data() + text.size(), id);
    return id >= 0 ? std::optional(id) : std::nullopt;
}

std::optional<std::int32_t> nodeIdIn(std::string_view message)
{
    static constexpr auto kContexts = std::to_array<std::string_view>(
        {"[KafkaServer id=", "[Kafka Server ", "[BrokerServer id=", "[ControllerServer id=", "[Broker id=",
         "[ReplicaManager broker=", "[ReplicaFetcher replicaId=", "[RaftManager id=", "[Controller id=",
         "[QuorumController id=", "[BrokerLifecycleManager id=", "[GroupCoordinator "});
    constexpr int kMostBrackets = 2; // a layout may put the name of the thread in front of the context

    std::size_t at = message.find('[');
    for (int tries = 0; tries < kMostBrackets && at != std::string_view::npos; ++tries) {
        // This runs for every line, and the first letter rules out most contexts.
        const char initial = at + 1 < message.size() ? message[at + 1] : ' ';
        for (const std::string_view context : kContexts) {
            if (context[1] == initial && message.substr(at).starts_with(context)) {
                return leadingNodeId(message.substr(at + context.size()));
            }
        }
        at = message.find('[', at + 1);
    }
    return std::nullopt;
}

bool namesBrokerLogger(std::string_view line)
{
    // Clients, Connect and ZooKeeper use none of these packages below "kafka.".
    static constexpr auto kPackages =
        std::to_array<std::string_view>({"server.", "log.", "utils.", "controller.", "cluster.", "coordinator.",
                                         "storage.", "raft.", "network.", "image.", "zookeeper.", "Kafka$"});
    // The search is not anchored, so it also finds newer loggers such as org.apache.kafka.storage.internals.
    constexpr std::string_view kRoot = "kafka.";
    for (std::size_t at = line.find(kRoot); at != std::string_view::npos; at = line.find(kRoot, at + 1)) {
        const std::string_view rest = line.substr(at + kRoot.size());
        if (std::ranges::any_of(kPackages, [&](std::string_view name) { return rest.starts_with(name); })) {
            return true;
        }
    }
    return containsText(line, "state.change.logger");
}

std::optional<Release> releaseInEntry(std::string_view entry)
{
    // The entry is "Kafka version: 3.9.0", or a class path with "kafka_2.13-3.9.0.jar". ZooKeeper's client prints the
    // class path early, so it is there even if the start fails.
    // If the jar's name is missing too, the search for its dash starts at npos and finds nothing.
    const std::size_t words = entry.find("Kafka version");
    const std::size_t separator =
        words != std::string_view::npos ? entry.find(':', words) : entry.find('-', entry.rfind("kafka_2."));
    if (separator == std::string_view::npos) {
        return std::nullopt;
    }
    return knownReleaseOfBuild(withoutBlanks(entry.substr(separator + 1)));
}

std::optional<Release> releaseInFrame(std::string_view frame)
{
    // log4j2 ends a frame with its jar, as in "[kafka_2.13-4.0.0.jar:?]".
    const std::size_t jar = frame.rfind("[kafka_2.");
    const std::size_t dash = jar == std::string_view::npos ? jar : frame.find('-', jar);
    if (dash == std::string_view::npos) {
        return std::nullopt;
    }
    return knownReleaseOfBuild(frame.substr(dash + 1));
}

} // namespace core
