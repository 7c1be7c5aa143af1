// While a broker must not start, no step of any incident starts it, and a check comes between a format and a start.
//
// The product goes by marks in its tables. These tests go by the words, as a user does, and so notice a missing mark.
//
// zk-empty-last-isr is a real ZooKeeper cluster. Broker 2 stopped last, and got a new disk. Started as the controller's
// log suggests, it erased 22,601 records on the other two.

#include <QFile>
#include <QTest>

#include <fcntl.h>

#include "core/case/log_messages/log_messages.h"
#include "core/diagnosis/catalogue/adoption_rows.h"
#include "tests/cli/check_answer.h"
#include "tests/cli/recorded_case.h"
#include "tests/support/log_dirs.h"
#include "tests/support/sample.h"

using namespace test;
namespace fs = std::filesystem;

namespace {

constexpr const char* kZooKeeperHosts = "case/kafka-1 case/kafka-2 case/kafka-3";

constexpr const char* kSparesBroker = "Keep broker [0-9]+ stopped";

constexpr const char* kConditionOfNextStart =
    "^The next step includes a start. Take it only when Seglens has previewed the broker's files and allows it";

/// Real lines whose advice is to start a broker, to restart one, and to move files.
constexpr const char* kTemptingLog =
    "[2026-12-31 05:59:16,907] ERROR [Controller id=1 epoch=2] Controller 1 epoch 2 failed to change state for "
    "partition orders-0 from OfflinePartition to OnlinePartition (state.change.logger)\n"
    "kafka.common.StateChangeFailedException: Failed to elect leader for partition orders-0 under strategy "
    "OfflinePartitionLeaderElectionStrategy(false)\n"
    "[2026-12-31 05:59:16,983] ERROR [RaftManager id=2] Unexpected error INCONSISTENT_CLUSTER_ID in FETCH response: "
    "InboundResponse(correlationId=30) (org.apache.kafka.raft.KafkaRaftClient)\n";

bool matches(const std::string& text, const char* pattern)
{
    return QRegularExpression(QString::fromLatin1(pattern)).match(QString::fromStdString(text)).hasMatch();
}

/// Whether the words tell the reader to start or restart a broker or controller, and set no condition.
bool asksForStart(const std::string& text)
{
    constexpr const char* kImperative =
        R"((^|[.:] )(Start|Restart) |\b(and|or|[Tt]hen|Otherwise|,) (re)?start |, (re)?start )";
    constexpr const char* kOtherThing =
        R"([Ss]tart no broker|start ZooKeeper|Start the other servers|start (from|again at) )";
    constexpr const char* kCondition = R"([Oo]nly when|only if|if the merge shows no new problem)";
    return matches(text, kImperative) && !matches(text, kOtherThing) && !matches(text, kCondition);
}

std::string wordsOfStep(const Json& step)
{
    return step.at("text");
}

bool formatsOrMoves(const Json& step)
{
    const std::string command = step.at("command").is_null() ? "" : step.at("command");
    return matches(command, R"(kafka-storage.sh format|\bmv |> \S*meta.properties)") ||
           matches(wordsOfStep(step), R"((^|[.:] )(Reformat|Format|Move the directory) )");
}

bool checksFiles(const Json& step)
{
    const bool runsCheck =
        step.at("command").is_string() && step.at("command").get<std::string>().starts_with("seglens check");
    return (step.at("kind") == "check" || runsCheck) && !matches(wordsOfStep(step), "^(Start|Restart) ");
}

/// Whether the start in these words waits for the permission that the step before it gets from Seglens.
bool isProvenBy(const Json& previous, const std::string& words)
{
    const bool judges = matches(previous.at("command").dump(), "seglens (preview|repair|report --from) ");
    return (judges && matches(words, "^If that says .*can be started")) ||
           matches(wordsOfStep(previous), kConditionOfNextStart);
}

/// Returns the first step of an answer that breaks the rule, with the reason. `incidents` includes the notes.
std::string breachOf(const Json& steps, const Json& incidents)
{
    const auto isHold = [](const Json& step) { return step.at("kind") == "hold"; };
    const auto isOfHoldingIncident = [&](const Json& step) {
        return std::ranges::all_of(
            steps, [&](const Json& hold) { return !isHold(hold) || hold.at("incidents") == step.at("incidents"); });
    };
    const bool isHeld = std::ranges::any_of(steps, isHold);

    bool isChangeUnchecked = false;
    Json previous = {{"text", ""}, {"command", nullptr}};
    for (const Json& step : steps) {
        const std::string words = wordsOfStep(step);
        isChangeUnchecked = formatsOrMoves(step) || (isChangeUnchecked && !checksFiles(step));
        if (isProvenBy(std::exchange(previous, step), words) || !asksForStart(words)) {
            continue;
        }
        if (isChangeUnchecked) {
            return "a start follows a change without a check: " + words;
        }
        const bool sparesHeldBroker = isOfHoldingIncident(step) && matches(words, kSparesBroker);
        if (isHeld && !sparesHeldBroker) {
            return "a step starts a broker despite a hold: " + words;
        }
    }

    for (const Json& incident : incidents) {
        for (const Json& step : incident.at("steps")) {
            if (isHeld && incident.at("severity") == "info" && asksForStart(wordsOfStep(step)) &&
                !matches(wordsOfStep(step), kSparesBroker)) {
                return "a note starts a broker despite a hold: " + wordsOfStep(step);
            }
        }
    }
    return {};
}

std::string breachOfCheck(const std::string& paths)
{
    const Json answer = StepBench::run("check --json " + paths).json();
    return answer.contains("steps") ? breachOf(answer.at("steps"), answer.at("incidents")) : "";
}

void saveResult(const std::string& host, const std::string& paths)
{
    writeFile(host + ".jsonl", ofText(StepBench::run("check --jsonl " + paths).out));
}

/// Checks each host's folder on its own, with these further paths, and merges the results.
Json mergedHosts(const std::string& furtherPaths)
{
    for (const std::string host : {"kafka-1", "kafka-2", "kafka-3"}) {
        saveResult(host, std::string("case/").append(host).append(" ").append(furtherPaths));
    }
    return StepBench::run("report --json --from kafka-1.jsonl kafka-2.jsonl kafka-3.jsonl").json();
}

/// Returns the sentences that ask for a start without saying so to the steps. A fix beside a list of steps is no step.
QStringList unmarkedStartsIn(const core::FindingText& text)
{
    QStringList unmarked;
    const auto note = [&unmarked](const char* words, bool isMarked) {
        if (words != nullptr && asksForStart(words) && !isMarked) {
            unmarked << QString::fromUtf8(words);
        }
    };
    note(text.fix.how, text.fix.startsBroker || !text.steps.empty());
    note(text.confirm.text, text.confirm.startsBroker);
    for (const core::StepSpec& step : text.steps) {
        note(step.text, step.startsBroker || step.kind == core::StepSpec::Start);
    }
    return unmarked;
}

void takeTicket(const std::string& name)
{
    copyTree(fixture("ticket/" + name) + '/' + name, "case");
}

bool offersStart(const Json& steps)
{
    return std::ranges::any_of(steps, [](const Json& step) { return step.at("startsBroker") == true; });
}

bool acceptsLoss(const Json& step)
{
    return mentions(step.at("command").dump(), "--accept-loss");
}

/// Holds the lock of a log dir until the file is closed, as its broker does.
bool lockAsBroker(QFile& lockFile)
{
    struct flock whole = {};
    whole.l_type = F_WRLCK;
    return lockFile.open(QIODevice::ReadWrite) && ::fcntl(lockFile.handle(), F_OFD_SETLK, &whole) == 0;
}

} // namespace

class TestHolds : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void anEmptyLastInSyncBrokerIsRestoredBeforeItStarts()
    {
        const StepBench bench;
        takeTicket("zk-empty-last-isr");
        const std::string paths = std::string(kZooKeeperHosts) + " case/topics.txt";

        const CheckAnswer answer(StepBench::run("check --json " + paths));
        QCOMPARE(causeOf(answer.json().at("incidents").at(0), answer.json()).at("id"), "replica-log-dir-empty");
        const Json& first = answer.steps();
        QCOMPARE(first.at(0).at("kind"), "hold");
        QCOMPARE(breachOfCheck(paths), "");
        QVERIFY(checksFiles(first.back()));
        StepBench::follow({{"steps", first}}); // it ends at the check, which still finds problems

        // Every replicated partition is restored before a step starts the broker.
        QCOMPARE(breachOfCheck(paths), "");
        Json restores = RecordedCase::steps(paths);
        restores.erase(std::find_if(restores.begin(), restores.end(), acceptsLoss), restores.end());
        QCOMPARE(StepBench::followRepairs(restores), "");
        for (const std::string partition : {"orders-0", "orders-1", "orders-2", "pay-0", "pair-0", "late-0"}) {
            const std::string log = '/' + partition + "/00000000000000000000.log";
            QVERIFY2(readFile("case/kafka-2/data" + log) == readFile("case/kafka-1/data" + log), partition.c_str());
        }

        // single-0 had no other replica, so it holds the broker until its loss is accepted.
        const Json last = RecordedCase::steps(paths);
        QVERIFY2(RecordedCase::has(last, "hold") && offersStart(last), last.dump().c_str());
        QCOMPARE(breachOfCheck(paths), "");

        QCOMPARE(StepBench::followRepairs(last), "");
        const Json accepted = StepBench::run("check --json " + paths).json();
        QCOMPARE(accepted.at("startPermission").at("state"), "safe");
        QVERIFY(!RecordedCase::has(accepted.at("steps"), "hold") && offersStart(accepted.at("steps")));
    }

    void onlyAFinalLossEndsInAStartDespiteIt()
    {
        const StepBench bench;
        takeTicket("swap-hides-intact-replica");
        fs::remove("case/kafka-1/d1/pair-1/00000000000000000000.log.swap");
        fs::remove_all("case/kafka-1/d1/solo-0"); // the only replica
        const Json steps = RecordedCase::steps("case/kafka-1");
        QVERIFY2(RecordedCase::has(steps, "hold") && offersStart(steps), steps.dump().c_str());
        QCOMPARE(breachOfCheck("case/kafka-1"), "");

        // Broker 2, which is not in the check, has the records of this one, and a start could erase them.
        fs::remove_all("case/kafka-1/d2/pair-0");
        QVERIFY(!offersStart(RecordedCase::steps("case/kafka-1")));
    }

    void aHoldDoesNotDenyTheRepairThatLiftsIt()
    {
        const StepBench bench;
        copyNodes(fixture("clusters/healthy-base"), "case", {"plain-0", "__cluster_metadata-0"});
        constexpr std::uintmax_t kEndOfFirstBatch = 4321;
        fs::resize_file("case/kafka-2/plain-0/00000000000000000840.log", kEndOfFirstBatch);

        const std::string damaged = "case/kafka-2/plain-0";
        const Json steps = RecordedCase::steps(damaged);
        QVERIFY2(RecordedCase::has(steps, "hold") && !mentions(steps.dump(), "no repair"), steps.dump().c_str());
        QCOMPARE(StepBench::run("repair " + damaged + " --replica case/kafka-1/plain-0 --yes").exitCode, 0);
        QVERIFY(!RecordedCase::has(RecordedCase::steps(damaged), "hold"));
    }

    void aRollingRestartIsNotJudgedWithoutTheIsr()
    {
        const StepBench bench;
        takeTicket("zk-rolling-restart");
        QFile second(QStringLiteral("case/kafka-2/data/.lock"));
        QFile third(QStringLiteral("case/kafka-3/data/.lock"));
        QVERIFY(lockAsBroker(second) && lockAsBroker(third));

        const CheckAnswer answer(StepBench::run(std::string("check --json ") + kZooKeeperHosts));
        const std::string lag = answer.finding("replica-behind").dump();
        QVERIFY(answer.isAllClear());
        QVERIFY2(mentions(lag, "--describe") && !mentions(lag, "cannot be elected"), lag.c_str());
    }

    void anEmptyZooKeeperBrokerThatNobodyAwaitsStartsLast()
    {
        const StepBench bench;
        takeTicket("zk-empty-last-isr");
        writeFile("case/topics.txt", ofText("\tTopic: orders\tPartition: 0\tLeader: none\tReplicas: 1,2,3\tIsr: 1\n"));

        const std::string paths = std::string(kZooKeeperHosts) + " case/topics.txt";
        const Json steps = RecordedCase::steps(paths);
        QCOMPARE(steps.at(0).at("kind"), "hold");
        QVERIFY2(mentions(steps.dump(), "--unavailable-partitions"), steps.dump().c_str());
        QCOMPARE(breachOfCheck(paths), "");
    }

    void theAssignmentsAreFetchedWithoutTheEmptyBroker()
    {
        const StepBench bench;
        takeTicket("zk-empty-last-isr");
        const Json steps = RecordedCase::steps(kZooKeeperHosts);
        QCOMPARE(steps.at(0).at("kind"), "hold");
        QVERIFY2(mentions(steps.dump(), "--describe > topics.txt"), steps.dump().c_str());
        QVERIFY(checksFiles(steps.back()));
        QCOMPARE(breachOfCheck(kZooKeeperHosts), "");
    }

    /// Without the settings and the assignments, only a note doubts broker 2. The problem is the controller's line.
    void theHoldOfANoteLeadsAndSaysHowItEnds()
    {
        const StepBench bench;
        takeTicket("zk-empty-last-isr");
        writeFile("case/kafka-2/data/meta.properties",
                  ofText("version=0\nbroker.id=2\ncluster.id=Q8xuZMD3RzG4FGfXlA03vA\n"));

        const std::string paths = "case/kafka-1/data case/kafka-2/data case/kafka-3/data case/kafka-3/logs/server.log";
        const Json steps = RecordedCase::steps(paths);
        QCOMPARE(steps.at(0).at("kind"), "hold");
        QVERIFY2(mentions(steps.dump(), "--describe > topics.txt"), steps.dump().c_str());
        QCOMPARE(breachOfCheck(paths), "");
    }

    void aHoldLeadsInMergedResults()
    {
        const StepBench bench;
        takeTicket("zk-empty-last-isr");
        const Json merged = mergedHosts("case/topics.txt");
        QCOMPARE(merged.at("steps").at(0).at("kind"), "hold");
        QVERIFY2(mentions(merged.at("steps").dump(), "meta.properties"), merged.at("steps").dump().c_str());
        QVERIFY(!mentions(merged.at("steps").dump(), "seglens check")); // the empty folder cannot be checked
        QCOMPARE(breachOf(merged.at("steps"), merged.at("causes")), "");
    }

    void mergedResultsAskForTheAssignments()
    {
        const StepBench bench;
        takeTicket("zk-empty-last-isr");
        const Json merged = mergedHosts("");
        const Json& steps = merged.at("steps");
        QVERIFY2(wordsOfStep(steps.at(0)).starts_with("Do not start broker 2"), steps.dump().c_str());
        QVERIFY(mentions(steps.dump(), "--describe > topics.txt") && !mentions(steps.dump(), "seglens check"));
        QVERIFY(checksFiles(steps.back()));
        QCOMPARE(breachOf(steps, merged.at("causes")), "");
    }

    void aStoppedClusterGetsNoStartFromAHostsSummary()
    {
        const StepBench bench;
        takeTicket("swap-hides-intact-replica");
        writeFile("topics.txt", ofText("\tTopic: solo\tPartition: 0\tLeader: none\tReplicas: 1\tIsr: 1\n"));
        const Json merged = mergedHosts("topics.txt");
        for (const Json& host : merged.at("hosts")) {
            QVERIFY2(host.at("action").is_null(), host.dump().c_str());
        }
    }

    void anIntactReplicaDoesNotExcuseAnotherInTheSameResult()
    {
        const StepBench bench;
        copyNodes(fixture("clusters/healthy-base"), "case", {"rf2-2", "__cluster_metadata-0"});
        copyTree("case/kafka-1/rf2-2", "case/kafka-2/rf2-2"); // it is assigned to brokers 1 and 3
        saveResult("third", "case/kafka-3");
        for (const char* const paths : {"case/kafka-1 case/kafka-2", "./case/kafka-1 ./case/kafka-2"}) {
            saveResult("both", paths);
            const Json merged = StepBench::run("report --json --from both.jsonl third.jsonl").json();
            QVERIFY2(mentions(merged.at("causes").dump(), "startup-stray"), paths);
        }
    }

    void twoEmptyHostsAreNotTakenForOneNode()
    {
        const StepBench bench;
        fs::create_directory("empty");
        saveResult("kafka-1", fixture("clusters/healthy-base") + "/kafka-1");
        for (const char* const host : {"east-2", "west-2", "west-3"}) {
            saveResult(host, "empty");
        }

        const auto namesNode = [](const std::string& otherHost) {
            const CliRun merge = StepBench::run("report --json --from kafka-1.jsonl east-2.jsonl " + otherHost);
            return mentions(merge.json().at("causes").dump(), "replica-log-dir-empty");
        };
        QVERIFY(namesNode("west-3.jsonl"));
        QVERIFY(!namesNode("west-2.jsonl"));
    }

    void aReplacedLogDirIsCheckedBeforeTheStart()
    {
        const StepBench bench;
        copyTree(fixture("adoption/stages") + "/old", "case");
        for (const char* const node : {"kafka-1", "kafka-2", "kafka-3"}) {
            fs::remove(fs::path("case") / node / "__cluster_metadata-0/00000000000000000000.log");
        }
        QVERIFY(mentions(RecordedCase::steps().dump(), "kafka-storage.sh format"));
        QCOMPARE(breachOfCheck("case"), "");
    }

    void aPreviewComesBetweenALoggedChangeAndTheStart()
    {
        const StepBench bench;
        takeTicket("new-cluster-id-after-start");
        const Json steps = RecordedCase::steps("case/kafka-2/logs/server.log");
        QCOMPARE(stepKinds(steps), "advice advice check");
        QVERIFY(steps.at(0).at("startsBroker") == false && steps.at(2).at("startsBroker") == true);
        QVERIFY(matches(wordsOfStep(steps.at(1)), kConditionOfNextStart) && steps.at(1).at("startsBroker") == false);
    }

    void noRecordedCaseStartsAHeldBroker()
    {
        constexpr int kStride = 4;
        Sample sample(kStride);
        const StepBench bench;
        writeFile("tempting.log", ofText(kTemptingLog));

        QStringList breaches;
        for (const char* const group : {"account", "clusters", "drills", "incidents", "situations", "reports"}) {
            for (const std::string& name : fixtureNames(group)) {
                if (sample.skips()) {
                    continue;
                }
                for (const char* const more : {"", " tempting.log"}) {
                    if (const std::string breach = breachOfCheck(fixture(name) + more); !breach.empty()) {
                        breaches << QString::fromStdString(std::string(name).append(more).append(": ").append(breach));
                    }
                }
            }
        }
        QVERIFY2(breaches.isEmpty(), qPrintable(breaches.join(u'\n')));
    }

    void everyMessageWhoseFixStartsABrokerIsMarked()
    {
        QStringList unmarked;
        for (const core::LogMessage* const message : core::logMessages()) {
            if (asksForStart(message->fix) && message->fixEffect != core::FixEffect::StartsBroker) {
                unmarked << QString::fromLatin1(message->id);
            }
        }
        QVERIFY2(unmarked.isEmpty(), qPrintable(unmarked.join(u' ')));
    }

    void everyStartInTheCatalogueIsMarked()
    {
        QStringList unmarked;
        for (const core::CheckInfo& check : core::allChecks()) {
            const core::CheckRow& row = core::checkRow(check.id);
            unmarked << unmarkedStartsIn(row.text);
            for (const core::FindingText& variant : row.variants) {
                unmarked << unmarkedStartsIn(variant);
            }
        }
        for (const core::FindingText* const text :
             {&core::kCorruptMetadataLog, &core::kGapInMetadataLog, &core::kMoveAdoptedOut, &core::kPrepareForAdoption,
              &core::kPlaceAdopted}) {
            unmarked << unmarkedStartsIn(*text);
        }
        QVERIFY2(unmarked.isEmpty(), qPrintable(unmarked.join(u'\n')));
    }
};

QTEST_GUILESS_MAIN(TestHolds)
#include "tst_holds.moc"
