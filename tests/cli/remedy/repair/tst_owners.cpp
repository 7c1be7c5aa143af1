// Who owns a broker's files, and who runs Seglens, changes neither the findings nor the repair.

#include <QProcess>
#include <QTest>

#include <fmt/format.h>
#include <unistd.h>

#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"
#include "tests/support/paths.h"

namespace {

/// The IDs have no accounts. The broker is user 54321.
struct Deployment {
    const char* name;
    const char* setOwners; // a script for the files in the folder `case`
    const char* runAs;     // options of setpriv
    const char* brokerAs;
};

constexpr const char* kAsRoot = "";
constexpr const char* kAsBroker = "--reuid=54321 --regid=54321 --clear-groups";
constexpr const char* kAsPod = "--reuid=54322 --regid=0 --groups=54000";
constexpr const char* kGiveToBroker = "chown -R 54321:54321 case";
// What fsGroup does to a volume, whose top directory stays root's.
constexpr const char* kGiveToGroup = "chown -R 54321:54000 case && chmod -R g=u,o= case && "
                                     "find case -type d -exec chmod g+s {} + && "
                                     "find case -name meta.properties -printf '%h\\n' | xargs -r chown 0";

constexpr Deployment kAllRoot = {"root on root's files", "true", kAsRoot, kAsRoot};
constexpr auto kDeployments = std::to_array<Deployment>({
    {"the broker's user", kGiveToBroker, kAsBroker, kAsBroker},
    {"the broker's user, on files in root's group", "chown -R 54321:0 case", kAsBroker, kAsBroker},
    {"root on the broker's files", kGiveToBroker, kAsRoot, kAsBroker},
    {"a pod with another user ID", kGiveToGroup, kAsPod, kAsPod},
    {"root on a pod's volume", kGiveToGroup, kAsRoot, kAsPod},
});

test::CliRun shell(const std::string& script)
{
    QProcess sh;
    sh.start(QStringLiteral("sh"), {QStringLiteral("-c"), QString::fromStdString(script)});
    sh.waitForFinished(-1);
    return {sh.exitCode(), sh.readAllStandardOutput().toStdString(), sh.readAllStandardError().toStdString()};
}

std::string outputOf(const std::string& script)
{
    const test::CliRun run = shell(script);
    if (run.exitCode != 0) {
        throw std::runtime_error(script + ": " + run.err + run.out);
    }
    return run.out;
}

std::string seglens(const char* runAs, const std::string& arguments)
{
    return fmt::format("setpriv {} '{}/bin/seglens' {}", runAs, test::buildDir(), arguments);
}

std::string checksums()
{
    return outputOf("find case -type f ! -name .lock -exec cksum {} + | sort -k 3");
}

std::string demo()
{
    return test::sourceDir() + "/resources/demo";
}

void copyCase(const std::string& source, const std::string& damage)
{
    outputOf("rm -rf case state && chmod 777 .");
    test::copyTree(source, "case");
    outputOf(fmt::format("chown -R {}:{} case && chmod -R u=rwX,go=rX case && cd case && {}", ::geteuid(), ::getegid(),
                         damage));
}

test::Json findingsAs(const char* runAs)
{
    // Ages would count from the newest file, and a pod's repair gives one today's date.
    const test::Json answer = shell(seglens(runAs, "check case --json --now 1798761600000")).json();
    test::Json found = test::Json::array();
    for (const test::Json& finding : answer.at("findings")) {
        found.push_back(
            {{"id", finding.at("id")}, {"severity", finding.at("severity")}, {"says", finding.at("sentence")}});
    }
    return {{"start", answer.at("verdict").at("start")},
            {"steps", test::stepKinds(answer.at("steps"))},
            {"findings", found}};
}

/// Only its owner can restore the time of a file that is changed in place. So after a pod's repair, a note says rightly
/// that a log is newer than the clean shutdown.
test::Json withoutNotesOnFileTimes(const test::Json& findings)
{
    test::Json kept = findings;
    std::erase_if(kept.at("findings").get_ref<test::Json::array_t&>(), [](const test::Json& finding) {
        return finding.at("id") == "marker-present-but-dirty" && finding.at("severity") == "info";
    });
    return kept;
}

/// Checks, repairs and undoes a copy of the folder `damaged`, and returns all that must not depend on the deployment.
test::Json outcomeIn(const Deployment& deployment)
{
    copyCase("damaged", "true");
    outputOf(deployment.setOwners);
    const auto run = [&](const std::string& arguments) { return outputOf(seglens(deployment.runAs, arguments)); };

    test::Json outcome;
    outcome["files before"] = checksums();
    outcome["findings"] = findingsAs(deployment.runAs);
    outcome["plans"] = test::Json::parse(run("repair case --accept-loss --dry-run --json")).at("plans");
    for (test::Json& plan : outcome["plans"]) {
        plan.erase("preflight");
    }

    run("repair case --accept-loss --yes");
    outcome["repaired files"] = checksums();
    outcome["findings after"] = withoutNotesOnFileTimes(findingsAs(deployment.runAs));
    outcome["denied to the broker"] =
        outputOf(fmt::format("setpriv {} find case ! -readable -o ! -writable", deployment.brokerAs));

    run("undo case --yes");
    outcome["files after undo"] = checksums();
    return outcome;
}

} // namespace

class OwnersTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void deletedIndexesAreRebuilt()
    {
        const test::StepBench bench;
        copyCase(demo(), "rm orders-0/*.index");

        const test::CliRun repair = test::StepBench::run("repair case --lossless --yes");
        QVERIFY2(repair.exitCode == 0, repair.err.c_str());
        const std::string index = "/orders-0/00000000000000000000.index";
        QCOMPARE(test::readFile("case" + index), test::readFile(demo() + index));
    }

    void directoriesThatAnArchiveImpliesAreWritable()
    {
        const test::StepBench bench;
        copyCase(demo(), "rm orders-0/*.index");
        outputOf("find case -type f | tar --owner=54321 --group=54321 -cf files.tar -T -");

        QCOMPARE(test::CheckAnswer(test::StepBench::run("check files.tar --json")).startOutcome(), "clean");
    }

    void everyDeploymentGetsTheSameRepair_data()
    {
        QTest::addColumn<std::string>("source");
        QTest::addColumn<std::string>("damage");
        QTest::newRow("deleted indexes") << demo() << std::string("rm orders-0/*.index");
        QTest::newRow("a torn segment without its checkpoints")
            << demo() << std::string("truncate -s -50 orders-0/*000.log && rm *-checkpoint */leader-epoch-checkpoint");
        for (const char* name : {"account/three-faults", "account/index-faults", "account/leader-dir-deleted",
                                 "drills/a-leader-flip", "drills/d-torn-tails", "drills/j-segment-deleted"}) {
            QTest::newRow(name) << test::fixture(name) << std::string("true");
        }
    }

    void everyDeploymentGetsTheSameRepair()
    {
        if (::geteuid() != 0) {
            QSKIP("only root can give files away");
        }
        QFETCH(std::string, source);
        QFETCH(std::string, damage);
        const test::StepBench bench;
        copyCase(source, damage);
        std::filesystem::rename("case", "damaged");

        const test::Json expected = outcomeIn(kAllRoot);
        QVERIFY(expected.at("repaired files") != expected.at("files before"));
        QVERIFY(expected.at("files after undo") == expected.at("files before"));
        for (const Deployment& deployment : kDeployments) {
            const test::Json difference = test::Json::diff(expected, outcomeIn(deployment));
            QVERIFY2(difference.empty(), (deployment.name + (": " + difference.dump())).c_str());
        }
    }

    void aSegmentThatRootWroteIsFoundAndReturned()
    {
        if (::geteuid() != 0) {
            QSKIP("only root can give files away");
        }
        const test::StepBench bench;
        copyCase(demo(), "rm orders-0/*.index && chown -R 54321:54321 . && chown 0:0 orders-0/*.log");

        const test::CheckAnswer answer(shell(seglens(kAsBroker, "check case --json")));
        QVERIFY(answer.has("fs-log-not-writable"));
        QCOMPARE(answer.startOutcome(), "dir-offline");
        QCOMPARE(shell(seglens(kAsBroker, "repair case --lossless --yes")).exitCode, 4);

        outputOf(seglens(kAsPod, "repair case --lossless --yes --output copy"));
        QVERIFY(std::filesystem::exists("copy/orders-0/00000000000000000000.index"));

        // The new indexes take after their segments as these are when the repair has ended.
        outputOf(seglens(kAsRoot, "repair case --lossless --yes"));
        QVERIFY(std::filesystem::exists("case/orders-0/00000000000000000000.index"));
        QCOMPARE(outputOf("find case ! -uid 54321"), "");
    }

    void aDirectoryRestoredWhereAllMayWriteIsOnlyTheBrokers()
    {
        if (::geteuid() != 0) {
            QSKIP("only root can give files away");
        }
        const test::StepBench bench;
        copyCase(test::fixture("account/leader-dir-deleted"), "chown -R 54321:54321 .");
        const std::string logDirs = "$(find case -name meta.properties -printf '%h ')";
        outputOf(fmt::format("chown 0:0 {0} && chmod 1777 {0}", logDirs));
        const std::string dirsBefore = outputOf("find case -type d | sort");

        outputOf(seglens(kAsRoot, "repair case --accept-loss --yes"));
        QVERIFY(outputOf("find case -type d | sort") != dirsBefore);
        QCOMPARE(outputOf("find " + logDirs + " -mindepth 1 ! -name .lock '(' ! -uid 54321 -o -perm /022 ')'"), "");
    }

    void aStickyDirectoryIsRefusedBeforeAnyChange()
    {
        if (::geteuid() != 0) {
            QSKIP("only root can give files away");
        }
        const test::StepBench bench;
        copyCase(demo(), "truncate -s 5 orders-0/*.index");
        outputOf(std::string(kGiveToGroup) + " && chmod +t case/orders-0");
        const std::string before = checksums();

        QCOMPARE(shell(seglens(kAsPod, "rebuild case/orders-0 --yes")).exitCode, 4);
        QCOMPARE(checksums(), before);
    }

    void aPodUndoesARenameOfAFileWhoseTimeItCannotRestore()
    {
        if (::geteuid() != 0) {
            QSKIP("only root can give files away");
        }
        const test::StepBench bench;
        const std::string log = "orders-0/00000000000000000000.log";
        copyCase(demo(), fmt::format("mv {0} {0}.swap", log));
        outputOf(kGiveToGroup);
        const std::string before = checksums();

        outputOf(seglens(kAsPod, "recover case --yes"));
        QVERIFY(std::filesystem::exists("case/" + log));
        outputOf("touch -d 2001-01-01 case/" + log); // stands for a later truncation and its undo
        outputOf(seglens(kAsPod, "undo case --yes"));
        QCOMPARE(checksums(), before);
    }

    void aRepairThatCouldLockTheOwnerOutIsRefused_data()
    {
        QTest::addColumn<std::string>("setOwners");
        QTest::addColumn<std::string>("runAs");
        QTest::newRow("the group may not write the files")
            << std::string("chown -R 54321:54000 . && chmod g+w . orders-0") << std::string(kAsPod);
        QTest::newRow("the owner's account is not in the group")
            << std::string("chown -R daemon:54000 . && chmod -R g+w .")
            << std::string("--reuid=nobody --regid=54000 --clear-groups");
        QTest::newRow("the operator's account is in a directory service")
            << std::string("chown -R daemon:54000 . && chmod -R g+w .")
            << std::string("--reuid=54322 --regid=54322 --groups=54000");
        QTest::newRow("a group would lose its access")
            << std::string("chown -R 54321:54000 . && chmod -R g+w .") << std::string(kAsBroker);
    }

    void aRepairThatCouldLockTheOwnerOutIsRefused()
    {
        if (::geteuid() != 0) {
            QSKIP("only root can give files away");
        }
        QFETCH(std::string, setOwners);
        QFETCH(std::string, runAs);
        const test::StepBench bench;
        copyCase(demo(), "rm orders-0/*index && " + setOwners);
        const std::string before = checksums();

        const test::CliRun run = shell(seglens(runAs.c_str(), "rebuild case/orders-0 --yes"));
        QCOMPARE(run.exitCode, 4);
        QVERIFY2(test::mentions(run.err + run.out, "only root can preserve that ownership"), run.err.c_str());
        QCOMPARE(checksums(), before);
    }
};

QTEST_GUILESS_MAIN(OwnersTest)
#include "tst_owners.moc"
