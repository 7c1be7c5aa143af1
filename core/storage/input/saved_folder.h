#pragma once
// Tells a partition directory from a folder in which someone has saved some of Kafka's files, by the names alone. In
// the first a file that is absent is missing, and in the second it was not sent.

#include "core/format/file_name.h"
#include "core/io/directory.h"

namespace core {

enum class FolderKind : std::uint8_t {
    Partition,
    RenamedPartition, // all files of its segments were renamed alike, as to upper case or to NAME.txt
    MaybePartition,   // the folder is checked as one, so that no loss is hidden, but a file in it on its own
    SavedFiles
};

/// For a folder that lies in no log dir.
FolderKind kindOfFolder(const std::vector<DirEntry>& entries, bool isNamedLikePartition);

/// What the name says, or else the name of Kafka's inside it.
FileName parseSavedName(const std::string& name);

/// Whether the name ends as those of gzip and the like do.
bool isNamedLikeCompressedFile(std::string_view name);

/// The names of the files of each segment, with the .log file first. Two downloads of one segment count as two.
std::vector<std::vector<std::string>> savedSegmentsIn(const std::vector<DirEntry>& entries);

} // namespace core
