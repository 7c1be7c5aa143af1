// A broker whose logs take long to read: the first answer, the progress, Ctrl+C, and what its steps read.

#include <QTest>

#include <cstring>
#include <fstream>
#include <sstream>

#include "core/case/open_case.h"
#include "core/diagnosis/answer_types/step_command.h"
#include "core/remedy/steps/advise.h"
#include "core/remedy/steps/procedure/render.h"
#include "tests/cli/case_steps.h"
#include "tests/support/faulty_broker.h"

using namespace test;
using core::Action;
namespace fs = std::filesystem;

namespace {

struct LargeBroker : FaultyBroker {
    explicit LargeBroker(BrokerFault fault)
        : FaultyBroker(fault)
    {
        enlarge();
    }

    StepBench bench;
};

/// Its one problem is a batch with a valid CRC that does not decode, at the offsets 20 to 22 of the partition that is
/// read last.
struct BrokerWithUndecodableBatch : LargeBroker {
    BrokerWithUndecodableBatch()
        : LargeBroker(BrokerFault::CorruptIndex)
    {
        StepBench::run("rebuild " + logDir() + "/orders-0 --yes");
        StepBench::run("rebuild " + logDir() + "/orders-1 --yes");

        PartitionBuilder builder("zebras");
        builder.topicId("emVicmFzemVicmFzemVicg");
        builder.segment().records(10);
        BuiltBatch undecodable{
            .records = {{"a", "x", 1'700'000'000'000}, {"b", "x", 1'700'000'000'000}, {"c", "x", 1'700'000'000'000}}};
        undecodable.codec = core::CodecId::Zstd;
        undecodable.payload = ByteVector(200, std::byte{0x55});
        builder.segment().records(10).batch(undecodable).records(10);
        builder.segment().records(10);

        FileMap files = builder.files();
        std::erase_if(files, [](const auto& file) { return !file.first.starts_with("zebras-0/"); });
        writeFiles(logDir(), files);

        for (const char* const name : {"/recovery-point-offset-checkpoint", "/replication-offset-checkpoint"}) {
            const std::string lines = (std::ostringstream() << std::ifstream(logDir() + name).rdbuf()).str();
            std::ofstream(logDir() + name) << "0\n68" << lines.substr(std::strlen("0\n67")) << "zebras 0 43\n";
        }
    }
};

/// Runs a command at a terminal, and presses Ctrl+C once the screen has `awaited`. Returns the screen.
std::string screenUpTo(const std::vector<std::string>& arguments, const std::string& awaited)
{
    std::stop_source stop;
    std::string screen;
    app::CliStreams streams;
    streams.out = [&](std::string_view text) {
        screen += text;
        if (screen.find(awaited) != std::string::npos) {
            stop.request_stop();
        }
        return 0;
    };
    streams.err = [](std::string_view) {};
    streams.outIsTerminal = streams.noColour = true;
    streams.stop = stop.get_token();
    return app::runCli(arguments, streams) == 130 ? screen : "Not interrupted: " + screen;
}

std::vector<Json> stepsUpToStart(const Json& answer)
{
    std::vector<Json> steps = answer.at("steps");
    steps.erase(std::ranges::find_if(steps, [](const Json& step) { return step.at("startsBroker") == true; }),
                steps.end());
    return steps;
}

bool outputHas(const std::string& output, const std::string& part)
{
    return output.find(part) != std::string::npos;
}

} // namespace

class TestLargeBroker : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theStopReadsNoOtherPartition_data()
    {
        QTest::addColumn<BrokerFault>("fault");
        QTest::addColumn<double>("passesOfUndamaged");
        QTest::newRow("index") << BrokerFault::CorruptIndex << 0.0;
        QTest::newRow("page") << BrokerFault::ZeroedPage << 1.0;
        QTest::newRow("bit") << BrokerFault::FlippedBit << 1.0;
    }

    void theStopReadsNoOtherPartition()
    {
        QFETCH(BrokerFault, fault);
        QFETCH(double, passesOfUndamaged);
        LargeBroker broker(fault);
        const Json answer = StepBench::run("check --json " + broker.logDir()).json();
        const std::vector<Json> beforeStart = stepsUpToStart(answer);
        QVERIFY2(!outputHas(Json(beforeStart).dump(), "seglens check"), answer.at("steps").dump().c_str());

        broker.passes();
        QCOMPARE(StepBench::follow({{"steps", beforeStart}}), "");
        const Passes passes = broker.passes();
        // These keys are in the wrong partitions, so each check samples 2 MiB, which is all of the first segment.
        QVERIFY(passes.third < passesOfUndamaged + Passes::kGlances);
        QVERIFY(passes.otherClosed < Passes::kGlances);
        // The forecast of retention reads an active segment that is as small as these.
        QVERIFY(passes.otherActive < 1 + Passes::kGlances);
        QCOMPARE(StepBench::run("preview " + broker.logDir()).exitCode, 0);

        const Json& fullCheck = answer.at("steps").back();
        QVERIFY(fullCheck.at("command") == "seglens check " + broker.logDir());
        QCOMPARE(StepBench::follow({{"steps", Json::array({fullCheck})}}), "");
    }

    void aWrongIndexOfTheActiveSegmentStillForcesRecovery()
    {
        const LargeBroker broker(BrokerFault::CorruptIndex);
        ByteVector beyondLog;
        putOffsetEntry(beyondLog, 9, 100'000'000);
        writeFile(broker.logDir() + "/orders-0/00000000000000035000.index", beyondLog);

        const Json answer = StepBench::run("check --json " + broker.logDir()).json();
        QCOMPARE(StepBench::follow({{"steps", stepsUpToStart(answer)}}), "");
        QVERIFY(!fs::exists(broker.logDir() + "/.kafka_cleanshutdown"));
    }

    void theGlanceComesFirstAndSurvivesAnInterrupt()
    {
        LargeBroker broker(BrokerFault::CorruptIndex);
        const std::string screen = screenUpTo({"check", broker.logDir()}, "Press Ctrl+C");
        QCOMPARE(excessOf(broker.passes(), {}), QString());
        QVERIFY2(screen.starts_with("PRELIMINARY  orders-0: "), screen.c_str());

        const std::size_t interrupt = screen.find("The check was interrupted after 0 partitions");
        QVERIFY2(interrupt != std::string::npos, screen.c_str());
        QVERIFY(outputHas(screen.substr(interrupt), "Not fully read: orders-0, orders-1, payments-"));
        QVERIFY(outputHas(screen.substr(interrupt), "seglens check " + broker.logDir() + " --partition orders-1\n"));

        QVERIFY(!outputHas(StepBench::run("check --depth walk " + broker.logDir()).out, "PRELIMINARY"));
    }

    void theDefaultDecodesEverythingInOneRead()
    {
        BrokerWithUndecodableBatch broker;
        broker.passes();
        const Json answer = StepBench::run("check --json " + broker.logDir()).json();
        QVERIFY(broker.passes().third < 1 + Passes::kGlances);
        QVERIFY2(outputHas(answer.at("incidents").dump(), "zebras-0"), answer.at("incidents").dump().c_str());

        std::vector<Json> repairs = stepsUpToStart(answer);
        std::erase_if(repairs, [](const Json& step) { return step.at("kind") != "repair"; });
        QVERIFY2(outputHas(Json(repairs).dump(), "--only-offsets 20-22"), answer.at("steps").dump().c_str());
        QCOMPARE(StepBench::follow({{"steps", repairs}}), "");
        QVERIFY(!outputHas(StepBench::run("check " + broker.logDir() + "/zebras-0").out, "batch-undecodable"));
    }

    void aCorruptBatchShowsWhileTheCheckReads()
    {
        const BrokerWithUndecodableBatch broker;
        const std::string screen = screenUpTo({"check", broker.logDir()}, "PRELIMINARY  zebras-0: Records cannot");
        QVERIFY2(screen.starts_with("PRELIMINARY  zebras-0: "), screen.c_str());
    }

    void aRepairDecodesWhatItMayLose()
    {
        const BrokerWithUndecodableBatch broker;
        const auto planOf = [&broker](const std::string& options) {
            return StepBench::run("repair " + broker.logDir() + " --partition zebras-0 -n --accept-loss " + options)
                .out;
        };
        QVERIFY(outputHas(planOf(""), "20 to 22"));
        QVERIFY(outputHas(planOf("--only-offsets 20-22"), "20 to 22"));

        // These offsets lie in the first segment, so the second is only walked. A plan that had seen the batch would be
        // refused for losing it.
        const CliRun elsewhere =
            StepBench::run("repair " + broker.logDir() + " --partition zebras-0 -n --accept-loss --only-offsets 0-5");
        QVERIFY2(!outputHas(elsewhere.out + elsewhere.err, "20-22"), elsewhere.err.c_str());
    }

    void aCheckBeforeTheStartOnlyWalks()
    {
        const Action check = core::withCommand({.kind = core::StepSpec::Check}, core::Command("seglens check logs"));
        core::Procedure procedure{.places = {{.running = true}}, .hasLargeLogs = true};
        procedure.confirmations = procedure.gate = procedure.closing = {check};
        procedure.turns = {{.stop = Action{.kind = core::StepSpec::Stop, .brokers = {0}}}};
        procedure.starts = {{{.brokers = {0}}, core::UsersDecision{}}};

        std::string commands;
        for (const core::Step& step : core::renderSteps(procedure, core::Addressee::User)) {
            commands += step.command.empty() ? "" : step.command + "; ";
        }
        QCOMPARE(commands, "seglens check logs; seglens check logs --depth walk; seglens check logs; ");
    }

    void theProgressKnowsItsTotalFromTheStart()
    {
        const FaultyBroker broker(BrokerFault::ZeroedPage);
        std::uint64_t logBytes = 0;
        for (const fs::directory_entry& file : fs::recursive_directory_iterator(broker.logDir())) {
            logBytes += file.path().extension() == ".log" ? file.file_size() : 0;
        }

        std::vector<std::uint64_t> done;
        std::vector<std::uint64_t> totals;
        core::RunContext context;
        context.progress = [&](std::uint64_t bytes, std::uint64_t total) {
            done.push_back(bytes);
            totals.push_back(total);
        };
        core::assessAndAdvise(core::openCase({broker.logDir()}, {}, {}), {}, context);

        QCOMPARE(totals.at(0), logBytes);
        QVERIFY(std::ranges::is_sorted(done));
        QVERIFY(done.back() > logBytes); // the simulation counts too
        QCOMPARE(std::ranges::max(totals), logBytes + 2 * fs::file_size(broker.logDir() + '/' + broker.damagedLog));
    }

    void aPreviewNamesFewOfManyTruncations()
    {
        const StepBench bench;
        PartitionBuilder builder("orders");
        for (int i = 0; i < 12; ++i) {
            builder.segment().records(2);
        }
        FileMap files = builder.files();
        for (int base = 0; base < 24; base += 2) {
            files.at(builder.path(base, ".log")).push_back(std::byte{1});
            files.erase(builder.path(base, ".index"));
        }
        writeFiles("logs", files);

        const std::string preview = StepBench::run("preview logs").out;
        QVERIFY2(outputHas(preview, "Add --verbose to see 7 more."), preview.c_str());
    }

    void aCheckOfOnePartitionLeavesTheOthersAlone()
    {
        LargeBroker broker(BrokerFault::FlippedBit);
        const std::string check = "check " + broker.logDir() + " --partition ";
        const Json answer = StepBench::run(check + "orders-1 --json").json();
        QCOMPARE(excessOf(broker.passes(), {}), QString());
        QVERIFY(answer.at("startPermission").at("state") == "unknown");
        QVERIFY(answer.at("steps").back().at("command") == "seglens check " + broker.logDir());

        QCOMPARE(StepBench::follow({{"steps", stepsUpToStart(answer)}}), "");
        const CliRun repaired = StepBench::run(check + "orders-1");
        QCOMPARE(repaired.exitCode, 0);
        QVERIFY2(outputHas(repaired.out, "is not proven safe"), repaired.out.c_str());
        QCOMPARE(StepBench::run(check + "orders-0").exitCode, 1);
        QCOMPARE(StepBench::run(check + "order-0").exitCode, 2);

        fs::remove_all(broker.logDir() + "/orders-1");
        const CliRun gone = StepBench::run(check + "orders-1");
        QVERIFY2(outputHas(gone.out, "orders-1"), gone.err.c_str());
    }
};

QTEST_GUILESS_MAIN(TestLargeBroker)
#include "tst_large_broker.moc"
