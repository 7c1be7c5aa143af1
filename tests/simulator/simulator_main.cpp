// Tries the advice of `seglens check` on simulated broken clusters. See resources/docs/development/simulator.md.

#include <atomic>
#include <fmt/format.h>
#include <fstream>
#include <regex>
#include <sstream>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tests/simulator/audit.h"
#include "tests/simulator/faults.h"
#include "tests/simulator/start.h"

namespace sim {
namespace {

namespace fs = std::filesystem;

constexpr const char* kUsage =
    R"(seglens_simulator seeds FIRST COUNT [OPTION...]   try these seeds, and count the results
seglens_simulator seed N [OPTION...]             shrink a seed's script, print it, and show the commands with their output
seglens_simulator script FILE... [OPTION...]     try saved scripts; of a single one, show the commands too
seglens_simulator start DIR                      what each replica of the real KRaft nodes DIR/kafka-N holds after a start

--jobs N        processes for `seeds` (default: 1)
--program PATH  run this program for each command, instead of the command line inside the simulator
--dir DIR       where the files are written (default: below /dev/shm); the last case stays there
--open FILE     known violations, as `seeds` prints them; each must recur with its kind, and no other may occur
--shrink no     show the whole script of a `seed`
--views all     ask for the permission to start with the whole case, each host alone and the small files
--list yes      also list the recoverable seeds that were not fully recovered
)";

constexpr std::uint64_t kLeastRecoveredPercent = 98;

using Options = std::map<std::string, std::string>;

/// Shared by the processes of one run.
struct Tally {
    std::atomic<std::uint64_t> next;
    std::atomic<std::uint64_t> tried;
    std::atomic<std::uint64_t> violations;
    std::atomic<std::uint64_t> surprises; // against the list of open violations
    std::atomic<std::uint64_t> recoverable;
    std::atomic<std::uint64_t> recovered;
    std::atomic<std::uint64_t> safeStarts;
};

template <class T>
T& sharedMemory()
{
    return *new (::mmap(nullptr, sizeof(T), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0)) T();
}

void say(const std::string& line)
{
    fmt::print("{}\n", line);
    std::fflush(stdout);
}

/// The kind of each known violation, by seed, from lines such as "seed 7: a fetch fails (offset 13 of orders-0)".
std::map<std::uint64_t, std::string> violationsListedIn(const std::string& path)
{
    static const std::regex listed(R"(seed (\d+): (.+?) \(.*)");
    std::map<std::uint64_t, std::string> kinds;
    std::ifstream in(path);
    for (std::string line; std::getline(in, line);) {
        if (std::smatch match; std::regex_match(line, match, listed)) {
            kinds[std::stoull(match[1])] = match[2];
        }
    }
    return kinds;
}

/// The kind of violation in a first line such as "# Open: a fetch fails (why it does)". Empty for any other script.
std::string openViolationOf(const std::string& script)
{
    static const std::regex open(R"(# Open:? *(.*?)( \(.*)?)");
    const std::string firstLine = script.substr(0, script.find('\n'));
    std::smatch match;
    if (!std::regex_match(firstLine, match, open)) {
        return {};
    }
    return match[1].length() > 0 ? match[1].str() : "a violation whose kind it names";
}

/// Says how a result differs from the known violation `open`, which is empty if there is none. Empty if it does not.
std::string surpriseOf(const std::string& result, const std::string& open)
{
    if (result == open) {
        return {};
    }
    if (open.empty()) {
        return result;
    }
    return result.empty() ? "passes, so it is no longer open"
                          : fmt::format("is listed with \"{}\", but has \"{}\"", open, result);
}

int trySeeds(std::uint64_t first, std::uint64_t count, Workplace workplace, const Options& options)
{
    std::map<std::uint64_t, std::string> open = violationsListedIn(options.at("--open"));
    auto& tally = sharedMemory<Tally>();
    std::map<pid_t, const std::uint64_t*> workers; // with the seed that each is at
    for (int job = 0; job < std::stoi(options.at("--jobs")); ++job) {
        auto& seed = sharedMemory<std::uint64_t>();
        if (const pid_t child = ::fork(); child != 0) {
            workers[child] = &seed;
            continue;
        }
        workplace.dir += std::to_string(job);
        while ((seed = first + tally.next++) < first + count) {
            const Verdict verdict = simulate(scriptWithFaults(seed), workplace);
            ++tally.tried;
            tally.safeStarts += verdict.safeStarts;
            tally.recoverable += verdict.recoverable ? 1 : 0;
            tally.recovered += verdict.recovered ? 1 : 0;
            if (const std::string surprise = surpriseOf(verdict.violation, open[seed]); !surprise.empty()) {
                ++tally.surprises;
                if (!open[seed].empty()) {
                    say(fmt::format("Seed {} {}.", seed, surprise));
                }
            }
            if (!verdict.violation.empty()) {
                ++tally.violations;
                say(fmt::format("seed {}: {} ({})", seed, verdict.violation,
                                verdict.detail.substr(0, verdict.detail.find('\n'))));
            } else if (verdict.recoverable && !verdict.recovered && options.at("--list") == "yes") {
                say(fmt::format("seed {}: not recovered {}", seed, verdict.leftOpen));
            }
        }
        std::_Exit(0);
    }
    for (const auto& [child, seed] : workers) {
        if (int status = 0; ::waitpid(child, &status, 0) < 0 || status != 0) {
            say(fmt::format("seed {}: the process dies", *seed));
        }
    }
    say(fmt::format(
        "{} of {} seeds tried, {} with a violation. {} of {} recoverable cases were fully recovered ({:.2f} %).",
        tally.tried.load(), count, tally.violations.load(), tally.recovered.load(), tally.recoverable.load(),
        100.0 * static_cast<double>(tally.recovered) /
            static_cast<double>(std::max<std::uint64_t>(tally.recoverable, 1))));

    say(fmt::format("{} starts were called safe, and tried.", tally.safeStarts.load()));

    // Refusing every repair, or every start, would avoid all violations.
    const bool recoversEnough = tally.recovered * 100 >= tally.recoverable * kLeastRecoveredPercent;
    if (!recoversEnough) {
        say(fmt::format("At least {} % must be recovered.", kLeastRecoveredPercent));
    }
    return tally.tried == count && tally.surprises == 0 && recoversEnough && tally.safeStarts >= count / 2 ? 0 : 1;
}

std::string resultOf(const Verdict& verdict)
{
    return !verdict.violation.empty()                  ? verdict.violation
           : verdict.recoverable && !verdict.recovered ? "not recovered"
                                                       : "";
}

/// With the words of the detail, or shrinking would drift from one refusal of a command to another.
std::string kindOf(const Verdict& verdict)
{
    std::string kind = resultOf(verdict) + verdict.detail;
    std::erase_if(kind, [](char c) { return c >= '0' && c <= '9'; });
    return kind;
}

int showSeed(std::uint64_t seed, Workplace workplace, bool shrinks)
{
    Script script = scriptWithFaults(seed);
    const Verdict whole = simulate(script, workplace);
    const std::string result = resultOf(whole);
    if (shrinks && !result.empty()) {
        script = shrink(script,
                        [&](const Script& shorter) { return kindOf(simulate(shorter, workplace)) == kindOf(whole); });
    }
    say(textOf(script));
    workplace.verbose = true;
    const Verdict verdict = simulate(script, workplace);
    say(fmt::format("Result: {} {}", result.empty() ? "no violation" : result, verdict.detail));
    return verdict.violation.empty() ? 0 : 1;
}

int tryScripts(const std::vector<std::string>& paths, Workplace workplace)
{
    workplace.verbose = paths.size() == 1;
    int code = 0;
    for (const std::string& path : paths) {
        std::stringstream text;
        text << std::ifstream(path).rdbuf();
        const Verdict verdict = simulate(parseScript(text.str()), workplace);
        // A script in which a person has the last word says so in its first line.
        const bool mayStay = text.str().starts_with("# Not recoverable");
        const std::string result = mayStay ? verdict.violation : resultOf(verdict);
        const std::string surprise = surpriseOf(result, openViolationOf(text.str()));
        say(fmt::format("{}: {} {}", fs::path(path).filename().string(), surprise.empty() ? "passed" : surprise,
                        verdict.detail));
        code = surprise.empty() ? code : 1;
    }
    return code;
}

/// Where a consumer that reads from the log start stops before the leader's log end; -1 if it does not. A wrong index
/// entry only misleads a fetch that begins there.
std::int64_t stallOf(Log log, std::int64_t end)
{
    for (Segment& segment : log.segments) {
        segment.misleadsAt.reset();
    }
    const std::vector<BatchPtr> batches = log.batches();
    const bool servesMore = log.segments.back().isIndexAhead; // the bytes after the log end that it has found
    const std::int64_t last = servesMore ? end : batches.empty() ? log.start : batches.back()->last() + 1;
    const std::int64_t stall = consume(log).failsAt.value_or(last);
    return stall < end ? stall : -1;
}

/// One line for each replica under each possible leader, with the offsets that a consumer can read there.
int showStart(const fs::path& root)
{
    const Files files = readTree(root);
    const Metadata metadata = readMetadata(root, {1, 2, 3});
    for (const Partition& partition : metadata.partitions) {
        for (const int leader : possibleLeaders(files, metadata, partition, {})) {
            const std::vector<StartedReplica> replicas = start(files, metadata.mode, partition, leader);
            for (const StartedReplica& replica : replicas) {
                const Reading reading = consume(replica.log);
                std::vector<std::pair<std::int64_t, std::int64_t>> ranges;
                for (const ReadRecord& record : reading.records) {
                    if (record.fate == ReadRecord::Fate::Open) {
                        break; // the last stable offset
                    }
                    if (record.fate == ReadRecord::Fate::Delivered) {
                        if (ranges.empty() || ranges.back().second + 1 != record.offset) {
                            ranges.emplace_back(record.offset, 0);
                        }
                        ranges.back().second = record.offset;
                    }
                }
                std::string line =
                    fmt::format("{} leader={} broker={} state={} start={} end={} fails={} committed=", partition.dir(),
                                leader, replica.broker,
                                !replica.failure.empty() ? "failed"
                                : replica.inSync         ? "in-sync"
                                                         : "stuck",
                                replica.log.start, replica.log.end, stallOf(replica.log, replicas.front().log.end));
                for (const auto& [from, to] : ranges) {
                    line += fmt::format("{}-{},", from, to);
                }
                say(line);
            }
        }
    }
    return 0;
}

int run(const std::vector<std::string>& arguments)
{
    Options options{{"--jobs", "1"}, {"--program", ""},   {"--dir", ""},      {"--list", "no"},
                    {"--open", ""},  {"--shrink", "yes"}, {"--views", "some"}};
    std::vector<std::string> words;
    for (std::size_t i = 0; i < arguments.size(); ++i) {
        if (const auto option = options.find(arguments[i]); option != options.end()) {
            option->second = arguments.at(++i);
        } else {
            words.push_back(fs::exists(arguments[i]) && i > 0 ? fs::absolute(arguments[i]).string() : arguments[i]);
        }
    }
    const bool runsSteps = !words.empty() && words[0] != "start";
    if (runsSteps && ::geteuid() == 0) {
        throw std::runtime_error("The simulator runs the commands that Seglens prints, and does not do that as root. "
                                 "Start it as an ordinary user.");
    }

    const bool temporary = options["--dir"].empty();
    const fs::path memory = ::access("/dev/shm", W_OK) == 0 ? "/dev/shm" : fs::temp_directory_path();
    const fs::path home =
        temporary ? memory / fmt::format("seglens-simulator-{}", ::getpid()) : fs::absolute(options["--dir"]);
    const Workplace workplace{home / "work",
                              options["--program"].empty() ? "" : fs::absolute(options["--program"]).string(),
                              /*verbose=*/false, options["--views"] == "all"};
    fs::create_directories(home);
    int code = 2;
    if (words.size() == 3 && words[0] == "seeds") {
        code = trySeeds(std::stoull(words[1]), std::stoull(words[2]), workplace, options);
    } else if (words.size() == 2 && words[0] == "seed") {
        code = showSeed(std::stoull(words[1]), workplace, options["--shrink"] != "no");
    } else if (words.size() >= 2 && words[0] == "script") {
        code = tryScripts({words.begin() + 1, words.end()}, workplace);
    } else if (words.size() == 2 && words[0] == "start") {
        code = showStart(words[1]);
    } else {
        fmt::print(stderr, "{}", kUsage);
    }
    if (temporary) {
        fs::remove_all(home);
    }
    return code;
}

} // namespace
} // namespace sim

int main(int argc, char** argv)
try {
    return sim::run({argv + 1, argv + argc});
} catch (const std::exception& error) {
    std::fprintf(stderr, "%s\n", error.what());
    return 2;
}
