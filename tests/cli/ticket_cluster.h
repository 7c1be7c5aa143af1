#pragma once
// The working directory has a copy of a cluster from tests/data/ticket, named `case`, with a folder for each host.

#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"

namespace test {

class TicketCluster : public StepBench {
public:
    /// Replaces the copy, and forgets the repairs of the one before.
    static void take(const std::string& name)
    {
        std::filesystem::remove_all("case");
        std::filesystem::remove_all("state");
        copyTree(fixture("ticket/" + name) + '/' + name, "case");
    }

    static CheckAnswer check(const std::string& paths = "case") { return CheckAnswer(run("check --json " + paths)); }

    static void removeFromHosts(const std::string& entry)
    {
        for (const std::filesystem::directory_entry& host : std::filesystem::directory_iterator("case")) {
            if (host.is_directory()) {
                std::filesystem::remove_all(host.path() / entry);
            }
        }
    }

    /// Runs the steps that change files with the shell's own tools. Returns the commands that fail.
    static std::string followShellCommands(const Json& steps)
    {
        Json ofShell = Json::array();
        for (const Json& step : steps) {
            const std::string command = step.at("command").is_string() ? step.at("command").get<std::string>() : "";
            if (!command.starts_with("kafka-") && !command.starts_with("seglens ")) {
                ofShell.push_back(step);
            }
        }
        return follow({{"steps", ofShell}});
    }

    /// The bytes of all .log files of the host's replica.
    static std::uintmax_t logBytes(const std::string& host, const std::string& partition)
    {
        std::uintmax_t bytes = 0;
        for (const auto& file : std::filesystem::recursive_directory_iterator("case/" + host)) {
            const bool wasMovedOut = mentions(file.path().string(), "-old.seglens.");
            if (!wasMovedOut && file.path().parent_path().filename() == partition &&
                file.path().extension() == ".log") {
                bytes += file.file_size();
            }
        }
        return bytes;
    }
};

} // namespace test
