// A record that a faulty write has put into another file stays out of all that people forward.

#include <QTest>

#include <fstream>

#include "tests/cli/case_steps.h"
#include "tests/support/paths.h"

class TestStrayText : public QObject {
    Q_OBJECT

    /// Commas are ignored, because reports group the digits of a number.
    static void verifyNothingShows(const std::string& paths, const QString& secret)
    {
        for (const char* const command : {"check -v ", "check --jsonl ", "report -o - ", "preview "}) {
            const test::CliRun run = test::StepBench::run(command + paths);
            QVERIFY2(run.exitCode <= 1, run.err.c_str());
            QVERIFY2(!QString::fromStdString(run.out + run.err).remove(u',').contains(secret), command);
        }
    }

private Q_SLOTS:
    void anOverwrittenFileIsNotQuoted_data()
    {
        QTest::addColumn<QString>("file");
        QTest::addColumn<int>("position");
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("secret");
        const std::string card = "4929718365029471";
        const auto row = [](const char* name, const char* file, int position, const std::string& text,
                            const std::string& secret) {
            QTest::newRow(name) << QString::fromLatin1(file) << position << QString::fromStdString(text)
                                << QString::fromStdString(secret);
        };
        const char* const epochs = "orders-0/leader-epoch-checkpoint";
        row("first line", epochs, 0, "{\"card\":\"" + card + "\"}", card);
        row("lines of digits", epochs, 0, card + "\n" + card + "\n", card);
        row("an entry", epochs, 4, "7 x" + card + "\n", card);
        row("lines like entries", "replication-offset-checkpoint", 4, "erika 7 " + card + "\nmax 7 " + card + "\n",
            card);
        row("cluster ID", "meta.properties", 116, "erika," + card, card);
        row("cluster ID with words", "meta.properties", 116, " Erika Muster", "Erika");
        row("text in a segment", "prices-0/00000000000000000000.log", 3210, "erika;" + card + ";ok\nmax;none;ok\n",
            card);

        // The number whose 8 bytes are "44444444".
        const std::string fours = std::to_string(0x3434343434343434);
        row("base offset", "orders-0/00000000000000000554.log", 0, std::string(8, '4'), fours.substr(0, 15));
        row("time index", "orders-0/00000000000000000554.timeindex", 84, std::string(24, '4'), fours);
        row("transaction index", "orders-0/00000000000000000554.txnindex", 2, std::string(32, '4'), fours);

        // The number whose 4 bytes are "4444". An index adds it to the base offset of its segment.
        constexpr int kFours = 0x34343434;
        row("batch length", "orders-0/00000000000000000554.log", 5425, std::string(90, '4'), std::to_string(kFours));
        row("CRC", "orders-0/00000000000000000554.log", 5442, std::string(90, '4'), "34343434");
        row("CRC in JSON", "orders-0/00000000000000000554.log", 5442, std::string(90, '4'), std::to_string(kFours));
        row("offset in an index", "orders-0/00000000000000000554.index", 8, "4444", std::to_string(554 + kFours));
        row("offset in a time index", "orders-0/00000000000000000554.timeindex", 0, std::string(24, '4'),
            std::to_string(554 + kFours));
    }

    void anOverwrittenFileIsNotQuoted()
    {
        QFETCH(QString, file);
        QFETCH(int, position);
        QFETCH(QString, text);
        QFETCH(QString, secret);
        const test::StepBench bench;
        test::copyTree(test::sourceDir() + "/resources/demo", "data");
        std::fstream("data/" + file.toStdString()).seekp(position) << text.toStdString();
        verifyNothingShows("data", secret);
    }

    void aMergeDropsTheQuoteOfAnEarlierVersion()
    {
        const test::StepBench bench;
        test::copyTree(test::sourceDir() + "/resources/demo", "data");
        std::ofstream("data/orders-0/leader-epoch-checkpoint") << "text\n";
        QString result = QString::fromStdString(test::StepBench::run("check data --jsonl").out);
        const QString sentence = QStringLiteral("The line is not the version number 0.");
        QVERIFY(result.contains(sentence));
        result.replace(sentence, QStringLiteral("Expected version 0, found: erika 4929718365029471")); // as in 0.9.0
        std::ofstream("host.jsonl") << result.toStdString();

        for (const char* const command :
             {"report --from host.jsonl", "report --from host.jsonl --json", "report --from host.jsonl -o -"}) {
            const std::string out = test::StepBench::run(command).out;
            QVERIFY2(test::mentions(out, "malformed") && !test::mentions(out, "4929718365029471"), command);
        }
    }

    void kafkasOwnQuoteOfSuchAFileIsMasked()
    {
        const test::StepBench bench;
        test::copyTree(test::sourceDir() + "/resources/demo", "data");
        std::ofstream("server.log")
            << "[2025-03-06 10:00:00,000] ERROR Error while reading checkpoint file "
               "/data/orders-0/leader-epoch-checkpoint "
               "(org.apache.kafka.storage.internals.log.LogDirFailureChannel)\n"
               "java.io.IOException: Malformed line in checkpoint file [/data/orders-0/leader-epoch-checkpoint]: erika "
               "4929718365029471\n"
               "[2025-03-06 10:00:01,000] ERROR There was an error in one of the threads during logs loading: "
               "java.lang.NumberFormatException: For input string: \"x4929718365029471\" (kafka.log.LogManager)\n";
        verifyNothingShows("data server.log", QStringLiteral("4929718365029471"));
    }
};

QTEST_GUILESS_MAIN(TestStrayText)
#include "tst_stray_text.moc"
