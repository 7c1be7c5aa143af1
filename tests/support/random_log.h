#pragma once
// Seeded random batches and damage for property tests.

#include <algorithm>
#include <array>
#include <random>
#include <string>

#include "tests/support/damage.h"
#include "tests/support/sample.h"

namespace test {

class RandomLog {
public:
    explicit RandomLog(int round)
        : random_(sampleSeed() * 1000 + static_cast<std::uint64_t>(round))
    {
    }

    std::size_t below(std::size_t limit) { return random_() % limit; }
    bool oneIn(std::size_t cases) { return below(cases) == 0; }

    /// Not negative. Every bit length is equally likely, and the ends of each are frequent, as varints need.
    template <class T = std::int64_t>
    T number(std::size_t bits = sizeof(T) * 8 - 1)
    {
        const std::uint64_t mask = (std::uint64_t{1} << below(bits + 1)) - 1;
        return static_cast<T>(oneIn(4) ? mask - (oneIn(2) ? mask / 2 : 0) : random_() & mask);
    }

    template <class T = std::int64_t>
    T signedNumber()
    {
        const T value = number<T>();
        return oneIn(2) ? value : static_cast<T>(~value);
    }

    /// Shorter than 2^bits: binary, or text with characters that need escaping.
    std::string text(std::size_t bits)
    {
        constexpr std::array kWords = {"refund", "refun", "order ", "\"", "\\", "\n", "\xe8\xae\xa2", "0123456789"};
        const auto size = number<std::size_t>(bits);
        const bool binary = oneIn(3);
        std::string out;
        while (out.size() < size) {
            if (binary) {
                const std::uint64_t bytes = random_();
                out.append(reinterpret_cast<const char*>(&bytes), sizeof bytes);
            } else {
                out += kWords[below(kWords.size())];
            }
        }
        out.resize(size);
        return out;
    }

    /// At offset 0, with gaps between its records as compaction leaves them.
    BuiltBatch batch(std::int8_t magic, core::CodecId codec)
    {
        constexpr std::int64_t kTime = 1'700'000'000'000;
        BuiltBatch made{.magic = magic, .codec = codec};
        if (magic > 0 && oneIn(5)) {
            made.appendTime = kTime + number(20);
        }
        if (magic == 2 && oneIn(2)) {
            made.producerId = number(3);
            made.producerEpoch = number<std::int16_t>();
            made.baseSequence = number<std::int32_t>();
            made.transactional = oneIn(3);
        }
        std::int32_t delta = 0;
        for (auto left = 1 + number(oneIn(8) ? 7 : 2); left > 0; --left) {
            BuiltRecord record{nullable(8), nullable(oneIn(8) ? 17 : 8), kTime + number(38), delta};
            while (magic == 2 && oneIn(4)) {
                record.headers.push_back({text(7), nullable(8)});
            }
            made.records.push_back(std::move(record));
            delta += 1 + (oneIn(10) ? number<std::int32_t>(15) : 0);
        }
        return made;
    }

    BuiltBatch batch()
    {
        const auto magic = static_cast<std::int8_t>(oneIn(5) ? below(2) : 2);
        return batch(magic, static_cast<core::CodecId>(oneIn(2) ? 0 : below(magic == 2 ? 5 : 4)));
    }

    void damage(ByteVector& file, std::size_t at)
    {
        const std::size_t bytes = std::min(file.size() - at, 1 + number<std::size_t>(13));
        switch (below(4)) {
        case 0:
            return flipBit(file, at, static_cast<int>(below(8)));
        case 1:
            return zeroRange(file, at, bytes);
        case 2:
            return removeRange(file, at, bytes);
        default:
            return insertBytes(file, at, garbage(bytes));
        }
    }

private:
    std::optional<std::string> nullable(std::size_t bits)
    {
        return oneIn(6) ? std::nullopt : std::optional(text(bits));
    }

    std::mt19937_64 random_;
};

} // namespace test
