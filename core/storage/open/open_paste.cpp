// Lets the user open a batch that someone has pasted into a ticket or a chat. The text is recognised by its first
// lines, decoded to bytes, and presented as the only segment of a partition directory that exists in memory (LoneFile).
// The rest of the program then reads it like any other segment.
//
// Opened is the result of opening a path, and its `takenAs` tells the user how the input was understood. A Frame is
// what the size field at a position says: a whole batch, the exact end of the data, a cut, or an impossible size. A
// ReadFailure marks data as not checked, rather than as corrupt.

#include "core/storage/open/open_paste.h"

#include <algorithm>

#include "core/format/batch.h"
#include "core/format/file_name.h"
#include "core/io/text_blocks.h"
#include "core/storage/input/lone_file.h"
#include "core/storage/input/pasted_bytes.h"
#include "core/storage/open/open_copy.h"

namespace core {

namespace {

Error dumpInsteadOfFile(const std::string& path)
{
    return makeError(Errc::Unsupported,
                     TR("%1 is the output of kafka-dump-log, which does not contain the raw bytes. Ask "
                        "for the file itself; see seglens explain getting-the-files"),
                     {arg::path(path)});
}

Result<Opened> openPaste(std::string_view text, const std::string& folderPath, const DirEntry& file)
{
    const std::string path = joinPath(folderPath, file.name);
    std::vector<std::byte> bytes = pastedBytes(text);
    // The caller has recognised the first lines, but pastedBytes() returns nothing if it cannot decode the whole text.
    if (!beginsLikeBatch(bytes)) {
        return makeError(Errc::Unsupported,
                         TR("%1 starts like a batch in hex or base64, but it also contains other text or is larger "
                            "than 16 MiB. Keep only the encoded bytes, or ask for the file itself"),
                         {arg::path(path)});
    }

    // A paste often ends inside a batch. That is a failure to read it, and no corruption of the broker's file.
    std::uint64_t end = 0;
    for (Frame frame = frameAt(bytes, 0); frame.state == Frame::State::Whole; frame = frameAt(bytes, end)) {
        end += frame.size;
    }
    std::vector<ReadFailure> failures;
    // An impossible size is not the result of a cut, so it is left to the checks.
    if (const Frame::State last = frameAt(bytes, end).state;
        last != Frame::State::End && last != Frame::State::BadSize) {
        failures.push_back({path, makeError(Errc::Io,
                                            TR("%1 is cut off inside the batch at position %2, so its "
                                               "checksum cannot be verified. Ask for the file itself"),
                                            {arg::path(path), arg::byte(static_cast<std::int64_t>(end))})});
    }

    // The segment is named as in the file's name, or else after its first eight bytes, which are a base offset.
    const std::string embedded = embeddedKafkaName(file.name);
    const std::string name =
        embedded.ends_with(".log") ? embedded : segmentFileName(Offset{loadBe<std::int64_t>(bytes.data())}, ".log");
    const Text takenAs = sentence(
        TR("Reading %1 as %2 of segment data that was pasted as text. Checks that need other files are skipped."),
        {arg::path(file.name), arg::fileSize(bytes.size())});
    const auto view =
        std::make_shared<const LoneFile>(pastedFolder(folderPath, file, std::move(bytes)), file.name, name);
    return withFailures({.what = Opened::What::File,
                         .directory = view,
                         .partitionDir = view->partitionDir(),
                         .file = name,
                         .match = Opened::Match::Renamed,
                         .takenAs = takenAs},
                        "paste:" + path, std::move(failures));
}

} // namespace

std::optional<Result<Opened>> openPastedFile(const Directory& folder, const std::string& name)
{
    const Result<FileContent> content = folder.open(name);
    const std::string_view text = content ? textOf(content.value().bytes()) : std::string_view();
    if (isDumpText(text)) {
        return dumpInsteadOfFile(folder.displayPath(name));
    }
    if (!beginsLikePaste(text)) {
        return std::nullopt;
    }
    return openPaste(text, folder.displayPath(""), entryOrNone(folder, name).value_or(DirEntry{name}));
}

std::optional<Result<Opened>> openPastedStream(int fd, const std::string& name, const RunContext& context)
{
    const std::string head = firstBytesOf(fd, context);
    if (isDumpText(head)) {
        return dumpInsteadOfFile(name);
    }
    if (!beginsLikePaste(head)) {
        return std::nullopt;
    }
    std::string text;
    // Reading stops once the text exceeds the limit, and openPaste() then refuses it.
    const Result<FileContent> read = readPipedText(
        fd, name, context, [&text](std::string_view block) { return text.append(block).size() <= kMaxPastedBytes; });
    return read ? openPaste(text, "stdin", DirEntry{"paste"}) : read.error();
}

bool continuesWithPaste(int fd, const RunContext& context)
{
    return beginsLikePaste(firstBytesOf(fd, context));
}

} // namespace core
