// Deleted topics, purges and DeleteRecords, on files of real brokers. The expected topics are those that were given to
// the admin client, and the times are those of the records and lines.

#include <QTest>

#include <fmt/format.h>

#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"
#include "tests/support/damage.h"
#include "tests/support/partition_builder.h"

using namespace test;
namespace fs = std::filesystem;

class TestRecentDeletions : public QObject, StepBench {
    Q_OBJECT

    static constexpr const char* kThreeHosts = "case/kafka-1 case/kafka-2 case/kafka-3";
    /// What both brokers of deletions-recorded were asked to do, without the repartition topic, the topic that was
    /// created with a short retention, and the one whose retention was raised.
    static constexpr const char* kRecorded = "topics again,gone; deleteRecords trimmed; settings purged,state";

    static void take(const std::string& name, const std::string& part = {})
    {
        fs::remove_all("case");
        copyTree(fmt::format("{}/{}/{}", fixture("ticket/" + name), name, part), "case");
    }

    static Json deletionsOf(const std::string& paths)
    {
        return run("check --json " + paths).json().value("recentDeletions", Json::array());
    }

    /// "KIND TOPIC,TOPIC; ..."
    static QString listed(const Json& deletions)
    {
        QStringList lines;
        for (const Json& line : deletions) {
            QStringList topics;
            for (const Json& topic : line.at("topics")) {
                topics << QString::fromStdString(topic);
            }
            lines << QString::fromStdString(line.at("kind")) + u' ' + topics.join(u',');
        }
        return lines.join(u"; ");
    }

    static QString dirsWith(const CheckAnswer& answer, const std::string& id)
    {
        QStringList dirs;
        for (const Json& finding : answer.findings(id)) {
            dirs << QString::fromStdString(finding.at("dir")).section(u'/', -1);
        }
        dirs.sort();
        return dirs.join(u' ');
    }

private Q_SLOTS:
    void deletedTopicsAreNamedAndNoDeletionIsAdvised()
    {
        take("topics-deleted-by-operator");
        for (const char* const paths : {"case/data", "case/data case/server.log", "case/server.log"}) {
            const Json deletions = deletionsOf(paths);
            QCOMPARE(listed(deletions), u"topics invoices,orders,payments");
            QVERIFY(mentions(deletions.at(0).at("message"), "Topic orders was then created again."));
        }
        QCOMPARE(deletionsOf("case/data").at(0).at("time").get<std::int64_t>() / 1000, 1798695210); // 05:33:30 UTC

        const CliRun screen = run("check case/data case/server.log");
        QCOMPARE(screen.exitCode, 0);
        QVERIFY(mentions(screen.out, "2026-12-31 05:33:30 UTC  Topics invoices, orders and payments were deleted."));
        const std::vector<Json> logged =
            CheckAnswer(run("check --json case/data case/server.log")).findings("logged-error");
        const auto cameBack = std::ranges::find_if(
            logged, [](const Json& each) { return each.at("evidence").at("message") == "topic-came-back"; });
        QVERIFY(cameBack != logged.end());
        QVERIFY(!mentions(cameBack->at("repair").dump(), "delete"));

        QCOMPARE(run("report case/data --length short --output page.md").exitCode, 0);
        QVERIFY(mentions(asText(readFile("page.md")), "Topics invoices, orders and payments were deleted."));
    }

    void theServerLogsOfZooKeeperModeShowAllKinds()
    {
        take("deletions-recorded", "zookeeper");
        QCOMPARE(listed(deletionsOf("case/server.log")), QLatin1String(kRecorded));
        QCOMPARE(listed(deletionsOf("case/server.log case/controller.log")), QLatin1String(kRecorded));
        QCOMPARE(listed(deletionsOf("case/controller.log")), u"topics again,gone");
    }

    void theHistoryReachesBackBeforeTheSnapshot()
    {
        take("deletions-recorded", "kraft");
        QCOMPARE(listed(deletionsOf("case/data case/server.log")), QLatin1String(kRecorded));
        QCOMPARE(listed(deletionsOf("case/server.log")), QLatin1String(kRecorded));
        QCOMPARE(listed(deletionsOf("case/data/purged-0")), u"settings ; settings ; settings purged");

        // Without the segment that has their creation, only a snapshot has the names of the deleted topics.
        for (const auto& entry : std::vector(fs::directory_iterator("case/data/__cluster_metadata-0"), {})) {
            if (entry.path().filename() < segmentName(1108, "")) {
                fs::remove(entry);
            }
        }
        QVERIFY(listed(deletionsOf("case/data")).startsWith(u"topics again,gone;"));
    }

    void theListEndsAfterSevenDays()
    {
        fs::remove_all("case");
        fs::create_directory("case");
        const auto listedAt = [](const char* day) {
            writeFile(
                "case/server.log",
                ofText(fmt::format("[2025-03-01 10:00:00,000] INFO [GroupCoordinator 1]: Removed 0 offsets associated "
                                   "with deleted partitions: a.b-1-0. (kafka.coordinator.group.GroupCoordinator)\n"
                                   "[2025-03-{} 09:00:00,000] INFO Kafka version: 3.9.2\n",
                                   day)));
            return listed(deletionsOf("case/server.log"));
        };
        QCOMPARE(listedAt("08"), u"topics a.b-1");
        QCOMPARE(listedAt("09"), QString());
    }

    /// Only broker 2 ran its retention check while the limits were lowered.
    void aPurgeIsNoLoss()
    {
        take("purged-topic");
        const CheckAnswer answer(run("check --json case"));
        QCOMPARE(dirsWith(answer, "replica-incomplete"), QString());
        QCOMPARE(dirsWith(answer, "replica-starts-later"), u"bysize-0 lowered-0 perbroker-0 purged-0 sizecut-0");
        QCOMPARE(listed(answer.json().at("recentDeletions")), u"settings lowered,purged; settings bysize,sizecut");
        QCOMPARE(run("check case").exitCode, 0);
    }

    void aPurgeIsNoLossInMergedResults()
    {
        take("purged-topic");
        for (const int node : {1, 2, 3}) {
            const CliRun result = run(fmt::format("check --jsonl case/kafka-{0} case/server-{0}.properties", node));
            writeFile(fmt::format("host{}.jsonl", node), ofText(result.out));
        }
        const Json merged = run("report --json --from host1.jsonl host2.jsonl host3.jsonl").json();
        QVERIFY(!mentions(merged.at("causes").dump(), "replica-incomplete"));
        QCOMPARE(listed(merged.at("recentDeletions")), u"settings lowered,purged; settings bysize,sizecut");
    }

    /// Without the metadata log, only the server log of broker 2 shows the purge. Its zone is that of the files.
    void aPurgeInOneServerLogIsNoLoss()
    {
        take("purged-topic");
        for (const int node : {1, 2, 3}) {
            fs::remove_all(fmt::format("case/kafka-{}/__cluster_metadata-0", node));
        }
        const CheckAnswer answer(run(std::string("check --json case/server-2.log ") + kThreeHosts));
        const QStringList purged = dirsWith(answer, "replica-starts-later").split(u' ');
        QVERIFY(purged.contains(u"purged-0") && purged.contains(u"sizecut-0"));
        QVERIFY(!dirsWith(answer, "replica-incomplete").contains(u"purged-0"));
    }

    /// A purge of another time excuses nothing: the records of clock-ahead were written after it.
    void anEarlierPurgeHidesNoLoss()
    {
        fs::remove_all("case");
        copyTree(fixture("beginnings/clock-ahead"), "case");
        const auto change = [](const char* minute, const char* settings) {
            return fmt::format(
                "[2020-01-01 10:{}:00,000] INFO [DynamicConfigPublisher broker id=2] Updating topic orders "
                "with new configuration : {}\n",
                minute, settings);
        };
        writeFile("old.log", ofText(change("00", "retention.ms -> 1000") + change("10", "")));
        const CheckAnswer answer(run(std::string("check --json old.log ") + kThreeHosts));
        QVERIFY(dirsWith(answer, "replica-incomplete").contains(u"orders-0"));
        QVERIFY(mentions(run(std::string("check ") + kThreeHosts).out, "Likely cause: File timestamps show"));
    }
};

QTEST_APPLESS_MAIN(TestRecentDeletions)
#include "tst_recent_deletions.moc"
