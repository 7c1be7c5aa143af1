// A step says what its command does in this case, and names what it is about.

#include <QTest>

#include "core/diagnosis/answer_types/listed_steps.h"
#include "core/report/text/report_language.h"
#include "tests/cli/recorded_case.h"
#include "tests/support/log_dirs.h"

using namespace test;

namespace {

/// Returns the texts of the steps of this kind, one on each line.
std::string textsOfKind(const Json& steps, const std::string& kind)
{
    std::string texts;
    for (const Json& step : steps) {
        if (step.at("kind") == kind) {
            texts.append(step.at("text").get<std::string>());
            texts.append(step.at("note").is_null() ? "" : ' ' + step.value("note", "")).append("\n");
        }
    }
    return texts;
}

} // namespace

class TestStepWords : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aStepSaysWhatItDoes_data()
    {
        QTest::addColumn<QString>("area");
        QTest::addColumn<QString>("kind");
        QTest::addColumn<QString>("words");
        const auto add = [](const char* area, const char* name, const char* kind, const char* words) {
            QTest::newRow(name) << QString::fromLatin1(area) << QString::fromLatin1(kind) << QString::fromLatin1(words);
        };
        add("account", "three-faults", "repair", "by restoring a flipped bit and rebuilding indexes");
        add("account", "pictured", "repair", "and accepting the loss of the missing records");
        add("account", "offsets-go-back", "repair", "Remove the batches that repeat earlier offsets");
        add("drills", "l-followers-stuck", "repair", "Remove the corrupt data");
        add("clusters", "lossless-step-loses", "repair", "Restore the data that is intact");
        add("account", "jbod-first-disk-replaced", "start", "If that says \"Brokers 1, 2 and 3 can be started\"");
        add("account", "disk-full", "advice", "the volume on broker 1");
        add("account", "old-segments-deleted-spread", "advice", "Give those their names back");
        add("incidents", "tiered-without-metadata", "hold", "no safe repair for the problem in t-0. Offsets");
        add("clusters", "elected-idle", "repair", "idle-0, lower-0 and upper-0: Restore the records");
        add("incidents", "graylog-journal-after-full-disk", "advice", "Stop Graylog until");
    }

    void aStepSaysWhatItDoes()
    {
        QFETCH(QString, area);
        QFETCH(QString, kind);
        QFETCH(QString, words);
        const std::string name = QTest::currentDataTag();
        const StepBench bench;
        copyTree(fixture(area.toStdString() + '/' + name), "unpacked");
        const bool hasOwnFolder = std::filesystem::exists("unpacked/" + name);
        std::filesystem::rename(hasOwnFolder ? "unpacked/" + name : "unpacked", "case");

        const std::string texts = textsOfKind(RecordedCase::steps(), kind.toStdString());
        QVERIFY2(mentions(texts, words.toStdString()), texts.c_str());
    }

    void theScreenAgreesWithItsSteps_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("path");
        QTest::addColumn<QString>("pattern");
        const auto add = [](const char* title, const char* name, const char* path, const char* pattern) {
            QTest::newRow(title) << QString::fromLatin1(name) << QString::fromLatin1(path)
                                 << QString::fromLatin1(pattern);
        };
        add("one count, and a reason for each hold", "affected/unclean-on-controller",
            "case/controller-7 case/kafka-1 case/kafka-2 case/kafka-3",
            "DATA LOSS[^.]*3,500[^.]*[.]\n.*behind case/kafka-1.*brokers 2 and 3 yet. Each lacks records");
        add("steps beside a question", "ticket/accept-loss-reaches-replicated", "case/kafka-1",
            "hold with either answer.*--replica COPY.*--accept-loss");
        add("an export before the repair of a copy", "outages/zero-tail-saved", "case",
            "only this copy.*--filter corrupt --from 6880 --to 6882.*seglens repair");
    }

    void theScreenAgreesWithItsSteps()
    {
        QFETCH(QString, name);
        QFETCH(QString, path);
        QFETCH(QString, pattern);
        const StepBench bench;
        copyTree(fixture(name.toStdString()) + '/' + name.section(u'/', 1).toStdString(), "case");

        const std::string screen = StepBench::run("check " + path.toStdString()).out;
        const QRegularExpression expected(pattern, QRegularExpression::DotMatchesEverythingOption);
        QVERIFY2(QString::fromStdString(screen).contains(expected), screen.c_str());
    }

    void aHoldIsListedWithoutItsProblem()
    {
        const RecordedCase recorded("twin-topics");
        const std::string screen = RecordedCase::run("check case --limit 1").out;
        QVERIFY2(mentions(screen, "Look for a copy of gone-0"), screen.c_str());
    }

    void aStoredLossContinuesTheSentence()
    {
        const auto lossOf = [](const char* stored) { return core::lossSentence(core::storedSentence(stored)); };
        QVERIFY(core::english(lossOf("The incomplete batch.")) == "You lose the incomplete batch.");
        QVERIFY(core::english(lossOf("Pay-0 as a whole.")) == "You lose Pay-0 as a whole.");
    }

    void theStepToExtractNamesTheArchiveAndComesFirst()
    {
        const StepBench bench;
        FileMap files = threeSegments().files();
        addPartition(files, threeSegments(1));
        files.erase("orders-0/" + segmentName(0, ".index"));
        files.at("orders-1/" + segmentName(0, ".log")).at(70) ^= std::byte{0xFF};
        writeFiles("data", files);
        QCOMPARE(std::system("tar -cf sent.tar data"), 0);

        const Json steps = RecordedCase::steps("sent.tar");
        QVERIFY2(steps.size() > 2 && mentions(steps.front().at("text").get<std::string>(), "files in sent.tar"),
                 steps.dump(1).c_str());
    }
};

QTEST_GUILESS_MAIN(TestStepWords)
#include "tst_step_words.moc"
