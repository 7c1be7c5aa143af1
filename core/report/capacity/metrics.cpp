// The metrics of `monitor` in the Prometheus text format: one gauge for each figure, with a line for each log dir or
// partition that has the figure.

#include <cstdint>
#include <fmt/format.h>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/escape.h"
#include "core/report/capacity/operate_report.h"

namespace core {
namespace {

using MetricValue = std::optional<std::int64_t>;

/// name="value", with a backslash before each backslash and quote in the value.
std::string metricLabel(std::string_view name, const std::string& raw)
{
    std::string out = std::string(name) + "=\"";
    for (const char c : escapeName(raw)) {
        out.append(c == '\\' || c == '"' ? "\\" : "").push_back(c);
    }
    return out + '"';
}

/// Writes gauges about a list of items to `out`.
template <class Item>
struct Gauges {
    std::string& out;
    const char* prefix;
    const std::vector<Item>& items;
    std::vector<std::string> labels = {}; // one for each item

    /// Items without a value are left out. A gauge for which no item has one gets no heading either.
    void add(const char* name, const char* help, const std::function<MetricValue(const Item&)>& valueOfItem) const
    {
        std::string heading = fmt::format("# HELP {0}{1} {2}\n# TYPE {0}{1} gauge\n", prefix, name, help);
        for (std::size_t i = 0; i < items.size(); ++i) {
            if (const MetricValue value = valueOfItem(items[i])) {
                out += fmt::format("{}{}{}{{{}}} {}\n", heading, prefix, name, labels[i], *value);
                heading.clear();
            }
        }
    }
};

} // namespace

std::string storageMetrics(const Storage& storage)
{
    std::string out = fmt::format("# HELP seglens_read_errors Directories and files that could not be read.\n"
                                  "# TYPE seglens_read_errors gauge\nseglens_read_errors {}\n",
                                  storage.errors.size());

    Gauges<StorageDir> dirs{out, "seglens_log_dir_", storage.logDirs};
    for (const StorageDir& dir : storage.logDirs) {
        dirs.labels.push_back(metricLabel("log_dir", dir.path));
    }
    dirs.add("free_bytes", "Free space of the file system.", &StorageDir::freeBytes);
    dirs.add("capacity_bytes", "Size of the file system.", &StorageDir::capacityBytes);

    Gauges<PartitionStorage> each{out, "seglens_partition_", storage.partitions};
    for (const PartitionStorage& partition : storage.partitions) {
        // The directory tells a replica from its -future, -delete and -stray copies.
        each.labels.push_back(
            fmt::format("{},{},{},{}", dirs.labels[partition.logDir], metricLabel("dir", partition.dir),
                        metricLabel("topic", partition.topic()),
                        metricLabel("partition", partition.name ? std::to_string(partition.name->partition) : "")));
    }
    each.add("segments", "Number of log segments.", [](const auto& p) { return std::ssize(p.segments); });
    each.add("log_bytes", "Size of the .log files.", [](const auto& p) { return p.use.logBytes; });
    each.add("disk_bytes", "Disk space of all files.", [](const auto& p) { return p.use.diskBytes; });
    each.add("median_segment_bytes", "Median segment size.", [](const auto& p) { return p.use.segmentSize(50); });
    each.add("largest_segment_bytes", "Largest segment size.", [](const auto& p) { return p.use.segmentSize(100); });
    each.add("active_segment_bytes", "Size of the active segment.",
             [](const auto& p) { return p.segments.empty() ? MetricValue() : p.segments.back().bytes; });
    each.add("log_end_offset", "Offset of the next record.", [](const auto& p) { return valueOf(p.end.nextOffset); });
    each.add("next_roll_timestamp_seconds", "Expected time of the next roll.",
             [](const auto& p) { return p.nextRoll ? p.nextRoll->value / 1000 : MetricValue(); });
    each.add("expired_bytes", "What retention deletes at its next run.",
             [](const auto& p) { return p.use.expiredBytes; });
    each.add("expiring_bytes", "What retention deletes within 24 hours.",
             [](const auto& p) { return p.use.expiringBytes; });
    each.add("appended_bytes_per_second", "Write rate since the last sample.",
             [](const auto& p) { return p.use.appendedPerSecond; });
    each.add("growth_bytes_per_second", "Net growth since the last sample.",
             [](const auto& p) { return p.use.growthPerSecond; });
    return out;
}

} // namespace core
