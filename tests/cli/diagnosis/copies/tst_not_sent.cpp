// What was not sent is neither damaged nor intact, and the answer asks for it. The copies are made from the demo, whose
// one corrupt index is repaired first, and from the demo cluster.

#include <QProcess>
#include <QRegularExpression>
#include <QTest>

#include <filesystem>
#include <fmt/format.h>
#include <fnmatch.h>

#include "tests/cli/scratch_copy.h"
#include "tests/support/archives.h"
#include "tests/support/paths.h"
#include "tests/support/sample.h"

namespace fs = std::filesystem;

class TestNotSent : public QObject {
    Q_OBJECT

    static constexpr const char* kSegment = "orders-0/00000000000000001178.log"; // offsets 1178 to 1699
    static constexpr const char* kCall = "sh seglens-collect SETTINGS LOGS";
    static constexpr const char* kCallWithMetadata = "sh seglens-collect -m SETTINGS LOGS";

    test::FileMap healthy_;
    std::unique_ptr<QTemporaryDir> folder_;

    std::string at(const std::string& name) const { return folder_->path().toStdString() + "/" + name; }

    static test::FileMap filesBelow(const std::string& path)
    {
        test::FileMap files;
        for (const auto& entry : fs::recursive_directory_iterator(path)) {
            if (entry.is_regular_file()) {
                files[entry.path().lexically_relative(path)] = test::readFile(entry.path());
            }
        }
        return files;
    }

    std::string saved(const std::string& name, const test::ByteVector& bytes) const
    {
        fs::create_directories(fs::path(at(name)).parent_path());
        test::writeFile(at(name), bytes);
        return at(name);
    }

    std::string savedFolder(const std::string& name, const test::FileMap& files) const
    {
        for (const auto& [path, bytes] : files) {
            saved(fmt::format("{}/{}", name, path), bytes);
        }
        return at(name);
    }

    /// As `tar --exclude` does it.
    std::string archiveWithout(const char* pattern) const
    {
        test::FileMap files = healthy_;
        std::erase_if(files, [pattern](const auto& file) { return fnmatch(pattern, file.first.c_str(), 0) == 0; });
        return saved("without.tar", test::packed(test::membersOf(files, "data/"), "pax"));
    }

    /// Runs the collector on a host that has this log dir, and returns its archive.
    std::string collected(const std::string& name, const std::string& logDir, const std::string& call) const
    {
        saved(name + ".properties", test::ofText("log.dirs=" + logDir + "\n"));
        fs::create_directories(at("logs"));
        const QString command =
            QString::fromStdString(call)
                .replace(QStringLiteral("seglens-collect"),
                         QString::fromStdString(test::sourceDir() + "/packaging/seglens-collect -o " + name + ".tgz"))
                .replace(QStringLiteral("SETTINGS LOGS"), QString::fromStdString(name + ".properties logs"));
        QProcess shell;
        shell.setWorkingDirectory(folder_->path());
        shell.start(QStringLiteral("sh"), {QStringLiteral("-c"), command});
        shell.waitForFinished(-1);
        return at(name + ".tgz");
    }

    /// The problems and the damaged offsets that `check --json` states; empty if there are none.
    static std::string faultsIn(const test::Json& answer)
    {
        std::string faults;
        for (const test::Json& finding : answer.value("findings", test::Json::array())) {
            if (finding["severity"] != "info") {
                faults += finding["id"].get<std::string>() + " ";
            }
        }
        for (const test::Json& account : answer.value("accounts", test::Json::array())) {
            for (const test::Json& range : account["ranges"]) {
                if (range["state"] == "corrupt" || range["state"] == "missing" || range["state"] == "deleted") {
                    faults += range.dump() + " ";
                }
            }
        }
        return faults;
    }

    static test::Json checked(std::vector<std::string> paths)
    {
        paths.insert(paths.begin(), {"check", "--json"});
        return test::runCli(paths).json();
    }

    /// The calls of the collector, one on each line, without the user and the paths of the test's own host.
    static std::string callsIn(const test::Json& answer)
    {
        std::string calls;
        for (const test::Json& request : answer.value("requests", test::Json::array())) {
            calls += (calls.empty() ? "" : "\n") + request["command"].get<std::string>();
        }
        const QRegularExpression onHost(
            QStringLiteral(R"(sudo -u \S+ sh -s --( -m|) /\S+\.properties /\S+/logs(.*) < seglens-collect)"));
        return QString::fromStdString(calls)
            .replace(onHost, QStringLiteral(R"(sh seglens-collect\1 SETTINGS LOGS\2)"))
            .toStdString();
    }

    static std::string corruptSegmentLog()
    {
        return "[2026-01-05 15:06:29,524] ERROR [ReplicaManager broker=1] Error processing fetch with max size 1048576 "
               "from consumer on partition orders-0 (kafka.server.ReplicaManager)\n"
               "org.apache.kafka.common.errors.CorruptRecordException: Found record size 0 smaller than minimum record "
               "overhead (14) in file /var/lib/kafka/" +
               std::string(kSegment) + ".\n";
    }

private Q_SLOTS:
    void initTestCase()
    {
        const test::ScratchCopy demo(test::sourceDir() + "/resources/demo");
        QCOMPARE(demo.change("repair", {"--lossless"}).exitCode, 0);
        healthy_ = filesBelow(demo.path);
    }

    void init() { folder_ = std::make_unique<QTemporaryDir>(); }

    void aCutArchiveStatesNoLoss_data()
    {
        QTest::addColumn<QString>("format");
        QTest::addColumn<QString>("filter");
        QTest::newRow("tar") << QStringLiteral("gnutar") << QString();
        QTest::newRow("tgz") << QStringLiteral("gnutar") << QStringLiteral("gzip");
        QTest::newRow("zip") << QStringLiteral("zip") << QString();
    }

    void aCutArchiveStatesNoLoss()
    {
        QFETCH(QString, format);
        QFETCH(QString, filter);
        constexpr std::size_t kStep = 97; // the seed decides where the steps begin, so that any byte can be the last
        constexpr std::size_t kSampledCuts = 12;

        // tar takes the files in the order of the directory, which is none.
        std::vector<test::ArchiveMember> members = test::membersOf(healthy_, "data/");
        std::mt19937_64 random(test::sampleSeed());
        std::shuffle(members.begin(), members.end(), random);
        const test::ByteVector whole = test::packed(members, format.toStdString(), filter.toStdString());

        test::Sample sample(static_cast<int>(whole.size() / kStep / kSampledCuts));
        for (std::size_t size = 1 + random() % kStep; size < whole.size(); size += kStep) {
            if (sample.skips()) {
                continue;
            }
            const std::string cut = saved("cut", {whole.begin(), whole.begin() + static_cast<std::ptrdiff_t>(size)});
            const std::string faults = faultsIn(checked({cut}));
            QVERIFY2(faults.empty(), fmt::format("{} of {} bytes: {}", size, whole.size(), faults).c_str());
        }
    }

    void theReportOfACutArchiveStatesNoLoss()
    {
        test::ByteVector archive = test::packed(test::membersOf(healthy_, "data/"), "gnutar");
        archive.resize(archive.size() / 2);
        test::runCli({"report", saved("cut.tar", archive), "--output", at("report.md")});
        const std::string report = test::asText(test::readFile(at("report.md")));
        QVERIFY2(test::mentions(report, "was not sent") && !test::mentions(report, "Lost, unless"), report.c_str());
    }

    void aKindThatIsAbsentThroughoutWasNotSent()
    {
        for (const char* const pattern :
             {"*.log", "*.index", "*.timeindex", "*.txnindex", "*.snapshot", "*index", "*/0*", "*checkpoint",
              "*/partition.metadata", "meta.properties", "*/quorum-state", ".*", "__cluster_metadata-0/*"}) {
            const test::CliRun run = test::runCli({"check", archiveWithout(pattern), "--json"});
            const std::string faults = faultsIn(run.json());
            QVERIFY2(run.exitCode == 0 && faults.empty(), fmt::format("{}: {}", pattern, faults).c_str());
        }
        for (const char* const pattern : {"*.log", "*/partition.metadata"}) {
            QCOMPARE(checked({archiveWithout(pattern)})["unsettled"], true);
            QCOMPARE(callsIn(checked({archiveWithout(pattern)})), kCall);
            QCOMPARE(test::runCli({"preview", archiveWithout(pattern)}).exitCode, 0);
        }
    }

    void whatOnlyOnePartitionOrAFolderLacksIsMissing()
    {
        QVERIFY(test::mentions(faultsIn(checked({archiveWithout("orders-0/*.log")})), "dir-empty"));
        QCOMPARE(faultsIn(checked({archiveWithout("orders-0/partition.metadata")})), "pmeta-missing ");

        test::FileMap files = healthy_;
        std::erase_if(files, [](const auto& file) { return file.first.ends_with(".log"); });
        const std::string folder = savedFolder("data", files);
        QCOMPARE(test::runCli({"check", folder}).exitCode, 1);
        QCOMPARE(test::runCli({"recover", folder, "--dry-run"}).exitCode, 4);
    }

    void aFolderWithoutAKindGetsBothReadings()
    {
        test::FileMap files = healthy_;
        files.erase("orders-0/partition.metadata");
        QVERIFY(!test::mentions(test::runCli({"check", savedFolder("one", files)}).out, "left out"));

        std::erase_if(files, [](const auto& file) { return file.first.ends_with("partition.metadata"); });
        const test::CliRun run = test::runCli({"check", savedFolder("all", files)});
        QVERIFY2(run.exitCode == 1 && test::mentions(run.out, "left out"), run.out.c_str());
    }

    void aLoggedSegmentIsAskedFor()
    {
        const std::string log = saved("server.log", test::ofText(corruptSegmentLog()));
        const std::string call = fmt::format("{} {}", kCall, kSegment);
        for (const std::string& archive :
             {collected("first", savedFolder("data", healthy_), kCall), archiveWithout("*.log")}) {
            // `check` asks for all that a repair needs, and `explain` only for what answers the line.
            QCOMPARE(callsIn(checked({archive, log})), fmt::format("{} orders-0", kCallWithMetadata));
            QVERIFY(!test::mentions(test::runCli({"check", archive, log}).out, "no damage"));

            const test::Json place = test::runCli({"explain", log, archive, "--json"}).json()["places"][0];
            QCOMPARE(place["state"], "not-sent");
            QCOMPARE(callsIn(place), call);
        }

        const std::string second = collected("second", at("data"), call);
        QCOMPARE(callsIn(checked({second, log})), "");
        QCOMPARE(test::runCli({"explain", log, second, "--json"}).json()["places"][0]["state"], "not-found");
    }

    void followingTheCallsLeadsToTheRepair()
    {
        const std::string data = at("data");
        test::copyTree(test::sourceDir() + "/resources/demo", data);
        const std::string first = collected("1", data, kCallWithMetadata);
        QCOMPARE(callsIn(checked({first})), fmt::format("{} orders-0", kCall));
        const std::string second = collected("2", data, fmt::format("{} orders-0/00000000000000001700.log", kCall));
        QCOMPARE(callsIn(checked({second})), fmt::format("{} orders-0", kCall));

        fs::create_directory(at("ticket"));
        fs::copy(first, at("ticket"));
        fs::copy(second, at("ticket"));
        for (const test::Json& answer : {checked({second}), checked({first, second}), checked({at("ticket")})}) {
            QCOMPARE(faultsIn(answer), "idx-positions-not-increasing ");
        }

        // The last archive has neither the segment nor the metadata log.
        const std::string third = collected("3", data, fmt::format("{} prices-0", kCall));
        const test::Json ofAll = checked({first, second, third});
        QCOMPARE(faultsIn(ofAll), "idx-positions-not-increasing ");
        QVERIFY(!test::mentions(ofAll.at("verdict").at("notChecked").dump(), "metadata log"));
    }

    void theMetadataLogIsOnlyAskedForIfNeeded()
    {
        const std::string data = savedFolder("data", healthy_);
        const test::Json ofHealthy = checked({collected("healthy", data, kCall)});
        QCOMPARE(faultsIn(ofHealthy) + callsIn(ofHealthy), "");

        // Whether the records are lost depends on the partition's other replicas.
        fs::remove(data + "/" + kSegment);
        const test::Json ofLoss = checked({collected("loss", data, kCall)});
        QCOMPARE(callsIn(ofLoss), fmt::format("{} orders-0", kCallWithMetadata));
        QVERIFY(test::mentions(ofLoss["requests"][0]["text"].get<std::string>(), "credentials"));
    }

    void replicasThatDifferInSizeAreAskedFor()
    {
        std::vector<std::string> archives;
        for (const std::string name : {"kafka-1", "kafka-2", "kafka-3"}) {
            archives.push_back(collected(name, test::sourceDir() + "/resources/demo-cluster/" + name, kCall));
        }
        const test::Json answer = checked(archives);
        QCOMPARE(faultsIn(answer), "");
        QCOMPARE(callsIn(answer), fmt::format("{0} orders-0\n{1} orders-0\n{1} orders-0", kCallWithMetadata, kCall));
        QVERIFY(test::mentions(answer["requests"][2]["text"].get<std::string>(), "broker 3"));
    }

    void aBrokerThatSentLessThanItsPeersHasLostNothing()
    {
        const std::string cluster = test::sourceDir() + "/resources/demo-cluster/";
        const std::string peer = collected("peer", cluster + "kafka-2", kCallWithMetadata);
        test::FileMap files = filesBelow(cluster + "kafka-3");
        std::erase_if(files, [](const auto& file) { return file.first.ends_with(".log"); });
        const std::string withoutLogs = saved("3.tar", test::packed(test::membersOf(files, "data/"), "pax"));

        QCOMPARE(faultsIn(checked({peer, withoutLogs})), "");
        QCOMPARE(faultsIn(checked({peer, collected("small", cluster + "kafka-3", kCall)})), "");
    }

    void noRecordIsGivenUpThatAnUnsentReplicaMayHave()
    {
        const std::string cluster = test::sourceDir() + "/resources/demo-cluster/";
        const test::ScratchCopy torn(cluster + "kafka-1"); // it has lost the end of orders-0
        const std::string archive = collected("peer", cluster + "kafka-2", kCall);
        fs::create_directory(at("got"));
        QCOMPARE(std::system(fmt::format("tar -xzf '{}' -C '{}'", archive, at("got")).c_str()), 0);

        const test::CliRun run = test::runCli({"repair", torn.path, at("got"), "--accept-loss", "--dry-run"});
        QVERIFY2(run.exitCode == 4 && test::mentions(run.err, fmt::format("{} orders-0", kCall)), run.err.c_str());
        QCOMPARE(test::runCli({"repair", torn.path, "--accept-loss", "--dry-run"}).exitCode, 0);
    }

    void aPartitionThatWasNotSentIsNotAbsent()
    {
        const std::string data = savedFolder("data", healthy_);
        const std::string archive = collected("all", data, fmt::format("{} orders-0", kCallWithMetadata));
        fs::create_directory(at("got"));
        QCOMPARE(std::system(fmt::format("tar -xzf '{}' -C '{}' --exclude=prices-0", archive, at("got")).c_str()), 0);
        QCOMPARE(faultsIn(checked({at("got")})), "");
    }

    void aSegmentIsRecognisedByItsBatches()
    {
        for (const char* const name : {"00000000000000001178.log.20250305", "00000000000000001178.log_bak", "broken"}) {
            const test::ScratchCopy copy(savedFolder("data", healthy_));
            fs::rename(copy.path + "/" + kSegment, copy.path + "/orders-0/" + name);
            const std::string out = test::runCli({"check", copy.path}).out;
            QVERIFY2(test::mentions(out, name) && !test::mentions(out, "only a backup"), out.c_str());
            QCOMPARE(copy.change("repair", {"--lossless"}).exitCode, 0);
            QVERIFY(test::readFile(copy.path + "/" + kSegment) == healthy_.at(kSegment));
        }

        // The first and the active segment leave no gap between others.
        for (const std::string file : {"orders-0/00000000000000000000.log", "orders-0/00000000000000002793.log"}) {
            const test::ScratchCopy copy(at("data"));
            fs::rename(copy.path + "/" + file, copy.path + "/" + file + ".filepart");
            const std::string out = test::runCli({"check", copy.path}).out;
            QVERIFY2(!test::mentions(out, "only a backup") && !test::mentions(out, "unless you have a backup"),
                     out.c_str());
            QCOMPARE(copy.change("repair", {"--lossless"}).exitCode, 0);
            QVERIFY(filesBelow(copy.path) == healthy_);
        }

        // A copy of a segment that is there replaces none.
        test::FileMap files = healthy_;
        files["orders-0/saved"] = healthy_.at("orders-0/00000000000000000554.log");
        files.erase(kSegment);
        QVERIFY(!test::mentions(faultsIn(checked({savedFolder("other", files)})), "seg-name-not-canonical"));
    }

    void aGitLfsPointerWasNotSent()
    {
        const test::ByteVector pointer = test::ofText(
            "version https://git-lfs.github.com/spec/v1\noid sha256:" + std::string(64, 'a') + "\nsize 34483\n");
        for (const char* const file : {kSegment, "meta.properties"}) {
            test::FileMap files = healthy_;
            files[file] = pointer;
            const test::ScratchCopy copy(savedFolder("data", files));
            const test::CliRun run = test::runCli({"check", copy.path, "--json"});
            QCOMPARE(faultsIn(run.json()), "");
            QVERIFY2(run.exitCode == 3 && test::mentions(run.out, "Git LFS"), run.out.c_str());
            QVERIFY(copy.change("repair", {"--accept-loss"}).exitCode > 1);
            QVERIFY(filesBelow(copy.path) == files);
        }
    }

    void aLinkIntoGitAnnexWasNotSent()
    {
        const std::string data = savedFolder("data", healthy_);
        fs::remove(data + "/" + kSegment);
        fs::create_symlink("../../.git/annex/objects/xx/yy/KEY.log/KEY.log", data + "/" + kSegment);

        const test::CliRun run = test::runCli({"check", data, "--json"});
        QCOMPARE(faultsIn(run.json()), "");
        QVERIFY2(run.exitCode == 3 && test::mentions(run.out, "git annex get"), run.out.c_str());
        QCOMPARE(test::runCli({"repair", data, "--accept-loss", "--dry-run"}).exitCode, 4);
    }
};

QTEST_GUILESS_MAIN(TestNotSent)
#include "tst_not_sent.moc"
