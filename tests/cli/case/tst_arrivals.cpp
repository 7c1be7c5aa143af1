// A file gets the same answer however it arrives, or one sentence that names the cause. No such excuse may hide a loss.

#include <QTest>

#include <filesystem>
#include <set>

#include "core/case/settings/describe_output.h"
#include "core/storage/input/pasted_bytes.h"
#include "core/storage/input/wrapped_lines.h"
#include "core/storage/settings/settings.h"
#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"
#include "tests/support/archives.h"

namespace fs = std::filesystem;

using test::Json;
using test::mentions;

class TestArrivals : public QObject {
    Q_OBJECT

    std::unique_ptr<test::StepBench> bench_;

    static constexpr const char* kPage = "\n<!DOCTYPE html>\n<html><body>Sign in</body></html>\n";
    static constexpr const char* kSegment = "00000000000000000310";

    static std::string recorded(const std::string& path) { return test::fixture("arrivals/sent") + '/' + path; }
    static std::string textOf(const std::string& path) { return test::asText(test::readFile(path)); }
    static std::string saved(const std::string& name) { return textOf(recorded("text-as-saved/" + name)); }
    static std::string orders() { return recorded("text-as-saved/lone/orders-0"); }

    static std::string written(const std::string& path, const std::string& text)
    {
        fs::create_directories(fs::absolute(path).parent_path());
        test::writeFile(path, test::ofText(text));
        return path;
    }

    static std::string zipOf(const std::string& folder)
    {
        std::vector<test::ArchiveMember> members;
        for (const fs::directory_entry& entry : fs::directory_iterator(folder)) {
            const fs::path& file = entry.path();
            members.push_back({.path = "sent/" + file.filename().string(), .bytes = test::readFile(file.string())});
        }
        return written("sent.zip", test::asText(test::packed(members, "zip")));
    }

    /// The exit code of `check`, and the ids of the findings that are worse than a note.
    static std::string problems(const std::string& path)
    {
        const test::CliRun run = test::runCli({"check", "--json", path});
        std::set<std::string> ids;
        for (const Json& finding : run.json().value("findings", Json::array())) {
            if (finding.at("severity") != "info") {
                ids.insert(finding.at("id").get<std::string>());
            }
        }
        std::string all = std::to_string(run.exitCode);
        for (const std::string& id : ids) {
            all.append(" ").append(id);
        }
        return all;
    }

    static std::string said(const std::vector<std::string>& command)
    {
        const test::CliRun run = test::runCli(command);
        return run.out + run.err;
    }

    static std::string wrapped(const std::string& text, std::size_t width)
    {
        std::string narrow;
        std::size_t column = 0;
        for (const char c : text) {
            if (column == width && c != '\n') {
                narrow += '\n';
                column = 0;
            }
            narrow += c;
            column = c == '\n' ? 0 : column + 1;
        }
        return narrow;
    }

private Q_SLOTS:
    void init() { bench_ = std::make_unique<test::StepBench>(); }
    void cleanup() { bench_.reset(); }

    void renamedFilesAreReadInFoldersAndArchives()
    {
        for (const std::string name : {"as-txt", "gzipped", "second-download"}) {
            const std::string folder = recorded("attachments/" + name);
            for (const std::string& path : {folder, zipOf(folder)}) {
                QCOMPARE(problems(path), "0");
                QCOMPARE(test::runCli({"records", path, "--json"}).json().at("rows").size(), 620U - 310U);
                QVERIFY(mentions(said({"info", path}), "620"));
            }
            QVERIFY(mentions(said({"rebuild", folder, "-n"}), "only saved files"));
        }
    }

    void damageIsTheSameHoweverItArrives()
    {
        const std::string cut = textOf(recorded("attachments/Downloads/") + kSegment + ".log");
        const std::string base = kSegment;
        for (const std::string& name : {base + ".log", base + " (2).log", base + ".LOG", std::string("part.bin")}) {
            fs::remove_all("Downloads");
            written("Downloads/invoice.pdf", "%PDF");
            const std::string file = written("Downloads/" + name, cut);
            QCOMPARE(problems(file), "1 log-torn-tail");
            QCOMPARE(problems("Downloads"), "1 log-torn-tail");
            QVERIFY(mentions(said({"check", "Downloads"}), "Consumers of " + name));
        }
    }

    void segmentsAmongOtherDownloadsLeaveNoGap()
    {
        written("home/Downloads/invoice.pdf", "%PDF");
        for (const std::string name : {"/00000000000000000000.log", "/00000000000000000620.log"}) {
            fs::copy(orders() + name, "home/Downloads" + name);
        }
        QCOMPARE(problems("home/Downloads"), "0");
        QCOMPARE(problems("home"), "0");
        QCOMPARE(problems(zipOf("home/Downloads")), "0");
    }

    void aNoteBesideCopiedSegmentsHidesNoGap()
    {
        written("copy/notes.txt", "x");
        for (const std::string base : {"/00000000000000000000", "/00000000000000000620"}) {
            for (const std::string& name : {base + ".log", base + ".index", base + ".timeindex"}) {
                fs::copy(orders() + name, "copy" + name);
            }
        }
        QVERIFY(mentions(said({"check", "copy"}), "310 to 619"));
    }

    void anIndexAloneIsALossOnlyInAPartition()
    {
        test::copyTree(recorded("attachments/index-only"), "saved");
        QCOMPARE(problems("saved"), "0");
        QVERIFY(mentions(said({"check", "."}), "cannot be verified"));

        test::copyTree("saved", "orders-0");
        written("orders-0/notes.txt", "x");
        QVERIFY(mentions(problems("orders-0"), "dir-empty"));
        fs::copy(orders() + "/leader-epoch-checkpoint", "saved");
        QVERIFY(mentions(problems("saved"), "dir-empty"));
    }

    void upperCaseNamesHideNoLoss()
    {
        test::copyTree(recorded("attachments/upper-case"), "sent");
        const std::string segment = std::string("sent/orders-0/") + kSegment;
        QCOMPARE(problems("sent"), "0");
        QCOMPARE(problems("sent/orders-0"), "0");
        QVERIFY(mentions(said({"check", "sent"}), "A broker cannot use them"));
        QCOMPARE(problems(segment + ".INDEX"), "0");

        fs::remove(segment + ".LOG");
        QVERIFY(problems("sent").starts_with("1 "));
        fs::copy(recorded("copy-cut-short/data/meta.properties"), "sent");
        QVERIFY(mentions(said({"check", "sent", "--verbose"}), "in upper case"));
    }

    void aWebPageIsAFailedDownload()
    {
        for (const char* const ending : {".log", ".index", " (1).log", ".log.gz", ".tar.gz"}) {
            fs::remove_all("sent");
            for (const std::string& path :
                 {written(std::string("sent/") + kSegment + ending, kPage), std::string("sent")}) {
                const std::string answer = said({"check", path});
                QVERIFY2(mentions(answer, "failed download"), answer.c_str());
                QCOMPARE(problems(path), "3");
            }
        }

        test::copyTree(recorded("confluent-server-mock/data"), "data");
        written("data/orders-0/00000000000000000000.log", kPage);
        QVERIFY(problems("data").starts_with("1 "));
    }

    void aCopyThatBrokeOffIsQuestionedFirst()
    {
        test::copyTree(recorded("copy-cut-short/data"), "data");
        const test::CheckAnswer answer(test::runCli({"check", "--json", "data"}));
        QVERIFY(mentions(answer.steps().at(0).dump(), "confirm that it is complete") && answer.has("log-torn-tail"));

        fs::remove("data/.kafka_cleanshutdown");
        QVERIFY(!mentions(said({"check", "data", "--source", "crashed"}), "confirm that it is complete"));
    }

    void aVariableGivesItsDefaultOrIsNamed()
    {
        const auto retention = [](const std::string& value) {
            const std::string file = written("compose.yml", "environment:\r  KAFKA_LOG_RETENTION_HOURS: " + value);
            return said({"retention", orders(), file, "--now", "2027-01-03"});
        };
        for (const char* const value : {"${R:-72}", "\"${R-72}\"", "${A:-${B:=72}}", "&hours 72"}) {
            QVERIFY2(mentions(retention(value), "259200000"), value);
        }
        for (const char* const value : {"${R}", "$R", "${R:?set-it}", "${A:-7}${B:-2}", "{{ hours }}", "*hours"}) {
            QVERIFY2(mentions(retention(value), "placeholder"), value);
        }
    }

    void describeOutputSurvivesEveryWidth()
    {
        const std::string text =
            saved("describe.txt") +
            "Topic: t\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: cleanup.policy=compact,delete.retention.ms=5\n"
            "\tTopic: t\tPartition: 0\tLeader: 101\tReplicas: 101,102,103\tIsr: 101,102\tElr: 103\tLastKnownElr: \n"
            "Dynamic configs for topic u are:\n"
            "  retention.ms=7 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:retention.ms=7, "
            "STATIC_BROKER_CONFIG:log.retention.ms=9}\n";
        core::Settings expected;
        QVERIFY(core::readConfigFile(expected, text));
        QCOMPARE(expected.topics->at("orders").at("retention.ms"), "-1");

        for (std::size_t width = 40; width < 170; ++width) {
            const std::string narrow = wrapped(text, width);
            core::Settings settings;
            QVERIFY2(core::readConfigFile(settings, narrow) && *settings.topics == *expected.topics, narrow.c_str());

            core::SettingsEvidence evidence;
            QVERIFY(core::addDescribeOutput(evidence, {.source = "describe.txt", .text = narrow}).empty());
            const core::ClusterPartition& partition = evidence.partitions["t-0"];
            QVERIFY2(partition.isr == std::vector({101, 102}) && partition.elr == std::vector({103}), narrow.c_str());
            QCOMPARE(evidence.topicIds.at("orders"), "b59PBIENT0yRlfCu6l8N8Q");
        }
    }

    void otherLinesAreNotTakenForPieces()
    {
        for (const std::string next : {"Thanks", "segment.ms=5", "[root@k1 ~]#", "--", "is that right"}) {
            const std::string text = "Topic: t\tPartitionCount: 1\tConfigs: retention.ms=1\n" + next;
            QCOMPARE(core::withToolLinesJoined(text), text);
        }
    }

    /// As Kafka 3.9.2 and 4.4.0 read these files.
    void anEncodingIsFatalOnlyIfKafkaRefusesIt()
    {
        QCOMPARE(problems(recorded("text-as-saved/utf16/server.properties")), "1 setting-cleaner-off setting-invalid");
        QCOMPARE(problems(recorded("text-as-saved/bom/server.properties")), "1 setting-cleaner-off setting-invalid");

        const auto beginningWith = [](const char* line) {
            return written("server.properties", saved("bom/server.properties").insert(3, line));
        };
        QCOMPARE(problems(beginningWith("# Broker one\n")), "1 setting-cleaner-off");
        QCOMPARE(problems(beginningWith("log.retention.bytes=5\n")), "1 setting-cleaner-off");
        QVERIFY(mentions(said({"check", "--verbose", "server.properties"}), "byte order mark"));
    }

    void pastesGiveTheBytesOfTheSegment()
    {
        const std::string batch = textOf(orders() + '/' + kSegment + ".log").substr(0, 580);
        for (const std::string form : {"dash", "java", "formathex", "hxd", "python"}) {
            const std::string text = saved("hex/" + form + ".txt");
            QVERIFY2(test::asText(core::pastedBytes(text)) == batch, form.c_str());
            for (std::size_t cut = 500; cut < 600; ++cut) {
                const std::string part = test::asText(core::pastedBytes(text.substr(0, cut)));
                QVERIFY2(!part.empty() && batch.starts_with(part), text.substr(0, cut).c_str());
            }

            std::string utf16 = "\xff\xfe";
            for (const char c : text) {
                utf16 += {c, '\0'};
            }
            QCOMPARE(problems(written("paste.txt", utf16)), "0");
        }
        written("paste.txt", "Here it is\n" + saved("hex/xxd.txt"));
        QVERIFY(mentions(said({"check", "paste.txt"}), "does not begin with a batch"));
    }

    void anotherVendorsLevelIsNoCorruption()
    {
        test::copyTree(recorded("confluent-server-mock/data"), "data");
        QCOMPARE(problems("data"), "0");
        fs::resize_file("data/bootstrap.checkpoint", 100);
        QCOMPARE(problems("data"), "1 kraft-file-corrupt");
    }

    void aSwapFileCountsAsStartupLeavesIt()
    {
        test::copyTree(recorded("first-segment-is-swap/data"), "data");
        QCOMPARE(problems("data"), "0");
        const auto missing = [] {
            const test::CheckAnswer answer(test::runCli({"check", "--json", "data"}));
            const Json facts = answer.evidence("seg-first-missing");
            return facts.at("firstMissing").dump() + '-' + facts.at("lastMissing").dump();
        };

        const std::string unfinished = written("data/profiles-0/00000000000000000000.index.cleaned", "");
        QCOMPARE(missing(), "0-499");
        fs::remove(unfinished);

        fs::rename("data/profiles-0/00000000000000000500.log", "second");
        QCOMPARE(missing(), "500-999");

        fs::rename("second", "data/profiles-0/00000000000000000500.log.swap");
        fs::remove("data/profiles-0/00000000000000000000.log.swap");
        QCOMPARE(missing(), "0-499");
    }
};

QTEST_GUILESS_MAIN(TestArrivals)
#include "tst_arrivals.moc"
