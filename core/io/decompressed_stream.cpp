// raw_ is a libarchive reader that knows xz, bzip2 and lz4. If the input has one of those codecs, its blocks are passed
// on as they are. Otherwise they are still compressed, and are decoded here: by ISA-L if the first byte is that of
// gzip, and by zstd if it is not. A file may be several gzip members or zstd frames in a row; both are called members.

#include "core/io/decompressed_stream.h"

#include <algorithm>
#include <bit>
#include <new>
#include <utility>

namespace core {

constexpr std::byte kFirstGzipByte{0x1f};

ArchiveHandle newArchiveHandle()
{
    ArchiveHandle reader(archive_read_new());
    if (reader == nullptr) {
        throw std::bad_alloc();
    }
    // Named one by one: "all" would start other programs for some codecs.
    archive_read_support_filter_xz(reader.get());
    archive_read_support_filter_bzip2(reader.get());
    archive_read_support_filter_lz4(reader.get());
    return reader;
}

DecompressedStream::DecompressedStream(ArchiveSource& source, const RunContext& context, std::uint64_t maxBytes)
    : context_(context)
    , maxBytes_(maxBytes)
{
    archive_read_support_format_raw(raw_.get());
    archive_read_support_format_empty(raw_.get());
    archive_entry* entry = nullptr;
    const int code =
        source.openIn(raw_.get()) == ARCHIVE_OK ? archive_read_next_header(raw_.get(), &entry) : ARCHIVE_FATAL;
    ended_ = code == ARCHIVE_EOF; // the compressed file is empty
    if (code != ARCHIVE_OK && !ended_) {
        keepFailure();
    }
    beginGzipMember();
}

int DecompressedStream::openIn(archive* reader)
{
    const auto read = [](archive*, void* self, const void** block) -> la_ssize_t {
        auto& stream = *static_cast<DecompressedStream*>(self);
        const Bytes bytes = stream.next();
        *block = bytes.data();
        return bytes.empty() && !stream.failure_.empty() ? ARCHIVE_FATAL : std::ssize(bytes);
    };
    return archive_read_open(reader, this, nullptr, read, nullptr);
}

void DecompressedStream::drain()
{
    const bool intactSoFar = failure_.empty();
    while (!next().empty()) {
    }
    if (intactSoFar && failure_.ends_with("Unknown frame descriptor")) {
        failure_.clear(); // bsdtar pads the last zstd frame with zeros when it writes to a pipe
    }
}

Bytes DecompressedStream::peek()
{
    peeked_ = next();
    return peeked_;
}

Bytes DecompressedStream::next()
{
    if (!peeked_.empty()) {
        return std::exchange(peeked_, {});
    }
    if (context_.stopRequested() || overLimit()) {
        failure_ = "stopped";
    }
    if (ended_ || !failure_.empty()) {
        return {};
    }

    const bool libarchiveDecodes = archive_filter_code(raw_.get(), 0) != ARCHIVE_FILTER_NONE;
    const Bytes bytes = libarchiveDecodes ? nextRaw() : nextDecoded();
    bytes_ += bytes.size();
    ended_ = bytes.empty();
    return bytes;
}

Bytes DecompressedStream::nextRaw()
{
    const void* block = nullptr;
    std::size_t size = 0;
    la_int64_t offset = 0;
    const int code = archive_read_data_block(raw_.get(), &block, &size, &offset);
    if (code != ARCHIVE_OK && code != ARCHIVE_EOF) {
        keepFailure();
    }
    return code == ARCHIVE_OK ? Bytes(static_cast<const std::byte*>(block), size) : Bytes();
}

Bytes DecompressedStream::nextDecoded()
{
    if (bytes_ == 0) { // the first block tells the codec
        input_ = nextRaw();
        if (!input_.empty() && input_.front() != kFirstGzipByte) {
            zstd_.reset(ZSTD_createDCtx());
            if (zstd_ == nullptr) {
                throw std::bad_alloc();
            }
            // The window takes memory only as far as it is filled, and need not exceed what may be unpacked.
            // zstd accepts 27 bits by default, and --long can write up to 31.
            const int windowBits = std::clamp(static_cast<int>(std::bit_width(maxBytes_)), 27, 31);
            ZSTD_DCtx_setParameter(zstd_.get(), ZSTD_d_windowLogMax, windowBits);
        }
    }
    return zstd_ != nullptr ? nextUnzstd() : nextInflated();
}

Bytes DecompressedStream::nextUnzstd()
{
    ZSTD_outBuffer out = {inflated_->data(), inflated_->size(), 0};
    while (out.pos == 0 && failure_.empty() && !context_.stopRequested()) {
        input_ = input_.empty() ? nextRaw() : input_;
        if (!failure_.empty() || (betweenMembers_ && input_.empty())) {
            break;
        }

        ZSTD_inBuffer in = {input_.data(), input_.size(), 0};
        const std::size_t code = ZSTD_decompressStream(zstd_.get(), &out, &in);
        input_ = input_.subspan(in.pos);
        betweenMembers_ = code == 0;
        if (ZSTD_isError(code) != 0) {
            failure_ = ZSTD_getErrorName(code);
        } else if (in.size == 0 && out.pos == 0 && !betweenMembers_) {
            failure_ = "truncated zstd input";
        }
    }
    return Bytes(*inflated_).first(out.pos);
}

void DecompressedStream::beginGzipMember()
{
    isal_inflate_reset(gzip_.get());
    gzip_->crc_flag = ISAL_GZIP_NO_HDR_VER; // isal_inflate() loses its place in a header that comes in pieces
    gzipHeader_ = isal_gzip_header{};
    betweenMembers_ = false;
}

int DecompressedStream::inflateInput()
{
    // The library's pointer is not const, but it only reads.
    gzip_->next_in = const_cast<std::uint8_t*>(reinterpret_cast<const std::uint8_t*>(input_.data()));
    gzip_->avail_in = static_cast<std::uint32_t>(input_.size());
    int code = gzipHeader_ ? isal_read_gzip_header(gzip_.get(), &*gzipHeader_) : ISAL_DECOMP_OK;
    if (code == ISAL_DECOMP_OK) {
        gzipHeader_.reset();
        code = isal_inflate(gzip_.get());
    }
    input_ = input_.last(gzip_->avail_in);
    return code;
}

Bytes DecompressedStream::nextInflated()
{
    gzip_->next_out = reinterpret_cast<std::uint8_t*>(inflated_->data());
    gzip_->avail_out = static_cast<std::uint32_t>(inflated_->size());
    while (gzip_->avail_out == inflated_->size() && failure_.empty()) {
        input_ = input_.empty() ? nextRaw() : input_;
        const bool inputEnded = input_.empty();
        if (!failure_.empty() || (betweenMembers_ && (inputEnded || input_.front() != kFirstGzipByte))) {
            break; // like gzip, ignore padding after the last member
        }
        if (betweenMembers_) {
            beginGzipMember();
        }

        const int code = inflateInput();
        betweenMembers_ = gzip_->block_state == ISAL_BLOCK_FINISH;
        if (code < 0) {
            failure_ = code == ISAL_INCORRECT_CHECKSUM ? "wrong gzip checksum or length" : "invalid gzip data";
        } else if (inputEnded && !betweenMembers_ && gzip_->avail_out == inflated_->size()) {
            failure_ = "truncated gzip input";
        }
    }
    return Bytes(*inflated_).first(inflated_->size() - gzip_->avail_out);
}

void DecompressedStream::keepFailure()
{
    const char* const reason = archive_error_string(raw_.get());
    failure_ = reason != nullptr ? reason : "invalid compressed data";
}

} // namespace core
