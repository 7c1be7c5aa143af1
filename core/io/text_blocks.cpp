// Feeds long texts, such as server logs, to a parser. readTextBlocks() is for an opened file, and readPipedText() for a
// descriptor such as standard input. firstBytesOf() and continuesWithText() let a caller see what kind of input it has
// without consuming it. Blocks end anywhere, also in the middle of a line. A hole is a range of a sparse file without
// data, and the RunContext carries the stop request and takes the progress.

#include "core/io/text_blocks.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

#include "core/base/byte_cursor.h"
#include "core/io/archive_tree.h"
#include "core/io/decompressed_stream.h"
#include "core/io/syscalls.h"

namespace core {

namespace {

constexpr std::size_t kTextBlockBytes = std::size_t{256} << 10;
constexpr int kStopCheckMs = 100;

Error textReadingStopped()
{
    return {Errc::Cancelled, "reading was stopped"};
}

Status readCompressedText(const FileContent& content, const std::string& name, const RunContext& context,
                          const TextSink& sink)
{
    // Against decompression bombs: any text may expand to `ratioFrom` bytes, and beyond that only by `ratio`.
    const ArchiveLimits limits;
    const std::uint64_t maxBytes = std::max(limits.ratioFrom, content.size() * limits.ratio);
    ContentSource source(content);
    DecompressedStream stream(source, context, maxBytes);
    for (Bytes block = stream.next(); !block.empty(); block = stream.next()) {
        if (!sink(textOf(block))) {
            return Done{};
        }
    }
    if (context.stopRequested()) {
        return textReadingStopped();
    }
    if (stream.overLimit()) {
        return makeError(Errc::Unsupported, TR("cannot open %1: it expands to too many bytes (the limit is %2)"),
                         {arg::path(name), arg::count(static_cast<std::int64_t>(maxBytes))});
    }
    if (!stream.failure().empty()) {
        return makeError(Errc::Io, TR("%1 is truncated or corrupt (%2)"),
                         {arg::path(name), arg::path(stream.failure())});
    }
    return Done{};
}

/// Reads from a pipe without consuming the bytes, by having tee() copy them to another pipe. Only Linux can do that.
ssize_t peekAtPipe([[maybe_unused]] int fd, [[maybe_unused]] std::span<std::byte> head)
{
#ifdef __linux__
    if (std::array<int, 2> ends = {}; ::pipe2(ends.data(), O_CLOEXEC) == 0) {
        const OpenFile out(ends[0]);
        const OpenFile in(ends[1]);
        return ::tee(fd, in.fd(), head.size(), SPLICE_F_NONBLOCK) > 0 ? ::read(out.fd(), head.data(), head.size()) : 0;
    }
#endif
    return 0;
}

} // namespace

Status readTextBlocks(const FileContent& content, const std::string& name, const RunContext& context,
                      const TextSink& sink)
{
    if (archiveKind(content.bytes(0, kArchiveHeadBytes)) == ArchiveKind::Compressed) {
        return readCompressedText(content, name, context, sink);
    }
    for (std::uint64_t pos = 0; pos < content.size();
         pos = content.skipHole(std::min<std::uint64_t>(pos + kTextBlockBytes, content.size()))) {
        if (context.stopRequested()) {
            return textReadingStopped();
        }
        const Bytes block = content.bytes(pos, kTextBlockBytes);
        if (!sink(textOf(block))) {
            break;
        }
        // Releases the mapped pages that were read, which keeps the memory constant.
        content.giveBack(pos, pos + block.size());
        context.report(pos + block.size(), content.size());
    }
    return Done{};
}

std::string firstBytesOf(int fd, const RunContext& context)
{
    // Wait in short steps, so that a stop request is noticed.
    for (pollfd wanted{fd, POLLIN, 0}; ::poll(&wanted, 1, kStopCheckMs) == 0;) {
        if (context.stopRequested()) {
            return {};
        }
    }

    std::array<std::byte, kArchiveHeadBytes> head = {};
    ssize_t got = 0;
    if (const off_t at = ::lseek(fd, 0, SEEK_CUR); at >= 0) {
        got = ::pread(fd, head.data(), head.size(), at);
    } else {
        got = peekAtPipe(fd, head);
    }
    return std::string(textOf(Bytes(head).first(static_cast<std::size_t>(std::max<ssize_t>(got, 0)))));
}

bool continuesWithText(int fd, const RunContext& context)
{
    // kafka-topics.sh writes its first line in pieces. Without events, poll() returns early only if the writer is gone.
    constexpr int kMostWaitMs = 5'000;
    constexpr int kStepMs = 10;
    const auto isUndecided = [](const std::string& bytes) {
        return !bytes.empty() && bytes.size() < kArchiveHeadBytes &&
               bytes.find_first_of(std::string_view("\n\0", 2)) == std::string::npos;
    };
    std::string head = firstBytesOf(fd, context);
    bool mayGrow = ::lseek(fd, 0, SEEK_CUR) < 0;
    for (int waited = 0; mayGrow && isUndecided(head) && waited < kMostWaitMs; waited += kStepMs) {
        pollfd hangUp{fd, 0, 0};
        mayGrow = ::poll(&hangUp, 1, kStepMs) == 0 && !context.stopRequested();
        head = firstBytesOf(fd, context);
    }

    const Bytes start = std::as_bytes(std::span(head));
    // A whole line tells it from the first bytes of an archive, which may come alone.
    return std::ranges::count(start, std::byte{0}) == 0 && archiveKind(start) == ArchiveKind::None &&
           (start.size() == kArchiveHeadBytes || std::ranges::count(start, std::byte{'\n'}) > 0);
}

Result<FileContent> readPipedText(int fd, const std::string& name, const RunContext& context, const TextSink& sink)
{
    constexpr std::size_t kMaxPackedBytes = std::size_t{256} << 20;
    std::vector<std::byte> block(kTextBlockBytes);
    std::vector<std::byte> held; // all the input, unless its first bytes show that it is plain text
    bool plain = false;

    while (!context.stopRequested()) {
        // poll() ignores a negative descriptor and would time out for ever, so read() is left to report it.
        if (pollfd wanted{fd, POLLIN, 0}; fd >= 0 && ::poll(&wanted, 1, kStopCheckMs) == 0) {
            continue;
        }
        const ssize_t got = ::read(fd, block.data(), block.size());
        if (got < 0 && errno != EINTR && errno != EAGAIN) {
            return ioError("read", name, errno);
        }
        held.insert(held.end(), block.begin(), block.begin() + std::max<ssize_t>(got, 0));

        // Decide as soon as there are enough bytes for an archive's signature, or no more will come.
        if (!plain && (got == 0 || held.size() >= kArchiveHeadBytes)) {
            plain = archiveKind(Bytes(held).first(std::min(held.size(), kArchiveHeadBytes))) == ArchiveKind::None;
        }
        if (plain) {
            if (!sink(textOf(held))) {
                return FileContent();
            }
            held.clear();
        }

        if (got == 0) {
            return FileContent::ofMemory(std::move(held)); // empty if it was plain text
        }
        if (held.size() > kMaxPackedBytes) {
            return makeError(
                Errc::Unsupported,
                TR("%1 has over 256 MiB of compressed data: pass the file's path instead, or decompress it first"),
                {arg::path(name)});
        }
    }
    return textReadingStopped();
}

} // namespace core
