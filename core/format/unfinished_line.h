#pragma once
// The line that a change by Seglens adds to meta.properties while its files do not fit together:
//
//     version=Seglens repair unfinished. Run seglens resume JOURNAL. Do not delete this file
//
// An undo puts "undo" in the place of "resume".
//
// Of two equal keys Java takes the last. So a broker finds no valid version, quotes the line, and loads nothing from
// that log directory. core/change/unfinished_mark.h puts it there and removes it.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace core {

/// The command that ends the change.
enum class UnfinishedWork : std::uint8_t { Resume, Undo };

/// What is to be appended to `file`: the line, and before it whatever ends the last property.
std::string unfinishedLineAfter(std::string_view file, const std::string& journalPath, UnfinishedWork work);

/// The position of the word "resume" in the line, if it has that. kUndoForResume is as long, so it can overwrite it.
std::optional<std::uint64_t> positionOfResumeIn(std::string_view file);
inline constexpr std::string_view kUndoForResume = "undo  ";

/// The journal that the line in `file` names, escaped as by escapeName(). Nothing if there is no such line.
std::optional<std::string> journalInUnfinishedLine(std::string_view file);

std::string withoutUnfinishedLine(std::string_view file);

/// Whether `text` is no more than unfinishedLineAfter() gives. A crash may have cut it short or left zeros of it.
bool isOnlyUnfinishedLine(std::string_view text);

/// Whether a parsed property is that line.
bool isUnfinishedProperty(std::string_view key, std::string_view value);

} // namespace core
