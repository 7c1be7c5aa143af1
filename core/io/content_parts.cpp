#include "core/io/content_parts.h"

#include <cstring>
#include <new>
#include <sys/mman.h>
#include <utility>

#include "core/base/hash.h"

namespace core {

namespace {

class PartBacking : public FileContent::Backing {
public:
    PartBacking(FileContent whole, std::uint64_t pos)
        : whole_(std::move(whole))
        , pos_(pos)
    {
    }
    void giveBack(std::uint64_t from, std::uint64_t to) const override { whole_.giveBack(pos_ + from, pos_ + to); }
    bool changed() const override { return whole_.changedWhileReading(); }
    std::uint64_t skipHole(std::uint64_t pos) const override { return whole_.skipHole(pos_ + pos) - pos_; }
    std::vector<ByteSpan> unreadableIn(ByteSpan span) const override
    {
        std::vector<ByteSpan> runs = whole_.unreadableIn({pos_ + span.from, pos_ + span.to});
        for (ByteSpan& run : runs) {
            run = {run.from - pos_, run.to - pos_};
        }
        return runs;
    }
    void expectScan() const override { whole_.expectScan(); }
    std::uint64_t source() const override
    {
        const std::uint64_t whole = whole_.source();
        return whole == 0 || pos_ == 0 ? whole : hashOf(whole, pos_);
    }

private:
    FileContent whole_;
    std::uint64_t pos_;
};

/// Bytes followed by zeros. The zeros are pages that nobody has touched, so they take no memory.
class ZeroTailBacking : public FileContent::Backing {
public:
    ZeroTailBacking(Bytes head, std::size_t size)
        : size_(size)
        , headBytes_(head.size())
        , start_(::mmap(nullptr, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0))
    {
        if (start_ == MAP_FAILED) {
            throw std::bad_alloc();
        }
        if (!head.empty()) {
            std::memcpy(start_, head.data(), head.size());
        }
    }
    ZeroTailBacking(const ZeroTailBacking&) = delete;
    ZeroTailBacking& operator=(const ZeroTailBacking&) = delete;
    ~ZeroTailBacking() override { ::munmap(start_, size_); }

    Bytes bytes() const { return {static_cast<const std::byte*>(start_), size_}; }
    std::uint64_t skipHole(std::uint64_t pos) const override { return pos < headBytes_ ? pos : size_; }

private:
    std::size_t size_;
    std::size_t headBytes_;
    void* start_;
};

} // namespace

FileContent partOf(FileContent whole, std::uint64_t pos, std::uint64_t length)
{
    const Bytes part = whole.bytes(pos, length);
    return FileContent(part, std::make_shared<const PartBacking>(std::move(whole), pos));
}

FileContent withZeroTail(Bytes head, std::uint64_t size)
{
    if (size == 0) {
        return {};
    }
    const auto backing = std::make_shared<const ZeroTailBacking>(head, static_cast<std::size_t>(size));
    return {backing->bytes(), backing};
}

} // namespace core
