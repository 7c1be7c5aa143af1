// The whole startup of a node: KRaft files, version limits, and what follows in the first minutes.

#include <QTest>

#include <filesystem>

#include "core/base/release_rules.h"
#include "core/broker/startup/start_log.h"
#include "core/diagnosis/catalogue/check_row.h"
#include "core/storage/internal_topics/cluster_state.h"
#include "tests/support/checked.h"
#include "tests/support/damage.h"
#include "tests/support/fixtures.h"
#include "tests/support/log_dirs.h"
#include "tests/support/paths.h"
#include "tests/support/recommended.h"
#include "tests/support/start_bench.h"

using core::Severity;
using test::FileMap;

namespace {

constexpr core::TimestampMs kNow{1'798'138'802'041}; // 25 minutes after the storage of situation 26 was formatted
const std::string kMetadata = "__cluster_metadata-0/";

FileMap loadTree(const std::string& root)
{
    FileMap files;
    for (const auto& entry : std::filesystem::recursive_directory_iterator(root)) {
        const std::string path = entry.path().lexically_relative(root).string();
        if (entry.is_regular_file() && !path.starts_with("dump")) {
            files[path] = test::readFile(entry.path().string());
        }
    }
    return files;
}

FileMap situation(const std::string& name)
{
    return loadTree(test::fixture("situations/" + name) + "/kafka-logs");
}

bool says(const core::Text& text, std::string_view words)
{
    return english(text).find(words) != std::string::npos;
}

/// The name of the catalogue's variant that gave the finding its fix, or "" for the fix of the row itself.
std::string fixVariantOf(const core::Finding& finding)
{
    const int number = finding.fixVariant;
    return number == 0 ? "" : core::checkRow(finding.id).variants.begin()[number - 1].variant;
}

/// Check and preview of one log dir. starts() and fails() hold only if both agree.
struct Node {
    explicit Node(const FileMap& files, const char* release = "4.4.0",
                  const std::function<void(core::ClusterState&)>& edit = {})
    {
        core::StartOptions options = test::startOptions(release);
        options.checksNode = true;
        if (auto cluster = core::readClusterState(*core::memoryDirectory(files), {}).value()) {
            if (edit) {
                edit(*cluster);
            }
            options.cluster = std::make_shared<core::ClusterState>(*cluster);
        }
        preview = test::predict(files, options);
        check = test::checkedBroker(
            files,
            {.depth = core::Depth::Decode, .settings = options.settings, .cluster = options.cluster, .now = kNow});
        verdict = check.whole;
    }
    bool starts() const { return !preview.failure && verdict.startup.reason.empty(); }
    bool fails() const
    {
        return preview.failure && verdict.startup.outcome == core::NextStartup::Outcome::WillNotStart &&
               english(verdict.startup.reason) == test::reasonOf(preview);
    }
    bool failsOn(std::string_view id) const { return fails() && verdict.problem.id == id; }
    bool notes(std::string_view words) const
    {
        return std::ranges::any_of(verdict.startup.notes, [&](const core::Text& note) { return says(note, words); });
    }

    core::StartPrediction preview;
    test::CheckedBroker check;
    core::Verdict verdict;
};

FileMap withZooKeeper(FileMap files)
{
    files["meta.properties"] = test::ofText("version=0\nbroker.id=1\ncluster.id=" + test::kCluster + "\n");
    return files;
}

FileMap withPreallocatedIndexes()
{
    FileMap files = test::orders(true);
    files.at(test::kActiveIndex).resize(800);
    files.at("orders-0/00000000000000000048.timeindex").resize(1200);
    return files;
}

} // namespace

class TestNodeStartup : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void metadataVersionLimitsTheKafkaVersion()
    {
        const FileMap files = situation("01-downgrade-metadata-version");
        const Node old(files, "3.8");
        QVERIFY(old.failsOn("kraft-metadata-version"));
        const core::Finding& tooNew = old.check.only("kraft-metadata-version");
        QCOMPARE(english(old.verdict.startup.reason), english(tooNew.sentence));
        QCOMPARE(tooNew.sentenceVariant, 0);
        QCOMPARE(test::valueIn(tooNew.sentence, "level"), "21");
        QCOMPARE(test::valueIn(tooNew.sentence, "release"), "3.8");
        QCOMPARE(test::valueIn(tooNew.sentence, "limit"), "20");
        QCOMPARE(test::valueIn(tooNew.repair.how, "neededRelease"), "3.9");

        QVERIFY(Node(files, "3.9.0").starts());
        const Node newest(files);
        QVERIFY(newest.starts());
        QVERIFY(says(newest.check.outlook.downgrade, "21") && says(newest.check.outlook.downgrade, "Kafka 3.9"));

        for (const int level : {6, 34}) {
            QVERIFY(Node(files, "4.4", [&](auto& state) {
                        state.features[core::kMetadataVersion] = static_cast<std::int16_t>(level);
                    }).failsOn("kraft-metadata-version"));
        }
        const auto oldBootstrap = [](core::ClusterState& state) { state.quorum.bootstrapLevel = 4; };
        QVERIFY(Node(files, "4.0.0", oldBootstrap).fails() && Node(files, "4.0.1", oldBootstrap).starts());
    }

    void duplicateTopicRecord()
    {
        const FileMap files = situation("04-duplicate-topic-record");
        const Node node(files);
        QVERIFY(node.failsOn("kraft-duplicate-topic"));
        const core::Finding& finding = node.check.only("kraft-duplicate-topic");
        QCOMPARE(test::valueIn(finding.sentence, "firstOffset"), "3");
        QCOMPARE(test::valueIn(finding.sentence, "firstLeader"), "1");
        QCOMPARE(test::valueIn(finding.sentence, "offset"), "8");
        QCOMPARE(test::valueIn(finding.sentence, "leader"), "2");
        QCOMPARE(test::valueIn(finding.repair.how, "wipe"), "2");
        QVERIFY(Node(files, "3.5").starts());
    }

    void storageFormattedAgain()
    {
        const std::string id = "kraft-metadata-reset";
        FileMap files = situation("26-storage-formatted-anew");
        const Node node(files);
        QCOMPARE(node.verdict.problem.id, id);
        QVERIFY(test::valueIn(node.check.only(id).sentence, "age").starts_with("25 min"));
        QCOMPARE(node.check.only(id).sentence.count.value(), 4);       // the older partitions
        QVERIFY(says(node.check.only(id).repair.how, "Do not start")); // the warning must be this plain
        FileMap empty = files;
        empty.at(kMetadata + "00000000000000000000.log").clear();
        QCOMPARE(fixVariantOf(Node(empty).check.only(id)), "empty");
        for (const std::string dir : {"orders-0", "orders-1", "payments-0", "__consumer_offsets-9"}) {
            test::renameDir(files, dir, dir + ".0123456789abcdef0123456789abcdef-stray");
        }
        QCOMPARE(fixVariantOf(Node(files).check.only(id)), "set-aside");
    }

    void corruptKraftFiles()
    {
        const FileMap healthy = situation("01-downgrade-metadata-version");
        const auto with = [&](const std::string& path, const test::ByteVector& content, const char* release = "4.4") {
            FileMap files = healthy;
            files.at(path) = content;
            return Node(files, release);
        };
        const std::string snapshot = kMetadata + "00000000000000000203-0000000003.checkpoint";
        for (const std::string& path : {snapshot, kMetadata + "quorum-state", std::string("bootstrap.checkpoint")}) {
            QVERIFY2(with(path, {}).failsOn("kraft-file-corrupt"), path.c_str());
            QVERIFY2(with(path, {healthy.at(path).begin(), healthy.at(path).begin() + 100}).fails(), path.c_str());
        }
        test::ByteVector flipped = healthy.at(snapshot);
        test::flipBit(flipped, 500);
        QVERIFY(with(snapshot, flipped).failsOn("kraft-file-corrupt"));
        QVERIFY(with(kMetadata + "partition.metadata", healthy.at("orders-0/partition.metadata")).fails());
        QVERIFY(with(kMetadata + "00000000000000000090-0000000001.checkpoint", {}).starts());
        QVERIFY(!with(kMetadata + "quorum-state", {}, "3.7").check.has("kraft-file-corrupt"));
    }

    void votersAndRegistrations()
    {
        FileMap files = loadTree(test::fixture("internal/4.4.0-metadata-dynamic"));
        const Node healthy(files);
        QVERIFY(healthy.starts() && !healthy.check.has("kraft-voter-replaced") &&
                !healthy.check.has("kraft-old-registration"));
        const Node stale(files, "4.4", [](core::ClusterState& state) { state.quorum.brokers[7] = {21, true}; });
        QVERIFY(says(stale.check.only("kraft-old-registration").repair.how, "broker 7"));
        files["meta.properties"] = test::meta("1", test::kCluster, test::kOther);
        QVERIFY(Node(files).check.has("kraft-voter-replaced"));
    }

    /// Without the file, the last leader ended on Kafka 3.9.2 and 4.4.0 when it started beside one other voter.
    void lastLeaderWithoutQuorumState()
    {
        for (const std::string node : {"1", "2", "3"}) { // their quorum-state files name node 1
            FileMap files = loadTree(test::fixture("drills/healthy") + "/kafka-" + node);
            QVERIFY(!Node(files).check.has("kraft-quorum-state-missing"));
            files.erase(kMetadata + "quorum-state");
            QCOMPARE(Node(files).check.has("kraft-quorum-state-missing"), node == "1");
        }
    }

    void zooKeeperLogDir()
    {
        FileMap files = withZooKeeper(test::orders(true));
        const Node node(files);
        QVERIFY(node.failsOn("startup-fails") && says(node.verdict.startup.reason, "ZooKeeper"));
        QVERIFY(Node(files, "3.9").starts());
        test::ByteVector& log = files.at("orders-0/00000000000000000048.log");
        log.resize(log.size() + 100);
        QVERIFY(Node(files, "3.9").fails());
        const Node zeros(files, "3.4.1");
        QVERIFY(zeros.fails() && says(zeros.verdict.startup.details.back(), "fails too"));
    }

    void metaProperties()
    {
        FileMap files = test::orders(true);
        files["meta.properties"] = test::ofText("version=1\nnode.id=1\ncluster.id=\n");
        const Node node(files);
        QVERIFY(node.starts() && says(node.verdict.startup.sentence, "KRaft metadata"));
        QVERIFY(says(node.verdict.notChecked.at(0), "metadata log"));
        files["meta.properties"] = test::meta("1", "", "");
        QVERIFY(Node(files).failsOn("meta-invalid"));
        files.erase("meta.properties");
        QVERIFY(Node(files).failsOn("meta-missing"));
        std::erase_if(files, [](const auto& file) { return file.first.ends_with("offset-checkpoint"); });
        QVERIFY(Node(files).starts());
        QCOMPARE(Node(files).check.only("meta-missing").severity, Severity::Info);
    }

    void downgradeOverNewerDirectoryNames()
    {
        FileMap cache = test::orders(true);
        cache["remote-log-index-cache/"] = {};
        for (const auto& [files, before, since] :
             {std::tuple(test::withMarkedDir("stray"), "3.6.0", "3.6.1"),
              std::tuple(test::withMarkedDir("future"), "1.0", "1.1.0"),
              std::tuple(test::withMarkedDir("delete"), "0.10.1", "0.10.2"), std::tuple(cache, "3.4.1", "3.5.0")}) {
            const Node newer(files, since); // it may still not know the message format
            QVERIFY2(Node(files, before).failsOn("dir-unknown-to-version"), before);
            QVERIFY2(!newer.preview.failure && !newer.check.has("dir-unknown-to-version"), since);
        }
    }

    void preallocatedIndexesThatLoseNothing()
    {
        const auto loses = [](const Node& node) {
            return std::ranges::any_of(node.check.findings, [](const core::Finding& finding) {
                return finding.severity == Severity::Loss && finding.id != "ts-far-past";
            });
        };
        FileMap files = withPreallocatedIndexes();
        QVERIFY(loses(Node(files)) && !loses(Node(files, "1.0")));
        test::renameDir(files, "orders-0", "orders-0.0123456789abcdef0123456789abcdef-stray");
        QCOMPARE(Node(files).check.serious(), std::string());
    }

    void markerWithAnOldEpoch()
    {
        for (const bool coordinator : {false, true}) {
            test::PartitionBuilder partition;
            partition.cleanMarker(false)
                .recoveryPoint(0)
                .segment()
                .producer(7, 3, true)
                .records(2)
                .marker(1, 7, 3, 5)
                .marker(0, 7, coordinator ? 3 : 2, coordinator ? 4 : 5);
            QVERIFY(Node(partition.files(), "2.4.0").fails() && Node(partition.files(), "2.4.1").starts());
        }
    }

    void recoveryPointBelowTheLogStart()
    {
        const Node node(test::threeSegments().logStart(100).files(), "2.1.1");
        QCOMPARE(node.preview.partitions.at(0).result->recoveryPoint.value, 60);
    }

    void firstMinutes()
    {
        const Node expired(test::orders(false));
        QCOMPARE(expired.check.outlook.expiredSegments, 3U);
        QVERIFY(expired.notes("3 segments"));

        const Node timedOut(loadTree(test::sourceDir() + "/resources/demo"));
        QVERIFY(timedOut.check.outlook.timedOutTransactions > 0 && timedOut.notes("coordinator"));
    }

    void brokerLogLines()
    {
        const auto logs = [](const FileMap& files, const char* release, const char* words) {
            const auto start = test::predict(files, test::startOptions(release));
            return std::ranges::any_of(
                core::startLogLines(start, start.partitions.at(0), start.release),
                [&](const auto& line) { return core::startLogText(line).find(words) != std::string::npos; });
        };
        QVERIFY(!logs(test::orders(true), "2.5", "Skipping") && logs(test::orders(true), "2.6", "Skipping"));
        FileMap files = test::orders(false);
        test::flipBit(files.at(test::kLog0), 100);
        QVERIFY(logs(files, "3.6", "byte offset 0:") && logs(files, "3.7.0", "byte offset 0."));
    }

    void otherFeaturesLimitTheKafkaVersion()
    {
        const FileMap files = situation("01-downgrade-metadata-version");
        const auto enable = [](core::ClusterState& state) { state.features["share.version"] = 1; };
        const Node old(files, "4.0", enable);
        QVERIFY(old.failsOn("kraft-metadata-version") && says(old.verdict.startup.reason, "share.version 1"));
        QVERIFY(says(old.check.only("kraft-metadata-version").repair.how, "Kafka 4.1"));
        QVERIFY(says(test::recommendedFor(old.check.findings).headline, "manually"));
        const Node fitting(files, "4.1.0", enable);
        const core::Text& downgrade = fitting.check.outlook.downgrade;
        QVERIFY(fitting.starts() && says(downgrade, "share.version 1") && says(downgrade, "Kafka 4.1"));
    }

    void boundariesFollowKafkasSources()
    {
        using Rules = core::ReleaseRules;
        const auto changes = [](auto rule, const char* before, const char* since) {
            return rulesOf(*core::parseRelease(before)).*rule != rulesOf(*core::parseRelease(since)).*rule;
        };
        QVERIFY(changes(&Rules::emptyTransactionsCount, "2.7.2", "2.8.0"));
        QVERIFY(changes(&Rules::replayForgets, "2.7.2", "2.8.0"));
        QVERIFY(changes(&Rules::markerEffect, "0.11.0.3", "1.0.0"));
        QVERIFY(changes(&Rules::markerEffect, "2.4.0", "2.4.1"));
        QVERIFY(changes(&Rules::stableOffsetOfOthers, "2.2.0", "2.2.1"));
        QVERIFY(changes(&Rules::learnsEpochZero, "2.6.0", "2.6.1"));
        QVERIFY(changes(&Rules::numberFormatLeaks, "3.0.2", "3.1.0"));
        QVERIFY(changes(&Rules::shareStateKeptForever, "4.0.1", "4.1.0"));
        QVERIFY(changes(&Rules::promotesFutureDirs, "3.7.0", "3.7.1"));
        QVERIFY(changes(&Rules::mapOrder, "3.4.1", "3.5.0"));
        QVERIFY(changes(&Rules::epochFaultStopsStart, "3.2.0", "3.2.1"));
        QVERIFY(changes(&Rules::failedStart, "3.5.1", "3.5.2"));
    }
};

QTEST_APPLESS_MAIN(TestNodeStartup)
#include "tst_node_startup.moc"
