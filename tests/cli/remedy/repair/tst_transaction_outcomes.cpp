// A marker that was in a gap of the log, where no corrupt bytes show it. In the demo's orders-0, offset 762 is a
// COMMIT, and the next marker of its producer is an ABORT.

#include <QTest>

#include "core/format/batch.h"
#include "core/storage/segment/txn_marker.h"
#include "tests/cli/case_steps.h"
#include "tests/support/damage.h"
#include "tests/support/paths.h"

class TestTransactionOutcomes : public QObject {
    Q_OBJECT

    /// Removes the marker, and every file that proves its outcome.
    static void loseCommitMarker()
    {
        test::copyTree(test::sourceDir() + "/resources/demo", "data");
        const std::string segment = "data/orders-0/00000000000000000554.log";
        auto log = test::readFile(segment);
        std::uint64_t pos = 0;
        while (core::readBatchHeader(log, pos).value().baseOffset < core::Offset{762}) {
            pos = core::readBatchHeader(log, pos).value().end();
        }
        test::removeRange(log, pos, core::kMarkerBytes);
        test::writeFile(segment, log);
        QCOMPARE(std::system("rm -r data/__transaction_state-0 data/orders-0/*.txnindex"), 0);
    }

    static bool namesTransaction(const std::string& command)
    {
        return test::mentions(test::StepBench::run(command + " --dry-run").out, "may have been committed");
    }

private Q_SLOTS:
    void aNewIndexNamesTheOutcomeThatItDecides()
    {
        const test::StepBench bench;
        loseCommitMarker();
        QVERIFY(namesTransaction("rebuild data/orders-0 --only txnindex"));
        QVERIFY(namesTransaction("repair data --accept-loss"));

        test::StepBench::run("repair data --lossless --yes");
        QVERIFY(!std::filesystem::exists("data/orders-0/00000000000000000554.txnindex"));
        QCOMPARE(test::StepBench::run("repair data --accept-loss --yes").err, "");
        QVERIFY(std::filesystem::exists("data/orders-0/00000000000000000554.txnindex"));
    }
};

QTEST_GUILESS_MAIN(TestTransactionOutcomes)
#include "tst_transaction_outcomes.moc"
