// What people doing this job ask, 55 cases: each as a small directory, and what the command line says about it at first
// sight. A finding is looked for at the top of the output: id and place in the first line, the sentence in the second.

#include <QTemporaryDir>
#include <QtTest>

#include <array>
#include <functional>
#include <set>

#include "tests/cli/cli_run.h"
#include "tests/support/bytes.h"
#include "tests/support/cases/internal_topics.h"
#include "tests/support/cases/producer_cases.h"
#include "tests/support/cases/question_cases.h"
#include "tests/support/cases/user_cases.h"
#include "tests/support/log_dirs.h"

using test::CliRun;
using test::FileMap;
using test::runCli;

namespace {

using Words = std::vector<std::string>;

/// The answer to these cases is a normal state, which `check` only counts unless it is verbose.
constexpr std::array kNormalStates{14, 22, 38, 48, 49, 50};

struct Question {
    std::vector<int> cases; // their numbers
    std::string name;
    std::function<FileMap()> files;
    Words command;     // "DIR" stands for the log dir
    std::string first; // how the first line begins: severity, id, place; empty: no finding is asked for
    Words says;        // in this order; with `first` the first of them in the second line
    std::function<FileMap()> alsoFiles = {}; // of a second log dir, "DIR2"
};

std::string finding(const std::string& severity, const std::string& id, const std::string& place)
{
    std::string line = severity;
    line.resize(8, ' ');
    return line + "  " + id + "  " + place;
}

std::string at(const std::string& base, const std::string& suffix = ".log")
{
    return "orders-0/" + std::string(20 - base.size(), '0') + base + suffix;
}

Words check(const std::string& now = "1700007200000")
{
    return {"check", "DIR", "--now", now};
}

FileMap sound()
{
    return test::threeSegments().files();
}

/// One of tests/support/cases/user_cases.h.
Question known(std::vector<int> numbers, const std::string& name, const std::string& severityByEffect = {})
{
    for (const test::UserCase& one : test::userCases()) {
        if (one.name != name) {
            continue;
        }
        Words command = check(std::to_string(one.options.now->value));
        command.insert(command.end(), {"--depth", "decode"});
        for (const auto& [setting, value] : one.options.settings.given) {
            command.insert(command.end(), {"--config", setting + "=" + value});
        }
        return {std::move(numbers),
                name,
                [files = one.files] { return files; },
                command,
                finding(severityByEffect.empty() ? one.severity : severityByEffect, one.id, "orders-0/" + one.file),
                {one.says}};
    }
    throw std::runtime_error("no case " + name);
}

std::vector<Question> aboutRetention()
{
    using namespace test;
    return {
        known({1, 2, 3}, "seconds given as milliseconds"),
        known({4}, "microseconds given as milliseconds"),
        known({5}, "one record from the future blocks retention"),
        known({6, 7}, "event times older than the retention time"),
        known({8}, "old segments are not deleted"),
        {{9},
         "records of an hour ago, with ten minutes of retention",
         oldRecordsBesideNewOnes,
         {"check", "DIR", "--now", "1700003600000", "--config", "retention.ms=600000"},
         finding("info", "ts-far-past", at("0")),
         {"still has records from 2023-11-14 22:13:20.000 UTC, although retention.ms is 10 min.",
          "Set the topic's segment.ms"}},
        {{10, 21},
         "disk usage and file sizes disagree",
         indexAfterAKill,
         {"info", "DIR/orders-0"},
         {},
         {"with 2 segments", "Log size ", "20.0 MiB (", " on disk)", "10,485,760  10,485,756"}},
        {{11},
         "retention.bytes as large as one segment",
         fourEqualSegments,
         {"retention", "DIR/orders-0", "--now", "1700000100000", "--config", "retention.bytes=361"},
         {},
         {"As of 2023-11-14 22:15:00.000 UTC, retention deletes 3 of 4 segments, ", "1,083 of 1,444 bytes (75 %).",
          "expires next, in about 7 d (assumed)", "retention.bytes   361 (set by the user)",
          "over the size limit"}},
        {{12},
         "segments below the log start of a compacted topic",
         segmentsBelowTheLogStart,
         {"retention", "DIR/orders-0", "--config", "cleanup.policy=compact"},
         {},
         {"retention deletes 2 of 4 segments",
          "Retained: cleanup.policy is compact, so only segments below the log start offset are deleted.",
          "Log start offset  20", "next check  below the log start offset"}},
        {{13},
         "a segment for every record",
         aSegmentARecord,
         {"stats", "DIR/orders-0", "--config", "segment.bytes=100"},
         {},
         {"Segments           120 (90 bytes to 90 bytes)", "Rolled by          size (119)"}},
    };
}

std::vector<Question> aboutIndexes()
{
    using namespace test;
    const Words byTime = {"find", "DIR/orders-0", "--timestamp", "2023-11-14T22:14:22Z", "--explain"};
    return {
        {{14},
         "a zero-filled index after a kill",
         indexAfterAKill,
         check(),
         finding("info", "idx-zero-tail-active", at("20", ".index")),
         {"Normal: "}},
        {{15},
         "indexes rebuilt at every start",
         withoutIndexes,
         {"preview", "DIR", "--verbose"},
         {},
         {"The simulated startup completes (Kafka", ", clean shutdown).",
          "reads 2,166 bytes to rebuild the indexes of 3 segments before it serves the partition",
          "Rebuild indexes  segment 0"}},
        known({16}, "negative entry in an offset index", "degraded"), // it only slows fetches down
        known({17}, "offsets too far apart for one segment"),
        {{18, 19},
         "the dump tool's mismatches in a sound index",
         sound,
         check("1700000100000"),
         "No problems found.",
         {}},
        {{20},
         "a time index that falls",
         timeIndexThatFalls,
         check(),
         finding("degraded", "tidx-offset-decreasing", at("0", ".timeindex") + " position 24"),
         {"the offsets go back from 14 to 9"}},
        {{22},
         "an empty active segment without index",
         emptySegmentWithoutIndex,
         check(),
         finding("info", "idx-missing", at("10", ".index")),
         {"Normal: "}},
        {{23},
         "an index entry every 16 KiB",
         sparseIndex,
         {"stats", "DIR/orders-0"},
         {},
         {"Bytes between offset index entries", "SEGMENT  ENTRIES  MEDIAN", "0        4  17,"}},
        {{24},
         "how full is the index",
         indexAfterAKill,
         {"index", "DIR/" + at("20", ".index")},
         {},
         {"slots 1310720", "entries 0", "trailing empty entries 1310720"}},
        {{25},
         "the offset of a time",
         timesOutOfOrder,
         byTime,
         {},
         {"1  Segment 0 is the first whose largest timestamp",
          "has offset 12 and timestamp 2023-11-14 22:14:22.000 UTC"}},
        {{26},
         "offsets of the largest timestamp by two rules",
         timeIndexOfAnOldLeader,
         check("1700000100000"),
         "No problems found.",
         {}},
    };
}

std::vector<Question> aboutDamage()
{
    using namespace test;
    return {
        known({27, 28}, "a flipped bit in a batch"),
        {{29},
         "a batch of another topic",
         recordsOfAnotherTopic,
         {"stats", "DIR/orders-0"},
         {},
         {"5 records differ in format from the rest.", "200          204        77  Key    a UUID       8 bytes",
          "36    99.3 %", "Value  schema id 7  JSON", "12    99.3 %", "Batches in this format: 1. Their records: 5.",
          "Producer 77 wrote nothing else here."}},
        known({30}, "garbage in leader-epoch-checkpoint"),
        {{31},
         "garbage in recovery-point-offset-checkpoint",
         garbageRecoveryPoints,
         check(),
         finding("degraded", "ck-malformed", "recovery-point-offset-checkpoint position "),
         {"recovery-point-offset-checkpoint is malformed at line 3. ", "A field is not a number"}},
        {{32},
         "partition.metadata is gone",
         missingTopicId,
         check(),
         finding("loss", "pmeta-missing", "orders-1/partition.metadata"),
         {"partition.metadata is missing, so the partition has no topic ID.", "p6kZxL3pRSaY5n0tQn4Zpg"}},
        {{33},
         "the topic id of another topic",
         topicIdOfAnotherTopic,
         check(),
         finding("wrong", "pmeta-id-mismatch", "orders-2/partition.metadata"),
         {test::kOtherTopicId, "p6kZxL3pRSaY5n0tQn4Zpg"}},
        known({34}, "offsets go back inside a segment"),
        {{35},
         "one partition in two log dirs",
         sound,
         {"check", "DIR", "DIR2", "--now", "1700007200000"},
         "Reading 2 log directories as the disks of broker 1.\nfatal     dir-duplicate-partition  ",
         {"data2/orders-0", "Duplicate log directories for orders-0", "If so, the broker will not start"},
         samePartitionAgain},
        {{36},
         "a start that takes hours",
         withoutIndexes,
         check(),
         finding("degraded", "copy-without-indexes", "orders-0"),
         {"3 of 3 segments have no offset index (log size: 2,166 bytes)."}},
        {{37},
         "a full disk",
         withDeletedSegment,
         check(),
         finding("info", "tmp-deleted", at("0", ".index.deleted")),
         {"2 .deleted files are pending deletion", "by hand"}},
        known({38, 39}, "many empty segments"),
        {{40},
         "a stray replica",
         [] { return withMarkedDir("stray"); },
         check(),
         finding("info", "dir-stray", "orders-1."),
         {"The broker marked this replica of orders-1 as stray"}},
    };
}

std::vector<Question> aboutProducersAndTopics()
{
    using namespace test;
    return {
        {{41},
         "a hanging transaction",
         hangingTransaction,
         check(),
         finding("degraded", "txn-open-hanging", at("0")),
         {"Producer 4000 (epoch 3) left a transaction open for 1 h 59 min, so read_committed consumers stop at offset "
          "0.",
          "kafka-transactions.sh --bootstrap-server HOST:PORT abort --topic orders --partition 0 --start-offset 0"}},
        {{42},
         "an open transaction in a snapshot alone",
         transactionOfDeletedRecords,
         check(),
         finding("degraded", "psnap-open-txn-stale", ""),
         {"started it at offset 0, below log start offset 5."}},
        {{43},
         "a lag of 1 for ever",
         commitMarkerAtTheEnd,
         {"find", "DIR/orders-0", "--offset", "5"},
         {},
         {"Offset 5 is the COMMIT marker of producer 4000 (epoch 3)"}},
        {{44},
         "aborted data that is visible",
         abortedDataThatIsVisible,
         check(),
         finding("wrong", "xidx-missing-entry", ""),
         {"has 1 aborted transaction", "read_committed consumers get ", " aborted records within offsets 0 to "}},
        {{45},
         "producer ids by the thousands",
         producersByTheThousands,
         {"producers", "DIR/orders-0", "--limit", "3"},
         {},
         {"20,000 producer IDs", "2023-11-15 (13,600), 2023-11-14 (6,400)", "PRODUCER  EPOCH", "and 19,997 more"}},
        {{46},
         "which producer sent this",
         twoKindsOfClients,
         {"producers", "DIR/orders-0"},
         {},
         {"STYLE", "magic 2 none", "magic 2 gzip"}},
        known({47}, "compaction stops at a batch that cannot be read"),
        known({48}, "tombstones stay"),
        known({49}, "batches without records after compaction"),
        {{50},
         "an empty control batch",
         emptyControlBatch,
         check(),
         finding("info", "batch-empty", at("0")),
         {"Normal: log compaction left an empty batch in segment 0 at position 120.",
          "Normal: the control batch at offset 2 is empty. Log compaction removed its transaction marker."}},
        {{51},
         "the records of __consumer_offsets",
         groupCommits,
         {"records", "DIR/__consumer_offsets-0"},
         {},
         {"group app-1, orders-0: offset 42", "group app-1, orders-1: offset 7",
          "group app-1, orders-1: committed offset removed",
          "This group record has type 31, which is unknown in Kafka 4.4.", "group app-1: generation 7, no members"}},
        {{52},
         "a metadata record that cannot be replayed",
         staleBrokerEpoch,
         {"records", "DIR/__cluster_metadata-0", "--from", "1"},
         {},
         {"RegisterBrokerRecord", "brokerId 2, ", "brokerEpoch 12, ", "brokerId 1, brokerEpoch 11, fenced -1",
          "RegisterBrokerRecord", "brokerId 2, ", "brokerEpoch 20, ", "BrokerRegistrationChangeRecord",
          "brokerId 2, brokerEpoch 12, fenced -1"}},
        {{53},
         "a snapshot or a checkpoint",
         twoKindsOfSnapshots,
         {"info", "DIR/__cluster_metadata-0/00000000000000000005-0000000001.checkpoint",
          "DIR/__cluster_metadata-0/00000000000000000010.snapshot",
          "DIR/__cluster_metadata-0/00000000000000000005.snapshot"},
         {},
         {".checkpoint: cluster metadata snapshot", "The content matches the file name", ".snapshot: producers",
          "The content matches the file name", ".snapshot: producers",
          "The content does not match the file name. Found: cluster metadata snapshot. Expected name: "
          "OFFSET-EPOCH.checkpoint"}},
        {{54},
         "two replicas that parted",
         replicaOfANewLeader,
         {"compare", "DIR/orders-0", "DIR2/orders-0"},
         {},
         {"A and B diverge at offset 20: A continues in leader epoch 3, B in epoch 2.",
          "Keep A: ", "The high watermark of B is 20, so none of the truncated records were committed on that replica.",
          "First difference      offset 20", "At that offset in A   segment 20, position 0, batch 20 to 24",
          "At that offset in B   segment 0, position ", ", batch 20 to 29", "LOG END  HIGH WATERMARK",
          "35              35", "40              20"},
         replicaOfAnOldLeader},
        {{55},
         "the biggest message",
         oneBigRecord,
         {"stats", "DIR/orders-0"},
         {},
         {"49.9 KiB of keys, values and headers", "32 bytes       50", "64.0 KiB        1", "Largest records",
          "25  50,002", "Largest batches", "25  50,074"}},
    };
}

std::vector<Question> questions()
{
    std::vector<Question> all;
    for (const auto& part : {aboutRetention(), aboutIndexes(), aboutDamage(), aboutProducersAndTopics()}) {
        all.insert(all.end(), part.begin(), part.end());
    }
    return all;
}

std::string joined(const std::vector<int>& numbers)
{
    std::string text;
    for (const int number : numbers) {
        text += std::to_string(number) + ' ';
    }
    return text;
}

} // namespace

class TestUserCases : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyCaseIsHere();
    void answers_data();
    void answers();
};

void TestUserCases::everyCaseIsHere()
{
    std::multiset<int> numbers;
    for (const Question& question : questions()) {
        numbers.insert(question.cases.begin(), question.cases.end());
    }
    int next = 1;
    for (const int number : numbers) {
        QCOMPARE(number, next++);
    }
    QCOMPARE(next, 56);
}

void TestUserCases::answers_data()
{
    QTest::addColumn<int>("at");
    const std::vector<Question> all = questions();
    for (std::size_t i = 0; i < all.size(); ++i) {
        QTest::newRow((joined(all[i].cases) + all[i].name).c_str()) << static_cast<int>(i);
    }
}

void TestUserCases::answers()
{
    QFETCH(int, at);
    const Question question = questions().at(static_cast<std::size_t>(at));
    const QTemporaryDir temporary;
    const std::string dir = temporary.path().toStdString() + "/data";
    test::writeWithHoles(dir, question.files());
    if (question.alsoFiles) {
        test::writeWithHoles(dir + "2", question.alsoFiles());
    }
    Words command = question.command;
    for (std::string& word : command) {
        if (word.starts_with("DIR")) {
            word.replace(0, 3, dir);
        }
    }
    if (std::ranges::count(kNormalStates, question.cases.front()) > 0) {
        QVERIFY(runCli(command).out.find(" minor detail") != std::string::npos);
    }
    if (question.first == "No problems found.") {
        QVERIFY(runCli(command).out.find("\nNo problems found.") != std::string::npos);
        return;
    }
    if (!question.first.empty()) {
        if (!question.first.starts_with("info")) { // its id leads the first incident
            const QString id =
                QString::fromStdString(question.first).section(u'\n', -1).simplified().section(u' ', 1, 1);
            const QString screen = QString::fromStdString(runCli(command).out);
            QVERIFY2(screen.section(u'\n', 0, 6).contains(QStringLiteral("\n  ") + id), qPrintable(screen));
        }
        command.emplace_back("--verbose");
    }
    const CliRun run = runCli(command);
    QCOMPARE(run.err, std::string());
    std::size_t from = 0;
    if (!question.first.empty()) {
        std::size_t top = run.out.find('\n') + 1; // below the line that says what was checked
        if (run.out.substr(top).starts_with("info      compaction-removed-records")) { // about the partition as a whole
            top = run.out.find("\ninfo ", top) + 1;
        }
        QVERIFY2(run.out.substr(top).starts_with(question.first), run.out.c_str());
        from = run.out.find('\n', top);
        const std::string second = run.out.substr(from, run.out.find('\n', from + 1) - from);
        QVERIFY2(question.says.empty() || second.find(question.says[0]) != std::string::npos, second.c_str());
    }
    for (const std::string& piece : question.says) {
        from = run.out.find(piece, from);
        QVERIFY2(from != std::string::npos, (piece + " is not in:\n" + run.out).c_str());
    }
}

QTEST_GUILESS_MAIN(TestUserCases)
#include "tst_user_cases.moc"
