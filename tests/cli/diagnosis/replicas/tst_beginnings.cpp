// Replicas that start at different offsets. The fixtures are from real clusters, and the expected offsets are the names
// of their segments.

#include <QTest>

#include <chrono>
#include <fmt/format.h>
#include <list>

#include "core/io/lock.h"
#include "tests/cli/case_steps.h"
#include "tests/support/damage.h"

using namespace test;
namespace fs = std::filesystem;

class TestBeginnings : public QObject, StepBench {
    Q_OBJECT

    static constexpr const char* kHosts = "case/kafka-1 case/kafka-2 case/kafka-3";
    static constexpr const char* kEmptied = "2 orders-0 0+1000, 2 orders-1 0+1000, 2 payments-0 0+1004, "
                                            "2 purged-0 0+1000, 2 purged-1 0+1000";

    static void take(const std::string& name)
    {
        fs::remove_all("case");
        copyTree(fixture("beginnings/" + name), "case");
    }

    static std::string dataOf(int node) { return fmt::format("case/kafka-{}/data/", node); }
    static std::string textOf(const std::string& path) { return asText(readFile(path)); }
    static Json check(const std::string& paths = kHosts) { return run("check --json " + paths).json(); }

    static std::list<core::HeldLock> startBrokers()
    {
        std::list<core::HeldLock> locks;
        for (const int node : {1, 2, 3}) {
            locks.push_back(core::HeldLock::take(dataOf(node) + ".lock", true).value());
        }
        return locks;
    }

    /// Leaves broker 2 without a sign of its wrong clock.
    static void correctFileTimesOfBroker2()
    {
        const auto lastRun = fs::last_write_time(dataOf(1) + "replication-offset-checkpoint");
        for (const auto& entry : fs::recursive_directory_iterator(dataOf(2))) {
            if (entry.last_write_time() > lastRun + std::chrono::hours(1)) {
                fs::last_write_time(entry, entry.last_write_time() - std::chrono::days(8));
            }
        }
    }

    /// "NODE PARTITION FIRST+COUNT" for each missing range that another replica has.
    static QString restorable(const Json& answer)
    {
        QStringList all;
        for (const Json& account : answer.at("accounts")) {
            const QString host = QString::fromStdString(account.at("path"));
            const QString dir = QString::fromStdString(account.at("dir"));
            for (const Json& range : account.at("ranges")) {
                if (range.at("state") == "missing" && range.value("onOtherReplica", false)) {
                    const std::int64_t first = range.at("firstOffset");
                    const std::int64_t last = range.at("lastOffset");
                    all << QStringLiteral("%1 %2 %3+%4")
                               .arg(host.section(QStringLiteral("kafka-"), 1).left(1), dir.section(u'/', -1))
                               .arg(first)
                               .arg(last - first + 1);
                }
            }
        }
        all.sort();
        return all.join(u", ");
    }

    static int countOf(const Json& answer, const std::string& id)
    {
        const Json& findings = answer.at("findings");
        return static_cast<int>(
            std::count_if(findings.begin(), findings.end(), [&id](const Json& each) { return each.at("id") == id; }));
    }

    /// Empty if every replica of the partition has the first segment of `source`, and starts at offset 0.
    static QString flawOf(const std::string& topic, int source)
    {
        const std::string firstSegment = topic + "-0/00000000000000000000.log";
        for (const int node : {1, 2, 3}) {
            const std::string data = dataOf(node);
            const std::string epochs = textOf(data + topic + "-0/leader-epoch-checkpoint");
            if (!fs::exists(data + firstSegment) ||
                readFile(data + firstSegment) != readFile(dataOf(source) + firstSegment)) {
                return QString::fromStdString(data + firstSegment);
            }
            if (mentions(textOf(data + "log-start-offset-checkpoint"), topic + " 0 ") || !mentions(epochs, "\n0 0\n")) {
                return QString::fromStdString(data + epochs);
            }
        }
        return {};
    }

private Q_SLOTS:
    void recordsThatAWrongClockDeletedComeBack()
    {
        take("clock-ahead");
        const Json answer = check();
        QCOMPARE(restorable(answer), QLatin1String(kEmptied));
        QCOMPARE(countOf(answer, "group-offset-below-start"), 0);
        QVERIFY(mentions(answer.at("steps").dump(), "date -u"));

        QCOMPARE(followRepairs(answer.at("steps")), std::string());
        QCOMPARE(flawOf("orders", 1), QString());
        QCOMPARE(flawOf("payments", 1), QString());
        QVERIFY(problems(kHosts).empty());
    }

    void aReplicaInSyncProvesTheLossIfTheSettingsAreKnown()
    {
        take("clock-ahead");
        correctFileTimesOfBroker2();
        QCOMPARE(restorable(check()), QLatin1String(kEmptied));

        const Json withoutSettings = check(dataOf(1) + ' ' + dataOf(2) + ' ' + dataOf(3));
        QCOMPARE(countOf(withoutSettings, "replica-incomplete"), 0);
        QCOMPARE(countOf(withoutSettings, "replica-starts-later"), 5);
    }

    void aStartThatAWrongClockHasSpreadIsLoweredEverywhere()
    {
        take("clock-ahead");
        for (const int node : {1, 2, 3}) {
            writeFile(dataOf(node) + "log-start-offset-checkpoint", ofText("0\n1\norders 0 1000\n"));
            writeFile(dataOf(node) + "orders-0/leader-epoch-checkpoint", ofText("0\n1\n0 1000\n"));
        }
        QCOMPARE(followRepairs(check().at("steps")), std::string());
        QCOMPARE(flawOf("orders", 1), QString());
    }

    void runningBrokersStopTogetherOnceTheStartHasSpread()
    {
        take("deleted-by-hand");
        std::list<core::HeldLock> brokers = startBrokers();
        const Json answer = check();
        QCOMPARE(restorable(answer), u"2 c3-0 0+800, 3 c3-0 0+800, 3 p3-0 0+400");

        const Json& steps = answer.at("steps");
        const auto isStop = [](const Json& step) { return step.at("kind") == "stop"; };
        QCOMPARE(std::count_if(steps.begin(), steps.end(), isStop), 1);
        QVERIFY(mentions(steps.at(0).dump(), "Stop brokers 2 and 3 now, and broker 1 right afterwards."));

        brokers.clear();
        QCOMPARE(followRepairs(steps), std::string());
        QCOMPARE(flawOf("p3", 1), QString());
        QCOMPARE(flawOf("c3", 1), QString());
    }

    void theRepairIsOfferedWhileOnlyAnAdopterStillRuns()
    {
        take("clock-ahead");
        for (const int node : {1, 2, 3}) {
            writeFile(dataOf(node) + "log-start-offset-checkpoint", ofText("0\n1\norders 0 1000\n"));
            writeFile(dataOf(node) + "orders-0/leader-epoch-checkpoint", ofText("0\n1\n0 1000\n"));
        }
        std::list<core::HeldLock> brokers;
        brokers.push_back(core::HeldLock::take(dataOf(1) + ".lock", true).value());
        const Json answer = check();

        brokers.clear();
        QCOMPARE(followRepairs(answer.at("steps")), std::string());
        QCOMPARE(flawOf("orders", 1), QString());
    }

    void mergedResultsLeadToTheRestore()
    {
        take("clock-ahead");
        correctFileTimesOfBroker2();
        for (const int node : {1, 2, 3}) {
            const CliRun result = run(fmt::format("check --jsonl case/kafka-{}", node));
            writeFile(fmt::format("host{}.jsonl", node), ofText(result.out));
        }
        const Json merged = run("report --json --from host1.jsonl host2.jsonl host3.jsonl").json();
        QCOMPARE(followRepairs(merged.at("steps")), std::string());
        QCOMPARE(flawOf("orders", 1), QString());
    }

    /// One follower has run retention by time and by size. DeleteRecords has run while another was down.
    void whatWasDueIsNoLoss()
    {
        take("deleted-by-right");
        const Json answer = check();
        QCOMPARE(countOf(answer, "replica-incomplete"), 0);
        QCOMPARE(countOf(answer, "replica-starts-later"), 1); // purged-1, at a segment boundary
        QCOMPARE(run(std::string("check ") + kHosts).exitCode, 0);
    }
};

QTEST_APPLESS_MAIN(TestBeginnings)
#include "tst_beginnings.moc"
