#include "tests/simulator/operator.h"

#include <algorithm>
#include <fcntl.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <fstream>
#include <nlohmann/json.hpp>
#include <regex>
#include <sstream>
#include <sys/wait.h>
#include <unistd.h>
#include <utility>

#include "app/cli/cli.h"

namespace sim {
namespace {

namespace fs = std::filesystem;
using Json = nlohmann::json;
using Words = std::vector<std::string>;

constexpr int kMostChecks = 5;

struct Failed : std::runtime_error {
    using std::runtime_error::runtime_error;
};

struct Output {
    int code = 0;
    std::string out = {};
    std::string err = {};
};

/// Splits at `&&`, and understands single quotes.
std::vector<Words> commandsOf(const std::string& line)
{
    std::vector<Words> commands(1);
    std::string word;
    bool quoted = false;
    for (const char c : line + ' ') {
        if (c == '\'') {
            quoted = !quoted;
        } else if (c != ' ' || quoted) {
            word += c;
        } else if (word == "&&") {
            commands.emplace_back();
            word.clear();
        } else if (!word.empty()) {
            commands.back().push_back(std::exchange(word, {}));
        }
    }
    return commands;
}

/// Puts back the quotes that commandsOf() has removed. Without them, a script would run without its arguments.
std::string shellLineOf(const Words& words)
{
    return fmt::format("'{}'", fmt::join(words, "' '"));
}

Output runInShell(const std::string& line)
{
    // The hosts are simulated. Another program, or a new step, must not reach real ones that have their names.
    static const std::regex reachesHost(R"((^|[\s'";&|(])(ssh|scp|rsync)['"]? )");
    if (std::regex_search(line, reachesHost)) {
        throw Failed("a step would reach another host: " + line);
    }

    Output output;
    FILE* pipe = ::popen(line.c_str(), "r");
    for (int c = 0; pipe != nullptr && (c = std::fgetc(pipe)) != EOF;) {
        output.out += static_cast<char>(c);
    }
    const int status = pipe == nullptr ? -1 : ::pclose(pipe);
    output.code = WIFEXITED(status) ? WEXITSTATUS(status) : -1;
    return output;
}

std::string textOf(const Json& object, const char* key)
{
    const auto found = object.find(key);
    return found != object.end() && found->is_string() ? found->get<std::string>() : std::string();
}

std::string lastNameOf(const std::string& path)
{
    return path.substr(path.rfind('/') + 1);
}

/// The operator is the brokers' user, has the program on the path, and keeps all journals in one place.
std::string asTypedHere(const std::string& command)
{
    static const std::regex ofHost(R"(sudo -u \S+ (env PATH=\S+ )?|/\S*/seglens/(?=seglens )| --backup [^ '"]+)");
    static const std::regex chain(R"(sh -c ['"](seglens .*)['"])");
    return std::regex_replace(std::regex_replace(command, ofHost, ""), chain, "$1");
}

bool startsBrokers(const Json& step)
{
    const std::string text = textOf(step, "text");
    const auto says = [&text](const char* words) { return text.find(words) != std::string::npos; };
    const bool hasCondition = says("only when") || says("only if") || says("if it is the only one");
    return !hasCondition && (text.starts_with("Start ") || says(", then start ") || says(", and start the "));
}

/// Whether the steps start a broker after their last repair without a check between. What a later check would add then
/// comes too late.
bool startsUnchecked(const Json& steps)
{
    bool checked = true;
    for (const Json& step : steps) {
        const std::string kind = step.value("kind", "");
        checked = kind == "check" || (checked && kind != "repair");
        if (!checked && startsBrokers(step) && !step.value("needsCluster", false)) {
            return true;
        }
    }
    return false;
}

/// The simulated brokers have no deleted segment open, so the steps that would rescue those are skipped, as they say.
Json withoutRescues(const Json& steps)
{
    static const std::regex skip(R"(If it finds nothing to rescue, skip the next (\d+) steps)");
    Json kept = Json::array();
    for (std::size_t i = 0; i < steps.size(); ++i) {
        const std::string text = textOf(steps[i], "text") + textOf(steps[i], "note");
        if (std::smatch match; std::regex_search(text, match, skip)) {
            i += std::stoul(match[1]);
        } else {
            kept.push_back(steps[i]);
        }
    }
    return kept;
}

/// Why a person could not follow the steps in their order; empty if they could.
std::string flawOf(const Json& steps)
{
    std::set<std::string> seen;
    bool held = false;
    bool started = false;
    for (const Json& step : steps) {
        const std::string kind = step.value("kind", "");
        if (kind == "stop") { // each turn has its own gate
            std::erase_if(seen,
                          [](const std::string& each) { return each.find("seglens repair") == std::string::npos; });
        }
        if (!seen.insert(textOf(step, "host") + textOf(step, "text") + textOf(step, "note") + textOf(step, "command"))
                 .second) {
            return "a step is printed twice: " + textOf(step, "text");
        }
        if (started && kind == "repair") {
            return "a repair follows the start of its broker: " + textOf(step, "text");
        }
        const bool starts = startsBrokers(step) && !step.value("needsCluster", false);
        if (starts && held) {
            return "a start follows a step that forbids it: " + textOf(step, "text");
        }
        // The preview refuses a start for as long as a hold stands.
        const std::string command = textOf(step, "command");
        const bool isGate =
            command.find("seglens preview") != std::string::npos || command.starts_with("seglens report --from");
        held = kind == "hold" || (held && !isGate);
        started = starts || (started && kind != "stop");
    }
    return {};
}

using Offsets = std::set<std::pair<std::string, std::int64_t>>; // with their partitions

std::int64_t numberIn(std::string digits)
{
    std::erase(digits, ',');
    return std::stoll(digits);
}

/// Those of "the records at offset 7 and offsets 20 to 39 of orders-0".
Offsets offsetsNamedIn(const std::string& loses)
{
    static const std::regex ofPartition(R"(the records at (.*?) of (\w+-\d+))");
    static const std::regex range(R"((\d+)(?: to (\d+))?)");
    Offsets offsets;
    for (std::sregex_iterator part(loses.begin(), loses.end(), ofPartition); part != std::sregex_iterator(); ++part) {
        for (std::sregex_iterator each((*part)[1].first, (*part)[1].second, range); each != std::sregex_iterator();
             ++each) {
            for (std::int64_t at = numberIn((*each)[1]); at <= numberIn((*each)[(*each)[2].matched ? 2 : 1]); ++at) {
                offsets.emplace((*part)[2], at);
            }
        }
    }
    return offsets;
}

/// A running broker's hold on its log dir.
class Lock {
public:
    explicit Lock(const fs::path& logDir)
        : file_(::open((logDir / ".lock").c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0644))
    {
        struct flock whole {};
        whole.l_type = F_WRLCK;
        if (::fcntl(file_, F_OFD_SETLK, &whole) != 0) { // unlike a process's lock, this one also shuts out its owner
            throw std::system_error(errno, std::generic_category(), logDir);
        }
    }
    Lock(const Lock&) = delete;
    Lock& operator=(const Lock&) = delete;
    ~Lock() { ::close(file_); }

private:
    int file_;
};

class Operator {
public:
    Operator(const Halted& cluster, std::string view, const Workplace& workplace)
        : cluster_(cluster)
        , view_(std::move(view))
        , workplace_(workplace)
        , case_(workplace.dir / "case")
    {
        fs::current_path(workplace.dir.parent_path());
        fs::remove_all(workplace.dir);
        replaceCase(cluster.files);
        fs::current_path(workplace.dir);
        ::setenv("XDG_STATE_HOME", (workplace.dir / "state").c_str(), 1);
        ::setenv("SEGLENS_CONTAINER", "no", 1);
    }

    Session work(const Mishap& mishap)
    {
        session_.sawAllHostsAtOnce = view_ == "files" || (view_ == "host" && cluster_.running.empty());
        try {
            if (cluster_.uncleanOn != 0) {
                writeSettings();
            }
            Json answer = check();
            // Without KRaft, nothing else says which log dirs a broker has.
            if (cluster_.metadata.mode == Mode::ZooKeeper &&
                answer.dump().find("add its server.properties") != std::string::npos) {
                writeSettings();
                answer = check();
            }
            session_.first = session_.reported = problemsOf(answer);
            notePermission(view_, answer);
            askForPermissionInOtherViews();
            noteHeadline(answer);
            noteAccounts(answer);
            if (view_ != "merged" && answer.contains("verdict")) {
                session_.listed.emplace().add(answer["verdict"].value("affected", Json::array()));
            }
            if (view_ == "merged" && mishap.kind != "none") {
                followDespite(mishap, answer);
                std::ranges::copy(problemsOf(answer = check()), std::back_inserter(session_.reported));
            }
            for (int checks = 1; !started_ && follow(answer); ++checks) {
                started_ = startsUnchecked(stepsOf(answer));
                if (checks == kMostChecks) {
                    throw Failed("the steps never end");
                }
                std::ranges::copy(problemsOf(answer = check()), std::back_inserter(session_.reported));
            }
            session_.after = problemsOf(answer);
            const std::string scope = answer.value("cluster", answer.value("verdict", Json())).dump();
            static const std::regex uncompared("not by content|were not compared with");
            session_.uncompared = session_.sawOneReplica || (view_ != "files" && std::regex_search(scope, uncompared));
            static const std::regex disputed(R"((\w+-\d+) lacks, and nothing shows whether those keys)");
            const std::string steps = stepsOf(answer).dump();
            for (std::sregex_iterator match(steps.begin(), steps.end(), disputed), end; match != end; ++match) {
                session_.heldForDisputedKeys.insert((*match)[1]);
            }
        } catch (const Failed& failure) {
            session_.after = session_.reported;
            note(failure);
        }
        session_.files = followed_.empty() ? cluster_.files : filesOfCase();
        try {
            undo();
        } catch (const Failed& failure) {
            note(failure);
        }
        return std::move(session_);
    }

private:
    void note(const Failed& failure)
    {
        session_.failure = session_.failure.empty() ? failure.what() : session_.failure;
    }

    void replaceCase(const Files& files)
    {
        locks_.clear();
        fs::remove_all(case_);
        writeTree(case_, files);
        for (const int broker : cluster_.running) {
            for (const std::string& logDir : logDirsOf(files, broker)) {
                locks_.emplace(broker, case_ / logDir);
            }
        }
    }

    void followDespite(const Mishap& mishap, Json answer)
    {
        if (mishap.kind == "ran") {
            replaceCase(mishap.earlierFiles);
            answer = check();
            replaceCase(cluster_.files);
        }
        mishap_ = mishap.kind;
        follow(answer);
        mishap_.clear();
    }

    /// All hosts are this one.
    void fetch(const std::string& command) const
    {
        static const std::regex overSsh(R"(^ssh \S+ )");
        static const std::regex target(R"(mkdir -p (\S+))");
        typeInShell("a fetch", "{ " + std::regex_replace(command, overSsh, "sh -c ") + "; }");

        std::smatch folder;
        if (!mishap_.starts_with("copy-") || !std::regex_search(command, folder, target)) {
            return;
        }
        Files copy = readTree(folder[1].str());
        for (const Partition& partition : cluster_.metadata.partitions) {
            const Words logs = pathsOf(copy, partition.dir() + "/", ".log");
            if (logs.empty()) {
                continue;
            }
            test::ByteVector& bytes = copy[logs[cluster_.ledger.size() % logs.size()]].bytes;
            const std::size_t size = bytes.size();
            bytes.resize(size / 2);
            if (mishap_ == "copy-damaged") {
                bytes.resize(size);
            }
        }
        writeTree(folder[1].str(), copy);
    }

    Brokers runningBrokers() const
    {
        Brokers running = cluster_.running;
        std::erase_if(running, [this](int broker) { return !locks_.contains(broker); });
        return running;
    }

    /// A broker that the steps have stopped has left the ISR, and has passed its partitions on.
    Metadata currentMetadata() const
    {
        Metadata metadata = cluster_.metadata;
        const Brokers running = runningBrokers();
        for (Partition& partition : metadata.partitions) {
            Brokers isr = partition.isr;
            std::erase_if(isr, [&running](int broker) { return !has(running, broker); });
            if (!isr.empty()) {
                partition.leader = has(isr, partition.leader) ? partition.leader : isr.front();
                partition.isr = isr;
            } else if (has(cluster_.running, partition.leader)) {
                partition.leader = -1;
            }
        }
        return metadata;
    }

    /// Returns the arguments of a printed check or preview, for the simulated time.
    Words argumentsOf(const std::string& command) const
    {
        static const std::regex savedDescribe("- < topics.txt");
        const Words printed = commandsOf(std::regex_replace(command, savedDescribe, "case/topics.txt")).front();
        Words words(printed.begin() + 1, std::ranges::find(printed, ">"));
        words.insert(words.end(), {"--threads", "1", "--now", std::to_string(cluster_.now)});
        return words;
    }

    /// Runs the command if it is a part of the proof for a start.
    void followProof(const Json& step)
    {
        std::string command = textOf(step, "command");
        if (command.find("LOG_DIR") != std::string::npos && !textOf(step, "host").empty()) {
            const Words logDirs = logDirPathsOf(textOf(step, "host").back() - '0');
            command = std::regex_replace(command, std::regex("LOG_DIR"), shellLineOf(logDirs));
        }

        static const std::regex pipesLeaders(R"(kafka-topics\S* .* --describe \| (seglens .*?) -( .*)?)");
        if (std::smatch match; std::regex_match(command, match, pipesLeaders)) {
            std::ofstream("leaders.txt") << describe(currentMetadata());
            command = match[1].str() + " leaders.txt" + match[2].str();
        }

        if (command.starts_with("seglens preview")) {
            passGate(argumentsOf(command));
        } else if (command.starts_with("seglens report --from") && !command.ends_with(" *.jsonl")) {
            if (commandsOf(command).front().back() != "*.start.jsonl" || resultsForStart_.empty()) {
                throw Failed("a step merges other results than the steps have written");
            }
            Words merge{"report", "--from"};
            std::ranges::move(std::exchange(resultsForStart_, {}), std::back_inserter(merge));
            passGate(merge);
        } else if (command.ends_with(".start.jsonl")) {
            resultsForStart_.push_back(commandsOf(command).front().back());
            std::ofstream(resultsForStart_.back()) << seglens(argumentsOf(command)).out;
        }
    }

    void passGate(Words arguments)
    {
        show(arguments);
        arguments.emplace_back("--json");
        noteGate(Json::parse(run(arguments)).at("startPermission"));
    }

    /// Notes the brokers, if all of them are allowed to start.
    void noteGate(const Json& permission)
    {
        PassedGate gate{{}, runningBrokers(), filesOfCase()};
        for (const Json& broker : permission.value("brokers", Json::array())) {
            if (broker["state"] != "safe") {
                return;
            }
            gate.safe.push_back(broker["nodeId"]);
        }
        session_.gates.push_back(std::move(gate));
    }

    /// Steps that know a host's settings keep their backups in a folder beside its log dirs.
    Files filesOfCase() const
    {
        Files files = readTree(case_);
        std::erase_if(files, [](const auto& file) { return file.first.starts_with("seglens/"); });
        return files;
    }

    Output seglens(const Words& arguments) const
    {
        if (!workplace_.program.empty()) {
            return runInShell(
                fmt::format("'{}' {} 2>/dev/null </dev/null", workplace_.program, shellLineOf(arguments)));
        }
        Output output;
        output.code = app::runCli(arguments, {.out = [&](std::string_view text) { return output.out += text, 0; },
                                              .err = [&](std::string_view text) { output.err += text; },
                                              .readLine = [] { return std::nullopt; },
                                              .changing = [](bool) {}});
        return output;
    }

    /// Exit code 1 means that problems remain. A check also answers if one of its folders is an empty disk.
    std::string run(const Words& arguments) const
    {
        const Output output = seglens(arguments);
        const auto says = [&output](const char* words) { return output.out.find(words) != std::string::npos; };
        const bool answers = output.code == 3 && says("contains no Kafka data") && says("\"verdict\"");
        if (output.code != 0 && output.code != 1 && !answers) {
            const Json error = Json::parse(output.out, nullptr, false);
            throw Failed(fmt::format("{} exits with {}: {}{}", arguments[0], output.code, output.err,
                                     error.contains("error") ? error["error"].dump() : ""));
        }
        return output.out;
    }

    void show(const Words& arguments) const
    {
        if (workplace_.verbose) {
            const Output output = seglens(arguments);
            fmt::print("$ seglens {}\n{}{}\n", fmt::join(arguments, " "), output.out, output.err);
        }
    }

    std::string identitySettingsOf(int broker) const
    {
        if (cluster_.metadata.mode == Mode::ZooKeeper) {
            return fmt::format("broker.id={}\nzookeeper.connect=127.0.0.1:2181\n", broker);
        }
        Words voters;
        for (const int voter : cluster_.brokers) {
            voters.push_back(fmt::format("{0}@kafka-{0}:9093", voter));
        }
        return fmt::format("node.id={}\nprocess.roles=broker,controller\ncontroller.quorum.voters={}\n", broker,
                           fmt::join(voters, ","));
    }

    void writeSettings()
    {
        for (const int broker : cluster_.brokers) {
            settings_[broker] = workplace_.dir / fmt::format("server-{}.properties", broker);
            std::ofstream(settings_[broker])
                << identitySettingsOf(broker) << fmt::format("log.dirs={}\n", fmt::join(logDirPathsOf(broker), ","))
                << (broker == cluster_.uncleanOn ? "unclean.leader.election.enable=true\n" : "");
        }
    }

    Words logDirPathsOf(int broker) const
    {
        Words paths;
        for (const std::string& logDir : logDirsOf(cluster_.files, broker)) {
            paths.push_back((case_ / logDir).parent_path());
        }
        return paths;
    }

    Words checkOf(Words paths, const Brokers& brokers) const
    {
        paths.insert(paths.begin(), "check");
        for (const int broker : settings_.empty() ? Brokers() : brokers) {
            paths.push_back(settings_.at(broker));
        }
        paths.insert(paths.end(), {"--threads", "1", "--now", std::to_string(cluster_.now)});
        return paths;
    }

    Words checkOfHost(int broker) const
    {
        Words paths = logDirPathsOf(broker);
        if (cluster_.files.contains("topics.txt")) {
            paths.push_back(case_ / "topics.txt");
        }
        return checkOf(paths, {broker});
    }

    Json check()
    {
        Words words = checkOf({"case"}, cluster_.brokers);
        if (view_ == "merged") {
            words = {"report", "--from"};
            for (const int broker : cluster_.brokers) {
                Words own = checkOfHost(broker);
                own.emplace_back("--jsonl");
                words.push_back(fmt::format("kafka-{}.jsonl", broker));
                std::ofstream(words.back()) << seglens(own).out;
            }
        } else if (view_ == "host" && !cluster_.running.empty()) {
            words = checkOfHost(6 - cluster_.running[0] - cluster_.running[1]);
            session_.sawOneReplica = seglens(words).out.find("Other replicas were not compared") != std::string::npos;
        }
        show(words);
        words.emplace_back("--json");
        // A host with an empty disk has nothing to check, and the error says so.
        if (words[1].starts_with('/') && std::ranges::none_of(words, hasSegments) && seglens(words).code == 3) {
            return {{"findings", {{{"id", "nothing to check"}, {"severity", "fatal"}}}}};
        }
        return Json::parse(run(words));
    }

    void notePermission(const std::string& view, const Json& answer)
    {
        Permission& permission = session_.permissions.emplace_back(Permission{view});
        for (const Json& broker : answer.value("startPermission", Json::object()).value("brokers", Json::array())) {
            if (broker["nodeId"].is_number() && broker["state"] != "unknown" &&
                !has(cluster_.running, broker["nodeId"])) {
                (broker["state"] == "safe" ? permission.safe : permission.unsafe).push_back(broker["nodeId"]);
            }
        }
    }

    void askForPermission(const std::string& view, Words words)
    {
        show(words);
        words.emplace_back("--json");
        notePermission(view, Json::parse(seglens(words).out));
    }

    /// What the collector packs on each host: a list of the files, the small ones, and the metadata log.
    void collectSmallFiles(const fs::path& folder) const
    {
        for (const int broker : cluster_.brokers) {
            Files sent;
            std::string list;
            for (const std::string& logDir : logDirsOf(cluster_.files, broker)) {
                for (const std::string& path : pathsOf(cluster_.files, logDir)) {
                    const File& file = cluster_.files.at(path);
                    const bool isDir = path.ends_with('/');
                    list += fmt::format("1 8 {} 1 999 999 {} Jan  1 00:00 /{}\n", isDir ? "drwxr-xr-x" : "-rw-r--r--",
                                        file.bytes.size(), isDir ? path.substr(0, path.size() - 1) : path);
                    if (!path.ends_with(".log") || path.find("__cluster_metadata") != std::string::npos) {
                        sent[path] = file;
                    }
                }
            }
            sent["files.txt"] = {bytesOf(list)};
            writeTree(folder / fmt::format("host-{}", broker), sent);
        }
    }

    void askForPermissionInOtherViews()
    {
        if (view_ != kWholeCase && workplace_.triesEveryView) {
            askForPermission(kWholeCase, checkOf({"case"}, cluster_.brokers));
        }

        // Each host alone is one view, and the small files of all are the last.
        const std::size_t hosts = cluster_.brokers.size();
        const auto isTried = [&](std::size_t view) {
            return workplace_.triesEveryView || cluster_.ledger.size() % (hosts + 1) == view;
        };
        for (std::size_t i = 0; i < hosts; ++i) {
            if (isTried(i) && !has(cluster_.running, cluster_.brokers[i])) {
                Words words = checkOfHost(cluster_.brokers[i]);
                words.front() = "preview";
                askForPermission("host", words);
            }
        }
        if (isTried(hosts)) {
            collectSmallFiles(workplace_.dir / "small");
            askForPermission("small files", checkOf({"small"}, cluster_.brokers));
        }
    }

    static bool hasSegments(const fs::path& dir)
    {
        return fs::is_directory(dir) &&
               std::any_of(fs::recursive_directory_iterator(dir), {},
                           [](const fs::directory_entry& entry) { return entry.path().extension() == ".log"; });
    }

    static std::vector<Problem> problemsOf(const Json& answer)
    {
        std::vector<Problem> problems;
        for (const Json& finding : answer.value("findings", Json::array())) {
            const std::string dir =
                textOf(finding, "lineOf").empty() ? textOf(finding, "dir") : textOf(finding, "lineOf");
            problems.push_back({finding["id"], finding["severity"], lastNameOf(dir), textOf(finding, "sentence")});
        }
        for (const Json& cause : answer.value("causes", Json::array())) {
            for (const Json& host : cause["hosts"]) {
                for (const std::string dir : host["dirs"].empty() ? Json::array({""}) : host["dirs"]) {
                    problems.push_back({cause["id"], cause["severity"], lastNameOf(dir), textOf(host, "sentence")});
                }
            }
        }
        // This note replaces the all-clear, because the files cannot tell a lost replica from one that was not sent.
        std::erase_if(problems, [](const Problem& problem) {
            return problem.severity == "info" && problem.id != "replica-not-here";
        });
        return problems;
    }

    /// Releases before 0.3 have steps only under each incident.
    static Json stepsOf(const Json& answer)
    {
        Json steps = answer.value("steps", Json::array());
        for (const Json& incident : answer.contains("steps")
                                        ? Json::array()
                                        : answer.value("incidents", answer.value("causes", Json::array()))) {
            if (steps.empty() && incident["severity"] != "info") {
                steps = incident["steps"];
            }
        }
        for (Json& step : steps) {
            if (step["command"].is_string()) {
                step["command"] = asTypedHere(step["command"]);
            }
        }
        return withoutRescues(steps);
    }

    /// Whether there was a command that had not been run before.
    bool follow(const Json& answer)
    {
        bool any = false;
        bool asksForFiles = false;
        std::set<std::string> earlier = followed_;
        if (const std::string flaw = flawOf(stepsOf(answer)); !flaw.empty()) {
            note(Failed(flaw));
        }
        for (const Json& step : stepsOf(answer)) {
            const std::string command = textOf(step, "command");
            if (step.value("kind", "") == "stop") {
                std::erase_if(locks_, [&](const auto& lock) {
                    return textOf(step, "text").find(std::to_string(lock.first)) != std::string::npos;
                });
            }
            for (const int broker : cluster_.brokers) {
                const std::string spared = fmt::format(
                    "Keep broker {} stopped, and start only the brokers that still have their data.", broker);
                if (textOf(step, "text").find(spared) != std::string::npos) {
                    session_.startsLast.push_back(broker);
                }
            }
            if (view_ == "merged" && command.find("seglens-collect") != std::string::npos) {
                asksForFiles = true;
                continue;
            }
            if (view_ == "merged") {
                followProof(step);
                any = followAdviceOfHost(step) || any;
            }
            if (command.empty() || command.starts_with("seglens check") || command.starts_with("seglens report") ||
                command.starts_with("seglens preview") || step.value("needsCluster", false) ||
                command.starts_with("find /proc/") ||
                textOf(step, "text").find("If there is one, pass it as COPY") != std::string::npos ||
                (command.starts_with("kafka-") && !command.starts_with("kafka-storage"))) {
                continue;
            }
            if (earlier.contains(command) && step.value("kind", "") != "repair" && step.value("kind", "") != "fetch") {
                continue;
            }
            if (!refused_.contains(command)) {
                any = followCommand(step) || any;
            }
        }
        if (asksForFiles) { // the next answer is about the files of all hosts
            view_ = kWholeCase;
            fs::remove_all(case_ / "seglens/fetched"); // the collector packs only the log dirs
        }
        return any || asksForFiles;
    }

    /// If the step leaves a problem to the check on a host, runs that check and the commands of that problem's advice.
    bool followAdviceOfHost(const Json& step)
    {
        static const std::regex defers(R"(follow its advice on ([a-z-]+)\.)");
        const std::string text = textOf(step, "text");
        std::smatch id;
        if (!std::regex_search(text, id, defers) || step.value("needsCluster", false)) {
            return false;
        }

        Words check = argumentsOf(textOf(step, "command"));
        check.emplace_back("--json");
        const Json answer = Json::parse(seglens(check).out);
        bool any = false;
        for (const Json& incident : answer.value("incidents", Json::array())) {
            if (answer.at("findings").at(incident.at("findings").at(0).get<std::size_t>()).at("id") != id.str(1)) {
                continue;
            }
            for (const Json& advice : stepsOf(incident)) {
                const std::string command = textOf(advice, "command");
                const bool asksCluster = command.starts_with("kafka-") && !command.starts_with("kafka-storage");
                const bool changesFiles = !command.empty() && !command.starts_with("seglens ") && !asksCluster &&
                                          !command.starts_with("find /proc/") && !advice.value("needsCluster", false);
                if (changesFiles && !followed_.contains(command)) {
                    any = followCommand(advice) || any;
                }
            }
        }
        return any;
    }

    /// Whether it may have changed what a check finds.
    bool followCommand(const Json& step)
    {
        const std::string command = textOf(step, "command");
        bool any = followed_.insert(command).second;
        const std::size_t announced = session_.announced.size();
        try {
            if (command.starts_with("ssh ")) {
                fetch(command);
                return any;
            }
            if (command.ends_with("/meta.properties")) {
                undoable_ = false;
                typeInShell("creating meta.properties", "{ " + command + "; }");
                return any;
            }
            if (command.starts_with("sh -c ")) { // it needs the shell's quoting
                undoable_ = false;
                return runInShell(command).code == 0 && any;
            }
            for (Words& words : commandsOf(command)) {
                if (words.back() == "COPY") {
                    words.back() = copyOfAnotherReplica(textOf(step, "text"), command);
                    any = tryCopy(words) || any;
                } else {
                    any = any || step.value("kind", "") != "fetch";
                    type(words, !textOf(step, "loses").empty());
                }
            }
            if (step.value("rehearsed", false)) {
                compareLosses(textOf(step, "loses"), std::span(session_.announced).subspan(announced));
            }
        } catch (const Failed& failure) {
            const bool isExcused = !mishap_.empty() && !std::string_view(failure.what()).starts_with("a step");
            if (!isExcused) {
                refused_.insert(command);
                note(failure);
            }
        }
        return any;
    }

    /// Of the partition that the step names, from its leader if that is another broker.
    std::string copyOfAnotherReplica(const std::string& text, const std::string& command)
    {
        for (const Partition& partition : cluster_.metadata.partitions) {
            Brokers sources = partition.replicas;
            sources.insert(sources.begin(), partition.leader);
            for (const int broker : text.find(partition.dir()) == std::string::npos ? Brokers() : sources) {
                const fs::path source = case_ / partition.logDir(broker) / partition.dir();
                if (command.find(fmt::format("kafka-{}", broker)) == std::string::npos && fs::exists(source)) {
                    const fs::path copy = fs::path(fmt::format("copy-{}", ++copies_)) / partition.dir();
                    fs::create_directories(copy);
                    fs::copy(source, copy);
                    return copy.parent_path();
                }
            }
        }
        return {};
    }

    /// The step can't know what the copy has. If that does not help, the refusal says what to do next.
    bool tryCopy(Words words)
    {
        words.emplace_back("--dry-run");
        const Output plan = seglens({words.begin() + 1, words.end()});
        show({words.begin() + 1, words.end()});
        words.pop_back();
        if (plan.code != 0 && plan.err.find("add --accept-loss") != std::string::npos) {
            words.emplace_back("--accept-loss");
        } else if (plan.code != 0) {
            return false;
        }
        type(words, true);
        return true;
    }

    static void typeInShell(const std::string& name, const std::string& line)
    {
        if (const Output output = runInShell(line + " 2>&1"); output.code != 0) {
            throw Failed(fmt::format("{} fails: {}", name, output.out));
        }
    }

    void type(Words words, bool saysLoss)
    {
        if (words[0] == "kafka-storage.sh") {
            formatEmptyDirs(words);
        } else if (words[0] != "seglens") {
            typeInShell(words[0], shellLineOf(words));
            undoable_ = undoable_ && (words[0] == "cp" || words[0] == "mkdir");
        } else if (const auto redirect = std::ranges::find(words, ">"); redirect != words.end()) {
            noteExport(run({words.begin() + 1, redirect}));
        } else if (std::ranges::count(Words{"repair", "rebuild", "salvage", "place", "recover", "truncate", "clean"},
                                      words[1]) > 0) {
            words.erase(words.begin());
            words.emplace_back("--dry-run");
            show(words);
            words.back() = "--yes";
            words.emplace_back("--json");
            const Json change = Json::parse(run(words));
            noteChange(change, saysLoss);
            if (change.contains("startPermission")) {
                noteGate(change["startPermission"]);
            }
        } else {
            run({words.begin() + 1, words.end()});
        }
    }

    void formatEmptyDirs(const Words& command)
    {
        for (const int broker : cluster_.brokers) {
            Words empty = logDirsOf(cluster_.files, broker);
            const std::size_t formatted = std::erase_if(
                empty, [this](const std::string& logDir) { return fs::exists(case_ / logDir / "meta.properties"); });
            if (formatted > 0 && !empty.empty() && std::ranges::count(command, "--ignore-formatted") == 0) {
                throw Failed("kafka-storage.sh fails: a log dir is already formatted");
            }
            Files files;
            for (const std::string& logDir : empty) {
                formatLogDir(files, logDir, broker, cluster_.metadata.mode, uuidOf(logDir == empty[0] ? 501 : 511),
                             cluster_.now);
                undoable_ = false;
            }
            writeTree(case_, files);
        }
    }

    void noteHeadline(const Json& answer)
    {
        static const std::regex lost(R"(^([\d,]+) records? of (\w+-\d+) (is|are) lost on all replicas\.$)");
        const Json incidents = answer.value("incidents", Json::array());
        const std::string title =
            incidents.empty() ? "" : textOf(incidents[0], incidents[0].contains("ifCrashed") ? "ifCrashed" : "title");
        if (std::smatch match; std::regex_search(title, match, lost)) {
            session_.headlined[match[2]] = numberIn(match[1]);
        }
    }

    void noteAccounts(const Json& answer)
    {
        for (const Json& account : answer.value("accounts", Json::array())) {
            for (const Json& range : account["ranges"]) {
                if (range["state"] == "tiered" && range.value("inferred", false)) {
                    continue; // it says that it has not seen the uploads
                }
                session_.accounted.push_back({textOf(account, "dir") + "/", range["state"], range["firstOffset"],
                                              range["lastOffset"].get<std::int64_t>() + 1, range.value("holes", 0) > 0,
                                              range.value("onOtherReplica", false)});
            }
        }
    }

    static void compareLosses(const std::string& loses, std::span<const Announcement> ofPlans)
    {
        constexpr std::int64_t kMostOffsets = 100'000; // a wild offset must not fill the memory
        Offsets planned;
        for (const Announcement& range : ofPlans) {
            for (std::int64_t at = range.from; range.gap && at < std::min(range.to, range.from + kMostOffsets); ++at) {
                planned.emplace(range.partition, at);
            }
        }
        const bool isTotal = loses.find(" partitions: ") != std::string::npos;
        const bool abridged =
            isTotal || loses.find(" more") != std::string::npos || std::ssize(planned) >= kMostOffsets;
        if (!abridged && planned != offsetsNamedIn(loses)) {
            throw Failed("a step names other offsets than its plan: " + loses);
        }
    }

    void noteExport(const std::string& lines)
    {
        std::istringstream in(lines);
        for (std::string line; std::getline(in, line);) {
            const Json record = Json::parse(line, nullptr, false);
            if (record.contains("timestamp") && record["timestamp"].is_number()) {
                session_.exported.insert(record["timestamp"].get<std::int64_t>());
            }
        }
    }

    void noteChange(const Json& answer, bool saysLoss)
    {
        const std::size_t before = session_.announced.size();
        for (const Json& plan : answer.value("plans", Json::array())) {
            for (const Json& lost : plan["lost"]) {
                const std::string dir =
                    textOf(lost, "dir").empty() ? textOf(plan, "partitionPath") : textOf(lost, "dir");
                if (lost["from"].is_number() && lost["to"].is_number() && lost["from"] < lost["to"]) {
                    session_.announced.push_back(
                        {lastNameOf(dir), lost["from"], lost["to"], lost.value("records", 0) == 0});
                }
            }
            for (const Json& each : plan.value("transactions", Json::array())) {
                session_.announced.push_back({lastNameOf(each["dir"]), each["firstOffset"],
                                              each["lastOffset"].get<std::int64_t>() + 1, false, true});
            }
        }
        if (session_.announced.size() > before && !saysLoss) {
            throw Failed("a step that names no loss has a plan that does");
        }
        if (!answer.value("changes", Json::array()).empty()) {
            journals_.push_back(answer["changes"]);
        }
    }

    void undo()
    {
        if (!undoable_ || journals_.empty()) {
            return;
        }
        std::ranges::reverse(journals_);
        for (const Json& changes : journals_) {
            // One undo reverts a change on all brokers, so a later one may find nothing left to do.
            for (auto change = changes.rbegin(); change != changes.rend(); ++change) {
                const Json journal = Json::parse(std::ifstream(textOf(*change, "journal")));
                const bool ofCopy = !textOf(journal["change"], "root").starts_with(case_.string());
                if (journal["change"]["state"] != "undone" && !ofCopy) {
                    run({"undo", textOf(*change, "journal"), "--yes"});
                }
            }
        }
        if (filesOfCase() != cluster_.files) {
            throw Failed("undo does not restore the files");
        }
    }

    const Halted& cluster_;
    std::string view_;
    const Workplace& workplace_;
    fs::path case_;
    std::multimap<int, Lock> locks_;
    std::set<std::string> followed_;
    std::set<std::string> refused_;
    std::vector<Json> journals_;          // of each command that changed something
    std::map<int, std::string> settings_; // the paths of server.properties, once a check has asked for them
    int copies_ = 0;
    bool started_ = false;
    bool undoable_ = true;
    std::string mishap_; // while it lasts
    Words resultsForStart_;
    Session session_;
};

} // namespace

Session operate(const Halted& cluster, const std::string& view, const Mishap& mishap, const Workplace& workplace)
{
    return Operator(cluster, view, workplace).work(mishap);
}

} // namespace sim
