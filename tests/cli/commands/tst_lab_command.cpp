// `seglens lab`: where its input comes from, what it writes, and its exit codes.

#include <QRegularExpression>
#include <QSet>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <fcntl.h>
#include <filesystem>

#include "core/io/syscalls.h"
#include "core/lab/exercise.h"
#include "tests/cli/cli_run.h"
#include "tests/support/bytes.h"
#include "tests/support/fixtures.h"

namespace {

/// The options of `seglens repair` and the tools of Kafka that a text names.
QSet<QString> remediesIn(const std::string& text)
{
    const QRegularExpression remedy(
        QStringLiteral("--lossless|--restore-bits|--accept-loss|kafka-[a-z-]+\\.sh|find-hanging"));
    QSet<QString> found;
    for (const auto& match : remedy.globalMatch(QString::fromStdString(text))) {
        found.insert(match.captured());
    }
    return found;
}

} // namespace

class TestLabCommand : public QObject {
    Q_OBJECT

    std::string path(const char* name) const { return dir_.path().toStdString() + "/" + name; }
    std::string script(const std::string& text) const
    {
        test::writeFile(path("my.lab"), test::ofText(text));
        return path("my.lab");
    }

    QTemporaryDir dir_;

private Q_SLOTS:
    void writesAHealthyLogDirOnce()
    {
        const std::vector<std::string> args = {
            "lab", script("topic t segment.bytes=200\nappend t a=b --size 500\nfill t 3\nstop"), "--output",
            path("healthy"), "--json"};
        const test::CliRun run = test::runCli(args);
        QCOMPARE(run.exitCode, 0);
        QVERIFY(run.json()["commands"][1]["outcome"] == "refused");
        QCOMPARE(test::readFile(path("healthy/t-0/00000000000000000002.log")).size(), 100U);
        QCOMPARE(test::runCli({"check", path("healthy")}).exitCode, 0);
        QCOMPARE(test::runCli(args).exitCode, 4);
        QCOMPARE(test::runCli({"lab", script("files"), "--copy", path("healthy/t-0"), "--output", path("healthy/lab")})
                     .exitCode,
                 2);
        QVERIFY(!std::filesystem::exists(path("healthy/lab")));
        QCOMPARE(test::runCli({"lab", script("topic t"), "--output", path("healthy/inner/")}).exitCode, 4);
        QVERIFY(!std::filesystem::exists(path("healthy/inner")));
    }

    void reportsFileAndLine()
    {
        QVERIFY(test::runCli({"lab", script("\xFF\xFEt")}).err.find("UTF-16") != std::string::npos);
        const test::CliRun wrong = test::runCli({"lab", script("topic t\n\nexpect t end=4")});
        QVERIFY(wrong.exitCode == 1 && wrong.err.find("my.lab:3: expected t end=4, but it is 0") != std::string::npos);
        const test::CliRun typo = test::runCli({"lab", script("topic t\nwait long"), "--output", path("none")});
        QVERIFY(typo.exitCode == 2 && typo.err.find("my.lab:2: expected a duration") != std::string::npos);
        QVERIFY(!std::filesystem::exists(path("none")));
    }

    void continuesACopyFromStandardInput()
    {
        const core::OpenFile input(::open(script("start\nfill log 1\nexpect log end=36").c_str(), O_RDONLY));
        app::CliStreams streams;
        streams.out = [](std::string_view) { return 0; };
        streams.err = [](std::string_view) {};
        streams.in = input.fd();
        QCOMPARE(
            app::runCli({"lab", "--copy", test::fixture("lab/broker") + "/snap/clean/log-0", "--output", path("copy")},
                        streams),
            0);
        QCOMPARE(test::readFile(path("copy/log-0/00000000000000000030.log")).size(), 600U);
    }

    void handsOutAnExerciseAndAHandout()
    {
        const test::CliRun task = test::runCli({"lab", "--exercise", "7", "-o", path("exercise")});
        QVERIFY2(task.exitCode == 0 && task.out.find("orders/") == std::string::npos, task.out.c_str());
        QCOMPARE(test::runCli({"check", path("exercise")}).exitCode, 1);
        QVERIFY(test::runCli({"lab", "--exercise", "7", "--answer", "--lang", "zh_CN"}).out.find("答案") !=
                std::string::npos);
        QCOMPARE(test::runCli({"lab", "--exercise", "7"}).exitCode, 2);
        QCOMPARE(test::runCli({"lab", "6", "--handout", path("six.html")}).exitCode, 0);
        QVERIFY(test::asText(test::readFile(path("six.html"))).find("cell found") != std::string::npos);
    }

    void aLessonReadsAsText()
    {
        const QString text = QString::fromStdString(test::runCli({"lab", "1"}).out);
        for (const char* raw : {"**", "`", "> expect", "> show"}) {
            QVERIFY2(!text.contains(QLatin1String(raw)), raw);
        }
        for (const char* shown :
             {"  A) 32 bytes\n", "Answer: C) 100 bytes", "66  6b 30 30 30", "Next: seglens lab 2\n"}) {
            QVERIFY2(text.contains(QLatin1String(shown)), shown);
        }
        QVERIFY(test::runCli({"lab", script("topic t\nexpect t end=0")}).out.find("> expect") != std::string::npos);
    }

    void listsTheLessons()
    {
        QVERIFY(test::runCli({"lab", "list"}).out.find("13  Replication\n") != std::string::npos);
        QVERIFY(test::runCli({"lab", "list", "--json"}).json()["lessons"][0]["title"] == "One record");
        QVERIFY(test::runCli({"lab", "list", "--lang", "zh_CN"}).out.find("seglens lab --lang zh_CN 1\n") !=
                std::string::npos);
    }

    void theTalkComesFirstAndShowsTheCleanShutdownFile()
    {
        QVERIFY(test::runCli({"lab", "list"}).out.starts_with("14  Anatomy of a segment\n"));
        const test::CliRun talk = test::runCli({"lab", "14"});
        QCOMPARE(talk.exitCode, 0);
        QVERIFY(talk.out.find("\n  .kafka_cleanshutdown  ") != std::string::npos);
    }

    // The talk writes one record a minute from 12:00 on, and looks for 12:15.
    void aLookupByTimeShowsTheTimes()
    {
        QVERIFY(test::runCli({"lab", "14"}).out.find("[14 12:14 skipped] [15 12:15 found]") != std::string::npos);
    }

    void onlyTheSpeakersHandoutHasTheNotes()
    {
        const std::string lesson = path("noted.md");
        const std::string handout = path("noted.html");
        test::writeFile(
            lesson,
            test::ofText(
                "# Talk\n\n<!-- Greet them. -->\n\n## Start\n\nHi.\n\n```lab\nwait 1s\n```\n\n<!-- a < b -->\n"));
        const auto handoutHas = [&handout](std::string_view text) {
            return test::asText(test::readFile(handout)).find(text) != std::string::npos;
        };

        QCOMPARE(test::runCli({"lab", lesson, "--handout", handout}).exitCode, 0);
        QVERIFY(handoutHas("Hi.") && !handoutHas("<aside>"));

        QCOMPARE(test::runCli({"lab", lesson, "--handout", handout, "--speaker-notes"}).exitCode, 0);
        QVERIFY(handoutHas("<aside><p>Greet them.") && handoutHas("</h2>\n<aside><p>a &lt; b"));

        QCOMPARE(test::runCli({"lab", lesson, "--speaker-notes"}).exitCode, 2);
        QCOMPARE(test::runCli({"lab", lesson, "--handout", handout, "--speaker-notes", "--no-answers"}).exitCode, 2);
    }

    void anExerciseAsksThreeQuestionsAndLeadsOn()
    {
        const std::string task =
            test::runCli({"lab", "--exercise", "4", "-o", path("four"), "--handout", path("four.html"), "--no-answers"})
                .out;
        QVERIFY2(task.find("Where is it?") != std::string::npos && task.find("Answer") == std::string::npos,
                 task.c_str());
        QVERIFY(test::asText(test::readFile(path("four.html"))).find("Answer") == std::string::npos);
        QVERIFY(test::runCli({"lab", "--exercise", "4", "--answer"})
                    .out.ends_with("Next: seglens lab --exercise 5 --output exercise-5\n"));
        QCOMPARE(test::runCli({"lab", "1", "--no-answers"}).exitCode, 2);
    }

    void solutionsFollowTheStepsOfCheck()
    {
        for (std::uint64_t seed = 0; seed < 10; ++seed) { // these have each fault once
            const std::string number = std::to_string(seed);
            const std::string files = path("solved-") + number;
            QCOMPARE(test::runCli({"lab", "--exercise", number, "-o", files}).exitCode, 0);
            const test::Json steps = test::runCli({"check", files, "--json"}).json().at("steps");
            QVERIFY2(!steps.empty(), number.c_str());

            std::string commands;
            bool staysStopped = false;
            for (const test::Json& step : steps) {
                if (step.at("command").is_string()) {
                    commands += step.at("command").get<std::string>() + "\n";
                }
                staysStopped = staysStopped || step.at("kind") == "stop";
            }

            for (const char* const language : {"en", "zh_CN"}) {
                const core::Lesson exercise = core::exerciseLesson(seed, language);
                const core::LessonStep& solution = exercise.steps.at(3);
                const core::LessonStep& repair = exercise.steps.at(4);
                const std::string told = solution.introduction + " " + repair.explanation;
                QVERIFY2(remediesIn(told) == remediesIn(commands), told.c_str());

                // Where check keeps the brokers stopped, the exercise starts none before its repair.
                const auto starts = [](const core::LessonCommand& command) { return command.is("start"); };
                const bool startsFirst =
                    std::ranges::any_of(solution.commands, starts) || starts(repair.commands.front());
                QVERIFY2(startsFirst != staysStopped, told.c_str());
            }
        }
    }

    void theOutputKeepsTheSettings()
    {
        test::runCli(
            {"lab", script("topic t retention.ms=1234 cleanup.policy=compact,delete\nfill t 1"), "-o", path("kept")});
        const std::string out =
            test::runCli({"retention", path("kept/t-0"), "--config-file", path("kept/topics.txt")}).out;
        QVERIFY2(out.find(" 1234 ") != std::string::npos && out.find("compact,delete") != std::string::npos,
                 out.c_str());
    }

    void aTerminalForgivesMistakes()
    {
        const test::CliRun run = test::runCli({"lab"}, {"topic t", "fill t 2 too", "fill t 1", "expect t end=1"}, true);
        QVERIFY(run.exitCode == 0 && run.err.find("found 'too'") != std::string::npos);
    }
};

QTEST_APPLESS_MAIN(TestLabCommand)
#include "tst_lab_command.moc"
