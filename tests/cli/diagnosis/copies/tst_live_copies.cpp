// How the source of a broker's files is decided, and what a copy of a running broker does and does not explain.

#include <QRegularExpression>
#include <QTest>

#include <chrono>

#include "core/case/sent_files/collector_manifest.h"
#include "tests/cli/busy_broker.h"
#include "tests/cli/scratch_copy.h"
#include "tests/support/sample.h"

using test::CliRun;
using test::Json;
using test::runCli;
using namespace Qt::StringLiterals;

namespace {

namespace fs = std::filesystem;

constexpr std::size_t kSnapshotTick = 100;

/// A folder with a log dir, and the description of its topics.
struct Scene {
    explicit Scene(const test::BusyBroker& broker) { write("topics.txt", broker.description()); }

    std::string at(const std::string& path) const { return folder.path().toStdString() + '/' + path; }
    void write(const std::string& path, const std::string& text) const
    {
        test::writeFile(at(path), test::ofText(text));
    }

    CliRun run(const std::string& command, std::vector<std::string> options) const
    {
        options.insert(options.begin(), {command, logDir, "--config-file", at("topics.txt")});
        return runCli(options);
    }
    Json check(const std::string& source = {}) const
    {
        return (source.empty() ? run("check", {"--json"}) : run("check", {"--json", "--source", source})).json();
    }

    /// The .log files of a partition, oldest first.
    std::vector<fs::path> logsOf(const std::string& dir) const
    {
        std::set<fs::path> logs;
        for (const fs::directory_entry& file : fs::directory_iterator(logDir + '/' + dir)) {
            if (file.path().extension() == ".log") {
                logs.insert(file.path());
            }
        }
        return {logs.begin(), logs.end()};
    }

    /// Leaves the high watermark of kept-0 ahead of its log, as both a copy and a power failure can.
    void dropNewestRecords() const
    {
        const std::vector<fs::path> logs = logsOf("kept-0");
        removeSegment(logs.back());

        // Today's time on the file would date the copy long after everything else in it.
        const fs::path& log = logs[logs.size() - 2];
        const fs::file_time_type written = fs::last_write_time(log);
        fs::resize_file(log, 0);
        fs::last_write_time(log, written);
    }

    static void removeSegment(fs::path log)
    {
        for (const char* const suffix : {".log", ".index", ".timeindex", ".snapshot"}) {
            fs::remove(log.replace_extension(suffix));
        }
    }

    /// Makes the folder look like an unpacked archive of the collector.
    void addManifest(const std::string& state) const
    {
        write("manifest.txt", "seglens-collect: 1\nhost: kafka-1\nbroker: " + state + '\n');
        write("files.txt", "1 0 -rw-r--r-- 1 1000 1000 0 2025-01-01 12:00:00.000000000 +0000 /data/.lock\n");
    }

    QTemporaryDir folder;
    std::string logDir = at("data");
};

/// The ids of the findings that are problems, with their places.
QStringList problemsIn(const Json& answer, bool withThoseOfCopy = true)
{
    QStringList problems;
    for (const Json& finding : answer["findings"]) {
        if (finding["severity"] != "info" && (withThoseOfCopy || !finding.contains("copyExplains"))) {
            problems << QString::fromStdString(fmt::format("{} {}/{}", finding["id"].get<std::string>(),
                                                           finding.value("dir", ""), finding["file"].dump()));
        }
    }
    return problems;
}

std::vector<Json> problemIncidentsIn(const Json& answer)
{
    std::vector<Json> incidents;
    std::ranges::copy_if(answer["incidents"], std::back_inserter(incidents),
                         [](const Json& each) { return each["severity"] != "info"; });
    return incidents;
}

/// A copy can go on for longer than any of its file times shows. If retention then takes one segment and the copy has
/// no trace of that, the files are exactly those of a log from which someone removed the segment.
bool hasHoleInLogWithRetention(const Json& answer)
{
    return !problemsIn(answer).filter(QRegularExpression(u"^seg-(gap|missing) (timed|sized|txns)-0/"_s)).isEmpty();
}

/// The problems of a folder that is declared a live copy. The fixtures of stopped brokers lose their clean shutdown
/// files.
QStringList problemsAsLiveCopy(const std::string& folder)
{
    for (const fs::path& file : std::vector<fs::path>(fs::recursive_directory_iterator(folder), {})) {
        if (file.filename() == ".kafka_cleanshutdown") {
            fs::remove(file);
        }
    }
    return problemsIn(runCli({"check", folder, "--json", "--source", "live-copy"}).json());
}

void shiftFileTimes(const std::string& folder, std::chrono::days shift)
{
    for (const fs::directory_entry& file : fs::recursive_directory_iterator(folder)) {
        fs::last_write_time(file.path(), file.last_write_time() + shift);
    }
}

std::string sourceIn(const Json& answer)
{
    return answer["brokers"][0]["source"].get<std::string>();
}

} // namespace

class LiveCopiesTest : public QObject {
    Q_OBJECT

    const test::BusyBroker broker_;

    /// The fault is a problem of its own, whether or not the copy is known.
    void verifyFound(const std::function<void(const Scene&)>& damage, const QString& id) const
    {
        for (const std::uint64_t seed : {test::sampleSeed(), test::sampleSeed() + 1}) {
            const Scene scene(broker_);
            broker_.copyTo(scene.logDir, seed);
            damage(scene);
            for (const char* const source : {"live-copy", ""}) {
                const QStringList problems = problemsIn(scene.check(source), /*withThoseOfCopy=*/false);
                QVERIFY2(!problems.filter(id + u" kept-0/"_s).isEmpty(),
                         qPrintable(id + u": "_s + problems.join(u", ")));
            }
        }
    }

private Q_SLOTS:
    void aCopyOfAHealthyBrokerGivesAtMostTheQuestion()
    {
        const std::uint64_t copies = test::isFullRun() ? 400 : 16;
        QStringList alarms;
        std::uint64_t questions = 0;
        std::uint64_t undecidable = 0;
        for (std::uint64_t seed = test::sampleSeed() * copies; seed < (test::sampleSeed() + 1) * copies; ++seed) {
            const Scene scene(broker_);
            broker_.copyTo(scene.logDir, seed);

            const Json unknown = scene.check();
            const Json known = scene.check("live-copy");
            if (hasHoleInLogWithRetention(known)) {
                ++undecidable;
                continue;
            }
            for (const QString& problem : problemsIn(unknown, /*withThoseOfCopy=*/false) + problemsIn(known)) {
                alarms << QStringLiteral("seed %1: %2").arg(seed).arg(problem);
            }
            for (const Json& account : known["accounts"]) {
                if (account["sum"].contains("missing") || account["sum"].contains("corrupt")) {
                    alarms << QStringLiteral("seed %1: %2").arg(seed).arg(QString::fromStdString(account.dump()));
                }
            }

            const std::vector<Json> incidents = problemIncidentsIn(unknown);
            if (incidents.size() > 1 || (incidents.size() == 1 && !incidents.front().contains("ifCrashed"))) {
                alarms << QStringLiteral("seed %1: not one question").arg(seed);
            }
            questions += incidents.size();
        }
        alarms.removeDuplicates();
        for (const QString& alarm : alarms) {
            qWarning("%s", qPrintable(alarm));
        }
        QVERIFY(alarms.isEmpty());
        QVERIFY(undecidable <= copies / 50);
        QVERIFY(questions > copies / 2); // or else the copies are too tame to prove anything
    }

    void replicasThatWereCopiedAtDifferentTimesAgree()
    {
        for (std::uint64_t seed = 0; seed < 3; ++seed) {
            Scene scene(broker_);
            scene.logDir = scene.at("cluster");
            for (const int node : {1, 2, 3}) {
                const std::string logDir = fmt::format("cluster/kafka-{}", node);
                broker_.copyTo(scene.at(logDir), (test::sampleSeed() * 100 + seed) * 3 + std::uint64_t(node));
                scene.write(logDir + "/meta.properties",
                            fmt::format("version=1\nnode.id={}\ncluster.id=MkU3OEVBNTcwNTJENDM2Qk\n", node));
            }
            const QStringList alarms =
                problemsIn(scene.check("live-copy")) + problemsIn(scene.check(), /*withThoseOfCopy=*/false);
            QVERIFY2(alarms.isEmpty(), qPrintable(QString::number(seed) + u": "_s + alarms.join(u", ")));
        }
    }

    void realCopiesOfAHealthyBroker()
    {
        for (const char* const name : {"/tar-of-running-broker.tgz", "/rsync-of-running-broker"}) {
            const std::string copy = test::fixture("copies/running-3.9.2") + name;
            const std::vector<Json> incidents = problemIncidentsIn(runCli({"check", copy, "--json"}).json());
            QVERIFY(incidents.size() == 1 && incidents.front().contains("ifCrashed"));
            QCOMPARE(runCli({"check", copy, "--source", "live-copy"}).exitCode, 0);
        }

        // An index shrank while tar read it, and the archive has a block of zeros before the rest of events-1.
        const std::string padded = test::fixture("copies/running-3.9.2") + "/index-shrank.tgz";
        QCOMPARE(problemsIn(runCli({"check", padded, "--json", "--source", "live-copy"}).json()), QStringList());
    }

    void damageThatNoCopyCausesIsStillFound()
    {
        verifyFound(
            [](const Scene& scene) {
                const std::string log = scene.logsOf("kept-0").at(2);
                std::vector<std::byte> bytes = test::readFile(log);
                bytes.at(100) ^= std::byte{0xff};
                test::writeFile(log, bytes);
            },
            u"batch-crc-mismatch"_s);
        verifyFound([](const Scene& scene) { fs::resize_file(scene.logsOf("kept-0").at(2), 500); }, u"log-torn-tail"_s);
        verifyFound([](const Scene& scene) { fs::remove(scene.logsOf("kept-0").at(2)); }, u"seg-missing"_s);
        verifyFound([](const Scene& scene) { Scene::removeSegment(scene.logsOf("kept-0").at(2)); }, u"seg-gap"_s);
        verifyFound([](const Scene& scene) { fs::remove(scene.logsOf("kept-0").at(0)); }, u"seg-first-missing"_s);
    }

    void aSegmentThatIsNotDueIsMissedDespiteRetention()
    {
        for (const std::string dir : {"timed-0", "sized-0"}) {
            const Scene scene(broker_);
            broker_.snapshotTo(scene.logDir, kSnapshotTick);
            const std::vector<fs::path> logs = scene.logsOf(dir);
            Scene::removeSegment(logs.at(logs.size() - 2));
            QVERIFY2(!problemsIn(scene.check("live-copy")).filter(u"seg-gap"_s).isEmpty(), dir.c_str());
        }
    }

    void aClosedSegmentThatIsAsNewAsItsIndexesMustBeWhole()
    {
        const Scene scene(broker_);
        broker_.snapshotTo(scene.logDir, kSnapshotTick);
        const std::vector<fs::path> logs = scene.logsOf("kept-0");
        const fs::path& log = logs.at(logs.size() - 2);
        fs::resize_file(log, 500);
        fs::last_write_time(log, fs::last_write_time(fs::path(log).replace_extension(".timeindex")));
        QVERIFY(!problemsIn(scene.check("live-copy")).filter(u"log-torn-tail kept-0/"_s).isEmpty());
    }

    void aLogDoesNotEndWithASegmentThatWasClosedDaysAgo()
    {
        const Scene scene(broker_);
        broker_.snapshotTo(scene.logDir, kSnapshotTick);
        const std::vector<fs::path> logs = scene.logsOf("kept-0");
        std::for_each(logs.begin() + 1, logs.end(), &Scene::removeSegment);
        shiftFileTimes(scene.logDir + "/kept-0", std::chrono::days(-3));
        QVERIFY(!problemsIn(scene.check("live-copy")).filter(u"ck-hw-beyond-leo"_s).isEmpty());
    }

    void anAbsentReplicaThatHadRecordsIsAProblem()
    {
        const test::ScratchCopy copy(test::fixture("account/two-disks-healthy") + "/two-disks-healthy");
        QCOMPARE(problemsAsLiveCopy(copy.path), QStringList());
        fs::remove_all(copy.path + "/kafka-1/d2/pair-0");
        QVERIFY(!problemsAsLiveCopy(copy.path).filter(u"replica-absent"_s).isEmpty());
    }

    void lateFileTimesMakeNoSegmentDue()
    {
        const test::ScratchCopy copy(test::fixture("account/healthy-stopped-together") +
                                     "/healthy-stopped-together/kafka-1");
        Scene::removeSegment(copy.path + "/orders-0/00000000000000001020.log");
        shiftFileTimes(copy.path, std::chrono::days(30)); // the retention time is 7 days
        QVERIFY(!problemsAsLiveCopy(copy.path).filter(u"seg-gap orders-0/"_s).isEmpty());
    }

    void theQuestionKeepsTheFindingsAndStepsOfACrash()
    {
        const Scene scene(broker_);
        broker_.snapshotTo(scene.logDir, kSnapshotTick);
        QVERIFY(problemIncidentsIn(scene.check()).empty()); // nothing disagrees
        scene.dropNewestRecords();

        const Json open = scene.check();
        const Json crashed = scene.check("crashed");
        QCOMPARE(sourceIn(open), "crashed-or-copied");
        QCOMPARE(problemsIn(open), problemsIn(crashed));
        QCOMPARE(open["steps"].size(), crashed["steps"].size());
        QCOMPARE(problemIncidentsIn(open).size(), 1U);
        QVERIFY(open["incidents"][0]["ifCrashed"] == crashed["incidents"][0]["title"]);
        QVERIFY(!crashed["incidents"][0].contains("ifCrashed"));

        const CliRun asked = scene.run("check", {});
        QCOMPARE(asked.exitCode, 1);
        QVERIFY(test::mentions(asked.out, "--source live-copy"));
        const CliRun answered = scene.run("check", {"--source", "live-copy"});
        QCOMPARE(answered.exitCode, 0);
        QVERIFY(answered.out.starts_with("1 broker copied while running, "));
        QVERIFY(test::mentions(answered.out, "--source crashed"));
    }

    void zeroedPagesShowACrash()
    {
        const Scene scene(broker_);
        broker_.snapshotTo(scene.logDir, kSnapshotTick);
        scene.dropNewestRecords();
        const std::string log = scene.logsOf("timed-0").back();
        test::writeFile(log, std::vector<std::byte>(fs::file_size(log)));

        const Json answer = scene.check();
        QCOMPARE(sourceIn(answer), "crashed");
        QCOMPARE(problemsIn(answer, /*withThoseOfCopy=*/false), problemsIn(answer));
    }

    void theSourceFollowsFromTheEvidence()
    {
        const Scene scene(broker_);
        broker_.snapshotTo(scene.logDir, kSnapshotTick);
        const std::pair<const char*, const char*> byManifest[] = {
            {"running", "live-copy"}, {"stopped", "crashed"}, {"unknown", "crashed-or-copied"}};
        for (const auto& [state, source] : byManifest) {
            scene.addManifest(state);
            QCOMPARE(sourceIn(scene.check()), source);
        }

        scene.write("server.properties", "node.id=1\nlog.dirs=" + scene.logDir + '\n');
        QCOMPARE(sourceIn(scene.run("check", {scene.at("server.properties"), "--json"}).json()), "crashed");

        scene.addManifest("running");
        QCOMPARE(sourceIn(scene.check("crashed")), "crashed");
        scene.write("files.txt", "1 0 -rw-r--r-- 1 1000 1000 0 2025-01-01 12:00:00.000000000 +0000 /other/.lock\n");
        QCOMPARE(sourceIn(scene.check()), "crashed-or-copied"); // the manifest is that of another log dir

        scene.write("data/.kafka_cleanshutdown", "");
        QCOMPARE(sourceIn(scene.check("live-copy")), "stopped");
    }

    void previewAndRepairTreatALiveCopyAsCrashed()
    {
        const Scene scene(broker_);
        broker_.snapshotTo(scene.logDir, kSnapshotTick);
        scene.dropNewestRecords();
        const std::vector<std::string> repairing{"--dry-run", "--accept-loss", "--backup", scene.at("backup")};
        for (const std::string command : {"preview", "repair"}) {
            const std::vector<std::string> options = command == "repair" ? repairing : std::vector<std::string>();
            scene.addManifest("stopped");
            const CliRun crashed = scene.run(command, options);
            scene.addManifest("running");
            const CliRun copied = scene.run(command, options);
            QCOMPARE(copied.exitCode, crashed.exitCode);
            QVERIFY(test::mentions(copied.err, "crashed"));
            QVERIFY(!test::mentions(crashed.err, "crashed"));
        }
    }

    void mergedResultsKeepTheSource()
    {
        const Scene scene(broker_);
        broker_.snapshotTo(scene.logDir, kSnapshotTick);
        scene.dropNewestRecords();

        scene.write("host.jsonl", scene.run("check", {"--jsonl"}).out);
        const CliRun open = runCli({"report", "--from", scene.at("host.jsonl")});
        QCOMPARE(open.exitCode, 1);
        QCOMPARE(QString::fromStdString(open.out).count(u"running throughout the copy?"_s), 1);

        scene.write("host.jsonl", scene.run("check", {"--jsonl", "--source", "live-copy"}).out);
        QCOMPARE(runCli({"report", "--from", scene.at("host.jsonl")}).exitCode, 0);
    }

    void readsTheManifest()
    {
        const auto manifest = core::parseCollectorManifest(
            "seglens-collect: 1\nhost: kafka-1\nstarted: 2025-01-01T12:00:00Z\nfinished: soon\nbroker: running\n"
            "added: orders-0/\ndisk: Filesystem 1024-blocks Used Available Capacity Mounted on\n"
            "disk: /dev/sda1 100 60 35 64% /\ndisk: nas:/my share 2000 1000 1000 50% /mnt/kafka data\n"
            "disk: /dev/sda1 100 60 35 64% /\nwarning: tar: x: File removed before we read it\n");
        QVERIFY(manifest && manifest->broker == core::CollectorManifest::BrokerState::Running);
        QVERIFY(manifest->started == core::TimestampMs{1'735'732'800'000} && !manifest->finished);
        QVERIFY(manifest->added == std::vector<std::string>{"orders-0"});
        QCOMPARE(manifest->disks.size(), 2U);
        QCOMPARE(manifest->diskOf("/mnt/kafka data/logs")->sizeBytes, 2000U * 1024);
        QCOMPARE(manifest->diskOf("/mnt/kafka")->usedBytes, 60U * 1024);
        QCOMPARE(manifest->warnings.size(), 1U);
        QVERIFY(!core::parseCollectorManifest("Manifest-Version: 1.0\n"));
    }
};

QTEST_APPLESS_MAIN(LiveCopiesTest)
#include "tst_live_copies.moc"
