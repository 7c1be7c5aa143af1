// The steps come in an order that can be followed, give the values that they need, and leave out what needs no action.
//
// In last-quorum-leader, node 2 of three real 3.9.2 nodes has a new first disk. It had been elected during the
// shutdown, which only the quorum-state file of node 1 shows. Started with the others, it ended with an
// IllegalStateException.

#include <QTest>

#include <fmt/format.h>

#include "core/diagnosis/answer_types/listed_steps.h"
#include "core/remedy/steps/slots/slot_rules.h"
#include "tests/cli/recorded_case.h"
#include "tests/support/log_dirs.h"
#include "tests/support/paths.h"

using namespace test;
namespace fs = std::filesystem;

namespace {

constexpr const char* kThreeHosts = "case/kafka-1 case/kafka-2 case/kafka-3";
/// The order of the nodes is only in these words.
constexpr const char* kStartNode2Last = "Start the other voters first. Once they have elected a leader, start node 2.";

/// Returns the position of the first step whose text has these words, or the number of steps.
std::size_t positionOfStep(const Json& steps, const std::string& words)
{
    std::size_t position = 0;
    while (position < steps.size() && !mentions(steps[position].at("text").get<std::string>(), words)) {
        ++position;
    }
    return position;
}

bool endsWithStep(const Json& steps, const std::string& words)
{
    return positionOfStep(steps, words) + 1 == steps.size();
}

Json mergedStepsOfThreeHosts()
{
    for (int node = 1; node <= 3; ++node) {
        const std::string result = StepBench::run(fmt::format("check --jsonl case/kafka-{}", node)).out;
        writeFile(fmt::format("kafka-{}.jsonl", node), ofText(result));
    }
    return StepBench::run("report --json --from kafka-1.jsonl kafka-2.jsonl kafka-3.jsonl").json().at("steps");
}

/// A log dir in which orders-1 needs a lossless repair.
FileMap logDirWithMissingIndex()
{
    FileMap files = threeSegments().files();
    addPartition(files, threeSegments(1));
    files.erase("orders-1/" + segmentName(0, ".index"));
    return files;
}

} // namespace

class TestStepOrder : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theLastQuorumLeaderStartsLast()
    {
        const RecordedCase recorded("last-quorum-leader");
        const Json first = RecordedCase::steps(kThreeHosts);
        QVERIFY2(endsWithStep(first, kStartNode2Last), first.dump(1).c_str());

        QCOMPARE(StepBench::followRepairs(first), std::string());
        QCOMPARE(StepBench::problems(kThreeHosts).size(), 1U);
        QVERIFY(endsWithStep(RecordedCase::steps(kThreeHosts), kStartNode2Last));
        QVERIFY(endsWithStep(mergedStepsOfThreeHosts(), kStartNode2Last));

        // The file of node 3 is from the epoch before, as that of an old backup would be.
        const std::string quorumState = "/data/__cluster_metadata-0/quorum-state";
        fs::copy("case/kafka-3" + quorumState, "case/kafka-2" + quorumState);
        QVERIFY(endsWithStep(RecordedCase::steps(kThreeHosts), kStartNode2Last));

        // A node that remembers its election can start at any time.
        fs::copy("case/kafka-1" + quorumState, "case/kafka-2" + quorumState, fs::copy_options::overwrite_existing);
        QVERIFY(StepBench::problems(kThreeHosts).empty());
    }

    void noRepairFollowsAChangeByHand()
    {
        const StepBench bench;
        FileMap files = logDirWithMissingIndex();
        const std::string compressed = "orders-0/" + segmentName(20, ".log");
        files[compressed + ".gz"] = files.at(compressed);
        files.erase(compressed);
        writeFiles("case", files);

        const Json steps = RecordedCase::steps();
        QVERIFY2(!RecordedCase::has(steps, "repair") && RecordedCase::has(steps, "hold"), steps.dump(1).c_str());
        QCOMPARE(steps.back().at("kind"), "check");

        fs::rename("case/" + compressed + ".gz", "case/" + compressed);
        QVERIFY(RecordedCase::has(RecordedCase::steps(), "repair"));
    }

    void aBackupIsTriedBeforeAnyRepair()
    {
        const StepBench bench;
        FileMap files = logDirWithMissingIndex();
        files.erase("orders-0/" + segmentName(20, ".log"));
        writeFiles("case", files);

        const Json steps = RecordedCase::steps();
        QVERIFY2(positionOfStep(steps, "backup") == 1 && RecordedCase::has(steps, "repair"), steps.dump(1).c_str());
        QVERIFY(mentions(steps.at(1).value("command", ""), "--replica COPY"));
    }

    void theAdviceNamesEveryLostPartition()
    {
        const RecordedCase recorded("jbod-first-disk-replaced");
        const Json steps = RecordedCase::steps();
        const std::string advice = steps.at(positionOfStep(steps, "backup")).dump();
        QVERIFY2(mentions(advice, "solo-0 and solo-1"), advice.c_str());
    }

    void aTopicIsChangedAfterTheStartOfAHeldBroker()
    {
        const StepBench bench;
        test::copyTree(test::fixture("ticket/real-names") + "/real-names/data", "case");
        const Json steps = RecordedCase::steps();
        const std::size_t change = positionOfStep(steps, "Set cleanup.policy=compact");
        QVERIFY2(positionOfStep(steps, "can be started") < change && change < steps.size(), steps.dump(1).c_str());
    }

    void theOrderOfDisksDoesNotChooseTheFullOne()
    {
        const StepBench bench;
        test::copyTree(test::fixture("ticket/second-disk-stays-empty") + "/second-disk-stays-empty", "case");
        const std::string steps =
            RecordedCase::steps("case/data1 case/data case/server.log case/server.properties").dump();
        QVERIFY2(mentions(steps, "mv case/data/applog-"), steps.c_str());
    }

    void theOrderOfResultsDoesNotChooseTheHold()
    {
        const StepBench bench;
        test::copyTree(test::fixture("ticket/lost-on-all-hosts") + "/merged", "case");
        const std::string out =
            StepBench::run("report --from case/kafka-3.jsonl case/kafka-2.jsonl case/kafka-1.jsonl").out;
        QVERIFY2(mentions(out, "Do not start broker 1 yet"), out.c_str());
    }

    void aGroupOfALaterOccurrenceGetsItsStep()
    {
        const StepBench bench;
        test::copyTree(test::fixture("ticket/compacted-count") + "/compacted-count", "case");
        QVERIFY(mentions(RecordedCase::steps("case/kafka-3 case/kafka-2 case/kafka-1").dump(), "--group billing"));
    }

    void aCaveatWithASecondConditionBecomesANote()
    {
        const auto caveat = [](const char* words) { return core::caveat::Quoted{core::sentence(words)}; };
        const core::Procedure procedure{
            .confirmations = {{.advice = core::sentence("If it is full, enlarge it."),
                               .caveats = {caveat("One."), caveat("If not, two."), caveat("Three.")}}}};
        const core::Step step = core::renderSteps(procedure, core::Addressee::User).at(0);
        QCOMPARE(core::english(step.text), "If it is full, enlarge it. One.");
        QCOMPARE(core::english(step.note), "If not, two. Three.");
    }

    void confirmedAdviceComesBeforeTheRepairs()
    {
        const core::Actions list{core::withCommand({}, core::Command("kafka-configs.sh --describe")),
                                 {.advice = core::sentence("Restore a backup.")}};
        const core::SlottedActions sorted = core::sortIntoSlots({&list, 1}, {{.kind = core::StepSpec::Repair}}, {}, {});
        QVERIFY(sorted.size() == 3 && sorted.back().slot == core::Slot::Repair);
    }

    void aStartGetsTheBasisThatItsProofAllows()
    {
        using State = core::StartState;
        const auto start = [](State own, State peers, bool previewSeesPeers) {
            const core::StartProof proof{.afterSteps = {.ownStartup = {own}, .peers = {peers}},
                                         .preview = core::withCommand({}, core::Command("seglens preview a")),
                                         .previewSeesPeers = previewSeesPeers};
            return core::provenStart({.places = {{.node = 2, .proof = proof}}}, {});
        };
        QVERIFY(std::holds_alternative<core::ShownSafe>(start(State::Safe, State::Safe, false).basis()));
        QVERIFY(std::holds_alternative<core::OthersLead>(start(State::Safe, State::Unknown, false).basis()));
        QVERIFY(std::holds_alternative<core::AwaitedOwnStartup>(start(State::Unknown, State::Safe, false).basis()));
        QVERIFY(!start(State::Safe, State::Unsafe, true).action().startsBroker);

        const core::Procedure awaited{.places = {{.node = 2}}, .starts = {start(State::Unknown, State::Unknown, true)}};
        QVERIFY(!core::ShownSafe::of({0}, awaited.places));
        QCOMPARE(core::english(core::renderSteps(awaited, core::Addressee::User).at(1).text),
                 "If that says \"Broker 2 can be started\", start it.");
    }

    void theProgramIsSetUpOnceAndOnlyAReportAsksTheCustomer()
    {
        const auto steps = [](bool hasProgram, core::Addressee addressee) {
            const core::Origin origin{.user = "kafka", .logDirs = {"/srv/data"}, .hasProgram = hasProgram};
            const core::Action check =
                core::withCommand({.what = core::act::kCheckWholeHost},
                                  core::atOrigin(origin, core::Command("seglens report /srv/data")));
            return core::renderSteps({.closing = {check, check}}, addressee);
        };
        const std::vector<core::Step> first = steps(false, core::Addressee::Customer);
        QCOMPARE(
            QString::fromStdString(core::english(core::listingOf(first).steps.at(0).setUp)).count(u"/srv/seglens/"), 1);
        QVERIFY(first.size() == 2 && mentions(core::english(first.front().text), "Send us"));

        const std::vector<core::Step> later = steps(true, core::Addressee::User);
        QVERIFY(core::listingOf(later).steps.at(0).setUp.empty() &&
                !mentions(core::english(later.front().text), "Send us"));
    }

    /// Of the recorded results, only x1-0 on kafka-1 and p8-0 on kafka-2 can be restored. p5-0 is gone on all hosts.
    void aMergeFetchesOnlyWhatNeedsARepair()
    {
        const RecordedCase recorded("merged");
        const Json report =
            StepBench::run("report --json --from case/kafka-1.jsonl case/kafka-2.jsonl case/kafka-3.jsonl").json();

        std::set<std::string> fetched;
        const QRegularExpression partition(QStringLiteral(" ([a-z]\\d-0)"));
        for (const Json& step : report.at("steps")) {
            const QString command = QString::fromStdString(step.at("kind") == "fetch" ? step.at("command") : "");
            for (const QRegularExpressionMatch& match : partition.globalMatch(command)) {
                fetched.insert(match.captured(1).toStdString());
            }
        }
        QVERIFY2(fetched == std::set<std::string>({"p8-0", "x1-0"}), report.at("steps").dump(1).c_str());

        bool hasSeenCauseWithoutSteps = false;
        for (const Json& cause : report.at("causes")) {
            if (cause.at("severity") != "info") {
                QCOMPARE(cause.at("steps").empty(), cause.at("severity") == "degraded");
                QVERIFY(!hasSeenCauseWithoutSteps || cause.at("steps").empty());
                hasSeenCauseWithoutSteps = cause.at("steps").empty();
            }
        }
        // The inferred loss follows the proven one, and comes before the milder problem of p8-0.
        const Json& second = report.at("causes").at(1);
        QVERIFY2(second.at("id") == "replica-absent" && second.at("severity") == "loss", second.dump().c_str());
        QCOMPARE(second.at("hosts").at(0).value("place", ""), "p5-0");
        QVERIFY(mentions(second.dump(), "offset 1000")); // the high watermark on each host
    }

    /// The real broker refused the ID 1001 without the second setting.
    void aGeneratedIdTakesTwoSettings()
    {
        const RecordedCase recorded("messages-gone-after-restart");
        QVERIFY(
            mentions(RecordedCase::steps("case/kafka").dump(), "broker.id=1001 and broker.id.generation.enable=false"));

        writeFile("server.log", ofText("kafka.common.InconsistentBrokerIdException: Configured broker.id 1 doesn't "
                                       "match stored broker.id Some(1003) in meta.properties.\n"));
        QVERIFY(
            mentions(RecordedCase::steps("server.log").dump(), "broker.id=1003 and broker.id.generation.enable=false"));
    }

    void theStoredClusterIdIsNamed()
    {
        const RecordedCase recorded("old-volumes-new-cluster-id");
        for (const char* const paths : {"case", "case/pod.log"}) {
            const std::string step = RecordedCase::steps(paths).at(0).at("text");
            QVERIFY2(mentions(step, "MkU3OEVBNTcwNTJENDM2Qg") && mentions(step, "status.clusterId"), step.c_str());
        }
    }
};

QTEST_GUILESS_MAIN(TestStepOrder)
#include "core/case/origin_commands.h"
#include "core/diagnosis/answer_types/step_command.h"
#include "core/remedy/steps/procedure/frame_words.h"
#include "core/remedy/steps/procedure/render.h"
#include "core/remedy/steps/slots/prove_start.h"
#include "tst_step_order.moc"
