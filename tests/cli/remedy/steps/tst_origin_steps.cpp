// The steps for the brokers' hosts. A folder stands for each host. The collector packs it, and a shell runs the
// commands of the answer on it as they are printed, with a stand-in for sudo.

#include <QProcess>
#include <QTest>

#include <fmt/format.h>

#include "core/base/shell_word.h"
#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"
#include "tests/support/damage.h"
#include "tests/support/paths.h"

namespace fs = std::filesystem;

class TestOriginSteps : public QObject {
    Q_OBJECT

    using Json = test::Json;

    static constexpr const char* kHostileName = "it's $(touch injected) `touch injected`; \"a\" && b";

    /// Write a report on the host, and follow that.
    static constexpr const char* kRequest = "check advice";
    static constexpr const char* kAllOfZeroPage =
        "payments-0 payments-1 my-topic-0 txn-0 codecs-0 __consumer_offsets-0 __transaction_state-0";

    std::unique_ptr<test::StepBench> bench_;

    static bool contains(const std::string& text, const std::string& part)
    {
        return text.find(part) != std::string::npos;
    }

    static std::string fileText(const std::string& path) { return std::string(test::asText(test::readFile(path))); }

    static int shell(const std::string& command)
    {
        QProcess process;
        const std::string script =
            R"(export TMPDIR="$PWD/tmp"; sudo() { shift 2; "$@"; }; ssh() { eval "$2"; }; )" + command;
        process.start(QStringLiteral("sh"), {QStringLiteral("-c"), QString::fromStdString(script)});
        process.waitForFinished(-1);
        return process.exitCode();
    }

    /// Makes HOST/data and HOST/server.properties, and puts the program where the steps want it.
    static void setUpHost(const std::string& host, const std::string& logDir, int node = 1)
    {
        fs::create_directories(host + "/seglens");
        fs::create_symlink(test::buildDir() + "/bin/seglens", host + "/seglens/seglens");
        test::copyTree(logDir, host + "/data");
        test::writeFile(host + "/server.properties",
                        test::ofText(fmt::format("process.roles=broker,controller\nnode.id={}\nlog.dirs={}/data\n",
                                                 node, fs::absolute(host).string())));
    }

    static void setUpZeroPage(const std::string& host)
    {
        setUpHost(host, test::fixture("ticket/zero-page") + "/zero-page/dmg");
    }

    static void setUpHealthyHost()
    {
        setUpHost("host", test::fixture("ticket/moved-and-kept-files") + "/moved-and-kept-files/before");
    }

    static void collect(const std::string& host, const std::string& options, const std::string& partitions)
    {
        QCOMPARE(shell(fmt::format("sh seglens-collect {} {} - {}", options,
                                   core::shellWord(host + "/server.properties"), partitions)),
                 0);
    }

    static Json stepsOf(const std::string& paths)
    {
        return test::StepBench::run("check --json " + paths).json().at("steps");
    }

    static std::string reportOn(const std::string& paths) { return test::StepBench::run("report -o - " + paths).out; }

    static std::string commandsOf(const Json& steps)
    {
        std::string commands;
        for (const Json& step : steps) {
            commands += step.at("command").is_null() ? "" : step.at("command").get<std::string>() + '\n';
        }
        return commands;
    }

    static int runStep(const Json& step)
    {
        // Kafka's tools need a running cluster.
        const std::string command = step.at("command").is_null() ? "" : step.at("command");
        if (command.empty() || command.starts_with("kafka-")) {
            return 0;
        }
        return shell(command + (contains(command, " repair ") ? " --yes" : ""));
    }

    /// Returns the commands that fail. An export of corrupt records says by its exit code that they are.
    static std::string follow(const Json& steps)
    {
        std::string failed;
        for (const Json& step : steps) {
            if (runStep(step) != 0 && step.at("kind") != "export") {
                failed += step.at("command").get<std::string>();
            }
        }
        return failed;
    }

    static bool startsAny(const Json& steps)
    {
        return std::ranges::any_of(steps, [](const Json& step) { return step.at("startsBroker") == true; });
    }

    static void zero(const std::string& file, std::size_t from, std::size_t bytes)
    {
        test::ByteVector content = test::readFile(file);
        test::zeroRange(content, from, bytes);
        test::writeFile(file, content);
    }

private Q_SLOTS:
    void init()
    {
        bench_ = std::make_unique<test::StepBench>();
        fs::create_directory("tmp");
        fs::copy(test::sourceDir() + "/packaging/seglens-collect", "seglens-collect");
    }

    void cleanup() { bench_.reset(); }

    // The zeroed page hits three batches of 15 records from offset 14,235 on, and destroys 23 of them.
    void aZeroedPageIsRepairedInAHostilePath()
    {
        setUpZeroPage(kHostileName);
        collect(kHostileName, "-m -o first.tgz", kAllOfZeroPage);
        const Json steps = stepsOf("first.tgz");
        QCOMPARE(test::stepKinds(steps), "stop export repair repair start check");
        QCOMPARE(steps[2]["endsOutage"], true);
        QVERIFY(contains(steps[3]["command"], "--partition payments-0 --accept-loss --only-offsets 14235-14279"));
        QVERIFY(contains(steps[4]["text"], "If that says"));
        QVERIFY(!contains(commandsOf(steps), "first.tgz"));

        QCOMPARE(follow(steps), "");
        QVERIFY(!fs::exists("injected"));
        QCOMPARE(shell("test $(grep -c '\"offset\":142' payments-0-14235.jsonl) = 22"), 0);
        QVERIFY(contains(steps[1]["text"], "warning"));
        QVERIFY2(contains(fileText("report.md"), "is repaired. 45 records are permanently lost."),
                 fileText("report.md").c_str());

        collect(kHostileName, "-m -j " + core::shellWord(fs::absolute(kHostileName) / "seglens/backup"), "payments-0");
        QCOMPARE(test::StepBench::run("check tmp").exitCode, 0);
        QVERIFY(contains(
            reportOn("tmp"),
            "45 records are permanently lost.** No problems found in the partitions that were read (payments-0)."));
        QVERIFY(contains(test::StepBench::run("check tmp").out, "in the partitions that were read (payments-0)."));
    }

    void soundPartitionsAreNamedWithTheLimitsOfTheCheck()
    {
        setUpHealthyHost();
        collect("host", "-o sound.tgz", "tx-0");
        const std::string answer = test::StepBench::run("check sound.tgz").out;
        QVERIFY2(contains(answer, "were read (tx-0).") && contains(answer, "were not compared"), answer.c_str());
        QVERIFY(contains(test::StepBench::run("check --json sound.tgz").out, "Data loss cannot be ruled out."));
    }

    void aCrashedBrokerIsNotStartedOnUnreadFiles()
    {
        setUpHealthyHost();
        QCOMPARE(shell("cd host/data && rm .kafka_cleanshutdown && cp -a tx-0 tx-0.bak && "
                       ": >recovery-point-offset-checkpoint"),
                 0);
        collect("host", "-m -o first.tgz", "");
        const Json steps = stepsOf("first.tgz --source crashed");
        QVERIFY2(test::stepKinds(steps).find(" check ") != std::string::npos && !startsAny(steps),
                 steps.dump().c_str());

        QCOMPARE(follow(steps), "");
        QVERIFY(!fs::exists("host/data/tx-0.bak"));
        QVERIFY2(contains(fileText("report.md"), "can be started"), fileText("report.md").c_str());
    }

    void filesAreNotGivenBackToRoot()
    {
        setUpHealthyHost();
        if (shell("chown 54321 host/data") != 0) {
            QSKIP("only root can give files away");
        }
        collect("host", "-m -o first.tgz", "tx-0");
        QCOMPARE(shell("mkdir sent && tar -xf first.tgz -C sent"), 0);

        const std::string commands = commandsOf(stepsOf("sent"));
        QVERIFY2(contains(commands, "chown -RH -- KAFKA_USER "), commands.c_str());
    }

    void newDamageMakesTheRepairRefuse()
    {
        setUpZeroPage("host");
        collect("host", "-m -o first.tgz", "payments-0");
        const Json steps = stepsOf("first.tgz");
        zero("host/data/payments-0/00000000000000000000.log", 70, 30);
        QCOMPARE(runStep(steps.at(3)), 4);
    }

    // Without the metadata log, nothing shows that no other replica has the records.
    void tooFewFilesGetOneRequest_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<QString>("sent");
        QTest::newRow("no metadata log") << QString() << QStringLiteral("payments-0");
        QTest::newRow("one segment") << QStringLiteral("-m") << QStringLiteral("payments-0/00000000000000011940.log");
    }

    void tooFewFilesGetOneRequest()
    {
        QFETCH(QString, options);
        QFETCH(QString, sent);
        setUpZeroPage("host");
        collect("host", options.toStdString() + " -o first.tgz", sent.toStdString());
        const Json steps = stepsOf("first.tgz");
        QVERIFY(test::stepKinds(steps).ends_with(kRequest));
        QVERIFY2(!contains(commandsOf(steps), "--accept-loss") && !startsAny(steps), steps.dump().c_str());

        QCOMPARE(follow(steps), "");
        QVERIFY2(contains(fileText("report.md"), "--only-offsets 14235-14279"), fileText("report.md").c_str());
    }

    void theCollectorIsNamedOnceBelowTheSteps()
    {
        const std::string ticket = test::fixture("ticket/no-request") + "/no-request/";
        const std::string paths = ticket + "first.tgz " + ticket + "pasted.txt";
        const Json steps = stepsOf(paths);
        QCOMPARE(test::stepKinds(steps), kRequest);
        QVERIFY(!contains(commandsOf(steps), "seglens-collect"));

        for (const std::string& answer : {test::StepBench::run("check " + paths).out, reportOn(paths)}) {
            const std::size_t call = answer.find(" payments-0 < seglens-collect");
            QVERIFY2(call != std::string::npos && call > answer.find("Follow the steps of that"), answer.c_str());
            QCOMPARE(answer.find("seglens-collect"), answer.rfind("seglens-collect"));
            QVERIFY(contains(answer, steps.at(0).at("command")));
        }
    }

    // The file is sparse, and only its size is sent.
    void aLargeStoppedBrokerIsCheckedOnlyForItsStartup()
    {
        const std::string segment = "host/data/tx-0/00000000000000000000.log";
        setUpHealthyHost();
        QCOMPARE(shell("cd host/data && rm .kafka_cleanshutdown && printf abc >> cut-0/00000000000000000000.index"), 0);
        const std::uintmax_t size = fs::file_size(segment);
        for (const std::uintmax_t gibibytes : {99U, 101U}) {
            fs::resize_file(segment, gibibytes << 30);
            collect("host", fmt::format("-m -o {}.tgz", gibibytes), "");
        }
        fs::resize_file(segment, size);
        QVERIFY(!contains(commandsOf(stepsOf("99.tgz --source crashed")), "glance"));

        const Json steps = stepsOf("101.tgz --source crashed");
        QVERIFY2(contains(commandsOf(steps), "--depth glance --also-read cut-0"), steps.dump().c_str());
        follow(steps);
        QVERIFY2(contains(fileText("report.md"), " cut-0 "), fileText("report.md").c_str());
    }

    void aListedSegmentWithoutIndexIsAskedFor()
    {
        const std::string index = "cut-0/00000000000000000000.index";
        setUpHealthyHost();
        collect("host", "-o sound.tgz", "");
        QCOMPARE(shell("mkdir sent && tar -xf sound.tgz -C sent --exclude " + index), 0);
        QVERIFY(!contains(reportOn("sent"), "no .index file"));
        QVERIFY(contains(reportOn("sound.tgz"), "**Not fully checked"));

        QVERIFY(fs::remove("host/data/" + index));
        collect("host", "-o first.tgz", "tx-0");
        const std::string report = reportOn("first.tgz");
        QVERIFY2(contains(report, "no .index file") && contains(report, " cut-0 <"), report.c_str());
        QVERIFY(contains(report, "**Not fully checked"));
        QVERIFY(contains(report, "send us its archive") && !contains(report, "Ask for"));

        QCOMPARE(shell("mkdir live && tar -xf first.tgz -C live --exclude .kafka_cleanshutdown && "
                       "sed -i 's/^broker: .*/broker: running/' live/manifest.txt"),
                 0);
        const std::string ofLiveCopy = reportOn("live");
        QVERIFY2(contains(ofLiveCopy, "while running") && !contains(ofLiveCopy, "no .index file"), ofLiveCopy.c_str());
    }

    void aRunningBrokerDiscardsOnlyAfterACrash()
    {
        QCOMPARE(shell("tar -xf " + core::shellWord(test::sourceDir() + "/resources/cases/ticket.tar.zst")), 0);
        QVERIFY(contains(test::StepBench::run("check ticket/second.tgz").out,
                         "After a crash, log recovery can discard 1,640"));
        QVERIFY(contains(test::StepBench::run("check ticket/second.tgz --source crashed").out,
                         "The next startup discards 1,640"));
    }

    // The metadata log must be copied between hosts, so these steps are for the files at hand.
    void stepsForTheFilesAtHandAcceptNoUnboundedLoss()
    {
        test::copyTree(test::fixture("ticket/controllers-from-snapshot"), "sent");
        QCOMPARE(shell("find sent -path '*/orders-0/00000000000000000000.log' -delete"), 0);
        const std::string report = reportOn("sent");
        QVERIFY2(contains(report, "only this copy") && !contains(report, "--accept-loss"), report.c_str());
    }

    void recordsTravelAsAnArchive()
    {
        for (const int node : {1, 2, 3}) {
            const std::string host = fmt::format("kafka-{}", node);
            setUpHost(host, test::sourceDir() + "/resources/demo-cluster/" + host, node);
        }
        const std::string segment = "kafka-2/data/orders-1/00000000000000000000.log";
        const std::string intact = fileText(segment);
        QCOMPARE(test::StepBench::run("repair kafka-1/data kafka-2/data kafka-3/data --lossless --yes").exitCode, 0);
        fs::remove_all("state");
        zero(segment, 70, 30);

        // --replica takes one log dir, although the broker has two.
        QCOMPARE(shell("cd kafka-2 && mkdir more && grep -v ^directory.id data/meta.properties > more/meta.properties "
                       "&& echo log.dirs=$PWD/data,$PWD/more >> server.properties"),
                 0);
        for (const int node : {1, 2, 3}) {
            collect(fmt::format("kafka-{}", node), fmt::format("-m -o {}.tgz", node), "orders-1");
        }

        // Without the other replicas' files, the steps only ask for them.
        const Json request = stepsOf("2.tgz --source crashed");
        QCOMPARE(test::stepKinds(request), "hold check check advice");
        QVERIFY2(contains(request[1].dump(), "any other node") && contains(request[2]["command"], " --from "),
                 request.dump().c_str());

        for (const Json& step : stepsOf("1.tgz 2.tgz 3.tgz --source crashed")) {
            if (step["kind"] == "repair") {
                QVERIFY(contains(step["host"], "broker 2") && !contains(step["command"], "kafka-1/"));
            }
            QVERIFY(step["kind"] == "check" || runStep(step) == 0);
        }
        QVERIFY(fileText(segment) == intact);
    }

    // Broker 2 has deleted the offsets 0 to 839 too early, and its own files look like ordinary retention.
    void aLossThatOnlyAComparisonShowsIsRestored()
    {
        for (const int node : {1, 2, 3}) {
            const std::string host = fmt::format("kafka-{}", node);
            setUpHost(host, test::fixture("ticket/outdated-replica-kraft") + "/outdated-replica-kraft/" + host, node);
            collect(host, fmt::format("-m -o {}.tgz", node), "ret-0 ret-1 plain-0");
        }
        const std::string segment = "/data/ret-0/00000000000000000000.log";
        QVERIFY(!fs::exists("kafka-2" + segment));

        for (const Json& step : stepsOf("1.tgz 2.tgz 3.tgz --source crashed")) {
            QVERIFY(step["startsBroker"] == false || contains(step["text"], "can be started"));
            QVERIFY(step["kind"] == "check" || runStep(step) == 0);
        }
        QVERIFY(fileText("kafka-2" + segment).starts_with(fileText("kafka-1" + segment)));
    }

    void onlySmallFilesAreRepairedWithoutRecords_data()
    {
        QTest::addColumn<QString>("file");
        QTest::addColumn<bool>("isRepaired");
        QTest::newRow("index") << QStringLiteral("cut-0/00000000000000000000.index") << false;
        QTest::newRow("high watermarks") << QStringLiteral("replication-offset-checkpoint") << true;
        QTest::newRow("cleaner") << QStringLiteral("cleaner-offset-checkpoint") << true;
    }

    void onlySmallFilesAreRepairedWithoutRecords()
    {
        QFETCH(QString, file);
        QFETCH(bool, isRepaired);
        const std::string path = "host/data/" + file.toStdString();
        setUpHealthyHost();
        test::writeFile(path, test::ofText("x\n"));
        collect("host", "-m -o first.tgz", "");

        const Json steps = stepsOf("first.tgz");
        QVERIFY2(!startsAny(steps), steps.dump().c_str());
        QCOMPARE(follow(steps), "");
        QCOMPARE(!fs::exists(path) || fileText(path) != "x\n", isRepaired);
    }

    void anAdoptionGetsThePathsOfItsHost()
    {
        setUpHost("host", test::fixture("ticket/only-voter-metadata-gap") + "/only-voter-metadata-gap/data");
        const std::string host = fs::absolute("host");
        const std::string report = reportOn("host/data host/server.properties");
        QVERIFY2(contains(report, fmt::format("{0}/data --adopt {0}/data-old", host)) &&
                     contains(report, fmt::format("--config {}/server.properties", host)),
                 report.c_str());
    }

    void aReleasedArchiveTellsItsOrigin()
    {
        const Json steps = stepsOf(test::fixture("ticket/no-way-back") + "/no-way-back/first.tgz");
        QCOMPARE(test::stepKinds(steps), std::string("stop repair ") + kRequest);
        QCOMPARE(steps[1]["host"], "vm");
        QVERIFY(contains(steps[1]["command"], " repair /var/lib/kafka/data "));
        QVERIFY(contains(steps[2]["command"], " SETTINGS ") && contains(steps[2]["command"], " /var/log/kafka ") &&
                contains(steps[2]["setUp"].dump(), "SETTINGS is"));
    }

    void metaPropertiesGetsTheIdsFromTheServerLog()
    {
        const Json steps = stepsOf(test::fixture("ticket/meta-empty") + "/meta-empty/first.tgz");
        QCOMPARE(test::stepKinds(steps), std::string("stop advice ") + kRequest);
        QVERIFY(contains(steps[1]["command"],
                         "version=1 node.id=1 cluster.id=q1Sh-9_ISia_zwGINzRvyQ directory.id=fGccjw-XA-iUu4K2GD4S7g > "
                         "/var/lib/kafka/data/meta.properties"));
    }

    void metaPropertiesInAClusterIsCheckedBeforeTheStart()
    {
        const std::string cluster = test::sourceDir() + "/resources/demo-cluster/";
        const std::string file = core::shellWord(std::string(kHostileName) + "/data/meta.properties");
        setUpHost("one", cluster + "kafka-1", 1);
        setUpHost(kHostileName, cluster + "kafka-3", 3);
        QCOMPARE(shell(fmt::format("grep -v '^#' {0} | sort > expected && : > {0}", file)), 0);
        collect("one", "-m -o 1.tgz", "");
        collect(kHostileName, "-o 3.tgz", "");

        // The copy has a hostile name too.
        QCOMPARE(shell("mkdir -p \"sent/a'b && c\" && tar -xf 3.tgz -C sent/a*"), 0);
        for (const Json& step : stepsOf("1.tgz sent --source crashed")) {
            QCOMPARE(step["startsBroker"], false);
            QVERIFY(step["kind"] == "check" || runStep(step) == 0);
        }
        QCOMPARE(shell(fmt::format("sort {} | cmp - expected", file)), 0);
        QVERIFY(!fs::exists("injected"));
    }

    void aNodeThatNeverRanGetsTheFormatCommand()
    {
        fs::create_directories("host/data");
        const auto commandsWith = [](const std::string& quorum) {
            test::writeFile("host/server.properties",
                            test::ofText("log.dirs=/srv/data\nnode.id=1\nprocess.roles=controller\n"
                                         "listeners=CONTROLLER://a:9093\ncontroller.quorum.bootstrap.servers=" +
                                         quorum + '\n'));
            return commandsOf(stepsOf("host"));
        };
        QVERIFY(contains(commandsWith("a:9093"), "random-uuid)\" --config SERVER_PROPERTIES --standalone"));
        QVERIFY(contains(commandsWith("b:9093"), "CLUSTER_ID --config SERVER_PROPERTIES --no-initial-controllers"));
    }

    void aHostileManifestStaysText()
    {
        setUpHealthyHost();
        test::writeFile("host/data/replication-offset-checkpoint", test::ofText("x\n"));
        collect("host", "-o first.tgz", "");
        QCOMPARE(
            shell("mkdir sent && tar -xf first.tgz -C sent && sed -i -E '/^(host|user|settings):/d' sent/manifest.txt"),
            0);
        const std::string lines =
            fmt::format("host: \x1b[2J{0}\nuser: {0}\nsettings: /\x1b'; touch injected #\nlogs: /{0}\n", kHostileName);
        test::writeFile("sent/manifest.txt", test::ofText(fileText("sent/manifest.txt") + lines));

        const std::string answer = test::StepBench::run("check sent").out;
        QVERIFY2(contains(answer, "\\x1b[2J") && answer.find('\x1b') == std::string::npos, answer.c_str());
        follow(stepsOf("sent"));
        QVERIFY(fs::exists("report.md"));
        QCOMPARE(shell("test -z \"$(find . -name injected)\""), 0);
    }

    void aMereCopyKeepsItsCommandsAndSaysSo()
    {
        setUpHost("host", test::sourceDir() + "/resources/demo");
        test::copyTree("host/data", "copy");
        const std::string ofCopy = test::StepBench::run("check copy host/server.properties").out;
        QVERIFY2(contains(ofCopy, "seglens repair copy") && contains(ofCopy, "change only this copy"), ofCopy.c_str());
        QVERIFY(!contains(test::StepBench::run("check host/data host/server.properties").out, "change only this copy"));
    }
};

QTEST_GUILESS_MAIN(TestOriginSteps)
#include "tst_origin_steps.moc"
