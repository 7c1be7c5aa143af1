// The lab writes what a 3.9.2 broker wrote, and its lessons tell true numbers.

#include <QRegularExpression>
#include <QTest>

#include <fstream>

#include "core/base/kafka_names.h"
#include "core/broker/cleanup/compaction.h"
#include "core/lab/exercise.h"
#include "core/lab/handout.h"
#include "core/lab/lab_frame.h"
#include "core/lab/lab_words.h"
#include "core/lab/lesson.h"
#include "core/storage/segment/record_range.h"
#include "tests/support/bytes.h"
#include "tests/support/cases/lab_cases.h"
#include "tests/support/fixtures.h"
#include "tests/support/paths.h"

using core::Offset;
using test::runLab;

namespace {

const std::string kSmallTopic = "topic log segment.bytes=1024 index.interval.bytes=250 segment.index.bytes=1024\n";

core::PartitionDir partitionIn(const std::shared_ptr<const core::Directory>& logDir, const std::string& dir)
{
    return core::glancePartition(logDir, dir, core::readRoot(*logDir).value()).value();
}

std::shared_ptr<const core::Directory> brokerAt(const std::string& step)
{
    return core::diskDirectory(test::fixture("lab/broker") + "/" + step, true);
}

std::string decodedRecords(const core::PartitionDir& partition)
{
    std::ostringstream text;
    const auto shown = [](std::optional<core::Bytes> bytes) {
        return bytes ? "<" + test::asText(*bytes) + ">" : "null";
    };
    core::readRecordRange(partition, {}, {}, [&](const core::BatchHeader& batch, const core::Record& record) {
        text << batch.attributes << " " << batch.producerId << " " << record.sequence << " " << record.timestamp.value
             << " " << shown(record.key) << shown(record.value) << "\n";
        return true;
    });
    return text.str();
}

void compareWithBroker(const core::Lab& lab, const std::string& step)
{
    const auto real = brokerAt(step);
    const auto own = lab.broker().files.directory();
    const core::LogDirListing listing = core::listLogDir(*real).value();
    QVERIFY(!listing.partitionDirs.empty());
    for (const std::string& dir : listing.partitionDirs) {
        const std::string differing = test::differingFiles(lab, *real, dir);
        // Compressed bytes depend on the library's version, so that one file may be compared decoded.
        QVERIFY2(differing.empty() || (dir == "codec-0" && differing == "00000000000000000000.log "),
                 (core::joinPath(step, dir) + ": " + differing).c_str());
        QCOMPARE(decodedRecords(partitionIn(own, dir)), decodedRecords(partitionIn(real, dir)));
    }
    const bool clean = static_cast<bool>(real->open(core::kCleanShutdownFile));
    QCOMPARE(lab.broker().files.exists(core::kCleanShutdownFile), clean);
    // While a broker runs, its timer decides how far the high watermark checkpoint lags.
    for (const char* file :
         {core::kRecoveryPointFile, core::kCleanerPointFile, core::kLogStartFile, core::kHighWatermarkFile}) {
        QVERIFY2((file == std::string_view(core::kHighWatermarkFile) && !clean) ||
                     test::checkpointLines(lab, *own, file) == test::checkpointLines(lab, *real, file),
                 core::joinPath(step, file).c_str());
    }
}

std::set<qlonglong> numbersIn(const std::string& text)
{
    std::set<qlonglong> numbers;
    for (const auto& match : QRegularExpression(QStringLiteral("[0-9]+")).globalMatch(QString::fromStdString(text))) {
        numbers.insert(match.captured().toLongLong());
    }
    return numbers;
}

std::string scriptOf(const core::LessonStep& step)
{
    std::string script;
    for (const core::LessonCommand& command : step.commands) {
        script += command.text + "\n";
    }
    return script;
}

std::set<qlonglong> toldNumbers(const core::LessonStep& step)
{
    return numbersIn(step.introduction + " " + step.question + " " + step.explanation + " " +
                     (step.answer ? step.choices[*step.answer] : ""));
}

core::CompactionForecast forecastOf(const core::Lab& lab, core::Settings settings)
{
    const core::LabFiles& files = lab.broker().files;
    settings.cleanupPolicy = "compact";
    return core::compactionForecast(lab.focusedLog()->partition(files), settings, {files.now()}, {}).value();
}

core::PlayedStep playedStep(const core::Lesson& lesson, std::size_t number)
{
    core::PlayedStep played;
    for (std::size_t i = 0; i < number; ++i) {
        played = core::playLessonStep(core::Lab(played.done.lab), lesson, i, {}).value();
    }
    return played;
}

/// "label:note" of each marked batch, and the flags and jumps, in the order of the diagram.
std::string diagramMarks(int lesson, std::size_t step)
{
    const core::PlayedStep played = playedStep(core::loadLesson(std::to_string(lesson)).value(), step);
    std::string marks;
    for (const core::DiagramSegment& segment : played.done.diagram.replicas.at(0).segments) {
        for (const core::DiagramFlag& flag : segment.flags) {
            marks += "|" + std::to_string(flag.pos) + " ";
        }
        for (const auto* const cells : {&segment.log.cells, &segment.removed}) {
            for (const core::DiagramCell& cell : *cells) {
                marks += cell.mark == core::DiagramCell::Mark::None ? "" : cell.label + ":" + english(cell.note) + " ";
            }
        }
    }
    return marks;
}

std::size_t removedBatchCount(const core::LabDiagram& diagram)
{
    std::size_t count = 0;
    for (const core::DiagramReplica& replica : diagram.replicas) {
        for (const core::DiagramSegment& segment : replica.segments) {
            for (const core::DiagramCell& cell : segment.removed) {
                count += cell.batch ? 1U : 0U;
            }
        }
    }
    return count;
}

/// The size of the .log files of all brokers, whatever their names begin with.
std::uint64_t logBytesOf(const core::Lab& lab)
{
    std::uint64_t bytes = 0;
    for (const core::LabBroker* const broker : lab.brokers()) {
        for (const auto& [path, file] : broker->files.all()) {
            bytes += path.ends_with(".log") ? file.size : 0;
        }
    }
    return bytes;
}

/// The colour of each batch as a digit, and then what the colours stand for.
std::string diagramGroups(int lesson, std::size_t step)
{
    const core::LabDiagram diagram = playedStep(core::loadLesson(std::to_string(lesson)).value(), step).done.diagram;
    std::string groups;
    for (const core::DiagramReplica& replica : diagram.replicas) {
        for (const core::DiagramSegment& segment : replica.segments) {
            for (const core::DiagramCell& cell : segment.log.cells) {
                groups += cell.group ? std::to_string(*cell.group) : ".";
            }
            groups += ' ';
        }
    }
    for (const core::Text& name : diagram.groups) {
        groups += english(name) + ";";
    }
    return groups;
}

std::string transcriptOf(const core::LabFrame& frame)
{
    std::string text;
    for (const core::LabFrame::Exchange& exchange : frame.transcript) {
        for (const core::Text& line : exchange.reply.lines) {
            text += english(line) + "\n";
        }
    }
    return text;
}

QString handoutOf(const std::string& name, core::HandoutAnswers answers)
{
    return QString::fromStdString(core::lessonHandout(core::loadLesson(name).value(), {}, "en", answers, {}).value());
}

/// Lab commands that hold only if the exercise has the fault, the place and the effect that its answers name.
std::string proofOf(const core::Lesson& exercise)
{
    const auto answer = [&](std::size_t step) {
        return QString::fromStdString(exercise.steps.at(step).choices.at(exercise.steps.at(step).answer.value()));
    };
    const QString what = answer(0);
    const QString effect = answer(2);
    const qlonglong at = answer(1).section(u' ', -1).toLongLong(); // an offset or a segment
    QString proof = QStringLiteral("unknown answers");
    if (effect.contains(u"another broker")) {
        const int broker = answer(1).at(10).digitValue();
        proof = QStringLiteral("start --broker 1;read orders;expect read=9;start --broker %1;stop --broker 1;"
                               "read orders --broker %1;expect read=%2")
                    .arg(broker)
                    .arg(at);
    } else if (effect.contains(u"stop there") && (what.contains(u"bit") || what.contains(u"zeros"))) {
        proof = QStringLiteral("start;read orders;expect read=%1").arg(at - 3); // three offsets are markers
    } else if (effect.contains(u"miss") && what.contains(u"time index")) {
        // Each record takes a minute, and a marker none.
        proof = QStringLiteral("start;lookup orders --timestamp 2025-01-01T12:%1:00Z;expect lookup=%2")
                    .arg(at + 6)
                    .arg(at + 10);
    } else if (effect.contains(u"miss") && (what.contains(u"offset index") || what.contains(u"gone"))) {
        proof = QStringLiteral("start;lookup orders --offset %1;expect lookup=%2").arg(at).arg(at / 10 * 10 + 10);
    } else if (effect.contains(u"read_committed") && what.contains(u"no marker")) {
        proof = QStringLiteral("start;expect orders stable=%1").arg(at);
    } else if (effect.contains(u"does not start") && what.contains(u"name")) {
        proof = QStringLiteral("expect orders/%1.log exists=no;start;expect refused=startup").arg(at);
    } else if (effect.contains(u"acknowledged") && what.contains(u"last batch")) {
        proof = QStringLiteral("expect orders watermark=%1;start;expect orders end=%1;check;expect problems=0").arg(at);
    }
    return proof.replace(u';', u'\n').toStdString();
}

} // namespace

class TestLab : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyStepEqualsTheBroker();
    void lessonsTellOnlyCheckedNumbers();
    void replicationEqualsARealCluster();
    void diagramsShowThePoint();
    void theRealWarningIsQuoted();
    void aRewindChangesNothing();
    void startupTellsWhetherItRecovers();
    void relatedBatchesShareAColour();
    void questionsHaveNoFavouriteAnswer();
    void chineseUsesTheAgreedTerms();
    void handoutsHaveBytesAndMayLackAnswers();
    void exercisesHaveTheirFault();
    void theHighWatermarkStandsAtItsOffset();
    void solutionsDoNotShowHowTheFaultWasMade();
    void objectionsAreTrueOfEachReplica();
    void theTalkIsTimedAndStandsAlone();
    void anOverrideLastsForOneRun();
    void exercisesDrawOnlyLostBatchesAsRemoved();
    void batchesThatMovedAreNotRemoved();
    void lessonParts();
    void aLessonSavedByTheFirstReleasePlays();
    void scripts_data();
    void scripts();
    void mistakes();
    void recordSyntax();
    void copiesAreIndependent();
    void continuesARealPartition();
    void lessonMistakesNameTheLine();
    void pastedHex();
    void forecastsACleanerPass();
    void explainsAnIdleCleaner();
};

void TestLab::everyStepEqualsTheBroker()
{
    core::Lab lab;
    int compared = 0;
    std::ifstream script(test::dataDir() + "/lab/steps.lab");
    for (std::string line; std::getline(script, line);) {
        if (line == "# new broker") {
            lab = {};
        } else if (line.starts_with("# compare ")) {
            compareWithBroker(lab, line.substr(10));
            ++compared;
        }
        runLab(lab, line);
    }
    QCOMPARE(compared, 21);
}

void TestLab::lessonsTellOnlyCheckedNumbers()
{
    const auto english = core::builtInLessons("en");
    const auto chinese = core::builtInLessons("zh_CN");
    QCOMPARE(std::ssize(english), core::kBuiltInLessons);
    QCOMPARE(chinese.size(), english.size());
    for (std::size_t i = 0; i < english.size(); ++i) {
        core::Lab lab;
        std::set<qlonglong> checked;
        QCOMPARE(chinese[i].steps.size(), english[i].steps.size());
        for (auto translated = chinese[i].steps.begin(); const core::LessonStep& step : english[i].steps) {
            const std::string script = scriptOf(step);
            QCOMPARE(runLab(lab, script).find("Refused") != std::string::npos,
                     script.find("Exception") != std::string::npos);
            checked.merge(numbersIn(script));
            for (const qlonglong number : toldNumbers(step)) {
                QVERIFY2(checked.contains(number), (step.title + ": " + std::to_string(number)).c_str());
            }
            QVERIFY2(toldNumbers(*translated) == toldNumbers(step) && translated->answer == step.answer,
                     step.title.c_str());
            QCOMPARE(scriptOf(*translated++), script);
        }
        QCOMPARE(core::lessonMarkdown(english[i]),
                 test::asText(test::readFile(test::sourceDir() + "/resources/lessons/" + english[i].file)));
    }
}

void TestLab::replicationEqualsARealCluster()
{
    const core::Lesson lesson = core::loadLesson("13").value();
    core::Lab lab;
    for (std::size_t step = 1; step <= 6; ++step) {
        // The cluster was recorded with numbered records, where the lesson has others of the same size.
        const QRegularExpression renamed(QStringLiteral("append log new.*"));
        runLab(lab, QString::fromStdString(scriptOf(lesson.steps.at(step - 1)))
                        .replace(renamed, QStringLiteral("fill log 1"))
                        .toStdString());
        QCOMPARE(lab.brokers().size(), 3U);
        for (const core::LabBroker* const broker : lab.brokers()) {
            const std::string dir = std::to_string(step) + "/broker-" + std::to_string(broker->node());
            const auto real = core::diskDirectory(test::fixture("lab/cluster") + "/" + dir, true);
            for (const char* const file : {"log-0/00000000000000000000.log", "log-0/leader-epoch-checkpoint"}) {
                QVERIFY2(test::sameBytes(broker->files.read(file).bytes(), real->open(file).value().bytes()),
                         core::joinPath(dir, file).c_str());
            }
            QVERIFY2(test::checkpointLines(lab, *broker->files.directory(), core::kHighWatermarkFile) ==
                         test::checkpointLines(lab, *real, core::kHighWatermarkFile),
                     dir.c_str());
        }
    }
    runLab(lab, "append log k=v --broker 1\nexpect refused=NotLeaderOrFollowerException");
    runLab(lab,
           "stop --broker 1\nstop --broker 3\nkill\nstart --broker 1\nexpect log leader=0 isr=2\nstart --broker 2\n"
           "expect log leader=2 epochs=0:0,1:5,3:8");
}

void TestLab::diagramsShowThePoint()
{
    QCOMPARE(diagramMarks(6, 2), "|300 23:skipped 24:skipped 25:found ");
    QCOMPARE(diagramMarks(7, 3), "4:13:04 ");
    QVERIFY(diagramMarks(8, 4).find("20:expired ") != std::string::npos);
    QVERIFY(diagramMarks(8, 7).find("3:expired 4:13:04 5:expired ") != std::string::npos);
    QVERIFY(diagramMarks(8, 7).ends_with(" 20:expired "));
    QCOMPARE(diagramMarks(9, 5), "16:removed ");
    QCOMPARE(diagramMarks(10, 3), "|381 0 · A:committed 1 · A:committed 3 · B:aborted 5 · A:open 6:blocked ");
    QCOMPARE(diagramMarks(11, 3), "|0 ?:removed ");
    QCOMPARE(diagramMarks(12, 4), "|1624 17:missed 18:missed 19:missed |0 |0 20:found ");
    QCOMPARE(diagramMarks(13, 4), "|700 5:removed 6:removed 7:removed ");
    const core::LabDiagram diverged = playedStep(core::loadLesson("13").value(), 3).done.diagram;
    QCOMPARE(diverged.replicas.at(0).segments.at(0).log.cells.at(5).key, "k005");
    QCOMPARE(diverged.replicas.at(1).segments.at(0).log.cells.at(5).key, "new1");
    // The question about the topic `slow` follows a step with another one.
    QCOMPARE(playedStep(core::loadLesson("5").value(), 5).asked->diagram.replicas.at(0).dir, "slow-0");
}

void TestLab::theRealWarningIsQuoted()
{
    const std::string logged = test::asText(test::readFile(test::dataDir() + "/log-lines.tsv"));
    for (const std::string release : {"0.11", "1.1"}) {
        core::Lab lab;
        runLab(lab, "topic idx-lastequalsbase-active-clean segment.index.bytes=1024 --offset 147\n"
                    "fill idx-lastequalsbase-active-clean 1\nkill");
        const std::string replies = runLab(lab, "start --release " + release);
        QVERIFY2(replies.starts_with("WARN Found a corrupted index file") &&
                     logged.find(replies.substr(5, replies.find('\n') - 5)) != std::string::npos,
                 replies.c_str());
    }
}

void TestLab::aRewindChangesNothing()
{
    const core::LabFrame rewound = playedStep(core::loadLesson("12").value(), 6).done;
    QVERIFY(rewound.changes.files.empty());
    const QStringList replies = QString::fromStdString(transcriptOf(rewound)).split(u'\n');
    QVERIFY(replies.at(0).contains(u"flip log/10.log 380.0")); // the command that was taken back
    QVERIFY(replies.value(1).startsWith(u"Problems found: 1."));
    const core::LabFrame flipped = playedStep(core::loadLesson("11").value(), 4).asked.value();
    QCOMPARE(flipped.changes.files.size(), 1U);
}

void TestLab::startupTellsWhetherItRecovers()
{
    QVERIFY(transcriptOf(playedStep(core::loadLesson("11").value(), 5).done).find("skips log recovery") !=
            std::string::npos);
    const std::string told = transcriptOf(playedStep(core::loadLesson("12").value(), 5).done);
    QVERIFY2(told.find("still runs log recovery") != std::string::npos && told.find("skips") == std::string::npos,
             told.c_str());
}

void TestLab::relatedBatchesShareAColour()
{
    QCOMPARE(diagramGroups(9, 1), "0123012301 2301233... ......... key k000;key k001;key k002;key k003;");
    QCOMPARE(diagramGroups(9, 2), " 0123... ......... key k000;key k001;key k002;key k003;");
    QCOMPARE(diagramGroups(10, 3), "000110. producer A;producer B;");
    QCOMPARE(diagramGroups(13, 3), "00000000 0000011 0000011 epoch 0;epoch 1;");
    QCOMPARE(diagramGroups(4, 1), ".......... ");
}

void TestLab::questionsHaveNoFavouriteAnswer()
{
    std::map<std::string, int> right;
    for (const core::Lesson& lesson : core::builtInLessons("en")) {
        for (const core::LessonStep& step : lesson.steps) {
            ++right[step.answer ? step.choices[*step.answer] : ""];
        }
    }
    QVERIFY(std::abs(right["Yes"] - right["No"]) <= 1);
}

void TestLab::chineseUsesTheAgreedTerms()
{
    const QRegularExpression wrong(
        QStringLiteral("表项|磁盘用量|清理器|预留空间|预先分配|Leader(?! Epoch)|\\p{Han}[*`]*:"));
    for (const core::Lesson& lesson : core::builtInLessons("zh_CN")) {
        QCOMPARE(wrong.match(QString::fromStdString(core::lessonMarkdown(lesson))).captured(), QString());
    }
}

void TestLab::handoutsHaveBytesAndMayLackAnswers()
{
    using core::HandoutAnswers;
    const QString full = handoutOf("1", HandoutAnswers::With);
    QVERIFY(
        full.contains(QRegularExpression(QStringLiteral("<td>66</td><td style=\"background:#\\w+\">6b 30 30 30<"))));
    QVERIFY(full.contains(u"Answer: 100 bytes") && full.contains(u"zigzag"));
    const QString blank = handoutOf("1", HandoutAnswers::Without);
    QVERIFY(blank.contains(u"<li>100 bytes</li>") && !blank.contains(u"Answer") && !blank.contains(u"zigzag"));
    QVERIFY(handoutOf("2", HandoutAnswers::With).section(QStringLiteral("Decompressed from "), 1).contains(u"key00"));
    QVERIFY(handoutOf("3", HandoutAnswers::With).contains(u"<svg"));
    const QString task = handoutOf("exercise:3", HandoutAnswers::Without);
    const std::string question = core::loadLesson("exercise:3").value().steps.at(1).question;
    QVERIFY(!question.empty() && task.contains(QString::fromStdString(question)));
    QVERIFY(task.contains(u"class=\"strip\"") && !task.contains(u"Solution"));
}

void TestLab::theHighWatermarkStandsAtItsOffset()
{
    // Nine batches of 100 bytes were committed, and broker 3 has lost the last two.
    const core::LabFrame puzzle = playedStep(core::exerciseLesson(3, "en"), 1).done;
    QCOMPARE(puzzle.diagram.replicas.at(2).segments.at(0).log.cells.size(), 7U);
    for (const core::DiagramReplica& replica : puzzle.diagram.replicas) {
        QCOMPARE(replica.segments.at(0).flags.at(0).pos, 900U);
    }
}

void TestLab::exercisesHaveTheirFault()
{
    const auto kindOf = [](const core::Lesson& lesson) { return lesson.steps[0].choices.at(*lesson.steps[0].answer); };
    for (std::uint64_t lastOfRun = 9; lastOfRun < 300; lastOfRun += 10) {
        const core::Lesson exercise = core::exerciseLesson(lastOfRun, "en");
        QVERIFY(kindOf(core::loadLesson(exercise.next).value()) != kindOf(exercise));
    }

    std::set<std::string> faults;
    for (std::uint64_t seed = 0; seed < 40; ++seed) {
        const core::Lesson exercise = core::exerciseLesson(seed, "en");
        const bool repeats = kindOf(core::exerciseLesson(seed + 1, "en")) == kindOf(exercise);
        QCOMPARE(exercise.next, "exercise:" + std::to_string(seed + (repeats ? 2 : 1)));
        const core::LabFrame puzzle = playedStep(exercise, 3).done;
        QVERIFY(puzzle.isPuzzle && puzzle.transcript.empty() && puzzle.changes.files.empty());
        for (const core::DiagramReplica& replica : puzzle.diagram.replicas) {
            for (const core::DiagramSegment& segment : replica.segments) {
                QVERIFY(std::ranges::all_of(segment.log.cells, [](const core::DiagramCell& cell) {
                    return cell.kind != core::DiagramCell::Kind::Corrupt &&
                           cell.mark == core::DiagramCell::Mark::None && cell.label != "?" &&
                           cell.length <= 100; // no batch of an exercise is larger
                }));
            }
        }
        core::Lab lab = puzzle.lab;
        QVERIFY_THROWS_NO_EXCEPTION(runLab(lab, proofOf(exercise)));
        const core::LabFrame solved = core::playLessonStep(puzzle.lab, exercise, 3, {}).value().done;
        QVERIFY2(!solved.isPuzzle && solved.lab.state().results.at("finding") != "none", exercise.file.c_str());
        const core::LabFrame repaired = core::playLessonStep(solved.lab, exercise, 4, {}).value().done;
        const std::string left = repaired.lab.state().results.at("finding");
        QVERIFY2(left == "none", (exercise.file + left).c_str());
        QCOMPARE(solved.lab.state().results.at("problems"), "1");
        QCOMPARE(repaired.lab.state().results.at("problems"), "0");
        for (const core::LessonStep& question : std::span(exercise.steps).first(3)) {
            QCOMPARE(question.objections.size(), question.choices.size());
        }
        if (seed < 10) {
            faults.insert(exercise.steps[3].introduction.substr(0, 12));
        }
        QCOMPARE(scriptOf(core::exerciseLesson(seed, "zh_CN").steps.front()), scriptOf(exercise.steps.front()));
    }
    QCOMPARE(faults.size(), 10U);
}

void TestLab::solutionsDoNotShowHowTheFaultWasMade()
{
    for (std::uint64_t seed = 0; seed < 10; ++seed) {
        const core::LabFrame solved = playedStep(core::exerciseLesson(seed, "en"), 4).done;
        QVERIFY(!solved.transcript.empty());
        for (const auto& exchange : solved.transcript) {
            QVERIFY2(exchange.command.is("check") || exchange.command.is("start"), exchange.command.text.c_str());
        }
    }
}

void TestLab::objectionsAreTrueOfEachReplica()
{
    constexpr std::size_t kBatchBytes = 100;
    const QRegularExpression place(QStringLiteral("On broker (\\d), at offset (\\d)"));
    std::set<std::string> seen;
    for (std::uint64_t seed = 0; seed < 100; ++seed) {
        const core::Lesson exercise = core::exerciseLesson(seed, "en");
        const core::LessonStep& where = exercise.steps.at(1);
        for (std::size_t i = 0; i < where.choices.size(); ++i) {
            const QRegularExpressionMatch choice = place.match(QString::fromStdString(where.choices[i]));
            if (!choice.hasMatch() || where.answer == i) {
                continue;
            }

            const core::Lab lab = playedStep(exercise, 1).done.lab;
            const auto logOf = [&](std::size_t node) {
                return test::asText(
                    lab.brokers().at(node - 1)->files.read("orders-0/00000000000000000000.log").bytes());
            };
            const std::string log = logOf(choice.captured(1).toUInt());
            const std::size_t pos = choice.captured(2).toUInt() * kBatchBytes;
            std::string truth = "same batch";
            if (log == logOf(1)) {
                truth = "identical";
            } else if (pos > log.size()) {
                truth = "lacks";
            } else {
                QCOMPARE(log.substr(pos, kBatchBytes), logOf(1).substr(pos, kBatchBytes));
            }
            QVERIFY2(where.objections[i].find(truth) != std::string::npos, where.objections[i].c_str());
            seen.insert(truth);
        }
    }
    QCOMPARE(seen.size(), 3U);
}

void TestLab::theTalkIsTimedAndStandsAlone()
{
    const QRegularExpression start(QStringLiteral("^\\((\\d+):(\\d\\d)\\) ."));
    for (const char* const language : {"en", "zh_CN"}) {
        const core::Lesson talk = core::loadLesson("14", language).value();
        int previous = 0;
        for (const core::LessonStep& step : talk.steps) {
            const QRegularExpressionMatch time = start.match(QString::fromStdString(step.notes));
            const int seconds = time.captured(1).toInt() * 60 + time.captured(2).toInt();
            QVERIFY2(seconds > previous && seconds < 20 * 60, step.title.c_str());
            previous = seconds;
        }
        QCOMPARE(talk.next, "");
    }
    QCOMPARE(core::loadLesson("13").value().next, "exercise:1");
}

void TestLab::anOverrideLastsForOneRun()
{
    core::Lab lab;
    runLab(lab, "topic own segment.ms=86400000\nstop\nstart --override log.roll.ms=1000\ntopic later");
    runLab(lab, "fill own 2\nexpect own segments=1\nfill later 2\nexpect later segments=2");
    runLab(lab, "stop\nstart\nfill later 2\nexpect later segments=2\nstop");
    for (const std::string wrong : {"log.roll.ms", "log.roll.ms=0", "log.segment.bytes=1024", "=1"}) {
        QVERIFY2(!core::Lab(lab).run("start --override " + wrong, {}), wrong.c_str());
    }

    core::Lab cluster;
    runLab(cluster, "brokers 2\nstop --broker 2");
    QVERIFY(!cluster.run("start --broker 2 --override log.roll.ms=1000", {}));
}

void TestLab::exercisesDrawOnlyLostBatchesAsRemoved()
{
    constexpr std::uint64_t kBatchBytes = 100;
    for (std::uint64_t seed = 0; seed < 20; ++seed) {
        const core::Lesson exercise = core::exerciseLesson(seed, "en");
        const core::LabFrame solved = playedStep(exercise, 4).done;
        core::Lab healthy = solved.lab;
        runLab(healthy, "undo");

        // The fault removes as many batches as it takes bytes from the logs. An incomplete batch counts too.
        const std::uint64_t lostBytes = logBytesOf(healthy) - logBytesOf(solved.lab);
        const std::uint64_t lostBatches = (lostBytes + kBatchBytes - 1) / kBatchBytes;
        QVERIFY2(removedBatchCount(solved.diagram) <= lostBatches, exercise.file.c_str());
        QVERIFY2(removedBatchCount(solved.diagram) >= lostBytes / kBatchBytes, exercise.file.c_str());

        const core::LabFrame repaired = core::playLessonStep(solved.lab, exercise, 4, {}).value().done;
        QVERIFY2(removedBatchCount(repaired.diagram) == 0, exercise.file.c_str());
    }
}

void TestLab::batchesThatMovedAreNotRemoved()
{
    const auto removedBy = [](const std::string& script) {
        core::Lab before;
        runLab(before, kSmallTopic + "fill log 25\nstop");
        core::Lab after = before;
        runLab(after, script);
        return removedBatchCount(core::labDiagram(before, after, core::DiagramMarks::Usual));
    };
    QCOMPARE(removedBy("rename log/10.log copy.log"), 0U);
    QCOMPARE(removedBy("remove log/10.log"), 10U);

    // The repair moves offsets 12 to 19 forward, and new zeros then hide the last of them from the broker.
    QCOMPARE(removedBy("zero log/10.log 100 100\nrepair --accept-loss"), 1U);
    QCOMPARE(removedBy("zero log/10.log 100 100\nrepair --accept-loss\nzero log/10.log 400 100"), 1U);
}

void TestLab::aLessonSavedByTheFirstReleasePlays()
{
    const core::Lesson lesson = core::loadLesson(test::dataDir() + "/stored/lesson.md").value();
    QCOMPARE(lesson.steps.size(), 11U);
    QCOMPARE(lesson.steps[2].question, "What will the next startup lose?");
    core::Lab lab;
    for (const core::LessonStep& step : lesson.steps) {
        runLab(lab, scriptOf(step));
    }
    runLab(lab, "expect read=25 problems=0"); // what that release printed
}

void TestLab::lessonParts()
{
    const core::Lesson lesson =
        core::parseLesson("x.md", "# T\n<!-- first -->\n## S\nSee <!-- a\nsecret -->`<!--` <b>\n"
                                  "```lab\ntopic t\n```\nWhy?\n- [x] so\n"
                                  "```lab\nappend t <i>=v\n```\n```kafka\nls\n```\n<!-- open")
            .value();
    const core::LessonStep& step = lesson.steps.at(0);
    QCOMPARE(lesson.notes + "|" + step.notes + "|" + step.kafka + "|" + step.question + "|" + step.explanation,
             "first|a\nsecret|ls|Why?|<!-- open");
    QCOMPARE(step.prepared, 1U);
    const QString page =
        QString::fromStdString(core::lessonHandout(lesson, {}, "en", core::HandoutAnswers::With, {}).value());
    QVERIFY(page.contains(u"class=\"strip\"") && page.contains(u"&lt;i&gt;") && !page.contains(u"<i>") &&
            !page.contains(u"secret"));
}

void TestLab::scripts_data()
{
    QTest::addColumn<QByteArray>("script");
    const auto row = [](const char* name, const char* script) {
        QTest::newRow(name) << QByteArray(script).replace(';', '\n');
    };
    row("healthy", "check; expect problems=0; stop; check; expect problems=0");
    row("truncate", "truncate log 15; expect log end=15 bases=0,10; expect log/20.log.deleted size=500; fill log 6;"
                    "expect log/10.index index=13:300,18:800; stop; check; expect problems=0");
    row("truncate a marker", "begin A; append log k=v --txn A; abort A; truncate log 26; expect log stable=25; expect "
                             "log/20.txnindex size=0");
    row("truncate in a batch", "fill log 3 --batch 3; truncate log 26; expect log end=25");
    row("delete records",
        "delete-records log 12; retain; kill; start; expect log start=12 bases=10,20; lookup log --offset 11;"
        "expect refused=OffsetOutOfRangeException; read log; expect read=13");
    row("undo", "fill log 6; stop; undo; undo; expect log end=25 segments=3; redo; redo; expect log/30.index size=0");
    row("stopped", "stop; fill log 1; expect refused=stopped; start; rebuild; expect refused=running");
    row("old version", "stop; cut log/10.index 20; start; expect log/10.index size=20; stop; start --release 1.1; "
                       "expect log/10.index size=24");
    row("flush", "zero log/0.log 300 100; flush; kill; start; expect log end=25; read log; expect read=3");
    row("no flush", "zero log/0.log 300 100; kill; start; expect log end=3 segments=1");
    row("failed startup", "stop; rename log/10.log copy.log; start; expect refused=startup; remove log/copy.log; "
                          "start; expect log bases=0,20");
    row("stray", "stop; remove log/partition.metadata; start; expect log end=0; fill log 1");
    row("repair",
        "stop; cut log/0.index -3; check; expect finding=idx-size-not-multiple; repair; check; expect problems=0");
    row("accepted loss", "stop; zero log/10.log 100 100; repair --accept-loss; check; expect problems=0;"
                         "remove log/10.log; check; expect problems=1..9");
    row("preallocate",
        "set log preallocate=true; fill log 6; expect log/30.log size=1024; stop; expect log/30.log size=100");
    row("one new producer epoch", "fill log 2 --producer P; kill --torn 40; start; fill log 1 --producer P --size 2000;"
                                  "fill log 1 --producer P; expect log/20.log byte@652=1");
    row("torn batch is not committed",
        "kill --torn 50; check; expect problems=1 finding=log-torn-tail; expect log watermark=24");
    row("JSON keeps its quotes", "topic j; append j k={\"id\":\"a b\"}; expect j/0.log varint@67=12 byte@69=34");
    row("killed cleaner",
        "set log cleanup.policy=compact; clean log --kill swap; expect log/0.log.swap size=1000; start;"
        "expect log/0.log.swap exists=no; expect log records=25");
    row("killed idle cleaner",
        "clean log --kill cleaned; expect log/0.log.cleaned exists=no; start; expect refused=none");
    row("null key", "set log cleanup.policy=compact; append log =v; expect refused=InvalidRecordException");
}

void TestLab::scripts()
{
    QFETCH(QByteArray, script);
    core::Lab lab;
    QVERIFY_THROWS_NO_EXCEPTION(runLab(lab, kSmallTopic + "fill log 25\n" + script.toStdString()));
}

void TestLab::mistakes()
{
    core::Lab lab;
    runLab(lab, kSmallTopic + "fill log 1");
    for (const char* line : {"apend log k=v",
                             "append log",
                             "append log k",
                             "append log k=\"v",
                             "append nope k=v",
                             "append log k=v --codec zip",
                             "append log k=v --txn A",
                             "wait 4",
                             "wait -1s",
                             "time soon",
                             "topic ../x",
                             "topic x segment.byte=1",
                             "set log min.cleanable.dirty.ratio=2",
                             "touch ../x",
                             "touch /x",
                             "touch log/../../x",
                             "touch log-0",
                             "rename log/0.log ..",
                             "flip log/0.log 100.0",
                             "flip log/0.log 1.8",
                             "kill --torn 101",
                             "stop now",
                             "redo",
                             "expect log ende=1",
                             "show nothing"}) {
        const auto reply = core::Lab(lab).run(line);
        QVERIFY2(!reply && reply.error().code == core::Errc::Malformed, line);
    }
    QCOMPARE(lab.run("topic x preallocate=true").error().code, core::Errc::Refused);
    const QString unmet = QString::fromStdString(english(lab.run("expect log end=2").value().lines.at(0)));
    QVERIFY2(unmet.contains(u"log end=2") && unmet.contains(QRegularExpression(QStringLiteral("\\b1\\b"))),
             qPrintable(unmet));
}

void TestLab::recordSyntax()
{
    core::Lab lab;
    runLab(lab, kSmallTopic + R"(append log --time=7 a="b c=d" -k@5 =v ""= "-x=y"='"' me@host=\x41 # comment)");
    QCOMPARE(decodedRecords(lab.focusedLog()->partition(lab.broker().files)),
             "0 -1 -1 7 <a><b c=d>\n0 -1 -1 5 <k>null\n0 -1 -1 7 null<v>\n0 -1 -1 7 <><>\n0 -1 -1 7 <-x=y><\">\n0 -1 "
             "-1 7 <me@host><A>\n");
}

void TestLab::copiesAreIndependent()
{
    core::Lab lab;
    runLab(lab, kSmallTopic + "fill log 5");
    core::Lab earlier = lab;
    runLab(lab, "zero log/0.log 0 50\nfill log 10");
    runLab(earlier, "expect log records=5 size=500");
    runLab(lab, "undo\nundo");
    QCOMPARE(test::differingFiles(lab, *earlier.broker().files.directory(), "log-0"), "");
}

void TestLab::continuesARealPartition()
{
    core::Lab lab = core::Lab::copyOf(partitionIn(brokerAt("snap/crash"), "money-0"), {}).value();
    runLab(lab, "set money index.interval.bytes=250 segment.index.bytes=1024\nstart\nfill money 1\nundo");
    QCOMPARE(test::differingFiles(lab, *brokerAt("snap/crash-after"), "money-0"), "");
    runLab(lab, "append money k=v --producer new\nexpect money end=8 stable=5");
}

void TestLab::lessonMistakesNameTheLine()
{
    const auto isRefused = [](const std::string& text, const char* place, const char* cause) {
        const std::string mistake = core::parseLesson("my.md", text).error().detail;
        return mistake.starts_with(place) && mistake.find(cause) != std::string::npos;
    };
    QVERIFY(isRefused("# T\n```lab\nstop\n", "my.md:2: ", "```"));
    QVERIFY(isRefused("## S\nWhy?\n- [ ] a\n- [ ] b\n```\nstop\n```", "my.md:3: ", "[x]"));
    QVERIFY(isRefused(QByteArray("## S\n").repeated(501).toStdString(), "my.md:501: ", "500 steps"));

    const auto lesson =
        core::parseLesson("x", "\xEF\xBB\xBF# T\r\n```sh\r\nls\r\n```\r\n```\r\nstop\r\n```\r\n").value();
    QCOMPARE(lesson.title, "T");
    QCOMPARE(scriptOf(lesson.steps.at(0)), "stop\n");
}

void TestLab::pastedHex()
{
    for (const char* text : {"61 62\n63", "61 62 // a, b\n63 /* c */", "{0x61, 0x62, 0x63};",
                             "00000000: 6162 63    abc", "00000000  61 62 63  |abc|\n00000003"}) {
        QCOMPARE(core::pastedHexDigits(text), "616263");
    }
    QCOMPARE(core::pastedHexDigits("append"), "");
    core::Lab lab;
    const auto log = brokerAt("snap/11-rolled")->open("log-0/00000000000000000010.log").value();
    runLab(lab, "paste " + test::toHex(log.bytes()) + "\nexpect pasted offsets=10 bases=10");
}

void TestLab::forecastsACleanerPass()
{
    core::Lab lab;
    runLab(lab, kSmallTopic + "fill log 16 --keys 4\nappend log -k003\nfill log 12");
    const core::CompactionForecast pass = forecastOf(lab, {});
    QVERIFY(pass.state == core::CleanerState::Due && pass.passEnd == Offset{20});
    QCOMPARE(pass.segments.at(0).superseded, 10U);
    QCOMPARE(pass.segments.at(0).bytesAfter, 0U);
    QCOMPARE(pass.total.removedRecords(), 13U);
    QCOMPARE(pass.total.records, 29U);
    QVERIFY(pass.topKeys.size() == 4 && pass.topKeys[0].key == "k003" && pass.topKeys[0].records == 4);
    QVERIFY(pass.tombstones.at(0).deleteHorizon == pass.now + 86'400'000);

    const auto small = forecastOf(lab, {.given = {{"log.cleaner.dedupe.buffer.size", "144"}}}); // five keys
    QVERIFY(small.mapFull && small.passEnd == Offset{18});

    runLab(lab, "topic many\nfill many 3000 --batch 500\nset many segment.ms=1\nfill many 1");
    QCOMPARE(forecastOf(lab, {}).total.superseded, 2000U);
}

void TestLab::explainsAnIdleCleaner()
{
    using State = core::CleanerState;
    core::Lab lab;
    runLab(lab, kSmallTopic + "set log cleanup.policy=compact\nfill log 21\nclean");
    QVERIFY(forecastOf(lab, {}).state == State::NothingCleanable);
    runLab(lab, "fill log 10\nbegin A\nfill log 20 --txn A");
    const core::CompactionForecast idle = forecastOf(lab, {});
    QVERIFY(idle.state == State::BelowRatio && idle.range.cleanBytes == 2000 && idle.range.dirtyBytes == 1000);
    QVERIFY(idle.range.reason == core::UncleanableReason::OpenTransaction);
    const std::vector named{core::arg::offset(30), core::arg::number(0), core::arg::offset(31)};
    QVERIFY(uncleanableText(idle).args.list() == named); // where cleaning stops, the producer, and its first offset
    QVERIFY(forecastOf(lab, {.given = {{"max.compaction.lag.ms", "60000"}}}).state == State::DueByLag);
    QVERIFY(forecastOf(lab, {.given = {{"min.compaction.lag.ms", "3600000"}}}).range.firstUncleanable == Offset{20});
    runLab(lab, "flip log/10.log 80.0");
    QVERIFY(forecastOf(lab, {}).state == State::Corrupt && !forecastOf(lab, {}).passEnd);
}

QTEST_APPLESS_MAIN(TestLab)
#include "tst_lab.moc"
