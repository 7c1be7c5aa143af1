// packaging/seglens-collect: what it packs and withholds, and what `check` says about its archives. Each test runs with
// the system's shell and tools, and again with nothing but BusyBox.

#include <QProcess>
#include <QRegularExpression>
#include <QTest>
#include <QtEndian>

#include <fcntl.h>
#include <filesystem>
#include <fmt/format.h>
#include <set>
#include <unistd.h>

#include "core/case/sent_files/collector_manifest.h"
#include "core/case/settings/broker_settings.h"
#include "core/change/journal.h"
#include "core/io/syscalls.h"
#include "core/storage/settings/settings.h"
#include "tests/cli/check_answer.h"
#include "tests/cli/scratch_copy.h"
#include "tests/support/paths.h"
#include "tests/support/source_rules.h"
#include "tests/support/tools.h"

namespace fs = std::filesystem;

class TestCollector : public QObject {
    Q_OBJECT

    static constexpr const char* kLogLine = "[2026-01-05 15:06:29,524] INFO Kafka version: 4.4.0 (kafka.Kafka$)\n";

    struct ShellRun {
        int exitCode = 0;
        std::string output = {};
    };

    std::unique_ptr<QTemporaryDir> host_; // has data/, logs/ and server.properties
    std::string toolPath_;                // where the collector finds its programs

    static std::string script() { return test::sourceDir() + "/packaging/seglens-collect"; }
    static std::string textOf(const std::string& path) { return test::asText(test::readFile(path)); }

    std::string at(const std::string& name) const { return host_->path().toStdString() + "/" + name; }

    /// Returns where a file of the host is after extract().
    std::string received(const std::string& name) const { return at("got") + at(name); }

    void save(const std::string& name, const std::string& content) const
    {
        fs::create_directories(fs::path(at(name)).parent_path());
        test::writeFile(at(name), test::ofText(content));
    }

    ShellRun shell(const std::string& command) const
    {
        QProcess process;
        process.setWorkingDirectory(host_->path());
        process.setProcessChannelMode(QProcess::MergedChannels);
        process.start(QStringLiteral("sh"), {QStringLiteral("-c"), QString::fromStdString(command)});
        process.waitForFinished(-1);
        return {.exitCode = process.exitCode(), .output = process.readAll().toStdString()};
    }

    /// Writes sent.tgz, unless `options` names another archive.
    ShellRun collect(const std::string& options = {}, const std::string& partitions = {}) const
    {
        fs::remove(at("sent.tgz"));
        return shell(fmt::format("PATH='{}:{}'; sh '{}' -o sent.tgz {} server.properties logs {}", at("mocks"),
                                 toolPath_, script(), options, partitions));
    }

    /// Runs the script with exactly these arguments and redirections.
    ShellRun call(const std::string& arguments) const
    {
        return shell(
            fmt::format("PATH='{}:{}'; TMPDIR='{}' sh '{}' {}", at("mocks"), toolPath_, at(""), script(), arguments));
    }

    core::CollectorManifest extractedManifest() const
    {
        return core::parseCollectorManifest(textOf(at("got/manifest.txt"))).value();
    }

    /// Loses the offsets 554 to 1177 of orders-0, and has a repair accept that. Returns its exit code.
    int acceptLostSegment() const
    {
        shell("rm data/orders-0/*0554.log");
        return test::runCli({"repair", at("data"), "--accept-loss", "--yes", "--backup", at("backup")}).exitCode;
    }

    std::string journalOnHost() const { return core::changesOf(at("data"), at("backup")).at(0).journal; }

    bool extract() const { return shell("rm -rf got && mkdir got && tar -xzf sent.tgz -C got").exitCode == 0; }

    /// Makes the collector run `commands` whenever it calls `program`. They can call the real one as $real.
    void mock(const std::string& program, const std::string& commands) const
    {
        save("mocks/" + program, fmt::format("#!/bin/sh\nreal=$(PATH='{}'; command -v {})\ncd '{}'\n{}\n", toolPath_,
                                             program, at(""), commands));
        fs::permissions(at("mocks/" + program), fs::perms::owner_all);
    }

    /// Returns the exit code of `check` and the ids of the findings that are more than a note.
    std::string problems() const
    {
        const test::CliRun run = test::runCli({"check", at("sent.tgz"), "--json"});
        std::string all = std::to_string(run.exitCode);
        for (const test::Json& finding : run.json().value("findings", test::Json::array())) {
            if (finding["severity"] != "info") {
                all += " " + finding["id"].get<std::string>();
            }
        }
        return all;
    }

    std::string screen() const { return test::runCli({"check", at("sent.tgz")}).out; }
    test::CheckAnswer answer() const { return test::CheckAnswer(test::runCli({"check", at("sent.tgz"), "--json"})); }

    /// Tells whether Seglens does anything with this name in a broker's server.properties.
    static bool isReadFromBrokerSettings(const std::string& name)
    {
        // These are read outside the tables: to recognise the file, its placeholders, a dynamic quorum, and SASL or
        // TLS.
        const std::set<std::string> readElsewhere = {"zookeeper.connect", "config.providers",
                                                     "controller.quorum.bootstrap.servers",
                                                     "listener.security.protocol.map"};
        // The table of topic settings also has the broker's defaults for them, most of which begin with "log.".
        const bool isOfBroker = core::isBrokerSettingName(name) || name.starts_with("compression.") ||
                                name == "producer.id.expiration.ms" || name == "remote.log.storage.system.enable" ||
                                name == "confluent.tier.enable";
        const bool isMistake = !core::settingMeantBy(name).empty();
        return core::isUsedSetting(name) || (core::isSettingName(name) && isOfBroker) || isMistake ||
               readElsewhere.contains(name);
    }

private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<bool>("onlyBusyBox");
        QTest::newRow("system") << false;
        QTest::newRow("BusyBox") << true;
    }

    void init()
    {
        QFETCH_GLOBAL(bool, onlyBusyBox);
        host_ = std::make_unique<QTemporaryDir>();
        toolPath_ = qgetenv("PATH").toStdString();
        if (onlyBusyBox) {
            if (!test::isInstalled("busybox")) {
                QSKIP("busybox is not installed");
            }
            toolPath_ = at("busybox");
            QCOMPARE(shell("mkdir busybox && busybox --install -s busybox").exitCode, 0);
        }

        test::copyTree(test::sourceDir() + "/resources/demo", at("data"));
        save("server.properties", "log.dirs=" + at("data") + "\n");
        fs::create_directory(at("logs"));
    }

    void theManualsCallPassesOptionsOn()
    {
        for (const char* const page : {"getting-the-files.md", "getting-the-files.zh_CN.md"}) {
            const QString text = QString::fromStdString(textOf(test::sourceDir() + "/resources/docs/" + page));
            const QString call =
                QRegularExpression(QStringLiteral("sudo -u kafka (sh .*?) /etc/")).match(text).captured(1);
            fs::remove(at("sent.tgz"));
            const ShellRun run = shell(fmt::format("PATH='{}'; {} -m -o sent.tgz server.properties logs < '{}'",
                                                   toolPath_, call.toStdString(), script()));
            QVERIFY2(run.exitCode == 0 && test::mentions(run.output, "added: __cluster_metadata-0"),
                     run.output.c_str());
        }
    }

    void aFolderWithoutServerLogsGivesAWarning()
    {
        const std::string warning = "warning: No server log was found in " + at("logs");
        QVERIFY(test::mentions(collect().output, warning));
        save("logs/server.log", kLogLine);
        const std::string output = collect().output;
        QVERIFY(!test::mentions(output, warning));
        QVERIFY(test::mentions(output, "not filtered"));
    }

    void theManifestHasTheOrigin()
    {
        QCOMPARE(collect().exitCode, 0);
        QVERIFY(extract());
        const core::CollectorManifest manifest = extractedManifest();
        QCOMPARE(manifest.user + '\n', shell("id -un 2>/dev/null || id -u").output);
        QCOMPARE(manifest.settingsPath, at("server.properties"));
        QCOMPARE(manifest.logsPath, at("logs"));
        QCOMPARE(manifest.logDirs, std::vector{at("data")});

        const auto odd = core::parseCollectorManifest("seglens-collect: 1\nresolved: /a\nsettings: -m\nlog dir: b\n");
        QVERIFY(odd && odd->settingsPath.empty() && odd->logDirs.empty() && odd->resolvedLogDirs.empty());
    }

    void theManifestHasTheContainerAndKafkasTools()
    {
        qunsetenv("SEGLENS_CONTAINER");
        mock("kafka-topics", "");
        mock("readlink", R"(case $1 in /proc/*) echo 'pid:[4026532200]' ;; *) exec "$real" "$@" ;; esac)");
        for (const std::string firstProcess : {"java", "systemd"}) {
            mock("cat", R"([ "${1-}" = /proc/1/comm ] || exec "$real" "$@"; echo )" + firstProcess);
            QVERIFY(collect().exitCode == 0 && extract());
            QVERIFY(extractedManifest().inContainer == (firstProcess == "java"));
            QCOMPARE(extractedManifest().kafkaTopicsTool, at("mocks/kafka-topics"));
        }
    }

    void rootRecordsTheOwnerOfTheFiles()
    {
        if (shell("chown -R 54321 data/* && chown 0 data/meta.properties").exitCode != 0) {
            QSKIP("only root can give files away");
        }
        QVERIFY(test::mentions(collect().output, "\nuser: 54321\n"));
    }

    void manyRecordsArePackedWithProgress()
    {
        QVERIFY(!test::mentions(collect({}, "orders-0").output, " MiB. Next: "));

        shell("truncate -s 40M data/orders-0/*0554.log");
        const ShellRun run = call("-o - server.properties logs orders-0 >sent.tgz");
        QVERIFY2(run.exitCode == 0 && test::mentions(run.output, "Packed 40 of 40 MiB. Next: "), run.output.c_str());
        QVERIFY(extract() && !test::mentions(textOf(at("got/manifest.txt")), "Packed"));
        QCOMPARE(shell("diff -r data/orders-0 \"got$PWD/data/orders-0\"").output, "");
    }

    void standardOutputHasOnlyTheArchive()
    {
        const ShellRun run = call("-o - server.properties logs orders-0 >sent.tgz");
        QVERIFY2(run.exitCode == 0 && test::mentions(run.output, "added: orders-0"), run.output.c_str());
        QCOMPARE(shell("gzip -t sent.tgz; find . -name 'seglens-collect.*'").output, "");
        QCOMPARE(problems(), "1 idx-positions-not-increasing");

        QCOMPARE(call("-o - server.properties >/dev/full").exitCode, 1);
        mock("tar", R"(case $* in *00554.index*) "$real" "$@" | head -c 5000; exit ;; esac; exec "$real" "$@")");
        QCOMPARE(call("-o - server.properties >sent.tgz").exitCode, 1);
    }

    void theFolderOfLogsIsOptional()
    {
        for (const std::string rest : {"", "-", "orders-0", "- orders-0"}) {
            QCOMPARE(call("-o - server.properties " + rest + " >sent.tgz").exitCode, 0);
            QVERIFY(extract());
            const core::CollectorManifest manifest = extractedManifest();
            QVERIFY(manifest.logsPath.empty() && manifest.warnings.empty());
            QCOMPARE(!manifest.added.empty(), rest.ends_with("orders-0"));
        }
        QCOMPARE(call("server.properties no-such-folder").exitCode, 1);
    }

    void aPackedJournalExplainsOnlyItsGaps()
    {
        fs::create_symlink("data", at("link"));
        save("server.properties", "log.dirs=" + at("link") + "\n");
        QCOMPARE(acceptLostSegment(), 0);
        QCOMPARE(collect("-m", "orders-0").exitCode, 0);
        QCOMPARE(answer().loss().at("givenUp"), 0);
        QVERIFY(problems() != "0");

        QCOMPARE(collect("-m -j backup", "orders-0").exitCode, 0);
        QCOMPARE(problems(), "0");
        QCOMPARE(answer().loss().at("givenUp"), 1178 - 554);
        QCOMPARE(shell("tar -tzf sent.tgz | grep backup").output, "");
        QVERIFY(extract());
        QCOMPARE(test::runCli({"check", at("got")}).exitCode, 0);

        shell("rm data/orders-0/*2295.log");
        QCOMPARE(collect("-m -j backup", "orders-0").exitCode, 0);
        QCOMPARE(answer().loss().at("missing"), 2793 - 2295);
    }

    void aRestoredBatchIsNotBlamedOnTheNetwork()
    {
        constexpr std::size_t kCrcPos = 17;
        constexpr std::size_t kInFirstRecord = 70;
        const std::string segment = "data/orders-0/00000000000000000000.log";
        std::string bytes = textOf(at(segment));
        save("pasted.txt",
             fmt::format("org.apache.kafka.common.KafkaException: Record batch for partition orders-0 at offset 0 is "
                         "invalid, cause: Record is corrupt (stored crc = {}, computed crc = 1)\n",
                         qFromBigEndian<quint32>(&bytes[kCrcPos])));
        bytes[kInFirstRecord] ^= 1;
        save(segment, bytes);
        QCOMPARE(test::runCli({"repair", at("data"), "--lossless", "--restore-bits", "--yes", "--backup", at("backup")})
                     .exitCode,
                 0);

        for (const bool withJournal : {false, true}) {
            QCOMPARE(collect(withJournal ? "-m -j backup" : "-m", "orders-0").exitCode, 0);
            const test::CliRun run = test::runCli({"check", at("sent.tgz"), at("pasted.txt"), "--json"});
            QCOMPARE(test::mentions(run.out, "changed-on-the-way"), !withJournal);
        }
    }

    void anArchiveWithACorrectedIdentityReplacesTheEarlierOne()
    {
        const auto replacesArchiveAfter = [this](const std::string& edit) {
            shell("sed -i.right '" + edit + "' data/meta.properties");
            call("-o - server.properties >earlier.tgz");
            fs::rename(at("data/meta.properties.right"), at("data/meta.properties"));
            collect();
            return test::mentions(test::runCli({"check", at("earlier.tgz"), at("sent.tgz"), "--verbose"}).out,
                                  "is a later archive");
        };
        QVERIFY(replacesArchiveAfter("d"));
        QVERIFY(replacesArchiveAfter("s/^cluster.id=.*/cluster.id=MkU3OEVBNTcwNTJENDM2Qg/"));
        QVERIFY(!replacesArchiveAfter("s/^directory.id=.*/directory.id=MkU3OEVBNTcwNTJENDM2Qg/"));
    }

    void aJournalOfAnotherLogDirExplainsNothing()
    {
        QCOMPARE(acceptLostSegment(), 0);
        fs::rename(at("data"), at("other"));
        save("server.properties", "log.dirs=" + at("other") + "\n");
        QCOMPARE(collect("-m -j backup", "orders-0").exitCode, 0);
        QCOMPARE(answer().loss().at("givenUp"), 0);
    }

    void onlyAFinishedRepairExplainsAGap()
    {
        using State = core::ChangeRecord::State;
        QCOMPARE(acceptLostSegment(), 0);
        const std::string path = journalOnHost();
        core::Journal journal = core::loadJournal(path).value();
        for (const State state : {State::Started, State::Undone}) {
            journal.state = state;
            QVERIFY(core::saveJournal(path, journal));
            QCOMPARE(collect("-m -j backup", "orders-0").exitCode, 0);
            QCOMPARE(answer().loss().at("givenUp"), 0);
            QCOMPARE(answer().has("change-interrupted"), state == State::Started);
        }

        fs::resize_file(path, 100);
        QCOMPARE(collect("-m -j backup", "orders-0").exitCode, 0);
        QVERIFY(test::mentions(answer().json().dump(), "is not a valid journal"));
    }

    void aPackedJournalIsNeverUndoneOrResumed()
    {
        QCOMPARE(acceptLostSegment(), 0);
        QCOMPARE(collect("-j backup", "orders-0").exitCode, 0);
        QVERIFY(extract() && fs::exists(at("got/repair-1.journal")));

        // Even the backups are at hand here, and the log dir that the journal names.
        const std::string besideBackups = journalOnHost();
        fs::copy_file(at("got/repair-1.journal"), besideBackups, fs::copy_options::overwrite_existing);
        const char* const listing = "ls -lRA --full-time data got";
        const std::string before = shell(listing).output;
        for (const std::string& path : {at("sent.tgz"), at("got/repair-1.journal"), received("data"), besideBackups}) {
            for (const char* const command : {"undo", "resume"}) {
                QVERIFY(test::runCli({command, path, "--yes", "--backup", at("backup")}).exitCode != 0);
            }
        }
        QCOMPARE(shell(listing).output, before);
    }

    void twoFilesWithOneInodeAreBothStored()
    {
        QFETCH_GLOBAL(bool, onlyBusyBox);
        if (onlyBusyBox) {
            return; // its tar goes by the number of links, and so is not misled by a reused inode
        }
        fs::create_hard_link(at("data/orders-0/00000000000000000000.log"), at("data/orders-0/second-name"));
        QCOMPARE(collect("", "orders-0").exitCode, 0);
        QCOMPARE(shell("tar -tvzf sent.tgz | grep ^h").output, "");
    }

    void itsSettingsAreThoseThatSeglensReads()
    {
        // The program's tables are private, so every dotted name in its sources and in the script is tried.
        std::string text = textOf(script());
        for (const test::SourceFile& file : test::sourceFiles(test::sourceDir())) {
            if (file.path.starts_with("core/case/settings/") || file.path.starts_with("core/storage/settings/")) {
                text += file.text;
            }
        }
        std::set<std::string> names;
        const QRegularExpression dottedName(QStringLiteral("[a-z]+(\\.[a-z0-9]+)+|listeners"));
        for (const QRegularExpressionMatch& match : dottedName.globalMatch(QString::fromStdString(text))) {
            names.insert(match.captured().toStdString());
        }

        std::string all;
        std::string read;
        for (const std::string& name : names) {
            const std::string line = name + "=" + at("data") + "\n";
            all += line;
            if (isReadFromBrokerSettings(name)) {
                read += line;
            }
        }
        save("server.properties", all);
        QCOMPARE(collect().exitCode, 0);
        QVERIFY(extract());
        QCOMPARE(textOf(at("got/server.properties")), read);
    }

    void noSecretAndNoRecordIsSent()
    {
        save("server.properties", "# a comment does not continue \\\n node.id : 1\r\n"
                                  "ssl.keystore.key=MADEUP \\\r\n  listeners=MADEUP\n"
                                  "sasl.jaas.config=Module required \\\n  user_alice=\"MADEUP\";\n"
                                  "basic.auth.user.info=MADEUP\\\\\nlog.dirs \\\n  " +
                                      at("logs/data") + "\nlog.shipper.token=MADEUP\n");
        fs::rename(at("data"), at("logs/data"));
        for (const char* const name : {"java_pid1.hprof", "server.log.hprof", "kafka-request.log", "data/backup.tar",
                                       "data/bootstrap.checkpoint"}) {
            save(std::string("logs/") + name, "MADEUP");
        }
        save("logs/server.log", kLogLine);
        save("logs/server.log.2026-01-05-14", kLogLine);
        save("logs/controller.log", "");
        fs::resize_file(at("logs/controller.log"), std::uintmax_t{501} << 20);

        const ShellRun run = collect();
        QVERIFY2(run.exitCode == 0 && extract(), run.output.c_str());
        QCOMPARE(textOf(at("got/server.properties")), "node.id=1\nlog.dirs=" + at("logs/data") + "\n");
        QCOMPARE(shell("grep -rl MADEUP got; find got -name '0*.log' -o -name '__cluster_metadata*'").output, "");
        for (const char* const name : {"server.log", "server.log.2026-01-05-14", "data/meta.properties",
                                       "data/orders-0/leader-epoch-checkpoint"}) {
            QVERIFY2(fs::exists(received("logs/") + name), name);
        }
        QVERIFY(!fs::exists(received("logs/controller.log")));
        QVERIFY(test::mentions(run.output, "size: " + at("logs/controller.log")));
        QVERIFY(test::mentions(run.output, shell("tar -tzf sent.tgz").output));
    }

    void aHealthyBrokerRaisesNoAlarm()
    {
        QCOMPARE(test::runCli({"repair", at("data"), "--lossless", "--yes", "--backup", at("backup")}).exitCode, 0);
        QCOMPARE(collect().exitCode, 0);
        QCOMPARE(problems(), "0");
        QVERIFY(answer().has("segments-not-sent"));
        QVERIFY(test::mentions(screen(), answer().finding("segments-not-sent").at("sentence").get<std::string>()));
        QVERIFY(test::mentions(screen(), "metadata log")); // among what was not checked
        QVERIFY(!test::mentions(screen(), "manifest"));

        QCOMPARE(collect("-m").exitCode, 0);
        QCOMPARE(problems(), "0");
        QVERIFY(!test::mentions(screen(), "metadata log"));
    }

    void givenSegmentsAndPartitionsAreAdded()
    {
        QCOMPARE(collect().exitCode, 0);
        // The demo has a corrupt index in this segment.
        QCOMPARE(answer().evidence("segments-needed").at("files"), "00000000000000001700.log");
        QVERIFY(test::mentions(screen(), "00000000000000001700.log"));
        for (const char* const added : {"orders-0/00000000000000001700.log", "orders-0"}) {
            QCOMPARE(collect("", added).exitCode, 0);
            QCOMPARE(problems(), "1 idx-positions-not-increasing");
        }

        const std::string order = shell("tar -tzf sent.tgz").output;
        QVERIFY(order.rfind("offset-checkpoint\n") < order.find("index\n"));
        QVERIFY(order.rfind("index\n") < order.find(".log\n"));
        QVERIFY(!test::mentions(order, "prices-0/00000000000000000000.log"));

        QCOMPARE(collect("", "orders-7").exitCode, 1);
        QCOMPARE(collect("", "__cluster_metadata-0").exitCode, 1);
    }

    void allLogDirsAreFoundThroughLinks()
    {
        QCOMPARE(shell("mkdir 'disk 2' meta && mv data/prices-0 'disk 2' && mv data/__cluster_metadata-0 meta && "
                       "mv data/orders-0 moved && ln -s ../moved data/orders-0 && ln -s data link")
                     .exitCode,
                 0);
        save("server.properties", fmt::format("log.dir=/unused\nlog.dirs={0}link/, {0}disk 2,{0}gone\n"
                                              "metadata.log.dir={0}meta\n",
                                              at("")));
        const ShellRun run = collect("-m", "orders-0");
        QVERIFY2(run.exitCode == 0 && extract(), run.output.c_str());
        for (const char* const name : {"link/orders-0/00000000000000001700.log", "disk 2/prices-0/partition.metadata",
                                       "meta/__cluster_metadata-0/00000000000000000000.log"}) {
            QVERIFY2(fs::is_regular_file(fs::symlink_status(received(name))), name);
        }
        QVERIFY(test::mentions(textOf(at("got/manifest.txt")), "log directory " + at("gone")));
    }

    void nothingIsWrittenIntoALogDir()
    {
        QCOMPARE(shell("mv data/orders-0 moved && ln -s ../moved data/orders-0 && ln -s data link").exitCode, 0);
        const char* const listing = "ls -lRA --full-time data moved";
        const std::string before = shell(listing).output;
        for (const char* const option : {"-o data/a.tgz", "-o link/prices-0/a.tgz", "-o moved/a.tgz"}) {
            const ShellRun refused = collect(option);
            QVERIFY2(refused.exitCode == 1 && test::mentions(refused.output, "log directory"), option);
        }
        QCOMPARE(collect("-m", "orders-0").exitCode, 0);
        QCOMPARE(shell(listing).output, before);
        QCOMPARE(shell("find . -name 'seglens-collect.*'").output, "");
    }

    void aPreallocatedIndexTakesNoRoom()
    {
        constexpr std::uintmax_t kIndexBytes = 10'485'760;
        const std::string index = "data/orders-0/00000000000000002793.index";
        fs::resize_file(at(index), kIndexBytes);
        // No file may grow beyond 200 blocks of 512 bytes.
        mock("sh", "ulimit -f 200; exec \"$real\" \"$@\"");
        QCOMPARE(collect().exitCode, 0);
        QVERIFY(extract());
        QCOMPARE(fs::file_size(received(index)), kIndexBytes);
    }

    void aFileThatVanishesIsLeftOut()
    {
        mock("tar", "case $* in *00554.index*) rm data/orders-0/*00554.index ;; esac; exec \"$real\" \"$@\"");
        QCOMPARE(collect().exitCode, 0);
        QVERIFY(extract());
        QVERIFY(test::mentions(textOf(at("got/manifest.txt")), "00554.index"));
        QCOMPARE(shell("find got -name '*.index' | wc -l").output,
                 shell("find data -name '*.index' ! -path '*/__cluster_metadata-0/*' | wc -l").output);
    }

    void aCopyThatBreaksOffIsRepeated()
    {
        const std::string breaksOff = "\"$real\" \"$@\" | head -c 5000; exit ;; esac; exec \"$real\" \"$@\"";
        mock("tar", "case $* in *00554.index*) mkdir once || exec \"$real\" \"$@\"; " + breaksOff);
        QCOMPARE(collect().exitCode, 0);
        QCOMPARE(problems(), "1 segments-needed"); // for the demo's corrupt index

        mock("tar", "case $* in *00554.index*) " + breaksOff);
        QCOMPARE(collect().exitCode, 1);
        QVERIFY(!fs::exists(at("sent.tgz")));
    }

    void theManifestSaysWhetherTheBrokerRan()
    {
        const std::string stopped = collect().output;
        for (const char* const line : {"\nhost: ", "\nstarted: ", "\ndisk: ", "\nbroker: stopped\n"}) {
            QVERIFY2(test::mentions(stopped, line), line);
        }

        // This process plays a broker. It has locked the log dir, and is still in its startup.
        if (!fs::exists("/proc/locks")) {
            QSKIP("this system does not list its locks");
        }
        fs::remove(at("data/.kafka_cleanshutdown"));
        save("data/.lock", "");
        fs::permissions(at("data/.lock"), fs::perms::sticky_bit, fs::perm_options::add); // left by a killed repair
        QVERIFY(test::mentions(collect().output, "\nbroker: unknown\n"));
        const core::OpenFile lock(::open(at("data/.lock").c_str(), O_RDWR | O_CLOEXEC));
        QCOMPARE(::lockf(lock.fd(), F_TLOCK, 0), 0);
        mock("sleep", ":");
        QVERIFY(test::mentions(collect().output, "\nbroker: unknown\n"));

        mock("sleep", "file=data/replication-offset-checkpoint; touch -d @$(($(stat -c %Y $file) + 5)) $file");
        QVERIFY(test::mentions(collect().output, "\nbroker: running\n"));

        // The broker shuts down during the copy.
        mock("tar", "case $* in *files.txt*) rm data/.lock; touch data/.kafka_cleanshutdown ;; esac; "
                    "exec \"$real\" \"$@\"");
        QVERIFY(test::mentions(collect().output, "\nbroker: unknown\n"));
    }
};

QTEST_GUILESS_MAIN(TestCollector)
#include "tst_collector.moc"
