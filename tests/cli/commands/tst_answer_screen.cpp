// The answer of `check` on a terminal is short, starts with the consequence, and says each thing once.

#include <QRegularExpression>
#include <QTemporaryDir>
#include <QtTest>

#include <array>
#include <filesystem>

#include "tests/cli/scratch_copy.h"
#include "tests/support/damage.h"
#include "tests/support/log_dirs.h"
#include "tests/support/paths.h"

using namespace Qt::StringLiterals;
using namespace test;

namespace {

constexpr qsizetype kAnswerColumns = 120;

QStringList answerOn(std::vector<std::string> args, qsizetype columns = 0)
{
    std::string out;
    app::CliStreams streams;
    streams.out = [&out](std::string_view text) {
        out += text;
        return 0;
    };
    streams.err = [](std::string_view) {};
    streams.columns = static_cast<std::size_t>(columns);
    args.insert(args.begin(), "check");
    app::runCli(args, streams);
    return QString::fromStdString(out).trimmed().split(u'\n');
}

QStringList answerOnFiles(const FileMap& files, std::vector<std::string> args = {})
{
    const QTemporaryDir dir;
    writeFiles(dir.path().toStdString(), files);
    args.push_back(dir.path().toStdString());
    return answerOn(args);
}

/// A terminal breaks a long command into rows that count, so these answers get the short path that a user would type.
[[nodiscard]] auto workIn(const std::string& directory)
{
    const QString before = QDir::currentPath();
    std::filesystem::current_path(directory);
    return qScopeGuard([before] { QDir::setCurrent(before); });
}

/// From the current directory down to the data, past folders that hold nothing else.
std::string shortPath()
{
    QString path = u"."_s;
    for (;;) {
        const QStringList inner = QDir(path).entryList(QDir::AllEntries | QDir::NoDotAndDotDot);
        if (inner.contains(u"dir"_s) || inner.size() != 1) {
            return QDir::cleanPath(inner.contains(u"dir"_s) ? path + u"/dir"_s : path).toStdString();
        }
        path += u'/' + inner.front();
    }
}

QStringList labelledLines(const QStringList& lines)
{
    return lines.filter(QRegularExpression(
        u"^(FATAL|OFFLINE|DATA LOSS|BLOCKED|WRONG RESULTS|RISK OF LOSS|DEGRADED|QUESTION)( \\(inferred\\))?  "_s));
}

} // namespace

class TestAnswerScreen : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void staysWithinItsLines_data()
    {
        QTest::addColumn<QString>("name");
        for (const char* const group : {"incidents", "drills", "situations"}) {
            for (const std::string& name : fixtureNames(group)) {
                QTest::newRow(name.c_str()) << QString::fromStdString(name);
            }
        }
    }

    void staysWithinItsLines()
    {
        QFETCH(QString, name);
        const auto restore = workIn(fixture(name.toStdString()));
        const QStringList lines = answerOn({shortPath()}, kAnswerColumns);
        const qsizetype problems = labelledLines(lines).size();
        const bool healthy = problems == 0 && !lines.contains(u"Not fully checked."_s); // which asks a question
        const qsizetype firstNote = lines.indexOf(QRegularExpression(u"NOTE .*"_s));    // notes come on top
        QVERIFY2((healthy && firstNote >= 0 ? firstNote : lines.size()) <= (healthy         ? 5
                                                                            : problems == 0 ? 20
                                                                                            : 40),
                 qPrintable(lines.join(u'\n')));
        QVERIFY2(lines.indexOf(QRegularExpression(u"  1a?\\. .*"_s)) < 24, qPrintable(lines.join(u'\n')));
        const qsizetype steps = lines.filter(QRegularExpression(u"^ +\\d+a?\\. "_s)).size();
        QVERIFY2(problems != 1 || steps <= 5, qPrintable(lines.join(u'\n')));
        QVERIFY2(lines.filter(QRegularExpression(u"\\{[a-zA-Z]+\\}|%[1-9n]"_s)).isEmpty(),
                 qPrintable(lines.join(u'\n')));
    }

    void answersToPastedLinesDoNotHideTheFirstStep()
    {
        const auto restore = workIn(fixture("ticket/two-pasted-errors") + "/two-pasted-errors");
        const QStringList lines = answerOn({"data", "pasted.txt"}, 100);
        QCOMPARE(lines.mid(0, 24).filter(u"  1. "_s).size(), 1);
        QCOMPARE(lines.filter(u"In your log:"_s).size(), 2);
    }

    void aFewOldValuesInACompactedTopicAreNoNote()
    {
        // It has 110 records for 50 keys. Only the line of what was read may speak of compaction.
        const QStringList healthy = answerOn({fixture("drills/healthy")}).mid(1);
        QVERIFY2(healthy.filter(u"compacted"_s).isEmpty(), qPrintable(healthy.join(u'\n')));
        QCOMPARE(answerOn({fixture("situations/09-not-compacted")})
                     .filter(QRegularExpression(u"180 records.* 8 keys"_s))
                     .size(),
                 1);
    }

    void corruptMetadataIsSaidOnce()
    {
        const std::string drill = fixture("drills/f1-metadata-one");
        QCOMPARE(runCli({"check", drill}).err, "");
        const std::string note = runCli({"check", drill, "--only", "idx-missing"}).err;
        QVERIFY2(mentions(note, "cluster metadata") && mentions(note, "kafka-1/__cluster_metadata-0/"), note.c_str());
    }

    void whatForbidsAStartComesFirst()
    {
        const std::string cluster = fixture("account/last-isr-disk-replaced-3.9");
        const QStringList lines = answerOn({cluster});
        QVERIFY2(labelledLines(lines).at(0).startsWith(u"DATA LOSS"_s), qPrintable(lines.join(u'\n')));
        QCOMPARE(lines.filter(QRegularExpression(u"^ +1\\. "_s)).size(), 1); // one list of steps

        const CliRun checked = runCli({"check", "--json", cluster});
        QVERIFY2(!mentions(checked.out, "/../"), checked.out.c_str());
    }

    void saysWhatTheFilesShow_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("expected");
        const auto add = [](const char* name, const char* expected) {
            QTest::addRow("%s: %s", name, expected) << QString::fromLatin1(name) << QString::fromLatin1(expected);
        };
        add("drills/a-leader-flip", "Records are corrupt at offsets 3000");
        add("drills/j-segment-deleted", "Records are missing at offsets 2020");
        add("clusters/old-topic-dir-electable", "the ID of an earlier topic");
        add("account/jbod-disk-replaced", "If broker 1 is elected");
        add("incidents/single-replica-loss", "replication factor is 1");
        add("incidents/follower-ahead-of-its-leader", "while the brokers are stopped");
        add("account/zeroed-base-last-batch", "Repair solo-1, orders-1 and solo-0");
        add("reports/old-broker-reads-new-acl-type", "-0 (offsets 0 to 29");
        add("reports/offsets-on-removed-broker", "4 partitions have no leader");
    }

    void saysWhatTheFilesShow()
    {
        QFETCH(QString, name);
        QFETCH(QString, expected);
        const QString answer = answerOn({fixture(name.toStdString()), "--source", "crashed"}).join(u'\n');
        QVERIFY2(answer.contains(expected), qPrintable(answer));
    }

    void titleIsTheConsequence()
    {
        FileMap files = threeSegments().files(); // 20 records each
        flipBit(files.at("orders-0/" + segmentName(20, ".log")), 65);
        QCOMPARE(labelledLines(answerOnFiles(files)).at(0),
                 u"BLOCKED  Consumers of orders-0 cannot get past offset 20."_s);

        files = threeSegments().cleanMarker(false).recoveryPoint(0).files();
        flipBit(files.at("orders-0/" + segmentName(20, ".log")), 65);
        QCOMPARE(labelledLines(answerOnFiles(files)).at(0),
                 u"DATA LOSS  The next startup discards 40 records of orders-0."_s);

        QCOMPARE(labelledLines(answerOnFiles(threeSegments().highWatermark(63).files())).at(0),
                 u"DATA LOSS  3 acknowledged records of orders-0 are missing from this replica."_s);
    }

    void inferenceStartsWithItsConfirmation()
    {
        PartitionBuilder builder;
        SegmentBuilder& segment = builder.segment();
        for (int i = 0; i < 3; ++i) {
            segment.batch({.producerId = 7,
                           .producerEpoch = 0,
                           .baseSequence = i,
                           .records = {{"k", "v", 1'700'000'000'000 + i}}});
        }
        FileMap files = builder.files();
        ByteVector& log = files.at(builder.path(0, ".log"));
        log.erase(log.begin() + 70, log.begin() + 140); // the second batch
        const QStringList lines = answerOnFiles(files);
        QVERIFY(lines.at(2).startsWith(u"QUESTION  Has orders always had cleanup.policy=delete? If so, "_s));
        QVERIFY(lines.at(3).contains(u"offset gap at offset 1."_s));
        QCOMPARE(lines.filter(u"  1. Confirm that cleanup.policy"_s).size(), 1);

        addPartition(files, threeSegments(1));
        files.erase("orders-1/" + segmentName(0, ".index"));
        const QStringList titles = labelledLines(answerOnFiles(files));
        QVERIFY2(titles.size() == 2 && titles.last().startsWith(u"DEGRADED  "_s), qPrintable(titles.join(u'\n')));
        const Json verdict = Json::parse(answerOnFiles(files, {"--json"}).join(u' ').toStdString())["verdict"];
        QCOMPARE(verdict["worstFinding"].get<std::string>(), "batch-offset-gap");
        QCOMPARE(verdict["severity"].get<std::string>(), "loss");
    }

    void onlyProseIsWrapped()
    {
        const auto restore = workIn(sourceDir() + "/resources");
        const QStringList whole = answerOn({"demo"});
        const QStringList narrow = answerOn({"demo"}, 64);
        QVERIFY(narrow.size() > whole.size());
        const QStringList commands = whole.filter(u"  seglens "_s);
        QCOMPARE(commands.size(), 1);
        QCOMPARE(narrow.filter(u"  seglens "_s), commands);
        for (const QString& line : narrow) {
            QVERIFY2(line.size() <= 64 || whole.contains(line), qPrintable(line));
        }
        QCOMPARE(narrow.join(u' ').simplified(), whole.join(u' ').simplified());
    }

    void theFirstProblemIsNeverShortened()
    {
        const auto restore = workIn(sourceDir() + "/resources");
        const QStringList narrow = answerOn({"demo"}, 30);
        QCOMPARE(narrow.join(u' ').simplified(), answerOn({"demo"}).join(u' ').simplified());
        QVERIFY(narrow.contains(QString()) && narrow.filter(u"What to do"_s).size() == 1);
        QCOMPARE(narrow.filter(QRegularExpression(u"^  Likely cause: "_s)).size(), 1);
    }

    void manyPlacesLeaveRoomForTheFirstStep()
    {
        FileMap files = threeSegments().files();
        for (int partition = 1; partition < 40; ++partition) {
            addPartition(files, threeSegments(partition));
            flipBit(files.at("orders-" + std::to_string(partition) + '/' + segmentName(20, ".log")), 65);
        }
        files.erase("orders-0/leader-epoch-checkpoint");
        const QTemporaryDir dir;
        writeFiles(dir.path().toStdString(), files);

        const QStringList lines = answerOn({dir.path().toStdString()}, 100);
        QVERIFY2(lines.mid(0, 24).filter(u"  1. "_s).size() == 1, qPrintable(lines.join(u'\n')));
        QCOMPARE(labelledLines(lines.mid(0, 24)).size(), 2);
    }

    void commonStepsAreSaidOnce()
    {
        FileMap files = threeSegments().files();
        addPartition(files, threeSegments(1));
        flipBit(files.at("orders-0/" + segmentName(20, ".log")), 65);
        files.erase("orders-1/leader-epoch-checkpoint");
        const QStringList lines = answerOnFiles(files);
        QCOMPARE(labelledLines(lines).size(), 2);
        const Json stop = Json::parse(answerOnFiles(files, {"--json"}).join(u' ').toStdString()).at("steps").at(0);
        QCOMPARE(stop.at("kind"), "stop");
        QCOMPARE(lines.filter(u" is stopped"_s).size(), 1);
        const QStringList starts =
            lines.filter(QRegularExpression(u"^  [0-9]\\. .*([Ss]tart (it|the broker|broker))"_s));
        QVERIFY2(starts.size() == 1, qPrintable(lines.join(u'\n')));
        QVERIFY(lines.indexOf(starts.at(0)) > lines.indexOf(labelledLines(lines).at(1)));
    }

    void hundredsOfFaultsFitOnAScreen()
    {
        FileMap files = threeSegments().files();
        for (int partition = 1; partition < 200; ++partition) {
            addPartition(files, threeSegments(partition));
            const std::string dir = "orders-" + std::to_string(partition) + '/';
            const std::array names{segmentName(20, ".log"),           segmentName(20, ".timeindex"),
                                   segmentName(20, ".index"),         segmentName(40, ".log"),
                                   std::string("partition.metadata"), std::string("leader-epoch-checkpoint")};
            ByteVector& file = files[dir + names.at(static_cast<std::size_t>(partition) % names.size())];
            file.resize(file.size() + 3 + static_cast<std::size_t>(partition % 5) * 30, std::byte{0x7f});
        }
        const QStringList lines = answerOnFiles(files);
        QVERIFY2(lines.size() <= 40 && lines.filter(u"--limit"_s).size() == 1, qPrintable(lines.join(u'\n')));
        QVERIFY(answerOnFiles(files, {"--limit", "100"}).filter(u"--limit"_s).isEmpty());
    }

    void notesTakeNeitherHeadlineNorAction()
    {
        for (const std::string& path : {fixture("incidents/info-headline"), fixture("drills/healthy")}) {
            const Json verdict = runCli({"check", path, "--json"}).json()["verdict"];
            QVERIFY(verdict["sentence"].get<std::string>().starts_with("No problems found"));
            QCOMPARE(verdict["action"]["kind"].get<std::string>(), "none");
            QVERIFY(answerOn({path}).filter(u"older version"_s).isEmpty());
        }
    }

    void hangingTransactionIsNotCalledHarmless()
    {
        const Json result = runCli({"check", fixture("drills/g-hanging-txn"), "--json"}).json();
        QCOMPARE(result["verdict"]["action"]["kind"].get<std::string>(), "review");
        const std::string title = result["incidents"][0]["title"];
        for (const char* const fact : {"read_committed", "ledger-0", "blocked", "offset 41"}) {
            QVERIFY2(mentions(title, fact), title.c_str());
        }
    }

    void namesInCommandsAreQuoted()
    {
        const ScratchCopy copy(fixture("incidents/stray-partition") + "/stray-partition/dir");
        const std::string odd = copy.temporary.path().toStdString() + "/it's $(odd)";
        std::filesystem::rename(copy.path, odd);
        const Json step = runCli({"check", odd, "--json"}).json()["incidents"][0]["steps"][0];
        const std::string command = step["command"];
        QCOMPARE(QProcess::execute(u"sh"_s,
                                   {u"-c"_s, u"cd \"$0\" && "_s + QString::fromStdString(command) + u" 2>/dev/null"_s,
                                    copy.temporary.path()}),
                 0);
        QVERIFY(QFileInfo(copy.temporary.filePath(u"prices-7.tar"_s)).size() > 0);
    }

    void adviceThatSavesNothingIsLeftOut()
    {
        const std::string path = fixture("incidents/tiny-advice");
        QVERIFY(runCli({"advise", path}).out.starts_with("No setting change is suggested."));
        // A seventh of eight days is 98,742,857 ms.
        const Json advice =
            runCli({"advise", path, "--json", "--config", "retention.ms=691200000"}).json()["rows"][0]["advice"][0];
        QCOMPARE(advice["value"].get<std::string>(), "86400000");
        QCOMPARE(advice["minor"].get<bool>(), true);
    }

    void aCopyListsOnlyItsOwnSteps()
    {
        const QTemporaryDir dir;
        const CliRun run = runCli({"salvage", fixture("drills/d-torn-tails") + "/kafka-1/orders-0", "--dry-run",
                                   "--output", dir.filePath(u"copy"_s).toStdString()});
        QVERIFY2(mentions(run.out, "8080.log: ") && !mentions(run.out, "offset-checkpoint"), run.out.c_str());
    }
};

QTEST_GUILESS_MAIN(TestAnswerScreen)
#include "tst_answer_screen.moc"
