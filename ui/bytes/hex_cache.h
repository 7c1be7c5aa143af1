#pragma once
// Bytes with their fields for a hex view, in pages that come from elsewhere: the view says what it shows, somebody's
// job reads, the pages arrive. Memory only; the pages used last are kept up to a budget.

#include <QCache>
#include <QObject>

#include <cstdint>
#include <optional>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include "core/storage/fields/field_tree.h"

namespace ui {

struct ByteSpan {
    std::uint64_t from = 0;
    std::uint64_t length = 0;
    std::uint64_t end() const { return from + length; }
    friend bool operator==(const ByteSpan&, const ByteSpan&) = default;
};

struct BytePage {
    std::uint64_t from = 0; // a multiple of HexCache::kPageBytes
    std::vector<std::byte> bytes;
    std::vector<core::FieldLeaf> leaves; // those that touch the page, in order
    std::vector<core::ByteSpan> unreadable = {}; // their `bytes` mean nothing
};

class HexCache : public QObject {
    Q_OBJECT
public:
    static constexpr std::uint64_t kPageBytes = 8192;
    static constexpr qsizetype kBudget = 24 << 20;

    using QObject::QObject;

    std::uint64_t size() const { return size_; }
    /// Forgets every page.
    void reset(std::uint64_t size);

    /// Null while the page is not here. Nothing is asked for.
    const BytePage* page(std::uint64_t pos) { return pages_.object(pos / kPageBytes); }
    std::optional<std::byte> byteAt(std::uint64_t pos);
    bool isUnreadable(std::uint64_t pos);
    /// The innermost field that holds the byte, when its page is here.
    const core::FieldLeaf* leafAt(std::uint64_t pos);

    /// These bytes are shown, in order: asks for pages that are missing, and for the ones beside them.
    void want(std::span<const ByteSpan> shown);
    void insert(BytePage page);
    /// Pages that were asked for and can't be had: they stay missing until reset().
    void giveUp() { lost_.merge(std::exchange(asked_, {})); }
    bool isWaiting() const { return !asked_.empty(); }

signals:
    /// Numbers of pages; a newer request replaces an older one.
    void needed(const std::vector<std::uint64_t>& numbers);
    void arrived();

private:
    std::uint64_t size_ = 0;
    QCache<std::uint64_t, BytePage> pages_{kBudget}; // by number; a page costs its memory
    std::set<std::uint64_t> asked_;
    std::set<std::uint64_t> lost_;
};

} // namespace ui
