#pragma once
// A healthy broker that appends, rolls, deletes and compacts all the time, and copies of its files in which each file
// is taken at its own moment.

#include <QDateTime>
#include <QFile>

#include <filesystem>
#include <fmt/format.h>
#include <random>
#include <set>

#include "core/broker/startup/start_model.h"
#include "core/lab/lab_broker.h"
#include "tests/support/bytes.h"

namespace test {

class BusyBroker {
public:
    /// All copies lie within these ticks. By the first, retention and the log cleaner have been at work for a while.
    static constexpr std::size_t kFirstCopiedTick = 60;
    static constexpr std::size_t kTicks = 130;

    BusyBroker()
    {
        for (const auto& [topic, own] : kTopics) {
            addTopic(topic, own);
        }
        for (std::size_t tick = 0; tick < kTicks; ++tick) {
            work(tick);
            states_.push_back(broker_.files);
        }
    }

    /// The settings of the topics, as kafka-topics.sh --describe prints them.
    std::string description() const
    {
        std::string text;
        for (const auto& [topic, log] : broker_.logs) {
            std::string configs;
            for (const auto& [name, value] : log.settings.given) {
                configs += fmt::format("{}{}={}", configs.empty() ? "" : ",", name, value);
            }
            text += fmt::format("Topic: {}\tTopicId: {}\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: {}\n", topic,
                                log.topicId, configs);
        }
        return text;
    }

    /// Each directory is listed at some moment of the copy. With an even seed its files are read after that, as tar and
    /// rsync do. With an odd one they are read at any moment at which they exist.
    void copyTo(const std::string& logDir, std::uint64_t seed) const
    {
        constexpr std::size_t kLongestCopy = 30;
        std::mt19937_64 random(seed);
        const auto between = [&random](std::size_t low, std::size_t high) { return low + random() % (high - low + 1); };
        const std::size_t begin = between(kFirstCopiedTick, kTicks - kLongestCopy - 2);
        const std::size_t end = begin + between(1, kLongestCopy);

        std::set<std::string> dirs{""};
        for (const auto& [topic, log] : broker_.logs) {
            dirs.insert(log.dir());
        }
        for (const std::string& dir : dirs) {
            std::filesystem::create_directories(std::filesystem::path(logDir) / dir);
            const std::size_t listed = between(begin, end);
            for (const auto& [path, file] : states_[listed].all()) {
                if (std::filesystem::path(path).parent_path() != dir) {
                    continue;
                }
                const std::size_t earliest = seed % 2 == 0 ? listed : firstTickWith(path, begin);
                copyFile(path, between(earliest, end), random(), logDir);
            }
        }
    }

    /// All files at one moment, as after `kill -9`.
    void snapshotTo(const std::string& logDir, std::size_t tick) const
    {
        for (const auto& [path, file] : states_[tick].all()) {
            std::filesystem::create_directories((std::filesystem::path(logDir) / path).parent_path());
            copyFile(path, tick, 0, logDir);
        }
    }

private:
    static constexpr std::int64_t kTickMs = 500;
    static constexpr std::pair<const char*, const char*> kTopics[] = {{"kept", "retention.ms=-1"},
                                                                      {"timed", "retention.ms=15000"},
                                                                      {"sized", "retention.bytes=9000"},
                                                                      {"keys", "cleanup.policy=compact"},
                                                                      {"txns", "retention.ms=20000"}};

    void addTopic(const std::string& topic, const char* own)
    {
        core::Settings settings;
        for (const char* const each : {"segment.bytes=2500", "index.interval.bytes=400", "segment.index.bytes=1200",
                                       "file.delete.delay.ms=3000", "min.cleanable.dirty.ratio=0.1", own}) {
            core::orThrow(core::setTypedSetting(settings, each));
        }
        core::LabLog& log = broker_.addTopic({topic}, "", settings);
        log.create(broker_.files, {});
        broker_.files.replace(log.dir() + "/partition.metadata", core::writePartitionMetadata(log.topicId));
    }

    void work(std::size_t tick)
    {
        std::vector<core::Text> lines;
        const core::RunContext context;
        const core::LabWork lab{broker_.files, lines, context};
        broker_.files.setClock({broker_.files.now().value + kTickMs});

        constexpr std::size_t kTicksOfTransaction = 3;
        if (tick % kTicksOfTransaction == 0) {
            broker_.begin("txns");
        }
        for (auto& [topic, log] : broker_.logs) {
            const std::string key = fmt::format("key-{}", tick * 7 % 23);
            const std::string value(120, 'v');
            const core::Record record{
                .timestamp = broker_.files.now(), .key = core::textAsBytes(key), .value = core::textAsBytes(value)};
            broker_.send(lab, log, {topic, topic == "txns"}, core::CodecId::None, {record, record});
            if (tick % 4 == 0) {
                log.retain(lab);
                log.clean(lab, /*force=*/false);
            }
        }
        if (tick % kTicksOfTransaction == kTicksOfTransaction - 1) {
            broker_.endTransaction(lab, "txns", tick % 2 == 0 ? core::ControlType::Abort : core::ControlType::Commit);
        }

        if (tick % 10 == 0) {
            broker_.checkpointHighWatermarks();
        }
        if (tick % 25 == 0) {
            broker_.checkpoint();
        }
    }

    std::size_t firstTickWith(const std::string& path, std::size_t tick) const
    {
        while (!states_[tick].exists(path)) {
            ++tick;
        }
        return tick;
    }

    /// A file that has vanished is left out. `chance` decides whether the next append to a .log file is half written.
    void copyFile(const std::string& path, std::size_t tick, std::uint64_t chance, const std::string& logDir) const
    {
        if (!states_[tick].exists(path)) {
            return;
        }
        core::FileContent content = states_[tick].read(path);
        const core::FileContent later = states_[tick + 1].read(path);
        const bool isAppendedTo =
            later.size() > content.size() && sameBytes(later.bytes(0, content.size()), content.bytes());
        if (path.ends_with(".log") && isAppendedTo && chance % 4 == 1) {
            content = later.prefix(content.size() + chance / 4 % (later.size() - content.size()));
        }

        const std::string target = logDir + '/' + path;
        writeFile(target, content.bytes());
        QFile file(QString::fromStdString(target));
        file.open(QIODevice::ReadWrite);
        constexpr std::int64_t kSecondMs = 1000; // all that tar keeps
        const std::int64_t modifiedMs = states_[tick].all().at(path).modified.value / kSecondMs * kSecondMs;
        file.setFileTime(QDateTime::fromMSecsSinceEpoch(modifiedMs), QFileDevice::FileModificationTime);
    }

    core::LabBroker broker_;
    std::vector<core::LabFiles> states_; // by tick
};

} // namespace test
