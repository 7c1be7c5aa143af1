// What was not compared is unknown: no leftover or renamed file hides a replica, and no loss is accepted while
// something that was not compared may have the records. A step that accepts a loss reaches only its own partitions.

#include <QTest>

#include <filesystem>

#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"
#include "tests/cli/log_bytes.h"
#include "tests/support/damage.h"
#include "tests/support/paths.h"

namespace fs = std::filesystem;

class TestUncompared : public QObject {
    Q_OBJECT

    static constexpr const char* kFirstLog = "/00000000000000000000.log";

    std::unique_ptr<test::StepBench> bench_;

    static void unpack(const std::string& name)
    {
        test::copyTree(test::fixture("ticket/" + name) + '/' + name, "case");
    }
    static test::CliRun run(const std::string& line) { return test::StepBench::run(line); }
    static test::CheckAnswer check(const std::string& paths) { return test::CheckAnswer(run("check --json " + paths)); }

    static std::string commandsOf(const test::CheckAnswer& answer)
    {
        std::string commands;
        for (const test::Json& step : answer.steps()) {
            if (step.at("kind") == "repair" || step.at("kind") == "fetch") {
                commands += step.at("command").get<std::string>() + "\n";
            }
        }
        return commands;
    }

    /// Follows the steps for the whole case, and returns what is wrong with them or with their result.
    static std::string recoverWithoutLoss()
    {
        const test::CheckAnswer before = check("case");
        if (test::mentions(commandsOf(before), "--accept-loss")) {
            return commandsOf(before);
        }
        const std::string failures = test::StepBench::followRepairs(before.steps());
        return test::StepBench::problems("case").empty() ? failures : failures + run("check case").out;
    }

private Q_SLOTS:
    void init() { bench_ = std::make_unique<test::StepBench>(); }
    void cleanup() { bench_.reset(); }

    void acceptedLossReachesOnlyTheUnreplicatedPartition()
    {
        unpack("accept-loss-reaches-replicated");
        const std::string replicated = test::logBytesOf("case/kafka-1/d1/pair-1");

        const test::CheckAnswer answer = check("case/kafka-1");
        const std::string commands = commandsOf(answer);
        QVERIFY2(test::mentions(commands, "--partition solo-0 --accept-loss --only-offsets "), commands.c_str());
        QVERIFY2(test::mentions(commands, "case/kafka-1/d1/pair-1 --replica COPY\n"), commands.c_str());

        QCOMPARE(test::StepBench::followRepairs(answer.steps()), "");
        QVERIFY(test::logBytesOf("case/kafka-1/d1/pair-1") == replicated);
        QCOMPARE(test::logBytesOf("case/kafka-1/d1/solo-0").size(), 8538U); // without its torn batch
    }

    void oneIncidentAcceptsNoLossInItsReplicatedPartition()
    {
        unpack("swap-hides-intact-replica");
        for (const char* const replica : {"case/kafka-1/d1/solo-0", "case/kafka-1/d2/pair-0"}) {
            fs::resize_file(std::string(replica) + kFirstLog, 4234); // at the end of a batch
        }
        const test::Json listed = check("case/kafka-1").steps();
        for (const test::Json& step : listed) {
            const std::string command = step.at("command").dump();
            QVERIFY2(!test::mentions(command, "--accept-loss") || !test::mentions(command, "pair-0"), command.c_str());
        }
        const std::string steps = listed.dump();
        QVERIFY2(test::mentions(steps, "case/kafka-1/d2/pair-0 --replica COPY"), steps.c_str());

        QCOMPARE(run("repair case/kafka-1/d2/pair-0 --replica case/kafka-2/d1/pair-0 --yes").exitCode, 0);
        QVERIFY(test::mentions(check("case/kafka-1").steps().dump(), "--partition solo-0 --accept-loss"));
    }

    void anInterruptedSwapHidesNoReplica_data()
    {
        QTest::addColumn<bool>("hasOriginal");
        QTest::addColumn<bool>("isAlsoOnDamagedReplica");
        QTest::newRow("beside the original") << true << false;
        QTest::newRow("the original is deleted") << false << false;
        QTest::newRow("on both replicas") << true << true;
    }

    void anInterruptedSwapHidesNoReplica()
    {
        QFETCH(bool, hasOriginal);
        QFETCH(bool, isAlsoOnDamagedReplica);
        unpack("swap-hides-intact-replica");
        const std::string intact = std::string("case/kafka-1/d1/pair-1") + kFirstLog;
        const std::string damaged = std::string("case/kafka-2/d2/pair-1") + kFirstLog;
        const std::string batches = test::logBytesOf("case/kafka-1/d1/pair-1");
        if (!hasOriginal) {
            for (const char* const suffix : {".log", ".index", ".timeindex"}) {
                const fs::path file = fs::path(intact).replace_extension(suffix);
                fs::rename(file, file.string() + ".deleted");
            }
        }
        if (isAlsoOnDamagedReplica) {
            fs::copy(damaged, damaged + ".swap");
            fs::resize_file(damaged + ".swap", 4234); // its whole batches
        }

        QCOMPARE(check("case").loss().at("missing"), 0);
        QCOMPARE(recoverWithoutLoss(), "");
        QVERIFY(test::logBytesOf("case/kafka-2/d2/pair-1") == batches);
        QVERIFY(!fs::exists(damaged + ".swap"));
    }

    void aReplicaThatIsNewToItsLogDirGetsAHighWatermark()
    {
        unpack("swap-hides-intact-replica");
        fs::remove_all("case/kafka-1/d2/pair-0");
        for (const char* const file : {"replication-offset-checkpoint", "recovery-point-offset-checkpoint"}) {
            test::writeFile(std::string("case/kafka-1/d2/") + file, test::ofText("0\n2\nidle 0 0\nsolo 1 200\n"));
        }
        QCOMPARE(run("repair case --lossless --yes").exitCode, 0);
        QVERIFY2(test::StepBench::problems("case").empty(), run("check case").out.c_str());
    }

    void aCleanedFileBlocksNoRestore()
    {
        unpack("cleaned-blocks-restore");
        QCOMPARE(recoverWithoutLoss(), "");
        const std::string active = "/comp-0/00000000000000001140.log";
        QCOMPARE(run("records case/kafka-3/comp-0 --from 1140 --jsonl").jsonLines().size(),
                 run("records case/kafka-1/comp-0 --from 1140 --jsonl").jsonLines().size());
        QVERIFY(test::readFile("case/kafka-3" + active) == test::readFile("case/kafka-1" + active));
    }

    void aRenamedSegmentIsCompared_data()
    {
        QTest::addColumn<QString>("options");
        QTest::newRow("steps") << QString();
        QTest::newRow("plain repair") << QStringLiteral("--yes");
        QTest::newRow("accepted loss") << QStringLiteral("--yes --accept-loss");
    }

    void aRenamedSegmentIsCompared()
    {
        QFETCH(QString, options);
        unpack("renamed-called-lost");
        const std::string batches =
            test::asText(test::readFile(std::string("case/kafka-2/d2/pair-1") + kFirstLog + ".bak"));
        QCOMPARE(check("case").loss().at("missing"), 0);
        QVERIFY(!test::mentions(run("check case").out, "lost: 0"));

        if (!options.isEmpty()) {
            QCOMPARE(run("repair case " + options.toStdString()).exitCode, 0);
        }
        QCOMPARE(recoverWithoutLoss(), "");
        QVERIFY(test::logBytesOf("case/kafka-1/d1/pair-1") == batches);
        QVERIFY(test::logBytesOf("case/kafka-2/d2/pair-1") == batches);
    }

    void aFileBesideTheLogIsTriedBeforeALossIsAccepted_data()
    {
        QTest::addColumn<QString>("suffix");
        for (const char* const suffix : {".bak", ".deleted", ".cleaned"}) {
            QTest::newRow(suffix) << QString::fromLatin1(suffix);
        }
    }

    void aFileBesideTheLogIsTriedBeforeALossIsAccepted()
    {
        QFETCH(QString, suffix);
        unpack("swap-hides-intact-replica");
        const std::string log = std::string("case/kafka-1/d1/solo-0") + kFirstLog;
        const std::string batches = test::logBytesOf("case/kafka-1/d1/solo-0");
        fs::copy(log, log + suffix.toStdString());
        fs::resize_file(log, 4752);

        QVERIFY(run("repair case --partition solo-0 --accept-loss --yes").exitCode != 0);
        QCOMPARE(fs::file_size(log), 4752U);
        QCOMPARE(recoverWithoutLoss(), "");
        QVERIFY(test::logBytesOf("case/kafka-1/d1/solo-0") == batches);
    }

    void anEmptiedSegmentMakesTheAnswerAskForARotatedCopy()
    {
        test::copyTree(test::sourceDir() + "/resources/demo", "case");
        const std::string dir = "case/orders-0";
        const std::string batches = test::logBytesOf(dir);
        fs::copy(dir + kFirstLog, "rotated");
        fs::resize_file(dir + kFirstLog, 0);
        const std::string answer = run("check case").out;
        QVERIFY2(test::mentions(answer, "Look for a rotated copy"), answer.c_str());

        fs::rename("rotated", dir + kFirstLog + ".1");
        QCOMPARE(recoverWithoutLoss(), "");
        QVERIFY(test::logBytesOf(dir) == batches);
    }

    void aRotatedCopyInASubfolderIsTriedBeforeALossIsAccepted()
    {
        // With `olddir old`, logrotate puts its copies there.
        unpack("swap-hides-intact-replica");
        const std::string dir = "case/kafka-1/d1/solo-0";
        const std::string batches = test::logBytesOf(dir);
        fs::create_directory(dir + "/old");
        fs::copy(dir + kFirstLog, dir + "/old" + kFirstLog + ".1");
        QCOMPARE(std::system(("gzip " + dir + "/old/*").c_str()), 0);
        fs::resize_file(dir + kFirstLog, 0);

        const test::CliRun refused = run("repair case --partition solo-0 --accept-loss --yes");
        QVERIFY2(refused.exitCode != 0 && test::mentions(refused.out + refused.err, "old/0000"), refused.out.c_str());
        QCOMPARE(fs::file_size(dir + kFirstLog), 0U);

        const test::Json steps = check("case").steps();
        const auto moves = [](const test::Json& step) { return test::mentions(step.at("command").dump(), "mv -n "); };
        const auto move = std::find_if(steps.begin(), steps.end(), moves);
        QVERIFY2(move != steps.end(), steps.dump().c_str());
        QCOMPARE(std::system(move->at("command").get<std::string>().c_str()), 0);
        QCOMPARE(recoverWithoutLoss(), "");
        QVERIFY(test::logBytesOf(dir) == batches);
    }

    void aUselessCopyDoesNotExcuseAFileBesideTheLog()
    {
        unpack("accept-loss-reaches-replicated");
        const std::string log = std::string("case/kafka-1/d1/solo-0") + kFirstLog;
        const test::ByteVector saved = test::readFile(log);
        test::ByteVector corrupt = saved;
        corrupt.at(3500) ^= std::byte{0xff}; // in the batch of offsets 60 to 79
        test::writeFile(log, corrupt);
        test::copyTree("case/kafka-1/d1/solo-0", "copy");
        test::writeFile(log + ".bak", saved);

        const std::string repair = "repair case/kafka-1/d1/solo-0 --accept-loss --yes --replica copy";
        const test::CliRun refused = run(repair);
        QCOMPARE(refused.exitCode, 4);
        QVERIFY2(test::mentions(refused.err, ".log.bak"), refused.err.c_str());
        QVERIFY(test::readFile(log) == corrupt);

        QCOMPARE(run(repair + " --replica " + log + ".bak").exitCode, 0);
        QCOMPARE(test::readFile(log).at(3500), saved.at(3500));
    }

    void aPlanForOneSentSegmentAsksForThePartition()
    {
        const std::string segment = "orders-0/00000000000000001178.log";
        test::copyTree(test::sourceDir() + "/resources/demo", "data");
        test::ByteVector log = test::readFile("data/" + segment);
        test::flipBit(log, 100);
        test::writeFile("data/" + segment, log);
        test::writeFile("server.properties", test::ofText("log.dirs=" + fs::absolute("data").string() + "\n"));
        const std::string collect = "mkdir logs sent && sh '" + test::sourceDir() +
                                    "/packaging/seglens-collect' -o sent.tgz server.properties logs " + segment;
        QCOMPARE(std::system((collect + " >/dev/null 2>&1 && tar -xf sent.tgz -C sent").c_str()), 0);

        const test::CliRun plan = run("repair sent --lossless --restore-bits --dry-run");
        QVERIFY2(test::mentions(plan.out, "seglens-collect SETTINGS LOGS orders-0"), plan.out.c_str());
        QVERIFY2(!test::mentions(plan.out, "--accept-loss"), plan.out.c_str());
    }

    void aPartialCopyRestoresAllThatItHas()
    {
        unpack("partial-copy-accepts-loss"); // the copy lacks offsets 701 to 840, and the log has lost 560 to 899
        const test::CliRun plan = run("repair case/kafka-3/plain-1 --replica case/copy/plain-1 --yes");
        QCOMPARE(plan.exitCode, 0);
        QVERIFY2(test::mentions(plan.out, "560 to 700") && test::mentions(plan.out, "841 to 899"), plan.out.c_str());

        QVERIFY(test::logBytesOf("case/kafka-3/plain-1").ends_with(test::logBytesOf("case/copy/plain-1")));
        const test::Json loss = check("case/kafka-3").loss();
        QCOMPARE(loss.at("missing"), 140); // as proven as before
        QCOMPARE(loss.at("givenUp"), 0);
    }

    void aShortCopyAcceptsNoLostEnd()
    {
        unpack("partial-copy-accepts-loss");
        fs::remove("case/copy/plain-1/00000000000000000841.log");
        QCOMPARE(run("repair case/kafka-3/plain-1 --replica case/copy/plain-1 --yes").exitCode, 0);

        const test::Json loss = check("case/kafka-3").loss();
        QCOMPARE(loss.at("missing"), 199);
        QCOMPARE(loss.at("givenUp"), 0);
    }

    void theAdviceOnAnAdoptedLogStartKeepsDeletedRecordsDeleted()
    {
        unpack("advice-revives-deleted"); // offsets 0 to 99 were deleted, and the others have adopted 280
        const test::CliRun plan = run("repair case/kafka-3/plain-1 --replica case/kafka-2/plain-1 --lossless --yes");
        QCOMPARE(plan.exitCode, 0);
        QVERIFY2(test::mentions(plan.out, R"("plain 1 280" in this file to "plain 1 100")"), plan.out.c_str());

        for (const char* const broker : {"case/kafka-1", "case/kafka-2"}) {
            test::writeFile(std::string(broker) + "/log-start-offset-checkpoint", test::ofText("0\n1\nplain 1 100\n"));
        }
        QCOMPARE(check("case").loss().at("missing"), 0);
    }

    void anAcceptedLossDoesNotVouchForTheLogStartOfOtherBrokers()
    {
        unpack("advice-revives-deleted");
        const test::CliRun plan = run("repair case/kafka-2 case/kafka-3 --accept-loss --dry-run");
        QVERIFY2(test::mentions(plan.out, "\"plain 1 100\""), plan.out.c_str());
    }
};

QTEST_GUILESS_MAIN(TestUncompared)
#include "tst_uncompared.moc"
