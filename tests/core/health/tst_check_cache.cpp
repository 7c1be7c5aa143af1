// A check that reuses earlier reading gives the result of a fresh one.

#include <QTest>

#include <algorithm>
#include <filesystem>

#include "core/health/check_cache.h"
#include "core/report/ticket/finding_list.h"
#include "tests/support/checked.h"
#include "tests/support/fixtures.h"
#include "tests/support/log_dirs.h"
#include "tests/support/sample.h"

namespace {

using Cache = std::shared_ptr<core::CheckCache>;

struct Judged {
    std::string findings = {};
    std::vector<core::StartAction> actions = {};
    std::vector<core::Text> verdict = {};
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
    judged.findings = core::findingsJson(checked.findings);
    judged.verdict = core::verdictSentences(checked.verdict);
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

    /// Log recovery goes by summaries, which files in memory do not have. core.segment_summaries counts its reads.
    void segmentsAreReadOnce()
    {
        test::PartitionBuilder builder = test::threeSegments();
        builder.segment().producer(7, 0, true).records(3).marker(0, 7, 0).records(2);
        test::FileMap files = builder.files();
        const auto intact = core::memoryDirectory(files);
        files.at(builder.path(60, ".log")).at(75) ^= std::byte{1}; // shows only to a check that reads it
        const auto flipped = core::memoryDirectory(files);
        const Cache caches = cacheFor(intact);
        judge(intact, {}, caches);
        for (const char* version : {"4.0", "3.7", "2.8"}) {
            QVERIFY2(judge(flipped, test::optionsOf(version), caches) == judge(intact, test::optionsOf(version)),
                     version);
        }
        const core::CheckOptions denser = test::optionsWith({{"index.interval.bytes", "1"}});
        QVERIFY(judge(flipped, denser, caches) == judge(flipped, denser));
        caches->forget(builder.dir());
        caches->focusOn(nullptr);
        QVERIFY(judge(flipped, {}, caches) == judge(flipped, {}));
        QVERIFY(judge(flipped, {}) != judge(intact, {}));
    }
};

QTEST_GUILESS_MAIN(TestCheckCache)

#include "tst_check_cache.moc"
