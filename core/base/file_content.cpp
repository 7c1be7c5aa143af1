#include "core/base/file_content.h"

#include <algorithm>
#include <utility>

namespace core {

namespace {

class MemoryBacking : public FileContent::Backing {
public:
    explicit MemoryBacking(std::vector<std::byte> bytes)
        : bytes_(std::move(bytes))
    {
    }
    Bytes bytes() const { return bytes_; }

private:
    std::vector<std::byte> bytes_;
};

} // namespace

FileContent FileContent::ofMemory(std::vector<std::byte> bytes)
{
    if (bytes.empty()) {
        return {};
    }
    auto backing = std::make_shared<const MemoryBacking>(std::move(bytes));
    const Bytes view = backing->bytes();
    return {view, std::move(backing)};
}

Bytes FileContent::bytes(std::uint64_t pos, std::uint64_t length) const
{
    if (pos >= bytes_.size()) {
        return {};
    }
    return bytes_.subspan(pos, std::min<std::uint64_t>(length, bytes_.size() - pos));
}

std::uint64_t FileContent::skipHole(std::uint64_t pos) const
{
    return backing_ != nullptr && pos < size() ? std::clamp(backing_->skipHole(pos), pos, size()) : pos;
}

std::vector<ByteSpan> FileContent::unreadableIn(ByteSpan span) const
{
    span.to = std::min(span.to, size());
    return backing_ != nullptr && span.from < span.to ? backing_->unreadableIn(span) : std::vector<ByteSpan>();
}

std::uint64_t FileContent::usedBytes() const
{
    constexpr std::uint64_t kPage = 4096;
    std::uint64_t end = kPage;
    while (end < size() && skipHole(end) < size()) {
        end *= 2;
    }
    end = std::min(end, size());
    for (const std::uint64_t step : {kPage, std::uint64_t{64}, std::uint64_t{1}}) {
        while (end >= step && isZero(bytes(end - step, step))) {
            end -= step;
        }
    }
    return end;
}

bool haveSameBytes(const FileContent& a, const FileContent& b)
{
    if (a.size() != b.size()) {
        return false;
    }
    const std::uint64_t used = a.usedBytes();

    // Two segments can first differ near their ends, and must not both be in memory by then.
    constexpr std::uint64_t kComparedAtOnce = std::uint64_t{4} << 20;
    for (std::uint64_t pos = 0; pos < used; pos += kComparedAtOnce) {
        const std::uint64_t length = std::min(kComparedAtOnce, used - pos);
        if (textOf(a.bytes(pos, length)) != textOf(b.bytes(pos, length))) {
            return false;
        }
        if (length == kComparedAtOnce) {
            a.giveBack(pos, pos + length);
            b.giveBack(pos, pos + length);
        }
    }
    return b.usedBytes() == used;
}

void FileContent::giveBack(std::uint64_t from, std::uint64_t to) const
{
    const std::uint64_t end = std::min<std::uint64_t>(to, bytes_.size());
    if (backing_ != nullptr && from < end) {
        backing_->giveBack(from, end);
    }
}

} // namespace core
