// Four laws that hold for every case, and need no expected value:
//
//   plain       A step has at most 35 words, at most one condition and no command in its prose, and comes once.
//   order       The same paths in reverse order give the same problems, permissions and kinds of steps.
//   permission  No two commands call one broker safe and unsafe.
//   end         Each printed repair changes something, three rounds leave none, and a loss or worse has a way on.
//
// The first is also asked of every sentence in the tables, so that it holds for cases that nobody has recorded.

#include <QDir>
#include <QTest>

#include "core/case/log_messages/log_messages.h"
#include "core/diagnosis/catalogue/adoption_rows.h"
#include "core/diagnosis/catalogue/partial_metadata.h"
#include "tests/cli/case_steps.h"
#include "tests/support/paths.h"
#include "tests/support/sample.h"

using namespace Qt::StringLiterals;

namespace {

using test::Json;
using test::StepBench;

bool isPlainStep(const QString& text)
{
    static const QRegularExpression condition(uR"(\b([Ii]f|[Uu]nless)\b)"_s);
    static const QRegularExpression command(uR"(\b(seglens \w+( \S*[^ ,.]){0,4}|check) --\w)"_s);
    return text.split(u' ').size() <= 35 && text.count(condition) <= 1 && !text.contains(command);
}

/// A fact that is a phrase counts as one of the usual length.
QStringList instructionsIn(const core::FindingText& text, const core::CheckRow& row)
{
    QStringList all;
    for (const char* const each : {text.fix.how, text.fix.ifAlone, text.confirm.text}) {
        all << QString::fromUtf8(each);
    }
    for (const core::StepSpec& step : text.steps) {
        all << QString::fromUtf8(step.text);
    }
    for (const core::FactSpec& fact : row.facts) {
        if (fact.kind == core::FactKind::Words) {
            all.replaceInStrings(u"{%1}"_s.arg(QString::fromUtf8(fact.key)), u"brokers 1 and 2"_s);
        }
    }
    return all;
}

QStringList instructionsOfAllTables()
{
    QStringList all;
    for (const core::CheckInfo& check : core::allChecks()) {
        const core::CheckRow& row = core::checkRow(check.id);
        all << instructionsIn(row.text, row);
        for (const core::FindingText& variant : row.variants) {
            all << instructionsIn(variant, row);
        }
    }
    for (const core::FindingText* const ofAnyRow :
         {&core::kCorruptMetadataLog, &core::kGapInMetadataLog, &core::kMoveAdoptedOut, &core::kPrepareForAdoption,
          &core::kPlaceAdopted, &core::kByPartialMetadata}) {
        all << instructionsIn(*ofAnyRow, {});
    }
    for (const core::LogMessage* const message : core::logMessages()) {
        all << QString::fromUtf8(message->fix);
    }
    return all;
}

Json answerOfPaths(const std::string& command, const QStringList& paths)
{
    return StepBench::run(command + " --json --now 2027-01-03 " + paths.join(u' ').toStdString()).json();
}

bool areStepsPlain(const Json& answer)
{
    std::set<Json> seen;
    return std::ranges::all_of(answer.at("steps"), [&seen](const Json& step) {
        const bool isNew = seen.insert(Json::array({step.at("host"), step.at("text"), step.at("command")})).second;
        return isNew && isPlainStep(QString::fromStdString(step.at("text")));
    });
}

std::set<Json> nodesInState(const Json& answer, const std::string& state)
{
    std::set<Json> nodes;
    for (const Json& broker : answer.value("/startPermission/brokers"_json_pointer, Json::array())) {
        if (broker.at("state") == state) {
            nodes.insert(broker.at("nodeId"));
        }
    }
    return nodes;
}

std::string claimsOfAnswer(const Json& answer)
{
    std::multiset<Json> claims;
    for (const Json& finding : answer.at("findings")) {
        if (finding.at("severity") != "info") {
            claims.insert(Json::array({finding.at("id"), finding.at("severity")}));
        }
    }
    for (const Json& step : answer.at("steps")) {
        claims.insert(step.at("kind"));
    }
    return Json::array({claims, nodesInState(answer, "safe"), nodesInState(answer, "unsafe")}).dump();
}

bool agreeOnStart(std::initializer_list<Json> answers)
{
    std::set<Json> safe;
    std::set<Json> unsafe;
    for (const Json& answer : answers) {
        safe.merge(nodesInState(answer, "safe"));
        unsafe.merge(nodesInState(answer, "unsafe"));
    }
    return std::ranges::none_of(safe, [&unsafe](const Json& node) { return unsafe.contains(node); });
}

Json mergeOfNodes(const QStringList& nodes)
{
    std::string files;
    for (const QString& node : nodes) {
        const std::string file = node.section(u'/', -1).toStdString() + ".jsonl";
        test::writeFile(file, test::ofText(StepBench::run("check --jsonl --now 2027-01-03 " + node.toStdString()).out));
        files += ' ' + file;
    }
    return StepBench::run("report --json --from" + files).json();
}

/// Returns why following the printed repairs does not end, or nothing.
std::string deadEndOf(Json answer, const QStringList& paths)
{
    const auto isIdle = [](const Json& step) { return step.at("kind") == "stop" || step.at("kind") == "check"; };
    for (int round = 0; round <= 3; ++round) {
        const Json& severity = answer.at("verdict").at("severity");
        if ((severity == "fatal" || severity == "loss") && std::ranges::all_of(answer.at("steps"), isIdle)) {
            return "no way on: " + answer.at("steps").dump();
        }

        bool hasRepaired = false;
        for (const Json& step : answer.at("steps")) {
            if (step.at("kind") == "repair") {
                const std::string command = step.at("command");
                const test::CliRun repair = StepBench::run(command.substr(command.find(' ')) + " --yes");
                if (!test::mentions(repair.out, "seglens undo")) {
                    return command + " changes nothing: " + repair.out + repair.err;
                }
                hasRepaired = true;
            }
        }
        if (!hasRepaired) {
            return {};
        }
        answer = answerOfPaths("check", paths);
    }
    return "repairs without end";
}

} // namespace

class TestStepLaws : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyInstructionOfTheTablesIsPlain()
    {
        QStringList all = instructionsOfAllTables();
        all.removeDuplicates();
        QVERIFY(all.size() > 400);
        all.removeIf(isPlainStep);
        QVERIFY2(all.isEmpty(), qPrintable(all.join(u'\n')));
    }

    void eachKindOfUnplainStepIsNoticed()
    {
        QVERIFY(isPlainStep(u"word "_s.repeated(35).trimmed()));
        QVERIFY(!isPlainStep(u"word "_s.repeated(36).trimmed()));
        QVERIFY(!isPlainStep(u"If it runs, stop it, unless it leads."_s));
        QVERIFY(!isPlainStep(u"Run seglens repair data --lossless."_s));
    }

    void allHold_data()
    {
        QTest::addColumn<QString>("name");
        test::Sample sample(6);
        for (const std::string& name : test::fixtureNames("drills")) {
            if (!sample.skips()) {
                QTest::newRow(name.c_str()) << QString::fromStdString(name);
            }
        }
    }

    void allHold()
    {
        QFETCH(QString, name);
        const StepBench bench;
        test::copyTree(test::fixture(name.toStdString()), "case");
        const QStringList nodes =
            QDir(u"case"_s).entryList({u"kafka-?"_s}).replaceInStrings(u"kafka"_s, u"case/kafka"_s);
        const Json check = answerOfPaths("check", nodes);
        const Json merged = mergeOfNodes(nodes);

        QVERIFY2(areStepsPlain(check), check.at("steps").dump().c_str());
        QVERIFY2(areStepsPlain(merged), merged.at("steps").dump().c_str());
        QCOMPARE(claimsOfAnswer(answerOfPaths("check", {nodes.rbegin(), nodes.rend()})), claimsOfAnswer(check));
        QVERIFY(agreeOnStart({check, merged, answerOfPaths("preview", nodes)}));
        const std::string deadEnd = deadEndOf(check, nodes);
        QVERIFY2(deadEnd.empty(), deadEnd.c_str());
    }

    void anExportKeepsItsNameInAnyOrder()
    {
        const QString node = QString::fromStdString(test::fixture("ticket/outdated-replica-kraft")) +
                             u"/outdated-replica-kraft/kafka-"_s;
        const Json reversed = answerOfPaths("check", {node + u'3', node + u'2', node + u'1'});
        QVERIFY(test::mentions(reversed.at("steps").dump(), "> plain-0-outdated-3.jsonl"));
    }

    /// On real brokers of 3.9.2 and 4.4.0, the restored partitions had no leader until the second startup.
    void aNewDiskGetsItsValuesAndItsSecondStartup()
    {
        const QString ticket = QString::fromStdString(test::fixture("closing/jbod-formatted")) + u"/jbod-formatted/"_s;
        const std::string empty = answerOfPaths("check", {ticket + u"a1.tgz"_s}).at("steps").dump();
        QVERIFY2(test::mentions(empty, "kafka-storage.sh format") && !test::mentions(empty, "KAFKA_USER"),
                 empty.c_str());
        QVERIFY(test::mentions(empty, "--config /srv/kafka/config/server.properties"));
        QVERIFY(test::mentions(answerOfPaths("check", {ticket + u"a2.tgz"_s}).dump(), "second startup"));
        QVERIFY(test::mentions(answerOfPaths("check", {ticket + u"restored"_s}).dump(), "Restart broker 1 once more"));

        const QString beforeStart = QString::fromStdString(test::fixture("closing/second-disk-restored"));
        QVERIFY(test::mentions(answerOfPaths("check", {beforeStart}).dump(), "kraft-log-dir-replaced"));
    }
};

QTEST_GUILESS_MAIN(TestStepLaws)
#include "tst_step_laws.moc"
