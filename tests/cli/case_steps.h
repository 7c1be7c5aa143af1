#pragma once
// A scratch working directory with its own backup folder, in which printed steps are run as they are.

#include <QRegularExpression>
#include <QTemporaryDir>
#include <QtGlobal>

#include <filesystem>
#include <set>
#include <sstream>

#include "tests/cli/scratch_copy.h"

namespace test {

/// Copies these partitions of the log dirs in `cluster`, with their root files and metadata logs.
inline void copyNodes(const std::string& cluster, const std::filesystem::path& to,
                      const std::set<std::string>& partitions)
{
    namespace fs = std::filesystem;
    for (const auto& node : fs::directory_iterator(cluster)) {
        if (!node.is_directory()) {
            continue;
        }
        const fs::path copy = to / node.path().filename();
        fs::create_directories(copy);
        for (const auto& entry : fs::directory_iterator(node)) {
            const std::string name = entry.path().filename();
            if (!entry.is_directory()) {
                fs::copy(entry.path(), copy / name);
            } else if (name == "__cluster_metadata-0" || partitions.contains(name)) {
                copyTree(entry.path(), copy / name);
            }
        }
    }
}

class StepBench {
public:
    StepBench()
    {
        std::filesystem::current_path(temporary_.path().toStdString());
        qputenv("XDG_STATE_HOME", (std::filesystem::current_path() / "state").c_str());
    }
    StepBench(const StepBench&) = delete;
    StepBench& operator=(const StepBench&) = delete;
    ~StepBench() { std::filesystem::current_path(home_); }

    /// No word of `line` may contain a blank.
    static CliRun run(const std::string& line)
    {
        std::istringstream stream(line);
        return runCli({std::istream_iterator<std::string>(stream), {}});
    }

    /// The incidents that are worse than a note.
    static std::vector<Json> problems(const std::string& paths)
    {
        std::vector<Json> incidents = run("check --json " + paths).json().at("incidents");
        std::erase_if(incidents, [](const Json& each) { return each.at("severity") == "info"; });
        return incidents;
    }

    /// Runs the commands of an incident up to the first that fails, and returns that with its output.
    static std::string follow(const Json& incident)
    {
        const std::string own = "seglens ";
        for (const Json& step : incident.at("steps")) {
            const std::string command = step.at("command").is_string() ? step.at("command").get<std::string>() : "";
            if (command.starts_with("seglens preview LOG_DIR")) { // the partition has no log directory here
                continue;
            }
            if (mentions(step.value("text", ""), "If there is one, pass it as COPY")) { // there is none
                continue;
            }
            if (command.starts_with("seglens records")) { // an export needs a shell, and changes nothing
                continue;
            }
            const bool onlyReads = command.starts_with("seglens check") || command.starts_with("seglens preview");
            const char* const yes = onlyReads ? "" : " --yes";
            const CliRun done = command.starts_with(own) ? run(command.substr(own.size()).append(yes))
                                                         : CliRun{std::system(command.c_str()), {}, {}};
            if (done.exitCode != 0) {
                return std::string(command).append("\n").append(done.out).append(done.err);
            }
        }
        return {};
    }

    /// Runs the fetches and repairs as printed. The hosts of merged results, which are named host1 and so on, are all
    /// this one. Returns the commands that fail.
    static std::string followRepairs(const Json& steps)
    {
        std::string failures;
        for (const Json& step : steps) {
            QString command = QString::fromStdString(step.at("command").is_null() ? "" : step.at("command"));
            if ((step.at("kind") == "fetch" || step.at("kind") == "repair") && !command.endsWith(u" COPY")) {
                const QStringList links =
                    command.startsWith(u"seglens ") ? command.split(QStringLiteral(" && ")) : QStringList{command};
                for (QString link : links) {
                    link.replace(QRegularExpression(QStringLiteral("^ssh \\S+ ")), QStringLiteral("sh -c "));
                    failures += follow({{"steps", Json::array({{{"command", link.toStdString()}}})}});
                }
            }
        }
        return failures;
    }

private:
    std::filesystem::path home_ = std::filesystem::current_path();
    QTemporaryDir temporary_;
};

} // namespace test
