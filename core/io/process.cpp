#include "core/io/process.h"

#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <fcntl.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/resource.h>
#include <unistd.h>

#include "core/io/path_status.h"

namespace core::sys {

namespace {

sigset_t stopSignals()
{
    sigset_t signals;
    sigemptyset(&signals);
    for (const int signal : {SIGINT, SIGTERM, SIGHUP}) {
        // Linux queues a blocked signal even if it is ignored, as SIGHUP is under nohup.
        struct sigaction inherited = {};
        if (::sigaction(signal, nullptr, &inherited) != 0 || inherited.sa_handler != SIG_IGN) {
            sigaddset(&signals, signal);
        }
    }
    return signals;
}

} // namespace

bool occupyClosedStreams()
{
    for (const int stream : {kStandardInput, kStandardOutput, kStandardError}) {
        // open() takes the lowest free number, which in this order is that of the closed stream.
        if (::fcntl(stream, F_GETFD) < 0 && ::open("/", O_RDONLY) < 0) {
            return false;
        }
    }
    return true;
}

int print(int stream, std::string_view text)
{
    while (!text.empty()) {
        const ssize_t written = ::write(stream, text.data(), text.size());
        if (written < 0 && errno != EINTR) {
            return errno;
        }
        text.remove_prefix(written < 0 ? 0 : static_cast<std::size_t>(written));
    }
    return 0;
}

bool isTerminal(int stream)
{
    return ::isatty(stream) != 0;
}

bool isClosed(int stream)
{
    pollfd output = {stream, 0, 0};
    return ::poll(&output, 1, 0) > 0 && (output.revents & (POLLERR | POLLHUP)) != 0;
}

std::size_t columnsOf(int stream)
{
    winsize size = {};
    return ::ioctl(stream, TIOCGWINSZ, &size) == 0 ? size.ws_col : 0;
}

void ignoreWriteSignals()
{
    std::signal(SIGPIPE, SIG_IGN);
    std::signal(SIGXFSZ, SIG_IGN);
}

void holdStopSignals(bool held)
{
    const sigset_t signals = stopSignals();
    ::pthread_sigmask(held ? SIG_BLOCK : SIG_UNBLOCK, &signals, nullptr);
}

bool waitForStopSignal()
{
    sigset_t signals = stopSignals();
    int signal = 0;
    while (::sigwait(&signals, &signal) == 0) {
        signals = stopSignals(); // ignoreHangUp() may have been called during the wait
        if (sigismember(&signals, signal) == 1) {
            return true;
        }
    }
    return false;
}

void ignoreHangUp()
{
    std::signal(SIGHUP, SIG_IGN);
}

std::size_t raiseOpenFileLimit()
{
    rlimit limit = {};
    ::getrlimit(RLIMIT_NOFILE, &limit);
    const rlimit raised = {limit.rlim_max, limit.rlim_max};
    return static_cast<std::size_t>(::setrlimit(RLIMIT_NOFILE, &raised) == 0 ? raised.rlim_cur : limit.rlim_cur);
}

void lowerThreadPriority()
{
#ifdef __linux__
    [[maybe_unused]] const int niceness = ::nice(5);
#endif
}

bool isInContainer()
{
    if (const char* const stated = std::getenv("SEGLENS_CONTAINER")) {
        return std::string_view(stated) == "yes";
    }
    constexpr std::uint64_t kInitialPidNamespace = 4026531836;
    const std::optional<PathStatus> processes = statusOf("/proc/self/ns/pid");
    return processes && processes->inode != kInitialPidNamespace && !statusOf("/run/systemd/system");
}

} // namespace core::sys
