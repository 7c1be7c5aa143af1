#pragma once
// What the readers of MessagePack, CBOR and BSON share. Each descends recursively and writes into a ValueWriter. No
// tree is built, so a forged length reserves no memory, and the writer's limit on depth ends the recursion.
//
// nlohmann_json parses these formats too. But it reports no positions, and lacks much of what real data has: maps with
// integer keys, CBOR's tags, and half of BSON's types.

#include <functional>

#include "core/format/values/binary_json.h"

namespace core {

bool mayBeMessagePack(Bytes bytes);
bool mayBeCbor(Bytes bytes);
bool mayBeBson(Bytes bytes);
/// Whether the first four bytes are the size of all.
bool hasSizeOfBson(Bytes bytes);

BinaryJsonOutcome readMessagePack(ValueWriter& writer, Bytes bytes);
BinaryJsonOutcome readCbor(ValueWriter& writer, Bytes bytes);
BinaryJsonOutcome readBson(ValueWriter& writer, Bytes bytes);

inline bool hasByteBetween(Bytes bytes, std::size_t pos, std::uint8_t lowest, std::uint8_t highest)
{
    return pos < bytes.size() && bytes[pos] >= std::byte{lowest} && bytes[pos] <= std::byte{highest};
}

/// An unsigned big-endian number of at most 8 bytes.
std::optional<std::uint64_t> readUnsignedOfSize(ByteCursor& cursor, std::size_t size);

/// A function that returns false has called stop(), or has met a limit of the writer.
class BinaryReader {
public:
    BinaryReader(ValueWriter& writer, Bytes bytes)
        : cursor_(bytes)
        , writer_(&writer)
    {
    }

protected:
    using Obstacle = BinaryJsonOutcome::Obstacle;

    ValueWriter& writer() { return *writer_; }
    std::size_t pos() const { return cursor_.position(); }
    std::size_t tellingNames() const { return tellingNames_; }

    // `start` is the position of the item.

    bool stop(std::size_t start, Obstacle obstacle = Obstacle::Invalid);
    bool writeString(std::size_t start, Bytes text);
    bool beginContainer(std::size_t start, char bracket);
    bool openMember(std::size_t start, Bytes name);
    /// For a key that is no plain string, such as an integer. JSON has only strings as names, so the name is the text
    /// of what `readKey` writes and closes.
    bool openMemberByKey(std::size_t start, const std::function<bool()>& readKey);
    /// Ends the value that was opened last, at the cursor.
    bool close();

    BinaryJsonOutcome outcome(bool wasRootRead) const;

    ByteCursor cursor_;

private:
    ValueWriter* writer_; // another one while a key is read
    bool isInKey_ = false;
    Obstacle obstacle_ = Obstacle::Invalid;
    std::size_t stoppedAt_ = 0;
    bool hasReadValue_ = false;
    std::size_t tellingNames_ = 0;   // that consist of letters and digits
    std::size_t lettersOfNames_ = 0; // of those
};

} // namespace core
