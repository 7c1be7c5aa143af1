#include "core/io/growing_content.h"

#include <algorithm>
#include <utility>

namespace core {

namespace {

constexpr std::size_t kMostInMemory = std::size_t{16} << 20;
constexpr std::uint64_t kPiece = std::uint64_t{4} << 20;

} // namespace

Status GrowingContent::append(Bytes bytes)
{
    while (!bytes.empty()) {
        const Bytes piece = bytes.first(std::min<std::size_t>(bytes.size(), kPiece));
        memory_.insert(memory_.end(), piece.begin(), piece.end());
        bytes = bytes.subspan(piece.size());
        if (memory_.size() >= kMostInMemory) {
            RETURN_IF_ERROR(spoolMemory());
        }
    }
    return Done{};
}

Status GrowingContent::append(const FileContent& content, std::uint64_t pos, std::uint64_t length)
{
    for (std::uint64_t done = 0; done < length;) {
        const Bytes piece = content.bytes(pos + done, std::min(length - done, kPiece));
        if (piece.empty()) {
            break;
        }
        RETURN_IF_ERROR(append(piece));
        content.giveBack(pos + done, pos + done + piece.size());
        done += piece.size();
    }
    return Done{};
}

Status GrowingContent::spoolMemory()
{
    if (!spool_) {
        ASSIGN_OR_RETURN(Spool made, Spool::makeForRepair());
        spool_.emplace(std::move(made));
        spool_->begin();
    }
    RETURN_IF_ERROR(spool_->write(spooled_, memory_));
    spooled_ += memory_.size();
    memory_.clear();
    return Done{};
}

Result<FileContent> GrowingContent::finish()
{
    if (!spool_) {
        return FileContent::ofMemory(std::move(memory_));
    }
    RETURN_IF_ERROR(spoolMemory());
    memory_ = {};
    spool_->end(spooled_);
    return spool_->finish();
}

} // namespace core
