#include "tests/bench/window/fault_pages.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>
#include <filesystem>
#include <fmt/format.h>
#include <fstream>
#include <map>

#include "core/base/kafka_names.h"
#include "core/change/executor.h"
#include "core/io/disk_file.h"
#include "core/remedy/repair/plan_rebuild.h"
#include "core/storage/segment/lookup.h"
#include "core/storage/segment/partition.h"
#include "tests/bench/measure.h"
#include "tests/bench/reading.h"
#include "tests/bench/workload.h"

namespace bench {

namespace {

namespace fs = std::filesystem;

void flipBitIn(const fs::path& path, std::uint64_t pos)
{
    std::fstream file(path, std::ios::in | std::ios::out | std::ios::binary);
    const int byte = file.seekg(static_cast<std::streamoff>(pos)).get();
    file.seekp(static_cast<std::streamoff>(pos)).put(static_cast<char>(byte ^ 1));
}

void zeroPageIn(const fs::path& path, std::uint64_t pos)
{
    std::fstream file(path, std::ios::in | std::ios::out | std::ios::binary);
    file.seekp(static_cast<std::streamoff>(pos)) << std::string(4096, '\0');
}

struct Flaw {
    const char* name;
    const char* extension;
    /// `batch` is the position of one in the middle of the segment.
    void (*apply)(const fs::path& file, std::uint64_t batch);
};

constexpr auto kFaults = std::to_array<Flaw>({
    {"flipped bit in a record", ".log",
     [](const fs::path& file, std::uint64_t batch) { flipBitIn(file, batch + 100); }},
    {"wrong batch length", ".log", [](const fs::path& file, std::uint64_t batch) { flipBitIn(file, batch + 10); }},
    {"wrong base offset", ".log", [](const fs::path& file, std::uint64_t batch) { flipBitIn(file, batch + 2); }},
    {"page of zeros", ".log", zeroPageIn},
    {"cut segment", ".log", [](const fs::path& file, std::uint64_t batch) { fs::resize_file(file, batch + 100); }},
    {"missing segment", ".log", [](const fs::path& file, std::uint64_t) { fs::remove(file); }},
    {"wrong index entry", ".index", [](const fs::path& file, std::uint64_t) { flipBitIn(file, 13); }},
    {"wrong time index entry", ".timeindex", [](const fs::path& file, std::uint64_t) { flipBitIn(file, 15); }},
    {"missing index", ".index", [](const fs::path& file, std::uint64_t) { fs::remove(file); }},
});

/// Size and Replicas must read the logs again.
constexpr std::array kPages{"plan", "log", "bytes", "indexes", "retention", "transactions", "startup"};

std::uint64_t middleBatchOf(const std::string& path)
{
    const core::FileContent log = core::openDiskFile(path).value();
    std::uint64_t pos = 0;
    while (pos < log.size() / 2) {
        pos = core::batchAt(log.bytes(), pos).value().end();
    }
    return pos;
}

/// Without these files, the pages would be about other problems than the fault.
void completeAsStoppedBroker(const fs::path& logDir, const Workload& workload, const std::string& backups)
{
    const core::Offset end = kOldPartitionStart + static_cast<std::int64_t>(workload.records);
    std::ofstream(logDir / core::kCleanShutdownFile).flush();
    std::ofstream(logDir / core::kMetaPropertiesFile) << "version=0\nbroker.id=1\n";
    std::ofstream(logDir / core::kRecoveryPointFile) << "0\n1\norders 0 " << end.value << '\n';
    std::ofstream(logDir / core::kHighWatermarkFile) << "0\n1\norders 0 " << end.value << '\n';
    std::ofstream(workload.dir + "/leader-epoch-checkpoint") << "0\n1\n0 " << kOldPartitionStart.value << '\n';

    const auto files = core::diskDirectory(logDir.string(), /*hasRootFiles=*/true);
    const core::PartitionDir partition =
        core::glancePartition(files, "orders-0", core::readRoot(*files).value()).value();
    const core::RepairPlan snapshots = core::planRebuild(partition, {.kinds = {core::IndexKind::Snapshot}}, {}).value();
    expect(!core::executeAll({&snapshots, 1}, backups, {}).failure, "the producer snapshots were not written");
}

double medianOfRuns(std::vector<double> seconds)
{
    std::ranges::sort(seconds);
    return seconds[seconds.size() / 2];
}

/// Size tells of retention first, and then reads the whole log, which the benchmark "size" times.
void awaitRetention(const ui::MainWindow& window)
{
    const auto* const lines = window.findChild<QWidget*>(QStringLiteral("size.retention"));
    while (lines->accessibleDescription().isEmpty()) {
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
    }
}

void timePages(ui::MainWindow& window, const std::function<void()>& settle, const std::string& dir, int repeats)
{
    std::vector<double> checks;
    std::map<std::string, std::vector<double>> pages;
    for (int i = 0; i < repeats; ++i) {
        checks.push_back(secondsOf([&] {
            window.open(QString::fromStdString(dir));
            window.showPage(QStringLiteral("health"));
            settle();
        }));
        for (const char* const page : kPages) {
            pages[page].push_back(secondsOf([&] {
                window.showPage(QString::fromLatin1(page));
                if (page == std::string_view("retention")) {
                    awaitRetention(window);
                } else {
                    settle();
                }
            }));
            settle();
        }
        window.closePath();
        settle();
    }

    const double check = medianOfRuns(checks);
    fmt::print("{:6.0f} ms", check * 1000);
    for (const char* const page : kPages) {
        fmt::print("  {} {:3.0f} %", page, medianOfRuns(pages[page]) / check * 100);
    }
    fmt::print("\n");
}

} // namespace

void timePagesAfterFaults(ui::MainWindow& window, const std::function<void()>& settle, const std::string& root,
                          const Options& options)
{
    constexpr std::uint64_t kSegments = 8;
    const fs::path logDir = root + "/faults";
    // By default below 1 GiB, because above that Startup predicts the other Kafka versions only on request.
    const Workload workload = writeOldPartition(logDir, "orders", kSegments, options.bytes * 5 / 4 / kSegments);
    completeAsStoppedBroker(logDir, workload, root + "/backup");
    const std::string& log = workload.logs.at(kSegments / 2);
    const std::uint64_t batch = middleBatchOf(log);

    fmt::print("the check of {} MiB in {} segments, and each page after it; goal 50 %\n", workload.bytes >> 20U,
               kSegments);
    const fs::path intact = root + "/intact";
    for (const Flaw& fault : kFaults) {
        const fs::path file = fs::path(log).replace_extension(fault.extension);
        fs::copy_file(file, intact);
        fault.apply(file, batch);
        fmt::print("  {:<24}", fault.name);
        timePages(window, settle, workload.dir, options.repeats);
        fs::rename(intact, file);
    }
    fs::remove_all(logDir);
}

} // namespace bench
