// A broker whose logs take long to read: the first answer, the progress, Ctrl+C, and what its steps read.

#include <QTest>

#include "core/case/open_case.h"
#include "core/steps/advise.h"
#include "tests/cli/case_steps.h"
#include "tests/support/faulty_broker.h"

using namespace test;
namespace fs = std::filesystem;

namespace {

/// It has the same fault in orders-0 and orders-1. Hard links to payments-0 bring it above 256 MiB.
struct LargeBroker : FaultyBroker {
    explicit LargeBroker(BrokerFault fault)
        : FaultyBroker(fault)
    {
        fs::copy(logDir() + "/orders-0", logDir() + "/orders-1");
        std::string ends = "0\n67\norders 0 45000\norders 1 45000\npayments 0 25000\n";
        for (int i = 1; i <= 64; ++i) {
            fs::copy(logDir() + "/payments-0", logDir() + "/payments-" + std::to_string(i),
                     fs::copy_options::recursive | fs::copy_options::create_hard_links);
            ends += "payments " + std::to_string(i) + " 25000\n";
        }
        for (const char* const file : {"/recovery-point-offset-checkpoint", "/replication-offset-checkpoint"}) {
            writeFile(logDir() + file, ofText(ends));
        }
    }

    StepBench bench;
};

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
        const Json answer = StepBench::run("check --json --depth walk " + broker.logDir()).json();
        std::vector<Json> beforeStart = stepsUpToStart(answer);
        QVERIFY2(beforeStart.back().at("command") == "seglens preview " + broker.logDir(),
                 answer.at("steps").dump().c_str());

        beforeStart.pop_back();
        broker.passes();
        QCOMPARE(StepBench::follow({{"steps", beforeStart}}), "");
        const Passes passes = broker.passes();
        // These keys are in the wrong partitions, so each check samples 2 MiB, which is all of the first segment.
        QVERIFY(passes.third < passesOfUndamaged + Passes::kGlances);
        QVERIFY(passes.otherClosed + passes.otherActive < Passes::kGlances);

        // The forecast of retention reads an active segment that is as small as these.
        QCOMPARE(StepBench::run("preview " + broker.logDir()).exitCode, 0);
        QCOMPARE(excessOf(broker.passes(), {.undamaged = 1, .otherActive = 1}), QString());

        const Json& fullCheck = answer.at("steps").back();
        QVERIFY(fullCheck.at("command") == "seglens check " + broker.logDir() + " --depth walk");
        QCOMPARE(StepBench::follow({{"steps", Json::array({fullCheck})}}), "");
    }

    void aWrongIndexOfTheActiveSegmentStillForcesRecovery()
    {
        const LargeBroker broker(BrokerFault::CorruptIndex);
        ByteVector beyondLog;
        putOffsetEntry(beyondLog, 9, 100'000'000);
        writeFile(broker.logDir() + "/orders-0/00000000000000035000.index", beyondLog);

        const Json answer = StepBench::run("check --json --depth walk " + broker.logDir()).json();
        QCOMPARE(StepBench::follow({{"steps", stepsUpToStart(answer)}}), "");
        QVERIFY(!fs::exists(broker.logDir() + "/.kafka_cleanshutdown"));
    }

    void theGlanceComesFirstAndSurvivesAnInterrupt()
    {
        LargeBroker broker(BrokerFault::CorruptIndex);
        std::stop_source stop;
        std::string screen;
        app::CliStreams streams;
        streams.out = [&](std::string_view text) {
            screen += text;
            if (outputHas(screen, "Press Ctrl+C")) {
                stop.request_stop();
            }
            return 0;
        };
        streams.err = [](std::string_view) {};
        streams.outIsTerminal = streams.noColour = true;
        streams.stop = stop.get_token();

        QCOMPARE(app::runCli({"check", broker.logDir()}, streams), 130);
        QCOMPARE(excessOf(broker.passes(), {}), QString());
        QVERIFY2(screen.starts_with("PRELIMINARY  orders-0: "), screen.c_str());

        const std::size_t interrupt = screen.find("The check was interrupted after 0 partitions");
        QVERIFY2(interrupt != std::string::npos, screen.c_str());
        QVERIFY(outputHas(screen.substr(interrupt), "Not fully read: orders-0, orders-1, payments-"));
        QVERIFY(outputHas(screen.substr(interrupt), "seglens check " + broker.logDir() + " --partition orders-1\n"));

        QVERIFY(!outputHas(StepBench::run("check --depth walk " + broker.logDir()).out, "PRELIMINARY"));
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

    void aCheckOfOnePartitionLeavesTheOthersAlone()
    {
        LargeBroker broker(BrokerFault::FlippedBit);
        const std::string check = "check " + broker.logDir() + " --partition ";
        const Json answer = StepBench::run(check + "orders-1 --json").json();
        QCOMPARE(excessOf(broker.passes(), {}), QString());
        QVERIFY(answer.at("startPermission").at("state") == "unknown");

        QCOMPARE(StepBench::follow({{"steps", stepsUpToStart(answer)}}), "");
        const CliRun repaired = StepBench::run(check + "orders-1");
        QCOMPARE(repaired.exitCode, 0);
        QVERIFY2(outputHas(repaired.out, "is not proven safe"), repaired.out.c_str());
        QCOMPARE(StepBench::run(check + "orders-0").exitCode, 1);
        QCOMPARE(StepBench::run(check + "order-0").exitCode, 2);
    }
};

QTEST_GUILESS_MAIN(TestLargeBroker)
#include "tst_large_broker.moc"
