// Figures and causes that an answer must not overstate: those from a default, from another topic's settings, from
// offsets without records, and from advice that was not tried.

#include <QTest>

#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"

using namespace test;

namespace {

constexpr const char* kTwoTopics = R"(apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata:
  name: orders
spec:
  config:
    retention.ms: 86400000
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata:
  name: prices
spec:
  config:
    retention.ms: 3600000
)";

constexpr const char* kListOfResources = R"(apiVersion: v1
items:
- apiVersion: kafka.strimzi.io/v1beta2
  kind: KafkaTopic
  metadata:
    name: orders---a1b2
    ownerReferences:
    - apiVersion: v1
      kind: ConfigMap
      name: owner
  spec:
    config:
      retention.ms: "86400000"
    topicName: orders
- apiVersion: kafka.strimzi.io/v1beta2
  kind: Kafka
  spec:
    kafka:
      config:
        log.retention.hours: 1
kind: List
)";

constexpr const char* kCompose = R"(services:
  kafka:
    environment:
      KAFKA_LOG_RETENTION_HOURS: ${HOURS:-24}
      KAFKA_RETENTION_MS: 5
)";

constexpr const char* kTopicInFlowStyle = R"(kind: KafkaTopic
metadata:
  annotations:
    kubectl.kubernetes.io/last-applied-configuration: |
      {"kind":"KafkaTopic","metadata":{"name":"orders"},"spec":{"config":{"retention.ms":5}}}
  labels: {name: other}
  name: orders
spec:
  config: {cleanup.policy: "compact,delete",
           retention.ms: 86400000}
)";

constexpr const char* kTopicsAsJson =
    R"({"apiVersion":"v1","items":[{"kind":"KafkaTopic","metadata":{"labels":{"name":"a"},"name":"orders"},)"
    R"("spec":{"config":{"retention.ms":86400000,"segment.ms":9}}},{"kind":"KafkaTopic","metadata":{"annotations":)"
    R"({"a":"{b},[c]"},"name":"other"},"spec":{"config":{"retention.ms":5}}}],"kind":"List"})";

constexpr const char* kComposeOfTwoBrokers = R"(services:
  one:
    environment:
      KAFKA_LOG_RETENTION_HOURS: 720
      KAFKA_NODE_ID: 1
  two:
    environment: [KAFKA_NODE_ID=2, KAFKA_LOG_RETENTION_HOURS=1]
)";

struct KnownCase : StepBench {
    explicit KnownCase(const std::string& name) { copyTree(fixture("known/" + name), "case"); }
};

/// The first member with this name, at any depth.
Json memberNamed(const Json& json, const std::string& name)
{
    if (json.is_object() && json.contains(name)) {
        return json.at(name);
    }
    for (const Json& each : json.is_structured() ? json : Json::array()) {
        if (Json found = memberNamed(each, name); !found.is_null()) {
            return found;
        }
    }
    return {};
}

} // namespace

class TestFigures : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void anExpiryFromTheDefaultIsOnlyAbout()
    {
        const KnownCase bench("first-timestamp");
        const std::string command = "retention case/orders-0 --now 2027-01-03T17:00:00Z";
        const std::string assumed = bench.run(command).out;
        QVERIFY(mentions(assumed, "in about 7 d (assumed)") && !mentions(assumed, "2027-01-10"));
        QVERIFY(mentions(bench.run(command + " --config log.retention.hours=168").out, "2027-01-10 16:56:44.866"));
    }

    void aBlockOfYamlWithoutATopicHoldsForAllTopics()
    {
        const KnownCase bench("first-timestamp");
        writeFile("values.yaml", ofText("config:\n  retention.ms: 1000\n"));
        const Json answer = bench.run("retention case/orders-0 --json --config-file values.yaml").json();
        QCOMPARE(memberNamed(answer, "retention.ms"), Json(1000));
    }

    void settingsAreTheSameAsPathAndAsOption()
    {
        const KnownCase bench("first-timestamp");
        for (const std::string& text :
             std::initializer_list<std::string>{kTwoTopics, kListOfResources, kCompose, kTopicInFlowStyle,
                                                kTopicsAsJson, Json::parse(kTopicsAsJson).dump(4)}) {
            writeFile("deployed.yaml", ofText(text));
            for (const std::string given : {"deployed.yaml", "--config-file deployed.yaml"}) {
                const Json answer = bench.run("retention case/orders-0 --json " + given).json();
                QCOMPARE(memberNamed(answer, "retention.ms"), Json(86'400'000));
            }
        }
    }

    void anInvalidSettingIsToldAsByCheck()
    {
        const KnownCase bench("first-timestamp");
        writeFile("server.properties", ofText("log.retention.hours=720 # 30 days\n"));
        const std::string message = R"(sets log.retention.hours to "720 # 30 days", but Kafka expects an integer)";
        QVERIFY(mentions(bench.run("check case/orders-0 server.properties").out, message));
        QVERIFY(mentions(bench.run("info case/orders-0 server.properties").err, message));

        const CliRun refused = bench.run("retention case/orders-0 server.properties");
        QVERIFY(refused.exitCode == 2 && refused.out.empty() && mentions(refused.err, message));
        const CliRun given = bench.run("retention case/orders-0 server.properties --config log.retention.hours=720");
        QVERIFY(given.exitCode == 0 && mentions(given.out, "30 d"));

        writeFile("server.properties", ofText("log.dirs=/data\nlog.retention.days=30\n"));
        QVERIFY(mentions(bench.run("retention case/orders-0 server.properties").err, "log.retention.days"));
    }

    void eachBrokerOfAComposeFileHasItsOwnValue()
    {
        const KnownCase bench("first-timestamp");
        writeFile("compose.yaml", ofText(kComposeOfTwoBrokers));
        std::filesystem::create_directory("data");
        copyTree("case/orders-0", "data/orders-0");
        const std::string command = "retention data/orders-0 compose.yaml --json";
        const CliRun ofUnknownNode = bench.run(command);
        QVERIFY(ofUnknownNode.exitCode == 2 && mentions(ofUnknownNode.err, "different values of log.retention.hours"));

        for (const auto& [node, hours] : {std::pair("1", 720LL), std::pair("2", 1LL)}) {
            writeFile("data/meta.properties",
                      ofText("version=1\ncluster.id=MkU3OEVBNTcwNTJENDM2Qg\nnode.id=" + std::string(node) + '\n'));
            QCOMPARE(memberNamed(bench.run(command).json(), "retention.ms"), Json(hours * 3'600'000));
        }
    }

    void plainLinesStillHoldForAllTopics()
    {
        const KnownCase bench("first-timestamp");
        writeFile("own.txt", ofText("log.segment.bytes=1048576\nretention.ms: 5000\n"));
        const Json answer = bench.run("retention case/orders-0 --json --config-file own.txt").json();
        QCOMPARE(memberNamed(answer, "retention.ms"), Json(5000));
    }

    void theFirstTimestampIsThatOfTheFirstRecord()
    {
        // The largest of the first batch is 104 seconds later.
        const KnownCase bench("first-timestamp");
        const Json answer = bench.run("info case/orders-0 --json").json();
        QCOMPARE(memberNamed(answer, "firstTimestamp"), Json(1'798'994'308'865));
    }

    void adviceThatFreesSpaceHasItsFigures()
    {
        // Segments 300, 1800 and 3300 have 820 records each from the future. They keep 1120, 2620 and 4120, which have
        // expired. Segment 5620 has not.
        const KnownCase bench("future-timestamps");
        const std::string given = " case/app-log-0 --now 2027-01-03T17:23:00Z --config retention.ms=604800000";
        const CheckAnswer answer(bench.run("check --json" + given));
        const Json evidence = answer.evidence("ts-far-future");
        QCOMPARE(evidence.at("freedBytes"), Json(197'734 + 2 * 199'134 + 3 * 165'070));
        QCOMPARE(evidence.at("unexpiredRecords"), Json(3 * 820));
        QCOMPARE(evidence.at("newLogStart"), Json(4120));
        QVERIFY(mentions(answer.steps().dump(), "kafka-delete-records.sh"));
        QVERIFY(mentions(bench.run("retention" + given).out, "\"offset\":4120"));
    }

    void withoutExpiredRecordsThereIsNoCommand()
    {
        const KnownCase bench("future-timestamps");
        const std::string given = " case/app-log-0 --now 2027-01-03T17:23:00Z --config retention.ms=31536000000";
        const CheckAnswer answer(bench.run("check --json" + given));
        QVERIFY(answer.has("ts-far-future") && !mentions(answer.steps().dump(), "kafka-delete-records"));
    }

    void anOverflowIsOneProblemThatSkipsRecordsAndNotOffsets()
    {
        // A fetch of offset 620 jumps to 2147489828. The records between them begin at 2147489268.
        const KnownCase bench("offset-overflow");
        const CheckAnswer answer(bench.run("check --json case"));
        std::vector<Json> problems = answer.json().at("incidents");
        std::erase_if(problems, [](const Json& each) { return each.at("severity") == "info"; });
        QCOMPARE(problems.size(), std::size_t{1});
        QCOMPARE(causeOf(problems.front(), answer.json()).at("id"), Json("batch-offset-overflow"));
        QCOMPARE(problems.front().at("severity"), Json("wrong"));

        const Json index = answer.finding("idx-offsets-not-increasing");
        QCOMPARE(memberNamed(index.at("consumers"), "records"), Json(560));
        QVERIFY(memberNamed(answer.json().at("verdict").at("affected"), "count") <= 1220);
        QVERIFY(index.at("cause").is_null());
    }
};

QTEST_GUILESS_MAIN(TestFigures)
#include "tst_figures.moc"
