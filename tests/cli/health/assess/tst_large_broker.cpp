// A broker whose logs take long to read: the first answer, the progress, Ctrl+C, and what its steps read.

#include <QTest>

#include "core/case/open_case.h"
#include "core/steps/advise.h"
#include "tests/cli/case_steps.h"
#include "tests/support/faulty_broker.h"

using namespace test;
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
