// Opens a given path according to what it is, and hands it on: a file or a pipe to an EvidenceReader, and a folder or
// an archive to the search (evidence_search.h). A pipe is looked for first, because it can only be read once. People
// pass one with `<(kubectl logs kafka-0)`.
//
// The EvidenceOrigin tells the reader how much to believe of a text:
//   GivenAsLog  a file or pipe given to `explain`. Any text is a log, even that of a client.
//   Named       a file or pipe given to `check` or the like, including standard input. Its content decides what it is.
//   Found       a file that the search meets in a folder or an archive. Its content decides too, also for `explain`.
//
// Only the functions for Named texts add to `evidence.paths`. That list tells these paths from the data among the
// arguments, so that a printed `seglens repair` can be given the same logs and settings again.

#include "core/case/read_evidence.h"

#include <algorithm>

#include "core/case/evidence_reader.h"
#include "core/case/evidence_search.h"
#include "core/case/log_messages/logged_paths.h"
#include "core/io/archive_reader.h"
#include "core/io/archive_signature.h"
#include "core/io/disk_file.h"
#include "core/io/path_status.h"
#include "core/io/syscalls.h"
#include "core/io/system.h"

namespace core {

namespace {

/// Reports name the source, and are passed on to others. So an absolute path is reduced to the file's name.
std::string sourceNameOf(const std::string& path)
{
    return path.starts_with('/') ? lastName(path) : path;
}

/// The result of searching a folder or an archive that was given as logs.
Status requireMoreLogsThan(std::size_t logsBefore, const CaseEvidence& evidence, const std::string& name)
{
    if (evidence.logs.size() == logsBefore) {
        return makeError(Errc::Unsupported, TR("%1 contains no server log"), {arg::path(name)});
    }
    return Done{};
}

/// The search keeps only logs that it recognises as a broker's. But the only file of an archive must be what the user
/// means, so it is treated as if it had been given itself. Returns false if the archive has other files too, or if the
/// file cannot be opened.
bool addOnlyFileAsLog(CaseEvidence& evidence, const ArchiveTree& archive, const RunContext& context)
{
    const std::vector<std::string> files = archive.files();
    if (files.size() != 1) {
        return false;
    }
    const Result<FileContent> content = archive.open(files.front());
    if (!content) {
        return false;
    }
    addEvidenceContent(evidence, content.value(), files.front(), EvidenceOrigin::GivenAsLog, context);
    return true;
}

Status addLogsOfArchive(CaseEvidence& evidence, const FileContent& content, const std::string& name,
                        EvidenceOrigin origin, const RunContext& context)
{
    ASSIGN_OR_RETURN(ArchiveTree read, readArchive(content, name, context));
    const auto archive = std::make_shared<const ArchiveTree>(std::move(read));

    // A named archive only gets here from a pipe, which cannot be read a second time as data.
    const auto isKafkaFile = [](const std::string& path) { return isKafkaFileName(lastName(path)); };
    if (origin == EvidenceOrigin::Named && std::ranges::any_of(archive->files(), isKafkaFile)) {
        evidence.unread.push_back(
            makeError(Errc::Unsupported,
                      TR("The Kafka data in the archive from the pipe %1 was not checked. Save the archive to a "
                         "file, or pass it on standard input with -"),
                      {arg::path(name)}));
    }

    const std::size_t logsBefore = evidence.logs.size();
    if (!addOnlyFileAsLog(evidence, *archive, context)) {
        // "" is the top of the archive, which is searched as a plain folder and not opened as a log dir.
        addEvidenceIn(evidence, *archiveDirectory(archive, "", /*hasRootFiles=*/false), context);
    }
    if (archive->damage()) {
        evidence.unread.push_back(*archive->damage());
    }
    return requireMoreLogsThan(logsBefore, evidence, name);
}

/// `content` is a text, which may be compressed, or else an archive of logs.
Status addLogsOfContent(CaseEvidence& evidence, const FileContent& content, const std::string& name,
                        EvidenceOrigin origin, const RunContext& context)
{
    if (addEvidenceContent(evidence, content, sourceNameOf(name), origin, context)) {
        return Done{};
    }
    if (archiveKind(content.bytes(0, kArchiveHeadBytes)) == ArchiveKind::None) {
        return notTextError(name);
    }
    return addLogsOfArchive(evidence, content, name, origin, context);
}

Status addPipe(CaseEvidence& evidence, int fd, const std::string& name, EvidenceOrigin origin,
               const RunContext& context)
{
    // Plain text goes to the reader as it arrives. What is compressed or an archive is returned whole instead.
    EvidenceReader reader(evidence, sourceNameOf(name), origin);
    ASSIGN_OR_RETURN(const FileContent packed, readPipedText(fd, name, context, reader.sink()));
    const bool isPacked = packed.size() > 0;
    if (isPacked) {
        return addLogsOfContent(evidence, packed, name, origin, context);
    }

    // finish() wants to know how the reading has ended. A read error has already been returned above.
    const bool isEvidence = reader.finish(/*read=*/Done{});
    if (!isEvidence) {
        return notTextError(name);
    }
    return Done{};
}

/// A named pipe without a writer reads as empty instead of blocking.
Status addNamedPipe(CaseEvidence& evidence, const std::string& path, EvidenceOrigin origin, const RunContext& context)
{
    const OpenFile pipe = sys::open(path, sys::Open::Read);
    if (!pipe) {
        return ioError("open", path, errno);
    }
    return addPipe(evidence, pipe.fd(), path, origin, context);
}

/// The file's time later helps `check` to tell whether the log precedes a repair. A pipe has no such time, and
/// `explain` sees no data that could have been repaired, so neither notes one.
bool addGivenFile(CaseEvidence& evidence, const std::string& path, const RunContext& context)
{
    const std::string source = sourceNameOf(path);
    const Result<FileContent> content = openDiskFile(path);
    if (!content || !addEvidenceContent(evidence, content.value(), source, EvidenceOrigin::Named, context)) {
        return false;
    }
    noteModifiedTime(evidence, source, path);
    return true;
}

} // namespace

bool addEvidenceFile(CaseEvidence& evidence, const std::string& path, const RunContext& context)
{
    // A segment or a meta.properties is data, whatever it contains.
    if (isKafkaFileName(lastName(path))) {
        return false;
    }

    // The path may still turn out to be data, so reading it is not shown as progress.
    const RunContext quiet = context.withoutProgress();
    const bool added = isOfKind(path, PathKind::Pipe)
                           ? static_cast<bool>(addNamedPipe(evidence, path, EvidenceOrigin::Named, quiet))
                           : addGivenFile(evidence, path, quiet);
    if (added) {
        evidence.paths.push_back(path);
    }
    return added;
}

Status addPipedEvidence(CaseEvidence& evidence, int fd, const RunContext& context)
{
    Status added = addPipe(evidence, fd, "stdin", EvidenceOrigin::Named, context.withoutProgress());
    if (added) {
        evidence.paths.emplace_back("-");
    } else if (added.error().code == Errc::Unsupported) {
        // Standard input may also be data, so the error names all that it could have been.
        return makeError(Errc::Unsupported,
                         TR("standard input (-) is not a supported archive, a server log or a settings file"));
    }
    return added;
}

Status addLogs(CaseEvidence& evidence, const std::string& path, const RunContext& context)
{
    if (isOfKind(path, PathKind::Pipe)) {
        return addNamedPipe(evidence, path, EvidenceOrigin::GivenAsLog, context);
    }

    if (isOfKind(path, PathKind::Directory)) {
        const std::size_t logsBefore = evidence.logs.size();
        addEvidenceIn(evidence, *diskDirectory(path, /*hasRootFiles=*/false), context);
        return requireMoreLogsThan(logsBefore, evidence, path);
    }

    ASSIGN_OR_RETURN(const FileContent content, openDiskFile(path));
    return addLogsOfContent(evidence, content, path, EvidenceOrigin::GivenAsLog, context);
}

Status addPipedLogs(CaseEvidence& evidence, int fd, const std::string& name, const RunContext& context)
{
    return addPipe(evidence, fd, name, EvidenceOrigin::GivenAsLog, context);
}

void addPastedText(CaseEvidence& evidence, std::string_view text)
{
    MessageScanner scanner(kPastedSource);
    scanner.feed(text);
    evidence.logs.push_back(scanner.finish());
    evidence.bytes += text.size();
}

} // namespace core
