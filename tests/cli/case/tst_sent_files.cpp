// What customers send: archives in a folder, parts of a partition, copies that were damaged on the way, and pastes.

#include <QProcess>
#include <QTest>

#include <fcntl.h>
#include <filesystem>
#include <fmt/format.h>
#include <random>

#include "core/io/syscalls.h"
#include "core/storage/input/pasted_bytes.h"
#include "tests/cli/check_answer.h"
#include "tests/cli/scratch_copy.h"
#include "tests/support/archives.h"
#include "tests/support/batch_builder.h"
#include "tests/support/paths.h"

namespace fs = std::filesystem;

class TestSentFiles : public QObject {
    Q_OBJECT

    static constexpr const char* kOfDemo = "1 idx-positions-not-increasing";
    static constexpr const char* kSegment = "orders-0/00000000000000001178.log";

    std::unique_ptr<test::ScratchCopy> demo_;

    std::string at(const std::string& name) const { return demo_->temporary.path().toStdString() + "/" + name; }
    std::string demoFile(const std::string& name) const
    {
        return test::asText(test::readFile(demo_->path + "/" + name));
    }
    static std::string paste(const std::string& name) { return test::fixture("account/pastes") + "/pastes/" + name; }

    std::string saved(const std::string& name, const std::string& content) const
    {
        fs::create_directories(fs::path(at(name)).parent_path());
        test::writeFile(at(name), test::ofText(content));
        return at(name);
    }

    std::vector<test::ArchiveMember> demoMembers(const std::string& prefix) const
    {
        test::FileMap files;
        for (const auto& entry : fs::recursive_directory_iterator(demo_->path)) {
            if (entry.is_regular_file()) {
                files[entry.path().lexically_relative(demo_->path)] = test::readFile(entry.path());
            }
        }
        return test::membersOf(files, prefix);
    }
    std::string packedDemo(const std::string& filter = "gzip") const
    {
        return test::asText(test::packed(demoMembers("data/"), "pax", filter));
    }

    /// Packs the small files as the manual of 0.4.0 asked, extracts them to ticket/, and returns the log dir there.
    std::string firstArchive() const
    {
        const QString recipe =
            QStringLiteral("mkdir ticket && find $0 -ls > ticket/files.txt && "
                           "find $0 -type f \\( ! -name '[0-9]*.log*' -o -path '*/__cluster_metadata-0/*' \\) | "
                           "tar -Scf - -T - | tar -xf - -C ticket");
        QProcess shell;
        shell.setWorkingDirectory(demo_->temporary.path());
        shell.start(QStringLiteral("sh"), {QStringLiteral("-c"), recipe, QString::fromStdString(demo_->path)});
        shell.waitForFinished(-1);
        return at("ticket") + demo_->path;
    }

    static std::string withCarriageReturns(const std::string& bytes)
    {
        return QByteArray::fromStdString(bytes).replace("\n", "\r\n").toStdString();
    }
    static std::string widened(const std::string& bytes)
    {
        std::string wide = "\xff\xfe";
        for (const char c : bytes) {
            wide += {c, '\0'};
        }
        return wide;
    }

    static std::string problemsOf(const std::string& path)
    {
        const test::CliRun run = test::runCli({"check", path, "--json"});
        std::string all = std::to_string(run.exitCode);
        for (const test::Json& finding : run.json().value("findings", test::Json::array())) {
            all += finding["severity"] == "info" ? "" : " " + finding["id"].get<std::string>();
        }
        return all;
    }

    static test::CheckAnswer checked(std::vector<std::string> paths, int exitCode)
    {
        paths.insert(paths.begin(), {"check", "--json"});
        const test::CliRun run = test::runCli(paths);
        QTest::qCompare(run.exitCode, exitCode, "run.exitCode", "exitCode", __FILE__, __LINE__);
        return test::CheckAnswer(run);
    }

    /// The offsets of the only partition, counted by state.
    static test::Json offsetsIn(const test::CheckAnswer& answer)
    {
        return answer.json().at("accounts").at(0).at("sum");
    }

    /// The first and last offset that a finding calls missing, as in "554 to 1177".
    static std::string missingIn(const test::CheckAnswer& answer, const std::string& id)
    {
        const test::Json evidence = answer.evidence(id);
        return evidence.at("firstMissing").dump() + " to " + evidence.at("lastMissing").dump();
    }

    /// The finding that asks for this file of orders-0, or null.
    static test::Json requestFor(const test::CheckAnswer& answer, const std::string& file)
    {
        for (const test::Json& finding : answer.findings("segments-needed")) {
            if (finding.at("evidence").at("files") == file) {
                return finding;
            }
        }
        return {};
    }

    static void says(const std::vector<std::string>& args, int exitCode, const char* phrase)
    {
        const test::CliRun run = test::runCli(args);
        const std::string all = run.out + run.err;
        QVERIFY2(run.exitCode == exitCode && test::mentions(all, phrase), all.c_str());
    }

    static void blamesTheCopy(const std::string& path, const char* phrase)
    {
        says({"check", path}, 3, phrase);
        QCOMPARE(problemsOf(path), "3");
        QVERIFY(!test::mentions(test::runCli({"check", path}).out, "seglens repair"));
    }

private Q_SLOTS:
    void aListOfTheseVeryFilesExcusesNoLoss()
    {
        for (const char* const lists : {"find data -ls", "ls -lR \"$(pwd -P)/data\""}) {
            const QTemporaryDir top;
            const std::string folder = top.path().toStdString();
            test::copyTree(test::sourceDir() + "/resources/demo", folder + "/data");
            QCOMPARE(std::system(("cd '" + folder + "' && " + lists + " > files.txt").c_str()), 0);
            std::filesystem::remove(folder + "/data/orders-0/00000000000000000554.log");
            QCOMPARE(missingIn(checked({folder + "/data", folder + "/files.txt"}, 1), "seg-missing"), "554 to 1177");
            QCOMPARE(missingIn(checked({folder + "/data"}, 1), "seg-missing"), "554 to 1177");
        }
    }

    void init() { demo_ = std::make_unique<test::ScratchCopy>(test::sourceDir() + "/resources/demo"); }

    void archivesInAFolderAreOpened()
    {
        const std::string log = "[2026-01-05 15:06:29,524] INFO Kafka version: 4.4.0 (kafka.server.BrokerServer)\n";
        saved("a/data.tgz", packedDemo());
        saved("a/server.log", log);
        saved("a/photos.zip", test::asText(test::packed({{.path = "cat.jpg", .bytes = test::ofText("x")}}, "zip")));
        QCOMPARE(problemsOf(at("a")), kOfDemo);
        says({"check", at("a")}, 1, "server.log");
        says({"repair", at("a"), "--lossless", "--yes", "--backup", at("backup")}, 3, "cannot be modified");

        // A corrupt broker beside a healthy one, on disk and in an archive.
        const std::string corrupt = saved("b/broker-2.tgz", packedDemo());
        QCOMPARE(demo_->change("repair", {"--lossless"}).exitCode, 0);
        test::copyTree(demo_->path, at("b/broker-1"));
        QCOMPARE(problemsOf(at("b")), kOfDemo);
        std::vector<test::ArchiveMember> both = demoMembers("broker-1/");
        both.push_back({.path = "broker-2.tgz", .bytes = test::readFile(corrupt)});
        QCOMPARE(problemsOf(saved("both.tar", test::asText(test::packed(both, "pax")))), kOfDemo);
    }

    void anExtractedArchiveIsReadOnce()
    {
        saved("a/bundle.tgz", packedDemo());
        test::copyTree(demo_->path, at("a/data"));
        QCOMPARE(problemsOf(at("a")), kOfDemo);
        const test::CliRun repaired =
            test::runCli({"repair", at("a"), "--lossless", "--yes", "--backup", at("backup"), "--json"});
        QCOMPARE(repaired.exitCode, 0);
        QCOMPARE(repaired.json().at("changes").size(), 1U);
        QCOMPARE(repaired.json().at("changes").at(0).at("files").size(), 1U);
        says({"check", at("a")}, 0, "Skipped bundle.tgz");
    }

    void archivesThatCannotBeOpenedAreListed()
    {
        QCOMPARE(demo_->change("repair", {"--lossless"}).exitCode, 0);
        saved("a/broker-2.tgz", "not found");
        says({"check", at("a")}, 3, "broker-2.tgz");
        test::copyTree(demo_->path, at("a/broker-1"));
        says({"check", at("a")}, 3, "broker-2.tgz");
        fs::resize_file(at("a/broker-2.tgz"), std::uintmax_t{257} << 20);
        says({"check", at("a")}, 3, "broker-2.tgz was not unpacked");
        fs::rename(at("a/broker-2.tgz"), at("a/broker-1/backup.tgz"));
        QCOMPARE(problemsOf(at("a")), "0");
    }

    void filesThatWereNotSentAreNotMissing()
    {
        for (const std::string base : {"00000000000000001178", "00000000000000001700"}) {
            for (const char* const suffix : {".log", ".index"}) {
                saved(fmt::format("of{0}/{0}{1}", base, suffix), demoFile("orders-0/" + base + suffix));
            }
        }
        QCOMPARE(problemsOf(at("of00000000000000001178")), "0");
        QCOMPARE(problemsOf(at("of00000000000000001700")), kOfDemo);
        const std::string stem = at("of00000000000000001178/00000000000000001178");
        says({"check", stem + ".log", stem + ".index"}, 0, "1 partition.");
    }

    void theFileListTellsWhatWasNotSent()
    {
        const std::string copy = firstArchive();
        // The demo's corrupt index belongs to segment 1700.
        QCOMPARE(problemsOf(at("ticket")), "1 segments-needed");
        QVERIFY(!requestFor(checked({at("ticket")}, 1), "00000000000000001700.log").is_null());
        QCOMPARE(offsetsIn(checked({copy + "/orders-0"}, 1)).dump(), R"({"not-sent":3369})");
        says({"preview", copy}, 0, "4 partitions");

        fs::copy(demo_->path + "/orders-0/00000000000000001700.log", copy + "/orders-0");
        QCOMPARE(problemsOf(at("ticket")), kOfDemo);
        // The next segment is 2295.
        QCOMPARE(offsetsIn(checked({copy + "/orders-0"}, 1)).dump(), R"({"not-sent":2774,"readable":595})");
        QVERIFY(!test::mentions(test::runCli({"check", at("ticket")}).out, "seglens repair"));

        fs::copy(demo_->path + "/orders-0", copy + "/orders-0",
                 fs::copy_options::overwrite_existing | fs::copy_options::recursive);
        QCOMPARE(problemsOf(at("ticket")), kOfDemo); // the other partitions are not taken for wiped
        says({"check", at("ticket")}, 1, "seglens repair");

        fs::resize_file(copy + "/" + kSegment, 20'000); // an interrupted download
        QCOMPARE(offsetsIn(checked({copy + "/orders-0"}, 1)).at("not-sent"), 522);
    }

    void aSegmentThatTheListLacksIsMissing()
    {
        fs::remove(demo_->path + "/" + kSegment);
        const std::string copy = firstArchive();
        QCOMPARE(missingIn(checked({at("ticket")}, 1), "seg-not-listed"), "1178 to 1699");
        QVERIFY(!test::mentions(test::runCli({"check", at("ticket")}).out, "seglens repair"));
        says({"repair", copy + "/orders-0", "--accept-loss", "--dry-run"}, 4, "file list");
        says({"recover", copy, "--dry-run"}, 4, "file list");
    }

    void aSegmentWithoutTracesIsAskedAbout()
    {
        for (const char* const suffix : {"log", "index", "timeindex", "txnindex", "snapshot"}) {
            fs::remove(fs::path(demo_->path + "/" + kSegment).replace_extension(suffix));
        }
        firstArchive();
        const test::Json request = requestFor(checked({at("ticket")}, 1), "00000000000000000554.log");
        QVERIFY2(test::mentions(request.at("sentence"), "missing"), request.dump().c_str());
    }

    void theSmallFilesOfAPartitionAreChecked()
    {
        test::writeFile(demo_->path + "/prices-0/partition.metadata", test::ofText("nonsense"));
        firstArchive();
        says({"check", at("ticket")}, 1, "prices-0/partition.metadata");
    }

    void aListThatIsCutOffProvesNoLoss()
    {
        firstArchive();
        QByteArrayList lines =
            QByteArray::fromStdString(test::asText(test::readFile(at("ticket/files.txt")))).split('\n');
        lines.removeIf([](const QByteArray& line) { return line.contains("orders-0/00000000000000001178."); });
        saved("ticket/files.txt", lines.join('\n').toStdString());
        QCOMPARE(problemsOf(at("ticket")), "1 segments-needed"); // for the demo's corrupt index
    }

    void convertedFilesAreToBeCopiedAgain()
    {
        const std::string log = demoFile(kSegment);
        blamesTheCopy(saved("ps/00000000000000001178.log", widened(log)), "PowerShell");
        blamesTheCopy(at("ps"), "PowerShell");
        says({"check", saved("segment.bin", withCarriageReturns(log))}, 3, "text mode");
        blamesTheCopy(
            saved("utf8/00000000000000001178.log", QString::fromUtf8(log.data(), std::ssize(log)).toStdString()),
            "converted as text");
        for (const auto& entry : fs::recursive_directory_iterator(demo_->path)) {
            if (entry.path().extension() == ".log") {
                test::writeFile(entry.path(),
                                test::ofText(withCarriageReturns(test::asText(test::readFile(entry.path())))));
            }
        }
        blamesTheCopy(demo_->path, "text mode");
        blamesTheCopy(demo_->path + "/orders-0", "text mode");
        blamesTheCopy(saved("ftp.tgz", packedDemo()), "text mode");
        const std::string converted = demoFile(kSegment);
        QVERIFY(demo_->change("repair", {"--accept-loss"}).exitCode > 1);
        QCOMPARE(demoFile(kSegment), converted);
    }

    void aCompressedBatchWithoutCarriageReturnsIsNotTakenForIncomplete()
    {
        std::mt19937 random(1);
        std::string value(50'000, ' ');
        std::ranges::generate(value, [&random] { return static_cast<char>(random()); });
        const std::string batch =
            test::asText(test::encodeBatch({.codec = core::CodecId::Gzip, .records = {{.value = value}}}));

        std::string converted = batch;
        std::erase(converted, '\r');
        blamesTheCopy(saved("tr/00000000000000000000.log", converted), "line ends");
        says({"check", saved("cut/00000000000000000000.log", batch.substr(0, converted.size()))}, 1, "log-torn-tail");
    }

    void convertedArchivesAreToBeCopiedAgain()
    {
        const std::string banner = "Defaulted container \"kafka\" out of: kafka, init (init)\n";
        for (const char* const filter : {"gzip", ""}) {
            const std::string archive = packedDemo(filter);
            QCOMPARE(problemsOf(saved("a.tgz", banner + archive)), kOfDemo);
            says({"check", at("a.tgz")}, 1, "kubectl");
            says({"check", saved("a.tgz", withCarriageReturns(banner + archive))}, 3, "terminal");
            says({"check", saved("a.tgz", widened(archive))}, 3, "PowerShell");
        }
    }

    void aTarBehindALineOfTextIsNotTakenForSettings()
    {
        std::vector<test::ArchiveMember> members = demoMembers("data/");
        const std::vector<test::ArchiveMember> settings =
            test::membersOf({{"server.properties", test::ofText("# broker\nlog.dirs=/data\nnode.id=1\n")}}, "");
        members.insert(members.begin(), settings.begin(), settings.end());
        const std::string archive = test::asText(test::packed(members, "pax", ""));
        const std::string expected = problemsOf(saved("plain.tar", archive));
        QVERIFY2(test::mentions(expected, "idx-positions-not-increasing"), expected.c_str());
        QCOMPARE(problemsOf(saved("a.tar", "Defaulted container \"kafka\" out of: kafka, init\n" + archive)), expected);
    }

    void aZipWithDeflate64IsRefusedInOneLine()
    {
        const test::CliRun run = test::runCli({"check", test::fixture("ticket/deflate64") + "/deflate64/in.zip"});
        const std::string all = run.out + run.err;
        QCOMPARE(run.exitCode, 3);
        QVERIFY2(test::mentions(all, "Deflate64") && std::count(all.begin(), all.end(), '\n') == 1, all.c_str());
    }

    void filesOfMacOsAreNamed()
    {
        demo_->write("orders-0/._00000000000000000000.log", std::string("\0\5\x16\7\0\2\0\0Mac OS X", 16));
        blamesTheCopy(demo_->path, "macOS");
    }

    void twoPartitionsInOneFolder()
    {
        for (const char* const dir : {"/prices-0", "/orders-0"}) {
            fs::copy(demo_->path + dir, at("mixed"),
                     fs::copy_options::overwrite_existing | fs::copy_options::recursive);
        }
        blamesTheCopy(at("mixed"), "two different logs");
    }

    void pastesAreBytes()
    {
        const test::ByteVector batch = test::readFile(paste("batch.bin"));
        const test::Json rows = test::runCli({"records", paste("batch.bin"), "--json"}).json()["rows"];
        QCOMPARE(rows.size(), std::size_t{10});
        for (const char* const name : {"b64.txt", "hd.txt", "hd2.txt", "hex.txt", "xxd.txt"}) {
            const std::string text = test::asText(test::readFile(paste(name)));
            QVERIFY2(core::pastedBytes(text) == batch, name);
            QVERIFY2(core::pastedBytes(withCarriageReturns("```\n$ head\n" + text + "```\n")) == batch, name);
            QVERIFY2(test::runCli({"records", paste(name), "--json"}).json()["rows"] == rows, name);
            says({"check", paste(name)}, 0, "pasted");
            for (std::size_t cut = 200; cut < 400; ++cut) {
                const test::ByteVector part = core::pastedBytes(text.substr(0, cut));
                QVERIFY2(part.size() > 16 && std::ranges::equal(part, std::span(batch).first(part.size())),
                         text.substr(0, cut).c_str());
            }
            const std::string cutOff = saved("cut.txt", text.substr(0, 500));
            says({"fields", cutOff}, 3, "baseOffset");
            blamesTheCopy(cutOff, "cut off");
        }
        QCOMPARE(test::toHex(core::pastedBytes("00000000  01 02  |..|\n*\n00000006  03  |.|\n00000007")),
                 test::toHex(test::fromHex("01020102010203")));
        QVERIFY(core::pastedBytes("0000000 0201 0003\n0000003") == test::fromHex("010203"));
        QVERIFY(core::pastedBytes("00000000  01 02\n*\n7fffffffff").empty());
    }

    void pastesComeFromStandardInput()
    {
        for (const char* const command : {"check", "records"}) {
            const core::OpenFile input(::open(paste("xxd.txt").c_str(), O_RDONLY));
            std::string said;
            app::CliStreams streams;
            streams.out = [&said](std::string_view text) {
                said += text;
                return 0;
            };
            streams.err = [&said](std::string_view text) { said += text; };
            streams.in = input.fd();
            QVERIFY2(app::runCli({command, "-"}, streams) == 0 && test::mentions(said, "pasted"), said.c_str());
        }
    }

    void textWithoutBytesAsksForTheFile()
    {
        says({"check", paste("dump.txt")}, 3, "Ask for the file itself");
        saved("dump/00000000000000001178.log", test::asText(test::readFile(paste("dump.txt"))));
        says({"check", at("dump")}, 3, "Ask for the file itself");
        says({"check", saved("server.log", "")}, 3, "is empty");
    }

    void topicIdsInOtherForms()
    {
        const auto strays = [this](const std::string& ids) {
            const test::CliRun run =
                test::runCli({"preview", demo_->path + "/orders-0", "--topic-ids", saved("ids", ids)});
            return run.exitCode;
        };
        QCOMPARE(strays("Ori4A0sdS2aAWSS5_9YmDQ orders\n"), 0);
        QCOMPARE(strays("\"orders\",\"Ori4A0sdS2aAWSS5_9YmDQ\"\n"), 0);
        QCOMPARE(strays("orders AAECAwQFBgcICQoLDA0ODw\n"), 1);
        QCOMPARE(strays("orders 0\n"), 2);
        QCOMPARE(strays("\n"), 2);
    }

    void aResultWithSortedKeysKeepsItsSteps()
    {
        const test::CliRun checked = test::runCli({"check", demo_->path, "--jsonl"});
        std::string sorted;
        for (const test::Json& line : checked.jsonLines()) {
            sorted += line.dump() + '\n';
        }
        const auto merged = [this](const std::string& result) {
            return test::runCli({"report", "--from", saved("host.jsonl", result)}).out;
        };
        QCOMPARE(merged(sorted), merged(checked.out));
    }

    void refusalsNameWhatWorks()
    {
        const std::string orders = demo_->path + "/orders-0";
        says({"records", orders + "/00000000000000000000.index"}, 3, "seglens index");
        says({"recover", demo_->path, demo_->path}, 2, "--log-dir");
        says({"find", orders, "--filter", "value contains graz"}, 0, "--payload text");
        QVERIFY(test::mentions(test::runCli({"records", orders, "-n", "1"}, {}, true).out, "--payload text"));
        for (const char* const dir : {"/__consumer_offsets-1/", "/__consumer_offsets-2/"}) {
            fs::copy(demo_->path + "/__consumer_offsets-0", demo_->path + dir);
            fs::remove(demo_->path + dir + "00000000000000000000.log");
        }
        QCOMPARE(std::ranges::count(test::runCli({"groups", demo_->path}).err, '\n'), 1);
    }

    void previewDoesNotPassForARepair()
    {
        const std::string said = test::runCli({"preview", demo_->path, "--verbose"}).out;
        QVERIFY2(test::mentions(said, "recover the metadata log") && !test::mentions(said, "rebuild the indexes"),
                 said.c_str());
    }
};

QTEST_GUILESS_MAIN(TestSentFiles)
#include "tst_sent_files.moc"
