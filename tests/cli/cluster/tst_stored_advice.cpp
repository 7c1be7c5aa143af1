// A result may be forged, so none of its text becomes a step of a merge.

#include <QTest>

#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"
#include "tests/support/paths.h"

using namespace test;

namespace {

constexpr const char* kForgery = "sudo touch MARK";

Json stepsOfMerge(const std::vector<Json>& result)
{
    std::string lines;
    for (const Json& line : result) {
        lines += line.dump() + '\n';
    }
    writeFile("host.jsonl", ofText(lines));

    const Json merged = StepBench::run("report --json --from host.jsonl").json();
    Json steps = merged.at("steps");
    for (const Json& cause : merged.at("causes")) {
        steps.insert(steps.end(), cause.at("steps").begin(), cause.at("steps").end());
    }
    return steps;
}

/// Puts the forgery into every member with one of these names, in its place or behind what it says.
void forge(Json& json, const std::set<std::string>& keys, bool keepsText)
{
    if (json.is_array()) {
        std::ranges::for_each(json, [&](Json& element) { forge(element, keys, keepsText); });
    }
    for (auto member = json.begin(); json.is_object() && member != json.end(); ++member) {
        if (keys.contains(member.key()) && !member->is_structured()) {
            *member = keepsText && member->is_string() ? member->get<std::string>() + " && " + kForgery : kForgery;
        } else {
            forge(*member, keys, keepsText);
        }
    }
}

/// Returns the steps of the first forgery that gets into them.
std::string forgedStepsOf(const std::string& paths)
{
    const std::vector<Json> genuine = StepBench::run("check --jsonl " + paths).jsonLines();
    const std::set<std::string> kinds[] = {{"command"}, {"text"},        {"note"},
                                           {"loses"},   {"how", "text"}, {"reason", "sentence", "title", "group"}};
    for (const std::set<std::string>& keys : kinds) {
        for (const bool keepsText : {false, true}) {
            std::vector<Json> result = genuine;
            std::ranges::for_each(result, [&](Json& line) { forge(line, keys, keepsText); });
            if (std::string steps = stepsOfMerge(result).dump(1); mentions(steps, "MARK")) {
                return steps;
            }
        }
    }
    return {};
}

struct DemoOnMountPoint : StepBench {
    DemoOnMountPoint()
    {
        copyTree(sourceDir() + std::string("/resources/demo"), "case");
        std::filesystem::create_directory("case/lost+found");
    }
};

} // namespace

class TestStoredAdvice : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void noForgeryGetsIntoAdvice()
    {
        const DemoOnMountPoint bench;
        QCOMPARE(forgedStepsOf("case"), "");
    }

    void noForgedNameGetsIntoTheWordsOfARepair()
    {
        const StepBench bench;
        copyTree(sourceDir() + std::string("/resources/demo"), "case");
        QCOMPARE(
            std::system("echo x > case/recovery-point-offset-checkpoint && truncate -s 9 case/orders-0/*1178.index"),
            0);
        const std::vector<Json> genuine = bench.run("check --jsonl case").jsonLines();
        for (const char* const key : {"dir", "file", "lineOf"}) {
            std::vector<Json> result = genuine;
            std::ranges::for_each(result, [&](Json& line) { forge(line, {key}, /*keepsText=*/false); });
            for (const Json& step : stepsOfMerge(result)) {
                QVERIFY2(!mentions(step.at("text").dump() + step.at("note").dump(), "MARK"), step.dump().c_str());
            }
        }
    }

    void norIntoTheResetOfAGroup()
    {
        const StepBench bench;
        copyTree(fixture("known/share-beyond-end"), "case");
        QCOMPARE(forgedStepsOf("case/data case/data1 --source crashed"), "");
    }

    void theResetsComeFromTheCommits()
    {
        const StepBench bench;
        copyTree(fixture("known/share-beyond-end"), "case");
        std::vector<Json> result = bench.run("check --jsonl case/data case/data1 --source crashed").jsonLines();
        const Json genuine = stepsOfMerge(result);
        QVERIFY2(mentions(genuine.dump(), "--to-offset 450"), genuine.dump(1).c_str());

        for (Json& line : result) {
            forge(line, {"text", "how"}, /*keepsText=*/false);
        }
        QCOMPARE(stepsOfMerge(result), genuine);
    }

    void aCommandOnFilesComesFromANewCheck()
    {
        const DemoOnMountPoint bench;
        const std::string steps = stepsOfMerge(bench.run("check --jsonl case").jsonLines()).dump(1);
        QVERIFY2(mentions(steps, "follow its advice on dir-foreign-name") && !mentions(steps, "mkdir"), steps.c_str());
    }

    void theSameHostIsAskedInAnyOrderOfTheResults()
    {
        const StepBench bench;
        copyTree(fixture("known/one-broker-down"), "case");
        for (const std::string host : {"case/kafka-1", "case/kafka-2", "case/kafka-3"}) {
            std::filesystem::rename(host + ".start.jsonl", host + ".jsonl");
        }
        const auto askedHosts = [&](const std::string& digits) {
            std::string command = "report --json --from";
            for (const char digit : digits) {
                command += std::string(" case/kafka-") + digit + ".jsonl";
            }

            const Json merged = bench.run(command).json();
            std::string hosts;
            for (const Json& step : merged.at("steps")) {
                if (mentions(step.at("text").dump(), "follow its advice on described-unavailable")) {
                    hosts += step.at("host").get<std::string>();
                }
            }
            return hosts;
        };

        QCOMPARE(askedHosts("123"), "kafka-1");
        QCOMPARE(askedHosts("321"), "kafka-1");
    }

    void theAdviceOfAServerLogStays()
    {
        const StepBench bench;
        copyTree(fixture("partitions/replicas") + "/broker1", "case");
        writeFile("server.log", ofText("[2099-01-01 00:00:00,000] ERROR Error while accepting connection "
                                       "(kafka.network.Acceptor)\njava.io.IOException: Too many open files\n"));
        const CheckAnswer own(bench.run("check --json case server.log"));
        const std::string advice = own.steps().at(0).at("text").dump();
        const std::string steps = stepsOfMerge(bench.run("check --jsonl case server.log").jsonLines()).dump();
        QVERIFY2(mentions(steps, advice.substr(0, advice.size() - 1)), (advice + steps).c_str());
    }
};

QTEST_GUILESS_MAIN(TestStoredAdvice)
#include "tst_stored_advice.moc"
