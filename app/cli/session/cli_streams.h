#pragma once
// The standard streams of a command, and its exit codes.

#include <cstdint>
#include <functional>
#include <optional>
#include <stop_token>
#include <string>
#include <string_view>

namespace app {

struct CliStreams {
    /// Writes all of the text to standard output: 0, or the errno of what went wrong.
    std::function<int(std::string_view)> out;
    std::function<void(std::string_view)> err;
    /// The next line of standard input, without its end; nothing when there is none.
    std::function<std::optional<std::string>()> readLine;
    /// True before files are changed, false after: meanwhile an interrupt waits for a safe moment.
    std::function<void(bool)> changing;
    /// Whether the reader of standard output has gone, for a command that has nothing to write for a long time.
    std::function<bool()> outClosed = [] { return false; };
    int in = -1; // descriptor of standard input, for the path "-"
    bool outIsTerminal = false;
    bool errIsTerminal = false;
    bool inIsTerminal = false;
    bool noColour = false;     // NO_COLOR is set
    bool dumbTerminal = false; // it knows no escape codes
    std::stop_token stop = {};
    std::size_t columns = 0; // of the terminal on standard output; 0: there is none
    bool chineseLocale = false; // see isChineseLocale()
    /// From now on the command answers an interrupt with what it knows, and gets a few seconds for that.
    std::function<void()> answersInterrupt = [] {};
    /// The time of a start that a preview predicts, in ms since 1970. The files' own time counts if it is later.
    std::int64_t todayMs = 0;
};

enum ExitCode : int {
    kExitDone = 0,
    kExitFindings = 1,
    kExitUsage = 2,
    kExitIo = 3,
    kExitRefused = 4,
    kExitInterrupted = 130
};

} // namespace app
