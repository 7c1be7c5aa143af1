#pragma once
// How many different values there are: counted exactly while there are few, estimated in constant memory afterwards
// (HyperLogLog with 16,384 registers: the error is below 1 % in two of three cases, below 2.5 % nearly always).

#include <cstdint>
#include <vector>

#include "core/base/hash.h"

namespace core {

class DistinctCounter {
public:
    void add(std::uint64_t hash);
    void merge(const DistinctCounter& other);
    std::uint64_t count() const;
    bool exact() const { return registers_.empty(); }

private:
    static constexpr std::size_t kMostExact = 16'384;
    static constexpr unsigned kIndexBits = 14;

    void addToRegisters(std::uint64_t hash);
    void addToTable(std::uint64_t hash);
    void giveUpExactness();

    std::vector<std::uint64_t> table_; // open addressing, at most half full; 0 is a free slot
    std::size_t exactCount_ = 0;
    std::vector<std::uint8_t> registers_; // empty while exact
};

} // namespace core
