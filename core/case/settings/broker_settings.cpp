// A broker starts without an error if a name in its server.properties means nothing to it, and the default then stays
// in force. Such a name is recognised in two ways: by a table of common mistakes, and by being the name of a used
// setting except for its case, its separators, or the letters "s" and "d" at the end of a word.

#include "core/case/settings/broker_settings.h"

#include <algorithm>
#include <array>
#include <map>
#include <unordered_set>

#include "core/base/pieces.h"

namespace core {

namespace {

struct UsedSetting {
    std::string_view name;
    const char* printedDefault;
};

/// The defaults are those of current Kafka versions, as a broker prints them. A few were different in old versions.
constexpr auto kUsedSettings = std::to_array<UsedSetting>({
    {"advertised.listeners", "null"},
    {"broker.id", "-1"},
    {"controller.quorum.voters", "[]"},
    {"default.replication.factor", "1"},
    {"delete.topic.enable", "true"},
    {"listeners", "null"},
    {"log.cleaner.enable", "true"},
    {"log.cleaner.min.cleanable.ratio", "0.5"},
    {"log.cleaner.min.compaction.lag.ms", "0"},
    {"log.cleaner.threads", "1"},
    {"log.cleanup.policy", "[delete]"},
    {"log.dir", "/tmp/kafka-logs"},
    {"log.dirs", "null"},
    {"log.index.interval.bytes", "4096"},
    {"log.index.size.max.bytes", "10485760"},
    {"log.preallocate", "false"},
    {"log.retention.bytes", "-1"},
    {"log.retention.check.interval.ms", "300000"},
    {"log.retention.hours", "168"},
    {"log.retention.minutes", "null"},
    {"log.retention.ms", "null"},
    {"log.roll.hours", "168"},
    {"log.roll.ms", "null"},
    {"log.segment.bytes", "1073741824"},
    {"log.segment.delete.delay.ms", "60000"},
    {"message.max.bytes", "1048588"},
    {"metadata.log.dir", "null"},
    {"min.insync.replicas", "1"},
    {"node.id", "-1"},
    {"offsets.retention.minutes", "10080"},
    {"offsets.topic.replication.factor", "3"},
    {"process.roles", "[]"},
    {"transaction.max.timeout.ms", "900000"},
    {"transaction.state.log.min.isr", "2"},
    {"transaction.state.log.replication.factor", "3"},
    {"unclean.leader.election.enable", "false"},
});

struct MistakenName {
    std::string_view written;
    std::string_view meant;
};

/// These are the names that the settings have for a topic, and names that Kafka does not know.
constexpr auto kMistakenNames = std::to_array<MistakenName>({
    {"cleanup.policy", "log.cleanup.policy"},
    {"log.cleaner.policy", "log.cleanup.policy"},
    {"log.retention.days", "log.retention.hours"},
    {"log.retention.mins", "log.retention.minutes"},
    {"log.retention.seconds", "log.retention.ms"},
    {"log.retention.size", "log.retention.bytes"},
    {"log.segment.ms", "log.roll.ms"},
    {"logs.dir", "log.dirs"},
    {"logs.dirs", "log.dirs"},
    {"max.message.bytes", "message.max.bytes"},
    {"min.cleanable.dirty.ratio", "log.cleaner.min.cleanable.ratio"},
    {"retention.bytes", "log.retention.bytes"},
    {"retention.ms", "log.retention.ms"},
    {"segment.bytes", "log.segment.bytes"},
    {"segment.ms", "log.roll.ms"},
});

/// Returns the same for "delete.topic.enable" and "DELETE_TOPICS_ENABLED".
/// Every "s" and "d" at the end of a word goes, so "ms" becomes "m". That is harmless, as both sides are treated alike.
std::string stemsOf(std::string_view name)
{
    const std::string dotted = dottedSettingName(name);
    std::string stems;
    for (const std::string_view word : piecesOf(dotted, ".")) {
        stems += word.substr(0, word.find_last_not_of("sd") + 1);
    }
    return stems;
}

std::map<std::string, std::string_view> usedSettingsByStems()
{
    std::map<std::string, std::string_view> names;
    for (const UsedSetting& each : kUsedSettings) {
        // log.dir and log.dirs have the same stems. The later row wins, so log.dirs is suggested.
        names[stemsOf(each.name)] = each.name;
    }
    return names;
}

std::vector<std::string> pathsInSetting(const std::map<std::string, std::string>& values, const std::string& name)
{
    constexpr std::size_t kMostConfiguredDirs = 256;
    std::vector<std::string> paths;
    if (!values.contains(name)) {
        return paths;
    }
    for (const std::string_view piece : piecesOf(bareValue(values.at(name)), ",")) {
        std::string path(withoutBlanks(piece));
        std::ranges::replace(path, '\\', '/');
        path.resize(path.find_last_not_of('/') + 1);
        if (!path.empty() && paths.size() < kMostConfiguredDirs) {
            paths.push_back(std::move(path));
        }
    }
    return paths;
}

} // namespace

std::vector<std::string> configuredDirsIn(const std::map<std::string, std::string>& values)
{
    std::vector<std::string> dirs = pathsInSetting(values, "log.dirs");
    if (dirs.empty()) {
        dirs = pathsInSetting(values, "log.dir");
    }
    for (const std::string& dir : pathsInSetting(values, "metadata.log.dir")) {
        if (std::ranges::count(dirs, dir) == 0) {
            dirs.push_back(dir);
        }
    }
    return dirs;
}

bool isLogDirOfSample(std::string_view path)
{
    return path == "/tmp/kafka-logs" || path.starts_with("/tmp/kraft-");
}

bool isUsedSetting(std::string_view name)
{
    // A server log asks this for hundreds of settings at every startup.
    static const auto kNames = [] {
        std::unordered_set<std::string_view> names;
        for (const UsedSetting& setting : kUsedSettings) {
            names.insert(setting.name);
        }
        return names;
    }();
    return kNames.contains(name);
}

const char* defaultOfSetting(std::string_view name)
{
    const auto* const found = std::ranges::find(kUsedSettings, name, &UsedSetting::name);
    return found == kUsedSettings.end() ? nullptr : found->printedDefault;
}

std::string_view bareValue(std::string_view value)
{
    if (value.starts_with('[') && value.ends_with(']')) {
        return value.substr(1, value.size() - 2);
    }
    return value == "null" ? std::string_view() : value;
}

std::string_view settingMeantBy(std::string_view name)
{
    constexpr std::size_t kLongestName = 64; // well above every used name; it only saves work on long lines
    if (name.size() > kLongestName || isUsedSetting(name)) {
        return {};
    }

    const auto* const common = std::ranges::find(kMistakenNames, name, &MistakenName::written);
    if (common != kMistakenNames.end()) {
        return common->meant;
    }

    static const std::map<std::string, std::string_view> byStems = usedSettingsByStems();
    const std::string stems = stemsOf(name);
    return byStems.contains(stems) ? byStems.at(stems) : std::string_view();
}

std::string dottedSettingName(std::string_view name)
{
    std::string dotted(name);
    for (char& c : dotted) {
        if (c == '_' || c == '-') {
            c = '.';
        } else if (c >= 'A' && c <= 'Z') {
            c = static_cast<char>(c - 'A' + 'a');
        }
    }
    return dotted;
}

} // namespace core
