// A partition with one replica has no other to copy from, so its steps must end without one.
//
// In rf1-old-copy, broker 2 of a real cluster came back from an older copy. Only a producer snapshot shows that
// single-0 had reached offset 2900. tests/data/README.md describes the cases in ends/.

#include <QTest>

#include "core/case/commands/cluster_access.h"
#include "core/case/commands/command.h"
#include "tests/cli/check_answer.h"
#include "tests/cli/recorded_case.h"
#include "tests/support/damage.h"
#include "tests/support/paths.h"

using namespace test;

class TestOnlyReplica : public QObject, StepBench {
    Q_OBJECT

    static std::string endsCase(const std::string& name) { return fixture("ends/" + name) + '/' + name; }
    static Json stepsOf(const std::string& paths) { return run("check --json " + paths).json().at("steps"); }

private Q_SLOTS:
    void theLostEndOfTheOnlyReplicaCanBeAccepted()
    {
        copyTree(fixture("ticket/rf1-old-copy") + "/rf1-old-copy", "case");
        const std::string command = "repair case --partition single-0 --accept-loss";
        QVERIFY2(mentions(RecordedCase::steps().dump(), command), RecordedCase::steps().dump().c_str());
        QCOMPARE(followRepairs(RecordedCase::steps()), "");

        const CheckAnswer after(run("check --json case"));
        QVERIFY2(after.isAllClear(), after.steps().dump().c_str());
        QCOMPARE(after.loss().at("givenUp"), 2900 - 2500);
    }

    void aLastBatchWithALoweredBaseOffsetIsCorrectedAndNotGivenUp()
    {
        // The checkpoints then lie beyond the log end, as they do after a loss.
        copyTree(sourceDir() + "/resources/demo", "lowered");
        const std::string path = "lowered/prices-0/00000000000000000275.log";
        const ByteVector intact = readFile(path);
        ByteVector log = intact;
        patch64(log, 2984, 325 - 4);
        writeFile(path, log);

        const CheckAnswer answer(run("check --json lowered --partition prices-0"));
        const std::string steps = answer.steps().dump();
        QVERIFY2(mentions(steps, "--lossless") && !mentions(steps, "--accept-loss") && !mentions(steps, "COPY"),
                 steps.c_str());
        QCOMPARE(answer.loss().at("missing"), 0);
        QVERIFY(mentions(answer.json().at("startPermission").dump(), "unsafe"));

        QCOMPARE(followRepairs(answer.steps()), "");
        QVERIFY(readFile(path) == intact);
        QVERIFY(problems("lowered --partition prices-0").empty());
    }

    void aLossThatChangesNoFileNoLongerHoldsTheStart()
    {
        copyTree(sourceDir() + "/resources/demo", "lone");
        QCOMPARE(std::system("rm lone/orders-0/*.log"), 0);

        const Json repaired = run("repair lone --accept-loss --yes --json").json().at("startPermission");
        QVERIFY2(!mentions(repaired.dump(), "unsafe"), repaired.dump().c_str());
        QCOMPARE(repaired, run("preview lone --json").json().at("startPermission"));
    }

    void aZooKeeperBrokerWithoutABackupIsStartedAndItsGroupReset()
    {
        copyTree(endsCase("rm-star-log"), "zk");
        const std::string report = run("report zk -o -").out;
        QVERIFY2(mentions(report, "--accept-loss --only-offsets 0-2999"), report.c_str());

        // The partition alone says nothing about its broker.
        QVERIFY(!mentions(stepKinds(stepsOf("zk/data/JMETER_METRICS-0")), "repair"));

        const Json steps = stepsOf("zk/data");
        QVERIFY2(mentions(stepKinds(steps), "repair start"), steps.dump().c_str());
        QVERIFY(mentions(steps.dump(), "--group backend --topic JMETER_METRICS:0 --reset-offsets --to-offset 0 "));
        QCOMPARE(followRepairs(steps), "");
        QVERIFY(problems("zk/data").empty());
    }

    void oneOfSeveralReplicasGetsTheCommandOnlyAsANote()
    {
        const Json steps = stepsOf(fixture("drills/a-leader-flip") + "/kafka-1 --depth walk");
        QVERIFY2(mentions(steps.dump(), "--accept-loss --only-offsets"), steps.dump().c_str());
        for (const Json& step : steps) {
            QVERIFY(!mentions(step.at("command").dump() + step.at("text").dump(), "--accept-loss"));
        }
    }

    void aGapThatIsOnlyInferredIsAcceptedByAStep()
    {
        copyTree(sourceDir() + "/resources/demo", "inferred");
        QCOMPARE(std::system("rm inferred/orders-0/*1178.* inferred/prices-0/*.log"), 0);

        // Both partitions share one choice between a backup and the loss.
        const std::string text = run("check inferred").out;
        QCOMPARE(QString::fromStdString(text).count(u"b. If there is no copy, accept the loss."), 1);
        QVERIFY2(mentions(text, "--partition orders-0 --partition prices-0 --replica COPY"), text.c_str());
        QCOMPARE(followRepairs(stepsOf("inferred")), "");
        QVERIFY2(problems("inferred").empty(), stepsOf("inferred").dump().c_str());
    }

    void aBackupOfOnlyOneOfThePartitionsIsUsed()
    {
        copyTree(sourceDir() + "/resources/demo", "half");
        std::filesystem::create_directory("backup");
        copyTree("half/orders-0", "backup/orders-0");
        QCOMPARE(std::system("rm half/orders-0/*1178.* half/prices-0/*.log"), 0);
        QVERIFY2(mentions(stepsOf("half").dump(), "even for only some of them"), stepsOf("half").dump(1).c_str());

        run("repair half --partition orders-0 --partition prices-0 --replica backup --yes");
        const std::string next = stepsOf("half").dump();
        QVERIFY2(mentions(next, "repair half --partition prices-0 --accept-loss --only-offsets 0-329"), next.c_str());
    }

    // The gap is confirmed before the start, and the groups are reset after it.
    void noToolIsSentToABrokerThatIsStopped()
    {
        std::filesystem::create_directory("down");
        copyTree(sourceDir() + "/resources/demo", "down/data");
        QCOMPARE(std::system("rm down/data/orders-0/*1178.* down/data/orders-0/*2793.*"), 0);
        writeFile("down/server.properties",
                  ofText("node.id=1\nprocess.roles=broker,controller\nadvertised.listeners=PLAINTEXT://one:9092\n"));
        const std::string steps = stepsOf("down").dump();
        QVERIFY2(mentions(steps, "kafka-configs.sh --bootstrap-server HOST:PORT"), steps.c_str());
        QVERIFY2(mentions(steps, "kafka-consumer-groups.sh --bootstrap-server one:9092"), steps.c_str());
    }

    // The first disk of broker 1 had the only replicas of solo-0 and solo-1, with 3,700 records each.
    void partitionsThatWentWithADiskStartEmptyAndStayInTheReport()
    {
        copyTree(fixture("account/jbod-first-disk-replaced") + "/jbod-first-disk-replaced", "jbod");
        run("repair jbod --accept-loss --yes");
        QVERIFY2(!std::filesystem::exists("jbod/kafka-1/solo-0"), "only a partition that is named is given up");

        QVERIFY(mentions(stepsOf("jbod").dump(), "--only-offsets solo-0:0-3699,solo-1:0-3699"));
        QCOMPARE(followRepairs(stepsOf("jbod")), "");
        QCOMPARE(run("preview jbod --json").json().at("startPermission").at("state"), "safe");
        const std::string report = run("report jbod -o -").out;
        QVERIFY2(mentions(report, "7,400 records are permanently lost"), report.c_str());
    }

    void theLookForSuchPartitionsHoldsTheStartOnTheHostsToo()
    {
        copyTree(fixture("account/jbod-first-disk-replaced") + "/jbod-first-disk-replaced", "sent");
        QCOMPARE(std::system("tar -cf sent.tar sent"), 0);
        const Json steps = stepsOf("sent.tar");
        const auto isHold = [](const Json& step) {
            return step.at("kind") == "hold" && mentions(step.at("text").dump(), "solo-0");
        };
        QVERIFY2(std::ranges::any_of(steps, isHold) && mentions(steps.dump(), "--accept-loss"), steps.dump(1).c_str());
    }

    void aDirectoryThatWasSetAsideIsNamed()
    {
        for (const std::string ending : {"-delete", "-future"}) {
            const std::string copy = "aside" + ending;
            const std::string name = "orders-0.0123456789abcdef0123456789abcdef" + ending;
            copyTree(sourceDir() + "/resources/demo", copy);
            std::filesystem::rename(std::filesystem::path(copy) / "orders-0", std::filesystem::path(copy) / name);
            const std::string steps = stepsOf(copy).dump();
            QVERIFY2(mentions(steps, name + " has records of orders-0"), steps.c_str());
            QVERIFY2(mentions(steps, "rename it to " + copy + "/orders-0."), steps.c_str());
        }
    }

    void aMoveThatHasCopiedNothingIsNoCopy()
    {
        copyTree(sourceDir() + "/resources/demo", "begun");
        const std::string future = "begun/orders-0.0123456789abcdef0123456789abcdef-future";
        std::filesystem::rename("begun/orders-0", future);
        QCOMPARE(std::system(("rm " + future + "/0*").c_str()), 0);
        const std::string steps = stepsOf("begun").dump();
        QVERIFY2(mentions(steps, "Put the directory back") && !mentions(steps, "has records of"), steps.c_str());
    }

    void theCommandForTheHostReadsTheServerLogThatCountsThem()
    {
        std::filesystem::create_directories("host/logs");
        copyTree(sourceDir() + "/resources/demo", "host/data");
        std::filesystem::remove_all("host/data/orders-0");
        writeFile("host/logs/server.log",
                  ofText("[2026-12-31 05:36:30,000] INFO [ProducerStateManager partition=orders-0] Wrote producer "
                         "snapshot at offset 3369 with 0 producer ids in 0 ms. (kafka.log.ProducerStateManager)\n"));
        const std::string logDir = std::filesystem::canonical("host/data").string();
        writeFile("host/server.properties", ofText("node.id=1\nprocess.roles=broker,controller\nlog.dirs=" + logDir));

        const std::string report = run("report host/data host/server.properties host/logs -o -").out;
        QVERIFY2(mentions(report, "/host/logs --partition orders-0 --accept-loss"), report.c_str());
    }

    void withoutAServerLogTheirRecordsAreLostButNotCounted()
    {
        copyTree(fixture("account/jbod-first-disk-replaced") + "/jbod-first-disk-replaced", "unlogged");
        std::filesystem::remove_all("unlogged/logs");
        QVERIFY(mentions(stepsOf("unlogged").dump(), "all records of solo-0 and solo-1"));
        QCOMPARE(followRepairs(stepsOf("unlogged")), "");
        const std::string after = run("check unlogged").out;
        QVERIFY2(mentions(after, "Lost: all earlier records of solo-0 and solo-1"), after.c_str());
    }

    void aPartitionThatWasMovedIsNotGivenUp()
    {
        copyTree(sourceDir() + "/resources/demo", "moved");
        const std::string giveUp = "repair moved --partition prices-0 --accept-loss --yes";
        std::filesystem::rename("moved/prices-0", "moved/prices-0.0123456789abcdef0123456789abcdef-future");
        QVERIFY(mentions(run(giveUp).err, "is left of a move between disks"));

        std::filesystem::rename("moved/prices-0.0123456789abcdef0123456789abcdef-future", "on-other-disk");
        writeFile("two.properties", ofText("node.id=1\nprocess.roles=broker,controller\nlog.dirs=/a/moved,/b/other\n"));
        QVERIFY(mentions(run(giveUp + " two.properties").err, "a disk that was not given"));
        QVERIFY(!std::filesystem::exists("moved/prices-0"));
    }

    void noStartIsAllowedWhileADeletedDirectoryHasTheRecords()
    {
        copyTree(sourceDir() + "/resources/demo", "aside");
        const std::string deleted = "aside/orders-0.0123456789abcdef0123456789abcdef-delete";
        copyTree("aside/orders-0", deleted);
        QCOMPARE(std::system("rm aside/orders-0/*1178.*"), 0);
        for (const std::string command : {"check", "preview"}) {
            QCOMPARE(run(command + " aside --json").json().at("startPermission").at("state"), "unsafe");
        }

        const auto rebuilt = run("repair aside --lossless --yes");
        QVERIFY2(mentions(rebuilt.out, "seglens undo") && !mentions(rebuilt.out, "can be started"),
                 rebuilt.out.c_str());

        run("repair aside/orders-0 --yes --replica " + deleted);
        QCOMPARE(run("preview aside --json").json().at("startPermission").at("state"), "safe");
    }

    void oneExportHasAllThatTheRepairsRemove()
    {
        copyTree(sourceDir() + "/resources/demo", "flipped");
        for (const std::string log : {"orders-0/00000000000000000554.log", "orders-0/00000000000000002295.log"}) {
            auto bytes = readFile("flipped/" + log);
            bytes.at(asText(bytes).find('{', 20'000)) ^= std::byte{0x0f};
            writeFile("flipped/" + log, bytes);
        }
        const std::string readable = run("records flipped/orders-0 --filter corrupt --jsonl").out;
        const std::string count = std::to_string(QString::fromStdString(readable).count(u"\"offset\":"));

        const Json steps = stepsOf("flipped");
        QVERIFY2(mentions(stepKinds(steps), "export") && mentions(steps.dump(), "Export the " + count + " records"),
                 steps.dump().c_str());
        QCOMPARE(followRepairs(steps), "");
        const std::string report = run("report flipped -o -").out;
        QVERIFY2(mentions(report, "Exported first, if the steps were followed: " + count), report.c_str());
    }

    void theStepsGoOnWithThePathThatTheDataWasMovedTo()
    {
        copyTree(sourceDir() + "/resources/demo", "mount");
        QCOMPARE(std::system("mkdir mount/backup mount/lost+found"), 0);
        const std::string steps = stepsOf("mount").dump();
        QVERIFY2(mentions(steps, "seglens check mount/kafka-logs") && mentions(steps, "preview mount/kafka-logs"),
                 steps.c_str());

        writeFile("mount.properties", ofText("node.id=1\nprocess.roles=broker,controller\nlog.dirs=/mnt/kafka\n"));
        const std::string report = run("report mount mount.properties -o -").out;
        QVERIFY2(mentions(report, "seglens report /mnt/kafka/kafka-logs "), report.c_str());
    }

    void aMetadataLogWithoutItsBeginningGoesBackToItsSnapshot()
    {
        copyTree(endsCase("metadata-head-gone"), "head");
        QVERIFY(!mentions(run("preview head/data --json").out, "0000000002.checkpoint"));
        for (const std::string dir : {"head/data", "head/after-failed-start"}) {
            const std::string command = "truncate " + dir + "/__cluster_metadata-0 --to-offset 137";
            QCOMPARE(problems(dir).size(), 1U);
            QVERIFY2(mentions(stepsOf(dir).dump(), command), stepsOf(dir).dump().c_str());
            QVERIFY(mentions(stepsOf(dir).dump(), "offsets 137 to 215"));
            QCOMPARE(run(command + " --yes").exitCode, 0);
            QVERIFY(mentions(run("preview " + dir).out, "Broker 1 can be started"));
        }
    }

    void aDestroyedEndIsNotLeftToAStartThatNoPreviewAllows()
    {
        copyTree(fixture("outages/zero-tail-saved") + "/zero-tail-saved/data", "tail");
        QCOMPARE(std::system("truncate -s 0 tail/*-checkpoint && truncate -s 423981 tail/orders-0/*6060.log && "
                             "truncate -s 486027 tail/orders-0/*6060.log"),
                 0);
        QCOMPARE(followRepairs(stepsOf("tail --depth walk")), "");
        QVERIFY(mentions(run("preview tail").out, "Broker 1 can be started"));
    }

    void noRepairIsAdvisedThatAnEarlierOneMakesNeedless()
    {
        copyTree(fixture("ticket/moved-and-kept-files") + "/moved-and-kept-files/after", "kept");
        QCOMPARE(followRepairs(stepsOf("kept")), "");
        QVERIFY(problems("kept").empty());
    }

    void aLostIdentityHasAWayOnWithoutABackup()
    {
        copyTree(sourceDir() + "/resources/demo", "nameless");
        std::filesystem::permissions("nameless/meta.properties", std::filesystem::perms::none);
        QVERIFY(mentions(stepsOf("nameless").dump(), "Make meta.properties readable"));
        std::filesystem::remove("nameless/meta.properties");
        QVERIFY(mentions(stepsOf("nameless").dump(), "random-uuid"));
    }

    void anEmptyTransactionLogOfZooKeeperIsMovedAway()
    {
        copyTree(endsCase("zookeeper-after-full-disk"), "full");
        QVERIFY(mentions(stepsOf("full/data full/zookeeper.log").dump(), "fewer than 16 bytes"));

        // The start waits for these words, and the old failure stays in the log.
        const std::string preview = run("preview full/data full/server.log").out;
        QVERIFY2(mentions(preview, "Its own files will load"), preview.c_str());
    }

    void oneRequestBringsAllThatTheProofNeeds()
    {
        const std::string report = run("report -o - " + endsCase("healthy-collector-only") + "/a1.tgz").out;
        QVERIFY2(mentions(report, "sh -s -- -m ") && mentions(report, " prices-0 < seglens-collect"), report.c_str());

        writeFile("error.txt", ofText("java.io.IOException: Too many open files\n"));
        const std::string archive = fixture("ticket/gap-dropped") + "/gap-dropped/1.tgz";
        const Json requests = run("check --json " + archive + " error.txt").json().at("requests");
        QVERIFY2(mentions(requests.dump(), "orders-1/00000000000000000479.log"), requests.dump().c_str());
    }

    // Each of these forms was run with the tools of that version, and against a listener with SASL.
    void kafkasToolsFitTheCluster()
    {
        const auto fitted = [](const char* pattern, const core::ClusterAccess& access) {
            return core::render(core::withAccess(core::withAccess(core::Command(pattern), access), access));
        };
        const char* const configs = "kafka-configs.sh --bootstrap-server HOST:PORT --describe --all";
        QCOMPARE(fitted(configs, {.release = {2, 5, 1}}), configs);
        QCOMPARE(fitted(configs, {.release = {2, 4, 1}, .isSecured = true, .zooKeeper = "zk:2181"}),
                 "kafka-configs.sh --zookeeper zk:2181 --describe");
        QCOMPARE(fitted("kafka-topics.sh --bootstrap-server HOST:PORT", {.release = {1, 1, 1}}),
                 "kafka-topics.sh --zookeeper ZOOKEEPER_CONNECT");
        QCOMPARE(fitted("kafka-cluster.sh unregister --bootstrap-server HOST:PORT --id 9", {.isSecured = true}),
                 "kafka-cluster.sh unregister --bootstrap-server HOST:PORT --config CLIENT_PROPERTIES --id 9");

        copyTree(endsCase("rm-star-log") + "/data", "secured");
        writeFile("secured.properties", ofText("broker.id=0\nlog.dirs=/data\nadvertised.listeners=inside://kafka:9093\n"
                                               "listener.security.protocol.map=INSIDE:SASL_SSL\n"));
        QVERIFY(mentions(stepsOf("secured secured.properties").dump(), "--command-config CLIENT_PROPERTIES --group"));
    }

    void aTruncationAtACorruptBatchNamesTheSmallerLoss()
    {
        copyTree(fixture("ticket/zero-page") + "/zero-page/dmg", "zeroed");
        const std::string plan = run("truncate zeroed/payments-0 --to-offset 14235 --dry-run").out;
        QVERIFY2(mentions(plan, "loses at most 45 records"), plan.c_str()); // offsets 14235 to 14279
        QVERIFY(!mentions(run("truncate " + sourceDir() + "/resources/demo/orders-0 --to-offset 3000 --dry-run").out,
                          "seglens repair"));
    }
};

QTEST_GUILESS_MAIN(TestOnlyReplica)
#include "tst_only_replica.moc"
