#pragma once
// Which bytes of a corrupt batch or range are wrong, and what they hold. Findings, the window and the report all take
// it from here. Bytes that are not named may be wrong too: nothing is named on suspicion.

#include <span>
#include <string>
#include <vector>

#include "core/base/file_content.h"
#include "core/base/run_context.h"
#include "core/base/text.h"

namespace core {

/// A disk writes and loses whole sectors, and a file system whole pages. Both begin at multiples of their size.
inline constexpr std::uint64_t kDiskSectorBytes = 512;
inline constexpr std::uint64_t kDiskPageBytes = 4096;

/// Where copied bytes belong.
struct CopySource {
    std::string dir = {}; // of the partition, within the input
    std::string file = {};
    std::uint64_t pos = 0;
    bool isSameFile = false;

    /// "position 827,392 of the same file"
    Text phrase() const;
    friend bool operator==(const CopySource&, const CopySource&) = default;
};

struct WrongBytes {
    enum class Kind : std::uint8_t { FlippedBit, Zeros, RepeatedByte, Text, Copy };
    Kind kind = Kind::Zeros;
    ByteSpan bytes = {};     // a copy can reach into the valid batches around, since it brings some of its own
    std::byte repeated = {}; // of RepeatedByte
    CopySource source = {};  // of a Copy

    /// What it holds: "zeros", "foreign text". It quotes no content.
    Text contentPhrase() const;
    friend bool operator==(const WrongBytes&, const WrongBytes&) = default;
};

/// In file order. `corrupt` is a batch that fails its CRC, or a range without a batch. It finds no copies, because that
/// means reading other places (copied_sectors.h).
std::vector<WrongBytes> findWrongBytes(const FileContent& log, ByteSpan corrupt, const RunContext& context);

/// The same without the search for a flipped bit, which takes longer than all the rest.
std::vector<WrongBytes> findOverwrittenBytes(const FileContent& log, ByteSpan corrupt, const RunContext& context);

/// Adds those of `copies` that lie in `corrupt`. They replace what they cover, since a copy of a long value is also
/// text.
std::vector<WrongBytes> withCopies(std::vector<WrongBytes> wrong, std::span<const WrongBytes> copies, ByteSpan corrupt);

} // namespace core
