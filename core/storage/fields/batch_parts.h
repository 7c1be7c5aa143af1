#pragma once
// A batch divided into its header and its records, for views that name them beside their bytes.

#include <string>
#include <vector>

#include "core/storage/fields/field_tree.h"

namespace core {

struct BatchPart {
    enum class Kind : std::uint8_t {
        Header,
        Record,
        Records,    // too many to list
        Compressed, // the payload
        Undecodable // what follows the last record that can be read
    };
    Kind kind = Kind::Header;
    std::uint64_t pos = 0; // in the file, or in the decompressed stream
    std::uint64_t length = 0;
    Offset offset = {};     // of a record; else the first of the batch
    std::int64_t count = 0; // records of the batch
    std::string key = {};   // its first bytes
    bool crcValid = true;
    std::uint64_t end() const { return pos + length; }
};

/// The parts of a batch that touch [from, to) of its file. More than `most` records there are one part.
std::vector<BatchPart> storedParts(const FileContent& log, const BatchHeader& header, std::uint64_t from,
                                   std::uint64_t to, std::size_t most, const RunContext& context);
/// The same for the records alone. Positions are those of RecordStream::fields().
std::vector<BatchPart> recordParts(const RecordStream& stream, std::uint64_t from, std::uint64_t to, std::size_t most);

} // namespace core
