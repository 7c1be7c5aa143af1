// Repairs that must bring back the bytes that a real broker wrote, and the what-if that they are an alternative to.

#include <QTest>

#include <filesystem>

#include "core/base/checksum.h"
#include "core/format/file_name.h"
#include "tests/cli/scratch_copy.h"

using namespace test;

namespace {

constexpr const char* kLog = "/log-0/00000000000000000020.log"; // ten batches of 100 bytes

std::map<std::string, std::string> filesIn(const std::string& logDir)
{
    std::map<std::string, std::string> files;
    for (const auto& entry : std::filesystem::directory_iterator(logDir + "/log-0")) {
        files[entry.path().filename()] = asText(readFile(entry.path()));
    }
    return files;
}

void flip(const ScratchCopy& copy, std::size_t position, std::uint8_t mask)
{
    std::vector<std::byte> log = readFile(copy.path + kLog);
    log.at(position) ^= std::byte{mask};
    const auto modified = std::filesystem::last_write_time(copy.path + kLog); // a disk fault leaves it unchanged
    writeFile(copy.path + kLog, log);
    std::filesystem::last_write_time(copy.path + kLog, modified);
}

std::string segmentPath(const ScratchCopy& copy, int base, const char* suffix)
{
    return copy.path + "/log-0/" + core::segmentFileName({base}, suffix);
}

} // namespace

class TestRestore : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void flippedBit();
    void twoBitsInOneBatchAreLeft();
    void undecodableBatchIsLeft();
    void misnamedSegment();
    void overlappingSegmentKeepsItsName();
    void forcedRecoveryIsNotLossless();
    void downgrade();
    void deletingIndexesTruncates();
    void rebuildCommandKeepsOutput();
};

void TestRestore::flippedBit()
{
    for (const std::size_t position : {317U, 322U, 326U, 360U, 361U, 380U, 999U}) { // CRC, header fields, records
        const ScratchCopy copy(littleLog("clean"));
        flip(copy, position, 4);
        const auto corrupt = filesIn(copy.path);
        copy.change("repair");
        QCOMPARE(filesIn(copy.path), corrupt);
        const std::string out = copy.change("repair", {"--restore-bits", "--json"}).out;
        QVERIFY2(mentions(out, "1 in 5368709") && mentions(out, "--restore-bits"), out.c_str()); // 2^32 / 800
        QCOMPARE(filesIn(copy.path), filesIn(littleLog("clean")));
        QCOMPARE(copy.change("undo").exitCode, 0);
        QCOMPARE(filesIn(copy.path), corrupt);
    }
}

void TestRestore::forcedRecoveryIsNotLossless()
{
    const ScratchCopy copy(littleLog("clean"));
    flip(copy, 380, 3);                                               // offset 23, which a clean startup does not read
    std::filesystem::resize_file(segmentPath(copy, 30, ".log"), 200); // the log now ends below the recovery point
    const auto corrupt = filesIn(copy.path);
    const CliRun refused = copy.change("repair", {"--lossless"});
    QCOMPARE(refused.exitCode, 4);
    QVERIFY2(mentions(refused.err, "8 of its intact records instead of 2"), refused.err.c_str()); // offsets 24 to 31
    QCOMPARE(filesIn(copy.path), corrupt);
    QVERIFY(mentions(copy.change("repair", {"--dry-run"}).out, "8 of its intact records instead of 2"));
}

void TestRestore::twoBitsInOneBatchAreLeft()
{
    const ScratchCopy copy(littleLog("clean"));
    flip(copy, 380, 3);
    const auto expected = filesIn(copy.path);
    flip(copy, 580, 1);
    copy.change("repair", {"--restore-bits"});
    QCOMPARE(filesIn(copy.path), expected);
    QVERIFY(std::filesystem::exists(copy.path + "/.kafka_cleanshutdown")); // recovery would truncate
}

void TestRestore::undecodableBatchIsLeft()
{
    const ScratchCopy copy(littleLog("clean"));
    std::vector<std::byte> log = readFile(copy.path + kLog);
    log[60] = std::byte{2}; // the record count
    const std::uint32_t crc = core::crc32c(core::Bytes(log).subspan(21, 79));
    for (std::size_t i = 0; i < 4; ++i) {
        log[20 - i] = static_cast<std::byte>(crc >> (8 * i));
    }
    log[80] ^= std::byte{1};
    writeFile(copy.path + kLog, log);
    QVERIFY(mentions(copy.change("repair", {"--restore-bits"}).out, "No single bit"));
    QCOMPARE(readFile(copy.path + kLog), log);
}

void TestRestore::misnamedSegment()
{
    using Suffixes = std::vector<const char*>;
    for (const Suffixes& suffixes : {Suffixes{".log"}, Suffixes{".log", ".index", ".timeindex", ".snapshot"}}) {
        for (const auto& [right, wrong] : {std::pair{20, 25}, {20, 100}, {30, 27}, {30, 33}}) {
            const ScratchCopy copy(littleLog("clean"));
            for (const char* suffix : suffixes) {
                std::filesystem::rename(segmentPath(copy, right, suffix), segmentPath(copy, wrong, suffix));
            }
            copy.write("log-0/junk.log", "junk");
            const auto misnamed = filesIn(copy.path);
            const CliRun run = copy.change("repair", {"--config", "index.interval.bytes=250"});
            QVERIFY2(filesIn(copy.path) == filesIn(littleLog("clean")), (run.out + run.err).c_str());
            QCOMPARE(copy.change("undo").exitCode, 0);
            QCOMPARE(filesIn(copy.path), misnamed);
        }
    }
}

void TestRestore::overlappingSegmentKeepsItsName()
{
    for (const std::size_t from : {0U, 500U}) {
        const ScratchCopy copy(littleLog("clean"));
        copy.write("log-0/00000000000000000100.log", asText(readFile(copy.path + kLog)).substr(from));
        const auto before = filesIn(copy.path);
        QVERIFY(copy.change("repair", {"--finding", "log-wrong-segment-name"}).exitCode != 0);
        QCOMPARE(filesIn(copy.path), before);
    }
}

void TestRestore::downgrade()
{
    const ScratchCopy copy(littleLog("clean"));
    const auto meta = [&] { return asText(readFile(copy.path + "/meta.properties")); };
    const std::string before = meta();
    QCOMPARE(copy.change("repair", {"--downgrade", "--release", "3.7"}).exitCode, 2);
    QCOMPARE(copy.change("repair", {"--downgrade", "--release", "3.3", "--finding", "idx-missing"}).exitCode, 2);
    const ScratchCopy tooNew(fixture("situations/01-downgrade-metadata-version") + "/kafka-logs");
    QCOMPARE(tooNew.change("repair", {"--downgrade", "--release", "3.3"}).exitCode, 4);
    QVERIFY(mentions(asText(readFile(tooNew.path + "/meta.properties")), "directory.id"));
    copy.change("repair", {"--release", "3.3"});
    QCOMPARE(meta(), before);
    QCOMPARE(copy.change("repair", {"--downgrade", "--release", "3.3"}).exitCode, 0);
    QCOMPARE(meta(), std::string(before).erase(before.find("directory.id="), 13 + 22 + 1));
    copy.change("undo");
    QCOMPARE(meta(), before);
}

void TestRestore::deletingIndexesTruncates()
{
    const ScratchCopy copy(littleLog("clean"));
    flip(copy, 380, 1);
    const auto before = filesIn(copy.path);
    const auto size = [&](std::vector<std::string> args) -> Json {
        args.insert(args.begin(), {"preview", copy.path + "/log-0", "--release", "3.9", "--json"});
        return runCli(args).json()["partitions"][0]["result"]["segments"][0]["size"];
    };
    QCOMPARE(size({}), 1000);
    QCOMPARE(size({"--what-if", "delete-indexes"}), 300);
    QCOMPARE(filesIn(copy.path), before);
}

void TestRestore::rebuildCommandKeepsOutput()
{
    const ScratchCopy copy(littleLog("clean"));
    const Json plans = copy.change("rebuild", {"--output", copy.path + "2", "--dry-run", "--json"}).json().at("plans");
    QCOMPARE(plans.at(0).at("commandLine"), "seglens rebuild " + copy.path + " --output " + copy.path + "2");
}

QTEST_APPLESS_MAIN(TestRestore)
#include "tst_restore.moc"
