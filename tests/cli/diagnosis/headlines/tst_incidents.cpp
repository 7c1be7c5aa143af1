// The first screen of `check`: one incident per cause, and no all-clear for data that is missing or was not read.

#include <QTemporaryDir>
#include <QtTest>

#include "core/diagnosis/check_case/assess.h"
#include "core/report/text/readable.h"
#include "core/storage/internal_topics/cluster_state.h"
#include "tests/cli/check_answer.h"
#include "tests/cli/cli_run.h"
#include "tests/cli/scratch_copy.h"
#include "tests/support/bytes.h"
#include "tests/support/checked.h"
#include "tests/support/damage.h"
#include "tests/support/fixtures.h"
#include "tests/support/log_dirs.h"

using namespace Qt::StringLiterals;
using namespace test;

namespace {

QStringList screenOf(std::vector<std::string> args)
{
    args.insert(args.begin(), {"check", "--now", "2026-12-24T18:00:00Z"});
    return QString::fromStdString(runCli(args).out).trimmed().split(u'\n');
}

/// A full screen has no blank line above the headline.
QString headlineIn(const QStringList& lines)
{
    return lines.at(lines.at(1).isEmpty() ? 2 : 1);
}

CheckAnswer answerFor(const std::string& path)
{
    return CheckAnswer(runCli({"check", "--now", "2026-12-24T18:00:00Z", "--json", path}));
}

/// How many lines contain this sentence of the JSON answer.
qsizetype timesPrinted(const QStringList& lines, const Json& sentence)
{
    return lines.filter(QString::fromStdString(sentence.get<std::string>())).size();
}

bool hasFacts(const QString& text, const QStringList& facts)
{
    return std::ranges::all_of(facts, [&text](const QString& fact) { return text.contains(fact); });
}

std::string situation(const std::string& name)
{
    return fixture("situations/" + name) + "/kafka-logs";
}

std::string recoveryCase(const std::string& name)
{
    return fixture("recovery/cases-4.4.0") + "/4.4.0/" + name + "/before";
}

FileMap withWrongRecordCount()
{
    PartitionBuilder builder;
    builder.segment().batch({.records = {{"k", "v", 1'700'000'000'000}}, .lastOffsetDelta = 1, .count = 2});
    return builder.files();
}

} // namespace

class TestIncidents : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void firstRequestLost()
    {
        const std::string dir = situation("05-first-request-lost");
        const Json finding = answerFor(dir).finding("pid-first-records-missing");
        QCOMPARE(finding.at("evidence").at("baseSequence"), 17);
        QVERIFY(hasFacts(QString::fromStdString(finding.at("sentence")), {u"17 records"_s}));

        const QStringList lines = screenOf({dir});
        QCOMPARE(timesPrinted(lines, finding.at("sentence")), 1);
        QVERIFY(hasFacts(headlineIn(lines), {u"17 records"_s, u"producer 9007"_s, u"incidents-0"_s}));
        QVERIFY(!lines.contains(u"No data is lost."_s));
    }

    void extraBytesAfterARolledSegmentHoldNoRecords()
    {
        for (const ByteVector& extra : {ByteVector(5000), ofText("short tail")}) {
            PartitionBuilder builder;
            builder.segment().records(7).raw(extra);
            builder.segment().records(5);
            const QTemporaryDir dir;
            const std::string path = dir.path().toStdString();
            writeFiles(path, builder.cleanMarker(false).recoveryPoint(0).files());
            const CheckAnswer answer = answerFor(path);
            QCOMPARE(answer.loss().at("discarded"), 5);
            QCOMPARE(answer.steps().at(0).at("kind"), "stop");

            const QStringList lines = screenOf({path});
            QVERIFY(hasFacts(headlineIn(lines), {u"startup"_s, u" 5 records"_s, u"orders-0"_s}));
            QCOMPARE(timesPrinted(lines, answer.json().at("incidents").at(0).at("title")), 1);
            QCOMPARE(timesPrinted(lines, answer.steps().at(1).at("text").get<std::string>().substr(0, 30)), 1);
            QVERIFY(lines.filter(u"Acknowledged"_s).isEmpty());
            const Json lost = runCli({"preview", "--json", path}).json()["partitions"][0]["lost"];
            QVERIFY(lost.size() == 2 && lost[0]["from"] == 7 && lost[0]["to"] == 7 && lost[1]["to"] == 12);
        }
    }

    void healthyLogDirsAreShort()
    {
        for (const std::string& dir : {situation("27-healthy-transactions-v2"), fixture("partitions/codecs") + "/data",
                                       fixture("partitions/deleted-records") + "/data"}) {
            const QStringList lines = screenOf({dir});
            QVERIFY2(lines.size() <= 5 && lines.filter(u"No problems found"_s).size() == 1,
                     qPrintable(lines.join(u'\n')));
        }
    }

    void answersFitATerminal_data()
    {
        QTest::addColumn<int>("rows");
        for (const char* const name :
             {"incidents/corrupt-index-found", "incidents/old-dir-beside-cluster", "incidents/zk-healthy",
              "situations/24-share-group-gave-up", "situations/27-healthy-transactions-v2",
              "situations/29-log-dir-below-the-mount"}) {
            QTest::newRow(name) << 5;
        }
        for (const char* const name : {"incidents/metadata-log-gone", "situations/25-connect-offsets-with-delete",
                                       "situations/26-storage-formatted-anew"}) {
            QTest::newRow(name) << 20;
        }
    }

    void answersFitATerminal()
    {
        QFETCH(int, rows);
        const QString before = QDir::currentPath();
        const auto restore = qScopeGuard([&] { QDir::setCurrent(before); });
        const QFileInfo input(QString::fromStdString(fixture(QTest::currentDataTag())));
        const QString name = QString::fromLatin1(QTest::currentDataTag()).section(u'/', 1);
        const bool nested = QFileInfo::exists(input.filePath() + u'/' + name);
        QDir::setCurrent(nested ? input.filePath() : input.path());
        for (const qsizetype columns : {80, 100}) {
            std::string out;
            const app::CliStreams streams{.out =
                                              [&out](std::string_view text) {
                                                  out += text;
                                                  return 0;
                                              },
                                          .err = [](std::string_view) {},
                                          .readLine = {},
                                          .changing = {},
                                          .columns = static_cast<std::size_t>(columns)};
            const std::string path = (nested ? name : input.fileName()).toStdString();
            std::vector<std::string> args = {"check", path};
            if (!nested) { // the time of the situations
                args.insert(args.end(), {"--now", "2026-12-24T18:00:00Z"});
            }
            QCOMPARE(app::runCli(args, streams), rows == 5 ? 0 : 1);
            out.resize(std::min(out.size(), out.find(rows == 5 ? "\nNOTE" : "\n  1. "))); // notes and steps come on top
            qsizetype taken = 0;
            for (const QString& line : QString::fromStdString(out).trimmed().split(u'\n')) {
                taken += std::max<qsizetype>((line.size() + columns - 1) / columns, 1);
            }
            QVERIFY2(taken <= rows, out.c_str());
        }
    }

    void oneFaultAmongEmptyPartitions()
    {
        const std::string dir = situation("31-one-damage-among-fifty-empty-partitions");
        const QStringList lines = screenOf({dir});
        QVERIFY(lines.size() <= 40);
        QVERIFY(hasFacts(headlineIn(lines), {u"BLOCKED"_s, u"orders-0"_s, u"offset 0"_s}));
        QCOMPARE(lines.at(5), u"  batch-crc-mismatch  orders-0/00000000000000000000.log, position 0"_s);
        QVERIFY(lines.filter(u"seg-empty-only"_s).isEmpty());
        const QStringList empty = screenOf({dir, "--verbose"}).filter(u"seg-empty-only"_s);
        QVERIFY(!empty.isEmpty());
        QCOMPARE(screenOf({dir, "--only", "seg-empty-only"}).filter(u"seg-empty-only"_s), empty);
    }

    void oneCauseHasOneFix()
    {
        for (const char* name :
             {"torn-12-clean", "torn-12-unclean", "log-empty-active-clean", "seg-log-missing-active-clean"}) {
            const QStringList lines =
                screenOf({recoveryCase(name), "--config", "retention.ms=-1", "--source", "crashed"});
            const QStringList fixes =
                lines.filter(QRegularExpression(u"^ +\\d[ab]?\\. .*(from a replica|for a copy)"_s));
            QVERIFY2(fixes.size() == 1, qPrintable(lines.join(u'\n')));
        }
    }

    void separateCausesStayApart()
    {
        FileMap files = threeSegments().highWatermark(61).files();
        flipBit(files.at("orders-0/" + segmentName(0, ".log")), 100);
        QCOMPARE(checkedBroker(files).verdict().incidents.size(), 2U);

        std::vector<core::Finding> findings(2);
        findings[0].id = "seg-active-missing";
        findings[1].id = "ck-hw-beyond-leo";
        findings[0].dir = findings[1].lineOf = "orders-0";
        QCOMPARE(core::incidentsOf(findings).size(), 1U);
        findings.back().logDir = 1;
        QCOMPARE(core::incidentsOf(findings).size(), 2U);
    }

    void repeatsAreCounted()
    {
        FileMap files = threeSegments().files();
        for (int partition = 1; partition < 20; ++partition) {
            addPartition(files, threeSegments(partition));
        }
        std::erase_if(files, [](const auto& file) { return file.first.ends_with("index"); });
        const QTemporaryDir dir;
        writeFiles(dir.path().toStdString(), files);
        const QStringList lines = screenOf({dir.path().toStdString()});
        QVERIFY(lines.size() <= 40);
        QVERIFY(headlineIn(lines).contains(u"19 more partitions"_s));
        QVERIFY(hasFacts(lines.at(lines.indexOf(headlineIn(lines)) + 3),
                         {u"copy-without-indexes  orders-0"_s, u"19 more"_s}));
    }

    void repeatsDoNotHideAnotherProblem()
    {
        FileMap files = threeSegments().files();
        addPartition(files, threeSegments(1));
        std::erase_if(files, [](const auto& file) { return file.first.ends_with("index"); });
        CheckedBroker result = checkedBroker(files);
        QVERIFY(hasFacts(QString::fromStdString(english(result.verdict().problem.details.at(1))), {u"1 more place"_s}));
        result.findings.push_back({});
        result.findings.back().severity = core::Severity::Degraded;
        result.findings.back().sentence = core::sentence("Another problem.");
        QCOMPARE(english(result.verdict().problem.details.at(1)), "Another problem.");
    }

    void cleanStartupKeepsACorruptLastBatch()
    {
        // The real broker's log end offset was 181, the same as both checkpoints.
        const CheckedBroker result =
            checkedBroker(loadLogDir(recoveryCase("crc-active-last-clean"), "crc-active-last-clean-0"));
        QCOMPARE(result.serious(), "batch-crc-mismatch:wrong");
        QCOMPARE(result.rootSerious(), "");
        QCOMPARE(evidence(result.only("lepoch-beyond-leo"), "logEnd"), "181");
        const core::NextStartup startup = core::verdictOf(result.findings, result.outlook).startup;
        QCOMPARE(startup.outcome, core::NextStartup::Outcome::Clean);
        QVERIFY(hasFacts(QString::fromStdString(english(startup.headline)), {u"wrong results"_s}));
        QCOMPARE(startup.rating, core::Rating::Wrong);
    }

    void recordsAreDecodedByDefault()
    {
        const QTemporaryDir dir;
        writeFiles(dir.path().toStdString(), withWrongRecordCount());
        QVERIFY(screenOf({dir.path().toStdString()}).at(5).contains(u"batch-count-mismatch"_s));
        QCOMPARE(screenOf({dir.path().toStdString(), "--depth", "walk"}).filter(u"not decoded"_s).size(), 1);
    }

    void allLogFilesGone()
    {
        for (const bool rootFiles : {true, false}) {
            FileMap files = threeSegments().rootFiles(rootFiles).files();
            std::erase_if(files, [](const auto& file) { return file.first.ends_with(".log"); });
            const CheckedBroker result = checkedBroker(files);
            const core::Verdict verdict = result.verdict();
            QCOMPARE(verdict.problem.severity, core::Severity::Loss);
            QCOMPARE(verdict.incidents.size(), 1U);
            QCOMPARE(evidence(result.only("dir-empty"), "firstMissing"), "0");
            QCOMPARE(evidence(result.only("dir-empty"), "lastMissing"), "59");
        }
    }

    void gapInATopicOfTheClusterIsALoss()
    {
        FileMap files = threeSegments().files();
        std::erase_if(files, [](const auto& file) { return file.first.find("020.") != std::string::npos; });
        const auto cluster = std::make_shared<core::ClusterState>();
        cluster->topicIdByName["orders"] = "id";
        cluster->topics["id"].name = "orders";
        const core::Problem problem = checked(files, "orders-0", {.cluster = cluster}).verdict().problem;
        QCOMPARE(problem.severity, core::Severity::Loss);
        QCOMPARE(problem.id, "seg-gap");
        QCOMPARE(problem.more, 0);
        QVERIFY(hasFacts(QString::fromStdString(english(headlineOf(problem))), {u"00000000000000000040.log"_s}));
    }

    void onePartitionShowsALiveCopy()
    {
        FileMap files = threeSegments().cleanMarker(false).indexOptions({.offsetIndexBytes = 4096}).files();
        QVERIFY(!checkedBroker(files).has("fs-live-copy"));
        files["orders-0/" + segmentName(80, ".snapshot")] = encodeSnapshot({});
        QCOMPARE(evidence(checkedBroker(files).only("fs-live-copy"), "aheadOfLog"), "1");
    }

    void shortSegmentNeedsNoIndexEntry()
    {
        PartitionBuilder builder;
        builder.segment().records(1).records(1, 20'000);
        builder.segment().records(1);
        FileMap files = builder.cleanMarker(false).files();
        files.at(builder.path(0, ".index")).resize(4096);
        QCOMPARE(checked(files, builder.dir()).ids(), "");
    }

    void verdictNamesALikelyRetry()
    {
        const BuiltBatch batch{.records = {{"k", "v", 1'700'000'000'000}}};
        PartitionBuilder builder;
        builder.segment().records(2).batch(batch).records(3).batch(batch);
        const Checked result = checked(builder.files(), builder.dir());
        QCOMPARE(evidence(result.only("batch-likely-retried"), "originalOffset"), "2");
        QCOMPARE(evidence(result.only("batch-likely-retried"), "offset"), "6");
        const core::Verdict verdict = result.verdict();
        QCOMPARE(verdict.problem.rating, core::Rating::Healthy);
        QCOMPARE(verdict.problem.informational, 1);
        QCOMPARE(verdict.problem.details.at(0), result.only("batch-likely-retried").sentence);
        QVERIFY(!verdict.problem.severity);
        QCOMPARE(verdict.action.advice, core::Advice::NothingToDo);
    }

    void numbersAreReadable()
    {
        using namespace core::arg;
        QCOMPARE(core::readable(core::sentence("%1; %2; %3; %4; %5", {count(2'463'488), count(999), size(10'485'760),
                                                                      size(1'048'575), offset(2886)})),
                 "2,463,488; 999; 10.0 MiB; 1.0 MiB; 2886");
    }
};

QTEST_GUILESS_MAIN(TestIncidents)
#include "tst_incidents.moc"
