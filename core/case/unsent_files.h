#pragma once
// Which files a broker has, or may have, although the copy at hand lacks them. Such a file is "not sent", and is
// neither damaged nor intact. These show it:
//   - A list of the broker's files (listed_files.h) has the file. Where a list applies, it alone decides.
//   - An archive has no file of that kind at all, as after `tar --exclude`. A folder may be the broker's own, where the
//     same means that the files were deleted, so this holds only for archives.
//   - An archive is cut off, and so may lack any file.
//   - tar has stored a false hard link in place of the file (ArchiveTree::falseLinks()).
//   - The collector could not read the file or its directory.
// core/diagnosis/offsets/partial_copy.h says which segments and offsets that concerns.

#include "core/case/case.h"

namespace core {

struct CollectedLogDir;

/// Sets `kindsNotInArchive` and `isCutOff` of the log dirs that are in archives.
void noteWhatArchivesLack(std::vector<CaseLogDir>& logDirs);

/// Whether a list of the broker's files applies to this log dir.
bool hasFileList(const Case& subject, std::size_t logDir);

/// Whether the files of this kind were left out of the partition dir `dir`. With an empty `dir`, it asks about any
/// partition of the log dir. For .log files, see isLogNotSent().
bool isKindNotSent(const Case& subject, std::size_t logDir, const std::string& dir, FileKind kind);

/// Whether the partition dir is here without its log: no file list tells more about it, and its archive has no
/// segments. The metadata log is only of use as a whole, so it also counts if it ends earlier than a list shows.
bool isLogNotSent(const Case& subject, std::size_t logDir, const std::string& dir);

/// Whether no log dir of the broker has this partition dir here, although the broker has it or may have it.
bool isPartitionDirNotSent(const Case& subject, const Broker& broker, const std::string& dir);
/// The partition dirs that the broker's file list shows and the copy lacks, without the metadata log.
std::set<std::string> unsentPartitionDirs(const Case& subject, const Broker& broker);

/// Whether the broker has a metadata log, or may have one, that was not sent.
bool isMetadataLogNotSent(const Case& subject, const Broker& broker);

/// The files of the partition dir `dir` for which the archive has only a false hard link; with an empty `dir`, the root
/// files.
std::vector<FileName> falselyLinkedFiles(const Case& subject, std::size_t logDir, const std::string& dir);

/// What the collector's archive says about this log dir; null if it came another way.
const CollectedLogDir* collectedLogDirOf(const Case& subject, std::size_t logDir);
/// Whether the collector could not read the partition dir, or a .log file in it.
bool isLogUncollected(const Case& subject, std::size_t logDir, const std::string& dir);

/// In any state, such as .deleted.
bool hasFileOfKind(const std::vector<DirEntry>& files, FileKind kind);
/// Whether a file with this name is a segment's .log file or can hold one, as .log.swap and .log.gz can.
bool mayHoldSegment(const DirEntry& file);

} // namespace core
