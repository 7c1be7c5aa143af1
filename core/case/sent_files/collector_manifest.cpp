// A manifest has one "name: value" on each line, and begins with the name of the script:
//   seglens-collect: 1
//   host: kafka-1
//   started: 2026-03-05T22:10:04Z
//   broker: running
//   user: kafka
//   container: no
//   kafka-topics: /opt/kafka/bin/kafka-topics.sh
//   settings: /etc/kafka/server.properties
//   logs: /var/log/kafka
//   log dir: /var/lib/kafka
//   resolved: /mnt/disk-1/kafka
//   journal: /var/tmp/seglens-backup/20260305T220511.204Z-1c0ffee5/journal.json
//   added: orders-0
//   disk: /dev/sdb 103081248 61848748 35973236 64% /var/lib/kafka
//
// "resolved" belongs to the log dir on the line before it.

#include "core/case/sent_files/collector_manifest.h"

#include <algorithm>
#include <charconv>
#include <limits>

#include "core/base/pieces.h"
#include "core/base/typed_value.h"

namespace core {

namespace {

std::optional<std::uint64_t> bytesOfKibibytes(std::string_view word)
{
    constexpr std::uint64_t kKibibyte = 1024;
    std::uint64_t count = 0;
    const auto [end, error] = std::from_chars(word.data(), word.data() + word.size(), count);
    const bool isNumber = error == std::errc{} && end == word.data() + word.size();
    if (!isNumber || count > std::numeric_limits<std::int64_t>::max() / kKibibyte) {
        return std::nullopt;
    }
    return count * kKibibyte;
}

/// Reads a line of `df -Pk`: device, size, used, available, percentage and mount point. The first and the last can
/// contain spaces, so the numbers are found by the percentage. Returns nothing for the heading.
std::optional<CollectedDisk> parseDiskLine(std::string_view line)
{
    std::vector<std::string_view> words = piecesOf(line, " \t");
    std::erase(words, std::string_view());

    constexpr std::size_t kNumbers = 3;
    for (std::size_t percent = kNumbers + 1; percent + 1 < words.size(); ++percent) {
        const std::string_view sizeWord = words[percent - kNumbers];
        const std::optional<std::uint64_t> size = bytesOfKibibytes(sizeWord);
        const std::optional<std::uint64_t> used = bytesOfKibibytes(words[percent - 2]);
        const std::optional<std::uint64_t> available = bytesOfKibibytes(words[percent - 1]);
        if (!words[percent].ends_with('%') || !size || !used || !available) {
            continue;
        }

        const std::string_view lastOfDevice = words[percent - kNumbers - 1];
        return CollectedDisk{.device = std::string(words.front().data(), lastOfDevice.data() + lastOfDevice.size()),
                             .mountPoint = std::string(words[percent + 1].data(), line.data() + line.size()),
                             .sizeBytes = *size,
                             .usedBytes = *used,
                             .availableBytes = *available};
    }
    return std::nullopt;
}

void addDisk(CollectorManifest& manifest, std::string_view line)
{
    // df prints a line for each log dir, also if several lie on one file system.
    std::optional<CollectedDisk> disk = parseDiskLine(line);
    if (disk && std::ranges::count(manifest.disks, disk->mountPoint, &CollectedDisk::mountPoint) == 0) {
        manifest.disks.push_back(std::move(*disk));
    }
}

CollectorManifest::BrokerState brokerStateNamed(std::string_view word)
{
    using State = CollectorManifest::BrokerState;
    if (word == "running") {
        return State::Running;
    }
    return word == "stopped" ? State::Stopped : State::Unknown;
}

void takeOriginPath(CollectorManifest& manifest, std::string_view name, std::string_view path)
{
    if (name == "settings") {
        manifest.settingsPath = path;
    } else if (name == "kafka-topics") {
        manifest.kafkaTopicsTool = path;
    } else if (name == "logs") {
        manifest.logsPath = path;
    } else if (name == "log dir") {
        manifest.logDirs.emplace_back(path);
    } else if (name == "resolved" && !manifest.logDirs.empty()) {
        manifest.resolvedLogDirs[manifest.logDirs.back()] = path;
    } else if (name == "journal") {
        manifest.journals.emplace_back(path);
    }
}

void takeManifestLine(CollectorManifest& manifest, std::string_view name, std::string_view value)
{
    if (name == "host") {
        manifest.host = value;
    } else if (name == "started") {
        manifest.started = parseTypedTime(value).time;
    } else if (name == "finished") {
        manifest.finished = parseTypedTime(value).time;
    } else if (name == "broker") {
        manifest.broker = brokerStateNamed(value);
    } else if (name == "added") {
        manifest.added.emplace_back(value.ends_with('/') ? value.substr(0, value.size() - 1) : value);
    } else if (name == "disk") {
        addDisk(manifest, value);
    } else if (name == "warning") {
        manifest.warnings.emplace_back(value);
    } else if (name == "container") {
        manifest.inContainer = value == "yes";
    } else if (name == "user") {
        manifest.user = value;
    } else if (value.starts_with('/')) { // these go into commands, where anything else could pass for an option
        takeOriginPath(manifest, name, value);
    }
}

} // namespace

const CollectedDisk* CollectorManifest::diskOf(std::string_view pathOnHost) const
{
    if (disks.size() == 1) {
        return &disks.front();
    }

    const CollectedDisk* nearest = nullptr;
    for (const CollectedDisk& disk : disks) {
        const std::string& mount = disk.mountPoint;
        const bool isAbove = mount == "/" || pathOnHost == mount || pathOnHost.starts_with(mount + '/');
        if (isAbove && (nearest == nullptr || mount.size() > nearest->mountPoint.size())) {
            nearest = &disk;
        }
    }
    return nearest;
}

std::optional<CollectorManifest> parseCollectorManifest(std::string_view text)
{
    if (!text.starts_with("seglens-collect: ")) {
        return std::nullopt;
    }

    constexpr std::string_view kSeparator = ": ";
    CollectorManifest manifest;
    for (const std::string_view line : piecesOf(text, "\r\n")) {
        if (const std::size_t end = line.find(kSeparator); end != std::string_view::npos) {
            takeManifestLine(manifest, line.substr(0, end), line.substr(end + kSeparator.size()));
        }
    }
    return manifest;
}

} // namespace core
