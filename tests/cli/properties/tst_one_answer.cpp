// The three invariants of a case, over all fixtures:
//   1. The same files give the same findings and settings, however they are opened and in every command.
//   2. Headline, severity, colour, exit code and JSON agree.
//   3. Following the steps leaves only what the steps announced, or left to a person.

#include <QDir>
#include <QTest>

#include <filesystem>
#include <fmt/format.h>
#include <set>

#include "core/base/pieces.h"
#include "core/case/open_case.h"
#include "core/diagnosis/answer/lead.h"
#include "core/diagnosis/check_case/assess.h"
#include "core/storage/open/open_input.h"
#include "tests/cli/scratch_copy.h"
#include "tests/support/paths.h"
#include "tests/support/sample.h"

using test::CliRun;
using test::Json;
using test::runCli;

namespace {

namespace fs = std::filesystem;

/// Findings and settings, without the names that depend on how the files were opened.
struct Answer {
    std::multiset<std::string> lines;
    std::map<std::string, std::multiset<std::string>> byPartition; // by log dir and name

    QString text() const { return QString::fromStdString(fmt::format("{}", fmt::join(lines, "\n"))); }
};

Answer answerOf(const core::Case& subject)
{
    Answer answer;
    const auto add = [&](std::size_t logDir, const std::string& dir, const std::string& what) {
        const std::string name = dir.substr(dir.rfind('/') + 1);
        answer.lines.insert(name + ' ' + what);
        answer.byPartition[subject.logDirs()[logDir].directory->displayPath(name)].insert(what);
    };
    core::AssessEvents events;
    events.partition = [&](const core::PartitionChecked& one) {
        std::string settings = core::releaseText(one.settings.release);
        for (const core::SettingValue& each : core::settingValues(one.settings)) {
            settings += ' ' + each.value;
        }
        add(one.logDir, one.files.dir, settings);
        return true;
    };
    for (const core::Finding& finding : core::assess(subject, {}, {}, events).findings) {
        const bool ofWholeLogDir = finding.file == subject.logDirs()[finding.logDir].path;
        add(finding.logDir, finding.partition(),
            fmt::format("{} {} {} {}", finding.id, severityName(finding.severity), static_cast<int>(finding.effect),
                        ofWholeLogDir ? std::string() : finding.file.substr(finding.file.rfind('/') + 1)));
    }
    return answer;
}

core::Case caseAt(const std::vector<std::string>& paths)
{
    return core::openCase(paths, {}, {});
}

std::vector<std::string> logDirsOf(const core::Case& subject)
{
    std::vector<std::string> paths;
    for (const core::CaseLogDir& logDir : subject.logDirs()) {
        paths.push_back(logDir.directory->displayPath(""));
    }
    return paths;
}

Json settingsByDir(const Json& rows, const char* member)
{
    Json all = Json::object();
    for (const Json& row : rows) {
        for (const Json& setting : row.at(member)) {
            if (setting.at("source") != "default") {
                all[row.value("dir", "")][setting.at("name").get<std::string>()] = setting.at("value");
            }
        }
    }
    return all;
}

bool changesFiles(const Json& step)
{
    const std::string command = step.at("command").is_string() ? step.at("command") : "";
    return !command.ends_with(" COPY") && // only a person can fetch another replica
           std::ranges::any_of(std::array{"seglens repair ", "seglens salvage ", "seglens place "},
                               [&](const char* start) { return command.starts_with(start); });
}

std::set<std::string> problemIds(const Json& result)
{
    std::set<std::string> ids;
    for (const Json& finding : result.at("findings")) {
        if (finding.at("severity") != "info") {
            ids.insert(finding.at("id"));
        }
    }
    return ids;
}

/// Whether `preview` exits with 1 in one of the two situations in which other nodes still have every record.
bool failsWithoutLoss(const Json& preview, const Json& check)
{
    const auto isCut = [](const Json& partition) { return !partition.at("lost").empty(); };
    const auto isCutTopic = [&isCut](const Json& partition) {
        return isCut(partition) && !partition.at("dir").get<std::string>().ends_with("__cluster_metadata-0");
    };
    const Json& partitions = preview.at("partitions");
    if (std::ranges::any_of(partitions, isCutTopic) || !preview.at("loss").at("partitions").empty()) {
        return false;
    }

    // A node truncates its corrupt metadata log, and fetches that part again from the quorum.
    const Json& permission = preview.at("startPermission").at("state");
    const bool refetchesMetadata = permission == "safe" && std::ranges::any_of(partitions, isCut);
    // A KRaft broker with an empty log dir is held, but it cannot start and erase anything until it is formatted.
    const bool holdsEmptyBroker =
        permission == "unsafe" && problemIds(check) == std::set<std::string>{"replica-log-dir-empty"};
    return refetchesMetadata || holdsEmptyBroker;
}

} // namespace

/// The rows add up, and a headline that sums them up has that figure.
static void verifyTable(const Json& verdict, bool isHeadlineTotal)
{
    const Json& table = verdict.at("table");
    for (const char* const column : {"lost", "atRisk"}) {
        for (const char* const part : {"certain", "possible"}) {
            std::int64_t sum = 0;
            for (const Json& row : table.at("rows")) {
                sum += row.at(column).at(part).get<std::int64_t>();
            }
            QCOMPARE(table.at(column).at(part).get<std::int64_t>(), sum);
        }
    }
    const Json& lost = table.at("lost");
    const std::string figure = lost.at(lost.at("certain") > 0 ? "certain" : "possible").dump() + " record";
    QVERIFY2(!isHeadlineTotal || test::mentions(verdict.at("sentence"), figure), verdict.dump().c_str());
}

class TestOneAnswer : public QObject {
    Q_OBJECT

    /// `archive` is empty where the folder is only a part of it.
    static void addCases()
    {
        QTest::addColumn<QString>("folder");
        QTest::addColumn<QString>("archive");
        const auto add = [](const std::string& name, const std::string& folder, const std::string& archive) {
            if (core::openInput(folder).value().match != core::Opened::Match::Nothing) {
                QTest::newRow(name.c_str()) << QString::fromStdString(folder) << QString::fromStdString(archive);
            }
        };
        for (const auto& [group, stride] :
             {std::pair("incidents", 3), std::pair("situations", 3), std::pair("drills", 9), std::pair("partitions", 8),
              std::pair("internal", 8)}) {
            test::Sample sample(stride);
            for (const std::string& name : test::fixtureNames(group)) {
                if (!sample.skips()) {
                    add(name, test::fixture(name), fmt::format("{}/{}.tar.zst", test::dataDir(), name));
                }
            }
        }
        test::Sample sample(30);
        for (const std::string& name : test::fixtureNames("recovery")) {
            std::set<std::string> folders;
            for (const auto& entry : fs::recursive_directory_iterator(test::fixture(name))) {
                if (entry.path().filename() == "before") {
                    folders.insert(entry.path().string());
                }
            }
            for (const std::string& folder : folders) {
                if (!sample.skips()) {
                    add(name + folder.substr(test::fixture(name).size()), folder, {});
                }
            }
        }
    }

    static Json checkOf(const std::string& fixture, const std::string& below = {}, std::vector<std::string> args = {})
    {
        args.insert(args.begin(), {"check", test::fixture(fixture) + below, "--json"});
        return runCli(args).json();
    }

    static Json incident(const std::string& name, const std::string& below = {}, std::vector<std::string> args = {})
    {
        return checkOf("incidents/" + name, '/' + name + "/dir" + below, std::move(args));
    }

private Q_SLOTS:
    void aPredictedLossIsAFinding()
    {
        const Json result = incident("stray-partition");
        QCOMPARE(result.at("verdict").at("severity"), "loss");
        QCOMPARE(result.at("findings").at(0).at("dir"), "prices-7");
    }

    void settingsComeFromAnotherDisk()
    {
        const std::string dir = test::fixture("incidents/two-disks-compacted") + "/two-disks-compacted/dir";
        for (const Json& row : runCli({"retention", dir, "--json"}).json().at("rows").get<std::vector<Json>>()) {
            QVERIFY(row.at("dir") != "d2/prices-0" ||
                    (row.at("going") == 0 && row.at("settings").at("cleanup.policy") == "compact"));
        }
        QCOMPARE(settingsByDir(incident("two-disks-compacted").at("settings"), "values")
                     .at("d2/prices-0")
                     .at("cleanup.policy"),
                 "compact");
    }

    void givenSettingsCountInEveryCheck()
    {
        QVERIFY(problemIds(incident("tiered-without-metadata")).contains("group-offset-below-start"));
        QVERIFY(!problemIds(incident("tiered-without-metadata", {}, {"--config", "remote.storage.enable=true"}))
                     .contains("group-offset-below-start"));
        QCOMPARE(incident("zk-healthy", {}, {"--config", "log.cleaner.dedupe.buffer.size=1000000"})
                     .at("verdict")
                     .at("complete"),
                 true);
    }

    void aLoneFileKeepsWhatItProves()
    {
        QCOMPARE(problemIds(incident("downloaded-segment", "/download/00000000000000000000 (1).log")),
                 problemIds(incident("downloaded-segment", "/pay-0")));
        const QTemporaryDir folder;
        for (const std::string name : {"00000000000000001700.index", "00000000000000001700.timeindex"}) {
            const std::string alone = folder.path().toStdString() + "/saved-" + name;
            fs::copy(test::sourceDir() + "/resources/demo/orders-0/" + name, alone);
            const Json verdict = runCli({"check", alone, "--json"}).json().at("verdict");
            QVERIFY(name.ends_with(".index") ? verdict.at("severity") == "wrong"
                                             : verdict.at("sentence") == "Not fully checked.");
            fs::remove(alone);
        }
    }

    void theFilesChooseTheVersion()
    {
        for (const auto& [name, release] :
             {std::pair("cleaner-died-offsets-topic-huge", "0.10.0"),
              std::pair("graylog-journal-after-full-disk", "0.10.0"), std::pair("zk-healthy", "3.9")}) {
            const Json result = incident(name);
            QCOMPARE(result.at("brokers").at(0).at("release"), release);
            QVERIFY(!problemIds(result).contains("tidx-missing") && !problemIds(result).contains("meta-missing"));
        }
        QCOMPARE(incident("zk-healthy", {}, {"--release", "4.4"}).at("verdict").at("severity"), "fatal");
        QVERIFY(runCli({"check", test::fixture("internal/3.9.2-metadata")})
                    .out.starts_with("1 stopped broker, Kafka 3.9, "));
    }

    void aVersionThatCannotRunFailsAtEveryLevel()
    {
        const std::string demo = test::sourceDir() + "/resources/demo";
        const test::ScratchCopy alone(demo + "/orders-0");
        for (const auto& [path, release] : {std::pair(demo, "3.9"), std::pair(demo + "/__cluster_metadata-0", "3.9"),
                                            std::pair(alone.path, "0.8"), std::pair(alone.path, "2.0")}) {
            const Json verdict = runCli({"check", path, "--release", release, "--json"}).json().at("verdict");
            QCOMPARE(verdict.at("severity"), "fatal");
            QCOMPARE(verdict.at("start").at("outcome"), "will-not-start");
            QCOMPARE(runCli({"preview", path, "--release", release}).exitCode, 1);
        }
    }

    void severalPathsServeEveryCommand()
    {
        const std::string disks = test::fixture("incidents/streams-and-share") + "/streams-and-share/dir/";
        QCOMPARE(runCli({"check", disks + "data", disks + "data1", disks + "data2"}).exitCode,
                 runCli({"check", disks}).exitCode);
        QCOMPARE(runCli({"retention", disks + "data", disks + "data1", disks + "data2"}).exitCode, 0);
        const CliRun report =
            runCli({"report", disks + "data", disks + "data1", disks + "data2", "--length", "full", "--output", "-"});
        QCOMPARE(report.exitCode, 0);
        QVERIFY(test::mentions(report.out, "| cleanup.policy | compact |"));
    }

    void aPartialCheckGivesNoLossyRepair()
    {
        const Json result = checkOf("drills/a-leader-flip", {}, {"--only", "batch-crc-mismatch"});
        QVERIFY(std::ranges::none_of(result.at("incidents").at(0).at("steps"), changesFiles));
    }

    void aMetadataLogIsNeverSalvaged()
    {
        const Json corrupt = checkOf("drills/f1-metadata-one", "/kafka-1", {"--depth", "walk"});
        QCOMPARE(corrupt.at("findings").at(0).at("repair").at("verb"), "propose");
        QVERIFY(std::ranges::none_of(corrupt.at("incidents").at(0).at("steps"), changesFiles));
        const Json salvaged = checkOf("drills/f3-metadata-salvaged", {}, {"--depth", "walk"}).at("verdict");
        QCOMPARE(salvaged.at("severity"), "fatal");
        const Json incidents = checkOf("drills/f3-metadata-salvaged", "/kafka-1").at("incidents");
        QCOMPARE(std::ranges::count_if(incidents, [](const Json& each) { return each.at("severity") == "fatal"; }), 1);
        QCOMPARE(salvaged.at("start").at("outcome"), "will-not-start");
        QCOMPARE(runCli({"preview", test::fixture("drills/f3-metadata-salvaged") + "/kafka-1"}).exitCode, 1);
        QCOMPARE(runCli({"preview", test::fixture("drills/f3-metadata-salvaged") + "/kafka-2"}).exitCode, 0);

        const QTemporaryDir place;
        const CliRun refused =
            runCli({"salvage", test::fixture("drills/f1-metadata-one") + "/kafka-1/__cluster_metadata-0", "--output",
                    place.filePath(QStringLiteral("copy")).toStdString(), "--yes"});
        QCOMPARE(refused.exitCode, 4);
        QVERIFY2(refused.err.find("gap in the metadata log") != std::string::npos, refused.err.c_str());
    }

    void everyWayOfOpeningAgrees_data() { addCases(); }
    void everyWayOfOpeningAgrees()
    {
        QFETCH(QString, folder);
        QFETCH(QString, archive);
        const core::Case whole = caseAt({folder.toStdString()});
        Answer expected = answerOf(whole);
        // An archive keeps the owners, which the unpacked fixtures do not.
        // And a kind of file that it lacks altogether counts as not sent.
        const bool lacksKindOfFile =
            archive.contains(u"metadata-log-gone-alone") || archive.contains(u"tiered-without-metadata");
        if (!archive.isEmpty() && !archive.contains(u"belong-to-root") && !lacksKindOfFile) {
            QCOMPARE(answerOf(caseAt({archive.toStdString()})).text(), expected.text());
        }
        // Listing two copies of one disk states that they belong to one broker, which is another question.
        std::vector<std::string> paths = logDirsOf(whole);
        const auto addPath = [&](const auto& file) { paths.push_back(folder.toStdString() + '/' + file.source); };
        std::ranges::for_each(whole.evidence().logs, addPath);
        std::ranges::for_each(whole.evidence().settings, addPath);
        for (const std::string& empty : whole.emptyDirs()) {
            paths.push_back(folder.toStdString() + '/' + empty);
        }
        const core::Case listed = caseAt(paths);
        if (listed.brokers().size() == whole.brokers().size() && listed.logDirs().size() == whole.logDirs().size()) {
            QCOMPARE(answerOf(listed).text(), expected.text());
        }
        const core::Opened& opened = whole.inputs().front().opened;
        const std::vector<std::string> rows = core::listLogDir(*opened.directory).value().partitionDirs;
        test::Sample sample(1 + static_cast<int>(rows.size()) / 3);
        for (const std::string& row : rows) {
            if (!sample.skips()) {
                const core::Opened one = core::selectPartition(opened, row);
                const std::string path = one.directory->displayPath(one.partitionDir);
                QVERIFY2(answerOf({{{one}}, {}, {}}).byPartition[path] == expected.byPartition.at(path), row.c_str());
            }
        }
    }

    void everyCommandAgrees_data() { addCases(); }
    void everyCommandAgrees()
    {
        QFETCH(QString, folder);
        const std::string path = folder.toStdString();
        const Json check = runCli({"check", path, "--json"}).json();
        const Json& verdict = check.at("verdict");
        if (verdict.is_null()) {
            return;
        }
        const QTemporaryDir temporary;
        const std::string file = temporary.path().toStdString() + "/report.json";
        runCli({"report", path, "--length", "short", "--output", file, "--backup", file + ".backup"});
        QCOMPARE(Json::parse(test::asText(test::readFile(file))).at("report").at("verdict").dump(), verdict.dump());

        const Json retention = runCli({"retention", path, "--json"}).json();
        QCOMPARE(settingsByDir(retention.at("rows"), "told").dump(),
                 settingsByDir(check.at("settings"), "values").dump());
        const bool deletes =
            std::ranges::any_of(retention.at("rows"), [](const Json& row) { return row.at("going") > 0; });
        QVERIFY(deletes || !test::mentions(verdict.at("start").at("notes").dump(), "retention deletes"));

        const CliRun preview = runCli({"preview", path, "--json"});
        if (verdict.at("start").at("outcome") != "unknown" && preview.exitCode == 1) {
            const Json& severity = verdict.at("severity");
            const bool isGrave = severity == "fatal" || severity == "offline" || severity == "loss";
            QVERIFY2(isGrave || (severity == "degraded" && failsWithoutLoss(preview.json(), check)),
                     verdict.dump().c_str());
        }
    }

    void headlineColourAndExitCodeAgree_data() { addCases(); }
    void headlineColourAndExitCodeAgree()
    {
        QFETCH(QString, folder);
        for (const bool given : {false, true}) {
            const core::StartOptions options{
                .settings = {.releaseSource = given ? core::SettingSource::Given : core::SettingSource::Default}};
            const core::Assessment assessed = core::assess(caseAt({folder.toStdString()}).assuming(options), {}, {});
            const core::Verdict& verdict = assessed.verdict;
            std::vector<std::string> args{"check", folder.toStdString(), "--json"};
            if (given) {
                args.insert(args.end(), {"--release", "4.4.0"});
            }
            const CliRun run = runCli(args);
            const Json result = run.json();
            if (run.exitCode > 1) {
                QVERIFY(verdict.problem.rating != core::Rating::Healthy);
                continue;
            }
            const bool bad = !problemIds(result).empty();
            QCOMPARE(run.exitCode, bad ? 1 : 0);
            QCOMPARE(verdict.problem.rating < core::Rating::Healthy, bad);
            const Json& told = result.at("verdict");
            QCOMPARE(told.at("severity").dump(), bad ? result.at("findings").at(0).at("severity").dump() : "null");

            // The steps can still put a question in the place of a title, but they change no total.
            const core::Headline headline = core::leadOf(assessed).headline;
            const std::string sentence = told.at("sentence");
            QVERIFY(bad || sentence == english(core::sentenceOf(verdict.problem)));
            QVERIFY(!bad || sentence.starts_with(result.at("incidents").at(0).at("title").get<std::string>()) ||
                    sentence == english(headline.text.whole()));
            if (told.contains("table")) {
                verifyTable(told, headline.isTotal);
            }
            QVERIFY(!bad || !told.at("sentence").get<std::string>().starts_with("No problems"));
            QVERIFY(verdict.startup.rating >= std::min(verdict.problem.rating, core::Rating::Healthy));
            if (told.at("start").at("outcome") == "will-not-start" || told.at("start").at("outcome") == "dir-offline") {
                QCOMPARE(verdict.problem.rating, core::Rating::Blocked);
            }
            if (told.at("loss").at("records") > 0 || test::mentions(told.at("loss").dump(), "stray")) {
                QVERIFY(verdict.problem.rating <= core::Rating::Loss);
            }
            std::set<std::size_t> inIncidents;
            for (const Json& incident : result.at("incidents")) {
                QVERIFY(!incident.at("steps").empty());
                for (const std::size_t i : incident.at("findings")) {
                    QVERIFY(inIncidents.insert(i).second && result.at("findings").at(i).at("harmless") == false);
                }
            }
            QCOMPARE(std::ssize(inIncidents), std::ranges::count_if(result.at("findings"), [](const Json& finding) {
                         return finding.at("harmless") == false;
                     }));
        }
    }

    void followingTheStepsLeavesWhatTheyAnnounced_data() { addCases(); }
    void followingTheStepsLeavesWhatTheyAnnounced()
    {
        QFETCH(QString, folder);
        const test::ScratchCopy copy(folder.toStdString());
        const QString before = QDir::currentPath();
        const auto restore = qScopeGuard([&before] { QDir::setCurrent(before); });
        QVERIFY(QDir::setCurrent(copy.temporary.path()));
        // Only the journals tell a later check which losses were accepted.
        const auto restoreState =
            qScopeGuard([state = qgetenv("XDG_STATE_HOME")] { qputenv("XDG_STATE_HOME", state); });
        qputenv("XDG_STATE_HOME", copy.temporary.filePath(QStringLiteral("state")).toUtf8());
        const Json first = runCli({"check", "logs", "--json"}).json();
        Json result = first;
        bool lossAnnounced = false;
        // A long list of places ends with "check again", and a repair can uncover the next problem.
        for (int round = 0;; ++round) {
            const auto incident = std::ranges::find_if(result.at("incidents"), [](const Json& each) {
                return std::ranges::any_of(each.at("steps"), changesFiles);
            });
            if (incident == result.at("incidents").end()) {
                break;
            }
            QVERIFY2(round < 12, incident->dump().c_str());
            for (const Json& step : incident->at("steps")) {
                lossAnnounced = lossAnnounced || step.at("loses").is_string();
                const std::string command = changesFiles(step) ? step.at("command") : "";
                if (!command.empty()) {
                    const auto words = core::piecesOf(command, " ");
                    std::vector<std::string> args(words.begin() + 1, words.end());
                    args.emplace_back("--yes");
                    const CliRun run = runCli(args);
                    QVERIFY2(run.exitCode == 0, (command + '\n' + run.out + run.err).c_str());
                }
            }
            std::vector<Json> steps = incident->at("steps");
            std::erase_if(steps, [](const Json& step) { return step.at("kind") == "start"; });
            const std::string gate = steps.back().at("command");
            QVERIFY2(gate == "seglens check logs" || gate == "seglens preview logs" ||
                         gate.starts_with("seglens repair logs "),
                     gate.c_str());
            result = runCli({"check", "logs", "--json"}).json();
        }
        if (!lossAnnounced) {
            QVERIFY(result.at("scanned").at("records") >= first.at("scanned").at("records"));
            QVERIFY2(std::ranges::includes(problemIds(first), problemIds(result)), result.at("verdict").dump().c_str());
        }
    }
};

QTEST_GUILESS_MAIN(TestOneAnswer)
#include "tst_one_answer.moc"
