#pragma once
// Replacements of the same length that preserve equality. They are serial numbers in order of first appearance, so a
// guessed key cannot be confirmed, and they compress well enough to fit into the original batch.

#include <array>
#include <cstdint>
#include <map>
#include <span>
#include <unordered_map>

#include "core/base/byte_cursor.h"

namespace core {

using MutableBytes = std::span<std::byte>;

/// SipHash-2-4.
std::uint64_t sipHash(const std::array<std::uint64_t, 2>& key, Bytes bytes);

class Pseudonyms {
public:
    static constexpr std::size_t kMaxNumbered = 1'000'000;

    /// To bound memory, keys beyond `maxNumbered` get a hash under a random secret that is never stored.
    explicit Pseudonyms(std::size_t maxNumbered = kMaxNumbered);

    /// `out` has the size of `original`. False if the pseudonym is a hash so short that another key may share it.
    bool write(Bytes original, MutableBytes out);

private:
    std::size_t maxNumbered_;
    std::array<std::uint64_t, 2> secret_ = {};
    std::unordered_map<std::uint64_t, std::uint32_t> numbers_; // by hash
    std::map<std::size_t, std::uint32_t> nextByLength_;        // each length of key has its own serial numbers
};

} // namespace core
