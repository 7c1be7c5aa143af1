// A script that runs a repair learns from the exit code whether all was done.

#include <QTest>

#include <unistd.h>

#include "core/io/lock.h"
#include "tests/cli/case_steps.h"
#include "tests/support/paths.h"

class TestExitCodes : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void whatWasNotReadIsNoSuccess_data()
    {
        QTest::addColumn<QString>("command");
        QTest::addColumn<QString>("path");
        QTest::newRow("partition") << "repair data --lossless --yes"
                                   << "data/prices-0";
        QTest::newRow("partition, dry run") << "repair data --lossless --dry-run"
                                            << "data/prices-0";
        QTest::newRow("segment") << "rebuild data --yes"
                                 << "data/prices-0/00000000000000000055.log";
        QTest::newRow("index") << "rebuild data --yes"
                               << "data/prices-0/00000000000000000055.timeindex";
    }

    void whatWasNotReadIsNoSuccess()
    {
        QFETCH(QString, command);
        QFETCH(QString, path);
        if (::geteuid() == 0) {
            QSKIP("Root can read everything.");
        }
        const test::StepBench bench;
        test::copyTree(test::sourceDir() + "/resources/demo", "data");
        std::filesystem::permissions(path.toStdString(), std::filesystem::perms::none);
        const test::CliRun run = test::StepBench::run(command.toStdString());
        const bool isCorrected = ::access(path.toStdString().c_str(), R_OK) == 0;
        std::filesystem::permissions(path.toStdString(), std::filesystem::perms::owner_all);
        QVERIFY2(run.exitCode == 3 || isCorrected, (run.out + run.err).c_str());
    }

    void anAllClearSaysIfRecordsWereNotDecoded()
    {
        const test::StepBench bench;
        test::copyTree(test::sourceDir() + "/resources/demo/prices-0", "prices-0");
        const std::string walked = test::StepBench::run("repair prices-0 --lossless --dry-run").out;
        QVERIFY2(test::mentions(walked, "Nothing to repair") && test::mentions(walked, "not decoded"), walked.c_str());
        QVERIFY(!test::mentions(test::StepBench::run("repair prices-0 --lossless --depth decode --dry-run").out,
                                "not decoded"));
    }

    void aDryRunFailsLikeTheRepair()
    {
        const test::StepBench bench;
        test::copyTree(test::sourceDir() + "/resources/demo", "data");
        QCOMPARE(test::StepBench::run("rebuild data --dry-run").exitCode, 0);

        const auto lock = core::HeldLock::take("data/.lock", /*create=*/true);
        QCOMPARE(test::StepBench::run("rebuild data --yes").exitCode, 4);
        QCOMPARE(test::StepBench::run("rebuild data --dry-run").exitCode, 4);
    }
};

QTEST_GUILESS_MAIN(TestExitCodes)
#include "tst_exit_codes.moc"
