#pragma once
// The bytes of one file, readable in place for as long as a copy of this value lives: a read-only mapping, or memory.
// A mapped file may shrink while it is read (a live follower truncates): what is gone then reads as zeros and
// changedWhileReading() turns true; the process never dies of it. Bytes that the disk fails to read are zeros in memory
// too, and unreadableIn() tells them from real ones.

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "core/base/byte_cursor.h"

namespace core {

/// Positions in a file; `to` is exclusive.
struct ByteSpan {
    std::uint64_t from = 0;
    std::uint64_t to = 0;

    std::uint64_t size() const { return to - from; }
    bool overlaps(ByteSpan other) const { return from < other.to && other.from < to; }
    friend bool operator==(const ByteSpan&, const ByteSpan&) = default;
};

class FileContent {
public:
    /// What holds the bytes. Implementations: mapped file and memory (file_content.cpp).
    class Backing {
    public:
        virtual ~Backing() = default;
        virtual void giveBack(std::uint64_t /*from*/, std::uint64_t /*to*/) const {}
        virtual bool changed() const { return false; }
        virtual std::uint64_t skipHole(std::uint64_t pos) const { return pos; }
        virtual void expectScan() const {}
        virtual std::uint64_t source() const { return 0; }
        /// In file order, and no two of them touch.
        virtual std::vector<ByteSpan> unreadableIn(ByteSpan) const { return {}; }
    };

    FileContent() = default;
    FileContent(Bytes bytes, std::shared_ptr<const Backing> backing)
        : bytes_(bytes)
        , backing_(std::move(backing))
    {
    }

    /// A content that owns `bytes`.
    static FileContent ofMemory(std::vector<std::byte> bytes);

    Bytes bytes() const { return bytes_; }
    std::uint64_t size() const { return bytes_.size(); }
    /// At most `length` bytes from `pos`; fewer at the end of the file, none past it.
    Bytes bytes(std::uint64_t pos, std::uint64_t length) const;
    /// The first `length` bytes as a content of their own.
    FileContent prefix(std::uint64_t length) const { return {bytes(0, length), backing_}; }
    /// Tells that [from, to) is not needed soon, so that mapped pages don't count as this process's memory.
    void giveBack(std::uint64_t from, std::uint64_t to) const;
    /// The end of the sparse hole that contains `pos`, or `pos` if there is none. A hole reads as zeros.
    std::uint64_t skipHole(std::uint64_t pos) const;
    /// The size without the zeros at the end. Most of a hole there is not read.
    std::uint64_t usedBytes() const;
    /// Tells that the file will be read from front to back, so that the system reads ahead in large pieces.
    void expectScan() const
    {
        if (backing_ != nullptr) {
            backing_->expectScan();
        }
    }
    /// Two contents with the same source have the same bytes, as far as the shorter one goes. Writing to a file gives
    /// it a new source. 0 means unknown, as for memory.
    std::uint64_t source() const { return backing_ != nullptr ? backing_->source() : 0; }
    /// The file became shorter, or could not be read, after it was opened.
    bool changedWhileReading() const { return backing_ != nullptr && backing_->changed(); }
    /// The parts of `span` that the disk has failed to read. A failure shows only once the bytes were touched, so ask
    /// after reading them. Asking reads nothing.
    std::vector<ByteSpan> unreadableIn(ByteSpan span) const;
    bool hasUnreadable(ByteSpan span = {0, UINT64_MAX}) const { return !unreadableIn(span).empty(); }

private:
    Bytes bytes_;
    std::shared_ptr<const Backing> backing_;
};

bool haveSameBytes(const FileContent& a, const FileContent& b);

} // namespace core
