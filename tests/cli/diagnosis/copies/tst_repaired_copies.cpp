// A repaired copy is never reported as a repaired broker.

#include <QProcess>
#include <QTest>

#include "tests/cli/case_steps.h"
#include "tests/cli/scratch_copy.h"

using test::mentions;
using test::StepBench;

class TestRepairedCopies : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyAnswerSaysSo_data()
    {
        QTest::addColumn<std::string>("folder");
        QTest::addColumn<bool>("hasManifest");
        QTest::addColumn<bool>("isCopy");
        QTest::newRow("the collector's") << std::string("unpacked") << true << true;
        QTest::newRow("the window's") << std::string("second.extracted") << false << true;
        QTest::newRow("the broker's own") << std::string("host") << false << false;
    }

    void everyAnswerSaysSo()
    {
        QFETCH(std::string, folder);
        QFETCH(bool, hasManifest);
        QFETCH(bool, isCopy);
        const std::string archive =
            test::fixture("ticket/extract-forgets-origin") + "/extract-forgets-origin/second.tgz";
        const StepBench bench;
        std::filesystem::create_directory(folder);
        const QStringList unpacking{QString::fromStdString("-xf" + archive), QString::fromStdString("-C" + folder)};
        QCOMPARE(QProcess::execute(QStringLiteral("tar"), unpacking), 0);
        if (!hasManifest) {
            std::filesystem::remove(folder + "/manifest.txt");
        }

        const std::string logDir = folder + "/var/lib/kafka/data";
        QVERIFY(!mentions(StepBench::run("check " + logDir).out, "Only a copy"));
        for (const char* const command : {"repair --accept-loss --yes ", "check ", "report --output - "}) {
            const std::string answer = StepBench::run(command + logDir).out;
            QVERIFY2(mentions(answer, "Only a copy was repaired") == isCopy, answer.c_str());
            const bool passesForBroker = mentions(answer, "can be started") || mentions(answer, "is repaired") ||
                                         mentions(answer, "Start broker 1");
            QVERIFY2(!(isCopy && passesForBroker), answer.c_str());
        }
    }
};

QTEST_GUILESS_MAIN(TestRepairedCopies)
#include "tst_repaired_copies.moc"
