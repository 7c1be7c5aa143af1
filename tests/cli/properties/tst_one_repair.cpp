// Random damage on one replica and on three. The expected batches are those that the brokers wrote.

#include <QFile>
#include <QTest>

#include <bit>
#include <fmt/format.h>
#include <map>
#include <random>

#include "tests/cli/recorded_case.h"
#include "tests/support/damage.h"
#include "tests/support/paths.h"
#include "tests/support/sample.h"

using namespace test;
namespace fs = std::filesystem;

namespace {

using Files = std::map<std::string, std::string>;

constexpr std::size_t kCrcPos = 17; // the CRC and all that it covers begin here

Files filesOfCase()
{
    Files files;
    for (const auto& entry : fs::recursive_directory_iterator("case")) {
        QFile file(entry.path());
        files[entry.path()] = file.open(QIODevice::ReadOnly) ? file.readAll().toStdString() : "";
    }
    return files;
}

std::vector<std::string> logsOf(const Files& files, const std::string& partition)
{
    std::vector<std::string> logs;
    for (const auto& [path, content] : files) {
        if (path.ends_with(".log") && fs::path(path).parent_path().filename() == partition && !content.empty()) {
            logs.push_back(path);
        }
    }
    return logs;
}

std::size_t differingBits(std::string_view a, std::string_view b)
{
    std::size_t bits = 0;
    for (std::size_t i = 0; i < a.size(); ++i) {
        bits += i < b.size() ? static_cast<std::size_t>(std::popcount(static_cast<std::uint8_t>(a[i] ^ b[i]))) : 8;
    }
    return bits;
}

/// The batches of which some replica has every bit, or all but one, each from its CRC on.
std::set<std::string> recoverableBatches(const Files& healthy, const Files& damaged, const std::string& partition)
{
    std::set<std::string> batches;
    for (const std::string& log : logsOf(healthy, partition)) {
        const std::string_view whole = healthy.at(log);
        const std::string_view now = damaged.contains(log) ? std::string_view(damaged.at(log)) : std::string_view();
        for (std::size_t pos = 0, size = 0; pos < whole.size(); pos += size) {
            size = 0;
            for (const char byte : whole.substr(pos + 8, 4)) {
                size = size << 8U | static_cast<std::uint8_t>(byte);
            }
            size += 12;
            if (differingBits(whole.substr(pos, size), now.substr(std::min(pos, now.size()), size)) <= 1) {
                batches.emplace(whole.substr(pos + kCrcPos, size - kCrcPos));
            }
        }
    }
    return batches;
}

void damageLog(const std::string& log, std::uint64_t kind, std::uint64_t where)
{
    ByteVector bytes = fs::exists(log) ? readFile(log) : ByteVector();
    if (bytes.empty()) {
        return;
    }
    const std::size_t at = where % bytes.size();
    switch (kind) {
    case 0:
        bytes[at] ^= std::byte{4};
        break;
    case 1:
        bytes[std::min<std::size_t>(10, bytes.size() - 1)] ^= std::byte{4}; // the length of the first batch
        break;
    case 2:
        zeroRange(bytes, at, std::min<std::size_t>(200, bytes.size() - at));
        break;
    case 3:
        bytes.resize(at);
        break;
    default:
        fs::remove(log);
        return;
    }
    writeFile(log, bytes);
}

/// Returns what it did. A third of the faults in a log hit the segments of that name on all replicas.
std::string damageAtRandom(const std::vector<std::string>& logs, std::mt19937_64& random)
{
    const fs::path log = logs.at(random() % logs.size());
    const std::uint64_t kind = random() % 8;
    const std::uint64_t where = random() % 1'000'000;
    const bool everywhere = random() % 3 == 0;
    const auto zero = [](const fs::path& file) { writeFile(file, ofText(std::string(fs::file_size(file), '\0'))); };
    if (kind == 5) {
        zero(log.parent_path() / "leader-epoch-checkpoint");
    } else if (kind == 6) {
        zero(log.parent_path().parent_path() / "recovery-point-offset-checkpoint");
    } else if (kind == 7) {
        fs::remove(fs::path(log).replace_extension(".index"));
    } else {
        for (const std::string& each : logs) {
            if (each == log || (everywhere && fs::path(each).filename() == log.filename())) {
                damageLog(each, kind, where);
            }
        }
    }
    return log.string() + " kind " + std::to_string(kind) + " at " + std::to_string(where) +
           (everywhere ? " everywhere; " : "; ");
}

std::set<std::string> problemsOfCase()
{
    std::set<std::string> problems;
    const Json findings = StepBench::run("check case --json").json().at("findings");
    for (const Json& finding : findings) {
        if (finding.at("severity") != "info") {
            problems.insert(finding.at("id").dump() + finding.value("dir", Json()).dump() + finding.at("file").dump());
        }
    }
    return problems;
}

/// Empty if all properties hold for the damage in `case`.
std::string flawOfRepairs(const Files& healthy, const std::string& partition)
{
    const Files damaged = filesOfCase();
    const std::set<std::string> found = problemsOfCase();
    std::set<std::string> leftByWeaker = found;
    for (const std::string option : {"--lossless", "", "--accept-loss"}) {
        const CliRun repair = StepBench::run("repair case --yes " + option);
        std::set<std::string> left = problemsOfCase();
        std::erase_if(left, [&found](const std::string& each) { return !found.contains(each); });
        for (const std::string& problem : left) {
            if (!leftByWeaker.contains(problem)) {
                return fmt::format("repair {} leaves what a weaker option repairs: {}\n{}", option, problem,
                                   repair.err);
            }
        }
        leftByWeaker = std::move(left);
        if (option == "--accept-loss") {
            if (RecordedCase::has(RecordedCase::steps(), "repair")) {
                return "a further repair is offered\n" + repair.out + repair.err + StepBench::run("check case").out;
            }
            const Files repaired = filesOfCase();
            std::string all;
            for (const std::string& log : logsOf(repaired, partition)) {
                all += repaired.at(log);
            }
            const auto isGone = [&all](const std::string& batch) { return all.find(batch) == std::string::npos; };
            if (std::ranges::any_of(recoverableBatches(healthy, damaged, partition), isGone)) {
                return "a batch that could be saved is gone\n" + repair.out + repair.err;
            }
        }
        if (filesOfCase() != damaged && (StepBench::run("undo case --yes").exitCode != 0 || filesOfCase() != damaged)) {
            return "undo does not revert repair " + option;
        }
    }
    return {};
}

} // namespace

class TestOneRepair : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aStrongerOptionRepairsMoreAndLosesNothingNeedlessly_data()
    {
        QTest::addColumn<int>("replicas");
        QTest::addColumn<QString>("partition");
        QTest::newRow("one replica") << 1 << "orders-0";
        QTest::newRow("three replicas") << 3 << "plain-0";
    }

    void aStrongerOptionRepairsMoreAndLosesNothingNeedlessly()
    {
        QFETCH(const int, replicas);
        QFETCH(const QString, partition);
        const std::string dir = partition.toStdString();
        std::string flaws;
        for (std::uint64_t seed = sampleSeed(); seed < sampleSeed() + (isFullRun() ? 200 : 6); ++seed) {
            const StepBench bench;
            replicas == 1 ? copyTree(sourceDir() + "/resources/demo", "case")
                          : copyNodes(fixture("clusters/healthy-base"), "case", {dir});
            const Files healthy = filesOfCase();
            std::mt19937_64 random(seed);
            std::string faults;
            for (std::uint64_t fault = 0; fault <= seed % 3; ++fault) {
                faults += damageAtRandom(logsOf(healthy, dir), random);
            }
            if (const std::string flaw = flawOfRepairs(healthy, dir); !flaw.empty()) {
                qWarning("seed %s: %s%s", std::to_string(seed).c_str(), faults.c_str(), flaw.c_str());
                flaws += std::to_string(seed) + ' ';
            }
        }
        QCOMPARE(flaws.c_str(), "");
    }

    void aMalformedCheckpointDoesNotHoldUpARestore_data()
    {
        QTest::addColumn<QString>("checkpoint");
        QTest::addColumn<QString>("lost");
        QTest::newRow("recovery points") << "recovery-point-offset-checkpoint"
                                         << "plain-0/00000000000000000000.log";
        QTest::newRow("cleaner points") << "cleaner-offset-checkpoint"
                                        << "plain-0";
    }

    void aMalformedCheckpointDoesNotHoldUpARestore()
    {
        QFETCH(const QString, checkpoint);
        QFETCH(const QString, lost);
        const StepBench bench;
        copyNodes(fixture("clusters/healthy-base"), "case", {"plain-0"});
        const std::string firstLog = "case/kafka-2/plain-0/00000000000000000000.log";
        const ByteVector written = readFile(firstLog);
        fs::remove_all("case/kafka-2/" + lost.toStdString());
        writeFile("case/kafka-2/" + checkpoint.toStdString(), ofText(std::string(100, '\0')));

        const CliRun repair = StepBench::run("repair case --lossless --partition plain-0 --yes");
        QVERIFY2(repair.exitCode == 0 && fs::exists(firstLog), (repair.out + repair.err).c_str());
        QVERIFY(readFile(firstLog) == written);
        QVERIFY(mentions(StepBench::run("check case --json").out, "ck-malformed"));
    }
};

QTEST_GUILESS_MAIN(TestOneRepair)
#include "tst_one_repair.moc"
