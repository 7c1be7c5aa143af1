// A check that reuses earlier reading gives the result of a fresh one.

#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <filesystem>

#include "core/diagnosis/check_partition/check_cache.h"
#include "core/io/read_counter.h"
#include "core/report/command_output/finding_rows.h"
#include "core/report/ticket/finding_list.h"
#include "tests/support/bytes.h"
#include "tests/support/checked.h"
#include "tests/support/fixtures.h"
#include "tests/support/log_dirs.h"
#include "tests/support/sample.h"

namespace {

using Cache = std::shared_ptr<core::CheckCache>;

struct Judged {
    std::string findings = {};
    std::vector<core::StartAction> actions = {};
    std::string verdict = {};
    std::uint64_t records = 0;
    friend bool operator==(const Judged&, const Judged&) = default;
};

Judged judge(const std::shared_ptr<const core::Directory>& logDir, core::CheckOptions options, const Cache& cache = {})
{
    Judged judged;
    core::AssessEvents events;
    events.partition = [&](const core::PartitionChecked& one) {
        if (one.start != nullptr && one.start->partition() != nullptr) {
            std::ranges::copy(one.start->partition()->actions, std::back_inserter(judged.actions));
        }
        return true;
    };
    options.cache = cache;
    const core::Assessment checked = test::assessed({logDir}, options, events);
    judged.findings = core::findingsJson(checked.findings, {});
    core::JsonWriter verdict(judged.verdict);
    core::writeVerdict(verdict, checked);
    judged.records = checked.scanned.records;
    return judged;
}

/// As in the window, which has the log dir's first partition open.
Cache cacheFor(const std::shared_ptr<const core::Directory>& logDir)
{
    auto cache = std::make_shared<core::CheckCache>(0);
    const core::LogDirListing listing = core::listLogDir(*logDir).value();
    if (!listing.partitionDirs.empty()) {
        const core::PartitionDir partition =
            core::glancePartition(logDir, listing.partitionDirs.front(), core::readRoot(*logDir).value()).value();
        cache->focusOn(&partition);
    }
    return cache;
}

struct LogDirOnDisk {
    LogDirOnDisk()
    {
        test::PartitionBuilder builder = test::threeSegments();
        test::SegmentBuilder& large = builder.segment();
        for (int batch = 0; batch < 200; ++batch) {
            large.records(5, 1000);
        }
        builder.segment().producer(7, 0, true).records(3).marker(0, 7, 0).records(2);
        const std::string root = folder.path().toStdString();
        test::writeFiles(root, builder.files());
        files = core::diskDirectory(root, true);
        closedLog = root + "/" + builder.path(60, ".log");
    }

    QTemporaryDir folder;
    std::shared_ptr<const core::Directory> files;
    std::string closedLog;
};

} // namespace

class TestCheckCache : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyVersionEqualsAFreshCheck()
    {
        std::vector<std::string> logDirs;
        for (const char* group : {"recovery", "partitions", "situations"}) {
            for (const std::string& name : test::fixtureNames(group)) {
                for (const auto& entry : std::filesystem::recursive_directory_iterator(test::fixture(name))) {
                    if (entry.path().filename() == test::kRecoveryPointFile &&
                        entry.path().parent_path().filename() != "after") {
                        logDirs.push_back(entry.path().parent_path().string());
                    }
                }
            }
        }
        std::ranges::sort(logDirs);
        QVERIFY(logDirs.size() > 100);
        std::vector versions{"4.4", "4.0", "3.7", "3.0", "2.8", "2.7", "2.3", "2.1", "1.1", "0.11", "0.10", "0.8"};
        test::Sample sample(80);
        for (const std::string& path : logDirs) {
            if (sample.skips()) {
                continue;
            }
            const auto logDir = core::diskDirectory(path, true);
            const Cache caches = cacheFor(logDir);
            std::ranges::reverse(versions);
            for (const char* version : versions) {
                const core::CheckOptions options = test::optionsOf(version);
                QVERIFY2(judge(logDir, options, caches) == judge(logDir, options),
                         qPrintable(QString::fromStdString(path) + u' ' + QLatin1String(version)));
            }
        }
    }

    void segmentsAreReadOnce()
    {
        const LogDirOnDisk logDir;
        const Cache caches = cacheFor(logDir.files);
        core::ReadCounter counter;
        const auto bytesRead = [&](const core::CheckOptions& options) {
            counter.take();
            judge(logDir.files, options, caches);
            return counter.take()[logDir.closedLog];
        };

        const std::uint64_t size = std::filesystem::file_size(logDir.closedLog);
        QVERIFY(bytesRead({}) >= size);
        for (const char* version : {"4.0", "3.7", "2.8"}) {
            caches->summaries()->clear();                                      // they would spare the reading too
            QVERIFY2(bytesRead(test::optionsOf(version)) < size / 4, version); // a glance at its ends
        }

        const core::CheckOptions denser = test::optionsWith({{"index.interval.bytes", "1"}});
        QVERIFY(judge(logDir.files, denser, caches) == judge(logDir.files, denser));

        caches->clear();
        QVERIFY(bytesRead({}) >= size);
    }

    void aChangeThatKeepsSizeAndTimeIsNoticed()
    {
        const LogDirOnDisk logDir;
        const Cache caches = cacheFor(logDir.files);
        const Judged intact = judge(logDir.files, {}, caches);

        test::flipBitKeepingTime(logDir.closedLog, 75);
        QVERIFY(judge(logDir.files, {}) != intact);
        QVERIFY(judge(logDir.files, {}, caches) == judge(logDir.files, {}));

        test::flipBitKeepingTime(logDir.closedLog, 75);
        QVERIFY(judge(logDir.files, {}, caches) == intact);
    }
};

QTEST_GUILESS_MAIN(TestCheckCache)

#include "tst_check_cache.moc"
