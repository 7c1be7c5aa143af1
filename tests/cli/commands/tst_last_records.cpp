// `records --last N` lists the end of what the same command lists without that option.

#include <QTest>

#include "tests/cli/case_steps.h"
#include "tests/support/faulty_broker.h"

namespace {

QStringList recordLinesOf(const std::string& arguments)
{
    const std::string listing = test::StepBench::run("records --jsonl " + arguments).out;
    return QString::fromStdString(listing).split(u'\n').filter(QStringLiteral("\"keySize\""));
}

} // namespace

class TestLastRecords : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theyAreTheEndOfTheWholeListing_data()
    {
        QTest::addColumn<std::string>("options");
        for (const char* const options : {"", " --to 1704", " --read-committed", " --filter aborted", " --bytes 3737",
                                          "/00000000000000001700.log"}) {
            QTest::addRow("orders-0%s", options) << std::string(options);
        }
    }

    void theyAreTheEndOfTheWholeListing()
    {
        QFETCH(std::string, options);
        const std::string arguments =
            test::fixture("ticket/confluent-tier-mock") + "/confluent-tier-mock/data/orders-0" + options;
        const QStringList all = recordLinesOf(arguments);
        QVERIFY(all.size() > 3);
        for (const qsizetype count : {0, 1, 3, 700, 100'000}) {
            QCOMPARE(recordLinesOf(arguments + " --last " + std::to_string(count)),
                     all.last(std::min(count, all.size())));
        }
    }

    void onlyTheEndIsRead()
    {
        test::FaultyBroker broker(test::BrokerFault::TornTail);
        QCOMPARE(recordLinesOf(broker.logDir() + "/orders-0 --last 15").size(), 15);
        const test::Passes passes = broker.passes();
        QVERIFY(passes.damaged < test::Passes::kGlances && passes.undamaged < 0.05);
        QCOMPARE(recordLinesOf(broker.logDir() + " --last 15 --producer 1").size(), 2 * 15);
        QCOMPARE(test::runCli({"records", broker.logDir(), "--last", "1", "--from", "5"}).exitCode, 2);
    }
};

QTEST_GUILESS_MAIN(TestLastRecords)
#include "tst_last_records.moc"
