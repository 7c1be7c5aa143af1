#pragma once
// Runs the command line that a plan names and compares the two plans.

#include <QTest>

#include <wordexp.h>

#include "core/report/command_output/change_rows.h"
#include "tests/cli/cli_run.h"

namespace test {

inline void verifyCommandGivesSamePlan(const core::RepairPlan& plan)
{
    QVERIFY2(!plan.steps.empty(), plan.command.c_str());
    wordexp_t words{};
    // NOLINTNEXTLINE(concurrency-mt-unsafe): no other thread changes the environment
    QCOMPARE(wordexp((plan.command + " --dry-run --json").c_str(), &words, WRDE_NOCMD), 0);
    const std::vector<std::string> args(words.we_wordv + 1, words.we_wordv + words.we_wordc);
    wordfree(&words);
    const CliRun run = runCli(args);
    QVERIFY2(run.exitCode == 0, (plan.command + ": " + run.err).c_str());
    Json plans = run.json().at("plans");
    QCOMPARE(plans.size(), 1U);
    plans[0].erase("preflight");

    std::string expected;
    core::JsonWriter json(expected);
    json.beginObject();
    core::writePlan(json, plan);
    json.endObject();
    const Json difference = Json::diff(Json::parse(expected), plans[0]);
    QVERIFY2(difference.empty(), (plan.command + ": " + difference.dump()).c_str());
}

} // namespace test
