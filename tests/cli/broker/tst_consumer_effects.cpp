// What check, report, find and records say about consumers, against what real ones got.

#include <QTemporaryDir>
#include <QTest>

#include <filesystem>

#include "tests/cli/check_answer.h"
#include "tests/cli/scratch_copy.h"
#include "tests/support/paths.h"
#include "tests/support/recorded_fetches.h"

using test::Json;
using test::runCli;

namespace {

std::string fetchCase(const std::string& name)
{
    return test::fixture("fetches/" + name) + '/' + name + "/orders-0";
}

/// `name` begins with the Kafka version.
Json checkOfSample(const std::string& name)
{
    return runCli({"check", test::fixture("fetches/sample") + '/' + name + "/data", "--json", "--release",
                   name.substr(0, name.find('-')), "--config", "retention.ms=-1"})
        .json();
}

std::string demoLogDir()
{
    return test::sourceDir() + "/resources/demo";
}

QString titleOfIncident(const Json& answer, std::size_t incident = 0)
{
    return QString::fromStdString(answer.at("incidents").at(incident).at("title"));
}

QJsonValue recordedFetchOf(const QJsonObject& recording, qint64 offset)
{
    // What a fetch at the log end gets only shows once there are more records.
    const bool isAppended = offset >= recording[u"end_offset"].toInteger() && recording.contains(u"fetch_after_append");
    for (QJsonValue each : recording[isAppended ? u"fetch_after_append" : u"fetch"].toArray()) {
        if (each[u"offsets"][0].toInteger() <= offset && offset <= each[u"offsets"][1].toInteger()) {
            return each;
        }
    }
    return {};
}

/// Whether the fetch got a batch that the broker wrote, and that no fault has touched.
bool gotIntactBatch(const QJsonObject& recording, const QJsonValue& fetch)
{
    enum Column { kSegment, kPosition, kSize, kBaseOffset };
    for (const QJsonValue batch : recording[u"batches"].toArray()) {
        const auto touches = [&batch](const QJsonValue& fault) {
            return fault[u"file"].toString() == QString::asprintf("%020d.log", batch[kSegment].toInt()) &&
                   fault[u"start"].toInt() < batch[kPosition].toInt() + batch[kSize].toInt() &&
                   fault[u"stop"].toInt() > batch[kPosition].toInt();
        };
        if (batch[kBaseOffset] == fetch[u"batch"][0]) {
            const QJsonArray faults = recording[u"faults"].toArray();
            return std::none_of(faults.begin(), faults.end(), touches);
        }
    }
    return false;
}

bool isBorneOut(const Json& effect, qint64 offset, const QJsonObject& recording)
{
    const QJsonValue fetch = recordedFetchOf(recording, offset);
    const bool gotNothing = fetch[u"bytes"].toInt() == 0 && fetch[u"error"].toInt() <= 0;
    const std::string kind = effect.at("kind");
    if (kind == "skips") {
        // The header of an old compressed message has its last offset.
        const qint64 got = fetch[u"batch"][0].toInteger();
        const qint64 stated = effect.at("resumesAt");
        return recording[u"base"].toString() == u"oldgzip" ? got >= stated : got == stated;
    }
    if (kind == "stalls") {
        return gotNothing;
    }
    if (kind == "fails" || kind == "slow") {
        return !gotNothing && gotIntactBatch(recording, fetch) == (kind == "slow");
    }
    if (kind == "missed-by-time") {
        const QJsonArray lookups = recording[u"list_offsets"].toArray();
        // The first asks for time 0, which is no record's.
        return std::none_of(lookups.begin() + 1, lookups.end(),
                            [offset](const QJsonValue& each) { return each[u"offset"].toInteger() == offset; });
    }

    if (kind == "drops" || kind == "derails") { // whether they happen depends on where a response ends
        return recording[u"faults"].toArray().last().toObject().value(u"kind").toString() == u"log-baseoffset";
    }

    constexpr int kUncommitted = 0; // both with the default fetch size
    constexpr int kCommitted = 2;
    const QJsonValue read = recording[u"java"][kind == "stops" ? kUncommitted : kCommitted];
    const bool isDelivered = std::ranges::count(test::offsetsOfRanges(read[u"delivered"].toArray()), offset) > 0;
    return kind == "stops" ? !isDelivered && read[u"outcome"].toString() != u"end"
                           : isDelivered == (kind == "shows-aborted");
}

} // namespace

class TestConsumerEffects : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void effectsAreThoseRecorded_data() { test::addRecordedFetchRows(); }
    void effectsAreThoseRecorded()
    {
        QFETCH(const QString, folder);
        const QJsonObject recording = test::fetchRecordingIn(folder);
        const bool isCompacted = recording[u"base"].toString() == u"compacted";
        const Json answer = runCli({"check", folder.toStdString() + "/data", "--json", "--release",
                                    recording[u"kafka"].toString().toStdString(), "--config", "retention.ms=-1",
                                    "--config", isCompacted ? "cleanup.policy=compact" : "cleanup.policy=delete"})
                                .json();

        std::vector<Json> effects;
        for (const Json& finding : answer.at("findings")) {
            if (finding.contains("consumers") && finding["consumers"].at("delayedFrom").is_null()) {
                effects.insert(effects.end(), finding["consumers"]["effects"].begin(),
                               finding["consumers"]["effects"].end());
            }
        }
        QVERIFY(!effects.empty() || recording[u"java"][0][u"outcome"].toString() == u"end");
        for (const Json& effect : effects) {
            for (qint64 offset = effect.at("firstOffset"); effect.at("exact") && offset <= effect.at("lastOffset");
                 ++offset) {
                QVERIFY2(isBorneOut(effect, offset, recording), effect.dump().c_str());
            }
        }
    }

    /// effectsAreThoseRecorded() compares the figures of these cases with the recordings.
    void rareFaultsHaveTheirEffects_data()
    {
        QTest::addColumn<QString>("expected");
        QTest::newRow("4.4.0-seed84/053-txn-log-text") << "Consumers of case053-0 cannot get past offset 454.";
        QTest::newRow("4.4.0-seed82/070-open-log-magic") << R"("failsWholePoll":true)";
        QTest::newRow("4.4.0-seed84/014-old-log-text") << "no batch. Consumers of case014-0 fail at offset 115.";
        QTest::newRow("4.4.0-seed84/018-oldgzip-log-baseoffset") << R"("resumesAt":1099511628324)";
        QTest::newRow("4.4.0-seed84/021-snappy-timeindex-offset+log-length") << R"("missed-by-time")";
        QTest::newRow("4.4.0-seed84/031-open-txnindex-zeros+log-text") << R"("shows-aborted")";
    }
    void rareFaultsHaveTheirEffects()
    {
        QFETCH(const QString, expected);
        const std::string answer = checkOfSample(QTest::currentDataTag()).dump();
        QVERIFY2(test::mentions(answer, expected.toStdString()), answer.c_str());
    }

    void aWrongBaseOffsetNamesWhatCanBeMissed()
    {
        const std::string dir = test::fixture("fetches/high-base-offset") + "/high-base-offset/data";
        const Json answer = runCli({"check", dir, "--json", "--config", "retention.ms=-1"}).json();
        QVERIFY(titleOfIncident(answer).contains(u"skip offsets 175 to 339, or get stuck"));

        // As recorded: one too high, and beyond the log end in a closed and in the active segment.
        for (const auto& [name, missed] :
             {std::pair("025-compacted-log-baseoffset", u"skip offset 82."),
              std::pair("043-plain-index-foreign+log-baseoffset", u"skip offsets 294 to 379"),
              std::pair("062-compacted-log-baseoffset", u" to 436, or get stuck")}) {
            const QString title = titleOfIncident(checkOfSample(std::string("4.4.0-seed1/") + name));
            QVERIFY2(title.contains(QStringView(missed)), qPrintable(title));
        }
    }

    /// If the last index entry points beyond the file, a real broker ends the log at the segment's base offset.
    void nobodyStallsBeyondTheLogEnd()
    {
        const test::ScratchCopy logDir(demoLogDir());
        std::filesystem::resize_file(logDir.path + "/orders-0/00000000000000002793.log", 25'000);
        const test::CliRun run = runCli({"check", logDir.path, "--json", "--config=retention.ms=-1"});
        QVERIFY(titleOfIncident(run.json()).contains(u"A start without the repair discards"));
        QVERIFY(!test::mentions(run.out, R"("stalls")"));
    }

    void theTitleOfAnIndexNamesAStop()
    {
        for (const char* const name : {"case038", "case052"}) {
            const std::string dir = test::fixture("fetches/stopping-indexes") + "/stopping-indexes/" + name;
            const QString title = titleOfIncident(runCli({"check", dir, "--json", "--config=retention.ms=-1"}).json());
            QVERIFY2(title.contains(u"get stuck"), qPrintable(title));
        }
    }

    void anIndexCanMisleadOnlySmallFetches()
    {
        // With fetches of 2 KiB the Java consumer missed offsets 252 to 257, and with 1 MiB none.
        const test::Json answer = checkOfSample("4.4.0-seed1/013-txn-txnindex-last");
        QVERIFY(titleOfIncident(answer).contains(u"can silently skip committed records"));
        const Json effects = test::causeOf(answer["incidents"][0], answer).at("consumers").at("effects");
        QVERIFY(std::any_of(effects.begin(), effects.end(), [](const Json& each) {
            return each["kind"] == "hides-committed" && each["firstOffset"] <= 252 && each["lastOffset"] >= 257;
        }));
    }

    void aLookupByTimeEndsAtTheHighWatermark()
    {
        const auto lookUp = [](const test::ScratchCopy& logDir, int highWatermark) {
            logDir.write("replication-offset-checkpoint", "0\n1\norders 0 " + std::to_string(highWatermark) + '\n');
            return runCli({"find", logDir.path + "/orders-0", "--timestamp", "1", "--json"}).json();
        };
        const test::ScratchCopy replica(test::fixture("drills/healthy") + "/kafka-1");
        QCOMPARE(lookUp(replica, 1)["brokerOffset"], Json(0));
        const Json withheld = lookUp(replica, 0);
        QVERIFY(withheld["brokerOffset"].is_null() && withheld["offset"] == 0 && withheld["indexWrong"] == false);

        // After a crash, the checkpoint is only a lower bound.
        std::filesystem::remove(replica.path + "/.kafka_cleanshutdown");
        const Json doubtful = lookUp(replica, 0);
        QVERIFY(doubtful["brokerOffset"] == 0 && test::mentions(doubtful["notes"].dump(), "high watermark"));

        const test::ScratchCopy onlyReplica(demoLogDir());
        QCOMPARE(lookUp(onlyReplica, 0)["brokerOffset"], Json(0));
    }

    void whatWasNotSimulatedIsCalledUnknown()
    {
        const std::string unsimulated = "4.4.0-seed84/023-txn-txnindex-first+log-baseoffset";
        QVERIFY(titleOfIncident(checkOfSample(unsimulated), 1).contains(u"with unknown effects"));

        const auto reportOf = [](const std::string& name) {
            const QTemporaryDir scratch;
            const std::string report = scratch.path().toStdString() + "/report.md";
            runCli({"report", test::fixture("fetches/sample") + '/' + name + "/data", "-o", report, "--config",
                    "retention.ms=-1"});
            return test::asText(test::readFile(report));
        };
        QVERIFY(test::mentions(reportOf(unsimulated), "Offsets: unknown"));
        QVERIFY(test::mentions(reportOf("4.4.0-seed84/031-open-txnindex-zeros+log-text"), "; the rest is unknown"));
    }

    void findGivesTheAnswerAfterTheStartup()
    {
        // The startup truncates the segment at offset 393.
        const std::string folder = test::fixture("fetches/sample") + "/4.4.0-seed84/052-open-txnindex-zeros+log-length";
        const QJsonObject recording = test::fetchRecordingIn(QString::fromStdString(folder));
        for (const int offset : {393, 404}) {
            const Json found =
                runCli({"find", folder + "/data/case052-0", "--offset", std::to_string(offset), "--json"}).json();
            QCOMPARE(found["brokerOffset"], Json(recordedFetchOf(recording, offset)[u"batch"][0].toInt()));
        }
    }

    void anIndexThatMisleadsNobodyGivesNoWrongResults()
    {
        const auto severityOf = [](const char* name) -> Json { return checkOfSample(name)["verdict"]["severity"]; };
        QCOMPARE(severityOf("3.9.2-seed3/011-dense-index-offset"), Json("degraded"));
        QCOMPARE(severityOf("3.9.2-seed3/014-dense-timeindex-offset"), Json("degraded"));
        QCOMPARE(severityOf("3.9.2-seed3/013-dense-timeindex-time"), Json("wrong")); // of the active segment
    }

    void aCountOfLostRecordsSaysIfItIsAnUpperBound()
    {
        const auto isUpTo = [](const char* name) -> bool {
            return runCli({"check", fetchCase(name), "--json"})
                .json()["verdict"]["loss"]["partitions"][0]["missing"]["upTo"];
        };
        QVERIFY(isUpTo("index-behind-crc")); // some of its offsets can be transaction markers
        QVERIFY(!isUpTo("old-wrapper-offset"));
    }

    void theDemoSkipsToTheNextSegment()
    {
        const test::CheckAnswer answer(runCli({"check", demoLogDir(), "--json"}));
        const Json consumers = answer.finding("idx-positions-not-increasing").at("consumers");
        QCOMPARE(consumers["effects"], Json::parse(R"([{"kind": "skips", "firstOffset": 1981, "lastOffset": 2050,
            "exact": true, "resumesAt": 2295, "records": 314, "scanBytes": null}])"));
        QCOMPARE(consumers["groups"], Json::array({"invoices", "warehouse"}));
        QVERIFY(titleOfIncident(answer.json()).contains(u"skip up to 314 records"));
        QVERIFY(answer.steps().dump().find("reset-offsets") == std::string::npos);
    }

    void aReplicaHasItsSimulatedTitleAlsoInAMerge()
    {
        // Bytes that claim to reach beyond the file move a fetch to the next segment.
        const test::ScratchCopy cluster(test::fixture("drills/healthy"));
        const std::string log = cluster.path + "/kafka-1/orders-0/00000000000000002020.log";
        std::vector<std::byte> bytes = test::readFile(log);
        std::fill_n(bytes.begin(), 100, std::byte{1});
        test::writeFile(log, bytes);

        std::vector<std::string> merge{"report", "--json", "--from"};
        for (const std::string host : {"kafka-1", "kafka-2", "kafka-3"}) {
            merge.push_back(cluster.temporary.path().toStdString() + '/' + host + ".jsonl");
            test::writeFile(merge.back(), test::ofText(runCli({"check", cluster.path + '/' + host, "--jsonl"}).out));
        }
        for (const test::CliRun& run : {runCli({"check", cluster.path, "--json"}), runCli(merge)}) {
            QVERIFY2(test::mentions(run.out, "silently skip from offset 2020 to 4040 whenever broker 1"),
                     run.out.c_str());
        }
    }

    void aCorruptBatchHidesNoWrongIndex()
    {
        const test::CliRun run = runCli({"check", fetchCase("index-behind-crc"), "--json"});
        const Json answer = run.json();
        QCOMPARE(test::causeOf(answer["incidents"][0], answer)["id"], Json("batch-crc-mismatch"));
        const Json skip = test::causeOf(answer["incidents"][1], answer).at("consumers")["effects"][0];
        QVERIFY(skip["firstOffset"] <= 1750 && skip["lastOffset"] >= 1750 && skip["resumesAt"] == 2295);
        QCOMPARE(QString::fromStdString(run.out).count(u"check no CRC"), 1);
    }

    void committedRecordsWarnOfTheDifference()
    {
        // A real consumer got 878 records.
        const std::string dir = fetchCase("txnindex-leak");
        QCOMPARE(runCli({"records", dir, "--read-committed", "--json"}).json()["rows"].size(), 750U);
        QVERIFY(runCli({"records", dir, "--read-committed"}).err.find("128 aborted records") != std::string::npos);
        QVERIFY(titleOfIncident(runCli({"check", dir, "--json"}).json()).contains(u"128 aborted records"));
        QVERIFY(runCli({"find", dir, "--offset", "440"}).out.find("gets this aborted record") != std::string::npos);

        // The wrong entry of the demo misleads only a fetch that starts there.
        const auto warnsFrom = [](const char* offset) {
            return runCli({"records", demoLogDir() + "/orders-0", "--read-committed", "--from", offset})
                       .err.find("can differ") != std::string::npos;
        };
        QVERIFY(warnsFrom("2000") && !warnsFrom("0") && !warnsFrom("2051"));
    }

    void consumersStopAtTheStartOfAnOldWrapper()
    {
        const Json answer = runCli({"check", fetchCase("old-wrapper-offset"), "--json"}).json();
        QVERIFY(titleOfIncident(answer).contains(u"cannot get past offset 14."));

        const QTemporaryDir scratch;
        const std::string report = scratch.path().toStdString() + "/report.md";
        runCli({"report", fetchCase("old-wrapper-offset"), "-o", report});
        const std::string text = test::asText(test::readFile(report));
        QVERIFY(test::mentions(text, "| Batch 14 | corrupt") && test::mentions(text, "| Batch 35 | CRC valid"));
    }

    void aFetchGetsTheBatchWhoseEndWasCompacted()
    {
        const Json found =
            runCli({"find", test::fixture("fetches/compacted-tail") + "/state-0", "--offset", "295", "--json"}).json();
        QCOMPARE(found["steps"][2]["pos"], Json(19986));
        QCOMPARE(found["offset"], Json(300));
    }

    void startupRemovesTheTailOfALonePartition()
    {
        const test::CheckAnswer answer(runCli({"check", fetchCase("lone-torn-tail"), "--source", "crashed", "--json"}));
        QVERIFY(titleOfIncident(answer.json()).contains(u"the next startup removes it"));
        QCOMPARE(answer.finding("log-torn-tail")["severity"], Json("degraded"));
        QVERIFY(!answer.finding("log-torn-tail").contains("consumers"));
    }

    void findFollowsTheKafkaVersion()
    {
        // The length of the batch at offset 444 is negative. Only a search by base offset reads it for offset 443.
        const std::string dir = test::fixture("fetches/sample") + "/4.4.0-seed1/033-snappy-log-length/data/case033-0";
        const auto failsIn = [&dir](const char* release) {
            return runCli({"find", dir, "--offset", "443", "--release", release, "--json"}).json()["brokerFails"] ==
                   true;
        };
        QVERIFY(failsIn("4.4") && !failsIn("3.9"));
    }

    void anIndexThatStartupRebuildsHasNoEffect()
    {
        const QTemporaryDir scratch;
        const std::string dir = scratch.path().toStdString() + "/data";
        test::copyTree(demoLogDir(), dir);
        std::filesystem::remove(dir + "/.kafka_cleanshutdown");
        std::filesystem::remove(dir + "/recovery-point-offset-checkpoint");

        const auto hasEffects = [&dir](const char* source) {
            const test::CheckAnswer answer(runCli({"check", dir, "--source", source, "--json"}));
            return answer.finding("idx-positions-not-increasing").contains("consumers");
        };
        QVERIFY(!hasEffects("crashed"));
        QVERIFY(hasEffects("live-copy"));
        QVERIFY(runCli({"find", dir + "/orders-0", "--offset", "2000"}).out.find("then finds offset 2000") !=
                std::string::npos);
    }
};

QTEST_APPLESS_MAIN(TestConsumerEffects)
#include "tst_consumer_effects.moc"
