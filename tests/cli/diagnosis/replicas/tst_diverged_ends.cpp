// The end of a diverged log in the list of affected records, beside a repair of the same partition.

#include <QTest>

#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"

using namespace test;

namespace {

/// Broker 1 has lost the segment from 402 to 796. Broker 3 has its own records of an older epoch from 726 to 870.
struct DivergedBesideHole : StepBench {
    DivergedBesideHole()
    {
        copyTree(fixture("partitions/replicas-diverged"), "case");
        for (const char* const suffix : {".log", ".index", ".timeindex"}) {
            std::filesystem::remove(std::string("case/broker1/orders-0/00000000000000000402") + suffix);
        }
    }

    /// The ranges with this state after the steps, as in "402-725 ".
    static std::string rangesThatEnd(const std::string& after)
    {
        const Json answer = run("check case --json").json();
        std::string ranges;
        for (const Json& entry : answer.at("verdict").at("affected").at(0).at("entries")) {
            for (const Json& range : entry.at("after") == after ? entry.at("ranges") : Json::array()) {
                ranges += range.at("from").dump() + '-' + std::to_string(range.at("to").get<int>() - 1) + ' ';
            }
        }
        return ranges;
    }
};

} // namespace

class TestDivergedEnds : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theRestoreOfAnotherReplicaDoesNotSaveThem()
    {
        const DivergedBesideHole bench;
        QCOMPARE(bench.rangesThatEnd("discarded"), "726-870 ");
        QCOMPARE(bench.rangesThatEnd("saved"), "402-725 ");
    }

    void norOneThatLiesWithinTheRestoredOffsets()
    {
        const DivergedBesideHole bench;
        QCOMPARE(bench.run("truncate case/broker3/orders-0 --to-offset 732 --backup unseen --yes").exitCode, 0);
        QCOMPARE(bench.rangesThatEnd("discarded"), "726-731 ");
        QCOMPARE(bench.rangesThatEnd("saved"), "402-725 732-796 ");
    }
};

QTEST_GUILESS_MAIN(TestDivergedEnds)
#include "tst_diverged_ends.moc"
