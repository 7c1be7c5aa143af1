// The program `seglens`: wires the command line to the process.

#include <atomic>
#include <chrono>
#include <clocale>
#include <cstdio>
#include <cstdlib>
#include <new>
#include <optional>
#include <stop_token>
#include <system_error>
#include <thread>

#include "app/cli/cli.h"
#include "app/cli/session/cli_language.h"
#include "core/base/clock.h"
#include "core/base/escape.h"
#include "core/io/heap.h"
#include "core/io/process.h"
#include "core/io/read_counter.h"
#include "core/io/system.h"

namespace sys = core::sys;

namespace {

using namespace std::chrono_literals;

constexpr auto kMostPatience = 150ms; // between Ctrl-C and the end
constexpr auto kMostPatienceForAnswer = 3s;

std::optional<std::string> readLine()
{
    std::string line;
    for (char c = 0;;) {
        if (sys::read(sys::kStandardInput, std::as_writable_bytes(std::span(&c, 1))) <= 0) {
            return line.empty() ? std::nullopt : std::optional(line);
        }
        if (c == '\n') {
            return line;
        }
        line += c;
    }
}

/// Waits for Ctrl-C in a thread of its own: asks the work to stop, and ends the process when it takes too long, unless
/// files are being changed.
class Interrupts {
public:
    Interrupts()
    {
        sys::holdStopSignals(true);
        try {
            std::thread([this] {
                while (sys::waitForStopSignal()) {
                    interrupted();
                }
            }).detach();
        } catch (const std::system_error&) { // the system gives no more threads: signals end the process, as ever
            sys::holdStopSignals(false);
        }
    }

    std::stop_token token() const { return stop_.get_token(); }
    void changing(bool now) { changing_ = now; }
    void awaitAnswer() { awaitsAnswer_ = true; }

private:
    void interrupted()
    {
        stop_.request_stop();
        std::this_thread::sleep_for(awaitsAnswer_ ? kMostPatienceForAnswer : kMostPatience);
        if (!changing_) {
            std::_Exit(app::kExitInterrupted);
        }
    }

    std::stop_source stop_;
    std::atomic<bool> changing_ = false;
    std::atomic<bool> awaitsAnswer_ = false;
};

} // namespace

int main(int argc, char** argv)
{
    if (!sys::occupyClosedStreams()) {
        return app::kExitIo;
    }
    // Names in archives need a UTF-8 locale; nothing else here depends on one.
    if (std::setlocale(LC_CTYPE, "C.UTF-8") == nullptr) {
        std::setlocale(LC_CTYPE, "");
    }
    core::keepLargeBlocksOffTheHeap();
    sys::ignoreWriteSignals();
    static Interrupts interrupts; // its thread lives as long as the process

    app::CliStreams streams;
    streams.out = [](std::string_view text) { return sys::print(sys::kStandardOutput, text); };
    streams.err = [](std::string_view text) { sys::print(sys::kStandardError, text); };
    streams.readLine = readLine;
    streams.changing = [](bool now) { interrupts.changing(now); };
    streams.answersInterrupt = [] { interrupts.awaitAnswer(); };
    streams.outClosed = [] { return sys::isClosed(sys::kStandardOutput); };
    streams.in = sys::kStandardInput;
    streams.outIsTerminal = sys::isTerminal(sys::kStandardOutput);
    streams.columns = sys::columnsOf(sys::kStandardOutput);
    streams.errIsTerminal = sys::isTerminal(sys::kStandardError);
    streams.inIsTerminal = sys::isTerminal(sys::kStandardInput);
    const char* const noColour = std::getenv("NO_COLOR");
    streams.noColour = noColour != nullptr && noColour[0] != '\0';
    const char* const terminal = std::getenv("TERM");
    streams.dumbTerminal = terminal != nullptr && std::string_view(terminal) == "dumb";
    streams.chineseLocale = app::isChineseLocale([](const char* name) { return std::getenv(name); });
    streams.stop = interrupts.token();
    streams.todayMs = core::systemTime().value;
    std::optional<core::ReadCounter> reads;
    if (std::getenv("SEGLENS_COUNT_READS") != nullptr) {
        reads.emplace();
    }
    int exitCode = app::kExitIo;
    try {
        exitCode = app::runCli({argv + 1, argv + argc}, streams);
    } catch (const std::bad_alloc&) {
        streams.err("seglens: out of memory\n");
    }
    if (reads) {
        for (const auto& [path, bytes] : reads->take()) {
            streams.err("read " + std::to_string(bytes) + ' ' + core::escapeName(path) + '\n');
        }
    }
    std::_Exit(exitCode); // nothing is buffered, and the waiting thread must not outlive what it refers to
}
