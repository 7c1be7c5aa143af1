// What became of every offset. The expected numbers are those of the scripts that damaged real brokers' files, and of
// the segments' names.

#include <QTest>

#include <fmt/format.h>
#include <list>

#include "core/io/lock.h"
#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"
#include "tests/support/damage.h"
#include "tests/support/partition_builder.h"
#include "tests/support/sample.h"

using namespace test;
namespace fs = std::filesystem;

#define VERIFY_HAS(text, part) QVERIFY2(mentions(text, part), std::string(text).c_str())

class TestAccount : public QObject, StepBench {
    Q_OBJECT

    static std::string original(const std::string& name) { return fixture("account/" + name) + "/" + name; }

    static void take(const std::string& from)
    {
        fs::remove_all("case");
        copyTree(from, "case");
    }

    static void removeSegment(const std::string& dir, std::int64_t base)
    {
        for (const char* const suffix : {".log", ".index", ".timeindex", ".txnindex", ".snapshot"}) {
            fs::remove(dir + "/" + segmentName(base, suffix));
        }
    }

    static std::string headline(const std::string& paths) { return problems(paths).at(0).at("title"); }

    /// "state first-last", for the account of the replica whose name ends so.
    static QString ranges(const std::string& paths, const std::string& dir = {})
    {
        QStringList all;
        const Json accounts = run("check --json " + paths).json().at("accounts");
        for (const Json& account : accounts) {
            if (!account.value("dir", "").ends_with(dir)) {
                continue;
            }
            for (const Json& range : account.at("ranges")) {
                all << QString::fromStdString(fmt::format("{} {}-{}{}", range.at("state").get<std::string>(),
                                                          range.at("firstOffset").get<std::int64_t>(),
                                                          range.at("lastOffset").get<std::int64_t>(),
                                                          range.value("onOtherReplica", false) ? " (other)" : ""));
            }
        }
        return all.join(u", ");
    }

    /// Empty if the ranges follow each other from 0 to at least `end`, and add up to the sum.
    static std::string flawOf(const Json& account, std::int64_t end = 0)
    {
        std::int64_t next = 0;
        for (const Json& range : account.at("ranges")) {
            const std::int64_t last = range.at("lastOffset");
            if (range.at("firstOffset") != next || last < next || range.value("holes", 0LL) > last - next + 1) {
                return account.dump();
            }
            next = last + 1;
        }
        std::int64_t sum = 0;
        for (const Json& count : account.at("sum")) {
            sum += count.get<std::int64_t>();
        }
        return sum == next && next >= end ? std::string() : account.dump();
    }

    static CheckAnswer checked(const std::string& paths) { return CheckAnswer(run("check --json " + paths)); }
    static Json firstAccount(const std::string& paths) { return checked(paths).json().at("accounts").at(0); }

    /// Returns the first range in this state, in the account of the replica whose name ends so, or an empty object.
    static Json firstRange(const std::string& paths, const std::string& state, const std::string& dir = {})
    {
        const Json accounts = checked(paths).json().at("accounts");
        for (const Json& account : accounts) {
            for (const Json& range : account.at("ranges")) {
                if (account.value("dir", "").ends_with(dir) && range.at("state") == state) {
                    return range;
                }
            }
        }
        return Json::object();
    }

    static bool isAllClear(const std::string& paths) { return checked(paths).isAllClear(); }

    /// Whether the check keeps exit code 0, but gives no all-clear.
    static bool isUnsettled(const std::string& paths)
    {
        const CliRun done = run("check --json " + paths);
        return done.exitCode == 0 && done.json().at("unsettled") == true;
    }

    /// Whether the worst problem is that the replica in `dir` lacks `count` offsets that other replicas have.
    static bool startsWithIncompleteReplica(const std::string& paths, const std::string& dir, int count)
    {
        const Json answer = checked(paths).json();
        const Json& worst = answer.at("incidents").at(0);
        const Json& cause = causeOf(worst, answer);
        return worst.at("severity") == "loss" && cause.at("id") == "replica-incomplete" && cause.at("dir") == dir &&
               cause.at("evidence").at("missingOffsets") == count;
    }

private Q_SLOTS:
    void threeKindsOfDamageAddUp()
    {
        const std::string data = original("pictured") + "/data";
        QCOMPARE(ranges(data), u"deleted 0-3115, readable 3116-5365, corrupt 5366-5382, readable 5383-7811, "
                               u"missing 7812-9377, readable 9378-11709, corrupt 11710-11810, readable 11811-14716");
        QCOMPARE(firstAccount(data).at("sum"),
                 Json({{"deleted", 3116}, {"readable", 9917}, {"corrupt", 118}, {"missing", 1566}}));
        const Json all = run("check --json " + data).json().at("accounts").at(0).at("ranges");
        QVERIFY(all.at(2).at("correctable") == true && all.at(6).at("correctable") == false);
        QVERIFY(all.at(4).at("witnesses").at(0) == Json({{"kind", "snapshot"}, {"offset", 7812}}));
        QVERIFY(all.at(4).at("writtenAfter") < all.at(4).at("writtenBefore"));
    }

    void theScreenHasTheWorstDamageFirstAndTheOffsetSummary()
    {
        const std::string data = original("pictured") + "/data";
        const std::string text = run("check " + data).out;
        VERIFY_HAS(text,
                   "(offsets 0 to 14716): 3,116 deleted by retention, 9,917 readable, 118 corrupt, 1,566 missing.");
        QVERIFY(text.find("Offsets 7812") < text.find("t 11710") && text.find("t 11710") < text.find("offset 5366"));
        VERIFY_HAS(run("info " + data + "/orders-0").out, "3,116 deleted by retention, 10,035 present, 1,566 missing.");
    }

    void retentionIsNamedOnlyIfTheSettingsAllowIt()
    {
        const std::string forever = "check " + original("pictured") + "/data --config retention.ms=-1";
        VERIFY_HAS(run(forever).out, "3,116 deleted, ");
        VERIFY_HAS(run(forever + " --config retention.bytes=1000").out, "3,116 deleted by retention, ");
    }

    void anAbsentOffsetIsExplained()
    {
        const std::string dir = original("pictured") + "/data/orders-0";
        VERIFY_HAS(run("find --offset 5 " + dir).out, "retention");
        const std::string corrupt = run("find --offset 11711 " + dir).out;
        QVERIFY2(mentions(corrupt, "corrupt") && mentions(corrupt, "11710 to 11810"), corrupt.c_str());
        VERIFY_HAS(run("find --offset 20000 " + dir).out, "14717");
        const CliRun found = run("find --json --offset 8000 " + dir);
        QCOMPARE(found.exitCode, 0);
        QCOMPARE(found.json().at("offset").get<int>(), 9378);
        VERIFY_HAS(found.json().at("notes").dump(), "7812 to 9377");
        VERIFY_HAS(run("records --offset 8000 " + dir).err, "Offset 8000 is missing");
        QCOMPARE(run("records --offset 4000 " + dir).err, std::string());
    }

    /// DeleteRecords has removed the first 60 of the 100 records of people-0.
    void aDeletionWithoutItsCheckpointIsPossible()
    {
        const std::string data = original("cleaned-and-purged") + "/data";
        QVERIFY(!firstAccount(data + "/people-0").contains("possiblyDeleted"));
        QCOMPARE(ranges(data + "/people-0"), u"deleted 0-59, readable 60-99");

        const Json first60{{"firstOffset", 0}, {"lastOffset", 59}};
        take(data + "/people-0");
        QVERIFY(problems("case").empty());
        QCOMPARE(ranges("case"), u"readable 0-99");
        QCOMPARE(firstAccount("case").at("possiblyDeleted"), first60);
        VERIFY_HAS(run("check case").out, "100 readable; offsets 0 to 59 are possibly deleted");

        // A repair for another reason keeps the sign.
        const std::string epochs = "case/leader-epoch-checkpoint";
        writeFile(epochs, ofText("0\n2\n0 60\n3 80\n"));
        QCOMPARE(run("repair case --finding lepoch-mismatch-batches --yes").exitCode, 0);
        QCOMPARE(std::string(asText(readFile(epochs))), std::string("0\n1\n0 60\n"));

        take(data);
        fs::remove("case/log-start-offset-checkpoint");
        QCOMPARE(firstAccount("case/people-0").at("possiblyDeleted"), first60);
    }

    /// Consumers get all 5,100 records of each partition. back-0 has segments that were moved back, nofile-0 has once
    /// lost its leader-epoch-checkpoint, and v1-0 was upgraded from message format 1.
    void aLateFirstEpochDeletesNothing()
    {
        const std::string all = original("first-epoch-not-log-start");
        QVERIFY(problems(all).empty());
        for (const char* const dir : {"/back-0", "/nofile-0", "/v1-0"}) {
            QCOMPARE(ranges(all + dir), u"readable 0-5099");
        }
        QVERIFY(!firstAccount(all + "/v1-0").contains("possiblyDeleted"));

        take(all);
        writeFile("case/.kafka_cleanshutdown", ofText(""));
        writeFile("case/log-start-offset-checkpoint", ofText("0\n0\n"));
        QVERIFY(!checked("case").has("lepoch-mismatch-batches"));
        QVERIFY(!firstAccount("case/back-0").contains("possiblyDeleted"));
    }

    /// The broker was killed. Retention would have left its own .deleted files, or have trimmed the leader epochs.
    void aLeftoverOfALaterSegmentExcusesNoLostBeginning()
    {
        take(original("cleaned-and-purged") + "/data");
        fs::remove("case/.kafka_cleanshutdown");
        removeSegment("case/hand-0", 0);
        writeFile("case/hand-0/" + segmentName(540, ".index.deleted"), {});
        QCOMPARE(ranges("case/hand-0"), u"missing 0-179, readable 180-799");

        writeFile("case/hand-0/" + segmentName(0, ".index.deleted"), {});
        QCOMPARE(ranges("case/hand-0"), u"deleted 0-179, readable 180-799");
    }

    void nullKeysRuleOutCompaction()
    {
        const std::string data = original("deleted-segment");
        QCOMPARE(run("check " + data).exitCode, 1);
        QCOMPARE(ranges(data), u"readable 0-549, missing 550-2704, readable 2705-3016");
        QVERIFY(problems(data).at(0).at("certainty") == "proven");
    }

    void aGapOfAnUnknownPolicyIsAnOpenQuestion()
    {
        PartitionBuilder partition;
        for (const std::int64_t base : {0, 10}) {
            BuiltBatch batch;
            batch.records = {{"key " + std::to_string(base), "value", 1'700'000'000'000}};
            partition.segment(base).batch(batch);
        }
        fs::remove_all("case");
        fs::create_directories("case/orders-0");
        for (const auto& [name, bytes] : partition.files()) {
            writeFile("case/" + name, bytes);
        }
        QVERIFY(isUnsettled("case"));
        QCOMPARE(firstAccount("case").at("sum"), Json({{"readable", 2}, {"missing", 9}}));
        QCOMPARE(firstRange("case", "missing").value("unless", ""), "compacted");
        const std::string screen = run("check case").out;
        VERIFY_HAS(screen, "unless compaction");
        VERIFY_HAS(screen, "cleanup.policy");

        // Only the headline of a merged report shows an open question.
        writeFile("host.jsonl", ofText(run("check --jsonl case").out));
        const CliRun merged = run("report --from host.jsonl");
        QCOMPARE(merged.exitCode, 0);
        VERIFY_HAS(merged.out, "Not fully checked.");
        QCOMPARE(run("check case --config cleanup.policy=delete").exitCode, 1);
    }

    void compactionThatIsOnlyLikelyIsCalledInferred()
    {
        PartitionBuilder partition;
        SegmentBuilder& segment = partition.segment(0);
        for (std::int64_t base = 0; base <= 120; base += 10) {
            BuiltBatch batch;
            batch.records = {{"key " + std::to_string(base), "value", 1'700'000'000'000}};
            segment.gap(base - segment.nextOffset()).batch(batch);
        }
        fs::remove_all("case");
        fs::create_directories("case/orders-0");
        for (const auto& [name, bytes] : partition.files()) {
            writeFile("case/" + name, bytes);
        }
        const Json sum{{"readable", 13}, {"compacted", 108}};
        QCOMPARE(firstAccount("case/orders-0").at("sum"), sum);
        VERIFY_HAS(run("check case/orders-0").out, "compaction (inferred)");
        QCOMPARE(checked("case").evidence("compaction-removed-records"), Json({{"removed", 108}, {"written", 121}}));
        VERIFY_HAS(run("check case").out, "probably");

        const std::string known = "case/orders-0 --config cleanup.policy=compact";
        QCOMPARE(firstAccount(known).at("sum"), sum);
        QVERIFY(!mentions(run("check " + known).out, "(inferred)"));
    }

    void whatWasGivenUpIsNotLostAgain()
    {
        fs::remove_all("case");
        copyNodes(fixture("clusters/healthy-base"), "case", {"plain-0"});
        const auto zero = [](const std::string& node, std::size_t at) {
            const std::string log = "case/" + node + "/plain-0/" + segmentName(0, ".log");
            ByteVector bytes = readFile(log);
            zeroRange(bytes, bytes.size() * at / 10, 16);
            writeFile(log, bytes);
        };
        for (const char* const node : {"kafka-1", "kafka-2", "kafka-3"}) {
            zero(node, 3);
        }
        QCOMPARE(run("repair case --partition plain-0 --accept-loss --yes").exitCode, 0);
        zero("kafka-2", 8);
        const CliRun repaired = run("repair case --partition plain-0 --lossless --yes");
        QVERIFY2(repaired.exitCode == 0, repaired.err.c_str());
        const std::string log = "/plain-0/" + segmentName(0, ".log");
        QVERIFY(readFile("case/kafka-2" + log) == readFile("case/kafka-1" + log));
    }

    void theCheckpointOfAVanishedDirectoryIsAWitness()
    {
        const std::string cluster = original("leader-dir-deleted");
        QCOMPARE(ranges(cluster, "kafka-1/events-0"), u"missing 0-1019 (other), missing 1020-2039");
        const Json lost = checked(cluster).loss().at("partitions").at(0);
        QVERIFY2(lost.at("partition") == "events-0" && lost.at("missing").at("count") == 1020, lost.dump().c_str());
    }

    void aDeletedBeginningIsFoundWhileTheBrokersRun()
    {
        take(original("old-segments-deleted-then-started"));
        const std::string kept = " --config retention.ms=-1"; // so that the date does not matter
        QVERIFY(startsWithIncompleteReplica("case" + kept, "kafka-2/orders-1", 2040));
        std::list<core::HeldLock> brokers;
        for (const std::string node : {"1", "2", "3"}) {
            brokers.push_back(core::HeldLock::take("case/kafka-" + node + "/.lock", true).value());
            writeFile(node + ".jsonl", ofText(run(fmt::format("check --jsonl case/kafka-{}{}", node, kept)).out));
        }
        QVERIFY(startsWithIncompleteReplica("case" + kept, "kafka-2/orders-1", 2040));
        VERIFY_HAS(run("check case" + kept).out, "permanent");
        const Json merged = run("report --json --from 1.jsonl 2.jsonl 3.jsonl").json().at("causes").at(0);
        QVERIFY2(merged.at("id") == "replica-incomplete" && merged.at("severity") == "loss", merged.dump().c_str());
        VERIFY_HAS(merged.value("consequence", ""), "2040 records of orders-1");
        // Retention runs on each replica by itself, and the leader epochs follow it a moment later.
        writeFile("case/kafka-2/orders-1/00000000000000000000.log.deleted", {});
        QCOMPARE(ranges("case --config retention.ms=1", "kafka-2/orders-1"), u"deleted 0-2039, readable 2040-3599");
    }

    void tieredStorageExplainsOnlyWhatWasUploaded()
    {
        QCOMPARE(ranges(original("tiered-healthy"), "tier-0"), u"tiered 0-8209, readable 8210-11499");
        QVERIFY(run("info --json " + original("tiered-healthy") + "/data/tier-0")
                    .json()
                    .at("rows")
                    .at(0)
                    .at("logStartOffset") == 0);
        const Json emptied = checked(original("tiered-emptied-segment")).finding("seg-empty-middle");
        QCOMPARE(emptied.at("evidence").value("missingOffsets", 0), 1026);
        QCOMPARE(emptied.value("severity", ""), "wrong"); // consumers skip the records, but they are not lost
        VERIFY_HAS(headline(original("tiered-emptied-segment")), "tiered storage");

        take(original("tiered-healthy"));
        for (const std::int64_t base : {8210, 9236, 10262}) {
            removeSegment("case/data/tier-0", base);
        }
        QVERIFY(isAllClear("case")); // all closed segments were uploaded
        // As if the uploads had stopped: the newest batches of the metadata topic are not there yet.
        const std::string events = "case/data1/__remote_log_metadata-0/" + segmentName(0, ".log");
        const Json batches = run("batches --json " + events).json().at("rows");
        fs::resize_file(events, batches.at(batches.size() - 2).at("pos").get<std::uintmax_t>());
        QCOMPARE(ranges("case", "tier-0"), u"tiered 0-10261, missing 10262-11287, readable 11288-11499");
        QVERIFY(firstRange("case/data case/data1", "missing", "tier-0").at("inTieredStorage") == false);
        VERIFY_HAS(Json(problems("case/data case/data1")).dump(), "nor in tiered storage");
    }

    void compactionThatRemovedMostRecordsIsNoted()
    {
        const CliRun screen = run("check " + original("compaction-removed-events"));
        QCOMPARE(screen.exitCode, 0);
        VERIFY_HAS(screen.out, "1,612");

        const Json note = checked(original("compaction-removed-events")).finding("compaction-removed-records");
        QCOMPARE(note.value("dir", ""), "session-events-0");
        QCOMPARE(note.at("evidence"), Json({{"removed", 1612}, {"written", 2000}}));
    }

    void aHeadlineHasOnlyTheLossOfItsOwnProblem()
    {
        VERIFY_HAS(headline(original("three-faults")), "227 records of codec-snappy-0 are corrupt.");
        VERIFY_HAS(headline(original("leader-dir-deleted")), "1020 other records of events-0 (offsets 1020 to 2039)");
        QVERIFY(!mentions(headline(fixture("clusters/lossless-step-loses")), "rf2-2"));
        VERIFY_HAS(run("check " + fixture("clusters/lossless-step-loses")).out,
                   "DATA LOSS  20 records of rf2-2 are lost");
    }

    void theScreenNamesALossOnce()
    {
        const std::string discard = "discards 99 more";
        VERIFY_HAS(headline(original("twin-topics")), discard);
        const std::string screen = run("check " + original("twin-topics")).out;
        QVERIFY2(mentions(screen, discard) && screen.find(discard) == screen.rfind(discard), screen.c_str());

        // The records are only lost once the other brokers have removed their .log.deleted files.
        take(original("old-segments-deleted-spread"));
        for (const char* const node : {"kafka-1", "kafka-3"}) {
            for (const int base : {0, 1020}) {
                fs::remove(fmt::format("case/{}/users-0/{:020}.log.deleted", node, base));
            }
        }
        const std::string spread = run("check case").out;
        QVERIFY2(spread.find("2,040 records are lost") > spread.find("users-0"), spread.c_str());
        VERIFY_HAS(spread, "2,040 records are lost");
    }

    void anElectionHasOneFigureForAllItsPartitions()
    {
        const std::string title = headline(fixture("settings/unclean-capital-true"));
        VERIFY_HAS(title, "200 acknowledged records of ");
        QVERIFY2(!mentions(title, ". "), title.c_str());
    }

    void aDiscardThatNoTitleNamesComesBeforeTheSteps()
    {
        const std::string screen = run("check " + original("last-isr-disk-replaced-3.9")).out;
        QVERIFY2(screen.find("can discard") < screen.find("  1. "), screen.c_str());
    }

    void aFullDiskNamesItsLargestTopicOnce()
    {
        const std::string screen = run("check " + original("disk-full")).out;
        VERIFY_HAS(screen, "Next largest topics: users");
    }

    void theReasonsExplainTheirOffsets()
    {
        const auto reasons = [](const std::string& name) {
            return run("check --json " + fixture("clusters/" + name)).out;
        };
        VERIFY_HAS(reasons("compacted-from-snapshot"), "not every offset has a record");
        VERIFY_HAS(reasons("marker-lost"), "at offset 100 on brokers 1, 2 and 3.");
    }

    void oneCauseIsOneProblem()
    {
        QCOMPARE(problems(original("renamed-segment")).size(), std::size_t{1});
        QCOMPARE(ranges(original("renamed-segment"), "orders-0").section(u'-', 0, 0), u"readable 0");
        const CheckAnswer zeroed = checked(original("zeroed-base-last-batch"));
        QVERIFY2(zeroed.loss().at("missing") == 0 && zeroed.loss().at("suspected") == 0, zeroed.loss().dump().c_str());
        QVERIFY(!mentions(zeroed.json().at("incidents").dump(), "only a backup"));

        // Behind a corrupt first batch, the snapshot of its segment makes the producer seem to skip sequences.
        take(original("pictured") + "/replica");
        const std::string log = "case/orders-0/" + segmentName(6249, ".log");
        ByteVector bytes = readFile(log);
        bytes.at(10) ^= std::byte{4};
        writeFile(log, bytes);
        QCOMPARE(problems("case/orders-0").size(), std::size_t{1});
    }

    void theIndexesOfACutSegmentAreItsWitnesses()
    {
        take(original("pictured") + "/replica");
        const std::string log = "case/orders-0/" + segmentName(4684, ".log");
        ByteVector bytes = readFile(log);
        bytes.resize(core::readBatchHeader(bytes, 0)->size);
        writeFile(log, bytes);
        QCOMPARE(problems("case/orders-0").size(), std::size_t{1});
        QCOMPARE(firstRange("case/orders-0", "missing").value("lastOffset", 0), 6248);
        VERIFY_HAS(headline("case/orders-0"), "6248");
    }

    void theIndexesOfTheActiveSegmentShowALostEnd()
    {
        take(original("pictured") + "/replica");
        const std::string log = "case/orders-0/" + segmentName(14044, ".log");
        ByteVector bytes = readFile(log);
        const core::BatchHeader first = *core::readBatchHeader(bytes, 0);
        bytes.resize(first.size);
        writeFile(log, bytes);
        fs::remove("case/orders-0/" + segmentName(14717, ".snapshot"));
        const ByteVector index = readFile("case/orders-0/" + segmentName(14044, ".index"));
        const std::int64_t last = 14044 + core::loadBe<std::int32_t>(&index.at(index.size() - 8));
        const std::string lost = fmt::format("missing {}-{}", first.nextOffset().value, last);
        VERIFY_HAS(ranges("case/orders-0").toStdString(), lost);
        QCOMPARE(problems("case/orders-0").size(), std::size_t{1});
        const Json plan = run("repair case/orders-0 --accept-loss --dry-run --json").json().at("plans").at(0);
        const Json& givenUp = plan.at("lost").at(0);
        QVERIFY2(givenUp.at("from") == first.nextOffset().value && givenUp.at("to") == last + 1, plan.dump().c_str());

        fs::remove("case/orders-0/" + segmentName(14044, ".timeindex")); // one index alone may be corrupt
        QVERIFY(!ranges("case/orders-0").contains(u"missing"));
    }

    void theLargestSkipLeadsAndTheTotalFollows()
    {
        const std::string text = run("check " + fixture("account/index-faults")).out;
        VERIFY_HAS(text, "16,821 records in segment 50712, or get stuck. 1 more segment is affected.");
        VERIFY_HAS(text, "In total, wrong indexes put up to 26,039 records"); // with 9,177 and 41 in other segments
    }

    void equalBytesElsewhereProveNothing()
    {
        QCOMPARE(run("check --only batch-misdirected " + original("twin-topics")).exitCode, 0);
        // These partitions have the same batches too, but the page lies between corrupt bytes.
        QCOMPARE(run("check --only batch-misdirected " + fixture("clusters/foreign-page-same-offsets")).exitCode, 1);
        QVERIFY(isAllClear(original("healthy-scrubbed-per-host")));
    }

    void aTwinDoesNotChangeWhatDamageCosts_data()
    {
        QTest::addColumn<int>("zeroedBytes");
        QTest::addColumn<int>("keptBytes");
        QTest::newRow("cut") << 0 << 27232;
        QTest::newRow("cut within the first page") << 0 << 3000;
        QTest::newRow("cut, and the first page zeroed") << 4096 << 27232;
    }

    /// gone-0 has the same batches as inside-first-0, but has lost the first segment to retention.
    void aTwinDoesNotChangeWhatDamageCosts()
    {
        QFETCH(int, zeroedBytes);
        QFETCH(int, keptBytes);
        const std::string log = "case/inside-first-0/" + segmentName(430, ".log");
        const auto repairedLog = [&](bool withTwins) {
            take(original("twin-topics"));
            if (!withTwins) {
                for (const std::string twin : {"all-0", "gone-0", "pending-0"}) {
                    fs::remove_all("case/" + twin);
                }
            }
            ByteVector bytes = readFile(log);
            zeroRange(bytes, 0, static_cast<std::size_t>(zeroedBytes));
            cutTo(bytes, static_cast<std::size_t>(keptBytes));
            writeFile(log, bytes);
            run("repair case/inside-first-0 --accept-loss --yes");
            return readFile(log);
        };

        const ByteVector alone = repairedLog(false);
        QVERIFY(!alone.empty() && std::ssize(alone) < keptBytes);
        const ByteVector besideTwins = repairedLog(true);
        QCOMPARE(besideTwins.size(), alone.size());
        QVERIFY(besideTwins == alone);
    }

    /// A page of the twin would leave the very same files.
    void withoutTimeIndexEntriesTheDoubtIsStated()
    {
        take(original("twin-topics"));
        fs::resize_file("case/inside-first-0/" + segmentName(430, ".log"), 3000);
        fs::resize_file("case/inside-first-0/" + segmentName(430, ".timeindex"), 0);
        const std::string answer = run("check case/inside-first-0").out;
        QVERIFY2(mentions(answer, "may have overwritten") && mentions(answer, "may belong to both"), answer.c_str());
    }

    void theFirstPageOfAnotherLogIsForeignAlthoughItFits()
    {
        take(original("twin-topics"));
        PartitionBuilder other;
        SegmentBuilder& segment = other.segment(430);
        for (int batch = 0; batch < 20; ++batch) {
            segment.records(5, 60);
        }
        const ByteVector foreign = other.files().at(other.path(430, ".log"));
        writeFile("case/gone-0/" + segmentName(430, ".log"), foreign);
        fs::remove("case/gone-0/" + segmentName(430, ".index"));

        // No batch of the segment's own is left to compare.
        const std::string log = "case/inside-first-0/" + segmentName(430, ".log");
        writeFile(log, ByteVector(foreign.begin(), foreign.begin() + 4096));
        QCOMPARE(run("check --only batch-misdirected case/inside-first-0").exitCode, 1);
    }

    void aCopyWithoutSegmentsClaimsNoLoss()
    {
        take(original("twin-topics"));
        for (const auto& entry : fs::recursive_directory_iterator("case")) {
            if (entry.path().extension() == ".log") {
                fs::remove(entry.path());
            }
        }
        QVERIFY(isUnsettled("case"));
        QVERIFY(ranges("case", "gone-0").endsWith(u"-1499") && ranges("case", "gone-0").contains(u"not-sent"));
    }

    void corruptWitnessesAddNoOffsets()
    {
        take(original("pictured") + "/data");
        for (const std::string file : {"log-start-offset-checkpoint", "replication-offset-checkpoint"}) {
            writeFile("case/" + file, ofText("0\n1\norders 0 8600000000000000000\n"));
        }
        QVERIFY(ranges("case").startsWith(u"deleted 0-3115, ") && ranges("case").endsWith(u"readable 11811-14716"));
    }

    void aMisnamedFirstSegmentKeepsItsOffsets()
    {
        take(original("pictured") + "/replica");
        for (const char* const suffix : {".log", ".index", ".timeindex"}) {
            fs::rename("case/orders-0/" + segmentName(3116, suffix), "case/orders-0/" + segmentName(3400, suffix));
        }
        QCOMPARE(ranges("case/orders-0"), u"deleted 0-3115, readable 3116-14716");
    }

    void theNewestSegmentsAloneAreNoAllClear()
    {
        take(original("pictured") + "/replica");
        removeSegment("case/orders-0", 3116);
        QVERIFY(isUnsettled("case/orders-0"));
        QCOMPARE(firstAccount("case/orders-0").at("sum").value("missing", 0), 1568);
        QCOMPARE(firstRange("case/orders-0", "missing").value("unless", ""), "not-copied");
        VERIFY_HAS(run("check case/orders-0").out, "1,568 missing unless");
    }

    void rangesCoverEveryOffsetOnce()
    {
        Sample sample(4);
        for (const char* const group : {"partitions", "clusters", "drills", "incidents"}) {
            for (const std::string& name : fixtureNames(group)) {
                const Json result =
                    sample.skips() ? Json::object() : run("check --json --depth walk " + fixture(name)).json();
                for (const Json& account : result.value("accounts", Json::array())) {
                    QCOMPARE(flawOf(account), std::string());
                }
            }
        }
    }

    void rangesReachTheCheckpointsAfterAnyDamage()
    {
        std::mt19937_64 random(sampleSeed());
        for (int round = 0; round < (isFullRun() ? 2000 : 40); ++round) {
            take(original("pictured") + "/data");
            for (std::uint64_t faults = 1 + random() % 3; faults > 0; --faults) {
                constexpr std::array kBases{3116, 4684, 6249, 9378, 10942, 12497, 14044};
                const std::int64_t base = kBases.at(random() % kBases.size());
                const std::string log = "case/orders-0/" + segmentName(base, ".log");
                ByteVector bytes = fs::exists(log) ? readFile(log) : ByteVector();
                const std::size_t at = random() % 4 == 0 ? random() % 16 : random() % (bytes.size() + 1);
                const std::uint64_t kind = random() % 4;
                if (kind == 0 || at >= bytes.size()) {
                    removeSegment("case/orders-0", base);
                    continue;
                }
                if (kind == 1) {
                    bytes.resize(at);
                } else if (kind == 2) {
                    bytes[at] ^= std::byte{1} << (random() % 8);
                } else {
                    zeroRange(bytes, at, std::min<std::size_t>(4096, bytes.size() - at));
                }
                writeFile(log, bytes);
            }
            QCOMPARE(flawOf(run("check --json --depth walk case").json().at("accounts").at(0), 14717), std::string());
        }
    }

    void noLogFileGoesUnnoticed()
    {
        Sample sample(6);
        int removed = 0;
        for (const char* const name : {"drills/healthy", "clusters/healthy-base"}) {
            take(fixture(name));
            std::set<fs::path> logs;
            for (const auto& entry : fs::recursive_directory_iterator("case")) {
                // An empty file had no records, and a broker never serves those of a stray directory.
                const bool isSegment = entry.path().extension() == ".log" && entry.path().stem().string().size() == 20;
                const bool isStray = entry.path().parent_path().string().ends_with("-stray");
                if (isSegment && entry.file_size() > 0 && !isStray) {
                    logs.insert(entry.path());
                }
            }
            for (const fs::path& log : logs) {
                if (sample.skips()) {
                    continue;
                }
                const std::string alone = "--depth walk " + log.parent_path().string(); // without the other replicas
                QVERIFY2(isAllClear(alone), log.c_str());
                fs::rename(log, "aside");
                const CheckAnswer without = checked(alone);
                QVERIFY2(without.json().at("verdict").at("complete") == true && !without.isAllClear(), log.c_str());
                fs::rename("aside", log);
                ++removed;
            }
        }
        QVERIFY(removed >= sample.shareOf(100));
    }
};

QTEST_APPLESS_MAIN(TestAccount)
#include "tst_account.moc"
