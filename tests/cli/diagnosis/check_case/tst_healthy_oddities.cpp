// Healthy brokers leave files that look damaged. Each test has such files of a real broker, and then the real damage
// that resembles them.

#include <QTest>

#include <filesystem>
#include <fmt/ranges.h>
#include <set>

#include "tests/cli/check_answer.h"
#include "tests/cli/scratch_copy.h"

class TestHealthyOddities : public QObject {
    Q_OBJECT

    static test::CheckAnswer answerOn(const std::string& path, std::vector<std::string> options = {})
    {
        options.insert(options.begin(), {"check", path, "--json"});
        return test::CheckAnswer(test::runCli(options));
    }

    /// The ids of all findings that are more than a note, each once and sorted.
    static std::string problemsOf(const test::CheckAnswer& answer)
    {
        std::set<std::string> ids;
        for (const test::Json& finding : answer.json().at("findings")) {
            if (finding.at("severity") != "info") {
                ids.insert(finding.at("id").get<std::string>());
            }
        }
        return fmt::format("{}", fmt::join(ids, " "));
    }

    static void overwrite(const std::string& path, std::size_t position, const std::vector<std::byte>& bytes)
    {
        std::vector<std::byte> content = test::readFile(path);
        std::ranges::copy(bytes, content.begin() + static_cast<std::ptrdiff_t>(position));
        test::writeFile(path, content);
    }

private Q_SLOTS:
    // Broker 1 has fetched each of its three segments at once.
    void anOldFollowerIndexesNoFirstFetch()
    {
        const test::ScratchCopy copy(test::fixture("known/follower-empty-index"));
        const test::CheckAnswer answer = answerOn(copy.path);
        QCOMPARE(problemsOf(answer), "");
        QCOMPARE(answer.findings("idx-empty-large-log").size(), std::size_t{3});
        QCOMPARE(problemsOf(answerOn(copy.path, {"--release", "3.9.1"})), "idx-empty-large-log");

        const test::ScratchCopy alone(copy.path + "/b1/invoice-0");
        QCOMPARE(problemsOf(answerOn(alone.path)), "");

        // The leader's time index has 32 entries, so its offset index had entries too.
        copy.write("b0/invoice-0/00000000000000000000.index", "");
        QCOMPARE(problemsOf(answerOn(copy.path)), "idx-empty-large-log");
    }

    // On these files, 4.4.0 has taken writes, and 2.0.1 has rejected them until the indexes were rebuilt.
    void anEmptySegmentHasNoRecordToLose()
    {
        const test::ScratchCopy copy(test::fixture("known/empty-with-zero-indexes"));
        const std::string data = copy.path + "/data";
        QCOMPARE(problemsOf(answerOn(data, {"--release", "2.1.1"})), "");

        const test::CheckAnswer ofRange = answerOn(data); // the files show only "2.3 or older"
        QVERIFY(ofRange.json().at("verdict").at("severity") == "degraded");
        QVERIFY(test::mentions(test::runCli({"check", data}).out, "Kafka 2.1.0 and older"));

        QCOMPARE(copy.change("repair", {"--lossless"}).exitCode, 0);
        QCOMPARE(problemsOf(answerOn(data)), "");
        QVERIFY(std::filesystem::exists(data + "/.kafka_cleanshutdown"));
    }

    void aSegmentWithRecordsIsStillDatedToZero()
    {
        const test::ScratchCopy copy(test::fixture("known/all-records-deleted"));
        copy.write("data/part-0/00000000000000000000.timeindex", std::string(1200, '\0'));
        QVERIFY(answerOn(copy.path).finding("tidx-zero-tail-active").at("severity") == "loss");
    }

    // DeleteRecords has removed all records of all-0, idem-0 and two-0, but only 8 of the 24 offsets of part-0.
    void aLogWithoutRecordsNeedsNoSnapshot()
    {
        const test::ScratchCopy copy(test::fixture("known/all-records-deleted"));
        QCOMPARE(problemsOf(answerOn(copy.path)), "");

        QVERIFY(std::filesystem::remove(copy.path + "/data/part-0/00000000000000000024.snapshot"));
        QCOMPARE(answerOn(copy.path).findings("psnap-none-clean").size(), std::size_t{1});
    }

    void aLowLastStableOffsetIsNormalInPartOfTheRange()
    {
        const test::ScratchCopy copy(test::fixture("known/empty-with-zero-indexes")); // "2.3 or older"
        const std::string partition = copy.path + "/data/part-0";
        test::copyTree(test::fixture("known/all-records-deleted") + "/data/part-0", partition);
        overwrite(partition + "/00000000000000000000.txnindex", 26, test::fromHex("0000000000000006")); // it was 12
        QVERIFY(answerOn(copy.path).finding("xidx-lso-wrong").at("severity") == "info");
        QVERIFY(answerOn(copy.path, {"--release", "2.3"}).finding("xidx-lso-wrong").at("severity") == "degraded");
    }

    void formatV0IsIndexedWithTheProducersTimestamps()
    {
        const test::ScratchCopy copy(test::fixture("known/format-v0-time-index"));
        const std::vector<std::string> crashed = {"--source", "crashed"};
        const std::string realDamage = "ck-rp-ahead-of-damage log-zero-hole";
        QCOMPARE(problemsOf(answerOn(copy.path, crashed)), realDamage);

        // The last of the 14 entries gets a time in the year 2248.
        overwrite(copy.path + "/data/metrics-0/00000000000000000000.timeindex", 13UL * 12, test::fromHex("000008"));
        QCOMPARE(problemsOf(answerOn(copy.path, crashed)), realDamage + " tidx-last-too-high");
    }

    void theCoordinatorFailsOnPreallocatedSpace()
    {
        const std::string folder = test::fixture("known/preallocated-offsets-topic");
        const test::CheckAnswer answer = answerOn(folder);
        QCOMPARE(problemsOf(answer), "logged-error");
        QVERIFY(answer.evidence("logged-error").at("message") == "coordinator-read-zeros");
        QVERIFY(!test::mentions(test::stepKinds(answer.steps()), "repair"));
        QVERIFY(test::mentions(answer.steps().dump(), "Set log.preallocate=false"));

        // The server log prints the setting, and the size of the segments shows it.
        QVERIFY(test::mentions(answerOn(folder + "/server.log").steps().dump(), "Set log.preallocate=false"));
        QCOMPARE(problemsOf(answerOn(folder + "/data")), "");

        // A setting that is given outweighs the size.
        const test::CheckAnswer given =
            answerOn(folder + "/data", {"--source", "crashed", "--config", "log.preallocate=false"});
        QVERIFY(test::mentions(problemsOf(given), "log-zero-tail"));
    }

    void zerosInThePlaceOfBatchesAreNoPreallocatedSpace()
    {
        const test::ScratchCopy copy(test::fixture("known/preallocated-offsets-topic"));
        copy.write("data/__consumer_offsets-0/00000000000000000000.log", std::string(1 << 20, '\0'));
        const test::CheckAnswer answer = answerOn(copy.path, {"--source", "crashed"});
        QVERIFY(test::mentions(problemsOf(answer), "log-zero-tail"));
        QVERIFY(answer.evidence("logged-error").at("confirmedBy") == "log-zero-tail");
    }
};

QTEST_GUILESS_MAIN(TestHealthyOddities)
#include "tst_healthy_oddities.moc"
