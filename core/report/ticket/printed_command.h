#pragma once
// How a shell command is set on a page.

#include <string>
#include <string_view>
#include <vector>

namespace core {

/// The characters that fit in a line of a step at full size.
inline constexpr std::size_t kCommandColumns = 94;

/// Wraps the command with backslashes between its words, so that it still runs when it is copied from paper or a PDF.
/// A path is never divided, and a command of several lines stays as it is.
std::string continuedCommand(std::string_view command, std::size_t columns = kCommandColumns);

struct CommandPiece {
    std::string_view text;
    bool isStressed = false;
};
/// Divides the command so that the options which decide about a loss can be set in bold.
std::vector<CommandPiece> piecesOfCommand(std::string_view command);

} // namespace core
