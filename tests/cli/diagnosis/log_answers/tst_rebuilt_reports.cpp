// Public incident reports, rebuilt on real brokers: the first screen names the cause that the report gives.

#include <QTest>

#include "tests/cli/check_answer.h"
#include "tests/cli/scratch_copy.h"

using namespace test;

namespace {

Json checked(const std::string& path)
{
    return runCli({"check", path, "--json"}).json();
}

/// "SEVERITY CAUSE" of the first incident.
std::string leadOf(const Json& result)
{
    const Json& incident = result["incidents"].at(0);
    const Json& cause = causeOf(incident, result);
    return incident["severity"].get<std::string>() + ' ' +
           cause["evidence"].value("message", cause["id"].get<std::string>());
}

/// For the names and numbers that a finding has in its sentence, but not in its evidence.
bool sentenceHas(const Json& finding, std::initializer_list<std::string_view> facts)
{
    const std::string sentence = finding.at("sentence");
    return std::ranges::all_of(facts, [&sentence](std::string_view fact) { return mentions(sentence, fact); });
}

} // namespace

class TestRebuiltReports : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theCauseLeads_data()
    {
        QTest::addColumn<QByteArray>("lead");
        QTest::addColumn<QByteArray>("facts"); // which the screen must contain, separated by |
        const auto row = [](const char* name, const char* lead, const char* facts) {
            QTest::newRow(name) << QByteArray(lead) << QByteArray(facts);
        };
        row("tombstones-stay", "info deleted-keys-stay", "delete.retention.ms|100 ms");
        row("empty-value-is-no-tombstone", "info deleted-keys-stay", "null|serializer");
        row("compaction-ate-the-queue", "info group-behind-cleaner", "offset 500|offset 11700");
        row("deleted-topic-returns", "info topic-came-back", "auto.create.topics.enable=false");
        row("delete-topic-disabled", "info topic-deletion-disabled", "delete.topic.enable=true");
        row("long-name-delete", "fatal file-name-too-long", "move the directories of that topic");
        row("lag-of-one", "info group-lag-is-markers", "lag of 1 |payments-0");
        row("poll-timeout-rereads", "info poll-too-slow", "rebalanced|offset 400");
        row("stale-commit-after-rebalance", "info group-went-back", "2600 to 600|my-topic-1");
        row("stuck-at-compaction-gap", "info group-not-advancing", "Log compaction|offset 500");
        row("open-transaction-pins-consumer", "info group-not-advancing", "offset 200|payments-0|read_committed");
        row("leader-keeps-rejoining", "info group-rebalances", "event-reader");
        row("old-broker-reads-new-acl-type", "fatal authorizer-failed", "Kafka 0.10.2.2");
        row("snappy-failed-to-read-chunk", "degraded append-undecodable", "compression.type");
        row("upgrade-without-protocol-pin", "degraded unsupported-request", "inter.broker.protocol.version");
        row("topic-delete-fails-log-dir", "fatal segment-closed", "tmp5 was deleted");
        row("record-larger-than-fetch", "info group-not-advancing", "max.partition.fetch.bytes");
        row("record-and-tombstone-stay", "info compaction-pending", "active segment");
        row("fresh-files-after-reboot", "info started-empty", "old volume");
        row("advertised-host-zero", "info cannot-reach-itself", "advertised.listeners");
        row("heartbeat-expiry", "info member-timed-out", "session.timeout.ms");
        row("transaction-timeout-fences", "info transaction-timed-out", "transaction.timeout.ms");
        row("offsets-on-removed-broker", "offline described-unavailable", "Start broker 10");
        row("last-in-sync-replica-stopped", "offline described-unavailable", "Start broker 3");
        row("reassignment-waits-for-dead-broker", "info cluster-reassignment-open", "down: 3");
        row("throttled-reassignment", "info cluster-reassignment-open", "10,000 bytes per second");
        row("same-advertised-address", "degraded cluster-address-shared", "Brokers 1 and 2");
        row("advertised-port-unreachable", "degraded no-broker-alive", "advertised.listeners");
        row("new-broker-id-after-recreate", "degraded broker-id-generated", "ID 1002");
        row("heap-below-cleaner-buffer", "fatal cleaner-buffer-exceeds-heap", "log.cleaner.dedupe.buffer.size");
        row("invalid-throttle-in-zookeeper", "fatal topic-setting-invalid", "leader.replication.throttled.replicas");
        row("protocol-newer-than-binary", "fatal version-setting-unknown", "`2.3`");
        row("scram-on-controller-listener", "fatal scram-between-controllers",
            "PLAIN |sasl.mechanism.controller.protocol");
        row("expired-certificate", "degraded certificate-expired", "TLS certificate|keytool");
        row("tls-client-on-plaintext", "degraded request-exhausts-memory", "socket.request.max.bytes");
        row("zstd-cannot-unpack", "degraded codec-library", "java.io.tmpdir");
        row("group-record-too-large", "degraded group-too-large", "RecordTooLargeException");
    }

    void theCauseLeads()
    {
        QFETCH(QByteArray, lead);
        QFETCH(QByteArray, facts);
        const std::string path = fixture(std::string("reports/") + QTest::currentDataTag());
        QCOMPARE(leadOf(checked(path)).c_str(), lead.constData());
        const CliRun run = runCli({"check", path});
        for (const QByteArray& fact : facts.split('|')) {
            QVERIFY2(mentions(run.out, fact.toStdString()), run.out.c_str());
        }
        QVERIFY2(std::ranges::count(run.out, '\n') <= 20, run.out.c_str());
        QCOMPARE(run.exitCode, lead.startsWith("info") ? 0 : 1);
    }

    void aQuoteDoesNotDoubleTheFullStop()
    {
        const std::string out = runCli({"check", fixture("reports/tls-client-on-plaintext")}).out;
        QVERIFY2(mentions(out, "uncaught exception\", caused by"), out.c_str());
    }

    void aMissingLeaderNamesTheBrokerToStart()
    {
        QVERIFY(mentions(runCli({"check", fixture("reports/last-in-sync-replica-stopped")}).out, "Start broker 3"));
    }

    /// They had rolling restarts and a reassignment, and were stopped one after another.
    void healthyClustersRaiseNoAlarm()
    {
        for (const char* const path : {"2", "2/node-1", "2/node-2", "4", "4/node-1", "4/node-2", "4/node-3", "6",
                                       "6/node-1", "6/node-2", "6/node-3", "7", "7/node-3"}) {
            const std::string_view name = path;
            const CliRun run = runCli({"check", fixture("reports/healthy-control-" + std::string(name.substr(0, 1))) +
                                                    std::string(name.substr(1))});
            QVERIFY2(run.exitCode == 0 && !mentions(run.out, "may explain") && std::ranges::count(run.out, '\n') <= 5,
                     run.out.c_str());
        }
    }

    /// Each topic of this broker has one surprise; the figures are those that its clients were given.
    void intactTopicsExplainThemselves()
    {
        const CheckAnswer answer(runCli({"check", fixture("reports/usage"), "--json"}));
        QVERIFY(sentenceHas(answer.finding("ts-far-past"), {"slow-0", "retention.ms"}));
        QVERIFY(sentenceHas(answer.finding("retention-size-exceeded"), {"retention.bytes", "100000 bytes"}));
        QVERIFY(sentenceHas(answer.finding("partition-skew"), {"same key"}));
        QVERIFY(sentenceHas(answer.finding("group-idle-members"), {"crowd", "3 consumers", "single is 1"}));
        QVERIFY(sentenceHas(answer.finding("group-not-advancing"), {"retry", "offset 42", "retried-0", "again"}));

        const Json wentBack = answer.finding("group-went-back");
        QCOMPARE(wentBack.at("dir"), "replayed-0");
        QCOMPARE(wentBack.at("evidence").at("group"), "replay");
        QCOMPARE(wentBack.at("evidence").at("offset"), 500);
        QCOMPARE(wentBack.at("evidence").at("committedOffset"), 100);

        const CheckAnswer later(runCli({"check", fixture("reports/throttle-left"), "--json"}));
        QVERIFY(sentenceHas(later.finding("cluster-throttle-left"), {"moved"}));
        QVERIFY(sentenceHas(later.finding("cluster-broker-unused"), {"Broker 3"}));
        // By then the advice on segment.ms and segment.bytes had been followed.
        QVERIFY(!later.has("ts-far-past") && !later.has("retention-size-exceeded"));
    }
};

QTEST_GUILESS_MAIN(TestRebuiltReports)
#include "tst_rebuilt_reports.moc"
