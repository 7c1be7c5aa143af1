// The headline, the table and the steps have one figure for a loss. Logs that a real broker wrote get faults at random,
// and what these destroy is counted from the batch headers.

#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <map>
#include <random>

#include "core/format/batch.h"
#include "core/report/text/readable.h"
#include "tests/cli/case_steps.h"
#include "tests/cli/scratch_copy.h"
#include "tests/support/damage.h"

using test::Json;
using test::mentions;
using test::StepBench;

namespace {

using RecordsByPartition = std::map<std::string, std::int64_t>;

std::vector<core::BatchHeader> batchHeadersOf(const test::ByteVector& log)
{
    std::vector<core::BatchHeader> batches;
    for (auto next = core::batchAt(log, 0); next; next = core::batchAt(log, next->end())) {
        batches.push_back(*next);
    }
    return batches;
}

/// Harms one batch that has others on both sides. Returns how many records no repair can bring back.
std::int64_t harmOneBatch(const std::string& path, std::mt19937& random)
{
    test::ByteVector log = test::readFile(path);
    const std::vector<core::BatchHeader> batches = batchHeadersOf(log);
    const core::BatchHeader& batch = batches.at(1 + random() % (batches.size() - 2));
    const auto pos = static_cast<std::size_t>(batch.pos.value);
    const std::size_t lastByte = batch.end() - 1;

    std::int64_t destroyed = batch.count;
    switch (random() % 4) {
    case 0:
        test::zeroRange(log, pos, batch.size);
        break;
    case 1:
        test::removeRange(log, pos, batch.size);
        break;
    case 2:
        log.at(lastByte) ^= std::byte{0xFF};
        log.at(lastByte - 3) ^= std::byte{0x5A};
        break;
    default:
        test::flipBit(log, lastByte - 2);
        destroyed = 0;
    }
    test::writeFile(path, log);
    return destroyed;
}

RecordsByPartition harmPartitions(std::uint32_t seed)
{
    test::copyTree(test::fixture("known/record-shapes") + "/data", "data");
    StepBench::run("repair data --lossless --yes --backup backup"); // writes the indexes

    std::vector<std::string> names{"short-json-0", "short-lines-0", "short-binary-0", "long-json-0", "long-lines-0",
                                   "gzip-json-0",  "zstd-json-0",   "mixed-lines-0",  "same-value-0"};
    std::mt19937 random(seed);
    RecordsByPartition destroyed;
    for (std::size_t faults = 2 + random() % 5; destroyed.size() < faults;) {
        const std::string& name = names.at(random() % names.size());
        if (!destroyed.contains(name)) {
            destroyed[name] = harmOneBatch("data/" + name + "/00000000000000000000.log", random);
        }
    }
    return destroyed;
}

/// What the printed repairs accept to lose.
RecordsByPartition lossOfSteps(const std::string& answer)
{
    RecordsByPartition lost;
    const QRegularExpression range(QStringLiteral(R"([ ,]([a-z-]+-0):(\d+)-(\d+))"));
    for (const QRegularExpressionMatch& each : range.globalMatch(QString::fromStdString(answer))) {
        lost[each.captured(1).toStdString()] += each.captured(3).toLongLong() - each.captured(2).toLongLong() + 1;
    }
    return lost;
}

std::string recordedCase(const std::string& name)
{
    return test::fixture("totals/" + name) + '/' + name;
}

} // namespace

class TestLossTable : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theTotalIsWhatTheFaultsDestroyed_data()
    {
        QTest::addColumn<int>("seed");
        const int seeds = qEnvironmentVariableIsSet("SEGLENS_FULL") ? 300 : 12;
        for (int seed = 1; seed <= seeds; ++seed) {
            QTest::addRow("%d", seed) << seed;
        }
    }

    void theTotalIsWhatTheFaultsDestroyed()
    {
        QFETCH(int, seed);
        const StepBench bench;
        const RecordsByPartition destroyed = harmPartitions(static_cast<std::uint32_t>(seed));
        const Json verdict = StepBench::run("check data --json").json().at("verdict");
        const Json& table = verdict.at("table");
        const std::string answer = StepBench::run("check data").out;
        const RecordsByPartition ofSteps = lossOfSteps(answer);

        std::int64_t certain = 0;
        std::int64_t possible = 0;
        RecordsByPartition unlisted = destroyed;
        for (const Json& row : table.at("rows")) {
            const std::string partition = row.at("partition");
            const std::int64_t least = row.at("lost").at("certain");
            const std::int64_t most = least + row.at("lost").at("possible").get<std::int64_t>();
            QVERIFY2(least <= unlisted[partition] && unlisted[partition] <= most, row.dump().c_str());
            QVERIFY2(!ofSteps.contains(partition) || ofSteps.at(partition) == most, answer.c_str());
            unlisted[partition] = 0;
            certain += least;
            possible += most - least;
        }
        QVERIFY2(std::ranges::all_of(unlisted, [](const auto& each) { return each.second == 0; }), answer.c_str());
        QCOMPARE(table.at("lost").at("certain").get<std::int64_t>(), certain);
        QCOMPARE(table.at("lost").at("possible").get<std::int64_t>(), possible);

        // JSON has the figure without separators.
        const std::int64_t figure = certain > 0 ? certain : possible;
        const std::string grouped = core::readableCount(static_cast<std::uint64_t>(figure));
        const QString page = QString::fromStdString(StepBench::run("report data -o - --length short").out);
        const std::size_t headlineEnd = answer.find("\n  Partition ");
        QVERIFY2(headlineEnd != std::string::npos, answer.c_str());
        const auto losesRecords = [](const Json& row) {
            return row.at("lost").at("certain") > 0 || row.at("lost").at("possible") > 0;
        };
        if (std::ranges::count_if(table.at("rows"), losesRecords) > 1) { // otherwise the title may name the offsets
            QVERIFY2(mentions(verdict.at("sentence"), std::to_string(figure) + " record"), verdict.dump().c_str());
            QVERIFY2(mentions(answer.substr(0, headlineEnd), grouped + " record"), answer.c_str());
            QVERIFY2(page.section(QStringLiteral("\n## "), 0, 0).contains(QString::fromStdString(grouped + " record")),
                     qPrintable(page));
            QVERIFY2(page.section(QStringLiteral("| Total |"), 1)
                         .section(u'|', 1, 1)
                         .contains(QString::fromStdString(grouped)),
                     qPrintable(page));
        }
    }

    /// A segment of orders-1 ends at offset 2,532 of 7,188, and a page has overwritten 300 records of app-logs-0.
    void theLargerLossComesFirst()
    {
        const std::string answer = test::runCli({"check", recordedCase("headline-not-the-total")}).out;
        QVERIFY2(mentions(answer, "DATA LOSS  4,956 records in 2 partitions are lost unless you have a copy.\n"),
                 answer.c_str());
        QVERIFY2(answer.find("  orders-1    Segment 0 is cut short") < answer.find("  app-logs-0  "), answer.c_str());
    }

    /// The index shows 20 destroyed offsets. Nothing shows the others that the power cut has cost.
    void aLossByACrashLeadsAsALowerBound()
    {
        const std::string answer = test::runCli({"check", recordedCase("power-cut-one-broker")}).out;
        QVERIFY2(mentions(answer, "\n\nDATA LOSS  At least 20 records in orders-1 are lost unless you have a copy. Any "
                                  "partition that was being written can have lost its end.\n"),
                 answer.c_str());
    }

    /// The group had committed 3,000 when log recovery truncated the log to 2,560. It ends at 2,710 in `data`, and at
    /// 3,160 in `later`.
    void aTruncationStaysALossWhileAGroupCanSkipRecords()
    {
        const std::string root = recordedCase("out-of-range-after-node-crash");
        for (const std::vector<std::string>& words :
             {std::vector<std::string>{"check", root + "/data", root + "/server.log", "--source", "live-copy"},
              std::vector<std::string>{"check", root + "/later"}}) {
            const std::string answer = test::runCli(words).out;
            QVERIFY2(mentions(answer, "DATA LOSS  snuba-generic-metrics-0 has lost at least 440 records"),
                     answer.c_str());
            QVERIFY2(mentions(answer, "--to-offset 2560"), answer.c_str());
        }
    }

    /// Broker 1 alone had acknowledged offsets 2000 to 2499, and then followed broker 2, which had written 200 others.
    void aTruncationBelowTheHighWatermarkIsCountedOnceAllReplicasLackIt()
    {
        const std::string root = recordedCase("unclean-election");
        const std::string log = root + "/server-1.log";
        const std::string ofAll = test::runCli({"check", root + "/kafka-1", root + "/kafka-2", log}).out;
        QVERIFY2(mentions(ofAll, "DATA LOSS  500 records of orders-0 are lost"), ofAll.c_str());

        const std::string ofOne = test::runCli({"check", root + "/kafka-1", log}).out;
        QVERIFY2(mentions(ofOne, "may be lost") && !mentions(ofOne, "500 records"), ofOne.c_str());
    }

    void aTruncationThatTheFilesDoNotSettleIsNotCounted()
    {
        const auto answerWith = [](const char* file, const std::string& from, const std::string& to) {
            const test::ScratchCopy copy(recordedCase("unclean-election"));
            std::string text(test::asText(test::readFile(copy.path + '/' + file)));
            copy.write(file, text.replace(text.rfind(from), from.size(), to));
            return test::runCli({"check", copy.path + "/kafka-1", copy.path + "/kafka-2", copy.path + "/server-1.log"})
                .out;
        };
        const std::string inTwoLines = "to offset 2400 below high watermark 2500\n[2027-01-09 11:03:19,000] WARN "
                                       "Truncating orders-0 to offset 2000 below high watermark 2400";
        for (const std::string& answer :
             {answerWith("kafka-2/orders-0/leader-epoch-checkpoint", "2 2000", "1 2000"),
              answerWith("server-1.log", "to offset 2000 below high watermark 2500", inTwoLines)}) {
            QVERIFY2(mentions(answer, "DATA LOSS") && !mentions(answer, "to follow a leader"), answer.c_str());
        }
    }

    /// Segment 0 of orders-1 lacks offsets 2532 to 7187, and a page has overwritten 300 records of app-logs-0.
    void thePlanAndTheClosingReportsHaveTheTable()
    {
        const test::ScratchCopy copy(recordedCase("headline-not-the-total"));
        const std::string backup = copy.temporary.path().toStdString() + "/backup";
        const std::string plan = copy.change("repair", {"--accept-loss"}).out;
        QVERIFY2(QString::fromStdString(plan).contains(QRegularExpression(QStringLiteral("\\nTotal +4,956"))),
                 plan.c_str());

        const std::string result = copy.temporary.path().toStdString() + "/host.jsonl";
        test::writeFile(result, test::ofText(test::runCli({"check", copy.path, "--jsonl", "--backup", backup}).out));
        for (const std::string& page : {test::runCli({"report", copy.path, "-o", "-", "--backup", backup}).out,
                                        test::runCli({"report", "--from", result, "-o", "-"}).out}) {
            for (const char* const part : {"4,956 records are permanently lost", "| 4,656 |", "| Total |  | 4,956 |",
                                           "This made 300 records unreadable"}) {
                QVERIFY2(mentions(page, part), page.c_str());
            }
        }
    }

    void aPictureHasAllOfATruncatedEnd()
    {
        const std::string root = recordedCase("out-of-range-after-node-crash");
        const QTemporaryDir folder;
        const std::string file = folder.path().toStdString() + "/r.html";
        test::runCli({"report", root + "/data", root + "/server.log", "--source", "live-copy", "-o", file});
        QVERIFY(mentions(test::asText(test::readFile(file)), ">440 gone<"));
    }

    /// One batch of 20 records has rotted on the leader, while all three brokers were being written to.
    void aMergeCountsOnlyTheCorruptBatch()
    {
        const std::string root = recordedCase("live-merge-of-bit-rot");
        const std::string page = test::runCli({"report", "--from", root + "/kafka-1.jsonl", root + "/kafka-2.jsonl",
                                               root + "/kafka-3.jsonl", "-o", "-", "--length", "short"})
                                     .out;
        QVERIFY2(mentions(page, "on a replica: 20**") && !mentions(page, "Other problems"), page.c_str());
    }
};

QTEST_APPLESS_MAIN(TestLossTable)
#include "tst_loss_table.moc"
