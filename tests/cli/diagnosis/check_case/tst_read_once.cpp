// How often the commands read each segment.

#include <QTest>

#include <fstream>

#include "tests/cli/cli_run.h"
#include "tests/support/faulty_broker.h"

using test::BrokerFault;

class TestReadOnce : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void checkReportAndRepair_data()
    {
        QTest::addColumn<BrokerFault>("fault");
        QTest::addColumn<bool>("transactional");
        QTest::addColumn<std::string>("option");
        QTest::addColumn<int>("passesOfRepair"); // over the damaged segment, with the backup and the verification
        for (const bool transactional : {false, true}) {
            const auto add = [transactional](const char* name, BrokerFault fault, const std::string& option,
                                             int passes) {
                QTest::addRow("%s%s", name, transactional ? ", transactions" : "")
                    << fault << transactional << option << passes;
            };
            add("index", BrokerFault::CorruptIndex, "--lossless", 3);
            add("page", BrokerFault::ZeroedPage, "--accept-loss", transactional ? 6 : 5);
            add("bit", BrokerFault::FlippedBit, "--restore-bits", 3);
            add("tail", BrokerFault::TornTail, "--accept-loss", 5);
            add("crash", BrokerFault::TornByCrash, "--accept-loss", 5);
        }
    }

    void checkReportAndRepair()
    {
        QFETCH(BrokerFault, fault);
        QFETCH(bool, transactional);
        QFETCH(std::string, option);
        QFETCH(int, passesOfRepair);
        test::FaultyBroker broker(fault, transactional);
        const test::Passes once{.damaged = 3, .undamaged = 1, .otherClosed = 1, .otherActive = 1};

        QCOMPARE(test::runCli({"check", broker.logDir()}).exitCode, 1);
        const test::Passes ofCheck = broker.passes();
        QVERIFY(ofCheck.damaged >= 1 && ofCheck.undamaged >= 1 && ofCheck.otherClosed >= 1);
        QCOMPARE(excessOf(ofCheck, once), QString());

        QVERIFY(!test::runCli({"report", broker.logDir(), "-o", "-"}).out.empty());
        QCOMPARE(excessOf(broker.passes(), once), QString());

        const test::CliRun repair = test::runCli({"repair", broker.logDir(), "--partition", "orders-0", option, "--yes",
                                                  "--backup", broker.path("backups")});
        QVERIFY2(repair.exitCode == 0, repair.err.c_str());
        const test::Passes ofRepair = broker.passes();

        // The repair ends with a preview. Cutting off a tail makes the startup recover every active segment.
        QCOMPARE(test::runCli({"preview", broker.logDir(), "--backup", broker.path("backups")}).exitCode, 0);
        const test::Passes ofPreview = broker.passes();
        const bool forcesRecovery = fault == BrokerFault::TornTail || fault == BrokerFault::TornByCrash;
        QCOMPARE(excessOf(ofRepair, {.damaged = passesOfRepair + ofPreview.damaged,
                                     .undamaged = 1 + ofPreview.undamaged,
                                     .otherClosed = ofPreview.otherClosed,
                                     .otherActive = (forcesRecovery ? 1 : 0) + ofPreview.otherActive}),
                 QString());
    }

    void replicasAreComparedAndCheckedInOnePass()
    {
        test::FaultyBroker broker(BrokerFault::CorruptIndex);
        test::copyTree(broker.logDir(), broker.path("peer"));
        std::ofstream(broker.path("peer/meta.properties"), std::ios::app) << "node.id=2\n";
        broker.passes();

        QVERIFY(test::runCli({"check", broker.logDir(), broker.path("peer")}).out.starts_with("2 stopped brokers"));
        QCOMPARE(excessOf(broker.passes(), {.damaged = 3, .undamaged = 1, .otherClosed = 1, .otherActive = 1}),
                 QString());
    }

    void aRebuildReadsOnlyItsSegment()
    {
        test::FaultyBroker broker(BrokerFault::CorruptIndex);
        test::runCli(
            {"rebuild", broker.logDir() + "/orders-0", "--segment", std::to_string(broker.damagedBase), "--dry-run"});
        QCOMPARE(excessOf(broker.passes(), {.damaged = 1}), QString());

        // For the journal, a second pass simulates the fetches through the old index.
        const test::CliRun rebuild =
            test::runCli({"rebuild", broker.logDir() + "/orders-0", "--segment", std::to_string(broker.damagedBase),
                          "--yes", "--backup", broker.path("backups")});
        QCOMPARE(rebuild.exitCode, 0);
        QCOMPARE(excessOf(broker.passes(), {.damaged = 2}), QString());
        QCOMPARE(test::runCli({"check", broker.logDir()}).exitCode, 0);
    }
};

QTEST_GUILESS_MAIN(TestReadOnce)

#include "tests/support/fixtures.h"
#include "tst_read_once.moc"
