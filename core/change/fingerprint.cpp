#include "core/change/fingerprint.h"

#include <algorithm>
#include <cerrno>
#include <vector>

#include "core/base/escape.h"
#include "core/io/path_status.h"
#include "core/io/system.h"

namespace core {

namespace {

constexpr std::size_t kHashBlockBytes = std::size_t{1} << 18;
constexpr std::uint64_t kHashPieceBytes = std::uint64_t{16} << 20;

} // namespace

Fingerprint fingerprintOf(const FileContent& content)
{
    RunningFingerprint measuring;
    for (std::uint64_t at = 0; at < content.size(); at += kHashPieceBytes) {
        measuring.add(content.bytes(at, kHashPieceBytes));
        content.giveBack(at, at + kHashPieceBytes);
    }
    return measuring.result();
}

Result<std::optional<Fingerprint>> fingerprintOfFile(const std::string& path, const FilePart& part,
                                                     const RunContext& context)
{
    if (!linkStatusOf(path) && (errno == ENOENT || errno == ENOTDIR)) {
        return std::optional<Fingerprint>();
    }
    const OpenFile file = sys::open(path, sys::Open::Read);
    const std::optional<PathStatus> status = file ? statusOfOpen(file.fd()) : std::nullopt;
    if (!status) {
        return ioError("read", path, errno);
    }
    if (status->kind != PathKind::File) {
        return notRegularFile("read", path);
    }
    RunningFingerprint measuring;
    const std::uint64_t longest = std::max(status->size, part.zeros);
    std::vector<std::byte> block(std::clamp<std::uint64_t>(longest, 1, kHashBlockBytes));
    for (std::uint64_t done = 0; done < part.length;) {
        if (context.stopRequested()) {
            return makeError(Errc::Cancelled, TR("cancelled while reading files"));
        }
        const std::size_t wanted = std::min<std::uint64_t>(block.size(), part.length - done);
        const std::int64_t got = sys::readAt(file.fd(), std::span(block).first(wanted), part.from + done);
        if (got < 0) {
            Error error = ioError("read", path, errno);
            error.filePos = part.from + done;
            return error;
        }
        if (got == 0) {
            break;
        }
        measuring.add(Bytes(block).first(static_cast<std::size_t>(got)));
        done += static_cast<std::uint64_t>(got);
    }
    std::fill_n(block.begin(), std::min<std::uint64_t>(block.size(), part.zeros), std::byte{0});
    for (std::uint64_t left = part.zeros; left > 0;) {
        const std::size_t length = std::min<std::uint64_t>(block.size(), left);
        measuring.add(Bytes(block).first(length));
        left -= length;
    }
    return std::optional(measuring.result());
}

} // namespace core
