// What the archives of real brokers excuse, and what they must not: logs that were cut under a running broker, files
// that the collector could not read, false hard links, and nodes that were copied at different times.

#include <QProcess>
#include <QTest>

#include <chrono>
#include <filesystem>
#include <fmt/format.h>

#include "core/case/sent_files/collector_warnings.h"
#include "tests/cli/check_answer.h"
#include "tests/cli/scratch_copy.h"
#include "tests/support/archives.h"
#include "tests/support/paths.h"

namespace {

namespace fs = std::filesystem;

std::string ticketFile(const std::string& name, const std::string& file)
{
    return fmt::format("{}/{}/{}", test::fixture("ticket/" + name), name, file);
}

test::CliRun checkAsJson(std::vector<std::string> arguments)
{
    arguments.insert(arguments.begin(), {"check", "--json"});
    return test::runCli(arguments);
}

/// The ids of the findings that are more than a note, each once and followed by a space.
std::string problemIdsOf(const test::CliRun& run)
{
    std::set<std::string> ids;
    const test::Json answer = run.json();
    for (const test::Json& finding : answer.at("findings")) {
        if (finding["severity"] != "info") {
            ids.insert(finding["id"].get<std::string>());
        }
    }
    std::string all;
    for (const std::string& id : ids) {
        all += id + ' ';
    }
    return all;
}

std::string requestedCallsOf(const test::CliRun& run)
{
    std::string calls;
    for (const test::Json& request : run.json().value("requests", test::Json::array())) {
        calls += request["command"].get<std::string>() + '\n';
    }
    return calls;
}

/// An archive of the collector, unpacked so that a test can change it.
class UnpackedArchive {
public:
    UnpackedArchive(const std::string& archive, const std::string& logDirOnHost)
        : logDir_(path() + logDirOnHost)
    {
        QProcess::execute(QStringLiteral("tar"),
                          {QStringLiteral("--no-same-owner"), QStringLiteral("-xzf"), QString::fromStdString(archive),
                           QStringLiteral("-C"), folder_.path()});
    }

    std::string path() const { return folder_.path().toStdString(); }
    std::string at(const std::string& file) const { return logDir_ + '/' + file; }

    /// Keeps the time of the file.
    static void replaceIn(const std::string& file, const std::string& old, const std::string& now)
    {
        const fs::file_time_type written = fs::last_write_time(file);
        std::string text = test::asText(test::readFile(file));
        test::writeFile(file, test::ofText(text.replace(text.find(old), old.size(), now)));
        fs::last_write_time(file, written);
    }

    test::CliRun check(const std::string& dir) const { return checkAsJson({at(dir)}); }

private:
    QTemporaryDir folder_;
    std::string logDir_;
};

} // namespace

class CopyOrderTest : public QObject {
    Q_OBJECT

    static constexpr const char* kHighWatermarks = "replication-offset-checkpoint";
    static constexpr const char* kEmptiedLog = "emptied-0/00000000000000000000.log";

    /// 500 records were acknowledged in each of emptied-0 and halved-0, whose only segments were then cut.
    static UnpackedArchive cutLogs()
    {
        return {ticketFile("emptied-while-running", "parts.tgz"), "/var/lib/kafka/data"};
    }

    static test::FileMap repairedDemo()
    {
        const test::ScratchCopy demo(test::sourceDir() + "/resources/demo");
        demo.change("repair", {"--lossless"});
        test::FileMap files;
        for (const auto& entry : fs::recursive_directory_iterator(demo.path)) {
            if (entry.is_regular_file()) {
                files[entry.path().lexically_relative(demo.path)] = test::readFile(entry.path());
            }
        }
        return files;
    }

    /// The demo in a tar file. The member at `path` is a hard link to `target`, whose time is older by `ageMs`.
    static test::CliRun checkWithLink(const std::string& path, const std::string& target, std::int64_t ageMs)
    {
        static const test::FileMap kDemo = repairedDemo();
        test::FileMap files = kDemo;
        files.erase(path);

        std::vector<test::ArchiveMember> members = test::membersOf(files, "data/");
        members.push_back(
            {.path = "data/" + path, .kind = test::ArchiveMember::Kind::HardLink, .target = "data/" + target});
        members.back().mtimeMs += ageMs;
        const QTemporaryDir folder;
        const std::string archive = folder.path().toStdString() + "/data.tar";
        test::writeFile(archive, test::packed(members, "gnutar"));
        return checkAsJson({archive});
    }

private Q_SLOTS:
    void aCheckpointThatWasReadFirstProvesALoss()
    {
        const test::CliRun run = checkAsJson({ticketFile("emptied-while-running", "parts.tgz")});
        QCOMPARE(run.exitCode, 1);
        const std::vector<test::Json> losses = test::CheckAnswer(run).findings("ck-hw-beyond-leo");
        QCOMPARE(losses.size(), 2U);
        QVERIFY(losses[0]["evidence"]["highWatermark"] == 500 && losses[0]["evidence"]["logEnd"] == 0);

        const test::CliRun cluster = checkAsJson({ticketFile("emptied-while-running", "cluster")});
        QCOMPARE(cluster.exitCode, 1);
        QCOMPARE(test::CheckAnswer(cluster).findings("ck-hw-beyond-leo").size(), 1U);
    }

    void aBrokerThatRanDuringTheCopyIsStoppedFirst()
    {
        for (const char* const input : {"parts.tgz", "cluster"}) {
            const test::CheckAnswer answer(checkAsJson({ticketFile("emptied-while-running", input)}));
            QCOMPARE(answer.steps().at(0).at("kind"), "stop");
        }
    }

    void soItDoesInACompactedLog()
    {
        const UnpackedArchive archive = cutLogs();
        const test::CliRun run = checkAsJson({archive.at("emptied-0"), "--config", "cleanup.policy=compact"});
        QVERIFY(test::CheckAnswer(run).has("ck-hw-beyond-leo"));
    }

    void aLogThatChangedDuringTheCopyIsAskedForAgain()
    {
        const UnpackedArchive archive = cutLogs();
        fs::last_write_time(archive.at(kEmptiedLog),
                            fs::last_write_time(archive.at(kHighWatermarks)) + std::chrono::seconds(1));
        const test::CliRun run = archive.check("emptied-0");
        QCOMPARE(problemIdsOf(run), "");
        QCOMPARE(requestedCallsOf(run), "sudo setpriv --reuid=65534 --regid=65534 --clear-groups sh -s -- SETTINGS "
                                        "LOGS emptied-0 < seglens-collect\n");
    }

    void soIsAnEmptiedLogInACopyByHand()
    {
        const UnpackedArchive archive = cutLogs();
        fs::remove(archive.path() + "/manifest.txt");
        fs::remove(archive.path() + "/files.txt");
        const auto requests = [&] {
            return requestedCallsOf(checkAsJson({archive.at("emptied-0"), "--source", "live-copy"}));
        };
        QVERIFY(test::mentions(requests(), "emptied-0"));

        // As if it had been read before its first record.
        fs::last_write_time(archive.at(kEmptiedLog),
                            fs::last_write_time(archive.at("emptied-0/00000000000000000000.index")));
        QCOMPARE(requests(), "");
    }

    void aSegmentThatVanishedExplainsTheCheckpoint()
    {
        const UnpackedArchive archive = cutLogs();
        UnpackedArchive::replaceIn(archive.path() + "/manifest.txt", "clicks-0/00000000000000003431.log.deleted",
                                   "emptied-0/00000000000000000400.log");
        const test::CliRun run = archive.check("emptied-0");
        QCOMPARE(problemIdsOf(run), "");
        QCOMPARE(requestedCallsOf(run), "");
    }

    void anIndexAloneProvesItOnlyForAnEmptyLogThatWasNotTruncated()
    {
        const UnpackedArchive archive = cutLogs();
        UnpackedArchive::replaceIn(archive.at(kHighWatermarks), "emptied 0 500", "emptied 0 0");
        QCOMPARE(archive.check("emptied-0").exitCode, 1);

        const test::CliRun compacted = checkAsJson({archive.at("emptied-0"), "--config", "cleanup.policy=compact"});
        QCOMPARE(problemIdsOf(compacted), "");
        QVERIFY(test::mentions(requestedCallsOf(compacted), "emptied-0"));

        test::writeFile(
            archive.path() + "/truncated.log",
            test::ofText("[2026-12-31 05:37:00,527] INFO [UnifiedLog partition=emptied-0, dir=/var/lib/kafka/data] "
                         "Truncating to offset 0 (kafka.log.UnifiedLog)\n"));
        const test::CliRun truncated = checkAsJson({archive.at("emptied-0"), archive.path() + "/truncated.log"});
        QCOMPARE(problemIdsOf(truncated), "");
        QVERIFY(test::mentions(requestedCallsOf(truncated), "emptied-0"));
    }

    void aLogThatIsListedTooShortIsAskedFor()
    {
        const test::CliRun run = checkAsJson({ticketFile("emptied-while-running", "small.tgz")});
        QCOMPARE(run.exitCode, 0);
        QCOMPARE(requestedCallsOf(run), "sudo setpriv --reuid=65534 --regid=65534 --clear-groups sh -s -- SETTINGS "
                                        "LOGS emptied-0/00000000000000000000.log "
                                        "halved-0/00000000000000000000.log < seglens-collect\n");
    }

    void aGapInARequestedSegmentStaysInTheAnswer()
    {
        const std::string first = ticketFile("gap-dropped", "1.tgz");
        const std::string second = ticketFile("gap-dropped", "2.tgz");
        const test::CliRun run = checkAsJson({first, second});
        QCOMPARE(run.exitCode, 0);
        QVERIFY(test::CheckAnswer(run).has("seg-not-listed"));
        QVERIFY(!requestedCallsOf(run).empty());

        QCOMPARE(problemIdsOf(checkAsJson({first, second, "--config", "cleanup.policy=delete"})), "seg-not-listed ");
    }

    void whatTheCollectorCouldNotReadIsNamedAndNotLost()
    {
        for (const char* const archive : {"gnu.tgz", "busybox.tgz"}) {
            const test::CliRun run = checkAsJson({ticketFile("unreadable-dir", archive)});
            QCOMPARE(problemIdsOf(run), "fs-dir-not-writable ");
            QCOMPARE(run.exitCode, 3);
            QVERIFY(test::mentions(run.out, "could not read /srv/kafka/data/prices-0"));
        }
    }

    void theFileListShowsWhatTheBrokerCannotOpen()
    {
        const test::CliRun run = checkAsJson({ticketFile("unreadable-dir", "root-owned.tgz")});
        QCOMPARE(problemIdsOf(run), "fs-index-not-writable fs-log-not-writable ");
        QVERIFY(test::mentions(test::CheckAnswer(run).steps().dump(), "chown -RH 65534 /srv/kafka/data "));
        QVERIFY(!test::mentions(test::CheckAnswer(run).steps().dump(), "-0 < seglens-collect")); // needs no partition
    }

    void readsTheWarningsOfBothToolSets()
    {
        const core::CollectorManifest manifest{
            .warnings = {"find: '/a b/t-0': Permission denied", "tar: a b/t-0: Warning: Cannot open: Permission denied",
                         "tar: can't open 'a b/meta.properties': Permission denied",
                         "stat: cannot statx '/a b/t-1/x': Permission denied",
                         "tar: a b/t-2/x: Warning: Read error at byte 0, while reading 512 bytes: Input/output error",
                         "stat: cannot statx '/a b/t-3/x': No such file or directory", "df: /c: Permission denied",
                         "tar: : Permission denied", "cd: /d/: Permission denied"}};
        std::string paths;
        for (const core::UncollectedPath& path : core::uncollectedPaths(manifest, 100)) {
            paths += path.pathOnHost + '|';
        }
        QCOMPARE(paths, "/a b/t-0|/a b/meta.properties|/a b/t-1/x|/a b/t-2/x|/d|");
    }

    void aFalseHardLinkIsAFileThatWasNotSent()
    {
        const std::string other = "prices-0/00000000000000000000";
        for (const std::int64_t ageMs : {0, 60'000}) {
            const test::CliRun run = checkWithLink("orders-0/00000000000000001178.log", other + ".log", ageMs);
            QCOMPARE(problemIdsOf(run), "");
            QVERIFY(test::CheckAnswer(run).has("segments-not-sent"));
        }
        for (const char* const file :
             {"orders-0/00000000000000001178.index", "orders-0/leader-epoch-checkpoint", "meta.properties"}) {
            const test::CliRun run = checkWithLink(file, other + ".log", 60'000);
            QCOMPARE(problemIdsOf(run), "");
            QVERIFY2(test::CheckAnswer(run).has("files-not-sent"), file);
        }
    }

    void aTopicCanBeNewerThanThePeersMetadata()
    {
        const std::string cluster = ticketFile("topic-newer-than-metadata", "cluster");
        const test::CliRun run = checkAsJson({cluster});
        QCOMPARE(problemIdsOf(run), "");
        QCOMPARE(run.exitCode, 0);
    }

    void aNewSnapshotCanBeEmptyButNotCorrupt()
    {
        const UnpackedArchive archive(ticketFile("emptied-while-running", "cluster/kafka-1.tgz"), "/srv/kafka/kafka-1");
        const std::string snapshot = "ledger-0/00000000000000000500.snapshot";
        test::writeFile(archive.at(snapshot), {});
        QCOMPARE(problemIdsOf(archive.check("ledger-0")), "");

        test::writeFile(archive.at(snapshot), test::ofText("this is no snapshot"));
        QCOMPARE(problemIdsOf(archive.check("ledger-0")), "psnap-corrupt ");
    }
};

QTEST_GUILESS_MAIN(CopyOrderTest)
#include "tst_copy_order.moc"
