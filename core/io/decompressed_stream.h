#pragma once
// The content of a compressed file, as the input of an archive reader. libarchive alone would miss corruption: it
// ignores the CRC of gzip, and stops at the end of a tar, before the checksum of any codec. It also rejects
// the large windows of zstd --long.

#include <archive.h>
#include <array>
#include <isa-l/igzip_lib.h>
#include <memory>
#include <optional>
#include <string>
#include <zstd.h>

#include "core/io/archive_source.h"

namespace core {

struct FreeReader {
    void operator()(archive* reader) const { archive_read_free(reader); }
};
using ArchiveHandle = std::unique_ptr<archive, FreeReader>;

/// A reader without formats, and with every supported codec except gzip and zstd.
ArchiveHandle newArchiveHandle();

class DecompressedStream {
public:
    /// Fails after `maxBytes`.
    DecompressedStream(ArchiveSource& source, const RunContext& context, std::uint64_t maxBytes);
    DecompressedStream(const DecompressedStream&) = delete;
    DecompressedStream& operator=(const DecompressedStream&) = delete;

    int openIn(archive* reader);
    /// The next block; nothing at the end and after a failure.
    Bytes next();
    /// The block that next() will return.
    Bytes peek();
    /// Reads the rest, so that the checksums are verified.
    void drain();

    /// Why the stream ended early; empty if it did not.
    const std::string& failure() const { return failure_; }
    bool overLimit() const { return bytes_ > maxBytes_; }
    la_int64_t compressedPosition() const { return archive_filter_bytes(raw_.get(), -1); }

private:
    Bytes nextRaw();
    Bytes nextDecoded();
    Bytes nextInflated();
    void beginGzipMember();
    int inflateInput();
    Bytes nextUnzstd();
    void keepFailure();

    const RunContext& context_;
    std::uint64_t maxBytes_;
    std::uint64_t bytes_ = 0;
    ArchiveHandle raw_ = newArchiveHandle();
    using Buffer = std::array<std::byte, std::size_t{256} << 10>;
    std::unique_ptr<Buffer> inflated_ = std::make_unique<Buffer>();
    Bytes input_ = {}; // read, but not yet decoded
    std::unique_ptr<inflate_state> gzip_ = std::make_unique<inflate_state>();
    std::optional<isal_gzip_header> gzipHeader_;                                           // while it is being read
    std::unique_ptr<ZSTD_DCtx, std::size_t (*)(ZSTD_DCtx*)> zstd_{nullptr, ZSTD_freeDCtx}; // null for gzip
    Bytes peeked_ = {};
    bool betweenMembers_ = false;
    bool ended_ = false;
    std::string failure_;
};

} // namespace core
