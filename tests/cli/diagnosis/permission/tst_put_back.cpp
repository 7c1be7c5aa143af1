// Segments that were put back by hand. The real broker 1 had led moved-0 without offsets 0 to 4039, so brokers 2 and 3
// deleted theirs. With the files back in place, its start deleted them too. `away` has the files.

#include <QTest>

#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"

using namespace test;

namespace {

namespace fs = std::filesystem;

/// Broker 1 is stopped, and the others were copied while they ran.
struct MovedBack : StepBench {
    /// Puts back the files whose names end like this.
    explicit MovedBack(const std::string& ending)
    {
        copyTree(fixture("known/moved-back"), "all");
        fs::rename("all/away", "away");
        fs::rename("all/settings", "settings");
        for (const auto& file : fs::directory_iterator("away")) {
            if (file.path().string().ends_with(ending)) {
                fs::copy(file.path(), "all/kafka-1/moved-0");
            }
        }
    }

    static std::string check() { return "check all --source live-copy"; }

    static std::string merge()
    {
        writeFile("1.jsonl", ofText(run("check --jsonl all/kafka-1").out));
        for (const std::string node : {"2", "3"}) {
            writeFile(node + ".jsonl", ofText(run("check --jsonl --source live-copy all/kafka-" + node).out));
        }
        return "report --from 1.jsonl 2.jsonl 3.jsonl";
    }

    static std::string stateOfFirst(const std::string& command, const std::string& condition = "state")
    {
        return run(command + " --json").json().at("startPermission").at("brokers").at(0).at(condition);
    }
};

} // namespace

class TestPutBack : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theStartIsHeldAndTheRecordsAreExported()
    {
        for (const char* const ending : {".log", ""}) {
            const MovedBack bench(ending);
            for (const std::string& command : {bench.check(), bench.merge()}) {
                const std::string answer = bench.run(command).out;
                QVERIFY2(mentions(answer, "deletes the 4,040 oldest records of moved-0") &&
                             mentions(answer, "Do not start broker 1") &&
                             mentions(answer, "moved-0 --from 0 --to 4039 "),
                         answer.c_str());
                QCOMPARE(bench.stateOfFirst(command), "unsafe");
            }
        }
    }

    void theExportHasThemAll()
    {
        const MovedBack bench(".log");
        const Json steps = bench.run(bench.check() + " --json").json().at("steps");
        const auto isExport = [](const Json& step) { return step.at("kind") == "export"; };
        const auto step = std::find_if(steps.begin(), steps.end(), isExport);
        QVERIFY(step != steps.end());

        const std::string line = step->at("command");
        const std::size_t verb = line.find(" records ");
        const std::string exported = bench.run(line.substr(verb, line.find('>') - verb)).out;
        QCOMPARE(QByteArray::fromStdString(exported).count("\"timestamp\""), 4040);
    }

    void oneHostDoubtsItsStartAndNoRepairHidesTheSigns()
    {
        for (const char* const ending : {".log", ""}) {
            const MovedBack bench(ending);
            const std::string doubt = "The segments of moved-0 below offset 4040 may have been put back by hand";
            for (const bool isRepaired : {false, true}) {
                if (isRepaired) {
                    QCOMPARE(bench.run("repair all/kafka-1 --lossless --yes").exitCode, 0);
                    QVERIFY(bench.problems("all/kafka-1").empty());
                }
                for (const std::string command : {"check", "preview"}) {
                    const std::string answer = bench.run(command + " all/kafka-1").out;
                    QVERIFY2(mentions(answer, doubt) && !mentions(answer, "Its own files will load"), answer.c_str());
                }
                QCOMPARE(bench.stateOfFirst(bench.check()), "unsafe");
                QCOMPARE(bench.stateOfFirst(bench.merge()), "unsafe");
            }
        }
    }

    void aRestoreOfOtherRecordsDoesNotLiftTheHold()
    {
        for (const char* const ending : {".log", ""}) {
            const MovedBack bench(ending);
            const fs::path cut = "all/kafka-1/moved-0/00000000000000004040.log";
            const std::uintmax_t wholeSize = fs::file_size(cut);
            fs::resize_file(cut, wholeSize - 500);

            bench.run("repair all --source live-copy --yes");
            QCOMPARE(fs::file_size(cut), wholeSize);
            QCOMPARE(bench.stateOfFirst(bench.check()), "unsafe");
        }
    }

    /// All replicas start at offset 0, and broker 1 has only lost a snapshot.
    void theOtherReplicasEndTheDoubt()
    {
        const MovedBack bench("");
        for (const std::string node : {"2", "3"}) {
            fs::remove_all("all/kafka-" + node + "/moved-0");
            copyTree("all/kafka-1/moved-0", "all/kafka-" + node + "/moved-0");
            fs::remove("all/kafka-" + node + "/log-start-offset-checkpoint");
        }
        QCOMPARE(bench.stateOfFirst("check all/kafka-1", "ownStartup"), "unknown");
        QCOMPARE(bench.stateOfFirst(bench.check(), "ownStartup"), "safe");
        QCOMPARE(bench.stateOfFirst(bench.merge(), "ownStartup"), "safe");
    }

    void deletedIndexesAloneRaiseNoDoubt()
    {
        const MovedBack bench(".log");
        fs::copy("all/kafka-2/moved-0/00000000000000004040.snapshot", "all/kafka-1/moved-0");
        QCOMPARE(bench.stateOfFirst("check all/kafka-1", "ownStartup"), "safe");
    }

    /// The settings prove that retention has not deleted them, so the steps restore them to the others.
    void theHoldStaysUntilTheOthersAreRestored()
    {
        const MovedBack bench(".log");
        const std::string command = bench.check() + " settings";
        QVERIFY(CheckAnswer(bench.run(command + " --json")).has("replica-incomplete"));
        QCOMPARE(bench.stateOfFirst(command), "unsafe");
    }

    /// That is how broker 1 would look if retention on the others had gone on while it was stopped.
    void aReplicaThatHasAlwaysHadItsSegmentsIsNotHeld()
    {
        const MovedBack bench("");
        fs::copy("all/kafka-2/moved-0/00000000000000004040.snapshot", "all/kafka-1/moved-0");
        QVERIFY(bench.problems("all --source live-copy").empty());
        QCOMPARE(bench.stateOfFirst(bench.merge()), "safe");
    }
};

QTEST_GUILESS_MAIN(TestPutBack)
#include "tst_put_back.moc"
