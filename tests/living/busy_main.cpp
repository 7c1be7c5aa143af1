// Both programs read while a real broker appends, rolls, compacts and deletes. Neither may crash or report a problem.
//
//     KAFKA_DIST=DIR seglens_living_busy RELEASE SEGLENS [SEGLENS_GUI]

#include <QTemporaryDir>

#include <algorithm>
#include <array>
#include <chrono>
#include <csignal>
#include <filesystem>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <fstream>
#include <map>
#include <nlohmann/json.hpp>
#include <thread>

#include "tests/living/living_broker.h"
#include "tests/support/bytes.h"

namespace {

using Command = std::vector<std::string>;
using Json = nlohmann::json;
using namespace std::chrono_literals;

constexpr int kPatienceSeconds = 240;
constexpr const char* kBusySettings = R"(log.cleaner.enable=true
log.cleaner.backoff.ms=300
log.cleaner.min.cleanable.ratio=0.01
log.cleaner.dedupe.buffer.size=2000000
log.initial.task.delay.ms=0
log.retention.check.interval.ms=300
log.segment.delete.delay.ms=3000
log.index.interval.bytes=4096
log.index.size.max.bytes=131072
log.flush.offset.checkpoint.interval.ms=300
log.flush.start.offset.checkpoint.interval.ms=300
replica.high.watermark.checkpoint.interval.ms=100
)";
constexpr std::array kBrokerWork = {"Rolled new log segment", "Swapping in cleaned segment",
                                    "due to log retention time", "Deleted log for partition"};
constexpr std::array kPartitions = {"/expiring-0", "/compacted-0", "/transactions-0", "/kept-0"};
constexpr std::array kViews = {"overview", "health", "log", "indexes", "retention", "startup"};

std::size_t occurrences(const std::string& text, const char* part)
{
    std::size_t count = 0;
    for (std::size_t at = text.find(part); at != std::string::npos; at = text.find(part, at + 1)) {
        ++count;
    }
    return count;
}

class BusyTest {
public:
    BusyTest(const std::string& release, std::string cli, std::string gui)
        : cli_(std::move(cli))
        , gui_(std::move(gui))
        , broker_(release, home_)
    {
    }

    bool passes()
    {
        broker_.configure(kBusySettings + ("log.dirs=" + logDir_ + '\n'));
        if (const std::string failure = broker_.start(); !failure.empty()) {
            fail(failure);
            return false;
        }
        test::Child client = broker_.startClient("BusyClient.java", {});
        while (client.runs() && hasTime() && occurrences(broker_.output(), kBrokerWork.back()) == 0) {
            std::this_thread::sleep_for(100ms);
        }
        test::Child follower({cli_, "follow", logDir_ + "/kept-0", "--from=0", "--jsonl"}, home_ + "/follow");
        readWhileBusy();
        judgeFollower(follower);
        findRealDamage();
        fmt::print("{} runs: {} wrong, {} overtaken by the broker\nfindings: {}\n", runs_, wrong_, overtaken_, seen_);
        return !failed_ && wrong_ == 0 && overtaken_ <= runs_ / 2;
    }

private:
    bool hasTime() const { return std::chrono::steady_clock::now() < start_ + std::chrono::seconds(kPatienceSeconds); }

    void fail(const std::string& why)
    {
        fmt::print("FAILED: {}\n", why);
        failed_ = true;
    }

    void readWhileBusy()
    {
        const std::size_t logged = broker_.output().size();
        const auto count = [&](const char* work) { return occurrences(broker_.output().substr(logged), work); };
        const auto isRare = [&](const char* work) { return count(work) < 5; };
        const auto end = std::chrono::steady_clock::now() + 15s;
        for (std::size_t round = 0;
             std::chrono::steady_clock::now() < end || (!gui_.empty() && round < kViews.size()) ||
             (hasTime() && std::ranges::any_of(kBrokerWork, isRare));
             ++round) {
            const std::string partition = logDir_ + kPartitions[round % kPartitions.size()];
            for (const std::string& path : {logDir_, partition}) {
                for (const char* const depth : {"glance", "walk", "decode"}) {
                    read({cli_, "check", path, "--depth", depth, "--verbose", "--json"});
                }
                for (const char* const command : {"preview", "monitor", "info"}) {
                    read({cli_, command, path});
                }
            }
            read({cli_, "records", partition});
            read({cli_, "stats", partition});
            read({cli_, "report", round % 3 == 0 ? logDir_ : partition, "-o", fmt::format("{}/{}.json", home_, round)});
            if (!gui_.empty() && round < kViews.size()) {
                read({gui_, round == 0 ? logDir_ : partition, "--view", kViews[round], "--screenshot",
                      home_ + "/view.png"});
            }
        }
        for (const char* const work : kBrokerWork) {
            fmt::print("{} times: {}\n", count(work), work);
            if (isRare(work)) {
                fail("the broker was not busy enough");
            }
        }
    }

    std::pair<int, std::string> run(const Command& command)
    {
        test::Child child(command, home_ + "/output");
        child.wait(kPatienceSeconds);
        const std::string output = test::asText(test::readFile(home_ + "/output"));
        if (child.exitCode() < 0 || child.exitCode() > 4) {
            fail(fmt::format("{} crashed or hung: {}", command, output));
        }
        return {child.exitCode(), output};
    }

    void read(const Command& command)
    {
        const auto [exitCode, output] = run(command);
        ++runs_;
        if (exitCode != 0 && occurrences(output, "before it was read; try again") > 0) {
            ++overtaken_;
            return;
        }
        const bool wroteReport = command[1] == "report" && std::filesystem::exists(command.back());
        const std::string problems = problemsIn(
            Json::parse(wroteReport ? test::asText(test::readFile(command.back())) : output, nullptr, false));
        if (exitCode != 0 || !problems.empty()) {
            ++wrong_;
            fmt::print("wrong: {} exits with {}\n{}\n", command, exitCode,
                       problems.empty() ? output.substr(0, 600) : problems);
        }
    }

    std::string problemsIn(const Json& json)
    {
        if (json.contains("id") && json.contains("severity") && json.contains("evidence")) {
            const auto id = json["id"].get<std::string>();
            ++seen_[id];
            return json["severity"] == "info" ? ""
                                              : fmt::format("  {} in {}: {}\n", id, json.value("dir", Json()).dump(),
                                                            json.value("sentence", ""));
        }
        std::string problems;
        if (json.is_structured()) {
            for (const Json& child : json) {
                problems += problemsIn(child);
            }
        }
        return problems;
    }

    /// Nothing is removed from its partition, so it must print each offset once.
    void judgeFollower(test::Child& follower)
    {
        const bool ran = follower.runs();
        follower.signal(SIGINT);
        follower.wait(kPatienceSeconds);
        std::int64_t next = 0;
        std::ifstream lines(home_ + "/follow");
        for (std::string line; std::getline(lines, line);) {
            const Json event = Json::parse(line, nullptr, false);
            if (event.contains("baseOffset") && event["baseOffset"] == next) {
                next = event["lastOffset"].get<std::int64_t>() + 1;
            } else if (event.contains("event") && event["event"] != "roll") {
                return fail("follow printed " + line);
            }
        }
        if (!ran || next == 0) {
            fail("follow ended early or printed no batch");
        }
    }

    void findRealDamage()
    {
        std::fstream(logDir_ + "/kept-0/00000000000000000000.log").seekp(70) << "XX";
        const auto [exitCode, output] = run({cli_, "check", logDir_ + "/kept-0", "--json"});
        if (exitCode == 0 || occurrences(output, "batch-crc-mismatch") == 0) {
            fail("a corrupt closed segment was not reported: " + output);
        }
    }

    const QTemporaryDir temporary_;
    const std::string home_ = temporary_.path().toStdString();
    const std::string cli_;
    const std::string gui_;
    test::LivingBroker broker_;
    const std::string logDir_ = broker_.cleanDir();
    const std::chrono::steady_clock::time_point start_ = std::chrono::steady_clock::now();
    std::map<std::string, int> seen_;
    int runs_ = 0;
    int wrong_ = 0;
    int overtaken_ = 0;
    bool failed_ = false;
};

} // namespace

int main(int argc, char** argv)
try {
    if (argc < 3 || !core::parseRelease(argv[1]) || std::getenv("KAFKA_DIST") == nullptr) {
        std::fputs("usage: KAFKA_DIST=DIR seglens_living_busy RELEASE SEGLENS [SEGLENS_GUI]\n", stderr);
        return 2;
    }
    return BusyTest(argv[1], argv[2], argc > 3 ? argv[3] : "").passes() ? 0 : 1;
} catch (const std::exception& failure) {
    std::fputs(failure.what(), stderr);
    return 1;
}
