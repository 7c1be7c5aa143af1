// The replicas of three real nodes: what check says about each drill, and that a restore brings back the bytes that
// the brokers wrote. The expected offsets are those of the drills' records, and the bytes those of their healthy state.

#include <QRegularExpression>
#include <QTest>

#include <filesystem>
#include <fmt/format.h>
#include <random>

#include "core/io/lock.h"
#include "core/io/log_dir_lock.h"
#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"
#include "tests/support/change_bench.h"
#include "tests/support/damage.h"
#include "tests/support/paths.h"
#include "tests/support/repair_bench.h"
#include "tests/support/sample.h"
#include "tests/support/step_faults.h"

using test::CheckAnswer;
using test::CliRun;
using test::Json;
using test::mentions;
using test::runCli;

namespace {

namespace fs = std::filesystem;

std::string drillOf(const std::string& name)
{
    return test::fixture("drills/" + name);
}

std::vector<std::string> segmentsIn(const std::string& dir)
{
    std::set<std::string> logs;
    for (const auto& entry : fs::exists(dir) ? fs::directory_iterator(dir) : fs::directory_iterator()) {
        if (entry.path().extension() == ".log") {
            logs.insert(entry.path().string());
        }
    }
    return {logs.begin(), logs.end()};
}

/// All batches of a replica in order, whatever its segment boundaries are.
std::string batchesIn(const std::string& dir)
{
    std::string all;
    for (const std::string& log : segmentsIn(dir)) {
        all += test::asText(test::readFile(log));
    }
    return all;
}

void removeSegment(const std::string& log)
{
    for (const char* const extension : {".log", ".index", ".timeindex", ".txnindex"}) {
        fs::remove(fs::path(log).replace_extension(extension));
    }
}

void flipByte(const std::string& file, std::size_t pos)
{
    std::vector<std::byte> bytes = test::readFile(file);
    bytes.at(pos) ^= std::byte{0x5a};
    test::writeFile(file, bytes);
}

CheckAnswer walked(const std::string& path)
{
    return CheckAnswer(runCli({"check", path, "--json", "--depth", "walk"}));
}

/// Returns "name=value" for each fact of the worst incident: its certainty, the id, directory and evidence of its
/// cause, and the numbers of records that are missing or that a startup can discard.
QStringList factsOfWorstIncident(const CheckAnswer& answer)
{
    const Json& incident = answer.json().at("incidents").at(0);
    const Json& cause = test::causeOf(incident, answer.json());
    Json facts = cause.at("evidence");
    facts.update({{"id", cause.at("id")},
                  {"dir", cause.value("dir", "")},
                  {"certainty", incident.at("certainty")},
                  {"missing", answer.loss().at("missing")},
                  {"discarded", answer.loss().at("discarded")}});

    QStringList listed;
    for (const auto& fact : facts.items()) {
        listed << QString::fromStdString(fmt::format("{}={}", fact.key(), fact.value().dump())).remove(u'"');
    }
    return listed;
}

/// Returns those of the blank-separated `facts` that the worst incident does not have, with the facts that it has.
QString unlessWorstIncidentHas(const CheckAnswer& answer, const QString& facts)
{
    const QStringList actual = factsOfWorstIncident(answer);
    QStringList absent = facts.split(u' ', Qt::SkipEmptyParts);
    absent.removeIf([&actual](const QString& fact) { return actual.contains(fact); });
    return absent.isEmpty() ? QString() : absent.join(u' ') + QStringLiteral(" not in ") + actual.join(u' ');
}

/// Some partitions of a drill's three nodes, with their root files and metadata logs.
struct DrillCopy {
    DrillCopy(const std::string& drill, std::initializer_list<const char*> partitions)
    {
        for (int id = 1; id <= 3; ++id) {
            fs::create_directories(node(id));
            for (const auto& entry : fs::directory_iterator(fmt::format("{}/kafka-{}", drillOf(drill), id))) {
                const std::string name = entry.path().filename().string();
                if (!entry.is_directory()) {
                    fs::copy(entry.path(), node(id) + '/' + name);
                } else if (name == "__cluster_metadata-0" || std::ranges::count(partitions, name) > 0) {
                    test::copyTree(entry.path().string(), node(id) + '/' + name);
                }
            }
        }
    }

    std::string node(int id) const { return fmt::format("{}/kafka-{}", path, id); }
    std::string beside(const std::string& name) const { return temporary.path().toStdString() + '/' + name; }

    CliRun change(std::vector<std::string> args) const
    {
        args.insert(args.end(), {"--yes", "--backup", beside("backup")});
        return runCli(args);
    }

    /// "id severity;" of each incident above info.
    QString problems() const
    {
        std::string all;
        const Json result = walked(path).json();
        for (const Json& incident : result.at("incidents")) {
            if (incident.at("severity") != "info") {
                const Json& cause = test::causeOf(incident, result);
                all += cause.value("id", "") + ' ' + incident.value("severity", "") + ';';
            }
        }
        return QString::fromStdString(all);
    }

    QTemporaryDir temporary;
    std::string path = beside("case");
};

} // namespace

class TestReplicas : public QObject {
    Q_OBJECT

    static void followHostSteps(const DrillCopy& copy)
    {
        const Json report = mergedResultsOf(copy);
        const test::StepBench bench;
        QCOMPARE(test::StepBench::followRepairs(report.at("steps")), std::string());
    }

    static Json mergedResultsOf(const DrillCopy& copy)
    {
        std::vector<std::string> args{"report", "--json", "--from"};
        for (int id = 1; id <= 3; ++id) {
            args.push_back(copy.beside(fmt::format("host{}.jsonl", id)));
            test::writeFile(args.back(),
                            test::ofText(runCli({"check", "--jsonl", "--depth", "walk", copy.node(id)}).out));
        }
        return runCli(args).json();
    }

    static void strike(const std::string& dir, std::mt19937_64& random)
    {
        const std::vector<std::string> logs = segmentsIn(dir);
        const std::string log = logs.empty() ? "" : logs[random() % logs.size()];
        std::vector<std::byte> bytes = logs.empty() ? std::vector<std::byte>() : test::readFile(log);
        if (bytes.empty()) {
            return;
        }
        const std::size_t pos = random() % bytes.size();
        switch (random() % 6) {
        case 0:
            fs::remove_all(dir);
            return;
        case 1:
            fs::remove(log);
            return;
        case 2:
            bytes.resize(pos);
            break;
        case 3:
            std::fill_n(bytes.begin() + static_cast<std::ptrdiff_t>(pos),
                        std::min<std::size_t>(4096, bytes.size() - pos), std::byte{0});
            break;
        case 4: // a field that no checksum covers
            bytes[random() % 17] ^= std::byte{1} << (random() % 8);
            break;
        default:
            bytes[pos] ^= std::byte{0x5a};
        }
        test::writeFile(log, bytes);
    }

private Q_SLOTS:
    void eachDrillIsOneIncident_data()
    {
        QTest::addColumn<QString>("partition");
        QTest::addColumn<QString>("problem");
        QTest::addColumn<QString>("facts");
        QTest::addColumn<QStringList>("phrases"); // what only the text says
        const auto add = [](const char* drill, const char* partition, const char* problem, const char* facts,
                            const char* phrases) {
            QTest::newRow(drill) << QString::fromLatin1(partition) << QString::fromLatin1(problem)
                                 << QString::fromLatin1(facts) << QString::fromLatin1(phrases).split(u'|');
        };
        add("a-leader-flip", "orders-0", "replica-incomplete wrong;",
            "dir=kafka-1/orders-0 firstMissing=3000 missingOffsets=20 missing=0", "brokers 2 and 3");
        add("b2-moved-aside-cold", "orders-0", "replica-absent loss;",
            "dir=kafka-2/orders-0 discarded=8200 certainty=proven", "If broker 2 is elected");
        add("c-all-three-flipped", "orders-0", "replica-incomplete wrong;", "missing=0", "at least one replica");
        add("d-torn-tails", "orders-0", "replica-incomplete loss;", "discarded=300 certainty=proven missing=0",
            "intact on broker 3");
        add("e-offsets-flip", "__consumer_offsets-1", "replica-incomplete wrong;", "",
            "billing and shipping|NOT_COORDINATOR");
        add("f1-metadata-one", "", "replica-incomplete degraded;", "", "majority");
        add("f2-metadata-two", "", "replica-incomplete loss;", "", "roll back|intact on broker 3");
        add("f3-metadata-salvaged", "", "replica-incomplete fatal;",
            "dir=kafka-1/__cluster_metadata-0 firstMissing=119", "has a gap");
        add("h-unclean-election", "audit-0", "replica-diverged loss;", "offset=500 discarded=300 certainty=proven",
            "only copy|--from 500");
        add("j-segment-deleted", "orders-0", "replica-incomplete loss;",
            "dir=kafka-2/orders-0 firstMissing=2020 missingOffsets=2020", "");
        add("l-followers-stuck", "events-0", "replica-incomplete loss;", "firstMissing=1020 missing=20",
            "brokers 2 and 3 is stuck at offset 1020");
        // These are healthy, and the copy has one of their partitions.
        add("k-ordinary-failover", "orders-0", "", "", "brokers 1, 2 and 3");
        add("m-compaction-timing", "changelog-0", "", "", "brokers 1, 2 and 3");
        add("n-quiet-index", "__transaction_state-1", "", "", "brokers 1, 2 and 3");
    }
    void eachDrillIsOneIncident()
    {
        QFETCH(QString, partition);
        QFETCH(QString, problem);
        QFETCH(QString, facts);
        QFETCH(QStringList, phrases);
        const std::string name = partition.toStdString();
        const DrillCopy copy(QTest::currentDataTag(), {name.c_str()});
        QCOMPARE(copy.problems(), problem);
        const CheckAnswer answer = walked(copy.path);
        QCOMPARE(unlessWorstIncidentHas(answer, facts), QString());
        QVERIFY(!problem.isEmpty() || (answer.json().at("unsettled") == true && answer.has("replica-not-here")));

        const CliRun run = runCli({"check", copy.path, "--depth", "walk"});
        const QString screen = QString::fromStdString(run.out).simplified();
        for (const QString& phrase : phrases) {
            QVERIFY2(screen.contains(phrase), run.out.c_str());
        }
        std::string merged;
        const Json report = mergedResultsOf(copy);
        for (const Json& cause : report.at("causes")) {
            merged +=
                cause.at("severity") == "info" ? "" : cause.value("id", "") + ' ' + cause.value("severity", "") + ';';
        }
        QCOMPARE(QString::fromStdString(merged), problem);
    }

    void anEmptyFolderIsTheWipedBroker()
    {
        const CliRun run = runCli({"check", drillOf("i-wiped-disk"), "--depth", "walk"});
        QCOMPARE(run.exitCode, 1);
        QCOMPARE(walked(drillOf("i-wiped-disk")).evidence("replica-log-dir-empty").value("folder", ""), "kafka-3");
        QVERIFY2(mentions(run.out, "broker 3 is empty, and lacks all its 11 replicas") &&
                     mentions(run.out, "--cluster-id=c2VnbGVucy1kcmlsbHMtMQ"),
                 run.out.c_str());
    }

    void mergedResultsFindTheWipedBroker()
    {
        const DrillCopy copy("i-wiped-disk", {"orders-0", "payments-0"});
        const Json wiped = mergedResultsOf(copy).at("causes").at(0);
        QVERIFY(wiped.at("id") == "replica-log-dir-empty" && wiped.at("hosts").at(0).at("host") == "host3");
        QVERIFY(mentions(wiped.at("steps").dump(), "--cluster-id=c2VnbGVucy1kcmlsbHMtMQ"));

        test::writeFile(copy.node(3) + "/meta.properties",
                        test::ofText("version=1\nnode.id=3\ncluster.id=c2VnbGVucy1kcmlsbHMtMQ\n"));
        const Json formatted = mergedResultsOf(copy).at("causes").at(0);
        QVERIFY2(formatted.at("id") == "replica-absent" && formatted.at("hosts").at(0).at("host") == "host3",
                 formatted.dump().c_str());
        QVERIFY(mentions(copy.problems().toStdString(), "replica-absent " + formatted.value("severity", "")));
    }

    /// Its topics and assignments are those of the quorum, whatever is left of its own copy.
    void oneVotersMetadataLogIsOneIncident_data()
    {
        QTest::addColumn<int>("kept");
        QTest::newRow("empty") << 0;
        QTest::newRow("ends inside a batch") << 1000;
        QTest::newRow("wrong base offset") << -1;
    }
    void oneVotersMetadataLogIsOneIncident()
    {
        QFETCH(int, kept);
        const DrillCopy copy("healthy", {"orders-0", "payments-0"});
        const std::string log = segmentsIn(copy.node(2) + "/__cluster_metadata-0").front();
        kept < 0 ? flipByte(log, 4) : fs::resize_file(log, static_cast<std::uintmax_t>(kept));
        QCOMPARE(copy.problems().remove(QRegularExpression(QStringLiteral(" \\w+;$"))),
                 QStringLiteral("replica-incomplete"));
        const Json report = mergedResultsOf(copy);
        for (const Json& cause : report.at("causes")) {
            QVERIFY2(cause.at("severity") == "info" || cause.at("id") == "replica-incomplete", cause.dump().c_str());
        }
    }

    void anAbsentFollowerDoesNotHideTheRestore()
    {
        const DrillCopy copy("b2-moved-aside-cold", {"orders-0"});
        fs::remove(copy.node(2) + "/.kafka_cleanshutdown");
        fs::remove(copy.node(3) + "/.kafka_cleanshutdown");
        fs::resize_file(segmentsIn(copy.node(3) + "/orders-0").back(), 100);
        const std::string screen = runCli({"check", copy.path, "--depth", "walk"}).out;
        QVERIFY2(mentions(screen, "seglens repair") && !mentions(screen, "Nothing to repair"), screen.c_str());
    }

    void mergedResultsFindALostFirstSegment()
    {
        const DrillCopy copy("healthy", {"orders-0"});
        for (const char* const suffix : {".log", ".index", ".timeindex"}) {
            fs::remove(copy.node(2) + "/orders-0/00000000000000000000" + suffix);
        }
        const std::string causes = mergedResultsOf(copy).at("causes").dump();
        QVERIFY2(mentions(causes, "repair " + copy.node(2) + " --partition orders-0 --replica "), causes.c_str());
    }

    void mergedStepsCoverEveryPartition()
    {
        const DrillCopy copy("healthy", {"orders-0", "orders-1"});
        for (const char* const dir : {"/orders-0", "/orders-1"}) {
            flipByte(segmentsIn(copy.node(2) + dir).front(), 100);
        }
        const std::string steps = mergedResultsOf(copy).at("causes").at(0).at("steps").dump();
        const std::string fromOneDonor = " --replica seglens-fetched/from-1-for-2 --lossless";
        QVERIFY2(mentions(steps, " --partition orders-0 --partition orders-1" + fromOneDonor), steps.c_str());
    }

    void onlyAReplicaThatCanBeElectedIsALoss()
    {
        // On the real cluster, nothing was lost once node 2 had no clean shutdown file.
        const DrillCopy copy("b2-moved-aside-cold", {"orders-0"});
        fs::remove(copy.node(2) + "/.kafka_cleanshutdown");
        QCOMPARE(copy.problems(), QStringLiteral("replica-absent degraded;"));
    }

    void twoReplicasAreComparedBeyondTheEndOfAThird()
    {
        const DrillCopy copy("healthy", {"orders-0"});
        const std::string active = "/orders-0/00000000000000008080.log";
        constexpr std::size_t kBatchBytes = 10'341;
        const auto append = [&](int id, const char* value) {
            test::ByteVector log = test::readFile(copy.node(id) + active);
            QCOMPARE(log.size(), 6 * kBatchBytes);
            const test::BuiltRecord record{.value = value, .timestamp = 1'798'263'458'000};
            test::insertBytes(log, log.size(),
                              test::encodeBatch({.baseOffset = 8200, .leaderEpoch = 2, .records = {record}}));
            test::writeFile(copy.node(id) + active, log);
        };
        append(1, "own");
        append(2, "own");
        QVERIFY(!walked(copy.path).has("replica-diverged"));

        fs::resize_file(copy.node(2) + active, 6 * kBatchBytes);
        append(2, "foreign");
        const CheckAnswer answer = walked(copy.path);
        QCOMPARE(answer.findings("replica-diverged").size(), std::size_t{1});
        QCOMPARE(answer.evidence("replica-diverged").at("offset"), 8200);
    }

    void aTransactionThatHasEndedOnAnotherReplicaIsNotAborted()
    {
        const DrillCopy copy("g-hanging-txn",
                             {"ledger-0", "__transaction_state-0", "__transaction_state-1", "__transaction_state-2"});
        const auto steps = [&copy] { return walked(copy.path).steps().dump(); };
        QVERIFY2(mentions(steps(), " --start-offset 41") && !mentions(steps(), "Reassign"), steps().c_str());

        // Replicas that have lost the transaction's only batch do not show that it has ended.
        for (const int id : {1, 2}) {
            const std::string path = copy.node(id) + "/ledger-0/00000000000000000000.log";
            test::ByteVector log = test::readFile(path);
            test::removeRange(log, 20'670, 73);
            test::writeFile(path, log);
        }
        QVERIFY2(!mentions(steps(), "Reassign"), steps().c_str());

        // They do if their cleaners have removed it.
        for (const int id : {1, 2}) {
            test::writeFile(copy.node(id) + "/cleaner-offset-checkpoint", test::ofText("0\n1\nledger 0 143\n"));
            fs::remove(copy.node(id) + "/ledger-0/00000000000000000000.index");
            fs::remove(copy.node(id) + "/ledger-0/00000000000000000143.snapshot");
        }
        QVERIFY2(!mentions(steps(), " --start-offset 41") && mentions(steps(), "Reassign"), steps().c_str());
    }

    void oneBrokerAsksForTheOthers()
    {
        const CliRun corrupt = runCli({"check", drillOf("a-leader-flip") + "/kafka-1", "--depth", "walk"});
        QVERIFY2(mentions(corrupt.out, "brokers 2 and 3") && mentions(corrupt.out, "--replica COPY") &&
                     !mentions(corrupt.out, "seglens salvage"),
                 corrupt.out.c_str());
        const CliRun absent = runCli({"check", drillOf("b2-moved-aside-cold") + "/kafka-2", "--depth", "walk"});
        // One broker's files cannot count the records at risk, so only the text tells this from a lost partition.
        QVERIFY2(absent.exitCode == 1 && mentions(absent.out, "can empty orders-0"), absent.out.c_str());
    }

    void nothingIsGivenUpWhileABrokerIsMissing()
    {
        const DrillCopy copy("d-torn-tails", {"orders-0"});
        fs::remove_all(copy.node(3));
        const std::size_t before = batchesIn(copy.node(1) + "/orders-0").size();
        const Json steps = walked(copy.path).steps();
        QCOMPARE(test::stepKinds(steps), "hold check");
        QVERIFY2(mentions(steps.at(0).value("text", ""), "broker 3") && steps.at(0).at("loses").is_null(),
                 steps.dump().c_str());
        QCOMPARE(copy.change({"repair", copy.path, "--depth", "walk"}).exitCode, 4);
        QCOMPARE(copy.change({"repair", copy.path, "--depth", "walk", "--finding", "replica-incomplete"}).exitCode, 0);
        const std::string restored = batchesIn(copy.node(1) + "/orders-0");
        QVERIFY(restored.size() > before && batchesIn(copy.node(2) + "/orders-0").starts_with(restored));
    }

    void describedTopicsStandInForTheMetadata()
    {
        const std::string cluster = test::fixture("situations/30-partitions-of-a-whole-cluster") + "/case-4711";
        const QTemporaryDir temporary;
        const auto exitCodeWith = [&](const std::string& isr) {
            const std::string file = temporary.path().toStdString() + "/topics.txt";
            test::writeFile(file, test::ofText("Topic: orders\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: \n"
                                               "\tTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: " +
                                               isr + "\n"));
            return runCli({"check", cluster, file, "--only", "replica-behind"}).exitCode;
        };
        QCOMPARE(exitCodeWith("1,3"), 0);
        QCOMPARE(exitCodeWith("1,2,3"), 1);
    }

    void oneUndoRevertsAllBrokers()
    {
        const DrillCopy copy("c-all-three-flipped", {"orders-0"});
        const test::Tree before = test::deepTreeOf(copy.path);
        const CliRun run = copy.change({"repair", copy.path, "--depth", "walk"});
        QVERIFY2(run.exitCode == 0 && mentions(run.out, "same topic ID"), (run.out + run.err).c_str());
        for (int id = 1; id <= 3; ++id) {
            QVERIFY(batchesIn(copy.node(id) + "/orders-0") == batchesIn(drillOf("healthy") + "/kafka-1/orders-0"));
        }
        const Json changes = runCli({"history", copy.path, "--json", "--backup", copy.beside("backup")}).json();
        QCOMPARE(changes.at("rows").at(0).at("backupBytes").get<int>(), 10341); // one batch, written in place
        // If one broker's files have changed since, none is reverted.
        const std::string log = copy.node(1) + "/orders-0/00000000000000002020.log";
        const fs::file_time_type time = fs::last_write_time(log);
        flipByte(log, 250'000);
        QCOMPARE(copy.change({"undo", copy.node(3)}).exitCode, 4);
        QVERIFY(batchesIn(copy.node(3) + "/orders-0") == batchesIn(drillOf("healthy") + "/kafka-1/orders-0"));
        flipByte(log, 250'000);
        fs::last_write_time(log, time);
        QCOMPARE(copy.change({"undo", copy.path}).exitCode, 0);
        QCOMPARE(test::differences(before, test::deepTreeOf(copy.path)), "");
    }

    void aDeletedCopyDoesNotBlockTheUndo()
    {
        const DrillCopy copy("c-all-three-flipped", {"orders-0"});
        const test::Tree before = test::deepTreeOf(copy.node(1));
        QCOMPARE(copy.change({"repair", copy.path, "--depth", "walk"}).exitCode, 0);
        fs::remove_all(copy.node(2));
        QCOMPARE(copy.change({"undo", copy.node(1)}).exitCode, 0);
        QCOMPARE(test::differences(before, test::deepTreeOf(copy.node(1))), "");
        QVERIFY(!mentions(runCli({"check", copy.node(1), "--json", "--backup", copy.beside("backup")}).out,
                          "change-interrupted"));
    }

    void whatNoReplicaHasIsStatedAsLost()
    {
        const DrillCopy copy("l-followers-stuck", {"events-0"});
        const std::size_t before = batchesIn(copy.node(1) + "/events-0").size();
        QCOMPARE(copy.change({"repair", copy.path, "--lossless"}).exitCode, 4);
        QCOMPARE(copy.change({"repair", copy.node(1) + "/events-0", "--replica", copy.node(2)}).exitCode, 4);
        const Json plans = copy.change({"repair", copy.path, "--json"}).json().at("plans");
        const auto losesTheBatch = [](const Json& plan) {
            const Json& lost = plan.at("lost");
            return lost.size() == 1 && lost.at(0).at("from") == 1020 && lost.at(0).at("to") == 1040;
        };
        QVERIFY2(std::any_of(plans.begin(), plans.end(), losesTheBatch), plans.dump().c_str());
        QCOMPARE(batchesIn(copy.node(1) + "/events-0").size(), before - 10341);
        QVERIFY(mentions(runCli({"check", copy.path}).out, "No other replica"));
    }

    void aRunningBrokerOnlyDonates()
    {
        const DrillCopy copy("a-leader-flip", {"orders-0"});
        {
            const auto lock = core::HeldLock::take(copy.node(1) + "/.lock", true);
            QVERIFY(mentions(runCli({"check", copy.path, "--depth", "walk"}).out, "Stop broker 1"));
            QCOMPARE(copy.change({"repair", copy.path, "--depth", "walk"}).exitCode, 4);
        }
        const auto lock = core::HeldLock::take(copy.node(2) + "/.lock", true);
        QCOMPARE(copy.change({"repair", copy.path, "--depth", "walk"}).exitCode, 0);
        QVERIFY(batchesIn(copy.node(1) + "/orders-0") == batchesIn(copy.node(2) + "/orders-0"));
    }

    void aCopyMustBeTheSameLog()
    {
        const DrillCopy copy("healthy", {"orders-0", "orders-1", "orders-2"});
        const std::string target = copy.node(1) + "/orders-1";
        const std::string whole = batchesIn(target);
        flipByte(segmentsIn(target).front(), 20'000);
        const auto restoreFrom = [&](const std::string& path) {
            return copy.change({"repair", target, "--replica", path});
        };

        // Another partition has the same topic ID and offsets.
        fs::create_directory(copy.beside("other"));
        test::copyTree(copy.node(2) + "/orders-2", copy.beside("other/orders-1"));
        QCOMPARE(restoreFrom(copy.beside("other/orders-1")).exitCode, 4);
        test::copyTree(copy.node(2) + "/orders-1", copy.beside("recreated"));
        test::writeFile(copy.beside("recreated/partition.metadata"),
                        test::ofText("version: 0\ntopic_id: AAAAAAAAAAAAAAAAAAAABA"));
        QVERIFY(mentions(restoreFrom(copy.beside("recreated")).err, "topic ID"));

        fs::copy(segmentsIn(copy.node(2) + "/orders-1").front(), copy.beside("00000000000000000000.log"));
        const CliRun single = restoreFrom(copy.beside("00000000000000000000.log"));
        QVERIFY2(single.exitCode == 0 && batchesIn(target) == whole, single.err.c_str());
    }

    void aDivergedReplicaFillsNothing()
    {
        const DrillCopy copy("h-unclean-election", {"audit-0"});
        const std::string log = segmentsIn(copy.node(2) + "/audit-0").back();
        flipByte(log, fs::file_size(log) - 100);
        const std::string before = batchesIn(copy.node(2) + "/audit-0");
        const CliRun run = copy.change({"repair", copy.node(2) + "/audit-0", "--replica", copy.node(1) + "/audit-0"});
        QVERIFY2(run.exitCode == 4 && mentions(run.err, "leader epoch") && mentions(run.err, "offset 500"),
                 run.err.c_str());
        QVERIFY(batchesIn(copy.node(2) + "/audit-0") == before);
    }

    void aLaterSegmentAloneReplacesNothing()
    {
        const DrillCopy copy("healthy", {"orders-0"});
        const std::string target = copy.node(1) + "/orders-0";
        const std::vector<std::string> logs = segmentsIn(target);
        std::for_each(logs.begin() + 1, logs.end(), [](const std::string& log) { fs::remove(log); });
        const std::string before = batchesIn(target);
        QCOMPARE(copy.change({"repair", target, "--replica", segmentsIn(copy.node(2) + "/orders-0").back()}).exitCode,
                 4);
        QVERIFY(batchesIn(target) == before);
    }

    void aCompactedRangeComesFromOneState()
    {
        // Nodes 1 and 2 have compacted changelog-0, and node 3 has not.
        const DrillCopy copy("m-compaction-timing", {"changelog-0"});
        const std::string target = copy.node(1) + "/changelog-0";
        fs::resize_file(segmentsIn(target).front(), fs::file_size(segmentsIn(target).front()) / 2);
        const CliRun run = copy.change({"repair", copy.path});
        QVERIFY2(run.exitCode == 0, run.err.c_str());
        QVERIFY(batchesIn(target) == batchesIn(copy.node(3) + "/changelog-0"));
        QVERIFY(!mentions(test::asText(test::readFile(copy.node(1) + "/cleaner-offset-checkpoint")), "changelog"));
        QCOMPARE(copy.problems(), QString());
    }

    void aCompactedReplicaGetsItsFirstSegmentBack()
    {
        const DrillCopy copy("m-compaction-timing", {"changelog-0"});
        const std::string target = copy.node(1) + "/changelog-0";
        removeSegment(segmentsIn(target).front());
        followHostSteps(copy);
        QCOMPARE(copy.problems(), QString());
        QVERIFY(batchesIn(target) == batchesIn(copy.node(2) + "/changelog-0") ||
                batchesIn(target) == batchesIn(copy.node(3) + "/changelog-0"));
    }

    void aCompactedDonorThatLacksASegmentReplacesNothing()
    {
        const DrillCopy copy("m-compaction-timing", {"changelog-0"});
        const std::string target = copy.node(3) + "/changelog-0";
        const std::string donor = copy.node(1) + "/changelog-0";
        flipByte(segmentsIn(target).front(), 1000);
        fs::resize_file(segmentsIn(donor).front(), 0);
        const std::string before = batchesIn(target);
        QCOMPARE(copy.change({"repair", target, "--replica", donor}).exitCode, 4);
        QVERIFY(batchesIn(target) == before);
    }

    void corruptBytesStayUntilEveryReplicaWasRead()
    {
        const DrillCopy copy("healthy", {"orders-0"});
        const std::string target = copy.node(1) + "/orders-0";
        flipByte(segmentsIn(target).at(0), 1000);
        flipByte(segmentsIn(target).at(2), 1000);
        const CliRun run = copy.change({"repair", target, "--replica", segmentsIn(copy.node(2) + "/orders-0").front()});
        QVERIFY2(run.exitCode == 4 && mentions(run.err, "offsets 4040 to 4059"), run.err.c_str());
    }

    void theStepsForHostsRunAsPrinted()
    {
        for (const char* const drill : {"b2-moved-aside-cold", "d-torn-tails", "j-segment-deleted"}) {
            const DrillCopy copy(drill, {"orders-0"});
            followHostSteps(copy);
            QCOMPARE(copy.problems(), QString());
            QVERIFY2(batchesIn(copy.node(2) + "/orders-0") == batchesIn(copy.node(3) + "/orders-0"), drill);
        }
    }

    void anAbsentReplicaIsFilledFromOthersThatLostTheirStart()
    {
        const DrillCopy copy("healthy", {"orders-0"});
        const std::string donor = copy.node(2) + "/orders-0";
        fs::remove_all(copy.node(1) + "/orders-0");
        removeSegment(segmentsIn(donor).front());
        removeSegment(segmentsIn(copy.node(3) + "/orders-0").front());
        flipByte(segmentsIn(copy.node(3) + "/orders-0").front(), 1000);
        test::copyTree(donor, copy.beside("orders-0"));
        QCOMPARE(copy.change({"repair", copy.node(1), "--replica", copy.beside("orders-0")}).exitCode, 4);
        followHostSteps(copy);
        QVERIFY(batchesIn(copy.node(3) + "/orders-0") == batchesIn(donor));

        // Broker 1 cannot be elected, so the steps leave it to replication.
        QVERIFY(!fs::exists(copy.node(1) + "/orders-0"));
        const CliRun filled = copy.change({"repair", copy.node(1), "--replica", copy.node(2), "--replica", copy.node(3),
                                           "--as-peers", "--accept-loss"});
        QVERIFY2(filled.exitCode == 0, filled.err.c_str());
        QVERIFY(batchesIn(copy.node(1) + "/orders-0") == batchesIn(donor));
    }

    void withAllPeersOnlyABackupIsLeft()
    {
        const DrillCopy copy("healthy", {"orders-0"});
        for (const int node : {1, 2, 3}) {
            removeSegment(segmentsIn(copy.node(node) + "/orders-0").at(1));
        }
        const CliRun plan = runCli(
            {"repair", copy.node(1), "--replica", copy.node(2), "--replica", copy.node(3), "--as-peers", "--dry-run"});
        QVERIFY2(mentions(plan.out, "No broker has these records"), (plan.out + plan.err).c_str());
    }

    void nothingIsGivenUpWhileAHostIsUnread()
    {
        const DrillCopy copy("b2-moved-aside-cold", {"orders-0"});
        removeSegment(segmentsIn(copy.node(3) + "/orders-0").front());
        mergedResultsOf(copy);
        const Json report =
            runCli({"report", "--json", "--from", copy.beside("host2.jsonl"), copy.beside("host3.jsonl")}).json();
        const test::StepBench bench;
        QCOMPARE(test::StepBench::followRepairs(report.at("steps")), std::string());
        QVERIFY(!fs::exists(copy.node(2) + "/orders-0"));
    }

    void hostsKeepWhatFollowsALossOnAllOfThem()
    {
        const DrillCopy copy("healthy", {"orders-0"});
        const auto logOf = [&](int id, std::size_t segment) {
            return segmentsIn(copy.node(id) + "/orders-0").at(segment);
        };
        const std::uintmax_t whole = batchesIn(copy.node(1) + "/orders-0").size() - fs::file_size(logOf(1, 2));
        removeSegment(logOf(1, 0));
        fs::resize_file(logOf(2, 4), 1000);
        for (const auto& [id, segment] : {std::pair(1, 1U), std::pair(2, 2U), std::pair(3, 2U)}) {
            test::writeFile(logOf(id, segment), std::vector<std::byte>(5000, std::byte{0x5a}));
        }
        followHostSteps(copy);
        for (int id = 1; id <= 3; ++id) {
            QCOMPARE(batchesIn(copy.node(id) + "/orders-0").size(), whole);
        }
    }

    /// A real 4.4 cluster left all partitions without a leader until that restart.
    void aHostWithANewDiskIsFilledAndToldToRestart()
    {
        const DrillCopy copy("d-torn-tails", {"orders-0"});
        std::string meta(test::asText(test::readFile(copy.node(1) + "/meta.properties")));
        meta.replace(meta.find("directory.id=") + std::string_view("directory.id=").size(), 4, "NEW0");
        fs::remove_all(copy.node(1));
        fs::create_directories(copy.node(1));
        test::writeFile(copy.node(1) + "/meta.properties", std::as_bytes(std::span(meta)));
        test::copyTree(copy.node(3) + "/orders-0", copy.beside("orders-0-copy"));
        QCOMPARE(copy.change({"repair", copy.node(1), "--replica", copy.beside("orders-0-copy")}).exitCode, 4);
        for (const char* const dir : {"/__cluster_metadata-0", "/orders-0"}) {
            const CliRun run = copy.change({"repair", copy.node(1), "--replica", copy.node(3) + dir});
            QVERIFY2(run.exitCode == 0, run.err.c_str());
        }
        QVERIFY(batchesIn(copy.node(1) + "/orders-0") == batchesIn(copy.node(3) + "/orders-0"));

        // The advice is withheld while the broker lacks its other partitions.
        QVERIFY(!mentions(runCli({"check", copy.node(1), "--verbose"}).out, "restart broker 1 once"));
        const CliRun alone = runCli({"check", copy.node(1), "--only", "kraft-log-dir-replaced"});
        QVERIFY2(mentions(alone.out, "restart broker 1 once"), alone.out.c_str());
    }

    void aPartitionThatNoBrokerHasIsMissing()
    {
        const DrillCopy copy("healthy", {});
        for (int id = 1; id <= 3; ++id) {
            fs::remove_all(copy.node(id));
            test::copyTree(fmt::format("{}/kafka-{}", drillOf("healthy"), id), copy.node(id));
            fs::remove_all(copy.node(id) + "/orders-0");
        }
        QCOMPARE(copy.problems(), QStringLiteral("replica-absent loss;"));
        const std::vector<Json> absent = walked(copy.path).findings("replica-absent");
        QCOMPARE(absent.size(), std::size_t{3});
        QVERIFY(absent.front().value("dir", "").ends_with("/orders-0"));
        QVERIFY2(mentions(absent.front().value("sentence", ""), "all brokers"), absent.front().dump().c_str());
    }

    void anArchiveOfKilledBrokersIsNotTakenForRunning()
    {
        const CheckAnswer answer = walked(test::dataDir() + "/drills/d-torn-tails.tar.zst");
        QCOMPARE(unlessWorstIncidentHas(answer, QStringLiteral("discarded=300 certainty=proven")), QString());
    }

    void aWipedLogDirAmongThePathsIsRecognised()
    {
        const std::string drill = drillOf("i-wiped-disk");
        const QTemporaryDir unmounted;
        for (const std::vector<std::string>& command :
             {std::vector<std::string>{"check"}, {"report", "--output", "-"}}) {
            const auto with = [&](const std::string& third) {
                std::vector<std::string> args = command;
                args.insert(args.end(), {drill + "/kafka-1", drill + "/kafka-2", third});
                return runCli(args);
            };
            const CliRun run = with(drill + "/kafka-3");
            QVERIFY2(run.exitCode == (command.size() == 1 ? 1 : 0) &&
                         mentions(run.out, "broker 3 is empty, and lacks all its 11 replicas") &&
                         !mentions(run.out + run.err, "no Kafka data"),
                     (run.out + run.err).c_str());
            const CliRun other = with(unmounted.path().toStdString());
            QVERIFY2(other.exitCode == 3 && mentions(other.out + other.err, "no Kafka data"),
                     (other.out + other.err).c_str());
        }
    }

    void anEndThatAllHostsLostLeavesNoStaleIndex()
    {
        const DrillCopy copy("healthy", {"orders-0"});
        for (int id = 1; id <= 3; ++id) {
            const std::string active = segmentsIn(copy.node(id) + "/orders-0").back();
            fs::resize_file(active, 0);
        }
        followHostSteps(copy);
        QCOMPARE(copy.problems(), QString());
    }

    void aGapInAllReplicasIsOneIncident()
    {
        const DrillCopy copy("healthy", {"orders-0"});
        for (int id = 1; id <= 3; ++id) {
            const std::string log = segmentsIn(copy.node(id) + "/orders-0").at(1);
            removeSegment(log);
            if (id > 1) { // the only trace of the segment
                fs::remove(fs::path(log).replace_extension(".snapshot"));
                fs::remove(fs::path(log).replace_filename("00000000000000004000.snapshot"));
            }
        }
        QCOMPARE(copy.problems(), QStringLiteral("seg-missing loss;"));
    }

    /// Two replicas are damaged at random, so the third has everything.
    void randomDamageIsRestoredToTheByte()
    {
        std::mt19937_64 random(test::sampleSeed());
        for (int round = 0; round < (test::isFullRun() ? 60 : 3); ++round) {
            const char* const name =
                std::array{"payments-0", "orders-0", "__cluster_metadata-0"}[static_cast<std::size_t>(round % 3)];
            const DrillCopy copy("healthy", {name});
            const auto dirOf = [&](std::uint64_t id) { return copy.node(static_cast<int>(id % 3 + 1)) + '/' + name; };
            const std::uint64_t intact = random() % 3;
            for (int times = 0; times < 3; ++times) {
                strike(dirOf(intact + 1 + random() % 2), random);
            }
            const CliRun run = copy.change({"repair", copy.path, "--depth", "walk"});
            const std::string said = fmt::format("round {}\n{}{}", round, run.out, run.err);
            QVERIFY2(run.exitCode == 0 && copy.problems().isEmpty(), (said + runCli({"check", copy.path}).out).c_str());
            const std::string whole = batchesIn(dirOf(intact));
            for (const std::string& other : {batchesIn(dirOf(intact + 1)), batchesIn(dirOf(intact + 2))}) {
                // The metadata log grew while the nodes stopped.
                QVERIFY2(name[0] == '_' ? whole.starts_with(other) || other.starts_with(whole) : other == whole,
                         said.c_str());
            }
        }
    }

    void aKilledRestoreIsResumedOrUndone()
    {
        const DrillCopy copy("healthy", {"payments-0"});
        const std::string whole = batchesIn(copy.node(3) + "/payments-0");
        flipByte(segmentsIn(copy.node(1) + "/payments-0").front(), 1000); // is written in place
        fs::remove_all(copy.node(2) + "/payments-0");
        const test::Tree before = test::deepTreeOf(copy.path);
        test::Sample sample(15);
        int kills = 0;
        for (int step = 0;; ++step) {
            if (sample.skips()) {
                continue;
            }
            const int code = test::inChild([&] {
                const test::FaultAt dies(step % 2 == 0 ? test::Fault::DieBefore : test::Fault::DieAfter, step);
                return copy.change({"repair", copy.path, "--depth", "walk", "--threads", "1"}).exitCode;
            });
            if (code == 0 && step % 2 == 0) {
                break;
            }
            if (code == 0) { // no kill follows a call that fails, such as the removal of an absent file
                QCOMPARE(copy.change({"undo", copy.path}).exitCode, 0);
                continue;
            }
            QCOMPARE(code, 9);
            if (++kills % 2 == 0 && copy.change({"resume", copy.path}).exitCode == 0) {
                QVERIFY2(batchesIn(copy.node(1) + "/payments-0") == whole, std::to_string(step).c_str());
            }
            copy.change({"undo", copy.path}); // refused if the kill came before the first journal
            for (const int node : {1, 2}) {   // undo does not know a log dir that has no journal yet
                core::LogDirLock::removeLeftover(copy.node(node));
            }
            QVERIFY2(test::differences(before, test::deepTreeOf(copy.path)).empty(), std::to_string(step).c_str());
            if (kills % 10 == 0) { // each change reads all earlier journals, so the sweep would take quadratic time
                fs::remove_all(copy.beside("backup"));
            }
        }
        QVERIFY(kills >= sample.shareOf(60));
        QVERIFY(batchesIn(copy.node(2) + "/payments-0") == whole);
    }
};

QTEST_GUILESS_MAIN(TestReplicas)
#include "tst_replicas.moc"
