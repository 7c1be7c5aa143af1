// The step that moves partitions from a full disk to an empty one, run as printed on the files of a real broker.

#include <QTest>

#include "core/format/text_files.h"
#include "tests/cli/case_steps.h"
#include "tests/support/log_dirs.h"
#include "tests/support/paths.h"

class TestSpareDisk : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void partitionsTakeTheirCheckpointEntriesAlong()
    {
        const test::StepBench bench;
        test::copyTree(test::fixture("ticket/second-disk-stays-empty") + "/second-disk-stays-empty", "case");
        test::writeFile("case/data1/.kafka_cleanshutdown", {});
        std::filesystem::remove("case/data/.kafka_cleanshutdown");

        const test::Json answer = test::StepBench::run("check case --json").json();
        for (const test::Json& step : answer.at("steps")) {
            if (const test::Json& command = step.at("command"); test::mentions(command.dump(), "--moved-from")) {
                const std::string line = "PATH=" + test::buildDir() + "/bin:$PATH; " + command.get<std::string>();
                QCOMPARE(std::system(line.c_str()), 0);
            }
        }

        int moved = 0;
        for (const std::string file : {"/replication-offset-checkpoint", "/recovery-point-offset-checkpoint"}) {
            const auto source = core::readOffsetCheckpoint(test::readFile("case/data" + file));
            const auto target = core::readOffsetCheckpoint(test::readFile("case/data1" + file));
            for (const core::PartitionOffset& entry : source.entries) {
                if (std::filesystem::exists("case/data1/" + entry.topic + '-' + std::to_string(entry.partition))) {
                    QVERIFY(target.find(entry.topic, entry.partition) == entry.offset);
                    ++moved;
                }
            }
        }
        QVERIFY(moved > 0 && !std::filesystem::exists("case/data1/.kafka_cleanshutdown"));
        QVERIFY(test::mentions(test::StepBench::run("place case/data1 --moved-from case/data").out, "Nothing to do"));
    }

    void aDiskWithoutRecoveryPointsKeepsItsOtherEntries()
    {
        const test::StepBench bench;
        test::copyTree(test::sourceDir() + "/resources/demo", "full");
        QCOMPARE(std::system("mkdir spare && cp full/meta.properties spare && mv full/orders-0 spare && "
                             "cp -r full/prices-0 spare/own-0 && "
                             "printf '0\\n1\\nown 0 7\\n' > spare/replication-offset-checkpoint"),
                 0);
        QCOMPARE(test::StepBench::run("place spare --moved-from full --yes").err, "");

        const auto marks = core::readOffsetCheckpoint(test::readFile("spare/replication-offset-checkpoint"));
        QVERIFY(marks.find("own", 0) == core::Offset{7} && marks.find("orders", 0) == core::Offset{3369});
    }
};

QTEST_GUILESS_MAIN(TestSpareDisk)
#include "tst_spare_disk.moc"
