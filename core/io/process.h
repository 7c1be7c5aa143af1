#pragma once
// The standard streams and signals of this process, for the main function of a program.

#include <cstddef>
#include <string_view>

namespace core::sys {

inline constexpr int kStandardInput = 0;
inline constexpr int kStandardOutput = 1;
inline constexpr int kStandardError = 2;

/// The next file that is opened would get the number of a closed standard stream, and with it our output. A directory
/// in its place fails every read and write, as the closed stream did. False if that is not possible.
bool occupyClosedStreams();
/// Writes the whole text. Returns 0, or the errno of what went wrong.
int print(int stream, std::string_view text);
bool isTerminal(int stream);
/// Whether the reader of the stream has gone, as `head` does.
bool isClosed(int stream);
/// 0 if it is no terminal.
std::size_t columnsOf(int stream);

/// A closed pipe or a file that gets too large then makes the write fail, instead of ending the process.
void ignoreWriteSignals();
/// Blocks or unblocks SIGINT, SIGTERM and SIGHUP, for this thread and those that it starts later. One that the process
/// ignores stays ignored.
void holdStopSignals(bool held);
/// Waits for one of these signals, which must be held.
bool waitForStopSignal();
/// From now on, the loss of the terminal is no signal to stop.
void ignoreHangUp();

/// Allows this process as many open files as the system lets it have, and returns that number.
std::size_t raiseOpenFileLimit();

/// For the calling thread and those that it starts, and for good. Only on Linux, where Qt's priorities have no effect.
void lowerThreadPriority();

/// As for the collector, a container with an init system counts as a host, and $SEGLENS_CONTAINER overrules the guess.
bool isInContainer();

} // namespace core::sys
