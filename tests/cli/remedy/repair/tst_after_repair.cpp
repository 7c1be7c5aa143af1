// What a plan says about index files, and what `check` says about the broker once it is executed.

#include <QTemporaryDir>
#include <QTest>

#include <filesystem>

#include "tests/cli/cli_run.h"
#include "tests/support/bytes.h"
#include "tests/support/fixtures.h"
#include "tests/support/paths.h"

namespace {

namespace fs = std::filesystem;

struct StoppedBroker {
    StoppedBroker() { test::copyTree(test::sourceDir() + "/resources/demo", logDir); }

    test::CliRun run(std::vector<std::string> args) const
    {
        args.insert(args.end(), {"--backup", folder.path().toStdString() + "/backups", "--json"});
        return test::runCli(args);
    }
    std::string source() const { return run({"check", logDir}).json()["brokers"][0]["source"].get<std::string>(); }

    QTemporaryDir folder;
    std::string logDir = folder.path().toStdString() + "/data";
};

} // namespace

class TestAfterRepair : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aRepairThatForcesRecoveryIsNoCrash()
    {
        const StoppedBroker broker;
        QCOMPARE(broker.source(), "stopped");

        // After a clean shutdown the broker takes the log end offset from the active segment's index.
        test::writeFile(broker.logDir + "/prices-0/00000000000000000275.index",
                        std::vector<std::byte>(16, std::byte{0x7F}));
        broker.run({"repair", broker.logDir, "--lossless", "--yes"});
        QVERIFY(!fs::exists(broker.logDir + "/.kafka_cleanshutdown"));
        QCOMPARE(broker.source(), "stopped");

        // A broker that has run since then has written its checkpoints.
        const std::string checkpoint = broker.logDir + "/replication-offset-checkpoint";
        fs::last_write_time(checkpoint, fs::file_time_type::clock::now() + std::chrono::hours(1));
        QCOMPARE(broker.source(), "crashed");
    }

    void preallocatedSpaceIsNotCountedAsEntries()
    {
        const StoppedBroker broker;
        const std::string name = "00000000000000000554.index";
        const std::string index = broker.logDir + "/orders-0/" + name;
        const std::size_t entries = fs::file_size(index) / 8;
        fs::resize_file(index, std::size_t{10} << 20);

        const std::string plan = test::runCli({"rebuild", broker.logDir + "/orders-0", "--dry-run", "--verbose"}).out;
        const std::string wanted = "(" + std::to_string(entries) + " entries, and the rest is preallocated)";
        QVERIFY2(plan.find(wanted) != std::string::npos, plan.c_str());
    }
};

QTEST_APPLESS_MAIN(TestAfterRepair)
#include "tst_after_repair.moc"
